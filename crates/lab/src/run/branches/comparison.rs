//! Builds the second run of a comparison, from another branch, algorithm, cluster size or settings.

use netsplit_protocols::parts::record::ServerCount;
use netsplit_protocols::registry;
use netsplit_scenario::{Compare, Problem, Problems, Scenario};

use super::{Branches, branch_scenario, diff};
use crate::run::experiment::Experiment;
use crate::run::roles::{carry_faults, with_algorithm};

impl Branches {
    /// Opens the run that the current branch is compared with.
    ///
    /// Pass the previous result as `previous` to save work: if only the timeline differs, their common past
    /// is reused.
    ///
    /// # Errors
    /// Fails if no comparison is set, or if the resulting scenario is invalid.
    pub fn compared_experiment(&self, previous: Option<&Experiment>) -> Result<Experiment, Problems> {
        let mut compare = self.compare.clone();
        let mut base_index = self.current;
        // A branch in memory already has its full scenario, so resolve the name here.
        if let Some(compare) = &mut compare
            && let Some(index) = compare.branch.as_ref().and_then(|name| self.index_by_name(name))
        {
            compare.branch = None;
            base_index = index;
        }
        let base = self.branches[base_index].document();
        let base = Scenario { compare, view: base.view.cleared(), ..base.clone() };
        let mut scenario = compared_scenario(&base)?;
        scenario.semantics = None;
        match previous.filter(|previous| diff::same_setup(previous.document(), &scenario)) {
            Some(previous) => {
                let from = diff::first_difference(previous.document(), &scenario).unwrap_or(u64::MAX);
                previous.fork_with_scenario(&scenario, from)
            }
            None => Experiment::open(&scenario),
        }
    }

    /// The comparison for the current branch, if one is set.
    pub fn compare(&self) -> Option<&Compare> {
        self.compare.as_ref()
    }

    /// Sets or clears the comparison.
    pub fn set_compare(&mut self, compare: Option<Compare>) {
        self.compare = compare;
    }
}

/// The scenario of the second run in a document's comparison.
///
/// # Errors
/// Fails if the document has no `compare` field, or if that names an unknown branch.
pub fn compared_scenario(scenario: &Scenario) -> Result<Scenario, Problems> {
    let problem = |path: &str, message: &'static str, accepted: &str| {
        Problems::one(Problem::new("missing", path, message, accepted))
    };
    let Some(compare) = &scenario.compare else {
        return Err(problem("compare", "problem-no-compare", "an object describing the second run"));
    };
    let mut compared = match &compare.branch {
        Some(name) => branch_scenario(scenario, name)
            .ok_or_else(|| problem("compare.branch", "problem-no-branch", "the name of a branch"))?,
        None => scenario.clone(),
    };
    compared.branches.clear();
    compared.compare = None;
    let first = compared.clone();
    if let Some(algorithm) = compare.algorithm.as_ref().filter(|id| **id != first.system.algorithm) {
        compared = with_algorithm(&first, algorithm);
    }
    let system = &mut compared.system;
    let is_resizable = registry::find(&system.pattern, &system.algorithm)
        .is_some_and(|algorithm| matches!(algorithm.nodes, ServerCount { min, max, .. } if min < max));
    if is_resizable && compare.nodes.is_some() {
        system.nodes = compare.nodes;
    }
    system.params.extend(compare.params.clone());
    Ok(if compared.system == first.system { compared } else { carry_faults(&first, compared) })
}
