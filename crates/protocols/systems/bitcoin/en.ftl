bitcoin = Bitcoin
    .purpose = Ledger secured by proof of work
    .summary = Miners race to add blocks, and every node follows the chain with the most work. No leader is needed, but no payment is ever final.
bitcoin-node-count = Miners
    .help = The number of honest miners. The shop and Alice each run one more node.
bitcoin-group-relay = Peer-to-peer network
bitcoin-group-attack = Attack
bitcoin-group-consensus = Consensus rules
bitcoin-param-hash-rate = Hash rate
    .help = A miner's weight relative to the other honest miners. Set it per miner, or give a list such as [30, 25, 15] in a scenario. A node with 0 only relays.
bitcoin-param-hash-split = Split of the hash rate
    .help = With pools, m2 has half of m1's hash rate, m3 a third, and so on. Each miner's own hash rate multiplies its part.
    .even = Even
    .pools = A few large pools
bitcoin-param-confirmations = Required confirmations
    .help = The shop ships once this many blocks confirm the payment, including the block that contains it (z, minconf). With 0, it ships at once.
bitcoin-param-transactions = Transactions per block
    .help = The mean number of other users' transactions per block interval. Miners also spend their mature rewards in them.
bitcoin-param-propagation-delay = Propagation delay
    .help = The time that other nodes need to load and verify a new block. With compact blocks, this model counts it only once, however many hops the block takes. The network's latency adds to it on each hop.
bitcoin-param-peers = Outbound connections
    .help = The number of miners that each node connects to (MAX_OUTBOUND_FULL_RELAY_CONNECTIONS). With 1, the miners form a ring.
bitcoin-param-relay = Block relay
    .help = A compact block is forwarded before it is verified (BIP 152). A header is announced only afterward, so every hop adds the propagation delay (BIP 130).
    .compact = Compact blocks
    .headers = Headers first
bitcoin-param-attack = Alice's strategy
    .help = What the shop's customer Alice (a1) does with her hash rate. A double spend or an eclipse begins at the start of the run, and is tried once.
    .none = No mining
    .double_spend = Double spend
    .selfish_mining = Selfish mining
    .eclipse = Eclipse the shop
    .honest = Honest mining
bitcoin-param-attacker-share = Alice's share of the hash rate
    .help = Her fraction of the total hash rate if she mines (q, alpha). The honest miners divide the rest.
bitcoin-param-head-start = Head start
    .help = The number of private blocks that Alice has already mined when she pays, in a double spend or an eclipse.
bitcoin-param-give-up = Deficit to give up (0 = never)
    .help = Alice ends a double spend or an eclipse when her private chain is this many blocks behind.
bitcoin-param-gamma = Share of ties won (gamma)
    .help = In selfish mining, the probability that an honest miner builds on Alice's block when two blocks tie.
bitcoin-param-honest-peers = Honest peers of the shop
    .help = The number of connections to honest miners that the shop keeps during an eclipse.
bitcoin-param-block-interval = Target block interval
    .help = The mean time between blocks that the difficulty aims for (nPowTargetSpacing).
bitcoin-param-retargeting = Difficulty adjustment
    .help = Whether the difficulty follows the hash rate (the opposite of fPowNoRetargeting). One adjustment changes it by at most a factor of 4.
bitcoin-param-retarget-blocks = Blocks per adjustment
    .help = The difficulty changes at every height that is a multiple of this (DifficultyAdjustmentInterval).
bitcoin-param-coinbase-maturity = Coinbase maturity
    .help = A block's reward can be spent only this many blocks later (COINBASE_MATURITY).
bitcoin-param-broken =
    .help = Plants a bug in the choice of chain for you to find.
    .longest_chain = Follows the longest chain, not the most work
    .last_seen = A later block replaces an equal one
bitcoin-series-chain-tips = Different chain tips
bitcoin-series-confirmations = Confirmations of the payment
bitcoin-series-blocks = New blocks in the best chain
bitcoin-series-stale-blocks = Blocks outside the best chain
bitcoin-series-deepest-reorganization = Deepest reorganization
bitcoin-series-mempool = Transactions in the shop's mempool
bitcoin-series-minutes-per-block = Time per block
    .unit = min
