//! The state of the search sheet, and of a search as it goes from trying seeds to shrinking and explaining.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::batch::search::{Coverage, Query, Shrunk, UndecidedRuns, Violation};
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::teach::counterexample::Counterexample;
use netsplit_on_demand::part;

use super::form::{FaultChoice, SearchForm};
use super::wire::{FinishedBatch, Reply, Request, Subject};
use crate::session::intent::FeatureMsg;
use crate::session::workers::job::{Job, decode, encode};

/// Batches grow by one seed for every this many seeds, so that progress shows early even if runs are slow.
const SEEDS_PER_BATCH_GROWTH: u64 = 32;
const MAX_BATCH_SIZE: u64 = 8;
/// A search that continues past its run limit multiplies the limit by this factor.
const MORE_RUNS_FACTOR: u64 = 10;

/// A user action that concerns the search sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchMsg {
    /// Opens "Try to break it".
    Open,
    /// Opens "Simplify this run", and starts shrinking the open run.
    Simplify,
    /// Selects the guarantee with this index, or all of them.
    SelectTarget(Option<usize>),
    /// Allows or forbids the faults of the checkbox with this index.
    ToggleFaults(usize),
    /// Chooses between starting at the cursor and at the beginning.
    SetStartsNow(bool),
    SetRunLimit(u64),
    /// Starts a search with the form's choices.
    Start,
    /// Stops searching or shrinking, and shows the result so far.
    Stop,
    /// Continues a search with the seeds that it has not tried, up to this number of runs.
    Continue(u64),
    /// Searches again with every kind of fault.
    AllowAllFaults,
    /// Discards the result. A narrow screen then shows the form again.
    Clear,
    /// Copies the link to the result's story.
    CopyLink,
    /// Plays the result's story in place of the open run.
    Watch,
    /// Plays that story with the settings that prevent the violation.
    WatchFix,
    /// Returns from that story, or from a run of a sweep, to the run that it replaced.
    Return,
}

impl FeatureMsg for SearchMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::FINDER]
    }
}

/// The progress or the outcome of a search.
#[derive(Debug, PartialEq)]
pub enum Stage {
    Searching,
    Shrinking,
    Explaining,
    Found(Box<Counterexample>),
    /// No violation was found before the run limit, or before the user stopped the search.
    NotFound,
    /// The search cannot continue, for the reason that this sentence gives.
    Failed(String),
}

/// A search, or only the shrinking of the user's own run. Its size does not depend on the number of runs.
pub struct SearchJob {
    pub subject: Subject,
    pub stage: Stage,
    /// The number of seeds to try. It is 0 if the job only shrinks.
    pub run_limit: u64,
    /// The number of different runs that there are to try.
    seed_limit: u64,
    /// The form's checkboxes when the search started.
    pub fault_choices: Vec<FaultChoice>,
    pub coverage: Option<Box<Coverage>>,
    /// The smallest failing run so far.
    pub shrunk: Option<Box<Shrunk>>,
    /// The number of failing runs that the user has skipped with "Find another".
    pub earlier_violations: u64,
    /// The undecided runs among those of [`Self::runs_tried`].
    pub undecided: UndecidedRuns,
    /// The batches that have finished before an earlier one. They are tried again if the search stops first.
    early_batches: Vec<FinishedBatch>,
    /// The lowest seed that is known to fail, apart from those skipped.
    failure: Option<(u64, Box<Violation>)>,
    /// The first seed that has not been assigned to a runner.
    next_seed: u64,
    /// The first seed of each unfinished batch, in ascending order.
    pending_batches: Vec<u64>,
    /// Whether a runner has the request to shrink or to explain.
    is_assigned: bool,
    /// Returns the wall-clock time in ms.
    clock: fn() -> f64,
    /// The time spent on trying seeds before `resumed_ms`.
    earlier_ms: f64,
    resumed_ms: f64,
}

impl SearchJob {
    /// Starts a search with the choices in `form`.
    pub fn search(scenario: Scenario, form: &SearchForm, clock: fn() -> f64) -> Self {
        let mut job = Self::simplify(scenario, clock);
        job.subject.query = form.query();
        job.fault_choices.clone_from(&form.faults);
        job.seed_limit = form.seed_limit();
        job.resume(form.run_limit);
        job
    }

    /// Starts shrinking `scenario`.
    pub fn simplify(scenario: Scenario, clock: fn() -> f64) -> Self {
        Self {
            subject: Subject { scenario, query: Query::default() },
            stage: Stage::Shrinking,
            run_limit: 0,
            seed_limit: u64::MAX,
            fault_choices: Vec::new(),
            coverage: None,
            shrunk: None,
            earlier_violations: 0,
            undecided: UndecidedRuns::default(),
            early_batches: Vec::new(),
            failure: None,
            next_seed: 0,
            pending_batches: Vec::new(),
            is_assigned: false,
            clock,
            earlier_ms: 0.0,
            resumed_ms: 0.0,
        }
    }

