//! A full node's state, and the dispatch of its events. Miners, the shop and Alice all run one.

use std::collections::VecDeque;
use std::rc::Rc;

use netsplit_sim::declare::ActionKind;
use netsplit_sim::node::{Action, NodeStatus, Storage, TimerId};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, StoredData, Text};
use netsplit_sim::{Ctx, Node, NodeId, digest};

use crate::block::Block;
use crate::chain::Reorganization;
use crate::invariants::Invariants;
use crate::message::{Message, Request};
use crate::params::{Config, MINUTE};
use crate::peers::Peer;
use crate::sync::Download;
use crate::topology::Topology;
use crate::transaction::Transaction;
use crate::wallet::Wallet;

/// The time after which a supervisor restarts a node that has shut down because its disk is full.
pub(crate) const RESTART_DELAY: Nanos = MINUTE;

/// The action in which Alice hands her payment to the shop.
pub(crate) const PAY: &str = "pay";
const SPEND_AGAIN: &str = "spend_again";
/// The action that turns off an honest miner's hardware. Its node keeps relaying.
pub(crate) const STOP_MINING: &str = "stop_mining";
/// The action that turns the hardware on again.
pub(crate) const START_MINING: &str = "start_mining";

pub(crate) const ACTIONS: &[ActionKind] = &[
    ActionKind::on_system(PAY),
    ActionKind::on_system(SPEND_AGAIN),
    ActionKind::on_roles(STOP_MINING, &["miner"]),
    ActionKind::on_roles(START_MINING, &["miner"]),
];

pub(crate) type Context<'a> = Ctx<'a, FullNode>;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    FoundBlock,
    /// The oldest block in `FullNode::verifying` has been verified.
    Verified,
    NewTransaction,
    Redial,
    DownloadTimeout,
}

/// The state that a node keeps on its disk.
#[derive(Clone, Debug, Hash)]
pub(crate) struct Saved {
    /// The last block of the chain that the node follows.
    pub tip: Block,
    pub last_mined: Option<Block>,
    /// The time at which its operator stopped mining.
    pub stopped_at: Option<Nanos>,
    /// The end of the chain that Alice mines on during an attack.
    pub private_tip: Option<Block>,
    pub wallet: Wallet,
    pub deepest_reorganization: u64,
}

/// A disk, which is empty until the first write. Each write replaces its contents.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk(Option<Saved>);

impl Storage for Disk {
    type Write = Saved;

    fn apply(&mut self, saved: Saved) {
        self.0 = Some(saved);
    }
}

#[derive(Clone, Debug)]
pub(crate) struct FullNode {
    pub id: NodeId,
    pub config: Rc<Config>,
    pub topology: Rc<Topology>,
    pub incarnation: u32,
    pub saved: Saved,
    /// The best block that the node has told its peers about, which may not be verified yet.
    pub announced: Block,
    /// The ends of the branches that it has received, most recent first.
    pub branches: Vec<Block>,
    pub verifying: VecDeque<Block>,
    pub last_verified: Block,
    pub last_reorganization: Option<Reorganization>,
    /// The last of the blocks that Alice has most recently published after holding them back, and their number.
    pub last_reveal: Option<(Block, u64)>,
    /// Unconfirmed transactions, oldest first. All of them are valid in the next block.
    pub mempool: Vec<Transaction>,
    /// The transactions that it has requested since its tip last changed.
    pub requested: Vec<Transaction>,
    pub peers: Vec<Peer>,
    pub is_redial_due: bool,
    pub download: Option<Download>,
    /// The difficulty at which it is mining, and the timer for its next block.
    pub mining: Option<(u64, TimerId)>,
    /// The number of random draws so far.
    pub draws: u64,
}

impl FullNode {
    pub(crate) fn new(id: NodeId, config: Rc<Config>, topology: Rc<Topology>) -> Self {
        let start = Block::start();
        let saved = Saved {
            tip: start.clone(),
            last_mined: None,
            stopped_at: None,
            private_tip: None,
            wallet: Wallet::default(),
            deepest_reorganization: 0,
        };
        Self {
            id,
            peers: topology.peers[id.index()].keys().copied().map(Peer::new).collect(),
            config,
            topology,
            incarnation: 0,
            saved,
            announced: start.clone(),
            branches: Vec::new(),
            verifying: VecDeque::new(),
            last_verified: start,
            last_reorganization: None,
            last_reveal: None,
            mempool: Vec::new(),
            requested: Vec::new(),
            is_redial_due: false,
            download: None,
            mining: None,
            draws: 0,
        }
    }

