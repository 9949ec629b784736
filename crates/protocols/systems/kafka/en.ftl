kafka = Apache Kafka
    .purpose = Event log
    .summary = A topic is a log that is split into partitions. Followers replicate each partition by fetching from its leader.
kafka-group-producers = Producers
kafka-group-consumers = Consumers
kafka-group-results = Results
kafka-group-cluster = Cluster
kafka-param-partitions = Partitions
    .help = The number of logs that the topic is split into. A record's key determines its partition (num.partitions; Kafka's default is 1).
kafka-param-replication = Replication factor
    .help = The number of brokers that store each partition (default.replication.factor; Kafka's default is 1).
kafka-param-min-insync = Minimum in-sync replicas
    .help = If a partition has fewer in-sync replicas (ISR) than this, it rejects acks=all writes and consumers see no new records (min.insync.replicas).
kafka-param-unclean = Unclean leader election
    .help = Lets an out-of-sync replica become leader if no in-sync replica is available. Any records that it lacks are lost (unclean.leader.election.enable).
kafka-param-elr = Eligible leader replicas
    .help = A replica that leaves the ISR when the ISR falls below its minimum size still has every committed record, so it can be elected leader (eligible.leader.replicas.version; on in new clusters since 4.1).
kafka-param-acks = Acknowledgments (acks)
    .help = When the producer considers a record written: once all in-sync replicas have it (acks=all), once the leader has it (acks=1), or as soon as it is sent (acks=0).
    .all = all
kafka-param-idempotence = Idempotent producer
    .help = Uses sequence numbers so that retries cannot duplicate or reorder records (enable.idempotence). Requires acks=all.
kafka-param-linger = Linger
    .help = How long a producer collects records before it sends them (linger.ms).
kafka-param-records = Records per call
    .help = The number of records that a client writes to a partition each time it publishes.
kafka-param-consumers = Consumers
    .help = The number of consumers. The topic's partitions are divided among them.
kafka-param-commits = Offset commits
    .help = When a consumer commits its offsets. After a crash, consumption resumes from the last committed offset.
    .auto = Auto-commit every 5 s
    .after = After processing
    .before = Before processing
    .transaction = In a transaction
kafka-param-processing = Processing time per record
    .help = How long a consumer takes to process one record.
kafka-param-max-poll = Maximum records per poll
    .help = The maximum number of records that one poll returns to a consumer (max.poll.records).
kafka-param-offset-reset = Offset reset
    .help = Where a consumer starts if its group has no committed offset (auto.offset.reset). By default, it skips to the end of the partition, unless it uses transactions or is part of a design.
    .default = Default
    .latest = Latest
    .earliest = Earliest
kafka-param-sharing = Partition assignment
    .help = How consumers get their partitions. An eager rebalance stops the whole group, whereas a cooperative one revokes only the partitions that move. With group.protocol=consumer, the coordinator computes the assignment.
    .assigned = Manual
    .eager = Eager rebalance
    .cooperative = Cooperative rebalance
    .consumer = Consumer protocol
kafka-param-join = Join delay
    .help = How long a consumer waits before it joins the group. Set this on an individual consumer.
kafka-param-poll-interval = Maximum poll interval
    .help = A consumer that does not poll for this long leaves its group (max.poll.interval.ms).
kafka-param-member-session = Consumer session timeout
    .help = If a consumer sends no heartbeat for this long, the coordinator removes it from the group (session.timeout.ms).
kafka-param-readers = Result readers
    .help = The number of nodes that read a second topic, which holds results. If there is at least one reader, consumers write one result to that topic for each record that they process.
kafka-param-isolation = Isolation level
    .help = With read_uncommitted, readers see all results. With read_committed, they skip aborted transactions and stop at the first open one (isolation.level). In a design, this applies to the consumers of a topic that Flink writes.
    .read_uncommitted = Read uncommitted
    .read_committed = Read committed
kafka-param-transaction = Transaction timeout
    .help = The coordinator aborts a transaction that stays open for longer than this (transaction.timeout.ms). It checks every 10 s.
kafka-param-transaction-max = Maximum transaction timeout
    .help = Brokers refuse a producer that asks for a longer transaction timeout than this (transaction.max.timeout.ms).
kafka-param-transaction-min-insync = Minimum in-sync replicas of the transaction log
    .help = If the transaction log has fewer in-sync replicas than this, no transaction can begin or commit (transaction.state.log.min.isr).
kafka-param-controllers = Controllers
    .help = The size of the KRaft quorum. A majority of the controllers is needed to elect partition leaders.
kafka-param-session = Broker session timeout
    .help = A broker that sends no heartbeat for this long is fenced: the controller treats it as dead and elects new leaders for its partitions (broker.session.timeout.ms).
kafka-param-broker-heartbeat = Broker heartbeat interval
    .help = How often a broker sends a heartbeat to the active controller (broker.heartbeat.interval.ms).
kafka-param-member-heartbeat = Consumer heartbeat interval
    .help = How often a consumer sends a heartbeat to its coordinator, with eager or cooperative rebalancing (heartbeat.interval.ms).
kafka-param-group-heartbeat = Heartbeat interval of the consumer protocol
    .help = How often a consumer sends a heartbeat if the coordinator assigns the partitions (group.consumer.heartbeat.interval.ms).
kafka-param-offsets-replication = Replication factor of the offsets topic
    .help = The number of brokers that store committed offsets (offsets.topic.replication.factor). While all of them are down, consumers can neither commit nor join a group.
kafka-param-transaction-replication = Replication factor of the transaction log
    .help = The number of brokers that store the state of transactions (transaction.state.log.replication.factor).
kafka-param-lag = Maximum replica lag
    .help = A follower that has not caught up with its leader for this long is removed from the ISR (replica.lag.time.max.ms).
kafka-param-write-back = Write-back interval
    .help = How often the operating system flushes its page cache to disk (at least every 35 s). Records in the page cache survive if the broker process is killed, but not if the power fails.
kafka-param-sync = Disk sync time
    .help = How long an fsync takes. Controllers sync every metadata record, but brokers do not sync the records that they append.
kafka-param-broken =
    .help = Plants one of these bugs for you to find: followers truncate to their own high watermark after a leader change; a majority is enough to commit; a leader shrinks the ISR before the controller agrees; the coordinator accepts offset commits from former members; a new leader forgets producers' sequence numbers; or leaders accept writes from fenced producers.
    .truncates = Truncates to high watermark
    .majority = Commits on a majority
    .shrinks = Shrinks the ISR too early
    .old_commits = Accepts stale commits
    .forgets = Forgets sequence numbers
    .zombies = Accepts zombie producers
kafka-series-lag = Consumer lag
    .unit = records
kafka-series-uncommitted = Uncommitted
    .unit = records
kafka-series-smallest-isr = Smallest ISR
kafka-series-offline = Offline partitions
kafka-series-acknowledged = Acknowledged
    .name = Records acknowledged, even after a timeout
kafka-series-processed = Processed
    .name = Processed records
kafka-series-again = Processed again
kafka-series-skipped = Never processed
kafka-series-results = Results read
kafka-series-results-again = Results read twice
kafka-series-undecided = Results held back
chart-records = Records
kafka-lane-partitions = Leaders
kafka-lane-group = Consumers
kafka-promise-durable = An acknowledged record is never lost.
kafka-promise-in-sync = Every running in-sync replica matches the current leader's log up to the high watermark.
kafka-promise-reads-stay = Every new leader has the records that consumers have already read.
kafka-promise-offsets-rise = A commit never moves a group's offset backward.
kafka-promise-once = A producer's records are written without duplicates and in order.
kafka-promise-exactly-once = The committed results neither repeat nor skip a record.
kafka-promise-read-committed = A reader sees a result only after its transaction commits.
kafka-promise-all-at-once = The results of a transaction may become visible at different times.
kafka-promise-live = While producers are sending, at least one record is acknowledged every 10 s.
members-kafka = The set of brokers is fixed. A broker that restarts registers with the controllers again.

role-kafka-broker = Broker
role-kafka-fenced = Fenced
role-kafka-controller = Controller
role-kafka-candidate = Candidate
role-kafka-active = Active controller
role-kafka-consumer = Consumer
role-kafka-reader = Reader of all results
role-kafka-reader-committed = Reader of committed results
kafka-log = log
kafka-p0 = p0
kafka-p1 = p1
kafka-p2 = p2
kafka-p3 = p3
kafka-p4 = p4
kafka-p5 = p5
kafka-replicas = replicas
kafka-partitions = partitions
kafka-offsets = committed offsets
kafka-brokers = brokers
kafka-reads = assigned partitions
kafka-metadata = metadata committed
kafka-truncated = records truncated
kafka-requests = requests in flight
kafka-generation = generation
kafka-processed = records processed
kafka-results = results read
kafka-results-again = read twice
kafka-open = open transaction
kafka-waits = The rebalance is waiting for { $others } to rejoin. Already rejoined: { $ready }.
kafka-rebalances = starts a rebalance because { $node } has asked to join the group
kafka-expels = removes { $node } from the group because its session has timed out
kafka-slow = leaves the group because it has not polled within max.poll.interval.ms
kafka-refused = fails to commit its offsets because the group has rebalanced without it
kafka-aborts = aborts the transaction of { $node } because it has timed out
kafka-refuses-timeout = refuses a producer, because its transaction timeout of { $timeout } is above the maximum of { $limit }
kafka-fenced = learns that its transaction was aborted, and requests a new producer epoch
kafka-murmur2 = murmur2
kafka-partition = partition
kafka-way = The producer sends the record to { $owner }, which leads { $partition }.
kafka-way-nobody = { $partition } has no leader, so the producer waits.
kafka-stands = starts a pre-vote for epoch { $epoch } because it has not heard from an active controller
kafka-active = becomes the active controller in epoch { $epoch }
kafka-inactive = steps down as active controller because epoch { $epoch } has begun or it has lost its majority
kafka-fences = fences { $node } because its heartbeats have stopped
kafka-duplicate = refuses to register { $node }, because the session of its previous process has not expired
kafka-elects-blank = makes { $node } the leader of { $partition }, although { $node } restarted with an empty disk
kafka-disk-full = exits because its disk is full
kafka-expels-dead = removes the previous process of { $node } from the group, because its session has expired
kafka-warning-min-insync = min.insync.replicas is { $minimum }, but the number of replicas per partition is only { $replicas }, so the minimum is capped at { $replicas }.
kafka-warning-broker-heartbeat = The broker heartbeat interval ({ $interval }) is more than half of the session timeout ({ $session }), so healthy brokers may be fenced. Lower broker.heartbeat.interval.ms.
kafka-warning-member-heartbeat = Kafka requires the consumers’ heartbeat interval ({ $interval }) to be shorter than their session timeout ({ $session }). Otherwise, healthy consumers are removed from their group.
kafka-warning-transaction-max = Transactional producers ask for a timeout of { $timeout }, but the brokers allow only { $limit } and refuse them. Lower transaction.timeout.ms, or raise transaction.max.timeout.ms.
kafka-unfences = unfences { $node }, which has caught up with the metadata log
kafka-leads = leads { $partition } from offset { $end } in epoch { $epoch }, with ISR { $isr }
kafka-follows = steps down as leader of { $partition } because epoch { $epoch } has begun
kafka-shrinks = asks to shrink the ISR of { $partition } to { $isr } because the other replicas have lagged for too long
kafka-expands = asks to add { $follower } to the ISR of { $partition } because it has caught up
kafka-reroutes = refreshes its metadata and sends its records for { $partition } to the new leader, { $leader }
kafka-resumes = resumes { $partition } at the committed offset { $offset }
kafka-truncates = truncates { $partition } at offset { $end }, discarding { $count ->
    [one] { $count } record
   *[other] { $count } records
 } that the leader { $leader } does not have
kafka-gives-up = stops retrying a batch for { $partition } and reports an error
kafka-vanished = finds that { $partition } has lost { $count ->
    [one] { $count } record
   *[other] { $count } records
 } that it had already read, and resumes at offset { $end }
invariant-in-sync = the ISR has all committed records
invariant-reads-stay = durability of data that was read
invariant-offsets-rise = committed offsets never decrease
invariant-one-reader = one consumer per partition
invariant-once = no duplicate or reordered records
invariant-all-at-once = a transaction's results are read together
invariant-one-leader = one leader per epoch
breach-kafka-in-sync = { $node } is in the ISR of { $partition } but lacks records below the high watermark { $high }
breach-kafka-read = { $node } leads { $partition } but lacks records before offset { $until } that consumers have already read
breach-kafka-back = the group's committed offset for { $partition } moved back from { $from } to { $to }
breach-kafka-owners = { $node } and { $other } read the same partition in generation { $generation }
breach-kafka-once = the record at offset { $offset } of { $partition } is a duplicate or out of order
kafka-no-records = No record has been committed, so there is nothing to check.
breach-kafka-two-results = the record at offset { $offset } of { $partition } has two committed results
breach-kafka-no-result = the record at offset { $offset } of { $partition } has no committed result, although later records do
breach-kafka-uncommitted = { $node } read a result from { $writer } at offset { $offset } whose transaction has not committed
breach-kafka-part = { $node } read a result from { $writer } at offset { $offset } while other results of the same transaction were still hidden
breach-kafka-leaders = { $node } and { $other } both lead { $partition } in epoch { $epoch }

phrase-leader-log = leader, ISR { $isr }, { $committed } of { $end } committed
phrase-follower-log = follows { $leader }, { $committed } of { $end } committed
phrase-leaderless-log = no leader, { $committed } of { $end } committed
phrase-leader-and-isr = leader { $leader }, ISR { $isr }
phrase-leaderless-isr = no leader, ISR { $isr }
phrase-fenced = fenced
phrase-works = unfenced
phrase-processed = { $number } processed
phrase-joins = joining
phrase-not-known-yet = not known yet
phrase-consumer-position = at { $next }, fetched to { $fetched }
phrase-kafka-results = { $number } results
phrase-nobody-reads = no consumers
phrase-consumer-reads = { $consumer } reads { $partitions }
phrase-partition-epoch = { $partition }: { $leader }, epoch { $epoch }
phrase-leaderless-partition-epoch = { $partition }: no leader, epoch { $epoch }

# Texts on the map and the board.
scene-kafka-broker = Broker
scene-kafka-brokers = Brokers
scene-kafka-controller = Controller
scene-kafka-producer = Producer
scene-kafka-consumer = Consumer
scene-kafka-reader = Reader
scene-kafka-active = active
scene-kafka-candidate = candidate
scene-kafka-partition = Partition { $number }
scene-kafka-partitions =
    { $count ->
        [one] one partition
       *[other] { $count } partitions
    }
scene-kafka-replicas =
    { $count ->
        [one] one replica
       *[other] { $count } replicas
    }
scene-kafka-isr = In-sync replicas (ISR)
scene-kafka-leader = leader
scene-kafka-follower = follower
scene-kafka-stale-leader = thinks it leads
scene-kafka-out-of-isr = out of the ISR
scene-kafka-still-in-isr = still in the ISR
scene-kafka-restarted = restarted
scene-kafka-no-replica = no replica
scene-kafka-fenced = fenced
scene-kafka-leads = leads { $count ->
        [one] { $count } partition
       *[other] { $count } partitions
    }
scene-kafka-acked = write acknowledged
scene-kafka-sent = write sent
scene-kafka-awaits-leader = waiting for a leader
scene-kafka-past-end = ahead of the log
scene-kafka-behind = behind by { $lag }
scene-kafka-caught-up = caught up
scene-kafka-awaits-acks = waiting for acks
scene-kafka-group = Consumer group
scene-kafka-named-group = Group { $name }
scene-kafka-rebalancing = rebalancing
scene-kafka-no-coordinator = no coordinator
scene-kafka-records-read =
    { $count ->
        [one] { $count } record read
       *[other] { $count } records read
    }
scene-kafka-not-joined = not in the group yet
scene-kafka-expelled = out of the group
scene-kafka-busy =
    { $count ->
        [one] busy with one record
       *[other] busy with { $count } records
    }
scene-kafka-joining = awaits partitions
scene-kafka-standby = no partition
scene-kafka-reads = reads { $partitions }
scene-kafka-duplicates-read =
    { $count ->
        [one] { $count } duplicate
       *[other] { $count } duplicates
    }
scene-kafka-reader-blocked = blocked
scene-kafka-results-read =
    { $count ->
        [one] { $count } result read
       *[other] { $count } results read
    }
scene-kafka-log = Log of partition { $number }
scene-kafka-offset = Offset
    .entries = { $count ->
        [one] offset { $first_offset }
       *[other] offsets { $first_offset } to { $last_offset }
    }
    .position = offset { $number }
scene-kafka-scale =
    { $count ->
        [one] one cell is one record
       *[other] one cell is { $count } records
    }
scene-kafka-high-watermark = High watermark
    .marker = The high watermark is at { $place }.
scene-kafka-only-on = only on { $broker }
    .bracket = Only { $broker } has { $place }.
scene-kafka-not-on-disk = not on any disk yet
    .bracket = No broker has written { $place } to disk yet.
scene-kafka-empty-disk = disk lost, log is empty
    .status = { $who } has lost its disk, so its log is empty.
scene-kafka-ends-at = log ends at offset { $offset }
    .log = { $who } lacks { $place }.
scene-kafka-diverged = diverged
    .remark = Its log has diverged from the leader's.
scene-kafka-truncated = { $count } truncated
    .remark = { $count ->
        [one] { $who } has truncated one record from its log.
       *[other] { $who } has truncated { $count } records from its log.
    }
    .status = { $count ->
        [one] { $who } has truncated one record from its log.
       *[other] { $who } has truncated { $count } records from its log.
    }
scene-kafka-lost-row = Lost
    .log = The partition has lost { $place }.
    .lost = { "" }
scene-kafka-lost-note =
    { $count ->
        [one] { $count } record
       *[other] { $count } records
    }
    .remark = { $count ->
        [one] That is one record.
       *[other] That is { $count } records.
    }
scene-kafka-acknowledged = Acked to producers
scene-kafka-all-sent = Sent by producers
scene-kafka-in-sync = Replicas in the ISR
scene-kafka-single-copy = On one broker only
scene-kafka-lost = Lost
scene-kafka-legend-disk = On disk
    .log = { $who } has { $place } on disk.
scene-kafka-legend-cache = In the page cache
    .log = { $who } has { $place } in the page cache, but not yet on disk.
scene-kafka-legend-epoch = Written in the latest leader epoch
scene-kafka-legend-diverged = Not in the leader's log
scene-kafka-progress = What the group has processed
scene-kafka-progress-groups = What each group has processed
scene-kafka-no-consumer = no consumer
scene-kafka-waiting = { $count } waiting
scene-kafka-committed-offset = Committed offset
    .marker = The group has committed { $place }.
scene-kafka-twice-note = { $count } processed twice
    .bracket = The group has processed { $place } twice.
scene-kafka-reads-here = { $consumer } reads here
    .marker = { $consumer } reads at { $place }.
scene-kafka-skipped-note = { $count } skipped
    .log = The group has skipped { $place }.
    .lost = { "" }
scene-kafka-assigned = Partitions being read
scene-kafka-lag = Consumer lag
scene-kafka-largest-lag = Largest consumer lag
scene-kafka-twice = Processed twice
scene-kafka-skipped = Never processed
scene-kafka-legend-committed = Processed and committed
scene-kafka-legend-processed = Processed, not committed
scene-kafka-legend-in-progress = In progress
scene-kafka-legend-waiting = Waiting
scene-kafka-results = Results topic
scene-kafka-stable-offset = Last stable offset
    .marker = The last stable offset (LSO) is at { $place }.
scene-kafka-held-note = { $count } held back
scene-kafka-left-open = { $consumer }'s transaction is open
    .remark = The transaction of { $consumer } is still open.
scene-kafka-aborted = aborted: { $consumer }'s transaction
    .remark = A transaction of { $consumer } was aborted.
scene-kafka-results-total = Results read
scene-kafka-held-back = Held back
scene-kafka-duplicates = Duplicates
scene-kafka-legend-readable = Readable
scene-kafka-legend-held-back = Behind an open transaction
scene-kafka-legend-aborted = Aborted transaction
    .log = An aborted transaction wrote { $place }.
scene-kafka-acks-all = acks=all waits only for the replicas in the ISR

# A topic that Flink reads or writes in a design.
role-kafka-producer = Producer
kafka-connector-records = records
kafka-aborts-sink = aborts a transaction of Flink because it has timed out
scene-kafka-sources = Flink's sources
scene-kafka-sinks = Flink's sinks
scene-kafka-no-task = no task
scene-kafka-records-sent = { $count } sent
scene-kafka-topic = The topic's partitions
scene-kafka-legend-read = Read
scene-kafka-uncommitted = open
