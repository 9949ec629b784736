# What several systems have alike.

group-broken = Broken on purpose
group-log = Log
group-machine = Machine

param-broken = Mistake
    .none = Nothing
param-service = Work per message
    .help = Processor time of one message; the slow fault multiplies it.
param-sync = Disk sync
    .help = Time until a write is durable. Votes and acknowledgements wait for it.

values = values
log = log

series-leaders = Leaders
series-coordinators = Coordinators
series-holders = Believe that they hold the lock
series-jobs = Jobs done
series-watch-events = Watch events
lane-holders = Lock

promise-linearizable = Every read sees every write that was acknowledged before it began.
promise-durable = An acknowledged write is on a majority's disks.
promise-live = Some leader is elected and requests are answered.
promise-live-synchronous = Some node coordinates soon after the coordinator crashed.
warning-election-heartbeat = The heartbeat interval ({ $other }) is not below the minimum election timeout ({ $min }), so followers start elections against a healthy leader.
warning-election-range = The maximum election timeout ({ $other }) is below the minimum ({ $min }), so every server waits exactly the minimum.
