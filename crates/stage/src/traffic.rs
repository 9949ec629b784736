//! Draws the messages of a figure or a still picture.

mod selection;

use netsplit_sim::network::DirectedLink;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

pub use self::selection::{Candidate, Choice, Selection};
use crate::geometry::{Rect, point};
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::picture::Picture;
use crate::route::Route;
use crate::shape::{Color, Shape};
use crate::snapshot::{InFlight, Snapshot};

/// The distance between a link and the messages on it, which keeps the two directions apart.
const LANE_OFFSET: f64 = 5.0;
const LABEL_HEIGHT: f64 = 18.0;
const GLYPH_SIZE: f64 = 11.0;

/// The routes in one picture. Finding a route takes too long to repeat for every frame.
#[derive(Default)]
pub struct Traffic {
    routes: Map<(u32, u32), Option<Route>>,
    selection: Selection,
}

impl Traffic {
    /// Draws some of the `messages` for `picture`, which must have the same routes in every call. `time` is that of the
    /// frame, unless the picture is still.
    pub fn shapes(
        &mut self,
        snapshot: &Snapshot,
        picture: &Picture,
        messages: &[InFlight],
        time: Option<Nanos>,
    ) -> Vec<Shape> {
        let spotlight = Default::default();
        let mut painter = Painter::new(snapshot, &spotlight);
        let candidate = |it: &InFlight| Candidate { ends: it.ends, sent: it.sent, is_stopped: it.is_lost };
        for choice in self.selection.choose(picture, &Vec::from_iter(messages.iter().map(candidate)), time) {
            let message @ &InFlight { ends: DirectedLink { from, to }, ref value, is_lost, .. } =
                &messages[choice.index];
            let Some(route) = self.routes.get_or_insert_with((from, to), || picture.route(from, to)) else {
                continue;
            };
            let (color, font) = (Color::of_message(message.kind.role), bold(11.0));
            let width = if value.is_empty() { 0.0 } else { font.width(value) + 12.0 };
            // A value stays clear of the names of the nodes at both ends.
            let length: f64 = route.points().windows(2).map(|ends| ends[0].distance(ends[1])).sum();
            let reach = (route.direction_at(0.5).x.abs() * width).max(LABEL_HEIGHT.min(width)) / 2.0;
            let margin = (reach / length.max(1.0)).min(0.35);
            let progress = margin + (1.0 - 2.0 * margin) * message.progress;
            let (on_line, direction) = (route.point_at(progress), route.direction_at(progress));
            let x = on_line.x.min(picture.bounds.right() - width / 2.0).max(width / 2.0);
            let pill = Rect::around(point(x, on_line.y.max(LABEL_HEIGHT / 2.0)), width, LABEL_HEIGHT);
            if !choice.has_line {
                painter.line(route.points(), Color::STRONG_LINE.stroke(1.0).faded(0.4));
            }
            let beside = on_line.step(direction, 0.0, LANE_OFFSET);
            let glyph = Rect::around(beside, GLYPH_SIZE, GLYPH_SIZE);
            let covers_text = || picture.map.iter().filter_map(Shape::text_area).any(|it| it.overlaps(glyph));
            // The copies of a message leave their sender as one, and then part.
            if is_lost {
                painter.cross(on_line, 5.0, Color::BAD);
            } else if value.is_empty() && painter.is_free(glyph) && !covers_text() {
                painter.message(beside, &message.kind);
                painter.taken.push(glyph);
            } else if !value.is_empty() && painter.is_free(pill.grow(-3.0)) {
                painter.fill(pill, LABEL_HEIGHT / 2.0, color);
                painter.text(pill.center(), Align::Center, font, color.contrast(), value);
                painter.taken.push(pill);
            }
        }
        painter.shapes
    }
}
