//! Applies panning, zooming and the user's node moves to the automatic layout.

use netsplit_lab::small::Map;
use netsplit_lab::stage::Rect;

use super::layout::Layout;

const MIN_ZOOM: f64 = 0.5;
const MAX_ZOOM: f64 = 12.0;
/// Zooming in enlarges a crowd's nodes only up to this radius, in CSS pixels.
const MAX_NODE_RADIUS: f64 = 46.0;

/// The pan and zoom of a stage. A point of the layout appears on screen at `point * zoom + (x, y)`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    /// The horizontal offset, in CSS pixels.
    pub x: f64,
    /// The vertical offset, in CSS pixels.
    pub y: f64,
    pub zoom: f64,
}

impl Default for Camera {
    fn default() -> Self {
        Self { x: 0.0, y: 0.0, zoom: 1.0 }
    }
}

impl Camera {
    /// Converts a point from layout to screen coordinates.
    pub fn to_screen(self, (x, y): (f64, f64)) -> (f64, f64) {
        (x * self.zoom + self.x, y * self.zoom + self.y)
    }

    /// Converts a rectangle from layout to screen coordinates.
    pub fn rect_to_screen(self, area: Rect) -> Rect {
        let (x, y) = self.to_screen((area.x, area.y));
        Rect { x, y, width: area.width * self.zoom, height: area.height * self.zoom }
    }

    /// Converts a point from screen to layout coordinates.
    pub fn to_layout(self, (x, y): (f64, f64)) -> (f64, f64) {
        ((x - self.x) / self.zoom, (y - self.y) / self.zoom)
    }

    /// Multiplies the zoom by `factor`, keeping the screen point (`x`, `y`) fixed.
    pub fn zoom_at(&mut self, x: f64, y: f64, factor: f64) {
        let (layout_x, layout_y) = self.to_layout((x, y));
        self.zoom = (self.zoom * factor).clamp(MIN_ZOOM, MAX_ZOOM);
        self.x = x - layout_x * self.zoom;
        self.y = y - layout_y * self.zoom;
    }

    /// Limits panning so that the layout always covers the center of the map.
    pub fn clamp_to(&mut self, width: f64, height: f64) {
        let clamp = |offset: f64, size: f64| offset.clamp(size / 2.0 - size * self.zoom, size / 2.0);
        self.x = clamp(self.x, width);
        self.y = clamp(self.y, height);
    }

    /// Returns whether the camera is neither panned nor zoomed.
    pub fn is_identity(&self) -> bool {
        *self == Self::default()
    }
}

/// The nodes that the user has moved, by id. Positions are `(x, y)` fractions of the map's width and height,
/// so that they survive a resize.
pub type MovedNodes = Map<u32, (f64, f64)>;

/// Returns the layout as it appears on screen. A picture already has the moved nodes in their new places.
pub fn transform_layout(base: &Layout, camera: Camera, moved_nodes: &MovedNodes) -> Layout {
    let mut layout = base.clone();
    if camera.is_identity() && moved_nodes.is_empty() {
        return layout;
    }
    for (node, id) in layout.positions.iter_mut().zip(&layout.node_ids) {
        let moved_to =
            moved_nodes.get(id).filter(|_| base.is_crowd).map(|(x, y)| (x * base.width, y * base.height));
        (node.x, node.y) = camera.to_screen(moved_to.unwrap_or((node.x, node.y)));
        let max_radius = if base.is_crowd { MAX_NODE_RADIUS.max(node.radius) } else { f64::MAX };
        node.radius = (node.radius * camera.zoom).min(max_radius);
        // `free_right` is the space for a node's queue. It was measured at the automatic position.
        node.free_right = if moved_to.is_some() { 0.0 } else { node.free_right * camera.zoom };
    }
    layout
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workbench::stage::layout::NodePosition;

    #[test]
    fn zooming_keeps_the_point_under_the_pointer_fixed() {
        let mut camera = Camera::default();
        for (x, y, factor) in [(100.0, 50.0, 2.0), (300.0, 200.0, 1.7), (10.0, 400.0, 0.4), (0.0, 0.0, 99.0)]
        {
            let before = camera.to_layout((x, y));
            camera.zoom_at(x, y, factor);
            let after = camera.to_layout((x, y));
            assert!((before.0 - after.0).abs() < 1e-9 && (before.1 - after.1).abs() < 1e-9);
            assert!((MIN_ZOOM..=MAX_ZOOM).contains(&camera.zoom));
        }
    }

    #[test]
    fn the_layout_cannot_be_panned_out_of_view() {
        for zoom in [0.5, 1.0, 4.0] {
            for offset in [-1e6, 0.0, 1e6] {
                let mut camera = Camera { x: offset, y: -offset, zoom };
                camera.clamp_to(800.0, 600.0);
                let (x, y) = camera.to_layout((400.0, 300.0));
                assert!((-1e-6..=800.0 + 1e-6).contains(&x) && (-1e-6..=600.0 + 1e-6).contains(&y));
            }
        }
    }

    #[test]
    fn moved_nodes_follow_the_camera_and_radii_are_capped() {
        let node =
            |x: f64, radius: f64| NodePosition { x, y: 100.0, radius, card_aspect: None, free_right: 50.0 };
        let base = Layout {
            positions: vec![node(100.0, 10.0), node(300.0, 34.0)],
            node_ids: vec![7, 9],
            width: 400.0,
            height: 200.0,
            is_crowd: true,
        };
        let mut moved = MovedNodes::new();
        moved.insert(9, (0.5, 0.25));
        let layout = transform_layout(&base, Camera { x: -10.0, y: 0.0, zoom: 2.0 }, &moved);
        assert_eq!(
            (layout.positions[0].x, layout.positions[0].y, layout.positions[0].radius),
            (190.0, 200.0, 20.0)
        );
        assert_eq!(
            (layout.positions[1].x, layout.positions[1].y, layout.positions[1].radius),
            (390.0, 100.0, MAX_NODE_RADIUS)
        );
    }
}
