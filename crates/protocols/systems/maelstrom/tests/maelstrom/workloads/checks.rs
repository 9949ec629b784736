//! Each check passes a correct node and catches a wrong one.

use netsplit_lab::run::code::Workload;
use netsplit_scenario::Code;
use serde_json::json;

use super::{assert_fails, assert_valid, is_soak, run, run_with_bug, scenario};

/// Keeps its data in memory and never replicates it, which is correct on a single node.
const LOCAL_STORE: &str = "
    const data = {}, commits = {};
    const on = (type, handle) => node.on(type, (message) => node.reply(message, handle(message.body)));
    const apply = ([f, k, v]) => {
        if (f === 'r') return [f, k, data[k] ?? null];
        data[k] = f === 'w' ? v : [...data[k] ?? [], v];
        return [f, k, v];
    };
    on('txn', ({ txn }) => ({ txn: txn.map(apply) }));
    on('read', ({ key }) => key in data ? { value: data[key] } : { type: 'error', code: 20 });
    on('write', ({ key, value }) => { data[key] = value; });
    on('cas', ({ key, from, to }) => { if (data[key] !== from) return { type: 'error', code: 22 }; data[key] = to; });
    let offset = 4e15;
    on('send', ({ key, msg }) => { (data[key] ??= []).push([offset += 1e9, msg]); return { offset }; });
    on('poll', ({ offsets }) => {
        for (const key in offsets) offsets[key] = data[key]?.filter(([o]) => o >= offsets[key]).slice(0, 3) ?? null;
        return { msgs: offsets };
    });
    on('commit_offsets', ({ offsets }) => { Object.assign(commits, offsets); });
    on('list_committed_offsets', ({ keys }) => ({ offsets: Object.fromEntries(keys.map((k) => [k, commits[k]])) }));";

#[test]
fn correct_nodes_pass_every_workload() {
    for workload in Workload::ALL {
        let options =
            json!({"latency": 2, "nemeses": ["partition"], "nemesis_interval": 0.2, "availability": "total"});
        let results = assert_valid(&run_with_bug(workload.name(), options, ""));
        assert_eq!(results.operations_by_type.len(), workload.request_types().len(), "{workload:?}");
    }
}

#[test]
fn wrong_answers_are_caught() {
    for (workload, id, bug) in [
        ("echo", "wrong_echo", "if (body.echo) body.echo += '!'"),
        (
            "unique-ids",
            "duplicate_id",
            "if (body.id) body.id = peer.id == 'n0' ? { a: body.id.slice(2), b: 1 } : { b: 1, a: body.id.slice(2) }",
        ),
        ("broadcast", "lost_value", "if (body.type == 'gossip' && dest == 'n0') return"),
        ("broadcast", "unexpected_value", "body.messages = body.messages?.map(String)"),
        ("g-set", "unexpected_value", "body.value?.push(20)"),
        ("g-counter", "wrong_count", "if (body.type == 'gossip') return"),
        ("pn-counter", "wrong_count", "if ('value' in body) body.value++"),
        ("lin-kv", "not_linearizable", "if (dest == 'lin-kv') dest = 'lww-kv'"),
        ("txn-list-append", "anomaly", "if (dest == 'lin-kv') body.key += peer.id"),
        ("txn-rw-register", "anomaly", "if (dest == 'lin-kv') body.key += peer.id"),
        ("txn-rw-register", "anomaly", "body.txn?.forEach((step) => { step[2] ??= 0; })"),
    ] {
        assert_fails(&run_with_bug(workload, json!({}), bug), id);
    }
}

#[test]
fn a_rule_that_is_stricter_than_maelstroms_says_so() {
    for (workload, id, bug, reason) in [
        (
            "kafka",
            "committed_offset",
            "if (body.offsets) body.offsets = { 0: 99, 1: 99 }",
            Some("committed offsets"),
        ),
        ("kafka", "inconsistent_offset", "if ('offset' in body) body.offset++", None),
        (
            "txn-rw-register",
            "malformed_reply",
            "body.txn?.forEach((step) => { if (step[0] == 'r') step[2] = [step[2]]; })",
            Some("any type"),
        ),
        (
            "txn-rw-register",
            "anomaly",
            "body.txn?.forEach((step) => { step[2] ??= 0; })",
            Some("wrote every value"),
        ),
        (
            "broadcast",
            "lost_value",
            "if (body.type == 'gossip' && dest == 'n0') return",
            Some("very last read"),
        ),
        ("echo", "malformed_reply", "if (body.echo) body.extra = 1", None),
    ] {
        let note = assert_fails(&run_with_bug(workload, json!({}), bug), id).maelstrom_note;
        assert_eq!(note.is_some(), reason.is_some(), "{bug}: {note:?}");
        assert!(note.unwrap_or_default().contains(reason.unwrap_or_default()), "{bug}");
    }
}

