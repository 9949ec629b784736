//! Slow programs run in short slices, and slicing never changes a run.

use netsplit_interpreter::work_done;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::spacetime::SpaceTimeBuilder;
use netsplit_lab::{Experiment, SeekTarget};
use serde_json::json;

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
    let document = json!({
        "version": 1, "seed": 1, "duration": duration, "network": { "latency": latency },
        "system": { "pattern": "code", "algorithm": "code_echo", "nodes": 2, "code": code },
    });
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
    assert_eq!((opened.events(), opened.matches_saved_hash()), (40, Some(true)));
}

#[test]
fn stepping_back_after_a_long_replay_starts_from_a_waypoint() {
    // A lightweight run has no snapshot except the first.
    let mut run = Experiment::open_lightweight(slow_run().document()).unwrap();
    let total = longest_slice(|| run.seek_toward(SeekTarget::Event(80), u64::MAX));
    let hash = run.trace_hash();
    run.seek(END);
    assert!(longest_slice(|| run.seek_toward(SeekTarget::Event(81), BUDGET)) < total / 10);
    assert!(longest_slice(|| run.step_back()) < total / 2, "{total}");
    assert_eq!(run.trace_hash(), hash);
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
