//! Draws the chain from top to bottom. The solution adds the tree of attempts, with each call beside its service.

use netsplit_lab::stage::{Align, Color, Point, Rect, bold, point, rect, regular};

use super::Load;
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, STRONG, View};

pub(super) fn draw(load: &Load, view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    // The width and height of a box, and the height of the whole chain.
    let (width, height, chain_height) = match (view.is_wide(), view.is_print) {
        (true, _) => (200.0, 58.0, 420.0),
        (_, true) => (140.0, 36.0, 222.0),
        _ => (128.0, 40.0, 256.0),
    };
    let width = if view.is_solved() { width } else { width * 1.4 };
    let left = if view.is_solved() { 2.0 } else { (view.width - width) / 2.0 };
    let spacing = (chain_height - height) / load.calls.len() as f64;
    let boxes: Vec<Rect> =
        (0..=load.calls.len()).map(|row| rect(left, 2.0 + spacing * row as f64, width, height)).collect();
    for (row, area) in boxes.iter().enumerate() {
        draw_part(&mut canvas, load, view, row, *area);
    }
    for layer in load.layers() {
        draw_limit(&mut canvas, load, view, layer, [boxes[layer], boxes[layer + 1]]);
    }
    let bottom = chain_height + 5.0;
    if !view.is_solved() {
        return canvas.finish(bottom);
    }
    draw_tree(&mut canvas, load, &boxes);
    let first = |canvas: &mut Canvas, at: Point| draw_call(canvas, at, 4.5, false);
    let retry = |canvas: &mut Canvas, at: Point| draw_call(canvas, at, 4.5, true);
    let bottom = canvas.legend(bottom, &[(&first, load.say("first-attempt")), (&retry, load.say("retry"))]);
    canvas.finish(bottom)
}

/// Draws the client or a service. A service also shows its number of calls, once that is known.
fn draw_part(canvas: &mut Canvas, load: &Load, view: &View<'_>, row: usize, area: Rect) {
    let (font, small, padding) =
        if view.is_wide() { (bold(17.0), regular(13.0), 14.0) } else { (STRONG, SMALL, 8.0) };
    let is_focus = view.is_solved() && row == load.focus(view.answer) + 1;
    canvas.frame(area, if is_focus { Emphasis::Outlined } else { Emphasis::Plain });
    let (remark, color) = match row {
        0 => (load.say("one-request"), Color::MUTED),
        _ if row == load.calls.len() => (load.say("always-fails"), Color::BAD),
        _ if load.chain.fallback == Some(row) => (load.say("has-fallback"), Color::INK),
        _ => (String::new(), Color::MUTED),
    };
    let at = point(area.x + padding, area.center().y);
    let shift = if remark.is_empty() { 0.0 } else { font.size * 0.6 };
    canvas.text(at.offset(0.0, -shift), Align::Left, font, Color::INK, load.chain.names[row]);
    canvas.text(at.offset(0.0, shift), Align::Left, small, color, &remark);
    let Some(layer) = row.checked_sub(1) else { return };
    let size = area.height * 0.62;
    let slot = Rect::around(point(area.right() - area.height / 2.0 + 2.0, at.y), size, size);
    let (emphasis, text) = match view.is_solved() {
        true => (if is_focus { Emphasis::Solid } else { Emphasis::Quiet }, load.count(layer).to_string()),
        false => {
            let typed = view.answer.get(load.service(layer)).first().filter(|text| !text.is_empty());
            (Emphasis::Open, typed.map_or("?", String::as_str).to_owned())
        }
    };
    let ink = canvas.frame(slot, emphasis);
    canvas.centered(slot.center(), font, ink, &text);
}

/// Draws the arrow between a caller and a service, with the caller's retry limit.
fn draw_limit(canvas: &mut Canvas, load: &Load, view: &View<'_>, layer: usize, [caller, service]: [Rect; 2]) {
    let x = caller.x + caller.height * 0.4;
    let (from, to) = (point(x, caller.bottom()), point(x, service.y));
    canvas.arrow(from, to, 1.0, Color::MUTED.stroke(1.5));
    let id = match (view.is_solved(), load.attempts(layer)) {
        (false, _) => "up-to",
        (true, 1) => "unused",
        (true, _) => "factor",
    };
    let font = regular(if view.is_wide() { 15.0 } else { 13.0 });
    canvas.text(
        from.mix(to, 0.5).offset(9.0, 0.0),
        Align::Left,
        font,
        Color::INK,
        &load.say_about(id, layer),
    );
}

/// Draws the request and its calls to the right of the chain.
fn draw_tree(canvas: &mut Canvas, load: &Load, boxes: &[Rect]) {
    let left = boxes[0].right() + canvas.width * 0.02;
    let width = canvas.width - left - 2.0;
    let count = |row: usize| row.checked_sub(1).map_or(1, |layer| load.count(layer)) as f64;
    let place = |row: usize, index: usize| {
        point(left + width * (index as f64 + 0.5) / count(row), boxes[row].center().y)
    };
    let radius = |row: usize| (width / count(row) * 0.38).min(boxes[0].height * 0.15);
    for layer in load.layers() {
        for (index, call) in load.calls[layer].iter().enumerate() {
            canvas.line(place(layer, call.parent), place(layer + 1, index), Color::STRONG_LINE.stroke(1.0));
        }
    }
    draw_call(canvas, place(0, 0), radius(0), false);
    for layer in load.layers() {
        for (index, call) in load.calls[layer].iter().enumerate() {
            draw_call(canvas, place(layer + 1, index), radius(layer + 1), call.is_retry);
        }
    }
}

fn draw_call(canvas: &mut Canvas, at: Point, radius: f64, is_retry: bool) {
    canvas.drawing.circle(
        at,
        radius,
        if is_retry { Color::STAGE } else { Color::INK },
        Color::INK.stroke(1.2),
    );
}
