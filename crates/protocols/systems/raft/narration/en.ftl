why-raft-rule = One leader orders all writes, and commits each once a majority has it on disk.
    .rule = A follower that hears no heartbeat for a random election timeout of at least { $value } starts an election.
why-raft-earlier-terms = { $node } cannot commit { $count ->
    [one] an entry from an earlier term
   *[other] { $count } entries from earlier terms
 } until it has one from term { $term }.
    .rule = A leader counts replicas only for entries from its own term. Without a no-op, older entries wait for the next request.
why-raft-lost-disks = Raft assumes that a server keeps what it has synced to disk.
    .rule = A server that has lost its disk forgets its votes and entries, so it can help elect a leader that lacks a committed entry.
why-raft-local-reads = The leader answers reads from its own state, without asking the other servers.
    .rule = A leader that has been replaced may not know it yet, so it can return an old value.
why-raft-lease-reads = The leader answers reads on its own while its lease is valid.
    .rule = The lease is safe only if the servers' clocks run at nearly the same rate.

## Trade-offs

tradeoff-raft-election-min =
    .lower = A shorter pause or delay is now enough to start a needless election.
    .higher = It takes longer to replace a leader that has really failed.
tradeoff-raft-election-max =
    .lower = A shorter pause or delay is now enough to start a needless election.
    .higher = It takes longer to replace a leader that has really failed.
tradeoff-raft-heartbeat =
    .lower = More heartbeats use the network and the CPU.
    .higher = Heartbeats are rarer, so a lost message is noticed later.
tradeoff-raft-pre-vote =
    .on = Every election takes one more round trip.
    .off = A server that returns from a partition can now depose a healthy leader.
tradeoff-raft-check-quorum =
    .on = A leader also steps down if its followers' replies are merely late.
    .off = A leader that is cut off no longer steps down, so its clients keep waiting for it.
tradeoff-raft-no-op =
    .on = Every election adds an entry to the log.
tradeoff-raft-reads =
    .read_index = Every read waits for a round of heartbeats.
    .log = Every read is a log entry, and costs as much as a write.
