//! Messages between members, and between members and the clients that watch keys or hold leases.

use std::sync::Arc;

use netsplit_sim::declare::MessageKind;
use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Message, NodeId};
use netsplit_sim::time::Nanos;

use super::store::{CommandResult, Event, Kind};
use crate::messages;
use crate::raft::{Command, Entry, Payload, Raft};

/// A message between a member and a watch or lock client.
#[derive(Clone, Debug)]
pub enum SessionMessage {
    /// A client's request. Its `argument` is the id of a lease, or the TTL to grant.
    Request { number: u64, kind: Kind, argument: u64 },
    /// The reply to a request, with the store's revision.
    Response { number: u64, result: CommandResult, revision: u64 },
    /// A client's keep-alive for a lease.
    KeepAlive(u64),
    /// The reply to a keep-alive. As in etcd's API, a TTL of 0 says that the lease no longer exists.
    KeepAliveResponse { lease: u64, ttl: Nanos },
    /// Creates a watch on one key, or on all. As in etcd's API, the start revision 0 is the current one.
    Watch { watch: u32, key: Option<u64>, start_revision: u64 },
    /// Requests a progress notification for a watch.
    WatchProgressRequest(u32),
    /// The events for a watch, from the revisions after one and through another.
    WatchEvents { watch: u32, after: u64, through: u64, events: Arc<[Event]> },
    /// Cancels a watch. As in etcd's API, the revision is 0 if the reason is not compaction.
    Compacted { watch: u32, compact_revision: u64 },
}

messages! {
    /// The display categories of [`Session`] messages.
    enum SessionMessageKind {
        Request: Client Square "Lease or transaction",
        Answer: Client HollowSquare,
        KeepAlive: Gossip HollowCircle "Lease keep-alive" (heartbeat),
        Watch: Gossip Diamond,
        WatchEvents: Gossip Pill "Watch events",
    } by hand
}

impl SessionMessage {
    /// The display style of each message kind.
    const KINDS: &'static [MessageKind] = SessionMessageKind::KINDS;

    /// Returns the message's index in [`Self::KINDS`].
    fn place(&self) -> u8 {
        let kind = match self {
            Self::Request { .. } => SessionMessageKind::Request,
            Self::Response { .. } => SessionMessageKind::Answer,
            Self::KeepAlive(_) | Self::KeepAliveResponse { .. } => SessionMessageKind::KeepAlive,
            Self::Watch { .. } | Self::WatchProgressRequest(_) => SessionMessageKind::Watch,
            Self::WatchEvents { .. } | Self::Compacted { .. } => SessionMessageKind::WatchEvents,
        };
        kind.place()
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Request { number, kind, argument: lease } => {
                digest::of(&[1, *number, *kind as u64, *lease])
            }
            Self::Response { number, result: done, revision } => {
                digest::of(&[2, *number, done.digest(), *revision])
            }
            Self::KeepAlive(lease) => digest::of(&[3, *lease]),
            Self::KeepAliveResponse { lease, ttl } => digest::of(&[4, *lease, *ttl]),
            Self::Watch { watch: watch_id, key, start_revision: from } => {
                digest::of(&[5, u64::from(*watch_id), key.map_or(0, |key| key + 1), *from])
            }
            Self::WatchProgressRequest(watch_id) => digest::of(&[6, u64::from(*watch_id)]),
            Self::WatchEvents { watch: watch_id, after, through: until, events } => Digest::new()
                .all([7, u64::from(*watch_id), *after, *until])
                .all(events.iter().map(Event::digest))
                .end(),
            Self::Compacted { watch: watch_id, compact_revision: revision } => {
                digest::of(&[8, u64::from(*watch_id), *revision])
            }
        }
    }
}

messages! {
    /// All etcd messages other than the workload's requests and replies.
    pub enum Etcd {
        /// A Raft message.
        Raft(Raft): [Raft],
        /// A proposal that a follower forwards to its leader (MsgProp).
        Propose(Command): Append Hexagon "Forwarded proposal",
        /// Asks the leader for a read index, with a request number (MsgReadIndex).
        ReadIndex(u64): VoteRequest Hexagon "ReadIndex request",
        /// The leader's reply: (request number, read index) (MsgReadIndexResp).
        ReadIndexResponse(u64, u64): Vote Hexagon "ReadIndex",
        /// A keep-alive forwarded to the leader: (client, lease, `None`). The reply carries the TTL, or 0 if
        /// the lease no longer exists.
        ForwardedKeepAlive(NodeId, u64, Option<Nanos>): Gossip HollowSquare "Forwarded keep-alive" (heartbeat),
        /// A message between a member and a watch or lock client.
        Session(SessionMessage): [SessionMessage],
        /// A restarted member connects to a peer (false), and the peer accepts (true).
        Dial(bool): Gossip Hexagon "Peer connection",
    } by hand
}

impl Message for Etcd {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Raft(message) => message.digest(),
            Self::Propose(command) => {
                digest::of(&[11, Entry { term: 0, payload: Payload::Command(*command) }.digest()])
            }
            Self::ReadIndex(number) => digest::of(&[12, *number]),
            Self::ReadIndexResponse(number, index) => digest::of(&[13, *number, *index]),
            Self::ForwardedKeepAlive(client, lease, ttl) => {
                digest::of(&[14, u64::from(client.0), *lease, ttl.map_or(0, |ttl| 1 + ttl)])
            }
            Self::Session(talk) => digest::of(&[15, talk.digest()]),
            Self::Dial(is_reply) => digest::of(&[16, u64::from(*is_reply)]),
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            Self::Raft(message) => message.bytes(),
            Self::Session(SessionMessage::WatchEvents { events, .. }) => 64 + 40 * events.len() as u32,
            _ => 64,
        }
    }
}
