//! Places the servers. Their places depend only on the area, the shape and their number.

use netsplit_sim::scene::{Topology, TopologyShape};

use crate::geometry::{Point, Rect, point, rect};

/// In a narrower map, the legend gets its own row and the annotation gets more lines.
const NARROW_WIDTH: f64 = 560.0;
pub(super) const HEADING_ROW: f64 = 22.0;
/// The space below a server for its state.
pub(super) const STATE_HEIGHT: f64 = 16.0;
/// The smallest radius at which a server has its name inside.
pub(super) const NAMED_RADIUS: f64 = 10.5;
/// Up to this many servers leave room for a client beside each of them.
const SMALL_CLUSTER: usize = 7;
/// Leaves that are closer together than this alternate between two rows.
const MIN_LEAF_PITCH: f64 = 32.0;

pub(super) struct Layout {
    /// The area of the title and the legend. A very low map has none.
    pub heading: Rect,
    pub body: Rect,
    /// The area that is kept free for the annotation.
    pub footer: Rect,
    pub centers: Vec<Point>,
    pub radius: f64,
}

impl Layout {
    pub(crate) fn new(topology: &Topology, area: Rect) -> Self {
        let is_narrow = area.width < NARROW_WIDTH;
        let (heading_rows, footer_height) = match area.height {
            ..130.0 => (0.0, 0.0),
            ..240.0 => (1.0, if is_narrow { 40.0 } else { 26.0 }),
            _ if is_narrow => (if topology.legend.is_empty() { 1.0 } else { 2.0 }, 58.0),
            _ => (1.0, 46.0),
        };
        let heading = rect(area.x, area.y + 2.0, area.width, heading_rows * HEADING_ROW);
        let footer = rect(area.x, area.bottom() - footer_height, area.width, footer_height);
        let body = area.trim(0.0, heading.height + 2.0, 0.0, footer_height + 2.0);

        let count = topology.servers.len();
        let is_small = count <= SMALL_CLUSTER;
        let height_share = if is_small { 0.1 } else { 0.056 };
        let max_radius = (body.height * height_share).min(body.width * 0.06).clamp(12.0, 28.0);
        let client_room = if is_small { (body.width * 0.22).min(170.0) } else { 4.0 };
        let (above, below) = if is_small || body.height > 200.0 { (12.0, STATE_HEIGHT) } else { (2.0, 2.0) };
        let field = body.grow(-max_radius).trim(client_room, above, client_room, below);
        let centers = match topology.shape {
            _ if count <= 2 => grid(count, count.max(1), field, false),
            TopologyShape::Grid(columns) => {
                let margin = if is_small { 0.0 } else { field.width * 0.07 };
                grid(count, columns.max(1) as usize, field.inset(margin, 0.0), false)
            }
            TopologyShape::Line => grid(count, line_columns(count, field), field, true),
            TopologyShape::Tree(fanout) => tree(count, fanout.max(2) as usize, field),
            _ => ellipse(count, field),
        };
        // Servers give up most of the space between them before they give up their names.
        let pitch = pitch(&centers);
        let radius = if pitch * 0.48 >= NAMED_RADIUS {
            (pitch * 0.38).clamp(NAMED_RADIUS, max_radius)
        } else {
            pitch * 0.4
        };
        Self { heading, body, footer, centers, radius }
    }
}

/// Returns the side of the largest squares around the points that do not overlap.
fn pitch(centers: &[Point]) -> f64 {
    let mut pitch = f64::MAX;
    for (index, a) in centers.iter().enumerate() {
        for b in &centers[..index] {
            pitch = pitch.min((a.x - b.x).abs().max((a.y - b.y).abs()));
        }
    }
    pitch
}

