//! The file names that learning platforms, browsers and operating systems produce.
//!
//! The platforms' names follow `mod/assign/classes/downloader.php` in moodle/moodle, and `lib/content_zipper.rb` in
//! instructure/canvas-lms.

use std::path::Path;

use crate::commands::maelstrom::program::has_extension;
use crate::grading::{Platform, Student};

/// The names of the pages in which Canvas delivers a text entry and a URL.
const CANVAS_PAGES: [&str; 2] = ["text.html", "link.html"];
/// The fewest digits that tell one of Canvas's ids from the number of an exercise.
const MIN_ID_DIGITS: usize = 3;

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

pub(crate) fn is_archive(name: &str) -> bool {
    has_extension(Path::new(name), &["zip", "tar", "tgz"])
        || original_name(name).to_lowercase().ends_with(".tar.gz")
}

/// Returns the student whose prefix a file or a folder has.
pub(crate) fn student(name: &str) -> Option<Student> {
    if let Some((prefix, _)) = moodle(name) {
        // The default group has no number.
        let (name, id) = prefix.rsplit_once('_').filter(|(_, id)| is_number(id)).unwrap_or((prefix, prefix));
        return Some(Student::on(Platform::Moodle, prefix, id, name));
    }
    if blackboard(name).is_some() {
        let (user, _) = name.split_once("_attempt_")?;
        return Some(Student::on(Platform::Blackboard, user, user.rsplit('_').next()?, ""));
    }
    let (prefix, _) = canvas(name)?;
    let possible_ids =
        split_canvas(name, 1).filter_map(|(prefix, _)| Some(prefix.rsplit_once('_')?.1.to_owned()));
    let possible_ids = possible_ids.collect();
    let (name, id) = anonymous_id(prefix).map(|id| ("", id)).or_else(|| prefix.rsplit_once('_'))?;
    let name = name.trim_end_matches("_LATE").trim_end_matches("_late");
    Some(Student { possible_ids, ..Student::on(Platform::Canvas, prefix, id, name) })
}

/// Splits a name into the prefix that identifies a student, and the name of the file that they uploaded.
pub(super) fn split_prefix(name: &str) -> Option<(&str, &str)> {
    split_any_prefix(name).or_else(|| canvas(name)).filter(|(_, file)| !file.is_empty())
}

/// Whether the name of a file or a folder has a student's prefix.
pub(super) fn has_prefix(name: &str) -> bool {
    split_any_prefix(name).is_some()
}

/// Whether these names of files and folders have the prefixes of more than one student.
pub(crate) fn has_several_students<'a>(names: impl Iterator<Item = &'a str>) -> bool {
    let mut prefixes = names.filter_map(|name| Some(split_any_prefix(name)?.0));
    prefixes.next().is_some_and(|first| prefixes.any(|prefix| prefix != first))
}

/// Like [`split_prefix`], but also accepts a student's folder, whose name has only the prefix.
fn split_any_prefix(name: &str) -> Option<(&str, &str)> {
    moodle(name).or_else(|| blackboard(name)).or_else(|| split_canvas(name, MIN_ID_DIGITS).next())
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

/// `lovelaceada_1234_56789_echo.js`, with the ids of the student and the file, or `lovelaceada_1234_text.html`. `LATE_`
/// may precede the student's id. With anonymous grading, the prefix is `anon_Ab3xZ` or `LATE_anon_Ab3xZ`.
pub(super) fn canvas(name: &str) -> Option<(&str, &str)> {
    split_canvas(name, MIN_ID_DIGITS).chain(split_canvas(name, 1)).next()
}

/// Returns every way to read a name as Canvas's. There are several if a group's or a file's own name has numbers.
fn split_canvas(name: &str, min_student_digits: usize) -> impl Iterator<Item = (&str, &str)> {
    let is_id = |text: &str, min_digits: usize| text.len() >= min_digits && is_number(text);
    name.match_indices('_').filter_map(move |(index, _)| {
        let (prefix, rest) = (&name[..index], &name[index + 1..]);
        let has_student =
            anonymous_id(prefix).is_some() || is_id(prefix.rsplit_once('_')?.1, min_student_digits);
        let file = match rest.split_once('_') {
            Some((file_id, file)) => is_id(file_id, MIN_ID_DIGITS).then_some(file),
            None => CANVAS_PAGES.contains(&rest).then_some(rest),
        };
        has_student.then_some((prefix, file?))
    })
}

/// Whether a name has a form that no course's own convention is likely to have.
pub(super) fn is_surely_canvas(name: &str) -> bool {
    canvas(name).is_some_and(|(prefix, file)| {
        anonymous_id(prefix).is_some() || prefix.contains("_LATE_") || CANVAS_PAGES.contains(&file)
    })
}

/// Returns `anon_Ab3xZ`, if that is what one of Canvas's prefixes has instead of a student's name and id.
fn anonymous_id(prefix: &str) -> Option<&str> {
    let id = prefix.trim_start_matches("LATE_");
    id.strip_prefix("anon_").filter(|code| !code.contains('_')).map(|_| id)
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
