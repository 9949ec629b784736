## The waits and decisions of a Raft group

why-raft-no-majority = { $have ->
    [0] No voter is running, and a majority is { $need } of { $voters }.
    [one] Only 1 of the { $voters } voters is running and connected, and a majority is { $need }.
   *[other] Only { $have } of the { $voters } voters are running and connected, and a majority is { $need }.
 }
    .badge = reaches { $have }, needs { $need }
    .rule = Raft needs a majority both to elect a leader and to commit an entry, so it waits instead of risking two histories.
why-raft-no-disks = { $leader } is still the leader, but { $have ->
    [0] none
   *[other] only { $have }
 } of the { $voters } voters can sync to disk, and a commit needs { $need }.
    .rule = A server acknowledges an entry only once it is on disk. Heartbeats need no disk, so they continue.
why-raft-no-disks-to-vote = { $have ->
    [0] None
   *[other] Only { $have }
 } of the { $voters } voters can sync to disk, and an election needs { $need } votes.
    .rule = A server must store its vote on disk before it replies, so that it cannot vote twice after a crash.
why-raft-silent-leader = The followers wait to hear from { $awaited }: { $elapsed } of { $limit }.
    .past = The followers waited for their election timeouts, because { $awaited } had gone silent.
    .rule = They cannot tell a failed leader from a slow one. The first whose random election timeout expires starts an election.
why-raft-no-leader = No server is the leader, and the next election timeout expires in { $left }.
    .past = The servers had no leader, and waited for an election timeout to expire.
    .rule = Each server draws a random timeout, so that one usually asks for votes before the others do.
why-raft-unnoticed = The followers have not yet noticed that their leader is gone.
    .rule = They start an election only once the failure detector reports the leader as unreachable.
why-raft-votes = { $node } waits for votes in term { $term }: { $have } of the { $need } that it needs.
    .badge = { $have } of { $need } votes
    .rule = Each server votes once per term, and only for a candidate whose log is at least as up to date as its own.
why-raft-late-votes = With a disk sync, the round trip to a majority takes { $trip }, which is longer than the minimum election timeout of { $timeout }.
    .rule = A candidate whose timeout expires before the votes arrive starts over, so the election timeout has to be well above the round trip.
why-raft-rare-heartbeats = A leader sends a heartbeat only every { $interval }, but an election timeout can be as short as { $timeout }.
    .rule = A follower that hears nothing between two heartbeats suspects the healthy leader, and starts a needless election.
why-raft-deaf-leader = { $node } still sends heartbeats, but hears from only { $have } of the { $voters } voters, including itself.
    .badge = reaches { $have }, needs { $need }
    .rule = { $check ->
        [on] It cannot commit, and its heartbeats prevent an election until CheckQuorum makes it step down.
       *[off] It cannot commit, and its heartbeats prevent an election. Without CheckQuorum, it never steps down.
    }
why-raft-cut-off-leader = { $node } still acts as the leader of term { $term }, but reaches only { $have } of the { $voters } voters, including itself.
    .badge = reaches { $have }, needs { $need }
    .rule = { $check ->
        [on] It cannot commit without a majority. CheckQuorum makes it step down after an election timeout.
       *[off] It cannot commit without a majority, so its clients wait. It steps down only when it sees a newer term.
    }
why-raft-lone-candidate = { $candidate } cannot hear { $leader } and keeps starting elections. It has reached term { $term }.
    .rule = { $leader } does not need it, because { $have } of { $voters } is a majority. But a server that sees the higher term makes the leader step down.
why-raft-minority-missing = { $leader } commits without { $awaited }, because { $have } of the { $voters } voters are a majority.
    .rule = An entry is committed once { $need } voters have it on disk. The others catch up from the leader's log later.
why-raft-leader-without-disk = { $leader } cannot sync its own log, but it commits because { $have } followers can.
    .rule = An entry is committed once any { $need } of the { $voters } voters have it on disk. The leader need not be one of them.
why-raft-slow-follower = { $leader } does not wait for { $awaited }, because { $have } faster voters are a majority.
    .rule = An entry is committed as soon as the fastest { $need } of the { $voters } voters have it on disk.
why-raft-slow-leader = { $node } is slow, but it stays the leader as long as its heartbeats arrive in time.
    .rule = Raft replaces only a silent leader. Every write goes through the leader, so it sets the pace.
why-raft-byzantine = { $node } { $node-count ->
    [one] runs as two copies that can vote and acknowledge differently.
   *[other] each run as two copies that can vote and acknowledge differently.
 }
    .rule = Raft trusts every server. Two majorities may share only one voter, so a single Byzantine server can break its guarantees.

why-raft-stands =
    .rule = A server that hears from no leader for its election timeout becomes a candidate and votes for itself.
why-raft-asks =
    .rule = With pre-vote, a server raises its term only if a majority would vote for it.
why-raft-quorum-lost =
    .rule = With CheckQuorum, a leader that hears from no majority steps down, so that its clients look for another.
why-raft-leads =
    .rule = A candidate wins with the votes of a majority. Each server votes once per term, so a term has at most one leader.
    .phase = Election
why-raft-stepped-down =
    .rule = A higher term means that there has been another election, so a leader that sees one becomes a follower.
why-raft-refuses-log =
    .rule = A server votes only for a log that is at least as up to date as its own, so a new leader has every committed entry.
why-raft-refuses-log-term =
    .rule = Logs are compared by the term of their last entry first, and by their length only if those terms are equal.
why-raft-refuses-hears =
    .rule = A server that has recently heard from a leader ignores candidates, so that one server cannot disrupt the others.
why-raft-truncates =
    .rule = The leader's log wins. A follower replaces the entries that conflict with it.
why-raft-installs =
    .rule = If the leader no longer has the entries that a follower lacks, it sends its snapshot instead.
why-raft-lost =
    .rule = The leader goes back to the last entry on which both logs agree, and sends everything after it again.
