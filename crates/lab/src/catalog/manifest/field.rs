//! Typed access to the fields of a manifest, which remembers the fields that were read.

use std::cell::RefCell;

use netsplit_protocols::systems::kubernetes::spec::{Amount, Labels};
use netsplit_scenario::json::parse_number;
use netsplit_scenario::validate::nearest;
use netsplit_sim::time::{Nanos, SECOND};

use super::Note;
use super::ignored::is_default;
use super::yaml::{Node, Shape};

const MAX_NAME_CHARS: usize = 253;
const MAX_EXCERPT_CHARS: usize = 60;
pub(super) const MEBIBYTE: f64 = 1_048_576.0;
/// Real fields that resemble a simulated one.
const SIMILAR_FIELDS: [&str; 1] = ["nodeAffinity"];
const QUANTITY_SUFFIXES: [(&str, f64); 16] = [
    ("Ki", 1024.0),
    ("Mi", MEBIBYTE),
    ("Gi", 1024.0 * MEBIBYTE),
    ("Ti", MEBIBYTE * MEBIBYTE),
    ("Pi", 1024.0 * MEBIBYTE * MEBIBYTE),
    ("Ei", MEBIBYTE * MEBIBYTE * MEBIBYTE),
    ("n", 1e-9),
    ("u", 1e-6),
    ("m", 1e-3),
    ("k", 1e3),
    ("M", 1e6),
    ("G", 1e9),
    ("T", 1e12),
    ("P", 1e15),
    ("E", 1e18),
    ("", 1.0),
];
/// The booleans of YAML 1.1, which is the version that `kubectl` reads.
const BOOLEANS: [&str; 8] = ["true", "false", "yes", "no", "on", "off", "y", "n"];

/// A Boolean is in lowercase, in capitals or capitalized, so `oN` is a string.
fn is_boolean(text: &str) -> bool {
    BOOLEANS.iter().any(|boolean| {
        boolean.eq_ignore_ascii_case(text)
            && (text[1..] == boolean[1..] || text == boolean.to_ascii_uppercase())
    })
}

/// Parses a quantity such as `250m`, `0.5`, `128Mi` or `129e6`, in cores or bytes.
pub(super) fn parse_quantity(text: &str) -> Option<f64> {
    let scaled = |(suffix, factor): &(&str, f64)| Some(parse_number(text.strip_suffix(suffix)?)? * factor);
    QUANTITY_SUFFIXES.iter().find_map(scaled).filter(|quantity| *quantity >= 0.0)
}

/// Parses an unquoted number of YAML 1.1, which may have underscores and a base, as in `1_000`, `0x1f` and `0644`.
fn parse_yaml_number(text: &str) -> Option<f64> {
    if text.starts_with('_') {
        return None;
    }
    let digits = text.replace('_', "").to_ascii_lowercase();
    let integer =
        |(prefix, radix): (&str, u32)| u64::from_str_radix(digits.strip_prefix(prefix)?, radix).ok();
    let integer = [("0x", 16), ("0b", 2), ("0o", 8), ("0", 8)].into_iter().find_map(integer);
    integer.map(|integer| integer as f64).or_else(|| parse_number(&digits))
}

/// Returns whether `text` is `name`, apart from its case or a typo.
pub(super) fn resembles(text: &str, name: &str) -> bool {
    name.eq_ignore_ascii_case(text)
        || name.len().abs_diff(text.len()) <= 1 && nearest(text, &[name]).is_some()
}

/// A value in a manifest, with its path from the top of the object.
#[derive(Clone)]
pub(super) struct Field<'a> {
    pub node: &'a Node,
    pub path: String,
    /// The errors that the real API would report, but that do not prevent a simulation.
    rejections: &'a RefCell<Vec<Note>>,
}

impl<'a> Field<'a> {
    pub(crate) fn root(node: &'a Node, rejections: &'a RefCell<Vec<Note>>) -> Self {
        Self { node, path: String::new(), rejections }
    }

    pub(crate) fn as_root(&self) -> Self {
        Self::root(self.node, self.rejections)
    }

    /// Runs a check, and returns its errors instead of recording them.
    pub(crate) fn errors_of(&self, check: impl FnOnce()) -> Vec<Note> {
        let recorded = self.rejections.borrow().len();
        check();
        self.rejections.borrow_mut().split_off(recorded)
    }

    /// Records an error that does not prevent a simulation.
    pub(crate) fn record(&self, note: Note) {
        self.rejections.borrow_mut().push(note);
    }

    /// Like [`Self::record`], with an [error](Self::error) about this field.
    pub(crate) fn record_invalid(&self, message_id: &str, args: &[(&str, String)]) {
        self.record(self.error(message_id, args));
    }

    /// Returns a result's value, or [records](Self::record) its error.
    pub(crate) fn ok_or_record<T>(&self, result: Result<T, Note>) -> Option<T> {
        result.map_err(|note| self.record(note)).ok()
    }

    pub(crate) fn line(&self) -> usize {
        self.node.line
    }

