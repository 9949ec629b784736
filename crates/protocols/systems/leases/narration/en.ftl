why-leases-rule = A worker serves clients while it holds the lease, which lasts { $value } from its last renewal.
    .rule = { $guard ->
        [fencing] Each new holder gets a higher fencing token, and the store rejects any token below the highest that it has seen.
        [check] The holder checks its own clock before it starts a write, but the store accepts every write that arrives.
       *[none] The holder continues until it is told that it has lost the lease, and the store accepts every write that arrives.
    }

## The lease

why-leases-expiry = { $node } waits for { $awaited }'s lease to expire: { $elapsed } of { $limit }.
    .past = { $node } waited for { $awaited }'s lease to expire, because { $awaited } had stopped renewing it.
    .rule = The lock service cannot tell a failed holder from a slow one, so no other worker gets the lease until it has expired.
why-leases-expired = The lease of { $awaited } has run out, but { $node } has not yet recorded that.
    .rule = The lock is free only once a majority of the lock servers has stored the expiry.
why-leases-abandoned = { $awaited } no longer claims its lease, but { $node } waits for it to expire: { $elapsed } of { $limit }.
    .past = { $node } waited for a lease to expire that { $awaited } no longer claimed.
    .rule = A lease ends only by expiring. A worker that has restarted or given it up must ask again like any other.
why-leases-free = The lease is free, and goes to the first worker that asks the lock service's leader.
    .rule = Workers ask every { $value }. A worker that gets no answer tries the next lock server.
why-leases-no-workers = The lease is free, but no worker can reach { $node }, the leader of the lock service.
    .rule = Only a worker that holds the lease serves clients, and only the leader of the lock service can grant it.
why-leases-handover = { $node } waits for { $awaited } to confirm that it has the lease.
    .rule = The lock service answers once a majority of its servers has stored the new holder and its token.
why-leases-late-load = The round trip between { $node } and { $awaited } takes { $trip }, which is longer than the polling interval of { $timeout }.
    .rule = A new holder must first load the document from the store. It asks again after each interval and ignores the earlier reply, so it never starts serving.
why-leases-short-lease = The round trip between { $node } and { $awaited } takes { $trip }, which is longer than the lease of { $timeout }.
    .rule = A worker counts its lease from the moment that it asked, so the lease has expired by the time the grant arrives.
why-leases-unrenewed = { $node } cannot renew its lease, but keeps serving until it expires: { $elapsed } of { $limit }.
    .past = { $node } could not renew its lease, but kept serving on the time that was left.
    .rule = A renewal needs the lock service's leader and a majority of its servers. Reads and writes need only the store.
why-leases-unchecked = { $node } cannot renew its lease, but keeps serving because it never checks the expiry.
    .rule = The lock service can give the lease to another worker, and then both write to the store.
why-leases-former-holder = { $node } still claims the lease with token { $token }, but { $holder } holds it now.
    .rule = { $guard ->
        [fencing] Once the store has seen { $holder }'s higher token, it rejects every request with token { $token }.
        [check] The store ignores tokens, so a write that has passed { $node }'s clock check can still overwrite newer data.
       *[none] The store ignores tokens, so { $node }'s next write can overwrite newer data.
    }
why-leases-holder-without-store = { $node } holds the lease, but cannot reach the store, { $awaited }.
    .rule = It still renews its lease, and the lock service checks nothing else, so no other worker can take over.
why-leases-holder-without-clients = { $node } holds the lease, but no client can reach it.
    .rule = It still renews its lease, and the lock service checks nothing else, so no other worker can take over.
why-leases-slow-holder = { $node } is slow, but it keeps the lease as long as its renewals arrive in time.
    .rule = Every request goes through the holder, so it sets the pace.
why-leases-standby = { $holder } holds the lease, and does not need { $node } to serve clients.
    .rule = A worker on standby only asks for the lease, and redirects clients to the holder.
why-leases-clock-went-back = { $node }'s wall clock has jumped back, so it believes that its lease needs no renewal yet.
    .rule = The lock service times the lease on a monotonic clock, so it can expire a lease that the holder still claims.
