//! Compiles netsplit's translations into one bundle per language, at build time.
//!
//! Each language has a directory in `static/locales/`, named by its code (`en`, `de`). [`load`] combines two
//! kinds of content into a [`Language`]:
//!
//! - [`messages`]: the Fluent files in that directory, and each `<code>.ftl` under `crates/protocols`.
//! - [`gallery`]: the built-in scenarios and lessons, translated by the JSON files in that directory and by
//!   each system's `<code>.json`.
//!
//! Untranslated text falls back to English, and is listed in [`Language::missing`].
//!
//! [`fidelity`] reads the sources and omissions of the models from the systems' directories.
//! [`exercises`] compiles the programming exercises.

pub mod exercises;
pub mod fidelity;
pub mod gallery;
pub mod messages;

use std::fs;
use std::path::{Path, PathBuf};

/// The code of the source language.
pub const ENGLISH: &str = "en";

/// The compiled text of one language.
#[derive(Clone, Debug, Default)]
pub struct Language {
    /// The messages, in the format of `messages::compile`.
    pub messages: String,
    /// The gallery's scenarios and the lessons, sorted by name. Each line is a name, a tab and a JSON
    /// document.
    pub gallery: String,
    /// The texts that fell back to English, as message ids or as `scenario/path`.
    pub missing: Vec<String>,
    /// Descriptions of invalid translations: those without an English original, and those that use an
    /// argument which the original lacks.
    pub wrong: Vec<String>,
}

impl Language {
    /// Returns the compiled text of a message (see `messages::compile`), or `None` if the id is unknown.
    pub fn message(&self, id: &str) -> Option<&str> {
        self.messages.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix('\0'))
    }

    /// Returns the bundle that the page loads: the messages, a blank line, and the gallery.
    pub fn bundle(&self) -> String {
        format!("{}\n{}", self.messages, self.gallery)
    }
}

/// Returns the codes of all languages, with English first. `root` is the repository root.
///
/// # Errors
/// The directory `static/locales` cannot be read.
pub fn languages(root: &Path) -> Result<Vec<String>, String> {
    let folder = root.join("static/locales");
    let entries = fs::read_dir(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let mut codes: Vec<String> =
        entries.filter_map(|entry| Some(entry.ok()?.file_name().to_string_lossy().into_owned())).collect();
    codes.sort_by_key(|code| (code != ENGLISH, code.clone()));
    Ok(codes)
}

/// Loads and compiles the language with the given code. `root` is the repository root.
///
/// # Errors
/// A file is unreadable or malformed, or two files define the same message differently.
pub fn load(root: &Path, code: &str) -> Result<Language, String> {
    let files = data_files(root)?;
    let mut language = Language::default();
    language.messages = messages::load(&files, code, &mut language)?;
    language.gallery = gallery::load(&files, code, &mut language)?;
    Ok(language)
}

/// Returns the files and folders that English is compiled from, for a build script to watch. Tests, their data and
/// translations are not among them.
///
/// # Errors
/// A directory cannot be read.
pub fn english_sources(root: &Path) -> Result<Vec<PathBuf>, String> {
    let mut sources = vec![root.join("static/locales").join(ENGLISH)];
    for file in data_files(root)? {
        if gallery::is_document(&file) {
            // Watching the folder also catches a new document.
            sources.extend(file.parent().map(Path::to_owned));
        } else if file.ends_with("en.ftl") || file.ends_with("former.ftl") {
            sources.push(file);
        }
    }
    sources.dedup();
    Ok(sources)
}

/// Returns the sorted paths of all files that may hold text.
fn data_files(root: &Path) -> Result<Vec<PathBuf>, String> {
    let mut files = Vec::new();
    for folder in ["crates/protocols", "crates/lab/lessons", "static/locales"] {
        collect_files(&root.join(folder), &mut files)?;
    }
    files.sort();
    Ok(files)
}

/// Recursively adds the files in `folder` to `files`, except Rust sources and files without an extension.
fn collect_files(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), String> {
    for path in list_dir(folder)? {
        if path.is_dir() {
            collect_files(&path, files)?;
        } else if path.extension().is_some_and(|extension| extension != "rs") {
            files.push(path);
        }
    }
    Ok(())
}

fn list_dir(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(entries.filter_map(|entry| Some(entry.ok()?.path())).collect())
}

/// Returns whether `path` is `<code>.<extension>`, or a file with that extension in `locales/<code>`.
fn is_language_file(path: &Path, code: &str, extension: &str) -> bool {
    let is_named_by_code = path.file_stem().is_some_and(|name| name == code);
    let is_in_locale_folder =
        path.parent().is_some_and(|folder| folder.ends_with(Path::new("locales").join(code)));
    path.extension().is_some_and(|actual| actual == extension) && (is_named_by_code || is_in_locale_folder)
}

fn read(path: &Path) -> Result<String, String> {
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}
