why-broadcast-best-effort = The sender sends its message to every node, and each node delivers it on arrival.
    .rule = No other node relays it, so only some nodes may get it if the sender crashes.
why-broadcast-reliable = Each node delivers a new message on arrival, and relays it to all other nodes.
    .rule = Once a running node has a message, the others no longer depend on its sender to get it.
why-broadcast-fifo = A node holds a message back until it has delivered all earlier ones from the same sender.
    .rule = Each node relays every new message, so a gap can be filled even if the sender crashes.
why-broadcast-causal = A node holds a message back until it has delivered everything that the sender had delivered.
    .rule = Each message carries a vector that counts those deliveries. Nodes relay every new message, so gaps get filled.
why-broadcast-leader = The leader numbers all messages, and every node delivers them in that order.
    .rule = The leader is fixed, so new messages are delivered only while it is running and reachable.
why-broadcast-lamport = Every node delivers the messages in the order of their Lamport timestamps.
    .rule = It delivers a message once every node has sent that timestamp or a later one, so no earlier message can still arrive.

why-broadcast-leader-silent = { $node } cannot deliver new messages, because the leader, { $awaited }, does not answer.
    .rule = Only the leader numbers messages, and no node can replace it. A total order that survives crashes needs consensus.
why-broadcast-leader-cut-off = New messages from { $node } get no number, because they cannot reach the leader, { $awaited }.
    .rule = A sender submits its message directly to the leader. No node delivers or relays it until the leader has numbered it.
why-broadcast-timestamps = { $node } cannot deliver new messages without a timestamp from { $awaited }.
    .rule = Until every node has sent a timestamp at least as high as a message's, an earlier message could still arrive.
why-broadcast-relayed = { $direction ->
    [one] Messages from { $node } do not reach { $awaited } directly, but relays get around the cut.
   *[both] { $node } cannot exchange messages with { $awaited } directly, but relays get around the cut.
 }
    .rule = Each node relays every new message to all other nodes, so any path through the group is enough.

why-broadcast-risk-best-effort = Best-effort broadcast neither relays messages nor holds them back to put them in order.
    .rule = A node delivers whatever reaches it, in the order of arrival.
why-broadcast-risk-reliable = Reliable broadcast delivers each message on arrival, so the network decides the order.
    .rule = Relays ensure that all running nodes get a message, but not when they get it.
why-broadcast-risk-fifo = FIFO broadcast orders only the messages that have the same sender.
    .rule = Messages from different senders are delivered in the order of arrival, even if one answers the other.
why-broadcast-risk-causal = Causal broadcast does not order concurrent messages, so each node may choose its own order.
    .rule = Two messages are concurrent if neither sender had delivered the other message before it broadcast its own.
why-broadcast-risk-leader = Only the leader can number messages, so delivery stops while it is down.
    .rule = No node can replace it. A total order that survives crashes needs consensus.
why-broadcast-risk-lamport = Each delivery needs a timestamp from every node, so one crash stops all deliveries.
    .rule = No node can tell whether a silent node will still send an earlier message.

tradeoff-broadcast-mode =
    .best_effort = If a sender crashes, only some nodes may get its message.
    .reliable = Every node sends each message to all the others, which multiplies the traffic.
    .fifo = A message that overtakes an earlier one from its sender has to wait.
    .causal = Each message waits for everything that it may depend on, and nodes can deliver concurrent messages in different orders.
    .total_leader = Messages take a detour through the leader, and delivery stops if the leader fails.
    .total_lamport = Every delivery waits for all nodes, so one crash stops them all.

why-broadcast-running = Every node can deliver new messages
why-broadcast-stalled = No node can deliver new messages
