# Single-leader replication, and the two retired primary-backup algorithms.

single-leader = Single leader
    .purpose = One server takes all writes
    .summary = One server orders all writes and replicates them to its followers. If it fails, a follower takes over.
single-leader-group-failover = Failover
single-leader-group-reads = Reads
single-leader-param-replication = Replication
    .help = Whether the leader waits for followers before it acknowledges a write. Semi-synchronous replication waits, but falls back to asynchronous after a timeout (synchronous_standby_names, rpl_semi_sync_source_enabled).
    .asynchronous = Asynchronous
    .semi_synchronous = Semi-synchronous
    .synchronous = Synchronous
single-leader-param-confirmations = Required acknowledgments
    .help = How many followers must acknowledge a write (rpl_semi_sync_source_wait_for_replica_count). If there are fewer followers, all of them must. Asynchronous replication ignores this.
single-leader-param-confirm = Followers acknowledge after
    .help = The point at which a follower acknowledges a write. The matching values of PostgreSQL's synchronous_commit are “on” (flushing), “remote_write” (receiving) and “remote_apply” (applying).
    .durable = Flushing to disk
    .received = Receiving
    .applied = Applying
single-leader-param-tells = Position reports
    .help = How often a follower reports its position. A PostgreSQL standby reports after receiving a write and again after flushing it. A MySQL replica reports only if a commit is waiting.
    .awaited = Once per write
    .each_step = After each step
    .asked = Only if a commit waits
single-leader-param-standbys = Synchronous standbys
    .help = Which followers' acknowledgments count (synchronous_standby_names). ANY counts the fastest followers. FIRST counts the highest-priority followers that are connected and have caught up.
    .any = Any (quorum)
    .first = First (priority)
single-leader-param-wal-sender-timeout = Standby timeout
    .help = PostgreSQL's wal_sender_timeout. With FIRST, a synchronous standby that is silent for this long is replaced by the next one in priority order. 0 turns the timeout off.
single-leader-param-fallback = Semi-sync timeout
    .help = If a write waits this long for followers, semi-synchronous replication falls back to asynchronous until they catch up (rpl_semi_sync_source_timeout). 0 turns the timeout off.
single-leader-param-commit = Writes become visible
    .help = When other clients can read a write on the leader: after followers have acknowledged it (AFTER_SYNC), or before that (AFTER_COMMIT). MySQL calls this rpl_semi_sync_source_wait_point.
    .after_copies = After replication
    .before_copies = Before replication
single-leader-param-cancel-on-timeout = Clients cancel on timeout
    .help = A client that times out sends a cancel request. PostgreSQL then stops waiting for a standby, and other clients see the write although it is not replicated.
single-leader-param-own-disk = Wait for local flush
    .help = Whether the leader flushes a write to its own disk before it acknowledges the write. Turning this off corresponds to synchronous_commit = off.
single-leader-param-wal-writer-delay = WAL writer delay
    .help = PostgreSQL's wal_writer_delay. If commits do not wait for the leader's disk, they stay in memory and are flushed at this interval. A crash loses the commits that were not flushed yet.
single-leader-param-failover = Failover mode
    .help = Whether a follower takes over automatically after a timeout, or an operator has to promote one.
    .timeout = Automatic
    .by_hand = Manual
single-leader-param-patience = Failover timeout
    .help = A follower that has not heard from the leader for this long starts a failover. The default is short so that you can watch; repmgr waits a minute.
single-leader-param-heartbeat = Heartbeat interval
    .help = How often the leader sends a heartbeat to its followers.
single-leader-param-successor = Next leader
    .help = A failover promotes either the follower with the most up-to-date log, or the next one in line even if it lags behind.
    .most_advanced = Most up-to-date follower
    .any = Next in line
single-leader-param-max-lag = Maximum lag on failover
    .help = A follower that lacks more of the leader's log than this does not take over on its own. A write has 128 bytes, and 0 means no limit. Patroni's default is 1,048,576.
    .unit = bytes
single-leader-param-max-lag-time = Maximum lag time on failover
    .help = A follower that was last up to date this long ago does not take over on its own. That time includes the failover timeout, so set it higher. 0 means no limit.
