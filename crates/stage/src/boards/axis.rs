//! The shared axis of a board with tracks: its scale, its ticks, and the markers and brackets along it.

use netsplit_sim::scene::{AxisTick, Bracket, Marker, Tracks, count, decimal};
use netsplit_sim::time::SECOND;

use super::round_step;
use crate::geometry::{Rect, point, rect};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

const MIN_TICK_SPACING: f64 = 74.0;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Unit {
    Entries,
    Keys,
    Nanoseconds,
}

/// Maps positions on the axis to the screen.
#[derive(Clone, Copy)]
pub(super) struct Axis {
    pub from: u64,
    pub to: u64,
    pub unit: Unit,
    /// The area of the rows.
    pub plot: Rect,
}

impl Axis {
    pub(crate) fn x(&self, position: u64) -> f64 {
        self.plot.x + (position.clamp(self.from, self.to) - self.from) as f64 * self.unit_width()
    }

    /// Returns the width of one position.
    pub(crate) fn unit_width(&self) -> f64 {
        self.plot.width / (self.to - self.from).max(1) as f64
    }

    pub(crate) fn shows(&self, position: u64) -> bool {
        (self.from..=self.to).contains(&position)
    }

    /// Draws the axis in `strip`, below the rows. Labels that collide with others are skipped.
    pub(crate) fn draw_ticks(&self, painter: &mut Painter<'_>, tracks: &Tracks, strip: Rect) {
        let (font, stroke, y) = (regular(11.0), Color::LINE.stroke(1.0), strip.y + 2.0);
        painter.dimmed = false;
        painter.line(vec![point(self.plot.x, y), point(self.plot.right(), y)], stroke);
        let (name, label_y) = (painter.translate(&tracks.axis), strip.y + 12.0);
        if font.width(&name) + 16.0 <= self.plot.x - strip.x {
            painter.text_at_first_fit(
                strip,
                &[(point(strip.x, label_y), Align::Left)],
                font,
                Color::FAINT,
                &name,
            );
        }
        let ticks = if tracks.ticks.is_empty() { self.round_ticks() } else { tracks.ticks.clone() };
        // A system's own labels name entries, so they go below the middle of a cell.
        let names_cells = self.unit == Unit::Entries && !tracks.ticks.is_empty();
        let shift = if names_cells { self.unit_width() / 2.0 } else { 0.0 };
        for AxisTick { position, label } in ticks.iter().filter(|tick| self.shows(tick.position)) {
            let (x, label) = (self.x(*position) + shift, painter.translate(label));
            let places = [Align::Center, Align::Right].map(|align| (point(x, label_y), align));
            if let Some((area, _)) = painter.find_place(strip, &places, font, &label) {
                painter.line(vec![point(x, y), point(x, y + 3.0)], stroke);
                painter.text(area.center(), Align::Center, font, Color::FAINT, &label);
            }
        }
    }

    /// Returns ticks at round positions, for a system that has no labels of its own. A key space gets none.
    fn round_ticks(&self) -> Vec<AxisTick> {
        if self.unit == Unit::Keys {
            return Vec::new();
        }
        let step = round_step(MIN_TICK_SPACING / self.unit_width());
        let label = |position: u64| match self.unit {
            Unit::Nanoseconds => {
                let digits = 9 - step.min(SECOND).ilog10();
                format!("{} s", decimal(position as f64 / SECOND as f64, digits))
            }
            Unit::Entries | Unit::Keys => count(position),
        };
        let positions = (self.from.div_ceil(step)..=self.to / step).map(|index| index * step);
        positions.map(|position| AxisTick { position, label: label(position) }).collect()
    }

    /// Draws a marker. Its label goes into the strip above the rows, or else into the one below.
    pub(crate) fn draw_marker(&self, painter: &mut Painter<'_>, marker: &Marker, above: Rect, below: Rect) {
        painter.dimmed = false;
        let is_neutral = marker.hue == 0;
        let normal = if marker.has_line { Color::INK } else { Color::MUTED };
        let color =
            if is_neutral { tone_color(marker.tone, normal) } else { painter.color(marker.hue, marker.tone) };
        let (x, y) = (self.x(marker.at), above.y + 7.0);
        if marker.has_line {
            let ends = vec![point(x, above.y.min(self.plot.y)), point(x, self.plot.bottom() + 2.0)];
            painter.line(ends, color.stroke(1.8));
        } else {
            painter.arrowhead(point(x, self.plot.y - 9.0), point(x, self.plot.y - 1.0), 8.0, color);
        }
        let font = if marker.has_line { bold(11.5) } else { regular(11.5) };
        let places = [y, below.y + 12.0]
            .map(|y| [(point(x + 7.0, y), Align::Left), (point(x - 7.0, y), Align::Right)]);
        let label = painter.translate(&marker.label);
        let label = painter.text_at_first_fit(above.union(below), places.as_flattened(), font, color, &label);
        let top = rect(x - 4.0, self.plot.y - 10.0, 8.0, 10.0);
        let bounds = label.filter(|label| label.y < self.plot.y).map_or(top, |label| label.union(top));
        painter.anchor(&marker.id, bounds);
    }

    pub(crate) fn draw_bracket(&self, painter: &mut Painter<'_>, bracket: &Bracket, above: Rect) {
        let (left, right, y) = (self.x(bracket.from) + 1.0, self.x(bracket.to) - 1.0, self.plot.y - 5.0);
        painter.focus(painter.is_subject(&bracket.id));
        let stroke = tone_color(bracket.note.tone, Color::STRONG_LINE).stroke(1.5);
        painter
            .line(vec![point(left, y + 4.0), point(left, y), point(right, y), point(right, y + 4.0)], stroke);
        let at = |x: f64| point(x, above.y + 7.0);
        let places =
            [(at((left + right) / 2.0), Align::Center), (at(left), Align::Left), (at(right), Align::Right)];
        let (color, text) =
            (tone_color(bracket.note.tone, Color::MUTED), painter.translate(&bracket.note.text));
        let line = rect(left, y, right - left, 4.0);
        let label = painter.text_at_first_fit(above, &places, regular(11.5), color, &text);
        painter.anchor(&bracket.id, label.map_or(line, |label| label.union(line)));
    }
}
