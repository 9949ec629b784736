//! Checks an exercise's goals by simulating all of its runs, usually in workers.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::scenario::{Code, Scenario, json};
use netsplit_lab::teach::exercise::{Evaluation, Exercise, GoalResult, GoalStatus, RunResult};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::entry::GOAL_RUNNER;
use crate::session::loading::systems;
use crate::session::navigation::code::task::Task;
use crate::session::work::item::{Item, Kind};
use crate::session::work::kinds::WorkKind;
use crate::session::work::{storage, store};
use crate::session::workers::job::{Job, Runner, RunnerSetup};
use crate::session::workers::pool::WorkerPool;

/// Each worker holds a whole cluster of interpreters, so memory limits their number.
const MAX_WORKERS: usize = 4;
/// The number of events between checks of the time budget, if the main thread has to simulate.
const EVENTS_PER_STEP: u64 = 32;

/// Encodes a request or a reply, together with the index of its run.
fn encode(index: usize, content: &impl Serialize) -> String {
    format!("{index} {}", json::compact(&serde_json::to_value(content).unwrap_or_default()))
}

fn decode<T: DeserializeOwned>(text: &str) -> Option<(usize, T)> {
    let (index, content) = text.split_once(' ')?;
    Some((index.parse().ok()?, serde_json::from_value(json::parse(content).ok()?).ok()?))
}

struct GoalRunner {
    /// The run in progress, with its index in the exercise.
    current: Option<(usize, Evaluation)>,
}

pub fn new_runner() -> Box<dyn Runner> {
    Box::new(GoalRunner { current: None })
}

impl Runner for GoalRunner {
    fn begin(&mut self, request: &str) -> bool {
        self.current =
            decode::<Scenario>(request).map(|(index, scenario)| (index, Evaluation::new(&scenario)));
        self.current.is_some()
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        let Some((index, evaluation)) = &mut self.current else { return true };
        let Some(result) = evaluation.step(EVENTS_PER_STEP) else { return false };
        send(&encode(*index, &result));
        self.current = None;
        true
    }
}

#[derive(Clone, Copy, PartialEq)]
pub enum CheckState {
    Running,
    Finished,
    Canceled,
    /// A worker failed, for example because it ran out of memory.
    Aborted,
}

struct GoalJob {
    scenarios: Vec<Scenario>,
    started_count: usize,
    results: Vec<Option<RunResult>>,
    state: CheckState,
}

impl Job for GoalJob {
    fn is_running(&self) -> bool {
        self.state == CheckState::Running
    }

    fn next_request(&mut self) -> Option<String> {
        let request = encode(self.started_count, self.scenarios.get(self.started_count)?);
        self.started_count += 1;
        Some(request)
    }

    fn on_reply(&mut self, reply: &str) {
        let decoded = decode::<RunResult>(reply).filter(|(_, result)| result.host_failure().is_none());
        let Some((index, result)) = decoded else { return self.on_failure(reply) };
        self.results[index] = Some(result);
        if self.results.iter().all(Option::is_some) {
            self.state = CheckState::Finished;
        }
    }

    fn on_failure(&mut self, _request: &str) {
        self.state = CheckState::Aborted;
    }
}

/// A check of the running code. Dropping it stops its workers.
pub struct GoalCheck {
    job: Rc<RefCell<GoalJob>>,
    workers: WorkerPool,
    pub state: CheckState,
    pub finished_count: usize,
    /// The result so far for each of the exercise's goals.
    pub goals: Vec<GoalResult>,
}

impl GoalCheck {
    pub fn start(exercise: &Exercise, code: &Code) -> Self {
        let scenarios: Vec<Scenario> = exercise.runs.iter().map(|run| run.scenario(code)).collect();
        let parts = scenarios.first().map(systems::for_scenario).unwrap_or_default();
        let results = vec![None; scenarios.len()];
        let (goals, state) = (exercise.grade(&results), CheckState::Running);
        let job = Rc::new(RefCell::new(GoalJob { scenarios, started_count: 0, results, state }));
        let mut workers = WorkerPool::default();
        workers.start(
            job.clone(),
            RunnerSetup { kind: GOAL_RUNNER, parts, data: String::new() },
            exercise.runs.len().clamp(1, MAX_WORKERS),
        );
        Self { job, workers, state, finished_count: 0, goals }
    }

    /// Collects new results. Returns whether anything has changed.
    pub fn poll(&mut self, exercise: &Exercise, budget_ms: f64) -> bool {
        self.workers.poll(budget_ms);
        let job = self.job.borrow();
        let progress = (job.state, job.results.iter().flatten().count());
        let has_changed = progress != (self.state, self.finished_count);
        if has_changed {
            (self.state, self.finished_count) = progress;
            self.goals = exercise.grade(&job.results);
        }
        has_changed
    }

    pub fn cancel(&mut self) {
        let mut job = self.job.borrow_mut();
        if job.is_running() {
            job.state = CheckState::Canceled;
        }
    }

    pub fn passed_count(&self) -> usize {
        self.goals.iter().filter(|goal| goal.status == GoalStatus::Passed).count()
    }

    /// Returns the index of the goal that failed in the open run, or else in the simplest run.
    pub fn failed_goal(&self, exercise: &Exercise, open_run: Option<usize>) -> Option<usize> {
        let rank = |run: Option<usize>| (run != open_run, run.map(|run| exercise.runs[run].complexity()));
        let failed = (0..self.goals.len()).filter(|index| self.goals[*index].status == GoalStatus::Failed);
        failed.min_by_key(|index| rank(self.goals[*index].run))
    }
}

impl Drop for GoalCheck {
    fn drop(&mut self) {
        self.workers.stop();
    }
}

/// Returns whether the user's code has ever met all of an exercise's goals.
pub fn is_solved(task: &Task) -> bool {
    storage::get(&WorkKind::Solved.key(&task.key())).is_some()
}

pub fn mark_solved(task: &Task) {
    storage::set(WorkKind::Solved, &task.key(), "1");
    if let Some(item) = Item::load(&Kind::Code.key(&task.key())) {
        store::withdraw_from_continue(&item);
    }
}
