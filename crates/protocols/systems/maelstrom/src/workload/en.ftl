code-param-availability = Required availability
    .help = The share of requests that must succeed, from 0 to 1.
code-param-recovery-time = Recovery time
    .help = The time between the last regular request and the final reads, in which the nodes can converge.
code-param-key-count = Active keys
    .help = The number of keys in use at a time. Each is chosen half as often as the one before it.
code-param-max-writes-per-key = Writes per key
    .help = After this many writes, the clients replace a key with a new one.
code-param-max-txn-length = Maximum transaction length
    .help = The maximum number of reads and writes in one transaction.
code-param-consistency-model = Consistency model
    .help = The isolation level that the transactions must satisfy.
code-param-second-consistency-model = Second consistency model
    .help = Another isolation level that the transactions must satisfy.
    .none = None
code-unknown-model = { $name } is not a model that netsplit can check. The models are: { $known }
code-too-many-models = one run can check at most two models that do not imply each other

role-code-service = Service
code-service-requests = requests received
code-service-keys = keys stored
value-messages-per-operation = Messages per operation
value-stable-latency-median-ms = Median stable latency (ms)
value-stable-latency-max-ms = Maximum stable latency (ms)

judge-nodes-run = No program errors
judge-valid-replies = Well-formed replies
judge-requests-succeed = Availability
judge-echoes = Correct echoes
judge-unique-ids = Unique IDs
judge-no-lost-values = No lost values
judge-counter-converges = Correct final count
judge-log-order = Consistent logs
judge-isolation = Transaction isolation
code-promise-nodes-run = Every node answers init, sends only valid messages, and never crashes on its own.
code-promise-valid-replies = Every reply to a client has the documented format.
code-promise-requests-succeed = Each type of request succeeds at least once, and the run reaches the required availability.
code-promise-echoes = Every reply contains the payload of its request.
code-promise-unique-ids = No two requests get the same ID.
code-promise-no-lost-values = Every acknowledged value reaches every node, and reads return only values that clients sent.
code-promise-counter-converges = In the end, every node returns the sum of all additions.
code-promise-linearizable = Every operation appears to take effect at one instant between its request and its reply.
code-promise-log-order = Every acknowledged message has its own offset, and polls return the messages in order without skipping any.
code-promise-isolation = The transactions show no anomaly that the chosen consistency model forbids.
counterexample-effect-nodes-run = crash your program
    .outcome = Your program crashes
counterexample-effect-unique-ids = get the same ID twice
    .outcome = Two requests get the same ID
counterexample-effect-no-lost-values = make a node return the wrong values
    .outcome = A node returns the wrong values
counterexample-effect-counter-converges = cause a wrong final count
    .outcome = The final count is wrong

code-operations-checked = Operations checked: { $all }.
code-kept-so-far = No violation so far
code-undecided = The run has not ended yet.
    .limit = The run ended early because it reached a limit: { $detail }.
    .memory = A client stopped early because the replies were too large to keep.
    .idle = No regular request was completed, so there is nothing to check. Raise the rate or the time limit.
    .early = The run ended before the final reads, which are due at { $detail }.
    .unread = No final read succeeded on { $detail }, so the final state is unknown.
    .disk = A check failed after a disk was lost, which even a correct program may not survive.
    .fault = The nodes did not converge, but the fault “{ $fault }” was active during the recovery time. End all faults by { $time } to get a verdict.
