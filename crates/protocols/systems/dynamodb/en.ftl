dynamodb = Amazon DynamoDB
    .summary = Each partition has a leader and replicas in three zones. Strongly consistent reads go to the leader, and eventually consistent reads go to any replica.
dynamodb-group-capacity = Capacity
dynamodb-group-leaders = Leaders
dynamodb-group-repair = Repair
dynamodb-param-reads = Read consistency
    .help = Eventually consistent reads go to any replica and may be stale. Strongly consistent reads (ConsistentRead=true) go to the leader. Index reads go to a global secondary index, which is updated asynchronously. Each client can override this.
    .eventual = Eventual
    .strong = Strong
    .index = From the index
dynamodb-param-partitions = Partitions
    .help = Each partition owns an equal range of key hashes, and has three replicas, one of which is the leader. A new on-demand table has four partitions.
dynamodb-param-index = Global secondary index
    .help = Adds an index in its own partition. It receives each change asynchronously, after the write is acknowledged.
dynamodb-param-regions = Regions
    .help = With more than one region, the table is a global table: every region accepts reads and writes, and replicates writes asynchronously. Each region needs three storage nodes.
dynamodb-param-routers = Request routers
    .help = Routers forward each request to its partition, and cache the location of the partition's leader. Routers and clients are spread across the regions.
dynamodb-param-write-units = Write capacity units
    .help = The table's write throughput per second (WriteCapacityUnits). One unit writes 1 KB. Each partition is also limited to 1,000 units.
dynamodb-param-read-units = Read capacity units
    .help = The table's read throughput per second (ReadCapacityUnits). One unit covers one strongly consistent read of 4 KB, or two eventually consistent reads. Each partition is also limited to 3,000 units.
dynamodb-param-item = Item size
    .help = Larger items use more capacity units, so it takes fewer requests to reach a limit.
    .unit = KB
dynamodb-param-lease = Leader lease
    .help = How long the leader's lease lasts after each heartbeat. No other leader may serve requests during that time.
dynamodb-param-heartbeat = Heartbeat interval
    .help = How often a leader renews its lease and tells its followers how much of the log is committed.
dynamodb-param-silence = Failure detection timeout
    .help = A follower that hears nothing from the leader for this long suspects that the leader has failed.
dynamodb-param-asks-first = Confirm before failover
    .help = A follower that suspects the leader asks the other replicas first, and starts an election only if a majority cannot hear the leader.
dynamodb-param-drift = Assumed clock drift
    .help = The largest expected difference between clock rates. To be safe, a leader shortens its lease by twice this fraction.
    .unit = ppm
dynamodb-param-log-nodes = Log nodes
    .help = A log node stores only the log, so it can replace a failed replica within seconds. Without log nodes, a failed replica can only be replaced by copying the whole partition.
dynamodb-param-log-copy = Log copy time
    .help = How long a log node takes to copy the recent log before it can vote.
dynamodb-param-full-copy = Full copy time
    .help = How long it takes to copy a partition to a new storage replica, or to one that lost its disk. Shorten it to watch a repair finish.
dynamodb-param-service =
    .help = The CPU time to handle one message. A “slow node” fault multiplies this time.
dynamodb-param-sync =
    .help = How long it takes to sync a log record to disk.
dynamodb-param-broken =
    .help = Plants a bug for you to find: a leader serves strongly consistent reads after its lease expires, log replicas serve reads, or a write is acknowledged before a quorum has it.
    .no_lease = Reads without a lease
    .log_reads = Log replicas serve reads
    .early = Acknowledges too early
dynamodb-series-leaders = Partitions served
dynamodb-series-busiest = Busiest partition
    .unit = write units/s
dynamodb-series-throttled = Throttled requests
dynamodb-series-index-behind = Index backlog
dynamodb-series-regions-behind = Cross-region backlog
dynamodb-series-dropped = Writes lost to conflicts
dynamodb-lane-leaders = Leaders
dynamodb-promise-linearizable = Every read sees every write that was acknowledged before it began.
dynamodb-promise-linearizable-eventual = An eventually consistent read may miss a write that was just acknowledged.
dynamodb-promise-linearizable-index = A read from the index may miss a write that was just acknowledged.
dynamodb-promise-linearizable-regions = A read may miss a write that another region has just acknowledged.
dynamodb-promise-strong-reads = A strongly consistent read sees every write that its region has already acknowledged.
dynamodb-promise-eventual = All replicas, the index and all regions converge on the same items.
dynamodb-promise-concurrent-kept = If two regions write the same item concurrently, only the later write is kept (last writer wins).
dynamodb-promise-available = A node that is cut off from the others may be unable to answer.
members-dynamodb = The service manages its own membership, and replaces unresponsive nodes automatically.
dynamodb-warning-lease = The lease expires before the next heartbeat renews it, so leaders repeatedly stop serving requests.
dynamodb-warning-silence = The failure detection timeout expires before the next heartbeat is due, so followers suspect even a healthy leader.

