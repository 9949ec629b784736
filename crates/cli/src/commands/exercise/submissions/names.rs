//! The file names that learning platforms, browsers and operating systems produce.

use std::path::Path;

/// Whether an operating system or Git created this file or folder.
pub(super) fn is_metadata(name: &str) -> bool {
    name.starts_with("._") || ["__MACOSX", ".git", "Thumbs.db", "desktop.ini"].contains(&name)
}

pub(super) fn is_hidden(name: &str) -> bool {
    name.starts_with('.') && name != ".."
}

/// Whether this file or folder may support a solution, but cannot be or contain one.
pub(super) fn is_auxiliary(name: &str) -> bool {
    is_hidden(name) || ["node_modules", "venv", "site-packages", "__pycache__"].contains(&name)
}

/// Splits a name into the prefix that identifies a student, and the name of the file that they uploaded.
pub(super) fn split_prefix(name: &str) -> Option<(&str, &str)> {
    platform(name).filter(|(_, file)| !file.is_empty())
}

/// Whether the name of a file or a folder has a student's prefix.
pub(super) fn has_prefix(name: &str) -> bool {
    platform(name).is_some()
}

/// Whether these names of files and folders have the prefixes of more than one student.
pub(crate) fn has_several_students<'a>(names: impl Iterator<Item = &'a str>) -> bool {
    let mut prefixes = names.filter_map(|name| Some(platform(name)?.0));
    prefixes.next().is_some_and(|first| prefixes.any(|prefix| prefix != first))
}

/// Like [`split_prefix`], but also accepts a student's folder, whose name has only the prefix.
fn platform(name: &str) -> Option<(&str, &str)> {
    moodle(name).or_else(|| blackboard(name)).or_else(|| canvas(name))
}

/// `Ada Lovelace_17_assignsubmission_file_echo.js`
pub(super) fn moodle(name: &str) -> Option<(&str, &str)> {
    let (prefix, rest) = name.split_once("_assignsubmission_")?;
    Some((prefix, rest.split_once('_').map_or("", |(_, file)| file)))
}

/// `Homework_ada_attempt_2026-03-01-12-00-00_echo.js`, and a receipt that has `.txt` after the time.
fn blackboard(name: &str) -> Option<(&str, &str)> {
    let (time, rest) = name.split_once("_attempt_")?.1.split_at_checked("2026-03-01-12-00-00".len())?;
    time.split('-')
        .all(is_number)
        .then(|| (&name[..name.len() - rest.len()], rest.strip_prefix('_').unwrap_or(name)))
}

/// `lovelaceada_1234_56789_echo.js`, with the ids of the student and the file. `LATE_` may precede them.
pub(super) fn canvas(name: &str) -> Option<(&str, &str)> {
    let (_, rest) = name.split_once('_')?;
    let rest = rest.strip_prefix("LATE_").or_else(|| rest.strip_prefix("late_")).unwrap_or(rest);
    let (student_id, rest) = rest.split_once('_')?;
    let (file_id, file) = rest.split_once('_')?;
    [student_id, file_id]
        .iter()
        .all(|id| id.len() >= 3 && is_number(id))
        .then(|| (&name[..name.len() - rest.len() - 1], file))
}

/// The position of a file's name among the usual names of a solution, of which the first is the most likely.
pub(crate) fn solution_rank(exercise_id: &str, path: &str) -> Option<usize> {
    let name = original_name(path.rsplit('/').next()?);
    let stem = Path::new(&name).file_stem()?;
    [exercise_id, "main", "solution"].iter().position(|usual| stem.eq_ignore_ascii_case(usual))
}

/// Undoes the ways in which `echo.js` gets renamed: `echo.js.txt`, `echo (1).js` and `echo-1.js`.
pub(crate) fn original_name(name: &str) -> String {
    let name = match name.rsplit_once('.') {
        Some((rest, extension)) if extension.eq_ignore_ascii_case("txt") && rest.contains('.') => rest,
        _ => name,
    };
    let Some((stem, extension)) = without_copy_number(name).rsplit_once('.') else { return name.to_owned() };
    format!("{}.{extension}", without_copy_number(stem))
}

fn without_copy_number(stem: &str) -> &str {
    let parts = stem.strip_suffix(')').map_or_else(|| stem.rsplit_once('-'), |rest| rest.rsplit_once('('));
    parts
        .filter(|(rest, number)| !rest.is_empty() && is_number(number))
        .map_or(stem, |(rest, _)| rest.trim_end())
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
