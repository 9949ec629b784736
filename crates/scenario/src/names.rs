//! The names by which documents refer to nodes (`n1`), links (`n1>n2`) and messages (`n1>n2@12.5`).

use crate::code::FIRST_SERVER;
use crate::limits;
use crate::record::{impl_serde, impl_string_field};
use std::fmt;
use std::str::FromStr;

/// Describes the syntax of a link name in error messages.
pub(crate) const LINK_ACCEPTED: &str =
    "a link such as \"n1>n2\" (one direction) or \"n1<>n2\" (both directions)";
/// Describes the syntax of a message name in error messages.
pub(crate) const MESSAGE_ACCEPTED: &str = "a message such as \"n1>n2@12.480123456\" (sender, receiver, time in seconds); add \"/1\" for the second message sent at that \
     time, or \"+1\" for a duplicate";

/// The number of added nodes that an error message lists.
const MAX_LISTED_ADDED_NODES: usize = 16;

/// Splits a node name into its prefix and its 1-based index: `n12` becomes `("n", 12)`. Returns `None` if the
/// name is malformed.
pub fn split_node(name: &str) -> Option<(&str, u32)> {
    let digits_start = name.find(|c: char| !c.is_ascii_alphabetic())?;
    let (prefix, digits) = name.split_at(digits_start);
    if prefix.is_empty() || digits.starts_with('0') || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    digits.parse().ok().map(|index| (prefix, index))
}

/// The node names that are valid in a scenario, such as `n1` to `n5`, `c1` to `c3`, and those added by
/// actions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeNames {
    /// The initial nodes, as `(name prefix, count)`.
    pub ranges: Vec<(String, u32)>,
    /// The nodes that actions add during the run.
    pub added: NameSet,
}

impl NodeNames {
    /// Returns whether the node exists at any point in the run.
    pub fn contains(&self, name: &str) -> bool {
        self.is_initial(name) || self.added.contains(name)
    }

    /// Returns whether the node exists at the start of the run.
    pub(crate) fn is_initial(&self, name: &str) -> bool {
        split_node(name).is_some_and(|(prefix, index)| {
            self.ranges.iter().any(|(range_prefix, count)| range_prefix == prefix && index <= *count)
        })
    }

    /// Suggests an existing name for a mistyped one. Only capitalization and a twin's prime are corrected.
    pub(crate) fn nearest(&self, name: &str) -> Option<String> {
        let lower = name.to_ascii_lowercase();
        let lower = lower.strip_suffix('′').map(crate::twins::twin_name).unwrap_or(lower);
        self.contains(&lower).then_some(lower)
    }

    /// Returns the number of the first node with this prefix: 1, unless there is a node 0.
    pub(crate) fn first_index(&self, prefix: &str) -> u32 {
        if self.added.contains(&format!("{prefix}0")) { 0 } else { 1 }
    }

    /// Summarizes the names for an error message, such as `n1 to n5, c1 to c3`.
    pub fn describe(&self) -> String {
        let mut parts: Vec<String> = Vec::new();
        for (prefix, count) in &self.ranges {
            let first = self.first_index(prefix);
            match count.checked_sub(first) {
                None => {}
                Some(0) => parts.push(format!("{prefix}{first}")),
                Some(_) => parts.push(format!("{prefix}{first} to {prefix}{count}")),
            }
        }
        parts.extend(
            self.added.iter().filter(|name| *name != FIRST_SERVER).take(MAX_LISTED_ADDED_NODES).cloned(),
        );
        if self.added.iter().len() > MAX_LISTED_ADDED_NODES {
            parts.push("…".to_owned());
        }
        if parts.is_empty() { "a node, but the scenario has none".to_owned() } else { parts.join(", ") }
    }
}

/// The error from parsing an invalid link or message name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotAName(&'static str);

impl fmt::Display for NotAName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "not {}", self.0)
    }
}

impl std::error::Error for NotAName {}

/// Returns whether `text` can name a part of a design, or a machine.
pub(crate) fn is_part_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_lowercase())
        // Otherwise the link `shop->db` would start at a part named `shop-`.
        && !text.ends_with('-')
        && text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_' | b'-'))
}

/// Removes the part's name from a design's `db.n1`. Any other text is returned as it is.
fn without_part(text: &str) -> &str {
    text.split_once('.').filter(|(part, _)| is_part_name(part)).map_or(text, |(_, node)| node)
}

fn is_node_name(text: &str) -> bool {
    text == FIRST_SERVER
        || text.len() <= limits::NAME_CHARS
            && split_node(without_part(crate::twins::identity(text))).is_some()
}

