//! Says which keys and clients a fault affects, and what a handover is waiting for.

use netsplit_parts::client::{Client, Route};
use netsplit_parts::narration::{Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::view::Text;

use crate::Shard;

/// The number of the workload's keys from which a node's share is estimated.
const SAMPLED_KEYS: u64 = 200;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "ring-joins" | "ring-joins-again" | "ring-leaves" => Reason::decision(Decision::Repair),
        "ring-restarts" => Reason::decision(Decision::Recover),
        "ring-hands-over" | "ring-takes-over" | "ring-left" => Reason::decision(Decision::Reroute),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let ring = Ring::new(context);
    let wiped = wiped_nodes(context, &ring.servers);
    reasons.extend(ring.entry_wait());
    reasons.extend(ring.owner_waits(&wiped));
    reasons.extend(ring.transfer_waits());
    reasons.push(Reason::standing_rule(Text::new("why-hash-ring-rule")).vary("client_failover"));
    if !wiped.is_empty() {
        let risk = |aspect| Reason::risk(aspect, Text::new("why-hash-ring-wiped")).awaiting(wiped.clone());
        reasons.extend([Aspect::Durability, Aspect::Consistency].map(risk));
    }
}

/// Returns the servers that have lost their disks so far.
fn wiped_nodes(context: &NarrationContext<'_>, servers: &[(u32, &Shard)]) -> Vec<u32> {
    let victims = context.core.entries.iter().flat_map(|entry| match entry {
        Entry::Fault(fault) if fault.kind == FaultKind::LoseDisk && fault.at <= context.now() => {
            context.core.selected(&fault.from)
        }
        _ => Vec::new(),
    });
    let victims = Vec::from_iter(victims);
    servers.iter().map(|(node, _)| *node).filter(|node| victims.contains(&NodeId(*node))).collect()
}

/// Returns the nodes to which a client sends its requests.
fn entry_nodes(client: &Client) -> impl Iterator<Item = &NodeId> {
    let config = client.config();
    config.targets.iter().filter(move |target| config.route == Route::Any || **target == client.server())
}

