//! Collects the result links from a learning platform's download, or from a list.

use std::io::Read;
use std::path::{Path, PathBuf};

use netsplit_history::encoding::{self, InvalidText};
use netsplit_practice::class_list;

use super::scan::find_result_links;
use super::submissions::{self, ReadOptions, Submission, names};
use super::{Outputs, Platform, Student, group_by_student};
use crate::{Failure, input};

/// The most text that is read from one file.
const MAX_FILE_BYTES: usize = 64 << 20;

/// The most characters of a list's line that are kept as its label.
const MAX_LABEL_CHARS: usize = 200;

const NO_LINK: &str =
    "No result link was found. Press \"Copy result link\" at the end, and hand in that link.";

/// One thing that was handed in.
pub(crate) struct Entry<T> {
    pub student: Student,
    /// The file's path, followed by the line number if the file is a list.
    pub source: String,
    /// The text beside the link on a line of a list, such as a student's ID.
    pub label: String,
    /// The content of the link, or a sentence that says why it is unreadable.
    pub submission: Result<T, String>,
}

/// Decodes the value of a result link, or says what is wrong with it.
type Decoder<T> = fn(&str) -> Result<T, String>;

/// Reads folders, archives and files, or standard input for `-`. Returns each student's links, or else one entry that
/// says why they have none. Outside a platform's download, each link counts as a student.
pub(crate) fn collect<T: PartialEq>(
    paths: &[PathBuf],
    outputs: &Outputs<'_>,
    decode: Decoder<T>,
) -> Result<Vec<Vec<Entry<T>>>, Failure> {
    let options = ReadOptions { follows_links: true, ..outputs.read_options() };
    let mut entries = Vec::new();
    for path in paths {
        // A shell pattern such as `download/*` makes each student's file or folder an argument.
        let owner = names::student(&path.file_name().unwrap_or_default().to_string_lossy())
            .filter(|student| student.platform != Some(Platform::Canvas) || options.is_canvas);
        for entry in read_path(path, &options, decode)? {
            let student = owner.clone().unwrap_or_else(|| entry.student.in_class(&path.to_string_lossy()));
            entries.push(Entry { student, ..entry });
        }
    }
    let mut students = group_by_student(entries, |entry| &entry.student);
    for entries in &mut students {
        // A damaged link explains more than a comment without one.
        entries.sort_by_key(|entry| entry.submission.as_ref().err().map(|reason| reason == NO_LINK));
        entries.truncate(entries.iter().filter(|entry| entry.submission.is_ok()).count().max(1));
    }
    Ok(students)
}

fn read_path<T: PartialEq>(
    path: &Path,
    options: &ReadOptions<'_>,
    decode: Decoder<T>,
) -> Result<Vec<Entry<T>>, Failure> {
    let source = path.display().to_string();
    if !path.is_dir() && !names::is_archive(&source) {
        return Ok(match read_text(input::open(&source)?) {
            Ok(text) if is_list(path, &text) => list_entries(&source, &text, decode),
            text => file_entries(&Student::unknown(&source), &source, text, decode),
        });
    }
    let mut entries = Vec::new();
    for submission in submissions::collect(path, options)? {
        entries.extend(submission_entries(path, &submission, decode)?);
    }
    Ok(entries)
}

/// Returns the entries of all the files in one of the submissions of a `download`.
fn submission_entries<T: PartialEq>(
    download: &Path,
    submission: &Submission,
    decode: Decoder<T>,
) -> Result<Vec<Entry<T>>, Failure> {
    let unpacked = submission.unpack()?;
    let read = |file| {
        input::open_file(&unpacked.root.join(file)).map_err(|error| error.to_string()).and_then(read_text)
    };
    let texts = unpacked.files.iter().map(|file| (&**file, read(file)));
    let problems = unpacked.problems.iter().map(|problem| ("", Err(problem.clone())));
    let entries = texts.chain(problems).flat_map(|(file, text)| {
        let source = download.join(submission.path_in_download(file)).display().to_string();
        file_entries(&submission.student, &source, text, decode)
    });
    Ok(entries.collect())
}

