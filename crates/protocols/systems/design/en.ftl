design = Architecture
    .summary = Users, services, caches and external APIs in front of real databases, queues and load balancers, all in one run.
pattern-architecture = Architecture

design-kind-users = Users
design-kind-service = Service
design-kind-cache = Cache
design-kind-cdn = CDN
design-kind-api = External API
design-kind-cluster = Kubernetes
design-kind-balancer = Load balancer
design-kind-global-balancer = Global balancer
design-kind-store = Database
design-kind-queue = Queue

group-design-keys = Keys
group-design-peaks = Peaks
group-design-pool = Connection pool
group-design-protection = Overload protection

design-users-rate = Request rate
    .help = How many new requests users send outside peaks. They keep sending at this rate however slow the answers are.
design-users-traffic = Traffic
    .help = Whether the rate stays constant, has repeated peaks, or has a single peak.
    .steady = Steady
    .bursty = Bursty
    .flash_sale = Flash sale
design-users-write-share = Share of writes
    .help = The fraction of requests that change something, such as placing an order. The others only read.
design-users-timeout = Timeout
    .help = How long a user waits for an answer.
design-users-retries = Retries
    .help = How many times a user tries again after an error or a timeout.
design-users-backoff = Backoff
    .help = The pause before the first retry. It doubles with each further retry.
design-users-propagate-deadline = Propagate the deadline
    .help = Sends the timeout with each request. Services pass the remaining time on, and drop a request whose time is up.
design-users-keys = Keys
    .help = The number of different items that users ask for.
design-users-skew = Key skew
    .help = The Zipf exponent of key popularity. With 0, all keys are equally popular.
design-users-peak-factor = Peak factor
    .help = The rate is multiplied by this factor during a peak.
design-users-peak-at = First peak
    .help = The time at which the first peak begins.
design-users-peak-for = Peak duration
    .help = How long each peak lasts.
design-users-peak-gap = Time between peaks
    .help = For bursty traffic, the time from the end of one peak to the start of the next.

design-service-workers = Workers per instance
    .help = A request holds a worker until its last step has ended, even while it waits for another part.
design-service-queue-limit = Queue limit
    .help = How many requests can wait for a worker at each instance. Further requests are rejected. With 0, there is no limit.
design-service-work = Processing time
    .help = The time that the service itself spends on a request, before the first step. An endpoint can have its own.
design-service-cpu = CPU limit
    .help = The cores of each instance or pod, such as 0.5 or 2. The processing time runs on them, and waiting for other parts does not. With 0, there is no limit.
design-service-error-rate = Error rate
    .help = The fraction of requests that fail after the processing time, before any step. A retry has a new chance.
design-service-pool-size = Connections per instance
    .help = The size of each instance’s connection pool for each database. A query holds a connection until it is answered or times out. With 0, there is no limit.
design-service-pool-timeout = Longest wait for a connection
    .help = An attempt fails if it gets no connection within this time. With 0, there is no limit.
design-service-pool-lifetime = Connection lifetime
    .help = A pool closes a connection at this age. Until then it keeps the connection, even if that server is no longer the primary. With 0, there is no limit, and pools keep connections only to a database with max_connections.
design-service-pool-write-test = Test idle connections with a write
    .help = A pool tests a connection that has been idle for over 500 ms, and replaces it if it is read-only. A busy connection is never tested.
design-service-rate-limit = Rate limit per instance
    .help = The requests per second that each instance’s token bucket admits. Further requests are rejected at once. With 0, there is no limit.
design-service-burst = Burst size
    .help = The capacity of the token bucket, which is how many requests it admits at once after a quiet period.
design-service-rate-limit-by = Rate limits apply to
    .help = Whether all requests share one token bucket, or each client has its own. Each node of the users is one client.
    .instance = All clients together
    .client = Each client
design-service-max-queue-wait = Longest wait in the queue
    .help = A request that has waited this long for a worker or a core is shed with an error. With 0, there is no limit.

design-endpoint-work = Processing time
    .help = The time that the service itself spends on a request to this endpoint, before the first step. The default is the service’s processing time.
design-endpoint-rate-limit = Rate limit per instance
    .help = The requests per second that each instance admits for this endpoint. The service’s own limit also applies. With 0, there is no limit.
design-endpoint-burst = Burst size
    .help = The capacity of the token bucket, which is how many requests it admits at once after a quiet period.

design-global-balancer-routing = Routing
    .help = How an edge chooses among the healthy regions. The nearest region is the one in the edge’s own zone.
    .failover = First healthy region
    .nearest = Nearest healthy region
    .round_robin = Round robin
design-global-balancer-check-interval = Health check interval
    .help = How often each edge checks each region.
design-global-balancer-check-timeout = Health check timeout
    .help = A check fails if the region has not answered within this time.
design-global-balancer-unhealthy-threshold = Unhealthy threshold
    .help = A region stops getting requests after this many failed checks in a row.
design-global-balancer-healthy-threshold = Healthy threshold
    .help = A region gets requests again after this many successful checks in a row.
design-global-balancer-timeout = Request timeout
    .help = How long an edge waits for a region to answer a request.

design-cache-capacity = Capacity
    .help = The number of keys that each server holds. A full server evicts the least recently used key.
design-cache-ttl = Time to live (TTL)
    .help = An entry expires this long after it was stored. With 0, entries never expire.
design-cache-warm = Start warm
    .help = The cache holds the most popular keys when the run starts. A server that restarts is always empty.
design-cache-prior-lookups = Lookups a second before the run
    .help = Above 0, a warm cache starts with only the entries that this traffic would have left in it (its steady state).
design-cache-prior-invalidations = Invalidations a second before the run
    .help = They remove entries from that steady state. This has no effect without lookups before the run.
design-cache-leases = Leases
    .help = Only one caller at a time may fill a missing key, and a delete cancels its lease. This prevents thundering herds and stale sets.
design-cache-workers = Threads per server
    .help = The number of requests that a server processes at the same time.
design-cache-work = Processing time
    .help = The time that a server needs for one request.

design-cdn-capacity = Capacity
    .help = The number of fetched objects that each edge holds. A full edge evicts the least recently used object.
design-cdn-ttl = Time to live (TTL)
    .help = A fetched object expires after this long. With 0, objects never expire.
design-cdn-collapse = Request collapsing
    .help = Concurrent misses for the same object share one request to the origin.
design-cdn-preposition = Pre-positioned objects
    .help = This many of the most popular objects are copied to every edge in advance.
design-cdn-timeout = Origin timeout
    .help = How long an edge waits for the origin.
design-cdn-workers = Connections per edge
    .help = The number of requests that an edge handles at the same time.
design-cdn-work = Processing time
    .help = The time that an edge needs for one request.

design-api-effect = Side effect
    .help = What each call does in the real world. Charges and shipments are checked for every order.
    .charge = Charges the customer
    .ship = Ships the order
    .notify = Sends a message
    .none = None
