//! A `KRaft` controller. The active controller tracks broker sessions and elects each partition's leader
//! (`QuorumController`, `ReplicationControlManager`).

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus, TimerId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::disk::{Disk, Write};
use super::message::{IsrProposal, IsrVerdict, Kafka, MetadataFetchResult};
use super::metadata::{Entry, Image, Partition, Record};
use super::quorum::{FETCH_TIMEOUT, Votes};
use super::raft_thread::{Event, RaftThread};
use super::storage::exit_on_full_disk;
use super::{Member, Plan, Timer, envelope, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// A controller's Raft state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// Follows the active controller, or waits for one to be elected.
    Follower,
    /// Requests pre-votes.
    Prospective,
    /// Requests votes.
    Candidate,
    /// Leads the quorum and makes all metadata changes.
    Active,
}

/// An action that waits until earlier writes are durable.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Effect {
    /// Request votes for this epoch.
    RequestVotes(u32),
    /// Answer a vote request.
    Vote { candidate: NodeId, epoch: u32, granted: bool },
    /// Record that the active controller of this epoch has `end` records on its own disk.
    LocalAppend { epoch: u32, end: u64 },
    /// Fetch more records from the active controller of this epoch.
    FetchMore(u32),
}

/// A metadata fetch that is waiting for new records.
#[derive(Clone, Debug)]
pub(super) struct DelayedMetadataFetch {
    pub(super) from: NodeId,
    pub(super) offset: u64,
    pub(super) known_high_watermark: u64,
    pub(super) deadline: Nanos,
}

/// A response that is sent once the metadata records before it are committed.
#[derive(Clone, Debug)]
pub(super) struct PendingResponse {
    required_high_watermark: u64,
    to: NodeId,
    message: Kafka,
}

#[derive(Clone, Debug)]
pub struct Controller {
    pub(super) plan: Arc<Plan>,
    pub(super) id: NodeId,
    pub(crate) state: State,
    pub(crate) epoch: u32,
    pub(super) voted_for: Option<NodeId>,
    /// The active controller, if known.
    pub(crate) leader: Option<NodeId>,
    pub(super) votes: Votes,
    pub(crate) log: Vec<Entry>,
    /// The high watermark: the number of committed records.
    pub(crate) high: u64,
    /// The number of records on this controller's disk. Tracked only while it is active.
    pub(super) durable_end: u64,
    /// Each other voter's log end offset and the time of its last fetch (ns of elapsed time).
    pub(super) voter_progress: Map<NodeId, (u64, Nanos)>,
    pub(super) delayed_fetches: Vec<DelayedMetadataFetch>,
    pub(super) election_timer: Option<TimerId>,
    pub(super) disk: Durable<Effect, Write>,
    pub(super) thread: RaftThread,
    pub(super) draw_count: u64,
    /// The committed metadata.
    pub(crate) image: Image,
    /// The metadata including uncommitted records. Maintained only by the active controller.
    pub(super) latest_image: Image,
    /// When each broker last sent a heartbeat (ns of elapsed time).
    pub(super) last_heartbeats: Vec<Nanos>,
    /// The responses that wait for records to be committed, oldest first.
    pub(super) pending_responses: VecDeque<PendingResponse>,
}

impl Controller {
    pub(super) fn new(plan: Arc<Plan>, id: NodeId) -> Self {
        Self {
            id,
            state: State::Follower,
            epoch: 0,
            voted_for: None,
            leader: None,
            votes: Votes::new(),
            log: Vec::new(),
            high: 0,
            durable_end: 0,
            voter_progress: Map::new(),
            delayed_fetches: Vec::new(),
            election_timer: None,
            disk: Durable::default(),
            thread: RaftThread::default(),
            draw_count: 0,
            image: Image::clone(&plan.image),
            latest_image: Image::default(),
            last_heartbeats: Vec::new(),
            pending_responses: VecDeque::new(),
            plan,
        }
    }

    /// Applies newly committed records and sends the responses that waited for them.
    pub(super) fn apply_committed(&mut self, ctx: &mut Ctx<'_, Member>) {
        while self.image.next < self.high {
            let Some(entry) = self.log.get(self.image.next as usize) else { return };
            self.image.apply(&entry.record);
        }
        let is_committed = |response: &mut PendingResponse| response.required_high_watermark <= self.high;
        while let Some(response) = self.pending_responses.pop_front_if(is_committed) {
            ctx.send(response.to, envelope(response.message));
        }
    }

    /// Sends a response once every record appended so far is committed.
    fn respond_when_committed(&mut self, to: NodeId, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        let required_high_watermark = self.log.len() as u64;
        self.pending_responses.push_back(PendingResponse { required_high_watermark, to, message });
        self.apply_committed(ctx);
    }

    fn is_unfenced(&self, broker: u32) -> bool {
        !self.latest_image.brokers[broker as usize].fenced
    }

