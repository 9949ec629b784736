why-bitcoin-rule = Miners race to extend the chain, and every node follows the chain with the most work.
    .rule = { $attack ->
        [double_spend] Alice's double spend succeeds if her private chain overtakes the public one after the shop has shipped.
        [selfish_mining] Alice keeps her blocks private, and publishes them when that makes honest miners' blocks go to waste.
        [eclipse] A node can compare only the chains that its peers show it, so Alice can fool a shop that has no honest peer.
       *[none] There is no leader and no quorum. Blocks are found at random, with a target of one every { $interval }.
    }

why-bitcoin-progress-running = The chain is growing
why-bitcoin-progress-reduced = Some miners are not mining
why-bitcoin-progress-split = The network is split
why-bitcoin-progress-stalled = No blocks are being mined

## Waits

why-bitcoin-no-miners = No miner is mining, so the chain cannot grow.
    .rule = A single miner would be enough, because a block needs proof of work instead of votes.
why-bitcoin-idle = Without { $awaited }, { $percent }% of the hash rate is left, and a block takes { $mean } on average.
    .rule = { $retargeting ->
        [on] The chain needs no quorum, so it keeps growing. The difficulty adjusts to the hash rate only every { $blocks } blocks.
       *[off] The chain needs no quorum, so it keeps growing. Difficulty adjustment is off, so nothing makes up for the loss.
    }
why-bitcoin-fork = { $node } { $node-count ->
    [one] is cut off and mines its own branch, with { $percent }% of the hash rate against { $other }%.
   *[other] are cut off and mine their own branch, with { $percent }% of the hash rate against { $other }%.
 }
    .rule = Neither side waits for the other. Once they reconnect, the branch with more work wins, and the other's blocks are dropped.
why-bitcoin-no-blocks = { $node } { $node-count ->
    [one] is cut off from all active miners, and receives no new blocks.
   *[other] are cut off from all active miners, and receive no new blocks.
 }
    .rule = The chain keeps growing elsewhere. A node that reconnects downloads the blocks that it has missed.
why-bitcoin-detour = { $node } cannot reach { $awaited }, but blocks travel through other peers.
    .rule = Every node relays new blocks to its peers, so any path between two nodes is enough.
why-bitcoin-no-shop = The shop, { $node }, is not running, but the chain does not depend on it.
    .rule = It does not mine. It can count confirmations and ship only once it is back and has the blocks that it missed.
why-bitcoin-no-relay = { $node } is not running, but it does not mine, so the hash rate is unchanged.
    .rule = A node that returns downloads the blocks that it has missed from its peers.
why-bitcoin-behind = { $count ->
    [one] { $node } has restarted, and is one block behind the best chain.
   *[other] { $node } has restarted, and is { $count } blocks behind the best chain.
 }
    .rule = Every node has a copy of the chain, so it can download and verify whatever it has missed or lost.
why-bitcoin-full = The disk of { $node } is full, so it shuts down whenever it has to store a block.
    .rule = In this model, it is restarted after { $delay } each time, but it cannot keep up with the chain until the disk has room.
why-bitcoin-stalled = { $node } cannot sync to disk, but it keeps following the chain.
    .rule = A node does not wait for a sync before it relays or builds on a block, because it could download lost blocks again.
why-bitcoin-shop-stalled = The shop, { $node }, keeps following the chain, but cannot ship while its disk is stalled.
    .rule = It ships only once the sale is synced to disk. Blocks do not wait for a sync.
why-bitcoin-clock = The clock of { $node } is off by { $error }, but that does not affect which chain it follows.
    .rule = Chains are compared by their work. In this model, block timestamps affect only the difficulty adjustment.
why-bitcoin-not-final = { $count ->
    [0] The shop ships without waiting for a confirmation.
    [one] The shop ships after one confirmation, but no block is ever final.
   *[other] The shop ships after { $count } confirmations, but no block is ever final.
 }
    .rule = If a chain without the payment gets more work, every node that sees it switches to it, and the payment is undone.

## Decisions

why-bitcoin-disconnected =
    .rule = A node keeps working with its other peers. In this model, peers are fixed, as with -addnode, so it tries to reconnect every minute.
why-bitcoin-connected =
    .rule = Peers that connect exchange their block headers, to find out which of them has the chain with more work.
why-bitcoin-downloads =
    .rule = A node that learns of a chain with at least as much work as its own downloads the blocks that it lacks.
why-bitcoin-reorganizes =
    .rule = The chain with the most work wins. The dropped blocks no longer confirm anything, and their miners lose the rewards.
why-bitcoin-payment-undone =
    .rule = A confirmation counts only while its block is in the chain with the most work.
why-bitcoin-retargets =
    .rule = The difficulty is scaled by how fast the last period's blocks were found, to bring the time per block back to its target.
why-bitcoin-abandons =
    .rule = Private blocks count for nothing unless they become part of the chain with the most work.
why-bitcoin-disk-full =
    .rule = Like Bitcoin Core, a node stops instead of following a chain that it cannot store.

## Trade-offs

tradeoff-bitcoin-confirmations =
    .higher = Customers wait longer for their goods, and the payment is still not final.
    .lower = A shorter reorganization is enough to undo a payment.
tradeoff-bitcoin-honest-peers =
    .higher = The shop needs connections that an attacker cannot take over.
tradeoff-bitcoin-retarget-blocks =
    .lower = The difficulty is estimated from fewer blocks, so it fluctuates more.
    .higher = The difficulty follows the hash rate more slowly.
tradeoff-bitcoin-retargeting =
    .on = The difficulty falls with the hash rate, so an attack gets cheaper too.
