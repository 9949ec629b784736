dynamo = Dynamo
    .purpose = Always accepts writes
    .summary = Amazon's 2007 store for shopping carts uses sloppy quorums to stay available for writes. Vector clocks detect concurrent versions, and the client merges them.
dynamo-group-quorum = Replicas and quorums
dynamo-group-versions = Versions
dynamo-group-requests = Requests
dynamo-group-ring = Ring
dynamo-group-repair = Repair
dynamo-param-copies = Replicas (N)
    .help = Each object is stored on the first N nodes of its preference list.
dynamo-param-read = Read quorum (R)
    .help = How many replicas must respond to a get. The coordinator asks all N.
dynamo-param-write = Write quorum (W)
    .help = How many replicas must acknowledge a put. The coordinator writes to all N.
dynamo-param-patience = Replica timeout
    .help = How long a node waits for a response before it marks the peer as failed and tries the next node in the preference list.
dynamo-param-versioning = Versioning
    .help = Dotted version vectors keep all concurrent versions as siblings. With the paper's vector clocks, if two concurrent puts go through the same node, one is lost. With last write wins, only the version with the highest timestamp is kept.
    .dots = Dotted version vectors
    .clocks = Vector clocks
    .last_write = Last write wins
dynamo-param-clock-limit = Vector clock size limit
    .help = The maximum number of (node, counter) pairs in a vector clock. Above this limit, the oldest pair is dropped, and an old version can then look concurrent with a newer one.
dynamo-param-deletions = Tombstones for deleted items
    .help = A cart records its deletions, so that merging siblings cannot bring a deleted item back. This is not in the paper.
dynamo-param-coordination = Request coordination
    .help = Either a load balancer sends each request to a node, or the client library knows the ring and coordinates requests itself, which saves a hop.
    .server = Server-driven
    .client = Client-driven
dynamo-param-affinity = Sticky load balancing
    .help = The load balancer sends a client to the same node for as long as that node responds. Otherwise, it picks a random node for each request.
dynamo-param-writer = Write coordinator
    .help = Which replica coordinates a put. Choosing the fastest replica spreads the load and makes it more likely that a client reads its own writes.
    .fastest = Fastest replica of the preceding get
    .first = First node in the preference list
dynamo-param-partitions = Partitions (Q)
    .help = The ring is divided into Q partitions of equal size. With S nodes, each node holds Q/S tokens.
dynamo-param-hinted-handoff = Hinted handoff
    .help = The next healthy node stores writes for a failed replica (a sloppy quorum), and hands them off when that replica is back. Without hinted handoff, only the first N nodes count toward a quorum.
dynamo-param-read-repair = Read repair
    .help = After a get, the coordinator updates the replicas that returned stale versions.
dynamo-param-anti-entropy = Anti-entropy
    .help = Replicas compare Merkle trees in the background and exchange the objects that differ.
dynamo-param-interval = Anti-entropy interval
    .help = How often a node compares its Merkle trees with those of a random peer.
dynamo-param-storage = Write durability
    .help = Whether a replica syncs a write to disk before acknowledging it. Buffering in memory is faster, but this model flushes the buffer only once a second, so a crash can lose writes.
    .durable = Sync to disk
    .buffered = Buffer in memory
    .one_durable = Buffer, but one replica syncs
dynamo-param-sync =
    .help = How long it takes to sync writes to disk (fsync).
dynamo-param-broken =
    .help = Plants a bug for you to find: the client picks one sibling instead of merging them, or a hinted replica is deleted before it reaches the intended node.
    .one_sibling = The client keeps only one sibling
    .hint_gone = A hint is deleted before it is acknowledged
dynamo-series-differ = Carts with diverged replicas
dynamo-series-siblings = Carts with siblings
dynamo-series-hints = Hinted replicas
dynamo-series-diverged = Gets that returned siblings
dynamo-series-repaired = Read repairs
dynamo-series-synced = Anti-entropy repairs
dynamo-lane-agreement = Convergence
dynamo-action-add-node = Add a node
dynamo-action-decommission = Leave the ring
    .short = Leave
