//! The picture: the nodes, colored by the branch that they follow, above the block tree or the difficulty over time.

mod blocks;
mod map;
mod periods;
mod remarks;
mod tree;

use netsplit_sim::NodeId;
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::scene::{Board, BoardKind, Counter, Scene, SceneContext, Tone, count, decimal};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::block::{Block, START_HEIGHT};
use crate::difficulty::{next_difficulty, relative};
use crate::metrics::{best_tip, minutes_per_block, shop_and_alice, stale_blocks};
use crate::node::FullNode;
use crate::params::{Attack, Config};
use crate::transaction::Payee;
use crate::wallet::Payment;
use tree::Tree;

/// The state of the network, as every part of the picture needs it.
struct World<'a> {
    nodes: &'a [FullNode],
    context: &'a SceneContext<'a>,
    config: &'a Config,
    shop: &'a FullNode,
    alice: &'a FullNode,
    best: &'a Block,
}

impl<'a> World<'a> {
    fn running(&self) -> impl Iterator<Item = &'a FullNode> {
        self.nodes.iter().filter(|node| self.context.is_up(node.id.0))
    }

    fn name(&self, node: NodeId) -> &'a str {
        self.context.name(node.0)
    }

    /// Returns the hash rate of those of the nodes that are mining, as a fraction of the initial total.
    fn active_share(&self, nodes: impl Iterator<Item = &'a FullNode>) -> f64 {
        let is_mining = |node: &&FullNode| node.saved.stopped_at.is_none() && self.context.is_up(node.id.0);
        nodes.filter(is_mining).map(FullNode::share).sum()
    }

    /// Returns the distinct tips that running nodes follow, starting with the best one.
    fn tips(&self) -> Vec<&'a Block> {
        let mut tips = vec![self.best];
        for tip in self.running().map(FullNode::tip) {
            if !tips.contains(&tip) {
                tips.push(tip);
            }
        }
        tips
    }

    /// Returns whether the network was partitioned at any time from `from` to `to`.
    fn was_partitioned(&self, from: Nanos, to: Nanos) -> bool {
        self.context.core.entries.iter().any(|entry| match entry {
            Entry::Fault(fault) if matches!(fault.kind, FaultKind::Partition(_)) => {
                fault.at <= to && fault.duration.is_none_or(|duration| fault.at + duration > from)
            }
            _ => false,
        })
    }

    /// Returns whether the shop's only peer is Alice.
    fn is_shop_isolated(&self) -> bool {
        self.config.attack == Attack::Eclipse && self.config.honest_peers == 0
    }

    /// Returns by how many blocks Alice's private chain is ahead of the public one.
    fn lead(&self) -> Option<i64> {
        Some(self.alice.saved.private_tip.as_ref()?.height as i64 - self.best.height as i64)
    }
}

/// Formats a fraction as a number of percent, without the sign.
fn percent(fraction: f64) -> String {
    decimal(fraction * 100.0, u32::from(fraction > 0.0 && fraction < 0.0095))
}

fn percent_text(fraction: f64) -> String {
    text!("scene-bitcoin-percent", percent = percent(fraction))
}

pub(crate) fn build(nodes: &[FullNode], context: &SceneContext<'_>) -> Scene {
    let (shop, alice) = shop_and_alice(nodes);
    let world = World { nodes, context, config: &shop.config, shop, alice, best: best_tip(nodes) };
    let tree = Tree::new(&world);
    let mut scene = Scene::default();
    map::add(&mut scene, &world, &tree);
    if context.wants(BoardKind::Clocks) {
        scene.board = Some(Board::Clocks(periods::board(&world)));
        scene.legend = periods::legend();
        scene.counters = difficulty_counters(&world);
        return scene;
    }
    let chain = blocks::board(&world, &tree);
    scene.legend = blocks::legend(&chain);
    scene.board = Some(Board::Chain(chain));
    scene.counters = match world.config.attack {
        attack if attack.targets_shop() || shop.payment() != Payment::None => payment_counters(&world),
        Attack::SelfishMining | Attack::Honest => revenue_counters(&world),
        _ => chain_counters(&world),
    };
    scene
}

fn pace_counter(world: &World<'_>) -> Counter {
    let minutes = minutes_per_block(world.best).map_or("–".to_owned(), |minutes| decimal(minutes, 1));
    Counter::new(text!("scene-bitcoin-pace"), minutes)
}

fn chain_counters(world: &World<'_>) -> Vec<Counter> {
    let agreeing = world.running().filter(|node| node.tip() == world.best).count();
    // As on the board, a block is not stale while some node still follows it.
    let tips = world.tips();
    let own_blocks = |(index, tip): (usize, &&Block)| {
        tip.height
            - tips[..index].iter().map(|other| other.fork_point(tip).height).max().unwrap_or(START_HEIGHT)
    };
    let stale = stale_blocks(world.nodes, world.best, tips.iter().enumerate().map(own_blocks).sum());
    vec![
        Counter::part(text!("scene-bitcoin-agreeing"), agreeing as u64, world.running().count() as u64),
        Counter::count(text!("scene-bitcoin-stale-blocks"), stale),
        pace_counter(world),
    ]
}

fn difficulty_counters(world: &World<'_>) -> Vec<Counter> {
    let difficulty = relative(next_difficulty(world.best, world.config));
    vec![
        pace_counter(world),
        Counter::new(text!("scene-bitcoin-hash-rate"), percent_text(world.active_share(world.nodes.iter()))),
        Counter::new(text!("scene-bitcoin-difficulty"), percent_text(difficulty)),
    ]
}

fn revenue_counters(world: &World<'_>) -> Vec<Counter> {
    let (blocks, of_alice) = (world.best.height - START_HEIGHT, world.best.blocks_by_alice);
    let revenue = of_alice as f64 / blocks.max(1) as f64;
    let tone = if revenue > world.alice.share() { Tone::Warning } else { Tone::Normal };
    let honest_miners = &world.nodes[..world.shop.id.index()];
    vec![
        Counter::new(text!("scene-bitcoin-revenue"), percent_text(revenue)).tone(tone),
        Counter::new(text!("scene-bitcoin-attacker-share"), percent_text(world.alice.share())),
        Counter::problem(
            text!("scene-bitcoin-honest-lost"),
            stale_blocks(honest_miners, world.best, blocks - of_alice),
            Tone::Bad,
        ),
    ]
}

fn payment_counters(world: &World<'_>) -> Vec<Counter> {
    let (shop, needed) = (world.shop, world.config.confirmations);
    let (label, current) = (text!("scene-bitcoin-confirmations"), shop.tip().confirmations(Payee::Shop));
    let confirmations = match &shop.saved.wallet.paid_tip {
        Some(paid_tip) if current == 0 => {
            Counter::new(label, format!("{} → 0", count(paid_tip.confirmations(Payee::Shop)))).tone(Tone::Bad)
        }
        _ if current > needed => Counter::count(label, current).tone(Tone::Good),
        _ => Counter::part(label, current, needed),
    };
    let (loss, tone) =
        if shop.is_defrauded() { (decimal(0.5, 1), Tone::Bad) } else { (count(0), Tone::Good) };
    let loss = Counter::new(text!("scene-bitcoin-loss"), loss).unit("BTC").tone(tone);
    let lead = if world.config.attack == Attack::DoubleSpend { world.lead() } else { None };
    let lead = lead.map(|lead| Counter::new(text!("scene-bitcoin-lead"), lead.to_string().replace('-', "−")));
    [confirmations, loss].into_iter().chain(lead).collect()
}
