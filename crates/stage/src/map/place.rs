//! Turns a plan into positions, and spreads the spare space.

use netsplit_sim::scene::{Group, Stripe};

use super::circle::Circle;
use super::density::Density;
use super::plan::{Block, Content, Form, Plan, grid_sizes, insets, title};
use crate::geometry::{Point, Rect, point, rect};
use crate::picture::{NodePlace, Ports};
use crate::snapshot::Snapshot;

/// How much a column or a cell may grow beyond its smallest size.
const MAX_STRETCH: f64 = 1.9;
const MAX_CARD_STRETCH: f64 = 1.3;
const MAX_CIRCLE_STRETCH: f64 = 3.0;
const MAX_COLUMN_GAP: f64 = 190.0;

#[derive(Default)]
pub(super) struct Layout<'a> {
    pub nodes: Vec<NodePlace>,
    pub boxes: Vec<PlacedBox<'a>>,
    pub stripes: Vec<PlacedStripes<'a>>,
}

pub(super) struct PlacedBox<'a> {
    pub group: &'a Group,
    /// The untranslated title.
    pub title: String,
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
    let mut placer =
        Placer { snapshot, density: plan.density, flows_down: plan.flows_down, layout: Layout::default() };
    let length_of = |block: &Block<'_>| if plan.flows_down { block.size.1 } else { block.size.0 };
    let length = if plan.flows_down { area.height } else { area.width };
    let needed: f64 = plan.columns.iter().map(length_of).sum();
    let gap_count = plan.columns.len().saturating_sub(1) as f64;

    // Gaps get their minimum first. Columns then take most of the rest, and the gaps what remains. A circle gains the
    // most from it, so the other columns leave it their part.
    let is_circle = |block: &Block<'_>| matches!(block.content, Content::Group { form: Form::Circle(_), .. });
    let circles: f64 = plan.columns.iter().filter(|block| is_circle(block)).map(length_of).sum();
    let min_gaps = (plan.density.column_gap * gap_count).min(length - needed);
    let extra = (length - needed - min_gaps)
        * if gap_count == 0.0 {
            1.0
        } else if circles > 0.0 {
            0.8
        } else {
            0.6
        };
    let stretch = |block: &Block<'_>| match block {
        _ if is_circle(block) => (1.0 + extra / circles).min(MAX_CIRCLE_STRETCH),
        _ if circles > 0.0 => 1.0,
        _ if placer.has_only_cards(block) => (1.0 + extra / needed.max(1.0)).min(MAX_CARD_STRETCH),
        _ => (1.0 + extra / needed.max(1.0)).min(MAX_STRETCH),
    };
    let lengths: Vec<f64> = plan.columns.iter().map(|block| length_of(block) * stretch(block)).collect();
    let spare = length - lengths.iter().sum::<f64>();
    let gap = (spare / gap_count.max(1.0)).min(MAX_COLUMN_GAP);
    let mut offset = (spare - gap * gap_count) / 2.0;
    for (block, length) in plan.columns.iter().zip(lengths) {
        let slot = if plan.flows_down {
            rect(area.x, area.y + offset, area.width, length)
        } else {
            // Beside a circle, the other columns stay close to the middle, where its gap is.
            let growth = if is_circle(block) {
                3.0
            } else if circles > 0.0 {
                1.0
            } else {
                2.2
            };
            let height = area.height.min((block.size.1 * growth).max(block.size.1 + 120.0));
            rect(area.x + offset, area.center().y - height / 2.0, length, height)
        };
        placer.block(block, slot, 0.0);
        offset += length + gap;
    }
    placer.layout.nodes.retain(|node| snapshot.actor(node.id).is_some());
    placer.layout
}

struct Placer<'a> {
    snapshot: &'a Snapshot,
    density: Density,
    flows_down: bool,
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
            Content::Group { group, members, form, has_stripes } => (*group, members, form, *has_stripes),
        };
        let title = title(self.snapshot, group);
        let (left, top, right, bottom) = insets(group, &self.density, !title.is_empty(), has_stripes);
        if !title.is_empty() {
            let header = Rect { height: self.density.header, ..area };
            self.layout.boxes.push(PlacedBox { group, title, area: area.trim_bottom(-overhang), header });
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
                self.grid(members, *per_row, inner, if has_stripes { bottom - right } else { 0.0 })
            }
            Form::Tiles(per_row) => self.tiles(&group.nodes, *per_row, inner, area),
            Form::Circle(circle) => self.circle(circle, members, inner),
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

    /// Places tiles in rows. Their lines all start at the edge of `frame` that faces the next column.
    fn tiles(&mut self, nodes: &[u32], per_row: usize, area: Rect, frame: Rect) {
        let (gap, (min_width, min_height)) = (self.density.gap, self.density.tile());
        let (columns, rows) = (per_row as f64, nodes.len().div_ceil(per_row) as f64);
        let width = ((area.width + gap) / columns).min(min_width * MAX_STRETCH + gap);
        let height = ((area.height + gap) / rows).min(min_height * MAX_CARD_STRETCH + gap);
        let grid = Rect::around(area.center(), width * columns - gap, height * rows - gap);
        let exit = if self.flows_down {
            point(frame.center().x, frame.bottom())
        } else {
            point(frame.right(), frame.center().y)
        };
        for (index, &id) in nodes.iter().enumerate() {
            let (column, row) = ((index % per_row) as f64, (index / per_row) as f64);
            let body = rect(grid.x + column * width, grid.y + row * height, width - gap, height - gap);
            self.layout.nodes.push(NodePlace { ports: Ports::Tile(exit), ..NodePlace::card(id, body) });
        }
    }

    fn circle(&mut self, circle: &Circle, members: &[Block<'a>], area: Rect) {
        for (member, (center, cell)) in members.iter().zip(circle.place(area)) {
            let Content::Node(id) = member.content else { continue };
            if self.snapshot.actor(id).is_some_and(Density::is_round) {
                self.round_node(id, center, cell);
            } else {
                self.node(id, member.size, Rect::around(center, member.size.0, member.size.1));
            }
        }
    }

    fn node(&mut self, id: u32, (min_width, min_height): (f64, f64), area: Rect) {
        if self.snapshot.actor(id).is_some_and(Density::is_round) {
            let cell = Rect::around(area.center(), area.width.min(min_width * 2.2), min_height);
            let center = point(cell.center().x, cell.y + self.density.crown_height + self.density.radius);
            return self.round_node(id, center, cell);
        }
        // A card with a single line of text gains nothing from more width.
        let stretch = if self.density.state_height > 0.0 { 1.9 } else { 1.2 };
        let body = Rect::around(area.center(), area.width.min(min_width * stretch).min(220.0), min_height);
        self.layout.nodes.push(NodePlace::card(id, body));
    }

    fn round_node(&mut self, id: u32, center: Point, cell: Rect) {
        let density = self.density;
        let (center, radius) = match self.snapshot.actor(id).and_then(|actor| actor.size) {
            Some(percent) => {
                (center.offset(0.0, density.radius - density.full_radius()), density.sized_radius(percent))
            }
            None => (center, density.radius),
        };
        let body = Rect::around(center, radius * 2.0, radius * 2.0);
        self.layout.nodes.push(NodePlace { id, body, is_round: true, cell, ports: Ports::Any });
    }
}
