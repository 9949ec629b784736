//! Builds a tree with line numbers from the parser's events, expanding aliases and merge keys, and writes it again.

use std::borrow::Cow;
use std::cell::{Cell, OnceCell};
use std::collections::BTreeMap;

use netsplit_scenario::json;
use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, StrInput};

use super::Note;

const MAX_DEPTH: usize = 128;
/// The bytes that anchors and aliases may copy. Without a limit, nested aliases grow exponentially.
const MAX_COPIED_BYTES: usize = 16 << 20;
/// The size that a node counts as, apart from its text. It is a constant so that all platforms agree.
const NODE_BYTES: usize = 64;
/// The bytes that may be parsed again after [`repair`].
const MAX_REPARSED_BYTES: usize = 16 << 20;
/// The spaces that [`repair`] puts before a line, which is more than any real indentation.
const REPAIR_INDENTATION: usize = 2 * MAX_DEPTH;
const MERGE_KEY: &str = "<<";
/// The tags that make a scalar something other than a string, as in `!!int "3"`.
const TYPE_TAGS: [&str; 4] = ["int", "float", "bool", "null"];

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Shape {
    #[default]
    Null,
    Scalar,
    List,
    Map,
}

#[derive(Clone, Default)]
pub(crate) struct Node {
    /// The node's key if its parent is a map.
    pub key: String,
    /// The line of the key, or else of the value.
    pub line: usize,
    pub shape: Shape,
    /// The value of a scalar.
    pub text: String,
    /// Whether a scalar is a string whatever it looks like, because it has quotes or a string's tag, or is a block.
    pub is_quoted: bool,
    pub children: Vec<Node>,
    /// Whether an earlier entry of the same map had this key. As in `kubectl`, the last one wins.
    pub repeats_key: bool,
    pub is_read: Cell<bool>,
    /// The absent field that this one is probably a misspelling of.
    pub intended_key: OnceCell<String>,
}

impl Node {
    pub(super) fn scalar(key: &str, text: String) -> Self {
        Self { key: key.to_owned(), shape: Shape::Scalar, text, ..Self::default() }
    }

    pub(super) fn list(key: &str, children: Vec<Self>) -> Self {
        Self { key: key.to_owned(), shape: Shape::List, children, ..Self::default() }
    }

    pub(super) fn map(key: &str, children: Vec<Self>) -> Self {
        Self { key: key.to_owned(), shape: Shape::Map, children, ..Self::default() }
    }

    pub(super) fn child(&self, key: &str) -> Option<&Self> {
        self.children.iter().find(|child| child.key == key && child.shape != Shape::Null)
    }
}

/// Appends a document in block style.
pub(super) fn write_document(document: &Node, text: &mut String) {
    text.push_str("---");
    write_value(document, "\n", "\n", text);
    text.push('\n');
}

/// Appends what follows a key or a dash. `first` goes before the first child, and `line_start` before the others.
fn write_value(node: &Node, first: &str, line_start: &str, text: &mut String) {
    match node.shape {
        Shape::Null => text.push_str(" null"),
        Shape::Scalar => text.extend([" ", &scalar_text(&node.text, node.is_quoted)]),
        Shape::List if node.children.is_empty() => text.push_str(" []"),
        Shape::Map if node.children.is_empty() => text.push_str(" {}"),
        Shape::List | Shape::Map => {
            let (is_list, nested) = (node.shape == Shape::List, format!("{line_start}  "));
            for (index, child) in node.children.iter().enumerate() {
                let lead = if is_list { "-".to_owned() } else { scalar_text(&child.key, false) + ":" };
                text.extend([if index == 0 { first } else { line_start }, &lead]);
                write_value(child, if is_list { " " } else { &nested }, &nested, text);
            }
        }
    }
}

fn scalar_text(text: &str, is_quoted: bool) -> String {
    let is_plain = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+-./:_%".contains(&byte))
        && !text.starts_with(['%', ':'])
        && !text.ends_with([':', '-'])
        && !text.is_empty();
    if is_plain && !is_quoted { text.to_owned() } else { json::compact(&text.into()) }
}

