//! One node of the replicated log, which acts as proposer, acceptor and learner.
//!
//! The log is a sequence of *slots*. A value is *chosen* once a majority has accepted it, and the *decided*
//! slots are the gap-free prefix of chosen ones. The *host* is the node that embeds the replica. Sets of
//! nodes are `u32` bit sets. A *planted bug* is a deliberate mistake for learners to find.

mod membership;

pub use membership::{nodes_in, set_of};

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Context, NodeId, TimerId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::PlantedBug;
use super::message::{
    Accepted, Ballot, CHOSEN, Command, Disk, Paxos, Value, Write, ballot, ballot_name, round_of,
};
use crate::chunked::Chunked;
use crate::durable::Durable;

const ELECTION: Purpose = Purpose::named("paxos.election");
/// The maximum number of values in one [`Paxos::Chosen`] message.
const MAX_LEARN_BATCH: usize = 64;

/// Settings that all nodes share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The election timeout. Without one, a replica only campaigns when its host calls [`Replica::prepare`].
    pub election: Option<TimeoutRange>,
    /// The interval between heartbeats.
    pub heartbeat: Nanos,
    /// The maximum number of undecided slots that a leader may have in flight.
    pub window: u64,
    /// The planted bug, if any.
    pub planted_bug: PlantedBug,
}

/// The bounds of a random timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeoutRange {
    pub min: Nanos,
    pub max: Nanos,
}

/// A replica's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The election timeout has passed without contact from a leader.
    Election,
    /// The next heartbeats of this ballot are due.
    Heartbeat(Ballot),
}

/// A replica's state as a proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// It is not proposing.
    Follower,
    /// It is collecting promises in phase 1.
    Preparing,
    /// It has promises from a majority, and runs phase 2 for each new value.
    Leading,
}

/// An action that must wait until earlier writes are durable.
#[derive(Clone, Debug)]
enum Effect {
    Send(NodeId, Paxos),
    /// Send Prepare, and count the proposer's own promise.
    OwnPromise(Ballot),
    /// Count the leader's own vote.
    OwnAccept {
        ballot: Ballot,
        slot: u64,
    },
}

/// The context that a host passes to its replica.
pub type PaxosCtx<'a> = Context<'a, Paxos, Timer, Write>;

/// One node's Multi-Paxos state. The [module documentation](super) explains how to host it.
#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) config: Arc<Config>,
    me: NodeId,
    /// The voting members other than this node.
    peers: Arc<[NodeId]>,
    /// The highest ballot promised. The acceptor rejects all lower ones.
    pub promised: Ballot,
    /// The highest ballot for which this acceptor has sent a promise or a vote. The watch checks that no
    /// restart takes `promised` below it.
    pub(crate) highest_answered: Ballot,
    /// For each undecided slot, the ballot of the last vote that this acceptor sent.
    pub voted: Map<u64, Ballot>,
    /// The gap-free prefix of decided values. Index `i` holds slot `i + 1`.
    pub chosen: Chunked<Value>,
    /// The accepted values in later slots, with their ballots. The ballot is [`CHOSEN`] if the value is known
    /// to be chosen.
    pub accepted: Map<u64, (Ballot, Value)>,
    /// A journal of the slots in which `accepted` or `voted` has changed, so that the watch need not scan them all.
    pub(super) changed_slots: Chunked<u64>,
    /// The proposer's state.
    pub role: Role,
    /// The latest ballot that this node started.
    pub ballot: Ballot,
    /// The current leader, if known.
    pub leader: Option<NodeId>,
    highest_seen: Ballot,
    next_slot: u64,
    /// The [`Value::serial`] of the latest command proposed in this ballot.
    last_serial: u64,
    /// The set of nodes that have promised this ballot.
    promises: u32,
    /// For each slot, the value with the highest ballot in the promises so far.
    reported: Map<u64, (Ballot, Value)>,
    /// For each undecided slot, the set of nodes that have accepted the proposal.
    votes: Map<u64, u32>,
    /// Undecided slots below this one are at least a heartbeat old, so the next heartbeat resends them.
    resend_before: u64,
    /// Commands that are waiting for room in the window.
    queue: VecDeque<Command>,
    applied_slots: u64,
    /// For each ballot, the serial number of its last applied command.
    last_applied_serial: Map<Ballot, u64>,
    /// The number of commands that were skipped, because later commands from the same ballot were decided
    /// without them.
    pub skipped_commands: u64,
    election_timer: Option<TimerId>,
    /// The number of election timeouts drawn, which keys the next draw.
    election_timer_count: u64,
    /// The election timer, as `(elapsed time when it was set, timeout)`.
    pub(crate) armed_election_timer: (Nanos, Nanos),
    /// The first slot whose decision the leader withholds from other nodes, if any. The host
    /// sets it, for example during a commit wait.
    pub first_withheld_slot: Option<u64>,
    /// Non-voting nodes to which the leader also announces decisions.
    pub learners: Vec<NodeId>,
    is_member: bool,
    /// Whether an undecided membership change blocks further proposals.
    change_pending: bool,
    durable: Durable<Effect, Write>,
}

