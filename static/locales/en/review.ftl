# A design review. Text between two pairs of asterisks is bold.
review-title = Design review
review-title-of = Design review: { $title }
review-setup = Load: { $load } requests a second. Objectives: { $objectives }.
review-basis = These results come from { $count } simulated { $count ->
    [one] run
   *[other] runs
} of the design and depend on the assumptions below.
review-unfinished = This review is incomplete. Runs so far: { $count }.
review-needs-design = Only a design can be reviewed, and this scenario has a single system.
review-needs-traffic = A review needs traffic. Connect users to the design, and give them a rate above 0.
review-invalid-seeds = A review takes 1 to 1,000 seeds.
review-invalid-target = The target load must be between 0.01 and 1,000,000 requests a second.
review-invalid-utilization = The maximum utilization must be between 1% and 100%.
review-refused = The run that this needs would exceed a limit: { $why }.
review-violation = The objective “{ $name }” is violated. { $verdict }
review-violated-defaults = Some runs violate default objectives that the review added: { $objectives }.
review-undecided = At { $load } requests a second, the runs have too few requests to decide the objective “{ $name }”.

# The design
review-design = Design
review-number = No.
review-action = Step
review-settings = Settings
review-connected-to = Sends to
review-step-fallback = Fallback: { $part }
review-step-queue = Queue: { $part }
review-step-dead-letters = Dead-letter queue: { $part }

# Capacity
review-capacity = Capacity
review-capacity-pending = The highest load is not known yet.
review-capacity-so-far = The design meets its objectives at **{ $load } requests a second**. The highest load is not known yet.
review-capacity-violated-so-far = The design **violates its objectives at today’s load**. The highest load is not known yet.
review-capacity-above = The design meets its objectives up to **{ $load } requests a second**, { $headroom } above today’s load{ $limit ->
    [saturates] , and **{ $part }** saturates first.
    [pool] , and a **connection pool of { $part }** saturates first.
    [rate] , and a **rate limit of { $part }** is reached first.
    [limits] , and **{ $part }** sets the limit.
   *[other] .
}
review-capacity-multiple = The design meets its objectives up to **{ $load } requests a second**, { $factor } times today’s load{ $limit ->
    [saturates] , and **{ $part }** saturates first.
    [pool] , and a **connection pool of { $part }** saturates first.
    [rate] , and a **rate limit of { $part }** is reached first.
    [limits] , and **{ $part }** sets the limit.
   *[other] .
}
review-capacity-exact = The design meets its objectives at today’s **{ $load } requests a second** with almost no headroom{ $limit ->
    [saturates] , and **{ $part }** saturates first.
    [pool] , and a **connection pool of { $part }** saturates first.
    [rate] , and a **rate limit of { $part }** is reached first.
    [limits] , and **{ $part }** sets the limit.
   *[other] .
}
review-capacity-below = The design meets its objectives only up to **{ $load } requests a second**, below today’s { $today }{ $limit ->
    [saturates] , and **{ $part }** saturates first.
    [pool] , and a **connection pool of { $part }** saturates first.
    [rate] , and a **rate limit of { $part }** is reached first.
    [limits] , and **{ $part }** sets the limit.
   *[other] .
}
review-capacity-none = The design **violates its objectives at today’s load**, and met them at no load down to { $load } requests a second.
review-capacity-undecided = The runs have **too few requests** to show that the design meets its objectives.
review-capacity-behind = The design meets its objectives up to **{ $load } requests a second**, but the consumers of **{ $part }** { $at ->
    [today] already fall behind at today’s load
   *[other] fall behind above about **{ $sustained } requests a second**
}.
review-capacity-background = The design meets its objectives up to **{ $load } requests a second**, but **{ $part }** { $at ->
    [today] is already saturated at today’s load
   *[other] saturates above about **{ $sustained } requests a second**
}, which the objectives do not show.
review-capacity-unread = The design meets its objectives up to **{ $load } requests a second**, but nothing consumes from **{ $part }**, so its messages are never processed.
review-capacity-losing = The design meets its objectives up to **{ $load } requests a second**, but above about **{ $sustained } requests a second**, more of the work for **{ $part }** fails, which the objectives do not show.
review-lost-messages = At today’s load and without a failure, **{ $share } of the messages for { $part }** are { $fate ->
        [dead-lettered] dead-lettered
        [dropped] dropped
        [skipped] skipped
       *[both] dead-lettered or dropped
    }.