    /// Tries the seeds that have not been tried yet, up to `run_limit`. After a violation, these are the seeds
    /// after the failing one, because the results for higher seeds were ignored.
    pub fn resume(&mut self, run_limit: u64) {
        if let Some((seed, _)) = self.failure.take() {
            (self.next_seed, self.shrunk) = (seed + 1, None);
            self.pending_batches.clear();
            self.earlier_violations += 1;
        }
        self.early_batches.clear();
        let run_limit = run_limit.min(self.seed_limit);
        (self.stage, self.run_limit, self.resumed_ms) = (Stage::Searching, run_limit, (self.clock)());
    }

    /// Ends the current stage early, and forgets the requests in progress. Stopped shrinking goes on to explain
    /// the smallest run so far. Returns `false` if there is nothing to show.
    pub fn stop(&mut self) -> bool {
        match self.stage {
            Stage::Searching => {
                self.failure = None;
                self.next_seed = self.runs_tried();
                self.pending_batches.clear();
                self.enter(Stage::NotFound);
            }
            Stage::Shrinking if self.shrunk.is_some() => self.enter(Stage::Explaining),
            Stage::Shrinking | Stage::Explaining => return false,
            Stage::Found(_) | Stage::NotFound | Stage::Failed(_) => {}
        }
        true
    }

    /// Returns the number of runs that one worker alone would have tried to get this far.
    pub fn runs_tried(&self) -> u64 {
        let first_unfinished = self.pending_batches.first().copied().unwrap_or(self.next_seed);
        self.failure.as_ref().map_or(first_unfinished, |(seed, _)| first_unfinished.min(seed + 1))
    }

    /// Returns whether most runs left a guarantee undecided, so that finding no violation is no evidence.
    pub fn is_inconclusive(&self) -> bool {
        let runs = self.runs_tried();
        self.coverage
            .as_ref()
            .is_some_and(|coverage| self.undecided.is_inconclusive(&coverage.promises, runs))
    }

    /// Returns whether there are runs left to try, if the run limit is raised.
    pub fn can_continue(&self) -> bool {
        self.runs_tried() < self.seed_limit
    }

    /// Returns `run_limit`, raised if necessary so that there are seeds left to try.
    pub fn limit_to_continue(&self, mut run_limit: u64) -> u64 {
        while run_limit <= self.runs_tried() {
            run_limit = run_limit.max(1) * MORE_RUNS_FACTOR;
        }
        run_limit.min(self.seed_limit)
    }

    /// Returns the wall-clock time spent on trying seeds.
    pub fn elapsed_ms(&self) -> f64 {
        self.earlier_ms + if self.stage == Stage::Searching { (self.clock)() - self.resumed_ms } else { 0.0 }
    }

    fn enter(&mut self, stage: Stage) {
        self.earlier_ms = self.elapsed_ms();
        (self.stage, self.is_assigned) = (stage, false);
    }

    /// Records a finished batch. A failure counts only once all lower seeds have passed, so the result does not
    /// depend on the number of workers or on their speed.
    fn finish_batch(&mut self, mut batch: FinishedBatch) {
        self.pending_batches.retain(|pending| *pending != batch.start);
        let failure = batch.failure.take();
        if let Some((seed, _)) = failure
            && self.failure.as_ref().is_none_or(|(lowest, _)| seed < *lowest)
        {
            self.failure = failure;
        }
        self.early_batches.push(batch);
        let runs_tried = self.runs_tried();
        for batch in self.early_batches.extract_if(.., |batch| batch.start < runs_tried) {
            self.undecided.merge(batch.undecided);
        }
        match self.failure {
            Some((seed, _)) if self.runs_tried() > seed => self.enter(Stage::Shrinking),
            None if self.runs_tried() >= self.run_limit => self.enter(Stage::NotFound),
            _ => {}
        }
    }
}

impl Job for SearchJob {
    fn is_running(&self) -> bool {
        matches!(self.stage, Stage::Searching | Stage::Shrinking | Stage::Explaining)
    }

