//! [`Experiment`]: a scenario brought to life, its cursor and its frontier.
//!
//! The world stands at the cursor. The frontier is the furthest moment that has been simulated on this course of
//! events; what the recorder holds reaches to it. Going back restores a snapshot and replays.

mod begin;
mod change;
mod judging;
mod run;
mod telling;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_checker::History;
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::document::{Cursor, Semantics, TraceHash};
use netsplit_scenario::{Duration, Fault, Problems, Scenario};
use netsplit_sim::declare::Settings;
use netsplit_sim::history::{Observation, Tally};
use netsplit_sim::{NodeId, Simulation};

use crate::breakpoints::{Awaited, Breakpoint};
use crate::called;
use crate::declared;
use crate::frame::{
    Amounts, Band, Chart, FaultBlock, Frame, KeyFrame, Legend, LogEntry, LogPage, NodeFrame, Plot,
};
use crate::judge::Judge;
use crate::losses::Losses;
use crate::metrics::Metrics;
use crate::recorder::{Counting, Recorder};
use crate::replay::Replay;
use crate::report::Report;
use crate::setup;
use crate::snapshots::{BUDGET, Snapshots};
use crate::timeline::{self, Item, Origin, Resolver};
use crate::unreached::Unreached;
use crate::why::Finding;

pub use begin::link;
pub(crate) use begin::{LEAD, warm};
use change::check;
use run::Pumped;

/// Events after which a run ends, whatever its duration.
pub const MAX_EVENTS: u64 = 200_000_000;
/// Events of one instant that [`Experiment::advance`] adds to its budget so as not to stop in its midst.
const SAME_INSTANT: u64 = 1_000_000;

/// How far [`Experiment::advance`] came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Advance {
    /// The cursor's time now (ns).
    pub reached_ns: u64,
    /// The instant asked for, or the end of the run, has been reached; false where the budget ran out first.
    pub done: bool,
}

/// A moment of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Moment {
    pub events: u64,
    pub now: u64,
}

/// A running experiment.
pub struct Experiment {
    pub(crate) scenario: Scenario,
    pub(crate) algorithm: &'static Algorithm,
    pub(crate) settings: Settings,
    pub(crate) names: Vec<String>,
    /// Nodes that are no clients and exist from the start.
    servers: Vec<String>,
    pub(crate) world: Box<dyn Simulation>,
    pub(crate) timeline: Vec<Item>,
    pushed: usize,
    /// The node that each fault on the leader hit, by its place in the timeline, up to the frontier.
    pub(crate) leader_hits: Vec<(usize, NodeId)>,
    pub(crate) recorder: Recorder,
    /// Acknowledged writes that are gone, where the algorithm says anything about them.
    losses: Option<Losses>,
    /// Keys that nobody reaches, where anybody looks for them.
    unreached: Option<Unreached>,
    /// What was judged of the history so far.
    judge: Judge,
    /// Violations that were explained already, by their records.
    pub(crate) findings: RefCell<Vec<(usize, Finding)>>,
    /// The numbers that were asked for last, with the trace hash of their moment.
    counted: RefCell<Option<(u128, Rc<Metrics>)>>,
    snapshots: Snapshots,
    /// What all that is kept of this run may take (bytes).
    budget: usize,
    pub(crate) frontier: Moment,
    pub(crate) limit: Option<&'static str>,
    /// Whether notes, samples and snapshots are kept; a sweep needs none of them.
    lean: bool,
    /// Whether copies of the world are kept for going back.
    returns: bool,
    /// Whether invariants are watched.
    pub(crate) watched: bool,
    scratch: Vec<Observation>,
    /// Where [`Experiment::advance`] stops by itself.
    breaks: Vec<Breakpoint>,
    /// The breakpoint that it has just stopped at.
    stopped: Option<usize>,
    /// Where it was looked for one last, event and instant: from there on conditions are known.
    armed: Option<(u64, u64)>,
    /// What it stops for once.
    pub(crate) awaited: Option<Awaited>,
    /// It looks for a breakpoint: what is observed is kept in `heard`, for one event.
    watching: bool,
    heard: Vec<Observation>,
}

impl Experiment {
    /// Brings a scenario to life. The cursor stands at 0, whatever the scenario's own cursor says (see
    /// [`Experiment::saved_cursor`]).
    ///
    /// # Errors
    /// Every problem of the scenario, each with its path.
    pub fn open(scenario: &Scenario) -> Result<Self, Problems> {
        let scenario = check(scenario)?;
        let algorithm = setup::algorithm(&scenario)?;
        Ok(Self::start(scenario, algorithm, false, true))
    }

