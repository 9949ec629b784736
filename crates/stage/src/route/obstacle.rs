//! The nodes and labels that routes avoid.

use super::has_detours;
use crate::geometry::{Point, Rect, point};
use crate::painter::Painter;
use crate::picture::{NodePlace, Ports};
use crate::shape::Figure;

/// An area that no line should cross.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Obstacle {
    pub area: Rect,
    pub is_round: bool,
    /// The node whose own lines may cross it.
    pub owner: Option<u32>,
    /// Whether the area is only kept free for a label. A line crosses it rather than make a long detour.
    pub is_reserved: bool,
}

impl Obstacle {
    pub(crate) fn node(node: &NodePlace) -> Self {
        Self { area: node.body, is_round: node.is_round, owner: Some(node.id), is_reserved: false }
    }

    fn label(area: Rect) -> Self {
        Self { area, is_round: false, owner: None, is_reserved: false }
    }

    /// Returns whether a line segment comes closer than `margin`.
    pub(crate) fn is_crossed_by(&self, from: Point, to: Point, margin: f64) -> bool {
        let Rect { x, y, width, height } = self.area;
        // Most obstacles are far away, and this is the cheapest way to tell.
        if from.x.max(to.x) < x - margin
            || from.x.min(to.x) > x + width + margin
            || from.y.max(to.y) < y - margin
            || from.y.min(to.y) > y + height + margin
        {
            return false;
        }
        if !self.is_round {
            return self.area.grow(margin).is_crossed_by(from, to);
        }
        let (center, direction) = (self.area.center(), from.direction(to));
        let along = (center.x - from.x) * direction.x + (center.y - from.y) * direction.y;
        from.step(direction, along.max(0.0).min(from.distance(to)), 0.0).distance(center)
            < width / 2.0 + margin
    }

    /// Returns the corners of a polygon that surrounds the obstacle at a distance of `margin`.
    pub(super) fn corners(&self, margin: f64) -> Vec<Point> {
        let area = self.area.grow(margin);
        let (x, y, right, bottom) = (area.x, area.y, area.right(), area.bottom());
        if !self.is_round {
            return vec![point(x, y), point(right, y), point(right, bottom), point(x, bottom)];
        }
        // A regular octagon has this much of each side of its bounding box cut off at both ends.
        let cut = area.width * 0.29;
        let sides =
            [(x, y, cut, cut), (right, y, -cut, cut), (right, bottom, -cut, -cut), (x, bottom, cut, -cut)];
        sides.into_iter().flat_map(|(x, y, dx, dy)| [point(x + dx, y), point(x, y + dy)]).collect()
    }
}

/// Lists the nodes, their crowns, and the texts that have been drawn outside them. The places that are reserved for
/// states and crowns count even while they are empty, so that routes keep still when those change.
pub(crate) fn find_obstacles(painter: &Painter<'_>, nodes: &[NodePlace]) -> Vec<Obstacle> {
    if !has_detours(nodes) {
        return Vec::new();
    }
    let mut obstacles: Vec<Obstacle> = Vec::new();
    for (index, node) in nodes.iter().enumerate() {
        match (node.ports, obstacles.last_mut()) {
            // The tiles in a box are one obstacle.
            (Ports::Tile(_), Some(tiles)) if nodes[index - 1].ports == node.ports => {
                *tiles = Obstacle::label(tiles.area.union(node.body));
            }
            _ => obstacles.push(Obstacle::node(node)),
        }
    }
    for &(area, owner) in &painter.reserved {
        obstacles.push(Obstacle { owner, is_reserved: true, ..Obstacle::label(area) });
    }
    obstacles.extend(painter.crowns.iter().copied().map(Obstacle::label));
    for shape in &painter.shapes {
        let Figure::Text(bounds, ..) = shape.figure else { continue };
        // A long name may stick out of its node.
        let node = nodes.iter().find(|node| node.body.contains(bounds.center()));
        if node.is_none_or(|node| !node.body.encloses(bounds)) {
            obstacles.push(Obstacle { owner: node.map(|node| node.id), ..Obstacle::label(bounds) });
        }
    }
    obstacles
}
