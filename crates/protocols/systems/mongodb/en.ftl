mongodb = MongoDB replica set
    .purpose = Document database
    .summary = The primary records writes in an oplog that secondaries replicate. Write concern and read concern set the guarantees for each operation.
mongodb-preset-4-4 = MongoDB 4.4
    .summary = The default write concern is w: 1, so a write is acknowledged as soon as the primary has it. Since 5.0 the default is majority.
mongodb-group-concerns = Reads and writes
mongodb-group-elections = Elections
mongodb-group-member = Members
mongodb-group-oplog = Oplog
mongodb-param-write-concern = Write concern
    .help = How many members must have a write before it is acknowledged (w).
    .majority = Majority
mongodb-param-journaled = Wait for the journal
    .help = With j: true, a member counts toward a numeric write concern only once the write is in its on-disk journal. Majority writes wait for the journal by default.
mongodb-param-wtimeout = Write concern timeout
    .help = How long a write waits for its write concern before it returns an error (wtimeout). The write is not undone. 0 means no limit.
mongodb-param-read-concern = Read concern
    .help = A local read returns the member's newest data, which may be rolled back. A majority read returns majority-committed data, which may be stale. A linearizable read returns the latest write, after the primary confirms that it is still the primary.
    .local = Local
    .majority = Majority
    .linearizable = Linearizable
mongodb-param-read-preference = Read preference
    .help = Which members the driver sends reads to (readPreference). If no preferred member is available, another one answers. Secondaries can return stale data. Linearizable reads always need the primary.
    .primary = Primary
    .secondary = Secondary
    .nearest = Nearest
    .primary_preferred = Primary preferred
    .secondary_preferred = Secondary preferred
mongodb-param-election = Election timeout
    .help = A secondary calls an election after this long without contact with the primary, and a primary steps down after this long without contact with a majority (electionTimeoutMillis).
mongodb-param-heartbeat = Heartbeat interval
    .help = How often each member sends a heartbeat to every other member (heartbeatIntervalMillis).
mongodb-param-silence = Heartbeat timeout
    .help = A member that does not answer a heartbeat within this time is marked as down (heartbeatTimeoutSecs). A new primary can wait this long for a silent member.
mongodb-param-catch-up = Primary catch-up
    .help = A new primary first fetches any newer entries from reachable members, and only then accepts writes. Turning this off sets catchUpTimeoutMillis to 0.
mongodb-param-priority = Priority
    .help = An up-to-date member takes over if its priority is higher than the primary's. A member with priority 0 never becomes primary.
mongodb-param-member = Member type
    .help = A non-voting member holds data but has no vote (votes: 0). An arbiter votes but holds no data (arbiterOnly).
    .voter = Voting member
    .non_voting = Non-voting member
    .arbiter = Arbiter
mongodb-param-chaining = Chained replication
    .help = Lets a secondary replicate from a nearby secondary instead of the primary (chainingAllowed).
