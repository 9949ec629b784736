//! The list of gallery scenarios, with the filters and the search index for it.
//!
//! A *pattern* is a family of algorithms that solve one problem, such as leader election.

use netsplit_lab::i18n::text::lookup;
use netsplit_lab::scenario::{Catalogue, design, json};
use netsplit_lab::{GalleryEntry, gallery, small};
use serde_json::Value;

use super::query::{GalleryQuery, PLANTED_BUGS};
use super::search::{Concept, Coverage, Document, Hit, SearchResults, find};
use crate::session::settings::faults;

/// Topics that repeat a [`Category`] and are therefore left out of the topic filter.
const CATEGORY_TOPICS: [&str; 2] = ["set-up", "deliberate mistake"];

/// The kind of a scenario. The gallery lists the categories in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Category {
    /// A scenario with narrated moments.
    Story,
    /// A setup to experiment with.
    Sandbox,
    /// A system with a deliberate bug.
    PlantedBug,
}

/// The data for one scenario's card.
#[derive(Clone, Debug, PartialEq)]
pub struct GalleryItem {
    pub id: &'static str,
    pub title: &'static str,
    /// A description of two or three sentences.
    pub notes: &'static str,
    /// The id of the pattern.
    pub pattern: &'static str,
    /// The id of the algorithm.
    pub algorithm: &'static str,
    /// The display name of the algorithm.
    pub system_label: String,
    pub category: Category,
    /// The concepts that the scenario teaches, in English.
    pub topics: Vec<String>,
    /// The icon ids of the kinds of faults in the scenario.
    pub icons: Vec<&'static str>,
    /// Whether the scenario combines several systems.
    is_composed: bool,
}

/// The maximum number of fault icons on a card.
const MAX_ICONS: usize = 3;
/// Topics with fewer scenarios are left out of the topic filter. A text search still finds them.
const MIN_SCENARIOS_PER_TOPIC: usize = 3;

/// The best introductions to each pattern, which are listed first. The introductions to other systems
/// follow, and then the remaining scenarios in order of id.
const FEATURED: [&str; 25] = [
    "load-balancer-basics",
    "slow-backend",
    "outage-outlives-cause",
    "fastest-is-broken",
    "tail-at-scale",
    "ring-node-restarts",
    "one-more-shard",
    "hot-key",
    "leader-fails-over",
    "acknowledged-then-gone",
    "sync-waits",
    "try-a-copy",
    "leader-crash",
    "minority-leader",
    "late-client-none",
    "no-quorum",
    "replica-catches-up",
    "drift-apart",
    "fast-clock",
    "try-both-sides",
    "try-a-rumour",
    "ping-before-sent",
    "broken-vote-not-persisted",
    "broken-ack-before-sync",
    "broken-no-sessions",
];

fn featured_rank(id: &str) -> usize {
    FEATURED.iter().position(|featured| *featured == id).unwrap_or(FEATURED.len())
}

fn is_planted_bug(entry: &GalleryEntry) -> bool {
    entry.id.starts_with("broken-")
}

/// Returns whether a scenario has narrated moments. Searching its text spares the home page from parsing it.
fn is_story(entry: &GalleryEntry) -> bool {
    entry.json.contains("\"moments\":[{")
}

pub fn stories() -> impl Iterator<Item = &'static GalleryEntry> {
    gallery().iter().filter(|entry| is_story(entry))
}

/// Returns the story that introduces an algorithm, or else its first story. A planted bug never qualifies.
pub fn introductory_story(pattern: &str, algorithm: &str) -> Option<&'static GalleryEntry> {
    gallery()
        .iter()
        .filter(|entry| entry.pattern == pattern && entry.algorithm == algorithm)
        .filter(|entry| is_story(entry) && !is_planted_bug(entry))
        .min_by_key(|entry| (!entry.json.contains("\"introduction\""), featured_rank(entry.id)))
}

/// Returns the ids of the patterns that the gallery lists: those of the catalog, and the one of designs.
pub fn pattern_ids(catalog: &Catalogue) -> impl Iterator<Item = &str> {
    catalog.patterns.iter().map(|pattern| pattern.id.as_str()).chain([design::PATTERN])
}

