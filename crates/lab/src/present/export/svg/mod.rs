//! Exports the space-time diagram and the stage as standalone SVG images.
//!
//! The images need no style sheet or script, and include a description for screen readers. Lengths are in
//! pixels.

mod intervals;

use std::collections::BTreeMap;

use crate::catalog::ids::Layout;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{Frame, LegendEntry, LinkFrame, MessageFrame, NodeFrame, PartitionFrame};
use crate::present::spacetime::{Lane, MessageArrow, SpaceTime, lane_index};
use crate::present::trace_window::NO_NODE;
use intervals::draw_labels;

const WIDTH: f64 = 1_200.0;
const LANE_HEIGHT: f64 = 46.0;
const TOP_MARGIN: f64 = 48.0;
const LEFT_MARGIN: f64 = 70.0;
const RIGHT_MARGIN: f64 = 24.0;
/// The number of intervals on the time axis.
const TICKS: u64 = 8;
/// With more servers than this, a partition's cut links are omitted because they would hide the nodes.
const MAX_SERVERS_FOR_CUTS: usize = 12;

const INK: &str = "#1c2024";
const MUTED: &str = "#8b9199";
const GRID: &str = "#d3d7dc";
const FAULT: &str = "#c8401f";
/// The attribute for events and messages outside the highlighted causal past.
const FADED: &str = " opacity=\"0.2\"";
/// The color of each message role.
const ROLE_COLORS: [(&str, &str); 6] = [
    ("append", "#2a6fb8"),
    ("vote_request", "#a9620a"),
    ("vote", "#7d6b00"),
    ("client", "#3f464d"),
    ("data", "#167a5b"),
    ("gossip", "#8a3f99"),
];

/// Escapes text for XML, replacing control characters with spaces.
fn escape_xml(plain: &str) -> String {
    let mut out = String::new();
    for character in plain.chars() {
        match character {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            character if u32::from(character) < 32 => out.push(' '),
            character => out.push(character),
        }
    }
    out
}

/// Formats a coordinate, rounded to a tenth of a pixel.
pub(super) fn coordinate(value: f64) -> String {
    let tenths = (value * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    let tenths = tenths.unsigned_abs();
    if tenths.is_multiple_of(10) {
        format!("{sign}{}", tenths / 10)
    } else {
        format!("{sign}{}.{}", tenths / 10, tenths % 10)
    }
}

/// Accumulates an SVG document. An `attributes` argument is raw XML that is appended to the element's
/// attributes.
struct SvgWriter(String);

impl SvgWriter {
    fn new(width: f64, height: f64, title: &str, description: &str) -> Self {
        let (width, height) = (coordinate(width), coordinate(height));
        Self(format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" \
             role=\"img\" aria-labelledby=\"title desc\" font-family=\"system-ui, sans-serif\" font-size=\"12\">\n\
             <title id=\"title\">{}</title>\n<desc id=\"desc\">{}</desc>\n\
             <defs><marker id=\"head\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"6\" markerHeight=\"6\" \
             orient=\"auto\"><path d=\"M0 0 8 4 0 8z\" fill=\"{MUTED}\"/></marker></defs>\n\
             <rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n",
            escape_xml(title),
            escape_xml(description)
        ))
    }
    fn line(&mut self, from: (f64, f64), to: (f64, f64), stroke: &str, attributes: &str) {
        let [x1, y1, x2, y2] = [from.0, from.1, to.0, to.1].map(coordinate);
        self.0.push_str(&format!(
            "<line x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\" stroke=\"{stroke}\"{attributes}/>\n"
        ));
    }
    fn text(&mut self, position: (f64, f64), content: &str, fill: &str, attributes: &str) {
        let (x, y) = (coordinate(position.0), coordinate(position.1));
        self.0.push_str(&format!(
            "<text x=\"{x}\" y=\"{y}\" fill=\"{fill}\"{attributes}>{}</text>\n",
            escape_xml(content)
        ));
    }
    fn cross(&mut self, (x, y): (f64, f64)) {
        let [left, right, top, bottom] = [x - 3.0, x + 3.0, y - 3.0, y + 3.0].map(coordinate);
        self.0.push_str(&format!(
            "<path d=\"M{left} {top} {right} {bottom}M{right} {top} {left} {bottom}\" stroke=\"{FAULT}\" stroke-width=\"1.5\"/>\n"
        ));
    }
    fn rounded_rect(&mut self, position: (f64, f64), size: (f64, f64), stroke: &str, attributes: &str) {
        let [x, y, width, height] = [position.0, position.1, size.0, size.1].map(coordinate);
        self.0.push_str(&format!(
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"8\" fill=\"none\" stroke=\"{stroke}\"{attributes}/>\n"
        ));
    }
    fn circle(&mut self, (x, y): (f64, f64), radius: f64, fill: &str, stroke: &str, attributes: &str) {
        let (x, y, radius) = (coordinate(x), coordinate(y), coordinate(radius));
        self.0.push_str(&format!(
            "<circle cx=\"{x}\" cy=\"{y}\" r=\"{radius}\" fill=\"{fill}\" stroke=\"{stroke}\"{attributes}/>\n"
        ));
    }
    fn finish(mut self) -> String {
        self.0.push_str("</svg>\n");
        self.0
    }
}

