//! One replica of a partition: its log, its items and leader election (3, 6.2). A log replica stores only the
//! log.
//!
//! The leader's duties are in [`super::leader`], [`super::repair`] and [`super::stream`].

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::leader::LeaderState;
use super::message::{Dynamo, LeaseGrant, Rpc};
use super::params::Layout;
use super::recent::ReplicaEvents;
use super::server::{Disk, EventContext, Timer, Write};
use super::table::{self, Record, Table};
use super::tokens::{Bucket, Meter};
use netsplit_parts::host::Envelope;
use netsplit_parts::names;
use netsplit_parts::paxos;
use netsplit_parts::paxos::{Command, Paxos, PaxosCtx, Replica as Core, Role, Value, set_of};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MemberStatus {
    /// It has no complete copy yet.
    #[default]
    Copying,
    /// It has a complete copy, but no vote.
    Ready,
    Voting,
}

/// The last lease that a replica has granted to a leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct GrantedLease {
    leader: NodeId,
    /// When the lease expires (ns of elapsed time).
    end: Nanos,
}

/// Stands for the leader of a lease that a replica may have granted before it crashed.
const UNKNOWN_LEADER: NodeId = NodeId(u32::MAX);

#[derive(Clone, Debug)]
pub struct Replica {
    /// The partition's number within its region.
    pub(crate) partition: u32,
    pub(super) me: NodeId,
    pub(super) region: u32,
    /// Whether it is a log replica, which stores no items.
    pub(crate) log_only: bool,
    /// Its log.
    pub core: Core,
    /// Its items.
    pub table: Table,
    /// The last slot applied to the table.
    pub(crate) slot: u64,
    pub status: MemberStatus,
    /// Whether the status has yet to be written to disk.
    is_status_unsaved: bool,
    /// When it started copying (ns of elapsed time).
    copy_started_at: Option<Nanos>,

    pub(super) granted_lease: GrantedLease,
    /// When the previous leader's lease expires. This replica does not serve before then (ns of elapsed
    /// time).
    pub(super) old_lease_end: Nanos,
    /// When it last heard from a leader (ns of elapsed time).
    pub(super) last_leader_contact: Nanos,
    /// It starts no election before this time, to give other candidates a chance (ns of elapsed time).
    no_election_until: Nanos,
    /// When it asked the others whether they hear the leader, and the bit set of those that do not.
    pre_vote: Option<(Nanos, u32)>,
    /// The leader state, while this replica leads.
    pub leader_state: Option<LeaderState>,
    /// The token buckets for strong reads, writes, and this replica's share of eventual reads.
    pub(super) buckets: [Bucket; 3],
    /// The write capacity used, in half units.
    pub(crate) meter: Meter,
    pub(super) recent: DisplayOnly<ReplicaEvents>,
}

impl Replica {
    pub(super) fn new(layout: &Layout, partition: u32, me: NodeId) -> Self {
        let region = layout.region_of(me);
        let home_nodes = layout.home(region, partition);
        let paxos_config = paxos::Config {
            election: None,
            heartbeat: layout.config.heartbeat,
            window: u64::MAX >> 1,
            planted_bug: paxos::PlantedBug::Nothing,
        };
        let peers = home_nodes.iter().copied().filter(|peer| *peer != me).collect();
        let core = Core::new(Arc::new(paxos_config), me, peers).in_group(partition);
        let is_member = home_nodes.contains(&me);
        Self {
            partition,
            me,
            region,
            log_only: layout.zone(me).is_none(),
            core: if is_member { core } else { core.non_voting() },
            table: Table::new(region),
            slot: 0,
            status: MemberStatus::Copying,
            is_status_unsaved: false,
            copy_started_at: None,
            granted_lease: GrantedLease { leader: me, end: 0 },
            old_lease_end: 0,
            last_leader_contact: 0,
            no_election_until: 0,
            pre_vote: None,
            leader_state: None,
            buckets: [Bucket::default(); 3],
            meter: Meter::default(),
            recent: DisplayOnly::default(),
        }
    }

