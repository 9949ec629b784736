//! Checks strong eventual consistency against a global record of all updates.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::clock::{SITES, Vector};
use super::discarded::DiscardedWrites;
use super::replica::Replica;
use super::settings::Data;
use super::spec;
use super::update::Update;
use super::value::Value;
use netsplit_parts::host::AsServer;
use netsplit_parts::names;

/// The maximum number of updates to one object for which the specification is evaluated.
const MAX_CHECKED_UPDATES: usize = 500;

/// The invariants. Each is reported at most once.
const INVARIANTS: [&str; 4] = ["as_updates_say", "same_updates_same_value", "not_below_zero", "latest_seen"];
// Their indices in that list.
const MATCHES_SPECIFICATION: usize = 0;
const CONVERGES: usize = 1;
const NOT_BELOW_ZERO: usize = 2;
const READS_SEE_ACKNOWLEDGED: usize = 3;

/// Records all updates and checks the invariants.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// All updates, by key.
    updates: Map<u64, Vec<Arc<Update>>>,
    /// The last update of each site.
    last_updates: Vector,
    /// The last update that each site acknowledged to a client.
    acknowledged: Vector,
    discarded: DiscardedWrites,
    reported: [bool; INVARIANTS.len()],
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

impl Watch {
    fn remember(&mut self, update: &Arc<Update>) {
        let site = update.dot.site;
        let number = update.dot.number;
        if number <= self.last_updates[site as usize] {
            // The number is being reused, so a crash lost the earlier updates from here on before they were
            // replicated.
            let survives = |old: &Arc<Update>| old.dot.site != site || old.dot.number < number;
            self.updates.iter_mut().for_each(|(_, updates)| updates.retain(survives));
            self.discarded.forget(update.dot);
        }
        self.last_updates[site as usize] = number;
        self.updates.get_or_insert_with(update.key, Vec::new).push(Arc::clone(update));
    }

    /// Finds a changed key whose value violates the specification, and returns it with the expected value.
    fn find_spec_violation(&self, replica: &Replica) -> Option<(u64, Value)> {
        let seen = replica.durable.state.seen.vector();
        replica.latest_event.changed.iter().find_map(|key| {
            let updates = self.updates.get(key).filter(|updates| updates.len() <= MAX_CHECKED_UPDATES)?;
            let seen_updates: Vec<&Update> =
                updates.iter().map(|update| &**update).filter(|update| update.dot.is_in(seen)).collect();
            let expected = spec::value(replica.rules.kind, &seen_updates)?;
            (replica.value(*key) != expected).then_some((*key, expected))
        })
    }

    fn report(&mut self, invariant: usize, nodes: &[usize], text: Text) {
        self.reported[invariant] = true;
        self.pending.push_back(Violation::new(INVARIANTS[invariant], nodes, text));
    }

    /// Counts the acknowledged updates to the key just read that this replica has not seen.
    fn missed(&self, replica: &Replica) -> usize {
        let seen = replica.durable.state.seen.vector();
        let key = replica.latest_event.read;
        let updates = key.and_then(|key| self.updates.get(&key));
        let missed = |update: &&Arc<Update>| update.dot.is_in(&self.acknowledged) && !update.dot.is_in(seen);
        updates.map_or(0, |updates| updates.iter().filter(missed).count())
    }
}

fn is_register(replica: &Replica) -> bool {
    replica.rules.kind.data() == Data::Register
}

/// Finds a replica with the same updates but a different value, and returns its index, the key and that
/// value.
fn find_divergent_peer<N: AsServer<Replica>>(
    nodes: &[N],
    replica: &Replica,
    up: &[bool],
) -> Option<(usize, u64, String)> {
    let is_live_peer = |peer: &usize| up[*peer] && *peer != replica.me as usize;
    (0..replica.sites as usize).filter(is_live_peer).find_map(|peer| {
        let other = nodes[peer].server()?;
        if other.durable.state.seen.vector() != replica.durable.state.seen.vector() {
            return None;
        }
        let differs = |key: &&u64| !replica.agrees_with(other, **key);
        replica
            .durable
            .state
            .objects
            .keys()
            .find(differs)
            .map(|key| (peer, *key, other.value(*key).to_english()))
    })
}

