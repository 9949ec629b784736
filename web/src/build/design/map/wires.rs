//! The wires between the cards, with their step numbers and the dots that stand for calls.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::design::StepPath;
use netsplit_lab::stage::Point;
use yew::MouseEvent;

use super::endpoints::Focus;
use crate::build::design::layout::{Layout, Wire};
use crate::build::design::model::BuildMsg;
use crate::build::design::page::Page;
use crate::build::design::status::{Dot, Status, WireTrouble};
use crate::session::intent::selection::Hit;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px};

const CORNER_RADIUS: f64 = 9.0;
/// The distance from the end of a wire to the center of its step numbers.
pub(super) const LABEL_OFFSET: f64 = 26.0;

pub(super) fn wires(page: &Page<'_>, status: &Status, layout: &Layout, focus: Option<&Focus>) -> El {
    let selected = page.editor.selected_part().map(|(index, _)| index);
    let is_highlighted = |Wire { edge, .. }: &Wire| {
        selected == Some(edge.from)
            && edge.steps.iter().any(|(_, path)| page.editor.open_step.as_ref() == Some(path))
    };
    let is_on_path = |edge: usize| focus.map(|focus| focus.edges.contains(&edge));
    let has_menus =
        page.ui.options.editable && page.stage.partition.is_none() && page.editor.wire_start.is_none();
    // The keyboard reaches the same faults through a card's menu.
    let click_area = |wire: &Wire| {
        let [from, to] = [wire.edge.from, wire.edge.to].map(|part| status.design.parts[part].name.clone());
        let (name, link) = (format!("{from}>{to}"), Hit::Link { from, to });
        let on_click = page.dispatch.reform(move |event: MouseEvent| {
            BuildMsg::ClickWire(link.clone(), (event.client_x(), event.client_y())).into()
        });
        path("click-area", rounded_path(&wire.points)).attr("data-wire", name).on_click(on_click)
    };
    let line = |index: usize| {
        let wire = &layout.wires[index];
        let [.., before, end] = wire.points[..] else { return fragment() };
        let tail = toward(end, before, 7.0);
        let (dx, dy) = ((end.y - tail.y) * 0.55, (end.x - tail.x) * 0.55);
        let corners = [(end.x, end.y), (tail.x + dx, tail.y + dy), (tail.x - dx, tail.y - dy)];
        let arrow = corners.map(|(x, y)| format!("{} {}", px(x), px(y))).join("L");
        let class = match (status.wire_trouble(index), is_on_path(index)) {
            (Some(WireTrouble::Faulty), _) => "faulty",
            (Some(WireTrouble::Unhealthy), _) => "unhealthy",
            _ if is_highlighted(wire) => "on",
            (Some(WireTrouble::Blocked), _) => "blocked",
            (None, Some(true)) => "path",
            (None, Some(false)) => "dimmed",
            (None, None) => "",
        };
        el("g")
            .class(class)
            .child(path(
                if wire.edge.is_optional { "line optional" } else { "line" },
                rounded_path(&wire.points),
            ))
            .child(path("arrow", format!("M{arrow}z")))
            .child(has_menus.then(|| click_area(wire)))
    };
    let label = |wire: &Wire| {
        if wire.edge.steps.is_empty() || wire.edge.has_pill || focus.is_some() {
            return None;
        }
        let paths: Vec<&StepPath> = wire.edge.steps.iter().map(|(_, path)| path).collect();
        let (end, text) = (wire.end(), step_numbers(&paths));
        let position = format!("left:{}px;top:{}px", px(end.x - LABEL_OFFSET), px(end.y));
        let class = if is_highlighted(wire) { "build-number on" } else { "build-number" };
        Some(el("span").class(class).attr("data-css", position).child(text))
    };
    let dot = |dot: &Dot| {
        el("i")
            .key(format!("{} {}", dot.edge, dot.id))
            .class(if dot.has_failed { "build-dot failed" } else { "build-dot" })
            .attr("data-css", format!("offset-path:path('{}')", rounded_path(&layout.wires[dot.edge].points)))
    };
    // Where wires share a lane, those of the path are on top.
    let mut order: Vec<usize> = (0..status.wire_faults.len()).collect();
    netsplit_lab::small::sort_by_key(&mut order, |edge| (is_on_path(*edge) == Some(true)).into());
    el("div")
        .class("build-wires")
        .attr("aria-hidden", true)
        .child(el("svg").children(order.into_iter().map(line)))
        .children(status.dots.iter().filter(|dot| is_on_path(dot.edge) != Some(false)).map(dot))
        .children(layout.wires.iter().filter_map(label))
}

/// Renders a legend's entry for the dotted wires, if there are any.
pub(super) fn optional_key(status: &Status) -> Option<El> {
    let key = || el("li").child(el("i").class("optional")).child(raw_message("build-legend-optional"));
    status.edges.iter().any(|edge| edge.is_optional).then(key)
}

/// Abbreviates the numbers of some steps. A step in a group has the group's number.
pub fn step_numbers(paths: &[&StepPath]) -> String {
    let mut numbers: Vec<usize> = paths.iter().map(|path| path.indices[0] + 1).collect();
    numbers.dedup();
    match numbers[..] {
        [] => String::new(),
        [only] => only.to_string(),
        [first, second] => format!("{first},{second}"),
        [first, .., last] if last - first + 1 == numbers.len() => format!("{first}–{last}"),
        [first, ..] => format!("{first}…"),
    }
}

/// Returns the point at `distance` from `from` on the way to `to`, but at most halfway.
fn toward(from: Point, to: Point, distance: f64) -> Point {
    let share = (distance / from.distance(to).max(0.01)).min(0.5);
    Point { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}

/// Returns the SVG path through `points`, with rounded corners.
fn rounded_path(points: &[Point]) -> String {
    let at = |point: Point| format!("{} {}", px(point.x), px(point.y));
    let [first, .., last] = *points else { return String::new() };
    let corner = |three: &[Point]| {
        let [enter, leave] = [three[0], three[2]].map(|other| at(toward(three[1], other, CORNER_RADIUS)));
        format!("L{enter}Q{} {leave}", at(three[1]))
    };
    format!("M{}{}L{}", at(first), points.windows(3).map(corner).collect::<String>(), at(last))
}
