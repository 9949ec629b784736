//! The stage of a sharded cluster: routers, one box per shard and the config servers, with the key space on
//! the board.
//!
//! Besides nodes, stories can spotlight these ids:
//!
//! - `shard-1`, `shard-2` and so on: a shard's box and its row.
//! - `owners`: the routing table on the config servers.
//! - `range`: the range that is migrating or whose migration was just aborted, in that table and on its donor.
//! - `migration`: the pipe from the donor to the recipient.
//! - `copies` and `not-copied`: the documents of that range that the recipient has, and those that it still needs.
//! - `orphans`: documents on a shard that no longer owns them.
//! - `stale-range`: a range that a router's cached table assigns to the wrong shard.
//! - `key`: the key that the scene follows.
//! - `newest`: the latest documents, if keys increase monotonically.

mod key_space;
mod map;
mod snapshot;

use netsplit_sim::scene::{Board, Counter, Scene, SceneContext, Tone, count};
use netsplit_sim::text;

use super::Member;
use netsplit_parts::client::Client;
use netsplit_parts::followed_key::FollowedKey;
use snapshot::Snapshot;

pub(super) fn build(
    nodes: &[(usize, &Member)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(snapshot) = Snapshot::new(nodes, context) else { return scene };
    let followed = FollowedKey::choose(context, clients, &|key| snapshot.holders(key));
    map::draw(&snapshot, clients, &followed, &mut scene);
    followed.mute_others(&mut scene, &mut snapshot.shards.iter().flat_map(|shard| shard.members.nodes()));
    followed.offer_choices(&mut scene);
    let mut board = key_space::board(&snapshot);
    board.markers.extend(followed.marker(snapshot.position(snapshot.plan.position_of(followed.key))));
    scene.board = Some(Board::KeySpace(board));
    scene.legend = key_space::legend();
    scene.counters = vec![progress(&snapshot), pressure(&snapshot, clients), lost_writes(&snapshot, context)];
    scene
}

/// The progress of the current migration, or else the number of ranges.
fn progress(snapshot: &Snapshot<'_>) -> Counter {
    let Some(migration) = snapshot.migrations.iter().find(|migration| migration.is_open()) else {
        return Counter::count(text!("scene-mongodb-ranges"), snapshot.table.0.len() as u64);
    };
    let (copied, total) = snapshot.progress(&migration.range);
    Counter::count(text!("scene-mongodb-copied"), copied).unit(text!("scene-of", total = count(total)))
}

/// The busiest shard's share of new documents if keys increase, or else the requests that are held up.
fn pressure(snapshot: &Snapshot<'_>, clients: &[(usize, &Client)]) -> Counter {
    if let Some(percent) = snapshot.insert_shares.iter().copied().max() {
        let tone = if snapshot.is_hot(percent) { Tone::Warning } else { Tone::Good };
        let counter = Counter::new(text!("scene-mongodb-busiest"), format!("{percent}%"));
        return counter.unit(text!("scene-mongodb-of-inserts")).tone(tone);
    }
    let waiting = clients.iter().filter(|(_, client)| snapshot.awaited_shard(client).is_some());
    let waiting = waiting.map(|(_, client)| client.in_flight() as u64).sum();
    Counter::problem(text!("scene-requests-waiting"), waiting, Tone::Warning)
}

/// The acknowledged writes that are lost. Shards with one member cannot roll back, so they count stale routers.
fn lost_writes(snapshot: &Snapshot<'_>, context: &SceneContext<'_>) -> Counter {
    if snapshot.plan.config.members == 1 {
        let stale = snapshot.routers.iter().filter(|(_, router)| snapshot.is_stale(router)).count();
        return Counter::problem(text!("scene-mongodb-stale-routers"), stale as u64, Tone::Warning);
    }
    Counter::lost_writes(context.lost_writes)
}

fn shard_id(shard: u8) -> String {
    format!("shard-{}", shard + 1)
}

fn shard_hue(shard: u8) -> u32 {
    u32::from(shard) + 1
}