    fn next_request(&mut self) -> Option<String> {
        let request = match (&self.stage, &self.failure) {
            (Stage::Searching, None) if self.next_seed < self.run_limit => {
                let start = self.next_seed;
                let size = (1 + start / SEEDS_PER_BATCH_GROWTH).min(MAX_BATCH_SIZE);
                self.next_seed = (start + size).min(self.run_limit);
                self.pending_batches.push(start);
                return Some(encode(&Request::Try { start, end: self.next_seed }));
            }
            _ if self.is_assigned => return None,
            (Stage::Shrinking, Some((_, violation))) => {
                Request::Shrink(Box::new(violation.scenario.clone()), Some(violation.promise.clone()))
            }
            (Stage::Shrinking, None) => Request::Shrink(Box::new(self.subject.scenario.clone()), None),
            (Stage::Explaining, _) => {
                let shrunk = self.shrunk.as_ref()?;
                Request::Explain(Box::new(shrunk.scenario.clone()), shrunk.promise.clone())
            }
            _ => return None,
        };
        self.is_assigned = true;
        Some(encode(&request))
    }

    fn on_reply(&mut self, reply: &str) {
        match decode(reply) {
            Some(Reply::Coverage(coverage)) => self.coverage = Some(coverage),
            Some(Reply::Tried(batch)) if self.stage == Stage::Searching => self.finish_batch(batch),
            // Other workers may still report higher seeds while one of them shrinks.
            Some(Reply::Tried(..)) => {}
            Some(Reply::Shrunk(shrunk, is_finished)) => {
                self.shrunk = Some(shrunk);
                if is_finished {
                    self.enter(Stage::Explaining);
                }
            }
            Some(Reply::Explained(counterexample)) => self.enter(Stage::Found(counterexample)),
            Some(Reply::Refused(reason)) => self.enter(Stage::Failed(reason)),
            None => self.on_failure(""),
        }
    }

    /// Gives up. Runs are deterministic, so the same request would crash the next worker, and then the page.
    fn on_failure(&mut self, _request: &str) {
        self.enter(Stage::Failed(translate("find-crashed", &[])));
    }
}

/// The state of the sheet. It outlives the dialog, so that reopening it for the same run shows the last result.
pub struct SearchSheet {
    /// The user's run, without its story, lesson and view.
    pub scenario: Scenario,
    pub form: SearchForm,
    /// Whether the user's own run has violated a guarantee.
    pub offers_simplify: bool,
    /// The latest job, which is shared with the worker pool.
    pub job: Option<Rc<RefCell<SearchJob>>>,
    /// Whether the sheet is "Simplify this run", which has no form.
    pub is_simplifying: bool,
}

impl SearchSheet {
    /// Returns whether the form now describes a different search than `job`.
    pub fn is_previous(&self, job: &SearchJob) -> bool {
        !self.is_simplifying && job.subject.query != self.form.query()
    }
}

