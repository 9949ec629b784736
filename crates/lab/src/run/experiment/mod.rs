//! [`Experiment`]: a running scenario.
//!
//! The *cursor* is the simulation's current position. The *frontier* is the furthest position that has been
//! simulated, and the recording reaches up to it. Moving the cursor back restores a snapshot and replays from
//! there.
//!
//! An *instance* is one system in the run. Most runs have only the *main* instance. A design nests further systems, such
//! as its database, which are its *members*. Prometheus is one more instance, if the scenario asks for `monitoring`.

pub mod bookmark;
mod caches;
mod edit;
mod event_loop;
pub mod memory;
mod options;
pub mod pacing;
mod record;
pub mod statistics;
pub(crate) mod stepping;

use std::rc::Rc;

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::capabilities::Capabilities;
use netsplit_protocols::parts::names::{Naming, NamingScope};
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::design::DesignNodes;
use netsplit_scenario::{Problems, Scenario};
use netsplit_sim::Simulation;
use netsplit_sim::history::Observation;
use netsplit_sim::time::Nanos;

use crate::catalog::declarations::capabilities_of;
use crate::run::breakpoints::StopConditions;
use crate::run::instance::Instance;
use crate::run::recording::recorder::Recorder;
use crate::run::runner::{Assembly, Definition};
use crate::run::setup::find_algorithm;
use crate::run::time_travel::{Position, TimeTravel};
use crate::run::timeline::Timeline;
use crate::run::timeline::leader::current_leader;
use crate::run::timeline::resolve::Resolver;
use crate::run::validation::validate;
use crate::run::{monitoring, numbering};
use caches::Caches;
pub use edit::Editor;
pub use options::Options;

/// The index of the scenario's own system among a run's instances.
pub(super) const MAIN_INSTANCE: usize = 0;

/// A running scenario that can be advanced, rewound, changed and inspected.
///
/// The everyday operations are methods of this type. The others are grouped by topic: [`Self::instance`],
/// [`Self::checks`], [`Self::event_log`], [`Self::time_series`], [`Self::stop_conditions`] and
/// [`Self::diagnostics`].
///
/// # Examples
///
/// Open a story from the gallery, crash the leader, and read the verdict:
///
/// ```
/// use netsplit_lab::catalog::declarations::catalog;
/// use netsplit_lab::scenario::{self, Duration, Fault, Target};
/// use netsplit_lab::{Experiment, Grade, gallery};
///
/// const SECOND: u64 = 1_000_000_000;
///
/// let story = gallery::find("no-quorum").expect("the story is in the gallery");
/// let mut experiment = Experiment::open(&scenario::read(story.json, catalog())?)?;
/// experiment.advance(SECOND, u64::MAX);
///
/// // An injected fault begins just after the cursor, so its own time is ignored.
/// let mut crash = Fault::new(Duration::default(), "crash");
/// crash.target = Target::Node(experiment.leader().expect("a leader has been elected"));
/// experiment.inject(crash)?;
/// experiment.advance(3 * SECOND, u64::MAX);
///
/// // The checker works in slices, so that a frontend can stay responsive.
/// while !experiment.run_checker(100_000) {}
/// let verdict = experiment.checks().consistency().expect("the system promises linearizability");
/// assert_eq!(verdict.grade, Grade::Kept);
/// # Ok::<(), scenario::Problems>(())
/// ```
pub struct Experiment {
    pub(crate) scenario: Scenario,
    pub(crate) options: Options,
    /// Whether it replays a part of a design, whose callers decide when a request is sent.
    pub(crate) is_part: bool,
    /// The simulation at the cursor.
    pub(crate) simulation: Box<dyn Simulation>,
    /// The source of the main instance's behavior: a built-in system, a design or the user's code.
    pub(crate) definition: Definition,
    /// The capabilities of the main instance's system.
    pub(crate) capabilities: &'static Capabilities,
    /// The systems in the run. The main one is at index [`MAIN_INSTANCE`], and the nested ones follow it.
    pub(super) instances: Vec<Instance>,
    /// The names of the nodes of all instances.
    pub(crate) node_names: Vec<String>,
    /// The names that stand for several nodes, such as a design's parts and machines.
    pub(super) groups: Rc<DesignNodes>,
    pub(crate) timeline: Timeline,
    pub(crate) recorder: Recorder,
    pub(crate) time_travel: TimeTravel,
    pub(super) stop_conditions: StopConditions,
    pub(crate) caches: Caches,
    /// Reused for draining the simulation's observations. It is empty between calls.
    observation_buffer: Vec<Observation>,
}

