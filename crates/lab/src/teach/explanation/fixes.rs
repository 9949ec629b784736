//! Looks for settings that prevent a violation.
//!
//! The candidates are, in this order: removing a planted bug, the fix of the run's story, the settings with which the
//! system gives the guarantee or assumes less for it, the other values of its key settings, and its other switches.
//! For an objective, they add capacity instead. One is offered only if the violation is gone in a replay.

use netsplit_checker::{Call, Event, Outcome};
use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::registry;
use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_scenario::design::Objective;
use netsplit_scenario::{Duration, ParamValue, Params, Scenario, to_value, validate};
use netsplit_sim::declare::{Aspect, Promise};
use netsplit_sim::small;
use serde_json::Value;

use super::design;
use super::harm::{Case, Harm, Trial};
use crate::catalog::declarations::catalog;
use crate::catalog::params::{resolve_settings, value_to_json};
use crate::check::promises::promise_implying;
use crate::check::terms::Terms;
use crate::i18n::labels;
use crate::i18n::numbers::{format_count, format_duration};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::teach::counterexample::design::suspected_parts;
use crate::teach::counterexample::draft::{join_list, join_sentences};
use crate::teach::counterexample::script::Fix;

const MAX_REPLAYS: usize = 20;
/// With fewer failed requests than this, a setting could halve their number by luck.
const MIN_FAILURES: u64 = 10;
/// The most settings that a sentence names as tried.
const MAX_NAMED: usize = 3;
/// The id of the parameter that plants a bug.
const PLANTED_BUG: &str = "broken";

/// Returns the scenario with other settings, or `None` if they are invalid.
pub(super) fn apply(scenario: &Scenario, changes: &Params) -> Option<Scenario> {
    let mut scenario = scenario.clone();
    scenario.system.params.extend(changes.clone());
    // This also moves the settings of a design into its parts.
    validate(to_value(&scenario), catalog()).ok()
}

pub(super) struct FixSearch {
    /// Every setting, with its value in the run as its default.
    settings: Vec<ParamDecl>,
    /// The next one is the last.
    candidates: Vec<Params>,
    /// The candidates that are more than a guess. A guess has to work with other seeds too.
    reasoned: Vec<Params>,
    /// The labels of the settings that have been tried.
    tried: Vec<String>,
}

impl FixSearch {
    pub(super) fn new(case: &mut Case) -> Self {
        case.run.seek(case.until);
        let has_many_failures = case.run.tally().failed >= MIN_FAILURES;
        let settings = current_settings(&case.run);
        // The settings of a user's program are those of its test.
        let [reasoned, guesses] = match &case.harm {
            _ if case.run.is_judged_by_workload() => Default::default(),
            Harm::Violation { id, .. } => match suspected_parts(&case.run, id) {
                Some(parts) => [more_capacity(&settings, &parts), Vec::new()],
                None => candidates(&case.run, &settings, id),
            },
            Harm::Request(_) if has_many_failures => candidates(&case.run, &settings, ""),
            Harm::Request(_) => Default::default(),
        };
        let mut candidates: Vec<Params> = Vec::new();
        for changes in reasoned.iter().chain(&guesses) {
            if !candidates.contains(changes) {
                candidates.push(changes.clone());
            }
        }
        candidates.truncate(MAX_REPLAYS);
        candidates.reverse();
        Self { settings, candidates, reasoned, tried: Vec::new() }
    }

