//! The neighbors that the broadcast workload suggests to each node.
//!
//! The graphs, and the order of each node's neighbors, follow `src/maelstrom/workload/broadcast.clj` in
//! jepsen-io/maelstrom.

use netsplit_sim::scene::TopologyShape;

netsplit_parts::choices! {
    /// The graph in the `topology` message.
    pub enum Topology {
        /// The smallest square grid that holds all nodes, filled row by row.
        Grid = "grid",
        /// A chain.
        Line = "line",
        /// Every node is a neighbor of every other node.
        Total = "total",
        /// Another name for `tree2`.
        Tree = "tree",
        /// A tree with two children per node, filled level by level.
        Tree2 = "tree2",
        /// A tree with three children per node.
        Tree3 = "tree3",
        /// A tree with four children per node.
        Tree4 = "tree4",
    }
}

impl Topology {
    pub(crate) fn neighbors(self, node: u32, node_count: u32) -> Vec<u32> {
        let candidates = match self.shape(node_count) {
            TopologyShape::Grid(columns) => vec![
                Some(node + columns),
                node.checked_sub(columns),
                (!(node + 1).is_multiple_of(columns)).then_some(node + 1),
                (!node.is_multiple_of(columns)).then(|| node - 1),
            ],
            TopologyShape::Line => vec![node.checked_sub(1), Some(node + 1)],
            TopologyShape::Tree(fanout) => {
                let parent = node.checked_sub(1).map(|index| index / fanout);
                [parent].into_iter().chain((1..=fanout).map(|child| Some(node * fanout + child))).collect()
            }
            _ => (0..node_count).map(Some).collect(),
        };
        candidates.into_iter().flatten().filter(|other| *other < node_count && *other != node).collect()
    }

    pub(crate) fn shape(self, node_count: u32) -> TopologyShape {
        match self {
            Self::Grid => TopologyShape::Grid(node_count.saturating_sub(1).isqrt() + 1),
            Self::Line => TopologyShape::Line,
            Self::Total => TopologyShape::Circle,
            Self::Tree | Self::Tree2 => TopologyShape::Tree(2),
            Self::Tree3 => TopologyShape::Tree(3),
            Self::Tree4 => TopologyShape::Tree(4),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Topology::{Grid, Line, Total, Tree, Tree2, Tree3, Tree4};

    #[test]
    fn neighbors_come_in_maelstroms_order() {
        assert_eq!(Grid.neighbors(12, 25), [17, 7, 13, 11]);
        assert_eq!(Grid.neighbors(2, 5), [1]);
        assert_eq!(Line.neighbors(3, 5), [2, 4]);
        assert_eq!(Total.neighbors(1, 4), [0, 2, 3]);
        assert_eq!(Tree.neighbors(1, 25), [0, 3, 4]);
        assert_eq!(Tree4.neighbors(5, 25), [1, 21, 22, 23, 24]);
    }

    #[test]
    fn every_edge_goes_both_ways() {
        for (topology, edges) in [(Grid, 40), (Line, 24), (Total, 300), (Tree2, 24), (Tree3, 24), (Tree4, 24)]
        {
            assert_eq!((0..25).flat_map(|node| topology.neighbors(node, 25)).count(), edges * 2);
            for count in 1..=26 {
                for node in 0..count {
                    let lists_node = |other: &u32| topology.neighbors(*other, count).contains(&node);
                    assert!(
                        topology.neighbors(node, count).iter().all(lists_node),
                        "{topology:?} of {count}"
                    );
                }
            }
        }
    }
}
