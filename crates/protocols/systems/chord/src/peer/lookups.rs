//! Runs lookups over the network: for keys, for fingers, and for a joining node's place.

use netsplit_sim::Ctx;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::Text;

use super::{Peer, Query, Task, Timer};
use crate::identifiers::{Id, finger_start};
use crate::message::Message;
use crate::routing::{Lookup, Referral};

/// The reason for a lookup.
#[derive(Clone, Copy, Hash)]
pub(crate) enum Goal {
    /// The application wants a key's owner.
    Key {
        started: Nanos,
        is_manual: bool,
    },
    Finger(usize),
    Join,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    Pending,
    Found(Id),
    Failed,
}

/// A lookup of a key, as the picture shows it.
#[derive(Clone)]
pub(crate) struct LookupRecord {
    pub lookup: Lookup,
    /// The start, on the node's monotonic clock.
    pub started: Nanos,
    pub is_manual: bool,
    pub outcome: Outcome,
    /// The node's fingers at the start.
    pub fingers: Vec<Option<Id>>,
}

/// Statistics of a node's finished lookups of keys.
#[derive(Clone, Copy, Default)]
pub(crate) struct Totals {
    pub found: u64,
    pub failed: u64,
    /// The sum of the successful lookups' path lengths.
    pub hops: u64,
    pub timeouts: u64,
    /// The latest result, as `(key, owner)`.
    pub latest: (Id, Id),
}

impl Peer {
    /// The nodes take turns, and this node's comes after this many intervals.
    pub(super) fn schedule_random_lookup(&self, intervals: u64, ctx: &mut Ctx<'_, Self>) {
        if self.config.lookup_interval > 0 {
            ctx.set_timer(self.config.lookup_interval.max(MILLISECOND) * intervals, Timer::RandomLookup);
        }
    }

    /// Looks up a key, or a random one. A key beyond the last identifier wraps around.
    pub(super) fn look_up(&mut self, key: Option<u64>, is_manual: bool, ctx: &mut Ctx<'_, Self>) {
        if !self.is_member() {
            return;
        }
        let size = self.directory.size();
        let key = key.map_or_else(|| self.random_below(size, ctx), |key| (key % u64::from(size)) as Id);
        ctx.note(|| Text::new("chord-looks-up").with("key", key.to_string()));
        let (lookup, started) = (Lookup::new(key, self.table.id, self.table.refer(key)), ctx.elapsed());
        *self.record_mut(is_manual) = Some(LookupRecord {
            lookup: lookup.clone(),
            started,
            is_manual,
            outcome: Outcome::Pending,
            fingers: self.table.fingers.clone(),
        });
        self.advance(lookup, Goal::Key { started, is_manual }, ctx);
    }

    /// Refreshes the next finger, unless the previous one is still being looked up.
    pub(super) fn fix_finger(&mut self, ctx: &mut Ctx<'_, Self>) {
        if self.requests.iter().any(|request| matches!(request.task, Task::Lookup(_, Goal::Finger(_)))) {
            return;
        }
        let finger = self.next_finger;
        self.next_finger = (finger + 1) % self.table.fingers.len();
        let key = finger_start(self.table.id, finger, self.directory.bits);
        self.advance(Lookup::new(key, self.table.id, self.table.refer(key)), Goal::Finger(finger), ctx);
    }

    /// Asks the nodes of the initial ring, starting with a random one, for this node's place.
    pub(super) fn find_own_place(&mut self, ctx: &mut Ctx<'_, Self>) {
        let (id, mut contacts) = (self.table.id, self.directory.founders.clone());
        contacts.retain(|contact| *contact != id);
        let first = self.random_below(contacts.len() as u32, ctx);
        contacts.rotate_left(first as usize);
        self.advance(Lookup::new(id, id, Referral { closer: contacts, owners: Vec::new() }), Goal::Join, ctx);
    }

    pub(super) fn resume_lookup(
        &mut self,
        mut lookup: Lookup,
        goal: Goal,
        target: Id,
        reply: Option<Message>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        match reply {
            Some(Message::Referral(_, referral)) => lookup.record(Some(referral)),
            Some(_) => return self.finish_lookup(&lookup, goal, Some(target), ctx),
            None => {
                ctx.note(|| self.node_text("chord-skips", target).with("key", lookup.key.to_string()));
                lookup.record(None);
            }
        }
        self.advance(lookup, goal, ctx);
    }

    fn advance(&mut self, mut lookup: Lookup, goal: Goal, ctx: &mut Ctx<'_, Self>) {
        let Some(hop) = lookup.next_hop() else { return self.finish_lookup(&lookup, goal, None, ctx) };
        if hop.is_final && matches!(goal, Goal::Join) {
            return self.request(hop.referrer, Task::Query(Query::Join), ctx);
        }
        self.update_record(&lookup, goal, Outcome::Pending);
        self.request(hop.target, Task::Lookup(lookup, goal), ctx);
    }

    fn finish_lookup(&mut self, lookup: &Lookup, goal: Goal, owner: Option<Id>, ctx: &mut Ctx<'_, Self>) {
        self.update_record(lookup, goal, owner.map_or(Outcome::Failed, Outcome::Found));
        match goal {
            Goal::Key { .. } => self.report(lookup, owner, ctx),
            Goal::Finger(finger) => self.table.fingers[finger] = owner,
            Goal::Join => self.postpone_join(ctx),
        }
    }

    fn report(&mut self, lookup: &Lookup, owner: Option<Id>, ctx: &mut Ctx<'_, Self>) {
        let (key, hops) = (lookup.key, lookup.path_length());
        self.totals.timeouts += lookup.timeouts();
        let Some(owner) = owner else {
            self.totals.failed += 1;
            return ctx.note(|| Text::new("chord-gives-up").with("key", key.to_string()));
        };
        self.totals.found += 1;
        self.totals.hops += hops;
        self.totals.latest = (key, owner);
        ctx.note(|| self.node_text("chord-finds", owner).with("key", key.to_string()).with("hops", hops));
    }

    fn record_mut(&mut self, is_manual: bool) -> &mut Option<LookupRecord> {
        if is_manual { &mut self.manual_lookup } else { &mut self.random_lookup }
    }

    fn update_record(&mut self, lookup: &Lookup, goal: Goal, outcome: Outcome) {
        if let Goal::Key { started, is_manual } = goal
            && let Some(record) = self.record_mut(is_manual)
            && (record.started, record.lookup.key) == (started, lookup.key)
        {
            (record.lookup, record.outcome) = (lookup.clone(), outcome);
        }
    }
}
