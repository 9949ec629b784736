## Node statuses and roles. Saved documents refer to these by their English text.

status-up = up
status-crashed = crashed
# Follows "crashed" in a node's description. $what is the data that survived.
status-kept = { $what } on disk
status-paused = paused
status-absent = not there yet
role-client = Client
role-server = Server
role-backend = Backend
role-balancer = Balancer
role-leader = Leader
role-follower = Follower
role-candidate = Candidate
role-primary = Primary
role-backup = Backup
role-replica = Replica
role-shard = Shard
role-router = Router
role-coordinator = Coordinator
told-alone = { $count ->
    [one] { $count } acknowledged write exists
   *[other] { $count } acknowledged writes exist
 } only on this node
told-lost = { $count ->
    [one] { $count } acknowledged write
   *[other] { $count } acknowledged writes
 } lost, by its own count
ring-title = This node's view of the ring

## Values that a breakpoint can watch

fact-state = state
fact-caption = caption
metric-ok = Successful operations
metric-failed = Failed operations
metric-waiting = Queued requests
metric-up = Running servers
metric-together = Servers that can reach each other

## Event log

# $what is the label of a fault, an operator's action or a scripted request.
entry-fault-begins = { $what }
entry-fault-ends = { $what } ended
entry-action = { $what }
# $what is a request-… or operation-… message.
entry-operation = { $client } sends a request to { $what }
entry-operation-at = { $client } asks { $node } to { $what }
entry-operation-unsent = { $client } could not send its request to { $what }
entry-no-effect = { $what } had no effect
entry-lost = { $message } from { $from } to { $to } was lost
entry-answered-read = { $client } read { $key } = { $value }
entry-answered-write = { $client } wrote { $key } = { $value }, acknowledged
entry-answered-delete = { $client } deleted { $key }, acknowledged
entry-answered-differs = { $client } could not set { $key } to { $value }: the compare-and-set found a different value
# The value of a key that does not exist, as in "x = nothing".
value-deleted = deleted
value-none = nothing
# $what is an operation-… message, and $cause is a cause-… message.
entry-operation-failed = { $client } could not { $what }: { $cause }
entry-operation-unknown = { $client } tried to { $what }, but the outcome is unknown: { $cause }
# The $key of the messages about acquiring and releasing.
named-lock = the lock
named-lock-of = lock { $name }
# The raw name of a key that has a readable one.
key-stored-as = Stored as

## Client operations. Each is a verb phrase that follows "could not" or "tried to", and also serves as a label.

operation-read = read { $key }
operation-write = write { $key }
operation-delete = delete { $key }
operation-cas = compare-and-set { $key }
operation-call = call the service
operation-acquire = acquire { $key }
operation-release = release { $key }
operation-enqueue = enqueue an item in { $key }
operation-dequeue = dequeue an item from { $key }
operation-append = append to { $key }
operation-poll = read all of { $key }
operation-add = add to { $key }
operation-transfer = transfer money from { $key }
operation-balances = read all balances
operation-txn = run a transaction
operation-remove = remove an item from { $key }
operation-insert = insert text into { $key }
operation-erase = delete a character from { $key }
operation-publish = publish a record with key { $key }
operation-deliver = consume records from { $key }
operation-commit = commit an offset for { $key }
operation-search = search for { $key }
# The same with the arguments of a scripted request. The $value of a transaction lists its steps.
request-write = write { $key } = { $value }
request-cas = change { $key } from { $other } to { $value }
request-enqueue = enqueue { $value } in { $key }
request-append = append { $value } to { $key }
request-add = add { $value } to { $key }
request-remove = remove { $value } from { $key }
request-transfer = transfer { $value } from { $key } to { $other }
request-txn = run a transaction ({ $value })
request-insert = insert “{ $value }” into { $key }
request-publish = publish { $key } = { $value }

## Why an operation failed

cause-timeout = the request timed out
cause-refused = the connection was refused or reset
cause-error = the server returned an error
cause-unavailable = no server was available
cause-overload = a queue was full
cause-client-crash = the client crashed

## Charts and timeline lanes

