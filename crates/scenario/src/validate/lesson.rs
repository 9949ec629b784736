//! Validates the `lesson` section, whose types are in [`crate::lesson`].
//!
//! A lesson is a list of steps. A step's `run` field can override parts of the scenario, such as `system`,
//! for that step and the following ones. The result is the *active run*. It may have different nodes, so the
//! validator's *scope* (the algorithm, nodes and zones that names may refer to) changes with it.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::design::NodeUsage;
use super::format::field_path;
use super::validator::Validator;
use crate::lesson::{
    Answer, BOARD, BUILTIN_TOOLS, Goal, LOCK_PREFIX, Lesson, Question, SEARCH_TOOLS, Solution, Step,
    is_interactive, step_document, step_run_fields,
};
use crate::migrate::v1::DURATION as DEFAULT_DURATION;
use crate::record::field_names;
use crate::{Duration, limits};
use serde_json::{Map, Value};

/// The field of `lesson` in which older documents have their figure. It is not part of [`Lesson`].
const FIRST_SCREEN_FIELD: &str = "first";
/// The highest position in the course, for `number` (this lesson) and `after` (the lesson that it builds on).
const MAX_LESSON_NUMBER: i64 = 1_000;
/// The longest estimated time to complete a lesson.
const MAX_MINUTES: i64 = 600;
/// The number of nodes that a step's `look_at` may highlight. It shares the limit of a goal's conditions.
const MAX_HIGHLIGHTED_NODES: usize = limits::CONDITIONS;
/// The fewest answers that a multiple-choice question may offer.
const MIN_ANSWERS: usize = 2;

/// How often a student may answer a question. If they can try again, each wrong answer has to say why it is wrong.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Attempts {
    One,
    Unlimited,
}

