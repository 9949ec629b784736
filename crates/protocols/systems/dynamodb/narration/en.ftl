why-dynamodb-rule = Each partition's leader acknowledges a write once a majority of its replicas has it on disk.
    .rule = { $reads ->
        [strong] Strongly consistent reads also go to the leader, which answers them only while its lease is valid.
        [index] Reads go to the global secondary index, which receives each write asynchronously, so they can be stale.
       *[eventual] Eventually consistent reads go to any replica, so they can be stale, but they do not need a leader.
    }
why-dynamodb-global-rule = Each region commits writes on its own replicas, and sends them to the others asynchronously.
    .rule = By default, a region never waits for another. If two regions write the same item concurrently, the later timestamp wins.

## Failover

why-dynamodb-no-majority = { $have ->
    [0] No replica of partition { $partition } is running ({ $awaited }), and a write needs { $need } of { $voters }.
    [one] { $node } reaches no other replica of partition { $partition }, and a write needs { $need } of { $voters }.
   *[other] Only { $have } of the { $voters } replicas of partition { $partition } are connected, and a write needs { $need }.
 }
    .badge = reaches { $have }, needs { $need }
    .rule = Writes, leases and the replacement of a replica all need a majority. Eventually consistent reads need only one replica.
why-dynamodb-no-disks = A write to partition { $partition } needs a majority, { $need } of { $voters }, but { $awaited } cannot store it.
    .rule = A replica votes only if it has a complete copy and can sync the record to disk.
why-dynamodb-silent-leader = Partition { $partition } waits to hear from its leader, { $awaited }: { $elapsed } of { $limit }.
    .past = Partition { $partition } waited to hear from its leader, { $awaited }.
    .rule = The leader may only be slow, so followers wait at least { $value }, counted from its last heartbeat. No write commits meanwhile.
why-dynamodb-no-leader = Partition { $partition } has no leader, and a replica's timeout expires in { $left }.
    .past = Partition { $partition } had no leader, and waited for a replica's timeout to expire.
    .rule = A replica tries to become the leader only after it has heard from none for at least { $value }.
why-dynamodb-no-candidate = Partition { $partition } has no leader, and none of its working replicas can become one.
    .rule = A log replica can vote, but it stores no items, so it cannot lead.
why-dynamodb-deaf-leader = { $node } still sends heartbeats for partition { $partition }, but the replies do not reach it.
    .rule = It can neither commit nor renew its lease, and its heartbeats keep the followers from electing another leader.
why-dynamodb-promises = { $node } waits for a majority to elect it as the leader of partition { $partition }.
    .rule = Each vote tells it which records may be committed, and how long the previous leader's lease can still last.
why-dynamodb-old-lease = { $node } is elected for partition { $partition }, but waits for the old lease to expire: { $elapsed } of { $limit }.
    .past = { $node } was elected for partition { $partition }, but waited for the old lease to expire.
    .rule = The previous leader might still be answering strongly consistent reads, so no write may commit until its lease is over.
why-dynamodb-own-lease = { $node } is elected for partition { $partition }, but serves only once it has a lease and the whole log.
    .rule = A majority grants the lease by answering a heartbeat. The leader must also apply every record from before its election.
why-dynamodb-rival = { $awaited } cannot hear { $node }, the leader of partition { $partition }, and will start an election.
    .rule = It does not ask the other replicas first, so one broken link is enough to depose a healthy leader.

## Repair

why-dynamodb-log-copy = { $leader } commits with a majority, while { $node } copies the log of partition { $partition }: { $elapsed } of { $limit }.
    .past = { $node } copied the recent log of partition { $partition }, while { $leader } committed with a majority.
    .rule = A log replica needs no items, so it can replace a silent replica much sooner than a full copy can.
why-dynamodb-full-copy = { $node } copies the items of partition { $partition }, while { $leader } commits without it: { $elapsed } of { $limit }.
    .past = { $node } copied the items of partition { $partition }, while { $leader } committed without it.
    .rule = A new replica, or one that has lost its disk, neither votes nor serves reads until it has a full copy.