bitcoin-series-difficulty = Difficulty
    .unit = ×
bitcoin-series-fork-rate = Fork rate
bitcoin-series-revenue-share = Alice's share of the rewards
bitcoin-series-success-rate = Success rate of the double spend
bitcoin-series-catch-up-chance = Alice's chance to catch up
value-fork-rate-samples = Heights counted for the fork rate
value-revenue-share-samples = Rewards counted for Alice's share
value-success-rate-samples = Payments to the shop
bitcoin-action-pay = Pay the shop
bitcoin-action-spend-again = Spend the coin again
bitcoin-action-stop-mining = Stop mining
bitcoin-action-start-mining = Resume mining
bitcoin-promise-payment-final = A chain with more work can undo a payment, however many confirmations it has.
bitcoin-promise-spent-once = No chain spends a coin twice, or a reward before it is mature.
bitcoin-promise-most-work = Every node follows the chain with the most work among those that it has verified.
bitcoin-promise-first-seen = Of two chains with equal work, a node keeps the one that it saw first.
bitcoin-promise-eventual = Nodes that can reach each other end up on the same chain.
judge-payment-final = Finality of payments
judge-spent-once = One spend per coin
judge-most-work = Most-work rule
judge-first-seen = First-seen rule
outcome-payment-final = No accepted payment is undone
    .not = An accepted payment is undone
outcome-spent-once = Each chain spends a coin only once
    .not = A block contains an invalid spend
outcome-most-work = Nodes follow the most work
    .not = A node follows a chain with less work
outcome-first-seen = The first block wins a tie
    .not = A later block wins a tie
members-bitcoin = Miners cannot join during a run, but you can stop and resume each one.
counterexample-bitcoin-pay = Alice pays the shop.
counterexample-bitcoin-spend-again = Alice sends the same coin to herself.
pace-bitcoin-ships = the shop ships
pace-bitcoin-payment-undone = the payment is undone
pace-bitcoin-retargets = the difficulty changes

role-bitcoin-miner = Miner
role-bitcoin-shop = Shop
role-bitcoin-customer = Customer
role-bitcoin-attacker = Attacker
phrase-bitcoin-block = block { $height }
phrase-bitcoin-percent = { $percent }%
phrase-bitcoin-connected = connected
phrase-bitcoin-disconnected = disconnected
bitcoin-height = Height
bitcoin-confirmations = Confirmations
bitcoin-share = Share of the hash rate
bitcoin-private-height = Private height
bitcoin-mempool = Transactions in the mempool
bitcoin-difficulty = Difficulty
bitcoin-mature-rewards = Mature rewards
bitcoin-immature-rewards = Immature rewards
bitcoin-latest-blocks = Latest blocks, colored by miner
bitcoin-peers = Peers
bitcoin-found = { $count ->
        [one] finds block { $height }, with { $count } transaction from its mempool
       *[other] finds block { $height }, with { $count } transactions from its mempool
    }
bitcoin-retargets = starts a new difficulty period, at { $percent }% of the initial difficulty
bitcoin-keeps-first = keeps its block { $height }, because a rival with equal work arrived later
bitcoin-reorganizes = { $count ->
        [one] drops { $count } block for another branch, at height { $height } (transactions back in the mempool: { $returned })
       *[other] drops { $count } blocks for another branch, at height { $height } (transactions back in the mempool: { $returned })
    }
bitcoin-downloads = { $count ->
        [one] requests { $count } missing block from { $peer }
       *[other] requests { $count } missing blocks from { $peer }
    }
bitcoin-connected = is connected to { $peer } again
bitcoin-disconnected = loses its connection to { $peer }
bitcoin-disk-full = shuts down, because its disk is full
bitcoin-spends-reward = spends its reward for block { $height }, which is now mature
bitcoin-rejects-conflict = rejects a transaction, because it has already seen Alice's coin spent
bitcoin-receives-payment = receives Alice's payment of 0.5 BTC
bitcoin-spends-again = broadcasts a transaction that sends her coin to herself
bitcoin-ships = { $count ->
        [one] ships the goods after { $count } confirmation
       *[other] ships the goods after { $count } confirmations
    }
