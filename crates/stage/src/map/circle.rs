//! Arranges peers in a circle, with a gap that faces the clients.
//!
//! Each node's state stands outside the circle, so that no line between two peers crosses it. A space that is too
//! low gets a flat circle instead, which has a row at the top and a row at the bottom.

use super::density::Density;
use crate::geometry::{Point, Rect, point, rect};

/// The smallest distance between the centers of neighbors, in radii. It leaves room for a message between them.
const MIN_SPACING: f64 = 2.9;
/// The largest distance. A larger circle would only have longer lines.
const MAX_SPACING: f64 = 7.5;
/// How much wider than high a circle may become, unless its states need more.
const MAX_ASPECT: f64 = 1.2;
/// The smallest width of a state beside a node, as a fraction of a cell's width. Such a state has several lines.
const SIDE_STATE_SHARE: f64 = 0.72;
/// The farthest that a state reaches from the center of its node, in radii.
const MAX_STATE_REACH: f64 = 4.8;

/// Where a node's state stands.
#[derive(Clone, Copy, PartialEq)]
enum Side {
    Above,
    Below,
    Left,
    Right,
}

/// The side of a circle that has the gap.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Facing {
    Left,
    Right,
    Up,
}

pub(super) struct Circle {
    /// The nodes' positions, in units of the distance between neighbors.
    seats: Vec<(Point, Side)>,
    /// The bounds of these positions.
    extent: Rect,
    /// The smallest length of that unit on each axis.
    min_unit: Point,
    /// The size of the largest card, if there are cards among the nodes.
    card: Option<(f64, f64)>,
    density: Density,
}

impl Circle {
    pub(crate) fn new(
        count: usize,
        facing: Facing,
        is_flat: bool,
        card: Option<(f64, f64)>,
        density: Density,
    ) -> Self {
        let mut seats = if is_flat { flat_seats(count) } else { round_seats(count, facing == Facing::Up) };
        // The seats face left, so they are mirrored to face right.
        if facing == Facing::Right {
            for (at, side) in &mut seats {
                (at.x, *side) = (-at.x, if *side == Side::Right { Side::Left } else { *side });
            }
        }
        let dot = |at: Point| Rect::around(at, 0.0, 0.0);
        let extent = seats.iter().fold(dot(seats[0].0), |extent, (at, _)| extent.union(dot(*at)));
        let Density { radius, crown_height, cell_width, gap, .. } = density;
        let mut min_unit = match facing {
            _ if is_flat => point(cell_width, radius * 2.0 + crown_height + gap),
            Facing::Up => point(radius * MIN_SPACING * 1.1, radius * 2.5),
            _ => point((cell_width * 0.9).max(radius * MIN_SPACING), radius * MIN_SPACING),
        };
        for (index, (at, side)) in seats.iter().enumerate() {
            for neighbor in neighbors(&seats, index) {
                let (dx, dy) = ((neighbor.x - at.x).abs(), (neighbor.y - at.y).abs());
                // A state beside a node has to pass a neighbor that stands farther out.
                if matches!(side, Side::Left | Side::Right) && neighbor.x / at.x > 1.01 {
                    min_unit.y = min_unit.y.max((radius + crown_height + density.state_height) / dy);
                }
                if let Some((width, height)) = card {
                    let unit = point((width + gap * 2.0) / dx.max(dy), (height + gap * 2.0) / dx.max(dy));
                    min_unit = point(min_unit.x.max(unit.x), min_unit.y.max(unit.y));
                }
            }
        }
        Self { seats, extent, min_unit, card, density }
    }

    /// Returns the smallest cell around a node whose center is at the origin.
    fn cell(&self, side: Side) -> Rect {
        let Density { radius, crown_height, state_height, cell_width, .. } = self.density;
        let body = Rect::around(Point::default(), radius * 2.0, radius * 2.0);
        let beside = if state_height > 0.0 { cell_width * SIDE_STATE_SHARE } else { 0.0 };
        let overhang = cell_width * 0.45 - radius;
        match side {
            Side::Above => body.trim(-overhang, -crown_height - state_height, -overhang, 0.0),
            Side::Below => body.trim(-overhang, -crown_height, -overhang, -state_height),
            Side::Left => body.trim(-beside, -crown_height, 0.0, 0.0),
            Side::Right => body.trim(0.0, -crown_height, -beside, 0.0),
        }
    }

