//! Says how each fault affects replicas that never wait for each other.

use netsplit_parts::client::Route;
use netsplit_parts::narration::{Cost, NarrationContext, Narrator, Reason, WhatIf};
use netsplit_sim::declare::Aspect;
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Arg, Text};

use crate::{Config, Replica};

/// Repairs are routine, and a replica decides nothing else.
pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, |_, _| None).with_costs(&[Cost::Peak("divergent_keys"), Cost::Peak("discarded")]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let replicas = context.servers::<Replica>().into_iter().map(|(node, _)| node);
    let (running, stopped): (Vec<u32>, Vec<u32>) = replicas.partition(|node| context.is_running(*node));
    reasons.extend(failing_requests(context, &running));
    reasons.extend(cut_link(context, &running));
    reasons.extend(running.iter().filter_map(|node| local_fault(context, *node)));
    reasons.extend(lost_disk(context, Config::of(context.settings()).interval));
    if !stopped.is_empty() && !running.is_empty() {
        reasons
            .push(about_interval(Reason::tolerated(Text::new("why-anti-entropy-absent")).awaiting(stopped)));
    }
    reasons.push(Reason::standing_rule(Text::new("why-anti-entropy-rule")).setting("interval"));
    reasons.push(about_interval(Reason::risk(Aspect::Consistency, Text::new("why-anti-entropy-stale"))));
    reasons.push(about_interval(Reason::risk(Aspect::Durability, Text::new("why-anti-entropy-one-copy"))));
}

fn about_interval(reason: Reason) -> Reason {
    reason.setting("interval").what_if(WhatIf::new("why-anti-entropy-if-interval").scale("interval", 0.25))
}

/// Reports the clients that send requests to a replica that they cannot reach, although they could reach another.
fn failing_requests(context: &NarrationContext<'_>, running: &[u32]) -> Option<Reason> {
    if running.is_empty() {
        return Some(Reason::blocking(Text::new("why-anti-entropy-no-replica")));
    }
    let clients = context.clients::<Replica>();
    clients.iter().enumerate().find_map(|(index, (node, client))| {
        let config = client.config();
        let (id, targets) = match config.route {
            Route::Sticky => (
                "why-anti-entropy-sticky",
                std::slice::from_ref(&config.targets[index % config.targets.len()]),
            ),
            _ => ("why-anti-entropy-any", &config.targets[..]),
        };
        let reaches = |replica: &u32| context.are_connected(*node, *replica);
        let unreachable = Vec::from_iter(targets.iter().map(|target| target.0).filter(|it| !reaches(it)));
        (!unreachable.is_empty() && running.iter().any(reaches))
            .then(|| Reason::degrading(Text::new(id)).by([*node]).awaiting(unreachable))
    })
}

/// Reports running replicas that cannot reconcile directly.
fn cut_link(context: &NarrationContext<'_>, running: &[u32]) -> Option<Reason> {
    if context.core.active.is_empty() {
        return None;
    }
    running.iter().find_map(|node| {
        let (near, far): (Vec<u32>, Vec<u32>) =
            running.iter().partition(|other| context.are_connected(*node, **other));
        let first = *far.first()?;
        let wait = if near.iter().any(|relay| context.are_connected(*relay, first)) {
            Reason::tolerated(Text::new("why-anti-entropy-detour")).awaiting([first])
        } else {
            Reason::degrading(Text::new("why-anti-entropy-split")).awaiting(far)
        };
        Some(wait.by([*node]))
    })
}

/// Reports a fault of the replica's own disk, clock or CPU.
fn local_fault(context: &NarrationContext<'_>, node: u32) -> Option<Reason> {
    let state = &context.core.nodes[node as usize];
    let clock_error = context.status(node).clock.abs_diff(context.now());
    let wait = if state.is_disk_full {
        Reason::degrading(Text::new("why-anti-entropy-disk-full"))
    } else if state.is_disk_stalled {
        Reason::degrading(Text::new("why-anti-entropy-disk-stalled"))
    } else if clock_error >= MILLISECOND {
        Reason::degrading(Text::new("why-anti-entropy-clock")).with("error", Arg::Time(clock_error))
    } else if context.is_slow(node) {
        Reason::tolerated(Text::new("why-anti-entropy-slow"))
    } else {
        return None;
    };
    Some(wait.by([node]))
}

/// Reports a lost disk for one interval, within which the replica starts its first round.
fn lost_disk(context: &NarrationContext<'_>, interval: Nanos) -> Option<Reason> {
    context.core.entries.iter().find_map(|entry| {
        let Entry::Fault(fault) = entry else { return None };
        if fault.kind != FaultKind::LoseDisk || context.now().checked_sub(fault.at)? >= interval {
            return None;
        }
        let is_replica =
            |node: &u32| context.core.meta[*node as usize].role == 0 && context.is_running(*node);
        let node = context.core.selected(&fault.from).into_iter().map(|node| node.0).find(is_replica)?;
        Some(about_interval(Reason::degrading(Text::new("why-anti-entropy-empty-disk")).by([node])))
    })
}