/// Returns the documents that are not empty.
pub(crate) fn parse(text: &str) -> Result<Vec<Node>, Note> {
    let text = normalize(&json_as_yaml(text));
    documents(text.clone()).map_err(|error| {
        // An unclosed bracket is reported after the last line.
        let error = Note { line: error.line.min(text.lines().count()).max(1), ..error };
        let line = text.lines().nth(error.line.saturating_sub(1)).unwrap_or_default();
        // The parser may blame the line before a tab.
        let starts_with_tab = |line: &str| line.trim_start_matches(' ').starts_with('\t');
        match text.lines().skip(error.line.saturating_sub(1)).take(2).position(starts_with_tab) {
            Some(offset) => Note::new(error.line + offset, "manifest-tab", &[]),
            None if line.contains("{{") => Note::new(error.line, "manifest-template", &[]),
            None => error,
        }
    })
}

/// Parses the documents, and starts a document again after each [`repair`].
fn documents(mut text: String) -> Result<Vec<Node>, Note> {
    let (mut documents, mut copied_bytes, mut reparsed_bytes) = (Vec::new(), 0, 0);
    let (mut start, mut skipped_lines, mut first_error) = (0, 0, None);
    loop {
        let mut builder = Builder {
            parser: Parser::new_from_str(&text[start..]),
            skipped_lines,
            document_line: 1,
            scan_error: None,
            anchors: BTreeMap::new(),
            copied_bytes,
        };
        let finished = documents.len();
        let Err(error) = builder.documents(&mut documents) else { return Ok(documents) };
        // If repairs do not save a document, its first error is the one to report.
        let is_same_document = documents.len() == finished;
        let error = if is_same_document { first_error.unwrap_or(error) } else { error };
        let (scan_error, document_line) = (builder.scan_error.take(), builder.document_line);
        copied_bytes = builder.copied_bytes;
        drop(builder);
        let Some(end) = scan_error.and_then(|scan_error| repair(&mut text, start, &scan_error)) else {
            return Err(error);
        };
        start += line_offset(&text[start..], document_line);
        skipped_lines += document_line - 1;
        reparsed_bytes += end.saturating_sub(start) + REPAIR_INDENTATION;
        if reparsed_bytes > MAX_REPARSED_BYTES {
            return Err(error);
        }
        first_error = Some(error);
    }
}

fn line_offset(text: &str, line: usize) -> usize {
    text.split_inclusive('\n').take(line.saturating_sub(1)).map(str::len).sum()
}

/// Rewrites what `kubectl` and Prometheus accept but YAML does not: missing spaces before a comment, before a
/// `|` on its own line and before the later lines of brackets and quotes, a comment that ends an empty block scalar,
/// the escape sequence `\'`, and an unquoted `-` in brackets.
///
/// The error is in `text[start..]`. Returns its offset, or `None` if it is of another kind.
fn repair(text: &mut String, start: usize, error: &ScanError) -> Option<usize> {
    let line = start + line_offset(&text[start..], error.marker().line());
    // This error is reported after the block scalar, which can be at the end of the text.
    if error.info() == "simple key expect ':'" {
        let header = start + unindented_block_header(&text[start..line])?;
        text.insert(header, ' ');
        return Some(line);
    }
    let offset = line + text[line..].char_indices().nth(error.marker().col())?.0;
    let indentation = " ".repeat(REPAIR_INDENTATION);
    match error.info() {
        "invalid indentation" | "invalid indentation in flow construct" => {
            text.insert_str(line, &indentation)
        }
        "invalid indentation in quoted scalar" => {
            let end = offset + quoted_length(&text[offset..])?;
            let indented = text[offset..end].replace('\n', &format!("\n{indentation}"));
            if indented.len() > MAX_REPARSED_BYTES / 16 || text[offset..end].contains(&indentation) {
                return None;
            }
            text.replace_range(offset..end, &indented);
        }
        reason if reason.ends_with("unknown escape character") => {
            let end = offset + quoted_length(&text[offset..])?;
            let parts: Vec<String> =
                text[offset..end].split("\\\\").map(|part| part.replace("\\'", "'")).collect();
            let unescaped = Some(parts.join("\\\\")).filter(|unescaped| unescaped.len() < end - offset)?;
            text.replace_range(offset..end, &unescaped);
        }
        reason
            if reason.starts_with("plain scalar cannot start with '-'")
                && text[offset..].starts_with('-') =>
        {
            text.replace_range(offset..=offset, "'-'");
        }
        "wrongly indented line in block scalar" if text[offset..].starts_with('#') => {
            text.replace_range(line..offset, "");
        }
        reason if reason.starts_with("comments must be separated") => text.insert(offset, ' '),
        _ => return None,
    }
    Some(offset)
}

