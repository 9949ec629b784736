rabbitmq = RabbitMQ
    .purpose = Message queue
    .summary = Brokers replicate a queue with Raft. Consumers acknowledge each message after processing it.
rabbitmq-group-consumers = Consumers
rabbitmq-group-history = Network partitions
rabbitmq-param-kind = Queue type
    .help = A quorum queue has three replicas by default, and in this model one on every broker. A classic queue lives on the first broker, and the others forward messages to it (x-queue-type).
    .quorum = Quorum queue
    .classic = Classic queue
rabbitmq-param-delivery-mode = Delivery mode
    .help = A classic queue keeps transient messages only in memory, so a broker restart loses them. A quorum queue writes every message to disk (delivery_mode).
    .persistent = Persistent
    .transient = Transient
rabbitmq-param-waiting = Initial backlog
    .help = The number of messages that are already in the queue when the run starts.
rabbitmq-param-delivery-limit = Delivery limit
    .help = A quorum queue drops or dead-letters a message once its delivery has failed more than this many times (delivery-limit). With 0, the first failure is final. -1 disables the limit.
rabbitmq-param-letters = Dead-letter strategy
    .help = What happens to a message that is rejected or exceeds the delivery limit. It is dropped, unless a dead letter exchange routes it to another queue. With at-least-once, the original queue keeps the message until the other queue confirms it (dead-letter-strategy).
    .dropped = Drop
    .at_most_once = At most once
    .at_least_once = At least once
rabbitmq-param-ack-timeout = Consumer timeout
    .help = A quorum queue takes back a message that stays unacknowledged for this long, and cancels its consumer (consumer_timeout). The consumer keeps its newer messages.
rabbitmq-param-away-timeout = Consumer disconnected timeout
    .help = If the leader cannot reach a consumer's broker, it waits this long before it requeues that consumer's messages (consumer_disconnected_timeout).
rabbitmq-param-consumers = Consumers
    .help = The number of consumers that compete for the queue's messages. Each connects to one broker.
rabbitmq-param-prefetch = Prefetch count
    .help = The maximum number of unacknowledged messages per consumer (prefetch_count). 0 means no limit for a classic queue, and 2,000 for a quorum queue.
    .zero = not set
rabbitmq-param-processing = Processing time per message
    .help = How long a consumer takes to process one message.
rabbitmq-param-join = Subscription delay
    .help = How long a consumer waits before it first subscribes. Set this on an individual consumer.
rabbitmq-param-recovery = Reconnect delay
    .help = How long a consumer waits before it reconnects after a lost connection or a crash.
rabbitmq-param-answers = Consumer replies
    .help = Whether a consumer publishes a reply to each message, and on which connection. The replies are not consumed.
    .never = None
    .shared = On the same connection
    .own = On a separate connection
rabbitmq-param-poison = Poison message
    .help = A poison message is one that no consumer can process. This sets its position in the queue, and 0 means that there is none.
rabbitmq-param-trouble = Poison message handling
    .help = How a consumer reacts to the poison message: it crashes, requeues the message (basic.nack), or rejects it without requeueing (basic.reject).
    .crashes = Crash
    .requeues = Requeue
    .rejects = Reject
rabbitmq-param-partitions = Partition handling
    .help = How a cluster with a classic queue recovers from a partition. RabbitMQ 4.3 always keeps its metadata in Khepri. The other options need Mnesia, which was available up to 4.2 (cluster_partition_handling).
    .khepri = Khepri: reconnect
    .ignore = Mnesia: ignore
    .pause_minority = Mnesia: pause minority
    .autoheal = Mnesia: autoheal
rabbitmq-param-memory = Memory alarm threshold
    .help = The number of queued messages at which a broker raises a memory alarm, which blocks publishing connections on all brokers. RabbitMQ measures bytes instead. 0 means no limit.
rabbitmq-param-disk = Disk size
    .help = The disk space that a broker has for messages. If the free space falls below the limit, a disk alarm blocks publishing connections on all brokers. 0 means unlimited.
    .unit = MB
