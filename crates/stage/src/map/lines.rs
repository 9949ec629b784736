//! Draws a line wherever something flows or is cut.
//!
//! A *link* joins two nodes that have recently exchanged messages or have a fault between them. A *flow* is a line
//! that the system's scene declares, such as replication.
//!
//! The *subjects* are the elements that the spotlight points at, and `bright_nodes` lists their nodes. While there
//! are any, `painter.focus(false)` dims the shapes that follow, and `painter.focus(true)` keeps them bright.

use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::{Flow, FlowKind, Tone};

use crate::geometry::{Point, Rect};
use crate::metrics::regular;
use crate::painter::{Align, Painter, tone_color};
use crate::picture::Picture;
use crate::route::{Route, find_obstacles};
use crate::shape::{Color, Shape};
use crate::snapshot::{Link, LinkState, Status};

const PILL_SPACING: f64 = 34.0;
/// The places along a line at which its label is tried, and the distances from the line, best first.
const LABEL_FRACTIONS: [f64; 10] = [0.35, 0.5, 0.25, 0.65, 0.15, 0.8, 0.42, 0.58, 0.72, 0.9];
const LABEL_DISTANCES: [f64; 4] = [13.0, 9.0, 19.0, 27.0];

/// A line that has been drawn, and the label that it should get.
pub(super) struct Line {
    pub route: Route,
    /// The translated label.
    label: String,
    color: Color,
    dimmed: bool,
    ends_at_machine: bool,
}

/// Prepares to draw lines that avoid the nodes and texts drawn so far. The lines go behind the shapes from number
/// `first` on, so this removes and returns those.
pub(super) fn lift_foreground(painter: &mut Painter<'_>, picture: &mut Picture, first: usize) -> Vec<Shape> {
    picture.obstacles = find_obstacles(painter, &picture.nodes);
    painter.shapes.split_off(first)
}

/// Draws the links that are in use or have a fault.
pub(super) fn draw_links(
    painter: &mut Painter<'_>,
    picture: &mut Picture,
    bright_nodes: &[u32],
) -> Vec<Line> {
    let snapshot = painter.snapshot;
    let mut lines = Vec::new();
    let joins_servers =
        |link: &&Link| !snapshot.is_client(link.ends.from) && !snapshot.is_client(link.ends.to);
    let server_count = snapshot.actors.iter().filter(|actor| !actor.is_client).count();
    let is_mesh = snapshot.links.iter().filter(joins_servers).count() > server_count;
    for link in &snapshot.links {
        let DirectedLink { from, to } = link.ends;
        let is_fault = link.state.is_fault();
        let has_flow = snapshot.scene.flows.iter().any(|flow| link.joins(flow.from, flow.to));
        let is_unrelated = !bright_nodes.contains(&from) && !bright_nodes.contains(&to);
        let joins_subjects = bright_nodes.contains(&from) && bright_nodes.contains(&to);
        let crosses_partition = snapshot.partitions.iter().any(|partition| partition.separates(from, to));
        // The zigzag line already shows that nothing crosses a partition.
        let is_implied = crosses_partition && !joins_subjects;
        let is_outside_spotlight = painter.may_dim && is_unrelated;
        // A fault is always drawn. Any other link is left out if it is redundant or would distract from the subjects.
        if !is_fault && (has_flow || is_implied || is_outside_spotlight) {
            continue;
        }
        let Some(route) = picture.route(from, to) else { continue };
        // If every node talks to all the others, lines around nodes would only add a tangle.
        if is_mesh
            && link.state == LinkState::Busy
            && joins_servers(&link)
            && !joins_subjects
            && route.passes_node(picture)
        {
            continue;
        }
        painter.focus(is_fault || joins_subjects);
        let stroke = match link.state {
            LinkState::Cut => Color::BAD.stroke(1.3).dotted(),
            LinkState::Degraded(_) => Color::BAD.stroke(1.2).dashed(),
            _ if link.state == LinkState::Losing || snapshot.is_cut(from, to) => {
                Color::STRONG_LINE.stroke(1.2).dotted()
            }
            _ => Color::STRONG_LINE.stroke(1.0).faded(0.55),
        };
        let joins_client_and_server = snapshot.is_client(from) != snapshot.is_client(to);
        if link.state == LinkState::OneWayCut {
            draw_one_way_cut(painter, &route, picture);
        } else if stroke.dash.is_none() && joins_client_and_server {
            // Only a healthy link has a solid stroke. It is drawn as an arrow from the client to the server.
            let mut points = route.points();
            if snapshot.is_client(to) {
                points.reverse();
            }
            painter.arrow(points, 1.1, Color::STRONG_LINE);
        } else {
            painter.line(route.points(), stroke);
        }
        if link.state == LinkState::Cut {
            cross_out(painter, route.point_at(route.middle));
        }
        // Links that share a fault get one label.
        let label = match &link.state {
            LinkState::Degraded(name) if !lines.iter().any(|line: &Line| line.label == *name) => name.clone(),
            _ => String::new(),
        };
        painter.record_link(picture, [from, to], &route.points());
        lines.push(Line { route, label, color: Color::BAD, dimmed: false, ends_at_machine: false });
        picture.lines.push(link.ends);
    }
    lines
}

