//! Lightweight transactions: compare-and-set on a row, decided by Paxos among its replicas.
//!
//! This is variant v1, the default in 4.1 (`paxos_variant`). It takes four round trips: prepare, read,
//! propose and commit.

use netsplit_sim::draw::Purpose;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::cells::{Cell, Change};
use super::message::{Cassandra, Lwt};
use super::params::Level;
use super::ring::place;
use super::server::{Done, Open, Server, Timer, Work};
use super::write::{Then, Writing};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::names;

const PAUSE: Purpose = Purpose::named("cassandra.lwt.pause");

/// `cas_contention_timeout`: how long a coordinator keeps retrying under contention.
const CONTENTION: Nanos = SECOND;

/// A Paxos ballot. Higher ballots win, and the ballot's time becomes the timestamp of the write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The coordinator's clock (µs), raised above every ballot that the transaction has seen.
    pub time: u64,
    /// The coordinator, which breaks ties.
    pub node: u32,
}

/// A proposed write: whether it deletes, and the value. `None` for a read or a failed condition.
pub type Update = Option<(bool, u64)>;

/// A replica's Paxos state for one row (`system.paxos`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Paxos {
    /// The highest ballot promised. Lower ballots are rejected.
    pub promised: Ballot,
    /// The last accepted proposal that is not known to be committed.
    pub accepted: Option<(Ballot, Update)>,
    /// The most recent commit.
    pub committed: Option<(Ballot, Cell)>,
}

impl Paxos {
    fn latest(&self) -> Ballot {
        let accepted = self.accepted.map_or(Ballot::default(), |(ballot, _)| ballot);
        let committed = self.committed.map_or(Ballot::default(), |(ballot, _)| ballot);
        self.promised.max(accepted).max(committed)
    }
}

/// The coordinator's state for one transaction.
#[derive(Clone, Debug)]
pub struct Round {
    /// The participating replicas. `needs` is the size of a quorum.
    nodes: Vec<NodeId>,
    needs: usize,
    /// The current ballot.
    pub ballot: Ballot,
    /// The time that the next ballot must exceed (µs).
    after: u64,
    promises: Vec<(NodeId, Paxos)>,
    /// The update being proposed, once the propose phase has begun.
    proposes: Option<Update>,
    /// Whether the proposal completes an earlier, unfinished one.
    replays: bool,
    accepts: usize,
    refusals: usize,
    /// The result for the client: for a compare-and-set, 1 if it was applied and 0 if not.
    answer: Option<u64>,
}

impl Server {
    /// This node's Paxos state for a row.
    fn paxos(&self, key: u64) -> Paxos {
        self.store.paxos.get(&key).copied().unwrap_or_default()
    }

    /// Handles a Paxos message, as a replica or as the coordinator.
    pub(super) fn lwt(&mut self, from: NodeId, tag: u64, message: Lwt, ctx: &mut Ctx<'_, Self>) {
        let answer = |lwt: Lwt| Cassandra::Lwt(tag, lwt);
        match message {
            Lwt::Prepare(key, ballot) => {
                let known = self.paxos(key);
                if ballot <= known.latest() {
                    return self.say(from, answer(Lwt::Refuse(known.latest())), ctx);
                }
                self.change(Change::Paxos(key, Paxos { promised: ballot, ..known }), ctx);
                self.confirm(from, answer(Lwt::Promise(known)), ctx);
            }
            Lwt::Propose(key, ballot, update) => {
                let known = self.paxos(key);
                if ballot < known.latest() {
                    return self.say(from, answer(Lwt::Refuse(known.latest())), ctx);
                }
                self.change(Change::Paxos(key, Paxos { accepted: Some((ballot, update)), ..known }), ctx);
                self.confirm(from, answer(Lwt::Accepted), ctx);
            }
            Lwt::Commit(key, ballot, cell) => {
                self.keep(key, cell, ctx);
                let known = self.paxos(key);
                if known.committed.is_none_or(|(last, _)| last < ballot) {
                    let accepted = known.accepted.filter(|(accepted, _)| *accepted > ballot);
                    let paxos = Paxos { accepted, committed: Some((ballot, cell)), ..known };
                    self.change(Change::Paxos(key, paxos), ctx);
                }
                self.confirm(from, answer(Lwt::Committed), ctx);
            }
            Lwt::Promise(known) => self.promised(from, tag, known, ctx),
            Lwt::Accepted => self.accepted(tag, ctx),
            Lwt::Refuse(latest) => self.refused(tag, latest, ctx),
            Lwt::Committed => self.count(tag, Some(from), ctx),
        }
    }