design-api-work = Processing time
    .help = The time that the API needs for one call.
design-store-cores = CPU cores
    .help = The number of queries that each server runs at the same time. Further queries wait for a free core.
design-store-max-connections = Maximum connections
    .help = A server refuses further connections. Idle connections in pools count too. PostgreSQL’s default is 100, and MySQL’s is 151. With 0, there is no limit.
design-store-superuser-reserved-connections = Connections reserved for superusers
    .help = Services cannot use this many of the maximum connections. PostgreSQL’s default is 3. MySQL reserves none, because it admits an administrator beyond its maximum.
design-api-workers = Concurrent calls
    .help = The number of calls that the API processes at the same time.
design-api-queue-limit = Queue limit
    .help = How many calls can wait. Further calls are rejected. With 0, there is no limit.
design-api-decline-share = Share declined
    .help = The fraction of orders that the API declines, however often they are retried.
design-api-rate-limit = Rate limit
    .help = The calls per second that the API’s token bucket admits. Further calls are rejected at once. With 0, there is no limit.
design-api-burst = Burst size
    .help = The capacity of the token bucket, which is how many calls it admits at once after a quiet period.
design-api-ship-within = Shipping deadline
    .help = A paid order counts as never shipped if it is neither shipped nor refunded within this time.

design-step-when = Runs for
    .help = The requests for which this step runs.
    .always = Every request
    .read = Reads
    .write = Writes
    .miss = Cache misses
    .marked = Keys with a marker
    .error = Errors in the previous step
design-step-probability = Probability
    .help = The step runs for only this fraction of requests.
design-step-repeat = Repetitions
    .help = How many times the step runs, each time with a newly drawn key. Repetitions run one after another, or at the same time if the step is in a parallel group.
design-step-repeat-up-to = Most repetitions
    .help = Makes the number of repetitions random, with every number up to this one equally likely. With 0, the number is fixed.
design-step-background = Send without waiting
    .help = The request goes on at once, and does not fail if this step does. A crash loses the step.
design-step-wait-for = Wait for the first
    .help = The group ends once this many of its steps have succeeded, and the others finish in the background. With 0, it waits for all.
design-step-transaction = Transaction
    .help = The group keeps the connection of its first query until its last step has ended. A transaction inside another one needs a second connection.
design-step-query-time = Query time
    .help = How long this query occupies a core of the database. With 0, the database’s own processing time applies.
design-step-propagate-deadline = Propagate the deadline
    .help = Sends the timeout with each call. Services pass the remaining time on, and drop a request whose time is up.
design-step-timeout = Timeout
    .help = How long each attempt may take. A timeout does not cancel the request.
design-step-retries = Retries
    .help = How many times the step is tried again after an error or a timeout.
design-step-backoff = Backoff
    .help = The pause before the first retry. It doubles with each further retry.
design-step-jitter = Jitter
    .help = Shortens each pause by a random amount, so that callers do not all retry at the same moment.
design-step-retry-budget = Retry budget
    .help = The average number of retries allowed per call. For example, 0.1 limits retries to 10% of calls. With 0, there is no limit.
design-step-breaker = Circuit breaker
    .help = After this many consecutive failures, the step fails immediately instead of calling. With 0, there is no circuit breaker.
design-step-breaker-pause = Circuit breaker pause
    .help = An open circuit breaker lets one call through after this long, and closes if that call succeeds.
design-step-idempotency-key = Idempotency key
    .help = Sends the order ID with the call, so that an external API can recognize a retry and does not repeat its side effect.
design-step-compensate = Compensation
    .help = Undoes this step if it or a later step fails. For example, a charge is refunded.
design-step-two-phase = Two-phase commit
    .help = The call only prepares the external API and locks the key. The service commits all prepared calls after its last step, or aborts them all.
design-step-server = Read from server
    .help = The number of the database server that this read goes to, such as 2 for n2. With 0, the database's client chooses.
design-step-shards = Number of shards
    .help = Divides the keys among this many shards, by key modulo this number. Add one step for each shard, each with its own database.
design-step-shard = Shard
    .help = The step runs only for the keys of this shard. With 2 shards, shard 1 has the even keys and shard 2 has the odd keys.
design-step-on-failure = If every attempt fails
    .help = Whether the request fails or goes on to the next step. A failed cache lookup always counts as a miss.
    .fail = Return an error
    .continue = Continue

design-action-purge = Purge
design-action-call = request
design-action-read = read
design-action-write = write
design-action-delete = delete
design-action-publish = publish
design-action-consume = process the message
design-action-get = cache lookup
design-action-set = fill the cache
design-action-undo = compensation
design-action-prepare = prepare
design-action-commit = commit
design-action-abort = abort

design-ending-open = In progress
design-ending-ok = OK
design-ending-hit = Hit
design-ending-miss = Miss
design-ending-effect = Done
design-ending-undone = Undone
design-ending-duplicate = Recognized as a retry
design-ending-timeout = Timed out
design-ending-refused = Connection failed
design-ending-overload = Queue full
design-ending-rate-limited = Rate limited
design-ending-shed = Shed from the queue
design-ending-deadline-exceeded = Deadline exceeded
design-ending-error = Error
design-ending-breaker-open = Circuit breaker open
design-ending-locked = Locked by another order
design-ending-crashed = Crashed
design-ending-too-many-connections = Too many connections
design-ending-read-only = Read-only server

# The diagnosis. The page shows a message about the last second, and a report on the whole run uses its .past.
design-idle = The system is idle because no requests are reaching it.
design-no-bottleneck = Traffic is flowing, and nothing is overloaded or failing.
    .past = There was no bottleneck.
design-healthy = There is no bottleneck. The busiest part is { $part }, at { $load }% load.
    .past = There was no bottleneck. The busiest part was { $part }, at up to { $load }% load.
design-low-load = There is no bottleneck. Every part is below { $load }% load.
    .past = There was no bottleneck. Every part stayed below { $load }% load.
design-nothing-lasting = There was no lasting bottleneck.
design-brief-peak = There was no lasting bottleneck, although { $part } reached { $load }% load.
design-busy-disk = There is no bottleneck. The disk of { $part } is busy { $load }% of the time, but writes are not piling up.
    .past = There was no bottleneck. The disk of { $part } was busy up to { $load }% of the time, but it kept up with the writes.
design-degraded = There is no bottleneck, although { $count } of the { $nodes } { $unit ->
            [instances] instances
           *[other] nodes
        } of { $part } { $count ->
            [one] is
           *[other] are
        } { $kind ->
            [pause] paused
           *[other] down
        }.
design-degraded-cluster = There is no bottleneck, although { $count } of the { $nodes } worker nodes of { $cluster } { $count ->
            [one] is
           *[other] are
        } down.
