//! Places the cards of a design and routes the wires between them. Lengths are in CSS pixels.
//!
//! Where there is room, requests flow from left to right (`columns`). A narrow map has one card per row, with
//! the wires in its left margin (`rows`). `branches` reroutes the wires of an endpoint, and moves no card.

mod branches;
mod callout;
pub mod columns;
mod rows;
#[cfg(test)]
mod tests;

use netsplit_lab::stage::{Point, Rect};

use self::callout::{overlap, spanned_by};
use super::graph::Edge;

/// The empty space around the cards.
pub const MARGIN: f64 = 20.0;
/// The distance between the cards in a column.
const ROW_GAP: f64 = 18.0;
const DENSE_ROW_GAP: f64 = 11.0;
/// The distance between parallel wires.
const LANE_WIDTH: f64 = 9.0;
/// The length of wire in front of its target that holds the step numbers.
const LABEL_ROOM: f64 = 44.0;
/// The same for a pill. `build.css` keeps pills shorter than this.
pub const PILL_ROOM: f64 = 126.0;
/// The height of a row in a card's list of endpoints. `build.css` has it too.
pub const ENDPOINT_ROW: f64 = 31.0;
/// The number of parts from which a design is too large to be legible all at once.
pub const MANY_PARTS: usize = 21;
const DENSE_CARD: (f64, f64) = (166.0, 76.0);
/// The width of a card with endpoints, and of a dense one with four figures.
const WIDE_CARD: f64 = 200.0;
const FULL_CARD: (f64, f64) = (156.0, 112.0);
const COMPACT_CARD: (f64, f64) = (156.0, 66.0);
/// A compact card of the narrow layout, which is wide enough for its subtitle to share a line with its title.
const ROW_CARD: (f64, f64) = (156.0, 52.0);
/// The card that shows its part's own map and board.
const OPEN_CARD: (f64, f64) = (400.0, 350.0);
/// An open card with room for a streaming job's three operators above its board.
const TALL_OPEN_CARD: (f64, f64) = (400.0, 640.0);
/// The smallest scale at which full cards are legible, the same for compact ones, and the limit in a story.
const MIN_FULL_SCALE: f64 = 0.8;
const MIN_COMPACT_SCALE: f64 = 0.72;
const MIN_STORY_SCALE: f64 = 0.55;
/// The width from which a map may have columns however many parts it has, and a row has room for its node chips.
pub const WIDE_MAP: f64 = 640.0;
/// The width up to which rows scroll instead of shrinking.
const PHONE_MAP: f64 = 450.0;
/// The largest scale in the editor, and in a story, which has the whole window.
const MAX_SCALE: f64 = 1.15;
const MAX_STORY_SCALE: f64 = 1.6;
/// The room that an enlarged story leaves around the map for its callouts.
const CALLOUT_ROOM: (f64, f64) = (120.0, 130.0);
/// The height of a callout inside a card of the narrow layout.
const CALLOUT_STRIP: f64 = 26.0;

/// A wire, as a path of horizontal and vertical segments.
#[derive(Clone, Debug, PartialEq)]
pub struct Wire {
    pub edge: Edge,
    pub points: Vec<Point>,
    /// The position of the lane in which it first turns, or would turn if it were not straight.
    pub lane_x: f64,
}

/// The content that decides the size of a closed card.
#[derive(Clone, Copy, Debug, Default)]
pub struct CardShape {
    pub endpoint_rows: usize,
    pub has_load: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct OpenCard {
    pub part: usize,
    pub is_tall: bool,
}

/// How much room the closed cards have.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Style {
    #[default]
    Full,
    /// The title shares its line with a count of the nodes, which have no chips. Designs with pills use it.
    Dense,
    /// The statistics are on one line, without labels.
    Compact,
    /// The cards are as low as compact ones, but as wide as the map.
    Rows,
    /// The cards are as high as full ones, and as wide as the map.
    FullRows,
}

impl Style {
    /// Returns whether each card has a row to itself.
    pub fn is_narrow(self) -> bool {
        matches!(self, Self::Rows | Self::FullRows)
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// The bounds of each part's card.
    pub cards: Vec<Rect>,
    pub wires: Vec<Wire>,
    pub width: f64,
    pub height: f64,
    /// The factor by which the map is displayed. If it still does not fit, it scrolls.
    pub scale: f64,
    pub style: Style,
}

impl Layout {
    /// Lays out the cards, of which `open` is open, for a viewport of this size.
    pub fn new(shapes: &[CardShape], edges: &[Edge], open: Option<OpenCard>, viewport: (f64, f64)) -> Self {
        Self::arrange(shapes, edges, open, None, false, viewport).enlarged(viewport, MAX_SCALE)
    }

    /// Like [`Self::new`], but larger if there is room, and with space for a callout at the part `annotated`.
    pub fn for_story(
        shapes: &[CardShape],
        edges: &[Edge],
        open: Option<OpenCard>,
        annotated: Option<usize>,
        (width, height): (f64, f64),
    ) -> Self {
        let inner = (width - CALLOUT_ROOM.0, height - CALLOUT_ROOM.1);
        Self::arrange(shapes, edges, open, annotated, true, (width, height)).enlarged(inner, MAX_STORY_SCALE)
    }

    /// Returns the strip of a card that the narrow layout keeps free for a callout.
    pub fn callout_strip(&self, part: usize) -> Rect {
        let card = self.cards[part];
        Rect { y: card.bottom() - CALLOUT_STRIP, height: CALLOUT_STRIP, ..card }
    }

