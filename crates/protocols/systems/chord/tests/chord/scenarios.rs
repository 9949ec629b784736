//! Node names, and lookups during a join.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::frame::{TableFrame, inspect_node};
use netsplit_lab::scenario::validate;
use netsplit_testkit::documents::run;
use netsplit_testkit::results::verdict;
use serde_json::json;

#[test]
fn documents_name_nodes_by_their_identifiers() {
    let is_valid = |kind: &str, node: &str| {
        validate(json!({"system": "chord", "actions": [{"at": "1s", "kind": kind, "node": node}]}), catalog())
            .is_ok()
    };
    assert_eq!(["n56", "n2", "n64"].map(|node| is_valid("lookup", node)), [true, false, false]);
    assert_eq!(["n56", "n2", "n64"].map(|node| is_valid("add_node", node)), [false, true, false]);
}

#[test]
fn a_ring_can_be_resized_after_a_node_has_joined() {
    for nodes in [2, 11, 32, 33, 1000] {
        let document = json!({"system": {"algorithm": "chord", "nodes": nodes},
            "actions": [{"at": "1s", "kind": "add_node", "node": "n26"}]});
        assert!(validate(document, catalog()).is_ok(), "{nodes} nodes");
    }
}

#[test]
fn a_lookup_misses_a_new_node_until_the_ring_has_stabilized() {
    let lookup_at = |at: &str| {
        run(&json!({"duration": "40s", "system": {"algorithm": "chord", "params": {"lookup_interval": "0s"}},
            "actions": [
                {"at": "1s", "kind": "add_node", "node": "n26"},
                {"at": at, "kind": "lookup", "node": "n8", "key": 24}]}))
    };
    assert_eq!(verdict(&lookup_at("1.5s"), "correct_lookups").number, 1);
    let settled = lookup_at("10s");
    assert_eq!(verdict(&settled, "correct_lookups").number, 0);
    let TableFrame { rows: fingers, .. } = &inspect_node(&settled, 1).tables[0];
    assert_eq!((fingers[4].label.as_str(), fingers[4].value.as_str()), ("8 + 16", "n26"));
}

#[test]
fn the_catalog_names_the_nodes_as_the_run_does() {
    let run = run(&json!({"duration": "1s", "system": {"algorithm": "chord", "nodes": 3}}));
    let names = run.frame().nodes.into_iter().filter(|node| node.is_present()).map(|node| node.name);
    assert_eq!(catalog().node_names(run.document()), Some(names.collect()));
}
