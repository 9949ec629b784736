//! Looks up algorithms in the table of [`crate::systems`], and re-exports the types that describe them.

use netsplit_parts::capabilities::{Capabilities, Vocabulary};
use netsplit_parts::fault_model::FaultModel;
pub use netsplit_parts::record::*;
use netsplit_sim::declare::{Promise, Settings};

use crate::systems::{CAPABILITIES, FAULT_MODELS, FOLDERS, SYSTEMS, VOCABULARIES, design, maelstrom};

/// Every algorithm that can run on its own, in the order of the table.
pub fn algorithms() -> impl Iterator<Item = &'static Algorithm> + Clone {
    records().filter(|record| ![design::ARCHITECTURE.id, maelstrom::CODE.id].contains(&record.pattern.id))
}

/// The [`algorithms`], the record that all designs share, and the workloads for the user's own programs.
pub fn records() -> impl Iterator<Item = &'static Algorithm> + Clone {
    SYSTEMS.iter().flat_map(|records| records.iter().copied())
}

/// The algorithms whose primary pattern is `pattern`, starting with its default.
pub fn algorithms_of(pattern: &Pattern) -> impl Iterator<Item = &'static Algorithm> + Clone + use<> {
    let id = pattern.id;
    algorithms().filter(move |algorithm| algorithm.pattern.id == id)
}

/// Finds an algorithm by the ids that a scenario document uses.
#[must_use]
pub fn find(pattern: &str, algorithm: &str) -> Option<&'static Algorithm> {
    records().find(|record| record.pattern.id == pattern && record.id == algorithm)
}

/// The folder name of the system that implements an algorithm.
#[must_use]
pub fn folder(pattern: &str, algorithm: &str) -> Option<&'static str> {
    system_index(pattern, algorithm).map(|index| FOLDERS[index])
}

/// The fault model of the system that implements an algorithm, or the default one if the table lacks it.
#[must_use]
pub fn fault_model(algorithm: &Algorithm) -> &'static FaultModel {
    system_index(algorithm.pattern.id, algorithm.id).map_or(&FaultModel::DEFAULT, |index| FAULT_MODELS[index])
}

/// The capabilities of the system that implements an algorithm, or the default ones if the table lacks it.
#[must_use]
pub fn capabilities(pattern: &str, algorithm: &str) -> &'static Capabilities {
    system_index(pattern, algorithm).map_or(&Capabilities::DEFAULT, |index| CAPABILITIES[index])
}

/// The vocabulary of the system that implements an algorithm, or an empty one if the table lacks it.
#[must_use]
pub fn vocabulary(algorithm: &Algorithm) -> &'static Vocabulary {
    system_index(algorithm.pattern.id, algorithm.id).map_or(&Vocabulary::EMPTY, |index| VOCABULARIES[index])
}

fn system_index(pattern: &str, algorithm: &str) -> Option<usize> {
    let implements = |records: &&[&Algorithm]| {
        records.iter().any(|record| record.pattern.id == pattern && record.id == algorithm)
    };
    SYSTEMS.iter().position(implements)
}

const ALGORITHM_COUNT: usize = {
    let (mut count, mut system) = (0, 0);
    while system < SYSTEMS.len() {
        count += SYSTEMS[system].len();
        system += 1;
    }
    count
};

/// The type of [`Algorithm::promises`].
type PromisesFn = fn(&Settings) -> Vec<Promise>;

/// The [`Algorithm::promises`] function of every algorithm, terminated by `None`.
///
/// The page downloads systems on demand but lists the promises of all of them. The tool that splits the WebAssembly module
/// reads this table to keep these functions in the main module.
pub static PROMISE_FUNCTIONS: [Option<PromisesFn>; ALGORITHM_COUNT + 1] = {
    let mut functions: [Option<PromisesFn>; ALGORITHM_COUNT + 1] = [None; ALGORITHM_COUNT + 1];
    let (mut system, mut filled) = (0, 0);
    while system < SYSTEMS.len() {
        let mut record = 0;
        while record < SYSTEMS[system].len() {
            functions[filled] = Some(SYSTEMS[system][record].promises);
            (record, filled) = (record + 1, filled + 1);
        }
        system += 1;
    }
    functions
};

pub use crate::compat::registry::*;
