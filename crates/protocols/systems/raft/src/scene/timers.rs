//! The board of election timers and leader leases.

use netsplit_sim::scene::{Chip, Fill, Header, Marker, SceneContext, Span, Track, Tracks, duration};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use crate::server::Server;
use netsplit_parts::raft::{Replica, Role};

pub(super) fn board(servers: &[(usize, &Server)], context: &SceneContext<'_>) -> Tracks {
    let now = context.now();
    // The axis moves in steps of half the longest timeout, and always includes the end of every timer.
    let longest = servers.iter().map(|(_, server)| server.longest_timeout()).max().unwrap_or(0);
    let step = (longest / 2).max(1);
    let from = (now / step).saturating_sub(2) * step;
    let mut board = Tracks::new(text!("scene-raft-timers"), from, from + 5 * step);
    board.subtitle = text!("scene-raft-timers-subtitle");

    let replicas = servers.iter().map(|(node, server)| (*node as u32, &server.replica));
    let replicas: Vec<(u32, &Replica)> = replicas.filter(|(node, _)| context.is_present(*node)).collect();
    let timers: Vec<_> =
        replicas.iter().map(|(node, replica)| election_timer(*node, replica, context)).collect();
    let first_expiry = timers.iter().flatten().map(|(_, expiry)| *expiry).min();
    for (&(node, replica), timer) in replicas.iter().zip(timers) {
        let header = Header::node(node).note(text!("scene-raft-term", term = replica.term));
        let mut track = Track::new(header);
        if let Some((start, expiry)) = timer {
            let id = if Some(expiry) == first_expiry { "first-timeout" } else { "timers" };
            let bar = Span::bar(start, expiry).id(id).hue(replica.term as u32).fill(Fill::Tinted);
            track.push(bar.label(text!("scene-raft-timeout", duration = duration(replica.election_timeout))));
        }
        track.spans.extend(lease(node, replica, context));
        board.rows.push(track);
    }
    board.markers.push(Marker::line(now, text!("scene-raft-now")));
    board
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-raft-legend-timer")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-raft-lease")).hue(1),
    ]
}

/// Returns when a running election timer was set, and when it expires.
fn election_timer(node: u32, replica: &Replica, context: &SceneContext<'_>) -> Option<(Nanos, Nanos)> {
    let is_waiting = context.is_up(node) && replica.role != Role::Leader && !replica.is_excluded();
    let start = context.true_time(node, replica.election_started);
    is_waiting.then_some((start, start + replica.election_timeout))
}

fn lease(node: u32, replica: &Replica, context: &SceneContext<'_>) -> Option<Span> {
    let until = context.true_time(node, replica.lease_until);
    let bar = Span::bar(until.saturating_sub(replica.lease()), until).id("lease").hue(replica.term as u32);
    (replica.lease() > 0 && replica.lease_until > 0).then(|| bar.label(text!("scene-raft-lease")))
}
