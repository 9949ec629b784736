//! Replica repair (5.1, 6.1). The leader replaces an unresponsive replica with a log replica, and later
//! replaces that with a full copy in the same zone. In the real service, `autoadmin` chooses the node for the
//! copy (3).

use netsplit_sim::node::NodeId;
use netsplit_sim::view::Text;

use super::replica::{Replica, Standing};
use super::server::Turn;
use netsplit_parts::paxos::{nodes_in, set_of};

/// A replica that lags by fewer slots than this counts as caught up.
const NEAR: u64 = 256;

impl Replica {
    /// Whether a replica has caught up enough to become a member.
    fn is_ready(&self, node: NodeId, turn: &Turn<'_, '_>) -> bool {
        let Some(peer) = self.reign.as_ref().and_then(|reign| reign.peers.get(&node)) else { return false };
        let config = &turn.plan.config;
        turn.now < peer.at + config.silence
            && peer.said.standing >= Standing::Ready
            && self.core.decided() < peer.said.decided + NEAR
    }

    /// Checks the other replicas periodically, and replaces them as needed.
    pub(super) fn tend(&mut self, turn: &mut Turn<'_, '_>) {
        let (now, plan) = (turn.now, turn.plan);
        let Some(since) = self.reign.as_ref().map(|reign| reign.since) else { return };
        if !self.leads(plan, now) || self.core.is_changing() {
            return;
        }
        let (home, members) = (plan.home(self.region, self.group), self.core.members());
        let region = &plan.regions[self.region as usize];
        let has = |node: &NodeId| members & set_of([*node]) != 0;
        let said = |node: &NodeId| self.reign.as_ref().and_then(|reign| reign.peers.get(node));
        // A new leader gives the other replicas time to reply.
        let long = now >= since + plan.config.silence + plan.config.heartbeat;
        let sick = nodes_in(members).find(|node| long && !self.is_well(*node, plan, now));
        let stands_in = region.logs.iter().copied().find(has);
        // A zone without a full copy gets one on its original node or, if that is unresponsive, on another
        // node.
        let lacks = |node: &NodeId| {
            let zone = plan.zone(*node);
            !has(node) && !nodes_in(members).any(|it| Some(it) != sick && plan.zone(it) == zone)
        };
        let comes = || home.iter().chain(&region.storage).copied().filter(lacks);
        let heard = |node: &NodeId| said(node).is_some_and(|peer| now < peer.at + plan.config.silence);
        let returns = comes().find(|node| self.is_ready(*node, turn));
        let makes = comes().find(heard).or_else(|| comes().find(|node| !home.contains(node)));
        let recruit = region.logs.iter().copied().find(|node| !has(node)).filter(|_| sick.is_some());
        // Future members learn the log so that they can catch up. So does a log node that has not yet learned
        // of its removal.
        let votes = |node: &NodeId| said(node).is_some_and(|peer| peer.said.standing == Standing::Votes);
        let full = region.storage.iter().filter(|node| home.contains(node) || Some(**node) == makes);
        let logs = region.logs.iter().filter(|node| Some(**node) == recruit || votes(node));
        let learners = full.chain(logs).copied().filter(|node| !has(node)).collect();
        let recruit = recruit.filter(|node| self.is_ready(*node, turn));
        // A replica that lost its disk must be added again before its votes count.
        let again = sick.filter(|node| self.is_ready(*node, turn) && !self.is_admitted(*node));
        let same_zone = |new: NodeId| nodes_in(members).find(|it| plan.zone(*it) == plan.zone(new));
        let returns = returns.and_then(|new| Some((new, same_zone(new).or(stands_in)?)));
        self.core.learners = learners;
        match (returns, again, recruit.zip(sick)) {
            (Some((new, old)), ..) => {
                let id = if home.contains(&new) { "dynamodb-returns" } else { "dynamodb-new-copy" };
                self.replace(old, new, id, turn);
            }
            (_, Some(node), _) => self.replace(node, node, "dynamodb-votes-again", turn),
            (.., Some((new, old))) => self.replace(old, new, "dynamodb-log-replica", turn),
            _ => {}
        }
    }

    fn is_admitted(&self, node: NodeId) -> bool {
        let Some(reign) = &self.reign else { return false };
        let life = reign.peers.get(&node).map(|peer| peer.said.life);
        reign.admitted.get(&node).is_some_and(|(admitted, _)| Some(*admitted) == life)
    }

    /// Proposes a membership change that replaces `old` with `new`.
    fn replace(&mut self, old: NodeId, new: NodeId, id: &'static str, turn: &mut Turn<'_, '_>) {
        let members = self.core.members() & !set_of([old]) | set_of([new]);
        if !self.log(turn, |core, ctx| core.propose_members(members, ctx)) {
            return;
        }
        if let Some(reign) = &mut self.reign {
            reign.enters = reign.peers.get(&new).map(|peer| (new, peer.said.life));
        }
        let (plan, group) = (turn.plan, self.group);
        turn.ctx.notable(|| {
            let text = Text::new(id).with("partition", plan.name(group)).with("new", new);
            if old == new { text } else { text.with("old", old) }
        });
    }

    /// Handles a committed membership change.
    pub(super) fn joined(&mut self, members: u32, turn: &mut Turn<'_, '_>) {
        let slot = self.slot;
        if let Some(reign) = &mut self.reign {
            // Give the new member time to report that it votes.
            reign.since = turn.now;
            if let Some((node, life)) = reign.enters.take().filter(|(node, _)| members & set_of([*node]) != 0)
            {
                reign.admitted.insert(node, (life, slot));
            }
        }
        self.tell(turn);
    }
}