why-leases-wrong-clock = The wall clock of { $node } is wrong, but a constant error does not change the length of a lease.
    .rule = A worker compares two readings of its own clock, so only a jump or drift during the lease misleads it.

## The lock service and the store

why-leases-no-majority = { $have ->
    [0] No lock server is running, so the lease can be neither granted nor renewed.
    [one] No lock server can reach another, and a grant or renewal needs { $need } of the { $voters }.
   *[other] Only { $have } of the { $voters } lock servers are connected, and a grant or renewal needs { $need }.
 }
    .badge = reaches { $have }, needs { $need }
    .rule = The lock service keeps the holder in a Paxos log. Without a majority it waits, instead of risking two holders.
why-leases-no-disks = { $have ->
    [0] No connected lock server can sync to disk, so the lease can be neither granted nor renewed.
   *[other] Only { $have } of the { $voters } lock servers can sync to disk, and a grant or renewal needs { $need }.
 }
    .rule = The holder and its token must be on a majority of the disks, so that a failover never reuses a token.
why-leases-silent-store = The store, { $awaited }, does not answer, and every read and write needs it.
    .rule = The lease only decides which worker may use the store. The store has no replica, so a new holder would not help.
why-leases-store-without-disk = The store, { $awaited }, cannot sync to disk, so it cannot acknowledge writes.
    .rule = It replies only once the document and the highest token are on disk, so reads wait behind the first blocked write.
why-leases-slow-server = Slowing down { $node } does not delay any request.
    .rule = In this model, only workers need CPU time. The lock servers and the store wait only for the network and their disks.

## Risks

why-leases-unguarded = A former holder keeps writing until it is told that it has lost the lease.
    .rule = The store ignores tokens, and each write replaces the whole document, so it undoes the new holder's writes.
why-leases-checked = The holder checks its lease before a write, but the lease can expire before the write arrives.
    .rule = A pause, a delayed message or a wrong clock defeats the check. The store ignores tokens, so it accepts the late write.
why-leases-two-claims = A holder that is paused, or whose clock is wrong, can miss the end of its lease.
    .rule = No lease can prevent that. Fencing tokens make it harmless, because the store rejects the older token.
why-leases-lost-disk = The store and the lock servers are assumed to keep what they have synced to disk.
    .rule = The store has the only durable copy of the document, and a lock server that forgets its log can help reuse a token.

## Decisions

why-lease-expired =
    .rule = The lock service ends a lease that has not been renewed for { $value }, whether or not its holder knows.
    .phase = Lease expiry
why-lease-lost =
    .rule = { $guard ->
        [fencing] A holder stops when its clock says that the lease has expired, or when the lock service or the store rejects it.
        [check] A holder stops when its clock says that the lease has expired, or when the lock service refuses a renewal.
       *[none] The holder does not check its clock, so it stops only when a reply from the lock service ends its lease.
    }
why-lease-granted =
    .rule = A free lease goes to the first worker that asks, together with the next fencing token.
    .phase = Lease handover
why-lease-fenced =
    .rule = The store remembers the highest token that it has seen and rejects lower ones, so a former holder cannot overwrite newer data.
why-lease-overwrites =
    .rule = Without fencing, the store accepts any write. Each write replaces the whole document, so it undoes the new holder's writes.
why-lease-store-starts-empty =
    .rule = The store has no replica. Reads find nothing until the holder's next write stores the document from its memory.
why-lease-lock-starts-empty =
    .rule = It learns the log from the leader again. But it votes at once, and Paxos is safe only if replicas never forget.

## Trade-offs

tradeoff-leases-ttl =
    .lower = A shorter pause or outage is now enough to cost a healthy holder its lease.
    .higher = After the holder crashes, clients wait up to { $value } for the next one.
tradeoff-leases-poll =
    .lower = Workers on standby send more requests to the lock service, and give up on each one sooner.
    .higher = A free lease stays unused for longer.
tradeoff-leases-guard =
    .fencing = The store has to check a token on every request, which not every storage system can do.
    .check = The store does not check tokens, so a pause after the clock check can still cause a late write.
tradeoff-leases-clock =
    .monotonic = A monotonic clock never jumps, but it can still drift.
