//! Says what the ensemble and its clients are waiting for, and what they decide.

mod clients;
mod servers;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, ReasonKind};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::scene::ensemble::Ensemble;
use crate::{Config, Member, Reads};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("expired")]);

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let decision = Reason::decision;
    Some(match note.id {
        "zk-leader-silent" | "zk-lost-leader" | "zk-no-quorum" | "zk-drops-follower" => {
            with_limits(decision(Decision::Detect), &Config::of(settings)).vary("sync_limit")
        }
        "zk-no-followers" => about_init_limit(decision(Decision::Detect), &Config::of(settings)),
        "zk-exits-disk-full" => decision(Decision::Detect),
        "zk-expires" => decision(Decision::Detect).adjustable("session").explains(&["one_holder"]),
        "zk-elected" | "zk-leads" => decision(Decision::Elect),
        "zk-behind" | "zk-refuses-epoch" => decision(Decision::Refuse),
        "zk-truncates" | "zk-told-expired" | "zk-expires-itself" => decision(Decision::Discard),
        "zk-snapshot" => decision(Decision::Repair).setting("kept"),
        "zk-in-sync" => decision(Decision::Recover),
        _ => return None,
    })
}

/// Adds the factors of the ensemble's timeouts.
fn with_limits(reason: Reason, config: &Config) -> Reason {
    reason
        .with("sync", config.sync_limit)
        .with("init", config.init_limit)
        .with("tick", Arg::Time(config.tick))
}

fn about_sync_limit(reason: Reason, config: &Config) -> Reason {
    with_limits(reason, config).adjustable("sync_limit")
}

fn about_init_limit(reason: Reason, config: &Config) -> Reason {
    with_limits(reason, config).adjustable("init_limit")
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let config = Config::of(context.settings());
    reasons.push(with_limits(Reason::standing_rule(Text::new("why-zookeeper-rule")), &config).vary("tick"));
    let members = context.servers::<Member>().into_iter().map(|(node, member)| (node as usize, member));
    let Some(ensemble) = Ensemble::new(&Vec::from_iter(members), context) else { return };
    let waits = servers::waits(&ensemble, context);
    let is_down = waits.iter().any(|wait| wait.kind == ReasonKind::Blocking);
    reasons.extend(waits);
    if !is_down {
        reasons.extend(clients::silent_server(&ensemble, context));
    }
    reasons.extend(clients::contender_waits(&ensemble, context));

    let risk = Reason::risk(Aspect::Consistency, Text::new("why-zookeeper-two-holders"));
    reasons.push(risk.adjustable("session").explains(&["one_holder"]));
    reasons.extend(stale_reads(config.reads));
    reasons.extend(context.lost_disk_risks("why-zookeeper-lost-disks"));
}

fn stale_reads(reads: Reads) -> Option<Reason> {
    let id = match reads {
        Reads::Local => "why-zookeeper-local-reads",
        Reads::Sync => "why-zookeeper-synced-reads",
        Reads::Write => return None,
    };
    Some(Reason::risk(Aspect::Consistency, Text::new(id)).adjustable("reads").explains(&["linearizable"]))
}
