//! Finds blocks in a Poisson process.
//!
//! The wait for a block is memoryless, so a miner keeps its timer when its tip changes, unless the difficulty does too.

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::math::ln;
use netsplit_sim::time::{Nanos, nanos_from_f64};
use netsplit_sim::view::Text;

use crate::block::{Block, Template};
use crate::difficulty::{next_difficulty, relative};
use crate::node::{Context, FullNode, Timer};

const DISCOVERY: Purpose = Purpose::named("bitcoin.discovery");
const BLOCK_ID: Purpose = Purpose::named("bitcoin.block");
/// A limit on waits that is far beyond the end of any run, and keeps times from overflowing.
const MAX_WAIT: Nanos = 1 << 60;

impl FullNode {
    /// Returns the node's fraction of the initial hash rate, whether or not it is mining.
    pub(crate) fn share(&self) -> f64 {
        self.topology.shares[self.id.index()]
    }

    /// Returns the block that the node is trying to extend.
    pub(crate) fn mining_parent(&self) -> &Block {
        self.saved.private_tip.as_ref().unwrap_or(self.tip())
    }

    /// Iterates over the blocks that the node has mined, newest first.
    pub(crate) fn mined_blocks(&self) -> impl Iterator<Item = &Block> {
        std::iter::successors(self.saved.last_mined.as_ref(), |block| block.previous_mined.as_ref())
    }

    pub(crate) fn draw(&mut self, purpose: Purpose, ctx: &Context<'_>) -> u64 {
        self.draws += 1;
        ctx.draw(purpose, self.draws)
    }

    /// Draws an exponentially distributed wait whose mean is this many block intervals.
    pub(crate) fn random_wait(&mut self, purpose: Purpose, intervals: f64, ctx: &Context<'_>) -> Nanos {
        let mean = intervals * self.config.block_interval as f64;
        nanos_from_f64(-mean * ln(draw::unit(self.draw(purpose, ctx)))).min(MAX_WAIT)
    }

    /// Starts, stops or restarts the timer for the next block, as the current difficulty requires.
    pub(crate) fn update_mining(&mut self, ctx: &mut Context<'_>) {
        let is_mining = self.share() > 0.0 && self.saved.stopped_at.is_none();
        let difficulty = is_mining.then(|| next_difficulty(self.mining_parent(), &self.config));
        if difficulty == self.mining.map(|(current, _)| current) {
            return;
        }
        if let Some((_, timer)) = self.mining.take() {
            ctx.cancel(timer);
        }
        if let Some(difficulty) = difficulty {
            let wait = self.random_wait(DISCOVERY, relative(difficulty) / self.share(), ctx);
            self.mining = Some((difficulty, ctx.set_timer(wait, Timer::FoundBlock)));
        }
    }

    /// Turns the mining hardware on or off, and returns whether that changed anything.
    pub(crate) fn switch_mining(&mut self, is_on: bool, ctx: &mut Context<'_>) -> bool {
        if self.is_alice() || self.share() <= 0.0 || is_on == self.saved.stopped_at.is_none() {
            return false;
        }
        self.saved.stopped_at = (!is_on).then(|| ctx.clock());
        self.save(ctx);
        self.update_mining(ctx);
        true
    }

    /// Builds the next block from the mempool, and records it as this node's latest find.
    pub(crate) fn mine(&mut self, id: u64, time: Nanos) -> Block {
        let parent = self.mining_parent();
        let secret = self.secret_transaction();
        let waiting = self
            .mempool
            .iter()
            .copied()
            .filter(|waiting| secret.is_none_or(|secret| secret.coin != waiting.coin));
        let candidates = secret.into_iter().chain(waiting);
        let block = parent.child(Template {
            id,
            miner: self.id,
            time,
            difficulty: next_difficulty(parent, &self.config),
            transactions: candidates
                .filter(|candidate| candidate.coin.is_spendable(parent, &self.config))
                .collect(),
            previous_mined: self.saved.last_mined.clone(),
            is_by_alice: self.is_alice(),
        });
        self.saved.last_mined = Some(block.clone());
        block
    }

    pub(crate) fn on_found_block(&mut self, ctx: &mut Context<'_>) {
        self.mining = None;
        let id = self.draw(BLOCK_ID, ctx);
        let block = self.mine(id, ctx.clock());
        ctx.notable(|| {
            Text::new("bitcoin-found")
                .with("height", block.height)
                .with("count", block.transactions.len() as u64)
        });
        if block.difficulty != block.previous().difficulty {
            let percent = (relative(block.difficulty) * 100.0).round() as u64;
            ctx.notable(|| Text::new("bitcoin-retargets").with("percent", percent));
        }
        if !self.withhold(&block, ctx) {
            self.publish(&block, ctx);
        }
        self.update_mining(ctx);
    }
}