fn message_color(legend: &[LegendEntry], kind: u8) -> &'static str {
    let role = legend.get(usize::from(kind)).map_or("", |kind| kind.role.as_str());
    ROLE_COLORS.iter().find(|(id, _)| *id == role).map_or(MUTED, |(_, color)| color)
}

/// Renders a space-time diagram. If `past`, a sorted list of event numbers, is not empty, all other events
/// and their messages are faded.
#[must_use]
pub fn space_time(diagram: &SpaceTime, legend: &[LegendEntry], title: &str, past: &[u64]) -> String {
    let height = TOP_MARGIN + LANE_HEIGHT * diagram.lanes.len() as f64 + 8.0;
    let span = (diagram.to - diagram.from).max(1) as f64;
    let x = |time: u64| {
        LEFT_MARGIN + (time as f64 - diagram.from as f64) / span * (WIDTH - LEFT_MARGIN - RIGHT_MARGIN)
    };
    let y = |node: u32| TOP_MARGIN + LANE_HEIGHT * (lane_index(&diagram.lanes, node) as f64 + 0.5);
    let lost = diagram.arrows.iter().filter(|arrow| arrow.lost).count();
    let args = [
        ("from", format_time(diagram.from)),
        ("to", format_time(diagram.to)),
        ("nodes", diagram.lanes.len().to_string()),
        ("events", diagram.events.len().to_string()),
        ("messages", diagram.arrows.len().to_string()),
        ("lost", lost.to_string()),
    ];
    let mut out = SvgWriter::new(WIDTH, height, title, &translate("svg-space-time", &args));
    for tick in 0..=TICKS {
        let time = diagram.from + (span * tick as f64 / TICKS as f64) as u64;
        out.line((x(time), TOP_MARGIN - 8.0), (x(time), height - 8.0), GRID, "");
        out.text((x(time), TOP_MARGIN - 14.0), &format_time(time), MUTED, " text-anchor=\"middle\"");
    }
    for lane in &diagram.lanes {
        draw_lane(&mut out, lane, diagram.to, &x, y(lane.node));
    }
    let labels = intervals::draw(&mut out, diagram, &x, &y);
    let is_faded = |event: u64| !past.is_empty() && past.binary_search(&event).is_err();
    for arrow in &diagram.arrows {
        let faded = is_faded(arrow.event) || is_faded(arrow.cause);
        draw_arrow(&mut out, arrow, legend, &x, &y, if faded { FADED } else { "" });
    }
    for dot in diagram.events.iter().filter(|dot| dot.node != NO_NODE) {
        let attributes = if is_faded(dot.event) { FADED } else { "" };
        out.circle((x(dot.time), y(dot.node)), 2.0, INK, "none", attributes);
    }
    // Faults and actions belong to no node, so they cross all lanes.
    for dot in diagram.events.iter().filter(|dot| dot.node == NO_NODE) {
        out.line(
            (x(dot.time), TOP_MARGIN - 8.0),
            (x(dot.time), height - 8.0),
            FAULT,
            " stroke-dasharray=\"5 3\"",
        );
    }
    draw_labels(&mut out, &labels);
    out.finish()
}

