pbft = PBFT
    .purpose = Tolerates servers that lie
    .summary = 3f + 1 replicas agree on the order of requests, even if f of them lie.
pbft-param-quorum = Quorum size
    .help = The number of replicas that must agree in each phase. 0 selects the smallest safe size, which is 2f + 1 out of 3f + 1. A smaller quorum tolerates fewer liars, and a larger one tolerates fewer silent replicas.
    .zero = automatic
pbft-param-view-change-timeout = View-change timeout
    .help = How long a backup waits for a request to execute before it asks for a new primary. The timeout doubles after each view that executes no new request.
pbft-param-resend-interval = Client resend interval
    .help = How long a client waits for a result before it sends its request to all replicas. This is how the backups find out that the primary ignores a request.
pbft-param-status-interval = Status interval
    .help = A replica that makes no progress for this long asks the others to repeat the messages that it lacks.
pbft-param-checkpoint-interval = Checkpoint interval
    .help = The number of requests between checkpoints. A replica accepts sequence numbers up to two intervals beyond its last stable checkpoint.
pbft-param-broken =
    .help = Plants a bug that a single Byzantine replica can exploit.
    .small_quorum = Quorums of only 2f
    .second_pre_prepare = Accepts a second pre-prepare
    .early_new_view = Starts a view with only 2f replicas
pbft-series-view = View
pbft-series-executed = Last executed sequence number
pbft-series-stable-checkpoint = Stable checkpoint
pbft-series-state-transfers = State transfers
pbft-lane-leaders = Primary
pbft-promise-execution-order = All correct replicas execute the same requests in the same order.
pbft-promise-durable = Every acknowledged write survives crashes and view changes.
pbft-promise-live = Even if the primary is faulty, no total outage lasts more than 10 s.
members-pbft = PBFT has a fixed set of replicas, which know each other's keys.
pbft-warning-quorum = A quorum must be at least a majority of the replicas and at most all of them, so this run uses { $size } instead of { $wanted }.
pbft-warning-resend = Clients time out after { $timeout }, but contact the backups only after { $interval }, so a faulty primary may never be replaced.

invariant-execution-order = agreement on the order of requests
invariant-unique-prepare = one prepared request per view and sequence number
outcome-execution-order = Correct replicas agree on the order of requests
    .not = Correct replicas disagree on the order of requests
counterexample-effect-execution-order = make correct replicas disagree on the order of requests
pbft-diverged = { $other } and { $node } executed different requests with sequence number { $sequence }.
pbft-prepared-differently = { $other } and { $node } prepared different requests with sequence number { $sequence } in view { $view }.
pbft-prepared-twice = { $node } prepared two requests with sequence number { $sequence } in view { $view }.
pbft-executed-twice = { $node } executed a request for the second time, with sequence number { $sequence }.

pbft-resends = has no result yet, and sends its request to all replicas
pbft-accepts-result = { $count ->
    [one] accepts the result in the first reply
   *[other] accepts the result after { $count } matching replies
}
pbft-proposes = assigns sequence number { $sequence } to { $client }'s request
pbft-rejects = rejects { $primary }'s pre-prepare because it has already accepted another request with sequence number { $sequence }
pbft-accepts-second = accepts a second request with sequence number { $sequence }
pbft-prepared = has prepared sequence number { $sequence } in view { $view }, and sends its commit
pbft-executes = executes { $client }'s request with sequence number { $sequence }
pbft-stabilizes = discards its log up to the stable checkpoint { $sequence }
pbft-installs = installs the state of checkpoint { $sequence }, which it fetched from { $source }
pbft-suspects = asks for view { $view } after waiting { $timeout } for the primary { $primary }
pbft-joins = joins the change to view { $view } because f + 1 replicas have left the old view
pbft-starts-view = becomes the primary of view { $view } with the support of { $count } of the replicas
pbft-enters-early = accepts view { $view }, although no quorum asked for it
pbft-enters-view = enters view { $view }, whose primary is { $primary }
pbft-starts-empty = restarts with no log or checkpoint on its disk

