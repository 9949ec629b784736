//! The group coordinator, which is the broker that leads the offsets partition (`GroupMetadataManager`).
//!
//! In the classic protocol, one of the members computes the assignment. Whenever a member joins or leaves,
//! all others must rejoin at their next poll, and no assignment goes out until they have. In the consumer
//! protocol (`Sharing::ConsumerProtocol`), the coordinator returns a member's assignment with each heartbeat, and
//! reassigns a partition only after its owner has released it.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::broker::Broker;
use super::group_ids::GroupId;
use super::message::{Code, Kafka, MemberPartitions, MemberStatus};
use super::offset_reset::GroupStart;
use super::{Member, PlantedBug, Sharing, Timer, envelope};

/// group.initial.rebalance.delay.ms.
const INITIAL_REBALANCE_DELAY: Nanos = 3 * SECOND;
/// The time in which the members of a group that is already running find each other at the start of a run.
const RUNNING_GROUP_DELAY: Nanos = SECOND / 20;

/// The state of a group in the classic protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Stage {
    /// The group has no members.
    #[default]
    Empty,
    /// Waiting for all members to rejoin.
    PreparingRebalance,
    /// Waiting for the group leader's assignment.
    CompletingRebalance,
    /// The assignment is settled.
    Stable,
}

/// The coordinator's state for one member.
#[derive(Clone, Debug, Default)]
pub(crate) struct GroupMember {
    /// The partitions that the member owns.
    pub owned_partitions: Arc<[u32]>,
    pub(super) assigned_partitions: Arc<[u32]>,
    /// Whether the member is waiting for a `JoinGroup` or `SyncGroup` response.
    pub is_waiting: bool,
    pub(crate) last_heartbeat: Nanos,
}

impl GroupMember {
    /// A member that has been assigned these partitions, and whose session starts now.
    pub(super) fn assigned(assignment: Arc<[u32]>, now: Nanos) -> Self {
        Self {
            owned_partitions: Arc::clone(&assignment),
            assigned_partitions: assignment,
            is_waiting: false,
            last_heartbeat: now,
        }
    }
}

/// A consumer group.
#[derive(Clone, Debug, Default)]
pub(crate) struct Group {
    /// The generation, which increases with every rebalance.
    pub generation: u32,
    pub stage: Stage,
    pub members: Map<NodeId, GroupMember>,
    /// The id of the current rebalance timer. Older timers are ignored.
    rebalance_timer_id: u64,
    /// Members whose process has restarted. The coordinator cannot know that, so it waits for their sessions to expire.
    pub(super) dead_members: Vec<(NodeId, GroupMember)>,
    /// The latest incarnation of each consumer that has restarted.
    incarnations: Map<NodeId, u32>,
    /// The offset after the group's latest snapshot.
    pub(super) stored_until: u64,
}

/// Assigns contiguous ranges of partitions, as evenly as possible (`RangeAssignor`).
pub(crate) fn assign_ranges(members: &[MemberPartitions], partitions: u32) -> Vec<MemberPartitions> {
    let count = members.len().max(1) as u32;
    let range_start = |index: u32| index * (partitions / count) + index.min(partitions % count);
    (0..)
        .zip(members)
        .map(|(index, (node, _))| (*node, (range_start(index)..range_start(index + 1)).collect()))
        .collect()
}

