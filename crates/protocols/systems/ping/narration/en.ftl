why-ping-rule = Each machine pings the others every { $value }, and estimates their clocks from the replies.
    .rule = It assumes that a ping and its reply take equally long, so an estimate can be off by half the round trip.
why-ping-silent = { $node-count ->
    [one] { $node } gets no replies from { $awaited }, so its estimates grow old.
   *[other] { $node } get no replies from { $awaited }, so their estimates grow old.
 }
    .rule = A ping counts as lost after { $value }. An old estimate's error bound keeps growing, because the clocks may drift apart.
why-ping-all-stopped = No machine is running, so no pings are sent.
    .rule = A machine keeps its estimates only in memory, so it starts without any after a crash.
why-ping-offset = { $node }'s clock is { $offset } ahead of { $peer }'s, so their logs disagree about the time.
    .rule = Pings still succeed, because timeouts use monotonic clocks. The machines estimate the offset, but never correct it.
why-ping-assumptions = The error bound assumes that no clock jumps, or drifts by more than { $value } ppm.
    .rule = An estimate compares four timestamps from two clocks, so it is wrong if a clock changes between them.

why-ping-lost =
    .rule = A machine waits { $value } for a reply. It cannot tell whether the ping, the reply or the other machine is at fault.
why-ping-impossible =
    .rule = Each machine logs by its own clock. If the sender's is ahead by more than the travel time, the logs show the effect first.

tradeoff-ping-timeout =
    .higher = A machine takes longer to notice that a ping is lost.
    .lower = A reply that is merely slow now counts as lost.
tradeoff-ping-drift =
    .higher = Every error bound is wider, and grows faster.
