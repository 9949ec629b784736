//! The node roles and the metrics.

use netsplit_parts::client::Client;
use netsplit_parts::declare::{Role, gauge};
use netsplit_parts::etcd::{Etcd, EtcdCtx, Server, Timer};
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::raft::{Disk, views};
use netsplit_parts::{measures, roles};
use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{ClusterView, Detail, LaneBand, NodeView};

use super::database::Database;

roles! {
    /// An etcd member or a database server.
    pub(super) enum Node(message: Envelope<Etcd>, timer: Timer, disk: Disk, watch: ()) {
        member: Member(Server) boxed,
        database: Database(Database),
    }
}

impl Role<Node> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut EtcdCtx<'_>) {
        self.start(disk, ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.recall(disk)
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Etcd>, ctx: &mut EtcdCtx<'_>) {
        self.receive(from, message, ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut EtcdCtx<'_>) {
        self.timer(timer, ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut EtcdCtx<'_>) {
        self.synced(ticket, ctx);
    }

    fn heap_bytes(&self) -> usize {
        self.heap_bytes()
    }

    fn digest(&self) -> u64 {
        self.digest()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        crate::view::server(self, status, detail)
    }
}

measures! {
    /// Cluster-wide metrics.
    pub(super) struct Metrics {
        term: gauge(),
        failovers: gauge(),
        rebuilding: gauge(),
    }
}

impl Overview for Node {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let replicas =
            Vec::from_iter(nodes.iter().filter_map(|(node, it)| Some((*node, &it.member()?.replica))));
        let (mut view, log) = views::cluster_view(&replicas, up);
        let databases = || nodes.iter().filter(|(node, _)| up[*node]).filter_map(|(_, it)| it.database());
        let primaries = databases().filter(|it| it.is_primary());
        view.bands.extend(primaries.map(|it| LaneBand {
            lane: "primaries",
            label: format!("d{}", it.index + 1),
            hue: 0,
        }));
        let failovers = databases().map(Database::failovers).max().unwrap_or(0) as f64;
        let rebuilding = databases().filter(|it| it.is_rebuilding).count() as f64;
        view.values = Metrics { term: log.term, failovers, rebuilding }.values();
        view
    }

    fn scene(nodes: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, context)
    }
}
