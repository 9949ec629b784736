//! The logs board: the writes that each server has, and those that have reached the tail.

use netsplit_sim::scene::{
    Board, Bracket, Chip, Counter, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks, count,
};
use netsplit_sim::text;

use super::{Chain, HUE};
use crate::Server;

/// The number of writes on the board, unless more are in flight. The axis moves in steps of `STEP`.
const WINDOW: u64 = 40;
const STEP: u64 = 10;
/// A healthy chain rarely has this many writes in flight.
const BACKLOG: u64 = 8;

fn last_write(server: &Server) -> u64 {
    server.state.as_ref().map_or(0, |state| state.last)
}

pub(super) fn draw(chain: &Chain<'_>, scene: &mut Scene) {
    let members = || chain.servers.iter().filter(|server| chain.position(server).is_some());
    let newest = members().map(|server| last_write(server)).max().unwrap_or(0);
    // A server that has just restarted counts everything on its disk as clean.
    let known = members().filter(|server| server.can_read).map(|server| server.clean);
    let forgotten = chain.servers.iter().map(|server| server.commit_before_crash.min(newest));
    let committed = known.chain(forgotten).max().unwrap_or(0);
    let to = (newest + 1).next_multiple_of(STEP).max(WINDOW);
    let from = (to - WINDOW).min(committed / STEP * STEP);

    let mut board = Tracks::new(text!("scene-chain-logs"), from, to)
        .axis(text!("scene-chain-axis"))
        .scale("scene-chain-scale");
    board.rows = chain.servers.iter().map(|server| row(chain, server, committed, newest)).collect();
    board.markers.push(Marker::line(committed, text!("scene-chain-commit-point")).id("committed"));
    let in_flight = newest.saturating_sub(committed);
    let tone = if in_flight < BACKLOG { Tone::Normal } else { Tone::Warning };
    board.brackets.push(Bracket::new(
        "in-flight",
        committed,
        newest,
        Note::new(text!("scene-chain-in-flight"), tone),
    ));
    scene.board = Some(Board::Logs(board));

    scene.legend = vec![
        Chip::new(text!("scene-committed")).hue(HUE),
        Chip::new(text!("scene-chain-legend-pending")).hue(HUE).fill(Fill::Pending),
        Chip::new(text!("scene-chain-legend-missing")).fill(Fill::Missing),
    ];
    scene.counters.push(Counter::count(text!("scene-chain-committed"), committed));
    scene.counters.push(Counter::count(text!("scene-chain-pending"), in_flight).tone(tone));
}

fn row(chain: &Chain<'_>, server: &Server, committed: u64, newest: u64) -> Track {
    let last = last_write(server);
    let is_member = chain.position(server).is_some();
    let mut row = Track::new(Header::node(server.me.0).note(chain.role(server)));
    if !is_member {
        let stale = Span::cells(0, last).fill(Fill::Faded);
        return row.with(stale).note(Note::new(text!("scene-chain-removed"), Tone::Warning));
    }
    row.push(Span::cells(0, last.min(committed)).hue(HUE));
    row.push(Span::cells(committed, last).hue(HUE).fill(Fill::Pending));
    let missing = Span::cells(last, newest).fill(Fill::Missing);
    row.push(if server.state.is_none() { missing.label(text!("scene-chain-no-snapshot")) } else { missing });
    if let Some((from, to)) = *server.skipped {
        row.push(Span::cells(from, to).fill(Fill::Lost));
        row.note = Note::new(text!("scene-chain-skipped", count = count(to - from)), Tone::Bad);
    }
    row
}
