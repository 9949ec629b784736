//! Keys and values of a history by numbers, which is what the checker knows them by.

use netsplit_checker::model::Interner;

use super::value::{Value, WHOLE};

/// Elements of a list that a sentence has: the last ones say what it was.
const SHOWN: usize = 10;

/// Numbers for values, and values for numbers.
#[derive(Default)]
pub(super) struct Words {
    others: Interner,
}

impl Words {
    /// The number of a value: of a small whole number itself.
    pub fn number(&mut self, value: &Value) -> u32 {
        match value {
            Value::Whole(number) => *number,
            other => WHOLE + self.others.value(&other.text()),
        }
    }

    /// Whether a value that is no small whole number has a number.
    pub fn knows(&self, value: &Value) -> bool {
        self.others.find(&value.text()).is_some()
    }

    /// A value as JSON.
    pub fn text(&self, number: u32) -> String {
        match number.checked_sub(WHOLE) {
            None => number.to_string(),
            Some(number) => self.others.text(number).to_owned(),
        }
    }

    /// A value as JSON.
    pub fn json(&self, number: u32) -> serde_json::Value {
        let text = self.text(number);
        serde_json::from_str(&text).unwrap_or(serde_json::Value::String(text))
    }

    /// A value for a sentence: names without quotes and colons.
    pub fn plain(&self, number: u32) -> String {
        match self.json(number) {
            serde_json::Value::String(text) => {
                let name = text.strip_prefix(':').unwrap_or(&text);
                let clear = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.' | '/');
                let word = name.starts_with(char::is_alphabetic) && name.chars().all(clear);
                if word { name.to_owned() } else { self.text(number) }
            }
            _ => self.text(number),
        }
    }

    /// The elements of a list for a sentence.
    pub fn list(&self, seen: &[u32]) -> String {
        let last = &seen[seen.len().saturating_sub(SHOWN)..];
        let mut all: Vec<String> = last.iter().map(|value| self.plain(*value)).collect();
        if last.len() < seen.len() {
            all.insert(0, format!("… {} more …", seen.len() - last.len()));
        }
        format!("[{}]", all.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::super::reader::edn;
    use super::*;

    #[test]
    fn equal_values_have_equal_numbers() {
        let mut words = Words::default();
        let mut number = |text: &str| words.number(&edn(text).expect(text));
        assert_eq!((number("5"), number("5.0"), number("0")), (5, 5, 0));
        let others: Vec<u32> =
            ["-5", "1000000000", "\"5\"", ":x", "\"x\"", "nil", "[1 2]", "5.5"].map(&mut number).into();
        for (at, other) in others.iter().enumerate() {
            assert!(*other >= WHOLE && !others[..at].contains(other));
        }
        let shown: Vec<String> = others.iter().map(|other| words.plain(*other)).collect();
        assert_eq!(shown, ["-5", "1000000000", "\"5\"", "x", "x", "null", "[1,2]", "5.5"]);
        assert_eq!(words.list(&(0..13).collect::<Vec<u32>>()), "[… 3 more … 3 4 5 6 7 8 9 10 11 12]");
    }
}