/// Lets each member keep its partitions up to a fair share, and gives the rest to the members with the
/// fewest. A partition that another member still owns stays unassigned in this round
/// (`CooperativeStickyAssignor`).
pub(crate) fn assign_sticky(members: &[MemberPartitions], partitions: u32) -> Vec<MemberPartitions> {
    let count = members.len().max(1);
    let (min_quota, mut extra_partitions) = (partitions as usize / count, partitions as usize % count);
    let mut assignments: Vec<(NodeId, Vec<u32>)> = Vec::new();
    for (node, owned_partitions) in members {
        let mut quota = min_quota;
        if owned_partitions.len() > min_quota && extra_partitions > 0 {
            extra_partitions -= 1;
            quota += 1;
        }
        assignments.push((*node, owned_partitions.iter().copied().take(quota).collect()));
    }
    for partition in 0..partitions {
        if assignments.iter().any(|(_, assignment)| assignment.contains(&partition)) {
            continue;
        }
        let Some((_, assignment)) = assignments.iter_mut().min_by_key(|(_, assignment)| assignment.len())
        else {
            break;
        };
        assignment.push(partition);
    }
    let is_released = |node: NodeId, partition: u32| {
        members
            .iter()
            .all(|(other, owned_partitions)| *other == node || !owned_partitions.contains(&partition))
    };
    let released_only = |(node, assignment): (NodeId, Vec<u32>)| {
        (node, assignment.into_iter().filter(|partition| is_released(node, *partition)).collect())
    };
    assignments.into_iter().map(released_only).collect()
}

impl Group {
    fn notify_waiting(&self, status: MemberStatus, ctx: &mut Ctx<'_, Member>) {
        let waiting = self.members.iter().filter(|(_, member)| member.is_waiting);
        ctx.send_all(
            waiting.map(|(node, _)| *node),
            &envelope(Kafka::HeartbeatResponse(self.generation, status)),
        );
    }

    /// Marks a restarted consumer's old membership as dead, because the new process joins as a new member.
    fn record_restart(&mut self, node: NodeId, incarnation: u32) {
        let latest_incarnation = self.incarnations.get_or_insert_with(node, || 0);
        if *latest_incarnation < incarnation {
            *latest_incarnation = incarnation;
            self.dead_members.extend(self.members.remove(&node).map(|member| (node, member)));
        }
    }
}

impl Broker {
    /// Starts the timer that expires the members' sessions, unless it is running.
    pub(super) fn watch_sessions(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.watches_sessions {
            self.watches_sessions = true;
            ctx.set_timer(SECOND, Timer::CheckMemberSessions);
        }
    }

    pub(super) fn send_member_status(&self, to: NodeId, status: MemberStatus, ctx: &mut Ctx<'_, Member>) {
        let id = self.plan.group_of(to);
        ctx.send(to, envelope(Kafka::HeartbeatResponse(self.group(id).generation, status)));
    }

    /// Resigns as coordinator, and tells the waiting members to find the new one.
    pub(super) fn resign_as_group_coordinator(&mut self, ctx: &mut Ctx<'_, Member>) {
        for id in self.plan.group_ids() {
            std::mem::take(self.group_mut(id)).notify_waiting(MemberStatus::NotCoordinator, ctx);
        }
    }

    /// Handles a group request from a current or prospective member.
    pub(super) fn handle_group_request(&mut self, from: NodeId, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        let id = self.plan.group_of(from);
        if !self.leads(self.plan.offsets_partition()) {
            return self.send_member_status(from, MemberStatus::NotCoordinator, ctx);
        }
        if let Kafka::JoinGroupAsNewMember(incarnation) = message {
            return self.group_mut(id).record_restart(from, incarnation);
        }
        let now = ctx.elapsed();
        if let Some(member) = self.group_mut(id).members.get_mut(&from) {
            member.last_heartbeat = now;
        }
        match message {
            Kafka::JoinGroup(owned_partitions) => self.handle_join_group(from, owned_partitions, ctx),
            Kafka::SyncGroup(generation, assignments) => {
                self.handle_sync_group(from, generation, assignments, ctx)
            }
            Kafka::Heartbeat(generation) => {
                let is_current_member =
                    self.group(id).members.contains_key(&from) && generation == self.group(id).generation;
                let status = match self.group(id).stage {
                    _ if !is_current_member => MemberStatus::UnknownMember,
                    Stage::PreparingRebalance => MemberStatus::RebalanceInProgress,
                    _ => MemberStatus::Stable,
                };
                self.send_member_status(from, status, ctx);
            }
            Kafka::LeaveGroup => self.remove_members(id, &[from], ctx),
            Kafka::ConsumerGroupHeartbeat(owned_partitions) => {
                self.handle_consumer_heartbeat(from, owned_partitions, ctx)
            }
            _ => {}
        }
    }