review-lost-calls = At today’s load and without a failure, **{ $share } of the calls to { $part }** fail. The objectives do not count calls that are optional or run in the background.
review-partly-undecided = The runs have **too few requests** to decide { $count ->
        [one] one objective
       *[other] { $count } objectives
    } ({ $objectives }), so the findings cover only the rest.
review-capacity-unlimited = The design meets its objectives up to **at least { $load } requests a second**. Twice that load is too much to simulate.
review-capacity-unsettled = The real limit may be lower, because the long-term hit rate of { $part } is only a rough estimate.
review-capacity-summary = The highest tested load at which { $count ->
    [one] the design meets
   *[other] all { $count } seeds meet
} the objectives is { $load } requests a second.
review-capacity-summary-none = No tested load was shown to meet the objectives with every seed.
review-capacity-violation = A run at { $load } requests a second shows what goes wrong. { $why }
review-capacity-peak = The design’s traffic peaks reach { $load } requests a second, which is more than it can sustain.
review-capacity-p99-falls = The p99 latency counts only successful requests, so it can fall at loads where requests fail.
review-capacity-all-users = The latency, goodput and errors include the users that no objective covers.
review-p99 = p99 latency
review-p99-unit = of successful requests, in ms
review-goodput = Goodput
review-goodput-unit = successful requests a second
review-offered-load = Offered load, requests a second
review-chart-today = Today: { $load }
review-chart-highest = Highest load: { $load }
review-chart-objective = Objective: { $name }
review-spread = Each figure is the median over the seeds, with their range.
review-load = Load
review-errors = Errors
review-objectives = Objectives
review-objective-seeds = { $objective } (in { $count })
review-seeds-violated = { $all ->
    [one] Violated
   *[other] Violated with { $count } of { $all } seeds
}: { $objectives }
review-seeds-met = Met
review-seeds-undecided = Too few requests to decide: { $objectives }
review-endpoints = Results for each endpoint
review-endpoints-summary = Each figure is the median over the seeds, at today’s load and at the highest load that meets the objectives. Latencies count only successful requests.
review-endpoint = Endpoint
review-total-load = Total load
review-p50 = p50 latency
review-saturation = Which part saturates first
review-saturation-summary = These estimates assume that each part’s load grows in proportion to the traffic. A disk counts only if writes already pile up there.
review-part = Part
review-load-today = Load today
review-saturates-at = Saturates at
review-saturated = Already saturated
review-pool = Pool: { $part } → { $store }
review-rate-limit = Rate limit: { $part }

# Sizing
review-sizing = Sizing
review-sizing-goal = The instances for { $load } requests a second, with no service above { $share } load even if it loses one.
review-sizing-pending = The sizes are not known yet.
review-sizing-no-services = The design has no services to size.
review-sizing-failed = The review could not confirm any sizes for this load. { $why }
review-sizing-takeover-failed = However, the review found no sizes with which the region of { $part } can take over this load. { $why }
review-sizing-side-effects = However, at today’s load, the sizes with a spare violate { $count ->
        [one] a guarantee
       *[other] { $count } guarantees
    }: { $findings }.
review-sizing-too-busy = A service stayed above the maximum utilization.
review-sizing-result = At the sizes without a spare, p99 is **{ $latency }** and errors are **{ $errors }**.
review-sizing-flags = To apply these sizes: { $flags }
review-sizing-flags-minimum = To apply the sizes without a spare: { $flags }
review-with-spare = With a spare
review-without-spare = Without a spare
review-load-without-spare = Load without a spare
review-size-change = **{ $count }** { $count ->
    [one] instance
   *[other] instances
}, { $direction ->
    [more] { $difference } more than now
    [fewer] { $difference } fewer than now
   *[other] as now
}
review-size-usage = { $busy } of { $total } { $resource ->
    [cpu] cores
    [connections] connections
   *[other] workers
} busy, { $share } load
review-size-standby = It keeps its size, because it gets no traffic in normal operation.
review-size-takeover = This is its load after a failover to its region.
review-size-named = The design refers to these instances by name.
review-size-grown = A run with fewer instances violated an objective or built up a backlog.
review-instances = Instances
review-instances-and-nodes = { $instances } (all nodes: { $nodes })

