//! The state of the open run that views read.

use std::rc::Rc;

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{self, translate};
use netsplit_lab::present::node_diff::NodeDiff;
use netsplit_lab::run::branches::diff::describe_edit;
use netsplit_lab::scenario::catalogue::{ActionDecl, Catalogue, FaultDecl};
use netsplit_lab::scenario::{Problems, Scenario};
use netsplit_lab::{Frame, MessageFrame};

use super::breakpoints::Breakpoints;
use super::fault_drag::FaultDrag;
use super::guarantees::Guarantees;
use super::screen_layout::ScreenLayout;
use super::trial::Trial;
use super::undo::{HistoryStep, UndoHistory};
use crate::session::course::model::ActiveLesson;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Tab, Toast};
use crate::session::intent::selection::{Hit, Selection};
use crate::session::loading::{design, parts, systems};
use crate::session::settings::{faults, params};
use crate::session::simulation::Session;
use crate::session::simulation::panels::Panels;
use crate::ui::util::shared::Shared;

/// The effect of a node's most recent event, cached for one node and one cursor position.
pub struct LastChange {
    pub node: u32,
    /// The number of events up to the cursor when this was computed.
    events: u64,
    pub changes: Option<NodeDiff>,
}

/// The open run: its session, the latest snapshots of it, and its undo history.
pub struct Run {
    /// The available systems and faults.
    pub catalog: Shared<&'static Catalogue>,
    /// The running simulation, or `None` if no scenario could be opened.
    pub session: Option<Session>,
    /// The scenario as it was opened, including changes to the setup.
    pub scenario: Shared<Scenario>,
    /// The reason why the last attempt to open a scenario failed.
    pub open_error: Option<Problems>,
    /// The changes that the open screens make to the rest of the page.
    pub screen_layout: ScreenLayout,
    /// The length of the charts' time window in seconds. Zero shows the whole run.
    pub chart_window_secs: u64,
    /// The nodes, links and messages at the cursor.
    pub frame: Frame,
    /// The snapshot for the panels, refreshed a few times per second.
    pub panels: Shared<Panels>,
    /// The guarantees of the open run and of a compared run, at the cursor.
    pub guarantees: [Guarantees; 2],
    /// The trace hash at the cursor, updated only while playback is paused.
    pub trace_hash: String,
    /// The time at the right edge of the timeline, in nanoseconds.
    pub timeline_end: u64,
    /// Whether a drag is in progress, during which the timeline must not rescale.
    pub timeline_frozen: bool,
    pub history: UndoHistory,
    pub(crate) autosave: Autosave,
    /// The runs to return to after watching the result of a search, oldest first.
    pub suspended: Vec<SuspendedRun>,
    /// A description of the change that undo would revert.
    undo_label: Option<String>,
    /// A description of the change that redo would apply.
    redo_label: Option<String>,
    pub breakpoints: Breakpoints,
    /// The effect of the selected node's most recent event.
    pub last_change: Option<LastChange>,
    /// The event that the event log and the space-time diagram highlight.
    pub selected_event: Option<u64>,
    /// The cursor as of the latest animation frame, in nanoseconds.
    pub last_cursor: u64,
    /// The fault block that is being dragged.
    pub(super) fault_drag: Option<FaultDrag>,
    /// Whether a drag has just moved a block, so that the following click must be ignored.
    pub(super) just_dragged: bool,
}

impl Default for Run {
    fn default() -> Self {
        Self {
            catalog: catalog().into(),
            session: None,
            scenario: Scenario::new("", "").into(),
            open_error: None,
            screen_layout: ScreenLayout::default(),
            chart_window_secs: 10,
            frame: Frame::default(),
            panels: Panels::default().into(),
            guarantees: Default::default(),
            trace_hash: String::new(),
            timeline_end: 1,
            timeline_frozen: false,
            history: UndoHistory::default(),
            autosave: Autosave::default(),
            suspended: Vec::new(),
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
    /// Returns whether the run is a recording of real processes, which can only be replayed.
    pub fn is_recording(&self) -> bool {
        self.scenario.system.recording.is_some()
    }

    /// Creates a run around an open session.
    #[cfg(test)]
    pub fn with_session(session: Session) -> Self {
        Self {
            frame: session.frame(),
            scenario: Scenario::clone(&session.scenario).into(),
            session: Some(session),
            ..Self::default()
        }
    }

    /// Returns whether a second run is open for comparison.
    pub fn is_comparing(&self) -> bool {
        self.session.as_ref().is_some_and(|session| session.second_run().is_some())
    }

    /// Returns the id of the node with this name.
    pub fn node_id(&self, name: &str) -> Option<u32> {
        self.frame.nodes.iter().find(|node| node.name == name).map(|node| node.id)
    }

    /// Returns the selection that shows an object on the stage in the inspector. A box has none.
    pub fn selection_of(&self, hit: &Hit) -> Option<Selection> {
        match hit {
            Hit::Node(name) => self.node_id(name).map(Selection::Node),
            Hit::Link { from, to } => Some(Selection::Link(self.node_id(from)?, self.node_id(to)?)),
            Hit::Message(id) => {
                let mut messages = self.frame.messages.iter();
                messages
                    .find(|message| message.id == *id)
                    .map(|message| Selection::Message(Box::new(message.clone())))
            }
            Hit::Box(_) => None,
        }
    }

    /// Returns a copy of `message` with its id filled in. Frames of a crowded stage omit the ids.
    pub fn with_message_id(&self, message: &MessageFrame) -> MessageFrame {
        let needs_id = message.id.is_empty() && !message.lost;
        let full_frame = self.session.as_ref().filter(|_| needs_id).map(Session::frame);
        let found = full_frame
            .and_then(|frame| frame.messages.into_iter().find(|other| other.is_same_message(message)));
        found.unwrap_or_else(|| message.clone())
    }

    /// Looks up an operator action of the current algorithm.
    pub fn find_action(&self, kind: &str) -> Option<&'static ActionDecl> {
        let catalog: &'static Catalogue = &self.catalog;
        params::algorithm_of(catalog, &self.scenario)?.actions.iter().find(|action| action.kind == kind)
    }

    /// Whether the system serves requests. A batch job, for example, does not.
    pub fn has_clients(&self) -> bool {
        self.session.as_ref().is_none_or(|session| session.experiment().instance().has_clients())
    }

    /// Returns whether no fault can affect this node or its messages.
    pub fn is_immune(&self, node: u32) -> bool {
        self.session
            .as_ref()
            .is_some_and(|session| netsplit_lab::present::code::is_immune(session.experiment(), node))
    }

    /// Looks up a kind of fault.
    pub fn find_fault(&self, kind: &str) -> Option<FaultDecl> {
        faults::available_faults(&self.catalog, &self.scenario).find(|decl| decl.kind == kind)
    }

    /// Returns the parts that undo or redo needs. Once they have loaded, the answer may name more.
    pub(crate) fn parts_for_step(&self, step: HistoryStep) -> Vec<&'static str> {
        match self.history.peek(step) {
            Some((_, target)) => {
                design::missing_readers(target).unwrap_or_else(|| systems::for_scenario(target))
            }
            None => Vec::new(),
        }
    }

