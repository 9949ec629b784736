//! Draws the request and the reply between two timelines. The solution adds the error bound around the estimate.

use netsplit_lab::stage::{Align, Color, Point, Rect, bold, point};

use super::{CLIENT, SERVER, Sample, signed};
use crate::canvas::{Canvas, Illustration, SMALL, STRONG, View};

/// The space for the machines' names.
const MARGIN: f64 = 62.0;
/// Where t1 to t4 are along the timelines. True proportions would reveal the latencies.
const PLACES: [f64; 4] = [0.13, 0.35, 0.65, 0.87];
const DOT_RADIUS: f64 = 4.5;

pub(super) fn draw(sample: &Sample, view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    let (font, lane_gap, spacing) = match view.is_wide() {
        true => (bold(18.0), 190.0, 1.4),
        false if view.is_print && !view.is_solved() => (bold(14.0), 120.0, 1.0),
        false => (STRONG, 78.0, 1.0),
    };
    let (server_y, label_gap) = (30.0 * spacing, 18.0 * spacing);
    let client_y = server_y + lane_gap;
    for (y, role, name) in [(server_y, "server", SERVER.1), (client_y, "client", CLIENT.1)] {
        canvas.text(point(2.0, y - 9.0), Align::Left, SMALL, Color::MUTED, &sample.say(role));
        canvas.text(point(2.0, y + 9.0), Align::Left, font, Color::INK, name);
        canvas.arrow(point(MARGIN, y), point(view.width - 2.0, y), 0.0, Color::STRONG_LINE.stroke(1.2));
    }
    let heights = [client_y, server_y, server_y, client_y];
    let events = [0, 1, 2, 3].map(|it| point(MARGIN + PLACES[it] * (view.width - MARGIN), heights[it]));
    for (index, event) in events.iter().enumerate() {
        let side = if [1, 2].contains(&index) { -1.0 } else { 1.0 };
        let label = format!("t{} = {}", index + 1, sample.timestamps[index]);
        canvas.centered(event.offset(0.0, side * label_gap), font, Color::INK, &label);
    }
    draw_messages(&mut canvas, sample, view, events);
    canvas.drawing.dots(&events, DOT_RADIUS, Color::INK.into());

    let top = client_y + label_gap + 26.0 * spacing;
    if view.is_solved() {
        let bottom = draw_bound(&mut canvas, sample, top, spacing);
        return canvas.finish(bottom);
    }
    canvas.centered(point(view.width / 2.0, top), SMALL, Color::MUTED, &sample.say("scale"));
    canvas.finish(top + 12.0)
}

/// Draws the two messages. The solution labels them with their latencies, and marks the two measured intervals.
fn draw_messages(canvas: &mut Canvas, sample: &Sample, view: &View<'_>, [t1, t2, t3, t4]: [Point; 4]) {
    let messages = [(t1, t2, "request", Align::Right, -1.0), (t3, t4, "reply", Align::Left, 1.0)];
    for ((from, to, id, align, side), latency) in messages.into_iter().zip(sample.latencies()) {
        canvas.arrow(from, to, DOT_RADIUS + 1.0, Color::INK.stroke(1.6));
        let label = if view.is_solved() { format!("{latency} ms") } else { sample.say(id) };
        canvas.text(from.mix(to, 0.5).offset(side * 8.0, -6.0), align, SMALL, Color::MUTED, &label);
    }
    if view.is_solved() {
        // A phone has no room for a word between the two arrows.
        let processing = sample.say(if view.is_wide() { "processing" } else { "processing-short" });
        for (from, to, shift, label) in
            [(t2, t3, 14.0, processing), (t1, t4, -13.0, sample.say("round-trip"))]
        {
            canvas.line(from, to, Color::INK.stroke(3.5));
            canvas.centered(from.mix(to, 0.5).offset(0.0, shift), STRONG, Color::INK, &label);
        }
    }
}

/// Draws the offsets that the timestamps allow on a number line, points at the true one, and returns the bottom.
fn draw_bound(canvas: &mut Canvas, sample: &Sample, top: f64, spacing: f64) -> f64 {
    let center = point(canvas.width / 2.0, top + 40.0 * spacing);
    let band = Rect::around(center, canvas.width * 0.66, 16.0 * spacing);
    let place = |error: i64| center.offset(error as f64 / sample.bound as f64 * band.width / 2.0, 0.0);
    canvas.centered(point(center.x, top + 2.0), SMALL, Color::MUTED, &sample.say("interval"));
    canvas.fill(band, 0.0, Color::LINE);
    canvas.line(point(2.0, center.y), point(canvas.width - 2.0, center.y), Color::STRONG_LINE.stroke(1.2));
    for error in [-sample.bound, 0, sample.bound] {
        let x = place(error).x;
        canvas.line(point(x, band.y - 2.0), point(x, band.bottom()), Color::INK.stroke(1.6));
        let label = format!("{} ms", signed(sample.offset + error));
        canvas.centered(point(x, band.y - 12.0), if error == 0 { STRONG } else { SMALL }, Color::INK, &label);
    }
    let truth = place(sample.true_offset - sample.offset);
    canvas.diamond(truth, 6.0, Color::INK);
    canvas.callout(point(truth.x, band.bottom() + 2.0), &sample.say("callout")).bottom() + 2.0
}