/// Returns the center of a cell, in a grid that reaches from `(0, 0)` to `last` and is centered in `field`.
fn cell_center(cell: Point, last: Point, field: Rect) -> Point {
    let offset = |at: f64, last: f64, room: f64| (at - last / 2.0) * (room / last.max(1.0)).min(230.0);
    field.center().offset(offset(cell.x, last.x, field.width), offset(cell.y, last.y, field.height))
}

/// Fills rows from left to right. If the grid `folds`, every other row runs backward.
fn grid(count: usize, columns: usize, field: Rect, folds: bool) -> Vec<Point> {
    let last = point((columns - 1) as f64, (count.saturating_sub(1) / columns) as f64);
    let center = |index: usize| {
        let (row, column) = (index / columns, index % columns);
        let column = if folds && row % 2 == 1 { columns - 1 - column } else { column };
        cell_center(point(column as f64, row as f64), last, field)
    };
    (0..count).map(center).collect()
}

/// Returns the length of a folded line's rows. It folds no more often than it must.
fn line_columns(count: usize, field: Rect) -> usize {
    let is_enough =
        |rows: &usize| field.width / count.div_ceil(*rows) as f64 >= (field.height / *rows as f64).min(70.0);
    count.div_ceil((1..count).find(is_enough).unwrap_or(count))
}

/// Gives each leaf its own column, and centers each parent above its children.
fn tree(count: usize, fanout: usize, field: Rect) -> Vec<Point> {
    let children = |node: usize| (node * fanout + 1).min(count)..(node * fanout + fanout + 1).min(count);
    let leaf_count = (0..count).filter(|node| children(*node).is_empty()).count();
    let stagger = if field.width / (leaf_count as f64) < MIN_LEAF_PITCH { 0.5 } else { 0.0 };
    let mut cells = vec![Point::default(); count];
    let (mut stack, mut column) = (vec![(0, 0.0)], 0_u32);
    while let Some((node, depth)) = stack.pop() {
        cells[node] = point(f64::from(column), depth);
        if children(node).is_empty() {
            cells[node].y += stagger * f64::from(column % 2);
            column += 1;
        }
        stack.extend(children(node).rev().map(|child| (child, depth + 1.0)));
    }
    for node in (0..count - leaf_count).rev() {
        cells[node].x = f64::midpoint(cells[children(node).start].x, cells[children(node).end - 1].x);
    }
    let last = point(f64::from(column - 1), cells.iter().map(|cell| cell.y).fold(0.0, f64::max));
    cells.into_iter().map(|cell| cell_center(cell, last, field)).collect()
}

/// Spaces points evenly along an ellipse, clockwise from the top.
fn ellipse(count: usize, field: Rect) -> Vec<Point> {
    const STEPS_PER_NODE: usize = 16;
    let width = field.width.min((field.height * 1.5).max(count as f64 * 28.0).max(240.0));
    let height = field.height.min(width * 1.2);
    let at = |turns: f64| {
        let unit = Point::default().orbit(0.5, turns);
        point(unit.x * width, unit.y * height)
    };
    let steps = count * STEPS_PER_NODE;
    let outline: Vec<Point> = (0..=steps).map(|step| at(step as f64 / steps as f64)).collect();
    let spacing = outline.windows(2).map(|ends| ends[0].distance(ends[1])).sum::<f64>() / count as f64;
    let (mut points, mut walked) = (Vec::new(), 0.0);
    for ends in outline.windows(2) {
        let (length, remaining) = (ends[0].distance(ends[1]), points.len() as f64 * spacing - walked);
        if points.len() < count && remaining <= length {
            points.push(ends[0].mix(ends[1], remaining / length.max(1e-9)));
        }
        walked += length;
    }
    // With an odd count, no point is at the bottom, so the figure is stretched to its full height.
    let used_height = points.iter().map(|at| at.y + height / 2.0).fold(1.0, f64::max);
    let stretch = |y: f64| ((y + height / 2.0) / used_height - 0.5) * height;
    points.iter().map(|at| field.center().offset(at.x, stretch(at.y))).collect()
}
