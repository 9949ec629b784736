why-two-phase-rule = A transfer commits only if all of its participants vote yes within { $timeout }.
    .rule = A participant that has voted yes must hold its locks until it learns the coordinator's decision.
why-two-phase-lost-disk = Two-phase commit makes a transfer atomic, but it keeps only one copy of each record.
    .rule = A server that loses its disk forgets its balances, votes or decisions, so a transfer can be left half done.

## Waits

why-two-phase-no-coordinator = No participant is in contact with the coordinator, { $node }, so no transaction can commit.
    .rule = Two-phase commit is a blocking protocol: every transaction needs the coordinator, and no other server can take its place.
why-two-phase-in-doubt = { $cooperative ->
    [on] { $node } voted yes on { $txn }, and must hold the locks until { $awaited } reports the outcome.
   *[off] { $node } voted yes on { $txn }, and must hold the locks until { $awaited } reports the outcome. Asking other participants is turned off.
 }
    .rule = { $cooperative ->
        [on] Two-phase commit blocks without its coordinator. After voting yes, a participant may not decide alone. Another participant can help only if it knows the outcome or has not voted.
       *[off] Two-phase commit blocks without its coordinator. After voting yes, a participant may neither commit nor abort alone, because the coordinator may have decided either way.
    }
why-two-phase-no-commit-record = The coordinator, { $node }, cannot write to its disk, so no transfer can commit.
    .rule = It announces a commit only once the decision is on disk. Until then, the participants hold their locks.
why-two-phase-no-vote = { $node } gets no vote from { $awaited }, so it aborts each transaction that needs one after { $timeout }.
    .past = { $node } waited for votes from { $awaited }.
    .rule = A commit needs every vote, not a majority. While a transaction waits, its locks also hold up others.
why-two-phase-late-vote = The round trip between { $node } and { $awaited } takes { $trip }, which is longer than the vote timeout of { $timeout }.
    .rule = A commit needs every vote, so the coordinator aborts each transaction whose votes arrive after the timeout.
why-two-phase-no-prepare-record = { $awaited } cannot write to disk, and so cannot vote yes. { $node } aborts after { $timeout }.
    .past = { $node } waited for votes that { $awaited } could not write to disk.
    .rule = A yes vote is a promise that must survive a crash, so it is synced first. A commit needs every vote.
why-two-phase-refused = { $node } cannot connect to { $awaited }, so it aborts every transaction that needs an account there.
    .rule = A commit needs the vote of every participant involved, and each account is stored on only one server.
why-two-phase-slow = { $node } { $node-count ->
    [one] is slow, and so is every transaction that involves it.
   *[other] are slow, and so is every transaction that involves them.
 }
    .rule = A transaction needs the coordinator and every vote, so it holds its locks until the slowest of them has answered.

## Decisions

why-two-phase-aborts =
    .rule = The coordinator aborts if a vote does not arrive. That is safe, because nobody commits before its decision.
why-two-phase-doubts =
    .rule = A participant that has voted yes may not decide alone. It keeps its locks and asks for the outcome again and again.
why-two-phase-learns =
    .rule = A logged commit is final, and a finished transaction without a commit record counts as aborted (presumed abort).
    .phase = In doubt
why-two-phase-reads-commits =
    .rule = It resends the commits that it finds, and reports every other earlier transaction as aborted (presumed abort).
why-two-phase-reads-prepared =
    .rule = A participant knows only what is on its disk. It locks the accounts of prepared transactions again and asks for the outcome.

## Trade-offs

tradeoff-two-phase-commit-timeout =
    .lower = A transaction that is only slow is aborted sooner too.
    .higher = A transaction that waits for a failed participant holds its locks for longer.
tradeoff-two-phase-commit-patience =
    .lower = Participants also ask about transactions that are merely slow.
    .higher = A participant that has missed the decision holds its locks for longer.
tradeoff-two-phase-commit-cooperative =
    .on = It takes more messages, and does not help if every participant is in doubt.
    .off = A participant in doubt can learn the outcome only from the coordinator.
