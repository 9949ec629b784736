why-hdfs-rule = The active NameNode picks DataNodes for each block, and the client writes through them in a pipeline.
    .rule = The NameNode replaces a DataNode's replicas only after { $dead } without a heartbeat. By default, only an operator can fail over to a standby.

## NameNodes and JournalNodes

why-hdfs-standby = No active NameNode answers, and { $node } stays a standby until an operator fails over.
    .rule = { $case ->
        [restarted] Every read and write starts at the active NameNode. Automatic failover is off by default, and a restarted NameNode is a standby.
       *[other] Every read and write starts at the active NameNode. Automatic failover is off by default, so no standby takes over by itself.
    }
why-hdfs-no-namenode = No NameNode answers, so clients can neither open nor create files.
    .rule = Only a NameNode knows where the blocks are. One that has aborted stays down until an operator restarts it.
why-hdfs-takeover = { $node } is taking over the edit log. It can use { $have } of { $total } JournalNodes, and needs { $need }.
    .rule = To become active, a NameNode claims a higher epoch from a majority of the JournalNodes, which then reject the old one.
why-hdfs-no-journal-quorum = { $node } cannot commit edits: it can use { $have } of { $total } JournalNodes, and needs { $need }.
    .past = { $node } could not commit edits, because it could use only { $have } of { $total } JournalNodes.
    .badge = aborts in { $left }
    .rule = Every write needs edits on a majority. If one takes { $timeout } (dfs.qjournal.write-txns.timeout.ms), the NameNode aborts.
why-hdfs-safe-mode = { $node } is in safe mode after a restart, so it refuses writes.
    .rule = It has to learn block locations from the DataNodes. Once they have reported nearly all blocks, it waits another { $extension }.
why-hdfs-safe-mode-disk = { $node } refuses writes, because it entered safe mode when its disk was full.
    .rule = Reads still work. It checks its disk every { $interval }, and leaves safe mode once it finds free space.
why-hdfs-namenode-stalled = Writes wait, because { $node } cannot sync its own copy of the edit log.
    .rule = An edit must be on the NameNode's disk as well as on a majority of the JournalNodes. Reads need no edit.
why-hdfs-namenode-full = { $node }'s disk is full, but it has not noticed yet and still accepts writes.
    .rule = It checks its free space every { $interval } (dfs.namenode.resource.check.interval), and then enters safe mode.
why-hdfs-namenode-slow = { $node } is slow, and every read and write has to call it.
    .rule = Only one NameNode is active at a time, and nothing replaces a slow one.
why-hdfs-silent-namenode = { $node } waits for the NameNode { $awaited }, which does not answer it.
    .rule = In this model, a client tries the next NameNode after { $timeout } of silence. Hadoop waits longer on an open connection. A standby refuses its calls.
why-hdfs-two-active = { $node } still acts as the active NameNode, although { $awaited } has taken over.
    .rule = The JournalNodes reject its edits. But reads need no edit, so it can return old files until it finds out.
why-hdfs-journal-missing = { $node } commits edits without { $awaited }, because { $have } of the { $total } JournalNodes are a majority.
    .rule = An edit is committed once { $need } JournalNodes have it on disk. The others catch up later.
why-hdfs-journal-slow = { $node } does not wait for { $awaited }, because the faster JournalNodes are a majority.
    .rule = An edit is committed as soon as any majority of the JournalNodes has it on disk.
why-hdfs-other-namenode = The cluster does not need { $awaited }, because { $node } is the active NameNode.
    .rule = A standby serves no clients and stores no edits for the active NameNode. It matters only for the next failover.

## DataNodes

why-hdfs-datanode-silent = { $node } still sends clients to { $awaited }, whose heartbeats have stopped: { $elapsed } of { $limit }.
    .past = { $node } kept sending clients to { $awaited }, although its heartbeats had stopped.
    .rule = A DataNode counts as alive for at least { $dead }. If it does not answer, each read or pipeline waits { $socket } or more for it.
why-hdfs-datanode-refuses = Clients skip { $awaited }, while { $node } waits to mark it as dead: { $elapsed } of { $limit }.
    .past = Clients skipped { $awaited }, which { $node } had not marked as dead.
    .rule = It refuses connections at once, so clients try other DataNodes. Its blocks are copied only after { $dead } without a heartbeat.
why-hdfs-datanode-dead = { $node } does not count { $awaited } as alive, so it sends no clients there.
    .rule = It has the surviving replicas copied to other DataNodes, starting with the blocks that have the fewest.
why-hdfs-unreachable-block = Block { $block } cannot be read, because no running DataNode has a replica of it.
    .rule = A block can be read or copied only while at least one of its replicas is available.
why-hdfs-all-full = No block can be written, because every available DataNode has a full disk.
    .rule = The NameNode places new blocks only on DataNodes that report free space. Reads still work.
why-hdfs-datanode-full = New blocks skip { $node }, because { $node-count ->
    [one] its disk is
   *[other] their disks are
 } full.
    .rule = A full DataNode refuses pipelines, and its next heartbeat tells the NameNode to stop choosing it. It still serves reads.
