## Standing rules

why-single-leader-rule-async = The leader acknowledges each write without waiting for its followers.
    .rule = { $mode ->
        [manual] If the leader fails, no follower takes over until an operator promotes one.
       *[automatic] A follower that hears no heartbeat for { $timeout } starts a failover.
    }
why-single-leader-rule-semi-sync = The leader acknowledges a write once { $count ->
    [one] { $count } follower has
   *[other] { $count } followers have
 } confirmed it, or after { $fallback }.
    .rule = { $mode ->
        [manual] If the leader fails, no follower takes over until an operator promotes one.
       *[automatic] A follower that hears no heartbeat for { $timeout } starts a failover.
    }
why-single-leader-rule-sync = The leader acknowledges a write only once { $count ->
    [one] { $count } follower has
   *[other] { $count } followers have
 } confirmed it.
    .rule = { $mode ->
        [manual] If the leader fails, no follower takes over until an operator promotes one.
       *[automatic] A follower that hears no heartbeat for { $timeout } starts a failover.
    }

## Failover

why-single-leader-silent = { $node } { $node-count ->
    [one] waits
   *[other] wait
 } for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = { $node } waited for the failover timeout, because no heartbeat came from { $awaited }.
    .rule = A follower cannot tell a failed leader from a slow one. It checks every { $interval } whether the timeout has expired.
why-single-leader-no-leader = { $node } { $node-count ->
    [one] waits
   *[other] wait
 } to hear from a leader: { $elapsed } of { $limit }.
    .past = { $node } heard from no leader, and waited for the failover timeout.
    .rule = A server tries to take over only after a whole failover timeout without a heartbeat.
why-single-leader-poll = { $node-count ->
    [one] { $node } waits for the other servers' log positions: { $elapsed } of { $limit }.
   *[other] { $node } wait for the other servers' log positions: { $elapsed } of { $limit }.
 }
    .past = { $node-count ->
        [one] { $node } asked the other servers for their log positions.
       *[other] { $node } each asked the other servers for their log positions.
    }
    .badge = starting failover
    .rule = Before it takes over, a server checks for another leader or a newer log. It waits until all answer or the time is up.
why-single-leader-manual = Clients have no leader, and no follower takes over because failover is manual.
    .rule = Writes fail until the leader is back or an operator promotes a follower.
why-single-leader-no-quorum = { $node } reaches only { $have } of the { $total } servers, including itself, and a failover needs { $need }.
    .badge = reaches { $have }, needs { $need }
    .rule = A smaller group might be cut off from a working leader, or lack an acknowledged write, so it does not take over.
why-single-leader-lags-bytes = No follower is promoted, because { $node } is { $lag } bytes behind and the limit is { $max }.
    .rule = The limit gives up availability to keep acknowledged writes. The old leader must return, or an operator must promote a follower.
why-single-leader-lags-time = No follower is promoted, because { $node } is { $lag } behind and the limit is { $max }.
    .rule = The limit gives up availability to keep acknowledged writes. The old leader must return, or an operator must promote a follower.
why-single-leader-all-down = No server is running, so nothing can answer the clients.
    .rule = Replication helps only while at least one server is running.
why-single-leader-no-clients = No client can reach the leader, { $node }, but its followers still hear it.
    .rule = Only missing heartbeats start a failover. The followers do not know whether clients can reach the leader.
why-single-leader-two-leaders = { $node } still acts as the leader, although { $leader } has taken over in epoch { $epoch }.
    .rule = { $fencing ->
        [off] Without fencing, the old leader never steps down, so the two logs can diverge until an operator demotes it.
       *[on] The old leader steps down only when it learns of the higher epoch. It then discards the writes that { $leader } lacks.
    }

## Replication

why-single-leader-backlog = The new leader, { $node }, must apply { $count ->
    [one] { $count } more write
   *[other] { $count } more writes
 } before it serves clients.
    .rule = It received these writes as a follower. Until they are applied, its reads would miss them.
why-single-leader-full = The disk of the leader, { $node }, is full, so it cannot log any write.
    .rule = { $reaction ->
        [panic] It shuts down at the next write, which stops its heartbeats.
        [wait] Writes wait for free space. Heartbeats need no disk, so the followers see no reason for a failover.
       *[reject] It rejects every write. Heartbeats need no disk, so the followers see no reason for a failover.
    }
why-single-leader-stalled = The leader, { $node }, cannot sync its log to disk, so every write waits.
    .rule = It replicates a write only after syncing it. Heartbeats need no disk, so the followers see no reason for a failover.
why-single-leader-unflushed = { $node } cannot sync its log, but it keeps acknowledging writes from memory.
    .rule = It replicates a write only after syncing it, so no disk and no follower has these writes.