why-dynamodb-stand-in = The log replica { $node } votes in partition { $partition }, in place of a storage replica.
    .rule = It stores only the log, so it counts toward a write's majority, but it can neither lead nor serve reads.
why-dynamodb-no-vote = No partition waits for { $node }, which { $node-count ->
    [one] is not a voting replica.
   *[other] are not voting replicas.
 }
    .rule = A write needs only a majority of its partition's voters. Other nodes matter only when a replica has to be replaced.

## Routers

why-dynamodb-no-routers = No client gets an answer from a request router.
    .rule = Every request goes through a router, which checks the table's capacity and finds the partition.
why-dynamodb-silent-router = { $awaited } { $awaited-count ->
    [one] does not answer, so its clients move to another router.
   *[other] do not answer, so their clients move to another router.
 }
    .rule = Routers store no data and are interchangeable. In this model, a client switches once a request has failed or timed out.
why-dynamodb-own-router = { $node } uses only the router { $awaited }, which does not answer.
    .rule = A client of a global table stays with its region's router. Failing over to another region is up to the application.
why-dynamodb-slow-router = { $node } is slow, so every request that it forwards takes longer.
    .rule = In this model, a client stays with its router as long as that router answers in time.
why-dynamodb-cached-map = { $node } keeps routing requests without waiting for the metadata service, { $awaited }.
    .rule = A router uses its cached partition map and reuses its last capacity grant, which works until a leader changes.
why-dynamodb-stale-map = { $node } cannot find the leader of partition { $partition }, because it gets no updates from { $awaited }.
    .rule = Leaders report to the metadata service, and routers cache its map. Without it, a router knows only the leaders in its cache.
why-dynamodb-unreachable-leader = { $node } cannot reach { $awaited }, the leader of partition { $partition }.
    .rule = Writes and strongly consistent reads need the leader. It keeps its role as long as it reaches a majority of the replicas.
why-dynamodb-silent-replica = { $node } still lists { $awaited } for reads of partition { $partition }, and tries another replica after { $delay }.
    .rule = In this model, a router picks a random replica from its cached map, which drops a replica only once the leader has reported it as silent.

## Capacity

why-dynamodb-hot-partition = { $node } throttles writes, because partition { $partition } has reached { $units } write units per second.
    .rule = Each partition has this fixed limit, however much capacity the table has left. DynamoDB may split a hot partition, but this model does not.
why-dynamodb-write-capacity = { $node } throttles writes, because its share of the table's write capacity is used up.
    .rule = The table's limit in write units per second is { $value }. Admission control divides it among the routers.
why-dynamodb-read-capacity = { $node } throttles reads, because its share of the table's read capacity is used up.
    .rule = The table's limit in read units per second is { $value }. Admission control divides it among the routers.

## Asynchronous copies

why-dynamodb-index-behind = { $node } cannot send the changes of partition { $partition } to { $awaited }, so the index falls behind.
    .rule = The index is updated asynchronously, so writes still succeed. The stream later resumes where it stopped.
why-dynamodb-region-behind = { $node } cannot send the changes of partition { $partition } to { $awaited }, so region { $region } falls behind.
    .rule = Both regions keep accepting writes. When they reconnect, the write with the later timestamp wins each conflict.
why-dynamodb-leader-clock = { $node } timestamps the writes of partition { $partition } with a clock that is wrong.
    .rule = The later timestamp wins a conflict between regions, so an older write can replace a newer one.
why-dynamodb-follower-clock = The wall clock of { $node } is wrong, but only leaders assign timestamps.
    .rule = Leases and timeouts measure elapsed time, so they do not depend on the time of day.

## Risks

why-dynamodb-eventual-reads = An eventually consistent read goes to any replica, which may not have the latest write yet.
    .rule = A write is acknowledged once a majority has it, and a follower applies it only when the leader reports the commit.
why-dynamodb-index-reads = The global secondary index receives each write only after it has been acknowledged.
    .rule = Reads from the index are always eventually consistent, so they can miss recent writes.
why-dynamodb-regional-reads = A read sees only the writes that have reached its own region.
    .rule = Regions replicate asynchronously, so even a strongly consistent read can miss another region's acknowledged write.
