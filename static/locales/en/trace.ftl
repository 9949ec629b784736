## The trace of a request

build-follow = Follow in the space-time diagram
build-follow-hint = Click a name to follow the request’s messages in the space-time diagram.
build-back = Back to the map
build-request = Request { $number }
build-lane = Response time
build-lane-top = up to { $time }
build-lane-name = Trace the request nearest to the playhead
build-lane-hint = Click any request to trace it
build-request-field = Request
build-previous = Previous request
build-next-request = Next request
build-slowest-failures = Slowest failures
build-slowest-successes = Slowest successes
build-affected = Latest cases
build-outcome = { $outcome ->
    [open] Request { $number } is still waiting after { $time }
    [failed] Request { $number } failed after { $time }
   *[ok] Request { $number } was answered in { $time }
}
build-started = It was sent { $start } into the run.
build-no-error = The user saw it succeed, so the error rate does not show the problem.
build-gives-up = { $part } gives up here
build-effect-lost = Acknowledged, then lost
build-result-later = { $result }, at { $time }
build-time-queued = Queued
build-time-served = Being served
build-time-waiting = Waiting for a reply
build-time-backoff = Backoff
build-column-served = Served
build-in-part = in { $part }
build-retry = retry { $number }
build-effect-charged = Charged
build-effect-charged-again = Charged again
build-effect-shipped = Shipped
build-breakdown = Where the { $time } went
build-spent-queued = { $time } in queues
build-spent-served = { $time } of work
build-spent-waiting = { $time } on the network or waiting for replies
build-spent-backoff = { $time } of backoff
build-what = What happened
build-why = Why it happened
build-why-nothing = No call failed, and no single part took much of the time.
build-why-faults = Recent faults: { $faults }
build-why-queued = { $to } is busy.
    .help = The request waits in its queue for { $time }.
build-why-blocked = { $to } has no free worker.
    .help = The request queues for { $time }, because the workers are waiting for { $bottleneck }, the bottleneck.
build-why-rejected = { $to } rejects the request.
    .help = Its queue is full, because its workers are waiting for { $bottleneck }, the bottleneck.
build-why-slow = { $to } is slow.
    .help = It takes { $time } to process the call.
build-why-served = { $to } takes { $time }.
    .help = { $count ->
        [one] That is its processing time, without any queueing.
       *[other] That is the total for { $count } calls.
    }
build-why-timeout = { $from } times out.
    .help = It stops waiting for { $to } after { $time }, and cannot tell whether the call took effect.
build-why-timeout-again = Retry { $number } times out.
    .help = { $to } has not answered after { $time }.
build-why-failed = The call to { $to } fails.
    .help = { $ending ->
        [refused] The connection is refused or reset.
        [overload] Its queue is full.
        [rate-limited] It exceeds a rate limit.
        [shed] It is shed because it has waited in the queue for too long.
        [breaker-open] The circuit breaker is open, so { $from } does not even send it.
        [locked] Another order holds the lock on the key.
        [crashed] { $from } crashes before it is done.
       *[error] It returns an error.
    }
build-why-error = The request fails.
    .help = The user sees an error after { $time }.
build-why-anyway = The abandoned call goes through anyway.
    .help = Giving up on a call does not cancel it, so { $to } carries it out.
build-why-repeated = The retry looks like a new order.
    .help = { $to } cannot tell that it repeats an earlier call, and carries it out.
build-why-duplicate = { $to } recognizes the duplicate.
    .help = It has already seen the idempotency key, so it does nothing.
build-why-charged = { $to } charges the customer.
    .help = No shipment or refund follows in time.
build-why-stale = { $to } returns a stale value.
    .help = The database has overwritten it, but the entry is still cached.
build-why-acknowledged = { $to } acknowledges the write at { $time }.
    .help = The user is told that it is saved.
build-why-lost = The write is gone at { $time }.
    .help = { $to } continues without it. This happens if a replica that never received the write takes over, or if every copy is destroyed.

## Fixes, and the totals that show their effect

build-fixes = Try a fix
build-fork = Fork with this fix
build-fork-hint = Replays the same traffic and faults with this one change, beside the original.
build-forked = Run A is the original, and run B has the fix.
build-keep = Keep B
build-keep-hint = Apply B's setting to the design and end the comparison
build-fork-kept = The design now has B's setting.
build-count-orders = Paid orders
build-count-charges = Charges
build-count-charged-twice = Orders charged more than once
build-count-unshipped = Never shipped
build-count-lost = Lost writes
build-count-stale = Stale reads
build-count-failed = Failed or timed out
build-count-latency = Mean latency so far
build-fix-short-timeout = Lower the timeout for { $to } to { $value }
    .help = A call that gets no answer holds a worker in { $from } for less time, but slow calls now fail too.
