//! A student's way through one problem, and the link in which they hand in a set.

use netsplit_lab::scenario::json;
use netsplit_lab::scenario::link::{encode_json, extract_json};
use netsplit_lab::teach::lesson::RESULT_PARAMETER;
use serde_json::{Value, json};

use crate::canvas::Phase;
use crate::problem::{Error, Problem};
use crate::question::{Answer, Field, Input, Question};
use crate::set::ProblemSet;

/// A student's work on one problem. A step cannot be changed once it has been checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    answer: Answer,
    step: usize,
    is_checked: bool,
}

impl Attempt {
    pub fn answer(&self) -> &Answer {
        &self.answer
    }

    pub fn step(&self) -> usize {
        self.step
    }

    /// Returns what the picture should show.
    pub fn phase(&self) -> Phase {
        if self.is_checked { Phase::Explaining(self.step) } else { Phase::Asking(self.step) }
    }

    pub fn is_checked(&self) -> bool {
        self.is_checked
    }

    /// Returns whether the last step has been checked.
    pub fn is_finished(&self, question: &Question) -> bool {
        self.is_checked && self.step + 1 >= question.step_count()
    }

    /// Returns the fields that the student can change now.
    pub fn open_fields<'a>(&self, question: &'a Question) -> Vec<&'a Field> {
        if self.is_checked {
            return Vec::new();
        }
        question.fields_of_step(self.step).iter().filter(|field| field.applies_to(&self.answer)).collect()
    }

    /// Returns whether the current step is complete, and not checked yet.
    pub fn can_check(&self, question: &Question) -> bool {
        !self.is_checked && self.open_fields(question).iter().all(|field| field.is_filled_in(&self.answer))
    }

    /// Picks a choice. In a set or an order, this removes one that has been picked already.
    pub fn choose(&mut self, question: &Question, field: &str, choice: &str) {
        if self.is_checked {
            return;
        }
        let Some(field) = question.fields_of_step(self.step).iter().find(|it| it.id == field) else {
            return;
        };
        // A choice in the picture can belong to a field that is not asked yet.
        if let Some((earlier, required)) = field.only_if {
            self.answer.set(earlier, vec![required.to_owned()]);
        }
        let mut values = self.answer.get(&field.id).to_vec();
        match field.input {
            Input::Choice { .. } => values = vec![choice.to_owned()],
            _ if self.answer.has(&field.id, choice) => values.retain(|value| value != choice),
            _ => values.push(choice.to_owned()),
        }
        if values.is_empty() { self.answer.clear(&field.id) } else { self.answer.set(&field.id, values) }
    }

    /// Replaces the values of a field that is open.
    pub fn fill_in(&mut self, question: &Question, field: &str, values: Vec<String>) {
        if self.open_fields(question).iter().any(|it| it.id == field) {
            self.answer.set(field, values);
        }
    }

    /// Ends the current step.
    pub fn check(&mut self) {
        self.is_checked = true;
    }

    /// Ends the current step without an answer, which makes the problem wrong.
    pub fn give_up(&mut self, question: &Question) {
        self.open_fields(question).iter().for_each(|field| self.answer.clear(&field.id));
        self.check();
    }

    /// Returns whether the student has asked for the solution of a step. Only that ends a step with an empty field.
    pub fn has_given_up(&self, question: &Question) -> bool {
        let checked_steps = 0..self.step + usize::from(self.is_checked);
        let mut fields = checked_steps.flat_map(|step| question.fields_of_step(step));
        fields.any(|field| field.applies_to(&self.answer) && !field.is_filled_in(&self.answer))
    }

    /// Moves on from a step that has been checked.
    pub fn continue_with_next_step(&mut self, question: &Question) {
        if self.is_checked && !self.is_finished(question) {
            (self.step, self.is_checked) = (self.step + 1, false);
        }
    }

    /// Returns whether the problem is solved. That is open until a step is wrong or the last one is right.
    pub fn outcome(&self, problem: &Problem) -> Option<bool> {
        let question = problem.question();
        let checked_steps = self.step + usize::from(self.is_checked);
        let checked = || (0..checked_steps).flat_map(|step| question.fields_of_step(step));
        let is_wrong = |mark: &crate::Mark| !mark.is_right && checked().any(|field| field.id == mark.field);
        if checked_steps > 0 && problem.grade(&self.answer).iter().any(is_wrong) {
            return Some(false);
        }
        self.is_finished(&question).then_some(true)
    }

    /// Returns the form in which the page stores the attempt.
    pub fn to_json(&self) -> Value {
        json!({"answer": self.answer.to_json(), "step": self.step, "checked": self.is_checked})
    }

    /// The inverse of [`Self::to_json`]. Anything of another shape counts as not attempted.
    pub fn from_json(value: &Value, question: &Question) -> Self {
        let step = value["step"].as_u64().unwrap_or(0).min(question.step_count() as u64 - 1) as usize;
        Self { answer: Answer::from_json(&value["answer"]), step, is_checked: value["checked"] == true }
    }
}

/// A student's answers to a set of problems. It has no grades, so whoever opens it grades the answers again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission(Value);

impl Submission {
    /// Collects the attempts at the set with this code.
    pub fn new(name: &str, code: &str, attempts: &[Attempt]) -> Self {
        let attempts: Value = attempts.iter().map(Attempt::to_json).collect();
        Self(json!({"version": 1, "name": name, "set": code, "attempts": attempts}))
    }

    /// Returns the name that the student has entered.
    pub fn name(&self) -> &str {
        self.0["name"].as_str().unwrap_or_default()
    }

    pub fn code(&self) -> &str {
        self.0["set"].as_str().unwrap_or_default()
    }

    /// Returns the set.
    ///
    /// # Errors
    /// Fails if its code is invalid.
    pub fn set(&self) -> Result<ProblemSet, Error> {
        ProblemSet::from_code(self.code())
    }

    /// Returns the attempt at each of the set's problems.
    pub fn attempts(&self, problems: &[Problem]) -> Vec<Attempt> {
        let attempt = |(index, problem): (usize, &Problem)| {
            Attempt::from_json(&self.0["attempts"][index], &problem.question())
        };
        problems.iter().enumerate().map(attempt).collect()
    }

    /// Returns a text of letters, digits, `-`, `_` and `.`, as a learning platform stores it.
    pub fn encode(&self) -> String {
        encode_json(&json::compact(&self.0))
    }

    /// The inverse of [`Self::encode`].
    ///
    /// # Errors
    /// Fails if the text is damaged, or from a newer version.
    pub fn decode(text: &str) -> Result<Self, Error> {
        let value = extract_json(text).ok().flatten().and_then(|text| json::parse(&text).ok());
        value
            .filter(|value| value["version"] == 1)
            .map(Self)
            .ok_or_else(|| Error(say!("practice-result-damaged")))
    }

    /// Returns the URL fragment that shows the result. Its parameter is that of a lesson's result.
    pub fn link(&self) -> String {
        format!("#practice/result&{RESULT_PARAMETER}={}", self.encode())
    }
}
