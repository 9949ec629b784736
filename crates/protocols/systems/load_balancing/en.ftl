# Load balancing: one system with several balancing algorithms.

round-robin = Round robin
    .purpose = Takes turns
    .summary = Picks each backend in turn. All get the same share, regardless of their capacity.
least-connections = Least connections
    .purpose = Picks the least busy server
    .summary = Picks the backend with the fewest active requests. This favors fast backends, including one that fails fast.
two-choices = Two choices
    .purpose = Picks the better of two servers
    .summary = Samples two backends and picks the one with fewer active requests. This is almost as good as comparing all of them.
smooth-weighted = Smooth weighted round robin
    .purpose = For servers of different sizes
    .summary = Interleaves the backends evenly, in proportion to their weights. This is NGINX's default.
random = Random
    .purpose = Needs no state
    .summary = Picks a backend uniformly at random. It needs no state, but the queues become uneven.
weighted-random = Weighted random
    .purpose = Random, but by server size
    .summary = Picks a random backend, with a probability proportional to its weight.
least-response-time = Least response time
    .purpose = Prefers fast servers
    .summary = Multiplies each backend's average response time by its number of active requests, and picks the backend with the lowest result.
peak-ewma = Peak EWMA
    .purpose = Avoids a slow server quickly
    .summary = Samples two backends and picks the one whose average latency multiplied by its load is lower. One slow response raises the average immediately.
join-idle-queue = Join-Idle-Queue
    .purpose = Idle servers ask for work
    .summary = Idle backends register with a balancer and get its next requests. If none is idle, the balancer picks one at random.
source-hash = Source hash
    .purpose = Keeps a client on one server
    .summary = Hashes the client's address, so a client always reaches the same backend. One busy client can overload that backend.
bounded-hash = Bounded-load hashing
    .purpose = Spills over from busy servers
    .summary = Consistent hashing with a load limit. If a backend is at its limit, the request goes to the next one on the ring.
maglev = Maglev
    .purpose = Hashing with even shares
    .summary = Hashes each request into a lookup table that is the same on every balancer. Shares are even, and few keys move when backends change.

load-balancing-group-backends = Backends
load-balancing-group-checks = Health checks
load-balancing-group-retries = Timeouts and retries
load-balancing-group-limits = Limits and queues
load-balancing-group-tiers = Tiers
load-balancing-param-service = Service time
    .help = How long a backend takes to process one request.
load-balancing-param-workers = Workers per backend
    .help = How many requests a backend processes concurrently. The rest are queued.
load-balancing-param-queue-limit = Queue limit
    .help = The maximum number of requests queued at a backend. Further requests are rejected. 0 means no limit.
load-balancing-param-weight = Weight
    .help = A backend's relative share of the traffic in weighted algorithms. A scenario file can set it for single nodes.
load-balancing-param-backups = Backup servers
    .help = How many of the backends, counted from the last, stand by until the others cannot take requests.
load-balancing-param-backup = Make every backend a backup
    .help = A backup stands by until the other backends, the primaries, cannot take requests (NGINX and HAProxy backup). Set it on individual nodes.
load-balancing-param-discipline = Queueing discipline
    .help = With FIFO, each worker serves one request at a time, in arrival order. With processor sharing, all requests run at once and share the workers equally.
    .queue = FIFO
    .sharing = Processor sharing
load-balancing-param-warm-up = Warm-up
    .help = How long a newly started backend stays slow while its caches warm up. 0 disables warm-up.
load-balancing-param-cold-factor = Cold start slowdown
    .help = The factor by which requests are slower at the start of the warm-up. The factor falls linearly to 1.
load-balancing-param-shed-wait = Load shedding delay
    .help = If a request has been queued for this long, the backend rejects it instead of processing it. 0 disables load shedding.
load-balancing-param-abandoned = Abandoned requests
    .help = What a server does after the caller gives up: finish the request anyway, stop when a cancellation arrives, or drop it at the propagated deadline.
    .finish = Finish anyway
    .cancel = Cancel
    .deadline = Propagate deadline
load-balancing-param-error-from = Start of errors
    .help = From this time on, the backend returns an error for every request. 0 means never.
load-balancing-param-error-latency = Error latency
    .help = How long a backend takes to return an error.
