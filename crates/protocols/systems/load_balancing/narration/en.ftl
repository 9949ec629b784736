why-lb-rule = { $algorithm ->
    [round_robin] The balancer sends requests to the backends in turn, however busy they are.
    [smooth_weighted] The balancer sends requests to the backends in turn, in proportion to their weights.
    [random] The balancer sends each request to a random backend, however busy it is.
    [weighted_random] The balancer picks a random backend for each request, in proportion to the weights.
    [least_connections] The balancer sends each request to the backend with the fewest active requests for its weight.
    [least_request] The balancer favors the backends with fewer active requests.
    [two_choices] The balancer samples a few backends for each request, and picks the least loaded of them.
    [least_response_time] The balancer picks the backend whose average response time, multiplied by its load, is lowest.
    [peak_ewma] The balancer samples two backends, and picks the one with the lower product of latency and load.
    [join_idle_queue] The balancer picks a backend that has reported itself as idle, or else a random one.
    [source_hash] The balancer picks a backend by the hash of the client's address, however busy it is.
    [key_hash] The balancer picks a backend by the hash of the requested key, however busy it is.
    [bounded_hash] The balancer hashes each request onto a ring, and picks the next backend below its load limit.
    [ring] The balancer hashes each request onto a ring, and picks the next backend, however busy it is.
    [maglev] The balancer hashes each request into a lookup table of backends, however busy they are.
    [sticky] The balancer keeps each client on the same backend for as long as that one is in rotation.
   *[other] The balancer picks one of the backends in rotation for each request.
 }
    .rule = { $checks ->
        [active] It checks the health of each backend every { $interval }, to decide which ones stay in rotation.
        [passive] It sends no health checks, so it learns of a failure only when real requests fail.
       *[off] Health checks are off, so a backend stays in rotation even if it fails.
    }
why-lb-no-retries = The balancer sends each request only once.
    .rule = Without retries, a request fails together with its backend, even if other backends could serve it.

## A faulty backend in rotation

# `$case` is the symptom, followed by what the algorithm looks at.
why-lb-in-rotation = { $case ->
    [refuses-load] { $awaited } refuses connections at once, so it always looks least loaded.
    [refuses-time] { $awaited } refuses connections at once, so it looks idle and never slow.
    [refuses-idle] { $awaited } refuses connections, but random picks still include it.
    [refuses-hash] { $awaited } refuses connections, but the hash still maps requests to it.
    [refuses-bounded] { $awaited } refuses connections at once, so it stays below its load limit.
    [refuses-sticky] { $awaited } refuses connections, but its sticky clients stay with it.
    [refuses-blind] { $awaited } refuses connections, but the algorithm keeps picking it.
    [errors-load] { $awaited } returns only errors, and failing fast makes it look less loaded.
    [errors-idle] { $awaited } returns only errors, and then reports as idle again.
    [errors-blind] { $awaited } returns only errors, but the algorithm keeps picking it.
    [silent-load] { $awaited } does not answer, so its requests stay open and it looks busy.
    [silent-idle] { $awaited } does not answer, but random picks still include it.
    [silent-hash] { $awaited } does not answer, but the hash still maps requests to it.
    [silent-bounded] { $awaited } does not answer, and only its load limit diverts requests.
    [silent-sticky] { $awaited } does not answer, but its sticky clients stay with it.
    [silent-blind] { $awaited } does not answer, but the algorithm keeps picking it.
    [slow-load] { $awaited } is slow, so its requests stay open longer and it looks busy.
    [slow-time] { $awaited } is slow, and each slow response makes it a worse choice.
    [slow-idle] { $awaited } is slow, so it reports as idle less often.
    [slow-hash] { $awaited } is slow, but the hash ignores load and still maps requests to it.
    [slow-bounded] { $awaited } is slow, and only its load limit diverts requests.
    [slow-sticky] { $awaited } is slow, but its sticky clients stay with it.
    [slow-blind] { $awaited } is slow, but the algorithm ignores load and keeps picking it.
    [retried] { $awaited } refuses connections, so { $node } retries those requests on another backend.
   *[hedged] { $awaited } does not answer, but { $node } sends a copy of each overdue request to another backend.
 }{ $share ->
    [none] { "" }
   *[other] { " " }It now gets { $share }% of the requests.
 }
    .rule = { $detection ->
        [off] Health checks are off, so nothing will remove it.
        [avoided] Health checks are off, so it stays in rotation. But the balancer avoids a backend that looks busy, so it gets fewer requests.
        [active] The balancer counts its failed health checks in a row, and removes it at { $need }. The count is now { $have }.
        [outlier] Outlier detection counts its failed requests in a row, and ejects it at { $need }. The count is now { $have }.
        [passive] Passive health checks count its failed requests, and remove it for a while when the count reaches { $fails }.
        [timeout] Only failed requests can remove it, and an unanswered request counts as failed only after { $timeout }.
        [canceled] Only failures can remove it, but clients cancel their requests before the timeout of { $timeout } makes them count.
        [capped] Outlier detection may eject at most { $percent }% of the backends, and ejecting this one would exceed that.
        [tcp] The kernel still accepts connections for a paused process, so the TCP health check passes.
        [shallow] The health check does none of a real request's work, so it still passes.
        [panic] Fewer than { $percent }% of the backends are healthy, so the balancer is in panic mode and ignores health checks.
       *[none] No health check has marked it as down, so it stays in rotation.
    }
