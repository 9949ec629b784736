//! Draws waits, arrows and events, and their samples for the legend.

use netsplit_sim::scene::space_time::{Arrow, Delivery, Event, LanePoint, Line, Sample, Symbol, Wait};
use netsplit_sim::scene::{Fill, SpaceTime, Tone};

use super::backdrop::draw_outline;
use super::describe::event_name;
use super::labels::Label;
use super::plot::Plot;
use crate::geometry::{Point, Rect, point, rect};
use crate::legend::{LegendItem, SWATCH_SIZE};
use crate::painter::{Painter, tone_color};
use crate::picture::Spotlight;
use crate::shape::Color;
use crate::snapshot::Snapshot;

/// How far before its receiver a lost message ends, in lanes.
const LOST_GAP: f64 = 0.38;
const ARC_STEPS: u32 = 12;
/// The width of the ring around a selected event.
const RING: f64 = 5.0;

/// Returns the labels that are still to be placed, least important first, and the lines that they should avoid.
pub(super) fn draw(painter: &mut Painter<'_>, plot: &Plot<'_>) -> (Vec<Label>, Vec<Vec<Point>>) {
    let (diagram, mut labels, mut lines) = (plot.diagram, Vec::new(), Vec::new());
    for wait in diagram.waits.iter().filter(|wait| wait.to >= diagram.from && wait.from <= diagram.to) {
        labels.push(draw_wait(painter, plot, wait));
    }
    for arrow in &diagram.arrows {
        if let Some(path) = arrow_path(plot, arrow) {
            let (label, line) = draw_arrow(painter, plot, arrow, path);
            labels.push(label);
            lines.push(line);
        }
    }
    for event in diagram.events.iter().filter(|event| (diagram.from..=diagram.to).contains(&event.at)) {
        labels.push(draw_event(painter, plot, event));
    }
    (labels, lines)
}

fn draw_wait(painter: &mut Painter<'_>, plot: &Plot<'_>, wait: &Wait) -> Label {
    let (left, half) = (plot.x(wait.from), plot.radius());
    let area = rect(left, plot.y(wait.lane) - half, (plot.x(wait.to) - left).max(2.0), half * 2.0);
    let color = painter.color(wait.hue, wait.tone);
    painter.focus(
        painter.is_subject(&wait.id)
            || plot.is_in_spotlight(painter, LanePoint { lane: wait.lane, position: wait.from }),
    );
    draw_bar(painter, area, color);
    painter.taken.push(area);
    painter.anchor(&wait.id, area);
    Label::new(painter, &wait.id, &wait.label, color, vec![area.center()], half)
}

fn draw_bar(painter: &mut Painter<'_>, area: Rect, color: Color) {
    painter.fill(area, 3.0, color.at(0.2));
    painter.cells(vec![area], color, Fill::Hatched);
}

/// Returns the part of an arrow that is inside the plot. It stops before the symbol of an event at its end.
fn arrow_path(plot: &Plot<'_>, arrow: &Arrow) -> Option<Vec<Point>> {
    let [from, to] = plot.area.clip(plot.point(arrow.from), plot.point(arrow.to))?;
    if from.distance(to) < 1.0 {
        return None;
    }
    let target = plot.diagram.events.iter().find(|event| event.point() == arrow.to);
    let gap = target.map_or(0.0, |event| outer_radius(plot, event) + 1.0);
    // An arrow bends around an event on a lane that it passes, so that it does not seem to start there.
    let passed_lanes = arrow.from.lane.min(arrow.to.lane) + 1..arrow.from.lane.max(arrow.to.lane);
    let is_in_the_way = |event: &Event| {
        let size = outer_radius(plot, event) * 2.0;
        passed_lanes.contains(&event.lane)
            && Rect::around(plot.point(event.point()), size, size).is_crossed_by(from, to)
    };
    let direction = from.direction(to);
    let end = to.step(direction, -gap, 0.0);
    if arrow.from.lane != arrow.to.lane && !plot.diagram.events.iter().any(is_in_the_way) {
        return Some(vec![from, end]);
    }
    let bend = (plot.pitch() * 0.3).min(22.0);
    let on_arc = |step: u32| {
        let fraction = f64::from(step) / f64::from(ARC_STEPS);
        from.mix(end, fraction).step(direction, 0.0, -4.0 * bend * fraction * (1.0 - fraction))
    };
    Some((0..=ARC_STEPS).map(on_arc).collect())
}