impl Replica {
    /// Creates a voting replica. `peers` lists the other voters.
    pub fn new(config: Arc<Config>, me: NodeId, peers: Arc<[NodeId]>) -> Self {
        Self {
            config,
            me,
            peers,
            promised: 0,
            highest_answered: 0,
            voted: Map::new(),
            chosen: Chunked::default(),
            accepted: Map::new(),
            changed_slots: Chunked::default(),
            role: Role::Follower,
            ballot: 0,
            leader: None,
            highest_seen: 0,
            next_slot: 1,
            last_serial: 0,
            promises: 0,
            reported: Map::new(),
            votes: Map::new(),
            resend_before: 0,
            queue: VecDeque::new(),
            applied_slots: 0,
            last_applied_serial: Map::new(),
            skipped_commands: 0,
            election_timer: None,
            election_timer_count: 0,
            armed_election_timer: (0, 0),
            first_withheld_slot: None,
            learners: Vec::new(),
            is_member: true,
            change_pending: false,
            durable: Durable::default(),
        }
    }

    /// Makes this one of several replicas on the same node. Each `group` has its own range of sync tickets,
    /// so the host can pass every completed sync to all of them. The replicas share their syncs (group commit).
    #[must_use]
    pub fn in_group(self, group: u32) -> Self {
        Self { durable: Durable::in_group(group).with_group_commit(), ..self }
    }

    /// Returns the last slot of the gap-free prefix that this replica knows to be decided.
    pub fn decided(&self) -> u64 {
        self.chosen.len() as u64
    }

    /// Returns the last slot in which this leader has proposed a value.
    pub fn proposed(&self) -> u64 {
        self.next_slot - 1
    }

    /// Returns the last slot that a leader reports as decided; see [`Self::first_withheld_slot`].
    fn announced(&self) -> u64 {
        self.first_withheld_slot.map_or(self.decided(), |slot| self.decided().min(slot - 1))
    }

    /// Returns the number of voting members.
    pub fn member_count(&self) -> usize {
        self.peers.len() + usize::from(self.is_member)
    }

    /// Returns whether the bit set `set` contains a majority of the members.
    fn is_majority(&self, set: u32) -> bool {
        set.count_ones() as usize * 2 > self.member_count()
    }

    fn bit(node: NodeId) -> u32 {
        1 << (node.0 & 31)
    }

    fn broadcast(&self, message: &Paxos, ctx: &mut PaxosCtx<'_>) {
        ctx.send_all(self.peers.iter().copied(), message);
    }

    // Persistence

    fn write(&mut self, write: Write, ctx: &mut PaxosCtx<'_>) {
        if self.config.planted_bug != PlantedBug::AcceptorNotPersisted {
            self.durable.write(write, ctx);
        }
    }

    fn when_durable(&mut self, effect: Effect, ctx: &mut PaxosCtx<'_>) {
        if let Some(effect) = self.durable.when_durable(effect, ctx) {
            self.run_effect(effect, ctx);
        }
    }

