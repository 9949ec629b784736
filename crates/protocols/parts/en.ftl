# Messages that several systems share.

group-broken = Planted bugs
group-log = Log
group-machine = Machine

param-broken = Planted bug
    .none = None
param-service = CPU time per message
    .help = How long a node takes to process one message. The "Slow node" fault multiplies this time.
param-sync = Disk sync time
    .help = How long an fsync takes to make a write durable. Votes and acknowledgments wait for it.

values = values
log = log

series-leaders = Leaders
series-coordinators = Coordinators
series-holders = Clients claiming the lock
series-jobs = Jobs done
series-watch-events = Watch events
lane-holders = Lock

promise-linearizable = Every read sees every write that was acknowledged before it began.
promise-durable = An acknowledged write is never lost.
promise-live = No total outage lasts more than 10 s.
promise-live-synchronous = Even if the coordinator crashes, no total outage lasts more than 10 s.
warning-election-heartbeat = The heartbeat interval ({ $other }) is not shorter than the minimum election timeout ({ $min }), so followers start elections even when the leader is healthy.
warning-election-range = The maximum election timeout ({ $other }) is below the minimum ({ $min }), so every server waits exactly the minimum.

invariant-no-write-dropped = no lost concurrent writes
breach-no-write-dropped = { $node } drops an acknowledged write in favor of a concurrent one
invariant-backs-off = restart backoff
outcome-backs-off = Repeated restarts slow down
    .not = A container restarts too quickly
invariant-one-owner = one owner per key
invariant-exactly-once = one result for each record
invariant-read-committed = only committed results are read

# Processes with reliable links.
process-disk-full = drops a message or a request, because its disk is too full to log it
process-state-lost = stays down, because it cannot rejoin without the state on its disk
