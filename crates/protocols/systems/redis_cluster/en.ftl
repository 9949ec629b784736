# Redis Cluster.

redis-cluster = Redis Cluster
    .summary = Keys hash onto 16,384 slots. Each master has some of them, copies its data to replicas afterwards, and masters vote on who takes over.
redis-cluster-param-replicas = Replicas
    .help = How many replicas each master has. There are at least three masters.
    .unit = each
redis-cluster-param-timeout = Node timeout
    .help = Who owes an answer for longer is suspected. (cluster-node-timeout)
redis-cluster-param-full-coverage = All slots or nothing
    .help = While a slot has no owner, no server answers anybody. (cluster-require-full-coverage)
redis-cluster-param-validity = Replica validity factor
    .help = A replica does not take over if it has been disconnected from its master for more node timeouts than this, or has not synchronized since it started. 0 disables the check. (cluster-replica-validity-factor)
redis-cluster-param-wait = Wait for replicas
    .help = After each write a client waits until so many replicas have it, for a second at most. (WAIT)
redis-cluster-param-tags = Hash tags
    .help = Keys come in four groups, and each group is in one slot.
redis-cluster-param-slots-at-once = Slots moved at once
    .help = Redis moves one slot after the other. With more, a move takes less time to watch.
redis-cluster-param-appendonly = Log of writes
    .help = Whether writes are logged on disk, and when the log is synced. (appendonly, appendfsync)
    .no = None
    .everysec = Synced each second
    .always = Synced at once
redis-cluster-param-sync =
    .help = Time until something is on disk.
redis-cluster-param-broken =
    .help = A mistake to find: who gets a slot answers for its keys also without ASKING.
    .no_asking = No ASKING needed
redis-cluster-group-commands = Commands
redis-cluster-series-redirects = Redirected
redis-cluster-series-refused = Refused: cluster down
redis-cluster-series-lag = Changes behind
redis-cluster-lane-masters = Masters
redis-cluster-action-add-node = Add a server
redis-cluster-action-reshard = Give slots
redis-cluster-action-drain = Take slots away
redis-cluster-action-force-failover = Force a failover
redis-cluster-action-fix-slots = Fix open slots
redis-cluster-promise-linearizable = A new master may lack what the old one had acknowledged, so a read may go back in time.
redis-cluster-promise-one-owner = Under one epoch a slot has one owner.
redis-cluster-promise-one-place = While a slot moves, each of its keys is in one place.
redis-cluster-promise-durable = A write is acknowledged before a replica has it, and lost if another master takes over.
redis-cluster-promise-live = A key is served while its master, or a replica of it, is there with most masters.

role-redis-master = Master
role-redis-replica = Replica
redis-state = cluster state
redis-epoch = config epoch
redis-current-epoch = current epoch
redis-offset = replication offset
redis-link = link to its master
redis-map = slots
redis-peers = others
redis-slot = slot
redis-tag = hash tag
redis-way-any = Any server names the owner.
redis-way-nobody = This slot has no owner. The answer is CLUSTERDOWN.
redis-way-moved = Another server answers MOVED { $slot } { $owner }, and the client remembers it.
redis-way-ask = The slot moves to { $heir }. For a key that has gone there the answer is ASK, and the client says ASKING.

redis-joins = joins without slots, and says MEET to n1
redis-suspects = suspects { $peer }, which has not answered within the node timeout
redis-fails = a majority of the masters cannot reach { $peer }: it has failed
redis-collides = has the same epoch as { $peer }, and takes { $epoch }
redis-steps-down = has lost all slots, and becomes a replica of { $master }
redis-up = takes commands again: all is well as far as it knows
redis-down-minority = refuses all commands: it reaches no majority of the masters
redis-down-slots = refuses all commands: there are slots without an owner
redis-will-stand = will ask for votes in { $delay } ms: { $rank ->
    [one] { $rank } other replica has
   *[other] { $rank } other replicas have
 } more than it
redis-stands = asks all masters for their vote in epoch { $epoch }
redis-votes = votes for { $peer } in epoch { $epoch }
redis-no-vote-old = does not vote for { $peer }: it asks for an epoch before { $epoch }
redis-no-vote-twice = does not vote for { $peer }: it has voted in epoch { $epoch }
redis-no-vote-up = does not vote for { $peer }: its master has not failed
redis-no-vote-recent = does not vote for { $peer }: it has just voted for another replica of the same master
redis-no-vote-slots = does not vote for { $peer }: its slots have another owner by now
redis-takes-over = has a majority and takes over the slots of { $master } under epoch { $epoch }
redis-too-stale = does not take over from { $master }, because it has not synchronized recently enough
redis-exits = exits because it cannot write to its full disk
redis-aof-error = cannot write its append-only file, and accepts no more writes until the disk has room
redis-resync-failed = cannot store the snapshot from { $master }, because its disk is full
redis-discards = copies all data of { $master }, and discards { $count ->
    [one] { $count } write that is
   *[other] { $count } writes that are
 } not among them
redis-cli-moves = redis-cli begins to move slots here, until this server has its share
redis-cli-drains = redis-cli begins to move all slots of this server to the other masters
redis-cli-fixes = redis-cli resumes the migration of this server's open slots
redis-cli-done = redis-cli has moved { $count ->
    [one] { $count } slot
   *[other] { $count } slots
 }
redis-cli-stops = redis-cli stops, and leaves slot { $slot } open
redis-cli-moved = slots moved
redis-remedy-failover = { $master } is down, and its replica { $replica } is too stale to take over on its own. Restart { $master }, or force a failover and lose the writes that { $replica } lacks.
redis-remedy-open-slots = A slot migration was interrupted, and { $source } redirects clients to a server that no longer imports those slots. Run redis-cli --cluster fix to finish the migration.
redis-warning-wait = WAIT asks for more replicas than some masters have, so every write to those masters times out.
redis-breach-owners = { $one } and { $other } both own slot { $slot } under epoch { $epoch }
redis-breach-places = { $key } is at { $source } and at { $target }

phrase-no-slots = no slots
phrase-copies-master = copies { $master }
phrase-value-in-slot = { $value }, slot { $slot }
