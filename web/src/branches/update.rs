//! Handles branch messages.

use super::model::BranchMsg;
use crate::app::App;
use crate::shell::model::Selection;

impl App {
    /// Handles a branch message. Forking also opens the new branch in the inspector.
    pub fn update_branches(&mut self, msg: &BranchMsg) {
        let effects = self.run.update_branches(msg);
        if let (BranchMsg::Fork, Some(branch)) = (msg, &effects.select) {
            self.ui.inspect(Selection::clone(branch));
        }
        self.apply_effects(effects);
    }
}
