//! A node that takes itself out of service, and stays out until an operator restarts it.

use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::{Remedy, Text};

use super::gossip::Status;
use super::message::{Cassandra, Gossip};
use super::server::{RequestState, Server};
use netsplit_parts::client::Answer;

/// The id of the action that restarts a node.
pub(super) const RESTART: &str = "restart_node";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum HaltReason {
    /// A write failed, and the disk is still full.
    DiskFull,
    /// A write failed, but the disk has room again.
    DiskFreed,
    /// The node may not bootstrap, because this other node was joining or leaving.
    JoinRefused(NodeId),
}

impl Server {
    /// Shuts down gossip and the client transport (`StorageService.stopTransports`).
    pub(super) fn halt(&mut self, reason: HaltReason, ctx: &mut Ctx<'_, Self>) {
        if self.halted.is_some() {
            return;
        }
        ctx.notable(|| match reason {
            HaltReason::JoinRefused(node) => Text::new("cassandra-join-refused").with("node", node),
            HaltReason::DiskFull | HaltReason::DiskFreed => Text::new("cassandra-disk-failure"),
        });
        let live_peers: Vec<u32> =
            self.peers.iter().filter(|(_, peer)| peer.alive).map(|(node, _)| *node).collect();
        for node in live_peers {
            self.send(NodeId(node), Cassandra::Gossip(Gossip::Shutdown), ctx);
        }
        self.halted = Some(reason);
        for (_, in_flight) in std::mem::take(&mut self.in_flight) {
            if !matches!(&in_flight.state, RequestState::Write(write) if write.answered) {
                let failure = if in_flight.request.operation.function.may_write() {
                    Answer::Unknown
                } else {
                    Answer::Refused
                };
                in_flight.request.reply(failure(Cause::Error), ctx);
            }
        }
    }

    /// Tracks whether a restart would find room on the disk.
    pub(super) fn check_disk(&mut self, ctx: &Ctx<'_, Self>) {
        if let Some(reason @ (HaltReason::DiskFull | HaltReason::DiskFreed)) = &mut self.halted {
            *reason = if ctx.disk_is_full() { HaltReason::DiskFull } else { HaltReason::DiskFreed };
        }
    }

    /// An operator restarts the service. The shutdown hook drains the node first.
    pub(super) fn restart(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.advance_marker(ctx);
        self.flush_hints(ctx);
        ctx.exit(0);
    }
}

/// The restart that would bring a halted node back into service, if there is one.
pub(super) fn remedy(nodes: &[(usize, &Server)], up: &[bool]) -> Option<Remedy> {
    let running = || nodes.iter().filter(|(index, _)| up[*index]).map(|(_, node)| *node);
    let is_moving = |node: &Server| {
        node.halted.is_none() && matches!(node.own.status, Status::New | Status::Joining | Status::Leaving)
    };
    running().find_map(|node| {
        let id = match node.halted? {
            HaltReason::DiskFreed => "cassandra-remedy-disk",
            HaltReason::JoinRefused(_) if !running().any(is_moving) => "cassandra-remedy-join",
            HaltReason::DiskFull | HaltReason::JoinRefused(_) => return None,
        };
        Some(Remedy { text: Text::new(id).with("node", node.me), action: RESTART, node: Some(node.me.0) })
    })
}
