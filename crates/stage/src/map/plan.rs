//! Chooses the map's level of detail, and a grid for each group.
//!
//! The map's columns follow each other along one axis: from left to right, or downward in a narrow map. Each
//! column may use the whole other axis, and takes the arrangement that is shortest along the first.

use netsplit_sim::scene::{Arrangement, Group};
use netsplit_sim::text;

use super::circle::{Circle, Facing};
use super::density::{Density, LEVELS};
use crate::geometry::Rect;
use crate::metrics::bold;
use crate::snapshot::Snapshot;

/// A narrower map prefers to flow downward.
const PHONE_WIDTH: f64 = 420.0;
/// A wider map always flows from left to right.
const MAX_WIDTH_FOR_DOWNWARD_FLOW: f64 = 560.0;
/// The attempts in order, as `(index in LEVELS, fidelity, detail lost)`.
const ATTEMPTS: [(usize, Fidelity, f64); 13] = [
    (0, Fidelity::Exact, 0.0),
    (1, Fidelity::Exact, 0.7),
    (0, Fidelity::FlatCircles, 1.0),
    (1, Fidelity::FlatCircles, 1.4),
    (0, Fidelity::Grids, 1.5),
    (1, Fidelity::Grids, 2.0),
    (2, Fidelity::Exact, 3.0),
    (2, Fidelity::FlatCircles, 3.3),
    (2, Fidelity::Grids, 3.6),
    (3, Fidelity::Exact, 6.0),
    (3, Fidelity::FlatCircles, 6.2),
    (3, Fidelity::Grids, 6.5),
    (4, Fidelity::Grids, 9.0),
];
/// The width to which cards shrink so that they fit into one row of a narrow map.
const MIN_CARD_WIDTH_IN_ROW: f64 = 115.0;
/// More peers than this stand in a grid.
const MAX_CIRCLE: usize = 12;
/// More clients than this are tiles instead of cards.
const MAX_CLIENT_CARDS: usize = 8;
const DETAIL_LOST_BY_DOTS: f64 = 14.0;
/// With more nodes than this, only dots are tried.
const MAX_NAMED_NODES: usize = 300;
/// The same for nodes whose sizes matter, which small circles with names cannot show.
const MAX_NAMED_SIZED_NODES: usize = 60;

/// How closely a plan follows the arrangements that the groups prefer.
#[derive(Clone, Copy, PartialEq)]
enum Fidelity {
    Exact,
    FlatCircles,
    Grids,
}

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

pub(super) enum Form {
    /// Rows with this many members each.
    Grid(usize),
    /// Rows with this many tiles each.
    Tiles(usize),
    Circle(Box<Circle>),
}

/// Returns whether a group's nodes stand in a circle if there is room. Two peers do so only if there is something to
/// face, and otherwise stand side by side.
pub(super) fn is_circle(snapshot: &Snapshot, group: &Group) -> bool {
    let min_count = if snapshot.scene.columns.len() > 1 { 2 } else { 3 };
    group.arrangement == Arrangement::Circle
        && group.groups.is_empty()
        && group.stripes.is_empty()
        && (min_count..=MAX_CIRCLE).contains(&group.nodes.len())
}

/// Returns whether a group has more than [`MAX_CLIENT_CARDS`] clients, which are then drawn as tiles.
pub(super) fn has_tiles(snapshot: &Snapshot, group: &Group) -> bool {
    (MAX_CLIENT_CARDS + 1..=MAX_NAMED_NODES).contains(&group.nodes.len()) && has_only_clients(snapshot, group)
}

fn has_only_clients(snapshot: &Snapshot, group: &Group) -> bool {
    group.groups.is_empty() && group.nodes.iter().all(|id| snapshot.is_client(*id))
}

/// Returns the untranslated title of a group's box, which is empty if it has no box. Tiles always have one.
pub(super) fn title(snapshot: &Snapshot, group: &Group) -> String {
    if group.label.is_empty() && has_tiles(snapshot, group) {
        text!("count-clients", count = group.nodes.len())
    } else {
        group.label.clone()
    }
}

/// The space around a group's members, as `(left, top, right, bottom)`.
pub(super) fn insets(
    group: &Group,
    density: &Density,
    has_box: bool,
    has_stripes: bool,
) -> (f64, f64, f64, f64) {
    let padding = if has_box { density.gap } else { 0.0 };
    let top = if has_box { density.header.max(padding) } else { 0.0 };
    let stripes = if has_stripes { group.stripes.len() as f64 * density.stripe + density.gap } else { 0.0 };
    let stripe_labels = if has_stripes { density.cell_width * 0.95 } else { 0.0 };
    (padding + stripe_labels, top, padding, padding + stripes)
}

