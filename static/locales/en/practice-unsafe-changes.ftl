# $first, $second and $third are the servers in the order of their election timeouts. $faults is a list of $count letters.

practice-unsafe-changes-title = Is Raft still safe?
practice-unsafe-changes-task = The picture offers six faults. If the change is unsafe, choose some that make the run violate safety.
practice-unsafe-changes-assumption = Raft is safe if no run has two leaders in one term, a new leader that lacks a committed entry, a stale read, or a write that applies twice. The client follows redirects, retries once, and reaches isolated servers.
practice-unsafe-changes-verdict = Still safe
practice-unsafe-changes-faults = Faults
practice-unsafe-changes-faults-hint = Only the chosen faults happen. Lost replies are those to the client. The server with the shortest timeout campaigns first.

## The picture and the tables

practice-unsafe-changes-axis = Time (s)
practice-unsafe-changes-first-leader = First leader
practice-unsafe-changes-leader = Leader
practice-unsafe-changes-follower = Follower
practice-unsafe-changes-write-to = Client writes to
practice-unsafe-changes-read-to = Client reads from
practice-unsafe-changes-timeouts = Election timeouts
practice-unsafe-changes-servers = Servers
practice-unsafe-changes-server = Server
practice-unsafe-changes-first-role = Role at the start
practice-unsafe-changes-timeout = Election timeout (ms)
practice-unsafe-changes-requests = The client's requests, all for the same key
practice-unsafe-changes-request = Request
practice-unsafe-changes-write = Write
practice-unsafe-changes-read = Read
practice-unsafe-changes-time = Time (ms)
practice-unsafe-changes-fault = Fault
practice-unsafe-changes-effect = Effect
practice-unsafe-changes-from = From (ms)
practice-unsafe-changes-until = Until (ms)

## Faults

practice-unsafe-changes-down =
    .label = { $server } is down
    .text = { $server } crashes at { $from } s and restarts at { $until } s.
practice-unsafe-changes-isolated =
    .label = { $server } is isolated
    .text = From { $from } s to { $until } s, { $server } reaches the client but no other server.
practice-unsafe-changes-replies-lost =
    .label = { $server }'s replies lost
    .text = From { $from } s to { $until } s, { $server }'s replies to the client are lost.

## Violations, by the id of the invariant

practice-unsafe-changes-election-safety =
    .title = Two leaders in one term
    .text = { $server } wins a term that { $other } has already won. This violates Election Safety.
practice-unsafe-changes-leader-append-only =
    .title = A leader overwrites its log
    .text = { $server } removes entries from its log while it leads. This violates Leader Append-Only.
practice-unsafe-changes-log-matching =
    .title = Two logs contradict each other
    .text = { $server } stores an entry that has the same index and term as a different one. This violates Log Matching.
practice-unsafe-changes-leader-completeness =
    .title = The leader lacks a committed entry
    .text = { $server } becomes the leader without an entry that was already committed. This violates Leader Completeness.
practice-unsafe-changes-state-machine-safety =
    .title = A committed entry is replaced
    .text = { $server } commits an entry at an index where a different one was committed. This violates State Machine Safety.
practice-unsafe-changes-fresh-reads =
    .title = A read is stale
    .text = { $server } returns an old value after a newer write was acknowledged. This violates linearizability.
practice-unsafe-changes-applied-once =
    .title = A write applies twice
    .text = { $server } applies the same write as two log entries, although the client issued it only once.

## Feedback

practice-unsafe-changes-safe = Raft is still safe.
practice-unsafe-changes-safe-rule = A change is safe if no run violates safety, even if some runs make no progress
practice-unsafe-changes-check-liveness = Can the change slow the cluster down?
practice-unsafe-changes-check-safety = Can it lead to a wrong result?
practice-unsafe-changes-unsafe = This change is unsafe.
practice-unsafe-changes-unsafe-rule = One run that violates safety proves a change unsafe
practice-unsafe-changes-own-story = { $count ->
    [one] Fault { $faults } is enough to violate safety.
   *[other] Faults { $faults } together violate safety, and each of them is needed.
}
practice-unsafe-changes-check-purpose = Why does Raft need the original rule?
practice-unsafe-changes-own-run = With your faults, the run avoids every violation that the problem lists.
practice-unsafe-changes-other-violation = The run also reports that a committed entry is not on a majority of disks. The problem counts that as a violation only once a new leader lacks the entry.
practice-unsafe-changes-harmless = With { $count ->
    [one] fault { $faults }
   *[other] faults { $faults }
}, the run does not violate safety.
practice-unsafe-changes-run-notes = This run has { $count ->
    [one] fault { $faults }
   *[other] faults { $faults }
}, and each server has its own election timeout. Press Play, and watch the leaders and their logs.
practice-unsafe-changes-common-mistake = Common mistake: taking a cluster that makes no progress for one that violates safety.
practice-unsafe-changes-mistake-stall = You took a change that can only delay progress for one that violates safety.
practice-unsafe-changes-mistake-faults = You chose faults that make a request fail, which harms availability but not safety.

## Unsafe changes

practice-unsafe-changes-no-log-check =
    .rule = Suppose that servers grant votes without comparing the candidate's log with their own.
    .story = { $count ->
    [one] Fault { $faults } shows
   *[other] Faults { $faults } show
} why. { $second } is down while { $first } and { $third } commit the second write. Then { $first } crashes, and { $second } times out first and wins { $third }'s vote without that write.
    .purpose = Every majority includes a server with each committed entry. Comparing the logs makes that server refuse a candidate that lacks the entry.
