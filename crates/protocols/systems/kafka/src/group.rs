//! The group coordinator, which is the broker that leads the offsets partition (`GroupMetadataManager`).
//!
//! In the classic protocol, one of the members computes the assignment. Whenever a member joins or leaves,
//! all others must rejoin at their next poll, and no assignment goes out until they have. In the consumer
//! protocol (`Sharing::Server`), the coordinator returns a member's assignment with each heartbeat, and
//! reassigns a partition only after its owner has released it.

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::broker::Broker;
use super::message::{Code, Kafka, Owned, Standing};
use super::{Member, Mistake, Sharing, Timer, say};

/// group.initial.rebalance.delay.ms.
const INITIAL: Nanos = 3 * SECOND;

/// The state of a group in the classic protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// The group has no members.
    #[default]
    Empty,
    /// Waiting for all members to rejoin (`PreparingRebalance`).
    Prepares,
    /// Waiting for the group leader's assignment (`CompletingRebalance`).
    Completes,
    /// The assignment is settled.
    Stable,
}

/// The coordinator's state for one member.
#[derive(Clone, Debug, Default)]
pub struct Seated {
    /// The partitions that the member owns.
    pub has: Arc<[u32]>,
    /// The partitions assigned to the member.
    pub(super) gets: Arc<[u32]>,
    /// Whether the member is waiting for a `JoinGroup` or `SyncGroup` response.
    pub waits: bool,
    heard: Nanos,
}

impl Seated {
    /// A member that has been assigned these partitions, and whose session starts now.
    pub(super) fn assigned(share: Arc<[u32]>, now: Nanos) -> Self {
        Self { has: Arc::clone(&share), gets: share, waits: false, heard: now }
    }
}

/// A consumer group.
#[derive(Clone, Debug, Default)]
pub struct Group {
    /// The generation, which increases with every rebalance.
    pub generation: u32,
    /// The rebalance state.
    pub stage: Stage,
    /// The current members.
    pub members: Map<NodeId, Seated>,
    /// The id of the current rebalance timer. Older timers are ignored.
    steps: u64,
    /// Members whose process has restarted. The coordinator cannot know that, so it waits for their sessions to expire.
    pub(super) dead: Vec<(NodeId, Seated)>,
    /// The latest incarnation of each consumer that has restarted.
    incarnations: Map<NodeId, u32>,
    /// The offset after the group's latest snapshot.
    pub(super) stored_until: u64,
}

/// Assigns contiguous ranges of partitions, as evenly as possible (`RangeAssignor`).
#[must_use]
pub fn ranges(members: &[Owned], partitions: u32) -> Vec<Owned> {
    let count = members.len().max(1) as u32;
    let begin = |at: u32| at * (partitions / count) + at.min(partitions % count);
    (0..).zip(members).map(|(at, (node, _))| (*node, (begin(at)..begin(at + 1)).collect())).collect()
}

/// Lets each member keep its partitions up to a fair share, and gives the rest to the members with the
/// fewest. A partition that another member still owns stays unassigned in this round
/// (`CooperativeStickyAssignor`).
#[must_use]
pub fn sticky(members: &[Owned], partitions: u32) -> Vec<Owned> {
    let count = members.len().max(1);
    let (least, mut more) = (partitions as usize / count, partitions as usize % count);
    let mut shares: Vec<(NodeId, Vec<u32>)> = Vec::new();
    for (node, has) in members {
        let larger = has.len() > least && more > 0;
        more -= usize::from(larger);
        shares.push((*node, has.iter().copied().take(least + usize::from(larger)).collect()));
    }
    for partition in 0..partitions {
        if shares.iter().any(|(_, share)| share.contains(&partition)) {
            continue;
        }
        let Some((_, share)) = shares.iter_mut().min_by_key(|(_, share)| share.len()) else { break };
        share.push(partition);
    }
    let free = |node: NodeId, partition: u32| {
        members.iter().all(|(other, has)| *other == node || !has.contains(&partition))
    };
    let given = |(node, share): (NodeId, Vec<u32>)| {
        (node, share.into_iter().filter(|partition| free(node, *partition)).collect())
    };
    shares.into_iter().map(given).collect()
}

