//! Reproduces the measurements in Maelstrom's `doc/03-broadcast/02-performance.md`.

use netsplit_lab::run::code::TestPlan;
use netsplit_scenario::Code;
use serde_json::json;

use super::{assert_valid, is_soak, run, scenario};

/// Forwards each new value to every neighbor but its sender, without acknowledgments.
const FLOOD: &str = "
    const seen = new Set(), messages = [];
    let neighbors;
    node.on('topology', (request) => { neighbors = request.body.topology[node.id]; node.reply(request); });
    node.on('read', (request) => node.reply(request, { messages }));
    node.on('broadcast', (request) => {
        const { message, msg_id } = request.body;
        if (msg_id) node.reply(request);
        if (seen.has(message)) return;
        seen.add(message);
        messages.push(message);
        for (const id of neighbors) if (id !== request.src) node.send(id, { type: 'broadcast', message });
    });";

/// The soak averages ten full runs. Otherwise one short run has to do, which is noisier and has more final reads
/// per broadcast.
fn assert_figures(topology: &str, latency_ms: u32, messages_per_operation: f64, median_ms: f64) {
    let (seeds, seconds, tolerance) = if is_soak() { (10, 20, 0.1) } else { (1, 3, 0.2) };
    let (mut messages, mut median) = (0.0, 0.0);
    for seed in 1..=seeds {
        let options = json!({
            "node_count": 25, "rate": 100, "time_limit": seconds, "recovery_time": 10,
            "topology": topology, "latency": TestPlan::maelstrom_delay(latency_ms.into()), "seed": seed,
        });
        let results = assert_valid(&run(&scenario("broadcast", options, &Code::single(FLOOD))));
        messages += results.messages_per_operation.unwrap() / f64::from(seeds);
        median += results.stable_latency.unwrap().median as f64 / 1e6 / f64::from(seeds);
    }
    println!("{topology}: {messages:.2} messages per operation, median latency {median:.1} ms");
    assert!((messages / messages_per_operation - 1.0).abs() < tolerance);
    assert!((median / median_ms - 1.0).abs() < tolerance);
}

#[test]
fn grid() {
    assert_figures("grid", 100, 27.8, 452.0);
}

#[test]
fn tree4() {
    assert_figures("tree4", 100, 12.0, 386.0);
}

#[test]
fn line() {
    assert_figures("line", 10, 12.0, 86.0);
}
