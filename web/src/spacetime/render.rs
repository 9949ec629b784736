//! The space-time diagram on its canvas.

use netsplit_lab::spacetime::{Arrow, Lane};
use netsplit_lab::{FaultBlock, Legend};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::dense::DenseRenderer;
use super::intervals;
use super::model::{Diagram, MARGIN_BOTTOM, MARGIN_LEFT, MARGIN_RIGHT, MARGIN_TOP, Projection};
use crate::stage::render::shapes::{polyline_path, set_dash};
use crate::stage::theme::Theme;
use crate::util::format;

/// Labels on the axis.
const TICKS: u64 = 6;
/// With lanes lower than this, not each has its name.
const NAME: f64 = 14.0;
const ROLES: [&str; 6] = ["append", "vote_request", "vote", "client", "data", "gossip"];

/// Draws it anew. False where not all of it is there as yet: it is to be drawn again.
pub fn draw_diagram(
    canvas: &Canvas,
    (diagram, dense): (&Diagram, &mut DenseRenderer),
    legend: &[Legend],
    faults: &[FaultBlock],
    (theme, shards): (&Theme, bool),
    (size, ratio): ((f64, f64), f64),
) -> bool {
    let places = diagram.projection(size);
    let mut whole = true;
    canvas.set_global_alpha(1.0);
    canvas.set_fill_style_str(&theme.background);
    canvas.fill_rect(0.0, 0.0, size.0, size.1);
    axis(canvas, diagram, theme, &places, size);
    for fault in faults {
        // Shaded while it lasts, with its name on top.
        let (from, to) =
            (places.x(fault.from).max(MARGIN_LEFT), places.x(fault.to).min(size.0 - MARGIN_RIGHT));
        if to > from || (fault.from == fault.to && (MARGIN_LEFT..size.0 - MARGIN_RIGHT).contains(&from)) {
            canvas.set_fill_style_str(&theme.fault);
            canvas.set_global_alpha(0.07);
            canvas.fill_rect(from, MARGIN_TOP, (to - from).max(1.0), size.1 - MARGIN_TOP - MARGIN_BOTTOM);
            canvas.set_global_alpha(1.0);
            canvas.set_text_align("left");
            let _ = canvas.fill_text(&fault.label, from + 3.0, MARGIN_TOP - 4.0);
        }
    }
    lanes(canvas, diagram, theme, &places, size);
    let words = intervals::draw_bars(canvas, diagram, (theme, shards), &places, size);
    // What does not belong to the causal past fades: first the rest, then that.
    let some = diagram.causal_past.is_some();
    for part in if some { [Some(false), Some(true)] } else { [None, None] } {
        canvas.set_global_alpha(if part == Some(false) { 0.22 } else { 1.0 });
        if DenseRenderer::is_needed(diagram) {
            whole &= dense.draw(canvas, diagram, legend, theme, (size, ratio), part);
        } else {
            arrows(canvas, diagram, legend, theme, &places, part);
            dots(canvas, diagram, theme, &places, part);
        }
        if part.is_none() {
            break;
        }
    }
    canvas.set_global_alpha(1.0);
    intervals::draw_labels(canvas, theme, &words);
    chain(canvas, diagram, theme, &places);
    // Nothing lies over the names.
    canvas.set_fill_style_str(&theme.background);
    canvas.fill_rect(0.0, MARGIN_TOP, MARGIN_LEFT - 8.0, size.1);
    names(canvas, diagram, theme, &places);
    whole
}

fn axis(canvas: &Canvas, diagram: &Diagram, theme: &Theme, places: &Projection<'_>, size: (f64, f64)) {
    canvas.set_font(&format!("11px {}", theme.font));
    canvas.set_text_align("center");
    canvas.set_line_width(1.0);
    for tick in 0..=TICKS {
        let time = diagram.window_start + diagram.window_length / TICKS * tick;
        let x = places.x(time);
        canvas.set_stroke_style_str(&theme.line_faint);
        polyline_path(canvas, &[(x, MARGIN_TOP), (x, size.1 - MARGIN_BOTTOM)], false);
        canvas.stroke();
        canvas.set_fill_style_str(&theme.text_muted);
        let fine = diagram.window_length / TICKS < 100_000_000;
        let label = if fine { format::precise_time(time) } else { format::time(time) };
        let _ = canvas.fill_text(&label, x, MARGIN_TOP - 18.0);
    }
}

