//! Compiles a Go program, so that its nodes start and restart at once.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};

use super::language::source_name;
use super::tester::{Rejection, Status};
use super::traceback::with_relative_paths;
use crate::commands::maelstrom::live::tool;
use crate::commands::maelstrom::program::{Executable, has_extension, read_source};
use crate::output_file::OutputFile;
use crate::{Failure, output};

/// Whether a file is Go source code with a main function.
pub(super) fn is_program(file: &Path) -> bool {
    has_line(file, &["func", "main"])
}

/// Whether a file is Go source code that can only be part of a program.
pub(super) fn is_library(file: &Path) -> bool {
    has_extension(&source_name(file), &["go"]) && !is_program(file)
}

/// Builds a file into the folder `scratch`, and returns the command that starts it. Both paths must be absolute.
pub(super) fn build(file: &Path, scratch: &Path) -> Result<Executable, Rejection> {
    let folder = file.parent().unwrap_or(file);
    let binary = scratch.join(format!("node{EXE_SUFFIX}")).display().to_string();
    // A list of files builds with and without go.mod, and leaves out the folder's other programs.
    let (source_folder, sources) = if file.extension().is_some_and(|extension| extension == "go") {
        (folder, [vec![file.to_owned()], helper_files(folder)].concat())
    } else {
        (scratch, vec![copy_as_go_file(file, scratch)?])
    };
    let names =
        sources.iter().map(|source| format!("./{}", source.file_name().unwrap_or_default().display()));
    let args: Vec<String> = ["build", "-o", &binary].map(String::from).into_iter().chain(names).collect();
    let Some(errors) = tool::run(&Executable::in_folder(source_folder, "go", &args), scratch)? else {
        return Ok(Executable::in_folder(folder, &binary, &[]));
    };
    // Go starts with a heading such as "# command-line-arguments".
    let errors = errors.lines().filter(|line| !line.starts_with("# "));
    // The path of a copy's original is relative to `scratch`.
    let name = format!("{}:", file.file_name().unwrap_or_default().display());
    let errors: Vec<&str> = errors
        .map(|line| match line.find(&name) {
            Some(start) if source_folder == scratch => &line[start..],
            _ => line,
        })
        .collect();
    Err(Rejection {
        status: Status::CouldNotRun,
        reason: format!(
            "The program does not compile. Go reports:\n{}",
            output::printable(&with_relative_paths(&errors.join("\n"), folder))
        ),
    })
}

/// Copies a file such as `echo.txt`, which Go would refuse, into `scratch`. Errors still name the original.
fn copy_as_go_file(file: &Path, scratch: &Path) -> Result<PathBuf, Failure> {
    let source = read_source(file, None).map_err(|error| Failure::from_io(file.display(), &error))?;
    let copy = scratch.join("main.go");
    OutputFile::claim("go build", &copy)?.write(format!("//line {}:1:1\n{source}", file.display()))?;
    Ok(copy)
}

/// The files of package main in a folder, other than programs and tests.
fn helper_files(folder: &Path) -> Vec<PathBuf> {
    let files = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let mut files: Vec<PathBuf> = files
        .filter(|file| {
            has_extension(file, &["go"]) && has_line(file, &["package", "main"]) && !is_program(file)
        })
        .filter(|file| !file.to_string_lossy().ends_with("_test.go"))
        .collect();
    files.sort();
    files
}

/// Whether a file is Go source code in which a line starts with these words.
fn has_line(file: &Path, words: &[&str]) -> bool {
    let matches = |line: &str| {
        let line_words = line.split([' ', '\t', '(', ';']).filter(|word| !word.is_empty());
        line_words.take(words.len()).eq(words.iter().copied())
    };
    has_extension(&source_name(file), &["go"])
        && read_source(file, None).is_ok_and(|text| text.lines().any(matches))
}
