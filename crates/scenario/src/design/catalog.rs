//! The systems that can be parts of a design, and their settings.

use super::{Category, Part};
use crate::catalogue::{Catalogue, NodeCount, ParamDecl, PatternDecl, PresetDecl, remove_defaults};
use crate::document::{Params, System};
use crate::validate::find_preset;
use crate::{LazyAlgorithm, Scenario};

/// The parameter that an endpoint inherits from its service.
const WORK: &str = "work";

/// The declaration of a system that can be a part.
#[derive(Debug)]
pub struct PartDecl {
    /// The system's main function.
    pub category: Category,
    /// Another function that it can have, as Redis Cluster is a store that can also be a cache.
    pub second_category: Option<Category>,
    /// The pattern of a system that can also run alone. `None` for the kinds that exist only in designs.
    pub pattern: Option<String>,
    /// The system's parameters, presets and actions. Its roles are those whose nodes belong to the part.
    pub algorithm: LazyAlgorithm,
    /// The ids of parameters that follow from the rest of the design, and so cannot be set.
    pub controlled: Vec<String>,
    /// See [`Self::is_topic`].
    pub has_connectors: bool,
    /// Whether several parts can consume from the system, each of which receives every message.
    pub has_consumer_groups: bool,
}

impl PartDecl {
    /// Declares a part that exists only in designs, and all of whose parameters can be set.
    pub fn new(category: Category, algorithm: LazyAlgorithm) -> Self {
        Self {
            category,
            second_category: None,
            pattern: None,
            algorithm,
            controlled: Vec::new(),
            has_connectors: false,
            has_consumer_groups: false,
        }
    }

    /// Returns whether the system can have the function of any of these categories.
    pub fn is_any(&self, categories: &[Category]) -> bool {
        categories.iter().any(|other| *other == self.category || Some(*other) == self.second_category)
    }

    /// Returns whether a stream processor can read from the system and write to it.
    pub(crate) fn is_topic(&self) -> bool {
        self.has_connectors
    }

    /// Returns the range of [`Part::nodes`], or `None` for a load balancer, whose backends are the instances
    /// of the service that it calls.
    pub fn node_count(&self) -> Option<NodeCount> {
        (self.category != Category::Balancer).then(|| self.algorithm.nodes)
    }

    /// Returns the names that [`Part::system`] accepts for this system: its id, then its products.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let products = self.algorithm.names().products.iter().map(|product| product.name.as_str());
        [self.algorithm.id.as_str()].into_iter().chain(products)
    }

    fn preset(&self, part: &Part) -> Option<&PresetDecl> {
        let product = (part.system != self.algorithm.id).then_some(&part.system);
        find_preset(&self.algorithm, part.preset.as_ref().or(product)?)
    }

    /// Returns the part's parameters on top of its preset's.
    pub(crate) fn effective_params(&self, part: &Part) -> Params {
        let mut params = part.params.clone();
        for entry in self.preset(part).into_iter().flat_map(|preset| &preset.values) {
            if !params.contains_key(&entry.param) && !self.controlled.contains(&entry.param) {
                params.insert(entry.param.clone(), entry.value.clone());
            }
        }
        params
    }
}

/// The declarations that designs are validated against. [`Catalogue::load_designs`] adds them to a catalog.
#[derive(Debug)]
pub struct DesignCatalog {
    pub(crate) pattern: PatternDecl,
    parts: Vec<PartDecl>,
    step_params: Vec<ParamDecl>,
    pub(crate) endpoint_params: Vec<ParamDecl>,
    pub(super) nodes_label: String,
}

impl DesignCatalog {
    /// Creates the catalog. `pattern` holds the algorithm that runs designs, and `nodes_label` is the display
    /// name of [`Part::nodes`].
    pub fn new(
        pattern: PatternDecl,
        parts: Vec<PartDecl>,
        step_params: Vec<ParamDecl>,
        nodes_label: String,
    ) -> Self {
        Self { pattern, parts, step_params, endpoint_params: Vec::new(), nodes_label }
    }

    /// Declares the parameters of an endpoint.
    #[must_use]
    pub fn with_endpoint_params(self, endpoint_params: Vec<ParamDecl>) -> Self {
        Self { endpoint_params, ..self }
    }

    /// Returns the parameters of a service's endpoints. The default of their `work` is the service's.
    pub fn endpoint_params(&self, service: &Part) -> Vec<ParamDecl> {
        let mut params = self.endpoint_params.clone();
        for param in params.iter_mut().filter(|param| param.id == WORK) {
            param.default = service.params.get(WORK).unwrap_or(&param.default).clone();
        }
        params
    }

    /// Returns every system that can be a part.
    pub fn parts(&self) -> &[PartDecl] {
        &self.parts
    }

    /// Returns the parameters of steps. Each kind of step [has](super::StepKind::has_param) only some of them.
    pub fn step_params(&self) -> &[ParamDecl] {
        &self.step_params
    }

    /// Looks up the value of a part's `system` field.
    pub fn find(&self, system: &str) -> Option<&PartDecl> {
        self.parts.iter().find(|decl| decl.names().any(|name| name == system))
    }

    /// Returns a part's category, or `None` if its system is unknown.
    pub fn category(&self, part: &Part) -> Option<Category> {
        self.find(&part.system).map(|decl| decl.category)
    }

    /// Returns the parameters that a part can set. Their defaults are those of the part's preset.
    pub fn params(&self, part: &Part) -> Vec<ParamDecl> {
        let Some(decl) = self.find(&part.system) else { return Vec::new() };
        let mut params = decl.algorithm.params.clone();
        params.retain(|param| !decl.controlled.contains(&param.id));
        for entry in decl.preset(part).into_iter().flat_map(|preset| &preset.values) {
            if let Some(param) = params.iter_mut().find(|param| param.id == entry.param) {
                param.default = entry.value.clone();
            }
        }
        params
    }

    /// Returns the stand-alone system that a part stands for, with its preset applied. Returns `None` for
    /// the kinds that exist only in designs.
    pub fn system(&self, part: &Part) -> Option<System> {
        let decl = self.find(&part.system)?;
        Some(System {
            nodes: part.nodes,
            params: decl.effective_params(part),
            restart_time: part.restart_time,
            ..Scenario::new(decl.pattern.clone()?, &decl.algorithm.id).system
        })
    }
}

/// Removes every setting of a design that equals its default.
pub(crate) fn leave_out_defaults(catalogue: &Catalogue, scenario: &mut Scenario) {
    let (Some(mut design), Some(catalog)) = (scenario.design(), catalogue.designs()) else { return };
    for part in &mut design.parts {
        let declared = catalog.params(part);
        remove_defaults(&mut part.params, &declared);
        let default_nodes = catalog.find(&part.system).map(|decl| decl.algorithm.nodes.default);
        part.nodes = part.nodes.filter(|nodes| Some(*nodes) != default_nodes);
        part.edit_step_lists(&mut |steps| {
            steps.iter_mut().for_each(|step| remove_defaults(&mut step.params, &catalog.step_params));
        });
    }
    scenario.set_design(&design);
}

impl Catalogue {
    /// Returns the declarations for designs, or `None` if the catalog does not accept designs.
    pub fn designs(&self) -> Option<&'static DesignCatalog> {
        self.load_designs.map(|load| load())
    }
}
