//! Says what the cluster is waiting for and what it decides.

mod waits;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, WhatIf};
use netsplit_sim::declare::{Aspect, Settings, Value};
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::view::Text;

use crate::params::{Config, Storage, Versioning};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Peak("differ"),
    Cost::Peak("hints"),
    Cost::Increase("diverged"),
]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let config = Config::of(context.settings());
    reasons.extend(waits::all(context, &config));
    let rule = Reason::standing_rule(Text::new("why-dynamo-rule")).setting("hinted_handoff");
    let quorum = if config.hinted_handoff { "sloppy" } else { "strict" };
    reasons.push(with_quorums(rule, &config).with("quorum", quorum));
    for aspect in [Aspect::Durability, Aspect::Consistency] {
        add_loss_risks(aspect, context, &config, reasons);
    }
    add_read_risks(&config, reasons);
}

/// Adds N, R and W. The quorums cannot exceed N.
fn with_quorums(reason: Reason, config: &Config) -> Reason {
    let n = config.copies;
    reason.with("n", n).with("r", config.read.min(n)).with("w", config.write.min(n))
}

/// Suggests keeping concurrent versions as siblings.
fn keep_siblings(reason: Reason) -> Reason {
    reason.setting("versioning").what_if(WhatIf::new("why-dynamo-if-dots").choose("versioning", "dots"))
}

/// Adds the ways in which an acknowledged write can disappear.
fn add_loss_risks(
    aspect: Aspect,
    context: &NarrationContext<'_>,
    config: &Config,
    reasons: &mut Vec<Reason>,
) {
    let risk = |id| Reason::risk(aspect, Text::new(id));
    let is_lost_disk = |entry: &Entry| matches!(entry, Entry::Fault(fault) if fault.kind == FaultKind::LoseDisk && fault.at <= context.now());
    if context.core.entries.iter().any(is_lost_disk) {
        let one_more = Value::Int(i64::from(config.copies) + 1);
        let risk = with_quorums(risk("why-dynamo-lost-disks"), config).setting("copies");
        reasons.push(risk.what_if(WhatIf::new("why-dynamo-if-copies").set("copies", one_more)));
    }
    if config.storage != Storage::Durable {
        let sync = WhatIf::new("why-dynamo-if-sync").choose("storage", "durable");
        reasons.push(risk("why-dynamo-buffered").setting("storage").what_if(sync));
    }
    match config.versioning {
        Versioning::Timestamps => reasons.push(keep_siblings(risk("why-dynamo-last-write"))),
        Versioning::VectorClocks => reasons.push(keep_siblings(risk("why-dynamo-plain-clocks"))),
        Versioning::DottedVersionVectors => {}
    }
}

/// Adds the ways in which a get can return old data.
fn add_read_risks(config: &Config, reasons: &mut Vec<Reason>) {
    let risk = |id, setting| Reason::risk(Aspect::Consistency, Text::new(id)).setting(setting);
    if config.read + config.write <= config.copies {
        let enough = Value::Int(i64::from(config.copies + 1 - config.write));
        let risk = with_quorums(risk("why-dynamo-no-overlap", "read"), config);
        reasons.push(risk.what_if(WhatIf::new("why-dynamo-if-overlap").set("read", enough)));
    }
    let mut siblings = risk("why-dynamo-no-order", "hinted_handoff");
    if config.hinted_handoff {
        siblings =
            siblings.what_if(WhatIf::new("why-dynamo-if-strict").set("hinted_handoff", Value::Bool(false)));
    }
    reasons.push(siblings.what_if(WhatIf::new("why-dynamo-if-tombstones").turn_on("deletions")));
    if !config.anti_entropy {
        let repair = WhatIf::new("why-dynamo-if-anti-entropy").turn_on("anti_entropy");
        reasons.push(risk("why-dynamo-no-repair", "anti_entropy").what_if(repair));
    }
}

/// Suggests giving up on a silent node sooner.
fn about_timeout(reason: Reason) -> Reason {
    reason.setting("patience").what_if(WhatIf::new("why-dynamo-if-timeout").scale("patience", 0.5))
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "dynamo-suspects" => about_timeout(Reason::decision(Decision::Detect)),
        "dynamo-back" => Reason::decision(Decision::Recover),
        "dynamo-hands-over" => Reason::decision(Decision::Repair).setting("hinted_handoff"),
        "dynamo-joins" | "dynamo-leaves" => Reason::decision(Decision::Reroute),
        _ => return None,
    })
}
