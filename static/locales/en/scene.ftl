# Texts on the map and the boards that all systems share.

scene-of = of { $total }
scene-of-with-down = of { $total }, { $down } down
scene-lists-hidden = Not shown: { $titles }
scene-cluster = Cluster
scene-control-plane = Control plane
scene-box-down = down
scene-partition = Network partition
scene-side-cut-off = Cut off
scene-side-cut-off-with = Cut off along with { $node }
scene-node-cut-off = { $node } is cut off
scene-pair-cut-off = { $first } and { $second } are cut off
scene-side-majority = Majority, { $count } of { $all }
scene-side-minority = Minority, { $count } of { $all }
scene-side-no-majority = No majority, { $count } of { $all }
scene-side-quorum = Quorum, { $count } of { $all }
scene-side-no-quorum = No quorum, { $count } of { $all }
scene-zone = Zone { $name }
scene-kind-client = Client
scene-kind-users = Users
scene-kind-server = Server
scene-kind-node = Node
scene-kind-replica = Replica
    .placement = { $who } has a replica on { $place }.
scene-crashed = crashed
scene-paused = paused
scene-logs = Replicated log
scene-commit-index = Commit index
scene-committed = Committed
scene-uncommitted = Not committed yet
scene-writes-lost = Writes lost
scene-writes-being-lost = Writes being lost
scene-client-lost-writes = earlier writes lost
scene-client-errors = { $percent }% errors
scene-requests-answered = Requests answered
scene-answered-per-second = Answered per second
scene-requests-failed = Requests failed
scene-requests-waiting = Requests waiting
scene-servers-up = Servers up
scene-scale-entries =
    { $count ->
        [one] one cell is one entry
       *[other] one cell is { $count } entries
    }
scene-log-entries =
    { $count ->
        [one] { $count } entry
       *[other] { $count } entries
    }
scene-log-read = read { $key }
scene-log-members = members
scene-log-range = { $first } to { $last }
# $term is a text such as “term 1” or “epoch 2”.
scene-log-agreed = { $terms ->
    [single] all from { $term }, and the same on every server
    [several] up to { $term }, and the same on every server
   *[none] the same everywhere
}
scene-log-copies = Copies
scene-log-rival-copies = { $most } vs. { $others }
scene-log-too-few-copies = { $copies }, needs { $needed }
scene-latency = Latency
scene-latency-subtitle = { $count ->
    [0] no request has finished yet
    [one] of the only request so far
   *[other] of the last { $count } requests
}
scene-latency-oldest = Oldest open request
    .period = { "" }
scene-latency-so-far = { $time } so far
scene-latency-hedged = { $time } so far, sent again after { $delay }
scene-latency-requests = Finished requests
    .instant = A request has finished { $place }.
scene-latency-row-median = Median
    .period = The median latency is { $what }.
scene-latency-row-p99 = 99th percentile
    .period = The 99th percentile is { $what }.
scene-latency-legend-finished = Time until the response
    .spoken = { "" }
scene-latency-legend-waiting = Still waiting
scene-latency-legend-hedged = Waiting for either of two copies
scene-more = { $count } more not shown
scene-more-rows = { $count } more not shown (inspect { $node } for all committed rows)
scene-hidden-tables = Not shown:
scene-version-columns = values of { $columns }
scene-session-cut-off = cut off
scene-live-replicas = Live replicas
scene-part = { $part } of { $total }
scene-percent = { $percent }%
scene-legend-leader = Leader
scene-legend-stopped = Nothing gets through
scene-legend-timer = Time left on a timer
scene-legend-pipe = Bulk copy
scene-legend-one-way = Blocked in this direction
scene-stack-state = { $count } of them: { $state }
# A story shows heartbeats and gossip, or acknowledgments, if a word of its caption begins with one of these.
scene-words-periodic = heartbeat gossip ping pong keep-alive keepalive hear silen renew suspect
scene-words-ack = ack confirm
# The same for the latencies in a lesson.
scene-words-latency = p99 latency
scene-latency-median = Median latency
scene-latency-p99 = p99 latency
# The legend has these in place of names such as GossipDigestAck2.
plain-heartbeat = Heartbeat
plain-gossip = Gossip
plain-role-append = Replication
plain-role-vote-request = Coordination request
plain-role-vote = Coordination reply
plain-role-client = Request or reply
plain-role-data = Data transfer
plain-role-gossip = Status update
plain-vote-request = Vote request
scene-fill-present = present
scene-fill-old = old
scene-fill-pending = pending
scene-fill-partial = { $percent }% done
scene-fill-waiting = in progress
scene-fill-missing = missing
scene-tone-good = OK
scene-tone-waiting = waiting
scene-tone-warning = at risk
scene-tone-bad = failed
scene-fault-slow = slow
scene-fault-disk-stalled = disk stalled
scene-fault-disk-full = disk full
scene-fault-clock-offset = clock
scene-fault-clock-drift = drift
scene-fault-hot-key = hot key