chart-throughput = Operations per second
chart-latency = Latency
chart-latency-by-outcome = p99 latency by outcome
chart-queues = Requests at each server
chart-ok = succeeded
chart-failed = failed
chart-timed-out = timed out
# Latency measured from when a request was due, which corrects for coordinated omission.
chart-intended = p99 from intended start
chart-mean = mean
chart-most = max
lane-queues = Queues
lane-failures = Failures

## Navigation

pages-back = Back to the run
pages-glossary = Glossary
pages-theme = Switch theme
language-name = English
language-choice = Language
language-missing = Could not load that language. Check your connection and try again.

## Gallery

gallery-pattern = Pattern
gallery-seeds = Run with many seeds
gallery-asks-load-balancing = Where should the next request go?
gallery-asks-sharding = Which server stores this key?
gallery-asks-replication = How many copies make a write safe?
gallery-asks-leader-election = How do nodes agree on one leader?
gallery-asks-eventual-consistency = When do the replicas agree again?
gallery-asks-time = What happened first?

## Glossary

glossary-open = Open in the glossary

## Why a fault would have no effect. Each reason is shown alone or after idle-here.

idle-here = This fault has no effect here.
idle-clients = No clients send requests in this scenario.
idle-closed = These clients wait for each response before they send the next request, so a spike adds no traffic. Use open-loop clients instead.
idle-keys = This system treats all keys alike, so a hot key changes nothing.
idle-work = Nodes in this system process requests instantly, so there is nothing to slow down.
idle-disk = With these settings, the system does not write to disk.
idle-clock = This system never reads the wall clock. Try clock drift, which also changes how fast timers run.
idle-streams = Stream links, like TCP, deliver each message once and in order. Use datagram links instead.

## Adding and removing nodes

members-start = Changing this restarts the run.
members-by-hand = To add or remove servers during a run, use a server's menu on the map.
members-click = Select a node.

## The consistency verdict

verdict-kept = No violation in this run
verdict-undecided = Undecided
verdict-checked = { $count ->
    [one] { $count } operation
   *[other] { $count } operations
 } checked{ $unknown ->
    [0] {""}
    [one] {"."} 1 other may have taken effect
   *[other] {"."} { $unknown } others may have taken effect
 }.
verdict-promised = This system guarantees linearizability: every read returns the latest write.
verdict-not-promised = This system does not guarantee linearizability, so reads may be stale.
verdict-broken = This violates one of the system's guarantees.
verdict-never-promised = This system does not guarantee linearizability, so this behavior is allowed.
verdict-assumption-broken = The system guarantees this only under certain assumptions, and one of them was not met in this run.
invariant-of = Invariant: { $what }
# $count is the number of nodes in $nodes.
invariant-broken = At { $time } (event { $event }){ $count ->
    [0] {""}
   *[other] {" "}on { $nodes }
 }: { $what }

## Names of the properties that are checked

judge-linearizable = Linearizability
judge-sequential = Sequential consistency
judge-read-your-writes = Read your writes
judge-monotonic-reads = Monotonic reads
judge-monotonic-writes = Monotonic writes
judge-writes-follow-reads = Writes follow reads
judge-fresh-reads = No stale reads
judge-lost-updates = No lost updates
judge-read-lasts = Durability of data that was read
judge-concurrent-kept = Concurrent writes preserved
judge-durable = Durability
judge-eventual = Eventual consistency
judge-live = Liveness
judge-one-holder = Mutual exclusion
judge-strict-serializable = Strict serializability
judge-strong-snapshot-isolation = Strong snapshot isolation
judge-serializable = Serializability
judge-snapshot-isolation = Snapshot isolation
judge-repeatable-read = Repeatable read
judge-read-committed = Read committed
judge-read-uncommitted = Read uncommitted
judge-fenced = Fencing
judge-watch-gapless = No gaps in watches

## What each check found

judged-watched = Checked after every event, with no violations.
judged-unmet = From { $time } on, the run did not meet the assumption that { $condition }.
judged-durable-latest = No read missed an acknowledged write, and the servers have the latest one for every key.
judged-kept = No violations in { $count ->
    [one] { $count } completed operation
   *[other] { $count } completed operations
 }.
