//! Says what the nodes are waiting for and what they decide.

use netsplit_parts::narration::{Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::Server;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "ring-skips" => about_checks(Reason::decision(Decision::Detect)),
        "ring-stuck" => Reason::decision(Decision::Detect).adjustable("retry"),
        "ring-drops" => Reason::decision(Decision::Discard),
        "ring-elected" => Reason::decision(Decision::Elect),
        "ring-back" | "ring-gives-way" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn about_checks(reason: Reason) -> Reason {
    reason.adjustable("timeout").vary_together(["timeout", "check"])
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    reasons.push(Reason::standing_rule(Text::new("why-ring-rule")).setting("timeout"));
    reasons.push(Reason::risk(Aspect::Consistency, Text::new("why-ring-risk")).vary("timeout"));

    let mut running = context.servers::<Server>();
    running.retain(|(node, _)| context.is_running(*node));
    let coordinators =
        Vec::from_iter(running.iter().filter(|(_, it)| it.is_coordinator()).map(|(node, _)| *node));
    let clients = context.clients::<Server>();
    let has_clients = |node: &u32| clients.iter().any(|(client, _)| context.are_connected(*client, *node));
    let is_serving = coordinators.iter().any(has_clients);
    if coordinators.len() > 1 {
        reasons.push(Reason::degrading(Text::new("why-ring-split")).by(coordinators.iter().copied()));
    }
    let late = running.iter().find_map(|(node, server)| {
        context.late_reply("why-ring-late-answer", *node, server.node_after(1).0, server.config.timeout)
    });
    if let Some(wait) = late {
        let wait = wait.adjustable("timeout").vary_together(["timeout", "retry"]);
        let wait = wait.explains(&["one_coordinator", "all_follow", "ring_highest"]);
        reasons.push(if is_serving { wait.at_most_degrading() } else { wait });
    }
    let wait = if is_serving { Reason::tolerated } else { Reason::blocking };
    let waits = [silent_neighbor(context, &running, wait), election(context, &running, wait)];
    let is_reacting = waits.iter().any(Option::is_some);
    reasons.extend(waits.into_iter().flatten());
    match coordinators[..] {
        _ if is_reacting && !is_serving => {}
        [] if running.is_empty() => reasons.push(Reason::blocking(Text::new("why-ring-none-running"))),
        [] => reasons.push(Reason::blocking(Text::new("why-ring-no-coordinator"))),
        [coordinator] => reasons.extend(faults_around(coordinator, &running, context)),
        _ => {}
    }
}

/// Describes a node that is about to skip its neighbor. One that checks its coordinator comes first.
fn silent_neighbor(
    context: &NarrationContext<'_>,
    running: &[(u32, &Server)],
    wait: fn(Text) -> Reason,
) -> Option<Reason> {
    let checks =
        running.iter().map(|(node, server)| (*node, *server, server.node_after(server.successor_distance)));
    let (node, server, neighbor) = checks
        .filter(|(node, _, neighbor)| neighbor.0 != *node && !context.are_connected(*node, neighbor.0))
        .max_by_key(|(_, server, neighbor)| server.coordinator == Some(*neighbor))?;
    let (elapsed, limit) = server.successor_silence(context.status(node).elapsed);
    let text = Text::new("why-ring-silent")
        .with("check", if limit > server.config.timeout { "periodic" } else { "first" })
        .with("interval", Arg::Time(server.config.check))
        .with("timeout", Arg::Time(server.config.timeout));
    Some(about_checks(wait(text).awaiting([neighbor.0]).timer(node, elapsed, limit)))
}

/// Describes the nodes that have sent an ID and do not know the result yet.
fn election(
    context: &NarrationContext<'_>,
    running: &[(u32, &Server)],
    wait: fn(Text) -> Reason,
) -> Option<Reason> {
    let mut wait = wait(Text::new("why-ring-election"));
    for (node, server) in running.iter().filter(|(_, server)| server.is_participant) {
        wait = wait.timer(*node, context.since(*node, server.waiting_since), server.config.retry);
    }
    (!wait.nodes.is_empty()).then(|| wait.adjustable("retry"))
}

/// Describes the faults that leave a single coordinator in place.
fn faults_around(
    coordinator: u32,
    running: &[(u32, &Server)],
    context: &NarrationContext<'_>,
) -> Vec<Reason> {
    let servers = Vec::from_iter(context.servers::<Server>().into_iter().map(|(node, _)| node));
    let is_redirected = |client: &u32| {
        !context.are_connected(*client, coordinator)
            && servers.iter().any(|node| context.are_connected(*client, *node))
    };
    let redirected = context.clients::<Server>().into_iter().map(|(client, _)| client).filter(is_redirected);
    let slow = Some(coordinator).filter(|node| context.is_slow(*node));
    let is_skipped = |node: u32| running.iter().any(|(_, server)| server.is_skipped(NodeId(node)));
    let unneeded = servers.iter().copied().filter(|node| {
        *node != coordinator
            && (context.is_slow(*node) || is_skipped(*node) || !context.are_connected(coordinator, *node))
    });
    let mut waits = vec![
        Reason::degrading(Text::new("why-ring-redirected")).by(redirected).awaiting([coordinator]),
        Reason::degrading(Text::new("why-ring-slow")).by(slow).awaiting([coordinator]).setting("timeout"),
        Reason::tolerated(Text::new("why-ring-unneeded")).by([coordinator]).awaiting(unneeded),
    ];
    waits.retain(|wait| !wait.nodes.is_empty() && !wait.awaited.is_empty());
    waits
}
