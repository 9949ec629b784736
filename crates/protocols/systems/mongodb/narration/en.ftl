why-mongodb-rule = { $count ->
    [one] The primary acknowledges a write without waiting for any other member.
   *[other] The primary acknowledges a write once { $count } members have it.
 }
    .rule = A secondary that hears from no primary for about { $timeout } calls an election, and needs a majority of the votes.
why-mongodb-sharded-rule = A router sends each request to the primary of the shard that owns its key.
    .rule = Each shard is a replica set. Its secondaries call an election after about { $timeout } without a primary.

## Elections

why-mongodb-silence = { $node } { $node-count ->
    [one] waits
   *[other] wait
 } to hear from a primary: { $elapsed } of { $limit }.
    .past = { $node } heard from no primary, and waited for the election timeout.
    .rule = A secondary calls an election only after the election timeout plus a random offset, even if heartbeats fail sooner.
why-mongodb-votes = { $node } waits for votes: { $have } of the { $need } that it needs.
    .badge = { $have } of { $need } votes
    .rule = A dry run comes first, and then the real election. A member votes only for an oplog at least as new as its own.
why-mongodb-no-quorum = Without { $awaited }, the replica set has { $have } of { $voters ->
    [one] { $voters } vote,
   *[other] { $voters } votes,
 } and a primary needs { $need }.
    .rule = Only a majority of the voting members can elect or keep a primary, so that two sides cannot both commit writes.
why-mongodb-no-disks = Without { $awaited }, only { $have } of the { $voters } voters can store a vote, and an election needs { $need }.
    .rule = A member writes its vote to disk before it replies, so that it cannot vote twice after a crash.
why-mongodb-no-candidate = A majority of the voters is connected, but none of them can become the primary.
    .rule = Only a secondary with data and a priority above 0 can stand for election.
why-mongodb-isolated = { $node } has only { $have } of the { $need } votes that a primary needs, and steps down in { $left }.
    .past = { $node } remained the primary for a while, although it reached no majority.
    .rule = A primary steps down after an election timeout without a majority. Until then, it takes writes that may be rolled back.
why-mongodb-catch-up-heartbeats = The new primary, { $node }, waits for a heartbeat response from { $awaited }: { $elapsed } of { $limit }.
    .past = The new primary, { $node }, waited for a heartbeat response from { $awaited }.
    .rule = Before it accepts writes, it asks every member for newer entries, and waits for each answer or its timeout.
why-mongodb-catch-up = The new primary, { $node }, fetches newer entries from another member before it accepts writes.
    .rule = This catch-up saves the writes that would otherwise be rolled back.
why-mongodb-unreachable = { $node } cannot reach the primary, { $awaited }, but a majority of the members can.
    .rule = Only the members' own heartbeats start an election, so { $awaited } remains the primary.

## Write concern

why-mongodb-arbiter = A majority write needs { $members ->
    [2] both members
   *[other] { $need } of the { $members } members
 } that hold data, so { $node } waits for { $awaited }.
    .rule = The vote of { $arbiter } keeps { $node } primary, but an arbiter holds no data, so it cannot acknowledge a write.
why-mongodb-concern = Writes at { $node } wait for { $awaited }: the write concern needs { $need }, and { $have ->
    [0] no member can
    [one] only { $have } member can
   *[other] only { $have } members can
 } store them.
    .rule = The primary has applied each write, but does not acknowledge it. A write that times out is not undone.
why-mongodb-unsatisfiable = The write concern asks for { $need } members, but the replica set has only { $members } with data.
    .rule = The primary applies each write and returns an error, because the write concern can never be met.
why-mongodb-own-journal = The primary, { $node }, cannot write its journal, so every write waits.
    .rule = With j: true, a write must be in the primary's own journal. Heartbeats need no disk, so there is no election.
why-mongodb-enough = { $node } acknowledges writes without { $awaited }, because the write concern needs only { $need ->
    [one] the primary.
   *[other] { $need } members.
 }
    .rule = { $node } also reaches a majority of the voters, so it remains the primary. The others catch up from the oplog later.
why-mongodb-without-own-disk = { $node } cannot write its own journal, but { $have } secondaries can, and a majority is { $need }.
    .rule = A majority write must be in the journals of any { $need } voting members. The primary need not be one of them.
