//! The rules behind the notes, the risks of the settings, and the settings that matter for each.

use netsplit_parts::narration::{Decision, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::quorum::FETCH_TIMEOUT;
use crate::{Acks, Config, Isolation, Sharing};

const USUAL_REPLICATION: u32 = 3;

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
        "kafka-shrinks" => decision(Decision::Detect).adjustable("lag"),
        "kafka-stands" => decision(Decision::Detect).with("timeout", Arg::Time(FETCH_TIMEOUT)),
        "kafka-inactive" | "kafka-follows" | "kafka-disk-full" => decision(Decision::Detect),
        "kafka-expels" | "kafka-expels-dead" => {
            about_member_session(decision(Decision::Detect), &Config::of(settings))
        }
        "kafka-slow" => decision(Decision::Detect).adjustable("poll_interval").vary("max_poll"),
        "kafka-active" | "kafka-leads" | "kafka-elects-blank" => decision(Decision::Elect),
        "kafka-reroutes" | "kafka-rebalances" => decision(Decision::Reroute),
        "kafka-duplicate" | "kafka-refused" | "kafka-fenced" => decision(Decision::Refuse),
        "kafka-refuses-timeout" => {
            decision(Decision::Refuse).adjustable("transaction_max").vary("transaction")
        }
        "kafka-truncates" | "kafka-vanished" => decision(Decision::Discard),
        "kafka-aborts" | "kafka-aborts-sink" => decision(Decision::Discard).adjustable("transaction"),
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
    let rule =
        Reason::standing_rule(Text::new(id)).setting("acks").with("timeout", Arg::Time(config.session));
    vary_leader_acks(rule.vary("linger"))
}

pub(super) fn risks(config: &Config) -> impl Iterator<Item = Reason> {
    /// The guarantees that depend on committed records staying in the log.
    const STABLE_LOG: &[&str] = &["reads_stay", "offsets_rise", "exactly_once"];
    let loss = |id| Reason::risk(Aspect::Durability, Text::new(id));
    let anomaly =
        |id, explained_ids| Reason::risk(Aspect::Consistency, Text::new(id)).explains(explained_ids);
    let about_copies =
        |risk: Reason| vary_replication(risk.adjustable("min_insync").vary("write_back"), config);
    let reads_aborted = config.transactional() && config.isolation == Isolation::ReadUncommitted;
    let risks = [
        (config.acks != Acks::All).then(|| loss("why-kafka-risk-acks").adjustable("acks").among(["all"])),
        config.unclean.then(|| loss("why-kafka-risk-unclean").adjustable("unclean")),
        Some(about_copies(loss("why-kafka-risk-page-cache"))),
        (!config.idempotent()).then(|| {
            let risk = anomaly("why-kafka-risk-retries", &["once"]).setting("idempotence");
            risk.vary_together(["idempotence", "acks"]).among(["all"])
        }),
        (config.results() && !config.transactional()).then(|| {
            anomaly("why-kafka-risk-results", &["exactly_once"]).adjustable("commits").among(["transaction"])
        }),
        reads_aborted.then(|| {
            anomaly("why-kafka-risk-isolation", &["read_committed", "all_at_once"]).adjustable("isolation")
        }),
        config.transactional().then(|| anomaly("why-kafka-risk-markers", &["all_at_once"])),
        config.unclean.then(|| anomaly("why-kafka-risk-unclean", STABLE_LOG).adjustable("unclean")),
        Some(about_copies(anomaly("why-kafka-risk-page-cache", STABLE_LOG))),
    ];
    risks.into_iter().flatten()
}

pub(super) fn about_session(reason: Reason) -> Reason {
    reason.setting("session").vary_together(["session", "broker_heartbeat"])
}

pub(super) fn about_member_session(reason: Reason, config: &Config) -> Reason {
    let heartbeat =
        if config.sharing == Sharing::ConsumerProtocol { "group_heartbeat" } else { "member_heartbeat" };
    reason.setting("member_session").vary_together(["member_session", heartbeat])
}

/// Varies a replication factor that is below the usual one. Fewer replicas would only avoid a fault by luck.
pub(super) fn vary_replication(reason: Reason, config: &Config) -> Reason {
    if config.replication < USUAL_REPLICATION { reason.vary("replication") } else { reason }
}

/// Varies whether a write waits for the followers. With `acks=0`, a producer would merely not see its failures.
pub(super) fn vary_leader_acks(reason: Reason) -> Reason {
    reason.vary("acks").among(["1"])
}
