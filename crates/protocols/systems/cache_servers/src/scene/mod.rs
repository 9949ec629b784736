//! The scene of the cache servers: the cache tier and the database, with a board that shows where clients look
//! for some of the keys. The `queue` board follows the misses into the database's queue instead.
//!
//! Stories can spotlight these ids:
//!
//! - `cache-tier`
//! - `moved`: the keys that now hash to another server
//! - `lookup`: the row of hits and misses, and `misses` for only the latter
//! - `hot-key`: the key that a hot key fault favors
//! - `database-queue`, on the queue board

mod key_sample;
mod queue;

use netsplit_parts::client::ClientConfig;
use netsplit_sim::scene::{BoardKind, Counter, Group, NodeLabel, Note, Scene, SceneContext, Tone, count};
use netsplit_sim::text;

use crate::{Cache, Database, Member, SharedConfig};

/// A queue of this length marks a server as overloaded.
const LONG_QUEUE: u32 = 10;
/// A server is hot if it gets this multiple of an even share of the reads.
const HOT_FACTOR: u64 = 3;
/// With fewer reads per second, the servers' shares are mostly noise.
const MIN_READS_FOR_SHARES: u64 = 50;

pub(crate) fn build(
    nodes: &[(usize, &Member)],
    clients: Option<&ClientConfig>,
    context: &SceneContext<'_>,
) -> Option<Scene> {
    let database = nodes.iter().find_map(|(_, node)| node.database())?;
    let shared = &database.shared;
    let mut caches: Vec<&Cache> = nodes.iter().filter_map(|(_, node)| node.cache()).collect();
    caches.retain(|cache| context.is_present(cache.me.0));
    let total_reads: u64 = caches.iter().map(|cache| reads(cache, context)).sum();
    let is_hot = |cache: &Cache| {
        total_reads >= MIN_READS_FOR_SHARES
            && reads(cache, context) * caches.len() as u64 >= total_reads * HOT_FACTOR
    };

    let mut scene = Scene::default();
    let tier =
        Group::boxed("cache-tier", text!("scene-cache-tier")).nodes(shared.caches.iter().map(|node| node.0));
    scene.columns = vec![tier, Group::default().nodes([shared.database.0])];
    for cache in &caches {
        let state = cache_state(cache, shared, is_hot(cache), context);
        scene.labels.push(NodeLabel::new(cache.me.0, text!("scene-cache-server")).state(state));
    }
    let label = NodeLabel::new(shared.database.0, text!("scene-cache-database")).card(true);
    let queued = context.status(shared.database.0).waiting.into();
    scene.labels.push(label.state(database_state(database, context)).queued(queued));

    let hits: u64 =
        caches.iter().map(|cache| cache.hit_rate.per_second(context.status(cache.me.0).elapsed)).sum();
    if context.wants(BoardKind::Queue) {
        queue::add_board(&mut scene, shared, [hits, total_reads.saturating_sub(hits)], clients, context);
    } else {
        key_sample::add_board(&mut scene, nodes, shared, clients, context);
    }
    let hit_rate = Counter::new(text!("scene-cache-hit-rate"), percent(hits, total_reads));
    scene.counters.push(hit_rate.unit(text!("scene-cache-last-second")));
    let busiest = caches.iter().max_by_key(|cache| reads(cache, context));
    scene.counters.push(match busiest {
        Some(cache) if context.core.traffic.hot_permille > 0 => {
            let label = text!("scene-cache-share-of", server = context.name(cache.me.0));
            let tone = if is_hot(cache) { Tone::Warning } else { Tone::Normal };
            Counter::new(label, percent(reads(cache, context), total_reads)).tone(tone)
        }
        _ => {
            let queue = context.status(shared.database.0).waiting;
            let tone = if queue >= LONG_QUEUE { Tone::Bad } else { Tone::Normal };
            Counter::count(text!("scene-cache-database-queue"), queue.into()).tone(tone)
        }
    });
    scene.counters.push(Counter::failed(context.core.tally.failed, Tone::Bad));
    Some(scene)
}

/// Returns the number of reads that a cache server has handled in the last second.
fn reads(cache: &Cache, context: &SceneContext<'_>) -> u64 {
    cache.read_rate.per_second(context.status(cache.me.0).elapsed)
}

fn percent(part: u64, total: u64) -> String {
    let rounded = (part * 100 + total / 2).checked_div(total);
    rounded.map_or_else(|| "–".to_owned(), |percent| text!("scene-cache-percent", percent = percent))
}

fn cache_state(cache: &Cache, shared: &SharedConfig, is_hot: bool, context: &SceneContext<'_>) -> Note {
    if cache.is_removed {
        return text!("scene-cache-removed").into();
    }
    let tone = if is_hot { Tone::Warning } else { Tone::Normal };
    let rate = count(reads(cache, context));
    let text = if shared.initial_caches().any(|node| node == cache.me.0) {
        text!("scene-cache-reads", rate = rate)
    } else {
        text!("scene-cache-new", rate = rate)
    };
    Note::new(text, tone)
}

fn database_state(database: &Database, context: &SceneContext<'_>) -> Note {
    let status = context.status(database.shared.database.0);
    if status.waiting >= LONG_QUEUE {
        return Note::new(text!("scene-cache-overloaded", queries = count(status.waiting.into())), Tone::Bad);
    }
    text!("scene-cache-queries", rate = count(database.query_rate.per_second(status.elapsed))).into()
}
