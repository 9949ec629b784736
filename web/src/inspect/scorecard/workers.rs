//! [`Workers`]: measures cells. A worker takes longer to start than a cell to run, so it can serve one edit after another.
//!
//! A request is a cell's key, its number and the scorecard's text. The reply is that key and the outcome.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::teach::scorecard::{self, Outcome, Scorecard};

use super::{CELL_RUNNER, cells};
use crate::session::loading::scorecard::parts_of_scorecard;
use crate::session::workers::job::{Job, Runner, RunnerSetup, decode, encode};
use crate::session::workers::pool::WorkerPool;

/// The time for which the page may compute between two ticks, if it has no workers (ms).
const BUDGET_MS: f64 = 30.0;
const MAX_WORKERS: usize = 8;

/// The key is a string, because a JSON number is less exact.
type Request = (String, usize, String);

#[derive(Default)]
pub(super) struct Workers {
    pool: WorkerPool,
    job: Rc<RefCell<CellJob>>,
    /// The parts that the workers have.
    parts: Vec<&'static str>,
}

impl Workers {
    /// Starts workers for the scorecard with this text, unless the running ones will do.
    pub(super) fn prepare(&mut self, source: &str) {
        let parts = parts_of_scorecard(source);
        if !self.pool.is_working_on(&*self.job) || parts.iter().any(|part| !self.parts.contains(part)) {
            (self.job, self.parts) = (Rc::default(), parts.clone());
            let setup = RunnerSetup { kind: CELL_RUNNER, parts, data: source.to_owned() };
            self.pool.start(self.job.clone(), setup, MAX_WORKERS);
        }
    }

    /// Measures the cells with these numbers and keys.
    pub(super) fn measure(&mut self, source: &str, cells: &[(usize, u64)]) {
        self.prepare(source);
        self.job.borrow_mut().0 =
            cells.iter().rev().map(|(cell, key)| encode(&(key.to_string(), cell, source))).collect();
        self.pool.waker()();
    }

    pub(super) fn poll(&mut self) {
        self.pool.poll(BUDGET_MS);
    }

    pub(super) fn stop(&mut self) {
        self.pool.stop();
    }
}

impl Drop for Workers {
    fn drop(&mut self) {
        self.stop();
    }
}

/// The requests that no worker has taken, last first.
#[derive(Default)]
struct CellJob(Vec<String>);

fn record(key: &str, outcome: Outcome) {
    cells::record(key.parse().unwrap_or_default(), outcome);
}

impl Job for CellJob {
    fn is_running(&self) -> bool {
        true
    }

    fn uses_every_core(&self) -> bool {
        true
    }

    fn next_request(&mut self) -> Option<String> {
        self.0.pop()
    }

    fn on_reply(&mut self, reply: &str) {
        if let Some((key, outcome)) = decode::<(String, _)>(reply) {
            record(&key, outcome);
        }
    }

    fn on_failure(&mut self, request: &str) {
        record(&decode::<Request>(request).unwrap_or_default().0, Outcome::crashed());
    }
}

struct CellRunner {
    /// The latest request, and the scorecard in it.
    request: Request,
    scorecard: Scorecard,
    runner: scorecard::Runner,
}

pub(super) fn new_runner(source: &str) -> Option<Box<dyn Runner>> {
    let (request, runner) = ((String::new(), 0, source.to_owned()), scorecard::Runner::default());
    Some(Box::new(CellRunner { request, scorecard: Scorecard::read(source).ok()?, runner }))
}

impl Runner for CellRunner {
    fn begin(&mut self, request: &str) -> bool {
        let Some(request) = decode::<Request>(request) else { return false };
        if request.2 != self.request.2 {
            let Ok(scorecard) = Scorecard::read(&request.2) else { return false };
            self.scorecard = scorecard;
        }
        self.request = request;
        true
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        let (key, cell, _) = &self.request;
        send(&encode(&(key, self.runner.run(&self.scorecard, *cell))));
        true
    }
}
