# The live caption and the service state. Each system's own sentences are in its narration/en.ftl.

## The service state. $time is the time since the last success.

service-serving = Serving
service-degraded = Degraded
service-down = Down
service-idle = Idle
service-waiting = Waiting
service-starting = Starting
service-running = Running
service-stalled = Stalled
service-finished = Finished
service-failed = Failed
service-detail-latency = Requests take about { $median }
service-detail-instant = Requests take less than 1 ms
service-detail-quiet = No request has ended in the last second
service-detail-starting = The first leader is not ready yet
service-detail-never = No request has succeeded yet
service-detail-waiting = Requests are held up
service-detail-failures = { $lost } of { $all } requests failed in the last second
service-detail-failures-in-period = { $lost } of { $all } requests failed in the last { $period }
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
why-client-stranded = { $node } can reach only { $reached }, and its requests fail or go unanswered.
    .rule = A client can use only the servers that it reaches. If its requests need another one, they fail until the network heals, however well the rest of the system works.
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
why-timeout-round-trip = Clients time out after { $timeout }, and a single round trip to the nearest server already takes about { $time }.
    .rule = A request can take several round trips, plus the work on the servers. If the timeout is shorter than that, it fails although every server works.
why-timeout-service = Clients time out after { $timeout }, and a server's service time alone is about { $time }.
    .rule = A request can take several round trips, plus the work on the servers. If the timeout is shorter than that, it fails although every server works.
why-backlog = { $node } has fallen behind: { $count } { $count ->
    [one] job waits
   *[other] jobs wait
 } in its queue.
    .rule = If work arrives faster than a server completes it, its queue grows, and so does the time that each job waits in it.
why-hot-key = { $key } is a hot key: it gets about { $percent }% of the requests, and { $count } jobs wait in the queue of { $node }, which stores it.
    .rule = Sharding spreads keys, not requests. All requests for one key go to the servers that store it, even if the others have capacity to spare.
why-loss = { $percent }% of the messages on the affected links are lost.
    .rule = The sender of a lost message is not told. It can only notice that no reply comes, and then send again or give up.
why-latency = Each message on the affected links takes { $delay } longer.
    .rule = The delay adds up over all messages that have to follow each other. A timeout cannot tell a late reply from none.
why-fault-no-work = { $node } has not needed any CPU time since it was slowed down.
    .rule = A slowdown multiplies only processing time. It does not affect timers, disks or the network.
why-fault-little-work = Slowing down { $node } hardly matters: it adds only { $delay } to an average job of { $demand }.
    .rule = A slowdown multiplies only processing time, which is still small beside the network's latency. Try a larger factor.
why-fault-slow = { $node } is slow: an average job of { $demand } now takes { $delay } longer.
    .rule = A slowdown multiplies processing time. Each job also delays those that are queued behind it.
why-fault-no-writes = { $node } has written nothing to its disk, so it does not notice the disk fault.
    .rule = A stalled or full disk affects only writes.
why-fault-disk = { $node } keeps running, although it cannot save anything to its disk.
    .rule = A stalled or full disk holds up only the work that has to wait for a write.
why-fault-clock = The wall clock of { $node } is off by { $error }.
    .rule = That affects only the timestamps that it reads. Timers use the monotonic clock, so they fire as before.
why-fault-drift = The clock of { $node } drifts, and is now off by { $error }.
    .rule = Its timers run at the same wrong rate. That matters only if the error exceeds the margin of a timeout or a lease.
why-fault-unused-links = No message has been lost so far, because none has needed a link while it was cut.
    .rule = A node notices a broken link only when a message that it expects does not arrive.
why-fault-no-loss = No message has been lost so far, because few or none have used the lossy links.
    .rule = Each message is lost by chance, so a link with little traffic can go a long time without a loss.
why-fault-one-key = The clients use only one key anyway, so a hot key changes nothing.
    .rule = A hot key shifts requests from the other keys to one. It adds no requests.
why-fault-hot-key = At least { $percent }% of the requests now go to one key.
    .rule = That matters only if requests for the same key conflict, or if only some of the servers handle that key.
why-fault-bandwidth = Each affected link carries at most { $limit } B/s.
    .rule = A message takes longer the larger it is, and waits until the link has sent the earlier ones.
why-fault-duplicates = Any datagram on the affected links can arrive twice.
    .rule = A duplicate does no harm if the receiver recognizes it, or if handling it again changes nothing.
why-fault-reordering = Any datagram on the affected links can be delayed.
    .rule = The order changes only if a later message on the same link overtakes it.
why-planted-bug = This run has the planted bug “{ $bug }”, so the system breaks one of its own rules.
why-switch = { $state ->
    [true] on
   *[false] off
 }

## On a waiting node

why-time-left = waits { $left } more

## The caption

caption-at = At { $time }:
caption-what-happened = What happened
caption-setting = Change “{ $name }”
