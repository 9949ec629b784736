//! The requests and responses between nodes, modeled on Kafka's protocol.

use std::sync::Arc;

use netsplit_sim::node::NodeId;

use super::log::Batch;
use super::metadata::{Entry, Partition};
use netsplit_parts::messages;

/// The error code in a broker's response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Code {
    NoError,
    /// The broker is not the leader or coordinator, or the leader epoch does not match.
    NotLeader,
    /// The ISR is below min.insync.replicas, and nothing was written.
    NotEnoughReplicas,
    /// The records were written, but the ISR then fell below min.insync.replicas.
    NotEnoughReplicasAfterAppend,
    /// The sequence number is out of order.
    OutOfOrderSequence,
    /// The member is unknown, or its generation is outdated.
    IllegalGeneration,
    /// The producer has been fenced by a newer epoch.
    ProducerFenced,
    /// Another change to the transaction is in progress, so the request must be retried.
    ConcurrentTransactions,
}

/// A group member and its partitions.
pub type MemberPartitions = (NodeId, Arc<[u32]>);

/// The status that the group coordinator reports to a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MemberStatus {
    /// The member is still in the group.
    Stable,
    /// A rebalance is in progress, so the member must rejoin.
    RebalanceInProgress,
    /// Another rebalance began while the member was waiting for its assignment.
    Rejoin,
    /// The member is not in the group, or has missed a generation.
    UnknownMember,
    /// Another broker coordinates the group.
    NotCoordinator,
}

/// The part of a produce request for one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PartitionRecords {
    pub(crate) partition: u32,
    /// The batches, in order.
    pub(crate) batches: Arc<[Batch]>,
}

/// A fetch position in one partition. From a follower, it also acknowledges all earlier records.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FetchPosition {
    pub(crate) partition: u32,
    /// The leader epoch that the fetcher expects.
    pub(crate) epoch: u32,
    /// The first offset to fetch.
    pub(crate) offset: u64,
    /// The leader epoch of the last fetched record.
    pub(crate) last: Option<u32>,
}

/// The part of a fetch response for one partition.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FetchedPartition {
    pub(crate) partition: u32,
    /// The offset that was asked for.
    pub(crate) from: u64,
    pub(crate) code: Code,
    /// Set if the logs diverge: the leader's latest epoch that is not newer than the fetcher's, and its end
    /// offset.
    pub(crate) divergence: Option<(u32, u64)>,
    /// The high watermark.
    pub(crate) high: u64,
    pub(crate) batches: Arc<[Batch]>,
}

/// An ISR change that a leader proposes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct IsrProposal {
    pub(crate) partition: u32,
    pub(crate) leader_epoch: u32,
    /// The partition's epoch, as the leader knows it.
    pub(crate) epoch: u32,
    pub(crate) isr: Vec<u32>,
}

/// The controller's response to a proposed ISR change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum IsrVerdict {
    /// Accepted, with the partition's new state.
    Accepted(Arc<Partition>),
    /// Rejected, because a proposed member is fenced.
    IneligibleReplica,
    /// Rejected, because the leader's state is outdated. The metadata log will update it.
    Stale,
}

/// A controller's response to a metadata log fetch.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum MetadataFetchResult {
    /// Records from the log, and the high watermark.
    Records { start_offset: u64, entries: Arc<[Entry]>, high_watermark: u64 },
    /// The logs diverge: the controller's latest epoch that is not newer than the fetcher's, and its end
    /// offset.
    Diverged { epoch: u32, end: u64 },
    /// The request went to the wrong controller or had an old epoch. Names the active controller, if known.
    Redirect(Option<NodeId>),
}

