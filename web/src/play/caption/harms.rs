//! [`Harms`]: what the faults do to each of two compared runs, as a scorecard's cell would say it. A worker measures each
//! run to its end. A request is a run's index and its scenario, and the reply has the index and the result.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::capabilities_of;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::{self, Scenario};
use netsplit_lab::teach::scorecard::{Tone, worst_harm};
use netsplit_on_demand::part;

use super::entry::HARM_RUNNER;
use crate::session::loading::{parts, systems};
use crate::session::simulation::Session;
use crate::session::workers::job::{Job, Runner, RunnerSetup, decode, encode};
use crate::session::workers::pool::WorkerPool;

#[derive(Default)]
pub(super) struct Harms {
    /// The runs that have been asked about.
    runs: Vec<Scenario>,
    /// Whether the code that measures them is still downloading.
    pub is_waiting: bool,
    job: Rc<RefCell<HarmJob>>,
    pool: WorkerPool,
}

impl Harms {
    /// Starts over if the session's runs have changed. Nothing is measured without a second run, or without a fault.
    pub(super) fn follow(&mut self, session: &Session) {
        let both = session
            .second_run()
            .map(|second| [session.experiment().document(), second.experiment().document()]);
        let is_measured = |run: &&Scenario| !run.faults.is_empty() && !capabilities_of(run).has_slow_events;
        let runs = both.filter(|both| both.iter().all(is_measured)).map(Vec::from).unwrap_or_default();
        self.is_waiting = !runs.is_empty() && !parts::request(part::SCORECARD);
        if self.is_waiting || runs.iter().copied().eq(&self.runs) {
            return;
        }
        self.pool.stop();
        self.runs = runs.into_iter().cloned().collect();
        let alone = |run: &Scenario| Scenario {
            branches: Vec::new(),
            compare: None,
            view: run.view.cleared(),
            ..run.clone()
        };
        let runs = Vec::from_iter(self.runs.iter().map(alone));
        let waiting = runs.iter().enumerate().map(|(index, run)| encode(&(index, run.to_json()))).collect();
        self.job = Rc::new(RefCell::new(HarmJob { waiting, unfinished: runs.len(), ..HarmJob::default() }));
        if !runs.is_empty() {
            let parts = runs.iter().flat_map(systems::for_explaining_worker).collect();
            self.pool.start(
                self.job.clone(),
                RunnerSetup { kind: HARM_RUNNER, parts, data: String::new() },
                runs.len(),
            );
        }
    }

    /// Returns whether the page needs to render.
    pub(super) fn poll(&mut self, budget_ms: f64) -> bool {
        self.pool.poll(budget_ms)
    }

    pub(super) fn of(&self, run_index: usize) -> Option<(String, Tone)> {
        self.job.borrow().results[run_index].clone()
    }
}

impl Drop for Harms {
    fn drop(&mut self) {
        self.pool.stop();
    }
}

#[derive(Default)]
struct HarmJob {
    waiting: Vec<String>,
    unfinished: usize,
    results: [Option<(String, Tone)>; 2],
}

impl Job for HarmJob {
    fn is_running(&self) -> bool {
        self.unfinished > 0
    }

    fn next_request(&mut self) -> Option<String> {
        self.waiting.pop()
    }

    fn on_reply(&mut self, reply: &str) {
        let (index, result): (usize, _) = decode(reply).unwrap_or_default();
        (self.results[index], self.unfinished) = (result, self.unfinished - 1);
    }

    fn on_failure(&mut self, _request: &str) {
        self.unfinished -= 1;
    }
}

/// Has the latest request.
#[derive(Default)]
pub(super) struct HarmRunner((usize, String));

impl Runner for HarmRunner {
    fn begin(&mut self, request: &str) -> bool {
        decode(request).map(|request| self.0 = request).is_some()
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        let (index, document) = &self.0;
        send(&encode(&(index, scenario::read(document, catalog()).ok().as_ref().and_then(worst_harm))));
        true
    }
}
