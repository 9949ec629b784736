//! [`Instance`]: one system within an experiment.

use std::ops::Range;

use netsplit_checker::History;
use netsplit_protocols::registry::Algorithm;
use netsplit_protocols::systems::maelstrom::CODE;
use netsplit_sim::Simulation;
use netsplit_sim::declare::{Promise, Settings};

use crate::run::checker::OnlineChecker;
use crate::run::experiment::options::Options;
use crate::run::monitors::loss_log::LossLog;
use crate::run::monitors::lost_writes::LostWriteMonitor;
use crate::run::monitors::past_orders::PastOrders;
use crate::run::monitors::survivors::stored_data;
use crate::run::monitors::unreachable_keys::UnreachableKeyMonitor;
use crate::run::time_travel::Position;

/// Reading the stored data takes time in proportion to the history. Beyond this many records, a fault that closely
/// follows another therefore shares its reading.
const SHORT_HISTORY_RECORDS: usize = 10_000;
/// In a longer history, two such readings are at least one event apart for this many records.
const RECORDS_PER_EVENT: u64 = 4;

/// One system within an experiment: its configuration, its nodes, and what its clients have seen.
///
/// An experiment has exactly one instance. A design is one instance too, and each of its
/// [parts](crate::Experiment::part) is an experiment of its own.
#[derive(Clone)]
pub struct Instance {
    name: String,
    algorithm: &'static Algorithm,
    settings: Settings,
    promises: Vec<Promise>,
    nodes: Range<u32>,
    /// Whether monitoring has been added to the system.
    pub(crate) has_overlay: bool,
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
    pub(super) fn new(
        algorithm: &'static Algorithm,
        settings: Settings,
        promises: Vec<Promise>,
        nodes: Range<u32>,
        options: Options,
    ) -> Self {
        // Monitors are polled when a sample is taken, so they need samples.
        // The user's code is judged only by its workload.
        let is_monitored =
            options.watch_invariants && options.record_details && algorithm.pattern.id != CODE.id;
        let declares_durability = promises.iter().any(|promise| promise.id == "durable");
        Self {
            name: algorithm.id.to_owned(),
            algorithm,
            settings,
            promises,
            nodes,
            has_overlay: false,
            history: History::new(),
            checker: OnlineChecker::new(algorithm),
            losses: LossLog::default(),
            past_orders: PastOrders::default(),
            lost_writes: (is_monitored && declares_durability).then(LostWriteMonitor::default),
            unreachable_keys: is_monitored.then(UnreachableKeyMonitor::default),
        }
    }

    /// The name of the instance. A scenario's only system is named after its algorithm's id.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The algorithm that the instance runs.
    #[must_use]
    pub fn algorithm(&self) -> &'static Algorithm {
        self.algorithm
    }

    /// Whether the system serves requests. A batch job, for example, does not.
    #[must_use]
    pub fn has_clients(&self) -> bool {
        !self.algorithm.operations.is_empty()
    }

    /// The values of the algorithm's parameters, without the overrides for single nodes.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The indices of the instance's nodes in the simulation, including its clients and spare nodes.
    #[must_use]
    pub fn nodes(&self) -> Range<u32> {
        self.nodes.clone()
    }

    /// The promises that the algorithm declares under these settings.
    #[must_use]
    pub fn promises(&self) -> Vec<Promise> {
        self.promises.clone()
    }

    /// The operations of the instance's clients, up to the furthest point simulated so far.
    #[must_use]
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