why-lb-all-failing = { $node } gets no successful response from any backend in its rotation: { $awaited }.
    .rule = A balancer only forwards requests. Health checks and retries help only if it can reach a working backend.

## Backends out of rotation

why-lb-empty-rotation = { $node } has no backend left in rotation, so it rejects every request.
    .rule = A balancer does not use a backend that is draining or marked as unhealthy, even if that backend could answer.
why-lb-down = { $node } sends no new requests to { $awaited }, because health checks have marked it as down.
    .rule = { $need ->
        [one] The balancer keeps checking it, and puts it back in rotation as soon as one check passes.
       *[other] The balancer keeps checking it, and puts it back in rotation once { $need } checks in a row pass.
    }
why-lb-rising = { $awaited } has passed { $have } of the { $need } health checks in a row that it needs to return.
    .rule = Requiring several checks keeps an unstable backend from moving in and out of rotation.
why-lb-unavailable = { $node } leaves { $awaited } out of rotation because it failed: { $elapsed } of { $limit }.
    .past = { $node } left { $awaited } out of rotation for up to { $limit }, because it had failed.
    .rule = Passive checks cannot see a recovery. After the fail timeout, the balancer tests the backend with one real request.
why-lb-ejection = { $node } has ejected { $awaited } as an outlier: { $elapsed } of { $limit }.
    .past = { $node } kept { $awaited } ejected as an outlier.
    .rule = The backend returns at the first sweep after that time, even if it still fails. Repeated ejections last longer.
why-lb-overload = { $awaited-count ->
    [0] The backends can serve about { $capacity } requests per second, but clients send { $demand }.
   *[other] Without { $awaited }, the backends can serve about { $capacity } requests per second, but clients send { $demand }.
 }
    .rule = A balancer adds no capacity. If the backends in rotation have too little, their queues grow until requests fail.
why-lb-backlog = { $node } has a backlog of { $count } requests, which is about { $work } of work.
    .rule = A queue grows while a backend gets more requests than it can serve. Only spare capacity works it off, so it can outlast its cause.
why-lb-short-timeout = A response from { $awaited } takes { $time } on average, and the balancer waits only { $value } for it.
    .rule = An attempt that exceeds the timeout fails even if the backend is healthy. A retry repeats the work under the same limit.
why-lb-retried-in-place = { $node } retries the requests that fail on { $awaited } on the same backend, where they fail again.
    .rule = Unless the balancer may switch backends, every retry goes to the one that was picked first, even if it is down.
why-lb-retried-by-affinity = { $node } picks { $awaited } again when it retries the requests that fail there.
    .rule = A request's hash or session selects the same backend every time, for as long as that backend is in rotation.
why-lb-retried-anywhere = { $node } retries the requests that fail on { $awaited }, but a retry can end up there again.
    .rule = The balancer picks the backend for a retry as it does for a new request, so it does not avoid the one that just failed.
why-lb-not-resent = { $node } does not retry the requests that fail on { $awaited } if they are not idempotent.
    .rule = The backend may already have run such a request, for example a POST. Sending it to another backend could run it twice.
why-lb-affinity = { $node } queues requests for { $awaited }, which is at its connection limit of { $connections }.
    .rule = A request waits for the backend that its hash or its session selects, even if other backends are idle.
why-lb-backups = { $node } has no primary backend in rotation, so it falls back to { $awaited }.
    .rule = { $policy ->
        [first] Only the first healthy backup gets requests, until a primary is back in rotation.
       *[other] The healthy backups share the requests, until a primary is back in rotation.
    }

