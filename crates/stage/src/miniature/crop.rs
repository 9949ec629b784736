//! Fits marks onto the card: closes up the empty rows and columns, and enlarges the rest.

use super::BOUNDS;
use super::marks::{Kind, Mark};
use crate::geometry::{Point, Rect, point};
use crate::shape::Shape;

/// The space that stays free at the card's edges.
const MARGIN: (f64, f64) = (28.0, 20.0);
/// The widest empty column and the tallest empty row that remain (px on the stage).
const MAX_GAP: (f64, f64) = (12.0, 7.0);
const MAX_ZOOM: f64 = 6.0;
/// How much more one axis may be enlarged than the other.
const MAX_STRETCH: f64 = 2.4;
/// A circle of this size (px on the stage) is a ring, which has to stay round.
const MIN_RING_SIZE: f64 = 60.0;

/// Maps one coordinate from the stage to the card.
pub(super) struct Axis {
    /// The empty intervals, each with the length that it loses.
    gaps: Vec<(f64, f64, f64)>,
    start: f64,
    /// The length of the content, after the gaps have been closed up.
    pub length: f64,
    scale: f64,
    offset: f64,
}

impl Axis {
    /// Creates an axis on which no gap between the occupied intervals is longer than `max_gap`.
    pub fn new(mut occupied: Vec<(f64, f64)>, max_gap: f64) -> Self {
        occupied.sort_by(|a, b| a.0.total_cmp(&b.0));
        let start = occupied.first().map_or(0.0, |first| first.0);
        let (mut gaps, mut end, mut lost) = (Vec::new(), start, 0.0);
        for (from, to) in occupied {
            if from - end > max_gap {
                gaps.push((end, from, from - end - max_gap));
                lost += from - end - max_gap;
            }
            end = end.max(to);
        }
        Self { gaps, start, length: end - start - lost, scale: 1.0, offset: 0.0 }
    }

    /// Scales the content, and puts its middle at `center`.
    pub fn fit(self, scale: f64, center: f64) -> Self {
        Self { scale, offset: center - self.length * scale / 2.0, ..self }
    }

    pub fn map(&self, at: f64) -> f64 {
        let lost = self.gaps.iter().map(|(from, to, loss)| loss * ((at - from) / (to - from)).clamp(0.0, 1.0));
        self.offset + (at - self.start - lost.sum::<f64>()) * self.scale
    }
}

/// Maps the stage to the card.
pub(super) struct Projection(Axis, Axis);

impl Projection {
    /// Creates a projection that only enlarges.
    pub fn enlarging(zoom: f64) -> Self {
        let axis = || Axis::new(Vec::new(), 0.0).fit(zoom, 0.0);
        Self(axis(), axis())
    }

    pub fn point(&self, at: Point) -> Point {
        point(self.0.map(at.x), self.1.map(at.y))
    }

    /// Returns the scale of symbols.
    pub fn zoom(&self) -> f64 {
        self.0.scale.min(self.1.scale)
    }

    pub fn apply(&self, marks: &[Mark]) -> Vec<Shape> {
        marks.iter().enumerate().map(|(index, mark)| mark.strengthen(self, &marks[..index])).collect()
    }
}

/// Returns the marks as bold shapes that fill the card.
pub(super) fn fill_card(marks: &[Mark]) -> Vec<Shape> {
    let is_rigid = marks.iter().any(|mark| mark.kind == Kind::Symbol && mark.bounds.width >= MIN_RING_SIZE);
    let (mut columns, mut rows) = (Vec::new(), Vec::new());
    for Mark { bounds, kind, .. } in marks.iter().filter(|mark| mark.kind != Kind::Backdrop) {
        columns.push((bounds.x, bounds.right()));
        // A marker's line runs across the rows, and must not keep the dropped ones open.
        if *kind != Kind::Line || bounds.width > 1.0 {
            rows.push((bounds.y, bounds.bottom()));
        }
    }
    let (max_gap, max_stretch) = if is_rigid { ((f64::MAX, f64::MAX), 1.0) } else { (MAX_GAP, MAX_STRETCH) };
    let (x, y) = (Axis::new(columns, max_gap.0), Axis::new(rows, max_gap.1));
    let room: Rect = BOUNDS.trim(MARGIN.0, MARGIN.1, MARGIN.0, MARGIN.1);
    let (scale_x, scale_y) = (room.width / x.length.max(1.0), room.height / y.length.max(1.0));
    let limit = (scale_x.min(scale_y) * max_stretch).min(MAX_ZOOM);
    Projection(x.fit(scale_x.min(limit), room.center().x), y.fit(scale_y.min(limit), room.center().y)).apply(marks)
}
