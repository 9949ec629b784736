//! What the run so far says about every promise of its algorithm, every consistency model that the checker knows, and
//! every invariant that is watched: one graded row each, with a number and a sentence. Plain data for reports and the page.
//!
//! Clients cannot know everything that a row needs, such as the order of versions or what replicas hold. That comes from
//! `Node::data`. The rows are computed when a face asks for them, with a budget in steps. An invariant holds under the
//! conditions of the promise that names it (`Algorithm::invariants`); without such a promise it holds always, except
//! after a lost disk.

use netsplit_protocols::operations::Object;
use netsplit_sim::declare::{Aspect, Promise};
use serde::Serialize;

use crate::catalog::ids::StringId;
use crate::check::assumptions::{has_failing_backend, is_broken_at, is_network_too_slow};
use crate::check::grade::Grade;
use crate::check::invariants::{evidence_for_promise, invariant_results};
use crate::check::liveness::liveness_evidence;
use crate::check::models::{MODEL_IDS, ModelChecker};
use crate::i18n::labels;
use crate::i18n::numbers::format_time;
use crate::i18n::text::{self, translate};
use crate::run::checker::objects::{IsolationResult, ObjectCheckers, weaker_isolation_results};
use crate::run::experiment::Experiment;
use crate::run::monitors::lost_writes::ACKED_WRITES_SURVIVE;

/// Steps that each model may take unless told otherwise: a second or so at most.
pub const DEFAULT_STEP_BUDGET: u64 = 2_000_000;

/// What became of a promise, a model or an invariant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CheckResult {
    /// The promise's id, as in `expect`, or the model's or invariant's own ("monotonic_reads", "election_safety").
    pub id: String,
    /// "consistency", "durability", "liveness"; "invariant" for one that was watched and broken.
    pub aspect: &'static str,
    /// Whether it is promised, itself or by a stronger promise.
    pub promised: bool,
    /// Conditions of that promise.
    pub assuming: Vec<String>,
    /// What became of it.
    pub grade: Grade,
    /// How many violations, stale reads, lost writes, breaches … there are.
    pub number: u64,
    /// Its name, in a few words.
    pub title: String,
    /// What was found.
    pub sentence: String,
    /// Number of the event that shows it first, and when (ns).
    pub first: Option<(u64, u64)>,
    /// The operations that show it: indices of their invocations in the history.
    pub operations: Vec<usize>,
}

impl CheckResult {
    /// The `aspect` field as an enum. Returns `None` for the result of an invariant.
    #[must_use]
    pub fn aspect(&self) -> Option<Aspect> {
        Aspect::from_id(self.aspect)
    }
}

/// What a judge found, before it is graded.
#[derive(Clone, Debug, Default)]
pub(super) struct Evidence {
    pub(super) number: u64,
    pub(super) undecided: bool,
    /// Whatever was found was to be expected: what the promise takes for granted did not hold.
    pub(super) excused: bool,
    pub(super) sentence: String,
    pub(super) first: Option<(u64, u64)>,
    pub(super) operations: Vec<usize>,
}

/// Promises that say as much as a model or more.
const STRONGER: [(&str, &[&str]); 7] = [
    ("sequential", &["linearizable"]),
    ("read_your_writes", &["linearizable", "sequential", "causal"]),
    ("monotonic_reads", &["linearizable", "sequential", "causal"]),
    ("monotonic_writes", &["linearizable", "sequential", "causal"]),
    ("writes_follow_reads", &["linearizable", "sequential", "causal"]),
    ("fresh_reads", &["linearizable"]),
    ("lost_updates", &["linearizable", "sequential"]),
];

/// All rows, as of the cursor; each judge may take so many steps, and says "undecided" where they do not do.
#[must_use]
pub fn check_all(x: &Experiment, steps: u64) -> Vec<CheckResult> {
    some(x, steps, false, None)
}

