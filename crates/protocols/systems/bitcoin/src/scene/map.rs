//! The map: miners sized by their hash rates, the shop and Alice, and the connections between them.

use netsplit_sim::scene::{Flow, FlowKind, Group, NodeLabel, Note, Scene, Tone, count};
use netsplit_sim::small::Map;
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::tree::{ATTACKER_HUE, Tree, recent_switch};
use super::{World, percent, percent_text};
use crate::node::FullNode;
use crate::params::Attack;
use crate::transaction::CONFLICT;
use crate::wallet::Payment;

/// A group with more nodes is a grid.
const MAX_ROW_LENGTH: usize = 10;
/// With more connections per node, lines for all of them would hide everything else.
const MAX_DRAWN_DEGREE: usize = 3;
const MAX_DOWNLOADS: usize = 6;

pub(super) fn add(scene: &mut Scene, world: &World<'_>, tree: &Tree<'_>) {
    scene.columns = zone_groups(world).unwrap_or_else(|| role_groups(world));
    let largest = world.nodes.iter().map(FullNode::share).fold(f64::MIN_POSITIVE, f64::max);
    let mut hues: Map<u64, u32> = Map::new();
    for node in world.nodes {
        let tip = node.mining_parent();
        let is_attacking =
            node.is_cheating_shop() || (node.is_alice() && world.config.attack == Attack::SelfishMining);
        let hue =
            if is_attacking { ATTACKER_HUE } else { *hues.get_or_insert_with(tip.id, || tree.hue_of(tip)) };
        let (kind, state) = match (node.is_shop(), node.is_alice()) {
            (true, _) => (text!("scene-bitcoin-shop"), shop_state(world)),
            (_, true) => ("Alice".to_owned(), alice_state(world)),
            _ => (text!("scene-bitcoin-miner"), miner_state(world, node)),
        };
        let label = NodeLabel::new(node.id.0, kind).state(state).hue(if node.saved.stopped_at.is_some() {
            0
        } else {
            hue
        });
        let is_card = node.is_shop() || (node.is_alice() && world.config.attack == Attack::None);
        let size = (node.share() / largest * 100.0).round() as u8;
        scene.labels.push(if is_card {
            label.card(true)
        } else {
            label.size(size).quantity(percent_text(node.share()))
        });
    }
    scene.flows = flows(world);
}

fn boxed(world: &World<'_>, id: &str, label: String, members: &[&FullNode]) -> Group {
    let note = text!("scene-bitcoin-share", percent = percent(world.active_share(members.iter().copied())));
    let group = Group::boxed(id, label).note(note).nodes(members.iter().map(|node| node.id.0));
    if members.len() <= MAX_ROW_LENGTH { group.row() } else { group }
}

fn role_groups(world: &World<'_>) -> Vec<Group> {
    let attack = world.config.attack;
    let miners: Vec<&FullNode> = world.nodes[..world.shop.id.index()].iter().collect();
    let alone = |node: &FullNode| Group::default().nodes([node.id.0]);
    let (alice, label) = if attack.withholds_blocks() {
        (
            Group::boxed("attacker", text!("scene-bitcoin-attacker")).nodes([world.alice.id.0]),
            text!("scene-bitcoin-honest-miners"),
        )
    } else {
        (alone(world.alice), text!("scene-bitcoin-miners"))
    };
    let shop = if world.is_shop_isolated() {
        Group::boxed("eclipsed", text!("scene-bitcoin-eclipsed")).nodes([world.shop.id.0])
    } else {
        alone(world.shop)
    };
    let mut groups = vec![alice, boxed(world, "miners", label, &miners), shop];
    if attack == Attack::Eclipse {
        groups.swap(0, 1);
    }
    groups
}

/// Returns a box for each of two zones. After a partition, each is named after its share of the hash rate. The stage
/// handles any other zones.
fn zone_groups(world: &World<'_>) -> Option<Vec<Group>> {
    let zone = |node: &FullNode| world.context.core.meta[node.id.index()].zone;
    let in_order = [world.alice].into_iter().chain(&world.nodes[..world.alice.id.index()]);
    let (first, second): (Vec<&FullNode>, Vec<&FullNode>) =
        in_order.partition(|node| zone(node) == zone(world.alice));
    let second_zone = zone(second.first()?);
    let has_two_zones = second.iter().all(|node| zone(node) == second_zone);
    let was_split = world.was_partitioned(0, world.context.now());
    let group = |(index, members): (usize, &Vec<&FullNode>)| {
        let (id, label) = match members.iter().map(|node| node.share()).sum::<f64>() {
            0.501.. => ("majority", text!("scene-bitcoin-majority")),
            ..0.499 => ("minority", text!("scene-bitcoin-minority")),
            _ => ("half", text!("scene-bitcoin-half")),
        };
        boxed(
            world,
            id,
            if was_split { label } else { text!("scene-bitcoin-region", number = index + 1) },
            members,
        )
    };
    has_two_zones.then(|| [first, second].iter().enumerate().map(group).collect())
}

