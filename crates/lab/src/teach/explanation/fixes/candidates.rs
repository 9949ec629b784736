//! Lists the changes of settings that are worth a replay.
//!
//! They are, in this order: removing a planted bug, the suggestions of the chain's waits and decisions, the fix of the run's
//! story, the settings with which the system gives the guarantee or assumes less for it, the other values of its key
//! settings, and its other switches. For an objective, the last four add capacity instead.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::narration::{Change, WhatIf};
use netsplit_protocols::registry;
use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_scenario::{Duration, ParamValue, Params, to_value};
use netsplit_sim::declare::{Aspect, Promise};
use netsplit_sim::small;
use serde_json::Value;

use crate::catalog::declarations::catalog;
use crate::catalog::params::{resolve_settings, value_to_json};
use crate::check::promises::promise_implying;
use crate::check::terms::Terms;
use crate::present::narration::statement::{PLANTED_BUG, round_to_digits};
use crate::run::experiment::{Experiment, Options};
use crate::run::instance::Instance;
use crate::teach::counterexample::design::suspected_parts;
use crate::teach::counterexample::script::Fix;
use crate::teach::explanation::design;
use crate::teach::explanation::harm::{Case, Harm};
use crate::teach::runs_user_code;

const MAX_CANDIDATES: usize = 20;
const MAX_SUGGESTIONS: usize = 5;
/// A scaled real number is rounded to this many steps per unit.
const REAL_STEPS: f64 = 10_000.0;
/// With fewer failed requests than this, a setting could halve their number by luck.
const MIN_FAILURES: u64 = 10;

/// The reason for trying a change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    /// A system suggests it. This is the id of the sentence about its trade-off.
    Suggested(&'static str),
    /// It follows from the system's declarations or from its story.
    Reasoned,
    /// It is a guess, so it has to work with other seeds too.
    Guessed,
}

pub(super) struct Candidate {
    pub changes: Params,
    pub source: Source,
}

/// Returns the candidates in the order in which to try them. `settings` are the [`current_settings`].
pub(super) fn list(case: &Case, settings: &[ParamDecl], suggestions: &[WhatIf]) -> Vec<Candidate> {
    let run = &case.run;
    // A user's program has only the settings of its test, and changing the test fixes nothing.
    let [reasoned, guesses] = match &case.harm {
        _ if runs_user_code(run) => Default::default(),
        Harm::Violation { id, .. } => match suspected_parts(run, id) {
            Some(parts) => [more_capacity(settings, &parts), Vec::new()],
            None => candidates(run, settings, id),
        },
        Harm::Request(_) if run.tally().failed >= MIN_FAILURES => candidates(run, settings, ""),
        Harm::Request(_) | Harm::Faults(_) => Default::default(),
    };
    let (bugs, reasoned): (Vec<Params>, Vec<Params>) = reasoned.into_iter().partition(removes_bug);
    let tag = |list: Vec<Params>, source| list.into_iter().map(move |changes| Candidate { changes, source });
    let suggested = suggestions
        .iter()
        .map(|it| Candidate { changes: resolve(it, settings), source: Source::Suggested(it.trade_off) });
    let mut list: Vec<Candidate> = Vec::new();
    let mut add = |candidates: &mut dyn Iterator<Item = Candidate>, limit: usize| {
        for candidate in candidates {
            if list.len() < limit
                && !candidate.changes.is_empty()
                && list.iter().all(|it| it.changes != candidate.changes)
            {
                list.push(candidate);
            }
        }
    };
    add(&mut tag(bugs, Source::Reasoned).chain(suggested), MAX_SUGGESTIONS);
    add(&mut tag(reasoned, Source::Reasoned).chain(tag(guesses, Source::Guessed)), MAX_CANDIDATES);
    list
}

pub(super) fn removes_bug(changes: &Params) -> bool {
    changes.keys().all(|id| own_id(id) == PLANTED_BUG)
}