bitcoin-payment-undone = { $count ->
        [one] sees the payment leave its chain after { $count } confirmation
       *[other] sees the payment leave its chain after { $count } confirmations
    }
bitcoin-withholds = keeps block { $height } private
bitcoin-reveals = { $count ->
        [one] publishes { $count } private block, up to height { $height }
       *[other] publishes { $count } private blocks, up to height { $height }
    }
bitcoin-abandons = abandons her private chain
bitcoin-warning-no-miners = Every honest miner has a hash rate of 0, so none will find a block.
bitcoin-warning-no-attack = attacker_share has no effect, because Alice does not mine. Choose a strategy with attack.
bitcoin-warning-no-share = Alice will find no blocks, because attacker_share is 0.
bitcoin-warning-gamma = gamma applies only to selfish mining.
bitcoin-warning-honest-peers = honest_peers applies only to an eclipse.
bitcoin-warning-give-up = give_up applies only to a double spend or an eclipse.
bitcoin-warning-delay = The propagation delay is at least as long as the block interval, so most heights will have a fork.
invariant-payment-final = finality of payments
invariant-spent-once = one spend per coin
invariant-most-work = most-work rule
invariant-first-seen = first-seen rule
breach-bitcoin-work = { $node } follows a chain of height { $height }, although it has verified one of height { $other } whose blocks were harder to mine and so add up to more work
breach-bitcoin-tie = { $node } switches to a rival block { $height } that arrived later and has no more work
breach-bitcoin-spend = block { $height } from { $node } spends a coin that is spent, missing or immature
breach-bitcoin-defrauded = the shop shipped the goods for the payment in block { $height } (confirmations: { $count }). It then switched to a branch with more work, which forks after block { $fork } and sends the same coin back to Alice
    .detail = The shop has shipped the goods, but its chain now sends the coin back to Alice.
breach-bitcoin-undone = the shop shipped the goods for the payment in block { $height } (confirmations: { $count }). Its chain now leaves that branch after block { $fork }, and does not contain the payment
    .detail = The shop has shipped the goods, but the payment is no longer in its chain.
breach-bitcoin-unconfirmed = the shop shipped the goods without waiting for a confirmation, and a block then sent the same coin back to Alice

scene-bitcoin-percent = { $percent }%
scene-bitcoin-miner = Miner
scene-bitcoin-shop = Shop
scene-bitcoin-miners = Miners
scene-bitcoin-honest-miners = Honest miners
scene-bitcoin-attacker = Attacker Alice
scene-bitcoin-eclipsed = Eclipsed
scene-bitcoin-region = Region { $number }
scene-bitcoin-majority = Majority
scene-bitcoin-minority = Minority
scene-bitcoin-half = One half
scene-bitcoin-share = { $percent }% of the hash rate
scene-bitcoin-at = block { $height }
scene-bitcoin-found = found { $height }
scene-bitcoin-verifying = verifying, block { $height }
scene-bitcoin-switched = switched
scene-bitcoin-catching-up = catching up
scene-bitcoin-stopped = stopped
scene-bitcoin-unconfirmed = unconfirmed
scene-bitcoin-waiting = { $count } of { $needed }, waiting
scene-bitcoin-shipped = goods shipped
scene-bitcoin-shipped-unconfirmed = shipped, unconfirmed
scene-bitcoin-defrauded = unpaid, already shipped
scene-bitcoin-refused = not shipped
scene-bitcoin-has-paid = paid the shop
scene-bitcoin-spent-twice = double-spent
scene-bitcoin-has-both = kept the coin
scene-bitcoin-eclipsing = hides the chain
scene-bitcoin-hiding = { $count ->
        [one] hides { $count } block
       *[other] hides { $count } blocks
    }
scene-bitcoin-mining-secretly = mines in secret
scene-bitcoin-only-peer = the shop's only peer
scene-bitcoin-pace = Minutes per block
    .period = { $who } is { $what } { $place }.
