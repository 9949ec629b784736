why-pbft-rule = A request executes once a quorum, { $quorum } of { $replicas }, has first prepared and then committed it.
    .rule = { $faulty ->
        [0] With these sizes, PBFT tolerates no Byzantine replica. Backups that wait too long for a request replace the primary.
        [one] Any two quorums share a correct replica, even if one replica lies. Backups that wait too long replace the primary.
       *[other] Any two quorums share a correct replica, even if { $faulty } replicas lie. Backups that wait too long replace the primary.
    }

## Quorums

why-pbft-no-quorum = { $have ->
    [0] No replica is running, and a quorum is { $need } of { $replicas }.
    [one] No replica can reach another, and a quorum is { $need } of { $replicas }.
   *[other] Only { $have } of the { $replicas } replicas are running and connected, and a quorum is { $need }.
 }
    .badge = reaches { $have }, needs { $need }
    .rule = Both a request and a view change need a quorum. A majority is not always enough, because some of its replicas may lie.
why-pbft-no-disks = { $have ->
    [0] No connected replica can sync to disk, and a quorum is { $need } of { $replicas }.
   *[other] Only { $have } of the { $replicas } replicas can sync to disk and vote, and a quorum is { $need }.
 }
    .rule = A replica sends a vote only once it is on disk, so that it cannot contradict itself after a restart.
why-pbft-missing = Requests do not wait for { $awaited }, because { $have } of the { $replicas } replicas are a quorum.
    .rule = Each phase ends as soon as any { $need } replicas agree. Only a faulty primary calls for a view change.
why-pbft-slow-quorum = Every quorum of { $need } now includes a slow replica, so each phase waits for one.
    .rule = Each phase ends as soon as the fastest { $need } of the { $replicas } replicas agree.
why-pbft-slow-primary = { $node } is slow, but it stays the primary as long as requests execute within { $value }.
    .rule = The primary orders every request, so it sets the pace. Backups replace it only when their timers expire.

## View changes

why-pbft-unnoticed = The primary, { $awaited }, makes no progress on requests, but the backups have not noticed yet.
    .rule = A backup starts its timer only when it knows of a request. A client sends its request to all replicas after { $value }.
why-pbft-silent-primary = The backups wait for the primary, { $awaited }, to make progress on a request: { $elapsed } of { $limit }.
    .past = The backups waited for the primary, { $awaited }, to make progress on a request.
    .rule = { $cause ->
        [disk] { $awaited } cannot sync its log, so it sends no pre-prepare. A backup whose timer expires asks for the next view.
       *[silence] They cannot tell a failed primary from a slow or lying one. A backup whose timer expires asks for the next view.
    }
why-pbft-view-change = View { $view } needs the support of { $need } replicas, and has { $have } so far.
    .rule = A replica that asks for a new view stops voting in the old one. The new primary needs a quorum of these requests.
why-pbft-new-view = The replicas wait for { $awaited } to start view { $view } as its primary: { $elapsed } of { $limit }.
    .past = The replicas waited for { $awaited } to start view { $view } as its primary.
    .rule = Replicas take turns as the primary, even if they have failed. If this one is silent too, the next gets twice as long.
why-pbft-late-votes = With a disk sync, the round trip to a quorum takes { $trip }, which is longer than the view-change timeout of { $timeout }.
    .rule = The prepare and commit phases together take a round trip, so the backups suspect even a correct primary.
why-pbft-lone-backup = { $node } asked for a view change without success, and view { $view } continues with { $have } of the { $replicas } replicas.
    .rule = A replica that has asked for a new view never votes in the old one again. It rejoins at the next view change.

## Byzantine replicas

why-pbft-lying-primary = The primary, { $node }, is Byzantine: its two copies can give different requests the same number.
    .rule = A backup accepts one request per number, so at most one gets { $quorum } votes. If none does, a view change replaces the primary.
why-pbft-lying-backup = { $node } { $node-count ->
    [one] is Byzantine and can vote both ways, but a quorum of { $quorum } outvotes it.
   *[other] are Byzantine and can vote both ways, but a quorum of { $quorum } outvotes them.
 }
    .rule = Any two quorums share a correct replica, which votes only once, so two requests cannot commit with the same number.
why-pbft-too-many-liars = { $node } { $node-count ->
    [one] is Byzantine, but a quorum of { $quorum } out of { $replicas } tolerates no such replica.
   *[other] are Byzantine, but with a quorum of { $quorum } out of { $replicas }, the limit is { $faulty }.
 }
    .rule = Beyond that limit, liars can vote in two quorums or agree on a false reply, so the guarantees no longer hold.
why-pbft-overlap = { $faulty ->
    [0] With a quorum of { $quorum } out of { $replicas }, PBFT is safe only if no replica lies or forgets.
    [one] With a quorum of { $quorum } out of { $replicas }, PBFT is safe only if at most one replica lies or forgets.
   *[other] With a quorum of { $quorum } out of { $replicas }, PBFT is safe only if at most { $faulty } replicas lie or forget.
 }
    .rule = If two quorums share only such replicas, each can commit a different request with the same sequence number.

## Clients

why-pbft-detour = { $node } cannot reach the primary, { $awaited }, so it resends each request to all replicas after { $value }.
    .rule = The backups forward the request to the primary, and reply to the client themselves.
why-pbft-few-replies = { $node } needs { $need } matching replies, but reaches only { $have } of the replicas.
    .badge = { $have } of { $need } replies
    .rule = A client trusts a result only once f + 1 replicas have sent it, because at least one of those is correct.

## Decisions

why-pbft-suspects =
    .rule = A backup whose timer expires stops voting and asks for the next view. The timeout doubles after each view that fails.
why-pbft-joins =
    .rule = At least one of f + 1 replicas is correct, so Byzantine replicas alone cannot force a view change.
why-pbft-starts-view =
    .rule = A new primary needs a quorum of view-change messages, and proposes again every request that they show as prepared.
    .phase = View change
why-pbft-rejects =
    .rule = A backup accepts only one request per view and sequence number, so a lying primary cannot get two quorums.
why-pbft-installs =
    .rule = The others have discarded their logs up to the stable checkpoint, so a replica that is further behind fetches the state.
why-pbft-starts-empty =
    .rule = The others send it what it lacks. But it has forgotten its votes, so it counts as one of the f faulty replicas.

## Trade-offs

tradeoff-pbft-view-change-timeout =
    .lower = A shorter delay is now enough to replace a correct primary.
    .higher = A faulty primary can now hold up requests for longer.
tradeoff-pbft-resend-interval =
    .lower = Clients also send requests that are merely slow to all replicas.
    .higher = The backups learn later that the primary is ignoring a request.
tradeoff-pbft-quorum = A smaller quorum tolerates fewer Byzantine replicas, and a larger one tolerates fewer silent ones. A size below a majority counts as a majority, and one above the number of replicas as all of them.