## Routers, balancers and the database

why-lb-no-entry = Clients cannot reach { $awaited }, and they have no other way to the backends.
    .rule = A balancer protects against a failed backend, but the entry point itself is a single point of failure.
why-lb-entry-missing = Clients still send requests to { $awaited }, although they get no answer.
    .rule = Clients do not check the health of their entry points, so a second one helps only the requests that are sent to it.
why-lb-no-balancer = { $node } gets no answer from any balancer, so it cannot deliver requests.
    .rule = A router only forwards packets to a balancer. It does not know the backends.
why-lb-balancer-unnoticed = { $node } still forwards clients to { $awaited }, although it gets no answer.
    .rule = A router probes each balancer every { $interval }, and drops it after a refused connection or { $probes } missed probes in a row.
why-lb-balancer-bypassed = { $node } gets no answer from { $awaited }, so it uses only the remaining balancers.
    .rule = Every balancer knows all backends, so any of them can serve any client.
why-lb-database-refuses = { $awaited } refuses connections, so every backend answers with errors.
    .rule = All backends share one database, so no choice of backend and no retry can help.
why-lb-database-silent = The workers of { $node } wait for { $awaited }, which does not answer them.
    .rule = A request occupies a worker while it waits for the database, so later requests queue behind it.
why-lb-database-slow = { $awaited } is slow, so requests take longer on every backend.
    .rule = All backends share one database, and a request occupies a worker while it waits for its query.

## Decisions

why-lb-check-down =
    .rule = One failed check may be a glitch, so the balancer removes a backend only when the failures in a row reach { $value }.
why-lb-check-dead =
    .rule = Until a backend has passed a health check, a single failed one is enough to mark it as down.
why-lb-left-out =
    .rule = Passive health checks count real requests that fail, and leave the backend out for the fail timeout.
why-lb-ejected =
    .rule = Outlier detection ejects a backend whose requests keep failing, unless too many backends are ejected already.
why-lb-outlier-rate =
    .rule = Outlier detection compares the backends' success rates, and ejects those far below the mean.
why-lb-check-up =
    .rule = A backend returns to the rotation when its passed health checks in a row reach { $value }.
why-lb-returned =
    .rule = After the fail timeout, one real request tests the backend. If it does not fail, the count of failures is reset.
why-lb-back-in =
    .rule = An ejection ends when its time is up, or as soon as the backend passes an active health check.
why-lb-front-changed =
    .rule = A router hashes each client over the balancers that answer its probes, so clients move when that set changes.
why-lb-joined =
    .rule = In this model, a backend enters the rotation when it registers with the balancer.
why-lb-left =
    .rule = A draining backend finishes the requests that it has, and gets no new ones.
why-lb-backup-serves =
    .rule = Backup servers enter the rotation when no primary backend is left in it.
why-lb-primary-serves =
    .rule = Backup servers leave the rotation as soon as one primary backend is back in it.

## Trade-offs

tradeoff-load-balancing-algorithm =
    .least_connections = A backend that fails fast looks idle, so it attracts requests.
    .peak_ewma = The balancer has to track latencies, and avoids a backend for a while after one slow response.
tradeoff-load-balancing-check-interval =
    .on = Health checks add traffic, and a backend that misses a few is removed even if it still works.
    .lower = There are more health checks, and a shorter glitch is enough to remove a backend.
    .higher = A backend that really fails stays in rotation for longer.
    .off = No health check removes a backend that really is down.
tradeoff-load-balancing-check-kind =
    .deep = Deep health checks cost real work, and under overload they can remove every backend.
    .shallow = Every backend needs an HTTP endpoint for the health check.
tradeoff-load-balancing-check-fall =
    .lower = A shorter glitch is now enough to remove a backend.
    .higher = A backend that really fails stays in rotation for longer.
tradeoff-load-balancing-check-rise =
    .lower = A backend that still fails gets requests again sooner.
    .higher = A backend that has recovered stays out of rotation for longer.
tradeoff-load-balancing-max-fails =
    .on = A few failed requests can now remove a healthy backend, or all of them at once.
    .lower = A shorter glitch is now enough to remove a backend.
    .higher = A backend that really fails stays in rotation for longer.
    .off = Failed requests no longer take a backend out of rotation, even if it is dead.