why-single-leader-sync = Writes at { $node } wait for { $awaited }: they get { $have } of { $need ->
    [one] { $need } required confirmation.
   *[other] { $need } required confirmations.
 }
    .rule = { $mode ->
        [semi] A follower must confirm a write first. After { $fallback } without that, replication becomes asynchronous.
       *[sync] Synchronous replication has no timeout. It blocks instead of acknowledging a write that has too few copies.
    }
why-single-leader-semi-sync = { $node } waits for { $awaited } to confirm a write: { $elapsed } of { $limit }.
    .past = { $node } waited for { $awaited } to confirm a write.
    .rule = Semi-synchronous replication blocks writes until this timeout expires, and then falls back to asynchronous.
why-single-leader-standby = { $node } waits for a confirmation from { $awaited }: { $elapsed } of { $limit }.
    .past = { $node } waited for a confirmation from { $awaited }.
    .rule = With FIRST, only the highest-priority standbys count. The next in line replaces a silent one after this timeout.
why-single-leader-stale-reads = { $node } applies no new writes, but it still answers reads.
    .rule = A follower answers from its own data however far it lags behind, so its reads become stale.
why-single-leader-delayed-reads = { $node } applies no new writes, so a read there waits if its client has written since.
    .rule = To guarantee read-your-writes, a follower delays a read until it has applied that client's last write.
why-single-leader-fell-back = { $node } has fallen back to asynchronous replication, and no longer waits for followers.
    .rule = Until the followers catch up, a failover can lose acknowledged writes.
why-single-leader-alone = { $node } gets no confirmation from any follower, but it does not wait for one.
    .rule = Replication is asynchronous, so a write that { $node } acknowledges now may exist nowhere else.
why-single-leader-async = { $node } acknowledges writes without { $awaited }, because replication is asynchronous.
    .rule = The leader never waits for a follower. One that falls behind catches up from the leader's log later.
why-single-leader-enough = { $node } acknowledges writes without { $awaited }, because { $have ->
    [one] another follower confirms
   *[other] { $have } other followers confirm
 } them.
    .rule = A write needs { $need ->
        [one] only { $need } confirmation.
       *[other] only { $need } confirmations.
    } A follower that falls behind catches up from the leader's log later.
why-single-leader-slow-leader = { $node } is slow, but it stays the leader as long as its heartbeats arrive in time.
    .rule = A failover replaces only a silent leader. Every write goes through the leader, so it sets the pace.
why-single-leader-slow-needed = { $node } needs confirmations from { $awaited }, so every write is slower.
    .rule = A write takes as long as the slowest follower whose confirmation it needs.
why-single-leader-slow-follower = { $node } does not wait for { $awaited }, so writes are as fast as before.
    .rule = The leader needs no confirmation from the slow followers. They only lag further behind.

## Risks

why-single-leader-risk-async = The leader acknowledges a write, and shows it to readers, before any follower has it.
    .rule = With asynchronous replication, a failover loses the writes that had not reached the new leader.
why-single-leader-risk-fallback = After its timeout, semi-synchronous replication acknowledges writes that no follower has.
    .rule = A failover during that time loses them, just as with asynchronous replication.
why-single-leader-risk-memory = The leader acknowledges a write before it is on its own disk.
    .rule = A crash loses the writes that the WAL writer had not flushed yet.
why-single-leader-risk-successor = The next follower in line takes over without comparing logs.
    .rule = The new leader's log wins, so the writes that only other servers had are discarded.
why-single-leader-risk-received = A follower confirms a write before it is on its disk.
    .rule = A power failure can erase the follower's copy, and a failover then loses the write.
why-single-leader-risk-copies = An acknowledged write is safe only if the next leader still has it.
    .rule = A lost disk or a forced promotion can produce a leader without it, and the other servers adopt that leader's log.
why-single-leader-risk-follower-reads = Followers answer reads from their own data.
    .rule = A follower applies writes later than the leader, so it can return an old value.
why-single-leader-risk-unapplied = A follower confirms a write before it has applied it, and answers reads from its own data.
    .rule = A synchronous follower can therefore return an old value. In PostgreSQL, only synchronous_commit = remote_apply waits until the write is visible there.
why-single-leader-risk-early-reads = The leader shows a write to readers before a follower has confirmed it.
    .rule = A failover can then discard a write that a client has already read.
why-single-leader-risk-old-leader = A leader answers requests without checking that it is still the leader.
    .rule = After a pause or a partition there can be two leaders, and each of them can return an old value.

## Decisions

