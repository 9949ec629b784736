//! The logs of one partition, on its storage nodes and on the log nodes.

use netsplit_sim::scene::{Board, Chip, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks};
use netsplit_sim::text;

use super::{Cluster, map};
use crate::replica::{MemberStatus, Replica};

/// The number of visible entries, and how far the window moves at a time.
const WINDOW: u64 = 80;
const WINDOW_STEP: u64 = 20;

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    let partition = cluster.focused_partition();
    let (home, voters) = (cluster.layout.home(0, partition), cluster.voters(0, partition));
    let takes_part = |it: &&Replica| it.log_only || home.contains(&it.me) || voters.contains(&it.me);
    let replicas: Vec<&Replica> = cluster.replicas(0, partition).filter(takes_part).collect();
    let committed = replicas.iter().map(|replica| replica.core.decided()).max().unwrap_or(0);
    let to = ((committed / WINDOW_STEP + 2) * WINDOW_STEP).max(WINDOW);
    let title = text!("scene-dynamodb-log-of", name = cluster.layout.name(partition));
    let mut board = Tracks::new(title, to - WINDOW, to).axis(text!("scene-dynamodb-entry"));
    board.rows = replicas
        .iter()
        .map(|replica| row(cluster, replica, voters.contains(&replica.me), committed))
        .collect();
    board.markers.push(Marker::line(committed, text!("scene-committed")).id("commit-index"));
    scene.board = Some(Board::Logs(board));
    scene.counters = cluster.availability_counters(partition);
    scene.legend = vec![
        Chip::new(text!("scene-dynamodb-log-and-items")).hue(partition + 1),
        Chip::new(text!("scene-dynamodb-log-only")).hue(partition + 1).fill(Fill::Tinted),
        Chip::new(text!("scene-uncommitted")).hue(partition + 1).fill(Fill::Pending),
    ];
}

fn row(cluster: &Cluster<'_>, replica: &Replica, is_voter: bool, committed: u64) -> Track {
    let (node, hue) = (replica.me.0, replica.partition + 1);
    if replica.status == MemberStatus::Copying && !is_voter {
        let state = if map::is_copying(cluster, replica) {
            Note::new(text!("scene-dynamodb-copying-log"), Tone::Waiting)
        } else {
            text!("scene-dynamodb-standby").into()
        };
        return Track::new(Header::node(node)).note(state);
    }
    let last = replica.last_slot();
    let entries = Span::cells(0, last.min(committed)).hue(hue);
    let row = Track::new(Header::node(node).note(map::role(cluster, replica, is_voter)))
        .with(if replica.log_only { entries.id("log-replica").fill(Fill::Tinted) } else { entries })
        .with(Span::cells(committed, last).hue(hue).fill(Fill::Pending));
    if !cluster.context.is_up(node) || !is_voter {
        row.with(Span::cells(last, committed).fill(Fill::Missing).label(text!("scene-dynamodb-missing")))
    } else if replica.log_only {
        row.note(text!("scene-dynamodb-votes-without-items"))
    } else {
        row
    }
}