messages! {
    /// A message between Kafka nodes. Most requests and responses start with a request id.
    pub enum Kafka {
        /// Sends a producer's records to a leader.
        Produce(u64, Arc<[PartitionRecords]>): Client Square,
        /// The error code for each partition of a produce request.
        ProduceResponse(u64, Arc<[(u32, Code)]>): Client TickSquare "Produce answer",
        /// A follower's fetch: request id, broker epoch, positions.
        Fetch(u64, u64, Arc<[FetchPosition]>): Append TickSquare,
        /// The response to a follower's fetch.
        FetchResponse(u64, Arc<[FetchedPartition]>): Append Square "Fetch answer",
        /// A consumer's fetch.
        ConsumerFetch(u64, Arc<[FetchPosition]>): Client Circle "Consumer fetch",
        /// The response to a consumer's fetch.
        ConsumerFetchResponse(u64, Arc<[FetchedPartition]>): Client Pill "Consumer fetch answer",
        /// Requests the partition leaders.
        Metadata: Client Diamond,
        /// The leader and leader epoch of each partition.
        MetadataResponse(Arc<[(Option<u32>, u32)]>): Client HollowCircle "Metadata answer",
        /// Requests the latest readable offset of these partitions.
        ListOffsets(Arc<[u32]>): Client Hexagon,
        /// The high watermark of each requested partition that the broker leads.
        ListOffsetsResponse(Arc<[(u32, u64)]>): Client HollowCircle "ListOffsets answer",
        /// Requests the group's committed offsets.
        OffsetFetch(u64): Client HollowTriangle,
        /// The committed offsets, or `None` if the broker is not the coordinator or the offsets are not
        /// stable yet.
        OffsetFetchResponse(u64, Option<Arc<[(u32, u64)]>>): Client HollowCircle "OffsetFetch answer",
        /// Commits the offsets of a consumer with manually assigned partitions.
        OffsetCommit(u64, Arc<[(u32, u64)]>): Client Triangle,
        /// The outcome of an offset commit.
        OffsetCommitResponse(u64, Code): Client HollowCircle "OffsetCommit answer",
        /// Registers a broker: its incarnation, and whether its disk is empty.
        BrokerRegistration(u32, bool): Vote Diamond "BrokerRegistration",
        /// Confirms a registration: incarnation and broker epoch.
        BrokerRegistrationResponse(u32, u64): Vote HollowCircle "BrokerRegistration answer",
        /// A broker's heartbeat: its broker epoch, and the number of metadata records that it has applied.
        BrokerHeartbeat(u64, u64): Vote HollowSquare "BrokerHeartbeat" (heartbeat),
        /// The heartbeat response, which says whether the broker is fenced.
        BrokerHeartbeatResponse(bool): Vote HollowCircle "BrokerHeartbeat answer" (heartbeat),
        /// Proposes ISR changes: request id, broker epoch, proposals.
        AlterPartition(u64, u64, Arc<[IsrProposal]>): Vote Hexagon,
        /// The outcome of each proposed ISR change.
        AlterPartitionResponse(u64, Arc<[(u32, IsrVerdict)]>): Vote TickSquare "AlterPartition answer",
        /// Fetches the metadata log: controller epoch, offset, epoch of the previous record, and known high
        /// watermark.
        MetadataLogFetch(u32, u64, u32, u64): Data TickSquare "Metadata log fetch",
        /// The response to a metadata log fetch, or a redirect, with the controller's epoch.
        MetadataLogFetchResponse(u32, MetadataFetchResult): Data Square "Metadata log",
        /// Requests a vote or a pre-vote.
        Vote{
            /// Whether this is a pre-vote.
            is_pre_vote: bool,
            epoch: u32,
            /// The epoch of the candidate's last record, and the length of its log.
            last: (u32, u64)
        }: VoteRequest Diamond,
        /// The response to a vote request.
        VoteResponse{
            /// Whether this answers a pre-vote.
            is_pre_vote: bool,
            epoch: u32,
            granted: bool
        }: VoteRequest Triangle "Vote answer",
        /// Announces that the sender is the active controller in this epoch.
        BeginQuorumEpoch(u32): VoteRequest HollowSquare,
        /// Asks to join the group, and lists the partitions that the consumer owns.
        JoinGroup(Arc<[u32]>): Gossip Diamond,
        /// Announces the new generation. The group leader also gets the member list, to compute the
        /// assignment.
        JoinGroupResponse(u32, Option<Arc<[MemberPartitions]>>): Gossip HollowCircle "JoinGroup answer",
        /// Requests the member's assignment for this generation. The group leader includes the whole
        /// assignment.
        SyncGroup(u32, Option<Arc<[MemberPartitions]>>): Gossip Triangle,
        /// The generation and the member's assigned partitions.
        SyncGroupResponse(u32, Arc<[u32]>): Gossip Pill "Share of the partitions",
        /// A member's heartbeat, with its generation.
        Heartbeat(u32): Gossip HollowSquare "Heartbeat" (heartbeat),
        /// The group's generation and the member's status.
        HeartbeatResponse(u32, MemberStatus): Gossip HollowTriangle "Heartbeat answer" (heartbeat),
        /// Removes the sender from the group.
        LeaveGroup: Gossip Hexagon,
        /// A heartbeat in the consumer protocol, with the partitions that the member owns. The response is
        /// its assignment.
        ConsumerGroupHeartbeat(Arc<[u32]>): Gossip Square "ConsumerGroupHeartbeat" (heartbeat),
        /// A group member's offset commit: request id, generation, offsets.
        MemberOffsetCommit(u64, u32, Arc<[(u32, u64)]>): Client Triangle "OffsetCommit of a member",
        /// Fences a producer's earlier instances, and aborts their open transaction: request id, producer id.
        InitProducerId(u64, u64): Vote Diamond,
        /// The reply to `InitProducerId` or `EndTxn`: request id, outcome, new producer epoch.
        TxnResponse(u64, Code, u32): Vote HollowCircle "Transaction answer",
        /// Adds a partition to a transaction: request id, producer id, epoch, partition.
        AddPartitionsToTxn(u64, u64, u32, u32): Vote Hexagon,
        /// The outcome of adding the partition.
        AddPartitionsToTxnResponse(u64, Code): Vote TickSquare "AddPartitionsToTxn answer",
        /// Commits offsets as part of a transaction.
        TxnOffsetCommit{
            number: u64,
            /// The generation, if the consumer is a group member.
            generation: Option<u32>,
            producer: u64,
            epoch: u32,
            /// The offset for each partition.
            offsets: Arc<[(u32, u64)]>
        }: Client Triangle,
        /// Ends a transaction: request id, producer id, epoch, and whether to commit.
        EndTxn(u64, u64, u32, bool): Vote Triangle,
        /// Asks a leader to write markers: producer id, new epoch, whether they commit, partitions.
        WriteTxnMarkers(u64, u32, bool, Arc<[u32]>): Append Pill,
        /// The producer id, the epoch, and the outcome of writing each partition's marker.
        WriteTxnMarkersResponse(u64, u32, Arc<[(u32, Code)]>): Append HollowCircle "WriteTxnMarkers answer",
        /// Requests the committed offsets, provided that no open transaction has pending offsets for these
        /// partitions.
        StableOffsetFetch(u64, Arc<[u32]>): Client HollowTriangle "OffsetFetch, stable",
        /// A `read_committed` fetch, which stops at the last stable offset.
        ReadCommittedFetch(u64, Arc<[FetchPosition]>): Client Circle "Consumer fetch, read_committed",
        /// The fetched records, and the aborted transactions among them: partition, producer id, first
        /// offset.
        ReadCommittedFetchResponse(u64, Arc<[FetchedPartition]>, Arc<[(u32, u64, u64)]>):
            Client Pill "Committed records",
        /// A registration is refused, because the session of the broker's previous incarnation has not expired.
        DuplicateRegistration: Vote HollowTriangle "BrokerRegistration refused",
        /// This incarnation of a restarted consumer joins without a member ID, so the group counts it as a new member.
        JoinGroupAsNewMember(u32): Gossip HollowTriangle "JoinGroup of a new member",
    }
}
