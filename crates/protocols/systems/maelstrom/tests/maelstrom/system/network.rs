use netsplit_lab::Experiment;
use netsplit_lab::check::code::{Validity, code_results};
use netsplit_sim::time::SECOND;
use serde_json::{Value, json};

use super::{ECHO, console, document, finish, open};

/// Each node logs who answers it.
fn probe(faults: Value) -> Value {
    let code = "node.on('ts', (message) => node.reply(message));
      setTimeout(() => [...node.peers, 'lin-tso'].forEach((other) =>
        node.rpc(other, { type: 'ts' }).then(() => console.log(other), () => {})), 100);";
    document("code_echo", &format!("{ECHO}{code}"), faults)
}

fn reachable(run: &Experiment) -> [String; 3] {
    let results = code_results(run).unwrap();
    assert_eq!(results.operations.ok, results.operations.invoked);
    assert_eq!(results.latency.unwrap().max, 0);
    [0, 1, 2].map(|node| console(run, node).join(" "))
}

#[test]
fn no_fault_separates_a_node_from_its_clients_or_the_services() {
    let connected = ["n1 n2 lin-tso", "n0 n2 lin-tso", "n0 n1 lin-tso"];
    let without_n0 = ["lin-tso", "n2 lin-tso", "n1 lin-tso"];
    for (mut fault, expected) in [
        (json!({"kind": "partition", "groups": [["n0", "c2", "lin-tso"]]}), without_n0),
        (json!({"kind": "partition", "groups": [["n0"], ["n1"]]}), ["lin-tso"; 3]),
        (json!({"kind": "partition", "groups": [["n0", "n1", "n2"]]}), connected),
        (json!({"kind": "cut", "node": "n0"}), without_n0),
        (json!({"kind": "cut", "link": "n0<>c1"}), connected),
        (json!({"kind": "loss", "all": true, "p": 1}), ["lin-tso"; 3]),
        (json!({"kind": "crash", "nodes": ["c1", "lin-tso"]}), connected),
        (json!({"kind": "crash", "nodes": ["leader", "c1"]}), connected),
    ] {
        fault["at"] = "0s".into();
        assert_eq!(reachable(&finish(open(probe(json!([fault]))))), expected, "{fault}");
    }
    let mut lossy = probe(json!([]));
    lossy["network"]["loss"] = 1.into();
    assert_eq!(reachable(&finish(open(lossy))), ["lin-tso"; 3]);
}

#[test]
fn a_partition_into_three_groups_is_shown_and_healed_as_one_fault() {
    let mut run = open(probe(json!([{"at": "1s", "kind": "partition", "groups": [["n0"], ["n1"]]}])));
    run.seek(2 * SECOND);
    let frame = run.frame();
    assert_eq!((frame.partitions.len(), frame.links.len()), (1, 0));
    assert_eq!(frame.partitions[0].sides, [[0], [1], [2]]);
    assert_eq!(run.event_log().entries(0, 1000).iter().filter(|entry| entry.kind == "fault").count(), 1);
    run.edit().end_fault(0);
    run.seek(3 * SECOND);
    assert!(run.frame().partitions.is_empty());
}

#[test]
fn a_run_ends_when_too_many_bytes_are_in_flight() {
    let code = "node.send('lin-kv', { type: 'write', key: 1, value: 'x'.repeat(100000) });
      for (let i = 0; i < 300; i++) node.send('lin-kv', { type: 'read', key: 1 });";
    let mut run = finish(open(document("code_echo", &format!("{ECHO}{code}"), json!([]))));
    assert_eq!(run.limit(), Some("more than 64 MiB of messages in flight"));
    assert_ne!(code_results(&run).unwrap().validity, Validity::Valid);
    let hash = run.trace_hash();
    run.seek(0);
    assert_eq!(finish(run).trace_hash(), hash);
}
