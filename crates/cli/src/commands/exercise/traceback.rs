//! Finds the error that ended a process in its standard error: Python's traceback, or Go's panic.

use std::path::{MAIN_SEPARATOR, Path};

use crate::grading::mark::with_period;

/// The most lines that an excerpt has.
const EXCERPT_LINES: usize = 12;
const PYTHON_FRAME: &str = "  File \"";
const PYTHON_SYNTAX_ERRORS: [&str; 3] = ["SyntaxError: ", "IndentationError: ", "TabError: "];

pub(super) struct Traceback {
    /// The error and its place in the student's code.
    pub sentence: String,
    /// The lines around the error, with paths that are relative to the program's folder.
    pub excerpt: Vec<String>,
}

impl Traceback {
    /// Reads the standard error of a program in `folder`.
    pub(super) fn find(stderr: &[String], folder: &Path) -> Option<Self> {
        let lines: Vec<String> =
            stderr.iter().map(|line| with_relative_paths(line.trim_end(), folder)).collect();
        Self::from_go(&lines).or_else(|| Self::from_python(&lines))
    }

    /// Python lists the innermost call last, and then the error.
    fn from_python(lines: &[String]) -> Option<Self> {
        let is_indented = |line: &String| line.is_empty() || line.starts_with(' ');
        let last_frame = lines.iter().rposition(|line| line.starts_with(PYTHON_FRAME))?;
        let error = last_frame + lines[last_frame..].iter().position(|line| !is_indented(line))?;
        // A program that goes on for long has only logged this error.
        if lines.len() - error > EXCERPT_LINES {
            return None;
        }
        let start =
            lines[..last_frame].iter().rposition(|line| !is_indented(line)).map_or(0, |heading| heading + 1);
        let place = lines[start..error].iter().rev().find_map(|line| {
            let (file, rest) = line.strip_prefix(PYTHON_FRAME)?.split_once("\", line ")?;
            is_student_file(file).then_some((file, rest.split(',').next()?))
        });
        Some(Self::new(
            &lines[error],
            place,
            &lines[start.max(error.saturating_sub(EXCERPT_LINES - 1))..=error],
        ))
    }

    /// Go starts with the error, and lists the innermost call first.
    fn from_go(lines: &[String]) -> Option<Self> {
        let error = lines
            .iter()
            .rposition(|line| line.starts_with("panic: ") || line.starts_with("fatal error: "))?;
        let lines = &lines[error..];
        let place = lines.iter().find_map(|line| {
            let (file, rest) = line.strip_prefix('\t')?.rsplit_once(':')?;
            let number = rest.split(' ').next()?;
            (is_student_file(file) && number.parse::<u32>().is_ok()).then_some((file, number))
        });
        Some(Self::new(&lines[0], place, &lines[..lines.len().min(EXCERPT_LINES)]))
    }

    /// `place` is a file and a line number.
    fn new(error: &str, place: Option<(&str, &str)>, excerpt: &[String]) -> Self {
        let sentence = match place {
            Some((file, line)) if PYTHON_SYNTAX_ERRORS.iter().any(|name| error.starts_with(name)) => {
                format!(
                    "{file} has a syntax error on line {line}: {}",
                    error.trim_start_matches("SyntaxError: ")
                )
            }
            Some((file, line)) => format!("The program crashed on line {line} of {file}: {error}"),
            None => format!("The program crashed: {error}"),
        };
        Self { sentence: with_period(&sentence), excerpt: excerpt.to_vec() }
    }
}

/// Removes `folder` from the paths in a text.
pub(super) fn with_relative_paths(text: &str, folder: &Path) -> String {
    // Without its root folder, a path of the standard library would look like one of the student's.
    if folder.parent().is_none() {
        return text.to_owned();
    }
    text.replace(&format!("{}{MAIN_SEPARATOR}", folder.display()), "")
}

/// Whether a file is the student's, rather than a library's or Python's `<frozen importlib>`.
fn is_student_file(file: &str) -> bool {
    Path::new(file).is_relative() && !file.starts_with('<') && !file.contains("site-packages")
}