impl<N: AsServer<Replica>> watch::Watch<N> for Watch {
    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }

    fn skipped_check(&self, invariant: &str) -> Option<Text> {
        let is_skipped = invariant == INVARIANTS[MATCHES_SPECIFICATION]
            && self.updates.values().any(|updates| updates.len() > MAX_CHECKED_UPDATES);
        is_skipped.then(|| Text::new("crdt-check-skipped").with("limit", MAX_CHECKED_UPDATES as u64))
    }

    fn discarded_writes(&self, nodes: &[N]) -> Option<u64> {
        let replica = nodes.first()?.server()?;
        is_register(replica).then(|| self.discarded.count(&self.acknowledged))
    }

    fn heap_bytes(&self) -> usize {
        let updates: usize = self.updates.values().map(|updates| 40 + 8 * updates.len()).sum();
        updates + self.discarded.heap_bytes()
    }

    /// - `as_updates_say`: a replica's value matches the specification for the updates it has seen.
    /// - `same_updates_same_value`: replicas that have seen the same updates have the same value.
    /// - `not_below_zero`: if sites check before decrementing, no counter becomes negative.
    /// - `latest_seen`: a replica that serves a read has seen all updates acknowledged before it.
    fn after(&mut self, nodes: &[N], node_id: NodeId, up: &[bool]) -> Option<Violation> {
        let replica = nodes.get(node_id.index())?.server()?;
        let latest_event = &replica.latest_event;
        latest_event.created.iter().for_each(|update| self.remember(update));
        if is_register(replica) {
            latest_event.created.iter().for_each(|update| self.discarded.record(update, replica.sites));
            self.discarded.check(replica);
        }
        let acknowledged = &mut self.acknowledged[node_id.index().min(SITES - 1)];
        *acknowledged = replica.acknowledged.max(*acknowledged);
        let text = |id, key: u64| {
            Text::new(id)
                .with("node", node_id)
                .with("key", names::format_key(key))
                .with("value", replica.value(key).to_english())
        };
        let own_index = node_id.index();
        if !self.reported[MATCHES_SPECIFICATION]
            && let Some((key, expected)) = self.find_spec_violation(replica)
        {
            let text = text("breach-crdt-odd", key).with("expected", expected.to_english());
            self.report(MATCHES_SPECIFICATION, &[own_index], text);
        }
        let has_changed = latest_event.has_new_updates || !latest_event.changed.is_empty();
        if !self.reported[CONVERGES]
            && has_changed
            && let Some((peer, key, other_value)) = find_divergent_peer(nodes, replica, up)
        {
            let text =
                text("breach-crdt-apart", key).with("peer", NodeId(peer as u32)).with("other", other_value);
            self.report(CONVERGES, &[own_index, peer], text);
        }
        let is_negative = |key: &&u64| matches!(replica.value(**key), Value::Number(sum) if sum < 0);
        if replica.checks_decrements
            && !self.reported[NOT_BELOW_ZERO]
            && let Some(&key) = latest_event.changed.iter().find(is_negative)
        {
            self.report(NOT_BELOW_ZERO, &[own_index], text("breach-crdt-below-zero", key));
        }
        if !self.reported[READS_SEE_ACKNOWLEDGED]
            && let Some(key) = latest_event.read
            && let missed @ 1.. = self.missed(replica)
        {
            let text = text("breach-crdt-missed", key).with("count", missed as u64);
            self.report(READS_SEE_ACKNOWLEDGED, &[own_index], text);
        }
        self.pending.pop_front()
    }
}
