//! Places the machines and the cards around them, from left to right or from top to bottom.

use netsplit_sim::scene::Arrangement;

use super::grid::{Cells, Grid};
use crate::geometry::{Rect, rect};
use crate::picture::NodePlace;
use crate::snapshot::Snapshot;

const MAX_CARD_WIDTH: f64 = 190.0;
/// The height that a card needs for its title.
const MIN_CARD_HEIGHT: f64 = 17.0;
const CARD_GAP: f64 = 6.0;
/// A narrower map always flows down.
const MIN_WIDTH_TO_FLOW_RIGHT: f64 = 430.0;
/// Flowing down must save this much detail to be chosen.
const FLOW_DOWN_COST: f64 = 1.0;

#[derive(Default)]
pub(super) struct Layout {
    pub nodes: Vec<NodePlace>,
    pub grid: Grid,
    pub lost_detail: f64,
}

/// The nodes outside the control plane, by their position relative to the machines.
#[derive(Default)]
struct Tiers {
    /// The columns that requests pass through first.
    front: Vec<Vec<u32>>,
    machines: Vec<u32>,
    /// The nodes that the machines depend on.
    back: Vec<u32>,
    /// The nodes that are not on the path of requests.
    aside: Vec<u32>,
    /// The number of tiles that each machine has room for.
    slots: usize,
}

impl Tiers {
    fn new(snapshot: &Snapshot) -> Self {
        let slots = snapshot.scene.machines.iter().map(|machine| machine.slots.max(machine.processes.len()));
        let mut tiers = Self { slots: slots.max().unwrap_or(0), ..Self::default() };
        for column in &snapshot.scene.columns {
            let mut nodes = column.all_nodes();
            tiers.machines.extend(nodes.extract_if(.., |node| snapshot.machine(*node).is_some()));
            if tiers.machines.is_empty() {
                tiers.front.push(nodes);
            } else if column.arrangement == Arrangement::Column {
                tiers.back.extend(nodes);
            } else {
                tiers.aside.extend(nodes);
            }
        }
        tiers
    }
}

/// Returns the layout that loses the least detail.
pub(super) fn choose(snapshot: &Snapshot, area: Rect) -> Layout {
    let tiers = Tiers::new(snapshot);
    let (right, down) = (flow_right(&tiers, area), flow_down(&tiers, area));
    if area.width >= MIN_WIDTH_TO_FLOW_RIGHT && right.lost_detail <= down.lost_detail { right } else { down }
}

fn flow_right(tiers: &Tiers, area: Rect) -> Layout {
    let mut layout = Layout::default();
    let front_count = tiers.front.len().max(usize::from(!tiers.aside.is_empty())) as f64;
    let back_count = if tiers.back.is_empty() { 0.0 } else { 1.0 };
    // Each column of cards gets one step, which includes the space for its lines.
    let step = (area.width / (front_count + back_count + 2.8)).min(190.0);
    let card = (step * 0.6, (area.height * 0.3).clamp(22.0, 62.0));
    let front = Rect { width: step * front_count, ..area };

    let aside_height = if tiers.aside.is_empty() { 0.0 } else { (area.height * 0.2).min(40.0) };
    let aside_width = (front.width - step * 0.15).min(MAX_CARD_WIDTH * tiers.aside.len() as f64);
    let aside = rect(area.x, area.bottom() - aside_height, aside_width, aside_height);
    layout.add_cards(&tiers.aside, aside, (aside.width, aside_height));
    for (index, nodes) in tiers.front.iter().enumerate() {
        let column = rect(area.x + step * 0.82 * index as f64, area.y, card.0, area.height);
        let margin = aside_height * 1.1;
        layout.add_cards(nodes, column.inset(0.0, margin), card);
    }
    layout.add_cards(&tiers.back, area.trim_left(area.width - card.0), card);
    layout.add_machines(tiers, area.trim(front.width, 0.0, step * back_count, 0.0), false);
    layout
}

/// Puts all cards that are not behind the machines into one row above them.
fn flow_down(tiers: &Tiers, area: Rect) -> Layout {
    let mut layout = Layout { lost_detail: FLOW_DOWN_COST, ..Layout::default() };
    let height = match area.height {
        190.0.. => 34.0,
        _ => (area.height * 0.2).clamp(MIN_CARD_HEIGHT, 22.0).min(area.height * 0.3),
    };
    let step = height + (area.height * 0.11).min(40.0);
    let groups: Vec<&Vec<u32>> =
        tiers.front.iter().chain([&tiers.aside]).filter(|nodes| !nodes.is_empty()).collect();
    let weight = |nodes: &[u32]| if nodes.len() > 1 { 1.6 } else { 1.0 };
    let gap = area.width * 0.05;
    let unit = (area.width + gap) / groups.iter().map(|nodes| weight(nodes)).sum::<f64>();
    let mut x = area.x;
    for nodes in &groups {
        let width = unit * weight(nodes);
        layout.add_cards(nodes, rect(x, area.y, width - gap, height), (MAX_CARD_WIDTH, height));
        x += width;
    }
    let last_row = area.trim_top(area.height - height);
    layout.add_cards(&tiers.back, last_row, (MAX_CARD_WIDTH, height));
    let [top, bottom] = [groups.len(), tiers.back.len()].map(|count| if count == 0 { 0.0 } else { step });
    layout.add_machines(tiers, area.trim(0.0, top, 0.0, bottom), true);
    layout
}

impl Layout {
    /// Centers cards in an area, as large as possible up to `max_size`.
    fn add_cards(&mut self, nodes: &[u32], area: Rect, max_size: (f64, f64)) {
        let grids = (1..=nodes.len()).map(|per_row| Cells::new(area, nodes.len(), per_row, CARD_GAP));
        let size = |cells: &Cells| {
            let card = cells.cell(area, 0);
            (card.width.min(card.height * 2.2) * 100.0) as u64
        };
        if let Some(cells) = grids.map(|cells| cells.at_most(max_size)).max_by_key(size) {
            self.add(nodes, &cells, area);
        }
    }

    fn add_machines(&mut self, tiers: &Tiers, area: Rect, flows_down: bool) {
        let grid = Grid::choose(area, tiers.machines.len(), tiers.slots, flows_down);
        self.add(&tiers.machines, &grid.boxes, area);
        self.lost_detail += grid.lost_detail;
        self.grid = grid;
    }

    fn add(&mut self, nodes: &[u32], cells: &Cells, area: Rect) {
        for (index, id) in nodes.iter().enumerate() {
            let body = cells.centered_cell(area, index);
            self.nodes.push(NodePlace::card(*id, body));
        }
    }
}
