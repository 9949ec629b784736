# Labels and sentences of the panels around the stage. What several parts of the page say alike stands first.
button-close = Close
button-undo = Undo
button-redo = Redo
button-copy = Copy
button-save = Save
button-cancel = Cancel
button-compare = Compare
button-fork = Fork from here
button-table = View as table
button-go = Go to { $time }
button-jump = Jump to { $time }
label-analysis = Analysis
label-algorithm = Algorithm
label-at = At
label-event = Event
label-events = Events
label-faults = Faults
label-inspector = Inspector
label-kind = Kind
label-lasts = Lasts
label-legend = Legend
label-metric = Metric
label-metrics = Metrics
label-name = Name
label-node = Node
label-nodes = Nodes
label-none = none
label-no-values = no values yet
label-no-values-yet = No values yet
label-setup = Setup
label-space-time = Space-time
label-stage = Stage
label-until = Until
label-until-healed = until healed
label-verdict = Verdict
label-of = { $number } of { $all }
label-way = { $from } to { $to }
label-range = { $from } to { $to }
label-partitioned = partitioned
label-same = Same seed, same requests, same faults
count-clients = { $count ->
    [one] { $count } client
   *[other] { $count } clients
}
count-servers = { $count ->
    [one] { $count } server
   *[other] { $count } servers
}
count-messages = { $count ->
    [one] { $count } message
   *[other] { $count } messages
}
count-writes = { $count ->
    [one] { $count } write
   *[other] { $count } writes
}
count-runs = { $count ->
    [one] { $count } run
   *[other] { $count } runs
}
count-seeds = { $count ->
    [one] { $count } seed
   *[other] { $count } seeds
}
count-steps = { $count ->
    [one] { $count } step
   *[other] { $count } steps
}
count-entries = { $count ->
    [one] { $count } entry
   *[other] { $count } entries
}

## The page around the panels

notes-close = Close the notes
notes-name = Notes
nav-name = Panels
top-two = { $name }, two runs
top-compared = { $name }, compared: { $second }
top-against = { $first } against { $second }
top-brand = netsplit, start page
top-nav = Main
top-share = Share
top-present = For an audience
top-present-title = For an audience (A)
top-help = Help and keyboard shortcuts
top-panels = Metrics, inspector, events
embed-open = Open in netsplit
side-last = Last { $time }
side-whole = Whole run
side-window = Time shown
side-shaded = Shaded: fault active

## Dialogs

dialog-share = Share this moment
dialog-help = Help
dialog-faults = Break something
key-space = Space
key-undo = Ctrl Z
key-redo = Ctrl Shift Z
key-move = Alt arrows
key-menu = Shift F10
key-shift = Shift ← →
help-play = Play, pause
help-zoom = Zoom in, out, whole
help-move = On the stage: move it, or the node in focus
help-menu = What can be done to the node in focus
help-step = Previous, next event
help-shift = 100 ms back, on
help-jump = Previous, next violation or thing worth seeing
help-why = Why there is a violation
cap-title = What was given up
help-fork = Another course of events from here on
help-compare = Another run beside this one
sweep-title = Many seeds
breaks-title = Breakpoints
help-moments = Previous, next moment of a story
help-speed = Slower, faster
help-restart = Restart a node
help-pause = Pause a node
help-slow = Slow a node down
help-cut = Cut a link
help-partition = Partition
help-loss = Loss on a link
help-latency = Latency on a link
help-clock = Clock offset
help-disk = Disk loss
help-heal = Heal everything
tool-away = Put the tool away
tool-add = Add
tool-remove = Remove
help-tabs = Metrics, inspector, events, space-time
help-present = For an audience: stage, verdict and play alone
help-search = Search scenarios
help-page = This page
help-lead = A real protocol runs here, simulated in your browser. Pick a tool from the toolbar, click a node or drag a line, and see what that does. Every run can be rewound and shared.
link-instead = Shown instead:
link-gallery = Look in the gallery
link-stay = Go on with this run
link-paste = Paste it here
link-whole = The whole link
link-open = Open
link-have = Have the whole link?

