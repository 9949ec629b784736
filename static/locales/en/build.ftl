## The Build page. The ids start with build-, because design- belongs to the system that runs designs.

build-name = Build
build-untitled = Untitled design
build-unstarted = The run has not started yet.
gallery-asks-architecture = What do users notice when one part fails?
build-title = Build your own system
build-intro = Add parts and connect them. Every database, queue and load balancer runs its real protocol, so users feel each failover.
build-blueprints = Or start from a blueprint
build-new = New design

## The palette

build-parts = Parts
build-about-users = Steady, bursty, flash sale
build-about-cdn = Edge caches
build-about-balancer = HAProxy, NGINX, Envoy
build-about-service = Runs the steps you list
build-about-cache = Look-aside, Redis Cluster
build-about-store = Choose a system
build-about-queue = Kafka, RabbitMQ
build-about-api = Payments, shipping, email
build-parts-hint = Click a part to add it. Drag it onto another part to connect it as well.

## Editing

build-import = Import traces
build-guessed = Guessed
build-add-part = Add a part
build-edit = Edit settings
build-edit-steps = Edit settings and steps
build-add = Add { $what }
build-added = Added { $part }.
build-remove-part = Remove { $part }
build-removed = Removed { $part }.
build-connect-from = Connect { $from } to another part
build-connect-pair = Connect { $from } to { $to }
build-connected = Connected.
build-wiring = Choose the part that { $from } sends to. The dashed outlines show where it can connect.
build-cancel = Cancel
build-full = This design has reached the maximum number of parts ({ $count }).
build-now-drops = { $part } now drops a message after its last attempt. To keep retrying instead, set its maximum attempts to 0.
build-outbox-removed = { $part } no longer publishes through an outbox.
build-fallback-removed = { $part } has lost a fallback.
build-calls-redirected = The calls from { $part } to that endpoint no longer name an endpoint, so they go to the first one.
build-also-changed = This also changed the setting “{ $setting }” of { $part }.
build-also-removed-part = This also removed { $part } and its settings.
build-also-removed-objectives = This also removed { $count ->
    [one] 1 objective
   *[other] { $count } objectives
}.
build-also-removed-faults = This also removed { $count ->
    [one] 1 fault or action
   *[other] { $count } faults or actions
}.
build-also-removed-branches = This also removed { $count ->
    [one] 1 branch
   *[other] { $count } branches
}.
build-also-removed-comparison = This also removed the comparison.
build-refused = That change is not possible: { $why }.
build-next-users = Start with the users who send the requests.
build-next-balancer = Next, add a load balancer to spread the requests.
build-next-service = Next, add a service to handle the requests.
build-next-cache = Next, add a cache to answer repeated reads.
build-next-store = Next, add a database to keep the data.
build-next-connect = Next, connect the parts. You can also click or drag the plus sign on a card.
build-next-explore = Click a part to edit it or crash it, or a wire to cut it.
build-default-latency = Each message takes 5 to 15 ms, which is the default if a design sets no latency. Within one data center, 0.5 ms is typical.
build-use-data-center = Use 0.5 ms

## The map

build-diagram = Architecture map
build-unconnected = Not connected
build-load = load
build-requests = sent/s
build-calls = calls/s
build-errors = errors
build-hits = { $share } hits
build-down = { $count } of { $all } down
build-nodes-down = { $count } of { $all } nodes down
build-paused = { $count } of { $all } paused
build-nodes-paused = { $count } of { $all } nodes paused
build-goodput = { $count ->
    [one] { $count } success/s
   *[other] { $count } successes/s
}
build-holds-version = Version { $count }
build-holds-stale = Version { $count } (stale)
build-holds-refunds = { $count ->
    [one] { $count } refund
   *[other] { $count } refunds
}
build-holds-undone = { $count } undone
build-holds-locks = { $count ->
    [one] { $count } key locked
   *[other] { $count } keys locked
}
build-holds-outbox = { $count } in the outbox
build-holds-dead-letters = { $count } dead-lettered
build-holds-dropped = { $count } dropped
build-no-request-failed = { $cause } No request failed.
build-badge-queued = { $count } queued
build-badge-charged-twice = { $count } { $count ->
        [one] order
       *[other] orders
    } overcharged
