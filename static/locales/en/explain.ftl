# "Show why": the explanation of a violation or a failed request, in the present tense.

## What the replays without faults have shown. $harm is "request" or "violation".

explain-cause-fault = The cause is the fault “{ $name }” at { $times }. In a replay without it, { $harm ->
    [request] the client's requests do not fail at this point.
   *[violation] the violation does not occur.
 }
explain-cause-simultaneous = The cause is the group of “{ $name }” faults at { $times }. In a replay that leaves them all out, { $harm ->
    [request] the client's requests do not fail at this point.
   *[violation] the violation does not occur.
 }
explain-cause-action = The cause is the action at { $times }. In a replay without it, { $harm ->
    [request] the client's requests do not fail at this point.
   *[violation] the violation does not occur.
 }
explain-cause-together = The cause is the combination of the events at { $times }. In a replay that leaves out one of them, { $harm ->
    [request] the client's requests do not fail at this point.
   *[violation] the violation does not occur.
 }
explain-cause-at-once = The cause is the combination of the faults at { $times }. In a replay that leaves out one of them, { $harm ->
    [request] the client's requests do not fail at this point.
   *[violation] the violation does not occur.
 }
explain-cause-others = { $count ->
    [one] The one other fault or action is not needed for it to happen.
   *[other] The { $count } other faults or actions are not needed for it to happen.
 }
explain-cause-luck = For this example, what happens at { $times } matters only by chance: with another random seed, it also occurs without that.
explain-cause-enough = There is no single cause. In a replay, what happens at { $times } is enough to cause this, but so is another combination of the faults.
explain-cause-anyway = No fault is needed for this: { $harm ->
    [request] one of the client's requests also fails at this point
   *[violation] the same kind of violation also occurs
 } in a replay without faults.
explain-cause-no-faults = This happens in the system as it is configured. No fault was injected before it.
explain-cause-unknown = The replays could not single out a cause.
explain-cause-recording = The cause was not checked, because a recording cannot be replayed without its faults.

## Settings. $settings lists one or more of the explain-setting-… phrases.

explain-fix = With { $settings }, the violation does not occur in a replay.
explain-fix-this-run = With { $settings }, the violation does not occur in a replay, although other runs may still have it.
explain-fix-bug = This run has the planted bug “{ $bug }”. In a replay without the bug, the violation does not occur.
explain-fix-gives-up = That setting gives up { $count ->
    [one] this guarantee
   *[other] these guarantees
}: { $guarantees }
explain-fix-violates = The replay violates { $guarantees }, which the original run does not.
explain-fix-none = { $count ->
    [0] None of the system's settings is likely to help here.
   *[other] The replays found no setting that removes half of this harm without causing a worse one. They tried other values for { $settings }.
 }
explain-relief-back = { $which ->
    [only] Bringing { $names } back would help.
    [all] Bringing { $names } back would help.
   *[any] Bringing back one of { $names } would help.
 }
explain-relief-ends = { $which ->
    [only] Ending the fault { $names } would help.
    [all] Ending the faults { $names } would help.
   *[any] Ending one of the faults { $names } would help.
 }
explain-relief-healed = Healing the partition would help.
explain-client-timeout = A client timeout of { $new } instead of { $old } would help.
explain-algorithm = Algorithm
explain-setting-on = “{ $setting }” turned on
explain-setting-off = “{ $setting }” turned off
explain-setting-option = “{ $setting }” set to “{ $value }”
explain-setting-number = “{ $setting }” set to { $value }
explain-allowed = The current settings allow this.
explain-recurs = The run has more violations like this one.
explain-assumes = The system guarantees progress only on the { $count ->
    [one] condition
   *[other] conditions
 } { $assumptions }.
explain-method = Checked with { $count ->
    [one] one replay
   *[other] { $count } replays
 } up to { $time }.

## A request. $what is an operation-… message.

explain-request = { $client }'s request to { $what } fails
explain-request-plain = A request from { $client } fails
explain-request-begins = { $client } tries to { $what }.
explain-silent-crashed = { $node } has received the request, but crashed before it could reply.
explain-silent-paused = { $node } has received the request, but was paused before it could reply.
explain-silent-replies = { $node } has received the request, but its replies do not reach { $client } in time.
explain-silent-handler = The request did arrive at { $node }, but its handler has not sent a reply.
explain-silent-disk = { $node } has received the request, but has not answered it. Its disk is stalled.
explain-silent-queue = { $node } has received the request, but has not answered it. It has { $count } { $count ->
    [one] job
   *[other] jobs
 } waiting in its queue.
explain-silent-alone = { $node } has received the request, but has not answered it. It cannot reach { $peers }.
explain-silent-waiting = { $node } has received the request, but has not answered it.
# The .reply is for a request that ends with a message from $node.
explain-ends-timeout = { $client } times out after { $time }.
    .reply = After { $time }, { $node } tells { $client } that the request has timed out.
