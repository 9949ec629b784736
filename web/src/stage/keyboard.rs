//! The arrows walk among nodes, Home and End go to the first and the last one: those of a crowd, which is one stop for Tab, and those that a tool waits for.

use web_sys::Element;

use super::neighbors;
use crate::app::App;
use crate::browser;

/// The half of the run beside the one that is shown.
pub const SECOND_PANE_SELECTOR: &str = ".half+.half";

/// A step from one node to another.
pub struct FocusMove {
    /// In the run beside the one that is shown.
    in_second_run: bool,
    /// The node that it leads to; none at the edge.
    to: Option<u32>,
}

impl App {
    /// Where a key leads from the node in focus. Nothing where it is not meant for nodes.
    pub fn focus_move_for_key(&self, target: &Element, key: &str) -> Option<FocusMove> {
        // While a tool waits for nodes, the arrows walk among few ones as well.
        let among = if self.stage.tool.is_some() { ".nodes" } else { ".crowd" };
        if !browser::is_inside(target, among) {
            return None;
        }
        let beside = browser::is_inside(target, SECOND_PANE_SELECTOR);
        let (frame, stage) = match beside {
            true => (&self.comparison.frame, &self.comparison.renderer),
            false => (&self.run.frame, &self.stage.renderer),
        };
        let id: u32 = target.get_attribute("data-node")?.parse().ok()?;
        let from = frame.nodes.iter().position(|node| node.id == id)?;
        let placed = |at: &usize| stage.layout.positions.get(*at).is_some_and(|place| place.radius > 0.0);
        let next = match key {
            "ArrowLeft" => neighbors::nearest_in_direction(&stage.layout, from, (-1.0, 0.0)),
            "ArrowRight" => neighbors::nearest_in_direction(&stage.layout, from, (1.0, 0.0)),
            "ArrowUp" => neighbors::nearest_in_direction(&stage.layout, from, (0.0, -1.0)),
            "Home" => (0..frame.nodes.len()).find(placed),
            "End" => (0..frame.nodes.len()).rev().find(placed),
            _ => neighbors::nearest_in_direction(&stage.layout, from, (0.0, 1.0)),
        };
        Some(FocusMove {
            in_second_run: beside,
            to: next.and_then(|at| frame.nodes.get(at)).map(|node| node.id),
        })
    }

    /// The focus takes a step.
    pub fn move_node_focus(&mut self, step: &FocusMove) {
        let Some(node) = step.to else { return };
        let half = if step.in_second_run { SECOND_PANE_SELECTOR } else { "" };
        self.stage.focused_node = node;
        if !browser::focus(&format!("{half} .nodes [data-node='{node}']")) {
            self.focus.pending_selector = Some(if step.in_second_run {
                ".half+.half .nodes [tabindex='0']"
            } else {
                ".nodes [tabindex='0']"
            });
        }
        // Those around it may get buttons.
        (self.surfaces.stage.buttons_placed, self.surfaces.second_stage.buttons_placed) = (false, false);
    }
}
