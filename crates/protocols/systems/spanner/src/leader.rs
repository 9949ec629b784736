//! Read-write transactions at a group's leader (4.2.1). The leader grants locks, acts as a participant or the
//! coordinator in two-phase commit, and assigns timestamps.
//!
//! A transaction is "in doubt" at a participant that has prepared it and does not know the outcome yet. "Commit wait"
//! is the coordinator's pause until the commit timestamp is in the past on every clock. Wound-wait is defined in
//! [`super::locks`], and safe time in [`super::reads`].

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::locks::Locks;
use super::message::{CommitRequest, Rpc, Txn, group_name};
use super::recent::Reading;
use super::replica::Replica;
use super::server::EventContext;
use super::store::{Record, RecordKind};
use netsplit_parts::paxos::{Command, Role, ballot};

/// A transaction's progress at a leader. From `AwaitingPrepares` on, it holds all its locks in this group and cannot
/// be wounded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Stage {
    /// Reading; the client has not asked to commit yet.
    Reading,
    Locking,
    /// This group is the coordinator, and waits for the participants to prepare.
    AwaitingPrepares,
    /// The prepare record is being replicated.
    Preparing,
    /// Prepared, and waiting for the coordinator's decision.
    Prepared,
    /// The outcome record is being replicated.
    RecordingOutcome,
    /// The coordinator's commit record is being replicated, or is in commit wait.
    Committing,
    /// The abort record is being replicated.
    Aborting,
}

/// A transaction in progress at this leader.
#[derive(Clone, Debug, Hash)]
pub struct ActiveTxn {
    pub(crate) stage: Stage,
    /// Identifies its read locks (0 for none). It gets a new ticket if it loses them and reads again.
    pub(super) ticket: u64,
    /// The keys of a read that has not been answered yet.
    pub(super) pending_read: Option<Arc<[u64]>>,
    /// The commit request, once it has arrived.
    pub(super) request: Option<Arc<CommitRequest>>,
    /// The lowest allowed commit timestamp: `TT.now().latest` when the commit request arrived.
    min_timestamp: Nanos,
    /// The clock at that moment.
    arrived: DisplayOnly<Option<Reading>>,
    /// The participants that have prepared, with their prepare timestamps.
    pub(super) prepare_votes: Vec<(u32, Nanos)>,
    /// The time of its last activity (ns of elapsed time).
    pub(super) last_active: Nanos,
    /// The nodes that asked for the outcome, and for which group.
    outcome_waiters: Vec<(NodeId, u32)>,
    /// Whether it blocks an older transaction in any group. If so, it may finish but must not wait for a
    /// lock.
    pub(super) blocks_older: bool,
}

impl ActiveTxn {
    fn new(last_active: Nanos) -> Self {
        Self {
            stage: Stage::Reading,
            ticket: 0,
            pending_read: None,
            request: None,
            min_timestamp: 0,
            arrived: DisplayOnly::new(None),
            prepare_votes: Vec::new(),
            last_active,
            outcome_waiters: Vec::new(),
            blocks_older: false,
        }
    }

    /// The coordinator group, once the commit request has arrived.
    pub(super) fn coordinator(&self) -> Option<u32> {
        self.request.as_ref().map(|request| request.coordinator)
    }
}

/// A leader's volatile state, which lasts for one term of leadership.
#[derive(Clone, Debug, Default)]
pub struct LeaderState {
    /// The highest timestamp that it has assigned or promised not to assign.
    pub(crate) last_timestamp: Nanos,
    pub(crate) locks: Locks,
    pub active: Map<Txn, ActiveTxn>,
    /// The timestamps of commits that are not visible yet. Used only for display.
    pub(crate) commit_timestamps: Map<Txn, Nanos>,
    tickets_issued: u64,
    /// When it last advanced its followers' safe time (ns of elapsed time).
    safe_time_advanced_at: Nanos,
}

