//! The metrics, which see every block that any node has mined. `docs/bitcoin.md` defines them.

use netsplit_parts::declare::gauge;
use netsplit_parts::measures;
use netsplit_sim::math::pow;
use netsplit_sim::small::Set;
use netsplit_sim::time::Nanos;

use crate::block::{Block, START_HEIGHT};
use crate::difficulty::{next_difficulty, relative};
use crate::node::FullNode;
use crate::params::{Attack, MINUTE};
use crate::transaction::Payee;
use crate::wallet::Payment;

/// The number of blocks over which the time per block is averaged.
const AVERAGED_BLOCKS: u64 = 144;
/// The most block intervals before the end of the run in which a selfish miner's new rounds are left out.
const MAX_SETTLING_INTERVALS: u64 = 432;

measures! {
    /// The state of the whole network.
    pub(crate) struct Metrics {
        chain_tips: gauge(),
        confirmations: gauge(),
        blocks: gauge(),
        stale_blocks: gauge(),
        deepest_reorganization: gauge(),
        mempool: gauge(),
        minutes_per_block: gauge(),
        difficulty: gauge(),
        fork_rate: gauge(),
        revenue_share: gauge(),
        success_rate: gauge(),
        catch_up_chance: gauge(),
    }
}

/// The blocks that have been mined at one height.
#[derive(Clone, Copy, Default)]
struct Height {
    blocks: u64,
    first_time: Nanos,
    is_first_honest: bool,
}

pub(crate) fn shop_and_alice(nodes: &[FullNode]) -> (&FullNode, &FullNode) {
    let topology = &nodes[0].topology;
    (&nodes[topology.shop.index()], &nodes[topology.alice.index()])
}

/// Returns the tip with the most work that a miner follows. Of equal ones, the older counts.
pub(crate) fn best_tip(nodes: &[FullNode]) -> &Block {
    let tips = nodes.iter().filter(|node| !node.is_shop()).map(FullNode::tip);
    tips.fold(
        nodes[0].tip(),
        |best, tip| if (tip.work, best.time) > (best.work, tip.time) { tip } else { best },
    )
}

/// Returns the mean time between the latest blocks of a chain, or `None` if it has no new blocks.
pub(crate) fn minutes_per_block(tip: &Block) -> Option<f64> {
    let first = tip.at(tip.height.saturating_sub(AVERAGED_BLOCKS));
    let minutes = tip.time.saturating_sub(first.time) as f64 / MINUTE as f64;
    (tip != first).then(|| minutes / (tip.height - first.height) as f64)
}

/// Counts the blocks that some miners have mined, and that are neither in the best chain nor still private.
pub(crate) fn stale_blocks(miners: &[FullNode], best: &Block, blocks_in_chain: u64) -> u64 {
    let private_tips = miners.iter().filter_map(|node| node.saved.private_tip.as_ref());
    let private: u64 = private_tips.map(|tip| tip.height - tip.fork_point(best).height).sum();
    let mined: usize = miners.iter().map(|node| node.mined_blocks().count()).sum();
    (mined as u64).saturating_sub(blocks_in_chain + private)
}

/// Tallies all mined blocks. The first entry is the first height of the run.
fn tally_heights(nodes: &[FullNode]) -> Vec<Height> {
    let mut heights: Vec<Height> = Vec::new();
    for node in nodes {
        for block in node.mined_blocks() {
            let index = (block.height - START_HEIGHT - 1) as usize;
            heights.resize(heights.len().max(index + 1), Height::default());
            let height = &mut heights[index];
            if height.blocks == 0 || block.time < height.first_time {
                (height.first_time, height.is_first_honest) = (block.time, !node.is_alice());
            }
            height.blocks += 1;
        }
    }
    heights
}

/// Returns the chain over which Alice's revenue is measured.
///
/// A selfish miner earns most in her longest rounds, and the end of the run is most likely to cut one of those short.
/// So the measurement covers every round that began before a cutoff, to its end. A round ends when an honest miner is
/// the first to reach a height.
fn revenue_chain<'a>(alice: &'a FullNode, best: &'a Block, heights: &[Height]) -> &'a Block {
    if alice.config.attack != Attack::SelfishMining {
        return best;
    }
    let chain = Some(alice.mining_parent()).filter(|private| private.work > best.work).unwrap_or(best);
    let end = heights.last().map_or(0, |height| height.first_time);
    let cutoff = end - (end / 2).min(MAX_SETTLING_INTERVALS * alice.config.block_interval);
    let last = heights.iter().position(|height| height.is_first_honest && height.first_time >= cutoff);
    last.map_or(chain, |index| chain.at(START_HEIGHT + 1 + index as u64))
}

/// Returns the probability that a double spend which is still under way would succeed in an endless run.
fn catch_up_chance(alice: &FullNode) -> Option<f64> {
    if alice.config.attack != Attack::DoubleSpend {
        return None;
    }
    let Some(private_tip) = &alice.saved.private_tip else { return Some(0.0) };
    let odds = (alice.share() / (1.0 - alice.share())).min(1.0);
    let needed = (alice.tip().height + 1).saturating_sub(private_tip.height);
    alice.saved.wallet.is_delivered.then(|| pow(odds, needed as f64))
}

pub(crate) fn values(nodes: &[FullNode], up: &[bool]) -> Vec<(&'static str, f64)> {
    let ((shop, alice), best) = (shop_and_alice(nodes), best_tip(nodes));
    let attack = alice.config.attack;
    let heights = tally_heights(nodes);
    let blocks = best.height - START_HEIGHT;
    let forks = heights.iter().take(blocks as usize).filter(|height| height.blocks > 1).count();
    let rewarded = revenue_chain(alice, best, &heights);
    let rewards = if attack == Attack::None { 0 } else { rewarded.height - START_HEIGHT };
    let attempts = u64::from(attack.targets_shop() || shop.payment() != Payment::None);
    let mut tips: Set<u64> = Set::new();
    for node in nodes.iter().filter(|node| up[node.id.index()]) {
        tips.add(node.tip().id);
    }
    // A rate without samples is NaN, and so is left out.
    let metrics = Metrics {
        chain_tips: tips.len() as f64,
        confirmations: shop.tip().confirmations(Payee::Shop) as f64,
        blocks: blocks as f64,
        stale_blocks: stale_blocks(nodes, best, blocks) as f64,
        deepest_reorganization: nodes.iter().map(|node| node.saved.deepest_reorganization).max().unwrap_or(0)
            as f64,
        mempool: shop.mempool.len() as f64,
        minutes_per_block: minutes_per_block(best).unwrap_or(f64::NAN),
        difficulty: relative(next_difficulty(best, &alice.config)),
        fork_rate: forks as f64 / blocks as f64,
        revenue_share: if rewards > 0 { rewarded.blocks_by_alice as f64 / rewards as f64 } else { f64::NAN },
        success_rate: f64::from(u8::from(shop.is_defrauded())) / attempts as f64,
        catch_up_chance: catch_up_chance(alice).unwrap_or(f64::NAN),
    };
    let samples = [
        ("fork_rate_samples", blocks),
        ("revenue_share_samples", rewards),
        ("success_rate_samples", attempts),
    ];
    let mut values = metrics.values();
    values.extend(samples.into_iter().filter(|(_, count)| *count > 0).map(|(id, count)| (id, count as f64)));
    values
}
