//! Searches for faults that violate a promise, and shrinks a failing scenario to a minimal one.
//!
//! A [`Search`] tries one run per seed. Each run depends only on the scenario, the [`Query`] and its seed, so
//! the caller decides how to parallelize. If the lowest failing seed wins, the result is the same for any
//! number of threads or machines. Every choice that the search makes is an ordinary fault or action, so a result is
//! an ordinary scenario. [`Shrinker`] then removes whatever the violation does not need.
//!
//! If a script drives the system, the search tries its [`Interleavings`] instead, unless the query names kinds of fault.
//!
//! The search keeps no set of visited states. A node's digest covers only part of its state, so pruning by
//! digest would hide bugs.
//!
//! # Examples
//!
//! ```
//! use netsplit_lab::batch::search::{Query, Search, shrink};
//! use netsplit_lab::catalog::declarations::catalog;
//! use netsplit_lab::scenario;
//!
//! let document = r#"{"duration": "8s", "system": {"algorithm": "raft", "params": {"reads": "leader_local"}}}"#;
//! let mut query = Query::default();
//! query.promise = Some("linearizable".to_owned());
//!
//! let search = Search::new(&scenario::read(document, catalog())?, &query)?;
//! let violation = (0..1000).find_map(|seed| search.attempt(seed).violation()).expect("local reads can be stale");
//! let shrunk = shrink(&violation.scenario, Some(&violation.promise))?;
//! assert!(shrunk.scenario.faults.len() <= 2);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod coverage;
mod design;
mod dice;
mod error;
mod events;
mod fairness;
mod goals;
mod interleavings;
mod one_time_action;
mod random_fault;
mod recovery;
mod schedule;
mod shrink;
mod twins;
mod undecided;

use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::design::Objective;
use netsplit_scenario::{Duration, Scenario};
use netsplit_sim::declare::Aspect;
use netsplit_sim::time::{Nanos, SECOND};
use serde::{Deserialize, Serialize};

use crate::batch::run_inputs;
use crate::catalog::declarations::capabilities_of;
use crate::check::grade::Grade;
use crate::check::promises::{CheckResult, DEFAULT_STEP_BUDGET, check_one_or_declared, worst_violations};
use crate::run::experiment::{Experiment, Options};
use crate::run::monitors::unreachable_keys::EVERY_KEY_REACHED;
use crate::run::timeline::expanded_scenario;
use events::Census;
use goals::Attack;

pub use coverage::Coverage;
pub(crate) use error::SearchError;
pub(crate) use goals::check_known;
pub use goals::{Goal, fault_kinds, goals};
pub(crate) use interleavings::Interleaver;
pub use interleavings::Interleavings;
pub use shrink::{Shrinker, Shrunk, shrink};
pub use undecided::{UndecidedPromise, UndecidedRuns};

/// The number of runs after which a frontend gives up, unless the user asks for another number.
pub const DEFAULT_RUNS: u64 = 10_000;

/// The checkers' budget for one run of a search. It is lower than usual, so that the rare history that is hard
/// to check does not dominate the time.
const SEARCH_STEP_BUDGET: u64 = DEFAULT_STEP_BUDGET / 10;

/// A search that starts in the middle of a run extends the run to at least this long after that moment.
const MIN_TIME_AFTER_START: u64 = 10 * SECOND;

/// The monitor for unreachable keys slows a run down, so an attack on all promises enables it only in one run
/// out of this many.
const RUNS_PER_MONITORED_RUN: u64 = 7;

/// The target of a search, and the faults that it may use.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Query {
    /// The id of a promise, objective, consistency model or invariant. `None` attacks everything that is promised,
    /// and in a search of interleavings also what the settings allow.
    pub promise: Option<String>,
    /// The kinds of fault to inject. `None` allows those that are within the promise's assumptions.
    pub faults: Option<Vec<String>>,
    /// Whether a violation also counts if one of [`Self::faults`] broke an assumption first.
    pub outside_assumptions: bool,
    /// Keeps the run up to this time, and drops the scenario's later faults. With `Some(0)`, all of its
    /// faults are dropped. With `None`, all are kept, and new ones can start at any time. Byzantine servers are
    /// always kept.
    pub from: Option<Nanos>,
}

