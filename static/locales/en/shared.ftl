# Sentences and labels that every algorithm shares. Each algorithm's own are in parts/.

## States of a node

status-up = up
status-crashed = crashed
status-kept = { $what } on its disk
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
fact-state = state
fact-caption = caption
metric-ok = Operations answered
metric-failed = Operations failed
metric-waiting = Work waiting
metric-up = Servers that run
metric-together = Servers that reach each other

told-alone = { $count } saved writes, only here
told-lost = { $count ->
    [one] { $count } saved write lost
   *[other] { $count } saved writes lost
}
ring-title = Ring as this node sees it

## The event log

entry-fault-begins = { $what }
entry-fault-ends = { $what } ended
entry-action = { $what }
entry-operation = Request: { $what }
entry-no-effect = { $what } had no effect
entry-lost = { $message } from { $from } to { $to } was lost
entry-answered-read = { $client } read { $key } = { $value }
entry-answered-write = { $client } wrote { $key } = { $value }, acknowledged
entry-answered-delete = { $client } deleted { $key }, acknowledged
entry-answered-differs = { $client } did not set { $key } to { $value }: it was not what it expected
value-none = nothing
entry-operation-failed = { $client } could not { $what }: { $cause }
entry-operation-unknown = { $client } does not know whether it could { $what }: { $cause }

named-lock = the lock
named-lock-of = the lock { $name }
operation-read = read { $key }
operation-write = write { $key }
operation-delete = delete { $key }
operation-cas = change { $key }
operation-call = get its work done
operation-acquire = get { $key }
operation-release = give { $key } back
operation-enqueue = put something into { $key }
operation-dequeue = take something out of { $key }
operation-append = append to { $key }
operation-poll = read all of { $key }
operation-add = add to { $key }
operation-transfer = move money from { $key }
operation-balances = read all accounts
operation-txn = do a transaction
operation-remove = take something out of { $key }
operation-insert = type into { $key }
operation-erase = erase a letter of { $key }
operation-publish = publish { $key }
operation-deliver = process records of { $key }
operation-commit = commit its place in { $key }
operation-search = search for { $key }

cause-timeout = no answer in time
cause-refused = connection refused or reset
cause-error = the server answered with an error
cause-unavailable = no server could take it
cause-overload = a queue was full
cause-client-crash = the client itself crashed

## Charts

chart-throughput = Operations per second
chart-latency = Latency
chart-queues = Work at each server
chart-ok = ok
chart-failed = failed
chart-timed-out = timed out
chart-intended = p99 from intended start
chart-mean = mean
chart-most = most
lane-queues = Queues
lane-failures = Failures

## Pages of their own: the gallery and the glossary

pages-nav = Pages
pages-back = Back to the run
pages-gallery = Gallery
pages-glossary = Glossary
pages-theme = Switch theme

gallery-title = Scenarios
gallery-find = Search: split brain, retries, CAP
search-empty = a an and are as at be by can could did do does for from get gets happen happens how i if in is it its me my of on or s should show that the there this to what when where which while why will with
gallery-pattern = Pattern
gallery-all = All
gallery-topic = Topic
gallery-any-topic = Any topic
gallery-system = System
gallery-any-system = Any system
gallery-more = All { $count }
gallery-more-of = All { $count }: { $what }
gallery-results = Found
gallery-found = { $count ->
    [one] One scenario
   *[other] { $count } scenarios
}
gallery-none = No scenario is about that.
gallery-near = No scenario is about all of that. These come closest.
gallery-stories = Stories
gallery-stories-about = Something happens, and it is told
gallery-set-ups = Set-ups
gallery-set-ups-about = To measure with, and to try things out
gallery-mistakes = Mistakes
gallery-mistakes-about = One rule is broken on purpose
gallery-seeds = Run over many seeds
gallery-seeds-of = Run over many seeds: { $title }
gallery-asks-load-balancing = Where should the next request go?
gallery-asks-sharding = Who has this key?
gallery-asks-replication = How many copies make a write safe?
gallery-asks-leader-election = Who leads, and who still thinks so?
gallery-asks-eventual-consistency = When do all copies agree again?
gallery-asks-time = Whose clock is right?

