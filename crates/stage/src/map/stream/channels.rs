//! Draws each channel as a line from its sender, and a lane in front of its receiver.

use netsplit_sim::scene::{Channel, StreamGraph, Tone, count};
use netsplit_sim::view::localized;

use super::items;
use super::layout::{Gap, Layout, runs_on};
use crate::geometry::{Point, Rect, point, rect};
use crate::metrics::{Font, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;
use crate::snapshot::{LinkState, Status};

const LABEL_FONT: Font = regular(11.5);
const MAX_LANE_PITCH: f64 = 30.0;
const CURVE_STEPS: u32 = 12;
/// The space between the end of a lane and the receiver's box.
const GATE_WIDTH: f64 = 7.0;

/// A channel's geometry, in a map that flows to the right.
pub(super) struct Lane<'a> {
    channel: &'a Channel,
    gap: Gap,
    area: Rect,
    /// Where the line leaves the sender's card.
    start: Point,
    receiver: Rect,
}

impl<'a> Lane<'a> {
    fn new(graph: &'a StreamGraph, layout: &Layout, channel: &'a Channel) -> Option<Self> {
        let operator = graph.operators.iter().position(|operator| runs_on(operator, channel.from))?;
        let gap = *layout.gaps.get(operator)?;
        let [sender, receiver] =
            [layout.body(channel.from)?, layout.body(channel.to)?].map(|at| layout.orient(at));
        // Returns the channel's position among those that share one of its cards, and their spacing.
        let spread = |card: Rect, shares_card: &dyn Fn(&Channel) -> bool| {
            let siblings = || graph.channels.iter().filter(|other| shares_card(other));
            let index = siblings().take_while(|other| other.id != channel.id).count() as f64;
            let count = siblings().count() as f64;
            let pitch = (card.height / count).min(MAX_LANE_PITCH);
            (card.center().y + (index - (count - 1.0) / 2.0) * pitch, pitch)
        };
        let start = point(sender.right(), spread(sender, &|other| other.from == channel.from).0);
        let (y, pitch) = spread(receiver, &|other| other.to == channel.to);
        let room = layout.orient(gap.area);
        let lead = room.width * if gap.fans_out { 0.27 } else { 0.08 };
        let thickness = (pitch * 0.8).min(21.0);
        let area = rect(room.x + lead, y - thickness / 2.0, room.width - lead - GATE_WIDTH, thickness);
        Some(Self { channel, gap, area, start, receiver })
    }

    fn is_bright(&self, painter: &Painter<'_>) -> bool {
        painter.is_subject(&self.channel.id)
    }

    fn draw_line(&self, painter: &mut Painter<'_>, layout: &Layout) {
        let (snapshot, Channel { from, to, .. }) = (painter.snapshot, self.channel);
        let end = point(self.area.x, self.area.center().y);
        let curve_point = |step: u32| {
            let fraction = f64::from(step) / f64::from(CURVE_STEPS);
            let eased = fraction * fraction * (3.0 - 2.0 * fraction);
            layout.at(self.start.mix(end, fraction).x, self.start.mix(end, eased).y)
        };
        let is_down = |node: &u32| snapshot.actor(*node).is_some_and(|actor| actor.status == Status::Crashed);
        let is_degraded = |state: &LinkState| matches!(state, LinkState::Degraded(_));
        let stroke = if snapshot.is_cut(*from, *to) {
            painter.focus(true);
            painter.cross(curve_point(CURVE_STEPS * 3 / 4), 4.0, Color::BAD);
            Color::BAD.stroke(1.3).dotted()
        } else if is_down(from) || is_down(to) {
            Color::STRONG_LINE.stroke(1.2).dotted()
        } else if snapshot.links.iter().any(|link| link.joins(*from, *to) && is_degraded(&link.state)) {
            Color::BAD.stroke(1.2).dashed()
        } else {
            Color::STRONG_LINE.stroke(1.2)
        };
        painter.line((0..=CURVE_STEPS).map(curve_point).collect(), stroke);
        painter.key_lines.push([curve_point(0), curve_point(CURVE_STEPS)]);
    }

