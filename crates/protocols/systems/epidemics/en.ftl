# Epidemics.

epidemics = Epidemics
    .purpose = Spreads updates by gossip
    .summary = An update spreads by gossip: each site passes it on until its peers already know it. Anti-entropy updates any sites that the gossip missed.
epidemics-param-cycle = Cycle
    .help = The length of a gossip round. In each cycle, a site contacts one random peer.
epidemics-param-rumors = Rumor mongering
    .help = With push, a site sends its rumors to a peer. With pull, it asks a peer for rumors, so the last sites get them sooner.
    .push = Push
    .pull = Pull
    .push_pull = Push and pull
    .off = No rumors
epidemics-param-k = Contact limit (k)
    .help = How many unnecessary contacts (with peers that already know the rumor) a site makes before it stops spreading the rumor. With a larger k, fewer sites miss the rumor, but there is more traffic.
epidemics-param-interest = Stopping rule
    .help = A site stops spreading a rumor after k consecutive unnecessary contacts, or with probability 1/k after each one.
    .counter = Counter (k contacts)
    .coin = Coin (probability 1/k)
epidemics-param-feedback = Feedback
    .help = The recipient reports whether it already knew the rumor. Without feedback, every contact counts as unnecessary.
epidemics-param-minimize = Minimization
    .help = With push and pull, if both sites already know the rumor, only the site with the lower counter increments its counter.
epidemics-param-connections = Connection limit
    .help = How many incoming contacts a site accepts per cycle. 0 means no limit.
epidemics-param-hunt = Hunt limit
    .help = How many other peers a site tries in the same cycle after a peer rejects its connection.
epidemics-param-mail = Direct mail
    .help = The site that accepts a write also sends it once to every other site.
epidemics-param-anti-entropy = Anti-entropy
    .help = Two sites compare all their data and repair the differences. Push updates the contacted site, and pull updates the initiator.
    .off = Off
    .push = Push
    .pull = Pull
    .push_pull = Push and pull
epidemics-param-anti-entropy-every = Anti-entropy interval
    .help = How often a site compares its data with a random peer.
epidemics-param-certificates = Death certificates
    .help = A deletion leaves a death certificate (tombstone) that spreads like an update. Without one, a site that missed the deletion resurrects the item.
epidemics-param-certificate-for = Certificate retention
    .help = How long every site keeps a death certificate. The paper uses 30 days.
epidemics-param-dormant-for = Dormant retention
    .help = How much longer a few sites keep a dormant copy of the certificate. It is reactivated if the deleted item reappears.
epidemics-param-keepers = Retention sites
    .help = How many sites keep a dormant certificate.
epidemics-param-distance = Distance exponent
    .help = Sites lie on a square grid, and a peer at distance d is chosen with a probability proportional to d^-a. This setting is the exponent a. If it is 0, all peers are equally likely.
epidemics-param-together = Synchronized cycles
    .help = All cycles begin at the same instant, as in the paper's simulations.
epidemics-param-sync =
    .help = How long it takes to sync a write to disk. The client's response waits for the sync.
epidemics-param-broken =
    .help = Plants a bug: a dormant death certificate is not reactivated when the deleted item reappears.
    .sleeps_on = Certificates stay dormant
epidemics-series-told = Sites reached (%)
epidemics-series-spreading = Sites spreading (%)
epidemics-series-copies = Copies sent per site
epidemics-series-dropped = Writes lost to conflicts
epidemics-lane-told = Reached (%)
epidemics-lane-spreading = Spreading (%)
epidemics-plot-missed = Sites missed versus traffic
    .along = copies sent per site, m
    .theory = random peers: e^−m
epidemics-promise-eventual = All sites eventually converge.
epidemics-promise-eventual-never = A rumor may die out before it reaches every site. Without anti-entropy, the missed sites stay out of date.
epidemics-promise-deletes = A deleted item does not reappear, if every site learns of the deletion before the death certificates expire.
epidemics-promise-deletes-never = Without death certificates, a site that missed a deletion resurrects the item.
epidemics-promise-linearizable = Reads may be stale, and an acknowledged write may be overwritten by one with a higher timestamp.
epidemics-promise-available = Even if the replicas are partitioned from each other, no client goes unserved for more than 10 s.

