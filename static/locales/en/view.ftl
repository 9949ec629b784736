# Labels, tooltips and sentences of the panels around the stage.

## Shared by several panels

button-close = Close
button-undo = Undo
button-redo = Redo
button-copy = Copy
button-save = Save
button-cancel = Cancel
button-compare = Compare
button-fork = Branch from here
button-table = View as table
button-go = Go to { $time }
button-jump = Jump to { $time }
label-analysis = Analysis
label-algorithm = Algorithm
label-at = Time
label-event = Event
label-events = Events
label-faults = Faults
label-inspector = Inspector
label-kind = Type
label-lasts = Duration
label-legend = Legend
label-metric = Metric
label-metrics = Metrics
label-name = Name
label-node = Node
label-nodes = Nodes
label-none = none
label-no-values = no data yet
label-no-values-yet = No data yet
label-setup = Settings
label-space-time = Diagram
label-until = Until
label-until-healed = until healed
label-verdict = Verdict
label-of = { $number } of { $all }
# One direction of a link. Both arguments are node names.
label-way = { $from } to { $to }
label-range = { $from } to { $to }
label-partitioned = partitioned
# Also used as a sentence, to which the page adds the period.
label-same = Same seed, requests and faults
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

## Top bar and side panel

notes-close = Close the notes
notes-name = Notes
# Subtitles of a comparison. $name is the algorithm, and $first and $second describe the runs.
top-two = { $name }, two runs
top-compared = { $name } compared with { $second }
top-against = { $first } vs. { $second }
top-brand = netsplit home page
top-nav = Main
top-share = Share
top-help = Help and keyboard shortcuts
embed-crash-leader = Crash the leader
embed-crash-named-leader = Crash the leader ({ $node })
embed-open = Open in netsplit
side-last = Last { $time }
side-whole = Whole run
side-window = Time range
side-add-prometheus = What would your dashboard have shown?
side-shaded = Shading marks active faults

## Dialogs and keyboard shortcuts

dialog-share = Share this moment
dialog-help = Help
dialog-faults = Inject a fault
key-space = Space
key-undo = Ctrl+Z
key-redo = Ctrl+Shift+Z
key-move = Alt+arrows
key-menu = Shift+F10
key-shift = Shift+← →
help-play = Play or pause
help-zoom = Zoom in, zoom out or reset the view
help-move = Pan the map or move the focused node
help-menu = Open the focused node's menu
help-step = Previous or next event
help-shift = Go back or forward 100 ms
help-jump = Previous or next notable event, such as a fault or a violation
help-why = Explain a violation
cap-title = Consistency vs. availability
help-fork = Start a new branch from this moment
help-compare = Compare two runs side by side
sweep-title = Seed sweep
breaks-title = Breakpoints
help-moments = Previous or next moment in a story
help-speed = Play slower or faster
help-restart = Restart a node
help-pause = Pause a node
help-slow = Slow down a node
help-cut = Cut a link
help-partition = Partition the network
help-loss = Add packet loss to a link
help-latency = Add latency to a link
help-clock = Skew a node's clock
help-disk = Wipe a node's disk
help-heal = Heal all faults
help-tabs = Show the inspector, metrics, events, the diagram or the dashboard
present-large-room = Large room
help-large-room = While presenting a story: show only the map or only the board
help-present = Presentation mode: hide the panels and enlarge the text
help-search = Search systems, stories, lessons and the glossary
help-page = Show this help
help-lead = netsplit runs real protocols in a simulator in your browser. To inject a fault, click a node, a link or a box on the map. A fault's key applies to the open menu, or to the node that has the focus.
# Shown when a link cannot be opened, followed by the title of the run that opened instead.
link-instead = Showing instead:
link-gallery = Browse the gallery
link-stay = Continue with this run
link-paste = Paste it here
link-whole = Full link
link-open = Open
link-have = Do you have the full link?

## Share dialog

