//! The simulation of a run: a cluster, and the journal that outlives its nodes.

use std::any::Any;
use std::sync::Arc;

use netsplit_parts::record::{Algorithm, Setup};
use netsplit_sim::cluster::Stop;
use netsplit_sim::core::{Core, InFlight};
use netsplit_sim::fault::Fault;
use netsplit_sim::history::Observation;
use netsplit_sim::node::Action;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, Item, KeyLocation, NodeView, StoredData};
use netsplit_sim::{Cluster, Ctx, NodeId, Simulation};

use crate::backlog::Backlog;
use crate::directory::Directory;
use crate::journal::Journal;
use crate::kinds::Kinds;
use crate::member::Member;
use crate::message::Packet;
use crate::records::{BroadcastConfig, CLIENT_ROLE, Measured, SERVER_ROLE, SERVICE_ROLE};
use crate::scene::{self, Observer};
use crate::server::{Server, Source};
use crate::services::Service;
use crate::workload::Workload;
use crate::{client, network};

/// Servers that run a program, with the services and the clients of a workload.
#[derive(Clone)]
pub struct Testbed {
    cluster: Cluster<Member>,
    directory: Arc<Directory>,
    journal: Journal,
    backlog: Backlog,
    observer: Observer,
}

impl Testbed {
    /// Creates a run at time 0. No program has started yet.
    pub fn new(setup: &Setup, workload: Workload, source: Source) -> Self {
        let topology = BroadcastConfig::of(&setup.settings).topology;
        let kinds = Kinds::new(workload, &source.message_types());
        let directory =
            Arc::new(Directory::new(workload, topology, setup.nodes, setup.workload.clients, kinds));
        let server = Member::Server(Box::new(Server::new(directory.clone(), source)));
        let servers = std::iter::repeat_n((SERVER_ROLE, server), setup.nodes as usize);
        let services = (0..Service::ALL_NAMES.len())
            .map(|index| (SERVICE_ROLE, Member::Service(Service::new(index, directory.clone()))));
        let clients = client::clients(setup, &directory).into_iter();
        let clients = clients.map(|client| (CLIENT_ROLE, Member::Client(Box::new(client))));
        let members = directory.nodes().zip(servers.chain(services).chain(clients));
        let members =
            members.map(|(node, (role, member))| (setup.meta(directory.name(node).to_owned(), role), member));
        let network = network::with_reliable_links(setup.network.clone(), &directory);
        let mut cluster = Cluster::new(setup.seed, network, members.collect());
        cluster.watch_invariants(true);
        Self {
            cluster,
            observer: Observer::new(&directory),
            directory,
            journal: Journal::default(),
            backlog: Backlog::default(),
        }
    }

    /// Returns the simulation as a testbed, if it is one.
    pub fn of(simulation: &dyn Simulation) -> Option<&Self> {
        simulation.as_cluster()?.downcast_ref()
    }

