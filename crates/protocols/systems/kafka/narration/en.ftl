## Standing rules

why-kafka-rule-all = A partition's leader acknowledges a write once all in-sync replicas (ISR) have it.
    .rule = If a leader sends no heartbeat for { $timeout }, the controller elects another in-sync replica, if there is one.
why-kafka-rule-leader = A partition's leader acknowledges a write without waiting for its followers.
    .rule = Consumers see a record only once all in-sync replicas (ISR) have it. A broker that is silent for { $timeout } is fenced.
why-kafka-rule-none = Producers send each record to the partition's leader, and do not wait for a reply.
    .rule = They never learn whether it arrived. A broker that sends the controller no heartbeat for { $timeout } is fenced.

## Partitions and brokers

why-kafka-session = The controller waits for { $awaited }'s session to expire: { $elapsed } of { $limit }.
    .past = The controller waited for { $awaited }'s session to expire.
    .badge = fences { $awaited } in { $left }
    .rule = { $case ->
        [leader] It cannot tell a crashed broker from a slow one, so it elects a new leader only after { $limit } without a heartbeat.
        [follower] With acks=all, writes wait for every in-sync replica (ISR). After { $limit } without a heartbeat, { $awaited } is removed from the ISR.
        [watermark] Consumers see a record only once every in-sync replica (ISR) has it, so they wait until { $awaited } is removed from the ISR.
        [restarted] { $awaited } has restarted, but its new process can register only once the old one has sent no heartbeat for { $limit }.
       *[other] It cannot tell a crashed broker from a slow one, so it fences a broker only after { $limit } without a heartbeat.
    }
why-kafka-silent-follower = { $node-count ->
    [one] The leader { $node } waits for its follower { $awaited }, which still counts as in sync.
   *[other] The leaders { $node } wait for their follower { $awaited }, which still counts as in sync.
 }
    .rule = With acks=all, a leader acknowledges a write only once every in-sync replica (ISR) has it.
why-kafka-lag = { $node } waits for its follower { $awaited } to catch up on { $partition }: { $elapsed } of { $limit }.
    .past = { $node } waited for its follower { $awaited } to catch up on { $partition }.
    .rule = A commit needs every in-sync replica. The controller still hears { $awaited }, so only the leader's lag check, every { $check }, can remove it.
why-kafka-min-isr = { $node } refuses writes to { $partition }, because only { $have ->
    [one] one replica is
   *[other] { $have } replicas are
 } in sync and the minimum is { $need }.
    .badge = { $have } in sync, needs { $need }
    .rule = With acks=all, a leader rejects a write rather than store it on fewer than { $need } brokers. It waits for { $awaited } to catch up.
why-kafka-min-isr-hidden = { $node } commits nothing in { $partition }, because only { $have ->
    [one] one replica is
   *[other] { $have } replicas are
 } in sync and the minimum is { $need }.
    .badge = { $have } in sync, needs { $need }
    .rule = Without acks=all, it still accepts writes. But consumers do not see them until { $need } replicas are in sync.
why-kafka-leaderless = { $partition } has no leader, and waits for { $awaited-count ->
    [one] { $awaited }
   *[other] one of { $awaited }
 } to return.
    .rule = { $unclean ->
        [on] Unclean election lets any replica lead, but all replicas of this partition are fenced.
       *[off] Only a replica that was last in sync may lead, because any other could lack acknowledged records.
    }
why-kafka-stalled-takeover = { $node } has been elected to lead { $partition }, but cannot start because its disk does not sync.
    .rule = A new leader first syncs its leader epoch to disk. Its heartbeats continue, so the controller does not replace it.
why-kafka-reduced-isr = { $node } leads { $partition } without { $awaited }: { $have } of { $total } replicas in sync, with a minimum of { $need }.
    .rule = A record is committed once the in-sync replicas (ISR) have it. A replica can rejoin the ISR after it returns and catches up.
why-kafka-slow-leader = { $node } { $node-count ->
    [one] is slow, but remains a partition leader.
   *[other] are slow, but remain partition leaders.
 }
    .rule = Every write to a partition goes through its leader. The controller replaces a slow leader only after { $value } without a heartbeat.
why-kafka-slow-broker = { $node } { $node-count ->
    [one] is slow, but stays
   *[other] are slow, but stay
 } in the in-sync replicas (ISR).
    .rule = A commit waits for the slowest member of the ISR. A follower is removed only after it has lagged for { $value }.
