use netsplit_lab::check::code::code_results;
use netsplit_lab::present::code::{self, BodyField, message_body};
use netsplit_lab::present::frame::{TableFrame, TableRowFrame, inspect_node};
use netsplit_lab::teach::explanation::{Question, explain};
use netsplit_sim::time::{MILLISECOND, SECOND};
use serde_json::json;

use super::{ECHO, RELAY, console, document, finish, open};

#[test]
fn an_exception_halts_the_node_until_a_fault_restarts_it() {
    let code = "node.on('echo', (message) => {
        if (node.id === 'n0' && !node.disk.get('failed')) {
          node.disk.set('failed', true);
          message.missing.field;
        }
        node.reply(message, { echo: message.body.echo });
      });
      node.onInit(() => console.log('init'));";
    let mut run = open(document("code_echo", code, json!([{"at": "9s", "kind": "restart", "node": "n0"}])));
    run.seek(8 * SECOND);
    let [crash] = &code::crashes(&run)[..] else { panic!("{:?}", code::crashes(&run)) };
    assert_eq!((crash.node_name.as_str(), crash.location.as_ref().unwrap().line), ("n0", 4));
    assert!(crash.message.contains("TypeError"), "{crash:?}");
    assert!(crash.cause.as_ref().unwrap().starts_with(r#"{"src":"c1","dest":"n0""#), "{crash:?}");
    assert_eq!(inspect_node(&run, 0).status, "crashed");

    run.seek(10 * SECOND);
    assert_eq!(inspect_node(&run, 0).status, "up");
    assert_eq!(console(&run, 0), ["init", &crash.message, "init"]);

    run.seek(crash.time - 1);
    assert_eq!(code::crash_count(&run), 0);
    run.run_to_event(crash.event);
    assert_eq!((code::crash_count(&run), run.now()), (1, crash.time));
}

#[test]
fn an_rpc_timeout_blames_the_handler_only_if_it_received_the_request_and_did_not_reply() {
    let cut = json!([{"at": "0s", "kind": "partition", "groups": [["n1"]]}]);
    let late = json!([{"at": "0s", "kind": "latency", "link": "n1>n0", "add": "2s"}]);
    let crash = json!([{"at": "500ms", "for": "100ms", "kind": "crash", "node": "n1"}]);
    for (handler, faults, is_blamed) in [
        ("", json!([]), true),
        ("", cut, false),
        ("", crash, false),
        ("node.reply(message, {})", late, false),
    ] {
        let code = format!(
            "{ECHO} node.on('vote', (message) => {{ {handler} }});
            if (node.id === 'n0') setTimeout(() => node.rpc('n1', {{ type: 'vote' }}), 100);"
        );
        let run = finish(open(document("code_echo", &code, faults)));
        let explanation = explain(run.document(), &Question::Worst).unwrap().to_string();
        for text in [&code::crashes(&run)[0].message, &explanation] {
            assert_eq!(text.contains("n1 received the request and did not reply"), is_blamed, "{text}");
            assert_eq!(text.contains("try/catch"), !is_blamed, "{text}");
        }
    }
}

#[test]
fn invalid_output_is_quoted_with_the_reason() {
    for (line, id, reason) in [
        ("hello", "malformed_output", "not a JSON object"),
        (r#"{"dest":"n1","body":{}}"#, "malformed_output", r#"no "src""#),
        (r#"{"src":"n0","dest":"n3","body":{}}"#, "malformed_output", "no such node"),
        (r#"{"src":"n0","dest":1,"body":{}}"#, "malformed_output", "not a string"),
        (r#"{"src":"n0","dest":"n1","body":7}"#, "malformed_output", "not an object"),
        (r#"{"src":"n0","dest":"n1","body":{},"type":"a"}"#, "malformed_output", r#""type" outside"#),
        (r#"{"src":"n0","dest":"c0","body":{"type":"init_ok"}}"#, "no_init", "in_reply_to"),
    ] {
        let code = format!("process.stdin.on('data', () => console.log('{line}'));");
        let run = finish(open(document("code_echo", &code, json!([]))));
        let failure = &code_results(&run).unwrap().failures[0];
        assert_eq!(failure.id, id);
        assert!(
            ["n0 ", reason, line].iter().all(|part| failure.sentence.contains(part)),
            "{}",
            failure.sentence
        );
    }
}

#[test]
fn a_program_gets_no_requests_until_it_answers_init() {
    let code = "process.stdin.on('data', (line) => console.error(JSON.parse(line).body.type));";
    let run = finish(open(document("code_echo", code, json!([]))));
    let crash = &code::crashes(&run)[0];
    assert_eq!((crash.id, crash.time), ("no_init", 10 * SECOND));
    assert_eq!(console(&run, 0), ["init", &crash.message]);
}

/// A program that logs the type of each message, and runs `script` on it.
fn raw_program(script: &str) -> String {
    format!(
        "process.stdin.on('data', (line) => {{
            const {{ src, dest: id, body }} = JSON.parse(line);
            const send = (dest, body) => console.log(JSON.stringify({{ src: id, dest, body }}));
            const ready = () => {{ console.error('ready'); send('c0', {{ type: 'init_ok', in_reply_to: 1 }}); }};
            if (body.type !== 'echo') console.error(body.type);
            {script}
        }});"
    )
}

#[test]
fn messages_from_other_nodes_wait_for_the_answer_to_init_even_after_a_restart() {
    let code = raw_program(
        "if (body.type === 'init' && id !== 'n0') setTimeout(ready, 200);
        else if (body.type === 'init') { ready(); for (const ms of [1, 1150]) setTimeout(send, ms, 'n1', { type: 'hello' }); }",
    );
    let faults = json!([{"at": "1s", "for": "100ms", "kind": "crash", "node": "n1"}]);
    let run = finish(open(document("code_echo", &code, faults)));
    assert_eq!(console(&run, 1), ["init", "ready", "hello", "init", "ready", "hello"]);
}

#[test]
fn a_program_can_talk_to_services_and_other_nodes_before_it_answers_init() {
    let code = raw_program(
        "if (body.type === 'init') send('lin-tso', { type: 'ts', msg_id: 1 });
        if (body.type === 'ts_ok') send(id === 'n0' ? 'n1' : 'n0', { type: 'ping' });
        if (body.type === 'ping') send(src, { type: 'pong' });
        if (body.type === 'pong') ready();",
    );
    let run = finish(open(document("code_echo", &code, json!([]))));
    assert_eq!(console(&run, 1), ["init", "ts_ok", "ping", "pong", "ready"]);
    assert_eq!(code::crash_count(&run), 0);
}

#[test]
fn a_loop_of_errors_is_named_but_refused_requests_are_not() {
    let with_script = |script: &str| {
        let mut run = open(document("code_echo", &format!("{ECHO}{script}"), json!([])));
        run.seek(2 * SECOND);
        run
    };
    let run = with_script(
        "node.onMessage((message) => node.reply(message, { type: 'error', code: 10 }));
        if (node.id === 'n0') node.send('n2', { type: 'hello' });",
    );
    let [hint] = &code_results(&run).unwrap().hints[..] else { panic!("expected one hint") };
    assert!(hint.contains(r#"n0 answered an error from n2 with {"code":10,"type":"error"}"#), "{hint}");
    assert!(code::console(&run, None, 9).iter().any(|line| line.text.contains("errors with errors")));

    let run = with_script(
        "setInterval(() => node.peers.forEach((peer) => node.rpc(peer, { type: 'vote' }).catch(() => {})), 15);",
    );
    assert_eq!(code_results(&run).unwrap().hints, [""; 0]);
}

#[test]
fn open_requests_are_part_of_the_total() {
    let mut run = open(document("code_echo", "node.on('echo', () => {});", json!([])));
    run.seek(SECOND);
    let counts = code_results(&run).unwrap().operations;
    assert!(counts.open > 0 && counts.invoked == counts.open + counts.ok + counts.failed + counts.unknown);
}

#[test]
fn unsynced_writes_survive_a_killed_process_but_not_a_power_failure() {
    let code = "console.log(node.disk.keys().sort().join());
      node.disk.set('synced', 1);
      node.disk.sync().then(() => node.disk.set('unsynced', 2));";
    let faults = json!([
        {"at": "1s", "for": "1s", "kind": "crash", "node": "n0"},
        {"at": "1s", "for": "1s", "kind": "crash", "node": "n1", "host": true},
        {"at": "1s", "kind": "disk_lost", "node": "n2"},
    ]);
    let run = finish(open(document("code_echo", &format!("{ECHO}{code}"), faults)));
    assert_eq!([0, 1, 2].map(|node| console(&run, node).remove(1)), ["synced,unsynced", "synced", ""]);
}

#[test]
fn the_inspector_and_the_console_show_a_programs_text_as_text() {
    let code = r"node.show({ role: '\ufdd0role-leader' }); node.disk.set('term', 3); console.log('\x1b[2J');";
    let run = finish(open(document("code_echo", &format!("{ECHO}{code}"), json!([]))));
    let rows = inspect_node(&run, 0).tables.into_iter().flat_map(|TableFrame { rows, .. }| rows);
    let rows: Vec<String> =
        rows.map(|TableRowFrame { label: name, value, .. }| format!("{name}={value}")).collect();
    assert_eq!(rows, ["role=\u{fffd}role-leader", "term=3"]);
    assert!(!console(&run, 0)[0].contains('\x1b'));
}

#[test]
fn the_console_keeps_only_its_latest_lines() {
    let code = "const text = 'x'.repeat(1500); setInterval(() => console.log(text), 50);";
    let run = finish(open(document("code_echo", &format!("{ECHO}{code}"), json!([]))));
    let lines = code::console(&run, None, usize::MAX);
    assert!((500..code::console_len(&run) as usize).contains(&lines.len()), "{}", lines.len());
    assert_eq!(lines.last().unwrap().time, run.duration());
    assert_eq!(code::console(&run, None, 2), lines[lines.len() - 2..]);
}

#[test]
fn messages_in_flight_have_their_type_and_body() {
    let code = "if (node.id === 'n0') {
        for (const value of [7, 8]) node.send('n1', { type: 'relay', value });
        node.send('n1', { type: 'r' + 2 });
      }";
    let mut run = open(document("code_broadcast", &format!("{RELAY}{code}"), json!([])));
    run.seek(MILLISECOND);
    let legend = run.instance().legend();
    let mut messages = run.frame().messages;
    messages.retain(|message| message.sent == 0);
    messages.sort_by(|a, b| a.id.cmp(&b.id));
    let labels: Vec<&str> =
        messages.iter().map(|message| &*legend[usize::from(message.kind)].label).collect();
    assert_eq!(labels, ["relay", "relay", "other type"]);
    assert!(
        message_body(&run, &messages[1])
            .contains(&BodyField { name: "value".to_owned(), json: "8".to_owned() })
    );
}
