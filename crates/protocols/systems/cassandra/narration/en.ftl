## Standing rules

why-cassandra-rule = { $copies ->
    [one] Each row has one replica. Writes use the consistency level { $write }, and reads use { $read }.
   *[other] Each row has { $copies } replicas. Writes use the consistency level { $write }, and reads use { $read }.
 }
    .rule = Any node can coordinate a request. The level sets how many replicas it waits for, and the highest timestamp wins.
why-cassandra-rule-lwt = Every request is a lightweight transaction, which runs Paxos among the replicas of its row.
    .rule = Any node can coordinate a transaction, but it needs a majority of those replicas.

## Consistency levels

why-cassandra-too-few-up = { $have ->
    [0] { $level } needs { $need } of { $copies } replicas, but for some rows none is up and reachable.
    [one] { $level } needs { $need } of { $copies } replicas, but for some rows only one is up and reachable.
   *[other] { $level } needs { $need } of { $copies } replicas, but for some rows only { $have } are up and reachable.
 }
    .rule = { $operation ->
        [read] A coordinator needs that many replies. Without { $awaited }, reads for { $percent }% of the ring time out, or fail as Unavailable once gossip notices.
        [write] A coordinator needs that many replies. Without { $awaited }, writes for { $percent }% of the ring time out, or fail as Unavailable once gossip notices.
        [both] A coordinator needs that many replies. Without { $awaited }, reads and writes for { $percent }% of the ring time out, or fail as Unavailable once gossip notices.
       *[lwt] Paxos needs a quorum. Without { $awaited }, transactions for { $percent }% of the ring fail.
    }
why-cassandra-too-few-ready = { $have ->
    [0] { $level } needs { $need } of { $copies } replicas, but for { $percent }% of the ring { $node } can use none.
   *[other] { $level } needs { $need } of { $copies } replicas, but for some rows { $node } can use only { $have } of them.
 }
    .rule = { $operation ->
        [read] It cannot use { $awaited }. A replica serves reads only if it is reachable, is marked as up, and is not rebuilding.
       *[other] It cannot use { $awaited }. A replica counts only if it is reachable, is marked as up, and is not waiting for its disk or its data.
    }
why-cassandra-too-few-in-datacenter = { $have ->
    [0] One datacenter has no replica available for { $level }.
    [one] One datacenter has only 1 replica available for { $level }.
   *[other] One datacenter has only { $have } replicas available for { $level }.
 }
    .rule = { $operation ->
        [read] This level needs { $need } of { $copies } replicas in each datacenter. { $node } cannot use { $awaited }, so reads fail for { $percent }% of the ring.
        [write] This level needs { $need } of { $copies } replicas in each datacenter. { $node } cannot use { $awaited }, so writes fail for { $percent }% of the ring.
       *[both] This level needs { $need } of { $copies } replicas in each datacenter. { $node } cannot use { $awaited }, so reads and writes fail for { $percent }% of the ring.
    }
why-cassandra-too-few-nodes = { $scope ->
    [each] { $level } needs { $need } of { $copies } replicas in each datacenter, but some rows have only { $have } that can count.
   *[all] { $level } needs { $need } of { $copies } replicas, but some rows have only { $have } that can count.
 }
    .rule = The level is computed from the replication factor, even if too few nodes exist to hold that many replicas.
why-cassandra-no-coordinator = No node is accepting clients.
    .rule = A node coordinates requests only while it is running, has its data, and has let gossip settle after a restart.
why-cassandra-enough = { $scope ->
    [each] Coordinators continue without { $awaited }, because { $level } needs only { $required } of the { $copies } replicas in each datacenter.
   *[all] Coordinators continue without { $awaited }, because { $level } needs only { $required } of the { $copies } replicas.
 }
    .rule = A client whose coordinator stops answering loses its pending requests. In this model, it then moves on to the next node.
why-cassandra-slow-replica = { $scope ->
    [each] Other coordinators need not wait for { $node }, because { $level } needs only { $required } of the { $copies } replicas in each datacenter.
   *[all] Other coordinators need not wait for { $node }, because { $level } needs only { $required } of the { $copies } replicas.
 }
    .rule = The fastest replicas satisfy the level. A slow node still delays the requests that it coordinates, and reads that ask it first.
why-cassandra-slow-needed = { $scope ->
    [each] Some requests wait for { $node }, because { $level } needs { $required } of { $copies } replicas in each datacenter.
   *[all] Some requests wait for { $node }, because { $level } needs { $required } of { $copies } replicas.
 }
    .rule = A request is as slow as the slowest replica that its consistency level needs.
