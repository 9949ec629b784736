# "What happened": the report on a fault.

## The headline, if the fault did no harm. Otherwise it is in harm.ftl.

report-no-faults = No fault has been injected
report-no-more-harm = The fault added nothing to the harm from the other faults
report-all-faults = The following is about all faults together
report-until-next-fault = This report ends at { $time }, when the next fault begins.
report-requests-no-requests = No request has ended since the fault
report-requests-unharmed = No request failed or was unusually slow
report-requests-other-costs = No request failed or was unusually slow, but the fault had other costs
report-requests-no-worse = About as many requests failed or were slow as without the fault
report-work-unharmed = The fault did not stall or degrade the system
report-work-other-costs = The system kept working, but the fault had a cost

## Steps

report-kind-fault = Fault.
report-kind-healed = Healed.
report-kind-waiting = Waiting.
report-kind-degraded = Degraded.
report-kind-tolerated = Tolerated.
report-kind-detected = Detected.
report-kind-reacted = Reacted.
report-kind-recovered = Recovered.
report-fault-begins = The fault “{ $name }” begins.
report-fault-ends = The fault “{ $name }” ends.
report-restarts = { $nodes } { $count ->
    [one] restarts.
   *[other] restart.
 }
report-resumes = { $nodes } { $count ->
    [one] resumes.
   *[other] resume.
 }
report-partition-heals = The partition heals.
report-step-stopped = { $scope ->
    [writes] Writes stop succeeding.
    [reads] Reads stop succeeding.
    [clients] Requests from { $clients } stop succeeding.
   *[all] Requests stop succeeding.
 }
report-step-resumed = { $scope ->
    [writes] A write succeeds again.
    [reads] A read succeeds again.
    [clients] Requests from { $clients } begin to succeed again.
   *[all] A request succeeds again.
 }
report-step-work-resumes = The system is no longer stalled.
report-end-lost = { $count ->
    [one] One acknowledged write is lost
   *[other] { $count } acknowledged writes are lost
 }
report-earlier-faults = { $count ->
    [one] An earlier fault is still in effect: { $faults }.
   *[other] Earlier faults are still in effect: { $faults }.
 }
report-fault-since = “{ $name }” (since { $time })
report-since = This began at { $time }.
report-no-target = The fault changes nothing, because its target is missing or already in that state.
report-no-writes = The node writes nothing to its disk in this run, so it does not notice.
report-no-work = Requests take exactly as long as without the fault, because none of them waits for that node's processor.
report-no-reaction = The system does not react, because the fault delays nothing that it is waiting for.
report-no-reaction-drift = The node's timers run at another rate, but not enough to make the system react.
report-no-reaction-clock = The node's clock is wrong, but timeouts use a monotonic clock, and the system does not react.
report-no-reaction-slow = The delay is too short to make the system react.

## The phases of an outage

report-phase-detection = Detection
report-phase-election = Failover
report-phase-reaction = Reaction
report-phase-repair = Repair
report-phase-fault = Until the fault ends
report-phase-clients = Client retry
report-phase-recovery = Until back to normal
report-phase-waiting = Still waiting

## Costs. $name is the name of a chart.

report-cost-failed = Failed requests
report-cost-outage = { $scope ->
    [writes] Longest time without a successful write
    [reads] Longest time without a successful read
    [clients] Longest time that a client had no success
   *[all] Longest time without a success
 }
report-cost-slow = Other requests slower than { $time }
report-cost-slowest = Slowest request
report-cost-median = Median latency
report-cost-succeeded = Successful requests
report-cost-lost-writes = Acknowledged writes lost
report-cost-anomalies = Stale or inconsistent results
report-cost-time-stalled = Time stalled
report-cost-time-stuck = Time stalled or degraded
report-cost-finished-at = Finished at
report-cost-unfinished = not finished
report-cost-share = { $count } of { $all }
report-cost-worst = { $name }, at worst
report-cost-increase = { $name }

## What if

report-if-prevents = The violation does not occur.
report-if-fewer = Violations: { $new } instead of { $old }.
report-if-catches-up = The work falls less far behind.
report-if-little-help = It helps, but does not remove half of the harm with every random seed.
report-if-figure = { $name }: { $new } instead of { $old }.
report-if-usual = Without the fault, it is { $figure }.
report-if-longer = Both runs continue to { $time }.

## Headings

report-heading-rule = The deciding rule
report-heading-general-rule = The system's general rule
report-heading-cost = Cost since the fault
report-heading-this-run = This run
report-heading-no-fault = No fault
report-heading-without-fault = Without this fault
report-heading-what-if = What if
report-heading-trade-off = Trade-off

## The drawer

report-fault-choice = The fault to report on
report-what-if-method = Tested with the same faults and three seeds
report-replay = Replay
report-update = Extend to the playhead