role-log-node = Log node
role-memds = Metadata service
dynamodb-log = log
dynamodb-lease = lease
dynamodb-leads = lease period
dynamodb-wait = until the old lease expires
dynamodb-copies = copying
dynamodb-used = write units in the last second
dynamodb-partitions = partitions
dynamodb-peers = other replicas
dynamodb-links = change streams
dynamodb-tokens = units left
dynamodb-refused = throttled
dynamodb-capacity = capacity left
dynamodb-map = partition map
dynamodb-hash = hash of the key
dynamodb-partition = partition
dynamodb-way-router = A client sends its request to any request router, which looks up the key in the partition map.
dynamodb-way-leader = Writes and strongly consistent reads go to the leader, { $owner }. Eventually consistent reads go to any replica.

dynamodb-serves = starts serving partition { $partition }
dynamodb-waits = is elected leader of partition { $partition }, but waits { $time } for the previous leader's lease to expire
dynamodb-lease-over = stops serving partition { $partition } because its lease has expired
dynamodb-falls = steps down as leader of partition { $partition }
dynamodb-doubts = hears nothing from { $leader }, the leader of partition { $partition }, and asks the other replicas whether they still hear from it
dynamodb-doubts-all = has not heard from any leader of partition { $partition }, and asks the other replicas whether they have heard from one
dynamodb-drops = does not start an election for partition { $partition }, because { $node } still hears from the leader
dynamodb-log-replica = replaces { $old } with the log replica { $new } in partition { $partition }
dynamodb-returns = adds { $new } back to partition { $partition } in place of { $old }
dynamodb-new-copy = replaces { $old } in partition { $partition } with { $new }, which has copied all items
dynamodb-votes-again = lets { $new } vote in partition { $partition } again, now that it has a full copy
dynamodb-throttles-write = throttles a write because partition { $partition } has reached its limit of 1,000 write units per second
dynamodb-throttles-read = throttles a read because partition { $partition } has reached its limit of read units per second
dynamodb-no-writes = throttles a write because the table has no write capacity left
dynamodb-no-reads = throttles a read because the table has no read capacity left
dynamodb-old-map = learns that { $node } does not serve partition { $partition }
dynamodb-loses = discards the acknowledged write { $key } = { $lost }, because another region concurrently wrote { $kept } with a timestamp that is { $later } newer
invariant-strong-reads-fresh = up-to-date strong reads
invariant-one-leader-serves = one serving leader
invariant-acknowledged-by-quorum = a quorum for every acknowledged write
invariant-copies-answer = reads only from storage replicas
dynamodb-breach-stale = { $node } answers a strongly consistent read of { $key } with a stale version, although a newer one was acknowledged
dynamodb-breach-leaders = { $node } serves partition { $partition }, although a newer leader has already started serving it
dynamodb-breach-early = { dynamodb-breach-early.headline }: { dynamodb-breach-early.detail }
    .headline = { $node } acknowledges a write to { $key } without a quorum
    .detail = the write is on disk on { $count } of the replicas
dynamodb-breach-log = { $node } serves a read of partition { $partition }, although it stores only the log
dynamodb-breach-dropped = { $node } discards an acknowledged write to partition { $partition } in favor of a concurrent write with a later timestamp

phrase-may-not-serve = may not serve
phrase-log-of = log of { $partitions }
phrase-index = index
phrase-progress-on-disk = on disk, { $decided } of { $total } records decided
phrase-progress-leader = leads, { $decided } of { $total } records decided, { $used } of { $limit } write units in the last second
phrase-progress-elected = elected, may not serve, { $decided } of { $total } records decided
phrase-progress-voter = replica, { $decided } of { $total } records decided
phrase-progress-non-voter = non-voting replica, { $decided } of { $total } records decided
phrase-progress-copying = copying, { $decided } of { $total } records decided
phrase-progress-no-copy = no copy yet, { $decided } of { $total } records decided
phrase-replica-lag = { $partition }: { $lag } behind
phrase-stream-progress = { $sent } sent, { $received } received
phrase-regional-version = { $value } from region { $region } at { $time } ms
phrase-deleted-regional-version = deleted in region { $region } at { $time } ms
phrase-leader-and-copies = { $leader } leads, replicas on { $copies }
phrase-capacity-units = { $write } write, { $read } read