    /// Creates an error whose message can use `$field` and `$value`.
    pub(crate) fn error(&self, message_id: &str, args: &[(&str, String)]) -> Note {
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
    pub(crate) fn children(&self) -> Vec<Self> {
        let child = |(index, node): (usize, &'a Node)| match self.node.shape {
            Shape::List => Self { node, path: format!("{}[{index}]", self.path), ..*self },
            _ => Self { node, path: self.path_of(&node.key), ..*self },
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
    pub(crate) fn get(&self, path: &str) -> Result<Option<Self>, Note> {
        let mut field = self.clone();
        for key in path.split('.') {
            field.expect(Shape::Map, "manifest-expected-map")?;
            field.node.is_read.set(true);
            let Some(node) = field.node.child(key) else {
                for similar in field.node.children.iter().filter(|node| resembles(&node.key, key)) {
                    similar.intended_key.get_or_init(|| key.to_owned());
                }
                return Ok(None);
            };
            field = Self { node, path: field.path_of(key), ..*self };
        }
        field.node.is_read.set(true);
        Ok(Some(field))
    }

    fn peek_node(&self, path: &str) -> Option<&'a Node> {
        path.split('.').try_fold(self.node, Node::child)
    }

    /// Like [`Self::get`], but marks nothing as read.
    pub(crate) fn peek(&self, path: &str) -> Option<Self> {
        self.peek_node(path).map(|node| Self { node, path: self.path_of(path), ..*self })
    }

    /// Returns the text at `path`, which is empty if there is none.
    pub(crate) fn peek_text(&self, path: &str) -> &'a str {
        self.peek_node(path).map_or("", |node| node.text.trim())
    }

    /// Returns the items or entries at `path`.
    pub(crate) fn peek_list(&self, path: &str) -> Vec<Self> {
        self.peek(path).map_or_else(Vec::new, |field| field.children())
    }

    /// Like [`Self::text`], but marks nothing as read. It is empty for a list or a map.
    pub(crate) fn value(&self) -> &'a str {
        self.node.text.trim()
    }

    pub(crate) fn is_quoted(&self) -> bool {
        self.node.is_quoted
    }

    /// Returns the value as a number, and marks nothing as read.
    pub(crate) fn number(&self) -> Option<f64> {
        if self.is_quoted() { parse_number(self.value()) } else { parse_yaml_number(self.value()) }
    }

    pub(crate) fn is_negative(&self) -> bool {
        self.number().is_some_and(|number| number < 0.0 && number.fract() == 0.0)
    }

    pub(crate) fn is_number_or_boolean(&self) -> bool {
        let text = self.value();
        !self.is_quoted() && (parse_number(text).is_some() || is_boolean(text))
    }

    pub(crate) fn require(&self, path: &str) -> Result<Self, Note> {
        self.get(path)?.ok_or_else(|| self.missing(path))
    }

    pub(crate) fn missing(&self, path: &str) -> Note {
        Note::new(self.line(), "manifest-missing", &[("field", self.path_of(path))])
    }

    /// Converts the field at `path`, if there is one.
    pub(crate) fn read<T>(
        &self,
        path: &str,
        convert: fn(&Self) -> Result<T, Note>,
    ) -> Result<Option<T>, Note> {
        self.get(path)?.as_ref().map(convert).transpose()
    }

    /// Returns the items of the list at `path`, or none if it is absent.
    pub(crate) fn list(&self, path: &str) -> Result<Vec<Self>, Note> {
        let Some(list) = self.get(path)? else { return Ok(Vec::new()) };
        list.expect(Shape::List, "manifest-expected-list")?;
        Ok(list.children())
    }

    /// Reports this field as not simulated, although it has been looked at.
    pub(crate) fn mark_not_simulated(&self) {
        self.node.is_read.set(false);
    }

    /// Marks the field at `path` and everything in it as read.
    pub(crate) fn mark_read(&self, path: &str) {
        fn mark(node: &Node) {
            node.is_read.set(true);
            node.children.iter().for_each(mark);
        }
        if let Ok(Some(field)) = self.get(path) {
            mark(field.node);
        }
    }

    /// Lists the outermost fields that were not read, and warns about keys that are repeated or look misspelled.
    pub(crate) fn collect_unread(&self, unread: &mut Vec<Self>, warnings: &mut Vec<Note>) {
        for child in self.children() {
            if child.node.repeats_key && !self.path.is_empty() {
                warnings.push(child.error("manifest-repeated", &[("name", child.path.clone())]));
            }
            if child.node.is_read.get() {
                child.collect_unread(unread, warnings);
            } else if !is_default(child.node) {
                if let Some(key) = child.node.intended_key.get()
                    && !SIMILAR_FIELDS.contains(&&*child.node.key)
                {
                    warnings.push(child.error("manifest-misspelled", &[("name", key.clone())]));
                }
                unread.push(child);
            }
        }
    }

