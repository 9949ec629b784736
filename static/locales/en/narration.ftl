# The live caption and the service state. Each system's own sentences are in its narration/en.ftl.

## The service state. $time is the time since the last success.

service-serving = Serving
service-degraded = Degraded
service-down = Down
service-idle = Idle
service-starting = Starting
service-running = Running
service-stalled = Stalled
service-finished = Finished
service-failed = Failed
service-detail-latency = Requests take about { $median }
service-detail-instant = Requests take less than 1 ms
service-detail-quiet = No request has ended in the last second
service-detail-starting = The first leader is not ready yet
service-detail-silent = No request has succeeded for { $time }
service-detail-never = No request has succeeded yet
service-detail-failures = { $lost } of { $all } failed in the last second
service-detail-failures-in-period = { $lost } of { $all } failed in the last { $period }
service-detail-overdue = { $count ->
    [one] 1 request is overdue
   *[other] { $count } requests are overdue
 }
service-lost-writes = { $count ->
    [one] 1 acknowledged write is lost
   *[other] { $count } acknowledged writes are lost
 }

## Waits that any system can have

why-client-cut-off = { $node } cannot exchange messages with any running server.
    .rule = A client cannot tell a broken network from a failed server. It waits or retries until its request times out.
why-client-stopped = { $node } { $node-count ->
    [one] is a client, and sends no requests while it is stopped.
   *[other] are clients, and send no requests while they are stopped.
 }
    .rule = A request that was already on its way can still take effect.
why-client-paused = { $node } { $node-count ->
    [one] is a paused client, so it sends no requests and reads no replies.
   *[other] are paused clients, so they send no requests and read no replies.
 }
    .rule = An open request can take effect, but it ends only once its client resumes.
why-clients-wait = Every client is waiting for a reply, for up to its timeout of { $limit }.
    .rule = A client cannot tell a lost request from a slow one. It sends its next request only after a reply or the timeout.
why-backlog = { $node } has fallen behind: { $count } { $count ->
    [one] job waits
   *[other] jobs wait
 } in its queue.
    .rule = If work arrives faster than a server completes it, its queue grows, and every request waits longer.
why-loss = { $percent }% of the messages on the affected links are lost.
    .rule = The sender of a lost message is not told. It can only notice that no reply comes, and then send again or give up.
why-latency = Each message on the affected links takes { $delay } longer.
    .rule = The delay adds up over all messages that have to follow each other. A timeout cannot tell a late reply from none.
why-planted-bug = This run has the planted bug “{ $bug }”, so the system breaks one of its own rules.
why-switch = { $state ->
    [true] on
   *[false] off
 }

## On a waiting node

why-time-left = { $left } left

## The caption

caption-at = At { $time }:
caption-what-happened = What happened
caption-setting = Change “{ $name }”