group-rumors = Rumors
group-others = Direct mail and anti-entropy
group-deletes = Deletions
role-not-told = Not reached
role-just-told = Just reached
role-spreads = Spreading
role-silent = Not spreading
epidemics-awakens = reactivates its death certificate for { $key } because an older version has reappeared
epidemics-repaired = receives { $count ->
        [one] { $count } newer item
       *[other] { $count } newer items
    } from { $peer } through anti-entropy
epidemics-spreads = hot rumors
epidemics-sent = copies sent
invariant-certificate-wakes = reactivation of certificates
breach-epidemics-asleep = { $node } leaves its death certificate for { $key } dormant although an older version has reappeared
invariant-deleted-stays = durability of deletions
breach-epidemics-deleted = { $node } stores { $key } again, although it has already learned that the key was deleted
members-epidemics = Each site has a fixed list of peers, so no new site can join later.

phrase-version-dormant = { $value } at { $time } ms by { $node }, dormant
phrase-deleted-version-dormant = deleted at { $time } ms by { $node }, dormant
phrase-version-hot = { $value } at { $time } ms by { $node }, hot, counter { $misses }
phrase-deleted-version-hot = deleted at { $time } ms by { $node }, hot, counter { $misses }
phrase-deleted-version = deleted at { $time } ms by { $node }

# The stage.
scene-epidemics-sites = { $number } sites
scene-epidemics-site = Site
scene-epidemics-no-items = no items
scene-epidemics-spreading = spreading
    .remark = { $who } is spreading the newest update.
scene-epidemics-has-update = has the update
    .remark = { $who } has the newest update.
scene-epidemics-not-reached = not reached yet
    .remark = { $who } has not received the newest update yet.
scene-epidemics-missed = missed it
    .remark = { $who } has missed the newest update.
scene-epidemics-anti-entropy = anti-entropy
scene-epidemics-reached = Sites reached
scene-epidemics-still-spreading = Still spreading
scene-epidemics-copies = Updates sent
scene-epidemics-spread = How many sites have the newest update
    .view = In cycle { $place }, the number of sites that are “{ $who }” is { $what }.
scene-epidemics-cycle = Cycle
scene-epidemics-row-new = Newly reached
scene-epidemics-row-reached = Reached
scene-epidemics-row-missed = Not reached
scene-epidemics-died = no site spreads it anymore
scene-epidemics-versions = What each site stores
    .version = { $who } stores { $what } for { $place }.
scene-epidemics-nothing = nothing
scene-epidemics-certificate = death certificate
    .spoken = a death certificate
scene-epidemics-dormant = dormant certificate
    .spoken = a dormant death certificate
scene-epidemics-deleted = deleted { $key }
    .remark = { $who } has seen the deletion of { $key }.
scene-epidemics-resurrected = item is back
    .remark = { $who } saw the deletion, but has received the deleted item again.
scene-epidemics-missed-deletion = missed the delete
    .remark = { $who } has not seen the deletion.
scene-epidemics-saw-deletion = Saw the deletion
scene-epidemics-holders = Copies not deleted
scene-epidemics-legend-spreading = Spreading the update
scene-epidemics-legend-item = Item
    .spoken = { "" }
    .version = { $who } stores the item { $what } under the key { $place }.
scene-epidemics-legend-certificate = Death certificate
    .spoken = { "" }
scene-epidemics-legend-deleted = Deleted, but still stored
    .version = { $who } stores { $place }, although that item was deleted.
scene-epidemics-timestamp = at { $time }
    .spoken = timestamp { $time }
scene-epidemics-per-site = per site
scene-epidemics-stops-counter =
    { $count ->
        [one] a site stops spreading it as soon as it meets a peer that already has it
       *[other] a site stops spreading it after { $count } peers in a row already had it
    }
scene-epidemics-stops-blind-counter =
    { $count ->
        [one] a site stops spreading it after one contact
       *[other] a site stops spreading it after { $count } contacts
    }
scene-epidemics-stops-coin = a site stops spreading it with probability 1/{ $k } when a peer already has it
scene-epidemics-stops-blind-coin = a site stops spreading it with probability 1/{ $k } after each contact
scene-epidemics-lacking =
    { $count ->
        [one] the gray one lacks this version
       *[other] the { $count } gray ones lack this version
    }
