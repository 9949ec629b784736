//! The scenarios of the gallery as the page shows them, and how they are found.

use netsplit_lab::scenario::{Catalogue, json};
use netsplit_lab::text::known;
use netsplit_lab::{GalleryEntry, gallery};
use serde_json::Value;

use super::query::{GalleryQuery, PLANTED_BUGS};
use super::search::{Concept, Document, SearchResults, find, tokenize};
use crate::faults::tool;

/// Topics that say what a scenario is for, as [`Category`] does.
const KINDS: [&str; 2] = ["set-up", "deliberate mistake"];

/// What a scenario is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Category {
    /// It tells a story.
    Story,
    /// Something to try out and measure with.
    Sandbox,
    /// Something in it is wrong on purpose.
    PlantedBug,
}

/// A scenario of the gallery.
#[derive(Clone, Debug, PartialEq)]
pub struct GalleryItem {
    /// Its id.
    pub id: &'static str,
    /// What one will see.
    pub title: &'static str,
    /// Two or three sentences more.
    pub notes: &'static str,
    /// Its pattern's id.
    pub pattern: &'static str,
    /// Its algorithm's id.
    pub algorithm: &'static str,
    /// What the algorithm is called.
    pub system_label: String,
    /// What it is for.
    pub category: Category,
    /// What it teaches.
    pub topics: Vec<String>,
    /// Icons of what happens in it.
    pub icons: Vec<&'static str>,
}

/// At most so many icons.
const ICONS: usize = 3;
/// A topic of fewer scenarios is found by words only.
const TOPIC: usize = 3;

/// What each pattern is best begun with: a row of the gallery. The others follow in the order of their ids.
const FOREMOST: [&str; 21] = [
    "slow-backend",
    "outage-outlives-cause",
    "fastest-is-broken",
    "tail-at-scale",
    "one-more-shard",
    "hot-key",
    "acknowledged-then-gone",
    "sync-waits",
    "try-a-copy",
    "leader-crash",
    "minority-leader",
    "late-client-none",
    "no-quorum",
    "drift-apart",
    "fast-clock",
    "try-both-sides",
    "try-a-rumour",
    "ping-before-sent",
    "broken-vote-not-persisted",
    "broken-ack-before-sync",
    "broken-no-sessions",
];

impl GalleryItem {
    fn new(entry: &GalleryEntry, catalog: &Catalogue) -> Self {
        let document = json::parse(entry.json).unwrap_or_default();
        let list = |name: &str| document.get(name).and_then(Value::as_array).cloned().unwrap_or_default();
        let mut icons: Vec<&'static str> = Vec::new();
        for fault in list("faults") {
            let icon = fault.get("kind").and_then(Value::as_str).map_or("", tool::fault_icon);
            if !icon.is_empty() && !icons.contains(&icon) && icons.len() < ICONS {
                icons.push(icon);
            }
        }
        let kind = match () {
            () if entry.id.starts_with("broken-") => Category::PlantedBug,
            () if list("moments").is_empty() => Category::Sandbox,
            () => Category::Story,
        };
        let topics = list("topics").iter().filter_map(Value::as_str).map(str::to_owned).collect();
        let system = catalog.algorithm(entry.pattern, entry.algorithm);
        Self {
            id: entry.id,
            title: entry.title,
            notes: entry.notes,
            pattern: entry.pattern,
            algorithm: entry.algorithm,
            system_label: system.map_or_else(|| entry.algorithm.to_owned(), |known| known.label.clone()),
            category: kind,
            topics,
            icons,
        }
    }

    /// Whether its notes speak of a run over many seeds.
    pub fn suggests_sweep(&self) -> bool {
        self.topics.iter().any(|topic| topic == "many seeds")
    }

    fn doc(&self, catalog: &Catalogue) -> Document {
        let pattern = catalog.pattern(self.pattern).map_or("", |pattern| pattern.label.as_str());
        let topics = self
            .topics
            .iter()
            .flat_map(|topic| tokenize(&format!("{topic} {}", topic_label(topic))))
            .collect();
        let system =
            tokenize(&format!("{} {} {pattern} {}", self.system_label, self.algorithm, self.pattern));
        let fields = vec![(8, tokenize(self.title)), (7, topics), (4, system), (2, tokenize(self.notes))];
        Document { id: self.id.to_owned(), fields }
    }

    /// Whether the choices other than words leave it in the list.
    fn fits(&self, query: &GalleryQuery) -> bool {
        let pattern = match query.pattern.as_str() {
            "" => true,
            PLANTED_BUGS => self.category == Category::PlantedBug,
            id => self.pattern == id && self.category != Category::PlantedBug,
        };
        pattern
            && (query.system.is_empty() || query.system == self.algorithm)
            && (query.topic.is_empty() || self.topics.contains(&query.topic))
    }
}

/// What the page calls a topic; the field's own terms stay as they are.
pub fn topic_label(topic: &str) -> String {
    known(&format!("topic-{}", topic.to_lowercase().replace(' ', "-"))).unwrap_or_else(|| topic.to_owned())
}

/// All scenarios, with what finds them.
#[derive(Clone, Debug)]
pub struct GalleryIndex {
    /// Stories first, then set-ups, then mistakes; the patterns in their order.
    pub items: Vec<GalleryItem>,
    docs: Vec<Document>,
}