judged-undecided-budget = The checker reached its search limit before it could decide.
judged-undecided-values = The same value was written more than once, so the checker cannot tell which write a read saw.
judged-undecided-nowhere = A read returned a value that no client wrote, so the checker cannot tell how old it is.
judged-undecided-session = A client ran two operations at once in one session, so their order is unknown.
judged-undecided-order = The servers have no complete record of the order of each key's writes, which this check needs.
judged-undecided-deletes = The servers' records do not show when each delete took effect, which this check needs.
judged-undecided-which = A session guarantee was violated, but the history does not show which one.
judged-undecided-empty = This check needs successful client operations of the kind that it covers, and none are recorded.
judged-undecided-no-reads = No read has succeeded, so there is nothing to check.
judged-undecided-no-writes = No write has succeeded, so there is nothing to check.
judged-undecided-no-deletes = No delete has succeeded, so there is nothing to check.
judged-undecided-no-requests = No request has succeeded, so there is nothing to check.
judged-undecided-waiting = A request waited more than 10 s, and the checker cannot tell whether all others did too.
judged-undecided-unchecked = No checker in this run covers the whole guarantee.
judged-linearizable = { $count ->
    [one] { $count } operation, at { $time }, does not fit any valid order.
   *[other] { $count } operations do not fit any valid order. The first was at { $time }.
 }
judged-linearizable-partly = { $count ->
    [one] At least { $count } operation, at { $time }, does not fit any valid order. The checker stopped at its search limit.
   *[other] At least { $count } operations do not fit any valid order, including one at { $time }. The checker stopped at its search limit.
 }
judged-model-kept = The transactions show none of the anomalies that this isolation level forbids.
judged-anomalies = { $count ->
    [one] Found { $count } anomaly ({ $names }) at { $time }.
   *[other] Found { $count } anomalies ({ $names }), including one at { $time }.
 }
judged-sequential = No single order of the operations explains what the clients saw, even if real time is ignored.{ $shown ->
    [0] {""}
    [one] {" "}{ $shown } operation is enough to show this.
   *[other] {" "}{ $shown } operations are enough to show this.
 }
judged-session-read-your-writes = { $client } did not see its own earlier write ({ $count ->
    [one] { $count } violation
   *[other] { $count } violations
 } in this run).
judged-session-monotonic-reads = { $client } read an older value after it had seen a newer one ({ $count ->
    [one] { $count } violation
   *[other] { $count } violations
 } in this run).
judged-session-monotonic-writes = The writes of a single client took effect out of order ({ $count ->
    [one] { $count } violation
   *[other] { $count } violations
 } in this run).
judged-session-writes-follow-reads = { $client } saw a write, but missed an earlier write on which that write depended ({ $count ->
    [one] { $count } violation
   *[other] { $count } violations
 } in this run).
judged-fresh-reads = { $count } of { $reads } reads { $count ->
    [one] was
   *[other] were
 } stale, by up to { $longest } and { $versions ->
    [one] { $versions } version
   *[other] { $versions } versions
 }.
judged-lost-updates = { $count ->
    [one] { $count } acknowledged write was
   *[other] { $count } acknowledged writes were
 } overwritten by an older value or by an update that had not seen { $count ->
    [one] it
   *[other] them
 }.
judged-durable = { $count ->
    [one] { $count } acknowledged write was
   *[other] { $count } acknowledged writes were
 } lost.
judged-read-lasts = { $count ->
    [one] { $count } read
   *[other] { $count } reads
 } returned data that was later lost.
judged-durable-missing = { $count ->
    [one] { $count } acknowledged write is
   *[other] { $count } acknowledged writes are
 } missing, but may survive on a server that is down.
judged-read-lasts-missing = { $count ->
    [one] { $count } read
   *[other] { $count } reads
 } returned data that is now missing, but may survive on a server that is down.
judged-live-kept = { $count ->
    [one] { $count } request
   *[other] { $count } requests
 } succeeded. While no fault was active, the longest time without a successful response was { $longest }.
judged-live-no-stall = { $count ->
    [one] { $count } request
   *[other] { $count } requests
 } succeeded, and the system never stopped answering for more than 10 s.
