//! The coordinator's write path. A write goes to all replicas, and the consistency level only sets how many
//! must acknowledge it.

use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::cells::{Cell, Change, Hint};
use super::gossip::Status;
use super::lwt;
use super::message::{Cassandra, Row};
use super::params::Level;
use super::ring::place;
use super::server::{Done, Open, Server, Timer, Work};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::names;

/// `write_request_timeout`.
pub(super) const TIMEOUT: Nanos = 2 * SECOND;

/// The next step once a write has enough acknowledgments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Then {
    /// Return this result to the client.
    Answer(Option<u64>),
    /// Restart the transaction, because this commit completed an earlier, unfinished proposal.
    Prepare,
}

/// A write in progress, which is tracked until all replicas respond or it times out.
#[derive(Clone, Debug)]
pub struct Writing {
    /// The cell being written.
    pub cell: Cell,
    /// The number of acknowledgments required.
    pub needs: usize,
    /// The number of acknowledgments so far.
    pub acks: usize,
    /// Replicas that have not answered.
    pub silent: Vec<NodeId>,
    /// Whether only acknowledgments from the coordinator's datacenter count.
    local: bool,
    then: Then,
    /// Whether the client has been answered.
    pub answered: bool,
}

impl Writing {
    pub(super) fn new(cell: Cell, needs: usize, silent: Vec<NodeId>, local: bool, then: Then) -> Self {
        Self { cell, needs, acks: 0, silent, local, then, answered: false }
    }
}

impl Server {
    /// Returns a strictly increasing timestamp (µs), based on the clock's whole milliseconds as in
    /// `ClientState`.
    pub(super) fn stamp(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.stamped = (ctx.clock() / MILLISECOND * 1_000).max(self.stamped + 1);
        self.stamped
    }

    /// Starts a write or a delete for a client.
    pub(super) fn write(&mut self, request: Request, cell: Cell, ctx: &mut Ctx<'_, Self>) {
        let (key, level) = (request.operation.key, self.config.write);
        let at = place(key);
        let pending = self.ring.pending(at);
        let all: Vec<NodeId> = self.ring.now.replicas(at).chain(pending.iter().copied()).collect();
        let (home, local) = (self.plan.location(self.me).0, level == Level::LocalQuorum);
        let counts = |node: &&NodeId| !local || self.plan.location(**node).0 == home;
        // Each pending replica adds a required acknowledgment, so that quorums overlap whether or not the
        // move completes.
        let more = if level == Level::Any { 0 } else { pending.iter().filter(counts).count() };
        let needs = self.plan.needs(level) + more;
        let (live, away): (Vec<NodeId>, Vec<NodeId>) = all.into_iter().partition(|node| self.is_up(*node));
        let up = live.iter().filter(counts).count();
        if level != Level::Any && up < needs {
            return self.unavailable(&request, up, needs, ctx);
        }
        let writing = Writing::new(cell, needs, live.clone(), local, Then::Answer(None));
        let id = self.begin(request, Work::Write(writing), ctx);
        self.writes.push(ctx.elapsed().saturating_add(TIMEOUT), id, 0);
        for node in away {
            let kept = self.hint(node, key, cell, ctx);
            if kept && level == Level::Any {
                self.count(id, None, ctx);
            }
        }
        self.spread(id, key, cell, &live, ctx);
        self.arm(ctx);
    }

    /// Sends a write to each local replica, and to one replica per remote datacenter, which forwards it. This
    /// node's own copy is written last.
    fn spread(&mut self, id: u64, key: u64, cell: Cell, live: &[NodeId], ctx: &mut Ctx<'_, Self>) {
        let (me, home) = (self.me, self.plan.location(self.me).0);
        let mutation = |forward: Vec<NodeId>| {
            Cassandra::Row(id, Row::Mutation { key, cell, home: me, forward: forward.into() })
        };
        let mut passed: Vec<u16> = Vec::new();
        for node in live.iter().filter(|node| **node != me) {
            let center = self.plan.location(*node).0;
            if center == home {
                self.say(*node, mutation(Vec::new()), ctx);
            } else if !passed.contains(&center) {
                passed.push(center);
                let others =
                    live.iter().filter(|other| *other != node && self.plan.location(**other).0 == center);
                let others = others.copied().collect();
                self.say(*node, mutation(others), ctx);
            }
        }
        if live.contains(&me) {
            self.say(me, mutation(Vec::new()), ctx);
        }
    }