    /// Recomputes the descriptions on the undo and redo buttons.
    pub fn refresh_undo_labels(&mut self) {
        let describe = |step: HistoryStep| {
            let (current, target) = self.history.peek(step)?;
            // After a reload, the step's system may not have loaded.
            let is_other_system = current.system.algorithm != target.system.algorithm;
            if is_other_system && !parts::missing(&self.parts_for_step(step)).is_empty() {
                return None;
            }
            let (before, after) =
                if step == HistoryStep::Undo { (target, current) } else { (current, target) };
            Some(describe_edit(before, after)).filter(|description| !description.is_empty())
        };
        (self.undo_label, self.redo_label) = (describe(HistoryStep::Undo), describe(HistoryStep::Redo));
    }

    /// Describes the change that this step would undo or redo, if there is one.
    pub fn step_label(&self, step: HistoryStep) -> Option<&String> {
        match step {
            HistoryStep::Undo => self.undo_label.as_ref(),
            HistoryStep::Redo => self.redo_label.as_ref(),
        }
    }

    /// Updates [`Self::last_change`] for the inspected node. This needs a replay, so it happens only while
    /// playback is paused.
    pub fn refresh_last_change(&mut self, node: Option<u32>) {
        let Some(session) = self.session.as_mut() else { return };
        let is_at_rest = !session.playback.playing && session.seek_target.is_none();
        let Some(node) = node.filter(|_| is_at_rest) else {
            self.last_change = None;
            return;
        };
        let events = session.event_count();
        if self.last_change.as_ref().is_none_or(|cached| (cached.node, cached.events) != (node, events)) {
            self.last_change = Some(LastChange { node, events, changes: session.last_change_at(node) });
        }
    }
}

/// Returns a toast that explains why an edit was rejected.
pub fn error_toast(problems: &Problems) -> Toast {
    // The user made the edit on the stage, so a path such as `faults[2]` would mean nothing to them.
    let message = match problems.list.first() {
        None => translate("refused", &[]),
        Some(first) if first.message.id == "problem-over" => translate("console-run-ended", &[]),
        Some(first) if first.path.starts_with("faults") => {
            translate("refused-fault", &[("why", text::problem_sentence(&first.message))])
        }
        // Typed text is checked before it becomes an action, so a syntax error comes from a file or a link.
        Some(first) if first.path.starts_with("actions") && first.code != "syntax" => {
            translate("refused-action", &[("why", text::problem_sentence(&first.message))])
        }
        Some(first) => {
            let reason = text::problem_sentence(&first.message);
            if matches!(first.path.as_str(), "" | "node") {
                reason
            } else {
                format!("{}: {reason}", first.path)
            }
        }
    };
    Toast::notice(message, 8000.0)
}

/// A run that a story has replaced, with the state that a link to it would not restore.
pub struct SuspendedRun {
    /// The id of its browser history entry.
    pub history_id: String,
    pub url_suffix: String,
    pub session: Session,
    pub undo_history: UndoHistory,
    pub lesson: Option<Box<ActiveLesson>>,
    pub mode: Mode,
    pub tab: Tab,
    pub show_captions: bool,
}

/// The state that `autosave::follow_run` compares the open run with.
#[derive(Default)]
pub(crate) struct Autosave {
    pub history_id: String,
    pub document: Option<Rc<Scenario>>,
    pub trial: Option<Rc<Trial>>,
    /// The history id of the run whose item was created by typing, until that run is edited.
    pub typed_history_id: String,
    /// Whether the user has changed the run since opening it.
    pub is_edited: bool,
    /// Whether the next run that opens is the user's work even before an edit.
    pub saves_next_run: bool,
}
