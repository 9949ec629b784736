//! The services, as a program sees them.

use netsplit_lab::present::code;
use netsplit_scenario::Code;
use serde_json::{Value, json};

use super::{run, scenario};

/// Runs `script` on two nodes, and returns what it passed to `emit` on n0.
fn emitted(service: &str, script: &str) -> Vec<Value> {
    let code = Code::single(format!(
        "const call = (body) => node.rpc('{service}', body).then((it) => it.value ?? it.ts ?? it.type, (it) => `error ${{it.code}}`);
        const read = (key) => call({{ type: 'read', key }}), write = (key, value) => call({{ type: 'write', key, value }});
        const emit = (value) => console.log(JSON.stringify(value));
        node.on('echo', () => {{}});
        node.onInit(async () => {{ {script} }});"
    ));
    let experiment = run(&scenario("echo", json!({"rate": 1, "latency": 1}), &code));
    let lines = code::console(&experiment, Some(0), usize::MAX);
    lines.iter().map(|line| serde_json::from_str(&line.text).expect(&line.text)).collect()
}

#[test]
fn lin_kv_stores_and_compares_any_json() {
    let script = "if (node.id !== 'n0') return;
        const cas = (from, to, create_if_not_exists) => call({ type: 'cas', key: 1, from, to, create_if_not_exists });
        emit(await cas(0, 1));
        emit(await cas(0, { a: 1, b: 2 }, true));
        emit(await cas(0, 1, true));
        emit(await cas({ b: 2, a: 1 }, [7]));
        emit(await read(1));
        emit(await read('1'));
        emit(await call({ type: 'delete', key: 1 }));";
    let expected = json!(["error 20", "cas_ok", "error 22", "cas_ok", [7], "error 20", "error 10"]);
    assert_eq!(json!(emitted("lin-kv", script)), expected);
}

const WRITER: &str = "if (node.id === 'n1') { for (let i = 1; i <= 40; i++) await write('x', i); return; }
    await node.sleep(500);";

#[test]
fn seq_kv_is_stale_but_never_goes_back() {
    let reads = emitted("seq-kv", &format!("{WRITER} for (let i = 0; i < 30; i++) emit(await read('x'));"));
    let reads: Vec<u64> = reads.iter().map(|value| value.as_u64().unwrap()).collect();
    assert!(reads.is_sorted() && (9..40).contains(&reads[0]) && reads[29] == 40, "{reads:?}");
}

#[test]
fn a_write_brings_a_caller_of_seq_kv_up_to_date() {
    assert_eq!(emitted("seq-kv", &format!("{WRITER} await write('y', 1); emit(await read('x'));")), [40]);
}

#[test]
fn lww_kv_misses_writes_and_then_converges() {
    let script = "if (node.id !== 'n0') return;
        for (let i = 0; i < 20; i++) { await write(i, i); emit(await read(i) === i); }
        await node.sleep(1000);
        for (let i = 0; i < 20; i++) emit(await read(i) === i);";
    let is_fresh = emitted("lww-kv", script);
    assert!(is_fresh[..20].contains(&json!(false)));
    assert_eq!(is_fresh[20..], [true; 20]);
}

#[test]
fn lin_tso_counts_from_zero_across_nodes() {
    let script = "await node.sleep(node.id === 'n0' ? 0 : 50);
        emit(await call({ type: 'ts' }));
        await node.sleep(100);
        emit(await call({ type: 'ts' }));";
    assert_eq!(emitted("lin-tso", script), [0, 2]);
}
