//! The user's code in a saved item.

use netsplit_lab::scenario::Code;
use serde_json::{Value, json};

use super::item::Item;

pub(crate) fn encode(code: &Code) -> Value {
    json!({ "main": code.main, "files": code.files })
}

pub(crate) fn code_in(item: &Item, field: &str) -> Option<Code> {
    let files = serde_json::from_value(item.fields[field]["files"].clone()).ok()?;
    Some(Code { main: item.fields[field]["main"].as_str()?.to_owned(), files })
}

/// Makes a run of `running` open with the code in `item`.
pub(crate) fn set_last_run(mut item: Item, running: &Code) {
    item.fields["last_run"] = encode(running);
    item.write();
}
