//! One replica of a group: its Paxos log, its lease votes and its state machine. Read-write transactions at
//! the leader are in [`super::leader`], and snapshot reads are in [`super::reads`].

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::leader::LeaderState;
use super::lease::{Lease, Vote};
use super::message::{Rpc, Spanner, group_name};
use super::reads::PendingRead;
use super::recent::{Reading, ReplicaEvents};
use super::server::{Disk, EventContext, Timer, Write};
use super::store::{Record, RecordKind, StaleFilter, Store};
use super::{Config, PlantedBug};
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::paxos;
use netsplit_parts::paxos::{Paxos, PaxosCtx, Replica as Core, Role};

/// How many times the timeout doubles after failed attempts to become the leader.
const MAX_BACKOFF_DOUBLINGS: u32 = 5;

/// A log entry that is chosen but not yet applied.
#[derive(Clone, Debug)]
pub(crate) struct ChosenEntry {
    /// The record, or `None` for a no-op.
    pub record: Option<Record>,
    /// Whether it was chosen while this replica led, in which case this replica does the commit wait.
    pub was_leader: bool,
}

#[derive(Clone, Debug)]
pub struct Replica {
    pub(crate) group: u32,
    pub(super) me: NodeId,
    pub(super) nodes: u32,
    /// The Paxos log.
    pub(crate) core: Core,
    pub(crate) lease: Lease,
    /// The state machine.
    pub store: Store,
    /// The leader state, while this replica leads.
    pub leader_state: Option<LeaderState>,
    /// Entries that are chosen but not yet applied, in log order.
    pub(crate) decided: VecDeque<ChosenEntry>,
    pub(super) stale_filter: StaleFilter,
    /// Reads that wait for safe time.
    pub(crate) reads: Vec<PendingRead>,
    /// The highest timestamp at which it has served a read.
    pub(crate) read_at: Nanos,
    durable: Durable<(NodeId, Rpc), Write>,
    /// It does not vote until this time has definitely passed, because it may have led before a restart.
    no_votes_until: Nanos,
    /// Whether it may still hold votes from before a restart.
    may_hold_old_votes: bool,
    /// When its vote became free (ns of elapsed time).
    vote_free_since: Option<Nanos>,
    /// When it last heard from a leader (ns of elapsed time).
    last_leader_contact: Option<Nanos>,
    /// When it last requested a lease or ran Paxos phase 1 (ns of elapsed time).
    last_attempt_at: Nanos,
    /// The number of failed attempts to become the leader, which determines the backoff.
    pub(super) failed_attempts: u32,
    /// When its alarm is due (ns of elapsed time).
    alarm_at: Nanos,
    pub(super) recent: DisplayOnly<ReplicaEvents>,
}

impl Replica {
    pub(super) fn new(group: u32, me: NodeId, nodes: u32, config: &Config) -> Self {
        let paxos_config = paxos::Config {
            election: None,
            heartbeat: config.heartbeat,
            window: u64::MAX >> 1,
            planted_bug: paxos::PlantedBug::Nothing,
        };
        let peers = (0..nodes).map(NodeId).filter(|peer| *peer != me).collect();
        Self {
            group,
            me,
            nodes,
            core: Core::new(Arc::new(paxos_config), me, peers).in_group(group),
            lease: Lease::default(),
            store: Store::default(),
            leader_state: None,
            decided: VecDeque::new(),
            stale_filter: StaleFilter::default(),
            reads: Vec::new(),
            read_at: 0,
            durable: Durable::in_group(config.groups + group).with_group_commit(),
            no_votes_until: 0,
            may_hold_old_votes: false,
            vote_free_since: None,
            last_leader_contact: None,
            last_attempt_at: 0,
            failed_attempts: 0,
            alarm_at: 0,
            recent: DisplayOnly::default(),
        }
    }