design-saturated = { $part } is the bottleneck at { $load }% load, with calls arriving at { $rate }/s and { $count } waiting in its queue.
    .past = { $part } was the bottleneck and reached { $load }% load, with calls arriving at up to { $rate }/s{ $count ->
            [0] {""}
           *[other] {" "}and up to { $count } waiting in its queue
        }.
design-saturated-behind = { $part } is the bottleneck at { $load }% load, with calls arriving at { $rate }/s and { $count } waiting in its queue or in { $router }.
    .past = { $part } was the bottleneck and reached { $load }% load, with calls arriving at up to { $rate }/s{ $count ->
            [0] {""}
           *[other] {" "}and up to { $count } waiting in its queue or in { $router }
        }.
design-saturated-cpu = { $part } is the bottleneck: it runs at { $load }% of its CPU limit of { $value } per instance.
    .past = { $part } was the bottleneck: it reached { $load }% of its CPU limit of { $value } per instance.
design-saturated-cpu-shedding = { $part } is the bottleneck: calls queue at its CPU limit of { $value } per instance, and it sheds those that wait longer than its max_queue_wait of { $timeout }.
    .past = { $part } was the bottleneck: calls queued at its CPU limit of { $value } per instance, and it shed those that waited longer than its max_queue_wait of { $timeout }.
design-saturated-shedding = { $part } is the bottleneck: it sheds the calls that wait for a worker longer than its max_queue_wait of { $timeout }.
    .past = { $part } was the bottleneck: it shed the calls that waited for a worker longer than its max_queue_wait of { $timeout }.
design-saturated-pool = { $part } is the bottleneck: its pool_size of { $value } per instance makes queries wait for a connection to { $target }, which is not overloaded.
    .past = { $part } was the bottleneck: its pool_size of { $value } per instance made queries wait for a connection to { $target }, which was not overloaded.
design-saturated-pool-timeout = { $part } is the bottleneck: its pool_size of { $value } per instance makes queries wait for a connection to { $target }, which is not overloaded. Some fail at its pool_timeout of { $timeout }.
    .past = { $part } was the bottleneck: its pool_size of { $value } per instance made queries wait for a connection to { $target }, which was not overloaded. Some failed at its pool_timeout of { $timeout }.
design-pool-deadlock = { $part } is the root cause: a connection pool is deadlocked. Transactions hold its whole pool_size of { $value }, and each waits for another connection to { $target } for a nested transaction.
    .past = { $part } was the root cause: a connection pool was deadlocked. Transactions held its whole pool_size of { $value }, and each waited for another connection to { $target } for a nested transaction.
design-pool-nested = { $part } is the bottleneck: transactions hold at least half of its pool_size of { $value } while their nested transactions wait for another connection to { $target }.
    .past = { $part } was the bottleneck: transactions held at least half of its pool_size of { $value } while their nested transactions waited for another connection to { $target }.
design-pool-held = { $part } is the bottleneck: queries wait for a connection to { $target }, because transactions hold at least half of its pool_size of { $value } while they wait for other steps.
    .past = { $part } was the bottleneck: queries waited for a connection to { $target }, because transactions held at least half of its pool_size of { $value } while they waited for other steps.
design-stale-connections = { $part } is the root cause: its pools are still connected to the former primary of { $target }, which rejects writes. Each connection lasts for the pool_lifetime of { $value }.
    .past = { $part } was the root cause: its pools were still connected to the former primary of { $target }, which rejected writes. Each connection lasted for the pool_lifetime of { $value }.
design-stale-connections-forever = { $part } is the root cause: its pools are still connected to the former primary of { $target }, which rejects writes. Without a pool_lifetime, those connections never expire.
    .past = { $part } was the root cause: its pools were still connected to the former primary of { $target }, which rejected writes. Without a pool_lifetime, those connections never expired.
design-limit-rate = { $part } is the bottleneck: its rate limit is rejecting calls. { $scope ->
            [client] Each instance allows each client
            [all] It allows
           *[instance] Each instance allows
        } { $value }/s (rate_limit), with bursts of up to { $burst } (burst).
    .past = { $part } was the bottleneck: its rate limit rejected calls. { $scope ->
            [client] Each instance allows each client
            [all] It allows
           *[instance] Each instance allows
        } { $value }/s (rate_limit), with bursts of up to { $burst } (burst).
design-limit-endpoint-rate = { $part } is the bottleneck: the rate limit on { $endpoint } is rejecting calls. { $scope ->
            [client] Each instance allows each client
            [all] It allows
           *[instance] Each instance allows
        } { $value }/s (rate_limit), with bursts of up to { $burst } (burst).
    .past = { $part } was the bottleneck: the rate limit on { $endpoint } rejected calls. { $scope ->
            [client] Each instance allows each client
            [all] It allows
           *[instance] Each instance allows
        } { $value }/s (rate_limit), with bursts of up to { $burst } (burst).
design-limit-rates = { $part } is the bottleneck: a rate limit is rejecting calls to { $endpoint }. The rate_limit is { $value }/s for that endpoint and { $shared }/s for all endpoints together.
    .past = { $part } was the bottleneck: a rate limit rejected calls to { $endpoint }. The rate_limit is { $value }/s for that endpoint and { $shared }/s for all endpoints together.
design-deadline = Calls to { $part } exceed their deadline of { $timeout } from { $caller }, although { $part } is not overloaded. Either its work and its steps take too long, or the timeout is too short.
    .past = Calls to { $part } exceeded their deadline of { $timeout } from { $caller }, although { $part } was not overloaded. Either its work and its steps take too long, or the timeout is too short.
design-region-avoided = { $region } has failed its health checks, so { $part } is sending requests to another region.
design-no-healthy-region = { $router } has no healthy region left, so it cannot route around { $cause ->
            [down] the outage of
            [partition] the network partition that affects
           *[other] the problem in
        } { $part }.
    .past = { $router } had no healthy region left, so it could not route around the problem.
design-regions-fail-open = Every region has failed its health checks, so { $part } is routing requests as if all were healthy.
design-queue-limit = { $part } is the bottleneck: it rejects calls when a burst exceeds its workers and its queue_limit of { $value }, although its average load is only { $load }%.
    .past = { $part } was the bottleneck: it rejected calls when a burst exceeded its workers and its queue_limit of { $value }, although its average load in that second was only { $load }%.
design-cache-full = { $part } is the bottleneck: it gets the lookups that miss { $cache }, which is full at its capacity of { $value } and has a hit rate of only { $hits }%.
    .past = { $part } was the bottleneck: it got the lookups that missed { $cache }, which was full at its capacity of { $value } and had a hit rate of only { $hits }% at the peak.
design-retry-storm = { $part } is the bottleneck at { $load }% load: calls are arriving at { $rate }/s, and { $share }% of them are retries.
    .past = { $part } was the bottleneck and reached { $load }% load: calls arrived at { $rate }/s on average, and { $share }% of them were retries.