## Handing a run on

share-link = Link
share-embed = Embed
share-picture = Picture
share-file = File
share-no-panel = None
share-stage = The stage at this moment.
share-png = PNG, for slides and chats
share-svg = SVG, for print: sharp at any size
share-files = The run to take away, and for other programs. The command line reads the scenario, and runs it as this page does.
share-page = This run as a page in one file, for a room without a network
share-scenario = Scenario (JSON)
save-trace = Trace (JSON lines)
share-shiviz = Trace for ShiViz
share-numbers = Numbers (CSV)
share-short = { $count } characters: fits everywhere.
share-long = { $count } characters: fits browsers; some chat programs cut it short.
share-too-long = { $count } characters: too long for some browsers.
share-lead = Whoever opens this link sees the same run, bit for bit, at this moment.
share-as-page = Page
share-light = Light
share-dark = Dark
share-width = Width
share-height = Height
share-where = Where it goes
share-size = Size
share-what = What it shows
share-transport = Transport
share-transport-about = time line and speed
share-faults-about = readers may break things
share-panel = Panel to open
share-start = Start
share-here = At this moment
share-here-about = else at the start of the run
share-plays = Play at once
share-plays-about = as soon as it is seen
share-theme = Theme
share-readers = The reader's
share-title = Title, read aloud by screen readers
share-preview = Preview
share-snippet = Snippet
share-length = { $count } characters.
share-copy = Copy snippet

## The set-up

rail-none = This pattern has no algorithm yet.
rail-workload = Workload
rail-more-workload = More workload
rail-network = Network
rail-more-network = More network
rail-dice = Draw a new seed
rail-seed = Seed
rail-nodes-about = How many nodes the system has.
rail-reset = Reset
rail-cluster = Cluster
rail-defaults = Defaults of
rail-custom = custom
rail-sources = Where these values come from
rail-set = { $count } set
control-none = none
control-a-span = a span such as 500ms or 2s
control-wrong = “{ $value }” does not fit: { $possible }.
control-value = { $what }, value
control-value-in = { $what }, value in { $unit }
control-law = { $what }, distribution
control-a-delay = a span such as 20ms

## The stage

stage-behind = Running at { $speed } of the chosen speed
stage-goal = Simulating up to { $time }
stage-full = Full screen
stage-view = View
stage-zoom-out = Zoom out
stage-zoom-out-key = Zoom out (−)
stage-zoom-in = Zoom in
stage-zoom-in-key = Zoom in (+)
stage-tidy = Tidy and fit
stage-tidy-key = All nodes back in their places (0)
stage-is = Cluster: { $nodes } and { $clients }
compare-run = run B
stage-lost = Lost
stage-select = Select
stage-select-about = Click a node, a message or a fault to look into it.
stage-more = More
stage-tools = Fault tools
stage-board = Board
stage-board-choice = Board to show
stage-divider = Divider between the map and the board
stage-box = { $name }, containing { $servers }
aim-keys = Space picks, Enter cuts.
aim-lasts = for
aim-name = { $what }, armed
aim-apply = Apply
menu-look = Look into it
menu-more = More, with amounts …
menu-name = What can be done to { $what }
menu-link = Link { $a } – { $b }
menu-all = { $what }, all of them
menu-cut-off = Cut off from the rest
faults-lasts-hint = until healed, or 2s, 500ms …
faults-kinds = Kinds of fault
faults-aim = Aim on the stage
faults-apply = Apply now
faults-now = It happens at this moment of the run, and is part of the link.
faults-no-message = No message is on the way at this moment.
faults-message = Message
faults-side = One side
faults-link = Two nodes, or one for all its links

## The transport and the time line