    /// Draws the lane, and an arrow into the receiver or a bar that blocks it.
    fn draw_frame(&self, painter: &mut Painter<'_>, layout: &Layout) {
        let (area, on_screen) = (self.area, layout.orient(self.area));
        let is_full = self.channel.note.tone == Tone::Warning;
        let border =
            if is_full { Color::WARNING.stroke(1.3) } else { Color::STRONG_LINE.stroke(1.0).faded(0.7) };
        painter.panel(on_screen, (area.height / 4.0).min(5.0), Color::STAGE, border);
        if self.channel.is_blocked {
            let gate = rect(area.right() + 2.0, area.y - 1.0, 3.5, area.height + 2.0);
            painter.fill(layout.orient(gate), 1.0, Color::INK);
        } else {
            let (y, card) = (area.center().y, self.receiver);
            let ends = vec![layout.at(area.right(), y), layout.at(card.x, y.clamp(card.y, card.bottom()))];
            painter.arrow(ends, if area.height < 8.0 { 0.4 } else { 1.2 }, Color::STRONG_LINE);
        }
        painter.taken.push(on_screen);
        painter.anchor(&self.channel.id, on_screen);
    }

    fn draw_note(&self, painter: &mut Painter<'_>, layout: &Layout) {
        let (note, area) = (&self.channel.note, layout.orient(self.area));
        let text = painter.translate(&note.text);
        let color = if note.tone == Tone::Waiting { Color::INK } else { tone_color(note.tone, Color::MUTED) };
        let places = if layout.flows_down {
            let y = area.center().y;
            [(point(area.right() + 5.0, y), Align::Left), (point(area.x - 5.0, y), Align::Right)]
        } else {
            // The space above the lane is for the arrow of a full one.
            [area.bottom() + 10.0, area.y - 10.0].map(|y| (point(area.right() - 2.0, y), Align::Right))
        };
        painter.placed(self.gap.area, &places, LABEL_FONT, color, &text);
        let arrow = rect(area.x, area.y - 11.0, area.width, 8.0);
        if note.tone == Tone::Warning && !layout.flows_down && painter.is_free(arrow) {
            let [tail, tip] = [arrow.right(), arrow.x].map(|x| point(x, arrow.center().y));
            painter.line(vec![tail, tip.offset(6.0, 0.0)], Color::WARNING.stroke(1.3).dashed());
            painter.arrowhead(tail, tip, 7.0, Color::WARNING);
            painter.taken.push(arrow);
        }
    }
}

/// Returns the number of records per square, which is the same in all lanes.
fn scale(graph: &StreamGraph, lanes: &[Lane<'_>]) -> u64 {
    lanes.iter().map(|lane| items::records_per_square(graph.capacity, lane.area)).max().unwrap_or(1)
}

pub(super) fn draw<'a>(painter: &mut Painter<'_>, graph: &'a StreamGraph, layout: &Layout) -> Vec<Lane<'a>> {
    let lanes: Vec<Lane<'_>> =
        graph.channels.iter().filter_map(|channel| Lane::new(graph, layout, channel)).collect();
    let per_square = scale(graph, &lanes);
    for lane in &lanes {
        painter.focus(lane.is_bright(painter));
        lane.draw_line(painter, layout);
    }
    for lane in &lanes {
        painter.focus(lane.is_bright(painter));
        lane.draw_frame(painter, layout);
        items::draw(painter, layout, &lane.channel.items, lane.area, per_square, graph.capacity);
    }
    lanes
}

/// Draws the texts that give way if space is short, most important first.
pub(super) fn draw_labels(
    painter: &mut Painter<'_>,
    graph: &StreamGraph,
    layout: &Layout,
    lanes: &[Lane<'_>],
) {
    for lane in lanes.iter().filter(|lane| !lane.channel.note.text.is_empty()) {
        if !painter.may_dim || lane.is_bright(painter) {
            lane.draw_note(painter, layout);
        }
    }
    if layout.flows_down {
        return;
    }
    let top = |gap: &Gap| point(gap.area.center().x, gap.area.y + 9.0);
    if let Some(gap) = layout.gaps.first() {
        items::draw_legend(painter, graph, Rect::around(top(gap), gap.area.width - 8.0, 14.0));
    }
    if let Some(gap) = layout.gaps.last() {
        let text = painter.translate(&localized(graph.scale, &[("count", &count(scale(graph, lanes)))]));
        painter.placed(gap.area, &[(top(gap), Align::Center)], regular(11.0), Color::FAINT, &text);
    }
    for (gap, operator) in layout.gaps.iter().zip(graph.operators.iter().skip(1)) {
        let at = point(gap.area.x + 6.0, gap.area.y + layout.header_height + 6.0);
        let text = painter.translate(&operator.exchange);
        let is_clear = |lane: &Lane<'_>| lane.start.y.min(lane.area.y) > at.y + 7.0;
        if lanes.iter().all(is_clear) {
            painter.placed(gap.area, &[(at, Align::Left)], regular(11.0), Color::FAINT, &text);
        }
    }
}
