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
//! - `story` drives the lookahead, and `narration` follows a story's moments.
//! - `panels` takes snapshots for the views, and `document` exports the run as a scenario or a link.
//!
//! The *cursor* is the simulated time on display, and the *frontier* is the latest time simulated so far.
//! A *landmark* is a time worth jumping to, such as a fault or a violation. The *lookahead* is a copy of the
//! run that simulates ahead of the cursor. Times are in nanoseconds.

pub(crate) mod code;
#[cfg(test)]
mod code_tests;
pub(crate) mod command;
mod cursor;
pub mod document;
mod edit;
#[cfg(test)]
mod link_tests;
pub(crate) mod lookahead;
pub(crate) mod narration;
pub mod panels;
pub(crate) mod playback;
pub mod second_run;
pub(crate) mod speed;
mod stops;
mod story;
#[cfg(test)]
mod tests;

use netsplit_lab::catalog::defaults::step_interval;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::present::frame::{FrameUpdate, inspect_node, locate_key, update_frame};
use netsplit_lab::present::node_diff::{NodeDiff, last_node_diff};
use netsplit_lab::run::breakpoints::{self, Breakpoint};
use netsplit_lab::run::experiment::bookmark::{matches_saved_hash, saved_cursor};
use netsplit_lab::scenario::monitoring::Panel;
use netsplit_lab::scenario::{Fault, Problems, Scenario};
use netsplit_lab::{
    Branches, CapAnalysis, CheckResult, Experiment, Finding, Frame, LegendEntry, LogEntry, SeekTarget,
    WitnessContext, capabilities_of,
};

use self::lookahead::{Lookahead, WaitCondition};
use self::narration::Narration;
use self::playback::Playback;
use self::second_run::SecondRun;
use self::speed::{SLOW_SYSTEM_SCALE, default_for_latency};
use crate::session::settings::difference::Difference;
use crate::session::settings::distributions;

/// The number of events to simulate between checks of the time budget.
const EVENTS_PER_CHUNK: u64 = 512;
/// The budget that a seek through user-written code gets at once. Later frames do the rest.
const EVENTS_PER_SEEK: u64 = 20_000;
/// The same for a step or an edit. It is larger, because the picture should not jump back in between.
const EVENTS_PER_EDIT: u64 = 50_000;
/// The number of events that a link may simulate before it is first displayed.
const EVENTS_AT_OPENING: u64 = 100_000;
/// The number of replies that the inspector's console shows.
const MAX_CONSOLE_REPLIES: usize = 6;

/// A heading that names settings. It is not the scenario's title, because that would outlast a change to them.
#[derive(Clone)]
pub struct ReplayTitle {
    pub text: String,
    /// The system with those settings.
    pub system: netsplit_lab::scenario::System,
}

/// An open scenario and its simulation.
pub struct Session {
    branches: Branches,
    /// The run that is displayed beside this one in a comparison.
    second_run: Option<SecondRun>,
    /// Whether the comparison is turned on.
    comparing: bool,
    /// The kind of difference that the user chose for the comparison.
    pub chosen_difference: Option<Difference>,
    /// The number of comparisons that could not start. Run B's controls are rebuilt after each, to drop that choice.
    pub rejected_comparisons: u32,
    /// The settings that the user has just changed, with the values that they had. A new comparison starts from them.
    pub previous_settings: Option<netsplit_lab::scenario::Compare>,
    /// The heading of a run that replays another with a fix.
    pub replay_title: Option<ReplayTitle>,
    /// The latest time that the user has seen on the current branch.
    viewed_until: u64,
    /// The branch id and the fault index of the edit in progress. Further edits to that fault amend the
    /// branch.
    fault_being_edited: Option<(u32, usize)>,
    /// The name of the branch that the latest edit created.
    new_branch_name: Option<String>,
    /// The scenario as it was opened, including changes to the setup.
    pub scenario: Scenario,
    /// The dashboard's panel, once the user has changed it. It applies to all branches.
    pub edited_panel: Option<Panel>,
    pub playback: Playback,
    /// A copy of the run that simulates ahead of the cursor, created on demand.
    pub lookahead: Option<Lookahead>,
    pub narration: Narration,
    /// The story that this run replays with its fix.
    pub original_story: Option<Box<Scenario>>,
    /// The system's message types.
    pub legend: Vec<LegendEntry>,
    /// The id of each timeline lane.
    pub lanes: Vec<Labeled<String>>,
    /// The kinds of violation that have already paused playback. Each kind pauses it only once.
    reported_kinds: Vec<&'static str>,
    /// The explanation for the latest pause at a violation.
    stop_message: Option<String>,
    /// The time of that pause and its explanation, which a story keeps showing.
    pause_reason: Option<(u64, String)>,
    /// The time at which a crash of the user's code last paused playback.
    crash_time: Option<u64>,
    /// If set, playback pauses at the first console reply after this time.
    reply_awaited_since: Option<u64>,
    pub breakpoints: Vec<Breakpoint>,
    /// The index of the breakpoint that has just paused playback.
    hit_breakpoint: Option<usize>,
    /// Whether the panels were last refreshed while the checker was behind the frontier.
    checker_behind: bool,
    /// Whether the checker caught up during the latest tick.
    checker_caught_up: bool,
    /// The target of a seek that is still being simulated.
    pub seek_target: Option<u64>,
    /// The exact target of that seek, if it has run out of its budget.
    interrupted_seek: Option<SeekTarget>,
    /// If set, the pending seek ends at the first landmark after this time.
    landmark_search_from: Option<u64>,
    /// The lesson goal at which playback pauses.
    wait_condition: WaitCondition,
    /// The time at which that goal was met, once playback has paused for it.
    condition_met_at: Option<u64>,
    /// Whether the run's trace hash differs from the one stored in its link, until that has been reported.
    pub hash_mismatch: bool,
    /// The name of the selection stored in the link.
    pub linked_selection: Option<String>,
    /// The charts' time window stored in the link, in seconds.
    pub linked_chart_window: Option<u64>,
}

