//! What nodes say to each other, by Kafka's own names of its requests.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::log::Batch;
use super::metadata::{Entry, Partition};
use netsplit_parts::messages;

/// How a broker answers for a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Code {
    /// It is done.
    Done,
    /// Another broker leads, or a newer epoch has begun.
    NotLeader,
    /// The ISR is below min.insync.replicas, and nothing was written.
    TooFew,
    /// The same, but it was written.
    TooFewAfter,
    /// A record of this producer is missing before these.
    OutOfOrder,
    /// The group goes on without this member.
    OldGeneration,
    /// A newer epoch of this producer has begun.
    Fenced,
    /// The producer's transaction is changing: later.
    Concurrent,
}

/// A member of a group, with partitions.
pub type Owned = (NodeId, Arc<[u32]>);

/// What a group's coordinator says to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Standing {
    /// It stays what it is.
    Stays,
    /// All have to join again.
    Rebalances,
    /// The same, for who waits for its share.
    Again,
    /// It is not in the group, or has missed a generation.
    Unknown,
    /// Another broker coordinates the group.
    Elsewhere,
}

/// What a producer has for a partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pile {
    /// The partition.
    pub partition: u32,
    /// Records, in their order.
    pub batches: Arc<[Batch]>,
}

/// Where somebody goes on reading a partition. Of a follower it says as well that it has all before.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Place {
    /// The partition.
    pub partition: u32,
    /// The epoch of the leader that is asked.
    pub epoch: u32,
    /// The offset.
    pub offset: u64,
    /// The epoch of the record before.
    pub last: Option<u32>,
}

/// What a leader has of a partition for somebody.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Piece {
    /// The partition.
    pub partition: u32,
    /// The offset that was asked for.
    pub from: u64,
    /// Whether it leads.
    pub code: Code,
    /// Their logs part: the leader's last epoch up to that of the asker, and where its records end.
    pub parts: Option<(u32, u64)>,
    /// The high watermark.
    pub high: u64,
    /// Records.
    pub batches: Arc<[Batch]>,
}

/// An ISR that a leader wants to have.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Wish {
    /// The partition.
    pub partition: u32,
    /// The leader's epoch.
    pub leader_epoch: u32,
    /// The partition's epoch, as the leader knows it.
    pub epoch: u32,
    /// The ISR.
    pub isr: Vec<u32>,
}

/// What a controller says to a leader's wish.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Verdict {
    /// The partition is like this now.
    Granted(Arc<Partition>),
    /// Nothing has changed: a member is fenced.
    Ineligible,
    /// The leader does not know the newest state of the partition, and will hear of it.
    Stale,
}

/// What a controller has of the metadata log for somebody.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Tale {
    /// Records from this place on, and how many are committed.
    Records(u64, Arc<[Entry]>, u64),
    /// The logs part: the controller's last epoch up to that of the asker, and where its records end.
    Parts(u32, u64),
    /// Another one is active, or has a newer epoch.
    Ask(Option<NodeId>),
}

