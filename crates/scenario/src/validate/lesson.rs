//! Validates the `lesson` section.
//!
//! A step can switch to a different run, with different nodes. The validator's scope follows along,
//! so that each step is checked against the run that is active in it.

use super::format::field_path;
use super::problem::Problem;
use super::validator::Validator;
use crate::lesson::{
    Answer, BUILTIN_TOOLS, Goal, Lesson, Question, RUN_FIELDS, Solution, Step, is_interactive, step_document,
};
use crate::record::field_names;
use crate::{Duration, limits};
use serde_json::{Map, Value};

impl Validator<'_> {
    /// Checks the `lesson` field of `document`. If it is not an interactive lesson, only string lengths are
    /// checked.
    #[inline(never)]
    pub(super) fn check_lesson(&mut self, value: &Value, document: &Map<String, Value>) {
        self.check_string_lengths("lesson", value);
        if !is_interactive(value) {
            return;
        }
        // `first` is not part of the lesson. It describes a pattern's opening screen, and shares the same
        // field.
        let mut known = field_names::<Lesson>();
        known.push("first");
        let Some(map) = self.check_object("lesson", value, &known) else { return };
        for (name, max) in [("number", 1_000), ("after", 1_000), ("minutes", 600)] {
            if let Some(value) = map.get(name) {
                self.check_integer(&field_path("lesson", name), value, 1, max);
            }
        }
        if let Some(value) = map.get("topic") {
            self.check_string("lesson.topic", value, limits::LABEL_CHARS);
        }
        let document_scope = self.scope.clone();
        let mut active_run = document.clone();
        let steps = map.get("steps").unwrap_or(&Value::Null);
        for (index, step) in
            self.check_list("lesson.steps", steps, 1, limits::LESSON_STEPS).iter().enumerate()
        {
            let path = format!("lesson.steps[{index}]");
            let Some(map) = self.check_object(&path, step, &field_names::<Step>()) else { continue };
            if let Some(value) = map.get("run") {
                active_run =
                    self.check_step_run(&field_path(&path, "run"), value, document).unwrap_or(active_run);
            }
            self.check_step(&path, map, &active_run);
        }
        self.scope = document_scope;
    }

    /// Checks the run that results from applying the overrides in `value` to `document`, and makes it the
    /// current scope. Returns the run's document.
    fn check_step_run(
        &mut self,
        path: &str,
        value: &Value,
        document: &Map<String, Value>,
    ) -> Option<Map<String, Value>> {
        let overrides = self.check_object(path, value, &RUN_FIELDS)?;
        let run = step_document(document, overrides);
        let mut nested = Validator::new(self.catalogue);
        nested.newer_semantics.clone_from(&self.newer_semantics);
        nested.check_document(&Value::Object(run.clone()));
        self.scope = nested.scope;
        self.problems.more += nested.problems.more;
        for problem in nested.problems.list {
            // Skip problems in inherited fields, which were reported for the document itself.
            let is_same = |other: &Problem| other.path == problem.path && other.message == problem.message;
            if !self.problems.list.iter().any(is_same) {
                self.problems.push(Problem { path: format!("{path}.{}", problem.path), ..problem });
            }
        }
        Some(run)
    }

    fn check_step(&mut self, path: &str, map: &Map<String, Value>, active_run: &Map<String, Value>) {
        let lookup = |name: &str| Some((map.get(name)?, field_path(path, name)));
        for (value, path) in ["title", "takeaway"].into_iter().filter_map(lookup) {
            self.check_string(&path, value, limits::LINE_CHARS);
        }
        self.require(path, map, "text", "what there is to know");
        if let Some((value, path)) = lookup("text") {
            self.check_string(&path, value, limits::TEXT_CHARS);
        }
        if let Some((value, path)) = lookup("at") {
            let end = active_run.get("duration").and_then(Value::as_str).and_then(|end| end.parse().ok());
            let end: Duration = end.unwrap_or(crate::migrate::v1::DURATION);
            if self.check_time(&path, value).is_some_and(|time| time >= end) {
                self.report("conflict", &path, "problem-over-by-then", &format!("less than {end}"));
            }
        }
        if let Some((value, path)) = lookup("look_at") {
            for (index, node) in self.check_list(&path, value, 0, limits::CONDITIONS).iter().enumerate() {
                self.check_node(&format!("{path}[{index}]"), node);
            }
        }
        if let Some((value, path)) = lookup("tools") {
            let faults = self.catalogue.faults.iter().map(|fault| fault.kind.as_str());
            let actions = self.scope.algorithm.into_iter().flat_map(|decl| &decl.actions);
            let known: Vec<&str> =
                faults.chain(actions.map(|action| action.kind.as_str())).chain(BUILTIN_TOOLS).collect();
            for (index, tool) in self.check_list(&path, value, 0, known.len()).iter().enumerate() {
                self.check_one_of(&format!("{path}[{index}]"), tool, "problem-a-tool", &known);
            }
        }
        if let Some((value, path)) = lookup("question") {
            self.check_question(&path, value);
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

    fn check_question(&mut self, path: &str, value: &Value) {
        let Some(map) = self.check_object(path, value, &field_names::<Question>()) else { return };
        if let Some(text) = self.require(path, map, "text", "what is asked") {
            self.check_string(&field_path(path, "text"), text, limits::LINE_CHARS);
        }
        let Some(answers) = self.require(path, map, "answers", "a list of answers") else { return };
        let path = field_path(path, "answers");
        let mut has_correct_answer = false;
        for (index, answer) in self.check_list(&path, answers, 2, limits::ANSWERS).iter().enumerate() {
            let path = format!("{path}[{index}]");
            let Some(map) = self.check_object(&path, answer, &field_names::<Answer>()) else { continue };
            let is_correct =
                map.get("right").and_then(|right| self.check_bool(&field_path(&path, "right"), right))
                    == Some(true);
            has_correct_answer |= is_correct;
            if let Some(text) = self.require(&path, map, "text", "what it says") {
                self.check_string(&field_path(&path, "text"), text, limits::LINE_CHARS);
            }
            // Only wrong answers need an explanation.
            let why = if is_correct {
                map.get("why")
            } else {
                self.require(&path, map, "why", "what this answer overlooks")
            };
            if let Some(why) = why {
                self.check_string(&field_path(&path, "why"), why, limits::TEXT_CHARS);
            }
        }
        if !has_correct_answer {
            self.report("conflict", &path, "problem-no-answer", "one with \"right\": true");
        }
    }

    fn check_goal(&mut self, path: &str, value: &Value, active_run: &Map<String, Value>) {
        let Some(map) = self.check_object(path, value, &field_names::<Goal>()) else { return };
        if let Some(text) = self.require(path, map, "text", "what is to happen") {
            self.check_string(&field_path(path, "text"), text, limits::LINE_CHARS);
        }
        if let Some(when) = self.require(path, map, "when", "a list of conditions") {
            let path = field_path(path, "when");
            for (index, condition) in self.check_list(&path, when, 1, limits::CONDITIONS).iter().enumerate() {
                self.check_breakpoint(&format!("{path}[{index}]"), condition);
            }
        }
        if let Some(faults) = map.get("faults") {
            self.check_integer(&field_path(path, "faults"), faults, 0, limits::FAULTS as i64);
        }
        if let Some(solution) = map.get("solution") {
            self.check_solution(&field_path(path, "solution"), solution, active_run);
        }
    }

    fn check_solution(&mut self, path: &str, value: &Value, active_run: &Map<String, Value>) {
        let Some(map) = self.check_object(path, value, &field_names::<Solution>()) else { return };
        if let Some(faults) = map.get("faults") {
            self.check_faults(&field_path(path, "faults"), faults, Duration::ZERO);
        }
        if let Some(actions) = map.get("actions") {
            self.check_actions(&field_path(path, "actions"), actions, Duration::ZERO);
        }
        if let Some(heal) = map.get("heal") {
            self.check_time(&field_path(path, "heal"), heal);
        }
        if let Some(system) = map.get("system") {
            let step_scope = self.scope.clone();
            let system = [("system".to_owned(), system.clone())].into_iter().collect();
            self.check_step_run(path, &Value::Object(system), active_run);
            self.scope = step_scope;
        }
    }
}
