//! A problem's question and its answers.

use serde::Serialize;
use serde_json::{Map, Value};

/// A task and the fields of its answer, in the current language.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Question {
    /// The task in a few words.
    pub title: String,
    /// The situation and the task. With the picture, it has everything that the answer depends on.
    pub text: String,
    /// The variant of the algorithm, or another assumption.
    pub assumption: String,
    /// The parts of the answer.
    pub fields: Vec<Field>,
    /// Whether each field is checked and explained before the next one is asked.
    pub is_stepwise: bool,
}

impl Question {
    /// Returns the number of times that the student presses Check.
    pub fn step_count(&self) -> usize {
        if self.is_stepwise { self.fields.len() } else { 1 }
    }

    /// Returns the fields that belong to a step.
    pub fn fields_of_step(&self, step: usize) -> &[Field] {
        if self.is_stepwise { self.fields.get(step..=step).unwrap_or_default() } else { &self.fields }
    }
}

/// One part of an answer.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Field {
    /// The key in an [`Answer`].
    pub id: String,
    /// A name of one to three words.
    pub label: String,
    /// A sentence about what to enter, or nothing. It appears both on screen and on paper.
    pub hint: String,
    #[serde(flatten)]
    pub input: Input,
    /// The ids of an earlier field and of its choice, if this field is asked only after that choice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub only_if: Option<(&'static str, &'static str)>,
}

/// The kind of value in a [`Field`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Input {
    /// Exactly one of the choices.
    Choice { choices: Vec<Choice> },
    /// Any number of the choices, including none.
    Set { choices: Vec<Choice> },
    /// All of the choices, in an order.
    Order { choices: Vec<Choice> },
    /// One integer for each label.
    Numbers {
        /// The heading of each number. That of a single number is its unit, and may be empty.
        labels: Vec<String>,
        is_signed: bool,
        /// The number of digits that is enough for any problem of the kind. After that many, typing can move on.
        digits: usize,
    },
}

/// Something that the student can choose.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Choice {
    /// The value in an [`Answer`], which is the same in every language.
    pub id: String,
    pub label: String,
}

impl Choice {
    pub(crate) fn new(id: impl Into<String>, label: String) -> Self {
        Self { id: id.into(), label }
    }

    /// Creates choices that need no translation, such as the names of nodes.
    pub(crate) fn named<T: ToString>(names: impl IntoIterator<Item = T>) -> Vec<Self> {
        names.into_iter().map(|name| Self::new(name.to_string(), name.to_string())).collect()
    }

    pub(crate) fn yes_or_no() -> Vec<Self> {
        vec![Self::new("yes", say!("practice-yes")), Self::new("no", say!("practice-no"))]
    }
}

impl Field {
    pub(crate) fn new(id: impl Into<String>, label: String, input: Input) -> Self {
        Self { id: id.into(), label, hint: String::new(), input, only_if: None }
    }

    /// Creates a field for one number that cannot be negative.
    pub(crate) fn number(id: impl Into<String>, label: String, digits: usize) -> Self {
        Self::new(id, label, Input::Numbers { labels: vec![String::new()], is_signed: false, digits })
    }

    pub(crate) fn hint(self, hint: String) -> Self {
        Self { hint, ..self }
    }

    pub(crate) fn only_if(self, field: &'static str, choice: &'static str) -> Self {
        Self { only_if: Some((field, choice)), ..self }
    }

    /// Returns the choices, of which a field of numbers has none.
    pub fn choices(&self) -> &[Choice] {
        match &self.input {
            Input::Choice { choices } | Input::Set { choices } | Input::Order { choices } => choices,
            Input::Numbers { .. } => &[],
        }
    }

    /// Returns whether the field is asked, given the earlier fields of `answer`.
    pub fn applies_to(&self, answer: &Answer) -> bool {
        self.only_if.is_none_or(|(field, choice)| answer.has(field, choice))
    }

    /// Returns whether `answer` has a well-formed value for this field. An empty set has to be given explicitly.
    pub fn is_filled_in(&self, answer: &Answer) -> bool {
        let values = answer.get(&self.id);
        let chosen = self.choices().iter().filter(|choice| values.contains(&choice.id)).count();
        match &self.input {
            Input::Choice { .. } => (chosen, values.len()) == (1, 1),
            Input::Set { .. } => chosen == values.len() && answer.0.iter().any(|(id, _)| *id == self.id),
            Input::Order { choices } => (chosen, values.len()) == (choices.len(), choices.len()),
            Input::Numbers { labels, .. } => {
                answer.numbers(&self.id).is_some_and(|it| it.len() == labels.len())
            }
        }
    }

    /// Returns whether two answers agree in this field.
    pub(crate) fn is_same(&self, one: &Answer, other: &Answer) -> bool {
        let (a, b) = (one.get(&self.id), other.get(&self.id));
        match self.input {
            Input::Set { .. } => a.len() == b.len() && a.iter().all(|value| b.contains(value)),
            Input::Numbers { .. } => one.numbers(&self.id) == other.numbers(&self.id),
            _ => a == b,
        }
    }

