//! The waits that any system can have, because they concern only its clients, its links or the engine's worker queues.

use netsplit_protocols::parts::narration::{NarrationContext, Reason};
use netsplit_protocols::registry::Algorithm;
use netsplit_scenario::Mode;
use netsplit_sim::core::Core;
use netsplit_sim::fault::{Entry, Fault, FaultKind};
use netsplit_sim::view::{Arg, Text};

use super::symptoms::{self, backlog};
use crate::run::experiment::Experiment;

const CLIENTS_WAIT: &str = "why-clients-wait";
const LOSS: &str = "why-loss";
const LATENCY: &str = "why-latency";

/// Whether the wait with this id is a last resort. Any reason of the system itself says more.
pub(crate) fn is_fallback(id: &str) -> bool {
    [CLIENTS_WAIT, LOSS, LATENCY].contains(&id) || symptoms::IDS.contains(&id)
}

/// Whether the network has cut off or lost any message since a fault began.
pub(super) fn has_lost_messages(core: &Core, fault: &Fault) -> bool {
    core.first_blocked_times().last().is_some_and(|time| *time >= fault.at)
}

/// Describes the newest fault that makes links lossy or slow.
pub(super) fn network_wait(context: &NarrationContext<'_>) -> Option<Reason> {
    let describe = |index: &_| {
        let Entry::Fault(fault) = &context.core.entries[*index as usize] else { return None };
        match fault.kind {
            FaultKind::Loss(share) if has_lost_messages(context.core, fault) => {
                Some(Text::new(LOSS).with("percent", ((share * 100.0).round() as u64).max(1)))
            }
            FaultKind::Latency(delay) => Some(Text::new(LATENCY).with("delay", Arg::Time(delay))),
            _ => None,
        }
    };
    context.core.active.iter().rev().find_map(describe).map(Reason::degrading)
}

/// Returns all clients, and the other nodes that are running.
pub(super) fn clients_and_servers(
    context: &NarrationContext<'_>,
    algorithm: &Algorithm,
) -> (Vec<u32>, Vec<u32>) {
    let core = context.core;
    let is_client = |node: &u32| {
        algorithm.roles.get(usize::from(core.meta[*node as usize].role)).is_some_and(|role| role.client)
    };
    let present = (0..core.nodes.len() as u32).filter(|node| context.is_present(*node));
    let (clients, mut servers): (Vec<u32>, Vec<u32>) = present.partition(is_client);
    servers.retain(|server| context.is_running(*server));
    (clients, servers)
}

/// Describes the clients that are cut off, paused or crashed, and the backlog of a slow server, while a fault is active.
pub(super) fn common_waits(context: &NarrationContext<'_>, algorithm: &Algorithm) -> Vec<Reason> {
    let core = context.core;
    if core.active.is_empty() {
        return Vec::new();
    }
    let (clients, servers) = clients_and_servers(context, algorithm);
    let (mut cut_off, stopped): (Vec<u32>, Vec<u32>) =
        clients.iter().partition(|it| context.is_running(**it));
    cut_off.retain(|client| servers.iter().all(|server| !context.are_connected(*client, *server)));

    let mut waits = Vec::new();
    if !cut_off.is_empty() && !servers.is_empty() {
        let wait = Reason::blocking(Text::new("why-client-cut-off"));
        let is_everyone = cut_off.len() + stopped.len() == clients.len();
        let wait = if is_everyone { wait } else { wait.at_most_degrading() };
        waits.push(wait.by(cut_off));
    }
    waits.extend(backlog(context, &servers).filter(|wait| context.is_slow(wait.nodes[0])));
    let (paused, crashed): (Vec<u32>, Vec<u32>) = stopped.iter().partition(|it| core.nodes[**it as usize].up);
    if !paused.is_empty() {
        waits.push(Reason::degrading(Text::new("why-client-paused")).by(paused));
    }
    if !crashed.is_empty() {
        waits.push(Reason::tolerated(Text::new("why-client-stopped")).by(crashed));
    }
    waits
}

/// Explains why requests fail or wait, if the system has no reason of its own.
pub(super) fn clients_wait(run: &Experiment) -> Option<Reason> {
    symptoms::cause(run).or_else(|| all_clients_wait(run))
}

/// Returns the wait of clients that send nothing new, because all of them wait for a reply that a fault has held up.
fn all_clients_wait(run: &Experiment) -> Option<Reason> {
    let (workload, tally, now) = (&run.document().workload, run.tally(), run.now());
    let (elapsed, limit) = (now - tally.open_start_times().min()?.min(now), workload.timeout.0);
    let is_stuck = tally.overdue_count(now) >= workload.clients.into() && workload.mode != Mode::Open;
    let wait = Reason::blocking(Text::new(CLIENTS_WAIT)).with("limit", Arg::Time(limit));
    (is_stuck && elapsed <= limit && !run.simulation.core().active.is_empty()).then_some(wait)
}
