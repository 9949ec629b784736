//! Moves the keyboard focus between nodes with the arrow keys, Home and End.
//!
//! These keys apply in a *crowd*, a cluster so large that Tab stops at only one node, and while the user is
//! picking the nodes of a partition.

use netsplit_lab::Frame;
use web_sys::Element;

use super::model::StageState;
use super::neighbors::{self, nearest_in_direction};
use super::render::Renderer;
use super::surfaces::Surfaces;
use crate::session::context::Context;
use crate::ui::browser;

/// Selects the pane of the second run in a comparison.
pub const SECOND_PANE_SELECTOR: &str = ".half+.half";

/// A request to focus another node.
pub struct FocusMove {
    in_second_run: bool,
    /// The node's id, or `None` if there is no node in that direction.
    node_id: Option<u32>,
}

/// Returns the move for a navigation key, or `None` if `target` is not a node to which such keys apply.
///
/// `key` must be Home, End or an arrow key. Any other key is treated as `ArrowDown`.
pub fn focus_move_for_key(
    (second_frame, second_renderer): (&Frame, &Renderer),
    stage: &StageState,
    cx: &Context,
    target: &Element,
    key: &str,
) -> Option<FocusMove> {
    let container = if stage.partition.is_some() { ".nodes" } else { ".crowd" };
    if !browser::is_inside(target, container) {
        return None;
    }
    let in_second_run = browser::is_inside(target, SECOND_PANE_SELECTOR);
    let (frame, layout) = if in_second_run {
        (second_frame, &second_renderer.layout)
    } else {
        (&cx.run.frame, &stage.renderer.layout)
    };
    let current_id: u32 = target.get_attribute("data-node")?.parse().ok()?;
    let current = frame.nodes.iter().position(|node| node.id == current_id)?;
    let is_placed = |index: &usize| layout.positions.get(*index).is_some_and(|node| node.is_placed());
    let next = match key {
        "Home" => (0..frame.nodes.len()).find(is_placed),
        "End" => (0..frame.nodes.len()).rev().find(is_placed),
        "ArrowLeft" => nearest_in_direction(layout, current, neighbors::LEFT),
        "ArrowRight" => nearest_in_direction(layout, current, neighbors::RIGHT),
        "ArrowUp" => nearest_in_direction(layout, current, neighbors::UP),
        _ => nearest_in_direction(layout, current, neighbors::DOWN),
    };
    let node_id = next.and_then(|index| frame.nodes.get(index)).map(|node| node.id);
    Some(FocusMove { in_second_run, node_id })
}

/// Focuses the node's button. If that does not exist yet, it is focused after the next render.
pub fn move_node_focus(
    stage: &mut StageState,
    surfaces: &mut Surfaces,
    cx: &mut Context,
    focus_move: &FocusMove,
) {
    let Some(id) = focus_move.node_id else { return };
    let pane = if focus_move.in_second_run { SECOND_PANE_SELECTOR } else { "" };
    stage.focused_node = id;
    // In a crowd, the next render makes `focused_node` the only button with a tabindex of 0.
    if !browser::focus(&format!("{pane} .nodes [data-node='{id}']")) {
        cx.focus.pending_selector = Some(if focus_move.in_second_run {
            ".half+.half .nodes [tabindex='0']"
        } else {
            ".nodes [tabindex='0']"
        });
    }
    // The node's neighbors may get new buttons, which have to be positioned.
    surfaces.stage.buttons_placed = false;
    surfaces.second_stage.buttons_placed = false;
}