/// Draws a node's name and line at height `y`, marking its downtime and pauses.
fn draw_lane(out: &mut SvgWriter, lane: &Lane, window_end: u64, x: &dyn Fn(u64) -> f64, y: f64) {
    out.text((LEFT_MARGIN - 12.0, y + 4.0), &lane.name, INK, " text-anchor=\"end\" font-weight=\"600\"");
    if let Some(first_start) = lane.born.filter(|time| *time < window_end) {
        out.line((x(first_start).max(LEFT_MARGIN), y), (WIDTH - RIGHT_MARGIN, y), MUTED, "");
    }
    for (from, to) in &lane.down {
        // Paint over the solid line, then draw a dashed one.
        out.line((x(*from), y), (x(*to), y), "#ffffff", " stroke-width=\"6\"");
        out.line((x(*from), y), (x(*to), y), FAULT, " stroke-dasharray=\"2 4\"");
        out.cross((x(*from), y));
    }
    for (from, to) in &lane.paused {
        out.line((x(*from), y), (x(*to), y), FAULT, " stroke-width=\"5\" stroke-opacity=\"0.35\"");
    }
}

/// Draws one message. `opacity` is [`FADED`] or empty.
fn draw_arrow(
    out: &mut SvgWriter,
    arrow: &MessageArrow,
    legend: &[LegendEntry],
    x: &dyn Fn(u64) -> f64,
    y: &dyn Fn(u32) -> f64,
    opacity: &str,
) {
    let (from, to) = ((x(arrow.sent), y(arrow.from)), (x(arrow.at), y(arrow.to)));
    // Clip arrows that start or end outside the diagram.
    let point_at = |fraction: f64| (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction);
    let fraction_at =
        |edge: f64| if to.0 > from.0 { ((edge - from.0) / (to.0 - from.0)).clamp(0.0, 1.0) } else { 1.0 };
    let start = point_at(if from.0 < LEFT_MARGIN { fraction_at(LEFT_MARGIN) } else { 0.0 });
    let end_fraction = fraction_at(WIDTH - RIGHT_MARGIN);
    if arrow.held.is_some() {
        // A held message has up to three legs: to the cut, waiting at the cut, and on to the receiver.
        let (points, arrives) = arrow.path(x, y);
        let clip = |(x, y): (f64, f64)| (x.clamp(LEFT_MARGIN, WIDTH - RIGHT_MARGIN), y);
        let points: Vec<(f64, f64)> = points.into_iter().map(clip).collect();
        let color = if arrow.lost { MUTED } else { message_color(legend, arrow.kind) };
        for (leg, ends) in points.windows(2).enumerate() {
            let head = if arrives && leg == 2 { " marker-end=\"url(#head)\"" } else { "" };
            let dashes = if leg == 1 { " stroke-dasharray=\"1 3\"" } else { "" };
            out.line(ends[0], ends[1], color, &format!("{head}{dashes}{opacity}"));
        }
        if arrow.lost {
            points.last().into_iter().for_each(|end| out.cross(*end));
        }
        return;
    }
    if arrow.lost {
        // Stop short of the receiver.
        let end = point_at(end_fraction * 0.85);
        out.line(start, end, MUTED, &format!(" stroke-dasharray=\"3 3\"{opacity}"));
        out.cross(end);
    } else {
        let head = if end_fraction >= 1.0 { " marker-end=\"url(#head)\"" } else { "" };
        let end = point_at(end_fraction);
        out.line(start, end, message_color(legend, arrow.kind), &format!("{head}{opacity}"));
    }
}