why-cassandra-contention = Transactions on { $key } compete, and preempt each other's Paxos rounds.
    .rule = A higher ballot makes a coordinator back off and start over. It times out after { $timeout }, or at once if only a minority accepted its proposal.
why-cassandra-purged-tombstone = { $node } { $node-count ->
    [one] has
   *[other] have
 } a deleted value of { $key }, whose tombstone has been purged.
    .rule = A tombstone is kept only for the grace period, { $value }. If a replica misses the delete for longer, its old value comes back.

## Gossip

why-cassandra-silent = { $node } waits for a heartbeat from { $awaited } before marking it as down: { $elapsed } of { $limit }.
    .past = { $node } kept { $awaited } marked as up while the failure detector waited for its heartbeat.
    .rule = { $reads ->
        [retry] Other replicas meet the consistency level. A request that { $awaited } coordinates can fail, and its client then moves to another node.
        [wait] Until then, a read that asks { $awaited } times out, because without speculative retry it asks no other replica.
       *[short] Until then, requests that need { $awaited } time out. Afterward, the coordinator rejects them at once.
    }
why-cassandra-indirect-gossip = { $node } cannot reach { $awaited }, but keeps it marked as up.
    .rule = Other nodes pass on the heartbeats of { $awaited } by gossip, so { $node } keeps sending it requests that get no answer.
why-cassandra-settles = { $node } has restarted, and waits for gossip to settle: { $elapsed } of { $limit }.
    .past = { $node } waited for gossip to settle before it accepted clients.
    .rule = It already serves as a replica, but accepts no clients until it has had time to learn which nodes are up.
why-cassandra-hints = { $count ->
    [one] { $node } is waiting for one hint from { $awaited }, for a write that it did not acknowledge.
   *[other] { $node } is waiting for { $count } hints from { $awaited }, for writes that it did not acknowledge.
 }
    .rule = Coordinators replay their hints every { $period }. Until then, a read that asks only { $node } can return an old value.

## Disks and clocks

why-cassandra-disk-full = The disk of { $node } is full, so its next write will take it out of service.
    .rule = By default, Cassandra stops serving when a write to disk fails (commit_failure_policy and disk_failure_policy).
why-cassandra-stopped = { $node } stopped when its disk filled up, and stays out of service until you restart it.
    .rule = Its share of the requests succeeds only if the remaining replicas can meet the consistency level.
why-cassandra-disk-lags = { $node } cannot sync, but still acknowledges writes from memory: { $elapsed } of { $limit }.
    .past = { $node } kept acknowledging writes from memory while its disk was stalled.
    .rule = In periodic mode, writes wait for the disk only once the last sync is more than { $limit } old.
why-cassandra-disk-blocks = { $node } acknowledges no writes, because its commit log cannot be synced.
    .rule = Gossip needs no disk, so it stays marked as up. A write succeeds if enough other replicas acknowledge it.
why-cassandra-ring-delay = { $node } has lost its disk, and waits before it streams its rows back: { $elapsed } of { $limit }.
    .past = { $node } had lost its disk, and waited for the ring delay before streaming its rows back.
    .rule = It first learns the ring by gossip (the ring delay). Until it has its data, its peers treat it as down and keep hints for it.
why-cassandra-rebuilds = { $node } is streaming its rows back from the other replicas.
    .rule = It serves no reads until it has them all. A write that was only on its lost disk cannot be recovered.
why-cassandra-clock = The clock of { $node } is off by { $error }, and it supplies the timestamps of its writes.
    .rule = The highest timestamp wins, so a later write can be acknowledged and then lose to an earlier one.
why-cassandra-clock-unused = The clock of { $node } is off by { $error }, but it supplies no write timestamps.
    .rule = { $source ->
        [client] Clients stamp their own writes, so the clock of a server does not affect which write wins.
       *[coordinator] Coordinators stamp the writes, so the clock of a client does not affect which write wins.
    }
why-cassandra-clock-lwt = The clock of { $node } is off by { $error }, but that cannot reorder transactions.
    .rule = Paxos accepts only a ballot that is higher than all earlier ones, so a coordinator whose clock is behind has to retry.

## Risks

why-cassandra-no-overlap = A read at { $read } can miss a write at { $write }, because they need not share a replica.
    .rule = A read is sure to see a write only if their levels together need more replicas than the row has (R + W > N).
why-cassandra-no-read-repair = Reads do not repair the stale replicas that they find.
    .rule = One read can return a write that has reached only a minority, and the next read can then miss it.
