//! The wide layout, in which each part is one column to the right of its furthest caller.
//!
//! A wire that skips a column gets an invisible *waypoint* in it. Every card and waypoint hangs from its first
//! caller, and each subtree of that forest has a horizontal band to itself, so nothing overlaps. Parts
//! without wires wait in rows at the bottom.
//!
//! In a design with pills or with many parts, the wires are *bundled*: all that leave one card share a lane.

use netsplit_lab::small::sort_by_key;
use netsplit_lab::stage::{Point, Rect};

use super::{
    DENSE_CARD, FULL_CARD, LABEL_ROOM, LANE_WIDTH, Layout, MANY_PARTS, MARGIN, PILL_ROOM, ROW_GAP, Wire,
    assign_lanes, middle,
};
use crate::build::design::graph::{Edge, depths, is_connected};

/// In a large design, the furthest that a card's middle is from the top of its band, so that the users start in view.
const MAX_DROP: f64 = 240.0;
/// The gap between two columns, without any lanes or labels.
const MIN_COLUMN_GAP: f64 = 34.0;
/// The distance from a card to the first lane after it.
const FIRST_LANE: f64 = 18.0;
/// The largest distance between two wires on one side of a card.
const PORT_SPACING: f64 = 20.0;

/// A card or a waypoint.
struct Vertex {
    bounds: Rect,
    column: usize,
    parent: Option<usize>,
}

/// The piece of a wire between two neighboring columns.
struct Hop {
    edge: usize,
    from: usize,
    to: usize,
    start_y: f64,
    end_y: f64,
    lane: usize,
}

impl Hop {
    fn is_bent(&self) -> bool {
        self.start_y.total_cmp(&self.end_y).is_ne()
    }
}

/// Lays out cards with these sizes. Unconnected ones wrap at `width`.
pub fn arrange(sizes: &[(f64, f64)], edges: &[Edge], width: f64, row_gap: f64) -> Layout {
    let is_large = sizes.len() >= MANY_PARTS;
    let is_bundled = is_large || edges.iter().any(|edge| edge.has_pill);
    let max_drop = if is_large { MAX_DROP } else { f64::INFINITY };
    let (mut vertices, mut hops) = spanning_forest(sizes, edges);
    let (connected, loose): (Vec<usize>, Vec<usize>) =
        (0..sizes.len()).partition(|part| is_connected(*part, edges));
    let mut top = MARGIN;
    for root in connected.iter().filter(|part| hops.iter().all(|hop| hop.to != **part)) {
        top += place_subtree(&mut vertices, *root, top, row_gap, max_drop) + 2.0 * ROW_GAP;
    }
    place_ports(&vertices, &mut hops, edges, is_bundled);
    let lane_origins = place_columns(&mut vertices, &mut hops, edges, is_bundled);

    let graph_width = connected.iter().map(|part| vertices[*part].bounds.right()).fold(0.0, f64::max);
    let (mut x, mut row_height) = (MARGIN, 0.0_f64);
    for part in loose {
        let bounds = &mut vertices[part].bounds;
        if x > MARGIN && x + bounds.width > graph_width.max(width - MARGIN) {
            (x, top, row_height) = (MARGIN, top + row_height + ROW_GAP, 0.0);
        }
        (bounds.x, bounds.y) = (x, top);
        x += bounds.width + MIN_COLUMN_GAP;
        row_height = row_height.max(bounds.height);
    }

    let wire = |(index, edge): (usize, &Edge)| {
        let (mut points, mut lane_x) = (Vec::new(), 0.0);
        for hop in hops.iter().filter(|hop| hop.edge == index) {
            let (from, to) = (&vertices[hop.from], &vertices[hop.to]);
            let x = lane_origins[from.column] + hop.lane as f64 * LANE_WIDTH;
            if hop.from == edge.from {
                lane_x = x;
                points.push(Point { x: from.bounds.right(), y: hop.start_y });
            }
            if hop.is_bent() {
                points.extend([Point { x, y: hop.start_y }, Point { x, y: hop.end_y }]);
            }
            if hop.to == edge.to {
                points.push(Point { x: to.bounds.x, y: hop.end_y });
            }
        }
        Wire { edge: edge.clone(), points, lane_x }
    };
    let wires = edges.iter().enumerate().map(wire).collect();
    Layout::enclosing(vertices[..sizes.len()].iter().map(|vertex| vertex.bounds).collect(), wires)
}

