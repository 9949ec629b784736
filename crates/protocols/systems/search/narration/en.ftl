why-search-rule = The root sends each search to one leaf of every shard, so the slowest shard sets the latency.
    .rule = { $deadline ->
        [timeout] It merges the hits once every shard has answered or failed, or after { $value } at the latest.
       *[none] It merges the hits once every shard has answered or failed. It has no timeout of its own.
    }
why-search-no-root = Clients get no answer from { $awaited }, and every search has to go through it.
    .rule = Only the root knows the shards and merges their hits. In this model, the leaves are replicated, but the root is not.
why-search-failover = { $node } cannot connect to { $awaited }, so it queries another leaf of the same shard at once.
    .rule = A refused connection is a clear failure, so the root need not wait. Every leaf of a shard has the same documents.
why-search-silent = Each search that { $node } sends to { $awaited } waits for an answer that does not come.
    .rule = { $deadline ->
        [timeout] In this model, silence causes no failover, so the root waits for its timeout of { $value } and then gives up on that shard.
       *[none] In this model, silence causes no failover, and no search timeout expires in time, so the root waits until the client gives up.
    }
why-search-silent-shard = Every search waits for a shard in which no leaf answers: { $awaited }.
    .rule = The root cannot tell a silent leaf from a slow one. No search timeout expires in time, so it waits until the client gives up.
why-search-missing-shards = Without { $awaited }, searches return hits from only { $have } of the { $shards } shards.
    .rule = The root returns partial results as long as the number of shards that answer is at least { $need }.
why-search-too-few = { $have ->
    [0] Without { $awaited }, every search fails, because no shard answers.
    [one] Without { $awaited }, every search fails, because only 1 of the { $shards } shards answers.
   *[other] Without { $awaited }, every search fails, because only { $have } of the { $shards } shards answer.
 }
    .rule = The root returns an error if the number of shards that answer is below { $need }.
why-search-hedged = If { $node } has no answer from { $awaited } after { $delay }, it also queries another replica.
    .rule = The first answer from a shard wins, and the root cancels the other query.
why-search-slow = { $node } still takes turns among the leaves, so each search that it sends to { $awaited } is slow.
    .rule = A search needs an answer from every shard, so one slow leaf delays the whole result.
why-search-slow-shard = Every search waits for { $awaited }, because no faster leaf has the same documents.
    .rule = A search needs an answer from every shard. Hedging and replica selection help only if a shard has a healthy leaf.
why-search-adaptive = { $node } measures slow answers from { $awaited }, and prefers the faster replicas.
    .rule = Adaptive replica selection ranks the leaves by their query time and queue, and retries a slow one only now and then.
why-search-shadowed = { $node } keeps { $awaited } on probation, and uses the faster replicas instead.
    .rule = A leaf on probation gets only shadow queries. They measure its latency, but no search waits for them.
why-search-allows-partial = The root returns a result if at least { $percent }% of the shards have answered.
    .rule = A partial result lacks the hits of the missing shards, even if they are the best ones.

why-search-on-probation =
    .rule = The root compares the median latencies of a shard's leaves, and stops waiting for one that is much slower.
why-search-off-probation =
    .rule = Shadow queries keep measuring a leaf on probation, so the root notices when it has caught up with the others.

tradeoff-search-enough =
    .higher = A search now fails if fewer than { $value }% of the shards answer.
    .lower = Results can lack the best hits.
tradeoff-search-replicas =
    .higher = The same leaves form fewer shards, so each leaf has to hold more documents.
    .lower = Each shard has fewer leaves that can take over from a failed one.
tradeoff-search-hedge =
    .hedged = The slowest queries are sent twice, which adds load on the leaves.
    .tied = Almost every query is sent twice, which adds load on the leaves.
    .off = A search waits for the leaf that it has chosen, however slow it is.
tradeoff-search-timeout = A shard that takes longer than { $value } is missing from the result.
    .off = A silent leaf now holds up a search until the client gives up.
tradeoff-search-choice = The load is less even, and the root reacts only after slow answers have arrived.
