//! Makes the thumbnail on a gallery card: a few labeled shapes from one moment.
//!
//! 1. **Choose** the map or the board, whichever holds the first subject (this file).
//! 2. **Drop** whatever is neither in the spotlight nor faulty (`keep`), and the text that names none of the rest (`labels`).
//! 3. **Crop** to what is left, and close up the empty space (`crop`).
//! 4. **Strengthen** the rest: tints become solid, strokes get wider, and nothing is dimmed (`marks`).
//!
//! A map of plain nodes is mostly empty space, so `nodes` draws the few that matter again.

mod crop;
mod keep;
mod labels;
mod marks;
mod nodes;
mod simplify;
#[cfg(test)]
mod tests;

use netsplit_sim::scene::{Board, Layout};

use self::crop::Projection;
use self::marks::{Kind, Mark};
use self::simplify::simplify;
use crate::geometry::Rect;
use crate::painter::Painter;
use crate::picture::{Options, Picture, Spotlight};
use crate::shape::{Color, Shape};
use crate::snapshot::{Actor, InFlight, LinkState, Snapshot};

/// The bounds of a thumbnail. A unit is half a pixel, so that whole numbers are precise enough.
pub const BOUNDS: Rect = Rect { x: 0.0, y: 0.0, width: 560.0, height: 280.0 };

/// The space that stays free at the card's edges.
const MARGIN: (f64, f64) = (20.0, 16.0);
const MAX_CELLS_PER_ROW: usize = 12;
/// How much more one axis of a board may be enlarged than the other.
const MAX_STRETCH: f64 = 2.4;
/// A board with fewer marks than this says less than the map.
const MIN_BOARD_MARKS: usize = 2;

/// Returns the shapes of a thumbnail with these [`BOUNDS`]. Backdrops and rings may reach beyond them.
pub fn thumbnail(snapshot: &Snapshot, spotlight: &Spotlight, messages: &[InFlight]) -> Vec<Shape> {
    let spotlight = &Spotlight { subjects: spotlight.subjects.clone(), callout: String::new() };
    let painter = &Painter::new(snapshot, spotlight);
    let plain = &without_states(painter);
    let lay_out = |(width, height), is_board: bool| {
        let options = Options { spotlight: spotlight.clone(), ..Options::new(width, height) };
        Picture::new(plain, &Options { hides_map: is_board, hides_board: !is_board, ..options })
    };
    let map = lay_out(map_size(snapshot), false);
    let room = BOUNDS.inset(MARGIN.0, MARGIN.1);
    let Some(board) = &plain.scene.board else { return simplify(draw_map(painter, &map, messages, room)) };
    let mut layouts = board_sizes(board).iter().map(|size| {
        let picture = lay_out(*size, true);
        (keep::of_board(plain, board, &picture), picture)
    });
    let simplest = layouts.next().unwrap_or_default();
    let (marks, picture) =
        layouts.rfind(|(marks, _)| longest_row(marks) <= MAX_CELLS_PER_ROW).unwrap_or(simplest);
    if !chooses_board(painter, &map, &picture, &marks) {
        return simplify(draw_map(painter, &map, messages, room));
    }
    let max_stretch = match board {
        Board::Ring(_) => 1.0,
        Board::Queue(_) => 1.25,
        _ => MAX_STRETCH,
    };
    simplify(Projection::fitting(&marks, room, max_stretch).apply(&marks))
}

fn content(marks: &[Mark]) -> impl Iterator<Item = &Mark> {
    marks.iter().filter(|mark| mark.is_content())
}