role-pbft-changing = Changing view
pbft-timer = view change
pbft-executed = executed up to
pbft-stable = stable checkpoint
pbft-high-watermark = high watermark
pbft-view = view
pbft-waiting = waiting requests
phrase-pbft-view = view { $view }
phrase-pbft-primary = { $node }, view { $view }

scene-pbft-byzantine = Byzantine replicas
scene-pbft-tolerated = (limit: { $count })
scene-pbft-view = View
scene-pbft-executed = Executed up to
scene-pbft-primary-in = primary, view { $view }
scene-pbft-backup-in = backup, view { $view }
scene-pbft-asks-for-view = asks for view { $view }
scene-pbft-fetching = fetching state
scene-pbft-request = request
scene-pbft-reply = reply
scene-pbft-resend = resend
scene-pbft-forward = forward
scene-pbft-clients = Clients
scene-pbft-primary = primary
scene-pbft-backup = backup
scene-pbft-twin = copy
scene-pbft-accepts = { $client } accepts { $request }
scene-pbft-accept-both = accept { $first } and { $second }
scene-pbft-no-result = no result yet
scene-pbft-silent = silent
scene-pbft-proposes = proposes { $request } as no. { $sequence }
scene-pbft-votes = votes for { $request }
scene-pbft-executes = executes { $request } as no. { $sequence }
scene-pbft-has-checkpoint = has caught up
scene-pbft-no-proposal = waits for a pre-prepare
scene-pbft-gap = waits for no. { $sequence }
scene-pbft-commits = prepared { $request }, { $count }/{ $needed } commits
scene-pbft-prepares = { $count }/{ $needed } prepares for { $request }
scene-pbft-outvoted = cannot prepare { $request }, { $count }/{ $needed } prepares
scene-pbft-legend-request = Messages about { $request }
scene-pbft-legend-message = Message
scene-pbft-legend-view-change = View change
scene-pbft-legend-twins = Byzantine: two copies with one identity
scene-pbft-logs = Checkpoints and logs
scene-pbft-axis = Number
scene-pbft-low-watermark = Low watermark
    .marker = The low watermark is at { $place }.
scene-pbft-high-watermark = High watermark
    .marker = The high watermark is at { $place }.
scene-pbft-checkpoint = checkpoint { $sequence }
scene-pbft-legend-checkpoint = Stable checkpoint
scene-pbft-legend-executed = Executed
    .view = { $count ->
        [one] { $place } has executed { $label }.
       *[other] { $place } have executed { $label }.
    }
    .empty-row = No replica has executed a request yet.
scene-pbft-legend-unexecuted = Not executed yet
scene-pbft-legend-missing = Missing
scene-pbft-primary-vote = { $count ->
    [one] Sending a commit takes the pre-prepare and { $count } prepare.
   *[other] Sending a commit takes the pre-prepare and { $count } prepares.
}
scene-pbft-disagreement = { $a } and { $b } executed different requests as number { $sequence }.
scene-pbft-histories = Executed logs
scene-pbft-differ = differ
scene-pbft-asks-with-proof = prepared { $request }, asks for view { $view }
scene-pbft-subtitle = sequence number { $sequence }, a quorum is { $size } of { $replicas }
scene-pbft-messages-title = Messages
scene-pbft-votes-title = Votes
scene-pbft-for = For { $request }
scene-pbft-for-in-view = For { $request }, view { $view }
scene-pbft-no-votes = No votes yet
scene-pbft-liar = liar
scene-pbft-both = Both
scene-pbft-vote-count = { $count ->
    [one] { $count } vote
   *[other] { $count } votes
}
scene-pbft-conflict = Conflict
scene-pbft-legend-vote = Vote (pre-prepare or prepare)
    .view = { $count ->
        [one] { $place } has voted for { $label }.
       *[other] { $place } have voted for { $label }.
    }
