//! Arranges the imported design as a tree that grows to the right, and labels its connections.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::{Design, StepKind, StepPath};

use crate::build::design::graph::{Edge, depths};
use crate::ui::util::format;

/// The way from a caller to a callee.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Route {
    /// The callee is the caller's child in the tree.
    Branch,
    /// The callee is in the next column, but has another parent.
    Across,
    /// The callee is further away, and this row is kept free for the wire.
    Lane(f64),
}

pub struct Grid {
    /// The column of each part.
    pub columns: Vec<usize>,
    /// The row of each part. A parent is centered on its children.
    pub rows: Vec<f64>,
    /// The route of each edge.
    pub routes: Vec<Route>,
    pub row_count: f64,
}

impl Grid {
    pub fn new(part_count: usize, edges: &[Edge]) -> Self {
        let (columns, routes) = (depths(part_count, edges), vec![Route::Across; edges.len()]);
        let mut grid = Self { columns, rows: vec![0.0; part_count], routes, row_count: 0.0 };
        let mut is_placed = vec![false; part_count];
        for part in 0..part_count {
            if grid.columns[part] == 0 {
                grid.place(part, edges, &mut is_placed);
            }
        }
        grid
    }

    fn place(&mut self, part: usize, edges: &[Edge], is_placed: &mut [bool]) {
        is_placed[part] = true;
        let first_row = self.row_count;
        for (index, edge) in edges.iter().enumerate().filter(|(_, edge)| edge.from == part) {
            if self.columns[edge.to] > self.columns[part] + 1 {
                self.routes[index] = Route::Lane(self.row_count);
                self.row_count += 1.0;
            } else if !is_placed[edge.to] {
                self.routes[index] = Route::Branch;
                self.place(edge.to, edges, is_placed);
            }
        }
        self.row_count = self.row_count.max(first_row + 1.0);
        self.rows[part] = (first_row + self.row_count - 1.0) / 2.0;
    }
}

/// Describes the callee's hit rate, or else the first step along the edge that is more than a plain call.
pub fn edge_label(design: &Design, edge: &Edge, hit_rate: Option<f64>) -> Option<String> {
    if let Some(rate) = hit_rate {
        return Some(translate("import-page-hits", &[("percent", format::percent(rate))]));
    }
    let describe = |(_, path): &(usize, StepPath)| {
        let caller = &design.parts[edge.from];
        let (step, chain) = (caller.step(path)?, caller.step_and_groups(path));
        let is_on_miss = chain.iter().any(|step| step.params.get("when").is_some_and(|when| when == "miss"));
        let is_background =
            chain.iter().any(|step| step.params.get("background").is_some_and(|flag| flag == true));
        let (least, most) = step.repeats();
        let times = if least < most { format!("{least}–{most}") } else { most.to_string() };
        let is_branch = chain.get(1).is_some_and(|group| group.kind == StepKind::Parallel);
        let id = match (most > 1, is_on_miss) {
            (true, true) => "import-page-repeats-on-miss",
            (true, false) if is_branch => "import-page-repeats-parallel",
            (true, false) => "import-page-repeats",
            (false, true) => "import-page-on-miss",
            _ if is_background => "import-page-background",
            _ => {
                let group = chain.iter().find(|step| step.kind == StepKind::Parallel)?;
                let others: Vec<_> = group.steps.iter().filter(|other| other.to != step.to).collect();
                if let [other] = others[..]
                    && let Some(part) = design.part(&other.to)
                {
                    return Some(translate(
                        "import-page-parallel-with",
                        &[("part", part.label().to_owned())],
                    ));
                }
                "import-page-parallel"
            }
        };
        Some(translate(id, &[("times", times)]))
    };
    edge.steps.iter().find_map(describe)
}
