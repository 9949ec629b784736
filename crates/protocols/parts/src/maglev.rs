//! Maglev hashing (Eisenbud et al., "Maglev: A Fast and Reliable Software Network Load Balancer", NSDI 2016,
//! section 3.4).
//!
//! Two hashes of a backend's name, the offset and the skip, define the order in which it prefers the entries
//! of a lookup table. Backends take turns claiming their next free entry until the table is full. Weights
//! work as in Envoy's `MaglevTable`: a backend with half the maximum weight takes every second turn.

use crate::hashing::ring_position;

/// A backend's progress through its preference list.
struct Cursor {
    backend: u32,
    weight: u64,
    next_entry: u64,
    skip: u64,
    /// The backend takes its next turn once `round * weight` exceeds this.
    threshold: u64,
}

/// A backend that claims entries of the table in proportion to its weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WeightedBackend {
    pub number: u32,
    pub weight: u64,
}

/// Builds a lookup table that holds the owning backend of each entry.
///
/// The `backends` take turns in their order. `size` must be a prime greater than the number of
/// backends. The table is empty if no backend has a positive weight.
pub fn table(backends: &[WeightedBackend], name: impl Fn(u32) -> String, size: u32) -> Vec<u32> {
    const FREE: u32 = u32::MAX;
    let max_weight = backends.iter().map(|backend| backend.weight).max().unwrap_or(0);
    if max_weight == 0 {
        return Vec::new();
    }
    let size = u64::from(size);
    let mut table = vec![FREE; size as usize];
    let mut cursors: Vec<Cursor> = backends
        .iter()
        .map(|&WeightedBackend { number: backend, weight }| {
            let name = name(backend);
            let offset = ring_position(&format!("{name}/offset")) % size;
            let skip = ring_position(&format!("{name}/skip")) % (size - 1) + 1;
            Cursor { backend, weight, next_entry: offset, skip, threshold: 0 }
        })
        .collect();
    let mut filled = 0;
    let mut round = 0u64;
    loop {
        round += 1;
        for cursor in &mut cursors {
            if round * cursor.weight <= cursor.threshold {
                continue;
            }
            cursor.threshold += max_weight;
            while table[cursor.next_entry as usize] != FREE {
                // Add modulo `size`. Both operands are below it, so no division is needed.
                cursor.next_entry += cursor.skip;
                cursor.next_entry -= if cursor.next_entry >= size { size } else { 0 };
            }
            table[cursor.next_entry as usize] = cursor.backend;
            filled += 1;
            if filled == size {
                return table;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{WeightedBackend, table};

    fn unweighted_table(backends: impl Iterator<Item = u32>, size: u32) -> Vec<u32> {
        let backends: Vec<_> = backends.map(|number| WeightedBackend { number, weight: 1 }).collect();
        table(&backends, |number| format!("b{number}"), size)
    }

    fn entries_per_backend(table: &[u32], backend_count: usize) -> Vec<u32> {
        let mut counts = vec![0; backend_count];
        table.iter().for_each(|owner| counts[*owner as usize] += 1);
        counts
    }

    /// Uses the sizes from section 5.3 of the paper: 65,537 entries for 1,000 backends.
    #[test]
    fn a_thousand_backends_own_65_or_66_entries_each() {
        let counts = entries_per_backend(&unweighted_table(0..1000, 65_537), 1000);
        assert!(counts.iter().all(|count| (65..=66).contains(count)));
    }

    #[test]
    fn removing_a_backend_moves_few_entries_of_other_backends() {
        // The fraction of entries that change owner when backend 0 is removed, not counting its own.
        let disruption = |backend_count: u32, size: u32| {
            let before = unweighted_table(0..backend_count, size);
            let after = unweighted_table(1..backend_count, size);
            let moved = before.iter().zip(&after).filter(|(old, new)| old != new && **old != 0).count();
            moved as f64 / f64::from(size)
        };
        assert!(disruption(1000, 65_537) < 0.01);
        let large_table = disruption(100, 65_537);
        let small_table = disruption(100, 2039);
        assert!(large_table < 0.01, "{large_table}");
        assert!(large_table < small_table && small_table < 0.05, "{small_table}");
    }

    #[test]
    fn entries_are_proportional_to_weights() {
        let weighted = table(
            &[
                WeightedBackend { number: 0, weight: 1 },
                WeightedBackend { number: 1, weight: 2 },
                WeightedBackend { number: 2, weight: 4 },
            ],
            |number| format!("b{number}"),
            65_537,
        );
        let counts = entries_per_backend(&weighted, 3);
        for (count, weight) in counts.iter().zip([1.0, 2.0, 4.0]) {
            let ideal = 65_537.0 * weight / 7.0;
            assert!((f64::from(*count) / ideal - 1.0).abs() < 0.01, "{counts:?}");
        }
        assert!(table(&[], |_| String::new(), 251).is_empty());
    }
}
