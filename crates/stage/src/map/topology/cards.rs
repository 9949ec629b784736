//! Fits services and clients into the gaps between the servers, which never move for them.

use netsplit_sim::scene::{ClientServer, Topology};

use super::layout::{Layout, STATE_HEIGHT};
use crate::geometry::{Point, Rect, point};
use crate::metrics::bold;
use crate::painter::Painter;
use crate::picture::{NodePlace, Ports};

const SERVICE_SIZE: (f64, f64) = (58.0, 26.0);
const CLIENT_HEIGHT: f64 = 20.0;
/// The width that a client would like for its request.
const REQUEST_WIDTH: f64 = 104.0;
/// The number of positions along each axis at which a service is tried.
const SERVICE_STEPS: u32 = 17;

fn card(id: u32, body: Rect) -> NodePlace {
    let cell = body.trim_bottom(-STATE_HEIGHT);
    NodePlace { id, body, is_round: false, cell, ports: Ports::Any }
}

fn is_free(area: Rect, nodes: &[NodePlace], layout: &Layout) -> bool {
    layout.body.encloses(area) && !nodes.iter().any(|node| node.cell.grow(3.0).overlaps(area))
}

fn cheapest(candidates: impl Iterator<Item = (f64, Rect)>) -> Option<Rect> {
    candidates.reduce(|best, next| if next.0 < best.0 - 1e-6 { next } else { best }).map(|(_, area)| area)
}

/// Adds each service as close to the middle as it can be while its messages have room to travel.
pub(super) fn place_services(topology: &Topology, layout: &Layout, nodes: &mut Vec<NodePlace>) {
    let (width, height) = SERVICE_SIZE;
    let field = layout.body.trim(width / 2.0, height / 2.0, width / 2.0, height / 2.0 + STATE_HEIGHT);
    let fraction = |step: u32| f64::from(step) / f64::from(SERVICE_STEPS - 1);
    for service in &topology.services {
        let candidates = (0..SERVICE_STEPS * SERVICE_STEPS).filter_map(|step| {
            let (x, y) = (fraction(step % SERVICE_STEPS), fraction(step / SERVICE_STEPS));
            let at = point(field.x + field.width * x, field.y + field.height * y);
            let clearance = nodes.iter().map(|node| node.body.center().distance(at)).fold(130.0, f64::min);
            let off_center = at.distance(field.center()) + (at.x - field.center().x).abs();
            let body = Rect::around(at, width, height);
            is_free(body, nodes, layout).then_some((off_center - clearance * 4.0, body))
        });
        nodes.extend(cheapest(candidates).map(|body| card(*service, body)));
    }
}

/// Adds the clients that have a state or are in the spotlight, each beside its server if there is room.
pub(super) fn place_clients(
    painter: &Painter<'_>,
    topology: &Topology,
    layout: &Layout,
    nodes: &mut Vec<NodePlace>,
) {
    let center_of =
        |id: u32| topology.servers.iter().position(|server| *server == id).map(|i| layout.centers[i]);
    let edges: Vec<(Point, Point)> = super::edges::declared(topology)
        .iter()
        .filter_map(|[a, b]| center_of(*a).zip(center_of(*b)))
        .collect();
    let has_state =
        |node: &&NodePlace| painter.snapshot.actor(node.id).is_some_and(|actor| !actor.state.text.is_empty());
    let state_area =
        |node: &NodePlace| Rect::around(point(node.body.center().x, node.body.bottom() + 10.0), 90.0, 12.0);
    let server_states: Vec<Rect> = nodes.iter().filter(has_state).map(state_area).collect();
    for ClientServer { client, server } in &topology.clients {
        let actor = painter.snapshot.actor(*client);
        let actor = actor.filter(|actor| !actor.state.text.is_empty() || painter.is_subject(&actor.name));
        let Some((actor, center)) = actor.zip(center_of(*server)) else { continue };
        let width = bold(11.0).width(&actor.name) + 10.0;
        let candidate = |(gap, step): (f64, u32)| {
            let at = center.orbit(layout.radius + gap, 0.75 + f64::from(step) / 16.0);
            let body = Rect::around(at, width, CLIENT_HEIGHT);
            let request_x =
                at.x.max(layout.body.x + REQUEST_WIDTH / 2.0).min(layout.body.right() - REQUEST_WIDTH / 2.0);
            let request = Rect::around(point(request_x, body.bottom() + 9.0), REQUEST_WIDTH, 12.0);
            let is_crossed = |area: Rect| edges.iter().any(|(a, b)| area.grow(3.0).is_crossed_by(*a, *b));
            let is_behind_node =
                nodes.iter().any(|node| node.id != *server && node.body.is_crossed_by(center, at));
            let penalties = [
                (is_behind_node, 800.0),
                (is_crossed(body), 400.0),
                (server_states.iter().any(|state| state.overlaps(body) || state.overlaps(request)), 120.0),
                (!is_free(request, nodes, layout), 90.0),
                (is_crossed(request), 30.0),
            ];
            let penalty: f64 = penalties.iter().filter(|(applies, _)| *applies).map(|(_, cost)| cost).sum();
            // The best place is level with the server, on the side that faces away from the others.
            let cost = penalty + (at.y - center.y).abs() * 0.8 - gap - at.distance(layout.body.center());
            is_free(body, nodes, layout).then_some((cost, body))
        };
        let spots = [62.0, 40.0, 22.0].into_iter().flat_map(|gap| (0..16).map(move |step| (gap, step)));
        nodes.extend(cheapest(spots.filter_map(candidate)).map(|body| card(*client, body)));
    }
}