/// Returns the cards, followed by the waypoints, and the hops between them.
fn spanning_forest(sizes: &[(f64, f64)], edges: &[Edge]) -> (Vec<Vertex>, Vec<Hop>) {
    let vertex = |(width, height): (f64, f64), column: usize| Vertex {
        bounds: Rect { x: 0.0, y: 0.0, width, height },
        column,
        parent: None,
    };
    let columns = depths(sizes.len(), edges);
    let mut vertices: Vec<Vertex> =
        sizes.iter().zip(&columns).map(|(size, column)| vertex(*size, *column)).collect();
    let mut hops = Vec::new();
    for (index, edge) in edges.iter().enumerate() {
        let mut from = edge.from;
        for column in columns[edge.from] + 1..=columns[edge.to] {
            let mut to = edge.to;
            if column < columns[edge.to] {
                to = vertices.len();
                vertices.push(vertex((0.0, 0.0), column));
            }
            hops.push(Hop { edge: index, from, to, start_y: 0.0, end_y: 0.0, lane: 0 });
            from = to;
        }
    }
    // A card hangs from another card if it can. Every card has one in the previous column, except the roots.
    for hop in hops.iter().filter(|hop| hop.from < sizes.len() || hop.to >= sizes.len()) {
        vertices[hop.to].parent.get_or_insert(hop.from);
    }
    // Siblings are stacked in the order of the steps that use them.
    let mut order: Vec<usize> = (0..hops.len()).collect();
    order.retain(|hop| vertices[hops[*hop].to].parent == Some(hops[*hop].from));
    for (rank, hop) in order.into_iter().enumerate() {
        vertices[hops[hop].to].bounds.y = rank as f64;
    }
    (vertices, hops)
}

/// Stacks the subtree of `root` in a band that starts at `top`, and returns the band's height.
fn place_subtree(vertices: &mut [Vertex], root: usize, top: f64, gap: f64, max_drop: f64) -> f64 {
    let mut children: Vec<usize> = children_of(vertices, root).collect();
    // Until a vertex is placed, its `y` is its rank.
    sort_by_key(&mut children, |child| vertices[*child].bounds.y as u64);
    let height = band_height(vertices, root, gap);
    let mut next = top + (height - children_height(vertices, root, gap)) / 2.0;
    for child in children {
        next += place_subtree(vertices, child, next, gap, max_drop) + gap;
    }
    let bounds = &mut vertices[root].bounds;
    bounds.y = top + (height.min(2.0 * max_drop) - bounds.height).max(0.0) / 2.0;
    height
}

fn children_of(vertices: &[Vertex], parent: usize) -> impl Iterator<Item = usize> {
    (0..vertices.len()).filter(move |index| vertices[*index].parent == Some(parent))
}

fn children_height(vertices: &[Vertex], parent: usize, gap: f64) -> f64 {
    children_of(vertices, parent).map(|child| band_height(vertices, child, gap) + gap).sum::<f64>() - gap
}

fn band_height(vertices: &[Vertex], root: usize, gap: f64) -> f64 {
    vertices[root].bounds.height.max(children_height(vertices, root, gap))
}

/// Spreads the wires over the sides of each card, in the vertical order of their other ends.
fn place_ports(vertices: &[Vertex], hops: &mut [Hop], edges: &[Edge], is_bundled: bool) {
    let port = |own: usize, other: usize, neighbors: Vec<usize>| {
        let bounds = &vertices[own].bounds;
        let is_above = |vertex: &&usize| middle(&vertices[**vertex].bounds) < middle(&vertices[other].bounds);
        let (rank, count) = (neighbors.iter().filter(is_above).count() as f64, neighbors.len() as f64);
        middle(bounds) + (rank - (count - 1.0) / 2.0) * PORT_SPACING.min(bounds.height * 0.8 / count)
    };
    for index in 0..hops.len() {
        let Hop { from, to, .. } = hops[index];
        let targets = hops.iter().filter(|hop| hop.from == from).map(|hop| hop.to).collect();
        let sources: Vec<usize> = hops.iter().filter(|hop| hop.to == to).map(|hop| hop.from).collect();
        let (source, has_pill) = (&vertices[from].bounds, edges[hops[index].edge].has_pill);
        let start_y = match is_bundled {
            false => port(from, to, targets),
            // Further down, the wire would seem to belong to one of the endpoints.
            true if has_pill && source.height > FULL_CARD.1 => source.y + DENSE_CARD.1 / 2.0,
            true => middle(source),
        };
        let target = &vertices[to].bounds;
        let can_run_straight = sources.len() == 1 && (start_y - middle(target)).abs() < target.height * 0.35;
        hops[index].end_y = if can_run_straight { start_y } else { port(to, from, sources) };
        hops[index].start_y = start_y;
    }
}

