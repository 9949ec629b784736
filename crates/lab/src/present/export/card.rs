//! Draws the thumbnail of a cluster for a gallery card.
//!
//! The output is a list of SVG paths without colors. The page's style sheet colors them for each theme by
//! their classes, which are short to keep the gallery small:
//! - `n` node, `r` inner ring, `k` leader's crown, `p` pause sign, `x` cross
//! - `w` link, `z` partition line, `a` arc of the hash ring
//! - `m` message, `c` log cell, `q` queued request
//! - modifiers: `o` hollow, `d` dashed, `i` impaired link, `b` backdrop, `off` crashed, `ill` degraded
//! - colors: `t0` to `t5` for terms, `s0` to `s6` for shards, and `g-` followed by a message's role

use std::f64::consts::{PI, TAU};
use std::fmt::Write as _;

use netsplit_sim::math::{cos, sin, sqrt};

use crate::catalog::ids::Body;
use crate::catalog::ids::Layout;
use crate::present::export::svg;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{Frame, LegendEntry, LinkFrame, MessageFrame, NodeFrame};

/// The thumbnail's width, in SVG user units.
pub const WIDTH: f64 = 280.0;
/// The thumbnail's height, in SVG user units.
pub const HEIGHT: f64 = 124.0;

/// More servers than this are arranged in a grid instead of an ellipse or a single column.
const MAX_BEFORE_GRID: usize = 16;
/// The largest cluster that is drawn with its logs and links.
const MAX_DETAILED_NODES: usize = 7;
/// The number of trailing log entries to draw.
const MAX_LOG_CELLS: usize = 4;
const MAX_MESSAGES: usize = 9;
/// The maximum number of requests to draw beside a server.
const MAX_QUEUE_DOTS: u32 = 9;
/// The length at which the longest queue is highlighted.
const LONG_QUEUE: u32 = 6;

/// Collects shapes, merging those with the same class into one `<path>`.
#[derive(Default)]
struct PathWriter {
    /// The class and path data of each path, in drawing order.
    paths: Vec<(String, String)>,
    /// The index of the current layer's first path. Merging stays within a layer to preserve the stacking
    /// order.
    layer_start: usize,
}

impl PathWriter {
    fn start_layer(&mut self) {
        self.layer_start = self.paths.len();
    }

    fn draw(&mut self, class: &str, path: &str) {
        match self.paths[self.layer_start..].iter_mut().find(|(other, _)| other == class) {
            Some((_, paths)) => paths.push_str(path),
            None => self.paths.push((class.to_owned(), path.to_owned())),
        }
    }

    fn line(&mut self, class: &str, points: &[(f64, f64)]) {
        let mut path = String::new();
        for (index, (x, y)) in points.iter().enumerate() {
            let _ = write!(
                path,
                "{}{} {}",
                if index == 0 { "M" } else { "L" },
                svg::coordinate(*x),
                svg::coordinate(*y)
            );
        }
        self.draw(class, &path);
    }

    fn circle(&mut self, class: &str, (x, y): (f64, f64), radius: f64) {
        let (left, radius, width) =
            (svg::coordinate(x - radius), svg::coordinate(radius), svg::coordinate(2.0 * radius));
        self.draw(
            class,
            &format!(
                "M{left} {}a{radius} {radius} 0 1 0 {width} 0a{radius} {radius} 0 1 0-{width} 0",
                svg::coordinate(y)
            ),
        );
    }

    /// Draws a rectangle centered on `(x, y)`.
    fn rect(&mut self, class: &str, (x, y): (f64, f64), (half_width, half_height): (f64, f64)) {
        let (width, height) = (svg::coordinate(2.0 * half_width), svg::coordinate(2.0 * half_height));
        self.draw(
            class,
            &format!(
                "M{} {}h{width}v{height}h-{width}z",
                svg::coordinate(x - half_width),
                svg::coordinate(y - half_height)
            ),
        );
    }

