//! Random commands during random faults. No guarantee may break, and the cluster must converge afterward.

use netsplit_sim::draw;
use netsplit_testkit::seeds;
use serde_json::{Value, json};

use crate::kubernetes::builders::{document, workload};
use crate::kubernetes::support::{Run, cluster};

const FAULTS: [&str; 9] =
    ["crash", "pause", "partition", "one_way", "latency", "loss", "slow", "disk_stalled", "unsynced_lost"];

fn random_command(bits: u64, is_stateful: bool) -> Value {
    let pick = |purpose, bound| draw::below(draw::keyed(bits, purpose), bound);
    let mut command = match pick(0, 8) {
        0 | 1 => json!({"kind": "scale", "replicas": pick(1, 12)}),
        2 => json!({"kind": "rollout_undo"}),
        3 => json!({"kind": "delete_pod", "force": pick(1, 2) == 0}),
        4 => json!({"kind": "drain_node", "node": "worker1"}),
        // A StatefulSet does not recover from a bad image until an operator deletes the pod.
        5 if !is_stateful => json!({"kind": "set_image", "image": "web:broken"}),
        _ => json!({"kind": "set_image"}),
    };
    command["at"] = json!(format!("{}ms", pick(2, 50_000)));
    command
}

#[test]
fn the_cluster_converges_after_random_commands_and_faults() {
    for seed in seeds(12, 400).range() {
        let is_stateful = seed % 3 == 0;
        let params = json!({
            "kind": if is_stateful { "stateful_set" } else { "deployment" },
            "max_surge": seed % 4 * 20, "max_unavailable": seed % 5 * 15, "etcd_members": 1 + seed / 4 % 2 * 2,
            "min_available": 3, "probe_period": "1s", "startup_time": "1s",
            "lease_interval": "2s", "node_monitor_grace_period": "5s", "toleration": "2s",
        });
        let mut document = cluster(4, &params);
        document["seed"] = json!(seed);
        document["workload"]["rate"] = json!(1);
        let chaos = json!([{
            "at": "1s", "for": "50s", "kind": "chaos", "kinds": FAULTS, "rate": 0.5, "max_at_once": 3, "each": "8s", "host": seed % 7 < 3,
        }]);
        let mut actions: Vec<Value> =
            (0..12).map(|index| random_command(draw::keyed(draw::mix(seed), index), is_stateful)).collect();
        actions.push(json!({"at": "60s", "kind": "set_image", "image": "web:final"}));
        actions.push(json!({"at": "60s", "kind": "scale", "replicas": 5}));
        println!("seed {seed}");
        let mut run = Run::new(document, chaos, actions.into());
        let counts = run.at(120).metrics(["active_pods", "updated_pods", "running_containers", "endpoints"]);
        assert_eq!(counts, [5; 4], "seed {seed}");
    }
}

#[test]
fn no_update_strategy_or_placement_rule_breaks_a_guarantee() {
    let term =
        json!({"labelSelector": {"matchLabels": {"app": "web"}}, "topologyKey": "kubernetes.io/hostname"});
    let apart =
        json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}});
    let variants = [
        ("Deployment", json!({"pod": apart, "strategy": {"rollingUpdate": {"maxUnavailable": 1}}})),
        ("Deployment", json!({"minReadySeconds": 3})),
        ("StatefulSet", json!({"updateStrategy": {"type": "RollingUpdate"}, "minReadySeconds": 2})),
        ("StatefulSet", json!({"updateStrategy": {"type": "OnDelete"}, "podManagementPolicy": "Parallel"})),
        ("StatefulSet", json!({"updateStrategy": {"rollingUpdate": {"partition": 2}}})),
    ];
    for seed in seeds(5, 200).range() {
        let (kind, patch) = &variants[seed as usize % variants.len()];
        let mut document = document(&[workload(kind, "web", patch.clone())], &json!({"startup_time": "1s"}));
        document["seed"] = json!(seed);
        document["workload"]["rate"] = json!(1);
        let chaos =
            json!([{"at": "1s", "for": "50s", "kind": "chaos", "kinds": FAULTS, "rate": 0.2, "each": "5s"}]);
        let actions = (0..12).map(|index| random_command(draw::keyed(draw::mix(seed), index), false));
        println!("seed {seed}");
        let mut run = Run::new(document, chaos, actions.collect());
        assert!(run.at(80).keeps("replicas_converge") && run.keeps("rollout_bounds"));
    }
}
