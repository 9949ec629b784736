why-ceph-rule = CRUSH places each object on { $size ->
    [one] { $size } OSD, and a write waits until it is on that disk.
   *[other] { $size } OSDs, and a write waits for all of those that are marked up.
 }
    .rule = A silent OSD is marked down after { $grace }. A placement group (PG) serves requests only if min_size = { $min } of its OSDs are up.

## Faults that the map does not show yet

why-ceph-grace = Writes to { $count } of { $total } PGs wait for { $awaited } to answer or be marked down: { $elapsed } of { $limit }.
    .past = Writes waited for { $awaited }, while the monitors waited for failure reports.
    .rule = A write needs every replica that is marked up. An OSD is marked down once { $hosts } hosts have missed it for osd_heartbeat_grace.
why-ceph-refused = { $awaited } { $awaited-count ->
    [one] refuses connections but is
   *[other] refuse connections but are
 } still marked up, so writes to { $count } of { $total } PGs wait.
    .rule = A refused connection proves that the process is gone, so one peer's report is enough for the next map to mark it down.
why-ceph-few-reporters = Writes to { $count } of { $total } PGs wait for { $awaited }, but only { $have } of the required { $need } hosts can report that.
    .rule = With too few reporters (mon_osd_min_down_reporters), the monitors wait until the OSD's beacon is overdue.
why-ceph-min-up = Writes to { $count } of { $total } PGs wait for { $awaited }, but the monitors mark no more OSDs down.
    .rule = Fewer than { $percent }% of the OSDs are up (mon_osd_min_up_ratio), so the monitors suspect the network instead.
why-ceph-cut-link = The link between { $node } and { $awaited } is cut, and writes to { $count } of { $total } PGs wait for such a link.
    .rule = A write needs every replica that is marked up. Marking one down takes reports from { $hosts } hosts, so one cut link is not enough.
why-ceph-stalled = Writes to { $count } of { $total } PGs wait, because { $node } cannot sync to disk: { $elapsed } of { $limit }.
    .past = Writes waited because { $node } could not sync to disk.
    .rule = An OSD with a hung disk answers pings until osd_op_thread_timeout expires. Only then can its peers start to miss it.
why-ceph-full-disk = Writes to { $count } of { $total } PGs wait, because there is no space left on { $node }.
    .rule = A write needs every replica that is marked up. In this model, an OSD that cannot store one reports to the monitors that it is full.
why-ceph-full-pool = The map flags the pool as full, so clients hold back all writes.
    .rule = One full OSD blocks writes to the whole pool, because CRUSH cannot place an object anywhere else.
why-ceph-slow = Writes to { $count } of { $total } PGs are slower, because they wait for { $node }.
    .rule = A write takes as long as its slowest replica. An OSD that answers pings in time is not marked down.
why-ceph-slow-monitors = { $node } is slow, but reads and writes do not pass through the monitors.
    .rule = Clients compute each object's location from their own copy of the OSD map.
why-ceph-monitors-unneeded = The monitors cannot publish a new map, but all PGs keep working with the current one.
    .rule = Clients compute each object's location from their own copy of the map. A new client or a failed OSD would need the monitors.
why-ceph-monitors-needed = The monitors cannot publish a new map, so { $count } of { $total } PGs cannot resume their writes.
    .rule = Only a new map can mark an OSD down or up, and let a PG continue with other replicas.

## Placement groups

why-ceph-min-size = Reads and writes wait in { $count } of { $total } PGs, where fewer than { $need ->
    [one] { $need } replica is
   *[other] { $need } replicas are
 } up.
    .rule = Below min_size, a PG blocks instead of acknowledging writes that too few disks have.
why-ceph-no-history = Peering is stuck in { $count } of { $total } PGs, because no OSD that is up is known to have the latest writes.
    .rule = A PG waits for an OSD with a complete, current copy, instead of serving old data.
why-ceph-peering = Requests wait in { $count } of { $total } PGs, while the OSDs agree on the latest writes (peering).
    .rule = After its OSDs change, a PG's primary collects their logs, and has the monitors record that it is active.
why-ceph-lease = Requests wait in { $count } of { $total } PGs until an old read lease expires in { $left }.
    .past = Requests waited until the old read leases had expired.
    .rule = An OSD that was marked down for silence may still be serving reads, so its successor waits out the lease of { $limit }.
why-ceph-repair = { $count ->
    [one] { $count } PG is
   *[other] { $count } PGs are
 } copying objects to replicas that lack them, or waiting to do so.
    .rule = Each OSD repairs only a few PGs at once. An object that a request needs is recovered first.
