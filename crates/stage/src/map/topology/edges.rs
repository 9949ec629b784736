//! Draws the lines between neighbors, and the flows along them.

use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::{Tone, Topology};

use crate::geometry::Point;
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::picture::Picture;
use crate::shape::{Color, Figure};

/// More edges per server than this would hide the messages, so none are drawn.
const MAX_EDGES_PER_SERVER: usize = 3;

/// Returns the edges to draw.
pub(super) fn declared(topology: &Topology) -> &[[u32; 2]] {
    if topology.edges.len() > topology.servers.len() * MAX_EDGES_PER_SERVER { &[] } else { &topology.edges }
}

/// The [`declared`] edges, and those from the clients to their servers.
pub(super) fn links(topology: &Topology) -> impl Iterator<Item = [u32; 2]> {
    let to_servers = topology.clients.iter().map(|it| [it.client, it.server]);
    declared(topology).iter().copied().chain(to_servers)
}

/// Draws the edges, and a line from each visible client to its server, unless the picture has that line.
pub(super) fn draw(painter: &mut Painter<'_>, topology: &Topology, picture: &mut Picture) {
    let snapshot = painter.snapshot;
    let (mut open, mut blocked) = (Vec::new(), Vec::new());
    for [a, b] in links(topology) {
        let has_own_line = picture.has_line(a, b);
        if has_own_line {
            continue;
        }
        let Some(route) = picture.route(a, b) else { continue };
        let is_blocked = snapshot.is_crashed(a)
            || snapshot.is_crashed(b)
            || snapshot.is_cut(a, b)
            || snapshot.is_cut(b, a);
        let paths = if is_blocked { &mut blocked } else { &mut open };
        paths.push(route.points());
        painter.record_link(picture, [a, b], &route.points());
        picture.lines.push(DirectedLink { from: a, to: b });
    }
    let stroke = Color::STRONG_LINE.stroke(1.0);
    for (paths, stroke) in [(open, stroke.faded(0.55)), (blocked, stroke.dotted())] {
        if !paths.is_empty() {
            painter.draw(Figure::Paths(paths), None, Some(stroke));
        }
    }
}

/// Draws the flows as arrows. They stand for messages that have arrived, so a later fault does not stop them.
pub(super) fn draw_flows(painter: &mut Painter<'_>, picture: &Picture) {
    for flow in &painter.snapshot.scene.flows {
        if flow.from != flow.to
            && let Some(route) = picture.route(flow.from, flow.to)
        {
            let width = if flow.tone == Tone::Normal { 1.2 } else { 2.0 };
            painter.arrow(route.points(), width, painter.color(flow.hue, flow.tone));
            painter.record_link(picture, [flow.from, flow.to], &route.points());
        }
    }
}

pub(super) fn label_flows(painter: &mut Painter<'_>, picture: &Picture) {
    for flow in painter.snapshot.scene.flows.iter().filter(|flow| !flow.label.is_empty()) {
        let Some(middle) = picture.route(flow.from, flow.to).map(|route| route.point_at(0.5)) else {
            continue;
        };
        let places: [(Point, Align); 3] = [
            (middle.offset(0.0, -10.0), Align::Center),
            (middle.offset(8.0, 0.0), Align::Left),
            (middle.offset(-8.0, 0.0), Align::Right),
        ];
        let (color, label) = (painter.color(flow.hue, flow.tone), painter.translate(&flow.label));
        painter.text_at_first_fit(picture.map_area, &places, bold(11.0), color, &label);
    }
}
