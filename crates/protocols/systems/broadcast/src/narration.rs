//! Says which faults each algorithm survives, and what keeps the others from delivering. The rest is
//! [the host's](netsplit_parts::process::narration).

use netsplit_parts::narration::{Cost, NarrationContext, Narrator, Progress, Reason};
use netsplit_parts::process::narration::{Group, decide};
use netsplit_sim::declare::Aspect;
use netsplit_sim::view::Text;

use crate::member::LEADER;
use crate::{AGREEMENT, CAUSAL_ORDER, Config, FIFO_ORDER, Mode, TOTAL_ORDER, VALIDITY};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, |note, _| decide(note))
    .with_costs(&[Cost::Output("deliveries"), Cost::Peak("held_back")]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let (group, mode) = (Group::new(context), Config::of(context.settings()).mode);
    let order_wait = match mode {
        Mode::TotalLeader => leader_wait(group),
        Mode::TotalLamport => timestamp_wait(group),
        _ => None,
    };
    let relayed = if mode.relays() && order_wait.is_none() { relayed_cut(group) } else { None };
    let running = Text::new("why-broadcast-running");
    reasons.push(match &order_wait {
        Some((_, true)) => Reason::progress(Progress::Stalled, Text::new("why-broadcast-stalled")),
        _ if relayed.is_some() && group.stopped().is_empty() => Reason::progress(Progress::Running, running),
        _ => group.progress(running),
    });
    reasons.extend(order_wait.map(|(wait, blocks_all)| {
        let wait = wait.vary("mode").among(["causal", "total_leader"]);
        if blocks_all { wait } else { wait.at_most_degrading() }
    }));
    reasons.extend(group.node_waits());
    reasons.extend(relayed.or_else(|| group.link_wait()));
    let (rule, risk, explained_ids) = rules(mode);
    reasons.push(Reason::standing_rule(Text::new(rule)).setting("mode"));
    reasons
        .push(Reason::risk(Aspect::Consistency, Text::new(risk)).explains(explained_ids).adjustable("mode"));
}

/// Returns the wait for the leader, and whether it affects every node.
fn leader_wait(group: Group<'_>) -> Option<(Reason, bool)> {
    let mut cut_off = group.working();
    cut_off.retain(|node| !group.can_send(*node, LEADER.0));
    let is_stopped = !group.is_working(LEADER.0);
    let id = if is_stopped { "why-broadcast-leader-silent" } else { "why-broadcast-leader-cut-off" };
    let wait = Reason::blocking(Text::new(id)).by(cut_off).awaiting([LEADER.0]);
    (!wait.nodes.is_empty()).then_some((wait, is_stopped))
}

/// Returns the wait for Lamport timestamps that cannot arrive, and whether it affects every node.
fn timestamp_wait(group: Group<'_>) -> Option<(Reason, bool)> {
    let working = group.working();
    let waiting_for = |peer: u32| working.iter().copied().filter(move |node| !group.can_send(peer, *node));
    let quietest = group.nodes().rev().max_by_key(|peer| waiting_for(*peer).count())?;
    let awaited = if group.is_working(quietest) { vec![quietest] } else { group.stopped() };
    let wait = Reason::blocking(Text::new("why-broadcast-timestamps")).by(waiting_for(quietest));
    let blocks_all = working.iter().all(|node| group.nodes().any(|peer| !group.can_send(peer, *node)));
    (!wait.nodes.is_empty()).then(|| (wait.awaiting(awaited), blocks_all))
}

/// Describes the cut links if relays still carry every working node's messages to all the others.
fn relayed_cut(group: Group<'_>) -> Option<Reason> {
    let tolerated = group.about_cut(Reason::tolerated(Text::new("why-broadcast-relayed")))?;
    let working = group.working();
    let reaches_all = |sender: &u32| {
        let mut reached = vec![*sender];
        while let Some(next) = group
            .nodes()
            .find(|to| !reached.contains(to) && reached.iter().any(|from| group.can_send(*from, *to)))
        {
            reached.push(next);
        }
        reached.len() == working.len()
    };
    working.iter().all(reaches_all).then_some(tolerated)
}

/// Returns an algorithm's standing rule, its risk, and the guarantees that it lacks.
fn rules(mode: Mode) -> (&'static str, &'static str, &'static [&'static str]) {
    match mode {
        Mode::BestEffort => (
            "why-broadcast-best-effort",
            "why-broadcast-risk-best-effort",
            &[AGREEMENT, FIFO_ORDER, CAUSAL_ORDER, TOTAL_ORDER],
        ),
        Mode::Reliable => (
            "why-broadcast-reliable",
            "why-broadcast-risk-reliable",
            &[FIFO_ORDER, CAUSAL_ORDER, TOTAL_ORDER],
        ),
        Mode::Fifo => ("why-broadcast-fifo", "why-broadcast-risk-fifo", &[CAUSAL_ORDER, TOTAL_ORDER]),
        Mode::Causal => ("why-broadcast-causal", "why-broadcast-risk-causal", &[TOTAL_ORDER]),
        Mode::TotalLeader => ("why-broadcast-leader", "why-broadcast-risk-leader", &[VALIDITY]),
        Mode::TotalLamport => ("why-broadcast-lamport", "why-broadcast-risk-lamport", &[VALIDITY]),
    }
}
