//! A replica set's configuration: its members and their roles. One cluster can contain several sets.

use netsplit_sim::node::NodeId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberConfig {
    pub node: NodeId,
    /// The member with the highest priority is preferred as primary. A member with priority 0 is never
    /// elected.
    pub priority: u64,
    pub votes: bool,
    /// Whether the member is an arbiter, which votes but holds no data.
    pub arbiter: bool,
}

impl MemberConfig {
    /// Whether the member can ever become primary.
    pub(crate) fn electable(&self) -> bool {
        self.priority > 0 && self.votes && !self.arbiter
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaSet(pub Vec<MemberConfig>);

impl ReplicaSet {
    /// The configuration entry of `node`.
    pub(crate) fn member(&self, node: NodeId) -> Option<&MemberConfig> {
        self.0.iter().find(|member| member.node == node)
    }

    fn count(&self, predicate: impl Fn(&MemberConfig) -> bool) -> usize {
        self.0.iter().filter(|member| predicate(member)).count()
    }

    pub(crate) fn data_members(&self) -> usize {
        self.count(|member| !member.arbiter)
    }

    /// The number of votes needed to elect a primary.
    pub(crate) fn majority(&self) -> usize {
        self.count(|member| member.votes) / 2 + 1
    }

    /// The number of data-bearing voting members that a majority write needs.
    pub(crate) fn write_majority(&self) -> usize {
        self.majority().min(self.count(|member| member.votes && !member.arbiter))
    }

    /// The number of members with a priority above `priority`.
    pub(crate) fn rank(&self, priority: u64) -> u64 {
        self.count(|member| member.priority > priority) as u64
    }

    /// The primary at the start of a run: the first electable member with the highest priority.
    pub(crate) fn initial_primary(&self) -> Option<NodeId> {
        let mut best: Option<&MemberConfig> = None;
        for member in self.0.iter().filter(|member| member.electable()) {
            if best.is_none_or(|best| member.priority > best.priority) {
                best = Some(member);
            }
        }
        best.map(|member| member.node)
    }
}
