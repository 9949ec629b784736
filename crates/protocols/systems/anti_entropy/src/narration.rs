//! Says how each fault affects replicas that never wait for each other.

use netsplit_parts::narration::{Cost, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::Aspect;
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Arg, Text};

use crate::{Config, Replica};

/// Repairs are routine, and a replica decides nothing else.
pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, |_, _| None)
    .with_costs(&[Cost::Divergence("divergent_keys"), Cost::Peak("discarded")]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let replicas = context.servers::<Replica>().into_iter().map(|(node, _)| node);
    let (running, stopped): (Vec<u32>, Vec<u32>) = replicas.partition(|node| context.is_running(*node));
    reasons.extend(running.is_empty().then(|| Reason::blocking(Text::new("why-anti-entropy-no-replica"))));
    reasons.extend(context.unanswered_client::<Replica>("why-anti-entropy-sticky", "why-anti-entropy-any"));
    reasons.extend(cut_link(context, &running));
    reasons.extend(running.iter().filter_map(|node| local_fault(context, *node)));
    reasons.extend(lost_disk(context, Config::of(context.settings()).interval));
    if !stopped.is_empty() && !running.is_empty() {
        reasons.push(
            Reason::tolerated(Text::new("why-anti-entropy-absent")).awaiting(stopped).setting("interval"),
        );
    }
    reasons.push(Reason::standing_rule(Text::new("why-anti-entropy-rule")).setting("interval"));
    reasons
        .push(Reason::risk(Aspect::Consistency, Text::new("why-anti-entropy-stale")).adjustable("interval"));
    reasons.push(
        Reason::risk(Aspect::Durability, Text::new("why-anti-entropy-one-copy")).adjustable("interval"),
    );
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
        Some(Reason::degrading(Text::new("why-anti-entropy-empty-disk")).by([node]).adjustable("interval"))
    })
}
