//! Handles comparison messages and draws run B's stage.

use netsplit_lab::present::frame::FrameUpdate;

use super::model::CompareMsg;
use crate::app::App;
use crate::browser;
use crate::faults::tool::Hit;
use crate::run::session::Session;
use crate::shell::model::Tab;
use crate::stage::hit;
use crate::stage::render::{CROWD_THRESHOLD, Overlay};

impl App {
    /// Handles a comparison message.
    pub fn update_comparison(&mut self, msg: &CompareMsg) {
        if let CompareMsg::ClickStage { x, y } = *msg {
            // Nodes are matched by name, so a click in run B selects the same node in both runs.
            let index = hit::node_at(&self.comparison.renderer.layout, x, y);
            let name =
                index.and_then(|index| self.comparison.frame.nodes.get(index)).map(|node| node.name.clone());
            return self.click_target(name.map(Hit::Node));
        }
        let effects = self.run.update_comparison(msg);
        self.apply_effects(effects);
    }

    /// Resets the display after a comparison starts or ends, which changes the number of stages.
    pub fn reset_comparison(&mut self) {
        self.comparison.reset(self.stage.renderer.theme());
        self.stage.overlay.dragged_line = None;
        self.ui.sheet = None;
        if self.ui.shows_diagram() {
            self.ui.tab = Tab::Metrics;
        }
        self.needs_redraw = true;
    }

    /// Draws run B's stage with the same selection and tool highlights as run A's.
    pub fn draw_second_stage(&mut self, wall_ms: f64) {
        let Some(second_run) = self.run.session.as_ref().and_then(Session::second_run) else { return };
        let (size, pixel_ratio) = self.stage_layout_size(self.surfaces.second_stage_size);
        let canvases = (&self.refs.second_stage_lower, &self.refs.second_stage_upper);
        let renderer = &mut self.comparison.renderer;
        let Some(layers) = self.surfaces.second_stage.layers(canvases, size, pixel_ratio, renderer) else {
            return;
        };
        let first_overlay = &self.stage.overlay;
        // Node ids can differ between the runs, so find the selected node by name.
        let selected_in_a =
            first_overlay.selected_node.and_then(|id| self.run.frame.nodes.iter().find(|node| node.id == id));
        let selected_in_b = selected_in_a
            .and_then(|selected| self.comparison.frame.nodes.iter().find(|node| node.name == selected.name));
        // A story's callout describes run A, and may be false for run B.
        let mut framing = first_overlay.framing.clone();
        framing.spotlight.callout.clear();
        let overlay = Overlay {
            picked_nodes: first_overlay.picked_nodes.clone(),
            tool_targets_nodes: first_overlay.tool_targets_nodes,
            reduced_motion: first_overlay.reduced_motion,
            hues_are_shards: first_overlay.hues_are_shards,
            playing: first_overlay.playing,
            framing,
            selected_node: selected_in_b.map(|node| node.id),
            drawn_lines: first_overlay.drawn_lines.clone(),
            wall_ms,
            ..Overlay::default()
        };
        let comparison = &mut self.comparison;
        comparison.renderer.scale = pixel_ratio / self.surfaces.pixel_ratio;
        let layout_changed = comparison.renderer.update_layout(&comparison.frame, &overlay, size);
        comparison.renderer.draw(&layers, &comparison.frame, &second_run.legend, &overlay);
        if layout_changed || self.needs_redraw || !self.surfaces.second_stage.buttons_placed {
            self.position_second_stage_controls();
            self.surfaces.second_stage.buttons_placed = true;
        }
    }

    /// Updates run B's frame to the playhead. In a large cluster, only the messages are updated unless
    /// `include_nodes` is set.
    pub fn update_second_frame(&mut self, include_nodes: bool) {
        let Some(second_run) = self.run.session.as_ref().and_then(Session::second_run) else { return };
        let messages_only = !include_nodes && self.comparison.frame.nodes.len() > CROWD_THRESHOLD;
        let update = FrameUpdate { messages_only, message_ids: false };
        second_run.experiment().update_frame(&mut self.comparison.frame, update);
    }

    /// Recomputes the results, or clears them if there is no comparison.
    pub fn refresh_comparison(&mut self) {
        match self.run.session.as_ref() {
            Some(session) if session.second_run().is_some() => {
                self.comparison.refresh_results(session, browser::now_ms());
            }
            _ => self.comparison.results = None,
        }
    }
}
