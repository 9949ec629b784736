//! The terms of the glossary, from `static/glossary.json`: the one place where a term is explained.

use serde::Deserialize;

use super::search::{Concept, Document, tokenize};

/// A term.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Term {
    /// What addresses and the page call it ("fencing-token").
    pub id: String,
    /// The term.
    pub term: String,
    /// One or two sentences that need no other term.
    pub text: String,
    /// Its other names.
    #[serde(default)]
    pub also: Vec<String>,
    /// What people look for when they mean it, and what is no name of it.
    #[serde(default)]
    pub find: Vec<String>,
    /// Scenarios of the gallery that show it, best first.
    #[serde(default)]
    pub scenes: Vec<String>,
    /// Where it comes from, where that is no common knowledge.
    #[serde(default)]
    pub source: String,
}

impl Term {
    /// What finds it in the glossary.
    pub fn to_document(&self) -> Document {
        let many = |texts: &[String]| texts.iter().flat_map(|text| tokenize(text)).collect();
        let fields = vec![
            (8, tokenize(&self.term)),
            (6, many(&self.also)),
            (4, many(&self.find)),
            (1, tokenize(&self.text)),
        ];
        Document { id: self.id.clone(), fields }
    }

    /// What it is called, for finding scenarios that show it.
    pub fn to_concept(&self) -> Concept {
        let names = || [&self.term].into_iter().chain(&self.also).chain(&self.find);
        // "Splitbrain", "hotkey".
        let joined = names()
            .filter(|name| name.contains([' ', '-']))
            .map(|name| tokenize(&name.replace([' ', '-'], "")));
        Concept {
            names: names().map(|name| tokenize(name)).chain(joined).collect(),
            document_ids: self.scenes.clone(),
        }
    }
}

/// The term that these words name, if they name just one thing.
pub fn find_by_name<'a>(terms: &'a [Term], asked: &str) -> Option<&'a Term> {
    let asked = tokenize(asked);
    let is = |name: &String| tokenize(name) == asked;
    let called = |term: &&Term| is(&term.term) || term.also.iter().any(is);
    terms.iter().find(called).filter(|_| !asked.is_empty())
}

/// The terms that a glossary file has, in the order of the alphabet; none where it is none.
pub fn parse(text: &str) -> Vec<Term> {
    serde_json::from_str(text).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use netsplit_lab::gallery;

    use super::*;

    fn all() -> Vec<Term> {
        serde_json::from_str(include_str!("../../../static/glossary.json")).expect("a glossary")
    }

    #[test]
    fn every_term_is_short_and_shows_scenarios_that_exist() {
        let terms = all();
        assert!(terms.len() >= 80);
        let mut names: Vec<String> = Vec::new();
        for term in &terms {
            assert!((20..=240).contains(&term.text.chars().count()), "{}: {}", term.id, term.text);
            assert!(term.text.ends_with('.'), "{}", term.id);
            let id = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
            assert!(term.id.chars().all(id), "{}", term.id);
            for scenario_id in &term.scenes {
                assert!(gallery().iter().any(|entry| entry.id == *scenario_id), "{}: {scenario_id}", term.id);
            }
            names.push(term.term.to_lowercase());
        }
        assert!(names.is_sorted(), "by the alphabet");
        names.dedup();
        assert_eq!(names.len(), terms.len());
    }
}
