//! Finds keys that occur twice in one JSON object. The scenario parser silently keeps the last value, so
//! this module walks the text a second time with a serde visitor.

use std::collections::BTreeSet;
use std::fmt;

use netsplit_lab::scenario::json;
use serde::Deserializer;
use serde::de::{DeserializeSeed, MapAccess, SeqAccess, Visitor};

/// Returns a warning for each duplicate key in a scenario's text.
pub(crate) fn warnings(text: &str) -> Vec<String> {
    let mut paths = Vec::new();
    let text = json::to_strict(text);
    // Syntax errors can be ignored here, because the scenario parser reports them.
    let _ = DuplicateFinder { path: String::new(), duplicates: &mut paths }
        .deserialize(&mut serde_json::Deserializer::from_str(&text));
    paths.iter().map(|path| format!("{path} appears more than once. Only the last value is used.")).collect()
}

/// Visits one JSON value and everything inside it.
struct DuplicateFinder<'a> {
    /// The path of the value, such as `faults[2].at`.
    path: String,
    /// The paths of the duplicate keys found so far.
    duplicates: &'a mut Vec<String>,
}

impl<'de> DeserializeSeed<'de> for DuplicateFinder<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

/// Implements visitor methods that ignore a scalar.
macro_rules! ignore_scalars {
    ($($method:ident($($scalar:ty)?)),*) => {
        $(fn $method<E>(self $(, _: $scalar)?) -> Result<(), E> {
            Ok(())
        })*
    };
}

impl<'de> Visitor<'de> for DuplicateFinder<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    ignore_scalars!(
        visit_unit(),
        visit_bool(bool),
        visit_i64(i64),
        visit_u64(u64),
        visit_f64(f64),
        visit_str(&str)
    );

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        for index in 0_usize.. {
            let finder =
                DuplicateFinder { path: format!("{}[{index}]", self.path), duplicates: self.duplicates };
            if list.next_element_seed(finder)?.is_none() {
                break;
            }
        }
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let mut seen_keys = BTreeSet::new();
        while let Some(key) = map.next_key::<String>()? {
            let path = if self.path.is_empty() { key.clone() } else { format!("{}.{key}", self.path) };
            if !seen_keys.insert(key) {
                self.duplicates.push(path.clone());
            }
            map.next_value_seed(DuplicateFinder { path, duplicates: self.duplicates })?;
        }
        Ok(())
    }
}
