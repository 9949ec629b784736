why-quorum-rule = With N = { $n }, a write waits for W = { $w } of the replicas, and a read for R = { $r }.
    .rule = { $overlap ->
        [none] R + W ≤ N, so a read can miss every replica that has the latest write.
        [sloppy] R + W > N, but fallback servers count too, so a read quorum and a write quorum need not overlap.
       *[always] R + W > N, so every read quorum overlaps every write quorum. There is no leader, and so no failover.
    }

## Waits

why-quorum-too-few-reads = { $node } can get { $have ->
    [0] no response,
    [one] only { $have } response,
   *[other] only { $have } responses,
 } but a read quorum is R = { $need }.
    .badge = { $have } of { $need } replies
    .rule = Without { $awaited }, requests time out. Fewer than R responses might all lack the latest write.
why-quorum-too-few-writes = { $node } can get { $have ->
    [0] no acknowledgment,
    [one] only { $have } acknowledgment,
   *[other] only { $have } acknowledgments,
 } but a write quorum is W = { $need }.
    .badge = { $have } of { $need } replies
    .rule = A server acknowledges a write once it is on disk. Without { $awaited }, writes time out, but the other copies are not undone.
why-quorum-enough = Requests succeed without { $awaited }, because { $have } of the { $n } replicas can still meet W = { $w }.
    .rule = The coordinator asks all replicas, and uses the first R = { $r } responses or W = { $w } acknowledgments. It needs no failover.
why-quorum-sloppy = A request that needs { $awaited } waits { $timeout }, and then goes to another server.
    .rule = In a sloppy quorum, any server can stand in for a silent replica. It keeps a hint, and hands the write off later.
why-quorum-random = A request can time out if its random quorum includes { $awaited }.
    .rule = The coordinator contacts only as many replicas as it needs, so it has no spare response.
why-quorum-no-replica = { $node } { $node-count ->
    [one] is not a replica, so the quorums do not need it.
   *[other] are not replicas, so the quorums do not need them.
 }
    .rule = Only the first N = { $n } of the servers store keys. The others serve as fallbacks in a sloppy quorum.
why-quorum-no-coordinator = Clients get no answer from { $node }, so the requests that they send there fail or are retried.
    .rule = A client depends on the server that coordinates its request, even if enough replicas are available.
why-quorum-slow-ignored = Requests do not wait for { $awaited }, because the faster replicas make up the quorums.
    .rule = The coordinator uses the first R = { $r } responses or W = { $w } acknowledgments, and does not wait for the rest.
why-quorum-slow = The requests that depend on { $awaited } are slower.
    .rule = A request takes as long as its coordinator and the slowest replica in its quorum.
why-quorum-skew = The clock of { $node } is { $skew } ahead of the clock of { $behind }, so its writes get higher tags.
    .rule = Replicas keep the highest tag. They acknowledge a later write with a lower timestamp, but do not keep it.

## Risks

why-quorum-risk-overlap = R + W ≤ N: with R = { $r }, W = { $w } and N = { $n }, two quorums need not overlap.
    .rule = A read can get all of its responses from replicas that do not have the latest write yet.
why-quorum-risk-sloppy = A sloppy quorum can store a write on fallback servers instead of the replicas.
    .rule = Until the hints are handed off, a read of the replicas can miss it, even if R + W > N.
why-quorum-risk-clock = Writes are ordered by the timestamps of their coordinators' clocks.
    .rule = If the clocks differ, a later write can get a lower tag, and no read returns it.
why-quorum-risk-write-back = A read returns the newest version that it sees, without writing it back.
    .rule = While a write is incomplete, one read can see it and a later read can miss it.
why-quorum-risk-disks = An acknowledged write may be on only W = { $w } of the servers.
    .rule = A replica that has lost its disk still counts toward quorums, so a read can miss the write, or every copy can be gone.

## Decisions

why-quorum-stands-in =
    .rule = In a sloppy quorum, another server's response counts in place of a silent replica's.
why-quorum-returned =
    .rule = A fallback server keeps a hinted write only until the replica has acknowledged it (hinted handoff).
    .phase = Hinted handoff
why-quorum-restarts =
    .rule = A replica does not catch up on its own. Reads take the newest version in their quorum, and later writes update it.

## Trade-offs

tradeoff-quorum-registers-r =
    .higher = Requests wait for more replicas, so they are slower and survive fewer failures.
    .lower = If R + W ≤ N, a read can miss an acknowledged write.
    .on = Larger quorums are slower and survive fewer failures. With R + W ≤ N, a read can miss an acknowledged write.
    .off = A quorum is a majority, so requests fail without one.
tradeoff-quorum-registers-w =
    .higher = Requests wait for more replicas, so they are slower and survive fewer failures.
    .lower = If R + W ≤ N, a read can miss an acknowledged write.
    .on = Larger quorums are slower and survive fewer failures. With R + W ≤ N, a read can miss an acknowledged write.
    .off = A quorum is a majority, so requests fail without one.
tradeoff-quorum-registers-copies =
    .higher = Every key takes more disk space, and every request goes to more servers.
    .lower = Fewer lost disks are enough to lose data.
tradeoff-quorum-registers-sloppy =
    .on = Quorums no longer have to overlap, so reads can be stale.
    .off = Requests fail while too few of the replicas answer.
tradeoff-quorum-registers-patience =
    .lower = Replicas that are only slow are bypassed more often, which makes stale reads more likely.
    .higher = Requests wait longer for a replica that has really failed.
tradeoff-quorum-registers-ask =
    .all = Every replica handles every request.
    .quorum = A single silent replica can make a request time out.
tradeoff-quorum-registers-coordinator = Every request takes an extra hop, and depends on the server that coordinates it.
    .client = Each client has to know all replicas and connect to them.
tradeoff-quorum-registers-tags =
    .query = Every write takes one more round trip.
    .clock = A wrong clock can make a later write lose to an earlier one.
tradeoff-quorum-registers-write-back =
    .on = Every read takes one more round trip, and needs a write quorum too.