impl Group {
    /// A consumer has a new process, which cannot speak for the member that its old process was.
    fn restarted(&mut self, node: NodeId, incarnation: u32) {
        let known = self.incarnations.get_or_insert_with(node, || 0);
        if *known < incarnation {
            *known = incarnation;
            self.dead.extend(self.members.remove(&node).map(|member| (node, member)));
        }
    }
}

impl Broker {
    /// Starts the timer that expires the members' sessions, unless it is running.
    pub(super) fn watch_sessions(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !std::mem::replace(&mut self.watches_sessions, true) {
            ctx.set_timer(SECOND, Timer::Members);
        }
    }

    pub(super) fn stand(&self, to: NodeId, standing: Standing, ctx: &mut Ctx<'_, Member>) {
        ctx.send(to, say(Kafka::Stands(self.group.generation, standing)));
    }

    /// Resigns as coordinator, and tells the waiting members to find the new one.
    pub(super) fn disband(&mut self, ctx: &mut Ctx<'_, Member>) {
        let group = std::mem::take(&mut self.group);
        let waiting = group.members.iter().filter(|(_, member)| member.waits);
        ctx.send_all(
            waiting.map(|(node, _)| *node),
            &say(Kafka::Stands(group.generation, Standing::Elsewhere)),
        );
    }

    /// Handles a group request from a current or prospective member.
    pub(super) fn attend(&mut self, from: NodeId, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        if !self.leads(self.plan.offsets()) {
            return self.stand(from, Standing::Elsewhere, ctx);
        }
        if let Kafka::NewMember(incarnation) = message {
            return self.group.restarted(from, incarnation);
        }
        let now = ctx.elapsed();
        if let Some(member) = self.group.members.get_mut(&from) {
            member.heard = now;
        }
        match message {
            Kafka::JoinGroup(has) => self.join(from, has, ctx),
            Kafka::SyncGroup(generation, shares) => self.sync(from, generation, shares, ctx),
            Kafka::GroupBeat(generation) => {
                let known = self.group.members.contains_key(&from) && generation == self.group.generation;
                let standing = match self.group.stage {
                    _ if !known => Standing::Unknown,
                    Stage::Prepares => Standing::Rebalances,
                    _ => Standing::Stays,
                };
                self.stand(from, standing, ctx);
            }
            Kafka::LeaveGroup => self.leave(&[from], ctx),
            Kafka::ServerBeat(has) => self.give(from, has, ctx),
            _ => {}
        }
    }

    fn join(&mut self, from: NodeId, has: Arc<[u32]>, ctx: &mut Ctx<'_, Member>) {
        let heard = ctx.elapsed();
        let joins = Seated { has, waits: true, heard, ..Seated::default() };
        if matches!(self.group.stage, Stage::Empty | Stage::Prepares) {
            self.group.members.insert(from, joins.clone());
        }
        match self.group.stage {
            Stage::Empty => self.prepare(INITIAL, ctx),
            Stage::Prepares => {}
            Stage::Completes | Stage::Stable => {
                ctx.notable(|| Text::new("kafka-rebalances").with("node", from));
                self.prepare(self.plan.config.poll_interval, ctx);
                // Only the member that triggered the rebalance has joined so far.
                self.group.members.iter_mut().for_each(|(_, member)| member.waits = false);
                self.group.members.insert(from, joins);
            }
        }
        self.all_joined(ctx);
    }

