cassandra = Cassandra
    .purpose = Leaderless database
    .summary = Any node coordinates a request, and each row has several replicas on a token ring. The consistency level sets how many replicas must respond, and the highest timestamp wins.
cassandra-group-levels = Consistency levels
cassandra-group-ring = Ring
cassandra-group-hints = Hints and tombstones
cassandra-group-gossip = Gossip
cassandra-param-write = Write consistency level
    .help = How many replicas must acknowledge a write. The write is sent to all replicas, whatever the level. With ANY, a hint on the coordinator is enough. The local levels count only the coordinator's datacenter, and EACH_QUORUM needs a quorum in every datacenter.
    .one = ONE
    .local_one = LOCAL_ONE
    .quorum = QUORUM
    .local_quorum = LOCAL_QUORUM
    .each_quorum = EACH_QUORUM
    .all = ALL
    .any = ANY
cassandra-param-read = Read consistency level
    .help = How many replicas must respond to a read. The nearest replica sends the data, and the others send digests. The local levels count only the coordinator's datacenter, and EACH_QUORUM needs a quorum in every datacenter.
    .one = ONE
    .local_one = LOCAL_ONE
    .quorum = QUORUM
    .local_quorum = LOCAL_QUORUM
    .each_quorum = EACH_QUORUM
    .all = ALL
cassandra-param-timestamps = Write timestamps
    .help = Whose clock supplies the timestamp of a write. By default, drivers send the client's timestamp (timestamp-generator). Lightweight transactions always use the coordinator's clock.
    .client = Client
    .coordinator = Coordinator
cassandra-param-read-repair = Read repair
    .help = In blocking mode, a read responds only after updating the stale replicas that it contacted. Otherwise it just returns the newest version (the table option read_repair).
    .blocking = Blocking
    .none = None
cassandra-param-speculative-retry = Speculative retry
    .help = If a read takes longer than the 99th percentile, the coordinator asks one more replica (speculative_retry = 99p). After a restart, it waits 2.5 s until it has measured some reads.
cassandra-param-lwt = Lightweight transactions
    .help = Every write is a lightweight transaction (IF …), which runs Paxos in four round trips, and every read uses SERIAL. A compare-and-set that you send yourself is always a lightweight transaction.
cassandra-param-replication = Replication factor
    .help = The number of replicas of each row (replication_factor), per datacenter with NetworkTopologyStrategy. Consistency levels are based on this number even if the cluster has fewer nodes than that.
cassandra-param-strategy = Replication strategy
    .help = NetworkTopologyStrategy places replicas in different racks of each datacenter. SimpleStrategy takes the next nodes on the ring.
    .network_topology = NetworkTopologyStrategy
    .simple = SimpleStrategy
cassandra-param-zones = Meaning of zones
    .help = Whether the scenario's zones are racks in one datacenter, or separate datacenters.
    .racks = Racks
    .datacenters = Datacenters
cassandra-param-num-tokens = Tokens per node
    .help = The number of virtual nodes (vnodes) that each node has on the ring (num_tokens). The default was 256 before Cassandra 4.0.
cassandra-param-allocate-tokens = Token allocation
    .help = Chooses tokens so that nodes own similar shares of the ring (allocate_tokens_for_local_replication_factor). Otherwise tokens are random.
cassandra-param-replace = Replace a dead node
    .help = A new node takes over the tokens of a dead node (cassandra.replace_address_first_boot).
cassandra-param-gc-grace = Tombstone grace period
    .help = How long tombstones are kept (gc_grace_seconds). If a replica misses a delete and is not repaired in that time, the deleted row can come back.
cassandra-param-days = Speedup of long periods
    .help = Divides the tombstone grace period and the hint window by this factor, so that they fit into a short run. At 86,400, a day takes one second.
cassandra-param-hinted-handoff = Hinted handoff
    .help = The coordinator stores a hint for each write that a replica misses, and replays it when the replica is back (hinted_handoff_enabled).
cassandra-param-hint-window = Maximum hint window
    .help = Coordinators stop storing hints for a node that has been down for this long, so the node then needs a repair (max_hint_window).
cassandra-param-hint-throttle = Hinted handoff throttle
    .help = Limits the rate of hint replay (hinted_handoff_throttle). Each node divides this limit by the number of other nodes. A hint counts as 1 KiB.
    .unit = KiB/s
