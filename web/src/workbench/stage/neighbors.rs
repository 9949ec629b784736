//! Finds the node that an arrow key leads to. Nodes are identified by their index in `Frame::nodes`.

use super::layout::Layout;

/// A unit vector in screen coordinates.
type Direction = (f64, f64);

pub const RIGHT: Direction = (1.0, 0.0);
pub const DOWN: Direction = (0.0, 1.0);
pub const LEFT: Direction = (-1.0, 0.0);
pub const UP: Direction = (0.0, -1.0);

/// Returns a node followed by its nearest neighbor in each direction.
pub fn with_neighbors(layout: &Layout, from: usize) -> Vec<usize> {
    let neighbors =
        [RIGHT, DOWN, LEFT, UP].iter().filter_map(|direction| nearest_in_direction(layout, from, *direction));
    std::iter::once(from).chain(neighbors).collect()
}

/// Returns the nearest node in a direction.
///
/// A candidate may be up to twice as far sideways as it is ahead. Sideways distance counts double, which favors
/// nodes in the same row or column.
pub fn nearest_in_direction(layout: &Layout, from: usize, (unit_x, unit_y): Direction) -> Option<usize> {
    let origin = layout.positions.get(from)?;
    let mut nearest = None;
    let mut min_distance = f64::INFINITY;
    for (index, node) in layout.positions.iter().enumerate() {
        if index == from || !node.is_placed() {
            continue;
        }
        let (dx, dy) = (node.x - origin.x, node.y - origin.y);
        let ahead = dx * unit_x + dy * unit_y;
        let sideways = (dx * unit_y - dy * unit_x).abs();
        let distance = ahead + 2.0 * sideways;
        if ahead > 1.0 && sideways <= ahead * 2.0 && distance < min_distance {
            min_distance = distance;
            nearest = Some(index);
        }
    }
    nearest
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workbench::stage::layout::NodePosition;

    #[test]
    fn arrow_keys_reach_the_nearest_node_and_stop_at_the_edge() {
        let node = |x: f64, y: f64| NodePosition { x, y, radius: 5.0, ..NodePosition::default() };
        let positions =
            vec![node(0.0, 0.0), node(20.0, 2.0), node(50.0, 0.0), node(1.0, 30.0), node(20.0, 30.0)];
        let layout = Layout { positions, ..Layout::default() };
        assert_eq!(nearest_in_direction(&layout, 0, RIGHT), Some(1));
        assert_eq!(nearest_in_direction(&layout, 1, RIGHT), Some(2));
        assert_eq!(nearest_in_direction(&layout, 0, DOWN), Some(3));
        assert_eq!(nearest_in_direction(&layout, 4, LEFT), Some(3));
        assert_eq!(nearest_in_direction(&layout, 4, UP), Some(1));
        assert_eq!(nearest_in_direction(&layout, 2, RIGHT), None);
    }

    #[test]
    fn every_node_of_a_grid_is_reachable() {
        let positions = (0..100)
            .map(|index| NodePosition {
                x: f64::from(index % 10) * 20.0,
                y: f64::from(index / 10) * 20.0,
                radius: 5.0,
                ..NodePosition::default()
            })
            .collect();
        let layout = Layout { positions, ..Layout::default() };
        let mut visited = vec![0];
        let mut pending = vec![0];
        while let Some(index) = pending.pop() {
            for next in with_neighbors(&layout, index) {
                if !visited.contains(&next) {
                    visited.push(next);
                    pending.push(next);
                }
            }
        }
        assert_eq!(visited.len(), 100);
    }
}
