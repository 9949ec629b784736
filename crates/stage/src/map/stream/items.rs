//! Draws the records, watermarks and barriers that wait in a channel.

use netsplit_sim::scene::{ChannelItem, StreamGraph};

use super::lanes::Lane;
use crate::boards::round_step;
use crate::geometry::{Point, Rect, point};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// A watermark is drawn only if this many symbols separate it from the previous one.
const WATERMARK_SPACING: usize = 6;
/// The most squares that a lane holds, as a multiple of its capacity. A window's results can overfill it.
const MAX_OVERFILL: u64 = 2;
const BARRIER_WIDTH: f64 = 15.0;
const RECORD_HUE: u32 = 1;
const BARRIER_HUE: u32 = 6;

pub(super) fn barrier_color() -> Color {
    Color::of_hue(BARRIER_HUE, true)
}

fn color(item: ChannelItem) -> Color {
    match item {
        ChannelItem::Ahead(_) => Color::of_hue(RECORD_HUE, true),
        ChannelItem::Behind(_) => Color::MUTED,
        ChannelItem::Watermark => Color::GOOD,
        _ => barrier_color(),
    }
}

/// Returns a round number of records per square at which a full channel fits into its lane.
pub(super) fn records_per_square(capacity: u64, lane: Rect) -> u64 {
    let pitch = if lane.width > 190.0 { 9.0 } else { 6.5 };
    round_step(capacity as f64 / (lane.width / pitch).max(1.0))
}

/// Returns one item per symbol.
fn symbols(items: &[ChannelItem], per_square: u64, max_squares: u64) -> Vec<ChannelItem> {
    let mut symbols: Vec<ChannelItem> = Vec::new();
    // The number of records that the last square still has room for, and their kind.
    let (mut room, mut kind) = (0, None);
    for item in items {
        match *item {
            ChannelItem::Ahead(records) | ChannelItem::Behind(records) | ChannelItem::Overtaken(records) => {
                let item_kind = Some(std::mem::discriminant(item));
                if item_kind != kind {
                    (room, kind) = (0, item_kind);
                }
                let squares = records.saturating_sub(room).div_ceil(per_square);
                room = room + squares * per_square - records;
                let squares = squares.min(max_squares.saturating_sub(symbols.len() as u64));
                symbols.extend((0..squares).map(|_| *item));
            }
            ChannelItem::Watermark
                if symbols.iter().rev().take(WATERMARK_SPACING).any(|other| other == item) => {}
            _ => symbols.push(*item),
        }
    }
    symbols
}

/// Draws a channel's items into its lane, starting at the receiver's end.
pub(super) fn draw(painter: &mut Painter<'_>, lane: &Lane<'_>, per_square: u64, capacity: u64) {
    let (items, is_thin, lane) = (&lane.channel.items, lane.is_thin(), lane.area);
    let full = capacity.div_ceil(per_square).max(1);
    let symbols = symbols(items, per_square, full * MAX_OVERFILL);
    let is_barrier = |item: &ChannelItem| matches!(item, ChannelItem::Barrier(_));
    let barriers = symbols.iter().filter(|item| is_barrier(item)).count();
    let barrier_width = BARRIER_WIDTH.min(lane.width / 2.0 / barriers.max(1) as f64);
    let slots = (symbols.len() - barriers).max(full as usize) as f64;
    let pitch = (lane.width - 4.0 - barriers as f64 * barrier_width).max(0.0) / slots;
    let size = (pitch * 0.72).min(lane.height * 0.52);
    let mut x = lane.right() - 2.0;
    for item in &symbols {
        let width = if is_barrier(item) { barrier_width } else { pitch };
        let center = point(x - width / 2.0, lane.center().y);
        x -= width;
        match item {
            ChannelItem::Barrier(number) => {
                draw_barrier(painter, Rect::around(center, width - 1.0, lane.height * 1.2), *number);
            }
            _ if is_thin => painter.fill(Rect::around(center, width, lane.height), 0.0, color(*item)),
            _ => draw_symbol(painter, *item, center, size),
        }
    }
    if !painter.dimmed && !symbols.is_empty() {
        painter.taken.push(lane.trim_left(x - lane.x));
    }
}

fn draw_barrier(painter: &mut Painter<'_>, tag: Rect, number: u64) {
    let (font, number) = (bold(11.0), number.to_string());
    let was_dimmed = std::mem::take(&mut painter.dimmed);
    painter.fill(tag, 3.0, barrier_color());
    if font.width(&number) <= tag.width && font.size <= tag.height {
        painter.text(tag.center(), Align::Center, font, barrier_color().contrast(), &number);
    }
    painter.dimmed = was_dimmed;
    painter.anchor("barrier", tag);
}

/// Draws a square of records, or a watermark.
fn draw_symbol(painter: &mut Painter<'_>, item: ChannelItem, center: Point, size: f64) {
    let (square, corner, color) = (Rect::around(center, size, size), size / 5.0, color(item));
    match item {
        ChannelItem::Ahead(_) => painter.fill(square, corner, color),
        ChannelItem::Behind(_) => painter.outline(square.grow(-0.5), corner, color.stroke(1.1)),
        ChannelItem::Overtaken(_) => {
            painter.panel(square.grow(-0.5), corner, color.at(0.4), color.stroke(1.1));
        }
        _ => painter.arrowhead(center, center.offset(size * 0.55, 0.0), size * 1.1, color),
    }
}

/// Draws as many entries of the legend as fit, in the middle of a strip.
pub(super) fn draw_legend(painter: &mut Painter<'_>, graph: &StreamGraph, strip: Rect) {
    let font = regular(11.0);
    let (mut entries, mut total) = (Vec::new(), 0.0);
    for (item, label) in graph.legend.iter().filter(|(item, _)| !matches!(item, ChannelItem::Barrier(_))) {
        let label = painter.translate(label);
        let width = font.width(&label) + 25.0;
        if total + width > strip.width {
            break;
        }
        entries.push((*item, label, total));
        total += width;
    }
    if !painter.is_free(strip) {
        return;
    }
    for (item, label, offset) in entries {
        let at = strip.center().offset(offset - total / 2.0 + 8.0, 0.0);
        draw_symbol(painter, item, at, 10.0);
        painter.taken.push(Rect::around(at, 10.0, 10.0));
        painter.text(at.offset(9.0, 0.0), Align::Left, font, Color::MUTED, &label);
    }
}

#[cfg(test)]
mod tests {
    use super::ChannelItem::{Ahead, Barrier, Behind, Watermark};
    use super::*;

    #[test]
    fn small_batches_share_a_square_unless_a_barrier_separates_them() {
        let items = [Ahead(30), Watermark, Ahead(20), Watermark, Ahead(10), Barrier(7), Behind(51)];
        let expected = [Ahead(30), Watermark, Ahead(10), Barrier(7), Behind(51), Behind(51)];
        assert_eq!(symbols(&items, 50, 100), expected);
    }
}
