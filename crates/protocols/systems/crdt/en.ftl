# Conflict-free replicated data types.

crdt-text = CRDT: a text
    .summary = Several people write in one text, each in a copy of their own. What they type offline is merged later, letter by letter.
crdt-counter = CRDT: a counter
    .summary = Every site counts by itself, and all sums come together. No update is lost, and none counts twice.
crdt-set = CRDT: a set
    .summary = Every site adds and removes at once. If one site adds what another one removes, it stays.
crdt-register = CRDT: a register
    .summary = Every site sets the value at once. Of values set at the same time, the last one stays, or all do.

crdt-param-type = Type
    .help = What is replicated. Besides the CRDTs there is what one writes without a thought of merges.
    .pn = Up and down (PN-counter)
    .g = Only up (G-counter)
    .largest = One number, the larger wins
    .added = One number, merges add
    .last_writer = The last writer wins
    .multi_value = All concurrent values
    .arrival = What arrives last wins
    .add_wins = Additions win (OR-set)
    .plain = Without tags
    .rga = Letters with names (RGA)
    .index = Letters by position
crdt-param-by = Updates travel
    .help = As whole states, as the part that the other one lacks, or as operations that everybody applies once, in causal order.
    .state = As states
    .delta = As deltas
    .operations = As operations
crdt-param-interval = Every
    .help = How often a replica tells another one, drawn at random. By operations: for so long at least it waits for an acknowledgement before it sends again.
crdt-param-sync =
    .help = Time until an update is durable. The client's answer waits for it, and so does everything that is sent.
crdt-param-check = Sites check what is left
    .help = A site takes away only what it sees. Others may take the same at the same time.
crdt-param-broken =
    .help = A mistake to find. The promises stay as they are, so that the run shows which one it breaks.
    .adds = Merges add
    .twice = Operations count twice
    .one_value = Merges keep one value
    .no_context = Merges forget removals
    .no_order = New letters go anywhere
crdt-series-divergent-keys = Keys that differ
crdt-series-missing = Updates not seen everywhere
crdt-series-sent = Sent between replicas
    .unit = KB
crdt-lane-agreement = Agreement
crdt-promise-eventual = All replicas show the same in the end.
crdt-promise-eventual-never = Replicas may differ for ever.
crdt-promise-strong-convergence = Replicas that have seen the same updates show the same.
crdt-promise-strong-never = Replicas that have seen the same updates may show different things.
crdt-promise-as-specified = Each replica shows what the updates that it has seen come to.
crdt-promise-specified-never = Updates may be lost, or count twice.
crdt-promise-linearizable = A replica answers at once, with what it has seen so far.
crdt-promise-enough = Two sites may both give away the last one.
crdt-promise-available = A replica answers its clients, whatever it is cut off from.
judge-strong-convergence = Same updates, same value
judge-as-specified = Updates count as they should
judge-enough = Never below zero

role-replica = Replica
role-editor = Editor
crdt-joined = learns of { $count ->
    [one] an update
   *[other] { $count } updates
 } from { $peer }
crdt-holds-back = holds back update { $number } of { $peer }: one that came before it is missing
crdt-none-left = sells nothing to { $client }: it sees { $left } left
crdt-below-zero = finds { $value } left of { $key }: another site had given the same away
crdt-several = keeps several values of { $key } that were set at the same time: { $value }
crdt-parts = what it is made of
crdt-seen = updates seen
crdt-deltas = deltas kept
crdt-early = updates held back
crdt-sent = sent
crdt-vector = updates seen, by site
crdt-acks = what others have
crdt-tree = letters, each under the one it follows
invariant-as-updates-say = what updates come to
invariant-same-updates-same-value = same updates, same value
invariant-not-below-zero = never below zero
invariant-latest-seen = the latest updates
breach-crdt-odd = { $node } shows { $value } for { $key }, but the updates that it has seen come to { $expected }
breach-crdt-apart = { $node } and { $peer } have seen the same updates, and show { $value } and { $other } for { $key }
breach-crdt-below-zero = { $node } has { $value } left of { $key }
breach-crdt-missed = { $node } answers a read of { $key } without { $count ->
    [one] an update that was
   *[other] { $count } updates that were
 } acknowledged elsewhere
members-crdt-text = Each update is named after its site, and all sites know each other from the start.
members-crdt-counter = Each update is named after its site, and all sites know each other from the start.
members-crdt-set = Each update is named after its site, and all sites know each other from the start.
members-crdt-register = Each update is named after its site, and all sites know each other from the start.

phrase-erased-letter = { $site }, update { $update }, erased
phrase-letter = { $site }, update { $update }
phrase-either-value = { $first } or { $second }
phrase-empty = empty
phrase-elements = { $number } things
