//! The boards: pictures of a system's data.
//!
//! `tracks` draws logs, key spaces and clocks, and `table` draws placement, versions
//! and views. The other kinds have one module each.

mod axis;
mod chain;
mod dataflow;
mod graph;
pub(crate) mod headers;
mod inventory;
mod key;
pub(crate) mod panels;
mod queue;
mod ring;
pub(crate) mod routing;
pub(crate) mod space_time;
mod table;
mod table_cells;
mod tracks;
pub(crate) mod transactions;
mod trend;

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::{Board, BoardHeading, count};
use netsplit_sim::text;
use netsplit_sim::view::localized;

use crate::geometry::{Rect, point};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// The height of the title, and of the margin at the bottom, in a board of normal size.
const TITLE_HEIGHT: f64 = 28.0;
const BOTTOM_MARGIN: f64 = 6.0;

pub(crate) struct Needs {
    /// The height at which it looks best.
    pub roomy_height: f64,
    /// The height below which it has to hide rows.
    pub min_height: f64,
    /// The width below which it has to hide columns or labels.
    pub width: f64,
}

impl Needs {
    /// Adds the row in which the user chooses a key, if the board has one.
    pub(crate) fn with_key_choices(self, has_choices: bool) -> Self {
        let row = if has_choices { key::CHOICES_HEIGHT } else { 0.0 };
        Self { roomy_height: self.roomy_height + row, min_height: self.min_height + row, ..self }
    }
}

