//! Finds keys that occur twice in one JSON object. The parser silently keeps the last value.

use std::collections::BTreeSet;
use std::fmt;

use netsplit_lab::scenario::json;
use serde::Deserializer;
use serde::de::{DeserializeSeed, MapAccess, SeqAccess, Visitor};

/// A warning for each repeated key of a document.
pub(crate) fn warnings(text: &str) -> Vec<String> {
    let mut paths = Vec::new();
    let text = json::strict(text);
    // Syntax errors are reported when the document is read.
    let _ = Walk { path: String::new(), repeated: &mut paths }
        .deserialize(&mut serde_json::Deserializer::from_str(&text));
    paths.iter().map(|path| format!("{path} is written twice. Only the last value counts.")).collect()
}

struct Walk<'a> {
    path: String,
    repeated: &'a mut Vec<String>,
}

impl<'de> DeserializeSeed<'de> for Walk<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

/// Implements visitor methods that ignore a scalar.
macro_rules! ignore {
    ($($method:ident($($scalar:ty)?)),*) => {
        $(fn $method<E>(self $(, _: $scalar)?) -> Result<(), E> {
            Ok(())
        })*
    };
}

impl<'de> Visitor<'de> for Walk<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    ignore!(visit_unit(), visit_bool(bool), visit_i64(i64), visit_u64(u64), visit_f64(f64), visit_str(&str));

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        let mut index = 0;
        while list
            .next_element_seed(Walk { path: format!("{}[{index}]", self.path), repeated: self.repeated })?
            .is_some()
        {
            index += 1;
        }
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let mut seen = BTreeSet::new();
        while let Some(key) = map.next_key::<String>()? {
            let path = if self.path.is_empty() { key.clone() } else { format!("{}.{key}", self.path) };
            if !seen.insert(key) {
                self.repeated.push(path.clone());
            }
            map.next_value_seed(Walk { path, repeated: self.repeated })?;
        }
        Ok(())
    }
}