why-mongodb-not-counted = { $node } does not need { $awaited }, because it still reaches a majority of the voters.
    .rule = An arbiter holds no data, and a non-voting member does not count toward a majority, so writes do not wait for them.
why-mongodb-silent-source = Writes wait for { $node }, which waits for its sync source, { $awaited }: { $elapsed } of { $limit }.
    .past = Writes waited for { $node }, whose sync source, { $awaited }, had gone silent.
    .rule = A secondary retries a silent sync source once, and chooses another only after that attempt has timed out too.
why-mongodb-no-source = Writes wait for { $node }, which has no sync source to fetch the oplog from.
    .rule = It needs heartbeats that show a member ahead of it. In this model, it avoids a failed source for one election timeout.
why-mongodb-no-secondary = No secondary is available, so reads wait although the primary could answer them.
    .rule = The read preference “secondary” never falls back to the primary.
why-mongodb-slow-primary = { $node } is slow, but it remains the primary as long as it answers heartbeats in time.
    .rule = An election replaces only a silent primary. Every write goes through the primary, so it sets the pace.
why-mongodb-slow-needed = The write concern makes { $node } wait for { $awaited }, so every write is slower.
    .rule = A write takes as long as the slowest of the { $count } members that must have it.
why-mongodb-slow-secondary = { $node } does not need { $awaited } to acknowledge a write, because enough faster members have it.
    .rule = A write concern counts the first members to report a write. A slow secondary only lags behind.

## Sharded clusters

why-mongodb-other-router = { $node } cannot route requests, so clients use another router.
    .rule = Routers store no data. In this model, a client moves to the next one after a refused connection or a timeout.
why-mongodb-no-router = No router can forward requests, so clients cannot reach the shards.
    .rule = Clients connect only to routers, which know the shard that owns each key.
why-mongodb-slow-router = The requests that pass through { $node } are slower.
    .rule = In this model, a client stays with its router until a request times out or the connection fails.
why-mongodb-empty-shard = Shard { $shard } cannot accept writes, but it owns no range, so no request needs it.
    .rule = A shard receives requests only for the ranges that the routing table assigns to it.
why-mongodb-cached-table = The config servers cannot commit changes, but the routers use their cached routing tables.
    .rule = Requests need the config servers only to refresh a routing table. No migration can commit in the meantime.
why-mongodb-no-table = { $node } { $node-count ->
    [one] waits
   *[other] wait
 } for the routing table, which the config servers cannot provide.
    .rule = A router or a shard's primary holds back requests while its routing table is missing or stale.
why-mongodb-critical-section = { $node } blocks writes while it waits for { $step ->
    [config] the config servers to decide a migration.
   *[recipient] shard { $shard } to finish a migration.
 }
    .rule = The donor stays in its critical section until the handover is settled, so that two shards never serve one range.

## Risks

why-mongodb-risk-rollback = With w: { $count }, the primary acknowledges a write without waiting for it to be majority-committed.
    .rule = If a member without that write wins the next election, the write is rolled back.
why-mongodb-risk-memory = A majority write is acknowledged while the members have it only in memory.
    .rule = If they restart before their next journal flush, the write is lost.
why-mongodb-risk-disks = A replica set assumes that its members keep what is in their journals.
    .rule = A member that has lost its disk can help elect a primary that lacks a majority-committed write.
why-mongodb-risk-secondary = Secondaries can answer reads from their own data.
    .rule = They apply the oplog later than the primary, so they can return an old value.
why-mongodb-risk-local = A local read returns a member's newest data, without asking any other member.
    .rule = That data may be rolled back later, or be stale because another primary has been elected.
why-mongodb-risk-snapshot = A majority read returns the newest data that a member knows to be committed.
    .rule = That data is never rolled back, but it can be stale, for example on a primary that has been replaced.

## Decisions

why-mongodb-down =
    .rule = A heartbeat fails if the connection is refused or no response arrives in time. That alone starts no election.
why-mongodb-asks-silence = { $node } starts a dry-run election, because its election timeout has expired.
    .rule = The dry run asks whether a majority would vote for it, without starting a new term.
why-mongodb-no-majority =
    .rule = The other members may elect a new primary, so this one stops taking writes that could be rolled back.
