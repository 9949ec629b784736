//! Makes the thumbnail on a gallery card: a bold crop of one moment, without text.
//!
//! 1. **Choose** the map or the board, whichever holds the first subject (this file).
//! 2. **Drop** the text, and whatever is neither in the spotlight nor faulty (`keep`).
//! 3. **Crop** to what is left, and close up the empty space (`crop`).
//! 4. **Strengthen** the rest: tints become solid, strokes get wider, and nothing is dimmed (`marks`).
//!
//! A board that is too small to fill the card stands beside the map. A map of plain nodes would be mostly empty without its text, so
//! `nodes` draws it again with larger ones.

mod crop;
mod keep;
mod marks;
mod nodes;
mod simplify;
#[cfg(test)]
mod tests;

use netsplit_sim::scene::{Board, Layout};

use self::crop::Projection;
use self::marks::{Kind, Mark};
use self::simplify::simplify;
use crate::geometry::{Rect, point};
use crate::painter::Painter;
use crate::picture::{Options, Picture, Spotlight};
use crate::shape::{Color, Figure, Shape};
use crate::snapshot::{Actor, InFlight, LinkState, Snapshot};

/// The bounds of a thumbnail. A unit is half a pixel, so that whole numbers are precise enough.
pub const BOUNDS: Rect = Rect { x: 0.0, y: 0.0, width: 560.0, height: 248.0 };

/// The space that stays free at the card's edges.
const MARGIN: (f64, f64) = (28.0, 20.0);
const MAX_CELLS_PER_ROW: usize = 12;
/// How much more one axis of a board may be enlarged than the other.
const MAX_STRETCH: f64 = 2.4;
/// A board with at most this many marks says too little alone. It stands beside the map, with this share of the width.
const MAX_SMALL_BOARD_MARKS: usize = 5;
const SMALL_BOARD_SHARE: f64 = 0.42;

/// Returns the shapes of a thumbnail with these [`BOUNDS`]. Backdrops and rings may reach beyond them.
pub fn thumbnail(snapshot: &Snapshot, spotlight: &Spotlight, messages: &[InFlight]) -> Vec<Shape> {
    let spotlight = &Spotlight { subjects: spotlight.subjects.clone(), callout: String::new() };
    let snapshot = &without_labels(snapshot, spotlight);
    let painter = &Painter::new(snapshot, spotlight);
    let lay_out = |(width, height), is_board: bool| {
        let options = Options { spotlight: spotlight.clone(), ..Options::new(width, height) };
        Picture::new(snapshot, &Options { hides_map: is_board, hides_board: !is_board, ..options })
    };
    let map = lay_out(map_size(snapshot), false);
    let room = BOUNDS.inset(MARGIN.0, MARGIN.1);
    let Some(board) = &snapshot.scene.board else { return simplify(draw_map(painter, &map, messages, room)) };
    let mut layouts = board_sizes(board).iter().map(|size| {
        let picture = lay_out(*size, true);
        (keep::of_board(board, &picture), picture)
    });
    let simplest = layouts.next().unwrap_or_default();
    let (marks, picture) =
        layouts.rfind(|(marks, _)| longest_row(marks) <= MAX_CELLS_PER_ROW).unwrap_or(simplest);
    if !chooses_board(painter, &map, &picture, &marks) {
        return simplify(draw_map(painter, &map, messages, room));
    }
    let is_queue = matches!(board, Board::Queue(_));
    let max_stretch = match board {
        Board::Ring(_) => 1.0,
        Board::Queue(_) => 1.25,
        _ => MAX_STRETCH,
    };
    let whole = Projection::fitting(&marks, room, max_stretch);
    let is_small = content(&marks).filter(|mark| !mark.is_fault_symbol()).count() <= MAX_SMALL_BOARD_MARKS
        || whole.width() < room.width * 0.6;
    if !is_small || is_queue || picture.is_board_only || !has_plain_nodes(snapshot) {
        return simplify(whole.apply(&marks));
    }
    let width = room.width * SMALL_BOARD_SHARE;
    let beside = Projection::fitting(&marks, room.trim_left(room.width - width), max_stretch);
    let map = nodes::draw(painter, &map, messages, room.trim_right(width + MARGIN.0 * 2.0));
    let x = room.right() - width - MARGIN.0;
    let divider = Figure::Paths(vec![vec![point(x, 0.0), point(x, BOUNDS.height)]]);
    let divider = Shape::new(divider, None, Some(Color::HAIRLINE.stroke(2.0)));
    simplify([map, vec![divider], beside.apply(&marks)].concat())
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
        _ if content(marks).next().is_none() => false,
        _ if snapshot.scene.layout != Layout::Balanced || has_chart => true,
        Some(first) if is_only_on_board(first) => true,
        _ if !has_plain_nodes(snapshot) => false,
        // Healthy nodes say little without their text, so a colorful board with a later subject takes precedence.
        Some(_) => !has_fault && colors.len() > 2 && subjects.iter().any(is_only_on_board),
        None => colors.len() > if has_fault { 2 } else { 1 },
    }
}

fn draw_map(painter: &Painter<'_>, map: &Picture, messages: &[InFlight], room: Rect) -> Vec<Shape> {
    if has_plain_nodes(painter.snapshot) {
        nodes::draw(painter, map, messages, room)
    } else if painter.snapshot.ring_overlay().is_some() {
        let marks = keep::of_ring(map);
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

/// Returns a copy that needs no room for labels, and whose queue is short.
fn without_labels(original: &Snapshot, spotlight: &Spotlight) -> Snapshot {
    let mut snapshot = original.clone();
    snapshot.translate = |_| String::new();
    for actor in &mut snapshot.actors {
        actor.kind.clear();
        actor.state.text.clear();
    }
    if let Some(Board::Queue(queue)) = &mut snapshot.scene.board {
        keep::shorten_queue(&Painter::new(original, spotlight), queue);
    }
    snapshot
}