judged-live = No request succeeded for more than 10 s, starting at { $time }, and no fault explains it.{ $count ->
    [one] {""}
   *[other] {" "}This happened { $count } times.
 }
judged-live-misconfigured = No request succeeded for more than 10 s, starting at { $time }.{ $count ->
    [one] {""}
   *[other] {" "}This happened { $count } times.
 } The settings conflict with each other.
judged-live-unpromised = No request succeeded for more than 10 s, starting at { $time }.{ $count ->
    [one] {""}
   *[other] {" "}This happened { $count } times.
 }
judged-live-excused = No request succeeded for more than 10 s, starting at { $time }, during a fault or the recovery from it.{ $count ->
    [one] {""}
   *[other] {" "}This happened { $count } times.
 }
judged-live-overloaded = No request succeeded for more than 10 s, starting at { $time }, while { $node } was overloaded.{ $count ->
    [one] {""}
   *[other] {" "}This happened { $count } times.
 }
judged-live-unsuitable = No request succeeded for more than 10 s, starting at { $time }.{ $count ->
    [one] {""}
   *[other] {" "}This happened { $count } times.
 } The network, the disks or the backends are too slow or unreliable for this guarantee.
judged-live-client = As seen by { $client }: { $finding }
judged-eventual-none = All { $replicas } running replicas have the same data.
judged-eventual = The { $replicas } replicas differ on { $count ->
    [one] { $count } key
   *[other] { $count } keys
 }, but they may still converge.

## Invariants that are checked in every system

invariant-acknowledged-lasts = durability of acknowledged writes
# $which lists the first few writes, and $more counts the rest.
lost-writes = { lost-writes.headline }: { lost-writes.detail }
    .headline = { $count ->
        [one] An acknowledged write was
       *[other] { $count } acknowledged writes were
     } lost
    .detail = { $which }{ $more ->
        [0] .
       *[other] , and { $more } more.
     }
invariant-every-key-reached = reachability of every key
unreached = { unreached.headline }: { unreached.detail }
    .headline = Key { $key } is unreachable
    .detail = the last { $count } requests for it all failed, while requests for other keys succeeded.

## Explanations of violations

# A finding has a title, a -sentence that says what happened, and a -because that concludes the proof.
# $what and $newer look like "x = 3". $last and $other are the numbers of operations in the list.
finding-stale-read = Stale read at { $time }
finding-stale-read-sentence = { $action ->
    [delete] { $client } read { $what }, although the deletion of { $key } had already been acknowledged.
    [read] { $client } read { $what }, although an earlier read had already returned the newer { $newer }.
   *[write] { $client } read { $what }, although the newer write { $newer } had already been acknowledged.
}
finding-stale-read-because = Operation { $last } started after operation { $other } had finished, but it returned an older value. That is not linearizable.
finding-unwritten-value = Read of an unwritten value at { $time }
finding-unwritten-value-sentence = { $client } read { $what }, but no client had started to write that value.
finding-unwritten-value-because = A read can only return a value that was written.
finding-no-order = Inconsistent result for { $client } at { $time }
finding-no-order-sentence = The result { $what } contradicts the other operations on { $key }.
finding-no-order-because = No order of these operations is consistent with both their timing and their results.
# In the next messages, $what is a did-… message.
finding-object-sentence = { $client } { $what }. No valid order of the operations gives that result.
finding-two-holders = Two lock holders at { $time }
# $newer is the client that already held the lock.
finding-two-holders-sentence = { $client } acquired { $key } while { $newer } still held it.
finding-two-holders-because = The lock was not released before { $client } acquired it, which violates mutual exclusion.
finding-anomaly = Isolation anomaly at { $time }
finding-anomaly-sentence = { $client } { $what }, which does not fit any valid order of the transactions.
# $name is the anomaly's name in the literature, such as G1c.
anomaly-cycle = These dependencies form a cycle, so no serial order of the transactions exists ({ $name ->
    [G0] G0, dirty write
    [G1c] G1c, circular information flow
    [G-single] G-single, read skew
    [G2-item] G2-item, write skew
   *[other] { $name }
 }).
