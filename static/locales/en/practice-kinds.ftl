# The kinds of practice problem, as the course page, the lookup and a lesson's result list them.

practice-kind-clock-offset = Clock offset
    .summary = Estimate a clock's offset and its error from four timestamps.
practice-kind-concurrent-events = Concurrent events
    .summary = Find the events that are concurrent with a given one.
practice-kind-vector-clocks = Vector clocks
    .summary = Fill in the vector timestamps of three events.
practice-kind-consistent-cuts = Consistent cuts
    .summary = Decide whether a cut could be a snapshot.
practice-kind-backend-choice = Backend choice
    .summary = Route requests as a load balancer would.
practice-kind-keys-that-move = Keys that move
    .summary = Find the keys that move when a node joins or leaves a hash ring.
practice-kind-lost-writes = Lost writes
    .summary = Find the acknowledged writes that a failover loses.
practice-kind-raft-votes = Raft votes
    .summary = Grant or deny a RequestVote, and say why.
practice-kind-linearizability = Linearizability
    .summary = Order a history's operations, or show that no order exists.
practice-kind-quorum-reads = Quorum reads
    .summary = Work out what a quorum read returns.
practice-kind-siblings = Siblings
    .summary = Use vector clocks to find the versions that survive.
practice-kind-crdt-merges = CRDT merges
    .summary = Merge the states of two replicas.
practice-kind-retry-load = Retry load
    .summary = Count the calls that retries send to each service.
practice-kind-unsafe-changes = Unsafe changes
    .summary = Decide whether Raft is still safe with one rule changed.

practice-title = Practice
practice-untried = Not tried
practice-last-wrong = Last one missed
practice-streak = { $count } correct in a row
practice-mastered = Mastered: { $count } in a row
