//! A learner's work in a lesson: the first answer to each question, and the run that reached each goal.

use netsplit_scenario::lesson::{Lesson, Step};
use netsplit_scenario::link::{encode_json, extract_json};
use netsplit_scenario::record::{FieldVisitor, Record};
use netsplit_scenario::{Scenario, from_value, json, to_value};
use netsplit_sim::time::Nanos;

use crate::catalog::redaction::redact;
use crate::teach::lesson::{SavedRun, rules_hash};

/// A learner's work on one step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepRecord {
    /// The zero-based index of the first answer that the learner submitted.
    pub first_answer: Option<u32>,
    /// Whether the learner has completed the step.
    pub done: bool,
    /// Whether the learner asked for the solution before completing the step.
    pub solution_shown: bool,
    /// The number of faults with which the learner reached the goal.
    pub faults: u32,
    /// The simulated time from the start of the step to the goal.
    pub time: Nanos,
    /// The run at the start of a step that continues the previous step's run.
    pub start: Option<SavedRun>,
    /// The run that reached the goal.
    pub end: Option<SavedRun>,
}

impl Record for StepRecord {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("answer", &mut self.first_answer);
        visitor.optional("done", &mut self.done);
        visitor.optional("shown", &mut self.solution_shown);
        visitor.optional("faults", &mut self.faults);
        visitor.optional("time", &mut self.time);
        visitor.optional("start", &mut self.start);
        visitor.optional("end", &mut self.end);
    }
}

impl StepRecord {
    /// Whether the first answer to the question of `step` was right, or `None` if there is no answer.
    pub fn was_right(&self, step: &Step) -> Option<bool> {
        Some(step.question.as_ref()?.answers.get(self.first_answer? as usize)?.right)
    }
}

/// A learner's work on a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Attempt {
    /// The [`rules_hash`] of the lesson.
    pub rules: u32,
    /// One record for each step.
    pub steps: Vec<StepRecord>,
}

impl Record for Attempt {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("rules", &mut self.rules);
        visitor.required("steps", &mut self.steps);
    }
}

impl Attempt {
    /// Creates an attempt in which nothing has been done yet.
    pub fn new(document: &Scenario, lesson: &Lesson) -> Self {
        let steps = lesson.steps.iter().map(|_| StepRecord::default()).collect();
        Self { rules: rules_hash(document, lesson), steps }
    }

    /// Whether both attempts belong to lessons with the same rules.
    pub fn has_same_rules(&self, other: &Self) -> bool {
        self.rules == other.rules && self.steps.len() == other.steps.len()
    }

    /// The index of the step after the last completed one.
    pub fn next_step(&self) -> usize {
        self.steps.iter().rposition(|step| step.done).map_or(0, |index| index + 1)
    }

    /// Counts the lesson's questions, and those whose first answer was right.
    pub fn first_try_score(&self, lesson: &Lesson) -> FirstTryScore {
        let records = self.steps.iter().zip(&lesson.steps);
        let right = records.filter(|(record, step)| record.was_right(step) == Some(true)).count();
        FirstTryScore { right, questions: lesson.steps.iter().filter(|step| step.question.is_some()).count() }
    }

    /// Returns the attempt as other people may see it. Its placeholders continue those in the link of the lesson's `document`.
    #[must_use]
    pub fn redacted(&self, document: &Scenario) -> Self {
        from_value(&redact(vec![to_value(document), to_value(self)].into())[1]).unwrap_or_default()
    }

    /// Encodes the attempt as URL-safe text with a checksum.
    pub fn encode(&self) -> String {
        encode_json(&json::compact(&to_value(self)))
    }

    /// Like [`Self::encode`], but omits the runs of as many steps as it takes to fit in `max_chars`. Answers
    /// and completed steps are always kept.
    pub fn encode_within(&self, max_chars: usize) -> String {
        let mut attempt = self.clone();
        let mut text = attempt.encode();
        for index in 0..attempt.steps.len() {
            if text.len() <= max_chars {
                break;
            }
            attempt.steps[index].start = None;
            attempt.steps[index].end = None;
            text = attempt.encode();
        }
        text
    }

    /// Decodes the output of [`Self::encode`]. Returns `None` for any other text.
    pub fn decode(text: &str) -> Option<Self> {
        from_value(&json::parse(&extract_json(text).ok()??).ok()?).ok()
    }
}

/// How many questions a learner got right at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FirstTryScore {
    pub right: usize,
    pub questions: usize,
}