why-ceph-down = { $awaited } { $awaited-count ->
    [one] is marked down, so its
   *[other] are marked down, so their
 } PGs have fewer replicas. Re-replication starts in { $left }.
    .past = The PGs of { $awaited } had fewer replicas, while the monitors waited for a restart.
    .rule = Most outages are short, so an OSD is marked out only after { $limit } (mon_osd_down_out_interval).
why-ceph-stays-in = { $awaited } { $awaited-count ->
    [one] is marked down but not out, so its
   *[other] are marked down but not out, so their
 } PGs have fewer replicas.
    .rule = { $noout ->
        [set] With noout, the monitors never mark an OSD out, so its data is not copied elsewhere.
       *[unset] Only running monitors mark an OSD out, and not if its whole rack is down or fewer than { $percent }% of the OSDs are in.
    }

## Risks

why-ceph-risk-disks = An acknowledged write may be on only { $min ->
    [one] { $min } disk.
   *[other] { $min } disks.
 }
    .rule = A degraded PG accepts writes down to min_size. If those disks are lost before recovery, so are the writes.
why-ceph-risk-lease = A primary answers reads on its own while its read lease is valid.
    .rule = The lease is safe only if the OSDs' clocks run at nearly the same rate.

## Decisions

why-ceph-down-refuses =
    .rule = A refused connection proves that the process is gone, so the monitors skip the heartbeat grace period.
why-ceph-down-silent = { $node } marks { $osd } down, because OSDs on two hosts have missed its heartbeats for { $time }.
    .rule = Silence could be the reporter's own fault, so the monitors wait for a second host (mon_osd_min_down_reporters).
why-ceph-down-no-beacon =
    .rule = The beacon timeout (mon_osd_report_timeout) catches the failures that too few peers can report.
why-ceph-wrongly-down =
    .rule = The map decides whether an OSD is up. One that is marked down while it is running must boot again and catch up.
why-ceph-store-lost =
    .rule = The monitors' store holds the OSD maps. Without it, no OSD can be marked up or down.
why-ceph-store-rebuilt =
    .rule = Every OSD keeps copies of the maps, so an operator can restore the monitors from them.
why-ceph-active =
    .rule = The first OSD of the acting set is the primary. It serves once all replicas have stored the authoritative log.
    .phase = Peering
why-ceph-peered =
    .rule = Below min_size, a PG blocks instead of acknowledging writes that too few disks have.
why-ceph-pool-full =
    .rule = CRUSH cannot place an object anywhere else, so one full OSD stops writes to the whole pool.
why-ceph-pool-room =
    .rule = The new map clears the pool's full flag, and clients resend the writes that they held back.
why-ceph-too-full =
    .rule = An OSD that is nearly full refuses backfills, so that a repair cannot fill it up and block the pool.
why-ceph-out = { $node } marks { $osd } out after { $time }, so CRUSH moves its data to other OSDs.
    .rule = After mon_osd_down_out_interval, Ceph treats the failure as permanent and restores the missing replicas.
why-ceph-backfills =
    .rule = If the log cannot bring an OSD up to date, the primary compares and copies the whole PG.
why-ceph-boots =
    .rule = Its PGs peer again, and it recovers the objects that were written while it was down.

## Trade-offs

tradeoff-ceph-grace =
    .lower = A pause of { $value } is now enough to mark a healthy OSD down.
    .higher = Writes wait at least { $value } for an OSD that has gone silent.
tradeoff-ceph-scale =
    .higher = All of Ceph's timeouts shrink, so a short pause is enough to mark an OSD down and move data.
    .lower = All of Ceph's timeouts grow, so writes wait longer for an OSD that has really failed.
tradeoff-ceph-min-size =
    .lower = Writes are acknowledged with fewer copies, so one more failed disk can lose them.
    .higher = A PG blocks after fewer failures.
    .on = A PG acknowledges writes with as few as min_size copies, and blocks with fewer. A low value risks data, and a high one availability.
    .off = A PG acknowledges writes with as few as min_size copies, and blocks with fewer. A low value risks data, and a high one availability.
tradeoff-ceph-size =
    .higher = Every object takes more space, and every write waits for more disks.
    .lower = Every object has fewer copies, so fewer failed disks are enough to lose it.
tradeoff-ceph-apart =
    .host = Replicas travel between failure domains, and a PG can have no more replicas than there are domains.
    .rack = Replicas travel between failure domains, and a PG can have no more replicas than there are domains.
tradeoff-ceph-backfills =
    .higher = Repairs take more of the disks' time away from clients.
    .lower = Objects lack replicas for longer.