    /// Starts a transaction for a client.
    pub(super) fn transact(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let at = place(request.operation.key);
        let pending = self.ring.pending(at);
        let all: Vec<NodeId> = self.ring.now.replicas(at).chain(pending.iter().copied()).collect();
        let needs = all.len() / 2 + 1;
        let nodes: Vec<NodeId> = all.into_iter().filter(|node| self.is_up(*node)).collect();
        // With more than one pending replica, quorums might not overlap.
        if nodes.len() < needs || pending.len() > 1 {
            return self.unavailable(&request, nodes.len(), needs, ctx);
        }
        let id = self.begin(request, Work::Paxos, ctx);
        let round = Round {
            nodes,
            needs,
            ballot: Ballot::default(),
            after: 0,
            promises: Vec::new(),
            proposes: None,
            replays: false,
            accepts: 0,
            refusals: 0,
            answer: None,
        };
        if let Some(open) = self.open.get_mut(&id) {
            open.round = Some(Box::new(round));
        }
        self.writes.push(ctx.elapsed().saturating_add(super::write::TIMEOUT), id, 0);
        self.arm(ctx);
        self.prepare(id, ctx);
    }

    /// Sends a message to all participants, and to this node last.
    fn send_all(&mut self, id: u64, message: Lwt, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get(&id) else { return };
        let (tag, me) = (open.tag(id), self.me);
        let nodes = open.round.as_ref().map_or(Vec::new(), |round| round.nodes.clone());
        let own = nodes.contains(&me).then_some(me);
        for node in nodes.into_iter().filter(|node| *node != me).chain(own) {
            self.say(node, Cassandra::Lwt(tag, message.clone()), ctx);
        }
    }

    /// The prepare phase: replicas promise to reject lower ballots, and report unfinished proposals.
    pub(super) fn prepare(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        let time = self.stamp(ctx);
        let me = self.me;
        let Some(open) = self.open.get_mut(&id) else { return };
        if now.saturating_sub(open.began) >= CONTENTION {
            return self.write_timeout(id, ctx);
        }
        open.turn = open.turn.wrapping_add(1);
        open.work = Work::Paxos;
        let key = open.request.operation.key;
        let Some(round) = &mut open.round else { return };
        round.ballot = Ballot { time: time.max(round.after + 1), node: me.0 };
        (round.promises, round.proposes, round.replays) = (Vec::new(), None, false);
        let ballot = round.ballot;
        // Keep this separate from the node's own timestamps, or a fast clock would spread (CASSANDRA-7801).
        round.after = round.after.max(ballot.time);
        self.send_all(id, Lwt::Prepare(key, ballot), ctx);
    }

    fn promised(&mut self, from: NodeId, tag: u64, known: Paxos, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let (key, reads) = (open.request.operation.key, open.request.operation.function == Function::Read);
        let Some(round) = &mut open.round else { return };
        round.promises.push((from, known));
        if round.promises.len() < round.needs {
            return;
        }
        let committed = round.promises.iter().filter_map(|(_, known)| known.committed).max();
        let newest = committed.map(|(ballot, _)| ballot);
        let accepted =
            round.promises.iter().filter_map(|(_, known)| known.accepted).max_by_key(|(ballot, _)| *ballot);
        // An unfinished proposal may have been chosen, so complete it first. An empty one has no effect, and
        // is skipped.
        if let Some((ballot, Some(update))) = accepted.filter(|(ballot, _)| Some(*ballot) > newest) {
            ctx.note(|| {
                Text::new("cassandra-finishes")
                    .with("key", names::format_key(key))
                    .with("node", NodeId(ballot.node))
            });
            return self.propose(id, Some(update), true, ctx);
        }
        // A quorum must have the last commit before the next transaction starts. The new timestamp must also
        // be strictly later, because on a tie between two coordinators the greater value would win.
        if let Some((ballot, cell)) = committed {
            if round.ballot.time <= ballot.time {
                return self.prepare(id, ctx);
            }
            let lacks = |known: &Paxos| known.committed.map(|(ballot, _)| ballot) != newest;
            let missing = round.promises.iter().filter(|(_, known)| lacks(known)).map(|(node, _)| *node);
            let missing: Vec<NodeId> = missing.collect();
            if !missing.is_empty() {
                for node in missing {
                    self.say(node, Cassandra::Lwt(0, Lwt::Commit(key, ballot, cell)), ctx);
                }
                return self.prepare(id, ctx);
            }
        }
        if reads { self.propose(id, None, false, ctx) } else { self.look(id, ctx) }
    }

    /// The read phase: fetches the row's current value with an ordinary QUORUM read.
    fn look(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get(&id) else { return };
        let request = open.request;
        match self.reading(request.operation.key, Level::Quorum) {
            Ok(reading) => {
                if let Some(open) = self.open.get_mut(&id) {
                    (open.turn, open.work) = (open.turn.wrapping_add(1), Work::Read(reading));
                }
                self.ask(id, ctx);
            }
            Err((up, needs)) => {
                self.close(id);
                self.unavailable(&request, up, needs, ctx);
            }
        }
    }