why-mongodb-new-term =
    .rule = A higher term means that there has been another election, so a primary that sees one becomes a secondary.
why-mongodb-elected =
    .rule = A candidate wins with a majority of the votes. Each member votes once per term, so a term has at most one primary.
    .phase = Election
why-mongodb-leads =
    .rule = A new primary first writes an entry of its own term. Committing that entry commits all earlier ones.
    .phase = Catch-up
why-mongodb-asks-priority =
    .rule = A member with a higher priority takes over once it has caught up, even from a healthy primary.
why-mongodb-hands-over =
    .rule = A secondary that has caught up stands at once, so a planned handover does not wait for the election timeout.
why-mongodb-hindered-majority =
    .rule = A member that sees no majority could not win, so it remains a secondary and does not disturb the others.
why-mongodb-refuses-stale = { $node } refuses to vote for { $candidate }, whose oplog is older than its own.
    .rule = Oplogs are compared by their last term and then by position, so a new primary has every majority-committed write.
why-mongodb-refuses-sees =
    .rule = An arbiter does not help to replace a healthy primary of at least the same priority.
why-mongodb-disk-full =
    .rule = mongod exits if it cannot write its journal, so the other members see a crash.
why-mongodb-cannot-start = { $node } has stopped and cannot restart, because mongod exits when its disk is full.
    .rule = Recovery has to create a journal file, so every restart fails until the disk has room.
why-mongodb-too-stale =
    .rule = The oplog has a fixed size. A member that needs entries older than the oldest one must copy all data again.
why-mongodb-unrecoverable =
    .rule = A member never undoes entries that it knows to be majority-committed, so it stops replicating instead.
why-mongodb-rolled-back =
    .rule = The new primary's history wins. Entries that had not reached it are undone, whether or not they were acknowledged.
why-mongodb-catches-up =
    .rule = A new primary first fetches the newer entries that it can reach, so that they need not be rolled back.
why-mongodb-copies-all =
    .rule = A member without usable data copies everything. Until then, it serves no reads and acknowledges no writes.
why-mongodb-copied =
    .rule = Once the copy is on disk, the member becomes a secondary and follows the oplog from there.
    .phase = Initial sync
why-sharded-stays =
    .rule = A range moves only when the config servers commit the migration. Otherwise the recipient deletes its copies.
why-sharded-asks-what-became = { $node } asks the config servers whether its predecessor's migration committed.
    .rule = Only the config servers know who owns the range, so the shard blocks requests until they answer.

## Trade-offs

tradeoff-mongodb-election =
    .lower = A shorter pause or delay is now enough to start a needless election.
    .higher = After a real failure, the failover starts later.
tradeoff-mongodb-silence =
    .lower = A member that is only slow is marked as down sooner.
    .higher = A member that has failed is marked as down later.
tradeoff-mongodb-heartbeat =
    .lower = Members send more heartbeats.
    .higher = Members learn of each other's state later.
tradeoff-mongodb-catch-up =
    .off = Writes that the new primary lacks are rolled back, even if another member has them.
tradeoff-mongodb-write-concern = A write is acknowledged without being majority-committed, so a failover may roll it back.
    .majority = Every write waits for a majority, and blocks if too few members with data are available.
tradeoff-mongodb-journaled =
    .off = A crash can lose writes that were acknowledged from memory.
tradeoff-mongodb-majority-journals =
    .on = Every majority write waits for journal flushes.
tradeoff-mongodb-read-concern =
    .majority = A read does not see the newest writes until a majority has them.
    .linearizable = Every read waits for a majority, and fails while there is no primary.
    .local = A read can return data that is rolled back later.
tradeoff-mongodb-read-preference =
    .primary = The primary carries all the load, and reads wait while there is no primary.
    .secondary_preferred = While no secondary is available, the primary carries all the load.
tradeoff-mongodb-routers =
    .higher = It takes more mongos processes, each with its own connections to the shards.
    .lower = Fewer failed routers are enough to cut off the clients.
tradeoff-mongodb-shard-key =
    .hashed = A query for a range of keys has to ask every shard.
    .ranged = Keys that keep rising all go to the same shard.
tradeoff-mongodb-wtimeout =
    .off = A write that cannot be replicated blocks its client for longer.
    .higher = A write that cannot be replicated blocks its client for longer.
