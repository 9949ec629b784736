//! Draws a wire, its labels and the calls on it.

use netsplit_lab::stage::drawing::{Drawing, LABEL_SIZE, Paragraph};
use netsplit_lab::stage::{Align, Color, Point, Rect, Stroke, bold, point, rect, regular};

use crate::build::design::layout::{PILL_ROOM, Wire};
use crate::build::design::map::wires::step_numbers;

pub const PLAIN: Stroke = Color::STRONG_LINE.stroke(1.3);

/// The length of an arrowhead.
const ARROW: f64 = 6.0;

/// Draws a wire with its arrowhead. An optional call is dotted, unless `stroke` has dashes of its own.
pub fn draw(drawing: &mut Drawing, wire: &Wire, stroke: Stroke) {
    let is_dotted = wire.edge.is_optional && stroke.dash.is_none();
    drawing.lines(vec![wire.points.clone()], if is_dotted { stroke.dotted() } else { stroke });
    drawing.symbol(wire.end(), &[(0.0, 0.0), (-ARROW, -3.5), (-ARROW, 3.5)], stroke.paint.color);
}

/// Writes the step numbers above the end of a wire, if they fit.
pub fn draw_steps(drawing: &mut Drawing, wire: &Wire) {
    let [.., before, end] = wire.points[..] else { return };
    let paths = wire.edge.steps.iter().map(|(_, path)| path).filter(|path| path.endpoint.is_none());
    let (font, text) = (bold(LABEL_SIZE), step_numbers(&paths.collect::<Vec<_>>()));
    if !text.is_empty() && end.x - font.width(&text) - ARROW - 2.0 > before.x {
        drawing.text(point(end.x - ARROW - 1.0, end.y - 7.0), Align::Right, font, Color::MUTED, &text);
    }
}

/// Writes up to two lines on a wire, from `start` to just before the arrowhead.
pub fn draw_pill(drawing: &mut Drawing, start: Point, text: &str, color: Color) {
    const PADDING: (f64, f64) = (4.0, 1.0);
    let (font, room) = (regular(LABEL_SIZE), PILL_ROOM - 2.0 * (ARROW + PADDING.0));
    let paragraph = Paragraph::new(text, font, color);
    let height = paragraph.height(room).min(28.0);
    let area: Rect =
        rect(start.x + PADDING.0, start.y - height / 2.0, font.width(text).min(room) + 0.1, height);
    let frame = area.inset(-PADDING.0, -PADDING.1);
    drawing.boxes(&[frame], 7.0, Some(Color::STAGE.into()), Some(Color::LINE.stroke(1.0)));
    drawing.paragraphs(area, &[paragraph]);
}

pub fn draw_call(drawing: &mut Drawing, at: Point, has_failed: bool) {
    if has_failed {
        drawing.symbol(at, &[(-4.5, 0.0), (0.0, -4.5), (4.5, 0.0), (0.0, 4.5)], Color::BAD);
    } else {
        drawing.dots(&[at], 3.0, Color::MUTED.into());
    }
}

/// Returns the position of a call that has made this much progress, unless it has arrived. It starts clear of its card.
pub fn point_along(wire: &Wire, progress: f64) -> Option<Point> {
    let pieces = || wire.points.windows(2).map(|ends| (ends[0], ends[1], ends[0].distance(ends[1])));
    let mut distance = 5.0 + progress * pieces().map(|(.., length)| length).sum::<f64>();
    for (from, to, length) in pieces() {
        if distance < length {
            return Some(from.mix(to, distance / length));
        }
        distance -= length;
    }
    None
}