design-fallback-saturated = { $part } is the bottleneck at { $load }% load: it is the fallback for { $primary }, whose calls are failing.
    .past = { $part } was the bottleneck and reached { $load }% load: it was the fallback for { $primary }, whose calls were failing.
design-queueing = A burst of calls has used up the workers of { $part }, although its average load is only { $load }%.
    .past = A burst of calls used up the workers of { $part }, although its average load in that second was only { $load }%.
design-queueing-cpu = A burst of calls has had to wait for the CPU of { $part }, although its average load is only { $load }%.
    .past = A burst of calls had to wait for the CPU of { $part }, although its average load in that second was only { $load }%.
design-few-workers = { $part } is the bottleneck: it has too few workers. They spend { $share }% of their time waiting for { $target }, which is not overloaded.
    .past = { $part } was the bottleneck: it had too few workers. They spent { $share }% of their time waiting for { $target }, which was not overloaded.
design-node-full = { $part } is the bottleneck: calls are queueing at { $node }, although other nodes have free workers.
    .past = { $part } was the bottleneck: calls queued at { $node }, although other nodes had free workers.
design-pods-full = { $part } is the bottleneck: some of its { $pods } pods are full, so calls wait there while other pods have free workers.
    .past = { $part } was the bottleneck: some of its { $pods } pods were full, so calls waited there while other pods had free workers.
design-cache-misses = { $part } is the bottleneck: it gets the lookups that miss { $cache }, whose hit rate is only { $hits }%.
    .past = { $part } was the bottleneck: it got the lookups that missed { $cache }, whose hit rate was only { $hits }% at the peak.
design-disk-saturated = { $part } is the bottleneck: the disk of { $node } is busy { $load }% of the time, and writes are waiting for it.
    .past = { $part } was the bottleneck: the disk of { $node } was busy { $load }% of the time at the peak, and writes had to wait for it.
design-consumer-behind = { $part } is the bottleneck: it cannot keep up with { $queue }, and its backlog has grown to { $count }.
    .past = { $part } was the bottleneck: it could not keep up with { $queue }, and its backlog grew to { $count }.
design-consumer-uneven = { $part } is the bottleneck: { $node } cannot keep up with its share of { $queue }, although other instances have free workers. The backlog is { $count }.
    .past = { $part } was the bottleneck: { $node } could not keep up with its share of { $queue }, although other instances had free workers. The backlog grew to { $count }.
design-catching-up = { $part } is catching up with { $queue }. Its backlog is down to { $count }.
    .past = { $part } was still working off its backlog in { $queue }.
design-slow = { $part } is the root cause: { $node } takes { $time } for work that should take { $usual }.
    .past = { $part } was the root cause: at the peak, { $node } took { $time } on average for work that should take { $usual }.
design-slow-part =
    { $percentile ->
        [lower] { $part } is the root cause: it takes { $time } for work that should take { $usual }. Its p99 leaves out unfinished and abandoned work.
       *[consistent] { $part } is the root cause: it takes { $time } for work that should take { $usual }.
    }
    .past = { $part } was the root cause: at the peak, it took { $time } on average for work that should take { $usual }.
design-down = { $part } is the root cause: { $count } of its { $nodes } { $unit ->
            [instances] instances
           *[other] nodes
        } { $count ->
            [one] is
           *[other] are
        } { $kind ->
            [pause] paused
           *[other] down
        }.
    .past = { $part } was the root cause: { $count } of its { $nodes } { $unit ->
            [instances] instances
           *[other] nodes
        } { $count ->
            [one] was
           *[other] were
        } { $kind ->
            [pause] paused
           *[other] down
        }.
design-stopped = { $part } is the root cause: all of its { $unit ->
            [instances] instances
           *[other] nodes
        } are { $kind ->
            [pause] paused
           *[other] down
        }.
    .past = { $part } was the root cause: all of its { $unit ->
            [instances] instances
           *[other] nodes
        } were { $kind ->
            [pause] paused
           *[other] down
        }.
design-only-node-down = { $part } is the root cause: it is { $kind ->
            [pause] paused
           *[other] down
        }.
    .past = { $part } was the root cause: it was { $kind ->
            [pause] paused
           *[other] down
        }.
design-cut-off = { $part } is the root cause: a network partition has cut off { $count } of its { $nodes } { $unit ->
            [instances] instances
           *[other] nodes
        } from { $lost ->
            [one] { $peer }
           *[other] { $peers } and { $peer }
        }.
    .past = { $part } was the root cause: a network partition cut off { $count } of its { $nodes } { $unit ->
            [instances] instances
           *[other] nodes
        } from { $lost ->
            [one] { $peer }
           *[other] { $peers } and { $peer }
        }.
design-isolated = { $part } is the root cause: a network partition has cut it off from { $lost ->
            [one] { $peer }
           *[other] { $peers } and { $peer }
        }.
    .past = { $part } was the root cause: a network partition cut it off from { $lost ->
            [one] { $peer }
           *[other] { $peers } and { $peer }
        }.
design-cut-from = The network is the root cause: links between { $peer } and { $part } are cut.
    .past = The network was the root cause: links between { $peer } and { $part } were cut.
design-cut-inside = The network is the root cause: links between the nodes of { $part } are cut.
    .past = The network was the root cause: links between the nodes of { $part } were cut.
design-slow-link = The network is the root cause: messages between { $peer } and { $part } take much longer than usual.
    .past = The network was the root cause: messages between { $peer } and { $part } took much longer than usual.
design-distant = The distance to { $part } is the root cause: calls go to { $node }, which is { $latency } away from { $peer }. The average call to { $part } takes { $time } instead of the earlier { $usual }.
    .past = The distance to { $part } was the root cause: calls went to { $node }, which is { $latency } away from { $peer }. At the peak, the average call to { $part } took { $time } instead of the earlier { $usual }.
design-disk-stalled = { $part } is the root cause: the disk has stalled on { $count } of its nodes.
    .past = { $part } was the root cause: the disk stalled on { $count } of its nodes.
design-disk-full = { $part } is the root cause: the disk is full on { $count } of its nodes.
    .past = { $part } was the root cause: the disk was full on { $count } of its nodes.
design-shut-down = { $part } is the root cause: { $count ->
            [one] { $count } of its nodes has shut down because its disk filled up.
           *[other] { $count } of its nodes have shut down because their disks filled up.
        }
    .past = { $part } was the root cause: { $count ->
            [one] { $count } of its nodes shut down because its disk filled up.
           *[other] { $count } of its nodes shut down because their disks filled up.
        }