    fn cross(&mut self, (x, y): (f64, f64), size: f64) {
        self.line("x", &[(x - size, y - size), (x + size, y + size)]);
        self.line("x", &[(x + size, y - size), (x - size, y + size)]);
    }

    /// Draws the symbol for a message kind.
    fn message(&mut self, kind: &LegendEntry, (x, y): (f64, f64)) {
        let hollow_shapes = ["hollow_square", "tick_square", "hollow_triangle", "hollow_circle"];
        let hollow = if hollow_shapes.contains(&kind.shape.as_str()) { " o" } else { "" };
        let class = format!("m{hollow} g-{}", kind.role);
        match kind.shape.as_str() {
            "square" | "hollow_square" | "tick_square" => self.rect(&class, (x, y), (3.5, 3.5)),
            "diamond" => {
                self.draw(
                    &class,
                    &format!("M{} {}l4.5 4.5-4.5 4.5-4.5-4.5z", svg::coordinate(x), svg::coordinate(y - 4.5)),
                );
            }
            "triangle" | "hollow_triangle" => {
                self.draw(
                    &class,
                    &format!("M{} {}l4.2 7.4h-8.4z", svg::coordinate(x), svg::coordinate(y - 4.4)),
                );
            }
            "pill" => self.rect(&class, (x, y), (4.5, 2.2)),
            "hexagon" => {
                self.draw(
                    &class,
                    &format!("M{} {}l2-3.5h4l2 3.5-2 3.5h-4z", svg::coordinate(x - 4.0), svg::coordinate(y)),
                );
            }
            _ => self.circle(&class, (x, y), 3.4),
        }
    }

    fn finish(self) -> String {
        let path = |(class, path): (String, String)| format!("<path class=\"{class}\" d=\"{path}\"/>");
        self.paths.into_iter().map(path).collect()
    }
}

/// The position and size of a node.
#[derive(Clone, Copy)]
struct Placement {
    id: u32,
    center: (f64, f64),
    radius: f64,
}

/// Returns the contents of an `<svg>` element of size [`WIDTH`] by [`HEIGHT`]. Hues identify shards if
/// `shards` is true, and terms otherwise.
#[must_use]
pub fn card(frame: &Frame, legend: &[LegendEntry], shards: bool) -> String {
    let nodes: Vec<&NodeFrame> =
        frame.nodes.iter().filter(|node| !node.client && node.is_present()).collect();
    let hue = |hue: u32| hue_class(hue, shards);
    let mut writer = PathWriter::default();
    let is_ring = frame.layout() == Layout::Ring && !frame.ring.is_empty();
    let placements = match frame.layout.as_str() {
        "tiers" => tiered_layout(&nodes),
        _ => circular_layout(&nodes, is_ring),
    };
    let placement_of = |id: u32| placements.iter().find(|placement| placement.id == id).copied();
    if is_ring {
        draw_ring_arcs(&mut writer, frame, &hue);
    }
    draw_links(&mut writer, frame, &nodes, &placements);
    writer.start_layer();
    let longest_queue = nodes
        .iter()
        .filter_map(|node| node.queue)
        .map(|(serving, waiting, _)| serving + waiting)
        .max()
        .unwrap_or(0);
    for (node, placement) in nodes.iter().zip(&placements) {
        draw_node(&mut writer, node, *placement, &hue(node.hue));
        if frame.layout() == Layout::Tiers {
            draw_queue(&mut writer, node, *placement, longest_queue);
        } else if nodes.len() <= MAX_DETAILED_NODES && !is_ring {
            draw_log_cells(&mut writer, node, *placement, &hue);
        }
    }
    writer.start_layer();
    draw_partition(&mut writer, frame, &placements);
    writer.start_layer();
    if frame.layout() == Layout::Tiers {
        draw_client_requests(&mut writer, frame, &nodes, &placements);
    }
    let visible = frame
        .messages
        .iter()
        .filter_map(|message| Some((message, placement_of(message.from)?, placement_of(message.to)?)));
    for (message, from, to) in visible.take(MAX_MESSAGES) {
        draw_message(&mut writer, frame.time, message, legend, from.center, to.center);
    }
    writer.finish()
}

