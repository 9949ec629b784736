//! Chooses the configurations to compare a run with: ideally one that promises more and one that promises
//! less.
//!
//! Candidates that are closer to the original take priority. The order is: the scenario's own `compare`, the
//! same system with one parameter changed, another system of the same pattern, and a system of another
//! pattern.
//!
//! A *pattern* is a family of systems that solve the same problem, such as leader election.

use netsplit_protocols::registry::{self, Algorithm, PATTERNS, Pattern, ServerCount};
use netsplit_scenario::{Params, Scenario};
use netsplit_sim::declare::{Aspect, Kind, Promise};

use crate::catalog::declarations::capabilities_of;
use crate::catalog::params::resolve_settings;
use crate::check::consistency::LINEARIZABLE;
use crate::check::liveness::AVAILABLE;
use crate::i18n::labels;
use crate::run::branches::compared_scenario;
use crate::run::experiment::Experiment;
use crate::run::timeline::expanded_scenario;
use crate::run::validation::validate;

/// The number of columns that fit in the table, including the original run.
const MAX_RUNS: usize = 3;

/// Consistency models, weakest first.
const RANKED_MODELS: [&str; 4] = ["monotonic_reads", "causal", "sequential", LINEARIZABLE];

/// A scenario to measure, and the title of its column.
pub(super) struct Candidate {
    pub title: String,
    pub scenario: Scenario,
}

/// The strength of a configuration's safety promises. The derived order compares consistency first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Strength {
    /// The position of the strongest promised model in [`RANKED_MODELS`], or `None` if none of them is
    /// promised.
    consistency: Option<usize>,
    durable: bool,
}

/// The promises of a configuration that matter for the comparison.
struct Guarantees {
    strength: Strength,
    /// Whether every live node promises to answer.
    available: bool,
}

impl Guarantees {
    /// Returns `None` if the system does not say whether it is linearizable, which means that CAP does not
    /// apply.
    fn new(algorithm: &Algorithm, params: &Params) -> Option<Self> {
        let promises = (algorithm.promises)(&resolve_settings(algorithm.params, &[params]));
        if !promises.iter().any(|promise| promise.id == LINEARIZABLE) {
            return None;
        }
        let promised = |aspect: Aspect| {
            promises.iter().filter(move |promise| promise.promised && promise.aspect == aspect)
        };
        let rank = |promise: &Promise| RANKED_MODELS.iter().position(|model| *model == promise.id);
        Some(Self {
            strength: Strength {
                consistency: promised(Aspect::Consistency).filter_map(rank).max(),
                durable: promised(Aspect::Durability).next().is_some(),
            },
            available: promised(Aspect::Liveness).any(|promise| promise.id == AVAILABLE),
        })
    }
}

/// The experiment's own scenario, followed by the alternatives. Returns `None` if CAP does not apply to its
/// system.
pub(super) fn scenarios_to_compare(experiment: &Experiment) -> Option<Vec<Candidate>> {
    // Availability is probed with scripted operations, so the system has to accept those.
    if !capabilities_of(&experiment.scenario).accepts_operations {
        return None;
    }
    let algorithm = experiment.instance().algorithm();
    let mut base = expanded_scenario(experiment);
    base.view.clear_cursor();
    // The recorded semantics numbers belong to the original system, not to its alternatives.
    base.semantics = None;
    let baseline = Guarantees::new(algorithm, &base.system.params)?;

    let mut candidates = Vec::from_iter(explicit_candidate(&base));
    candidates.extend(parameter_variants(algorithm, &base));
    candidates.extend(other_systems(algorithm, &base));

    // Each slot takes the first valid candidate of its kind. At most two of the four become columns, in this
    // order: `stronger` (or else `more_durable`), `more_available`, `weaker`.
    let [mut stronger, mut more_durable, mut more_available, mut weaker] = [None, None, None, None];
    for (index, candidate) in candidates.into_iter().enumerate() {
        let system = &candidate.scenario.system;
        let Some(algorithm) = registry::find(&system.pattern, &system.algorithm) else { continue };
        let Some(Guarantees { strength, available }) = Guarantees::new(algorithm, &system.params) else {
            continue;
        };
        let is_explicit = index == 0 && base.compare.is_some();
        let is_more_consistent = strength.consistency > baseline.strength.consistency;
        // The scenario's own `compare` counts as stronger even if it only adds durability.
        let slot = if is_more_consistent || (is_explicit && strength > baseline.strength) {
            &mut stronger
        } else if strength > baseline.strength {
            &mut more_durable
        } else if available && !baseline.available {
            &mut more_available
        } else if strength < baseline.strength {
            &mut weaker
        } else {
            continue;
        };
        if slot.is_none() && validate(&candidate.scenario).is_ok() {
            *slot = Some(candidate);
        }
    }

    let mut runs = vec![Candidate { title: labels::system_name(algorithm), scenario: base }];
    runs.extend(stronger.or(more_durable));
    // An always-available system teaches more about partitions than one that is merely weaker.
    runs.extend(more_available);
    runs.extend(weaker);
    runs.truncate(MAX_RUNS);
    Some(runs)
}

