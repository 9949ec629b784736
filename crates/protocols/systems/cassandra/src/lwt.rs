//! Lightweight transactions: compare-and-set on a row, decided by Paxos among its replicas.
//!
//! This is variant v1, the default in 4.1 (`paxos_variant`). It takes four round trips: prepare, read,
//! propose and commit.

use netsplit_sim::draw::Purpose;
use netsplit_sim::history::{Cause, Conditional, Function};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::cells::{Cell, Change};
use super::message::{Cassandra, Lwt};
use super::params::Level;
use super::quota::Unavailable;
use super::ring::ring_position;
use super::server::{CompletedOperation, PendingRequest, RequestState, Server, Timer};
use super::write::{AfterWrite, PendingWrite};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::names;

const BACKOFF: Purpose = Purpose::named("cassandra.lwt.pause");

/// `cas_contention_timeout`: how long a coordinator keeps retrying under contention.
pub(crate) const CONTENTION_TIMEOUT: Nanos = SECOND;

/// A Paxos ballot. Higher ballots win, and the ballot's time becomes the timestamp of the write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The coordinator's clock (µs), raised above every ballot that the transaction has seen.
    pub(crate) time: u64,
    /// The coordinator, which breaks ties.
    pub(crate) node: u32,
}

/// The write that a transaction proposes. Its timestamp comes from the ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ProposedWrite {
    deleted: bool,
    /// The value, or 0 for a delete.
    value: u64,
}

/// A proposal's effect, which is `None` for a read or a failed condition.
pub type Update = Option<ProposedWrite>;

/// A replica's Paxos state for one row (`system.paxos`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Paxos {
    /// The highest ballot promised. Lower ballots are rejected.
    pub(crate) promised: Ballot,
    /// The last accepted proposal that is not known to be committed.
    pub(crate) accepted: Option<(Ballot, Update)>,
    /// The most recent commit.
    pub(crate) committed: Option<(Ballot, Cell)>,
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
pub(crate) struct Round {
    participants: Vec<NodeId>,
    quorum: usize,
    pub ballot: Ballot,
    /// The time that the next ballot must exceed (µs).
    min_ballot_time: u64,
    promises: Vec<(NodeId, Paxos)>,
    /// The update being proposed, once the propose phase has begun.
    proposal: Option<Update>,
    /// Whether the proposal completes an earlier, unfinished one.
    is_replay: bool,
    accepts: usize,
    refusals: usize,
    /// The result for the client: for a compare-and-set, 1 if it was applied and 0 if not.
    answer: Option<u64>,
}

impl Server {
    fn paxos_state(&self, key: u64) -> Paxos {
        self.store.paxos.get(&key).copied().unwrap_or_default()
    }

    /// Handles a Paxos message, as a replica or as the coordinator.
    pub(super) fn handle_lwt(&mut self, from: NodeId, tag: u64, message: Lwt, ctx: &mut Ctx<'_, Self>) {
        let response = |lwt: Lwt| Cassandra::Lwt(tag, lwt);
        match message {
            Lwt::Prepare(key, ballot) => {
                let state = self.paxos_state(key);
                if ballot <= state.latest() {
                    return self.send(from, response(Lwt::Reject(state.latest())), ctx);
                }
                self.apply_change(Change::Paxos(key, Paxos { promised: ballot, ..state }), ctx);
                self.acknowledge(from, response(Lwt::Promise(state)), ctx);
            }
            Lwt::Propose(key, ballot, update) => {
                let state = self.paxos_state(key);
                if ballot < state.latest() {
                    return self.send(from, response(Lwt::Reject(state.latest())), ctx);
                }
                self.apply_change(
                    Change::Paxos(key, Paxos { accepted: Some((ballot, update)), ..state }),
                    ctx,
                );
                self.acknowledge(from, response(Lwt::Accepted), ctx);
            }
            Lwt::Commit(key, ballot, cell) => {
                self.store_cell(key, cell, ctx);
                let state = self.paxos_state(key);
                if state.committed.is_none_or(|(last, _)| last < ballot) {
                    let accepted = state.accepted.filter(|(accepted, _)| *accepted > ballot);
                    let paxos = Paxos { accepted, committed: Some((ballot, cell)), ..state };
                    self.apply_change(Change::Paxos(key, paxos), ctx);
                }
                self.acknowledge(from, response(Lwt::CommitResponse), ctx);
            }
            Lwt::Promise(state) => self.handle_promise(from, tag, state, ctx),
            Lwt::Accepted => self.handle_accept(tag, ctx),
            Lwt::Reject(latest) => self.handle_refusal(tag, latest, ctx),
            Lwt::CommitResponse => self.count_ack(tag, Some(from), ctx),
        }
    }

