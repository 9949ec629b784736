//! The settings of a design, which are those of its parts and steps.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::catalogue::ParamDecl;
use netsplit_on_demand::{on_demand, part};

/// Declares the settings under their dotted names, such as `checkout.workers`, if the scenario is a design.
pub fn declared_params(scenario: &Scenario) -> Option<Vec<ParamDecl>> {
    let declare = || scenario.design().unwrap_or_default().params(designs());
    scenario.is_design().then(|| on_demand!(part::BUILD, declare()))
}