# Single failures
review-failures = Single failures
review-failures-summary = Each failure is injected at today’s load and repaired after { $fault } s. The run continues for up to { $recovery } s more.
review-failures-footnote = The objectives are checked every second, and “+” means that they were still violated when the run ended. If a part has a leader or primary, the review kills that instance or cuts its power. A slowdown affects all instances. Each run is also checked for violated guarantees, such as lost writes. { $count ->
    [one] Each failure runs with one seed.
   *[other] Each failure runs with { $count } seeds, and the worst one counts.
}
review-failures-pending = No single failure has been tested yet.
review-failures-not-run = Single failures were not tested, because the objectives are violated even without one.
review-failures-still-scaling = Single failures were not tested, because the instances that autoscaling provides after the warm-up violate the objectives even without one.
review-failures-too-large = Single failures were not tested, because their runs would be too large at this load.
review-failures-so-far = Single failures that violate the objectives so far: **{ $count } of { $all }**.
review-failures-held = The objectives hold in **{ $held } of { $all } single failures**.
review-failures-inconclusive = The objectives hold in **{ $held } of { $all } single failures**, and the rest are inconclusive.
review-failures-lingering = In { $count } of the simulated cases, calls keep failing or a backlog remains, which the objectives do not show.
review-failures-operator = In { $count } of the simulated cases, an operator has to repair { $part }.
review-failures-guarantees = In { $count } of the simulated cases, a guarantee is violated { $count ->
        [one] ({ $example })
       *[other] (for example, { $example })
    }.
review-failures-warnings = In { $count } of the simulated cases, there is harm that no objective measures{ $count ->
        [one] :
       *[other] , for example:
    } { $example }.
review-failures-failback = In { $count } of the simulated cases, the run ends too soon to test the traffic’s return to its region.
review-failures-recovered = **{ $count } of { $all } single failures** { $count ->
    [one] violates
   *[other] violate
} the objectives for up to **{ $longest } s** before the design meets them again.
review-failures-stuck = **{ $count } of { $all } single failures** { $count ->
    [one] violates
   *[other] violate
} the objectives, and after **{ $stuck }** of them the design does not recover within { $seconds } s{ $cause ->
    [retries] , because retries keep { $part } overloaded.
    [overload] , and { $part } is still overloaded then.
   *[other] .
}
review-killed = One instance killed
review-power-cut = Power cut, one instance
review-slow = Five times slower
review-all-down = All instances down
review-whole-system = Whole system
review-failure = Failure
review-zone-lost = Zone lost
    .description = Zone { $zone } loses power.
review-cold-cache = Cold cache
    .description = { $part } loses all of its entries at once.
review-spike = Short spike
    .description = The load doubles to { $load } requests a second for { $seconds } s.
review-peak = Traffic peak
    .description = The users’ own peak brings { $load } requests a second for up to { $seconds } s.
review-allowed = { $finding }, which this part’s settings allow
review-failed-messages = { $count } { $count ->
        [one] message for { $part } was
       *[other] messages for { $part } were
    } { $fate ->
        [dead-lettered] dead-lettered
        [dropped] dropped
        [skipped] skipped
       *[both] dead-lettered or dropped
    } ({ $share }, compared with { $usual } without a failure).
review-with-warnings = { $result }; { $count } { $count ->
        [one] warning
       *[other] warnings
    }
review-held = Held
    .guarantees = { $count } { $count ->
        [one] guarantee
       *[other] guarantees
    } violated
review-violated = Violated for { $seconds } s
    .guarantees = Violated for { $seconds } s; { $count } { $count ->
        [one] guarantee
       *[other] guarantees
    } violated
review-still-violated = Violated for { $seconds } s+
    .guarantees = Violated for { $seconds } s+; { $count } { $count ->
        [one] guarantee
       *[other] guarantees
    } violated
review-inconclusive = Inconclusive
    .guarantees = Inconclusive; { $count } { $count ->
        [one] guarantee
       *[other] guarantees
    } violated
