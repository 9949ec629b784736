//! Reduces a failing scenario by delta debugging (Zeller and Hildebrandt, 2002).
//!
//! The shrinker tries one [`Edit`] at a time, replays the result from time 0, and keeps the edit if the same
//! promise still gets the same grade. Nothing can be reused between two replays: a message's latency depends on
//! the time at which it is sent, so any edit changes all that follows. For the same reason, the result is
//! minimal only in that no *single* fault, action or operation can be removed. A smaller example may exist.

mod edit;
mod passes;
mod script;

use netsplit_scenario::Scenario;
use netsplit_scenario::design::Objective;
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use super::goals::check_known;
use super::{SearchError, fairness, plain_scenario, replay};
use crate::catalog::declarations::capabilities_of;
use crate::check::grade::Grade;
use crate::check::promises::violations;
use crate::check::promises::{CheckResult, DEFAULT_STEP_BUDGET};
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use edit::{Case, Edit};
use passes::{
    FINAL_PHASE_PASSES, OBJECTIVE_PASSES, Pass, REMOVAL_PASSES, SCRIPTED_SYSTEM_PASSES, SIMPLIFYING_PASSES,
};

/// The result of shrinking.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Shrunk {
    /// The id of the promise, consistency model or invariant that both scenarios violate.
    pub promise: String,
    /// Its grade in both scenarios.
    pub grade: Grade,
    /// The smallest failing scenario that was found. It has no story and no chaos entries.
    pub scenario: Scenario,
    /// The scenario before shrinking, with its chaos entries expanded.
    pub original: Scenario,
    /// For each fault of `scenario`, its index in `original`.
    pub kept_faults: Vec<usize>,
    /// The number of runs that shrinking took.
    pub runs: u64,
    /// Whether shrinking has finished, so that no single fault, action or operation can be removed. A script always
    /// keeps its statements.
    pub minimal: bool,
}

/// Shrinks a scenario that violates `promise`. With `None`, it keeps the run's worst violation.
///
/// # Errors
/// Fails if the scenario is invalid, the promise is unknown, or the run does not violate it.
pub fn shrink(scenario: &Scenario, promise: Option<&str>) -> Result<Shrunk, SearchError> {
    let mut shrinker = Shrinker::new(scenario, promise)?;
    while !shrinker.step() {}
    Ok(shrinker.result())
}

/// Something that the shrinker has yet to do.
enum Task {
    Try(Edit),
    /// Plan further tasks, based on the best scenario at that time.
    Plan(Pass),
}

/// The time and the operations of the violation in the best scenario so far.
struct Witness {
    /// The time of the first violation.
    time: Nanos,
    /// The start times of the operations that demonstrate it.
    operation_times: Vec<Nanos>,
}

impl Witness {
    fn new(experiment: &Experiment, result: &CheckResult) -> Self {
        let records = experiment.instance().history().records();
        Self {
            time: result.first.map_or(experiment.now(), |EventMark { time, .. }| time),
            operation_times: result.operations.iter().map(|invoke| records[*invoke].time).collect(),
        }
    }
}

/// Shrinks a scenario one run at a time, so that a frontend can show progress and stop early.
pub struct Shrinker {
    promise: String,
    grade: Grade,
    original: Scenario,
    best: Case,
    witness: Witness,
    /// The best scenario from before its workload was replaced with a script, in case the script stays long.
    unscripted: Option<(Case, Witness)>,
    /// A stack: the next task is the last one.
    tasks: Vec<Task>,
    /// Whether `best` has changed since the last round of [`REMOVAL_PASSES`] began.
    has_changed: bool,
    runs: u64,
}

impl Shrinker {
    /// Runs the scenario once, to find the violation of `promise`, or the worst violation if that is `None`.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, the promise is unknown, or the run does not violate it.
    pub fn new(scenario: &Scenario, promise: Option<&str>) -> Result<Self, SearchError> {
        let original = plain_scenario(scenario)?;
        let experiment = replay(&original)?;
        let Some(result) = violations(&experiment, promise, DEFAULT_STEP_BUDGET).into_iter().next() else {
            let Some(id) = promise else { return Err(SearchError::new("problem-shrink-nothing", &[])) };
            check_known(&experiment, id)?;
            return Err(SearchError::new("problem-shrink-holds", &[("name", id.to_owned())]));
        };
        let passes = if Objective::is_id(&result.id) {
            OBJECTIVE_PASSES
        } else if capabilities_of(&original).has_final_phase {
            FINAL_PHASE_PASSES
        } else if capabilities_of(&original).script.is_some() {
            SCRIPTED_SYSTEM_PASSES
        } else {
            SIMPLIFYING_PASSES
        };
        Ok(Self {
            witness: Witness::new(&experiment, &result),
            promise: result.id,
            grade: result.grade,
            best: Case::new(original.clone()),
            original,
            unscripted: None,
            tasks: passes.iter().rev().copied().map(Task::Plan).collect(),
            has_changed: true,
            runs: 1,
        })
    }

    /// Tries the next candidate. Returns true once the result is minimal.
    pub fn step(&mut self) -> bool {
        loop {
            match self.tasks.pop() {
                Some(Task::Plan(pass)) => {
                    if pass.is_stuck(&self.best.scenario)
                        && let Some((case, witness)) = self.unscripted.take()
                    {
                        self.best = case;
                        self.witness = witness;
                    }
                    self.tasks.extend(pass.plan(&self.best.scenario, &self.witness).into_iter().rev());
                }
                Some(Task::Try(edit)) => {
                    let candidate = self.best.with(&edit);
                    if candidate.scenario != self.best.scenario
                        && fairness::allows_shrinking(&self.best.scenario, &candidate.scenario, &self.promise)
                    {
                        self.try_candidate(candidate, &edit);
                        return false;
                    }
                }
                // Any edit can make another entry unnecessary, so repeat until a whole round removes nothing.
                None if self.has_changed => {
                    self.has_changed = false;
                    let has_script = capabilities_of(&self.original).script.is_some();
                    let passes = if has_script { SCRIPTED_SYSTEM_PASSES } else { REMOVAL_PASSES };
                    self.tasks.extend(passes.iter().rev().copied().map(Task::Plan));
                }
                None => return true,
            }
        }
    }

    fn try_candidate(&mut self, candidate: Case, edit: &Edit) {
        self.runs += 1;
        // An edit can make the scenario invalid, for example by removing the action that adds a node.
        let Ok(experiment) = replay(&candidate.scenario) else { return };
        let results = violations(&experiment, Some(&self.promise), DEFAULT_STEP_BUDGET);
        if let Some(result) = results.into_iter().next().filter(|result| result.grade == self.grade) {
            let old_witness = std::mem::replace(&mut self.witness, Witness::new(&experiment, &result));
            let old_case = std::mem::replace(&mut self.best, candidate);
            if matches!(edit, Edit::Script(_)) {
                self.unscripted = Some((old_case, old_witness));
            }
            self.has_changed = true;
        }
    }

    /// The smallest failing scenario so far.
    pub fn result(&self) -> Shrunk {
        Shrunk {
            promise: self.promise.clone(),
            grade: self.grade,
            scenario: self.best.scenario.clone(),
            original: self.original.clone(),
            kept_faults: self.best.original_indices.clone(),
            runs: self.runs,
            minimal: self.tasks.is_empty() && !self.has_changed,
        }
    }
}