    /// Builds the change records for the partitions to which `target` gives a new ISR.
    fn partition_changes(
        &self,
        crashed: Option<u32>,
        can_lead: impl Fn(u32) -> bool,
        target: impl Fn(&Partition) -> Option<Vec<u32>>,
    ) -> Vec<Record> {
        let change = |(number, old): (u32, &Arc<Partition>)| {
            // The last known leader is elected as soon as it is unfenced, even with an empty disk
            // (`PartitionChangeBuilder.canElectLastKnownLeader`).
            let new = self.plan.rules_of(number).change(old, target(old)?, crashed, &can_lead, |_| true)?;
            Some(Record::Partition(number, Arc::new(new)))
        };
        (0..).zip(&self.latest_image.partitions).filter_map(change).collect()
    }

    /// Registers a restarted broker, unless its old session still lasts (`ClusterControlManager.registerBroker`). The
    /// broker leaves every ISR and ELR (eligible leader replicas), because an unclean shutdown may have lost records.
    fn handle_registration(
        &mut self,
        from: NodeId,
        incarnation: u32,
        is_disk_empty: bool,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (broker, registration) = (from.0, self.latest_image.brokers[from.index()]);
        if incarnation < registration.incarnation {
            return;
        }
        if incarnation > registration.incarnation && !registration.fenced {
            ctx.note(|| Text::new("kafka-duplicate").with("node", from));
            return ctx.send(from, envelope(Kafka::DuplicateRegistration));
        }
        if incarnation > registration.incarnation {
            let elr = self.plan.config.elr;
            let isr_without_broker = |old: &Partition| {
                let is_member = old.isr.contains(&broker) || elr && old.elr.contains(&broker);
                is_member.then(|| old.isr.iter().copied().filter(|member| *member != broker).collect())
            };
            let can_lead = |other: u32| other != broker && self.is_unfenced(other);
            let mut records = self.partition_changes(elr.then_some(broker), can_lead, isr_without_broker);
            records.push(Record::RegisterBroker(broker, incarnation, is_disk_empty));
            self.append(records, ctx);
            self.last_heartbeats[from.index()] = ctx.elapsed();
        }
        let epoch = self.latest_image.brokers[from.index()].epoch;
        self.respond_when_committed(from, Kafka::BrokerRegistrationResponse(incarnation, epoch), ctx);
    }

    fn handle_heartbeat(
        &mut self,
        from: NodeId,
        epoch: u64,
        metadata_offset: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let broker = self.latest_image.brokers[from.index()];
        if broker.epoch != epoch {
            return;
        }
        self.last_heartbeats[from.index()] = ctx.elapsed();
        if broker.fenced && metadata_offset > epoch {
            ctx.notable(|| Text::new("kafka-unfences").with("node", from));
            let can_lead = |other: u32| other == from.0 || self.is_unfenced(other);
            let isr_if_leaderless = |old: &Partition| old.leader.is_none().then(|| old.isr.clone());
            let mut records = vec![Record::UnfenceBroker(from.0)];
            records.extend(self.partition_changes(None, can_lead, isr_if_leaderless));
            for record in &records {
                if let Record::Partition(partition, new) = record
                    && broker.has_empty_disk
                    && new.leader == Some(from.0)
                {
                    let name = || self.plan.name(*partition);
                    ctx.notable(|| {
                        Text::new("kafka-elects-blank").with("node", from).with("partition", name())
                    });
                }
            }
            self.append(records, ctx);
        }
        let fenced = !self.is_unfenced(from.0);
        self.respond_when_committed(from, Kafka::BrokerHeartbeatResponse(fenced), ctx);
    }

