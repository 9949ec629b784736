//! Interactive lessons: a sequence of steps, each with text to read and optionally a question and a goal.
//!
//! A scenario stores its `lesson` field as raw JSON, because documents that predate interactive lessons may
//! have anything there. [`is_interactive`] tells the two apart, and [`from_scenario`] parses a lesson.

use crate::Duration;
use crate::breakpoint::BreakpointSpec;
use crate::document::{Params, Scenario, System};
use crate::record::{FieldVisitor, Record, field_names, from_value};
use crate::timeline::{Action, Fault};
use serde_json::{Map, Value};

/// The tools that a step can unlock besides fault and action kinds: healing all faults, changing the system's
/// settings, and the panels (charts, inspector, event log and space-time diagram).
pub(crate) const BUILTIN_TOOLS: [&str; 3] = ["heal", "settings", "panels"];

/// The tools that look for failures: "Try to break it" and "Simplify this run".
pub(crate) const SEARCH_TOOLS: [&str; 2] = ["search", "simplify"];

/// The prefix that makes an entry of [`Step::tools`] lock a tool again, as in `-heal`.
pub const LOCK_PREFIX: &str = "-";

/// The scenario fields that [`Step::run`] may override.
pub const RUN_FIELDS: &[&str] = &[
    "seed",
    "duration",
    "system",
    "topology",
    "network",
    "workload",
    "operations",
    "faults",
    "actions",
    "monitoring",
];

/// Returns the fields that [`Step::run`] accepts: the [`RUN_FIELDS`], and `board`, which has no effect on grading.
pub(crate) fn step_run_fields() -> Vec<&'static str> {
    [RUN_FIELDS, &["board"]].concat()
}

/// An interactive lesson or challenge.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lesson {
    /// The position in the built-in course, starting at 1. Custom lessons have none.
    pub number: Option<u32>,
    /// Marks a challenge, and gives the number of the lesson that it builds on.
    pub after: Option<u32>,
    /// The subject, in a word or two.
    pub topic: String,
    /// The estimated time to complete the lesson.
    pub minutes: u32,
    /// The steps, in order.
    pub steps: Vec<Step>,
}

impl Record for Lesson {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("number", &mut self.number);
        visitor.optional("after", &mut self.after);
        visitor.optional("topic", &mut self.topic);
        visitor.optional("minutes", &mut self.minutes);
        visitor.required("steps", &mut self.steps);
    }
}

/// A step of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    /// The heading.
    pub title: String,
    /// The explanation. Blank lines separate paragraphs.
    pub text: String,
    /// Opens the scenario's unmodified run at this time. If `None`, the run continues from the
    /// previous step.
    pub at: Option<Duration>,
    /// Switches to a different run from this step on, by overriding some of the [`RUN_FIELDS`].
    pub run: Params,
    /// The names of nodes to highlight. One entry may be an [`Self::evidence_time`], and one may be `board`.
    pub look_at: Vec<String>,
    /// The fault kinds, action kinds, [`BUILTIN_TOOLS`] and [`SEARCH_TOOLS`] that this step unlocks. They stay
    /// unlocked until a later step lists them with [`LOCK_PREFIX`].
    pub tools: Vec<String>,
    /// A question to answer before the run continues.
    pub question: Option<Question>,
    /// A goal for the student to reach.
    pub goal: Option<Goal>,
    /// Hints, revealed one at a time.
    pub hints: Vec<String>,
    /// A one-sentence summary of what the step teaches.
    pub takeaway: String,
}

/// The entry of [`Step::look_at`] for a step whose subject is on the board.
pub(crate) const BOARD: &str = "board";

impl Step {
    /// Whether the step's subject is on the board, which a phone then shows instead of the map.
    pub fn looks_at_board(&self) -> bool {
        self.look_at.iter().any(|entry| entry == BOARD)
    }

    /// The time among [`Self::look_at`], if there is one. The run goes back to it once the goal is reached.
    pub fn evidence_time(&self) -> Option<Duration> {
        self.look_at.iter().find_map(|entry| entry.parse().ok())
    }
}

