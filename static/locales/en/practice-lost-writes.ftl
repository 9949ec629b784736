# $last is the last write in the promoted follower's log, and $lastacked is the last acknowledged write.
# $writes is a list of $count writes.

practice-lost-writes-title = Which acknowledged writes are lost?
practice-lost-writes-task = The leader { $leader } has crashed, and an operator promotes { $successor }. Later, { $leader } returns as a follower. Each letter in the logs is one write. Choose the acknowledged writes that this failover loses, if there are any.
practice-lost-writes-assumption-asynchronous = Replication is asynchronous. No messages are in transit, and { $successor } takes over with the log that it has.
practice-lost-writes-assumption-semi-synchronous = Replication is semi-synchronous: the leader waits for one follower, but only until a timeout. No messages are in transit, and { $successor } takes over with the log that it has.
practice-lost-writes-assumption-synchronous = Replication is synchronous: the leader waits for { $confirmations ->
    [one] one follower
   *[other] { $confirmations } followers
}. No messages are in transit, and { $successor } takes over with the log that it has.
practice-lost-writes-field = Lost writes

## The picture and the tables

practice-lost-writes-logs = Logs after the crash
practice-lost-writes-acks = Acknowledgments to the clients
practice-lost-writes-server = Server
practice-lost-writes-role = Role
practice-lost-writes-log = Log
practice-lost-writes-write = Write
practice-lost-writes-position = Log position
practice-lost-writes-acked = Acknowledged
practice-lost-writes-unacked = no
practice-lost-writes-role-leader = crashed leader
practice-lost-writes-role-successor = promoted
practice-lost-writes-role-follower = follower
practice-lost-writes-legend-acked = The client was told “OK”
practice-lost-writes-legend-discarded = Discarded
practice-lost-writes-some-callout = Acknowledged, but not on { $successor }
practice-lost-writes-none-callout = Discarded, but never acknowledged

## Feedback

practice-lost-writes-some = { $count ->
    [one] Write { $writes } is lost.
   *[other] Writes { $writes } are lost.
}
practice-lost-writes-some-reason = { $successor }'s log ends with write { $last }, but { $leader } acknowledged everything up to write { $lastacked }. Every server adopts the new leader's log, so { $count ->
    [one] write { $writes } is
   *[other] writes { $writes } are
} lost.
practice-lost-writes-none = No acknowledged write is lost.
practice-lost-writes-none-reason = The last acknowledged write is { $lastacked }, and { $successor } has everything up to write { $last }. The failover discards only { $count ->
    [one] write { $writes }, which was
   *[other] writes { $writes }, which were
} never acknowledged.
practice-lost-writes-rule = A write counts as lost if it was acknowledged and the new leader lacks it
practice-lost-writes-check-discarded = Which writes does the new leader lack?
practice-lost-writes-check-discarded-text = { $successor } lacks { $count ->
    [one] write { $writes }. Any server that has it discards it
   *[other] writes { $writes }. Any server that has them discards them
} when it starts to follow { $successor }.
practice-lost-writes-check-lost = Which of those were acknowledged?
practice-lost-writes-check-lost-text = { $count ->
    [one] The client was told that write { $writes } had succeeded.
   *[other] The clients were told that writes { $writes } had succeeded.
}
practice-lost-writes-check-kept = Which of those were acknowledged?
practice-lost-writes-check-kept-text = None of them, because the acknowledgments end with write { $lastacked }.
practice-lost-writes-check-unacked = What about the unacknowledged writes?
practice-lost-writes-check-unacked-text = { $count ->
    [one] Write { $writes } is gone, but its client was never told that it had succeeded.
   *[other] Writes { $writes } are gone, but their clients were never told that they had succeeded.
}
practice-lost-writes-check-cause = Why could this happen?
practice-lost-writes-cause-asynchronous = With asynchronous replication, { $leader } acknowledges a write without waiting for any follower.
practice-lost-writes-cause-semi-synchronous = { $leader } waits for at most one follower, and for none after a timeout. So an acknowledgment does not mean that { $successor } has the write.
practice-lost-writes-cause-synchronous = { $leader } waited for { $confirmations ->
    [one] one follower
   *[other] { $confirmations } followers
}, but not for { $successor }. Promoting the follower with the longest log would have lost no acknowledged write.

## Mistakes

practice-lost-writes-common-mistake = Common mistake: counting discarded writes that were never acknowledged.
practice-lost-writes-mistake-unacked = You counted every discarded write, whether or not it was acknowledged.
practice-lost-writes-mistake-copy = You assumed that a write survives if any follower has it, but only the new leader's log counts.
practice-lost-writes-run-notes = { $leader } has crashed, and the operator is about to promote { $successor }. Press Play to see which writes the other servers discard.