share-link = Link
share-embed = Embed
share-picture = Image
share-file = File
share-no-panel = None
share-stage = Save an image of the run at this moment.
share-whole-story = Take the whole story into a lecture:
share-slides = Slides
share-video = Video
share-png = PNG, for slides and chat
share-svg = SVG, for print (sharp at any size)
share-files = Download this run, or export its data for other tools. The netsplit command-line tool can reproduce the run from the scenario file.
share-page = This run as a single HTML file that works offline
share-scenario = Scenario (JSON)
save-trace = Trace (JSON Lines)
share-otlp = Latest requests as OpenTelemetry traces
share-scorm = SCORM package, for grading on a learning platform
share-shiviz = Trace for ShiViz
share-numbers = Chart data (CSV)
share-short = The link is { $count } characters long, short enough to share anywhere.
share-long = The link is { $count } characters long. It works in browsers, but some chat apps may truncate it.
share-too-long = The link is { $count } characters long, which is too long for some browsers. Share the scenario file instead.
share-lead = Anyone who opens this link sees exactly the same run, at this moment.
# The embed has no fixed theme.
share-as-page = Auto
share-light = Light
share-dark = Dark
share-width = Width
share-height = Height
share-where = Platform
share-size = Size
share-what = Content
share-transport = Playback controls
share-transport-about = timeline and speed
share-faults-about = readers can inject faults
share-panel = Side panel
share-start = Playback
share-here = Start at this moment
share-here-about = instead of at the beginning
share-plays = Autoplay
share-plays-about = when scrolled into view
share-theme = Theme
share-readers = Reader's language
share-title = Title for screen readers
share-preview = Preview
share-snippet = Snippet
share-length = { $count } characters
share-copy = Copy snippet

## Settings panel

rail-workload = Workload
rail-more-workload = More workload settings
rail-network = Network
rail-more-network = More network settings
rail-dice = Pick a random seed
rail-seed = Seed
rail-nodes-about = The number of nodes in the system.
rail-reset = Reset
rail-cluster = Cluster
rail-defaults = Defaults from
rail-custom = Custom
rail-sources = Where these values come from
rail-set = { $count } changed
control-none = none
control-a-span = a duration such as 500ms or 2s
# $possible is a range such as "1 to 9", or a phrase such as control-a-span.
control-wrong = “{ $value }” is not valid. Expected: { $possible }.
control-value = { $what }, value
control-value-in = { $what }, value in { $unit }
control-law = { $what }, distribution
control-a-delay = a duration such as 20ms

## Stage and fault tools

# The simulation cannot keep up. $speed is a factor such as "0.4×".
stage-behind = Running at { $speed } the selected speed
stage-goal = Simulating up to { $time }
stage-full = Full screen
stage-view = View
stage-zoom-out = Zoom out
stage-zoom-out-key = Zoom out (−)
stage-zoom-in = Zoom in
stage-zoom-in-key = Zoom in (+)
stage-tidy = Reset view
stage-tidy-key = Reset the zoom and node positions (0)
stage-is = Cluster: { $nodes } and { $clients }
compare-run = run B
stage-lost = Lost
stage-board = Board
stage-board-choice = Board to show
stage-map = Map
stage-divider = Divider between the map and the board
stage-box = { $name }, containing { $servers }
aim-apply = Apply
menu-look = Inspect
menu-more = More faults
menu-link = Link { $a } – { $b }
menu-cut-off = Isolate
faults-lasts-hint = e.g. 2s (default: until healed)
faults-kinds = Fault types
faults-apply = Inject now
faults-now = The fault starts at the current moment and is saved in the run's link.
faults-no-message = No messages are in flight. Step forward until a node sends one.
faults-message = Message
faults-side = Nodes on one side of the partition
faults-link = Pick two nodes for a single link, or one node for all its links

## Playback controls and timeline

state-simulating = simulating
state-playing = playing
state-breakpoint = paused at a breakpoint
state-end = end of the run
state-start = at the start
state-violation = paused at a violation
state-paused = paused
transport-start = Back to the start
transport-pause = Pause
transport-play = Play
transport-play-key = Play or pause (Space)
transport-events = { $count ->
    [one] { $count } event
   *[other] { $count } events
}
transport-previous = Previous notable event, such as a fault or a violation (,)
transport-next = Next notable event, such as a fault or a violation (.)
# A marker is a fault, violation or notable event that the playhead can jump to.
transport-mark = Notable event { $number } of { $all }
# Replaces transport-mark until the playhead reaches the first marker.
transport-marks = { $count ->
    [0] No notable events
    [one] { $count } notable event
   *[other] { $count } notable events
}
transport-speed = Speed
timeline-and = {" and "}
timeline-remove = Remove fault: { $what }
fault-remove = Remove fault
timeline-fault = Fault: { $what }, at { $from }
timeline-fault-to = Fault: { $what }, from { $from } to { $to }
timeline-name = Timeline
timeline-peak = peak: { $count }
timeline-most = peak: { $count } per { $time }
timeline-startup = { $count } failed before the first leader was ready
branches-title = Branches
branches-first = Branch: { $name }
branches-leaving = Branch: { $name }, starting at { $time }
violations-title = Violations
violations-none = none
violations-count = { $count ->
    [one] { $count } violation
   *[other] { $count } violations
}
violations-breaches = { $count ->
    [one] { $count } violation
   *[other] { $count } violations
} in the servers' state
violations-both = { $count ->
    [one] { $count } violation
   *[other] { $count } violations
} seen by clients and { $all } in the servers' state
# $what is one of the three counts above.
violations-allowed = { $what }. This system allows that.
violations-excused = { $what }. An assumption was not met.
# $run is "A" or "B" in a comparison, and "none" otherwise.
violations-one = Violation { $number } of { $all }{ $run ->
    [none] {""}
   *[other] {" "}in run { $run }
}, at { $time }
violations-breach = Invariant violation { $number } of { $all }{ $run ->
    [none] {""}
   *[other] {" "}in run { $run }
}, at { $time }

