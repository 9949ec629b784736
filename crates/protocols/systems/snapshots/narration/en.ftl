why-snapshots-rule = A node records its balance when it starts a snapshot or gets its first marker.
    .rule = It then sends a marker on each channel, and records the money on each incoming channel until that channel's marker arrives.
why-snapshots-markers = Snapshot { $snapshot } has { $have } of its { $need } markers, because some cannot get to or from { $awaited }.
    .rule = A snapshot is complete only when a marker has crossed every channel. There is no timeout, and transfers do not wait for it.
why-snapshots-blocked = No new snapshot can complete, because some markers cannot get to or from { $awaited }.
    .rule = A snapshot is complete only when a marker has crossed every channel. There is no timeout, and transfers do not wait for it.
why-snapshots-unordered = Without FIFO channels, a transfer and a marker can overtake each other.
    .rule = The marker then no longer separates the money sent before the snapshot from the money sent after it.
tradeoff-snapshots-fifo =
    .on = A message that overtakes another on its channel has to wait for it.

why-snapshots-complete = Snapshot { $snapshot } is complete
why-snapshots-recording = { $snapshot ->
    [0] No snapshot has started yet
   *[other] Snapshot { $snapshot } is being recorded
 }
why-snapshots-stalled = No new snapshot can complete