single-leader-param-fencing = Fencing
    .help = Each leader has an epoch number, and an old leader steps down when it learns of a higher one. It can learn this from followers only, or also from clients that have written to the new leader. Without fencing, it never finds out.
    .followers = By followers
    .clients = By followers and clients
    .none = None
single-leader-param-reads = Reads
    .help = Which servers answer reads. A follower can return stale data, unless it first waits until it has applied the client's last write (read-your-writes).
    .leader = Leader
    .followers = Followers
    .position = Followers, read-your-writes
single-leader-param-apply = Apply time per write
    .help = How long a follower takes to apply one write so that reads see it. If writes arrive faster than the follower can apply them, replication lag grows without limit.
single-leader-param-sync = Disk sync
    .help = How long it takes to make a write durable. The leader replicates a write only after syncing it.
single-leader-param-full-disk = When the disk is full
    .help = A server with a full disk can reject the write, shut down (as PostgreSQL does when it cannot write its WAL), or wait for free space (as MySQL does).
    .reject = Reject writes
    .panic = Shut down
    .wait = Wait for space
single-leader-param-product = Product
    .help = Explanations use this product's names for settings. A preset sets it. It does not change the run.
    .generic = Generic
    .postgresql = PostgreSQL
    .mysql = MySQL
single-leader-param-broken =
    .help = Plants a bug for you to find. Either the leader counts a write as replicated as soon as it is sent, or a follower appends entries without checking that the preceding entry matches.
    .early = Counts sent writes as replicated
    .no_check = Skips the log check
single-leader-preset-alone = MySQL 8.4
    .summary = Replication is asynchronous by default, and there is no automatic failover.
single-leader-preset-postgres-local = PostgreSQL 18
    .summary = Replication is asynchronous by default, and there is no automatic failover.
single-leader-preset-mysql-after-sync = MySQL 8.4, AFTER_SYNC
    .summary = One replica must acknowledge a write before other clients see it. After 10 s without an acknowledgment, replication becomes asynchronous.
single-leader-preset-mysql-after-commit = MySQL 8.4, AFTER_COMMIT
    .summary = Like AFTER_SYNC, but other clients see a write before a replica has it.
single-leader-preset-postgres-off = PostgreSQL 18, off
    .summary = A commit does not wait at all, not even for the primary's own disk.
single-leader-preset-postgres-remote-write = PostgreSQL 18, remote_write
    .summary = A commit waits until one standby has received it.
single-leader-preset-postgres-on = PostgreSQL 18, on
    .summary = A commit waits, without a timeout, until one standby has flushed it to disk.
single-leader-preset-postgres-first = PostgreSQL 18, on, FIRST 1
    .summary = A commit waits until the standby with the highest priority has flushed it to disk.
single-leader-preset-postgres-remote-apply = PostgreSQL 18, remote_apply
    .summary = A commit waits until one standby has applied it, so that reads on that standby see it.
single-leader-series-primaries = Leaders
single-leader-series-lag = Replication lag (writes)
single-leader-series-lost-writes = Acknowledged writes lost
single-leader-action-promote = Promote to leader
single-leader-action-demote = Demote to follower
single-leader-promise-durable = An acknowledged write is never lost, even in a failover.
single-leader-promise-durable-asynchronous = A failover can lose the most recently acknowledged writes.
single-leader-promise-durable-fallback = After a fallback to asynchronous replication, a failover can lose acknowledged writes.
single-leader-promise-durable-any = The next leader may lack acknowledged writes.
single-leader-promise-durable-received = A power failure can lose an acknowledged write that no follower has synced yet.
single-leader-promise-read-lasts = Once a client has read a write, that write survives a failover.
single-leader-promise-acknowledged-is-copied = The leader acknowledges a write only after the required number of followers have it.
judge-acknowledged-is-copied = Replication before acknowledgment
single-leader-promise-read-lasts-early = Clients can read a write before any follower has received it.
single-leader-promise-read-lasts-fallback = After a fallback to asynchronous replication, clients can read writes that no follower has.
single-leader-promise-read-lasts-cancel = After a client cancels its commit, others can read a write that no follower has.
single-leader-promise-read-lasts-any = The next leader may lack a write that a client has read.
single-leader-promise-read-your-writes = A client sees its own earlier writes when it reads from the leader.
single-leader-promise-read-your-writes-followers = A follower may not have the client's last write yet.
single-leader-promise-read-your-writes-position = A client sees its own earlier writes, even when it reads from a follower.
single-leader-promise-linearizable = A partitioned leader keeps answering requests after another server has taken over.
single-leader-promise-linearizable-followers = Followers can return stale data.
single-leader-promise-live-synchronous = Writes block if too few followers acknowledge them.