    pub(crate) fn text(&self) -> Result<&'a str, Note> {
        self.expect(Shape::Scalar, "manifest-expected-value")?;
        self.node.is_read.set(true);
        Ok(self.node.text.trim())
    }

    pub(crate) fn one_of(&self, options: &[&str]) -> Result<&'a str, Note> {
        let text = Some(self.text()?).filter(|text| options.contains(text));
        text.ok_or_else(|| self.error("manifest-expected-option", &[("options", options.join(", "))]))
    }

    pub(crate) fn name(&self) -> Result<String, Note> {
        self.parse_name(self.text()?)
    }

    /// Reads a name of which the API requires only that it can be a segment of a URL's path.
    pub(crate) fn path_segment(&self) -> Result<String, Note> {
        let name = self.text()?;
        let is_valid =
            name.len() <= MAX_NAME_CHARS && !["", ".", ".."].contains(&name) && !name.contains(['/', '%']);
        if is_valid { Ok(name.to_owned()) } else { self.name() }
    }

    /// Like [`Self::name`], for a part of this field's text.
    pub(crate) fn parse_name(&self, name: &str) -> Result<String, Note> {
        let is_valid = (1..=MAX_NAME_CHARS).contains(&name.len())
            && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'))
            && name.trim_matches(['-', '.']) == name;
        if is_valid { Ok(name.to_owned()) } else { Err(self.error("manifest-expected-name", &[])) }
    }

    pub(crate) fn integer(&self, min: u32, max: u32) -> Result<u32, Note> {
        self.text()?;
        self.parse_integer(min, max)
    }

    /// Like [`Self::integer`], but marks nothing as read.
    pub(crate) fn parse_integer(&self, min: u32, max: u32) -> Result<u32, Note> {
        let is_valid =
            |number: &f64| number.fract() == 0.0 && (f64::from(min)..=f64::from(max)).contains(number);
        let number = self.number().filter(is_valid).map(|number| number as u32);
        number.ok_or_else(|| {
            self.error("manifest-expected-integer", &[("min", min.to_string()), ("max", max.to_string())])
        })
    }

    /// Reads any non-negative number that fits the API's `int32`.
    pub(crate) fn count(&self) -> Result<u32, Note> {
        self.integer(0, i32::MAX as u32)
    }

    pub(crate) fn seconds(&self) -> Result<Nanos, Note> {
        // Some durations are 64-bit numbers, and any of those beyond 68 years is as good as forever.
        let is_huge =
            self.number().is_some_and(|seconds| seconds.fract() == 0.0 && seconds > f64::from(i32::MAX));
        Ok(Nanos::from(if is_huge { i32::MAX as u32 } else { self.count()? }) * SECOND)
    }

    /// Reads a number of pods, such as `2` or `25%`.
    pub(crate) fn amount(&self) -> Result<Amount, Note> {
        let text = self.text()?;
        let amount = match text.strip_suffix('%') {
            Some(percent) => percent
                .parse::<u64>()
                .ok()
                .map(|percent| Amount::Percent(percent.min(i32::MAX as u64) as u32)),
            None => self.count().ok().map(Amount::Pods),
        };
        amount.ok_or_else(|| self.error("manifest-expected-amount", &[]))
    }

    /// Like [`Self::amount`], for a share of the pods that cannot exceed 100%.
    pub(crate) fn share(&self) -> Result<Amount, Note> {
        let amount = self.amount()?;
        if matches!(amount, Amount::Percent(101..)) {
            self.record_invalid("manifest-above-limit", &[("limit", "100%".to_owned())]);
        }
        Ok(amount)
    }

    pub(crate) fn quantity(&self) -> Result<f64, Note> {
        self.text()?;
        self.parse_quantity()
    }

    /// Like [`Self::quantity`], but marks nothing as read.
    pub(crate) fn parse_quantity(&self) -> Result<f64, Note> {
        let number = self.number().filter(|number| *number >= 0.0);
        number
            .or_else(|| parse_quantity(self.value()))
            .or(self.lacks_digits().then_some(0.0))
            .ok_or_else(|| self.error("manifest-expected-quantity", &[]))
    }

    /// Returns whether this is a quantity without a number, as a template leaves `{{ .size }}Mi` if the value is
    /// empty. `ParseQuantity` in Kubernetes' `apimachinery/pkg/api/resource/quantity.go` reads that as 0, except with
    /// the two largest binary suffixes.
    pub(crate) fn lacks_digits(&self) -> bool {
        let text = self.value();
        let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
        let suffix = unsigned.strip_prefix('.').unwrap_or(unsigned);
        let is_exponent =
            suffix.strip_prefix(['e', 'E']).is_some_and(|power| matches!(power.parse::<i32>(), Ok(-9..)));
        let is_unit =
            QUANTITY_SUFFIXES.iter().any(|(unit, _)| *unit == suffix) && !["Pi", "Ei"].contains(&suffix);
        !text.is_empty() && !self.is_number_or_boolean() && (is_exponent || is_unit)
    }

    /// Reads labels and sorts them, so that reordering them does not start a rollout.
    pub(crate) fn labels(&self) -> Result<Labels, Note> {
        self.expect(Shape::Map, "manifest-expected-map")?;
        let mut labels = Labels::new();
        for label in self.children() {
            labels.push((label.node.key.clone(), label.text()?.to_owned()));
        }
        labels.sort_unstable();
        Ok(labels)
    }
}
