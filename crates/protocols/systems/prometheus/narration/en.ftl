why-prometheus-rule = Prometheus scrapes each instance every { $interval }, and knows only what those samples show.
    .rule = Graphs and alerts are computed from the samples, so they lag behind reality and can miss a short outage.

why-prometheus-next-scrape = Prometheus still shows { $awaited } as up, and its next scrape is in { $left }.
    .past = Prometheus showed { $awaited } as up until its next scrape.
    .rule = Prometheus pulls metrics every { $limit }. It never sees an outage that ends before the next scrape.
why-prometheus-scrape-timeout = Prometheus waits for { $awaited } to answer a scrape: { $elapsed } of { $limit }.
    .past = Prometheus waited for { $awaited } to answer a scrape.
    .rule = A target counts as up until a scrape of it is refused or reaches scrape_timeout.
why-prometheus-pending = The alert { $alert } is pending: { $elapsed } of { $limit }.
    .past = The alert { $alert } was pending.
    .rule = It fires only if its condition holds at every evaluation for { $limit }, so that a short blip pages nobody.
why-prometheus-silent = { $awaited-count ->
    [one] { $awaited } does not answer, but clients still send requests to it.
   *[other] { $awaited } do not answer, but clients still send requests to them.
 }
    .rule = Prometheus only observes. A failed scrape records up = 0 and can raise an alert, but it reroutes no traffic.
why-prometheus-false-up = No client can reach { $awaited }, but Prometheus can, so it still records up = 1.
    .rule = An instance counts only the requests that reach it, so the dashboard shows less traffic instead of errors.
why-prometheus-false-down = Prometheus cannot scrape { $awaited }, although clients are still being served there.
    .rule = up = 0 means only that a scrape failed. Prometheus cannot tell a dead instance from a broken path to it.
why-prometheus-slow = Requests take longer on { $awaited }, but scrapes do not.
    .rule = The metric up says only whether a scrape succeeded. A slow instance shows only in its latency and request metrics.
why-prometheus-stopped = { $node } is not running, so nothing is scraped and no rule is evaluated.
    .rule = Clients do not depend on it. But the graphs get a gap, and no alert can report that monitoring itself is down.
why-prometheus-stalled = { $node } stops scraping, because its disk does not respond.
    .rule = Each scrape is appended to the write-ahead log. Meanwhile, queries and rules see only the old samples.
why-prometheus-full = { $node } still scrapes, but drops the samples because its disk is full.
    .rule = Prometheus keeps only samples that it can write to its log. It cannot even record up = 0, so rules see only old samples.
why-prometheus-clock = { $node }'s clock is off by { $error }, so its samples get the wrong timestamps.
    .rule = Prometheus stamps samples by its own clock, and rejects any that is older than the last one in its series.
why-prometheus-no-alertmanager = { $node } cannot reach { $awaited }, so a new alert cannot become a page.
    .rule = Only Alertmanager sends pages. Prometheus resends each firing alert to it every { $resend }.
why-prometheus-no-disk = The disk fault on { $node } has no effect, because only Prometheus stores anything in this model.
    .rule = Instances keep their counters in memory, and Alertmanager keeps its alerts there.
why-prometheus-other-clock = The wrong clock on { $node } does not change the timestamps of the samples.
    .rule = Prometheus stamps each sample by its own clock. Alertmanager uses its clock to tell whether an alert is overdue or over.
why-prometheus-no-work = Slowing down { $node } has no effect, because monitoring takes no CPU time in this model.
    .rule = Only the instances' request handling takes CPU time.

why-prometheus-scrape-failed =
    .rule = A scrape fails if it is refused or times out. The target's other series are then marked stale, so queries omit them.
why-prometheus-scraped = { $node } scrapes { $target } successfully again, so it records up = 1.
    .rule = One successful scrape is enough. An alert sees the new sample when its rule is next evaluated.
why-prometheus-not-stored =
    .rule = Prometheus keeps a sample only if it can write it to disk, and if it is newer than the last one in its series.
why-prometheus-restarts =
    .rule = Only the samples on disk survive a restart. In this model, pending periods always start over, whereas Prometheus can restore long ones.
why-prometheus-alert-pending =
    .rule = An alert stays pending until its condition has held at every evaluation for the time in its “for” clause.
why-prometheus-alert-firing =
    .rule = Its condition has held for the whole time in its “for” clause. Alertmanager decides when to page.
why-prometheus-alert-resolved =
    .rule = An alert ends when its query stops returning the series, whether the problem is gone or only its data.
why-prometheus-paged =
    .rule = In this model, Alertmanager groups alerts by name. It waits group_wait before a group's first page, and group_interval between later ones.