fn read_text(file: impl Read) -> Result<String, String> {
    let text = encoding::decode(file).and_then(|text| text.read_up_to(MAX_FILE_BYTES)).map_err(|error| {
        if InvalidText::is_cause_of(&error) {
            format!("only text and HTML files are supported, and {error}")
        } else {
            error.to_string()
        }
    })?;
    if text.len() > MAX_FILE_BYTES {
        return Err(format!("the file is larger than {} MiB", MAX_FILE_BYTES >> 20));
    }
    Ok(text)
}

/// Whether a file has result links on several lines, and is not an HTML page. A table's cells may have HTML.
fn is_list(path: &Path, text: &str) -> bool {
    let is_table =
        path.extension().is_some_and(|it| it.eq_ignore_ascii_case("csv") || it.eq_ignore_ascii_case("tsv"));
    let links = find_result_links(text);
    let has_several_lines =
        links.first().zip(links.last()).is_some_and(|(first, last)| first.line != last.line);
    has_several_lines && (is_table || !text.contains("</"))
}

/// Returns an entry for each link in a list, and one for each line below the heading that has none.
fn list_entries<T>(source: &str, text: &str, decode: Decoder<T>) -> Vec<Entry<T>> {
    let mut links = find_result_links(text);
    // HTML has each link twice.
    links.dedup();
    let mut links = links.into_iter().peekable();
    let mut entries = Vec::new();
    let mut next_free_line = class_list::find_heading(text).map_or(0, |heading| heading.line);
    for (index, line) in text.lines().enumerate() {
        let entry = |submission| {
            let (source, label) = (format!("{source}:{}", index + 1), label(line));
            let student = Student::unknown(if label.is_empty() { &source } else { &label });
            Entry { student, source, label, submission }
        };
        while let Some(link) = links.next_if(|link| link.line == index) {
            let submission = decode(&link.value);
            // A link that was cut short seems to continue on the next line, which belongs to another student.
            next_free_line = if submission.is_ok() { link.last_line } else { index } + 1;
            entries.push(entry(submission));
        }
        let is_comment =
            line.chars().all(|c| c.is_whitespace() || c == ',' || c == ';') || line.starts_with("# ");
        if index >= next_free_line && !is_comment {
            entries.push(entry(Err(explain_missing_link(line))));
        }
    }
    entries
}

/// Returns the words of a line that are not part of a link.
fn label(line: &str) -> String {
    let words = line.split(|c: char| c.is_whitespace() || matches!(c, ',' | ';' | '"' | '<' | '>'));
    let words: Vec<&str> =
        words.filter(|word| !word.is_empty() && !word.contains("://") && !word.contains("result=")).collect();
    words.join(" ").chars().take(MAX_LABEL_CHARS).collect()
}

/// Returns an entry for each distinct result in one student's file, or else one that says what is wrong.
fn file_entries<T: PartialEq>(
    student: &Student,
    source: &str,
    text: Result<String, String>,
    decode: Decoder<T>,
) -> Vec<Entry<T>> {
    let entry = |submission| Entry {
        student: student.clone(),
        source: source.to_owned(),
        label: String::new(),
        submission,
    };
    let text = match text {
        Ok(text) => text,
        Err(reason) => return vec![entry(Err(format!("The submission could not be read: {reason}.")))],
    };
    // HTML has each link twice, and the visible copy may be shortened.
    let mut submissions = Vec::new();
    let mut problem = None;
    for link in find_result_links(&text) {
        match decode(&link.value) {
            Ok(submission) if submissions.contains(&submission) => {}
            Ok(submission) => submissions.push(submission),
            Err(reason) => problem = problem.or(Some(reason)),
        }
    }
    if submissions.is_empty() {
        return vec![entry(Err(problem.unwrap_or_else(|| explain_missing_link(&text))))];
    }
    submissions.into_iter().map(Ok).map(entry).collect()
}

fn explain_missing_link(text: &str) -> String {
    let reason = if text.contains("s=1.") || text.contains("scenario=") {
        "This link opens a lesson or a run, but has no result. Hand in the one from \"Copy result link\"."
    } else if text.starts_with("%PDF") || text.contains('\0') {
        "No result link was found, because only text and HTML files can be read."
    } else {
        NO_LINK
    };
    reason.to_owned()
}
