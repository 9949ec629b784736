//! Finds the cause of failed or overdue requests among those that any system can have: a stranded client, a client
//! timeout that is too short, a hot key or an overloaded server.

use netsplit_protocols::parts::names;
use netsplit_protocols::parts::narration::{NarrationContext, Reason};
use netsplit_sim::declare::Value;
use netsplit_sim::fault::Entry;
use netsplit_sim::history::OutcomeCounts;
use netsplit_sim::math;
use netsplit_sim::time::SECOND;
use netsplit_sim::view::{Arg, Text};

use super::common::clients_and_servers;
use crate::run::experiment::Experiment;

const STRANDED: &str = "why-client-stranded";
const BELOW_ROUND_TRIP: &str = "why-timeout-round-trip";
const BELOW_SERVICE_TIME: &str = "why-timeout-service";
const HOT_KEY: &str = "why-hot-key";
const BACKLOG: &str = "why-backlog";
pub(super) const IDS: [&str; 5] = [STRANDED, BELOW_ROUND_TRIP, BELOW_SERVICE_TIME, HOT_KEY, BACKLOG];

/// A client that reaches most servers is stranded once this many of its requests have failed in a row.
const MIN_FAILURES: usize = 5;
/// A shorter queue is not worth a caption.
const MIN_BACKLOG: u32 = 8;
/// A server has capacity to spare if the longest queue is this many times its own.
const SPARE_RATIO: u32 = 4;
/// A key is hot if it gets this share of the requests.
const MIN_HOT_SHARE: f64 = 0.15;
/// Without a fault or a backlog, a request is assumed to take no more than this many round trips.
const MAX_ROUND_TRIPS: u64 = 3;

pub(super) fn cause(run: &Experiment) -> Option<Reason> {
    let (instance, now) = (run.instance(), run.now());
    let simulation = instance.numbering.simulation_in(run.simulation.as_ref());
    let (core, OutcomeCounts { ok, failed }) = (simulation.core(), run.tally().last_second(now));
    let has_extra_traffic = core.traffic.extra_permille > 0 || core.traffic.hot_permille > 0;
    if failed == 0 && !has_extra_traffic && run.tally().overdue_start_times(now).next().is_none() {
        return None;
    }
    let context = NarrationContext::new(simulation, instance.settings());
    let (mut clients, servers) = clients_and_servers(&context, instance.algorithm());
    clients.retain(|client| context.is_running(*client));
    let backlog = backlog(&context, &servers);
    let round_trips = if backlog.is_none() && core.active.is_empty() { MAX_ROUND_TRIPS } else { 1 };
    let short_timeout = || {
        let wait = short_timeout(run, &context, &servers, round_trips)?;
        Some(if ok > failed { wait.at_most_degrading() } else { wait })
    };
    stranded_client(run, &context, &clients, &servers)
        .or_else(short_timeout)
        .or_else(|| backlog.map(|wait| hot_key(run, &context, &servers, wait.nodes[0]).unwrap_or(wait)))
}

/// Describes a client that a fault has left with only some of the servers, and that has not been served since.
fn stranded_client(
    run: &Experiment,
    context: &NarrationContext<'_>,
    clients: &[u32],
    servers: &[u32],
) -> Option<Reason> {
    let (core, tally) = (context.core, run.tally());
    let cut_at = |index: &u32| match &core.entries[*index as usize] {
        Entry::Fault(fault) => core.cut_effect(fault).map(|_| fault.at),
        Entry::Action(..) => None,
    };
    let since = core.active.iter().filter_map(cut_at).min()?;
    let is_any_overdue = tally.overdue_start_times(core.now).any(|start| start >= since);
    clients.iter().find_map(|&client| {
        let (reached, unreached): (Vec<u32>, Vec<u32>) =
            servers.iter().partition(|it| context.are_connected(client, **it));
        if reached.is_empty() || unreached.is_empty() {
            return None;
        }
        let ended = run.recorder.requests.ended_after(tally.ok + tally.failed, since);
        let mut own = ended.filter(|it| it.client == client);
        let is_unserved = if reached.len() <= unreached.len() {
            let latest = own.next();
            latest.is_some_and(|it| it.failure.is_some())
                || is_any_overdue && latest.is_none_or(|it| !it.is_recent(core.now))
        } else {
            // On the larger side, a few failures may only be left over from a failover.
            own.take(MIN_FAILURES).filter(|it| it.failure.is_some()).count() == MIN_FAILURES
        };
        let wait = Reason::degrading(Text::new(STRANDED)).by([client]).awaiting(unreached);
        is_unserved.then(|| wait.with_nodes("reached", reached))
    })
}

