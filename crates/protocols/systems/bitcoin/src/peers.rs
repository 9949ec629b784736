//! Connections to peers: the handshake, and reconnecting after a failure.

use netsplit_sim::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use crate::block::Block;
use crate::message::Message;
use crate::node::{Context, FullNode, Timer};
use crate::params::MINUTE;

/// Bitcoin Core's `-timeout`.
pub(crate) const CONNECT_TIMEOUT: Nanos = 5 * SECOND;
/// The interval at which Bitcoin Core retries a peer from `-addnode`.
const REDIAL_INTERVAL: Nanos = MINUTE;

/// A node's record of one of its peers.
#[derive(Clone, Debug)]
pub(crate) struct Peer {
    pub id: NodeId,
    pub is_connected: bool,
    /// The latest block that the peer has announced.
    pub best: Option<Block>,
    /// Whether that block may still have to be downloaded.
    pub needs_download: bool,
    /// The time of a `getheaders` that the peer has not answered yet.
    pub asked_at: Option<Nanos>,
}

impl Peer {
    pub(crate) fn new(id: NodeId) -> Self {
        Self { id, is_connected: false, best: None, needs_download: false, asked_at: None }
    }

    pub(crate) fn has(&self, block: &Block) -> bool {
        self.best.as_ref().is_some_and(|best| best.contains(block))
    }
}

impl FullNode {
    /// Returns the state of the peer that has sent a message.
    pub(crate) fn peer(&mut self, id: NodeId) -> &mut Peer {
        let index = self.peers.partition_point(|peer| peer.id < id);
        &mut self.peers[index]
    }

    /// Iterates over the peers to which the node relays what it learns.
    pub(crate) fn relay_peers(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(|peer| peer.is_connected && !self.is_eclipsing(peer.id))
    }

    /// Tries to open each missing connection, and to do so again later.
    pub(crate) fn dial(&mut self, ctx: &mut Context<'_>) {
        for peer in self.peers.iter().filter(|peer| !peer.is_connected) {
            ctx.send_within(peer.id, Message::Version { is_reply: false }, CONNECT_TIMEOUT);
        }
        self.schedule_redial(ctx);
    }

    fn schedule_redial(&mut self, ctx: &mut Context<'_>) {
        if !self.is_redial_due && self.peers.iter().any(|peer| !peer.is_connected) {
            self.is_redial_due = true;
            ctx.set_timer(REDIAL_INTERVAL, Timer::Redial);
        }
    }

    pub(crate) fn on_version(&mut self, from: NodeId, is_reply: bool, ctx: &mut Context<'_>) {
        if !is_reply {
            // The peer may have restarted without this node noticing.
            self.forget(from, ctx);
            ctx.send(from, Message::Version { is_reply: true });
        }
        ctx.send(from, Message::VersionAck);
    }

    pub(crate) fn on_connected(&mut self, from: NodeId, ctx: &mut Context<'_>) {
        if !self.peer(from).is_connected {
            self.peer(from).is_connected = true;
            ctx.note(|| Text::new("bitcoin-connected").with("peer", from));
        }
        self.request_headers(from, &self.announced.clone(), ctx);
        self.resend_purchase(from, ctx);
    }

    pub(crate) fn disconnect(&mut self, id: NodeId, ctx: &mut Context<'_>) {
        if self.peer(id).is_connected {
            self.peer(id).is_connected = false;
            ctx.note(|| Text::new("bitcoin-disconnected").with("peer", id));
        }
        self.forget(id, ctx);
        self.schedule_redial(ctx);
    }

    /// Discards what the node has learned on its connection to a peer, and what it has requested there.
    fn forget(&mut self, id: NodeId, ctx: &mut Context<'_>) {
        let peer = self.peer(id);
        *peer = Peer { is_connected: peer.is_connected, ..Peer::new(id) };
        if self.download.as_ref().is_some_and(|download| download.peer == id) {
            self.end_download(ctx);
        }
    }
}