why-dynamodb-lease-reads = The leader answers strongly consistent reads on its own while its lease is valid.
    .rule = The lease is safe only if the replicas' clocks drift apart no faster than assumed.
why-dynamodb-last-writer = Every region acknowledges writes without asking the others.
    .rule = Of two concurrent writes to an item, only the one with the later timestamp is kept (last writer wins).
why-dynamodb-lost-disks = A write is acknowledged once a majority of its partition's replicas has it on disk.
    .rule = It can be lost if all of those disks are lost before another replica has copied it.

## Decisions

why-dynamodb-doubts =
    .rule = After { $value } of silence, a follower asks first. It starts an election only if a majority cannot hear the leader.
why-dynamodb-doubts-all =
    .rule = After { $value } of silence, a follower asks first. It starts an election only if a majority cannot hear a leader.
why-dynamodb-drops =
    .rule = One broken link must not depose a healthy leader, so a follower needs a majority to confirm the failure.
why-dynamodb-lease-over =
    .rule = A lease lasts { $value } from the last heartbeat that a majority answered. After that, another leader may be serving.
why-dynamodb-falls =
    .rule = A leader steps down when it learns of a higher ballot. The writes that it has not acknowledged may still commit.
why-dynamodb-waits =
    .rule = Two leaders must never serve at once, and a lease lasts { $value } from the last heartbeat.
    .phase = Election
why-dynamodb-serves =
    .rule = An elected leader serves once the previous lease has expired and a majority has granted it its own.
    .phase = Lease handover
why-dynamodb-log-replica =
    .rule = A log replica restores the number of voters without copying any items, so the partition can survive another failure.
why-dynamodb-new-copy =
    .rule = A zone whose replica stays silent gets a full copy on another of its nodes.
why-dynamodb-returns =
    .rule = A storage replica that has caught up gets its vote back, because it can also lead and serve reads.
why-dynamodb-votes-again =
    .rule = A replica that has lost its disk has forgotten its votes, so the leader must add it again before it counts.
why-dynamodb-router-restarts =
    .rule = A router stores no data. It asks the metadata service for each partition that it needs.
why-dynamodb-directory-restarts =
    .rule = The map is only in memory, and leaders report their partitions again. Until then, routers use their caches.
why-dynamodb-loses =
    .rule = Of two concurrent writes to an item, only the one with the later timestamp is kept (last writer wins).

## Trade-offs

tradeoff-dynamodb-silence =
    .lower = A shorter pause or delay is now enough to cause a failover.
    .higher = After a real failure, the failover starts later.
tradeoff-dynamodb-lease =
    .lower = A leader now stops serving if no majority answers its heartbeats for { $value }.
    .higher = A new leader waits longer for the old lease to expire.
tradeoff-dynamodb-asks-first =
    .on = Every failover takes one more round trip.
    .off = One broken link is enough to depose a healthy leader.
tradeoff-dynamodb-log-nodes =
    .higher = It takes more nodes, which serve no reads.
    .lower = A partition can go longer without a replacement for a failed replica.
tradeoff-dynamodb-reads = Reads can return an old value.
    .strong = Reads cost twice as many capacity units, and they need the table's leader.
tradeoff-dynamodb-regions =
    .lower = The table survives the loss of fewer regions, and distant clients wait longer.
    .higher = Every region stores all items, and concurrent writes in different regions can overwrite each other.
tradeoff-dynamodb-partitions =
    .higher = More partitions spread different keys, but all writes to one hot key still go to one partition.
    .lower = Each partition gets more of the load, and its failure affects more keys.
tradeoff-dynamodb-drift =
    .higher = Leases get a larger safety margin, so a failover can take longer.
    .lower = A smaller clock drift is enough for two leaders to serve at once.
tradeoff-dynamodb-write-units =
    .higher = Provisioned capacity costs money whether or not it is used.
    .lower = The table throttles requests at a lower load.
tradeoff-dynamodb-read-units =
    .higher = Provisioned capacity costs money whether or not it is used.
    .lower = The table throttles requests at a lower load.