    /// Runs `action` on the Paxos log, tagging its messages, timers and writes with this partition.
    pub(super) fn with_paxos<R>(
        &mut self,
        event: &mut EventContext<'_, '_>,
        action: impl FnOnce(&mut Core, &mut PaxosCtx<'_>) -> R,
    ) -> R {
        let (partition, now, lease, core) = (self.partition, event.now, self.granted_lease, &mut self.core);
        let time = |message: &Paxos| match message {
            Paxos::Heartbeat { .. } => now,
            // The new leader must know how long the old lease may still last, unless that lease is its
            // own. The low byte of a ballot is the node that leads it.
            Paxos::Promise { ballot, .. } if u64::from(lease.leader.0) != ballot & 0xff => {
                lease.end.saturating_sub(now)
            }
            _ => 0,
        };
        event.ctx.scoped(
            u64::from(partition),
            &|message| Envelope::Server(Dynamo::Paxos(partition, time(&message), message)),
            &|timer| Timer::Paxos(partition, timer),
            &|write| Write::Log(partition, write),
            |ctx| action(core, ctx),
        )
    }

    /// Sets the membership status and persists it.
    pub(super) fn set_status(&mut self, status: MemberStatus, event: &mut EventContext<'_, '_>) {
        self.status = status;
        self.is_status_unsaved = true;
        self.save_status(event);
    }

    /// Retries the writes that a full disk refused. The log does that only on its own events, and has none without a leader.
    pub(super) fn retry_writes(&mut self, event: &mut EventContext<'_, '_>) {
        self.save_status(event);
        if self.core.refused_writes() > 0 {
            // No leader has ballot 0, so this timer does nothing else.
            self.with_paxos(event, |core, ctx| core.timer(paxos::Timer::Heartbeat(0), ctx));
        }
    }

    fn save_status(&mut self, event: &mut EventContext<'_, '_>) {
        if self.is_status_unsaved {
            self.is_status_unsaved = event.ctx.write(Write::Status(self.partition, self.status)).is_err();
        }
    }

    /// Starts or restarts from the state on disk.
    pub(super) fn start(&mut self, disk: &Disk, event: &mut EventContext<'_, '_>) {
        let empty = paxos::Disk::default();
        let log = disk.logs.get(&self.partition).unwrap_or(&empty);
        if event.ctx.incarnation() == 0 {
            if self.core.is_member() {
                self.set_status(MemberStatus::Voting, event);
            }
        } else {
            self.status = disk.status.get(&self.partition).copied().unwrap_or_default();
            // It may have granted a lease just before the crash, and does not know to which leader.
            self.granted_lease = GrantedLease { leader: UNKNOWN_LEADER, end: event.layout.config.lease };
        }
        self.with_paxos(event, |core, ctx| core.start(log, ctx));
        self.core.recall_members();
        let is_first_leader = event.layout.home(self.region, self.partition).first() == Some(&self.me);
        if event.ctx.incarnation() == 0 && is_first_leader {
            self.start_election(event);
        }
    }

    pub(super) fn recall(&mut self, disk: &Disk) {
        if let Some(log) = disk.logs.get(&self.partition) {
            self.core.recall(log);
            self.core.recall_members();
        }
        self.status = disk.status.get(&self.partition).copied().unwrap_or_default();
    }

    // ---- finding a leader (6.2) ----

    fn start_election(&mut self, event: &mut EventContext<'_, '_>) {
        (self.pre_vote, self.no_election_until) = (None, event.now + event.layout.config.silence);
        if self.granted_lease.leader != self.me {
            self.old_lease_end = self.old_lease_end.max(self.granted_lease.end);
        }
        self.with_paxos(event, Core::prepare);
    }

    /// Its rank among the partition's storage nodes, counting from the one after the last leader.
    fn candidate_rank(&self, layout: &Layout) -> u64 {
        let home_nodes = layout.home(self.region, self.partition);
        let position = |node: NodeId| home_nodes.iter().position(|other| *other == node);
        let after = self.core.leader.and_then(position).map_or(0, |position| position + 1);
        position(self.me).map_or(home_nodes.len(), |position| {
            (position + home_nodes.len() - after % home_nodes.len()) % home_nodes.len()
        }) as u64
    }

    /// The last slot of its log, whether or not that is decided.
    pub(super) fn last_slot(&self) -> u64 {
        self.core.accepted.keys().next_back().copied().unwrap_or(0).max(self.core.decided())
    }

    /// Whether it may start an election.
    pub(super) fn may_lead(&self) -> bool {
        !self.log_only && self.status == MemberStatus::Voting && self.core.is_member()
    }

    /// When it suspects the leader, unless it hears from it first (ns of elapsed time).
    pub(super) fn leader_deadline(&self, layout: &Layout) -> Nanos {
        let timeout = layout.config.silence + self.candidate_rank(layout) * layout.config.heartbeat;
        self.no_election_until.max(self.last_leader_contact + timeout)
    }

    /// If the leader has timed out, asks the other replicas whether they still hear it.
    pub(super) fn check_leader_timeout(&mut self, event: &mut EventContext<'_, '_>) {
        let (now, config) = (event.now, &event.layout.config);
        let is_asking = self.pre_vote.is_some_and(|(since, _)| now < since + config.silence);
        if !self.may_lead()
            || self.core.role == Role::Leading
            || is_asking
            || now < self.leader_deadline(event.layout)
        {
            return;
        }
        if !config.asks_first {
            return self.start_election(event);
        }
        self.pre_vote = Some((now, 0));
        let silent_leader = self.core.leader.filter(|leader| *leader != self.me);
        let others: Vec<NodeId> =
            self.core.peers().iter().copied().filter(|peer| Some(*peer) != silent_leader).collect();
        let (layout, partition) = (event.layout, self.partition);
        event.ctx.note(|| match silent_leader {
            Some(leader) => {
                Text::new("dynamodb-doubts").with("partition", layout.name(partition)).with("leader", leader)
            }
            None => Text::new("dynamodb-doubts-all").with("partition", layout.name(partition)),
        });
        for peer in others {
            event.send(peer, Rpc::LeaderCheck(self.partition));
        }
        self.start_election_if_supported(event);
    }

    /// Tells another replica whether this one hears the leader.
    pub(super) fn handle_pre_vote_request(&self, from: NodeId, event: &mut EventContext<'_, '_>) {
        let holds_lease = self.leader_state.is_some() && event.now < self.lease_end(event.layout);
        let follows_other = self.core.leader.is_some_and(|leader| leader != self.me && leader != from);
        let config = &event.layout.config;
        let hears_leader = holds_lease
            || follows_other
                && event.now < self.last_leader_contact + (config.silence / 2).max(2 * config.heartbeat);
        event.send(from, Rpc::LeaderCheckResponse(self.partition, hears_leader));
    }

    /// Counts a reply to the pre-vote. A single replica that still hears the leader cancels it.
    pub(super) fn handle_pre_vote(
        &mut self,
        from: NodeId,
        hears_leader: bool,
        event: &mut EventContext<'_, '_>,
    ) {
        let Some((_, supporters)) = &mut self.pre_vote else { return };
        if !hears_leader {
            *supporters |= set_of([from]);
            return self.start_election_if_supported(event);
        }
        self.recent.leader_confirmed = Some((from, event.now));
        (self.pre_vote, self.no_election_until) = (None, event.now + event.layout.config.silence);
        let (layout, partition) = (event.layout, self.partition);
        event.ctx.note(|| {
            Text::new("dynamodb-drops").with("partition", layout.name(partition)).with("node", from)
        });
    }

    /// Starts an election if a majority, including this replica, cannot hear the leader.
    fn start_election_if_supported(&mut self, event: &mut EventContext<'_, '_>) {
        if let Some((_, supporters)) = self.pre_vote
            && (supporters.count_ones() as usize + 1) * 2 > self.core.member_count()
        {
            self.start_election(event);
        }
    }

    // ---- the log ----

    pub(super) fn handle_paxos(
        &mut self,
        from: NodeId,
        time: Nanos,
        message: Paxos,
        event: &mut EventContext<'_, '_>,
    ) {
        let (now, promised) = (event.now, self.core.promised);
        let mut renewed_ballot = None;
        match &message {
            // A replica without a vote only learns.
            Paxos::Prepare { .. } | Paxos::Accept { .. } if self.status != MemberStatus::Voting => return,
            Paxos::Heartbeat { ballot, .. } if *ballot >= promised => {
                // After a long gap between heartbeats, the copy starts over.
                let restarts_copy = now
                    > self.last_leader_contact + 2 * event.layout.config.lease + event.layout.config.silence;
                if restarts_copy || self.copy_started_at.is_none() {
                    self.copy_started_at = Some(now);
                }
                (self.last_leader_contact, self.pre_vote) = (now, None);
                self.granted_lease = GrantedLease { leader: from, end: now + event.layout.config.lease };
                self.recent.record_lease_grant(from, now, self.granted_lease.end);
                renewed_ballot = Some(*ballot);
            }
            Paxos::Accept { ballot, .. } if *ballot >= promised => {
                (self.last_leader_contact, self.pre_vote) = (now, None)
            }
            Paxos::Prepare { ballot, .. } if *ballot > promised => {
                self.no_election_until = now + event.layout.config.silence;
            }
            Paxos::Promise { ballot, .. } if *ballot == self.core.ballot => {
                self.old_lease_end = self.old_lease_end.max(now + time)
            }
            _ => {}
        }
        self.with_paxos(event, |core, ctx| core.receive(from, message, ctx));
        if let Some(ballot) = renewed_ballot {
            self.finish_copy_if_due(event);
            let (decided, incarnation) = (self.core.decided(), event.ctx.incarnation());
            let grant =
                LeaseGrant { ballot, heartbeat_sent_at: time, decided, incarnation, status: self.status };
            event.send(from, Rpc::LeaseRenewed(self.partition, grant));
        }
    }

    /// Marks the copy as complete once the copy time has passed.
    pub(super) fn finish_copy_if_due(&mut self, event: &mut EventContext<'_, '_>) {
        let config = &event.layout.config;
        let copy_duration = if self.log_only { config.log_copy } else { config.full_copy };
        let done = self.copy_started_at.is_some_and(|since| event.now >= since + copy_duration);
        if self.status == MemberStatus::Copying && done {
            self.set_status(MemberStatus::Ready, event);
        }
    }

    /// The remaining and the total time of a copy in progress.
    pub(crate) fn copy_progress(&self, layout: &Layout, now: Nanos) -> Option<(Nanos, Nanos)> {
        let copy_duration = if self.log_only { layout.config.log_copy } else { layout.config.full_copy };
        let since = self.copy_started_at.filter(|_| self.status == MemberStatus::Copying)?;
        Some(((since + copy_duration).saturating_sub(now), copy_duration))
    }

    /// Becomes a voting member once it has learned the slot that added it.
    pub(super) fn handle_welcome(&mut self, slot: u64, event: &mut EventContext<'_, '_>) {
        if self.status == MemberStatus::Ready && self.core.decided() >= slot && self.core.is_member() {
            self.set_status(MemberStatus::Voting, event);
        }
    }

    /// Runs after each event: applies decided records, then does the leader's work.
    pub(super) fn after_event(&mut self, event: &mut EventContext<'_, '_>) {
        self.update_leader_state(event);
        while let Some(value) = self.core.next_decided() {
            self.slot += 1;
            self.apply(&value, event);
        }
        self.update_serving(event);
        self.stream_changes(event);
    }

    fn apply(&mut self, value: &Value, event: &mut EventContext<'_, '_>) {
        if let Command::Members(members) = value.command {
            // After a restart, the log is applied again, including removals that have since been undone.
            let is_removed = members & set_of([self.me]) == 0 && !self.core.is_member();
            if is_removed && self.status == MemberStatus::Voting {
                // A removed log replica's data is useless, but a full copy keeps learning.
                let status = if self.log_only { MemberStatus::Copying } else { MemberStatus::Ready };
                self.copy_started_at = None;
                self.set_status(status, event);
            }
            return self.on_members_changed(members, event);
        }
        if self.log_only {
            return;
        }
        let Some(record) = Record::decode(value) else { return };
        let applied = self.table.apply(record);
        self.reply_after_apply(record, applied, event);
        if self.leader_state.is_some()
            && let (Some(lost), Some(change)) = (applied.dropped, applied.change)
        {
            event.ctx.notable(|| {
                let value =
                    |value: Option<u64>| value.map_or_else(|| "nothing".to_owned(), names::format_value);
                let time_difference = table::time(change.stamp) - table::time(lost.stamp);
                let text = Text::new("dynamodb-loses").with("key", names::format_key(change.key));
                text.with("lost", value(lost.value))
                    .with("kept", value(change.value))
                    .with("later", Arg::Time(time_difference))
            });
        }
    }

    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .add(self.core.digest())
            .add(self.table.digest())
            .add(digest::hashed(&(self.status, self.granted_lease.leader, self.pre_vote)))
            .add(self.leader_state.as_ref().map_or(0, LeaderState::digest))
            .end()
    }

    pub(super) fn heap_bytes(&self) -> usize {
        2 * self.core.chosen.heap_bytes()
            + self.table.heap_bytes()
            + self.leader_state.as_ref().map_or(0, LeaderState::heap_bytes)
            + 1_200
    }
}