why-kafka-stalled-broker = { $node } cannot sync to disk, but writes do not wait for a sync.
    .rule = Kafka relies on replication instead of fsync. Brokers append records to the page cache, which in this model never fills up.

## Controllers

why-kafka-awaits-majority = { $broker } cannot be replaced, because the controllers have no majority: { $have } of { $total }, and they need { $need }.
    .rule = Electing a leader or shrinking the in-sync replicas changes the metadata, and a majority of the controllers must store that.
why-kafka-awaits-controller = { $broker } cannot be replaced until the controllers have elected an active controller.
    .rule = Only the active controller fences brokers and elects leaders. A new one starts every broker's session timeout again.
why-kafka-no-majority = The controllers have no majority: { $have } of { $total } can work together, and they need { $need }.
    .rule = Writes do not pass through the controllers, so the current leaders carry on. But a broker that fails cannot be replaced.
why-kafka-controller-election = No active controller has a majority, so the controllers have to elect a new one.
    .rule = They start once it has been silent for { $timeout } (controller.quorum.fetch.timeout.ms). Writes do not pass through the controllers.
why-kafka-controller-missing = { $node } works without { $awaited }, because { $have } of the { $total } controllers are a majority.
    .rule = A metadata change needs { $need } controllers that can sync it to disk. Writes do not pass through the controllers.
why-kafka-slow-controller = { $node } { $node-count ->
    [one] is
   *[other] are
 } slow, but writes do not pass through the controllers.
    .rule = Controllers only track heartbeats and change the metadata. Producers and consumers talk to the brokers.

## Producers and consumers

why-kafka-request = { $node } still waits for a reply from { $awaited }, which has been fenced: { $elapsed } of { $limit }.
    .past = { $node } kept waiting for a reply from { $awaited }, which had been fenced.
    .badge = gives up on { $awaited } in { $left }
    .rule = A producer looks for a new leader only after an error, a closed connection or { $limit } without a reply (request.timeout.ms).
why-kafka-stale-metadata = { $node } has not yet learned that { $leader } now leads { $partition }.
    .rule = A producer caches each partition's leader. After an error, it asks one broker at a time for new metadata, and then retries.
why-kafka-unreachable-leader = { $node } cannot reach { $leader }, the leader of { $partition }.
    .rule = Only the leader accepts writes. The controller replaces it if its heartbeats stop, but not if a producer cannot reach it.
why-kafka-old-leader = { $awaited } still acknowledges { $node }'s writes to { $partition }, although { $leader } is now the leader.
    .rule = It has not heard of the election, and acks=1 needs no follower. It will truncate those records when it finds out.
why-kafka-blind-producer = { $node } still sends its records for { $partition } to { $awaited }, although { $leader } is now the leader.
    .rule = With acks=0, no reply tells the producer that its records are being lost.
why-kafka-fetch = { $node } gets no records from { $awaited }, which does not answer its fetches.
    .rule = A consumer reads from the leader that it knows, and looks for another after { $timeout } without a reply (request.timeout.ms).
why-kafka-consumer-gone = { $node } has stopped reading, and no other consumer takes over its partitions.
    .rule = Manually assigned partitions never move. Their records wait in the log, and producers do not wait for consumers.
why-kafka-consumer-full = { $node } cannot store what it processes, so it keeps retrying the same records.
    .rule = It polls again only after it has processed them. New records wait in the log, and producers do not wait for consumers.
why-kafka-slow-consumer = { $node } is slow, so records wait longer in the log before they are processed.
    .rule = A consumer fetches at its own pace. Its lag can grow, but producers do not wait for consumers.
why-kafka-member-session = The group coordinator waits for { $awaited }'s session to expire: { $elapsed } of { $limit }.
    .past = The group coordinator waited for { $awaited }'s session to expire.
    .badge = removes { $awaited } in { $left }
    .rule = { $case ->
        [restarted] { $awaited } has restarted as a new member, but its old process keeps its partitions until that session expires.
       *[silent] A member keeps its partitions until it has sent no heartbeat for { $limit }, so no other consumer reads them.
    }
why-kafka-member-gone = { $node } has stopped reading, but producers do not wait for consumers.
    .rule = A rebalance gives its partitions to the remaining members, if there are any. Until then, the records wait in the log.