    /// Tries the next candidate. Once the result is known, returns it in words and as settings.
    pub(super) fn step(&mut self, case: &mut Case) -> Option<(String, Option<Params>)> {
        let mut fix = None;
        if let Some(changes) = self.candidates.pop() {
            let scenario = apply(&case.scenario(), &changes)?;
            for setting in self.settings.iter().filter(|setting| changes.contains_key(&setting.id)) {
                let label = translate("counterexample-quoted", &[("text", setting.label.clone())]);
                if !self.tried.contains(&label) {
                    self.tried.push(label);
                }
            }
            if matches!(case.harm, Harm::Request(_)) {
                return self.reduce_failures(case, &scenario, changes);
            }
            let Trial::Unharmed(run) = case.replay(&scenario) else { return None };
            // A system that serves nobody, or accepts no write, has nothing to get wrong.
            let is_idle = (run.tally().ok == 0 && case.run.tally().ok > 0)
                || (has_writes(&case.run) && !has_writes(&run));
            if is_idle || (!self.reasoned.contains(&changes) && case.harmful_seed(&scenario).is_some()) {
                return None;
            }
            fix = Some((changes, run));
        }
        case.run.seek(case.time());
        let remedy = case.run.remedy().map(|remedy| remedy.sentence).unwrap_or_default();
        let Harm::Violation { id, violation, .. } = &case.harm else { return Some((remedy, None)) };
        let Some((changes, run)) = fix else {
            if violation.is_stall && !remedy.is_empty() {
                return Some((remedy, None));
            }
            let named = &self.tried[..self.tried.len().min(MAX_NAMED)];
            let result =
                (!named.is_empty()).then(|| translate("explain-fix-none", &[("settings", join_list(named))]));
            return Some((join_sentences(&[&violation.terms, &result.unwrap_or_default(), &remedy]), None));
        };
        let message_id = match Terms::of(&run, id).promised && !Objective::is_id(id) {
            _ if changes.keys().all(|id| own_id(id) == PLANTED_BUG) => "explain-fix-bug",
            true => "explain-fix",
            false => "explain-fix-this-run",
        };
        let result = translate(
            message_id,
            &[("settings", self.label(&changes)), ("bug", self.current_option(&changes))],
        );
        case.run.seek(case.horizon);
        let (before, after) = (case.run.tally().failed, run.tally().failed);
        let args = [("after", format_count(after)), ("before", format_count(before))];
        let price =
            if after > before + before / 10 { translate("explain-fix-price", &args) } else { String::new() };
        let loss = describe_lost_guarantee(&case.run, &run).unwrap_or_default();
        Some((join_sentences(&[&violation.terms, &result, &price, &loss]), Some(changes)))
    }

    /// No setting saves every request from a fault, so one counts as a fix if it saves this one and at least halves the
    /// failures.
    fn reduce_failures(
        &self,
        case: &mut Case,
        scenario: &Scenario,
        changes: Params,
    ) -> Option<(String, Option<Params>)> {
        let run = case.rerun(scenario)?;
        let (before, after) = (case.run.tally(), run.tally());
        let args = [
            ("settings", self.label(&changes)),
            ("before", format_count(before.failed)),
            ("after", format_count(after.failed)),
        ];
        (after.failed * 2 <= before.failed
            && after.ok > before.ok
            && matches!(case.replay(scenario), Trial::Unharmed(_)))
        .then(|| (translate("explain-fix-fewer", &args), Some(changes)))
    }

    /// The label of the option that the run has in place of the first change.
    fn current_option(&self, changes: &Params) -> String {
        let setting = self.settings.iter().find(|setting| changes.contains_key(&setting.id));
        let Some(ParamDecl { kind: ParamKind::Choice { options }, default, .. }) = setting else {
            return String::new();
        };
        options.iter().find(|(id, _)| default == id).map(|(_, label)| label.clone()).unwrap_or_default()
    }

    pub(super) fn label(&self, changes: &Params) -> String {
        join_list(&changes.iter().filter_map(|(id, value)| self.describe(id, value)).collect::<Vec<_>>())
    }

    /// Returns a phrase such as `“Replicas” set to 3`.
    fn describe(&self, id: &str, value: &Value) -> Option<String> {
        let setting = self.settings.iter().find(|setting| setting.id == id)?;
        let (form, value) = match (setting.read(value)?, &setting.kind) {
            (ParamValue::Bool(is_on), _) => (if is_on { "on" } else { "off" }, String::new()),
            (ParamValue::Duration(time), _) => ("number", format_duration(time.0)),
            (ParamValue::Text(id), ParamKind::Choice { options }) => {
                ("option", options.iter().find(|(option, _)| *option == id)?.1.clone())
            }
            _ => ("number", value.to_string()),
        };
        Some(translate(
            &format!("explain-setting-{form}"),
            &[("setting", setting.label.clone()), ("value", value)],
        ))
    }
}

/// Names the first guarantee that the original run gives and the fixed one does not.
fn describe_lost_guarantee(original: &Experiment, fixed: &Experiment) -> Option<String> {
    original.instances().iter().zip(fixed.instances()).find_map(|(before, after)| {
        let remaining = after.promises();
        let is_lost =
            |promise: &&Promise| promise.promised && promise_implying(&remaining, promise.id).is_none();
        let guarantee = labels::promise(before.algorithm(), before.promises().iter().find(is_lost)?);
        Some(translate("explain-fix-gives-up", &[("guarantee", guarantee)]))
    })
}