anomaly-cycle-in-real-time = These dependencies form a cycle, so no serial order of the transactions respects real time ({ $name }).
anomaly-versions = No order of the writes to one key fits both its reads and the order in which the transactions ran ({ $name }).
anomaly-failed = A write from an aborted transaction became visible ({ $name }).
anomaly-garbage = A transaction read a value that should never have been visible to it ({ $name }).
anomaly-duplicate = An element that was appended once appears twice in a list ({ $name }).
anomaly-internal = A transaction's read contradicts its own earlier reads or writes ({ $name }).
anomaly-orders = Two reads returned the elements of a list in incompatible orders ({ $name }).
anomaly-lost = Several transactions read the same version and then updated it, so an update was lost ({ $name }).
# Why transaction number $from must be ordered before transaction number $to.
before-wr = Transaction { $from } must come before { $to }, because transaction { $to } read the value { $value }, which transaction { $from } appended to { $key }.
before-ww = Transaction { $from } must come before { $to }, because transaction { $from } appended { $before } to { $key }, and transaction { $to } then appended { $after }.
before-rw = Transaction { $from } must come before { $to }, because transaction { $from } read { $key } = { $saw } and missed the value { $after }, which transaction { $to } appended.
before-process = Transaction { $from } must come before { $to }, because the same client ran them in that order.
before-realtime = Transaction { $from } must come before { $to }, because it finished before transaction { $to } started.
# The labels of the two arrows in the diagram.
finding-real-time = { $other } ended { $gap } before { $last } began
finding-by-value = { $last } read a value from before { $other }
finding-proof = These { $count } operations are a minimal proof of the violation: if you remove any one of them, the rest have a valid order. The checker examined { $all } operations, { $own } of them on { $key }.
finding-beside = Operation { $beside } makes the problem easier to see, but the other operations are enough to prove it. The checker examined { $all } operations.
finding-checked = The checker examined { $all ->
    [one] { $all } operation
   *[other] { $all } operations
 }, { $own } of them on { $key }.

## The operations in an explanation. $from is the time of the request, and $to is the time of the response.

shown-write = { $client } wrote { $what }, acknowledged at { $to }.
shown-write-open = { $client } tried to write { $what } at { $from }. The write has not been acknowledged, but it may have taken effect.
shown-delete = { $client } deleted { $key }, acknowledged at { $to }.
shown-delete-open = { $client } tried to delete { $key } at { $from }. The delete has not been acknowledged, but it may have taken effect.
shown-mismatch = A compare-and-set by { $client } between { $from } and { $to } failed, because it did not find { $key } = { $value }.
shown-read = { $client } read { $what } between { $from } and { $to }.
shown-request-open = { $client } sent a request at { $from } and got no successful response.
shown-read-after = { $client } started a read at { $from }, after operation { $other } had finished, and got { $what } at { $to }.
# $what is a did-… message.
shown-object = { $client } { $what } (request at { $from }, response at { $to }).
# $what is an operation-… message.
shown-object-open = { $client } tried to { $what } at { $from }. The outcome is unknown.

## Completed operations. Each follows a client's name.

did-acquire = acquired { $key }
did-release = released { $key }
did-enqueue = enqueued { $value } in { $key }
did-dequeue = dequeued { $value } from { $key }
did-dequeue-none = found { $key } empty
did-append = appended { $value } to { $key }
did-poll = read { $value } from { $key }
did-add = added { $value } to { $key }
did-read = read { $key } = { $value }
did-transfer = transferred { $value } from { $key } to { $other }
did-transfer-none = could not transfer { $value } from { $key } (insufficient funds)
did-balances = read the balances { $value }
did-txn = ran the transaction { $value }
did-remove = removed { $value } from { $key }
did-remove-none = did not find { $value } in { $key }
did-insert = inserted { $value } into { $key }
did-erase = deleted the character at position { $value } of { $key }
did-erase-none = found nothing to delete at position { $value } of { $key }
did-publish = published { $value } with key { $key }
did-deliver = consumed { $value ->
    [one] { $value } record
   *[other] { $value } records
 } from { $key }
