//! A series of problems with the student's attempts at them.

use netsplit_practice::{Attempt, Input, Kind, Problem, Question, Submission, parse_whole_number};
use serde_json::{Value, json};

/// The most characters that a box keeps.
const MAX_NUMBER_CHARS: usize = 16;

/// Where a series comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Origin {
    Single,
    Review,
    /// The set with this code.
    Set(String),
    /// A student's result link, with their name and the set's code. It cannot be changed.
    Result {
        name: String,
        code: String,
    },
}

/// A change to the current attempt, or a move within the series.
#[derive(Clone, Debug)]
pub(super) enum Action {
    /// Picks a choice: the field's id, then the choice's.
    Choose(String, String),
    /// Says that none of a field's choices apply.
    ChooseNone(String),
    /// Replaces the text of one of the open numbers, by its index among them.
    Type(usize, String),
    Check,
    GiveUp,
    Continue,
    /// Goes on with an extra problem of the same kind, which has this seed. The current one still counts.
    AddAnother(u64),
    /// Goes to a problem, or to the summary that follows the last one.
    GoTo(usize),
}

/// One of the boxes into which the student types a number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NumberBox {
    pub field: String,
    pub index: usize,
    pub text: String,
    pub is_signed: bool,
    digits: usize,
}

impl NumberBox {
    pub(super) fn is_full(&self) -> bool {
        self.text.trim_start_matches('-').len() >= self.digits
    }

    /// Returns whether a number of a vector is complete, so that typing can move on to the next one.
    pub(super) fn ends_entry(&self) -> bool {
        parse_whole_number(&self.text).is_some() && (self.is_full() || self.text.ends_with([',', ';', ' ']))
    }

    /// Returns whether the text is more than a sign, but no whole number.
    pub(super) fn is_invalid(&self) -> bool {
        self.text.contains(char::is_alphanumeric) && parse_whole_number(&self.text).is_none()
    }

    /// Returns the text after a press of one of the page's keys. In a full box, a digit starts the number again.
    pub(super) fn text_after_key(&self, key: &str) -> String {
        let (sign, digits) = self.text.split_at(usize::from(self.text.starts_with('-')));
        match key {
            "" => self.text.chars().take(self.text.chars().count().saturating_sub(1)).collect(),
            "-" if sign.is_empty() => format!("-{digits}"),
            "-" => digits.to_owned(),
            _ if self.is_full() => [sign, key].concat(),
            _ => [&self.text, key].concat(),
        }
    }
}

pub(super) struct Series {
    pub origin: Origin,
    pub problems: Vec<Problem>,
    pub attempts: Vec<Attempt>,
    /// When each step of each attempt was last changed (ms since 1970), which tells a merge whose answer was first.
    times: Vec<Vec<u64>>,
    /// The index of the current problem. The summary comes after the last one.
    pub index: usize,
}

impl Series {
    pub(super) fn new(origin: Origin, problems: Vec<Problem>) -> Self {
        let (attempts, times) = (vec![Attempt::default(); problems.len()], vec![Vec::new(); problems.len()]);
        Self { origin, problems, attempts, times, index: 0 }
    }

    pub(super) fn current(&self) -> Option<(&Problem, &Attempt)> {
        self.problems.get(self.index).zip(self.attempts.get(self.index))
    }

    /// Returns the `items` of a `progress` message: one for each problem.
    pub(super) fn reported_items(&self) -> Value {
        let item = |(index, (problem, attempt)): (usize, (&Problem, &Attempt))| {
            json!({
                "id": format!("problem-{}-{}", index + 1, problem.kind().id()),
                "right": attempt.outcome(problem),
                "solution_shown": attempt.has_given_up(&problem.question()),
            })
        };
        self.problems.iter().zip(&self.attempts).enumerate().map(item).collect()
    }

    /// Returns whether each problem is solved, as far as that is decided.
    pub(super) fn outcomes(&self) -> Vec<Option<bool>> {
        self.attempts.iter().zip(&self.problems).map(|(attempt, problem)| attempt.outcome(problem)).collect()
    }

