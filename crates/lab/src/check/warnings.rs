//! Warnings about a document that is valid but probably does not do what its author meant.

use netsplit_protocols::registry::Leader;
use netsplit_scenario::{Action, Duration, Fault, Operation, Scenario};

use crate::i18n::text;
use crate::run::experiment::Experiment;
use crate::run::setup::system_setup;

/// Warnings about an experiment's scenario. Returned by [`Experiment::diagnostics`].
#[derive(Clone, Copy)]
pub struct Diagnostics<'a> {
    pub(crate) experiment: &'a Experiment,
}

impl Experiment {
    /// Warnings about likely mistakes in the scenario.
    #[must_use]
    pub fn diagnostics(&self) -> Diagnostics<'_> {
        Diagnostics { experiment: self }
    }
}

impl Diagnostics<'_> {
    /// The warnings that need no simulation: conflicting settings, entries scheduled after the end of the run, and faults on
    /// the leader of a system that has none.
    #[must_use]
    pub fn document_warnings(&self) -> Vec<String> {
        let mut warnings = self.setting_warnings();
        warnings.extend(late_entries(&self.experiment.scenario));
        if self.experiment.instance().algorithm().leader == Leader::None {
            warnings.extend(leader_faults(&self.experiment.scenario));
        }
        warnings
    }
}

/// The faults, actions and operations of the main timeline or of a branch.
struct Timeline<'a> {
    /// The prefix of their paths in the document.
    prefix: String,
    faults: &'a [Fault],
    actions: &'a [Action],
    operations: &'a [Operation],
}

fn timelines(scenario: &Scenario) -> impl Iterator<Item = Timeline<'_>> {
    let Scenario { faults, actions, operations, .. } = scenario;
    let branches = scenario.branches.iter().enumerate().map(|(index, branch)| Timeline {
        prefix: format!("branches[{index}]."),
        faults: &branch.faults,
        actions: &branch.actions,
        operations: &branch.operations,
    });
    std::iter::once(Timeline { prefix: String::new(), faults, actions, operations }).chain(branches)
}

fn leader_faults(scenario: &Scenario) -> Vec<String> {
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

fn late_entries(scenario: &Scenario) -> Vec<String> {
    let mut warnings = Vec::new();
    for timeline in timelines(scenario) {
        let mut check = |list: &str, times: &mut dyn Iterator<Item = Duration>| {
            for (index, at) in times.enumerate().filter(|(_, at)| *at >= scenario.duration) {
                let path = format!("{}{list}[{index}]", timeline.prefix);
                let args = [("path", path), ("at", at.to_string()), ("end", scenario.duration.to_string())];
                warnings.push(text::translate("warning-late", &args));
            }
        };
        check("faults", &mut timeline.faults.iter().map(|fault| fault.at));
        check("actions", &mut timeline.actions.iter().map(|action| action.at));
        check("operations", &mut timeline.operations.iter().map(|operation| operation.at));
    }
    warnings
}

impl Diagnostics<'_> {
    /// One sentence for each combination of settings that makes no sense in this system.
    #[must_use]
    pub fn setting_warnings(&self) -> Vec<String> {
        let warnings = (self.experiment.instance().algorithm().warnings)(&system_setup(
            &self.experiment.scenario,
            self.experiment.instance().algorithm(),
        ));
        warnings
            .iter()
            .map(|warning| text::render_text(warning, |node| self.experiment.node_name(node)))
            .collect()
    }
}
