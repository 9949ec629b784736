//! Says what the cluster is waiting for and what it decides.

mod levels;
mod nodes;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, ReasonKind, WhatIf};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::params::{CommitLog, Config, Level, ReadRepair};
use crate::server::Server;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Peak("behind"),
    Cost::Peak("hints"),
    Cost::Peak("shadowed"),
]);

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
    reasons.extend(nodes::waits(context, &servers, config));
    reasons.extend(tolerated);
    let id = if config.lwt { "why-cassandra-rule-lwt" } else { "why-cassandra-rule" };
    let rule = Reason::standing_rule(Text::new(id)).with("copies", plan.copies());
    let rule = rule.with("read", config.read.name()).with("write", config.write.name());
    reasons.push(rule.setting("replication"));
    add_risks(config, reasons);
}

fn add_risks(config: &Config, reasons: &mut Vec<Reason>) {
    let risk = |aspect, id, setting| Reason::risk(aspect, Text::new(id)).setting(setting);
    let quorums = || WhatIf::new("why-cassandra-if-quorum").choose("write", "quorum");
    if !config.lwt && !config.reads_overlap_writes() {
        let risk = risk(Aspect::Consistency, "why-cassandra-no-overlap", "read");
        let risk = risk.with("read", config.read.name()).with("write", config.write.name());
        let fix = if config.read == Level::All { quorums() } else { quorums().choose("read", "quorum") };
        reasons.push(risk.what_if(fix));
    } else if !config.lwt && config.read_repair == ReadRepair::Nothing {
        let fix = WhatIf::new("why-cassandra-if-read-repair").choose("read_repair", "blocking");
        reasons.push(risk(Aspect::Consistency, "why-cassandra-no-read-repair", "read_repair").what_if(fix));
    } else if !config.lwt {
        let fix = WhatIf::new("why-cassandra-if-lwt").turn_on("lwt");
        reasons.push(risk(Aspect::Consistency, "why-cassandra-timestamps", "timestamps").what_if(fix));
    }
    if matches!(config.write, Level::One | Level::LocalOne | Level::Any) {
        let risk = risk(Aspect::Durability, "why-cassandra-one-copy", "write");
        reasons.push(risk.with("write", config.write.name()).what_if(quorums()));
    }
    for aspect in [Aspect::Durability, Aspect::Consistency] {
        reasons.push(match config.commitlog_sync {
            CommitLog::Periodic => risk(aspect, "why-cassandra-periodic", "commitlog_sync")
                .with("period", Arg::Time(config.commitlog_sync_period()))
                .what_if(WhatIf::new("why-cassandra-if-batch").choose("commitlog_sync", "batch")),
            CommitLog::Batch => risk(aspect, "why-cassandra-lost-disks", "replication"),
        });
    }
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "cassandra-down" => Reason::decision(Decision::Detect).setting("phi_convict_threshold"),
        "cassandra-hears-shutdown" => Reason::decision(Decision::Detect),
        "cassandra-up" | "cassandra-joined" => Reason::decision(Decision::Recover),
        "cassandra-replays" => Reason::decision(Decision::Repair).setting("hinted_handoff"),
        "cassandra-repaired" => Reason::decision(Decision::Repair),
        "cassandra-joins" | "cassandra-replaces" | "cassandra-leaves" => Reason::decision(Decision::Reroute),
        "cassandra-disk-failure"
        | "cassandra-join-refused"
        | "cassandra-source-away"
        | "cassandra-no-repair" => Reason::decision(Decision::Refuse),
        "cassandra-purges" => Reason::decision(Decision::Discard)
            .setting("gc_grace")
            .what_if(WhatIf::new("why-cassandra-if-grace").scale("gc_grace", 2.0)),
        _ => return None,
    })
}
