//! Tests validation, searches and sweeps on Bitcoin scenarios.

use netsplit_lab::Grade;
use netsplit_lab::batch::search::{Query, Search};
use netsplit_lab::batch::sweep;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::event_log::LogKind;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scenario::{to_value, validate};
use netsplit_testkit::documents;
use netsplit_testkit::results::counter;
use netsplit_testkit::stories::story;
use serde_json::json;

use crate::bitcoin::{HOUR, MINUTE, document, run};

#[test]
fn a_run_lasts_a_day_unless_the_document_says_otherwise() {
    let documents = [json!({"system": "bitcoin"}), json!({"system": "bitcoin", "duration": "60s"})];
    for (document, expected) in documents.iter().zip([24 * HOUR, MINUTE]) {
        let saved = to_value(&documents::validate(document));
        assert_eq!(documents::validate(&saved).duration.0, expected);
    }
}

#[test]
fn a_system_without_clients_rejects_their_names() {
    for system in ["bitcoin", "spark", "flink"] {
        for (list, entry) in [
            ("faults", json!({"at": "1s", "kind": "crash", "node": "c1"})),
            ("faults", json!({"at": "1s", "kind": "crash", "role": "client"})),
            ("operations", json!({"at": "1s", "client": "c1", "f": "read", "key": "x"})),
        ] {
            let document = |system| json!({"system": system, list: [entry]});
            assert!(validate(document("raft"), catalog()).is_ok(), "{entry}");
            assert!(validate(document(system), catalog()).is_err(), "{system}: {entry}");
        }
    }
}

#[test]
fn actions_without_effect_get_a_warning() {
    let pay = |at| json!({"at": at, "kind": "pay"});
    let stop = |node| json!({"at": "1m", "kind": "stop_mining", "node": node});
    for (attack, actions, paths) in [
        ("none", json!([pay("1m"), stop("m1")]), &[][..]),
        ("none", json!([stop("s1")]), &["actions[0]"]),
        ("none", json!([pay("2m"), pay("1m")]), &["actions[0]"]),
        ("double_spend", json!([pay("1m")]), &["actions[0]"]),
    ] {
        let mut document = document(2, "1h", json!({"attack": attack}));
        document["actions"] = actions;
        let warnings = documents::open(&document).diagnostics().document_warnings();
        assert_eq!(Vec::from_iter(warnings.iter().filter_map(|warning| warning.split(' ').next())), paths);
    }
}

#[test]
fn a_search_makes_the_payment_that_it_tries_to_undo() {
    let mut query = Query::default();
    (query.promise, query.from) = (Some("payment_final".to_owned()), Some(0));
    for scenario in [documents::validate(&json!({"system": "bitcoin"})), story("bitcoin-introduction")] {
        let search = Search::new(&scenario, &query).expect("valid");
        assert_eq!(search.coverage().clients, 0);
        assert!((0..300).any(|seed| search.attempt(seed).violation().is_some()), "{}", scenario.title);
    }
}

#[test]
fn a_sweep_counts_the_runs_in_which_the_payment_stood_and_omits_requests() {
    let results = [301, 1].map(|seed| sweep::run_seed(&story("bitcoin-double-spend"), seed).expect("valid"));
    assert_eq!(
        results.each_ref().map(|run| run.verdicts["payment_final"]),
        [Grade::NeverPromised, Grade::Kept]
    );
    assert!(!results[0].values.contains_key("operations.ok"));
}

#[test]
fn every_new_block_is_a_notable_event() {
    let experiment = run(&document(2, "3h", json!({})));
    let entries = experiment.event_log().entries(0, usize::MAX);
    let notable = entries.iter().filter(|entry| entry.kind() == LogKind::Notable).count();
    assert_eq!(notable as u64, counter(&experiment, "blocks"));
}

#[test]
fn a_branch_that_nodes_follow_does_not_count_as_stale_in_the_picture() {
    let mut document = document(2, "5h", json!({}));
    document["faults"] = json!([{"at": "0s", "kind": "partition", "groups": [["m2"]]}]);
    let experiment = run(&document);
    let snapshot = stage_snapshot(&experiment, &experiment.frame(), None, &[]);
    assert!(counter(&experiment, "stale_blocks") > 0);
    assert_eq!(snapshot.scene.counters[1].value, "0");
}