    fn run_effect(&mut self, effect: Effect, ctx: &mut PaxosCtx<'_>) {
        match effect {
            Effect::Send(to, message) => {
                if let Paxos::Promise { ballot, .. } | Paxos::Accepted { ballot, .. } = message {
                    self.highest_answered = self.highest_answered.max(ballot);
                }
                if let Paxos::Accepted { ballot, slot } = message {
                    self.voted.insert(slot, ballot);
                    self.changed_slots.push(slot);
                }
                ctx.send(to, message);
            }
            // Prepare waits until the ballot is durable. Otherwise a restarted proposer could reuse it for
            // other values.
            Effect::OwnPromise(ballot) if ballot == self.ballot && self.role == Role::Preparing => {
                self.highest_answered = self.highest_answered.max(ballot);
                // Start with the values that this node has accepted itself.
                self.reported = self.accepted.clone();
                self.broadcast(&Paxos::Prepare { ballot, from: self.decided() + 1 }, ctx);
                self.handle_promise(self.me, ballot, &[], ctx);
            }
            Effect::OwnPromise(_) => {}
            Effect::OwnAccept { ballot, slot } => {
                self.highest_answered = self.highest_answered.max(ballot);
                self.voted.insert(slot, ballot);
                self.changed_slots.push(slot);
                self.count_vote(self.me, ballot, slot, ctx);
            }
        }
    }

    /// Handles a completed sync by running the effects that waited for it.
    pub fn synced(&mut self, ticket: u64, ctx: &mut PaxosCtx<'_>) {
        for effect in self.durable.synced(ticket) {
            self.run_effect(effect, ctx);
        }
    }

    // Startup and timers

    /// Starts or restarts the replica from the state on `disk`.
    pub fn start(&mut self, disk: &Disk, ctx: &mut PaxosCtx<'_>) {
        self.recall(disk);
        self.highest_seen = self.promised;
        self.reset_election_timer(ctx);
    }

    /// Loads the persistent state from `disk`, without starting the replica.
    pub fn recall(&mut self, disk: &Disk) {
        self.promised = disk.promised;
        self.chosen = disk.chosen.clone();
        self.accepted = disk.accepted.clone();
        self.accepted.keys().for_each(|slot| self.changed_slots.push(*slot));
    }

    fn reset_election_timer(&mut self, ctx: &mut PaxosCtx<'_>) {
        if let Some(timer) = self.election_timer.take() {
            ctx.cancel(timer);
        }
        let Some(TimeoutRange { min, max }) = self.config.election else { return };
        self.election_timer_count += 1;
        let timeout =
            Distribution::Uniform { min, max }.sample(ctx.draw(ELECTION, self.election_timer_count));
        self.armed_election_timer = (ctx.elapsed(), timeout);
        self.election_timer = Some(ctx.set_timer(timeout, Timer::Election));
    }

    pub fn timer(&mut self, timer: Timer, ctx: &mut PaxosCtx<'_>) {
        self.durable.retry(ctx);
        match timer {
            Timer::Election => {
                self.election_timer = None;
                self.prepare(ctx);
            }
            Timer::Heartbeat(ballot) if ballot == self.ballot && self.role == Role::Leading => {
                self.send_heartbeats(ctx);
                for slot in self.decided() + 1..self.resend_before {
                    self.send_accept(slot, ctx);
                }
                self.resend_before = self.next_slot;
                ctx.set_timer(self.config.heartbeat, timer);
            }
            Timer::Heartbeat(_) => {}
        }
    }

    // Proposer

    /// Starts phase 1 with a ballot higher than any that this replica has seen.
    pub fn prepare(&mut self, ctx: &mut PaxosCtx<'_>) {
        self.ballot = ballot(round_of(self.highest_seen) + 1, self.me);
        self.highest_seen = self.ballot;
        self.promised = self.ballot;
        self.role = Role::Preparing;
        self.leader = None;
        self.change_pending = false;
        self.promises = 0;
        let ballot = self.ballot;
        ctx.note(|| Text::new("paxos-prepares").with("ballot", ballot_name(ballot)));
        self.write(Write::Promise(ballot), ctx);
        self.reset_election_timer(ctx);
        self.when_durable(Effect::OwnPromise(ballot), ctx);
    }

    /// Makes this node's ballots start at round 2. If all nodes but one call this, that node knows that no
    /// leader came before its ballot in round 1.
    pub fn skip_first_round(&mut self) {
        self.highest_seen = self.highest_seen.max(ballot(1, self.me));
    }

