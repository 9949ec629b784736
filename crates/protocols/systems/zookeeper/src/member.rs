//! The node types other than workload clients.

use netsplit_sim::node::{Action, NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData};

use super::contender::Contender;
use super::disk::Disk;
use super::message::Zk;
use super::server::{Server, Timer, ZkCtx};
use super::watch::Watch;
use super::{scene, view};
use netsplit_parts::client::Client;
use netsplit_parts::declare::Role;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::roles;

roles! {
    /// A server or a lock contender.
    pub enum Member(message: Envelope<Zk>, timer: Timer, disk: Disk, watch: Watch) {
        /// A server of the ensemble.
        server: Server(Server) boxed,
        /// A client with a session.
        contender: Contender(Contender),
    }
}

impl Role<Member> for Contender {
    fn start(&mut self, _: &Disk, ctx: &mut ZkCtx<'_>) {
        self.start(ctx);
        self.record_lock_state(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Zk>, ctx: &mut ZkCtx<'_>) {
        if let Envelope::Server(Zk::Session(message)) = message {
            self.receive(from, message, ctx);
            self.record_lock_state(ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut ZkCtx<'_>) {
        self.timer(timer, ctx);
        self.record_lock_state(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut ZkCtx<'_>) {
        self.connection_lost(peer, ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut ZkCtx<'_>) -> bool {
        if action.id != "close_session" {
            return false;
        }
        let closed = self.close(ctx);
        self.record_lock_state(ctx);
        closed
    }

    fn digest(&self) -> u64 {
        self.digest()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::contender(self, status, detail)
    }
}

impl Overview for Member {
    fn overview(members: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(members, up)
    }

    fn scene(members: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(members, clients, context)
    }

    fn data(members: &[(usize, &Self)], up: &[bool]) -> StoredData {
        view::data(members, up)
    }
}
