hdfs = HDFS
    .summary = A NameNode tracks where each block is stored. Clients write blocks through a pipeline of DataNodes.
hdfs-param-replication = Replication factor
    .help = The number of DataNodes that store each block (dfs.replication).
hdfs-param-packets = Packets per block
    .help = The number of data packets in each block. An extra, empty packet marks the end of the block.
hdfs-param-hsync = Writers call hsync
    .help = A DataNode acknowledges the end of a block only after syncing it to disk (SYNC_BLOCK), and the writer must replace any DataNode that fails mid-block. Without hsync, a block is acknowledged while it is only in the page cache, which a power failure erases.
hdfs-param-local = Clients on DataNodes
    .help = Runs c1 on n1, c2 on n2, and so on. A client writes the first replica to its local DataNode and reads locally when it can.
hdfs-param-scale = Timeout speedup
    .help = Divides Hadoop's long intervals by this factor so that they fit in a short run: heartbeats (3 s), stale DataNodes (30 s), dead DataNodes (10 min 30 s, checked every 5 min) and pipeline timeouts (about 1 min).
hdfs-param-streams = Maximum replication streams
    .help = The number of under-replicated blocks that a DataNode may copy at once (dfs.namenode.replication.max-streams).
hdfs-param-namenodes = NameNodes
    .help = With two NameNodes, one is active and the other is a standby. An operator can fail over to the standby.
hdfs-param-journalnodes = JournalNodes
    .help = JournalNodes store the edit log. A namespace change commits once a majority of them has written it.
hdfs-param-sync = Disk sync
    .help = The time that it takes to sync a write to disk.
hdfs-param-broken =
    .help = Plants a bug for you to find: a DataNode acknowledges a packet without waiting for the DataNodes downstream.
    .early = Acknowledges too early
hdfs-series-lacking = Under-replicated files
hdfs-series-missing = Files without a replica
hdfs-series-alive = Live DataNodes
hdfs-lane-active = Active NameNode
hdfs-action-failover = Fail over to this NameNode
hdfs-action-start-namenode = Restart this NameNode
hdfs-action-leave-safe-mode = Leave safe mode
hdfs-promise-linearizable = Every read returns the latest version of the file.
hdfs-promise-pipeline = When a write is acknowledged, every DataNode in its pipeline has the block, unless that DataNode has just failed.
members-hdfs = The set of DataNodes is fixed. A DataNode that restarts sends a block report.

role-datanode = DataNode
role-active = Active
role-standby = Standby
role-safe-mode = Safe mode
role-takes-over = Taking over
role-ended = Aborted
role-journal = JournalNode
hdfs-blocks = blocks
hdfs-pipelines = pipelines
hdfs-files = files
hdfs-datanodes = DataNodes
hdfs-where = block locations
hdfs-promised = promised epoch
hdfs-edits = edits
hdfs-active = becomes the active NameNode in epoch { $epoch }
hdfs-steps-down = becomes a standby because an operator started a failover
hdfs-fenced = aborts because it is fenced: { $node } has promised epoch { $epoch } and rejects edits from epoch { $own }
hdfs-no-quorum = aborts because a majority of the JournalNodes did not acknowledge an edit within 20 s
hdfs-dead = marks { $node } as dead because its heartbeats have stopped
hdfs-copies = tells { $node } to replicate block { $block } to { $to }
hdfs-leaves-safe-mode = leaves safe mode because enough blocks have been reported
hdfs-silent = times out waiting for { $node } and reports the failure to the writer of block { $block }
hdfs-abandons = abandons block { $block } because { $node } failed, and requests a new block
hdfs-recovers = recovers the pipeline of block { $block } without { $node }, using a new generation stamp (DataNodes left: { $left })
hdfs-replaces = adds { $node } to the pipeline of block { $block } now that { $node } has the data written so far
hdfs-gives-up = fails the write of block { $block } because it cannot replace a failed DataNode
hdfs-missing = finds no DataNode that has block { $block }
hdfs-journal-failed = aborts because too few JournalNodes can write its edits
hdfs-out-of-space = enters safe mode because its disk is full
hdfs-forced-out-of-safe-mode = leaves safe mode on an operator's command
hdfs-no-datanode = fails the write: the NameNode has no usable DataNode for the block
hdfs-remedy-failover = No NameNode is active, and automatic failover is off by default. An operator has to fail over to { $node }.
hdfs-remedy-start = No NameNode is running. An operator has to start { $node } again.
hdfs-remedy-disk-space = { $node } entered safe mode when its disk was full. It refuses writes until an operator turns safe mode off.
hdfs-remedy-missing-blocks = { $node } stays in safe mode because blocks are missing. It refuses writes until the blocks return or an operator turns safe mode off.
invariant-pipeline-full = complete pipeline writes
invariant-last-replica = last replica is kept
breach-hdfs-pipeline = { $node } does not have all of block { $block }, although its last packet was acknowledged
breach-hdfs-last = { $node } has deleted the only replica of block { $block }

phrase-blocks = { $number } blocks
phrase-edits = { $number } edits
phrase-stale = stale
phrase-live = live
phrase-block-locations = block { $block }, { $nodes }

# The map and the board.
scene-hdfs-rack = Rack { $number }
scene-hdfs-namenodes = NameNodes
scene-hdfs-journal = Quorum journal
scene-hdfs-no-power = no power
scene-hdfs-marked-dead = marked dead
scene-hdfs-blocks =
    { $count ->
        [one] { $count } block
       *[other] { $count } blocks
    }
scene-hdfs-epoch = epoch { $epoch }
scene-hdfs-active = active, epoch { $epoch }
scene-hdfs-still-active = still active, epoch { $epoch }
scene-hdfs-awaits =
    { $count ->
        [one] waits for { $count } heartbeat
       *[other] waits for { $count } heartbeats
    }
scene-hdfs-repairs = orders new copies
scene-hdfs-safe-mode = safe mode
scene-hdfs-standby = standby
scene-hdfs-fenced = fenced, aborted
scene-hdfs-aborted = aborted
scene-hdfs-taking-over = taking over
scene-hdfs-no-reply = no reply from { $node }
scene-hdfs-placement = Where each block is stored
scene-hdfs-factor = replication factor { $count }; blocks with the fewest replicas are copied first
scene-hdfs-block = Block { $number }
scene-hdfs-file = file { $name }
scene-hdfs-on-disk = Replica on disk
    .placement = { $who } is on disk on { $place }.
scene-hdfs-in-memory = Only in memory
scene-hdfs-being-copied = Being copied
scene-hdfs-unreachable = Lost or unreachable
scene-hdfs-datanodes-up = DataNodes up
scene-hdfs-under-replicated = Under-replicated
scene-hdfs-missing = Missing blocks
scene-hdfs-edit-log = Edit log
scene-hdfs-edit = Edit
scene-hdfs-rejected = Rejected
    .log = The attempt of { $who } to write { $place } was rejected.
scene-hdfs-old-epoch = rejected: epoch { $epoch } is too old
scene-hdfs-active-namenodes = Active NameNodes
scene-hdfs-edits-committed = Edits committed
scene-hdfs-edits-rejected = Edits rejected
scene-hdfs-wrote-file = wrote file { $name }
scene-hdfs-read-file = read file { $name }