impl LeaderState {
    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .add(self.last_timestamp)
            .all(self.locks.all.iter().map(digest::hashed))
            .all(self.active.iter().map(|pair| digest::hashed(&pair)))
            .end()
    }

    /// Assigns the next timestamp, which is at least `min_timestamp`.
    pub(super) fn assign_timestamp(&mut self, min_timestamp: Nanos) -> Nanos {
        self.last_timestamp = min_timestamp.max(self.last_timestamp + 1);
        self.last_timestamp
    }
}

/// The message that announces an outcome: a commit at the given timestamp, or an abort for `None`.
fn outcome_message(txn: Txn, group: u32, outcome: Option<Nanos>) -> Rpc {
    outcome.map_or(Rpc::Aborted(txn, group), |timestamp| Rpc::Committed(txn, group, timestamp))
}

impl Replica {
    /// Starts serving as leader once the whole log is applied. It first restores the locks of prepared
    /// transactions.
    pub(super) fn take_over(&mut self, event: &mut EventContext<'_, '_>) {
        let is_caught_up = self.decided.is_empty() && self.store.slot == self.core.proposed();
        if self.core.role != Role::Leading || self.leader_state.is_some() || !is_caught_up {
            return;
        }
        let Some(start) = self.lease.start else { return };
        if !self.lease.holds(event.now, self.nodes) {
            return;
        }
        // An earlier leader may have proposals that this one has not seen. A no-op in the log makes them stale, so
        // that they cannot commit below a timestamp that this leader has served. Round 1 has no earlier leader.
        let is_first_leader = self.core.ballot == ballot(1, self.me);
        if !is_first_leader && self.stale_filter.latest_ballot != self.core.ballot {
            self.with_paxos(event, |core, ctx| core.propose(Command::Noop, ctx));
            return;
        }
        let elapsed = event.ctx.elapsed();
        let mut leader_state = LeaderState {
            last_timestamp: start.max(self.store.paxos_safe_time),
            safe_time_advanced_at: elapsed,
            ..LeaderState::default()
        };
        for (txn, prepared) in self.store.prepared.iter() {
            let request = &prepared.request;
            leader_state.locks.request_reads(*txn, &request.reads);
            leader_state.locks.request_writes(*txn, &request.writes);
            // A last activity of 0 makes the leader ask for the outcome at once.
            let active =
                ActiveTxn { stage: Stage::Prepared, request: Some(Arc::clone(request)), ..ActiveTxn::new(0) };
            leader_state.active.insert(*txn, active);
        }
        self.failed_attempts = 0;
        let (group, prepared_count) = (group_name(self.group), leader_state.active.len() as u64);
        let until = self.lease.end(self.nodes);
        event.ctx.notable(|| {
            let text = Text::new("spanner-leads").with("group", group);
            text.with("until", Arg::Time(until)).with("promised", prepared_count)
        });
        self.leader_state = Some(leader_state);
    }

    pub(super) fn reply_not_leader(&self, client: NodeId, txn: Txn, event: &mut EventContext<'_, '_>) {
        let leader = self.core.leader.filter(|leader| *leader != self.me);
        event.send(client, Rpc::NotLeader(txn, self.group, leader));
    }

    /// A transaction's outcome, if this group knows it: the commit timestamp, or `Some(None)` for an abort.
    fn outcome(&self, txn: Txn) -> Option<Option<Nanos>> {
        self.store.outcome(txn, &self.core.chosen)
    }

