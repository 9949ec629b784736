//! Makes the thumbnail on a gallery card: a bold crop of one moment, without text.
//!
//! 1. **Choose** the map or the board, whichever holds the first subject (this file).
//! 2. **Drop** the text, and whatever is neither in the spotlight nor faulty (`marks`).
//! 3. **Crop** to what is left, and close up the empty space (`crop`).
//! 4. **Strengthen** the rest: tints become solid, strokes get wider, and nothing is dimmed (`marks`).
//!
//! A map of plain nodes would be mostly empty without its text, so `nodes` draws it again with larger ones.

mod crop;
mod marks;
mod nodes;
mod simplify;
#[cfg(test)]
mod tests;

use netsplit_sim::scene::{Board, Layout, Queue, Tone, Tray};

use self::marks::Mark;
pub use self::simplify::simplify;
use crate::boards::headers;
use crate::geometry::Rect;
use crate::painter::Painter;
use crate::picture::{Options, Picture, Spotlight};
use crate::shape::Shape;
use crate::snapshot::{InFlight, Snapshot};

/// The bounds of a thumbnail. A unit is half a pixel, so that whole numbers are precise enough.
pub const BOUNDS: Rect = Rect { x: 0.0, y: 0.0, width: 560.0, height: 248.0 };

/// The most trays and squares that a queue keeps.
const MAX_TRAYS: usize = 4;
const MAX_SQUARES: u64 = 60;

/// Returns the shapes of a thumbnail, within [`BOUNDS`]. Without a spotlight, it shows the board if that has something
/// to tell.
pub fn thumbnail(snapshot: &Snapshot, spotlight: &Spotlight, messages: &[InFlight]) -> Vec<Shape> {
    let spotlight = &Spotlight { subjects: spotlight.subjects.clone(), callout: String::new() };
    let snapshot = &essentials(snapshot, spotlight);
    let lay_out = |(width, height), is_board: bool| {
        let options = Options { spotlight: spotlight.clone(), ..Options::new(width, height) };
        Picture::new(snapshot, &Options { hides_map: is_board, hides_board: !is_board, ..options })
    };
    let map = lay_out(map_size(snapshot), false);
    let board = snapshot.scene.board.as_ref().map(|board| lay_out(board_size(board), true));
    let board_marks = board.as_ref().map(|board| marks::of_board(&board.board)).unwrap_or_default();

    let holds = |picture: &Picture, subject: &String| picture.anchors.iter().any(|(id, _)| id == subject);
    let is_on_map = spotlight.subjects.iter().find_map(|subject| {
        let is_on_map = holds(&map, subject);
        (is_on_map || board.as_ref().is_some_and(|board| holds(board, subject))).then_some(is_on_map)
    });
    let prefers_map = is_on_map.unwrap_or_else(|| marks::variety(&board_marks) < 2);
    let shows_board = snapshot.scene.layout == Layout::BoardOnly || !prefers_map;
    simplify(if shows_board && board_marks.iter().filter(|mark| mark.is_content()).count() > 1 {
        crop::fill_card(&board_marks)
    } else {
        draw_map(snapshot, spotlight, &map, messages)
    })
}

fn draw_map(snapshot: &Snapshot, spotlight: &Spotlight, map: &Picture, messages: &[InFlight]) -> Vec<Shape> {
    if has_plain_nodes(snapshot) {
        return nodes::draw(snapshot, spotlight, map, messages);
    }
    let marks: Vec<Mark> = marks::of_map(map, spotlight);
    crop::fill_card(&marks)
}

/// Returns whether the map's nodes have no contents and are not on a ring.
fn has_plain_nodes(snapshot: &Snapshot) -> bool {
    snapshot.scene.machines.is_empty() && snapshot.scene.stream.is_none() && snapshot.ring_overlay().is_none()
}

fn map_size(snapshot: &Snapshot) -> (f64, f64) {
    if snapshot.ring_overlay().is_some() { (300.0, 215.0) } else { (760.0, 340.0) }
}

/// Returns a size at which a board is simple. For example, a narrow log merges its entries into about a dozen cells.
fn board_size(board: &Board) -> (f64, f64) {
    match board {
        Board::Logs(tracks) if tracks.graphs.is_empty() && tracks.lanes == 0 => (215.0, 185.0),
        Board::Queue(_) => (330.0, 180.0),
        Board::Ring(_) => (440.0, 200.0),
        Board::Transactions(_) => (620.0, 300.0),
        _ => (420.0, 230.0),
    }
}

/// Returns a copy that needs no room for labels.
fn essentials(original: &Snapshot, spotlight: &Spotlight) -> Snapshot {
    let mut snapshot = original.clone();
    snapshot.translate = |_| String::new();
    for actor in &mut snapshot.actors {
        actor.kind.clear();
        actor.state.text.clear();
    }
    if let Some(Board::Queue(queue)) = &mut snapshot.scene.board {
        shorten_queue(queue, &Painter::new(original, spotlight));
    }
    snapshot
}

/// Keeps the trays in the spotlight, or else the fullest ones, and lets a square stand for enough items to be large.
fn shorten_queue(queue: &mut Queue, painter: &Painter<'_>) {
    let length = |tray: &Tray| tray.contents.iter().map(|(count, ..)| count).sum::<u64>();
    for phase in &mut queue.phases {
        let is_phase_subject = painter.is_subject(&phase.header.id);
        let matters = |tray: &Tray| {
            is_phase_subject || headers::is_subject(painter, &tray.header) || tray.note.tone == Tone::Bad
        };
        if phase.items.iter().any(matters) {
            phase.items.retain(matters);
        }
        while let Some(shortest) = (0..phase.items.len())
            .min_by_key(|index| length(&phase.items[*index]))
            .filter(|_| phase.items.len() > MAX_TRAYS)
        {
            phase.items.remove(shortest);
        }
        phase.items.iter_mut().for_each(|tray| tray.note.text.clear());
    }
    let total: u64 = queue.phases.iter().flat_map(|phase| &phase.items).map(length).sum();
    let per_square = total.div_ceil(MAX_SQUARES).max(1);
    let trays = queue.phases.iter_mut().flat_map(|phase| &mut phase.items);
    trays.flat_map(|tray| &mut tray.contents).for_each(|(count, ..)| *count = count.div_ceil(per_square));
}
