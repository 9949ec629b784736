//! Finds room for a chart's labels among its lines and its other labels.

use crate::drawing::Drawing;
use crate::geometry::{Point, Rect, rect};
use crate::metrics::Font;
use crate::shape::{Align, Color};

/// The distance between a label and the point that it describes.
const GAP: f64 = 5.0;
/// Places that cover more line segments than this are all equally bad.
const MAX_CROSSINGS: usize = 4;

/// The room inside a chart that labels compete for.
#[derive(Clone, Debug)]
pub struct Labels {
    bounds: Rect,
    background: Color,
    segments: Vec<[Point; 2]>,
    taken: Vec<Rect>,
}

impl Labels {
    /// Starts with an empty area, which has this `background`.
    pub fn new(bounds: Rect, background: Color) -> Self {
        Self { bounds, background, segments: Vec::new(), taken: Vec::new() }
    }

    /// Keeps later labels off these polylines.
    pub fn avoid(&mut self, lines: &[Vec<Point>]) {
        self.segments.extend(lines.iter().flat_map(|line| line.windows(2)).map(|ends| [ends[0], ends[1]]));
    }

    /// Draws a label at the clearest place beside one of the `points`, of which earlier ones are preferred. It never covers
    /// another label, and covers a line only if it `is_required`.
    pub fn draw(
        &mut self,
        drawing: &mut Drawing,
        points: &[Point],
        (font, color): (Font, Color),
        text: &str,
        is_required: bool,
    ) {
        let (width, height) = (font.width(text), font.size);
        let around = |at: &Point| {
            let (left, right, above, below) =
                (at.x - GAP - width, at.x + GAP, at.y - GAP - height, at.y + GAP);
            [(left, above), (right, above), (left, below), (right, below)]
                .map(|(x, y)| rect(x, y, width, height))
        };
        let is_free = |place: &Rect| {
            self.bounds.encloses(*place) && self.taken.iter().all(|other| !other.overlaps(place.grow(2.0)))
        };
        let (mut best, mut fewest) = (None, if is_required { MAX_CROSSINGS + 1 } else { 1 });
        for place in points.iter().flat_map(around).filter(is_free) {
            let crossing =
                self.segments.iter().filter(|[from, to]| place.grow(2.0).is_crossed_by(*from, *to));
            let crossings = crossing.take(fewest.min(MAX_CROSSINGS)).count();
            if crossings < fewest {
                (best, fewest) = (Some(place), crossings);
            }
        }
        if let Some(place) = best {
            drawing.boxes(&[place.grow(1.0)], 2.0, Some(self.background.at(0.8)), None);
            drawing.text(place.center(), Align::Center, font, color, text);
            self.taken.push(place);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::point;
    use crate::metrics::regular;

    #[test]
    fn labels_avoid_lines_and_each_other() {
        let (mut labels, mut drawing) =
            (Labels::new(rect(0.0, 0.0, 100.0, 100.0), Color::STAGE), Drawing::default());
        labels.avoid(&[vec![point(0.0, 40.0), point(100.0, 40.0)]]);
        for is_required in [false, false, true] {
            labels.draw(&mut drawing, &[point(100.0, 50.0)], (regular(10.0), Color::INK), "p99", is_required);
        }
        assert_eq!(Vec::from_iter(labels.taken.iter().map(|place| place.y)), [55.0, 35.0]);
    }
}
