practice-crdt-merges-replica = Replica { $node }
practice-crdt-merges-replica-heading = Replica
practice-crdt-merges-merged = Merged
practice-crdt-merges-common-mistake = Common mistakes: adding a counter's counts, and letting a remove win over a concurrent add in a set.
practice-crdt-merges-run-notes = The link between n1 and n2 works again, and { $sender }'s state is about to reach { $receiver }. Press Play, or step to the next event, to see the merge.

## The counter

practice-crdt-merges-counter-title = What is the merged counter?
practice-crdt-merges-counter-task = Three nodes share a grow-only counter (G-counter). Each replica stores one count per node: the increments made at that node, as far as the replica knows. n1 and n2 have been out of contact. Merge their states.
practice-crdt-merges-counter-assumption = The replicas exchange their full states.
practice-crdt-merges-counter-caption = G-counter: increments per node
practice-crdt-merges-counts = Merged counts
practice-crdt-merges-value = Value
practice-crdt-merges-value-hint = The value is what a client reads after the merge.
practice-crdt-merges-legend-maximum = The maximum in its column
practice-crdt-merges-counter-answer = The merged counts are { $counts }, and the value is { $value }.
practice-crdt-merges-counter-reason = The merge takes the maximum for each node, because the higher count already includes the increments in the lower one. The value is the sum of the merged counts: { $sum }.
practice-crdt-merges-counter-rule = Take the maximum for each node, and then add up the results
practice-crdt-merges-count-of = Increments at { $node }
practice-crdt-merges-mistake-adding = You added the two replicas' counts, so the increments that both had seen were counted twice.
practice-crdt-merges-mistake-one-replica = You kept one replica's state, which loses the increments that only the other had seen.
practice-crdt-merges-mistake-highest = You took the highest count as the value, which leaves out the other nodes' increments.
practice-crdt-merges-counter-harm = Replicas merge again and again, so adding the counts compounds the error. In this run, { $node } would read { $wrong } instead of { $value }.

## The set. $first and $second are an item's live tags after the merge, or its removed tags if none is live.

practice-crdt-merges-set-title = What is in the merged set?
practice-crdt-merges-set-task = n1 and n2 have edited a shopping list while out of contact. It is an observed-remove set (OR-set), so each add gets a unique tag, such as n1:2. Choose the tags that are live after a merge, and the items that are then on the list.
practice-crdt-merges-set-assumption = Removing an item, or adding it again, removes the item's earlier tags at that replica.
practice-crdt-merges-set-caption = OR-set: the tags of each item
practice-crdt-merges-item = Item
practice-crdt-merges-items = Items
practice-crdt-merges-live-tags = Live tags
practice-crdt-merges-removed-tags = Removed tags
practice-crdt-merges-legend-live = Live tag
practice-crdt-merges-legend-removed = Removed tag (tombstone)
practice-crdt-merges-set-answer = The merged set is { "{" }{ $items }{ "}" }.
practice-crdt-merges-set-reason = A tag stays live unless either replica has removed it, and an item needs only one live tag. So “{ $item }” stays: its tag { $removed } was removed, but the concurrent add { $first } was not.
practice-crdt-merges-set-rule = An item stays if it has a tag that neither replica has removed
practice-crdt-merges-item-check = Does the set contain “{ $item }”?
practice-crdt-merges-add-wins = The remove covered only { $removed }, because its replica had not seen { $first }. The add wins.
practice-crdt-merges-never-removed = { $count ->
    [one] Neither replica has removed its tag { $first }.
   *[other] Neither replica has removed { $first } or { $second }, so both tags stay.
}
practice-crdt-merges-removed = { $count ->
    [one] Its only tag, { $first }, has been removed. A remove at one replica is enough.
   *[other] Both of its tags, { $first } and { $second }, have been removed. A remove at one replica is enough.
}
practice-crdt-merges-mistake-remove-wins = You let a remove win over a concurrent add, but a remove covers only the tags that its replica has seen.
practice-crdt-merges-mistake-union = You kept every item that either replica still had, even if the other had removed its tag.
practice-crdt-merges-set-harm = If the merge ignored removed tags, “{ $item }” would stay on the list although a client has removed it.
practice-crdt-merges-set-run-notes = These replicas store no tombstones. They recognize a removed tag because their version vector includes it.
