//! A running simulation with its branches and playback state.
//!
//! The methods of [`Session`] are grouped by job:
//!
//! - `cursor` plays and seeks, and `stops` pauses at violations and breakpoints.
//! - `edit` changes the run. Events that were simulated ahead but never displayed are discarded first, so
//!   only an edit to a part that the user has seen creates a branch. Successive edits to one fault amend the
//!   same branch.
//! - `second_run` holds the run that is being compared. It follows the main run's cursor, each waits for the
//!   other, and a violation in either pauses both.
//! - `story` drives the lookahead, `panels` takes snapshots for the views, and `document` exports the run as
//!   a scenario or a link.

mod cursor;
pub mod document;
mod edit;
#[cfg(test)]
mod link_tests;
pub mod panels;
pub mod second_run;
mod stops;
mod story;
#[cfg(test)]
mod tests;

use netsplit_lab::breakpoints::Breakpoint;
use netsplit_lab::changes::Changed;
use netsplit_lab::scenario::{Fault, Problems, Scenario, limits};
use netsplit_lab::{
    Around, Branches, Breach, Cap, Experiment, Finding, Frame, Legend, LogEntry, Row, breakpoints, changes,
};

use self::second_run::SecondRun;
use crate::compare::difference::Difference;
use crate::playback::model::Playback;
use crate::playback::speed::default_for_latency;
use crate::setup::distributions;
use crate::story::lookahead::{Lookahead, WaitCondition};

/// Events that run between two looks at the clock.
const EVENTS_PER_CHUNK: u64 = 512;

/// A scenario that is open.
pub struct Session {
    /// The run with its branches.
    branches: Branches,
    /// The run that it is compared with, where that is shown.
    second_run: Option<SecondRun>,
    /// Both are to be shown.
    comparing: bool,
    /// What they are to differ in, as far as that was chosen.
    pub chosen_difference: Option<Difference>,
    /// How far somebody has looked at the line that is shown (ns).
    viewed_until: u64,
    /// The line and the fault in it that a hand is shaping.
    fault_being_edited: Option<(u32, usize)>,
    /// The name of the branch that the latest change has made.
    new_branch_name: Option<String>,
    /// What was opened, with what was changed in the set-up since.
    pub scenario: Scenario,
    /// Playing and speed.
    pub playback: Playback,
    /// What lies ahead, once somebody has asked for it.
    pub lookahead: Option<Lookahead>,
    /// Kinds of message.
    pub legend: Vec<Legend>,
    /// Lanes of the time line: (id, label).
    pub lanes: Vec<(String, String)>,
    /// Kinds of violation that the playback has stopped at.
    reported_kinds: Vec<&'static str>,
    /// What is to be said about a stop.
    stop_message: Option<String>,
    /// Where it stops by itself while it plays, and the one that it has just stopped at.
    pub breakpoints: Vec<Breakpoint>,
    hit_breakpoint: Option<usize>,
    checker_behind: bool,
    checker_caught_up: bool,
    /// Where the cursor is to be, while the engine still works towards it.
    pub seek_target: Option<u64>,
    /// It works towards the next thing worth seeing after this instant.
    landmark_search_from: Option<u64>,
    /// What is waited for.
    wait_condition: WaitCondition,
    /// When all of it came true, as far as the playback has stopped for it (ns).
    condition_met_at: Option<u64>,
    /// The link's own hash was not reached.
    pub hash_mismatch: bool,
    /// What a link says is selected.
    pub linked_selection: Option<String>,
    /// How much time its charts show (s).
    pub linked_chart_window: Option<u64>,
}