    /// The same for a system that is in no table, as those of tests are: the scenario is taken as it is.
    #[must_use]
    pub fn of_system(algorithm: &'static Algorithm, scenario: Scenario) -> Self {
        Self::start(scenario, algorithm, false, true)
    }

    /// The same without event log, samples and going back: faster, for measurements.
    ///
    /// # Errors
    /// Every problem of the scenario, each with its path.
    pub fn open_lean(scenario: &Scenario) -> Result<Self, Problems> {
        let scenario = check(scenario)?;
        let algorithm = setup::algorithm(&scenario)?;
        Ok(Self::start(scenario, algorithm, true, false))
    }

    /// Whether a scenario says nothing that cannot run; nothing of it is built.
    pub(crate) fn fits(scenario: &Scenario) -> bool {
        check(scenario).is_ok()
    }

    /// The same, with invariants watched all the same: for runs that are judged and forgotten.
    pub(crate) fn open_swept(scenario: &Scenario) -> Result<Self, Problems> {
        let scenario = check(scenario)?;
        let algorithm = setup::algorithm(&scenario)?;
        Ok(Self::start(scenario, algorithm, true, true))
    }

    fn start(scenario: Scenario, algorithm: &'static Algorithm, lean: bool, watched: bool) -> Self {
        let setup::World { settings, simulation: mut world } = setup::build(&scenario, algorithm);
        let names = world.core().meta.iter().map(|meta| meta.name.clone()).collect();
        let resolver = Resolver { simulation: world.as_ref(), algorithm, scenario: &scenario };
        let servers = resolver.servers();
        let timeline = timeline::items(&resolver, &servers);
        let mut recorder = Recorder::new(scenario.duration.0, &scenario.workload, algorithm);
        recorder.logs = !lean;
        world.listen(!lean);
        let snapshots = Snapshots::new(world.as_ref(), recorder.mark());
        let durable = (algorithm.promises)(&settings).iter().any(|promise| promise.id == "durable");
        Self {
            scenario,
            algorithm,
            settings,
            names,
            servers,
            world,
            timeline,
            pushed: 0,
            leader_hits: Vec::new(),
            recorder,
            losses: (durable && watched && !lean).then(Losses::default),
            unreached: (watched && !lean).then(Unreached::default),
            judge: Judge::new(algorithm),
            findings: RefCell::default(),
            counted: RefCell::default(),
            snapshots,
            budget: BUDGET,
            frontier: Moment { events: 0, now: 0 },
            limit: None,
            lean,
            returns: !lean,
            watched,
            scratch: Vec::new(),
            breaks: Vec::new(),
            stopped: None,
            armed: None,
            awaited: None,
            watching: false,
            heard: Vec::new(),
        }
    }

    /// Another experiment that stands at the same moment and shares the past.
    #[must_use]
    pub fn fork(&self) -> Self {
        Self {
            scenario: self.scenario.clone(),
            algorithm: self.algorithm,
            settings: self.settings.clone(),
            names: self.names.clone(),
            servers: self.servers.clone(),
            world: self.world.fork(),
            timeline: self.timeline.clone(),
            pushed: self.pushed,
            leader_hits: self.leader_hits.clone(),
            recorder: self.recorder.clone(),
            losses: self.losses.clone(),
            unreached: self.unreached.clone(),
            judge: self.judge.clone(),
            findings: self.findings.clone(),
            counted: RefCell::default(),
            snapshots: self.snapshots.clone(),
            budget: self.budget,
            frontier: self.frontier,
            limit: self.limit,
            lean: self.lean,
            returns: self.returns,
            watched: self.watched,
            scratch: Vec::new(),
            breaks: self.breaks.clone(),
            stopped: None,
            armed: None,
            awaited: self.awaited.clone(),
            watching: false,
            heard: Vec::new(),
        }
    }

