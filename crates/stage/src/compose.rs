//! Divides the space between the map and the board, and draws both.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::{Board, Layout};

use crate::geometry::{Rect, rect, shortfall};
use crate::painter::Painter;
use crate::picture::{Options, Picture};
use crate::snapshot::Snapshot;
use crate::{Areas, boards, callout, map};

const GAP: f64 = 10.0;
/// In a shorter picture, the map gets all the space.
const MIN_HEIGHT_FOR_BOARD: f64 = 150.0;
const MIN_MAP_HEIGHT: f64 = 90.0;
/// A narrower picture never has its board beside the map.
const MIN_WIDTH_FOR_SIDE_BY_SIDE: f64 = 640.0;
/// From this width on, a map that needs height has its board beside it.
const WIDE_PICTURE: f64 = 900.0;
/// The smallest width of a board beside a topology.
const MIN_SIDE_BOARD_WIDTH: f64 = 325.0;
/// The smallest width of a board beside a ring, and its smallest height below one.
const COMPACT_BOARD_SIZE: (f64, f64) = (260.0, 88.0);
/// The fraction of the width or the height that a board gets if it is the main picture.
const MAIN_BOARD_SHARE: f64 = 0.74;
/// The height of the strip that is kept free for a callout that fits nowhere else.
const CALLOUT_STRIP: f64 = 34.0;
/// A callout gets that strip if it would be farther from its subject than this fraction of the picture's width.
const CALLOUT_REACH: f64 = 0.16;
/// How much lower the cost of a split must be to replace the previous one.
const SWITCHING_COST: f64 = 1.5;
/// A map that has lost this much detail no longer shows its nodes' states.
const ILLEGIBLE_MAP: f64 = 6.0;
/// The fractions of a figure's width that its board may get, and the cost above which it is better off without one.
const FIGURE_BOARD_SHARES: [f64; 3] = [0.5, 0.44, 0.38];
const MAX_FIGURE_COST: f64 = 7.5;
/// A figure that is at least this high is laid out like any other picture.
const MIN_HEIGHT_FOR_STACKED_FIGURE: f64 = 360.0;

#[derive(Clone, Copy)]
struct Split {
    map: Rect,
    board: Option<Rect>,
}

pub(crate) fn compose(snapshot: &Snapshot, options: &Options, bounds: Rect) -> Picture {
    let margin = if bounds.width < 600.0 { 6.0 } else { 12.0 };
    let area = bounds.inset(margin, 2.0);
    let one_part = if options.follows_subjects { part_with_subjects(snapshot, options, area) } else { None };
    let options = one_part.as_ref().unwrap_or(options);
    let max_callout_distance = (bounds.width * CALLOUT_REACH).max(80.0);
    let picture =
        draw(snapshot, options, bounds, choose_split(snapshot, options, area), max_callout_distance);
    let first_subject = options.spotlight.subjects.first();
    let has_target = picture.anchors.iter().any(|(id, _)| Some(id) == first_subject);
    if picture.callout_area.is_some() || options.spotlight.callout.is_empty() || !has_target {
        return picture;
    }
    // Open a strip for the callout between the map and a board below it, or else at the bottom.
    let mut split = choose_split(snapshot, options, area.trim_bottom(CALLOUT_STRIP));
    if let Some(board) = split.board.as_mut().filter(|board| board.x <= area.x && !picture.is_board_only) {
        board.y += CALLOUT_STRIP;
    }
    draw(snapshot, options, bounds, split, f64::MAX)
}

/// Returns options that hide the map or the board, if the other holds the subjects and the two do not fit together.
fn part_with_subjects(snapshot: &Snapshot, options: &Options, area: Rect) -> Option<Options> {
    let is_decided = options.hides_map || options.hides_board || options.blank_map;
    if is_decided || is_board_only(snapshot, options) {
        return None;
    }
    let board = snapshot.scene.board.as_ref()?;
    let split = choose_split(snapshot, options, area);
    let is_map_legible = map::lost_detail(snapshot, split.map) < ILLEGIBLE_MAP;
    // A board that lacks a little of its height hides only rows that are not subjects.
    let is_board_legible = split.board.is_some_and(|it| it.height >= boards::needs(board).min_height * 0.8);
    if is_map_legible && is_board_legible {
        return None;
    }
    let mut trial = Painter::new(snapshot, &options.spotlight);
    map::draw(&mut trial, options, &mut Picture { bounds: area, map_area: area, ..Picture::default() });
    let is_on_map = |subject: &String| trial.anchors.iter().any(|(id, _)| id == subject);
    let subjects = &options.spotlight.subjects;
    let shows_map = subjects.first().is_none_or(is_on_map);
    let needs_both = subjects.iter().any(|subject| is_on_map(subject) != shows_map);
    let keeps_both = needs_both && if shows_map { is_map_legible } else { is_board_legible };
    (!keeps_both).then(|| Options { hides_board: shows_map, hides_map: !shows_map, ..options.clone() })
}