design-two-outages = { $part } is the root cause: it has been hit by both { $kind ->
            [crash] a crash
            [pause] a pause
            [partition] a network partition
            [stall] a stalled disk
           *[full] a full disk
        } and { $other ->
            [crash] a crash
            [pause] a pause
            [partition] a network partition
            [stall] a stalled disk
            [delay] a slow network
            [overload] an overload
           *[full] a full disk
        }. It is unclear which of the two does the harm.
    .past = { $part } was the root cause: it was affected by both { $kind ->
            [crash] a crash
            [pause] a pause
            [partition] a network partition
            [stall] a stalled disk
           *[full] a full disk
        } and { $other ->
            [crash] a crash
            [pause] a pause
            [partition] a network partition
            [stall] a stalled disk
            [delay] a slow network
            [overload] an overload
           *[full] a full disk
        }. It is unclear which of the two did the harm.
design-leaderless = { $part } is the root cause: its leader failed, and no replica has taken over.
    .past = { $part } was the root cause: its leader had failed, and no replica had taken over.
design-recovering = { $part } is the root cause: it is still recovering from an outage.
design-session-wait = { $part } is the root cause: after its crash, { $queue } waits for the session timeout (member_session) of { $value } before it reassigns the partitions.
    .past = When an instance of { $part } crashes, { $queue } waits for the session timeout (member_session) of { $value } before it reassigns that instance’s partitions.
design-worker-down = { $count } of the { $nodes } worker nodes of { $cluster } { $count ->
            [one] is
           *[other] are
        } down, which disrupts calls to { $part }.
    .past = { $count } of the { $nodes } worker nodes of { $cluster } { $count ->
            [one] was
           *[other] were
        } down, which disrupted calls to { $part }.
design-no-pods = { $part } is the root cause: it has no running pods.
    .past = { $part } was the root cause: it had no running pods.
design-pods-unreachable = { $errors }% of calls to { $part } are failing because they go to pods that exit or are not ready.
    .past = Calls to { $part } failed because they went to pods that exited or were not ready.
design-pods-rollout = During a rollout, { $errors }% of calls to { $part } are failing because they go to pods that exit or are not ready.
    .past = During a rollout, calls to { $part } failed because they went to pods that exited or were not ready.
design-failing = { $part } is the root cause: { $errors }% of calls to it are failing, even though none of its nodes are down.
    .past = { $part } was the root cause: calls to it failed, even though none of its nodes were down.
design-error-rate = { $part } is the root cause: { $errors }% of calls to it are failing. Its error_rate is { $value }.
    .past = { $part } was the root cause: calls to it failed at its error_rate of { $value }.
design-declining = { $part } is the root cause: { $errors }% of calls to it are failing. It declines some requests because its decline_share is { $value }.
    .past = { $part } was the root cause: it declined some requests because its decline_share is { $value }.
design-declining-retried = { $part } declines some messages (decline_share: { $value }). { $service } tries each of those { $attempts } times, so { $errors }% of the calls in the last second failed.
    .past = { $part } declined some messages (decline_share: { $value }), and { $service } tried each of those { $attempts } times.
design-declined-redelivered = { $part } has declined { $count } { $count ->
        [one] order, which is
       *[other] orders, which are
    } redelivered to { $service } again and again and can never succeed.
    .past = Orders that { $part } had declined were redelivered to { $service } again and again, { $count ->
        [one] one at a time
       *[other] up to { $count } at a time
    }, and could never succeed.
design-compensated-retried = Orders that failed at { $part } have been compensated, so { $target } refuses every new attempt with the same idempotency key.
    .past = Orders that failed at { $part } were compensated, so { $target } refused every new attempt with the same idempotency key.
design-tolerated = { $errors }% of calls to { $part } are failing, but requests succeed without them.
design-breaker = { $part } is the root cause: its calls failed, and an open circuit breaker now rejects them immediately.
    .past = { $part } was the root cause: its calls had failed, so an open circuit breaker rejected them immediately.
design-breaker-elsewhere = { $part } is the root cause: it made calls to { $target } fail, and an open circuit breaker now rejects them immediately.
    .past = { $part } was the root cause: it had made calls to { $target } fail, so an open circuit breaker rejected them immediately.
design-breaker-after-start = An open circuit breaker rejects calls to { $target }. It opened because { $part } was not ready yet when the run began.
    .past = An open circuit breaker rejected calls to { $target }. It had opened because { $part } was not ready yet when the run began.
design-breaker-unclear = An open circuit breaker rejects calls to { $target }. It is unclear why the calls that opened it failed.
    .past = An open circuit breaker rejected calls to { $target }. It is unclear why the calls that opened it had failed.
design-timeouts = Calls to { $part } are timing out, although it is not overloaded. It takes { $time } on average: either that is too slow, or the timeout is too short.
    .past = Calls to { $part } timed out, although it was not overloaded. It took { $time } on average: either that is too slow, or the timeout is too short.
design-caller-timeout = Calls to { $part } are timing out after { $timeout } in { $caller }, although { $part } is not overloaded. It takes { $time } on average: either that is too slow, or the timeout is too short.
    .past = Calls to { $part } timed out after { $timeout } in { $caller }, although { $part } was not overloaded. It took { $time } on average: either that is too slow, or the timeout is too short.
design-caller-timeout-tail = Calls to { $part } are timing out after { $timeout } in { $caller }, although { $part } is not overloaded. It takes { $time } on average, but some replies take longer than the timeout.
    .past = Calls to { $part } timed out after { $timeout } in { $caller }, although { $part } was not overloaded. It took { $time } on average, but some replies took longer than the timeout.
design-unanswered = Calls to { $part } get no answer within the timeout of { $timeout } in { $caller }, although { $part } is neither down nor overloaded.
    .past = Calls to { $part } got no answer within the timeout of { $timeout } in { $caller }, although { $part } was neither down nor overloaded.
design-limit-rejects = { $part } is the bottleneck: it rejects the calls beyond its { $setting } of { $value }, although { $service } is not overloaded.
    .past = { $part } was the bottleneck: it rejected the calls beyond its { $setting } of { $value }, although { $service } was not overloaded.
design-limit-queues = { $part } is the bottleneck: its maxconn of { $value } per instance makes calls wait, although { $service } is not overloaded. Its queue length is { $count }.
    .past = { $part } was the bottleneck: its maxconn of { $value } per instance made calls wait, although { $service } was not overloaded.{ $count ->
            [0] {""}
           *[other] {" "}Its queue length reached { $count }.
        }
design-limit-queues-too-long = { $part } is the bottleneck: its maxconn of { $value } per instance makes calls wait, and they time out after { $timeout } in { $caller }, although { $service } is not overloaded. Its queue length is { $count }.
    .past = { $part } was the bottleneck: its maxconn of { $value } per instance made calls wait, and they timed out after { $timeout } in { $caller }, although { $service } was not overloaded.{ $count ->
            [0] {""}
           *[other] {" "}Its queue length reached { $count }.
        }
