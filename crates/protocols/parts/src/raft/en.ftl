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
raft-stands = stands for election in term { $term }: it heard no leader for its election timeout
raft-leads = is leader of term { $term } with { $votes ->
    [one] { $votes } vote
   *[other] { $votes } votes
 }
raft-stepped-down = no longer leads: it saw term { $term }
raft-quorum-lost = stops leading term { $term }: it heard no majority for an election timeout
raft-refuses-old = refused { $candidate }'s vote for term { $term }: it is in term { $now } already
raft-refuses-leads = refused { $candidate }'s vote for term { $term }: it leads term { $now }
raft-refuses-voted = refused { $candidate }'s vote for term { $term }: already voted for { $other }
raft-refuses-log = refused { $candidate }'s vote for term { $term }: the log of { $candidate } ends at { $last }, its own at { $mine }
raft-truncates = gives up { $count ->
    [one] { $count } uncommitted entry
   *[other] { $count } uncommitted entries
 } that { $leader } does not have
invariant-durability = durability on a majority
invariant-leader-append-only = leader append-only
invariant-applied-once = execution exactly once
invariant-one-holder = mutual exclusion
invariant-configurations-intersect = overlap of majorities
role-pre-candidate = Pre-candidate
role-observer = No vote
raft-asks = asks whether it would be elected in term { $term }: it heard no leader for its election timeout
raft-refuses-hears = ignored { $candidate }'s request for term { $term }: it hears { $leader }
raft-snapshot = saves its state up to entry { $index } and drops the log before it
raft-installs = takes { $leader }'s state up to entry { $index }: it lags too far behind for entries
raft-adds = admits { $server } as a voter
raft-removes = removes { $server } from the voters
raft-lost = sends { $server } again what that had acknowledged and has no more
raft-left = stops leading term { $term }: it is no voter any more
breach-log-matching = Two logs have an entry { $index } of term { $term } and differ there or before.
breach-append-only = { $leader } changed its own log while it led term { $term }.
breach-election-safety = { $a } and { $b } both lead term { $term }.
breach-leader-completeness = { $leader } leads term { $term } without entry { $index }, which was committed before.
breach-state-machine = { $server } holds another entry { $index } as committed than a server before it.
breach-applied-twice = { $client }'s operation { $number } took effect twice, as entry { $first } and as entry { $second }.
breach-durability = Entry { $index } was acknowledged and is on { $copies ->
    [one] { $copies } disk only, which is
   *[other] { $copies } disks only, which are
 } no majority.
breach-stale-read = { $server } answered a read of key { $key } from its state after entry { $index }, and entry { $missed } had been acknowledged before the read arrived.
breach-configurations = { $a } and { $b } have configurations whose majorities need not meet.
raft-refuses-lease = ignored { $candidate }'s request for term { $term }: the last leader may still hold a lease

scene-raft-leaders = Leaders
scene-raft-highest-term = Highest term
scene-raft-in-contact = Leader reaches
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
scene-raft-log-subtitle = numbers and colors are terms
scene-raft-index = Index
scene-raft-term = term { $term }
scene-raft-commit-index = Commit index { $index }
scene-raft-snapshot = snapshot
scene-raft-missing =
    { $count ->
        [one] { $count } entry missing
       *[other] { $count } entries missing
    }
scene-raft-overwritten = { $write } overwritten
scene-raft-truncated = { $count } truncated
scene-raft-votes = votes: { $votes }, needs { $needed }
scene-raft-diverged = log diverges
scene-raft-acks-lost = acks are lost
scene-raft-copies = { $write } is on { $copies } of { $total } servers
scene-raft-no-live-copy = no running server has { $write }
scene-raft-conflict = not in { $node }’s log
scene-raft-stalled = waiting for a majority
scene-raft-legend-missing = Missing
scene-raft-legend-truncated = Truncated