explain-ends-refused = The request fails, because the connection is refused or reset.
    .reply = { $node } tells { $client } that a connection was refused or reset.
explain-ends-error = The request fails with an error.
    .reply = { $node } returns an error to { $client }.
explain-ends-unavailable = { $client } gives up, because it finds no server that can handle the request.
    .reply = { $node } tells { $client } that it cannot serve the request.
explain-ends-overload = The request is rejected because of overload.
    .reply = { $node } tells { $client } that the request is rejected because of overload.
explain-ends-client-crash = { $client } crashes while it is waiting for the reply.
explain-attempts = { $client } has made { $attempts } attempts.
explain-in-doubt = { $client } cannot tell whether the request took effect.

## A message from $from to the $count nodes in $to. $what is one of the explain-content-… phrases.

explain-content-request = the request
explain-content-retry = the request again
explain-content-reply = a reply
explain-content-message = the message “{ $kind }”
explain-hop-delivered = { $from } sends { $what } to { $to }.
explain-hop-crashed = { $from } sends { $what } to { $to }, which { $count ->
    [one] has
   *[other] have
 } crashed.
explain-hop-paused = { $from } sends { $what } to { $to }, which { $count ->
    [one] is
   *[other] are
 } paused.
explain-hop-blocked = { $from } sends { $what } to { $to }, but the network between them is cut.
explain-hop-dropped = { $from } sends { $what } to { $to }, but it is dropped on the way.
explain-unreachable = At this time, { $node } cannot reach { $peers }.
explain-hop-late = { $from } sends { $what } to { $to }, but it does not arrive in time.
explain-hop-interrupted = { $from } sends { $what } to { $to }, but a fault stops it while it is on its way.

## A request in a design. $part and $target are the names of parts, and $node belongs to $part.

explain-span-begins = A user sends request { $number }.
explain-span-queued = The request is still in the queue of { $part }, waiting for a free worker.
explain-span-waiting = { $part } is still waiting for an answer from { $target }.
explain-span-overload = { $part } rejects the request, because its queue is full.
explain-span-queued-cpu = The request is still in the queue of { $part }, waiting for a free worker or core.
explain-span-pool-wait = { $part } is still waiting for a free connection to { $target }.
explain-span-pool-timeout = { $part } gives up waiting for a free connection to { $target }.
explain-span-deadline-call = The deadline expires while { $part } is waiting for { $target }.
explain-span-deadline-exceeded = { $part } drops the request, because its deadline has expired.
explain-span-rate-limited = { $part } rejects the request, because it exceeds a rate limit.
explain-span-shed = { $part } sheds the request, because it has waited in the queue for too long.
explain-span-crashed = { $node } stops in the middle of the request, so its remaining steps never run.
explain-span-effect = { $attempt ->
    [1] { $part } carries out the original call.
   *[other] { $part } carries out a retry of the call (attempt { $attempt }).
 }
explain-span-timeout = The call from { $part } to { $target } times out.
explain-span-refused = The connection from { $part } to { $target } is refused or reset.
explain-span-breaker-open = { $part } does not call { $target }, because its circuit breaker is open.
explain-span-locked = The call from { $part } to { $target } fails, because another order holds the lock.
explain-span-too-many-connections = { $target } refuses a new connection from { $part }, because it has none left for services (max_connections).
explain-span-read-only = { $part } writes on a connection to the former primary of { $target }, which is now read-only.
explain-span-error = The call from { $part } to { $target } ends with an error.
explain-span-hit = { $part } gets a cached value from { $target }.
explain-span-stored = { $target } acknowledges the data from { $part }.
explain-span-retries = The call is retried.

## Questions without an answer

explain-no-fault = { $count ->
    [0] This run has no faults.
    [one] This run has only one fault, and its number is 1.
   *[other] The faults of this run are numbered from 1 to { $count }.
 }
explain-holds = There is nothing to explain: no violation of “{ $name }” was found in this run.
explain-undecided = “{ $name }” could not be decided in this run. { $reason }
explain-no-failure = No such request has failed so far.
explain-no-request = { $count ->
    [0] No request fails in this run.
    [one] Only one request fails in this run, and its number is 1.
   *[other] The failed requests of this run are numbered from 1 to { $count }.
 }

## The drawer

explain-title = Why did this happen?
explain-heading-cause = Cause
explain-finding-cause = Replaying the run to find the cause…
explain-finding-fix = Trying other settings…
explain-aborted = The explanation stopped unexpectedly. Your run is unchanged.
explain-replay = Replay with { $settings }
explain-replay-title = Replay with { $settings }
explain-title-of = Why did this happen in run { $run }?
explain-reopen = Back to the explanation
why-lost-write = This response acknowledges a write that is later lost.
explain-trace = Trace an affected request
explain-failure = Show why this request failed
explain-failure-at = Why did its request fail at { $time }?
