//! Draws each lane's *trailer*: its chips, its note and its buttons.

use netsplit_sim::scene::space_time::{Button, Lane};
use netsplit_sim::scene::{Chip, SpaceTime, Tone};

use super::plot::Plot;
use super::{LINE_HEIGHT, spare_height};
use crate::boards::headers;
use crate::geometry::{Point, Rect, point, rect};
use crate::glyphs::ICON_WIDTH;
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter};
use crate::picture::Target;
use crate::shape::Color;

const FONT: Font = regular(12.0);
const CHIP_FONT: Font = bold(11.5);
const CHIP_ROW_HEIGHT: f64 = 23.0;
const BUTTON_ROW_HEIGHT: f64 = 30.0;
const GAP: f64 = 4.0;
/// The distance from the plot.
const MARGIN: f64 = 12.0;
/// The column's width is a multiple of this, so that it rarely changes.
const WIDTH_STEP: f64 = 55.0;

enum Piece<'a> {
    /// A caption, and the latest chips that fit after it.
    Chips(String, &'a [Chip]),
    NoteLine {
        text: String,
        is_first: bool,
    },
    Button {
        label: String,
        index: usize,
    },
}

/// A trailer's pieces, which are placed like words in a paragraph.
#[derive(Default)]
struct Flow<'a> {
    pieces: Vec<(Rect, Piece<'a>)>,
    width: f64,
    height: f64,
}

fn chip_width(painter: &Painter<'_>, chip: &Chip) -> f64 {
    CHIP_FONT.width(&painter.translate(&chip.label)).max(8.0) + 12.0
}

fn note_indent(lane: &Lane) -> f64 {
    if lane.note.tone == Tone::Normal { 0.0 } else { ICON_WIDTH }
}

impl<'a> Flow<'a> {
    fn new(painter: &Painter<'_>, lane: &'a Lane, width: f64) -> Self {
        let mut flow = Self { width, ..Self::default() };
        for chips in lane.chips.chunk_by(|a, b| a.detail == b.detail) {
            flow.add_chips(painter, chips);
        }
        let note = painter.translate(&lane.note.text);
        if !lane.note.text.is_empty() {
            for (index, line) in FONT.wrap(&note, width - note_indent(lane)).into_iter().enumerate() {
                flow.add(width, LINE_HEIGHT - 1.0, Piece::NoteLine { text: line, is_first: index == 0 });
            }
        }
        if painter.is_editable {
            for (index, button) in lane.buttons.iter().enumerate() {
                let label = painter.translate(&button.label);
                flow.add(FONT.width(&label) + 16.0, BUTTON_ROW_HEIGHT, Piece::Button { label, index });
            }
        }
        flow
    }

    /// Replaces the buttons' labels with "→B" for those that only name another lane, and "+" for the only other one.
    fn abbreviate_buttons(&mut self, painter: &Painter<'_>, diagram: &SpaceTime, lane: &Lane) {
        let receiver = |button: &Button| {
            let [(_, name)] = &button.params[..] else { return None };
            let node = painter.snapshot.actors.iter().find(|actor| actor.name == *name)?.id;
            let lane = diagram.lanes.iter().find(|lane| lane.header.node == Some(node))?;
            Some(format!("→{}", headers::name(painter.snapshot, &lane.header, false)))
        };
        let labels: Vec<_> = lane.buttons.iter().map(receiver).collect();
        if !painter.is_editable
            || labels.len() < 2
            || labels.iter().filter(|label| label.is_none()).count() > 1
        {
            return;
        }
        self.pieces.truncate(self.pieces.len() - labels.len());
        self.height = self.pieces.last().map_or(0.0, |(area, _)| area.bottom());
        for (index, label) in labels.into_iter().enumerate() {
            let label = label.unwrap_or_else(|| "+".to_owned());
            self.add(FONT.width(&label).max(20.0) + 8.0, BUTTON_ROW_HEIGHT, Piece::Button { label, index });
        }
    }

    fn add_chips(&mut self, painter: &Painter<'_>, chips: &'a [Chip]) {
        let name = painter.translate(&chips[0].detail);
        for skipped in 0..=chips.len() {
            let caption = if skipped == 0 { name.clone() } else { format!("{name} +{skipped}") };
            let widths = chips[skipped..].iter().map(|chip| chip_width(painter, chip) + GAP);
            let width = FONT.width(&caption) + GAP + widths.sum::<f64>();
            if width <= self.width {
                return self.add(width, CHIP_ROW_HEIGHT, Piece::Chips(caption, &chips[skipped..]));
            }
        }
    }

    /// Continues the last row if it has the same height and enough room, and otherwise starts a new one.
    fn add(&mut self, width: f64, height: f64, piece: Piece<'a>) {
        let last = self.pieces.last().map(|(area, _)| *area);
        let last = last
            .filter(|last| (last.height - height).abs() < 1.0 && last.right() + GAP + width <= self.width);
        let (x, y) = last.map_or((0.0, self.height), |last| (last.right() + GAP, last.y));
        self.pieces.push((rect(x, y, width.min(self.width), height), piece));
        self.height = y + height;
    }

