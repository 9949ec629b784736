why-bully-rule = A node becomes the coordinator if no node with a higher ID answers it.
    .rule = The coordinator does all jobs. A node that gets no check from it for { $value } starts an election.
why-bully-risk = The bully algorithm assumes that a node that does not answer in time has crashed.
    .rule = An election needs no majority, so a pause, a delay or a partition can leave two coordinators at once.

## Waits

why-bully-none-running = No node is running, so there is no coordinator.
    .rule = An election needs no majority, so the first node that returns is enough.
why-bully-silent = { $node } { $node-count ->
    [one] waits to hear from the coordinator, { $awaited }: { $elapsed } of { $limit }.
   *[other] wait to hear from the coordinator, { $awaited }: { $elapsed } of { $limit }.
 }
    .past = { $node } waited for a check from { $awaited }, which had gone silent.
    .rule = A node cannot tell a failed coordinator from a slow one, so it starts an election only after this timeout.
why-bully-asking = { $node } waits for an answer from { $awaited }: { $elapsed } of { $limit }.
    .past = { $node } waited for an answer from { $awaited }.
    .rule = A node first asks every node with a higher ID, and becomes the coordinator if none answers in time.
why-bully-outranked = A higher node has answered, so { $node } waits for its announcement: { $elapsed } of { $limit }.
    .past = A higher node had answered, so { $node } waited for its announcement.
    .rule = A node that answers takes over the election. If no announcement follows, the lower node starts again.
why-bully-late-answer = The round trip between { $node } and { $awaited } takes { $trip }, which is longer than the timeout of { $timeout }.
    .rule = The answer of a higher node arrives too late, so a lower node declares itself the coordinator although the higher one is running.
why-bully-split = { $node } each act as the coordinator.
    .rule = An election needs no majority. A coordinator steps down only when a higher node announces itself.
why-bully-redirected = { $node } cannot reach the coordinator, { $awaited }, and no other node does jobs.
    .rule = The other nodes only redirect a client. They replace the coordinator only if they stop hearing from it themselves.
why-bully-slow = { $node } is slow, but it stays the coordinator as long as its checks arrive in time.
    .rule = The algorithm replaces only a silent coordinator. Every job goes to the coordinator, so it sets the pace.
why-bully-unneeded = { $node } is the coordinator, and does the jobs without waiting for { $awaited }.
    .rule = The coordinator needs no majority and no replies. A node that restarts holds an election, which the highest ID wins.

## Decisions

why-bully-misses =
    .rule = A node that gets no check for { $value } starts an election, although the coordinator may only be slow or cut off.
why-bully-not-followed =
    .rule = The coordinator regularly asks every node whom it follows, and holds a new election if one names another node.
why-bully-coordinates = { $node } becomes the coordinator, because it has heard from no node with a higher ID.
    .rule = The highest node that takes part wins, and announces itself to all lower nodes. It needs no votes.
    .phase = Election
why-bully-gives-way =
    .rule = A higher node always takes over when it returns, even from a working coordinator. That is why it is called the bully.

## Trade-offs

tradeoff-bully-patience =
    .lower = A shorter pause or delay is now enough to produce a second coordinator.
    .higher = It takes longer to replace a coordinator that has really crashed.
tradeoff-bully-check =
    .lower = More checks use the network.
    .higher = Checks are rarer, so a failure is noticed later.
tradeoff-bully-timeout =
    .lower = A higher node whose answer is merely late is now passed over sooner.
    .higher = Every election waits longer for higher nodes that have crashed.