cassandra-param-scale = Speedup of timers
    .help = Divides the gossip interval (1 s), the ring delay (30 s), and the periods of hint replay and commit log sync (10 s) by this factor.
cassandra-param-phi-convict-threshold = Phi convict threshold
    .help = The phi accrual failure detector marks a node as down when its suspicion level (phi) exceeds this value (phi_convict_threshold). At 8, that takes about 18 gossip intervals without a heartbeat.
cassandra-param-commitlog-sync = Commit log sync
    .help = In periodic mode, a replica acknowledges writes immediately and syncs every 10 s. In batch mode, it syncs before it acknowledges (commitlog_sync).
    .periodic = Periodic
    .batch = Batch
cassandra-param-sync =
    .help = How long it takes to sync writes to disk (fsync).
cassandra-param-broken =
    .help = Plants a bug for you to find: a read responds before its read repair completes, hints are never replayed, or a delete removes the row without a tombstone.
    .early_read = A read doesn't wait for read repair
    .hints_stay = Hints are never replayed
    .no_tombstone = A delete leaves no tombstone
cassandra-series-no-quorum = Ring without a quorum
    .unit = %
cassandra-series-behind = Stale replicas
cassandra-series-hints = Stored hints
cassandra-series-repaired = Read repairs
cassandra-series-shadowed = Writes shadowed by a higher timestamp
cassandra-series-tombstones = Tombstones
cassandra-lane-members = Members
cassandra-action-add-node = Add a node
cassandra-action-decommission = Decommission
    .short = Leave
cassandra-action-repair = Run a repair
cassandra-action-restart-node = Restart Cassandra
cassandra-promise-transactions = Each lightweight transaction sees all transactions that completed before it, regardless of clock skew.
cassandra-promise-live-transactions = Lightweight transactions on the same row can keep preempting each other until they all time out.
cassandra-promise-linearizable = The highest timestamp wins. If the clock that stamps a write is behind, the write can be acknowledged but never read.
cassandra-promise-overlap = A read returns the latest acknowledged write, or one with a higher timestamp. For a delete, this holds only until the tombstone is purged.
cassandra-promise-no-way-back = Reads are monotonic: a read never returns an older version than an earlier read. For a delete, this holds only until the tombstone expires.
cassandra-promise-eventual = The running replicas of a row eventually converge.

role-cassandra = Node
cassandra-rows = rows
cassandra-hints = hints for others
cassandra-open = in progress
cassandra-peers = peer status
cassandra-mismatches = digest mismatches
cassandra-is-new = discovering the ring
cassandra-is-joining = joining: writes, no reads
cassandra-is-rebuilding = rebuilding a lost disk
cassandra-is-leaving = leaving: streaming rows
cassandra-is-out = has left the ring
cassandra-is-stopped = stopped after a disk error, and needs a restart
cassandra-is-refused = was not allowed to join, and needs a restart
cassandra-disk-failure = cannot write to its full disk, and shuts down gossip and client connections
cassandra-hears-shutdown = marks { $node } as down because it announced its shutdown
cassandra-join-refused = refuses to join because { $node } is still joining or leaving
cassandra-remedy-disk = { $node } stopped when its disk filled up. The disk has room again, but the node stays out of service until you restart it.
cassandra-remedy-join = { $node } could not join while another node was joining or leaving. That has finished, so restart { $node } to let it join.
cassandra-warning-replication = The replication factor is { $factor }, but the number of nodes that can hold a replica is only { $nodes }. Consistency levels still count the missing replicas.
cassandra-warning-simple-strategy = SimpleStrategy ignores datacenters, so LOCAL_ONE and LOCAL_QUORUM fail for rows with too few replicas in the coordinator's datacenter.
cassandra-down = marks { $node } as down after { $silence } without a heartbeat
cassandra-up = marks { $node } as up
cassandra-hears-joins = learns that { $node } is joining, and sends writes to it as a pending replica
cassandra-hears-leaves = learns that { $node } is leaving, and also sends writes to the nodes that take over its ranges
cassandra-hears-left = learns that { $node } has left the ring
cassandra-joins = announces { $tokens ->
        [one] its token
       *[other] its { $tokens } tokens
    } and starts to bootstrap
