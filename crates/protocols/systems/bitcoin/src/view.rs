//! A node in the inspector.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::view::{Body, Cell, Detail, Item, NodeView, PeerState, localized};

use crate::block::START_HEIGHT;
use crate::difficulty::{next_difficulty, relative};
use crate::node::FullNode;
use crate::transaction::Payee;

const LISTED_BLOCKS: u64 = 8;
const LISTED_PEERS: usize = 24;
/// The number of colors by which the inspector tells miners apart.
const MINER_HUES: u32 = 6;

fn percent(fraction: f64) -> String {
    localized("phrase-bitcoin-percent", &[("percent", &((fraction * 100.0).round() as u64))])
}

pub(crate) fn node(node: &FullNode, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match (node.is_shop(), node.is_alice()) {
        (true, _) => "role-bitcoin-shop",
        (_, true) if node.config.attack.withholds_blocks() => "role-bitcoin-attacker",
        (_, true) => "role-bitcoin-customer",
        _ => "role-bitcoin-miner",
    };
    let mut view = NodeView::new(Body::Ring, role);
    if detail == Detail::Dot {
        return view;
    }
    let tip = node.tip();
    view.caption = localized("phrase-bitcoin-block", &[("height", &tip.height)]);
    view.items.push(Item::fact("bitcoin-height", tip.height.to_string()));
    if node.is_shop() {
        view.items.push(Item::fact("bitcoin-confirmations", tip.confirmations(Payee::Shop).to_string()));
    } else {
        view.items.push(Item::fact("bitcoin-share", percent(node.share())));
    }
    if let Some(private_tip) = &node.saved.private_tip {
        view.items.push(Item::fact("bitcoin-private-height", private_tip.height.to_string()));
    }
    if detail == Detail::Full {
        view.items.extend(chain_details(node));
        if status.up {
            view.items.push(Item::fact("bitcoin-mempool", node.mempool.len().to_string()));
            view.items.push(peers(node));
        }
    }
    view
}

fn chain_details(node: &FullNode) -> [Item; 4] {
    let tip = node.tip();
    let rewards = || node.mined_blocks().filter(|block| tip.contains(block));
    let mature = rewards().filter(|block| block.height + node.config.coinbase_maturity <= tip.height).count();
    let blocks = tip.following(tip.height.saturating_sub(LISTED_BLOCKS).max(START_HEIGHT), LISTED_BLOCKS);
    let cells = blocks.iter().map(|block| Cell {
        label: block.height.to_string(),
        hue: block.miner.map_or(0, |miner| miner.0 % MINER_HUES + 1),
        solid: tip.height - block.height + 1 >= node.config.confirmations,
    });
    [
        Item::fact("bitcoin-difficulty", percent(relative(next_difficulty(tip, &node.config)))),
        Item::fact("bitcoin-mature-rewards", mature.to_string()),
        Item::fact("bitcoin-immature-rewards", (rewards().count() - mature).to_string()),
        Item::Cells { label: "bitcoin-latest-blocks", cells: cells.collect() },
    ]
}

fn peers(node: &FullNode) -> Item {
    let rows = node.peers.iter().take(LISTED_PEERS).map(|peer| {
        let state =
            if peer.is_connected { "phrase-bitcoin-connected" } else { "phrase-bitcoin-disconnected" };
        PeerState { node: peer.id.0, state: localized(state, &[]), hue: u32::from(peer.is_connected) }
    });
    Item::Matrix { label: "bitcoin-peers", peers: rows.collect() }
}
