why-paxos-rule = Any server can propose a value. It needs promises from a majority, and then their votes.
    .rule = There is no leader to replace. A proposer that is rejected, or gets no majority within { $value }, tries a higher ballot.
why-paxos-no-majority = { $have ->
    [0] No acceptor is running, and a majority is { $need } of { $voters }.
    [one] No acceptor can reach another, and a majority is { $need } of { $voters }.
   *[other] Only { $have } of the { $voters } acceptors are running and connected, and a majority is { $need }.
 }
    .badge = reaches { $have }, needs { $need }
    .rule = Both phases need a majority, so Paxos waits instead of risking two different values for one decree.
why-paxos-no-disks = { $have ->
    [0] No connected acceptor can sync to disk, and a majority is { $need } of { $voters }.
   *[other] Only { $have } of the { $voters } acceptors can sync to disk and reply, and a majority is { $need }.
 }
    .rule = An acceptor replies only once its promise or vote is on disk, so that a crash cannot make it forget.
why-paxos-silent-server = { $node } { $node-count ->
    [one] sends all its requests to { $awaited }, which does not answer.
   *[other] send all their requests to { $awaited }, which does not answer.
 }
    .rule = Each client stays with one proposer and never fails over. The other proposers need only a majority, so they continue.
why-paxos-proposer-without-disk = { $node } cannot sync to disk, so it cannot propose its clients' commands.
    .rule = A proposer stores its ballot before it sends Prepare, so that it never reuses that ballot after a crash.
why-paxos-cut-off-proposer = { $node } gets replies from only { $have } of the { $voters } acceptors, including itself, and needs { $need }.
    .badge = reaches { $have }, needs { $need }
    .rule = Both phases need a majority, so its clients time out. Proposers that do reach a majority continue.
why-paxos-backing-off = { $node } got no majority in time, and pauses before its next ballot: { $elapsed } of { $limit }.
    .past = { $node } paused before its next ballot, because an earlier one had timed out.
    .rule = Both phases need replies from a majority. Any proposer that does not get them in time pauses, and starts over with a higher ballot.
why-paxos-late-replies = With a disk sync, the round trip to a majority takes { $trip }, which is longer than the proposal timeout of { $timeout }.
    .rule = A proposer gives up its ballot when the timeout expires, and ignores the replies that arrive afterward.
why-paxos-slow-proposer = { $node } is slow, and runs both phases for each command of its clients.
    .rule = Each client stays with one proposer, which sets its pace. The other proposers need only the fastest majority.
why-paxos-slow-majority = { $node } needs a slow acceptor for its majority of { $need }, so both phases wait for one.
    .rule = Each phase ends as soon as the fastest { $need } of the { $voters } acceptors have replied.
why-paxos-minority-missing = { $node } does not wait for { $awaited }, because { $have } of the { $voters } acceptors are a majority.
    .rule = Each phase ends as soon as any { $need } acceptors have replied. There is no leader, so no election is needed.
why-paxos-duel = { $node } keep preempting each other's ballots for decree { $decree }.
    .rule = Each higher Prepare makes the acceptors reject the previous proposer's Accept. A random pause would let one finish.
why-paxos-contention = { $node } compete for the same decrees, so some commands keep losing and have to wait.
    .rule = Each decree takes one command, and a higher ballot preempts the other proposers, which start over. Multi-Paxos avoids this contention with a single leader.
why-paxos-livelock = Without a random pause, two proposers can preempt each other forever.
    .rule = Paxos never chooses two values, but it makes progress only if one proposer completes both phases undisturbed.

why-decree-times-out =
    .rule = A proposer that has no majority after { $value } tries again with a higher ballot.
why-decree-starts-empty =
    .rule = It learns the decided values again when it next proposes. But it votes at once, and Paxos is safe only if acceptors never forget.

## Trade-offs

tradeoff-paxos-backoff =
    .random = A rejected proposer pauses even if its rival has already finished.
    .fixed = Without a random pause, two proposers can preempt each other forever.
    .none = Without a random pause, two proposers can preempt each other forever.
tradeoff-paxos-pause =
    .lower = Proposers that retry sooner preempt each other more often.
    .higher = A rejected proposer waits longer, even if its rival has already finished.
tradeoff-paxos-timeout =
    .lower = A proposer also gives up a ballot whose replies are merely late.
    .higher = A proposer whose messages are lost waits longer before it tries again.
