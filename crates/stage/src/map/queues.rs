//! Draws the requests that wait in front of each node, one square for each, as far as there is room.

use netsplit_sim::scene::{Fill, Tone};

use crate::geometry::{Rect, point};
use crate::painter::{Painter, is_alarming};
use crate::picture::NodePlace;
use crate::snapshot::Status;

/// The distance between neighboring squares, and their size.
const PITCH: f64 = 7.0;
const SIDE: f64 = 5.5;
/// A long queue stands in this many lines, each of at most this length.
const LINES: u64 = 3;
const MAX_LENGTH: u64 = 14;

pub(super) fn draw(painter: &mut Painter<'_>, nodes: &[NodePlace], bounds: Rect) {
    let snapshot = painter.snapshot;
    for place in nodes.iter().filter(|place| place.body.height >= PITCH * LINES as f64) {
        let Some(actor) = snapshot.actor(place.id) else { continue };
        if actor.queued == 0 || actor.status == Status::Crashed {
            continue;
        }
        let (body, center) = (place.body, place.body.center());
        let squares_toward = |is_left: bool| -> Vec<Rect> {
            let square = |index: u64| {
                // The middle line fills first.
                let (back, across) =
                    ((index / LINES + 1) as f64 * PITCH, [0.0, -PITCH, PITCH][(index % LINES) as usize]);
                let at = if is_left {
                    point(body.x - back, center.y + across)
                } else {
                    point(center.x + across, body.y - back)
                };
                Rect::around(at, SIDE, SIDE)
            };
            let squares = (0..actor.queued.min(LINES * MAX_LENGTH)).map(square);
            squares.take_while(|square| bounds.encloses(*square) && painter.is_free(*square)).collect()
        };
        let (left, above) = (squares_toward(true), squares_toward(false));
        let mut squares = if above.len() > left.len() { above } else { left };
        // A card in a tight grid has its queue along its bottom edge.
        let edge_length = if place.is_round {
            0
        } else {
            actor.queued.min(((body.width / PITCH) as u64).saturating_sub(2))
        };
        if (squares.len() as u64) < edge_length {
            let square = |index: u64| {
                Rect::around(point(body.x + (index as f64 + 1.5) * PITCH, body.bottom()), SIDE, SIDE)
            };
            squares = (0..edge_length).map(square).collect();
        }
        let Some(extent) = squares.iter().copied().reduce(Rect::union) else { continue };
        let is_alarming = is_alarming(actor.state.tone);
        painter.focus(is_alarming || painter.is_subject(&actor.name));
        let color = painter.color(actor.hue, if is_alarming { Tone::Warning } else { Tone::Normal });
        painter.cells(squares, color, Fill::Solid);
        painter.taken.push(extent);
    }
}