did-commit = committed offset { $value } for { $key }
did-search = searched for { $key } and found documents [{ $value }]
did-search-part = searched for { $key } and found documents [{ $value }] in { $other } of the shards

## Definitions of the consistency models

model-linearizable = Each operation appears to take effect at one instant between its request and its response, as if there were a single copy of the data.
model-strict-serializable = Transactions appear to run one at a time, in an order that respects real time.
model-strong-snapshot-isolation = Each transaction reads from a consistent snapshot that includes everything committed before the transaction began.
model-serializable = Transactions appear to run one at a time, in some order that need not match real time.
model-snapshot-isolation = Each transaction reads from a consistent snapshot, which may be old, and concurrent transactions cannot both write the same key. Write skew is possible.
model-repeatable-read = Data that a transaction has read does not change until the transaction ends. Phantom reads are possible.
model-read-committed = Transactions read only committed data, so there are no dirty reads.
model-read-uncommitted = There are no dirty writes, but transactions may read uncommitted data.
model-sequential = All clients see the operations in the same order. This order preserves the sequence of each client's operations, but it need not match real time.
model-read-your-writes = A client's reads reflect its own earlier writes.
model-monotonic-reads = Once a client has read a value, it never reads an older one.
model-monotonic-writes = Each client's writes take effect in the order in which it made them.
model-writes-follow-reads = A client's write is ordered after the writes that the client has already read.
model-fresh-reads = A read sees every write that was acknowledged before the read began.
model-lost-updates = An acknowledged write is never overwritten by an older value or by an update that did not see it.
model-durable = An acknowledged write is never lost.
model-converged = Once writes stop, all replicas end up with the same data, which is not necessarily the correct data.

## How a branch differs from its parent. $what is the label of a fault or an action.

branch-with = with { $what }
branch-action = “{ $action }” on { $node }
branch-request = request from { $client }
branch-changed = { $what } changed
branch-without = without { $what }
branch-same = no changes yet
branch-fork = branch at { $at }

## Edits, as in "Undone: seed change"

step-in = { $what }
step-out = removal of { $what }
step-algorithm = algorithm change
step-design = design change
step-setup = settings change
step-seed = seed change
step-branch = branch name change
step-compare = comparison change
step-more = { $what }, and { $count } more

## Simulation events. Each follows a node's name.

step-start = starts
step-arrive = receives { $message } from { $peer }, sent at { $sent }
step-served = finishes processing { $message } from { $peer }
step-work = finishes a task
step-from-part = handles input from { $part }
step-to-part = passes input to { $part }
step-timer = handles a timer
step-synced = finishes syncing to disk
step-broken = loses its connection to { $peer }
step-action = carries out “{ $action }”
step-ignored-action = does not carry out “{ $action }”
step-fault = a fault starts or ends
step-lost = never receives { $message } from { $peer }
step-invoke = starts a request to { $what }
step-answered = gets a response
step-failed = gives up on its request
# $steps is a count with its noun, such as "3 steps".
causes-again = { $steps }, repeated { $times ->
    [one] once more
   *[other] { $times } more times
 }

## Fields of a node in the inspector

field-state = State
field-log = Log
field-queue = Requests in progress + queued
field-writes = Disk writes
field-unsynced = Unsynced writes

## Comparing two runs, A and B

compare-p99 = p99 latency over time
compare-ok = Successful operations
compare-failures = Failed or timed-out operations
compare-latency-ms-mean = Mean latency
compare-latency-ms-p50 = Median latency
compare-latency-ms-p99 = p99 latency
compare-latency-ms-max = Maximum latency
compare-latency-by-outcome-ms-ok-p50 = Median latency of successes
compare-latency-by-outcome-ms-ok-p99 = p99 latency of successes
compare-latency-by-outcome-ms-failed-p50 = Median latency of failures
compare-latency-by-outcome-ms-failed-p99 = p99 latency of failures
compare-goodput-per-s = Goodput
compare-operations-ok = Succeeded
compare-operations-failed = Failed
compare-operations-timed-out = Timed out
compare-operations-unanswered = Unanswered (failed, timed out or overdue)
compare-longest-queue = Longest queue
# B's value relative to A's.
compare-same = same
compare-near = nearly the same
compare-none = only in A
compare-only = only in B
compare-higher = { $times }× higher
compare-missed-fault = The runs faced different faults: “{ $fault }” at { $time } found no target in run { $run }.
compare-dropped = Run B leaves out these settings of run A, because its algorithm does not have them: { $names }.
compare-other-size = The number of nodes is { $a } in run A, but { $b } in run B.
compare-lower = { $times }× lower
compare-above = { $count } higher
compare-below = { $count } lower
compare-contents = Both runs have the same events, but the data in those events differs, starting with event { $event } at { $time }: { $a }.
compare-event-later = { $event }, but { $delay } later
compare-diverges = The runs first differ at event { $event } ({ $time }). A: { $a }. B: { $b }.