review-same-as-killed = Same as killed
review-not-run = Not run
review-pending = Pending
review-failed-share = { $share } failed
review-failed-note = The share of failed requests covers the seconds in which an objective was violated, or else the whole run.
review-failure-endpoints = Failures by endpoint
review-failure-endpoints-summary = In these runs, requests failed or were too slow. The p99 latency is that of an endpoint’s successful requests in the whole run.
review-endpoint-impact = { $share } failed, p99 { $latency }
review-explanations = Reasons in full
review-recovered = Recovered after the repair
review-recovered-yes = Yes
review-recovered-no = No
review-recovered-not-needed = Not needed
review-recovered-calls = Calls still fail
    .description = When the run ended, { $share } of the calls to { $part } were still failing.
review-recovered-backlog = Backlog remains
    .description = When the run ended, { $part } still had a backlog.
review-recovered-failback = No failback yet
    .description = In the run’s last seconds, { $part } was still marked unhealthy, so the return of its traffic is untested.
review-recovered-operator = Needs an operator
    .description = After the repair, an operator has to step in. { $remedy }
review-prevent-fencing = With fencing by followers, one of the two primaries would step down by itself.
review-why = Why
review-why-featured = Why, for the highlighted result
review-why-held = Over the whole run, p99 was { $latency } and errors were { $errors }.
review-why-covered = The objectives held for { $part }.
review-all-users = These figures include the users that no objective covers.
review-why-optional = Requests succeed without { $part }, but { $count } { $count ->
    [one] call
   *[other] calls
} to it failed.
review-why-side-effect = Users got their answers, but { $count } { $count ->
    [one] call
   *[other] calls
} to { $part } failed.
review-why-backlog = Requests succeed, but the backlog in { $part } reaches { $count }.
review-why-lag = The lag reaches { $value }, which violates “{ $name }”.
review-why-lag-limit = The lag reaches { $value } (limit { $limit }).
review-why-lag-outage = While { $part } is down, the lag reaches { $value } (limit { $limit }).
review-why-inconclusive = The run has too few requests, or is too close to an objective, to rule out chance.
    .short = The result could be due to chance.
review-why-one-instance = { $part } has only one instance.
review-why-one-zone = { $part } has no instance outside this zone.
    .short = No other zone has an instance of { $part }.
review-why-no-failover = { $part } has no automatic failover, so it has no primary until the repair.
    .short = There is no automatic failover in { $part }.
review-why-round-robin = Callers use the instances of { $part } in turn, without health checks, so the failed one still gets its share of the calls.
    .short = Callers keep using the failed instance.
review-why-round-robin-retries = Callers use the instances of { $part } in turn, without health checks, so even a retry can go to the failed one.
    .short = Even a retry can go to the failed instance.
review-why-region-instances = A global balancer removes only whole regions, and { $part } has no load balancer of its own, so the failed instance still gets its share of the requests.
    .short = { $part } has no load balancer of its own.
review-why-steering = Clients switch to another node of { $part } only after a call has failed, and later try the first one again.
    .short = Clients switch nodes only after a call has failed.
review-why-timeout = A machine without power does not answer, so calls to it fail only after their timeout of { $seconds } s.
    .short = Calls wait for their timeout of { $seconds } s.
review-why-failover = Another instance of { $part } took over before the repair.
review-why-survivors = The load saturates what is left of { $part }.
review-why-saturated = While the cache is down, { $resource ->
    [connections] a connection pool of { $part }
   *[other] { $part }
} is saturated.
review-why-rate-limit = The redirected calls reach a rate limit of { $part }.
review-why-health-checks = The health checks of { $part } take up to { $seconds } s to remove a failed instance.
    .short = The health checks of { $part } take up to { $seconds } s.
review-why-region-checks = The health checks of { $part } take up to { $seconds } s to move the traffic to another region.
    .short = The health checks of { $part } take up to { $seconds } s.
review-why-no-health-checks = { $part } has no active health checks, so requests still reach the failed instance.
    .short = { $part } has no active health checks.