rabbitmq-param-disk-free-limit = Free disk space limit
    .help = A broker raises a disk alarm if it has less free space than this (disk_free_limit).
    .unit = MB
rabbitmq-param-message-size = Message size
    .help = The disk space that each message uses.
    .unit = kB
rabbitmq-param-sync = Disk sync time
    .help = How long an fsync takes. A quorum queue waits for the fsync before it confirms a message, and a classic queue does not.
rabbitmq-param-broken =
    .help = Plants a bug for you to find. A leader confirms messages from its own publishers before a majority has them; a follower does not forward acknowledgments to the leader; or a dead letter is deleted before it reaches the dead-letter queue.
    .early_confirm = Confirms too early
    .own_ack = Does not forward acks
    .early_delete = Deletes dead letters early
rabbitmq-series-ready = Ready
    .name = Ready messages
rabbitmq-series-unacknowledged = Unacknowledged
    .name = Unacknowledged messages
rabbitmq-series-dead = Dead letters
    .unit = messages
rabbitmq-series-entered = Published
    .name = Published messages
rabbitmq-series-done = Acknowledged
    .name = Messages acknowledged by consumers
rabbitmq-series-redelivered = Redelivered
    .unit = messages
rabbitmq-series-repeated = Published twice
    .unit = messages
rabbitmq-series-disordered = Delivered out of order
    .unit = messages
rabbitmq-series-dropped = Dropped
    .unit = messages
rabbitmq-series-lost = Transient messages discarded at restart
    .unit = messages
rabbitmq-series-shut = Blocked connections
chart-queue = Queue
chart-messages = Messages
rabbitmq-lane-leaders = Queue leader
rabbitmq-action-restart-broker = Restart the broker
rabbitmq-action-add-capacity = Add memory or disk
rabbitmq-promise-durable = A confirmed message survives broker crashes and failovers.
rabbitmq-promise-durable-classic = A confirmed persistent message survives a crash of the broker process.
rabbitmq-promise-handled = No message is dropped: each stays in the queue until it is processed or dead-lettered.
rabbitmq-promise-delivered-once = A message may be delivered more than once.
rabbitmq-promise-in-order = Messages with the same key may be delivered out of order.
rabbitmq-promise-live = While publishers are sending and a majority of the brokers is up, at least one message is confirmed every 10 s.
rabbitmq-promise-live-classic = While publishers are sending and the queue's broker is reachable, at least one message is confirmed every 10 s.
members-rabbitmq = A queue's replicas stay on the brokers where they were created.

role-rabbitmq-consumer = Consumer
role-rabbitmq-home = Queue host
role-rabbitmq-broker = Broker
role-rabbitmq-paused = Paused (minority)
rabbitmq-memory = memory alarm on
rabbitmq-disk = disk alarm on
rabbitmq-free = free disk space
rabbitmq-shut = blocked connections
rabbitmq-unread = unread messages
rabbitmq-full = raises a memory alarm, which blocks publishing connections on all brokers
rabbitmq-room = clears its memory alarm
rabbitmq-disk-full = raises a disk alarm, which blocks publishing connections on all brokers
rabbitmq-disk-room = clears its disk alarm
rabbitmq-flow = applies flow control to { $client } because the queue cannot keep up
rabbitmq-pauses = pauses because it cannot reach a majority of the brokers
rabbitmq-rejoins = restarts and rejoins the cluster
rabbitmq-next = next messages
rabbitmq-unacknowledged = unacknowledged
rabbitmq-dead = dead letters
rabbitmq-pending = pending commands
rabbitmq-consumers = consumers
rabbitmq-peers = other brokers
rabbitmq-processed = messages processed
rabbitmq-broker = connected to
rabbitmq-crashes = crashes on message { $place }, which returns to the queue with { $count ->
    [one] { $count } other prefetched message
   *[other] { $count } other prefetched messages
 }
