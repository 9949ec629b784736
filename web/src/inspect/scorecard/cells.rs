//! [`Cells`]: a scorecard's table, as far as its outcomes are known.

use std::cell::RefCell;

use netsplit_lab::small::Map;
use netsplit_lab::teach::scorecard::{Outcome, Scorecard, Table};

use crate::session::workers::job::encode;

thread_local! {
    /// Every outcome since the page has loaded, by its cell's key. An edit, or a visit to a cell's run, repeats no work.
    static OUTCOMES: RefCell<Map<u64, Outcome>> = const { RefCell::new(Map::new()) };
}

pub(super) fn record(key: u64, outcome: Outcome) {
    OUTCOMES.with_borrow_mut(|known| known.insert(key, outcome));
}

pub(super) struct Cells {
    pub scorecard: Scorecard,
    pub table: Table,
    /// The table as JSON.
    pub json: String,
    keys: Vec<u64>,
}

impl Cells {
    pub(super) fn new(scorecard: Scorecard) -> Self {
        let keys = (0..scorecard.cell_count()).map(|cell| scorecard.key(cell)).collect();
        let mut cells = Self { table: scorecard.table(), scorecard, json: String::new(), keys };
        cells.collect();
        cells
    }

    /// The number and the key of each empty cell.
    pub(super) fn missing(&self) -> Vec<(usize, u64)> {
        self.keys.iter().copied().enumerate().filter(|(cell, _)| self.table.cells[*cell].is_none()).collect()
    }

    pub(super) fn is_complete(&self) -> bool {
        self.missing().is_empty()
    }

    /// Takes the outcomes of all cells from the build.
    pub(super) fn adopt(&mut self, outcomes: Vec<Outcome>) {
        self.keys.iter().zip(outcomes).for_each(|(key, outcome)| record(*key, outcome));
        self.collect();
    }

    /// Puts new outcomes into the table. Returns whether there were any.
    pub(super) fn collect(&mut self) -> bool {
        let mut has_changed = self.json.is_empty();
        for (cell, key) in self.missing() {
            let word = |outcome: &Outcome| self.scorecard.cell(cell, outcome);
            self.table.cells[cell] = OUTCOMES.with_borrow(|known| known.get(&key).map(word));
            has_changed |= self.table.cells[cell].is_some();
        }
        if has_changed {
            self.json = encode(&self.table);
        }
        has_changed
    }
}