fn lanes(canvas: &Canvas, diagram: &Diagram, theme: &Theme, places: &Projection<'_>, size: (f64, f64)) {
    // Of lanes that would run into each other, those with names have lines.
    let each = if places.lane_height < 4.0 { named(places) } else { 1 };
    for (at, lane) in diagram.data.lanes.iter().enumerate() {
        let y = places.y(lane.node);
        canvas.set_line_width(1.0);
        canvas.set_stroke_style_str(&theme.line_strong);
        // Who may yet be added has no line.
        if let Some(born) = born(lane, diagram).filter(|_| at % each == 0) {
            polyline_path(canvas, &[(places.x(born).max(MARGIN_LEFT), y), (size.0 - MARGIN_RIGHT, y)], false);
            canvas.stroke();
        }
        for (from, to) in &lane.down {
            let (from, to) = (places.x(*from).max(MARGIN_LEFT), places.x(*to));
            canvas.set_line_width(4.0);
            canvas.set_stroke_style_str(&theme.background);
            polyline_path(canvas, &[(from, y), (to, y)], false);
            canvas.stroke();
            canvas.set_line_width(1.5);
            canvas.set_stroke_style_str(&theme.fault);
            set_dash(canvas, &[2.0, 4.0]);
            polyline_path(canvas, &[(from, y), (to, y)], false);
            canvas.stroke();
            set_dash(canvas, &[]);
            cross(canvas, from, y, 4.0);
        }
        for (from, to) in &lane.paused {
            canvas.set_line_width(5.0);
            canvas.set_global_alpha(0.4);
            canvas.set_stroke_style_str(&theme.fault);
            polyline_path(canvas, &[(places.x(*from).max(MARGIN_LEFT), y), (places.x(*to), y)], false);
            canvas.stroke();
            canvas.set_global_alpha(1.0);
        }
    }
}

/// When the node of a lane came, where that is before the picture's end.
fn born(lane: &Lane, diagram: &Diagram) -> Option<u64> {
    lane.born.filter(|born| *born < diagram.window_start + diagram.window_length)
}

/// One of so many lanes has its name beside it.
fn named(places: &Projection<'_>) -> usize {
    (NAME / places.lane_height).ceil().max(1.0) as usize
}

fn names(canvas: &Canvas, diagram: &Diagram, theme: &Theme, places: &Projection<'_>) {
    canvas.set_font(&format!("600 12px {}", theme.font));
    canvas.set_text_align("right");
    let each = named(places);
    for lane in diagram.data.lanes.iter().step_by(each) {
        let there = born(lane, diagram).is_some();
        canvas.set_fill_style_str(if there { &theme.text } else { &theme.text_faint });
        let _ = canvas.fill_text(&lane.name, MARGIN_LEFT - 12.0, places.y(lane.node) + 4.0);
    }
}

fn cross(canvas: &Canvas, x: f64, y: f64, by: f64) {
    polyline_path(canvas, &[(x - by, y - by), (x + by, y + by)], false);
    canvas.stroke();
    polyline_path(canvas, &[(x - by, y + by), (x + by, y - by)], false);
    canvas.stroke();
}

/// Whether an event belongs to the part that is drawn now.
pub(super) fn is_in_pass(diagram: &Diagram, event: u64, part: Option<bool>) -> bool {
    let Some(wanted) = part else { return true };
    diagram.causal_past.as_ref().is_some_and(|past| past.events.binary_search(&event).is_ok()) == wanted
}

