//! Forking, switching, renaming and deleting branches.

use netsplit_lab::text::say;

use crate::run::actions::Effects;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::shell::model::Selection;

/// A course of events as it is called.
pub fn branch_title(name: &str) -> String {
    if name.is_empty() { say("branch-main", &[]) } else { name.to_owned() }
}

/// What a hand does to courses of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchMsg {
    /// Another one from here on.
    Fork,
    /// Shows one, by its number.
    Switch(u32),
    /// Gives one another name.
    Rename { id: u32, name: String },
    /// Takes one out.
    Delete(u32),
    /// Lays one beside the one that is shown.
    CompareWith(u32),
}

impl Run {
    /// Does something to courses of events.
    pub fn update_branches(&mut self, msg: &BranchMsg) -> Effects {
        match msg {
            BranchMsg::Fork => match self.try_edit(Session::fork) {
                (None, refused) => Effects { run_changed: false, ..refused },
                (Some(id), _) => {
                    let words = say("branch-begun", &[]);
                    let selects = Some(Selection::Branch(id));
                    Effects { run_changed: true, select: selects, ..Effects::undoable(words, 6000.0) }
                }
            },
            BranchMsg::Switch(id) => match self.try_edit(|session| session.switch_branch(*id)) {
                (None, refused) => refused,
                (Some(()), done) => {
                    Effects { branch_switched: true, select: Some(Selection::Branch(*id)), ..done }
                }
            },
            BranchMsg::Rename { id, name } => {
                if self.session.as_mut().is_some_and(|session| session.rename_branch(*id, name)) {
                    return Effects::run_changed();
                }
                let words = say("branch-not-named", &[]);
                Effects { run_changed: true, ..Effects::notice(words, 4000.0) }
            }
            BranchMsg::Delete(id) => match self.try_edit(|session| session.delete_branch(*id)) {
                (None, refused) => refused,
                (Some(()), _) => Effects {
                    run_changed: true,
                    branch_switched: true,
                    ..Effects::undoable(say("branch-deleted", &[]), 5000.0)
                },
            },
            BranchMsg::CompareWith(id) => {
                let (begun, done) = self.try_edit(|session| session.compare_with_branch(*id));
                Effects { comparison_started: begun.is_some(), ..done }
            }
        }
    }
}