glossary-title = Glossary
glossary-about = The words that this page uses, each in a sentence or two.
glossary-find = Search terms
glossary-none = No term is called so.
glossary-missing = The glossary could not be loaded.
glossary-also = Also: { $names }
glossary-source = Source: { $source }
glossary-more = All that show it
glossary-open = In the glossary

## Settings that are hardly meant

advice-timeout = Shorter than a request and its answer take: about { $trip }.
advice-heartbeat = Followers stand before the next heartbeat, which comes each { $heartbeat }.
advice-election = Shorter than a round trip of { $trip }: elections will not end.
advice-range = Less than the least.
advice-check = Longer than the { $interval } between two checks.
advice-check-trip = Shorter than a round trip of { $trip }: every check fails.
advice-load = More than the backends can do: { $load } times their capacity.

## Faults that do nothing in a run

idle-clients = No client asks for anything here.
idle-closed = These clients wait for an answer before they ask again, so a spike brings no request more. Open-loop clients do not wait.
idle-keys = Which key is asked for makes no difference here.
idle-work = No work here takes time.
idle-disk = Nothing is kept on disk here.
idle-clock = Nobody goes by a wall clock here. Clock drift also changes how fast timers run.
idle-streams = Streams hand over in order, and once. Datagrams do not.
idle-here = Does nothing in this run.

## Servers that come and go

members-start = Changing this restarts the run.
members-by-hand = To let servers join or leave a run, use the tools on the stage.
members-click = Click the one that is to go.

## The verdict

verdict-kept = No violation in this run
verdict-undecided = Not decided
verdict-checked = { $count ->
    [one] { $count } operation
   *[other] { $count } operations
 } checked, { $unknown } unknown.
verdict-promised = Reads are promised to see the latest write.
verdict-not-promised = Not promised here: a read may return an older value.
verdict-broken = It was promised that this cannot happen.
verdict-never-promised = This was never promised here: a read may return an older value.
verdict-assumption-broken = That was promised under a condition which this run broke.

invariant-of = Invariant: { $what }
invariant-broken = At { $time }, event { $event }, on { $nodes }: { $what }

judge-linearizable = Linearizable
judge-sequential = Sequentially consistent
judge-read-your-writes = Read your writes
judge-monotonic-reads = Monotonic reads
judge-monotonic-writes = Monotonic writes
judge-writes-follow-reads = Writes follow reads
judge-fresh-reads = No stale reads
judge-lost-updates = No lost updates
judge-read-lasts = What was read stays
judge-concurrent-kept = Writes give way only to those that saw them
judge-durable = Acknowledged writes are there
judge-eventual = Replicas agree
judge-live = Requests are answered
judge-one-holder = One holds the lock at a time
judge-strict-serializable = Strictly serializable
judge-strong-snapshot-isolation = Strong snapshot isolation
judge-serializable = Serializable
judge-snapshot-isolation = Snapshot isolation
judge-repeatable-read = Repeatable read
judge-read-committed = Read committed
judge-read-uncommitted = Read uncommitted
judge-fenced = The store takes no write with an old token
judge-watch-gapless = Watches are told everything

judged-watched = Watched after every event: nothing speaks against it.
judged-kept = Nothing in { $count ->
    [one] { $count } answered operation
   *[other] { $count } answered operations
 } speaks against it.
judged-undecided-budget = The steps that it was given did not do.
judged-undecided-values = Some value was written to a key twice: who wrote what was read is not known.
judged-undecided-nowhere = Some value was read that no write of the run had written.
judged-undecided-session = Some client did two things at once in one session.
judged-undecided-order = In which order the versions come is not known.
judged-undecided-which = Something is broken, but not which of several guarantees.
judged-linearizable = { $count ->
    [one] { $count } operation that no order explains, at { $time }.
   *[other] { $count } operations that no order explains, the first at { $time }.
 }