    fn handle_join_group(&mut self, from: NodeId, owned_partitions: Arc<[u32]>, ctx: &mut Ctx<'_, Member>) {
        let id = self.plan.group_of(from);
        let now = ctx.elapsed();
        let new_member =
            GroupMember { owned_partitions, is_waiting: true, last_heartbeat: now, ..GroupMember::default() };
        if matches!(self.group(id).stage, Stage::Empty | Stage::PreparingRebalance) {
            self.group_mut(id).members.insert(from, new_member.clone());
        }
        match self.group(id).stage {
            Stage::Empty
                if self.plan.group_start == GroupStart::Running && self.group(id).generation == 0 =>
            {
                self.prepare_rebalance(id, RUNNING_GROUP_DELAY, ctx);
            }
            Stage::Empty => self.prepare_rebalance(id, INITIAL_REBALANCE_DELAY, ctx),
            Stage::PreparingRebalance => {}
            Stage::CompletingRebalance | Stage::Stable => {
                ctx.notable(|| Text::new("kafka-rebalances").with("node", from));
                self.prepare_rebalance(id, self.plan.config.poll_interval, ctx);
                // Only the member that triggered the rebalance has joined so far.
                self.group_mut(id).members.iter_mut().for_each(|(_, member)| member.is_waiting = false);
                self.group_mut(id).members.insert(from, new_member);
            }
        }
        self.complete_join_if_ready(id, ctx);
    }

    /// Starts a rebalance, which waits at most `timeout` for the members to rejoin.
    fn prepare_rebalance(&mut self, id: GroupId, timeout: Nanos, ctx: &mut Ctx<'_, Member>) {
        self.watch_sessions(ctx);
        if self.group(id).stage == Stage::CompletingRebalance {
            // This generation will never get its assignment, so the waiting members must rejoin.
            self.group(id).notify_waiting(MemberStatus::Rejoin, ctx);
        }
        self.group_mut(id).stage = Stage::PreparingRebalance;
        self.group_mut(id).rebalance_timer_id = self.next_request_id();
        ctx.set_timer(timeout, Timer::RebalanceTimeout(self.group(id).rebalance_timer_id));
    }

    fn complete_join_if_ready(&mut self, id: GroupId, ctx: &mut Ctx<'_, Member>) {
        let is_first_rebalance = self.group(id).generation == 0;
        let have_all_joined = self.group(id).dead_members.is_empty()
            && self.group(id).members.values().all(|member| member.is_waiting);
        if self.group(id).stage == Stage::PreparingRebalance && have_all_joined && !is_first_rebalance {
            self.start_generation(id, ctx);
        }
    }

    /// Starts a new generation with the members that have rejoined.
    pub(super) fn start_generation(&mut self, id: GroupId, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let group = self.group_mut(id);
        group.members.retain(|_, member| member.is_waiting);
        group.generation += 1;
        group.dead_members.clear();
        group.stage = if group.members.is_empty() { Stage::Empty } else { Stage::CompletingRebalance };
        let members: Arc<[MemberPartitions]> = group
            .members
            .iter()
            .map(|(node, member)| (*node, Arc::clone(&member.owned_partitions)))
            .collect();
        for (index, (node, member)) in group.members.iter_mut().enumerate() {
            (member.is_waiting, member.last_heartbeat) = (false, now);
            let members_for_leader = (index == 0).then(|| Arc::clone(&members));
            ctx.send(*node, envelope(Kafka::JoinGroupResponse(group.generation, members_for_leader)));
        }
        if members.is_empty() {
            self.store_group(id, ctx);
        }
    }

