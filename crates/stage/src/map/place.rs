//! Turns a plan into positions, and spreads the spare space.

use netsplit_sim::scene::{Group, Stripe};

use super::density::Density;
use super::plan::{Block, Content, Form, Plan, grid_sizes, insets};
use crate::geometry::{Point, Rect, point, rect};
use crate::picture::{NodePlace, Ports};
use crate::snapshot::Snapshot;

/// How much a column or a cell may grow beyond its smallest size.
const MAX_STRETCH: f64 = 1.9;
const MAX_CARD_STRETCH: f64 = 1.3;
const MAX_COLUMN_GAP: f64 = 190.0;

#[derive(Default)]
pub(super) struct Layout<'a> {
    pub nodes: Vec<NodePlace>,
    pub boxes: Vec<PlacedBox<'a>>,
    pub stripes: Vec<PlacedStripes<'a>>,
}

pub(super) struct PlacedBox<'a> {
    pub group: &'a Group,
    pub area: Rect,
    pub header: Rect,
}

pub(super) struct PlacedStripes<'a> {
    pub stripes: &'a [Stripe],
    pub area: Rect,
    /// The width of the labels at the left.
    pub label_width: f64,
}

pub(super) fn place<'a>(snapshot: &'a Snapshot, plan: &Plan<'a>, area: Rect) -> Layout<'a> {
    let mut placer = Placer { snapshot, density: plan.density, layout: Layout::default() };
    let length_of = |block: &Block<'_>| if plan.flows_down { block.size.1 } else { block.size.0 };
    let length = if plan.flows_down { area.height } else { area.width };
    let needed: f64 = plan.columns.iter().map(length_of).sum();
    let gap_count = plan.columns.len().saturating_sub(1) as f64;

    // Gaps get their minimum first. Columns then take most of the rest, and the gaps what remains.
    let min_gaps = (plan.density.column_gap * gap_count).min(length - needed);
    let share = if gap_count > 0.0 { 0.6 } else { 1.0 };
    let stretch = 1.0 + (length - needed - min_gaps) * share / needed.max(1.0);
    let limit = |block: &Block<'_>| if placer.has_only_cards(block) { MAX_CARD_STRETCH } else { MAX_STRETCH };
    let lengths: Vec<f64> =
        plan.columns.iter().map(|block| length_of(block) * stretch.min(limit(block))).collect();
    let spare = length - lengths.iter().sum::<f64>();
    let gap = (spare / gap_count.max(1.0)).min(MAX_COLUMN_GAP);
    let mut offset = (spare - gap * gap_count) / 2.0;
    for (block, length) in plan.columns.iter().zip(lengths) {
        let slot = if plan.flows_down {
            rect(area.x, area.y + offset, area.width, length)
        } else {
            let height = area.height.min((block.size.1 * 2.2).max(block.size.1 + 120.0));
            rect(area.x + offset, area.center().y - height / 2.0, length, height)
        };
        placer.block(block, slot, 0.0);
        offset += length + gap;
    }
    placer.layout
}

struct Placer<'a> {
    snapshot: &'a Snapshot,
    density: Density,
    layout: Layout<'a>,
}

impl<'a> Placer<'a> {
    fn has_only_cards(&self, block: &Block<'_>) -> bool {
        match &block.content {
            Content::Node(id) => !self.snapshot.actor(*id).is_some_and(Density::is_round),
            Content::Group { members, .. } => members.iter().all(|member| self.has_only_cards(member)),
        }
    }

    /// Places a block. Its box extends `overhang` below `area`, so that it encloses its part of the stripes.
    fn block(&mut self, block: &Block<'a>, area: Rect, overhang: f64) {
        let (group, members, form, has_stripes) = match &block.content {
            Content::Node(id) => return self.node(*id, block.size, area),
            Content::Group { group, members, form, has_stripes } => (*group, members, *form, *has_stripes),
        };
        let (left, top, right, bottom) = insets(group, &self.density, has_stripes);
        if !group.label.is_empty() {
            let header = Rect { height: self.density.header, ..area };
            self.layout.boxes.push(PlacedBox { group, area: area.trim(0.0, 0.0, 0.0, -overhang), header });
        }
        let inner = area.trim(left, top, right, bottom);
        if has_stripes {
            let height = group.stripes.len() as f64 * self.density.stripe;
            let area = rect(area.x + right, inner.bottom(), area.width - right * 2.0, height);
            self.layout.stripes.push(PlacedStripes {
                stripes: &group.stripes,
                area,
                label_width: left - right,
            });
        }
        match form {
            Form::Grid(per_row) => {
                self.grid(members, per_row, inner, if has_stripes { bottom - right } else { 0.0 })
            }
            Form::Circle => self.circle(members, inner),
        }
    }