/// The rows about what the algorithm itself says something about, and the invariants that broke.
#[must_use]
pub fn check_declared(x: &Experiment, steps: u64) -> Vec<CheckResult> {
    some(x, steps, true, None)
}

/// One of [`check_all`], by the id of its model, promise or invariant; nobody else judges.
#[must_use]
pub fn check_one(x: &Experiment, id: &str, steps: u64) -> Option<CheckResult> {
    some(x, steps, false, Some(id)).into_iter().find(|row| row.id == id)
}

/// What became of one of the algorithm's promises; nothing while there is nothing to judge.
pub(crate) fn promise_grade(x: &Experiment, promise: &str, steps: u64) -> Option<Grade> {
    some(x, steps, true, Some(promise)).into_iter().find(|row| row.id == promise).map(|row| row.grade)
}

/// With `only`, models and promises that have no part in that row are not judged.
fn some(x: &Experiment, steps: u64, only_declared: bool, only: Option<&str>) -> Vec<CheckResult> {
    let wanted = |id: &str| only.is_none_or(|only| only == id);
    let promises = x.instance().promises();
    let mut rows: Vec<CheckResult> = Vec::new();
    let models = ModelChecker::new(x);
    for model in MODEL_IDS {
        let declared = promises.iter().find(|promise| promise.id == model);
        if !wanted(model) || only_declared && declared.is_none() {
            continue;
        }
        let Some(found) = together(models.check(model, steps), objects(x, model, steps)) else { continue };
        let stronger = STRONGER.iter().find(|(id, _)| *id == model).map_or(&[][..], |(_, stronger)| stronger);
        let by = promises.iter().find(|it| it.promised && (it.id == model || stronger.contains(&it.id)));
        let aspect = if model == "durable" { Aspect::Durability } else { Aspect::Consistency };
        rows.push(graded(x, model, aspect, by.or(declared), found));
    }
    for promise in &promises {
        let with_weaker = !only_declared && promise.id == Object::LISTS.promise;
        if (wanted(promise.id) || with_weaker) && !rows.iter().any(|row| row.id == promise.id) {
            let said = match promise.aspect {
                Aspect::Liveness => liveness_evidence(x, promise.assuming).map(|found| {
                    let excused =
                        found.excused || is_network_too_slow(x, promise) || has_failing_backend(x, promise);
                    Evidence { excused, ..found }
                }),
                _ if promise.id == "read_lasts" => {
                    models.check_reads_survive().or_else(|| evidence_for_promise(x, promise.id))
                }
                _ => objects(x, promise.id, steps).or_else(|| evidence_for_promise(x, promise.id)),
            };
            let unknown = || Evidence {
                undecided: true,
                sentence: labels::promise(x.instance().algorithm(), promise),
                ..Evidence::default()
            };
            let found = said.unwrap_or_else(unknown);
            rows.push(graded(x, promise.id, promise.aspect, Some(promise), found));
            if with_weaker {
                rows.extend(weaker(x, promise));
            }
        }
    }
    rows.extend(invariant_results(x));
    rows
}

/// What transactions say about the models that are weaker than the one of which this promise speaks.
fn weaker(x: &Experiment, promise: &Promise) -> Vec<CheckResult> {
    let records = x.instance().history().records();
    let row = |said: IsolationResult| {
        let first = said.last.map(|record| (records[record].event, records[record].time));
        let time = first.map_or_else(String::new, |(_, time)| format_time(time));
        let args = [("count", said.count.to_string()), ("names", said.anomaly_names), ("time", time)];
        let id = match said.count {
            0 if said.undecided => "judged-undecided-budget",
            0 => "judged-model-kept",
            _ => "judged-anomalies",
        };
        let found = Evidence {
            number: said.count,
            undecided: said.undecided && said.count == 0,
            sentence: translate(id, &args),
            first,
            operations: said.witness,
            ..Evidence::default()
        };
        graded(x, &said.model.replace('-', "_"), Aspect::Consistency, Some(promise), found)
    };
    weaker_isolation_results(x).into_iter().map(row).collect()
}

