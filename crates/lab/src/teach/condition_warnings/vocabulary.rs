//! Estimates which states, facts and values a system's nodes can display, from the string literals in its
//! source.

use netsplit_protocols::registry::{self, Algorithm};

use crate::i18n::text;

/// Generated at build time by `netsplit_words::literals`. Each line has a system's folder followed by its
/// string literals, separated by tabs. A leading `!` marks the label of a fact.
const LITERALS: &str = include_str!(concat!(env!("OUT_DIR"), "/literals.txt"));

/// A superset of the names that one system can display, in English.
pub(super) struct Vocabulary {
    /// The values of the fact `state`.
    pub states: Vec<String>,
    /// The labels of facts. A label is often passed through a variable, where the scan cannot recognize it,
    /// so this includes every message that is not a state or a phrase.
    pub facts: Vec<String>,
    /// Every string literal in the system's code.
    texts: Vec<String>,
    /// Earlier wordings of states, labels and captions, which still match but are never suggested.
    pub former: Vec<String>,
}

impl Vocabulary {
    pub(super) fn new(algorithm: &Algorithm) -> Self {
        let folder = registry::folder(algorithm.pattern.id, algorithm.id);
        let line = LITERALS.lines().find(|line| line.split('\t').next() == folder).unwrap_or_default();
        let literals = || line.split('\t').skip(1);
        let is_state = |id: &&str| id.starts_with("role-");
        let may_be_label =
            |id: &&str| !is_state(id) && !id.starts_with(text::PHRASE_PREFIX) && text::has_message(id);
        let marked_labels = literals().filter_map(|id| id.strip_prefix('!'));
        Self {
            states: english_names(&["crashed"], &mut literals().filter(is_state)),
            facts: english_names(
                &["state", "caption"],
                &mut marked_labels.chain(literals().filter(may_be_label)),
            ),
            texts: english_names(&[], &mut literals()),
            former: literals().filter_map(|id| text::former_label(id.trim_start_matches('!'))).collect(),
        }
    }

    /// Whether a fact could have this value, because each of its words occurs in the system's code. Numbers
    /// and names such as `n3` are ignored.
    pub(super) fn may_contain(&self, value: &str) -> bool {
        words(value).all(|word| {
            self.texts.iter().chain(&self.former).any(|text| words(text).any(|other| other == word))
        })
    }
}

/// Translates `ids`, adds the names that every system has, and sorts the result without duplicates.
fn english_names(built_in: &[&str], ids: &mut dyn Iterator<Item = &str>) -> Vec<String> {
    let mut names: Vec<String> = built_in.iter().map(|name| (*name).to_owned()).collect();
    names.extend(ids.map(text::english_label));
    names.sort_unstable();
    names.dedup();
    names
}

/// The purely alphabetic words of at least three letters.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric())
        .filter(|word| word.len() > 2 && word.chars().all(char::is_alphabetic))
}