    /// Runs `action` on the Paxos log, tagging its messages, timers and writes with this group.
    pub(super) fn with_paxos<R>(
        &mut self,
        event: &mut EventContext<'_, '_>,
        action: impl FnOnce(&mut Core, &mut PaxosCtx<'_>) -> R,
    ) -> R {
        let (group, core) = (self.group, &mut self.core);
        event.ctx.scoped(
            u64::from(group),
            &|message| Envelope::Server(Spanner::Paxos(group, message)),
            &|timer| Timer::Paxos(group, timer),
            &|write| Write::Log(group, write),
            |ctx| action(core, ctx),
        )
    }

    /// Starts or restarts from the state on disk.
    pub(super) fn start(&mut self, disk: &Disk, event: &mut EventContext<'_, '_>) {
        let empty = paxos::Disk::default();
        self.lease.vote = disk.votes.get(&self.group).copied();
        let log = disk.logs.get(&self.group).unwrap_or(&empty);
        self.with_paxos(event, |core, ctx| core.start(log, ctx));
        if event.ctx.incarnation() > 0 {
            // An upper bound on every timestamp that the previous incarnation could have assigned.
            self.no_votes_until = event.now.latest + 2 * event.time.max_uncertainty();
            self.may_hold_old_votes = true;
        }
    }

    pub(super) fn recall(&mut self, disk: &Disk) {
        self.lease.vote = disk.votes.get(&self.group).copied();
        if let Some(log) = disk.logs.get(&self.group) {
            self.core.recall(log);
        }
    }

    fn set_vote(&mut self, vote: Option<Vote>, event: &mut EventContext<'_, '_>) {
        self.lease.vote = vote;
        self.recent.voted(vote.map(|vote| vote.to), event.ctx.elapsed(), event.config.lease);
        self.vote_free_since = None;
        let write = Write::Vote(self.group, vote);
        self.durable.write(write, event.ctx);
    }

    // ---- leases ----

    /// Requests votes from the peers whose vote is missing or expires before `since`.
    fn request_votes(&mut self, since: Nanos, event: &mut EventContext<'_, '_>) {
        self.lease.ask(self.me, event.now, event.config.lease);
        let me = self.me;
        let missing: Vec<NodeId> = self.lease.missing(self.nodes, since).filter(|peer| *peer != me).collect();
        for peer in missing {
            event.send(peer, Rpc::LeaseRequest(self.group, event.now.earliest));
        }
        self.start_lease_if_elected(event);
    }

    /// Ends its candidacy and returns the votes. This is safe because it never used them.
    fn withdraw(&mut self, event: &mut EventContext<'_, '_>) {
        self.lease.give_up();
        self.lease.vote = None;
        self.release_votes(event);
    }

    fn release_votes(&mut self, event: &mut EventContext<'_, '_>) {
        for peer in (0..self.nodes).map(NodeId).filter(|peer| *peer != self.me) {
            event.send(peer, Rpc::ReleaseLeaseVote(self.group));
        }
    }

    /// Starts the lease if a majority has voted for it.
    fn start_lease_if_elected(&mut self, event: &mut EventContext<'_, '_>) {
        if self.lease.is_candidate() && event.now.before(self.lease.end(self.nodes)) {
            self.lease.start = Some(event.now.latest);
            self.start_phase_one(event);
        }
    }

    /// Runs Paxos phase 1. Only the lease holder tries to lead the log.
    fn start_phase_one(&mut self, event: &mut EventContext<'_, '_>) {
        self.last_attempt_at = event.ctx.elapsed();
        // Round 1 is reserved for the first candidate; see `take_over`.
        if self.me.0 != self.group % self.nodes {
            self.core.skip_first_round();
        }
        self.with_paxos(event, Core::prepare);
    }

    /// Its rank in the order of candidates. The order starts after the last leader or, if there was none, at
    /// the group's number.
    fn candidate_rank(&self) -> u64 {
        let previous_leader = self.lease.vote.map_or(self.group + self.nodes - 1, |vote| vote.to.0);
        u64::from((self.me.0 + 2 * self.nodes - previous_leader % self.nodes - 1) % self.nodes)
    }

    /// Periodic work: renews, drops or requests the lease.
    pub(super) fn tick(&mut self, event: &mut EventContext<'_, '_>) {
        self.durable.retry(event.ctx);
        if self.core.refused_writes() > 0 {
            // The log retries refused writes only on its own events. No leader has ballot 0, so this timer does nothing else.
            self.with_paxos(event, |core, ctx| core.timer(paxos::Timer::Heartbeat(0), ctx));
        }
        let (now, elapsed) = (event.now, event.ctx.elapsed());
        if !now.after(self.no_votes_until) {
            return;
        }
        if self.may_hold_old_votes {
            self.may_hold_old_votes = false;
            if self.lease.vote.is_some_and(|vote| vote.to == self.me) {
                self.lease.vote = None;
            }
            self.release_votes(event);
        }
        let timeout = event.config.patience << self.failed_attempts.min(MAX_BACKOFF_DOUBLINGS);
        let timed_out = elapsed.saturating_sub(self.last_attempt_at) >= timeout;
        if self.lease.start.is_some() {
            self.renew_or_drop_lease(event);
            if self.lease.start.is_some() && self.core.role != Role::Leading && timed_out {
                self.failed_attempts += 1;
                self.start_phase_one(event);
            }
        } else if self.lease.is_candidate() {
            if timed_out {
                self.failed_attempts += 1;
                self.withdraw(event);
            } else {
                // Every vote that has arrived expires after time 1, so this asks only the silent peers.
                self.request_votes(1, event);
            }
        } else if self.lease.is_free_for(self.me, now) {
            self.become_candidate_if_due(event);
        } else {
            self.vote_free_since = None;
        }
        self.leader_tick(event);
    }

    /// Steps down if the lease has expired. In the last fifth of the lease, asks all peers to renew their votes, even
    /// if there are no writes.
    fn renew_or_drop_lease(&mut self, event: &mut EventContext<'_, '_>) {
        if !self.lease.holds(event.now, self.nodes) {
            return self.step_down(event);
        }
        let (elapsed, remaining) = (event.ctx.elapsed(), self.lease.end(self.nodes) - event.now.latest);
        if remaining < event.config.lease / 5 && elapsed - self.last_attempt_at >= event.config.lease / 20 {
            self.last_attempt_at = elapsed;
            self.request_votes(Nanos::MAX, event);
        }
    }

    /// Asks for a lease once the leader is silent and the candidates of lower rank have had their turn.
    fn become_candidate_if_due(&mut self, event: &mut EventContext<'_, '_>) {
        let (elapsed, timeout) = (event.ctx.elapsed(), event.config.patience);
        let free_since = *self.vote_free_since.get_or_insert(elapsed);
        // After a failed attempt, let the others go first.
        let rank = self.candidate_rank() + u64::from(self.failed_attempts.min(3));
        let leader_is_silent = self.last_leader_contact.is_none_or(|contact| elapsed - contact >= timeout);
        if leader_is_silent && elapsed - free_since >= rank * timeout {
            self.last_attempt_at = elapsed;
            self.vote_free_since = None;
            event.ctx.note(|| Text::new("spanner-stands").with("group", group_name(self.group)));
            self.request_votes(0, event);
        }
    }

    /// Steps down because the lease has expired.
    fn step_down(&mut self, event: &mut EventContext<'_, '_>) {
        self.lease.give_up();
        self.with_paxos(event, Core::step_down);
        self.drop_leader_state(event);
    }

    fn drop_leader_state(&mut self, event: &mut EventContext<'_, '_>) {
        if self.leader_state.is_some() {
            self.leader_state = None;
            event.ctx.notable(|| Text::new("spanner-falls").with("group", group_name(self.group)));
        }
    }

    /// Votes for `node` for one lease period, if its vote is free. Returns whether it voted.
    fn try_vote_for(&mut self, node: NodeId, event: &mut EventContext<'_, '_>) -> bool {
        if !event.now.after(self.no_votes_until) {
            return false;
        }
        if self.lease.is_candidate() && node < self.me {
            // Break the tie between two candidates in favor of the lower id.
            self.withdraw(event);
        }
        let is_free = self.lease.is_free_for(node, event.now);
        if is_free {
            let end = event.now.latest + event.config.lease;
            self.set_vote(Some(Vote { to: node, end }), event);
        }
        is_free
    }

    pub(super) fn handle_lease_message(&mut self, from: NodeId, rpc: &Rpc, event: &mut EventContext<'_, '_>) {
        match rpc {
            Rpc::LeaseRequest(group, requested_at) => {
                if !self.try_vote_for(from, event) {
                    return;
                }
                let vote = (from, Rpc::LeaseVote(*group, *requested_at));
                if let Some((to, vote)) = self.durable.when_durable(vote, event.ctx) {
                    event.send(to, vote);
                }
            }
            Rpc::LeaseVote(_, requested_at) => {
                self.lease.count(from, *requested_at, event.config.lease);
                self.start_lease_if_elected(event);
            }
            Rpc::ReleaseLeaseVote(_) if self.lease.vote.is_some_and(|vote| vote.to == from) => {
                self.set_vote(None, event)
            }
            _ => {}
        }
    }

    // ---- the log ----

    pub(super) fn handle_paxos(&mut self, from: NodeId, message: Paxos, event: &mut EventContext<'_, '_>) {
        if let Paxos::Accept { ballot, .. } | Paxos::Heartbeat { ballot, .. } = message
            && ballot >= self.core.promised
        {
            self.last_leader_contact = Some(event.ctx.elapsed());
            self.recent.heard(from, event.ctx.elapsed());
            if self.lease.is_candidate() {
                // The group already has a leader.
                self.withdraw(event);
            }
        }
        match message {
            // Accepting is an implicit lease vote, so a replica that cannot vote for this leader yet stays
            // silent.
            Paxos::Accept { ballot, .. } if ballot >= self.core.promised => {
                let has_voted = self.try_vote_for(from, event);
                if !has_voted {
                    return;
                }
            }
            Paxos::Accepted { ballot, slot } if ballot == self.core.ballot => {
                self.lease.accepted(from, slot, event.config.lease);
            }
            _ => {}
        }
        self.with_paxos(event, |core, ctx| core.receive(from, message, ctx));
    }

    pub(super) fn synced(&mut self, ticket: u64, event: &mut EventContext<'_, '_>) {
        for (to, vote) in self.durable.synced(ticket) {
            event.send(to, vote);
        }
        self.with_paxos(event, |core, ctx| core.synced(ticket, ctx));
    }

    /// Proposes a record. Does nothing unless this replica leads.
    pub(super) fn propose(&mut self, record: &Record, event: &mut EventContext<'_, '_>) {
        let command = record.command(event.ctx);
        self.with_paxos(event, |core, ctx| core.propose(command, ctx));
    }

    /// Whether it is serving as leader under a valid lease.
    pub(super) fn leads(&self, event: &EventContext<'_, '_>) -> bool {
        self.leader_state.is_some() && self.lease.holds(event.now, self.nodes)
    }

    /// Runs after each event: applies chosen entries, and resumes the transactions and reads that waited for
    /// them.
    pub(super) fn after_event(&mut self, event: &mut EventContext<'_, '_>) {
        if self.core.role == Role::Leading {
            if self.lease.record_proposals(self.core.proposed(), event.now) {
                self.lease.ask(self.me, event.now, event.config.lease);
            }
        } else {
            self.drop_leader_state(event);
        }
        while let Some(value) = self.core.next_decided() {
            let record =
                if self.stale_filter.admits(&value) { Record::decode(&value, event.ctx) } else { None };
            if let Some(record) = record.as_ref().filter(|record| record.kind == RecordKind::Prepare) {
                self.on_prepare_replicated(record, event);
            }
            if let Some(record) = &record {
                self.recent.replicated(record, Reading::of(event));
            }
            self.decided.push_back(ChosenEntry { record, was_leader: self.core.role == Role::Leading });
        }
        let commit_wait_delay = self.apply_chosen_entries(event);
        self.take_over(event);
        self.resolve_lock_waits(event);
        let read_delay = self.serve_reads(event);
        if let Some(delay) = [commit_wait_delay, read_delay].into_iter().flatten().min() {
            self.set_alarm(delay, event);
        }
    }

    /// Applies chosen entries in order. Stops at a commit that is in commit wait, and returns the remaining wait.
    fn apply_chosen_entries(&mut self, event: &mut EventContext<'_, '_>) -> Option<Nanos> {
        while let Some(next) = self.decided.front() {
            if let Some(record) = &next.record
                && next.was_leader
                && record.kind == RecordKind::Commit
                && !event.now.after(record.at)
                && event.config.broken != PlantedBug::NoCommitWait
            {
                // No replica may expose the commit until its timestamp has passed, so Paxos withholds the decision.
                let slot = self.store.slot + 1;
                if self.core.first_withheld_slot != Some(slot) {
                    self.core.first_withheld_slot = Some(slot);
                    let (txn, time) = (record.txn.name(), Arg::Time(record.at));
                    event.ctx.note(|| Text::new("spanner-waits").with("txn", txn).with("time", time));
                }
                return Some(event.time.wait_time(record.at - event.now.earliest));
            }
            let Some(next) = self.decided.pop_front() else { break };
            self.store.apply(next.record.as_ref());
            if let Some(record) = next.record {
                self.recent.applied(&record, Reading::of(event));
                self.on_outcome_applied(&record, event);
            }
        }
        // Nothing is in commit wait, so no decision is withheld.
        self.core.first_withheld_slot = None;
        None
    }

    fn set_alarm(&mut self, delay: Nanos, event: &mut EventContext<'_, '_>) {
        let elapsed = event.ctx.elapsed();
        let due = elapsed + delay;
        if self.alarm_at <= elapsed || due < self.alarm_at {
            self.alarm_at = due;
            event.ctx.set_timer(delay, Timer::WaitExpired(self.group));
        }
    }

    /// The commit record that is in commit wait, if any.
    pub(crate) fn commit_wait(&self) -> Option<&Record> {
        let next = self.decided.front().filter(|next| next.was_leader)?;
        next.record.as_ref().filter(|record| record.kind == RecordKind::Commit)
    }

    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .add(self.core.digest())
            .add(self.store.digest())
            .add(digest::hashed(&self.lease.vote))
            .add(self.lease.start.map_or(0, |start| start + 1))
            .add(self.reads.len() as u64)
            .add(self.leader_state.as_ref().map_or(0, LeaderState::digest))
            .end()
    }

    pub(super) fn heap_bytes(&self) -> usize {
        let leader_state = self
            .leader_state
            .as_ref()
            .map_or(0, |leader_state| 48 * leader_state.locks.all.len() + 160 * leader_state.active.len());
        2 * self.core.chosen.heap_bytes() + self.store.heap_bytes() + leader_state + 1_600
    }
}
