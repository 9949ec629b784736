why-hash-ring-rule = Each key is stored on one node only: the next one clockwise from its hash on the ring.
    .rule = Any node forwards a request to the key's owner. Keys move only when a node joins or leaves, not when it fails.
why-hash-ring-entry = { $share ->
    [0] All requests from { $node } fail, whatever their key, because they enter the cluster through { $awaited }.
   *[other] Requests from { $node } fail, because they enter the cluster through { $awaited }. They are { $share }% of all failures.
 }
    .rule = A client stays with its entry node even if it cannot reach it, so it also loses access to the keys on healthy nodes.
why-hash-ring-random-entry = Requests that enter the cluster through { $awaited } fail, whichever node owns their key.
    .rule = A client picks a random entry node for each request, and does not remember which nodes have failed.
why-hash-ring-failover = { $node } cannot enter the cluster through { $awaited }, and will try the next node.
    .rule = A client moves at once if its connection is refused, and otherwise when a request times out. Any node can forward a request.
why-hash-ring-owner = { $awaited-count ->
    [one] Requests get no answer from { $awaited }, which has the only copy of { $share }% of the requested keys.
   *[other] Requests get no answer from { $awaited }, which have the only copies of { $share }% of the requested keys.
 }
    .rule = This ring has no replicas, so no other node can serve those keys.
why-hash-ring-all-down = No node is running, so no key can be read or written.
    .rule = Each node keeps its keys on its own disk, and serves them again once it runs.
why-hash-ring-full = Writes to { $share }% of the requested keys are refused, because there is no disk space on { $awaited }.
    .rule = Only a key's owner may store it, however much room the other nodes have. Reads still work.
why-hash-ring-stalled = Writes to { $share }% of the requested keys wait for a disk sync on { $awaited }.
    .rule = The owner acknowledges a write only once it is on disk. A read of a key with an unsynced write waits too.
why-hash-ring-slow = { $awaited-count ->
    [one] { $awaited } is slow, and no other node can serve its { $share }% of the requested keys.
   *[other] { $awaited } are slow, and no other node can serve their { $share }% of the requested keys.
 }
    .rule = The hash alone decides which node serves a key, so load does not move away from a slow node.
why-hash-ring-wiped = { $awaited-count ->
    [one] { $awaited } has lost its disk, which held the only copy of its shard.
   *[other] { $awaited } have lost their disks, which held the only copies of their shards.
 }
    .rule = This ring has no replicas, so nothing can restore the data. A read finds no value until its key is written again.
why-hash-ring-no-keys = Almost none of the requested keys hash to { $awaited }, so the other nodes can serve the requests.
    .rule = A fault on a node affects only the keys that it owns and the clients that enter the cluster through it.
why-hash-ring-copying = { $node } is copying key ranges from { $awaited }, in batches of { $value }.
    .rule = The old owner keeps serving a range during the copy, and sends the latest writes when it hands the range over.
why-hash-ring-handover = { $node } cannot finish taking over key ranges, because it gets no answer from { $awaited }.
    .rule = Only the owner of a range can give it away, so the new owner repeats its request until it gets an answer.

why-ring-joins =
    .rule = A new node takes over only the ranges that end at its own points on the ring. All other keys stay where they are.
why-ring-joins-again =
    .rule = A new node keeps the ranges that it has taken over. It copies the others again from their old owners.
why-ring-restarts =
    .rule = A node keeps its keys and its ranges on disk, so a restart moves no keys.
why-ring-leaves =
    .rule = Each range of a leaving node goes to the next node clockwise. All other keys stay where they are.
why-ring-hands-over =
    .rule = The old owner stops serving a range before the new one starts, so a key never has two owners.
why-ring-takes-over =
    .rule = The new owner serves a range only once it has the old owner's last writes on disk.
why-ring-left =
    .rule = A node that has left owns no keys, and redirects its clients to the owners.

tradeoff-consistent-hashing-batch =
    .higher = Larger batches take more of the network and disks away from client requests.
    .lower = A handover takes longer.
tradeoff-consistent-hashing-client-failover =
    .on = Clients reach the keys on healthy nodes again, but the keys on the failed node stay unavailable.
    .off = A client loses access to all keys if its entry node fails.