/// Returns the first `fraction` of a path whose segments are about equally long.
fn shortened(path: &[Point], fraction: f64) -> Vec<Point> {
    let segments = fraction.clamp(0.05, 0.999) * (path.len() - 1) as f64;
    let whole = segments as usize;
    let mut points = path[..=whole].to_vec();
    points.push(path[whole].mix(path[whole + 1], segments - whole as f64));
    points
}

fn point_on(path: &[Point], fraction: f64) -> Point {
    shortened(path, fraction).pop().unwrap_or(path[0])
}

/// Returns the arrow's label, and the line that it covers.
fn draw_arrow(
    painter: &mut Painter<'_>,
    plot: &Plot<'_>,
    arrow: &Arrow,
    mut path: Vec<Point>,
) -> (Label, Vec<Point>) {
    let color = painter.color(arrow.hue, arrow.tone);
    painter.focus(
        painter.is_subject(&arrow.id)
            || plot.is_in_spotlight(painter, arrow.from)
            || plot.is_in_spotlight(painter, arrow.to),
    );
    let mut anchor = point_on(&path, 1.0);
    match arrow.delivery {
        Delivery::Lost => {
            let fraction = 1.0 - LOST_GAP / arrow.from.lane.abs_diff(arrow.to.lane).max(1) as f64;
            anchor = point_on(&path, fraction);
            path = shortened(&path, fraction);
            draw_line(painter, path.clone(), arrow.line, color, true);
        }
        Delivery::InFlight(percent) => {
            anchor = point_on(&path, f64::from(percent) / 100.0);
            painter.line(path.clone(), color.stroke(1.0).dotted().faded(0.7));
            draw_line(painter, shortened(&path, f64::from(percent) / 100.0), arrow.line, color, false);
        }
        _ => draw_line(painter, path.clone(), arrow.line, color, false),
    }
    painter.anchor(&arrow.id, Rect::around(anchor, 8.0, 8.0));
    if !painter.dimmed {
        painter.key_lines.push([path[0], path[path.len() - 1]]);
    }
    let places = [0.4, 0.25, 0.6, 0.75].map(|fraction| point_on(&path, fraction));
    (Label::new(painter, &arrow.id, &arrow.label, color, places.into(), 2.0), path)
}

/// Draws a line that ends in an arrowhead or a cross.
fn draw_line(painter: &mut Painter<'_>, mut path: Vec<Point>, line: Line, color: Color, is_lost: bool) {
    let [.., before, tip] = path[..] else { return };
    let stroke = match line {
        Line::Thin => color.stroke(1.0).faded(0.75),
        Line::Bold => color.stroke(2.4),
        Line::Dashed => color.stroke(1.3).dashed(),
        _ => color.stroke(1.5),
    };
    let (size, last) = (4.0 + stroke.width * 2.4, path.len() - 1);
    path[last] = tip.step(before.direction(tip), -(size * 0.8).min(before.distance(tip)), 0.0);
    painter.line(path, stroke);
    if is_lost {
        painter.cross(tip, 4.0, Color::BAD);
        painter.taken.push(Rect::around(tip, 8.0, 8.0));
    } else {
        painter.arrowhead(before, tip, size, color);
    }
}

fn outer_radius(plot: &Plot<'_>, event: &Event) -> f64 {
    match event.symbol {
        _ if event.is_selected => plot.radius() + RING,
        Symbol::None => 0.0,
        Symbol::SmallDot => plot.radius() / 2.0,
        _ => plot.radius(),
    }
}