## Intervals in the space-time diagram

lasting-key = Legend
lasting-lease = lease, or another right that expires
lasting-lock = lock that others must wait for
lasting-wait = deliberate wait, such as commit wait
lasting-clock = clock uncertainty and true time
# Heads the list of leases, locks and waits that were active at an event.
lasting-had = Active at the time
lasting-over = expired by its own clock
lasting-date = timestamp { $date }
lasting-past = definitely in the past
lasting-not-past = maybe not in the past yet

## Descriptions of exported pictures

svg-stage = At { $at }, { $messages ->
    [one] { $messages } message is
   *[other] { $messages } messages are
 } in flight. Nodes: { $nodes }.

## Playback speed

# $why is one of the reasons below, or the label of a story's moment. The next four reasons appear on their own.
pace-slow = Slowed down: { $why }
pace-quiet = between key events
pace-outage = clients are waiting
pace-silent = no new requests
pace-usual = steady speed
pace-awaited = the goal is reached
pace-moment = a key moment
pace-decision = a decision
pace-violation = a violation
pace-fault = a fault
pace-answer = a response
pace-failed = requests fail
pace-served = requests succeed again
# Playback groups events that have the same reason, so keep the election texts identical.
pace-raft-stands = an election
pace-raft-asks = an election
pace-raft-leads = an election
pace-raft-stepped-down = an election
pace-raft-quorum-lost = an election
pace-raft-left = an election
pace-paxos-prepares = an election
pace-bully-elects = an election
pace-bully-coordinates = an election
pace-bully-gives-way = an election
pace-ring-elects = an election
pace-ring-elected = an election
pace-zk-looks = an election
pace-zk-elected = an election
pace-zk-leads = an election
pace-zk-stops-leading = an election
pace-zk-lost-leader = an election
pace-reading = Paused for reading
pace-by-hand = Manual speed
pace-end = Finished
pace-watched = played in { $count ->
    [one] { $count } second
   *[other] { $count } seconds
 }
pace-whose = Speed control
pace-storys = Story speed
pace-runs = Auto
pace-mine = Manual
run-longer = Run { $time } longer

## Stories

story-name = Story
story-ahead = About to happen
story-past = What just happened
story-past-at = What happened at { $time }
story-with-fix = With the fix
story-with-fix-at = With the fix, at { $time }
story-changed = Run changed: captions describe the original
story-original = Back to the original
story-continue = Continue
story-moments = { $count ->
    [one] { $count } moment
   *[other] { $count } moments
 }
story-moment = Moment { $number } of { $of }
story-moment-at = Moment { $number } at { $time }: { $what }
story-previous = Previous moment
story-next = Next moment

## The card at the end of a story

ending-summary = Conclusion
ending-cause = Cause
ending-sources = About this model
ending-fix = Fix
ending-explanation = Explanation
ending-replay = Replay with the fix
ending-again = Watch again
ending-try = Try it yourself
ending-next = Next: { $title }
ending-name = Impact on clients
ending-outage-open = No request succeeded for { $time }, and the outage was still not over.
ending-outage = No request succeeded for { $time }.
# $count is the number of unanswered requests.
ending-served = { $count ->
    [0] Every request was answered.
    [one] There was no outage, but { $count } request did not succeed.
   *[other] There was no outage, but { $count } requests did not succeed.
 }