state-simulating = simulating
state-playing = playing
state-breakpoint = stopped at a breakpoint
state-end = end of the run
state-start = at the start
state-violation = paused on a violation
state-paused = paused
transport-start = Back to the start
transport-back = Previous event
transport-back-key = Previous event (Left)
transport-pause = Pause
transport-play = Play
transport-play-key = Play, pause (Space)
transport-on = Next event
transport-on-key = Next event (Right)
breaks-title-key = Breakpoints (B)
transport-events = { $count ->
    [one] { $count } event
   *[other] { $count } events
 }
transport-previous = Previous thing worth seeing (,)
transport-next = Next thing worth seeing (.)
transport-mark = Mark { $number } of { $all }
transport-speed = Speed
timeline-and = {" and "}
timeline-remove = Take { $what } out of the run
fault-remove = Take out of the run
timeline-fault = Fault: { $what }, from { $from }
timeline-fault-to = Fault: { $what }, from { $from } to { $to }
timeline-name = Time line
timeline-most = at most { $count } in { $time }
branches-title = Branches
branches-first = Course of events: { $name }
branches-leaving = Course of events: { $name }, leaves at { $time }
violations-title = Violations
violations-none = none
violations-count = { $count ->
    [one] { $count } violation
   *[other] { $count } violations
}
violations-breaches = { $count ->
    [one] { $count } breach
   *[other] { $count } breaches
} of invariants
violations-one = Violation { $number } of { $all }{ $run ->
    [none] {""}
   *[other] {" "}in { $run }
}, { $time }
violations-breach = Broken invariant { $number } of { $all }{ $run ->
    [none] {""}
   *[other] {" "}in { $run }
}, { $time }

## Breakpoints

breaks-none = none
breaks-active = { $count } of { $all } on
breaks-about = A run that plays stops where one of these comes true.
breaks-edit = Change it
breaks-remove = Remove breakpoint { $number }: { $what }
breaks-one = Breakpoint { $number }: { $what }
breaks-one-at = Breakpoint { $number }: { $what }, { $time }
breaks-any-node = at any node
breaks-instant = Instant
breaks-arrives = { $what } arrives
breaks-side = Passes
breaks-above = rises above
breaks-below = falls below
breaks-limit = Limit
breaks-choose = Choose …
breaks-grade = What becomes of it
breaks-share = Of 100 requests
breaks-within = Answered within
breaks-label = What of it
breaks-value = Becomes
breaks-now = now { $value }
breaks-add = Add
breaks-change = Change { $number }
breaks-form = A breakpoint

## The event log

events-filter = Filter
events-looking = Looking …
events-none-such = No event is like that.
events-none = Nothing of this kind has happened yet.
events-follow = To the cursor
events-search = Search events
events-any-node = Any node
events-name = Events, the newest first
events-at = { $time }, event { $number }

## The inspector

