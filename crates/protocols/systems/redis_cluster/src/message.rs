//! What servers say on the cluster bus, what masters say to replicas, and what redis-cli says.

use std::sync::Arc;

use netsplit_sim::time::Nanos;

use super::server::State;
use super::slots::Span;
use netsplit_parts::messages;

/// What stands at the head of every message of the cluster bus.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Header {
    /// The highest epoch that the sender knows.
    pub epoch: u64,
    /// The epoch under which the sender, or its master, has its slots.
    pub config_epoch: u64,
    /// These slots.
    pub slots: Arc<[Span]>,
    /// Its master, if it is a replica.
    pub master: Option<u32>,
    /// What the sender and its master are both part of.
    pub shard: u32,
    /// How many changes its data have seen.
    pub offset: u64,
}

/// What a server says about another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rumour {
    /// About whom.
    pub node: u32,
    /// Whether it answers.
    pub state: State,
    /// How long ago it did (ns).
    pub ago: Nanos,
}

/// A change of the data. Values are kept with those before them: judges want to know which write followed which.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// SET: key and value.
    Set(u64, u64),
    /// DEL.
    Delete(u64),
    /// RESTORE: a key that comes from another master.
    Restore(u64, Arc<[u64]>),
}

/// All data of a master.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dump {
    /// Its replication id.
    pub id: u64,
    /// How many changes made it.
    pub offset: u64,
    /// Keys with their values, the last of which counts.
    pub items: Vec<(u64, Vec<u64>)>,
}

/// What SETSLOT says of a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Setting {
    /// It comes from this master.
    Importing(u32),
    /// It goes to this one.
    Migrating(u32),
    /// It belongs to this one.
    Node(u32),
}

type Head = Arc<Header>;
type Rumours = Arc<[Rumour]>;

messages! {
    /// Between servers, and with redis-cli. A number in the first place is that of a command.
    pub enum Redis {
        /// Are you there?
        Ping(Head, Rumours): Gossip HollowSquare "PING",
        /// An answer to that, or news for everybody (false).
        Pong(Head, Rumours, bool): Gossip TickSquare "PONG",
        /// From a server that joins.
        Meet(Head, Rumours): Gossip Hexagon "MEET",
        /// A majority of the masters cannot reach this one.
        Fail(Head, u32): Gossip Diamond "FAIL",
        /// From a replica: shall I take over?
        AuthRequest(Head): VoteRequest Diamond "FAILOVER_AUTH_REQUEST",
        /// From a master: yes.
        AuthAck(Head): Vote Triangle "FAILOVER_AUTH_ACK",
        /// These slots are somebody else's, under this epoch.
        Update(Head, u32, u64, Arc<[Span]>): Gossip Pill "UPDATE",
        /// From a replica: what follows this offset of the data with this id?
        Psync(u64, u64): Append HollowSquare "PSYNC",
        /// Everything.
        FullResync(Arc<Dump>): Data Pill "FULLRESYNC",
        /// These changes, of data that have this id now.
        Continue(u64, Arc<[Change]>): Data Pill "CONTINUE",
        /// To a replica: the change with this offset.
        Replicate(u64, Change): Append Square "Replicated command",
        /// To a replica: I am there.
        Alive: Append HollowSquare "Replication PING",
        /// I am no master, or know none.
        NoMasterLink: Append HollowTriangle "NOMASTERLINK",
        /// To a replica: how far are you?
        GetAck: Append HollowSquare "REPLCONF GETACK",
        /// So far.
        Ack(u64): Append TickSquare "REPLCONF ACK",
        /// From master to master: these keys are yours now.
        Restore(u64, Arc<[(u64, Vec<u64>)]>): Data Pill "RESTORE-ASKING",
        /// Done, or refused.
        Restored(u64, bool): Data TickSquare "RESTORE answer",
        /// From redis-cli: who has which slots?
        Nodes(u64): Client Diamond "CLUSTER NODES",
        /// All masters with their slots.
        Known(u64, Arc<[(u32, Vec<Span>)]>): Client HollowSquare "CLUSTER NODES answer",
        /// From redis-cli.
        SetSlot(u64, Span, Setting): Client Hexagon "CLUSTER SETSLOT",
        /// From redis-cli: some keys of these slots.
        GetKeys(u64, Span): Client Diamond "CLUSTER GETKEYSINSLOT",
        /// These.
        Keys(u64, Arc<[u64]>): Client HollowSquare "CLUSTER GETKEYSINSLOT answer",
        /// From redis-cli: send these keys to that master.
        Migrate(u64, u32, Arc<[u64]>): Client Pill "MIGRATE",
        /// Done, or refused.
        Done(u64, bool): Client TickSquare "OK or ERR",
    }
}
