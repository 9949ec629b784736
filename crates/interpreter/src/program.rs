//! A program's source files.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

use crate::image::Image;
use crate::module::Format;
use crate::{scan, vm};

/// The source files of a node. Cloning shares their text.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Program {
    /// The path of the file that runs first.
    pub main: Arc<str>,
    /// Source text by relative path, such as `lib/node.js`.
    pub files: BTreeMap<Arc<str>, Arc<str>>,
}

impl Program {
    /// Creates a program from pairs of a path and its source text.
    pub fn new<P: Into<Arc<str>>, S: Into<Arc<str>>>(
        main: &str,
        files: impl IntoIterator<Item = (P, S)>,
    ) -> Self {
        let files = files.into_iter().map(|(path, source)| (path.into(), source.into())).collect();
        Self { main: main.into(), files }
    }

    /// Creates a program with one file, `main.js`.
    pub fn single(source: &str) -> Self {
        Self::new("main.js", [("main.js", source)])
    }

    /// Reads the file at the absolute path `entry`, and all files that it requires or imports by literal relative
    /// paths. The program's paths are relative to the innermost folder that contains them all.
    ///
    /// # Errors
    ///
    /// Fails if a file cannot be read. As in Node.js, a missing file fails only when it is loaded.
    pub fn collect(entry: &Path, mut read: impl FnMut(&Path) -> io::Result<String>) -> Result<Self, String> {
        let describe = |path: &Path, error: io::Error| format!("cannot read {}: {error}", path.display());
        let entry = normalize(entry);
        let source = read(&entry).map_err(|error| describe(&entry, error))?;
        let mut files = BTreeMap::from([(entry.clone(), source)]);
        let mut unscanned = vec![entry.clone()];
        while let Some(file) = unscanned.pop() {
            for name in scan::loaded_paths(&files[&file].clone()) {
                for path in candidates(&file, name) {
                    if files.contains_key(&path) {
                        break;
                    }
                    match read(&path) {
                        Ok(source) => {
                            files.insert(path.clone(), source);
                            unscanned.push(path);
                            break;
                        }
                        Err(error) if is_not_a_file(&error) => {}
                        Err(error) => return Err(describe(&path, error)),
                    }
                }
            }
        }
        let root = entry.ancestors().skip(1).find(|folder| files.keys().all(|path| path.starts_with(folder)));
        let depth = root.map_or(0, |root| root.iter().count());
        let relative = |path: &Path| {
            path.iter().skip(depth).map(|name| name.to_string_lossy()).collect::<Vec<_>>().join("/")
        };
        Ok(Self::new(&relative(&entry), files.into_iter().map(|(path, source)| (relative(&path), source))))
    }

    /// Bundles the program into one script for Node.js, including the `node` API if the program uses it.
    ///
    /// # Errors
    ///
    /// Fails if the main file is missing, or if the interpreter, which contains the API's source, is not available.
    pub fn export_for_maelstrom(&self) -> Result<String, String> {
        let image = Image::compile_cached(self).map_err(|crash| crash.message)?;
        let entry = |path: &str, format: Format, source: &str| {
            format!("{}: {}\n{},\n", quote(path), format.header(), format.body(path, source))
        };
        let mut script = "#!/usr/bin/env node\n// Exported from netsplit. Make this file executable, and pass it to `maelstrom test --bin`.\n\nconst programFiles = {\n".to_owned();
        script.extend(self.files.iter().map(|(path, source)| entry(path, image.formats[path], source)));
        script.push_str("};\n\n// The rest of this file is netsplit's library (MIT or Apache-2.0).\nconst libraryFiles = {\n");
        let run = format!("exports.runMain(programFiles, {}, require", quote(&self.main));
        let (library, start): (&[&str], _) = if self.reads_stdin() {
            (&["modules.js"], format!("{run})"))
        } else {
            (
                &["modules.js", "api.js", "standalone.js"],
                format!(
                    "exports.runMain(libraryFiles, \"standalone.js\", require).serve((onPending) => {run}, onPending))"
                ),
            )
        };
        for name in library {
            script.push_str(&entry(
                name,
                Format::CommonJs,
                vm::guest_script(name).map_err(|error| error.to_string())?,
            ));
        }
        Ok(format!("{script}}};\n\nlibraryFiles[\"modules.js\"](exports);\n{start};\n"))
    }

    /// Whether the program speaks Maelstrom's protocol itself instead of using the `node` API.
    pub(crate) fn reads_stdin(&self) -> bool {
        self.files.values().any(|source| scan::mentions(source, "stdin"))
    }
}

/// Writes `text` as a JSON or JavaScript string.
pub(crate) fn quote(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// The files that the specifier `name` in `file` may mean, in the order in which `guest/modules.js` tries them.
fn candidates(file: &Path, name: &str) -> Vec<PathBuf> {
    let names_folder = matches!(name.rsplit('/').next(), Some("" | "." | ".."));
    let suffixes = ["", ".js", ".json", "/index.js", "/index.json"].into_iter();
    suffixes
        .filter(|suffix| !names_folder || suffix.starts_with('/'))
        .map(|suffix| normalize(&file.with_file_name(format!("{name}{suffix}"))))
        .collect()
}

fn is_not_a_file(error: &io::Error) -> bool {
    // Windows denies permission to read a folder.
    matches!(error.kind(), ErrorKind::NotFound | ErrorKind::IsADirectory | ErrorKind::NotADirectory)
        || (cfg!(windows) && error.kind() == ErrorKind::PermissionDenied)
}

fn normalize(path: &Path) -> PathBuf {
    let mut normalized = PathBuf::new();
    for component in path.components() {
        if component == Component::ParentDir {
            normalized.pop();
        } else {
            normalized.push(component);
        }
    }
    normalized
}