rabbitmq-cancelled = is canceled by { $broker } after a timeout, and subscribes again
rabbitmq-too-late = has processed message { $place }, but cannot acknowledge it because the connection that delivered it has closed
rabbitmq-late-ack = ignores the acknowledgment of message { $place } from { $consumer } because that delivery has timed out
rabbitmq-reloads = restores the classic queue from whatever is on its disk
rabbitmq-write-failed = crashes because the classic queue cannot write a message to the full disk
rabbitmq-dead-letter-queue = (dead-letter queue) { $sentence }
rabbitmq-remedy-partition = The network has healed, but Mnesia keeps { $broker } partitioned from the broker that hosts the queue. Restart { $broker } so that it rejoins the cluster.
rabbitmq-remedy-alarm = The alarm on { $broker } blocks all publishers, and it cannot clear because no acknowledgment reaches the queue. Give { $broker } more memory or disk space.
rabbitmq-warning-classic-letters = Only quorum queues support at-least-once dead-lettering. This classic queue sends each dead letter at most once.
rabbitmq-warning-uncounted-requeue = Requeueing with basic.nack does not count toward the delivery limit, so the poison message is redelivered forever.
rabbitmq-warning-small-disk = A broker's disk is smaller than disk_free_limit, so its disk alarm blocks all publishers even when the queue is empty.
invariant-same-queue = replicas agree
invariant-handled = no message is dropped
invariant-delivered-once = no duplicate deliveries
invariant-in-order = in-order delivery per key
invariant-letters-kept = no dead letter is lost
invariant-prefetch = prefetch limit
invariant-one-consumer = one consumer per message
breach-rabbitmq-differs = the queue on { $node } differs from the other replicas after log entry { $index }
breach-rabbitmq-dropped = message { $place } is dropped without being processed
breach-rabbitmq-lost = message { $place } was only in memory, and was lost before a consumer had processed it
breach-rabbitmq-unsynced = message { $place } was lost before a consumer had processed it, because it was not on disk
breach-rabbitmq-again = message { $place } is delivered again
breach-rabbitmq-order = a message is delivered after a later one with the same key
breach-rabbitmq-letter = dead letter { $place } was removed from its queue before it reached the dead-letter queue
breach-rabbitmq-prefetch = a consumer receives message { $place } in excess of its prefetch limit
breach-rabbitmq-two = { $node } receives message { $place } while { $other } still holds it

phrase-ready = { $number } ready
phrase-unreachable-consumer = { $unacked } of { $limit } at { $broker }, unreachable
phrase-consumer-prefetch = { $unacked } of { $limit } unacknowledged, via { $broker }
phrase-not-connected = not connected
phrase-silent = silent

# Texts on the map and the board.
scene-rabbitmq-broker = Broker
scene-rabbitmq-publisher = Publisher
scene-rabbitmq-consumer = Consumer
scene-rabbitmq-consumers = Consumers
scene-rabbitmq-quorum = Quorum queue
scene-rabbitmq-classic = Classic queue
scene-rabbitmq-replicas =
    { $count ->
        [one] one replica
       *[other] { $count } replicas
    }
scene-rabbitmq-persistent = one copy, on disk
scene-rabbitmq-transient = in memory only
scene-rabbitmq-leader = leader
scene-rabbitmq-follower = follower
scene-rabbitmq-candidate = candidate
scene-rabbitmq-no-majority = has no majority
scene-rabbitmq-host = holds the queue
scene-rabbitmq-forwards = forwards to { $broker }
scene-rabbitmq-gave-up = marked { $broker } as down
scene-rabbitmq-self-paused = paused itself
scene-rabbitmq-memory-alarm = memory alarm
scene-rabbitmq-disk-alarm = disk alarm
scene-rabbitmq-disk-alarm-free = disk alarm, { $free } MB free
scene-rabbitmq-free = { $free } MB free
scene-rabbitmq-blocked = blocked
    .remark = A broker is blocking publishers.
    .status = A broker is blocking publishers.
scene-rabbitmq-rejected = some are rejected
scene-rabbitmq-confirmed-value = { $value } confirmed
scene-rabbitmq-confirmed = got a confirm
scene-rabbitmq-awaits-confirm = awaits a confirm
scene-rabbitmq-acks-blocked = connection blocked
scene-rabbitmq-acks-unread = acks are not read
    .remark = The broker is not reading the acks from { $who }.
    .status = The broker is not reading the acks from { $who }.