scene-dynamodb-router = Router
scene-dynamodb-routers = Request routers
scene-dynamodb-storage = Storage
scene-dynamodb-log-node = Log node
scene-dynamodb-log-nodes = Log nodes
scene-dynamodb-region = Region { $number }
scene-dynamodb-partition = Partition { $name }
scene-dynamodb-table = Table
scene-dynamodb-index = Index (GSI)
scene-dynamodb-index-of = Index in region { $number }
scene-dynamodb-leader = leader
scene-dynamodb-follower = follower
scene-dynamodb-log-replica = log replica
scene-dynamodb-elected = elected
scene-dynamodb-no-lease = no lease
scene-dynamodb-no-vote = non-voting
scene-dynamodb-copying = copying
scene-dynamodb-throttling = throttling
scene-dynamodb-standby = on standby
scene-dynamodb-leads = leads { $partitions }
scene-dynamodb-no-items = stores no items
scene-dynamodb-awaits-lease = awaits lease expiry
scene-dynamodb-cannot-hear = cannot hear { $node }
scene-dynamodb-still-hears = still hears { $node }
scene-dynamodb-is-alive = “{ $node } is alive”
scene-dynamodb-no-quorum = no quorum
scene-dynamodb-from-region = Written in region { $number }
scene-dynamodb-strong-read = strong read: { $key } = { $value }
scene-dynamodb-eventual-read = eventual read: { $key } = { $value }
scene-dynamodb-index-read = index read: { $key } = { $value }
scene-dynamodb-stale-read = stale read: { $key } = { $value }
scene-dynamodb-strong-read-waits = strong read waits
scene-dynamodb-strong-read-failed = strong read failed
scene-dynamodb-voters-reachable = Replicas reachable
scene-dynamodb-load = Write load by partition
scene-dynamodb-load-subtitle = in write capacity units, during the last second
scene-dynamodb-hash-range = Key hashes
    .keys = { $is_named ->
        [true] The owner of { $place } is { $what }.
       *[false] The nodes share { $place }.
    }
scene-dynamodb-write-units = Capacity used
    .keys = { $is_named ->
        [true] The write capacity of { $owner } stands at { $what }.
       *[false] { "" }
    }
scene-dynamodb-throttled = Throttled
    .keys = Writes to { $place } are throttled.
    .empty-row = No writes are throttled.
scene-dynamodb-whole-table = Whole table
    .keys = { $is_named ->
        [true] The table's write capacity stands at { $what }.
       *[false] { "" }
    }
scene-dynamodb-hot-key = hot key { $key }
scene-dynamodb-writes-rejected =
    { $count ->
        [one] { $count } write/s rejected
       *[other] { $count } writes/s rejected
    }
scene-dynamodb-table-usage = Table capacity used
scene-dynamodb-busiest = Busiest partition
scene-dynamodb-used = Used capacity
    .spoken = { "" }
scene-dynamodb-unused = Unused capacity
scene-dynamodb-log-of = Log of partition { $name }
scene-dynamodb-entry = Entry
scene-dynamodb-log-and-items = Log and items
scene-dynamodb-log-only = Log only
scene-dynamodb-copying-log = copying the recent log
scene-dynamodb-missing = missing
scene-dynamodb-votes-without-items = counts toward the quorum
scene-dynamodb-leases-of = Leader lease of partition { $name }
scene-dynamodb-leases-subtitle = writes and strong reads need a lease, which lasts { $lease }
scene-dynamodb-time = Time
scene-dynamodb-now = Now
    .marker = The time is now { $place }.
scene-dynamodb-lease = Lease
    .period = { $who } holds the lease { $place }.
scene-dynamodb-lease-rest = Rest of the lease
    .period = The lease of { $who } remains valid { $place }.
scene-dynamodb-lease-wait = Waits for the old lease
scene-dynamodb-holds-lease = holds the lease
scene-dynamodb-not-renewed = not renewed
scene-dynamodb-waits = must wait
scene-dynamodb-versions = What each copy holds
    .version = In { $who }, the state of { $place } is “{ $what }”.
scene-dynamodb-item = Item { $key }
scene-dynamodb-written-at = written at { $time }
scene-dynamodb-written-in = region { $region }, { $time }
scene-dynamodb-lacks = does not have { $item } yet
scene-dynamodb-was-overwritten = { $item } is lost
scene-dynamodb-unreachable = unreachable
scene-dynamodb-copies-behind = Copies behind
scene-dynamodb-latest-version = Latest version
scene-dynamodb-older-version = Older version
scene-dynamodb-overwritten = Lost in a conflict
scene-dynamodb-directory = locates partitions
scene-dynamodb-throttled-total = Throttled so far
scene-dynamodb-units-used = { $part } of { $total } used