judged-model-kept = Nothing that the transactions saw speaks against it.
judged-anomalies = { $count ->
    [one] { $count } contradiction ({ $names }), complete at { $time }.
   *[other] { $count } contradictions ({ $names }), one of them complete at { $time }.
 }
judged-sequential = No single order of all operations explains them, real time left aside: { $shown } of them contradict each other.
judged-session-read-your-writes = { $count ->
    [one] A client
   *[other] { $count } times a client
 } read an older value than it had written itself; { $client } was the first.
judged-session-monotonic-reads = { $count ->
    [one] A client
   *[other] { $count } times a client
 } read an older value than it had read before; { $client } was the first.
judged-session-monotonic-writes = { $count ->
    [one] Writes of a client
   *[other] { $count } times writes of a client
 } came in another order than it made them; { $client } saw it first.
judged-session-writes-follow-reads = { $count ->
    [one] A write
   *[other] { $count } writes
 } came before what its client had read already; { $client } saw it first.
judged-fresh-reads = { $count } of { $reads } reads were stale: by { $longest } and { $versions ->
    [one] { $versions } version
   *[other] { $versions } versions
 } at the worst.
judged-lost-updates = { $count ->
    [one] { $count } acknowledged write was
   *[other] { $count } acknowledged writes were
 } overwritten unseen, or put before an older one.
judged-durable = { $count ->
    [one] { $count } acknowledged write is
   *[other] { $count } acknowledged writes are
 } not there any more.
judged-read-lasts = { $count ->
    [one] { $count } write that a client had read was
   *[other] { $count } writes that clients had read were
 } lost afterward.
invariant-acknowledged-lasts = survival of acknowledged writes
lost-writes-which = At { $time }: { $which }
lost-writes = { $count ->
    [one] An acknowledged write is
   *[other] { $count } acknowledged writes are
 } gone: { $which }{ $more ->
    [0] .
   *[other] , and { $more } more.
 }
    .headline = { $count ->
        [one] An acknowledged write is
       *[other] { $count } acknowledged writes are
     } gone
    .detail = { $which }{ $more ->
        [0] .
       *[other] , and { $more } more.
     }
invariant-every-key-reached = requests reach every key
unreached = Nobody reaches key { $key }: all { $count } requests for it in the last 10 s failed, and others were answered.
    .headline = Nobody reaches key { $key }
    .detail = all { $count } requests for it in the last 10 s failed, and others were answered.
judged-live-kept = { $count ->
    [one] { $count } answer
   *[other] { $count } answers
 }. Nobody waited longer than { $longest } for one without a fault in force.
judged-live = { $count ->
    [one] Once
   *[other] { $count } times
} nobody was answered for 10 s without a fault in force, first from { $time } on.
judged-live-misconfigured = { $count ->
    [one] Once
   *[other] { $count } times
} no request was answered for 10 s, first at { $time }. The settings conflict with each other.
judged-live-excused = { $count ->
    [one] Once
   *[other] { $count } times
} nobody was answered for 10 s while a fault was felt, first from { $time } on.
judged-eventual-none = All { $replicas } replicas that are up hold the same.
judged-eventual = { $replicas } replicas differ on { $count ->
    [one] { $count } key
   *[other] { $count } keys
 } at this moment.