    /// Continues after the read phase: answers a read, or evaluates the condition and proposes the update.
    pub(super) fn compared(&mut self, id: u64, cell: Option<Cell>, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { request, round: Some(round), .. }) = self.open.get_mut(&id) else { return };
        let (request, asked) = (*request, request.operation);
        let now = cell.and_then(|cell| cell.seen());
        let update = match asked.function {
            Function::Read => {
                self.close(id);
                self.done = Some(Done { id, key: asked.key, cell, wrote: false });
                return self.reply(&request, Answer::Ok(now), ctx);
            }
            Function::Cas => (now.unwrap_or(0) == asked.expected).then_some((false, asked.value)),
            Function::Delete => Some((true, 0)),
            _ => Some((false, asked.value)),
        };
        round.answer = (asked.function == Function::Cas).then_some(u64::from(update.is_some()));
        self.propose(id, update, false, ctx);
    }

    /// The propose phase: replicas accept unless they have since promised a higher ballot.
    fn propose(&mut self, id: u64, update: Update, replays: bool, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        let key = open.request.operation.key;
        (open.turn, open.work) = (open.turn.wrapping_add(1), Work::Paxos);
        let Some(round) = &mut open.round else { return };
        (round.proposes, round.replays, round.accepts, round.refusals) = (Some(update), replays, 0, 0);
        let ballot = round.ballot;
        self.send_all(id, Lwt::Propose(key, ballot, update), ctx);
    }

    fn accepted(&mut self, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let (request, key) = (open.request, open.request.operation.key);
        let Some(round) = &mut open.round else { return };
        round.accepts += 1;
        if round.accepts < round.needs {
            return self.divided(id, ctx);
        }
        let (ballot, answer, replays) = (round.ballot, round.answer, round.replays);
        match round.proposes.flatten() {
            Some((deleted, value)) => {
                let cell = Cell { time: ballot.time, deleted, value };
                let then = if replays { Then::Prepare } else { Then::Answer(answer) };
                self.commit(id, key, ballot, cell, then, ctx);
            }
            // No earlier proposal can take effect now, so it is safe to read.
            None if request.operation.function == Function::Read => self.look(id, ctx),
            None => {
                self.close(id);
                self.reply(&request, Answer::Ok(answer), ctx);
            }
        }
    }

    /// Handles a rejection from a replica that has seen a higher ballot.
    fn refused(&mut self, tag: u64, latest: Ballot, ctx: &mut Ctx<'_, Self>) {
        let id = Open::of(tag);
        let Some(open) = self.open.get_mut(&id).filter(|open| open.tag(id) == tag) else { return };
        let Some(round) = &mut open.round else { return };
        round.after = round.after.max(latest.time);
        if round.proposes.is_none() || round.replays {
            return self.give_way(id, ctx);
        }
        round.refusals += 1;
        self.divided(id, ctx);
    }

    /// Handles a proposal that has no quorum once all replicas have responded. If none accepted, it is
    /// retried. Otherwise its outcome is unknown.
    fn divided(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { round: Some(round), .. }) = self.open.get(&id) else { return };
        if round.accepts + round.refusals < round.nodes.len() {
            return;
        }
        if round.accepts == 0 { self.give_way(id, ctx) } else { self.write_timeout(id, ctx) }
    }

    /// Backs off for a random time, so that the competing coordinator can finish.
    fn give_way(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        open.turn = open.turn.wrapping_add(1);
        let (tag, key) = (open.tag(id), open.request.operation.key);
        ctx.note(|| Text::new("cassandra-gives-way").with("key", names::format_key(key)));
        let pause = ctx.draw(PAUSE, tag) % (100 * MILLISECOND);
        ctx.set_timer(pause, Timer::Again(tag));
    }

    /// The commit phase: sends the chosen cell to all replicas, and waits for as many as the write level
    /// requires.
    fn commit(&mut self, id: u64, key: u64, ballot: Ballot, cell: Cell, then: Then, ctx: &mut Ctx<'_, Self>) {
        let at = place(key);
        let pending = self.ring.pending(at);
        let all: Vec<NodeId> = self.ring.now.replicas(at).chain(pending.iter().copied()).collect();
        let needs = self.plan.needs(self.config.write) + pending.len();
        let (live, away): (Vec<NodeId>, Vec<NodeId>) = all.into_iter().partition(|node| self.is_up(*node));
        let Some(open) = self.open.get_mut(&id) else { return };
        open.turn = open.turn.wrapping_add(1);
        open.work = Work::Write(Writing::new(cell, needs, live.clone(), false, then));
        let tag = open.tag(id);
        if then != Then::Prepare {
            for node in away {
                self.hint(node, key, cell, ctx);
            }
        }
        let own = live.contains(&self.me).then_some(self.me);
        let me = self.me;
        for node in live.into_iter().filter(|node| *node != me).chain(own) {
            self.say(node, Cassandra::Lwt(tag, Lwt::Commit(key, ballot, cell)), ctx);
        }
    }
}

/// The answer for a transaction that timed out. A read had no effect, but the outcome of a write is unknown.
pub(super) fn given_up(function: Function) -> Answer {
    if function == Function::Read { Answer::Refused(Cause::Timeout) } else { Answer::Unsure(Cause::Timeout) }
}
