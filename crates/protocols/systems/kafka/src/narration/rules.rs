//! The rules behind the notes, the risks of the settings, and the changes that are worth trying.

use netsplit_parts::narration::{Decision, Reason, WhatIf};
use netsplit_sim::declare::{Aspect, Settings, Value};
use netsplit_sim::view::{Arg, Text};

use crate::quorum::FETCH_TIMEOUT;
use crate::{Acks, Config, Isolation};

/// The factor by which a suggestion shortens a timeout. The default session then still covers two heartbeats.
const SHORTER: f64 = 0.5;

pub(super) fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let decision = Reason::decision;
    Some(match note.id {
        "kafka-leads" | "kafka-follows" | "kafka-expands" if is_about_internal_topic(note) => return None,
        // The first election is part of the start-up.
        "kafka-active" if note.args.contains(&("epoch", Arg::Number(1))) => return None,
        "kafka-resumes" => decision(Decision::Recover).setting("commits"),
        "kafka-fences" => {
            about_session(decision(Decision::Detect)).with("timeout", Arg::Time(Config::of(settings).session))
        }
        "kafka-shrinks" => about_lag(decision(Decision::Detect)),
        "kafka-stands" => decision(Decision::Detect).with("timeout", Arg::Time(FETCH_TIMEOUT)),
        "kafka-inactive" | "kafka-follows" | "kafka-disk-full" => decision(Decision::Detect),
        "kafka-expels" | "kafka-expels-dead" => about_member_session(decision(Decision::Detect)),
        "kafka-slow" => {
            let fewer = WhatIf::new("why-kafka-if-smaller-polls").scale("max_poll", 0.1);
            decision(Decision::Detect).setting("poll_interval").what_if(fewer)
        }
        "kafka-active" | "kafka-leads" | "kafka-elects-blank" => decision(Decision::Elect),
        "kafka-reroutes" | "kafka-rebalances" => decision(Decision::Reroute),
        "kafka-duplicate" | "kafka-refused" | "kafka-fenced" => decision(Decision::Refuse),
        "kafka-refuses-timeout" => decision(Decision::Refuse).setting("transaction_max"),
        "kafka-truncates" | "kafka-vanished" => decision(Decision::Discard),
        "kafka-aborts" | "kafka-aborts-sink" => about_transaction(decision(Decision::Discard)),
        "kafka-unfences" | "kafka-expands" => decision(Decision::Recover),
        _ => return None,
    })
}

/// Whether a note names a partition other than "p0", "p1" and so on.
fn is_about_internal_topic(note: &Text) -> bool {
    let is_internal = |arg: &Arg| matches!(arg, Arg::Word(name) if !name.starts_with('p'));
    note.args.iter().any(|(name, arg)| *name == "partition" && is_internal(arg))
}

pub(super) fn standing_rule(config: &Config) -> Reason {
    let id = match config.acks {
        Acks::All => "why-kafka-rule-all",
        Acks::Leader => "why-kafka-rule-leader",
        Acks::None => "why-kafka-rule-none",
    };
    Reason::standing_rule(Text::new(id)).setting("acks").with("timeout", Arg::Time(config.session))
}

pub(super) fn risks(config: &Config) -> Vec<Reason> {
    let mut risks = Vec::new();
    let mut add = |applies: bool, aspect, id, setting: &'static str, fix: WhatIf| {
        if applies {
            risks.push(Reason::risk(aspect, Text::new(id)).setting(setting).what_if(fix));
        }
    };
    add(config.acks != Acks::All, Aspect::Durability, "why-kafka-risk-acks", "acks", all_acks());
    let idempotent = WhatIf::new("why-kafka-if-idempotent").turn_on("idempotence").choose("acks", "all");
    let transactions = WhatIf::new("why-kafka-if-transactions").choose("commits", "transaction");
    let committed = WhatIf::new("why-kafka-if-read-committed").choose("isolation", "read_committed");
    let clean = WhatIf::new("why-kafka-if-clean").set("unclean", Value::Bool(false));
    let reads_aborted = config.transactional() && config.isolation == Isolation::ReadUncommitted;
    let repeats_results = config.results() && !config.transactional();
    add(config.unclean, Aspect::Durability, "why-kafka-risk-unclean", "unclean", clean.clone());
    add(config.unclean, Aspect::Consistency, "why-kafka-risk-unclean", "unclean", clean);
    add(!config.idempotent(), Aspect::Consistency, "why-kafka-risk-retries", "idempotence", idempotent);
    add(repeats_results, Aspect::Consistency, "why-kafka-risk-results", "commits", transactions);
    add(reads_aborted, Aspect::Consistency, "why-kafka-risk-isolation", "isolation", committed);
    if config.transactional() {
        risks.push(Reason::risk(Aspect::Consistency, Text::new("why-kafka-risk-markers")));
    }
    risks.extend([Aspect::Durability, Aspect::Consistency].map(|aspect| page_cache_risk(aspect, config)));
    risks
}

fn page_cache_risk(aspect: Aspect, config: &Config) -> Reason {
    let two_copies = WhatIf::new("why-kafka-if-higher-minimum").set("min_insync", Value::Int(2));
    let mut risk = Reason::risk(aspect, Text::new("why-kafka-risk-page-cache")).setting("min_insync");
    if config.min_insync == 1 {
        risk.what_ifs.push(two_copies);
    }
    risk.what_if(WhatIf::new("why-kafka-if-write-back").scale("write_back", 0.01))
}

pub(super) fn about_session(reason: Reason) -> Reason {
    about_timeout(reason, "session", "why-kafka-if-session")
}

pub(super) fn about_lag(reason: Reason) -> Reason {
    about_timeout(reason, "lag", "why-kafka-if-lag")
}

pub(super) fn about_member_session(reason: Reason) -> Reason {
    about_timeout(reason, "member_session", "why-kafka-if-member-session")
}

pub(super) fn about_transaction(reason: Reason) -> Reason {
    about_timeout(reason, "transaction", "why-kafka-if-transaction")
}

fn about_timeout(reason: Reason, id: &'static str, trade_off: &'static str) -> Reason {
    reason.setting(id).what_if(WhatIf::new(trade_off).scale(id, SHORTER))
}

pub(super) fn leader_acks() -> WhatIf {
    WhatIf::new("why-kafka-if-acks-leader").choose("acks", "1")
}

pub(super) fn all_acks() -> WhatIf {
    WhatIf::new("why-kafka-if-acks-all").choose("acks", "all")
}
