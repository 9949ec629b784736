# Cache servers before a database, with a choice of who has which key.

cache-servers = Cache servers
    .summary = Clients compute from a key which server has it: by a ring, hash modulo N, rendezvous or jump. Misses go to a database.
cache-servers-param-placement = Placement
    .help = How a client computes which server has a key.
    .ring = Ring
    .modulo = Hash modulo N
    .rendezvous = Rendezvous
    .jump = Jump
cache-servers-param-virtual-nodes = Virtual nodes
    .help = Points of each server on the ring. More points make more even shares.
    .unit = each
cache-servers-param-copies = Copies
    .help = On how many servers each key is. Reads are spread over them, and a write has to delete all.
cache-servers-param-warm-up = Copy from the old place
    .help = After a change of the list, a client looks for a missing value where it was before, and copies it.
cache-servers-param-leases = Leases
    .help = Who fetches a missing value may set it only if nobody has deleted the key meanwhile.
cache-servers-param-eject = Leave out silent servers
    .help = After two failures in a row a client leaves a server out of its list for 30 s.
cache-servers-param-silence = Wait for a cache server
    .help = After that a client asks the database instead.
cache-servers-param-query = Time of a query
    .help = What the database needs for a read or a write.
cache-servers-param-connections = Queries at once
    .help = How many the database can do at a time. More wait.
cache-servers-param-sync =
    .help = Time until the database has a write on disk.
cache-servers-group-database = Database
cache-servers-series-hits = Hits
cache-servers-series-misses = Misses
cache-servers-series-queries = Database queries
cache-servers-series-moved-share = Share of keys moved
cache-servers-action-add-node = Add a cache server
cache-servers-action-decommission = Take out of the list
    .short = Take
cache-servers-promise-linearizable = A cache may answer with a value that was overwritten a moment ago.
cache-servers-promise-fresh = No cache server keeps a value that is older than a write of which it was told.
cache-servers-promise-fresh-with-copies = Where a key was before, its value may be older than a write of which the new server was told.
cache-servers-promise-fresh-without-leases = Without leases a late client can put an old value back, and it stays.
cache-servers-promise-durable = An acknowledged write is on the database's disk.
cache-servers-promise-live = Answers come in time only while the database can take the misses.

chart-cache = Cache reads
role-cache = Cache server
role-cache-source = Database
cache-joins = joins with an empty memory, and tells all clients
cache-leaves = leaves the list, and tells all clients
cache-has-left = not in the list any more
cache-places = places keys on { $servers ->
    [one] { $servers } server
   *[other] { $servers } servers
 } now: { $share } % of them are elsewhere
cache-ejects = leaves { $server } out of its list, which has not answered twice
cache-refuses = refuses an old value of { $key }: somebody has written the key since it was fetched
cache-breach-old = { $server } keeps a value of { $key } from write { $made } after it was told of write { $told }
cache-list = servers
cache-hits = hits
cache-misses = misses
cache-queries = queries
cache-writes = writes
cache-hash = hash
cache-way-computes = A client computes this itself, from the key and its list of servers.
cache-way-asks = It asks { $server }, and the database if that has no value.

phrase-writes = { $number } writes
