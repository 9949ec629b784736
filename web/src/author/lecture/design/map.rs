//! Draws a design's map: the Build page's columns, stretched to fill an area.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::stage::{Options, Point, Rect, SWATCH_SIZE};

use super::card;
use crate::author::lecture::drawing::{Drawing, LABEL_SIZE, Paragraph, bold, inset, rect};
use crate::author::lecture::pane::Key;
use crate::build::design::graph::Edge;
use crate::build::design::layout::{Layout, MARGIN, Wire, columns};
use crate::build::design::map::spotlight::part_of_subject;
use crate::build::design::map::wires::step_numbers;
use crate::build::design::status::Status;

/// The size of a card before the map is stretched, which is also the largest, and the gap below it.
const CARD: (f64, f64) = (190.0, 104.0);
const ROW_GAP: f64 = 12.0;
/// The size of a card that can just hold its name.
const MIN_CARD: (f64, f64) = (58.0, 21.0);
/// The height that a map leaves free for a callout, unless its cards would then be less than half as high as they can be.
const CALLOUT_ROOM: f64 = 58.0;
const FAULTY_DASHES: &str = "4 3";
const OPTIONAL_DASHES: &str = "1.5 3";

pub fn arrange(status: &Status) -> Layout {
    let edges: Vec<Edge> = status.edges.iter().map(|edge| Edge { has_pill: false, ..edge.clone() }).collect();
    columns::arrange(&vec![CARD; status.design.parts.len()], &edges, 4.0 * CARD.0, ROW_GAP)
}

fn inner_size(layout: &Layout) -> (f64, f64) {
    (layout.width - 2.0 * MARGIN, layout.height - 2.0 * MARGIN)
}

/// Returns the scale at which the whole map fits an area, with cards that are at least [`MIN_CARD`].
pub fn scale_to_fit(layout: &Layout, area: Rect) -> f64 {
    let (width, height) = inner_size(layout);
    (area.width / width * CARD.0 / MIN_CARD.0)
        .min(area.height / height * CARD.1 / MIN_CARD.1)
        .clamp(0.05, 1.0)
}

/// Stretches each axis on its own. A map that is too large overflows the area, with the part `focus` in view.
fn stretched(layout: &Layout, area: Rect, focus: usize) -> Layout {
    let (width, height) = inner_size(layout);
    let reserved = if area.height - CALLOUT_ROOM >= height / 2.0 { CALLOUT_ROOM } else { 0.0 };
    // Returns an axis's scale and offset.
    let fit = |room: f64, reserved: f64, length: f64, min_scale: f64, focus: f64| {
        let scale = ((room - reserved) / length).clamp(min_scale, 1.0);
        let (spare, centered) = (room - length * scale, room / 2.0 - (focus - MARGIN) * scale);
        // The room for the callout is on the side that is nearer to its part.
        let margin = (spare / 2.0).max(reserved);
        let offset = match () {
            () if spare < 0.0 => centered.clamp(spare, 0.0),
            () if focus - MARGIN > 0.6 * length => spare - margin,
            () => margin,
        };
        (scale, offset)
    };
    let focus = layout.cards[focus].center();
    let (scale_x, left) = fit(area.width, 0.0, width, MIN_CARD.0 / CARD.0, focus.x);
    let (scale_y, top) = fit(area.height, reserved, height, MIN_CARD.1 / CARD.1, focus.y);
    let place = |x: f64, y: f64| (left + (x - MARGIN) * scale_x, top + (y - MARGIN) * scale_y);
    let mut layout = Layout { width: area.width, height: area.height, ..layout.clone() };
    for card in &mut layout.cards {
        let (x, y) = place(card.x, card.y);
        *card = rect(x, y, card.width * scale_x, card.height * scale_y);
    }
    for point in layout.wires.iter_mut().flat_map(|wire| &mut wire.points) {
        (point.x, point.y) = place(point.x, point.y);
    }
    layout
}

pub fn draw(
    drawing: &mut Drawing,
    area: Rect,
    status: &Status,
    layout: &Layout,
    options: &Options,
    elapsed_ms: f64,
) {
    let spotlight = &options.spotlight;
    let subject = spotlight
        .subjects
        .first()
        .and_then(|it| status.design.parts.iter().position(|part| part.name == part_of_subject(it)));
    let layout = stretched(layout, area, subject.unwrap_or(0));
    for (index, wire) in layout.wires.iter().enumerate() {
        draw_wire(drawing, status, index, wire);
    }
    for dot in &status.dots {
        if let Some(at) = point_along(&layout.wires[dot.edge].points, dot.progress(elapsed_ms)) {
            draw_call(drawing, at, dot.has_failed);
        }
    }
    for wire in &layout.wires {
        draw_steps(drawing, wire);
    }
    for (part, bounds) in layout.cards.iter().enumerate() {
        card::draw(drawing, *bounds, status, part, &spotlight.subjects);
    }
    if let Some(part) = subject.filter(|_| !spotlight.callout.is_empty() && !options.hides_callout) {
        let callout = layout.callout(part, &spotlight.callout, (area.width, area.height));
        drawing.line(&callout.line, ("ink", 1.5), "none");
        drawing.boxes(&[callout.bounds], 6.0, "ink", ("none", 0.0));
        drawing.paragraphs(
            inset(callout.bounds, 10.0, 6.0),
            &[Paragraph::new(&spotlight.callout, bold(13.5), "ink-inv")],
        );
    }
}