    fn grid(&mut self, members: &[Block<'a>], per_row: usize, area: Rect, overhang: f64) {
        let per_row = per_row.max(1);
        let (widths, heights) = grid_sizes(members, per_row);
        let has_boxes = members.iter().any(|member| matches!(member.content, Content::Group { .. }));
        let columns = self.spread(&widths, area.width, has_boxes);
        let rows = self.spread(&heights, area.height, has_boxes);
        for (index, member) in members.iter().enumerate() {
            let ((x, width), (y, height)) = (columns[index % per_row], rows[index / per_row]);
            self.block(member, rect(area.x + x, area.y + y, width, height), overhang);
        }
    }

    /// Stretches sizes to fill a length, and returns `(offset, size)` for each. Boxes get wider gaps, so that
    /// what flows between them is visible.
    fn spread(&self, sizes: &[f64], length: f64, has_boxes: bool) -> Vec<(f64, f64)> {
        let (needed, gap_count) = (sizes.iter().sum::<f64>(), sizes.len().saturating_sub(1) as f64);
        let spare = (length - needed - self.density.gap * gap_count).max(0.0);
        let gap =
            self.density.gap + if has_boxes { (spare * 0.5 / gap_count.max(1.0)).min(44.0) } else { 0.0 };
        let stretch = (length - gap * gap_count) / needed.max(1e-9);
        let mut offset = 0.0;
        let next = |size: &f64| {
            offset += size * stretch + gap;
            (offset - size * stretch - gap, size * stretch)
        };
        sizes.iter().map(next).collect()
    }

    fn circle(&mut self, members: &[Block<'a>], area: Rect) {
        let count = members.len();
        let (width, height) =
            members.iter().fold((0.0_f64, 0.0_f64), |(w, h), m| (w.max(m.size.0), h.max(m.size.1)));
        // Positions run from -1 to 1 on both axes, clockwise from the left.
        let regular: Vec<Point> =
            (0..count).map(|i| point(0.0, 0.0).orbit(1.0, 0.75 + i as f64 / count as f64)).collect();
        let forms = if count == 3 {
            vec![vec![point(0.0, -1.0), point(-1.0, 1.0), point(1.0, 1.0)]]
        } else {
            vec![regular, flat_circle(count)]
        };
        // Prefer the first form, and cells that are wide enough for long states.
        for (index, positions) in forms.iter().enumerate() {
            for cell_width in [1.5, 1.25, 1.0].map(|stretch| width * stretch) {
                let cells = fit_cells(positions, area, cell_width, height);
                let overlaps =
                    |(i, cell): (usize, &Rect)| cells[..i].iter().any(|other| other.overlaps(*cell));
                let is_last_resort = index + 1 == forms.len() && cell_width <= width;
                if is_last_resort || !cells.iter().enumerate().any(overlaps) {
                    return members
                        .iter()
                        .zip(cells)
                        .for_each(|(member, cell)| self.block(member, cell, 0.0));
                }
            }
        }
    }

    fn node(&mut self, id: u32, (min_width, min_height): (f64, f64), area: Rect) {
        let is_round = self.snapshot.actor(id).is_some_and(Density::is_round);
        let Density { radius, crown_height, .. } = self.density;
        let cell = Rect::around(area.center(), area.width.min(min_width * 2.2), min_height);
        let size = self.snapshot.actor(id).and_then(|actor| actor.size);
        let body = if let Some(percent) = size.filter(|_| is_round) {
            let y = cell.y + crown_height + radius * 2.0 - self.density.full_radius();
            let diameter = self.density.sized_radius(percent) * 2.0;
            Rect::around(point(cell.center().x, y), diameter, diameter)
        } else if is_round {
            Rect::around(point(cell.center().x, cell.y + crown_height + radius), radius * 2.0, radius * 2.0)
        } else {
            // A card with a single line of text gains nothing from more width.
            let stretch = if self.density.state_height > 0.0 { 1.9 } else { 1.2 };
            Rect::around(cell.center(), area.width.min(min_width * stretch).min(220.0), min_height)
        };
        let cell = if is_round { cell } else { body };
        let ports = if is_round && size.is_some() { Ports::Top } else { Ports::Any };
        self.layout.nodes.push(NodePlace { id, body, is_round, cell, ports });
    }
}

/// Returns the positions on a flat circle: the left, a top row, the right, and a bottom row.
fn flat_circle(count: usize) -> Vec<Point> {
    let top_count = (count - 2).div_ceil(2);
    let step = 2.0 / (top_count + 1) as f64;
    let row = |length: usize, y: f64| {
        (0..length).map(move |i| point((i as f64 - (length - 1) as f64 / 2.0) * step * -y, y))
    };
    let mut positions = vec![point(-1.0, 0.0)];
    positions.extend(row(top_count, -1.0));
    positions.push(point(1.0, 0.0));
    positions.extend(row(count - 2 - top_count, 1.0));
    positions
}

/// Scales positions so that cells around them just fill `area`.
fn fit_cells(positions: &[Point], area: Rect, width: f64, height: f64) -> Vec<Rect> {
    let extent =
        positions.iter().fold(Rect::default(), |extent, at| extent.union(Rect::around(*at, 0.0, 0.0)));
    let room = area.trim(0.0, 0.0, width, height);
    let cell = |at: &Point| {
        let (x, y) = ((at.x - extent.x) / extent.width, (at.y - extent.y) / extent.height);
        rect(room.x + x * room.width, room.y + y * room.height, width, height)
    };
    positions.iter().map(cell).collect()
}
