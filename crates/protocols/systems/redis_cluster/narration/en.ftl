why-redis-cluster-rule = Each master serves its own hash slots, and sends its writes to its replicas asynchronously.
    .rule = A replica takes over only if a majority of the masters has had no answer from its master for { $value }.

## Failover

why-redis-cluster-all-down = No server of the cluster answers, so no slot is served.
    .rule = A failover needs a running replica and the votes of a majority of the masters.
why-redis-cluster-no-majority = { $have ->
    [0] None of the { $masters } masters can be reached, and a failover needs a majority of { $need } to vote.
   *[other] The cluster is down to { $have } of its { $masters } masters, and a failover needs a majority of { $need } to vote.
 }
    .rule = No majority of masters is left to elect a replica. After the node timeout, the remaining nodes refuse all commands.
why-redis-cluster-silent-master = The other masters wait for { $awaited } to answer a ping: { $elapsed } of { $limit }.
    .past = The other masters waited for { $awaited } to answer a ping.
    .rule = They cannot tell a failed master from a slow one, so no replica may take over its slots before the node timeout.
why-redis-cluster-gossip = A majority of the masters suspects { $awaited }, but they have not yet told each other.
    .rule = Suspicions (PFAIL) travel with the regular pings. A node is marked as FAIL once { $need } masters are known to suspect it.
why-redis-cluster-delay = { $node } waits briefly before it asks for the votes to replace { $awaited }.
    .past = { $node } waited briefly before it asked for the votes to replace { $awaited }.
    .rule = The delay lets the FAIL message reach every master, and lets the replica with the newest data ask first.
why-redis-cluster-votes = { $node } has { $have } of the { $need } votes that it needs to replace { $awaited }.
    .rule = Each master votes once per epoch, and must first save its vote to disk. A failed election is repeated much later.
why-redis-cluster-no-replica = { $slots ->
    [one] { $awaited } is marked as FAIL, and no replica is available to take over its only slot.
   *[other] { $awaited } is marked as FAIL, and no replica is available to take over its { $slots } slots.
 }
    .rule = { $coverage ->
        [full] The cluster requires a working master for every slot, so the healthy masters refuse all commands too.
       *[partial] Full coverage is not required, so the other masters keep serving their own slots.
    }
why-redis-cluster-stale-replica = The data on { $node } is too old for an automatic failover, so nothing replaces { $awaited }.
    .rule = A replica does not stand for election if it has been disconnected for too long, or has not synchronized since it started.
why-redis-cluster-still-failed = { $awaited } answers again, but the other masters still have it marked as FAIL.
    .rule = A master with slots stays marked for two node timeouts, to give a replica time to take over.

## Single masters

why-redis-cluster-cut-off = { $node } is cut off from the other masters, but still accepts writes from its clients.
    .rule = It stops only after { $value } without a majority. If a replica replaces it, those writes are lost.
why-redis-cluster-starting = { $node } has restarted, and refuses commands at first: { $elapsed } of { $limit }.
    .past = { $node } refused commands for a moment after its restart.
    .rule = A restarted master waits to learn whether a replica has taken over its slots in the meantime.
why-redis-cluster-rejoining = { $node } can reach a majority again, but still refuses commands: { $elapsed } of { $limit }.
    .past = { $node } refused commands for a while after it could reach a majority again.
    .rule = A master that has been in a minority waits to learn whether a replica has taken over its slots in the meantime.
why-redis-cluster-missing-replica = { $replicas ->
    [0] { $node } serves its slots without { $awaited }, and has no replica to take over if it fails.
    [one] { $node } serves its slots without { $awaited }, and still has one replica.
   *[other] { $node } serves its slots without { $awaited }, and still has { $replicas } replicas.
 }
    .rule = Replication is asynchronous, so a master does not need all of its replicas. One that returns catches up from the master.
why-redis-cluster-wait = { $have ->
    [0] Writes to { $node } time out, because it reaches no replica, and WAIT asks for { $need }.
    [one] Writes to { $node } time out, because it reaches only one replica, and WAIT asks for { $need }.
   *[other] Writes to { $node } time out, because it reaches only { $have } replicas, and WAIT asks for { $need }.
 }
    .rule = WAIT only delays the reply. The master has already executed the write, and does not undo it.
why-redis-cluster-no-replicas = { $have ->
    [0] { $node } refuses writes, because it has no good replica and needs { $need }.
   *[other] { $node } refuses writes, because it has only { $have } of the { $need } good replicas that it needs.
 }
    .rule = A good replica is connected and has sent a recent acknowledgment. The master still serves reads.
why-redis-cluster-slow-master = { $node } is slow, but it stays a master as long as it answers pings within the node timeout.
    .rule = One thread runs all commands for its slots, and Redis replaces only a master that is silent.
why-redis-cluster-slow-replica = { $awaited } is slow, but its master { $node } executes writes without waiting for it.
    .rule = Replication is asynchronous, so a slow replica only falls behind. It delays a reply only if the client uses WAIT.
