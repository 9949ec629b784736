//! Says what the cluster is waiting for and what it decides. Most of that is [the log's own](netsplit_parts::paxos::narration).

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::paxos::PlantedBug;
use netsplit_parts::paxos::narration::{self as log, Log, TimeoutSettings};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::{Config, Server};

const ELECTION_TIMEOUT: TimeoutSettings = &["election_min", "election_max"];

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("order_lost")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    match note.id {
        "multi-paxos-starts-empty" => Some(Reason::decision(Decision::Repair)),
        "multi-paxos-drops-requests" => Some(Reason::decision(Decision::Discard)),
        _ => log::decide(note, ELECTION_TIMEOUT),
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let servers = context.servers::<Server>();
    let log = Log::new(context, servers.iter().map(|(node, server)| (*node, &server.core)));
    reasons.extend(log.waits(ELECTION_TIMEOUT));
    if let Some(leader) = log.leader()
        && log.quorum().can_commit()
    {
        reasons.extend(unreachable_leader(context, leader));
        reasons.extend(log.quorum().slow_voters(context, leader));
    }
    let rule = Reason::standing_rule(Text::new("why-multi-paxos-rule")).setting("election_min");
    reasons.push(
        rule.vary_together(["election_min", "election_max", "heartbeat"]).vary("heartbeat").vary("window"),
    );
    reasons.extend(log::lost_disk_risks(context));
    let config = Config::of(context.settings());
    if config.window > 1 && config.broken == PlantedBug::Nothing {
        let risk = Reason::risk(Aspect::Consistency, Text::new("why-multi-paxos-window"));
        reasons.push(risk.adjustable("window").explains(&["primary_order"]));
    }
}

/// Names the clients that reach some server, but not the leader.
fn unreachable_leader(context: &NarrationContext<'_>, leader: u32) -> Option<Reason> {
    let servers = context.servers::<Server>();
    let is_cut_off = |client: &u32| {
        !context.are_connected(*client, leader)
            && servers.iter().any(|(server, _)| context.are_connected(*client, *server))
    };
    let clients = context.clients::<Server>().into_iter().map(|(client, _)| client).filter(is_cut_off);
    let wait = Reason::degrading(Text::new("why-multi-paxos-unreachable-leader")).by(clients);
    (!wait.nodes.is_empty()).then(|| wait.awaiting([leader]))
}