pub(super) fn choose(snapshot: &Snapshot, area: Rect) -> Plan<'_> {
    // The values of `flows_down` to try, in order.
    let directions: &[bool] = match area.width {
        // A figure is too low for lines that run downward, unless it is on a phone.
        _ if snapshot.is_figure && area.width > area.height * 1.2 => &[false],
        ..PHONE_WIDTH => &[true, false],
        ..MAX_WIDTH_FOR_DOWNWARD_FLOW => &[false, true],
        _ => &[false],
    };
    let attempt = |density: Density, fidelity: Fidelity, lost_detail: f64| {
        directions.iter().find_map(|&flows_down| {
            let columns = Planner { snapshot, density, fidelity, flows_down }.columns(area)?;
            let penalty = if flows_down && area.width >= PHONE_WIDTH { 1.5 } else { 0.0 };
            Some(Plan { density, flows_down, columns, lost_detail: lost_detail + penalty })
        })
    };
    let has_sizes = snapshot.actors.first().is_some_and(|actor| actor.size.is_some());
    let max_named = if has_sizes { MAX_NAMED_SIZED_NODES } else { MAX_NAMED_NODES };
    let attempts = if snapshot.actors.len() <= max_named { &ATTEMPTS[..] } else { &[] };
    let has_circles = snapshot.scene.columns.iter().any(|group| is_circle(snapshot, group));
    let mut attempts =
        attempts.iter().filter(|(_, fidelity, _)| has_circles || *fidelity != Fidelity::FlatCircles);
    let with_names = attempts.find_map(|(level, fidelity, lost)| attempt(LEVELS[*level], *fidelity, *lost));
    let with_dots = || {
        let radii = std::iter::successors(Some(9.0), |radius| Some(radius * 0.85).filter(|next| *next > 0.2));
        radii
            .into_iter()
            .find_map(|radius| attempt(Density::dots(radius), Fidelity::Grids, DETAIL_LOST_BY_DOTS))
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
    fidelity: Fidelity,
    flows_down: bool,
}

impl<'a> Planner<'a> {
    /// Converts between `(width, height)` and `(along the flow, across it)`.
    fn orient(&self, (a, b): (f64, f64)) -> (f64, f64) {
        if self.flows_down { (b, a) } else { (a, b) }
    }