load-balancing-param-check-interval = Health check interval
    .help = The time from the end of one active health check to the start of the next (HAProxy inter: 2 s). 0 disables active checks.
    .zero = off
load-balancing-param-check-kind = Health check type
    .help = TCP connect (HAProxy's default) passes even if the process is frozen, because the kernel accepts the connection. A shallow HTTP check (option httpchk) needs a reply from the process. A deep check runs like a real request, including the queue and the database.
    .tcp = TCP connect
    .shallow = HTTP, shallow
    .deep = HTTP, deep
load-balancing-param-check-timeout = Health check timeout
    .help = A health check fails if it takes longer than this (HAProxy timeout check).
load-balancing-param-check-fall = Unhealthy threshold
    .help = How many consecutive checks must fail to mark a backend as down (HAProxy fall: 3). If the very first check fails, that is enough.
load-balancing-param-check-rise = Healthy threshold
    .help = How many consecutive checks must pass to mark a backend as up again (HAProxy rise: 2).
load-balancing-param-max-fails = Maximum failures
    .help = A backend becomes unavailable after this many failures within the fail timeout (NGINX max_fails: 1). An error response counts only if the request is retried elsewhere. 0 disables passive checks.
load-balancing-param-fail-timeout = Fail timeout
    .help = The window in which failures are counted, and also how long the backend then stays unavailable (NGINX fail_timeout: 10 s).
load-balancing-param-outlier-errors = Consecutive errors
    .help = Outlier detection ejects a backend after this many consecutive failures (Envoy consecutive_5xx: 5). 0 disables this.
load-balancing-param-outlier-success = Success rate factor
    .help = Ejects a backend if its success rate is below the mean by more than this amount, measured in thousandths of a standard deviation (Envoy success_rate_stdev_factor: 1900). 0 disables this.
    .unit = ‰ of σ
load-balancing-param-outlier-interval = Outlier detection interval
    .help = How often the balancer compares success rates and brings back backends whose ejection has expired (Envoy outlier_detection.interval: 10 s).
load-balancing-param-outlier-ejection = Base ejection time
    .help = How long the first ejection lasts (Envoy base_ejection_time: 30 s). The nth ejection lasts n times as long, up to 300 s.
load-balancing-param-outlier-max-percent = Maximum ejection percentage
    .help = The share of backends that can be ejected at once (Envoy max_ejection_percent: 10). At 10%, no backend is ejected from a cluster of fewer than ten.
    .unit = %
load-balancing-param-panic-threshold = Panic threshold
    .help = If the share of healthy backends falls below this, the balancer ignores health and uses all of them (Envoy healthy_panic_threshold: 50). 0 disables panic mode.
    .unit = %
load-balancing-param-backup-policy = Backup failover
    .help = When backup backends get requests. NGINX uses a backup whenever no primary can take a request, because each one is unavailable, full or already tried. HAProxy waits until all primaries are down, and then uses only the first backup, or all of them with option allbackups.
    .per_request = If no primary can serve
    .first = First, if primaries are down
    .all = All, if primaries are down
load-balancing-param-connect-timeout = Connect timeout
    .help = How long the balancer waits to establish a connection (NGINX proxy_connect_timeout: 60 s). With 0, connections are treated as already open.
load-balancing-param-response-timeout = Response timeout
    .help = How long the balancer waits for a backend's response on each attempt (NGINX proxy_read_timeout: 60 s).
load-balancing-param-request-timeout = Request timeout
    .help = The total time allowed for a request, including retries (Envoy route.timeout: 15 s). 0 means no limit.
load-balancing-param-retries = Retries
    .help = How many times the balancer retries a failed request (Envoy num_retries).
load-balancing-param-retry-on = Retry on
    .help = Which failures are retried (HAProxy retry-on, NGINX proxy_next_upstream). The first option covers failed connections. The second option adds resets and timeouts, and the third also adds error responses.
    .connect = Connection failures
    .timeout = Also timeouts
    .error = Also errors
load-balancing-param-retry-refused = Retry refused connections
    .help = If this is off, a refused connection is never retried. HAProxy calls this failure conn-failure, and NGINX calls it error.
load-balancing-param-retry-connect-timeout = Retry connect timeouts
    .help = If this is off, a connect timeout is never retried. HAProxy calls this failure conn-failure, and NGINX calls it timeout.
load-balancing-param-retry-reset = Retry resets
    .help = If this is off, a request whose connection is reset is never retried. HAProxy calls this failure empty-response, and NGINX calls it error.
load-balancing-param-retry-response-timeout = Retry response timeouts
    .help = If this is off, a response timeout is never retried. HAProxy calls this failure response-timeout, and NGINX calls it timeout.
load-balancing-param-retry-elsewhere = Retry on another backend
    .help = Lets a retry go to another backend (HAProxy option redispatch). If this is off, the retry goes to the same backend, even if that backend is down.
load-balancing-param-retry-pick = Backend for a retry
    .help = NGINX picks an untried backend. Envoy balances a retry like a new request, unless it has a retry_host_predicate. HAProxy avoids the previous backend, but first retries one that a hash or a cookie chose. With source hash, it leaves that backend only if it is down.
    .untried = An untried backend
    .any = Any backend
    .redispatch = As in HAProxy
load-balancing-param-redispatch-every = Redispatch interval
    .help = With HAProxy's way of retrying, a request can leave its hashed or sticky backend on every Nth retry. 0 means only on the last retry.
load-balancing-param-retry-once = Try each backend once
    .help = Stops retrying once every available backend has been tried, as NGINX does. With a single backend there are no retries.
load-balancing-param-retry-backoff = Retry backoff
    .help = The mean delay before the first retry (Envoy: 12.5 ms). It doubles with each retry, up to ten times this value.
load-balancing-param-retry-pause = Reconnect delay
    .help = The delay before retrying a backend that refused the connection (HAProxy: 1 s). It never exceeds the connect timeout.
load-balancing-param-retry-open = Maximum active retries
    .help = How many retries can be in flight at once (Envoy max_retries: 3). If a retry budget is set, this many retries are allowed even when the budget is used up. 0 means no limit.
load-balancing-param-retry-budget = Retry budget
    .help = Limits active retries to this share of the active requests (Envoy budget_percent: 20). 0 disables the budget.
    .unit = %
load-balancing-param-non-idempotent = Non-idempotent requests
    .help = The share of requests, such as POSTs, that are not safe to send twice. In a design, this applies to every write as well.
    .unit = %
load-balancing-param-retry-non-idempotent = Resend non-idempotent requests
    .help = Also retries and hedges a non-idempotent request that a server may have received. NGINX does this only with proxy_next_upstream non_idempotent. HAProxy and Envoy treat all methods alike.
load-balancing-param-hedge = Request hedging
    .help = Sends a copy of a slow request to a second backend. With hedged requests, the first response cancels the other copy. With tied requests, the first copy to start running cancels the other.
    .off = Off
    .hedged = Hedged
    .tied = Tied
load-balancing-param-hedge-after = Hedge delay
    .help = How long the balancer waits for the first attempt before it sends the copy.
load-balancing-param-maxconn = Connections per backend
    .help = The maximum number of active requests from a balancer to one backend (HAProxy maxconn). Further requests queue in the balancer. 0 means no limit.
load-balancing-param-preserve-affinity = Preserve affinity
    .help = If a hash or a sticky session selects a backend that is at its connection limit, the request waits for that backend (HAProxy hash-preserve-affinity). If this is off, it goes to another backend, as in NGINX.
load-balancing-param-queue-max = Maximum pending requests
    .help = How many requests can queue in a balancer (Envoy max_pending_requests). Further requests are rejected. 0 means no limit.
load-balancing-param-queue-timeout = Queue timeout
    .help = How long a request can wait in a balancer's queue (HAProxy timeout queue). 0 means no limit.
load-balancing-param-max-open = Circuit breaker
    .help = The maximum number of active requests in a balancer (Envoy max_requests: 1024). Further requests are rejected immediately. 0 means no limit.
load-balancing-param-slow-start = Slow start
    .help = How long a new or recovered backend takes to ramp up to its full weight in weighted algorithms (HAProxy slowstart). 0 disables slow start.
load-balancing-param-slow-start-least = Slow start minimum weight
    .help = The share of its weight that a backend starts with (Envoy min_weight_percent: 10).
    .unit = %
load-balancing-param-sticky = Sticky sessions
    .help = Keeps each client on its first backend, as a session cookie does, while that backend is available. At its connection limit, Preserve affinity decides whether requests wait for it.
    .off = Off
    .client = By client
load-balancing-param-product = Product
    .help = Explanations use this product's names for settings, and suggest only what it has. A preset sets it. It does not change the run.
    .generic = Generic
    .nginx = NGINX
    .haproxy = HAProxy
    .envoy = Envoy
load-balancing-param-balancers = Balancers
    .help = How many balancers share the traffic. Each sees only its own active requests.
load-balancing-param-view-sync = Load sharing interval
    .help = How often balancers exchange their counts of active requests per backend. 0 means never.
load-balancing-param-routers = Front routers
    .help = Routers that distribute clients across the balancers. With 0, each client connects directly to one balancer.
load-balancing-param-spread = Router hashing
    .help = ECMP takes the client's hash modulo the number of live balancers, so most clients move when one fails. With a Maglev table, only a few clients move.
    .ecmp = ECMP
    .maglev = Maglev
load-balancing-param-front-check = Router health check interval
    .help = How often routers probe the balancers. A balancer that misses two consecutive probes gets no traffic.
load-balancing-param-fan-out = Fan-out
    .help = Splits each request into this many subrequests, which are balanced separately. The response waits for all of them.
load-balancing-param-databases = Shared database
    .help = If this is 1, each request also queries a database that all backends share. The request occupies a worker while it waits.
load-balancing-param-database-service = Query time
    .help = How long the database takes to process one query.
load-balancing-param-database-workers = Database workers
    .help = How many queries the database processes concurrently.
load-balancing-param-ranking = Implementation
    .help = With equal weights, HAProxy and NGINX pick the least loaded backend, and Envoy picks the better of two random ones. With unequal weights, HAProxy prefers idle backends, NGINX divides load by weight, and Envoy scales each weight down by load.
    .haproxy = HAProxy
    .nginx = NGINX
    .envoy = Envoy
load-balancing-param-choices = Choices
    .help = How many distinct backends are sampled for each request.
load-balancing-param-ewma-decay = Decay time
    .help = The time constant of the moving average (Finagle: 10 s). After this time, a sample has lost about two thirds of its weight.
load-balancing-param-hash-on = Hash key
    .help = Whether to hash the requested key or the client's identity.
    .key = Key
    .client = Client
load-balancing-param-points = Virtual nodes
    .help = How many positions a backend has on the hash ring, per unit of weight.
load-balancing-param-load-bound = Balance factor
    .help = Limits a backend's active requests to this percentage of the mean (HAProxy hash-balance-factor). 0 means no limit.
    .unit = %
load-balancing-param-table-size = Table size
    .help = The number of entries in the lookup table, which is a prime number. A larger table gives more even shares and moves fewer keys.
load-balancing-param-broken =
    .help = Plants a bug: the balancer either keeps picking unhealthy backends, or keeps counting timed-out attempts as active.
    .left_out_chosen = Picks unhealthy backends
    .leak = Counts timeouts as active
load-balancing-series-finished = finished
    .name = Requests finished by backends
load-balancing-series-answered = useful
    .name = Requests that succeeded for clients
load-balancing-series-tries = attempts
    .name = Attempts sent to backends
load-balancing-series-requests = requests
    .name = Requests received by balancers
load-balancing-series-imbalance = Peak-to-mean load
    .unit = ×
load-balancing-series-open-requests = active
    .name = Active requests at backends
load-balancing-series-waiting = waiting
    .name = Requests queued in balancers
load-balancing-series-ejected = Ejected backends
load-balancing-lane-ejected = Out of rotation
load-balancing-action-add-node = Add backend
load-balancing-action-decommission = Drain
    .short = Drain
load-balancing-preset-nginx = NGINX 1.31
    .summary = One failure makes a backend unavailable for 10 s. Connection failures and timeouts are retried on the next backend.
load-balancing-preset-haproxy = HAProxy 3.2
    .summary = Checks each backend every 2 s. Only failed connections are retried, and the retry goes to the same backend.
load-balancing-preset-envoy = Envoy 1.39
    .summary = Ejects a backend after five consecutive errors, but never ejects more than 10% of the cluster. There are no retries, and requests time out after 15 s.
load-balancing-promise-answers = Individual requests may fail, but no total outage lasts more than 10 s.
load-balancing-promise-ejects-all = A burst of errors can take every backend out of rotation, and requests fail until one returns.
load-balancing-promise-survives-ejects-all = Taking a failing backend out of rotation can overload the others, until none is left.
load-balancing-promise-survives-small-pool = A failing backend stays in rotation, because ejecting even one would exceed max_ejection_percent.
load-balancing-promise-survives-with-checks = A failing backend is taken out of rotation after a few failures.
load-balancing-promise-survives-without-checks = Without health checks, a failed backend keeps receiving its share of requests.
load-balancing-promise-tried-again = A request that fails at a backend is retried.
load-balancing-promise-tried-once = A request that is in flight when its backend fails is not retried.

chart-work = Work
chart-attempts = Attempts
chart-open = Active requests
value-retries = Retries
value-second-copies = Hedged requests
value-shed = Requests shed
value-tries-per-request = Attempts per request
value-wasted-share = Share of wasted work
role-balancer = Balancer
role-backend = Backend
role-front-router = Front router
role-database = Shared database
lb-choice-turn = picks { $c } because it is next in the rotation
lb-choice-weight = picks { $c } (weight { $w }) by weighted round robin
lb-choice-random = picks { $c } at random (backends available: { $n })
lb-choice-weighted-random = picks { $c } at random, with probability { $share }%
lb-choice-least = picks { $c }, the least loaded backend, with { $q ->
        [one] { $q } active request
       *[other] { $q } active requests
    } (backends available: { $n })
lb-choice-share = compares load and weight, and picks { $c }, which has { $q ->
        [one] { $q } active request
       *[other] { $q } active requests
    } (backends available: { $n })
lb-choice-time = picks { $c } because it has the lowest expected response time, { $t } (backends available: { $n })
lb-choice-two = compares the active requests of { $a } and { $b } ({ $qa } { $cmp } { $qb }), and picks { $c }
lb-choice-few = samples { $n ->
        [one] { $n } backend
       *[other] { $n } backends
    } and picks { $c }, which has { $q ->
        [one] { $q } active request
       *[other] { $q } active requests
    }
lb-choice-ewma = compares the expected latency of { $a } and { $b } ({ $ta } { $cmp } { $tb }), and picks { $c }
lb-choice-idle = picks { $c } from the idle queue
lb-choice-none-idle = picks { $c } at random because the idle queue is empty
lb-choice-source = picks { $c } by hashing the client's address (backends available: { $n })
lb-choice-key = picks { $c } by hashing the requested key (backends available: { $n })
lb-choice-ring = picks { $c }, the next backend on the hash ring
lb-choice-ring-full = skips { $n ->
        [one] { $n } full backend
       *[other] { $n } full backends
    } on the hash ring and picks { $c } (request limit per backend: { $bound })
lb-choice-maglev = picks { $c } from entry { $e } of the lookup table
lb-choice-sticky = sends { $client } to { $c } again because its session is sticky
lb-left-out = { $node } is unavailable for { $span } after { $fails ->
        [one] { $fails } failure
       *[other] { $fails } failures
    }
lb-returned = { $node } is back in rotation
lb-ejected = { $node } is ejected after { $errors ->
    [one] { $errors } failure
   *[other] { $errors } failures in a row
 }
lb-outlier-rate = { $node } is ejected because its success rate of { $rate }% is below { $least }%
lb-back-in = { $node } is no longer ejected
lb-check-down = { $node } is down: it failed { $fall ->
        [one] { $fall } health check
       *[other] { $fall } health checks in a row
    }
lb-check-dead = { $node } is down: it failed its first health check
lb-check-up = { $node } is up again: it passed { $rise ->
        [one] { $rise } health check
       *[other] { $rise } health checks in a row
    }
lb-panic = panic mode: too few backends are healthy, so all backends get requests
lb-none-left = has no backend available
lb-breaker = rejects a request because { $limit ->
        [one] { $limit } request is
       *[other] { $limit } requests are
    } already active
lb-balancer-full = rejects a request because { $limit ->
        [one] { $limit } request is
       *[other] { $limit } requests are
    } already queued
lb-queue-timeout = times out a request in its queue
lb-request-timeout = times out a request after { $span }
lb-no-connection = times out connecting to { $node }
lb-timeout = times out waiting for { $node }
lb-backend-lost = loses its connection to { $node } with { $count ->
        [one] { $count } request
       *[other] { $count } requests
    } in flight
lb-joined = { $node } joins
lb-left = { $node } gets no more requests
lb-backup-serves = switches to the backup { $node }
lb-primary-serves = switches back from its backups to { $node }
lb-drains = { $node } starts draining
lb-draining = draining
lb-fails-fast = { $node } starts returning errors
lb-answers-errors = returning errors
phrase-lb-failing = { $node } is failing
lb-queue-full = { $node } rejects a request because its queue is full (limit: { $limit })
lb-front-changed = { $node } now routes to { $live ->
        [one] { $live } balancer
       *[other] { $live } balancers
    }, which moves { $moved } of the { $all } clients
lb-warning-fan-out = Each request has { $parts } subrequests, but the circuit breaker is set to { $limit }, so every request fails.
lb-open = active requests
lb-waiting = waiting for a backend
lb-open-by-backend = active by backend
lb-share-and-ideal = actual and target share
lb-requests = requests
lb-tries = attempts
lb-retries = retries
lb-retries-forbidden = retries denied
lb-second-copies = hedged requests
lb-given-up = attempts abandoned
lb-failed = failed
lb-shed = rejected
lb-late = late responses
lb-served = served
lb-errors = errors
lb-turned-away = rejected
lb-stopped = aborted
lb-waits-for-database = waiting for the database
lb-forwarded = forwarded
lb-flows-moved = clients moved
lb-flows-by-balancer = clients by balancer
invariant-left-out-unused = exclusion of unhealthy backends
invariant-open-counted = count of active requests
invariant-survives-backend-failure = removal of failing backends
lb-ejection-pending = { $backend } keeps failing and { $node } still sends it requests, but the time that the health checks may take has not passed yet.
breach-lb-failing = { $node } keeps { $backend } in rotation after { $count } requests in a row without a success
breach-lb-failing-limit = { $node } keeps { $backend } in rotation after { $count } requests in a row without a success. Ejecting it would exceed max_ejection_percent, which is { $percent }% of a pool of { $total }
breach-lb-failing-panic = { $node } keeps { $backend } in rotation after { $count } requests in a row without a success. Fewer than { $percent }% of the backends are healthy, so panic mode ignores the health checks
breach-lb-failing-undetected = { $node } keeps { $backend } in rotation after { $count } requests in a row without a success. No health check has marked the backend as down
breach-lb-left-out = { $node } keeps picking { $backend } although a health check has excluded it
breach-lb-open = { $node } counts { $counted ->
        [one] { $counted } active request
       *[other] { $counted } active requests
    } at { $backend }, but the real number is { $under_way }

# The map and the boards.
scene-lb-clients = Clients
scene-lb-front-tier = Front tier
scene-lb-balancers = Load balancers
scene-lb-pool = Backend pool
scene-lb-backends = Backends
    .tray = { $who } has { $what }.
scene-lb-router = Router
scene-lb-balancer = Balancer
scene-lb-backend = Backend
scene-lb-backup = Backup
scene-lb-standby = on standby
scene-lb-database = Database
scene-lb-ejected = ejected
scene-lb-ejected-by = ejected by { $count } of { $total }
scene-lb-unanswered = { $count } unanswered
scene-lb-still-in-rotation = still in rotation
scene-lb-failing = { $count ->
    [0] returns only errors
   *[other] only errors, { $count } per second
}
scene-lb-overloaded = overloaded, { $abandoned } of { $total } abandoned
scene-lb-no-database = no database
scene-lb-out-of-service = not in service
scene-lb-draining = draining
scene-lb-full = queue full, { $count } queued
scene-lb-cold = cold cache, { $count } queued
scene-lb-blocked = waiting for db1, { $count } queued
scene-lb-queued = { $count } queued
    .remark = { "" }
scene-lb-slow-request = slow request, { $time }
scene-lb-serving = serving { $count }
    .remark = { "" }
scene-lb-idle = idle
    .status = Right now, { $who } is idle.
scene-lb-panic = panic mode
scene-lb-no-backend = no backend left
scene-lb-parts = has { $count } of { $total } parts
scene-lb-open = { $count } in flight
scene-lb-moved-to = moved to { $node }
scene-lb-busy-client = { $percent }% of traffic
scene-lb-share-of-requests = { $percent }% of requests
scene-lb-percent = { $percent }%
scene-lb-hedged-copy = hedged copy
scene-lb-original = original
scene-lb-clients-moved = Clients moved
scene-lb-in-rotation = In rotation
scene-lb-hedged-requests = Hedged requests
scene-lb-longest-wait = Oldest open request
scene-lb-queues = Where the requests are
    .amount = { $count ->
        [one] { $count } request
       *[other] { $count } requests
    }
    .lost = failed or abandoned
scene-lb-with-shares = with their share of the traffic
scene-lb-scale =
    { $count ->
        [one] one square is one request
       *[other] one square is { $count } requests
    }
scene-lb-legend-serving = Being served
scene-lb-legend-queued = Queued
scene-lb-legend-failed = Failed or abandoned
scene-lb-legend-unanswered = Not getting through
scene-lb-views = What each balancer believes
scene-lb-views-load = active requests per backend
    .view = { $who } puts the number of active requests on { $place } at { $what }.
scene-lb-views-health = health of each backend
scene-lb-actual = Actual
    .view = The actual value for { $place } is { $what }.
scene-lb-legend-actual = Actual load
    .spoken = { "" }
scene-lb-legend-stale = Count is far too low
scene-lb-legend-failures = Failures counted
scene-lb-legend-ejected = Ejected
scene-lb-routing = Each client's balancer
    .ranges = { $count ->
        [one] { $count } client
       *[other] { $count } clients
    }
scene-lb-scale-clients =
    { $count ->
        [one] one cell is one client
       *[other] one cell is { $count } clients
    }
scene-lb-before = Before
    .keys = Before, { $what } had { $place }.
scene-lb-now = Now
    .keys = Now, { $what } has { $place }.
scene-lb-moved = Moved
    .keys = { $state ->
        [missing] The balancer is the same for { $place }.
       *[other] The balancer has changed for { $place }.
    }
scene-lb-legend-moved = Moved to another balancer
scene-lb-legend-dead-balancer = Its balancer is down
scene-lb-hashed-clients = Which backend each client uses
scene-lb-hashed-by = { $algorithm ->
    [maglev] the client's hash selects an entry of the lookup table
    [bounded_hash] the next one on the ring, unless it is at its load limit
   *[source_hash] the client's hash modulo the number of backends
}
scene-lb-modulo-moves =
    { $count ->
        [one] hash modulo N would have moved 1 client
       *[other] hash modulo N would have moved { $count } clients
    }
scene-lb-client-count = { $count ->
    [one] 1 client
   *[other] { $count } clients
}
scene-lb-stayed-count = { $count } stayed
    .spoken = { "" }
scene-lb-moved-count = { $count } moved
    .spoken = { "" }
scene-lb-legend-stayed = Kept its backend
    .spoken = { "" }
    .version = { $who } serves { $what }.
scene-lb-legend-arrived = Moved
    .version = { $who } has taken over { $label }.
scene-lb-legend-departed = Where it was
    .version = { $who } no longer serves { $label }.
scene-lb-legend-stranded = Its backend is unreachable
    .spoken = { "" }
    .version = { $who } is unreachable, but still gets the requests of { $what }.
scene-lb-retrying =
    { $count ->
        [one] retrying { $count } request
       *[other] retrying { $count } requests
    }
scene-lb-being-retried = Being retried
scene-lb-past-slowdown = a { $length } slowdown of { $nodes } ended { $ago } ago
scene-lb-overdue = Due but not sent
scene-lb-paced = each client waits for its previous response
scene-lb-not-measured = about { $count }, and no client measures this wait
scene-lb-behind-schedule = { $time } behind schedule