why-kafka-rebalance = The group's rebalance waits for { $node } to rejoin.
    .rule = { $protocol ->
        [eager] In an eager rebalance, each member gives up all its partitions, and gets none until every member has rejoined.
       *[cooperative] In a cooperative rebalance, members keep reading their partitions, but none can move until every member has rejoined.
    }
why-kafka-open-transaction = The coordinator waits for { $awaited }'s open transaction to time out: { $elapsed } of { $limit }.
    .past = The coordinator waited for { $awaited }'s open transaction to time out.
    .rule = A read_committed reader stops at the first open transaction, so later results in that partition are held back too.
why-kafka-reader = { $node } may fall behind on the results, but no other node waits for a reader.
    .rule = Results stay in their topic, and each reader fetches them at its own pace.

## Decisions

why-kafka-fences = The controller fences { $node }, after { $timeout } without a heartbeat.
    .rule = A fenced broker cannot lead or count as in sync, so other in-sync replicas, if any, take over its partitions.
why-kafka-leads = { $clean ->
    [yes] { $node } is in sync, so it becomes the leader of { $partition }.
   *[unknown] { $node } becomes the leader of { $partition }, and its log is now the one that counts.
 }
    .rule = { $clean ->
        [yes] The controller picks a replica that was in sync up to the last commit, so the new leader has received every committed record.
       *[unknown] If no in-sync replica is left, the last leader may lead, or with unclean election any replica. Records that it lacks are lost.
    }
    .phase = Leader election
why-kafka-reroutes = { $node } refreshes its metadata and retries at { $leader }, which now leads { $partition }.
    .rule = A producer keeps each record and retries until a leader acknowledges it or its time runs out.
why-kafka-shrinks =
    .rule = A follower that has not caught up for { $value } leaves the in-sync replicas (ISR), once the controller agrees.
why-kafka-expands =
    .rule = A follower rejoins the in-sync replicas (ISR) once it has every committed record. From then on, commits wait for it again.
why-kafka-stands =
    .rule = A controller that gets no reply for { $timeout } asks for votes (controller.quorum.fetch.timeout.ms). It needs a majority to win.
why-kafka-active =
    .rule = A majority of the controllers has voted for it. It gives every broker a full session timeout to send a heartbeat.
    .phase = Controller election
why-kafka-inactive = { $node } steps down as the active controller.
    .rule = An active controller resigns if it sees a higher epoch, or if a majority no longer fetches its metadata log.
why-kafka-follows =
    .rule = Every change of leader raises the leader epoch. A broker that sees a higher epoch stops accepting writes.
why-kafka-disk-full =
    .rule = Kafka shuts down if it cannot write to its only log directory. Every restart fails until the disk has space.
why-kafka-duplicate =
    .rule = The controller cannot tell a restart from a second broker with the same ID, so the old session has to expire first.
why-kafka-unfences =
    .rule = An unfenced broker may lead again, and rejoins the in-sync replicas of each partition once it has caught up.
why-kafka-elects-blank =
    .rule = With no in-sync replica left, the controller falls back on a replica that may lack records. Followers then truncate to match it.
    .phase = Leader election
why-kafka-truncates =
    .rule = The leader's log wins. A follower uses leader epochs to find where the logs diverge, and discards everything after that.
why-kafka-vanished =
    .rule = Consumers read only committed records, but an unclean election, a power failure or a lost disk can still remove them.
why-kafka-rebalances =
    .rule = Whenever a member joins or leaves, all members rejoin the group so that the partitions can be assigned again.
    .phase = Rebalance
why-kafka-expels =
    .rule = After { $value } without a heartbeat, a member loses its partitions. Their next owner starts at the last committed offsets.
why-kafka-expels-dead =
    .rule = Without group.instance.id, a restarted consumer joins as a new member, so its old partitions are free only after { $value } without a heartbeat.
why-kafka-resumes =
    .rule = A consumer starts at its group's committed offset, so records that were processed after that commit are processed again.
why-kafka-slow =
    .rule = Heartbeats only show that the process is alive. A consumer that does not poll for { $value } counts as stuck.
why-kafka-refused =
    .rule = Only a member of the current generation may commit offsets, so the partition's new owner processes those records again.
why-kafka-fenced =
    .rule = An abort raises the producer epoch, and brokers reject writes from older epochs, so a zombie cannot commit.
why-kafka-refuses-timeout =
    .rule = An open transaction holds back read_committed readers, so brokers limit how long one may stay open.