    fn columns(&self, area: Rect) -> Option<Vec<Block<'a>>> {
        let (length, breadth) = self.orient((area.width, area.height));
        let groups = &self.snapshot.scene.columns;
        let column = |(index, group): (usize, &'a Group)| {
            let are_clients = |group: &Group| has_only_clients(self.snapshot, group);
            let follows_clients = index > 0 && are_clients(&groups[index - 1]);
            let facing = match groups.get(index + 1) {
                _ if self.flows_down => Facing::Up,
                Some(next) if !follows_clients && are_clients(next) => Facing::Right,
                _ => Facing::Left,
            };
            self.group(group, breadth, facing)
        };
        let columns: Vec<Block<'a>> = groups.iter().enumerate().map(column).collect::<Option<_>>()?;
        let gap = self.density.column_gap * if self.flows_down { 0.6 } else { 1.0 };
        let needed: f64 = columns.iter().map(|column| self.orient(column.size).0 + gap).sum();
        (needed - gap <= length).then_some(columns)
    }

    /// Returns the shortest arrangement of a group that is at most `breadth` across the flow.
    fn group(&self, group: &'a Group, breadth: f64, facing: Facing) -> Option<Block<'a>> {
        let count = group.nodes.len() + group.groups.len();
        let keeps_arrangements = self.fidelity != Fidelity::Grids;
        let title = title(self.snapshot, group);
        let has_stripes = keeps_arrangements && !group.stripes.is_empty();
        let (left, top, right, bottom) = insets(group, &self.density, !title.is_empty(), has_stripes);
        let inner_breadth = breadth - self.orient((left + right, top + bottom)).1;
        let candidates: Vec<Form> = match group.arrangement {
            _ if has_stripes => vec![Form::Grid(count)],
            _ if has_tiles(self.snapshot, group) => {
                vec![Form::Tiles(self.tightest_rows(count, self.density.tile(), inner_breadth))]
            }
            _ if keeps_arrangements && is_circle(self.snapshot, group) => vec![self.circle(group, facing)],
            Arrangement::Row if keeps_arrangements => vec![Form::Grid(count)],
            Arrangement::Abreast if self.flows_down => vec![Form::Grid(count)],
            Arrangement::Column | Arrangement::Abreast if keeps_arrangements && !self.flows_down => {
                vec![Form::Grid(1)]
            }
            // A crowd is a square, so that neighbors in a grid topology are neighbors on the map.
            _ if count > MAX_NAMED_NODES => vec![Form::Grid((count - 1).isqrt() + 1)],
            // Equal cells are best packed as tightly across the flow as they fit.
            _ if group.groups.is_empty() && count > 24 => {
                vec![Form::Grid(self.tightest_rows(count, self.cell(group, group.nodes[0])?, inner_breadth))]
            }
            _ => (1..=count).map(Form::Grid).collect(),
        };
        let has_title = self.density.state_height > 0.0 && !title.is_empty();
        let min_width = if has_title { bold(12.0).width(&self.snapshot.text(&title)) + 16.0 } else { 0.0 };
        let mut best: Option<Block<'a>> = None;
        for form in candidates {
            let Some((members, (width, height))) = self.arrange(group, &form, inner_breadth, facing) else {
                continue;
            };
            let size = ((width + left + right).max(min_width), height + top + bottom);
            let (length, needed_breadth) = self.orient(size);
            let is_shorter = best.as_ref().is_none_or(|best| length < self.orient(best.size).0 - 0.5);
            if needed_breadth <= breadth && is_shorter {
                best = Some(Block { size, content: Content::Group { group, members, form, has_stripes } });
            }
        }
        best
    }

    /// Returns a node's smallest size. One that has not joined yet takes that of another member of its group.
    fn cell(&self, group: &Group, node: u32) -> Option<(f64, f64)> {
        let peer = || group.nodes.iter().rev().find_map(|id| self.snapshot.actor(*id));
        Some(self.density.cell(self.snapshot.actor(node).or_else(peer)?))
    }

    fn circle(&self, group: &Group, facing: Facing) -> Form {
        let mut actors = group.nodes.iter().filter_map(|id| self.snapshot.actor(*id));
        let card = actors.find(|actor| !Density::is_round(actor)).map(|actor| self.density.cell(actor));
        let is_flat = self.fidelity == Fidelity::FlatCircles;
        Form::Circle(Box::new(Circle::new(group.nodes.len(), facing, is_flat, card, self.density)))
    }

    /// Returns the number of equal cells in each row that makes a grid shortest along the flow.
    fn tightest_rows(&self, count: usize, cell: (f64, f64), breadth: f64) -> usize {
        let across =
            (((breadth + self.density.gap) / (self.orient(cell).1 + self.density.gap)) as usize).max(1);
        let along = count.div_ceil(across);
        if self.flows_down { count.div_ceil(along) } else { along }
    }

    /// Plans a group's members in one form, and returns them with their total size.
    fn arrange(
        &self,
        group: &'a Group,
        form: &Form,
        breadth: f64,
        facing: Facing,
    ) -> Option<(Vec<Block<'a>>, (f64, f64))> {
        let (gap, count) = (self.density.gap, group.nodes.len() + group.groups.len());
        let node = |id: &u32| {
            let mut size =
                if matches!(form, Form::Tiles(_)) { self.density.tile() } else { self.cell(group, *id)? };
            // Cells get narrower if that saves a second row, through which the lines of the first would run.
            let share = (breadth + gap) / count as f64 - gap - 0.01;
            let is_round = size.1 > self.density.card.1;
            let min_width =
                if is_round { (size.0 * 0.75).max(self.density.radius * 2.4) } else { MIN_CARD_WIDTH_IN_ROW };
            if self.flows_down && share >= min_width {
                size.0 = size.0.min(share);
            }
            Some(Block { size, content: Content::Node(*id) })
        };
        let mut members: Vec<Block<'a>> = group.nodes.iter().map(node).collect::<Option<_>>()?;
        let per_row = match form {
            Form::Grid(per_row) | Form::Tiles(per_row) => *per_row.max(&1),
            Form::Circle(circle) => return Some((members, circle.size())),
        };
        let lanes = if self.flows_down { per_row } else { count.div_ceil(per_row) } as f64;
        for subgroup in &group.groups {
            members.push(self.group(subgroup, (breadth + gap) / lanes - gap, facing)?);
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
