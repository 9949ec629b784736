//! The arrows walk among nodes, Home and End go to the first and the last one: those of a crowd, which is one stop for Tab, and those that a tool waits for.

use web_sys::Element;

use super::App;
use crate::browser;
use crate::stage::roam;

/// The half of the run beside the one that is shown.
pub(super) const BESIDE: &str = ".half+.half";

/// A step from one node to another.
pub(super) struct Step {
    /// In the run beside the one that is shown.
    beside: bool,
    /// The node that it leads to; none at the edge.
    to: Option<u32>,
}

impl App {
    /// Where a key leads from the node in focus. Nothing where it is not meant for nodes.
    pub(super) fn step(&self, target: &Element, key: &str) -> Option<Step> {
        // While a tool waits for nodes, the arrows walk among few ones as well.
        let among = if self.scene.aim.is_some() { ".nodes" } else { ".crowd" };
        if !browser::inside(target, among) {
            return None;
        }
        let beside = browser::inside(target, BESIDE);
        let (frame, stage) = match beside {
            true => (&self.compared.frame, &self.compared.stage),
            false => (&self.run.frame, &self.scene.stage),
        };
        let id: u32 = target.get_attribute("data-node")?.parse().ok()?;
        let from = frame.nodes.iter().position(|node| node.id == id)?;
        let placed = |at: &usize| stage.layout.places.get(*at).is_some_and(|place| place.r > 0.0);
        let next = match key {
            "ArrowLeft" => roam::next(&stage.layout, from, (-1.0, 0.0)),
            "ArrowRight" => roam::next(&stage.layout, from, (1.0, 0.0)),
            "ArrowUp" => roam::next(&stage.layout, from, (0.0, -1.0)),
            "Home" => (0..frame.nodes.len()).find(placed),
            "End" => (0..frame.nodes.len()).rev().find(placed),
            _ => roam::next(&stage.layout, from, (0.0, 1.0)),
        };
        Some(Step { beside, to: next.and_then(|at| frame.nodes.get(at)).map(|node| node.id) })
    }

    /// The focus takes a step.
    pub(super) fn roam(&mut self, step: &Step) {
        let Some(node) = step.to else { return };
        let half = if step.beside { BESIDE } else { "" };
        self.scene.roamed = node;
        if !browser::focus(&format!("{half} .nodes [data-node='{node}']")) {
            self.focus.goal =
                Some(if step.beside { ".half+.half .nodes [tabindex='0']" } else { ".nodes [tabindex='0']" });
        }
        // Those around it may get buttons.
        (self.glass.canvases.placed, self.glass.canvases_beside.placed) = (false, false);
    }
}
