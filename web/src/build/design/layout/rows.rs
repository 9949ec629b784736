//! The narrow layout: one card per row, each below all of its callers.
//!
//! A part's only wire goes straight down if its target is in the next row. Other wires share one trunk per
//! part in the left margin.

use netsplit_lab::stage::{Point, Rect};

use super::{LABEL_ROOM, LANE_WIDTH, Layout, MARGIN, Style, Wire, assign_lanes, middle};
use crate::build::design::graph::{Edge, is_connected};

const ROW_GAP: f64 = 20.0;
/// How far below the middle of its card a trunk starts. Wires arrive the same distance above the middle.
const PORT_OFFSET: f64 = 10.0;

/// Lays out cards with the heights in `sizes`, and stretches them to `width`.
pub(super) fn arrange(sizes: &[(f64, f64)], edges: &[Edge], width: f64) -> Layout {
    let mut order = Vec::new();
    let (connected, loose): (Vec<usize>, Vec<usize>) =
        (0..sizes.len()).partition(|part| is_connected(*part, edges));
    for part in connected.into_iter().chain(loose) {
        append_after_callers(part, edges, &mut order);
    }
    let mut cards = vec![Rect::default(); sizes.len()];
    let mut y = MARGIN / 2.0;
    for &part in &order {
        (cards[part].y, cards[part].height) = (y, sizes[part].1);
        y += sizes[part].1 + ROW_GAP;
    }

    let is_direct = |edge: &Edge| {
        edge.steps.is_empty() && !edge.has_pill && order.windows(2).any(|pair| pair == [edge.from, edge.to])
    };
    // Lower parts get the inner lanes.
    let mut trunks = Vec::new();
    let mut spans = Vec::new();
    for &part in order.iter().rev() {
        let targets = edges.iter().filter(|edge| edge.from == part && !is_direct(edge));
        if let Some(end) = targets.map(|edge| middle(&cards[edge.to]) - PORT_OFFSET).reduce(f64::max) {
            trunks.push(part);
            spans.push((middle(&cards[part]) + PORT_OFFSET, end));
        }
    }
    let lanes = assign_lanes(&spans);
    let margin_width = lanes.iter().max().map_or(0.0, |last| *last as f64 * LANE_WIDTH + LABEL_ROOM);
    let left = MARGIN * 0.75 + margin_width;
    for card in &mut cards {
        (card.x, card.width) = (left, (width - left - MARGIN).max(160.0));
    }

    let wire = |edge: &Edge| {
        let (from, to) = (&cards[edge.from], &cards[edge.to]);
        let trunk = trunks.iter().position(|part| *part == edge.from).filter(|_| !is_direct(edge));
        let points = match trunk {
            None => {
                let x = from.center().x;
                vec![Point { x, y: from.y + from.height }, Point { x, y: to.y }]
            }
            Some(trunk) => {
                let x = left - LABEL_ROOM - lanes[trunk] as f64 * LANE_WIDTH;
                let (start, end) = (spans[trunk].0, middle(to) - PORT_OFFSET);
                [(left, start), (x, start), (x, end), (left, end)].map(|(x, y)| Point { x, y }).to_vec()
            }
        };
        Wire { edge: edge.clone(), lane_x: points[1].x, points }
    };
    let wires = edges.iter().map(wire).collect();
    Layout { style: Style::Rows, ..Layout::enclosing(cards, wires) }
}

/// Appends `part` if all of its callers are in `order`, and then the parts that it calls.
fn append_after_callers(part: usize, edges: &[Edge], order: &mut Vec<usize>) {
    if order.contains(&part) || edges.iter().any(|edge| edge.to == part && !order.contains(&edge.from)) {
        return;
    }
    order.push(part);
    for edge in edges.iter().filter(|edge| edge.from == part) {
        append_after_callers(edge.to, edges, order);
    }
}
