//! Who keeps the log, where that changes while it grows.
//!
//! The members are a part of the state: a command names them, and from the next slot on their votes count. Its leader proposes
//! nothing behind it before it is decided, so nobody votes on a slot without knowing whose votes count there (Lamport, Malkhi, Zhou,
//! "Stoppable Paxos", 2008, stops a log in the same way). Who finds such a command that another leader began finishes it, and then
//! asks for promises anew: those that it has are the earlier members'.
//!
//! A node that has lost its disk has forgotten its promises. Its host keeps it from voting until a later command has named it again.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;

use super::{Core, PaxosCtx, Role};
use crate::paxos::message::{Ballot, Command, Paxos, Value};

/// Nodes as a set, with a bit for each. There is room for 32.
#[must_use]
pub fn set_of(nodes: impl IntoIterator<Item = NodeId>) -> u32 {
    nodes.into_iter().fold(0, |set, node| set | Core::bit(node))
}

/// The nodes of a set, in order.
pub fn nodes_in(set: u32) -> impl Iterator<Item = NodeId> + Clone {
    (0..32).map(NodeId).filter(move |node| set & Core::bit(*node) != 0)
}

impl Core {
    /// The same for a node that has no vote until a command gives it one.
    #[must_use]
    pub fn outside(self) -> Self {
        Self { member: false, ..self }
    }

    /// Whether it has a vote, as far as it knows.
    #[must_use]
    pub fn is_member(&self) -> bool {
        self.member
    }

    /// All who have a vote, as a set.
    #[must_use]
    pub fn members(&self) -> u32 {
        set_of(self.peers.iter().copied().chain(self.member.then_some(self.me)))
    }

    /// All others who have a vote.
    #[must_use]
    pub fn others(&self) -> &[NodeId] {
        &self.peers
    }

    /// A change of the members is under way.
    #[must_use]
    pub fn is_changing(&self) -> bool {
        self.halted
    }

    /// Proposes other members; false where it does not lead, or another change is under way. Its own node has to stay.
    pub fn change(&mut self, members: u32, ctx: &mut PaxosCtx<'_>) -> bool {
        if self.role != Role::Leading || self.halted || members & Self::bit(self.me) == 0 {
            return false;
        }
        self.halted = true;
        self.serial += 1;
        let value = Value { origin: self.ballot, serial: self.serial, command: Command::Members(members) };
        self.next += 1;
        self.propose_in(self.next - 1, value, ctx);
        true
    }

    /// Takes the members from what it knows to be decided: after [`Core::start`] or [`Core::recall`].
    pub fn recall_members(&mut self) {
        let named = self.chosen.iter().rev().find_map(|value| match value.command {
            Command::Members(members) => Some(members),
            _ => None,
        });
        if let Some(members) = named {
            self.take_members(members);
        }
    }

    pub(super) fn take_members(&mut self, members: u32) {
        self.member = members & Self::bit(self.me) != 0;
        self.peers = nodes_in(members).filter(|node| *node != self.me).collect();
    }

    /// Whether the votes of this node count.
    pub(super) fn counts(&self, node: NodeId) -> bool {
        if node == self.me { self.member } else { self.peers.contains(&node) }
    }

    /// The first change of the members that was reported, from a slot on.
    pub(super) fn change_in(reported: &Map<u64, (Ballot, Value)>, first: u64) -> Option<u64> {
        let is_change = |value: &Value| matches!(value.command, Command::Members(_));
        reported.from(&first).find(|(_, (_, value))| is_change(value)).map(|(slot, _)| *slot)
    }

    /// The members have changed; `own`: by what this node proposed in its present ballot.
    pub(super) fn changed(&mut self, own: bool, ctx: &mut PaxosCtx<'_>) {
        self.halted = false;
        match self.role {
            Role::Follower => {}
            Role::Leading if own && self.member => {}
            Role::Leading if self.member => self.prepare(ctx),
            Role::Leading | Role::Preparing => self.resign(ctx),
        }
    }

    /// Tells all what is decided.
    pub(super) fn announce(&self, ctx: &mut PaxosCtx<'_>) {
        let message = Paxos::Heartbeat { ballot: self.ballot, chosen: self.told() };
        ctx.send_all(self.peers.iter().chain(&self.learners).copied(), &message);
    }
}