finding-stale-read = Stale read at { $time }
finding-stale-read-sentence = { $client } read { $what } after { $newer }.
finding-stale-read-because = No order explains both { $other } and { $last }. In real time { $last } comes after { $other }; by its value it comes before.
finding-unwritten-value = A value from nowhere at { $time }
finding-unwritten-value-sentence = { $client } read { $what }, which nobody had begun to write.
finding-unwritten-value-because = What was read was not yet written.
finding-no-order = No order explains { $client } at { $time }
finding-no-order-sentence = The operations on { $key } contradict each other with the end of { $what }.
finding-no-order-because = Whatever the order, some operation would have had another answer.
finding-object-sentence = { $client } { $what }. No order of the operations gives that answer.
finding-two-holders = Two hold the lock at { $time }
finding-two-holders-sentence = { $client } got { $key } while { $newer } had it.
finding-two-holders-because = Nobody had given the lock back before { $client } got it.
finding-anomaly = Transactions contradict each other at { $time }
finding-anomaly-sentence = { $client } { $what }, which no order of the transactions explains.
anomaly-cycle = Each of them must have come before the next one, and the last one before the first ({ $name }).
anomaly-cycle-in-real-time = By what they saw and by real time each of them must have come before the next one, and the last one before the first ({ $name }).
anomaly-failed = What was read was written by a transaction that did not happen ({ $name }).
anomaly-garbage = What was read was never there for others to see ({ $name }).
anomaly-duplicate = An element stands in a list twice ({ $name }).
anomaly-internal = A transaction did not see what it had done itself ({ $name }).
anomaly-orders = Two saw the same list in different orders ({ $name }).
anomaly-lost = Several saw the same, and each went on from there as if it were alone ({ $name }).
before-wr = { $to } read { $key } with { $value }, which { $from } had appended.
before-ww = { $to } appended { $after } to { $key } behind the { $before } of { $from }.
before-rw = { $from } read { $key } = { $saw }; { $to } appended { $after } only after that.
before-process = The same client did { $from } and then { $to }.
before-realtime = { $from } was answered before { $to } was asked.
finding-real-time = { $other } ended { $gap } before { $last } began
finding-by-value = { $last } saw what was there before { $other }
finding-proof = Smallest proof: without any one of these { $count }, an order explains the rest. { $all } operations were checked, { $own } of them on { $key }.
finding-beside = Operation { $beside } shows best what is wrong; without it the others contradict each other as well. { $all } operations were checked.
finding-checked = { $all ->
    [one] { $all } operation was
   *[other] { $all } operations were
 } checked, { $own } of them on { $key }.

shown-write = { $client } wrote { $what }, acknowledged at { $to }.
shown-write-open = { $client } asked to write { $what } at { $from }, and has no answer yet.
shown-read = { $client } read { $what } from { $from } to { $to }.
shown-object = { $client } { $what }: asked at { $from }, answered at { $to }.
shown-object-open = { $client } asked to { $what } at { $from }, and has no answer yet.
did-acquire = got { $key }
did-release = gave { $key } back
did-enqueue = put { $value } into { $key }
did-dequeue = took { $value } out of { $key }
did-dequeue-none = found { $key } empty
did-append = appended { $value } to { $key }
did-poll = read { $value } in { $key }
did-add = added { $value } to { $key }
did-read = read { $value } in { $key }
did-transfer = moved { $value } from { $key } to { $other }
did-transfer-none = could not move { $value } from { $key }: there was not so much
did-balances = read { $value }
did-txn = did { $value }
did-remove = took { $value } out of { $key }
did-remove-none = could not take { $value } out of { $key }: it was not there
did-insert = typed { $value } into { $key }
did-erase = erased letter { $value } of { $key }
did-erase-none = could not erase letter { $value } of { $key }: there are not so many
did-publish = published { $value } for { $key }
did-deliver = got { $value ->
    [one] { $value } record
   *[other] { $value } records
 } of { $key }
did-commit = committed { $value } in { $key }
did-search = searched for { $key }, and found documents { $value }
did-search-part = searched for { $key }, and found documents { $value } in { $other } of the shards
shown-read-after = { $client } read { $what } at { $to }; it began at { $from }, after { $other } had ended.

## What a partition cost

