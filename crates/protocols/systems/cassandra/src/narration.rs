//! Says what the cluster is waiting for and what it decides.

mod levels;
mod nodes;
mod rows;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, ReasonKind};
use netsplit_parts::paxos::narration::lost_disk_risks;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::params::{CommitLog, Config, Level, ReadRepair};
use crate::server::Server;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Divergence("behind"),
    Cost::Peak("hints"),
    Cost::Peak("shadowed"),
]);

/// The guarantees that a read violates if it returns an older value than the latest write.
const STALE_READS: &[&str] = &[
    "linearizable",
    "sequential",
    "fresh_reads",
    "read_your_writes",
    "monotonic_reads",
    "monotonic_writes",
    "writes_follow_reads",
    "lost_updates",
];

/// The nodes that have been added to the cluster, with their ids.
type Servers<'a> = [(u32, &'a Server)];

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let servers = context.servers::<Server>();
    let Some((_, first)) = servers.first() else { return };
    let (plan, config) = (&first.plan, &first.plan.config);
    let (problems, tolerated) = levels::waits(context, &servers)
        .into_iter()
        .partition::<Vec<_>, _>(|wait| wait.kind != ReasonKind::Tolerated);
    reasons.extend(problems);
    reasons.extend(rows::contention(context, &servers));
    reasons.extend(rows::purged_tombstone(context, &servers));
    reasons.extend(nodes::waits(context, &servers, config));
    reasons.extend(tolerated);
    let id = if config.lwt { "why-cassandra-rule-lwt" } else { "why-cassandra-rule" };
    let rule = Reason::standing_rule(Text::new(id)).with("copies", plan.copies());
    let rule = rule.with("read", config.read.name()).with("write", config.write.name());
    reasons.push(rule.setting("replication"));
    add_risks(context, config, reasons);
}

fn add_risks(context: &NarrationContext<'_>, config: &Config, reasons: &mut Vec<Reason>) {
    let risk = |aspect, id, setting| Reason::risk(aspect, Text::new(id)).setting(setting);
    if !config.lwt && !config.reads_overlap_writes() {
        let risk = risk(Aspect::Consistency, "why-cassandra-no-overlap", "read");
        let risk = risk.with("read", config.read.name()).with("write", config.write.name());
        reasons.push(risk.vary_together(["write", "read"]).among(["quorum"]));
    } else if !config.lwt && config.read_repair == ReadRepair::Nothing {
        reasons.push(
            risk(Aspect::Consistency, "why-cassandra-no-read-repair", "read_repair").vary("read_repair"),
        );
    }
    if matches!(config.write, Level::One | Level::LocalOne | Level::Any) {
        let risk = risk(Aspect::Durability, "why-cassandra-one-copy", "write");
        reasons.push(risk.with("write", config.write.name()).vary("write").among(["quorum"]));
    }
    let has_lost_disk = !lost_disk_risks(context).is_empty();
    let has_crashed = context.core.nodes.iter().any(|node| node.incarnation > 0);
    let is_periodic = config.commitlog_sync == CommitLog::Periodic;
    // Unless a node may have lost data, only the order of the timestamps can be wrong.
    if !(config.lwt || has_lost_disk || is_periodic && has_crashed) {
        reasons.push(risk(Aspect::Consistency, "why-cassandra-timestamps", "timestamps").vary("lwt"));
    }
    for aspect in [Aspect::Durability, Aspect::Consistency] {
        reasons.push(if is_periodic && !has_lost_disk {
            let period = Arg::Time(config.commitlog_sync_period());
            risk(aspect, "why-cassandra-periodic", "commitlog_sync")
                .with("period", period)
                .vary("commitlog_sync")
        } else {
            risk(aspect, "why-cassandra-lost-disks", "replication")
                .vary("replication")
                .vary("write")
                .among(["quorum", "all"])
        });
    }
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "cassandra-down" => Reason::decision(Decision::Detect).setting("phi_convict_threshold"),
        "cassandra-hears-shutdown" => Reason::decision(Decision::Detect),
        "cassandra-up" | "cassandra-joined" => Reason::decision(Decision::Recover),
        "cassandra-delivers" => Reason::decision(Decision::Repair).setting("hinted_handoff"),
        "cassandra-repaired" => Reason::decision(Decision::Repair),
        "cassandra-joins" | "cassandra-replaces" | "cassandra-leaves" => Reason::decision(Decision::Reroute),
        "cassandra-disk-failure"
        | "cassandra-join-refused"
        | "cassandra-source-away"
        | "cassandra-no-repair" => Reason::decision(Decision::Refuse),
        "cassandra-purges" => Reason::decision(Decision::Discard).adjustable("gc_grace"),
        _ => return None,
    })
}
