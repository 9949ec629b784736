//! The test catalog, extended with a small set of parts for designs.

use netsplit_scenario::LazyAlgorithm;
use netsplit_scenario::catalogue::*;
use netsplit_scenario::design::{ALGORITHM, Category, DesignCatalog, PATTERN, PartDecl};
use netsplit_scenario::product::{AliasDecl, ProductDecl, ProductNames};
use serde_json::json;
use std::sync::OnceLock;

use crate::common::{self, action, choice, duration, param, role};

pub fn catalogue() -> Catalogue {
    Catalogue { load_designs: Some(designs), ..common::catalogue() }
}

pub fn designs() -> &'static DesignCatalog {
    static DESIGNS: OnceLock<DesignCatalog> = OnceLock::new();
    DESIGNS.get_or_init(|| {
        let int = |id: &str, max: i64| param(id, ParamKind::Int { min: 0, max }, json!(1));
        let part = |category, algorithm: AlgorithmDecl| PartDecl::new(category, algorithm.into());
        let rate = param("rate", ParamKind::Real { min: 0.0, max: 1e6 }, json!(100));
        let purge = vec![action("purge", NodeUse::No, vec![])];
        let roles = vec![role("balancer", "lb", RoleCount::Fixed(1))];
        let mut queue = part(Category::Queue, algorithm("kafka", vec![int("consumers", 4)]));
        queue.controlled.push("consumers".to_owned());
        let parts = vec![
            part(Category::Users, algorithm("users", vec![rate])),
            part(Category::Service, algorithm("service", vec![int("workers", 100)])),
            part(Category::Cache, AlgorithmDecl { actions: purge, ..algorithm("cache", vec![]) }),
            part(Category::Cdn, algorithm("cdn", vec![])),
            part(Category::Api, algorithm("api", vec![])),
            part(Category::Balancer, AlgorithmDecl { roles, ..algorithm("round_robin", vec![]) }),
            store(),
            queue,
        ];
        let design =
            AlgorithmDecl { promises: vec!["charged_once".to_owned()], ..algorithm(ALGORITHM, vec![]) };
        let pattern =
            PatternDecl { id: PATTERN.to_owned(), label: String::new(), algorithms: vec![design.into()] };
        let step_params = vec![
            param("when", choice(&["always", "miss", "marked"]), json!("always")),
            param("timeout", duration(1, 100_000), json!("1s")),
            int("retries", 10),
            param("two_phase", ParamKind::Bool, json!(false)),
            param("server", ParamKind::Int { min: 0, max: 200 }, json!(0)),
            param("shards", ParamKind::Int { min: 1, max: 12 }, json!(1)),
            param("shard", ParamKind::Int { min: 1, max: 12 }, json!(1)),
        ];
        DesignCatalog::new(pattern, parts, step_params, "Nodes".to_owned())
    })
}

fn raft() -> AlgorithmDecl {
    AlgorithmDecl::clone(&common::catalogue().patterns[0].algorithms[0])
}

fn algorithm(id: &str, params: Vec<ParamDecl>) -> AlgorithmDecl {
    let nodes = NodeCount { min: 1, max: 150, default: 1 };
    AlgorithmDecl { id: id.to_owned(), nodes, params, actions: vec![], promises: vec![], ..raft() }
}

/// Raft, which the product name `postgresql` selects together with a preset.
fn store() -> PartDecl {
    let mut store = raft();
    store.params[0] = param("heartbeat", duration(1, 100_000), json!("50ms"));
    store.actions.retain(|action| action.node == NodeUse::Required);
    let values = vec![PresetValueDecl { param: "batch".to_owned(), value: json!(8), source: String::new() }];
    store.presets.push(PresetDecl {
        id: "local".to_owned(),
        label: String::new(),
        summary: String::new(),
        values,
    });
    let names = || ProductNames {
        defaults: Vec::new(),
        products: vec![ProductDecl { name: "postgresql".to_owned(), preset: "local".to_owned() }],
        aliases: vec![AliasDecl {
            name: "heartbeat.ms".to_owned(),
            param: "heartbeat".to_owned(),
            unit: "ms".to_owned(),
            values: vec![],
            unlisted: None,
            nonzero: false,
        }],
    };
    let mut decl = PartDecl::new(Category::Store, LazyAlgorithm::from(store).with_names(names));
    decl.pattern = Some("leader_election".to_owned());
    decl
}
