//! The names that a system's nodes can show.

/// The states, facts and values that a system's nodes can show, with which the lab finds misspelled conditions.
///
/// Each list is separated by spaces. An entry is a message id, or else a word that is shown as it is. The vocabulary is not
/// one of the [`Capabilities`](super::Capabilities), because the page would then have to download it.
#[derive(Clone, Copy, Debug)]
pub struct Vocabulary {
    included: &'static [&'static Self],
    states: &'static str,
    facts: &'static str,
    values: &'static str,
}

impl Vocabulary {
    /// A vocabulary without any names.
    pub const EMPTY: Self = Self { included: &[], states: "", facts: "", values: "" };

    /// The vocabulary of [`crate::client::Client`].
    pub const CLIENT: Self = Self::EMPTY
        .with_states("role-client")
        .with_facts("client-answered client-failed client-in-flight client-session client-unknown");

    /// The vocabulary of [`crate::raft::views::node_view`].
    pub const RAFT: Self = Self::EMPTY
        .with_states("role-candidate role-follower role-leader role-observer role-pre-candidate")
        .with_facts(
            "committed configuration entries entries-given-up leader on-disk-up-to snapshot-up-to \
             voted-for votes",
        )
        .with_values(
            "phrase-joint-configuration phrase-nobody phrase-part-of-total phrase-term phrase-unknown",
        );

    /// The vocabulary of [`crate::paxos::views::log_view`].
    pub const PAXOS: Self = Self::EMPTY
        .with_states("role-acceptor role-leader role-proposer")
        .with_facts("paxos-decided paxos-order-lost paxos-promised paxos-refused-writes")
        .with_values("phrase-ballot phrase-no-ballot phrase-none phrase-part-of-total");

    /// Adds the vocabularies of shared parts. What those include in turn is left out.
    #[must_use]
    pub const fn including(self, included: &'static [&'static Self]) -> Self {
        Self { included, ..self }
    }

    #[must_use]
    pub const fn with_states(self, states: &'static str) -> Self {
        Self { states, ..self }
    }

    #[must_use]
    pub const fn with_facts(self, facts: &'static str) -> Self {
        Self { facts, ..self }
    }

    #[must_use]
    pub const fn with_values(self, values: &'static str) -> Self {
        Self { values, ..self }
    }

    /// Iterates over the values of [`NodeView::role`](netsplit_sim::view::NodeView::role).
    pub fn states(&self) -> impl Iterator<Item = &'static str> {
        self.entries(|vocabulary| vocabulary.states)
    }

    /// Iterates over the labels of [facts](netsplit_sim::view::Item::Fact).
    pub fn facts(&self) -> impl Iterator<Item = &'static str> {
        self.entries(|vocabulary| vocabulary.facts)
    }

    /// Iterates over the texts in captions and in the values of facts, apart from numbers and names.
    pub fn values(&self) -> impl Iterator<Item = &'static str> {
        self.entries(|vocabulary| vocabulary.values)
    }

    fn entries(&self, list: fn(&Self) -> &'static str) -> impl Iterator<Item = &'static str> {
        self.included
            .iter()
            .copied()
            .chain([self])
            .flat_map(move |vocabulary| list(vocabulary).split_whitespace())
    }
}