fn draw_wire(drawing: &mut Drawing, status: &Status, index: usize, wire: &Wire) {
    let is_blocked =
        |(part, step)| wire.edge.from == part && wire.edge.steps.iter().any(|(leaf, _)| *leaf == step);
    let dashes = if wire.edge.is_optional { OPTIONAL_DASHES } else { "none" };
    let (color, dashes) = match () {
        () if status.wire_faults[index] => ("bad", FAULTY_DASHES),
        () if status.unhealthy_regions.contains(&index) => ("bad", dashes),
        () if status.blocked.is_some_and(is_blocked) => ("warn", dashes),
        () => ("line-3", dashes),
    };
    drawing.line(&wire.points, (color, 1.3), dashes);
    drawing.polygon(wire.end(), &[(0.0, 0.0), (-6.0, -3.5), (-6.0, 3.5)], color);
}

/// Writes the step numbers above the end of a wire, if they fit.
fn draw_steps(drawing: &mut Drawing, wire: &Wire) {
    let [.., before, end] = wire.points[..] else { return };
    let paths = wire.edge.steps.iter().map(|(_, path)| path).filter(|path| path.endpoint.is_none());
    let (font, text) = (bold(LABEL_SIZE), step_numbers(&paths.collect::<Vec<_>>()));
    let x = end.x - font.width(&text) - 7.0;
    if !text.is_empty() && x > before.x + 1.0 {
        drawing.text((x, end.y - 13.0), font, "ink-2", &text);
    }
}

fn draw_call(drawing: &mut Drawing, at: Point, has_failed: bool) {
    if has_failed {
        drawing.polygon(at, &[(-4.5, 0.0), (0.0, -4.5), (4.5, 0.0), (0.0, 4.5)], "bad");
    } else {
        drawing.boxes(&[rect(at.x - 3.0, at.y - 3.0, 6.0, 6.0)], 3.0, "ink-2", ("none", 0.0));
    }
}

/// Returns the position of a call that has made this much progress, unless it has arrived. It starts clear of its card.
fn point_along(points: &[Point], progress: f64) -> Option<Point> {
    let pieces = || points.windows(2).map(|ends| (ends[0], ends[1], ends[0].distance(ends[1])));
    let mut distance = 5.0 + progress * pieces().map(|(.., length)| length).sum::<f64>();
    for (from, to, length) in pieces() {
        if distance < length {
            let share = distance / length;
            return Some(Point { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share });
        }
        distance -= length;
    }
    None
}

pub fn legend(status: &Status) -> Vec<Key> {
    let center = Point { x: SWATCH_SIZE / 2.0, y: SWATCH_SIZE / 2.0 };
    let across = [Point { x: 0.0, ..center }, Point { x: SWATCH_SIZE, ..center }];
    let has_steps = status.edges.iter().flat_map(|edge| &edge.steps).any(|(_, path)| path.endpoint.is_none());
    let has_leader = status.nodes.iter().flatten().any(|node| node.is_leader);
    let has_optional = status.edges.iter().any(|edge| edge.is_optional);
    let mut keys = Vec::new();
    let mut add = |is_shown: bool, label_id: &'static str, draw: &dyn Fn(&mut Drawing)| {
        if is_shown {
            draw(
                &mut keys
                    .push_mut(Key { sample: Drawing::default(), label: raw_message(label_id).to_owned() })
                    .sample,
            );
        }
    };
    add(true, "build-legend-call", &|it| draw_call(it, center, false));
    add(true, "build-legend-failed", &|it| draw_call(it, center, true));
    add(has_optional, "build-legend-optional", &|it| it.line(&across, ("line-3", 1.3), OPTIONAL_DASHES));
    add(has_steps, "build-legend-step", &|it| _ = it.text((8.0, 3.0), bold(LABEL_SIZE), "ink-2", "1"));
    add(true, "build-legend-bottleneck", &|it| {
        it.boxes(&[rect(1.0, 3.0, 16.0, 12.0)], 3.0, "none", ("warn", 2.0))
    });
    add(has_leader, "build-leader", &|it| card::draw_crown(it, center));
    add(status.wire_faults.contains(&true), "build-legend-fault", &|it| {
        it.line(&across, ("bad", 1.3), FAULTY_DASHES)
    });
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_map_that_is_too_large_keeps_its_cards_readable_and_its_focus_in_view() {
        let (layout, area) =
            (columns::arrange(&[CARD; 30], &[], 4.0 * CARD.0, ROW_GAP), rect(0.0, 0.0, 150.0, 80.0));
        assert!(scale_to_fit(&layout, area) < 1.0);
        for focus in 0..30 {
            let card = stretched(&layout, area, focus).cards[focus];
            assert!(card.width.round() >= MIN_CARD.0 && card.height.round() >= MIN_CARD.1);
            assert_eq!(area.grow(1.0).union(card), area.grow(1.0));
        }
    }
}