scene-rabbitmq-crashed-on = crashed on #{ $message }
scene-rabbitmq-not-subscribed = not subscribed
scene-rabbitmq-timed-out = too slow for #{ $message }
scene-rabbitmq-backlog = { $time } of work piled up
scene-rabbitmq-working = working on #{ $message }
scene-rabbitmq-idle = idle, has received nothing
scene-rabbitmq-processed = { $count } processed
scene-rabbitmq-board = Where the messages are
scene-rabbitmq-scale =
    { $count ->
        [one] one square is one message
       *[other] one square is { $count } messages
    }
scene-rabbitmq-unconfirmed = Unconfirmed
    .tray = Publishers are waiting for the broker to confirm { $what }.
scene-rabbitmq-ready = Ready
    .tray = The queue has { $what } ready for delivery.
    .status = The queue is { $what }.
scene-rabbitmq-delivered = Delivered, not yet acknowledged
scene-rabbitmq-acknowledged = Acknowledged
    .tray = { $total ->
        [one] Consumers have acknowledged { $total } message.
       *[other] Consumers have acknowledged { $total } messages.
    }
scene-rabbitmq-empty = empty
scene-rabbitmq-unavailable = unavailable
scene-rabbitmq-failures =
    { $count ->
        [one] failed once
       *[other] failed { $count } times
    }
    .remark = { $count ->
        [one] The first message has failed { $count } time.
       *[other] The first message has failed { $count } times.
    }
scene-rabbitmq-delivered-again = #{ $message } delivered again
scene-rabbitmq-holds = holds { $count }, takes { $time } each
    .remark = It needs { $time } per message.
scene-rabbitmq-holds-nothing = holds nothing, needs { $time } per message
    .status = { $who } holds nothing, and needs { $time } per message.
scene-rabbitmq-lost = { $count } lost
    .status = { $count ->
        [one] { $count } message has been lost.
       *[other] { $count } messages have been lost.
    }
scene-rabbitmq-dropped = { $count } dropped
    .status = { $count ->
        [one] { $count } message has been dropped.
       *[other] { $count } messages have been dropped.
    }
scene-rabbitmq-dead-lettered = { $count } dead-lettered
    .status = { $count ->
        [one] { $count } message has been dead-lettered.
       *[other] { $count } messages have been dead-lettered.
    }
scene-rabbitmq-ready-total = Ready in the queue
scene-rabbitmq-held-by = Held by { $consumer }
scene-rabbitmq-left = Left the queue
    .tray = { "" }
scene-rabbitmq-done = { $count } acknowledged
    .status = { $count ->
        [one] { $count } message has been acknowledged.
       *[other] { $count } messages have been acknowledged.
    }
scene-rabbitmq-lost-total = Messages lost
scene-rabbitmq-dropped-total = Messages dropped
scene-rabbitmq-blocked-total = Blocked connections
scene-rabbitmq-duplicates = Duplicates
scene-rabbitmq-redelivered = Redeliveries
scene-rabbitmq-legend-message = Message
    .spoken = { "" }
scene-rabbitmq-legend-requeued = Requeued message
    .amount = { $count ->
        [one] { $count } requeued message
       *[other] { $count } requeued messages
    }
scene-rabbitmq-log = Raft log of the queue
    .leader = { $who } acts as the leader.
scene-rabbitmq-index = Index
scene-rabbitmq-cannot-commit = cannot commit
scene-rabbitmq-legend-publish = Published message
scene-rabbitmq-legend-other = Ack or other command
scene-rabbitmq-nothing-ready = idle, no message is ready
scene-rabbitmq-no-prefetch = no prefetch limit, so the broker pushes messages without waiting for acks
scene-rabbitmq-prefetch = prefetch limit: { $limit } unacknowledged per consumer
scene-rabbitmq-joined-late = subscribed { $delay } late and got nothing, needs { $time } per message
scene-rabbitmq-preloaded =
    { $count ->
        [one] started with one message
       *[other] started with { $count } messages
    }
scene-rabbitmq-no-limit = no prefetch limit
scene-rabbitmq-limit = prefetch { $limit }