    pub(super) fn handle_rebalance_timeout(&mut self, timer_id: u64, ctx: &mut Ctx<'_, Member>) {
        for id in self.plan.group_ids() {
            if self.group(id).stage == Stage::PreparingRebalance
                && self.group(id).rebalance_timer_id == timer_id
            {
                self.start_generation(id, ctx);
            }
        }
    }

    fn handle_sync_group(
        &mut self,
        from: NodeId,
        generation: u32,
        assignments: Option<Arc<[MemberPartitions]>>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let id = self.plan.group_of(from);
        if generation != self.group(id).generation || !self.group(id).members.contains_key(&from) {
            return self.send_member_status(from, MemberStatus::UnknownMember, ctx);
        }
        if self.group(id).stage == Stage::PreparingRebalance {
            return self.send_member_status(from, MemberStatus::Rejoin, ctx);
        }
        if let (Some(assignments), Stage::CompletingRebalance) = (assignments, self.group(id).stage) {
            self.group_mut(id).stage = Stage::Stable;
            for (node, assignment) in assignments.iter() {
                if let Some(member) = self.group_mut(id).members.get_mut(node) {
                    member.assigned_partitions = Arc::clone(assignment);
                }
            }
            self.store_group(id, ctx);
        }
        if let Some(member) = self.group_mut(id).members.get_mut(&from) {
            member.is_waiting = true;
        }
        if self.group(id).stage == Stage::Stable {
            let mut assignments = Vec::new();
            for (node, member) in
                self.group_mut(id).members.iter_mut().filter(|(_, member)| member.is_waiting)
            {
                member.is_waiting = false;
                assignments.push((*node, Arc::clone(&member.assigned_partitions)));
            }
            assignments.into_iter().for_each(|assignment| self.send_assignment(assignment, ctx));
        }
    }

    fn remove_members(&mut self, id: GroupId, leaving: &[NodeId], ctx: &mut Ctx<'_, Member>) {
        self.group_mut(id).members.retain(|node, _| !leaving.contains(node));
        if self.plan.config.sharing == Sharing::ConsumerProtocol {
            self.group_mut(id).generation += 1;
            self.store_group(id, ctx);
        }
        if matches!(self.group(id).stage, Stage::CompletingRebalance | Stage::Stable) {
            self.prepare_rebalance(id, self.plan.config.poll_interval, ctx);
            self.group_mut(id).members.iter_mut().for_each(|(_, member)| member.is_waiting = false);
        }
        self.complete_join_if_ready(id, ctx);
    }

    /// Removes members whose sessions have expired. A member that is waiting for a response need not send
    /// heartbeats.
    pub(super) fn expire_members(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.plan.group_ids().for_each(|id| self.expire_members_of(id, ctx));
        ctx.set_timer(SECOND, Timer::CheckMemberSessions);
    }

    fn expire_members_of(&mut self, id: GroupId, ctx: &mut Ctx<'_, Member>) {
        let (now, session) = (ctx.elapsed(), self.plan.config.member_session);
        let has_expired = |member: &GroupMember| !member.is_waiting && member.last_heartbeat + session < now;
        let expired = self.group(id).members.iter().filter(|(_, member)| has_expired(member));
        let expired: Vec<NodeId> = expired.map(|(node, _)| *node).collect();
        let has_dead_expired =
            |(_, member): &mut (NodeId, GroupMember)| member.last_heartbeat + session < now;
        let dead: Vec<NodeId> =
            self.group_mut(id).dead_members.extract_if(.., has_dead_expired).map(|(node, _)| node).collect();
        if !(expired.is_empty() && dead.is_empty()) && self.leads(self.plan.offsets_partition()) {
            for node in &expired {
                ctx.notable(|| Text::new("kafka-expels").with("node", *node));
            }
            for node in dead {
                ctx.notable(|| Text::new("kafka-expels-dead").with("node", node));
            }
            self.remove_members(id, &expired, ctx);
        }
    }

