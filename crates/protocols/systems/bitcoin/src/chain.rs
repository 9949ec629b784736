//! Verifies and relays blocks, and chooses the chain to follow.
//!
//! The choice follows `CBlockIndexWorkComparator` in Bitcoin Core, and the early relay `NewPoWValidBlock`.

use std::cmp::Ordering;

use netsplit_sim::NodeId;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use crate::block::Block;
use crate::message::Message;
use crate::node::{Context, FullNode, Timer};
use crate::params::{Attack, PlantedBug, Relay};

const TIE: Purpose = Purpose::named("bitcoin.tie");
/// A node forgets older branches, and downloads them again if they grow.
const MAX_BRANCHES: usize = 8;

/// A node's switch to another branch.
#[derive(Clone, Debug)]
pub(crate) struct Reorganization {
    pub old_tip: Block,
    pub time: Nanos,
}

impl FullNode {
    fn known_tips(&self) -> impl Iterator<Item = &Block> {
        [&self.announced, self.tip()].into_iter().chain(&self.branches)
    }

    /// Returns whether the node has received a block, or has mined and published it.
    pub(crate) fn has(&self, block: &Block) -> bool {
        self.known_tips().any(|tip| tip.contains(block))
    }

    /// Returns the height up to which the node has the chain that ends in `block`.
    pub(crate) fn received_height(&self, block: &Block) -> u64 {
        self.known_tips().map(|tip| tip.fork_point(block).height).max().unwrap_or_default()
    }

    pub(crate) fn compare(&self, a: &Block, b: &Block) -> Ordering {
        if self.config.broken == PlantedBug::LongestChain {
            a.height.cmp(&b.height)
        } else {
            a.work.cmp(&b.work)
        }
    }

    fn remember(&mut self, block: &Block) {
        self.branches.retain(|tip| tip != block.previous());
        self.branches.insert(0, block.clone());
        self.branches.truncate(MAX_BRANCHES);
    }

    /// Takes in a block from a peer. The node must have its parent.
    pub(crate) fn accept_block(&mut self, from: NodeId, block: &Block, ctx: &mut Context<'_>) {
        if self.has(block) {
            return;
        }
        self.remember(block);
        if self.config.relay == Relay::Compact && self.compare(block, &self.announced).is_gt() {
            self.announce(block, Some(from), ctx);
        }
        self.verifying.push_back(block.clone());
        if self.config.propagation_delay == 0 {
            self.on_verified(ctx);
        } else {
            ctx.set_timer(self.config.propagation_delay, Timer::Verified);
        }
    }

    pub(crate) fn on_verified(&mut self, ctx: &mut Context<'_>) {
        let Some(block) = self.verifying.pop_front() else { return };
        self.last_verified = block.clone();
        if self.compare(&block, &self.announced).is_gt() {
            self.announce(&block, None, ctx);
        }
        match self.compare(&block, self.tip()) {
            Ordering::Greater => self.follow(block, ctx),
            Ordering::Equal if self.wins_tie(&block, ctx) => self.follow(block, ctx),
            Ordering::Equal if self.compare(&self.announced, &block).is_eq() && self.download.is_none() => {
                ctx.note(|| Text::new("bitcoin-keeps-first").with("height", block.height));
            }
            _ => {}
        }
    }

    /// Returns whether a block that has arrived second is a selfish miner's, and so may have won the race after all.
    pub(crate) fn may_have_won_race(&self, block: &Block) -> bool {
        self.config.attack == Attack::SelfishMining && block.miner == Some(self.topology.alice)
    }

    fn wins_tie(&self, block: &Block, ctx: &Context<'_>) -> bool {
        self.config.broken == PlantedBug::LastSeen
            || (self.may_have_won_race(block) && draw::chance(ctx.draw(TIE, block.id), self.config.gamma))
    }

    /// Makes a block public that this node has mined.
    pub(crate) fn publish(&mut self, block: &Block, ctx: &mut Context<'_>) {
        self.remember(block);
        self.announce(block, None, ctx);
        if self.compare(block, self.tip()).is_gt() {
            self.follow(block.clone(), ctx);
        }
    }

    /// Sends a block or its header to the peers that are not known to have it.
    fn announce(&mut self, block: &Block, source: Option<NodeId>, ctx: &mut Context<'_>) {
        if self.compare(block, &self.announced).is_gt() {
            self.announced = block.clone();
        }
        let receivers = self.relay_peers().filter(|peer| Some(peer.id) != source && !peer.has(block));
        ctx.send_all(receivers.map(|peer| peer.id), &self.announcement(block));
    }

    pub(crate) fn announcement(&self, block: &Block) -> Message {
        match self.config.relay {
            Relay::Compact => Message::CompactBlock(block.clone()),
            Relay::Headers => Message::Headers(vec![block.clone()]),
        }
    }

    /// Switches to the chain that ends in `tip`.
    fn follow(&mut self, tip: Block, ctx: &mut Context<'_>) {
        let old_tip = std::mem::replace(&mut self.saved.tip, tip);
        let fork_height = old_tip.fork_point(self.tip()).height;
        let depth = old_tip.height - fork_height;
        let returned = self.update_mempool(&old_tip, fork_height);
        if depth > 0 {
            ctx.notable(|| {
                Text::new("bitcoin-reorganizes")
                    .with("count", depth)
                    .with("height", self.tip().height)
                    .with("returned", returned)
            });
            self.saved.deepest_reorganization = self.saved.deepest_reorganization.max(depth);
            self.last_reorganization = Some(Reorganization { old_tip: old_tip.clone(), time: ctx.clock() });
        }
        self.save(ctx);
        self.check_payment(&old_tip, ctx);
        self.pursue_attack(ctx);
        self.update_mining(ctx);
    }
}