/// Describes a client that has just timed out, if its timeout leaves no time for this many requests to the nearest server.
fn short_timeout(
    run: &Experiment,
    context: &NarrationContext<'_>,
    servers: &[u32],
    round_trips: u64,
) -> Option<Reason> {
    let (tally, timeout) = (run.tally(), run.scenario.workload.timeout.0);
    let mut ended =
        run.recorder.requests.ended_after(tally.ok + tally.failed, run.now().saturating_sub(SECOND));
    let client = ended.find(|it| it.failure.is_some() && it.latency >= timeout && timeout > 0)?.client;
    let trip = servers.iter().map(|server| context.round_trip(client, *server)).min()?;
    let service = match context.settings().get("service") {
        Some(Value::Duration(time)) => *time,
        Some(Value::Distribution(times)) => times.mean() as u64,
        _ => 0,
    };
    let (id, time) = if service > trip { (BELOW_SERVICE_TIME, service) } else { (BELOW_ROUND_TRIP, trip) };
    let text = Text::new(id).with("timeout", Arg::Time(timeout)).with("time", Arg::Time(time));
    (timeout / round_trips <= trip.saturating_add(service)).then(|| Reason::blocking(text))
}

/// Describes the longest queue, if it is long.
pub(super) fn backlog(context: &NarrationContext<'_>, servers: &[u32]) -> Option<Reason> {
    let queues = servers.iter().map(|server| (context.status(*server).waiting, *server));
    let (count, server) = queues.max().filter(|(count, _)| *count >= MIN_BACKLOG)?;
    Some(Reason::degrading(Text::new(BACKLOG)).by([server]).with("count", count))
}

/// Explains the backlog of a server by the most popular key, if it stores that key and a server that does not has little to do.
fn hot_key(run: &Experiment, context: &NarrationContext<'_>, servers: &[u32], busy: u32) -> Option<Reason> {
    let (core, workload) = (context.core, &run.scenario.workload);
    let key = if core.traffic.hot_permille > 0 { core.traffic.hot_key } else { 0 };
    let forced = f64::from(core.traffic.hot_permille) / 1000.0;
    let share = forced + (1.0 - forced) * zipf_share(key + 1, workload.keys, workload.skew);
    if share < MIN_HOT_SHARE || forced == 0.0 && workload.skew == 0.0 && workload.keys > 1 {
        return None;
    }
    let location = context.simulation().locate_key(&names::raw_key(key))?;
    let stores_key = |node: u32| location.owner == Some(node) || location.replicas.contains(&node);
    let (role, queued) = (|node: u32| core.meta[node as usize].role, |node| context.status(node).waiting);
    let is_idle = |node: &u32| {
        role(*node) == role(busy) && !stores_key(*node) && queued(*node) * SPARE_RATIO <= queued(busy)
    };
    let text = Text::new(HOT_KEY).with("key", key).with("percent", (share * 100.0).round() as u64);
    (stores_key(busy) && servers.iter().any(is_idle))
        .then(|| Reason::degrading(text).by([busy]).with("count", queued(busy)))
}

/// Estimates the share of the requests that go to the key with this rank, which starts at 1.
fn zipf_share(rank: u64, keys: u32, skew: f64) -> f64 {
    // Later keys have nearly the same weight as their neighbors, so they are summed in ever larger groups.
    let (mut total, mut counted) = (0.0, 0);
    while counted < keys {
        let size = (1 + counted / 8).min(keys - counted);
        total += f64::from(size) * math::pow(f64::from(counted) + f64::from(size + 1) / 2.0, -skew);
        counted += size;
    }
    math::pow(rank as f64, -skew) / total
}