fn has_writes(run: &Experiment) -> bool {
    let history = run.instance().history();
    history.records().iter().any(|record| {
        matches!(record.what, Event::Complete { outcome: Outcome::Ok(_), .. })
            && matches!(history.call(record), Some(Call::Write { .. }))
    })
}

/// An id without the name of its part.
fn own_id(id: &str) -> &str {
    id.rsplit('.').next().unwrap_or(id)
}

fn current_settings(run: &Experiment) -> Vec<ParamDecl> {
    let system = &run.document().system;
    if run.capabilities.traces_requests {
        return on_demand!(part::DESIGN, design::settings(run));
    }
    let declared =
        catalog().pattern(&system.pattern).and_then(|pattern| pattern.algorithm(&system.algorithm));
    let with_value = |decl: &ParamDecl| {
        Some(ParamDecl { default: value_to_json(run.instance().settings().get(&decl.id)?), ..decl.clone() })
    };
    declared.iter().flat_map(|algorithm| &algorithm.params).filter_map(with_value).collect()
}

/// The values to try for a setting, the smallest change first.
fn other_values(setting: &ParamDecl) -> Vec<Value> {
    let mut values: Vec<Value> = match (&setting.kind, setting.read(&setting.default)) {
        (_, Some(ParamValue::Bool(is_on))) => vec![(!is_on).into()],
        (ParamKind::Choice { options }, _) => options.iter().map(|(id, _)| id.as_str().into()).collect(),
        (&ParamKind::Int { min, max }, Some(ParamValue::Int(value))) => {
            [value + 1, value + 2, value * 4].map(|value| value.clamp(min, max).into()).into()
        }
        (ParamKind::Duration { min, max }, Some(ParamValue::Duration(time))) => {
            [time.0.saturating_mul(4), 0].map(|time| to_value(&Duration(time.clamp(min.0, max.0)))).into()
        }
        _ => Vec::new(),
    };
    values.retain(|value| *value != setting.default);
    values
}

/// Doubles each resource of these parts of a design.
fn more_capacity(settings: &[ParamDecl], parts: &[&str]) -> Vec<Params> {
    let double = |setting: &ParamDecl| {
        let (part, id) = setting.id.split_once('.')?;
        let value = setting.default.as_f64().filter(|value| *value > 0.0)?;
        (parts.contains(&part)
            && ["nodes", "workers", "cpu", "cores", "pool_size", "rate_limit"].contains(&id))
        .then(|| Params::from_iter([(setting.id.clone(), ((2.0 * value).ceil() as u64).into())]))
    };
    settings.iter().filter_map(double).collect()
}

/// Returns the candidates for which there is a reason, and the guesses.
fn candidates(run: &Experiment, settings: &[ParamDecl], id: &str) -> [Vec<Params>; 2] {
    let owner = |id: &str| {
        let mut nested = run.instances().iter().skip(1);
        nested.find(|instance| instance.qualify(own_id(id)) == id).unwrap_or(run.instance())
    };
    let change = |setting: &ParamDecl, value: Value| Params::from_iter([(setting.id.clone(), value)]);
    let (mut bugs, mut singles) = (Vec::new(), Vec::new());
    for setting in settings {
        let algorithm = owner(&setting.id).algorithm();
        let key_settings = registry::capabilities(algorithm.pattern.id, algorithm.id).key_settings;
        let rank = key_settings.split(' ').position(|key| key == own_id(&setting.id) && key != "nodes");
        match &setting.kind {
            ParamKind::Choice { options } if own_id(&setting.id) == PLANTED_BUG => {
                bugs.extend(
                    options
                        .first()
                        .filter(|none| setting.default != none.0)
                        .map(|none| change(setting, none.0.as_str().into())),
                );
            }
            // Another duration shifts all later events, which can avoid a violation by luck.
            kind => {
                let rank = rank.filter(|_| !matches!(kind, ParamKind::Duration { .. }));
                singles.extend(other_values(setting).into_iter().map(|value| (rank, change(setting, value))));
            }
        }
    }
    small::sort_by_key(&mut singles, |(rank, _)| rank.map_or(u64::MAX, |rank| rank as u64));

    let guarantee = Guarantee::new(owner(id), own_id(id));
    let improvements = |changes: Vec<Params>| changes.into_iter().filter(|it| guarantee.is_improved_by(it));
    let key_changes: Vec<Params> =
        singles.iter().filter(|(rank, _)| rank.is_some()).map(|it| it.1.clone()).collect();
    let singles: Vec<Params> = singles.into_iter().map(|(_, changes)| changes).collect();
    let mut list = bugs;
    list.extend(run.capabilities.script.and_then(|_| Fix::find(run, id)).map(|fix| fix.params));
    list.extend(story_fix(run, settings));
    list.extend(improvements(singles.clone()).take(MAX_REPLAYS / 4));
    list.extend(improvements(combine(&key_changes, &singles)).take(MAX_REPLAYS / 4));
    // More replicas or regions would only give a fault other nodes to miss, unless they protect data.
    let is_switch = |changes: &Params| {
        settings.iter().any(|it| {
            changes.contains_key(&it.id) && matches!(it.kind, ParamKind::Bool | ParamKind::Choice { .. })
        })
    };
    let is_about_service = id.is_empty() || Terms::of(run, id).aspect == Some(Aspect::Liveness);
    let others =
        singles.into_iter().filter(|it| !is_about_service && is_switch(it) && !run.has_nested_instances());
    let guesses = key_changes
        .into_iter()
        .filter(|it| !is_about_service || is_switch(it) || it.contains_key("retries"))
        .chain(others);
    [list, guesses.filter(|it| !guarantee.weakens_another(it)).collect()]
}

