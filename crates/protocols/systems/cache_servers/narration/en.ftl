why-cache-servers-rule = Each client finds a key's cache server, and queries the database on a miss.
    .rule = { $placement ->
        [modulo] The server is the key's hash modulo the number of servers, so most keys move if that number changes.
        [plain-ring] A key goes to the next point on the hash ring. Each server has only one, so their shares are uneven.
        [ring] A key goes to the next point on the hash ring. Each server has { $points }, so a change moves only small arcs.
        [slots] A key's hash selects one of 1,024 slots, and a change of servers moves only their own slots.
        [ranges] Each server has one range of keys, so neighbors stay together, and keys that keep rising all go to one server.
       *[other] The key's hash selects the server, and a new server takes only its own share of the keys.
    }
why-cache-servers-no-database = Clients get no answer from { $awaited }, so their writes and cache misses cannot finish.
    .rule = Only the database stores writes and fills the cache. Reads that hit the cache still succeed.
why-cache-servers-database-full = { $awaited } refuses every write, because its disk is full.
    .rule = A write must reach the database's disk before anything else happens. Reads need no disk space, so they still work.
why-cache-servers-database-stalled = Every write waits for the stalled disk of { $awaited }.
    .rule = The database commits a write only once it is on disk. Until then, reads return the previous value.
why-cache-servers-database-slow = { $awaited } is slow, so writes and cache misses take longer.
    .rule = Only cache hits avoid the database. It runs a limited number of queries at once, and the rest queue.
why-cache-servers-refuses = { $awaited } refuses connections, so the reads that hash to it go straight to the database.
    .rule = { $eject ->
        [on] Once the failures in a row reach { $failures }, a client ejects the server and hashes its keys to the others.
       *[off] Auto-eject is off, so clients keep hashing keys to it, and each of those reads adds to the database's load.
    }
why-cache-servers-silent = { $awaited } does not answer, so each request that needs it first waits for a timeout of { $timeout }.
    .rule = A read then goes to the database. A write is acknowledged although the server may still have the old value.
why-cache-servers-slow = { $awaited } is slow, and clients wait up to { $timeout } for each of its answers.
    .rule = The hash alone decides which server caches a key. A client goes on without it only after the cache timeout.
why-cache-servers-stand-in = { $node } stands in for the ejected { $awaited }, and serves old copies that no write has invalidated.
    .rule = A stand-in keeps what it has cached, even from an earlier ejection. A client that uses { $awaited } sends its invalidations only there.
why-cache-servers-returned = { $node } serves old copies, because it missed invalidations while it was ejected or unreachable.
    .rule = A client sends no invalidations to a server that it has ejected, and nothing empties that server before it is used again.
why-cache-servers-ejected = { $awaited } is ejected from the server list of { $node }: { $elapsed } of { $limit }.
    .past = { $awaited } was ejected from the server list of { $node }.
    .rule = Those clients neither read from it nor invalidate its keys, so it may hold stale values when it returns.

why-cache-servers-no-leases = Without leases, a cache server stores any value that a client has read from the database.
    .rule = If a write invalidates the key between the read and the store, the old value stays in the cache.
why-cache-servers-warm-up = After the server list changes, a client copies missing values from their previous server.
    .rule = That server may not have received the latest invalidation, so an old value can spread to the new one.
why-cache-servers-invalidation = A write commits in the database first, and invalidates the cached value afterward.
    .rule = A cache server returns the old value until the invalidation arrives, and the write succeeds even if it never does.
why-cache-servers-lost-disk = { $awaited } has the only durable copy of the data.
    .rule = The cache is not a backup, so losing the database's disk loses acknowledged writes.

why-cache-ejects =
    .rule = Each client keeps its own server list, and leaves out a failing server for a fixed time before it tries again.
why-cache-places =
    .rule = The hashing scheme decides how many keys move. A key that moves is looked up on a server that may not have it.
why-cache-joins =
    .rule = The keys that move to the new server miss until clients have filled its cache.
why-cache-leaves =
    .rule = A cache server hands nothing over, so its keys miss until clients have cached them elsewhere.
why-cache-database-restarts =
    .rule = The database recovers only from its own disk. The cache is not a backup, and it keeps any values that it had.
why-cache-restarts-empty =
    .rule = A cache server keeps its values only in memory. Each key misses until a client has read it from the database again.

tradeoff-cache-servers-eject =
    .on = Clients can disagree about the server list, and an ejected server misses invalidations.
    .off = While a server is down, its keys are not cached, and each of their requests may wait for a timeout.
tradeoff-cache-servers-silence =
    .lower = A server that is merely slow now also sends its reads to the database.
    .higher = A request that needs a silent server now waits { $value } for it.
tradeoff-cache-servers-connections =
    .higher = The database needs the cores to run that many queries at once.
tradeoff-cache-servers-warm-up =
    .on = A client can copy a stale value from the previous server.
    .off = Every key that moves is a miss, which adds load on the database.
tradeoff-cache-servers-leases =
    .on = The cache server must track a lease for each miss, and it rejects some fills.
tradeoff-cache-servers-copies =
    .higher = The cache needs more memory, and every write waits for more invalidations.
    .lower = Fewer servers share the reads of a hot key.
tradeoff-cache-servers-placement = All clients have to switch together, and most keys miss once when they do.