design-limit-overflows = { $part } is the bottleneck: its maxconn of { $maxconn } per instance makes calls wait, and they fail at its { $setting } of { $value }, although { $service } is not overloaded.
    .past = { $part } was the bottleneck: its maxconn of { $maxconn } per instance made calls wait, and they failed at its { $setting } of { $value }, although { $service } was not overloaded.
design-limit-expires = { $part } is the root cause: its { $setting } of { $value } expires before { $service } answers, although { $service } is neither down nor overloaded.
    .past = { $part } was the root cause: its { $setting } of { $value } expired before { $service } answered, although { $service } was neither down nor overloaded.
design-limit-ejects = { $part } is the root cause: its { $setting } of { $value } expired, so it has taken every instance of { $service } out of rotation, although they are running.
    .past = { $part } was the root cause: its { $setting } of { $value } expired, so it took every instance of { $service } out of rotation, although they were running.
design-no-backend = { $part } rejects calls because its health checks keep every instance of { $service } out of rotation.
    .past = { $part } rejected calls because its health checks kept every instance of { $service } out of rotation.
design-limit-throttles = { $part } is the bottleneck: it throttles the calls beyond its { $setting } of { $value }, or beyond the fixed capacity of one partition.
    .past = { $part } was the bottleneck: it throttled the calls beyond its { $setting } of { $value }, or beyond the fixed capacity of one partition.
design-limit-connections = { $part } is the bottleneck: it refuses new connections, because its callers’ pools already hold its { $setting } of { $value }{ $reserved ->
        [0] .
       *[other] , apart from { $reserved } reserved for superusers.
    }
    .past = { $part } was the bottleneck: it refused new connections, because its callers’ pools already held its { $setting } of { $value }{ $reserved ->
        [0] .
       *[other] , apart from { $reserved } reserved for superusers.
    }
design-pools-exceed-limit = The pools that connect to { $part } can hold { $count } connections, but its max_connections is { $value }{ $reserved ->
        [0] .
       *[other] , including { $reserved } reserved for superusers.
    } Pools that fill up while idle, as HikariCP’s do by default, would be refused at any load. Lower pool_size, or raise max_connections.
design-connections-all-reserved = { $part } would not start, because superuser_reserved_connections must be less than its max_connections of { $value }. In this run, services get one connection.
design-limit-abandons-writes = { $part } is the root cause: its { $setting } of { $value } expires before writes are replicated.
    .past = { $part } was the root cause: its { $setting } of { $value } expired before writes were replicated.
design-limit-or-outage = Calls to { $part } fail at its { $setting } of { $value }. It is unclear whether that setting is too low or an outage of a follower is to blame.
    .past = Calls to { $part } failed at its { $setting } of { $value }. It is unclear whether that setting was too low or an outage of a follower was to blame.
design-limit-no-leader = { $part } is the root cause: it has no leader, although all of its nodes are running. Check its { $setting } setting, which is { $value }.
    .past = { $part } was the root cause: it had no leader, although all of its nodes were running. Check its { $setting } setting, which is { $value }.
design-limit-blocks = { $part } is the bottleneck: it has reached its { $setting } setting of { $value }, and the resulting alarm blocks publishers.
    .past = { $part } was the bottleneck: it reached its { $setting } setting of { $value }, and the resulting alarm blocked publishers.
design-limit-batches = { $part } is the bottleneck: its { $setting } of { $value } lets { $service } fetch too few messages at a time to keep its workers busy.
    .past = { $part } was the bottleneck: its { $setting } of { $value } let { $service } fetch too few messages at a time to keep its workers busy.
design-limit-redelivers = { $part } is the root cause: its { $setting } of { $value } expires before { $service } has finished its messages, so they are delivered again.
    .past = { $part } was the root cause: its { $setting } of { $value } expired before { $service } had finished its messages, so they were delivered again.
design-delayed = Calls to { $part } take { $bound ->
            [lower] at least { $time }
           *[none] { $time }
        } instead of the usual { $usual }. It is not overloaded, so the delay may be inside it or in the network.
    .past = At the peak, calls to { $part } took { $bound ->
            [lower] at least { $time }
           *[none] { $time }
        } instead of the usual { $usual }. It was not overloaded, so the delay may have been inside it or in the network.
design-delayed-in-transit = The network is the root cause: calls to { $part } spend { $bound ->
            [lower] at least { $time }
           *[none] { $time }
        } in transit instead of the usual { $usual }.
    .past = The network was the root cause: at the peak, calls to { $part } spent { $bound ->
            [lower] at least { $time }
           *[none] { $time }
        } in transit instead of the usual { $usual }.
design-delayed-behind = Calls through { $router } to { $part } spend { $bound ->
            [lower] at least { $time }
           *[none] { $time }
        } in transit instead of the usual { $usual }. It is unclear on which side of { $router } they are delayed.
    .past = At the peak, calls through { $router } to { $part } spent { $bound ->
            [lower] at least { $time }
           *[none] { $time }
        } in transit instead of the usual { $usual }. It is unclear on which side of { $router } they were delayed.
design-backlog = The backlog in { $queue } has grown to { $count }, although { $part } has free workers. The cause is unclear.
    .past = The backlog in { $queue } grew to { $count }, although { $part } had free workers. The cause is unclear.
design-starting = { $part } is not ready yet.
    .past = When the run began, { $part } was not ready yet.
design-timeouts-after-start = Calls to { $target } that began before { $part } was ready are timing out.
    .past = Calls to { $target } that began before { $part } was ready timed out.
design-unclear = Some calls are failing or slow, but the evidence does not point to one part.
    .past = Some calls failed or were slow, but the evidence does not point to one part.
design-job-behind = { $part } is the bottleneck: the job cannot keep up with its input.
    .past = { $part } was the bottleneck: the job could not keep up with its input.
design-job-failed = The job in { $part } has failed and will not restart, so its input is piling up.{ $reason ->
            [refused] {" "}It failed because { $topic } refused its transaction timeout of { $value }, which is above the transaction_max of { $limit }.
            [transaction] {" "}It failed because its transaction timeout of { $value } expired before a checkpoint committed the transaction.
            [checkpoint] {" "}It failed because a checkpoint took longer than its checkpoint_timeout of { $value }.
            [heartbeat] {" "}It failed because its heartbeat_timeout of { $value } expired between two heartbeats.
           *[unknown] {""}
        }
    .past = The job in { $part } failed and did not restart by itself, so its input piled up.{ $reason ->
            [refused] {" "}It failed because { $topic } refused its transaction timeout of { $value }, which is above the transaction_max of { $limit }.
            [transaction] {" "}It failed because its transaction timeout of { $value } expired before a checkpoint committed the transaction.
            [checkpoint] {" "}It failed because a checkpoint took longer than its checkpoint_timeout of { $value }.
            [heartbeat] {" "}It failed because its heartbeat_timeout of { $value } expired between two heartbeats.
           *[unknown] {""}
        }
