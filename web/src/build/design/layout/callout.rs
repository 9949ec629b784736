//! Finds a free place for a story's callout near the card that it points at.

use netsplit_lab::stage::{Point, Rect};

use super::Layout;

/// The estimated width of a character, the widest line, and the height of a line. `build.css` sets the font.
const CHARACTER_WIDTH: f64 = 7.2;
const MAX_LINE_WIDTH: f64 = 170.0;
const LINE_HEIGHT: f64 = 17.0;
const PADDING: (f64, f64) = (20.0, 12.0);
/// The distances from the card that are tried.
const GAPS: [f64; 5] = [20.0, 45.0, 80.0, 130.0, 190.0];
/// The room that a callout leaves around wires and other cards.
const CLEARANCE: f64 = 10.0;

/// The bounds of a callout, and the line that joins it to its card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Callout {
    pub bounds: Rect,
    pub line: [Point; 2],
}

impl Layout {
    /// Places a callout for a part, within a viewport of this size in which the map is centered.
    pub fn callout(&self, part: usize, text: &str, viewport: (f64, f64)) -> Callout {
        let (card, (width, height)) = (self.cards[part], size_of_text(text));
        let spare = |viewport: f64, map: f64| ((viewport / self.scale - map) / 2.0).max(0.0);
        let (spare_x, spare_y) = (spare(viewport.0, self.width), spare(viewport.1, self.height));
        let at = |x: f64, y: f64| {
            let x = x.min(self.width + spare_x - width - 4.0).max(4.0 - spare_x);
            let y = y.min(self.height + spare_y - height).max(-spare_y);
            let bounds = Rect { x, y, width, height };
            let start = bounds.nearest(card.center());
            Callout { bounds, line: [start, card.nearest(start)] }
        };
        let (x, y) = (card.center().x - width / 2.0, card.center().y - height / 2.0);
        let mut best = at(x, card.y - GAPS[0] - height);
        let mut least_cost = f64::INFINITY;
        for gap in GAPS {
            for shift in [0.0, -0.5, 0.5, -1.0, 1.0] {
                let (x, y) = (x + shift * width, y + shift * card.height);
                let sides = [
                    at(x, card.y - gap - height),
                    at(x, card.bottom() + gap),
                    at(card.right() + gap, y),
                    at(card.x - gap - width, y),
                ];
                for callout in sides {
                    let cost = self.cost(part, &callout) + 10.0 * shift.abs();
                    if cost < least_cost {
                        (best, least_cost) = (callout, cost);
                    }
                }
            }
        }
        best
    }

    /// Rates a place. Covering a card is worst, then covering a wire or crossing a card, and then being far away.
    fn cost(&self, part: usize, Callout { bounds, line }: &Callout) -> f64 {
        let covered = |other: Rect| overlap(*bounds, other, CLEARANCE);
        let pieces = self.wires.iter().flat_map(|wire| wire.points.windows(2));
        let wires: f64 = pieces.map(|ends| covered(spanned_by(ends[0], ends[1]))).sum();
        let others = self.cards.iter().enumerate().filter(|(index, _)| *index != part);
        let crossings = others.filter(|(_, card)| overlap(spanned_by(line[0], line[1]), **card, 1.0) > 0.0);
        let cards: f64 = self.cards.iter().map(|card| covered(*card)).sum();
        4.0 * cards + wires + 500.0 * crossings.count() as f64 + line[0].distance(line[1])
    }
}

/// Estimates a callout's size, with its words wrapped into lines of similar length.
fn size_of_text(text: &str) -> (f64, f64) {
    let length = text.chars().count() as f64 * CHARACTER_WIDTH;
    let lines = (length / MAX_LINE_WIDTH).ceil().max(1.0);
    // Lines break between words, so they are not all full.
    let slack = if lines > 1.0 { 4.0 * CHARACTER_WIDTH } else { 0.0 };
    (length / lines + slack + PADDING.0, lines * LINE_HEIGHT + PADDING.1)
}

pub(super) fn spanned_by(a: Point, b: Point) -> Rect {
    Rect { x: a.x.min(b.x), y: a.y.min(b.y), width: (a.x - b.x).abs(), height: (a.y - b.y).abs() }
}

/// Returns the area that `a` shares with `b` and a margin around it.
pub(super) fn overlap(a: Rect, b: Rect, margin: f64) -> f64 {
    let width = a.right().min(b.right() + margin) - a.x.max(b.x - margin);
    let height = a.bottom().min(b.bottom() + margin) - a.y.max(b.y - margin);
    if width < 0.0 || height < 0.0 { 0.0 } else { width.max(1.0) * height.max(1.0) }
}
