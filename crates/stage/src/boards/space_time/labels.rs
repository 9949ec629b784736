//! Places each label near its element, where it covers no text or symbol and crosses the fewest lines.

use super::plot::Plot;
use crate::geometry::{Point, Rect, point};
use crate::metrics::{Font, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// The directions from an element in which a label may lie, best first. The preferred side is at y = 1.
const DIRECTIONS: [(f64, f64); 12] = [
    (0.0, 1.0),
    (0.0, -1.0),
    (-0.6, 1.0),
    (0.6, 1.0),
    (-0.6, -1.0),
    (0.6, -1.0),
    (-1.0, 1.0),
    (1.0, 1.0),
    (-1.0, -1.0),
    (1.0, -1.0),
    (-1.0, 0.0),
    (1.0, 0.0),
];
/// The cost of lying on a line. Each step down the list of directions costs 1.
const CROSSING_COST: usize = 14;
const CLEARANCE: f64 = 4.0;
const BUBBLE_PADDING: f64 = 5.0;

/// A translated label that has no place yet.
pub(super) struct Label {
    pub text: String,
    pub detail: String,
    pub color: Color,
    /// The points that it may be next to, best first.
    pub places: Vec<Point>,
    pub radius: f64,
    pub prefers_below: bool,
    pub is_bold: bool,
    pub is_bubble: bool,
    pub is_subject: bool,
    pub is_dimmed: bool,
}

impl Label {
    /// Creates the label of the element that was drawn last.
    pub(crate) fn new(
        painter: &Painter<'_>,
        id: &str,
        text: &str,
        color: Color,
        places: Vec<Point>,
        radius: f64,
    ) -> Self {
        Self {
            text: painter.translate(text),
            detail: String::new(),
            color,
            places,
            radius,
            prefers_below: false,
            is_bold: true,
            is_bubble: false,
            is_subject: painter.is_subject(id),
            is_dimmed: painter.dimmed,
        }
    }

    fn fonts(&self, plot: &Plot<'_>) -> (Font, Font) {
        (Font { size: plot.font_size, bold: self.is_bold }, regular((plot.font_size - 1.5).max(11.0)))
    }

    fn padding(&self) -> f64 {
        if self.is_bubble { BUBBLE_PADDING } else { 0.0 }
    }

    fn size(&self, plot: &Plot<'_>) -> (f64, f64) {
        let (font, detail_font) = self.fonts(plot);
        let width = font.width(&self.text).max(detail_font.width(&self.detail));
        let height = font.size + if self.detail.is_empty() { 0.0 } else { detail_font.size + 3.0 };
        (width + self.padding() * 2.0, height + self.padding() * 2.0)
    }

    fn find_area(&self, painter: &Painter<'_>, plot: &Plot<'_>, lines: &[Vec<Point>]) -> Option<Rect> {
        let (width, height) = self.size(plot);
        let (gap, side) = (self.radius + CLEARANCE, if self.prefers_below { 1.0 } else { -1.0 });
        let (mut best, mut best_cost) = (None, usize::MAX);
        for (place_rank, place) in self.places.iter().enumerate() {
            for (rank, (dx, dy)) in DIRECTIONS.into_iter().enumerate() {
                let center = place.offset(dx * (width / 2.0 + CLEARANCE), dy * side * (height / 2.0 + gap));
                let area = Rect::around(center, width, height);
                let cost = rank + place_rank * 3;
                if cost >= best_cost
                    || !plot.area.grow(CLEARANCE).encloses(area)
                    || !painter.is_free(area.inset(-3.0, -1.0))
                {
                    continue;
                }
                let segments = lines.iter().flat_map(|line| line.windows(2));
                let arrows = segments.filter(|ends| area.grow(1.5).is_crossed_by(ends[0], ends[1])).count();
                let lanes = (0..plot.diagram.lanes.len())
                    .filter(|lane| area.contains(point(center.x, plot.y(*lane))));
                let cost = cost + (arrows + lanes.count()) * CROSSING_COST;
                if cost < best_cost {
                    (best, best_cost) = (Some(area), cost);
                }
            }
        }
        best
    }

    fn draw(&self, painter: &mut Painter<'_>, plot: &Plot<'_>, area: Rect) {
        painter.dimmed = self.is_dimmed;
        let (font, detail_font) = self.fonts(plot);
        let (mut color, mut detail_color) = (self.color, Color::MUTED);
        if self.is_bubble {
            let base = area.inset(8.0, 0.0).nearest(self.places[0]);
            let tip = base.step(base.direction(self.places[0]), CLEARANCE, 0.0);
            painter.arrowhead(base, tip, 10.0, Color::INK);
            painter.fill(area, 5.0, Color::INK);
            (color, detail_color) = (Color::INVERSE, Color::INVERSE);
        }
        let (inner, x) = (area.grow(-self.padding()), area.center().x);
        painter.text(point(x, inner.y + font.size / 2.0), Align::Center, font, color, &self.text);
        let at = point(x, inner.bottom() - detail_font.size / 2.0);
        painter.text(at, Align::Center, detail_font, detail_color, &self.detail);
        painter.taken.push(area);
    }
}

/// Draws the labels that fit: the selected one, those in the spotlight, and then the others from last to first.
pub(super) fn draw(painter: &mut Painter<'_>, plot: &Plot<'_>, mut labels: Vec<Label>, lines: &[Vec<Point>]) {
    let (first_shape, mut bubbles) = (painter.shapes.len(), Vec::new());
    labels.retain(|label| !label.text.is_empty());
    netsplit_sim::small::sort_by_key(&mut labels, |label| {
        netsplit_sim::small::sort_key([label.is_bubble.into(), label.is_subject.into()])
    });
    while let Some(mut label) = labels.pop() {
        match label.find_area(painter, plot, lines) {
            Some(area) => {
                label.draw(painter, plot, area);
                if label.is_bubble {
                    bubbles.push(area);
                }
            }
            None if label.detail.is_empty() => painter.omitted.push(label.text),
            // The label gets another try without its detail.
            None => {
                painter.omitted.push(std::mem::take(&mut label.detail));
                labels.push(label);
            }
        }
    }
    painter.back_crossed_text(first_shape, lines, &bubbles);
}
