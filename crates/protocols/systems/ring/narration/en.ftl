why-ring-rule = The node whose ID completes a lap of the ring becomes the coordinator and does all jobs.
    .rule = Nodes discard IDs lower than their own, and skip a neighbor that does not answer a check within { $value }.
why-ring-risk = The ring assumes that a neighbor that does not answer in time has crashed.
    .rule = An election needs no majority, so a pause, a delay or a partition can leave two coordinators at once.

## Waits

why-ring-silent = { $node } waits for its neighbor { $awaited } to answer a check: { $elapsed } of { $limit }.
    .past = { $node } waited for its neighbor { $awaited } to answer a check.
    .rule = { $check ->
        [first] A node skips a neighbor that misses its next check, and starts an election if that neighbor is its coordinator.
       *[periodic] The wait is { $timeout } for the last answered check, a { $interval } interval, and { $timeout } for the next check. A node then skips its neighbor, and starts an election if that was its coordinator.
    }
why-ring-late-answer = The round trip between { $node } and { $awaited } takes { $trip }, which is longer than the timeout of { $timeout }.
    .rule = The answer to a check arrives too late, so a node keeps skipping its healthy neighbor.
why-ring-election = { $node } { $node-count ->
    [one] waits for the result of the election: { $elapsed } of { $limit }.
   *[other] wait for the result of the election: { $elapsed } of { $limit }.
 }
    .past = { $node } waited for the result of the election.
    .rule = The highest ID needs one lap to win and another to announce it. If it is lost on the way, the timeout restarts the election.
why-ring-none-running = No node is running, so there is no coordinator.
    .rule = An election needs no majority, so the first node that returns is enough.
why-ring-no-coordinator = No running node is the coordinator, so no jobs are done.
    .rule = A node that has skipped the coordinator or has restarted starts an election once it finds a neighbor that answers.
why-ring-split = { $node } each act as the coordinator.
    .rule = An election needs no majority. A coordinator steps down only when the announcement of a higher ID reaches it.
why-ring-redirected = { $node } cannot reach the coordinator, { $awaited }, and no other node does jobs.
    .rule = The other nodes only redirect a client. They replace the coordinator only if it stops answering checks.
why-ring-slow = { $node } is slow, but it stays the coordinator as long as it answers checks in time.
    .rule = The ring replaces only a silent coordinator. Every job goes to the coordinator, so it sets the pace.
why-ring-unneeded = { $node } is the coordinator, and does the jobs without waiting for { $awaited }.
    .rule = The coordinator needs no majority and no replies. The ring closes around a node that does not answer its checks.

## Decisions

why-ring-skips =
    .rule = A node that gets no answer within { $value } tries the next one. If it has skipped its coordinator, it starts an election.
why-ring-stuck =
    .rule = No node resends a lost ID, so a node starts again if it has had no result for { $value }.
why-ring-drops =
    .rule = Only its owner takes a winning ID off the ring, so the ID of a skipped node would circulate forever.
why-ring-elected =
    .rule = Every node discards IDs lower than its own, so only the highest ID in the ring returns to its owner.
    .phase = Election
why-ring-back =
    .rule = A node keeps checking the nodes that it has skipped. If one returns, a new election follows, since it may have the highest ID.
why-ring-gives-way =
    .rule = The highest ID always wins, even against a coordinator that still works.

## Trade-offs

tradeoff-ring-timeout =
    .lower = A shorter delay is now enough to skip a healthy node.
    .higher = It takes longer to replace a coordinator that has really crashed.
tradeoff-ring-check =
    .lower = More checks use the network.
    .higher = Checks are rarer, so a failure is noticed later.
tradeoff-ring-retry =
    .lower = An election that needs longer than this for its two laps restarts needlessly.
    .higher = An election whose ID is lost on the way restarts later.
