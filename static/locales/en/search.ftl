## "Try to break it" and "Simplify this run". The ids start with find-, because search- belongs to a system.

find-title = Try to break it
find-simplify = Simplify this run
find-back = Back to your run
find-back-lesson = Back to the lesson

## The form

find-target = Guarantee to attack
# A message find-goal-ID replaces outcome-ID, for a guarantee whose outcome only repeats its name.
find-goal-linearizable = Reads are never stale
find-everything = Everything that the system guarantees
find-others = Other properties
find-faults = Faults allowed
find-crashes = Crashes and restarts
find-partitions = Partitions and cut links
find-losses = Lost messages
find-duplicates = Duplicated messages
find-delays = Delayed messages
find-clocks = Clock skew
find-pauses = Paused or slow nodes
find-disks = Full or stalled disks
find-traffic = Traffic spikes
find-outside-mark = Outside the assumptions
find-outside = The search will go outside the system's assumptions, so a violation may not be a bug.
find-outside-named = The search will go outside this guarantee's assumptions ({ $what }), so a violation may not be a bug.
find-from = Start
find-from-start = From the beginning
find-from-start-hint = The search ignores the faults in your run.
find-from-now = From this moment
find-from-now-hint = The search keeps your run up to this moment, and adds faults after it.
find-limit = Stop after
find-runs = { $count ->
    [one] 1 run
   *[other] { $count } runs
}
find-start = Start the search
find-again = Search again
find-another = Find another
find-stop = Stop
find-edit = Change the search

## Before and during a search

find-intro-title = Can random faults violate a guarantee?
find-intro-search = Search.
    .text = netsplit runs your system again and again, each time with different random faults, and checks the guarantee in every run.
find-intro-shrink = Simplify.
    .text = If a run violates the guarantee, netsplit removes every fault and request that the violation does not need.
find-intro-watch = Watch.
    .text = The result is a short counterexample that you can play step by step, or share as a link.
find-has-violation = Your own run already contains a violation.
find-searching = Searching for a violation…
find-searching-text = Each run has different random faults. The search stops at the first run that violates the guarantee.
find-progress = Runs tried
find-tried = { $count } of { $all } runs tried in { $time }
find-stopped-at = { $count ->
    [one] Stopped at the first violation
   *[other] Stopped at violation number { $count }
}
find-shrinking = Found a violation. Simplifying the run…
find-simplifying = Simplifying your run…
find-shrinking-text = netsplit removes faults and requests, replays the run, and keeps each change if the violation still occurs.
find-shrunk-so-far = After { $count ->
    [one] 1 replay
   *[other] { $count } replays
}, the smallest failing run has { $size }.

## A counterexample

find-previous = Previous search: { $what }
find-first-run = First failing run
find-next-run = Next failing run
find-original = Original run
find-shrunk = Simplified run
find-size = { $count ->
    [0] no faults
    [one] 1 fault
   *[other] { $count } faults
} in { $time }
find-removed = { $count ->
    [one] 1 fault
   *[other] { $count } faults
} turned out not to matter
find-bar = { $what }, from { $from } to { $to }
find-minimal = { $count ->
    [0] This violation occurs without any fault.
    [one] Remove the fault and this run passes.
    [2] Remove either fault and this run passes.
   *[other] Remove any fault and this run passes.
}
find-not-minimal = Simplifying stopped early, so a smaller run may fail too.
find-moved = The search kept your run up to { $time }, but simplifying can remove your own faults and move events earlier, so this run may end before that moment.
find-copy = Copy link
find-watch = Watch it

## No result

find-none = No violation found
find-none-yet = Stopped. No violation found so far
find-no-other = No other violation found
find-no-other-yet = Stopped. No other violation found so far
find-earlier = { $count ->
    [one] The search found a violation in 1 of these runs.
   *[other] The search found a violation in { $count } of these runs.
}
find-checked = Checked in every run: { $what }.
find-no-proof = This is evidence, not proof.
find-no-proof-text = A sequence of faults that was not tried could still cause a violation.
find-inconclusive = The search is inconclusive
find-inconclusive-text = No violation was found, but a guarantee was undecided in more than half of the runs.
find-partly-undecided = The undecided runs are no evidence, and the others are not proof.
find-undecided = “{ $name }” was undecided in { $count } of { $all ->
    [one] 1 run
   *[other] { $all } runs
}. { $count ->
    [one] { $reason }
   *[other] For example: { $reason }
}
find-tested = Tested
find-tried-cluster = { $nodes } and { $clients }
find-untested = Not tested
find-untried-count = More than { $count ->
    [one] 1 random fault
   *[other] { $count } random faults
} in one run
find-untried-earlier = Other faults before { $time }
find-untried-longer = Runs longer than { $time }
find-untried-settings = Other cluster sizes and settings
find-allow-all = Allow all faults
find-more = Try { $count ->
    [one] 1 run
   *[other] { $count } runs
}
find-continue = Continue the search
find-cannot-search = The search cannot run
find-cannot-simplify = This run cannot be simplified
find-crashed = The simulator crashed in one of the runs. It may have run out of memory, so try a shorter run or a lower request rate.