/// The remarks that a board adds to its heading.
#[derive(Default)]
struct Remarks {
    /// The scale, as the id of a message and the number of items per cell.
    scale: Option<(&'static str, u64)>,
    /// The number of rows and columns that did not fit.
    hidden: usize,
}

type DrawBoard = fn(&mut Painter<'_>, &Board, Rect) -> Remarks;

pub(crate) fn needs(board: &Board) -> Needs {
    let content = match board {
        Board::Logs(tracks) | Board::KeySpace(tracks) | Board::Ring(tracks) | Board::Clocks(tracks) => {
            tracks::needs(tracks)
        }
        Board::Placement(table) | Board::Versions(table) | Board::Views(table) => table::needs(board, table),
        Board::Inventory(lists) => inventory::needs(lists),
        Board::Panels(_) => Needs { roomy_height: 150.0, min_height: 110.0, width: 1100.0 },
        Board::Queue(queue) => queue::needs(queue),
        Board::Dataflow(dataflow) => dataflow::needs(dataflow),
        // A constant size keeps the picture steady while forks come and go.
        Board::Chain(_) | Board::SpaceTime(_) => {
            Needs { roomy_height: 226.0, min_height: 130.0, width: 700.0 }
        }
        Board::Routing(_) => Needs { roomy_height: 260.0, min_height: 136.0, width: 325.0 },
        _ => Needs { roomy_height: 0.0, min_height: 0.0, width: 0.0 },
    };
    let frame = TITLE_HEIGHT + BOTTOM_MARGIN;
    Needs { roomy_height: content.roomy_height + frame, min_height: content.min_height + frame, ..content }
}

pub(crate) fn draw(painter: &mut Painter<'_>, board: &Board, area: Rect) {
    let draw_content: DrawBoard = match board {
        Board::Logs(_) | Board::KeySpace(_) | Board::Ring(_) | Board::Clocks(_) => {
            |painter, board, area| on_demand!(part::BOARD_TRACKS, tracks::draw(painter, board, area))
        }
        Board::Placement(_) | Board::Versions(_) | Board::Views(_) => {
            |painter, board, area| on_demand!(part::BOARD_TABLE, table::draw(painter, board, area))
        }
        Board::Inventory(_) => {
            |painter, board, area| on_demand!(part::BOARD_INVENTORY, inventory::draw(painter, board, area))
        }
        Board::Queue(_) => {
            |painter, board, area| on_demand!(part::BOARD_QUEUE, queue::draw(painter, board, area))
        }
        Board::Transactions(board) => {
            return on_demand!(part::BOARD_TRANSACTIONS, transactions::draw(painter, board, area));
        }
        Board::Panels(list) => return on_demand!(part::BOARD_PANELS, panels::draw(painter, list, area)),
        Board::Chain(_) => {
            |painter, board, area| on_demand!(part::BOARD_CHAIN, chain::draw(painter, board, area))
        }
        Board::SpaceTime(_) => {
            |painter, board, area| on_demand!(part::BOARD_SPACE_TIME, space_time::draw(painter, board, area))
        }
        Board::Routing(_) => {
            |painter, board, area| on_demand!(part::BOARD_OVERLAY, routing::draw(painter, board, area))
        }
        Board::Dataflow(_) => {
            |painter, board, area| on_demand!(part::BOARD_DATAFLOW, dataflow::draw(painter, board, area))
        }
    };
    (painter.may_dim, painter.dimmed) = (false, false);
    painter.panel(area, 10.0, Color::SURFACE, Color::HAIRLINE.stroke(1.0));
    let margin = if area.width < 600.0 { 8.0 } else { 14.0 };
    let title_height = if area.height < 130.0 { TITLE_HEIGHT - 7.0 } else { TITLE_HEIGHT };
    let mut content = area.trim(margin, title_height, margin, BOTTOM_MARGIN);
    let choices = &painter.snapshot.scene.key_choices;
    if painter.is_editable && !choices.is_empty() {
        content = on_demand!(part::BOARD_KEY, key::draw_choices(painter, choices, content));
    }

    // The board is dimmed only if the spotlight is on one of its own elements, which a trial run reveals.
    let mut trial = Painter::new(painter.snapshot, painter.spotlight);
    let is_on_map = |id: &String| painter.anchors.iter().any(|(anchor, _)| anchor == id);
    if !painter.spotlight.subjects.iter().all(is_on_map) {
        draw_content(&mut trial, board, content);
    }
    painter.may_dim = trial.anchors.iter().any(|(id, _)| painter.is_subject(id));
    let remarks = draw_content(painter, board, content);

    painter.dimmed = false;
    draw_heading(painter, board, &remarks, Rect { y: area.y + 2.0, height: title_height - 2.0, ..content });
    painter.anchor("board", area);
}

fn draw_heading(painter: &mut Painter<'_>, board: &Board, remarks: &Remarks, area: Rect) {
    let BoardHeading { title, subtitle } = board.heading();
    let (title, at) = (painter.translate(title), point(area.x, area.center().y));
    let font = bold(if area.width >= 560.0 && bold(13.5).width(&title) <= area.width { 13.5 } else { 12.0 });
    let title = painter.fitted(at, Align::Left, area.width, font, Color::INK, &title);
    let hidden = (remarks.hidden > 0).then(|| text!("scene-more", count = remarks.hidden));
    let scale = remarks.scale.map(|(id, per_cell)| localized(id, &[("count", &count(per_cell))]));
    // A scale other than 1 is needed to read the board, so it goes before the subtitle, which gives way first.
    let mut clauses = [hidden, Some(subtitle.to_owned()), scale];
    if remarks.scale.is_some_and(|(_, per_cell)| per_cell > 1) {
        clauses.swap(1, 2);
    }
    let clauses: Vec<String> = clauses
        .iter()
        .flatten()
        .filter(|text| !text.is_empty())
        .map(|text| painter.translate(text))
        .collect();
    let x = title.map_or(at.x, |title| title.right() + 8.0);
    let font = regular((font.size - 1.5).max(11.0));
    // The number of hidden rows reads best at the end, but it goes first if other clauses have to give way.
    let in_full = match clauses.as_slice() {
        [hidden, rest @ ..] if remarks.hidden > 0 && !rest.is_empty() => {
            Some(format!("{} ({hidden})", rest.join(", ")))
        }
        _ => None,
    };
    let text =
        in_full.filter(|text| font.width(text) <= area.right() - x).unwrap_or_else(|| clauses.join(", "));
    painter.fitted(point(x, at.y), Align::Left, area.right() - x, font, Color::MUTED, &text);
}

/// Returns the smallest of 1, 2, 5, 10, 20 and so on that is at least `minimum`.
pub(crate) fn round_step(minimum: f64) -> u64 {
    let steps = (0..19).flat_map(|power| [1, 2, 5].map(|digit| digit * 10u64.pow(power)));
    steps.into_iter().find(|step| *step as f64 >= minimum).unwrap_or(u64::MAX)
}

/// Chooses up to `capacity` of `count` items in their original order: the important ones, and then the first.
fn select(count: usize, capacity: usize, is_important: &dyn Fn(usize) -> bool) -> Vec<usize> {
    let mut chosen: Vec<usize> = (0..count).filter(|index| is_important(*index)).collect();
    chosen.extend((0..count).filter(|index| !is_important(*index)));
    chosen.truncate(capacity.max(1));
    netsplit_sim::small::sort(&mut chosen);
    chosen
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_are_round_numbers() {
        assert_eq!([0.3, 1.0, 1.1, 31.0, 501.0].map(round_step), [1, 1, 2, 50, 1000]);
    }

    #[test]
    fn important_rows_stay_visible_without_reordering() {
        assert_eq!(select(6, 3, &|index| index == 4), [0, 1, 4]);
        assert_eq!(select(2, 3, &|_| false), [0, 1]);
    }
}
