why-crdt-rule = { $mode ->
    [state] Each replica answers on its own, and sends its full state to a random peer every { $interval }.
    [delta] Each replica answers on its own, and every { $interval } sends a random peer the changes that it lacks.
   *[operations] Each replica answers on its own, and sends each operation to all the others.
 }
    .rule = { $type ->
        [pn] The counter keeps each site's increments and decrements apart, so none is lost or counted twice.
        [g] The counter keeps each site's increments apart, so none is lost or counted twice.
        [largest] The counter is a single integer. Merging two of them takes the maximum, which loses concurrent updates.
        [added] The counter is a single integer. Merging two of them takes the sum, which counts updates again.
        [last_writer] Of concurrent writes, every replica keeps the one with the highest logical timestamp.
        [multi_value] The register keeps all concurrent values, until a write that has seen them replaces them.
        [arrival] The last value to arrive wins, so the result depends on the order of the messages.
        [add_wins] Each add has a unique tag, and a remove affects only the tags that it has seen, so a concurrent add wins.
        [plain] The set has no tags, so a replica cannot tell whether an add came before or after a remove.
        [rga] Each character has a unique ID and follows its predecessor, so concurrent edits merge the same way everywhere.
       *[index] Edits refer to positions, and concurrent edits shift those positions.
    }

## Waits

why-crdt-no-replica = No replica is running.
    .rule = A single replica would be enough to serve reads and updates, because no request needs a quorum.
why-crdt-sticky = { $node } gets no answer from { $awaited }, the only replica that it uses.
    .rule = Any replica could serve it, but this client does not fail over. The other replicas keep serving their own clients.
why-crdt-any = The requests that { $node } sends to { $awaited } get no answer.
    .rule = The client picks a random replica for each attempt. Any other replica can serve it, because there is no quorum.
why-crdt-absent = The other replicas keep accepting updates without { $awaited }.
    .rule = { $mode ->
        [state] No update needs a quorum. A replica that returns catches up by merging a peer's full state.
        [delta] No update needs a quorum. Each replica keeps its deltas until all of its peers have acknowledged them.
       *[operations] No update needs a quorum. Each replica resends its operations until all of its peers have acknowledged them.
    }
why-crdt-split = { $node } cannot send updates to { $awaited }, but both sides keep accepting new ones.
    .rule = { $merge ->
        [crdt] Their values drift apart for now. Concurrent updates merge the same way in any order, so they agree after reconnecting.
       *[naive] Their values drift apart. This type is not a CRDT, so merging the concurrent updates may give a wrong result.
    }
why-crdt-detour = { $node } cannot reach { $awaited }, but its updates travel through another replica.
    .rule = A replica passes on the updates that it has merged, so any path between two replicas is enough.
why-crdt-no-detour = { $node } cannot send its operations to { $awaited }, and no other replica forwards them.
    .rule = Operations are applied in causal order, so later ones that depend on them have to wait too.
why-crdt-no-disk = { $node } cannot write to its disk, so its replies and its new updates have to wait.
    .rule = A replica reveals an update only once it is on disk. The other replicas do not wait for it.
why-crdt-empty-disk = { $node } has lost its disk, and has restarted with an empty state.
    .rule = { $mode ->
        [state] A peer's full state restores its data. Until then it reuses old update IDs, so peers can ignore its new updates.
       *[other] Its peers do not resend what it had acknowledged. It also reuses old update IDs, so they can ignore its new updates.
    }
why-crdt-slow = { $node } is slow, but that delays only its own clients and the updates that it passes on.
    .rule = No replica waits for another before it answers.

## Risks and decisions

why-crdt-naive = This type is not a CRDT, so its value depends on how and when the updates arrive.
    .rule = Replicas are sure to agree on the right value only if reordering or repeating updates cannot change the result.
why-crdt-reused-ids = A replica that loses its disk forgets which updates it has made and seen.
    .rule = Updates that only it had are lost. It also reuses their IDs, so peers can mistake new updates for ones that they have.
why-crdt-stale = A replica answers from its own state, which may lack the updates made at other replicas.
    .rule = Faster replication makes stale reads rarer. Only coordination can rule them out, or enforce a limit such as "never below zero".
why-crdt-below-zero =
    .rule = Each site checks only its own copy, so two sites can both take the last item.

## Trade-offs

tradeoff-crdt-type = The data carries metadata, such as counts per site or unique IDs.
tradeoff-crdt-by =
    .state = Every message carries the full state, however small the change.
    .delta = Each replica has to keep its deltas until all of its peers have acknowledged them.
    .operations = Every operation has to reach every replica directly, exactly once and in causal order.
tradeoff-crdt-interval =
    .lower = Replicas send more messages, and reads can still be stale.
    .higher = Updates take longer to reach the other replicas.
