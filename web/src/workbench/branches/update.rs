//! Handles branch messages.

use super::model::BranchMsg;
use crate::session::context::Context;
use crate::session::intent::selection::Selection;
use crate::session::navigation::edit::apply_effects;

/// Forking also opens the new branch in the inspector.
pub fn update_branches(cx: &mut Context, msg: &BranchMsg) {
    let effects = cx.run.update_branches(msg);
    if let (BranchMsg::Fork, Some(branch)) = (msg, &effects.select) {
        cx.ui.inspect(Selection::clone(branch));
    }
    apply_effects(cx, effects);
}