/// Renders one frame of the stage: nodes, cut links and messages in flight.
#[must_use]
pub fn stage(frame: &Frame, legend: &[LegendEntry], title: &str) -> String {
    let (width, height) = (900.0, 600.0);
    let names: Vec<&str> = present_nodes(frame).map(|node| node.name_in_words.as_str()).collect();
    let args = [
        ("at", format_time(frame.time)),
        ("messages", frame.messages.len().to_string()),
        ("nodes", names.join("; ")),
    ];
    let mut out = SvgWriter::new(width, height, title, &translate("svg-stage", &args));
    let placements = placements(frame, width, height);
    draw_links(&mut out, frame, &placements);
    draw_messages(&mut out, frame, legend, &placements);
    draw_groups(&mut out, frame, &placements);
    draw_nodes(&mut out, frame, &placements);
    out.finish()
}

/// Returns the messages whose sender and receiver are both drawn.
fn visible_messages<'a>(
    frame: &'a Frame,
    placements: &'a BTreeMap<u32, Placement>,
) -> impl Iterator<Item = &'a MessageFrame> {
    frame
        .messages
        .iter()
        .filter(|message| placements.contains_key(&message.from) && placements.contains_key(&message.to))
}

/// Draws the links that carry a message, and those that a fault or a partition has cut.
fn draw_links(out: &mut SvgWriter, frame: &Frame, placements: &BTreeMap<u32, Placement>) {
    let position_of = |id: u32| placements.get(&id).map_or((0.0, 0.0), |placement| placement.center);
    let mut links: Vec<(u32, u32)> = Vec::new();
    for message in visible_messages(frame, placements) {
        let link = (message.from.min(message.to), message.from.max(message.to));
        if !links.contains(&link) {
            links.push(link);
            out.line(position_of(link.0), position_of(link.1), GRID, "");
        }
    }
    let is_visible_cut = |link: &&LinkFrame| {
        link.is_cut() && [link.from, link.to].iter().all(|id| placements.contains_key(id))
    };
    for link in frame.links.iter().filter(is_visible_cut) {
        out.line(position_of(link.from), position_of(link.to), FAULT, " stroke-dasharray=\"2 5\"");
    }
    let servers: Vec<u32> = present_nodes(frame).filter(|node| !node.client).map(|node| node.id).collect();
    let shows_cuts =
        |partition: &&PartitionFrame| !partition.sides.is_empty() && servers.len() <= MAX_SERVERS_FOR_CUTS;
    for partition in frame.partitions.iter().filter(shows_cuts) {
        let side = |id: u32| partition.sides.iter().position(|side| side.contains(&id));
        for (index, server) in servers.iter().enumerate() {
            for other in servers[index + 1..].iter().filter(|other| side(**other) != side(*server)) {
                out.line(position_of(*server), position_of(*other), FAULT, " stroke-dasharray=\"2 5\"");
            }
        }
    }
}

fn draw_messages(
    out: &mut SvgWriter,
    frame: &Frame,
    legend: &[LegendEntry],
    placements: &BTreeMap<u32, Placement>,
) {
    for message in visible_messages(frame, placements) {
        let span = message.due.saturating_sub(message.sent).max(1) as f64;
        let fraction = (frame.time.saturating_sub(message.sent) as f64 / span).min(1.0);
        // A message that is blocked waits in the middle of its link.
        let fraction = if message.held { 0.5 } else { fraction };
        let (from, to) = (placements[&message.from].center, placements[&message.to].center);
        let position = (from.0 + (to.0 - from.0) * fraction, from.1 + (to.1 - from.1) * fraction);
        if message.lost {
            out.cross(position);
        } else {
            out.circle(position, 5.0, message_color(legend, message.kind), "#ffffff", "");
        }
    }
}