cap-none = Cut the network, with the partition tool or the key P, and this says what was given up meanwhile.
cap-neither = { $run } gave up neither: every live node answered, and an order explains every answer.
cap-consistency = { $run } answered at every live node and gave up consistency: no order explains { $odd } of { $all } answers.
cap-availability = { $run } kept every answer consistent and gave up availability: { $silent } left clients without an answer.
cap-both = { $run } gave up both: { $silent } left clients without an answer, and no order explains { $odd } of { $all } answers.
cap-unreached = { $lost } of { $asked } requests reached no node.
cap-unanswered = { $lost } of { $asked } requests got no answer.
cap-two-said = Pick two out of three
cap-two-true = Nobody picks partitions: networks part by themselves. What is picked is what to do while one lasts, refuse or answer with what is at hand. Many runs give up neither, and some give up both.
cap-c-said = C: every node shows the same data
cap-c-true = C is linearizability. Replicas may differ at any time, as long as clients cannot tell them from a single copy.
cap-a-said = A: the system is up
cap-a-true = A means that each request to a node that has not crashed gets an answer which is no error. A majority that goes on working is useful, and it is not A: the others refuse.
cap-p-said = P: it survives crashes
cap-p-true = P is about messages that are lost between nodes that all run. A crash is another fault, and easier: who is down tells nobody anything wrong.
cap-calm-said = CAP says it all
cap-calm-true = It says nothing about the time without faults, which is most of the time. Then the trade is latency against consistency: an answer that is surely current has to wait for others.
cap-copies-said = Replication prevents data loss
cap-copies-true = Copies save data from a lost disk. A deletion is copied too, and what was acknowledged before it was copied can still vanish in a failover.
cap-agree-said = Consensus: all nodes agree
cap-agree-true = A majority decides, and no two nodes decide differently. The others may lag, or hear nothing for as long as they are cut off.
cap-converge-said = It converges, so it is right
cap-converge-true = Replicas that agree can agree on the wrong thing: a write that lost was acknowledged all the same.
cap-more-said = More nodes, more throughput
cap-more-true = Not for one group that decides together, and not for one hot key.

## Models, for whoever asks for less

model-linearizable = Each operation takes effect at one instant between its start and its end, and every read sees the latest write.
model-strict-serializable = Transactions happen one after the other, in an order that real time agrees with.
model-strong-snapshot-isolation = A transaction reads all its keys as of one instant, and misses nothing that was committed before it began.
model-serializable = Transactions happen one after the other, in some order; real time does not count.
model-snapshot-isolation = A transaction reads all its keys as of one instant, which may be long ago, and no two write to the same key at a time.
model-repeatable-read = What a transaction has read stays as it is until the transaction ends.
model-read-committed = A transaction reads only what others have committed.
model-read-uncommitted = Of two transactions that write to the same keys, one comes first on all of them.
model-sequential = One order of all operations explains all answers and keeps the order of each client; real time does not count.
model-read-your-writes = A client sees what it wrote itself, or something newer.
model-monotonic-reads = A client never sees something older than what it saw before.
model-monotonic-writes = What a client writes takes effect everywhere in its own order.
model-writes-follow-reads = What a client writes comes after what it had seen.
model-fresh-reads = No read misses a write that was acknowledged before it began.
model-lost-updates = No acknowledged write is passed over by one that never saw it.
model-durable = Every acknowledged write is still a version of its key.
model-converged = All replicas hold the same. That they agree does not say that they are right.

## Branches

branch-with = with { $what }
branch-changed = { $what } changed
branch-without = without { $what }
branch-same = nothing differs yet
branch-fork = fork at { $at }

## Undo

step-in = { $what }
step-out = { $what } taken out
step-algorithm = another algorithm
step-setup = a change of the set-up
step-seed = another seed
step-branch = another name of a branch
step-compare = what is compared
step-more = { $what }, and { $count } more

