//! Draws what lies behind the events: phases, regions, outlines and the lanes' lines.

use netsplit_sim::scene::Tone;
use netsplit_sim::scene::space_time::{LaneSpan, Region};

use super::LINE_HEIGHT;
use super::plot::Plot;
use crate::geometry::{Point, Rect, point, rect};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

/// The number of segments of a cut between two lanes.
const CURVE_STEPS: u32 = 12;

/// `whole` includes the lanes' names and trailers.
pub(super) fn draw(painter: &mut Painter<'_>, plot: &Plot<'_>, whole: Rect) {
    let (diagram, area) = (plot.diagram, plot.area);
    painter.dimmed = false;
    for phase in diagram.phases.iter().skip(1).step_by(2) {
        let (left, right) = (plot.x(phase.from), plot.x(phase.to));
        painter.fill(rect(left, area.y, right - left, area.height), 5.0, Color::INK.at(0.045));
    }
    diagram.regions.iter().for_each(|region| draw_region(painter, plot, region));
    for outline in &diagram.outlines {
        let margin = plot.pitch() / 2.0 - 1.0;
        let (top, bottom) = (plot.y(outline.first) - margin, plot.y(outline.last) + margin);
        let bounds = rect(whole.x - 4.0, top, whole.width + 8.0, bottom - top);
        draw_outline(painter, bounds, outline.tone);
        painter.anchor(&outline.id, bounds);
    }
    for y in (0..diagram.lanes.len()).map(|lane| plot.y(lane)) {
        painter
            .line(vec![point(area.x, y), point(area.right(), y)], Color::STRONG_LINE.stroke(1.0).faded(0.7));
    }
    for phase in &diagram.phases {
        let color = if painter.is_subject(&phase.id) { Color::INK } else { Color::MUTED };
        draw_heading(
            painter,
            plot,
            LaneSpan { first: phase.from, last: phase.to },
            plot.heading_y(),
            color,
            &phase.label,
            &phase.id,
        );
    }
    for region in &diagram.regions {
        // A region that does not reach the top is named at the bottom.
        let (span, y) = match region.spans[..] {
            [top, .., bottom] if top.first >= top.last => (bottom, area.bottom() - LINE_HEIGHT * 0.75),
            _ => (region.spans.first().copied().unwrap_or_default(), plot.heading_y()),
        };
        let color = painter.color(region.hue, Tone::Normal);
        draw_heading(painter, plot, span, y, color, &region.label, &region.id);
    }
}

pub(super) fn draw_outline(painter: &mut Painter<'_>, area: Rect, tone: Tone) {
    let color = tone_color(tone, Color::MUTED);
    painter.panel(area, 5.0, color.at(0.08), color.stroke(1.2).dashed());
}

fn draw_region(painter: &mut Painter<'_>, plot: &Plot<'_>, region: &Region) {
    let color = painter.color(region.hue, Tone::Normal);
    let right = edge(plot, region, |span| span.last);
    let mut corners = edge(plot, region, |span| span.first);
    corners.extend(right.iter().rev());
    painter.polygon(corners, Some(color.at(if region.hue == 0 { 0.06 } else { 0.15 })), None);
    if region.is_cut {
        painter.line(right, color.stroke(2.0));
    }
}

pub(super) fn cuts(plot: &Plot<'_>) -> impl Iterator<Item = Vec<Point>> {
    plot.diagram
        .regions
        .iter()
        .filter(|region| region.is_cut)
        .map(|region| edge(plot, region, |span| span.last))
}

/// Returns one side of a region, from the top of the plot to its bottom.
fn edge(plot: &Plot<'_>, region: &Region, side: fn(&LaneSpan) -> u64) -> Vec<Point> {
    let steps = if region.is_cut { CURVE_STEPS } else { 1 };
    let mut previous = point(plot.x(region.spans.first().map_or(0, side)), plot.area.y);
    let mut points = vec![previous];
    for (lane, span) in region.spans.iter().enumerate() {
        let next = point(plot.x(side(span)), plot.y(lane));
        for fraction in (1..=steps).map(|step| f64::from(step) / f64::from(steps)) {
            // A cut bends toward the past, away from a message between the same two points.
            let eased = fraction * if next.x > previous.x { fraction } else { 2.0 - fraction };
            points.push(point(previous.mix(next, eased).x, previous.mix(next, fraction).y));
        }
        previous = next;
    }
    points.push(point(previous.x, plot.area.bottom()));
    points
}

/// Draws the name of a phase or region in the middle of its span, in the first row from `y` that has room.
fn draw_heading(
    painter: &mut Painter<'_>,
    plot: &Plot<'_>,
    span: LaneSpan,
    y: f64,
    color: Color,
    label: &str,
    id: &str,
) {
    let (text, font) = (painter.translate(label), plot.heading_font());
    let (left, right, half) = (plot.x(span.first), plot.x(span.last), font.width(&text) / 2.0 + 2.0);
    let x = ((left + right) / 2.0).max(plot.area.x + half).min(plot.area.right() - half);
    let places: Vec<_> =
        (0..plot.heading_rows).map(|row| (point(x, y + row as f64 * LINE_HEIGHT), Align::Center)).collect();
    let bounds =
        (right > left).then(|| painter.text_at_first_fit(plot.area, &places, font, color, &text)).flatten();
    painter.anchor(id, bounds.unwrap_or(Rect::around(places[0].0, 8.0, 8.0)));
}
