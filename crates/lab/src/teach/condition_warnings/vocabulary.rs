//! The states, facts and words that a system's nodes can show, as far as its source code tells.

use netsplit_protocols::registry::{self, Algorithm};

use crate::i18n::text;

/// The output of `netsplit_words::literals`.
const LITERALS: &str = include_str!(concat!(env!("OUT_DIR"), "/literals.txt"));

/// A superset of the names that one system can show.
pub(super) struct Vocabulary {
    /// The values of the fact `state`.
    pub states: Vec<String>,
    /// The labels of facts. Many reach their fact through a variable, so every message but states and phrases counts.
    pub facts: Vec<String>,
    /// Every text in the system's code, in English.
    texts: Vec<String>,
}

impl Vocabulary {
    pub(super) fn new(algorithm: &Algorithm) -> Self {
        let folder = registry::folder(algorithm.pattern.id, algorithm.id);
        let line = LITERALS.lines().find(|line| line.split('\t').next() == folder).unwrap_or_default();
        let literals = || line.split('\t').skip(1);
        let english = |fixed: &[&str], ids: &mut dyn Iterator<Item = &str>| {
            let mut all: Vec<String> = fixed.iter().map(|text| (*text).to_owned()).collect();
            all.extend(ids.map(text::english_label));
            all.sort_unstable();
            all.dedup();
            all
        };
        let is_message = |id: &&str| {
            !id.starts_with("role-") && !id.starts_with(text::PHRASE_PREFIX) && text::has_message(id)
        };
        let mut labels =
            literals().filter_map(|id| id.strip_prefix('!')).chain(literals().filter(is_message));
        Self {
            states: english(&["crashed"], &mut literals().filter(|id| id.starts_with("role-"))),
            facts: english(&["state", "caption"], &mut labels),
            texts: english(&[], &mut literals()),
        }
    }

    /// Whether a fact may have this value: each of its words occurs in the system. Numbers and names such as `n3` always pass.
    pub(super) fn has_words(&self, value: &str) -> bool {
        fn words(text: &str) -> impl Iterator<Item = &str> {
            text.split(|c: char| !c.is_alphanumeric())
                .filter(|word| word.len() > 2 && word.chars().all(char::is_alphabetic))
        }
        words(value).all(|word| self.texts.iter().any(|text| words(text).any(|known| known == word)))
    }
}
