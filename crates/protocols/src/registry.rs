//! Looks up algorithms in the table of [`crate::systems`], and re-exports the types that describe them.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::fault_model::FaultModel;
pub use netsplit_parts::record::*;

use crate::systems::{DECLARATIONS, FOLDERS, SYSTEMS, design, maelstrom};

/// An algorithm's entry in the [`index`].
#[derive(Clone, Copy, Debug)]
pub struct IndexEntry {
    /// The id of the algorithm's primary pattern.
    pub pattern: &'static str,
    /// The algorithm's id.
    pub id: &'static str,
    /// The algorithm's two indices in [`SYSTEMS`].
    system: usize,
    record: usize,
}

impl IndexEntry {
    /// The algorithm's record.
    pub fn record(&self) -> &'static Algorithm {
        self.declarations().records[self.record]
    }

    /// The folder name of the algorithm's system.
    pub fn folder(&self) -> &'static str {
        FOLDERS[self.system]
    }

    fn declarations(&self) -> System {
        DECLARATIONS[self.system]()
    }
}

/// The ids of all [`records`]. The page has these before it has downloaded any system.
pub fn index() -> impl Iterator<Item = &'static IndexEntry> + Clone {
    INDEX.iter()
}

/// Every algorithm that can run on its own, in the order of the table.
pub fn algorithms() -> impl Iterator<Item = &'static Algorithm> + Clone {
    records().filter(|record| ![design::ARCHITECTURE.id, maelstrom::CODE.id].contains(&record.pattern.id))
}

/// The [`algorithms`], the record that all designs share, and the workloads for the user's own programs.
pub fn records() -> impl Iterator<Item = &'static Algorithm> + Clone {
    index().map(IndexEntry::record)
}

/// The algorithms whose primary pattern is `pattern`, starting with its default.
pub fn algorithms_of(pattern: &Pattern) -> impl Iterator<Item = &'static Algorithm> + Clone + use<> {
    let id = pattern.id;
    algorithms().filter(move |algorithm| algorithm.pattern.id == id)
}

/// Finds an algorithm by the ids that a scenario document uses.
pub fn find(pattern: &str, algorithm: &str) -> Option<&'static Algorithm> {
    entry(pattern, algorithm).map(IndexEntry::record)
}

/// The folder name of the system that implements an algorithm.
pub fn folder(pattern: &str, algorithm: &str) -> Option<&'static str> {
    entry(pattern, algorithm).map(IndexEntry::folder)
}

/// The fault model of the system that implements an algorithm, or the default one if the table lacks it.
pub fn fault_model(algorithm: &Algorithm) -> &'static FaultModel {
    entry(algorithm.pattern.id, algorithm.id)
        .map_or(&FaultModel::DEFAULT, |entry| entry.declarations().fault_model)
}

/// The capabilities of the system that implements an algorithm, or the default ones if the table lacks it.
pub fn capabilities(pattern: &str, algorithm: &str) -> &'static Capabilities {
    entry(pattern, algorithm).map_or(&Capabilities::DEFAULT, |entry| entry.declarations().capabilities)
}

/// The vocabulary of the system that implements an algorithm, or an empty one if the table lacks it.
pub fn vocabulary(algorithm: &Algorithm) -> &'static Vocabulary {
    entry(algorithm.pattern.id, algorithm.id)
        .map_or(&Vocabulary::EMPTY, |entry| entry.declarations().vocabulary)
}

fn entry(pattern: &str, algorithm: &str) -> Option<&'static IndexEntry> {
    index().find(|entry| entry.id == algorithm && entry.pattern == pattern)
}

const ALGORITHM_COUNT: usize = {
    let (mut count, mut system) = (0, 0);
    while system < SYSTEMS.len() {
        count += SYSTEMS[system].len();
        system += 1;
    }
    count
};

static INDEX: [IndexEntry; ALGORITHM_COUNT] = {
    let mut entries = [IndexEntry { pattern: "", id: "", system: 0, record: 0 }; ALGORITHM_COUNT];
    let (mut system, mut filled) = (0, 0);
    while system < SYSTEMS.len() {
        let mut record = 0;
        while record < SYSTEMS[system].len() {
            let algorithm = SYSTEMS[system][record];
            entries[filled] = IndexEntry { pattern: algorithm.pattern.id, id: algorithm.id, system, record };
            (record, filled) = (record + 1, filled + 1);
        }
        system += 1;
    }
    entries
};
