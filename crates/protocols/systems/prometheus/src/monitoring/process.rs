//! The node type, which dispatches each event to its kind of process.

use std::convert::Infallible;
use std::rc::Rc;

use netsplit_parts::client::{Client, ClientCtx, ClientMessage, ClientTimer, Request};
use netsplit_parts::host::Envelope;
use netsplit_parts::messages;
use netsplit_sim::composite::{Composite, Host, Input};
use netsplit_sim::core::Core;
use netsplit_sim::node::{Action, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};
use netsplit_sim::watch::Violation;
use netsplit_sim::{Ctx, Node, NodeId, digest};

use super::alertmanager::{Alert, Alertmanager};
use super::exporter::Exporter;
use super::journal::Journal;
use super::metrics::Metrics;
use super::server::{Disk, Server};
use super::{Monitor, view};
use crate::app::App;

messages! {
    pub(crate) enum Wire {
        /// `GET /metrics`, for the node itself or for one of its containers.
        Scrape { number: u64, endpoint: Option<u64> }: Gossip Diamond,
        /// The response, or `None` if nothing listens on the container's port.
        Metrics { number: u64, page: Option<Rc<Metrics>> }: Data Square,
        /// Firing and resolved alerts, for Alertmanager.
        Alerts(Rc<[Alert]>): VoteRequest Triangle,
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Timer {
    Client(ClientTimer),
    Served {
        request: Request,
        arrived: Nanos,
    },
    Scrape,
    /// The scrapes up to this number time out.
    ScrapeTimeout(u64),
    /// The rule group with this index is due for an evaluation.
    Evaluate(u32),
    /// The alerts that have the name of the rule with this index are due for a notification.
    Flush(u32),
}

#[derive(Clone)]
pub(crate) enum Process {
    App(App),
    Client(Box<Client>),
    Exporter(Exporter),
    Server(Box<Server>),
    Alertmanager(Alertmanager),
}

/// The scope of clients' random draws in every system, so that compared runs get the same traffic.
const CLIENT_SCOPE: u64 = 1;

fn as_client<R>(ctx: &mut Ctx<'_, Process>, run: impl FnOnce(&mut ClientCtx<'_>) -> R) -> R {
    ctx.scoped(CLIENT_SCOPE, &Envelope::Client, &Timer::Client, &|write: Infallible| match write {}, run)
}

impl Process {
    fn metrics_page(&mut self, endpoint: Option<u64>) -> Option<Metrics> {
        match self {
            Self::App(app) => {
                app.metrics.p99 = app.p99();
                Some(app.metrics.clone())
            }
            Self::Exporter(exporter) => exporter.endpoints.get(&endpoint).cloned(),
            _ => None,
        }
    }
}

impl Node for Process {
    type Message = Envelope<Wire>;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = ();

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        match self {
            Self::App(app) => app.metrics.started_at = ctx.clock(),
            Self::Client(client) => as_client(ctx, |ctx| client.start(ctx)),
            Self::Exporter(exporter) => exporter.start_endpoint(None, ctx.clock()),
            Self::Server(server) => server.start(ctx),
            Self::Alertmanager(manager) => manager.start(),
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        let Self::Server(server) = self else { return false };
        server.store.clone_from(&disk.0);
        true
    }

    fn receive(&mut self, from: NodeId, message: Self::Message, ctx: &mut Ctx<'_, Self>) {
        match (self, message) {
            (Self::App(app), Envelope::Client(ClientMessage::Request(request))) => app.accept(request, ctx),
            (Self::Client(client), Envelope::Client(reply)) => {
                as_client(ctx, |ctx| client.receive(from, reply, ctx))
            }
            (target, Envelope::Server(Wire::Scrape { number, endpoint })) => {
                let page = target.metrics_page(endpoint).map(Rc::new);
                ctx.send(from, Envelope::Server(Wire::Metrics { number, page }));
            }
            (Self::Server(server), Envelope::Server(Wire::Metrics { number, page })) => {
                server.finish_scrape(number, page.as_deref(), ctx);
            }
            (Self::Alertmanager(manager), Envelope::Server(Wire::Alerts(alerts))) => {
                manager.receive(&alerts, ctx)
            }
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        match (self, timer) {
            (Self::App(app), Timer::Served { request, arrived }) => app.respond(request, arrived, ctx),
            (Self::Client(client), Timer::Client(timer)) => as_client(ctx, |ctx| client.timer(timer, ctx)),
            (Self::Server(server), Timer::Scrape) => server.scrape(ctx),
            (Self::Server(server), Timer::ScrapeTimeout(last)) => {
                server.fail_scrapes(&|number, _| number <= last, ctx)
            }
            (Self::Server(server), Timer::Evaluate(group)) => server.evaluate_group(group, ctx),
            (Self::Alertmanager(manager), Timer::Flush(rule)) => manager.flush(rule, ctx),
            _ => {}
        }
    }

    fn synced(&mut self, _ticket: u64, _ctx: &mut Ctx<'_, Self>) {
        if let Self::Server(server) = self {
            server.awaits_disk = false;
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        match self {
            Self::Client(client) => as_client(ctx, |ctx| client.connection_lost(peer, ctx)),
            Self::Server(server) => server.fail_scrapes(&|_, node| node == peer, ctx),
            _ => {}
        }
    }

    fn traffic_changed(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Self::Client(client) = self {
            as_client(ctx, |ctx| client.traffic_changed(ctx));
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        let Self::Client(client) = self else { return false };
        as_client(ctx, |ctx| client.act(action, ctx))
    }

    fn digest(&self) -> u64 {
        match self {
            Self::App(app) => digest::hashed(&app.metrics),
            Self::Client(client) => client.digest(),
            Self::Exporter(exporter) => digest::hashed(&exporter.endpoints),
            Self::Server(server) => digest::hashed(&(server.store.sample_count(), &server.alerts)),
            Self::Alertmanager(manager) => manager.digest(),
        }
    }

    fn heap_bytes(&self) -> usize {
        match self {
            Self::App(app) => app.heap_bytes(),
            Self::Client(client) => size_of::<Client>() + client.heap_bytes(),
            Self::Exporter(exporter) => exporter.heap_bytes(),
            Self::Server(server) => server.heap_bytes(),
            Self::Alertmanager(manager) => 1_024 + 128 * manager.alert_count(),
        }
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::observe(self, status, detail)
    }
}

/// The run is a composite without members, because it needs a journal that survives crashes.
impl Host for Process {
    type Journal = Journal;

    fn input(&mut self, _input: Input, _ctx: &mut Ctx<'_, Self>) {}

    fn record(journal: &mut Journal, nodes: &mut [Self], core: &Core) -> Vec<Violation> {
        journal.record(nodes, core)
    }

    fn skipped_check(journal: &Journal, invariant: &str) -> Option<Text> {
        journal.skipped_checks.contains(invariant).then(|| Text::new("prometheus-check-skipped"))
    }

    fn journal_heap(journal: &Journal) -> usize {
        journal.heap_bytes()
    }

    fn overview_of(composite: &Composite<Self>) -> ClusterView {
        ClusterView { values: view::totals(composite).values(), ..ClusterView::default() }
    }

    fn scene_of(composite: &Composite<Self>, context: &SceneContext<'_>) -> Scene {
        crate::scene::scene(&Monitor::new(composite), context)
    }
}
