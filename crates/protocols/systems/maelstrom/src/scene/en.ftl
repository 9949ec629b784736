scene-code-title =
    { $count ->
        [one] { $count } node running your code
       *[other] { $count } nodes running your code
    }
scene-code-latency = { $latency } per hop
scene-code-grid = grid topology, { $latency } per hop
scene-code-chain = line topology, { $latency } per hop
scene-code-tree = tree topology, { $latency } per hop
scene-code-mesh = fully connected, { $latency } per hop
scene-code-messages-per-operation = Messages per op
scene-code-requests =
    { $count ->
        [one] { $count } request
       *[other] { $count } requests
    }
scene-code-starting = starting
scene-code-line = line { $line }
scene-code-crashed = { $node } has crashed
scene-code-crashed-on = { $node } crashed while handling “{ $kind }” from { $sender }
scene-code-bad-output = { $node } was stopped because it sent an invalid message
scene-code-no-init = { $node } failed to start
scene-code-values-everywhere = Values fully spread
scene-code-no-values = No values yet
scene-code-has-value = Has value { $value } (seen in a message or read)
scene-code-lacks-value = Not seen
scene-code-spreading =
    { $count ->
        [one] Value { $value } has reached { $reached } of { $count } node
       *[other] Value { $value } has reached { $reached } of { $count } nodes
    }
scene-code-arrows = The arrows show where each node first got it from.
    .spoken = The nodes have passed it on.
scene-code-redundant = Arrows show first deliveries. Redundant deliveries: { $count }.
    .spoken = { $count ->
        [one] { $count } delivery was redundant.
       *[other] { $count } deliveries were redundant.
    }
scene-code-behind-crash =
    { $count ->
        [one] { $node } has crashed, so this node is cut off from value { $value }
       *[other] { $node } has crashed, so these { $count } nodes are cut off from value { $value }
    }
scene-code-behind-pause =
    { $count ->
        [one] { $node } is paused, so this node is cut off from value { $value }
       *[other] { $node } is paused, so these { $count } nodes are cut off from value { $value }
    }
scene-code-behind-partition =
    { $count ->
        [one] A partition cuts this node off from value { $value }
       *[other] A partition cuts these { $count } nodes off from value { $value }
    }
scene-code-resend = The value must be sent again after the partition heals.
scene-code-overdue =
    { $count ->
        [one] After { $age }, value { $value } is still missing on this node
       *[other] After { $age }, value { $value } is still missing on these { $count } nodes
    }
scene-code-lost =
    { $count ->
        [one] Value { $value } is missing from the final read of this node
       *[other] Value { $value } is missing from the final reads of these { $count } nodes
    }
scene-code-cause-restart = { $node } received the value, but no longer has it after a restart.
scene-code-cause-dropped = { $node } received a message with this number, but left it out of a later read.
scene-code-cause-partition = The network was partitioned while the value was spreading.
scene-code-cause-loss = The network was losing messages while the value was spreading.
scene-code-cause-crash = { $node } was down while the value was spreading.
scene-code-cause-unsent = No message containing this value seems to have arrived.
scene-code-total = Acknowledged total
scene-code-total-is = The acknowledged additions total { $total }
scene-code-may-lag = Reads may lag behind for now, but the final reads must match.
scene-code-read-current = Last read was up to date
scene-code-read = read { $value }
scene-code-read-outdated = read { $value }, expected { $expected }
scene-code-wrong-total =
    { $count ->
        [one] The final count is wrong on this node
       *[other] The final count is wrong on these { $count } nodes
    }
scene-code-wrong-total-detail = { $node } returned { $value }, but the acknowledged additions total { $total }.
scene-code-duplicates = Duplicate IDs
scene-code-id-repeated = { $node } returned the ID { $id } twice
scene-code-id-shared = { $node } and { $other } both returned the ID { $id }
scene-code-id-times = The replies came at { $first } and { $second }.
scene-code-board = Recent requests
scene-code-newest-first = newest first
scene-code-request = Request
    .version = The request { $who } is “{ $what }”.
scene-code-reply = Reply
    .version = The reply is “{ $what }”.
scene-code-no-match = no match
scene-code-not-found = not found
scene-code-records =
    { $count ->
        [one] { $count } record
       *[other] { $count } records
    }
scene-code-error = error
scene-code-timeout = timed out
scene-code-malformed = malformed
scene-code-replied-error = { $node } answered “{ $request }” with an error
scene-code-replied-malformed = { $node } answered “{ $request }” in the wrong format
scene-code-no-reply = { $node } did not answer “{ $request }” in time
