//! The node types other than workload clients, and the dispatch of their events.

use netsplit_sim::node::{Action, NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData};

use super::session::Session;
use super::view;
use super::watch::Watch;
use netsplit_parts::client::Client;
use netsplit_parts::declare::Role;
use netsplit_parts::etcd::{Etcd, EtcdCtx, Server, Timer};
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::raft::Disk;
use netsplit_parts::roles;

roles! {
    /// A member, or a watch or lock client.
    pub enum Member(message: Envelope<Etcd>, timer: Timer, disk: Disk, watch: Watch) {
        /// A member of the cluster.
        server: Server(Server) boxed,
        /// A client that watches or holds a lock.
        session: Session(Session) boxed,
    }
}

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut EtcdCtx<'_>) {
        self.start(disk, ctx);
    }

    fn keep_display_state(&mut self, crashed: &Self) {
        self.keep_display_state(crashed);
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

    fn act(&mut self, action: &Action, ctx: &mut EtcdCtx<'_>) -> bool {
        self.act(action, ctx)
    }

    fn demand(&self, _: NodeId, _: &Envelope<Etcd>) -> Nanos {
        self.demand()
    }

    /// The member that the client contacts bears the query time, even if it forwards a write to the leader.
    fn query_time(&self, message: &Envelope<Etcd>) -> Option<Nanos> {
        message.request().map(|request| request.work_draw)
    }

    fn heap_bytes(&self) -> usize {
        self.heap_bytes()
    }

    fn digest(&self) -> u64 {
        self.digest()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, status, detail)
    }
}

impl Role<Member> for Session {
    fn start(&mut self, _: &Disk, ctx: &mut EtcdCtx<'_>) {
        self.start(ctx);
        self.record_lock_state(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Etcd>, ctx: &mut EtcdCtx<'_>) {
        if let Envelope::Server(Etcd::Session(message)) = message {
            self.receive(from, message, ctx);
            self.record_lock_state(ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut EtcdCtx<'_>) {
        if let Timer::Session(timer) = timer {
            self.timer(timer, ctx);
            self.record_lock_state(ctx);
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut EtcdCtx<'_>) {
        self.connection_lost(peer, ctx);
    }

    fn digest(&self) -> u64 {
        self.digest()
    }

    fn heap_bytes(&self) -> usize {
        size_of::<Self>()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::session(self, status, detail)
    }
}

impl Overview for Member {
    fn overview(members: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(members, up)
    }

    fn scene(members: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(members, clients, context)
    }

    fn data(members: &[(usize, &Self)], up: &[bool]) -> StoredData {
        view::data(members, up)
    }
}
