//! The clocks board: when each contender believed that it held the lock, and when watch events woke it up.

use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::scene::{
    Board, Bracket, Chip, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks,
};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::LOCK_HUE;
use super::ensemble::Ensemble;
use crate::Contender;

pub(super) fn add_board(scene: &mut Scene, ensemble: &Ensemble<'_>) {
    let (now, config) = (ensemble.context.now(), &ensemble.latest.1.config);
    // The axis spans six hold times, or three session timeouts if the lock is never released.
    let (step, steps) = if config.hold > 0 { (3 * config.hold, 2) } else { (config.session_timeout(), 3) };
    let from = (now / step).saturating_sub(steps - 1) * step;
    let mut tracks = Tracks::new(text!("scene-zk-lock"), from, from + steps * step);
    let expiry = last_expiry(ensemble);
    tracks.rows =
        ensemble.contenders.iter().map(|(node, contender)| row(ensemble, *node, contender, expiry)).collect();
    if let Some((_, at)) = expiry {
        tracks.markers.push(Marker::line(at, text!("scene-zk-expiry")).id("expiry").tone(Tone::Bad));
    }
    tracks.markers.push(Marker::line(now, text!("scene-zk-now")));
    tracks.brackets.extend(last_isolation(ensemble).filter(|bracket| bracket.to > from));
    scene.board = Some(Board::Clocks(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-zk-legend-holds")).hue(LOCK_HUE),
        Chip::new(text!("scene-zk-legend-expired")).fill(Fill::Hatched).tone(Tone::Bad),
        Chip::new(text!("scene-zk-legend-wakeup")).tone(Tone::Warning),
    ];
}

/// Returns the last time that a partition separated a contender from all servers.
fn last_isolation(ensemble: &Ensemble<'_>) -> Option<Bracket> {
    let (core, now) = (ensemble.context.core, ensemble.context.now());
    core.entries.iter().rev().find_map(|entry| {
        let Entry::Fault(fault) = entry else { return None };
        let FaultKind::Partition(sides) = &fault.kind else { return None };
        let node = sides.iter().map(|side| core.selected(side)).find_map(|side| {
            let contains = |node: &u32| side.iter().any(|member| member.0 == *node);
            let has_server = ensemble.servers.iter().any(|(node, _)| contains(node));
            ensemble.contenders.iter().map(|(node, _)| *node).find(|node| !has_server && contains(node))
        })?;
        let until = fault.duration.map_or(now, |duration| now.min(fault.at.saturating_add(duration)));
        let note = Note::new(text!("scene-zk-cut-off", node = ensemble.context.name(node)), Tone::Warning);
        (fault.at <= now).then(|| Bracket::new("cut-off", fault.at, until, note))
    })
}

/// Returns the session that expired last, and the true time of its expiry.
fn last_expiry(ensemble: &Ensemble<'_>) -> Option<(u64, Nanos)> {
    let expiries = ensemble.servers.iter().filter_map(|(node, server)| {
        server.recent.expiry.map(|(session, at)| (session, ensemble.true_time(*node, at)))
    });
    expiries.max_by_key(|(_, at)| *at)
}

fn row(ensemble: &Ensemble<'_>, node: u32, contender: &Contender, expiry: Option<(u64, Nanos)>) -> Track {
    let mut track = Track::new(Header::node(node).id(format!("lock-{}", ensemble.context.name(node))));
    for tenure in &contender.recent.tenures {
        let from = ensemble.true_time(node, tenure.from);
        let to = tenure.to.map_or(ensemble.context.now(), |to| ensemble.true_time(node, to));
        let valid_until =
            expiry.filter(|(session, _)| *session == tenure.session).map_or(to, |(_, at)| at.min(to));
        let is_over = valid_until < ensemble.context.now();
        let label = if is_over { text!("scene-zk-held") } else { text!("scene-zk-holds") };
        track.push(Span::bar(from, valid_until).hue(LOCK_HUE).label(label));
        let overstay = Span::bar(valid_until, to).id("expired-holder").fill(Fill::Hatched).tone(Tone::Bad);
        let label = if tenure.to.is_some() {
            text!("scene-zk-past-expired-holder")
        } else {
            text!("scene-zk-expired-holder")
        };
        track.push(overstay.label(label));
    }
    for at in &contender.recent.wakeups {
        track.push(Span::point(ensemble.true_time(node, *at)).id("wakeups").tone(Tone::Warning));
    }
    track
}