impl Experiment {
    /// Validates a scenario and starts it. The cursor is at time 0, even if the scenario has a
    /// [saved cursor](bookmark::saved_cursor).
    ///
    /// # Errors
    /// Returns every problem in the scenario, each with its path.
    pub fn open(scenario: &Scenario) -> Result<Self, Problems> {
        Self::open_with(scenario, Options::FULL)
    }

    /// Like [`Self::open`], but records and watches only what `options` select.
    ///
    /// # Errors
    /// Returns every problem in the scenario, each with its path.
    pub fn open_with(scenario: &Scenario, options: Options) -> Result<Self, Problems> {
        let scenario = validate(scenario)?;
        let algorithm = find_algorithm(&scenario)?;
        Ok(Self::open_unchecked(scenario, algorithm, options))
    }

    /// Starts a scenario that is known to be valid. Its algorithm need not be registered.
    pub fn open_unchecked(scenario: Scenario, algorithm: &'static Algorithm, options: Options) -> Self {
        let mut run = Definition::of(&scenario).runner().build(&scenario, algorithm);
        if scenario.has_monitoring() {
            run = on_demand!(part::PROMETHEUS, monitoring::add_to(run, &scenario));
        }
        Self::start(scenario, run, options)
    }

    /// Starts a scenario whose simulation has been built.
    pub(super) fn start(scenario: Scenario, run: Assembly, options: Options) -> Self {
        let Assembly { mut simulation, mut instances, groups } = run;
        simulation.record_details(options.record_details);
        if !options.trace_requests {
            // A member that reports guarantees of its own is graded by a replay, so it still keeps its inputs.
            // The members are numbered from 0, but their instances follow the main one.
            let members = 0..simulation.members().len();
            let graded: Vec<usize> =
                members.filter(|member| instances[member + 1].is_graded_member()).collect();
            simulation.disable_tracing(&graded);
        }
        numbering::assign(&mut instances);
        let definition = Definition::of(&scenario);
        let is_judged_by_workload = definition.runner().is_judged_by_workload();
        // Monitors look for lost writes and unreachable keys whenever a sample is taken, so they need the details.
        if options.watch_invariants && options.record_details && !is_judged_by_workload {
            instances[MAIN_INSTANCE].start_monitors();
        }
        let mut node_names = Vec::new();
        for instance in &instances {
            // A member's nodes are already listed with the main instance's, so only Prometheus adds any.
            let nodes = &instance.numbering.simulation_in(simulation.as_ref()).core().meta;
            let added = node_names.len()..instance.nodes().end as usize;
            node_names.extend(added.map(|node| nodes[node].name.clone()));
        }
        let timeline = Timeline::new(&Resolver {
            simulation: simulation.as_ref(),
            instances: &instances,
            groups: &groups,
            scenario: &scenario,
        });
        let mut recorder =
            Recorder::new(scenario.duration.0, &scenario.workload, instances[MAIN_INSTANCE].algorithm());
        recorder.records_work_requests = is_judged_by_workload;
        recorder.keeps_event_log = options.record_details;
        let time_travel =
            TimeTravel::new(simulation.as_ref(), recorder.checkpoint(instances[MAIN_INSTANCE].history()));
        let capabilities = capabilities_of(&scenario);
        let workload = &scenario.workload;
        if scenario.view.readable_names {
            let algorithm = instances[MAIN_INSTANCE].algorithm();
            recorder.naming = Naming::readable(algorithm, capabilities, workload.keys, workload.clients);
        }
        Self {
            capabilities,
            scenario,
            options,
            is_part: false,
            simulation,
            definition,
            instances,
            node_names,
            groups: Rc::new(groups),
            timeline,
            recorder,
            time_travel,
            stop_conditions: StopConditions::default(),
            caches: Caches::default(),
            observation_buffer: Vec::new(),
        }
    }

    /// An independent copy at the same position. It shares its snapshots and event log with the original.
    #[must_use]
    pub fn fork(&self) -> Self {
        Self {
            scenario: self.scenario.clone(),
            options: self.options,
            is_part: self.is_part,
            simulation: self.simulation.fork(),
            node_names: self.node_names.clone(),
            instances: self.instances.clone(),
            definition: self.definition,
            capabilities: self.capabilities,
            groups: self.groups.clone(),
            timeline: self.timeline.clone(),
            recorder: self.recorder.clone(),
            time_travel: self.time_travel.clone(),
            stop_conditions: self.stop_conditions.fork(),
            caches: self.caches.fork(),
            observation_buffer: Vec::new(),
        }
    }

    /// The systems in the run: the [main one](Self::instance), then the databases, queues and load balancers of a design,
    /// and then Prometheus if it monitors the run.
    pub fn instances(&self) -> &[Instance] {
        &self.instances
    }