why-sl-takes-over =
    .rule = { $successor ->
        [any] The next follower in line takes over without comparing logs. Its higher epoch outranks the old leader.
       *[poll] Unless an operator chooses, the most up-to-date server that answers takes over. Its higher epoch outranks the old leader.
    }
why-sl-too-few =
    .rule = A server that reaches too few others may be the one that is cut off, so it does not take over.
why-sl-times-out =
    .rule = A server cannot tell a failed leader from a slow one, so it treats a silence this long as a failure.
why-sl-steps-down =
    .rule = The higher epoch wins, so a leader that hears from a newer one becomes its follower.
why-sl-lags-bytes =
    .rule = The limit gives up availability to keep acknowledged writes. The old leader must return, or an operator must promote a follower.
why-sl-lags-time =
    .rule = The limit gives up availability to keep acknowledged writes. The old leader must return, or an operator must promote a follower.
why-sl-gives-way =
    .rule = A leader that sees a higher epoch knows that it has been replaced. This is called fencing.
why-sl-lost-write =
    .rule = The new leader's log wins. In this model, the old leader automatically removes every write that is not in it, even an acknowledged one.
why-sl-lost-read =
    .rule = The new leader's log wins. In this model, the old leader automatically removes every write that is not in it, even one that has been read.
why-sl-falls-back =
    .rule = Writes succeed again, but until the followers catch up, a failover can lose them.
why-sl-sender-timeout =
    .rule = The next follower in priority order that has caught up becomes the synchronous standby.
why-sl-panics =
    .rule = A server that cannot write its log exits. It fails again at each restart until the disk has room.
why-sl-resends =
    .rule = The leader goes back to the last entry on which both logs agree, and sends everything after it.
why-sl-waits-again =
    .rule = Enough followers have the whole log, so each new write waits for their confirmation again.

## Trade-offs

tradeoff-single-leader-patience =
    .lower = A shorter pause or delay is now enough to start a needless failover.
    .higher = After a real failure, the failover starts later.
tradeoff-single-leader-failover =
    .lower = A shorter pause or delay is now enough to start a needless failover.
    .higher = After a real failure, the failover starts later.
    .timeout = A leader that is only cut off or paused is replaced too, so two servers can lead at once.
tradeoff-single-leader-replication =
    .synchronous = Every write waits for a follower, and writes block if too few can confirm them.
    .semi_synchronous = Writes wait for a follower, but only until a timeout. After that, a failover can lose acknowledged writes.
    .asynchronous = A failover can lose acknowledged writes.
tradeoff-single-leader-confirmations =
    .higher = Writes wait for more followers, and block after fewer failures.
    .lower = An acknowledged write has fewer copies, so fewer failures are enough to lose it.
tradeoff-single-leader-fallback =
    .lower = A shorter outage of the followers is now enough to make replication asynchronous.
    .higher = Writes block for longer if no follower confirms them.
    .off = Every write waits for a follower, and writes block if too few can confirm them.
tradeoff-single-leader-standbys =
    .any = You no longer know in advance which standby has every acknowledged write.
    .first = Writes wait for particular standbys, even if others are faster.
tradeoff-single-leader-wal-sender-timeout = Writes wait longer for a standby that has gone silent.
    .lower = A shorter delay is now enough to disconnect a healthy standby.
tradeoff-single-leader-full-disk = A leader with a full disk stays the leader, but completes no writes.
    .panic = The server stops answering reads too.
tradeoff-single-leader-own-disk =
    .on = Every write waits for a disk sync on the leader.
tradeoff-single-leader-confirm =
    .durable = Every write waits for a disk sync on a follower.
    .applied = Every write waits until a follower has applied it, so a follower that lags slows down the writes.
    .received = A power failure can erase the follower's copy of an acknowledged write.
tradeoff-single-leader-successor =
    .most_advanced = A failover takes longer, and needs answers from enough servers.
tradeoff-single-leader-max-lag = A follower that lags further can be promoted, so a failover can lose more acknowledged writes.
    .lower = More failovers have to wait for an operator.
tradeoff-single-leader-max-lag-time = A follower that lags further can be promoted, so a failover can lose more acknowledged writes.
    .lower = More failovers have to wait for an operator.
tradeoff-single-leader-commit =
    .after_copies = Other clients see a write one round trip later.
tradeoff-single-leader-reads =
    .leader = The leader carries all the load, and reads fail while there is no leader.
    .position = A read waits until its follower has applied the client's last write, and can still miss the writes of other clients.
    .followers = A read can return an old value, even after the client's own write.
tradeoff-single-leader-fencing = Messages must carry the epoch, and an old leader serves on until one of them reaches it.
    .none = An old leader never steps down, so two logs can diverge.