cassandra-replaces = takes over the tokens of the dead node { $node }
cassandra-nobody-dead = finds no dead node to replace
cassandra-source-away = cannot bootstrap yet because { $node }, which it must stream from, is unavailable
cassandra-joined = is a member of the ring after streaming { $count ->
        [one] { $count } row
       *[other] { $count } rows
    }
cassandra-leaves = starts to decommission
cassandra-left = has streamed its rows to other nodes and left the ring
cassandra-unavailable = rejects the request for { $key } as Unavailable (replicas required: { $needs }, alive: { $up })
cassandra-write-timeout = returns WriteTimeout for { $key } after 2 s with { $acks } of { $needs } acknowledgments and none from { $silent }, so the outcome is unknown
cassandra-read-timeout = returns ReadTimeout for { $key } after 5 s with { $answers } of { $needs } responses, because { $count ->
    [1] { $silent } has
    [2] { $silent } and { $last } have
   *[other] { $count } replicas, including { $silent } and { $last }, have
 } not responded
cassandra-hint = stores a hint because { $node } missed the write to { $key }
cassandra-no-hint = stores no hint, although { $node } missed the write to { $key }
cassandra-replays = tries to deliver { $count ->
        [one] { $count } hint
       *[other] { $count } hints
    } to { $node }
cassandra-delivers = has delivered { $count ->
        [one] { $count } hint
       *[other] { $count } hints
    } to { $node }
cassandra-older = keeps { $key } = { $kept }, which supersedes the incoming { $value }
cassandra-future = ignores { $key } = { $value } because the stored value, { $kept }, has a timestamp that is { $ahead } ahead of this node's clock
cassandra-speculates = has no response from { $silent } after { $time }, so it sends a speculative retry for { $key } to { $node }
cassandra-mismatch = finds a digest mismatch for { $key } and requests the full data
cassandra-read-repair = sends { $key } = { $value } to { $count ->
        [one] { $count } stale replica
       *[other] { $count } stale replicas
    } (read repair)
cassandra-tree = Merkle tree
cassandra-token = Murmur3 token
cassandra-way-any = The client contacts any node, which becomes the coordinator.
cassandra-way-copies = The node with the next token on the ring owns the row. The replication strategy picks the other replicas from the nodes that follow.
cassandra-lwt-timeout = times out the lightweight transaction on { $key } because of contention or too few responses
cassandra-finishes = first completes { $node }'s unfinished proposal for { $key }
cassandra-gives-way = backs off because another transaction on { $key } has a higher ballot
cassandra-purges = purges the tombstone of { $key } because gc_grace_seconds has passed
cassandra-old-hint = drops a hint for { $key } that is older than gc_grace_seconds
cassandra-repairs = starts a repair of { $count ->
        [one] { $count } group of ranges
       *[other] { $count } groups of ranges
    }
cassandra-no-repair = cannot start a repair because { $node } is down
cassandra-repair-fails = aborts the repair because a replica has stopped responding
cassandra-differ = finds that the Merkle trees of { $a } and { $b } differ in { $count ->
        [one] { $count } leaf
       *[other] { $count } leaves
    }, and has the two nodes exchange the affected rows
cassandra-repaired = completes the repair, which found { $count ->
        [one] { $count } difference
       *[other] { $count } differences
    }
invariant-hints-go = hint delivery
invariant-transactions-rise = transaction order
cassandra-breach-hints = { $node } does not replay its hints for { $other }, although { $other } is up
cassandra-breach-transaction = { $node } committed a transaction on { $key } that is ordered before one that had already completed
invariant-reads-meet-writes = read-write quorum overlap
invariant-reads-go-on = monotonic reads
cassandra-breach-missed = { $node } returned { $key } = { $seen }, although a newer write ({ $key } = { $known }) had already been acknowledged
cassandra-breach-back = { $node } returned { $key } = { $seen }, although an earlier read had returned the newer value { $known }

phrase-deleted-at-time = deleted at { $time } s
phrase-transaction-ballot = transaction, ballot { $ballot }
phrase-nodes = { $number } nodes

# The scene.
scene-cassandra-cluster = Cluster, replication factor { $factor }
scene-cassandra-rack = Rack { $name }
scene-cassandra-datacenter = Datacenter { $name }
scene-cassandra-replicas-of = Replicas of { $key }
scene-cassandra-hint-replay = hint replay
scene-cassandra-nodes-up = Nodes up
scene-cassandra-without-quorum = Rows without quorum
scene-cassandra-day = Day
scene-cassandra-tombstones = Tombstones
scene-cassandra-resurrected-copies = Zombie copies
scene-cassandra-up-to-date = Replicas up to date
scene-cassandra-hints-stored = Hints stored
scene-cassandra-writes-discarded = Writes discarded
scene-cassandra-rows =
    { $count ->
        [one] 1 row
       *[other] { $count } rows
    }
