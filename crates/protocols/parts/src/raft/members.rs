//! Cluster configurations and their quorums. Sets of nodes are stored as `u128` bit sets.

use std::sync::Arc;

use netsplit_sim::NodeId;

/// A cluster configuration. A [`Roster`] maps its bits to nodes.
///
/// During joint consensus, a quorum needs a majority of both the old and the new voters (paper, section 6).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Members {
    /// The voters.
    pub new: u128,
    /// The previous voters during joint consensus, and 0 otherwise.
    pub old: u128,
}

/// Assigns a bit to each node that can be a member of a Raft group.
///
/// By default, node `i` has bit `i`, which works for up to 128 nodes. In a larger cluster, each group lists
/// up to 128 nodes of its own. A node may belong to several groups.
#[derive(Clone, Debug, Default)]
pub struct Roster(Option<Arc<[NodeId]>>);

impl Roster {
    /// Assigns bits to `nodes` in order.
    ///
    /// # Panics
    /// If there are more than 128 nodes.
    pub fn of(nodes: &[NodeId]) -> Self {
        assert!(nodes.len() <= 128, "a group has at most 128 members");
        Self(Some(nodes.into()))
    }

    /// Returns the set that contains only `node`, or the empty set if `node` is not on the roster.
    pub(crate) fn bit(&self, node: NodeId) -> u128 {
        // Position 128 is out of range, so the shift below turns it into the empty set.
        let position = match &self.0 {
            Some(nodes) => nodes.iter().position(|member| *member == node).map_or(128, |index| index as u32),
            None => node.0,
        };
        1_u128.checked_shl(position).unwrap_or(0)
    }

    /// Iterates over the nodes in `set`, in roster order.
    pub(crate) fn nodes(&self, set: u128) -> impl Iterator<Item = NodeId> + use<> {
        let nodes = self.0.clone();
        (0..u128::BITS - set.leading_zeros())
            .filter(move |position| set >> position & 1 == 1)
            .map(move |position| nodes.as_ref().map_or(NodeId(position), |nodes| nodes[position as usize]))
    }

    /// Creates a configuration with these voters.
    pub fn members(&self, voters: impl IntoIterator<Item = NodeId>) -> Members {
        Members { new: voters.into_iter().fold(0, |set, node| set | self.bit(node)), old: 0 }
    }
}

/// Returns the size of a majority of `set`.
pub(super) fn majority(set: u128) -> u32 {
    set.count_ones() / 2 + 1
}

impl Members {
    /// Creates a configuration with these voters, using the default [`Roster`].
    pub fn of(voters: impl IntoIterator<Item = NodeId>) -> Self {
        Roster::default().members(voters)
    }

    /// Returns whether this is a joint configuration.
    pub fn is_joint(&self) -> bool {
        self.old != 0
    }

    /// Returns the set of all old and new voters.
    pub(crate) fn voters(&self) -> u128 {
        self.new | self.old
    }

    /// Returns whether `node` is a voter, using the default [`Roster`].
    pub fn contains(&self, node: NodeId) -> bool {
        self.voters() & Roster::default().bit(node) != 0
    }

    /// Returns whether the nodes in `set` form a quorum.
    pub fn is_quorum(&self, set: u128) -> bool {
        let has_majority = |voters: u128| (set & voters).count_ones() >= majority(voters);
        has_majority(self.new) && (self.old == 0 || has_majority(self.old))
    }

    /// Returns whether every quorum of this configuration shares a node with every quorum of `other`.
    pub fn quorums_intersect(&self, other: &Self) -> bool {
        let voter_sets =
            |members: &Self| [members.new, if members.is_joint() { members.old } else { members.new }];
        voter_sets(self).iter().any(|a| voter_sets(other).iter().any(|b| majorities_intersect(*a, *b)))
    }
}

/// Returns whether every majority of `a` overlaps every majority of `b`.
///
/// In the worst case, each majority first uses the nodes that only its own set has. They overlap if together
/// they then need more shared nodes than exist.
fn majorities_intersect(a: u128, b: u128) -> bool {
    let shared_needed = |set: u128, other: u128| majority(set).saturating_sub((set & !other).count_ones());
    shared_needed(a, b) + shared_needed(b, a) > (a & b).count_ones()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_node_in_a_roster_has_its_own_bit() {
        let cluster = Roster::default();
        assert_eq!(
            (cluster.bit(NodeId(0)), cluster.bit(NodeId(127)), cluster.bit(NodeId(128))),
            (1, 1 << 127, 0)
        );
        let group = Roster::of(&[NodeId(700), NodeId(3), NodeId(129)]);
        let members = group.members([NodeId(129), NodeId(700), NodeId(1)]);
        assert_eq!((members.new, group.bit(NodeId(0))), (0b101, 0));
        assert!(group.nodes(members.new).eq([NodeId(700), NodeId(129)]));
    }

    #[test]
    fn quorums_intersect_matches_brute_force() {
        let quorums = |members: Members| (0..64u128).filter(move |set| members.is_quorum(*set));
        for a in 1..64u128 {
            for b in 1..64u128 {
                let x = Members { new: a, old: 0 };
                let y = Members { new: b, old: 0 };
                let disjoint = quorums(x).any(|p| quorums(y).any(|q| p & q == 0));
                assert_eq!(x.quorums_intersect(&y), !disjoint, "{a:b} {b:b}");
            }
        }
        // Adding one server keeps quorums intersecting, and removing two does not. A joint configuration
        // intersects both of its halves.
        let of = |set: u128| Members { new: set, old: 0 };
        assert!(of(0b1111).quorums_intersect(&of(0b11111)) && !of(0b11111).quorums_intersect(&of(0b111)));
        let joint = Members { new: 0b111, old: 0b11_1000 };
        assert!(
            joint.quorums_intersect(&of(0b111))
                && joint.quorums_intersect(&of(0b11_1000))
                && !of(0b111).quorums_intersect(&of(0b11_1000))
        );
    }
}
