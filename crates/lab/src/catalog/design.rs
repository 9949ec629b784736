//! Declares the parts that a design can have: the kinds that exist only in designs, and the existing systems.

use std::sync::OnceLock;

use netsplit_protocols::registry::{self, Algorithm, ServerCount};
use netsplit_protocols::systems::design::params::{EndpointConfig, PrimaryConfig, StepConfig, StoreConfig};
use netsplit_protocols::systems::design::{DESIGN, PART_KINDS, PURGE, PartKind};
use netsplit_scenario::LazyAlgorithm;
use netsplit_scenario::catalogue::{
    ActionDecl, AlgorithmDecl, NodeCount, NodeUse, ParamDecl, RoleCount, RoleDecl,
};
use netsplit_scenario::design::{Category, DesignCatalog, PATTERN, PartDecl};
use netsplit_sim::declare::Param;

use crate::catalog::declarations::{declare_algorithm, declare_pattern, declare_preset_value, product_names};
use crate::catalog::directives;
use crate::catalog::params::declare_param;
use crate::i18n::{labels, text};

/// The declarations for designs, which are built on first use.
pub fn designs() -> &'static DesignCatalog {
    static DESIGNS: OnceLock<DesignCatalog> = OnceLock::new();
    DESIGNS.get_or_init(|| {
        let pattern = declare_pattern(PATTERN);
        let kinds = PART_KINDS.iter().map(declare_kind);
        let parts = kinds.chain(registry::algorithms().filter_map(declare_member)).collect();
        let step_params = declare_params("step", StepConfig::TABLE);
        DesignCatalog::new(pattern, parts, step_params, text::translate("label-nodes", &[]))
            .with_endpoint_params(declare_params("endpoint", EndpointConfig::TABLE))
    })
}

fn declare_kind(kind: &PartKind) -> PartDecl {
    let (category, id) = (kind.category, kind.category.id());
    let label = text::translate(&format!("design-kind-{}", id.replace('_', "-")), &[]);
    let ServerCount { min, max, default } = kind.nodes;
    let mut decl = declare_algorithm(&DESIGN);
    let can_purge = matches!(category, Category::Cache | Category::Cdn);
    decl.actions.retain(|action| can_purge && action.kind == PURGE);
    let algorithm = AlgorithmDecl {
        id: id.to_owned(),
        summary: label.clone(),
        nodes: NodeCount { min, max, default },
        params: declare_params(id, kind.params),
        // An action applies to one node or to the whole part.
        actions: decl
            .actions
            .drain(..)
            .map(|action| ActionDecl { node: NodeUse::Optional, ..action })
            .collect(),
        promises: Vec::new(),
        roles: vec![RoleDecl {
            id: id.to_owned(),
            label: label.clone(),
            prefix: kind.prefix.to_owned(),
            count: RoleCount::Nodes,
        }],
        label,
        ..decl
    };
    PartDecl::new(category, algorithm.into())
}

/// Declares an existing system as a part, or returns `None` if it cannot be one.
fn declare_member(algorithm: &'static Algorithm) -> Option<PartDecl> {
    let category = Category::of(algorithm)?;
    let rules = registry::capabilities(algorithm.pattern.id, algorithm.id).as_part;
    let build = move || {
        let mut decl = declare_algorithm(algorithm);
        decl.params.extend(declare_params(category.id(), &added_params(algorithm)));
        for (ids, value) in rules.preset_values {
            for preset in decl.presets.iter_mut().filter(|preset| ids.split(' ').any(|id| id == preset.id)) {
                preset.values.push(declare_preset_value(value));
            }
        }
        decl.roles.retain(|role| !rules.replaced_roles.contains(&role.id.as_str()));
        // A design has a fixed set of nodes, and a load balancer's actions add and remove backends.
        decl.actions.retain(|action| action.node != NodeUse::New && category != Category::Balancer);
        if category == Category::Balancer {
            // A design does not grade its load balancers.
            decl.promises.clear();
        }
        decl
    };
    let lazy = LazyAlgorithm::new(algorithm.id, build)
        .with_names(|| product_names(algorithm))
        .with_directives(directives::of_algorithm);
    let declared_ids = algorithm.params.iter().map(|param| param.id);
    let mut decl = PartDecl::new(category, lazy);
    decl.pattern = Some(algorithm.pattern.id.to_owned());
    decl.second_category = rules.can_cache.then_some(Category::Cache);
    decl.has_connectors = rules.has_connectors;
    decl.has_consumer_groups = rules.has_consumer_groups;
    decl.controlled =
        declared_ids.filter(|id| rules.replaced_params.contains(id)).map(str::to_owned).collect();
    Some(decl)
}

/// Returns the parameters that an existing system has only as a part of a design.
pub(crate) fn added_params(algorithm: &Algorithm) -> Vec<Param> {
    let rules = registry::capabilities(algorithm.pattern.id, algorithm.id).as_part;
    let is_store = Category::of(algorithm) == Some(Category::Store);
    // All connections go to one server in a database that fails over as a whole.
    let has_one_primary = algorithm.params.iter().any(|param| param.id == "failover");
    let cores = if is_store && !rules.is_single_threaded { StoreConfig::TABLE } else { &[] };
    let connections = if is_store && has_one_primary { PrimaryConfig::TABLE } else { &[] };
    [cores, connections].concat()
}

/// Declares parameters whose texts have the ids `design-<section>-<parameter>`.
fn declare_params(section: &str, params: &[Param]) -> Vec<ParamDecl> {
    let declare = |param: &Param| ParamDecl {
        group: labels::param_group(&DESIGN, param),
        ..labels::localize_common_param(&format!("design-{section}"), declare_param(param))
    };
    params.iter().map(declare).collect()
}
