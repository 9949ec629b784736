//! Describes the `byzantine` fault, and how many Byzantine servers a system tolerates.

use netsplit_protocols::registry::{self, Algorithm, ServerCount};
use netsplit_scenario::Scenario;
use netsplit_scenario::catalogue::{FaultDecl, TargetKind};
use netsplit_scenario::twins::BYZANTINE;
use netsplit_sim::declare::Settings;

use crate::catalog::declarations::capabilities_of;
use crate::catalog::params::resolve_settings;
use crate::i18n::text::translate;

/// Declares the fault for a frontend's menus. Returns `None` if the scenario's system does not allow it.
pub fn byzantine_fault(scenario: &Scenario) -> Option<FaultDecl> {
    capabilities_of(scenario).allows_twins.then(|| FaultDecl {
        kind: BYZANTINE.to_owned(),
        label: translate("twins-make", &[]),
        help: translate("twins-make.help", &[]),
        target: TargetKind::Node,
        has_duration: false,
        params: Vec::new(),
    })
}

/// The number of Byzantine servers that the scenario's system tolerates.
pub(crate) fn tolerated(scenario: &Scenario) -> usize {
    let system = &scenario.system;
    let Some(algorithm) = registry::find(&system.pattern, &system.algorithm) else { return 0 };
    let settings = resolve_settings(algorithm.params, &[&system.params]);
    let ServerCount { default: default_nodes, .. } = algorithm.nodes;
    let nodes = system.nodes.unwrap_or(default_nodes);
    (registry::fault_model(algorithm).tolerated_byzantine)(&settings, nodes) as usize
}

/// The assumption that all of the scenario's guarantees make, such as "at most one server is Byzantine".
pub(crate) fn assumption(scenario: &Scenario) -> String {
    translate("twins-assumption", &[("count", tolerated(scenario).to_string())])
}

/// Like [`assumption`], for a cluster of any size. Returns `None` if the system allows no twins.
pub(super) fn general_assumption(algorithm: &Algorithm) -> Option<String> {
    let (settings, ServerCount { min, max, .. }) = (Settings::defaults(algorithm.params), algorithm.nodes);
    let tolerated = |nodes: u32| (registry::fault_model(algorithm).tolerated_byzantine)(&settings, nodes);
    let smallest_cluster =
        |count: u32| Some((min..=max).find(|nodes| tolerated(*nodes) >= count)?.to_string());
    registry::capabilities(algorithm.pattern.id, algorithm.id).allows_twins.then(|| {
        match smallest_cluster(1).zip(smallest_cluster(2)) {
            Some((one, two)) => translate("twins-assumption-by-size", &[("one", one), ("two", two)]),
            None => translate("twins-assumption", &[("count", tolerated(max).to_string())]),
        }
    })
}
