//! Chooses the map's level of detail, and a grid for each group.
//!
//! The map's columns follow each other along one axis: from left to right, or downward in a narrow map. Each
//! column may use the whole other axis, and takes the arrangement that is shortest along the first.

use netsplit_sim::scene::{Arrangement, Group};

use super::density::{Density, LEVELS};
use crate::geometry::Rect;
use crate::metrics::bold;
use crate::snapshot::Snapshot;

/// A narrower map prefers to flow downward.
const PHONE_WIDTH: f64 = 420.0;
/// A wider map always flows from left to right.
const MAX_WIDTH_FOR_DOWNWARD_FLOW: f64 = 560.0;
/// The attempts in order, as `(index in LEVELS, keeps the preferred arrangements, detail lost)`.
const ATTEMPTS: [(usize, bool, f64); 9] = [
    (0, true, 0.0),
    (1, true, 0.7),
    (0, false, 1.5),
    (1, false, 2.0),
    (2, true, 3.0),
    (2, false, 3.6),
    (3, true, 6.0),
    (3, false, 6.5),
    (4, false, 9.0),
];
const DETAIL_LOST_BY_DOTS: f64 = 14.0;
/// With more nodes than this, only dots are tried.
const MAX_NAMED_NODES: usize = 300;
/// The same for nodes whose sizes matter, which small circles with names cannot show.
const MAX_NAMED_SIZED_NODES: usize = 60;

pub(super) struct Plan<'a> {
    pub density: Density,
    pub flows_down: bool,
    pub columns: Vec<Block<'a>>,
    pub lost_detail: f64,
}

/// A node or a group, with its smallest size as `(width, height)`.
pub(super) struct Block<'a> {
    pub size: (f64, f64),
    pub content: Content<'a>,
}

pub(super) enum Content<'a> {
    Node(u32),
    Group { group: &'a Group, members: Vec<Block<'a>>, form: Form, has_stripes: bool },
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Form {
    /// Rows with this many members each.
    Grid(usize),
    Circle,
}

/// The space around a group's members, as `(left, top, right, bottom)`.
pub(super) fn insets(group: &Group, density: &Density, has_stripes: bool) -> (f64, f64, f64, f64) {
    let padding = if group.label.is_empty() { 0.0 } else { density.gap };
    let top = if group.label.is_empty() { 0.0 } else { density.header.max(padding) };
    let stripes = if has_stripes { group.stripes.len() as f64 * density.stripe + density.gap } else { 0.0 };
    let stripe_labels = if has_stripes { density.cell_width * 0.95 } else { 0.0 };
    (padding + stripe_labels, top, padding, padding + stripes)
}

/// Returns the smallest size of a circle of equal cells. A flat circle has one node at each side, and the
/// others in a row at the top and a row at the bottom.
fn circle_size(count: usize, (width, height): (f64, f64), max_height: f64) -> (f64, f64) {
    match count {
        3 if max_height >= height * 2.0 => (width * 2.1, height * 2.0),
        3 => (width * 3.0, height * 1.4),
        _ => (width * (2 + (count - 2).div_ceil(2)) as f64, height * 2.0),
    }
}

pub(super) fn choose(snapshot: &Snapshot, area: Rect) -> Plan<'_> {
    let directions: &[bool] = match area.width {
        ..PHONE_WIDTH => &[true, false],
        ..MAX_WIDTH_FOR_DOWNWARD_FLOW => &[false, true],
        _ => &[false],
    };
    let attempt = |density: Density, keeps_arrangements: bool, lost_detail: f64| {
        directions.iter().find_map(|&flows_down| {
            let columns = Planner { snapshot, density, keeps_arrangements, flows_down }.columns(area)?;
            let penalty = if flows_down && area.width >= PHONE_WIDTH { 1.5 } else { 0.0 };
            Some(Plan { density, flows_down, columns, lost_detail: lost_detail + penalty })
        })
    };
    let has_sizes = snapshot.actors.first().is_some_and(|actor| actor.size.is_some());
    let max_named = if has_sizes { MAX_NAMED_SIZED_NODES } else { MAX_NAMED_NODES };
    let attempts = if snapshot.actors.len() <= max_named { &ATTEMPTS[..] } else { &[] };
    let with_names = attempts.iter().find_map(|(level, keeps, lost)| attempt(LEVELS[*level], *keeps, *lost));
    let with_dots = || {
        let radii = std::iter::successors(Some(9.0), |radius| Some(radius * 0.85).filter(|next| *next > 0.2));
        radii.into_iter().find_map(|radius| attempt(Density::dots(radius), false, DETAIL_LOST_BY_DOTS))
    };
    let nothing = || Plan {
        density: LEVELS[0],
        flows_down: false,
        columns: Vec::new(),
        lost_detail: DETAIL_LOST_BY_DOTS,
    };
    with_names.or_else(with_dots).unwrap_or_else(nothing)
}

struct Planner<'a> {
    snapshot: &'a Snapshot,
    density: Density,
    keeps_arrangements: bool,
    flows_down: bool,
}

impl<'a> Planner<'a> {
    /// Converts between `(width, height)` and `(along the flow, across it)`.
    fn orient(&self, (a, b): (f64, f64)) -> (f64, f64) {
        if self.flows_down { (b, a) } else { (a, b) }
    }

