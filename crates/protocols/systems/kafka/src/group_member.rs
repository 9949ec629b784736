//! The consumer's side of group membership. It joins during a poll, and sends heartbeats in the background
//! while it processes records (`ConsumerCoordinator`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::consumer::{Consumer, PartitionPosition, Phase};
use super::group::{assign_ranges, assign_sticky};
use super::message::{Kafka, MemberStatus};
use super::producer::BACKOFF;
use super::{Member, REQUEST_TIMEOUT, Sharing, Timer, envelope};

/// A `JoinGroup` request times out this long after the longest possible rebalance, max.poll.interval.ms.
const JOIN_GRACE: Nanos = 5 * SECOND;

/// A consumer's membership state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MembershipState {
    /// Not a member, so any earlier assignment is void.
    Unjoined,
    /// Waiting for an assignment.
    Joining,
    /// A member of the group, or about to retry an interrupted join (see [`Membership::retry_join`]).
    Stable,
}

/// A consumer's group membership.
#[derive(Clone, Debug)]
pub(crate) struct Membership {
    /// The latest generation that the consumer has joined, or 0 if it has not joined since it started. Each
    /// rebalance begins a new generation of the group.
    pub generation: u32,
    /// The generation of the partitions that it reads. It lags behind `generation` during a rebalance.
    pub(super) assignment_generation: u32,
    pub state: MembershipState,
    /// Whether the consumer must rejoin at its next poll.
    needs_rejoin: bool,
    /// The broker that got the last group request.
    last_coordinator: NodeId,
    /// A new assignment, which takes effect at the next poll.
    pending_assignment: Option<Arc<[u32]>>,
    /// When it last polled (ns of elapsed time).
    last_poll_time: Nanos,
    /// When it last asked to join (ns of elapsed time).
    join_sent_at: Nanos,
}

impl Default for Membership {
    fn default() -> Self {
        Self {
            generation: 0,
            assignment_generation: 0,
            state: MembershipState::Unjoined,
            needs_rejoin: true,
            last_coordinator: NodeId::default(),
            pending_assignment: None,
            last_poll_time: 0,
            join_sent_at: 0,
        }
    }
}

impl Membership {
    /// Gives up the membership, so that the consumer joins again at its next poll.
    fn leave(&mut self) {
        (self.state, self.needs_rejoin, self.pending_assignment) = (MembershipState::Unjoined, true, None);
    }

    /// Abandons the join in progress, so that the consumer joins again at its next poll.
    ///
    /// The state becomes `Stable` although the join has not succeeded, because the consumer has not been expelled.
    /// `Unjoined` would make it drop the partitions that it still owns, without committing their offsets.
    fn retry_join(&mut self) {
        (self.state, self.needs_rejoin) = (MembershipState::Stable, true);
    }
}

impl Consumer {
    fn send_to_coordinator(&mut self, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        match self.coordinator() {
            Some(coordinator) => {
                if let Some(membership) = &mut self.membership {
                    membership.last_coordinator = coordinator;
                }
                ctx.send(coordinator, envelope(message));
            }
            None => self.rediscover_coordinator(ctx),
        }
    }

    /// Handles a lost connection to a broker, which may be the coordinator.
    pub(super) fn handle_coordinator_disconnect(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if self.membership.as_ref().is_some_and(|membership| membership.last_coordinator == peer) {
            self.rediscover_coordinator(ctx);
        }
    }

    fn owned_partitions(&self) -> Arc<[u32]> {
        self.positions.keys().copied().collect()
    }

    /// Applies a new assignment and rejoins if necessary, before a poll. Returns whether the consumer may
    /// keep reading.
    pub(super) fn update_membership(&mut self, ctx: &mut Ctx<'_, Member>) -> bool {
        if !self.is_in_service {
            self.leave_group(ctx);
            return false;
        }
        let now = ctx.elapsed();
        let Some(membership) = &mut self.membership else { return true };
        membership.last_poll_time = now;
        if let Some(assignment) = membership.pending_assignment.take() {
            self.apply_assignment(&assignment, ctx);
        }
        let sharing = self.plan.config.sharing;
        let Some(membership) = self.membership.as_mut().filter(|membership| membership.needs_rejoin) else {
            return self.may_read();
        };
        (membership.needs_rejoin, membership.join_sent_at) = (false, now);
        let was_outside_group = membership.state == MembershipState::Unjoined;
        membership.state = MembershipState::Joining;
        // A restarted Kafka consumer has lost its member ID and joins as a new member. This coordinator knows
        // members by node, so it must be told that the node's earlier membership belongs to a dead process.
        let is_first_join_after_restart = membership.generation == 0 && ctx.incarnation() > 0;
        if is_first_join_after_restart {
            self.send_to_coordinator(Kafka::JoinGroupAsNewMember(ctx.incarnation()), ctx);
        }
        if sharing == Sharing::ConsumerProtocol {
            if was_outside_group {
                self.positions.clear();
            }
            self.send_to_coordinator(Kafka::ConsumerGroupHeartbeat(self.owned_partitions()), ctx);
            return self.may_read();
        }
        // Commit now, because this generation's commits are rejected once all members have rejoined.
        if !was_outside_group && !self.positions.is_empty() {
            self.commit_offsets(ctx);
        }
        if was_outside_group || sharing == Sharing::Eager {
            self.positions.clear();
        }
        self.send_to_coordinator(Kafka::JoinGroup(self.owned_partitions()), ctx);
        self.may_read()
    }

    /// Handles a poll that only returns a failed record again, which restarts max.poll.interval.ms.
    pub(super) fn reset_poll_timer(&mut self, ctx: &Ctx<'_, Member>) {
        if let Some(membership) = &mut self.membership {
            membership.last_poll_time = ctx.elapsed();
        }
    }