fn draw_event(painter: &mut Painter<'_>, plot: &Plot<'_>, event: &Event) -> Label {
    let (center, radius) = (plot.point(event.point()), outer_radius(plot, event));
    let color = if event.is_selected { Color::INK } else { painter.color(event.hue, event.tone) };
    let is_in_spotlight = painter.is_subject(&event.id) || plot.is_in_spotlight(painter, event.point());
    painter.focus(is_in_spotlight || event.tone == Tone::Bad);
    if event.is_selected {
        painter.circle(center, radius, Some(Color::SURFACE.into()), Some(color.stroke(2.0)));
    }
    draw_symbol(painter, center, plot.radius(), event.symbol, color);
    let area = Rect::around(center, radius * 2.0, radius * 2.0);
    painter.taken.push(area);
    painter.anchor(&event.id, area);
    if event.is_selectable {
        painter.selectable(&event.id, area, event_name(painter.snapshot, plot.diagram, event));
    }
    let plain = if event.symbol == Symbol::None { color } else { Color::INK };
    let color = tone_color(event.tone, plain);
    Label {
        detail: painter.translate(&event.detail),
        is_bubble: event.is_selected,
        is_bold: event.is_selected || matches!(event.symbol, Symbol::Square | Symbol::Diamond),
        prefers_below: event.lane > 0,
        ..Label::new(painter, &event.id, &event.label, color, vec![center], radius)
    }
}

fn draw_symbol(painter: &mut Painter<'_>, center: Point, radius: f64, symbol: Symbol, color: Color) {
    let fill = Some(color.into());
    match symbol {
        Symbol::None => {}
        Symbol::SmallDot => painter.circle(center, radius / 2.0, fill, None),
        Symbol::Ring => {
            painter.circle(center, radius - 0.5, Some(Color::SURFACE.into()), Some(color.stroke(1.8)))
        }
        Symbol::Square => painter.fill(Rect::around(center, radius * 2.0, radius * 2.0), 2.0, color),
        Symbol::Diamond => {
            let corners = [0.0, 0.25, 0.5, 0.75].map(|turns| center.orbit(radius * 1.25, turns));
            painter.polygon(corners.into(), fill, None);
        }
        Symbol::Cross => painter.cross(center, radius * 0.9, color),
        _ => painter.circle(center, radius, fill, None),
    }
}

/// Adds the diagram's own entries to a legend.
pub(crate) fn add_samples(snapshot: &Snapshot, diagram: &SpaceTime, items: &mut Vec<LegendItem>) {
    let (spotlight, center) = (Spotlight::default(), point(SWATCH_SIZE / 2.0, SWATCH_SIZE / 2.0));
    let line_to = |x: f64| vec![point(0.0, center.y), point(x, center.y)];
    let color = |hue, tone| tone_color(tone, Color::of_hue(hue, snapshot.hues_are_shards));
    let area = Rect::around(center, 16.0, 11.0);
    for (sample, label) in &diagram.legend {
        let mut painter = Painter::new(snapshot, &spotlight);
        match *sample {
            Sample::Event(symbol, hue, tone) => {
                draw_symbol(&mut painter, center, 6.0, symbol, color(hue, tone))
            }
            Sample::Arrow(line, hue, tone) => {
                draw_line(&mut painter, line_to(SWATCH_SIZE), line, color(hue, tone), false)
            }
            Sample::Lost => draw_line(&mut painter, line_to(13.0), Line::Normal, Color::MUTED, true),
            Sample::Wait(hue, tone) => draw_bar(&mut painter, area, color(hue, tone)),
            Sample::Cut(hue) => painter.line(line_to(SWATCH_SIZE), color(hue, Tone::Normal).stroke(2.0)),
            Sample::Outline(tone) => draw_outline(&mut painter, area, tone),
        }
        items.push(LegendItem { swatch: painter.shapes, label: snapshot.text(label) });
    }
}
