//! From whom a broker reads (`rabbit_reader`). A connection that has published is not read from while some broker has no room, or while
//! too many of its messages are on their way: those to a quorum queue until they are confirmed, those to a classic queue until it has
//! taken them (`credit`). Whatever else comes by that connection waits as well, acknowledgements included. One that only consumes is
//! always read from.

use std::collections::VecDeque;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::{Map, Set};

use super::line::Origin;
use super::message::{Rabbit, Talk};
use super::room::Full;
use super::{Broker, MAIN, Member};
use netsplit_parts::client::ClientMessage;
use netsplit_parts::host::Envelope;

/// So many messages of a publisher to a quorum queue wait for their confirms at most (`quorum_commands_soft_limit`).
const UNCONFIRMED: usize = 32;

/// What a broker knows of its connections.
#[derive(Clone, Debug, Default)]
pub struct Gate {
    /// Nodes that have published since all brokers had room.
    publishing: Set<u32>,
    /// What has come and is not read yet.
    unread: VecDeque<(NodeId, Envelope<Rabbit>)>,
    /// Brokers that have too little room, and where.
    pub full: Map<u32, Full>,
}

impl Gate {
    /// How many messages are not read.
    #[must_use]
    pub fn unread(&self) -> usize {
        self.unread.len()
    }

    /// Nodes of which something is not read.
    #[must_use]
    pub fn shut(&self) -> Set<u32> {
        self.unread.iter().map(|(from, _)| (from.0, ())).collect()
    }

    /// Whether a node has sent something that has not been read.
    pub(super) fn blocks(&self, node: NodeId) -> bool {
        self.unread.iter().any(|(from, _)| *from == node)
    }

    /// All brokers have room again.
    pub(super) fn reopen(&mut self) {
        self.publishing.clear();
    }
}

fn publishes(message: &Envelope<Rabbit>) -> bool {
    matches!(
        message,
        Envelope::Client(ClientMessage::Request(_)) | Envelope::Server(Rabbit::Talk(Talk::Publish(true)))
    )
}

impl Broker {
    fn is_shut(&self, from: NodeId) -> bool {
        let own = |origin: &Origin| matches!(origin, Origin::Client(request) if request.client == from);
        let ahead = || {
            if self.is_classic() {
                self.credit.is_spent(from)
            } else {
                self.lines[MAIN as usize].waiting_for(own) >= UNCONFIRMED
            }
        };
        self.gate.publishing.contains(&from.0) && (!self.gate.full.is_empty() || ahead())
    }

    /// Something comes by a connection: it is read at once, or when its turn comes.
    pub(super) fn hear(&mut self, from: NodeId, message: Envelope<Rabbit>, ctx: &mut Ctx<'_, Member>) {
        if publishes(&message) {
            self.gate.publishing.add(from.0);
        }
        if self.gate.blocks(from) || self.is_shut(from) {
            self.gate.unread.push_back((from, message));
        } else {
            self.read(from, message, ctx);
        }
    }

    /// Reads what may be read by now.
    pub(super) fn read_on(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.gate.unread.is_empty() || !self.gate.full.is_empty() {
            return;
        }
        let (mut at, mut shut) = (0, Set::new());
        while let Some((from, message)) = self.gate.unread.get(at) {
            let from = *from;
            if publishes(message) {
                self.gate.publishing.add(from.0);
            }
            if shut.contains(&from.0) || self.is_shut(from) {
                shut.add(from.0);
                at += 1;
            } else if let Some((from, message)) = self.gate.unread.remove(at) {
                self.read(from, message, ctx);
            }
        }
    }

    /// A connection is gone, with all that was not read.
    pub(super) fn hung_up(&mut self, peer: NodeId) {
        self.gate.publishing.remove(&peer.0);
        self.credit.forget(peer);
        self.gate.unread.retain(|(from, _)| *from != peer);
    }
}