    /// Commits the offsets and gives up the partitions, if the consumer is a member.
    fn leave_group(&mut self, ctx: &mut Ctx<'_, Member>) {
        let Some(membership) = self.membership.as_mut().filter(|it| it.state != MembershipState::Unjoined)
        else {
            return self.positions.clear();
        };
        membership.leave();
        if !self.positions.is_empty() {
            self.commit_offsets(ctx);
            self.positions.clear();
        }
        self.send_to_coordinator(Kafka::LeaveGroup, ctx);
    }

    /// Whether the consumer may read. In the eager protocol, it may not while it is rejoining.
    fn may_read(&self) -> bool {
        let is_joining =
            self.membership.as_ref().is_some_and(|membership| membership.state == MembershipState::Joining);
        !(is_joining && self.plan.config.sharing == Sharing::Eager)
    }

    /// Switches to a new assignment.
    fn apply_assignment(&mut self, assignment: &[u32], ctx: &mut Ctx<'_, Member>) {
        let has_revoked = self.positions.keys().any(|partition| !assignment.contains(partition));
        if has_revoked {
            self.commit_offsets(ctx);
            self.positions.retain(|partition, _| assignment.contains(partition));
        }
        let added_count =
            assignment.iter().filter(|partition| !self.positions.contains_key(partition)).count();
        for partition in assignment {
            self.positions.get_or_insert_with(*partition, PartitionPosition::default);
        }
        if added_count > 0 {
            self.fetch_committed_offsets(ctx);
        }
        // Rejoin to report the revoked partitions, so that they can be reassigned.
        if has_revoked
            && self.plan.config.sharing != Sharing::Eager
            && let Some(membership) = &mut self.membership
        {
            membership.needs_rejoin = true;
        }
    }

    /// Handles a response from the group coordinator.
    pub(super) fn handle_group_response(&mut self, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        let Some(membership) = &mut self.membership else { return };
        match message {
            Kafka::JoinGroupResponse(generation, members) if membership.state == MembershipState::Joining => {
                membership.generation = generation;
                let partitions = self.plan.config.partitions;
                let assignor =
                    if self.plan.config.sharing == Sharing::Eager { assign_ranges } else { assign_sticky };
                let assignments = members.map(|members| assignor(&members, partitions).into());
                self.send_to_coordinator(Kafka::SyncGroup(generation, assignments), ctx);
            }
            Kafka::SyncGroupResponse(generation, assignment)
                if membership.state != MembershipState::Unjoined =>
            {
                membership.assignment_generation = generation;
                (membership.generation, membership.state, membership.pending_assignment) =
                    (generation, MembershipState::Stable, Some(assignment));
                self.poll(ctx);
            }
            Kafka::HeartbeatResponse(_, MemberStatus::RebalanceInProgress)
                if membership.state == MembershipState::Stable =>
            {
                membership.needs_rejoin = true;
                self.poll(ctx);
            }
            Kafka::HeartbeatResponse(_, MemberStatus::Rejoin)
                if membership.state == MembershipState::Joining =>
            {
                membership.retry_join();
                self.poll(ctx);
            }
            Kafka::HeartbeatResponse(_, MemberStatus::UnknownMember) => self.handle_expulsion(ctx),
            Kafka::HeartbeatResponse(_, MemberStatus::NotCoordinator) => self.rediscover_coordinator(ctx),
            _ => {}
        }
    }

    /// Handles being removed from the group: the assignment is void, and the consumer must rejoin.
    pub(super) fn handle_expulsion(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(membership) = &mut self.membership {
            membership.leave();
            self.poll(ctx);
        }
    }

    /// Looks up the coordinator again because it has failed or moved, and retries a pending join.
    pub(super) fn rediscover_coordinator(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.metadata.refresh(&self.plan, ctx);
        if let Some(membership) =
            self.membership.as_mut().filter(|membership| membership.state == MembershipState::Joining)
        {
            membership.retry_join();
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
    }

    /// Sends a heartbeat, independently of polling. A consumer that has exceeded max.poll.interval.ms leaves
    /// the group instead.
    pub(super) fn heartbeat(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, config) = (ctx.elapsed(), &self.plan.config);
        let uses_consumer_protocol = config.sharing == Sharing::ConsumerProtocol;
        ctx.set_timer(self.plan.heartbeats.of_members(config.sharing), Timer::MemberHeartbeat);
        let max_poll_interval = config.poll_interval;
        let Some(membership) = &mut self.membership else { return };
        if self.phase != Phase::Idle
            && now - membership.last_poll_time > max_poll_interval
            && membership.state != MembershipState::Unjoined
        {
            ctx.notable(|| Text::new("kafka-slow"));
            membership.leave();
            return self.send_to_coordinator(Kafka::LeaveGroup, ctx);
        }
        if membership.state == MembershipState::Joining
            && Some(membership.last_coordinator)
                != self.metadata.leader(self.plan.offsets_partition()).map(NodeId)
        {
            // The coordinator has moved to another broker.
            return self.rediscover_coordinator(ctx);
        }
        if membership.state == MembershipState::Joining
            && now - membership.join_sent_at > REQUEST_TIMEOUT.max(max_poll_interval + JOIN_GRACE)
        {
            return self.rediscover_coordinator(ctx);
        }
        if membership.state == MembershipState::Stable {
            let message = if uses_consumer_protocol {
                Kafka::ConsumerGroupHeartbeat(self.owned_partitions())
            } else {
                Kafka::Heartbeat(membership.generation)
            };
            self.send_to_coordinator(message, ctx);
        }
    }

    /// The group coordinator, according to the cached metadata.
    pub(super) fn coordinator(&self) -> Option<NodeId> {
        self.metadata.leader(self.plan.offsets_partition()).map(NodeId)
    }
}
