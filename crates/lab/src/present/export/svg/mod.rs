//! Pictures as SVG, made of plain data. They carry their colours and sizes, need no style sheet and no script, and say in
//! words what they show.

mod intervals;

use std::collections::BTreeMap;

use crate::catalog::ids::Layout;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{Frame, LegendEntry, LinkFrame, MessageFrame, NodeFrame, PartitionFrame};
use crate::present::spacetime::{SpaceTime, lane_index};
use intervals::draw_labels;

const WIDTH: f64 = 1_200.0;
const LANE: f64 = 46.0;
const TOP: f64 = 48.0;
const LEFT: f64 = 70.0;
const RIGHT: f64 = 24.0;
/// Labels on the axis of time.
const TICKS: u64 = 8;

const INK: &str = "#1c2024";
const FAINT: &str = "#8b9199";
const LINE: &str = "#d3d7dc";
const FAULT: &str = "#c8401f";
/// By the role of a message: append, request for a vote, vote, client, data, gossip.
const ROLES: [(&str, &str); 6] = [
    ("append", "#2a6fb8"),
    ("vote_request", "#a9620a"),
    ("vote", "#7d6b00"),
    ("client", "#3f464d"),
    ("data", "#167a5b"),
    ("gossip", "#8a3f99"),
];

/// What SVG text may hold.
fn text(plain: &str) -> String {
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

/// A coordinate: tenths of a pixel are fine enough.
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

struct SvgWriter(String);

impl SvgWriter {
    fn new(width: f64, height: f64, title: &str, description: &str) -> Self {
        let (width, height) = (coordinate(width), coordinate(height));
        Self(format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" \
             role=\"img\" aria-labelledby=\"title desc\" font-family=\"system-ui, sans-serif\" font-size=\"12\">\n\
             <title id=\"title\">{}</title>\n<desc id=\"desc\">{}</desc>\n\
             <defs><marker id=\"head\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"6\" markerHeight=\"6\" \
             orient=\"auto\"><path d=\"M0 0 8 4 0 8z\" fill=\"{FAINT}\"/></marker></defs>\n\
             <rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n",
            text(title),
            text(description)
        ))
    }
    fn line(&mut self, from: (f64, f64), to: (f64, f64), stroke: &str, more: &str) {
        let [x1, y1, x2, y2] = [from.0, from.1, to.0, to.1].map(coordinate);
        self.0.push_str(&format!(
            "<line x1=\"{x1}\" y1=\"{y1}\" x2=\"{x2}\" y2=\"{y2}\" stroke=\"{stroke}\"{more}/>\n"
        ));
    }
    fn text(&mut self, place: (f64, f64), words: &str, fill: &str, more: &str) {
        let (x, y) = (coordinate(place.0), coordinate(place.1));
        self.0.push_str(&format!("<text x=\"{x}\" y=\"{y}\" fill=\"{fill}\"{more}>{}</text>\n", text(words)));
    }
    fn cross(&mut self, (x, y): (f64, f64)) {
        let [left, right, top, bottom] = [x - 3.0, x + 3.0, y - 3.0, y + 3.0].map(coordinate);
        self.0.push_str(&format!(
            "<path d=\"M{left} {top} {right} {bottom}M{right} {top} {left} {bottom}\" stroke=\"{FAULT}\" stroke-width=\"1.5\"/>\n"
        ));
    }
    fn rounded_rect(&mut self, place: (f64, f64), size: (f64, f64), stroke: &str, more: &str) {
        let [x, y, width, height] = [place.0, place.1, size.0, size.1].map(coordinate);
        self.0.push_str(&format!(
            "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"8\" fill=\"none\" stroke=\"{stroke}\"{more}/>\n"
        ));
    }
    fn circle(&mut self, (x, y): (f64, f64), radius: f64, fill: &str, stroke: &str, more: &str) {
        let (x, y, radius) = (coordinate(x), coordinate(y), coordinate(radius));
        self.0.push_str(&format!(
            "<circle cx=\"{x}\" cy=\"{y}\" r=\"{radius}\" fill=\"{fill}\" stroke=\"{stroke}\"{more}/>\n"
        ));
    }
    fn finish(mut self) -> String {
        self.0.push_str("</svg>\n");
        self.0
    }
}

