//! [`Coverage`]: what a search tries and what it leaves out, for a frontend to report.

use netsplit_sim::declare::Aspect;
use netsplit_sim::time::Nanos;
use serde::{Deserialize, Serialize};

use super::goals::{Attack, breaks, fault_kinds, is_eventual};
use super::random_fault::clients;
use super::schedule::MAX_FAULTS;
use super::twins;
use super::{Interleaver, Interleavings, Query};
use crate::batch::sweep::check_title;
use crate::catalog::twins::assumption;
use crate::check::assumptions::broken_since;
use crate::check::terms::Terms;
use crate::i18n::numbers::format_time;
use crate::i18n::text::{condition_name, translate};
use crate::run::experiment::Experiment;

/// The limits of a search. Finding nothing says nothing about runs outside them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Coverage {
    /// The ids of the promises under attack. An attack on all promises also covers the system's invariants.
    pub promises: Vec<String>,
    /// The kinds of fault that are injected.
    pub faults: Vec<String>,
    /// The kinds of fault that could affect the system, but are not injected.
    pub untried_faults: Vec<String>,
    /// The kinds of fault that are injected on request, although they break an assumption.
    pub outside_faults: Vec<String>,
    /// The display names of the assumptions that those faults break.
    pub outside_assumptions: Vec<String>,
    /// Sentences about the promises that this search cannot show to be violated, with the reason.
    pub notes: Vec<String>,
    /// The number of servers.
    pub nodes: u32,
    /// The number of clients.
    pub clients: u32,
    /// The length of the longest runs, not counting the time that a system then gets to recover.
    pub duration: Nanos,
    /// The earliest time at which a fault is injected.
    pub from: Nanos,
    /// The most faults that are added to one run.
    pub max_faults: usize,
    /// Present if the search varies the order of a script's statements instead of adding faults.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub interleavings: Option<Interleavings>,
}

impl Coverage {
    /// The seed from which on the search has no new runs to try.
    pub fn seed_limit(&self) -> u64 {
        self.interleavings.and_then(|interleavings| interleavings.count).unwrap_or(u64::MAX)
    }

    /// Replaces the faults with the interleavings of the experiment's script.
    pub(super) fn set_interleavings(
        &mut self,
        experiment: &Experiment,
        interleaver: &Interleaver,
        query: &Query,
    ) {
        self.untried_faults.append(&mut self.faults);
        self.max_faults = 0;
        self.interleavings = Some(interleaver.interleavings());
        self.notes.extend(interleaver.notes(experiment.document()));
        if query.promise.is_none() {
            self.promises = experiment.instance().promises().iter().map(|it| it.id.to_owned()).collect();
        }
    }

    pub(super) fn new(experiment: &Experiment, attacks: &[Attack], from: u64) -> Self {
        let scenario = experiment.document();
        let mut coverage = Self {
            nodes: experiment.timeline.servers.len() as u32,
            clients: if experiment.capabilities.has_own_traffic {
                clients(experiment).len() as u32
            } else if experiment.instance().has_clients() {
                scenario.workload.clients
            } else {
                0
            },
            duration: scenario.duration.0,
            from,
            max_faults: MAX_FAULTS,
            ..Self::default()
        };
        for kind in fault_kinds(scenario) {
            let is_tried = attacks.iter().any(|attack| {
                attack.twin_kinds.contains(&kind) || attack.kinds.iter().any(|tried| tried.id() == kind)
            });
            let list = if is_tried { &mut coverage.faults } else { &mut coverage.untried_faults };
            list.push(kind.to_owned());
        }
        for attack in attacks.iter().filter(|attack| !attack.id.is_empty()) {
            coverage.promises.push(attack.id.clone());
            coverage.notes.extend(obstacle(experiment, attack));
            for kind in &attack.outside_kinds {
                add_once(&mut coverage.outside_faults, (*kind).to_owned());
                if twins::is_excessive(scenario, kind) {
                    add_once(&mut coverage.outside_assumptions, assumption(scenario));
                }
                for condition in attack.conditions.iter().filter(|condition| breaks(kind, **condition)) {
                    add_once(&mut coverage.outside_assumptions, condition_name(*condition));
                }
            }
        }
        coverage
    }
}

fn add_once(list: &mut Vec<String>, item: String) {
    if !list.contains(&item) {
        list.push(item);
    }
}

/// A sentence that explains why the attack cannot succeed, if there is such a reason.
fn obstacle(experiment: &Experiment, attack: &Attack) -> Option<String> {
    if is_eventual(&attack.id) {
        return Some(translate("search-note-eventual", &[]));
    }
    let terms = Terms::of(experiment, &attack.id);
    // A fault excuses a liveness promise only for a while.
    if !terms.promised || terms.aspect == Some(Aspect::Liveness) || !attack.outside_kinds.is_empty() {
        return None;
    }
    // Only the faults that touch a part can excuse it, and a part learns of them only as it runs.
    let since = broken_since(experiment, &attack.conditions).filter(|_| !attack.id.contains('.'))?;
    let args = [("name", check_title(experiment, &attack.id)), ("time", format_time(since))];
    Some(translate("search-note-assumption", &args))
}