/// Returns the CSS class of a hue, such as `t3` for a term or `s3` for a shard. Hue 0 is neutral, and the
/// rest cycle through the palette.
fn hue_class(hue: u32, shards: bool) -> String {
    let (set, count) = if shards { ('s', 6) } else { ('t', 5) };
    format!("{set}{}", if hue == 0 { 0 } else { (hue - 1) % count + 1 })
}

/// Places each tier in a column, so that requests flow from left to right.
fn tiered_layout(nodes: &[&NodeFrame]) -> Vec<Placement> {
    let mut tiers: Vec<u8> = nodes.iter().map(|node| node.tier).collect();
    tiers.sort_unstable();
    tiers.dedup();
    // The x coordinates of the first and last columns.
    let (first, last) = if tiers.len() > 2 { (46.0, 190.0) } else { (78.0, 160.0) };
    let step = (last - first) / (tiers.len().max(2) - 1) as f64;
    // Indexed by tier, which is a `u8`.
    let mut placed_per_tier = [0usize; 256];
    let placement = |node: &&NodeFrame| {
        let column = tiers.iter().position(|tier| *tier == node.tier).unwrap_or(0);
        let count = nodes.iter().filter(|other| other.tier == node.tier).count();
        let index = placed_per_tier[usize::from(node.tier)];
        placed_per_tier[usize::from(node.tier)] += 1;
        let x = first + step * column as f64;
        if count > MAX_BEFORE_GRID {
            // Split a large tier into columns of ten.
            let (row, col) = ((index % 10) as f64, (index / 10) as f64);
            return Placement { id: node.id, center: (x + 10.0 * col, 11.0 + 11.3 * row), radius: 3.6 };
        }
        let pitch = ((HEIGHT - 8.0) / count as f64).min(24.0);
        let y = HEIGHT / 2.0 + pitch * (index as f64 - (count as f64 - 1.0) / 2.0);
        Placement {
            id: node.id,
            center: (x, y),
            radius: if node.body() == Body::Balancer {
                (pitch * 0.42).min(13.0)
            } else {
                (pitch * 0.4).min(9.5)
            },
        }
    };
    let mut placements: Vec<Placement> = nodes.iter().map(placement).collect();
    // Enlarge a load balancer that is alone in its tier.
    for (node, placement) in nodes.iter().zip(&mut placements) {
        if node.body() == Body::Balancer && nodes.iter().filter(|other| other.tier == node.tier).count() == 1
        {
            placement.radius = 13.0;
        }
    }
    placements
}

