//! Counts the acknowledged writes that a wrong clock has ordered before an earlier write.
//!
//! A system that orders versions by timestamp stores such a write, so it is durable, but no read will ever return it.

use netsplit_checker::Record;
use netsplit_sim::small::{self, Map};

use crate::run::experiment::Experiment;
use crate::run::monitors::survivors::{VersionLists, acknowledged_write};

/// An acknowledged write. Its start and its end are indices into the history.
struct Write {
    value: u64,
    start: usize,
    end: usize,
}

/// Returns the count at the cursor.
pub(crate) fn count(experiment: &Experiment) -> u64 {
    let instance = experiment.instance();
    if !(instance.algorithm().uses)(instance.settings()).clock {
        return 0;
    }
    let records = instance.history().prefix(experiment.events());
    experiment.simulation.data().versions.map_or(0, |versions| count_in(&versions, records))
}

fn count_in(versions: &VersionLists, records: &[Record]) -> u64 {
    let mut writes: Map<u64, Vec<Write>> = Map::new();
    for (end, record) in records.iter().enumerate() {
        if let Some(write) = acknowledged_write(records, record) {
            let of_key = writes.get_or_insert_with(write.key, Vec::new);
            of_key.push(Write { value: write.value, start: write.invoke, end });
        }
    }
    for (_, of_key) in writes.iter_mut() {
        small::sort_by_key(of_key, |write| write.value);
    }
    let count_of_key =
        |(key, order): &(u64, Vec<u64>)| writes.get(key).map_or(0, |writes| count_for_key(order, writes));
    versions.iter().map(count_of_key).sum()
}

/// Counts the writes that started after the end of one that comes later in `order`. `writes` are sorted by value.
fn count_for_key(order: &[u64], writes: &[Write]) -> u64 {
    let (mut count, mut earliest_later_end) = (0, usize::MAX);
    for value in order.iter().rev() {
        let first = writes.partition_point(|write| write.value < *value);
        let end = writes.partition_point(|write| write.value <= *value);
        // A value that was written twice, as by two deletes, does not identify a write.
        if let [write] = &writes[first..end] {
            count += u64::from(earliest_later_end < write.start);
            earliest_later_end = earliest_later_end.min(write.end);
        }
    }
    count
}