struct Ring<'a> {
    context: &'a NarrationContext<'a>,
    servers: Vec<(u32, &'a Shard)>,
    /// The running clients, except for those that reach none of the running servers.
    clients: Vec<(u32, &'a Client)>,
    /// A sample of the workload's keys, each with its owner.
    owners: Vec<(u64, u32)>,
}

impl<'a> Ring<'a> {
    fn new(context: &'a NarrationContext<'a>) -> Self {
        let servers = context.servers::<Shard>();
        let mut clients = context.clients::<Shard>();
        let key_count = clients.first().map_or(0, |(_, client)| client.config().workload.keys);
        clients.retain(|(client, _)| servers.iter().any(|(node, _)| context.are_connected(*client, *node)));
        // The server that has heard of the most moves knows the owners best.
        let views = servers.iter().map(|(_, server)| &server.ownership);
        let view = views.max_by_key(|view| view.moved.len() + view.records.len());
        let with_owner = |key| view.map(|view| (key, view.owner(view.rings.arc(key))));
        let owners = (0..key_count.min(SAMPLED_KEYS)).filter_map(with_owner).collect();
        Self { context, servers, clients, owners }
    }

    /// Reports the clients that cannot reach the node through which they enter the cluster.
    fn entry_wait(&self) -> Option<Reason> {
        let mut clients = Vec::new();
        let mut entries = Vec::new();
        let mut failures = 0;
        for (node, client) in &self.clients {
            if let Some(entry) = entry_nodes(client).find(|entry| !self.context.can_reach(*node, entry.0)) {
                clients.push(*node);
                if !entries.contains(&entry.0) {
                    entries.push(entry.0);
                }
                failures += client.counts().failed;
            }
        }
        let all_failures: u64 = self.clients.iter().map(|(_, client)| client.counts().failed).sum();
        let wait = match self.clients.first()?.1.config().route {
            Route::Leader => Reason::degrading(Text::new("why-hash-ring-failover")),
            Route::Sticky => Reason::degrading(Text::new("why-hash-ring-entry"))
                .with("share", failures * 100 / all_failures.max(1))
                .adjustable("client_failover"),
            _ => Reason::degrading(Text::new("why-hash-ring-random-entry")),
        };
        (!clients.is_empty()).then(|| wait.by(clients).awaiting(entries))
    }

    /// Returns whether a node is down, or a request that is forwarded to it would get no reply.
    fn is_unreachable(&self, owner: u32) -> bool {
        let context = self.context;
        let is_path_cut = |(node, client): &(u32, &'a Client)| {
            let mut entries = entry_nodes(client).filter(|entry| context.can_reach(*node, entry.0));
            entries.any(|entry| !context.can_reach(entry.0, owner) || !context.can_reach(owner, *node))
        };
        let has_faults = !context.core.active.is_empty();
        !context.is_running(owner) || (has_faults && self.clients.iter().any(is_path_cut))
    }

    /// Reports each kind of fault on the nodes that own keys.
    fn owner_waits(&self, wiped: &[u32]) -> Vec<Reason> {
        let context = self.context;
        if !self.servers.iter().any(|(node, _)| context.is_running(*node)) {
            return vec![Reason::blocking(Text::new("why-hash-ring-all-down"))];
        }
        let lacks_keys = |node: u32, server: &Shard| {
            self.owners.iter().any(|(key, owner)| *owner == node && !server.items.contains_key(key))
        };
        let fault_of = |(node, server): &(u32, &Shard)| {
            let state = &context.core.nodes[*node as usize];
            let id = if self.is_unreachable(*node) {
                "why-hash-ring-owner"
            } else if state.is_disk_full {
                "why-hash-ring-full"
            } else if state.is_disk_stalled {
                "why-hash-ring-stalled"
            } else if wiped.contains(node) && lacks_keys(*node, server) {
                "why-hash-ring-wiped"
            } else if context.is_slow(*node) {
                "why-hash-ring-slow"
            } else {
                return None;
            };
            let owns_keys = self.owners.iter().any(|(_, owner)| owner == node);
            Some((if owns_keys { id } else { "why-hash-ring-no-keys" }, *node))
        };
        let mut waits: Vec<Reason> = Vec::new();
        for (id, node) in self.servers.iter().filter_map(fault_of) {
            match waits.iter_mut().find(|wait| wait.text.id == id) {
                Some(wait) => wait.awaited.push(node),
                None if id == "why-hash-ring-no-keys" => {
                    waits.push(Reason::tolerated(Text::new(id)).awaiting([node]))
                }
                None => waits.push(Reason::degrading(Text::new(id)).awaiting([node])),
            }
        }
        waits.into_iter().map(|wait| self.with_share(wait)).collect()
    }

    /// Adds the percentage of the workload's keys that the awaited nodes own.
    fn with_share(&self, wait: Reason) -> Reason {
        let owned = self.owners.iter().filter(|(_, owner)| wait.awaited.contains(owner)).count();
        wait.with("share", (owned * 100).div_ceil(self.owners.len().max(1)) as u64)
    }

    /// Reports the nodes that are taking over key ranges.
    fn transfer_waits(&self) -> impl Iterator<Item = Reason> {
        let context = self.context;
        let receivers =
            self.servers.iter().filter(|(node, it)| context.is_running(*node) && !it.transfers.is_empty());
        receivers.map(move |(node, server)| {
            let sources = || server.transfers.keys().copied();
            let silent = Vec::from_iter(sources().filter(|source| !context.are_connected(*node, *source)));
            if !silent.is_empty() {
                return Reason::degrading(Text::new("why-hash-ring-handover")).by([*node]).awaiting(silent);
            }
            let wait = Reason::tolerated(Text::new("why-hash-ring-copying")).by([*node]).awaiting(sources());
            wait.adjustable("batch")
        })
    }
}
