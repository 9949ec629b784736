use std::collections::BTreeSet;

use netsplit_lab::Experiment;
use netsplit_lab::run::code::{Nemesis, TestPlan, Workload};
use netsplit_scenario::{Code, Duration, Target};
use serde_json::{Value, from_value, json, to_value};

fn plan(options: Value) -> TestPlan {
    from_value(options).unwrap()
}

#[test]
fn every_workload_accepts_every_option() {
    for (workload, node_count) in Workload::ALL.into_iter().zip(1..) {
        assert_eq!(plan(json!({"workload": workload.name()})), TestPlan::new(workload));
        let full = plan(json!({
            "workload": workload.name(), "node_count": node_count, "time_limit": 2.5, "concurrency": "2n",
            "latency": 10, "latency_dist": "uniform", "topology": "tree4", "availability": "total",
            "nemeses": ["partition", "crash", "kill", "pause", "loss"], "nemesis_interval": 0.5,
            "consistency_models": ["read-committed"], "key_count": 3, "recovery_time": 1, "seed": u64::MAX,
        }));
        assert_eq!(full.validate(), Ok(()));
        assert_eq!(plan(to_value(&full).unwrap()), full);
        let run = Experiment::open(&full.scenario(&Code::single(""))).unwrap();
        assert_eq!(run.instance().algorithm().id, workload.algorithm_id());
        assert_eq!(run.document().workload.clients, 2 * node_count);
        let settings = run.instance().settings();
        assert_eq!(settings.choice("topology") == "tree4", workload == Workload::Broadcast);
        assert_eq!(
            settings.choice("consistency_model") == "read_committed",
            workload.name().starts_with("txn")
        );
    }
}

#[test]
fn an_invalid_option_is_named() {
    let options = json!({
        "node_count": 0, "time_limit": -1, "rate": 1e9, "concurrency": "999n", "latency": -1,
        "nemesis_interval": 0, "availability": 2, "key_count": 0, "consistency_models": ["strong"],
    });
    for (field, value) in options.as_object().unwrap() {
        let error = plan(json!({"workload": "txn-list-append", field: value})).validate().unwrap_err();
        assert_eq!(error.field, field);
    }
}

#[test]
fn partitions_take_all_four_shapes_and_heal_by_the_time_limit() {
    let mut plan = TestPlan::new(Workload::Broadcast);
    (plan.node_count, plan.time_limit, plan.nemeses) = (9, 20.0, vec![Nemesis::Partition]);
    let mut isolated_counts = BTreeSet::new();
    for seed in 0..40 {
        plan.seed = seed;
        let faults = plan.scenario_without_code().faults;
        assert!(faults.iter().all(|fault| fault.at.0 + fault.lasts.unwrap().0 <= Duration::from_secs(20).0));
        if let Target::Groups(groups) = &faults[0].target {
            isolated_counts.insert(groups[0].len());
        } else {
            // On a ring, each of the nine nodes loses four links.
            assert_eq!(faults.iter().filter(|fault| fault.at == faults[0].at).count(), 9 * 4 / 2);
            isolated_counts.insert(0);
        }
    }
    assert_eq!(isolated_counts, [0, 1, 2, 4].into());
}