    /// Returns the open numbers of the current problem, in the order of the form.
    pub(super) fn number_boxes(&self) -> Vec<NumberBox> {
        let Some((problem, attempt)) = self.current() else { return Vec::new() };
        let mut boxes = Vec::new();
        for field in attempt.open_fields(&problem.question()) {
            let Input::Numbers { labels, is_signed, digits } = &field.input else { continue };
            for index in 0..labels.len() {
                let text = attempt.answer().get(&field.id).get(index).cloned().unwrap_or_default();
                boxes.push(NumberBox {
                    field: field.id.clone(),
                    index,
                    text,
                    is_signed: *is_signed,
                    digits: *digits,
                });
            }
        }
        boxes
    }

    /// Carries out an action at the time `now`.
    pub(super) fn apply(&mut self, action: Action, now: u64) {
        if let Action::GoTo(index) = action {
            self.index = index.min(self.problems.len());
            return;
        }
        let (Some(problem), boxes) = (self.problems.get(self.index), self.number_boxes()) else { return };
        let (question, attempt) = (problem.question(), &mut self.attempts[self.index]);
        let before = attempt.clone();
        match action {
            Action::Choose(field, choice) => attempt.choose(&question, &field, &choice),
            Action::ChooseNone(field) => attempt.fill_in(&question, &field, Vec::new()),
            Action::Type(index, text) => type_number(attempt, &question, boxes, index, &text),
            Action::Check if attempt.can_check(&question) => attempt.check(),
            Action::GiveUp => attempt.give_up(&question),
            Action::Continue => attempt.continue_with_next_step(&question),
            Action::AddAnother(seed) => return self.add_another(problem.kind(), seed),
            Action::Check | Action::GoTo(_) => {}
        }
        if *attempt != before {
            let (times, step) = (&mut self.times[self.index], attempt.step());
            times.resize(step + 1, 0);
            // The previous change may come from a computer whose clock is ahead.
            times[step] = now.max(times[step].saturating_add(1));
        }
    }

    fn add_another(&mut self, kind: &'static Kind, seed: u64) {
        let Ok(problem) = Problem::new(kind, seed) else { return };
        self.index += 1;
        self.problems.insert(self.index, problem);
        self.attempts.insert(self.index, Attempt::default());
        self.times.insert(self.index, Vec::new());
    }

    /// Returns the answers to a set, to hand in.
    pub(super) fn submission(&self, name: &str) -> Option<Submission> {
        let Origin::Set(code) = &self.origin else { return None };
        Some(Submission::new(name, code, &self.attempts))
    }

    /// Returns the form in which the series is stored.
    pub(super) fn to_json(&self) -> Value {
        let entry = |(index, problem): (usize, &Problem)| {
            json!({
                "kind": problem.kind().id(),
                "seed": problem.seed(),
                "link": problem.link(),
                "attempt": self.attempts[index].to_json(),
                "times": self.times[index],
            })
        };
        json!({"index": self.index, "problems": Value::from_iter(self.problems.iter().enumerate().map(entry))})
    }

    /// Continues from [`Self::to_json`], if that has the same problems.
    pub(super) fn restore(&mut self, saved: &Value) {
        let entries = saved["problems"].as_array().map_or(&[][..], Vec::as_slice);
        if entries
            .iter()
            .map(|entry| entry["link"].clone())
            .eq(self.problems.iter().map(|it| Value::from(it.link())))
        {
            let attempt = |(entry, problem): (&Value, &Problem)| {
                Attempt::from_json(&entry["attempt"], &problem.question())
            };
            self.attempts = entries.iter().zip(&self.problems).map(attempt).collect();
            let times = |entry: &Value| {
                entry["times"].as_array().into_iter().flatten().filter_map(Value::as_u64).collect()
            };
            self.times = entries.iter().map(times).collect();
            self.index = (saved["index"].as_u64().unwrap_or(0) as usize).min(entries.len());
        }
    }
}

