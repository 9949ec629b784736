//! Warnings about a document that is valid but probably does not do what its author meant.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::twins::twin_name;
use netsplit_scenario::{Action, Duration, Fault, Operation, Scenario};
use netsplit_sim::fault::FaultType;

use crate::catalog::action_params::accepts_target;
use crate::catalog::declarations::{capabilities_of, runs_as_current_engine};
use crate::catalog::defaults::step_interval;
use crate::check::grader::grader;
use crate::check::{ignored, unsupported_operations};
use crate::i18n::text;
use crate::run::design::{algorithm_at, member_names};
use crate::run::experiment::Experiment;
use crate::run::setup::system_setup;
use crate::run::timeline::faults::names_mut;
use crate::run::twins::has_twins;
use crate::run::{kubernetes, monitoring};

/// Warnings about an experiment's scenario. Returned by [`Experiment::diagnostics`].
#[derive(Clone, Copy)]
pub struct Diagnostics<'a> {
    pub(crate) experiment: &'a Experiment,
}

impl Diagnostics<'_> {
    /// The warnings that need no simulation: conflicting or ignored settings, entries scheduled after the end of the
    /// run, actions without effect, queries that cannot work, and faults on the leader of a system that has none.
    pub fn document_warnings(&self) -> Vec<String> {
        let mut warnings = self.setting_warnings();
        warnings.extend(semantics_warning(self.experiment));
        warnings.extend(late_entry_warnings(&self.experiment.scenario));
        warnings.extend(action_warnings(self.experiment));
        warnings.extend(self.ignored_input());
        if has_twins(self.experiment) {
            warnings.extend(on_demand!(part::TWINS, early_twin_fault_warnings(&self.experiment.scenario)));
        }
        if self.experiment.scenario.has_manifest() {
            warnings.extend(on_demand!(
                part::KUBERNETES,
                kubernetes::manifest_warnings(&self.experiment.scenario)
            ));
        }
        if self.experiment.scenario.has_monitoring() {
            warnings.extend(on_demand!(part::PROMETHEUS, monitoring::query_warnings(self.experiment)));
        }
        warnings
    }

    /// The warnings about fields, entries and settings that the run ignores.
    pub(crate) fn ignored_input(&self) -> Vec<String> {
        [self.ignored_entries(), self.ignored_settings()].concat()
    }

    /// The warnings about workload and network fields that the run does not use, and about faults that can have no target.
    pub fn ignored_entries(&self) -> Vec<String> {
        grader(self.experiment).ignored_entries(self.experiment)
    }

    /// The warnings that only the run so far can reveal, such as pods that use more CPU than their node has.
    pub fn run_warnings(&self) -> Vec<String> {
        [grader(self.experiment).run_warnings(self.experiment), ignored::refused_entries(self.experiment)]
            .concat()
    }

    /// One sentence for each combination of settings that the system warns about, and one for a run that is too short.
    pub fn setting_warnings(&self) -> Vec<String> {
        grader(self.experiment).setting_warnings(self.experiment)
    }

    /// One sentence for each setting, chaos entry, operation, or step or connected part of a design that does not take full effect.
    /// Unlike [`Self::setting_warnings`], these cannot explain a violation.
    pub fn ignored_settings(&self) -> Vec<String> {
        let mut warnings = grader(self.experiment).ignored_settings(self.experiment);
        warnings.extend(ignored::random_faults(&self.experiment.scenario));
        warnings.extend(ignored::missing_clients(self.experiment));
        warnings.extend(unsupported_operations::warnings(self.experiment));
        warnings.extend(ignored::replaced_value(&self.experiment.scenario));
        warnings
    }
}

/// The main instance's warnings about its settings, and one for a run that is too short.
pub(super) fn system_warnings(experiment: &Experiment) -> Vec<String> {
    let scenario = &experiment.scenario;
    let instance = experiment.instance();
    let mut setup = system_setup(scenario, instance.algorithm());
    setup.settings.set_attachment(instance.settings().attachment().to_vec());
    let short_run = (scenario.duration.0 < step_interval(scenario))
        .then(|| text::translate("warning-short-run", &[("end", scenario.duration.to_string())]));
    (instance.algorithm().warnings)(&setup)
        .iter()
        .map(|warning| text::render_text(warning, |node| experiment.node_name(node)))
        .chain(short_run)
        .collect()
}

/// Warns if the document was saved with another version of the models. A recording replays as it was made.
fn semantics_warning(experiment: &Experiment) -> Option<String> {
    if experiment.scenario.system.recording.is_some() {
        return None;
    }
    let saved = experiment.scenario.semantics?;
    let is_current = runs_as_current_engine(saved.engine, &experiment.scenario)
        && saved.algorithm == experiment.instance().algorithm().semantics;
    (!is_current).then(|| text::translate("warning-semantics", &[]))
}

/// The faults, actions and operations of the main timeline or of a branch.
pub(super) struct Timeline<'a> {
    /// The prefix of their paths in the document.
    pub prefix: String,
    faults: &'a [Fault],
    actions: &'a [Action],
    pub operations: &'a [Operation],
}

