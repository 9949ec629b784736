//! Draws the end of a node's log as a row of cells, and marks acknowledged writes that are not safe.
//!
//! Committed entries are filled, and uncommitted ones are dashed. Acknowledged entries that the node has just
//! discarded come first and are crossed out. Those that exist only on this node get a bracket. All lengths are
//! in CSS pixels. In field names and message ids, "told" means acknowledged to a client.

use std::ops::Range;

use netsplit_lab::i18n::text::translate_count;
use netsplit_lab::{NodeFrame, UnsafeWritesFrame};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::nodes::NodeStyle;
use super::shapes::{draw_cross, polyline_path, rounded_rect_path, set_dash};
use crate::stage::theme::{Color, Theme};

const MAX_CELLS: usize = 8;
/// A shorter log is padded with empty slots.
const MIN_SLOTS: usize = 4;
/// The height of a cell, and also its minimum width.
const CELL_SIZE: f64 = 15.0;
const CELL_GAP: f64 = 1.5;
const MAX_ROW_WIDTH: f64 = MAX_CELLS as f64 * (CELL_SIZE + CELL_GAP);

/// The place of one cell in the row.
#[derive(Clone, Copy)]
struct Slot {
    left: f64,
    top: f64,
    width: f64,
}

#[derive(Clone, Copy, PartialEq)]
enum EntryState {
    Committed,
    Uncommitted,
    Discarded,
}

/// Draws the last entries of a node's log in a row that is centered at `center_x`.
pub fn draw_log_cells(canvas: &Canvas, style: &NodeStyle<'_>, node: &NodeFrame, center_x: f64, top: f64) {
    let theme = style.theme;
    // Cells grow to fit the longest label, in which case fewer of them fit.
    let label_lengths = node.cells.iter().rev().take(MAX_CELLS).map(|(label, ..)| label.chars().count());
    let cell_width = f64::max(CELL_SIZE, 3.0 + 6.0 * label_lengths.max().unwrap_or(0) as f64);
    let slot_width = cell_width + CELL_GAP;
    let max_slots = (MAX_ROW_WIDTH / slot_width) as usize;

    let unsafe_writes = node.told.as_deref();
    let discarded = unsafe_writes.map_or(&[][..], |writes| &writes.gone);
    // Discarded entries take up at most half of the row.
    let discarded = &discarded[..discarded.len().min(max_slots / 2)];
    let hidden_count = node.cells.len().saturating_sub(max_slots - discarded.len());
    let entries = &node.cells[hidden_count..];
    let slot_count = (discarded.len() + entries.len()).max(MIN_SLOTS.min(max_slots));
    let left = center_x - slot_width * slot_count as f64 / 2.0;
    let slot_left = |index: usize| left + slot_width * index as f64;

    canvas.set_fill_style_str(&theme.background);
    canvas.fill_rect(left - 3.0, top - 2.0, slot_width * slot_count as f64 + 6.0, CELL_SIZE + 4.0);
    canvas.set_font(&format!("600 10px {}", theme.font));
    canvas.set_text_align("center");
    let color_of = |hue: u32| theme.hue_color(hue, style.hues_are_shards);
    for index in 0..slot_count {
        let slot = Slot { left: slot_left(index), top, width: cell_width };
        if let Some((label, hue)) = discarded.get(index) {
            draw_entry(canvas, theme, slot, label, color_of(*hue), EntryState::Discarded);
        } else if let Some((label, hue, committed)) = entries.get(index - discarded.len()) {
            let state = if *committed { EntryState::Committed } else { EntryState::Uncommitted };
            draw_entry(canvas, theme, slot, label, color_of(*hue), state);
        } else {
            draw_empty_slot(canvas, theme, slot);
        }
    }
    if hidden_count > 0 {
        // A chevron shows that the log has earlier entries.
        polyline_path(canvas, &[(left - 5.0, top + 4.0), (left - 8.0, top + 7.5), (left - 5.0, top + 11.0)]);
        canvas.set_line_width(1.25);
        canvas.set_stroke_style_str(&theme.text_faint);
        canvas.stroke();
    }

    let Some(writes) = unsafe_writes else { return };
    if let Some(cells) = unreplicated_cells(writes, entries.len()) {
        let start = slot_left(discarded.len() + cells.start);
        let end = slot_left(discarded.len() + cells.end) - CELL_GAP;
        let y = top + CELL_SIZE + 5.0;
        polyline_path(canvas, &[(start, y - 3.0), (start, y), (end, y), (end, y - 3.0)]);
        canvas.set_line_width(1.5);
        canvas.set_stroke_style_str(&theme.text);
        canvas.stroke();
    }
    if style.ack_note_fits {
        let UnsafeWritesFrame { alone: unreplicated_count, lost: lost_count, .. } = *writes;
        let (message_id, count, color) = if unreplicated_count > 0 {
            ("told-alone", unreplicated_count, &theme.text)
        } else {
            ("told-lost", lost_count, &theme.fault)
        };
        canvas.set_font(&format!("600 12px {}", theme.font));
        canvas.set_fill_style_str(color);
        let _ = canvas.fill_text(&translate_count(message_id, count), center_x, top + CELL_SIZE + 19.0);
    }
}

fn draw_empty_slot(canvas: &Canvas, theme: &Theme, Slot { left, top, width }: Slot) {
    rounded_rect_path(canvas, left + 0.5, top + 0.5, width - 1.0, CELL_SIZE - 1.0, 2.0);
    canvas.set_line_width(1.0);
    canvas.set_stroke_style_str(&theme.line_faint);
    canvas.stroke();
}

fn draw_entry(canvas: &Canvas, theme: &Theme, slot: Slot, label: &str, color: &Color, state: EntryState) {
    let Slot { left, top, width } = slot;
    if state == EntryState::Committed {
        rounded_rect_path(canvas, left, top, width, CELL_SIZE, 2.0);
        canvas.set_fill_style_str(&color.css);
        canvas.fill();
        canvas.set_fill_style_str(&color.text);
    } else {
        rounded_rect_path(canvas, left + 0.75, top + 0.75, width - 1.5, CELL_SIZE - 1.5, 1.5);
        canvas.set_line_width(1.5);
        canvas.set_stroke_style_str(&color.css);
        set_dash(canvas, &[2.5, 1.8]);
        canvas.stroke();
        set_dash(canvas, &[]);
        canvas.set_fill_style_str(&color.css);
    }
    let center_x = left + width / 2.0;
    let _ = canvas.fill_text_with_max_width(label, center_x, top + 11.0, width - 1.0);
    if state == EntryState::Discarded {
        draw_cross(canvas, theme, center_x, top + CELL_SIZE / 2.0, 5.5);
    }
}

/// Returns which of the last `visible_count` entries are acknowledged but exist only on this node.
fn unreplicated_cells(writes: &UnsafeWritesFrame, visible_count: usize) -> Option<Range<usize>> {
    let UnsafeWritesFrame { alone: unreplicated_count, after: later_entry_count, .. } = *writes;
    let end = visible_count.saturating_sub(later_entry_count as usize);
    let start = end.saturating_sub(unreplicated_count as usize);
    (start < end).then_some(start..end)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_unreplicated_range_is_clipped_to_the_visible_cells() {
        let range = |alone: u64, after: u64| {
            unreplicated_cells(&UnsafeWritesFrame { alone, after, ..UnsafeWritesFrame::default() }, 8)
        };
        assert_eq!(range(20, 0), Some(0..8));
        assert_eq!(range(4, 1), Some(3..7));
        assert_eq!(range(0, 3), None);
        assert_eq!(range(5, 9), None);
    }
}