pub fn pattern_label(id: &str) -> String {
    lookup(&format!("pattern-{}", id.replace('_', "-"))).unwrap_or_default()
}

impl GalleryItem {
    fn new(entry: &GalleryEntry, catalog: &Catalogue) -> Self {
        let document = json::parse(entry.json).unwrap_or_default();
        let array_field =
            |name: &str| document.get(name).and_then(Value::as_array).cloned().unwrap_or_default();
        let mut icons: Vec<&'static str> = Vec::new();
        for fault in array_field("faults") {
            let icon = fault.get("kind").and_then(Value::as_str).map_or("", faults::fault_icon);
            if !icon.is_empty() && !icons.contains(&icon) && icons.len() < MAX_ICONS {
                icons.push(icon);
            }
        }
        let category = if is_planted_bug(entry) {
            Category::PlantedBug
        } else if array_field("moments").is_empty() {
            Category::Sandbox
        } else {
            Category::Story
        };
        let topics = array_field("topics").iter().filter_map(Value::as_str).map(str::to_owned).collect();
        let is_composed = entry.pattern == design::PATTERN;
        // Looking up the algorithm of designs would download their code.
        let system_label = if is_composed {
            pattern_label(entry.pattern)
        } else {
            let system = catalog.algorithm(entry.pattern, entry.algorithm);
            system.map_or_else(|| entry.algorithm.to_owned(), |algorithm| algorithm.label.clone())
        };
        Self {
            id: entry.id,
            title: entry.title,
            notes: entry.notes,
            pattern: entry.pattern,
            algorithm: entry.algorithm,
            system_label,
            category,
            topics,
            icons,
            is_composed,
        }
    }

    /// Returns whether the scenario is meant to be run with many seeds.
    pub fn suggests_sweep(&self) -> bool {
        self.topics.iter().any(|topic| topic == "many seeds")
    }

    /// Returns whether the scenario shows how its system normally works.
    fn is_introduction(&self) -> bool {
        self.topics.iter().any(|topic| topic == "introduction")
    }

    /// Adjusts a search score to break ties. An introduction comes first, and a design, which combines several
    /// systems, comes last.
    pub fn rank(&self, score: u32) -> u32 {
        score + u32::from(self.is_introduction()) + u32::from(!self.is_composed)
    }

    /// Builds the search document. Matches count most in the title and least in the notes.
    fn to_document(&self) -> Document {
        let system = format!("{} {}", self.system_label, self.algorithm);
        let pattern = format!("{} {}", pattern_label(self.pattern), self.pattern);
        let mut document =
            Document::new(self.id, &[(8, self.title), (4, &system), (4, &pattern), (2, self.notes)]);
        self.topics.iter().for_each(|topic| add_topic(&mut document, topic));
        document
    }

    /// Returns whether a pattern is the scenario's own, or is one of its topics.
    fn belongs_to(&self, pattern: &str) -> bool {
        self.pattern == pattern || self.topics.contains(&pattern.replace('_', " "))
    }

    /// Returns the scenario's sort key on a pattern's shelf: by category, then with the leading scenarios first, and
    /// then with the pattern's own scenarios before those that only have it as a topic.
    fn shelf_rank(&self, pattern: &str) -> u64 {
        let is_leading = self.is_introduction() || (self.pattern == pattern && FEATURED.contains(&self.id));
        4 * self.category as u64 + 2 * u64::from(!is_leading) + u64::from(self.pattern != pattern)
    }

    /// Returns whether the scenario passes the query's pattern, system and topic filters.
    fn matches_filters(&self, query: &GalleryQuery) -> bool {
        let matches_pattern = match query.pattern.as_str() {
            "" => true,
            PLANTED_BUGS => self.category == Category::PlantedBug,
            id => self.belongs_to(id) && self.category != Category::PlantedBug,
        };
        matches_pattern
            && (query.system.is_empty() || query.system == self.algorithm)
            && (query.topic.is_empty() || self.topics.contains(&query.topic))
    }
}

/// Translates a topic. Technical terms have no translation and are returned unchanged.
pub fn topic_label(topic: &str) -> String {
    lookup(&format!("topic-{}", topic.to_lowercase().replace(' ', "-"))).unwrap_or_else(|| topic.to_owned())
}