async-primary-backup = Primary-backup, asynchronous
    .summary = The primary acknowledges a write without waiting for its backups.
sync-primary-backup = Primary-backup, synchronous
    .summary = The primary acknowledges a write once its backups have it on disk.
primary-backup-param-heartbeat = Heartbeat interval
    .help = How often the primary sends a heartbeat to its backups.
primary-backup-param-failover = Failover timeout
    .help = A backup that hears nothing from the primary for this long starts a failover. With asynchronous replication, the next backup in line waits twice as long.
primary-backup-param-sync =
    .help = How long it takes to make a write durable.
primary-backup-param-acks = Required acknowledgments
    .help = How many backups must have a write on disk before it is acknowledged. A majority includes the primary. If too few backups respond, writes block.
    .all = All
    .majority = Majority
    .one = One
primary-backup-param-broken =
    .help = Plants a bug for you to find. Either the primary counts a write as replicated as soon as it is sent, or a backup appends entries without checking that the preceding entry matches.
    .early = Counts sent writes as replicated
    .no_check = Skips the log check
primary-backup-series-primaries = Primaries
primary-backup-series-lag = Replication lag (writes)
primary-backup-series-lost-writes = Acknowledged writes lost
primary-backup-promise-durable-sync = An acknowledged write is never lost, even in a failover.
primary-backup-promise-durable-async = A failover can lose the most recently acknowledged writes.
primary-backup-promise-linearizable = A partitioned primary keeps answering requests after a backup has taken over.
primary-backup-promise-live-sync = Writes block if a required backup does not acknowledge them.
primary-backup-promise-live-async = While a primary is up, no total outage lasts more than 10 s.

role-primary = Primary
role-backup = Backup
sl-takes-over = takes over as the leader of epoch { $epoch }
sl-steps-down = steps down because { $leader } is the leader of epoch { $epoch }
sl-gives-way = steps down because epoch { $epoch } has begun
sl-makes-way = steps down at an operator's request
sl-lost-write = discards an acknowledged write to key { $key } from { $client } because the new leader never received it
sl-lost-read = discards a write to key { $key } from { $client } that a client has read, because the new leader never received it
sl-falls-back = falls back to asynchronous replication because a write has waited for { $time }
sl-waits-again = resumes semi-synchronous replication because the followers have caught up
sl-too-few = does not take over because only { $here } of { $all } servers are reachable
sl-lags-bytes = does not take over because it is { $lag } bytes behind the leader, and the limit is { $max }
sl-lags-time = does not take over because it was last up to date { $lag } ago, and the limit is { $max }
sl-stands-back = does not take over because { $node } has a more up-to-date log or wins the tiebreak
sl-times-out = has heard from no leader for { $timeout } and starts a failover
sl-read-waits = delays { $client }'s read until write { $number } is applied
sl-resends = resends part of its log because { $follower } is missing entries
sl-panics = shuts down because the disk with its write-ahead log is full
sl-wait-canceled = makes the write to key { $key } visible before a follower has acknowledged it, because { $client } canceled the wait
sl-sender-timeout = stops waiting for { $node }, which has been silent for { $time }
sl-remedy-promote = There is no leader, and failover is manual. Promote { $node }, the running server with the most up-to-date log.
sl-remedy-demote = { $node } and { $leader } both accept writes, and without fencing neither will step down. Demote { $node }, which will discard the writes that { $leader } lacks.
sl-remedy-lag = No follower is close enough to the leader for an automatic failover. Bring the old leader back, or promote { $node } and lose the writes that it lacks.
sl-remedy-no-quorum = Too few servers are running for an automatic failover. Restart the others, or promote { $node } and lose the writes that it lacks.
invariant-acknowledged-is-copied = replication before acknowledgment
invariant-read-is-kept = durability of writes that were read
breach-acknowledged-is-copied = acknowledged a write to key { $key } that { $without ->
    [one] { $without } of its followers does
   *[other] { $without } of its followers do
 } not have