/// If `text` ends with a block scalar whose `|` or `>` is right below its key or dash, returns that line's offset.
fn unindented_block_header(text: &str) -> Option<usize> {
    let mut offset = text.len();
    let mut lines = text.split_inclusive('\n').rev().filter_map(move |line| {
        offset -= line.len();
        let content = line.split(" #").next()?.trim();
        (!content.is_empty() && !content.starts_with('#')).then_some((offset, line, content))
    });
    let column = |line: &str, skipped: &[char]| line.len() - line.trim_start_matches(skipped).len();
    // The header is indented less than all the lines after it.
    let mut least = usize::MAX;
    while let Some((offset, line, content)) = lines.next() {
        let indentation = column(line, &[' ']);
        if indentation < least && content.starts_with(['|', '>']) {
            let (_, parent, content) = lines.clone().next()?;
            if content.ends_with([':', '-']) && column(parent, &[' ', '-']) >= indentation {
                return Some(offset);
            }
        }
        least = least.min(indentation);
    }
    None
}

/// Returns the offset of the quote that closes the one at the start of `text`.
fn quoted_length(text: &str) -> Option<usize> {
    let (bytes, mut index) = (text.as_bytes(), 1);
    loop {
        match (bytes[0], *bytes.get(index)?, bytes.get(index + 1)) {
            (b'"', b'\\', _) | (b'\'', b'\'', Some(b'\'')) => index += 2,
            (quote @ (b'"' | b'\''), byte, _) if byte == quote => return Some(index),
            _ => index += 1,
        }
    }
}

/// Rewrites what JSON allows but YAML does not: a character that is escaped as two UTF-16 surrogates, and objects that
/// follow each other without a separator. Any other text is returned as it is.
fn json_as_yaml(text: &str) -> Cow<'_, str> {
    let start = text.trim_start().strip_prefix('{');
    if !start.is_some_and(|fields| fields.trim_start().starts_with('"')) {
        return text.into();
    }
    let surrogate = |text: &str| {
        let unit = u16::from_str_radix(text.strip_prefix("\\u")?.get(..4)?, 16).ok()?;
        (0xd800..0xe000).contains(&unit).then_some(unit)
    };
    let (mut out, mut rest) = (String::with_capacity(text.len()), text);
    let (mut depth, mut is_in_string) = (0_usize, false);
    while let Some(first) = rest.chars().next() {
        let units: Vec<u16> = (0..).map_while(|index| surrogate(rest.get(6 * index..)?)).collect();
        if !units.is_empty() {
            out.push_str(&String::from_utf16_lossy(&units));
            rest = &rest[6 * units.len()..];
            continue;
        }
        let is_escape = first == '\\' && rest[1..].starts_with(['\\', '"']);
        let token;
        (token, rest) = rest.split_at(first.len_utf8() + usize::from(is_escape));
        out.push_str(token);
        match token {
            "\"" => is_in_string = !is_in_string,
            "{" if !is_in_string => depth += 1,
            "}" if !is_in_string => {
                depth = depth.saturating_sub(1);
                if depth == 0 && rest.trim_start().starts_with('{') {
                    let gap;
                    (gap, rest) = rest.split_at(rest.len() - rest.trim_start().len());
                    out.extend([&"\n".repeat(gap.matches('\n').count().max(1)), "--- "]);
                }
            }
            _ => {}
        }
    }
    out.into()
}

