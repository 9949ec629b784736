//! What nodes have for a time, on their lines in the space-time diagram.

use netsplit_lab::lasting::place::{Bar, Doubt, Ground, Words, place};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::model::{Diagram, MARGIN_LEFT, MARGIN_RIGHT, Projection};
use crate::stage::render::shapes::{circle_path, polyline_path, set_dash};
use crate::stage::theme::Theme;

/// Between two lines of a hatched box (px).
const HATCH: f64 = 6.0;

/// Draws bars and what clocks said. Gives the words, which belong over everything else.
pub fn draw_bars(
    canvas: &Canvas,
    diagram: &Diagram,
    (theme, shards): (&Theme, bool),
    places: &Projection<'_>,
    size: (f64, f64),
) -> Vec<Words> {
    canvas.set_font(&format!("11px {}", theme.font));
    let ground = Ground {
        x: &|time| places.x(time),
        y: &|node| places.y(node),
        lane: places.lane_height,
        left: MARGIN_LEFT,
        right: size.0 - MARGIN_RIGHT,
        wide: &|text| canvas.measure_text(text).map_or(6.0 * text.len() as f64, |size| size.width()),
    };
    let placed = place(&diagram.data.lanes, &ground);
    for bar in &placed.bars {
        let ink = &theme.hue_color(bar.hue, shards).css;
        match bar.form {
            "wait" => wait(canvas, theme, bar),
            "lock" => {
                canvas.set_fill_style_str(ink);
                canvas.fill_rect(bar.x.0, bar.top, bar.x.1 - bar.x.0, bar.tall);
            }
            _ => lease(canvas, ink, bar),
        }
    }
    placed.doubts.iter().for_each(|said| doubt(canvas, theme, said));
    placed.words
}

/// A band with its ends; hollow once it is over by the node's own clock.
fn lease(canvas: &Canvas, ink: &str, bar: &Bar) {
    let ((from, to), tall) = (bar.x, bar.tall);
    let over = bar.over.unwrap_or(to);
    canvas.set_fill_style_str(ink);
    canvas.set_stroke_style_str(ink);
    canvas.set_line_width(1.5);
    canvas.set_global_alpha(0.28);
    canvas.fill_rect(from, bar.top, over - from, tall);
    canvas.set_global_alpha(1.0);
    if bar.over.is_some() {
        set_dash(canvas, &[3.0, 3.0]);
        canvas.stroke_rect(over, bar.top + 0.75, to - over, tall - 1.5);
        set_dash(canvas, &[]);
    }
    for (x, ends) in [(from, bar.ends.0), (to, bar.ends.1), (over, bar.over.is_some())] {
        if ends {
            polyline_path(canvas, &[(x, bar.top), (x, bar.top + tall)], false);
            canvas.stroke();
        }
    }
}

/// A hatched box.
fn wait(canvas: &Canvas, theme: &Theme, bar: &Bar) {
    let ((from, to), top, low) = (bar.x, bar.top, bar.top + bar.tall);
    canvas.set_fill_style_str(&theme.background);
    canvas.fill_rect(from, top, to - from, bar.tall);
    canvas.set_stroke_style_str(&theme.line_strong);
    canvas.set_line_width(1.0);
    canvas.begin_path();
    let mut at = from + HATCH - from % HATCH;
    while at < to {
        // Slanted, and cut off at the ends.
        let foot = (at - bar.tall).max(from);
        canvas.move_to(at, top);
        canvas.line_to(foot, top + at - foot);
        at += HATCH;
    }
    canvas.stroke();
    canvas.set_stroke_style_str(&theme.text);
    canvas.set_line_width(1.25);
    // Open where it goes on beyond the picture.
    for (drawn, ends) in [
        (true, [(from, top), (to, top)]),
        (true, [(from, low), (to, low)]),
        (bar.ends.0, [(from, top), (from, low)]),
        (bar.ends.1, [(to, top), (to, low)]),
    ] {
        if drawn {
            polyline_path(canvas, &ends, false);
            canvas.stroke();
        }
    }
}

/// A line with end caps from the earliest to the latest that it may have been, a hollow dot at the true time, and where the
/// date is.
fn doubt(canvas: &Canvas, theme: &Theme, said: &Doubt) {
    let ((from, to), y) = (said.x, said.y);
    canvas.set_stroke_style_str(&theme.text);
    canvas.set_line_width(1.0);
    if (from - 0.5..=to + 0.5).contains(&said.date) {
        set_dash(canvas, &[2.0, 3.0]);
        polyline_path(canvas, &[(said.date, said.line), (said.date, y)], false);
        canvas.stroke();
        set_dash(canvas, &[]);
    }
    canvas.set_line_width(1.5);
    for ends in [[(from, y), (to, y)], [(from, y - 4.0), (from, y + 4.0)], [(to, y - 4.0), (to, y + 4.0)]] {
        polyline_path(canvas, &ends, false);
        canvas.stroke();
    }
    circle_path(canvas, said.at, y, 3.5);
    canvas.set_fill_style_str(&theme.background);
    canvas.fill();
    canvas.stroke();
}

/// Words on a ground of their own, so that no line crosses them.
pub fn draw_labels(canvas: &Canvas, theme: &Theme, words: &[Words]) {
    canvas.set_font(&format!("11px {}", theme.font));
    canvas.set_text_align("left");
    for Words { x, y, wide, text, inside } in words {
        canvas.set_fill_style_str(&theme.background);
        canvas.set_global_alpha(0.86);
        canvas.fill_rect(x - 3.0, y - 9.5, wide + 6.0, 12.5);
        canvas.set_global_alpha(1.0);
        canvas.set_fill_style_str(if *inside { &theme.text } else { &theme.text_muted });
        let _ = canvas.fill_text(text, *x, *y);
    }
}
