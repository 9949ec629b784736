//! The board of the lock over time: what each contender believes, and the lease that the leader honors.

use netsplit_sim::fault::{Entry, FaultKind, Selector};
use netsplit_sim::scene::{
    Bracket, Chip, Fill, Header, Marker, Note, SceneContext, Span, Tone, Track, Tracks,
};
use netsplit_sim::text;
use netsplit_sim::time::SECOND;

use super::Nodes;
use crate::{Session, is_lock_key};

const MAX_CONTENDER_ROWS: usize = 5;
/// The hue of the first contender. Lower ones would look like the first terms.
const FIRST_HUE: u32 = 2;

pub(super) fn board(nodes: &Nodes<'_>, context: &SceneContext<'_>) -> Tracks {
    let now = context.now();
    // The axis moves in steps of one TTL, and always includes the end of a lease that was just renewed.
    let ttl = nodes.contenders.iter().map(|(_, session)| session.ttl.max(session.config.ttl)).max();
    let step = ttl.unwrap_or(0).max(SECOND);
    let from = (now / step).saturating_sub(2) * step;
    let mut board = Tracks::new(text!("scene-etcd-leases"), from, from + 4 * step);
    for (node, session) in nodes.contenders.iter().take(MAX_CONTENDER_ROWS) {
        board.rows.push(contender_row(*node, session, hue(*node, nodes), context));
    }
    let leader_row = Track::new(Header::new(text!("scene-etcd-leader")));
    board.rows.push(match owner_lease(nodes, context) {
        Some(lease) => leader_row.with(lease),
        None => leader_row,
    });
    board.brackets.extend(last_pause(nodes, context).filter(|pause| pause.to > from));
    board.markers.push(Marker::line(now, text!("scene-etcd-now")));
    board
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-etcd-legend-held")).hue(FIRST_HUE),
        Chip::new(text!("scene-etcd-legend-left")).hue(FIRST_HUE).fill(Fill::Pending),
        Chip::new(text!("scene-etcd-legend-expired")).fill(Fill::Hatched).tone(Tone::Bad),
    ]
}

pub(super) fn hue(node: u32, nodes: &Nodes<'_>) -> u32 {
    FIRST_HUE + nodes.contenders.first().map_or(0, |(first, _)| node.saturating_sub(*first))
}

fn contender_row(node: u32, session: &Session, hue: u32, context: &SceneContext<'_>) -> Track {
    let (now, time) = (context.now(), |elapsed| context.true_time(node, elapsed));
    let mut track = Track::new(Header::node(node).hue(hue));
    let Some(tenure) = *session.last_tenure else { return track };
    let (end, deadline) = tenure.end.unwrap_or((context.status(node).elapsed, session.deadline));
    let (end, deadline) = (time(end), time(deadline));
    let held = Span::bar(time(tenure.start), end.min(deadline)).id(format!("lock-{}", context.name(node)));
    let label = if session.holds && now < deadline {
        text!("scene-etcd-tenure", revision = tenure.revision)
    } else {
        text!("scene-etcd-past-tenure", revision = tenure.revision)
    };
    track.push(held.hue(hue).label(label));
    let expired = Span::bar(deadline, end).id("expired").fill(Fill::Hatched).tone(Tone::Bad);
    let label = if session.holds { text!("scene-etcd-unaware") } else { text!("scene-etcd-was-unaware") };
    track.push(expired.label(label));
    if session.holds {
        track.push(
            Span::bar(now, deadline).id(format!("lock-{}", context.name(node))).hue(hue).fill(Fill::Pending),
        );
    } else if end >= deadline {
        track.note = Note::new(text!("scene-etcd-gave-up"), Tone::Warning);
    }
    track
}

/// Returns the lease of the oldest lock key, from its last renewal until it expires on the leader's clock.
fn owner_lease(nodes: &Nodes<'_>, context: &SceneContext<'_>) -> Option<Span> {
    let (leader, server) = nodes.servers.iter().max_by_key(|(_, server)| server.lessor.term)?;
    let lock_keys = server.store.keys.range_from(&crate::LOCK).take_while(|(key, _)| is_lock_key(**key));
    let key = lock_keys.map(|(_, key)| key).min_by_key(|key| key.create_revision)?;
    let (owner, session) = nodes.contenders.iter().find(|(node, _)| u64::from(*node) == key.value)?;
    let expiry = context.true_time(*leader, *server.lessor.expiry.get(&key.lease)?);
    let renewed = expiry.saturating_sub(*server.store.leases.get(&key.lease)?).min(context.now());
    let bar = Span::bar(renewed, expiry).id("lease").hue(hue(*owner, nodes)).fill(Fill::Tinted);
    let name = context.name(*owner);
    Some(if session.lease == key.lease {
        bar.label(text!("scene-etcd-lease", node = name))
    } else {
        bar.label(text!("scene-etcd-abandoned", node = name)).tone(Tone::Warning)
    })
}

/// Returns the last time that a contender was paused.
fn last_pause(nodes: &Nodes<'_>, context: &SceneContext<'_>) -> Option<Bracket> {
    let now = context.now();
    context.core.entries.iter().rev().find_map(|entry| {
        let Entry::Fault(fault) = entry else { return None };
        let (FaultKind::Pause, [Selector::Node(node)]) = (&fault.kind, &fault.from[..]) else { return None };
        let until = fault.duration.map_or(now, |duration| now.min(fault.at.saturating_add(duration)));
        let note = Note::new(text!("scene-etcd-paused", node = context.name(node.0)), Tone::Warning);
        let is_contender = nodes.contenders.iter().any(|(contender, _)| *contender == node.0);
        (fault.at <= now && is_contender).then(|| Bracket::new("pause", fault.at, until, note))
    })
}