/// Keeps what was typed, apart from a vector's opening bracket and the separator before a number.
fn type_number(
    attempt: &mut Attempt,
    question: &Question,
    mut boxes: Vec<NumberBox>,
    index: usize,
    text: &str,
) {
    let Some(target) = boxes.get_mut(index) else { return };
    let text = text.trim_start_matches(['[', '(', ' ']);
    let text = if target.index > 0 { text.trim_start_matches([',', ';', ' ']) } else { text };
    target.text = text.chars().take(MAX_NUMBER_CHARS).collect();
    let field = target.field.clone();
    attempt.fill_in(
        question,
        &field,
        boxes.into_iter().filter(|it| it.field == field).map(|it| it.text).collect(),
    );
}

#[cfg(test)]
mod tests {
    use super::*;

    fn series(seed: u64) -> Series {
        Series::new(Origin::Single, vec![Problem::new(Kind::find("vector-clocks").unwrap(), seed).unwrap()])
    }

    #[test]
    fn an_incomplete_answer_cannot_be_checked_and_a_wrong_step_decides_the_problem() {
        let mut series = series(1);
        for index in 0..3 {
            series.apply(Action::Check, 0);
            assert_eq!(series.outcomes(), [None]);
            series.apply(Action::Type(index, ["[9", ", 9", "9]"][index].to_owned()), 0);
        }
        assert!(series.number_boxes().iter().all(|it| it.ends_entry() && it.text.starts_with('9')));
        series.apply(Action::Check, 0);
        assert_eq!(series.outcomes(), [Some(false)]);
    }

    fn offsets(origin: Origin) -> Series {
        let problem = |seed| Problem::new(Kind::find("clock-offset").unwrap(), seed).unwrap();
        Series::new(origin, vec![problem(2), problem(3)])
    }

    fn answer(series: &mut Series, numbers: [&str; 2]) {
        for (index, number) in numbers.into_iter().enumerate() {
            for key in number.chars() {
                let text = format!("{}{key}", series.number_boxes()[index].text);
                series.apply(Action::Type(index, text), 0);
            }
        }
        series.apply(Action::Check, 0);
    }

    #[test]
    fn a_number_is_graded_as_it_was_typed() {
        for (numbers, outcome) in [
            (["-106.0", "12,0"], Some(true)),
            (["−106 ms", "±12"], Some(true)),
            (["-1060", "-12"], Some(false)),
            (["-10.6", "1.2"], None),
        ] {
            let mut series = offsets(Origin::Single);
            answer(&mut series, numbers);
            assert_eq!(series.outcomes()[0], outcome, "{numbers:?}");
            assert_eq!(series.number_boxes().iter().any(NumberBox::is_invalid), outcome.is_none());
        }
    }

    #[test]
    fn the_digit_keys_toggle_the_sign_and_restart_a_full_number() {
        let mut number = offsets(Origin::Single).number_boxes().remove(0);
        let texts = ["1", "-", "0", "6", "7", "-", ""].map(|key| {
            number.text = number.text_after_key(key);
            number.text.clone()
        });
        assert_eq!(texts, ["1", "-1", "-10", "-106", "-7", "7", ""]);
    }

    #[test]
    fn a_miss_still_counts_after_another_problem() {
        let mut series = offsets(Origin::Review);
        series.apply(Action::GiveUp, 0);
        series.apply(Action::AddAnother(1), 0);
        answer(&mut series, ["84", "13"]);
        assert_eq!(series.outcomes(), [Some(false), Some(true), None]);
    }

    #[test]
    fn only_the_same_problems_are_restored() {
        let mut original = series(1);
        original.apply(Action::GiveUp, 0);
        let outcomes = [1, 2].map(|seed| {
            let mut other = series(seed);
            other.restore(&original.to_json());
            other.outcomes()[0]
        });
        assert_eq!(outcomes, [Some(false), None]);
    }
}
