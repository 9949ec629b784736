//! The backend to which each client hashes, before and after the latest change of the rotation. Only the scene reads it.

use netsplit_sim::time::Nanos;

use crate::rule::{HashOn, Rule, View};

/// A balancer with more clients than this does not record their backends.
pub(in crate::system) const MAX_ASSIGNED_CLIENTS: usize = 48;

#[derive(Clone, Copy, Debug)]
pub(in crate::system) struct ClientBackend {
    pub current: u32,
    /// The backend before the latest change. It may be the same.
    pub previous: u32,
    /// The backend that the hash modulo the number of backends would select, for comparison.
    by_modulo: u32,
}

/// The backends of all clients of a rule that hashes them.
#[derive(Clone, Debug, Default)]
pub(in crate::system) struct Assignment {
    /// The clients in order. It is empty until the rule's first pick.
    pub clients: Vec<ClientBackend>,
    /// The balancer's elapsed time at the latest change.
    pub changed_at: Nanos,
    /// The number of clients that this change would have moved with the hash modulo the number of backends.
    pub moves_by_modulo: usize,
    generation: u64,
}

impl Assignment {
    /// Records where the rule maps each client's hash, if the rotation has changed. Call it after a pick, which is when a rule
    /// rebuilds its table.
    pub(super) fn update(&mut self, rule: &dyn Rule, view: &View<'_>, hashes: &[u64]) {
        if self.generation == view.generation {
            return;
        }
        self.generation = view.generation;
        if rule.hash_on() != Some(HashOn::Client) || hashes.len() > MAX_ASSIGNED_CLIENTS {
            return;
        }
        let before = std::mem::take(&mut self.clients);
        let assign = |(client, hash): (usize, &u64)| {
            let current = rule.backend_of(*hash, view)?;
            let by_modulo = *view.usable.get(hash.checked_rem(view.usable.len() as u64)? as usize)?;
            Some(ClientBackend {
                current,
                previous: before.get(client).map_or(current, |it| it.current),
                by_modulo,
            })
        };
        self.clients = hashes.iter().enumerate().map_while(assign).collect();
        self.moves_by_modulo =
            before.iter().zip(&self.clients).filter(|(old, new)| old.by_modulo != new.by_modulo).count();
        self.changed_at = view.now;
    }
}
