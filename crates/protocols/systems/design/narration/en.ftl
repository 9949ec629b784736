## The standing rule

why-design-rule = A request holds a worker in each service that it passes through, also while it waits for a call.
    .rule = A call that is rejected or times out fails the request, unless a retry succeeds or the step is optional.

## Parts that are stopped or unreachable

why-design-refused = Calls from { $caller } to { $target } are refused, so they fail at once.
    .rule = A machine whose process is down refuses connections. No other node is left to take the calls, so retries fail too.
why-design-silent = Calls from { $caller } to { $target } get no answer, and each waits for up to { $timeout }.
    .rule = A caller cannot tell a failed part from a slow one, so it waits for its timeout. In a service, that keeps a worker busy.
why-design-breaker-open = An open circuit breaker makes calls from { $caller } to { $target } fail at once.
    .rule = It lets one call through every { $pause }, and closes when a call succeeds.
why-design-round-robin = { $awaited } { $awaited-count ->
    [one] does not answer, but still gets its share of the calls from { $caller }.
   *[other] do not answer, but still get their share of the calls from { $caller }.
 }
    .rule = Without a load balancer, a caller takes the instances in turn, and no health check removes a failed one.
why-design-next-edge = { $awaited } { $awaited-count ->
    [one] does not answer, so a caller that tries it moves on to the next edge.
   *[other] do not answer, so a caller that tries one of them moves on to the next edge.
 }
    .rule = A caller switches edges only after a call has failed, and tries its first choice again { $pause } later.
why-design-lookups-miss = { $awaited } { $awaited-count ->
    [one] does not answer, so lookups of its keys count as cache misses.
   *[other] do not answer, so lookups of their keys count as cache misses.
 }
    .rule = A request goes on after a failed lookup, so the part behind the cache gets the load that the cache used to absorb.
why-design-keys-unserved = { $awaited } { $awaited-count ->
    [one] does not answer, so step { $step } of { $caller } fails for its keys.
   *[other] do not answer, so step { $step } of { $caller } fails for their keys.
 }
    .rule = Each key belongs to one cache server, and no other takes over. Unlike a lookup, this step has to succeed.
why-design-fallback = Calls from { $caller } to { $awaited } fail, so their retries go to { $fallback }.
    .rule = A step uses its fallback only for retries, so each call first has to fail.
why-design-optional = Calls from { $caller } to { $awaited } fail, but requests go on without them.
    .rule = An optional step cannot fail a request. Unless it runs in the background, the request still waits until it has failed.
why-design-no-consumer = No instance of { $part } is running, so its messages wait in { $queue }.
    .rule = A publisher waits only for the queue, not for the consumer, so the work is delayed without any error.

## Decisions

why-design-breaker-opens =
    .rule = An open breaker fails calls at once, which frees the workers. After each pause, it lets one call through as a test.
why-design-breaker-closes =
    .rule = One successful call closes a circuit breaker.
why-design-region-unhealthy =
    .rule = Each edge checks the regions on its own, and avoids an unhealthy one as long as another is healthy.
why-design-region-healthy =
    .rule = A region can get requests again once it has passed enough health checks in a row.
why-design-autoscaled =
    .rule = The autoscaler compares the average load with its target. A new instance gets requests only after its startup time.

## Risks

why-design-no-key = Step { $step } of { $caller } adds no idempotency key to its calls to { $target }.
    .rule = A timeout does not say whether a call took effect, and without a key the provider takes a repeated call for a new order.
why-design-unknown-key = A payment provider recognizes a repeated order only by an idempotency key that it has stored.
    .rule = It charges again if the call has no key, if it has lost its disk, or if another provider made the first charge.
why-design-no-refund = Step { $step } of { $caller } charges the customer, and no transaction ties that to the shipment.
    .rule = If the request fails or its instance stops after the charge, nothing ships the order or refunds it.
why-design-saga = Step { $step } of { $caller } is part of a saga, which refunds the charge if the request fails.
    .rule = The saga’s progress is only in memory, so a crash abandons it. A refund can also fail, and a shipment can be late.
why-design-consumer-saga = Step { $step } of { $caller } is part of a saga, which refunds the charge if the message cannot be processed.
    .rule = After a crash, the saga continues only once the queue delivers the message again. Retries and a backlog can also delay a shipment or a refund.
