//! Loads the gallery's scenarios and the lessons, and translates their texts.
//!
//! Scenario files are written in English. A translation file maps scenario names to partial documents, which
//! have the same structure as the scenario but contain only the translated strings.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

use crate::{ENGLISH, Language, is_language_file, read};

/// JSON pointers to the parts of a scenario that contain prose.
const TRANSLATED_SECTIONS: [&str; 10] = [
    "/title",
    "/notes",
    "/moments",
    "/ending",
    "/lesson",
    "/compare/title",
    "/figure/controls",
    "/figure/buttons",
    "/figure/number",
    "/figure/caption",
];
/// Fields within those parts that hold data instead of prose.
const UNTRANSLATED_FIELDS: [&str; 22] = [
    "at",
    "when",
    "at_most",
    "id",
    "look_at",
    "scenario",
    "link",
    "kind",
    "run",
    "tools",
    "solution",
    "number",
    "subjects",
    "board",
    "decisive",
    "setting",
    "params",
    "algorithm",
    "nodes",
    "workload",
    "network",
    "monitoring",
];

/// Returns the translated scenarios in the format of [`Language::gallery`], and records missing and invalid
/// translations in `language`.
pub(crate) fn load(files: &[PathBuf], code: &str, language: &mut Language) -> Result<String, String> {
    let mut documents = BTreeMap::new();
    for path in files.iter().filter(|path| is_document(path)) {
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        documents.insert(name, read_json(path)?);
    }
    if code != ENGLISH {
        let mut translations = load_translations(files, code)?;
        for (name, document) in &mut documents {
            let translation = translations.remove(name);
            for pointer in TRANSLATED_SECTIONS {
                if let Some(english) = document.pointer_mut(pointer) {
                    let section = translation.as_ref().and_then(|translation| translation.pointer(pointer));
                    translate(english, section, &format!("{name}{pointer}"), language);
                }
            }
            translate_part_titles(document, translation.as_ref());
        }
        language.wrong.extend(translations.keys().map(|name| format!("{name}: no such scenario")));
    }
    Ok(documents.iter().map(|(name, document)| format!("{name}\t{document}\n")).collect())
}

/// Returns the file of every scenario and lesson. `root` is the repository root.
///
/// # Errors
/// A directory cannot be read.
pub fn files(root: &Path) -> Result<Vec<PathBuf>, String> {
    Ok(crate::data_files(root)?.into_iter().filter(|path| is_document(path)).collect())
}

/// Returns whether a file is a scenario of the gallery or a lesson.
pub(crate) fn is_document(path: &Path) -> bool {
    path.parent().is_some_and(|folder| folder.ends_with("stories") || folder.ends_with("lessons"))
}

/// Translates the titles of a design's parts. A title without a translation may be the name of a product.
fn translate_part_titles(document: &mut Value, translation: Option<&Value>) {
    let parts = document.get_mut("systems").and_then(Value::as_array_mut).into_iter().flatten();
    let translated =
        translation.and_then(|translation| translation["systems"].as_array()).into_iter().flatten();
    for (part, translated) in parts.zip(translated).filter(|(_, translated)| translated["title"].is_string())
    {
        part["title"] = translated["title"].clone();
    }
}

/// Merges a language's translation files into one map, keyed by scenario name.
fn load_translations(files: &[PathBuf], code: &str) -> Result<Map<String, Value>, String> {
    let mut translations = Map::new();
    for path in files.iter().filter(|path| is_language_file(path, code, "json")) {
        let Value::Object(entries) = read_json(path)? else {
            return Err(format!("{}: no object", path.display()));
        };
        translations.extend(entries);
    }
    Ok(translations)
}

fn read_json(path: &Path) -> Result<Value, String> {
    serde_json::from_str(&read(path)?).map_err(|error| format!("{}: {error}", path.display()))
}

/// Replaces each string in `english` with the string at the same position in `translation`.
fn translate(english: &mut Value, translation: Option<&Value>, path: &str, language: &mut Language) {
    match english {
        Value::String(text) => match translation {
            Some(Value::String(translated)) => text.clone_from(translated),
            // A single word may be a proper name, which needs no translation.
            None if !text.contains(' ') => {}
            _ => language.missing.push(path.to_owned()),
        },
        Value::Array(items) => {
            for (index, item) in items.iter_mut().enumerate() {
                let translated = translation.and_then(|translation| translation.get(index));
                translate(item, translated, &format!("{path}/{index}"), language);
            }
        }
        Value::Object(fields) => {
            for (key, field) in
                fields.iter_mut().filter(|(key, _)| !UNTRANSLATED_FIELDS.contains(&key.as_str()))
            {
                let translated = translation.and_then(|translation| translation.get(key));
                translate(field, translated, &format!("{path}/{key}"), language);
            }
        }
        _ => {}
    }
}
