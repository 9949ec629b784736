//! [`Comments`]: a document's comments with the entries that they describe, so that they outlast a rewrite of its text.

use std::collections::BTreeSet;

use netsplit_scenario::json;
use serde_json::Value;

use crate::catalog::manifest::yaml::{self, Node, Shape};

/// Separates the numbers that [`yaml_comments`] puts into a text. It is a character for private use.
const MARK: char = '\u{e000}';

/// A comment in a text, from its `#` on.
struct LineComment {
    line: usize,
    text: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Position {
    /// On its own line, before the entry.
    Above,
    /// At the end of the entry's first line.
    Beside,
    /// After the entry's last line.
    Below,
}

struct Comment {
    /// The keys and indices that lead to the entry. It is empty for the whole document.
    path: Vec<String>,
    position: Position,
    text: String,
}

/// The comments of one document, in their order.
#[derive(Default)]
pub(crate) struct Comments(Vec<Comment>);

impl Comments {
    /// Finds the comments in YAML or JSON. Each belongs to the entry that starts on its line, or else to the next one.
    pub(crate) fn read(source: &str) -> Self {
        let (documents, comments) =
            if json::parse(source).is_ok() { json_comments(source) } else { yaml_comments(source) };
        let mut starts = Vec::new();
        documents.iter().for_each(|document| list_entries(document, &[], &mut starts));
        netsplit_sim::small::sort_by_key(&mut starts, |start| start.line as u64);
        let attach = |LineComment { line, text }| {
            let (path, position) = match starts.get(starts.partition_point(|start| start.line < line)) {
                Some(start) if start.line == line => (start.path.clone(), Position::Beside),
                Some(start) => (start.path.clone(), Position::Above),
                None => (Vec::new(), Position::Below),
            };
            Comment { path, position, text }
        };
        Self(comments.into_iter().map(attach).collect())
    }

    /// Follows the removal of an item from a top-level list. The comments within the item go with it. Those above it stay,
    /// because they may be about the whole list.
    pub(crate) fn remove_item(&mut self, list: &str, removed: usize) {
        self.0.retain_mut(|comment| {
            let [field, step, inner @ ..] = &mut comment.path[..] else { return true };
            match step.parse::<usize>().ok().filter(|_| field == list) {
                Some(index) if index == removed => {
                    return inner.is_empty() && comment.position == Position::Above;
                }
                Some(index) if index > removed => *step = (index - 1).to_string(),
                _ => {}
            }
            true
        });
    }

    /// Moves each comment whose entry `document` lacks above the nearest entry that contained it.
    pub(super) fn fit_to(&mut self, document: &Value) {
        for comment in &mut self.0 {
            let depth = existing_depth(document, &comment.path);
            if depth < comment.path.len() {
                comment.path.truncate(depth);
                comment.position = Position::Above;
            }
        }
    }

    pub(super) fn at(&self, path: &[String], position: Position) -> impl Iterator<Item = String> {
        self.0.iter().filter(move |it| it.path == path && it.position == position).map(|it| it.text.clone())
    }

    /// Returns whether one of the entries inside the one at `path` has a comment.
    pub(super) fn has_any_within(&self, path: &[String]) -> bool {
        self.0.iter().any(|comment| comment.path.len() > path.len() && comment.path.starts_with(path))
    }
}

/// Counts the steps of `path` that `value` has.
fn existing_depth(value: &Value, path: &[String]) -> usize {
    let [step, rest @ ..] = path else { return 0 };
    let child = value.get(step).or_else(|| value.get(step.parse::<usize>().ok()?));
    child.map_or(0, |child| 1 + existing_depth(child, rest))
}

struct EntryStart {
    line: usize,
    path: Vec<String>,
}

/// Lists the entries within `node`, each before its own entries.
fn list_entries(node: &Node, path: &[String], starts: &mut Vec<EntryStart>) {
    for (index, child) in node.children.iter().enumerate() {
        let step = if node.shape == Shape::List { index.to_string() } else { child.key.clone() };
        let path = [path, &[step]].concat();
        starts.push(EntryStart { line: child.line, path: path.clone() });
        list_entries(child, &path, starts);
    }
}

/// Parses YAML, and finds its comments. The parser does not report them, so each `#` gets a number first. A number that
/// reaches no key and no value is in a comment.
fn yaml_comments(source: &str) -> (Vec<Node>, Vec<LineComment>) {
    let source = yaml::normalize(source);
    let numbered = source.char_indices().map(|(offset, letter)| match letter {
        '#' => format!("#{MARK}{offset}{MARK}"),
        _ => letter.to_string(),
    });
    let documents = yaml::parse(&String::from_iter(numbered)).unwrap_or_default();
    let mut in_content = BTreeSet::new();
    documents.iter().for_each(|document| collect_numbers(document, &mut in_content));
    let (mut comments, mut line_start) = (Vec::new(), 0);
    for (line, text) in (1..).zip(source.split_inclusive('\n')) {
        let mut columns = text.match_indices('#').map(|(column, _)| column);
        if let Some(column) = columns.find(|column| !in_content.contains(&(line_start + column))) {
            comments.push(LineComment { line, text: text[column..].trim_end().to_owned() });
        }
        line_start += text.len();
    }
    (documents, comments)
}

fn collect_numbers(node: &Node, numbers: &mut BTreeSet<usize>) {
    for text in [&node.key, &node.text] {
        numbers.extend(text.split(MARK).skip(1).step_by(2).filter_map(|number| number.parse::<usize>().ok()));
    }
    node.children.iter().for_each(|child| collect_numbers(child, numbers));
}

/// Parses JSON, and finds its comments, which are what strict JSON has spaces for.
fn json_comments(source: &str) -> (Vec<Node>, Vec<LineComment>) {
    let strict = json::to_strict(source);
    let comment = |(line, (text, strict)): (usize, (&str, &str))| {
        let is_blank = |(offset, _): &(usize, char)| strict.as_bytes().get(*offset) == Some(&b' ');
        let blanked = String::from_iter(text.char_indices().filter(is_blank).map(|(_, letter)| letter));
        let words =
            blanked.trim_start_matches([' ', ',', '/', '*']).trim_end().trim_end_matches("*/").trim_end();
        (!words.is_empty()).then(|| LineComment { line, text: format!("# {words}") })
    };
    let comments = (1..).zip(source.lines().zip(strict.lines())).filter_map(comment).collect();
    (yaml::parse(&strict).unwrap_or_default(), comments)
}