/// Places servers on an ellipse, or in a grid if there are many. Client-like nodes go on the left and right
/// edges.
fn circular_layout(nodes: &[&NodeFrame], is_ring: bool) -> Vec<Placement> {
    let is_client = |node: &NodeFrame| node.body() == Body::Client;
    let count = nodes.iter().filter(|node| !is_client(node)).count();
    let (mut servers, mut clients) = (0usize, 0usize);
    let midpoint = (WIDTH / 2.0, HEIGHT / 2.0 + if is_ring { 0.0 } else { 4.0 });
    let (radius_x, radius_y, radius) = match count {
        _ if is_ring => (26.0, 26.0, 8.0_f64.min(60.0 / count.max(1) as f64)),
        0..=MAX_DETAILED_NODES => (60.0, 41.0, 10.5),
        _ => (92.0, 44.0, 7.0),
    };
    let placement = |node: &&NodeFrame| {
        if is_client(node) {
            clients += 1;
            let (is_left, row) = (clients % 2 == 1, (clients - 1) / 2);
            let x = if is_left { 24.0 } else { WIDTH - 24.0 };
            return Placement { id: node.id, center: (x, 34.0 + 28.0 * row as f64), radius: 8.0 };
        }
        servers += 1;
        let index = (servers - 1) as f64;
        if count > MAX_BEFORE_GRID {
            let pitch = sqrt(WIDTH * HEIGHT / count as f64);
            let columns = (WIDTH / pitch).floor().max(1.0);
            let rows = (count as f64 / columns).ceil();
            let (row, column) = ((index / columns).floor(), index % columns);
            let center = (WIDTH / columns * (column + 0.5), HEIGHT / rows * (row + 0.5));
            return Placement { id: node.id, center, radius: (pitch * 0.32).min(6.0) };
        }
        if count == 1 {
            return Placement { id: node.id, center: midpoint, radius: 13.0 };
        }
        // Use the stage's angles, so that the card resembles the scenario that it opens.
        let angle = if is_ring {
            -PI / 2.0 + index * TAU / count as f64
        } else {
            -PI + PI / count as f64 - index * TAU / count as f64
        };
        Placement {
            id: node.id,
            center: (midpoint.0 + radius_x * cos(angle), midpoint.1 + radius_y * sin(angle)),
            radius,
        }
    };
    nodes.iter().map(placement).collect()
}

/// A range of the hash ring with a single owner. Positions are fractions of a full turn.
struct RingSegment {
    from: f64,
    to: f64,
    owner: u32,
    moving: bool,
}

/// Draws the hash ring in its owners' hues, merging adjacent arcs that have the same owner.
fn draw_ring_arcs(writer: &mut PathWriter, frame: &Frame, hue: &dyn Fn(u32) -> String) {
    let (x, y, radius) = (WIDTH / 2.0, HEIGHT / 2.0, 50.0);
    let mut segments: Vec<RingSegment> = Vec::new();
    for arc in &frame.ring {
        // An arc that wraps around ends in the next turn.
        let to = if arc.to <= arc.from { arc.to + 1.0 } else { arc.to };
        let moving = arc.moving_from.is_some();
        match segments.last_mut().filter(|last| last.owner == arc.owner && last.moving == moving) {
            Some(last) if (last.to - arc.from).abs() < 1e-9 => last.to = to,
            _ => segments.push(RingSegment { from: arc.from, to, owner: arc.owner, moving }),
        }
    }
    for RingSegment { from, to, owner, moving } in segments {
        let owner_hue = frame.nodes.iter().find(|node| node.id == owner).map_or(0, |node| node.hue);
        // Leave a gap between neighbors. Also stop short of a full turn, which one SVG arc cannot draw.
        let (from, to) = (from + 0.002, (to - 0.002).min(from + 0.997));
        if to <= from {
            continue;
        }
        let radius = if moving { radius + 6.0 } else { radius };
        let point = |fraction: f64| {
            let angle = -PI / 2.0 + fraction * TAU;
            (svg::coordinate(x + radius * cos(angle)), svg::coordinate(y + radius * sin(angle)))
        };
        let ((x0, y0), (x1, y1)) = (point(from), point(to));
        let large = u8::from(to - from > 0.5);
        writer.draw(
            &format!("a {}", hue(owner_hue)),
            &format!("M{x0} {y0}A{radius} {radius} 0 {large} 1 {x1} {y1}", radius = svg::coordinate(radius)),
        );
    }
}

