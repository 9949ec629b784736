why-zookeeper-rule = One leader orders all writes, and commits each once a quorum has it on disk.
    .rule = A follower starts an election if its leader is silent for syncLimit × tickTime = { $sync } × { $tick }.

## Risks

why-zookeeper-local-reads = Each server answers reads from its own state, without asking the leader.
    .rule = A server that lags behind or is cut off returns old values, although newer writes have been acknowledged.
why-zookeeper-synced-reads = A sync waits for the server's own leader, but not for a quorum.
    .rule = A leader that has been replaced may not know it yet, so even a read after a sync can be stale.
why-zookeeper-two-holders = The lock passes to the next client when the holder's session expires.
    .rule = A holder that is paused or cut off gives up the lock only later, so two clients can rely on it at once.
why-zookeeper-lost-disks = ZooKeeper assumes that a server keeps what it has synced to disk.
    .rule = A server that has lost its disk can help elect a leader that lacks a committed transaction.

## The waits of servers

why-zookeeper-no-quorum = { $have ->
    [0] No server is running, and a quorum is { $need } of { $servers }.
    [one] No server can reach another, and a quorum is { $need } of { $servers }.
   *[other] Only { $have } of the { $servers } servers are running and connected, and a quorum is { $need }.
 }
    .badge = reaches { $have }, needs { $need }
    .rule = Both an election and a commit need a quorum. A server that has given up on its leader refuses even reads.
why-zookeeper-no-disks = { $have ->
    [0] No connected server can sync to disk, and a quorum is { $need } of { $servers }.
   *[other] Only { $have } of the { $servers } servers can sync transactions to disk, and a quorum is { $need }.
 }
    .rule = A server acknowledges a transaction or a new epoch only once it is on disk, so nothing can be committed.
why-zookeeper-silent-leader = The followers wait to hear from { $awaited }: { $elapsed } of { $limit }.
    .past = The followers waited up to { $limit } to hear from { $awaited }.
    .rule = { $reads ->
        [local] { $awaited } might only be slow, so they start an election only after syncLimit × tickTime = { $sync } × { $tick }. Until then, every write waits.
       *[leader] { $awaited } might only be slow, so they start an election only after syncLimit × tickTime = { $sync } × { $tick }.
    }
why-zookeeper-silent-new-leader = The followers wait to synchronize with { $awaited }, which does not answer: { $elapsed } of { $limit }.
    .past = The followers waited to synchronize with { $awaited }, which did not answer.
    .rule = They give a newly elected leader initLimit × tickTime = { $init } × { $tick } before they start another election.
why-zookeeper-election = The servers are electing a leader. { $candidate } has { $have ->
    [one] { $have } vote and needs { $need }.
   *[other] { $have } votes and needs { $need }.
 }
    .rule = Each server votes for the most recent history that it hears of. A quorum then waits { $delay } for a better vote.
why-zookeeper-resending = { $node } has found no quorum, and waits to send its vote again: { $elapsed } of { $limit }.
    .past = { $node } had found no quorum, and waited to send its vote again.
    .rule = A server that gets no replies doubles the interval between its votes, up to { $max }.
why-zookeeper-synchronizing = { $node } has won the election, and has { $have } of the { $need } servers that it needs in sync.
    .past = { $node } had won the election, and waited for a quorum to synchronize with it.
    .badge = { $have } in sync, needs { $need }
    .rule = A new leader serves clients only once a quorum has its history. It gives up after initLimit × tickTime = { $init } × { $tick }.
why-zookeeper-short-init-limit = A round trip to a quorum takes { $trip }, so a new leader cannot synchronize within initLimit × tickTime = { $init } × { $tick }.
    .rule = Agreeing on an epoch and a history takes two and a half round trips. A leader that runs out of time starts another election.
why-zookeeper-short-sync-limit = A round trip to a quorum takes { $trip }, which is longer than syncLimit × tickTime = { $sync } × { $tick }.
    .rule = The leader drops every follower whose acknowledgment is overdue, so it keeps losing its quorum.
why-zookeeper-epoch-unsaved = { $node } has won the election, but cannot sync its new epoch to disk: { $elapsed } of { $limit }.
    .past = { $node } had won the election, but could not sync its new epoch to disk.
    .rule = Votes compare histories, not disks, so the same server can win again after initLimit × tickTime = { $init } × { $tick }.
why-zookeeper-cut-off-leader = { $node } still acts as the leader, but has only { $have } of the { $need } servers that a quorum needs.
    .badge = reaches { $have }, needs { $need }
    .rule = It cannot commit. It steps down once it has dropped its silent followers, within syncLimit × tickTime = { $sync } × { $tick }.
why-zookeeper-cut-off-follower = { $node } cannot hear { $awaited }, but still accepts clients: { $elapsed } of { $limit }.
    .past = { $node } could not hear { $awaited }, but still accepted clients.
    .rule = Its state grows stale, and its clients' writes wait. It stops serving after syncLimit × tickTime = { $sync } × { $tick }.
why-zookeeper-empty-server = { $node } serves no clients until it has copied the data from the leader, { $awaited }.
    .rule = A server with no data rejoins as a follower. The leader sends it the missing transactions, or a snapshot if there are too many.
