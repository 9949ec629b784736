//! Warnings about scripted operations that documents may name, but that the system does not have.

use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::Operation;
use netsplit_sim::history::Function;
use netsplit_sim::small::Set;

use crate::check::warnings::timelines;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::timeline::functions::{Support, offers, support};

/// Returns whether the clients refuse to send an operation, which [`warnings`] has then reported.
pub(super) fn is_refused(experiment: &Experiment, operation: &Operation) -> bool {
    support(experiment.instance().algorithm(), &operation.f) == Support::Refused
}

/// Warns once about each function that the system refuses, or runs without its data.
pub(super) fn warnings(experiment: &Experiment) -> Vec<String> {
    let algorithm = experiment.instance().algorithm();
    let mut warnings = Vec::new();
    let mut reported: Set<&str> = Set::new();
    for timeline in timelines(&experiment.scenario) {
        for (index, operation) in timeline.operations.iter().enumerate() {
            let id = match support(algorithm, &operation.f) {
                Support::Full => continue,
                Support::WithoutData => "warning-operation-without-data",
                Support::Refused => "warning-operation-unsupported",
            };
            if reported.add(&operation.f) {
                let args = [
                    ("path", format!("{}operations[{index}]", timeline.prefix)),
                    ("name", operation.f.clone()),
                    ("system", experiment.scenario.system.algorithm.clone()),
                    ("known", offered_names(algorithm)),
                ];
                warnings.push(translate(id, &args));
            }
        }
    }
    warnings
}

fn offered_names(algorithm: &Algorithm) -> String {
    let offered = Function::ALL.into_iter().filter(|function| offers(algorithm, *function));
    Vec::from_iter(offered.map(Function::id)).join(", ")
}
