## Standing rules

why-rabbitmq-rule-quorum = A quorum queue confirms a message once a majority of its replicas has it on disk.
    .rule = The queue keeps each message until a consumer acknowledges it, and delivers it again if that consumer's connection closes.
why-rabbitmq-rule-classic = A classic queue lives on one broker, which confirms messages without an fsync.
    .rule = The other brokers only forward to it. The queue keeps each message until a consumer acknowledges it.

## Waits

why-rabbitmq-detector = The leader { $awaited } is silent, but the followers' next check is still { $left } away.
    .past = The followers did not notice { $awaited }'s silence before their next check of its heartbeats.
    .badge = checks { $awaited } in { $left }
    .rule = A closed connection is noticed at once, but silence only by a failure detector that runs every { $limit } (poll_interval).
why-rabbitmq-disk-check = { $node }'s disk is full, but it raises no alarm before its next disk check, in { $left }.
    .past = { $node }'s disk was full, but it had not checked its free space yet.
    .rule = A broker that had plenty of space checks its disk only every { $limit }. An alarm then blocks publishers on all brokers.
why-rabbitmq-disk-alarm = Publishers are blocked, because { $node } has raised a disk alarm.
    .rule = One broker's alarm stops every broker that hears of it from reading publishers' connections, even if the others have space.
why-rabbitmq-stale-alarm = { $node } has disk space again, but its alarm blocks publishers for another { $left }.
    .past = { $node } had disk space again, but its alarm kept blocking publishers until its next disk check.
    .badge = checks its disk in { $left }
    .rule = An alarm clears only at a disk check, and during an alarm a broker checks every { $limit }.
why-rabbitmq-memory-alarm = Publishers are blocked, because { $node } has raised a memory alarm.
    .rule = It clears once consumers have acknowledged enough messages. Acknowledgments on a connection that also publishes are blocked too.
why-rabbitmq-host-down = The queue is unavailable, because it exists only on { $host }, which is not serving it.
    .rule = A classic queue has no replicas, so no other broker can take over.
why-rabbitmq-host-full = { $host } cannot store persistent messages, because its disk is full.
    .rule = A classic queue writes each persistent message to disk before it confirms it. In this model, a failed write crashes the whole broker.
why-rabbitmq-host-slow = { $host } is slow, and every message passes through it.
    .rule = A classic queue has no replica that could take over. If it falls behind, flow control slows down the publishers.
why-rabbitmq-host-stalled = { $host } cannot sync to disk, but it keeps confirming messages.
    .rule = A classic queue never waits for an fsync, so a power failure would lose these messages.
why-rabbitmq-forwarder = The queue does not depend on { $node }, because it exists only on { $host }.
    .rule = Other brokers only forward messages, so a fault on one affects only the clients that are connected to it.
why-rabbitmq-forwarder-cut = { $node } cannot reach { $host }, which holds the queue.
    .rule = It cannot confirm messages on its own. After { $timeout } of silence (net_ticktime), it marks { $host } as down and rejects them.
why-rabbitmq-mnesia = { $node } can reach { $host } again, but still treats it as down and rejects messages.
    .rule = With Mnesia, two brokers that have lost contact stay partitioned until one of them restarts.
why-rabbitmq-consumer-silent = The queue has assigned { $count ->
    [one] one message
   *[other] { $count } messages
 } to the consumer { $awaited }, and no acknowledgment gets through.
    .rule = It keeps assigning messages, up to the prefetch limit, until it learns that the consumer or its broker is gone.
why-rabbitmq-consumer-away = { $node } waits before it requeues the messages of the consumer { $awaited }: { $elapsed } of { $limit }.
    .past = { $node } held back the messages that it had delivered to { $awaited } through { $broker }.
    .badge = requeues in { $left }
    .rule = It has lost contact with { $broker }, the broker that delivered them, so it cannot tell whether { $awaited } is still processing them.
why-rabbitmq-reconnect = { $node } has lost its connection, and waits to reconnect: { $elapsed } of { $limit }.
    .past = { $node } had lost its connection, and waited to reconnect.
    .badge = reconnects in { $left }
    .rule = It discards the messages that it had prefetched. The queue delivers them again, because they were never acknowledged.
why-rabbitmq-consumer-gone = { $node } has stopped consuming, but publishers do not wait for consumers.
    .rule = When a connection closes, its unacknowledged messages return to the queue and go to the remaining consumers, if any.
why-rabbitmq-slow-consumer = { $node } is slow, but the queue keeps sending it messages up to its prefetch limit.
    .rule = Consumers get messages in turn. A prefetched message waits for its consumer, even if another one is idle.

