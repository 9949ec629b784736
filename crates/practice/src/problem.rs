//! Opens a problem, and grades the answers to it.

use std::fmt;
use std::rc::Rc;

use netsplit_lab::scenario::{Scenario, json};
use netsplit_lab::teach::lesson::text_hash;
use serde_json::{Value, json};

use crate::canvas::{Illustration, View};
use crate::dice::Dice;
use crate::explanation::{Explanation, Mark};
use crate::kinds::{Case, Kind};
use crate::question::{Answer, Question, Table};

/// The reason why a problem, a set or a class's sheets cannot be opened, as a sentence in the current language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error(pub(crate) String);

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl std::error::Error for Error {}

/// One generated problem.
#[derive(Clone)]
pub struct Problem {
    kind: &'static Kind,
    seed: u64,
    case: Rc<dyn Case>,
}

impl Problem {
    /// Simulates runs until one has the problem for this seed.
    ///
    /// # Errors
    /// Fails if none of a fixed number of runs has one.
    pub fn new(kind: &'static Kind, seed: u64) -> Result<Self, Error> {
        let case = (kind.generate)(&mut Dice::new(kind.id(), seed));
        let case = case.ok_or_else(|| Error(say!("practice-error-no-problem", seed = seed)))?;
        Ok(Self { kind, seed, case: case.into() })
    }

    /// Parses a seed.
    ///
    /// # Errors
    /// Fails unless the text is a whole number that fits into 64 bits.
    pub fn parse_seed(text: &str) -> Result<u64, Error> {
        text.parse().map_err(|_| Error(say!("practice-error-seed", seed = text)))
    }

    pub fn kind(&self) -> &'static Kind {
        self.kind
    }

    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Returns a hash of the given facts and the solution. It is the same in every language, and differs if a correction
    /// of the system or the generator has changed the problem.
    pub fn fingerprint(&self) -> u32 {
        text_hash(&json::compact(&json!([self.case.givens(), self.solution().to_json()])))
    }

    /// Returns the fingerprint as a link has it.
    pub fn check_code(&self) -> String {
        format!("{:06x}", self.fingerprint() >> 8)
    }

    /// Returns the URL fragment that opens this problem.
    pub fn link(&self) -> String {
        format!("#practice/{}/{}/{}", self.kind.id(), self.seed, self.check_code())
    }

    pub fn question(&self) -> Question {
        self.case.question()
    }

    /// Returns the facts in the picture as tables.
    pub fn tables(&self) -> Vec<Table> {
        self.case.tables()
    }

    pub fn draw(&self, view: &View<'_>) -> Illustration {
        self.case.draw(view)
    }

    /// Returns one of the valid answers.
    pub fn solution(&self) -> Answer {
        self.case.solution()
    }

    /// Grades each field that either the answer or the solution has.
    pub fn grade(&self, answer: &Answer) -> Vec<Mark> {
        let (question, solution) = (self.question(), self.solution());
        let fields = question.fields.iter().filter(|it| it.applies_to(answer) || it.applies_to(&solution));
        let mark = |field: &crate::Field| {
            let is_asked = field.applies_to(answer) && field.applies_to(&solution);
            let is_right = is_asked && field.is_filled_in(answer) && self.case.accepts(field, answer);
            // A number has one exact value, even if others count as right.
            let is_close = is_right && field.choices().is_empty() && !field.is_same(answer, &solution);
            let given = field.format(answer);
            Mark {
                field: field.id.clone(),
                label: field.label.clone(),
                is_right,
                given: if is_close { say!("practice-close-enough", answer = given) } else { given },
                correct: field.format(if is_right && !is_close { answer } else { &solution }),
            }
        };
        fields.map(mark).collect()
    }

    /// Returns whether every field of an answer is right.
    pub fn is_solved_by(&self, answer: &Answer) -> bool {
        self.grade(answer).iter().all(|mark| mark.is_right)
    }

    /// Explains one [step](Question::step_count) of the solution to a student who gave this answer.
    pub fn explain(&self, answer: &Answer, step: usize) -> Explanation {
        self.case.explain(answer, step)
    }

    /// Returns the run behind the problem, with its cursor just before the deciding event.
    pub fn run(&self) -> Scenario {
        self.titled(self.case.run())
    }

    /// Returns a run in which the system makes the student's mistake, with a sentence about the harm that it does.
    pub fn mistaken_run(&self, answer: &Answer) -> Option<(String, Scenario)> {
        self.case.mistaken_run(answer).map(|(harm, run)| (harm, self.titled(run)))
    }

    fn titled(&self, run: Scenario) -> Scenario {
        Scenario { title: say!("practice-run-title", kind = self.kind.name(), seed = self.seed), ..run }
    }

    /// Returns the problem with its answer and the explanation of each step, as `netsplit practice show --json` prints it.
    pub fn to_json(&self) -> Value {
        let (question, solution) = (self.question(), self.solution());
        let steps: Vec<Explanation> =
            (0..question.step_count()).map(|it| self.explain(&solution, it)).collect();
        let mut problem = json!(question);
        (problem["tables"], problem["givens"]) = (json!(self.tables()), self.case.givens());
        json!({
            "kind": self.kind.id(),
            "seed": self.seed,
            "link": self.link(),
            "problem": problem,
            "answer": solution.to_json(),
            "explanation": steps,
            "run": netsplit_lab::link(self.run()),
        })
    }
}