scene-cassandra-stopped = stopped
scene-cassandra-joining = bootstrapping
scene-cassandra-rebuilding = rebuilding
scene-cassandra-leaving = leaving the ring
scene-cassandra-left = decommissioned
scene-cassandra-repairing = running a repair
scene-cassandra-no-row = no row { $key }
scene-cassandra-tombstone = tombstone
scene-cassandra-unavailable = { $key } unavailable
scene-cassandra-no-response = { $node } did not answer { $coordinator }
scene-cassandra-not-applied = refused: { $key } = { $value }
scene-cassandra-read-deleted = read deleted { $key } = { $value }
scene-cassandra-read-old = still reads { $key } = { $value }
scene-cassandra-versions = Key { $key }
    .version = { $who } stores { $what }.
scene-cassandra-uses-paxos = The latest request is a lightweight transaction, which uses Paxos.
scene-cassandra-no-spare = If another replica goes down, the next one fails.
scene-cassandra-each-datacenter = This level needs { $count } in each datacenter.
scene-cassandra-needs-each = { $count } in each datacenter
scene-cassandra-awaits-datacenters = The write is waiting for a quorum in each datacenter.
scene-cassandra-too-few-up = Too few replicas are up for the next one.
scene-cassandra-hints = Hints
scene-cassandra-hints-target = for { $node }
scene-cassandra-hint-on = on { $node }
scene-cassandra-no-hints = No hints are waiting for these replicas.
scene-cassandra-waiting-writes = { $count ->
    [one] 1 write is waiting for { $node }.
   *[other] { $number } writes are waiting for { $node }.
}
scene-cassandra-legend-value = Newest value
    .spoken = { "" }
scene-cassandra-legend-stale = Stale value
scene-cassandra-legend-hint = Hint, not delivered yet
scene-cassandra-highest-wins = the highest timestamp wins
scene-cassandra-stored = Stored
    .version = { $who } stores { $what }.
scene-cassandra-thrown-away = Discarded
    .version = { $who } has discarded { $what }.
scene-cassandra-lower-timestamp = later write lost: its timestamp is lower
scene-cassandra-purged = tombstone purged
scene-cassandra-stale = stale
    .remark = { $who } is out of date.
    .status = { $who } is out of date.
scene-cassandra-nothing = no row
scene-cassandra-was-deleted = deleted, but still stored here
scene-cassandra-timestamp = timestamp { $time }
scene-cassandra-placement = Replicas of six rows
scene-cassandra-uneven-layout = { $strategy }, { $fewest } to { $most } tokens per node
scene-cassandra-layout =
    { $count ->
        [one] { $strategy }, 1 token per node
       *[other] { $strategy }, { $count } tokens per node
    }
scene-cassandra-row = Row { $key }
scene-cassandra-row-live = { $live } of { $total } up
scene-cassandra-row-no-quorum = no quorum, { $live } of { $total } up
scene-cassandra-ring = Token ring
scene-cassandra-owner = Owner
    .keys = { $is_named ->
        [true] The owner of { $place } is { $what }.
       *[false] The nodes share { $place }.
    }
scene-cassandra-token-of = token of { $key }
    .marker = The token of { $key } lies at { $place } of the ring.
scene-cassandra-legend-tombstone = Tombstone (a delete)
scene-cassandra-legend-down = Replica down
scene-cassandra-legend-owned = Owned range
scene-cassandra-legend-replicated = Replicated range
scene-cassandra-legend-no-quorum = No quorum
    .keys = { $state ->
        [missing] A quorum is available for { $place }.
       *[other] There is no quorum for { $place }.
    }
scene-cassandra-ignores-racks = SimpleStrategy places replicas without regard to racks
scene-cassandra-back-after-purge = tombstone purged, so the row came back
scene-cassandra-grace =
    { $count ->
        [one] tombstones are purged after one day (gc_grace_seconds)
       *[other] tombstones are purged after { $count } days (gc_grace_seconds)
    }