    pub(super) fn start_transaction(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let position = ring_position(request.operation.key);
        let pending = self.ring.pending(position);
        let replicas: Vec<NodeId> =
            self.ring.current.replicas(position).chain(pending.iter().copied()).collect();
        let quorum = replicas.len() / 2 + 1;
        let nodes: Vec<NodeId> = replicas.into_iter().filter(|node| self.is_up(*node)).collect();
        // With more than one pending replica, quorums might not overlap.
        if nodes.len() < quorum || pending.len() > 1 {
            let unavailable =
                Unavailable { live_count: nodes.len(), block_for: quorum, total_required: quorum };
            return self.reply_unavailable(&request, &unavailable, ctx);
        }
        let id = self.open_request(request, RequestState::Paxos, ctx);
        let round = Round {
            participants: nodes,
            quorum,
            ballot: Ballot::default(),
            min_ballot_time: 0,
            promises: Vec::new(),
            proposal: None,
            is_replay: false,
            accepts: 0,
            refusals: 0,
            answer: None,
        };
        if let Some(in_flight) = self.in_flight.get_mut(&id) {
            in_flight.round = Some(Box::new(round));
        }
        self.write_deadlines.push(ctx.elapsed().saturating_add(super::write::TIMEOUT), id, 0);
        self.arm_deadline_timers(ctx);
        self.prepare(id, ctx);
    }

    /// Sends a message to all participants, and to this node last.
    fn send_to_participants(&mut self, id: u64, message: Lwt, ctx: &mut Ctx<'_, Self>) {
        let Some(in_flight) = self.in_flight.get(&id) else { return };
        let (tag, me) = (in_flight.tag(id), self.me);
        let nodes = in_flight.round.as_ref().map_or(Vec::new(), |round| round.participants.clone());
        let local = nodes.contains(&me).then_some(me);
        for node in nodes.into_iter().filter(|node| *node != me).chain(local) {
            self.send(node, Cassandra::Lwt(tag, message.clone()), ctx);
        }
    }

    /// The prepare phase: replicas promise to reject lower ballots, and report unfinished proposals.
    pub(super) fn prepare(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        let time = self.next_timestamp(ctx);
        let me = self.me;
        let Some(in_flight) = self.in_flight.get_mut(&id) else { return };
        if now.saturating_sub(in_flight.began) >= CONTENTION_TIMEOUT {
            return self.write_timeout(id, ctx);
        }
        in_flight.next_phase();
        in_flight.state = RequestState::Paxos;
        let key = in_flight.request.operation.key;
        let Some(round) = &mut in_flight.round else { return };
        round.ballot = Ballot { time: time.max(round.min_ballot_time + 1), node: me.0 };
        (round.promises, round.proposal, round.is_replay) = (Vec::new(), None, false);
        let ballot = round.ballot;
        // Keep this separate from the node's own timestamps, or a fast clock would spread (CASSANDRA-7801).
        round.min_ballot_time = round.min_ballot_time.max(ballot.time);
        self.send_to_participants(id, Lwt::Prepare(key, ballot), ctx);
    }

