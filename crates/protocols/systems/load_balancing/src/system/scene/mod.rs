//! The scene: clients, routers, balancers, backends and the database, and the requests that each one holds.
//!
//! Its cost is linear in the number of backends and of open requests. Stories can spotlight these ids:
//!
//! - Boxes: `clients`, `front-tier`, `balancers`, `backends` and `database`.
//! - Flows: `ejected`, `hot-backend` and `hedge`.
//! - Queue board: `overdue`, `balancer-queue`, and `queue-b1`, `queue-db1` and so on for the trays.
//! - Views board: `actual-load`, and `view-lb1` and so on for the rows.
//! - Clocks board: those of the [latency board](netsplit_parts::latency_board).
//! - Board of clients, for a balancer that hashes them: `moved-clients`.
//! - Key space board, which needs a router: `moved-clients`.

mod clients;
mod counters;
mod demand;
mod flows;
mod labels;
mod latencies;
mod pool;
mod queues;
mod routing;
mod views;

use netsplit_sim::scene::{BoardKind, Group, Scene, SceneContext};
use netsplit_sim::text;

use super::Tier;
use clients::HashedClients;
use demand::Demand;
use netsplit_parts::client::Client;
use pool::Pool;

/// The color of requests, and of the servers that receive them.
const REQUEST_HUE: u32 = 2;
/// A pool of up to this size is one column, so that no line passes behind a backend.
const MAX_BACKENDS_IN_COLUMN: usize = 6;

pub(super) fn build(
    servers: &[(usize, &Tier)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(pool) = Pool::new(servers, context) else { return scene };
    scene.columns = columns(&pool, clients);
    scene.labels = labels::all(&pool, clients);
    scene.flows = flows::all(&pool);
    let demand = Demand::new(&pool, clients);
    scene.counters = counters::all(&pool, &demand);
    match pool.router() {
        Some(router) if context.wants(BoardKind::KeySpace) => routing::add_board(&mut scene, &pool, router),
        _ if context.wants(BoardKind::Views) => views::add_board(&mut scene, &pool),
        _ if context.wants(BoardKind::Clocks) => latencies::add_board(&mut scene, &pool),
        _ => match HashedClients::new(&pool, clients).filter(|_| !context.wants(BoardKind::Queue)) {
            Some(hashed) => hashed.add_to(&mut scene),
            None => queues::add_board(&mut scene, &pool, &demand),
        },
    }
    scene
}

fn columns(pool: &Pool<'_>, clients: &[(usize, &Client)]) -> Vec<Group> {
    // A single node needs no box, because it names its own kind.
    let tier = |id: &str, label: String, nodes: Vec<u32>| {
        Group::boxed(id, if nodes.len() > 1 { label } else { String::new() }).nodes(nodes)
    };
    let backends = Group::boxed("backends", text!("scene-lb-pool"))
        .nodes(pool.backends.iter().map(|backend| backend.node));
    let backends =
        if pool.present().count() <= MAX_BACKENDS_IN_COLUMN { backends.column() } else { backends };
    vec![
        tier("clients", text!("scene-lb-clients"), clients.iter().map(|(node, _)| *node as u32).collect()),
        tier(
            "front-tier",
            text!("scene-lb-front-tier"),
            pool.routers.iter().map(|(node, _)| *node).collect(),
        ),
        tier(
            "balancers",
            text!("scene-lb-balancers"),
            pool.balancers.iter().map(|(node, _)| *node).collect(),
        ),
        backends,
        tier("database", String::new(), pool.database.iter().map(|database| database.node).collect()),
    ]
}
