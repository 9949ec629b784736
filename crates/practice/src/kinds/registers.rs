//! Scripted runs of one quorum register, which two kinds of problem ask about.

use netsplit_checker::{Call, Event, Outcome};
use netsplit_lab::Experiment;
use netsplit_lab::scenario::Duration;
use netsplit_sim::small;
use netsplit_sim::time::MILLISECOND;
use serde::Serialize;
use serde_json::{Value, json};

use super::{ms, open};

const DURATION_MS: u32 = 1200;

/// The number of replicas, and the sizes of the read and write quorums.
#[derive(Clone, Copy, Serialize)]
pub(super) struct Quorums {
    pub n: usize,
    pub r: usize,
    pub w: usize,
}

/// An operation that has succeeded. Its times are in milliseconds.
#[derive(Clone, Copy, Serialize)]
pub(super) struct Operation {
    pub client: usize,
    pub is_write: bool,
    /// The value that it wrote or returned.
    pub value: u32,
    pub start: u32,
    pub end: u32,
}

pub(super) fn client_name(client: usize) -> String {
    format!("c{}", client + 1)
}

pub(super) fn replica_name(replica: usize) -> String {
    format!("n{}", replica + 1)
}

pub(super) fn read(client: usize, time: u32) -> Value {
    json!({"at": ms(time), "client": client_name(client), "f": "read", "key": "x"})
}

/// `value` must not be 0, which asks the workload to generate a value.
pub(super) fn write(client: usize, time: u32, value: u32) -> Value {
    json!({"at": ms(time), "client": client_name(client), "f": "write", "key": "x", "value": value})
}

/// Returns a link on which a Read, a Response, a Write and an Ack take these times (ms).
pub(super) fn link(client: usize, replica: usize, latencies: [u32; 4]) -> Value {
    let [read, response, write, ack] = latencies.map(ms);
    let messages = json!({"Read": read, "Response": response, "Write": write, "Ack": ack});
    json!({"from": client_name(client), "to": replica_name(replica), "messages": messages})
}

/// Starts a run in which the clients send only `requests`, and reads do not write back.
pub(super) fn start(
    quorums: Quorums,
    clients: usize,
    links: &[Value],
    requests: &[Value],
) -> Option<Experiment> {
    let params = json!({"copies": quorums.n, "r": quorums.r, "w": quorums.w, "write_back": false});
    open(json!({
        "version": 1,
        "duration": ms(DURATION_MS),
        "system": {"pattern": "replication", "algorithm": "quorum_registers", "nodes": quorums.n, "params": params},
        "network": {"latency": "10ms"},
        "topology": {"links": links},
        "workload": {"clients": clients, "mode": "open", "rate": 1, "start": "60s", "timeout": "2s", "retries": 0},
        "operations": requests,
    }))
}

/// Returns the operations that have succeeded so far, in the order of their starts, which must all differ.
pub(super) fn operations(run: &Experiment) -> Vec<Operation> {
    let records = run.instance().history().records();
    let mut operations = Vec::new();
    for record in records {
        let Event::Complete { invoke, outcome: Outcome::Ok(result) } = record.entry else { continue };
        let (is_write, value) = match (&records[invoke].entry, result) {
            (Event::Invoke(Call::Write { value, .. }), _) => (true, *value),
            (_, Some(value)) => (false, value),
            _ => continue,
        };
        let [start, end] = [records[invoke].time, record.time].map(|time| (time / MILLISECOND) as u32);
        // The history numbers its processes in the order of their first operations, so the script supplies the client.
        let request =
            run.document().operations.iter().find(|it| it.at == Duration::from_nanos(records[invoke].time));
        let client =
            request.and_then(|it| it.client.strip_prefix('c')?.parse::<usize>().ok()?.checked_sub(1));
        operations.extend(client.map(|client| Operation {
            client,
            is_write,
            value: value as u32,
            start,
            end,
        }));
    }
    small::sort_by_key(&mut operations, |operation| operation.start.into());
    operations
}
