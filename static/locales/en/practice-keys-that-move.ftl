# $node joins or leaves at $position. $predecessor, at $after, comes before it, and $partner, at $end, comes after it.
# $keys lists the $count keys that move from $giver to $taker, and $staying lists the $stays keys between $node and $partner.

practice-keys-that-move-title = { $change ->
    [join] Which keys move when { $node } joins?
   *[leave] Which keys move when { $node } leaves?
}
practice-keys-that-move-task = { $change ->
    [join] Each key belongs to the next node clockwise on this hash ring. The numbers are positions, and { $node } joins at position { $position }. Choose the keys that move, and the node that held them.
   *[leave] Each key belongs to the next node clockwise on this hash ring. The numbers are positions, and { $node } at position { $position } leaves. Choose the keys that move, and the node that takes them over.
}
practice-keys-that-move-assumption = There are no virtual nodes or replicas.
practice-keys-that-move-keys = Keys
practice-keys-that-move-partner = { $change ->
    [join] Previous owner
   *[leave] New owner
}

## The picture and the tables

practice-keys-that-move-positions = Positions
practice-keys-that-move-extent = 0 to 99
practice-keys-that-move-node = Node
practice-keys-that-move-subject = { $change ->
    [join] New node
   *[leave] Leaving node
}
practice-keys-that-move-key = Key
practice-keys-that-move-key-moves = Key moves
practice-keys-that-move-key-stays = Key stays
practice-keys-that-move-wrong = Wrong choice
practice-keys-that-move-own-range = { $node }'s range
practice-keys-that-move-callout = { $giver } → { $taker }
practice-keys-that-move-nodes = Nodes, clockwise from position 0
practice-keys-that-move-position = Position (0 to 99)
practice-keys-that-move-change = Change
practice-keys-that-move-changes = { $change ->
    [join] joins
   *[leave] leaves
}
practice-keys-that-move-remains = stays

## The explanation

practice-keys-that-move-headline = { $count ->
    [one] Key { $keys } moves from { $giver } to { $taker }.
   *[other] Keys { $keys } move from { $giver } to { $taker }.
}
practice-keys-that-move-range = { $change ->
    [join] { $node } takes over positions { $start } to { $position }.
   *[leave] { $node } gives up positions { $start } to { $position }.
}
practice-keys-that-move-range-wraps = { $change ->
    [join] { $node } takes over positions { $start } to 99 and 0 to { $position }.
   *[leave] { $node } gives up positions { $start } to 99 and 0 to { $position }.
}
practice-keys-that-move-reason = { $change ->
    [join] Before it joined, the next node clockwise from these positions was { $partner }.
   *[leave] After it leaves, the next node clockwise from these positions is { $partner }.
}
practice-keys-that-move-rule = A node owns the range that ends at its position
practice-keys-that-move-check-range = Which range is { $node }'s?
practice-keys-that-move-check-range-text = It starts just after the previous node, { $predecessor } at { $after }, and runs clockwise to { $node } at { $position }.
practice-keys-that-move-check-keys = Which keys are in that range?
practice-keys-that-move-check-keys-text = { $stays ->
    [one] No other key moves. Key { $staying } comes after { $node }, so it stays on { $partner }.
   *[other] No other key moves. Keys { $staying } come after { $node }, so they stay on { $partner }.
}
practice-keys-that-move-check-partner = Which node owns that range without { $node }?
practice-keys-that-move-check-partner-text = Continue clockwise from position { $position }. The next node is { $partner }, at { $end }.

## Mistakes and the run

practice-keys-that-move-common-mistake = Common mistake: moving the keys that come after the node instead of those before it.
practice-keys-that-move-mistake-arc = You chose the keys that come after the node, but a node owns the keys that come before it.
practice-keys-that-move-mistake-both-arcs = You chose the keys on both sides of the node, but those after it keep their owner.
practice-keys-that-move-mistake-wrap = You cut the range off at 0, but the ring wraps around from 99 to 0.
practice-keys-that-move-mistake-neighbor = You chose the neighbor counterclockwise, but keys belong to the next node clockwise.
practice-keys-that-move-run-notes = { $change ->
    [join] { $node } is about to join. Press Play to see the handover. Each key's name starts with its position, and any node that is not in the problem has already left.
   *[leave] { $node } is about to leave. Press Play to see the handover. Each key's name starts with its position, and any node that is not in the problem has already left.
}