/// A failing run, before shrinking.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Violation {
    /// The id of the promise, consistency model or invariant that the run violates.
    pub promise: String,
    /// [`Grade::Broken`], [`Grade::NeverPromised`] or [`Grade::AssumptionBroken`].
    pub grade: Grade,
    /// The scenario that reproduces the run.
    pub scenario: Scenario,
}

/// The outcome of one run of a search.
#[derive(Clone, Debug, PartialEq)]
pub enum Attempt {
    Violated(Box<Violation>),
    /// The run has no violation that answers the query. It is no evidence for the promises that it leaves undecided.
    NoViolation(UndecidedRuns),
}

impl Attempt {
    pub fn violation(self) -> Option<Violation> {
        match self {
            Self::Violated(violation) => Some(*violation),
            Self::NoViolation(_) => None,
        }
    }
}

/// A prepared search. Several threads can share it.
pub struct Search {
    /// The scenario to which faults are added. It is valid, and has no story and no chaos entries.
    base: Scenario,
    algorithm: &'static Algorithm,
    /// The id in [`Query::promise`].
    promise: Option<String>,
    /// The earliest time at which a fault may start.
    from: Nanos,
    /// The promises under attack. Each run picks its faults to suit one of them.
    attacks: Vec<Attack>,
    /// The id of the [`one_time_action`] that each run gets, if any.
    added_action: Option<&'static str>,
    /// How much longer than the scenario a run may go on to see whether the system recovers.
    recovery_window: Nanos,
    /// Present if the search varies the order of a script instead of adding faults.
    interleaver: Option<Interleaver>,
    census: Census,
    coverage: Coverage,
}

impl Search {
    /// Checks the query, and runs the scenario once to learn when its notable events happen.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, if the query names an unknown promise or kind of fault, or if none of
    /// its faults can affect the system.
    pub fn new(scenario: &Scenario, query: &Query) -> Result<Self, SearchError> {
        let mut base = plain_scenario(scenario)?;
        let from = query.from.unwrap_or(0).min(base.duration.0);
        let has_final_phase = capabilities_of(&base).has_final_phase;
        if has_final_phase && from >= fairness::deadline(&base) {
            return Err(SearchError::new("problem-search-clients-stopped", &[]));
        }
        if query.from.is_some() {
            base.faults
                .retain(|fault| (from > 0 && fault.at.0 <= from) || fault.byzantine_server().is_some());
        }
        if from > 0 {
            let deadline = fairness::deadline(&base).max(from + MIN_TIME_AFTER_START);
            fairness::set_deadline(&mut base, deadline);
            if has_final_phase {
                base.faults.iter_mut().for_each(|fault| fairness::heal_by(fault, deadline));
            }
        }
        let added_action = one_time_action::prepare(&mut base, query, from);
        let experiment = Experiment::open_with(&base, Options::REPORT)?;
        let attacks = goals::attacks(&experiment, scenario, query)?;
        let interleaver = if query.faults.is_none() { Interleaver::new(&base, from) } else { None };
        let mut coverage = Coverage::new(&experiment, &attacks, from);
        if let Some(interleaver) = &interleaver {
            coverage.set_interleavings(&experiment, interleaver, query);
        }
        let algorithm = experiment.instance().algorithm();
        let recovery_window = recovery::window(&experiment);
        let census = Census::take(experiment, from);
        Ok(Self {
            base,
            algorithm,
            promise: query.promise.clone(),
            from,
            attacks,
            added_action,
            recovery_window,
            interleaver,
            census,
            coverage,
        })
    }

    /// Tries one run. Seed 0 is the scenario itself, without any added faults.
    pub fn attempt(&self, seed: u64) -> Attempt {
        if seed >= self.coverage.seed_limit() {
            return Attempt::NoViolation(UndecidedRuns::default());
        }
        let is_monitored = match &self.promise {
            Some(promise) => promise == EVERY_KEY_REACHED,
            None => seed.is_multiple_of(RUNS_PER_MONITORED_RUN),
        };
        let options = if is_monitored { Options::REPORT } else { Options::SWEEP };
        let experiment = self.run(seed, options);
        let results = check_one_or_declared(&experiment, self.promise.as_deref(), SEARCH_STEP_BUDGET);
        match self.violation_in(&experiment, &results).and_then(|_| self.confirm(&experiment)) {
            Some(violation) => Attempt::Violated(Box::new(violation)),
            None => Attempt::NoViolation(UndecidedRuns::of_run(seed, &self.coverage.promises, &results)),
        }
    }

