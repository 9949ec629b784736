//! Says which machines get no replies, and what a wrong clock does to the logs and the estimates.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::{Arg, Text};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("error"), Cost::Increase("impossible")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    match note.id {
        "ping-lost" => Some(Reason::decision(Decision::Detect).adjustable("timeout")),
        "ping-impossible" => Some(Reason::decision(Decision::Detect).explains(&["logs_in_order"])),
        _ => None,
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    // At time 0, the machines have yet to start.
    if context.now() > 0 {
        reasons.extend(silence(context));
        reasons.extend(clock_offset(context));
    }
    reasons.push(Reason::standing_rule(Text::new("why-ping-rule")).setting("interval"));
    let risk = Reason::risk(Aspect::Consistency, Text::new("why-ping-assumptions")).adjustable("drift");
    reasons.push(risk.explains(&["offset_within_bound", "ping_bound"]));
}

/// Returns the wait for the machines that are not running, or else for the one with the most cut links.
fn silence(context: &NarrationContext<'_>) -> Option<Reason> {
    let machines = 0..context.core.nodes.len() as u32;
    let (running, stopped): (Vec<u32>, Vec<u32>) =
        machines.clone().partition(|node| context.is_running(*node));
    let waiting_for =
        |peer: u32| running.iter().copied().filter(move |node| !context.are_connected(*node, peer));
    let quietest = machines.rev().max_by_key(|peer| waiting_for(*peer).count())?;
    let wait = Reason::blocking(Text::new("why-ping-silent")).by(waiting_for(quietest));
    if wait.nodes.is_empty() {
        return running.is_empty().then(|| Reason::blocking(Text::new("why-ping-all-stopped")));
    }
    let has_replies = running.iter().any(|peer| waiting_for(*peer).count() + 1 < running.len());
    let wait = wait.awaiting(if stopped.is_empty() { vec![quietest] } else { stopped }).adjustable("timeout");
    Some(if has_replies { wait.at_most_degrading() } else { wait })
}

/// Describes the two clocks that are furthest apart, unless they agree.
fn clock_offset(context: &NarrationContext<'_>) -> Option<Reason> {
    let running = (0..context.core.nodes.len() as u32).filter(|node| context.is_running(*node));
    let clocks = running.map(|node| (context.status(node).clock, node));
    let ((latest, ahead), (earliest, behind)) = (clocks.clone().max()?, clocks.min()?);
    let offset = Some(latest - earliest).filter(|offset| *offset >= MILLISECOND)?;
    let reason = Reason::tolerated(Text::new("why-ping-offset")).by([ahead]);
    Some(reason.with("peer", NodeId(behind)).with("offset", Arg::Time(offset)))
}
