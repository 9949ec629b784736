//! Writes, as their coordinator sees them: they go to all replicas, and the level only counts answers.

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

/// What follows once a write has enough answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Then {
    /// The client hears this.
    Answer(Option<u64>),
    /// It finished what another transaction had begun, and its own begins anew.
    Prepare,
}

/// A write, until all replicas have answered or it has lasted for too long.
#[derive(Clone, Debug)]
pub struct Writing {
    /// What is written.
    pub cell: Cell,
    /// How many answers make it done.
    pub needs: usize,
    /// How many there are.
    pub acks: usize,
    /// Replicas that have not answered.
    pub silent: Vec<NodeId>,
    /// Only answers from the coordinator's own datacentre count.
    local: bool,
    then: Then,
    /// The client has its answer.
    pub answered: bool,
}

impl Writing {
    pub(super) fn new(cell: Cell, needs: usize, silent: Vec<NodeId>, local: bool, then: Then) -> Self {
        Self { cell, needs, acks: 0, silent, local, then, answered: false }
    }
}

impl Server {
    /// A timestamp: the clock's, in whole milliseconds as in `ClientState`, and never one that this node gave before (µs).
    pub(super) fn stamp(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.stamped = (ctx.clock() / MILLISECOND * 1_000).max(self.stamped + 1);
        self.stamped
    }

    /// A client writes or deletes a row.
    pub(super) fn write(&mut self, request: Request, cell: Cell, ctx: &mut Ctx<'_, Self>) {
        let (key, level) = (request.operation.key, self.config.write);
        let at = place(key);
        let pending = self.ring.pending(at);
        let all: Vec<NodeId> = self.ring.now.replicas(at).chain(pending.iter().copied()).collect();
        let (home, local) = (self.plan.location(self.me).0, level == Level::LocalQuorum);
        let counts = |node: &&NodeId| !local || self.plan.location(**node).0 == home;
        // Who is still to become a replica has to answer on top, so that quorums meet whatever becomes of it.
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

    /// Sends a write to replicas: to each in this datacentre, and to one in each other, which passes it on. The own copy is last.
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

    /// A replica has a write; or, without one, a hint counts in its place.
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

    /// A write has waited for too long: who is silent gets a hint, and the client hears that nobody knows.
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
        ctx.notable(|| {
            let text = Text::new("cassandra-write-timeout").with("key", names::format_key(key));
            text.with("acks", writing.acks as u64).with("needs", writing.needs as u64)
        });
        self.reply(&request, Answer::Unsure(Cause::Timeout), ctx);
    }

    /// Refuses beforehand what cannot succeed.
    pub(super) fn unavailable(
        &mut self,
        request: &Request,
        up: usize,
        needs: usize,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let key = request.operation.key;
        ctx.note(|| {
            let text = Text::new("cassandra-unavailable").with("key", names::format_key(key));
            text.with("up", up as u64).with("needs", needs as u64)
        });
        self.reply(request, Answer::Refused(Cause::Unavailable), ctx);
    }

    /// Keeps a hint for a node that has missed a write, unless that is pointless or it has been away for too long.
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

    /// Sees to it that a timer is set for the next operation that may last too long.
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

/// What a row has, in a word.
pub(super) fn value(cell: &Cell) -> String {
    cell.seen().map_or_else(|| "deleted".to_owned(), names::format_value)
}