fn is_board_only(snapshot: &Snapshot, options: &Options) -> bool {
    snapshot.scene.layout == Layout::BoardOnly && !options.hides_board && !options.blank_map
}

fn draw(
    snapshot: &Snapshot,
    options: &Options,
    bounds: Rect,
    split: Split,
    max_callout_distance: f64,
) -> Picture {
    let mut picture = Picture { bounds, map_area: split.map, board_area: split.board, ..Picture::default() };
    picture.quiet_nodes = [&snapshot.scene.control[..], &snapshot.scene.quiet_nodes].concat();
    let mut painter = Painter::new(snapshot, &options.spotlight);
    painter.taken.extend(options.panel);
    painter.is_editable = options.is_editable;
    if is_board_only(snapshot, options) {
        picture.is_board_only = true;
    } else if options.blank_map || (options.hides_map && split.board.is_some()) {
        painter.taken.push(split.map);
    } else {
        map::draw(&mut painter, options, &mut picture);
    }
    picture.map = std::mem::take(&mut painter.shapes);
    if let (Some(board), Some(area)) = (&snapshot.scene.board, split.board) {
        boards::draw(&mut painter, board, area);
    }
    picture.board = std::mem::take(&mut painter.shapes);
    if picture.is_board_only {
        std::mem::swap(&mut picture.nodes, &mut painter.nodes);
    }
    picture.callout_area = callout::draw(&mut painter, &picture, max_callout_distance);
    Picture {
        callout: painter.shapes,
        anchors: painter.anchors,
        targets: painter.targets,
        omitted: painter.omitted,
        ..picture
    }
}

fn below(area: Rect, board_height: f64) -> Split {
    let board_height = board_height.min(area.height - MIN_MAP_HEIGHT - GAP);
    let board = rect(area.x, area.bottom() - board_height, area.width, board_height);
    Split { map: area.trim_bottom(board_height + GAP), board: Some(board) }
}

fn beside(area: Rect, board_share: f64, max_height: f64) -> Split {
    let width = (area.width * board_share).round();
    let height = area.height.min(max_height);
    let board = rect(area.right() - width, area.center().y - height / 2.0, width, height);
    Split { map: area.trim_right(width + GAP * 2.0), board: Some(board) }
}

/// A ring's pointers make little sense without its tables, so both shrink before the board is left out.
fn split_for_ring(roomy: impl Iterator<Item = Split>, area: Rect) -> Option<Split> {
    let (width, height) = COMPACT_BOARD_SIZE;
    let narrow = beside(area, width / area.width, area.height);
    let splits: Vec<Split> = roomy.chain([narrow, below(area, height)]).collect();
    map::overlay::SIZES.iter().find_map(|(width, height)| {
        splits.iter().copied().find(|split| split.map.width >= *width && split.map.height >= *height)
    })
}

/// Returns the split that the options or the kind of scene require, or else the [`cheapest_split`].
fn choose_split(snapshot: &Snapshot, options: &Options, area: Rect) -> Split {
    if is_board_only(snapshot, options) {
        let area = Rect { width: options.panel.map_or(area.width, |panel| panel.x - GAP - area.x), ..area };
        return Split { map: area, board: Some(area) };
    }
    if let Some(Areas { map, board }) = options.shared_areas {
        return Split { map, board };
    }
    if options.hides_map && snapshot.scene.board.is_some() {
        return Split { map: rect(area.x, area.y, area.width, 0.0), board: Some(area) };
    }
    if let Some(panel) = options.panel {
        let has_board = snapshot.scene.board.is_some() && !options.hides_board && panel.y > area.y + GAP;
        let board = has_board.then(|| rect(panel.x, area.y, panel.width, panel.y - GAP - area.y));
        return Split { map: area.trim_right(area.right() - panel.x + GAP * 2.0), board };
    }
    let whole = Split { map: area, board: None };
    let Some(board) = &snapshot.scene.board else { return whole };
    let has_room = !options.hides_board && area.height >= MIN_HEIGHT_FOR_BOARD;
    if !has_room {
        return whole;
    }
    if let Some(share) = options.map_share {
        return below(area, area.height * (1.0 - share.clamp(0.1, 0.85)));
    }
    if snapshot.scene.layout == Layout::BoardFirst {
        let is_wide = area.width >= MIN_WIDTH_FOR_SIDE_BY_SIDE;
        return if is_wide {
            beside(area, MAIN_BOARD_SHARE, area.height)
        } else {
            below(area, area.height * MAIN_BOARD_SHARE)
        };
    }
    let needs =
        boards::needs(board).with_key_choices(options.is_editable && !snapshot.scene.key_choices.is_empty());
    if snapshot.scene.topology.is_some() {
        // A topology tells its story without the board, which therefore gets only the space that is left over.
        let share = (MIN_SIDE_BOARD_WIDTH / area.width).max(0.3);
        let side = beside(area, share, needs.roomy_height * 1.1);
        let mut splits = [side, below(area, needs.min_height)].into_iter();
        if snapshot.ring_overlay().is_some() {
            return on_demand!(part::BOARD_OVERLAY, split_for_ring(splits, area)).unwrap_or(whole);
        }
        return splits.find(|split| map::lost_detail(snapshot, split.map) <= 0.0).unwrap_or(whole);
    }
    if snapshot.is_figure && area.height < MIN_HEIGHT_FOR_STACKED_FIGURE {
        return figure_split(snapshot, &needs, area).unwrap_or(if options.follows_subjects {
            whole
        } else {
            beside(area, 0.5, area.height)
        });
    }
    cheapest_split(snapshot, options, board, &needs, area)
}

