## The waits and decisions that etcd adds to Raft's

why-etcd-no-disks = { $have ->
    [0] No etcd member can sync to disk, and a majority is { $need } of { $voters }.
   *[other] Only { $have } of the { $voters } etcd members can take part and sync to disk, and a majority is { $need }.
 }
    .rule = A member stores each entry and each vote on disk before it replies, so etcd can neither commit nor elect a leader.
why-etcd-fsync = { $node } { $node-count ->
    [one] is stuck in fsync, so it sends no Raft messages.
   *[other] are stuck in fsync, so they send no Raft messages.
 }
    .rule = etcd's Raft loop waits for each disk sync, which stops even heartbeats. Any { $need } of the { $voters } members can go on alone.
why-etcd-stuck-leader = { $awaited } is stuck in fsync, and the followers wait for its heartbeats: { $elapsed } of { $limit }.
    .past = { $awaited } was stuck in fsync, and the followers waited for their election timeouts.
    .rule = etcd's Raft loop waits for each disk sync, so a leader with a stalled disk goes silent and is replaced.
why-etcd-bad-disk = { $node } cannot write to disk, and will drop out at the next write.
    .rule = A stalled disk blocks a member's Raft loop, and a full one ends its process. Any { $need } of the { $voters } members can go on alone.
why-etcd-exits-disk-full = { $node } exits, because it cannot write its log to the full disk.
    .rule = A failed write to the log is fatal. systemd restarts the member, which exits again as long as the disk is full.
