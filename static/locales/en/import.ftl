## Importing traces: the summary

traces-title = Design from traces
traces-users = Users
traces-list = { $first } and { $last }
traces-long-list = { $first } and { $count } others
traces-figure-services = { $count ->
    [one] service
   *[other] services
}
traces-figure-endpoints = { $count ->
    [one] endpoint
   *[other] endpoints
}
traces-figure-requests = { $count ->
    [one] request
   *[other] requests
}
traces-figure-seconds = seconds
traces-figure-minutes = minutes
traces-figure-hours = hours
traces-figure-skipped = { $count ->
    [one] trace skipped
   *[other] traces skipped
}
traces-other-parts = { $count ->
    [0] and no other parts
    [one] and 1 other part
   *[other] and { $count } other parts
}
traces-entries = { $count ->
    [one] 1 receives user requests
   *[other] { $count } receive user requests
}
traces-spans = { $count ->
    [one] from 1 span
   *[other] from { $count } spans
}
traces-period = { $start } to { $end } UTC

## What was skipped

traces-skip-missing-parent = { $count ->
    [one] 1 trace was skipped because a parent span is missing.
   *[other] { $count } traces were skipped because a parent span is missing.
}
    .short = { $count } without a parent span
traces-skip-missing-time = { $count ->
    [one] 1 trace was skipped because its root span has no start or end time.
   *[other] { $count } traces were skipped because their root spans have no start or end time.
}
    .short = { $count } without a start or end time
traces-skip-too-deep = { $count ->
    [one] 1 trace was skipped because its spans form a cycle or are nested too deeply.
   *[other] { $count } traces were skipped because their spans form a cycle or are nested too deeply.
}
    .short = { $count } nested too deeply
traces-skip-no-request = { $count ->
    [one] 1 trace was skipped because it is a database, cache or broker command outside any request.
   *[other] { $count } traces were skipped because they are database, cache or broker commands outside any request.
}
    .short = { $count } without a request
traces-skip-health-check = { $count ->
    [one] 1 trace was skipped because it is a health check, not a user’s request.
   *[other] { $count } traces were skipped because they are health checks, not users’ requests.
}
    .short = { $count } from health checks
traces-skip-scrape = { $count ->
    [one] 1 trace was skipped because it is a scrape of metrics, not a user’s request.
   *[other] { $count } traces were skipped because they are scrapes of metrics, not users’ requests.
}
    .short = { $count } from scrapes of metrics
traces-skip-rare-parts = { $count ->
    [one] 1 rarely used part did not fit into the design.
   *[other] { $count } rarely used parts did not fit into the design.
}

## What was repaired

traces-repair-truncated = { $count ->
    [one] 1 file or line was cut off. Its complete spans were used.
   *[other] { $count } files or lines were cut off. Their complete spans were used.
}
traces-repair-unreadable = { $count ->
    [one] 1 record was ignored because it is not a valid span.
   *[other] { $count } records were ignored because they are not valid spans.
}
traces-repair-duplicate = { $count ->
    [one] 1 duplicate span was ignored.
   *[other] { $count } duplicate spans were ignored.
}
traces-repair-shared-id = { $count ->
    [one] 1 server span shares its ID with a client span, and counts as its child.
   *[other] { $count } server spans share their IDs with client spans, and count as their children.
}
traces-repair-untraced-caller = { $count ->
    [one] 1 span has an untraced caller, and counts as a user request.
   *[other] { $count } spans have untraced callers, and count as user requests.
}
traces-repair-missing-time = { $count ->
    [one] 1 span has no start or end time, so only its children were used.
   *[other] { $count } spans have no start or end time, so only their children were used.
}
traces-repair-clock-skew = { $count ->
    [one] 1 server span shows clock skew, so only its duration was used.
   *[other] { $count } server spans show clock skew, so only their durations were used.
}
traces-repair-follow-up = { $count ->
    [one] 1 server span began after its parent ended, as with a redirect, and counts as a user request.
   *[other] { $count } server spans began after their parents ended, as with redirects, and count as user requests.
}
traces-repair-missing-server-span = { $count ->
    [one] 1 call has no server span, and was assigned to a service by its address.
   *[other] { $count } calls have no server span, and were assigned to services by their addresses.
}
traces-repair-several-roots = { $count ->
    [one] 1 trace has several root spans, and each counts as a user request. A service may have lost its parent span ID.
   *[other] { $count } traces have several root spans, and each root counts as a user request. A service may have lost its parent span IDs.
}
traces-repair-retry = { $count ->
    [one] 1 call repeats a failed call, and counts as a retry.
   *[other] { $count } calls repeat failed calls, and count as retries.
}
traces-repair-cleanup = { $count ->
    [one] 1 commit, rollback or connection reset counts as part of the query before it.
   *[other] { $count } commits, rollbacks or connection resets count as part of the queries before them.
}
traces-repair-partial-trace = { $count ->
    [one] 1 broken trace was used because its endpoint has no complete trace. The time of any lost calls counts as work.
   *[other] { $count } broken traces were used because their endpoints have no complete trace. The time of any lost calls counts as work.
}