why-hdfs-datanode-stalled = { $node } cannot sync to disk, but writes do not wait for a sync.
    .rule = Without hsync, a DataNode acknowledges a block that is only in its page cache.
why-hdfs-hsync-stalled = Pipelines through { $node } wait for a disk sync that does not complete.
    .rule = With hsync, every DataNode in the pipeline must sync the block. Heartbeats continue, so the NameNode keeps choosing it.
why-hdfs-datanode-link = Pipelines that cross a broken link between { $node } wait for a timeout.
    .rule = The NameNode still gets their heartbeats, so it keeps combining them. A DataNode gives up on the next one after { $socket } or more.
why-hdfs-datanode-slow = { $node } { $node-count ->
    [one] is slow, and so is every pipeline that includes it.
   *[other] are slow, and so is every pipeline that includes one of them.
 }
    .rule = A packet is acknowledged only once every DataNode in the pipeline has it.

## Decisions

why-hdfs-dead =
    .rule = Every { $recheck }, the NameNode looks for DataNodes that have been silent for { $dead }. The long wait avoids needless copying.
why-hdfs-silent =
    .rule = A DataNode waits at least { $socket } for the next one in the pipeline (dfs.client.socket-timeout).
why-hdfs-new-report =
    .rule = A restarted DataNode reports what is on its disk. Replicas that it has lost are copied again if a file still needs them.
why-hdfs-resends-log =
    .rule = A JournalNode counts toward the majority for an edit only if it has all earlier edits too.
why-hdfs-fenced =
    .rule = JournalNodes accept edits only from the highest epoch that they have promised, so two NameNodes cannot both commit.
why-hdfs-no-quorum =
    .rule = A NameNode that cannot log its edits shuts down, and stays down until an operator restarts it.
why-hdfs-journal-failed =
    .rule = Every edit needs a majority of the JournalNodes. Without one, the NameNode shuts down until an operator restarts it.
why-hdfs-steps-down =
    .rule = A failover first asks the active NameNode to step down. If it does not answer, the new epoch fences it.
why-hdfs-active =
    .rule = A majority of the JournalNodes has promised this epoch, and the NameNode has recovered every committed edit from them.
why-hdfs-abandons =
    .rule = If a pipeline cannot be set up, the client asks the NameNode for other DataNodes, and excludes the one that failed.
why-hdfs-recovers =
    .rule = The client goes on with the remaining DataNodes. The new generation stamp marks the failed one's replica as outdated.
why-hdfs-replaces =
    .rule = A client replaces a failed DataNode if it uses hsync, or if at most half of the replicas remain.
why-hdfs-gives-up =
    .rule = A client tries only a few other DataNodes, and fails the write if none of them works.
why-hdfs-no-datanode =
    .rule = A new block needs a live DataNode that has free space and has not already failed during this write.
why-hdfs-out-of-space =
    .rule = Safe mode makes the namespace read-only, until a later check finds free space.
why-hdfs-has-space =
    .rule = Since Hadoop 3.4, the check that finds free space also ends safe mode. Earlier versions wait for an operator.
why-hdfs-missing =
    .rule = A reader tries every replica that the NameNode lists, and fails once several lookups have found none that works.
why-hdfs-copies =
    .rule = The NameNode restores each block's replicas from the surviving ones, starting with the blocks that have the fewest.
why-hdfs-leaves-safe-mode =
    .rule = The NameNode accepts writes again once it knows a replica of nearly every block (dfs.namenode.safemode.threshold-pct).
why-hdfs-forced-out-of-safe-mode =
    .rule = The NameNode accepts writes again, even if blocks are still missing.

## Risks

why-hdfs-risk-page-cache = DataNodes acknowledge a block while it is only in their page caches.
    .rule = If all DataNodes of a pipeline lose power before it is written back, the file exists but its block is gone.
why-hdfs-risk-stale = A NameNode answers reads from the edits that it knows, without asking the JournalNodes.
    .rule = It returns old files if it has been replaced without noticing, or if it took over from JournalNodes that had lost edits.
why-hdfs-risk-disks = A block survives only as long as one of its replicas does.
    .rule = The NameNode repairs a block by copying a surviving replica, so losing all of them first loses the block.

## Trade-offs

tradeoff-hdfs-scale =
    .higher = A short pause now breaks pipelines, or marks a healthy DataNode as dead and has its blocks copied.
    .lower = Clients and the NameNode wait longer for a DataNode that has really failed.
tradeoff-hdfs-replication =
    .higher = Each block takes more disk space, and its pipeline is longer.
    .lower = Each block has fewer replicas, so fewer failures are enough to lose it.
tradeoff-hdfs-journalnodes =
    .higher = It takes { $value } JournalNodes, and every edit waits for a majority of them.
    .lower = The edit log has fewer copies.
tradeoff-hdfs-hsync =
    .on = Every block waits for a disk sync on each of its DataNodes.
    .off = A power failure can lose blocks that were acknowledged.
