//! Draws the map of a run: stretched to fill an area, or whole and at its natural size.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::stage::drawing::{Drawing, LABEL_SIZE, Paragraph};
use netsplit_lab::stage::{Color, LegendItem, Options, Rect, SWATCH_SIZE, Stroke, bold, point, rect};

use super::card::{self, FULL_SIZE as CARD};
use super::wire;
use crate::build::design::graph::Edge;
use crate::build::design::layout::{ENDPOINT_ROW, Layout, MARGIN, columns};
use crate::build::design::map::endpoints::{Focus, row_count};
use crate::build::design::map::pills::{attach_wires, place_pills};
use crate::build::design::map::spotlight::part_of_subject;
use crate::build::design::status::{Status, WireTrouble};

const ROW_GAP: f64 = 12.0;
/// The size of a card that can just hold its name.
const MIN_CARD: (f64, f64) = (58.0, 21.0);
/// The height that a map leaves free for a callout, unless its cards would then be less than half as high as they can be.
const CALLOUT_ROOM: f64 = 58.0;
const ON_PATH: Stroke = Color::ACCENT.stroke(2.0);
const OFF_PATH: Stroke = Color::LINE.stroke(1.3);

/// Arranges the cards for [`draw`], without endpoints or pills.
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
        let offset = if spare < 0.0 {
            centered.clamp(spare, 0.0)
        } else if focus - MARGIN > 0.6 * length {
            spare - margin
        } else {
            margin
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

/// Draws the map for an audience, with the calls that are under way `elapsed_ms` after the latest refresh.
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
    draw_wires(drawing, status, &layout, None);
    for dot in &status.dots {
        if let Some(at) = wire::point_along(&layout.wires[dot.edge], dot.progress(elapsed_ms)) {
            wire::draw_call(drawing, at, dot.has_failed);
        }
    }
    layout.wires.iter().for_each(|it| wire::draw_steps(drawing, it));
    for (index, (bounds, part)) in layout.cards.iter().zip(&status.design.parts).enumerate() {
        let is_subject = spotlight.subjects.iter().any(|subject| part_of_subject(subject) == part.name);
        card::draw(drawing, *bounds, status, index, is_subject, 0);
    }
    if let Some(part) = subject.filter(|_| !spotlight.callout.is_empty() && !options.hides_callout) {
        let callout = layout.callout(part, &spotlight.callout, (area.width, area.height));
        drawing.line(callout.line[0], callout.line[1], Color::INK.stroke(1.5));
        drawing.boxes(&[callout.bounds], 6.0, Some(Color::INK.into()), None);
        let text = Paragraph::new(&spotlight.callout, bold(13.5), Color::INVERSE);
        drawing.paragraphs(callout.bounds.inset(10.0, 6.0), &[text]);
    }
}

/// Draws the whole map with its endpoints and pills, and returns its size. It marks the path of the endpoint `focus`.
pub fn draw_whole(drawing: &mut Drawing, status: &Status, focus: Option<&Focus>) -> (f64, f64) {
    let parts = 0..status.design.parts.len();
    let size = |part| (CARD.0, CARD.1 + row_count(status, part) as f64 * ENDPOINT_ROW);
    let mut layout =
        columns::arrange(&parts.clone().map(size).collect::<Vec<_>>(), &status.edges, 4.0 * CARD.0, ROW_GAP);
    if let Some(focus) = focus {
        attach_wires(status, focus, &mut layout);
    }
    let pills = place_pills(status, focus, &mut layout);
    draw_wires(drawing, status, &layout, focus);
    for it in layout.wires.iter().filter(|it| !it.edge.has_pill && focus.is_none()) {
        wire::draw_steps(drawing, it);
    }
    for (pill, start) in pills {
        let number = if pill.number.is_empty() { pill.number } else { pill.number + ":" };
        let text = [number, pill.text, pill.frequency].join(" ");
        wire::draw_pill(drawing, start, text.trim(), Color::MUTED);
    }
    for part in parts {
        card::draw(drawing, layout.cards[part], status, part, false, row_count(status, part));
        let selected = focus.filter(|focus| focus.service == part).map(|focus| focus.endpoint);
        card::draw_endpoints(drawing, layout.cards[part], status, part, selected);
    }
    (layout.width, layout.height)
}

fn draw_wires(drawing: &mut Drawing, status: &Status, layout: &Layout, focus: Option<&Focus>) {
    let is_on_path = |index: usize| focus.map(|focus| focus.edges.contains(&index));
    // If wires share a lane, those of the path are on top.
    let (path, others): (Vec<_>, Vec<_>) =
        (0..layout.wires.len()).partition(|it| is_on_path(*it) == Some(true));
    for index in others.into_iter().chain(path) {
        let stroke = match (status.wire_trouble(index), is_on_path(index)) {
            (Some(trouble), _) => trouble_stroke(trouble),
            (None, Some(true)) => ON_PATH,
            (None, Some(false)) => OFF_PATH,
            (None, None) => wire::PLAIN,
        };
        wire::draw(drawing, &layout.wires[index], stroke);
    }
}

fn trouble_stroke(trouble: WireTrouble) -> Stroke {
    match trouble {
        WireTrouble::Faulty => Color::BAD.stroke(1.3).dashed(),
        WireTrouble::Unhealthy => Color::BAD.stroke(1.3),
        WireTrouble::Blocked => Color::WARNING.stroke(1.3),
    }
}

/// Returns the legend. A video's map `has_calls` in every frame, so that its legend does not flicker.
pub fn legend(status: &Status, focus: Option<&Focus>, has_calls: bool) -> Vec<LegendItem> {
    let center = point(SWATCH_SIZE / 2.0, SWATCH_SIZE / 2.0);
    let line = |stroke: Stroke| {
        move |it: &mut Drawing| it.line(point(0.0, center.y), point(SWATCH_SIZE, center.y), stroke)
    };
    let has_steps = status.edges.iter().flat_map(|edge| &edge.steps).any(|(_, path)| path.endpoint.is_none());
    let has_leader = status.nodes.iter().flatten().any(|node| node.is_leader);
    let has_optional = status.edges.iter().any(|edge| edge.is_optional);
    let endpoint =
        focus.map(|it| ("endpoint", status.design.parts[it.service].endpoints[it.endpoint].name.clone()));
    let mut items = Vec::new();
    let mut add = |applies: bool, label_id: &str, draw: &dyn Fn(&mut Drawing)| {
        if applies {
            items.push(LegendItem::new(translate(label_id, endpoint.as_slice()), draw));
        }
    };
    add(focus.is_some(), "build-legend-path", &line(ON_PATH));
    add(has_calls, "build-legend-call", &|it| wire::draw_call(it, center, false));
    add(has_calls, "build-legend-failed", &|it| wire::draw_call(it, center, true));
    add(has_optional, "build-legend-optional", &line(wire::PLAIN.dotted()));
    add(has_steps, "build-legend-step", &|it| {
        _ = it.label(point(8.0, 3.0), bold(LABEL_SIZE), Color::MUTED, "1")
    });
    add(has_calls || status.bottleneck.is_some(), "build-legend-bottleneck", &|it| {
        it.boxes(&[rect(1.0, 3.0, 16.0, 12.0)], 3.0, None, Some(Color::WARNING.stroke(2.0)))
    });
    add(has_leader, "build-leader", &|it| card::draw_crown(it, center));
    add(status.wire_faults.contains(&true), "build-legend-fault", &line(trouble_stroke(WireTrouble::Faulty)));
    items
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