tradeoff-load-balancing-fail-timeout =
    .lower = A backend that still fails gets requests again sooner.
    .higher = A backend that has recovered stays out of rotation for longer.
tradeoff-load-balancing-outlier-errors =
    .lower = A shorter glitch is now enough to remove a backend.
    .higher = A backend that really fails stays in rotation for longer.
    .off = Failed requests no longer take a backend out of rotation, even if it is dead.
tradeoff-load-balancing-outlier-ejection =
    .lower = A backend that still fails gets requests again sooner.
    .higher = A backend that has recovered stays out of rotation for longer.
tradeoff-load-balancing-outlier-max-percent =
    .higher = A burst of errors can eject more backends, and overload the rest.
    .lower = A failing backend stays in rotation if ejecting it would exceed the limit.
tradeoff-load-balancing-panic-threshold =
    .higher = In panic mode, requests also go to backends that really are down.
    .lower = The few backends that are still healthy get all the load, which can overload them.
tradeoff-load-balancing-connect-timeout =
    .lower = A healthy backend that needs longer than { $value } now counts as failed.
    .higher = A request to a backend that hangs now waits up to { $value }.
    .off = This timeout no longer ends the wait for a backend that hangs.
tradeoff-load-balancing-response-timeout =
    .lower = A healthy backend that needs longer than { $value } now counts as failed.
    .higher = A request to a backend that hangs now waits up to { $value }.
tradeoff-load-balancing-request-timeout =
    .lower = A healthy backend that needs longer than { $value } now counts as failed.
    .higher = A request to a backend that hangs now waits up to { $value }.
    .off = This timeout no longer ends the wait for a backend that hangs.
tradeoff-load-balancing-retries =
    .higher = Retries add load when backends are already failing, and a request may run twice.
    .lower = More requests fail that another backend could have served.
tradeoff-load-balancing-retry-on = Retries add load when backends are already failing, and a request may run twice.
tradeoff-load-balancing-retry-open =
    .higher = Retries add load when backends are already failing, and a request may run twice.
    .off = Retries add load when backends are already failing, and a request may run twice.
    .lower = More requests fail that another backend could have served.
tradeoff-load-balancing-retry-elsewhere =
    .on = A retried request can reach a backend that does not have its session.
tradeoff-load-balancing-retry-non-idempotent =
    .on = A request that is not idempotent, such as a payment, may now run twice.
tradeoff-load-balancing-hedge =
    .hedged = The copies add load, and a request may run twice.
tradeoff-load-balancing-sticky =
    .off = Requests reach backends that do not have their session or their cached data.
tradeoff-load-balancing-preserve-affinity =
    .off = Requests reach backends that do not have their session or their cached data.
tradeoff-load-balancing-maxconn =
    .lower = A shorter burst is now enough for requests to be rejected.
    .higher = Under overload, more requests pile up at the backends.
    .off = Under overload, more requests pile up at the backends.
tradeoff-load-balancing-max-open =
    .lower = A shorter burst is now enough for requests to be rejected.
    .higher = Under overload, more requests pile up at the backends.
    .off = Under overload, more requests pile up at the backends.
tradeoff-load-balancing-queue-limit =
    .lower = A shorter burst is now enough for requests to be rejected.
    .higher = Under overload, more requests pile up at the backends.
    .off = Under overload, more requests pile up at the backends.
    .on = A shorter burst is now enough for requests to be rejected.
tradeoff-load-balancing-abandoned =
    .deadline = Every tier has to pass on the deadline, and work that is almost done is thrown away.
    .cancel = A backend has to be able to stop a request halfway.
tradeoff-load-balancing-workers =
    .higher = More workers need more cores, which cost money even when they are idle.
tradeoff-load-balancing-routers =
    .higher = The router is now the single point of failure.
tradeoff-load-balancing-balancers =
    .higher = It takes more machines, and each balancer sees only its own share of the load.
tradeoff-load-balancing-front-check =
    .lower = A shorter pause of a balancer is now enough to move its clients.
    .higher = A router takes longer to notice a dead balancer.
tradeoff-load-balancing-check-timeout =
    .higher = A backend that hangs stays in rotation for longer.
tradeoff-load-balancing-queue-max =
    .off = More requests wait in the balancer instead of being rejected at once.
    .higher = More requests wait in the balancer instead of being rejected at once.
tradeoff-load-balancing-queue-timeout =
    .off = Requests can wait longer in the balancer before they fail.
    .higher = Requests can wait longer in the balancer before they fail.
