//! Typed access to the fields of a manifest, which remembers the fields that were read.

use netsplit_protocols::systems::kubernetes::spec::{Amount, Labels, MAX_REPLICAS};
use netsplit_scenario::json::parse_number;
use netsplit_scenario::validate::nearest;
use netsplit_sim::time::{Nanos, SECOND};

use super::Note;
use super::yaml::{Node, Shape};

const MAX_NAME_CHARS: usize = 63;
const MAX_EXCERPT_CHARS: usize = 60;
pub(super) const MEBIBYTE: f64 = 1_048_576.0;
const QUANTITY_SUFFIXES: [(&str, f64); 10] = [
    ("Ki", 1024.0),
    ("Mi", MEBIBYTE),
    ("Gi", 1024.0 * MEBIBYTE),
    ("Ti", MEBIBYTE * MEBIBYTE),
    ("m", 1e-3),
    ("k", 1e3),
    ("M", 1e6),
    ("G", 1e9),
    ("T", 1e12),
    ("", 1.0),
];

/// Returns whether `text` is `name`, apart from its case or a typo.
pub(super) fn resembles(text: &str, name: &str) -> bool {
    name.eq_ignore_ascii_case(text)
        || name.len().abs_diff(text.len()) <= 1 && nearest(text, &[name]).is_some()
}

/// A value in a manifest, with its path from the top of the object.
#[derive(Clone)]
pub(super) struct Field<'a> {
    node: &'a Node,
    path: String,
}

impl<'a> Field<'a> {
    pub fn root(node: &'a Node) -> Self {
        Self { node, path: String::new() }
    }

    pub fn as_root(&self) -> Self {
        Self::root(self.node)
    }

    pub fn line(&self) -> usize {
        self.node.line
    }

    /// Creates an error whose message can use `$field` and `$value`.
    pub fn error(&self, message_id: &str, args: &[(&str, String)]) -> Note {
        let value = self.node.text.chars().take(MAX_EXCERPT_CHARS).collect();
        Note::new(
            self.line(),
            message_id,
            &[&[("field", self.path.clone()), ("value", value)], args].concat(),
        )
    }

    fn path_of(&self, key: &str) -> String {
        if self.path.is_empty() { key.to_owned() } else { format!("{}.{key}", self.path) }
    }

    /// Returns the children that are not null. Kubernetes treats a null like an absent field.
    fn children(&self) -> Vec<Self> {
        let child = |(index, node): (usize, &'a Node)| match self.node.shape {
            Shape::List => Self { node, path: format!("{}[{index}]", self.path) },
            _ => Self { node, path: self.path_of(&node.key) },
        };
        self.node
            .children
            .iter()
            .enumerate()
            .filter(|(_, node)| node.shape != Shape::Null)
            .map(child)
            .collect()
    }

    fn expect(&self, shape: Shape, message_id: &str) -> Result<(), Note> {
        if self.node.shape == shape { Ok(()) } else { Err(self.error(message_id, &[])) }
    }

    /// Looks up a dotted path, and marks each field on it as read.
    pub fn get(&self, path: &str) -> Result<Option<Self>, Note> {
        let mut field = self.clone();
        for key in path.split('.') {
            field.expect(Shape::Map, "manifest-expected-map")?;
            field.node.is_read.set(true);
            let child = field.node.children.iter().find(|node| node.key == key && node.shape != Shape::Null);
            let Some(node) = child else {
                for similar in field.node.children.iter().filter(|node| resembles(&node.key, key)) {
                    similar.intended_key.get_or_init(|| key.to_owned());
                }
                return Ok(None);
            };
            field = Self { node, path: field.path_of(key) };
        }
        field.node.is_read.set(true);
        Ok(Some(field))
    }

    pub fn require(&self, path: &str) -> Result<Self, Note> {
        self.get(path)?.ok_or_else(|| self.missing(path))
    }

    pub fn missing(&self, path: &str) -> Note {
        Note::new(self.line(), "manifest-missing", &[("field", self.path_of(path))])
    }

    /// Converts the field at `path`, if there is one.
    pub fn read<T>(&self, path: &str, convert: fn(&Self) -> Result<T, Note>) -> Result<Option<T>, Note> {
        self.get(path)?.as_ref().map(convert).transpose()
    }