    /// Handles a heartbeat in the consumer protocol, where the coordinator computes the assignment.
    fn handle_consumer_heartbeat(
        &mut self,
        from: NodeId,
        owned_partitions: Arc<[u32]>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let id = self.plan.group_of(from);
        self.watch_sessions(ctx);
        let previous_assignment =
            self.group(id).members.get(&from).map(|member| Arc::clone(&member.assigned_partitions));
        if previous_assignment.is_none() {
            // The partitions of an unknown member may have been reassigned.
            if !owned_partitions.is_empty() {
                return self.send_member_status(from, MemberStatus::UnknownMember, ctx);
            }
            self.group_mut(id).generation += 1;
        }
        self.group_mut(id)
            .members
            .insert(from, GroupMember::assigned(Arc::clone(&owned_partitions), ctx.elapsed()));
        let live_members = self.group(id).members.iter().map(|(node, member)| (*node, member));
        // Dead members keep their partitions, under ids that no node has.
        let dead = (0..)
            .zip(&self.group(id).dead_members)
            .map(|(index, (_, member))| (NodeId(u32::MAX - index), member));
        let members: Vec<MemberPartitions> = live_members
            .chain(dead)
            .map(|(node, member)| (node, Arc::clone(&member.owned_partitions)))
            .collect();
        let partitions = self.plan.config.partitions;
        let assignment = assign_sticky(&members, partitions).into_iter().find(|(node, _)| *node == from);
        let assignment = assignment.map(|(_, assignment)| assignment).unwrap_or_default();
        // A revoked partition is not reassigned until the member reports that it has released it.
        let owned: Arc<[u32]> = (0..partitions)
            .filter(|partition| owned_partitions.contains(partition) || assignment.contains(partition))
            .collect();
        let changed = previous_assignment.as_ref() != Some(&owned);
        self.group_mut(id).members.insert(from, GroupMember::assigned(owned, ctx.elapsed()));
        if changed {
            self.store_group(id, ctx);
        }
        self.send_assignment((from, assignment), ctx);
    }

    /// Checks whether a member of this generation may commit offsets.
    pub(super) fn may_commit(&self, from: NodeId, generation: u32) -> Result<(), Code> {
        let id = self.plan.group_of(from);
        if !self.leads(self.plan.offsets_partition()) {
            return Err(Code::NotLeader);
        }
        let is_member = self.group(id).members.contains_key(&from);
        let is_current_generation =
            generation == self.group(id).generation || self.plan.config.sharing == Sharing::ConsumerProtocol;
        let is_allowed =
            is_member && is_current_generation || self.plan.config.broken == PlantedBug::AcceptsStaleCommits;
        if is_allowed { Ok(()) } else { Err(Code::IllegalGeneration) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn members(owned_partitions: &[&[u32]]) -> Vec<MemberPartitions> {
        (0..)
            .zip(owned_partitions)
            .map(|(index, owned_partitions)| (NodeId(index), owned_partitions.iter().copied().collect()))
            .collect()
    }

    fn partitions_of(assignments: &[MemberPartitions]) -> Vec<Vec<u32>> {
        assignments.iter().map(|(_, assignment)| assignment.to_vec()).collect()
    }

    #[test]
    fn assignors_balance_partitions_and_move_only_released_ones() {
        assert_eq!(
            partitions_of(&assign_ranges(&members(&[&[], &[], &[]]), 8)),
            [vec![0, 1, 2], vec![3, 4, 5], vec![6, 7]]
        );
        assert_eq!(partitions_of(&assign_ranges(&members(&[&[], &[]]), 1)), [vec![0], vec![]]);
        // The third member gets p3 only after the second has released it.
        let first = assign_sticky(&members(&[&[0, 1], &[2, 3], &[]]), 4);
        assert_eq!(partitions_of(&first), [vec![0, 1], vec![2], vec![]]);
        let second = assign_sticky(&members(&[&[0, 1], &[2], &[]]), 4);
        assert_eq!(partitions_of(&second), [vec![0, 1], vec![2], vec![3]]);
    }
}
