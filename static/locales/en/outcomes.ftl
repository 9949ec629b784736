## Outcomes that a breakpoint can watch. Each message says that a guarantee holds, and its .not says that it is violated.

# A text must be true for every system that uses its id. A system can override it with SYSTEM-outcome-ID.
outcome-accurate = No live member stays marked as dead
    .not = A live member stays marked as dead
outcome-all-copies = Writes reach every active replica before they are acknowledged
    .not = A replica is missing an acknowledged write
outcome-answers = Requests are answered
    .not = Requests go unanswered
outcome-as-specified = Each replica's value matches the updates it has seen
    .not = A replica's value does not match the updates it has seen
outcome-available = Every client keeps being served
    .not = A client is no longer served
outcome-complete = Results are complete
    .not = A result is incomplete
outcome-concurrent-kept = Concurrent writes are preserved
    .not = A concurrent write is discarded
outcome-deletes = Deleted items stay deleted
    .not = A deleted item reappears
outcome-delivered-once = No message is delivered twice
    .not = A message is delivered twice
outcome-durable = No acknowledged write is lost
    .not = An acknowledged write is lost
outcome-enough = The counter never goes negative
    .not = The counter goes negative
outcome-eventual = The replicas converge
    .not = The replicas do not converge
outcome-exact = Results contain the top hits of the shards that responded
    .not = A result omits a top hit from a shard that responded
outcome-fenced = Writes with an old fencing token are rejected
    .not = A write with an old fencing token is accepted
outcome-fresh = No cache stores a stale value after an invalidation
    .not = A cache stores a stale value after an invalidation
outcome-fresh-reads = No read is stale
    .not = A read is stale
outcome-handled = Every message is processed or dead-lettered
    .not = A message is dropped without being processed
outcome-in-order = Messages are delivered in order
    .not = A message is delivered out of order
outcome-in-sync = Every in-sync replica has every committed record
    .not = An in-sync replica is missing a committed record
outcome-items = No write drops an item that was not deleted
    .not = An item disappears from the cart
outcome-linearizable = Operations are linearizable
    .not = An operation violates linearizability
outcome-linearizable-writes = Writes are linearizable
    .not = A write violates linearizability
outcome-live = The system keeps making progress
    .not = The system stops making progress
outcome-logs-in-order = Log timestamps show causes before their effects
    .not = Log timestamps show an effect before its cause
outcome-lost-updates = No update is lost
    .not = An update is lost
outcome-monotonic-reads = Reads are monotonic
    .not = A client reads an older value after a newer one
outcome-monotonic-writes = Each client's writes take effect in order
    .not = A client's writes take effect out of order
outcome-no-request-lost = No request is lost when a backend fails
    .not = A request is lost when a backend fails
outcome-no-way-back = No read returns an older version than an earlier read
    .not = A read returns an older version than an earlier read
outcome-nonblocking = No stall of all transactions lasts more than 10 s
    .not = All transactions stall for more than 10 s
outcome-offset-within-bound = The true clock offset is within the error bound
    .not = The true clock offset is outside the error bound
outcome-offsets-rise = Offsets never go back
    .not = A committed offset moves backward
outcome-once = Records are written once and in order
    .not = A record is duplicated or written out of order
outcome-one-coordinator = All nodes agree on one coordinator
    .not = The nodes disagree about the coordinator
outcome-one-holder = At most one client holds the lock
    .not = Two clients hold the lock at once
outcome-one-owner = Each slot has at most one owner per epoch
    .not = A slot has two owners in one epoch (split brain)
outcome-one-place = Each key is on only one master
    .not = A key is on two masters
outcome-overlap = Reads see every acknowledged write or a newer one
    .not = A read misses an acknowledged write
outcome-pipeline = Blocks reach the whole pipeline before they are acknowledged
    .not = A DataNode in the pipeline is missing an acknowledged block
outcome-primary-order = A leader's commands are decided in order
    .not = A leader's command is decided, but an earlier one is not
outcome-read-committed = Reads return only committed data
    .not = Read committed isolation is violated
outcome-read-lasts = Data that a client has read is never lost
    .not = Data that a client has read is lost
outcome-read-uncommitted = There are no dirty writes
    .not = Read uncommitted isolation is violated
outcome-read-your-writes = Clients read their own writes
    .not = A client does not see its own write
outcome-reads-stay = Data that a client has read is never rolled back
    .not = Data that a client has read is rolled back
outcome-repeatable-read = Reads are repeatable
    .not = Repeatable read isolation is violated
outcome-sequential = Operations are sequentially consistent
    .not = Sequential consistency is violated
outcome-serializable = Transactions are serializable
    .not = Transactions are not serializable
outcome-snapshot-isolation = Snapshot isolation holds
    .not = Snapshot isolation is violated
outcome-strict-serializable = Transactions are strictly serializable
    .not = Transactions are not strictly serializable
outcome-strong-convergence = Replicas that have seen the same updates agree
    .not = Replicas that have seen the same updates disagree
outcome-strong-reads = Strong reads see their region's latest write
    .not = A strong read is stale
outcome-strong-snapshot-isolation = Strong snapshot isolation holds
    .not = Strong snapshot isolation is violated
outcome-survives-backend-failure = The service survives a backend failure
    .not = A failing backend stays in rotation
outcome-watch-gapless = Watches receive every change once and in order
    .not = A watch misses, repeats or reorders a change
outcome-writes-follow-reads = Writes are ordered after the reads that they depend on
    .not = A write is ordered before a value that its client had read

## Overrides for single systems

membership-outcome-complete = Every member detects every crash
    .not = A member fails to detect a crash
search-outcome-complete = Results contain the top hits of all shards
    .not = A result omits a top hit

## An outcome with a specific grade. $what is a .not text.

outcome-graded = { $what } ({ $grade ->
    [broken] guarantee violated
    [assumption_broken] assumption not met
   *[never_promised] not guaranteed
 })