#[test]
fn log_anomalies_are_caught() {
    for (id, bug) in [
        ("duplicate_offset", "if (dest == 'lin-kv') body.key += peer.id"),
        ("inconsistent_offset", "if ('offset' in body) body.offset++"),
        ("lost_record", "for (const key in body.msgs) body.msgs[key].pop()"),
        ("skipped_record", "for (const key in body.msgs) body.msgs[key].shift()"),
        ("offset_order", "for (const key in body.msgs) body.msgs[key].push(...body.msgs[key])"),
        ("offset_order", "if ('offset' in body) body.offset = 1000 - body.offset"),
        ("unexpected_record", "for (const key in body.msgs) body.msgs[key] = [[99, 99]]"),
        ("unexpected_record", "if (body.offset == 1) return reject(dest, body, 11)"),
        ("committed_offset", "if (body.offsets) body.offsets = { 0: 99, 1: 99, 2: 99 }"),
    ] {
        assert_fails(&run_with_bug("kafka", json!({}), bug), id);
    }
}

#[test]
fn malformed_replies_name_the_field() {
    for (workload, bug, expected) in [
        ("echo", "if (body.echo) body.debug = 1", r#"The field "debug" is not allowed"#),
        ("echo", "delete body.echo", r#"The field "echo" is missing"#),
        ("echo", "if (body.echo) delete body.in_reply_to", r#"The field "in_reply_to" is missing"#),
        ("echo", "if (body.echo) body.type = 'echo'", r#"must be "echo_ok" or "error", but it is "echo""#),
        ("g-set", "if (body.value) body.value = new Set(body.value)", "is {}, but it must be an array"),
        ("txn-list-append", "body.txn?.pop()", "must be the requested transaction"),
    ] {
        let failure = assert_fails(&run_with_bug(workload, json!({"rate": 15}), bug), "malformed_reply");
        assert!(failure.sentence.contains(expected), "{}", failure.sentence);
    }
}

#[test]
fn only_an_indefinite_error_may_take_effect() {
    let bug =
        |code| format!("if (body.type == 'add_ok' && peer.id == 'n1') return reject(dest, body, {code})");
    for code in [13, 1000] {
        assert!(assert_valid(&run_with_bug("g-counter", json!({}), &bug(code))).operations.unknown > 0);
    }
    assert_fails(&run_with_bug("g-counter", json!({}), &bug(11)), "wrong_count");
}

#[test]
fn requests_must_succeed() {
    assert_fails(&run_with_bug("echo", json!({"time_limit": 6}), "if (body.echo) return"), "no_success");
    let bug = "if (body.echo && body.in_reply_to == 3) return reject(dest, body, 11)";
    assert_valid(&run_with_bug("echo", json!({"availability": 0.8}), bug));
    let failure =
        assert_fails(&run_with_bug("echo", json!({"availability": "total"}), bug), "low_availability");
    assert_eq!(failure.count, 2);
}

#[test]
fn the_consistency_models_decide_which_anomalies_count() {
    let check = |models: &[&str]| {
        run(&scenario("txn-rw-register", json!({"consistency_models": models}), &Code::single(LOCAL_STORE)))
    };
    assert_valid(&check(&["read-committed"]));
    let failure =
        assert_fails(&check(&["read-uncommitted", "strong-serializable", "read-committed"]), "anomaly");
    assert!(failure.sentence.contains("strict-serializable"), "{}", failure.sentence);
}

#[test]
fn a_stale_register_is_not_strictly_serializable() {
    let code = Code::single(
        "const first = {};
        node.on('txn', (message) => {
            const [[f, k, v]] = message.body.txn;
            if (f === 'w') first[k] ??= v;
            node.reply(message, { txn: [[f, k, f === 'w' ? v : first[k] ?? null]] });
        });",
    );
    let check = |level: &str| {
        let options = json!({
            "node_count": 1, "concurrency": 1, "key_count": 1, "max_txn_length": 1, "consistency_models": [level],
        });
        run(&scenario("txn-rw-register", options, &code))
    };
    assert_valid(&check("serializable"));
    let note = assert_fails(&check("strict-serializable"), "anomaly").maelstrom_note;
    assert!(note.unwrap().contains("order the writes"));
}

#[test]
fn interleaved_writes_violate_read_uncommitted() {
    let code = Code::single(
        "const data = {};
        node.on('txn', async (message) => {
            for (const step of message.body.txn) {
                await node.sleep(5);
                if (step[0] === 'r') step[2] = data[step[1]] ?? null; else data[step[1]] = step[2];
            }
            node.reply(message, { txn: message.body.txn });
        });",
    );
    let options = json!({
        "node_count": 1, "concurrency": 3, "key_count": 1, "max_txn_length": 12, "max_writes_per_key": 1000,
        "consistency_models": ["read-uncommitted"],
    });
    let failure = assert_fails(&run(&scenario("txn-rw-register", options, &code)), "anomaly");
    assert!(failure.sentence.contains("(G0)"), "{}", failure.sentence);
}

/// The soak checks 20,000 operations per run. The store's offsets are huge and sparse.
#[test]
fn a_local_store_is_correct_on_one_node_only() {
    for (workload, id) in [
        ("kafka", "skipped_record"),
        ("lin-kv", "not_linearizable"),
        ("txn-rw-register", "anomaly"),
        ("txn-list-append", "anomaly"),
    ] {
        let on_nodes = |count: u32| {
            let seconds = if is_soak() { 20.0 } else { 0.08 };
            let options =
                json!({"node_count": count, "concurrency": "2n", "rate": 1000, "time_limit": seconds});
            run(&scenario(workload, options, &Code::single(LOCAL_STORE)))
        };
        assert_valid(&on_nodes(1));
        assert_fails(&on_nodes(2), id);
    }
}
