//! The glossary's terms, parsed from `static/glossary.json`. The glossary page and tooltips both use them.

use serde::Deserialize;

use super::search::{Concept, Document};
use super::words::tokenize;

/// A glossary entry. The field names are the keys of the JSON file.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// The id used in URLs and `data-term` attributes, such as `fencing-token`.
    pub id: String,
    pub term: String,
    /// A definition of one to three sentences.
    pub text: String,
    /// Synonyms, which are displayed with the definition.
    #[serde(default)]
    pub also: Vec<String>,
    /// Additional search keywords, which are not displayed.
    #[serde(default)]
    pub find: Vec<String>,
    /// The ids of gallery scenarios that illustrate the term, best first.
    #[serde(default)]
    pub scenes: Vec<String>,
    /// A citation. Empty if the term is common knowledge.
    #[serde(default)]
    pub source: String,
}

impl Term {
    /// Builds the document for searching the glossary.
    pub fn to_document(&self) -> Document {
        // The id has a prefix, because a concept's examples are scenarios, and some have the id of a term.
        let mut document =
            Document::new(&format!("glossary/{}", self.id), &[(8, &self.term), (1, &self.text)]);
        self.also.iter().for_each(|name| document.add_field(7, name));
        self.find.iter().for_each(|name| document.add_field(5, name));
        document
    }

    /// Builds the synonym group that every search uses.
    pub fn to_concept(&self) -> Concept {
        let names = || [&self.term].into_iter().chain(&self.also).chain(&self.find);
        // Also accept names written as one word, such as "splitbrain" and "hotkey".
        let joined_names = names()
            .filter(|name| name.contains([' ', '-']))
            .map(|name| tokenize(&name.replace([' ', '-'], "")));
        Concept {
            names: names().map(|name| tokenize(name)).chain(joined_names).collect(),
            term_count: 1 + self.also.len(),
            document_ids: self.scenes.clone(),
        }
    }
}

/// Finds the term whose name or synonym is the whole query.
pub fn find_by_name<'a>(terms: &'a [Term], query: &str) -> Option<&'a Term> {
    let query = tokenize(query);
    let equals_query = |name: &String| tokenize(name) == query;
    let is_match = |term: &&Term| equals_query(&term.term) || term.also.iter().any(equals_query);
    terms.iter().find(is_match).filter(|_| !query.is_empty())
}

/// Parses a glossary file, whose terms are in alphabetical order. Returns no terms if it is malformed.
pub fn parse(text: &str) -> Vec<Term> {
    serde_json::from_str(text).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use netsplit_lab::gallery;

    use super::*;

    fn english_terms() -> Vec<Term> {
        serde_json::from_str(include_str!("../../../../static/glossary.json")).expect("a glossary")
    }

    #[test]
    fn every_term_is_short_and_shows_scenarios_that_exist() {
        let terms = english_terms();
        assert!(terms.len() >= 80);
        let mut names: Vec<String> = Vec::new();
        for term in &terms {
            assert!((20..=320).contains(&term.text.chars().count()), "{}: {}", term.id, term.text);
            assert!(term.text.ends_with('.'), "{}", term.id);
            let is_id_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
            assert!(term.id.chars().all(is_id_char), "{}", term.id);
            for scenario_id in &term.scenes {
                assert!(gallery().iter().any(|entry| entry.id == *scenario_id), "{}: {scenario_id}", term.id);
            }
            names.push(term.term.to_lowercase());
        }
        assert!(names.is_sorted(), "terms must be in alphabetical order");
        names.dedup();
        assert_eq!(names.len(), terms.len());
    }
}
