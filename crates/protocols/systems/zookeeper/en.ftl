zookeeper = ZooKeeper
    .summary = A leader orders all writes (Zab). Every server answers reads from its own state.
zookeeper-group-sessions = Sessions
zookeeper-param-tick = Tick
    .help = tickTime: the leader pings twice a tick; all limits count ticks.
zookeeper-param-init-limit = Ticks to join
    .help = initLimit: so long may a new leader and its followers take to come into sync.
zookeeper-param-sync-limit = Ticks of silence
    .help = syncLimit: after so long without a word a leader and a follower give each other up, and a leader a follower that acknowledges nothing.
zookeeper-param-reads = Reads
    .help = sync lets a server catch up with the leader before it reads. A write before the read takes a place in the order of all writes.
    .local = Own state
    .sync = sync, then read
    .write = Write, then read
zookeeper-param-kept = Committed log
    .help = commitLogCount: a follower that lacks more than so many transactions is sent a snapshot.
zookeeper-param-contenders = Contenders
    .help = Clients with a session that contend for a lock: each makes an ephemeral sequential znode.
zookeeper-param-recipe = They watch
    .help = If all watch the holder, all wake up when it goes: the herd effect.
    .predecessor = Predecessor
    .holder = Holder
zookeeper-param-hold = Lock held for
    .help = 0: until the holder's session ends, as in an election.
zookeeper-param-session = Session timeout
    .help = What the client asks for; servers grant 2 to 20 ticks.
zookeeper-param-sync =
    .help = Time until a write is durable. Acknowledgements wait for it.
zookeeper-param-broken =
    .help = What happens without a part that looks dispensable.
    .no_synchronisation = No synchronisation phase
    .no_epoch_check = Epochs are not compared
    .ack_before_sync = Acknowledged before the disk has it
    .no_zxid_check = Servers take clients that have seen more
    .no_version = Compare and set without the version
    .late_watches = Watch events wait for the next tick
zookeeper-series-epoch = Epoch
zookeeper-series-committed = Committed in this epoch
zookeeper-series-sessions = Sessions
zookeeper-series-expired = Expired
zookeeper-action-close-session = Close session
zookeeper-promise-linearizable = A server answers from its own state, which may lag.
zookeeper-promise-linearizable-synced = After a sync a server knows what its leader had committed; but a leader that was deposed and does not know yet answers as well.
zookeeper-promise-linearizable-written = A read sees every write that was acknowledged before it began: it has a place among them.
zookeeper-promise-linearizable-writes = All writes have one order, which agrees with real time.
zookeeper-promise-one-holder = A lock's holder that is cut off cannot know that its session has expired, and that somebody else has the lock.
zookeeper-promise-sequential = A client sees all writes in their order and never goes back, whichever server it asks.

role-looking = Looking
role-lock-holder = Holds the lock
role-waiting = Waits for the lock
role-away = Not connected
zk-looks = looks for a leader: round { $round }
zk-elected = was elected by { $votes ->
    [one] { $votes } vote
   *[other] { $votes } votes
 }, and prepares a new epoch
zk-follows = follows { $leader }
zk-leads = leads epoch { $epoch }: { $servers ->
    [one] { $servers } server has
   *[other] { $servers } servers have
 } its history
zk-stops-leading = no longer leads epoch { $epoch }
zk-no-followers = gives up: no quorum came into sync within the limit
zk-no-quorum = gives up: only { $count ->
    [one] { $count } follower is
   *[other] { $count } followers are
 } left
zk-behind = gives up: { $follower } has a later history
zk-lost-leader = lost its connection to { $leader }
zk-leader-silent = gives { $leader } up: nothing was heard within the limit
zk-refuses-epoch = refused epoch { $epoch }: it accepted { $accepted } already
zk-truncates = gives up { $count ->
    [one] { $count } transaction
   *[other] { $count } transactions
 } that { $leader } does not have
zk-crosses = sends { $follower } its whole state: that server has transactions of epoch { $epoch } that are not here, and no log is cut back across epochs
zk-snapshot = was sent a snapshot up to transaction { $count } of epoch { $epoch }
zk-refuses-client = refused { $client }, which has seen more than this server has
zk-expires = expires session { $session } of { $owner }: nothing was heard of it within its timeout
zk-told-expired = is told that its session { $session } has expired
zk-holds = holds the lock with child { $child }
zk-woken = is woken: child { $child } is gone
zk-discovery = Discovery: finds out which epoch is new
zk-synchronisation = Synchronisation: brings its followers in line
zk-broadcast = Broadcast: proposes what clients write
zk-committed = applied
zk-leader = leader
zk-accepted = accepted epoch
zk-round = election round
zk-vote = vote (epoch, zxid)
zk-last = last transaction
zk-truncated = transactions given up
zk-sessions-here = sessions here
zk-watches = watches set
zk-followers = followers
zk-znodes = znodes
zk-session-left = session timeout
zk-events = watch events
zk-held = held the lock
zk-session = session
zk-server = server
zk-seen = zxid seen
zk-watched = watches child
zk-expired-here = sessions expired
invariant-session-order = single system image
invariant-watch-order = order of watch events
invariant-ephemeral = lifetime of ephemeral znodes
zk-breach-global = { zk-breach-global.headline }: { zk-breach-global.detail }
    .headline = Global primary order is broken
    .detail = { $node } delivered transaction { $count } of epoch { $epoch } after a later one
zk-breach-local = { zk-breach-local.headline }: { zk-breach-local.detail }
    .headline = Local primary order is broken
    .detail = { $node } delivered transaction { $count } of epoch { $epoch } without the one before
zk-breach-integrity = { zk-breach-integrity.headline }: { zk-breach-integrity.detail }
    .headline = Integrity is broken
    .detail = { $node } delivered transaction { $count } of epoch { $epoch }, which no primary broadcast like that
zk-breach-order = { zk-breach-order.headline }: { zk-breach-order.detail }
    .headline = Total order is broken
    .detail = { $node } delivered transaction { $count } of epoch { $epoch } without one that others delivered before it
zk-breach-agreement = { zk-breach-agreement.headline }: { zk-breach-agreement.detail }
    .headline = Agreement is broken
    .detail = { $node } delivered transaction { $count } of epoch { $epoch }, and another server something else in its place
zk-breach-primary = { zk-breach-primary.headline }: { zk-breach-primary.detail }
    .headline = Primary integrity is broken
    .detail = the primary of epoch { $primary } began without having delivered transaction { $count } of epoch { $epoch }
zk-breach-ephemeral = { zk-breach-ephemeral.headline }: { zk-breach-ephemeral.detail }
    .headline = Ephemeral znodes are broken
    .detail = at { $node } child { $child } is not there as long as its session
zk-breach-session = { $node } was told an older state than it had seen
zk-breach-watch = { $node } heard of a later state before it heard that child { $child }, which it watches, is gone
zk-breach-served = { $node } answered a client out of an older state than that had seen
chart-zk-sessions = Sessions
members-zookeeper = ZooKeeper can change its ensemble; this model keeps the first one.
zk-exits-disk-full = exits because it cannot write to the full disk; its supervisor restarts it in 5 s
