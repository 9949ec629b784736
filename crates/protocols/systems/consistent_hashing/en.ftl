# A hash ring whose servers join and leave.

consistent-hashing = Consistent hashing
    .summary = Keys and nodes hash onto one ring. A key belongs to the next node clockwise.
consistent-hashing-param-virtual-nodes = Virtual nodes
    .help = Points of each node on the ring. More points make more even shares.
    .unit = each
consistent-hashing-param-stock = Keys stored
    .help = Keys that are there from the start, besides those that clients write.
consistent-hashing-param-batch = Keys per copy
    .help = How many keys one copy message carries.
consistent-hashing-param-pace = Copy every
    .help = Pause between two copies from the same owner; also how long an answer is waited for.
consistent-hashing-param-sync =
    .help = Time until a write is durable; the client's answer waits for it.
consistent-hashing-param-broken =
    .help = A mistake to find: a joiner answers for its keys before their old owner has stopped; or who hands keys over does not send what was written since they were copied; or a joiner never answers for keys that were handed over to it.
    .early = Answers too early
    .no_latest = Forgets the latest writes
    .unclaimed = Keys that nobody answers for
consistent-hashing-series-keys-moved = Keys moved
consistent-hashing-series-moved-share = Share of keys moved
consistent-hashing-series-modulo-share = Share that hash mod N would move
consistent-hashing-lane-members = Members
consistent-hashing-action-add-node = Add a node
consistent-hashing-action-decommission = Leave the ring
    .short = Leave
consistent-hashing-promise-durable = A move of keys loses no acknowledged write.
consistent-hashing-promise-linearizable = At any time at most one node answers for a key.
consistent-hashing-promise-live = Each key has one copy: while its owner is away, its requests fail.

role-shard = Shard
ring-joins = joins the ring and begins to copy its keys
ring-hands-over = stops answering for the keys of { $joiner } and sends the { $count } that changed since they were copied
ring-takes-over = answers for the keys that were { $owner }'s
ring-breach-owners = { $old } and { $new } both answer for the keys that move from one to the other
ring-leaves = begins to leave: its neighbours on the ring copy its keys
ring-left = has left the ring
ring-is-leaving = leaving: its neighbours copy its keys
ring-is-out = has left the ring
ring-keys = keys
ring-token = Murmur3 token
ring-way-any = A client asks any node. All of them know the ring.
ring-way-owner = Whoever is asked sends the request on to { $owner }, whose point is the next one clockwise.
ring-requests = requests
ring-orphans = orphans

phrase-shards = { $number } shards