    /// Returns the workload's record, with this run's kinds of message.
    pub fn record(&self) -> &'static Algorithm {
        self.directory.kinds().record
    }

    /// Returns the nodes. A server that is down has lost its state.
    pub fn members(&self) -> &[Member] {
        self.cluster.nodes()
    }

    /// Returns the names and roles of the nodes.
    pub fn directory(&self) -> &Directory {
        &self.directory
    }

    /// Returns the console, the crashes and the message counts so far.
    pub fn journal(&self) -> &Journal {
        &self.journal
    }

    /// Returns the contents of a message in flight.
    pub fn packet(&self, in_flight: &InFlight) -> Option<&Packet> {
        self.cluster.message(in_flight)
    }

    /// Returns the faults to schedule in place of `fault`, which spare the clients and the services.
    pub fn confine(&self, fault: Fault) -> Vec<Fault> {
        network::confine(fault, &self.directory, self.core())
    }

    /// See [`Cluster::next_event_time`].
    pub fn next_event_time(&mut self) -> Option<Nanos> {
        self.cluster.next_event_time()
    }

    /// See [`Cluster::run_handler`].
    pub(crate) fn run_handler(
        &mut self,
        node: NodeId,
        handler: impl FnOnce(&mut Member, &mut Ctx<'_, Member>),
    ) {
        self.cluster.run_handler(node, handler);
        self.collect_reports();
    }

    /// Looks at every server, because one fault can restart several.
    fn collect_reports(&mut self) {
        let (time, event) = (self.now(), self.events());
        for node in (0..self.directory.server_count).map(NodeId) {
            if let Member::Server(server) = self.cluster.node_mut(node)
                && !server.report.is_empty()
            {
                let mut report = std::mem::take(&mut server.report);
                report.failure =
                    report.failure.map(|failure| failure.with_cause_of_timeout(self.cluster.nodes()));
                if let Some((sender, packet)) = &report.received {
                    self.observer.record_message(*sender, node, packet, &self.directory, self.cluster.core());
                }
                self.backlog.add(report.kinds.len(), report.largest_message);
                self.journal.add(time, event, node, report);
            }
        }
        self.observer.record_completions(self.cluster.nodes(), self.cluster.core());
    }
}

impl Simulation for Testbed {
    fn run(&mut self, until: Nanos, max_events: u64) -> Stop {
        for _ in 0..max_events {
            let stop = self.cluster.run(until, 1);
            self.collect_reports();
            if stop != Stop::Events {
                return stop;
            }
            if self.backlog.overflows(&self.cluster) {
                return Stop::Limit;
            }
        }
        Stop::Events
    }

    fn core(&self) -> &Core {
        self.cluster.core()
    }

    fn trace_hash(&self) -> u128 {
        self.cluster.trace_hash()
    }

    fn schedule_fault(&mut self, fault: Fault) -> usize {
        self.cluster.schedule_fault(network::as_cut(fault))
    }

    fn schedule_action(&mut self, at: Nanos, action: Action) -> usize {
        self.cluster.schedule_action(at, action)
    }

    fn end_fault(&mut self, index: usize, at: Nanos) {
        self.cluster.end_fault(index, at);
    }

    fn set_restart_time(&mut self, node: NodeId, time: Nanos) {
        self.cluster.set_restart_time(node, time);
    }

    fn record_details(&mut self, listening: bool) {
        self.cluster.record_details(listening);
    }

    /// The watch stays on, because no result is valid if a program has failed.
    fn watch_invariants(&mut self, _watching: bool) {}

    fn drain(&mut self, into: &mut Vec<Observation>) {
        self.cluster.drain(into);
    }

    fn observe(&self, node: NodeId, detail: Detail) -> NodeView {
        let mut view = self.cluster.observe(node, detail);
        if detail == Detail::Full
            && self.core().has_halted(node)
            && let Some(crash) = self.journal.last_crash(node)
        {
            view.items.insert(0, Item::Line(crash.failure.text(node)));
        }
        view
    }

    fn overview(&self) -> ClusterView {
        let measured = Measured { server_messages: self.journal.server_messages() as f64 };
        ClusterView { values: measured.values(), ..ClusterView::default() }
    }

    fn scene(&self, context: &SceneContext<'_>) -> Scene {
        scene::build(self, &self.observer, context)
    }

    fn data(&self) -> StoredData {
        StoredData::default()
    }

    fn key_owner(&self, _key: u64) -> Option<u32> {
        None
    }

    fn locate_key(&self, _key: &str) -> Option<KeyLocation> {
        None
    }

    fn fork(&self) -> Box<dyn Simulation> {
        Box::new(self.clone())
    }

    fn footprint(&self) -> usize {
        self.cluster.footprint()
            + self.journal.heap_bytes()
            + self.backlog.heap_bytes()
            + self.observer.heap_bytes()
    }

    fn as_cluster(&self) -> Option<&dyn Any> {
        Some(self)
    }
}
