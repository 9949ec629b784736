//! The node roles and their timers.

use super::lock::Lock;
use super::message::{Disk, Lease, RequestId, Token};
use super::store::Store;
use super::watch::Watch;
use super::worker::Worker;
use super::{scene, view};
use netsplit_parts::client::Client;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::paxos::Timer as LogTimer;
use netsplit_parts::roles;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::ClusterView;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A timer of a lock server's log.
    Paxos(LogTimer),
    /// Lock server: the lease with this token and renewal count has expired.
    Expire(Token, u64),
    /// Worker: time to acquire or renew the lease.
    Poll,
    /// Worker: its lease may have expired.
    LeaseExpiry,
    /// Worker: the write with this request id is ready to send.
    Write(RequestId),
}

roles! {
    pub enum Node(message: Envelope<Lease>, timer: Timer, disk: Disk, watch: Watch) {
        /// Serves clients while it holds the lease.
        worker: Worker(Worker),
        /// A server of the lock service.
        lock: Lock(Lock) boxed,
        /// Keeps the document.
        store: Store(Store),
    }
}

impl Overview for Node {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(nodes, up)
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::scene(nodes, clients, context)
    }
}
