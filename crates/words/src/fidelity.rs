//! How faithful each system is. A system's `fidelity.json` is the only declaration: the page's "About this model" and
//! `docs/fidelity.md` are both made from it. It is in English only.

use std::fs;
use std::path::Path;

use serde_json::{Map, Value};

use crate::read;

/// The fields that hold one text: the system's name, and the product or paper that it follows.
const TEXTS: [&str; 2] = ["name", "follows"];
/// The fields that hold a list of texts.
pub const LISTS: [&str; 3] = ["sources", "assumptions", "omissions"];

/// The declarations of all systems, by the name of their folder.
///
/// # Errors
/// A system has no `fidelity.json`, or one of its fields is missing, empty or unknown.
pub fn gather(root: &Path) -> Result<Map<String, Value>, String> {
    let systems = root.join("crates/protocols/systems");
    let entries = fs::read_dir(&systems).map_err(|error| format!("{}: {error}", systems.display()))?;
    let mut folders: Vec<_> =
        entries.filter_map(|entry| Some(entry.ok()?.path())).filter(|path| path.is_dir()).collect();
    folders.sort();
    let mut all = Map::new();
    for folder in folders {
        let file = folder.join("fidelity.json");
        let declaration = parse(&read(&file)?).map_err(|why| format!("{}: {why}", file.display()))?;
        all.insert(folder.file_name().unwrap_or_default().to_string_lossy().into_owned(), declaration);
    }
    Ok(all)
}

fn parse(text: &str) -> Result<Value, String> {
    let fields: Map<String, Value> = serde_json::from_str(text).map_err(|error| error.to_string())?;
    let is_text = |value: &Value| value.as_str().is_some_and(|text| !text.is_empty());
    let is_list =
        |value: &Value| value.as_array().is_some_and(|list| !list.is_empty() && list.iter().all(is_text));
    if let Some(name) = TEXTS.iter().find(|name| !fields.get(**name).is_some_and(is_text)) {
        return Err(format!("`{name}` must be a text"));
    }
    if let Some(name) = LISTS.iter().find(|name| !fields.get(**name).is_some_and(is_list)) {
        return Err(format!("`{name}` must be a list of at least one text"));
    }
    match fields.keys().find(|name| !TEXTS.contains(&name.as_str()) && !LISTS.contains(&name.as_str())) {
        Some(name) => Err(format!("there is no field `{name}`")),
        None => Ok(fields.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn an_error_names_the_field() {
        let with = |rest: &str| {
            parse(&format!(
                r#"{{"name": "a", "follows": "b", "sources": ["c"], "assumptions": ["d"]{rest}}}"#
            ))
        };
        assert!(with(r#", "omissions": ["e"]"#).is_ok());
        assert!(with(r#", "omissions": []"#).unwrap_err().contains("`omissions`"));
        assert!(with(r#", "omissions": ["e"], "notes": 1"#).unwrap_err().contains("`notes`"));
    }
}