impl Session {
    /// Opens a scenario and moves to its saved cursor position.
    ///
    /// # Errors
    /// Returns the scenario's validation problems.
    pub fn open(mut scenario: Scenario) -> Result<Self, Problems> {
        // Take these out of the scenario, because a later change to the setup may remove the nodes that they
        // name.
        let breakpoint_specs = std::mem::take(&mut scenario.view.breakpoints);
        let linked_selection = scenario.view.selection.take();
        let window = scenario.view.window.take();
        let mut branches = Branches::open(&scenario)?;
        let experiment = branches.current_mut();
        let latency = distributions::typical_value(&scenario.network.latency);
        // Later frames reach a distant cursor. User-written code can take arbitrarily long to reach any.
        let deferred_cursor = saved_cursor(experiment).filter(|_| {
            capabilities_of(&scenario).has_slow_events
                || !experiment.seek_toward(SeekTarget::SavedCursor, EVENTS_AT_OPENING)
        });
        // User-written code gets no warm-up, because playback must be able to pause at its first error.
        let skips_warm_up = capabilities_of(&scenario).has_slow_events && scenario.moments.is_empty();
        if deferred_cursor.is_none() && !skips_warm_up {
            experiment.seek_to_opening();
        }
        let hash_mismatch = deferred_cursor.is_none() && matches_saved_hash(experiment) == Some(false);
        // A story sets its own pace.
        let real_time =
            (capabilities_of(&scenario).plays_in_real_time && scenario.moments.is_empty()).then_some(1.0);
        // A slow system takes one step a second, even if its cluster is too large for automatic speed.
        let (default_speed, speed_scale) = match step_interval(&scenario) {
            0 => (default_for_latency(latency), 1.0),
            step => (step as f64 / 1e9, SLOW_SYSTEM_SCALE),
        };
        let mut session = Self {
            second_run: None,
            comparing: scenario.view.compare && scenario.compare.is_some(),
            chosen_difference: None,
            rejected_comparisons: 0,
            previous_settings: None,
            replay_title: None,
            edited_panel: None,
            viewed_until: experiment.frontier(),
            fault_being_edited: None,
            new_branch_name: None,
            reported_kinds: Vec::new(),
            stop_message: None,
            pause_reason: None,
            crash_time: None,
            reply_awaited_since: None,
            narration: Narration::default(),
            original_story: None,
            breakpoints: if breakpoint_specs.is_empty() {
                Vec::new()
            } else {
                breakpoints::from_specs(experiment, &breakpoint_specs)
            },
            hit_breakpoint: None,
            checker_behind: false,
            checker_caught_up: false,
            legend: experiment.instance().legend(),
            lanes: experiment.instance().lanes(),
            playback: Playback::from_document(scenario.view.speed.or(real_time), default_speed, speed_scale),
            lookahead: None,
            seek_target: None,
            interrupted_seek: None,
            landmark_search_from: None,
            wait_condition: WaitCondition::default(),
            condition_met_at: None,
            hash_mismatch,
            linked_selection,
            linked_chart_window: window.map(|window| window.nanos() / 1_000_000_000),
            scenario,
            branches,
        };
        if let Some(time) = deferred_cursor {
            session.seek_toward(SeekTarget::SavedCursor, time, EVENTS_PER_SEEK);
        } else if skips_warm_up {
            // Start the nodes, which are drawn as down until then.
            session.seek_toward(SeekTarget::Time(0), 0, 5 * EVENTS_PER_SEEK);
        }
        session.rebuild_second_run()?;
        Ok(session)
    }

