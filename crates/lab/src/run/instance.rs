//! [`Instance`]: one system within an experiment.
//!
//! The first instance is the scenario's *main* system. The others are *nested* in it: the databases, queues and load
//! balancers of a design, and then Prometheus if the scenario has monitoring. They all run on one clock, but each has
//! its own event queue. `numbering` gives their nodes, events and messages numbers in the whole run.
//!
//! A design's nested instance is graded and drawn by replaying its recorded inputs. Sweeps, searches and `netsplit run`
//! without `--trace` keep no request traces, and record only the inputs of the instances that they grade.

use std::ops::Range;

use netsplit_checker::History;
use netsplit_protocols::registry::{Algorithm, Leader, fault_model};
use netsplit_sim::Simulation;
use netsplit_sim::declare::{Promise, Settings};

use crate::run::checker::OnlineChecker;
use crate::run::design::Standalone;
use crate::run::monitors::DURABLE;
use crate::run::monitors::loss_log::LossLog;
use crate::run::monitors::lost_writes::LostWriteMonitor;
use crate::run::monitors::past_orders::PastOrders;
use crate::run::monitors::survivors::stored_data;
use crate::run::monitors::unreachable_keys::UnreachableKeyMonitor;
use crate::run::numbering::Numbering;
use crate::run::time_travel::Position;

/// The history length up to which [`Instance::preserve_evidence`] reads the nodes' stored data before every
/// fault and action. That takes time in proportion to the history, so in a longer one it skips calls that
/// follow each other closely.
const SHORT_HISTORY_RECORDS: usize = 10_000;
/// Limits how often [`Instance::preserve_evidence`] runs in a longer history. It skips a call unless at least
/// `records / RECORDS_PER_EVENT` events have happened since it last recorded evidence.
const RECORDS_PER_EVENT: u64 = 4;

/// One system within an experiment: its configuration, its nodes, and what its clients have seen.
///
/// A scenario with a single system has one instance. Each of a design's databases, queues and load balancers is another
/// one, and so is the Prometheus that monitors a run.
#[derive(Clone)]
pub struct Instance {
    name: String,
    algorithm: &'static Algorithm,
    settings: Settings,
    /// The settings of each node that has overrides.
    pub(super) node_settings: Vec<Settings>,
    promises: Vec<Promise>,
    nodes: Range<u32>,
    pub(crate) numbering: Numbering,
    /// The nested instance as a run of its own, if it can be one.
    pub(super) standalone: Option<Standalone>,
    pub(super) history: History,
    pub(super) checker: OnlineChecker,
    pub(crate) losses: LossLog,
    pub(crate) past_orders: PastOrders,
    /// `None` if monitors are off, or if the system declares no promise about durability.
    pub(crate) lost_writes: Option<LostWriteMonitor>,
    /// `None` if monitors are off.
    pub(super) unreachable_keys: Option<UnreachableKeyMonitor>,
}

impl Instance {
    /// An instance that is named after its algorithm, and that has no monitors.
    pub(super) fn new(algorithm: &'static Algorithm, settings: Settings, nodes: Range<u32>) -> Self {
        Self {
            name: algorithm.id.to_owned(),
            algorithm,
            promises: (algorithm.promises)(&settings),
            settings,
            node_settings: Vec::new(),
            nodes,
            numbering: Numbering::default(),
            standalone: None,
            history: History::new(),
            checker: OnlineChecker::new(algorithm),
            losses: LossLog::default(),
            past_orders: PastOrders::default(),
            lost_writes: None,
            unreachable_keys: None,
        }
    }

    pub(super) fn with_name(self, name: String) -> Self {
        Self { name, ..self }
    }

    pub(super) fn with_promises(self, promises: Vec<Promise>) -> Self {
        Self { promises, ..self }
    }

    /// Withdraws the promises that need more servers.
    pub(super) fn apply_size_limits(&mut self, servers: u32) {
        (fault_model(self.algorithm).size_limits)(&self.settings, servers, &mut self.promises);
    }

    /// Starts looking for lost writes and unreachable keys.
    pub(super) fn start_monitors(&mut self) {
        let declares_durability = self.promises.iter().any(|promise| promise.id == DURABLE);
        self.lost_writes = declares_durability.then(LostWriteMonitor::default);
        self.unreachable_keys = Some(UnreachableKeyMonitor::default());
    }

    /// The name of the instance: that of a design's part, or else the algorithm's id.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Whether this is a part of a design that reports the part's own guarantees.
    pub(super) fn is_graded_member(&self) -> bool {
        self.standalone.as_ref().is_some_and(|run| run.is_graded)
    }

    /// Makes the id of a promise, metric or message kind unique within the run. A nested instance adds its
    /// name as a prefix, so `durable` becomes `db.durable`. The main instance returns the id unchanged.
    pub(crate) fn qualify(&self, id: &str) -> String {
        if self.numbering.is_nested() { format!("{}.{id}", self.name) } else { id.to_owned() }
    }

    /// The algorithm that the instance runs.
    pub fn algorithm(&self) -> &'static Algorithm {
        self.algorithm
    }

    /// Whether the system has a leader when it is healthy.
    pub fn elects_leader(&self) -> bool {
        self.algorithm().leader != Leader::None
    }

    /// Whether the system serves requests. A batch job, for example, does not.
    pub fn has_clients(&self) -> bool {
        !self.algorithm.operations.is_empty()
    }

    /// The values of the algorithm's parameters, without the overrides for single nodes.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The indices of the instance's nodes in the run, including its spare nodes. Those of the main instance include its
    /// clients, and in a design the nodes of all parts.
    pub fn nodes(&self) -> Range<u32> {
        self.nodes.clone()
    }

    /// The promises that the algorithm declares under these settings.
    pub fn promises(&self) -> Vec<Promise> {
        self.promises.clone()
    }

    /// The operations of the instance's clients, up to the furthest point simulated so far. Only the main instance
    /// keeps them here. Those of a design's part are in [`Experiment::part`](crate::Experiment::part).
    pub fn history(&self) -> &History {
        &self.history
    }

    pub(crate) fn checker(&self) -> &OnlineChecker {
        &self.checker
    }

    /// Checks new history records for about `steps` steps. Returns whether the checker has caught up.
    pub(super) fn run_checker(&mut self, steps: u64) -> bool {
        self.checker.feed(&self.history, steps)
    }

    /// Records the losses and the order of versions at the frontier, where a fault or an action is about to happen.
    pub(super) fn preserve_evidence(&mut self, simulation: &dyn Simulation) {
        let records = self.history.records();
        let new_events = simulation.events() - self.past_orders.last_event();
        let is_too_soon =
            records.len() > SHORT_HISTORY_RECORDS && new_events < records.len() as u64 / RECORDS_PER_EVENT;
        if records.is_empty() || is_too_soon {
            return;
        }
        let data = stored_data(simulation);
        if let Some(versions) = data.versions {
            self.past_orders.record(Position::of(simulation), versions.clone());
            self.losses.record(simulation, self.algorithm, records, versions, &data.replicas);
        }
    }

    /// Cuts the history back to `history_len` records, and forgets whatever was found after `position`.
    pub(super) fn rewind(&mut self, history_len: usize, position: Position) {
        let event = position.events;
        self.losses.rewind(position);
        self.past_orders.rewind(position);
        self.history.truncate(history_len);
        self.checker.truncate(self.history.records().len());
        if let Some(monitor) = &mut self.lost_writes {
            monitor.rewind(event);
        }
        if let Some(monitor) = &mut self.unreachable_keys {
            monitor.rewind(event);
        }
    }
}
