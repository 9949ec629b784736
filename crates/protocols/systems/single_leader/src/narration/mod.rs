//! Says what the servers are waiting for and what they decide.

mod failover;
mod replication;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, WhatIf};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::{Commit, Confirm, Fencing, Reads, Rules, Server, Successor};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[Cost::Peak("lag")]);

/// All servers and clients at one instant.
struct Snapshot<'a, 'b> {
    context: &'a NarrationContext<'b>,
    servers: Vec<&'a Server>,
    running_clients: Vec<u32>,
}

impl<'a> Snapshot<'a, '_> {
    fn running(&self) -> impl Iterator<Item = &'a Server> + Clone {
        self.servers.iter().copied().filter(|server| self.context.is_running(server.me.0))
    }

    fn are_connected(&self, one: &Server, other: &Server) -> bool {
        self.context.are_connected(one.me.0, other.me.0)
    }

    /// Returns whether a server gets a leader's messages, and accepts its epoch.
    fn hears(&self, server: &Server, leader: &Server) -> bool {
        self.context.can_reach(leader.me.0, server.me.0) && server.epoch <= leader.epoch
    }

    fn has_clients(&self, server: &Server) -> bool {
        self.running_clients.iter().any(|client| self.context.are_connected(*client, server.me.0))
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let clients = context.clients::<Server>().into_iter().map(|(node, _)| node);
    let snapshot = Snapshot {
        context,
        servers: context.servers::<Server>().into_iter().map(|(_, server)| server).collect(),
        running_clients: clients.filter(|client| context.is_running(*client)).collect(),
    };
    let Some(first) = snapshot.servers.first() else { return };
    let leader = snapshot.running().filter(|server| server.leads()).max_by_key(|server| server.epoch);
    reasons.extend(snapshot.failover(leader));
    if let Some(leader) = leader {
        reasons.extend(snapshot.split_brain(leader));
        reasons.extend(snapshot.replication(leader));
    }
    reasons.push(standing_rule(first));
    reasons.extend(durability_risks(first));
    let has_discarded = snapshot.servers.iter().any(|server| server.lost + server.discarded_after_read > 0);
    reasons.extend(consistency_risks(first, has_discarded));
}

fn standing_rule(server: &Server) -> Reason {
    let rules = &server.rules;
    let id = match server.required_confirmations() {
        0 => "why-single-leader-rule-async",
        _ if rules.fallback > 0 => "why-single-leader-rule-semi-sync",
        _ => "why-single-leader-rule-sync",
    };
    let rule = Reason::standing_rule(Text::new(id))
        .with("count", server.required_confirmations() as u64)
        .with("fallback", Arg::Time(rules.fallback))
        .with("timeout", Arg::Time(rules.failover_timeout))
        .with("mode", if rules.auto_failover { "automatic" } else { "manual" });
    about(rule, rules, "replication", None)
}

fn durability_risks(server: &Server) -> Vec<Reason> {
    let rules = &server.rules;
    let risk =
        |id, setting, fix| about(Reason::risk(Aspect::Durability, Text::new(id)), rules, setting, Some(fix));
    let mut risks = Vec::new();
    if !rules.waits_for_local_sync {
        let fix = WhatIf::new("why-single-leader-if-own-disk").turn_on("own_disk");
        risks.push(risk("why-single-leader-risk-memory", "own_disk", fix));
    }
    if server.required_confirmations() == 0 && !server.peers.is_empty() {
        risks.push(risk("why-single-leader-risk-async", "replication", wait_for_followers()));
    } else if rules.fallback > 0 {
        risks.push(risk("why-single-leader-risk-fallback", "fallback", wait_for_followers()));
    }
    if rules.successor == Successor::Any {
        let fix = WhatIf::new("why-single-leader-if-poll").choose("successor", "most_advanced");
        risks.push(risk("why-single-leader-risk-successor", "successor", fix));
    }
    if rules.confirm == Confirm::Received {
        let fix = WhatIf::new("why-single-leader-if-durable").choose("confirm", "durable");
        risks.push(risk("why-single-leader-risk-received", "confirm", fix));
    }
    risks.push(Reason::risk(Aspect::Durability, Text::new("why-single-leader-risk-copies")));
    risks
}

