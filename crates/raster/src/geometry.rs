//! The discs that represent nodes, and the routes between them. All lengths are in CSS pixels.

/// A circle that dots travel from and to.
#[derive(Clone, Copy, Debug, Default)]
pub struct Disc {
    /// The x coordinate of the center.
    pub x: f64,
    /// The y coordinate of the center.
    pub y: f64,
    /// The radius.
    pub r: f64,
}

/// A straight path from the edge of one disc to the edge of another.
#[derive(Clone, Copy, Debug)]
pub struct Route {
    /// The start, as `(x, y)`.
    pub from: (f64, f64),
    /// The end, as `(x, y)`.
    pub to: (f64, f64),
}

impl Route {
    /// Returns the route between two discs, or `None` if their centers are less than a pixel apart.
    ///
    /// The route keeps a distance of `gap` from both discs, but at most a third of the space between them. It
    /// is shifted by `side_offset` to the right of the direction of travel.
    #[inline(never)]
    pub fn new(source: Disc, target: Disc, gap: f64, side_offset: f64) -> Option<Self> {
        Self::new_inlined(source, target, gap, side_offset)
    }

    /// [`Self::new`], for this crate's inner loop.
    #[inline(always)]
    pub(crate) fn new_inlined(source: Disc, target: Disc, gap: f64, side_offset: f64) -> Option<Self> {
        let (dx, dy) = (target.x - source.x, target.y - source.y);
        let distance = (dx * dx + dy * dy).sqrt();
        if distance < 1.0 {
            return None;
        }
        let (unit_x, unit_y) = (dx / distance, dy / distance);
        let gap = gap.min((distance - source.r - target.r).max(0.0) / 3.0);
        let (shift_x, shift_y) = (-unit_y * side_offset, unit_x * side_offset);
        let (start_inset, end_inset) = (source.r + gap, target.r + gap);
        Some(Self {
            from: (source.x + unit_x * start_inset + shift_x, source.y + unit_y * start_inset + shift_y),
            to: (target.x - unit_x * end_inset + shift_x, target.y - unit_y * end_inset + shift_y),
        })
    }

    /// Returns the point at `fraction` of the route, where 0 is the start and 1 is the end.
    pub(crate) fn point_at(&self, fraction: f64) -> (f64, f64) {
        let lerp = |start: f64, end: f64| start + (end - start) * fraction;
        (lerp(self.from.0, self.to.0), lerp(self.from.1, self.to.1))
    }
}