code-error-loop = The nodes answer errors with errors, in a loop that accounts for { $errors } of the { $messages } messages between them. It began at { $time }, when { $node } answered an error from { $peer } with { $body }. A node must not reply to an error or to any other reply, even if it has no handler for it.
code-stricter = Maelstrom may accept this.
    .committed-offset = Maelstrom may accept this, because it does not check committed offsets.
    .lost-record = Maelstrom may accept this, because it calls a message lost only if a poll returns a later one.
    .unexpected-value = Maelstrom may accept this, because it does not check that a client wrote every value that is read.
    .lost-value = Maelstrom may accept this, because it checks only the very last read, and not that of every node.
    .write-order = Maelstrom may accept this, because it does not order the writes to a key by time or by client.
    .write-cycle = Maelstrom may accept this, because it detects fewer write cycles.
    .no-match = Maelstrom may accept this, because it does not check requests that end with error 20 or 22.
    .any-value = Maelstrom may accept this, because its schema allows values of any type here.
    .malformed = Maelstrom may accept this, because it treats a malformed reply as an unknown outcome, and other requests of this type succeeded.
code-names = { $first } and { $last }
    .more = { $first } and { $count } other nodes

# One request of a client. $operation is a sentence such as .returned.
code-exchange = At { $from }, { $operation }
    .lasting = At { $from }, { $operation } The reply arrived at { $time }.
    .server = { $operation } The request went to { $node }.
    .silent = { $client } sent { $request } to { $node } and got no reply.
    .acknowledged = { $client } sent { $request } to { $node }, which acknowledged it.
    .unmatched = { $client } sent { $request } to { $node }, which found no such value.
    .returned = { $client } sent { $request } to { $node }, which returned { $result }.
code-reply-type = Its type must be "{ $type }_ok" or "error", but it is { $found }.
code-reply-missing = The field "{ $field }" is missing.
code-reply-extra = The field { $field } is not allowed. This reply may have only these fields: { $allowed }.
code-reply-shape = The field "{ $field }" is { $found }, but it must be { $shape ->
    [array] an array
    [records] an object that maps each requested key to an array of [offset, msg] pairs of integers
    [offsets] an object that maps each requested key to an integer, and omits keys without an offset
    [lists] the requested transaction, with an array of integers or null as the value of each read
    [registers] the requested transaction, with an integer or null as the value of each read
   *[integer] an integer
    }.

# $node gave the wrong answer at $time. $other gave the answer that it contradicts, at $then.
code-failure-node-crashed = Node crashed
code-failure-malformed-output = Malformed output
code-failure-no-init = Node did not start
    .sentence = { $node } had not answered "init" with "init_ok" when the run ended.
    .topology = { $node } had not answered both "init" and "topology" when the run ended.
    .because = { $node } never finished starting, so it received no requests from clients. A node must first answer "init", and in the broadcast workload also "topology".
code-failure-not-linearizable = Not linearizable
code-failure-malformed-reply = Malformed reply
    .sentence = { $node } sent a malformed reply to "{ $type }" at { $time }. { $problem }
    .because = The client cannot accept this reply. { $problem }
code-failure-no-success = Requests never succeed
    .sentence = No "{ $type }" request succeeded. For example, { $operation }
    .because = Each type of request must succeed at least once. The client expects a reply of type "{ $type }_ok" whose in_reply_to is the request's msg_id.
code-failure-low-availability = Availability too low
    .sentence = Only { $answered } of { $total } requests succeeded, but the test requires { $required }%. At { $from }, { $operation }
    .because = This test requires { $required }% of the requests to succeed, even during faults, but only { $answered } of { $total } did.
code-failure-wrong-echo = Wrong echo
    .sentence = { $client } sent { $sent } at { $from }, but { $node } echoed { $result }.
    .because = The reply's "echo" field must equal the request's.
code-failure-duplicate-id = Duplicate ID
    .sentence = { $node } returned the ID { $result } at { $time }, but { $other } had already returned it at { $then }.
    .because = Both requests got the same ID. IDs must be unique across all nodes and across restarts.
code-failure-lost-value = Lost value
    .sentence = Value { $value } was acknowledged by { $other } at { $then }, but the final { $count ->
        [one] read of { $nodes } lacks
       *[other] reads of { $nodes } lack
    } it.
    .read = Value { $value } was read from { $other } at { $then }, but in the end it is missing on { $nodes }.
    .because = Value { $value } is still missing on { $nodes } after the recovery time. Once a value has been acknowledged or read, it must reach every node.