    /// Returns whether no card or wire reaches into an area of the viewport, in which the map is centered.
    pub fn leaves_free(&self, area: Rect, (width, height): (f64, f64)) -> bool {
        let [spare_x, spare_y] = [width / self.scale - self.width, height / self.scale - self.height];
        let [x, y, width, height] = [area.x, area.y, area.width, area.height].map(|it| it / self.scale);
        let area = Rect { x: x - spare_x / 2.0, y: y - spare_y / 2.0, width, height };
        let pieces = self.wires.iter().flat_map(|wire| wire.points.windows(2));
        let mut taken = pieces.map(|ends| spanned_by(ends[0], ends[1])).chain(self.cards.iter().copied());
        spare_x.min(spare_y) > -1.0 && taken.all(|bounds| overlap(area, bounds, 0.0) <= 0.0)
    }

    fn enlarged(self, (width, height): (f64, f64), max_scale: f64) -> Self {
        let fit = (width / self.width).min(height / self.height).min(max_scale);
        if self.style.is_narrow() { self } else { Self { scale: self.scale.max(fit), ..self } }
    }

    /// Chooses the most detailed style that is legible in the viewport.
    fn arrange(
        shapes: &[CardShape],
        edges: &[Edge],
        open: Option<OpenCard>,
        annotated: Option<usize>,
        is_story: bool,
        (width, height): (f64, f64),
    ) -> Self {
        let sizes = |closed: (f64, f64)| -> Vec<(f64, f64)> {
            let size = |(index, shape): (usize, &CardShape)| match open.filter(|open| open.part == index) {
                Some(OpenCard { is_tall: true, .. }) => TALL_OPEN_CARD,
                Some(_) => OPEN_CARD,
                None if shape.endpoint_rows > 0 || (shape.has_load && closed == DENSE_CARD) => {
                    (WIDE_CARD, closed.1 + shape.endpoint_rows as f64 * ENDPOINT_ROW)
                }
                None => closed,
            };
            shapes.iter().enumerate().map(size).collect()
        };
        let fit = |layout: &Self| (width / layout.width).min(height / layout.height).min(1.0);
        let full = columns::arrange(&sizes(FULL_CARD), edges, width, ROW_GAP);
        if fit(&full) >= MIN_FULL_SCALE {
            return Self { scale: fit(&full), ..full };
        }
        if edges.iter().any(|edge| edge.has_pill) {
            let dense = columns::arrange(&sizes(DENSE_CARD), edges, width, DENSE_ROW_GAP);
            // Dense cards need hardly more height than compact ones, but they are wider.
            if width >= WIDE_MAP && width / dense.width >= MIN_COMPACT_SCALE.max(fit(&full)) {
                return Self { scale: fit(&dense).max(MIN_COMPACT_SCALE), style: Style::Dense, ..dense };
            }
        }
        let compact = columns::arrange(&sizes(COMPACT_CARD), edges, width, ROW_GAP);
        // A story's single line of cards leaves most of the height unused, so it turns into rows sooner.
        let is_line = is_story && full.height < 2.0 * FULL_CARD.1;
        if width / compact.width < if is_line { MIN_FULL_SCALE } else { MIN_COMPACT_SCALE } {
            let in_rows = |closed: (f64, f64)| {
                let mut sizes = sizes(closed);
                annotated.into_iter().for_each(|part| sizes[part].1 += CALLOUT_STRIP);
                rows::arrange(&sizes, edges, width)
            };
            // The style must not change when a callout appears.
            let spare = if annotated.is_some() { 0.0 } else { CALLOUT_STRIP };
            let (full_rows, low_rows) = (in_rows(FULL_CARD), in_rows(ROW_CARD));
            // A story should not need scrolling, even next to its ending card.
            if width < WIDE_MAP || is_story && low_rows.height + spare <= height {
                return if full_rows.height + spare <= height {
                    Self { style: Style::FullRows, ..full_rows }
                } else {
                    let scale = height / (low_rows.height + spare);
                    let shrinks = is_story && width > PHONE_MAP && (MIN_FULL_SCALE..1.0).contains(&scale);
                    Self { scale: if shrinks { scale } else { 1.0 }, ..low_rows }
                };
            }
        }
        // Compact cards are no narrower, so they only help if the height is what is lacking.
        let is_compact = height / full.height < MIN_FULL_SCALE;
        let layout = if is_compact { Self { style: Style::Compact, ..compact } } else { full };
        // A story shrinks further if that keeps every column in view.
        let can_shrink = is_story && width / layout.width >= MIN_STORY_SCALE;
        let least = if can_shrink { MIN_COMPACT_SCALE.min(width / layout.width) } else { MIN_COMPACT_SCALE };
        Self { scale: fit(&layout).max(least), ..layout }
    }

    fn enclosing(cards: Vec<Rect>, wires: Vec<Wire>) -> Self {
        let points = || wires.iter().flat_map(|wire| &wire.points);
        let width = cards.iter().map(|card| card.x + card.width).fold(0.0, f64::max) + MARGIN;
        let bottoms = cards.iter().map(|card| card.y + card.height).chain(points().map(|point| point.y));
        let height = bottoms.fold(0.0, f64::max) + MARGIN;
        Self { cards, wires, width, height, scale: 1.0, style: Style::Full }
    }
}

/// Gives each vertical span a lane beyond those of the earlier spans that it overlaps.
fn assign_lanes(spans: &[(f64, f64)]) -> Vec<usize> {
    let mut lanes: Vec<usize> = Vec::new();
    for &(a, b) in spans {
        let overlaps = |(c, d): &(f64, f64)| a.min(b) <= c.max(*d) && c.min(*d) <= a.max(b);
        let taken = spans.iter().zip(&lanes).filter(|(span, _)| overlaps(span));
        lanes.push(taken.map(|(_, lane)| lane + 1).max().unwrap_or(0));
    }
    lanes
}

fn middle(card: &Rect) -> f64 {
    card.y + card.height / 2.0
}
