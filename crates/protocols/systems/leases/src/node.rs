//! The kinds of node in one system.

use super::lock::Lock;
use super::message::{Disk, Lease, Order, Token};
use super::store::Store;
use super::view;
use super::watch::Watch;
use super::worker::Worker;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::paxos::Timer as LogTimer;
use netsplit_parts::roles;
use netsplit_sim::view::ClusterView;

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// A lock server's log.
    Log(LogTimer),
    /// At a lock server: the lease with this token, prolonged so many times, is over.
    Expire(Token, u64),
    /// At a worker: time to ask for the lease, or for more of it.
    Poll,
    /// At a worker: its lease is over.
    Lease,
    /// At a worker: the write of this order is ready.
    Write(Order),
}

roles! {
    /// A node.
    pub enum Node(message: Envelope<Lease>, timer: Timer, disk: Disk, watch: Watch) {
        /// Works for clients.
        worker: Worker(Worker),
        /// One of the lock service.
        lock: Lock(Lock) boxed,
        /// Keeps the document.
        store: Store(Store),
    }
}

impl Overview for Node {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(nodes, up)
    }
}