    /// Records another proposer's ballot, and stops proposing if it is higher than this node's.
    fn step_down_if_outbid(&mut self, other_ballot: Ballot, ctx: &mut PaxosCtx<'_>) {
        self.highest_seen = self.highest_seen.max(other_ballot);
        if other_ballot > self.ballot && self.role != Role::Follower {
            ctx.notable(|| Text::new("paxos-gives-way").with("ballot", ballot_name(other_ballot)));
            self.step_down(ctx);
        }
    }

    /// Stops proposing, and drops any queued commands.
    pub fn step_down(&mut self, ctx: &mut PaxosCtx<'_>) {
        self.role = Role::Follower;
        self.leader = None;
        self.change_pending = false;
        self.queue.clear();
        self.votes.clear();
        self.reset_election_timer(ctx);
    }

    fn handle_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        accepted: &[Accepted],
        ctx: &mut PaxosCtx<'_>,
    ) {
        if self.role != Role::Preparing || ballot != self.ballot || !self.is_voter(from) {
            return;
        }
        for Accepted { slot, ballot, value } in accepted {
            let highest_reported = self.reported.get(slot).map(|(reported, _)| *reported);
            // Adopt the value that was accepted in the highest ballot (P2c in "Paxos Made Simple").
            let keeps_first = self.config.planted_bug == PlantedBug::AdoptsFirstValue;
            if highest_reported.is_none_or(|reported| reported < *ballot && !keeps_first) {
                self.reported.insert(*slot, (*ballot, *value));
            }
        }
        self.promises |= Self::bit(from);
        if self.is_majority(self.promises) {
            self.become_leader(ctx);
        }
    }

    /// Completes phase 1. Proposes the values that acceptors reported, and fills the gaps between them with
    /// no-ops.
    fn become_leader(&mut self, ctx: &mut PaxosCtx<'_>) {
        self.role = Role::Leading;
        self.leader = Some(self.me);
        if let Some(timer) = self.election_timer.take() {
            ctx.cancel(timer);
        }
        let (ballot, promises) = (self.ballot, self.promises.count_ones());
        ctx.notable(|| {
            Text::new("paxos-leads").with("ballot", ballot_name(ballot)).with("promises", promises)
        });
        self.last_serial = 0;
        self.votes.clear();
        let reported = std::mem::take(&mut self.reported);
        let first = self.decided() + 1;
        let last_known = reported.keys().last().copied().unwrap_or(0).max(self.decided());
        // Stop at the first membership change, because different members vote on the slots after it.
        let change_slot = Self::first_change_slot(&reported, first);
        self.change_pending = change_slot.is_some();
        let last = change_slot.unwrap_or(last_known);
        self.next_slot = last + 1;
        for slot in first..=last {
            match reported.get(&slot) {
                Some((CHOSEN, value)) => self.learn(slot, *value, ctx),
                Some((_, value)) => self.propose_in_slot(slot, *value, ctx),
                None => {
                    ctx.note(|| Text::new("paxos-fills").with("slot", slot));
                    let noop = Value { origin: ballot, serial: 0, command: Command::Noop };
                    self.propose_in_slot(slot, noop, ctx);
                }
            }
        }
        self.advance_decided(ctx);
        // Deciding a membership change can end this leadership.
        if self.role != Role::Leading {
            return;
        }
        self.resend_before = self.next_slot;
        self.send_heartbeats(ctx);
        ctx.set_timer(self.config.heartbeat, Timer::Heartbeat(ballot));
    }

    /// Proposes a command as soon as the window has room. Returns false if this replica is not the leader.
    pub fn propose(&mut self, command: Command, ctx: &mut PaxosCtx<'_>) -> bool {
        if self.role != Role::Leading {
            return false;
        }
        self.queue.push_back(command);
        self.propose_queued(ctx);
        true
    }

    fn propose_queued(&mut self, ctx: &mut PaxosCtx<'_>) {
        while self.role == Role::Leading
            && !self.change_pending
            && self.next_slot <= self.decided() + self.config.window
        {
            let Some(command) = self.queue.pop_front() else { return };
            self.last_serial += 1;
            let value = Value { origin: self.ballot, serial: self.last_serial, command };
            self.next_slot += 1;
            self.propose_in_slot(self.next_slot - 1, value, ctx);
        }
    }

    fn accept(&mut self, slot: u64, ballot: Ballot, value: Value, ctx: &mut PaxosCtx<'_>) {
        self.accepted.insert(slot, (ballot, value));
        self.changed_slots.push(slot);
        self.write(Write::Accept { slot, ballot, value }, ctx);
    }

    fn propose_in_slot(&mut self, slot: u64, value: Value, ctx: &mut PaxosCtx<'_>) {
        let ballot = self.ballot;
        self.accept(slot, ballot, value, ctx);
        self.votes.insert(slot, 0);
        self.send_accept(slot, ctx);
        self.when_durable(Effect::OwnAccept { ballot, slot }, ctx);
    }

    /// Broadcasts phase 2a for a slot, unless its value is already chosen.
    fn send_accept(&self, slot: u64, ctx: &mut PaxosCtx<'_>) {
        if let Some((ballot, value)) = self.accepted.get(&slot).filter(|(ballot, _)| *ballot != CHOSEN) {
            let message = Paxos::Accept { ballot: *ballot, slot, value: *value, chosen: self.announced() };
            self.broadcast(&message, ctx);
        }
    }

    fn count_vote(&mut self, from: NodeId, ballot: Ballot, slot: u64, ctx: &mut PaxosCtx<'_>) {
        if self.role != Role::Leading || ballot != self.ballot || !self.is_voter(from) {
            return;
        }
        let Some(votes) = self.votes.get_mut(&slot) else { return };
        *votes |= Self::bit(from);
        let votes = *votes;
        if self.is_majority(votes) {
            self.votes.remove(&slot);
            if let Some((accepted_ballot, _)) = self.accepted.get_mut(&slot) {
                *accepted_ballot = CHOSEN;
            }
            self.advance_decided(ctx);
            self.propose_queued(ctx);
        }
    }

    // Learner

    fn learn(&mut self, slot: u64, value: Value, ctx: &mut PaxosCtx<'_>) {
        if slot > self.decided() && self.accepted.get(&slot).is_none_or(|(ballot, _)| *ballot != CHOSEN) {
            self.accept(slot, CHOSEN, value, ctx);
        }
    }

    /// Moves chosen values from `accepted` to `chosen`, up to the first gap.
    fn advance_decided(&mut self, ctx: &mut PaxosCtx<'_>) {
        let previously_decided = self.decided();
        let mut membership_changed = false;
        // A change is this node's own if the node proposed it in its current ballot.
        let mut all_changes_are_own = true;
        while let Some((CHOSEN, value)) = self.accepted.get(&(self.decided() + 1)).copied() {
            self.accepted.remove(&(self.decided() + 1));
            self.chosen.push(value);
            if let Command::Members(members) = value.command {
                self.set_members(members);
                membership_changed = true;
                all_changes_are_own &= value.origin == self.ballot;
            }
        }
        if self.decided() > previously_decided {
            self.write(Write::Chosen(self.decided()), ctx);
            self.voted = self.voted.split_off(&(self.decided() + 1));
        }
        if membership_changed {
            self.members_changed(all_changes_are_own, ctx);
        }
    }

    /// Handles a leader's report that all slots up to `chosen` are decided, and requests any missing values.
    fn follow_leader(&mut self, from: NodeId, ballot: Ballot, chosen: u64, ctx: &mut PaxosCtx<'_>) {
        self.step_down_if_outbid(ballot, ctx);
        self.leader = Some(from);
        self.reset_election_timer(ctx);
        for slot in self.decided() + 1..=chosen {
            // A value accepted in this leader's ballot must be the one that it reports as chosen.
            match self.accepted.get_mut(&slot) {
                Some((accepted_ballot, _)) if *accepted_ballot == ballot || *accepted_ballot == CHOSEN => {
                    *accepted_ballot = CHOSEN
                }
                _ => break,
            }
        }
        self.advance_decided(ctx);
        if self.decided() < chosen {
            ctx.send(from, Paxos::Learn(self.decided() + 1));
        }
    }

    /// Returns the next decided value for the host to apply, in slot order.
    pub fn next_decided(&mut self) -> Option<Value> {
        let value = *self.chosen.get(self.applied_slots as usize)?;
        self.applied_slots += 1;
        // Count the commands of this ballot that were skipped. A no-op has no serial number.
        if value.serial > 0 {
            let last_serial = self.last_applied_serial.get_or_insert_with(value.origin, || 0);
            self.skipped_commands += value.serial.saturating_sub(*last_serial + 1);
            *last_serial = value.serial;
        }
        Some(value)
    }

    // Message dispatch and acceptor

    pub fn receive(&mut self, from: NodeId, message: Paxos, ctx: &mut PaxosCtx<'_>) {
        self.durable.retry(ctx);
        match message {
            Paxos::Prepare { ballot, .. }
            | Paxos::Accept { ballot, .. }
            | Paxos::Heartbeat { ballot, .. }
                if ballot < self.promised =>
            {
                ctx.send(from, Paxos::Refused { promised: self.promised });
            }
            Paxos::Prepare { ballot, from: first } => {
                self.step_down_if_outbid(ballot, ctx);
                self.promised = ballot;
                self.write(Write::Promise(ballot), ctx);
                let decided = (first..=self.decided()).filter_map(|slot| {
                    Some(Accepted { slot, ballot: CHOSEN, value: *self.chosen.get(slot as usize - 1)? })
                });
                let undecided = self.accepted.range_from(&first).map(|(slot, (ballot, value))| Accepted {
                    slot: *slot,
                    ballot: *ballot,
                    value: *value,
                });
                let accepted = decided.chain(undecided).collect();
                // Give the proposer time to finish before competing with it.
                self.reset_election_timer(ctx);
                self.when_durable(Effect::Send(from, Paxos::Promise { ballot, accepted }), ctx);
            }
            Paxos::Promise { ballot, accepted } => self.handle_promise(from, ballot, &accepted, ctx),
            Paxos::Accept { ballot, slot, value, chosen } => {
                if ballot > self.promised {
                    self.promised = ballot;
                    self.write(Write::Promise(ballot), ctx);
                }
                let accepted_ballot = self.accepted.get(&slot).map(|(ballot, _)| *ballot);
                let is_open = slot > self.decided() && accepted_ballot != Some(CHOSEN);
                let is_duplicate = accepted_ballot == Some(ballot);
                if is_open && !is_duplicate {
                    self.accept(slot, ballot, value, ctx);
                }
                self.follow_leader(from, ballot, chosen, ctx);
                self.when_durable(Effect::Send(from, Paxos::Accepted { ballot, slot }), ctx);
            }
            Paxos::Accepted { ballot, slot } => self.count_vote(from, ballot, slot, ctx),
            Paxos::Refused { promised } => self.step_down_if_outbid(promised, ctx),
            Paxos::Heartbeat { ballot, chosen } => self.follow_leader(from, ballot, chosen, ctx),
            Paxos::Learn(first) => {
                let last = (first as usize - 1 + MAX_LEARN_BATCH).min(self.announced() as usize);
                let values = self.chosen.slice(first as usize - 1, last);
                ctx.send(from, Paxos::Chosen(first, values.into()));
            }
            Paxos::Chosen(first, values) => {
                for (slot, value) in (first..).zip(values.iter()) {
                    self.learn(slot, *value, ctx);
                }
                self.advance_decided(ctx);
                // A full batch means that there may be more.
                if values.len() == MAX_LEARN_BATCH {
                    ctx.send(from, Paxos::Learn(self.decided() + 1));
                }
            }
        }
    }

    /// Returns the number of writes that are waiting for space on a full disk.
    pub fn refused_writes(&self) -> usize {
        self.durable.refused_writes()
    }

    /// Hashes the replica's state, including only the last 64 decided values.
    pub fn digest(&self) -> u64 {
        Digest::new()
            .add(self.promised)
            .add(self.ballot)
            .add(self.role as u64)
            .add(self.decided())
            .all(self.chosen.iter().rev().take(64).map(Value::digest))
            .all(self.accepted.iter().flat_map(|(slot, (ballot, value))| [*slot, *ballot, value.digest()]))
            .end()
    }
}