design-job-restarts = { $part } is the root cause: its job has failed and restarted { $restarts ->
            [one] once
           *[other] { $restarts } times
        }{ $reason ->
            [refused] {" "}because { $topic } refuses its transaction timeout of { $value }, which is above the transaction_max of { $limit }.
            [transaction] {" "}because its transaction timeout of { $value } expires before a checkpoint commits the transaction.
            [checkpoint] {" "}because a checkpoint took longer than its checkpoint_timeout of { $value }.
            [heartbeat] {" "}because its heartbeat_timeout of { $value } expires between two heartbeats.
           *[unknown] , although none of its nodes are down.
        }
    .past = { $part } was the root cause: its job failed and restarted { $restarts ->
            [one] once
           *[other] { $restarts } times
        }{ $reason ->
            [refused] {" "}because { $topic } refused its transaction timeout of { $value }, which is above the transaction_max of { $limit }.
            [transaction] {" "}because its transaction timeout of { $value } expired before a checkpoint committed the transaction.
            [checkpoint] {" "}because a checkpoint took longer than its checkpoint_timeout of { $value }.
            [heartbeat] {" "}because its heartbeat_timeout of { $value } expired between two heartbeats.
           *[unknown] , although none of its nodes were down.
        }
design-job-checkpoints-expire = { $part } is the root cause: its checkpoints take longer than its checkpoint_timeout of { $value }, so its results are not committed.
    .past = { $part } was the root cause: its checkpoints took longer than its checkpoint_timeout of { $value }, so its results were not committed.
design-job-no-checkpoints = { $part } is the root cause: its checkpoint_interval is 0, so its transactional sink never commits its results.
    .past = { $part } was the root cause: its checkpoint_interval is 0, so its transactional sink never committed its results.
design-incident-period = The effects lasted from { $from } s to { $to } s.
design-incident-no-failures = The effects lasted from { $from } s to { $to } s, but no request failed.
design-incident-failures = The effects lasted from { $from } s to { $to } s, and { $count } { $count ->
            [one] request
           *[other] requests
        } failed as a result.
design-incident-ongoing = The effects began at { $from } s and had not ended by { $to } s.
design-incident-ongoing-no-failures = The effects began at { $from } s and had not ended by { $to } s, but no request failed.
design-incident-ongoing-failures = The effects began at { $from } s and had not ended by { $to } s, and { $count } { $count ->
            [one] request
           *[other] requests
        } failed as a result.
design-consequence = That led to { $cause ->
            [overload] an overload of { $part }
            [timeouts] timeouts in { $part }
           *[other] calls being held up at a limit of { $part }
        }.
design-healthy-after-start = There was no bottleneck after that.
design-second-incident = A separate incident was caused by { $cause ->
            [down] an outage of { $part }
            [partition] a network partition that affected { $part }
            [disk] a disk problem in { $part }
            [slow] slow work in { $part }
            [overload] an overload of { $part }
            [errors] errors from { $part }
            [timeouts] timeouts of calls to { $part }
            [delay] delayed calls to { $part }
            [limit] a limit of { $part }
            [restarts] restarts of the job in { $part }
            [checkpoints] missing checkpoints in { $part }
            [startup] the time that { $part } needed to become ready
           *[other] several faults in { $part }
        }.
design-more-incidents =
    { $count ->
        [one] There was { $count } other incident.
       *[other] There were { $count } other incidents.
    }
design-run-failures = In this run, { $count } { $count ->
            [one] request
           *[other] requests
        } failed, or { $share }% of those that finished.