inspector-about = Click a node, a message or a fault to look into it. Or pick a node here:
inspector-faults = Faults of this run:
changed-before = before:
node-caption = On the stage
changed-now = just now
changed-ago = { $time } ago
changed-nothing = It changed nothing that is shown here.
changed-title = Last event
branch-missing = This branch is no longer there.
branch-leaves = Leaves
branch-show = Show
branch-delete = Delete
branch-shown = shown
branch-kept = kept
branch-reached = Simulated up to
compare-end = One run again
branch-all = Courses of events:
breach-none = In this run no invariant was broken.
breach-excused = excused: it assumes that { $what }
breach-title = An invariant is broken
breach-invariant = Invariant
breach-then = just then
breach-now = at the playhead
breach-states = The nodes' states
witness-none = In this run every answer can be explained.
witness-draw = Show the operations
why-title = Why is this a violation?
console-field = Ask { $node }: { $usage }
console-ask = Ask
console-answers = Answers, the newest last
console-title = Console
console-at = asks at { $node }
console-type = Type { $usage }. To schedule a command, end it with a time such as “at 12s”.
fault-gone = This fault is no longer in the run.
fault-to-end = the end of the run
fault-from = From
fault-heal = Heal now
fault-about = Healing ends it at this moment. Taking it out makes the run again as if it had never been.
fault-chaos = The scenario's chaos made it, from the seed.
fault-active = in force
fault-over = not in force
fault-effect = Effect
fault-no-effect = none: { $why }
fault-no-target = its target was not there
guide-name = This run
guide-first = First time?
guide-start = Insert at one node, read at another
inside-left = { $left } of { $whole } left
inside-timers = Timers
inside-no-sync = no sync under way
inside-next-sync = next sync { $time }
inside-unsynced = { $count ->
    [one] { $count } write
   *[other] { $count } writes
} not on disk, { $sync }
inside-disk-title = Memory and disk
inside-memory = Memory
inside-disk = Disk
inside-synced = Everything is on disk.
inside-ahead = { $time } ahead
inside-behind = { $time } behind
inside-true-time = as true time
inside-clock-off = Own clock { $off } of true time
inside-true = true
inside-clock = Clock
inside-own-clock = Own clock
inside-life = { $number ->
    [1] 1st
    [2] 2nd
    [3] 3rd
    [21] 21st
    [22] 22nd
    [23] 23rd
   *[other] { $number }th
} life
inside-lost = { $count ->
    [one] { $count } write
   *[other] { $count } writes
} lost
inside-since = { $life } since { $time }
inside-down = down since { $time }
inside-lives = Lives
link-partition = cut by a partition
link-well = well
link-cut = cut
link-flap = flap
link-loss = loss
link-duplicate = duplicate
link-reorder = reorder
link-latency = latency
link-bandwidth = bandwidth
link-title = link
message-flying = on the way
message-lost = lost
message-unsent = not sent yet
message-gone = no longer on the way
message-arrives = Arrives
message-takes = Takes
message-from = From
message-to = To
message-sent = Sent
message-drop = Drop
message-delay = Delay
message-duplicate = Duplicate
node-serving = In service
node-waiting = Waiting
node-log-disk = What its disk holds. What is committed it will hear again.
node-log-solid = Solid: committed as far as this node knows.
node-log-dashed = Dashed
node-log-open = not yet.
node-on-disk = On its disk

## The verdict, and why it is so

verdict-why = Show why
verdict-cost = What it cost
sheet-back = Back to stage
sheet-violation = Violation { $number } of { $all }
sheet-previous = Previous violation
sheet-next = Next violation
why-go = Go to { $number }, { $time }
why-undecided = not decided
why-promised = kept, promised
why-kept = kept
why-found = { $count } found
why-less = Ask for less
why-until = up to { $time }
why-model = Consistency model
why-before = Go before it
why-order = Must come before
why-missed = Missed a write
lanes-transaction = Transaction
lanes-write = Write
lanes-read = Read, value returned
lanes-open = Not answered
lanes-order = Largest order that works
lanes-name = Operations around the violation
lanes-fault = { $what }, from { $time }
lanes-hidden = { $count ->
    [one] { $count } op
   *[other] { $count } ops
}
lanes-gap = { $number } read { $value }
lanes-gap-yet = { $held }, yet { $number } read { $value }
lanes-gap-short = not { $value }
lanes-no-order = No order was found for the others in the time there was.
lanes-held = Value of { $key } if the operations took effect along the line. { $fit } of { $count } operations on it fit.
lanes-held-short = { $key } along the line. { $fit } of { $count } fit.

## What a partition cost

