# $version and $value are what the read returns. $newest is the highest version on any replica, and the $count $holders have it.

practice-quorum-reads-title = What does this quorum read return?
practice-quorum-reads-task = A key has N = { $n } replicas, with R = { $r } and W = { $w }. A client sends a read to all of them, and they respond as shown. Which responses does the client use, and which value does it return?
practice-quorum-reads-assumption = A higher version is newer. The client returns as soon as it has a quorum, without read repair.
practice-quorum-reads-responders = Responses from

## The picture and the table

practice-quorum-reads-responses = Responses
practice-quorum-reads-replica = Replica
practice-quorum-reads-value = Value
practice-quorum-reads-version = Version
practice-quorum-reads-arrival = Response arrives after
practice-quorum-reads-legend-used = First { $r } responses
practice-quorum-reads-legend-returned = Their highest version

## The explanation

practice-quorum-reads-headline = The read returns { $value }.
practice-quorum-reads-newest-reason = The client uses the first { $r } responses ({ $responders }). Their highest version is { $version }, which has the value { $value }.
practice-quorum-reads-pending-reason = The client uses the first { $r } responses ({ $responders }). Their highest version is { $version }, which has the value { $value }. Version { $newest } has reached only { $holders }, { $count ->
    [one] which responds too late.
   *[other] which respond too late.
}
practice-quorum-reads-stale-reason = The client uses the first { $r } responses ({ $responders }). Their highest version is { $version }, which has the value { $value }. The read is stale, because every replica with the acknowledged version { $newest } responds too late.
practice-quorum-reads-rule = A read returns the highest version among the first R responses
practice-quorum-reads-check-first = Which { $r } responses arrive first?
practice-quorum-reads-first = Those from { $responders }. The client has them after { $time } ms, and ignores the rest.
practice-quorum-reads-check-version = Which of their versions is the highest?
practice-quorum-reads-highest = They have versions { $versions }, so the read returns { $value }. It does not matter how many responses agree.
practice-quorum-reads-check-stale = Does the read miss an acknowledged write?
practice-quorum-reads-stale = Version { $newest } has reached a write quorum ({ $holders }). R + W = { $sum } is not greater than N = { $n }, so a read can miss all of those replicas.
practice-quorum-reads-pending = Version { $newest } is on only { $count } of the W = { $w } replicas that it needs, so its write has not been acknowledged yet.
practice-quorum-reads-overlap = R + W = { $sum } is greater than N = { $n }, so every read quorum overlaps every write quorum.
practice-quorum-reads-lucky = This read finds the newest version. That is not guaranteed, because R + W = { $sum } is not greater than N = { $n }.

## Mistakes

practice-quorum-reads-common-mistake = Common mistake: returning the most common value instead of the one with the highest version.
practice-quorum-reads-mistake-majority = You chose the most common value instead of the one with the highest version.
practice-quorum-reads-mistake-late = You took the value from a response that arrives after the read has returned.
practice-quorum-reads-mistake-w = You waited for W responses, but a read waits for R.
practice-quorum-reads-run-notes = The responses are on their way to { $client }, which will use the first { $r }. This system calls a version number a tag. Press Play, or step to the next event, to see them arrive.
