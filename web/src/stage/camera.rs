//! How the laid-out stage is looked at: pan and zoom, and nodes that a hand has moved.

use netsplit_lab::small::Map;

use super::layout::{Layout, NodePosition};

/// The least and the most magnification.
pub const ZOOM: (f64, f64) = (0.5, 12.0);
/// Nodes grow with the magnification up to this radius (px).
const LARGEST: f64 = 46.0;

/// Pan and zoom: a point of the layout appears at `point * zoom + (x, y)`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    /// Shift (px).
    pub x: f64,
    /// Shift (px).
    pub y: f64,
    /// Magnification.
    pub zoom: f64,
}

impl Default for Camera {
    fn default() -> Self {
        Self { x: 0.0, y: 0.0, zoom: 1.0 }
    }
}

impl Camera {
    /// Where a point of the layout appears.
    pub fn to_screen(self, (x, y): (f64, f64)) -> (f64, f64) {
        (x * self.zoom + self.x, y * self.zoom + self.y)
    }

    /// Which point of the layout appears there.
    pub fn to_layout(self, (x, y): (f64, f64)) -> (f64, f64) {
        ((x - self.x) / self.zoom, (y - self.y) / self.zoom)
    }

    /// Magnifies by a factor; what is at `(x, y)` stays there.
    pub fn zoom_at(&mut self, x: f64, y: f64, factor: f64) {
        let meant = self.to_layout((x, y));
        self.zoom = (self.zoom * factor).clamp(ZOOM.0, ZOOM.1);
        (self.x, self.y) = (x - meant.0 * self.zoom, y - meant.1 * self.zoom);
    }

    /// Keeps the middle of the stage within the layout, so that it cannot be lost.
    pub fn clamp_to(&mut self, width: f64, height: f64) {
        let within = |shift: f64, size: f64| shift.clamp(size / 2.0 - size * self.zoom, size / 2.0);
        (self.x, self.y) = (within(self.x, width), within(self.y, height));
    }

    /// Whether it shows the whole layout as it is.
    pub fn is_identity(&self) -> bool {
        *self == Self::default()
    }
}

/// Places of nodes that a hand has moved, as shares of the stage's width and height.
pub type MovedNodes = Map<u32, (f64, f64)>;

/// The layout as it is seen.
pub fn transform_layout(flat: &Layout, camera: Camera, moved: &MovedNodes) -> Layout {
    let mut seen = flat.clone();
    if camera.is_identity() && moved.is_empty() {
        return seen;
    }
    for (place, id) in seen.positions.iter_mut().zip(&seen.node_ids) {
        let own = moved.get(id).map(|(x, y)| (x * flat.width, y * flat.height));
        (place.x, place.y) = camera.to_screen(own.unwrap_or((place.x, place.y)));
        let grown = (place.radius * camera.zoom).min(LARGEST.max(place.radius));
        let beside: f64 = if own.is_some() { 0.0 } else { place.free_right * camera.zoom };
        *place = NodePosition { radius: grown, free_right: beside, ..*place };
    }
    if let Some(ring) = seen.ring.as_mut() {
        (ring.x, ring.y) = camera.to_screen((ring.x, ring.y));
        ring.radius *= camera.zoom;
        ring.band *= camera.zoom;
    }
    seen
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_under_the_pointer_stays_there() {
        let mut camera = Camera::default();
        for (x, y, factor) in [(100.0, 50.0, 2.0), (300.0, 200.0, 1.7), (10.0, 400.0, 0.4), (0.0, 0.0, 99.0)]
        {
            let before = camera.to_layout((x, y));
            camera.zoom_at(x, y, factor);
            let after = camera.to_layout((x, y));
            assert!((before.0 - after.0).abs() < 1e-9 && (before.1 - after.1).abs() < 1e-9);
            assert!((ZOOM.0..=ZOOM.1).contains(&camera.zoom));
        }
    }

    #[test]
    fn the_layout_cannot_be_lost() {
        for zoom in [0.5, 1.0, 4.0] {
            for far in [-1e6, 0.0, 1e6] {
                let mut camera = Camera { x: far, y: -far, zoom };
                camera.clamp_to(800.0, 600.0);
                let (x, y) = camera.to_layout((400.0, 300.0));
                assert!((-1e-6..=800.0 + 1e-6).contains(&x) && (-1e-6..=600.0 + 1e-6).contains(&y));
            }
        }
    }

    #[test]
    fn nodes_go_where_they_are_put_and_grow_only_so_far() {
        let place = |x: f64, r: f64| NodePosition { x, y: 100.0, radius: r, free_right: 50.0 };
        let flat = Layout {
            positions: vec![place(100.0, 10.0), place(300.0, 34.0)],
            node_ids: vec![7, 9],
            width: 400.0,
            height: 200.0,
            ..Layout::default()
        };
        let mut moved = MovedNodes::new();
        moved.insert(9, (0.5, 0.25));
        let seen = transform_layout(&flat, Camera { x: -10.0, y: 0.0, zoom: 2.0 }, &moved);
        assert_eq!(
            (seen.positions[0].x, seen.positions[0].y, seen.positions[0].radius),
            (190.0, 200.0, 20.0)
        );
        assert_eq!(
            (seen.positions[1].x, seen.positions[1].y, seen.positions[1].radius),
            (390.0, 100.0, LARGEST)
        );
    }
}
