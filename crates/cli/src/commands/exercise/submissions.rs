//! Finds each student's code in a folder that a learning platform has exported.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use netsplit_lab::scenario::Code;

use crate::Failure;
use crate::commands::maelstrom::{languages, program};
use crate::grading::{files_in, is_hidden};

/// A file or a folder that one student handed in.
pub(super) struct Submission {
    /// The name of the file or folder.
    pub name: String,
    /// The program, or the reason why there is none.
    pub code: Result<Code, String>,
}

/// Reads each entry of `folder` as a submission, in order of name. `expected_name` is the usual name of the main file,
/// and `output` is the file that the grades are written to.
pub(super) fn collect(
    folder: &Path,
    expected_name: &Path,
    output: Option<&Path>,
) -> Result<Vec<Submission>, Failure> {
    if folder.is_file() {
        let advice =
            "this is not a folder. Extract an archive first, or use `netsplit exercise check` for one file.";
        return Err(Failure::with_context(folder.display(), advice));
    }
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let mut entries = entries.map_err(|error| Failure::with_context(folder.display(), error))?;
    let output = output.and_then(|output| output.canonicalize().ok());
    entries.retain(|entry| {
        !is_hidden(&entry.file_name()) && (output.is_none() || entry.path().canonicalize().ok() != output)
    });
    entries.sort_by_key(fs::DirEntry::file_name);
    let read = |entry: &fs::DirEntry| Submission {
        name: entry.file_name().to_string_lossy().into_owned(),
        code: read_submission(&entry.path(), expected_name),
    };
    Ok(entries.iter().map(read).collect())
}

fn read_submission(path: &Path, expected_name: &Path) -> Result<Code, String> {
    if path.is_symlink() {
        return Err("this is a symbolic link, which may point to another student's work".to_owned());
    }
    let main = if path.is_dir() { find_main(path, expected_name)? } else { path.to_owned() };
    // A single file is its own root, because the files beside it belong to other students.
    load_code(&main, Some(path))
}

/// Reads a program. With a `root`, it cannot load any file outside that path.
pub(super) fn load_code(main: &Path, root: Option<&Path>) -> Result<Code, String> {
    if !program::is_script(main) {
        return Err(format!("{}: this is not a .js file{}", main.display(), advice(main)));
    }
    let code = program::load(main, root)?;
    if code.main_source().trim().is_empty() {
        return Err(format!("{}: the file is empty", main.display()));
    }
    Ok(code)
}

/// Says how to get JavaScript from a file, if that is possible.
fn advice(path: &Path) -> &'static str {
    if program::has_extension(path, &["zip", "7z", "rar", "tar", "gz", "tgz"]) {
        "; extract the archive first"
    } else if languages::is_typescript(path) {
        "; TypeScript must be compiled to JavaScript first"
    } else {
        ""
    }
}

/// Picks the file to run: the one with the expected name, `main.js`, or else the only script, preferring the top level.
fn find_main(folder: &Path, expected_name: &Path) -> Result<PathBuf, String> {
    let files = files_in(folder)?;
    let relative = |file: &Path| file.strip_prefix(folder).unwrap_or(file).to_owned();
    let is_own_script = |file: &&PathBuf| {
        program::is_script(file) && !relative(file).iter().any(|part| part == "node_modules")
    };
    let scripts: Vec<&PathBuf> = files.iter().filter(is_own_script).collect();
    if scripts.is_empty() {
        let advice = files.iter().map(|file| advice(file)).max().unwrap_or_default();
        return Err(format!("the folder has no .js file{advice}"));
    }

    // The extension does not matter, so that `echo.mjs` stands for `echo.js`, unless both exist.
    let has_name = |file: &Path, name: &Path| {
        let is_same = |part: fn(&Path) -> Option<&OsStr>| {
            part(file).zip(part(name)).is_some_and(|(actual, expected)| actual.eq_ignore_ascii_case(expected))
        };
        is_same(Path::file_name) || (is_same(Path::file_stem) && !file.with_extension("js").exists())
    };
    let with_name =
        |name: &Path| scripts.iter().copied().filter(|file| has_name(file, name)).collect::<Vec<_>>();
    let at_top_level = scripts.iter().copied().filter(|file| file.parent() == Some(folder)).collect();
    let choices = [with_name(expected_name), with_name(Path::new("main.js")), at_top_level];
    let candidates = choices.into_iter().find(|files| !files.is_empty()).unwrap_or(scripts);
    if let [main] = candidates[..] {
        return Ok(main.clone());
    }
    let names: Vec<String> = candidates.iter().map(|file| relative(file).display().to_string()).collect();
    Err(format!(
        "several files could be the solution ({}); exactly one must be named {}",
        names.join(", "),
        expected_name.display()
    ))
}
