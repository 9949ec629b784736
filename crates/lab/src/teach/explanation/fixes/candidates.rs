//! Lists the changes of settings that are worth a replay, in the order in which to try them.
//!
//! Most come from the settings that the systems' reasons name. For a violation, they are preceded by those that are known to
//! work: removing a planted bug, the fix of the run's script or story, and the settings that give the guarantee.

use netsplit_on_demand::{on_demand, part};
use netsplit_protocols::parts::narration::{ReasonKind, Variation};
use netsplit_protocols::registry;
use netsplit_scenario::Params;
use netsplit_scenario::catalogue::{Control, ParamDecl, ParamKind};
use netsplit_sim::declare::{Aspect, Promise};
use netsplit_sim::small;

use super::values::{Change, changes, steps};
use crate::catalog::declarations::{catalog, folder};
use crate::catalog::params::{resolve_settings, value_to_json};
use crate::check::promises::promise_implying;
use crate::i18n::text::translate;
use crate::present::harm::Harm;
use crate::present::narration::reasons::RunReason;
use crate::present::narration::statement::PLANTED_BUG;
use crate::run::experiment::{Experiment, Options};
use crate::run::instance::Instance;
use crate::teach::counterexample::script::Fix;
use crate::teach::explanation::design;

/// The most changes that are tried because they give the violated guarantee.
const MAX_IMPROVEMENTS: usize = 6;
/// In the order of the candidates, these add to the size of a change: each step by which its reason is less important, and
/// giving up a guarantee.
const RANK_SIZE: u32 = 250;
const LOSS_SIZE: u32 = 200;

#[derive(Clone)]
pub(super) struct Candidate {
    pub params: Params,
    /// The number of guarantees that it gives up.
    pub lost_guarantees: u32,
    /// The index of the reason that names its settings. `None` if it is known to work.
    pub reason: Option<usize>,
    /// Lower is tried earlier.
    order: u32,
}

/// Returns the candidates for removing `harm`. `settings` are the [`current_settings`], and each of `reasons` comes with its
/// rank, from 0 for the most important.
pub(super) fn list(
    run: &Experiment,
    settings: &[ParamDecl],
    harm: &Harm,
    reasons: &[(u32, RunReason)],
) -> Vec<Candidate> {
    let mut list: Vec<Candidate> = Vec::new();
    let mut add = |params: Params, reason, order| {
        if list.iter().all(|it| it.params != params) {
            let guarantee = params.keys().next().map(|id| Guarantee::new(run, id));
            let lost_guarantees = guarantee.map_or(0, |guarantee| guarantee.count_lost(&params));
            list.push(Candidate {
                params,
                lost_guarantees,
                reason,
                order: order + lost_guarantees.min(1) * LOSS_SIZE,
            });
        }
    };
    settings.iter().filter_map(remove_bug).for_each(|params| add(params, None, 0));
    let guarantee =
        harm.promise.as_deref().filter(|_| harm.is_about_data()).map(|id| Guarantee::new(run, id));
    if let Some(id) = &harm.promise {
        let script_fix = run.capabilities.script.and_then(|_| Fix::find(run, id)).map(|fix| fix.params);
        script_fix.into_iter().for_each(|params| add(params, None, 1));
    }
    let is_duration =
        |id: &String| settings.iter().any(|it| it.id == *id && matches!(it.kind, ParamKind::Duration { .. }));
    let is_timing = |params: &Params| params.keys().all(is_duration);
    for (index, (rank, reason)) in reasons.iter().enumerate() {
        let is_risk = matches!(reason.kind(), ReasonKind::Risk(_));
        for Change { params, size } in reason.reason.variations.iter().flat_map(|it| changes(it, settings)) {
            let gains = guarantee.as_ref().map_or(0, |guarantee| guarantee.count_gained(&params));
            let order = match &guarantee {
                // What has really happened, and explains the violation, is the best lead.
                Some(_) if *rank == 0 && !is_risk && !reason.reason.explained_ids.is_empty() => size / 100,
                // A new guarantee removes the mechanism, so it comes before any other change of its rank.
                Some(_) if gains > 0 => size / (10 * gains) + rank * RANK_SIZE / 2,
                // Other timing avoids a violation only for a fault of this length, unless the rule is about that timing.
                Some(_) if is_timing(&params) && *rank > 1 => continue,
                Some(_) if is_timing(&params) => size + (rank + 2) * RANK_SIZE,
                _ => size + rank * RANK_SIZE,
            };
            add(params, Some(index), order);
        }
    }
    story_fix(run, settings).into_iter().for_each(|params| add(params, None, RANK_SIZE));
    for Change { params, size } in guarantee.map(|it| it.improvements(settings)).unwrap_or_default() {
        add(params, None, size);
    }
    small::sort_by_key(&mut list, |candidate| candidate.order.into());
    list
}

