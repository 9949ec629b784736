series-term = Term
series-committed = Committed entries
series-snapshots = Snapshots installed
action-transfer-leadership = Transfer leadership

election = election
lease = lease
committed = committed
entries = entries
voted-for = voted for
leader = leader
configuration = configuration
votes = votes
snapshot-up-to = snapshot up to
on-disk-up-to = on disk up to
entries-given-up = entries given up
followers = followers

role-follower = Follower
role-candidate = Candidate
role-leader = Leader
raft-stands = starts an election for term { $term } because its election timeout expired
raft-leads = becomes the leader of term { $term } with { $votes ->
    [one] { $votes } vote
   *[other] { $votes } votes
 }
raft-stepped-down = steps down because it has seen the newer term { $term }
raft-quorum-lost = steps down in term { $term } because no majority has responded within an election timeout
raft-refuses-old = denies { $candidate } its vote for term { $term } because it is already in term { $now }
raft-refuses-leads = denies { $candidate } its vote for term { $term } because it is the leader of term { $now }
raft-refuses-voted = denies { $candidate } its vote for term { $term } because it has already voted for { $other }
raft-refuses-log = denies { $candidate } its vote for term { $term } because { $candidate }'s log (last entry { $last }) is behind its own (last entry { $mine })
raft-refuses-log-term = denies { $candidate } its vote for term { $term } because { $candidate }'s log ends in term { $last }, and its own in term { $mine }
raft-truncates = discards { $count ->
    [one] { $count } uncommitted entry
   *[other] { $count } uncommitted entries
 } that { $leader } does not have
invariant-durability = durability on a majority
invariant-leader-append-only = leader append-only
invariant-applied-once = exactly-once execution
invariant-one-holder = mutual exclusion
invariant-configurations-intersect = quorum intersection
invariant-election-safety = election safety
invariant-log-matching = log matching
invariant-leader-completeness = leader completeness
invariant-state-machine-safety = state machine safety
role-pre-candidate = Pre-candidate
role-observer = No vote
raft-asks = starts a pre-vote for term { $term } because its election timeout expired
raft-refuses-hears = ignores { $candidate }'s vote request for term { $term } because it still gets heartbeats from { $leader }
raft-snapshot = takes a snapshot up to entry { $index } and compacts its log
raft-installs = installs { $leader }'s snapshot up to entry { $index } because the entries that it needs have been compacted
raft-no-op-for-read = appends a no-op, because it must commit an entry in term { $term } before it answers a read
raft-no-op-for-change = appends a no-op, because it must commit an entry in term { $term } before it changes the membership
raft-adds = adds { $server } as a voter
raft-removes = removes { $server } from the voters
raft-lost = resends entries that { $server } had acknowledged but has since lost
raft-left = steps down in term { $term } because it is no longer a voter
breach-log-matching = Two logs both have an entry at index { $index } from term { $term }, but they differ at or before that index.
breach-append-only = { $leader } overwrote its own log while it was the leader of term { $term }.
breach-election-safety = { $a } and { $b } are both leaders of term { $term }.
breach-leader-completeness = { $leader } is the leader of term { $term }, but lacks the committed entry { $index }.
breach-state-machine = { $server } committed an entry at index { $index } that differs from the one that another server committed there.
breach-applied-twice = { $client }'s operation { $number } took effect twice, as entry { $first } and as entry { $second }.
breach-durability = Entry { $index } was acknowledged, but it is on only { $copies ->
    [one] { $copies } disk,
   *[other] { $copies } disks,
 } which is not a majority.
breach-stale-read = { $server } answered a read of key { $key } using its state at entry { $index }, although entry { $missed } had been acknowledged before the read arrived.
breach-configurations = { $a } and { $b } use configurations whose majorities may not overlap.
raft-refuses-lease = ignores { $candidate }'s vote request for term { $term } because the previous leader may still hold a lease

scene-raft-leaders = Leaders
scene-raft-highest-term = Highest term
scene-raft-in-contact = Leader hears from
scene-raft-majority = a majority is { $needed } of { $voters }
scene-raft-no-majority = no majority: { $up } up, { $needed } needed
scene-raft-leader = leader, term { $term }
scene-raft-stale-leader = stale leader, term { $term }
scene-raft-stepped-down = stepped down, term { $term }
scene-raft-no-quorum = no quorum
scene-raft-handing-over = hands over to { $node }
scene-raft-candidate = candidate, term { $term }
scene-raft-pre-candidate = pre-candidate
scene-raft-follower = follower, term { $term }
scene-raft-removed = removed
scene-raft-non-voter = non-voter
scene-raft-voted = voted for { $node }
scene-raft-rejects = rejects { $node }
scene-raft-no-heartbeat = no heartbeat
scene-raft-vote = vote
scene-raft-voters = Voters
scene-raft-old-voters = Old voters
scene-raft-stale-read = stale read
scene-raft-stale-value = stale: { $key } = { $value }
scene-raft-index = Index
    .leader = { $who } acts as the leader.
scene-raft-term = term { $term }
scene-raft-commit-index = Commit index { $index }
    .marker = The commit index is { $index }.
scene-raft-snapshot = snapshot
scene-raft-missing =
    { $count ->
        [one] { $count } entry missing
       *[other] { $count } entries missing
    }
    .log = { $who } lacks { $place }.
scene-raft-overwritten = { $write } overwritten
scene-raft-truncated = has truncated { $count }
scene-raft-votes = votes: { $votes }, needs { $needed }
scene-raft-diverged = log diverges
    .remark = Its log diverges.
scene-raft-acks-lost = acks are lost
scene-raft-copies = this { $write } is on { $copies } of { $total } servers
scene-raft-no-live-copy = no running server has { $write }
scene-raft-conflict = on { $holder }, not on { $node }
scene-raft-stalled = waiting for acknowledgments
scene-raft-legend-missing = Missing
scene-raft-legend-truncated = Truncated
    .log = { $who } has discarded its old version of { $place }.
