//! Says what the ensemble and its clients are waiting for, and what they decide.

mod clients;
mod servers;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, ReasonKind, WhatIf};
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
            with_limits(decision(Decision::Detect), &Config::of(settings))
        }
        "zk-no-followers" => about_init_limit(decision(Decision::Detect), &Config::of(settings)),
        "zk-exits-disk-full" => decision(Decision::Detect),
        "zk-expires" => about_session(decision(Decision::Detect)),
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
    let shorter = WhatIf::new("why-zookeeper-if-sync-limit").scale("sync_limit", 0.4);
    with_limits(reason, config).setting("sync_limit").what_if(shorter)
}

fn about_init_limit(reason: Reason, config: &Config) -> Reason {
    let shorter = WhatIf::new("why-zookeeper-if-init-limit").scale("init_limit", 0.5);
    with_limits(reason, config).setting("init_limit").what_if(shorter)
}

fn about_session(reason: Reason) -> Reason {
    reason.setting("session").what_if(WhatIf::new("why-zookeeper-if-session").scale("session", 0.5))
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let config = Config::of(context.settings());
    reasons.push(with_limits(Reason::standing_rule(Text::new("why-zookeeper-rule")), &config));
    let members = context.servers::<Member>().into_iter().map(|(node, member)| (node as usize, member));
    let Some(ensemble) = Ensemble::new(&Vec::from_iter(members), context) else { return };
    let waits = servers::waits(&ensemble, context);
    let is_down = waits.iter().any(|wait| wait.kind == ReasonKind::Blocking);
    reasons.extend(waits);
    if !is_down {
        reasons.extend(clients::silent_server(&ensemble, context));
    }
    reasons.extend(clients::contender_waits(&ensemble, context));

    if clients::expired_holders(&ensemble).next().is_some() {
        let longer = WhatIf::new("why-zookeeper-if-long-session").scale("session", 2.0);
        let risk = Reason::risk(Aspect::Consistency, Text::new("why-zookeeper-two-holders"));
        reasons.push(risk.setting("session").what_if(longer));
    }
    reasons.extend(stale_reads(config.reads));
    reasons.push(Reason::risk(Aspect::Durability, Text::new("why-zookeeper-lost-disks")));
}

fn stale_reads(reads: Reads) -> Option<Reason> {
    let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id)).setting("reads");
    let risk = match reads {
        Reads::Local => risk("why-zookeeper-local-reads")
            .what_if(WhatIf::new("why-zookeeper-if-sync").choose("reads", "sync")),
        Reads::Sync => risk("why-zookeeper-synced-reads"),
        Reads::Write => return None,
    };
    Some(risk.what_if(WhatIf::new("why-zookeeper-if-write").choose("reads", "write")))
}