practice-unsafe-changes-volatile-vote =
    .rule = Suppose that servers keep currentTerm and votedFor only in memory, and write only their log to disk.
    .story = { $count ->
    [one] Fault { $faults } shows
   *[other] Faults { $faults } show
} why. { $second } and { $third } restart in term 0, and have forgotten that they elected { $first } in term 1. Because { $first } is isolated, they elect { $second } in term 1 too.
    .purpose = A term has at most one leader only because each server votes once in it. A server that forgets its term and its vote can vote again.
practice-unsafe-changes-volatile-log =
    .rule = Suppose that servers keep their log only in memory, and write only currentTerm and votedFor to disk.
    .story = { $count ->
    [one] Fault { $faults } shows
   *[other] Faults { $faults } show
} why. { $second } and { $third } restart with empty logs, just as { $first } becomes isolated. They form a majority and elect { $second }, which lacks the first write although it was committed.
    .purpose = An entry is committed because a majority stores it. If a restart erases copies, a majority without the entry can elect a leader.
practice-unsafe-changes-local-reads =
    .rule = Suppose that a leader answers reads at once from its own state, without adding them to the log.
    .story = { $count ->
    [one] Fault { $faults } shows
   *[other] Faults { $faults } show
} why. While { $first } is isolated, { $second } is elected and commits the second write. { $first } still believes that it leads, and answers the read with the old value.
    .purpose = A leader may have been replaced without knowing it. Only replies from a majority prove that it still led when the read arrived.
practice-unsafe-changes-no-sessions =
    .rule = Suppose that servers ignore the serial numbers of client requests, and treat every request as new.
    .story = { $count ->
    [one] Fault { $faults } shows
   *[other] Faults { $faults } show
} why. { $first } commits the second write, but its reply is lost. The client retries, and { $first } commits and applies the same write again.
    .purpose = A client cannot tell a lost request from a lost reply, so it has to retry. A duplicate can undo another client's write or repeat an increment.

## Safe changes, each with its proof

practice-unsafe-changes-slow-heartbeat =
    .rule = Suppose that a leader sends heartbeats only every 400 ms, which is longer than any election timeout.
    .proof = Standard Raft is safe even if any message is lost. A heartbeat that is never sent has the same effect as a lost one. So every run with this change is also a run of standard Raft.
    .liveness = Yes. Followers keep timing out, so the leader changes often and requests can fail.
    .safety = No. Each of those elections still needs a majority and an up-to-date log.
practice-unsafe-changes-sticky-leader =
    .rule = Suppose that a server ignores RequestVotes, even from higher terms, if it has recently heard from a leader.
    .proof = Standard Raft is safe even if any message is lost. An ignored RequestVote has the same effect as a lost one. So every run with this change is also a run of standard Raft.
    .liveness = Yes. After a leader fails, a candidate has to wait until the voters' own timeouts have passed.
    .safety = No. The change only withholds votes, and never grants one that standard Raft would deny.
practice-unsafe-changes-check-quorum =
    .rule = Suppose that a leader becomes a follower in the same term if it has not heard from a majority recently.
    .proof = The leader keeps its term, its vote and its log when it steps down. That is the same as a crash and an immediate restart, which standard Raft tolerates at any time.
    .liveness = Yes. If replies are only late, the leader steps down needlessly, and requests wait for an election.
    .safety = No. The former leader has already voted in this term, so it cannot help to elect a second one.
practice-unsafe-changes-read-index =
    .rule = Suppose that reads skip the log. Once a leader has committed in its term, it answers from its committed state after a majority acknowledges a new heartbeat.
    .proof = A majority was still in the leader's term after the read arrived, so no later leader had been elected by then. Because the leader has committed in its own term, its commit index covers all earlier terms. So its state includes every write that was acknowledged before the read.
    .liveness = No. A read still needs one round trip to a majority, but no longer needs a disk write.
    .safety = No. A replaced leader gets no majority for its heartbeat, so it never answers. This method is called ReadIndex.
practice-unsafe-changes-pre-vote =
    .rule = Suppose that a server polls the others before it starts an election. They may promise support to several servers, and record nothing.
    .proof = The poll casts no vote and changes no log, and only decides when a normal election starts. Standard Raft is safe whenever its elections start, because its safety does not depend on timing.
    .liveness = A little. An election starts later, but an isolated server no longer disrupts the cluster when it returns.
    .safety = No. In the real election, each server still votes only once. This extension is called PreVote.
practice-unsafe-changes-batching =
    .rule = Suppose that a leader collects new entries in memory for up to 100 ms before it writes and sends them.
    .proof = The commit rule is unchanged, so an entry is acknowledged only after a majority has it on disk. The delay therefore has the same effect as a slow disk, and Raft's safety does not depend on timing.
    .liveness = Yes. Each write can take up to 100 ms longer.
    .safety = No. A crash can destroy only entries that were not yet committed.
practice-unsafe-changes-one-entry =
    .rule = Suppose that a leader sends a follower only one entry at a time, and waits for the reply before it sends the next.
    .proof = Standard Raft lets a leader send any number of entries in an AppendEntries, at any time. The rules for voting and committing are unchanged. So every run with this change is also a run of standard Raft.
    .liveness = Yes. A follower gains only one entry per round trip, so it can fall far behind.
    .safety = No. A follower that lacks a committed entry cannot win an election.