fn miner_state(world: &World<'_>, node: &FullNode) -> Note {
    let height = node.tip().height;
    // The next block may follow a switch too closely for anyone to notice the switch.
    let is_fresh = |time: Nanos| world.context.now() < time + world.config.block_interval / 10;
    if node.saved.stopped_at.is_some() {
        Note::new(text!("scene-bitcoin-stopped"), Tone::Warning)
    } else if node.download.is_some() {
        Note::new(text!("scene-bitcoin-catching-up"), Tone::Waiting)
    } else if let Some(block) = node.verifying.back() {
        text!("scene-bitcoin-verifying", height = block.height).into()
    } else if node.tip().miner == Some(node.id) {
        text!("scene-bitcoin-found", height = height).into()
    } else if recent_switch(node).is_some_and(|switch| switch.to == node.tip() || is_fresh(switch.time)) {
        Note::new(text!("scene-bitcoin-switched"), Tone::Warning)
    } else {
        text!("scene-bitcoin-at", height = height).into()
    }
}

fn shop_state(world: &World<'_>) -> Note {
    let shop = world.shop;
    let has_shipped = shop.saved.wallet.is_delivered;
    let (text, tone) = match shop.payment() {
        Payment::None => (text!("scene-bitcoin-at", height = shop.tip().height), Tone::Normal),
        Payment::Conflicted if has_shipped => (text!("scene-bitcoin-defrauded"), Tone::Bad),
        Payment::Conflicted => (text!("scene-bitcoin-refused"), Tone::Good),
        Payment::Unconfirmed if has_shipped => (text!("scene-bitcoin-shipped-unconfirmed"), Tone::Warning),
        Payment::Confirmed(_) if has_shipped => (text!("scene-bitcoin-shipped"), Tone::Good),
        Payment::Unconfirmed => (text!("scene-bitcoin-unconfirmed"), Tone::Waiting),
        Payment::Confirmed(number) => (
            text!("scene-bitcoin-waiting", count = count(number), needed = count(world.config.confirmations)),
            Tone::Waiting,
        ),
    };
    Note::new(text, tone)
}

fn alice_state(world: &World<'_>) -> Note {
    let alice = world.alice;
    let has_paid = world.shop.payment() != Payment::None;
    let hidden = alice.saved.private_tip.as_ref().map(|tip| tip.height - alice.received_height(tip));
    let text = match hidden {
        _ if world.shop.is_defrauded() => text!("scene-bitcoin-has-both"),
        Some(_) if alice.is_eclipsing(world.shop.id) => text!("scene-bitcoin-eclipsing"),
        Some(number @ 1..) => text!("scene-bitcoin-hiding", count = count(number)),
        Some(_) if alice.is_cheating_shop() => text!("scene-bitcoin-mining-secretly"),
        _ if world.config.attack != Attack::None => return miner_state(world, alice),
        _ if has_paid && alice.saved.wallet.transaction == Some(CONFLICT) => {
            text!("scene-bitcoin-spent-twice")
        }
        _ if has_paid => return text!("scene-bitcoin-has-paid").into(),
        _ => return text!("scene-bitcoin-at", height = alice.tip().height).into(),
    };
    Note::new(text, Tone::Warning)
}

/// Returns the downloads, the attacker's line to an eclipsed shop, and every open connection if there are few.
fn flows(world: &World<'_>) -> Vec<Flow> {
    let downloads =
        world.running().filter_map(|node| Some(Flow::new(node.download.as_ref()?.peer.0, node.id.0)));
    let mut flows: Vec<Flow> =
        downloads.take(MAX_DOWNLOADS).map(|flow| flow.id("download").kind(FlowKind::Pipe)).collect();
    if world.alice.is_eclipsing(world.shop.id) || world.is_shop_isolated() {
        let label = if world.is_shop_isolated() { text!("scene-bitcoin-only-peer") } else { String::new() };
        flows.push(Flow::new(world.alice.id.0, world.shop.id.0).id("eclipse").hue(ATTACKER_HUE).label(label));
    }
    let ends: usize = world.nodes.iter().map(|node| node.peers.len()).sum();
    if world.nodes.len() > 2 * MAX_ROW_LENGTH || ends > MAX_DRAWN_DEGREE * world.nodes.len() {
        return flows;
    }
    for node in world.nodes {
        for peer in node.peers.iter().filter(|peer| peer.id > node.id && peer.is_connected) {
            let ends = (node.id.0, peer.id.0);
            if !flows.iter().any(|flow| (flow.from.min(flow.to), flow.from.max(flow.to)) == ends) {
                flows.push(Flow::new(ends.0, ends.1).kind(FlowKind::Heartbeat));
            }
        }
    }
    flows
}
