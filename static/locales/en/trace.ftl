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

build-find-fix = Find a fix
build-find-fix-hint = Opens the explanation, which replays the run with the settings that could help.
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