fn arrows(
    canvas: &Canvas,
    diagram: &Diagram,
    legend: &[Legend],
    theme: &Theme,
    places: &Projection<'_>,
    part: Option<bool>,
) {
    canvas.set_line_width(if part == Some(true) { 2.0 } else { 1.2 });
    let mine = |arrow: &&Arrow| match part {
        None => true,
        Some(wanted) => {
            let inside = arrow.event > 0
                && is_in_pass(diagram, arrow.event, Some(true))
                && (arrow.sent < diagram.window_start || is_in_pass(diagram, arrow.cause, Some(true)));
            inside == wanted
        }
    };
    // One path for each colour: thousands of strokes would take too long.
    for (at, role) in ROLES.iter().enumerate() {
        let ink = theme.message_colors.get(at).map_or(theme.text_muted.as_str(), |ink| ink.css.as_str());
        canvas.set_stroke_style_str(ink);
        canvas.set_fill_style_str(ink);
        let own = |kind: u8| legend.get(usize::from(kind)).is_some_and(|kind| kind.role == *role);
        let all = || diagram.data.arrows.iter().filter(|arrow| !arrow.lost && own(arrow.kind)).filter(mine);
        canvas.begin_path();
        for arrow in all() {
            line(canvas, &arrow_path(arrow, places).0);
        }
        canvas.stroke();
        canvas.begin_path();
        for arrow in all() {
            let (points, arrives) = arrow_path(arrow, places);
            let last = &points[points.len() - 2..];
            if arrives {
                head(canvas, last[0], last[1]);
            }
        }
        canvas.fill();
    }
    canvas.set_stroke_style_str(&theme.text_faint);
    set_dash(canvas, &[3.0, 3.0]);
    let lost = || diagram.data.arrows.iter().filter(|arrow| arrow.lost).filter(mine);
    // A lost message never came to its receiver's line.
    let ends = |arrow: &Arrow| {
        let mut points = arrow_path(arrow, places).0;
        if arrow.held.is_some() {
            return points;
        }
        let (from, to) = (points[0], points[1]);
        let at = |a: f64, b: f64| a + (b - a) * 0.82;
        // What was lost as it was sent is drawn as a stub.
        let x = if to.0 - from.0 < 6.0 { from.0 + 10.0 } else { at(from.0, to.0) };
        points[1] = (x, at(from.1, to.1));
        points
    };
    canvas.begin_path();
    lost().for_each(|arrow| line(canvas, &ends(arrow)));
    canvas.stroke();
    set_dash(canvas, &[]);
    canvas.set_stroke_style_str(&theme.fault);
    lost().filter_map(|arrow| ends(arrow).pop()).for_each(|to| cross(canvas, to.0, to.1, 3.0));
}

/// Where an arrow goes, and whether it reaches its receiver.
pub(super) fn arrow_path(arrow: &Arrow, places: &Projection<'_>) -> (Vec<(f64, f64)>, bool) {
    arrow.way(|time| places.x(time), |node| places.y(node))
}

fn line(canvas: &Canvas, points: &[(f64, f64)]) {
    canvas.move_to(points[0].0, points[0].1);
    points[1..].iter().for_each(|point| canvas.line_to(point.0, point.1));
}

fn head(canvas: &Canvas, from: (f64, f64), to: (f64, f64)) {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let long = (dx * dx + dy * dy).sqrt().max(0.001);
    let (ux, uy) = (dx / long, dy / long);
    canvas.move_to(to.0, to.1);
    canvas.line_to(to.0 - 7.0 * ux + 3.0 * uy, to.1 - 7.0 * uy - 3.0 * ux);
    canvas.line_to(to.0 - 7.0 * ux - 3.0 * uy, to.1 - 7.0 * uy + 3.0 * ux);
}

fn dots(canvas: &Canvas, diagram: &Diagram, theme: &Theme, places: &Projection<'_>, part: Option<bool>) {
    canvas.set_fill_style_str(&theme.text);
    canvas.begin_path();
    let half = if places.lane_height < NAME { 1.0 } else { 2.2 };
    let shown = diagram.data.events.iter().filter(|dot| dot.node != u32::MAX);
    for dot in shown.filter(|dot| is_in_pass(diagram, dot.event, part)) {
        canvas.rect(places.x(dot.time) - half, places.y(dot.node) - half, 2.0 * half, 2.0 * half);
    }
    canvas.fill();
}

/// The steps of the chain, numbered.
fn chain(canvas: &Canvas, diagram: &Diagram, theme: &Theme, places: &Projection<'_>) {
    let Some(past) = &diagram.causal_past else { return };
    canvas.set_text_align("center");
    // Numbers that would lie on each other go above and below the line in turn.
    let (mut before, mut below) = ((f64::NEG_INFINITY, f64::NEG_INFINITY), false);
    for (at, step) in past.chain.iter().enumerate().filter(|(_, step)| step.node != u32::MAX) {
        let (x, y) = (places.x(step.time), places.y(step.node));
        below = !below && (before.1 - y).abs() < 1.0 && x - before.0 < NAME;
        before = (x, y);
        let last = step.event == past.event;
        let r = if last { 7.0 } else { 4.0 };
        canvas.begin_path();
        let _ = canvas.arc(x, y, r, 0.0, std::f64::consts::TAU);
        canvas.set_fill_style_str(if last { &theme.focus } else { &theme.background });
        canvas.fill();
        canvas.set_line_width(2.0);
        canvas.set_stroke_style_str(&theme.text);
        canvas.stroke();
        canvas.set_font(&format!("600 11px {}", theme.font));
        canvas.set_fill_style_str(&theme.text);
        let _ = canvas.fill_text(&(at + 1).to_string(), x, if below { y + r + 12.0 } else { y - r - 4.0 });
    }
}
