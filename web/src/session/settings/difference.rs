//! The one setting in which run B differs from run A, and how to build a comparison from it.

use netsplit_lab::capabilities::FirstDifference;
use netsplit_lab::capabilities_of;
use netsplit_lab::scenario::catalogue::{AlgorithmDecl, Catalogue, ParamDecl, ParamKind};
use netsplit_lab::scenario::{Compare, Scenario};
use serde_json::Value;

use super::key::key_settings;
use super::params::{self, Section};
use super::slider;

/// Up to this, a number is likely to count replicas, so that a much larger one would make no sense.
const MAX_SMALL_COUNT: i64 = 5;

/// The setting that differs between the two compared runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    /// Run B uses another algorithm of the same pattern (family of systems).
    Algorithm,
    /// Run B has a different number of nodes.
    Nodes,
    /// Run B has a different value for the parameter with this id.
    Param(String),
    /// Run B is the branch with this name.
    Branch(String),
}

impl Difference {
    /// Returns the value of this difference's `<option>` in the dropdown.
    pub fn id(&self) -> String {
        match self {
            Self::Algorithm => "algorithm".to_owned(),
            Self::Nodes => "nodes".to_owned(),
            Self::Param(id) => format!("param {id}"),
            Self::Branch(name) => format!("branch {name}"),
        }
    }

    /// Parses an id produced by [`Self::id`].
    pub fn from_id(id: &str) -> Option<Self> {
        let (kind, rest) = id.split_once(' ').unwrap_or((id, ""));
        Some(match kind {
            "algorithm" => Self::Algorithm,
            "nodes" => Self::Nodes,
            "param" => Self::Param(rest.to_owned()),
            "branch" => Self::Branch(rest.to_owned()),
            _ => return None,
        })
    }

    /// Works out which setting a scenario's `compare` section changes.
    ///
    /// The section is ambiguous if all of its parameters have the same values as in run A. In that case,
    /// `last_chosen`, the user's most recent choice in the dropdown, breaks the tie.
    pub fn infer(scenario: &Scenario, compare: &Compare, last_chosen: Option<&Self>) -> Self {
        if let Some(name) = &compare.branch {
            return Self::Branch(name.clone());
        }
        if compare.algorithm.is_some() {
            return Self::Algorithm;
        }
        let value_in_a = |id: &String| scenario.system.params.get(id);
        if let Some((id, _)) = compare.params.iter().find(|(id, value)| value_in_a(id) != Some(value)) {
            return Self::Param(id.clone());
        }
        // No parameter differs, so go by what the section mentions.
        if compare.nodes.is_some() {
            return Self::Nodes;
        }
        if let Some(Self::Param(id)) = last_chosen
            && compare.params.contains_key(id)
        {
            return Self::Param(id.clone());
        }
        match compare.params.iter().next() {
            Some((first_id, _)) => Self::Param(first_id.clone()),
            None => Self::Algorithm,
        }
    }
}

/// Returns the parameters that a comparison can vary: booleans, choices and numbers.
pub fn comparable_params(declared: &[ParamDecl]) -> impl Iterator<Item = &ParamDecl> {
    let is_comparable = |decl: &&ParamDecl| {
        matches!(decl.kind, ParamKind::Bool | ParamKind::Choice { .. })
            || params::to_number(decl, &decl.default).is_some()
    };
    declared.iter().filter(is_comparable)
}

/// Returns whether Compare may suggest this algorithm of the scenario's pattern. The user can choose any.
fn is_alternative(scenario: &Scenario, algorithm: &AlgorithmDecl) -> bool {
    algorithm.id == scenario.system.algorithm
        || params::is_comparable(scenario, &scenario.system.pattern, &algorithm.id)
}

/// Lists a comparison with each other algorithm of the pattern that can serve the same clients.
pub fn algorithm_comparisons(catalog: &Catalogue, scenario: &Scenario) -> Vec<Compare> {
    let Some(pattern) = catalog.pattern(&scenario.system.pattern) else { return Vec::new() };
    let current_id = pattern.offered_id(&scenario.system.algorithm);
    let others = pattern.offered().filter(|other| other.id != current_id && is_alternative(scenario, other));
    others.map(|other| Compare { algorithm: Some(other.id.clone()), ..Compare::default() }).collect()
}

