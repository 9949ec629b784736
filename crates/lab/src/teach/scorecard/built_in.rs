//! The scorecard of each pattern. Its file has an id in place of each name, and the texts are messages.

use netsplit_scenario::json;
use serde_json::{Map, Value};

use crate::i18n::text::{lookup, translate};

/// Declares two lists, so that a page can link to the scorecards without downloading them.
macro_rules! scorecards {
    ($($id:literal),*) => {
        /// The ids of the built-in scorecards, which are those of their patterns.
        pub const IDS: &[&str] = &[$($id),*];
        const DOCUMENTS: &[&str] = &[$(include_str!(concat!("../../../scorecards/", $id, ".json"))),*];
    };
}

scorecards!("load_balancing", "sharding", "replication", "leader_election", "eventual_consistency");

/// Returns a scorecard with its texts in the active language. Hyphens or spaces may stand for the id's underscores.
pub(super) fn document(id: &str) -> Option<Value> {
    let id = id.to_lowercase().replace(['-', ' '], "_");
    let text = DOCUMENTS[IDS.iter().position(|other| *other == id)?];
    let mut file = json::parse(text).ok()?;
    let prefix = format!("scorecard-{}", id.replace('_', "-"));
    for list in ["rows", "columns"] {
        for entry in file[list].as_array_mut()? {
            let id = format!("{prefix}-{}", entry.as_object_mut()?.shift_remove("name")?.as_str()?);
            *entry = with_texts(entry.take(), &id, "name", &["note", "choose"]);
        }
    }
    Some(with_texts(file, &prefix, "title", &["notes"]))
}

/// Puts a message into the field `main`, and its attributes into the fields with their names.
fn with_texts(mut object: Value, id: &str, main: &str, attributes: &[&str]) -> Value {
    let mut fields = Map::from_iter([(main.to_owned(), translate(id, &[]).into())]);
    fields.extend(
        attributes.iter().filter_map(|it| Some(((*it).to_owned(), lookup(&format!("{id}.{it}"))?.into()))),
    );
    fields.extend(object.as_object_mut().map(std::mem::take).unwrap_or_default());
    fields.into()
}
