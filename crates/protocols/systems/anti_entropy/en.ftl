# Anti-entropy, last write wins.

anti-entropy-lww = Anti-entropy, last write wins
    .purpose = Replicas compare their data
    .summary = Every node accepts reads and writes. Random pairs of nodes reconcile their data, and the higher timestamp wins.
anti-entropy-lww-param-interval = Anti-entropy interval
    .help = How often a node reconciles its data with a random peer.
anti-entropy-lww-param-sync =
    .help = How long it takes to sync a write to disk. The client's response waits for the sync.
anti-entropy-lww-param-broken =
    .help = Plants a bug: a node keeps the version that arrives last, regardless of timestamps.
    .last_arrival = Last arrival wins
anti-entropy-lww-series-divergent-keys = Keys that differ
anti-entropy-lww-series-stale-copies = Stale copies
anti-entropy-lww-series-discarded = Writes lost to clock skew
anti-entropy-lww-series-dropped = Writes lost to conflicts
anti-entropy-lww-lane-agreement = Agreement
anti-entropy-lww-promise-eventual = All nodes eventually converge.
anti-entropy-lww-promise-linearizable = Reads may be stale, and an acknowledged write may be discarded in favor of one with a higher timestamp.
anti-entropy-lww-promise-available = Even if the replicas are partitioned from each other, no client goes unserved for more than 10 s.

role-replica = Replica
lww-discards = acknowledges but discards { $client }'s write to key { $key }, because its clock reads { $clock } and the stored timestamp is { $kept }
lww-overwritten = replaces its own write to { $key }, stamped { $clock }, with an earlier write at { $peer } that is stamped { $kept }
anti-entropy-repaired = receives { $count ->
        [one] { $count } newer value
       *[other] { $count } newer values
    } from { $peer }
lww-rounds = rounds
lww-lost-here = writes discarded
invariant-newer-stays = last-writer-wins rule
breach-lww-newer = { $node } overwrites a version of key { $key } with one that has a lower timestamp
members-anti-entropy-lww = Each replica has a fixed list of peers, so none can join later.

# The stage.
scene-anti-entropy-replicas = Replicas
scene-anti-entropy-up-to-date = up to date
    .remark = { $who } is up to date.
    .status = { $who } is up to date.
scene-anti-entropy-stale-keys =
    { $count ->
        [one] 1 stale key
       *[other] { $count } stale keys
    }
    .remark = { $count ->
        [one] { $who } is out of date on one key.
       *[other] { $who } is out of date on { $count } keys.
    }
scene-anti-entropy-repair =
    { $count ->
        [one] repairs 1 key
       *[other] repairs { $count } keys
    }
scene-anti-entropy-title = What each replica stores
    .version = { $is_named ->
        [true] { $who } has { $what } for { $place }.
       *[false] { $who } lacks { $place }.
    }
scene-anti-entropy-subtitle = the higher timestamp wins
scene-anti-entropy-timestamp = stamped { $time }
scene-anti-entropy-previous = was { $value }
scene-anti-entropy-stale-copies = { $count } stale
    .spoken = { "" }
scene-anti-entropy-no-value = no value
    .spoken = no value
scene-anti-entropy-lost = { $value } is lost, written here at { $time }
    .remark = The value { $value }, which was written here at { $time }, is lost.
scene-anti-entropy-current = Replicas up to date
scene-anti-entropy-trend = Stale copies
scene-anti-entropy-trend-value = { $stale } of { $total }
scene-anti-entropy-divergent = Keys that differ
scene-anti-entropy-legend-highest = Highest timestamp
    .spoken = { "" }
scene-anti-entropy-legend-repaired = Just repaired
    .spoken = just repaired
scene-anti-entropy-legend-stale = Stale
    .spoken = stale
scene-anti-entropy-legend-lost = Acknowledged, then lost
scene-anti-entropy-recently-lost = Recent writes lost
scene-anti-entropy-won = { $value } wins, written here at { $time }
    .remark = The value { $value }, which was written here at { $time }, wins.
