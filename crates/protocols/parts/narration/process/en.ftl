## The waits and decisions of the host that runs a textbook algorithm

why-process-down = { $node-count ->
    [one] { $node } is down, so messages for it wait at their senders.
   *[other] { $node } are down, so messages for them wait at their senders.
 }
    .rule = A link retransmits each message until it is acknowledged. A node that restarts recovers its state from its log and catches up.
why-process-paused = { $node-count ->
    [one] { $node } is paused, so it neither sends nor handles messages.
   *[other] { $node } are paused, so they neither send nor handle messages.
 }
    .rule = No node is ever given up. A link retransmits each message until it is acknowledged, and the receiver discards duplicates.
why-process-stalled = { $node } cannot sync to disk, so new messages and requests wait there.
    .rule = A node logs each input to disk before it acts on it, so that it can continue after a crash.
why-process-full = { $node } cannot log new messages and requests, because there is no disk space.
    .rule = A node drops any input that it cannot log. The sender retransmits a dropped message, but a dropped request is lost.
why-process-gone = { $node-count ->
    [one] { $node } has lost its log, so it stays down for good.
   *[other] { $node } have lost their logs, so they stay down for good.
 }
    .rule = A node that started over would reuse its sequence numbers, and the others would discard its new messages as duplicates.
why-process-cut = { $direction ->
    [one] Messages from { $node } do not reach { $awaited }, so they are retransmitted.
   *[both] { $node } cannot exchange messages with { $awaited }, so the senders keep retransmitting.
 }
    .rule = A link retransmits each message until it is acknowledged, so a network fault delays messages but does not lose them.
why-process-loss = The sender retransmits each message that the network drops.
    .rule = A link retransmits each message until it is acknowledged, so the algorithm sees only a delay, and never a loss.
why-process-duplicates = The receiver discards each extra copy of a message.
    .rule = Each message has a sequence number, so the algorithm handles it only once, however often it arrives.

why-process-disk-full =
    .rule = A node acts only on inputs that it has logged. The sender retransmits a dropped message, but a dropped request is lost.
why-process-state-lost =
    .rule = A node that started over would reuse its sequence numbers, and the others would discard its new messages as duplicates.

why-process-working = { $count ->
    [0] No node is working
    [one] 1 of { $all } nodes is working
   *[other] { $count } of { $all } nodes are working
 }
why-process-delayed = Some messages cannot get through