why-kafka-aborts =
    .rule = A transaction that is still open after { $value } is aborted, so that read_committed readers can move past it.
why-kafka-aborts-sink =
    .rule = A transaction that is still open after { $value } is aborted, and read_committed readers skip its records.

## Risks

why-kafka-risk-acks = Producers count a record as written before the followers have it.
    .rule = If the leader fails first, a replica without the record takes over, and the producer never sends it again.
why-kafka-risk-unclean = A replica that is out of sync may become the leader.
    .rule = Its log then wins, so the records that it lacks are lost, even if they were acknowledged or read.
why-kafka-risk-retries = The leader cannot tell a producer's retry from a new record.
    .rule = Only an idempotent producer with acks=all numbers its records. Otherwise, a retry can duplicate or reorder them.
why-kafka-risk-results = A consumer writes its results and commits its offsets in two separate steps.
    .rule = If it fails between them, the next consumer repeats or skips those records.
why-kafka-risk-isolation = Readers get results before their transaction has committed.
    .rule = With read_uncommitted, they also read the results of transactions that abort later.
why-kafka-risk-markers = A transaction's commit marker reaches each partition separately.
    .rule = A reader can therefore see its results in one partition before those in another.
why-kafka-risk-page-cache = A record is committed once the in-sync replicas have it in memory, without an fsync.
    .rule = It is lost if all of them lose power or their disks. The in-sync replicas can shrink to the configured minimum of { $value }.

## Trade-offs

tradeoff-kafka-session =
    .lower = A pause of more than { $value } is now enough to cause a failover.
    .higher = After a crash, partitions wait up to { $value } for a new leader.
tradeoff-kafka-lag =
    .lower = A follower that lags for more than { $value } now drops out of the ISR, which leaves fewer copies.
    .higher = A slow follower can hold up commits for longer before it leaves the ISR.
tradeoff-kafka-member-session =
    .lower = A consumer that pauses for more than { $value } now causes a rebalance.
    .higher = The partitions of a failed consumer go unread for up to { $value }.
tradeoff-kafka-poll-interval =
    .lower = A consumer that needs more than { $value } for one batch now causes a rebalance.
    .higher = A stuck consumer keeps its partitions for up to { $value }.
tradeoff-kafka-max-poll =
    .lower = Consumers need more polls for the same number of records.
    .higher = A batch takes longer to process, and more records are processed again after a crash.
tradeoff-kafka-transaction =
    .lower = A healthy transaction that takes longer than { $value } can be aborted too.
    .higher = An abandoned transaction holds back read_committed readers for up to { $value }.
tradeoff-kafka-transaction-max =
    .higher = An abandoned transaction holds back read_committed readers for up to { $value }.
tradeoff-kafka-acks = Writes can be lost, duplicated or reordered.
    .all = Every write waits for the slowest in-sync replica.
tradeoff-kafka-linger =
    .lower = Producers send smaller batches, and so more requests.
    .higher = Each record waits up to { $value } before it is sent.
tradeoff-kafka-min-insync =
    .lower = Acknowledged writes have fewer copies, so fewer failures are enough to lose them.
    .higher = A partition refuses writes while fewer than { $value } replicas are in sync.
tradeoff-kafka-transaction-min-insync =
    .lower = The state of transactions has fewer copies, so fewer failures are enough to lose it.
tradeoff-kafka-replication =
    .lower = Acknowledged writes have fewer copies, so fewer failures are enough to lose them.
    .higher = Each record takes disk space and network traffic on more brokers.
tradeoff-kafka-unclean =
    .on = The new leader may lack acknowledged records, which are then lost.
    .off = A partition stays offline until a replica that was in sync returns.
tradeoff-kafka-controllers =
    .higher = It takes { $value } controllers, and every metadata change waits for a majority of them.
    .lower = A smaller quorum has fewer copies of the metadata.
tradeoff-kafka-idempotence =
    .on = Writes wait for all in-sync replicas, and a producer retries only one batch at a time.
tradeoff-kafka-commits =
    .transaction = Every batch of results needs several more round trips to commit.
tradeoff-kafka-isolation =
    .read_committed = Readers wait behind the oldest open transaction.
tradeoff-kafka-write-back =
    .lower = The disks do more work, and the newest records are still only in memory.
    .higher = A power failure loses more records.
tradeoff-kafka-sharing =
    .cooperative = A partition that moves needs two rebalances, and its uncommitted records can be processed again.