    /// Returns the bounds of all cells, if neighbors are `unit` apart.
    fn bounds(&self, unit: Point) -> Rect {
        let cells = self.seats.iter().map(|(at, side)| {
            let card = self.card.map(|(width, height)| Rect::around(Point::default(), width, height));
            let cell = self.cell(*side).union(card.unwrap_or_default());
            Rect { x: cell.x + at.x * unit.x, y: cell.y + at.y * unit.y, ..cell }
        });
        cells.reduce(Rect::union).unwrap_or_default()
    }

    /// Returns the smallest size, as `(width, height)`.
    pub(crate) fn size(&self) -> (f64, f64) {
        let bounds = self.bounds(self.min_unit);
        (bounds.width, bounds.height)
    }

    /// Spreads the circle over `area`, and returns each node's center and cell.
    pub(crate) fn place(&self, area: Rect) -> Vec<(Point, Rect)> {
        let ((width, height), extent, min_unit) = (self.size(), self.extent, self.min_unit);
        // The states get a part of the spare width.
        let x = min_unit.x + (area.width - width) * 0.7 / extent.width.max(0.1);
        let y = min_unit.y + (area.height - height) * 0.88 / extent.height.max(0.1);
        let y = y.min(x * MAX_ASPECT).min(self.density.radius * MAX_SPACING).max(min_unit.y);
        let unit = point(x.min((y * MAX_ASPECT).max(min_unit.x * 1.5)), y);
        let middle = self.bounds(unit).center();
        let origin = area.center().offset(-middle.x, -middle.y);
        let seat = |(at, side): &(Point, Side)| (origin.offset(at.x * unit.x, at.y * unit.y), *side);
        let seats: Vec<(Point, Side)> = self.seats.iter().map(seat).collect();
        (0..seats.len()).map(|index| (seats[index].0, self.widened_cell(&seats, index, area))).collect()
    }

    /// Returns a node's cell, whose state has all the width that the neighbors and the lines to them leave.
    fn widened_cell(&self, seats: &[(Point, Side)], index: usize, area: Rect) -> Rect {
        let ((at, side), radius) = (seats[index], self.density.radius);
        let (cell, max_reach) = (self.cell(side), (radius * MAX_STATE_REACH).max(110.0));
        let mut left = if side == Side::Right { radius } else { (at.x - area.x).min(max_reach) };
        let mut right = if side == Side::Left { radius } else { (area.right() - at.x).min(max_reach) };
        let is_above_or_below = matches!(side, Side::Above | Side::Below);
        for neighbor in neighbors(seats, index) {
            // How far the neighbor stands toward the side of the state.
            let rise = if side == Side::Above { at.y - neighbor.y } else { neighbor.y - at.y };
            if is_above_or_below && rise > -self.density.state_height - self.density.crown_height {
                let reach = if neighbor.x < at.x { &mut left } else { &mut right };
                *reach = reach.min((neighbor.x - at.x).abs() * (radius / rise.max(1.0)).min(0.5));
            }
        }
        rect(at.x - left, at.y + cell.y, left + right, cell.height)
    }
}

fn neighbors(seats: &[(Point, Side)], index: usize) -> [Point; 2] {
    [index + 1, index + seats.len() - 1].map(|index| seats[index % seats.len()].0)
}

/// Returns the seats of a regular polygon. They start at the upper left, and end on the other side of the gap.
fn round_seats(count: usize, faces_up: bool) -> Vec<(Point, Side)> {
    let corner = |index: usize| Point::default().orbit(1.0, 0.75 + (index as f64 + 0.5) / count as f64);
    let radius = 1.0 / corner(0).distance(corner(1));
    let seat = |index: usize| {
        let at = corner(index);
        let at = if faces_up { point(at.y, at.x) } else { at };
        // No state stands between its node and the clients.
        let side = match at.x {
            ..-0.1 if faces_up => Side::Left,
            0.1.. if faces_up => Side::Right,
            0.8.. => Side::Right,
            _ if at.y < 0.0 => Side::Above,
            _ => Side::Below,
        };
        (point(at.x * radius, at.y * radius), side)
    };
    (0..count).map(seat).collect()
}

/// Returns a row at the top, one seat at the right if the count is odd, and a row at the bottom.
fn flat_seats(count: usize) -> Vec<(Point, Side)> {
    let per_row = count / 2;
    let seat = |index: usize| match count - 1 - index {
        _ if index < per_row => (point(index as f64, -0.5), Side::Above),
        column if column < per_row => (point(column as f64, 0.5), Side::Below),
        _ => (point(per_row as f64, 0.0), Side::Right),
    };
    (0..count).map(seat).collect()
}
