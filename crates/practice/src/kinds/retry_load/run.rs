//! Runs a chain of services as a design, and reads the calls from the trace of its first request.

use netsplit_lab::present::design;
use netsplit_lab::scenario::{Duration, Scenario};
use netsplit_sim::time::{MILLISECOND, Nanos};
use serde_json::{Value, json};

use super::{Call, Chain};
use crate::dice::Dice;
use crate::kinds::{open, paused_at};

/// Requests arrive at random, and in most runs the first one ends before the second one starts.
const MAX_RUNS: usize = 100;
/// The run opens this long before the request starts, and ends at least this long after it has ended.
const MARGIN: Nanos = 10 * MILLISECOND;
/// Far longer than any request takes, so that every failure is an error response.
const TIMEOUT: &str = "5s";

/// Returns a run with exactly one request, and that request's calls in each layer.
pub(super) fn trace(dice: &mut Dice, chain: &Chain) -> Option<(Scenario, Vec<Vec<Call>>)> {
    (0..MAX_RUNS).find_map(|_| first_request(document(dice, chain), chain))
}

fn document(dice: &mut Dice, chain: &Chain) -> Value {
    let Chain { names, retries, fallback } = chain;
    let mut parts = vec![json!({
        "name": names[0],
        "system": "users",
        "nodes": 1,
        "params": {"rate": 0.3, "write_share": 1, "timeout": TIMEOUT, "retries": retries[0]},
        "calls": names[1],
    })];
    for layer in 1..retries.len() {
        let mut step =
            json!({"do": "call", "to": names[layer + 1], "timeout": TIMEOUT, "retries": retries[layer]});
        if *fallback == Some(layer) {
            step["on_failure"] = "continue".into();
        }
        parts.push(json!({"name": names[layer], "system": "service", "nodes": 1, "params": {"work": "5ms"}, "steps": [step]}));
    }
    // An API that declines everything answers each call with an error. A crashed service would not receive the calls.
    let params = json!({"effect": "none", "work": "5ms", "decline_share": 1});
    parts.push(json!({"name": names[retries.len()], "system": "api", "params": params}));
    json!({
        "version": 1,
        "seed": dice.roll(1..=999_999),
        "duration": "10s",
        "network": {"latency": "10ms"},
        "systems": parts,
    })
}

fn first_request(document: Value, chain: &Chain) -> Option<(Scenario, Vec<Vec<Call>>)> {
    let mut run = open(document)?;
    run.seek(run.duration());
    let spans = design::waterfall(&run, 1)?.spans;
    let start = spans[0].start_ns.checked_sub(MARGIN)?;
    let end = (spans[0].end_ns + MARGIN).next_multiple_of(MARGIN);
    let next_start = design::waterfall(&run, 2).map_or(run.duration(), |next| next.spans[0].start_ns);
    if next_start <= end {
        return None;
    }
    let mut calls: Vec<Vec<Call>> = chain.retries.iter().map(|_| Vec::new()).collect();
    // A span comes directly before those that it caused, so a call's parent is the latest call in the layer above.
    for span in spans.iter().filter(|span| span.kind == "attempt") {
        let layer = chain.names[1..].iter().position(|name| *name == span.part)?;
        let parent = layer.checked_sub(1).map_or(0, |above| calls[above].len() - 1);
        calls[layer].push(Call { parent, is_retry: span.attempt > 1 });
    }
    let scenario = Scenario { duration: Duration::from_nanos(end), ..paused_at(run.document(), start) };
    Some((scenario, calls))
}
