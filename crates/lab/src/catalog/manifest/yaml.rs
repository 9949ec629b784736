//! Builds a tree with line numbers from the parser's events, expanding aliases and merge keys.

use std::cell::{Cell, OnceCell};

use saphyr_parser::{Event, Parser, ScalarStyle, StrInput};

use super::Note;

const MAX_DEPTH: usize = 64;
/// The bytes that anchors and aliases may copy. Without a limit, nested aliases grow exponentially.
const MAX_COPIED_BYTES: usize = 4 << 20;
/// The size that a node counts as, apart from its text. It is a constant so that all platforms agree.
const NODE_BYTES: usize = 64;
const MERGE_KEY: &str = "<<";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shape {
    Null,
    Scalar,
    List,
    Map,
}

#[derive(Clone)]
pub(crate) struct Node {
    /// The node's key if its parent is a map.
    pub key: String,
    /// The line of the key, or else of the value.
    pub line: usize,
    pub shape: Shape,
    /// The value of a scalar.
    pub text: String,
    /// Whether a scalar has neither quotes nor a block indicator, so that it may be a number or a Boolean.
    pub is_plain: bool,
    pub children: Vec<Node>,
    pub is_read: Cell<bool>,
    /// The absent field that this one is probably a misspelling of.
    pub intended_key: OnceCell<String>,
}

/// Returns the documents that are not empty.
pub(crate) fn parse(text: &str) -> Result<Vec<Node>, Note> {
    let text = normalize(text);
    let mut builder = Builder { parser: Parser::new_from_str(&text), anchors: Vec::new(), copied_bytes: 0 };
    builder.documents().map_err(|error| {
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

/// Removes what editors and web pages add: byte order marks, no-break spaces, Markdown fences and a common
/// indentation. Every line keeps its number.
fn normalize(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\u{a0}', " ").replace('\u{feff}', "");
    let lines = text.lines().map(|line| if line.starts_with("```") { "" } else { line });
    let indentation = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let has_content = |line: &&str| !matches!(line.trim_start().chars().next(), None | Some('#'));
    let common = lines.clone().filter(has_content).map(indentation).min().unwrap_or(0);
    lines.flat_map(|line| [&line[common.min(indentation(line))..], "\n"]).collect()
}

fn syntax_error(line: usize, reason: &str) -> Note {
    Note::new(line, "manifest-syntax", &[("reason", reason.to_owned())])
}

struct Builder<'a> {
    parser: Parser<'a, StrInput<'a>>,
    /// The anchored nodes, by the parser's id.
    anchors: Vec<(usize, Node)>,
    copied_bytes: usize,
}

impl Builder<'_> {
    fn documents(&mut self) -> Result<Vec<Node>, Note> {
        let mut documents = Vec::new();
        while let Some(document) = self.next_node(0)? {
            match document.shape {
                Shape::Null => {}
                Shape::Map => documents.push(document),
                _ => return Err(Note::new(document.line, "manifest-not-object", &[])),
            }
        }
        Ok(documents)
    }

    /// Returns the next node, or `None` at the end of a list, a map or the text.
    fn next_node(&mut self, depth: usize) -> Result<Option<Node>, Note> {
        while let Some(result) = self.parser.next_event() {
            let (event, span) = result.map_err(|error| syntax_error(error.marker().line(), error.info()))?;
            let line = span.start.line();
            if depth > MAX_DEPTH {
                return Err(Note::new(line, "manifest-too-complex", &[]));
            }
            let is_plain = matches!(event, Event::Scalar(_, ScalarStyle::Plain, _, None));
            let (shape, text, children, anchor) = match event {
                Event::StreamEnd | Event::SequenceEnd | Event::MappingEnd => break,
                Event::Alias(id) => return self.expand_alias(id, line, depth).map(Some),
                Event::Scalar(text, style, anchor, _) => {
                    let is_null =
                        style == ScalarStyle::Plain && matches!(&*text, "" | "~" | "null" | "Null" | "NULL");
                    (if is_null { Shape::Null } else { Shape::Scalar }, text.into_owned(), Vec::new(), anchor)
                }
                Event::SequenceStart(anchor, _) => {
                    (Shape::List, String::new(), self.items(depth + 1)?, anchor)
                }
                Event::MappingStart(anchor, _) => {
                    (Shape::Map, String::new(), self.entries(depth + 1)?, anchor)
                }
                _ => continue,
            };
            let node = Node {
                key: String::new(),
                line,
                shape,
                text,
                is_plain,
                children,
                is_read: Cell::new(false),
                intended_key: OnceCell::new(),
            };
            if anchor != 0 {
                self.count_copy(&node, line, depth)?;
                self.anchors.push((anchor, node.clone()));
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
        let mut keys = std::collections::BTreeSet::new();
        while let Some(key) = self.next_node(depth)? {
            if matches!(key.shape, Shape::List | Shape::Map) {
                return Err(Note::new(key.line, "manifest-key", &[]));
            }
            let Some(value) = self.next_node(depth)? else { break };
            if key.text == MERGE_KEY {
                for source in if value.shape == Shape::List { value.children } else { vec![value] } {
                    if source.shape != Shape::Map {
                        return Err(Note::new(key.line, "manifest-expected-map", &[("field", key.text)]));
                    }
                    merged.extend(source.children);
                }
            } else if keys.insert(key.text.clone()) {
                entries.push(Node { key: key.text, line: key.line, ..value });
            } else {
                let message_id = if depth == 1 { "manifest-separator" } else { "manifest-duplicate" };
                return Err(Note::new(key.line, message_id, &[("name", key.text)]));
            }
        }
        entries.extend(merged.into_iter().filter(|entry| keys.insert(entry.key.clone())));
        Ok(entries)
    }

    fn expand_alias(&mut self, id: usize, line: usize, depth: usize) -> Result<Node, Note> {
        // The parser rejects unknown anchors, so a missing one encloses its own alias.
        let anchor = self.anchors.iter().find(|(anchor, _)| *anchor == id);
        let node = anchor.ok_or_else(|| Note::new(line, "manifest-too-complex", &[]))?.1.clone();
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
