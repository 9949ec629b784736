//! Points and rectangles. The y axis points down.

use netsplit_sim::math::{cos, sin, sqrt};

/// A position, or the difference between two.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

/// A width and a height.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub struct Size {
    pub width: f64,
    pub height: f64,
}

pub const fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

impl Point {
    pub fn distance(self, other: Self) -> f64 {
        let (dx, dy) = (other.x - self.x, other.y - self.y);
        sqrt(dx * dx + dy * dy)
    }

    pub fn offset(self, dx: f64, dy: f64) -> Self {
        point(self.x + dx, self.y + dy)
    }

    /// Returns the point at `fraction` of the way to `other`.
    pub fn mix(self, other: Self, fraction: f64) -> Self {
        self.offset((other.x - self.x) * fraction, (other.y - self.y) * fraction)
    }

    /// Returns the unit vector toward `other`.
    pub fn direction(self, other: Self) -> Self {
        let length = self.distance(other).max(1e-9);
        point((other.x - self.x) / length, (other.y - self.y) / length)
    }

    /// Moves `along` a unit vector, and `across` it to the right.
    pub fn step(self, direction: Self, along: f64, across: f64) -> Self {
        self.offset(direction.x * along - direction.y * across, direction.y * along + direction.x * across)
    }

    /// Returns the point on a circle around this one, a number of `turns` clockwise from the top.
    pub fn orbit(self, radius: f64, turns: f64) -> Self {
        let angle = turns * std::f64::consts::TAU;
        self.offset(radius * sin(angle), -radius * cos(angle))
    }

    /// Approximates an arc around this point by a polyline.
    pub fn arc(self, radius: f64, from_turns: f64, to_turns: f64) -> Vec<Self> {
        let steps = ((to_turns - from_turns) * (radius + 16.0)).ceil().max(1.0);
        let turns = |step: u32| from_turns + (to_turns - from_turns) * f64::from(step) / steps;
        (0..=steps as u32).map(|step| self.orbit(radius, turns(step))).collect()
    }
}

/// Eases a fraction from 0 to 1, so that a curve starts and ends flat.
pub(crate) fn smoothstep(fraction: f64) -> f64 {
    fraction * fraction * (3.0 - 2.0 * fraction)
}

/// Returns the fraction of a `needed` length that is missing, or 0 if `actual` is enough.
pub(crate) fn shortfall(actual: f64, needed: f64) -> f64 {
    (1.0 - actual / needed).max(0.0)
}

/// An axis-aligned rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

/// Creates a rectangle. A negative width or height becomes 0.
pub const fn rect(x: f64, y: f64, width: f64, height: f64) -> Rect {
    Rect { x, y, width: width.max(0.0), height: height.max(0.0) }
}

impl Rect {
    pub fn around(center: Point, width: f64, height: f64) -> Self {
        rect(center.x - width / 2.0, center.y - height / 2.0, width, height)
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn center(self) -> Point {
        point(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// Returns whether a point is inside or on the edge.
    pub fn contains(self, at: Point) -> bool {
        (self.x..=self.right()).contains(&at.x) && (self.y..=self.bottom()).contains(&at.y)
    }

    /// Returns the point of the rectangle that is closest to `at`.
    pub fn nearest(self, at: Point) -> Point {
        point(at.x.max(self.x).min(self.right()), at.y.max(self.y).min(self.bottom()))
    }

    /// Returns the rectangle with each edge moved inward. A negative amount moves it outward.
    pub fn trim(self, left: f64, top: f64, right: f64, bottom: f64) -> Self {
        rect(self.x + left, self.y + top, self.width - left - right, self.height - top - bottom)
    }

    pub(crate) fn trim_left(self, amount: f64) -> Self {
        self.trim(amount, 0.0, 0.0, 0.0)
    }

    pub(crate) fn trim_top(self, amount: f64) -> Self {
        self.trim(0.0, amount, 0.0, 0.0)
    }

    pub(crate) fn trim_right(self, amount: f64) -> Self {
        self.trim(0.0, 0.0, amount, 0.0)
    }

    pub(crate) fn trim_bottom(self, amount: f64) -> Self {
        self.trim(0.0, 0.0, 0.0, amount)
    }

    /// Shrinks the rectangle by `x` on the left and the right, and by `y` at the top and the bottom.
    #[must_use]
    pub fn inset(self, x: f64, y: f64) -> Self {
        self.trim(x, y, x, y)
    }

    /// Extends the rectangle on all sides.
    #[must_use]
    pub fn grow(self, margin: f64) -> Self {
        self.trim(-margin, -margin, -margin, -margin)
    }

    /// Divides the rectangle into `count` columns if it is wider than `aspect` times its height, and otherwise into rows.
    pub fn divide(self, count: usize, aspect: f64) -> impl Iterator<Item = Self> {
        const GAP: f64 = 8.0;
        let [column, row] = [self.width, self.height].map(|length| (length + GAP) / count as f64);
        (0..count).map(move |index| match self.width > aspect * self.height {
            true => Self { x: self.x + column * index as f64, width: column - GAP, ..self },
            false => Self { y: self.y + row * index as f64, height: row - GAP, ..self },
        })
    }

    /// Returns the smallest rectangle that contains both.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        rect(x, y, self.right().max(other.right()) - x, self.bottom().max(other.bottom()) - y)
    }

    /// Returns whether the two share more than an edge, allowing for rounding errors.
    pub fn overlaps(self, other: Self) -> bool {
        let overlap_x = self.right().min(other.right()) - self.x.max(other.x);
        let overlap_y = self.bottom().min(other.bottom()) - self.y.max(other.y);
        overlap_x > 0.01 && overlap_y > 0.01
    }

    pub fn encloses(self, other: Self) -> bool {
        let outer = self.grow(0.5);
        outer.contains(point(other.x, other.y)) && outer.contains(point(other.right(), other.bottom()))
    }

    /// Returns whether a line segment passes through the rectangle.
    pub fn is_crossed_by(self, from: Point, to: Point) -> bool {
        self.clip(from, to).is_some()
    }

    /// Returns the part of a line segment that is inside the rectangle (Liang–Barsky).
    pub(crate) fn clip(self, from: Point, to: Point) -> Option<[Point; 2]> {
        let (mut enter, mut leave) = (0.0_f64, 1.0_f64);
        let axes = [(from.x, to.x, self.x, self.right()), (from.y, to.y, self.y, self.bottom())];
        for (start, end, low, high) in axes {
            if (end - start).abs() < 1e-9 {
                if start < low || start > high {
                    return None;
                }
                continue;
            }
            let (a, b) = ((low - start) / (end - start), (high - start) / (end - start));
            (enter, leave) = (enter.max(a.min(b)), leave.min(a.max(b)));
        }
        (enter < leave).then(|| [from.mix(to, enter), from.mix(to, leave)])
    }
}