why-design-two-phase = Step { $step } of { $caller } charges the customer with two-phase commit.
    .rule = That covers only the steps that take part in it, and each participant commits only when the decision reaches it.
why-design-stale = Entries in { $part } never expire, so an old value stays until it is invalidated or evicted.
    .rule = A write and its invalidation are separate steps. The invalidation can be missing, or a reader can store an old value after it.
why-design-transaction-timeout = The results of { $part } are written in transactions, which time out after { $timeout }.
    .rule = If a transaction times out after its checkpoint has completed, its results are aborted and never computed again.
why-design-dropped-record = A record is acknowledged as soon as its topic has it, before the job has processed it.
    .rule = It goes missing if a topic loses it or its result, or if the job skips it, for example because its window has closed.
why-design-uncommitted = The results of { $part } can be read before a checkpoint has completed.
    .rule = A restart rolls back the job’s state but not its output, so the results since the last checkpoint are written again.
why-design-redelivery = Results reach { $part } at least once, and it does not check for duplicates.
    .rule = After a crash or a rebalance, a consumer resumes at its committed offset, so it repeats whatever it had processed since.
why-design-repeats = Step { $step } of { $caller } calls { $target } { $count } times for one request.
    .rule = Each call adds load, and calls that run one after another add up their round trips.

## Trade-offs

tradeoff-design-breaker =
    .on = Once the breaker has opened, calls fail at once, even those that would have succeeded.
    .lower = Once the breaker has opened, calls fail at once, even those that would have succeeded.
    .off = More calls wait for a part that has failed, and each holds a worker.
    .higher = More calls wait for a part that has failed, and each holds a worker.
tradeoff-design-breaker-pause =
    .lower = A part that is still failing gets more trial calls.
    .higher = Calls keep failing for up to { $value } after the part has recovered.
tradeoff-design-timeout =
    .lower = A call that gets no answer holds a worker for less time, but slow calls now fail too.
    .higher = It takes longer to notice a real failure, and more work waits in the meantime.
tradeoff-design-retries =
    .higher = Retries add load, and can repeat a side effect such as a charge.
    .lower = Some requests fail that a retry would have saved.
tradeoff-design-retry-budget =
    .on = Some requests fail that a retry would have saved.
    .lower = Some requests fail that a retry would have saved.
    .off = Retries add load, and can repeat a side effect such as a charge.
    .higher = Retries add load, and can repeat a side effect such as a charge.
tradeoff-design-max-attempts =
    .on = The consumer also gives up on messages that a retry would have saved, and drops them unless it has a dead-letter queue.
    .lower = The consumer also gives up on messages that a retry would have saved, and drops them unless it has a dead-letter queue.
    .off = A message that can never succeed holds up the consumer for longer.
    .higher = A message that can never succeed holds up the consumer for longer.
tradeoff-design-retry-delay =
    .lower = A message can use up its attempts before a short outage is over.
tradeoff-design-repeat =
    .lower = This assumes that the calls can be batched, and that a batch takes no longer than a single call.
tradeoff-design-workers =
    .higher = More workers need more memory, and send more calls at once to the parts behind them.
    .lower = Fewer requests run at the same time, so a burst has to queue.
tradeoff-design-cpu =
    .higher = More cores cost more, and help only the requests that are waiting for one.
    .off = This assumes that an instance can get as many cores as it needs.
tradeoff-design-cores =
    .higher = More cores cost more, and help only the requests that are waiting for one.
tradeoff-design-nodes =
    .higher = More instances cost more, and send more calls at once to the parts behind them.
    .lower = With fewer instances, each failure takes away more of the capacity.
tradeoff-design-pool-size =
    .off = More queries run at the same time, which helps only if the database has capacity to spare.
    .higher = More queries run at the same time, which helps only if the database has capacity to spare.
    .on = Queries wait for a connection instead of being refused, so they take longer when the pool is full.
    .lower = Queries wait for a connection instead of being refused, so they take longer when the pool is full.
tradeoff-design-pool-lifetime =
    .on = Connections are opened more often, and writes still fail for up to { $value } after a switchover.
    .lower = Connections are opened more often, and writes still fail for up to { $value } after a switchover.
tradeoff-design-pool-write-test =
    .on = The pool tests only connections that have been idle for 500 ms, so a busy one still reaches the former primary.