    fn handle_promise(&mut self, from: NodeId, tag: u64, state: Paxos, ctx: &mut Ctx<'_, Self>) {
        let id = PendingRequest::id_of_tag(tag);
        let Some(in_flight) = PendingRequest::find(&mut self.in_flight, tag) else { return };
        let (key, is_read) =
            (in_flight.request.operation.key, in_flight.request.operation.function == Function::Read);
        let Some(round) = &mut in_flight.round else { return };
        round.promises.push((from, state));
        if round.promises.len() < round.quorum {
            return;
        }
        let committed = round.promises.iter().filter_map(|(_, state)| state.committed).max();
        let newest = committed.map(|(ballot, _)| ballot);
        let accepted =
            round.promises.iter().filter_map(|(_, state)| state.accepted).max_by_key(|(ballot, _)| *ballot);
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
            let lacks_commit = |state: &Paxos| state.committed.map(|(ballot, _)| ballot) != newest;
            let missing =
                round.promises.iter().filter(|(_, state)| lacks_commit(state)).map(|(node, _)| *node);
            let missing: Vec<NodeId> = missing.collect();
            if !missing.is_empty() {
                for node in missing {
                    self.send(node, Cassandra::Lwt(0, Lwt::Commit(key, ballot, cell)), ctx);
                }
                return self.prepare(id, ctx);
            }
        }
        if is_read { self.propose(id, None, false, ctx) } else { self.read_current_value(id, ctx) }
    }

    /// The read phase: fetches the row's current value with an ordinary QUORUM read.
    fn read_current_value(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(in_flight) = self.in_flight.get(&id) else { return };
        let request = in_flight.request;
        match self.plan_read(request.operation.key, Level::Quorum) {
            Ok(read) => {
                if let Some(in_flight) = self.in_flight.get_mut(&id) {
                    in_flight.next_phase();
                    in_flight.state = RequestState::Read(read);
                }
                self.send_read_requests(id, ctx);
            }
            Err(unavailable) => {
                self.close(id);
                self.reply_unavailable(&request, &unavailable, ctx);
            }
        }
    }

    /// Continues after the read phase: answers a read, or evaluates the condition and proposes the update.
    pub(super) fn evaluate_condition(&mut self, id: u64, cell: Option<Cell>, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { request, round: Some(round), .. }) = self.in_flight.get_mut(&id) else {
            return;
        };
        let (request, operation) = (*request, request.operation);
        let current_value = cell.and_then(|cell| cell.live_value());
        let write = ProposedWrite { deleted: false, value: operation.value };
        let update = match operation.function {
            Function::Read => {
                self.close(id);
                self.completed = Some(CompletedOperation { id, key: operation.key, cell, is_write: false });
                return request.reply(Answer::Ok(current_value), ctx);
            }
            Function::Cas => (current_value.unwrap_or(0) == operation.expected).then_some(write),
            Function::Delete => Some(ProposedWrite { deleted: true, value: 0 }),
            _ => Some(write),
        };
        round.answer = Conditional::applied_if(update.is_some())
            .encode()
            .filter(|_| operation.function == Function::Cas);
        self.propose(id, update, false, ctx);
    }

    /// The propose phase: replicas accept unless they have since promised a higher ballot.
    fn propose(&mut self, id: u64, update: Update, is_replay: bool, ctx: &mut Ctx<'_, Self>) {
        let Some(in_flight) = self.in_flight.get_mut(&id) else { return };
        let key = in_flight.request.operation.key;
        in_flight.next_phase();
        in_flight.state = RequestState::Paxos;
        let Some(round) = &mut in_flight.round else { return };
        (round.proposal, round.is_replay, round.accepts, round.refusals) = (Some(update), is_replay, 0, 0);
        let ballot = round.ballot;
        self.send_to_participants(id, Lwt::Propose(key, ballot, update), ctx);
    }

    fn handle_accept(&mut self, tag: u64, ctx: &mut Ctx<'_, Self>) {
        let id = PendingRequest::id_of_tag(tag);
        let Some(in_flight) = PendingRequest::find(&mut self.in_flight, tag) else { return };
        let (request, key) = (in_flight.request, in_flight.request.operation.key);
        let Some(round) = &mut in_flight.round else { return };
        round.accepts += 1;
        if round.accepts < round.quorum {
            return self.check_proposal_failed(id, ctx);
        }
        let (ballot, answer, is_replay) = (round.ballot, round.answer, round.is_replay);
        match round.proposal.flatten() {
            Some(ProposedWrite { deleted, value }) => {
                let cell = Cell { time: ballot.time, deleted, value };
                let after_write = if is_replay { AfterWrite::Prepare } else { AfterWrite::Answer(answer) };
                self.commit(id, key, ballot, cell, after_write, ctx);
            }
            // No earlier proposal can take effect now, so it is safe to read.
            None if request.operation.function == Function::Read => self.read_current_value(id, ctx),
            None => {
                self.close(id);
                request.reply(Answer::Ok(answer), ctx);
            }
        }
    }

    /// Handles a rejection from a replica that has seen a higher ballot.
    fn handle_refusal(&mut self, tag: u64, latest: Ballot, ctx: &mut Ctx<'_, Self>) {
        let id = PendingRequest::id_of_tag(tag);
        let Some(in_flight) = PendingRequest::find(&mut self.in_flight, tag) else { return };
        let Some(round) = &mut in_flight.round else { return };
        round.min_ballot_time = round.min_ballot_time.max(latest.time);
        let can_retry = round.proposal.is_none() || round.is_replay;
        if !can_retry || ctx.elapsed().saturating_sub(in_flight.began) >= CONTENTION_TIMEOUT / 2 {
            self.recent.contended = Some((*ctx.time_for_scene(), in_flight.request.operation.key));
        }
        if can_retry {
            return self.back_off(id, ctx);
        }
        round.refusals += 1;
        self.check_proposal_failed(id, ctx);
    }

    /// Handles a proposal that has no quorum once all replicas have responded. If none accepted, it is
    /// retried. Otherwise its outcome is unknown.
    fn check_proposal_failed(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(PendingRequest { round: Some(round), .. }) = self.in_flight.get(&id) else { return };
        if round.accepts + round.refusals < round.participants.len() {
            return;
        }
        if round.accepts == 0 { self.back_off(id, ctx) } else { self.write_timeout(id, ctx) }
    }

    /// Backs off for a random time, so that the competing coordinator can finish.
    fn back_off(&mut self, id: u64, ctx: &mut Ctx<'_, Self>) {
        let Some(in_flight) = self.in_flight.get_mut(&id) else { return };
        in_flight.next_phase();
        let (tag, key) = (in_flight.tag(id), in_flight.request.operation.key);
        ctx.note(|| Text::new("cassandra-gives-way").with("key", names::format_key(key)));
        let backoff = ctx.draw(BACKOFF, tag) % (100 * MILLISECOND);
        ctx.set_timer(backoff, Timer::Backoff(tag));
    }

    /// The commit phase: sends the chosen cell to all replicas, and waits for as many as the write level
    /// requires.
    fn commit(
        &mut self,
        id: u64,
        key: u64,
        ballot: Ballot,
        cell: Cell,
        after_write: AfterWrite,
        ctx: &mut Ctx<'_, Self>,
    ) {
        if cell.deleted {
            self.committed_delete = Some((key, cell));
        }
        let position = ring_position(key);
        let pending = self.ring.pending(position);
        let replicas: Vec<NodeId> =
            self.ring.current.replicas(position).chain(pending.iter().copied()).collect();
        let quotas = self.plan.quotas(self.config.write, self.me, &pending);
        let (live, down_nodes): (Vec<NodeId>, Vec<NodeId>) =
            replicas.into_iter().partition(|node| self.is_up(*node));
        let Some(in_flight) = self.in_flight.get_mut(&id) else { return };
        in_flight.next_phase();
        in_flight.state = RequestState::Write(PendingWrite::new(cell, quotas, live.clone(), after_write));
        let tag = in_flight.tag(id);
        if after_write != AfterWrite::Prepare {
            for node in down_nodes {
                self.store_hint(node, key, cell, ctx);
            }
        }
        let local = live.contains(&self.me).then_some(self.me);
        let me = self.me;
        for node in live.into_iter().filter(|node| *node != me).chain(local) {
            self.send(node, Cassandra::Lwt(tag, Lwt::Commit(key, ballot, cell)), ctx);
        }
    }
}

/// The answer for a transaction that timed out. A read had no effect, but the outcome of a write is unknown.
pub(super) fn timeout_answer(function: Function) -> Answer {
    if function == Function::Read { Answer::Refused(Cause::Timeout) } else { Answer::Unknown(Cause::Timeout) }
}
