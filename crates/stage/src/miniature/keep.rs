//! Decides which parts of a board, or of a map whose nodes have contents, a thumbnail keeps.

use netsplit_sim::scene::{Board, Phase, Queue, Tone, Tray, TrayContents};

use super::marks::{self, Kind, Mark};
use crate::boards::headers;
use crate::geometry::Rect;
use crate::painter::Painter;
use crate::picture::{NodePlace, Picture};
use crate::snapshot::Snapshot;

/// The most trays per phase, and the most squares, that a queue keeps.
const MAX_TRAYS: usize = 3;
const MAX_SQUARES: u64 = 56;
/// The least width and height of a whole ring (px on the stage).
const MIN_RING_SIZE: f64 = 85.0;

/// Returns the marks of a board, without the rows that have nothing in the spotlight and no fault.
pub(super) fn of_board(snapshot: &Snapshot, board: &Board, picture: &Picture) -> Vec<Mark> {
    let mut marks = marks::of_shapes(snapshot, &picture.board);
    if matches!(board, Board::Ring(_)) {
        // The rows beside a ring repeat it. A few stray arcs would not look like a ring.
        let arcs = marks.iter().filter(|mark| mark.is_band()).map(|mark| mark.bounds).reduce(Rect::union);
        let ring = arcs.filter(|ring| ring.width.min(ring.height) >= MIN_RING_SIZE);
        marks.retain(|mark| ring.is_some_and(|ring| ring.grow(18.0).encloses(mark.bounds)));
        return marks;
    }
    let matters = |mark: &&Mark| !mark.shape.is_dimmed && (mark.kind == Kind::Cell || mark.is_fault_symbol());
    let rows: Vec<Rect> = marks.iter().filter(matters).map(|mark| mark.bounds).collect();
    let is_in = |rows: &[Rect], y: f64| rows.iter().any(|row| (row.y..=row.bottom()).contains(&y));
    let cells = marks.iter().filter(|mark| mark.kind == Kind::Cell).map(|mark| mark.bounds);
    let dropped: Vec<Rect> = cells.filter(|cell| !is_in(&rows, cell.center().y)).collect();
    // A single row would have nothing to be compared with, and the tasks of a dataflow are not in rows.
    if !matches!(board, Board::Dataflow(_)) && rows.iter().any(|row| !is_in(&rows[..1], row.center().y)) {
        let is_dropped = |y: f64| is_in(&dropped, y) && !is_in(&rows, y);
        marks.retain(|Mark { bounds, kind, .. }| match kind {
            Kind::Line | Kind::Backdrop => {
                bounds.width < 1.0 || !is_dropped(bounds.y) && !is_dropped(bounds.bottom())
            }
            _ => !is_dropped(bounds.center().y),
        });
    }
    marks
}

/// Returns the marks of a ring of nodes, without the pointers that are not highlighted.
pub(super) fn of_ring(snapshot: &Snapshot, map: &Picture) -> Vec<Mark> {
    let mut marks = marks::of_shapes(snapshot, &map.map);
    marks.retain(|mark| !mark.is_plain_connector());
    marks
}

/// Returns the marks of the machines, of the subjects around them, and of the highlighted lines between those.
pub(super) fn of_machines(painter: &Painter<'_>, map: &Picture) -> Vec<Mark> {
    let snapshot = painter.snapshot;
    let is_kept = |node: &&NodePlace| {
        snapshot.machine(node.id).is_some()
            || painter.is_node_subject(node.id) && !snapshot.scene.control.contains(&node.id)
    };
    let (kept, dropped): (Vec<&NodePlace>, Vec<_>) = map.nodes.iter().partition(is_kept);
    let area = kept.iter().map(|node| node.body).reduce(Rect::union).unwrap_or(map.map_area);
    let mut marks = marks::of_shapes(snapshot, &map.map);
    marks.retain(|mark| !mark.is_plain_connector());
    let touches = |node: &&NodePlace, mark: &Mark| node.body.grow(9.0).overlaps(mark.bounds.grow(0.5));
    marks.retain(|mark| {
        kept.iter().any(|node| node.body.grow(6.0).encloses(mark.bounds))
            || area.grow(6.0).encloses(mark.bounds) && !dropped.iter().any(|node| touches(node, mark))
    });
    marks
}

/// Keeps the trays in the spotlight, or else the fullest ones, and lets a square stand for enough items to be large.
pub(super) fn shorten_queue(painter: &Painter<'_>, queue: &mut Queue) {
    let length = |tray: &Tray| tray.contents.iter().map(|TrayContents { count, .. }| count).sum::<u64>();
    let matters = |tray: &Tray| headers::is_subject(painter, &tray.header) || tray.note.tone == Tone::Bad;
    let has_content = |phase: &Phase<Tray>| phase.items.iter().any(|tray| matters(tray) || length(tray) > 0);
    if queue.phases.iter().any(has_content) {
        queue.phases.retain(has_content);
    }
    for Phase { items: trays, weight, .. } in &mut queue.phases {
        *weight = 1;
        if trays.iter().any(matters) {
            trays.retain(matters);
        }
        let shortest = |trays: &[Tray]| (0..trays.len()).rev().min_by_key(|index| length(&trays[*index]));
        while trays.len() > MAX_TRAYS
            && let Some(index) = shortest(trays)
        {
            trays.remove(index);
        }
    }
    // All trays have one scale, so the fullest one has to fit into its share of the card.
    let phase_count = queue.phases.len() as u64;
    let demand = |phase: &Phase<Tray>| {
        let shares = phase.items.len() as u64 * phase_count;
        phase.items.iter().map(length).max().unwrap_or(0) * (shares + shares / 2)
    };
    let per_square = queue.phases.iter().map(demand).max().unwrap_or(0).div_ceil(MAX_SQUARES).max(1);
    for tray in queue.phases.iter_mut().flat_map(|phase| &mut phase.items) {
        tray.contents.iter_mut().for_each(|contents| contents.count = contents.count.div_ceil(per_square));
    }
}
