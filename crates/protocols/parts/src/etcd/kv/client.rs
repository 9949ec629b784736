//! A client that follows all keys and fails over between members.
//!
//! It talks to one member at a time and requests a progress notification on every tick. A member that is down, cut
//! off or without a leader does not answer, so the client resumes its watch on the next one. If the revision has been
//! compacted, it lists again. Like etcd's own client, it never resends a transaction.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::node::{Context, Message};
use netsplit_sim::time::{Nanos, SECOND};

use super::{KvMessage, Txn};
use crate::etcd::{Etcd, Event, Talk};
use crate::host::Envelope;

/// How long a member may be silent before the client tries the next one.
const SILENCE_LIMIT: Nanos = 3 * SECOND;

/// What a [`KvClient`] reports to its owner.
#[derive(Clone, Debug)]
pub enum KvEvent {
    /// The whole store, which replaces everything reported before.
    Listed {
        /// The store's revision.
        revision: u64,
        /// Each key with its value and mod revision.
        entries: Vec<(u64, u64, u64)>,
    },
    /// Every change since the previous report.
    Changed {
        /// The revision up to which the changes are complete.
        revision: u64,
        /// The changes in order. A progress notification has none.
        events: Arc<[Event]>,
    },
    /// The result of a transaction.
    Committed {
        /// The id that was passed to [`KvClient::txn`].
        id: u64,
        /// Whether the comparison held.
        succeeded: bool,
        /// The store's revision after the transaction.
        revision: u64,
    },
}

/// The client's connection and its position in the store's history.
#[derive(Clone, Debug)]
pub struct KvClient {
    /// The members, starting with the one in use.
    members: Vec<NodeId>,
    /// The id of the current list or watch.
    stream: u32,
    /// The last revision reported, or `None` while the client is listing.
    revision: Option<u64>,
    last_heard: Nanos,
    is_disconnected: bool,
}

impl KvClient {
    /// The interval at which the owner must call [`Self::tick`].
    pub const TICK: Nanos = SECOND;

    /// Creates a client of `members`, which must not be empty.
    #[must_use]
    pub fn new(members: Vec<NodeId>) -> Self {
        Self { members, stream: 0, revision: None, last_heard: 0, is_disconnected: false }
    }

    /// Returns the member in use.
    #[must_use]
    pub fn member(&self) -> NodeId {
        self.members[0]
    }

    /// Watches for changes after `known_revision`. Without one, lists all keys first.
    pub fn start<M: Message + From<KvMessage>, T: Copy, W>(
        &mut self,
        known_revision: Option<u64>,
        ctx: &mut Context<'_, Envelope<M>, T, W>,
    ) {
        // Replies from before a restart must not match a new stream.
        self.stream = ctx.incarnation() << 20;
        self.revision = known_revision;
        self.open_stream(ctx);
    }

    /// Checks that the member still responds, and otherwise switches to the next one.
    pub fn tick<M: Message + From<KvMessage>, T: Copy, W>(
        &mut self,
        ctx: &mut Context<'_, Envelope<M>, T, W>,
    ) {
        if self.is_disconnected || ctx.elapsed().saturating_sub(self.last_heard) >= SILENCE_LIMIT {
            self.members.rotate_left(1);
            self.open_stream(ctx);
        } else if self.revision.is_some() {
            self.send(KvMessage::Etcd(Etcd::Talk(Talk::Progress(self.stream))), ctx);
        }
    }

    /// Switches members if `peer` is the one in use. If the next one fails too, the client waits for a tick.
    pub fn connection_lost<M: Message + From<KvMessage>, T: Copy, W>(
        &mut self,
        peer: NodeId,
        ctx: &mut Context<'_, Envelope<M>, T, W>,
    ) {
        if peer == self.member() && !std::mem::replace(&mut self.is_disconnected, true) {
            self.tick(ctx);
        }
    }

    /// Sends a transaction once. If no [`KvEvent::Committed`] follows, its outcome is unknown.
    pub fn txn<M: Message + From<KvMessage>, T: Copy, W>(
        &self,
        id: u64,
        txn: Txn,
        ctx: &mut Context<'_, Envelope<M>, T, W>,
    ) {
        self.send(KvMessage::Txn(id, txn), ctx);
    }

    /// Handles a message from a member.
    pub fn receive<M: Message + From<KvMessage>, T: Copy, W>(
        &mut self,
        from: NodeId,
        message: KvMessage,
        ctx: &mut Context<'_, Envelope<M>, T, W>,
    ) -> Option<KvEvent> {
        self.is_disconnected &= from != self.member();
        match message {
            KvMessage::Etcd(Etcd::Talk(Talk::Answer(id, done, revision))) => {
                Some(KvEvent::Committed { id, succeeded: done.ok, revision })
            }
            KvMessage::RangeResponse(id, Some(list)) if id == u64::from(self.stream) => {
                let list = ctx.list(list);
                let (&revision, entries) = list.split_first()?;
                let entries = entries.chunks(3).map(|entry| (entry[0], entry[1], entry[2])).collect();
                self.revision = Some(revision);
                self.open_stream(ctx);
                Some(KvEvent::Listed { revision, entries })
            }
            KvMessage::Etcd(Etcd::Talk(Talk::Events(stream, after, revision, events)))
                if stream == self.stream =>
            {
                let known = self.revision?;
                if after > known {
                    // A batch was lost.
                    self.open_stream(ctx);
                }
                (after == known).then(|| {
                    (self.revision, self.last_heard) = (Some(revision), ctx.elapsed());
                    KvEvent::Changed { revision, events }
                })
            }
            KvMessage::Etcd(Etcd::Talk(Talk::Compacted(stream, _))) if stream == self.stream => {
                self.revision = None;
                self.open_stream(ctx);
                None
            }
            _ => None,
        }
    }

    fn open_stream<M: Message + From<KvMessage>, T: Copy, W>(
        &mut self,
        ctx: &mut Context<'_, Envelope<M>, T, W>,
    ) {
        self.stream = self.stream.wrapping_add(1);
        self.last_heard = ctx.elapsed();
        let request = match self.revision {
            Some(revision) => KvMessage::Etcd(Etcd::Talk(Talk::Watch(self.stream, None, revision + 1))),
            None => KvMessage::Range(u64::from(self.stream)),
        };
        self.send(request, ctx);
    }

    fn send<M: Message + From<KvMessage>, T: Copy, W>(
        &self,
        message: KvMessage,
        ctx: &mut Context<'_, Envelope<M>, T, W>,
    ) {
        ctx.send(self.member(), Envelope::Server(message.into()));
    }
}
