# The workbench's dialogs, drawers and sheets.

## Dialogs and keyboard shortcuts

dialog-share = Share this moment
dialog-help = Help
dialog-faults = Inject a fault
key-space = Space
key-undo = Ctrl+Z
key-redo = Ctrl+Shift+Z
key-ctrl-enter = Ctrl+Enter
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
help-apply-partition = Apply the partition of the selected nodes
help-loss = Add packet loss to a link
help-latency = Add latency to a link
help-clock = Skew a node's clock
help-disk = Wipe a node's disk
help-heal = Heal all faults
help-tabs = Show the inspector, metrics, events, the diagram or the dashboard
present-large-room = Large room
help-large-room = While presenting a story: show only the map or only the board
help-presenter = While presenting: inject a fault; show a QR code
present-fault = Fault
present-qr = QR code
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
share-figure = Figure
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
share-predict = Prediction
share-predict-about = the story stops to ask what happens next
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

## Charts and key distribution

charts-table = { $what }: view as table
charts-warm-up = The run starts with a warm-up of { $time }, which appears in the charts but not in the totals.
charts-read = { $what } at { $time }: { $values }
charts-play = Press Play to see data
charts-period-second = Rates and percentiles cover the last second.
charts-period-bucket = Values cover the { $time } at the vertical line.
sharding-ownership = Key ownership
sharding-measured = measured
sharding-expected = expected
sharding-modulo = hash mod N
sharding-keys-moved = Keys moved
sharding-misrouted = Misrouted requests
sharding-load = Load per shard
sharding-more = { $count ->
    [one] { $count } more shard has
   *[other] { $count } more shards have
} a lower load.
sharding-even-share = even split: { $share }
sharding-key-field = Key to look up
sharding-no-owner = none
sharding-owner = Owner
sharding-replicas = Replicas
sharding-future-owner = Moving to
sharding-look-up = Look up a key
sharding-key = Key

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

## The places and sizes for an embed

embed-column = Column
embed-in-canvas = Edit a page, select the </> button below the editor, and paste this.
embed-in-docusaurus = Paste this into an .mdx or .md file.
embed-in-html = Paste this into your page's HTML.
embed-in-jupyter = Paste this into a code cell and run the cell.
embed-in-markdown = Paste this into a Markdown file for mdBook, MkDocs or Jekyll, with a blank line before and after it.
embed-in-moodle = Edit a page or label, choose Tools > Source code, and paste this. Moodle doesn't allow iframes in student posts.
embed-in-quarto = Paste this into a .qmd file. It won't appear in PDF output.
embed-small = Small
embed-wide = Wide

## The console and the settings drawer

console-no-client = This run has no client to send the request. Add one under “All settings”, in the Workload tab.
console-no-instant = "{ $when }" is not a valid time. Use a number and a unit, such as 12.5s.
console-no-node = There is no node named { $node }.
console-try = Unknown command. Try { $usage }. To schedule a command, end it with a time such as “at 12s”.
console-usage = { $others } or { $last }
settings-bugs = Planted bugs
settings-find = Find a setting
settings-no-match = No setting has that name.
settings-seed-about = The seed determines every random choice. With the same seed, settings and faults, a run is always the same.
settings-system = System
settings-were-reset = Started a new run with the default settings.