    pub(super) fn handle_transaction_message(
        &mut self,
        from: NodeId,
        rpc: Rpc,
        event: &mut EventContext<'_, '_>,
    ) {
        let elapsed = event.ctx.elapsed();
        if !self.leads(event) {
            if let Rpc::LockingRead(txn, ..) | Rpc::Commit(txn, ..) | Rpc::OutcomeRequest(txn, ..) = rpc {
                self.reply_not_leader(from, txn, event);
            }
            return;
        }
        match rpc {
            Rpc::LockingRead(txn, _, keys) => {
                if self.outcome(txn).is_some() {
                    return;
                }
                let Some(leader_state) = &mut self.leader_state else { return };
                let active = leader_state.active.get_or_insert_with(txn, || ActiveTxn::new(elapsed));
                active.last_active = elapsed;
                if active.ticket == 0 {
                    leader_state.tickets_issued += 1;
                    // The low bit is set because 0 means "no ticket".
                    active.ticket = digest::of(&[self.core.ballot, leader_state.tickets_issued]) | 1;
                }
                if active.stage == Stage::Reading {
                    leader_state.locks.request_reads(txn, &keys);
                    active.pending_read = Some(keys);
                }
            }
            Rpc::KeepAlive(txn, _) => {
                let Some(leader_state) = &mut self.leader_state else { return };
                if let Some(active) = leader_state.active.get_mut(&txn) {
                    active.last_active = elapsed;
                }
            }
            Rpc::Commit(txn, _, request) => self.handle_commit_request(from, txn, request, event),
            Rpc::Prepared(txn, _, group, timestamp) => match self.outcome(txn) {
                Some(outcome) => event.send(from, outcome_message(txn, group, outcome)),
                None => {
                    let Some(leader_state) = &mut self.leader_state else { return };
                    let active = leader_state.active.get_or_insert_with(txn, || ActiveTxn::new(elapsed));
                    if !active.prepare_votes.iter().any(|(voter, _)| *voter == group) {
                        active.prepare_votes.push((group, timestamp));
                    }
                    self.try_commit(txn, event);
                }
            },
            Rpc::Committed(txn, _, timestamp) => self.handle_outcome(txn, Some(timestamp), event),
            Rpc::Aborted(txn, _) => self.handle_outcome(txn, None, event),
            Rpc::OutcomeRequest(txn, _, group) => match self.outcome(txn) {
                Some(outcome) => event.send(from, outcome_message(txn, group, outcome)),
                None => {
                    let Some(leader_state) = &mut self.leader_state else { return };
                    let active = leader_state.active.get_or_insert_with(txn, || ActiveTxn::new(elapsed));
                    if !active.outcome_waiters.contains(&(from, group)) {
                        active.outcome_waiters.push((from, group));
                    }
                    if active.request.is_none() && active.stage == Stage::Reading {
                        // The previous coordinator is gone or the commit request never arrived, so abort.
                        self.decide_abort(txn, "spanner-forgotten", event);
                    }
                }
            },
            Rpc::Wound(txn, _) if self.outcome(txn).is_none() => {
                let Some(leader_state) = &mut self.leader_state else { return };
                // The commit request may still be in flight.
                let active = leader_state.active.get_or_insert_with(txn, || ActiveTxn::new(elapsed));
                if !active.blocks_older {
                    active.blocks_older = true;
                    leader_state.locks.needs_review = true;
                    self.forward_wound(txn, event);
                }
            }
            Rpc::Refused(txn, _) if self.outcome(txn).is_none() => {
                let Some(leader_state) = &mut self.leader_state else { return };
                if leader_state.active.get_or_insert_with(txn, || ActiveTxn::new(elapsed)).stage
                    < Stage::Preparing
                {
                    let reason_id =
                        if from == txn.node(self.nodes) { "spanner-client-gone" } else { "spanner-no-vote" };
                    self.decide_abort(txn, reason_id, event);
                }
            }
            _ => {}
        }
    }

    fn handle_commit_request(
        &mut self,
        client: NodeId,
        txn: Txn,
        request: Arc<CommitRequest>,
        event: &mut EventContext<'_, '_>,
    ) {
        if let Some(outcome) = self.outcome(txn) {
            return event.send(client, outcome_message(txn, self.group, outcome));
        }
        let elapsed = event.ctx.elapsed();
        let Some(leader_state) = &mut self.leader_state else { return };
        let active = leader_state.active.get_or_insert_with(txn, || ActiveTxn::new(elapsed));
        if active.stage != Stage::Reading {
            return;
        }
        active.request = Some(Arc::clone(&request));
        active.last_active = elapsed;
        active.min_timestamp = event.now.latest;
        *active.arrived = Some(Reading::of(event));
        active.stage = Stage::Locking;
        leader_state.locks.needs_review = true;
        if active.ticket == request.ticket
            && request.reads.iter().all(|key| leader_state.locks.has(txn, *key))
        {
            leader_state.locks.request_writes(txn, &request.writes);
        } else {
            // It lost its read locks, so a younger transaction may have changed what it read.
            self.release_unprepared(txn, event);
        }
    }