    /// Fences the brokers whose sessions have expired.
    fn expire_sessions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, session) = (ctx.elapsed(), self.plan.config.session);
        for broker in 0..self.last_heartbeats.len() as u32 {
            if self.last_heartbeats[broker as usize] + session >= now || !self.is_unfenced(broker) {
                continue;
            }
            ctx.notable(|| Text::new("kafka-fences").with("node", NodeId(broker)));
            let can_lead = |other: u32| other != broker && self.is_unfenced(other);
            let isr_without_broker = |old: &Partition| {
                let remaining_isr = || old.isr.iter().copied().filter(|member| *member != broker).collect();
                old.isr.contains(&broker).then(remaining_isr)
            };
            let mut records = self.partition_changes(None, can_lead, isr_without_broker);
            records.push(Record::FenceBroker(broker));
            self.append(records, ctx);
        }
        let unfenced_brokers =
            (0..self.last_heartbeats.len()).filter(|broker| self.is_unfenced(*broker as u32));
        let next_expiry = unfenced_brokers
            .map(|broker| self.last_heartbeats[broker] + session)
            .min()
            .unwrap_or(now + session);
        ctx.set_timer(next_expiry.saturating_sub(now) + 1, Timer::CheckBrokerSessions(self.epoch));
    }

    /// Handles a leader's `AlterPartition` request to change ISRs.
    fn handle_alter_partition(
        &mut self,
        from: NodeId,
        number: u64,
        epoch: u64,
        proposals: &[IsrProposal],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let is_registered = self.latest_image.brokers[from.index()].epoch == epoch;
        let mut verdicts = Vec::new();
        for proposal in proposals {
            let old = Arc::clone(&self.latest_image.partitions[proposal.partition as usize]);
            let has_current_epochs = old.leader_epoch == proposal.leader_epoch && old.epoch == proposal.epoch;
            let is_valid = is_registered && has_current_epochs && old.leader == Some(from.0);
            if !is_valid || !proposal.isr.iter().all(|member| self.is_unfenced(*member)) {
                let verdict = if is_valid { IsrVerdict::IneligibleReplica } else { IsrVerdict::Stale };
                verdicts.push((proposal.partition, verdict));
                continue;
            }
            let can_lead = |other: u32| self.is_unfenced(other);
            let rules = self.plan.rules_of(proposal.partition);
            let new = rules.change(&old, proposal.isr.clone(), None, can_lead, |_| false);
            let new = new.map_or(old, Arc::new);
            verdicts.push((proposal.partition, IsrVerdict::Accepted(Arc::clone(&new))));
            self.append(vec![Record::Partition(proposal.partition, new)], ctx);
        }
        self.respond_when_committed(from, Kafka::AlterPartitionResponse(number, verdicts.into()), ctx);
    }

    pub(super) fn handle_message(&mut self, from: NodeId, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        match message {
            Kafka::Vote { is_pre_vote, epoch, last: last_record } => {
                self.handle_vote_request(from, (is_pre_vote, epoch), last_record, ctx)
            }
            Kafka::VoteResponse { is_pre_vote, epoch, granted } => {
                self.handle_vote_response(from, (is_pre_vote, epoch), granted, ctx)
            }
            Kafka::BeginQuorumEpoch(epoch) => self.become_follower(from, epoch, ctx),
            Kafka::MetadataLogFetch(epoch, offset, last_epoch, known_high_watermark) => {
                self.handle_fetch(from, epoch, offset, last_epoch, known_high_watermark, ctx);
            }
            Kafka::MetadataLogFetchResponse(epoch, response) => {
                self.handle_fetch_response(from, epoch, response, ctx)
            }
            _ if self.state != State::Active => {
                ctx.send(
                    from,
                    envelope(Kafka::MetadataLogFetchResponse(
                        self.epoch,
                        MetadataFetchResult::Redirect(self.leader),
                    )),
                );
            }
            Kafka::BrokerRegistration(incarnation, is_disk_empty) => {
                self.handle_registration(from, incarnation, is_disk_empty, ctx)
            }
            Kafka::BrokerHeartbeat(epoch, metadata_offset) => {
                self.handle_heartbeat(from, epoch, metadata_offset, ctx)
            }
            Kafka::AlterPartition(number, epoch, proposals) => {
                self.handle_alter_partition(from, number, epoch, &proposals, ctx)
            }
            _ => {}
        }
    }

    pub(super) fn handle_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        match timer {
            Timer::Election => {
                self.election_timer = None;
                self.start_pre_vote(ctx);
            }
            Timer::CheckQuorum(epoch) => self.check_quorum(epoch, ctx),
            Timer::CheckBrokerSessions(epoch) if epoch == self.epoch && self.state == State::Active => {
                self.expire_sessions(ctx)
            }
            Timer::FetchMaxWait(_) => self.complete_delayed_fetches(ctx),
            Timer::FetchMetadataLog => self.fetch(ctx),
            _ => {}
        }
    }
}

impl Role<Member> for Controller {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        if ctx.disk_is_full() {
            exit_on_full_disk(ctx);
        } else if ctx.incarnation() == 0 && self.plan.controllers.first() == Some(&self.id) {
            self.start_election(ctx);
        } else {
            self.reset_election_timer(FETCH_TIMEOUT, ctx);
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        (self.epoch, self.voted_for) = disk.vote;
        self.log.clone_from(&disk.entries);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Kafka>, ctx: &mut Ctx<'_, Member>) {
        if let Envelope::Server(message) = message {
            self.submit(Event::Message(from, message), ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.submit(Event::Timer(timer), ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.after_sync(ticket, ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if self.leader == Some(peer) {
            ctx.set_timer(super::quorum::RETRY_BACKOFF, Timer::FetchMetadataLog);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Kafka>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let counts = [self.log.len() as u64, self.high, self.durable_end, self.draw_count, self.state as u64];
        let voter_progress = self
            .voter_progress
            .iter()
            .flat_map(|(node, (end, fetched_at))| [u64::from(node.0), *end, *fetched_at]);
        let voted = self.voted_for.map_or(0, |node| u64::from(node.0) + 1);
        Digest::new().all(counts).all(voter_progress).add(u64::from(self.epoch)).add(voted).end()
    }

    fn heap_bytes(&self) -> usize {
        let images = 24 * (self.image.partitions.len() + self.image.brokers.len()) * 2;
        32 * self.log.len() + images + 64 * (self.delayed_fetches.len() + self.thread.backlog.len()) + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::controller(self, status, detail)
    }
}
