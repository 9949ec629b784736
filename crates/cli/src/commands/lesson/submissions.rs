//! Collects the result links from the files and folders that a lecturer has exported.

use std::io::Read as _;
use std::path::Path;

use netsplit_history::encoding;
use netsplit_lab::scenario::BrokenLinkKind;
use netsplit_lab::teach::lesson::Submission;

use super::scan::find_result_links;
use crate::grading::files_in;
use crate::{Failure, input};

/// The most text that is read from one file.
const MAX_FILE_BYTES: u64 = 64 << 20;

/// The most characters of a list's line that are kept as its label.
const MAX_LABEL_CHARS: usize = 200;

/// One thing that was handed in.
pub(crate) struct Entry<T = Submission> {
    /// The file's path, followed by the line number if the file is a list.
    pub source: String,
    /// The text beside the link on a line of a list, such as a student's ID.
    pub label: String,
    /// The content of the link, or the reason why it is unreadable.
    pub submission: Result<T, String>,
}

/// Decodes the value of a result link, or says what is wrong with it.
type Decoder<T> = fn(&str) -> Result<T, String>;

/// Reads the submissions in a folder, in a file, or on standard input if `path` is `-`. `output` is the file
/// that the grades are written to, which is not a submission.
pub(crate) fn collect<T: PartialEq>(
    path: &Path,
    output: Option<&Path>,
    decode: Decoder<T>,
) -> Result<Vec<Entry<T>>, Failure> {
    if !path.is_dir() {
        let source = path.display().to_string();
        let text = read_text(input::open(&source)?);
        return Ok(match text {
            Ok(text) if is_list(&text) => list_entries(&source, &text, decode),
            text => file_entries(&source, text, decode),
        });
    }
    let output = output.and_then(|output| output.canonicalize().ok());
    let mut entries = Vec::new();
    for file in files_in(path).map_err(Failure::BadInput)? {
        if output.is_none() || file.canonicalize().ok() != output {
            let text = input::open_file(&file).map_err(|error| error.to_string()).and_then(read_text);
            entries.extend(file_entries(&file.display().to_string(), text, decode));
        }
    }
    Ok(entries)
}

fn read_text(file: impl std::io::Read) -> Result<String, String> {
    let decoded = encoding::decode(file).map_err(|error| error.to_string())?;
    let mut bytes = Vec::new();
    let result = decoded.into_reader().take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes);
    result.map_err(|error| encoding::describe_read_error(&error))?;
    if bytes.len() as u64 > MAX_FILE_BYTES {
        return Err(format!("the file is larger than {} MiB", MAX_FILE_BYTES >> 20));
    }
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// Whether `text` has result links on several lines, and is not an HTML page.
fn is_list(text: &str) -> bool {
    let links = find_result_links(text);
    let has_several_lines =
        links.first().zip(links.last()).is_some_and(|(first, last)| first.line != last.line);
    has_several_lines && !text.contains("</")
}

/// Returns an entry for each link in a list, and one for each line without a link.
fn list_entries<T>(source: &str, text: &str, decode: Decoder<T>) -> Vec<Entry<T>> {
    let mut links = find_result_links(text).into_iter().peekable();
    let mut entries = Vec::new();
    let mut next_free_line = 0;
    for (index, line) in text.lines().enumerate() {
        let entry =
            |submission| Entry { source: format!("{source}:{}", index + 1), label: label(line), submission };
        while let Some(link) = links.next_if(|link| link.line == index) {
            let submission = decode(&link.value);
            // A link that was cut short seems to continue on the next line, which belongs to another student.
            next_free_line = if submission.is_ok() { link.last_line } else { index } + 1;
            entries.push(entry(submission));
        }
        let is_comment = line.trim().is_empty() || line.starts_with("# ");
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
    source: &str,
    text: Result<String, String>,
    decode: Decoder<T>,
) -> Vec<Entry<T>> {
    let entry = |submission| Entry { source: source.to_owned(), label: String::new(), submission };
    let text = match text {
        Ok(text) => text,
        Err(reason) => return vec![entry(Err(reason))],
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

/// The decoder for lessons.
pub(super) fn decode(link: &str) -> Result<Submission, String> {
    Submission::decode(link).map_err(|kind| {
        let reason = match kind {
            BrokenLinkKind::CutShort => "the link is cut off",
            BrokenLinkKind::NewerVersion(_) => "the link was made with a newer version of netsplit",
            BrokenLinkKind::TooLong => "the link is too long",
            BrokenLinkKind::Garbled | BrokenLinkKind::Invalid(_) => "the link is damaged or has been edited",
        };
        reason.to_owned()
    })
}

fn explain_missing_link(text: &str) -> String {
    let reason = if text.contains("s=1.") || text.contains("scenario=") {
        "this is a link to a lesson or a run, not one from \"Copy result link\""
    } else if text.starts_with("%PDF") || text.contains('\0') {
        "no result link found; only text and HTML files can be read"
    } else {
        "no result link found"
    };
    reason.to_owned()
}