    /// Counts a replica's acknowledgment, or a stored hint if `from` is `None`.
    pub(super) fn count(&mut self, tag: u64, from: Option<NodeId>, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let home = self.plan.location(self.me).0;
        let near = from.is_none_or(|node| self.plan.location(node).0 == home);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let request = open.request;
        let Work::Write(writing) = &mut open.work else { return };
        if let Some(from) = from {
            let Some(at) = writing.silent.iter().position(|node| *node == from) else { return };
            writing.silent.remove(at);
        }
        writing.acks += usize::from(near || !writing.local);
        let (cell, over) = (writing.cell, writing.silent.is_empty());
        if writing.acks == writing.needs {
            writing.answered = true;
            let Then::Answer(answer) = writing.then else { return self.prepare(id, ctx) };
            self.done = Some(Done { id, key: request.operation.key, cell: Some(cell), wrote: true });
            self.reply(&request, Answer::Ok(answer), ctx);
        }
        if over {
            self.close(id);
        }
    }

    /// Handles a write timeout: stores hints for the silent replicas, and reports an unknown outcome if the
    /// level was not met.
    pub(super) fn write_timeout(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get(&id) else { return };
        let request = open.request;
        let Work::Write(writing) = open.work.clone() else {
            let key = request.operation.key;
            ctx.notable(|| Text::new("cassandra-lwt-timeout").with("key", names::format_key(key)));
            self.close(id);
            return self.reply(&request, lwt::given_up(request.operation.function), ctx);
        };
        self.close(id);
        let key = request.operation.key;
        let mut kept = 0;
        for node in &writing.silent {
            kept += u32::from(self.hint(*node, key, writing.cell, ctx));
        }
        if writing.answered {
            return;
        }
        if self.config.write == Level::Any && kept > 0 {
            return self.reply(&request, Answer::Ok(None), ctx);
        }
        let silent = writing.silent.first().copied().unwrap_or(self.me);
        self.recent.0.held_up = Some((request.client, request.operation.number, silent));
        ctx.notable(|| {
            let text = Text::new("cassandra-write-timeout").with("key", names::format_key(key));
            let text = text.with("silent", silent);
            text.with("acks", writing.acks as u64).with("needs", writing.needs as u64)
        });
        self.reply(&request, Answer::Unsure(Cause::Timeout), ctx);
    }

    /// Rejects a request up front because too few replicas are up.
    pub(super) fn unavailable(
        &mut self,
        request: &Request,
        up: usize,
        needs: usize,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let key = request.operation.key;
        self.recent.0.refused = Some((key, ctx.clock()));
        ctx.note(|| {
            let text = Text::new("cassandra-unavailable").with("key", names::format_key(key));
            text.with("up", up as u64).with("needs", needs as u64)
        });
        self.reply(request, Answer::Refused(Cause::Unavailable), ctx);
    }

    /// Stores a hint for a replica that missed a write, unless hints are disabled, the node has left, or the
    /// hint window has passed.
    pub(super) fn hint(&mut self, node: NodeId, key: u64, cell: Cell, ctx: &mut Ctx<'_, Self>) -> bool {
        let now = ctx.clock();
        let Some(peer) = self.peers.get(&node.0) else { return false };
        let away = if peer.alive { 0 } else { ctx.elapsed().saturating_sub(peer.since) };
        let oldest = self.store.hints_for(node.0).next().map_or(now, |(_, hint)| hint.made);
        let window = self.config.window();
        let late = away > window || now.saturating_sub(oldest) > window;
        if !self.config.hinted_handoff || peer.state.status == Status::Left || late {
            ctx.note(|| {
                Text::new("cassandra-no-hint").with("node", node).with("key", names::format_key(key))
            });
            return false;
        }
        self.hinted += 1;
        let number = u64::from(ctx.incarnation()) << 32 | self.hinted;
        self.change(Change::Hint(node.0, number, Hint { key, cell, made: now }), ctx);
        ctx.note(|| Text::new("cassandra-hint").with("node", node).with("key", names::format_key(key)));
        true
    }

    /// Ensures that timers are set for the next write and read deadlines.
    pub(super) fn arm(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        if let Some(delay) = self.writes.arm(now) {
            ctx.set_timer(delay, Timer::Writes);
        }
        if let Some(delay) = self.reads.arm(now) {
            ctx.set_timer(delay, Timer::Reads);
        }
    }
}

/// Formats a cell's value, or "deleted" for a tombstone.
pub(super) fn value(cell: &Cell) -> String {
    cell.seen().map_or_else(|| "deleted".to_owned(), names::format_value)
}