pub(super) fn timelines(scenario: &Scenario) -> impl Iterator<Item = Timeline<'_>> {
    let Scenario { faults, actions, operations, .. } = scenario;
    let branches = scenario.branches.iter().enumerate().map(|(index, branch)| Timeline {
        prefix: format!("branches[{index}]."),
        faults: &branch.faults,
        actions: &branch.actions,
        operations: &branch.operations,
    });
    std::iter::once(Timeline { prefix: String::new(), faults, actions, operations }).chain(branches)
}

/// Warns about each fault on the leader of a system that has none.
pub(super) fn leader_fault_warnings(experiment: &Experiment) -> Vec<String> {
    if experiment.instance().elects_leader() {
        return Vec::new();
    }
    let scenario = &experiment.scenario;
    let mut warnings = Vec::new();
    for timeline in timelines(scenario) {
        for (index, _) in timeline.faults.iter().enumerate().filter(|(_, fault)| fault.target.names_leader())
        {
            let path = format!("{}faults[{index}]", timeline.prefix);
            warnings.push(text::translate(
                "warning-no-leader",
                &[("path", path), ("system", scenario.system.algorithm.clone())],
            ));
        }
    }
    warnings
}

/// Warns about each fault on the main timeline that misses a twin, because the twin starts later.
fn early_twin_fault_warnings(scenario: &Scenario) -> Vec<String> {
    let mut warnings = Vec::new();
    for (start_index, start) in scenario.faults.iter().enumerate() {
        let Some(twin) = start.byzantine_server().map(twin_name) else { continue };
        for (index, fault) in scenario.faults.iter().enumerate() {
            // A crash needs a process to kill. Any other lasting fault takes effect once the twin starts.
            let acts_once = FaultType::from_id(&fault.kind)
                .is_some_and(|it| it == FaultType::Crash || !it.has_duration());
            let is_too_early = if acts_once {
                (fault.at, index) < (start.at, start_index)
            } else {
                fault.lasts.is_some_and(|lasts| fault.at.0.saturating_add(lasts.0) <= start.at.0)
            };
            if is_too_early && names_mut(&mut fault.target.clone()).iter().any(|name| **name == twin) {
                let args = [
                    ("path", format!("faults[{index}]")),
                    ("twin", twin.clone()),
                    ("start", format!("faults[{start_index}]")),
                    ("at", start.at.to_string()),
                ];
                warnings.push(text::translate("twins-warning-early", &args));
            }
        }
    }
    warnings
}

/// Warns about each action on the main timeline that cannot have an effect.
fn action_warnings(experiment: &Experiment) -> Vec<String> {
    let actions = &experiment.scenario.actions;
    let one_time = capabilities_of(&experiment.scenario).one_time_action;
    let warning = |(index, action): (usize, &Action)| {
        let node = action.node.clone().unwrap_or_default();
        let id = if has_wrong_target(experiment, action) {
            "warning-action-node"
        } else {
            let one_time = one_time.filter(|one_time| one_time.id == action.kind)?;
            let first =
                actions.iter().filter(|other| other.kind == action.kind).min_by_key(|other| other.at)?;
            let is_repeat =
                !std::ptr::eq(first, action) || (one_time.occurs_at_start)(experiment.instance().settings());
            is_repeat.then_some(one_time.repeat_warning)?
        };
        let args = [("path", format!("actions[{index}]")), ("kind", action.kind.clone()), ("node", node)];
        Some(text::translate(id, &args))
    };
    actions.iter().enumerate().filter_map(warning).collect()
}

/// Returns whether an action names a node whose role cannot perform it. The name of a whole part is never wrong.
fn has_wrong_target(experiment: &Experiment, action: &Action) -> bool {
    let Some(node) = action.node.as_deref() else { return false };
    let algorithm = algorithm_at(experiment, node);
    let own_name = node.split_once('.').map_or(node, |(_, name)| name);
    algorithm.actions.iter().any(|declared| declared.id == action.kind && declared.on_node)
        && member_names(experiment).all(|part| part != node)
        && !accepts_target(algorithm, &action.kind, own_name)
}

fn late_entry_warnings(scenario: &Scenario) -> Vec<String> {
    let mut warnings = Vec::new();
    for timeline in timelines(scenario) {
        let mut warn_if_late = |list_name: &str, times: &mut dyn Iterator<Item = Duration>| {
            for (index, at) in times.enumerate().filter(|(_, at)| *at >= scenario.duration) {
                let path = format!("{}{list_name}[{index}]", timeline.prefix);
                let args = [("path", path), ("at", at.to_string()), ("end", scenario.duration.to_string())];
                warnings.push(text::translate("warning-late", &args));
            }
        };
        warn_if_late("faults", &mut timeline.faults.iter().map(|fault| fault.at));
        warn_if_late("actions", &mut timeline.actions.iter().map(|action| action.at));
        warn_if_late("operations", &mut timeline.operations.iter().map(|operation| operation.at));
    }
    warnings
}