design-run-warm-up = The counts exclude requests that started during the warm-up of { $time }.
design-skipped-reset = { $part } skipped { $count } { $count ->
            [one] message
           *[other] messages
        } in { $queue }, because a consumer without a committed offset starts at the end of its partition (Kafka's default, auto.offset.reset=latest).
design-skipped-remedy = To commit after each poll instead of every 5 s, set the commits parameter of { $queue } to "after".
design-skipped-committed = { $part } skipped { $count } { $count ->
            [one] message
           *[other] messages
        } in { $queue }, because it commits offsets before processing and was interrupted. To prevent this, set the commits parameter of { $queue } to "after".
design-skipped-or-lost = { $part } never processed { $count } { $count ->
            [one] message
           *[other] messages
        } that { $queue } had acknowledged. Either { $queue } lost data in an outage, or a consumer resumed at a later offset.
design-run-latency = Requests spent about { $share }% of their time in calls to { $part }.
design-run-slow-disk = Requests spent about { $share }% of their time in calls to { $part }, whose disk is slow: each sync takes about { $time }.
design-assumes-latency = Each message takes 5 to 15 ms, which is the default for a file. For one data center, set network.latency to 500us, as the Build page does.
design-assumes-manual-failover = { $part } has no automatic failover, which is the default for a file. To have a replica take over, set its failover parameter to timeout, as the Build page does.

design-series-calls = Calls between parts
design-series-retries = Retries
design-series-queued = Requests in queues
design-series-hit-rate = Current cache hit rate
    .unit = %
design-series-charged-twice = Orders charged more than once
design-series-unshipped = Orders paid but not shipped
design-series-stale-reads = Stale cache hits
value-outbox-rows = Events left in the outbox
chart-calls = Calls between parts
chart-findings = End-to-end problems
design-lane-bottleneck = Bottleneck

design-promise-charged-once = No customer is charged twice for one order.
design-promise-paid-shipped = Every paid order is shipped or refunded.
design-promise-fresh-cache = No cache entry without an expiry is still served 5 s after its value was overwritten.
design-promise-acknowledged-kept = No write is lost after the user was told that it succeeded.
invariant-charged-once = one charge per order
invariant-paid-shipped = paid orders are shipped
invariant-fresh-cache = no value is stale forever
breach-design-charged-twice = the customer was charged a second time for request { $request }
breach-design-unshipped = request { $request } was paid { $age } ago, but has been neither shipped nor refunded
breach-design-stale = request { $request } read a cached value that was overwritten { $age } ago and will never expire

role-design-service = Service instance
role-design-cache = Cache server
role-design-cdn = CDN edge
role-design-global-balancer = Global balancer edge
role-design-api = External API
design-region-unhealthy =
    { $count ->
        [one] marks { $region } as unhealthy after a failed health check
       *[other] marks { $region } as unhealthy after { $count } failed health checks
    }
design-region-healthy =
    { $count ->
        [one] marks { $region } as healthy after a successful health check
       *[other] marks { $region } as healthy after { $count } successful health checks
    }
design-purged = purges its cache
design-breaker-opens = opens the circuit breaker of step { $step } after { $count } consecutive failures
design-breaker-closes = closes the circuit breaker of step { $step }, because a call succeeded

# Texts on the map and the board.
scene-design-board = How is each part doing?
    .view = For { $who }, “{ $place }” is { $what }.
scene-design-window = in the last second
scene-design-rate = Calls
scene-design-load = Load
scene-design-p99 = p99
scene-design-errors = Errors
scene-design-percent = { $value }%
scene-design-bottleneck = bottleneck
scene-design-legend-bottleneck = The bottleneck
scene-design-legend-part = Other parts
    .spoken = { "" }
scene-design-goodput = Successes per second
scene-design-charged-twice = Orders overcharged
scene-design-unshipped = Paid but not shipped
scene-design-stale-reads = Stale cache hits

# Stream processing.
design-kind-processor = Stream processor
design-job-overdue =
    { $count ->
        [one] { $consumer } has been waiting more than { $time } for the result of { $count } record.
       *[other] { $consumer } has been waiting more than { $time } for the results of { $count } records.
    }
design-step-text = { $part }, step { $step }: { $text }
design-setting-name = “{ $label }” ({ $id })
design-users-call-nothing = No requests come from { $part }, because the part has no “calls”. Set it to the part that should receive them.
design-part-unconnected = { $part } is not connected to another part, so it gets no requests.
design-part-unreached = Nothing sends requests or messages to { $part }, so it passes none on.
design-balancer-calls-nothing = { $part } calls no service, so it fails every request.
design-no-regions = { $part } has no regions, so it fails every request.
    .past = { $part } had no regions, so it failed every request.
design-step-empty-group = This group has no steps.
design-step-other-method = The step never runs, because the HTTP method in the endpoint’s name decides whether a request is a read or a write.
design-ignored-methods = { $setting } has no effect, because the HTTP method in each endpoint’s name decides whether a request is a write.
design-ignored-fixed-repeats = { $setting } has no effect, because it is not above the number of repetitions (repeat).
design-ignored-no-database = { $setting } has no effect, because no step uses a database.
design-ignored-no-primary = { $setting } has no effect, because no step uses a database that has the setting max_connections.
design-ignored-no-open-connections = { $setting } has no effect, because pools keep connections only with a pool_lifetime or the database’s max_connections.
design-ignored-unlimited-connections = { $setting } has no effect, because none of its steps uses a connection that pool_size or max_connections limits.
design-ignored-own-work = { $setting } has no effect, because every endpoint has its own processing time.
design-cdn-calls-nothing = { $part } has no origin, so it fails every request.
design-step-no-writes = The step never runs, because it is only for writes and the users send none.
design-step-no-reads = The step never runs, because it is only for reads and the users send none.
design-step-no-errors = The step never runs, because a failed step ends the request. Set on_failure to “continue” in an earlier step.
design-step-unused-lookup = The lookup saves no work and never fills the cache, because no later step runs only on a miss. Set when to “miss” in the step that fetches the value.
design-ignored-value = { $setting } has no effect while { $other } is { $value }.
design-ignored-all-off = { $setting } has no effect unless one of these settings is turned on: { $others }.
design-ignored-no-reads = { $setting } has no effect, because no step reads from this part.
design-ignored-no-writes = { $setting } has no effect, because no step writes to this part.
design-ignored-only-reads = { $setting } has no effect, because the users send no writes.
design-ignored-only-writes = { $setting } has no effect, because the users send no reads.
design-ignored-no-consumer = { $setting } has no effect, because no service consumes from this part.
design-ignored-no-publisher = { $setting } has no effect, because no service publishes to this part.
design-ignored-no-transactions = { $setting } has no effect, because no job with a transactional sink writes to this topic.
design-ignored-one-node = { $setting } has no effect, because the part has only one node.
design-ignored-keys = { $setting } has no effect, because the requests reach no part that looks at their keys, such as a cache or a database.
design-ignored-late-peak = { $setting } has no effect, because the run ends before the first peak (peak_at).
design-ignored-consumer-queue = { $setting } has no effect, because a consumer never rejects a message. Its backlog waits in the broker.
design-ignored-no-look-aside = { $setting } has no effect, because no look_aside step uses this cache.
design-ignored-no-origin = { $setting } has no effect, because the CDN has no origin.
design-ignored-no-shipping = { $setting } has no effect, because no external API ships orders.
design-ignored-consume = { $setting } has no effect, because it does not apply to a consume step. To retry failed messages, set max_attempts and retry_delay.
design-ignored-no-effects = { $setting } has no effect, because only an external API with a side effect checks the key, and this step reaches none.
design-ignored-nothing-to-undo = { $setting } has no effect, because a step that only reads has nothing to undo.
design-ignored-lookup-failure = { $setting } has no effect, because a failed cache lookup always counts as a miss.
design-ignored-only-names = { $setting } has no effect, because it only selects the names in explanations. Use a preset for the product's behavior.
design-ignored-same-for-all = { $setting } has no effect, because every node has the same value in a design.
design-ignored-one-backend = { $setting } has no effect, because the service has only one instance.
design-ignored-no-ejection = { $setting } has no effect, because ejecting even one instance would exceed outlier_max_percent.
design-ignored-few-backends = { $setting } has no effect, because success rates are compared only among five or more instances.
design-ignored-algorithm = { $setting } has no effect, because this balancing algorithm does not use it. The algorithm least_connections does.
design-ignored-own-keys = { $setting } has no effect, because the users choose the keys in a design.
design-ignored-no-new-nodes = { $setting } has no effect, because no node can join a part of a design.
design-ignored-no-deletes = { $setting } has no effect, because no step of a design deletes a row.
design-ignored-no-database-probe = { $setting } has no effect, because no probe queries the database.
design-job-no-input = { $job } has no input, so it does nothing. Connect a Kafka part to it.
design-job-transaction-timeout = { $topic } aborts transactions after { $timeout }, but { $job } keeps each one open until its next checkpoint. Shorten the checkpoint interval, or raise transaction.timeout.ms.
design-promise-exactly-once-end-to-end = The consumer of the results receives each acknowledged record exactly once.
invariant-exactly-once-end-to-end = exactly once from end to end
judge-exactly-once-end-to-end = End-to-end exactly-once delivery
breach-design-counted-twice = the consumer received a second result that counts the record of request { $request }
breach-design-redelivered = the consumer went back to its committed offset and processed the result of request { $request } again
breach-design-missing = the record of request { $request } was acknowledged, but the consumer has received later results for its key without it
scene-design-records = Where is each record?
scene-design-record-number = Record number
    .entries = { $count ->
        [one] record { $first }
       *[other] records { $first } to { $last }
    }
scene-design-published = published
scene-design-read = read
scene-design-received = received
scene-design-reread-note = { $count } read again
scene-design-duplicates-note = { $count } received twice
scene-design-missing-note = { $count } missing
scene-design-waiting-note = { $count } waiting
scene-design-legend-once = Handled once
scene-design-legend-reread = Read again after a restart
scene-design-legend-duplicate = Received twice
scene-design-duplicates = Duplicates
scene-design-missing = Never received
    .log = { $who } has missed { $place }.
