//! Compiles the built-in programming exercises into one JSON file for all languages.

use std::path::Path;

use serde_json::Value;

use crate::read;

/// The folder with the exercises, relative to the repository root.
pub const FOLDER: &str = "crates/lab/exercises";

/// Returns `library.json`, with each `{"file": NAME}` replaced by the contents of that file. `root` is the repository
/// root.
///
/// # Errors
/// A file is unreadable or malformed.
pub fn bundle(root: &Path) -> Result<String, String> {
    Ok(load(&root.join(FOLDER), "library.json")?.to_string())
}

/// Loads a JSON file as a value, and any other file as a string.
fn load(folder: &Path, name: &str) -> Result<Value, String> {
    let path = folder.join(name);
    let text = read(&path)?.replace("\r\n", "\n");
    if !name.ends_with(".json") {
        return Ok(text.into());
    }
    let mut value = serde_json::from_str(&text).map_err(|error| format!("{}: {error}", path.display()))?;
    inline_files(folder, &mut value)?;
    Ok(value)
}

fn inline_files(folder: &Path, value: &mut Value) -> Result<(), String> {
    if let Some(name) = value.get("file").and_then(Value::as_str) {
        *value = load(folder, name)?;
        return Ok(());
    }
    match value {
        Value::Array(items) => items.iter_mut().try_for_each(|item| inline_files(folder, item)),
        Value::Object(fields) => fields.values_mut().try_for_each(|field| inline_files(folder, field)),
        _ => Ok(()),
    }
}