    /// Replays a failing run in the ordinary way, because it skipped validation and got its faults along the way.
    fn confirm(&self, failing: &Experiment) -> Option<Violation> {
        let scenario = scenario_as_run(failing);
        let experiment = replay(&scenario).ok()?;
        let results = check_one_or_declared(&experiment, self.promise.as_deref(), DEFAULT_STEP_BUDGET);
        let result = self.violation_in(&experiment, &results)?;
        Some(Violation { promise: result.id, grade: result.grade, scenario })
    }

    /// The scenario that [`Self::attempt`] runs for this seed, whether or not it fails.
    pub fn scenario(&self, seed: u64) -> Scenario {
        scenario_as_run(&self.run(seed, Options::LIGHTWEIGHT))
    }

    /// The promises and faults that the search tries, and those that it leaves out.
    pub fn coverage(&self) -> Coverage {
        self.coverage.clone()
    }

    /// Simulates the run with this seed to its end.
    fn run(&self, seed: u64, options: Options) -> Experiment {
        let Some(interleaver) = &self.interleaver else { return schedule::run(self, seed, options) };
        interleaver
            .run(&self.base, seed, &|scenario| Experiment::open_unchecked(scenario, self.algorithm, options))
    }

    /// The worst violation among a finished run's results that answers the query.
    fn violation_in(&self, experiment: &Experiment, results: &[CheckResult]) -> Option<CheckResult> {
        worst_violations(results).into_iter().find(|result| self.answers_query(experiment, result))
    }

    /// Whether a violation is one that the user is looking for.
    fn answers_query(&self, experiment: &Experiment, result: &CheckResult) -> bool {
        let names_promise = self.promise.is_some();
        if !names_promise && fairness::excuses(&self.base, &result.id) {
            // Added faults excuse this violation, so it counts only in the unchanged scenario.
            return *experiment.document() == self.base;
        }
        if Objective::is_id(&result.id) {
            let mut added = experiment.document().faults.iter().filter(|it| !self.base.faults.contains(it));
            // A run that ended early does not count, because the same bad requests would be a larger share of it.
            return experiment.now() >= self.base.duration.0
                && !added.any(|fault| design::hits_users(experiment, fault));
        }
        let breaks_assumptions = |attack: &Attack| !attack.outside_kinds.is_empty();
        match result.grade {
            Grade::NeverPromised => names_promise || self.interleaver.is_some(),
            // A script that chooses a weaker level for itself has asked for what that level allows.
            Grade::AssumptionBroken if self.interleaver.is_some() => true,
            Grade::AssumptionBroken if names_promise => self.attacks.iter().any(breaks_assumptions),
            // Almost any long fault stalls requests, which is of no interest unless the user asked about it.
            Grade::AssumptionBroken => {
                result.aspect() != Some(Aspect::Liveness)
                    && self.attacks.iter().any(|attack| attack.id == result.id && breaks_assumptions(attack))
            }
            _ => true,
        }
    }
}

/// The scenario of a run, cut to the time that it ran. It ends early in a storm of messages, or once the system has
/// recovered.
fn scenario_as_run(experiment: &Experiment) -> Scenario {
    let mut scenario = experiment.document().clone();
    scenario.duration = scenario.duration.min(Duration(experiment.now().next_multiple_of(SECOND)));
    scenario
}

/// The scenario's main timeline, with its chaos entries expanded and without anything that only presents it.
fn plain_scenario(scenario: &Scenario) -> Result<Scenario, SearchError> {
    scenario.system.refuse_recording()?;
    let expanded = expanded_scenario(&Experiment::open_with(scenario, Options::LIGHTWEIGHT)?);
    Ok(Scenario { expect: expanded.expect.clone(), ..run_inputs(expanded) })
}

/// Runs a scenario to its end, with everything enabled that can affect a grade.
fn replay(scenario: &Scenario) -> Result<Experiment, SearchError> {
    let mut experiment = Experiment::open_with(scenario, Options::REPORT)?;
    while !experiment.advance(u64::MAX, u64::MAX).done {}
    Ok(experiment)
}
