//! Draws a routing table with the steps of a lookup, or the neighbors of every node.

use netsplit_sim::scene::overlay::{Routing, Step};
use netsplit_sim::scene::{Board, Chip, Fill, Note, Row, Tone};

use super::{Remarks, select};
use crate::describe::Words;
use crate::geometry::{Point, Rect, point, rect};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

pub(crate) const BADGE_RADIUS: f64 = 8.5;
const MIN_ROW_HEIGHT: f64 = 19.0;
/// The height of a step with its reason.
const FULL_STEP_HEIGHT: f64 = 31.0;
const GAP: f64 = 4.0;

pub(super) fn draw(painter: &mut Painter<'_>, board: &Board, area: Rect) -> Remarks {
    let Board::Routing(routing) = board else { return Remarks::default() };
    let hidden = if routing.steps.is_empty() {
        draw_neighbors(painter, &routing.neighbors, area)
    } else {
        let (height, margin) = if area.height > 200.0 { (46.0, 10.0) } else { (36.0, 2.0) };
        draw_entries(painter, &routing.entries, Rect { y: area.y + margin, height, ..area })
            + draw_steps(painter, &routing.steps, area.trim_top(height + margin * 2.0))
    };
    Remarks { hidden, ..Remarks::default() }
}

/// Draws a number in a colored circle or, without a number, the tone's icon.
pub(crate) fn draw_badge(painter: &mut Painter<'_>, center: Point, number: &str, hue: u32, tone: Tone) {
    if number.is_empty() {
        painter.tone_icon(center, tone);
    } else {
        let color = painter.color(hue, tone);
        painter.circle(center, BADGE_RADIUS, Some(color.into()), None);
        painter.text(center, Align::Center, bold(11.0), color.contrast(), number);
    }
    painter.taken.push(Rect::around(center, BADGE_RADIUS * 2.0, BADGE_RADIUS * 2.0));
}

/// Returns the number of entries that did not fit.
fn draw_entries(painter: &mut Painter<'_>, entries: &[Chip], area: Rect) -> usize {
    let font = regular(11.5);
    let is_used = |entry: &Chip| entry.hue != 0 || entry.tone != Tone::Normal;
    let widest = entries.iter().map(|entry| font.width(&entry.detail)).fold(30.0, f64::max);
    let from_last: Vec<&Chip> = entries.iter().rev().collect();
    let visible = select(entries.len(), (area.width / (widest + GAP * 2.0)) as usize, &|index| {
        is_used(from_last[index])
    });
    let pitch = (area.width + GAP) / visible.len() as f64;
    for (column, entry) in visible.iter().rev().map(|index| from_last[*index]).enumerate() {
        let cell = rect(area.x + column as f64 * pitch, area.y + 16.0, pitch - GAP, area.height - 16.0);
        let ink = if is_used(entry) { Color::INK } else { Color::MUTED };
        painter.fitted(point(cell.center().x, area.y + 6.0), Align::Center, pitch, font, ink, &entry.detail);
        if is_used(entry) {
            painter.chip(cell, bold(13.0), &entry.clone().detail(""));
        } else {
            painter.panel(cell, 4.0, Color::RAISED, Color::LINE.stroke(1.0));
            painter.fitted(cell.center(), Align::Center, cell.width, bold(13.0), ink, &entry.label);
            painter.anchor(&entry.id, cell);
        }
    }
    painter.taken.push(area);
    entries.len() - visible.len()
}

