//! Attaches monitoring to another system, without changing that system's run.
//!
//! The *overlay* is a second simulation on the same network, with the same faults. It has an [`Exporter`] in place of
//! each of the system's nodes, followed by Prometheus and Alertmanager. It follows the system's clock, and the only
//! data that it gets from the system is what each node [measured](netsplit_sim::telemetry) about itself.
//!
//! At equal times, the overlay's events run before the system's. Its state therefore does not depend on how a run is
//! divided into batches.

use std::any::Any;
use std::rc::Rc;

use netsplit_parts::record::{Algorithm, Setup};
use netsplit_sim::cluster::Stop;
use netsplit_sim::composite::{Composite, Member};
use netsplit_sim::core::{Core, NodeMeta};
use netsplit_sim::fault::{Entry, Fault, FaultKind, Selector};
use netsplit_sim::history::{Observation, ObservationKind};
use netsplit_sim::instance::NestedObservation;
use netsplit_sim::network::Transport;
use netsplit_sim::node::Action;
use netsplit_sim::scene::{Group, Scene, SceneContext};
use netsplit_sim::small::Set;
use netsplit_sim::telemetry::{self, EndpointNames, Measured, Measurement};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, KeyLocation, NodeView, StoredData, Text};
use netsplit_sim::{Cluster, NodeId, Simulation, text};

use super::exporter::Exporter;
use super::journal::MAX_TARGETS;
use super::metrics::Metrics;
use super::process::Process;
use super::{Config, add_servers, view};

/// Limits the number of measurements that wait for the overlay.
const EVENTS_PER_BATCH: u64 = 4_096;

struct Monitored {
    system: Box<dyn Simulation>,
    algorithm: &'static Algorithm,
    overlay: Composite<Process>,
    /// The schedule entries that had no effect on the overlay.
    no_op_entries: Set<u32>,
    /// Whether the system is an orchestrator. Only its containers count requests, not the proxies in front of them.
    runs_containers: bool,
    /// The overlay's observations that have not been drained, or `None` if nobody is listening.
    observations: Option<Vec<NestedObservation>>,
}

/// Adds Prometheus and Alertmanager to a simulation that has not started. They get the next two node indices.
pub fn attach(
    mut system: Box<dyn Simulation>,
    algorithm: &'static Algorithm,
    setup: &Setup,
    config: Config,
) -> Box<dyn Simulation> {
    telemetry::enable(system.as_mut());
    let core = system.core();
    // In a design, the servers behind a client library, such as Kafka's brokers, count no requests. They must not
    // report a rate of zero.
    let metrics = if system.members().is_empty() { Metrics::new } else { Metrics::lazy };
    let exporter = Process::Exporter(Exporter::new(metrics(&config.buckets)));
    let stand_in =
        |meta: &NodeMeta| (NodeMeta { keepalive_timeouts: Vec::new(), ..meta.clone() }, exporter.clone());
    let mut nodes = core.meta.iter().map(stand_in).collect();
    let journal = add_servers(&mut nodes, setup, config, algorithm.roles.len() as u8);
    let mut network = setup.network.clone();
    for profile in &mut network.profiles {
        // Scrapes use TCP, and the latencies of the system's own kinds of message do not apply to them.
        profile.transport = Transport::Stream;
        profile.latency_overrides.clear();
    }
    let mut overlay = Composite::new(Cluster::new(setup.seed, network, nodes), Vec::new(), journal);
    overlay.record_details(true);
    let node_ids = (0..core.nodes.len() as u32).map(NodeId);
    node_ids.clone().for_each(|node| overlay.set_restart_time(node, core.restart_time(node)));
    let mut monitored = Monitored {
        system,
        algorithm,
        overlay,
        no_op_entries: Set::new(),
        runs_containers: false,
        observations: None,
    };
    node_ids.for_each(|node| monitored.discover_server(node));
    Box::new(monitored)
}

/// Returns the number of events that the system ran before `time`, which must lie within its latest batch.
fn events_before(system: &Core, time: Nanos) -> u64 {
    let later = system.trace.iter().rev().take_while(|record| record.time >= time);
    later.last().map_or(system.events, |first| first.event - 1)
}

impl Monitored {
    fn is_present_server(&self, node: NodeId) -> bool {
        let core = self.overlay.core();
        let role = self.algorithm.roles.get(usize::from(core.meta[node.index()].role));
        role.is_some_and(|role| !role.client) && !core.nodes[node.index()].absent
    }