## Causes

step-start = starts
step-arrive = receives { $message } from { $peer }, sent at { $sent }
step-served = has done the work of { $message } from { $peer }
step-work = has done a piece of work
step-timer = wakes by a timer
step-synced = has synced its disk
step-broken = hears that its connection to { $peer } broke
step-fault = a fault begins or ends
step-lost = loses { $message } from { $peer }
step-invoke = begins: { $what }
step-answered = has its answer
step-failed = gives up

## What an event changed

field-state = State
field-log = Log
field-queue = In service and waiting
field-writes = Writes to its disk
field-unsynced = Writes not durable yet

## Two runs side by side

compare-p99 = Slowest 1% over time
compare-ok = Operations that succeed
compare-failures = Operations that fail
compare-latency-ms-mean = Mean latency
compare-latency-ms-p50 = Median latency
compare-latency-ms-p99 = Slowest 1%
compare-latency-ms-max = Longest
compare-goodput-per-s = Succeeded
compare-operations-ok = Succeeded in all
compare-operations-failed = Failed
compare-operations-timed-out = Timed out
compare-operations-unanswered = Unanswered (count as the timeout or more)
compare-longest-queue = Longest queue
compare-same = same
compare-near = nearly the same
compare-none = none
compare-only = only in B
compare-higher = { $times }× higher
compare-lower = { $times }× lower
compare-above = { $count } more
compare-below = { $count } less
compare-contents = The same events happen in both. From event { $event } at { $time } on they say something else: { $a }.
compare-diverges = Event { $event } at { $time } is the first that differs. A: { $a }. B: { $b }.

## Pictures in words

lasting-key = On the lines
lasting-lease = a lease, or another right that ends by itself
lasting-lock = a lock: others wait for it
lasting-wait = waits on purpose
lasting-clock = what its clock allows, and the true time
lasting-had = Had then
lasting-over = over by its own clock
lasting-date = dated { $date }
lasting-past = surely past
lasting-not-past = not surely past
svg-space-time = Space-time diagram from { $from } to { $to }: { $nodes } nodes, { $events } events, { $messages ->
    [one] { $messages } message
   *[other] { $messages } messages
 }, { $lost } of them lost. Time runs to the right; each node is a line, each message an arrow, each loss a cross.
svg-stage = At { $at }, { $messages ->
    [one] { $messages } message is
   *[other] { $messages } messages are
 } under way. Nodes: { $nodes }.

## What the playback's speed follows, and what clients lived through

pace-quiet = little is happening
pace-outage = clients are waiting
pace-silent = no new requests
pace-usual = nothing is ahead
pace-awaited = what this step waits for
pace-moment = a moment of the story
pace-decision = a decision
pace-violation = a contradiction
pace-fault = a fault
pace-answer = an answer
pace-failed = requests fail
pace-served = clients are served again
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
ending-outage-open = Nobody was served for { $time }, and the system had not recovered when the requests ended.
ending-outage = Nobody was served for { $time }.
ending-served = { $count ->
    [0] No request went unanswered.
    [one] One request got no answer.
   *[other] { $count } requests got no answer.
}
ending-contradicted = Some answers contradicted others.
ending-lost = { $count ->
    [0] No acknowledged write was lost.
    [one] One acknowledged write was lost.
   *[other] { $count } acknowledged writes were lost.
}

pace-slow = Slowed down ({ $why })
pace-fast = Sped up ({ $why })
pace-reading = Time to read
pace-by-hand = By hand
pace-end = The end
pace-watched = watched in { $count ->
    [one] { $count } second
   *[other] { $count } seconds
 }
pace-whose = Who sets the speed
pace-storys = Story's pace
pace-runs = Auto pace
pace-mine = My pace
story-name = Story
story-ahead = About to happen
story-past = What just happened
story-with-fix = With the fix
story-changed = Run changed: captions describe the original
story-original = Back to the original
story-continue = Continue
story-moments = { $count ->
    [one] { $count } moment
   *[other] { $count } moments
 }