/// Lists the comparisons that Compare tries, best first. The scenario's faults and operations can rule some out.
///
/// The system's own preference comes first, then its key settings with few values, and then the other key settings.
pub fn suggested_comparisons(catalog: &Catalogue, scenario: &Scenario) -> Vec<Compare> {
    let has_preference = capabilities_of(scenario).first_difference != FirstDifference::Algorithm(None);
    let kind_of = |setting: &Difference| match setting {
        Difference::Param(id) => params::system_param(catalog, scenario, id).map(|decl| decl.kind),
        _ => None,
    };
    let mut settings = key_settings(catalog, scenario);
    settings.retain(|it| !matches!(kind_of(it), Some(ParamKind::Distribution { .. })));
    let (choices, numbers): (Vec<_>, Vec<_>) = settings
        .into_iter()
        .partition(|it| matches!(kind_of(it), Some(ParamKind::Bool | ParamKind::Choice { .. })));
    let differences =
        has_preference.then_some(Difference::Algorithm).into_iter().chain(choices).chain(numbers);
    differences.filter_map(|difference| default_comparison(catalog, scenario, &difference)).collect()
}

/// Builds a comparison for `difference`, picking a value for run B that differs from run A's.
pub fn default_comparison(
    catalog: &Catalogue,
    scenario: &Scenario,
    difference: &Difference,
) -> Option<Compare> {
    let system = &scenario.system;
    let algorithm = params::algorithm_of(catalog, scenario)?;
    let first_difference = capabilities_of(scenario).first_difference;
    let has_fixed_size = algorithm.nodes.min == algorithm.nodes.max;
    match (difference, first_difference) {
        (Difference::Branch(name), _) => Some(Compare { branch: Some(name.clone()), ..Compare::default() }),
        (Difference::Algorithm | Difference::Nodes, FirstDifference::Param(id))
            if *difference == Difference::Algorithm || has_fixed_size =>
        {
            let declared = params::system_params(catalog, scenario);
            let preferred = declared.iter().find(|decl| decl.id.rsplit('.').next() == Some(id));
            let decl = preferred.or_else(|| comparable_params(&declared).next())?;
            default_comparison(catalog, scenario, &Difference::Param(decl.id.clone()))
        }
        (Difference::Algorithm, FirstDifference::Algorithm(preferred_id)) => {
            let pattern = catalog.pattern(&system.pattern)?;
            let offered: Vec<&AlgorithmDecl> =
                pattern.offered().filter(|other| is_alternative(scenario, other)).collect();
            let current_id = pattern.offered_id(&system.algorithm);
            let current_index = offered.iter().position(|candidate| candidate.id == current_id)?;
            let preferred = offered
                .iter()
                .find(|other| Some(other.id.as_str()) == preferred_id && other.id != system.algorithm);
            if offered.len() == 1 {
                // There is no other algorithm, so vary the cluster size instead.
                return default_comparison(catalog, scenario, &Difference::Nodes);
            }
            let other = preferred.copied().unwrap_or(offered[(current_index + 1) % offered.len()]);
            Some(with_value(scenario, difference, &Value::from(other.id.as_str())))
        }
        (Difference::Algorithm, _) => default_comparison(catalog, scenario, &Difference::Nodes),
        (Difference::Nodes, _) => {
            let current = algorithm.node_count(scenario);
            let other = if current + 2 <= algorithm.nodes.max { current + 2 } else { algorithm.nodes.min };
            Some(with_value(scenario, difference, &Value::from(other)))
        }
        (Difference::Param(id), _) => {
            let decl = &params::system_param(catalog, scenario, id)?;
            let current = params::get(scenario, Section::System, decl);
            Some(with_value(scenario, difference, &other_value(decl, &current)))
        }
    }
}