    /// Puts Prometheus and Alertmanager on the largest side of a partition that lists every server but them.
    /// They would otherwise be cut off from all of their targets.
    fn choose_side(&self, groups: &mut [Vec<Selector>]) {
        let (journal, core) = (self.overlay.journal(), self.overlay.core());
        let listed = core.selected(&groups.concat());
        if groups.len() < 2
            || (0..journal.server.0)
                .map(NodeId)
                .any(|node| self.is_present_server(node) && !listed.contains(&node))
        {
            return;
        }
        let rank = |group: &&mut Vec<Selector>| {
            let nodes = core.selected(group);
            (
                nodes.contains(&journal.server),
                nodes.iter().filter(|node| self.is_present_server(**node)).count(),
            )
        };
        if let Some(side) = groups.iter_mut().max_by_key(rank) {
            let unlisted =
                [journal.server, journal.alertmanager()].into_iter().filter(|node| !listed.contains(node));
            side.extend(unlisted.map(Selector::Node));
        }
    }

    fn discover_server(&mut self, node: NodeId) {
        if self.is_present_server(node) {
            self.discover(node);
        }
    }

    /// Makes a node a target. Its job is its part of a design, or else its role.
    fn discover(&mut self, node: NodeId) {
        let NodeMeta { name, role, .. } = &self.system.core().meta[node.index()];
        let targets = &self.overlay.journal().targets;
        if targets.len() < MAX_TARGETS && !targets.contains_key(name) {
            let role = self.algorithm.roles.get(usize::from(*role)).map_or("", |role| role.id);
            let job = name.split_once('.').map_or(role, |(part, _)| part);
            self.overlay.run_handler(node, |_, journal, _| journal.discover(node, None, job, name));
            self.publish_targets();
        }
    }

    /// A node that restarts announces its containers again, except for those that were deleted in the meantime.
    /// A container that is named after its job is a static target, which stays even if it never starts again.
    fn forget_containers(&mut self, node: NodeId) {
        if self.overlay.core().nodes[node.index()].incarnation > 0 {
            self.overlay.run_handler(node, |_, journal, _| {
                Rc::make_mut(&mut journal.targets).retain(|instance, target| {
                    target.node != node || target.endpoint.is_none() || target.labels.get("job") == instance
                });
            });
            self.publish_targets();
        }
    }

    fn publish_targets(&mut self) {
        let (journal, core) = (self.overlay.journal(), self.overlay.core());
        let (now, running) = (core.now, journal.count_running(self.overlay.nodes(), core));
        self.overlay.run_handler(journal.server, |process, journal, _| {
            journal.record_running(now, running);
            if let Process::Server(server) = process {
                server.targets.clone_from(&journal.targets);
            }
        });
    }

    fn advance_overlay(&mut self, until: Nanos) {
        let mut observations = Vec::new();
        while self.overlay.run(until, 1) == Stop::Events {
            self.overlay.drain(&mut observations);
            for observation in observations.drain(..) {
                match observation.kind {
                    ObservationKind::Started => {
                        self.forget_containers(observation.node);
                        self.discover_server(observation.node);
                    }
                    ObservationKind::NoEffect(index) => drop(self.no_op_entries.add(index)),
                    _ => {}
                }
                if let Some(kept) = &mut self.observations {
                    let instance = self.system.members().len() as u32 + 1;
                    let after = events_before(self.system.core(), observation.time);
                    kept.push(NestedObservation::new(instance, after, observation));
                }
            }
        }
    }

    fn apply(&mut self, Measurement { time, node, measured, .. }: Measurement) {
        self.advance_overlay(time);
        self.runs_containers |= matches!(measured, Measured::Exposed { .. }) && self.members().is_empty();
        if self.runs_containers && matches!(measured, Measured::Exchange { .. }) {
            return;
        }
        // A client whose library answers its requests is a target too.
        if matches!(measured, Measured::Exchange { caller, .. } if caller == node) {
            self.discover(node);
        }
        let changes_targets = matches!(measured, Measured::Exposed { .. } | Measured::Unexposed { .. });
        self.overlay.run_handler(node, |process, journal, ctx| {
            let Process::Exporter(exporter) = process else { return };
            match measured {
                Measured::Exchange { caller, exchange } => {
                    exporter.count_exchange(caller, exchange, ctx.elapsed())
                }
                Measured::Response { endpoint, status, duration: latency } => {
                    exporter.count(endpoint, status, Some(latency))
                }
                Measured::Exposed { endpoint, names } => {
                    let EndpointNames { job, instance } = *names;
                    exporter.start_endpoint(Some(endpoint), ctx.clock());
                    journal.discover(node, Some(endpoint), &job, &instance);
                }
                Measured::Unexposed { endpoint, is_deleted } => {
                    exporter.endpoints.remove(&Some(endpoint));
                    if is_deleted {
                        Rc::make_mut(&mut journal.targets)
                            .retain(|_, target| (target.node, target.endpoint) != (node, Some(endpoint)));
                    }
                }
                Measured::Exited(restart_after) => ctx.exit(restart_after),
            }
        });
        if changes_targets {
            self.publish_targets();
        }
    }
}

impl Simulation for Monitored {
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop {
        let mut remaining = max_events;
        loop {
            let batch = remaining.min(EVENTS_PER_BATCH);
            remaining -= batch;
            let stop = self.system.run(until, batch);
            telemetry::take(self.system.as_mut()).into_iter().for_each(|measurement| self.apply(measurement));
            self.advance_overlay(self.system.now());
            if stop != Stop::Events || remaining == 0 {
                return stop;
            }
        }
    }