impl Validator<'_> {
    /// Checks the `lesson` field of `document`. Older documents may have any object there instead of an
    /// interactive lesson, and then only the lengths of its strings are checked.
    // Not inlined: browsers compile a whole WebAssembly function on its first call, and many documents
    // have no lesson.
    #[inline(never)]
    pub(super) fn check_lesson(&mut self, value: &Value, document: &Map<String, Value>) {
        self.check_string_lengths("lesson", value);
        if !is_interactive(value) {
            return;
        }
        let mut allowed_fields = field_names::<Lesson>();
        allowed_fields.push(FIRST_SCREEN_FIELD);
        let Some(map) = self.check_object("lesson", value, &allowed_fields) else { return };
        let maximums =
            [("number", MAX_LESSON_NUMBER), ("after", MAX_LESSON_NUMBER), ("minutes", MAX_MINUTES)];
        for (name, max) in maximums {
            if let Some(value) = map.get(name) {
                self.check_integer(&field_path("lesson", name), value, 1, max);
            }
        }
        if let Some(value) = map.get("topic") {
            self.check_string("lesson.topic", value, limits::LABEL_CHARS);
        }
        // Steps may change the scope. Restore it afterward for the rest of the document.
        let document_scope = self.scope.clone();
        let mut active_run = document.clone();
        let steps = map.get("steps").unwrap_or(&Value::Null);
        for (index, step) in
            self.check_list("lesson.steps", steps, 1, limits::LESSON_STEPS).iter().enumerate()
        {
            let path = format!("lesson.steps[{index}]");
            let Some(map) = self.check_object(&path, step, &field_names::<Step>()) else { continue };
            if let Some(value) = map.get("run") {
                // The overrides apply to the original document, not to the previous step's run.
                let run_path = field_path(&path, "run");
                active_run = self.check_overridden_run(&run_path, value, document).unwrap_or(active_run);
            }
            self.check_step(&path, map, &active_run);
        }
        self.scope = document_scope;
    }

    /// Applies the overrides in `value` to `document`, and checks the result as a document of its own.
    /// Switches to that document's scope and returns the document, or returns `None` if `value` is not an
    /// object.
    fn check_overridden_run(
        &mut self,
        path: &str,
        value: &Value,
        document: &Map<String, Value>,
    ) -> Option<Map<String, Value>> {
        let overrides = self.check_object(path, value, &step_run_fields())?;
        let mut run = step_document(document, overrides).into();
        self.scope = self.check_derived(&mut run, &|inner_path| format!("{path}.{inner_path}"));
        run.as_object_mut().map(std::mem::take)
    }

    /// Checks every field of a step except `run`.
    fn check_step(&mut self, path: &str, map: &Map<String, Value>, active_run: &Map<String, Value>) {
        // Returns the value and the path of a field, if it is present.
        let lookup = |name: &str| Some((map.get(name)?, field_path(path, name)));
        for (value, path) in ["title", "takeaway"].into_iter().filter_map(lookup) {
            self.check_string(&path, value, limits::LINE_CHARS);
        }
        self.require(path, map, "text", "the text of the step");
        if let Some((value, path)) = lookup("text") {
            self.check_string(&path, value, limits::TEXT_CHARS);
        }
        if let Some((value, path)) = lookup("at") {
            let duration_text = active_run.get("duration").and_then(Value::as_str);
            let run_end = duration_text.and_then(|text| text.parse().ok()).unwrap_or(DEFAULT_DURATION);
            if self.check_time(&path, value).is_some_and(|time| time >= run_end) {
                self.report("conflict", &path, "problem-over-by-then", &format!("a time before {run_end}"));
            }
        }
        if let Some((value, path)) = lookup("look_at") {
            for (index, node) in self.check_list(&path, value, 0, MAX_HIGHLIGHTED_NODES).iter().enumerate() {
                let is_node = |entry: &str| entry != BOARD && entry.parse::<crate::Duration>().is_err();
                if node.as_str().is_none_or(is_node) {
                    self.check_node_as(&format!("{path}[{index}]"), node, NodeUsage::Group);
                }
            }
        }
        if !self.scope.is_system_invalid
            && let Some((value, path)) = lookup("tools")
        {
            self.check_tools(&path, value);
        }
        if let Some((value, path)) = lookup("question") {
            self.check_question(&path, value, Attempts::Unlimited);
        }
        if let Some((value, path)) = lookup("goal") {
            self.check_goal(&path, value, active_run);
        }
        if let Some((value, path)) = lookup("hints") {
            for (index, hint) in self.check_list(&path, value, 0, limits::HINTS).iter().enumerate() {
                self.check_string(&format!("{path}[{index}]"), hint, limits::LINE_CHARS);
            }
        }
    }

    /// Checks a step's `tools`. It can unlock any fault kind, any of the algorithm's actions, or a built-in tool.
    fn check_tools(&mut self, path: &str, value: &Value) {
        let faults = self.catalogue.faults.iter().map(|fault| fault.kind.as_str());
        let actions = self.scope.algorithm.into_iter().flat_map(|decl| &decl.actions);
        let mut tools: Vec<&str> = faults.chain(actions.map(|action| action.kind.as_str())).collect();
        let design = self.scope.design.clone();
        tools.extend(design.iter().flat_map(|design| design.action_kinds()));
        tools.push(crate::twins::BYZANTINE);
        tools.extend(BUILTIN_TOOLS.iter().chain(&SEARCH_TOOLS));
        for (index, tool) in self.check_list(path, value, 0, tools.len()).iter().enumerate() {
            // A step may lock a tool of an earlier step's system, so any action qualifies.
            let locked = tool.as_str().and_then(|tool| tool.strip_prefix(LOCK_PREFIX));
            let algorithms = self.catalogue.patterns.iter().flat_map(|pattern| &pattern.algorithms);
            let is_action = |kind| algorithms.clone().any(|algorithm| algorithm.action(kind).is_some());
            if !locked.is_some_and(|kind| tools.contains(&kind) || is_action(kind)) {
                self.check_one_of(&format!("{path}[{index}]"), tool, "problem-a-tool", &tools);
            }
        }
    }

    pub(super) fn check_question(&mut self, path: &str, value: &Value, attempts: Attempts) {
        let Some(map) = self.check_object(path, value, &field_names::<Question>()) else { return };
        if let Some(text) = self.require(path, map, "text", "the question") {
            self.check_string(&field_path(path, "text"), text, limits::LINE_CHARS);
        }
        let Some(answers) = self.require(path, map, "answers", "a list of answers") else { return };
        let path = field_path(path, "answers");
        let mut has_correct_answer = false;
        let answers = self.check_list(&path, answers, MIN_ANSWERS, limits::ANSWERS);
        for (index, answer) in answers.iter().enumerate() {
            let path = format!("{path}[{index}]");
            let Some(map) = self.check_object(&path, answer, &field_names::<Answer>()) else { continue };
            let is_correct =
                map.get("right").and_then(|right| self.check_bool(&field_path(&path, "right"), right))
                    == Some(true);
            has_correct_answer |= is_correct;
            if let Some(text) = self.require(&path, map, "text", "the text of the answer") {
                self.check_string(&field_path(&path, "text"), text, limits::LINE_CHARS);
            }
            let why = if is_correct || attempts == Attempts::One {
                map.get("why")
            } else {
                self.require(&path, map, "why", "an explanation of why this answer is wrong")
            };
            if let Some(why) = why {
                self.check_string(&field_path(&path, "why"), why, limits::TEXT_CHARS);
            }
        }
        if !has_correct_answer {
            self.report("conflict", &path, "problem-no-answer", "an answer with \"right\": true");
        }
    }

    fn check_goal(&mut self, path: &str, value: &Value, active_run: &Map<String, Value>) {
        let Some(map) = self.check_object(path, value, &field_names::<Goal>()) else { return };
        if let Some(text) = self.require(path, map, "text", "a description of the goal") {
            self.check_string(&field_path(path, "text"), text, limits::LINE_CHARS);
        }
        if let Some(when) = self.require(path, map, "when", "a list of conditions") {
            let path = field_path(path, "when");
            for (index, condition) in self.check_list(&path, when, 1, limits::CONDITIONS).iter().enumerate() {
                self.check_breakpoint(&format!("{path}[{index}]"), condition);
            }
        }
        // In a goal, `faults` is not a list but the number of faults that the student may inject.
        if let Some(max_faults) = map.get("faults") {
            self.check_integer(&field_path(path, "faults"), max_faults, 0, limits::FAULTS as i64);
        }
        if let Some(solution) = map.get("solution") {
            self.check_solution(&field_path(path, "solution"), solution, active_run);
        }
    }

    /// Checks a reference solution. Its times count from the start of the step, so the earliest is zero.
    fn check_solution(&mut self, path: &str, value: &Value, active_run: &Map<String, Value>) {
        let Some(map) = self.check_object(path, value, &field_names::<Solution>()) else { return };
        if let Some(faults) = map.get("faults") {
            self.check_faults(&field_path(path, "faults"), faults, Duration::ZERO);
        }
        if let Some(actions) = map.get("actions") {
            self.check_actions(&field_path(path, "actions"), actions, Duration::ZERO);
        }
        if let Some(heal_time) = map.get("heal") {
            self.check_time(&field_path(path, "heal"), heal_time);
        }
        if let Some(system) = map.get("system") {
            // Check this like a step's override. It does not become the active run, so restore the scope.
            let step_scope = self.scope.clone();
            let overrides = [("system".to_owned(), system.clone())].into_iter().collect();
            self.check_overridden_run(path, &Value::Object(overrides), active_run);
            self.scope = step_scope;
        }
    }
}
