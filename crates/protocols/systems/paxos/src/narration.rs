//! Says what the proposers are waiting for, and what they decide.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, ReasonKind};
use netsplit_parts::paxos::narration::{Quorum, lost_disk_risks, without_repeats};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use crate::{Backoff, Config, Server};

/// Proposers count as dueling once each has lost this many ballots for one decree.
const DUEL_BALLOTS: u32 = 3;
/// A command needs two round trips. One that has waited for this many is held up by other proposers.
const CONTENDED_ROUND_TRIPS: Nanos = 10;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[Cost::Peak("round")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    match note.id {
        "decree-times-out" => Some(Reason::decision(Decision::Detect).adjustable("timeout")),
        "decree-starts-empty" => Some(Reason::decision(Decision::Repair)),
        _ => None,
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let servers = context.servers::<Server>();
    let voters: Vec<u32> = servers.iter().map(|(node, _)| *node).collect();
    let quorum = Quorum::best(context, &voters);
    match quorum.shortfall("why-paxos-no-majority", "why-paxos-no-disks") {
        Some(wait) => reasons.push(wait),
        None => {
            let timeout = Config::of(context.settings()).timeout;
            let late =
                context.late_quorum("why-paxos-late-replies", &quorum.working, quorum.majority(), timeout);
            reasons.extend(
                late.map(|wait| wait.adjustable("timeout").vary_together(["timeout", "pause"]))
                    .or_else(|| duel(context, &servers)),
            );
            reasons.extend(proposer_waits(context, &servers, &voters));
            if reasons.iter().all(|wait| wait.kind == ReasonKind::Tolerated) {
                reasons.extend(contention(context, &servers, &quorum));
            }
        }
    }
    reasons.push(Reason::standing_rule(Text::new("why-paxos-rule")).adjustable("timeout").vary("pause"));
    reasons.extend(lost_disk_risks(context));
    if Config::of(context.settings()).backoff != Backoff::Random {
        reasons.push(about_backoff(Reason::risk(Aspect::Liveness, Text::new("why-paxos-livelock"))));
    }
}

fn about_backoff(reason: Reason) -> Reason {
    reason.adjustable("backoff").among(["random"])
}

/// Names the proposers that keep preempting each other for want of a random pause.
fn duel(context: &NarrationContext<'_>, servers: &[(u32, &Server)]) -> Option<Reason> {
    let decree = servers.iter().map(|(_, server)| server.next_decree()).max()?;
    let duelists = servers.iter().filter(|(node, server)| {
        let is_outbid = server.failed_ballots >= DUEL_BALLOTS && !*server.has_timed_out;
        let is_proposing =
            context.is_running(*node) && !server.queue.is_empty() && server.next_decree() == decree;
        is_outbid && is_proposing && server.config.backoff != Backoff::Random
    });
    let wait = Reason::blocking(Text::new("why-paxos-duel")).by(duelists.map(|(node, _)| *node));
    (wait.nodes.len() > 1).then(|| about_backoff(wait.with("decree", decree)))
}

/// Names the proposers that compete for decrees, once a command has waited unusually long.
fn contention(context: &NarrationContext<'_>, servers: &[(u32, &Server)], quorum: &Quorum) -> Option<Reason> {
    let waited = |(node, server): &(u32, &Server)| {
        let (deadline, request) = server.queue.front().filter(|_| quorum.working.contains(node))?;
        Some((*node, context.since(*node, deadline.saturating_sub(request.timeout))))
    };
    let (proposers, waits): (Vec<u32>, Vec<Nanos>) = servers.iter().filter_map(waited).unzip();
    let longest = waits.into_iter().max().filter(|_| proposers.len() > 1)?;
    let trip = context.quorum_round_trip(&quorum.working, quorum.majority())?;
    let wait = Reason::degrading(Text::new("why-paxos-contention")).by(proposers);
    (longest / CONTENDED_ROUND_TRIPS > trip).then(|| wait.adjustable("pause").vary("backoff"))
}

/// Explains how each server that has clients fares, while some majority works.
fn proposer_waits(context: &NarrationContext<'_>, servers: &[(u32, &Server)], voters: &[u32]) -> Vec<Reason> {
    let clients = context.clients::<Server>();
    let mut waits = Vec::new();
    for (index, (node, server)) in servers.iter().enumerate() {
        // Clients are assigned to the servers in turn.
        let own_clients = clients.iter().skip(index).step_by(servers.len()).map(|(client, _)| *client);
        let own_clients: Vec<u32> = own_clients.filter(|client| context.is_running(*client)).collect();
        if own_clients.is_empty() {
            continue;
        }
        let stranded = own_clients.iter().copied().filter(|client| !context.are_connected(*client, *node));
        let wait = Reason::degrading(Text::new("why-paxos-silent-server")).by(stranded).awaiting([*node]);
        if wait.nodes.is_empty() {
            waits.extend(proposer_wait(context, *node, server, &Quorum::around(context, voters, *node)));
        } else {
            waits.push(wait);
        }
    }
    without_repeats(waits)
}

/// Explains what a running server lacks to decide its clients' commands, or what it can do without.
fn proposer_wait(
    context: &NarrationContext<'_>,
    node: u32,
    server: &Server,
    quorum: &Quorum,
) -> Option<Reason> {
    let degrading = |id| Reason::degrading(Text::new(id));
    let fast: Vec<u32> = quorum.working.iter().copied().filter(|voter| !context.is_slow(*voter)).collect();
    let wait = if !context.can_sync(node) {
        degrading("why-paxos-proposer-without-disk")
    } else if !quorum.can_commit() {
        quorum.counted(degrading("why-paxos-cut-off-proposer"), &quorum.working)
    } else if *server.has_timed_out && server.attempt.is_none() && !server.queue.is_empty() {
        let (started, pause) = *server.timer_span;
        let wait = degrading("why-paxos-backing-off").timer(node, context.since(node, started), pause);
        return Some(wait.adjustable("pause"));
    } else if context.is_slow(node) {
        degrading("why-paxos-slow-proposer")
    } else if fast.len() < quorum.majority() {
        quorum.counted(degrading("why-paxos-slow-majority"), &fast)
    } else if fast.len() < quorum.voters.len() {
        quorum.counted(Reason::tolerated(Text::new("why-paxos-minority-missing")), &fast)
    } else {
        return None;
    };
    Some(wait.by([node]))
}