fn remove_bug(setting: &ParamDecl) -> Option<Params> {
    let ParamKind::Choice { options } = &setting.kind else { return None };
    let (none, _) = options
        .first()
        .filter(|(none, _)| own_id(&setting.id) == PLANTED_BUG && setting.default != **none)?;
    Some(Change::of(setting, none.as_str().into(), 0).params)
}

pub(super) fn removes_bug(changes: &Params) -> bool {
    changes.keys().all(|id| own_id(id) == PLANTED_BUG)
}

/// An id without the name of its part.
pub(super) fn own_id(id: &str) -> &str {
    id.rsplit('.').next().unwrap_or(id)
}

/// The instance that a setting or a guarantee belongs to.
pub(crate) fn owner<'a>(run: &'a Experiment, id: &str) -> &'a Instance {
    let mut nested = run.instances().iter().skip(1);
    nested.find(|instance| instance.qualify(own_id(id)) == id).unwrap_or(run.instance())
}

/// Returns every setting, with its value in the run as its default. The choice among the system's algorithms is one.
pub(super) fn current_settings(run: &Experiment) -> Vec<ParamDecl> {
    let system = &run.document().system;
    if run.capabilities.traces_requests {
        return on_demand!(part::DESIGN, design::settings(run));
    }
    let Some(pattern) = catalog().pattern(&system.pattern) else { return Vec::new() };
    // Reading any more than the id of another system's algorithm would download that system.
    let siblings = pattern.algorithms.iter().filter(|it| {
        folder(&pattern.id, &it.id) == folder(&pattern.id, &system.algorithm) && it.superseded_by.is_none()
    });
    let algorithm = ParamDecl {
        id: Variation::ALGORITHM.to_owned(),
        label: translate("explain-algorithm", &[]),
        help: String::new(),
        unit: String::new(),
        group: String::new(),
        kind: ParamKind::Choice { options: siblings.map(|it| (it.id.clone(), it.label.clone())).collect() },
        default: pattern.offered_id(&system.algorithm).into(),
        control: Control::Select,
    };
    let with_value = |decl: &ParamDecl| {
        Some(ParamDecl { default: value_to_json(run.instance().settings().get(&decl.id)?), ..decl.clone() })
    };
    let declared = pattern.algorithm(&system.algorithm).into_iter().flat_map(|algorithm| &algorithm.params);
    declared.filter_map(with_value).chain([algorithm]).collect()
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
struct Guarantee<'a> {
    instance: &'a Instance,
    id: &'a str,
    promises: Vec<Promise>,
}

impl<'a> Guarantee<'a> {
    fn new(run: &'a Experiment, id: &'a str) -> Self {
        let instance = owner(run, id);
        let id = own_id(id);
        let algorithm = instance.algorithm();
        let id = algorithm.invariants.iter().find(|tie| tie.id == id).map_or(id, |tie| tie.promise);
        Self { instance, id, promises: (algorithm.promises)(instance.settings()) }
    }

    fn promises_with(&self, changes: &Params) -> Vec<Promise> {
        let algorithm = self.instance.algorithm();
        let mut settings = self.instance.settings().clone();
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

    /// The number of guarantees about data that the system gives only after these changes. Improving this one counts too.
    fn count_gained(&self, changes: &Params) -> u32 {
        let is_new = |it: &&Promise| it.promised && promise_implying(&self.promises, it.id).is_none();
        let gained = self
            .promises_with(changes)
            .iter()
            .filter(is_new)
            .filter(|it| it.aspect != Aspect::Liveness)
            .count();
        (gained as u32).max(self.is_improved_by(changes).into())
    }

    /// The smallest changes that improve it: of one setting, or else of one key setting and another.
    fn improvements(&self, settings: &[ParamDecl]) -> Vec<Change> {
        let algorithm = self.instance.algorithm();
        let key_settings = registry::capabilities(algorithm.pattern.id, algorithm.id).key_settings;
        let is_key = |change: &&Change| {
            change.params.keys().any(|id| key_settings.split(' ').any(|key| key == own_id(id)))
        };
        let own = settings.iter().filter(|setting| self.instance.qualify(own_id(&setting.id)) == setting.id);
        let all = own.flat_map(|setting| steps(&[setting], &[]));
        let (mut found, others): (Vec<Change>, Vec<Change>) =
            all.partition(|it| self.is_improved_by(&it.params));
        if found.is_empty() {
            let pairs =
                others.iter().filter(is_key).flat_map(|key| others.iter().map(|other| key.and(other)));
            found.extend(pairs.filter(|it| it.params.len() == 2 && self.is_improved_by(&it.params)));
        }
        small::sort_by_key(&mut found, |change| change.size.into());
        found.dedup_by(|a, b| a.params == b.params);
        found.truncate(MAX_IMPROVEMENTS);
        found
    }

    /// The number of guarantees that these changes give up.
    fn count_lost(&self, changes: &Params) -> u32 {
        let changed = self.promises_with(changes);
        self.promises
            .iter()
            .filter(|old| old.promised && promise_implying(&changed, old.id).is_none())
            .count() as u32
    }
}
