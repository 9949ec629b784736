//! Handles comparison messages and draws run B's stage.

use super::model::CompareMsg;
use crate::app::App;
use crate::browser;
use crate::faults::tool::Hit;
use crate::run::session::Session;
use crate::shell::model::Tab;
use crate::stage::hit;
use crate::stage::keyboard::SECOND_PANE_SELECTOR;
use crate::stage::render::{CROWD_THRESHOLD, Layers, Overlay};

impl App {
    pub fn update_comparison(&mut self, msg: &CompareMsg) {
        if let CompareMsg::ClickStage { x, y } = *msg {
            // It means the node of that name in both.
            let at = hit::node_at(&self.comparison.renderer.layout, x, y);
            let name = at.and_then(|at| self.comparison.frame.nodes.get(at)).map(|node| node.name.clone());
            return self.click_target(name.map(Hit::Node));
        }
        let done = self.run.update_comparison(msg);
        self.apply_effects(done);
    }

    /// A comparison has begun, or is no more: two stages take the place of one, or one that of two.
    pub fn reset_comparison(&mut self) {
        self.comparison.reset(self.stage.renderer.theme());
        self.stage.overlay.dragged_line = None;
        self.ui.sheet = None;
        if self.ui.shows_diagram() {
            self.ui.tab = Tab::Metrics;
        }
        self.needs_redraw = true;
    }

    /// Draws the compared run's stage.
    pub fn draw_second_stage(&mut self, wall: f64) {
        let Some(beside) = self.run.session.as_ref().and_then(Session::second_run) else { return };
        let ((width, height), ratio) =
            self.stage_layout_size(self.surfaces.second_stage_size, self.comparison.frame.nodes.len());
        let canvases = (&self.refs.second_stage_lower, &self.refs.second_stage_upper);
        let Some((below, above)) = self.surfaces.second_stage.contexts(canvases, (width, height), ratio)
        else {
            return;
        };
        let over = &self.stage.overlay;
        // Nodes are the same by their names.
        let name = over.selected_node.and_then(|id| self.run.frame.nodes.iter().find(|node| node.id == id));
        let node =
            name.and_then(|name| self.comparison.frame.nodes.iter().find(|node| node.name == name.name));
        let overlay = Overlay {
            picked_nodes: over.picked_nodes.clone(),
            tool_targets_nodes: over.tool_targets_nodes,
            reduced_motion: over.reduced_motion,
            hues_are_shards: over.hues_are_shards,
            playing: over.playing,
            presenting: over.presenting,
            selected_node: node.map(|node| node.id),
            drawn_lines: over.drawn_lines.clone(),
            wall_ms: wall,
            ..Overlay::default()
        };
        let comparison = &mut self.comparison;
        comparison.renderer.scale = ratio / self.surfaces.pixel_ratio;
        let moved = comparison.renderer.update_layout(&comparison.frame, width, height);
        let layers = Layers { lower: below, upper: above, width, height, pixel_ratio: ratio };
        comparison.renderer.draw(&layers, &comparison.frame, &beside.legend, &overlay);
        if moved || self.needs_redraw || !self.surfaces.second_stage.buttons_placed {
            self.position_node_buttons(SECOND_PANE_SELECTOR, &self.comparison.renderer);
            self.surfaces.second_stage.buttons_placed = true;
        }
    }

    /// Brings the compared run's picture up to now.
    pub fn update_second_frame(&mut self, all: bool) {
        let Some(beside) = self.run.session.as_ref().and_then(Session::second_run) else { return };
        let all = all || self.comparison.frame.nodes.len() <= CROWD_THRESHOLD;
        beside.experiment().glance(&mut self.comparison.frame, all, false);
    }

    /// Works out how the compared runs differ.
    pub fn refresh_comparison(&mut self) {
        match self.run.session.as_ref() {
            Some(session) if session.second_run().is_some() => {
                self.comparison.refresh_results(session, browser::now_ms());
            }
            _ => self.comparison.results = None,
        }
    }
}