    pub(crate) fn tip(&self) -> &Block {
        &self.saved.tip
    }

    pub(crate) fn is_shop(&self) -> bool {
        self.id == self.topology.shop
    }

    pub(crate) fn is_alice(&self) -> bool {
        self.id == self.topology.alice
    }

    /// Writes the saved state to the page cache. Like Bitcoin Core, the node shuts down if its disk is full.
    pub(crate) fn save(&self, ctx: &mut Context<'_>) {
        if ctx.write(self.saved.clone()).is_err() {
            ctx.note(|| Text::new("bitcoin-disk-full"));
            ctx.exit(RESTART_DELAY);
        }
    }
}

impl Node for FullNode {
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Watch = Invariants;

    fn start(&mut self, disk: &Disk, ctx: &mut Context<'_>) {
        self.recall(disk);
        self.incarnation = ctx.incarnation();
        self.reload_wallet();
        if self.incarnation == 0 {
            // The run begins in a network that is already connected.
            self.peers.iter_mut().for_each(|peer| peer.is_connected = true);
            self.begin_attack(ctx);
        } else {
            self.dial(ctx);
        }
        self.update_mining(ctx);
        self.schedule_transaction(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        if let Some(saved) = &disk.0 {
            self.saved = saved.clone();
            self.announced = saved.tip.clone();
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::CompactBlock(block) => self.on_compact_block(from, block, ctx),
            Message::GetHeaders(locator) => self.on_get_headers(from, &locator, ctx),
            Message::Headers(headers) => self.on_headers(from, &headers, ctx),
            Message::GetData(Request::Blocks(blocks)) => {
                blocks.into_iter().for_each(|block| ctx.send(from, Message::Block(block)));
            }
            Message::GetData(Request::Transaction(transaction)) => {
                self.on_transaction_request(from, transaction, ctx)
            }
            Message::Block(block) => self.on_block(from, &block, ctx),
            Message::Inventory(transaction) => self.on_inventory(from, transaction, ctx),
            Message::Transaction(transaction) => self.on_transaction(from, transaction, ctx),
            Message::Version { is_reply } => self.on_version(from, is_reply, ctx),
            Message::VersionAck => self.on_connected(from, ctx),
            Message::Goods => self.on_goods(ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::FoundBlock => self.on_found_block(ctx),
            Timer::Verified => self.on_verified(ctx),
            Timer::NewTransaction => self.create_transaction(ctx),
            Timer::Redial => {
                self.is_redial_due = false;
                self.dial(ctx);
            }
            Timer::DownloadTimeout => self.on_download_timeout(ctx),
        }
    }

    /// Only the shop syncs, when it records a sale.
    fn synced(&mut self, _: u64, ctx: &mut Context<'_>) {
        self.ship_goods(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        self.disconnect(peer, ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Context<'_>) -> bool {
        match action.id.as_str() {
            PAY => self.is_shop() && self.receive_payment(ctx),
            SPEND_AGAIN => self.is_alice() && self.spend_again(ctx),
            STOP_MINING => self.switch_mining(false, ctx),
            START_MINING => self.switch_mining(true, ctx),
            _ => false,
        }
    }

    fn digest(&self) -> u64 {
        digest::hashed(&(&self.saved, &self.announced, &self.branches, &self.mempool, self.draws))
    }

    fn heap_bytes(&self) -> usize {
        let transactions = self.mempool.len() + self.requested.len();
        256 + size_of::<Peer>() * self.peers.len() + size_of::<Transaction>() * transactions
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        crate::view::node(self, status, detail)
    }

    fn overview(nodes: &[Self], up: &[bool]) -> ClusterView {
        ClusterView { values: crate::metrics::values(nodes, up), ..ClusterView::default() }
    }

    fn scene(nodes: &[Self], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, context)
    }

    /// The running nodes have converged if they all follow the same chain.
    fn data(nodes: &[Self], up: &[bool]) -> StoredData {
        let running = nodes.iter().filter(|node| up[node.id.index()]);
        StoredData { versions: None, replicas: running.map(|node| vec![(0, node.tip().id)]).collect() }
    }
}