build-fix-copies = Wait for the replicas of { $to }
    .help = A write is acknowledged only once it has been replicated. Writes take longer, and stall while the replicas are unreachable.
build-fix-flush = Flush every write in { $to } to disk
    .help = Writes survive a restart, but a failover can still lose them.
build-fix-no-failover = Turn off automatic failover
    .help = { $to } never promotes a replica that is behind, but writes fail while its primary is down.
build-fix-idempotency = Send an idempotency key
    .help = { $to } recognizes the retry and does not charge again.
build-fix-timeout = Raise the timeout to { $value }
    .help = This may help here, but a slower reply would bring the double charges back.
build-fix-no-retries = Turn off retries
    .help = This step no longer charges twice, but some customers pay for an order that then fails.
build-fix-compensate = Refund failed orders
    .help = { $from } undoes the charge if this step or a later one fails.
build-fix-leases = Turn on leases in { $to }
    .help = An invalidation cancels the lease, so a late reader cannot store an old value.
build-fix-ttl = Expire entries after { $value }
    .help = Stale values still occur, but they no longer stay forever.
build-fix-breaker = Add a circuit breaker for { $to }
    .help = After { $value } consecutive failures, { $from } fails these calls immediately, which frees its workers for other requests.
build-fix-workers = Give { $to } { $value } workers
    .help = Requests queue for less time, unless the workers are waiting for another part.

## Stream processing

build-count-duplicates = Counted twice
build-count-missing = Never received
build-why-computed = { $to } writes a result at { $time }.
    .help = It has read the record from its input topic.
build-why-recomputed = { $to } writes it again at { $time }.
    .help = The job has restarted from a checkpoint that does not include this result.
build-why-received-again = { $to } receives the record again.
    .help = It cannot tell that it has already processed it.
build-why-undelivered = The result of { $to } never reaches the consumer.
    .help = This happens if its transaction times out before the commit, if the topic loses it, or if the consumer skips it.
build-why-no-result = { $to } acknowledges the record, but no result for it arrives.
    .help = The topic has lost it, the job has dropped it as late, or the result of its window was lost.
build-fix-transactional-sink = Use a transactional sink in { $to }
    .help = Results are committed only when a checkpoint completes. The consumer also has to use read_committed.
build-fix-read-committed = Read only committed results from { $to }
    .help = The consumer skips aborted transactions, but gets each result only after the next checkpoint.
build-fix-transaction-timeout = Raise the transaction timeout of { $to } to { $value }
    .help = A transaction then survives a longer outage of { $from }, but blocks consumers for that long.

## Groups of steps, pools and limits

build-repetition = call { $number }
build-in-parallel = in parallel
build-not-awaited = in the background
build-row-pool = Connection pool
    .help = from { $from } to { $to }
build-why-pool = { $from } has no free connection to { $to }.
    .help = The request waits { $time } for the connection pool.
build-why-pool-timeout = { $from } stops waiting for a connection.
    .help = The query is never sent to { $to }.
build-why-slowest-branch = { $to } takes { $time }.
    .help = It is in the slowest of the parallel branches that { $from } waits for.
build-why-deadline = { $to } drops the request.
    .help = Its deadline has passed, so the caller is no longer waiting for the answer.
build-row-optional = optional
build-why-tolerated = The optional call to { $to } fails.
    .help = The request’s success does not depend on this call.
build-why-optional = { $from } continues without { $to }.
    .help = The request’s success does not depend on this call.
build-fix-pool = Raise the pool size of { $from } to { $value }
    .help = More queries run at the same time, which helps only if { $to } has capacity to spare.
build-fix-cores = Double the CPU of { $to }
    .help = Requests queue for less time if they are waiting for a core.
build-fix-rate-limit = Double the rate limit of { $to }
    .help = Fewer requests are rejected, but the load rises.
build-fix-endpoint-rate-limit = Double the rate limit of this endpoint of { $to }
    .help = Fewer requests are rejected, but the load rises.
build-fix-batch = Batch the calls to { $to }
    .help = { $from } makes one call instead of several. This assumes that a batch takes no longer than a single call.