/// Removes everything from a scenario that does not affect its run.
pub fn bare_run(scenario: Scenario) -> Scenario {
    Scenario {
        notes: String::new(),
        branches: Vec::new(),
        compare: None,
        topics: Vec::new(),
        view: scenario.view.cleared(),
        ..scenario.without_story()
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::batch::search::Search;
    use netsplit_lab::scenario::Duration;
    use netsplit_lab::{Experiment, default_scenario};

    use super::*;
    use crate::inspect::search::runner::new_runner;
    use crate::session::navigation::request::{OpenRequest, from_gallery};
    use crate::session::workers::job::{Runner, execute};

    /// Raft with local reads, and a partition that causes a stale read.
    fn stale_read() -> Scenario {
        let OpenRequest::Scenario(scenario) = from_gallery("deposed-leader-reads") else {
            panic!("no such story")
        };
        bare_run(*scenario)
    }

    fn safe_raft() -> Scenario {
        Scenario { duration: Duration::from_secs(2), ..default_scenario("leader_election", "raft") }
    }

    fn search(scenario: Scenario, run_limit: u64) -> SearchJob {
        let mut form = SearchForm::new(&scenario, &Experiment::open(&scenario).expect("valid"));
        form.select(form.targets.iter().position(|target| target.goal.id == "linearizable"));
        form.run_limit = run_limit;
        SearchJob::search(scenario, &form, || 0.0)
    }

    fn runner_for(job: &SearchJob) -> Box<dyn Runner> {
        new_runner(&encode(&job.subject)).expect("a runner")
    }

    fn finish(job: &mut SearchJob) {
        let mut runner = runner_for(job);
        while let Some(request) = job.next_request() {
            execute(&mut *runner, &request, job);
        }
        assert!(!job.is_running());
    }

    #[test]
    fn the_lowest_failing_seed_wins_in_any_order() {
        let Subject { scenario, query } = search(stale_read(), 1000).subject;
        let reference = Search::new(&scenario, &query).expect("valid");
        let expected =
            (0..1000).find_map(|seed| Some((seed, Box::new(reference.attempt(seed).violation()?))));
        let (seed, violation) = expected.clone().expect("a stale read");

        // Every batch up to the failure is in progress at once, with a later one that fails too.
        let mut job = search(stale_read(), 1000);
        let mut requests = Vec::new();
        while job.next_seed <= seed {
            requests.extend(job.next_request());
        }
        let later_seed = job.next_seed;
        job.next_request();
        let failure = Some((later_seed, violation));
        job.on_reply(&encode(&Reply::Tried(FinishedBatch {
            start: later_seed,
            failure,
            ..Default::default()
        })));
        assert_eq!((job.next_request(), job.runs_tried()), (None, 0));
        let mut runner = runner_for(&job);
        for request in requests.iter().rev() {
            assert_eq!(job.stage, Stage::Searching);
            execute(&mut *runner, request, &mut job);
        }
        assert_eq!((&job.stage, &job.failure, job.runs_tried()), (&Stage::Shrinking, &expected, seed + 1));
    }

    #[test]
    fn a_stopped_search_continues_at_the_first_unfinished_seed() {
        let mut job = search(safe_raft(), 4);
        let mut runner = runner_for(&job);
        let requests: Vec<String> = std::iter::from_fn(|| job.next_request()).collect();
        for index in [0, 2] {
            execute(&mut *runner, &requests[index], &mut job);
        }
        assert!(job.stop() && job.coverage.is_some());
        assert_eq!((&job.stage, job.runs_tried()), (&Stage::NotFound, 1));
        job.resume(5);
        finish(&mut job);
        assert_eq!((&job.stage, job.runs_tried()), (&Stage::NotFound, 5));
        assert!(job.pending_batches.is_empty());
    }

    #[test]
    fn undecided_runs_are_counted_once_although_the_search_was_stopped() {
        let mut without_requests = safe_raft();
        without_requests.workload.start = without_requests.duration;
        let mut job = search(without_requests, 4);
        let mut runner = runner_for(&job);
        let requests: Vec<String> = std::iter::from_fn(|| job.next_request()).collect();
        for index in [0, 2] {
            execute(&mut *runner, &requests[index], &mut job);
        }
        job.stop();
        job.resume(5);
        finish(&mut job);
        let counts: Vec<u64> = job.undecided.promises().iter().map(|it| it.runs).collect();
        assert!(counts == [5] && job.is_inconclusive(), "{counts:?}");
    }

    #[test]
    fn finding_another_continues_after_the_failing_seed() {
        let mut job = search(stale_read(), 1000);
        let reference = Search::new(&job.subject.scenario, &job.subject.query).expect("valid");
        let failing_seeds = (0..1000).filter(|seed| reference.attempt(*seed).violation().is_some());
        let mut runner = runner_for(&job);
        for (index, seed) in (0..2).zip(failing_seeds) {
            while job.stage == Stage::Searching {
                let request = job.next_request().expect("a batch");
                // Another worker has the next batch, whose result is ignored if this one fails.
                let later_request = job.next_request().expect("a batch");
                execute(&mut *runner, &request, &mut job);
                execute(&mut *runner, &later_request, &mut job);
            }
            assert_eq!((job.runs_tried(), job.earlier_violations), (seed + 1, index));
            assert_eq!(job.limit_to_continue(seed + 1), (seed + 1) * MORE_RUNS_FACTOR);
            job.resume(job.limit_to_continue(1000));
            assert_eq!((job.next_seed, job.runs_tried(), job.run_limit), (seed + 1, seed + 1, 1000));
        }
        assert_eq!(job.earlier_violations, 2);
    }

    #[test]
    fn simplifying_ends_with_a_smaller_run_and_its_story() {
        let mut job = SearchJob::simplify(stale_read(), || 0.0);
        finish(&mut job);
        let (Stage::Found(counterexample), Some(shrunk)) = (&job.stage, &job.shrunk) else {
            panic!("{:?}", job.stage)
        };
        assert!(shrunk.minimal && shrunk.scenario.duration < shrunk.original.duration);
        assert_eq!(counterexample.story.faults, shrunk.scenario.faults);
    }

    #[test]
    fn stopped_shrinking_explains_the_run_so_far() {
        let mut job = SearchJob::simplify(stale_read(), || 0.0);
        let mut runner = runner_for(&job);
        assert!(runner.begin(&job.next_request().expect("a request")));
        assert!(!runner.advance(&mut |reply| job.on_reply(reply)));
        assert!(job.stop());
        finish(&mut job);
        assert!(matches!(job.stage, Stage::Found(_)) && !job.shrunk.expect("a run").minimal);
    }

    #[test]
    fn a_run_without_a_violation_cannot_be_simplified() {
        let mut job = SearchJob::simplify(safe_raft(), || 0.0);
        finish(&mut job);
        assert!(matches!(&job.stage, Stage::Failed(reason) if *reason != translate("find-crashed", &[])));
    }
}
