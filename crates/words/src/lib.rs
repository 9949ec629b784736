//! What netsplit says, gathered into one text for each language when it is built.
//!
//! A language is a folder in `static/locales/`, named by its code (`en`, `de`). Its words are:
//! - the messages of that folder's Fluent files, and of `<code>.ftl` in the folders of parts and systems ([`messages`]);
//! - the gallery's scenarios and the lessons. Their texts are English; `<code>.json` beside a system's `en.ftl`, or in the
//!   folder of the language, has the others, by the scenario's name and in the shape of its document ([`gallery`]).
//!
//! What a language does not say yet is said in English, and listed in [`Language::missing`].

pub mod fidelity;
pub mod gallery;
pub mod literals;
pub mod messages;

use std::fs;
use std::path::{Path, PathBuf};

/// The language in which everything is written first.
pub const ENGLISH: &str = "en";

/// All words of a language.
#[derive(Clone, Debug, Default)]
pub struct Language {
    /// Messages, a line each (see [`messages::compile`]).
    pub messages: String,
    /// Scenarios of the gallery and lessons, a line each: name, tab, document; in the order of their names.
    pub gallery: String,
    /// What is said in English for want of a translation: ids of messages, and `scenario/path` of texts.
    pub missing: Vec<String>,
    /// Translations that cannot be right: of something that does not exist, or with an argument that English has not.
    pub wrong: Vec<String>,
}

impl Language {
    /// What a message says, compiled as [`messages::compile`] has it; nothing where there is none of this id.
    #[must_use]
    pub fn say(&self, id: &str) -> Option<&str> {
        self.messages.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix('\0'))
    }

    /// One text for the page: the messages, an empty line, the gallery.
    #[must_use]
    pub fn text(&self) -> String {
        format!("{}\n{}", self.messages, self.gallery)
    }
}

/// The codes of all languages, English first.
///
/// # Errors
/// The folder `static/locales` cannot be read.
pub fn languages(root: &Path) -> Result<Vec<String>, String> {
    let folder = root.join("static/locales");
    let entries = fs::read_dir(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut codes: Vec<String> =
        entries.filter_map(|entry| Some(entry.ok()?.file_name().to_string_lossy().into_owned())).collect();
    codes.sort_by_key(|code| (code != ENGLISH, code.clone()));
    Ok(codes)
}

/// The words of a language.
///
/// # Errors
/// A file cannot be read, or does not say what its kind of file has to say.
pub fn gather(root: &Path, code: &str) -> Result<Language, String> {
    let mut files = Vec::new();
    for folder in ["crates/protocols", "crates/lab/lessons", "static/locales"] {
        files_in(&root.join(folder), &mut files)?;
    }
    files.sort();
    let mut language = Language::default();
    language.messages = messages::gather(&files, code, &mut language)?;
    language.gallery = gallery::gather(&files, code, &mut language)?;
    Ok(language)
}

/// Adds all files in a folder and in those within it that are no code.
fn files_in(folder: &Path, into: &mut Vec<PathBuf>) -> Result<(), String> {
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    for path in entries.filter_map(|entry| Some(entry.ok()?.path())) {
        if path.is_dir() {
            files_in(&path, into)?;
        } else if path.extension().is_some_and(|extension| extension != "rs") {
            into.push(path);
        }
    }
    Ok(())
}

fn read(path: &Path) -> Result<String, String> {
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}
