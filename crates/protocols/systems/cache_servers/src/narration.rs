//! Says how the clients cope with a faulty cache server or database, and how a cache can become stale.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, WhatIf};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings, Value};
use netsplit_sim::view::{Arg, Text};

use crate::{Config, Library, Member, SharedConfig};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("queries"), Cost::Peak("moved_share")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "cache-ejects" => Reason::decision(Decision::Detect).setting("eject"),
        "cache-places" => Reason::decision(Decision::Reroute)
            .setting("placement")
            .what_if(WhatIf::new("why-cache-servers-if-warm-up").turn_on("warm_up")),
        "cache-joins" | "cache-leaves" => Reason::decision(Decision::Reroute),
        "cache-restarts-empty" | "cache-database-restarts" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members = context.servers::<Member>();
    let Some(database) = members.iter().find_map(|(_, member)| member.database()) else { return };
    let shared = &*database.shared;
    // A client that is cut off from every running server says nothing about the servers.
    let servers = || shared.caches.iter().chain([&shared.database]).filter(|node| context.is_running(node.0));
    let is_active = |client: u32| {
        context.is_running(client)
            && (servers().next().is_none() || servers().any(|node| context.are_connected(client, node.0)))
    };
    let libraries = members.iter().filter_map(|(node, member)| Some((*node, member.library()?)));
    let clients = Vec::from_iter(libraries.filter(|(node, _)| is_active(*node)));
    reasons.extend(database_wait(context, shared.database.0, &clients));
    reasons.extend(
        shared.caches.iter().filter_map(|cache| cache_wait(context, &shared.config, *cache, &clients)),
    );
    reasons.push(Reason::standing_rule(Text::new("why-cache-servers-rule")));
    add_risks(shared, reasons);
}

fn database_wait(
    context: &NarrationContext<'_>,
    database: u32,
    clients: &[(u32, &Library)],
) -> Option<Reason> {
    let state = &context.core.nodes[database as usize];
    let id = if clients.iter().any(|(client, _)| !context.are_connected(*client, database)) {
        "why-cache-servers-no-database"
    } else if state.is_disk_full {
        "why-cache-servers-database-full"
    } else if state.is_disk_stalled {
        "why-cache-servers-database-stalled"
    } else {
        let wait = Reason::degrading(Text::new("why-cache-servers-database-slow")).awaiting([database]);
        let more_queries = WhatIf::new("why-cache-servers-if-connections").scale("connections", 4.0);
        return context.is_slow(database).then(|| wait.setting("connections").what_if(more_queries));
    };
    Some(Reason::degrading(Text::new(id)).awaiting([database]))
}

/// Says what the clients do about one cache server, unless it serves them normally.
fn cache_wait(
    context: &NarrationContext<'_>,
    config: &Config,
    cache: NodeId,
    clients: &[(u32, &Library)],
) -> Option<Reason> {
    let listing = || clients.iter().filter(|(_, library)| library.servers.contains(&cache.0));
    let using =
        || listing().filter(|(_, library)| !library.ejected.contains(&cache.0)).map(|(node, _)| *node);
    let cut_off = Vec::from_iter(using().filter(|client| !context.are_connected(*client, cache.0)));
    let eject = WhatIf::new("why-cache-servers-if-eject").turn_on("eject");
    let wait = if cut_off.is_empty() {
        let ejections = listing().filter(|(_, library)| library.ejected.contains(&cache.0));
        let add_timer = |wait: Reason, (client, library): &(u32, &Library)| {
            let start = library.ejected_at.0.get(&cache.0).copied().unwrap_or(0);
            wait.timer(*client, context.since(*client, start), config.retry_timeout)
        };
        let ejected = ejections.fold(Reason::tolerated(Text::new("why-cache-servers-ejected")), add_timer);
        if !ejected.nodes.is_empty() {
            ejected.setting("eject")
        } else if using().next().is_some() && context.is_slow(cache.0) {
            Reason::degrading(Text::new("why-cache-servers-slow")).setting("silence")
        } else {
            return None;
        }
    } else if context.refuses_connections(cache.0) {
        let wait = Reason::tolerated(Text::new("why-cache-servers-refuses")).by(cut_off);
        let wait = wait.with("eject", if config.eject { "on" } else { "off" });
        wait.with("failures", config.failure_limit).setting("eject").what_if(eject)
    } else {
        let give_up_sooner = WhatIf::new("why-cache-servers-if-timeout").scale("silence", 0.25);
        let wait = Reason::degrading(Text::new("why-cache-servers-silent")).by(cut_off);
        wait.setting("silence").what_if(eject).what_if(give_up_sooner)
    };
    Some(wait.awaiting([cache.0]).with("timeout", Arg::Time(config.silence)))
}

fn add_risks(shared: &SharedConfig, reasons: &mut Vec<Reason>) {
    let stale = |id| Reason::risk(Aspect::Consistency, Text::new(id));
    if !shared.config.leases {
        let leases = WhatIf::new("why-cache-servers-if-leases").turn_on("leases");
        reasons.push(stale("why-cache-servers-no-leases").setting("leases").what_if(leases));
    }
    if shared.config.warm_up {
        let start_cold = WhatIf::new("why-cache-servers-if-cold").set("warm_up", Value::Bool(false));
        reasons.push(stale("why-cache-servers-warm-up").setting("warm_up").what_if(start_cold));
    }
    reasons.push(stale("why-cache-servers-invalidation"));
    let lost_disk = Reason::risk(Aspect::Durability, Text::new("why-cache-servers-lost-disk"));
    reasons.push(lost_disk.awaiting([shared.database.0]));
}