    /// Returns the items of the list at `path`, or none if it is absent.
    pub fn list(&self, path: &str) -> Result<Vec<Self>, Note> {
        let Some(list) = self.get(path)? else { return Ok(Vec::new()) };
        list.expect(Shape::List, "manifest-expected-list")?;
        Ok(list.children())
    }

    /// Reports this field as not simulated, although it has been looked at.
    pub fn ignore(&self) {
        self.node.is_read.set(false);
    }

    /// Lists the outermost fields that were not read, and warns about those that look misspelled.
    pub fn collect_unread(&self, unread: &mut Vec<Note>, misspelled: &mut Vec<Note>) {
        for child in self.children() {
            if child.node.is_read.get() {
                child.collect_unread(unread, misspelled);
            } else {
                let warning = |key: &String| child.error("manifest-misspelled", &[("name", key.clone())]);
                misspelled.extend(child.node.intended_key.get().map(warning));
                unread.push(Note { line: child.line(), text: child.path });
            }
        }
    }

    pub fn text(&self) -> Result<&'a str, Note> {
        self.expect(Shape::Scalar, "manifest-expected-value")?;
        self.node.is_read.set(true);
        Ok(self.node.text.trim())
    }

    pub fn one_of(&self, options: &[&str]) -> Result<&'a str, Note> {
        let text = Some(self.text()?).filter(|text| options.contains(text));
        text.ok_or_else(|| self.error("manifest-expected-option", &[("options", options.join(", "))]))
    }

    pub fn name(&self) -> Result<String, Note> {
        let name = self.text()?;
        let is_valid = (1..=MAX_NAME_CHARS).contains(&name.len())
            && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'))
            && name.trim_matches(['-', '.']) == name;
        if is_valid { Ok(name.to_owned()) } else { Err(self.error("manifest-expected-name", &[])) }
    }

    pub fn integer(&self, min: u32, max: u32) -> Result<u32, Note> {
        let text = self.text()?;
        let number = text
            .strip_suffix(".0")
            .unwrap_or(text)
            .parse()
            .ok()
            .filter(|number| (min..=max).contains(number));
        number.ok_or_else(|| {
            self.error("manifest-expected-integer", &[("min", min.to_string()), ("max", max.to_string())])
        })
    }

    /// Reads any non-negative number that fits the API's `int32`.
    pub fn count(&self) -> Result<u32, Note> {
        self.integer(0, i32::MAX as u32)
    }

    pub fn seconds(&self) -> Result<Nanos, Note> {
        Ok(Nanos::from(self.count()?) * SECOND)
    }

    /// Reads a number of pods, such as `2` or `25%`.
    pub fn amount(&self) -> Result<Amount, Note> {
        let text = self.text()?;
        let number = |text: &str| text.parse().ok().filter(|number| *number <= MAX_REPLICAS);
        let amount = match text.strip_suffix('%') {
            Some(percent) => number(percent).map(Amount::Percent),
            None => number(text).map(Amount::Pods),
        };
        amount.ok_or_else(|| self.error("manifest-expected-amount", &[]))
    }

    /// Reads a quantity such as `250m`, `0.5`, `128Mi` or `129e6`, in cores or bytes.
    pub fn quantity(&self) -> Result<f64, Note> {
        let text = self.text()?;
        let scaled = |(suffix, factor): &(&str, f64)| {
            let number = text.strip_suffix(suffix)?;
            let leading_zero = if number.starts_with('.') { "0" } else { "" };
            Some(parse_number(&format!("{leading_zero}{number}"))? * factor)
        };
        let quantity = QUANTITY_SUFFIXES.iter().find_map(scaled).filter(|quantity| *quantity >= 0.0);
        quantity.ok_or_else(|| self.error("manifest-expected-quantity", &[]))
    }

    /// Reads labels and sorts them, so that reordering them does not start a rollout.
    pub fn labels(&self) -> Result<Labels, Note> {
        self.expect(Shape::Map, "manifest-expected-map")?;
        let mut labels = Labels::new();
        for label in self.children() {
            labels.push((label.node.key.clone(), label.text()?.to_owned()));
        }
        labels.sort_unstable();
        Ok(labels)
    }
}
