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

use netsplit_sim::scene::{
    BoardKind, Counter, Flow, Group, Outline, ReplicaState, Scene, SceneContext, Tone,
};
use netsplit_sim::text;
use netsplit_sim::time::{MILLISECOND, Nanos};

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
    scene.flows = repair_flows(&cart);
    // Outside a story, the nodes say that they are replicas.
    if context.is_story && cart.followed.is_featured {
        let names: Vec<&str> = cart.homes.iter().map(|node| context.name(*node)).collect();
        let label = text!("scene-dynamo-preference-list", nodes = names.join(" "));
        scene.outlines.push(Outline::new("preference-list", label, cart.homes.to_vec()));
    }
    scene.counters = counters(&cart);
    let nodes = || cart.nodes().map(|(node, _)| node);
    if context.wants(BoardKind::KeySpace) {
        partitions::add_board(&mut scene, &cart);
    } else if let Some(merge) = merge::latest(&cart) {
        merge::add_board(&mut scene, &cart, merge);
    } else {
        versions::add_board(&mut scene, &cart);
    }
    if !context.wants(BoardKind::KeySpace) {
        cart.followed.mute_others(&mut scene, &mut nodes());
    }
    cart.followed.show_request(&mut scene, &mut nodes(), cart.request.as_ref());
    cart.followed.offer_choices(&mut scene);
    scene
}

/// Returns arrows for the repairs that concern the cart.
fn repair_flows(cart: &Cart<'_>) -> Vec<Flow> {
    let mut flows = Vec::new();
    for (node, server) in cart.nodes().filter(|(node, _)| cart.context.is_up(*node)) {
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
    let replicas = cart
        .homes
        .iter()
        .map(|node| ReplicaState { node: *node, is_current: cart.stored_on(*node) == cart.latest });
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
