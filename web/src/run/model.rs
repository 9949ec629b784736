//! The open run: what it is, what is known of it, and what time and hands do to it. Plain Rust.
//!
//! - `run::actions`: what hands do to what happens in it;
//! - `shape`: a fault's block on the time line, in a hand.

use netsplit_lab::changes::Changed;
use netsplit_lab::declared::shared;
use netsplit_lab::scenario::catalogue::{ActionDecl, Catalogue, FaultDecl};
use netsplit_lab::scenario::{Problems, Scenario};
use netsplit_lab::text::say;
use netsplit_lab::{Frame, MessageFrame, differs, text};

use super::session::Session;
use super::session::panels::Panels;
use super::undo::{HistoryStep, UndoHistory};
use crate::breakpoints::model::Breakpoints;
use crate::faults::tool::{self, action_as_tool};
use crate::navigation::request;
use crate::setup::params;
use crate::shell::model::Toast;
use crate::timeline::fault_drag::FaultDrag;
use crate::util::shared::Shared;

/// The effect of a node's most recent event, cached for one node and one cursor position.
pub struct LastChange {
    pub node: u32,
    /// The number of events up to the cursor when this was computed.
    events: u64,
    pub changes: Option<Changed>,
}

/// The open run.
pub struct Run {
    /// What there is to choose from.
    pub catalog: Shared<&'static Catalogue>,
    /// It runs; nothing where what was opened cannot.
    pub session: Option<Session>,
    /// Its document, as it was opened and set up.
    pub scenario: Shared<Scenario>,
    /// Why it does not run.
    pub open_error: Option<Problems>,
    /// The picture at the cursor.
    pub frame: Frame,
    /// What the panels show; made a few times a second.
    pub panels: Shared<Panels>,
    /// The trace hash, as of when it last stood still.
    pub trace_hash: String,
    /// Where the time line ends (ns).
    pub timeline_end: u64,
    /// Something on the time line is in a hand: it keeps its length.
    pub timeline_frozen: bool,
    /// What was done to it.
    pub history: UndoHistory,
    /// A description of the change that undo would revert.
    undo_label: Option<String>,
    /// A description of the change that redo would apply.
    redo_label: Option<String>,
    /// Where it is told to stop.
    pub breakpoints: Breakpoints,
    /// What the last event at the selected node changed in it, and at which node and event that was asked.
    pub last_change: Option<LastChange>,
    /// The event that was picked last: what shows events shows this one.
    pub selected_event: Option<u64>,
    /// The cursor as of the latest picture (ns).
    pub last_cursor: u64,
    /// The fault whose block is in a hand.
    pub(super) fault_drag: Option<FaultDrag>,
    /// A block was let go of just now, somewhere else.
    pub(super) just_dragged: bool,
}

impl Default for Run {
    fn default() -> Self {
        Self {
            catalog: shared().into(),
            session: None,
            scenario: request::fallback_scenario().into(),
            open_error: None,
            frame: Frame::default(),
            panels: Panels::default().into(),
            trace_hash: String::new(),
            timeline_end: 1,
            timeline_frozen: false,
            history: UndoHistory::default(),
            undo_label: None,
            redo_label: None,
            breakpoints: Breakpoints::default(),
            last_change: None,
            selected_event: None,
            last_cursor: 0,
            fault_drag: None,
            just_dragged: false,
        }
    }
}

impl Run {
    /// A run that is open, with its picture.
    #[cfg(test)]
    pub fn with_session(session: Session) -> Self {
        Self { frame: session.frame(), session: Some(session), ..Self::default() }
    }

    /// Whether another run is laid beside it.
    pub fn is_comparing(&self) -> bool {
        self.session.as_ref().is_some_and(|session| session.second_run().is_some())
    }

    /// The number of the node with this name.
    pub fn node_id(&self, name: &str) -> Option<u32> {
        self.frame.nodes.iter().find(|node| node.name == name).map(|node| node.id)
    }

    /// A message with its name, which the pictures of a crowd leave out.
    pub fn with_message_id(&self, message: &MessageFrame) -> MessageFrame {
        let full =
            self.session.as_ref().filter(|_| message.id.is_empty() && !message.lost).map(Session::frame);
        let found = full.and_then(|frame| frame.messages.into_iter().find(|other| other.same(message)));
        found.unwrap_or_else(|| message.clone())
    }

    /// An action of the algorithm that is shown.
    pub fn find_action(&self, kind: &str) -> Option<&'static ActionDecl> {
        let catalog: &'static Catalogue = &self.catalog;
        params::algorithm_of(catalog, &self.scenario)?.actions.iter().find(|action| action.kind == kind)
    }

    /// A fault, or an action of the algorithm, as a tool.
    pub fn find_tool(&self, kind: &str) -> Option<FaultDecl> {
        let fault = tool::available_faults(&self.catalog).find(|decl| decl.kind == kind);
        fault.or_else(|| self.find_action(kind).map(action_as_tool))
    }

    /// Makes anew what a step back would undo, and a step forward do again, in words.
    pub fn refresh_undo_labels(&mut self) {
        let words = |step: HistoryStep| {
            let (now, next) = self.history.peek(step)?;
            let (before, after) = if step == HistoryStep::Undo { (next, now) } else { (now, next) };
            Some(differs::step(before, after)).filter(|what| !what.is_empty())
        };
        (self.undo_label, self.redo_label) = (words(HistoryStep::Undo), words(HistoryStep::Redo));
    }

    /// Describes the change that this step would undo or redo, if there is one.
    pub fn step_label(&self, step: HistoryStep) -> Option<&String> {
        match step {
            HistoryStep::Undo => self.undo_label.as_ref(),
            HistoryStep::Redo => self.redo_label.as_ref(),
        }
    }

    /// What the last event changed in the node that is looked at, if one is. It is made by replay, so only while the run
    /// stands still: while it plays nobody could read it.
    pub fn refresh_last_change(&mut self, node: Option<u32>) {
        let Some(session) = self.session.as_mut() else { return };
        let Some(node) = node.filter(|_| !session.playback.playing && session.seek_target.is_none()) else {
            self.last_change = None;
            return;
        };
        let events = session.event_count();
        if self.last_change.as_ref().is_none_or(|cached| (cached.node, cached.events) != (node, events)) {
            self.last_change = Some(LastChange { node, events, changes: session.last_change_at(node) });
        }
    }
}

/// Why something cannot be done to a run, for people.
pub fn error_toast(problems: &Problems) -> Toast {
    // What a hand did is no document to it: where in one the problem lies says nothing.
    let words = match problems.list.first() {
        None => say("refused", &[]),
        Some(first) if first.path.starts_with("faults") => {
            say("refused-fault", &[("why", text::problem(&first.message))])
        }
        Some(first) if first.path.starts_with("actions") => {
            say("refused-action", &[("why", text::problem(&first.message))])
        }
        Some(first) => {
            let why = text::problem(&first.message);
            if first.path.is_empty() { why } else { format!("{}: {why}", first.path) }
        }
    };
    Toast::notice(words, 8000.0)
}
