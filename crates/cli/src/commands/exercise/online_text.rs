//! Recovers a program that a student pasted into a learning platform's text editor.
//!
//! Moodle and Canvas deliver the text as an HTML page: see `mod/assign/submission/onlinetext/locallib.php` in
//! moodle/moodle, and `app/views/assignments/text_entry_page.html.erb` in instructure/canvas-lms.

use std::path::Path;

use html5gum::{Token, Tokenizer};

use super::language;
use super::submissions::Unpacked;
use crate::Failure;
use crate::commands::maelstrom::program::{has_extension, read_source};

/// The most programs that are taken from one page.
const MAX_PROGRAMS: usize = 8;
const BLOCK_ELEMENTS: [&[u8]; 7] = [b"p", b"div", b"pre", b"li", b"tr", b"blockquote", b"body"];
/// The elements in which Canvas puts the assignment's title and the student's name.
const TITLE_ELEMENTS: [&[u8]; 2] = [b"title", b"h1"];

struct Program {
    extension: &'static str,
    source: String,
}

/// Replaces each top-level HTML page that has code with a folder of programs. They get the name that `main` asks for.
pub(super) fn extract(submission: &mut Unpacked, main: Option<&str>) -> Result<(), Failure> {
    let pages: Vec<String> = submission.files.iter().filter(|file| is_page(file)).cloned().collect();
    for page in pages {
        // A page that cannot be read is reported like any other document.
        let html = read_source(&submission.root.join(&page), None).unwrap_or_default();
        let to_file = |(index, Program { extension, source })| {
            let main =
                main.filter(|main| !main.starts_with('*') && has_extension(Path::new(main), &[extension]));
            let name = main.map_or_else(|| format!("online-text.{extension}"), str::to_owned);
            (if index == 0 { name } else { format!("block-{index}/{name}") }, source)
        };
        let files: Vec<_> = programs(&html).into_iter().take(MAX_PROGRAMS).enumerate().map(to_file).collect();
        if !files.is_empty() {
            submission.replace_document(&page, &files)?;
        }
    }
    Ok(())
}

/// Whether a path is that of a top-level HTML page. Moodle translates its name.
pub(super) fn is_page(path: &str) -> bool {
    !path.contains('/') && has_extension(Path::new(path), &["html", "htm"])
}

/// Whether a path is that of a page, or of a program that was extracted from one.
pub(super) fn is_from_page(path: &str) -> bool {
    path.split('/').next().is_some_and(is_page)
}

/// Rewords a message about the program at `path`, if the student pasted it and so never saw that file name.
pub(super) fn hide_file_name(message: &str, path: &str) -> String {
    let name = match path.rsplit_once('/') {
        Some((_, name)) if is_from_page(path) => name,
        _ => return message.to_owned(),
    };
    let message = message.replace(path, name).replace(&format!("./{name}"), name);
    let message = message.replace(&format!("The file {name}"), name);
    let mut parts = message.split(name);
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let starts_sentence = text.is_empty() || text.ends_with(". ") || text.ends_with('\n');
        text += if starts_sentence { "Your online text" } else { "your online text" };
        text += part;
    }
    text
}

/// Returns each part of a page that may be the student's program, starting with the most likely.
fn programs(html: &str) -> Vec<Program> {
    let (text, mut blocks) = to_text(html);
    // Several code blocks may be one program, or a program and its output.
    if blocks.len() > 1 {
        blocks.insert(0, blocks.join("\n"));
    }
    let programs: Vec<Program> = blocks.into_iter().filter_map(recognize).collect();
    if programs.is_empty() { recognize(without_prose(&text)).into_iter().collect() } else { programs }
}

fn recognize(source: String) -> Option<Program> {
    Some(Program { extension: language::recognize(&source)?, source })
}

/// Drops a greeting before the code and a signature after it.
fn without_prose(text: &str) -> String {
    let is_code = |line: &&str| {
        line.contains([';', '{', '}', '=', '/', '#'])
            || line.contains('(') && !line.contains(" (")
            || ["import ", "from ", "package ", " "].iter().any(|start| line.starts_with(start))
            || line.starts_with([')', ']', '"'])
    };
    let mut lines: Vec<&str> = text.lines().skip_while(|line| !is_code(line)).collect();
    lines.truncate(lines.iter().rposition(is_code).map_or(0, |last| last + 1));
    lines.join("\n")
}

/// Returns a page's text, and that of each `<pre>` element.
fn to_text(html: &str) -> (String, Vec<String>) {
    let (mut text, mut blocks) = (String::new(), Vec::new());
    let (mut block_start, mut is_title) = (None, false);
    for Ok(token) in Tokenizer::new(html) {
        let is_line_start = text.is_empty() || text.ends_with('\n');
        let (name, is_start) = match &token {
            Token::StartTag(tag) => (&tag.name[..], true),
            Token::EndTag(tag) => (&tag.name[..], false),
            Token::String(bytes) if !is_title => {
                let part = String::from_utf8_lossy(bytes);
                // A line break between two elements only formats the HTML.
                let is_layout = block_start.is_none() && is_line_start && part.starts_with('\n');
                let part = if is_layout { part.trim_ascii_start() } else { &part };
                // Editors indent with no-break spaces, and mark the cursor with invisible characters.
                text += &part.replace('\u{a0}', " ").replace(['\u{200b}', '\u{feff}'], "");
                continue;
            }
            _ => continue,
        };
        if name == b"br" || BLOCK_ELEMENTS.contains(&name) && !is_line_start {
            text.push('\n');
        }
        if TITLE_ELEMENTS.contains(&name) {
            is_title = is_start;
        } else if name == b"pre" {
            blocks.extend(block_start.map(|start| text[start..].to_owned()));
            block_start = is_start.then_some(text.len());
        }
    }
    (text, blocks)
}