/// Removes what editors, web pages and Helm add: byte order marks, no-break spaces, Markdown fences, a common
/// indentation and status messages. Every line keeps its number.
pub(crate) fn normalize(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\u{a0}', " ").replace('\u{feff}', "");
    let lines = text.lines().map(|line| if line.starts_with("```") { "" } else { line });
    let indentation = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let has_content = |line: &&str| !matches!(line.trim_start().chars().next(), None | Some('#'));
    let common = lines.clone().filter(has_content).map(indentation).min().unwrap_or(0);
    let (mut normalized, mut previous) = (String::with_capacity(text.len()), "");
    for line in without_helm_messages(lines.map(|line| &line[common.min(indentation(line))..])) {
        // `kubectl` accepts several JSON objects without a separator.
        let is_closed = previous == "}" || previous.starts_with('{') && previous.ends_with('}');
        normalized.extend([if is_closed && line.starts_with('{') { "--- " } else { "" }, line, "\n"]);
        previous = if line.trim().is_empty() { previous } else { line.trim_end() };
    }
    normalized
}

/// Empties the lines that Helm prints around a chart's objects: the source of an OCI chart, and the status, values
/// and notes of a release. See `statusPrinter` in Helm's `status.go`.
fn without_helm_messages<'a>(lines: impl Iterator<Item = &'a str> + Clone) -> impl Iterator<Item = &'a str> {
    let mut header = lines.clone().take_while(|line| !line.starts_with("---"));
    let is_release = header.any(|line| line.starts_with("REVISION: "))
        && lines.clone().any(|line| line.trim_end() == "MANIFEST:");
    let mut is_message = is_release;
    lines.map(move |line| {
        if is_release && matches!(line.trim_end(), "HOOKS:" | "MANIFEST:") {
            is_message = false;
            return "";
        }
        is_message |= is_release && (line.trim_end() == "NOTES:" || line.starts_with("NAME: "));
        if is_message || line.starts_with("Pulled: ") || line.starts_with("Digest: sha256:") {
            ""
        } else {
            line
        }
    })
}

fn syntax_error(line: usize, reason: &str) -> Note {
    Note::new(line, "manifest-syntax", &[("reason", reason.to_owned())])
}

struct Builder<'a> {
    parser: Parser<'a, StrInput<'a>>,
    /// The number of lines before the parser's text.
    skipped_lines: usize,
    /// The line of the parser's text on which the current document starts.
    document_line: usize,
    scan_error: Option<ScanError>,
    /// The anchored nodes, by the parser's id.
    anchors: BTreeMap<usize, Node>,
    copied_bytes: usize,
}