breach-read-is-kept = { $node } discards a write that a client has read
sl-writes = writes
sl-applied = applied
sl-awaited = confirmations needed
sl-lost = writes discarded after replying
sl-followers = followers
failover = failover timeout
members-single-leader = The set of servers is fixed, so none can join during a run.
members-async-primary-backup = The set of servers is fixed, so none can join during a run.
members-sync-primary-backup = The set of servers is fixed, so none can join during a run.

phrase-no-longer-waits = none (asynchronous)

# The map and the board.
scene-sl-leader = Leader
scene-sl-follower = Follower
scene-sl-asynchronous = asynchronous replication
scene-sl-synchronous = synchronous replication
scene-sl-semi-synchronous = semi-synchronous replication
scene-sl-epoch = epoch { $epoch }
scene-sl-old-leader = old leader, epoch { $epoch }
scene-sl-fell-back = now asynchronous
scene-sl-polling = starting failover
scene-sl-no-leader = has no leader
scene-sl-no-heartbeat = no heartbeat
scene-sl-follows = follows { $leader }
scene-sl-must-confirm = { $count ->
        [one] needs { $count } ack
       *[other] needs { $count } acks
    }
scene-sl-stale-read = stale read: { $key } = { $value }
scene-sl-dirty-read = dirty read: { $key } = { $value }
scene-sl-lag = Replication lag
scene-sl-writes-waiting = Writes waiting
scene-sl-leaders = Leaders
scene-sl-uncopied = Writes at risk
scene-sl-logs = Each server's log
    .entries = { $count ->
        [one] write { $first }
       *[other] writes { $first } to { $last }
    }
scene-sl-behind =
    { $count ->
        [one] { $count } write behind
       *[other] { $count } writes behind
    }
    .log = { $who } has not received { $place }.
scene-sl-diverged = { $count } not on { $leader }
    .remark = { $count ->
        [one] One of its writes is not in the log of { $leader }.
       *[other] { $count } of its writes are not in the log of { $leader }.
    }
scene-sl-never-acknowledged = never acknowledged
    .remark = No acknowledged write was lost.
scene-sl-discarded-by = Dropped by { $node }
    .log = { $node } has dropped { $place }.
scene-sl-only-on = { $count } committed, only on { $node }
    .bracket = { $count ->
        [one] Only { $node } has { $place }, so one committed write is at risk.
       *[other] Only { $node } has { $place }, so { $count } committed writes are at risk.
    }
scene-sl-unconfirmed = { $count } waiting for followers
    .bracket = The leader is waiting for followers to confirm { $place }.
scene-sl-legend-write = Write, colored by epoch
    .spoken = { "" }
scene-sl-legend-waiting = Not acknowledged yet
scene-sl-legend-missing = Not received
    .log = { $who } has not received { $place }.
scene-sl-legend-discarded = Dropped
scene-sl-axis = Log position
scene-sl-in-epoch = epoch { $epoch }
scene-sl-writes =
    { $count ->
        [one] { $count } write
       *[other] { $count } writes
    }
scene-sl-never-copied = { $count } acknowledged, but never copied to { $leader }
    .remark = { $count ->
        [one] One write was acknowledged, but never copied to { $leader }.
       *[other] { $count } writes were acknowledged, but never copied to { $leader }.
    }
scene-sl-partly-lost = { $count } lost, and { $others } unanswered or retried
    .remark = { $count ->
        [one] One acknowledged write was lost, and { $others } more went unanswered or had been retried.
       *[other] { $count } acknowledged writes were lost, and { $others } more went unanswered or had been retried.
    }
scene-sl-was-cut-off = old leader, was cut off
scene-sl-was-leader = old leader
