why-membership-rule = { $detector ->
    [heartbeats] Every { $period }, each member sends a heartbeat to all the others.
    [phi] Every { $period }, each member sends a heartbeat to all the others.
   *[other] In each period of { $period }, a member pings one other member, and gossips what it has learned.
 }
    .rule = { $detector ->
        [swim] A member that does not answer is suspected, and is declared dead unless it refutes the suspicion in time.
        [strict] Suspicion is off, so a member that misses a single probe is declared dead.
        [heartbeats] Each member decides for itself that another is dead if its heartbeats stop for longer than the timeout.
       *[phi] Each member learns the usual gaps between heartbeats, and declares another dead once its silence is too unlikely.
    }

why-membership-progress-running = Members are monitoring each other
why-membership-progress-detecting = A silent member is still listed
why-membership-progress-wrong = A live member is accused
why-membership-progress-none = No member is running

## Waits

why-membership-nobody = No member is running.
    .rule = There is no central monitor, so only members can detect a failure.
why-membership-unnoticed = { $awaited } has gone silent, but the members that cannot reach it still list it as alive.
    .rule = Each member pings only one other per period, so a failure goes unnoticed until a probe picks that member.
why-membership-probing = { $node } waits for { $awaited } to answer its ping: { $elapsed } of { $limit }.
    .past = { $node } waited for { $awaited } to answer its ping.
    .rule = The probe fails if no ack arrives by the end of the period, either directly or through another member.
why-membership-suspicion = { $awaited } is suspected, and will be declared dead in { $left } unless it refutes the suspicion.
    .past = { $awaited } was suspected, and the others waited for it to refute that.
    .rule = A slow member looks just like a crashed one, so SWIM declares it dead only when the suspicion times out after { $limit }.
why-membership-spreading = The news that { $awaited } is dead has reached { $have } of the { $need } members that cannot reach it.
    .rule = Members attach updates to their pings and acks, so the news takes a few periods to spread.
why-membership-heartbeat = Members wait for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = Members waited for a heartbeat from { $awaited }.
    .rule = { $detector ->
        [phi] Phi exceeds its threshold after { $limit } of silence, given the usual gaps between heartbeats and the acceptable pause.
       *[other] They cannot tell a crashed member from a slow one, so each declares it dead only after { $limit } of silence.
    }
why-membership-detected = { $awaited } is down, and every running member has declared it dead.
    .rule = { $detector ->
        [heartbeats] If it restarts, its first heartbeat makes the others list it as alive again.
        [phi] If it restarts, its first heartbeat makes the others list it as alive again.
       *[other] They no longer probe it. To rejoin, it has to announce a higher incarnation number.
    }
why-membership-excluded = { $node } { $node-count ->
    [one] has declared { $awaited } dead, although { $awaited } has not crashed.
   *[other] have declared { $awaited } dead, although { $awaited } has not crashed.
 }
    .rule = A failure detector sees only silence, so a member that is paused or cut off looks just like a crashed one.
why-membership-indirect = { $node } gets no ack from { $awaited }, but other members can ping it on its behalf.
    .rule = An ack that another member relays counts too, so a single bad link need not get a member declared dead.
why-membership-no-helpers = { $node } gets no ack from { $awaited }, and asks no other member to try.
    .rule = Without indirect probes, a single bad link makes a healthy member look dead.
why-membership-late-ack = The round trip between { $node } and { $awaited } takes { $trip }, which is longer than the protocol period of { $timeout }.
    .rule = An ack counts only if it arrives before the period ends, so a healthy member fails its probes.
why-membership-wrongly-suspected = { $node } { $node-count ->
    [one] suspects { $awaited }, which is in fact running and reachable.
   *[other] suspect { $awaited }, which is in fact running and reachable.
 }
    .rule = Once { $awaited } hears of the suspicion, it refutes it with a higher incarnation number. That has to spread before the timeout.
why-membership-wrongly-dead = { $node } { $node-count ->
    [one] lists { $awaited } as dead, although { $awaited } is running and reachable.
   *[other] list { $awaited } as dead, although { $awaited } is running and reachable.
 }
    .rule = { $detector ->
        [heartbeats] A member is listed as alive again as soon as its next heartbeat has been processed.
        [phi] A member is listed as alive again as soon as its next heartbeat has been processed.
       *[other] Only { $awaited } can refute that, with a higher incarnation number. Dead members are not pinged, so that may take a push/pull exchange.
    }
why-membership-slow = { $node } is slow, but it counts as alive as long as its messages arrive in time.
    .rule = A failure detector only checks deadlines. A member that falls far behind can be accused, and can wrongly accuse others.
why-membership-risk = No failure detector can tell a crashed member from one that is slow or cut off.
    .rule = A short timeout declares live members dead, and a long one leaves crashed members on the list.

## Decisions

why-membership-suspects =
    .rule = A member that misses a probe becomes a suspect. The suspicion spreads by gossip, so that the member can refute it.
why-membership-dead =
    .rule = { $detector ->
        [swim] A suspect that does not refute the suspicion in time is declared dead, and the news spreads by gossip.
        [strict] Suspicion is off, so a single missed probe gets a member declared dead.
        [heartbeats] Each member decides this for itself, once the heartbeats have stopped for longer than the timeout.
       *[phi] Each member decides this for itself, once phi exceeds the threshold.
    }
why-membership-alive =
    .rule = { $detector ->
        [heartbeats] A single heartbeat is enough to list a member as alive again.
        [phi] A single heartbeat is enough to list a member as alive again.
       *[other] A higher incarnation number overrides all earlier reports about a member.
    }
why-membership-objects = { $node } learns that it is suspected or listed as dead, and refutes this with incarnation { $incarnation }.
    .rule = Only a member itself can raise its incarnation number, so a higher one proves that it is alive.

## Trade-offs

tradeoff-membership-suspicion-mult =
    .lower = A shorter pause or delay is now enough to get a live member declared dead.
    .higher = A member that has really crashed stays on the list for longer.
tradeoff-membership-patience =
    .lower = A shorter pause or delay is now enough to get a live member declared dead.
    .higher = A member that has really crashed stays on the list for longer.
tradeoff-membership-pause =
    .lower = A shorter pause or delay is now enough to get a live member declared dead.
    .higher = A member that has really crashed stays on the list for longer.
tradeoff-membership-threshold =
    .lower = A shorter pause or delay is now enough to get a live member declared dead.
    .higher = A member that has really crashed stays on the list for longer.
tradeoff-membership-suspicion =
    .on = A member that has really crashed stays on the list for longer.
    .off = A shorter pause or delay is now enough to get a live member declared dead.
tradeoff-membership-period =
    .lower = Members send more messages, and each has less time to arrive.
    .higher = A member that has really crashed stays on the list for longer.
tradeoff-membership-timeout =
    .lower = An ack that is merely late causes indirect probes sooner.
    .higher = Indirect probes start later.
tradeoff-membership-lifeguard =
    .on = A real crash takes longer to detect if few members confirm the suspicion.
    .off = A slow member is more likely to accuse healthy ones.
tradeoff-membership-helpers =
    .higher = Every missed ping causes more messages.
