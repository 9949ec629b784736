# The workbench: the run's bar, the tool row, the drawer, the fault menus and the player.

run-bar = This run
run-menu = { $system }: options for this run
run-modified = { $system } (run modified)
run-present = Present
run-present-end = Stop presenting
run-rename = Rename
run-title = Title
run-notes = Notes on this run
run-switch = Switch system
run-watch = Watch as a story
run-add-row = Add to a scorecard as a row
run-add-column = Add the faults as a column
run-reset = Reset settings and faults

done-fault-in = Fault injected: { $fault }

tools-name = Settings and tools
tools-settings = All settings
tools-partition = Partition the network
tools-partition-short = Partition
tools-details = Details
tools-map = Show the map
tools-hint = Select a node, a link or a box to inject a fault.

chip-median = median { $time }
chip-compare = Compare with another value

details-diagram = Diagram
details-dashboard = Dashboard
details-dashboard-about = Add Prometheus to this run, and compare its graphs and alerts with what really happened.

menu-all-faults = All faults…
menu-options = Fault options…
menu-new-identifier = Identifier of the new node
menu-any-number = any
menu-back = Back
menu-disk = Disk
menu-clock = Clock
menu-all-links = All links of { $node }
menu-nothing-allowed = This step allows no faults here.

effect-crash = kills the process
effect-power-cut = loses unsynced writes
effect-pause = freezes the process
effect-slow = work takes { $factor }× as long
effect-cut = both directions
effect-partition = from all other nodes
effect-partition-with-clients = { $count ->
    [one] together with its client
   *[other] together with its { $count } clients
}
effect-hot-key = many requests for one key

shortcut-needs-target = Select a node or a link first, and then press the key.

speed-is = Speed: { $speed }
speed-auto-about = slows down for key events

timeline-rewind = Rewind
timeline-step-back = Step back
timeline-step-forward = Step forward
timeline-branch = Branch
