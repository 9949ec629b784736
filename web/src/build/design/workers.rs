//! The picture of a pool of workers, with one cell per worker.

use netsplit_lab::run::design::Workers;

use crate::ui::widgets::dom::{El, el};

/// The most cells in a grid. With more workers, each cell stands for several.
const MAX_CELLS: u32 = 120;

/// Renders the workers that are waiting in a step, those that do their own work, and the idle ones.
pub(super) fn worker_cells(workers: &Workers) -> El {
    let waiting: u32 = workers.in_step.iter().sum();
    let cell = |worker: u32| {
        el("i").class(if worker < waiting {
            "waiting"
        } else if worker < workers.busy {
            "working"
        } else {
            ""
        })
    };
    let per_cell = workers.total.div_ceil(MAX_CELLS).max(1);
    let cells = (0..workers.total).step_by(per_cell as usize).map(cell);
    el("div").class("build-cells").attr("aria-hidden", true).children(cells)
}
