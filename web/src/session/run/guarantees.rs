//! The data behind the status line, and the icons and labels of grades.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::Objective;
use netsplit_lab::{CheckResult, Grade, Nanos};

use crate::session::intent::Intent;

/// The severity of a result, which determines its color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Neither good nor bad.
    Plain,
    /// Everything works as promised.
    Ok,
    /// Something is degraded, but no promise was violated.
    Warn,
    /// A promise was violated, or the network is partitioned.
    Bad,
}

impl Tone {
    /// The CSS class that colors an icon.
    pub fn css_class(self) -> &'static str {
        match self {
            Self::Plain => "c-ink",
            Self::Ok => "c-ok",
            Self::Warn => "c-warn",
            Self::Bad => "c-bad",
        }
    }
}

/// Returns the tone and icon id for a grade. Each grade has its own shape, so color is never the only cue.
pub fn grade_style(grade: Grade) -> (Tone, &'static str) {
    match grade {
        Grade::Kept => (Tone::Ok, "i-ok"),
        Grade::Broken => (Tone::Bad, "i-bad"),
        Grade::NeverPromised => (Tone::Warn, "i-never"),
        Grade::AssumptionBroken => (Tone::Warn, "i-warn"),
        Grade::Undecided => (Tone::Plain, "i-unsure"),
    }
}

/// Returns the id of the message that says whether a violation breaks a promise. The id is empty for grades
/// without a violation.
pub fn grade_label_id(grade: Grade) -> &'static str {
    match grade {
        Grade::Broken => "graded-broken",
        Grade::NeverPromised => "grade-unpromised",
        Grade::AssumptionBroken => "graded-excused",
        Grade::Kept | Grade::Undecided => "",
    }
}

/// A sentence of the status line, with its icon.
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    pub tone: Tone,
    /// The id of the icon.
    pub icon: &'static str,
    pub text: String,
    /// The grade of a violation in words, or the figures behind the text. It may be empty.
    pub detail: String,
}

impl Status {
    /// A status with the icon of `grade`, and without a detail.
    pub fn new(grade: Grade, text: String) -> Self {
        let (tone, icon) = grade_style(grade);
        Self { tone, icon, text, detail: String::new() }
    }
}

/// A guarantee, or another property that the run has violated, with its grade at the playhead.
#[derive(Clone, Default)]
pub struct Guarantee {
    /// The id of the check. It is empty for an anomaly that only the online checker found.
    pub id: String,
    /// The sentence that states the guarantee. It is empty for a property that is only listed because it was violated.
    pub statement: String,
    pub grade: Grade,
    /// The name of the violation, if there is one.
    pub violation: String,
    /// The checker's finding, or the reason that it cannot decide.
    pub finding: String,
    /// A further sentence, such as the assumptions if one of them was not met.
    pub remark: String,
    /// The cause of an unmet assumption, as a variant of `summary-excused`. It is empty if that is unclear.
    pub cause: &'static str,
    /// The message that explains the violation.
    pub why: Option<Intent>,
    /// Among violations, the status line names the one with the highest rank.
    pub rank: u8,
    /// Whether the system violates this property in normal operation, which is no cause for a warning.
    pub is_routine: bool,
}

impl Guarantee {
    pub fn is_violated(&self) -> bool {
        is_violation(self.grade)
    }

    /// The grade as a short sentence, such as "Assumption not met: a disk failed".
    pub fn grade_in_words(&self) -> String {
        let id = match self.grade {
            Grade::Kept => "summary-kept",
            Grade::Broken if Objective::is_id(&self.id) => "objective-violated",
            Grade::Broken => "summary-broken",
            Grade::NeverPromised => "summary-unpromised",
            Grade::AssumptionBroken => "summary-excused",
            Grade::Undecided => "verdict-undecided",
        };
        translate(id, &[("cause", self.cause.to_owned())])
    }

    /// The violation's name, and its grade or an objective's measured value.
    pub fn status(&self) -> Status {
        let detail = if Objective::is_id(&self.id) { self.finding.clone() } else { self.grade_in_words() };
        let status = Status { detail, ..Status::new(self.grade, self.violation.clone()) };
        if self.is_routine { Status { tone: Tone::Plain, ..status } } else { status }
    }
}

pub fn is_violation(grade: Grade) -> bool {
    !matches!(grade, Grade::Kept | Grade::Undecided)
}

/// One run's guarantees at the playhead, and the last full check that they are based on.
#[derive(Default)]
pub struct Guarantees {
    pub list: Vec<Guarantee>,
    /// Whether playback has paused beyond the last full check, which was too slow to repeat.
    pub is_outdated: bool,
    pub(crate) check: Option<FullCheck>,
}

/// The result of checking every declared promise. That reads the whole history, so it is not repeated for each refresh.
pub(crate) struct FullCheck {
    pub results: Vec<CheckResult>,
    /// The playhead's event number and time.
    pub position: (u64, Nanos),
    pub was_moving: bool,
    /// The number of kinds of violation that had a mark on the timeline up to there.
    pub marked_kinds: usize,
    pub language: String,
    /// When the check ended, and how long it took (wall-clock ms).
    pub ended_ms: f64,
    pub cost_ms: f64,
}
