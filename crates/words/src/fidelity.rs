//! Loads each system's `fidelity.json`, which states how closely the model follows the real system.
//!
//! The manual shows them on the system's page. They are not translated.

use std::fs;
use std::path::Path;

use serde_json::{Map, Value};

use crate::read;

/// The string fields: the system's name, and the product or paper that it follows.
const STRING_FIELDS: [&str; 2] = ["name", "follows"];
/// The fields that hold a list of strings.
const LIST_FIELDS: [&str; 3] = ["sources", "assumptions", "omissions"];

/// Returns every system's declaration, keyed by directory name. `root` is the repository root.
///
/// # Errors
/// A system has no `fidelity.json`, or one of its fields is missing, empty or unknown.
pub fn load(root: &Path) -> Result<Map<String, Value>, String> {
    let systems = root.join("crates/protocols/systems");
    let entries = fs::read_dir(&systems).map_err(|error| format!("{}: {error}", systems.display()))?;
    let mut folders: Vec<_> =
        entries.filter_map(|entry| Some(entry.ok()?.path())).filter(|path| path.is_dir()).collect();
    folders.sort();
    let mut declarations = Map::new();
    for folder in folders {
        let file = folder.join("fidelity.json");
        let declaration = parse(&read(&file)?).map_err(|error| format!("{}: {error}", file.display()))?;
        declarations
            .insert(folder.file_name().unwrap_or_default().to_string_lossy().into_owned(), declaration);
    }
    Ok(declarations)
}

fn parse(text: &str) -> Result<Value, String> {
    let fields: Map<String, Value> = serde_json::from_str(text).map_err(|error| error.to_string())?;
    let is_nonempty_string = |value: &Value| value.as_str().is_some_and(|text| !text.is_empty());
    let is_nonempty_list = |value: &Value| {
        value.as_array().is_some_and(|list| !list.is_empty() && list.iter().all(is_nonempty_string))
    };
    if let Some(name) = STRING_FIELDS.iter().find(|name| !fields.get(**name).is_some_and(is_nonempty_string))
    {
        return Err(format!("`{name}` must be a text"));
    }
    if let Some(name) = LIST_FIELDS.iter().find(|name| !fields.get(**name).is_some_and(is_nonempty_list)) {
        return Err(format!("`{name}` must be a list of at least one text"));
    }
    match fields
        .keys()
        .find(|name| !STRING_FIELDS.contains(&name.as_str()) && !LIST_FIELDS.contains(&name.as_str()))
    {
        Some(name) => Err(format!("there is no field `{name}`")),
        None => Ok(fields.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn an_error_names_the_field() {
        let parse_with = |rest: &str| {
            parse(&format!(
                r#"{{"name": "a", "follows": "b", "sources": ["c"], "assumptions": ["d"]{rest}}}"#
            ))
        };
        assert!(parse_with(r#", "omissions": ["e"]"#).is_ok());
        assert!(parse_with(r#", "omissions": []"#).unwrap_err().contains("`omissions`"));
        assert!(parse_with(r#", "omissions": ["e"], "notes": 1"#).unwrap_err().contains("`notes`"));
    }
}