scene-bitcoin-agreeing = Nodes at tip
scene-bitcoin-stale-blocks = Stale blocks
scene-bitcoin-hash-rate = Hash rate
scene-bitcoin-difficulty = Difficulty
scene-bitcoin-revenue = Alice's rewards
scene-bitcoin-attacker-share = Alice's hash rate
scene-bitcoin-honest-lost = Honest blocks lost
scene-bitcoin-confirmations = Confirmations
scene-bitcoin-loss = Shop's loss
scene-bitcoin-lead = Alice's lead
scene-bitcoin-tree = Block tree
    .number = bringing the payment's confirmations to { $number }
scene-bitcoin-tree-key = each block's height and miner
scene-bitcoin-legend-tip = a node's latest block
scene-bitcoin-legend-followed = in a node's chain
scene-bitcoin-legend-stale = stale
scene-bitcoin-legend-private = private
scene-bitcoin-shared = Shared history
scene-bitcoin-tip-of-all = All nodes agree
scene-bitcoin-tip-of = Followed by { $nodes }
scene-bitcoin-tip-of-many = { $count ->
        [one] Followed by { $count } node
       *[other] Followed by { $count } nodes
    }
scene-bitcoin-mining-here = Miners with { $percent }% of the hash rate extend it.
scene-bitcoin-stale = Stale
scene-bitcoin-stale-branch = { $count ->
        [one] { $count } stale block
       *[other] { $count } stale blocks
    }
scene-bitcoin-payment-waits = The payment waits in the mempool.
scene-bitcoin-no-reward = { $node } gets no reward.
scene-bitcoin-private = Alice's private chain
scene-bitcoin-ahead = { $count ->
        [one] It is { $count } block ahead.
       *[other] It is { $count } blocks ahead.
    }
scene-bitcoin-behind = { $count ->
        [one] It is { $count } block behind.
       *[other] It is { $count } blocks behind.
    }
scene-bitcoin-level = It is tied with the public chain.
scene-bitcoin-payment = Alice pays the shop
scene-bitcoin-payment-key = The numbers below count its confirmations.
    .spoken = { "" }
scene-bitcoin-payment-was-here = The payment is undone
scene-bitcoin-payment-lost = The confirmations counted below are void, and the coin went back to Alice.
    .spoken = Its confirmations are void, and the coin went back to Alice.
scene-bitcoin-payment-returned = The confirmations counted below are void, and it is back in the mempool.
    .spoken = Its confirmations are void, and it is back in the mempool.
scene-bitcoin-conflict = Alice sends the same coin to herself
scene-bitcoin-conflict-private = No other node knows this block.
scene-bitcoin-conflict-unseen = The shop's chain does not have this block.
scene-bitcoin-conflict-confirmed = { $count ->
        [one] That transaction has { $count } confirmation.
       *[other] That transaction has { $count } confirmations.
    }
scene-bitcoin-reorganization = Reorganization
scene-bitcoin-switch = { $count ->
        [one] { $nodes } dropped { $count } block.
       *[other] { $nodes } dropped { $count } blocks.
    }
scene-bitcoin-switch-many = { $count ->
        [one] { $nodes } nodes dropped { $count } block.
       *[other] { $nodes } nodes dropped { $count } blocks.
    }
scene-bitcoin-split-branch = A network partition caused this fork
scene-bitcoin-split-branch-why = Neither side could see the other's blocks.
scene-bitcoin-eclipsed-branch = The shop saw only Alice's blocks
scene-bitcoin-eclipsed-branch-why = She hid the real chain from it.
scene-bitcoin-revealed = { $count ->
        [one] Alice publishes { $count } hidden block
       *[other] Alice publishes { $count } hidden blocks
    }
scene-bitcoin-revealed-rival = She waited until an honest miner found a rival.
scene-bitcoin-revealed-luck = With { $percent }% of the hash rate, she got ahead by luck.
scene-bitcoin-periods-key = { $count ->
        [one] the difficulty changes every { $count } block
       *[other] the difficulty changes every { $count } blocks
    }
scene-bitcoin-retarget = Difficulty adjusted
    .marker = The difficulty was last adjusted at { $place }.
scene-bitcoin-day = day { $day }
scene-bitcoin-period = { $count ->
        [one] { $percent }%, changes in { $count } block
       *[other] { $percent }%, changes in { $count } blocks
    }
scene-bitcoin-legend-hash-rate = share of the initial hash rate
scene-bitcoin-legend-period = difficulty period
