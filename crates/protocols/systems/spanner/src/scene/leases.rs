//! The board that shows each group's leader leases, and below them what the clients experienced.

use netsplit_parts::names::format_key;
use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, duration,
};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{small, text};

use super::Cluster;
use crate::library::Library;
use crate::message::group_name;
use crate::recent::{BLOCKED_AFTER, RequestOutcome, Term};

pub(super) const IDS: &[&str] = &["lease", "lease-wait", "lock", "answered", "timeouts", "waiting"];

const MAX_CLIENTS: usize = 3;
const MIN_WINDOW: Nanos = 20 * SECOND;
/// The window moves by this fraction of its width at a time.
const WINDOW_STEPS: u64 = 5;

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>) {
    let (now, groups) = (cluster.context.now(), cluster.config.groups);
    let step = (cluster.config.lease * 5 / 2).max(MIN_WINDOW) / WINDOW_STEPS;
    let to = (now / step + 1).max(WINDOW_STEPS) * step;
    let mut board = Tracks::new(text!("scene-spanner-leases"), to - WINDOW_STEPS * step, to)
        .subtitle(text!("scene-spanner-leases-subtitle", lease = duration(cluster.config.lease)))
        .axis(text!("scene-spanner-time"));
    board.rows.extend((0..groups).map(|group| lease_row(cluster, group)));
    board.rows.extend(lock_row(cluster, board.from));
    let clients = cluster.libraries.iter().take(MAX_CLIENTS);
    board.rows.extend(clients.map(|(client, library)| client_row(cluster, *client, library)));
    board.markers.push(Marker::line(now, text!("scene-spanner-now")));
    scene.board = Some(Board::Clocks(board));

    let tally = &cluster.context.core.tally;
    scene.counters = vec![
        Counter::part(
            text!("scene-spanner-groups-available"),
            cluster.available_groups().into(),
            groups.into(),
        ),
        Counter::answered(tally.ok),
        Counter::failed(tally.failed, Tone::Bad),
    ];
    scene.legend = vec![
        Chip::new(text!("scene-spanner-lease")).hue(1),
        Chip::new(text!("scene-spanner-lease-rest")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-spanner-lease-wait")).fill(Fill::Hatched).tone(Tone::Warning),
    ];
}

/// Combines the votes of a group's replicas into leases, in true time and in order.
fn terms(cluster: &Cluster<'_>, group: u32) -> Vec<Term> {
    let mut votes = Vec::new();
    for (node, server) in cluster.nodes() {
        for vote in server.replicas.get(group as usize).iter().flat_map(|replica| &replica.recent.terms) {
            let [from, heard, until] =
                [vote.from, vote.heard, vote.until].map(|it| cluster.context.true_time(node, it));
            votes.push(Term { leader: vote.leader, from, heard, until });
        }
    }
    small::sort_by_key(&mut votes, |vote| vote.from);
    let mut terms: Vec<Term> = Vec::new();
    for vote in votes {
        match terms.last_mut() {
            Some(term) if term.leader == vote.leader && vote.from <= term.until => {
                (term.heard, term.until) = (term.heard.max(vote.heard), term.until.max(vote.until));
            }
            Some(term) => {
                term.until = term.until.min(vote.from);
                terms.push(vote);
            }
            None => terms.push(vote),
        }
    }
    terms
}

fn lease_row(cluster: &Cluster<'_>, group: u32) -> Track {
    let (now, hue) = (cluster.context.now(), group + 1);
    let mut row = Track::new(Header::new(text!("scene-spanner-group", name = group_name(group))).hue(hue));
    for term in terms(cluster, group) {
        let leader = cluster.context.name(term.leader.0);
        let is_silent = now.min(term.until) > term.heard + 3 * cluster.config.heartbeat;
        let is_lost = is_silent || now < term.until && !cluster.reaches_majority(term.leader.0);
        let led_until = if is_lost { term.heard } else { now }.min(term.until);
        let label = text!("scene-spanner-leader-is", node = leader);
        row.push(Span::bar(term.from, led_until).id("lease").hue(hue).label(label));
        let rest = Span::bar(led_until, term.until);
        row.push(if is_lost {
            let label = text!("scene-spanner-waits-for-lease", node = leader);
            rest.id("lease-wait").fill(Fill::Hatched).tone(Tone::Warning).label(label)
        } else {
            rest.id("lease").hue(hue).fill(Fill::Pending)
        });
    }
    row
}

/// The locks of a prepared transaction that is or was blocked, if that is visible after `window_start`. A
/// story has to ask for this row.
fn lock_row(cluster: &Cluster<'_>, window_start: Nanos) -> Option<Track> {
    let mut replicas =
        cluster.nodes().flat_map(|(node, server)| server.replicas.iter().map(move |replica| (node, replica)));
    replicas.find_map(|(node, replica)| {
        let prepare = replica.recent.prepare.as_ref()?;
        let is_open =
            replica.leader_state.as_ref().is_some_and(|state| state.active.contains_key(&prepare.txn));
        let from = cluster.context.true_time(node, prepare.from);
        let (until, note) = match prepare.until {
            Some(until) => (
                cluster.context.true_time(node, until),
                Note::new(text!("scene-spanner-released"), Tone::Good),
            ),
            None => (is_open.then_some(cluster.context.now())?, Note::default()),
        };
        let is_blocked = until >= from + BLOCKED_AFTER && until > window_start;
        let bar = Span::bar(from, until).id("lock").fill(Fill::Tinted).tone(Tone::Warning);
        let row = Track::new(Header::new(text!("scene-spanner-lock-on", key = format_key(prepare.key))))
            .with(bar.label(text!("scene-spanner-in-doubt")));
        (is_blocked && cluster.context.subjects.is_empty() || cluster.context.is_subject("lock"))
            .then(|| row.note(note))
    })
}

fn client_row(cluster: &Cluster<'_>, client: u32, library: &Library) -> Track {
    let mut row = Track::new(Header::node(client));
    let mut end = 0;
    for period in &library.recent.periods {
        end = cluster.context.true_time(client, period.until);
        let bar = Span::bar(cluster.context.true_time(client, period.from), end);
        // Short periods get no label, because it would stand beside them and seem to describe a gap.
        let is_long = period.until >= period.from + 3 * SECOND;
        let (id, tone, label) = match period.outcome {
            RequestOutcome::Answered => ("answered", Tone::Good, text!("scene-spanner-answered")),
            RequestOutcome::Delayed => ("answered", Tone::Waiting, text!("scene-spanner-delayed")),
            RequestOutcome::TimedOut => ("timeouts", Tone::Bad, text!("scene-spanner-timeouts")),
        };
        row.push(bar.id(id).fill(Fill::Tinted).tone(tone).label(if is_long { label } else { String::new() }));
    }
    if let Some(pending) = library.pending.values().next() {
        let (from, now) =
            (cluster.context.true_time(client, *pending.started).max(end), cluster.context.now());
        let label = if now >= from + SECOND { text!("scene-spanner-waiting") } else { String::new() };
        row.push(Span::bar(from, now).id("waiting").fill(Fill::Pending).tone(Tone::Waiting).label(label));
    }
    row
}
