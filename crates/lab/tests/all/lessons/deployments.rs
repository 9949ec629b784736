//! The lesson on deployments accepts every reasonable solution, and a learner can recover from a wrong move.

use netsplit_lab::scenario::to_value;
use netsplit_lab::teach::lesson::scenario_at_step;
use serde_json::json;

use super::{fault, load, try_step};

#[test]
fn late_and_corrected_attempts_count_but_wrong_ones_do_not() {
    let (document, lesson) = load("lesson-deployments");
    let roll_out = |at, image| json!({"at": at, "kind": "set_image", "image": image});
    let scale = |at, replicas| json!({"at": at, "kind": "scale", "replicas": replicas});
    let pre_stop = |sleep| {
        let mut system = to_value(&scenario_at_step(&document, &lesson, 4).expect("a step").system);
        system["params"]["pre_stop"] = json!(sleep);
        json!({"system": system})
    };
    let attempts = [
        (1, json!({"actions": [{"at": "9s", "kind": "delete_pod", "force": true}]}), true),
        (2, json!({"actions": [scale("0s", 0), scale("5s", 8)]}), true),
        (3, json!({"actions": [roll_out("10500ms", "web:v2")]}), true),
        (3, json!({"actions": [roll_out("0s", "web:v2-broken")]}), false),
        (3, json!({"actions": [roll_out("0s", "web:v2-broken"), roll_out("8s", "web:v3")]}), true),
        (4, json!({"actions": [{"at": "15s", "kind": "rollout_undo"}]}), true),
        (5, pre_stop("1s"), false),
        (5, pre_stop("3s"), true),
        (5, pre_stop("60s"), true),
        (6, json!({"faults": [fault("20s", "crash", "worker1")]}), true),
    ];
    for (step, attempt, counts) in attempts {
        assert_eq!(try_step(&document, &lesson, step - 1, &attempt), (counts, None), "{step}: {attempt}");
    }
}
