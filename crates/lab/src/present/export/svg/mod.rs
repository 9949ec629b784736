//! Exports the space-time diagram and the stage as standalone SVG images.
//!
//! The images need no style sheet or script, and include a description for screen readers. Lengths are in
//! pixels.

mod intervals;

use netsplit_stage::Options;
use netsplit_stage::bidi::isolate;
use netsplit_stage::svg::{coordinate, escape};

use super::poster;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::frame::{Frame, LegendEntry};
use crate::present::spacetime::{Lane, MessageArrow, SpaceTime, lane_index};
use crate::present::stage::{plain_snapshot, still_messages};
use crate::run::trace::NO_NODE;
use intervals::draw_labels;

const WIDTH: f64 = 1_200.0;
const LANE_HEIGHT: f64 = 46.0;
const TOP_MARGIN: f64 = 48.0;
const LEFT_MARGIN: f64 = 70.0;
const RIGHT_MARGIN: f64 = 24.0;
/// The number of intervals on the time axis.
const TICKS: u64 = 8;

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

/// Accumulates an SVG document. An `attributes` argument is raw XML that is appended to the element's
/// attributes.
struct SvgWriter(String);

impl SvgWriter {
    /// Starts a document whose x coordinates range from `left` to `right`.
    fn new((left, right): (f64, f64), height: f64, title: &str, description: &str) -> Self {
        let [left, width, height] = [left, right - left, height].map(coordinate);
        Self(format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{left} 0 {width} {height}\" width=\"{width}\" height=\"{height}\" \
             role=\"img\" aria-labelledby=\"title desc\" font-family=\"system-ui, sans-serif\" font-size=\"12\">\n\
             <title id=\"title\">{}</title>\n<desc id=\"desc\">{}</desc>\n\
             <defs><marker id=\"head\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"6\" markerHeight=\"6\" \
             orient=\"auto\"><path d=\"M0 0 8 4 0 8z\" fill=\"{MUTED}\"/></marker></defs>\n\
             <rect x=\"{left}\" width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n",
            escape(title),
            escape(description)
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
            escape(&isolate(content))
        ));
    }
    fn cross(&mut self, (x, y): (f64, f64)) {
        let [left, right, top, bottom] = [x - 3.0, x + 3.0, y - 3.0, y + 3.0].map(coordinate);
        self.0.push_str(&format!(
            "<path d=\"M{left} {top} {right} {bottom}M{right} {top} {left} {bottom}\" stroke=\"{FAULT}\" stroke-width=\"1.5\"/>\n"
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
pub fn space_time(diagram: &SpaceTime, legend: &[LegendEntry], title: &str, past: &[u64]) -> String {
    let height = TOP_MARGIN + LANE_HEIGHT * diagram.lanes.len() as f64 + 8.0;
    let span = (diagram.to - diagram.from).max(1) as f64;
    let x = |time: u64| {
        LEFT_MARGIN + (time as f64 - diagram.from as f64) / span * (WIDTH - LEFT_MARGIN - RIGHT_MARGIN)
    };
    let y = |node: u32| TOP_MARGIN + LANE_HEIGHT * (lane_index(&diagram.lanes, node) as f64 + 0.5);
    // Long names, such as `checkout.n1`, extend the picture to the left.
    let left = (LEFT_MARGIN - diagram.name_column_width()).min(0.0);
    let lost = diagram.arrows.iter().filter(|arrow| arrow.lost).count();
    let args = [
        ("from", format_time(diagram.from)),
        ("to", format_time(diagram.to)),
        ("nodes", diagram.lanes.len().to_string()),
        ("events", diagram.events.len().to_string()),
        ("messages", diagram.arrows.len().to_string()),
        ("lost", lost.to_string()),
    ];
    let mut out = SvgWriter::new((left, WIDTH), height, title, &translate("svg-space-time", &args));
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
    // Faults belong to no node, so they cross all lanes.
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

/// Renders the nodes, cut links and messages of one frame. A frame has no board; [`poster::svg`] draws that too.
pub fn stage(frame: &Frame, legend: &[LegendEntry], title: &str) -> String {
    let options = Options::new(poster::DEFAULT_SIZE.0, poster::DEFAULT_SIZE.1);
    poster::svg(&plain_snapshot(frame), &options, &still_messages(frame, legend), title, "")
}