fn colour(legend: &[LegendEntry], kind: u8) -> &'static str {
    let role = legend.get(usize::from(kind)).map_or("", |kind| kind.role.as_str());
    ROLES.iter().find(|(known, _)| *known == role).map_or(FAINT, |(_, colour)| colour)
}

/// A space-time diagram; `past` are events to be stressed, all others fade then.
#[must_use]
pub fn space_time(diagram: &SpaceTime, legend: &[LegendEntry], title: &str, past: &[u64]) -> String {
    let height = TOP + LANE * diagram.lanes.len() as f64 + 8.0;
    let span = (diagram.to - diagram.from).max(1) as f64;
    let x = |time: u64| LEFT + (time as f64 - diagram.from as f64) / span * (WIDTH - LEFT - RIGHT);
    let y = |node: u32| TOP + LANE * (lane_index(&diagram.lanes, node) as f64 + 0.5);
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
        out.line((x(time), TOP - 8.0), (x(time), height - 8.0), LINE, "");
        out.text((x(time), TOP - 14.0), &format_time(time), FAINT, " text-anchor=\"middle\"");
    }
    for lane in &diagram.lanes {
        let y = y(lane.node);
        out.text((LEFT - 12.0, y + 4.0), &lane.name, INK, " text-anchor=\"end\" font-weight=\"600\"");
        if let Some(born) = lane.born.filter(|born| *born < diagram.to) {
            out.line((x(born).max(LEFT), y), (WIDTH - RIGHT, y), FAINT, "");
        }
        for (from, to) in &lane.down {
            out.line((x(*from), y), (x(*to), y), "#ffffff", " stroke-width=\"6\"");
            out.line((x(*from), y), (x(*to), y), FAULT, " stroke-dasharray=\"2 4\"");
            out.cross((x(*from), y));
        }
        for (from, to) in &lane.paused {
            out.line((x(*from), y), (x(*to), y), FAULT, " stroke-width=\"5\" stroke-opacity=\"0.35\"");
        }
    }
    let words = intervals::draw(&mut out, diagram, &x, &y);
    let known = |event: u64| past.binary_search(&event).is_ok();
    for arrow in &diagram.arrows {
        let (from, to) = ((x(arrow.sent), y(arrow.from)), (x(arrow.at), y(arrow.to)));
        // What left earlier or arrives later is drawn as far as it is in the picture.
        let part = |share: f64| (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
        let share =
            |edge: f64| if to.0 > from.0 { ((edge - from.0) / (to.0 - from.0)).clamp(0.0, 1.0) } else { 1.0 };
        let (start, end) = (part(if from.0 < LEFT { share(LEFT) } else { 0.0 }), share(WIDTH - RIGHT));
        let faded = !past.is_empty() && (!known(arrow.event) || !known(arrow.cause));
        let opacity = if faded { " opacity=\"0.2\"" } else { "" };
        if arrow.held.is_some() {
            // To the cut, a rest there, and on once it is sent again.
            let (points, arrives) = arrow.path(x, y);
            let within = |(at, y): (f64, f64)| (at.clamp(LEFT, WIDTH - RIGHT), y);
            let points: Vec<(f64, f64)> = points.into_iter().map(within).collect();
            let ink = if arrow.lost { FAINT } else { colour(legend, arrow.kind) };
            for (leg, ends) in points.windows(2).enumerate() {
                let head = if arrives && leg == 2 { " marker-end=\"url(#head)\"" } else { "" };
                let rests = if leg == 1 { " stroke-dasharray=\"1 3\"" } else { "" };
                out.line(ends[0], ends[1], ink, &format!("{head}{rests}{opacity}"));
            }
            if arrow.lost {
                points.last().into_iter().for_each(|end| out.cross(*end));
            }
            continue;
        }
        if arrow.lost {
            // It never came to its receiver.
            let end = part(end * 0.85);
            out.line(start, end, FAINT, &format!(" stroke-dasharray=\"3 3\"{opacity}"));
            out.cross(end);
        } else {
            let head = if end >= 1.0 { " marker-end=\"url(#head)\"" } else { "" };
            out.line(start, part(end), colour(legend, arrow.kind), &format!("{head}{opacity}"));
        }
    }
    for dot in diagram.events.iter().filter(|dot| dot.node != u32::MAX) {
        let faded = !past.is_empty() && !known(dot.event);
        let more = if faded { " opacity=\"0.2\"" } else { "" };
        out.circle((x(dot.time), y(dot.node)), 2.0, INK, "none", more);
    }
    for dot in diagram.events.iter().filter(|dot| dot.node == u32::MAX) {
        out.line((x(dot.time), TOP - 8.0), (x(dot.time), height - 8.0), FAULT, " stroke-dasharray=\"5 3\"");
    }
    draw_labels(&mut out, &words);
    out.finish()
}