/// Returns whether the thumbnail shows the board, of which it would keep these marks.
fn chooses_board(painter: &Painter<'_>, map: &Picture, board: &Picture, marks: &[Mark]) -> bool {
    let (snapshot, subjects) = (painter.snapshot, &painter.spotlight.subjects);
    let holds = |picture: &Picture, subject: &String| picture.anchors.iter().any(|(id, _)| id == subject);
    let is_only_on_board = |subject: &String| !holds(map, subject) && holds(board, subject);
    let mut colors: Vec<&str> =
        content(marks).map(Mark::color).filter(|color| *color != Color::INK).map(Color::token).collect();
    colors.sort_unstable();
    colors.dedup();
    let has_fault = !snapshot.partitions.is_empty()
        || snapshot.actors.iter().any(Actor::has_fault)
        || snapshot.links.iter().any(|link| link.state != LinkState::Busy);
    let has_chart = matches!(&snapshot.scene.board, Some(Board::Logs(tracks) | Board::Clocks(tracks)) if !tracks.graphs.is_empty());
    match subjects.iter().find(|subject| holds(map, subject) || holds(board, subject)) {
        _ if content(marks).count() < MIN_BOARD_MARKS => false,
        _ if !board.is_board_only && !marks.iter().any(|mark| mark.kind == Kind::Label) => false,
        _ if snapshot.scene.layout != Layout::Balanced || has_chart => true,
        Some(first) if is_only_on_board(first) => true,
        _ if !has_plain_nodes(snapshot) => false,
        // Healthy nodes say little, so a colorful board with a later subject takes precedence.
        Some(_) => !has_fault && colors.len() > 2 && subjects.iter().any(is_only_on_board),
        None => colors.len() > if has_fault { 2 } else { 1 },
    }
}

fn draw_map(painter: &Painter<'_>, map: &Picture, messages: &[InFlight], room: Rect) -> Vec<Shape> {
    if has_plain_nodes(painter.snapshot) {
        nodes::draw(painter, map, messages, room)
    } else if painter.snapshot.ring_overlay().is_some() {
        let marks = keep::of_ring(painter.snapshot, map);
        let subjects = map.anchors.iter().filter(|(id, _)| painter.is_subject(id)).map(|(_, area)| *area);
        Projection::of_ring(&marks, subjects.reduce(Rect::union), room).apply(&marks)
    } else {
        let marks = keep::of_machines(painter, map);
        Projection::fitting(&marks, room, MAX_STRETCH).apply(&marks)
    }
}

/// Returns whether the map's nodes are neither machines nor on a ring.
fn has_plain_nodes(snapshot: &Snapshot) -> bool {
    snapshot.scene.machines.is_empty() && snapshot.ring_overlay().is_none()
}

fn map_size(snapshot: &Snapshot) -> (f64, f64) {
    if snapshot.ring_overlay().is_some() { (300.0, 215.0) } else { (760.0, 340.0) }
}

/// Returns the sizes at which a board is simple, narrowest first. The narrower a log is, the more entries it merges.
fn board_sizes(board: &Board) -> &'static [(f64, f64)] {
    match board {
        Board::Logs(tracks) if tracks.graphs.is_empty() && tracks.lanes == 0 => {
            &[(215.0, 185.0), (300.0, 185.0), (400.0, 185.0)]
        }
        Board::Placement(_) => &[(420.0, 180.0)],
        Board::Queue(_) => &[(310.0, 160.0)],
        Board::Ring(_) => &[(440.0, 200.0)],
        Board::Transactions(_) => &[(620.0, 330.0)],
        _ => &[(420.0, 230.0)],
    }
}

/// Returns the largest number of cells that are side by side.
fn longest_row(marks: &[Mark]) -> usize {
    let tops = || marks.iter().filter(|mark| mark.kind == Kind::Cell).map(|cell| cell.bounds.y);
    tops().map(|top| tops().filter(|other| (*other - top).abs() < 0.5).count()).max().unwrap_or(0)
}

/// Returns a copy whose nodes need room only for their names, and whose queue is short.
fn without_states(original: &Painter<'_>) -> Snapshot {
    let mut snapshot = original.snapshot.clone();
    for actor in &mut snapshot.actors {
        actor.kind.clear();
        actor.state.text.clear();
    }
    if let Some(Board::Queue(queue)) = &mut snapshot.scene.board {
        keep::shorten_queue(original, queue);
    }
    snapshot
}