/// Each change from `first` together with each change of another setting from `second`.
fn combine(first: &[Params], second: &[Params]) -> Vec<Params> {
    let mut pairs = Vec::new();
    for other in second {
        for one in first.iter().filter(|one| other.keys().all(|id| !one.contains_key(id))) {
            pairs.push(one.clone().into_iter().chain(other.clone()).collect());
        }
    }
    pairs
}

/// The settings that the replay at the end of the run's story changes.
fn story_fix(run: &Experiment, settings: &[ParamDecl]) -> Option<Params> {
    let replay =
        run.document().with_fix().filter(|it| it.system.algorithm == run.document().system.algorithm)?;
    let mut fixed = current_settings(&Experiment::open_lightweight(&replay).ok()?);
    fixed.retain(|new| settings.iter().any(|old| old.id == new.id && old.default != new.default));
    (!fixed.is_empty()).then(|| fixed.into_iter().map(|setting| (setting.id, setting.default)).collect())
}

/// A system's declaration of the violated guarantee, for any settings.
struct Guarantee<'a> {
    instance: &'a Instance,
    id: &'a str,
    promises: Vec<Promise>,
}

impl<'a> Guarantee<'a> {
    fn new(instance: &'a Instance, id: &'a str) -> Self {
        let algorithm = instance.algorithm();
        let id = algorithm.invariants.iter().find(|tie| tie.id == id).map_or(id, |tie| tie.promise);
        Self { instance, id, promises: (algorithm.promises)(instance.settings()) }
    }

    fn promises_with(&self, changes: &Params) -> Vec<Promise> {
        let (algorithm, mut settings) = (self.instance.algorithm(), self.instance.settings().clone());
        for param in algorithm.params {
            let Some(value) = changes.get(&self.instance.qualify(param.id)) else { continue };
            let layer = Params::from_iter([(param.id.to_owned(), value.clone())]);
            if let Some(value) = resolve_settings(std::slice::from_ref(param), &[&layer]).get(param.id) {
                // This cannot fail, because the parameter is the algorithm's own.
                let _ = settings.set(param.id, value.clone());
            }
        }
        (algorithm.promises)(&settings)
    }

    /// Whether the system gives the guarantee only after these changes, or drops one of its assumptions.
    fn is_improved_by(&self, changes: &Params) -> bool {
        let changed = self.promises_with(changes);
        promise_implying(&changed, self.id).is_some_and(|new| {
            promise_implying(&self.promises, self.id)
                .is_none_or(|old| old.assuming.iter().any(|condition| !new.assuming.contains(condition)))
        })
    }

    fn weakens_another(&self, changes: &Params) -> bool {
        let changed = self.promises_with(changes);
        self.promises.iter().filter(|old| old.promised).any(|old| {
            let assumes_more = |new: &Promise| new.assuming.iter().any(|it| !old.assuming.contains(it));
            promise_implying(&changed, old.id).is_none_or(assumes_more)
        })
    }
}
