//! The scene: the nodes in their racks, with one row's replicas, the token ring, or the placement of a few rows.
//!
//! Stories can spotlight these ids:
//!
//! - Map: `cluster`, `rack-1` or `datacenter-1` and so on, `replicas` and `hint-replay`.
//! - Key space board: `key`, `no-quorum`, and `ranges-n1` and so on for the rows.
//! - Versions board: `current`, `stale`, `tombstone`, `purged`, `resurrected`, `discarded`, `quorum` and `hint`.
//! - Placement board: `refused-row`.

mod cluster;
mod labels;
mod map;
mod placement;
mod recent;
mod token_ring;
mod versions;

use netsplit_sim::scene::{BoardKind, Counter, ReplicaState, Scene, SceneContext, Tone, decimal};
use netsplit_sim::text;
use netsplit_sim::time::SECOND;

use super::server::Server;
use super::view::share_without_quorum;
use cluster::{Cluster, FocusRow};
use netsplit_parts::client::Client;
pub(super) use recent::{HeldUp, Recent, ShadowedWrite};

/// The name of the total of writes that lost to a higher timestamp.
pub(crate) const DISCARDED_WRITES: &str = "shadowed";

const BOARDS: [BoardKind; 3] = [BoardKind::Versions, BoardKind::KeySpace, BoardKind::Placement];
const SECONDS_PER_DAY: u64 = 86_400;

pub(super) fn build(
    servers: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(cluster) = Cluster::new(servers, context) else { return scene };
    let row = FocusRow::choose(&cluster, clients);
    let nodes = || cluster.members().map(|(node, _)| node);
    scene.columns = vec![map::boxes(&cluster)];
    scene.labels = labels::node_labels(&cluster, &row, clients);
    scene.outlines.extend(map::replica_outline(&cluster, &row));
    scene.flows = map::hint_replays(&cluster);
    // A story that names no board is about the ring.
    let usual_board = if context.is_story { BoardKind::KeySpace } else { BoardKind::Versions };
    let board = context.board.filter(|board| BOARDS.contains(board)).unwrap_or(usual_board);
    match board {
        BoardKind::Versions => {
            versions::add_board(&mut scene, &cluster, &row);
            row.followed.mute_others(&mut scene, &mut nodes());
        }
        BoardKind::Placement => placement::add_board(&mut scene, &cluster),
        _ => token_ring::add_board(&mut scene, &cluster, &row),
    }
    row.followed.show_request(&mut scene, &mut nodes(), row.request.as_ref());
    row.followed.offer_choices(&mut scene);
    scene.counters = if context.wants(BoardKind::Versions) {
        row_counters(&cluster, &row)
    } else {
        availability_counters(&cluster, clients)
    };
    scene
}

fn availability_counters(cluster: &Cluster<'_>, clients: &[(usize, &Client)]) -> Vec<Counter> {
    let live = cluster.members().filter(|(node, _)| cluster.is_live(*node)).count();
    let percent = 100.0 * share_without_quorum(cluster.ring, cluster.quorum(), &cluster.live);
    let tone = if percent > 0.0 { Tone::Bad } else { Tone::Good };
    let failed = clients.iter().map(|(_, client)| client.counts().failed).sum();
    vec![
        Counter::part(text!("scene-cassandra-nodes-up"), live as u64, cluster.members().count() as u64),
        Counter::new(text!("scene-cassandra-without-quorum"), decimal(percent, 0)).unit("%").tone(tone),
        Counter::failed(failed, Tone::Bad),
    ]
}

fn row_counters(cluster: &Cluster<'_>, row: &FocusRow<'_>) -> Vec<Counter> {
    let cells = || row.followed.holders.iter().map(|node| cluster.cell(*node, row.followed.key));
    let days = cluster.plan.config.days;
    if days > 1 {
        // Runs speed up the days in order to show tombstones expiring.
        let day = (cluster.context.now() / SECOND).saturating_mul(days) / SECONDS_PER_DAY;
        let tombstones = cells().flatten().filter(|cell| cell.deleted).count() as u64;
        let resurrected = cells().flatten().filter(|cell| row.is_resurrected(cell)).count() as u64;
        return vec![
            Counter::count(text!("scene-cassandra-day"), day),
            Counter::count(text!("scene-cassandra-tombstones"), tombstones),
            Counter::problem(text!("scene-cassandra-resurrected-copies"), resurrected, Tone::Bad),
        ];
    }
    let replicas = row.followed.holders.iter().map(|node| ReplicaState {
        node: *node,
        is_current: cluster.cell(*node, row.followed.key) == row.newest,
    });
    let hints = cluster.members().map(|(_, server)| server.store.hint_count() as u64).sum();
    let discarded = cluster.context.total(DISCARDED_WRITES);
    vec![
        cluster.context.replica_counter(text!("scene-cassandra-up-to-date"), replicas),
        Counter::count(text!("scene-cassandra-hints-stored"), hints),
        Counter::problem(text!("scene-cassandra-writes-discarded"), discarded, Tone::Bad),
    ]
}