/// Makes a document findable by a topic, both in English and in the current language.
pub fn add_topic(document: &mut Document, topic: &str) {
    document.add_field(7, topic);
    let label = topic_label(topic);
    if label != topic {
        document.add_field(7, &label);
    }
}

/// All gallery scenarios, prepared for searching.
#[derive(Clone, Debug)]
pub struct GalleryIndex {
    /// The scenarios, sorted by category and then by pattern, with featured ones first.
    pub items: Vec<GalleryItem>,
    /// The search document for each item, at the same index.
    pub documents: Vec<Document>,
}

impl GalleryIndex {
    /// Indexes the built-in gallery.
    pub fn new(catalog: &Catalogue) -> Self {
        let mut items: Vec<GalleryItem> =
            gallery().iter().map(|entry| GalleryItem::new(entry, catalog)).collect();
        let pattern_rank =
            |item: &GalleryItem| catalog.patterns.iter().position(|pattern| pattern.id == item.pattern);
        items.sort_by_key(|item| {
            (item.category, pattern_rank(item), featured_rank(item.id), !item.is_introduction())
        });
        let documents = items.iter().map(|item| item.to_document()).collect();
        Self { items, documents }
    }

    /// Finds the items that match `query`. They are ranked by relevance if it has text.
    pub fn search(&self, query: &GalleryQuery, concepts: &[Concept]) -> SearchResults {
        let SearchResults { mut hits, coverage } = find(&self.documents, concepts, &query.text);
        hits.retain(|hit| self.items[hit.index].matches_filters(query));
        if !query.text.trim().is_empty() {
            small::sort_by_key(&mut hits, |hit: &Hit| {
                u64::from(u32::MAX - self.items[hit.index].rank(hit.score))
            });
        } else if !matches!(query.pattern.as_str(), "" | PLANTED_BUGS) {
            small::sort_by_key(&mut hits, |hit: &Hit| self.items[hit.index].shelf_rank(&query.pattern));
        }
        let is_filtered_out = hits.is_empty() && coverage != Coverage::NotCovered;
        SearchResults { hits, coverage: if is_filtered_out { Coverage::NoMatch } else { coverage } }
    }

    /// Returns the topics for the topic filter in alphabetical order. Rare topics are left out, as are those
    /// that another filter covers.
    pub fn topics(&self, catalog: &Catalogue) -> Vec<&str> {
        let mut topics: Vec<&str> =
            self.items.iter().flat_map(|item| &item.topics).map(String::as_str).collect();
        topics.sort_by_key(|topic| topic.to_lowercase());
        let common_topics = topics
            .chunk_by(|a, b| a == b)
            .filter(|group| group.len() >= MIN_SCENARIOS_PER_TOPIC)
            .map(|group| group[0]);
        let is_pattern = |topic: &str| {
            catalog.patterns.iter().any(|pattern| pattern.id.replace('_', " ").eq_ignore_ascii_case(topic))
        };
        let is_system = |topic: &str| self.items.iter().any(|item| item.system_label == topic);
        common_topics
            .filter(|topic| !is_pattern(topic) && !is_system(topic) && !CATEGORY_TOPICS.contains(topic))
            .collect()
    }

