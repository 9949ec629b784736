//! The messages of the cluster bus, replication and redis-cli.

use std::sync::Arc;

use netsplit_sim::time::Nanos;

use super::server::State;
use super::slots::Span;
use netsplit_parts::messages;

/// The header of every message on the cluster bus.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Header {
    /// The highest epoch that the sender knows.
    pub epoch: u64,
    /// The config epoch of the sender or, for a replica, of its master.
    pub config_epoch: u64,
    /// The slots that the sender or its master owns.
    pub slots: Arc<[Span]>,
    /// Its master, if it is a replica.
    pub master: Option<u32>,
    pub shard: u32,
    /// The sender's replication offset, counted in changes.
    pub offset: u64,
}

/// A gossip entry: the sender's view of another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct GossipEntry {
    pub node: u32,
    pub state: State,
    /// The time since its last PONG.
    pub ago: Nanos,
}

/// A change to the data. Keys keep their earlier values so that the checkers can tell the order of writes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    Set {
        key: u64,
        value: u64,
    },
    /// DEL.
    Delete(u64),
    /// RESTORE: a key that comes from another master, and its values.
    Restore(u64, Arc<[u64]>),
}

/// A snapshot of a master's data.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dump {
    pub(crate) id: u64,
    pub(crate) offset: u64,
    /// Each key's history of values. The last one is current.
    pub(crate) items: Vec<(u64, Vec<u64>)>,
}

/// A subcommand of CLUSTER SETSLOT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SetSlotAction {
    Importing(u32),
    Migrating(u32),
    /// NODE: assigns the slot to this master.
    Node(u32),
}

type SharedHeader = Arc<Header>;
type Gossip = Arc<[GossipEntry]>;

messages! {
    /// A message between servers or with redis-cli. The commands of redis-cli and their replies start with a
    /// command number.
    pub(crate) enum Redis {
        /// A heartbeat with gossip.
        Ping(SharedHeader, Gossip): Gossip HollowSquare "PING" (heartbeat),
        /// The reply to a PING (`true`), or an unsolicited configuration update (`false`).
        Pong(SharedHeader, Gossip, bool): Gossip TickSquare "PONG" (heartbeat),
        /// A new server's request to join the cluster.
        Meet(SharedHeader, Gossip): Gossip Hexagon "MEET",
        /// Announces that a majority of the masters cannot reach this node.
        Fail(SharedHeader, u32): Gossip Diamond "FAIL",
        /// A replica's request for a vote.
        FailoverAuthRequest(SharedHeader): VoteRequest Diamond "FAILOVER_AUTH_REQUEST",
        /// A master's vote.
        FailoverAuthAck(SharedHeader): Vote Triangle "FAILOVER_AUTH_ACK",
        /// Corrects a stale configuration with the real owner, its config epoch and its slots.
        Update(SharedHeader, u32, u64, Arc<[Span]>): Gossip Pill "UPDATE",
        /// A replica's request to resume from this replication ID and offset.
        Psync(u64, u64): Append HollowSquare "PSYNC",
        /// A full resynchronization from a snapshot.
        FullResync(Arc<Dump>): Data Pill "FULLRESYNC",
        /// A partial resynchronization: the current replication ID and the missed changes.
        Continue(u64, Arc<[Change]>): Data Pill "CONTINUE",
        /// A change for a replica, with its offset.
        Replicate(u64, Change): Append Square "Replicated command",
        /// A master's keepalive to its replicas.
        ReplicationPing: Append HollowSquare "Replication PING" (heartbeat),
        /// The sender is not a master, or has no replication link to the recipient.
        NoMasterLink: Append HollowTriangle "NOMASTERLINK",
        /// Asks a replica for its offset.
        ReplconfGetAck: Append HollowSquare "REPLCONF GETACK" (heartbeat),
        /// A replica's offset.
        ReplconfAck(u64): Append TickSquare "REPLCONF ACK",
        /// Migrates keys from one master to another: `(command number, keys with their values)`.
        Restore(u64, Arc<[(u64, Vec<u64>)]>): Data Pill "RESTORE-ASKING",
        /// The reply to `Restore`: `(command number, whether the target accepted the keys)`.
        RestoreReply(u64, bool): Data TickSquare "RESTORE answer",
        /// Asks for the slot assignment. Clients send it too, with the number 0.
        ClusterNodes(u64): Client Diamond "CLUSTER NODES",
        /// All masters with their slots.
        ClusterNodesReply(u64, Arc<[(u32, Vec<Span>)]>): Client HollowSquare "CLUSTER NODES answer",
        /// Changes the state or owner of these slots.
        SetSlot(u64, Span, SetSlotAction): Client Hexagon "CLUSTER SETSLOT",
        /// Asks for a batch of keys in these slots.
        GetKeysInSlot(u64, Span): Client Diamond "CLUSTER GETKEYSINSLOT",
        GetKeysInSlotReply(u64, Arc<[u64]>): Client HollowSquare "CLUSTER GETKEYSINSLOT answer",
        /// Tells the source to send keys: `(command number, target master, keys)`.
        Migrate(u64, u32, Arc<[u64]>): Client Pill "MIGRATE",
        /// Whether the command succeeded.
        StatusReply(u64, bool): Client TickSquare "OK or ERR",
    }
}