## Breakpoints

breaks-none = none
breaks-active = { $count } of { $all } enabled
breaks-about = A breakpoint pauses the run when its condition is met.
breaks-edit = Edit breakpoint
breaks-remove = Remove breakpoint { $number }: { $what }
breaks-one = Breakpoint { $number }: { $what }
breaks-one-at = Breakpoint { $number }: { $what }, { $time }
breaks-any-node = Any node
breaks-instant = Pause at
breaks-arrives = { $what } arrives
breaks-side = Condition
breaks-above = rises above
breaks-below = falls below
breaks-limit = Threshold
breaks-choose = Choose…
breaks-grade = Condition
breaks-share = Share of requests
breaks-within = Answered within
breaks-label = Field
breaks-value = Changes to
breaks-now = currently { $value }
breaks-add = Add
breaks-change = Update breakpoint { $number }
breaks-form = Breakpoint settings

## Event log

events-filter = Type of event
events-looking = Searching…
events-none-such = No events match your search.
events-none = No events of this type yet.
events-follow = Jump to current time
events-search = Search events
events-any-node = All nodes
events-name = Events, newest first
events-violation = Violation:
events-at = { $time }, event { $number }

## Inspector

inspector-about = Choose Inspect in the menu of a node, a link or a message, or pick a node here:
inspector-faults = Faults in this run:
changed-before = previously:
# Labels the line of text that the map shows under a node.
node-caption = Summary
changed-now = just now
changed-ago = { $time } ago
changed-nothing = This event did not change any of the fields shown here.
changed-title = Last event
branch-missing = This branch no longer exists.
branch-leaves = Branched from
branch-show = Switch to branch
branch-delete = Delete
branch-shown = current
branch-kept = in the background
branch-reached = Simulated up to
compare-end = Stop comparing
branch-all = Branches:
breach-none = No invariant was violated in this run.
# $what lists condition-… messages.
breach-excused = assumption not met (the invariant assumes that { $what })
breach-title = Invariant violation
breach-invariant = Invariant
breach-then = at the time of the violation
breach-now = at the current time
breach-states = Node states
witness-none = No consistency violations were found in this run.
witness-draw = Show the operations
why-title = Why is this a violation?
why-requirement = Requirement:
console-field = Command for { $node }: { $usage }
console-ask = Send
console-answers = Responses, oldest first
console-title = Console
console-at = sends to { $node }
console-type = Type { $usage }. To schedule a command, end it with a time such as “at 12s”.
fault-gone = This fault has been removed from the run.
fault-to-end = the end of the run
fault-from = Start
fault-heal = Heal now
fault-about = Healing ends the fault now. Removing it replays the run as if the fault had never happened.
inspector-chaos = This fault was generated at random from the scenario's chaos settings and the seed.
fault-active = active
fault-over = inactive
fault-effect = Effect
# $why is a full sentence.
fault-no-effect = None. { $why }
fault-no-target = The fault's target did not exist at that time.
guide-name = This run
guide-first = New to the console?
guide-start = Try writing to one node and reading from another
inside-left = { $left } of { $whole } left
inside-timers = Timers
inside-no-sync = no sync in progress
inside-next-sync = next sync at { $time }
inside-unsynced = { $count ->
    [one] { $count } write
   *[other] { $count } writes
} not yet on disk; { $sync }
inside-disk-title = Memory and disk
inside-memory = Memory
inside-disk = Disk
inside-synced = All writes are on disk.
inside-ahead = { $time } ahead
inside-behind = { $time } behind
inside-true-time = accurate
inside-clock-off = Local clock compared with true time: { $off }
inside-true = true time
inside-clock = Clock
inside-own-clock = Local time
# An incarnation lasts from a process's start to its next crash.
inside-life = incarnation { $number }
inside-lost = { $count ->
    [one] { $count } unsynced disk write
   *[other] { $count } unsynced disk writes
} lost
inside-since = up since { $time } ({ $life })
inside-down = down since { $time }
inside-lives = Uptime
# The state of a link. Several states can be joined with commas.
link-partition = cut by a partition
link-well = healthy
link-cut = cut
link-flap = flapping
link-loss = packet loss
link-duplicate = duplicating messages
link-reorder = reordering messages
link-latency = extra latency
link-bandwidth = limited bandwidth
link-title = link
message-flying = in flight
message-lost = lost
message-unsent = not sent yet
message-gone = no longer in flight
message-arrives = Arrives at
message-takes = Latency
message-from = From
message-to = To
message-sent = Sent at
message-retransmitted = The first attempt did not get through, so TCP sends the message again.
message-drop = Drop
message-delay = Delay
message-duplicate = Duplicate
node-serving = In progress
node-waiting = Queued
node-log-disk = These entries are on the node's disk. After a restart, the node has to find out again which of them are committed.
# The next three messages form one legend: "Solid: … Dashed: …".
node-log-solid = Solid: committed, as far as this node knows.
node-log-dashed = Dashed
node-log-open = not committed yet.
node-on-disk = On disk

