//! The position of every node on the map, for drawing, hit testing and the keyboard. Lengths are in CSS pixels.
//!
//! The positions come from the [`Picture`], unless the cluster is a crowd, which `crowd` and `tiers` lay out.
//!
//! A node *index* is a position in `Frame::nodes`. A node *id* is the simulator's number for the node.

mod crowd;
mod tiers;

use netsplit_lab::Frame;
use netsplit_lab::stage::{Picture, Point, Rect};
use netsplit_raster::Disc;

pub use self::crowd::{Area, LayoutKey, is_huge_graph};

/// The position and size of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct NodePosition {
    /// The x coordinate of the center.
    pub x: f64,
    /// The y coordinate of the center.
    pub y: f64,
    /// The radius of a round node, or half the width of a card. It is 0 for an absent node.
    pub radius: f64,
    /// A card's height divided by its width, or `None` for a round node.
    pub card_aspect: Option<f64>,
    /// In tiers, the free space between the node and the next column or the edge of the map.
    pub free_right: f64,
}

impl NodePosition {
    fn new(x: f64, y: f64, radius: f64) -> Self {
        Self { x, y, radius, ..Self::default() }
    }

    /// Returns whether the node is on the stage.
    pub fn is_placed(&self) -> bool {
        self.radius > 0.0
    }

    pub fn half_height(&self) -> f64 {
        self.radius * self.card_aspect.unwrap_or(1.0)
    }

    /// Returns the node's bounds, enlarged by `margin` on each side.
    pub fn bounds(&self, margin: f64) -> Rect {
        let (half_width, half_height) = (self.radius + margin, self.half_height() + margin);
        Rect {
            x: self.x - half_width,
            y: self.y - half_height,
            width: half_width * 2.0,
            height: half_height * 2.0,
        }
    }

    /// Returns the distance from the node's outline to a point, which is 0 or less inside the node.
    pub fn distance_to(&self, at: Point) -> f64 {
        match self.card_aspect {
            Some(_) => self.bounds(0.0).nearest(at).distance(at),
            None => Point { x: self.x, y: self.y }.distance(at) - self.radius,
        }
    }

    /// Returns the node's circle, for the rasterizer.
    pub fn disc(&self) -> Disc {
        Disc { x: self.x, y: self.y, r: self.radius }
    }
}

/// The positions of all nodes on the map, which starts at the stage's top left corner.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// The position of each node, by node index.
    pub positions: Vec<NodePosition>,
    /// The width of the map.
    pub width: f64,
    /// The height of the map.
    pub height: f64,
    /// Whether the page lays out and draws the nodes itself, because there are too many for the picture.
    pub is_crowd: bool,
    /// The id of each node, by node index.
    pub(super) node_ids: Vec<u32>,
}

/// Returns the factor, at least 1, by which presentation mode enlarges a stage.
///
/// A picture with a board keeps one of the sizes at which every story is checked. A map alone needs less space,
/// so its smallest text becomes 24 px high on a projector of 1024 × 576.
pub fn presentation_scale((width, height): (f64, f64), has_board: bool) -> f64 {
    const WIDE_PICTURE: (f64, f64) = (900.0, 350.0);
    const TALL_PICTURE: (f64, f64) = (390.0, 440.0);
    const MAP_ALONE: (f64, f64) = (465.0, 188.0);
    let scale_for = |(min_width, min_height): (f64, f64)| (width / min_width).min(height / min_height);
    let scale =
        if has_board { scale_for(WIDE_PICTURE).max(scale_for(TALL_PICTURE)) } else { scale_for(MAP_ALONE) };
    scale.max(1.0)
}

/// Returns the size of the part of a picture that can be panned and zoomed: the map and its margins.
pub fn map_size(picture: &Picture) -> (f64, f64) {
    let Picture { map_area, bounds, .. } = picture;
    ((map_area.right() + 12.0).min(bounds.width), (map_area.bottom() + 5.0).min(bounds.height))
}

impl Layout {
    fn empty(frame: &Frame, (width, height): (f64, f64)) -> Self {
        let node_ids = frame.nodes.iter().map(|node| node.id).collect();
        let positions = vec![NodePosition::default(); frame.nodes.len()];
        Self { positions, width, height, is_crowd: false, node_ids }
    }

    /// Returns the positions at which a picture draws the frame's nodes.
    pub fn from_picture(frame: &Frame, picture: &Picture) -> Self {
        let mut layout = Self::empty(frame, map_size(picture));
        for place in &picture.nodes {
            let (body, center) = (place.body, place.body.center());
            let card_aspect = (!place.is_round).then(|| body.height / body.width.max(1.0));
            if let Some(index) = layout.index_of(place.id) {
                layout.positions[index] =
                    NodePosition { card_aspect, ..NodePosition::new(center.x, center.y, body.width / 2.0) };
            }
        }
        layout
    }

    fn index_of(&self, id: u32) -> Option<usize> {
        // The index usually equals the id.
        if self.node_ids.get(id as usize) == Some(&id) {
            return Some(id as usize);
        }
        self.node_ids.iter().position(|other| *other == id)
    }

    /// Returns a node's position, or `None` if the node is unknown or absent.
    pub fn position_of(&self, id: u32) -> Option<NodePosition> {
        self.positions.get(self.index_of(id)?).copied().filter(NodePosition::is_placed)
    }

    /// Returns the nodes' circles, indexed by node id. Absent nodes have a radius of 0.
    pub fn discs(&self) -> Vec<Disc> {
        let len = self.node_ids.iter().max().map_or(0, |max_id| *max_id as usize + 1);
        let mut discs = vec![Disc::default(); len];
        for (id, position) in self.node_ids.iter().zip(&self.positions) {
            discs[*id as usize] = position.disc();
        }
        discs
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn presentation_mode_enlarges_the_picture_without_shrinking_its_layout() {
        for (width, height) in [(1024.0, 360.0), (1366.0, 480.0), (1920.0, 900.0)] {
            let scale = presentation_scale((width, height), true);
            assert!(scale > 1.0 && width / scale > 899.9 && height / scale > 349.9);
        }
        assert!((presentation_scale((390.0, 200.0), true) - 1.0).abs() < 1e-9);
        assert!(presentation_scale((520.0, 630.0), true) > 1.3, "beside the end card");
        assert!(presentation_scale((1024.0, 418.0), false) * 11.0 >= 24.0);
    }

    #[test]
    fn the_distance_to_a_card_is_measured_from_its_edges() {
        let card = NodePosition { card_aspect: Some(0.25), ..NodePosition::new(100.0, 100.0, 80.0) };
        let distance = |x: f64, y: f64| card.distance_to(Point { x, y });
        assert_eq!((distance(175.0, 100.0), distance(100.0, 150.0)), (0.0, 30.0));
    }
}
