//! What hands do to what happens in the run, and what follows from it for the rest of the page.

use netsplit_lab::scenario::{Action, Fault, Problems, Target};
use netsplit_lab::text::say;

use super::model::{Run, error_toast};
use super::session::Session;
use crate::faults::tool;
use crate::shell::model::{Selection, Toast};
use crate::timeline::fault_drag::DragHandle;

/// What a hand does to what happens in the run.
#[derive(Clone, Debug, PartialEq)]
pub enum RunMsg {
    /// Breaks something.
    InjectFault(Fault),
    /// The operator does something.
    PerformAction(Action),
    /// Ends a fault, by its index.
    HealFault(usize),
    /// Ends every fault.
    HealAll,
    /// Takes a fault out of the run, by its index.
    RemoveFault(usize),
    /// Puts another fault in the place of the one with this index.
    ReplaceFault { index: usize, fault: Fault },
    /// Has a client ask at a node what was typed: the line, and the node's name.
    SendCommand { command: String, node: String },
    /// A hand takes a fault's block: index, part, place (px), time in a pixel (ns).
    StartFaultDrag { index: usize, handle: DragHandle, x: f64, ns_per_px: f64 },
    /// Moves the dragged block to this x coordinate (px). NaN puts it back where the drag started.
    DragFaultTo(f64),
    /// Ends the drag and applies the new times.
    EndFaultDrag,
    /// A block by keys: index, part, so much (ns).
    NudgeFault { index: usize, handle: DragHandle, delta_ns: i64 },
}

/// What came of a deed, for the rest of the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Effects {
    /// The run may have another document now.
    pub run_changed: bool,
    /// Another course of events is shown: what was looked at in the one before may not be there.
    pub branch_switched: bool,
    /// Another run was laid beside the one that is shown.
    pub comparison_started: bool,
    /// What is selected from now on.
    pub select: Option<Selection>,
    /// The fault that was made, by its index.
    pub new_fault: Option<usize>,
    /// What is said of it.
    pub toast: Option<Toast>,
}

impl Effects {
    /// The run may have another document now.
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
    /// Does something to what happens.
    pub fn update(&mut self, msg: RunMsg) -> Effects {
        match msg {
            RunMsg::InjectFault(fault) => self.inject(fault),
            RunMsg::PerformAction(action) => self.try_edit(|session| session.perform_action(action)).1,
            RunMsg::HealFault(index) => self.try_edit(|session| session.heal(index)).1,
            RunMsg::HealAll => {
                let count = self.try_edit(Session::heal_all).0.unwrap_or(0);
                let words = if count == 0 { "done-none-healed" } else { "done-all-healed" };
                Effects { run_changed: true, ..Effects::notice(say(words, &[]), 3000.0) }
            }
            RunMsg::RemoveFault(index) => match self.try_edit(|session| session.remove_fault(index)) {
                (None, refused) => refused,
                (Some(()), _) => Effects {
                    run_changed: true,
                    select: Some(Selection::None),
                    ..Effects::undoable(say("done-fault-out", &[]), 5000.0)
                },
            },
            RunMsg::ReplaceFault { index, fault } => {
                self.try_edit(|session| session.edit_fault(index, fault)).1
            }
            RunMsg::SendCommand { command: line, node } => self.send_command(&line, &node),
            RunMsg::StartFaultDrag { index, handle: part, x: at, ns_per_px: scale } => {
                self.start_fault_drag(index, part, at, scale);
                Effects::default()
            }
            RunMsg::DragFaultTo(x) => {
                self.drag_fault_to(x);
                Effects::default()
            }
            RunMsg::EndFaultDrag => {
                self.end_fault_drag().map_or_else(Effects::default, |edit| self.update(edit))
            }
            RunMsg::NudgeFault { index, handle: part, delta_ns: by } => {
                self.nudge_fault(index, part, by).map_or_else(Effects::default, |put| self.update(put))
            }
        }
    }

    /// A fault, or what the algorithm has of its own under this name.
    fn inject(&mut self, fault: Fault) -> Effects {
        if let (Some(action), Target::Node(node)) = (self.find_action(&fault.kind), &fault.target) {
            let action = Action { kind: action.kind.clone(), node: Some(node.clone()), ..Action::default() };
            return self.update(RunMsg::PerformAction(action));
        }
        let (made, done) = self.try_edit(|session| session.inject(tool::to_document_fault(fault)));
        Effects { new_fault: made, ..done }
    }

    fn send_command(&mut self, line: &str, node: &str) -> Effects {
        let Some(session) = self.session.as_mut() else { return Effects::default() };
        match session.send_command(line, node) {
            Err(trouble) => Effects::notice(trouble, 6000.0),
            Ok(_) if session.playback.playing => Effects::run_changed(),
            Ok(_) => Effects { run_changed: true, ..Effects::undoable(say("done-asked", &[]), 4000.0) },
        }
    }

    /// Does something to the run; where it cannot be done, it is said why.
    pub fn try_edit<R>(
        &mut self,
        act: impl FnOnce(&mut Session) -> Result<R, Problems>,
    ) -> (Option<R>, Effects) {
        let Some(session) = self.session.as_mut() else { return (None, Effects::default()) };
        match act(session) {
            Ok(done) => (Some(done), Effects::run_changed()),
            Err(problems) => {
                (None, Effects { toast: Some(error_toast(&problems)), ..Effects::run_changed() })
            }
        }
    }
}