dynamo-action-join = Join the ring
dynamo-promise-linearizable = A read may miss an earlier write, and a deleted item may come back.
dynamo-promise-items = A newer version of a cart keeps every item that no client has deleted.
dynamo-promise-items-clocks = With plain vector clocks, two concurrent puts through the same node can lose an item.
dynamo-promise-items-last-write = With last write wins, concurrent puts or clock skew can lose an item.
dynamo-promise-overlap = If R + W > N and no fallback node is involved, a get sees every acknowledged put.
dynamo-promise-eventual = All replicas of a cart converge.
dynamo-promise-durable = Once all nodes are back up, each acknowledged write or a newer version is on at least one of them.
dynamo-promise-available = No client goes unserved for more than 10 s.

role-dynamo = Node
dynamo-carts = carts
dynamo-hints = hinted replicas
dynamo-peers = peer status
dynamo-tokens = tokens
dynamo-tree = Merkle tree
dynamo-md5 = MD5
dynamo-partition = partition
dynamo-way-any = The client contacts any node, which forwards the request to a replica of the cart.
dynamo-way-list = The preference list starts with the partition's owner and continues clockwise around the ring.
dynamo-is-out = is not in the ring
dynamo-suspects = marks { $node } as failed because it does not respond
dynamo-back = hears from { $node } again
dynamo-stands-in = stores a hinted replica of { $key } for { $node }
dynamo-hands-over = hands off { $count ->
        [one] { $count } hinted replica
       *[other] { $count } hinted replicas
    } to { $node }
dynamo-sends-on = forwards the request for { $key } to { $node }
dynamo-diverged = finds { $count } concurrent versions (siblings) of { $key }
dynamo-merges = merges { $count } siblings of { $key } into { $items }
dynamo-older = discards a write to { $key } because the stored version has a later timestamp
dynamo-read-repair = repairs the stale replica of { $key } on { $node }
dynamo-differ = compares Merkle trees with { $node } and finds that { $count ->
        [one] { $count } cart differs
       *[other] { $count } carts differ
    }
dynamo-joins = joins the ring
dynamo-leaves = leaves the ring and starts to transfer its carts
dynamo-hears-joins = learns that { $node } has joined
dynamo-hears-leaves = learns that { $node } has left the ring
dynamo-transfers = transfers { $count ->
        [one] { $count } cart
       *[other] { $count } carts
    } of partition { $partition } to { $node }
dynamo-gives-up = drops partition { $partition } because all of its replicas have the data
invariant-items-stay = no lost items
invariant-gets-meet-puts = get-put quorum overlap
invariant-acknowledged-there = durability of acknowledged writes
invariant-siblings-stay = no lost siblings
invariant-hints-arrive = no lost hints
dynamo-breach-items = { $key } lost { $items }, which no client deleted
dynamo-breach-missed = { dynamo-breach-missed.headline }: { dynamo-breach-missed.detail }
    .headline = a read of { $key } missed an acknowledged write
    .detail = { $items }
dynamo-breach-sibling = a node dropped a version of { $key } that no other version supersedes
dynamo-breach-hint = a hinted replica of { $key } was deleted before { $node } had it
dynamo-breach-gone = { dynamo-breach-gone.headline }: { dynamo-breach-gone.detail }
    .headline = an acknowledged write to { $key } is missing from every node
    .detail = { $items }

phrase-versions = { $number } versions
phrase-carts = { $number } carts
phrase-does-not-answer = not responding
phrase-empty-cart-version = nothing [{ $clock }] at { $time } s

# The scene.
scene-dynamo-cluster = N = { $n } replicas, R = { $r } to read, W = { $w } to write
scene-dynamo-preference-list = Preference list: { $nodes }
scene-dynamo-handoff = hinted handoff
    .remark = { $who } was updated by hinted handoff.
scene-dynamo-read-repair = read repair
    .remark = { $who } was updated by read repair.
scene-dynamo-anti-entropy = anti-entropy
    .remark = { $who } was updated by anti-entropy.
scene-dynamo-up-to-date = Replicas up to date
scene-dynamo-versions = Current versions
scene-dynamo-items-back = Removals undone
scene-dynamo-items-lost = Items lost
scene-dynamo-hints-stored = Hints stored
scene-dynamo-empty = empty
scene-dynamo-items =
    { $count ->
        [one] { $count } item
       *[other] { $count } items
    }
