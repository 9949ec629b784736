//! The scene of consistent hashing: the nodes in ring order, with the hash ring as the board.
//!
//! Stories can spotlight these ids:
//!
//! - `cluster`, and `ring` for the board's first row
//! - `moving`: the ranges that are being copied, and `moved`: those that have a new owner
//! - `transfer`: the pipes from old owners to new ones
//! - `unavailable`: the ranges whose owner is down
//! - `hot-key`: the key that a hot key fault favors
//! - `key`: the key that the scene follows
//! - `key-x`: in a story, the key x, if there are few clients and one of them used it last

mod ring;

use netsplit_parts::client::Client;
use netsplit_parts::followed_key::{FollowedKey, RequestLog};
use netsplit_parts::hashing::RingPoint;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::names::format_key;
use netsplit_sim::scene::{
    Counter, Flow, FlowKind, Group, NodeLabel, Note, Scene, SceneContext, Tone, count, decimal,
};
use netsplit_sim::text;
use netsplit_sim::view::{KeyMovement, RingArc};

use crate::Shard;
use crate::ownership::Rings;

/// With fewer requests per second, the nodes' shares are mostly noise.
const MIN_REQUESTS_FOR_SHARES: u64 = 50;

pub(crate) fn build(
    nodes: &[(usize, &Shard)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Option<Scene> {
    let rings = &nodes.first()?.1.ownership.rings;
    let up: Vec<bool> = context.core.nodes.iter().map(|node| node.up).collect();
    let overview = Shard::overview(nodes, &up, ClientTotals::default());
    let servers: Vec<&Shard> = nodes
        .iter()
        .map(|(_, server)| *server)
        .filter(|server| context.is_present(server.ownership.me))
        .collect();
    let total_requests: u64 = servers.iter().map(|server| requests(server, context)).sum();

    let followed = FollowedKey::choose(context, clients, &|key| Vec::from_iter(owner(&overview.ring, key)));

    let mut scene = Scene::default();
    let order = ring_order(rings, nodes.len());
    scene.columns.push(Group::boxed("cluster", text!("scene-cluster")).nodes(order).circle());
    for server in &servers {
        let node = server.ownership.me;
        let label = NodeLabel::new(node, text!("scene-kind-node"));
        scene.labels.push(label.state(server_state(server, &servers, total_requests, &followed, context)));
        let pipe = |source: &u32| Flow::new(*source, node).id("transfer").kind(FlowKind::Pipe).hue(node + 1);
        scene.flows.extend(server.transfers.keys().map(pipe));
    }
    ring::add_board(&mut scene, &overview.ring, &servers, clients, &followed, context);
    let request =
        RequestLog::latest(&mut servers.iter().map(|server| &*server.entered_requests), followed.key);
    followed.show_request(
        &mut scene,
        &mut servers.iter().map(|server| server.ownership.me),
        request.as_ref(),
    );
    followed.offer_choices(&mut scene);
    scene.counters = counters(&servers, overview.partitioning.moved, total_requests, context);
    Some(scene)
}

/// Returns the node that serves a key, or would if it were up. The first arc wraps around.
fn owner(arcs: &[RingArc], key: u64) -> Option<u32> {
    let position = Rings::position(key) >> 32;
    let arc = arcs.get(arcs.partition_point(|arc| u64::from(arc.to) < position)).or(arcs.first())?;
    Some(arc.moving_from.unwrap_or(arc.owner))
}

/// Orders the nodes by their first point on the ring.
fn ring_order(rings: &Rings, node_count: usize) -> Vec<u32> {
    let mut order = Vec::new();
    for RingPoint { node, .. } in rings.after.points() {
        if (*node as usize) < node_count && !order.contains(node) {
            order.push(*node);
        }
    }
    order
}

/// Returns the number of requests that a server has served in the last second.
fn requests(server: &Shard, context: &SceneContext<'_>) -> u64 {
    server.request_rate.per_second(context.status(server.ownership.me).elapsed)
}

fn key_count(server: &Shard) -> String {
    count(server.items.len().saturating_sub(server.orphaned_keys) as u64)
}

fn server_state(
    server: &Shard,
    servers: &[&Shard],
    total_requests: u64,
    followed: &FollowedKey<'_>,
    context: &SceneContext<'_>,
) -> Note {
    let rate = requests(server, context);
    if server.has_left() {
        text!("scene-hash-ring-left").into()
    } else if server.ownership.is_leaving() {
        Note::new(text!("scene-hash-ring-leaving"), Tone::Waiting)
    } else if !server.transfers.is_empty() {
        Note::new(text!("scene-hash-ring-copying"), Tone::Waiting)
    } else if servers.iter().any(|other| other.transfers.contains_key(&server.ownership.me)) {
        text!("scene-hash-ring-sending").into()
    } else if context.core.traffic.hot_permille > 0 {
        let is_hot = total_requests >= MIN_REQUESTS_FOR_SHARES && rate * 2 > total_requests;
        Note::new(
            text!("scene-hash-ring-requests", rate = count(rate)),
            if is_hot { Tone::Warning } else { Tone::Normal },
        )
    } else if followed.is_featured_on(server.ownership.me) {
        let key = format_key(followed.key);
        let keys = key_count(server);
        followed.state(server.ownership.me, text!("scene-hash-ring-owner-of", key = key, keys = keys))
    } else {
        text!("scene-hash-ring-keys", keys = key_count(server)).into()
    }
}

fn counters(
    servers: &[&Shard],
    moved: Option<KeyMovement>,
    total_requests: u64,
    context: &SceneContext<'_>,
) -> Vec<Counter> {
    let percent = |share: f64| text!("scene-hash-ring-percent", percent = decimal(share * 100.0, 0));
    // The shares are those of the preloaded keys.
    let has_preloaded_keys = servers.iter().any(|server| server.config.stock > 0);
    let moved = moved.filter(|_| has_preloaded_keys);
    let busiest = servers.iter().max_by_key(|server| requests(server, context));
    let comparison = match (busiest, moved) {
        (Some(server), _) if context.core.traffic.hot_permille > 0 => {
            let share = requests(server, context) as f64 / total_requests.max(1) as f64;
            Counter::new(
                text!("scene-hash-ring-load-on", node = context.name(server.ownership.me)),
                percent(share),
            )
            .tone(if share > 0.5 { Tone::Warning } else { Tone::Normal })
        }
        (_, Some(moved)) => Counter::new(text!("scene-hash-ring-modulo"), percent(moved.modulo)),
        (_, None) => {
            let up = servers.iter().filter(|server| context.is_running(server.ownership.me)).count();
            Counter::part(text!("scene-hash-ring-nodes-up"), up as u64, servers.len() as u64)
        }
    };
    let moved_share = percent(moved.map_or(0.0, |moved| moved.share));
    let keys_moved =
        has_preloaded_keys.then(|| Counter::new(text!("scene-hash-ring-keys-moved"), moved_share));
    let failed = Counter::failed(context.core.tally.failed, Tone::Bad);
    keys_moved.into_iter().chain([comparison, failed]).collect()
}
