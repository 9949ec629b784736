//! The `node` API and the globals.

use netsplit_interpreter::Level;

use super::*;

const PROXY: &str = "node.on('get', async (request) => {
    const { value } = await node.rpc('lin-kv', { type: 'read', key: 1 }, { timeout: 50 });
    node.reply(request, { value });
});";

#[test]
fn init_is_answered_and_handlers_get_their_types() {
    let mut node = TestNode::new(
        "console.log(node.id, node.peers);
        node.onInit(() => console.log('ready'));
        node.on('echo', (request) => node.reply(request, { echo: request.body.echo }));
        node.onMessage(({ body }) => console.log(body.type));",
    );
    assert_eq!(node.last_body(), json!({ "type": "init_ok", "in_reply_to": 1 }));
    node.receive(json!({ "type": "echo", "msg_id": 7, "echo": "é\n😀" }));
    assert_eq!(node.last_body(), json!({ "type": "echo_ok", "echo": "é\n😀", "in_reply_to": 7 }));
    node.receive(json!({ "type": "ack", "in_reply_to": 1 }));
    assert_eq!(node.logs(), ["n0 [ 'n1' ]", "ready", "ack"]);
}

#[test]
fn a_request_without_a_handler_is_refused_with_one_warning() {
    let mut node = TestNode::new("// This program does not read process.stdin.");
    for id in 0..2 {
        assert_eq!(node.receive(json!({ "type": "read", "msg_id": id })).last_body()["code"], 10);
    }
    assert_eq!(node.logs().len(), 1);
}

#[test]
fn copies_of_a_pending_rpc_succeed_fail_and_time_out_independently() {
    let mut node = TestNode::new(PROXY);
    let id = node.receive(json!({ "type": "get", "msg_id": 2 })).last_body()["msg_id"].clone();
    let success = json!({ "type": "read_ok", "in_reply_to": id, "value": 5 });
    assert_eq!(node.clone().receive(success.clone()).wait(100).last_body()["value"], 5);
    assert_eq!(
        node.clone()
            .receive(json!({ "type": "error", "in_reply_to": id, "code": 20, "text": "no" }))
            .last_body(),
        json!({ "type": "error", "in_reply_to": 2, "code": 20, "text": "no" })
    );
    assert_eq!(node.wait(49).last_body()["type"], "read");
    assert_eq!(node.wait(1).receive(success.clone()).last_body()["code"], 0);

    let mut restarted = TestNode::start(&Program::single(PROXY), Start { incarnation: 1, ..cluster_of(2) });
    restarted.receive(json!({ "type": "get", "msg_id": 3 })).receive(success);
    assert_eq!(restarted.last_body()["type"], "read", "the reply was for the earlier incarnation");
}

#[test]
fn timers_and_clocks_use_simulated_time() {
    let mut node = TestNode::new(
        "const log = (name) => console.log(name, performance.now());
        const interval = setInterval(log, 40, 'interval').unref();
        const postponed = setTimeout(log, 60, 'postponed');
        clearTimeout(+setTimeout(log, 5, 'canceled'));
        setTimeout(log, 0, 'zero');
        setImmediate(log, 'immediate');
        Promise.resolve('promise').then(log).then(() => process.nextTick(log, 'late tick'));
        process.nextTick(log, 'tick');
        node.sleep(50).then(() => postponed.refresh());
        setTimeout(() => { clearInterval(interval); console.log(new Date(), new Date(5).getHours()); }, 90);",
    );
    assert_eq!(
        node.wait(500).logs().join(", "),
        "tick 0, promise 0, late tick 0, immediate 0, zero 1, interval 40, interval 80, \
         2025-01-01T00:00:00.090Z 0, postponed 110"
    );
}

#[test]
fn random_numbers_depend_only_on_the_seed() {
    let program =
        Program::single("let sum = 0; for (let i = 0; i < 1000; i++) sum += Math.random(); console.log(sum)");
    let sum = |seed| TestNode::start(&program, Start { seed, ..cluster_of(2) }).logs().concat();
    assert_eq!(sum(1), sum(1));
    assert_ne!(sum(1), sum(1 + (1 << 40)));
    assert!((470.0..530.0).contains(&sum(0).parse::<f64>().unwrap()));
}

#[test]
fn the_disk_is_restored_written_and_synced() {
    let program = Program::single(
        "node.on('bump', async () => {
            node.disk.set('new', [node.disk.get('old') + 1]);
            node.disk.delete('old');
            await node.disk.sync();
            console.log(node.disk.keys());
        });",
    );
    let mut node =
        TestNode::start(&program, Start { disk: vec![("old".into(), "4".into())], ..cluster_of(2) });
    node.receive(json!({ "type": "bump" }));
    let write =
        |key: &str, value: Option<&str>| Effect::DiskWrite { key: key.into(), value: value.map(Into::into) };
    assert_eq!(node.effects[1..], [write("new", Some("[5]")), write("old", None), Effect::Sync(1)]);
    assert_eq!(node.handle(Input::Synced(1)).logs(), ["[ 'new' ]"]);
    node.runtime.set_disk_full(true);
    assert!(node.receive(json!({ "type": "bump" })).crash().message.contains("ENOSPC"));
}

#[test]
fn shown_values_are_merged() {
    let node = TestNode::new(
        "node.show({ role: 'leader', term: 1, vote: 2 }); node.show({ term: 3, vote: undefined })",
    );
    assert_eq!(
        node.effects[0],
        Effect::Show(vec![("role".into(), "leader".into()), ("term".into(), "3".into())])
    );
}

#[test]
fn console_entries_have_a_level_and_a_line() {
    let node = TestNode::new(
        "const a = { m: new Map([[1, new Set('x')]]) }; a.a = a;\nconsole.warn('%d%%', 5, a, null, 1n)",
    );
    let Effect::Log { level, text, location } = &node.effects[0] else { panic!("{:?}", node.effects) };
    assert_eq!(text, "5% { m: Map(1) { 1 => Set(1) { 'x' } }, a: [Circular] } null 1n");
    assert_eq!((*level, location.as_ref().unwrap().line), (Level::Warning, 2));
}
