why-anti-entropy-rule = Each replica answers on its own, and reconciles with a random peer every { $value }.
    .rule = No request waits for another replica. If two replicas disagree about a key, the higher timestamp wins.

## Waits

why-anti-entropy-no-replica = No replica is running.
    .rule = A single replica would be enough to serve reads and writes, because no request needs a quorum.
why-anti-entropy-sticky = { $node } gets no answer from { $awaited }, the only replica that it uses.
    .rule = Any replica could serve it, but this client does not fail over. The other replicas keep serving their own clients.
why-anti-entropy-any = The requests that { $node } sends to { $awaited } get no answer.
    .rule = The client picks a random replica for each attempt. Any other replica can serve it, because there is no quorum.
why-anti-entropy-absent = The other replicas keep serving without { $awaited }.
    .rule = No request needs a quorum. A replica that returns serves stale values until it has reconciled with a peer.
why-anti-entropy-split = { $node } cannot reconcile with { $awaited }, so their values can drift apart.
    .rule = Replicas accept writes independently. Once they reconnect, the higher timestamp wins for each key, and the other write is lost.
why-anti-entropy-detour = { $node } cannot reconcile with { $awaited }, but their updates travel through other replicas.
    .rule = A replica passes on everything that it stores, so any path between two replicas is enough.
why-anti-entropy-disk-full = { $node } rejects writes because its disk is full, but it still answers reads.
    .rule = It cannot store its peers' updates either, so its values grow stale until the disk has room again.
why-anti-entropy-disk-stalled = { $node } acknowledges no writes, because it cannot sync them to disk.
    .rule = The writes are already in its memory, so reads and other replicas see them even if the client times out.
why-anti-entropy-empty-disk = { $node } has restarted with an empty disk, and answers reads at once.
    .rule = Anti-entropy copies the keys back from its peers. A write that it had not yet passed on is lost.
why-anti-entropy-clock = The clock of { $node } is off by { $error }, and it stamps the writes that it accepts.
    .rule = The higher timestamp wins, so a later write can be acknowledged and then lose to an earlier one.
why-anti-entropy-slow = { $node } is slow, but that delays only the requests that are sent to it.
    .rule = No replica waits for another before it answers.

## Risks

why-anti-entropy-stale = A replica answers from its own copy, which may lack the writes made at other replicas.
    .rule = Updates spread only in the background. The higher timestamp then wins, even if that write was not the last one.
why-anti-entropy-one-copy = A write is acknowledged once a single replica has synced it.
    .rule = It is lost if that disk fails before the next round, or if another write to the key has a higher timestamp.

## Trade-offs

tradeoff-anti-entropy-interval =
    .lower = Replicas send their digests more often, and reads can still be stale.
    .higher = Updates take longer to reach the other replicas.