    /// The scenario with what was injected by hand, the cursor, and 32 bits of the trace hash there.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.semantics =
            Some(Semantics { engine: declared::ENGINE_SEMANTICS, algorithm: self.algorithm.semantics });
        let (time, events) = (Duration(self.now()), self.events_at_this_instant());
        scenario.view.cursor = (self.events() > 0).then_some(Cursor { time, events });
        let hash = TraceHash((self.world.trace_hash() >> 96) as u32);
        scenario.view.trace_hash = scenario.view.cursor.map(|_| hash);
        scenario.view.reached = (self.frontier() > self.now()).then_some(Duration(self.frontier()));
        scenario
    }

    /// The scenario as it was opened or changed by hand, without the cursor of this moment.
    #[must_use]
    pub fn document(&self) -> &Scenario {
        &self.scenario
    }

    /// Where the opened scenario's own cursor stands (ns), if it has one.
    #[must_use]
    pub fn saved_cursor(&self) -> Option<u64> {
        self.scenario.view.cursor.map(|cursor| cursor.time.0)
    }

    /// Moves to the opened scenario's cursor, to the event. Nothing happens where it has none.
    pub fn seek_saved_cursor(&mut self) {
        let Some(cursor) = self.scenario.view.cursor else { return };
        let time = cursor.time.0.min(self.duration());
        if time == 0 {
            self.restore(|snapshot| snapshot.events == 0);
        } else {
            self.seek(time - 1);
        }
        let target = self.events().saturating_add(cursor.events);
        while self.events() < target && self.pump(time, 1) == Pumped::Budget {}
        if cursor.events == 0 {
            self.seek_forward(time);
        }
    }

    /// Whether the hash in the opened scenario is that of this moment, to which [`Self::begin`] leads; `None` where it has
    /// none, or its cursor stands at another instant.
    #[must_use]
    pub fn agrees(&self) -> Option<bool> {
        let said = self.scenario.view.trace_hash?;
        self.saved_cursor()
            .is_none_or(|at| at == self.now())
            .then(|| said.0 == (self.world.trace_hash() >> 96) as u32)
    }

    /// Moves the cursor (and, beyond it, the frontier) forward, running about `budget_events` at most.
    pub fn advance(&mut self, until_ns: u64, budget_events: u64) -> Advance {
        let until = until_ns.min(self.duration());
        if self.breaks.iter().any(|point| point.on) || self.awaited.as_ref().is_some_and(Awaited::open) {
            return self.advance_to_break(until, budget_events);
        }
        let mut pumped = if until < self.now() { Pumped::Done } else { self.pump(until, budget_events) };
        if pumped == Pumped::Budget {
            // Not in the midst of an instant: a person sees instants, and so does a link.
            let now = self.now();
            self.pump(now, SAME_INSTANT);
            if now == until {
                pumped = Pumped::Done;
            }
        }
        Advance { reached_ns: self.now(), done: pumped != Pumped::Budget }
    }

    /// Where [`Experiment::advance`] stops by itself.
    #[must_use]
    pub fn breakpoints(&self) -> &[Breakpoint] {
        &self.breaks
    }

    /// Other breakpoints from now on.
    pub fn set_breakpoints(&mut self, breaks: Vec<Breakpoint>) {
        self.breaks = breaks;
        (self.stopped, self.armed) = (None, None);
    }

    /// The breakpoint at which [`Experiment::advance`] has stopped, once.
    pub fn take_stop(&mut self) -> Option<usize> {
        self.stopped.take()
    }

    /// Runs one event; false at the end of the run.
    pub fn step(&mut self) -> bool {
        let before = self.events();
        self.pump(self.duration(), 1);
        self.events() > before
    }

    /// Runs on until so many events have been processed in all, or the run ends; for comparisons of two runs.
    pub fn run_to_event(&mut self, event: u64) {
        let mut before = None;
        while self.events() < event && before != Some(self.events()) {
            before = Some(self.events());
            self.pump(self.duration(), event - self.events());
        }
    }

    /// The last event that was processed, in one line that is the same wherever the run is the same.
    #[must_use]
    pub fn last_event(&self) -> Option<String> {
        let record = self.world.core().trace.last()?;
        let name = |node| self.names.get(node as usize).map_or("-", String::as_str);
        Some(format!(
            "event {} at {} ns: {:?} at {}, peer {}, label {}, caused by event {}",
            record.event,
            record.time,
            record.kind,
            name(record.node),
            name(record.peer),
            record.label,
            record.cause()
        ))
    }

    /// Undoes one event; false at the start.
    pub fn step_back(&mut self) -> bool {
        let events = self.events();
        if events == 0 {
            return false;
        }
        self.restore(|snapshot| snapshot.events < events);
        // A fault on all nodes makes one event for itself and one for each of them.
        let most_at_once = self.names.len() as u64 + 1;
        while (events - 1 - self.events()) / most_at_once > 0 {
            self.pump(self.duration(), (events - 1 - self.events()) / most_at_once);
        }
        let near = (self.world.fork(), self.pushed);
        let mut steps = 0;
        while self.events() < events && self.step() {
            steps += 1;
        }
        (self.world, self.pushed) = near;
        for _ in 1..steps {
            self.step();
        }
        true
    }

    /// Puts the cursor after everything due at `t_ns` (at most the end of the run).
    pub fn seek(&mut self, t_ns: u64) {
        let target = t_ns.min(self.duration());
        let near = self.snapshots.latest(|snapshot| snapshot.now <= target).events;
        if target < self.now() || near > self.events() {
            self.restore(|snapshot| snapshot.now <= target);
        }
        self.seek_forward(target);
    }

    fn seek_forward(&mut self, target: u64) {
        while self.pump(target, u64::MAX) == Pumped::Budget {}
    }

    /// The picture at the cursor.
    #[must_use]
    pub fn frame(&self) -> Frame {
        crate::picture::frame(self)
    }

    /// Brings an earlier picture up to the cursor, for faces that draw sixty a second: its messages, and the rest only
    /// if `all`. Without `ids` messages have no names and no order.
    pub fn glance(&self, frame: &mut Frame, all: bool, ids: bool) {
        crate::picture::glance(self, frame, all, ids);
    }

    /// Clients' operations up to the cursor.
    #[must_use]
    pub fn tally(&self) -> &Tally {
        &self.world.core().tally
    }

    /// Takes work without data (load balancing) into the history as well, from now on.
    pub fn keep_calls(&mut self) {
        self.recorder.calls = true;
    }

    /// Keeps no more copies of the world from now on, for who only goes forward. A copy holds what its nodes have long
    /// replaced: over a long run that is every entry of their logs. Going back still works, from the start.
    pub fn keep_no_copies(&mut self) {
        self.returns = false;
    }

    /// Everything about one node at the cursor; nothing much where there is no such node.
    #[must_use]
    pub fn inspect(&self, node: u32) -> NodeFrame {
        crate::picture::inspect(self, node)
    }

    /// Where the key of this name is, in a system that splits its keys.
    #[must_use]
    pub fn find(&self, key: &str) -> Option<KeyFrame> {
        crate::split::find(self, key)
    }

    /// The kinds of message, by [`crate::MessageFrame::kind`].
    #[must_use]
    pub fn legend(&self) -> Vec<Legend> {
        crate::picture::legend(self.algorithm)
    }

    /// At most `limit` entries of the event log from event number `from_event` on, up to the cursor.
    #[must_use]
    pub fn log(&self, from_event: u64, limit: usize) -> Vec<LogEntry> {
        crate::log::from(self, from_event, limit)
    }

    /// The newest entries of the event log up to the cursor and the first ones after it, of one kind or of all.
    #[must_use]
    pub fn log_around(&self, kind: Option<&str>, before: usize, after: usize) -> LogPage {
        crate::log::around(self, kind, before, after)
    }

    /// Instants worth seeing, in order, as far as the run has been simulated: what nodes decided, faults that began or
    /// ended, and where operations began to fail.
    #[must_use]
    pub fn landmarks(&self) -> Vec<u64> {
        crate::log::landmarks(self)
    }

    /// The charts, up to the frontier.
    #[must_use]
    pub fn charts(&self) -> Vec<Chart> {
        crate::charts::charts(self)
    }

    /// The faults of the scenario (with their index in its list), then those that chaos made.
    #[must_use]
    pub fn faults(&self) -> Vec<FaultBlock> {
        crate::charts::faults(self)
    }

    /// The bands on the lanes, up to the frontier.
    #[must_use]
    pub fn bands(&self) -> Vec<Band> {
        crate::charts::bands(self)
    }

    /// The amounts on further lanes, up to the frontier.
    #[must_use]
    pub fn amounts(&self) -> Vec<Amounts> {
        crate::charts::amounts(self)
    }

    /// Measures against each other, up to the cursor.
    #[must_use]
    pub fn plots(&self) -> Vec<Plot> {
        crate::charts::plots(self)
    }

    /// The lanes of the time line beyond faults: (id, label).
    #[must_use]
    pub fn lanes(&self) -> Vec<(String, String)> {
        let lanes = self.algorithm.lanes.iter();
        lanes.map(|lane| (lane.0.to_owned(), called::lane(self.algorithm, *lane))).collect()
    }

    /// The cursor's time (ns).
    #[must_use]
    pub fn now(&self) -> u64 {
        self.world.now()
    }

    /// How far it has been simulated (ns).
    #[must_use]
    pub fn frontier(&self) -> u64 {
        self.frontier.now
    }

    /// About how many bytes all that is kept of this run takes: copies of the world, trace, series, logs, history.
    #[must_use]
    pub fn memory(&self) -> usize {
        self.snapshots.bytes() + self.recorder.bytes([].into_iter()) + self.world.core().trace.most()
    }

    /// The same, of which `others` do not have it as well.
    pub(crate) fn own_memory<'a>(&'a self, others: impl Iterator<Item = &'a Self> + Clone) -> usize {
        self.snapshots.own_bytes(others.clone().map(|other| &other.snapshots))
            + self.recorder.bytes(others.map(|other| &other.recorder))
            + self.world.core().trace.most()
    }

    /// What all that is kept of this run may take from now on (bytes).
    pub(crate) fn set_budget(&mut self, bytes: usize) {
        self.budget = bytes;
        self.share();
    }

    /// About how many bytes a copy of the world takes at the cursor.
    #[must_use]
    pub fn copy_bytes(&self) -> usize {
        self.world.footprint()
    }

    /// The run's length (ns).
    #[must_use]
    pub fn duration(&self) -> u64 {
        self.scenario.duration.0
    }

    /// Events processed at the cursor.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.world.events()
    }

    /// The trace hash at the cursor: 32 hexadecimal digits.
    #[must_use]
    pub fn trace_hash(&self) -> String {
        format!("{:032x}", self.world.trace_hash())
    }

    /// The cursor stands at the end of the run.
    #[must_use]
    pub fn finished(&self) -> bool {
        self.now() >= self.duration() || (self.limit.is_some() && self.live())
    }

    /// Which documented limit ended the run before its time, if one did.
    #[must_use]
    pub fn limit(&self) -> Option<&'static str> {
        self.limit
    }

    /// Numbers about the operations up to the cursor: whoever stands at the same moment has the same ones, however far each
    /// has simulated. What lies before the frontier is counted anew from the latest copy of the world.
    pub(crate) fn metrics(&self) -> Rc<Metrics> {
        let now = self.world.trace_hash();
        if let Some((at, known)) = &*self.counted.borrow()
            && *at == now
        {
            return known.clone();
        }
        let metrics = if self.live() {
            self.recorder.metrics().clone()
        } else {
            let event = self.events() + 1;
            let mut counting = Counting::from(&self.snapshots.latest(|copy| copy.events < event).mark);
            Replay::before_event(self, event).count(self, self.events(), &mut counting);
            counting.metrics()
        };
        let metrics = Rc::new(metrics);
        *self.counted.borrow_mut() = Some((now, metrics.clone()));
        metrics
    }

    /// How long each operation has waited that counts and has been open for longer than usual at the cursor (ns).
    pub(crate) fn waiting(&self) -> Vec<u64> {
        let (now, warm_up) = (self.now(), self.scenario.workload.warm_up.0);
        self.tally().late(now).filter(|began| *began >= warm_up).map(|began| now - began).collect()
    }

    /// How many operations were answered up to the cursor, how many ended otherwise, and how many have waited for longer
    /// than usual; those of the warm-up are left out.
    #[must_use]
    pub fn answered(&self) -> (u64, u64, u64) {
        let of = self.metrics().operations();
        (of.ok, of.failed + of.timed_out, self.waiting().len() as u64)
    }

    /// The share of all requests that were answered within so long (ns), as in the report: without those of the warm-up, and with
    /// those that have waited for longer than usual. Nothing while there are none.
    #[must_use]
    pub fn answered_within(&self, span: u64) -> Option<f64> {
        self.metrics().within(span, self.waiting().len())
    }

    /// What happened up to the cursor.
    #[must_use]
    pub fn report(&self) -> Report {
        crate::report::report(self)
    }

    /// What clients did, up to the frontier.
    #[must_use]
    pub fn history(&self) -> &History {
        &self.recorder.history
    }

    /// The name of the client that a process of the history belongs to.
    #[must_use]
    pub fn process_name(&self, process: u64) -> String {
        self.client(process)
    }

    /// The client that a process of the history belongs to.
    pub(crate) fn client(&self, process: u64) -> String {
        self.recorder.owners.get(process as usize).map_or_else(String::new, |client| self.name(*client))
    }

    /// A node's name.
    #[must_use]
    pub fn name(&self, node: u32) -> String {
        self.names.get(node as usize).cloned().unwrap_or_else(|| format!("#{node}"))
    }

    /// The scenario with every chaos entry made into ordinary faults.
    #[must_use]
    pub fn expanded(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.faults.retain(|fault| fault.chaos().is_none());
        scenario.faults.extend(self.chaos_faults());
        scenario
    }

    /// The faults that the scenario's chaos entries stand for.
    pub(crate) fn chaos_faults(&self) -> Vec<Fault> {
        timeline::chaos(&self.scenario, self.algorithm, &self.servers)
    }

    /// The fault of the document that an engine's entry stands for, or the one that chaos made.
    pub(crate) fn origin(&self, entry: u32) -> Option<Origin> {
        self.timeline.get(entry as usize).map(|item| item.origin)
    }
}
