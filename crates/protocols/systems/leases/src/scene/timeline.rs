//! The board: each worker's leases over time, and below them what the store held.

use netsplit_sim::fault::{Entry, FaultKind, Selector};
use netsplit_sim::scene::{
    Board, Bracket, Fill, Header, Marker, Note, Span, Tone, Track, Tracks, Transfer, TransferRows, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Cluster, hue, summary};
use crate::recent::{Grant, LateRequest};
use crate::worker::Worker;

const MIN_WINDOW: Nanos = 20 * SECOND;
/// The window moves by this fraction of its width at a time.
const WINDOW_STEPS: u64 = 5;
/// The number of the document's keys that a bar names.
const MAX_KEYS: usize = 2;

pub(super) fn board(cluster: &Cluster<'_>) -> Board {
    let now = cluster.context.now();
    let ttl = cluster.config.ttl;
    let step = (3 * ttl).max(MIN_WINDOW) / WINDOW_STEPS;
    let to = (now / step + 2).max(WINDOW_STEPS) * step;
    let mut board = Tracks::new(text!("scene-leases-title"), to - WINDOW_STEPS * step, to)
        .subtitle(text!("scene-leases-subtitle", ttl = duration(ttl)))
        .axis(text!("scene-leases-time"));
    board.rows = cluster.workers.iter().map(|(node, worker)| worker_row(cluster, *node, worker)).collect();
    board.rows.push(store_row(cluster));
    if let Some(late) = &cluster.store.1.recent.late {
        add_late_request(&mut board, cluster, late);
    }
    board.brackets.extend(last_pause(cluster));
    board.markers.push(Marker::line(now, text!("scene-leases-now")));
    Board::Clocks(board)
}

fn worker_row(cluster: &Cluster<'_>, node: u32, worker: &Worker) -> Track {
    let now = cluster.context.now();
    let mut row = Track::new(Header::node(node));
    for grant in cluster.grants.iter().filter(|grant| grant.holder.0 == node) {
        let bar = |from, to| {
            Span::bar(from, to).id(format!("lease-{}", cluster.context.name(node))).hue(hue(grant.token))
        };
        let label = text!("scene-leases-lease-with", token = grant.token);
        let reached = now.min(grant.until);
        // The label moves into the elapsed part once that is a quarter of the lease.
        let is_young = 3 * reached.saturating_sub(grant.from) < grant.until - reached;
        let (past_label, future_label) =
            if is_young { (String::new(), label) } else { (label, String::new()) };
        row.push(bar(grant.from, reached).label(past_label));
        row.push(bar(reached, grant.until).fill(Fill::Pending).label(future_label));
        let overrun = Span::bar(grant.until, claimed_until(cluster, worker, grant)).id("overrun");
        row.push(overrun.fill(Fill::Hatched).tone(Tone::Bad).label(text!("scene-leases-overrun")));
    }
    row
}

/// The time until which a worker has believed that it holds this lease, or 0 if that is not known.
fn claimed_until(cluster: &Cluster<'_>, worker: &Worker, grant: &Grant) -> Nanos {
    match *worker.given_up {
        _ if worker.token == Some(grant.token) => cluster.context.now(),
        Some((token, at)) if token == grant.token => cluster.context.true_time(grant.holder.0, at),
        _ => 0,
    }
}

fn store_row(cluster: &Cluster<'_>) -> Track {
    let (node, store) = cluster.store;
    let versions = &store.recent.versions;
    let starts = || versions.iter().map(|version| cluster.context.true_time(node, version.from));
    let ends = starts().skip(1).chain([cluster.context.now()]);
    let bars = versions.iter().zip(starts().zip(ends)).map(|(version, (from, to))| {
        let bar =
            Span::bar(from, to.max(from + 1)).fill(Fill::Tinted).label(summary(&version.document, MAX_KEYS));
        if version.is_stale {
            bar.id("stale-document").tone(Tone::Bad)
        } else {
            bar.id("document").hue(hue(version.token))
        }
    });
    bars.fold(Track::new(Header::node(node)), Track::with)
}

/// Adds a row for the request, with an arrow from the worker that sent it.
fn add_late_request(board: &mut Tracks, cluster: &Cluster<'_>, late: &LateRequest) {
    let at = cluster.context.true_time(cluster.store.0, late.at);
    let point = Span::point(at).id("late-write");
    let last = board.rows.len();
    let point = match &late.overwritten {
        Some(lost) => {
            let label = text!("scene-leases-accepted", token = late.token, lost = summary(lost, 1));
            point.tone(Tone::Bad).label(label)
        }
        None => point.fill(Fill::Lost).label(text!(
            "scene-leases-rejected",
            token = late.token,
            newest = late.newest
        )),
    };
    board.rows.push(Track::new(Header::new(text!("scene-leases-late-writes"))).with(point));
    board.transfers.push(
        Transfer::new(TransferRows { source: late.worker.index(), target: last }, at, at + 1)
            .hue(hue(late.token)),
    );
}

/// The last time that a worker was paused.
fn last_pause(cluster: &Cluster<'_>) -> Option<Bracket> {
    let now = cluster.context.now();
    cluster.context.core.entries.iter().rev().find_map(|entry| {
        let Entry::Fault(fault) = entry else { return None };
        let (FaultKind::Pause, [Selector::Node(node)]) = (&fault.kind, &fault.from[..]) else { return None };
        let until = fault.duration.map_or(now, |duration| now.min(fault.at.saturating_add(duration)));
        let note =
            Note::new(text!("scene-leases-paused", node = cluster.context.name(node.0)), Tone::Warning);
        (fault.at <= now && node.index() < cluster.workers.len())
            .then(|| Bracket::new("pause", fault.at, until, note))
    })
}
