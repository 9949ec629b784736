//! Messages and durable state.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Message, NodeId, Storage};
use netsplit_sim::small::Map;

use netsplit_parts::messages;
use netsplit_parts::paxos::{self, Paxos};

/// The id of a request to the lock service or the store. A sender never reuses one.
pub type RequestId = u64;
pub type Token = u64;

/// The store's document. A holder reads it, changes it and writes it back whole.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    pub values: Map<u64, u64>,
    /// The ids of recent writes (client and number), for deduplication.
    pub(crate) recent_writes: Vec<u64>,
    /// The highest id evicted from `recent_writes`, for each client incarnation and lane. A write at or below it may
    /// be a duplicate, and is rejected.
    pub(crate) floors: Map<u64, u64>,
}

/// The low bits of a write's id, which count the operations of one client incarnation and lane.
const SEQUENCE_BITS: u32 = 24;

/// The number of writes that a document remembers.
const MAX_REMEMBERED_WRITES: usize = 256;

impl Document {
    /// Applies a client's write unless it is a duplicate. Returns false if it is too old to tell.
    pub(crate) fn write(&mut self, client: NodeId, number: u64, key: u64, value: u64) -> bool {
        let id = u64::from(client.0) << 40 | number;
        if self.recent_writes.contains(&id) {
            return true;
        }
        if self.floors.get(&(id >> SEQUENCE_BITS)).is_some_and(|floor| id <= *floor) {
            return false;
        }
        if self.recent_writes.len() == MAX_REMEMBERED_WRITES {
            let oldest = self.recent_writes.remove(0);
            let floor = self.floors.get_or_insert_with(oldest >> SEQUENCE_BITS, || oldest);
            *floor = oldest.max(*floor);
        }
        self.recent_writes.push(id);
        self.values.insert(key, value);
        true
    }

    pub(crate) fn content_digest(&self) -> u64 {
        let pairs = self.values.iter().flat_map(|(key, value)| [*key, *value]);
        let floors = self.floors.values().copied();
        Digest::new().all(pairs).all(self.recent_writes.iter().copied()).all(floors).end()
    }
}

messages! {
    pub enum Lease {
        /// A Paxos message between lock servers.
        Paxos(Paxos): [Paxos],
        /// To the lock service: acquire the lease.
        Acquire(RequestId): VoteRequest Diamond,
        /// To the lock service: renew the lease.
        Renew(RequestId, Token): VoteRequest HollowSquare,
        /// The lease is granted with this token. It runs from the time of the request.
        Granted(RequestId, Token): Vote Triangle,
        /// The lease is refused. Names the current holder, if any.
        Refused(RequestId, Option<NodeId>): Vote HollowTriangle,
        /// This lock server is not the leader. Names the leader, if known.
        NotLeader(RequestId, Option<NodeId>): Vote HollowTriangle "Not the leader",
        /// To the store: read the document.
        Load(RequestId, Token): Data Hexagon,
        /// The document.
        Loaded(RequestId, Arc<Document>): Data Pill "Document",
        /// To the store: read one key.
        Get(RequestId, Token, u64): Data Hexagon,
        /// The key's value.
        Value(RequestId, Option<u64>): Data HollowCircle,
        /// To the store: replace the document. The number counts the writes under this token.
        Put(RequestId, Token, u64, Arc<Document>): Append Square,
        /// The write is durable.
        Stored(RequestId): Append TickSquare,
        /// The request is rejected, because the store has seen this newer token.
        Fenced(RequestId, Token): Vote HollowTriangle,
    } by hand
}

impl Message for Lease {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        let digest = Digest::new().add(u64::from(self.kind()));
        let node = |node: &Option<NodeId>| node.map_or(0, |node| u64::from(node.0) + 1);
        match self {
            Self::Paxos(message) => digest.add(message.digest()),
            Self::Acquire(request_id) | Self::Stored(request_id) => digest.add(*request_id),
            Self::Renew(request_id, token)
            | Self::Granted(request_id, token)
            | Self::Load(request_id, token)
            | Self::Fenced(request_id, token) => digest.add(*request_id).add(*token),
            Self::Refused(request_id, other) | Self::NotLeader(request_id, other) => {
                digest.add(*request_id).add(node(other))
            }
            Self::Loaded(request_id, document) => digest.add(*request_id).add(document.content_digest()),
            Self::Get(request_id, token, key) => digest.add(*request_id).add(*token).add(*key),
            Self::Value(request_id, value) => {
                digest.add(*request_id).add(u64::from(value.is_some())).add(value.unwrap_or(0))
            }
            Self::Put(request_id, token, count, document) => {
                digest.add(*request_id).add(*token).add(*count).add(document.content_digest())
            }
        }
        .end()
    }
    fn bytes(&self) -> u32 {
        match self {
            Self::Paxos(message) => message.bytes(),
            Self::Loaded(_, document) | Self::Put(.., document) => {
                let words = 2 * document.values.len() + document.recent_writes.len() + document.floors.len();
                64 + 8 * words as u32
            }
            _ => 64,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct StoreState {
    pub document: Arc<Document>,
    /// The highest token that it has seen.
    pub token: Token,
    /// Each worker's last write, as (token, sequence number).
    pub(crate) last: Map<u32, (Token, u64)>,
}

/// A node's disk: a lock server's log, or the store's state.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    /// A lock server's log.
    pub(crate) log: paxos::Disk,
    pub(crate) state: StoreState,
}

#[derive(Clone, Debug)]
pub enum Write {
    /// A write to a lock server's log.
    Log(paxos::Write),
    /// The store's whole state.
    State(StoreState),
}

impl Storage for Disk {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        match write {
            Write::Log(write) => self.log.apply(write),
            Write::State(state) => self.state = state,
        }
    }
}