## Verdict bar and the explanation of a violation

verdict-why = Show why
verdict-cost = Trade-offs
sheet-back = Back to the run
sheet-violation = Violation { $number } of { $all }
sheet-previous = Previous violation
sheet-next = Next violation
why-go = Go to operation { $number } at { $time }
why-undecided = undecided
why-promised = held, as guaranteed
why-kept = held
why-found = { $count ->
    [one] { $count } violation
   *[other] { $count } violations
}
why-less = Check other consistency models
why-until = up to { $time }
why-model = Consistency model
why-before = Rewind to just before
why-order = Must come before
why-missed = Missed a write
lanes-transaction = Transaction
lanes-write = Write
lanes-read = Read and its result
lanes-open = No response
lanes-order = Longest valid order
lanes-name = Operations around the violation
lanes-fault = { $what }, from { $time }
lanes-hidden = { $count ->
    [one] { $count } op
   *[other] { $count } ops
}
lanes-gap = operation { $number } read { $value }
# $held is the key's value at that point, and $value is what the read returned.
lanes-gap-yet = { $held }, but operation { $number } read { $value }
lanes-gap-short = not { $value }
lanes-no-order = The search ended before it found a valid order for the other operations.
lanes-held = Value of { $key } if operations take effect in the order shown. This order explains { $fit } of { $count } operations.
lanes-held-short = Value of { $key } ({ $fit } of { $count } ops explained)

## Consistency and availability (CAP) sheet

cap-running = Simulating the other settings: { $share }
cap-of = of { $all }
cap-answered = Requests answered in time
cap-answered-at = Requests answered by { $nodes }
cap-unasked = no requests
cap-untold = not reported
cap-live = Live servers that responded
cap-odd = Consistency violations
cap-differ = Diverged keys when the partition healed
cap-agree = Time to converge after healing
cap-given = What the system gave up
# $time is a range such as "2 s to 5 s".
cap-partition = Partition from { $time }
cap-with-faults = First { $time }, including faults
cap-outage = Longest outage
cap-no-time = none
cap-calm = Latency and consistency without faults
cap-read = Median read latency
cap-write = Median write latency
cap-gave-neither = neither
cap-gave-consistency = consistency
cap-gave-availability = availability
cap-gave-both = both
cap-landed = { $run }: { $answered } of requests were answered, and { $explained } of responses were consistent.
# Column labels of the quadrant chart, up to about 22 characters each.
cap-axis-silent = not fully available
cap-axis-live = fully available
# Two row labels of two lines each, up to about 16 characters per line.
cap-axis-order = all responses
cap-axis-every = consistent
cap-axis-some = some responses
cap-axis-odd = inconsistent
cap-sentence = Summary
cap-where = Results for the partition at { $time }
cap-quoted = “{ $what }”
cap-said = Common misconceptions
cap-violation = Show a violation
cap-said-title = Common misconceptions

## Grades and seed sweeps