    /// Returns the state changes that a node's most recent event caused.
    pub fn last_change_at(&mut self, node: u32) -> Option<NodeDiff> {
        last_node_diff(self.branches.current_mut(), node)
    }

    /// Checks the history up to the cursor against every consistency model, within a budget of `steps`.
    pub fn check_all_models(&self, steps: u64) -> Vec<CheckResult> {
        self.branches.current().checks().results(steps)
    }

    /// Starts an analysis of what the run's partitions cost in consistency and availability.
    pub fn cap_analysis(&self) -> Option<CapAnalysis> {
        CapAnalysis::new(self.branches.current())
    }

    /// Returns the scenarios that [`Self::cap_analysis`] runs.
    pub fn cap_scenarios(&self) -> Vec<Scenario> {
        CapAnalysis::scenarios(self.branches.current())
    }

    /// Explains the consistency violation with this index.
    pub fn finding(&self, index: usize) -> Option<Finding> {
        self.branches.current().checks().finding(index)
    }

    /// Returns the operations surrounding the consistency violation with this index.
    pub fn witness_context(&self, index: usize) -> Option<WitnessContext> {
        self.branches.current().checks().witness_context(index)
    }

    /// Returns the latest replies to console commands, oldest first.
    pub fn console_replies(&self) -> Vec<LogEntry> {
        self.branches.current().event_log().page(Some("answer"), MAX_CONSOLE_REPLIES, 0).rows
    }

    /// Returns the indices of the scenario's faults that are active at the cursor. Faults from chaos mode are
    /// excluded.
    pub fn active_faults(&self) -> Vec<usize> {
        let now = self.edit_time();
        let scenario_fault_count = self.branches.current().document().faults.len();
        let faults = self.branches.current().faults();
        faults
            .iter()
            .filter(|fault| {
                fault.index < scenario_fault_count && fault.can_heal() && fault.from <= now && now < fault.to
            })
            .map(|fault| fault.index)
            .collect()
    }

    /// Returns a fault of the current branch.
    pub fn fault(&self, index: usize) -> Option<Fault> {
        self.branches.current().document().faults.get(index).cloned()
    }

    /// Returns the current branch's experiment, for queries that have no wrapper here.
    pub fn experiment(&self) -> &Experiment {
        self.branches.current()
    }

    /// Builds the frame at the cursor.
    pub fn frame(&self) -> Frame {
        self.branches.current().frame()
    }

    /// Updates an earlier frame to the cursor, which is cheaper than building a new one.
    pub fn update_frame(&self, frame: &mut Frame, update: FrameUpdate) {
        update_frame(self.branches.current(), frame, update);
    }

    /// Returns a node's full state, for the inspector.
    pub fn inspect_node(&self, node: u32) -> netsplit_lab::NodeFrame {
        inspect_node(self.branches.current(), node)
    }

    /// Locates a key in a sharded system.
    pub fn find_key(&self, key: &str) -> Option<netsplit_lab::KeyFrame> {
        locate_key(self.branches.current(), key)
    }

    /// Returns the cursor's time.
    pub fn now(&self) -> u64 {
        self.branches.current().now()
    }

    pub fn duration(&self) -> u64 {
        self.branches.current().duration()
    }

    /// Returns the number of events up to the cursor.
    pub fn event_count(&self) -> u64 {
        self.branches.current().events()
    }

    /// Returns the trace hash at the cursor.
    pub fn trace_hash(&self) -> String {
        self.branches.current().trace_hash()
    }

    /// Returns whether the cursor is at the end of the run.
    pub fn finished(&self) -> bool {
        self.branches.current().finished()
    }

    /// Returns whether the run has reached its duration and that duration can be increased.
    pub fn can_extend(&self) -> bool {
        self.now() >= self.duration()
            && self.duration() < netsplit_lab::capabilities_of(&self.scenario).max_duration
    }
}
