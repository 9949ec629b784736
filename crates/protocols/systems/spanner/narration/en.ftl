why-spanner-rule = A group's leader holds a lease of { $value }, and commits once a majority has the record on disk.
    .rule = It replies only once the commit timestamp has passed on every correct clock. No other replica can lead until its lease expires.

## Groups

why-spanner-no-majority = { $have ->
    [0] No server is running, and each group needs { $need } of its { $voters } replicas to commit.
    [one] No server can reach another, and each group needs { $need } of its { $voters } replicas to commit.
   *[other] Only { $have } of the { $voters } servers are running and connected, and each group needs { $need } to commit.
 }
    .badge = reaches { $have }, needs { $need }
    .rule = Both a lease and a commit need a majority, so Spanner waits instead of risking two histories.
why-spanner-no-disks = { $have ->
    [0] No connected server can sync to disk, and each group needs { $need } of its { $voters } replicas to commit.
   *[other] Only { $have } of the { $voters } servers can sync to disk and reply, and each group needs { $need } to commit.
 }
    .rule = A replica acknowledges a log record or a lease vote only once it is on disk, so leases cannot be renewed either.
why-spanner-lease = Group { $group } waits for the lease of its leader, { $awaited }, to expire: { $elapsed } of { $limit }.
    .past = Group { $group } waited for { $awaited }'s lease to expire.
    .rule = For all the replicas know, { $awaited } still serves reads, so none votes for another leader until TrueTime says that the lease is over.
why-spanner-no-candidate = Group { $group } has no leader, and waits for the next replica to ask for the lease.
    .rule = In this model, the replicas ask in turn, { $value } apart, so that their votes rarely split.
why-spanner-votes = { $node } asks for the lease of group { $group }, and needs the votes of { $need } replicas.
    .rule = A replica votes for a new leader only once its previous vote has expired or been released.
why-spanner-taking-over = { $node } has the lease of group { $group }, and recovers the group's log before it serves.
    .rule = A new leader runs Paxos phase 1, applies the whole log, and restores the locks of prepared transactions.
why-spanner-holder-without-disk = { $node } has the lease of group { $group }, but cannot lead because it cannot sync to disk.
    .rule = Paxos phase 1 starts with a write to its own disk. In this model, it still renews the lease, so no other replica can take over.

## Transactions

why-spanner-in-doubt = { $node } keeps the locks of { $txn }, because its coordinator, group { $group }, has no working leader.
    .rule = In two-phase commit, a prepared participant may neither commit nor abort on its own.
why-spanner-separated-leaders = { $node } leads group { $group }, but cannot reach { $awaited }, which leads group { $other }.
    .rule = Two-phase commit runs between the leaders, so a transaction that writes and spans both groups cannot finish.
why-spanner-unreachable-leader = { $node } cannot reach { $awaited }, the leader of group { $group }.
    .rule = Locks and commits go through the leader. It keeps its lease as long as it reaches a majority of the replicas.
why-spanner-abandoned-locks = { $node } keeps a transaction's locks, although { $awaited } has gone silent: { $elapsed } of { $limit }.
    .past = { $node } kept a transaction's locks, although { $awaited } had gone silent.
    .rule = Under wound-wait, younger transactions that write those keys must wait until the idle transaction times out.
why-spanner-local-replica = { $node } sends snapshot reads to { $awaited } first, which cannot answer, and moves on after { $value }.
    .rule = Any replica can serve a snapshot read, but only if it is reachable and a leader has advanced its safe time far enough.

## Clocks

why-spanner-clock-ahead = { $node }'s clock is { $error } ahead, but TrueTime claims an error of at most { $uncertainty }.
    .rule = As a leader, it picks timestamps in the future and ends commit wait too early. Other leaders then wait, and reads can miss writes.
why-spanner-clock-behind = { $node }'s clock is { $error } behind, but TrueTime claims an error of at most { $uncertainty }.
    .rule = As a leader, it must wait until its clock passes the others' timestamps, and it can order a new commit before older ones.
why-spanner-client-clock-ahead = { $node }'s clock is { $error } ahead, but TrueTime claims an error of at most { $uncertainty }.
    .rule = A snapshot read takes its timestamp from the client's clock, and waits until the replica's safe time has reached it.
why-spanner-client-clock-behind = { $node }'s clock is { $error } behind, but TrueTime claims an error of at most { $uncertainty }.
    .rule = A snapshot read takes its timestamp from the client's clock, so it can miss the latest commits.
why-spanner-clock-covered = { $node }'s local clock is wrong, but its TrueTime interval still contains the true time.
    .rule = The interval covers small errors, and a poll of the time masters corrects jumps and drift every { $value }.
why-spanner-truetime = Spanner orders transactions correctly only if every TrueTime interval contains the true time.
    .rule = Commit wait lasts only as long as the claimed uncertainty. With a larger error, a later transaction can get an earlier timestamp.
why-spanner-stale-reads = Read-only transactions read a snapshot that is { $value } old.
    .rule = A replica can usually serve that snapshot without asking the leader, but it lacks the commits since then.

## Decisions

why-spanner-leads =
    .rule = A replica leads once a majority has granted it a lease and it has applied the whole log. Each write extends the lease.
    .phase = Election
why-spanner-falls =
    .rule = A leader stops when it sees a newer leader, or when no majority has renewed its lease for { $value }.
why-spanner-stands =
    .rule = A replica asks only if it hears no leader and its last vote is free. A vote lasts { $value }, unless it is released.
why-spanner-forgotten =
    .rule = The coordinator's log has no commit record for the transaction, so it is safe to abort it and release its locks.
why-spanner-starts-empty =
    .rule = It learns each log from its leader again. But in this model it votes at once, and Paxos is safe only if replicas never forget.

## Trade-offs

tradeoff-spanner-lease =
    .lower = A leader that reaches no majority for { $value } now loses its lease, and idle leaders renew more often.
    .higher = After a leader fails, its group waits longer for the lease to expire.
tradeoff-spanner-timeout =
    .lower = A client that is merely slow now loses its locks after { $value }, and has to retry.
    .higher = A client that has failed keeps its locks for longer.
tradeoff-spanner-master =
    .higher = TrueTime now admits a clock error of { $value }, so every commit waits for about twice that long.
    .lower = A smaller clock error is enough to put transactions in the wrong order.
tradeoff-spanner-drift =
    .higher = The uncertainty grows faster between polls, so commits wait longer.
    .lower = A smaller clock error is enough to put transactions in the wrong order.
tradeoff-spanner-poll =
    .lower = The time masters get more requests.
    .higher = The uncertainty grows for longer between polls, so commits wait longer.
tradeoff-spanner-staleness =
    .off = A read can now have to wait for a leader, and fails if it reaches none.
    .lower = A replica is less likely to have the snapshot already, so reads wait more often.
    .higher = Reads miss more of the latest commits.
