//! The clocks board: when each contender believed that it held the lock, and when watch events woke it up.

use netsplit_sim::scene::{Board, Chip, Fill, Header, Marker, Scene, Span, Tone, Track, Tracks};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::LOCK_HUE;
use super::ensemble::Ensemble;
use crate::Contender;

/// The board scrolls by this many hold times, or session timeouts if the lock is never released.
const STEP: u64 = 3;

pub(super) fn add_board(scene: &mut Scene, ensemble: &Ensemble<'_>) {
    let (now, config) = (ensemble.context.now(), &ensemble.latest.1.config);
    let step = STEP * if config.hold > 0 { config.hold } else { config.timeout() };
    let from = (now / step).saturating_sub(1) * step;
    let mut tracks = Tracks::new(text!("scene-zk-lock"), from, from + 2 * step);
    let expiry = last_expiry(ensemble);
    tracks.rows =
        ensemble.contenders.iter().map(|(node, contender)| row(ensemble, *node, contender, expiry)).collect();
    if let Some((_, at)) = expiry {
        tracks.markers.push(Marker::line(at, text!("scene-zk-expiry")).id("expiry").tone(Tone::Bad));
    }
    scene.board = Some(Board::Clocks(tracks));
    scene.legend = vec![
        Chip::new(text!("scene-zk-legend-holds")).hue(LOCK_HUE),
        Chip::new(text!("scene-zk-legend-expired")).fill(Fill::Hatched).tone(Tone::Bad),
        Chip::new(text!("scene-zk-legend-wakeup")).tone(Tone::Warning),
    ];
}

/// Returns the session that expired last, and the true time of its expiry.
fn last_expiry(ensemble: &Ensemble<'_>) -> Option<(u64, Nanos)> {
    let expiries = ensemble.servers.iter().filter_map(|(node, server)| {
        server.recent.0.expiry.map(|(session, at)| (session, ensemble.true_time(*node, at)))
    });
    expiries.max_by_key(|(_, at)| *at)
}

fn row(ensemble: &Ensemble<'_>, node: u32, contender: &Contender, expiry: Option<(u64, Nanos)>) -> Track {
    let mut track = Track::new(Header::node(node).id(format!("lock-{}", ensemble.context.name(node))));
    for turn in &contender.recent.0.turns {
        let from = ensemble.true_time(node, turn.from);
        let to = turn.to.map_or(ensemble.context.now(), |to| ensemble.true_time(node, to));
        let valid_until =
            expiry.filter(|(session, _)| *session == turn.session).map_or(to, |(_, at)| at.min(to));
        track.push(Span::bar(from, valid_until).hue(LOCK_HUE).label(text!("scene-zk-holds")));
        let overstay = Span::bar(valid_until, to).id("expired-holder").fill(Fill::Hatched).tone(Tone::Bad);
        track.push(overstay.label(text!("scene-zk-expired-holder")));
    }
    for at in &contender.recent.0.wakeups {
        track.push(Span::point(ensemble.true_time(node, *at)).id("wakeups").tone(Tone::Warning));
    }
    track
}