    fn columns(&self, area: Rect) -> Option<Vec<Block<'a>>> {
        let (length, breadth) = self.orient((area.width, area.height));
        let columns = self.snapshot.scene.columns.iter().map(|group| self.group(group, breadth));
        let columns: Vec<Block<'a>> = columns.collect::<Option<_>>()?;
        let gap = self.density.column_gap * if self.flows_down { 0.6 } else { 1.0 };
        let needed: f64 = columns.iter().map(|column| self.orient(column.size).0 + gap).sum();
        (needed - gap <= length).then_some(columns)
    }

    /// Returns the shortest arrangement of a group that is at most `breadth` across the flow.
    fn group(&self, group: &'a Group, breadth: f64) -> Option<Block<'a>> {
        let count = group.nodes.len() + group.groups.len();
        let has_stripes = self.keeps_arrangements && !group.stripes.is_empty();
        let (left, top, right, bottom) = insets(group, &self.density, has_stripes);
        let inner_breadth = breadth - self.orient((left + right, top + bottom)).1;
        let is_circle = group.arrangement == Arrangement::Circle && group.groups.is_empty() && count > 2;
        let candidates: Vec<Form> = match group.arrangement {
            _ if has_stripes => vec![Form::Grid(count)],
            _ if self.keeps_arrangements && is_circle && count <= 12 => vec![Form::Circle],
            Arrangement::Row if self.keeps_arrangements => vec![Form::Grid(count)],
            Arrangement::Abreast if self.flows_down => vec![Form::Grid(count)],
            Arrangement::Column | Arrangement::Abreast if self.keeps_arrangements && !self.flows_down => {
                vec![Form::Grid(1)]
            }
            // A crowd is a square, so that neighbors in a grid topology are neighbors on the map.
            _ if count > MAX_NAMED_NODES => vec![Form::Grid((count - 1).isqrt() + 1)],
            // Equal cells are best packed as tightly across the flow as they fit.
            _ if group.groups.is_empty() && count > 24 => vec![self.tightest_grid(group, inner_breadth)?],
            _ => (1..=count).map(Form::Grid).collect(),
        };
        let mut best: Option<Block<'a>> = None;
        for form in candidates {
            let Some((members, (width, height))) = self.arrange(group, form, inner_breadth) else { continue };
            let title = bold(12.0).width(&self.snapshot.text(&group.label)) + 16.0;
            let min_width =
                if self.density.state_height > 0.0 && !group.label.is_empty() { title } else { 0.0 };
            let size = ((width + left + right).max(min_width), height + top + bottom);
            let (length, needed_breadth) = self.orient(size);
            let is_shorter = best.as_ref().is_none_or(|best| length < self.orient(best.size).0 - 0.5);
            if needed_breadth <= breadth && is_shorter {
                best = Some(Block { size, content: Content::Group { group, members, form, has_stripes } });
            }
        }
        best
    }

    fn tightest_grid(&self, group: &Group, breadth: f64) -> Option<Form> {
        let cell = self.orient(self.density.cell(self.snapshot.actor(*group.nodes.first()?)?)).1;
        let across = (((breadth + self.density.gap) / (cell + self.density.gap)) as usize).max(1);
        Some(Form::Grid(if self.flows_down {
            across.min(group.nodes.len())
        } else {
            group.nodes.len().div_ceil(across)
        }))
    }

    /// Plans a group's members in one form, and returns them with their total size.
    fn arrange(&self, group: &'a Group, form: Form, breadth: f64) -> Option<(Vec<Block<'a>>, (f64, f64))> {
        let (gap, count) = (self.density.gap, group.nodes.len() + group.groups.len());
        let node = |id: &u32| {
            Some(Block { size: self.density.cell(self.snapshot.actor(*id)?), content: Content::Node(*id) })
        };
        let mut members: Vec<Block<'a>> = group.nodes.iter().map(node).collect::<Option<_>>()?;
        let Form::Grid(per_row) = form else {
            let cell =
                members.iter().fold((0.0_f64, 0.0_f64), |(w, h), m| (w.max(m.size.0), h.max(m.size.1)));
            let max_height = if self.flows_down { 0.0 } else { breadth };
            return Some((members, circle_size(count, cell, max_height)));
        };
        let per_row = per_row.max(1);
        let lanes = if self.flows_down { per_row } else { count.div_ceil(per_row) } as f64;
        for subgroup in &group.groups {
            members.push(self.group(subgroup, (breadth + gap) / lanes - gap)?);
        }
        let (widths, heights) = grid_sizes(&members, per_row);
        let total = |sizes: Vec<f64>| sizes.iter().map(|size| size + gap).sum::<f64>() - gap;
        Some((members, (total(widths), total(heights))))
    }
}

/// Returns the smallest width of each column of a grid, and the smallest height of each row.
pub(super) fn grid_sizes(members: &[Block<'_>], per_row: usize) -> (Vec<f64>, Vec<f64>) {
    let mut widths = vec![0.0_f64; per_row];
    let mut heights = vec![0.0_f64; members.len().div_ceil(per_row)];
    for (index, member) in members.iter().enumerate() {
        widths[index % per_row] = widths[index % per_row].max(member.size.0);
        heights[index / per_row] = heights[index / per_row].max(member.size.1);
    }
    (widths, heights)
}