impl Session {
    /// Opens a scenario; its own cursor is worked towards.
    ///
    /// # Errors
    /// Every problem of the scenario.
    pub fn open(mut scenario: Scenario) -> Result<Self, Problems> {
        // From here on they are the page's: another set-up may do without the nodes that they name.
        let said = std::mem::take(&mut scenario.view.breakpoints);
        let (selected, window) = (scenario.view.selection.take(), scenario.view.window.take());
        let mut lines = Branches::open(&scenario)?;
        let experiment = lines.current_mut();
        let latency = distributions::typical_value(&scenario.network.latency);
        experiment.begin();
        let differs = experiment.agrees() == Some(false);
        let mut session = Self {
            second_run: None,
            comparing: scenario.view.compare && scenario.compare.is_some(),
            chosen_difference: None,
            viewed_until: experiment.frontier(),
            fault_being_edited: None,
            new_branch_name: None,
            reported_kinds: Vec::new(),
            stop_message: None,
            breakpoints: if said.is_empty() { Vec::new() } else { breakpoints::of_specs(experiment, &said) },
            hit_breakpoint: None,
            checker_behind: false,
            checker_caught_up: false,
            legend: experiment.legend(),
            lanes: experiment.lanes(),
            playback: Playback::from_document(scenario.view.speed, default_for_latency(latency)),
            lookahead: None,
            seek_target: None,
            landmark_search_from: None,
            wait_condition: WaitCondition::default(),
            condition_met_at: None,
            hash_mismatch: differs,
            linked_selection: selected,
            linked_chart_window: window.map(|window| window.nanos() / 1_000_000_000),
            scenario,
            branches: lines,
        };
        session.rebuild_second_run()?;
        Ok(session)
    }

    /// What the last event at a node changed in it.
    pub fn last_change_at(&mut self, node: u32) -> Option<Changed> {
        changes::changed(self.branches.current_mut(), node)
    }

    /// What every model says up to the cursor.
    pub fn check_all_models(&self, steps: u64) -> Vec<Row> {
        self.branches.current().judged(steps)
    }

    /// An invariant that was broken.
    pub fn breach(&self, index: usize) -> Option<Breach> {
        self.branches.current().breach(index)
    }

    /// Runs that say what partitions cost.
    pub fn cap_analysis(&self) -> Option<Cap> {
        Cap::new(self.branches.current())
    }

    /// The scenarios of these runs.
    pub fn cap_scenarios(&self) -> Vec<Scenario> {
        Cap::scenarios(self.branches.current())
    }

    /// A violation, explained.
    pub fn finding(&self, index: usize) -> Option<Finding> {
        self.branches.current().finding(index)
    }

    /// The operations around a violation.
    pub fn witness_context(&self, index: usize) -> Option<Around> {
        self.branches.current().around(index)
    }

    /// The newest answers to what was asked by hand, oldest first.
    pub fn console_replies(&self) -> Vec<LogEntry> {
        self.branches.current().log_around(Some("answer"), 6, 0).rows
    }

    /// The document's faults that are in force now.
    pub fn active_faults(&self) -> Vec<usize> {
        let now = self.branches.current().now();
        let listed = self.branches.current().document().faults.len();
        let faults = self.branches.current().faults();
        faults.iter().filter(|f| f.index < listed && f.from <= now && now < f.to).map(|f| f.index).collect()
    }

    /// A fault of the course of events that is shown.
    pub fn fault(&self, index: usize) -> Option<Fault> {
        self.branches.current().document().faults.get(index).cloned()
    }

    /// The run itself, to ask it what only few parts of the page show.
    pub fn experiment(&self) -> &Experiment {
        self.branches.current()
    }

    /// The picture now.
    pub fn frame(&self) -> Frame {
        self.branches.current().frame()
    }

    /// Brings a picture up to now: see [`Experiment::glance`].
    pub fn update_frame(&self, frame: &mut Frame, all: bool, ids: bool) {
        self.branches.current().glance(frame, all, ids);
    }

    /// Everything about a node.
    pub fn inspect_node(&self, node: u32) -> netsplit_lab::NodeFrame {
        self.branches.current().inspect(node)
    }

    /// Where the key of this name is, in a system that splits its keys.
    pub fn find_key(&self, key: &str) -> Option<netsplit_lab::KeyFrame> {
        self.branches.current().find(key)
    }

    /// The cursor (ns).
    pub fn now(&self) -> u64 {
        self.branches.current().now()
    }

    /// The run's length (ns).
    pub fn duration(&self) -> u64 {
        self.branches.current().duration()
    }

    /// Events up to the cursor.
    pub fn event_count(&self) -> u64 {
        self.branches.current().events()
    }

    /// The trace hash at the cursor.
    pub fn trace_hash(&self) -> String {
        self.branches.current().trace_hash()
    }

    /// The end of the run is reached.
    pub fn finished(&self) -> bool {
        self.branches.current().finished()
    }

    /// It is over because its time is, and there may be more of it.
    pub fn can_extend(&self) -> bool {
        self.now() >= self.duration() && self.duration() < limits::DURATION.0
    }
}
