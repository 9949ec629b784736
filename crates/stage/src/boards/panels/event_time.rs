//! Draws watermarks as arrows on an axis of event time, and the windows that they close.

use netsplit_sim::draw;
use netsplit_sim::scene::{Bar, BarSegment, EventTime, Fill, TimeWindow, Tone, duration};
use netsplit_sim::time::Nanos;

use super::{MIN_ROW_HEIGHT, ROW_FONT, draw_names, name_width};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::{Color, Figure};

const AXIS_HEIGHT: f64 = 14.0;
const MAX_ROW_HEIGHT: f64 = 23.0;
const TEXT_HEIGHT: f64 = 14.0;
const MAX_WINDOW_HEIGHT: f64 = 84.0;
/// Up to this many events are drawn in one row, where a gap stands out.
const MAX_SPARSE_EVENTS: usize = 15;

pub(super) fn draw(painter: &mut Painter<'_>, rows: &[Bar], time: &EventTime, area: Rect) {
    let label = painter.translate(&time.label);
    let names = name_width(painter, rows, area);
    let row_height =
        (area.height * 0.3 / rows.len().max(1) as f64).clamp(MIN_ROW_HEIGHT + 0.5, MAX_ROW_HEIGHT);
    let rows_height = (row_height * rows.len() as f64).min(area.height * 0.55);
    let mut windows = area.trim(names, rows_height + 3.0, 0.0, AXIS_HEIGHT);
    windows.height = windows.height.min(MAX_WINDOW_HEIGHT);
    let length = (time.size * time.windows.len() as u64).max(1) as f64;
    let x_of =
        |at: Nanos| windows.x + windows.width * (at.saturating_sub(time.from) as f64 / length).min(1.0);

    let mut arrows = Vec::new();
    for (row, line) in draw_names(painter, rows, Rect { height: rows_height, ..area }, names, MAX_ROW_HEIGHT)
    {
        arrows.push((row, line, x_of(row.segments.iter().map(|BarSegment { length, .. }| length).sum())));
    }
    if windows.height < TEXT_HEIGHT {
        return;
    }
    let label_at = point(area.x, windows.center().y);
    painter.fitted(label_at, Align::Left, names - 3.0, ROW_FONT, Color::MUTED, &label);
    for (index, window) in (0..).zip(&time.windows) {
        let [left, right] = [index, index + 1].map(|index| x_of(time.from + index * time.size));
        draw_window(painter, window, rect(left + 1.0, windows.y, right - left - 2.0, windows.height), &x_of);
    }
    let x = x_of(time.watermark);
    let ends = vec![point(x, area.y + 2.0), point(x, windows.bottom() + 2.0)];
    let first_text = painter.shapes.len();
    if time.watermark > 0 {
        painter.line(ends.clone(), Color::GOOD.stroke(2.0));
    }
    painter.anchor("watermark", rect(x - 1.0, area.y, 2.0, rows_height));
    for (index, window) in (0..).zip(&time.windows) {
        let [left, right] = [index, index + 1].map(|index| x_of(time.from + index * time.size));
        draw_window_text(painter, window, rect(left + 5.0, windows.y, right - left - 8.0, windows.height));
    }
    for (row, line, tip) in arrows {
        draw_watermark(painter, row, line, tip);
    }
    painter.back_crossed_text(first_text, &[ends], &[]);
    for index in 0..=time.windows.len() as u64 {
        let at = time.from + index * time.size;
        let position = point(x_of(at), windows.bottom() + AXIS_HEIGHT / 2.0 + 2.0);
        let places = [(position, Align::Center), (position, Align::Right)];
        let text = if at == 0 { "0".to_owned() } else { painter.translate(&duration(at)) };
        painter.text_at_first_fit(area.trim_bottom(-3.0), &places, regular(11.0), Color::FAINT, &text);
    }
}

