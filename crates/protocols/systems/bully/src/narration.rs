//! Says what the nodes are waiting for and what they decide.

use netsplit_parts::narration::{Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::{Config, Phase, Server};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "bully-misses" => Reason::decision(Decision::Detect).adjustable("patience"),
        "bully-not-followed" => Reason::decision(Decision::Detect),
        "bully-coordinates" => Reason::decision(Decision::Elect),
        "bully-gives-way" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    reasons.push(
        Reason::standing_rule(Text::new("why-bully-rule"))
            .setting("patience")
            .vary_together(["patience", "check"]),
    );
    reasons.push(
        Reason::risk(Aspect::Consistency, Text::new("why-bully-risk")).vary("patience").vary("timeout"),
    );

    let mut running = context.servers::<Server>();
    running.retain(|(node, _)| context.is_running(*node));
    if running.is_empty() {
        return reasons.push(Reason::blocking(Text::new("why-bully-none-running")));
    }
    let coordinators =
        Vec::from_iter(running.iter().filter(|(_, it)| it.is_coordinator()).map(|(node, _)| *node));
    let clients = context.clients::<Server>();
    let has_clients = |node: &u32| clients.iter().any(|(client, _)| context.are_connected(*client, *node));
    let is_serving = coordinators.iter().any(has_clients);
    let election = election(context, &running);
    let late =
        if election.is_some() || coordinators.len() > 1 { late_answer(context, &running) } else { None };
    let waits = [late, silent_coordinator(context, &running), election];
    let is_reacting = waits.iter().any(Option::is_some);
    reasons.extend(
        waits.into_iter().flatten().map(|wait| if is_serving { wait.at_most_degrading() } else { wait }),
    );

    match coordinators[..] {
        [] => {}
        [_] if is_reacting && !is_serving => {}
        [coordinator] => reasons.extend(faults_around(coordinator, context)),
        _ => reasons.push(Reason::degrading(Text::new("why-bully-split")).by(coordinators)),
    }
}

fn add_timer(wait: Reason, (node, server): (u32, &Server), context: &NarrationContext<'_>) -> Reason {
    let (set_at, delay) = server.timer_span();
    wait.timer(node, context.since(node, set_at), delay)
}

/// Describes the nodes that get no checks from the coordinator that they follow.
fn silent_coordinator(context: &NarrationContext<'_>, running: &[(u32, &Server)]) -> Option<Reason> {
    let missed_by = |(node, server): &(u32, &Server)| {
        server.coordinator.map(|it| it.0).filter(|it| it != node && !context.can_reach(*it, *node))
    };
    let missed = running.iter().find_map(missed_by)?;
    let wait = Reason::blocking(Text::new("why-bully-silent")).awaiting([missed]).adjustable("patience");
    let followers = running.iter().filter(|it| missed_by(it) == Some(missed));
    Some(followers.fold(wait, |wait, follower| add_timer(wait, *follower, context)))
}

/// Describes a timeout that expires before the highest node can answer the next lower one.
fn late_answer(context: &NarrationContext<'_>, running: &[(u32, &Server)]) -> Option<Reason> {
    let [.., (node, _), (highest, _)] = *running else { return None };
    let wait =
        context.late_reply("why-bully-late-answer", node, highest, Config::of(context.settings()).timeout)?;
    Some(wait.adjustable("timeout").explains(&["one_coordinator", "all_follow", "bully_highest"]))
}

/// Describes the highest node that is in an election.
fn election(context: &NarrationContext<'_>, running: &[(u32, &Server)]) -> Option<Reason> {
    let (node, server) = *running.iter().rfind(|(_, server)| server.phase != Phase::Normal)?;
    let id = if server.phase == Phase::Asking { "why-bully-asking" } else { "why-bully-outranked" };
    let higher =
        context.servers::<Server>().into_iter().map(|(other, _)| other).filter(|other| *other > node);
    let wait = Reason::blocking(Text::new(id)).awaiting(higher).adjustable("timeout");
    Some(add_timer(wait, (node, server), context))
}

/// Describes the faults that leave a single coordinator in place.
fn faults_around(coordinator: u32, context: &NarrationContext<'_>) -> Vec<Reason> {
    let mut waits = Vec::new();
    let clients = context.clients::<Server>().into_iter().map(|(client, _)| client);
    let servers = Vec::from_iter(context.servers::<Server>().into_iter().map(|(node, _)| node));
    let is_redirected = |client: &u32| {
        !context.are_connected(*client, coordinator)
            && servers.iter().any(|node| context.are_connected(*client, *node))
    };
    let redirected = Vec::from_iter(clients.filter(is_redirected));
    if !redirected.is_empty() {
        waits.push(
            Reason::degrading(Text::new("why-bully-redirected")).by(redirected).awaiting([coordinator]),
        );
    }
    if context.is_slow(coordinator) {
        waits.push(Reason::degrading(Text::new("why-bully-slow")).by([coordinator]).setting("patience"));
    }
    let unneeded = servers.iter().copied().filter(|node| {
        *node != coordinator && (context.is_slow(*node) || !context.are_connected(coordinator, *node))
    });
    let wait = Reason::tolerated(Text::new("why-bully-unneeded")).by([coordinator]).awaiting(unneeded);
    if !wait.awaited.is_empty() {
        waits.push(wait);
    }
    waits
}
