why-chord-rule = A key belongs to the first node at or after it on the ring, and lookups follow fingers to get there.
    .rule = About every { $interval }, each node checks its successor and refreshes one finger. This is called stabilization.
why-chord-status-intact = The nodes form one ring
why-chord-status-gaps = Some nodes cannot reach their successors
why-chord-status-broken = The ring is broken
why-chord-status-empty = No member of the ring is running

why-chord-unnoticed = { $node } still lists { $awaited } as its successor, and will not check it until its next round.
    .rule = Nodes stabilize about every { $value }. Until then, a lookup that tries a dead node falls back on the next one in the list.
why-chord-asking = { $node } waits for its successor { $awaited } to answer: { $elapsed } of { $limit }.
    .past = { $node } waited for an answer from its successor { $awaited }.
    .rule = A node that does not answer within the timeout counts as dead, even if it is only paused or cut off.
why-chord-cut-link = { $node } cannot reach { $awaited }, the next node on the ring, although other nodes can.
    .rule = Chord assumes that every live node can reach every other. A node that gets no answer skips that neighbor as dead.
why-chord-cut-off = { $node-count ->
    [one] { $node } is cut off from the rest of the ring, which treats it as dead.
   *[other] { $node } are cut off from the rest of the ring, which treats them as dead.
 }
    .rule = Chord has no quorum, so each side goes on alone. Their lookups can fail, or name different owners for one key.
why-chord-stranded = { $node } cannot reach any member of the ring in its successor list: { $awaited }.
    .rule = Stabilization repairs the ring only through a live successor, so a node that has lost its whole list can only keep trying.
why-chord-split = The nodes form { $rings } separate rings, although they can reach each other.
    .rule = A node learns only of its successor's neighbors, so stabilization may never merge separate rings.
why-chord-disordered = The ring is out of order, because { $node } skips { $awaited }.
    .rule = Lookups assume that successors are in identifier order, and stabilization may never restore that order.
why-chord-no-members = No member of the ring is running, so no lookup can succeed.
    .rule = A node keeps its pointers only in memory, and can join again only through a member of the ring.
why-chord-joining = { $node-count ->
    [one] { $node } is looking up its own identifier, to find its place in the ring.
   *[other] { $node } are looking up their own identifiers, to find their places in the ring.
 }
    .rule = A new or restarted node has no pointers. It joins once it finds a predecessor whose first successor lies beyond it.
why-chord-outdated = The successor list or predecessor of { $node } is still out of date.
    .rule = In each round, a node copies its successor's list and notifies it, so a correction spreads by one node per round.
why-chord-closed = The ring has closed without { $awaited }, and each key belongs to the next live node.
    .rule = A finger that still points to a dead node costs a lookup one timeout, until stabilization refreshes that finger.
why-chord-risk = Chord relies on every successor list being up to date and containing a live node.
    .rule = Only stabilization repairs the lists, and it treats any node that does not answer as dead, even if that node is alive.

why-chord-drops =
    .rule = A successor that does not answer as a member within { $value } is replaced by the next node in the successor list.
why-chord-adopts =
    .rule = A node asks its successor for its predecessor. If that one lies between them and answers, it becomes the successor.
why-chord-replaces-predecessor =
    .rule = A node accepts a more distant predecessor only after a ping to the current one has failed.
why-chord-rebuilds =
    .rule = Chord cannot repair a broken ring itself, so an operator has to give every node new pointers.
why-chord-joins =
    .rule = A joining node copies its predecessor's successor list. The others learn of it through stabilization.

tradeoff-chord-successors =
    .higher = Messages are larger, and the ring must always have more nodes than a list has entries.
    .lower = Fewer failed neighbors are enough to break the ring.
tradeoff-chord-stabilize =
    .lower = The nodes send more maintenance messages, even when nothing fails.
    .higher = The ring takes longer to repair itself after a node joins or fails.
tradeoff-chord-timeout =
    .lower = A shorter delay is now enough for a live node to count as dead.
    .higher = A lookup that tries a dead node now waits { $value } for it.