/// Picks a value that contrasts with `current`: the opposite boolean, the next option, the next small count, or
/// a number from the other half of the slider.
fn other_value(decl: &ParamDecl, current: &Value) -> Value {
    match &decl.kind {
        ParamKind::Bool => Value::from(!current.as_bool().unwrap_or_default()),
        ParamKind::Choice { options } => {
            let index = options.iter().position(|(id, _)| current.as_str() == Some(id)).unwrap_or(0);
            let (next_id, _label) = &options[(index + 1) % options.len()];
            Value::from(next_id.as_str())
        }
        ParamKind::Int { min, max, .. } if current.as_i64().is_some_and(|count| count <= MAX_SMALL_COUNT) => {
            let count = current.as_i64().unwrap_or_default();
            Value::from(if count < *max { count + 1 } else { (count - 1).max(*min) })
        }
        _ => {
            let number = params::to_number(decl, current).unwrap_or_default();
            let position = slider::position_in(slider::range(decl, number), number);
            let steps = slider::STEP_COUNT;
            slider::value_at(decl, number, if position < steps / 2.0 { steps * 0.8 } else { steps * 0.2 })
        }
    }
}

/// Builds a comparison in which run B uses `value` for the setting that differs.
pub fn with_value(scenario: &Scenario, difference: &Difference, value: &Value) -> Compare {
    let mut compare = Compare::default();
    match difference {
        Difference::Algorithm => compare.algorithm = value.as_str().map(str::to_owned),
        Difference::Nodes => compare.nodes = value.as_u64().and_then(|count| u32::try_from(count).ok()),
        Difference::Param(id) => {
            // The parameters of a design's comparison are overrides, and those of any other are complete.
            if !scenario.is_design() {
                compare.params.clone_from(&scenario.system.params);
            }
            compare.params.insert(id.clone(), value.clone());
        }
        Difference::Branch(name) => compare.branch = Some(name.clone()),
    }
    compare
}

