//! The settings of the miners, the network, the consensus rules and the attacker.

use netsplit_parts::aliases::{Alias, alias};
use netsplit_parts::declare::{count, duration, real, switch};
use netsplit_parts::record::Setup;
use netsplit_parts::{choices, parameters};
use netsplit_sim::declare::Value;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use crate::topology::miner_weights;

pub(crate) const MINUTE: Nanos = 60 * SECOND;
const HOUR: Nanos = 60 * MINUTE;
const DEFAULT_ATTACKER_SHARE: f64 = 0.3;

parameters! {
    /// Only `hash_rate` can differ between nodes.
    pub(crate) struct Config {
        hash_rate: f64 = real(1.0, 0.0, 1e9),
        hash_split: HashSplit = HashSplit::OPTION,
        confirmations: u64 = count(6, 0, 1000),
        transactions: f64 = real(0.0, 0.0, 100.0),
        propagation_delay: Nanos = duration(0, 0, HOUR).in_group("relay"),
        peers: u32 = count(8, 1, 1000).in_group("relay"),
        relay: Relay = Relay::OPTION.in_group("relay"),
        attack: Attack = Attack::OPTION.in_group("attack"),
        attacker_share: f64 = real(DEFAULT_ATTACKER_SHARE, 0.0, 0.99).in_group("attack"),
        head_start: u64 = count(1, 0, 100).in_group("attack"),
        /// The number of blocks by which Alice must fall behind to abandon her chain, or 0 for never.
give_up: u64 = count(0, 0, 10_000).in_group("attack"),
        /// The chance that a node prefers a selfish miner's block in a tie.
gamma: f64 = real(0.0, 0.0, 1.0).in_group("attack"),
        honest_peers: u32 = count(0, 0, 8).in_group("attack"),
        block_interval: Nanos = duration(10 * MINUTE, 100 * MILLISECOND, 24 * HOUR).in_group("consensus"),
        retargeting: bool = switch(true).in_group("consensus"),
        retarget_blocks: u64 = count(2016, 4, 100_000).in_group("consensus"),
        coinbase_maturity: u64 = count(100, 1, 10_000).in_group("consensus"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// How the honest hash rate is divided before each miner's `hash_rate` scales its part.
    pub(crate) enum HashSplit {
        Even = "even",
        /// Miner number n gets 1/n of the first miner's part.
        Pools = "pools",
    }
}

choices! {
    /// How a node passes a block on.
    pub(crate) enum Relay {
        /// It pushes the block to its peers before it has verified it (BIP 152, high-bandwidth mode).
        Compact = "compact",
        /// It verifies the block and announces the header, and each peer then requests the block (BIP 130).
        Headers = "headers",
    }
}

choices! {
    /// Alice's strategy.
    pub(crate) enum Attack {
        /// She does not mine.
        None = "none",
        /// She pays the shop, and mines a private chain that spends the same coin.
        DoubleSpend = "double_spend",
        /// She withholds her blocks to make other miners waste work.
        SelfishMining = "selfish_mining",
        /// She controls what the shop sees, and confirms her payment on a chain of her own.
        Eclipse = "eclipse",
        /// She mines like everyone else.
        Honest = "honest",
    }
}

impl Attack {
    /// Whether Alice pays the shop at the start of the run in order to cheat it.
    pub(crate) fn targets_shop(self) -> bool {
        matches!(self, Self::DoubleSpend | Self::Eclipse)
    }

    pub(crate) fn withholds_blocks(self) -> bool {
        self.targets_shop() || self == Self::SelfishMining
    }
}

choices! {
    pub(crate) enum PlantedBug {
        None = "none",
        /// Nodes compare chains by their number of blocks instead of their work.
        LongestChain = "longest_chain",
        /// A block replaces an earlier one with equal work.
        LastSeen = "last_seen",
    }
}

pub(crate) const ALIASES: &[Alias] = &[
    alias("nPowTargetSpacing", "block_interval").unit("s"),
    alias("fPowNoRetargeting", "retargeting")
        .values(&[("true", Value::Bool(false)), ("false", Value::Bool(true))]),
    alias("DifficultyAdjustmentInterval", "retarget_blocks"),
    alias("COINBASE_MATURITY", "coinbase_maturity"),
    alias("MAX_OUTBOUND_FULL_RELAY_CONNECTIONS", "peers"),
    alias("minconf", "confirmations"),
    alias("z", "confirmations"),
    alias("q", "attacker_share"),
    alias("alpha", "attacker_share"),
];

pub(crate) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let attack = config.attack;
    let has_own_share = config.attacker_share.total_cmp(&DEFAULT_ATTACKER_SHARE).is_ne();
    let warnings = [
        (miner_weights(setup, &config).iter().all(|weight| *weight <= 0.0), "bitcoin-warning-no-miners"),
        (attack == Attack::None && has_own_share, "bitcoin-warning-no-attack"),
        (attack != Attack::None && config.attacker_share <= 0.0, "bitcoin-warning-no-share"),
        (attack != Attack::SelfishMining && config.gamma > 0.0, "bitcoin-warning-gamma"),
        (attack != Attack::Eclipse && config.honest_peers > 0, "bitcoin-warning-honest-peers"),
        (!attack.targets_shop() && config.give_up > 0, "bitcoin-warning-give-up"),
        (config.propagation_delay >= config.block_interval, "bitcoin-warning-delay"),
    ];
    warnings.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| Text::new(id)).collect()
}