/// Converts a suggestion to values, without those that the run has already.
fn resolve(what_if: &WhatIf, settings: &[ParamDecl]) -> Params {
    let resolve = |(id, change): &(String, Change)| {
        let setting = settings.iter().find(|setting| setting.id == *id)?;
        let value = match (change, &setting.kind, setting.read(&setting.default)) {
            (Change::To(value), ..) => value_to_json(value),
            (Change::Times(factor), &ParamKind::Int { min, max }, Some(ParamValue::Int(value))) => {
                ((value as f64 * factor).round() as i64).clamp(min, max).into()
            }
            (Change::Times(factor), &ParamKind::Real { min, max }, _) => {
                ((setting.default.as_f64()? * factor * REAL_STEPS).round() / REAL_STEPS)
                    .clamp(min, max)
                    .into()
            }
            (Change::Times(factor), ParamKind::Duration { min, max }, Some(ParamValue::Duration(time))) => {
                let scaled = (time.0 as f64 * factor).round() as u64;
                to_value(&Duration(round_to_digits(scaled).clamp(min.0, max.0)))
            }
            _ => return None,
        };
        (!setting.values_equal(&setting.default, &value)).then(|| (id.clone(), value))
    };
    what_if.changes.iter().filter_map(resolve).collect()
}

/// An id without the name of its part.
fn own_id(id: &str) -> &str {
    id.rsplit('.').next().unwrap_or(id)
}

/// The instance that a setting or a guarantee belongs to.
pub(crate) fn owner<'a>(run: &'a Experiment, id: &str) -> &'a Instance {
    let mut nested = run.instances().iter().skip(1);
    nested.find(|instance| instance.qualify(own_id(id)) == id).unwrap_or(run.instance())
}

/// Returns every setting, with its value in the run as its default.
pub(super) fn current_settings(run: &Experiment) -> Vec<ParamDecl> {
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
            && ["nodes", "workers", "cpu", "cores", "pool_size", "max_connections", "rate_limit"]
                .contains(&id))
        .then(|| Params::from_iter([(setting.id.clone(), ((2.0 * value).ceil() as u64).into())]))
    };
    settings.iter().filter_map(double).collect()
}

/// Returns the candidates for which there is a reason, and the guesses. `id` is the violated guarantee, or empty if the
/// harm is a failed request.
fn candidates(run: &Experiment, settings: &[ParamDecl], id: &str) -> [Vec<Params>; 2] {
    let change = |setting: &ParamDecl, value: Value| Params::from_iter([(setting.id.clone(), value)]);
    // `singles` are the changes of one setting, each with that setting's rank among the system's key settings, if any.
    let (mut bugs, mut singles) = (Vec::new(), Vec::new());
    for setting in settings {
        let algorithm = owner(run, &setting.id).algorithm();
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
            // A duration is not ranked as a key setting: it shifts all later events, which can avoid a violation by luck.
            kind => {
                let rank = rank.filter(|_| !matches!(kind, ParamKind::Duration { .. }));
                singles.extend(other_values(setting).into_iter().map(|value| (rank, change(setting, value))));
            }
        }
    }
    small::sort_by_key(&mut singles, |(rank, _)| rank.map_or(u64::MAX, |rank| rank as u64));

    let guarantee = Guarantee::new(run, id);
    let improvements = |changes: Vec<Params>| changes.into_iter().filter(|it| guarantee.is_improved_by(it));
    let key_changes: Vec<Params> =
        singles.iter().filter(|(rank, _)| rank.is_some()).map(|it| it.1.clone()).collect();
    let singles: Vec<Params> = singles.into_iter().map(|(_, changes)| changes).collect();
    let mut list = bugs;
    if run.capabilities.script.is_some()
        && let Some(fix) = Fix::find(run, id)
    {
        list.push(fix.params);
    }
    list.extend(story_fix(run, settings));
    list.extend(improvements(singles.clone()).take(MAX_CANDIDATES / 4));
    list.extend(improvements(combine(&key_changes, &singles)).take(MAX_CANDIDATES / 4));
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
    let mut fixed = current_settings(&Experiment::open_with(&replay, Options::LIGHTWEIGHT).ok()?);
    fixed.retain(|new| settings.iter().any(|old| old.id == new.id && old.default != new.default));
    (!fixed.is_empty()).then(|| fixed.into_iter().map(|setting| (setting.id, setting.default)).collect())
}

/// A system's declaration of the violated guarantee, for any settings.
pub(super) struct Guarantee<'a> {
    instance: &'a Instance,
    id: &'a str,
    promises: Vec<Promise>,
}

impl<'a> Guarantee<'a> {
    pub(super) fn new(run: &'a Experiment, id: &'a str) -> Self {
        let (instance, id) = (owner(run, id), own_id(id));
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
    pub(super) fn is_improved_by(&self, changes: &Params) -> bool {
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