    /// Draws the pieces that fit into `cell`, centered vertically.
    fn draw(&self, painter: &mut Painter<'_>, (index, lane): (usize, &Lane), cell: Rect) {
        let top = cell.y + (cell.height - self.height).max(0.0) / 2.0;
        for (area, piece) in &self.pieces {
            let area = Rect { x: cell.x + area.x, y: top + area.y, ..*area };
            let start = point(area.x, area.center().y);
            match piece {
                Piece::Chips(text, _) | Piece::NoteLine { text, .. } | Piece::Button { label: text, .. }
                    if !cell.encloses(area) =>
                {
                    painter.omitted.push(text.clone());
                }
                Piece::Chips(caption, chips) => draw_chips(painter, start, caption, chips),
                Piece::NoteLine { text, is_first } => draw_note_line(painter, lane, area, text, *is_first),
                Piece::Button { label, index: button } => {
                    painter.panel(area.inset(0.0, 2.0), 6.0, Color::RAISED, Color::STRONG_LINE.stroke(1.0));
                    painter.fitted(area.center(), Align::Center, area.width, FONT, Color::INK, label);
                    painter.taken.push(area);
                    let name = painter.translate(&lane.buttons[*button].description);
                    let id = format!("button-{index}-{button}");
                    painter.targets.push(Target { id, name, area, button: Some((index, *button)) });
                }
            }
        }
    }
}

fn draw_chips(painter: &mut Painter<'_>, start: Point, caption: &str, chips: &[Chip]) {
    let mut x = painter.text(start, Align::Left, FONT, Color::MUTED, caption).right() + GAP;
    for chip in chips {
        let area = rect(x, start.y - 9.5, chip_width(painter, chip), 19.0);
        painter.chip(area, CHIP_FONT, &chip.clone().detail(""));
        x = area.right() + GAP;
    }
}

fn draw_note_line(painter: &mut Painter<'_>, lane: &Lane, area: Rect, text: &str, is_first: bool) {
    let (indent, y) = (note_indent(lane), area.center().y);
    if is_first {
        painter.tone_icon(point(area.x + 5.5, y), lane.note.tone);
    }
    let has_hue = lane.hue > 0 && lane.note.tone == Tone::Normal;
    let color = if has_hue { painter.color(lane.hue, Tone::Normal) } else { Color::INK };
    let bounds =
        painter.fitted(point(area.x + indent, y), Align::Left, area.width - indent, FONT, color, text);
    let covered = Rect { width: indent + bounds.map_or(0.0, |bounds| bounds.width), ..area };
    painter.taken.push(covered);
    painter.anchor(&lane.header.id, covered);
}

/// Returns the width of the trailers' column beside the plot, or 0 if there are none.
pub(super) fn width(painter: &Painter<'_>, diagram: &SpaceTime, area: Rect) -> f64 {
    let mut natural = CHIP_FONT.width(&painter.translate(&diagram.trailer));
    for lane in &diagram.lanes {
        let note = FONT.width(&painter.translate(&lane.note.text)) + note_indent(lane);
        let chips = if lane.chips.is_empty() { 0.0 } else { 4.0 * WIDTH_STEP };
        let buttons = if painter.is_editable && !lane.buttons.is_empty() { 2.0 * WIDTH_STEP } else { 0.0 };
        natural = natural.max(note).max(chips).max(buttons);
    }
    if natural <= 0.0 {
        return 0.0;
    }
    let pitch = Plot::new(painter, diagram, area).pitch();
    let fits = |width| diagram.lanes.iter().all(|lane| Flow::new(painter, lane, width).height <= pitch);
    let (mut width, max_width) =
        ((natural.min(area.width * 0.2) / WIDTH_STEP).ceil() * WIDTH_STEP, area.width * 0.33);
    while width < max_width && !fits(width) {
        width += WIDTH_STEP;
    }
    width.min(max_width) + MARGIN
}

pub(super) fn draw_beside(painter: &mut Painter<'_>, plot: &Plot<'_>, right: f64) {
    let (x, heading) = (plot.area.right() + MARGIN, painter.translate(&plot.diagram.trailer));
    painter.fitted(point(x, plot.heading_y()), Align::Left, right - x, CHIP_FONT, Color::MUTED, &heading);
    for (index, lane) in plot.diagram.lanes.iter().enumerate() {
        let cell = rect(x, plot.y(index) - plot.pitch() / 2.0, right - x, plot.pitch());
        let mut flow = Flow::new(painter, lane, cell.width);
        if flow.height > cell.height {
            flow.abbreviate_buttons(painter, plot.diagram, lane);
        }
        flow.draw(painter, (index, lane), cell);
    }
}

/// Lists the trailers at the bottom of `area`, each after its lane's name. Returns whether there was room.
pub(super) fn draw_below(painter: &mut Painter<'_>, diagram: &SpaceTime, area: &mut Rect) -> bool {
    let snapshot = painter.snapshot;
    let name = |lane: &Lane| headers::name(snapshot, &lane.header, false);
    let indent = diagram.lanes.iter().map(|lane| CHIP_FONT.width(&name(lane))).fold(0.0, f64::max) + MARGIN;
    let flows: Vec<_> =
        diagram.lanes.iter().map(|lane| Flow::new(painter, lane, area.width - indent)).collect();
    let heading = painter.translate(&diagram.trailer);
    let top_margin = if heading.is_empty() { GAP } else { GAP + LINE_HEIGHT };
    let rows = || flows.iter().zip(diagram.lanes.iter().enumerate()).filter(|(flow, _)| flow.height > 0.0);
    let height = top_margin + rows().map(|(flow, _)| flow.height + 2.0).sum::<f64>();
    if height > spare_height(diagram, *area) {
        return false;
    }
    area.height -= height;
    let mut y = area.bottom() + top_margin;
    painter.fitted(point(area.x, y - 9.0), Align::Left, area.width, CHIP_FONT, Color::MUTED, &heading);
    for (flow, (index, lane)) in rows() {
        let at = point(area.x, y + flow.pieces[0].0.center().y);
        painter.text(at, Align::Left, CHIP_FONT, Color::INK, &name(lane));
        flow.draw(painter, (index, lane), rect(area.x + indent, y, flow.width, flow.height));
        y += flow.height + 2.0;
    }
    true
}