    /// Releases the locks of an unprepared transaction, which can then no longer commit.
    pub(super) fn release_unprepared(&mut self, txn: Txn, event: &mut EventContext<'_, '_>) {
        let Some(leader_state) = &mut self.leader_state else { return };
        let Some(active) = leader_state.active.get(&txn) else { return };
        let remote_coordinator = active.coordinator().filter(|group| *group != self.group);
        let has_other_participants = active
            .request
            .as_ref()
            .map_or(!active.prepare_votes.is_empty(), |request| request.parts.len() > 1);
        if has_other_participants && remote_coordinator.is_none() {
            return self.decide_abort(txn, "spanner-locks-lost", event);
        }
        leader_state.locks.free(txn);
        leader_state.active.remove(&txn);
        match remote_coordinator {
            Some(coordinator) => event.send_to_leader(coordinator, Rpc::Refused(txn, coordinator)),
            None => event.send(txn.node(self.nodes), Rpc::Aborted(txn, self.group)),
        }
    }

    /// Decides to abort, as the coordinator.
    fn decide_abort(&mut self, txn: Txn, reason_id: &'static str, event: &mut EventContext<'_, '_>) {
        let Some(leader_state) = &mut self.leader_state else { return };
        let Some(active) = leader_state.active.get_mut(&txn) else { return };
        active.stage = Stage::Aborting;
        leader_state.locks.free(txn);
        let empty_request = || {
            let (reads, writes) = (Vec::new(), Vec::new());
            CommitRequest { coordinator: self.group, parts: [self.group].into(), ticket: 0, reads, writes }
        };
        let request = active.request.clone().unwrap_or_else(|| Arc::new(empty_request()));
        event.ctx.note(|| Text::new(reason_id).with("txn", txn.name()));
        self.propose(&Record { txn, kind: RecordKind::Abort, at: 0, request }, event);
    }

    /// Handles the coordinator's decision, or an abort by the client.
    fn handle_outcome(&mut self, txn: Txn, outcome: Option<Nanos>, event: &mut EventContext<'_, '_>) {
        let group = self.group;
        let Some(leader_state) = &mut self.leader_state else { return };
        let Some(active) = leader_state.active.get_mut(&txn) else { return };
        match active.stage {
            Stage::Reading | Stage::Locking if active.coordinator() != Some(group) => {
                leader_state.locks.free(txn);
                leader_state.active.remove(&txn);
            }
            Stage::Preparing | Stage::Prepared => {
                let Some(request) = active.request.clone() else { return };
                active.stage = Stage::RecordingOutcome;
                let kind = if outcome.is_some() { RecordKind::Outcome } else { RecordKind::Abort };
                let timestamp = outcome.unwrap_or(0);
                leader_state.last_timestamp = leader_state.last_timestamp.max(timestamp);
                self.propose(&Record { txn, kind, at: timestamp, request }, event);
            }
            _ => {}
        }
    }

    /// Commits, as the coordinator, once it holds its own locks and all participants have prepared.
    pub(super) fn try_commit(&mut self, txn: Txn, event: &mut EventContext<'_, '_>) {
        let lease_end = self.lease.end(self.nodes);
        let Some(leader_state) = &mut self.leader_state else { return };
        let Some(active) =
            leader_state.active.get_mut(&txn).filter(|active| active.stage == Stage::AwaitingPrepares)
        else {
            return;
        };
        let Some(request) = active.request.clone() else { return };
        let has_prepared = |group: &u32| {
            active.prepare_votes.iter().any(|(voter, _)| voter == group) || *group == self.group
        };
        if !request.parts.iter().all(has_prepared) {
            return;
        }
        let prepare_timestamps = active.prepare_votes.iter().map(|(_, timestamp)| *timestamp);
        let min_timestamp = prepare_timestamps.fold(active.min_timestamp, Nanos::max);
        if min_timestamp.max(leader_state.last_timestamp + 1) >= lease_end {
            // Timestamps must lie within the lease. Try again after the lease has been extended.
            return;
        }
        active.stage = Stage::Committing;
        let now = Reading::of(event);
        let arrived = active.arrived.unwrap_or(now);
        let timestamp = leader_state.assign_timestamp(min_timestamp);
        leader_state.commit_timestamps.insert(txn, timestamp);
        let record = Record { txn, kind: RecordKind::Commit, at: timestamp, request };
        self.propose(&record, event);
        self.recent.start_commit(&record, self.core.proposed(), arrived, now);
    }

