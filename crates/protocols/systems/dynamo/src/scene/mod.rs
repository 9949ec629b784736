//! The scene: the nodes and one cart's preference list, with either the cart's versions or the ring.
//!
//! Stories can spotlight these ids:
//!
//! - Map: `cluster`, `preference-list` and `repair`.
//! - Versions board: `current`, `stale`, `siblings`, `hint`, `overwritten`, `item-back`, `merkle-root`, and
//!   `cart-n1` and so on for the rows.
//! - After a merge, the versions board has only `merged-siblings`, and `current` or `item-back`.
//! - Key space board: `key`.

mod cart;
mod labels;
mod merge;
mod partitions;
mod recent;
mod versions;

use netsplit_sim::scene::{BoardKind, Counter, Flow, Group, Outline, Scene, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::coordinate::RequestState;
use super::server::Server;
use cart::Cart;
use netsplit_parts::client::Client;
use netsplit_parts::names::is_name;
pub(super) use recent::{Recent, RepairKind};

/// How long a repair keeps its arrow.
const REPAIR_VISIBLE: Nanos = 500 * MILLISECOND;

pub(super) fn build(
    servers: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(cart) = Cart::choose(servers, clients, context) else { return scene };
    let config = cart.config;
    let quorums = text!("scene-dynamo-cluster", n = config.copies, r = config.read, w = config.write);
    let cluster = Group::boxed("cluster", text!("scene-cluster")).note(quorums);
    scene.columns = vec![cluster.nodes(cart.nodes().map(|(node, _)| node)).circle()];
    scene.labels = labels::node_labels(&cart, clients);
    if is_name(cart.key) {
        let names: Vec<&str> = cart.homes.iter().map(|node| context.name(*node)).collect();
        let label = text!("scene-dynamo-preference-list", nodes = names.join(" "));
        scene.outlines.push(Outline::new("preference-list", label, cart.homes.to_vec()));
        scene.flows = flows(&cart);
    }
    scene.counters = counters(&cart);
    if context.wants(BoardKind::KeySpace) {
        partitions::add_board(&mut scene, &cart);
    } else if let Some(merge) = merge::latest(&cart) {
        merge::add_board(&mut scene, &cart, merge);
    } else {
        versions::add_board(&mut scene, &cart);
    }
    scene
}

/// Returns arrows for the requests and repairs that concern the cart.
fn flows(cart: &Cart<'_>) -> Vec<Flow> {
    let mut flows = Vec::new();
    for (node, server) in cart.nodes().filter(|(node, _)| cart.context.is_up(*node)) {
        for pending in server.open.values().filter(|pending| pending.key == cart.key) {
            let (targets, label): (Vec<u32>, _) = match &pending.work {
                RequestState::Get { answered: true, .. } | RequestState::Put { answered: true, .. } => {
                    continue;
                }
                RequestState::Get { waiting, .. } => {
                    (waiting.iter().map(|node| node.0).collect(), "get".to_owned())
                }
                RequestState::Put { waiting, .. } => {
                    (waiting.iter().map(|it| it.node.0).collect(), "put".to_owned())
                }
                RequestState::Elsewhere { to, .. } => (vec![to.0], text!("scene-dynamo-forwarded")),
            };
            flows.push(Flow::new(pending.asker.0.0, node));
            let others = targets.into_iter().filter(|target| *target != node);
            flows.extend(others.map(|target| Flow::new(node, target).label(label.clone()).hue(node + 1)));
        }
        let now = cart.context.status(node).elapsed;
        let repair = cart.repair_of(server).filter(|repair| now < repair.elapsed + REPAIR_VISIBLE);
        flows.extend(repair.map(|repair| {
            Flow::new(repair.source, node).id("repair").label(repair.kind.name()).tone(Tone::Good)
        }));
    }
    flows.retain(|flow| flow.from != flow.to);
    flows
}

fn counters(cart: &Cart<'_>) -> Vec<Counter> {
    let replicas = cart.homes.iter().map(|node| (*node, cart.stored_on(*node) == cart.latest));
    let outcome = if cart.has_removals() {
        Counter::problem(text!("scene-dynamo-items-back"), cart.returned_items.len() as u64, Tone::Bad)
    } else if is_name(cart.key) {
        Counter::problem(text!("scene-dynamo-items-lost"), cart.lost_items.len() as u64, Tone::Bad)
    } else {
        let hints = cart.nodes().map(|(_, server)| server.store.hints.len() as u64).sum();
        Counter::count(text!("scene-dynamo-hints-stored"), hints)
    };
    let versions = cart.latest.len() as u64;
    let tone = if versions > 1 { Tone::Warning } else { Tone::Normal };
    vec![
        cart.context.replica_counter(text!("scene-dynamo-up-to-date"), replicas),
        Counter::count(text!("scene-dynamo-versions"), versions).tone(tone),
        outcome,
    ]
}
