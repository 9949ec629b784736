//! Designs: scenarios in which several systems run together and call each other.
//!
//! A [`Design`] is a list of [`Part`]s. In JSON it is the top-level field `systems`, which takes the place of
//! `system`. In a [`Scenario`] it is stored in `system.params["systems"]`, under the pattern [`PATTERN`] and the
//! algorithm [`ALGORITHM`]. All other keys of `system.params` are [overrides](Design::set), so
//! `--set`, a comparison and a lesson change a design in the same way as any other system.
//!
//! ```
//! use netsplit_scenario::Scenario;
//! use netsplit_scenario::design::{Design, Part, Step, StepKind};
//!
//! let mut shop = Part::new("shop", "service");
//! shop.steps.push(Step::new(StepKind::Read, "db"));
//! let mut scenario = Scenario::default();
//! scenario.set_design(&Design::new(vec![shop, Part::new("db", "postgresql")]));
//!
//! scenario.system.params.insert("shop.1.retries".to_owned(), 2.into());
//! assert_eq!(scenario.design().unwrap().parts[0].steps[0].params["retries"], 2);
//! assert!(scenario.to_json().contains(r#""steps":[{"do":"read","to":"db","retries":2}]"#));
//! ```

mod catalog;
mod cycles;
mod endpoints;
mod nodes;
pub(crate) mod objectives;
pub(crate) mod overrides;
mod part;
pub(crate) mod provenance;
mod step_options;
mod steps;
pub(crate) mod wiring;

pub(crate) use catalog::leave_out_defaults;
pub use catalog::{DesignCatalog, PartDecl};
pub use netsplit_wiring::{Category, StepKind, is_write_endpoint, ranges};
pub use nodes::DesignNodes;
pub use objectives::{Metric, Objective};
pub use part::Part;
pub use provenance::{Mark, Marks, Origin};
pub use steps::{Endpoint, Step, StepPath};

use crate::document::{Params, Scenario, System};
use crate::record::{Field, FieldVisitor, from_value, to_value};
use netsplit_on_demand::on_demand;
use serde_json::{Map, Value, json};

/// The pattern id of every design.
pub const PATTERN: &str = "architecture";
/// The algorithm id of every design.
pub const ALGORITHM: &str = "design";
/// The name of the list of parts, both in a document and in `system.params`.
pub const SYSTEMS: &str = "systems";

/// Several systems, and the connections between them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Design {
    /// The parts, in the order of the document.
    pub parts: Vec<Part>,
}

impl Design {
    pub fn new(parts: Vec<Part>) -> Self {
        Self { parts }
    }

    pub fn part(&self, name: &str) -> Option<&Part> {
        self.parts.iter().find(|part| part.name == name)
    }

    /// Looks up a part by name, for editing.
    pub fn part_mut(&mut self, name: &str) -> Option<&mut Part> {
        self.parts.iter_mut().find(|part| part.name == name)
    }
}

impl Scenario {
    pub fn is_design(&self) -> bool {
        is_design(&self.system)
    }

    /// Returns the design with its overrides applied, or `None` if the scenario has a single system. A
    /// malformed design, which a validated scenario never has, also yields `None`.
    #[inline(never)]
    pub fn design(&self) -> Option<Design> {
        if !self.is_design() {
            return None;
        }
        from_value(&parts_with_overrides(&self.system.params)?).ok().map(Design::new)
    }

    /// Replaces the scenario's system, including any overrides, with `design`. Monitoring, objectives and
    /// the origin stay, and readable names are turned off.
    #[inline(never)]
    pub fn set_design(&mut self, design: &Design) {
        self.system = design_system(to_value(&design.parts));
        self.view.readable_names = false;
    }
}

fn is_design(system: &System) -> bool {
    system.pattern == PATTERN && system.algorithm == ALGORITHM
}

fn design_system(parts: Value) -> System {
    let mut system = Scenario::new(PATTERN, ALGORITHM).system;
    system.params.insert(SYSTEMS.to_owned(), parts);
    system
}

/// Returns the list of parts in `params` with the overrides applied, or `None` if one of them does not apply.
#[inline(never)]
fn parts_with_overrides(params: &Params) -> Option<Value> {
    let mut parts = params.get(SYSTEMS).cloned().unwrap_or_else(|| json!([]));
    let targets = overrides::apply_all(&mut parts, &mut params.iter());
    targets.iter().all(|target| target.path.is_some()).then_some(parts)
}

/// Visits a document's `system`, or its `systems` if it is a design.
pub(crate) fn visit_system(system: &mut System, visitor: &mut FieldVisitor<'_>) {
    if let Some(parts) = visitor.input(SYSTEMS) {
        *system = design_system(parts.clone());
        return;
    }
    // A design that `systems` cannot express is written as a `system`, so that validation sees its mistakes.
    let parts = if visitor.is_writing() && is_design(system) && has_only_params(system) {
        on_demand!(netsplit_on_demand::part::DESIGN, parts_with_overrides(&system.params))
    } else {
        None
    };
    match parts {
        Some(mut parts) => visitor.write(SYSTEMS, &mut parts),
        None => visitor.required("system", system),
    }
}

fn has_only_params(system: &System) -> bool {
    let System { nodes: None, code: None, recording: None, manifest: None, service: None, .. } = system
    else {
        return false;
    };
    system.overrides.is_empty() && system.restart_time.nanos() == 0
}

/// Replaces a document's `systems` with the equivalent `system`. Does nothing if there is no `systems`.
pub(crate) fn nest_parts(document: &mut Map<String, Value>) {
    if let Some(parts) = document.shift_remove(SYSTEMS) {
        document.insert("system".to_owned(), design_system(parts).write());
    }
}