story-moment = Moment { $number } of { $of }
story-moment-at = Moment { $number }: { $what }, { $time }
story-previous = Previous moment
story-next = Next moment
ending-summary = Conclusion
ending-cause = Cause
ending-fix = Fix
ending-works = Why it works
ending-replay = Replay with the fix
ending-name = What clients lived through
ending-dots = This is what the clients lived through: each dot is a request, and its height is how long it waited.
ending-crosses = A cross got no answer.
ending-of = { $answered } of { $asked }
ending-answered = requests answered
ending-longest = longest wait
ending-acknowledged = writes acknowledged
ending-gone = of them lost
ending-again = Watch again
ending-try = Try it yourself
ending-next = Next: { $title }
ending-from = nobody is served
ending-unserved = still not served
ending-to = served again
ending-drawing = { $waited } requests waited while nobody was served, { $refused } of them got no answer.

## The workbench

run-longer = Go on for { $time }
causes-again = { $steps }, { $times ->
    [one] { $times } more time
   *[other] { $times } more times
 }

## What promises take for granted

condition-no-disk-lost = no disk is lost
condition-few-disks-lost = fewer than half of the disks are lost
condition-no-power-loss = no machine loses power or its disk
condition-synced-in-time = no crash comes before the next sync of the disk
condition-backups-acknowledge = every backup acknowledges
condition-no-restart = no server restarts
condition-no-forced-promotion = no operator promotes a server by hand
condition-no-crash-in-move = no node crashes during a move
condition-delays-bounded = delays are bounded
condition-no-message-lost = no message is lost
condition-only-crashes = failures are crashes
condition-same-rate = clocks run at the same rate
condition-drift-bounded = no clock drifts by more than the bound
condition-no-jump = no clock jumps during an exchange
condition-clocks-left-alone = nobody sets a clock
condition-clocks-honest = no clock is more wrong than it says
condition-nobody-pauses = nobody pauses
condition-majority-connected = a majority is up and connected
condition-locks-connected = a majority of lock servers and the store are up and connected
condition-quick-beside-election = delays are far below the election timeout
condition-quick-beside-timeout = delays are far below the timeout
condition-quick-beside-session = delays are far below the session timeout
condition-quick-beside-tick = delays are far below a tick
condition-primary-up = the primary is up, or its failover timeout has passed
condition-leader-stays = nobody takes over from the leader
condition-chain-connected = the master and one server of the chain are up, and all that are up reach each other
condition-load-carried = the load is below the capacity
condition-backends-work = every backend works
condition-balancer-up = a balancer is up
condition-others-carry = the other backends can carry the load
condition-checks-see = failures show in what the checks look at
condition-another-answers = another backend can answer
condition-repeatable = the request may be repeated
condition-retry-left = a retry is left
condition-all-reachable = every pair of nodes can reach each other, if only through others
condition-out-of-safe-mode = the NameNode is not in safe mode
condition-writes-stop = writes stop
condition-enough-reachable = as many nodes as have to answer are up and reach each other
condition-one-reachable = the client reaches one node that is up
condition-owner-reachable = the key's owner is up and reachable

## Lessons

pages-course = Course

## The language, and what is said before all words are there

language-name = English
language-choice = Language
language-missing = That language could not be fetched.
boot-loading = Loading the simulator, { $size } MB
boot-failed = netsplit could not be started: { $reason }. Reloading the page may help.
boot-part = the system that it shows could not be fetched
boot-needs = netsplit needs WebAssembly, and this browser has none or does not allow it here.
stopped-title = Stopped at { $time }, internal error
stopped-about = The simulator stopped by itself. That is a fault of netsplit, not of the run. This link reproduces it; please send it along with a report.
stopped-link = Link that reproduces it
stopped-again = Start anew
