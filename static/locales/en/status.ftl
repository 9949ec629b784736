## The status line and the Guarantees menu

summary-all-hold = { $count ->
    [one] The guarantee holds
    [2] Both guarantees hold
   *[other] All { $count } guarantees hold
}
summary-all-met = { $count ->
    [one] The requirement is met
    [2] Both requirements are met
   *[other] All { $count } requirements are met
}
summary-no-violation = No violations so far
summary-violation-brief = Violation
summary-no-guarantees = No guarantees with these settings
# The count is 0 if it is unknown.
summary-lost-writes = { $count ->
    [0] Acknowledged data was lost
    [one] An acknowledged write was lost
   *[other] Acknowledged writes were lost
}
summary-stalled = There was an outage of more than 10 s
summary-violated = Violated: { $what }
# $what is the .not text of an outcome.
summary-violated-at = { $what } at { $time }
summary-invariant-at = Invariant violated at { $time }: { $what }
summary-kept = Holds
summary-broken = Guarantee violated
summary-unpromised = Not guaranteed with these settings
summary-excused = { $cause ->
    [byzantine] Assumption not met: too many Byzantine servers
    [disk] Assumption not met: a disk failed
    [disks] Assumption not met: disks failed
    [crash] Assumption not met: a node crashed
    [crashes] Assumption not met: nodes crashed
    [power] Assumption not met: a machine lost power
    [power-cuts] Assumption not met: machines lost power
    [pause] Assumption not met: a process was paused
    [pauses] Assumption not met: processes were paused
    [partition] Assumption not met: the network was partitioned
    [loss] Assumption not met: messages were lost
    [delay] Assumption not met: messages were delayed
    [clock] Assumption not met: a clock was wrong
    [clocks] Assumption not met: clocks were wrong
    [checks] Assumption not met: health checks could not remove the backend
   *[other] Assumption not met
}
summary-assumes = Assumptions: { $what }.
summary-live-threshold = Failed requests violate this only if none succeeds for more than 10 s.
summary-guarantees = Guarantees
summary-requirements = Requirements
summary-until-playhead = in the run so far
summary-unpromised-group = Violated, but not guaranteed
summary-run = Run { $run }
summary-availability = Availability
summary-all-succeeded = { $span ->
    [run] All requests succeeded in this run
   *[second] All requests succeeded in the last second
}
summary-some-failed = { $span ->
    [run] { $share } of requests failed in this run
   *[second] { $share } of requests failed in the last second
}
summary-all-failed = { $span ->
    [run] All requests failed in this run
   *[second] All requests failed in the last second
}
summary-unanswered = { $span ->
    [run] No request was answered in this run
   *[second] No request was answered in the last second
}
summary-no-requests = { $span ->
    [run] No request finished in this run
   *[second] No request finished in the last second
}
summary-overdue = { $overdue ->
    [one] 1 request is overdue
   *[other] Some requests are overdue
}
summary-startup = Some requests failed before the first leader was ready
summary-request-counts = { $span ->
    [run] Whole run: { $ok } succeeded, { $failed } failed or timed out, { $overdue } overdue.
   *[second] Last second: { $ok } succeeded, { $failed } failed or timed out. Now: { $overdue } overdue.
}
summary-failed-brief = Some requests failed
summary-overdue-brief = Requests are overdue
summary-no-faults = No active faults
summary-invite = { $input ->
    [touch] No active faults. Tap a node, a link or a box to inject one.
   *[mouse] No active faults. Click a node, a link or a box to inject one.
}
summary-fault-count = { $count ->
    [one] A fault is active
   *[other] { $count } faults are active
}
summary-heal = Heal all
summary-list = { $first } and { $last }
summary-down = { $count ->
    [one] { $names } is down
   *[other] { $names } are down
}
summary-paused = { $count ->
    [one] { $names } is paused
   *[other] { $names } are paused
}
summary-slow = { $count ->
    [one] { $names } is slow
   *[other] { $names } are slow
}
summary-cut-off = { $count ->
    [one] { $names } is cut off from { $others }
   *[other] { $names } are cut off from { $others }
}
summary-other-nodes = the other nodes
summary-groups = These groups are cut off from each other: { $groups }
summary-group = one with { $names }
summary-between = between { $from } and { $to }
summary-from-to = from { $from } to { $to }
summary-everywhere = { $what } (whole cluster)
summary-partitioned = The network is partitioned
summary-fault = Active fault: { $what }
summary-fault-cut = A link is cut
summary-fault-one-way = A link is cut in one direction
summary-fault-loss = Messages are being lost
summary-fault-latency = Messages are delayed
summary-fault-disk-stalled = A disk is stalled
summary-fault-disk-full = A disk is full
summary-fault-clock-offset = A clock is wrong
summary-fault-clock-drift = A clock is drifting
summary-fault-traffic-spike = There is a traffic spike
summary-fault-chaos = Random faults are being injected

# The status line of a comparison. $what is a whole sentence.
versus-no-violation = No violations in either run so far
versus-both = Both runs: { $what }
versus-run = Run { $run }: { $what }
versus-only = Only in run { $run }: { $what }
versus-no-remedy = The difference between A and B did not prevent this.
versus-guarantee = Guaranteed only in run { $run }, if its assumptions hold: { $what }
versus-requests = Requests failed or are overdue in both runs.
versus-trade-off = Each run makes a guarantee that the other does not.
versus-lacking = Guaranteed only in the other run
versus-latency = The p99 latency so far is { $a } in run A and { $b } in run B.
