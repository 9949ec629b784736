//! The leader leases of one partition over time.

use netsplit_sim::scene::{Board, Chip, Fill, Header, Marker, Scene, Span, Tone, Track, Tracks, duration};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Cluster, map};
use crate::replica::Replica;

const MIN_WINDOW: Nanos = 12 * SECOND;
/// The window moves by this fraction of its width at a time.
const WINDOW_STEPS: u64 = 4;

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    let (now, lease, partition) =
        (cluster.context.now(), cluster.layout.config.lease, cluster.focused_partition());
    let step = (4 * lease).max(MIN_WINDOW) / WINDOW_STEPS;
    let to = ((now + lease) / step + 1).max(WINDOW_STEPS) * step;
    let title = text!("scene-dynamodb-leases-of", name = cluster.layout.name(partition));
    let mut board = Tracks::new(title, to - WINDOW_STEPS * step, to)
        .subtitle(text!("scene-dynamodb-leases-subtitle", lease = duration(lease)))
        .axis(text!("scene-dynamodb-time"));
    let (home, voters) = (cluster.layout.home(0, partition), cluster.voters(0, partition));
    let replicas =
        cluster.replicas(0, partition).filter(|it| home.contains(&it.me) || !it.recent.terms.is_empty());
    board.rows = replicas.map(|replica| row(cluster, replica, voters.contains(&replica.me))).collect();
    board.markers.push(Marker::line(now, text!("scene-dynamodb-now")));
    scene.board = Some(Board::Clocks(board));
    scene.counters = cluster.availability_counters(partition);
    scene.legend = vec![
        Chip::new(text!("scene-dynamodb-lease")).hue(partition + 1),
        Chip::new(text!("scene-dynamodb-lease-rest")).hue(partition + 1).fill(Fill::Pending),
        Chip::new(text!("scene-dynamodb-lease-wait")).fill(Fill::Hatched).tone(Tone::Waiting),
    ];
}

fn row(cluster: &Cluster<'_>, replica: &Replica, is_voter: bool) -> Track {
    let (now, terms) = (cluster.elapsed(replica), &replica.recent.terms);
    let true_time = |elapsed: Nanos| true_time(cluster, replica, elapsed);
    let mut row = Track::new(Header::node(replica.me.0).note(map::role(cluster, replica, is_voter)));
    for (index, term) in terms.iter().enumerate() {
        let is_current = replica.leader_state.is_some() && index + 1 == terms.len();
        let waited_until =
            term.served.unwrap_or(if is_current { replica.old_lease_end.max(now) } else { term.until });
        if waited_until >= term.elected + cluster.layout.config.heartbeat {
            let wait = Span::bar(true_time(term.elected), true_time(waited_until)).id("lease-wait");
            row.push(wait.fill(Fill::Hatched).tone(Tone::Waiting).label(text!("scene-dynamodb-waits")));
        }
        if let Some(served) = term.served {
            push_lease(&mut row, cluster, replica.partition, true_time(served), true_time(term.until));
        }
    }
    if let Some((from, until)) = forgotten_lease(cluster, replica) {
        push_lease(&mut row, cluster, replica.partition, from, until);
    }
    row
}

/// Converts a replica's elapsed time to true time.
fn true_time(cluster: &Cluster<'_>, replica: &Replica, elapsed: Nanos) -> Nanos {
    cluster.context.now().saturating_add(elapsed).saturating_sub(cluster.elapsed(replica))
}

/// The lease that a replica held before it crashed, as its followers remember it.
fn forgotten_lease(cluster: &Cluster<'_>, replica: &Replica) -> Option<(Nanos, Nanos)> {
    let grants = cluster.replicas(replica.region, replica.partition).filter_map(|peer| {
        let (from, until) = *peer.recent.granted.get(&replica.me)?;
        Some((true_time(cluster, peer, from), true_time(cluster, peer, until)))
    });
    grants.max_by_key(|(_, until)| *until).filter(|_| replica.recent.terms.is_empty())
}

/// Draws a lease. If its heartbeats have stopped, the part after the last one is marked.
fn push_lease(row: &mut Track, cluster: &Cluster<'_>, partition: u32, from: Nanos, until: Nanos) {
    let (config, now) = (&cluster.layout.config, cluster.context.now());
    let renewed = until.saturating_sub(config.usable_lease()).max(from);
    let is_lapsing = now > renewed.saturating_add(2 * config.heartbeat);
    let held_until = if is_lapsing { renewed } else { now.min(until) };
    row.push(
        Span::bar(from, held_until).id("lease").hue(partition + 1).label(text!("scene-dynamodb-holds-lease")),
    );
    let rest = Span::bar(held_until, until);
    row.push(if is_lapsing {
        rest.id("old-lease").fill(Fill::Tinted).tone(Tone::Bad).label(text!("scene-dynamodb-not-renewed"))
    } else {
        rest.id("lease").hue(partition + 1).fill(Fill::Pending)
    });
}
