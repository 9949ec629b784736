//! Messages that edit the run, and the [`Effects`] that an edit has on the rest of the page.

use netsplit_lab::batch::strength::visible_strength;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::stage::clients_pinned_to;
use netsplit_lab::scenario::twins::BYZANTINE;
use netsplit_lab::scenario::{Fault, Params, Problems, Target};
use netsplit_on_demand::{on_demand, part};

use super::model::{Run, error_toast};
use crate::session::intent::edit::RunMsg;
use crate::session::intent::overlay::Toast;
use crate::session::intent::selection::Selection;
use crate::session::settings::faults;
use crate::session::simulation::Session;

/// The updates that other features must make after an edit. `navigation::edit::apply_effects` carries them out.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Effects {
    /// The scenario may have changed.
    pub run_changed: bool,
    /// Another branch is now current, so the selection and cached views may be invalid.
    pub branch_switched: bool,
    /// A second run was opened for comparison.
    pub comparison_started: bool,
    /// The new selection.
    pub select: Option<Selection>,
    /// The index of the fault that was injected.
    pub new_fault: Option<usize>,
    /// Feedback for the user.
    pub toast: Option<Toast>,
}

impl Effects {
    /// Reports that the scenario may have changed, and nothing else.
    pub fn run_changed() -> Self {
        Self { run_changed: true, ..Self::default() }
    }

    /// Shows a toast for `duration_ms` and changes nothing else.
    pub fn notice(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { toast: Some(Toast::notice(text, duration_ms)), ..Self::default() }
    }

    /// Like [`Self::notice`], but the toast has an Undo button.
    pub fn undoable(text: impl Into<String>, duration_ms: f64) -> Self {
        Self { toast: Some(Toast::undoable(text, duration_ms)), ..Self::default() }
    }
}

impl Run {
    /// Applies an edit to the run.
    pub fn update(&mut self, msg: RunMsg) -> Effects {
        match msg {
            RunMsg::InjectFault(fault) => self.inject(fault),
            RunMsg::SeparateTwins => {
                let (new_fault, effects) = self.try_edit(Session::separate_twins);
                Effects { new_fault, ..effects }
            }
            RunMsg::PerformAction(action) => {
                let (_, effects) = self.try_edit(|session| session.perform_action(action));
                effects
            }
            RunMsg::HealFault(index) => {
                let (_, effects) = self.try_edit(|session| session.heal(index));
                effects
            }
            RunMsg::HealAll => {
                let (healed_count, _) = self.try_edit(Session::heal_all);
                let message_id = match healed_count {
                    Some(_) if self.panels.active_faults.iter().any(|fault| !fault.can_heal()) => {
                        "twins-not-healed"
                    }
                    None | Some(0) => "done-none-healed",
                    Some(_) => "done-all-healed",
                };
                Effects { run_changed: true, ..Effects::notice(translate(message_id, &[]), 3000.0) }
            }
            RunMsg::RemoveFault(index) => match self.try_edit(|session| session.remove_fault(index)) {
                (None, failure) => failure,
                (Some(()), _) => Effects {
                    run_changed: true,
                    select: Some(Selection::None),
                    ..Effects::undoable(translate("done-fault-out", &[]), 5000.0)
                },
            },
            RunMsg::ReplaceFault { index, fault } => {
                let (_, effects) = self.try_edit(|session| session.edit_fault(index, fault));
                effects
            }
            RunMsg::SendCommand { command, node } => self.send_command(&command, &node),
            RunMsg::StartFaultDrag { index, handle, x, ns_per_px } => {
                self.start_fault_drag(index, handle, x, ns_per_px);
                Effects::default()
            }
            RunMsg::DragFaultTo(x) => {
                self.drag_fault_to(x);
                Effects::default()
            }
            RunMsg::EndFaultDrag => {
                self.end_fault_drag().map_or_else(Effects::default, |edit| self.update(edit))
            }
            RunMsg::NudgeFault { index, handle, delta_ns } => self
                .nudge_fault(index, handle, delta_ns)
                .map_or_else(Effects::default, |edit| self.update(edit)),
        }
    }

    fn inject(&mut self, fault: Fault) -> Effects {
        let (new_fault, effects) = self.try_edit(|session| {
            if fault.kind == BYZANTINE {
                session.make_byzantine(fault)
            } else {
                session.inject(faults::to_document_fault(fault))
            }
        });
        Effects { new_fault, ..effects }
    }

    /// Returns the parameters that make a fault visible in this run. A lesson's steps are written for the defaults, so it gets none.
    pub fn fault_strength(&self, is_lesson: bool, kind: &str, target: &Target) -> Params {
        let session = self.session.as_ref().filter(|_| !is_lesson);
        let strength =
            |it: &Session| on_demand!(part::WORKBENCH, visible_strength(it.experiment(), kind, target));
        session.map(strength).unwrap_or_default()
    }

    /// Returns the names of the clients that use only this server.
    pub fn clients_pinned_to(&self, server: &str) -> Vec<String> {
        self.session
            .as_ref()
            .map(|session| clients_pinned_to(session.experiment(), server))
            .unwrap_or_default()
    }

    fn send_command(&mut self, command: &str, node: &str) -> Effects {
        let Some(session) = self.session.as_mut() else { return Effects::default() };
        match session.send_command(command, node) {
            Err(error) => Effects::notice(error, 6000.0),
            Ok(_) if session.playback.playing => Effects::run_changed(),
            // The command is scheduled for later, so tell the user to resume playback.
            Ok(_) => Effects { run_changed: true, ..Effects::undoable(translate("done-asked", &[]), 4000.0) },
        }
    }

    /// Runs `edit` on the session. Returns its value, or `None` together with an error toast.
    pub fn try_edit<R>(
        &mut self,
        edit: impl FnOnce(&mut Session) -> Result<R, Problems>,
    ) -> (Option<R>, Effects) {
        let Some(session) = self.session.as_mut() else { return (None, Effects::default()) };
        match edit(session) {
            Ok(value) => (Some(value), Effects::run_changed()),
            Err(problems) => {
                (None, Effects { toast: Some(error_toast(&problems)), ..Effects::run_changed() })
            }
        }
    }
}