/// Draws the links between nodes, marking those that are cut or impaired. Large clusters get no links.
fn draw_links(writer: &mut PathWriter, frame: &Frame, nodes: &[&NodeFrame], placements: &[Placement]) {
    writer.start_layer();
    let side = |id: u32| {
        let sides = frame.partitions.iter().flat_map(|partition| &partition.sides);
        sides.enumerate().find(|(_, side)| side.contains(&id)).map(|(index, _)| index)
    };
    let is_tiered = frame.layout() == Layout::Tiers;
    let max_nodes = if is_tiered { 2 * MAX_BEFORE_GRID } else { MAX_DETAILED_NODES + 1 };
    if nodes.len() > max_nodes {
        return;
    }
    for (index, (node, placement)) in nodes.iter().zip(placements).enumerate() {
        for (other, end) in nodes.iter().zip(placements).skip(index + 1) {
            let tier_distance = other.tier.abs_diff(node.tier);
            if is_tiered && tier_distance != 1 {
                continue;
            }
            let between = |link: &&LinkFrame| {
                (link.from, link.to) == (node.id, other.id) || (link.to, link.from) == (node.id, other.id)
            };
            let state = frame.links.iter().find(between).map(|link| link.state.as_str());
            let partitioned = !frame.partitions.is_empty() && side(node.id) != side(other.id);
            let class = match state {
                _ if partitioned => "w d",
                Some("cut") => "w d",
                Some(_) => "w i",
                None => "w",
            };
            writer.line(class, &[placement.center, end.center]);
        }
    }
}

/// Draws a node with its status and its leader or candidate mark.
fn draw_node(writer: &mut PathWriter, node: &NodeFrame, placement: Placement, hue: &str) {
    let Placement { center: (x, y), radius, .. } = placement;
    let crashed = node.status() == NodeStatus::Crashed;
    // Any other badge, such as a slow processor or a full disk, marks the node as degraded.
    let neutral_badges = ["crash", "pause", "left_out", "waits_for_a_lock"];
    let degraded = node.badges.iter().any(|(kind, _)| !neutral_badges.contains(&kind.as_str()));
    let boxed = matches!(node.body.as_str(), "client" | "backend");
    let class = match () {
        () if crashed => "n off".to_owned(),
        () if degraded => "n ill".to_owned(),
        () => format!("n {hue}"),
    };
    if boxed {
        writer.rect(&class, (x, y), (radius * 1.15, radius * 0.85));
    } else {
        writer.circle(&class, (x, y), radius);
    }
    if crashed {
        return writer.cross((x, y), radius * 0.36);
    }
    if node.status() == NodeStatus::Paused {
        writer.line("p", &[(x - radius * 0.25, y - radius * 0.4), (x - radius * 0.25, y + radius * 0.4)]);
        writer.line("p", &[(x + radius * 0.25, y - radius * 0.4), (x + radius * 0.25, y + radius * 0.4)]);
    }
    match node.mark.as_str() {
        mark @ ("leader" | "leader_in_doubt") => {
            if radius > 6.0 && !boxed {
                writer.circle(&format!("r {hue}"), (x, y), radius - 3.0);
            }
            let class = if mark == "leader" { format!("k {hue}") } else { format!("k o {hue}") };
            let top = y - if boxed { radius * 0.85 } else { radius } - 3.5;
            writer.draw(
                &class,
                &format!(
                    "M{} {}l-.8-6.500 3.500 2.700 2.800-3.900 2.800 3.900 3.500-2.700-.8 6.500z",
                    svg::coordinate(x - 5.5),
                    svg::coordinate(top)
                ),
            );
        }
        "candidate" if radius > 6.0 => writer.circle(&format!("r d {hue}"), (x, y), radius - 3.0),
        _ => {}
    }
}

/// Draws the end of a node's log on the side that faces away from the center.
fn draw_log_cells(
    writer: &mut PathWriter,
    node: &NodeFrame,
    placement: Placement,
    hue: &dyn Fn(u32) -> String,
) {
    let tail = &node.cells[node.cells.len().saturating_sub(MAX_LOG_CELLS)..];
    let (x, y) = placement.center;
    let gap = placement.radius + 9.0;
    for (index, (_, cell_hue, committed)) in tail.iter().enumerate() {
        let step = 8.5;
        let from = if x < WIDTH / 2.0 { x - gap - step * (tail.len() - 1) as f64 } else { x + gap };
        let center = (from + step * index as f64, y);
        if *committed {
            writer.rect(&format!("c {}", hue(*cell_hue)), center, (3.5, 3.5));
        } else {
            writer.rect(&format!("c o {}", hue(*cell_hue)), center, (3.0, 3.0));
        }
    }
}