mongodb-param-oplog = Oplog size
    .help = How many entries the oplog keeps (MongoDB's oplogSizeMB counts megabytes). A member that falls further behind needs an initial sync.
    .unit = entries
mongodb-param-majority-journals = Journal majority writes
    .help = Whether a majority write must be in the on-disk journals of a majority of members, or only in their memory, before it is acknowledged (writeConcernMajorityJournalDefault).
mongodb-param-journal = Journal commit interval
    .help = How often the journal is flushed when no write is waiting for a flush (storage.journal.commitIntervalMs). A crash loses the unflushed entries.
mongodb-param-sync =
    .help = How long a journal flush takes.
mongodb-param-broken =
    .help = Plants a bug that is easy to make. The guarantees stay the same, so the run shows which one it breaks.
    .stale_votes = Votes for stale candidates
    .old_term = Commits entries of old terms
    .no_proof = Skips the primary check on reads
    .any_branch = Trusts any commit point
mongodb-series-primaries = Primaries
mongodb-series-term = Term
mongodb-series-behind = Replication lag (entries)
mongodb-series-uncommitted = Uncommitted entries
mongodb-series-rolled-back = Entries rolled back
mongodb-series-lost-writes = Acknowledged writes lost
mongodb-action-step-down = Step down
mongodb-action-step-up = Step up
mongodb-action-resync = Resync from another member
mongodb-action-initiate = Initiate the replica set
mongodb-promise-linearizable-reads = Writes are ordered, but a read can return a stale value or one that is rolled back later.
mongodb-promise-linearizable-writes = An acknowledged write may be rolled back.
mongodb-promise-reads-stay = A write that a read has returned is never rolled back.
mongodb-promise-reads-stay-local = A read can return a write that is rolled back later.
mongodb-promise-durable-memory = A write may be acknowledged while a majority has it only in memory, so restarts can lose it.
mongodb-promise-durable-number = Without write concern majority, a failover can roll back acknowledged writes.

role-primary = Primary
role-primary-elect = Primary (not writable)
role-secondary = Secondary
role-initial-sync = Initial sync
role-recovering = Recovering
role-rollback = Rollback
role-arbiter = Arbiter
mongodb-down = marks { $member } as down because a heartbeat failed
mongodb-no-majority = steps down because it has not reached a majority within the election timeout
mongodb-hindered-priority = does not call an election because it has priority 0 or no vote
mongodb-hindered-state = does not call an election because it is not a secondary
mongodb-hindered-majority = does not call an election because it cannot reach a majority
mongodb-hindered-frozen = does not call an election because it stepped down recently
mongodb-hindered-behind = does not take over because its oplog is too far behind
mongodb-hindered-caught-up = cancels its catch-up takeover because it is no longer ahead
mongodb-asks-silence = starts a dry-run election because it has not heard from a primary within the election timeout
mongodb-asks-priority = starts a dry-run election because its priority is higher than the primary's
mongodb-asks-fresher = starts a dry-run election because its oplog is ahead of the primary's
mongodb-asks-asked = starts a dry-run election at an operator's request
mongodb-stands = stands for election in term { $term }
mongodb-refuses-term = refuses to vote for { $candidate } because term { $term } has already begun
mongodb-refuses-stale = refuses to vote for { $candidate }, whose last entry ({ $last }) is older by term or position than its own ({ $mine })
mongodb-refuses-voted = refuses to vote for { $candidate } because it already voted for { $other } in term { $term }
mongodb-refuses-sees = refuses to vote for { $candidate } because it can still reach the primary, { $primary }
mongodb-too-few = loses the election because it did not get the votes that it needs
mongodb-elected = is elected in term { $term } with { $votes ->
    [one] { $votes } vote
   *[other] { $votes } votes
 }
mongodb-catches-up = catches up by fetching { $count ->
    [one] { $count } entry
   *[other] { $count } entries
 } from another member
mongodb-leads = starts accepting writes as the primary of term { $term }
mongodb-new-term = steps down because term { $term } has begun
mongodb-leaving = blocks writes and waits for the secondaries to catch up before it hands over
mongodb-stays = remains primary because the secondaries did not catch up in time
mongodb-hands-over = steps down and asks { $next } to call an election
mongodb-stale-source = cannot sync from { $source }, whose oplog starts at entry { $oldest }, because its own oplog ends at entry { $mine }
mongodb-too-stale = is too far behind to catch up from any member's oplog, and needs an initial sync
mongodb-rolls-back = starts a rollback because its oplog has diverged from that of { $source }
mongodb-unrecoverable = cannot roll back without losing majority-committed entries, and needs an initial sync
mongodb-undoes = rolls back { $client }'s write { $write }
mongodb-undoes-acknowledged = rolls back { $client }'s acknowledged write { $write }
mongodb-undoes-shown = rolls back { $client }'s write { $write }, which a client has already read
mongodb-undoes-both = rolls back { $client }'s acknowledged write { $write }, which a client has already read
mongodb-rolled-back = has rolled back { $count ->
    [one] { $count } entry
   *[other] { $count } entries
 } to the common point, entry { $common }
mongodb-copies-all = starts an initial sync to copy all data from another member
mongodb-disk-full = aborts because its disk is full and the journal cannot be written
mongodb-cannot-start = cannot start because its disk is full
mongodb-initiates = initiates a new, empty replica set
mongodb-remedy-initiate = No member of the replica set has any data left, so none can become primary. Initiate the set again on { $node }; it will start empty.
mongodb-remedy-resync = { $node } cannot catch up from the oplog, and clients cannot be served without it. Resync it from another member.
mongodb-warning-no-primary = No member can become primary: each one is an arbiter, has no vote, or has priority 0. MongoDB would reject this configuration.
mongodb-warning-write-concern = The write concern asks for { $w } members, but a replica set in this scenario has fewer data-bearing members. Writes to it will return an error.
mongodb-warning-no-secondary = The read preference is "secondary", but only one member holds data. Every read will time out.
mongodb-warning-linearizable = Only the primary serves linearizable reads, so the read preference "secondary" is ignored here.
mongodb-copied = has copied { $count ->
    [one] { $count } key
   *[other] { $count } keys
 } from { $source }
mongodb-oplog = oplog
mongodb-committed = majority-committed
mongodb-durable = on disk
mongodb-source = sync source
mongodb-waiting = pending replies
mongodb-lost = writes rolled back after replying
mongodb-members = members
mongodb-rollbacks = rollbacks
mongodb-majority = majority-committed values
invariant-one-primary = one primary per term
invariant-committed-stays = durability of committed entries
invariant-reads-stay = durability of data that was read
mongodb-breach-primaries = { mongodb-breach-primaries.headline }: { mongodb-breach-primaries.detail }
    .headline = Term { $term } has two primaries
    .detail = { $node } and { $other }
mongodb-breach-committed = Entry { $at } of term { $term } was majority-committed, but { $node } has lost or replaced it in term { $now }
mongodb-breach-shown = { $node } rolled back { $write }, which a client had already read
members-mongodb = MongoDB can reconfigure a replica set, but this model's members are fixed.

mongodb-sharded = MongoDB, sharded
    .purpose = Document database, split by key
    .summary = Routers (mongos) send each request to the shard that owns its key range. Each shard is a replica set, and a balancer migrates ranges between shards.
mongodb-sharded-group-keys = Shard key
mongodb-sharded-group-moves = Balancer
mongodb-sharded-group-concerns = Reads and writes
mongodb-sharded-group-elections = Elections
mongodb-sharded-param-members = Members per shard
    .help = The size of each shard's replica set. The servers are divided into shards of this size.
mongodb-sharded-param-configs = Config servers
    .help = The size of the replica set that stores the routing table and runs the balancer.
mongodb-sharded-param-routers = Routers (mongos)
    .help = Clients connect to a router, which forwards their requests to the shards. The router's cached routing table can be stale.
mongodb-sharded-param-shard-key = Shard key
    .help = Ranged sharding keeps neighboring keys together. Hashed sharding spreads them across the shards.
    .ranged = Ranged
    .hashed = Hashed
mongodb-sharded-param-rising = Monotonically increasing keys
    .help = Each new document has a higher key than all earlier ones, like a timestamp or an ObjectId. With ranged sharding, all inserts go to one shard.
mongodb-sharded-param-same = Documents per shard key value
    .help = With ranged sharding, this many documents share one shard key value. A range with a single value cannot be split, so it can become a jumbo chunk.
mongodb-sharded-param-balancer = Balancer
    .help = Migrates a range when the data sizes of two shards differ by at least three times the range size.
mongodb-sharded-param-range = Range size
    .help = The maximum amount of data that one migration moves (chunkSize).
    .unit = MB
mongodb-sharded-param-document = Document size
    .help = The size of every document. At MongoDB's maximum of 16 MB, a few documents fill a range.
    .unit = MB
mongodb-sharded-param-round = Balancer interval
    .help = How often the balancer compares the shards' data sizes.
mongodb-sharded-param-orphans = Orphan cleanup delay
    .help = How long the donor shard waits before it deletes a migrated range's documents, so that reads in progress can finish (orphanCleanupDelaySecs).
mongodb-sharded-param-write-concern = Write concern
    .help = How many members of the shard must have a write before it is acknowledged (w).
    .majority = Majority
mongodb-sharded-param-read-concern = Read concern
    .help = A local read returns the member's newest data, which may be rolled back. A majority read returns majority-committed data, which may be stale. A linearizable read returns the latest write, after the primary confirms that it is still the primary.
    .local = Local
    .majority = Majority
    .linearizable = Linearizable
mongodb-sharded-param-election = Election timeout
    .help = A secondary calls an election after this long without contact with the primary, and a primary steps down after this long without contact with a majority (electionTimeoutMillis).
mongodb-sharded-param-heartbeat = Heartbeat interval
    .help = How often each member sends a heartbeat to every other member (heartbeatIntervalMillis).
mongodb-sharded-param-silence = Heartbeat timeout
    .help = A member that does not answer a heartbeat within this time is marked as down (heartbeatTimeoutSecs). A new primary can wait this long for a silent member.
mongodb-sharded-param-sync =
    .help = How long a journal flush takes.
mongodb-sharded-param-broken =
    .help = Plants a bug that is easy to make. The guarantees stay the same, so the run shows which one it breaks.
    .early = Commits before cloning ends
    .no_version = Ignores shard versions
    .boundary = Splits ranges off by one
    .two_moves = Migrates a range twice at once
    .deletes = Drops deletes during cloning
mongodb-sharded-series-ranges = Ranges
mongodb-sharded-series-moved = Ranges moved
mongodb-sharded-series-stale = StaleConfig errors
mongodb-sharded-action-resync = Resync from another member
mongodb-sharded-action-initiate = Initiate the replica set
mongodb-sharded-promise-linearizable-weaker = A read can return a stale value, or an acknowledged write can be rolled back.
mongodb-sharded-promise-durable-number = Without write concern majority, a failover can roll back acknowledged writes.
members-mongodb-sharded = MongoDB can add shards, but this model's shards are fixed.
role-router = Router
sharded-map = ranges
sharded-version = routing version
sharded-hash = hash
sharded-range = range
sharded-way-router = The client asks a router, which looks up the key's range in its cached routing table.
sharded-way-shard = The router forwards the request to { $owner }, the primary of the shard that owns the range.
sharded-copying = Another shard is cloning a range from this one.
sharded-writes-wait = Writes are blocked until the migration ends.
sharded-all-waits = All requests are blocked until the migration ends.
sharded-gives-up = The migration is being aborted.
sharded-balances = asks shard { $from } to migrate a range to shard { $to }, which has much less data
sharded-jumbo = marks the range starting at { $from } as jumbo because it is too large to move and cannot be split
sharded-gives = starts migrating the range { $from }–{ $to } to shard { $shard }
sharded-holds-writes = enters the critical section and blocks writes while the recipient fetches the last changes
sharded-moved = has migrated the range { $from }–{ $to } to shard { $shard }
sharded-stays = keeps the range { $from }–{ $to } because its migration to shard { $shard } was aborted
sharded-asks-what-became = is the new primary and asks the config servers whether the migration of the range { $from }–{ $to } committed
sharded-sweeps = deletes { $count ->
    [one] { $count } orphaned document
   *[other] { $count } orphaned documents
 } in the range { $from }–{ $to }
sharded-stale = refreshes its routing table because { $node } answered StaleConfig
invariant-moved-whole = complete migrations
invariant-own-stays = only orphans are deleted
sharded-breach-moved = { $node } took over a range without the current value of { $key }
sharded-breach-swept = { $node } deleted the range starting at { $from }, which its own shard owns
sharded-breach-owners = { $node } and { $other } both serve the range starting at { $from }

phrase-map-version = routing table { $version }
phrase-initiating-set = initiating set
phrase-new-primary = new primary
phrase-linearizable-read = linearizable read
phrase-about-the-cluster = cluster metadata
phrase-key-deleted = { $key } deleted
phrase-not-reachable = not reachable
phrase-oplog-progress = { $applied } applied, { $durable } on disk

# The map and the board.
scene-mongodb-replica-set = Replica set
scene-mongodb-primary = Primary
scene-mongodb-secondary = Secondary
scene-mongodb-arbiter = Arbiter
scene-mongodb-votes-only = only votes
scene-mongodb-term = term { $term }
scene-mongodb-old-primary = old primary, term { $term }
scene-mongodb-not-writable = no writes yet
scene-mongodb-rolling-back = rolling back
scene-mongodb-initial-sync = initial sync
scene-mongodb-recovering = RECOVERING
scene-mongodb-candidate = asking for votes
scene-mongodb-no-primary = sees no primary
scene-mongodb-syncs = syncs from { $source }
scene-mongodb-no-source = no sync source
scene-mongodb-dirty-read = dirty read: { $key } = { $value }
scene-mongodb-primaries = Primaries
scene-mongodb-oplogs = Each member's oplog
scene-mongodb-in-term = term { $term }
scene-mongodb-commit-point = Majority commit point
scene-mongodb-dropped = no longer in the oplog
scene-mongodb-diverged = diverged
scene-mongodb-behind =
    { $count ->
        [one] { $count } entry behind
       *[other] { $count } entries behind
    }
scene-mongodb-rolled-back = Rolled back on { $node }
    .log = { $node } has rolled back { $place }.
scene-mongodb-lost-writes = writes that had been acknowledged
scene-mongodb-lost-read = { $key } = { $value } had been read
scene-mongodb-lost-nothing = never acknowledged
scene-mongodb-read-on = already read at { $node }
scene-mongodb-acknowledged-by = { $count } acknowledged by { $node } without a majority
scene-mongodb-gap = { $node } needs these and no oplog has them
scene-mongodb-legend-committed = Committed, colored by term
    .spoken = committed
scene-mongodb-legend-missing = Not fetched
scene-mongodb-legend-rolled-back = Rolled back
scene-mongodb-router = Router
scene-mongodb-config-server = Config server
scene-mongodb-table = routing table v{ $version }
scene-mongodb-cached-table = cached table v{ $version }
scene-mongodb-stale-table = stale table v{ $version }
scene-mongodb-no-table = no table yet
scene-mongodb-shard = Shard { $shard }
scene-mongodb-donor = donor
scene-mongodb-recipient = recipient
scene-mongodb-insert-share = { $percent }% of inserts
scene-mongodb-migration =
    { $count ->
        [one] moving { $count } document
       *[other] moving { $count } documents
    }
scene-mongodb-waits-for = waiting, shard { $shard } is down
scene-mongodb-ranges = Ranges
scene-mongodb-copied = Documents copied
scene-mongodb-busiest = Busiest shard
scene-mongodb-of-inserts = of inserts
scene-mongodb-stale-routers = Stale routers
scene-mongodb-key-space = Key space
    .keys = { $who } routes { $place } to { $what }.
    .transfer = A migration copies { $place } to another shard.
scene-mongodb-scale =
    { $count ->
        [one] one cell is one document
       *[other] one cell is { $count } documents
    }
scene-mongodb-hash-order = ordered by hash
scene-mongodb-owner = Owner
    .keys = { $is_named ->
        [true] The owner of { $place } is { $what }.
       *[false] The nodes share { $place }.
    }
scene-mongodb-on-record = in the routing table
scene-mongodb-cache = cache
scene-mongodb-still-shard = { $keys } still on shard { $shard }
    .keys = Shard { $shard } still owns { $keys }.
scene-mongodb-table-one-owner = routing table: shard { $shard } owns every range
scene-mongodb-routes-to = routes to shard { $shard }
scene-mongodb-member = Member
scene-mongodb-pending-write = { $key } awaits a majority
scene-mongodb-stale-owner = shard { $shard }, stale
scene-mongodb-on-shard = On shard { $shard }
    .keys = { $state ->
        [missing] Shard { $shard } does not hold { $place }.
       *[other] Shard { $shard } holds { $place }.
    }
scene-mongodb-newest = newest documents
scene-mongodb-copying = copying
scene-mongodb-critical-section = writes blocked for the commit
scene-mongodb-interrupted = copy interrupted
scene-mongodb-aborted = migration aborted, copies deleted
scene-mongodb-legend-document = Document
scene-mongodb-legend-not-copied = Not copied yet
    .keys = It has not yet received { $place }.
scene-mongodb-legend-orphan = Orphan, to be deleted
