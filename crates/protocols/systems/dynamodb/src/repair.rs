//! Replica repair (5.1, 6.1). The leader replaces an unresponsive replica with a log replica, and later
//! replaces that with a full copy in the same zone. In the real service, `autoadmin` chooses the node for the
//! copy (3).
//!
//! A partition's "home nodes" are the three storage nodes on which it starts. A "learner" receives the log but has no
//! vote. Sets of members are bit sets of node ids.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;

use super::replica::{MemberStatus, Replica};
use super::server::EventContext;
use netsplit_parts::paxos::{nodes_in, set_of};

/// A replica that lags by fewer slots than this counts as caught up.
const MAX_CAUGHT_UP_LAG: u64 = 256;

impl Replica {
    /// Whether a replica has caught up enough to become a member.
    fn is_ready(&self, node: NodeId, event: &EventContext<'_, '_>) -> bool {
        let Some(peer) = self.leader_state.as_ref().and_then(|state| state.peers.get(&node)) else {
            return false;
        };
        let config = &event.layout.config;
        event.now < peer.at + config.silence
            && peer.grant.status >= MemberStatus::Ready
            && self.core.decided() < peer.grant.decided + MAX_CAUGHT_UP_LAG
    }

    /// Checks the other replicas periodically, and replaces them as needed.
    pub(super) fn repair_replicas(&mut self, event: &mut EventContext<'_, '_>) {
        let (now, layout) = (event.now, event.layout);
        let Some(members_changed_at) = self.leader_state.as_ref().map(|state| state.members_changed_at)
        else {
            return;
        };
        if !self.leads(layout, now) || self.core.is_changing() {
            return;
        }
        let (home_nodes, members) = (layout.home(self.region, self.partition), self.core.members());
        let region = &layout.regions[self.region as usize];
        let is_member = |node: &NodeId| members & set_of([*node]) != 0;
        let peer_state = |node: &NodeId| self.leader_state.as_ref().and_then(|state| state.peers.get(node));
        // A new leader gives the other replicas time to reply.
        let is_grace_over = now >= members_changed_at + layout.config.silence + layout.config.heartbeat;
        let unhealthy = nodes_in(members).find(|node| is_grace_over && !self.is_healthy(*node, layout, now));

        // A zone without a full copy gets one on its original node or, if that is unresponsive, on another
        // node.
        let zone_needs_copy = |node: &NodeId| {
            let zone = layout.zone(*node);
            !is_member(node) && !nodes_in(members).any(|it| Some(it) != unhealthy && layout.zone(it) == zone)
        };
        let candidates = || home_nodes.iter().chain(&region.storage).copied().filter(zone_needs_copy);
        let is_responsive =
            |node: &NodeId| peer_state(node).is_some_and(|peer| now < peer.at + layout.config.silence);
        let ready_copy = candidates().find(|node| self.is_ready(*node, event));
        let copy_target =
            candidates().find(is_responsive).or_else(|| candidates().find(|node| !home_nodes.contains(node)));
        // Only an unhealthy member calls for a log replica.
        let new_log_replica = unhealthy.and(region.logs.iter().copied().find(|node| !is_member(node)));
        // Future members learn the log so that they can catch up. So does a log node that has not yet learned
        // of its removal.
        let is_voter =
            |node: &NodeId| peer_state(node).is_some_and(|peer| peer.grant.status == MemberStatus::Voting);
        let storage_learners =
            region.storage.iter().filter(|node| home_nodes.contains(node) || Some(**node) == copy_target);
        let log_learners =
            region.logs.iter().filter(|node| Some(**node) == new_log_replica || is_voter(node));
        let learners =
            storage_learners.chain(log_learners).copied().filter(|node| !is_member(node)).collect();
        self.core.learners = learners;
        self.replace_one_member(unhealthy, ready_copy, new_log_replica, event);
    }

    /// Proposes at most one membership change. A finished full copy comes first, then a member that has recovered,
    /// and then a log replica.
    fn replace_one_member(
        &mut self,
        unhealthy: Option<NodeId>,
        ready_copy: Option<NodeId>,
        new_log_replica: Option<NodeId>,
        event: &mut EventContext<'_, '_>,
    ) {
        let (layout, members) = (event.layout, self.core.members());
        let log_replica = layout.regions[self.region as usize]
            .logs
            .iter()
            .copied()
            .find(|node| members & set_of([*node]) != 0);
        let same_zone = |new: NodeId| nodes_in(members).find(|it| layout.zone(*it) == layout.zone(new));
        if let Some(new) = ready_copy
            && let Some(old) = same_zone(new).or(log_replica)
        {
            let is_home = layout.home(self.region, self.partition).contains(&new);
            self.replace(old, new, if is_home { "dynamodb-returns" } else { "dynamodb-new-copy" }, event);
        } else if let Some(node) = unhealthy
            && self.is_ready(node, event)
            && !self.is_admitted(node)
        {
            // A replica that lost its disk must be added again before its votes count.
            self.replace(node, node, "dynamodb-votes-again", event);
        } else if let (Some(old), Some(new)) = (unhealthy, new_log_replica)
            && self.is_ready(new, event)
        {
            self.replace(old, new, "dynamodb-log-replica", event);
        }
    }

    fn is_admitted(&self, node: NodeId) -> bool {
        let Some(leader_state) = &self.leader_state else { return false };
        let incarnation = leader_state.peers.get(&node).map(|peer| peer.grant.incarnation);
        leader_state.admitted.get(&node).is_some_and(|(admitted, _)| Some(*admitted) == incarnation)
    }

    /// Proposes a membership change that replaces `old` with `new`.
    fn replace(&mut self, old: NodeId, new: NodeId, id: &'static str, event: &mut EventContext<'_, '_>) {
        let members = self.core.members() & !set_of([old]) | set_of([new]);
        if !self.with_paxos(event, |core, ctx| core.propose_members(members, ctx)) {
            return;
        }
        if let Some(leader_state) = &mut self.leader_state {
            leader_state.joining = leader_state.peers.get(&new).map(|peer| (new, peer.grant.incarnation));
        }
        let (layout, partition) = (event.layout, self.partition);
        event.ctx.notable(|| {
            let text = Text::new(id).with("partition", layout.name(partition)).with("new", new);
            if old == new { text } else { text.with("old", old) }
        });
    }

    pub(super) fn on_members_changed(&mut self, members: u32, event: &mut EventContext<'_, '_>) {
        let slot = self.slot;
        if let Some(leader_state) = &mut self.leader_state {
            // Give the new member time to report that it votes.
            leader_state.members_changed_at = event.now;
            if let Some((node, incarnation)) =
                leader_state.joining.take().filter(|(node, _)| members & set_of([*node]) != 0)
            {
                leader_state.admitted.insert(node, (incarnation, slot));
            }
        }
        self.report_membership(event);
    }
}
