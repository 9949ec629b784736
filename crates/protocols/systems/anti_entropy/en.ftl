# Anti-entropy, last writer wins.

anti-entropy-lww = Anti-entropy, last writer wins
    .summary = Every node accepts reads and writes. Random pairs reconcile; the higher timestamp wins.
anti-entropy-lww-param-interval = Anti-entropy every
    .help = How often a node reconciles with a random other one.
anti-entropy-lww-param-sync =
    .help = Time until a write is durable; the client's answer waits for it.
anti-entropy-lww-param-broken =
    .help = A mistake to find: of two versions a node keeps the one that reaches it last, whatever their timestamps.
    .last_arrival = Keeps what comes last
anti-entropy-lww-series-divergent-keys = Keys that differ
anti-entropy-lww-series-discarded = Writes that lost
anti-entropy-lww-lane-agreement = Agreement
anti-entropy-lww-promise-eventual = All nodes hold the same values in the end.
anti-entropy-lww-promise-linearizable = A read may return an old value, and an acknowledged write may lose to one with a higher timestamp.
anti-entropy-lww-promise-available = Any node answers, whatever it is cut off from.

role-replica = Replica
lww-discards = discards { $client }'s write to key { $key } and acknowledges it: its clock says { $clock }, the kept version is from { $kept }
anti-entropy-repaired = took { $count ->
    [one] { $count } newer value
   *[other] { $count } newer values
 } from { $peer }
lww-rounds = rounds
lww-lost-here = writes that lost here
invariant-newer-stays = rule of the last writer
breach-lww-newer = { $node } gives up a version of key { $key } for one with a lower timestamp
members-anti-entropy-lww = Each replica has the list of its peers from the start, so none joins later.
