//! Fits marks onto the card: closes up the empty rows and columns, and enlarges the rest.

use super::marks::{Kind, Mark};
use crate::geometry::{Point, Rect, point};
use crate::shape::Shape;

/// The widest empty column and the tallest empty row that remain (px on the stage).
const MAX_COLUMN_GAP: f64 = 12.0;
const MAX_ROW_GAP: f64 = 7.0;
const MAX_ZOOM: f64 = 6.0;
/// Symbols up to this size (px on the stage) are enlarged more than the rest, but no further than the second size.
const SMALL_SYMBOL_SIZE: f64 = 16.0;
const MAX_BOOSTED_SIZE: f64 = 38.0;
const SYMBOL_BOOST: f64 = 1.4;
/// The least and the greatest diameter of a ring, relative to the height of the room for it.
const RING_DIAMETERS: (f64, f64) = (1.0, 1.8);

/// Maps one coordinate from the stage to the card.
pub(super) struct Axis {
    /// The empty intervals, as `(from, to, the length that is removed)`.
    gaps: Vec<(f64, f64, f64)>,
    start: f64,
    /// The length of the content, after the gaps have been closed up.
    pub length: f64,
    scale: f64,
    offset: f64,
}

impl Axis {
    /// Creates an axis on which no gap between the occupied intervals is longer than `max_gap`.
    pub(crate) fn new(mut occupied: Vec<(f64, f64)>, max_gap: f64) -> Self {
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
    pub(crate) fn fit(self, scale: f64, center: f64) -> Self {
        Self { scale, offset: center - self.length * scale / 2.0, ..self }
    }

    pub(crate) fn map(&self, at: f64) -> f64 {
        let lost =
            self.gaps.iter().map(|(from, to, loss)| loss * ((at - from) / (to - from)).clamp(0.0, 1.0));
        self.offset + (at - self.start - lost.sum::<f64>()) * self.scale
    }
}

/// Maps the stage to the card.
pub(super) struct Projection {
    x: Axis,
    y: Axis,
    symbol_boost: f64,
}

impl Projection {
    /// Creates a projection with which the marks fill `room`. One axis gets at most `max_stretch` times the other's scale.
    pub(crate) fn fitting(marks: &[Mark], room: Rect, max_stretch: f64) -> Self {
        let (mut columns, mut rows) = (Vec::new(), Vec::new());
        for Mark { bounds, kind, .. } in marks {
            let (column, row) = ((bounds.x, bounds.right()), (bounds.y, bounds.bottom()));
            match kind {
                Kind::Backdrop => {}
                Kind::Frame => {
                    columns.extend([(column.0, column.0), (column.1, column.1)]);
                    rows.extend([(row.0, row.0), (row.1, row.1)]);
                }
                // A marker's line runs across the rows, and must not keep the dropped ones open.
                Kind::Line if bounds.width < 1.0 => columns.push(column),
                _ => {
                    columns.push(column);
                    rows.push(row);
                }
            }
        }
        let (x, y) = (Axis::new(columns, MAX_COLUMN_GAP), Axis::new(rows, MAX_ROW_GAP));
        let (scale_x, scale_y) = (room.width / x.length.max(1.0), room.height / y.length.max(1.0));
        let limit = (scale_x.min(scale_y) * max_stretch).min(MAX_ZOOM);
        let (x, y) = (x.fit(scale_x.min(limit), room.center().x), y.fit(scale_y.min(limit), room.center().y));
        Self { x, y, symbol_boost: SYMBOL_BOOST }
    }

    /// Creates a projection that enlarges a ring beyond the top or the bottom of the card, as far as `focus` stays on it.
    pub(crate) fn of_ring(marks: &[Mark], focus: Option<Rect>, room: Rect) -> Self {
        let ring = marks.iter().map(|mark| mark.bounds).reduce(Rect::union).unwrap_or(room);
        let focus = focus.map_or(ring, |focus| focus.grow(6.0));
        let diameters = (ring.height / focus.height).max(RING_DIAMETERS.0).min(RING_DIAMETERS.1);
        let (zoom, reach) = (room.height * diameters / ring.height, ring.height / diameters / 2.0);
        let middle = focus.center().y.max(ring.y + reach).min(ring.bottom() - reach);
        let axis = |at: f64, center: f64| Axis::new(vec![(at, at)], 0.0).fit(zoom, center);
        Self {
            x: axis(ring.center().x, room.center().x),
            y: axis(middle, room.center().y),
            symbol_boost: 1.0,
        }
    }

    pub(crate) fn point(&self, at: Point) -> Point {
        point(self.x.map(at.x), self.y.map(at.y))
    }

    /// Returns the scale of whatever has to keep its proportions.
    pub(crate) fn zoom(&self) -> f64 {
        self.x.scale.min(self.y.scale)
    }

    pub(crate) fn symbol_zoom(&self, size: f64) -> f64 {
        let boost = if size <= SMALL_SYMBOL_SIZE { self.symbol_boost } else { 1.0 };
        (self.zoom() * boost).min(MAX_BOOSTED_SIZE / size).max(self.zoom())
    }

    /// Returns the marks as bold shapes on the card.
    pub(crate) fn apply(&self, marks: &[Mark]) -> Vec<Shape> {
        let figures = marks.iter().enumerate().filter(|(_, mark)| mark.kind != Kind::Label);
        let figures = figures.map(|(index, mark)| mark.strengthen(self, &marks[..index]));
        figures.chain(super::labels::draw(self, marks)).collect()
    }
}