/// What the run says about the objects of which something is promised, beside keys with values; nothing where there are none.
fn objects(x: &Experiment, promise: &str, steps: u64) -> Option<Evidence> {
    let of = |object: &&Object| object.promise == promise && object.is_special();
    x.instance().algorithm().operations.iter().find(of)?;
    let mut others = ObjectCheckers::new(x.instance().algorithm());
    let done = others
        .feed(x.instance().history(), steps.saturating_add(x.instance().history().records().len() as u64));
    let all = others.summaries(x.instance().history(), x.events());
    let found = all.iter().filter(|known| known.promise == promise).map(|known| {
        let Some(first) = known.first else {
            let undecided = known.undecided || !done;
            let id = if undecided { "judged-undecided-budget" } else { "judged-kept" };
            let sentence = translate(id, &[("count", known.operations.to_string())]);
            return Evidence { undecided, sentence, ..Evidence::default() };
        };
        let number = known.violations as u64;
        let args = [("count", number.to_string()), ("time", format_time(first.time))];
        Evidence {
            number,
            sentence: translate("judged-linearizable", &args),
            first: Some((first.event, first.time)),
            operations: others.witness(x, &first),
            ..Evidence::default()
        }
    });
    found.map(Some).reduce(together).flatten()
}

/// What two judges of one promise found.
fn together(a: Option<Evidence>, b: Option<Evidence>) -> Option<Evidence> {
    let (a, b) = match (a, b) {
        (Some(a), Some(b)) => (a, b),
        (a, b) => return a.or(b),
    };
    let (number, undecided) = (a.number + b.number, a.undecided || b.undecided);
    let worse = b.number > 0 && a.number == 0 || b.undecided && a.number == 0 && !a.undecided;
    let told = if worse { b } else { a };
    Some(Evidence { number, undecided: undecided && number == 0, ..told })
}

fn graded(
    x: &Experiment,
    id: &str,
    aspect: Aspect,
    promise: Option<&Promise>,
    found: Evidence,
) -> CheckResult {
    let promised = promise.is_some_and(|promise| promise.promised);
    let assuming = promise.filter(|promise| promise.promised).map_or(&[][..], |promise| promise.assuming);
    let grade = match found.number {
        _ if found.undecided => Grade::Undecided,
        0 => Grade::Kept,
        _ if !promised => Grade::NeverPromised,
        _ if found.excused => Grade::AssumptionBroken,
        _ => {
            let until = match aspect {
                // A write is lost after it was made: what counts is when that showed.
                Aspect::Durability => {
                    let mut breaches = x.recorder.invariant_violations.iter();
                    let shown = breaches.find(|broken| broken.violation.invariant == ACKED_WRITES_SURVIVE);
                    shown.map_or(x.now(), |broken| broken.time)
                }
                _ => found.first.map_or(x.now(), |(_, time)| time),
            };
            if is_broken_at(x, assuming, until) { Grade::AssumptionBroken } else { Grade::Broken }
        }
    };
    let label = format!("judge-{}", id.replace('_', "-"));
    CheckResult {
        id: id.to_owned(),
        aspect: aspect.id(),
        promised,
        assuming: assuming.iter().copied().map(text::condition_name).collect(),
        grade,
        number: found.number,
        title: if text::has_message(&label) { translate(&label, &[]) } else { id.replace('_', " ") },
        sentence: found.sentence,
        first: found.first,
        operations: found.operations,
    }
}

impl Experiment {
    /// Evaluates a breakpoint on a promise. `wanted` is a grade's id, or `"violated"` for any grade that means a violation.
    pub(crate) fn promise_has_grade(&self, promise: &str, wanted: &str, steps: u64) -> bool {
        promise_grade(self, promise, steps).is_some_and(|grade| match wanted {
            "violated" => !matches!(grade, Grade::Kept | Grade::Undecided),
            wanted => grade.id() == wanted,
        })
    }
}