/// Returns a split with the board beside a map that names every node's state, or else below it.
fn figure_split(snapshot: &Snapshot, needs: &boards::Needs, area: Rect) -> Option<Split> {
    let is_wide = area.width >= MIN_WIDTH_FOR_SIDE_BY_SIDE;
    let sides = FIGURE_BOARD_SHARES.map(|share| beside(area, share, area.height)).into_iter();
    let sides =
        sides.filter(|split| is_wide && split.board.is_some_and(|board| board.width >= needs.width * 0.5));
    let fits_beside = sides.clone().next().is_some();
    let cost = |split: &Split| {
        let board = split.board.unwrap_or_default();
        let below_cost = if board.x > area.x || !fits_beside { 0.0 } else { 3.0 };
        map::lost_detail(snapshot, split.map)
            + below_cost
            + 24.0 * shortfall(board.height, needs.min_height)
            + 3.0 * shortfall(board.width, needs.width)
    };
    let splits = sides.chain([below(area, needs.min_height)]).map(|split| (cost(&split), split));
    let legible = splits.filter(|(cost, split)| {
        *cost < MAX_FIGURE_COST && map::lost_detail(snapshot, split.map) < ILLEGIBLE_MAP
    });
    legible.min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, split)| split)
}

/// Returns the split in which the map and the board together lose the least detail.
fn cheapest_split(
    snapshot: &Snapshot,
    options: &Options,
    board: &Board,
    needs: &boards::Needs,
    area: Rect,
) -> Split {
    let heights = [needs.roomy_height, (needs.roomy_height + needs.min_height) / 2.0, needs.min_height];
    let mut candidates: Vec<Split> =
        heights.iter().map(|height| below(area, height.min(area.height * 0.62))).collect();
    let has_choice = area.width >= WIDE_PICTURE && !options.blank_map;
    let need_for_height = if has_choice { map::need_for_height(snapshot) } else { 0.0 };
    let prefers_beside = need_for_height > 0.0;
    let max_height = match board {
        _ if prefers_beside => area.height,
        Board::Ring(_) => area.height,
        Board::Versions(table) if table.over_time => area.height,
        Board::Inventory(_) => needs.roomy_height * 1.35,
        _ => needs.roomy_height * 1.6,
    };
    let allows_beside = prefers_beside || area.width >= MIN_WIDTH_FOR_SIDE_BY_SIDE;
    if allows_beside && !matches!(board, Board::Chain(_)) {
        let shares = if prefers_beside { [0.44, 0.5, 0.58] } else { [0.6, 0.5, 0.42] };
        candidates.extend(shares.map(|share| beside(area, share, max_height)));
    }
    let is_wide = matches!(
        board,
        Board::Logs(_) | Board::KeySpace(_) | Board::Clocks(_) | Board::Queue(_) | Board::Chain(_)
    );
    let cost = |split: &Split| {
        let board = split.board.unwrap_or_default();
        // Each step of the map's detail costs 1. Squeezing the board is cheap until it must hide something.
        let map_cost = if options.blank_map {
            shortfall(split.map.height, area.height) + shortfall(split.map.width, area.width)
        } else {
            map::lost_detail(snapshot, split.map)
        };
        // A map that needs height wants most of the width too, so a board below it costs the most.
        // A table that fills less than half of a wide board is better off beside the map.
        let is_beside = board.x > area.x;
        map_cost
            + 2.0 * shortfall(board.height, needs.roomy_height)
            + 24.0 * shortfall(board.height, needs.min_height)
            + 6.0 * shortfall(board.width, needs.width)
            + if is_beside && is_wide && need_for_height < 1.0 { 1.2 } else { 0.0 }
            + 10.0 * need_for_height * (board.width / area.width).min(0.8)
            + if !is_wide && needs.width * 2.0 < board.width { 1.5 } else { 0.0 }
    };
    let previous =
        options.previous_areas.filter(|it| it.board.is_some_and(|board| area.encloses(it.map.union(board))));
    let previous = previous.map(|Areas { map, board }| Split { map, board });
    let whole = Split { map: area, board: None };
    let (mut best, mut best_cost) =
        previous.map_or((whole, f64::MAX), |split| (split, cost(&split) - SWITCHING_COST));
    for candidate in candidates {
        let cost = cost(&candidate);
        if cost < best_cost {
            (best, best_cost) = (candidate, cost);
        }
    }
    best
}
