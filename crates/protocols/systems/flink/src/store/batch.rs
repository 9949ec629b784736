//! Summarizes results, so that a transaction's size does not depend on how many it has.

use netsplit_sim::digest;
use netsplit_sim::small::Map;

use crate::record::Record;

/// Results for one key that have consecutive numbers.
#[derive(Clone, Copy, Debug, Hash)]
pub(super) struct Run {
    pub first_number: u64,
    pub last: Record,
}

#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Batch {
    pub runs: Vec<Run>,
    /// The index of each key's latest run.
    latest_runs: Map<u64, u32>,
    pub size: u64,
    /// The sum of the results' digests, which does not depend on their order.
    pub checksum: u64,
}

impl Batch {
    pub(crate) fn extend(&mut self, results: &[Record]) {
        for result in results {
            self.size += 1;
            self.checksum = self.checksum.wrapping_add(digest::of(&[result.key, result.time, result.count]));
            let latest = self.latest_runs.get(&result.key).map(|index| &mut self.runs[*index as usize]);
            match latest {
                Some(run) if run.last.number + 1 == result.number => run.last = *result,
                _ => {
                    self.latest_runs.insert(result.key, self.runs.len() as u32);
                    self.runs.push(Run { first_number: result.number, last: *result });
                }
            }
        }
    }
}
