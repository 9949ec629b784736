//! Links from technical terms to the glossary.

use std::sync::OnceLock;

use netsplit_lab::i18n::text::raw_message;

use super::dom::{Content, El, el, fragment};

/// Builds a link to the entry with this id in `static/glossary.json`.
pub fn term_link(id: &'static str, label: impl Content) -> El {
    el("a").class("term").attr("href", format!("#glossary/{id}")).attr("data-term", id).child(label)
}

/// The terms that are linked automatically in labels and sentences. Each message id is `explained-` plus the
/// glossary id, and the message lists the term's spellings, separated by commas.
const TERMS: [&str; 82] = [
    "explained-acknowledged",
    "explained-acks",
    "explained-anti-entropy",
    "explained-append-entries",
    "explained-backoff",
    "explained-ballot",
    "explained-checkquorum",
    "explained-clock-drift",
    "explained-clock-skew",
    "explained-commit-wait",
    "explained-committed",
    "explained-consistency-level",
    "explained-consistent-hashing",
    "explained-crdt",
    "explained-data-partition",
    "explained-datanode",
    "explained-disk-sync",
    "explained-election-timeout",
    "explained-epoch",
    "explained-eventual-consistency",
    "explained-failover",
    "explained-fencing-token",
    "explained-generation-stamp",
    "explained-gossip",
    "explained-heartbeat",
    "explained-high-watermark",
    "explained-hinted-handoff",
    "explained-hot-key",
    "explained-incarnation",
    "explained-install-snapshot",
    "explained-invariant",
    "explained-isolation-level",
    "explained-isr",
    "explained-lag",
    "explained-last-writer-wins",
    "explained-latency",
    "explained-lease",
    "explained-linearizable",
    "explained-namenode",
    "explained-open-loop",
    "explained-oplog",
    "explained-osd",
    "explained-p99",
    "explained-partition",
    "explained-placement-group",
    "explained-prefetch",
    "explained-prevote",
    "explained-queueing",
    "explained-quorum",
    "explained-quorum-queue",
    "explained-read-concern",
    "explained-read-index",
    "explained-read-repair",
    "explained-replication-factor",
    "explained-request-vote",
    "explained-retry",
    "explained-retry-budget",
    "explained-revision",
    "explained-safe-time",
    "explained-seed",
    "explained-session",
    "explained-shard-key",
    "explained-sloppy-quorum",
    "explained-snapshot",
    "explained-snapshot-isolation",
    "explained-split-brain",
    "explained-stale-read",
    "explained-sticky",
    "explained-tail-latency",
    "explained-term",
    "explained-throughput",
    "explained-timeout",
    "explained-tombstone",
    "explained-truetime",
    "explained-two-choices",
    "explained-violation",
    "explained-virtual-nodes",
    "explained-watch",
    "explained-write-concern",
    "explained-write-skew",
    "explained-znode",
    "explained-zxid",
];

/// Returns every lowercase spelling of every term, paired with the term's glossary id.
fn spellings() -> &'static [(&'static str, &'static str)] {
    static SPELLINGS: OnceLock<Vec<(&str, &str)>> = OnceLock::new();
    SPELLINGS.get_or_init(|| {
        let spellings_of = |message: &&'static str| {
            let id = message.trim_start_matches("explained-");
            raw_message(message).split(", ").map(move |spelling| (spelling, id))
        };
        TERMS.iter().flat_map(spellings_of).collect()
    })
}

/// Renders `text` with its first glossary term as a link.
pub fn link_first_term(text: &str) -> El {
    let Some(TermMatch { start, end, id }) = find_first_term(text) else {
        return fragment().child(text.to_owned());
    };
    let slice = |from: usize, to: usize| text[from..to].to_owned();
    fragment().child(slice(0, start)).child(term_link(id, slice(start, end))).child(slice(end, text.len()))
}

/// Builds a transparent link to lay over a heading that is part of a drawing, if the heading contains a term.
pub fn heading_overlay(heading: &str) -> Option<El> {
    let id = find_first_term(heading)?.id;
    // Assume 6.1 px per character.
    let width_css = format!("width:{}px", heading.chars().count() * 61 / 10);
    let link = el("a").class("term over").attr("href", format!("#glossary/{id}")).attr("data-term", id);
    Some(link.attr("aria-label", heading.to_owned()).attr("data-css", width_css))
}

/// The byte range of a term in a text, and the term's glossary id.
struct TermMatch {
    start: usize,
    end: usize,
    id: &'static str,
}

/// Finds the first term that appears as whole words in `text`. If several start at the same position, the
/// longest wins.
fn find_first_term(text: &str) -> Option<TermMatch> {
    let lowercase = text.to_ascii_lowercase();
    let is_word_char = |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || c == '-');
    let is_whole_word = |term: &TermMatch| {
        !is_word_char(lowercase[..term.start].chars().next_back())
            && !is_word_char(lowercase[term.end..].chars().next())
    };
    let first_match = |&(spelling, id): &(&'static str, &'static str)| {
        lowercase
            .match_indices(spelling)
            .map(|(start, _)| TermMatch { start, end: start + spelling.len(), id })
            .find(is_whole_word)
    };
    spellings().iter().filter_map(first_match).min_by_key(|term| (term.start, std::cmp::Reverse(term.end)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::site::pages::terms;

    #[test]
    fn finds_the_first_and_longest_term() {
        let first_term =
            |text: &'static str| find_first_term(text).map(|term| (&text[term.start..term.end], term.id));
        assert_eq!(first_term("Election timeout, least"), Some(("Election timeout", "election-timeout")));
        assert_eq!(first_term("Partitioned for 3.2 s"), Some(("Partitioned", "partition")));
        assert_eq!(first_term("A network partition"), Some(("network partition", "partition")));
        assert_eq!(first_term("Each partition is committed once"), Some(("partition", "data-partition")));
        assert_eq!(first_term("term 3, no majority"), Some(("term", "term")));
        assert_eq!(first_term("At Read Committed"), Some(("Read Committed", "isolation-level")));
        assert_eq!(first_term("Determined, and leased"), None);
    }

    #[test]
    fn every_linked_term_is_in_the_glossary() {
        let terms = terms::parse(include_str!("../../../../static/glossary.json"));
        assert!(spellings().iter().all(|(_, id)| terms.iter().any(|term| term.id == *id)));
    }
}