    /// Tells the coordinator that the prepare record has been replicated.
    pub(super) fn on_prepare_replicated(&mut self, record: &Record, event: &mut EventContext<'_, '_>) {
        let elapsed = event.ctx.elapsed();
        let active = self.leader_state.as_mut().and_then(|state| state.active.get_mut(&record.txn));
        if let Some(active) = active.filter(|active| active.stage == Stage::Preparing) {
            (active.stage, active.last_active) = (Stage::Prepared, elapsed);
            let coordinator = record.request.coordinator;
            let vote = Rpc::Prepared(record.txn, coordinator, self.group, record.at);
            event.send_to_leader(coordinator, vote);
        }
    }

    /// Releases locks and announces the outcome, once the outcome has been applied.
    pub(super) fn on_outcome_applied(&mut self, record: &Record, event: &mut EventContext<'_, '_>) {
        let (txn, group) = (record.txn, self.group);
        if record.kind == RecordKind::Prepare {
            return;
        }
        let Some(leader_state) = &mut self.leader_state else { return };
        leader_state.locks.free(txn);
        leader_state.commit_timestamps.remove(&txn);
        let Some(active) = leader_state.active.remove(&txn) else { return };
        let outcome = (record.kind != RecordKind::Abort).then_some(record.at);
        for (to, asked_for) in &active.outcome_waiters {
            event.send(*to, outcome_message(txn, *asked_for, outcome));
        }
        if matches!(active.stage, Stage::Committing | Stage::Aborting) {
            if !active.outcome_waiters.contains(&(txn.node(self.nodes), group)) {
                event.send(txn.node(self.nodes), outcome_message(txn, group, outcome));
            }
            for participant in record.request.parts.iter().filter(|participant| **participant != group) {
                event.send_to_leader(*participant, outcome_message(txn, *participant, outcome));
            }
        }
    }

    /// Periodic work: expires idle transactions, asks about in-doubt ones, and advances safe time.
    pub(super) fn leader_tick(&mut self, event: &mut EventContext<'_, '_>) {
        if !self.leads(event) {
            return;
        }
        let (elapsed, group) = (event.ctx.elapsed(), self.group);
        let Some(leader_state) = &mut self.leader_state else { return };
        let is_advance_due = elapsed - leader_state.safe_time_advanced_at >= event.config.advance;
        if is_advance_due {
            leader_state.safe_time_advanced_at = elapsed;
        }
        let (mut expired, mut gathering) = (Vec::new(), Vec::new());
        for (txn, active) in leader_state.active.iter_mut() {
            let waited = elapsed - active.last_active;
            match active.stage {
                Stage::AwaitingPrepares if waited < event.config.timeout => gathering.push(*txn),
                Stage::Reading | Stage::Locking | Stage::AwaitingPrepares
                    if waited >= event.config.timeout =>
                {
                    expired.push(*txn);
                }
                Stage::Prepared if waited >= event.config.patience => {
                    active.last_active = elapsed;
                    if let Some(coordinator) = active.coordinator() {
                        event.ctx.note(|| {
                            let text = Text::new("spanner-asks").with("txn", txn.name());
                            text.with("group", group_name(coordinator))
                        });
                        event.send_to_leader(coordinator, Rpc::OutcomeRequest(*txn, coordinator, group));
                    }
                }
                _ => {}
            }
        }
        expired.into_iter().for_each(|txn| self.release_unprepared(txn, event));
        gathering.into_iter().for_each(|txn| self.try_commit(txn, event));
        if is_advance_due {
            self.advance_safe_time(event);
        }
    }
}
