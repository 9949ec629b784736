//! Measures the share of keys that have changed their server. A key counts once, however often it moves.

use netsplit_parts::placement::{Placement, Strategy};
use netsplit_sim::small::Set;
use netsplit_sim::view::KeyMovement;

#[derive(Clone, Debug, Default)]
pub(super) struct MovedKeys {
    /// For each sampled key, whether it has moved. It is empty until the first change.
    has_moved: Vec<bool>,
    /// The same, if keys were placed by hash modulo the number of servers.
    would_have_moved: Vec<bool>,
    /// The servers that have been in use at some time, and those of them that have not been all the time.
    servers: Set<u32>,
    changed_servers: Set<u32>,
}

impl MovedKeys {
    /// Records a change from the `old` servers to the `new` ones.
    pub(super) fn record(&mut self, hashes: &[u64], old: &[u32], new: &[u32], placements: [&Placement; 2]) {
        for server in old.iter().chain(new) {
            self.servers.add(*server);
            if old.contains(server) != new.contains(server) {
                self.changed_servers.add(*server);
            }
        }
        let by_modulo = |servers| Placement::new(Strategy::Modulo, servers, 1, |_| String::new());
        mark(&mut self.would_have_moved, hashes, [&by_modulo(old), &by_modulo(new)]);
        mark(&mut self.has_moved, hashes, placements);
    }

    /// On average, a ring moves the share of the keys that belongs to the servers that came or went.
    pub(super) fn shares(&self) -> Option<KeyMovement> {
        let share = |flags: &[bool]| flags.iter().filter(|flag| **flag).count() as f64 / flags.len() as f64;
        (!self.has_moved.is_empty()).then(|| KeyMovement {
            share: share(&self.has_moved),
            theory: self.changed_servers.len() as f64 / self.servers.len() as f64,
            modulo: share(&self.would_have_moved),
        })
    }
}

/// Flags the hashes whose server differs between two placements.
fn mark(flags: &mut Vec<bool>, hashes: &[u64], [old, new]: [&Placement; 2]) {
    flags.resize(hashes.len(), false);
    for (flag, hash) in flags.iter_mut().zip(hashes) {
        *flag |= old.servers(*hash, 1) != new.servers(*hash, 1);
    }
}
