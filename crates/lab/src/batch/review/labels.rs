//! Finds room for a chart's labels among its lines and its other labels.

pub(super) type Point = (i32, i32);
/// The left, top, right and bottom edges.
type Rect = [i32; 4];

/// A generous estimate of a character's width.
const CHAR_WIDTH: i32 = 7;
const TEXT_HEIGHT: i32 = 12;
/// The distance between a label and the point that it describes.
const GAP: i32 = 5;

pub(super) fn width(text: &str) -> i32 {
    text.chars().count() as i32 * CHAR_WIDTH
}

/// Returns points on a line that are a few pixels apart.
pub(super) fn points_between(from: Point, to: Point) -> Vec<Point> {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let steps = (dx.abs().max(dy.abs()) / 4).clamp(1, 200);
    (0..=steps).map(|step| (from.0 + dx * step / steps, from.1 + dy * step / steps)).collect()
}

fn overlap(one: Rect, other: Rect) -> bool {
    one[0] <= other[2] && other[0] <= one[2] && one[1] <= other[3] && other[1] <= one[3]
}

pub(super) struct Labels {
    bounds: Rect,
    line_points: Vec<Point>,
    placed: Vec<Rect>,
}

impl Labels {
    pub fn new(bounds: Rect) -> Self {
        Self { bounds, line_points: Vec::new(), placed: Vec::new() }
    }

    pub fn avoid_line(&mut self, from: Point, to: Point) {
        self.line_points.extend(points_between(from, to));
    }

    /// Reserves the clearest spot beside one of some points, and returns its position and its `text-anchor`. It never
    /// covers another label, and covers a line only if it `is_required`.
    pub fn place(
        &mut self,
        text: &str,
        beside: &[Point],
        is_required: bool,
    ) -> Option<(Point, &'static str)> {
        let (width, mut best, mut fewest) = (width(text), None, if is_required { usize::MAX } else { 1 });
        for &(x, y) in beside {
            for top in [y - GAP - TEXT_HEIGHT, y + GAP] {
                for (left, x, anchor) in [(x - GAP - width, x - GAP, "end"), (x + GAP, x + GAP, "start")] {
                    let rect = [left, top, left + width, top + TEXT_HEIGHT];
                    let fits = (0..2).all(|axis| {
                        self.bounds[axis] <= rect[axis] && rect[axis + 2] <= self.bounds[axis + 2]
                    });
                    if !fits || self.placed.iter().any(|other| overlap(rect, *other)) {
                        continue;
                    }
                    let covered = self
                        .line_points
                        .iter()
                        .filter(|&&(x, y)| overlap(rect, [x - 1, y - 1, x + 1, y + 1]));
                    let covered = covered.take(fewest).count();
                    if covered < fewest {
                        (best, fewest) = (Some((rect, x, anchor)), covered);
                    }
                }
            }
        }
        let (rect, x, anchor) = best?;
        self.placed.push(rect);
        Some(((x, rect[3] - 2), anchor))
    }
}
