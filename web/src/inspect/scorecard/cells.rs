//! [`Cells`]: fills a scorecard's table from workers. A request is a cell's number, and the reply adds its outcome.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::small::Map;
use netsplit_lab::teach::scorecard::{self, Outcome, Scorecard, Table};

use super::CELL_RUNNER;
use crate::session::loading::scorecard::parts_of_scorecard;
use crate::session::workers::job::{Job, Runner, RunnerSetup, decode, encode};
use crate::session::workers::pool::{MAX_WORKERS, WorkerPool};

/// The time for which the page may compute between two ticks, if it has no workers (ms).
const BUDGET_MS: f64 = 30.0;

thread_local! {
    /// Every outcome since the page has loaded, by its cell's key. An edit, or a visit to a cell's run, repeats no work.
    static OUTCOMES: RefCell<Map<u64, Outcome>> = const { RefCell::new(Map::new()) };
}

/// A scorecard, and what is known of its results.
pub(super) struct Cells {
    pub scorecard: Scorecard,
    pub table: Table,
    /// The table as JSON.
    pub json: String,
    keys: Rc<[u64]>,
    pool: WorkerPool,
}

impl Cells {
    pub(super) fn new(scorecard: Scorecard) -> Self {
        let keys = (0..scorecard.cell_count()).map(|cell| scorecard.key(cell)).collect();
        let mut cells = Self {
            table: scorecard.table(),
            scorecard,
            json: String::new(),
            keys,
            pool: WorkerPool::default(),
        };
        cells.collect();
        cells
    }

    fn missing(&self) -> Vec<usize> {
        (0..self.keys.len()).filter(|cell| self.table.cells[*cell].is_none()).collect()
    }

    pub(super) fn is_complete(&self) -> bool {
        self.missing().is_empty()
    }

    /// Takes the outcomes of all cells from the build.
    pub(super) fn adopt(&mut self, outcomes: Vec<Outcome>) {
        OUTCOMES.with_borrow_mut(|known| known.extend(self.keys.iter().copied().zip(outcomes)));
        self.collect();
    }

    /// Starts on the empty cells. `source` is the scorecard's text.
    pub(super) fn start(&mut self, source: &str) {
        let mut waiting = self.missing();
        waiting.reverse();
        let count = waiting.len();
        let job = CellJob { keys: self.keys.clone(), waiting, unfinished: count };
        let setup =
            RunnerSetup { kind: CELL_RUNNER, parts: parts_of_scorecard(source), data: source.to_owned() };
        self.pool.start(Rc::new(RefCell::new(job)), setup, count.min(MAX_WORKERS));
    }

    pub(super) fn stop(&mut self) {
        self.pool.stop();
    }

    /// Puts new outcomes into the table. Returns whether there were any.
    pub(super) fn collect(&mut self) -> bool {
        self.pool.poll(BUDGET_MS);
        let mut has_changed = self.json.is_empty();
        for cell in self.missing() {
            let word = |outcome: &Outcome| self.scorecard.cell(cell, outcome);
            self.table.cells[cell] = OUTCOMES.with_borrow(|known| known.get(&self.keys[cell]).map(word));
            has_changed |= self.table.cells[cell].is_some();
        }
        if has_changed {
            self.json = encode(&self.table);
        }
        has_changed
    }
}

impl Drop for Cells {
    fn drop(&mut self) {
        self.stop();
    }
}

struct CellJob {
    keys: Rc<[u64]>,
    /// The cells that no worker has taken, last first.
    waiting: Vec<usize>,
    unfinished: usize,
}

impl CellJob {
    fn finish(&mut self, cell: usize, outcome: Outcome) {
        OUTCOMES.with_borrow_mut(|known| known.insert(self.keys[cell], outcome));
        self.unfinished -= 1;
    }
}

impl Job for CellJob {
    fn is_running(&self) -> bool {
        self.unfinished > 0
    }

    fn uses_every_core(&self) -> bool {
        true
    }

    fn next_request(&mut self) -> Option<String> {
        self.waiting.pop().map(|cell| encode(&cell))
    }

    fn on_reply(&mut self, reply: &str) {
        if let Some((cell, outcome)) = decode(reply) {
            self.finish(cell, outcome);
        }
    }

    fn on_failure(&mut self, request: &str) {
        self.finish(decode(request).unwrap_or_default(), Outcome::crashed());
    }
}

struct CellRunner {
    scorecard: Scorecard,
    runner: scorecard::Runner,
    cell: usize,
}

pub(super) fn new_runner(source: &str) -> Option<Box<dyn Runner>> {
    Some(Box::new(CellRunner {
        scorecard: Scorecard::read(source).ok()?,
        runner: scorecard::Runner::default(),
        cell: 0,
    }))
}

impl Runner for CellRunner {
    fn begin(&mut self, request: &str) -> bool {
        decode(request).map(|cell| self.cell = cell).is_some()
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        send(&encode(&(self.cell, self.runner.run(&self.scorecard, self.cell))));
        true
    }
}
