//! Finding, shrinking and explaining violations, with the same results as the commands with those names.

use std::ops::Range;

use js_sys::{Array, Number, Object, Reflect};
use netsplit_lab::batch::search::{self, Attempt, Query};
use netsplit_lab::scenario::{Duration, Scenario};
use netsplit_lab::teach::counterexample::report::{Example, SearchReport, Seeds};
use netsplit_lab::teach::explanation::{self, Question};
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::types::*;
use crate::{read_scenario, to_js, to_u64};

/// Lists the guarantees, consistency models and invariants that a search can attack in this scenario.
#[wasm_bindgen]
pub fn guarantees(scenario: &JsScenarioInput) -> Result<JsGuarantees, JsError> {
    to_js(&search::goals(&read_scenario(scenario)?)?)
}

/// Searches for faults that violate a guarantee, and shrinks the first failing run. This blocks until the search
/// ends; use `Search` to show progress or to cancel.
#[wasm_bindgen]
pub fn find(scenario: &JsScenarioInput, options: Option<JsFindOptions>) -> Result<JsFindResult, JsError> {
    let mut search = Search::new(scenario, options)?;
    search.advance(f64::INFINITY)?;
    search.result()
}

/// Reduces a failing scenario until no single fault, action or operation can be removed. Throws an `Error` if
/// its run has no violation. This blocks until it is done; use `Shrinker` to show progress or to cancel.
#[wasm_bindgen]
pub fn shrink(
    scenario: &JsScenarioInput,
    options: Option<JsShrinkOptions>,
) -> Result<JsShrinkResult, JsError> {
    let mut shrinker = Shrinker::new(scenario, options)?;
    shrinker.advance(f64::INFINITY)?;
    shrinker.result()
}

/// Explains what a fault leads to, why a run violates a guarantee, or why a request fails. Throws an `Error` if it has
/// no such fault, violation or request. This replays the run several times, and blocks until it is done.
#[wasm_bindgen]
pub fn explain(
    scenario: &JsScenarioInput,
    options: Option<JsExplainOptions>,
) -> Result<JsExplanation, JsError> {
    let options = Options::new(options.map(Into::into), &["promise", "request", "fault"])?;
    let number = |name| options.get(name, "a whole number", parse_integer);
    let question = match (options.promise()?, number("request")?, number("fault")?) {
        (Some(id), None, None) => Question::Promise(id),
        (None, Some(number), None) => Question::Request(number),
        (None, None, Some(number)) => Question::Fault(number),
        (None, None, None) => Question::Worst,
        (.., None) => return Err(JsError::new("give either promise or request, but not both")),
        _ => return Err(JsError::new("give fault without promise or request")),
    };
    to_js(&explanation::explain(&read_scenario(scenario)?, &question)?)
}

/// Does the work of `find` a few runs at a time. To cancel, stop calling `advance`. Call `free` afterward.
#[wasm_bindgen]
pub struct Search {
    search: search::Search,
    /// The progress through the seeds. It does not include the violation.
    report: SearchReport,
    /// The first failing seed, and the shrinker for its run.
    failure: Option<(u64, search::Shrinker)>,
}

#[wasm_bindgen]
impl Search {
    /// Takes the same arguments as `find`. Throws an `Error` if the scenario or an option is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &JsScenarioInput, options: Option<JsFindOptions>) -> Result<Search, JsError> {
        let scenario = read_scenario(scenario)?;
        let options = Options::new(options.map(Into::into), &["promise", "faults", "runs", "seeds", "from"])?;
        let (query, seeds) = (options.query(&scenario)?, options.seeds()?);
        let search = search::Search::new(&scenario, &query)?;
        let report = SearchReport::new(&scenario, &query, search.coverage(), seeds);
        Ok(Self { search, report, failure: None })
    }

    /// Tries up to `runs` more runs: first to find a violation, and then to shrink it.
    pub fn advance(&mut self, runs: f64) -> Result<JsSearchProgress, JsError> {
        let mut done = false;
        for _ in 0..slice_length(runs)? {
            done = self.step()?;
            if done {
                break;
            }
        }
        to_js(&json!({
            "done": done,
            "found": self.failure.is_some(),
            "runs": self.report.runs,
            "max_runs": self.report.seeds.count(),
            "shrink_runs": self.failure.as_ref().map_or(0, |(_, shrinker)| shrinker.result().runs),
        }))
    }

    /// Tries one run, unless the search is done. Returns whether it is done now.
    fn step(&mut self) -> Result<bool, JsError> {
        if let Some((_, shrinker)) = &mut self.failure {
            return Ok(shrinker.step());
        }
        let seed = self.report.seeds.from + self.report.runs;
        if seed < self.report.seeds.to {
            self.report.runs += 1;
            match self.search.attempt(seed) {
                Attempt::Violated(violation) => {
                    let shrinker = search::Shrinker::new(&violation.scenario, Some(&violation.promise))?;
                    self.failure = Some((seed, shrinker));
                }
                Attempt::NoViolation(undecided) => self.report.add_undecided(undecided),
            }
        }
        Ok(self.failure.is_none() && self.report.runs == self.report.seeds.count())
    }

    /// Returns the result so far. Until `advance` reports `done`, its scenario may not be minimal.
    pub fn result(&self) -> Result<JsFindResult, JsError> {
        let mut report = self.report.clone();
        if let Some((seed, shrinker)) = &self.failure {
            report.set_violation(*seed, Example::new(&shrinker.result())?);
        }
        to_js(&report)
    }
}

