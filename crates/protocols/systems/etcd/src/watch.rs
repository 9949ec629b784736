//! etcd's invariants, checked after every event with a global view of all members and clients.
//!
//! - `same_revision`: all members apply the same changes at each revision, and a member's revision never
//!   decreases.
//! - `watch_gapless`: each batch of watch events continues from the previous one and contains exactly the
//!   changes in between ("etcd API guarantees", Watch APIs: ordered, unique, reliable, atomic, resumable).
//! - `lease_kept`: no lease is revoked as expired while it is valid on the leader's clock.
//! - `lease_keys`: no key is attached to a lease that does not exist.
//! - `fresh_reads`: a linearizable read sees every write that was acknowledged before it arrived.
//!
//! The tests of the `raft` system cover the invariants of the log itself.

use netsplit_sim::NodeId;
use netsplit_sim::small::{Map, Set, Window};
use netsplit_sim::view::Text;
use netsplit_sim::watch;
use netsplit_sim::watch::Violation;

use super::Member;
use super::session::Session;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::etcd::{Deed, Event, KeyValue, Server, place};
use netsplit_parts::host::AsServer;

/// How many recent reads are remembered per client.
const KEPT: usize = 256;

/// The invariant checker for an etcd cluster.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// Every change, as the first member to apply it saw it.
    history: Chunked<Event>,
    /// Each member's state when it was last checked: (event count, incarnation, revision).
    seen: Map<u32, (u64, u32, u64)>,
    /// The last batch that each watch received: (batch number, end revision).
    watched: Map<u32, (u64, u64)>,
    /// The highest revision that was acknowledged.
    acknowledged: u64,
    /// The highest acknowledged revision when each read arrived, by client and operation number.
    floors: Map<u32, Window<u64>>,
    /// The violations already reported, so that each is reported once per node.
    told: Set<(u32, &'static str)>,
    /// The number of linearizable reads answered.
    pub reads: u64,
    /// The number of events delivered to watches.
    pub events: u64,
}

/// Builds a violation. Not inlined, to keep the code small.
#[inline(never)]
fn breach(who: NodeId, invariant: &'static str, id: &'static str, number: u64) -> Option<Violation> {
    let text = Text::new(id).with("node", who).with("revision", number);
    Some(Violation { invariant, nodes: vec![who], text })
}

impl Watch {
    fn server(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        let now = (server.events, server.life, server.store.revision);
        let before = self.seen.insert(who.0, now).unwrap_or_default();
        if (before.0, before.1) == (now.0, now.1) {
            return None;
        }
        if before.1 == now.1 && now.2 < before.2 {
            return breach(who, "same_revision", "etcd-breach-back", now.2);
        }
        // Run both checks, because each updates its own state.
        let (changes, deeds) = (self.changes(who, server), self.deeds(who, server));
        changes.or(deeds).or_else(|| {
            let store = &server.store;
            let orphan = |held: &&KeyValue| held.lease > 0 && !store.leases.contains_key(&held.lease);
            let held = store.keys.values().find(orphan).filter(|_| !server.fresh.is_empty())?;
            breach(who, "lease_keys", "etcd-breach-orphan", held.lease)
        })
    }

    fn changes(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        for event in &server.fresh {
            let at = place(&self.history, |known| (known.revision, known.sub) < (event.revision, event.sub));
            match self.history.get(at) {
                Some(known) if known == event => {}
                None if self
                    .history
                    .iter()
                    .next_back()
                    .is_none_or(|last| last.revision <= event.revision) =>
                {
                    self.history.push(*event);
                }
                _ => return breach(who, "same_revision", "etcd-breach-revision", event.revision),
            }
        }
        None
    }

    fn deeds(&mut self, who: NodeId, server: &Server) -> Option<Violation> {
        for deed in &server.deeds {
            match *deed {
                Deed::Asked(client, number) => {
                    // A retried read counts from its first attempt.
                    let floors = self.floors.get_or_insert_with(client.0, Window::default);
                    floors.add(number, self.acknowledged);
                    if floors.len() > KEPT {
                        floors.pop_first();
                    }
                }
                Deed::Answered(client, number, revision) => {
                    self.reads += 1;
                    let floor = self.floors.get(&client.0).and_then(|floors| floors.get(number));
                    if floor.is_some_and(|floor| revision < *floor) {
                        return breach(who, "fresh_reads", "etcd-breach-stale", revision);
                    }
                }
                Deed::Acknowledged(revision) => self.acknowledged = self.acknowledged.max(revision),
                Deed::Early(lease) => return breach(who, "lease_kept", "etcd-breach-early", lease),
            }
        }
        None
    }

    fn session(&mut self, who: NodeId, session: &Session) -> Option<Violation> {
        let told = session.told.as_ref()?;
        let (number, before) = self.watched.insert(who.0, (told.number, told.until)).unwrap_or_default();
        if number == told.number {
            return None;
        }
        self.events += told.events.len() as u64;
        if !told.first && told.after != before {
            return breach(who, "watch_gapless", "etcd-breach-watch", before + 1);
        }
        let from = place(&self.history, |event| event.revision <= told.after);
        let until = place(&self.history, |event| event.revision <= told.until);
        let expected = (from..until).filter_map(|at| self.history.get(at));
        let mut expected = expected.filter(|event| session.key.is_none_or(|key| key == event.key));
        for event in told.events.iter() {
            if expected.next() != Some(event) {
                return breach(who, "watch_gapless", "etcd-breach-watch", event.revision);
            }
        }
        let missed = expected.next()?.revision;
        breach(who, "watch_gapless", "etcd-breach-watch", missed)
    }
}

impl<N: AsServer<Member>> watch::Watch<N> for Watch {
    fn after(&mut self, nodes: &[N], who: NodeId, _: &[bool]) -> Option<Violation> {
        let breach = match nodes.get(who.index())?.server()? {
            Member::Server(server) => self.server(who, server),
            Member::Session(session) => self.session(who, session),
        }?;
        self.told.add((who.0, breach.invariant)).then_some(breach)
    }

    fn heap(&self) -> usize {
        let floors: usize = self.floors.values().map(|of| 16 * of.len()).sum();
        self.history.heap() + floors
    }
}