    /// The engine at the cursor, for code that knows the system and reads its nodes.
    #[doc(hidden)]
    pub fn simulation(&self) -> &dyn Simulation {
        self.simulation.as_ref()
    }

    /// All instances except the main one.
    pub(super) fn nested_instances(&self) -> &[Instance] {
        &self.instances[MAIN_INSTANCE + 1..]
    }

    pub(crate) fn has_nested_instances(&self) -> bool {
        self.instances.len() > 1
    }

    /// The main instance: the scenario's `system`, or the users and services of its design.
    pub fn instance(&self) -> &Instance {
        &self.instances[MAIN_INSTANCE]
    }

    /// The breakpoints and the goal at which [`Self::advance`] stops.
    pub fn stop_conditions(&self) -> &StopConditions {
        &self.stop_conditions
    }

    pub fn stop_conditions_mut(&mut self) -> &mut StopConditions {
        &mut self.stop_conditions
    }

    /// The position of the cursor.
    pub(super) fn cursor(&self) -> Position {
        Position { events: self.events(), now: self.now() }
    }

    /// The scenario as opened, plus any edits. Unlike [`Self::scenario`], it does not record the current
    /// cursor.
    pub fn document(&self) -> &Scenario {
        &self.scenario
    }

    /// Replaces the document's title, moments, spotlights and ending with those of `story`. The run stays as it is.
    pub fn set_story(&mut self, story: &Scenario) {
        self.scenario.title.clone_from(&story.title);
        self.scenario.copy_story_from(story);
    }

    /// A one-line description of the last event. It is deterministic, so it can be used to compare runs.
    pub fn last_event(&self) -> Option<String> {
        let record = self.simulation.core().trace.last()?;
        let name = |node| self.node_names.get(node as usize).map_or("-", String::as_str);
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

    /// From now on, also records requests that carry no data, such as those to a load balancer, in the
    /// history.
    pub fn record_calls(&mut self) {
        self.recorder.records_work_requests = true;
    }

    /// Stops taking snapshots, to save memory in a run that only moves forward.
    ///
    /// Snapshots keep data alive that the nodes have dropped, such as compacted log entries. Seeking backward
    /// still works, but replays from an older snapshot.
    pub fn disable_snapshots(&mut self) {
        self.options.take_snapshots = false;
        self.time_travel.step_log.truncate(0);
    }

    /// The cursor's time.
    pub fn now(&self) -> Nanos {
        self.simulation.now()
    }

    /// The furthest time that has been simulated.
    pub fn frontier(&self) -> Nanos {
        self.time_travel.frontier.now
    }

    /// The run's length.
    pub fn duration(&self) -> Nanos {
        self.scenario.duration.0
    }

    /// The number of events that the main instance has processed up to the cursor.
    pub fn events(&self) -> u64 {
        self.simulation.events()
    }

    /// The trace hash at the cursor: 32 hexadecimal digits.
    pub fn trace_hash(&self) -> String {
        format!("{:032x}", self.simulation.trace_hash())
    }

    /// Whether the cursor is at the end of the run.
    pub fn finished(&self) -> bool {
        self.now() >= self.duration() || (self.time_travel.limit.is_some() && self.is_at_frontier())
    }

    /// A description of the resource limit that ended the run early, if any.
    pub fn limit(&self) -> Option<&'static str> {
        self.time_travel.limit
    }

    /// See [`Runner::is_judged_by_workload`](super::runner::Runner::is_judged_by_workload).
    pub(crate) fn is_judged_by_workload(&self) -> bool {
        self.definition.runner().is_judged_by_workload()
    }

    /// The node that a fault on `"leader"` would hit if it began now.
    pub fn leader(&self) -> Option<String> {
        current_leader(self.simulation.as_ref(), self.instance().algorithm())
            .map(|node| self.node_name(node.0))
    }

    /// The name of the client that owns a process in the history. Empty if the process is unknown.
    pub fn process_name(&self, process: u64) -> String {
        let client = self.recorder.process_owners.get(process as usize);
        client.map_or_else(String::new, |client| self.node_name(*client))
    }

    /// Makes keys and values appear as the scenario's view asks, until the result is dropped. Call this before producing
    /// any text for the user. That includes simulating, because nodes write their notes as they run.
    pub(crate) fn use_names(&self) -> NamingScope {
        self.recorder.naming.enter()
    }

    /// The name of the node with this index, or `#` and the index if there is no such node.
    pub fn node_name(&self, node: u32) -> String {
        self.node_names.get(node as usize).cloned().unwrap_or_else(|| format!("#{node}"))
    }
}
