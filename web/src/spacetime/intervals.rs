//! What nodes have for a time, on their lines in the space-time diagram.

use netsplit_lab::lasting::place::{Bar, Doubt, Ground, Words, place};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::glyphs::{circle, dash, path};
use super::theme::Theme;
use crate::model::spacetime::{Diagram, LEFT, Places, RIGHT};

/// Between two lines of a hatched box (px).
const HATCH: f64 = 6.0;

/// Draws bars and what clocks said. Gives the words, which belong over everything else.
pub fn draw(
    on: &Canvas,
    diagram: &Diagram,
    (theme, shards): (&Theme, bool),
    places: &Places<'_>,
    size: (f64, f64),
) -> Vec<Words> {
    on.set_font(&format!("11px {}", theme.font));
    let ground = Ground {
        x: &|time| places.x(time),
        y: &|node| places.y(node),
        lane: places.lane,
        left: LEFT,
        right: size.0 - RIGHT,
        wide: &|text| on.measure_text(text).map_or(6.0 * text.len() as f64, |size| size.width()),
    };
    let placed = place(&diagram.data.lanes, &ground);
    for bar in &placed.bars {
        let ink = &theme.hue(bar.hue, shards).css;
        match bar.form {
            "wait" => wait(on, theme, bar),
            "lock" => {
                on.set_fill_style_str(ink);
                on.fill_rect(bar.x.0, bar.top, bar.x.1 - bar.x.0, bar.tall);
            }
            _ => lease(on, ink, bar),
        }
    }
    placed.doubts.iter().for_each(|said| doubt(on, theme, said));
    placed.words
}

/// A band with its ends; hollow once it is over by the node's own clock.
fn lease(on: &Canvas, ink: &str, bar: &Bar) {
    let ((from, to), tall) = (bar.x, bar.tall);
    let over = bar.over.unwrap_or(to);
    on.set_fill_style_str(ink);
    on.set_stroke_style_str(ink);
    on.set_line_width(1.5);
    on.set_global_alpha(0.28);
    on.fill_rect(from, bar.top, over - from, tall);
    on.set_global_alpha(1.0);
    if bar.over.is_some() {
        dash(on, &[3.0, 3.0]);
        on.stroke_rect(over, bar.top + 0.75, to - over, tall - 1.5);
        dash(on, &[]);
    }
    for (x, ends) in [(from, bar.ends.0), (to, bar.ends.1), (over, bar.over.is_some())] {
        if ends {
            path(on, &[(x, bar.top), (x, bar.top + tall)], false);
            on.stroke();
        }
    }
}

/// A hatched box.
fn wait(on: &Canvas, theme: &Theme, bar: &Bar) {
    let ((from, to), top, low) = (bar.x, bar.top, bar.top + bar.tall);
    on.set_fill_style_str(&theme.stage);
    on.fill_rect(from, top, to - from, bar.tall);
    on.set_stroke_style_str(&theme.line_3);
    on.set_line_width(1.0);
    on.begin_path();
    let mut at = from + HATCH - from % HATCH;
    while at < to {
        // Slanted, and cut off at the ends.
        let foot = (at - bar.tall).max(from);
        on.move_to(at, top);
        on.line_to(foot, top + at - foot);
        at += HATCH;
    }
    on.stroke();
    on.set_stroke_style_str(&theme.ink);
    on.set_line_width(1.25);
    // Open where it goes on beyond the picture.
    for (drawn, ends) in [
        (true, [(from, top), (to, top)]),
        (true, [(from, low), (to, low)]),
        (bar.ends.0, [(from, top), (from, low)]),
        (bar.ends.1, [(to, top), (to, low)]),
    ] {
        if drawn {
            path(on, &ends, false);
            on.stroke();
        }
    }
}

/// A line with end caps from the earliest to the latest that it may have been, a hollow dot at the true time, and where the
/// date is.
fn doubt(on: &Canvas, theme: &Theme, said: &Doubt) {
    let ((from, to), y) = (said.x, said.y);
    on.set_stroke_style_str(&theme.ink);
    on.set_line_width(1.0);
    if (from - 0.5..=to + 0.5).contains(&said.date) {
        dash(on, &[2.0, 3.0]);
        path(on, &[(said.date, said.line), (said.date, y)], false);
        on.stroke();
        dash(on, &[]);
    }
    on.set_line_width(1.5);
    for ends in [[(from, y), (to, y)], [(from, y - 4.0), (from, y + 4.0)], [(to, y - 4.0), (to, y + 4.0)]] {
        path(on, &ends, false);
        on.stroke();
    }
    circle(on, said.at, y, 3.5);
    on.set_fill_style_str(&theme.stage);
    on.fill();
    on.stroke();
}

/// Words on a ground of their own, so that no line crosses them.
pub fn words(on: &Canvas, theme: &Theme, words: &[Words]) {
    on.set_font(&format!("11px {}", theme.font));
    on.set_text_align("left");
    for Words { x, y, wide, text, inside } in words {
        on.set_fill_style_str(&theme.stage);
        on.set_global_alpha(0.86);
        on.fill_rect(x - 3.0, y - 9.5, wide + 6.0, 12.5);
        on.set_global_alpha(1.0);
        on.set_fill_style_str(if *inside { &theme.ink } else { &theme.ink_2 });
        let _ = on.fill_text(text, *x, *y);
    }
}