scene-dynamo-carts =
    { $count ->
        [one] 1 cart
       *[other] { $count } carts
    }
scene-dynamo-not-member = not in the ring
scene-dynamo-hint-for = hint for { $node }
    .remark = It holds a hint for { $node }.
scene-dynamo-siblings =
    { $count ->
        [one] { $count } sibling
       *[other] { $count } siblings
    }
    .remark = { $who } keeps these { $count } concurrent versions as siblings.
scene-dynamo-adding = adding { $item }
scene-dynamo-removing = removing { $item }
scene-dynamo-reading = reading the cart
scene-dynamo-added = added { $item }
    .remark = That write added { $item }.
scene-dynamo-added-lost = added { $item }, now lost
scene-dynamo-removed = removed { $item }
    .remark = That write removed { $item }.
scene-dynamo-read = read cart: { $items }
scene-dynamo-read-empty = read an empty cart
scene-dynamo-versions-of = Versions of “{ $key }”
scene-dynamo-with-dots = in brackets: a dotted version vector, which counts the writes that each node coordinated
    .spoken = each has a dotted version vector, which counts the writes that each node coordinated
scene-dynamo-with-clocks = in brackets: a vector clock, which counts the writes that each node coordinated
    .spoken = each has a vector clock, which counts the writes that each node coordinated
scene-dynamo-with-timestamps = the highest timestamp wins
scene-dynamo-with-items = each box is one version of the cart, with its items
scene-dynamo-quorum = Quorum
scene-dynamo-read-quorum = Read quorum
scene-dynamo-write-quorum = Write quorum
scene-dynamo-stored = Stored
    .version = { $who } stores { $what }.
scene-dynamo-overwritten = Overwritten
    .version = { $who } has discarded { $what }.
scene-dynamo-merkle-root = Merkle root
scene-dynamo-next-in-line = stands in if a replica is unreachable
    .status = { $who } stands in if a replica is unreachable.
scene-dynamo-item-back = deleted { $items } is back
    .remark = The removal of { $items } has been undone.
    .status = The removal of { $items } has been undone.
scene-dynamo-item-lost = { $items } is lost
    .remark = The cart has lost { $items }.
    .status = The cart has lost { $items }.
scene-dynamo-diverged = diverged
    .remark = { $who } has diverged from another replica.
scene-dynamo-stale = stale
    .remark = { $who } is out of date.
    .status = { $who } is out of date.
scene-dynamo-timestamp = timestamp { $time }
scene-dynamo-ring = Hash ring
scene-dynamo-partitions = { $count } equal partitions
scene-dynamo-owner = Owner
    .keys = { $is_named ->
        [true] The owner of { $place } is { $what }.
       *[false] The nodes share { $place }.
    }
scene-dynamo-legend-version = Version, colored by coordinator
    .spoken = { "" }
scene-dynamo-legend-stale = Stale
    .spoken = superseded
scene-dynamo-legend-hint = Hinted replica
    .spoken = as a hinted replica
scene-dynamo-legend-owned = Owned partition
scene-dynamo-legend-replicated = Replicated partition
scene-dynamo-with-tombstone = { $items }, tombstone for { $removed }
scene-dynamo-merge-of = How “{ $key }” was merged
scene-dynamo-concurrent = the writes did not see each other, so Dynamo kept them as siblings
scene-dynamo-column-read = Read
    .version = { $who } read { $what }.
scene-dynamo-column-wrote = Wrote
    .version = { $who } wrote { $what }.
scene-dynamo-earlier-write = Earlier write
scene-dynamo-merged = merged the siblings
    .remark = That write merged the siblings.
scene-dynamo-merged-back = union: { $items } is back
    .remark = That write is the union of the siblings, which brings back { $items }.
scene-dynamo-legend-sibling = Sibling written through { $node }
scene-dynamo-got-siblings =
    { $count ->
        [one] got { $count } sibling
       *[other] got { $count } siblings
    }
    .remark = { $count ->
        [one] { $who } received this version.
       *[other] { $who } received these { $count } versions as siblings.
    }