/// Sets the vertices' `x` and the hops' lanes. Returns the position of the first lane after each column.
fn place_columns(vertices: &mut [Vertex], hops: &mut [Hop], edges: &[Edge], is_bundled: bool) -> Vec<f64> {
    // In a tree, no wire crosses the band of a leaf, so a wide leaf can reach into the next column.
    let is_tree = hops.iter().all(|hop| vertices[hop.to].parent == Some(hop.from));
    let mut lane_origins = Vec::new();
    let mut x = MARGIN;
    for column in 0..=vertices.iter().map(|vertex| vertex.column).max().unwrap_or(0) {
        let mut width = 0.0_f64;
        for (index, vertex) in vertices.iter_mut().enumerate().filter(|(_, vertex)| vertex.column == column) {
            vertex.bounds.x = x;
            let is_loose = column == 0 && hops.iter().all(|hop| hop.from != index);
            if hops.iter().any(|hop| hop.from == index) || !(is_tree || is_loose) {
                width = width.max(vertex.bounds.width);
            }
        }
        let leaving = || (0..hops.len()).filter(|hop| vertices[hops[*hop].from].column == column);
        let has_label = leaving().any(|hop| !edges[hops[hop].edge].steps.is_empty());
        let has_pill =
            leaving().any(|hop| edges[hops[hop].edge].has_pill && edges[hops[hop].edge].to == hops[hop].to);
        let lanes_width = place_lanes(vertices, leaving().collect(), hops, edges, is_bundled);
        lane_origins.push(x + width + FIRST_LANE);
        x += width
            + lanes_width
            + match (has_pill, has_label) {
                (true, _) => FIRST_LANE + LANE_WIDTH + PILL_ROOM,
                (_, true) => FIRST_LANE + LABEL_ROOM,
                _ => MIN_COLUMN_GAP,
            };
    }
    lane_origins
}

/// Sets the lanes of the hops that are `leaving` a column, and returns the distance from the first lane to the last.
fn place_lanes(
    vertices: &[Vertex],
    mut leaving: Vec<usize>,
    hops: &mut [Hop],
    edges: &[Edge],
    is_bundled: bool,
) -> f64 {
    // The wire with the longest way to go turns first, so that wires from one card do not cross.
    sort_by_key(&mut leaving, |hop| u64::MAX - (hops[*hop].end_y - hops[*hop].start_y).abs() as u64);
    let bundle_of = |index: usize, hop: &Hop| if is_bundled { hop.from } else { index };
    let (mut bundles, mut spans) = (Vec::new(), Vec::<(f64, f64)>::new());
    for &index in &leaving {
        let (hop, card) = (&hops[index], vertices[hops[index].from].bounds);
        // The wires of an endpoint can start at any row of its card.
        let (top, bottom) = match edges[hop.edge].has_pill && card.height > 0.0 {
            true => (card.y, card.bottom()),
            false if hop.is_bent() => (hop.start_y, hop.start_y),
            false => continue,
        };
        let span = match bundles.iter().position(|bundle| *bundle == bundle_of(index, hop)) {
            Some(known) => &mut spans[known],
            None => {
                bundles.push(bundle_of(index, hop));
                spans.push_mut((top, bottom))
            }
        };
        *span = (span.0.min(hop.end_y), span.1.max(hop.end_y));
    }
    let lanes = assign_lanes(&spans);
    for index in leaving {
        let bundle = bundles.iter().position(|bundle| *bundle == bundle_of(index, &hops[index]));
        hops[index].lane = bundle.map_or(0, |bundle| lanes[bundle]);
    }
    lanes.iter().max().map_or(0.0, |last| *last as f64 * LANE_WIDTH)
}
