//! Draws each channel as a line from its sender, and a lane in front of its receiver.

use netsplit_sim::scene::{Channel, StreamGraph, Tone, count};
use netsplit_sim::view::localized;

use super::items;
use super::lanes::Lane;
use super::layout::{Gap, Layout};
use crate::geometry::{Rect, point, rect};
use crate::metrics::{Font, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;
use crate::snapshot::LinkState;

const LABEL_FONT: Font = regular(11.5);

impl Lane<'_> {
    fn is_bright(&self, painter: &Painter<'_>) -> bool {
        !painter.may_dim || painter.is_subject(&self.channel.id)
    }

    fn draw_line(&self, painter: &mut Painter<'_>) {
        let (snapshot, Channel { from, to, .. }) = (painter.snapshot, self.channel);
        let is_degraded = |state: &LinkState| matches!(state, LinkState::Degraded(_));
        let stroke = if snapshot.is_cut(*from, *to) || snapshot.is_cut(*to, *from) {
            painter.focus(true);
            painter.cross(self.entry[self.entry.len() * 3 / 4], 4.0, Color::BAD);
            Color::BAD.stroke(1.3).dotted()
        } else if snapshot.is_crashed(*from) || snapshot.is_crashed(*to) {
            Color::STRONG_LINE.stroke(1.2).dotted()
        } else if snapshot.links.iter().any(|link| link.joins(*from, *to) && is_degraded(&link.state)) {
            Color::BAD.stroke(1.2).dashed()
        } else if self.is_thin() {
            Color::STRONG_LINE.stroke(0.6).faded(0.5)
        } else {
            Color::STRONG_LINE.stroke(1.2)
        };
        painter.line(self.entry.clone(), stroke);
        painter.key_lines.push([self.entry[0], self.entry[self.entry.len() - 1]]);
    }

    /// Draws the lane, and an arrow into the receiver or a bar that blocks it.
    fn draw_frame(&self, painter: &mut Painter<'_>) {
        let (area, is_full) = (self.area, self.channel.note.tone == Tone::Warning);
        let border =
            if is_full { Color::WARNING.stroke(1.3) } else { Color::STRONG_LINE.stroke(1.0).faded(0.7) };
        if self.is_thin() {
            painter.fill(area, 0.0, border.paint.color.at(0.15));
        } else {
            painter.panel(area, (area.height / 4.0).min(5.0), Color::STAGE, border);
        }
        if self.channel.is_blocked {
            painter.fill(rect(area.right() + 2.0, area.y - 1.0, 3.5, area.height + 2.0), 1.0, Color::INK);
        } else {
            painter.arrow(self.exit.clone(), if area.height < 8.0 { 0.4 } else { 1.2 }, Color::STRONG_LINE);
        }
        painter.taken.push(area);
        painter.anchor(&self.channel.id, area);
    }

    fn draw_note(&self, painter: &mut Painter<'_>, flows_down: bool) {
        let (note, area, room) = (&self.channel.note, self.area, self.gap.area);
        let text = painter.translate(&note.text);
        let color = if note.tone == Tone::Waiting { Color::INK } else { tone_color(note.tone, Color::MUTED) };
        let distance = if flows_down { 8.0 } else { 10.0 };
        let places = [area.bottom() + distance, area.y - distance]
            .map(|y| (point(area.right() - 2.0, y), Align::Right));
        let bounds = rect(area.x - 12.0, room.y, area.width + 12.0, room.height);
        painter.text_at_first_fit(bounds, &places, LABEL_FONT, color, &text);
        let arrow = rect(area.x, area.y - 11.0, area.width, 8.0);
        if note.tone == Tone::Warning && !flows_down && painter.is_free(arrow) {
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
        lane.draw_line(painter);
    }
    for lane in &lanes {
        painter.focus(lane.is_bright(painter));
        lane.draw_frame(painter);
        items::draw(painter, lane, per_square, graph.capacity);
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
        if lane.is_bright(painter) {
            lane.draw_note(painter, layout.flows_down);
        }
    }
    if layout.flows_down {
        // There is no other room for a callout near its subject, so it may cover the empty or dimmed parts of lanes.
        painter.taken.retain(|area| !lanes.iter().any(|lane| lane.area == *area));
        return;
    }
    let top = |gap: &Gap| point(gap.area.center().x, gap.area.y + 9.0);
    if let Some(gap) = layout.gaps.first() {
        items::draw_legend(painter, graph, Rect::around(top(gap), gap.area.width - 8.0, 14.0));
    }
    if let Some(gap) = layout.gaps.last() {
        let text = painter.translate(&localized(graph.scale, &[("count", &count(scale(graph, lanes)))]));
        painter.text_at_first_fit(gap.area, &[(top(gap), Align::Center)], regular(11.0), Color::FAINT, &text);
    }
    for (gap, operator) in layout.gaps.iter().zip(graph.operators.iter().skip(1)) {
        let at = point(gap.area.x + 6.0, gap.area.y + layout.header_height + 6.0);
        let text = painter.translate(&operator.exchange);
        let is_clear = |lane: &Lane<'_>| lane.entry[0].y.min(lane.area.y) > at.y + 7.0;
        if lanes.iter().all(is_clear) {
            painter.text_at_first_fit(gap.area, &[(at, Align::Left)], regular(11.0), Color::FAINT, &text);
        }
    }
}