pub(super) fn draw(painter: &mut Painter<'_>, picture: &mut Picture, bright_nodes: &[u32]) -> Vec<Line> {
    let snapshot = painter.snapshot;
    let mut lines = draw_links(painter, picture, bright_nodes);
    for flow in &snapshot.scene.flows {
        if flow.from == flow.to {
            continue;
        }
        let Some(route) = picture.route(flow.from, flow.to) else { continue };
        let touches_subject = bright_nodes.contains(&flow.from) || bright_nodes.contains(&flow.to);
        painter.focus(touches_subject || painter.is_subject(&flow.id));
        draw_flow(painter, flow, &route);
        painter.record_link(picture, [flow.from, flow.to], &route.points());
        if !painter.dimmed {
            painter.key_lines.extend(route.points().windows(2).map(|pair| [pair[0], pair[1]]));
        }
        painter.anchor(&flow.id, Rect::around(route.point_at(route.middle), 10.0, 10.0));
        let color =
            tone_color(flow.tone, if flow.kind == FlowKind::Pipe { Color::INK } else { Color::FAINT });
        let (label, ends_at_machine) = (painter.translate(&flow.label), snapshot.machine(flow.to).is_some());
        lines.push(Line { route, label, color, dimmed: painter.dimmed, ends_at_machine });
        picture.lines.push(DirectedLink { from: flow.from, to: flow.to });
    }
    lines
}

/// Draws an arrow that ends at a cross on the way, and beside it one that gets through in the opposite direction.
pub(super) fn draw_one_way_cut(painter: &mut Painter<'_>, route: &Route, picture: &Picture) {
    let is_clear = |fraction: &f64| {
        picture.nodes.iter().all(|node| !node.cell.grow(6.0).contains(route.point_at(*fraction)))
    };
    let end = [0.6, 0.7, 0.8, 0.5, 0.4, 0.3].into_iter().find(is_clear).unwrap_or(0.6);
    let beside =
        |fraction: f64, across: f64| route.point_at(fraction).step(route.direction_at(fraction), 0.0, across);
    let lane = |from: f64, to: f64, across: f64| {
        (0..=24).map(|i| beside(from + (to - from) * f64::from(i) / 24.0, across)).collect()
    };
    let gap = (8.0 / route.length()).min(0.2);
    painter.arrow(lane(1.0, 0.0, -5.0), 1.2, Color::STRONG_LINE);
    painter.arrow(lane(0.0, end - gap, 5.0), 1.6, Color::BAD);
    cross_out(painter, beside(end, 5.0));
}

fn cross_out(painter: &mut Painter<'_>, at: Point) {
    painter.cross(at, 4.5, Color::BAD);
    painter.taken.push(Rect::around(at, 10.0, 10.0));
}

fn draw_flow(painter: &mut Painter<'_>, flow: &Flow, route: &Route) {
    let snapshot = painter.snapshot;
    let is_down = |node: u32| snapshot.actor(node).is_some_and(|actor| actor.status != Status::Up);
    let is_blocked = is_down(flow.from) || is_down(flow.to) || snapshot.is_cut(flow.from, flow.to);
    let is_neutral = flow.hue == 0 && flow.tone == Tone::Normal;
    let color = if is_neutral { Color::STRONG_LINE } else { painter.color(flow.hue, flow.tone) };
    match flow.kind {
        _ if is_blocked || flow.kind == FlowKind::Stopped => {
            if flow.kind == FlowKind::Pipe {
                painter.line(route.points(), color.stroke(11.0).faded(0.15));
            }
            painter.line(route.points(), color.stroke(1.4).dotted());
            if flow.kind == FlowKind::Pipe || flow.tone == Tone::Bad {
                cross_out(painter, route.point_at(route.middle));
            }
        }
        FlowKind::Heartbeat => painter.line(route.points(), color.stroke(1.0).faded(0.5)),
        FlowKind::Pipe => {
            painter.line(route.points(), color.stroke(11.0).faded(0.25));
            let pills = (route.length() / PILL_SPACING) as u32;
            for fraction in (0..pills).map(|index| (f64::from(index) + 0.4) / f64::from(pills)) {
                let (at, direction) = (route.point_at(fraction), route.direction_at(fraction));
                let pill = vec![at.step(direction, -6.0, 0.0), at.step(direction, 6.0, 0.0)];
                painter.line(pill, color.stroke(6.0));
            }
            let base = route.point_at(1.0 - 14.0 / route.length().max(14.0));
            painter.arrowhead(base, route.point_at(1.0), 14.0, color);
        }
        _ => painter.arrow(route.points(), 1.4, color),
    }
}

pub(super) fn draw_labels(painter: &mut Painter<'_>, lines: &[Line], bounds: Rect) {
    for line in lines.iter().filter(|line| !line.label.is_empty()) {
        // Lines fan out toward machines, so their labels are easier to tell apart near that end.
        let fractions = line.ends_at_machine.then_some(0.78).into_iter().chain(LABEL_FRACTIONS);
        let spots: Vec<_> =
            fractions.map(|it| (line.route.point_at(it), line.route.direction_at(it))).collect();
        let mut places = Vec::new();
        for distance in LABEL_DISTANCES {
            for &(at, direction) in &spots {
                for place in [distance, -distance].map(|across| at.step(direction, 0.0, across)) {
                    // Beside a slope, only a text that extends away from the line is clear of it.
                    let away = if place.x < at.x { Align::Right } else { Align::Left };
                    if direction.x.abs() > direction.y.abs() {
                        places.push((place, Align::Center));
                    }
                    places.push((place, away));
                }
            }
        }
        painter.dimmed = line.dimmed;
        painter.text_at_first_fit(bounds, &places, regular(11.5), line.color, &line.label);
    }
}