review-why-endpoints = Endpoints that need { $part }: { $names }.
review-why-unknown = The diagnosis does not point to one part.
review-why-cause = { $kind ->
    [single] { $part } is a single point of failure.
    [needed] Some requests cannot succeed without { $part }.
    [down] The cause is the outage of { $part }.
    [instance] One instance of { $part } is down.
    [failover] { $part } is down until another instance takes over.
    [slow] { $part } is too slow.
    [overload] { $part } is overloaded.
    [retries] { $part } is overloaded, and calls to it are retried.
    [limit] Calls reach a limit of { $part }.
    [timeouts] Calls to { $part } time out.
    [errors] Calls to { $part } fail.
   *[other] The diagnosis points to { $part }.
}
review-why-invalidation = If an invalidation in { $part } fails, the whole request fails.
    .short = A failed invalidation in { $part } fails the request.
review-why-marker = If a marker cannot be set in { $part }, the whole request fails.
    .short = A failed marker in { $part } fails the request.
review-why-retries = Retries keep { $part } overloaded.
review-replay-held = With { $count ->
        [one] this change
       *[other] these changes
    }, a replay meets the objectives: { $changes }.
review-replay-recovered = With { $count ->
        [one] this change
       *[other] these changes
    }, a replay violates the objectives for only { $seconds } s: { $changes }.
review-side-effects = However, this also violates { $count ->
        [one] a guarantee
       *[other] { $count } guarantees
    }: { $findings }.
review-change-replicas = { $value } instances of { $part }
review-change-balancer = a load balancer with fast health checks in front of { $part }
review-change-fast-checks = fast health checks in { $part }
review-change-failover = automatic failover in { $part }
review-change-fencing = fencing in { $part }
review-change-spared = no power cut for { $part }
review-change-optional = on_failure set to “continue” for calls to { $part }
review-change-timeout = a timeout of { $value } ms for calls to { $part }
review-change-retry = one retry for calls to { $part }
review-change-no-retries = no retries
review-violated-guarantee = Violation or warning
review-found-charged-once = { $count } { $count ->
        [one] order is
       *[other] orders are
    } charged more than once
review-found-paid-shipped = { $count } { $count ->
        [one] paid order is
       *[other] paid orders are
    } neither shipped nor refunded in time
review-found-fresh-cache = { $count } { $count ->
        [one] read returns
       *[other] reads return
    } a stale value that never expires
review-found-acknowledged-kept = { $count } { $count ->
        [one] successful request loses its write
       *[other] successful requests lose their writes
    }
review-found-exactly-once-end-to-end = { $count } { $count ->
        [one] record is a duplicate or is missing
       *[other] records are duplicates or are missing
    }

# Assumptions
review-assumptions = Assumptions
review-measured = Measured from traces
review-typed = Set in the design
review-defaults = Defaults and guesses
review-guessed = Guessed
review-values = Values
review-traffic = Traffic mix
review-latency = Network latency, one way
review-zone-latency = Latency between zones, one way
review-link-latency = Latency of single links, one way
review-product = Product
review-sampling = Trace sampling, which sets the load
review-one-in = 1 in { $number }
review-arrivals = Arrivals
review-poisson = Poisson process
review-mean = mean { $time }
review-step = { $connection }, step { $step }
review-unlimited = unlimited
review-on = on
review-off = off
review-note-traces = Measured values come from { $count } traced { $count ->
    [one] request
   *[other] requests
}.
review-note-match = When the design was imported, its p50 and p99 were within { $share } of the traces for { $matched } of { $all } { $all ->
    [one] endpoint
   *[other] endpoints
}.
review-note-objectives = The design has no objectives, so the review uses these defaults: { $objectives }.
review-note-error-objective = The design has no objective for errors, so the review adds this default: { $objectives }.
review-note-caches = Caches start in their estimated steady state for each load.
review-note-length = A run at today’s load is measured for { $seconds } s after a warm-up of { $start } s, so slower effects do not show.
review-note-faults = The design’s own faults and actions are left out.
review-note-peaks = Today’s load is the rate outside peaks, and a peak is tested as a single failure.
review-note-autoscaling = Capacity and saturation assume that autoscaled services are at their maximum size. Failures begin after { $scaling } s of autoscaling.
review-note-pods = On Kubernetes, sizing counts pods, and a service’s failures hit its worker nodes.
review-note-named-instances = Sizing keeps the instances that zones, links or faults refer to by name.
review-note-zones = The design has no zones, so the loss of one is not tested.