/// A link between two nodes: `n1>n2` for one direction, or `n1<>n2` for both. In a design, an end can also
/// be a part or a machine, as in `shop>db`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkName {
    pub from: String,
    pub to: String,
    /// Whether the name covers both directions.
    pub both: bool,
}

impl fmt::Display for LinkName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.from, if self.both { "<>" } else { ">" }, self.to)
    }
}

impl FromStr for LinkName {
    type Err = NotAName;

    fn from_str(text: &str) -> Result<Self, NotAName> {
        let error = NotAName(LINK_ACCEPTED);
        let (from, to) = text.split_once('>').ok_or(error)?;
        let (from, both) = from.strip_suffix('<').map_or((from, false), |from| (from, true));
        let is_endpoint = |name: &str| {
            let is_short = name.len() <= limits::NAME_CHARS;
            is_node_name(name) || is_short && (is_part_name(name) || without_part(name) == crate::LEADER)
        };
        if !is_endpoint(from) || !is_endpoint(to) || from == to {
            return Err(error);
        }
        Ok(Self { from: from.to_owned(), to: to.to_owned(), both })
    }
}

/// Identifies a message by sender, receiver and send time in seconds, such as `n1>n2@12.480123456`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MessageName {
    pub from: String,
    pub to: String,
    /// The send time in nanoseconds.
    pub at: u64,
    /// The 0-based index among messages with the same sender, receiver and time. The suffix `/1` is the
    /// second.
    pub nth: u32,
    /// The index among duplicates made by the network. The original is 0, and the suffix `+1` is the first
    /// duplicate.
    pub copy: u32,
}

impl fmt::Display for MessageName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (seconds, nanos) = (self.at / 1_000_000_000, self.at % 1_000_000_000);
        write!(f, "{}>{}@{seconds}", self.from, self.to)?;
        if nanos != 0 {
            write!(f, ".{}", format!("{nanos:09}").trim_end_matches('0'))?;
        }
        if self.nth != 0 {
            write!(f, "/{}", self.nth)?;
        }
        if self.copy != 0 {
            write!(f, "+{}", self.copy)?;
        }
        Ok(())
    }
}

impl FromStr for MessageName {
    type Err = NotAName;

    fn from_str(text: &str) -> Result<Self, NotAName> {
        let error = NotAName(MESSAGE_ACCEPTED);
        let parse_u64 = |text: &str| -> Result<u64, NotAName> {
            let all_digits = !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
            if all_digits { text.parse().map_err(|_| error) } else { Err(error) }
        };
        let parse_u32 = |text: &str| parse_u64(text).and_then(|n| u32::try_from(n).map_err(|_| error));
        let (link, time) = text.split_once('@').ok_or(error)?;
        let (from, to) = link.split_once('>').ok_or(error)?;
        if !is_node_name(from) || !is_node_name(to) {
            return Err(error);
        }
        let (time, copy) = match time.split_once('+') {
            Some((time, copy)) => (time, parse_u32(copy)?),
            None => (time, 0),
        };
        let (time, nth) = match time.split_once('/') {
            Some((time, nth)) => (time, parse_u32(nth)?),
            None => (time, 0),
        };
        let (seconds, fraction) = time.split_once('.').unwrap_or((time, "0"));
        if fraction.len() > 9 {
            return Err(error);
        }
        // Pad the fraction to nine digits.
        let nanos = (fraction.len()..9).fold(parse_u64(fraction)?, |nanos, _| nanos * 10);
        let at = parse_u64(seconds)?
            .checked_mul(1_000_000_000)
            .and_then(|whole_nanos| whole_nanos.checked_add(nanos))
            .ok_or(error)?;
        Ok(Self { from: from.to_owned(), to: to.to_owned(), at, nth, copy })
    }
}

impl_string_field!(LinkName, MessageName);
impl_serde!(LinkName, MessageName);

/// A sorted set of names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NameSet(Vec<String>);

impl NameSet {
    /// Adds a name, and returns whether it was new.
    pub fn insert(&mut self, name: &str) -> bool {
        match self.0.binary_search_by(|other| other.as_str().cmp(name)) {
            Ok(_) => false,
            Err(index) => {
                self.0.insert(index, name.to_owned());
                true
            }
        }
    }

    pub fn contains(&self, name: &str) -> bool {
        self.0.binary_search_by(|other| other.as_str().cmp(name)).is_ok()
    }

    /// Iterates over the names in sorted order.
    pub fn iter(&self) -> std::slice::Iter<'_, String> {
        self.0.iter()
    }
}

impl FromIterator<String> for NameSet {
    fn from_iter<I: IntoIterator<Item = String>>(names: I) -> Self {
        let mut set = Self::default();
        for name in names {
            set.insert(&name);
        }
        set
    }
}
