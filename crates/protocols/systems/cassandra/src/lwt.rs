//! Light-weight transactions: a row is compared and set by Paxos among its replicas, in four round trips. This is the variant v1,
//! which is the default of 4.1 (`paxos_variant`): prepare, read, propose, commit.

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

/// `cas_contention_timeout`: who has lost to others for so long gives up.
const CONTENTION: Nanos = SECOND;

/// The place of a proposal: later ones win. It becomes the timestamp of what is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// By its coordinator's clock (µs), and later than all that it knows of.
    pub time: u64,
    /// Its coordinator.
    pub node: u32,
}

/// What a proposal writes: whether it deletes, and the value. Nothing for a read, and where a condition does not hold.
pub type Update = Option<(bool, u64)>;

/// What a replica remembers of the transactions on a row (`system.paxos`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Paxos {
    /// It takes nothing earlier.
    pub promised: Ballot,
    /// The last proposal that it accepted and does not know to be committed.
    pub accepted: Option<(Ballot, Update)>,
    /// The last one that was committed.
    pub committed: Option<(Ballot, Cell)>,
}

impl Paxos {
    fn latest(&self) -> Ballot {
        let accepted = self.accepted.map_or(Ballot::default(), |(ballot, _)| ballot);
        let committed = self.committed.map_or(Ballot::default(), |(ballot, _)| ballot);
        self.promised.max(accepted).max(committed)
    }
}

/// A transaction, as its coordinator sees it.
#[derive(Clone, Debug)]
pub struct Round {
    /// Replicas that take part, and how many of them have to agree.
    nodes: Vec<NodeId>,
    needs: usize,
    /// The ballot under way.
    pub ballot: Ballot,
    /// The next one has to be later (µs).
    after: u64,
    promises: Vec<(NodeId, Paxos)>,
    /// It proposes, and this.
    proposes: Option<Update>,
    /// That is what another one left unfinished.
    replays: bool,
    accepts: usize,
    refusals: usize,
    /// What the client hears in the end.
    answer: Option<u64>,
}

impl Server {
    /// What this node remembers of a row's transactions.
    fn paxos(&self, key: u64) -> Paxos {
        self.store.paxos.get(&key).copied().unwrap_or_default()
    }

    /// A replica hears of a transaction.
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

    /// A client wants a transaction.
    pub(super) fn transact(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let at = place(request.operation.key);
        let pending = self.ring.pending(at);
        let all: Vec<NodeId> = self.ring.now.replicas(at).chain(pending.iter().copied()).collect();
        let needs = all.len() / 2 + 1;
        let nodes: Vec<NodeId> = all.into_iter().filter(|node| self.is_up(*node)).collect();
        // With two that join, quorums need not meet.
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

    /// Sends something to all replicas that take part, to this node last.
    fn send_all(&mut self, id: u64, message: Lwt, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get(&id) else { return };
        let (tag, me) = (open.tag(id), self.me);
        let nodes = open.round.as_ref().map_or(Vec::new(), |round| round.nodes.clone());
        let own = nodes.contains(&me).then_some(me);
        for node in nodes.into_iter().filter(|node| *node != me).chain(own) {
            self.say(node, Cassandra::Lwt(tag, message.clone()), ctx);
        }
    }

    /// First round trip: a promise to take nothing earlier, and what there is to finish.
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
        // Not this node's own timestamps: clocks that are fast would spread (CASSANDRA-7801).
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
        // What somebody began and may have decided is finished first. A proposal of nothing has no effect and needs no end.
        if let Some((ballot, Some(update))) = accepted.filter(|(ballot, _)| Some(*ballot) > newest) {
            ctx.note(|| {
                Text::new("cassandra-finishes")
                    .with("key", names::format_key(key))
                    .with("node", NodeId(ballot.node))
            });
            return self.propose(id, Some(update), true, ctx);
        }
        // A quorum has to know the last transaction before the next one, whose timestamp has to be later: that of two coordinators
        // may be the same, and then the greater value would win.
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

    /// A round trip of its own: what the row has, by an ordinary read at QUORUM.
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

    /// The row has been read: a read is done, and of anything else it is known whether it may be.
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

    /// The next round trip: replicas accept, unless they have promised something later meanwhile.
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
            // Nothing that was begun before can take effect now: a read is safe.
            None if request.operation.function == Function::Read => self.look(id, ctx),
            None => {
                self.close(id);
                self.reply(&request, Answer::Ok(answer), ctx);
            }
        }
    }

    /// Somebody has promised something later to another coordinator.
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

    /// All have answered a proposal, and too few accept it. If nobody does it is tried again; otherwise nobody knows.
    fn divided(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(Open { round: Some(round), .. }) = self.open.get(&id) else { return };
        if round.accepts + round.refusals < round.nodes.len() {
            return;
        }
        if round.accepts == 0 { self.give_way(id, ctx) } else { self.write_timeout(id, ctx) }
    }

    /// Waits for a moment, so that the other coordinator can finish.
    fn give_way(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(open) = self.open.get_mut(&id) else { return };
        open.turn = open.turn.wrapping_add(1);
        let (tag, key) = (open.tag(id), open.request.operation.key);
        ctx.note(|| Text::new("cassandra-gives-way").with("key", names::format_key(key)));
        let pause = ctx.draw(PAUSE, tag) % (100 * MILLISECOND);
        ctx.set_timer(pause, Timer::Again(tag));
    }

    /// The last round trip: all replicas write what was accepted, as many as the level says have to answer.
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

/// What has become of a transaction that is given up: a read has done nothing, of anything else nobody knows.
pub(super) fn given_up(function: Function) -> Answer {
    if function == Function::Read { Answer::Refused(Cause::Timeout) } else { Answer::Unsure(Cause::Timeout) }
}
