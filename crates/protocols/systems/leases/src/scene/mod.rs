//! The picture on the stage: the workers and the store below the lock service, and a timeline of the leases.
//!
//! A story can spotlight `workers` and `storage` on the map. On the board it can spotlight `lease-n1` for the
//! leases of n1, `overrun`, `pause`, `document`, `stale-document` and `late-write`.

mod map;
mod timeline;

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value, is_name};
use netsplit_sim::scene::{Chip, Counter, Fill, Scene, SceneContext, Tone};
use netsplit_sim::text;

use crate::message::{Document, Token};
use crate::node::Node;
use crate::recent::Grant;
use crate::store::Store;
use crate::worker::Worker;
use crate::{Config, Guard};

/// The name of the total of requests that were rejected for an old token.
pub(crate) const FENCED_REQUESTS: &str = "fenced";
/// The name of the total of writes that were accepted with an old token.
pub(crate) const STALE_WRITES: &str = "stale";

/// The nodes and the engine's state.
struct Cluster<'a> {
    workers: Vec<(u32, &'a Worker)>,
    store: (u32, &'a Store),
    /// The last leases, in true time.
    grants: Vec<Grant>,
    config: &'a Config,
    context: &'a SceneContext<'a>,
}

pub(crate) fn scene(
    nodes: &[(usize, &Node)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let workers: Vec<_> =
        nodes.iter().filter_map(|(node, member)| Some((*node as u32, member.worker()?))).collect();
    let store = nodes.iter().find_map(|(node, member)| Some((*node as u32, member.store()?)));
    let (Some(&(_, first)), Some(store)) = (workers.first(), store) else { return scene };
    let cluster = Cluster { workers, store, grants: grants(nodes, context), config: &first.config, context };
    map::add_to(&mut scene, &cluster, nodes, clients);
    scene.board = Some(timeline::board(&cluster));
    scene.counters = counters(&cluster);
    scene.legend = vec![
        Chip::new(text!("scene-leases-lease")).hue(hue(cluster.config.first_token)),
        Chip::new(text!("scene-leases-lease-rest")).hue(hue(cluster.config.first_token)).fill(Fill::Pending),
        Chip::new(text!("scene-leases-overrun-legend")).fill(Fill::Hatched).tone(Tone::Bad),
    ];
    scene
}

/// The leases as seen by the lock server that has applied the most of the log and has run for the longest.
fn grants(nodes: &[(usize, &Node)], context: &SceneContext<'_>) -> Vec<Grant> {
    let locks = nodes.iter().filter_map(|(node, member)| Some((*node as u32, member.lock()?)));
    let running = locks.filter(|(node, _)| context.is_up(*node));
    let best = running.max_by_key(|(node, lock)| (lock.core.decided(), context.status(*node).elapsed));
    let Some((node, lock)) = best else { return Vec::new() };
    let convert = |grant: &Grant| {
        let [from, until] = [grant.from, grant.until].map(|elapsed| context.true_time(node, elapsed));
        Grant { from, until, ..*grant }
    };
    lock.grants.0.iter().map(convert).collect()
}

fn counters(cluster: &Cluster<'_>) -> Vec<Counter> {
    let claims = cluster.workers.iter().filter(|(_, worker)| worker.token.is_some()).count() as u64;
    let tone = if claims > 1 { Tone::Bad } else { Tone::Normal };
    let mut counters = vec![Counter::count(text!("scene-leases-claims"), claims).tone(tone)];
    if cluster.config.guard == Guard::Fencing {
        counters.push(Counter::count(text!("scene-leases-fenced"), cluster.context.total(FENCED_REQUESTS)));
    }
    counters.push(Counter::problem(
        text!("scene-leases-stale-writes"),
        cluster.context.total(STALE_WRITES),
        Tone::Bad,
    ));
    counters
}

/// Each token has its own color.
fn hue(token: Token) -> u32 {
    token as u32
}

/// Formats a document's first values, such as "x = 2". Keys that a user has named come first.
fn summary(document: &Document, keys: usize) -> String {
    let is_named = |(key, _): &(&u64, &u64)| is_name(**key);
    let values = document
        .values
        .iter()
        .filter(is_named)
        .chain(document.values.iter().filter(|entry| !is_named(entry)));
    let values =
        values.take(keys).map(|(key, value)| format!("{} = {}", format_key(*key), format_value(*value)));
    values.collect::<Vec<_>>().join(", ")
}