/// A read can be wrong because it is stale, or because a write was discarded. `has_discarded` puts the latter first.
fn consistency_risks(server: &Server, has_discarded: bool) -> Vec<Reason> {
    let rules = &server.rules;
    let risk =
        |id, setting, fix| about(Reason::risk(Aspect::Consistency, Text::new(id)), rules, setting, fix);
    let mut risks = Vec::new();
    if server.required_confirmations() == 0 && !server.peers.is_empty() {
        risks.push(risk("why-single-leader-risk-async", "replication", Some(wait_for_followers())));
    } else if rules.commit == Commit::BeforeReplication {
        let fix = WhatIf::new("why-single-leader-if-after-sync").choose("commit", "after_copies");
        risks.push(risk("why-single-leader-risk-early-reads", "commit", Some(fix)));
    }
    if rules.fallback > 0 {
        risks.push(risk("why-single-leader-risk-fallback", "fallback", Some(wait_for_followers())));
    }
    let stale_reads = if rules.reads == Reads::Leader {
        risk("why-single-leader-risk-old-leader", "fencing", more_fencing(rules))
    } else {
        risk("why-single-leader-risk-follower-reads", "reads", Some(read_from_leader()))
    };
    risks.insert(if has_discarded { risks.len() } else { 0 }, stale_reads);
    risks
}

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let is_classic = settings.get("replication").is_none();
    let decision = |kind, setting: &str| {
        if is_classic { Reason::decision(kind) } else { Reason::decision(kind).setting(setting) }
    };
    Some(match note.id {
        // Every run starts with n1 as the leader of the first epoch.
        "sl-takes-over" if note.args.contains(&("epoch", Arg::Number(1))) => return None,
        "sl-takes-over" => {
            let polls = if is_classic {
                settings.get("acks").is_some()
            } else {
                settings.choice("successor") != "any"
            };
            decision(Decision::Elect, "successor").with("successor", if polls { "poll" } else { "any" })
        }
        "sl-times-out" => {
            Reason::decision(Decision::Detect).setting(if is_classic { "failover" } else { "patience" })
        }
        "sl-too-few" | "sl-stands-back" => Reason::decision(Decision::Refuse),
        "sl-steps-down" | "sl-gives-way" => decision(Decision::Detect, "fencing"),
        "sl-lost-write" | "sl-lost-read" if is_classic => Reason::decision(Decision::Discard),
        "sl-lost-write" | "sl-lost-read" => Reason::decision(Decision::Discard).what_if(wait_for_followers()),
        "sl-falls-back" => decision(Decision::Discard, "fallback").what_if(wait_for_followers()),
        "sl-sender-timeout" => decision(Decision::Detect, "wal_sender_timeout"),
        "sl-panics" => decision(Decision::Refuse, "full_disk"),
        "sl-resends" => Reason::decision(Decision::Repair),
        "sl-waits-again" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

/// Adds a parameter and a suggestion, except for the retired algorithms, which lack those parameters.
fn about(mut reason: Reason, rules: &Rules, setting: &str, what_if: Option<WhatIf>) -> Reason {
    if rules.is_classic {
        return reason;
    }
    reason.what_ifs.extend(what_if);
    reason.setting(setting)
}

fn wait_for_followers() -> WhatIf {
    WhatIf::new("why-single-leader-if-sync").choose("replication", "synchronous")
}

fn read_from_leader() -> WhatIf {
    WhatIf::new("why-single-leader-if-leader-reads").choose("reads", "leader")
}

fn more_fencing(rules: &Rules) -> Option<WhatIf> {
    let option = match rules.fencing {
        Fencing::Nothing => "followers",
        Fencing::Followers => "clients",
        Fencing::Clients => return None,
    };
    Some(WhatIf::new("why-single-leader-if-fencing").choose("fencing", option))
}
