//! Stores a review's results, and notes which ones the report is still waiting for.

use std::collections::BTreeMap;
use std::ops::Range;

use super::job::{Case, JobResult, Key};
use super::report::Spread;

pub(super) type Results = BTreeMap<Key, State>;

pub(super) enum State {
    Running,
    /// The scenario exceeds a limit, for this reason.
    Refused(String),
    Finished(Box<JobResult>),
}

impl State {
    pub(crate) fn result(&self) -> Option<&JobResult> {
        if let Self::Finished(result) = self { Some(result) } else { None }
    }
}

/// The runs of one case, in the order of their seeds.
#[derive(Clone)]
pub(super) struct Runs<'a> {
    pub finished: Vec<&'a JobResult>,
    pub refusal: Option<&'a str>,
    pub is_complete: bool,
}

impl<'a> Runs<'a> {
    pub(crate) fn first_violation(&self) -> Option<&'a JobResult> {
        self.finished.iter().copied().find(|result| result.violation.is_some())
    }

    pub(crate) fn spread(&self, figure: &dyn Fn(&JobResult) -> Option<f64>) -> Option<Spread> {
        let mut values: Vec<f64> = self.finished.iter().filter_map(|result| figure(result)).collect();
        netsplit_sim::small::sort(&mut values);
        let min = *values.first()?;
        let max = *values.last()?;
        Some(Spread { min, median: values[(values.len() - 1) / 2].midpoint(values[values.len() / 2]), max })
    }
}

/// Looks up results for one report. Each run must be looked up only once, because this also counts them.
pub(super) struct Lookup<'a> {
    results: &'a Results,
    pub seeds: Range<u64>,
    /// Whether the runs that are looked up next should wait for all others.
    pub is_deferring: bool,
    /// The first missing run that is urgent, and the first that can wait for the others.
    first_urgent: Option<Key>,
    first_deferred: Option<Key>,
    pub finished: usize,
    pub unfinished: usize,
    /// An estimate of the runs that cannot be planned yet.
    pub foreseen: usize,
}

impl<'a> Lookup<'a> {
    pub(crate) fn new(results: &'a Results, seeds: Range<u64>) -> Self {
        Self {
            results,
            seeds,
            is_deferring: false,
            first_urgent: None,
            first_deferred: None,
            finished: 0,
            unfinished: 0,
            foreseen: 0,
        }
    }

    pub(crate) fn seed_count(&self) -> u64 {
        self.seeds.end - self.seeds.start
    }

    pub(crate) fn all_seeds(&mut self, case: &Case) -> Runs<'a> {
        self.runs(case, &mut self.seeds.clone())
    }

    /// Like [`Self::all_seeds`], but the other seeds wait for the first, and are skipped if it has failed.
    pub(crate) fn all_seeds_unless(&mut self, case: &Case, has_failed: fn(&JobResult) -> bool) -> Runs<'a> {
        let first = self.results.get(&Key::new(case.clone(), self.seeds.start)).and_then(State::result);
        let count = if first.is_some_and(|result| !has_failed(result)) { usize::MAX } else { 1 };
        self.runs(case, &mut self.seeds.clone().take(count))
    }

    pub(crate) fn runs(&mut self, case: &Case, seeds: &mut dyn Iterator<Item = u64>) -> Runs<'a> {
        self.look_up(&mut seeds.map(|seed| Key::new(case.clone(), seed)), self.is_deferring)
    }

    /// Looks up a run that tests a reason. It waits for the others, so that the table of failures fills first.
    pub(crate) fn replay(&mut self, key: Key) -> Runs<'a> {
        self.look_up(&mut std::iter::once(key), true)
    }

    fn look_up(&mut self, keys: &mut dyn Iterator<Item = Key>, is_deferred: bool) -> Runs<'a> {
        let mut runs = Runs { finished: Vec::new(), refusal: None, is_complete: true };
        for key in keys {
            match self.results.get(&key) {
                Some(State::Finished(result)) => runs.finished.push(result),
                Some(State::Refused(reason)) => {
                    runs.refusal = Some(reason);
                    break;
                }
                state => {
                    if state.is_none() {
                        let first =
                            if is_deferred { &mut self.first_deferred } else { &mut self.first_urgent };
                        first.get_or_insert(key);
                    }
                    runs.is_complete = false;
                    self.unfinished += 1;
                }
            }
        }
        self.finished += runs.finished.len();
        runs
    }

    pub(crate) fn most_useful(self) -> Option<Key> {
        self.first_urgent.or(self.first_deferred)
    }
}