    /// Puts this field of an answer into words.
    pub fn format(&self, answer: &Answer) -> String {
        let values = answer.get(&self.id);
        let label = |id: &String| self.choices().iter().find(|it| it.id == *id).map(|it| it.label.as_str());
        let labels: Vec<&str> = match self.input {
            _ if !self.applies_to(answer) || !self.is_filled_in(answer) => return "–".to_owned(),
            Input::Set { .. } if values.is_empty() => return say!("practice-none"),
            Input::Set { .. } => self
                .choices()
                .iter()
                .filter(|it| values.contains(&it.id))
                .map(|it| it.label.as_str())
                .collect(),
            Input::Numbers { ref labels, .. } => {
                let numbers = format_numbers(&answer.numbers(&self.id).unwrap_or_default());
                return match &labels[..] {
                    [unit] => format!("{numbers} {unit}").trim_end().to_owned(),
                    _ => format!("[{numbers}]"),
                };
            }
            _ => values.iter().filter_map(label).collect(),
        };
        labels.join(", ")
    }
}

/// Joins numbers with commas, and writes a real minus sign.
pub(crate) fn format_numbers(numbers: &[i64]) -> String {
    numbers.iter().map(|number| number.to_string().replace('-', "−")).collect::<Vec<_>>().join(", ")
}

/// Reads a whole number as people type it, such as `−42.0`, `+7`, `± 13 ms`, or the `3,` or `3]` of a vector.
///
/// The result is the same in every language, because a result link may be graded in another one.
pub fn parse_whole_number(text: &str) -> Option<i64> {
    let to_ascii = |character: char| match character {
        '−' | '–' | '—' => '-',
        // Input methods for Chinese and Japanese give full-width forms.
        '！'..='～' => char::from((character as u32 - 0xfee0) as u8),
        _ => character,
    };
    let text: String = text.chars().map(to_ascii).collect::<String>().to_lowercase();
    let text = text.trim().trim_end_matches("ms").trim_end_matches([' ', ';', ']', ')']);
    let text = ["±", "+/-", "+-", "+"].iter().find_map(|sign| text.strip_prefix(sign)).unwrap_or(text);
    let (whole, decimals) = text.split_once(['.', ',']).unwrap_or((text, ""));
    // Three zeros may be thousands.
    let is_whole = decimals.len() != 3 && decimals.bytes().all(|digit| digit == b'0');
    whole.trim_start().replace("- ", "-").parse().ok().filter(|_| is_whole)
}

/// The values of a question's fields, by id. A value is a list of choices' ids, or of numbers as they were typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer(Vec<(String, Vec<String>)>);

impl Answer {
    pub fn get(&self, field: &str) -> &[String] {
        self.0.iter().find(|(id, _)| id == field).map_or(&[], |(_, values)| values)
    }

    /// Returns whether a field includes a choice.
    pub fn has(&self, field: &str, choice: &str) -> bool {
        self.get(field).iter().any(|value| value == choice)
    }

    /// Returns a field's values as integers, unless one of them is something else.
    pub fn numbers(&self, field: &str) -> Option<Vec<i64>> {
        self.get(field).iter().map(|text| parse_whole_number(text)).collect()
    }

    /// Replaces a field's values.
    pub(crate) fn set(&mut self, field: &str, values: Vec<String>) {
        self.clear(field);
        self.0.push((field.to_owned(), values));
    }

    /// Makes a field unanswered.
    pub(crate) fn clear(&mut self, field: &str) {
        self.0.retain(|(id, _)| id != field);
    }

    /// The chainable form of [`Self::set`].
    #[must_use]
    pub fn with<T: ToString>(mut self, field: &str, values: impl IntoIterator<Item = T>) -> Self {
        self.set(field, values.into_iter().map(|value| value.to_string()).collect());
        self
    }

    /// Returns an object with a list of strings for each field.
    pub(crate) fn to_json(&self) -> Value {
        self.0.iter().map(|(id, values)| (id.clone(), values.clone().into())).collect::<Map<_, _>>().into()
    }

    /// The inverse of [`Self::to_json`]. Anything of another shape is left out.
    pub(crate) fn from_json(value: &Value) -> Self {
        let field = |(id, values): (&String, &Value)| {
            let texts = values.as_array()?.iter().map(|value| value.as_str().map(str::to_owned));
            Some((id.clone(), texts.collect::<Option<_>>()?))
        };
        Self(value.as_object().into_iter().flatten().filter_map(field).collect())
    }
}

/// The facts in a problem's picture, for screen readers and for those who prefer text.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Table {
    pub caption: String,
    pub columns: Vec<String>,
    /// The rows. The first cell names its row.
    pub rows: Vec<Vec<String>>,
}