/// The configuration in the scenario's `compare`, unless that names a branch, which would change the faults.
fn explicit_candidate(base: &Scenario) -> Option<Candidate> {
    let compare = base.compare.as_ref().filter(|compare| compare.branch.is_none())?;
    Some(Candidate { title: compare.title.clone(), scenario: compared_scenario(base).ok()? })
}

/// One candidate for each value of each choice or Boolean parameter.
fn parameter_variants(algorithm: &'static Algorithm, base: &Scenario) -> Vec<Candidate> {
    let mut variants = Vec::new();
    for param in algorithm.params {
        let mut add_variant = |label: &str, value: serde_json::Value| {
            let mut scenario = base.clone();
            scenario.system.params.insert(param.id.to_owned(), value);
            variants
                .push(Candidate { title: format!("{}: {label}", labels::param(algorithm, param)), scenario });
        };
        match param.kind {
            Kind::Choice(options) => {
                for option in options {
                    add_variant(&labels::param_option(algorithm, param, option), (*option).into());
                }
            }
            Kind::Bool(_) => {
                add_variant("on", true.into());
                add_variant("off", false.into());
            }
            _ => {}
        }
    }
    variants
}

/// One candidate for each other system that can run the scenario, starting with those of the same pattern.
fn other_systems(base_algorithm: &Algorithm, base: &Scenario) -> Vec<Candidate> {
    let is_base_pattern = |pattern: &&Pattern| pattern.id == base.system.pattern;
    // Sharding is about distributing many keys, not about the guarantees for one key.
    let other_patterns =
        PATTERNS.iter().filter(|pattern| !is_base_pattern(pattern) && pattern.id != "sharding");
    let ServerCount { default: default_node_count, .. } = base_algorithm.nodes;
    let mut candidates = Vec::new();
    for pattern in PATTERNS.iter().filter(is_base_pattern).chain(other_patterns) {
        for algorithm in registry::algorithms_of(pattern) {
            let is_superseded = algorithm.superseded_by.is_some();
            if algorithm.id == base.system.algorithm
                || is_superseded
                || !is_compatible(algorithm, base_algorithm)
            {
                continue;
            }
            let mut scenario = base.clone();
            scenario.replace_system(Scenario::new(pattern.id, algorithm.id).system);
            scenario.system.restart_time = base.system.restart_time;
            scenario.system.nodes = Some(base.system.nodes.unwrap_or(default_node_count));
            scenario.actions.clear();
            scenario.expect.clear();
            scenario.compare = None;
            candidates.push(Candidate { title: labels::system_name(algorithm), scenario });
        }
    }
    candidates
}

/// Whether two systems can share faults and a workload: their nodes have the same names, and their clients
/// use the same kinds of object.
fn is_compatible(a: &Algorithm, b: &Algorithm) -> bool {
    let prefixes = |algorithm: &Algorithm| algorithm.roles.iter().map(|role| role.prefix).collect::<Vec<_>>();
    let models = |algorithm: &Algorithm| {
        // A background object is used by the system's own nodes, not by the clients.
        let workload_objects = algorithm.operations.iter().filter(|object| !object.is_background);
        workload_objects.map(|object| object.model).collect::<Vec<_>>()
    };
    prefixes(a) == prefixes(b) && models(a) == models(b)
}