impl Record for Step {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("title", &mut self.title);
        visitor.required("text", &mut self.text);
        visitor.optional("at", &mut self.at);
        visitor.optional("run", &mut self.run);
        visitor.optional("look_at", &mut self.look_at);
        visitor.optional("tools", &mut self.tools);
        visitor.optional("question", &mut self.question);
        visitor.optional("goal", &mut self.goal);
        visitor.optional("hints", &mut self.hints);
        visitor.optional("takeaway", &mut self.takeaway);
    }
}

/// A multiple-choice question.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Question {
    pub text: String,
    /// The choices.
    pub answers: Vec<Answer>,
}

impl Record for Question {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("text", &mut self.text);
        visitor.required("answers", &mut self.answers);
    }
}

/// One choice of a [`Question`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    pub text: String,
    /// Whether the answer is correct.
    pub right: bool,
    /// The explanation of why the answer is right or wrong.
    pub why: String,
}

impl Record for Answer {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("text", &mut self.text);
        visitor.optional("right", &mut self.right);
        visitor.optional("why", &mut self.why);
    }
}

/// A situation that the student has to bring about.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Goal {
    /// A short description.
    pub text: String,
    /// The conditions, which must all hold at the same time.
    pub when: Vec<BreakpointSpec>,
    /// The maximum number of faults that the student may inject.
    pub faults: Option<u32>,
    /// A reference solution.
    pub solution: Solution,
}

impl Record for Goal {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.required("text", &mut self.text);
        visitor.required("when", &mut self.when);
        visitor.optional("faults", &mut self.faults);
        visitor.optional("solution", &mut self.solution);
    }
}

/// The user input that reaches a goal. Times are relative to the start of the step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Solution {
    pub faults: Vec<Fault>,
    pub actions: Vec<Action>,
    /// The time at which to heal all faults.
    pub heal: Option<Duration>,
    /// The system configuration to switch to.
    pub system: Option<System>,
}

impl Record for Solution {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("faults", &mut self.faults);
        visitor.optional("actions", &mut self.actions);
        visitor.optional("heal", &mut self.heal);
        visitor.optional("system", &mut self.system);
    }
}

/// Returns whether a scenario's `lesson` field holds an interactive lesson, meaning that some step has a
/// field of [`Step`] other than `text`. Older documents have plain lines of text as steps, or no steps at
/// all.
pub(crate) fn is_interactive(lesson: &Value) -> bool {
    let step_fields = field_names::<Step>();
    let is_interactive_field = |name: &String| name != "text" && step_fields.contains(&name.as_str());
    let is_interactive_step =
        |step: &Value| step.as_object().is_some_and(|step| step.keys().any(is_interactive_field));
    lesson.get("steps").and_then(Value::as_array).is_some_and(|steps| steps.iter().any(is_interactive_step))
}

/// Parses the scenario's interactive lesson, if it has one.
pub fn from_scenario(scenario: &Scenario) -> Option<Lesson> {
    let lesson = scenario.lesson.as_ref().filter(|lesson| is_interactive(lesson))?;
    from_value(lesson).ok()
}

/// Returns the lesson by which a scenario is graded: its own, or one with a step for each question of its story.
pub fn for_grading(scenario: &Scenario) -> Option<Lesson> {
    let step = |(index, moment): (usize, &crate::Moment)| {
        let question = scenario.question(index)?.clone();
        Some(Step { title: moment.label.clone(), question: Some(question), ..Step::default() })
    };
    let steps: Vec<Step> = scenario.moments.iter().enumerate().filter_map(step).collect();
    from_scenario(scenario).or_else(|| (!steps.is_empty()).then(|| Lesson { steps, ..Lesson::default() }))
}

/// Builds the document for a step's run by applying `overrides` (the step's `run` field) to the lesson's
/// document. Fields that only apply to the original run, such as `moments` and `view`, are dropped.
pub fn step_document(document: &Map<String, Value>, overrides: &Map<String, Value>) -> Map<String, Value> {
    let metadata = ["version", "title", "notes", "topics"];
    let mut document = document.clone();
    crate::design::nest_parts(&mut document);
    let inherited = document.iter().filter(|(name, _)| {
        let is_inherited_run_field = RUN_FIELDS.contains(&name.as_str()) && !overrides.contains_key(*name);
        metadata.contains(&name.as_str()) || is_inherited_run_field
    });
    inherited.chain(overrides).map(|(name, value)| (name.clone(), value.clone())).collect()
}