impl GalleryIndex {
    /// Those of the gallery.
    pub fn new(catalog: &Catalogue) -> Self {
        let mut list: Vec<GalleryItem> =
            gallery().iter().map(|entry| GalleryItem::new(entry, catalog)).collect();
        let rank =
            |item: &GalleryItem| catalog.patterns.iter().position(|pattern| pattern.id == item.pattern);
        let order =
            |item: &GalleryItem| FOREMOST.iter().position(|id| *id == item.id).unwrap_or(FOREMOST.len());
        list.sort_by_key(|item| (item.category, rank(item), order(item)));
        let docs = list.iter().map(|item| item.doc(catalog)).collect();
        Self { items: list, docs }
    }

    /// Those that are looked for: by words the best first, otherwise in their order.
    pub fn search(&self, query: &GalleryQuery, concepts: &[Concept]) -> SearchResults {
        let places: Vec<usize> = (0..self.items.len()).filter(|at| self.items[*at].fits(query)).collect();
        let docs: Vec<Document> = places.iter().map(|at| self.docs[*at].clone()).collect();
        let found = find(&docs, concepts, &query.text);
        SearchResults { indices: found.indices.into_iter().map(|at| places[at]).collect(), ..found }
    }

    /// The topics of several scenarios, by the alphabet, but for those that are patterns or systems: these are chosen by
    /// themselves.
    pub fn topics(&self, catalog: &Catalogue) -> Vec<&str> {
        let mut all: Vec<&str> =
            self.items.iter().flat_map(|item| &item.topics).map(String::as_str).collect();
        all.sort_by_key(|topic| topic.to_lowercase());
        let groups = all.chunk_by(|a, b| a == b).filter(|group| group.len() >= TOPIC).map(|group| group[0]);
        let pattern = |topic: &str| {
            catalog.patterns.iter().any(|known| known.id.replace('_', " ").eq_ignore_ascii_case(topic))
        };
        let system = |topic: &str| self.items.iter().any(|item| item.system_label == topic);
        groups.filter(|topic| !pattern(topic) && !system(topic) && !KINDS.contains(topic)).collect()
    }

    /// The algorithms that there are scenarios of: id and name, by the alphabet.
    pub fn systems(&self) -> Vec<(&str, &str)> {
        let mut all: Vec<(&str, &str)> =
            self.items.iter().map(|item| (item.algorithm, item.system_label.as_str())).collect();
        all.sort_by_key(|(_, name)| name.to_lowercase());
        all.dedup();
        all
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::declared::shared;

    use super::*;
    use crate::pages::terms::{self, Term};

    fn asks(question: &str) -> Vec<&'static str> {
        let scenes = GalleryIndex::new(shared());
        let concepts: Vec<Concept> = terms::parse(include_str!("../../../static/glossary.json"))
            .iter()
            .map(Term::to_concept)
            .collect();
        let query = GalleryQuery { text: question.to_owned(), ..GalleryQuery::default() };
        let found = scenes.search(&query, &concepts);
        assert!(found.all_terms_matched, "{question}: not all of its words are met");
        found.indices.into_iter().take(6).map(|at| scenes.items[at].id).collect()
    }

    #[test]
    fn what_students_say_finds_what_shows_it() {
        let questions = [
            ("sharding", "one-more-shard"),
            ("stale", "deposed-leader-reads"),
            ("stale reads", "etcd-stale-read"),
            ("split brain", "minority-leader"),
            ("splitbrain", "minority-leader"),
            ("two leaders", "minority-leader"),
            ("retries", "outage-outlives-cause"),
            ("retry storm", "outage-outlives-cause"),
            ("CAP", "spanner-partition"),
            ("cap theorem", "drift-apart"),
            ("failover", "first-in-line"),
            ("lag", "try-a-copy"),
            ("hot key", "hot-key"),
            ("hotspot", "hot-key"),
            ("quorom", "no-quorum"),
            ("What happens when a leader crashes?", "leader-crash"),
            ("Why can a write vanish?", "acknowledged-then-gone"),
            ("what happens when a server joins", "membership"),
            ("fencing", "late-client-fencing"),
            ("garbage collection", "late-client-none"),
            ("load balancing", "slow-backend"),
            ("p99", "slow-backend"),
            ("consistant hashing", "one-more-shard"),
            ("crash leader", "leader-crash"),
        ];
        let misses = |(question, shown): &(&str, &str)| {
            let found = asks(question);
            (!found.contains(shown)).then(|| format!("{question}: {found:?}, not {shown}"))
        };
        let missed: Vec<String> = questions.iter().filter_map(misses).collect();
        assert!(missed.is_empty(), "{missed:#?}");
    }

    #[test]
    fn mistakes_stand_apart() {
        let scenes = GalleryIndex::new(shared());
        assert!(FOREMOST.iter().all(|id| scenes.items.iter().any(|item| item.id == *id)));
        assert!(scenes.topics(shared()).contains(&"split brain"));
        assert!(!scenes.topics(shared()).contains(&"Raft"));
        let count = |pattern: &str| {
            let query = GalleryQuery { pattern: pattern.to_owned(), ..GalleryQuery::default() };
            scenes.search(&query, &[]).indices.len()
        };
        let patterns: usize = shared().patterns.iter().map(|pattern| count(&pattern.id)).sum();
        assert!(count(PLANTED_BUGS) > 20);
        assert_eq!(patterns + count(PLANTED_BUGS), count(""));
        assert!(scenes.items.is_sorted_by_key(|item| item.category));
    }
}