why-cassandra-timestamps = The write with the highest timestamp wins, even if it was not the last one.
    .rule = Overlapping quorums find the highest timestamp, but only Paxos puts the writes in their real order.
why-cassandra-one-copy = A write at { $write } is acknowledged once a single node has it.
    .rule = If that node loses the write before another replica has received it, the write is gone.
why-cassandra-periodic = Replicas acknowledge writes before syncing them, and sync only every { $period }.
    .rule = A power cut loses the writes since the last sync, and even a crash of the process loses the most recent ones.
why-cassandra-lost-disks = A write survives only as long as a replica that has it keeps its disk.
    .rule = A node that has lost its disk streams each range from one other replica, which may not have every write.

## Decisions

why-cassandra-down =
    .rule = Each node runs its own phi accrual failure detector. It sends no requests to a node that it has marked as down.
why-cassandra-hears-shutdown =
    .rule = A node that stops deliberately tells the others, so they need not wait for their failure detectors.
why-cassandra-up =
    .rule = Once gossip brings a new heartbeat and the node answers an echo request, it receives requests again.
why-cassandra-delivers =
    .rule = A coordinator keeps a hint for each write that a replica misses, and tries to deliver it while the replica is marked as up.
    .phase = Hinted handoff
why-cassandra-disk-failure =
    .rule = By default, a failed disk write takes the node out of service until an operator restarts it.
why-cassandra-joins =
    .rule = A joining node receives new writes at once, but serves reads only after it has streamed the existing rows.
why-cassandra-replaces =
    .rule = A replacement streams the dead node's ranges from the other replicas, so no other range has to move.
why-cassandra-joined =
    .rule = A node serves reads only once it has streamed all of its ranges.
why-cassandra-leaves =
    .rule = A leaving node keeps serving its ranges until it has streamed them to their new replicas.
why-cassandra-join-refused =
    .rule = Only one node may join or leave at a time, so that read and write quorums keep overlapping.
why-cassandra-source-away =
    .rule = A new node streams each range from the replica that it takes over from, so that a write stays on a quorum.
why-cassandra-no-repair =
    .rule = A repair compares the Merkle trees of all replicas of a range, so they must all be up.
why-cassandra-repaired =
    .rule = A repair compares the replicas' Merkle trees, and copies the rows that differ.
why-cassandra-purges =
    .rule = Once the tombstone is gone, a replica that missed the delete can bring the row back.

## Trade-offs

tradeoff-cassandra-read = Reads and writes may no longer overlap, so a read can return an old value.
    .quorum = Requests fail unless a majority of the replicas answers, and they do not wait for the others.
    .local_quorum = Only the coordinator's datacenter counts, so a read in another datacenter can return an old value.
    .all = A request fails if a single replica does not answer.
    .each_quorum = Requests wait for every datacenter, and fail if one has no quorum.
tradeoff-cassandra-write = Reads and writes may no longer overlap, so a read can return an old value.
    .quorum = Requests fail unless a majority of the replicas answers, and they do not wait for the others.
    .local_quorum = Only the coordinator's datacenter counts, so a read in another datacenter can return an old value.
    .all = A request fails if a single replica does not answer.
    .each_quorum = Requests wait for every datacenter, and fail if one has no quorum.
tradeoff-cassandra-replication =
    .higher = Every row takes more disk space, and every write goes to more nodes.
    .lower = Fewer lost disks are enough to lose data.
tradeoff-cassandra-read-repair =
    .blocking = A read that finds a stale replica waits until it has been repaired.
    .none = A read can return an older value than the read before it.
tradeoff-cassandra-lwt =
    .on = Every write takes four round trips, and concurrent transactions on a row can time out.
    .off = Operations are no longer linearizable. Of concurrent writes, the one with the highest timestamp wins.
tradeoff-cassandra-timestamps =
    .client = The order of the writes now depends on the clients' clocks.
    .coordinator = The order of the writes now depends on the servers' clocks.
tradeoff-cassandra-commitlog-sync =
    .batch = Every write waits for a disk sync.
    .periodic = A crash can lose writes that a replica has acknowledged.
tradeoff-cassandra-phi-convict-threshold =
    .lower = A shorter pause is now enough to mark a healthy node as down.
    .higher = A real failure takes longer to detect.
tradeoff-cassandra-speculative-retry =
    .on = Slow reads are sent to one more replica, which adds load.
    .off = A read that asks a silent replica times out.
tradeoff-cassandra-gc-grace =
    .higher = Tombstones take up space and slow down reads for longer.
    .lower = A shorter outage of a replica is enough to bring a deleted row back.