cap-running = Running the other settings, { $share }
cap-of = of { $all }
cap-answered = Answered in time
cap-answered-at = Answered, { $nodes }
cap-unasked = nobody asked
cap-untold = not told
cap-live = Live servers that answer
cap-odd = Answers that no order explains
cap-differ = Different when healed
cap-agree = Time to converge after healing
cap-given = Given up
cap-partition = Partition, { $time }
cap-with-faults = The first { $time }, faults included
cap-outage = Longest outage
cap-no-time = none
cap-calm = While no fault is active: latency and consistency
cap-read = Median read
cap-write = Median write
cap-gave-neither = neither
cap-gave-consistency = consistency
cap-gave-availability = availability
cap-gave-both = both
cap-landed = { $run }: { $answered } of requests answered, { $explained } of answers explained.
cap-axis-silent = some live node silent
cap-axis-live = every live node answers
cap-axis-order = an order explains
cap-axis-every = every answer
cap-axis-some = some answers
cap-axis-odd = contradict
cap-sentence = In one sentence
cap-where = Where the runs landed, from { $time }
cap-quoted = “{ $what }”
cap-said = Often said
cap-violation = Show a violation
cap-said-title = Often said, and what is so

## Many seeds

grade-kept = kept
grade-broken = broken
grade-undecided = undecided
grade-unpromised = not promised
grade-excused = its assumption was broken
sweep-run = Run them
sweep-again = Run again
sweep-own-thread = on the page's own thread
sweep-workers = in { $count ->
    [one] { $count } worker
   *[other] { $count } workers
}
sweep-running = { $count } of { $all } done, { $where }
sweep-cancelled = Cancelled after { $count } of { $all }
sweep-done = All { $all } done, { $where }
sweep-count = How many
sweep-progress = Seeds done
sweep-about = The scenario in hand, run with one seed after the other: how far its numbers and verdicts depend on chance. Every bar can be opened as a run.
sweep-first = The first run is under way.
sweep-name = Sweep over seeds
sweep-promises = What became of the promises
sweep-median = Median
sweep-mean = Mean
sweep-range = Least to most
sweep-median-range = Median lies within, 95 %
sweep-runs = Runs
sweep-seeds = Seeds
sweep-part = Range
sweep-bar = { $what }: { $runs }. Opens seed { $seed }.
sweep-bar-against = { $what }: { $runs }, { $count } against a promise. Opens seed { $seed }.
sweep-bars = { $what }: a bar for each part of its range. Arrow keys walk, Enter opens a run.
sweep-open = Open seed { $seed }
sweep-more = and { $count }
sweep-side = The scenario and its runs
sweep-notable = Runs that stand out
sweep-least = The least
sweep-middle = In the middle
sweep-most = The most
sweep-against = { $count ->
    [one] { $count } run
   *[other] { $count } runs
} against a promise
sweep-opened = Opened last: seed { $seed }. The results stay while the scenario does.
sweep-scenario = The scenario in hand
sweep-entry = Run over many seeds (N)

## Two runs beside each other

compare-of = { $what } of { $run }
compare-end-key = One run again (M)
compare-exit = Exit
compare-differs = What the runs differ in
compare-parameter = Parameter
compare-branch = Branch
compare-on = on
compare-off = off
compare-waiting = { $count } waiting at { $node }
compare-catching = Simulating the other run
compare-run-b = Run B: { $what }
compare-reached = Counted up to { $time }.
compare-numbers = Both runs in numbers
compare-against = B against A
grade-never = never promised
grade-assumption = assumption broken
compare-no-promise = no such promise
compare-curve = Latency, share of operations answered
compare-no-curve = Latency: no values yet
compare-within = 99% answered within { $time }
compare-ever = { $share } ever answered
compare-no-values = no values
compare-curves = Latency: { $a } in A, { $b } in B
compare-breaches = { $count ->
    [one] { $count } breach of an invariant
   *[other] { $count } breaches of invariants
}
compare-unanswered = { $count } not answered
compare-answered = all answered
compare-slowest = The slowest 1% took { $time } or more.
compare-no-answer = No answer yet.
compare-go = Go there
compare-part = Where the runs part
compare-part-about = The first event that differs.
compare-begin = Lay another run beside this one (M)
compare-fork = Another course of events from this moment on (F)

## Charts

