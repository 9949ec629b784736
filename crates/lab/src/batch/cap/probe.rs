//! Tests availability during a partition, by sending a write and a read to every live server in a fork of the
//! run.

use netsplit_checker::{Event, Outcome};
use netsplit_protocols::parts::names;
use netsplit_scenario::{Duration, Operation};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::batch::cap::Side;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{Frame, NodeFrame};
use crate::run::experiment::Experiment;

/// The longest time to wait for a response.
pub(super) const MAX_RESPONSE_TIME: Nanos = 30_000_000_000;
/// The timeout to assume if the workload has none.
const FALLBACK_TIMEOUT: Nanos = 10_000_000_000;
/// Extra time after the last retry has timed out.
const GRACE_PERIOD: Nanos = 1_000_000;
const MAX_PROBED_SERVERS: usize = 60;
/// The maximum number of events to simulate in a fork.
const FORK_EVENT_BUDGET: u64 = 2_000_000;
const PROBE_KEY: &str = "probe";

/// The result of probing all sides of a partition once.
pub(super) struct ProbeResult {
    /// The sides, largest first. Their request counts are zero.
    pub sides: Vec<Side>,
    /// The node ids on each of `sides`, including clients.
    pub side_members: Vec<Vec<u32>>,
    pub probed_count: u64,
    /// The names of the servers that failed the write or the read.
    pub failed_servers: Vec<String>,
}

/// A server to probe, and the client that sends the requests.
struct Target<'a> {
    server: &'a str,
    client: &'a str,
}

/// Probes the partition that is active at the cursor.
pub(super) fn probe(experiment: &Experiment) -> ProbeResult {
    let frame = experiment.frame();
    // Nodes that have not joined the cluster belong to no side.
    let server_names = |members: &[u32]| -> Vec<String> {
        let servers = nodes(&frame, members).filter(|node| node.is_present() && !node.client);
        servers.map(|node| node.name.clone()).collect()
    };
    let mut side_members =
        frame.partitions.first().map_or_else(Vec::new, |partition| partition.sides.clone());
    side_members.retain(|members| nodes(&frame, members).any(|node| node.is_present()));
    // Subtracting from the maximum sorts the largest side first.
    small::sort_by_key(&mut side_members, |members| u64::MAX - server_names(members).len() as u64);

    let targets = choose_targets(&frame, &side_members);
    ProbeResult {
        sides: side_members
            .iter()
            .map(|members| Side { servers: server_names(members), ..Side::default() })
            .collect(),
        probed_count: targets.len() as u64,
        failed_servers: send_probes(experiment.fork(), &targets),
        side_members,
    }
}

fn nodes<'a>(frame: &'a Frame, ids: &[u32]) -> impl Iterator<Item = &'a NodeFrame> {
    ids.iter().filter_map(|id| frame.nodes.iter().find(|node| node.id == *id))
}

/// Assigns each live server a live client on its side, round-robin. Sides without a client are skipped.
fn choose_targets<'a>(frame: &'a Frame, side_members: &[Vec<u32>]) -> Vec<Target<'a>> {
    let mut targets = Vec::new();
    for members in side_members {
        let live_nodes = || nodes(frame, members).filter(|node| node.status() == NodeStatus::Up);
        let clients: Vec<&NodeFrame> = live_nodes().filter(|node| node.client).collect();
        if clients.is_empty() {
            continue;
        }
        for (index, server) in live_nodes().enumerate().filter(|(_, node)| !node.client) {
            targets.push(Target { server: &server.name, client: &clients[index % clients.len()].name });
        }
    }
    targets.truncate(MAX_PROBED_SERVERS);
    targets
}

/// Runs a write and a read against each target, and returns the servers for which either did not succeed.
fn send_probes(mut fork: Experiment, targets: &[Target<'_>]) -> Vec<String> {
    for target in targets {
        for function in ["write", "read"] {
            let at = Duration(fork.now() + 1);
            fork.scenario.operations.push(Operation {
                at,
                client: target.client.to_owned(),
                f: function.to_owned(),
                key: Some(PROBE_KEY.to_owned()),
                value: None,
                node: Some(target.server.to_owned()),
            });
        }
    }
    fork.rebuild_timeline();

    let workload = &fork.scenario.workload;
    let timeout = if workload.timeout.0 == 0 { FALLBACK_TIMEOUT } else { workload.timeout.0 };
    let attempts = u64::from(workload.retries) + 1;
    let time_limit = ((timeout + workload.backoff.0) * attempts + GRACE_PERIOD).min(MAX_RESPONSE_TIME);
    let first_new_record = fork.instance().history().records().len();
    fork.advance(fork.now() + time_limit, FORK_EVENT_BUDGET);

    let records = fork.instance().history().records();
    let key = names::pack(PROBE_KEY);
    let is_probe = |index: &usize| matches!(&records[*index].entry, Event::Invoke(call) if call.key() == key);
    let succeeded = |probe: usize| {
        records[probe..].iter().any(
            |record| matches!(&record.entry, Event::Complete { invoke, outcome: Outcome::Ok(_) } if *invoke == probe),
        )
    };
    // The history has two probes for each target, in the order in which they were scheduled.
    let successes: Vec<bool> = (first_new_record..records.len()).filter(is_probe).map(succeeded).collect();
    let failures = targets.iter().zip(successes.chunks(2)).filter(|(_, pair)| pair.contains(&false));
    failures.map(|(target, _)| target.server.to_owned()).collect()
}
