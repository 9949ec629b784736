//! Says what the cluster is waiting for and what it decides.

mod waits;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::paxos::narration::lost_disk_risks;
use netsplit_sim::declare::{Aspect, Settings};

use netsplit_sim::view::Text;

use crate::params::{Config, Storage, Versioning};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Divergence("differ"),
    Cost::Peak("hints"),
    Cost::Increase("diverged"),
]);

/// The guarantees that a lost put violates, and their invariants.
const LOST_PUTS: &[&str] = &["items", "items_stay", "durable", "acknowledged_there", "acknowledged_lasts"];

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let config = Config::of(context.settings());
    reasons.extend(waits::all(context, &config));
    let rule = Reason::standing_rule(Text::new("why-dynamo-rule")).setting("hinted_handoff");
    let quorum = if config.hinted_handoff { "sloppy" } else { "strict" };
    reasons.push(with_quorums(rule, &config).with("quorum", quorum).vary("patience").vary("coordination"));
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

/// Names the versioning scheme, of which only dotted version vectors keep all concurrent versions.
fn keep_siblings(reason: Reason) -> Reason {
    reason.adjustable("versioning").among(["dots"]).explains(LOST_PUTS)
}

/// Adds the ways in which an acknowledged write can disappear.
fn add_loss_risks(
    aspect: Aspect,
    context: &NarrationContext<'_>,
    config: &Config,
    reasons: &mut Vec<Reason>,
) {
    let risk = |id| Reason::risk(aspect, Text::new(id));
    if !lost_disk_risks(context).is_empty() {
        let risk = with_quorums(risk("why-dynamo-lost-disks"), config).adjustable("copies").vary("write");
        reasons.extend([risk.clone().explains(LOST_PUTS), risk]);
    }
    if config.storage != Storage::Durable {
        reasons.push(risk("why-dynamo-buffered").adjustable("storage"));
    }
    match config.versioning {
        Versioning::Timestamps => reasons.push(keep_siblings(risk("why-dynamo-last-write"))),
        Versioning::VectorClocks => reasons.push(keep_siblings(risk("why-dynamo-plain-clocks"))),
        Versioning::DottedVersionVectors => {}
    }
}

/// Adds the ways in which a get can return old data.
fn add_read_risks(config: &Config, reasons: &mut Vec<Reason>) {
    let risk = |id, setting| Reason::risk(Aspect::Consistency, Text::new(id)).adjustable(setting);
    if config.read + config.write <= config.copies {
        let risk = with_quorums(risk("why-dynamo-no-overlap", "read"), config);
        reasons.push(risk.vary("write").vary_together(["read", "write"]));
    }
    reasons.push(risk("why-dynamo-no-order", "hinted_handoff").vary("deletions"));
    if !config.anti_entropy {
        reasons.push(risk("why-dynamo-no-repair", "anti_entropy").explains(&["eventual"]));
    }
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "dynamo-suspects" => Reason::decision(Decision::Detect).adjustable("patience"),
        "dynamo-back" => Reason::decision(Decision::Recover),
        "dynamo-hands-over" => Reason::decision(Decision::Repair).setting("hinted_handoff"),
        "dynamo-joins" | "dynamo-leaves" => Reason::decision(Decision::Reroute),
        _ => return None,
    })
}