code-failure-unexpected-value = Unexpected value
    .sentence = A read from { $node } at { $time } contained { $value }, which no client had sent.
    .because = No client had sent { $value }. A read must return the values as they were sent, so a number must not become a string.
code-failure-wrong-count = Wrong count
    .sentence = The final read of { $node } returned { $result }, but the acknowledged additions sum to { $sum }.
    .uncertain = The final read of { $node } returned { $result }, but the acknowledged additions sum to { $sum }. Additions with an unknown outcome allow some totals from { $low } to { $high }, but not { $result }.
    .because = After the recovery time, every node must return the sum of all acknowledged additions, which is { $sum }. An addition with an unknown outcome may count once or not at all.
code-failure-duplicate-offset = Duplicate offset
    .sentence = { $node } assigned offset { $offset } of log "{ $key }" to message { $msg } at { $time }, but { $other } had already assigned it to message { $earlier }.
    .because = Two messages in the same log cannot share an offset.
code-failure-inconsistent-offset = Inconsistent offsets
    .sentence = At { $time }, { $node } reported message { $msg } at offset { $offset } of log "{ $key }", but { $other } had reported message { $earlier } there.
    .twice = At { $time }, { $node } reported message { $msg } at offset { $offset } of log "{ $key }", but { $other } had reported it at offset { $earlier }.
    .because = Each message in log "{ $key }" must have exactly one offset, and all replies must agree on it.
code-failure-lost-record = Lost message
    .sentence = At { $then }, { $other } reported message { $msg } at offset { $offset } of log "{ $key }", but no final poll returned it.
    .because = After the recovery time, log "{ $key }" ends before offset { $offset }, so message { $msg } is lost.
code-failure-skipped-record = Skipped message
    .sentence = A poll of { $node } at { $time } skipped offset { $offset } of log "{ $key }", which holds message { $msg }.
    .because = The poll returned a later offset of log "{ $key }" but not offset { $offset }, so the consumer never sees message { $msg }.
code-failure-offset-order = Offsets out of order
    .sentence = A poll of { $node } at { $time } returned offset { $offset } of log "{ $key }" where the client expected { $next } or higher.
    .send = { $node } assigned offset { $offset } of log "{ $key }" at { $time }, although the previous message from { $client } got offset { $earlier }.
    .because = The offsets in a log must increase, and a poll must not start before the requested offset.
code-failure-unexpected-record = Unexpected message
    .sentence = A poll of { $node } at { $time } returned message { $msg }, which no client had sent to log "{ $key }".
    .failed = A poll of { $node } at { $time } returned message { $msg } of log "{ $key }", although { $other } rejected that message with a definite error.
    .because = Message { $msg } does not belong in log "{ $key }". A log may contain only messages that were sent and not rejected.
code-failure-committed-offset = Committed offset too high
    .sentence = At { $time }, { $node } listed { $listed } as the committed offset of log "{ $key }", but no client had committed offset { $offset } or higher.
    .because = A consumer that resumes at offset { $listed } skips message { $msg }, which no client has committed.
code-failure-anomaly = Isolation anomaly
    .read = { $reason } At { $time }, { $node } returned { $result }, which { $level } forbids.
    .sentence = At { $time }, { $node } returned { $result }, which is part of an anomaly ({ $name }) that { $level } forbids.
    .because = { $reason } The { $level } model forbids this.
code-before-wr = Transaction { $from } must come before { $to }, because it wrote { $after } to key { $key }, and transaction { $to } read that value.
code-before-ww = Transaction { $from } must come before { $to }, because reads of key { $key } place its value { $before } before the value { $after }, which transaction { $to } wrote.
code-before-rw = Transaction { $from } must come before { $to }, because it read { $before } from key { $key } and missed the value { $after }, which transaction { $to } wrote.