/// Applies a change in run A's parameters to run B too, except for the parameter being compared.
pub fn carry_over_setup(before: &Scenario, after: &mut Scenario) {
    if after.is_design() {
        return;
    }
    let Some(compare) = after.compare.as_mut().filter(|compare| !compare.params.is_empty()) else { return };
    let mut params = after.system.params.clone();
    for (id, value) in &compare.params {
        // The compared parameter is the one that differed from run A's before the change.
        if before.system.params.get(id) != Some(value) {
            params.insert(id.clone(), value.clone());
        }
    }
    compare.params = params;
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;
    use netsplit_lab::default_scenario;

    use super::*;
    use crate::session::navigation::request::{OpenRequest, from_gallery};

    #[test]
    fn every_scenario_of_the_gallery_has_a_valid_comparison() {
        for entry in netsplit_lab::gallery() {
            let OpenRequest::Scenario(scenario) = from_gallery(entry.id) else { panic!("{}", entry.id) };
            let is_valid = |compare| {
                let both = Scenario { compare: Some(compare), ..(*scenario).clone() };
                let other =
                    netsplit_lab::run::branches::compared_scenario(&both).expect("it compares something");
                other.system != scenario.system
                    && netsplit_lab::Experiment::open_with(&other, netsplit_lab::Options::LIGHTWEIGHT).is_ok()
            };
            assert!(suggested_comparisons(catalog(), &scenario).into_iter().any(is_valid), "{}", entry.id);
        }
    }

    #[test]
    fn default_comparison_differs_in_the_chosen_setting() {
        let scenario = default_scenario("leader_election", "raft");
        let algorithm = params::algorithm_of(catalog(), &scenario).expect("Raft is in the catalog");
        let choices = comparable_params(&algorithm.params).map(|decl| Difference::Param(decl.id.clone()));
        for difference in choices.chain([Difference::Algorithm, Difference::Nodes]) {
            assert_eq!(Difference::from_id(&difference.id()), Some(difference.clone()));
            let compare = default_comparison(catalog(), &scenario, &difference).expect("possible");
            assert_eq!(Difference::infer(&scenario, &compare, None), difference);
            let with_comparison = Scenario { compare: Some(compare), ..scenario.clone() };
            let other = netsplit_lab::run::branches::compared_scenario(&with_comparison)
                .expect("it compares something");
            assert_ne!(other.system, scenario.system, "{difference:?}");
        }
    }

    #[test]
    fn pattern_with_one_algorithm_compares_a_setting() {
        for pattern in catalog().patterns.iter().filter(|pattern| pattern.algorithms.len() == 1) {
            let scenario = default_scenario(&pattern.id, &pattern.algorithms[0].id);
            let compare = default_comparison(catalog(), &scenario, &Difference::Algorithm).expect("possible");
            let difference = Difference::infer(&scenario, &compare, None);
            assert!(matches!(difference, Difference::Nodes | Difference::Param(_)), "{}", pattern.id);
            let with_comparison = Scenario { compare: Some(compare), ..scenario.clone() };
            let other = netsplit_lab::run::branches::compared_scenario(&with_comparison)
                .expect("it compares something");
            assert_ne!(other.system, scenario.system, "{}", pattern.id);
        }
    }

    #[test]
    fn system_without_clients_is_compared_only_with_itself() {
        for pattern in &catalog().patterns {
            for algorithm in pattern.offered() {
                let scenario = default_scenario(&pattern.id, &algorithm.id);
                let compare =
                    default_comparison(catalog(), &scenario, &Difference::Algorithm).expect("possible");
                let other = compare.algorithm.as_deref().unwrap_or(&algorithm.id);
                assert!(
                    other == algorithm.id || params::is_comparable(&scenario, &pattern.id, other),
                    "{}",
                    algorithm.id
                );
            }
        }
    }

    #[test]
    fn setup_changes_carry_over_to_run_b() {
        let mut before = default_scenario("leader_election", "raft");
        let difference = Difference::Param("heartbeat".to_owned());
        before.compare = default_comparison(catalog(), &before, &difference);
        let mut after = before.clone();
        after.system.params.insert("pre_vote".to_owned(), Value::from(true));
        carry_over_setup(&before, &mut after);
        let compare = after.compare.as_ref().expect("the comparison is kept");
        assert_eq!(compare.params.get("pre_vote"), Some(&Value::from(true)));
        assert_eq!(Difference::infer(&after, compare, None), difference);
    }

    #[test]
    fn infers_the_parameter_even_if_both_runs_have_the_same_value() {
        let mut scenario = default_scenario("leader_election", "raft");
        let algorithm = params::algorithm_of(catalog(), &scenario).expect("Raft is in the catalog");
        let id = "heartbeat".to_owned();
        let decl = algorithm.params.iter().find(|decl| decl.id == id).expect("declared");
        let difference = Difference::Param(id.clone());
        // Run B sets the default explicitly. Run A first leaves it unset, then sets it too.
        for value_in_a in [None, Some(decl.default.clone())] {
            if let Some(value) = value_in_a {
                scenario.system.params.insert(id.clone(), value);
            }
            let compare = with_value(&scenario, &difference, &decl.default);
            assert_eq!(Difference::infer(&scenario, &compare, None), difference);
        }
        // If several parameters are equal in both runs, the last choice wins over alphabetical order.
        for (other, value) in [("batch", "2ms"), ("election", "1s")] {
            scenario.system.params.insert(other.to_owned(), Value::from(value));
        }
        let compare = with_value(&scenario, &difference, &decl.default);
        assert_eq!(Difference::infer(&scenario, &compare, Some(&difference)), difference);
        assert!(matches!(Difference::infer(&scenario, &compare, None), Difference::Param(_)));
        // A parameter that really differs wins over the last choice.
        let chosen = Difference::Param("batch".to_owned());
        let compare = with_value(&scenario, &difference, &Value::from("70ms"));
        assert_eq!(Difference::infer(&scenario, &compare, Some(&chosen)), difference);
    }
}
