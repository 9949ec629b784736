# Warnings about a valid document.
warning-short-run = The run ends after { $end }, probably before the first block is found. Set a longer duration, such as "24h".
warning-semantics = This scenario was saved with a different version of netsplit, so the run may differ from the original.
warning-late = { $path } is scheduled for { $at }, but the run ends at { $end }. Move it earlier or increase "duration".
warning-no-leader = { $path } targets the leader, but { $system } never has one, so the fault has no effect. Name a node instead.
warning-action-node = { $path } has no effect, because { $kind } does not apply to { $node }.
warning-second-payment = { $path } has no effect, because Alice has only one coin and has already paid with it.
warning-metric = { $path } can never be true, because { $system } has no metric "{ $name }".
warning-message = { $path } can never be true, because { $system } has no message type "{ $name }".
warning-fact = { $path } can never be true, because no node in { $system } has a fact named "{ $name }".
warning-value = { $path } waits for "{ $fact }" to become "{ $name }", but { $system } has no such value.
warning-near = Did you mean "{ $near }"?
warning-known = Available: { $known }.
