//! Bitcoin's guarantees, and the checks that decide them after every event.

use std::collections::VecDeque;

use netsplit_parts::record::Invariant;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::small::Set;
use netsplit_sim::view::Text;
use netsplit_sim::watch::{Violation, Watch};

use crate::block::{Block, START_HEIGHT};
use crate::node::FullNode;
use crate::transaction::{Coin, Payee};
use crate::wallet::Payment;

const MOST_WORK: &str = "most_work";
const FIRST_SEEN: &str = "first_seen";
const SPENT_ONCE: &str = "spent_once";
/// The guarantee that no accepted payment is undone, which Bitcoin does not make.
pub(crate) const PAYMENT_FINAL: &str = "payment_final";

pub(crate) const INVARIANTS: &[Invariant] = &[
    Invariant::equivalent_to(MOST_WORK, MOST_WORK),
    Invariant::equivalent_to(FIRST_SEEN, FIRST_SEEN),
    Invariant::equivalent_to(SPENT_ONCE, SPENT_ONCE),
    Invariant::equivalent_to(PAYMENT_FINAL, PAYMENT_FINAL),
];

pub(crate) fn promises(_: &Settings) -> Vec<Promise> {
    let promise = |id| Promise::new(id, Aspect::Consistency, &[]);
    vec![
        Promise { aspect: Aspect::Durability, promised: false, ..promise(PAYMENT_FINAL) },
        promise(SPENT_ONCE),
        promise(MOST_WORK),
        promise(FIRST_SEEN),
        Promise { assuming: &[Condition::AllReachable], ..promise("eventual") },
    ]
}

/// A node's state after its previous event.
#[derive(Clone, Debug)]
struct Previous {
    incarnation: u32,
    tip: Block,
    last_mined: Option<Block>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Invariants {
    previous: Vec<Option<Previous>>,
    reported: Set<&'static str>,
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

fn check_work(node: &FullNode, old_tip: &Block) -> Option<Text> {
    let tip = node.tip();
    // A branch is judged once it has been downloaded in full, because its next block might still win.
    let rival = node.download.is_none().then_some(&node.last_verified);
    let heavier = [old_tip].into_iter().chain(rival).find(|block| block.work > tip.work)?;
    Some(
        Text::new("breach-bitcoin-work")
            .with("node", node.id)
            .with("height", tip.height)
            .with("other", heavier.height),
    )
}

fn check_tie(node: &FullNode, old_tip: &Block) -> Option<Text> {
    let tip = node.tip();
    let is_replaced = tip != old_tip && tip.work == old_tip.work && !node.may_have_won_race(tip);
    is_replaced.then(|| Text::new("breach-bitcoin-tie").with("node", node.id).with("height", tip.height))
}

/// Checks a new block's transactions against its chain, without the shortcuts that miners use.
fn check_spends(node: &FullNode, block: &Block) -> Option<Text> {
    let is_valid = |coin: Coin| {
        let (created_at, is_mature) = match coin {
            Coin::Alice => (START_HEIGHT, true),
            Coin::User { height, .. } => (height, true),
            Coin::Reward { block: id, height } => {
                (height, block.at(height).id == id && block.height >= height + node.config.coinbase_maturity)
            }
        };
        let spends =
            block.above(created_at).flat_map(|block| &block.transactions).filter(|other| other.coin == coin);
        is_mature && spends.count() == 1
    };
    let is_invalid = !block.transactions.iter().all(|transaction| is_valid(transaction.coin));
    is_invalid.then(|| Text::new("breach-bitcoin-spend").with("node", node.id).with("height", block.height))
}

fn check_payment(node: &FullNode) -> Option<Text> {
    let wallet = &node.saved.wallet;
    let is_undone =
        node.payment() == Payment::Unconfirmed && wallet.paid_tip.is_some() && node.config.confirmations > 0;
    if !wallet.is_delivered || !(is_undone || node.is_defrauded()) {
        return None;
    }
    let Some(paid_tip) = &wallet.paid_tip else { return Some(Text::new("breach-bitcoin-unconfirmed")) };
    let id = if node.is_defrauded() { "breach-bitcoin-defrauded" } else { "breach-bitcoin-undone" };
    let confirmations = paid_tip.confirmations(Payee::Shop);
    Some(
        Text::new(id)
            .with("height", paid_tip.height + 1 - confirmations)
            .with("count", confirmations)
            .with("fork", paid_tip.fork_point(node.tip()).height),
    )
}

impl Watch<FullNode> for Invariants {
    fn after(&mut self, nodes: &[FullNode], id: NodeId, up: &[bool]) -> Option<Violation> {
        let node = nodes.get(id.index())?;
        if !up[id.index()] {
            return None;
        }
        self.previous.resize(nodes.len(), None);
        let last_mined = node.saved.last_mined.clone();
        let current = Previous { incarnation: node.incarnation, tip: node.tip().clone(), last_mined };
        // A restart may lose the latest blocks.
        let previous =
            self.previous[id.index()].replace(current).filter(|old| old.incarnation == node.incarnation)?;
        let new_find =
            node.saved.last_mined.as_ref().filter(|block| previous.last_mined.as_ref() != Some(block));
        let results = [
            (MOST_WORK, check_work(node, &previous.tip)),
            (FIRST_SEEN, check_tie(node, &previous.tip)),
            (SPENT_ONCE, new_find.and_then(|block| check_spends(node, block))),
            (PAYMENT_FINAL, if node.is_shop() { check_payment(node) } else { None }),
        ];
        for (invariant, text) in results {
            if let Some(text) = text
                && self.reported.add(invariant)
            {
                self.pending.push_back(Violation::on_nodes(invariant, vec![id], text));
            }
        }
        self.pending.pop_front()
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }

    fn heap_bytes(&self) -> usize {
        size_of::<Previous>() * self.previous.len()
    }
}