/// Draws a labeled box around each group of nodes in a tiered layout.
fn draw_groups(out: &mut SvgWriter, frame: &Frame, placements: &BTreeMap<u32, Placement>) {
    for group in frame.groups.iter().filter(|group| frame.layout() == Layout::Tiers && group.nodes.len() > 1)
    {
        let mut members = group.nodes.iter().filter_map(|id| placements.get(id));
        let Some(Placement { center: first, spacing }) = members.next() else { continue };
        let last_y = members.next_back().map_or(first.1, |member| member.center.1);
        // Emphasize a group that a request is still waiting for.
        let attributes = if group.awaited { " stroke-dasharray=\"5 4\" stroke-width=\"2\"" } else { "" };
        let corner = (first.0 - 34.0, first.1 - spacing * 0.45);
        let box_height = last_y - first.1 + spacing * 0.9;
        out.rounded_rect(corner, (68.0, box_height), if group.awaited { INK } else { GRID }, attributes);
        let label_position = (corner.0 - 8.0, (first.1 + last_y) / 2.0 + 4.0);
        out.text(label_position, &group.label, INK, " text-anchor=\"end\"");
    }
}

fn draw_nodes(out: &mut SvgWriter, frame: &Frame, placements: &BTreeMap<u32, Placement>) {
    for node in present_nodes(frame) {
        let Some(Placement { center: position, spacing }) = placements.get(&node.id).copied() else {
            continue;
        };
        // Closely spaced nodes shrink and lose their labels.
        let radius = (spacing * 0.42).min(24.0);
        let down = node.status() == NodeStatus::Crashed;
        let attributes = if down { " stroke-dasharray=\"4 4\"" } else { " stroke-width=\"1.5\"" };
        out.circle(position, radius, "#ffffff", if down { MUTED } else { INK }, attributes);
        if node.mark.starts_with("leader") {
            out.circle(position, radius + 4.0, "none", INK, attributes);
        }
        if radius > 9.0 {
            out.text(
                (position.0, position.1 + 4.0),
                &node.name,
                INK,
                " text-anchor=\"middle\" font-weight=\"600\"",
            );
        }
        if spacing > 76.0 {
            let status = if node.status() == NodeStatus::Up { &node.state } else { &node.status };
            out.text((position.0, position.1 + 44.0), status, MUTED, " text-anchor=\"middle\"");
            out.text((position.0, position.1 + 58.0), &node.caption, MUTED, " text-anchor=\"middle\"");
        }
    }
}

/// Returns the nodes that have joined the cluster and not left it.
fn present_nodes(frame: &Frame) -> impl Iterator<Item = &NodeFrame> {
    frame.nodes.iter().filter(|node| node.is_present())
}

/// A node's center and the distance to its neighbors.
#[derive(Clone, Copy)]
struct Placement {
    center: (f64, f64),
    spacing: f64,
}

/// Places each node, by id. A tiered layout has one column per tier. Otherwise, servers form a circle and
/// clients a column on the left.
fn placements(frame: &Frame, width: f64, height: f64) -> BTreeMap<u32, Placement> {
    let is_tiered = frame.layout() == Layout::Tiers;
    let tier_size =
        |tier: u8| present_nodes(frame).filter(move |node| node.tier == tier).count().max(1) as f64;
    let last_tier = f64::from(present_nodes(frame).map(|node| node.tier).max().unwrap_or(0).max(1));
    let servers = present_nodes(frame).filter(|node| !node.client).count().max(1) as f64;
    // Indexed by tier, which is a `u8`.
    let mut rows_used = [0.0; 256];
    let placement = |node: &NodeFrame| {
        let row = &mut rows_used[usize::from(node.tier)];
        *row += 1.0;
        let spacing = height / tier_size(node.tier);
        let y = spacing * (*row - 0.5);
        if is_tiered {
            return Placement {
                center: (80.0 + (width - 160.0) * f64::from(node.tier) / last_tier, y),
                spacing,
            };
        }
        if node.client {
            return Placement { center: (70.0, y), spacing };
        }
        let angle = std::f64::consts::TAU * (*row - 1.0) / servers;
        let (sin, cos) = (netsplit_sim::math::sin(angle), netsplit_sim::math::cos(angle));
        let center = (width * 0.58 + height * 0.36 * sin, height * 0.5 - height * 0.36 * cos);
        Placement { center, spacing: std::f64::consts::TAU * height * 0.36 / servers }
    };
    present_nodes(frame).map(|node| node.id).zip(present_nodes(frame).map(placement)).collect()
}
