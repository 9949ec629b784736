//! The small symbols that the map, the boards and the legend share.

use netsplit_sim::declare::{MessageKind, Shape as MessageShape};
use netsplit_sim::scene::{Chip, Fill, Note, Tone};

use crate::geometry::{Point, Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::shape::{Color, Figure};

/// The corners of a crown of width 23, as offsets from its center.
const CROWN: [(f64, f64); 7] =
    [(-10.0, 6.0), (-11.5, -6.0), (-5.0, -1.2), (0.0, -8.0), (5.0, -1.2), (11.5, -6.0), (10.0, 6.0)];
const HATCH_SPACING: f64 = 7.0;
/// The horizontal space that a tone's icon takes before a text.
pub(crate) const ICON_WIDTH: f64 = 16.0;
const CHIP_PADDING: f64 = 6.0;
const CHIP_DETAIL_FONT: Font = regular(11.0);

fn offsets(center: Point, scale: f64, corners: &[(f64, f64)]) -> Vec<Point> {
    corners.iter().map(|(dx, dy)| center.offset(dx * scale, dy * scale)).collect()
}

/// Returns the color for text on a cell with this color and fill.
pub(crate) fn text_color(color: Color, fill: Fill) -> Color {
    match fill {
        Fill::Solid => color.contrast(),
        Fill::Missing => Color::FAINT,
        Fill::Lost => Color::BAD,
        _ => Color::INK,
    }
}

impl Painter<'_> {
    pub(crate) fn cross(&mut self, center: Point, half: f64, color: Color) {
        let strokes = [-1.0, 1.0].map(|side| offsets(center, half, &[(-1.0, side), (1.0, -side)]));
        self.draw(Figure::Paths(strokes.into()), None, Some(color.stroke(1.6)));
    }

    pub(crate) fn crown(&mut self, center: Point, scale: f64, color: Color, is_hollow: bool) {
        let fill = if is_hollow { Color::STAGE } else { color };
        self.polygon(offsets(center, scale, &CROWN), Some(fill.into()), Some(color.stroke(1.3)));
    }

    /// Draws the symbol of a partition, which is 16 px wide at a `scale` of 1.
    pub(crate) fn zigzag_symbol(&mut self, center: Point, scale: f64) {
        let corner = |index: i32| {
            center.offset(f64::from(index - 2) * 4.0 * scale, (3.5 - f64::from(index % 2) * 7.0) * scale)
        };
        self.line((0..5).map(corner).collect(), Color::BAD.stroke(1.8 * scale));
    }

    pub(crate) fn pause_bars(&mut self, center: Point, half: f64, color: Color) {
        let bars =
            [-0.55, 0.55].map(|side| Rect::around(center.offset(side * half, 0.0), half * 0.6, half * 2.0));
        self.draw(Figure::Rects { rects: bars.into(), radius: 0.5 }, Some(color.into()), None);
    }

    pub(crate) fn arrowhead(&mut self, from: Point, tip: Point, size: f64, color: Color) {
        let direction = from.direction(tip);
        let corners =
            vec![tip, tip.step(direction, -size, size * 0.5), tip.step(direction, -size, size * -0.5)];
        self.polygon(corners, Some(color.into()), None);
    }

    /// Draws a polyline that ends in an arrowhead.
    pub(crate) fn arrow(&mut self, mut points: Vec<Point>, width: f64, color: Color) {
        let [.., before, tip] = points[..] else { return };
        let size = 4.0 + width * 2.0;
        let last = points.len() - 1;
        points[last] = tip.step(before.direction(tip), -(size * 0.8).min(before.distance(tip)), 0.0);
        self.line(points, color.stroke(width));
        self.arrowhead(before, tip, size, color);
    }

    /// Draws a tone's icon, which is about 11 px wide.
    pub(crate) fn tone_icon(&mut self, center: Point, tone: Tone) {
        let color = tone_color(tone, Color::MUTED);
        let stroke = color.stroke(1.4);
        match tone {
            Tone::Good => self.line(offsets(center, 1.0, &[(-4.5, 0.0), (-1.5, 3.2), (4.5, -3.6)]), stroke),
            Tone::Waiting => {
                self.circle(center, 5.2, None, Some(stroke));
                self.line(offsets(center, 1.0, &[(0.0, -3.0), (0.0, 0.3), (2.4, 1.5)]), stroke);
            }
            Tone::Warning => {
                let triangle = offsets(center, 1.0, &[(0.0, -5.2), (5.6, 4.6), (-5.6, 4.6)]);
                self.polygon(triangle, None, Some(stroke));
                self.line(offsets(center, 1.0, &[(0.0, -1.2), (0.0, 2.4)]), stroke);
            }
            Tone::Bad => self.cross(center, 3.8, color),
            _ => {}
        }
    }

    /// Draws a translated note after its tone's icon, starting at `at`. Returns the area that it covers.
    pub(crate) fn note(&mut self, at: Point, width: f64, font: Font, note: &Note) -> Rect {
        let indent = if note.tone == Tone::Normal || width < ICON_WIDTH { 0.0 } else { ICON_WIDTH };
        let icon = rect(at.x, at.y - 6.0, indent, 12.0);
        if indent > 0.0 {
            self.tone_icon(at.offset(5.5, 0.0), note.tone);
            self.taken.push(icon);
        }
        let color = if is_alarming(note.tone) { tone_color(note.tone, Color::MUTED) } else { Color::MUTED };
        let text = self.fitted(at.offset(indent, 0.0), Align::Left, width - indent, font, color, &note.text);
        text.map_or(icon, |text| text.union(icon))
    }

    /// Covers a rectangle, or the circle inside it, with diagonal lines.
    pub(crate) fn hatch(&mut self, area: Rect, is_round: bool, color: Color) {
        let (center, reach) = (area.center(), area.width + area.height);
        let diagonal = point(0.0, 0.0).direction(point(1.0, -1.0));
        let count = (reach / 2.0 / HATCH_SPACING) as i32 + 1;
        let line = |index: i32| {
            let across = f64::from(index) * HATCH_SPACING * 0.75;
            let squared_half =
                if is_round { area.width * area.width / 4.0 - across * across } else { reach * reach };
            let half = netsplit_sim::math::sqrt(squared_half.max(0.0));
            area.clip(center.step(diagonal, -half, across), center.step(diagonal, half, across))
                .filter(|_| half > 0.0)
                .map(Vec::from)
        };
        let lines = (-count..=count).filter_map(line).collect();
        self.draw(Figure::Paths(lines), None, Some(color.stroke(1.0).faded(0.4)));
        self.hatched.push(area);
    }

    /// Fills rectangles in one style, and returns the color for text on them.
    pub(crate) fn cells(&mut self, cells: Vec<Rect>, color: Color, fill: Fill) -> Color {
        let side = cells.iter().map(|cell| cell.width.min(cell.height)).fold(0.0, f64::max);
        let figure = Figure::Rects { rects: cells.clone(), radius: (side / 4.0).min(4.0) };
        match fill {
            Fill::Tinted => self.draw(figure, Some(color.at(0.18)), Some(color.stroke(1.0))),
            Fill::Faded => self.draw(figure, Some(color.at(0.3)), None),
            Fill::Pending => self.draw(figure, None, Some(color.stroke(1.2).dashed())),
            Fill::Partial(percent) => {
                let done =
                    |cell: &Rect| Rect { width: cell.width * f64::from(percent.min(100)) / 100.0, ..*cell };
                self.draw(
                    Figure::Rects { rects: cells.iter().map(done).collect(), radius: 2.0 },
                    Some(color.at(0.4)),
                    None,
                );
                self.draw(figure, None, Some(color.stroke(1.2).dashed()));
            }
            Fill::Hatched => {
                cells.iter().for_each(|cell| self.hatch(*cell, false, color));
                self.draw(figure, None, Some(color.stroke(1.0)));
            }
            Fill::Missing => self.draw(figure, None, Some(Color::LINE.stroke(1.0))),
            Fill::Lost => self.draw(figure, Some(Color::BAD.at(0.1)), Some(Color::BAD.stroke(1.0))),
            _ => self.draw(figure, Some(color.into()), None),
        }
        text_color(color, fill)
    }

    /// Draws translated text on a cell that [`Self::cells`] has filled.
    pub(crate) fn cell_text(&mut self, at: Point, font: Font, color: Color, fill: Fill, text: &str) {
        // A dimmed solid fill is halfway between its color and the background, where only ink is readable.
        let on_dimmed_solid = self.dimmed && fill == Fill::Solid;
        let dimmed = self.dimmed;
        self.dimmed &= !on_dimmed_solid;
        self.text(at, Align::Center, font, if on_dimmed_solid { Color::INK } else { color }, text);
        self.dimmed = dimmed;
    }

    /// Returns the width that a chip needs for its label and its detail.
    pub(crate) fn chip_width(&self, chip: &Chip, font: Font) -> f64 {
        let detail = CHIP_DETAIL_FONT.width(&self.translate(&chip.detail));
        font.width(&self.translate(&chip.label))
            + CHIP_PADDING * if detail > 0.0 { 3.0 } else { 2.0 }
            + detail
    }

    /// Draws a chip. Its detail goes beside the label, below it, or nowhere, depending on the space.
    pub(crate) fn chip(&mut self, area: Rect, font: Font, chip: &Chip) {
        let (label, detail) = (self.translate(&chip.label), self.translate(&chip.detail));
        let color = self.cells(vec![area], self.color(chip.hue, chip.tone), chip.fill);
        let is_on_background = color == Color::INK && !matches!(chip.fill, Fill::Partial(_));
        let detail_color = if is_on_background { Color::MUTED } else { color };
        let (center, room) = (area.center(), area.width - 3.0);
        let smallest = bold(11.0);
        let font = if font.width(&label) <= room && font.size + 2.0 <= area.height { font } else { smallest };
        let fitting_label = font.shorten(&label, room).filter(|_| area.height >= smallest.size);
        let (label_width, detail_width) = (font.width(&label), CHIP_DETAIL_FONT.width(&detail));
        let has_detail = fitting_label == Some(&label) && !detail.is_empty();
        if fitting_label.unwrap_or_default() != label {
            self.omitted.push(label.clone());
        }
        let can_stack = detail_width <= room && area.height >= font.size + 18.0;
        // The letters of a text all have their detail below them, however narrow they are.
        let is_letter = label.chars().count() == 1 && area.height > area.width * 0.8;
        if has_detail && !is_letter && label_width + detail_width + CHIP_PADDING * 2.0 <= area.width {
            let left = center.x - (label_width + CHIP_PADDING + detail_width) / 2.0;
            self.cell_text(point(left + label_width / 2.0, center.y), font, color, chip.fill, &label);
            let at = point(left + label_width + CHIP_PADDING + detail_width / 2.0, center.y);
            self.cell_text(at, CHIP_DETAIL_FONT, detail_color, chip.fill, &detail);
        } else if has_detail && can_stack {
            self.cell_text(center.offset(0.0, -7.0), font, color, chip.fill, &label);
            let at = center.offset(0.0, font.size / 2.0 + 1.0);
            self.cell_text(at, CHIP_DETAIL_FONT, detail_color, chip.fill, &detail);
        } else if let Some(text) = fitting_label {
            self.cell_text(center, font, color, chip.fill, text);
        } else if chip.fill == Fill::Lost {
            self.cross(center, (area.height.min(area.width) * 0.2).min(4.5), Color::BAD);
        } else if chip.fill != Fill::Solid && area.height.min(area.width) >= 12.0 {
            self.tone_icon(center, chip.tone);
        }
        self.taken.push(area);
        self.anchor(&chip.id, area);
    }

    /// Draws a chip whose warning or bad tone is a ring around it, unless the chip is solid.
    pub(crate) fn ringed_chip(&mut self, area: Rect, font: Font, chip: &Chip) {
        if chip.fill == Fill::Solid || !is_alarming(chip.tone) {
            return self.chip(area, font, chip);
        }
        self.chip(area, font, &chip.clone().tone(Tone::Normal));
        let margin = (area.width.min(area.height) * 0.1 - 0.5).clamp(0.0, 2.0);
        self.outline(area.grow(margin), 3.0 + margin, self.color(0, chip.tone).stroke(1.7));
    }

    /// Draws the symbol for a kind of message.
    pub(crate) fn message(&mut self, center: Point, kind: &MessageKind) {
        let color = Color::of_message(kind.role);
        let is_hollow = matches!(
            kind.shape,
            MessageShape::HollowSquare
                | MessageShape::TickSquare
                | MessageShape::HollowTriangle
                | MessageShape::HollowCircle
        );
        let (fill, stroke) =
            (Some(if is_hollow { Color::STAGE } else { color }.into()), Some(color.stroke(1.5)));
        let corners =
            |count: u32| (0..count).map(|i| center.orbit(6.0, f64::from(i) / f64::from(count))).collect();
        match kind.shape {
            MessageShape::Circle | MessageShape::HollowCircle => self.circle(center, 5.0, fill, stroke),
            MessageShape::Triangle | MessageShape::HollowTriangle => self.polygon(corners(3), fill, stroke),
            MessageShape::Diamond => self.polygon(corners(4), fill, stroke),
            MessageShape::Hexagon => self.polygon(corners(6), fill, stroke),
            MessageShape::Pill => self.fill(Rect::around(center, 16.0, 8.0), 4.0, color),
            MessageShape::Square | MessageShape::HollowSquare | MessageShape::TickSquare => {
                self.draw(
                    Figure::Rects { rects: vec![Rect::around(center, 9.0, 9.0)], radius: 1.5 },
                    fill,
                    stroke,
                );
            }
        }
        if kind.shape == MessageShape::TickSquare {
            self.line(offsets(center, 0.55, &[(-4.5, 0.0), (-1.5, 3.2), (4.5, -3.6)]), color.stroke(1.3));
        }
    }
}