/// Does the work of `shrink` a few runs at a time. To cancel, stop calling `advance`. Call `free` afterward.
#[wasm_bindgen]
pub struct Shrinker {
    shrinker: search::Shrinker,
}

#[wasm_bindgen]
impl Shrinker {
    /// Takes the same arguments as `shrink`, and throws in the same cases.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &JsScenarioInput, options: Option<JsShrinkOptions>) -> Result<Shrinker, JsError> {
        let scenario = read_scenario(scenario)?;
        let promise = Options::new(options.map(Into::into), &["promise"])?.promise()?;
        Ok(Self { shrinker: search::Shrinker::new(&scenario, promise.as_deref())? })
    }

    /// Tries up to `runs` more candidates for a smaller scenario.
    pub fn advance(&mut self, runs: f64) -> Result<JsShrinkProgress, JsError> {
        let done = (0..slice_length(runs)?).any(|_| self.shrinker.step());
        to_js(&json!({ "done": done, "shrink_runs": self.shrinker.result().runs }))
    }

    /// Returns the smallest failing scenario so far. It is minimal once `advance` reports `done`.
    pub fn result(&self) -> Result<JsShrinkResult, JsError> {
        to_js(&Example::new(&self.shrinker.result())?)
    }
}

/// Checks the argument of `advance`. A slice without any runs would make the caller's loop spin forever.
fn slice_length(runs: f64) -> Result<u64, JsError> {
    match to_u64(runs) {
        0 => Err(JsError::new("advance: expected a number of runs, at least 1")),
        runs => Ok(runs),
    }
}

/// An options object. It is read field by field, so that each error can name its option.
struct Options(Object);

impl Options {
    /// Fails if `value` is not an object, or if it has a field that is not in `names`.
    fn new(value: Option<JsValue>, names: &[&str]) -> Result<Self, JsError> {
        let Some(value) = value else { return Ok(Self(Object::new())) };
        if !value.is_object() {
            return Err(JsError::new("the options must be an object, such as { promise: \"linearizable\" }"));
        }
        let object: Object = value.unchecked_into();
        for key in Object::keys(&object).iter().filter_map(|key| key.as_string()) {
            if !names.contains(&key.as_str()) {
                let message = format!("unknown option {key:?}; the options are: {}", names.join(", "));
                return Err(JsError::new(&message));
            }
        }
        Ok(Self(object))
    }

    /// Reads an option with `parse`. Returns `None` if it is missing, `undefined` or `null`.
    fn get<T>(
        &self,
        name: &str,
        expected: &str,
        parse: impl FnOnce(&JsValue) -> Option<T>,
    ) -> Result<Option<T>, JsError> {
        let Some(value) = field(&self.0, name) else { return Ok(None) };
        parse(&value).map(Some).ok_or_else(|| JsError::new(&format!("{name}: expected {expected}")))
    }

    fn promise(&self) -> Result<Option<String>, JsError> {
        self.get("promise", "the id of a guarantee, such as \"linearizable\"", JsValue::as_string)
    }

    fn query(&self, scenario: &Scenario) -> Result<Query, JsError> {
        let mut query = Query::default();
        query.promise = self.promise()?;
        query.faults = self.get("faults", "an array of fault kinds, such as [\"crash\"]", parse_strings)?;
        query.outside_assumptions = query.faults.is_some();
        query.from =
            self.get("from", "a whole number of nanoseconds, or a time such as \"3s\"", parse_time)?;
        if query.from.is_some_and(|from| from > scenario.duration.nanos()) {
            return Err(JsError::new(&format!("from: the run ends at {}", scenario.duration)));
        }
        Ok(query)
    }

    fn seeds(&self) -> Result<Seeds, JsError> {
        let range = self.get("seeds", "a nonempty range, such as { from: 0, to: 100 }", parse_range)?;
        let parse_runs = |value: &JsValue| parse_integer(value).filter(|runs| *runs > 0);
        Ok(Seeds::new(range, self.get("runs", "a whole number, at least 1", parse_runs)?))
    }
}

fn field(object: &JsValue, name: &str) -> Option<JsValue> {
    let value = Reflect::get(object, &JsValue::from_str(name)).ok()?;
    (!value.is_undefined() && !value.is_null()).then_some(value)
}

/// Accepts the integers from 0 to `Number.MAX_SAFE_INTEGER`.
fn parse_integer(value: &JsValue) -> Option<u64> {
    value.as_f64().filter(|number| Number::is_safe_integer(value) && *number >= 0.0).map(to_u64)
}

fn parse_time(value: &JsValue) -> Option<u64> {
    match value.as_string() {
        Some(text) => text.parse::<Duration>().ok().map(Duration::nanos),
        None => parse_integer(value),
    }
}

fn parse_range(value: &JsValue) -> Option<Range<u64>> {
    let (from, to) = (parse_integer(&field(value, "from")?)?, parse_integer(&field(value, "to")?)?);
    (from < to).then_some(from..to)
}

fn parse_strings(value: &JsValue) -> Option<Vec<String>> {
    value.dyn_ref::<Array>()?.iter().map(|item| item.as_string()).collect()
}
