//! Draws a board of panels: rows of bars, or watermarks above windows of event time.

mod bars;
mod event_time;

use netsplit_sim::scene::{Bar, BarSegment, BoardKind, Fill, Panel, duration};
use netsplit_sim::text;

use super::{BOTTOM_MARGIN, TITLE_HEIGHT, headers, select};
use crate::describe::Words;
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;
use crate::snapshot::Snapshot;

const GAP: f64 = 10.0;
/// A narrower board has room for only one panel.
const MIN_WIDTH_FOR_TWO: f64 = 620.0;
const MIN_ROW_HEIGHT: f64 = 13.0;
const ROW_FONT: Font = regular(11.5);

pub(super) fn draw(painter: &mut Painter<'_>, panels: &[Panel], area: Rect) {
    (painter.may_dim, painter.dimmed) = (false, false);
    match panels {
        [first, second, ..] if area.width >= MIN_WIDTH_FOR_TWO => {
            // A list of tasks needs less width than anything else, and keeps its place on the right.
            let (left, right) =
                if first.kind == BoardKind::Dataflow { (second, first) } else { (first, second) };
            let width = (area.width * 0.34).max(270.0);
            draw_panel(painter, left, area.trim_right(width + GAP));
            draw_panel(painter, right, area.trim_left(area.width - width));
        }
        [first, ..] => draw_panel(painter, first, area),
        [] => {}
    }
    painter.anchor("board", area);
}

fn draw_panel(painter: &mut Painter<'_>, panel: &Panel, area: Rect) {
    let border = if painter.is_subject(&panel.id) { Color::STRONG_LINE } else { Color::HAIRLINE };
    painter.panel(area, 10.0, Color::SURFACE, border.stroke(1.0));
    let margin = if area.width < 440.0 { 8.0 } else { 14.0 };
    let title_height = if area.height < 160.0 { TITLE_HEIGHT - 6.0 } else { TITLE_HEIGHT };
    let content = area.trim(margin, title_height, margin, BOTTOM_MARGIN);
    let (at, title) = (point(content.x, area.y + title_height / 2.0 + 1.0), painter.translate(&panel.title));
    let font = bold(if area.width < 440.0 { 12.0 } else { 13.0 });
    if let Some(title) = painter.fitted(at, Align::Left, content.width, font, Color::INK, &title) {
        let (at, subtitle) = (point(title.right() + 6.0, at.y), painter.translate(&panel.subtitle));
        painter.fitted(at, Align::Left, content.right() - at.x, ROW_FONT, Color::MUTED, &subtitle);
        painter.anchor(&panel.id, title);
    }
    match &panel.event_time {
        Some(time) => event_time::draw(painter, &panel.bars, time, content),
        None => bars::draw(painter, &panel.bars, content),
    }
}

fn name_width(painter: &Painter<'_>, rows: &[Bar], area: Rect) -> f64 {
    let width = |row: &Bar| bold(ROW_FONT.size).width(&painter.translate(&row.header.label));
    (rows.iter().map(width).fold(0.0, f64::max) + 6.0).min(area.width * 0.3)
}

/// Draws the names of as many rows as fit, hiding faded ones first. Returns those rows,
/// each with the area to the right of its name.
fn draw_names<'a>(
    painter: &mut Painter<'_>,
    rows: &'a [Bar],
    area: Rect,
    name_width: f64,
    max_height: f64,
) -> Vec<(&'a Bar, Rect)> {
    let capacity = (area.height / MIN_ROW_HEIGHT) as usize;
    if capacity == 0 {
        return Vec::new();
    }
    let is_faded = |row: &Bar| row.segments.last().is_some_and(|segment| segment.chip.fill == Fill::Faded);
    let is_important =
        |index: usize| headers::is_subject(painter, &rows[index].header) || !is_faded(&rows[index]);
    let has_overflow = rows.len() > capacity && capacity > 1;
    let visible = select(rows.len(), capacity - usize::from(has_overflow), &is_important);
    let height = (area.height / (visible.len() + usize::from(has_overflow)).max(1) as f64).min(max_height);
    let line = |order: usize| rect(area.x, area.y + height * order as f64, area.width, height);
    if has_overflow {
        let more = painter.translate(&text!("scene-more", count = rows.len() - visible.len()));
        let at = point(area.x, line(visible.len()).center().y);
        painter.fitted(at, Align::Left, area.width, regular(11.0), Color::FAINT, &more);
    }
    let mut placed = Vec::new();
    for (order, index) in visible.into_iter().enumerate() {
        let (row, line) = (&rows[index], line(order));
        let is_subject = headers::is_subject(painter, &row.header);
        let (font, color) =
            if is_subject { (bold(ROW_FONT.size), Color::INK) } else { (ROW_FONT, Color::MUTED) };
        let color = if headers::is_crashed(painter, &row.header) { Color::BAD } else { color };
        let name = painter.translate(&row.header.label);
        painter.fitted(point(line.x, line.center().y), Align::Left, name_width - 3.0, font, color, &name);
        placed.push((row, line.trim_left(name_width)));
    }
    placed
}

/// Adds a line for each row and window, and for the title of each panel except the first.
pub(crate) fn describe(snapshot: &Snapshot, panels: &[Panel], lines: &mut Vec<String>) {
    for (index, panel) in panels.iter().enumerate() {
        let words = Words::new(snapshot).about(&[&panel.title]);
        if index > 0 {
            lines.push(words.sentence(&panel.title, &[&panel.subtitle]));
        }
        for row in &panel.bars {
            let segments =
                row.segments.iter().map(|BarSegment { chip, .. }| chip).filter(|chip| !chip.label.is_empty());
            let segments = segments.map(|chip| {
                let amount = text!("speech-segment", what = words.text(&chip.label), number = chip.detail);
                words.text(if chip.detail.is_empty() { &chip.label } else { &amount })
            });
            let who = words.name(&row.header);
            let contents = words.fact("speech-items", &who, &words.list(&Vec::from_iter(segments)));
            lines.push(words.row(&who, vec![contents], &row.note));
        }
        let Some(time) = &panel.event_time else { continue };
        for (index, window) in (0..).zip(&time.windows).filter(|(_, window)| !window.chip.label.is_empty()) {
            let [from, to] = [index, index + 1].map(|index| duration(time.from + index * time.size));
            let message = text!("speech-window", from = from, to = to, what = words.text(&window.chip.label));
            lines.push(words.sentence(&message, &[&window.chip.detail, &window.note.text]));
        }
    }
}