build-badge-unshipped = { $count ->
    [one] { $count } order not shipped
   *[other] { $count } orders not shipped
}
build-badge-stale = { $count ->
    [one] { $count } stale read
   *[other] { $count } stale reads
}
build-badge-lost = { $count ->
    [one] { $count } lost write
   *[other] { $count } lost writes
}
build-legend-call = Call
build-legend-failed = Failed call
build-legend-optional = Optional call
build-legend-step = Step of the service
build-legend-bottleneck = Bottleneck
build-legend-fault = Network fault
build-figures-key = Each card shows load (or requests per second), p99 latency and error rate for the last second.
build-node-busy = { $busy } of { $all } busy
build-node-keys = { $count } of { $all } keys
build-node-stopped = Not running
build-step-waiting = { $count } waiting
build-total-calls = Calls so far
build-total-effects = Side effects, such as charges
build-total-undone = Side effects undone
build-total-hits = Hits so far
build-total-misses = Misses so far
build-sends-to = sends to { $parts }
build-look-inside = Look inside { $part }
build-part-kept = No violation of its guarantees so far

## The inspector

build-select-hint = Select a part on the map to see its settings, steps and nodes.
build-name-label = Name
build-calls-label = Sends requests to
build-instances = Instances
build-none = None
build-settings = Settings
build-domains = Zones and machines
build-guarantees = Guarantees
build-leader = Leader
build-whole-part = All nodes
build-crash = Crash
build-restart = Restart
build-workers = { $count ->
    [one] The worker right now
   *[other] The { $count } workers right now
}
build-workers-busy = { $count } working
build-workers-idle = { $count } idle
build-steps = Steps for each request
build-step-action = Action
build-step-target = Target
build-step-fallback = Fallback for retries
build-step-dead-letters = Dead-letter queue
    .help = The queue that gets a message after its last attempt has failed. Add a second queue to the design to choose it here.
build-step-up = Move the step up
build-step-down = Move the step down
build-step-remove = Remove the step
build-step-when = { $when ->
    [read] Reads: { $step }
    [write] Writes: { $step }
    [miss] On a miss: { $step }
    [marked] If the key is marked: { $step }
    [error] After an error: { $step }
   *[always] { $step }
}
build-do-read = Read from { $to }
    .name = Read
build-do-write = Write to { $to }
    .name = Write
build-do-look-aside = Look up the key in { $to }
    .name = Look up
build-do-invalidate = Invalidate the key in { $to }
    .name = Invalidate
build-do-mark = Set a marker in { $to }
    .name = Set a marker
build-do-check-marker = Check for a marker in { $to }
    .name = Check for a marker
build-do-call = Call { $to }
    .name = Call
build-do-publish = Publish to { $to }
    .name = Publish
build-do-consume = Consume from { $to }
    .name = Consume
build-do-outbox = Write to { $to } with an outbox message
    .name = Write with an outbox

## The verdict

build-charged-once = No customer was charged twice
build-no-data-lost = No acknowledged write was lost
build-no-checks = No objectives are set
build-exactly-once-check = Each record is counted exactly once
build-part-guarantees = These checks are end to end. Select a part to see its own guarantees.
build-found-charged-twice = { $count } { $count ->
        [one] order was
       *[other] orders were
    } charged twice or more
build-found-lost = { $count ->
    [one] { $count } acknowledged request was lost
   *[other] { $count } acknowledged requests were lost
}
build-found-unshipped = { $count ->
    [one] { $count } paid order was never shipped
   *[other] { $count } paid orders were never shipped
}
build-found-stale = { $count ->
    [one] { $count } read returned a stale value
   *[other] { $count } reads returned a stale value
}
build-trace-failed = Trace a failed request
build-trace-slow = Trace a slow request
build-trace = Trace a request
build-trace-none = There is no such request to trace yet.

## Kubernetes

build-about-cluster = Runs a service in pods
build-deploy = Deploy on Kubernetes
build-deploy-consumer = Only a service that accepts calls can be deployed on Kubernetes.
build-deployed = { $part } now runs in pods, and Kubernetes balances its requests.
build-deployed-hint = These settings apply to each pod.
build-cluster-role = Routes to ready pods
build-cluster-settings = Replicas, probes and rollouts
build-runs-label = Deployed service
build-worker-nodes = Worker nodes
build-pods = { $count ->
    [one] { $count } pod
   *[other] { $count } pods
}

## Stream processing

build-about-processor = Flink, with Kafka
build-next-input-topic = Next, add Kafka, so that { $job } has a topic to read.
build-next-output-topic = Next, add another Kafka for the results of { $job }.
build-next-consumer = Next, add a service that consumes the results of { $job }.
build-reads-from = Reads from
build-writes-to = Writes to
build-records = records/s
build-holds-published = { $count } published
build-holds-reread = { $count } read again
build-holds-written = { $count } written
build-holds-received = { $count } received
build-badge-duplicates = { $count ->
    [one] { $count } duplicate
   *[other] { $count } duplicates
}
build-badge-missing = { $count } missing
build-exactly-once = No record was lost or counted twice
build-job-failed = Job failed
build-undelivered =
    { $count ->
        [one] { $count } record is overdue
       *[other] { $count } records are overdue
    }