tradeoff-design-max-connections =
    .off = Each connection uses memory on the server, and more queries compete for its cores.
    .higher = Each connection uses memory on the server, and more queries compete for its cores.
tradeoff-design-rate-limit =
    .higher = A higher limit gives less protection against overload.
    .off = Without a limit, nothing protects the part against overload.
tradeoff-design-capacity =
    .higher = A larger cache needs more memory.
tradeoff-design-leases =
    .on = While one reader holds a key’s lease, the other readers of that key wait.
tradeoff-design-ttl =
    .on = Stale values still occur for up to { $value }, and more lookups miss.
    .lower = Stale values still occur for up to { $value }, and more lookups miss.
tradeoff-design-idempotency-key =
    .on = The provider has to store each key in the same transaction as its charge.
tradeoff-design-compensate =
    .on = The customer is charged and then refunded, and a crash can still prevent the refund.
tradeoff-design-two-phase =
    .on = Every participant has to support two-phase commit, and holds a lock until it learns the decision.

## Rules for the sentences of the diagnosis, which are in the system's main file

design-saturated =
    .rule = Near full load, calls arrive faster than they finish. They queue up, and then time out or are rejected.
design-saturated-behind =
    .rule = Near full load, calls arrive faster than they finish. They queue up, and then time out or are rejected.
design-saturated-cpu =
    .rule = Near full load, calls arrive faster than they finish. They queue up, and then time out or are rejected.
design-saturated-shedding =
    .rule = Shedding drops the calls that have queued for too long, so that the others are answered in time.
design-saturated-cpu-shedding =
    .rule = Shedding drops the calls that have queued for too long, so that the others are answered in time.
design-queueing =
    .rule = Calls that arrive together have to queue, even if there is enough capacity on average.
design-queueing-cpu =
    .rule = Calls that arrive together have to queue, even if there is enough capacity on average.
design-queue-limit =
    .rule = Calls that arrive together have to queue, even if there is enough capacity on average.
design-recovering =
    .rule = The effects of an outage can outlast it, for example because calls have piled up or a leader has to be elected.
design-delayed =
    .rule = A caller waits for each reply up to its timeout, so a delay adds to every request that needs the call.
design-delayed-in-transit =
    .rule = A caller waits for each reply up to its timeout, so a delay adds to every request that needs the call.
design-slow-link =
    .rule = A caller waits for each reply up to its timeout, so a delay adds to every request that needs the call.
design-few-workers =
    .rule = A request keeps its worker while it waits for a call, so slow calls use up the workers.
design-saturated-pool =
    .rule = Each query holds a connection until it ends, and its request keeps a worker while it waits for one.
design-saturated-pool-timeout =
    .rule = Each query holds a connection until it ends, and its request keeps a worker while it waits for one.
design-retry-storm =
    .rule = A call that has timed out still takes up capacity, so retries can keep an overload going after its cause has gone.
design-cache-full =
    .rule = Every miss goes to the part behind the cache, so its load rises as the hit rate falls.
design-cache-misses =
    .rule = Every miss goes to the part behind the cache, so its load rises as the hit rate falls.
design-limit-rate =
    .rule = Each call takes a token from a bucket that refills at a fixed rate. A call that finds it empty is rejected.
design-limit-endpoint-rate =
    .rule = Each call takes a token from a bucket that refills at a fixed rate. A call that finds it empty is rejected.
design-slow =
    .rule = Slower work holds each worker for longer, and the callers’ requests wait with it.
design-slow-part =
    .rule = Slower work holds each worker for longer, and the callers’ requests wait with it.
design-caller-timeout =
    .rule = A caller gives up at its timeout, but the call can still take effect afterward.
design-caller-timeout-tail =
    .rule = A caller gives up at its timeout, but the call can still take effect afterward.
design-unanswered =
    .rule = A caller gives up at its timeout, but the call can still take effect afterward.
design-breaker =
    .rule = A breaker stays open until a trial call succeeds, so calls can fail for a while after the cause has gone.
design-breaker-elsewhere =
    .rule = A breaker stays open until a trial call succeeds, so calls can fail for a while after the cause has gone.
design-consumer-behind =
    .rule = A backlog shrinks only by the capacity that the consumer has left over after the new messages.
design-catching-up =
    .rule = A backlog shrinks only by the capacity that the consumer has left over after the new messages.
