## The waits and decisions of a replicated Paxos log

why-paxos-log-no-majority = { $have ->
    [0] No replica is running, and a majority is { $need } of { $voters }.
    [one] No replica can reach another, and a majority is { $need } of { $voters }.
   *[other] Only { $have } of the { $voters } replicas are running and connected, and a majority is { $need }.
 }
    .rule = Both phases of Paxos need a majority, so it waits instead of risking two different values in one slot.
why-paxos-log-no-disks = { $have ->
    [0] No connected replica can sync to disk, and a majority is { $need } of { $voters }.
   *[other] Only { $have } of the { $voters } replicas can sync to disk and reply, and a majority is { $need }.
 }
    .rule = A replica promises or accepts only once that is on disk. Heartbeats need no disk, so a leader keeps its role.
why-paxos-log-silent-leader = The replicas wait to hear from their leader, { $awaited }: { $elapsed } of { $limit }.
    .past = The replicas waited for their election timeouts, because { $awaited } had gone silent.
    .rule = They cannot tell a failed leader from a slow one. The first whose random election timeout expires starts phase 1.
why-paxos-log-no-leader = The Paxos log has no leader, and the next election timeout expires in { $left }.
    .past = The Paxos log had no leader, so its replicas waited for an election timeout to expire.
    .rule = Each replica draws a random timeout, so that one usually completes phase 1 before another starts it.
why-paxos-log-promises = { $node } is in phase 1, and waits for a majority of { $need } to promise ballot { $ballot }.
    .rule = Each promise lists the values that the replica has accepted, so a new leader learns every value that may be chosen.
why-paxos-log-late-promises = With a disk sync, the round trip to a majority takes { $trip }, which is longer than the minimum election timeout of { $timeout }.
    .rule = A proposer whose timeout expires before the promises arrive starts over with a higher ballot, which also preempts every other proposer.
why-paxos-log-rare-heartbeats = A leader sends a heartbeat only every { $interval }, but an election timeout can be as short as { $timeout }.
    .rule = A follower that hears nothing between two heartbeats suspects the healthy leader, and starts a needless election.
why-paxos-log-duel = { $node } compete for the leadership with ever higher ballots.
    .rule = Each higher Prepare makes the replicas reject the previous proposer. The duel ends only if the random timeouts let one finish phase 1 first.
why-paxos-log-deaf-leader = { $node } still sends heartbeats, but the replies of a majority do not reach it.
    .rule = It cannot commit, and its heartbeats prevent an election. A leader steps down only when it learns of a higher ballot.
why-paxos-log-cut-off-leader = { $node } still acts as the leader of ballot { $ballot }, but reaches only { $have } of the { $voters } replicas, including itself.
    .rule = It cannot commit without a majority. It steps down only when it learns of a higher ballot.
why-paxos-log-rival = { $node } cannot hear the leader, { $awaited }, so it will compete with a higher ballot.
    .rule = Replicas promise any higher ballot, even while their leader is healthy, so one broken link can cause repeated elections.
why-paxos-log-lone-proposer = { $node } cannot hear the leader, { $awaited }, and keeps retrying phase 1. It has reached ballot { $ballot }.
    .rule = { $awaited } has a majority without it. But once they reconnect, the higher ballot makes { $awaited } step down.
why-paxos-log-minority-missing = { $node } commits without { $awaited }, because { $have } of the { $voters } replicas are a majority.
    .rule = A value is chosen once any { $need } replicas have it on disk. The others learn it from the leader later.
why-paxos-log-leader-without-disk = { $node } cannot sync its own log, but it still commits because { $have } other replicas can.
    .rule = A value is chosen once any { $need } of the { $voters } replicas have it on disk. The leader need not be one of them.
why-paxos-log-slow-leader = { $node } is slow, but it remains a leader as long as it answers in time.
    .rule = Only a silent leader is replaced. Every write goes through a leader, so the leader sets the pace.
why-paxos-log-slow-minority = { $node } does not wait for { $awaited }, because { $have } faster replicas are a majority.
    .rule = A value is chosen as soon as the fastest { $need } of the { $voters } replicas have it on disk.
why-paxos-log-slow-majority = { $node } needs a slow replica for its majority of { $need }, so every commit waits for one.
    .rule = A value is chosen as soon as the fastest { $need } of the { $voters } replicas have it on disk.
why-paxos-log-lost-disk = Paxos assumes that a replica keeps what it has synced to disk.
    .rule = A replica that has lost its disk forgets its promises and accepted values, so a new leader can miss a chosen value.

why-paxos-prepares =
    .rule = A replica that hears from no leader for its election timeout starts phase 1, with a ballot above any that it has seen.
why-paxos-gives-way =
    .rule = A replica rejects every ballot below the one that it has promised, so a proposer stops when it sees a higher one.
why-paxos-leads = { $node } has heard from no leader within its election timeout, and takes over with ballot { $ballot }.
    .rule = With the promises of a majority, it first proposes again whatever they had accepted. New values then need only phase 2.
    .phase = Election
why-paxos-fills =
    .rule = Commands are applied in slot order, so an empty slot would block all later ones.