/// Returns the number of steps that did not fit. The result and the numbered hops are the last to go.
fn draw_steps(painter: &mut Painter<'_>, steps: &[Step], area: Rect) -> usize {
    let from_last: Vec<&Step> = steps.iter().rev().collect();
    let is_important = |index: usize| index == 0 || !from_last[index].badge.label.is_empty();
    let visible = select(steps.len(), (area.height / MIN_ROW_HEIGHT) as usize, &is_important);
    let height = (area.height / visible.len() as f64).min(50.0);
    for (row, step) in visible.iter().rev().map(|index| from_last[*index]).enumerate() {
        let has_reason = height >= FULL_STEP_HEIGHT && !step.reason.is_empty();
        let leading = if has_reason { (height * 0.45).min(17.0) } else { 0.0 };
        let at = point(area.x + 25.0, area.y + (row as f64 + 0.5) * height - leading / 2.0);
        let (badge, center) = (&step.badge, point(area.x + BADGE_RADIUS, at.y));
        draw_badge(painter, center, &badge.label, badge.hue, badge.tone);
        let (width, size) =
            (area.right() - at.x, if area.width > 370.0 && height > 36.0 { 13.0 } else { 12.0 });
        let text =
            painter.fitted(at, Align::Left, width, bold(size), Color::INK, &painter.translate(&step.text));
        painter.anchor(&badge.id, text.unwrap_or(area));
        if has_reason {
            let reason = painter.translate(&step.reason);
            let below = at.offset(0.0, leading);
            painter.fitted(below, Align::Left, width, regular(size - 0.5), Color::MUTED, &reason);
        }
    }
    steps.len() - visible.len()
}

/// Returns the number of rows that did not fit.
fn draw_neighbors(painter: &mut Painter<'_>, rows: &[Row], area: Rect) -> usize {
    let font = bold(12.0);
    let rank = |row: &Row| match row.note.tone {
        _ if painter.is_subject(&row.header.id) => 0,
        Tone::Bad => 1,
        Tone::Normal => 3,
        _ => 2,
    };
    let mut visible: Vec<usize> = (0..rows.len()).collect();
    netsplit_sim::small::sort_by_key(&mut visible, |index| rank(&rows[*index]));
    visible.truncate((area.height / MIN_ROW_HEIGHT) as usize);
    netsplit_sim::small::sort(&mut visible);
    let height = (area.height / visible.len() as f64).min(36.0);
    let pitch = rows.iter().map(|row| font.width(&row.header.label)).fold(26.0, f64::max) + 11.0;
    for (line, row) in visible.iter().map(|index| &rows[*index]).enumerate() {
        let bounds = rect(area.x, area.y + line as f64 * height, area.width, height);
        if painter.is_subject(&row.header.id) {
            painter.fill(bounds.inset(-GAP, 0.5), 5.0, Color::INK.at(0.09));
        }
        let mut at = point(area.x, bounds.center().y);
        painter.text(at, Align::Left, font, Color::INK, &row.header.label);
        at.x += pitch;
        for chip in row.cells.iter().flatten() {
            if at.x + pitch + 12.0 > area.right() {
                at.x = painter.text(at, Align::Left, regular(11.0), Color::MUTED, "…").right();
                break;
            }
            painter.chip(rect(at.x, at.y - height * 0.39, pitch - GAP, height * 0.78), font, chip);
            at.x += pitch;
        }
        let note = Note::new(painter.translate(&row.note.text), row.note.tone);
        painter.note(at.offset(GAP, 0.0), area.right() - at.x - GAP, regular(11.5), &note);
        painter.anchor(&row.header.id, Rect { width: at.x - area.x, ..bounds });
    }
    rows.len() - visible.len()
}

/// Adds a line for each entry, step and node.
pub(crate) fn describe(words: &Words<'_>, routing: &Routing, lines: &mut Vec<String>) {
    let is_known = |chip: &&Chip| chip.fill != Fill::Missing;
    for entry in routing.entries.iter().filter(is_known) {
        lines.push(words.fact("speech-route", &entry.detail, &entry.label));
    }
    for step in &routing.steps {
        let sentences = [&step.text, &step.reason].map(|text| words.sentence(text, &[]));
        lines.push(sentences.join(" ").trim_end().to_owned());
    }
    for row in &routing.neighbors {
        let names = row.cells.iter().flatten().filter(is_known).map(|chip| words.text(&chip.label));
        let who = words.name(&row.header);
        let neighbors = words.fact("speech-neighbors", &who, &words.list(&Vec::from_iter(names)));
        lines.push(words.row(&who, vec![neighbors], &row.note));
    }
}
