//! The small picture of a cluster for a card of the gallery, drawn from a frame. It has no colours of its own: its paths have
//! classes, and the page's style sheet says what these look like in either theme.

use std::f64::consts::{PI, TAU};
use std::fmt::Write as _;

use netsplit_sim::math::{cos, sin, sqrt};

use crate::catalog::ids::Body;
use crate::catalog::ids::Layout;
use crate::present::export::svg;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{Frame, LegendEntry, LinkFrame, MessageFrame, NodeFrame};

/// Width of the picture.
pub const WIDTH: f64 = 280.0;
/// Height of the picture.
pub const HEIGHT: f64 = 124.0;

/// More servers than this stand in rows.
const ROUND: usize = 16;
/// Up to so many have their logs beside them, and all their links.
const FEW: usize = 7;
/// Entries of a log that are drawn: the last ones.
const CELLS: usize = 4;
/// Messages that are drawn.
const MESSAGES: usize = 9;
/// Requests that are drawn beside a server.
const QUEUE: u32 = 9;
/// A queue as long as this stands out.
const LONG: u32 = 6;

/// Paths by their classes, in the order in which they are drawn.
#[derive(Default)]
struct Pen {
    paths: Vec<(String, String)>,
    /// Where the present layer begins: only within it paths of one class become one.
    layer: usize,
}

impl Pen {
    fn layer(&mut self) {
        self.layer = self.paths.len();
    }

    fn draw(&mut self, class: &str, path: &str) {
        match self.paths[self.layer..].iter_mut().find(|(known, _)| known == class) {
            Some((_, paths)) => paths.push_str(path),
            None => self.paths.push((class.to_owned(), path.to_owned())),
        }
    }

    fn line(&mut self, class: &str, points: &[(f64, f64)]) {
        let mut path = String::new();
        for (order, (x, y)) in points.iter().enumerate() {
            let _ = write!(
                path,
                "{}{} {}",
                if order == 0 { "M" } else { "L" },
                svg::coordinate(*x),
                svg::coordinate(*y)
            );
        }
        self.draw(class, &path);
    }

    fn circle(&mut self, class: &str, (x, y): (f64, f64), r: f64) {
        let (left, r, wide) = (svg::coordinate(x - r), svg::coordinate(r), svg::coordinate(2.0 * r));
        self.draw(
            class,
            &format!("M{left} {}a{r} {r} 0 1 0 {wide} 0a{r} {r} 0 1 0-{wide} 0", svg::coordinate(y)),
        );
    }

    /// A box around a point, by half its width and height.
    fn rect(&mut self, class: &str, (x, y): (f64, f64), (half, tall): (f64, f64)) {
        let (wide, high) = (svg::coordinate(2.0 * half), svg::coordinate(2.0 * tall));
        self.draw(
            class,
            &format!("M{} {}h{wide}v{high}h-{wide}z", svg::coordinate(x - half), svg::coordinate(y - tall)),
        );
    }

    fn cross(&mut self, (x, y): (f64, f64), size: f64) {
        self.line("x", &[(x - size, y - size), (x + size, y + size)]);
        self.line("x", &[(x + size, y - size), (x - size, y + size)]);
    }

