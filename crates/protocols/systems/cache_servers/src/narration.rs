//! Says how the clients cope with a faulty cache server or database, and how a cache can become stale.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::placement::Strategy;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::{Config, Database, Library, Member, SharedConfig};

/// The number of each server's keys that are compared with the database.
const MAX_COMPARED_KEYS: usize = 1_000;
/// A read returns an old value.
const STALE_READ: &[&str] = &["linearizable"];
/// A server stores a value that it has already invalidated, so a read may return it.
const STALE_FILL: &[&str] = &["fresh", "no_old_value", "linearizable"];

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("queries"), Cost::Peak("moved_share")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "cache-ejects" => Reason::decision(Decision::Detect).setting("eject"),
        "cache-places" => {
            Reason::decision(Decision::Reroute).adjustable("placement").among(["ring"]).vary("warm_up")
        }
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
    reasons.extend(old_copy(&members, database, &clients));
    let Config { placement, virtual_nodes, .. } = shared.config;
    let is_plain_ring = placement == Strategy::Ring && virtual_nodes == 1;
    let scheme = if is_plain_ring { "plain-ring" } else { context.settings().choice("placement") };
    let rule = Reason::standing_rule(Text::new("why-cache-servers-rule"));
    reasons.push(rule.with("placement", scheme).with("points", virtual_nodes).vary("connections"));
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
        return context.is_slow(database).then(|| wait.adjustable("connections"));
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
    let wait = if cut_off.is_empty() {
        let ejections = listing().filter(|(_, library)| library.ejected.contains(&cache.0));
        let add_timer = |wait: Reason, (client, library): &(u32, &Library)| {
            let start = library.ejected_at.get(&cache.0).copied().unwrap_or(0);
            wait.timer(*client, context.since(*client, start), config.retry_timeout)
        };
        let ejected = ejections.fold(Reason::tolerated(Text::new("why-cache-servers-ejected")), add_timer);
        if !ejected.nodes.is_empty() {
            ejected.setting("eject")
        } else if using().next().is_some() && context.is_slow(cache.0) {
            Reason::degrading(Text::new("why-cache-servers-slow")).adjustable("silence").vary("copies")
        } else {
            return None;
        }
    } else if context.refuses_connections(cache.0) {
        let wait = Reason::tolerated(Text::new("why-cache-servers-refuses")).by(cut_off);
        let wait = wait.with("eject", if config.eject { "on" } else { "off" });
        wait.with("failures", config.failure_limit).adjustable("eject")
    } else {
        Reason::degrading(Text::new("why-cache-servers-silent"))
            .by(cut_off)
            .adjustable("silence")
            .vary("eject")
    };
    Some(wait.awaiting([cache.0]).with("timeout", Arg::Time(config.silence)))
}

/// Finds a value that a client would read although it is out of date, because an ejection diverted its invalidation.
fn old_copy(members: &[(u32, &Member)], database: &Database, clients: &[(u32, &Library)]) -> Option<Reason> {
    let was_ejected = |server: &u32| clients.iter().any(|(_, it)| it.ejected_at.contains_key(server));
    if !members.iter().any(|(node, _)| was_ejected(node)) {
        return None;
    }
    let caches = members.iter().filter_map(|(node, member)| Some((*node, member.cache()?)));
    let items =
        caches.flat_map(|(node, it)| it.items.iter().take(MAX_COMPARED_KEYS).map(move |item| (node, item)));
    let mut old = items.filter(|(_, (key, (_, write)))| *write < database.row(**key).1);
    old.find_map(|(server, (&key, _))| {
        let is_read = clients.iter().any(|(_, library)| library.copies(key).contains(&server));
        if !is_read || clients.iter().any(|(_, library)| library.is_writing(key)) {
            return None;
        }
        let shared = &database.shared;
        let homes = shared.placement.servers_of_key(key, shared.config.copies as usize);
        let (id, ejected) = if homes.contains(&server) {
            ("why-cache-servers-returned", Some(server).filter(was_ejected)?)
        } else {
            ("why-cache-servers-stand-in", homes.into_iter().find(was_ejected)?)
        };
        let wait = Reason::degrading(Text::new(id)).by([server]).awaiting([ejected]);
        Some(wait.adjustable("eject").explains(STALE_READ))
    })
}

fn add_risks(shared: &SharedConfig, reasons: &mut Vec<Reason>) {
    let stale = |id, explained| Reason::risk(Aspect::Consistency, Text::new(id)).explains(explained);
    if !shared.config.leases {
        reasons.push(stale("why-cache-servers-no-leases", STALE_FILL).adjustable("leases"));
    }
    if shared.config.warm_up {
        reasons.push(stale("why-cache-servers-warm-up", STALE_FILL).adjustable("warm_up"));
    }
    reasons.push(stale("why-cache-servers-invalidation", STALE_READ));
    let lost_disk = Reason::risk(Aspect::Durability, Text::new("why-cache-servers-lost-disk"));
    reasons.push(lost_disk.awaiting([shared.database.0]));
}
