//! Slow programs run in short slices, and slicing never changes a run.

use netsplit_interpreter::work_done;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::causality::causal_past;
use netsplit_lab::present::spacetime::SpaceTimeBuilder;
use netsplit_lab::run::experiment::Editor;
use netsplit_lab::run::experiment::bookmark::matches_saved_hash;
use netsplit_lab::run::experiment::pacing::position_before;
use netsplit_lab::run::marks::EventMark;
use netsplit_lab::scenario::Fault;
use netsplit_lab::{Experiment, Options, SeekTarget};
use serde_json::{Value, json};

const END: u64 = 100_000_000;
const BUDGET: u64 = 100;

/// Opens a run in which time stands still at 10 ms, while two nodes pass a message back and forth.
fn slow_run() -> Experiment {
    let code = "node.on('ping', ({ src, body: { left } }) => {
            for (let i = 0; i < 10000; i++);
            if (left > 0) node.send(src, { type: 'ping', left: left - 1 });
        });
        if (node.id === 'n0') setTimeout(() => node.send('n1', { type: 'ping', left: 80 }), 10);";
    open(code, "2s", "0ms")
}

fn open(code: &str, duration: &str, latency: &str) -> Experiment {
    open_document(&json!({
        "version": 1, "seed": 1, "duration": duration, "network": { "latency": latency },
        "system": { "pattern": "code", "algorithm": "code_echo", "nodes": 2, "code": code },
    }))
}

fn open_document(document: &Value) -> Experiment {
    Experiment::open(&netsplit_scenario::read(&document.to_string(), catalog()).unwrap()).unwrap()
}

/// Calls `slice` until it returns true. Returns the most work that one call did.
fn longest_slice(mut slice: impl FnMut() -> bool) -> u64 {
    let mut longest = 0;
    loop {
        let before = work_done();
        let is_done = slice();
        longest = longest.max(work_done() - before);
        if is_done {
            return longest;
        }
    }
}

#[test]
fn playing_and_replaying_yield_even_while_time_stands_still() {
    let (mut whole, mut sliced) = (slow_run(), slow_run());
    let total = longest_slice(|| whole.advance(END, u64::MAX).done);
    assert!(longest_slice(|| sliced.advance(END, BUDGET).done) < total / 2, "{total}");
    assert_eq!(sliced.trace_hash(), whole.trace_hash());

    let mut diagram = SpaceTimeBuilder::new(&sliced, 0, END, 40);
    assert!(longest_slice(|| diagram.advance(&sliced, BUDGET)) < total / 20);
    assert!(longest_slice(|| sliced.step_back()) < total / 2, "work should trigger a snapshot");
}

#[test]
fn a_link_opens_at_its_exact_event_in_slices() {
    let mut original = slow_run();
    let total = longest_slice(|| original.seek_toward(SeekTarget::Event(40), u64::MAX));
    let mut opened = Experiment::open(&original.scenario()).unwrap();
    assert!(longest_slice(|| opened.seek_toward(SeekTarget::SavedCursor, BUDGET)) < total / 10);
    assert_eq!((opened.events(), matches_saved_hash(&opened)), (40, Some(true)));
}

#[test]
fn stepping_back_after_a_long_replay_starts_from_a_waypoint() {
    // A lightweight run has no snapshot except the first.
    let mut run = Experiment::open_with(slow_run().document(), Options::LIGHTWEIGHT).unwrap();
    let total = longest_slice(|| run.seek_toward(SeekTarget::Event(80), u64::MAX));
    let hash = run.trace_hash();
    run.seek(END);
    assert!(longest_slice(|| run.seek_toward(SeekTarget::Event(81), BUDGET)) < total / 10);
    assert!(longest_slice(|| run.step_back()) < total / 2, "{total}");
    assert_eq!(run.trace_hash(), hash);
}

/// Opens a run of eight nodes that are slow to start and to answer.
fn run_with_fault(fault: &Value) -> Experiment {
    let code = "const spin = () => { for (let i = 0; i < 20000; i++); };
        spin();
        node.on('echo', (request) => { spin(); node.reply(request, { echo: request.body.echo }); });";
    open_document(&json!({
        "version": 1, "seed": 1, "duration": "2s", "faults": [fault], "workload": { "clients": 8, "rate": 300 },
        "system": { "pattern": "code", "algorithm": "code_echo", "nodes": 8, "code": code },
    }))
}