/// Draws a dot for each request in service or waiting, to the right of the node.
fn draw_queue(writer: &mut PathWriter, node: &NodeFrame, placement: Placement, longest: u32) {
    // The smallest nodes, such as those in a grid, leave no room for a queue.
    let Some((serving, waiting, _)) = node.queue.filter(|_| placement.radius > 3.8) else { return };
    let total = serving + waiting;
    let class = if total == longest && total >= LONG_QUEUE { "q ill" } else { "q" };
    let radius = (placement.radius * 0.3).clamp(1.2, 2.4);
    for index in 0..total.min(MAX_QUEUE_DOTS) {
        let x = placement.center.0 + placement.radius * 1.15 + 6.0 + f64::from(index) * (2.0 * radius + 2.6);
        writer.circle(class, (x, placement.center.1), radius);
    }
}

/// Draws up to three requests approaching each node of the first tier. The clients themselves are not drawn.
fn draw_client_requests(
    writer: &mut PathWriter,
    frame: &Frame,
    nodes: &[&NodeFrame],
    placements: &[Placement],
) {
    let first_tier = nodes.iter().map(|node| node.tier).min().unwrap_or(0);
    for (node, placement) in nodes.iter().zip(placements).filter(|(node, _)| node.tier == first_tier) {
        let incoming = frame.messages.iter().filter(|message| message.to == node.id && !message.lost);
        let from_client = |message: &&MessageFrame| nodes.iter().all(|node| node.id != message.from);
        let count = incoming.filter(from_client).count().clamp(1, 3);
        for index in 0..count {
            let x = placement.center.0 - placement.radius - 8.0 - 10.0 * index as f64;
            writer.circle(
                "m g-client",
                (x, placement.center.1),
                if placement.radius > 8.0 { 3.4 } else { 2.0 },
            );
        }
    }
}

fn draw_message(
    writer: &mut PathWriter,
    now: u64,
    message: &MessageFrame,
    legend: &[LegendEntry],
    from: (f64, f64),
    to: (f64, f64),
) {
    let span = message.due.saturating_sub(message.sent).max(1) as f64;
    let fraction = (now.saturating_sub(message.sent) as f64 / span).min(1.0);
    // Keep to the middle half of the link, clear of the nodes.
    let fraction = if message.held || message.lost { 0.5 } else { 0.25 + 0.5 * fraction };
    let position = (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction);
    match legend.get(usize::from(message.kind)) {
        _ if message.lost => writer.cross(position, 2.8),
        Some(kind) => writer.message(kind, position),
        None => {}
    }
}

/// Draws a zigzag line for the first partition whose sides a straight line can separate.
fn draw_partition(writer: &mut PathWriter, frame: &Frame, placements: &[Placement]) {
    let separator = frame.partitions.iter().find_map(|partition| {
        let nodes: Vec<(Placement, bool)> = (placements.iter())
            .filter(|placement| partition.sides.iter().any(|side| side.contains(&placement.id)))
            .map(|placement| (*placement, partition.sides[0].contains(&placement.id)))
            .collect();
        best_separator(&nodes)
    });
    let Some(Separator { normal, offset, .. }) = separator else { return };
    // Center the zigzag on the point of the line that is closest to the middle of the thumbnail.
    let tangent = (-normal.1, normal.0);
    let origin = (normal.0 * offset, normal.1 * offset);
    let midpoint = (WIDTH / 2.0 - origin.0) * tangent.0 + (HEIGHT / 2.0 - origin.1) * tangent.1;
    // A steep line spans the height of the thumbnail. A flat one has a fixed length.
    let half_length = if tangent.1.abs() > 0.6 { 54.0 / tangent.1.abs() } else { 96.0 };
    let teeth = (half_length / 4.0) as i32;
    let point = |index: i32| {
        let distance = midpoint + half_length * f64::from(index) / f64::from(teeth);
        let zigzag = match index.rem_euclid(2) {
            _ if index.abs() == teeth => 0.0,
            0 => 3.5,
            _ => -3.5,
        };
        (
            origin.0 + tangent.0 * distance + normal.0 * zigzag,
            origin.1 + tangent.1 * distance + normal.1 * zigzag,
        )
    };
    let points: Vec<(f64, f64)> = (-teeth..=teeth).map(point).collect();
    writer.line("z b", &[points[0], points[points.len() - 1]]);
    writer.start_layer();
    writer.line("z", &points);
}