    fn schedule_fault(&mut self, fault: Fault) -> usize {
        let mut extended = fault.clone();
        if let FaultKind::Partition(groups) = &mut extended.kind {
            self.choose_side(groups);
        }
        self.overlay.schedule_fault(extended);
        self.system.schedule_fault(fault)
    }

    fn schedule_action(&mut self, at: Nanos, mut action: Action) -> usize {
        self.overlay.schedule_action(at, action.clone());
        // The two servers are already running, and the system could not look them up.
        if action.node >= Some(self.overlay.journal().server) {
            action.id.clear();
        }
        self.system.schedule_action(at, action)
    }

    fn end_fault(&mut self, index: usize, at: Nanos) {
        self.overlay.end_fault(index, at);
        self.system.end_fault(index, at);
    }

    /// A fault that hits only the overlay is not reported as having no effect. Only the system can have twins.
    fn drain(&mut self, into: &mut Vec<Observation>) {
        self.observations.iter_mut().for_each(Vec::clear);
        self.system.drain(into);
        let hit_overlay = |index: u32| {
            matches!(self.core().entries.get(index as usize), Some(Entry::Fault(fault)) if fault.kind != FaultKind::Byzantine)
                && !self.no_op_entries.contains(&index)
        };
        into.retain(
            |observation| !matches!(observation.kind, ObservationKind::NoEffect(index) if hit_overlay(index)),
        );
    }

    fn drain_nested(&mut self, into: &mut Vec<NestedObservation>) {
        self.system.drain_nested(into);
        self.observations.iter_mut().for_each(|observations| into.append(observations));
    }

    fn next_nested_time(&mut self) -> Option<Nanos> {
        self.system.next_nested_time().into_iter().chain(self.overlay.next_event_time()).min()
    }

    fn observe(&self, node: NodeId, detail: Detail) -> NodeView {
        if node < self.overlay.journal().server {
            self.system.observe(node, detail)
        } else {
            self.overlay.observe(node, detail)
        }
    }

    fn scene(&self, context: &SceneContext<'_>) -> Scene {
        let mut scene = self.system.scene(context);
        let labels = view::server_labels(&self.overlay);
        // A map of machines has its own place for other servers.
        if scene.machines.is_empty() {
            let group = Group::boxed("monitoring", text!("dashboard-monitoring"));
            let group = group.nodes(labels.iter().map(|label| label.node));
            match scene.columns.as_mut_slice() {
                // A column with a single node has room below it, which saves width.
                [_, .., last] if last.label.is_empty() && last.all_nodes().len() == 1 => {
                    last.groups.push(group)
                }
                _ => scene.columns.push(group),
            }
        }
        scene.labels.extend(labels);
        scene
    }

    fn fork(&self) -> Box<dyn Simulation> {
        Box::new(Self {
            system: self.system.fork(),
            algorithm: self.algorithm,
            overlay: self.overlay.clone(),
            no_op_entries: self.no_op_entries.clone(),
            runs_containers: self.runs_containers,
            observations: self.observations.as_ref().map(|_| Vec::new()),
        })
    }

    fn footprint(&self) -> usize {
        self.system.footprint() + self.overlay.footprint()
    }

    fn overlay(&self) -> Option<&dyn Simulation> {
        Some(&self.overlay)
    }

    fn core(&self) -> &Core {
        self.system.core()
    }
    fn trace_hash(&self) -> u128 {
        self.system.trace_hash()
    }
    fn record_details(&mut self, listening: bool) {
        self.observations = listening.then(|| self.observations.take().unwrap_or_default());
        self.system.record_details(listening);
    }
    fn disable_tracing(&mut self, replayed: &[usize]) {
        self.system.disable_tracing(replayed);
    }
    fn watch_invariants(&mut self, watching: bool) {
        self.system.watch_invariants(watching);
    }
    fn skipped_check(&self, invariant: &str) -> Option<Text> {
        self.system.skipped_check(invariant)
    }
    fn discarded_writes(&self) -> Option<u64> {
        self.system.discarded_writes()
    }
    fn overview(&self) -> ClusterView {
        self.system.overview()
    }
    fn data(&self) -> StoredData {
        self.system.data()
    }
    fn data_covers_disks(&self) -> bool {
        self.system.data_covers_disks()
    }
    fn key_owner(&self, key: u64) -> Option<u32> {
        self.system.key_owner(key)
    }
    fn locate_key(&self, key: &str) -> Option<KeyLocation> {
        self.system.locate_key(key)
    }
    fn members(&self) -> &[Member] {
        self.system.members()
    }
    fn as_cluster(&self) -> Option<&dyn Any> {
        self.system.as_cluster()
    }
    fn as_composite(&self) -> Option<&dyn Any> {
        self.system.as_composite()
    }
}
