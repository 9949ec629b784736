## Standing rules

why-chain-rule-tail = A write passes through every server from head to tail, and only the tail answers reads.
    .rule = Any failed server therefore stops all writes, until the master removes it after { $timeout } without a heartbeat.
why-chain-rule-any = A write passes through every server from head to tail, and any server answers reads.
    .rule = A server with an uncommitted write to the key asks the tail first. The master removes a server that is silent for { $timeout }.

## Waits

why-chain-heartbeat = The master waits for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = The master waited for a heartbeat from { $awaited }.
    .badge = removes { $awaited } in { $left }
    .rule = Writes need every server, and a read needs the server that it is sent to. The master removes { $awaited } only after { $limit }, once { $awaited }'s read lease has expired.
why-chain-last-copy = The chain waits for { $awaited }, because no running server has the data.
    .rule = The master removes a server only if another live server has the full state. Otherwise, acknowledged writes would be lost.
why-chain-no-master = Writes stop at { $awaited }, and the master is not available to repair the chain.
    .rule = Every write needs every server in the chain, and only the master can remove one.
why-chain-master-disk = The master cannot remove { $awaited }, because it cannot store the new chain on disk.
    .rule = It announces a configuration only after syncing it, so that a restart cannot make it forget one.
why-chain-disk = Writes stop at { $node }, because it cannot sync them to disk.
    .rule = Each server syncs a write before passing it on. Its heartbeats need no disk, so the master does not remove it.
why-chain-link = Writes stop at { $node }, because it cannot reach its successor, { $awaited }.
    .rule = The master only monitors heartbeats. It cannot see a broken link between two servers, so it does not route around it.
why-chain-lease = { $node } cannot renew its read lease with the master, and the lease expires in { $left }.
    .past = { $node } could not renew its read lease with the master.
    .badge = lease ends in { $left }
    .rule = Each answered heartbeat lets a server answer reads for { $lease }. Writes need no lease.
why-chain-no-lease = { $node } refuses reads, because its lease has expired and the master does not answer.
    .rule = Without a lease, it may have been removed from the chain and could return stale data. Writes need no lease.
why-chain-late-lease = The round trip between { $node } and { $awaited } takes { $trip }, which is longer than the read lease of { $timeout }.
    .rule = A server counts its lease from the moment that it sent the heartbeat. The lease has expired when the answer arrives, so the server refuses reads.
why-chain-slow = { $node } is slow, and will delay every write, because each has to pass through it.
    .rule = A chain is as slow as its slowest server. The master removes a server only if its heartbeats stop.
why-chain-slow-any = { $node } is slow, and will delay every write, as well as the reads that are sent to it.
    .rule = Every write passes through every server. The longer a write stays uncommitted, the more reads of its key have to ask the tail.
why-chain-shortened = The chain goes on without { $awaited }, with { $count } of its { $total } servers.
    .rule = Every member has every committed write, so one is enough. A server that returns rejoins at the tail with a snapshot.
why-chain-idle-master = Reads and writes do not pass through the master, { $master }, which still renews the leases.
    .rule = The master only answers heartbeats, and needs its disk only when it changes the chain.

## Decisions

why-chain-silent =
    .rule = After { $value } without a heartbeat, a server's read lease has expired, so the chain can safely go on without it.
why-chain-restarted =
    .rule = A restarted server no longer knows which writes are committed, so it leaves the chain and rejoins at the tail.
why-chain-heads =
    .rule = The first server in the chain orders all writes. Writes that only the old head had were never acknowledged.
    .phase = Reconfiguration
why-chain-ends =
    .rule = The last server in the chain commits writes. Every server before it already has whatever reaches it.
    .phase = Reconfiguration
why-chain-resends =
    .rule = Each server keeps a write until the tail has acknowledged it, so it can fill the gap that a failed successor leaves.
why-chain-copies =
    .rule = A joining server needs the full state on its disk before it can acknowledge writes or answer reads.
why-chain-kept =
    .rule = The master never removes the last live server that had the full state, so that server continues from its disk.
why-chain-joins =
    .rule = Servers join one at a time at the tail, and get a snapshot from their predecessor.

## Risks

why-chain-risk-lease = A server answers reads from its own copy while its lease is valid.
    .rule = That is safe only if clocks run at nearly the same rate, and if neither the master nor the last copy loses its disk.
why-chain-risk-disk = The chain can shrink to one server, whose disk then has the only current copy.
    .rule = The master trusts the disk of the last server, and its own record of the chain. Losing either can lose acknowledged writes.

## Trade-offs

tradeoff-chain-patience =
    .lower = A shorter pause now removes a healthy server, and reads stop sooner if the master fails.
    .higher = A failed server now blocks all writes for { $value }.
tradeoff-chain-heartbeat =
    .lower = More heartbeats use the network and the CPU.
    .higher = Read leases are renewed less often.
tradeoff-chain-reads =
    .any = A read of a key with an uncommitted write needs another round trip, to the tail.
    .tail = The tail has to answer all reads alone.
