//! The facts that hold for a whole run: each node's share of the hash rate, and its peers.

use netsplit_parts::record::Setup;
use netsplit_sim::small::Set;
use netsplit_sim::{NodeId, draw};

use crate::params::{Attack, Config, HashSplit};

/// The miners come first, and then the shop and Alice.
#[derive(Debug)]
pub(crate) struct Topology {
    pub shop: NodeId,
    pub alice: NodeId,
    /// Each node's fraction of the total hash rate.
    pub shares: Vec<f64>,
    /// Each node's peers. A connection appears at both of its ends.
    pub peers: Vec<Set<NodeId>>,
}

/// Returns the honest miners' relative hash rates.
pub(crate) fn miner_weights(setup: &Setup, config: &Config) -> Vec<f64> {
    let weight = |number: u32| {
        let settings = setup.settings_of(&format!("{}{number}", crate::ROLES[0].prefix));
        let divisor = if config.hash_split == HashSplit::Pools { f64::from(number) } else { 1.0 };
        Config::of(settings).hash_rate / divisor
    };
    (1..=setup.nodes).map(weight).collect()
}

impl Topology {
    pub(crate) fn new(setup: &Setup, config: &Config) -> Self {
        let attacker_share = if config.attack == Attack::None { 0.0 } else { config.attacker_share };
        let weights = miner_weights(setup, config);
        let total = weights.iter().sum::<f64>().max(f64::MIN_POSITIVE);
        let honest_shares = weights.iter().map(|weight| weight / total * (1.0 - attacker_share));
        let shares: Vec<f64> = honest_shares.chain([0.0, attacker_share]).collect();
        let mut topology = Self {
            shop: NodeId(setup.nodes),
            alice: NodeId(setup.nodes + 1),
            peers: vec![Set::new(); shares.len()],
            shares,
        };
        topology.connect_miners(setup, config.peers);
        topology.connect_shop_and_alice(setup.nodes, config);
        topology
    }

    fn connect(&mut self, node: NodeId, peers: impl IntoIterator<Item = u32>) {
        for peer in peers.into_iter().map(NodeId) {
            self.peers[node.index()].add(peer);
            self.peers[peer.index()].add(node);
        }
    }

    /// Each miner connects to the next, which keeps the graph in one piece, and picks its other peers at random.
    fn connect_miners(&mut self, setup: &Setup, outbound: u32) {
        let count = setup.nodes;
        for miner in 0..count {
            let key = draw::join(draw::mix(setup.seed), u64::from(miner));
            let mut others: Vec<u32> = (1..count).map(|offset| (miner + offset) % count).collect();
            let chosen = others.len().min(outbound as usize);
            for index in 1..chosen {
                let offset = draw::below(draw::keyed(key, index as u64), (others.len() - index) as u32);
                others.swap(index, index + offset as usize);
            }
            self.connect(NodeId(miner), others[..chosen].iter().copied());
        }
    }

    fn connect_shop_and_alice(&mut self, miners: u32, config: &Config) {
        let last_miners = |count: u32| miners.saturating_sub(count)..miners;
        let (of_alice, of_shop) = match config.attack {
            Attack::Eclipse => (last_miners(config.peers), last_miners(config.honest_peers)),
            // Nodes do not pass on a block that only ties, so a selfish miner has to reach everyone herself.
            Attack::SelfishMining => (0..miners, last_miners(config.peers)),
            _ => (0..config.peers.min(miners), last_miners(config.peers)),
        };
        self.connect(self.alice, of_alice);
        self.connect(self.shop, of_shop);
        if config.attack.targets_shop() {
            self.connect(self.shop, [self.alice.0]);
        }
    }
}
