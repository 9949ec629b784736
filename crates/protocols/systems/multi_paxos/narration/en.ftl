why-multi-paxos-rule = One leader proposes a value for each slot, which is chosen once a majority has it on disk.
    .rule = A replica that hears no heartbeat for a random election timeout of at least { $value } starts phase 1 with a higher ballot.
why-multi-paxos-unreachable-leader = { $node } cannot reach the leader, { $awaited }, but a majority of the replicas can.
    .rule = The other replicas only redirect clients to the leader. They still hear its heartbeats, so they do not replace it.
why-multi-paxos-window = A leader may have { $value } proposals in flight, and each slot is decided on its own.
    .rule = After a failover, a later command can be chosen although an earlier one from the same leader is lost.
why-multi-paxos-starts-empty =
    .rule = It learns the chosen values from the leader again. But it votes at once, and Paxos is safe only if replicas never forget.
why-multi-paxos-drops-requests =
    .rule = A leader steps down when it sees a higher ballot. It cannot tell whether its open proposals will be chosen, so it does not reply.

## Trade-offs

tradeoff-multi-paxos-election-min =
    .lower = A shorter pause or delay is now enough to start a needless election.
    .higher = It takes longer to replace a leader that has really failed.
tradeoff-multi-paxos-election-max =
    .lower = A shorter pause or delay is now enough to start a needless election.
    .higher = It takes longer to replace a leader that has really failed.
tradeoff-multi-paxos-heartbeat =
    .lower = More heartbeats use the network and the CPU.
    .higher = Heartbeats are rarer, so a lost message is noticed later.
tradeoff-multi-paxos-window =
    .lower = The leader commits fewer commands per round trip.
    .higher = More commands are in flight, so a failover can lose an earlier one and keep a later one.