/// The stage at one instant: nodes where their layout puts them, messages on their way.
#[must_use]
pub fn stage(frame: &Frame, legend: &[LegendEntry], title: &str) -> String {
    let (width, height) = (900.0, 600.0);
    let names: Vec<&str> = there(frame).map(|node| node.name_in_words.as_str()).collect();
    let args = [
        ("at", format_time(frame.time)),
        ("messages", frame.messages.len().to_string()),
        ("nodes", names.join("; ")),
    ];
    let mut out = SvgWriter::new(width, height, title, &translate("svg-stage", &args));
    let places = places(frame, width, height);
    let place = |id: u32| places.get(&id).map_or((0.0, 0.0), |place| place.at);
    let mut links: Vec<(u32, u32)> = Vec::new();
    let drawn =
        |message: &&MessageFrame| places.contains_key(&message.from) && places.contains_key(&message.to);
    for message in frame.messages.iter().filter(drawn) {
        let link = (message.from.min(message.to), message.from.max(message.to));
        if !links.contains(&link) {
            links.push(link);
            out.line(place(link.0), place(link.1), LINE, "");
        }
    }
    let cut =
        |link: &&LinkFrame| link.is_cut() && [link.from, link.to].iter().all(|id| places.contains_key(id));
    for link in frame.links.iter().filter(cut) {
        out.line(place(link.from), place(link.to), FAULT, " stroke-dasharray=\"2 5\"");
    }
    let servers: Vec<u32> = there(frame).filter(|node| !node.client).map(|node| node.id).collect();
    let few = |partition: &&PartitionFrame| !partition.sides.is_empty() && servers.len() <= FEW;
    for partition in frame.partitions.iter().filter(few) {
        let side = |id: u32| partition.sides.iter().position(|side| side.contains(&id));
        for (at, one) in servers.iter().enumerate() {
            for other in servers[at + 1..].iter().filter(|other| side(**other) != side(*one)) {
                out.line(place(*one), place(*other), FAULT, " stroke-dasharray=\"2 5\"");
            }
        }
    }
    for message in frame.messages.iter().filter(drawn) {
        let span = message.due.saturating_sub(message.sent).max(1) as f64;
        let share = (frame.time.saturating_sub(message.sent) as f64 / span).min(1.0);
        let share = if message.held { 0.5 } else { share };
        let (from, to) = (place(message.from), place(message.to));
        let here = (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
        if message.lost {
            out.cross(here);
        } else {
            out.circle(here, 5.0, colour(legend, message.kind), "#ffffff", "");
        }
    }
    for group in frame.groups.iter().filter(|group| frame.layout() == Layout::Tiers && group.nodes.len() > 1)
    {
        let mut within = group.nodes.iter().filter_map(|id| places.get(id));
        let Some(Place { at: first, room }) = within.next() else { continue };
        let last = within.next_back().map_or(first.1, |place| place.at.1);
        let more = if group.awaited { " stroke-dasharray=\"5 4\" stroke-width=\"2\"" } else { "" };
        let (around, tall) = ((first.0 - 34.0, first.1 - room * 0.45), last - first.1 + room * 0.9);
        out.rounded_rect(around, (68.0, tall), if group.awaited { INK } else { LINE }, more);
        let beside = (around.0 - 8.0, (first.1 + last) / 2.0 + 4.0);
        out.text(beside, &group.label, INK, " text-anchor=\"end\"");
    }
    for node in there(frame) {
        let Some(Place { at: here, room }) = places.get(&node.id).copied() else { continue };
        // In a crowd nodes are smaller, and lose their words.
        let radius = (room * 0.42).min(24.0);
        let down = node.status() == NodeStatus::Crashed;
        let more = if down { " stroke-dasharray=\"4 4\"" } else { " stroke-width=\"1.5\"" };
        out.circle(here, radius, "#ffffff", if down { FAINT } else { INK }, more);
        if node.mark.starts_with("leader") {
            out.circle(here, radius + 4.0, "none", INK, more);
        }
        if radius > 9.0 {
            out.text((here.0, here.1 + 4.0), &node.name, INK, " text-anchor=\"middle\" font-weight=\"600\"");
        }
        if room > 76.0 {
            let below = if node.status() == NodeStatus::Up { &node.state } else { &node.status };
            out.text((here.0, here.1 + 44.0), below, FAINT, " text-anchor=\"middle\"");
            out.text((here.0, here.1 + 58.0), &node.caption, FAINT, " text-anchor=\"middle\"");
        }
    }
    out.finish()
}

/// With more servers than this the cuts of a partition would hide them.
const FEW: usize = 12;

/// The nodes that are there: spare ones have not joined, or have left.
fn there(frame: &Frame) -> impl Iterator<Item = &NodeFrame> {
    frame.nodes.iter().filter(|node| node.is_present())
}

/// Where a node stands, and how far it is to the next.
#[derive(Clone, Copy)]
struct Place {
    at: (f64, f64),
    room: f64,
}

/// Where nodes stand: in columns by tier, or servers on a circle and clients at the left.
fn places(frame: &Frame, width: f64, height: f64) -> BTreeMap<u32, Place> {
    let tiers = frame.layout() == Layout::Tiers;
    let column = |tier: u8| there(frame).filter(move |node| node.tier == tier).count().max(1) as f64;
    let most = f64::from(there(frame).map(|node| node.tier).max().unwrap_or(0).max(1));
    let servers = there(frame).filter(|node| !node.client).count().max(1) as f64;
    let mut taken = [0.0; 256];
    let place = |node: &NodeFrame| {
        let row = &mut taken[usize::from(node.tier)];
        *row += 1.0;
        let room = height / column(node.tier);
        let down = room * (*row - 0.5);
        if tiers {
            return Place { at: (80.0 + (width - 160.0) * f64::from(node.tier) / most, down), room };
        }
        if node.client {
            return Place { at: (70.0, down), room };
        }
        let angle = std::f64::consts::TAU * (*row - 1.0) / servers;
        let (sin, cos) = (netsplit_sim::math::sin(angle), netsplit_sim::math::cos(angle));
        let at = (width * 0.58 + height * 0.36 * sin, height * 0.5 - height * 0.36 * cos);
        Place { at, room: std::f64::consts::TAU * height * 0.36 / servers }
    };
    there(frame).map(|node| node.id).zip(there(frame).map(place)).collect()
}
