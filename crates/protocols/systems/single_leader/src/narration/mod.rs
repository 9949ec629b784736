//! Says what the servers are waiting for and what they decide.

mod failover;
mod replication;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, ReasonKind};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::{Commit, Confirm, Product, Reads, Rules, Server, Successor};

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
    let has_discarded = snapshot.servers.iter().any(|server| server.lost + server.discarded_after_read > 0);
    reasons.extend(consistency_risks(first, has_discarded));
    let durability = durability_risks(first);
    // This invariant counts as consistency, but has the same cause as a lost write.
    let kind = ReasonKind::Risk(Aspect::Consistency);
    reasons.extend(
        durability.first().map(|risk| Reason { kind, ..risk.clone() }.explains(&["acknowledged_is_copied"])),
    );
    reasons.extend(durability);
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
    about(rule, rules, "replication")
}

fn durability_risks(server: &Server) -> Vec<Reason> {
    let rules = &server.rules;
    let risk = |id| Reason::risk(Aspect::Durability, Text::new(id));
    let mut risks = Vec::new();
    if !rules.waits_for_local_sync {
        risks.push(adjustable(risk("why-single-leader-risk-memory"), rules, "own_disk"));
    }
    risks.extend(unconfirmed_writes(server, Aspect::Durability));
    if rules.successor == Successor::Any {
        risks.push(adjustable(risk("why-single-leader-risk-successor"), rules, "successor"));
    }
    if rules.confirm == Confirm::Received {
        risks.push(adjustable(risk("why-single-leader-risk-received"), rules, "confirm"));
    }
    risks.push(adjustable(risk("why-single-leader-risk-copies"), rules, "confirmations"));
    risks
}

/// Returns the risk of a leader that may acknowledge a write without any confirmation.
fn unconfirmed_writes(server: &Server, aspect: Aspect) -> Option<Reason> {
    let rules = &server.rules;
    let risk = |id| Reason::risk(aspect, Text::new(id));
    if server.required_confirmations() == 0 && !server.peers.is_empty() {
        return Some(adjustable(risk("why-single-leader-risk-async"), rules, "replication"));
    }
    (rules.fallback > 0).then(|| about_fallback(risk("why-single-leader-risk-fallback"), rules))
}

/// A read can be wrong because it is stale, or because a write was discarded. `has_discarded` puts the latter first.
fn consistency_risks(server: &Server, has_discarded: bool) -> Vec<Reason> {
    let rules = &server.rules;
    let risk = |id, setting| adjustable(Reason::risk(Aspect::Consistency, Text::new(id)), rules, setting);
    let is_synchronous = server.required_confirmations() > 0;
    let mut risks = Vec::new();
    if is_synchronous && rules.commit == Commit::BeforeReplication {
        risks.push(risk("why-single-leader-risk-early-reads", "commit"));
    }
    risks.extend(unconfirmed_writes(server, Aspect::Consistency));
    let discarded_read = risks.first().map(|risk| risk.clone().explains(&["read_lasts", "read_is_kept"]));
    let all_confirm = is_synchronous && server.required_confirmations() >= server.peers.len();
    let stale_reads = if rules.reads == Reads::Leader {
        risk("why-single-leader-risk-old-leader", "fencing")
    } else if all_confirm && rules.confirm != Confirm::Applied && rules.product != Product::Mysql {
        risk("why-single-leader-risk-unapplied", "confirm").vary("reads")
    } else {
        risk("why-single-leader-risk-follower-reads", "reads")
    };
    risks.insert(if has_discarded { risks.len() } else { 0 }, stale_reads);
    risks.extend(discarded_read);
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
            Reason::decision(Decision::Detect).adjustable(if is_classic { "failover" } else { "patience" })
        }
        "sl-too-few" => Reason::decision(Decision::Refuse),
        "sl-lags-bytes" => decision(Decision::Refuse, "max_lag"),
        "sl-lags-time" => decision(Decision::Refuse, "max_lag_time"),
        "sl-steps-down" | "sl-gives-way" => decision(Decision::Detect, "fencing"),
        "sl-lost-write" | "sl-lost-read" => Reason::decision(Decision::Discard),
        "sl-falls-back" => decision(Decision::Discard, "fallback"),
        "sl-sender-timeout" => decision(Decision::Detect, "wal_sender_timeout"),
        "sl-panics" => decision(Decision::Refuse, "full_disk"),
        "sl-resends" => Reason::decision(Decision::Repair),
        "sl-waits-again" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

/// Names a parameter, except for the retired algorithms, which lack it.
fn about(reason: Reason, rules: &Rules, setting: &str) -> Reason {
    if rules.is_classic { reason } else { reason.setting(setting) }
}

/// Names a parameter as [`about`] does, and lets the search try the values that the product has.
fn adjustable(reason: Reason, rules: &Rules, setting: &str) -> Reason {
    let reason = about(reason, rules, setting);
    match (setting, rules.product) {
        _ if rules.is_classic => reason,
        ("confirm" | "standbys", Product::Mysql) | ("commit", Product::Postgresql) => reason,
        ("full_disk", Product::Mysql | Product::Postgresql) => reason,
        ("replication", Product::Mysql) => reason.vary(setting).among(["asynchronous", "semi_synchronous"]),
        ("replication", Product::Postgresql) => reason.vary(setting).among(["asynchronous", "synchronous"]),
        // Without fencing, an old leader keeps the writes that it should discard, which only hides their loss.
        ("fencing", _) => reason.vary(setting).among(["followers", "clients"]),
        _ => reason.vary(setting),
    }
}

/// Names the timeout of semi-synchronous replication, and the other modes.
fn about_fallback(reason: Reason, rules: &Rules) -> Reason {
    adjustable(adjustable(reason, rules, "replication"), rules, "fallback")
}
