//! Runs a leader that loses its followers one by one and then crashes, and an operator who promotes one of them.

use netsplit_checker::Event;
use netsplit_lab::Experiment;
use netsplit_protocols::parts::host::Hosted;
use netsplit_protocols::systems::single_leader::Server;
use netsplit_sim::Cluster;
use netsplit_sim::time::MILLISECOND;
use serde_json::{Value, json};

use super::{Failover, Replication, SERVERS, WRITES, Writes};
use crate::dice::Dice;
use crate::kinds::{ms, open};

/// The time between two writes, which is enough to replicate one or to fall back to asynchronous replication.
const INTERVAL_MS: u32 = 200;
/// The times from the crash to the promotion, to the old leader's restart and to the end of the run.
const PROMOTION_MS: u32 = 200;
const RESTART_MS: u32 = 500;
const END_MS: u32 = 1200;

/// Simulates a random failover. Returns nothing if the servers do not agree on a log afterward.
pub(super) fn simulate(dice: &mut Dice, mode: &'static str) -> Option<Failover> {
    let followers = dice.roll(2..=3);
    let is_synchronous = mode == "synchronous";
    let confirmations = if is_synchronous { dice.roll(1..=followers - 1) } else { 1 };
    let replication = Replication { mode, confirmations };
    let successor = dice.roll(1..=followers) as usize;
    // A leader that does not wait for followers fails to acknowledge only the writes that it is still syncing.
    let late_writes = if is_synchronous { 0 } else { dice.roll(0..=2) };
    let early_writes = dice.roll(6..=WRITES.len() as u32) - late_writes;
    let shortest_log = early_writes.saturating_sub(4).max(1);
    let lengths = Vec::from_iter((0..followers).map(|_| dice.roll(shortest_log..=early_writes)));

    let crash = (early_writes + 1) * INTERVAL_MS;
    let early_times = (1..=early_writes).map(|position| position * INTERVAL_MS);
    let times =
        Vec::from_iter(early_times.chain([crash - 30, crash - 20].into_iter().take(late_writes as usize)));
    let mut run = open(document(replication, &times, &lengths, crash, successor))?;

    // A crashed server has no log in memory. Nothing changes between this moment and the promotion.
    run.seek(u64::from(crash - 1) * MILLISECOND);
    let logs_at_crash = logs(&run, lengths.len() + 1)?;
    run.seek(run.duration());
    let final_logs = logs(&run, lengths.len() + 1)?;
    final_logs.iter().all(|log| *log == final_logs[0]).then(|| Failover {
        scenario: run.document().clone(),
        cursor: u64::from(crash + PROMOTION_MS - 10) * MILLISECOND,
        replication,
        logs: logs_at_crash,
        acked_writes: acked_writes(&run),
        successor,
        final_log: final_logs[0].clone(),
    })
}

/// Returns a run with writes at these `times`, in which each follower is cut off once its log has its length.
fn document(replication: Replication, times: &[u32], lengths: &[u32], crash: u32, successor: usize) -> Value {
    let write = |(index, time): (usize, &u32)| {
        json!({
            "at": ms(*time), "client": format!("c{}", index % 3 + 1), "node": SERVERS[0],
            "f": "write", "key": WRITES[index], "value": (index + 1).to_string(),
        })
    };
    let cut = |(follower, length): (&&str, &u32)| {
        let start = (length + 1) * INTERVAL_MS - 50;
        let link = format!("{}<>{follower}", SERVERS[0]);
        json!({"at": ms(start), "for": ms(crash + PROMOTION_MS / 2 - start), "kind": "cut", "link": link})
    };
    let mut faults = Vec::from_iter(SERVERS[1..].iter().zip(lengths).map(cut));
    faults.push(json!({"at": ms(crash), "for": ms(RESTART_MS), "kind": "crash", "node": SERVERS[0]}));
    let params = json!({
        "replication": replication.mode, "confirmations": replication.confirmations, "fallback": "100ms",
        "failover": "by_hand", "successor": "any", "sync": "40ms", "heartbeat": "100ms",
    });
    json!({
        "version": 1,
        "duration": ms(crash + END_MS),
        "system": {"pattern": "replication", "algorithm": "single_leader", "nodes": lengths.len() + 1, "params": params},
        // A stream would deliver the old leader's entries once its links heal.
        "network": {"latency": "5ms", "transport": "datagram"},
        "workload": {"clients": 3, "mode": "open", "rate": 1, "start": "60s", "timeout": "1s", "retries": 0},
        "operations": Vec::from_iter(times.iter().enumerate().map(write)),
        "faults": faults,
        "actions": [{"at": ms(crash + PROMOTION_MS), "kind": "promote", "node": SERVERS[successor]}],
    })
}

/// Returns the key of each write, in the order of [`WRITES`].
fn keys(run: &Experiment) -> Vec<u64> {
    let records = run.instance().history().records().iter();
    Vec::from_iter(records.filter_map(|record| match &record.entry {
        Event::Invoke(call) => call.key(),
        Event::Complete { .. } => None,
    }))
}

fn name(keys: &[u64], key: u64) -> Option<&'static str> {
    Some(WRITES[keys.iter().position(|other| *other == key)?])
}

fn logs(run: &Experiment, server_count: usize) -> Option<Vec<Writes>> {
    let cluster: &Cluster<Hosted<Server>> = run.simulation().as_cluster()?.downcast_ref()?;
    let keys = keys(run);
    let log =
        |node: &Hosted<Server>| node.server()?.log.iter().map(|it| name(&keys, it.operation.key)).collect();
    cluster.nodes()[..server_count].iter().map(log).collect()
}

fn acked_writes(run: &Experiment) -> Writes {
    let (history, keys) = (run.instance().history(), keys(run));
    let successes = history.records().iter().filter(|record| record.succeeded() == Some(true));
    successes.filter_map(|record| name(&keys, history.call(record)?.key()?)).collect()
}
