why-epidemics-rule = { $spread ->
    [rumors] Sites gossip new updates with a random peer every { $cycle }, until they lose interest in them.
    [mail] The site that accepts a write mails it once to every other site.
   *[none] A site accepts writes on its own, and spreads neither rumors nor mail.
 }
    .rule = { $repair ->
        [on] Every { $every }, each site also compares all its data with a random peer, which repairs what it has missed.
       *[off] Anti-entropy is off, so a site that misses an update does not get it later.
    }

## Waits

why-epidemics-no-site = No site is running.
    .rule = A single site would be enough to serve reads and writes, because no request needs a quorum.
why-epidemics-sticky = { $node } gets no answer from { $awaited }, the only site that it uses.
    .rule = Any site could serve it, but this client does not fail over. The other sites keep serving their own clients.
why-epidemics-any = The requests that { $node } sends to { $awaited } get no answer.
    .rule = The client picks a random site for each attempt. Any other site can serve it, because there is no quorum.
why-epidemics-absent = The other sites keep serving, but their updates do not reach { $awaited }.
    .rule = { $repair ->
        [on] A site that returns catches up through anti-entropy, which it runs with a random peer every { $every }.
       *[off] Anti-entropy is off, so a site that returns misses every update that is no longer being spread.
    }
why-epidemics-split = { $node } cannot exchange updates with { $awaited }, but both sides keep accepting writes.
    .rule = { $repair ->
        [on] Once they reconnect, anti-entropy repairs the differences, and the higher timestamp wins for each key.
       *[off] Anti-entropy is off, so an update that stops spreading before they reconnect never reaches the other side.
    }
why-epidemics-detour = { $node } cannot gossip with { $awaited }, but their updates can travel through other sites.
    .rule = Each site picks its peers at random and passes on what it learns, so no single link is needed.
why-epidemics-disk-full = { $node } rejects writes and drops incoming updates, because its disk is full.
    .rule = { $repair ->
        [on] It still answers reads from its old data. Anti-entropy repairs it once the disk has room again.
       *[off] It still answers reads from its old data. Anti-entropy is off, so it misses every update that stops spreading meanwhile.
    }
why-epidemics-empty-disk = { $node } has restarted with an empty disk, and answers reads at once.
    .rule = { $repair ->
        [on] Anti-entropy copies the items back from its peers. A write that it had not yet passed on is lost.
       *[off] Anti-entropy is off, so it gets back only the updates that other sites are still spreading.
    }
why-epidemics-disk-stalled = { $node } acknowledges no writes, because it cannot sync them to disk.
    .rule = Reads and gossip do not wait for the disk, so a write can spread even if its client times out.
why-epidemics-clock = The clock of { $node } is off by { $error }, and it stamps any writes that it accepts.
    .rule = The higher timestamp wins, so a later write can be acknowledged and then lose to an earlier one.
why-epidemics-slow = { $node } is slow, but that delays only its own clients and the updates that it passes on.
    .rule = No site waits for another before it answers.

## Risks and decisions

why-epidemics-stale = A site answers from its own copy, even if a write has not reached it or was lost with its disk.
    .rule = { $repair ->
        [on] Anti-entropy repairs copies in the background every { $every }, but a read does not wait for it.
       *[off] Anti-entropy would repair copies later, but reads would not wait for it. Without it, a copy can stay out of date for good.
    }
why-epidemics-expiry = Most sites drop a death certificate after { $value }.
    .rule = A site that has missed the deletion for longer than that can spread the deleted item again.
why-epidemics-no-certificates = A deletion leaves no death certificate.
    .rule = To other sites, a deleted item looks like a missing one, so they send it back.
why-epidemics-one-copy = A write is acknowledged once a single site has synced it.
    .rule = It is lost if that disk fails before the write has spread, or if another write to the key has a higher timestamp.
why-epidemics-awakens =
    .rule = A few sites keep each expired certificate, and spread it again if the deleted item reappears.

## Trade-offs

tradeoff-epidemics-anti-entropy = Sites regularly compare all their data, which costs far more than a rumor, and reads can still be stale.
tradeoff-epidemics-anti-entropy-every =
    .lower = Sites compare all their data more often, and reads can still be stale.
    .higher = A site that has missed an update is repaired later.
tradeoff-epidemics-k =
    .higher = Sites keep spreading an update for longer, mostly to sites that already have it.
    .lower = A rumor is more likely to die out before it has reached every site.
tradeoff-epidemics-certificate-for =
    .higher = Every site stores each death certificate for longer.
    .lower = A shorter outage of a site is enough to bring a deleted item back.
tradeoff-epidemics-certificates =
    .on = Every site has to store a certificate for each deleted item.
tradeoff-epidemics-mail =
    .on = Every write is sent to every site, and lost mail is not sent again.
    .off = Updates take longer to reach the other sites.