    /// Returns the id and name of every algorithm that has a scenario, sorted by name.
    pub fn systems(&self) -> Vec<(&str, &str)> {
        let mut systems: Vec<(&str, &str)> =
            self.items.iter().map(|item| (item.algorithm, item.system_label.as_str())).collect();
        systems.sort_by_key(|(_, name)| name.to_lowercase());
        systems.dedup();
        systems
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use netsplit_lab::catalog::declarations::catalog;

    use super::*;
    use crate::site::pages::terms::{self, Term};

    #[test]
    fn two_phase_commit_is_also_listed_under_transactions() {
        let index = GalleryIndex::new(catalog());
        let ids = |pattern: &str| -> Vec<&str> {
            let query = GalleryQuery { pattern: pattern.to_owned(), ..GalleryQuery::default() };
            index.search(&query, &[]).hits.iter().map(|hit| index.items[hit.index].id).collect()
        };
        assert_eq!(ids("transactions")[..2], ["isolation-introduction", "two-phase-commits"]);
        assert!(ids("transactions").contains(&"two-phase-blocked"));
        assert!(ids("replication").contains(&"two-phase-blocked"));
    }

    #[test]
    fn a_system_is_introduced_by_its_introduction_and_never_by_a_planted_bug() {
        let story_id = |pattern, algorithm| introductory_story(pattern, algorithm).map(|entry| entry.id);
        assert_eq!(story_id("replication", "kafka"), Some("kafka-failover"));
        for entry in gallery() {
            assert!(!story_id(entry.pattern, entry.algorithm).is_some_and(|id| id.starts_with("broken-")));
        }
    }
    fn top_results(index: &GalleryIndex, question: &str) -> Vec<&'static str> {
        let concepts: Vec<Concept> = terms::parse(include_str!("../../../../static/glossary.json"))
            .iter()
            .map(Term::to_concept)
            .collect();
        let query = GalleryQuery { text: question.to_owned(), ..GalleryQuery::default() };
        let results = index.search(&query, &concepts);
        assert_eq!(results.coverage, Coverage::Full, "{question}: some terms matched nothing");
        results.indices().into_iter().take(6).map(|item| index.items[item].id).collect()
    }

    #[test]
    fn typical_student_queries_find_the_right_scenario() {
        let questions = [
            ("sharding", "ring-node-restarts"),
            ("stale", "deposed-leader-reads"),
            ("stale reads", "deposed-leader-reads"),
            ("split brain", "minority-leader"),
            ("splitbrain", "minority-leader"),
            ("two leaders", "minority-leader"),
            ("retries", "outage-outlives-cause"),
            ("retry storm", "outage-outlives-cause"),
            ("CAP", "drift-apart"),
            ("cap theorem", "drift-apart"),
            ("failover", "leader-fails-over"),
            ("lag", "try-a-copy"),
            ("hot key", "hot-key"),
            ("hotspot", "hot-key"),
            ("quorom", "no-quorum"),
            ("What happens when a leader crashes?", "leader-crash"),
            ("Why can a write vanish?", "acknowledged-then-gone"),
            ("what happens when a server joins", "one-more-shard"),
            ("fencing", "late-client-fencing"),
            ("garbage collection", "late-client-none"),
            ("load balancing", "load-balancer-basics"),
            ("p99", "slow-backend"),
            ("consistant hashing", "ring-node-restarts"),
            ("Kafka", "kafka-failover"),
            ("HDFS", "hdfs-rack"),
            ("Paxos", "paxos-two-phases"),
            ("two-phase commit", "two-phase-commits"),
            ("crash leader", "leader-crash"),
        ];
        let index = GalleryIndex::new(catalog());
        let describe_miss = |(question, expected): &(&str, &str)| {
            let results = top_results(&index, question);
            (results.first() != Some(expected)).then(|| format!("{question}: {results:?}, not {expected}"))
        };
        let misses: Vec<String> = questions.iter().filter_map(describe_miss).collect();
        assert!(misses.is_empty(), "{misses:#?}");
    }

    #[test]
    fn planted_bugs_are_listed_apart_from_the_patterns() {
        let index = GalleryIndex::new(catalog());
        assert!(FEATURED.iter().all(|id| index.items.iter().any(|item| item.id == *id)));
        assert!(index.topics(catalog()).contains(&"split brain"));
        assert!(!index.topics(catalog()).contains(&"Raft"));
        let shelf = |pattern: &str| -> BTreeSet<usize> {
            let query = GalleryQuery { pattern: pattern.to_owned(), ..GalleryQuery::default() };
            index.search(&query, &[]).hits.iter().map(|hit| hit.index).collect()
        };
        let in_patterns: BTreeSet<usize> = pattern_ids(catalog()).flat_map(shelf).collect();
        assert!(shelf(PLANTED_BUGS).len() > 20);
        assert_eq!(&shelf("") - &in_patterns, shelf(PLANTED_BUGS));
        assert!(index.items.is_sorted_by_key(|item| item.category));
    }
}
