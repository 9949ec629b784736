//! Generates practice problems from simulated runs, grades the answers and explains them.
//!
//! A [`Problem`] is a [`Kind`] and a seed. The seed chooses the class of the answer, such as "deny the vote because of
//! its term", and the kind then simulates runs until it finds such a moment. The answer is what the protocol or the
//! checker did in that run. The tests solve each problem again, from only the tables that the student is shown.
//!
//! Every kind asks with the same few [inputs](Input), so one screen and one sheet serve them all.
//!
//! | Module | Job |
//! | --- | --- |
//! | `kinds` | The table of kinds, and each kind's runs, question, explanation and picture |
//! | `problem` | Opens and grades a problem |
//! | `question`, `explanation` | What the student is asked, and what they are told afterward |
//! | `attempt` | A student's way through a problem, and the link in which they hand in a set |
//! | `canvas` | The shapes that the pictures share |
//! | `progress` | Mastery, and the choice of kinds for a review |
//! | `set`, `sheet` | Sets of problems with their codes, and printed sheets |
//! | [`spreadsheet`], [`class_list`] | The rows of a CSV file, and the students in them |

/// Translates a message, as in `say!("practice-raft-votes-task", voter = name)`.
macro_rules! say {
    ($id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        netsplit_lab::i18n::text::translate($id, &[$((stringify!($name), $value.to_string())),*])
    };
}

mod attempt;
mod canvas;
pub mod class_list;
mod dice;
mod explanation;
mod kinds;
mod problem;
mod progress;
mod question;
mod set;
mod sheet;
pub mod spreadsheet;

pub use attempt::{Attempt, Submission};
pub use canvas::{Phase, Target, View};
pub use explanation::{Check, Explanation, Mark};
pub use kinds::{KINDS, Kind};
pub use problem::{Error, Problem};
pub use progress::{MASTERY_STREAK, Progress, Record};
pub use question::{Answer, Choice, Field, Input, Question, Table, parse_whole_number};
pub use set::ProblemSet;
pub use sheet::{Class, Sheets};
