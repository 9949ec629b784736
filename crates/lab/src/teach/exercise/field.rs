//! Reads JSON values while tracking their paths, so that every error names its field.

use std::ops::RangeInclusive;

use netsplit_scenario::validate::{NOUN_ARG, nearest};
use netsplit_scenario::{Problem, ProblemMessage, Problems, json};
use serde_json::Value;

use crate::i18n::text::{language, translate};

const MAX_ID_BYTES: usize = 64;
/// The most characters of a wrong value that an error quotes.
const MAX_QUOTED_CHARS: usize = 40;

/// A value and its location in the document. An absent field has the value `null`.
#[derive(Clone)]
pub(super) struct Field<'a> {
    pub path: String,
    pub value: &'a Value,
}

impl<'a> Field<'a> {
    pub(crate) fn root(value: &'a Value) -> Self {
        Self { path: String::new(), value }
    }

    pub(crate) fn get(&self, name: &str) -> Self {
        let path = if self.path.is_empty() { name.to_owned() } else { format!("{}.{name}", self.path) };
        Self { path, value: &self.value[name] }
    }

    pub(crate) fn is_present(&self) -> bool {
        !self.value.is_null()
    }

    /// Calls `read` if the field is present.
    pub(crate) fn optional<T>(
        &self,
        read: impl FnOnce(&Self) -> Result<T, Problems>,
    ) -> Result<Option<T>, Problems> {
        self.is_present().then(|| read(self)).transpose()
    }

    pub(crate) fn problem(&self, code: &str, message: ProblemMessage, expected: &str) -> Problems {
        Problems::one(Problem::new(code, &self.path, message, expected))
    }

    /// Returns a problem whose text is a message of `exercise.ftl`.
    pub(crate) fn broken_rule(&self, code: &str, message_id: &str) -> Problems {
        self.problem(code, ProblemMessage::verbatim(&translate(message_id, &[])), "")
    }

    /// Returns the problem that the field is absent, or is not what was `expected`.
    pub(crate) fn invalid(&self, expected: &str) -> Problems {
        if !self.is_present() {
            return self.problem("missing", "problem-missing".into(), expected);
        }
        let quoted: String = self.value.to_string().chars().take(MAX_QUOTED_CHARS).collect();
        self.problem("wrong_type", ProblemMessage::new("problem-is-value", &[("value", &quoted)]), expected)
    }

    fn unknown(&self, code: &str, noun_id: &str, name: &str, known: &[&str]) -> Problems {
        let near = nearest(name, known).unwrap_or_default();
        let id = if near.is_empty() { "problem-unknown" } else { "problem-unknown-near" };
        let message = ProblemMessage::new(id, &[(NOUN_ARG, noun_id), ("name", name), ("near", &near)]);
        self.problem(code, message, &known.join(", "))
    }

    /// Checks that the value is an object with no fields other than the `known` ones.
    pub(crate) fn expect_fields(&self, known: &[&str]) -> Result<(), Problems> {
        match self.entries()?.iter().find(|(name, _)| !known.contains(name)) {
            Some((name, field)) => Err(field.unknown("unknown_field", "problem-a-field", name, known)),
            None => Ok(()),
        }
    }

    pub(crate) fn entries(&self) -> Result<Vec<(&'a str, Self)>, Problems> {
        let object = self.value.as_object().ok_or_else(|| self.invalid("an object"))?;
        Ok(object.keys().map(|name| (name.as_str(), self.get(name))).collect())
    }

    /// Returns the items of a list. The field may be absent if the list may be empty.
    pub(crate) fn items(&self, length: RangeInclusive<usize>) -> Result<Vec<Self>, Problems> {
        if !self.is_present() && length.contains(&0) {
            return Ok(Vec::new());
        }
        let expected = format!("a list of {} to {} entries", length.start(), length.end());
        let list = self.value.as_array().ok_or_else(|| self.invalid(&expected))?;
        if !length.contains(&list.len()) {
            let message = ProblemMessage::new("problem-entries", &[("size", &list.len().to_string())]);
            return Err(self.problem("out_of_range", message, &expected));
        }
        let item = |(index, value)| Self { path: format!("{}[{index}]", self.path), value };
        Ok(list.iter().enumerate().map(item).collect())
    }

    /// Reads a whole number that is not negative. It may be quoted, or have a fraction of zero.
    pub(crate) fn whole_number(&self) -> Option<u64> {
        self.value.as_u64().or_else(|| json::to_integer(self.value)?.try_into().ok())
    }

    /// Reads a number, which may be quoted.
    pub(crate) fn number(&self) -> Option<f64> {
        json::to_number(self.value)
    }

    pub(crate) fn string(&self) -> Result<String, Problems> {
        self.value.as_str().map(str::to_owned).ok_or_else(|| self.invalid("a string"))
    }

    /// Returns the index of the value among the `known` names.
    pub(crate) fn choice(&self, known: &[&str]) -> Result<usize, Problems> {
        let name = self.value.as_str().ok_or_else(|| self.invalid(&known.join(", ")))?;
        let index = known.iter().position(|known| *known == name);
        index.ok_or_else(|| self.unknown("unknown_name", "problem-a-choice", name, known))
    }

    /// Reads a name that is safe as a file name and as the heading of a spreadsheet's column.
    pub(crate) fn id(&self) -> Result<String, Problems> {
        let id = self.string()?;
        let is_valid = id.len() <= MAX_ID_BYTES
            && id.starts_with(|c: char| c.is_ascii_alphanumeric())
            && id.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
        if is_valid { Ok(id) } else { Err(self.broken_rule("wrong_type", "exercise-problem-id")) }
    }

    /// Reads a string, or picks one from an object of translations: the active language's, or else the first.
    pub(crate) fn text(&self) -> Result<String, Problems> {
        let translations = self.entries().unwrap_or_default();
        let Some((_, first)) = translations.first() else { return self.string() };
        for (_, translation) in &translations {
            translation.string()?;
        }
        self.get(&language()).string().or_else(|_| first.string())
    }
}