/// A straight line between two groups of nodes: the points whose dot product with `normal` equals `offset`.
#[derive(Clone, Copy)]
struct Separator {
    normal: (f64, f64),
    offset: f64,
    /// The width of the empty strip between the groups.
    gap: f64,
}

/// Tries 48 directions and returns the line with the widest gap between the two sides, if any separates them.
/// Each node comes with a flag that is true if it is on the first side.
fn best_separator(nodes: &[(Placement, bool)]) -> Option<Separator> {
    let mut best: Option<Separator> = None;
    for index in 0..48 {
        let angle = f64::from(index) * TAU / 48.0;
        let normal = (cos(angle), sin(angle));
        let project = |node: &Placement| node.center.0 * normal.0 + node.center.1 * normal.1;
        let first_side = nodes.iter().filter(|(_, is_first)| *is_first);
        let other_side = nodes.iter().filter(|(_, is_first)| !*is_first);
        let gap_start = first_side.map(|(node, _)| project(node) + node.radius).fold(f64::MIN, f64::max);
        let gap_end = other_side.map(|(node, _)| project(node) - node.radius).fold(f64::MAX, f64::min);
        let gap = gap_end - gap_start;
        // An empty side keeps the initial value of its fold, which makes the gap huge.
        let has_both_sides = gap < WIDTH;
        if gap > 6.0 && has_both_sides && best.is_none_or(|best| gap > best.gap) {
            best = Some(Separator { normal, offset: f64::midpoint(gap_start, gap_end), gap });
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::present::frame::PartitionFrame;

    fn node(id: u32) -> NodeFrame {
        NodeFrame { id, hue: 2, status: "up".into(), body: "ring".into(), ..NodeFrame::default() }
    }

    #[test]
    fn a_partition_runs_between_its_sides() {
        let mut frame = Frame { layout: "circle".into(), ..Frame::default() };
        frame.nodes = (0..5).map(node).collect();
        frame.nodes[1].mark = "leader".into();
        assert!(!card(&frame, &[], false).contains("class=\"z\""));
        frame.partitions = vec![PartitionFrame { fault: 0, sides: vec![vec![0, 1], vec![2, 3, 4]] }];
        let svg = card(&frame, &[], false);
        assert!(svg.contains("class=\"z\"") && svg.contains("class=\"w d\""), "{svg}");
        assert!(svg.contains("class=\"k t2\""), "{svg}");
        // No straight line separates these sides.
        frame.partitions[0].sides = vec![vec![0, 2], vec![1, 3, 4]];
        assert!(!card(&frame, &[], false).contains("class=\"z\""));
    }

    #[test]
    fn every_node_fits_in_the_thumbnail() {
        for count in [1, 2, 3, 5, 7, 8, 16, 30, 300] {
            let nodes: Vec<NodeFrame> = (0..count).map(node).collect();
            let nodes: Vec<&NodeFrame> = nodes.iter().collect();
            for placement in circular_layout(&nodes, false).iter().chain(&circular_layout(&nodes, true)) {
                let ((x, y), radius) = (placement.center, placement.radius);
                assert!(
                    x >= radius && x + radius <= WIDTH && y >= radius && y + radius <= HEIGHT,
                    "{count}: {x} {y} {radius}"
                );
            }
        }
    }
}
