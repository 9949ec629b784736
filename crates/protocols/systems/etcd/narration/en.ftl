why-etcd-rule = One leader orders all writes, and commits each once a majority has it on disk.
    .rule = A follower that hears no heartbeat for a random election timeout of at least { $value } starts an election.

## Risks

why-etcd-serializable = Each member answers serializable reads from its own state, without asking the leader.
    .rule = A member that lags behind or is cut off returns old values, although newer writes have been acknowledged.
why-etcd-two-holders = The lock passes to the next client when the holder's lease expires.
    .rule = A paused holder cannot notice that, so the protected resource must check the revision as a fencing token.
why-etcd-lost-disks = etcd assumes that a member keeps what it has synced to disk.
    .rule = In this model, a member that has lost its disk rejoins without its votes and entries, so it can help elect a leader that lacks a committed entry.

## Waits

why-etcd-silent-member = { $node } waits for a reply from { $awaited }, which does not answer.
    .rule = In this model, a client stays with one member until a request times out or its connection breaks. etcd's Go client uses round robin.
why-etcd-member-behind = { $node } waits for { $awaited }, which is not applying the leader's log.
    .rule = A member answers a write or a linearizable read only after it has caught up with the leader, so the request times out.
why-etcd-lease = { $node } gets no keep-alives for { $awaited }'s lease, and waits for it to expire: { $elapsed } of { $limit }.
    .past = { $node } got no keep-alives for { $awaited }'s lease, and waited for it to expire.
    .rule = A client's key lasts as long as its lease, so the clients behind it in the lock's queue have to wait.
why-etcd-expired-holder = { $node } still believes that it holds the lock, although its lease has been revoked.
    .rule = The leader revokes a lease without the holder's consent. The holder finds out only from a reply or its own timer.
why-etcd-watch-hangs = The watch of { $node } hangs, because { $awaited } does not answer and the keepalive is off.
    .rule = Without a keepalive, a client cannot tell a silent member from one that has nothing to report.
why-etcd-watch-keepalive = The watch of { $node } gets nothing from { $awaited }: { $elapsed } of { $limit }.
    .past = The watch of { $node } got nothing from { $awaited }.
    .rule = After the keepalive time and its timeout, the client resumes the watch on the next member, from its last revision.
why-etcd-watch-behind = The watch of { $node } gets no new events, because { $awaited } is not applying the leader's log.
    .rule = A watch reports only what its own member has applied. The member cancels it only if it knows that it has no leader.
why-etcd-watcher-away = The watcher { $node } is out of contact, but no write waits for it.
    .rule = etcd keeps a history of revisions, so a watch can resume where it stopped, unless that part has been compacted.
why-etcd-contender-away = { $node } is out of contact and has no key in the lock's queue, so no other client waits for it.
    .rule = A client's place in the queue is a key that is attached to its lease, and is deleted when the lease expires.

## Decisions

why-etcd-expired =
    .rule = The leader cannot tell a failed client from a slow one. When a lease expires, its keys are deleted, so its lock passes on even if the holder still relies on it.
    .phase = Lease expiry
why-etcd-loses =
    .rule = A client stops relying on the lock if its lease is gone, or if no keep-alive has been confirmed for a whole TTL.
why-etcd-lease-lost =
    .rule = A client requests a new lease if its old one is gone, or if no keep-alive has been confirmed for a whole TTL.
why-etcd-compacted =
    .rule = A watch cannot resume from a compacted revision, so the client never sees the changes in between.

## Database failover

why-etcd-failover-rule = The primary reports its health through etcd, and a replica takes over if the reports stop.
    .rule = A replica waits { $value } for a new report. Queries themselves do not need etcd.
why-etcd-failover-silence = { $node } waits for a new health report from { $awaited }: { $elapsed } of { $limit }.
    .past = { $node } waited for a new health report from { $awaited }.
    .rule = A replica cannot tell a failed primary from an etcd cluster that accepts no writes.
why-etcd-failover-rebuilding = { $node } { $node-count ->
    [one] is being rebuilt, so the primary gets its queries.
   *[other] are being rebuilt, so the primary gets their queries.
 }
    .rule = After a failover, a replica serves no queries for { $value }.
why-etcd-failover-unreachable = Some queries go to { $node } and get no answer.
    .rule = Clients choose a database server at random, without checking its health.
why-etcd-failover-slow = Queries take longer on { $node }.
    .rule = Health reports do not wait behind queries, so a slow server causes no failover.
why-etcd-failover-disk = Queries still work, despite the disk fault on { $node }.
    .rule = In this model, only the etcd members use their disks.
why-etcd-failover-claims =
    .rule = After { $value } without a new report, a replica asks etcd to make it the primary.
why-etcd-failover-promoted =
    .rule = A claim is a compare-and-swap, so only the first one that etcd commits succeeds.
why-etcd-failover-rebuilt =
    .rule = A rebuilt replica takes its share of the queries off the primary.

## Trade-offs

tradeoff-etcd-election =
    .lower = A shorter pause or delay is now enough to start a needless election.
    .higher = It takes longer to replace a leader that has really failed.
tradeoff-etcd-heartbeat =
    .lower = More heartbeats use the network and the CPU.
    .higher = Heartbeats are rarer, so a lost message is noticed later.
tradeoff-etcd-pre-vote =
    .on = Every election takes one more round trip.
    .off = A server that returns from a partition can now depose a healthy leader.
tradeoff-etcd-ttl =
    .lower = A shorter pause is now enough for a client to lose its lock.
    .higher = The lock of a client that has really crashed stays blocked for longer.
tradeoff-etcd-keepalive =
    .on = Clients also leave a member that is merely slow to answer their pings. The client raises an interval below 10 s to 10 s.
    .lower = Clients also leave a member that is merely slow to answer their pings. The client raises an interval below 10 s to 10 s.
    .higher = A watch on a silent member hangs for longer.
    .off = A watch on a silent member can hang indefinitely.
tradeoff-etcd-keepalive-timeout =
    .lower = Clients also leave a member that is merely slow to answer their pings.
    .higher = A watch on a silent member hangs for longer.
tradeoff-etcd-reads =
    .linearizable = Every read waits for a round of heartbeats, and fails without a majority.
    .serializable = A read can return an old value.
tradeoff-etcd-retention =
    .higher = etcd keeps more old revisions, so its database grows.
    .off = Without automatic compaction, the database grows until it reaches its quota.
    .on = A watch that falls more than { $value } behind can miss changes.
    .lower = A watch that falls more than { $value } behind can miss changes.
tradeoff-etcd-failover-timeout =
    .lower = A shorter outage of etcd is now enough to replace a healthy primary.
    .higher = It takes longer to replace a primary that has really failed.
tradeoff-etcd-rebuild =
    .off = Replicas must be able to follow a new primary without copying its data again.
    .lower = A faster rebuild needs more bandwidth or less data.
    .higher = The primary handles all queries alone for longer.
