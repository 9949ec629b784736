//! Abbreviations, related words and topics that are not covered, parsed from `vocabulary.txt`.

use std::sync::OnceLock;

use super::words::{Word, phrase_position, tokenize};

/// The search keywords that the glossary does not have.
#[derive(Default)]
pub struct Vocabulary {
    /// Pairs of a phrase and the phrase that replaces it in a query.
    aliases: Vec<(Vec<Word>, Vec<Word>)>,
    /// Groups of words that stand for each other, such as "crash" and "failure".
    pub related: Vec<Vec<Vec<Word>>>,
    /// Words that add nothing to a query, such as "protocol" in "gossip protocol".
    general_words: Vec<Word>,
    uncovered_topics: Vec<Vec<Word>>,
}

impl Vocabulary {
    pub fn get() -> &'static Self {
        static VOCABULARY: OnceLock<Vocabulary> = OnceLock::new();
        VOCABULARY.get_or_init(|| Self::parse(include_str!("vocabulary.txt")))
    }

    fn parse(text: &str) -> Self {
        let phrases = |list: &str| list.split(',').map(tokenize).collect::<Vec<_>>();
        let mut vocabulary = Self::default();
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            if let Some(list) = line.strip_prefix('~') {
                vocabulary.related.push(phrases(list));
            } else if let Some(list) = line.strip_prefix('-') {
                vocabulary.general_words.extend(tokenize(list));
            } else if let Some(list) = line.strip_prefix('!') {
                vocabulary.uncovered_topics.extend(phrases(list));
            } else if let Some((list, replacement)) = line.split_once('=') {
                let aliases = phrases(list).into_iter().map(|alias| (alias, tokenize(replacement)));
                vocabulary.aliases.extend(aliases);
            }
        }
        vocabulary
    }

    /// Replaces abbreviations and other names with the ones that netsplit uses, and drops general words.
    pub fn rewrite(&self, query: &mut Vec<Word>) {
        for (alias, replacement) in &self.aliases {
            if let Some(start) = phrase_position(query, alias) {
                query.splice(start..start + alias.len(), replacement.iter().cloned());
            }
        }
        if query.iter().any(|word| !self.general_words.contains(word)) {
            query.retain(|word| !self.general_words.contains(word));
        }
    }

    pub fn names_uncovered_topic(&self, query: &[Word]) -> bool {
        self.uncovered_topics.iter().any(|topic| phrase_position(query, topic).is_some())
    }
}
