# Operations are named a to g. $older and $newer are the values of the operations $first and $second.

practice-linearizability-title = Is this history linearizable?
practice-linearizability-task = Three clients share a register that starts at { $initial }. If the history is linearizable, give a valid order. If not, choose a minimal set of conflicting operations.
practice-linearizability-assumption = Each bar runs from a request to its response.
practice-linearizability-verdict = Linearizable
practice-linearizability-order = Order
practice-linearizability-conflict = Conflict
practice-linearizability-conflict-hint = Include the write of every value that your set reads, except the initial { $initial }. Leave out anything that the conflict does not need.

## The picture and the table

practice-linearizability-time = Time
practice-linearizability-gap = { $first } ends before { $second } starts: { $older } before { $newer }
practice-linearizability-history = History
practice-linearizability-operation = Operation
practice-linearizability-client = Client
practice-linearizability-call = Call and result
practice-linearizability-start = Start (ms)
practice-linearizability-end = End (ms)

## The explanation

practice-linearizability-rule = Each operation must take effect at one instant between its request and its response
practice-linearizability-yes = This history is linearizable.
practice-linearizability-yes-reason = The order { $order } respects real time, and each read in it returns the latest value. Operation { $first } starts after { $second }, but it can take effect first because the two overlap.
practice-linearizability-initial = The register starts at { $value }
practice-linearizability-written = Operation { $write } writes { $value }
practice-linearizability-unread = No read returns { $value }, which is allowed.
practice-linearizability-reads = { $count ->
    [one] Read { $reads } takes effect next, and returns { $value }.
   *[other] Reads { $reads } take effect next, and return { $value }.
}
practice-linearizability-no = This history is not linearizable.
practice-linearizability-no-cycle-reason = Operations { $conflict } conflict. Because { $first } ends before { $second } starts, { $older } must be written before { $newer }. But { $third } ends before { $fourth } starts, which requires the opposite order.
practice-linearizability-no-initial-reason = Operations { $conflict } conflict. When { $first } ends, the register has already changed to { $older }. Read { $second } starts later, so it cannot return the initial value { $newer }.
practice-linearizability-precedes = Operation { $first } ends before { $second } starts
practice-linearizability-precedes-text = The register must therefore hold { $older } before it holds { $newer }.
practice-linearizability-no-cycle = No order satisfies both
practice-linearizability-no-cycle-text = The values { $older } and { $newer } are each written only once, so neither can come back.
practice-linearizability-no-initial = The initial value cannot come back
practice-linearizability-no-initial-text = No operation writes { $newer } again.

## The student's answer

practice-linearizability-your-order = Your order is not valid.
practice-linearizability-reversed = You put { $second } before { $first }, but { $first } ends before { $second } starts.
practice-linearizability-wrong-read = In your order, read { $read } would return { $expected }, but it returned { $value }.
practice-linearizability-your-set = Your set is not a minimal conflict.
practice-linearizability-missing-write = It contains read { $first } but not write { $second }, whose value that read returns.
practice-linearizability-no-conflict = It has a valid order: { $order }.
practice-linearizability-not-minimal = Operations { $conflict } conflict even without the others.
practice-linearizability-common-mistake = Common mistake: assuming that the operation that starts first also takes effect first.
practice-linearizability-mistake-start = You assumed that operations take effect in the order in which they start.
practice-linearizability-mistake-real-time = You found an order that explains the reads, but it does not respect real time.
practice-linearizability-run-notes = The first write sets x to its initial value { $initial }, and the problem's history begins at { $start } ms. Client { $client } is about to start operation { $operation }. Press Play to see the rest.