    /// Starts a rebalance, which waits at most `most` for the members to rejoin.
    fn prepare(&mut self, most: Nanos, ctx: &mut Ctx<'_, Member>) {
        self.watch_sessions(ctx);
        if self.group.stage == Stage::Completes {
            // This generation will never get its assignment, so the waiting members must rejoin.
            let waiting = self.group.members.iter().filter(|(_, member)| member.waits);
            ctx.send_all(
                waiting.map(|(node, _)| *node),
                &say(Kafka::Stands(self.group.generation, Standing::Again)),
            );
        }
        self.group.stage = Stage::Prepares;
        self.group.steps = self.number();
        ctx.set_timer(most, Timer::Group(self.group.steps));
    }

    fn all_joined(&mut self, ctx: &mut Ctx<'_, Member>) {
        let first = self.group.generation == 0;
        let all = self.group.dead.is_empty() && self.group.members.values().all(|member| member.waits);
        if self.group.stage == Stage::Prepares && all && !first {
            self.form(ctx);
        }
    }

    /// Starts a new generation with the members that have rejoined.
    pub(super) fn form(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let group = &mut self.group;
        group.members.retain(|_, member| member.waits);
        group.generation += 1;
        group.dead.clear();
        group.stage = if group.members.is_empty() { Stage::Empty } else { Stage::Completes };
        let all: Arc<[Owned]> =
            group.members.iter().map(|(node, member)| (*node, Arc::clone(&member.has))).collect();
        for (at, (node, member)) in group.members.iter_mut().enumerate() {
            (member.waits, member.heard) = (false, now);
            let shares = (at == 0).then(|| Arc::clone(&all));
            ctx.send(*node, say(Kafka::Joined(group.generation, shares)));
        }
        if all.is_empty() {
            self.store_group(ctx);
        }
    }

    /// Handles the rebalance timeout.
    pub(super) fn late(&mut self, steps: u64, ctx: &mut Ctx<'_, Member>) {
        if self.group.stage == Stage::Prepares && self.group.steps == steps {
            self.form(ctx);
        }
    }

    fn sync(
        &mut self,
        from: NodeId,
        generation: u32,
        shares: Option<Arc<[Owned]>>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if generation != self.group.generation || !self.group.members.contains_key(&from) {
            return self.stand(from, Standing::Unknown, ctx);
        }
        if self.group.stage == Stage::Prepares {
            return self.stand(from, Standing::Again, ctx);
        }
        if let (Some(shares), Stage::Completes) = (shares, self.group.stage) {
            self.group.stage = Stage::Stable;
            for (node, share) in shares.iter() {
                if let Some(member) = self.group.members.get_mut(node) {
                    member.gets = Arc::clone(share);
                }
            }
            self.store_group(ctx);
        }
        if let Some(member) = self.group.members.get_mut(&from) {
            member.waits = true;
        }
        if self.group.stage == Stage::Stable {
            let mut shares = Vec::new();
            for (node, member) in self.group.members.iter_mut().filter(|(_, member)| member.waits) {
                member.waits = false;
                shares.push((*node, Arc::clone(&member.gets)));
            }
            shares.into_iter().for_each(|share| self.send_assignment(share, ctx));
        }
    }

    fn leave(&mut self, gone: &[NodeId], ctx: &mut Ctx<'_, Member>) {
        self.group.members.retain(|node, _| !gone.contains(node));
        if self.plan.config.sharing == Sharing::Server {
            self.group.generation += 1;
            self.store_group(ctx);
        }
        if matches!(self.group.stage, Stage::Completes | Stage::Stable) {
            self.prepare(self.plan.config.poll_interval, ctx);
            self.group.members.iter_mut().for_each(|(_, member)| member.waits = false);
        }
        self.all_joined(ctx);
    }