## Decisions

why-rabbitmq-full =
    .rule = A broker that holds too many messages stops all publishers, so that consumers can drain the queue.
why-rabbitmq-disk-full =
    .rule = A broker with too little free disk space stops publishers throughout the cluster. Connections that only consume stay open.
why-rabbitmq-room =
    .rule = Once no broker has an alarm, the brokers read from the blocked connections again.
why-rabbitmq-disk-room =
    .rule = A disk check has found enough space. Once no broker has an alarm, the brokers read from the blocked connections again.
why-rabbitmq-pauses =
    .rule = With pause_minority, a broker in the minority stops serving clients, so that only one side of a partition makes changes.
why-rabbitmq-rejoins =
    .rule = A restart ends a Mnesia partition. If the broker holds the classic queue, the restart discards its transient messages.
why-rabbitmq-crashes =
    .rule = A closed connection counts as a failed delivery of all its messages. Only a quorum queue limits how often that can happen.
why-rabbitmq-cancelled =
    .rule = The queue takes messages back if they stay unacknowledged too long, or if their consumer's broker stays unreachable.
why-rabbitmq-reloads =
    .rule = A classic queue has no replica to copy from. Only persistent messages that are still on this disk come back.
why-rabbitmq-write-failed =
    .rule = A classic queue must write a persistent message before it confirms it. In this model, a failed write stops the whole broker.

## Risks

why-rabbitmq-risk-redelivery = RabbitMQ delivers each message at least once.
    .rule = A missing acknowledgment or confirm makes the queue or the publisher send a message again, possibly after newer ones.
why-rabbitmq-risk-dropped = The queue gives up on a message that is rejected or exceeds the delivery limit.
    .rule = Only at-least-once dead-lettering, on a quorum queue, keeps the message until another queue has confirmed it.
why-rabbitmq-risk-disks = A quorum queue assumes that each broker keeps what it has synced to disk.
    .rule = In this model, a broker that has lost its disk rejoins as a voter, so it can help elect a leader that lacks confirmed messages.
why-rabbitmq-risk-no-fsync = A classic queue has only one copy of a message, and confirms it without an fsync.
    .rule = A power failure or a lost disk on that broker therefore loses confirmed messages.
why-rabbitmq-risk-transient = A classic queue keeps transient messages only in memory.
    .rule = Any restart of its broker loses them, even if they were confirmed.

## Trade-offs

tradeoff-rabbitmq-delivery-mode =
    .transient = This gives up durability: messages exist only in one broker's memory, and any restart loses them.
    .persistent = Every message is written to disk, and a power failure can still lose the newest ones.
tradeoff-rabbitmq-kind =
    .quorum = Every confirm waits for an fsync on a majority of the replicas.
    .classic = A classic queue has no replicas, so it is unavailable whenever its broker is.
tradeoff-rabbitmq-letters =
    .at_least_once = Dead letters use space in the original queue until the dead-letter queue confirms them.
tradeoff-rabbitmq-memory =
    .higher = Brokers need more memory, and a backlog that keeps growing only raises the alarm later.
    .off = Without an alarm, a backlog that keeps growing uses up the brokers' memory.
    .lower = Publishers are blocked at a smaller backlog.
tradeoff-rabbitmq-disk-free-limit =
    .lower = A broker has less reserve, so its disk can fill up before the alarm blocks publishers.
    .higher = Publishers are blocked while more disk space is still free.
tradeoff-rabbitmq-answers =
    .own = Each consumer needs a second connection, and its replies still wait during an alarm.
tradeoff-rabbitmq-partitions =
    .khepri = Declaring or changing a queue needs a majority of the brokers.
tradeoff-rabbitmq-away-timeout =
    .lower = A short partition is now enough to have messages processed twice.
    .higher = The messages of an unreachable consumer wait up to { $value } for another one.
tradeoff-rabbitmq-ack-timeout =
    .lower = A message that takes longer than { $value } is processed twice.
    .higher = A stuck consumer keeps its messages for up to { $value }.
tradeoff-rabbitmq-recovery =
    .lower = Consumers try to connect more often while a broker is down.
    .higher = A consumer that loses its connection is idle for { $value }.
tradeoff-rabbitmq-prefetch =
    .on = A fast consumer can run out of messages while its acknowledgments are on their way.
    .lower = A fast consumer can run out of messages while its acknowledgments are on their way.
    .off = More messages can be stuck with a slow or failed consumer.
    .higher = More messages can be stuck with a slow or failed consumer.
