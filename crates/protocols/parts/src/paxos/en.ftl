# Mistakes that can be made in the log and in the single decree.
param-broken =
    .acceptor_forgets = The acceptor keeps nothing on disk
    .adopts_any = The proposer adopts any accepted value

role-acceptor = Acceptor
role-proposer = Proposer
paxos-prepares = sends Prepare for ballot { $ballot }
paxos-leads = becomes the leader for ballot { $ballot } with { $promises ->
    [one] { $promises } promise
   *[other] { $promises } promises
 }
paxos-gives-way = yields to the higher ballot { $ballot }
paxos-fills = fills slot { $slot } with a no-op because no acceptor in its quorum had accepted a value there
paxos-timer = until it proposes itself
paxos-log = log
paxos-decided = decided
paxos-promised = promised ballot
paxos-order-lost = commands lost before later ones
invariant-paxos-chosen = stability of a chosen value
invariant-paxos-promise = monotonicity of promises
invariant-paxos-validity = validity
invariant-paxos-agreement = agreement
breach-paxos-promise = { $node } promises ballot { $now }, although it had already responded to the higher ballot { $ballot }
breach-paxos-agreement = { $node } and { $other } have decided on different values for slot { $slot }
breach-paxos-validity = { $node } has decided on a value for slot { $slot } that was never proposed
breach-paxos-ballot = ballot { $ballot } has two different values for slot { $slot }
paxos-refused-writes = writes that wait for room on the disk
breach-paxos-chosen = { $node } accepted a different value for slot { $slot } in ballot { $ballot }, although a value had been chosen in ballot { $chosen }
breach-paxos-order = slot { $slot } was decided, but { $count } of the earlier commands that the same leader proposed in ballot { $ballot } got lost
