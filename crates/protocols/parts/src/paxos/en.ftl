# Mistakes that can be made in the log and in the single decree.
param-broken =
    .acceptor_forgets = The acceptor keeps nothing on disk
    .adopts_any = The proposer adopts any accepted value

role-acceptor = Acceptor
role-proposer = Proposer
paxos-prepares = asks for promises in ballot { $ballot }
paxos-leads = leads in ballot { $ballot } with { $promises ->
    [one] { $promises } promise
   *[other] { $promises } promises
 }
paxos-gives-way = gives way to ballot { $ballot }
paxos-fills = fills slot { $slot } with a no-op: nobody who promised had accepted anything there
paxos-timer = until it proposes itself
paxos-log = log
paxos-decided = decided
paxos-promised = promised ballot
paxos-order-lost = commands lost before later ones
invariant-paxos-chosen = safety of a choice
invariant-paxos-promise = promise to a ballot
invariant-paxos-validity = validity
invariant-paxos-agreement = agreement
breach-paxos-promise = { $node } promises ballot { $now }, and had answered in { $ballot }
breach-paxos-agreement = { $node } and { $other } know different values to be decided in slot { $slot }
breach-paxos-validity = { $node } knows a value to be decided in slot { $slot } that nobody proposed
breach-paxos-ballot = two values in ballot { $ballot } for slot { $slot }
paxos-refused-writes = writes that wait for room on the disk
breach-paxos-chosen = { $node } accepted another value for slot { $slot } in ballot { $ballot } than the one that was chosen in { $chosen }
breach-paxos-order = slot { $slot } is decided without { $count } earlier of the commands that its leader proposed in ballot { $ballot }
