//! Says whose vote or decision the transactions are waiting for.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::Settings;
use netsplit_sim::view::{Arg, Text};

use crate::coordinator::Phase;
use crate::message::COORDINATOR;
use crate::{Config, Coordinator, Participant, Server};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("in_doubt"), Cost::Peak("waiting")]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let servers = context.servers::<Server>();
    let Some(coordinator) = servers.iter().find_map(|(_, server)| server.coordinator()) else { return };
    let participants: Vec<(u32, &Participant)> =
        servers.iter().filter_map(|(node, server)| Some((*node, server.participant()?))).collect();
    let is_heard = |(node, _): &(u32, _)| context.are_connected(COORDINATOR.0, *node);
    let has_running_participant = participants.iter().any(|(node, _)| context.is_running(*node));
    let blocked = |id| Reason::blocking(Text::new(id)).by([COORDINATOR.0]);
    if !context.is_running(COORDINATOR.0) || has_running_participant && !participants.iter().any(is_heard) {
        reasons.extend(in_doubt(context, &participants));
        reasons.push(blocked("why-two-phase-no-coordinator"));
    } else {
        if !context.can_sync(COORDINATOR.0) {
            reasons.push(blocked("why-two-phase-no-commit-record"));
        }
        reasons.extend(missing_votes(context, coordinator, &participants));
        reasons.extend(in_doubt(context, &participants).map(Reason::at_most_degrading));
    }
    let slow: Vec<u32> =
        servers.iter().map(|(node, _)| *node).filter(|node| context.is_slow(*node)).collect();
    if !slow.is_empty() {
        reasons.push(Reason::degrading(Text::new("why-two-phase-slow")).by(slow));
    }
    reasons.push(about_timeout(Reason::standing_rule(Text::new("why-two-phase-rule")), &coordinator.config));
    reasons.extend(context.lost_disk_risks("why-two-phase-lost-disk"));
}

/// Describes the prepared participants that cannot get the outcome from the coordinator.
fn in_doubt(context: &NarrationContext<'_>, participants: &[(u32, &Participant)]) -> Option<Reason> {
    let is_stranded = |node| context.is_running(node) && !context.can_reach(COORDINATOR.0, node);
    let stranded = || participants.iter().filter(|(node, _)| is_stranded(*node));
    let oldest = stranded().filter_map(|(_, it)| it.ledger.prepared.keys().next()).min()?;
    let voters = stranded().filter(|(_, it)| it.ledger.prepared.contains_key(oldest)).map(|(node, _)| *node);
    let wait = Reason::blocking(Text::new("why-two-phase-in-doubt")).by(voters).awaiting([COORDINATOR.0]);
    let cooperative = if Config::of(context.settings()).cooperative { "on" } else { "off" };
    let wait = wait.with("txn", oldest.name()).with("cooperative", cooperative);
    Some(wait.adjustable("cooperative").explains(&["nonblocking"]))
}

/// Describes the participants that cannot vote, with the timeout of the oldest transaction that needs one of them.
fn missing_votes(
    context: &NarrationContext<'_>,
    coordinator: &Coordinator,
    participants: &[(u32, &Participant)],
) -> Option<Reason> {
    let nodes = || participants.iter().map(|(node, _)| *node);
    let silent: Vec<u32> = nodes().filter(|node| !context.are_connected(COORDINATOR.0, *node)).collect();
    let is_refused = !silent.is_empty() && silent.iter().all(|node| context.refuses_connections(*node));
    let (id, missing) = match silent.len() {
        0 => ("why-two-phase-no-prepare-record", nodes().filter(|node| !context.can_sync(*node)).collect()),
        _ if is_refused => ("why-two-phase-refused", silent),
        _ => ("why-two-phase-no-vote", silent),
    };
    if missing.is_empty() {
        let late = |node| {
            context.late_reply("why-two-phase-late-vote", COORDINATOR.0, node, coordinator.config.timeout)
        };
        let wait = nodes().find_map(late)?.adjustable("timeout");
        return Some(if nodes().all(|node| late(node).is_some()) { wait } else { wait.at_most_degrading() });
    }
    let kind = if missing.len() == participants.len() { Reason::blocking } else { Reason::degrading };
    let wait = kind(Text::new(id)).awaiting(missing.iter().copied());
    if is_refused {
        return Some(wait.by([COORDINATOR.0]));
    }
    let oldest = coordinator.active.values().find(|active| {
        matches!(&active.phase, Phase::Voting(voters) if voters.iter().any(|voter| missing.contains(&voter.0)))
    });
    let wait = match oldest.map(|active| context.since(COORDINATOR.0, *active.began)) {
        Some(elapsed) => wait.timer(COORDINATOR.0, elapsed, coordinator.config.timeout),
        None => wait.by([COORDINATOR.0]),
    };
    Some(about_timeout(wait, &coordinator.config))
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "two-phase-aborts" => Reason::decision(Decision::Discard).vary("timeout"),
        "two-phase-doubts" => Reason::decision(Decision::Detect).vary("cooperative").vary("patience"),
        "two-phase-reads-commits" | "two-phase-reads-prepared" => Reason::decision(Decision::Repair),
        "two-phase-learns" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn about_timeout(reason: Reason, config: &Config) -> Reason {
    reason.with("timeout", Arg::Time(config.timeout)).adjustable("timeout")
}
