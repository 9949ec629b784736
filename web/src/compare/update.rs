//! Courses of events: branches, and the run that is laid beside the one that is shown.

use super::App;
use super::roam::BESIDE;
use crate::browser;
use crate::model::course::{BranchDeed, CompareDeed};
use crate::model::session::Session;
use crate::model::tool::Hit;
use crate::model::ui::{Selection, Tab};
use crate::stage::draw::{CROWD, Layers, Overlay};
use crate::stage::hit;

impl App {
    pub(super) fn branch(&mut self, deed: &BranchDeed) {
        let done = self.run.branch(deed);
        if let (BranchDeed::Fork, Some(branch)) = (deed, &done.selects) {
            self.ui.inspect(Selection::clone(branch));
        }
        self.done(done);
    }

    pub(super) fn compare(&mut self, deed: &CompareDeed) {
        if let CompareDeed::Click(x, y) = *deed {
            // It means the node of that name in both.
            let at = hit::node(&self.compared.stage.layout, x, y);
            let name = at.and_then(|at| self.compared.frame.nodes.get(at)).map(|node| node.name.clone());
            return self.hit(name.map(Hit::Node));
        }
        let done = self.run.compare(deed);
        self.done(done);
    }

    /// A comparison has begun, or is no more: two stages take the place of one, or one that of two.
    pub(super) fn begun(&mut self) {
        self.compared.begin(self.scene.stage.theme());
        self.scene.overlay.drag = None;
        self.ui.sheet = None;
        if self.ui.in_space_time() {
            self.ui.tab = Tab::Metrics;
        }
        self.fresh = true;
    }

    /// Draws the compared run's stage.
    pub(super) fn paint_beside(&mut self, wall: f64) {
        let Some(beside) = self.run.session.as_ref().and_then(Session::beside) else { return };
        let ((width, height), ratio) = self.laid_out(self.glass.beside, self.compared.frame.nodes.len());
        let canvases = (&self.refs.canvas_beside, &self.refs.above_beside);
        let Some((below, above)) = self.glass.canvases_beside.fit(canvases, (width, height), ratio) else {
            return;
        };
        let over = &self.scene.overlay;
        // Nodes are the same by their names.
        let name = over.node.and_then(|id| self.run.frame.nodes.iter().find(|node| node.id == id));
        let node = name.and_then(|name| self.compared.frame.nodes.iter().find(|node| node.name == name.name));
        let overlay = Overlay {
            picked: over.picked.clone(),
            aim: over.aim,
            still: over.still,
            shards: over.shards,
            playing: over.playing,
            loud: over.loud,
            node: node.map(|node| node.id),
            drawn: over.drawn.clone(),
            wall,
            ..Overlay::default()
        };
        let compared = &mut self.compared;
        compared.stage.scale = ratio / self.glass.ratio;
        let moved = compared.stage.place(&compared.frame, width, height);
        let layers = Layers { below, above, width, height, ratio };
        compared.stage.draw(&layers, &compared.frame, &beside.legend, &overlay);
        if moved || self.fresh || !self.glass.canvases_beside.placed {
            self.place_buttons(BESIDE, &self.compared.stage);
            self.glass.canvases_beside.placed = true;
        }
    }

    /// Brings the compared run's picture up to now.
    pub(super) fn glance_beside(&mut self, all: bool) {
        let Some(beside) = self.run.session.as_ref().and_then(Session::beside) else { return };
        let all = all || self.compared.frame.nodes.len() <= CROWD;
        beside.experiment().glance(&mut self.compared.frame, all, false);
    }

    /// Works out how the compared runs differ.
    pub(super) fn refresh_results(&mut self) {
        match self.run.session.as_ref() {
            Some(session) if session.beside().is_some() => {
                self.compared.bring(session, browser::wall());
            }
            _ => self.compared.results = None,
        }
    }
}