/// Draws an arrow that is solid if it decides the operator's watermark, and dashed if it is pending.
fn draw_watermark(painter: &mut Painter<'_>, row: &Bar, line: Rect, tip: f64) {
    let Some(BarSegment { chip, .. }) = row.segments.last() else { return };
    let (fill, tip) = (chip.fill, tip.max(line.x + 7.0));
    let (y, font) = (line.center().y, if fill == Fill::Solid { bold(ROW_FONT.size) } else { ROW_FONT });
    let (color, stroke) = match fill {
        Fill::Solid => (Color::GOOD, Color::GOOD.stroke(2.0)),
        Fill::Pending => (Color::STRONG_LINE, Color::STRONG_LINE.stroke(1.5).dashed()),
        _ => (Color::GOOD, Color::GOOD.stroke(1.6).faded(0.45)),
    };
    let note = painter.translate(&row.note.text);
    let ink = tone_color(row.note.tone, if fill == Fill::Solid { Color::INK } else { Color::MUTED });
    let (room_after, room_before) = (line.right() - tip - 6.0, tip - line.x - 16.0);
    let is_after = font.width(&note) <= room_after || room_after >= room_before;
    let text = if is_after {
        painter.fitted(point(tip + 6.0, y), Align::Left, room_after, font, ink, &note)
    } else {
        painter.fitted(point(tip - 14.0, y), Align::Right, room_before, font, ink, &note)
    };
    let end = match text {
        Some(text) if !is_after => text.x - 3.0,
        _ => tip - 6.0,
    };
    painter.line(vec![point(line.x, y), point(end.max(line.x), y)], stroke);
    let tip = point(tip, y);
    painter.arrowhead(tip.offset(-1.0, 0.0), tip, 10.0, color);
    let head = Rect::around(tip.offset(-5.0, 0.0), 10.0, 10.0);
    painter.taken.push(head);
    painter.key_lines.push([point(line.x, y), tip]);
    painter.anchor(&row.header.id, text.map_or(head, |text| text.union(head)));
}

/// Returns the number of lines of text in a window: its state and its contents, on one line if they fit.
fn text_lines(painter: &Painter<'_>, window: &TimeWindow, area: Rect) -> f64 {
    let width = painter.chip_width(&window.chip, bold(11.0)) - 12.0;
    if width > area.width && area.height >= TEXT_HEIGHT * 2.6 { 2.0 } else { 1.0 }
}

fn draw_window(painter: &mut Painter<'_>, window: &TimeWindow, area: Rect, x_of: &dyn Fn(Nanos) -> f64) {
    let color = painter.color(window.chip.hue, window.chip.tone);
    let border = if painter.is_subject(&window.chip.id) {
        Color::INK.stroke(1.5)
    } else {
        color.stroke(1.0).faded(0.5)
    };
    painter.panel(area, 5.0, color.at(if window.chip.fill == Fill::Tinted { 0.1 } else { 0.0 }), border);
    let lines = text_lines(painter, window, area.trim(4.0, 0.0, 2.0, 0.0));
    let cloud = area.trim(3.0, 5.0, 3.0, TEXT_HEIGHT * lines + 4.0);
    let is_sparse = window.events.len() <= MAX_SPARSE_EVENTS;
    let (mut dots, radius) = (Vec::new(), if is_sparse { 2.6 } else { 1.6 });
    let events = if cloud.height > 0.0 { &window.events[..] } else { &[] };
    for (at, tone) in events {
        // The height means nothing. It only keeps the dots apart.
        let height = if is_sparse { 0.9 } else { draw::unit(draw::mix(*at)) };
        let center = cloud.nearest(point(x_of(*at), cloud.y + cloud.height * height));
        if *tone == Tone::Bad {
            painter.cross(point(center.x, cloud.y + 3.0), 4.0, Color::BAD);
        } else {
            dots.push(Rect::around(center, radius * 2.0, radius * 2.0));
        }
    }
    painter.draw(Figure::Rects { rects: dots, radius }, Some(color.into()), None);
    painter.anchor(&window.chip.id, area);
}

fn draw_window_text(painter: &mut Painter<'_>, window: &TimeWindow, area: Rect) {
    let [label, detail, note] =
        [&window.chip.label, &window.chip.detail, &window.note.text].map(|text| painter.translate(text));
    let color = if window.chip.fill == Fill::Tinted { Color::INK } else { Color::MUTED };
    let (lines, mut at) =
        (text_lines(painter, window, area), point(area.x, area.bottom() - TEXT_HEIGHT / 2.0 - 1.0));
    let is_too_wide = painter.chip_width(&window.chip, bold(11.0)) - 12.0 > area.width;
    let label_at = at.offset(0.0, (1.0 - lines) * (TEXT_HEIGHT - 1.0));
    let label = painter.fitted(label_at, Align::Left, area.width, bold(11.0), color, &label);
    if let Some(label) = label
        && lines < 2.0
    {
        at.x = if is_too_wide { area.right() } else { label.right() + 4.0 };
    }
    // Without its noun, the number still says how much the window holds.
    let (font, width) = (regular(11.0), area.right() - at.x);
    let detail =
        if font.width(&detail) <= width { &detail } else { detail.split(' ').next().unwrap_or_default() };
    painter.fitted(at, Align::Left, width, font, color, detail);
    if area.height >= TEXT_HEIGHT * (lines + 1.0) {
        let color = tone_color(window.note.tone, Color::MUTED);
        painter.fitted(point(area.x, area.y + 8.0), Align::Left, area.width, bold(11.0), color, &note);
    }
    painter.taken.push(area);
}
