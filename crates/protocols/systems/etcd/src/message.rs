//! What members say to each other and to clients that watch or hold leases.

use std::sync::Arc;

use netsplit_sim::declare::MessageKind;
use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Message, NodeId};
use netsplit_sim::time::Nanos;

use super::store::{Done, Event, Kind};
use netsplit_parts::messages;
use netsplit_parts::raft::{Command, Entry, Payload, Raft};

/// Between a client's watch or lease and a member.
#[derive(Clone, Debug)]
pub enum Talk {
    /// To a member: a request with its number, what it is, and the lease that it speaks of.
    Ask(u64, Kind, u64),
    /// To the client: number, what came of it, the store's revision.
    Answer(u64, Done, u64),
    /// To a member: a lease is kept alive.
    KeepAlive(u64),
    /// To the client: it has its whole time to live again, which is so long (ns; 0: it is gone).
    Alive(u64, Nanos),
    /// To a member: which watch of the client's, of which key (all without one), from which revision (0: from now on).
    Watch(u32, Option<u64>, u64),
    /// To a member: how far is this watch?
    Progress(u32),
    /// To the client: of which watch; what follows after which revision, and up to which.
    Events(u32, u64, u64, Arc<[Event]>),
    /// To the client: its watch is cancelled, as history before this revision is gone.
    Compacted(u32, u64),
}

messages! {
    /// How that looks.
    enum Look {
        Ask: Client Square "Lease or transaction",
        Answer: Client HollowSquare,
        KeepAlive: Gossip HollowCircle "Lease keep-alive",
        Watch: Gossip Diamond,
        Events: Gossip Pill "Watch events",
    } by hand
}

impl Talk {
    /// How each kind looks, in order.
    pub const KINDS: &'static [MessageKind] = Look::KINDS;

    /// Its place in [`Self::KINDS`].
    #[must_use]
    pub fn place(&self) -> u8 {
        let look = match self {
            Self::Ask(..) => Look::Ask,
            Self::Answer(..) => Look::Answer,
            Self::KeepAlive(_) | Self::Alive(..) => Look::KeepAlive,
            Self::Watch(..) | Self::Progress(_) => Look::Watch,
            Self::Events(..) | Self::Compacted(..) => Look::Events,
        };
        look.place()
    }

    fn word(&self) -> u64 {
        match self {
            Self::Ask(number, kind, lease) => digest::of(&[1, *number, *kind as u64, *lease]),
            Self::Answer(number, done, revision) => digest::of(&[2, *number, done.word(), *revision]),
            Self::KeepAlive(lease) => digest::of(&[3, *lease]),
            Self::Alive(lease, ttl) => digest::of(&[4, *lease, *ttl]),
            Self::Watch(turn, key, from) => {
                digest::of(&[5, u64::from(*turn), key.map_or(0, |key| key + 1), *from])
            }
            Self::Progress(turn) => digest::of(&[6, u64::from(*turn)]),
            Self::Events(turn, after, until, events) => Digest::new()
                .all([7, u64::from(*turn), *after, *until])
                .all(events.iter().map(Event::word))
                .end(),
            Self::Compacted(turn, revision) => digest::of(&[8, u64::from(*turn), *revision]),
        }
    }
}

messages! {
    /// What etcd's members and clients exchange beyond gets and puts.
    pub enum Etcd {
        /// The log's own messages.
        Raft(Raft): [Raft],
        /// A proposal, from a member to its leader (MsgProp).
        Propose(Command): Append Hexagon "Forwarded proposal",
        /// From a member to its leader: up to where must it have applied for its read of this number (MsgReadIndex)?
        ReadIndex(u64): VoteRequest Hexagon "ReadIndex request",
        /// The answer: number, index (MsgReadIndexResp).
        ReadIndexed(u64, u64): Vote Hexagon "ReadIndex",
        /// From a member to its leader: this client keeps this lease alive; back with its time to live (0: it is gone).
        Renew(NodeId, u64, Option<Nanos>): Gossip HollowSquare "Forwarded keep-alive",
        /// Between a member and a client.
        Talk(Talk): [Talk],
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
            Self::ReadIndexed(number, index) => digest::of(&[13, *number, *index]),
            Self::Renew(client, lease, ttl) => {
                digest::of(&[14, u64::from(client.0), *lease, ttl.map_or(0, |ttl| 1 + ttl)])
            }
            Self::Talk(talk) => digest::of(&[15, talk.word()]),
            Self::Dial(is_reply) => digest::of(&[16, u64::from(*is_reply)]),
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            Self::Raft(message) => message.bytes(),
            Self::Talk(Talk::Events(.., events)) => 64 + 40 * events.len() as u32,
            _ => 64,
        }
    }
}