## Assumptions

traces-assumed-objectives = The design starts with the objectives { $objectives }. The latency limit is about twice the traced p99. Replace them with your own.
traces-assumed-balancer = HAProxy is a guess and does not appear in the traces. It was added to spread the requests over the instances of { $parts }.
traces-assumed-cpu = The CPU limit of { $parts } is a generous guess, so more workers add capacity until all cores are busy. Enter the real number of cores if the work is CPU-bound.

## Caveats

traces-caveat-under-load = Requests to { $parts } were slower at busy times, so the measured work probably includes queueing. Use traces from a quieter period.
traces-caveat-few-samples = { $count ->
    [one] { $parts } handled fewer than 100 requests, which is too few for a p99.
   *[other] { $parts } each handled fewer than 100 requests, which is too few for a p99.
}
traces-caveat-errors = More than 1% of the requests to { $parts } failed. The design reproduces only timeouts and overload.
traces-caveat-split-cycle = { $count ->
    [one] A design cannot have cycles, so { $parts } is a copy of another part, with its own resources.
   *[other] A design cannot have cycles, so { $parts } are copies of other parts, with their own resources.
}
traces-caveat-split-consumer = { $count ->
    [one] The consumer { $parts } was split from the rest of its service, and has its own workers.
   *[other] The consumers { $parts } were split from the rest of their services, and have their own workers.
}
traces-caveat-untraced-producer = No trace shows the producer of the messages for { $parts }, so users send them directly.
traces-caveat-substitute-product = No model fits { $parts }, so the design uses a similar product.
traces-caveat-merged-endpoints = The rarest endpoints of { $parts } were merged to stay within the limit on endpoints.
traces-caveat-merged-steps = Similar calls from { $parts } were merged to stay within the limit on steps.
traces-caveat-omitted-calls = Some calls from { $parts } did not fit into the design, so their time counts as the caller's own work.
traces-caveat-exclusive-steps = Some steps of { $parts } never ran for the same request, but the design chooses them independently.
traces-caveat-no-look-aside = Some cache commands from { $parts } follow no look-aside pattern, so their misses cause no extra calls in the design.
traces-caveat-guessed-ids = Some words in the paths of { $parts } may be IDs or names, so they were replaced, and paths that differ only in them were merged. Record http.route to keep them.
traces-caveat-calls-in-failed-requests = Some calls from { $parts } occurred only in failed requests, so the design omits them.
traces-caveat-guessed-operations = Some database or cache commands from { $parts } are unknown, so the design guesses that they are reads. Change those steps if they write.
traces-caveat-capped = The instances, rate or repeats of { $parts } were reduced to the limits of a design.