fn fault_on_all(kind: &str, at: &str) -> Value {
    let nodes: Vec<_> = (0..8).map(|index| format!("n{index}")).collect();
    json!({ "at": at, "for": "30ms", "kind": kind, "nodes": nodes })
}

#[test]
fn no_fault_runs_several_programs_in_one_slice() {
    let longest = |fault: &Value| {
        let mut run = run_with_fault(fault);
        let work = longest_slice(|| run.seek_toward(SeekTarget::Time(END), 0));
        assert!(run.tally().ok > 0, "{fault}");
        work
    };
    let without_fault = longest(&fault_on_all("crash", "1s"));
    for fault in [
        fault_on_all("crash", "1ms"),
        fault_on_all("crash", "0s"),
        fault_on_all("pause", "1ms"),
        fault_on_all("pause", "0s"),
        json!({ "at": "0s", "kind": "restart", "nodes": ["n0", "n1", "n2", "n3"] }),
        json!({ "at": "0s", "kind": "crash", "node": "leader" }),
    ] {
        assert!(longest(&fault) < 2 * without_fault, "{fault}");
    }
}

#[test]
fn inspecting_the_past_runs_no_code_and_agrees_with_a_replay() {
    let mut run = run_with_fault(&fault_on_all("crash", "20ms"));
    run.seek(END);
    // The edit must also remove the old future from the step log.
    run.seek(END / 4);
    run.edit().end_fault(0);
    // A lightweight run has no step log.
    let mut replayed = Experiment::open_with(run.document(), Options::LIGHTWEIGHT).unwrap();
    let inspect = |run: &mut Experiment| {
        run.seek(END);
        run.seek(END * 3 / 4);
        let before = work_done();
        let pasts = [25, 45, run.events()].map(|event| causal_past(run, event, 1).unwrap());
        ((pasts, run.operation_counts()), work_done() - before)
    };
    assert_eq!(inspect(&mut run), (inspect(&mut replayed).0, 0));
}

#[test]
fn the_previous_position_is_known_without_a_replay() {
    let mut run = run_with_fault(&fault_on_all("crash", "1ms"));
    run.step();
    while run.now() < END / 2 {
        let previous = EventMark { event: run.events(), time: run.now() };
        if run.step() {
            assert_eq!(position_before(&run, run.events()), Some(previous));
        }
    }
}

#[test]
fn an_edit_without_replay_runs_no_code_and_gives_the_same_run() {
    let mut original = run_with_fault(&fault_on_all("pause", "40ms"));
    original.seek(END);
    original.seek(END / 2);
    let edits: [fn(&mut Editor<'_>, Fault); 3] = [
        |editor, _| editor.end_fault(0),
        |editor, _| editor.remove_fault(0),
        |editor, fault| assert_eq!(editor.inject(fault).unwrap(), 1),
    ];
    let fault = &original.document().faults[0];
    for edit in edits {
        let (mut replayed, mut deferred) = (original.fork(), original.fork());
        edit(&mut replayed.edit(), fault.clone());
        let before = work_done();
        edit(&mut deferred.edit_at(END / 2), fault.clone());
        assert_eq!(work_done(), before);
        let [replayed, deferred] = [replayed, deferred].map(|mut run| {
            run.seek(END);
            (run.scenario(), run.operation_counts())
        });
        assert_eq!(deferred, replayed);
    }
}

#[test]
fn messages_cannot_pile_up_without_limit() {
    if std::env::var_os("NETSPLIT_SOAK").is_none() {
        return;
    }
    let code = r#"const line = `{"src":"n0","dest":"n1","body":{"type":"x","data":"${'x'.repeat(1e6)}"}}\n`;
        if (node.id === 'n0') setInterval(() => process.stdout.write(line), 100);"#;
    let mut run = open(code, "9s", "10s");
    run.seek(run.duration());
    assert_eq!(run.limit(), Some(netsplit_system_maelstrom::BACKLOG_LIMIT));
}