    /// Removes members whose sessions have expired. A member that is waiting for a response need not send
    /// heartbeats.
    pub(super) fn look_for_members(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, session) = (ctx.elapsed(), self.plan.config.member_session);
        let silent = |member: &Seated| !member.waits && member.heard + session < now;
        let gone = self.group.members.iter().filter(|(_, member)| silent(member));
        let gone: Vec<NodeId> = gone.map(|(node, _)| *node).collect();
        let expired = |(_, member): &mut (NodeId, Seated)| member.heard + session < now;
        let dead: Vec<NodeId> = self.group.dead.extract_if(.., expired).map(|(node, _)| node).collect();
        if !(gone.is_empty() && dead.is_empty()) && self.leads(self.plan.offsets()) {
            for node in &gone {
                ctx.notable(|| Text::new("kafka-expels").with("node", *node));
            }
            for node in dead {
                ctx.notable(|| Text::new("kafka-expels-dead").with("node", node));
            }
            self.leave(&gone, ctx);
        }
        ctx.set_timer(SECOND, Timer::Members);
    }

    /// Handles a heartbeat in the consumer protocol, where the coordinator computes the assignment.
    fn give(&mut self, from: NodeId, has: Arc<[u32]>, ctx: &mut Ctx<'_, Member>) {
        self.watch_sessions(ctx);
        let stored = self.group.members.get(&from).map(|member| Arc::clone(&member.gets));
        if stored.is_none() {
            // The partitions of an unknown member may have been reassigned.
            if !has.is_empty() {
                return self.stand(from, Standing::Unknown, ctx);
            }
            self.group.generation += 1;
        }
        self.group.members.insert(from, Seated::assigned(Arc::clone(&has), ctx.elapsed()));
        let living = self.group.members.iter().map(|(node, member)| (*node, member));
        // Dead members keep their partitions, under ids that no node has.
        let dead = (0..).zip(&self.group.dead).map(|(at, (_, member))| (NodeId(u32::MAX - at), member));
        let all: Vec<Owned> =
            living.chain(dead).map(|(node, member)| (node, Arc::clone(&member.has))).collect();
        let partitions = self.plan.config.partitions;
        let share = sticky(&all, partitions).into_iter().find(|(node, _)| *node == from);
        let share = share.map(|(_, share)| share).unwrap_or_default();
        // A revoked partition is not reassigned until the member reports that it has released it.
        let owned: Arc<[u32]> = (0..partitions)
            .filter(|partition| has.contains(partition) || share.contains(partition))
            .collect();
        let changed = stored.as_ref() != Some(&owned);
        self.group.members.insert(from, Seated::assigned(owned, ctx.elapsed()));
        if changed {
            self.store_group(ctx);
        }
        self.send_assignment((from, share), ctx);
    }

    /// Checks whether a member of this generation may commit offsets.
    pub(super) fn may_commit(&self, from: NodeId, generation: u32) -> Result<(), Code> {
        if !self.leads(self.plan.offsets()) {
            return Err(Code::NotLeader);
        }
        let known = self.group.members.contains_key(&from);
        let newest = generation == self.group.generation || self.plan.config.sharing == Sharing::Server;
        let fits = known && newest || self.plan.config.broken == Mistake::OldCommits;
        if fits { Ok(()) } else { Err(Code::OldGeneration) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn members(has: &[&[u32]]) -> Vec<Owned> {
        (0..).zip(has).map(|(at, has)| (NodeId(at), has.iter().copied().collect())).collect()
    }

    fn shares(of: &[Owned]) -> Vec<Vec<u32>> {
        of.iter().map(|(_, share)| share.to_vec()).collect()
    }

    #[test]
    fn partitions_are_shared_fairly_and_given_away_only_once_they_are_free() {
        assert_eq!(
            shares(&ranges(&members(&[&[], &[], &[]]), 8)),
            [vec![0, 1, 2], vec![3, 4, 5], vec![6, 7]]
        );
        assert_eq!(shares(&ranges(&members(&[&[], &[]]), 1)), [vec![0], vec![]]);
        // The third member gets p3 only after the second has released it.
        let first = sticky(&members(&[&[0, 1], &[2, 3], &[]]), 4);
        assert_eq!(shares(&first), [vec![0, 1], vec![2], vec![]]);
        let second = sticky(&members(&[&[0, 1], &[2], &[]]), 4);
        assert_eq!(shares(&second), [vec![0, 1], vec![2], vec![3]]);
    }
}