## Questions

traces-ask-sampling = Trace sampling
    .help = The number of real requests for each traced one.
traces-ask-rate = Requests per second
    .help = The rate in the traces, multiplied by the sampling.
traces-ask-nodes = Instances
    .help = Traces show only the instances that identify themselves.
traces-ask-workers = Workers
    .help = Workers are per instance, and guessed to keep the load below 50%.
traces-ask-cpu = CPU cores
    .help = Traces do not distinguish computing from waiting, so the guess is generous: four cores per worker, and at least 64.
traces-ask-cores = Database cores
    .help = Cores are per server, and guessed to keep the load below 50%.
traces-ask-queue-limit = Queue limit
    .help = The requests that can wait on each instance, or 0 for no limit.
traces-ask-pool-size = Connection pool size
    .help = The connections from each instance to each database, or 0 for no limit.
traces-ask-partitions = Partitions
    .help = The guess is enough for the consumers to keep up.
traces-ask-timeout = Timeout
    .help = A timeout applies to calls to that part, and is guessed as at least twice its p99.
traces-ask-retries = Retries
    .help = The retries of a failed call to that part. Traces show them only if calls failed.
traces-ask-ttl = Time to live (TTL)
    .help = The guess reproduces the traced hit rate.
traces-ask-capacity = Cache capacity
    .help = The entries that fit on each server. The guess is that all keys fit.
traces-ask-keys = Keys
    .help = The number of distinct keys that users ask for.
traces-ask-skew = Key skew
    .help = The Zipf exponent of the keys' popularity. At 0, all keys are equally popular.
traces-accepts-count = Enter a whole number from { $min } to { $max }.
traces-accepts-number = Enter a number from { $min } to { $max }.
traces-accepts-duration = Enter a duration from { $min } to { $max }, such as 250ms.

## Measured and simulated latency

traces-match = { $count ->
    [one] 1 of { $all } endpoints matches within { $percent }%
   *[other] { $count } of { $all } endpoints match within { $percent }%
}
traces-match-single = { $count ->
    [one] The endpoint matches within { $percent }%
   *[other] The endpoint differs by more than { $percent }%
}
traces-match-low = The simulated p99 is too low for { $names }.
traces-match-high = The simulated p99 is too high for { $names }.
traces-match-median = The p50 differs for { $names }.
traces-match-no-calls = The simulation completed no call to { $names }.
traces-advice-none = A match at this load does not confirm any guesses, which matter most at higher load.
traces-advice-failures = Requests fail in the simulation, so check the load, the workers and the timeouts.
traces-advice-rate = The simulation runs at a different request rate than the traces show.
traces-advice-sparse = The simulation completed too few calls for a reliable comparison. If only some requests were traced, enter the sampling.
traces-advice-longer = { $count ->
    [one] The measured p99 depends on a single call, so try a longer trace file.
   *[other] No endpoint that differs has more than { $all } traced calls. That is too few for a reliable p99, so try a longer trace file.
}
traces-advice-answers = Check the sampling, the workers and any cache settings.

## Errors

traces-error-too-large = The traces exceed { $count } MB without compression. Export a shorter period.
traces-error-record = A JSON value in the file is too long or too deeply nested to be a span.
traces-error-gzip = The gzip file is corrupt.
traces-error-json = The file is not JSON in UTF-8. Export the traces as JSON rather than Protobuf, unpack any zip or tar archive, and save the file as UTF-8.
traces-error-no-spans = No spans were found. The supported formats are OTLP JSON, Jaeger JSON and Zipkin v2.
traces-error-truncated = The file is cut off before its first complete trace. Export or download it again.
traces-error-invalid = No valid spans were found. Each span must be valid JSON, and needs a trace ID, a span ID and a service name.
traces-error-unusable = No trace contains a complete request.
traces-error-question = The import does not ask for this value.
traces-error-design = These values do not give a valid design: { $reason }