# Grades are lowercase because they can follow a count: "12 held".
grade-kept = held
grade-broken = violated
grade-undecided = undecided
grade-unpromised = not guaranteed
grade-excused = assumption not met
sweep-run = Run sweep
sweep-again = Run again
sweep-own-thread = on the main thread
sweep-workers = using { $count ->
    [one] { $count } worker
   *[other] { $count } workers
}
# $where is sweep-own-thread or sweep-workers.
sweep-running = Finished { $count } of { $all } runs { $where }
sweep-cancelled = Canceled after { $count } of { $all } runs
sweep-done = Finished all { $all } runs { $where }
sweep-count = Number of seeds
sweep-progress = Sweep progress
sweep-about = A sweep runs this scenario with many different seeds to show how much its metrics and verdicts depend on chance. Click a bar in the results to open one of its runs.
sweep-first = Waiting for the first run to finish…
sweep-name = Sweep results
sweep-promises = Guarantees
sweep-median = Median
sweep-mean = Mean
sweep-p90 = 90th percentile
sweep-rate = Overall rate ± standard error
sweep-range = Range
sweep-median-range = Median, 95% confidence interval
sweep-runs = Runs
sweep-seeds = Seeds
sweep-part = Range
sweep-bar = { $what }: { $runs }. Opens seed { $seed }.
sweep-bar-against = { $what }: { $runs }, of which { $count } had a violation. Opens seed { $seed }.
sweep-bars = Histogram of { $what }. Use the arrow keys to select a bar and Enter to open a run.
sweep-open = Open seed { $seed }
sweep-more = and { $count } more
sweep-side = Scenario and notable runs
sweep-notable = Notable runs
sweep-least = Lowest
sweep-middle = Median
sweep-most = Highest
sweep-against = { $count ->
    [0] No run
    [one] { $count } run
   *[other] { $count } runs
} had a violation
sweep-opened = You last opened seed { $seed }. These results are kept until you change the scenario.
sweep-scenario = Current scenario
sweep-entry = Run with many seeds (N)

## Comparing two runs

compare-of = { $what } for run { $run }
compare-end-key = Stop comparing (M)
compare-exit = Exit
compare-differs = Setting to compare
compare-unfit-algorithm = That algorithm lacks a node, an operation or a setting that this run uses.
compare-no-algorithm = No other algorithm has the nodes, operations and settings that this run uses. Compare a setting instead.
compare-parameter = Parameter
compare-branch = Branch
compare-on = on
compare-off = off
compare-waiting = { $node }: { $count } queued
compare-catching = Simulating the other run
compare-run-b = Run B: { $what }
compare-reached = Whole run up to { $time }
compare-current = Values at { $time }
compare-period = Figures on the charts below cover the last second.
compare-numbers = Results of both runs
compare-against = B vs. A
grade-never = violated (not guaranteed)
grade-assumption = assumption not met
compare-no-promise = not applicable
compare-no-violation = no violation
compare-curve = Share of requests answered, by latency
compare-no-curve = Latency: no data yet
compare-within = 99% answered within { $time }
compare-ever = { $share } answered in total
compare-no-values = no data
compare-curves = Latency: { $a } in A, { $b } in B
compare-part = Where the runs diverge

## Charts and key distribution

charts-table = { $what }: view as table
charts-warm-up = The run starts with a warm-up of { $time }, which appears in the charts but not in the totals.
charts-read = { $what } at { $time }: { $values }
charts-play = Press Play to see data
charts-period-second = Rates and percentiles cover the last second.
charts-period-bucket = Values cover the { $time } at the vertical line.
split-map = Key ownership
split-moved = measured
split-theory = expected
split-modulo = hash mod N
split-moves = Keys moved
split-wrong = Misrouted requests
split-load = Load per shard
split-more = { $count ->
    [one] { $count } more shard has
   *[other] { $count } more shards have
} a lower load.
split-even = even split: { $share }
split-field = Key to look up
split-nobody = none
split-owner = Owner
split-copies = Replicas
split-heir = Moving to
split-look = Look up a key
split-key = Key

## Space-time diagram