impl Builder<'_> {
    fn documents(&mut self, documents: &mut Vec<Node>) -> Result<(), Note> {
        while let Some(document) = self.next_node(0)? {
            match document.shape {
                Shape::Null => {}
                Shape::Map => documents.push(document),
                _ => return Err(Note::new(document.line, "manifest-not-object", &[])),
            }
        }
        Ok(())
    }

    /// Returns the next node, or `None` at the end of a list, a map or the text.
    fn next_node(&mut self, depth: usize) -> Result<Option<Node>, Note> {
        while let Some(result) = self.parser.next_event() {
            let (event, span) = result.map_err(|error| {
                let error = self.scan_error.insert(error);
                syntax_error(self.skipped_lines + error.marker().line(), error.info())
            })?;
            let line = self.skipped_lines + span.start.line();
            let is_quoted = match &event {
                Event::Scalar(.., Some(tag)) => {
                    !(tag.is_yaml_core_schema() && TYPE_TAGS.contains(&&*tag.suffix))
                }
                Event::Scalar(_, style, ..) => *style != ScalarStyle::Plain,
                _ => false,
            };
            if depth > MAX_DEPTH {
                return Err(Note::new(line, "manifest-too-complex", &[]));
            }
            let (shape, text, children, anchor) = match event {
                Event::StreamEnd | Event::SequenceEnd | Event::MappingEnd => break,
                Event::Alias(id) => return self.expand_alias(id, line, depth).map(Some),
                Event::Scalar(text, style, anchor, _) => {
                    let is_null = (style == ScalarStyle::Plain || !is_quoted)
                        && matches!(&*text, "" | "~" | "null" | "Null" | "NULL");
                    (if is_null { Shape::Null } else { Shape::Scalar }, text.into_owned(), Vec::new(), anchor)
                }
                Event::SequenceStart(anchor, _) => {
                    (Shape::List, String::new(), self.items(depth + 1)?, anchor)
                }
                Event::MappingStart(anchor, _) => {
                    (Shape::Map, String::new(), self.entries(depth + 1)?, anchor)
                }
                // An error in a document's first token comes before the event for its start.
                Event::DocumentStart(_) | Event::DocumentEnd => {
                    self.document_line = span.start.line();
                    continue;
                }
                _ => continue,
            };
            let node = Node { line, shape, text, is_quoted, children, ..Node::default() };
            // The parser numbers anchors from 1.
            if anchor != 0 {
                self.count_copy(&node, line, depth)?;
                self.anchors.insert(anchor, node.clone());
            }
            return Ok(Some(node));
        }
        Ok(None)
    }

    fn items(&mut self, depth: usize) -> Result<Vec<Node>, Note> {
        std::iter::from_fn(|| self.next_node(depth).transpose()).collect()
    }

    /// Reads the entries of a map. Its own keys override merged ones, and an earlier merge overrides a later one.
    fn entries(&mut self, depth: usize) -> Result<Vec<Node>, Note> {
        let (mut entries, mut merged) = (Vec::new(), Vec::new());
        let mut positions = BTreeMap::new();
        while let Some(key) = self.next_node(depth)? {
            if matches!(key.shape, Shape::List | Shape::Map) {
                return Err(Note::new(key.line, "manifest-key", &[]));
            }
            let Some(value) = self.next_node(depth)? else { break };
            if key.text == MERGE_KEY && !key.is_quoted {
                for source in if value.shape == Shape::List { value.children } else { vec![value] } {
                    if source.shape != Shape::Map {
                        return Err(Note::new(key.line, "manifest-expected-map", &[("field", key.text)]));
                    }
                    merged.extend(source.children);
                }
                continue;
            }
            let position = *positions.entry(key.text.clone()).or_insert(entries.len());
            let entry =
                Node { key: key.text, line: key.line, repeats_key: position < entries.len(), ..value };
            match entries.get_mut(position) {
                Some(earlier) => *earlier = entry,
                None => entries.push(entry),
            }
        }
        for entry in merged {
            if !positions.contains_key(&entry.key) {
                positions.insert(entry.key.clone(), entries.len());
                entries.push(entry);
            }
        }
        Ok(entries)
    }

    fn expand_alias(&mut self, id: usize, line: usize, depth: usize) -> Result<Node, Note> {
        // The parser rejects unknown anchors, so a missing one encloses its own alias.
        let node = self.anchors.get(&id).ok_or_else(|| Note::new(line, "manifest-too-complex", &[]))?.clone();
        self.count_copy(&node, line, depth)?;
        Ok(Node { line, ..node })
    }

    fn count_copy(&mut self, node: &Node, line: usize, depth: usize) -> Result<(), Note> {
        self.copied_bytes += NODE_BYTES + node.key.len() + node.text.len();
        if self.copied_bytes > MAX_COPIED_BYTES || depth > MAX_DEPTH {
            return Err(Note::new(line, "manifest-too-complex", &[]));
        }
        node.children.iter().try_for_each(|child| self.count_copy(child, line, depth + 1))
    }
}
