//! Interns the keys and values of a history as `u32` ids, which is how the checker refers to them.

use netsplit_checker::model::Interner;

use crate::parse::{SMALL_INT_LIMIT, Value};
use crate::report::json_or_string;

/// The number of list elements that reports show. They show the last ones, because those identify the version of
/// an append-only list.
const MAX_DISPLAYED_ELEMENTS: usize = 10;

/// A two-way mapping between values and ids. Equal values have equal ids.
///
/// A small integer is its own id and takes no memory. All other values get ids from [`SMALL_INT_LIMIT`] upward.
#[derive(Default)]
pub(crate) struct Symbols {
    interner: Interner,
}

impl Symbols {
    /// Returns the id of `value`, assigning one if necessary.
    pub(crate) fn intern(&mut self, value: &Value) -> u32 {
        match value {
            Value::SmallInt(number) => *number,
            other => SMALL_INT_LIMIT + self.interner.value(&other.to_text()),
        }
    }

    pub(crate) fn contains_null(&self) -> bool {
        self.interner.find(&Value::Null.to_text()).is_some()
    }

    /// Returns a value's canonical text (see [`Value::to_text`]).
    pub(crate) fn text(&self, id: u32) -> String {
        match id.checked_sub(SMALL_INT_LIMIT) {
            None => id.to_string(),
            Some(index) => self.interner.text(index).to_owned(),
        }
    }

    pub(crate) fn json(&self, id: u32) -> serde_json::Value {
        json_or_string(&self.text(id))
    }

    pub(crate) fn json_list(&self, ids: &[u32]) -> serde_json::Value {
        ids.iter().map(|&id| self.json(id)).collect()
    }

    /// Formats a value for use in a sentence. Strings and keywords that look like identifiers lose their quotes
    /// and colon.
    pub(crate) fn display(&self, id: u32) -> String {
        if let serde_json::Value::String(text) = self.json(id) {
            let name = text.strip_prefix(':').unwrap_or(&text);
            let is_identifier_char = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.' | '/');
            if name.starts_with(char::is_alphabetic) && name.chars().all(is_identifier_char) {
                return name.to_owned();
            }
        }
        self.text(id)
    }

    /// Formats a list for use in a sentence, omitting the start of a long one.
    pub(crate) fn display_list(&self, ids: &[u32]) -> String {
        let omitted = ids.len().saturating_sub(MAX_DISPLAYED_ELEMENTS);
        let mut items: Vec<String> = ids[omitted..].iter().map(|&id| self.display(id)).collect();
        if omitted > 0 {
            items.insert(0, format!("… {omitted} more …"));
        }
        format!("[{}]", items.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::parse_edn;

    #[test]
    fn only_equal_values_have_equal_ids() {
        let mut symbols = Symbols::default();
        let mut intern = |text: &str| symbols.intern(&parse_edn(text).expect(text));
        assert_eq!(["5", "5.0", "0"].map(&mut intern), [5, 5, 0]);
        let ids = ["-5", "1000000000", "\"5\"", ":x", "\"x\"", "nil", "[1 2]", "5.5"].map(&mut intern);
        for (index, id) in ids.iter().enumerate() {
            assert!(*id >= SMALL_INT_LIMIT && !ids[..index].contains(id));
        }
        let displayed = ids.map(|id| symbols.display(id));
        assert_eq!(displayed, ["-5", "1000000000", "\"5\"", "x", "x", "null", "[1,2]", "5.5"]);
    }

    #[test]
    fn a_long_list_shows_only_its_end() {
        let ids: Vec<u32> = (0..13).collect();
        assert_eq!(Symbols::default().display_list(&ids), "[… 3 more … 3 4 5 6 7 8 9 10 11 12]");
    }
}