save-diagram-svg = Diagram (SVG)
save-diagram-png = Diagram (PNG)
save-stage-svg = Map (SVG)
save-stage-png = Map (PNG)
save-shiviz-log = Trace for ShiViz
save-charts = Chart data (CSV)
save-numbers = Metrics (Prometheus)
spacetime-name = Space-time diagram: { $events ->
    [one] { $events } event
   *[other] { $events } events
} starting at { $time }. Use Left and Right to move along a node's line, Up and Down to follow a message, plus and minus to zoom, and Enter to jump to the selected event.
spacetime-view = Pan and zoom
spacetime-earlier = Earlier
spacetime-all = Show all events
spacetime-later = Later
spacetime-more = Show a longer time range
spacetime-less = Show a shorter time range
spacetime-cut = Too many events to draw. Zoom in to see them all.
why-none = Select an event in the diagram to see what caused it.
why-past = This event's causal past includes { $number } of the { $events ->
    [one] { $events } event
   *[other] { $events } events
} shown up to this point. { $others ->
    [0] {""}
    [one] The other event could not have influenced it and is faded.
   *[other] The other { $others } could not have influenced it and are faded.
}
why-faults = faults
why-lamport = Lamport clock
why-vector = Vector clock
why-own = Local wall clock
# $who is a node, and $what is a step-… message.
why-event = Selected event: { $who } { $what }
why-older = Show earlier causes
why-causes = Causes, oldest first
why-effects = What it led to
why-message = Inspect this message
why-here = Go to this moment
why-all = Clear selection
why-clocks = The logical clocks below are the diagram's, not the protocol's. They count every event from its left edge, including timers, disk syncs and acknowledgments.
why-unknown = unknown

## Glossary links: the spellings of each term that become a link, in lowercase and separated by commas

explained-acknowledged = acknowledged
explained-acks = acks=all, acks=1, acks=0
explained-anti-entropy = anti-entropy
explained-append-entries = appendentries
explained-backoff = backoff
explained-ballot = ballot
explained-checkquorum = checkquorum
explained-clock-drift = clock drift
explained-clock-skew = clock offset, clock skew
explained-commit-wait = commit wait
explained-committed = committed
explained-consistency-level = consistency level
explained-consistent-hashing = consistent hashing
explained-crdt = crdt, crdts
explained-data-partition = partition
explained-datanode = datanode, datanodes
explained-disk-sync = disk sync, fsync
explained-election-timeout = election timeout
explained-epoch = epoch
explained-eventual-consistency = eventual consistency, eventually consistent
explained-failover = failover
explained-fencing-token = fencing token, fencing tokens
explained-generation-stamp = generation stamp
explained-gossip = gossip
explained-heartbeat = heartbeat, heartbeats
explained-high-watermark = high watermark
explained-hinted-handoff = hinted handoff
explained-hot-key = hot key
explained-incarnation = incarnation
explained-install-snapshot = installsnapshot
explained-invariant = invariant
explained-isolation-level = read uncommitted, read committed, repeatable read
explained-isr = isr, in-sync replicas
explained-lag = replication lag
explained-last-writer-wins = last write wins, last writer wins
explained-latency = latency
explained-lease = lease
explained-linearizable = linearizable, linearizability
explained-namenode = namenode, namenodes
explained-open-loop = open loop
explained-oplog = oplog
explained-osd = osd, osds
explained-p99 = p99
explained-partition = partitioned, network partition
explained-placement-group = placement group, placement groups
explained-prefetch = prefetch
explained-prevote = prevote
explained-queueing = queueing, queue length, work at each server
explained-quorum = majority, quorum
explained-quorum-queue = quorum queue, quorum queues
explained-read-concern = read concern
explained-read-index = readindex
explained-read-repair = read repair
explained-replication-factor = replication factor
explained-request-vote = requestvote
explained-retry = retries
explained-retry-budget = retry budget
explained-revision = revision
explained-safe-time = safe time
explained-seed = seed
explained-session = session
explained-shard-key = shard key, partition key
explained-sloppy-quorum = sloppy quorum
explained-snapshot = snapshot
explained-snapshot-isolation = snapshot isolation
explained-split-brain = split brain
explained-stale-read = stale read, stale reads
explained-sticky = sticky session, sticky sessions
explained-tail-latency = tail latency
explained-term = term
explained-throughput = throughput, operations per second
explained-timeout = timeout
explained-tombstone = tombstone, tombstones
explained-truetime = truetime
explained-two-choices = two choices
explained-violation = violation, violations
explained-virtual-nodes = virtual nodes
explained-watch = a watch, watch event, watch events, watcher, watchers
explained-write-concern = write concern
explained-write-skew = write skew
explained-znode = znode, znodes
explained-zxid = zxid

## The link to the manual

run-about-model = About this model

## Restart time setting

rail-restart-time = Restart time
rail-restart-time-about = How long a server's process takes to start after a crash. The server refuses connections until it has started.

story-make = Make a story
story-copy = Edit a copy
story-edit = Edit your story
