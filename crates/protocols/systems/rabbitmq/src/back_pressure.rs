//! Back-pressure on publishing connections (`rabbit_reader`).
//!
//! A broker stops reading from a connection that has published while any broker has a resource alarm, or
//! while too many of the connection's messages are in flight. A message is in flight until a quorum queue
//! confirms it or a classic queue accepts it (`credit`). Everything else on a blocked connection waits too,
//! including acknowledgments. A connection that only consumes is never blocked.

use std::collections::VecDeque;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{Map, Set};

use super::alarm::Alarms;
use super::fifo_client::Origin;
use super::message::{BrokerMessage, Rabbit};
use super::{Broker, MAIN, Member};
use netsplit_parts::client::ClientMessage;
use netsplit_parts::host::Envelope;

/// The maximum number of unconfirmed messages per publisher to a quorum queue (`quorum_commands_soft_limit`).
const MAX_UNCONFIRMED: usize = 32;

/// A broker's blocked connections, and the alarms that it knows of.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gate {
    /// The nodes that have published since the last alarm cleared.
    publishing_nodes: Set<u32>,
    /// Messages that arrived on blocked connections, in order.
    unread: VecDeque<(NodeId, Envelope<Rabbit>)>,
    /// The active alarms, by broker.
    pub alarms: Map<u32, Alarms>,
}

impl Gate {
    /// The number of messages waiting on blocked connections.
    pub(crate) fn unread(&self) -> usize {
        self.unread.len()
    }

    /// The nodes whose blocked connections have messages waiting.
    pub(crate) fn blocked_nodes(&self) -> Set<u32> {
        self.unread.iter().map(|(from, _)| (from.0, ())).collect()
    }

    /// Whether a node has sent something that has not been read.
    pub(super) fn blocks(&self, node: NodeId) -> bool {
        self.unread.iter().any(|(from, _)| *from == node)
    }

    /// Resets which connections count as publishing, after the last alarm has cleared.
    pub(super) fn reset_publishers(&mut self) {
        self.publishing_nodes.clear();
    }
}

fn is_publish(message: &Envelope<Rabbit>) -> bool {
    matches!(
        message,
        Envelope::Client(ClientMessage::Request(_))
            | Envelope::Server(Rabbit::Broker(BrokerMessage::Publish(true)))
    )
}

impl Broker {
    fn must_block(&self, from: NodeId) -> bool {
        let is_from_client =
            |origin: &Origin| matches!(origin, Origin::Publisher(request) if request.client == from);
        let has_too_many_in_flight = || {
            if self.is_classic() {
                self.credit.is_spent(from)
            } else {
                self.fifo_clients[MAIN as usize].count_pending(is_from_client) >= MAX_UNCONFIRMED
            }
        };
        self.gate.publishing_nodes.contains(&from.0)
            && (!self.gate.alarms.is_empty() || has_too_many_in_flight())
    }

    /// Reads a message from a client connection, or buffers it if the connection is blocked.
    pub(super) fn receive_from_client(
        &mut self,
        from: NodeId,
        message: Envelope<Rabbit>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if is_publish(&message) {
            self.gate.publishing_nodes.add(from.0);
        }
        if self.gate.blocks(from) || self.must_block(from) {
            self.gate.unread.push_back((from, message));
        } else {
            self.dispatch(from, message, ctx);
        }
    }

    /// Reads the buffered messages of connections that are no longer blocked.
    pub(super) fn read_unblocked(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.gate.unread.is_empty() || !self.gate.alarms.is_empty() {
            return;
        }
        let (mut index, mut blocked) = (0, Set::new());
        while let Some((from, message)) = self.gate.unread.get(index) {
            let from = *from;
            if is_publish(message) {
                self.gate.publishing_nodes.add(from.0);
            }
            if blocked.contains(&from.0) || self.must_block(from) {
                blocked.add(from.0);
                index += 1;
            } else if let Some((from, message)) = self.gate.unread.remove(index) {
                self.dispatch(from, message, ctx);
            }
        }
    }

    /// Discards the state and the unread messages of a closed connection.
    pub(super) fn forget_connection(&mut self, peer: NodeId) {
        self.gate.publishing_nodes.remove(&peer.0);
        self.credit.forget(peer);
        self.gate.unread.retain(|(from, _)| *from != peer);
    }
}
