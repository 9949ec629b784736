//! The log below a node, and what of it clients take for saved.

use netsplit_lab::text::counted;
use netsplit_lab::{NodeFrame, ToldFrame};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::nodes::NodeStyle;
use super::shapes::{draw_cross, polyline_path, rounded_rect_path, set_dash};

/// Cells of a log that are drawn.
const CELLS: usize = 8;
/// Height of a cell, and between two of them (px).
const SIZE: f64 = 15.0;
const GAP: f64 = 1.5;

/// The last entries of a node's log, from `y` on down; before them what it has just given up, crossed out.
pub fn draw_log_cells(canvas: &Canvas, look: &NodeStyle<'_>, shown: &NodeFrame, x: f64, y: f64) {
    let theme = look.theme;
    // As wide as the longest label needs, and so fewer of them.
    let longest = shown.cells.iter().rev().take(CELLS).map(|cell| cell.0.chars().count()).max().unwrap_or(0);
    let wide = f64::max(SIZE, 3.0 + 6.0 * longest as f64);
    let pitch = wide + GAP;
    let most = (CELLS as f64 * 16.5 / pitch) as usize;
    let acks = shown.told.as_deref();
    let gone = acks.map_or(&[][..], |acks| &acks.gone);
    let gone = &gone[..gone.len().min(most / 2)];
    let from = shown.cells.len().saturating_sub(most - gone.len());
    let drawn = &shown.cells[from..];
    let slots = (gone.len() + drawn.len()).max(4.min(most));
    let left = x - pitch * slots as f64 / 2.0;
    canvas.set_fill_style_str(&theme.background);
    canvas.fill_rect(left - 3.0, y - 2.0, pitch * slots as f64 + 6.0, SIZE + 4.0);
    canvas.set_font(&format!("600 10px {}", theme.font));
    canvas.set_text_align("center");
    for slot in 0..slots {
        let at = left + pitch * slot as f64;
        let lost = gone.get(slot).map(|(label, hue)| (label, *hue, false));
        let kept = || drawn.get(slot - gone.len()).map(|(label, hue, solid)| (label, *hue, *solid));
        let Some((label, hue, solid)) = lost.or_else(kept) else {
            rounded_rect_path(canvas, at + 0.5, y + 0.5, wide - 1.0, SIZE - 1.0, 2.0);
            canvas.set_line_width(1.0);
            canvas.set_stroke_style_str(&theme.line_faint);
            canvas.stroke();
            continue;
        };
        let ink = theme.hue_color(hue, look.hues_are_shards);
        if solid {
            rounded_rect_path(canvas, at, y, wide, SIZE, 2.0);
            canvas.set_fill_style_str(&ink.css);
            canvas.fill();
            canvas.set_fill_style_str(&ink.text);
        } else {
            rounded_rect_path(canvas, at + 0.75, y + 0.75, wide - 1.5, SIZE - 1.5, 1.5);
            canvas.set_line_width(1.5);
            canvas.set_stroke_style_str(&ink.css);
            set_dash(canvas, &[2.5, 1.8]);
            canvas.stroke();
            set_dash(canvas, &[]);
            canvas.set_fill_style_str(&ink.css);
        }
        let _ = canvas.fill_text_with_max_width(label, at + wide / 2.0, y + 11.0, wide - 1.0);
        if lost.is_some() {
            draw_cross(canvas, theme, at + wide / 2.0, y + SIZE / 2.0, 5.5);
        }
    }
    if from > 0 {
        polyline_path(canvas, &[(left - 5.0, y + 4.0), (left - 8.0, y + 7.5), (left - 5.0, y + 11.0)], false);
        canvas.set_line_width(1.25);
        canvas.set_stroke_style_str(&theme.text_faint);
        canvas.stroke();
    }
    let Some(acks) = acks else { return };
    if let Some((first, last)) = alone(acks, drawn.len()) {
        let [from, to] = [first, last].map(|cell| left + pitch * (gone.len() + cell) as f64);
        let (to, low) = (to - GAP, y + SIZE + 5.0);
        polyline_path(canvas, &[(from, low - 3.0), (from, low), (to, low), (to, low - 3.0)], false);
        canvas.set_line_width(1.5);
        canvas.set_stroke_style_str(&theme.text);
        canvas.stroke();
    }
    if look.ack_note_fits {
        let (id, count) = if acks.alone > 0 { ("told-alone", acks.alone) } else { ("told-lost", acks.lost) };
        canvas.set_font(&format!("600 12px {}", theme.font));
        canvas.set_fill_style_str(if acks.alone > 0 { &theme.text } else { &theme.fault });
        let _ = canvas.fill_text(&counted(id, count), x, y + SIZE + 19.0);
    }
}

/// Which of so many cells that are drawn are entries that only this node has: the first, and the one after the last.
fn alone(acks: &ToldFrame, drawn: usize) -> Option<(usize, usize)> {
    let last = drawn.saturating_sub(acks.after as usize);
    let first = last.saturating_sub(acks.alone as usize);
    (first < last).then_some((first, last))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_here_alone_is_marked_as_far_as_it_is_drawn() {
        let marked =
            |count: u64, after: u64| alone(&ToldFrame { alone: count, after, ..ToldFrame::default() }, 8);
        assert_eq!(marked(20, 0), Some((0, 8)));
        assert_eq!(marked(4, 1), Some((3, 7)));
        assert_eq!((marked(0, 3), marked(5, 9)), (None, None));
    }
}