charts-table = { $what }: view as table
charts-warm-up = Until { $time } it warms up: charts show it, totals leave it out.
charts-read = { $what } at { $time }: { $values }
charts-play = Press play
split-map = Who has what
split-moved = so far
split-theory = in theory
split-modulo = hash modulo N
split-moves = Keys that had to move
split-wrong = Sent to the wrong one
split-load = Load per shard
split-more = And { $count } with less.
split-even = even { $share }
split-field = Key to look up
split-nobody = nobody
split-owner = Owner
split-copies = Copies
split-heir = Moves to
split-look = Look up a key
split-key = Key

## The space-time diagram

save-diagram-svg = Diagram (SVG)
save-diagram-png = Diagram (PNG)
save-stage-svg = Stage (SVG)
save-stage-png = Stage (PNG)
save-shiviz-log = Log for ShiViz
save-charts = Charts (CSV)
save-numbers = Numbers (Prometheus)
spacetime-name = Space-time diagram: { $events ->
    [one] { $events } event
   *[other] { $events } events
} from { $time } on. Left and right walk along a node's line, up and down follow a message, plus and minus zoom, Enter goes there.
spacetime-view = View of time
spacetime-earlier = Earlier
spacetime-later = Later
spacetime-more = More of time
spacetime-less = Less of time
spacetime-cut = Too much happens here: zoom in.
why-none = Select an event in the diagram: what led to it is told here.
why-past = { $number } of { $events ->
    [one] { $events } event
   *[other] { $events } events
} so far in this part could have influenced it. The other { $others } are faded.
why-faults = faults
why-lamport = Lamport clock
why-vector = Vector clock
why-own = Own wall clock
why-event = Why { $who } { $what }
why-older = Older causes
why-causes = Causes, the oldest first
why-here = Go to this moment
why-all = Show all
why-clocks = Clocks count from the left edge of the diagram.
why-unknown = not known here

## Terms of the glossary, as they are written in labels and sentences: all forms, in small letters

explained-acknowledged = acknowledged
explained-anti-entropy = anti-entropy
explained-append-entries = appendentries
explained-backoff = backoff
explained-ballot = ballot
explained-checkquorum = checkquorum
explained-clock-drift = clock drift
explained-clock-skew = clock offset
explained-commit-wait = commit wait
explained-committed = committed
explained-disk-sync = disk sync
explained-election-timeout = election timeout
explained-epoch = epoch
explained-fencing-token = token
explained-generation-stamp = generation stamp
explained-gossip = gossip
explained-heartbeat = heartbeat
explained-hot-key = hot key
explained-incarnation = incarnation
explained-install-snapshot = installsnapshot
explained-invariant = invariant
explained-latency = latency
explained-lease = lease
explained-linearizable = linearizable
explained-open-loop = open loop
explained-oplog = oplog
explained-p99 = p99
explained-partition = partition, partitioned
explained-prevote = prevote
explained-queueing = queues, work at each server
explained-quorum = majority, quorum
explained-read-concern = read concern
explained-read-index = readindex
explained-request-vote = requestvote
explained-retry = retries
explained-retry-budget = retry budget
explained-revision = revision
explained-safe-time = safe time
explained-seed = seed
explained-session = session
explained-snapshot = snapshot
explained-stale-read = stale read
explained-term = term
explained-throughput = operations per second
explained-timeout = timeout
explained-two-choices = two choices
explained-violation = violation
explained-virtual-nodes = virtual nodes
explained-watch = watch
explained-write-concern = write concern
explained-znode = znodes
explained-zxid = zxid

## About this model

fidelity-title = About this model
fidelity-follows = { $name }. Based on: { $follows }.
fidelity-assumptions = What the model assumes
fidelity-omissions = What it leaves out
fidelity-sources = Sources
fidelity-english = These notes are available in English only.
fidelity-loading = Loading…
fidelity-unavailable = The notes could not be loaded. Check your connection, then open this dialog again.

## Restart time

rail-restart-time = Restart time
rail-restart-time-about = How long a server's process takes to start after a crash. It refuses connections until then.
