//! The states, facts and values that a node can show, in English.

use netsplit_protocols::parts::names::Naming;
use netsplit_protocols::registry;

use crate::i18n::text;
use crate::run::design::algorithm_at;
use crate::run::experiment::Experiment;

/// The names that a node's system declares.
pub(super) struct Vocabulary {
    /// The values of the fact `state`.
    pub states: Vec<String>,
    /// The labels of facts.
    pub facts: Vec<String>,
    /// The texts in captions and in the values of facts.
    values: Vec<&'static str>,
    /// Earlier wordings of states, labels and captions, which still match but are never suggested.
    pub former: Vec<String>,
}

impl Vocabulary {
    pub(super) fn new(experiment: &Experiment, node: &str) -> Self {
        // A node of a part can also belong to the run's own system, as a worker node that runs a service does.
        let systems =
            [experiment.instance().algorithm(), algorithm_at(experiment, node)].map(registry::vocabulary);
        let states = || systems.iter().flat_map(|system| system.states());
        let facts = || systems.iter().flat_map(|system| system.facts());
        let values = || systems.iter().flat_map(|system| system.values());
        Self {
            states: english_names(states().chain(["crashed"]).collect()),
            facts: english_names(facts().chain(["state", "caption"]).collect()),
            values: states().chain(values()).map(text::english_template).collect(),
            former: states().chain(facts()).chain(values()).filter_map(text::former_label).collect(),
        }
    }

    /// Whether a fact could have this value, because the system declares each of its words. Numbers, names such as
    /// `n3` and readable values are ignored.
    pub(super) fn may_contain(&self, value: &str) -> bool {
        words(value).filter(|word| !Naming::is_value_word(word)).all(|word| {
            self.values
                .iter()
                .copied()
                .chain(self.former.iter().map(String::as_str))
                .any(|text| words(text).any(|other| other == word))
        })
    }
}

/// Translates `ids`, and sorts the result without duplicates.
fn english_names(ids: Vec<&str>) -> Vec<String> {
    let mut names: Vec<String> = ids.into_iter().map(text::english_label).collect();
    names.sort_unstable();
    names.dedup();
    names
}

/// The purely alphabetic words of at least three letters.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric())
        .filter(|word| word.len() > 2 && word.chars().all(char::is_alphabetic))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::catalog::declarations::catalog;
    use crate::catalog::gallery::gallery;
    use crate::present::breakpoint_choices::fact_choices;
    use crate::present::frame::FactFrame;
    use crate::run::experiment::Options;

    /// The number of times that the test looks at the nodes of each run.
    const LOOKS: u64 = 20;
    /// Large clusters repeat their first nodes.
    const MAX_NODES: usize = 40;

    #[test]
    fn systems_declare_everything_that_their_nodes_show() {
        let mut undeclared = BTreeSet::new();
        for entry in netsplit_testkit::sample(gallery()) {
            let scenario = netsplit_scenario::read(entry.json, catalog()).expect("valid");
            let mut experiment = Experiment::open_with(&scenario, Options::LIGHTWEIGHT).expect("it runs");
            // A scenario chooses its own keys, values and names.
            let script = netsplit_scenario::to_value(&scenario.operations).to_string();
            // The caption of a CRDT is the data that its clients have generated.
            let shows_client_data = entry.algorithm.starts_with("crdt");
            for look in 1..=LOOKS {
                while !experiment.advance(experiment.duration() / LOOKS * look, u64::MAX).done {}
                for node in experiment.instance().nodes().take(MAX_NODES) {
                    let name = experiment.node_name(node);
                    let vocabulary = Vocabulary::new(&experiment, &name);
                    let system = algorithm_at(&experiment, &name).id;
                    for FactFrame { label: fact, value } in fact_choices(&experiment, node) {
                        if !vocabulary.facts.contains(&fact) {
                            undeclared.insert(format!("{system}: the fact {fact:?}"));
                        }
                        if fact == "state" && !vocabulary.states.contains(&value) {
                            undeclared.insert(format!("{system}: the state {value:?}"));
                        }
                        let is_unknown =
                            |word: &&str| !vocabulary.may_contain(word) && !script.contains(word);
                        for word in words(&value)
                            .filter(|word| fact != "state" && !shows_client_data && is_unknown(word))
                        {
                            undeclared.insert(format!("{system}: the word {word:?} in {fact:?}"));
                        }
                    }
                }
            }
        }
        assert!(undeclared.is_empty(), "add these to their system's VOCABULARY: {undeclared:#?}");
    }
}