why-zookeeper-minority-missing = { $node } commits without { $awaited }, because { $have } of the { $servers } servers are a quorum.
    .rule = A transaction is committed once { $need } servers have it on disk. The others synchronize with the leader when they return.
why-zookeeper-follower-without-disk = { $awaited } cannot sync to disk, but { $node } commits because { $have } of the { $servers } servers can.
    .rule = A commit needs { $need } acknowledgments. The leader drops a follower that owes it one for syncLimit ticks.
why-zookeeper-leader-without-disk = { $node } cannot sync its own log, but { $have } followers can, and they are a quorum.
    .rule = A transaction is committed once any { $need } of the { $servers } servers have it on disk. The leader need not be one of them.
why-zookeeper-slow-follower = { $node } does not wait for { $awaited }, because { $have } faster servers are a quorum.
    .rule = A transaction is committed as soon as the fastest { $need } servers have it on disk. Only a slow server's own clients wait for it.
why-zookeeper-slow-quorum = { $node } has to wait for a slow follower, because a commit needs { $need } of the { $servers } servers.
    .rule = The slowest server of the quorum sets the pace of every write.
why-zookeeper-slow-leader = { $node } is slow, but it stays the leader as long as its pings arrive in time.
    .rule = ZooKeeper replaces only a silent leader. Every write goes through the leader, so it sets the pace.

## The waits of clients

why-zookeeper-silent-server = { $node } waits for a reply from { $awaited }, which does not answer.
    .rule = In this model, a client tries the next server when its request times out. A real client does so after 2/3 of its session timeout without a reply.
why-zookeeper-session = { $node } gets no pings for { $awaited }'s session, and waits for it to expire: { $elapsed } of { $limit }.
    .past = { $node } got no pings for { $awaited }'s session, and waited for it to expire.
    .rule = An ephemeral znode lasts as long as its session, so the clients behind it in the lock's queue have to wait.
why-zookeeper-expired-holder = { $node } still believes that it holds the lock, although its session has expired.
    .rule = A client finds out when it reconnects, or gives up the session itself after 4/3 of the session timeout without reaching a server.

## Decisions

why-zk-lost-leader =
    .rule = A follower starts an election at once if the connection is reset, or after a silence of syncLimit × tickTime = { $sync } × { $tick }.
why-zk-leader-silent =
    .rule = A follower waits syncLimit = { $sync } ticks of { $tick } for its leader, or initLimit = { $init } ticks while it is synchronizing.
why-zk-no-quorum =
    .rule = A leader drops a follower that disconnects or is overdue by syncLimit × tickTime = { $sync } × { $tick }, and needs a quorum to go on.
why-zk-drops-follower =
    .rule = A follower has syncLimit = { $sync } ticks of { $tick } to answer or acknowledge, or initLimit = { $init } ticks while it is synchronizing.
why-zk-no-followers =
    .rule = A new leader has initLimit × tickTime = { $init } × { $tick } to get its epoch and history onto the disks of a quorum.
why-zk-exits-disk-full =
    .rule = A server cannot acknowledge what it cannot store, so a failed write to its transaction log is fatal.
why-zk-expires =
    .rule = The leader cannot tell a failed client from a slow one. When a session expires, its ephemeral znodes are deleted, so its lock passes on even if the holder still relies on it.
    .phase = Session expiry
why-zk-told-expired =
    .rule = An expired session cannot be resumed. The client opens a new one, and joins the end of the lock's queue.
why-zk-expires-itself =
    .rule = Since ZooKeeper 3.9.3, the Java client expires its own session after 4/3 of the session timeout without contact.
why-zk-elected =
    .rule = The server with the most recent history wins: votes compare the epoch, then the last zxid, then the server id.
    .phase = Election
why-zk-leads =
    .rule = A new leader serves clients only once a quorum has its history, so every committed transaction survives.
    .phase = Synchronization
why-zk-behind =
    .rule = A leader never fetches transactions from a follower, so it must have the most recent history itself.
why-zk-refuses-epoch =
    .rule = A server that has accepted an epoch never follows the leader of an older one.
why-zk-truncates =
    .rule = The leader's history wins. A follower discards the transactions that are not part of it.
why-zk-snapshot =
    .rule = In this model, the leader sends a snapshot if its last { $value } transactions cannot repair a follower's log. A real leader first tries its log on disk.
why-zk-in-sync =
    .rule = A follower serves clients only after it has received the leader's history and synced it to disk.

## Trade-offs

tradeoff-zookeeper-sync-limit =
    .lower = A shorter pause or delay is now enough to start a needless election.
    .higher = It takes longer to replace a leader that has really failed.
tradeoff-zookeeper-init-limit =
    .lower = A follower with a lot to catch up on may run out of time to synchronize.
    .higher = It takes longer to give up on a new leader that cannot start its epoch.
tradeoff-zookeeper-tick =
    .lower = Every limit that is measured in ticks shrinks, so a shorter pause starts an election or ends a session.
    .higher = Every limit that is measured in ticks grows, so failures are detected later.
tradeoff-zookeeper-session =
    .lower = A shorter pause is now enough for a client to lose its lock.
    .higher = The lock of a client that has really crashed stays blocked for longer.
tradeoff-zookeeper-reads =
    .sync = Every read waits for the leader, and a deposed leader can still cause a stale read.
    .write = Every read costs as much as a write, and fails without a quorum.
    .local = A read can return an old value.
