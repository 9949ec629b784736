//! Matches the lines of a product's configuration against the patterns in a table of directives.

use serde_json::Value;

use crate::json;
use crate::record::{Field, ReadError};

/// The word that stands for the value `false`. No wildcard matches it, so it never turns a feature on.
const FALSE: &str = "false";
/// The word that stands for a value with fields of its own.
const OBJECT: &str = "{}";
/// In a pattern, all remaining words.
const REST: &str = "...";

/// A setting as the words of one line, so that `"balance": "source"` equals `"balance source": true`.
#[derive(Clone, Debug)]
pub(crate) struct Line {
    /// The first word. Dots separate it from the blocks that contain it.
    pub name: String,
    pub arguments: Vec<String>,
}

impl Line {
    pub(crate) fn new(name: &str, value: &Value) -> Self {
        let text = format!("{name} {}", value_text(value));
        let is_separator = |c: char| c.is_ascii_whitespace() || "=();".contains(c);
        let mut words = text.split(is_separator).filter(|word| !word.is_empty()).map(str::to_owned);
        Self { name: words.next().unwrap_or_default(), arguments: words.collect() }
    }
}

fn value_text(value: &Value) -> String {
    match value {
        Value::Null | Value::Bool(true) => String::new(),
        Value::Bool(false) => FALSE.to_owned(),
        Value::Number(_) => json::compact(value),
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(value_text).collect::<Vec<_>>().join(" "),
        Value::Object(_) => OBJECT.to_owned(),
    }
}

/// The form of a [`Line`]. The [parent module](super) explains the notation.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pattern {
    /// The enclosing blocks, followed by the directive's name.
    path: Vec<String>,
    arguments: Vec<String>,
}

/// The text that a placeholder matched.
pub(crate) struct Capture<'p> {
    /// The id of a parameter, or one of its aliases.
    pub setting: &'p str,
    pub text: String,
}

impl Pattern {
    /// Returns whether `name` is the directive's name, with any number of its innermost blocks.
    pub(crate) fn has_name(&self, name: &str) -> bool {
        ends_with(&self.path, name)
    }

    /// Returns whether `name` is one of the blocks that contain the directive.
    pub(crate) fn is_inside(&self, name: &str) -> bool {
        (1..self.path.len()).any(|depth| ends_with(&self.path[..depth], name))
    }

    /// Adds the blocks that `name` leaves out.
    pub(crate) fn full_name(&self, name: &str) -> String {
        let blocks = &self.path[..self.path.len().saturating_sub(name.split('.').count())];
        let blocks = blocks.iter().filter_map(|block| block.split('|').next());
        blocks.chain([name]).collect::<Vec<_>>().join(".")
    }

    pub(crate) fn argument_count(&self) -> usize {
        self.arguments.len()
    }

    /// Returns what the placeholders match, if the whole line has this form.
    pub(crate) fn captures(&self, line: &Line) -> Option<Vec<Capture<'_>>> {
        if !self.has_name(&line.name) {
            return None;
        }
        let (mut captures, mut words) = (Vec::new(), line.arguments.as_slice());
        for argument in &self.arguments {
            if argument == REST {
                return (!words.iter().any(|word| word == FALSE)).then_some(captures);
            }
            let (word, later_words) = words.split_first()?;
            match placeholder(argument) {
                Some(setting) if let Some(setting) = setting.strip_suffix(REST) => {
                    captures.push(Capture { setting, text: words.join(" ") });
                    return Some(captures);
                }
                Some(setting) => captures.push(Capture { setting, text: word.clone() }),
                None if matches_word(argument, word) => {}
                None => return None,
            }
            words = later_words;
        }
        words.is_empty().then_some(captures)
    }

    /// Returns whether the line starts with this pattern, which has no placeholders.
    pub(crate) fn is_start_of(&self, line: &Line) -> bool {
        self.has_name(&line.name)
            && self.arguments.len() <= line.arguments.len()
            && self.arguments.iter().zip(&line.arguments).all(|(argument, word)| matches_word(argument, word))
    }

    /// Returns whether the directive is in no block, and has the line's words followed by others.
    pub(crate) fn continues(&self, line: &Line) -> bool {
        self.path.len() == 1
            && self.has_name(&line.name)
            && self.arguments.len() > line.arguments.len()
            && self.arguments.iter().zip(&line.arguments).all(|(argument, word)| matches_word(argument, word))
    }

    /// Returns the names of the directive, without its blocks.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.path.last().into_iter().flat_map(|name| name.split('|'))
    }

    pub(crate) fn blocks(&self) -> impl Iterator<Item = &str> {
        self.path.iter().rev().skip(1).flat_map(|block| block.split('|'))
    }

    /// Returns the alternatives for the first argument. A directive that has none takes the value `true`.
    pub(crate) fn first_arguments(&self) -> impl Iterator<Item = &str> {
        self.arguments
            .first()
            .map_or("true", String::as_str)
            .split('|')
            .filter(|word| placeholder(word).is_none())
    }
}

fn ends_with(path: &[String], name: &str) -> bool {
    let mut segments = path.iter().rev();
    name.rsplit('.')
        .all(|part| segments.next().is_some_and(|segment| segment.split('|').any(|it| it == part)))
}

fn placeholder(argument: &str) -> Option<&str> {
    argument.strip_prefix('{')?.strip_suffix('}')
}

fn matches_word(argument: &str, word: &str) -> bool {
    argument.split('|').any(|choice| match choice.strip_suffix('*') {
        Some(prefix) => word != FALSE && word.starts_with(prefix),
        None => choice.eq_ignore_ascii_case(word),
    })
}

impl Field for Pattern {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        let mut words = value.as_str().ok_or(ReadError::TYPE)?.split(' ');
        self.path = words.next().unwrap_or_default().split('.').map(str::to_owned).collect();
        self.arguments = words.map(str::to_owned).collect();
        Ok(())
    }

    fn write(&mut self) -> Value {
        format!("{} {}", self.path.join("."), self.arguments.join(" ")).trim_end().into()
    }
}
