//! Draws the messages of a figure, frame by frame.

use netsplit_sim::small::Map;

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

/// A message in a figure.
#[derive(Clone, Debug)]
pub struct Parcel {
    pub message: InFlight,
    /// The value that it carries, such as "x = 4", or empty.
    pub value: String,
    /// Whether it has stopped without arriving.
    pub is_lost: bool,
}

/// The routes in one picture. Finding a route takes too long to repeat for every frame.
#[derive(Default)]
pub struct Traffic {
    routes: Map<(u32, u32), Option<Route>>,
}

impl Traffic {
    /// Draws `parcels` for `picture`, which must have the same routes in every call.
    pub fn shapes(&mut self, snapshot: &Snapshot, picture: &Picture, parcels: &[Parcel]) -> Vec<Shape> {
        let spotlight = Default::default();
        let mut painter = Painter::new(snapshot, &spotlight);
        let mut pills: Vec<Rect> = Vec::new();
        for Parcel { message, value, is_lost } in parcels {
            let (from, to) = message.ends;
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
            if *is_lost {
                for dx in [-5.0, 5.0] {
                    painter.line(
                        vec![on_line.offset(-dx, -5.0), on_line.offset(dx, 5.0)],
                        Color::BAD.stroke(2.0),
                    );
                }
            } else if value.is_empty() {
                painter.message(on_line.step(direction, 0.0, LANE_OFFSET), &message.kind);
            } else if pills.iter().all(|other| !other.overlaps(pill.grow(-3.0))) {
                // The copies of a value leave their sender as one, and then part.
                painter.fill(pill, LABEL_HEIGHT / 2.0, color);
                painter.text(pill.center(), Align::Center, font, color.contrast(), value);
                pills.push(pill);
            }
        }
        painter.shapes
    }
}