build-found-duplicates = { $count ->
    [one] { $count } record was counted twice
   *[other] { $count } records were counted twice
}
build-found-missing = { $count ->
    [one] { $count } record never reached the consumer
   *[other] { $count } records never reached the consumer
}

## The board of a story or a lesson

mechanism-name = Inside the parts
mechanism-scale = 1 square = { $number }
mechanism-spoken = { $title }: { $shares }.
mechanism-workers = Workers
mechanism-waiting = { $count } waiting for { $target }
mechanism-working = { $count } working
mechanism-idle = { $count } idle
mechanism-processor = Processor, last second
mechanism-disk = Disk, last second
mechanism-load-busy = { $count }% busy
mechanism-load-idle = { $count }% idle
mechanism-tokens = Tokens
mechanism-tokens-left = { $count } left
mechanism-tokens-used = { $count } used
mechanism-queue = Queue
mechanism-queued = { $count } waiting
mechanism-calls = Calls, last second
mechanism-lookups = Lookups, last second
mechanism-hits = { $count } { $count ->
    [one] hit
   *[other] hits
 }
mechanism-misses = { $count } { $count ->
    [one] miss
   *[other] misses
 }
mechanism-succeeded = { $count } succeeded
mechanism-retries = { $count } { $count ->
    [one] retry
   *[other] retries
 } succeeded
mechanism-timed-out = { $count } timed out
mechanism-rejected = { $count } rejected
mechanism-failed = { $count } failed
mechanism-failed-retries = { $count } { $count ->
    [one] retry
   *[other] retries
 } failed
mechanism-blocked = { $count } stopped by a breaker
mechanism-page-views = Page views, last second
mechanism-orders = Orders, last second
mechanism-fast = { $count } within { $target }
mechanism-slow = { $count } slower
mechanism-queued-now = { $count } still queued
mechanism-multiplied =
    { $count ->
        [one] One failed request caused 1 call
       *[other] One failed request caused { $count } calls
    }
mechanism-first-attempts =
    { $count ->
        [one] { $count } first attempt
       *[other] { $count } first attempts
    }
mechanism-caller-retries =
    { $count ->
        [one] { $count } retry by the caller
       *[other] { $count } retries by the caller
    }
mechanism-upstream-retries = { $count } caused by retries upstream
mechanism-charges = Charges so far
mechanism-charged = { $count } made, none twice
mechanism-charged-other = { $count } { $count ->
    [one] other charge
   *[other] other charges
 }
mechanism-refunded = { $count } refunded
mechanism-charged-twice = { $count } { $count ->
    [one] extra charge
   *[other] extra charges
}
mechanism-unshipped = { $count } never shipped
mechanism-harm = So far
mechanism-breaker = { $count ->
    [0] Breaker to { $target }: closed, so calls go through
   *[other] Breaker to { $target }: open, so calls fail at once (instances: { $count } of { $all })
 }

## Endpoints and regions on the map, and the load

build-rate = rate
build-load-cpu = CPU
build-load-pool = pool
build-card-instances = { $count ->
    [one] { $count } instance
   *[other] { $count } instances
}
build-card-nodes = { $count ->
    [one] { $count } node
   *[other] { $count } nodes
}
build-endpoint-shares = Endpoints of { $part }, with their share of its traffic
build-more-endpoints = { $count } more
build-legend-path = Path of { $endpoint }, with its step numbers
build-legend-others = Used only by other endpoints
build-legend-load = A part’s load is the share of its workers or cores that are busy.
build-go-to-part = Go to a part
build-overview = Show the whole map
build-pill-parallel = In parallel
build-pill-background = Background
build-pill-when = { $when ->
    [read] On a read
    [write] On a write
    [miss] On a miss
    [marked] If marked
   *[error] On an error
}
build-pill-steps = { $count ->
    [one] { $count } step
   *[other] { $count } steps
}
build-pill-endpoints = { $count ->
    [one] { $count } endpoint
   *[other] { $count } endpoints
}
build-pill-healthy = Healthy
build-pill-unhealthy = Unhealthy
build-review = Review
build-load-chip = Load
build-load-one = { $rate } request/s
build-load-rate = { $rate } requests/s
build-load-hint = Requests per second, outside peaks. Changing this restarts the run.
mechanism-connections = Connections
