why-dynamo-rule = { $n ->
    [one] Each cart is stored on a single node (N = 1), which has to answer every get and put.
   *[other] Each cart is stored on N = { $n } nodes. A put waits for W = { $w } of them, and a get for R = { $r }.
 }
    .rule = { $quorum ->
        [sloppy] If a replica does not answer, the next healthy node in the preference list stands in for it (a sloppy quorum).
       *[strict] Without hinted handoff, only the first N nodes of a cart's preference list count toward a quorum.
    }

## Waits

why-dynamo-no-nodes = No storage node is running.
    .rule = Any node can coordinate a request, but a get needs R responses and a put needs W.
why-dynamo-too-few = { $have ->
    [0] { $node } needs a quorum of { $need }, but for some carts no replica answers.
    [one] { $node } needs a quorum of { $need }, but for some carts only one replica answers.
   *[other] { $node } needs a quorum of { $need }, but for some carts only { $have } replicas answer.
 }
    .badge = { $have } of { $need } replies
    .rule = { $quorum ->
        [sloppy] It gets no answer from { $awaited }. Any healthy node could stand in, but too few are left.
       *[strict] It gets no answer from { $awaited }, and without hinted handoff no other node may stand in.
    }
why-dynamo-stand-ins = Requests continue without { $awaited }, because the next nodes in the preference list stand in.
    .rule = A stand-in counts toward the quorum of { $need }. It keeps each write with a hint, and hands it off once the replica is back.
why-dynamo-enough = Requests continue without { $awaited }, because a quorum needs only { $need } of a cart's replicas.
    .rule = The missing replicas do not all have a stand-in, so some new writes get fewer than N copies.
why-dynamo-split = { $node } gets no answer from { $awaited }, but still finds its quorum of { $need } and accepts writes.
    .rule = Clients can reach both sides. If each side forms a quorum without the other, a cart can get conflicting versions.
why-dynamo-unnoticed = { $node } has not yet noticed that it gets no answer from { $awaited }.
    .rule = A request to a silent node waits for { $timeout }. The client then marks that node as failed, and retries at another.
why-dynamo-no-disk = { $node } cannot write to its disk, so requests that wait for it time out and go to other nodes.
    .rule = Each timeout marks it as failed, but only briefly. It still answers probes, which need no disk, so the others try it again.
why-dynamo-stalled-buffer = { $node } cannot sync to disk, but it still acknowledges writes from its buffer.
    .rule = Buffered writes do not wait for the disk, so a power cut would lose them on this node.
why-dynamo-empty-disk = { $node } has restarted with an empty disk, and counts toward quorums at once.
    .rule = Its carts can only come back from the other replicas. A write is lost if every node that had it loses its disk.
why-dynamo-slow-coordinator = { $node } is slow, which delays the requests that it coordinates.
    .rule = Other coordinators wait only for the fastest R or W replicas. They mark it as failed only if a response takes more than { $timeout }.
why-dynamo-slow-needed = { $node } is slow, and with R = { $r }, W = { $w } and N = { $n }, some quorums have to wait for it.
    .rule = A request is as slow as the slowest replica in its quorum. A node is marked as failed only if a response takes more than { $timeout }.
why-dynamo-slow-replica = { $node } is slow, but clients wait only for the fastest R or W replicas.
    .rule = Clients coordinate their own requests. They mark a node as failed only if a response takes more than { $timeout }.
why-dynamo-clock = The clock of { $node } is off by { $error }, and it stamps the puts that it coordinates.
    .rule = The highest timestamp wins, so a later put can be acknowledged and then lose to an earlier one.
why-dynamo-clock-unused = The clock of { $node } is off by { $error }, but that does not affect which version wins.
    .rule = Versions are ordered by vector clocks, which count writes instead of measuring time.
why-dynamo-clock-elsewhere = The clock of { $node } is off by { $error }, but it stamps no puts.
    .rule = A put gets its timestamp from the clock of its coordinator.

## Risks

why-dynamo-lost-disks = { $n ->
    [one] A cart is stored on a single node (N = 1), so it is lost if that node loses its disk.
   *[other] A cart is stored on only N = { $n } nodes, so it is lost if they all lose their disks.
 }
    .rule = A node with an empty disk also counts toward quorums at once, so a get can miss a write that another replica still has.
why-dynamo-buffered = Replicas acknowledge a put while it is still in a buffer in memory.
    .rule = In this model, the buffer is flushed once a second, and a crash before then loses the write on that node.
why-dynamo-last-write = Of two versions of a cart, only the one with the higher timestamp is kept.
    .rule = If the puts were concurrent or a clock was wrong, the items that only the other version had are lost.
why-dynamo-plain-clocks = A plain vector clock cannot tell apart two concurrent puts through the same node.
    .rule = The second put looks like a successor of the first, and replaces it.
why-dynamo-no-overlap = With R = { $r }, W = { $w } and N = { $n }, a get and a put need not share a replica.
    .rule = A get is sure to see an acknowledged put only if R + W > N.
why-dynamo-no-order = Dynamo accepts concurrent puts without ordering them, and the client merges the siblings.
    .rule = A merge can bring back a deleted item, and a get can miss a put if stand-ins were part of either quorum.
why-dynamo-no-repair = Without anti-entropy, nothing compares the replicas in the background.
    .rule = A replica that has missed a put can stay stale until a client uses that cart again.

## Decisions

why-dynamo-suspects =
    .rule = Each node decides this for itself, after a timeout or a broken connection. It then skips the peer, and in this model probes it every second.
why-dynamo-back =
    .rule = Any message from a peer marks it as healthy, and it takes its place in the preference lists again.
why-dynamo-hands-over =
    .rule = A stand-in returns the writes that it kept for a replica once that replica answers a probe.
    .phase = Hinted handoff
why-dynamo-joins =
    .rule = A new node takes over an equal share of the partitions, and the change spreads by gossip.
why-dynamo-leaves =
    .rule = A node drops a partition only after all of the new replicas have its data.

## Trade-offs

tradeoff-dynamo-read =
    .higher = Requests wait for more replicas, and tolerate fewer failures.
    .lower = A get can miss an acknowledged put, and a put may be on fewer disks.
tradeoff-dynamo-write =
    .higher = Requests wait for more replicas, and tolerate fewer failures.
    .lower = A get can miss an acknowledged put, and a put may be on fewer disks.
tradeoff-dynamo-copies =
    .higher = Every cart takes more disk space, and every request goes to more nodes.
    .lower = Fewer lost disks are enough to lose data.
tradeoff-dynamo-storage =
    .durable = Every put waits for a disk sync.
    .one_durable = Only one replica syncs a put before it is acknowledged.
    .buffered = A crash can lose puts that are still in memory.
tradeoff-dynamo-versioning =
    .dots = Clients have to merge siblings, and a deleted item can come back.
tradeoff-dynamo-hinted-handoff =
    .on = A get can miss a put that only stand-ins have.
    .off = Requests fail if too few of a cart's own replicas answer.
tradeoff-dynamo-deletions =
    .on = Carts grow, because they keep a record of every deleted item.
    .off = A merge can bring back a deleted item.
tradeoff-dynamo-anti-entropy =
    .on = Replicas exchange Merkle trees in the background, which adds traffic.
tradeoff-dynamo-coordination =
    .client = Every client needs the library, and its view of the membership can be stale.
    .server = Every request takes an extra hop, and depends on the node that coordinates it.
tradeoff-dynamo-patience =
    .lower = A shorter delay is now enough to mark a healthy node as failed.
    .higher = Requests wait longer for a node that has really failed.
