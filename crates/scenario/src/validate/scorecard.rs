//! Checks the outline of a scorecard. Its base, rows and columns are partial scenarios, which are checked once they have
//! been combined.

use serde_json::{Value, json};

use super::validator::Validator;
use super::{ProblemMessage, Problems, depth_within, too_deep};
use crate::{Catalogue, limits};

const FIELDS: [&str; 7] = ["version", "title", "notes", "base", "rows", "columns", "seeds"];
const BASE_FIELDS: [&str; 9] =
    ["system", "duration", "workload", "network", "topology", "faults", "actions", "operations", "view"];
const ROW_FIELDS: [&str; 7] = ["name", "note", "choose", "system", "workload", "network", "topology"];
const COLUMN_FIELDS: [&str; 9] =
    ["name", "note", "faults", "actions", "operations", "system", "workload", "network", "topology"];

/// Checks a scorecard, and rewrites its short forms: a system's name in place of a row or of a `system`, and a number in
/// place of a text.
///
/// # Errors
/// Returns every problem in the outline.
#[doc(hidden)]
pub fn check_scorecard(document: &mut Value, catalogue: &Catalogue) -> Result<(), Problems> {
    if !depth_within(document, limits::DEPTH) {
        return Err(Problems::one(too_deep()));
    }
    expand(document);
    let mut validator = Validator::new(catalogue);
    validator.check_scorecard(document);
    if validator.problems.is_empty() { Ok(()) } else { Err(validator.problems) }
}

fn expand(document: &mut Value) {
    expand_entry(document);
    document.get_mut("base").into_iter().for_each(expand_entry);
    for list in ["rows", "columns"] {
        for entry in document.get_mut(list).and_then(Value::as_array_mut).into_iter().flatten() {
            if entry.is_string() {
                *entry = json!({ if list == "rows" { "system" } else { "name" }: entry.take() });
            }
            expand_entry(entry);
        }
    }
}

fn expand_entry(entry: &mut Value) {
    for (name, value) in entry.as_object_mut().into_iter().flatten() {
        match name.as_str() {
            "system" if value.is_string() => *value = json!({"algorithm": value.take()}),
            "title" | "name" | "note" if value.is_number() => *value = value.to_string().into(),
            _ => {}
        }
    }
}

impl Validator<'_> {
    fn check_scorecard(&mut self, document: &Value) {
        let Some(map) = self.check_object("", document, &FIELDS) else { return };
        if let Some(version) = map.get("version") {
            self.check_integer("version", version, 1, crate::VERSION.into());
        }
        for (name, max) in [("title", limits::LINE_CHARS), ("notes", limits::TEXT_CHARS)] {
            map.get(name).and_then(|text| self.check_string(name, text, max));
        }
        if let Some(base) = map.get("base") {
            self.check_part("base", base, &BASE_FIELDS);
        }
        let lists = [
            ("rows", limits::SCORECARD_ROWS, &ROW_FIELDS[..]),
            ("columns", limits::SCORECARD_COLUMNS, &COLUMN_FIELDS),
        ];
        for (name, max, fields) in lists {
            let Some(list) = self.require("", map, name, "a list") else { continue };
            for (index, entry) in self.check_list(name, list, 1, max).iter().enumerate() {
                self.check_part(&format!("{name}[{index}]"), entry, fields);
            }
        }
        match map.get("seeds") {
            Some(list @ Value::Array(_)) => {
                for (index, seed) in
                    self.check_list("seeds", list, 1, limits::SCORECARD_SEEDS).iter().enumerate()
                {
                    self.check_integer(&format!("seeds[{index}]"), seed, 0, u32::MAX.into());
                }
            }
            Some(count) => drop(self.check_integer("seeds", count, 1, limits::SCORECARD_SEEDS as i64)),
            None => {}
        }
    }

    fn check_part(&mut self, path: &str, part: &Value, fields: &[&str]) {
        let known = self.check_object(path, part, fields).into_iter().flatten();
        for (name, value) in known.filter(|(name, _)| fields.contains(&name.as_str())) {
            let field = format!("{path}.{name}");
            match name.as_str() {
                "name" | "note" => drop(self.check_string(&field, value, limits::NAME_CHARS)),
                "choose" => drop(self.check_string(&field, value, limits::LINE_CHARS)),
                "faults" | "actions" | "operations" => _ = self.check_list(&field, value, 0, limits::FAULTS),
                "duration" => {}
                _ => drop(self.check_map(&field, value)),
            }
            if name == "system" && fields == COLUMN_FIELDS && value.get("algorithm").is_some() {
                let message = ProblemMessage::new("problem-column-system", &[]);
                self.report("conflict", &format!("{field}.algorithm"), message, "");
            }
        }
    }
}