    /// The shape of a kind of message.
    fn message(&mut self, kind: &LegendEntry, (x, y): (f64, f64)) {
        let hollow = ["hollow_square", "tick_square", "hollow_triangle", "hollow_circle"];
        let hollow = if hollow.contains(&kind.shape.as_str()) { " o" } else { "" };
        let class = format!("m{hollow} g-{}", kind.role);
        let (x, y) = (x, y);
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

    fn done(self) -> String {
        let path = |(class, path): (String, String)| format!("<path class=\"{class}\" d=\"{path}\"/>");
        self.paths.into_iter().map(path).collect()
    }
}

/// A node's place and size.
#[derive(Clone, Copy)]
struct Spot {
    id: u32,
    at: (f64, f64),
    r: f64,
}

/// The picture's content: what is to stand in an `svg` of [`WIDTH`] by [`HEIGHT`]. With `shards` hues are those of shards,
/// otherwise those of terms.
#[must_use]
pub fn card(frame: &Frame, legend: &[LegendEntry], shards: bool) -> String {
    let nodes: Vec<&NodeFrame> =
        frame.nodes.iter().filter(|node| !node.client && node.is_present()).collect();
    let hue = |hue: u32| hue_class(hue, shards);
    let mut pen = Pen::default();
    let ring = frame.layout() == Layout::Ring && !frame.ring.is_empty();
    let spots = match frame.layout.as_str() {
        "tiers" => tiers(&nodes),
        _ => round(&nodes, ring),
    };
    let place = |id: u32| spots.iter().find(|spot| spot.id == id).copied();
    if ring {
        arcs(&mut pen, frame, &hue);
    }
    links(&mut pen, frame, &nodes, &spots);
    pen.layer();
    let longest =
        nodes.iter().filter_map(|node| node.queue).map(|queue| queue.0 + queue.1).max().unwrap_or(0);
    for (node, spot) in nodes.iter().zip(&spots) {
        shape(&mut pen, node, *spot, &hue(node.hue));
        if frame.layout() == Layout::Tiers {
            queue(&mut pen, node, *spot, longest);
        } else if nodes.len() <= FEW && !ring {
            cells(&mut pen, node, *spot, &hue);
        }
    }
    pen.layer();
    partition(&mut pen, frame, &spots);
    pen.layer();
    if frame.layout() == Layout::Tiers {
        arriving(&mut pen, frame, &nodes, &spots);
    }
    let drawn =
        frame.messages.iter().filter_map(|message| Some((message, place(message.from)?, place(message.to)?)));
    for (message, from, to) in drawn.take(MESSAGES) {
        travelling(&mut pen, frame.time, message, legend, from.at, to.at);
    }
    pen.done()
}

/// The style sheet's name of a hue: `t3` for a term, `s3` for a shard; they go round.
fn hue_class(hue: u32, shards: bool) -> String {
    let (set, count) = if shards { ('s', 6) } else { ('t', 5) };
    format!("{set}{}", if hue == 0 { 0 } else { (hue - 1) % count + 1 })
}

/// In columns from the left to the right, as requests go.
fn tiers(nodes: &[&NodeFrame]) -> Vec<Spot> {
    let mut known: Vec<u8> = nodes.iter().map(|node| node.tier).collect();
    known.sort_unstable();
    known.dedup();
    let (first, last) = if known.len() > 2 { (46.0, 190.0) } else { (78.0, 160.0) };
    let step = (last - first) / (known.len().max(2) - 1) as f64;
    let mut taken = [0usize; 256];
    let spot = |node: &&NodeFrame| {
        let column = known.iter().position(|tier| *tier == node.tier).unwrap_or(0);
        let count = nodes.iter().filter(|other| other.tier == node.tier).count();
        let order = taken[usize::from(node.tier)];
        taken[usize::from(node.tier)] += 1;
        let x = first + step * column as f64;
        if count > ROUND {
            // A crowd: ten to a column.
            let (row, col) = ((order % 10) as f64, (order / 10) as f64);
            return Spot { id: node.id, at: (x + 10.0 * col, 11.0 + 11.3 * row), r: 3.6 };
        }
        let pitch = ((HEIGHT - 8.0) / count as f64).min(24.0);
        let y = HEIGHT / 2.0 + pitch * (order as f64 - (count as f64 - 1.0) / 2.0);
        Spot {
            id: node.id,
            at: (x, y),
            r: if node.body() == Body::Balancer { (pitch * 0.42).min(13.0) } else { (pitch * 0.4).min(9.5) },
        }
    };
    let mut spots: Vec<Spot> = nodes.iter().map(spot).collect();
    // One alone may be larger.
    for (node, spot) in nodes.iter().zip(&mut spots) {
        if node.body() == Body::Balancer && nodes.iter().filter(|other| other.tier == node.tier).count() == 1
        {
            spot.r = 13.0;
        }
    }
    spots
}

/// Servers on an ellipse, whoever only asks at the sides; many in rows.
fn round(nodes: &[&NodeFrame], ring: bool) -> Vec<Spot> {
    let outside = |node: &NodeFrame| node.body() == Body::Client;
    let count = nodes.iter().filter(|node| !outside(node)).count();
    let (mut servers, mut others) = (0usize, 0usize);
    let middle = (WIDTH / 2.0, HEIGHT / 2.0 + if ring { 0.0 } else { 4.0 });
    let (a, b, r) = match count {
        _ if ring => (26.0, 26.0, 8.0_f64.min(60.0 / count.max(1) as f64)),
        0..=FEW => (60.0, 41.0, 10.5),
        _ => (92.0, 44.0, 7.0),
    };
    let spot = |node: &&NodeFrame| {
        if outside(node) {
            others += 1;
            let (side, row) = (others % 2, (others - 1) / 2);
            let x = if side == 1 { 24.0 } else { WIDTH - 24.0 };
            return Spot { id: node.id, at: (x, 34.0 + 28.0 * row as f64), r: 8.0 };
        }
        servers += 1;
        let order = (servers - 1) as f64;
        if count > ROUND {
            let pitch = sqrt(WIDTH * HEIGHT / count as f64);
            let columns = (WIDTH / pitch).floor().max(1.0);
            let rows = (count as f64 / columns).ceil();
            let (row, column) = ((order / columns).floor(), order % columns);
            let at = (WIDTH / columns * (column + 0.5), HEIGHT / rows * (row + 0.5));
            return Spot { id: node.id, at, r: (pitch * 0.32).min(6.0) };
        }
        if count == 1 {
            return Spot { id: node.id, at: middle, r: 13.0 };
        }
        // As on the stage, so that a card looks like what it opens.
        let turn = if ring {
            -PI / 2.0 + order * TAU / count as f64
        } else {
            -PI + PI / count as f64 - order * TAU / count as f64
        };
        Spot { id: node.id, at: (middle.0 + a * cos(turn), middle.1 + b * sin(turn)), r }
    };
    nodes.iter().map(spot).collect()
}

/// Who owns which part of the ring; neighbouring parts of one owner are one.
fn arcs(pen: &mut Pen, frame: &Frame, hue: &dyn Fn(u32) -> String) {
    let (x, y, r) = (WIDTH / 2.0, HEIGHT / 2.0, 50.0);
    let mut parts: Vec<(f64, f64, u32, bool)> = Vec::new();
    for arc in &frame.ring {
        let to = if arc.to <= arc.from { arc.to + 1.0 } else { arc.to };
        match parts.last_mut().filter(|last| last.2 == arc.owner && last.3 == arc.moving_from.is_some()) {
            Some(last) if (last.1 - arc.from).abs() < 1e-9 => last.1 = to,
            _ => parts.push((arc.from, to, arc.owner, arc.moving_from.is_some())),
        }
    }
    for (from, to, owner, moving) in parts {
        let own = frame.nodes.iter().find(|node| node.id == owner).map_or(0, |node| node.hue);
        // A gap between neighbours; a whole circle is no arc.
        let (from, to) = (from + 0.002, (to - 0.002).min(from + 0.997));
        if to <= from {
            continue;
        }
        let r = if moving { r + 6.0 } else { r };
        let point = |share: f64| {
            let turn = -PI / 2.0 + share * TAU;
            (svg::coordinate(x + r * cos(turn)), svg::coordinate(y + r * sin(turn)))
        };
        let ((x0, y0), (x1, y1)) = (point(from), point(to));
        let large = u8::from(to - from > 0.5);
        pen.draw(
            &format!("a {}", hue(own)),
            &format!("M{x0} {y0}A{r} {r} 0 {large} 1 {x1} {y1}", r = svg::coordinate(r)),
        );
    }
}

/// Links that are there, and those that are cut.
fn links(pen: &mut Pen, frame: &Frame, nodes: &[&NodeFrame], spots: &[Spot]) {
    pen.layer();
    let side = |id: u32| {
        let sides = frame.partitions.iter().flat_map(|partition| &partition.sides);
        sides.enumerate().find(|(_, side)| side.contains(&id)).map(|(at, _)| at)
    };
    let tiers = frame.layout() == Layout::Tiers;
    if !tiers && nodes.len() > FEW + 1 || nodes.len() > 2 * ROUND {
        return;
    }
    for (order, (node, spot)) in nodes.iter().zip(spots).enumerate() {
        for (other, end) in nodes.iter().zip(spots).skip(order + 1) {
            let near = other.tier.abs_diff(node.tier);
            if tiers && near != 1 {
                continue;
            }
            let between = |link: &&LinkFrame| {
                (link.from, link.to) == (node.id, other.id) || (link.to, link.from) == (node.id, other.id)
            };
            let state = frame.links.iter().find(between).map(|link| link.state.as_str());
            let apart = !frame.partitions.is_empty() && side(node.id) != side(other.id);
            let class = match state {
                _ if apart => "w d",
                Some("cut") => "w d",
                Some(_) => "w i",
                None => "w",
            };
            pen.line(class, &[spot.at, end.at]);
        }
    }
}

fn shape(pen: &mut Pen, node: &NodeFrame, spot: Spot, hue: &str) {
    let Spot { at: (x, y), r, .. } = spot;
    let crashed = node.status() == NodeStatus::Crashed;
    let well = ["crash", "pause", "left_out", "waits_for_a_lock"];
    let ill = node.badges.iter().any(|(kind, _)| !well.contains(&kind.as_str()));
    let boxed = matches!(node.body.as_str(), "client" | "backend");
    let class = match () {
        () if crashed => "n off".to_owned(),
        () if ill => "n ill".to_owned(),
        () => format!("n {hue}"),
    };
    if boxed {
        pen.rect(&class, (x, y), (r * 1.15, r * 0.85));
    } else {
        pen.circle(&class, (x, y), r);
    }
    if crashed {
        return pen.cross((x, y), r * 0.36);
    }
    if node.status() == NodeStatus::Paused {
        pen.line("p", &[(x - r * 0.25, y - r * 0.4), (x - r * 0.25, y + r * 0.4)]);
        pen.line("p", &[(x + r * 0.25, y - r * 0.4), (x + r * 0.25, y + r * 0.4)]);
    }
    match node.mark.as_str() {
        mark @ ("leader" | "leader_in_doubt") => {
            if r > 6.0 && !boxed {
                pen.circle(&format!("r {hue}"), (x, y), r - 3.0);
            }
            let class = if mark == "leader" { format!("k {hue}") } else { format!("k o {hue}") };
            let top = y - if boxed { r * 0.85 } else { r } - 3.5;
            pen.draw(
                &class,
                &format!(
                    "M{} {}l-.8-6.500 3.500 2.700 2.800-3.900 2.800 3.900 3.500-2.700-.8 6.500z",
                    svg::coordinate(x - 5.5),
                    svg::coordinate(top)
                ),
            );
        }
        "candidate" if r > 6.0 => pen.circle(&format!("r d {hue}"), (x, y), r - 3.0),
        _ => {}
    }
}

/// The end of its log, on the side that looks outwards.
fn cells(pen: &mut Pen, node: &NodeFrame, spot: Spot, hue: &dyn Fn(u32) -> String) {
    let shown = &node.cells[node.cells.len().saturating_sub(CELLS)..];
    let (x, y) = spot.at;
    let gap = spot.r + 9.0;
    for (order, (_, term, solid)) in shown.iter().enumerate() {
        let step = 8.5;
        let from = if x < WIDTH / 2.0 { x - gap - step * (shown.len() - 1) as f64 } else { x + gap };
        let at = (from + step * order as f64, y);
        if *solid {
            pen.rect(&format!("c {}", hue(*term)), at, (3.5, 3.5));
        } else {
            pen.rect(&format!("c o {}", hue(*term)), at, (3.0, 3.0));
        }
    }
}

/// Requests in service and waiting, at its right.
fn queue(pen: &mut Pen, node: &NodeFrame, spot: Spot, longest: u32) {
    let Some((serving, waiting, _)) = node.queue.filter(|_| spot.r > 3.8) else { return };
    let all = serving + waiting;
    let class = if all == longest && all >= LONG { "q ill" } else { "q" };
    let r = (spot.r * 0.3).clamp(1.2, 2.4);
    for order in 0..all.min(QUEUE) {
        let x = spot.at.0 + spot.r * 1.15 + 6.0 + f64::from(order) * (2.0 * r + 2.6);
        pen.circle(class, (x, spot.at.1), r);
    }
}

/// Requests of clients, who are not drawn themselves, on their way to the first tier.
fn arriving(pen: &mut Pen, frame: &Frame, nodes: &[&NodeFrame], spots: &[Spot]) {
    let first = nodes.iter().map(|node| node.tier).min().unwrap_or(0);
    for (node, spot) in nodes.iter().zip(spots).filter(|(node, _)| node.tier == first) {
        let to = frame.messages.iter().filter(|message| message.to == node.id && !message.lost);
        let own = |message: &&MessageFrame| nodes.iter().all(|node| node.id != message.from);
        let count = to.filter(own).count().clamp(1, 3);
        for order in 0..count {
            let x = spot.at.0 - spot.r - 8.0 - 10.0 * order as f64;
            pen.circle("m g-client", (x, spot.at.1), if spot.r > 8.0 { 3.4 } else { 2.0 });
        }
    }
}

fn travelling(
    pen: &mut Pen,
    now: u64,
    message: &MessageFrame,
    legend: &[LegendEntry],
    from: (f64, f64),
    to: (f64, f64),
) {
    let span = message.due.saturating_sub(message.sent).max(1) as f64;
    let share = (now.saturating_sub(message.sent) as f64 / span).min(1.0);
    // Between the nodes, not on them.
    let share = if message.held || message.lost { 0.5 } else { 0.25 + 0.5 * share };
    let here = (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
    match legend.get(usize::from(message.kind)) {
        _ if message.lost => pen.cross(here, 2.8),
        Some(kind) => pen.message(kind, here),
        None => {}
    }
}

/// The jagged line of the first partition that a straight line can show.
fn partition(pen: &mut Pen, frame: &Frame, spots: &[Spot]) {
    let parted = frame.partitions.iter().find_map(|partition| {
        let side: Vec<(Spot, bool)> = (spots.iter())
            .filter(|spot| partition.sides.iter().any(|side| side.contains(&spot.id)))
            .map(|spot| (*spot, partition.sides[0].contains(&spot.id)))
            .collect();
        widest(&side)
    });
    let Some((normal, middle)) = parted else { return };
    // Through the picture along the line, as far as its edges.
    let along = (-normal.1, normal.0);
    let foot = (normal.0 * middle, normal.1 * middle);
    let centre = (WIDTH / 2.0 - foot.0) * along.0 + (HEIGHT / 2.0 - foot.1) * along.1;
    let half = if along.1.abs() > 0.6 { 54.0 / along.1.abs() } else { 96.0 };
    let teeth = (half / 4.0) as i32;
    let point = |order: i32| {
        let way = centre + half * f64::from(order) / f64::from(teeth);
        let out = match order.rem_euclid(2) {
            _ if order.abs() == teeth => 0.0,
            0 => 3.5,
            _ => -3.5,
        };
        (foot.0 + along.0 * way + normal.0 * out, foot.1 + along.1 * way + normal.1 * out)
    };
    let points: Vec<(f64, f64)> = (-teeth..=teeth).map(point).collect();
    pen.line("z b", &[points[0], points[points.len() - 1]]);
    pen.layer();
    pen.line("z", &points);
}

/// The line that parts the sides with the most room: its normal, and how far along it the line lies.
fn widest(nodes: &[(Spot, bool)]) -> Option<((f64, f64), f64)> {
    let mut best: Option<(f64, (f64, f64), f64)> = None;
    for order in 0..48 {
        let turn = f64::from(order) * TAU / 48.0;
        let normal = (cos(turn), sin(turn));
        let far = |spot: &Spot| spot.at.0 * normal.0 + spot.at.1 * normal.1;
        let here = nodes.iter().filter(|(_, side)| *side).map(|(spot, _)| far(spot) + spot.r);
        let there = nodes.iter().filter(|(_, side)| !*side).map(|(spot, _)| far(spot) - spot.r);
        let (most, least) = (here.fold(f64::MIN, f64::max), there.fold(f64::MAX, f64::min));
        let room = least - most;
        if room > 6.0 && room < WIDTH && best.is_none_or(|(known, ..)| room > known) {
            best = Some((room, normal, f64::midpoint(most, least)));
        }
    }
    best.map(|(_, normal, middle)| (normal, middle))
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
        let picture = card(&frame, &[], false);
        assert!(picture.contains("class=\"z\"") && picture.contains("class=\"w d\""), "{picture}");
        assert!(picture.contains("class=\"k t2\""), "{picture}");
        // Sides that no line parts have none.
        frame.partitions[0].sides = vec![vec![0, 2], vec![1, 3, 4]];
        assert!(!card(&frame, &[], false).contains("class=\"z\""));
    }

    #[test]
    fn everything_stays_within_the_picture() {
        for count in [1, 2, 3, 5, 7, 8, 16, 30, 300] {
            let nodes: Vec<NodeFrame> = (0..count).map(node).collect();
            let nodes: Vec<&NodeFrame> = nodes.iter().collect();
            for spot in round(&nodes, false).iter().chain(&round(&nodes, true)) {
                let ((x, y), r) = (spot.at, spot.r);
                assert!(x >= r && x + r <= WIDTH && y >= r && y + r <= HEIGHT, "{count}: {x} {y} {r}");
            }
        }
    }
}
