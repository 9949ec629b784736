//! The catalog of a design's parts.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::catalog::design::*;
use netsplit_protocols::systems::design::DESIGN;
use netsplit_scenario::design::{Design, PATTERN, Part, PartDecl};
use netsplit_scenario::{ParamKind, Scenario, to_value, validate};
use serde_json::json;

/// A design with one part, named `part`.
fn design_of(system: &str) -> Design {
    Design::new(vec![Part::new("part", system)])
}

#[test]
fn every_parameter_of_every_part_is_translated_and_can_be_overridden() {
    for name in designs().parts().iter().flat_map(PartDecl::names) {
        let mut design = design_of(name);
        let params = design.params(designs());
        assert!(params.iter().all(|param| design.set(&param.id, &param.default)), "{name}");
        // No parameter has the name of one of the part's own fields.
        assert_eq!(design.parts[0].params.len(), designs().params(&design.parts[0]).len(), "{name}");
        let mut scenario = Scenario::default();
        scenario.set_design(&design);
        assert_eq!(validate(to_value(&scenario), catalog()).err(), None, "{name}");
    }
    let kinds = designs().parts().iter().filter(|decl| decl.pattern.is_none());
    for param in kinds.flat_map(|decl| &decl.algorithm.params).chain(designs().step_params()) {
        let mut texts = vec![&param.label, &param.help];
        if let ParamKind::Choice { options } = &param.kind {
            texts.extend(options.iter().map(|(_, label)| label));
        }
        assert!(texts.iter().all(|text| !text.contains("design-")), "{texts:?}");
    }
}

#[test]
fn the_catalog_finds_designs_but_does_not_list_them() {
    assert!(catalog().algorithm(PATTERN, DESIGN.id).is_some());
    assert!(catalog().patterns.iter().all(|pattern| pattern.id != PATTERN));
}

#[test]
fn a_part_has_only_the_nodes_and_parameters_that_the_design_does_not_replace() {
    let nodes = |system: &str| design_of(system).nodes(designs()).expand("part");
    assert_eq!(nodes("haproxy"), ["part.lb1"]);
    assert_eq!(nodes("rabbitmq"), ["part.n1", "part.n2", "part.n3"]);
    for (system, id) in [("haproxy", "workers"), ("kafka", "consumers"), ("rabbitmq", "processing")] {
        let document = json!({"systems": [{"name": "part", "system": system, "params": {id: 1}}]});
        let problems = validate(document, catalog()).expect_err("the design controls it");
        assert_eq!(problems.list[0].message.id, "problem-design-controlled", "{system}");
    }
}

#[test]
fn a_product_stands_for_the_same_system_as_on_its_own() {
    for product in ["postgresql", "mysql", "haproxy", "redis"] {
        let alone = validate(json!({"system": product}), catalog()).expect("valid").system;
        let mut part = designs().system(&Part::new("part", product)).expect("a system");
        // Only a design has connections.
        part.params.remove("superuser_reserved_connections");
        assert_eq!(part, alone, "{product}");
    }
}

#[test]
fn redis_cluster_is_both_a_store_and_a_cache() {
    let steps = json!([{"do": "look_aside", "to": "redis"}, {"do": "write", "to": "redis"}]);
    let parts =
        json!([{"name": "shop", "system": "service", "steps": steps}, {"name": "redis", "system": "redis"}]);
    assert_eq!(validate(json!({"systems": parts}), catalog()).err(), None);
}
