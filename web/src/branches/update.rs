//! Handles branch messages.

use super::model::BranchMsg;
use crate::app::App;
use crate::shell::model::Selection;

impl App {
    pub fn update_branches(&mut self, msg: &BranchMsg) {
        let done = self.run.update_branches(msg);
        if let (BranchMsg::Fork, Some(branch)) = (msg, &done.select) {
            self.ui.inspect(Selection::clone(branch));
        }
        self.apply_effects(done);
    }
}
