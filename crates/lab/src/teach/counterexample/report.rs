//! The results of a search and of shrinking, as the command and the JavaScript API report them.
//!
//! They are serialized as JSON, whose keys users rely on. Nothing here depends on timing or on the number of
//! threads.

use std::ops::Range;

use netsplit_protocols::registry;
use netsplit_scenario::seed::fnv1a;
use netsplit_scenario::{Duration, Problems, Scenario, Semantics, limits};
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use crate::batch::search::{Coverage, DEFAULT_RUNS, Query, Shrunk, UndecidedRuns};
use crate::catalog::declarations::ENGINE_SEMANTICS;
use crate::catalog::redaction::{shared_document, shared_scenario};
use crate::check::grade::Grade;
use crate::present::share::link;
use crate::run::setup::find_algorithm;
use crate::teach::counterexample::explain;

/// Part of every [`SearchReport::search_id`]. Change it only if a seed comes to stand for other faults.
const SEARCH_VERSION: &str = "0.1.0";

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SearchReport {
    /// Whether the search found a violation.
    pub found: bool,
    /// Whether it found none, but [left too many runs undecided](UndecidedRuns::is_inconclusive) for that to be evidence.
    #[serde(default)]
    pub inconclusive: bool,
    /// The number of runs up to and including the failing one, without those for shrinking.
    pub runs: u64,
    /// The seed of the failing run.
    pub seed: Option<u64>,
    /// The shrunk violation. If the search found none, every field but `promise` is empty.
    #[serde(flatten)]
    pub example: Example,
    /// The runs that left a promise undecided. Empty if the search found a violation. Reports from the first release
    /// lack them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub undecided: Option<UndecidedRuns>,
    /// The range that was requested, up to [`Coverage::seed_limit`].
    pub seeds: Seeds,
    /// The limits of the search.
    pub coverage: Coverage,
    /// A hash of the scenario and the query. Reports can be merged if they have the same id and semantics numbers.
    pub search_id: String,
    /// The versions of the simulation's behavior. Reports from the first release lack them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub semantics: Option<Semantics>,
}

impl SearchReport {
    /// The report of a search that has not tried any seeds yet.
    pub fn new(scenario: &Scenario, query: &Query, coverage: Coverage, seeds: Seeds) -> Self {
        let inputs = serde_json::json!([SEARCH_VERSION, shared_document(scenario), query]);
        Self {
            found: false,
            inconclusive: false,
            runs: 0,
            seed: None,
            example: Example { promise: query.promise.clone(), ..Example::default() },
            undecided: Some(UndecidedRuns::default()),
            seeds: seeds.below(coverage.seed_limit()),
            coverage,
            search_id: format!("{:016x}", fnv1a(inputs.to_string().as_bytes())),
            semantics: find_algorithm(scenario)
                .ok()
                .map(|algorithm| Semantics { engine: ENGINE_SEMANTICS, algorithm: algorithm.semantics }),
        }
    }

    /// Records that `seed` is the lowest failing seed in the range, and that its run shrinks to `example`.
    pub fn set_violation(&mut self, seed: u64, example: Example) {
        self.found = true;
        self.inconclusive = false;
        self.runs = seed - self.seeds.from + 1;
        self.seed = Some(seed);
        self.example = example;
        self.undecided = Some(UndecidedRuns::default());
    }

    /// Counts the undecided runs of further seeds, which [`Self::runs`] must already include.
    pub fn add_undecided(&mut self, runs: UndecidedRuns) {
        self.undecided.get_or_insert_default().merge(runs);
        self.inconclusive =
            self.undecided.as_ref().is_some_and(|it| it.is_inconclusive(&self.coverage.promises, self.runs));
    }
}

/// The seeds that a search tries, one per run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seeds {
    /// The first seed.
    pub from: u64,
    /// The seed after the last one.
    pub to: u64,
}

impl Seeds {
    /// The first `runs` seeds of `range`. Without a range, they start at 0 and `runs` defaults to
    /// [`DEFAULT_RUNS`].
    pub fn new(range: Option<Range<u64>>, runs: Option<u64>) -> Self {
        let range = range.unwrap_or(0..runs.unwrap_or(DEFAULT_RUNS));
        Self { from: range.start, to: range.end.min(range.start.saturating_add(runs.unwrap_or(u64::MAX))) }
    }

    /// The part of the range that is below `limit`.
    #[must_use]
    pub fn below(self, limit: u64) -> Self {
        Self { from: self.from.min(limit), to: self.to.min(limit) }
    }

    pub fn count(self) -> u64 {
        self.to.saturating_sub(self.from)
    }
}

/// A shrunk scenario and its explanation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Example {
    /// The id of the violated guarantee or invariant.
    pub promise: Option<String>,
    pub grade: Option<Grade>,
    /// The shrunk scenario, as a story.
    pub scenario: Option<Scenario>,
    /// The fragment to append to the web app's URL. `None` if the scenario is too large for a link.
    pub link: Option<String>,
    /// A summary, such as "Two faults are enough to cause a stale read".
    pub headline: Option<String>,
    /// The explanation, in chronological order. The last step is the violation.
    pub steps: Vec<ExampleStep>,
    /// The size of the scenario before shrinking.
    pub before: Option<Size>,
    /// The size of the scenario after shrinking.
    pub after: Option<Size>,
    /// The number of runs that shrinking took.
    pub shrink_runs: u64,
}

impl Example {
    /// Replays the shrunk scenario and explains it in the active language.
    ///
    /// # Errors
    /// Fails if [`explain`] does.
    pub fn new(shrunk: &Shrunk) -> Result<Self, Problems> {
        let explained = explain(&shrunk.scenario, &shrunk.promise)?;
        let steps = explained.steps.iter().map(|step| ExampleStep {
            at_ns: step.at,
            text: format!("{} {}", step.lead, step.rest).trim_end().to_owned(),
        });
        let fragment = link(explained.story.clone());
        Ok(Self {
            promise: Some(shrunk.promise.clone()),
            grade: Some(shrunk.grade),
            link: (fragment.len() <= limits::LINK_CHARS).then_some(fragment),
            steps: steps.collect(),
            headline: Some(explained.headline),
            scenario: Some(shared_scenario(&explained.story)),
            before: Some(Size::of(&shrunk.original)),
            after: Some(Size::of(&shrunk.scenario)),
            shrink_runs: shrunk.runs,
        })
    }
}

/// One step of an [`Example`], as plain text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExampleStep {
    /// The time of the step.
    pub at_ns: Nanos,
    /// One or more sentences.
    pub text: String,
}

/// The size of a scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Size {
    /// The number of faults.
    pub faults: u64,
    /// The number of operator actions.
    pub actions: u64,
    /// The number of scripted operations.
    pub operations: u64,
    /// Whether clients also generate requests.
    pub has_workload: bool,
    /// The length of the run.
    pub duration: Duration,
}

impl Size {
    fn of(scenario: &Scenario) -> Self {
        let algorithm = registry::find(&scenario.system.pattern, &scenario.system.algorithm);
        let has_clients = scenario.workload.clients > 0
            && algorithm.is_none_or(|algorithm| !algorithm.operations.is_empty());
        Self {
            faults: scenario.faults.len() as u64,
            actions: scenario.actions.len() as u64,
            operations: scenario.operations.len() as u64,
            has_workload: has_clients && scenario.workload.start < scenario.duration,
            duration: scenario.duration,
        }
    }
}
