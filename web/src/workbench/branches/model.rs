//! Forking, switching, renaming and deleting branches.

use netsplit_lab::BranchFrame;
use netsplit_lab::i18n::text::translate;

use crate::session::intent::selection::Selection;
use crate::session::intent::ui::UiMsg;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::run::actions::Effects;
use crate::session::run::model::Run;
use crate::session::simulation::Session;

/// A user action on branches. A `u32` is a branch's id.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchMsg {
    /// Creates a branch at the playhead.
    Fork,
    /// Makes a branch the current one.
    Switch(u32),
    Rename {
        id: u32,
        name: String,
    },
    Delete(u32),
    /// Compares the current branch with another one.
    CompareWith(u32),
}

impl FeatureMsg for BranchMsg {}

impl Run {
    /// Applies `msg` to the session, and returns what the rest of the app must do in response.
    pub fn update_branches(&mut self, msg: &BranchMsg) -> Effects {
        // `try_edit` returns the edit's result and its effects. The result is `None` if the edit failed.
        match msg {
            BranchMsg::Fork => match self.try_edit(Session::fork) {
                (None, refusal) => Effects { run_changed: false, ..refusal },
                (Some(id), _) => {
                    let notice = translate("branch-begun", &[]);
                    let select = Some(Selection::Branch(id));
                    Effects { run_changed: true, select, ..Effects::undoable(notice, 6000.0) }
                }
            },
            BranchMsg::Switch(id) => match self.try_edit(|session| session.switch_branch(*id)) {
                (None, refusal) => refusal,
                (Some(()), effects) => {
                    Effects { branch_switched: true, select: Some(Selection::Branch(*id)), ..effects }
                }
            },
            BranchMsg::Rename { id, name } => {
                if self.session.as_mut().is_some_and(|session| session.rename_branch(*id, name)) {
                    return Effects::run_changed();
                }
                let notice = translate("branch-not-named", &[]);
                Effects { run_changed: true, ..Effects::notice(notice, 4000.0) }
            }
            BranchMsg::Delete(id) => match self.try_edit(|session| session.delete_branch(*id)) {
                (None, refusal) => refusal,
                (Some(()), _) => Effects {
                    run_changed: true,
                    branch_switched: true,
                    ..Effects::undoable(translate("branch-deleted", &[]), 5000.0)
                },
            },
            BranchMsg::CompareWith(id) => {
                let (result, effects) = self.try_edit(|session| session.compare_with_branch(*id));
                Effects { comparison_started: result.is_some(), ..effects }
            }
        }
    }
}

/// Returns the message for a click on a branch: inspect it if it is current, or else switch to it.
pub(crate) fn click_msg(branch: &BranchFrame) -> Intent {
    if branch.current {
        UiMsg::Select(Selection::Branch(branch.id)).into()
    } else {
        BranchMsg::Switch(branch.id).into()
    }
}
