why-multi-leader-rule = Every site acknowledges writes on its own, and replicates them to the others afterward.
    .rule = { $policy ->
        [precedence] If two sites write to a key concurrently, the site with the higher number wins.
        [merge] If two sites write to a key concurrently, both versions are kept until a later write replaces them.
       *[last_writer] If two sites write to a key concurrently, the later timestamp wins and the other write is dropped.
    }

## Waits

why-multi-leader-down = { $node } { $node-count ->
    [one] does not answer clients, so the requests that are sent to it wait or fail.
   *[other] do not answer clients, so the requests that are sent to them wait or fail.
 }
    .rule = Every site is a leader and waits for no other, so there is no failover. A site catches up when it returns.
why-multi-leader-sticky = { $node } uses only the site { $awaited }, which does not answer.
    .rule = Any site could serve it, but this client does not fail over. The other sites keep serving their own clients.
why-multi-leader-any = The requests that { $node } sends to { $awaited } get no answer.
    .rule = The client picks a random site for each attempt. Any other site can serve it, because there is no quorum.
why-multi-leader-disk = { $node } cannot write to disk, so the requests that are sent there wait.
    .rule = A site answers and replicates only after its own disk has synced. The other sites do not wait for it.
why-multi-leader-slow = { $node } { $node-count ->
    [one] is slow, which delays only its own clients and the changes that it applies.
   *[other] are slow, which delays only their own clients and the changes that they apply.
 }
    .rule = No site waits for another. But the later a change is applied, the more writes can conflict with it.
why-multi-leader-relay = { $node } { $node-count ->
    [one] gets
   *[other] get
 } no changes from any site, because { $awaited } has stopped forwarding them.
    .rule = In a ring or a star there is only one path between two sites, so one failed site interrupts the others' replication.
why-multi-leader-cut = { $node } receives no changes from { $awaited }{ $count ->
    [0] , but is not behind yet.
    [one] , and is { $count } write behind.
   *[other] , and is { $count } writes behind.
 }
    .rule = Each site still accepts the writes that reach it. Conflicts are found and resolved only when replication resumes.
why-multi-leader-lost-log = { $awaited } has lost its log: it now ends at position { $have }, but { $node } has read up to { $need }.
    .rule = A replica asks only for later positions, so it misses the new writes until the log is that long again.
why-multi-leader-reconnect = { $awaited } is reachable again, and { $node } reconnects to it in { $left }.
    .past = { $node } waited for its next attempt to reconnect to { $awaited }.
    .rule = After a failed attempt, a site waits { $limit } before it tries again. It then resumes from its last log position.
why-multi-leader-skew = Clocks differ by up to { $skew }, so writes at { $node } can beat later writes at { $behind }.
    .rule = Last write wins trusts timestamps, so a site whose clock is behind can lose a conflict even if its write came last.

## Risks

why-multi-leader-drops = Two sites can acknowledge concurrent writes to a key, and only one of the writes survives.
    .rule = { $policy ->
        [precedence] The write from the site with the higher number wins, and the other client is never told.
       *[last_writer] The later timestamp wins, even if it comes from a wrong clock, and the other client is never told.
    }
why-multi-leader-asynchronous = A site acknowledges a write before any other site has it.
    .rule = Until the write is replicated, other sites return the old value, and losing that site's disk loses the write.

## Decisions

why-ml-drops = { $node } drops { $client }'s write to key { $key }, because a write from { $site } wins.
    .rule = { $cause ->
        [clock] The winner's timestamp is still { $ahead } in the future on the clock of { $node }, and the later timestamp wins.
       *[delay] Neither site had seen the other's write. The conflict is found only now, { $age } after the write by this site's clock.
    }

## Trade-offs

tradeoff-multi-leader-conflicts =
    .merge = A key can have several versions, and the application has to merge them.
tradeoff-multi-leader-topology =
    .all_to_all = Every pair of sites needs a connection, and changes can arrive out of causal order.
tradeoff-multi-leader-again =
    .lower = A site that is down gets more connection attempts.
    .higher = Replication resumes later after an outage.
