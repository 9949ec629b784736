//! The map's labeled boxes as targets for faults, so that one click crashes a rack or cuts off a region.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::stage::{BoxPlace, Point, Rect, Snapshot};
use yew::prelude::*;

use super::model::StageMsg;
use super::render::Renderer;
use crate::session::intent::Intent;
use crate::session::intent::selection::{Hit, NodeBox};
use crate::ui::widgets::dom::{El, el};

/// Describes a box as a target. Returns `None` if it contains no server.
fn target(snapshot: &Snapshot, place: &BoxPlace) -> Option<NodeBox> {
    let names = |is_client: bool| -> Vec<String> {
        let actors = place.nodes.iter().filter_map(|id| snapshot.actor(*id));
        actors.filter(|actor| actor.is_client == is_client).map(|actor| actor.name.clone()).collect()
    };
    let (servers, clients) = (names(false), names(true));
    let label = if place.label.is_empty() { servers.join(", ") } else { place.label.clone() };
    (!servers.is_empty()).then_some(NodeBox { label, servers, clients })
}

/// Returns the box at this index in the picture.
pub fn box_by_index(renderer: &Renderer, index: usize) -> Option<Hit> {
    target(renderer.snapshot(), renderer.picture().boxes.get(index)?).map(Hit::Box)
}

/// Returns the innermost box at a point on the screen.
pub fn box_at(renderer: &Renderer, x: f64, y: f64) -> Option<Hit> {
    let (x, y) = renderer.camera.to_layout((x, y));
    let index = renderer.picture().boxes.iter().rposition(|place| place.area.contains(Point { x, y }))?;
    box_by_index(renderer, index)
}

/// Returns the box whose title is at a point on the screen, unless a node covers that point.
pub fn title_at(renderer: &Renderer, x: f64, y: f64) -> Option<Hit> {
    let (x, y) = renderer.camera.to_layout((x, y));
    let (picture, point) = (renderer.picture(), Point { x, y });
    if picture.nodes.iter().any(|node| node.body.contains(point)) {
        return None;
    }
    let is_on_title = |place: &BoxPlace| Rect { height: place.header.height, ..place.area }.contains(point);
    box_by_index(renderer, picture.boxes.iter().rposition(is_on_title)?)
}

/// Renders the transparent buttons that make boxes available to the keyboard and to screen readers.
pub fn box_buttons(renderer: &Renderer, dispatch: &Callback<Intent>) -> El {
    let button = |(index, place): (usize, &BoxPlace)| {
        let target = target(renderer.snapshot(), place)?;
        let args = [("name", target.label.clone()), ("servers", target.servers.join(", "))];
        let button =
            el("button").attr("data-box", index as u64).attr("aria-label", translate("stage-box", &args));
        Some(button.emit_on_click(dispatch, StageMsg::Click(Hit::Box(target))))
    };
    el("div").class("boxes").children(renderer.picture().boxes.iter().enumerate().filter_map(button))
}