# Every unanswered request was sent before the first fault and the first success.
ending-served-after-startup = { $count ->
    [one] Apart from { $count } request
   *[other] Apart from { $count } requests
 } during startup, every request was answered.
ending-contradicted = Clients saw inconsistent results.
ending-lost = { $count ->
    [0] No acknowledged writes were
    [one] { $count } acknowledged write was
   *[other] { $count } acknowledged writes were
 } lost.
ending-dots = Each dot is a request, at the time when it was sent. The higher the dot, the longer the client waited.
ending-crosses = A cross is a request that failed or was still waiting.
ending-of = { $answered } of { $asked }
# Each of the next four follows a number.
ending-answered = requests answered
ending-longest = longest wait
ending-acknowledged = writes acknowledged
ending-gone = writes lost
ending-from = outage starts
ending-unserved = outage continues
ending-to = service resumes
ending-drawing = Chart of each request's latency. { $waited ->
    [0] No requests were
    [one] { $waited } request was
   *[other] { $waited } requests were
 } pending during an outage{ $refused ->
    [0] {""}
   *[other] , and { $refused } failed
 }.

## The assumptions behind guarantees. Each is a clause that can follow "assuming that", alone or in a list.

condition-no-disk-lost = no disk is lost
condition-few-disks-lost = fewer disks are lost than a write has copies
condition-no-power-loss = no machine has a power outage or a disk failure
condition-synced-in-time = no node crashes before its writes are synced to disk
condition-backups-acknowledge = every backup stores every acknowledged write
condition-no-restart = no server restarts
condition-no-forced-promotion = no operator forces a promotion
condition-no-crash-in-move = no node crashes shortly before, during or after a key migration
condition-delays-bounded = message delays are bounded
condition-no-message-lost = no message is lost
condition-only-crashes = nodes fail only by crashing
condition-same-rate = all clocks run at the same rate
condition-drift-bounded = clock drift stays within its bound
condition-no-jump = clocks do not jump during a measurement
condition-clocks-left-alone = no clock is set forward or back
condition-clocks-honest = every clock's error is within its reported uncertainty
condition-nobody-pauses = no process pauses
condition-majority-connected = a majority of the servers is up and connected
condition-locks-connected = the store and a majority of the lock servers are up and connected
condition-quick-beside-election = latency is far below the election timeout
condition-quick-beside-timeout = latency is far below the failure detection timeout
condition-quick-beside-session = latency is far below the session timeout
condition-quick-beside-tick = latency is far below the tick time
condition-primary-up = the primary is up or its failover timeout has passed
condition-leader-stays = the leader does not change
condition-chain-connected = the master and at least one chain server are up and all running nodes are connected
condition-load-carried = the load is below the servers' capacity
condition-backends-work = all backends are up and run at normal speed
condition-balancer-up = a load balancer is up
condition-others-carry = the remaining backends can handle the load
condition-checks-see = health checks can detect the failure and may remove the backend
condition-another-answers = another backend can answer
condition-repeatable = the request is idempotent
condition-retry-left = retries are not exhausted
condition-all-reachable = all nodes can reach each other directly or indirectly
condition-out-of-safe-mode = the NameNode is not in safe mode
condition-writes-stop = clients eventually stop writing
condition-enough-reachable = enough nodes are up and reachable to form a quorum
condition-one-reachable = the client can reach a running node
condition-local-replica-reachable = the coordinator can reach a replica in its own datacenter
condition-majority-in-each-datacenter = a majority of the replicas in every datacenter is up and connected
condition-enough-replicas = the key's owner is connected to enough replicas to accept writes
condition-owner-reachable = the key's owner is up and reachable

## Startup and crashes. The boot-… messages cannot use selectors.

boot-loading = Loading the simulator
boot-failed = netsplit could not start because part of it failed to load. Check your connection and try again.
boot-retry = Try again
boot-needs = netsplit needs WebAssembly, which this browser does not support or has disabled.
stopped-title = netsplit crashed at { $time }
stopped-about = This is a bug in netsplit, not in the simulated system. The link below reproduces the run, so please include it in a bug report.
stopped-link = Link to this run
stopped-again = Start over
cap-not-with-code = The cost of a partition can be measured only for the built-in systems.