why-redis-cluster-broken-link = { $node } gets no answers from { $awaited }, but another master still reaches both.
    .rule = One master's suspicion (PFAIL) starts no failover. That takes reports from { $need } masters.

## Disks

why-redis-cluster-memory = { $node } keeps working from memory, although it cannot sync to disk.
    .rule = { $policy ->
        [no] The append-only file is off, so it needs its disk only when the cluster's configuration changes or it must resync.
        [everysec] A background thread syncs the append-only file. In this model, commands do not wait for the disk unless it is full.
       *[always] It syncs the append-only file after every write, so the next write will stop it.
    }
why-redis-cluster-frozen = { $node } answers nothing, not even pings, because it waits for its stalled disk.
    .rule = Its only thread syncs nodes.conf, and with appendfsync always also each write. To the other nodes, it looks dead.
why-redis-cluster-disk-full = { $node } exits whenever it has to log a write, because its disk is full.
    .rule = With appendfsync always, Redis would rather stop than acknowledge a write that is not on disk.
why-redis-cluster-misconf = { $node } refuses writes, because its disk has no room for the append-only file.
    .rule = It still answers reads and pings, so no replica replaces it.

## Risks

why-redis-cluster-async = A master executes a write before its replicas have it.
    .rule = A failover can promote a replica that lacks acknowledged writes. WAIT makes that less likely, but does not rule it out.
why-redis-cluster-restarted-empty = { $node } restarted before any failover, so it kept its slots with only the data on its disk.
    .rule = This model has no RDB snapshots, so without an append-only file that is nothing. Its replicas then copy it, and discard the writes that they still had.

## Decisions

why-redis-suspects =
    .rule = PFAIL is only one node's suspicion, after a ping has gone unanswered for { $value }.
why-redis-fails =
    .rule = FAIL needs reports from a majority of the masters. Only then may a replica of a failed master stand for election.
why-redis-down-slots =
    .rule = With full coverage required, one failed master stops the whole cluster until its slots are served again.
why-redis-down-minority =
    .rule = A node in a minority stops serving, because the majority may give its slots to another node.
why-redis-too-stale =
    .rule = Promoting a replica with old data would lose many writes, so Redis leaves that decision to an operator.
why-redis-aof-error =
    .rule = A master that cannot log writes refuses them, but it still answers reads and pings.
why-redis-resync-failed =
    .rule = A replica saves its master's snapshot to disk before it loads it, and keeps trying until that works.
why-redis-takes-over =
    .rule = A replica needs the votes of a majority of the masters. Its higher epoch then overrides the old master's claim.
    .phase = Election
why-redis-steps-down =
    .rule = If two masters claim a slot, the higher config epoch wins. A master that loses all its slots follows the winner.
why-redis-discards =
    .rule = A full resync replaces a replica's data with its master's, even if the replica had newer writes.
    .phase = Full resync
why-redis-exits =
    .rule = Redis stops if it cannot save its cluster configuration, or a write that it must log. In this model, a supervisor restarts it.
why-redis-cli-stops =
    .rule = redis-cli drives the migration and stops at the first error. The cluster does not finish it on its own.
why-redis-up =
    .rule = A node serves commands while it reaches a majority of the masters and, if required, every slot has a working master.
why-redis-no-replicas =
    .rule = A master with too few good replicas refuses writes, which limits how many a failover can lose.
why-redis-enough-replicas =
    .rule = A master accepts writes while its number of good replicas is at least { $value }.

## Trade-offs

tradeoff-redis-cluster-timeout =
    .lower = A pause of a little over { $value } is now enough to cause a failover, which can lose writes.
    .higher = A failover starts later, and a master that is cut off accepts writes for longer.
tradeoff-redis-cluster-full-coverage =
    .off = Applications must cope with some keys being unavailable while others work.
    .on = One master without a replacement stops the whole cluster.
tradeoff-redis-cluster-validity =
    .off = A replica with very old data, or with none, can become the master.
    .higher = A replica with older data can become the master.
    .lower = It is more likely that no replica may take over.
tradeoff-redis-cluster-wait =
    .higher = Every write waits for replicas, and times out while its master has too few.
    .lower = A failover is more likely to lose acknowledged writes.
tradeoff-redis-cluster-min-replicas =
    .higher = A master refuses writes while it has too few good replicas.
    .lower = A failover is more likely to lose acknowledged writes.
tradeoff-redis-cluster-max-lag =
    .lower = A shorter delay of its replicas is enough to make a master refuse writes.
    .higher = A failover is more likely to lose acknowledged writes.
tradeoff-redis-cluster-appendonly =
    .always = Every write waits for a disk sync, and a stalled disk freezes the server.
    .no = A server that restarts comes back empty, because this model has no RDB snapshots.
    .everysec = A power cut can lose about the last second of writes.