messages! {
    /// Between all nodes.
    pub enum Kafka {
        /// A producer's records for a leader.
        Produce(u64, Arc<[Pile]>): Client Square,
        /// What became of them.
        Produced(u64, Arc<[(u32, Code)]>): Client TickSquare "Produce answer",
        /// A follower has all before these places, and wants to go on. With its own epoch.
        Fetch(u64, u64, Arc<[Place]>): Append TickSquare,
        /// Records for it.
        Fetched(u64, Arc<[Piece]>): Append Square "Fetch answer",
        /// A consumer wants to read on.
        Consume(u64, Arc<[Place]>): Client Circle "Consumer fetch",
        /// Records for it.
        Consumed(u64, Arc<[Piece]>): Client Pill "Consumer fetch answer",
        /// Who leads the partitions?
        Metadata: Client Diamond,
        /// They do, with their epochs.
        Leaders(Arc<[(Option<u32>, u32)]>): Client HollowCircle "Metadata answer",
        /// Where does a partition end for readers?
        ListOffsets(Arc<[u32]>): Client Hexagon,
        /// There.
        Offsets(Arc<[(u32, u64)]>): Client HollowCircle "ListOffsets answer",
        /// Up to where is the group done?
        OffsetFetch(u64): Client HollowTriangle,
        /// Up to there; nothing where this broker does not coordinate the group.
        Committed(u64, Option<Arc<[(u32, u64)]>>): Client HollowCircle "OffsetFetch answer",
        /// The group is done with what comes before these offsets.
        OffsetCommit(u64, Arc<[(u32, u64)]>): Client Triangle,
        /// That is noted, or not.
        CommitDone(u64, Code): Client HollowCircle "OffsetCommit answer",
        /// A broker has started, in this life; whether its disk is a new one.
        Register(u32, bool): Vote Diamond "BrokerRegistration",
        /// Its epoch.
        Registered(u32, u64): Vote HollowCircle "BrokerRegistration answer",
        /// A broker of this epoch lives, and knows so many records of the metadata log.
        Beat(u64, u64): Vote HollowSquare "BrokerHeartbeat",
        /// Whether it is fenced.
        Beaten(bool): Vote HollowCircle "BrokerHeartbeat answer",
        /// A leader of this epoch wants other ISRs.
        AlterPartition(u64, u64, Arc<[Wish]>): Vote Hexagon,
        /// What became of that.
        Altered(u64, Arc<[(u32, Verdict)]>): Vote TickSquare "AlterPartition answer",
        /// Who has the metadata log up to a place wants to go on: epoch, place, epoch of the record before, records that it
        /// knows to be committed.
        FetchMetadata(u32, u64, u32, u64): Data TickSquare "Metadata log fetch",
        /// With the controller's epoch.
        Told(u32, Tale): Data Square "Metadata log",
        /// A vote for an epoch, or only whether there would be one; the last record's epoch, and how many there are.
        Vote{
            /// Only a question.
            pre: bool,
            /// The epoch.
            epoch: u32,
            /// The last record.
            last: (u32, u64)
        }: VoteRequest Diamond,
        /// Granted or not.
        Voted{
            /// It was only a question.
            pre: bool,
            /// The voter's epoch.
            epoch: u32,
            /// Granted.
            granted: bool
        }: VoteRequest Triangle "Vote answer",
        /// A controller leads in this epoch.
        BeginQuorumEpoch(u32): VoteRequest HollowSquare,
        /// A consumer wants to be in the group; it has these partitions.
        JoinGroup(Arc<[u32]>): Gossip Diamond,
        /// The generation is formed. One of the members hears who is in it, and shares out.
        Joined(u32, Option<Arc<[Owned]>>): Gossip HollowCircle "JoinGroup answer",
        /// A member wants its share of this generation, or has them all.
        SyncGroup(u32, Option<Arc<[Owned]>>): Gossip Triangle,
        /// That is its share.
        Synced(u32, Arc<[u32]>): Gossip Pill "Share of the partitions",
        /// A member of this generation lives.
        GroupBeat(u32): Gossip HollowSquare "Heartbeat",
        /// How it stands with it.
        Stands(u32, Standing): Gossip HollowTriangle "Heartbeat answer",
        /// It leaves.
        LeaveGroup: Gossip Hexagon,
        /// A member lives, and has these partitions: the coordinator says what it is to have.
        ServerBeat(Arc<[u32]>): Gossip Square "ConsumerGroupHeartbeat",
        /// A member of this generation is done with what comes before these offsets.
        MemberCommit(u64, u32, Arc<[(u32, u64)]>): Client Triangle "OffsetCommit of a member",
        /// Whoever wrote as this producer before does so no more, and its open transaction is aborted.
        InitProducerId(u64, u64): Vote Diamond,
        /// What became of a request about a transaction, and the producer's epoch from now on.
        Transacted(u64, Code, u32): Vote HollowCircle "Transaction answer",
        /// A producer of this epoch writes to this partition in its transaction.
        AddPartitionsToTxn(u64, u64, u32, u32): Vote Hexagon,
        /// Whether it may.
        Added(u64, Code): Vote TickSquare "AddPartitionsToTxn answer",
        /// In a transaction: a member of this generation, if it is one, is done with what comes before these offsets.
        TxnOffsetCommit{
            /// Of the request.
            number: u64,
            /// The generation.
            generation: Option<u32>,
            /// The producer.
            producer: u64,
            /// Its epoch.
            epoch: u32,
            /// The offsets.
            offsets: Arc<[(u32, u64)]>
        }: Client Triangle,
        /// A producer of this epoch commits its transaction, or aborts it.
        EndTxn(u64, u64, u32, bool): Vote Triangle,
        /// The transaction of this producer is committed or aborted, and this epoch begins: for these partitions.
        WriteTxnMarkers(u64, u32, bool, Arc<[u32]>): Append Pill,
        /// In which of them the marker is.
        Marked(u64, u32, Arc<[(u32, Code)]>): Append HollowCircle "WriteTxnMarkers answer",
        /// Up to where is the group done with these partitions, once no transaction that says so is open?
        StableOffsetFetch(u64, Arc<[u32]>): Client HollowTriangle "OffsetFetch, stable",
        /// Somebody wants to read on, up to the first open transaction.
        ConsumeCommitted(u64, Arc<[Place]>): Client Circle "Consumer fetch, read_committed",
        /// Records up to there, and which of their transactions were aborted: partition, producer, first offset.
        ConsumedCommitted(u64, Arc<[Piece]>, Arc<[(u32, u64, u64)]>): Client Pill "Committed records",
        /// A registration is refused, because the session of the broker's previous incarnation has not expired.
        DuplicateRegistration: Vote HollowTriangle "BrokerRegistration refused",
        /// This incarnation of a restarted consumer joins without a member ID, so the group counts it as a new member.
        NewMember(u32): Gossip HollowTriangle "JoinGroup of a new member",
    }
}
