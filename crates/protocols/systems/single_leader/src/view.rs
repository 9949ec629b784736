//! How a server is displayed, and the cluster's metrics and data.

use std::cmp::Reverse;

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, LaneBand, Mark, NodeView, PeerState, Remedy, StoredData, TableRow,
    Text, UnsafeWrites, localized,
};

use super::lag::blocked_successor;
use super::server::{Loss, Server};
use super::{Fencing, Successor};
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The number of log entries that are displayed.
const VISIBLE_ENTRIES: usize = 8;
/// How long discarded entries stay on display.
const LOSS_VISIBLE_FOR: Nanos = 5 * SECOND;
const MAX_VISIBLE_LOST: u64 = 4;

measures! {
    /// The cluster's metrics.
    pub(crate) struct Measured {
        /// Running servers that believe they are the leader.
        primaries: gauge(),
        /// Replication lag: the longest log minus the smallest applied position.
        lag: gauge(),
        /// Acknowledged writes that running servers have discarded. The lab replaces this with its count from the history.
        lost_writes: gauge(),
    }
}

pub(super) fn server(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let is_leader = server.leads();
    let is_classic = server.rules.is_classic;
    let role = match (is_leader, is_classic) {
        (true, true) => "role-primary",
        (false, true) => "role-backup",
        (true, false) => "role-leader",
        (false, false) => "role-follower",
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = if is_leader { Mark::Leader } else { Mark::None };
    view.hue = server.epoch as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &server.epoch)]);
    let length = server.log.len();
    // Solid cells are the acknowledged entries on the leader, and the durable entries on a follower.
    let solid_entries = match server.pending_writes.keys().next() {
        Some(first_pending) if is_leader => *first_pending - 1,
        _ if is_leader || is_classic || !status.up => length as u64,
        _ => server.durable,
    };
    let first = length.saturating_sub(VISIBLE_ENTRIES);
    let cells = server.log.iter().enumerate().skip(first).map(|(index, entry)| Cell {
        label: entry.epoch.to_string(),
        hue: entry.epoch as u32,
        solid: (index as u64) < solid_entries,
    });
    view.items.push(Item::Cells { label: "log", cells: cells.collect() });
    if status.up {
        view.items.push(Item::UnsafeWrites(unsafe_writes(server, status, solid_entries)));
    }
    view.items.push(Item::fact("sl-writes", length.to_string()));
    if status.up && !is_classic {
        view.items.push(Item::fact("sl-applied", server.applied.to_string()));
        if is_leader && server.required_confirmations() > 0 {
            let needed = server.required_confirmations();
            let awaited = if server.waits_for_followers {
                localized("phrase-part-of-total", &[("part", &needed), ("total", &server.peers.len())])
            } else {
                localized("phrase-no-longer-waits", &[])
            };
            view.items.push(Item::fact("sl-awaited", awaited));
        }
        if !is_leader && server.rules.auto_failover {
            let silence = status.elapsed.saturating_sub(server.last_leader_contact);
            let remaining = server.rules.failover_timeout.saturating_sub(silence);
            view.items.push(Item::Timer {
                label: "failover",
                remaining,
                total: server.rules.failover_timeout,
            });
        }
    }
    if status.up {
        view.items.push(Item::fact("sl-lost", server.lost.to_string()));
    }
    if detail == Detail::Full {
        let rows = server.followers.iter().map(|(peer, follower)| PeerState {
            node: *peer,
            state: localized("phrase-stored", &[("number", &follower.confirmed)]),
            hue: 0,
        });
        view.items.push(Item::Matrix { label: "sl-followers", peers: rows.collect() });
        let rows = server.values.iter().map(|(key, value)| TableRow {
            name: names::format_key(*key),
            value: names::format_value(*value),
            hue: 0,
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

/// The acknowledged writes that are unreplicated or lost, given that the first `acknowledged` entries were
/// acknowledged.
fn unsafe_writes(server: &Server, status: &NodeStatus, acknowledged: u64) -> UnsafeWrites {
    let replicated =
        server.followers.values().map(|follower| follower.confirmed).fold(server.inherited, u64::max);
    let unreplicated =
        if server.leads() && !server.peers.is_empty() { acknowledged.saturating_sub(replicated) } else { 0 };
    let recent_loss =
        server.last_loss.filter(|loss| status.elapsed.saturating_sub(loss.at) < LOSS_VISIBLE_FOR);
    let lost_cells = |Loss { count, epoch, .. }| {
        let cell = Cell { label: epoch.to_string(), hue: epoch as u32, solid: true };
        vec![cell; count.min(MAX_VISIBLE_LOST) as usize]
    };
    let later_entries = (server.log.len() as u64).saturating_sub(acknowledged);
    UnsafeWrites {
        unreplicated,
        later_entries,
        lost: server.lost,
        recently_lost: recent_loss.map_or_else(Vec::new, lost_cells),
    }
}

impl Overview for Server {
    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        for (index, server) in servers {
            if server.leads() && up[*index] {
                view.bands.push(LaneBand {
                    lane: "primaries",
                    label: localized(
                        "phrase-node-epoch",
                        &[("node", &format_args!("n{}", index + 1)), ("epoch", &server.epoch)],
                    ),
                    hue: server.epoch as u32,
                });
            }
        }
        let longest_log = servers.iter().map(|(_, server)| server.log.len() as u64).max().unwrap_or(0);
        let least_applied = servers.iter().map(|(_, server)| server.applied).min().unwrap_or(0);
        let lost: u64 = servers.iter().map(|(_, server)| server.lost).sum();
        let primaries = view.bands.len() as f64;
        let lag = longest_log.saturating_sub(least_applied) as f64;
        view.values = Measured { primaries, lag, lost_writes: lost as f64 }.values();
        view.remedy = demotion(servers, up).or_else(|| promotion(servers, up));
        view
    }

    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(servers, clients, context)
    }

    /// The newest leader's log defines the order of writes. A leader that is down counts until it is replaced.
    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let live = || servers.iter().filter(|(index, _)| up[*index]);
        let newest = servers.iter().max_by_key(|(_, server)| {
            let log_status = server.log_status();
            // Of two primaries in one epoch, the first in line wins.
            let leader = server.was_leader.then_some(Reverse(server.me));
            (server.epoch, leader, log_status.last, log_status.length)
        });
        let Some((_, newest)) = newest else { return StoredData::default() };
        // A retried write appears in the log more than once, and its first entry counts.
        let mut versions: Map<u64, Vec<u64>> = Map::new();
        let mut seen: Map<(u64, u64), Set<u64>> = Map::new();
        for entry in newest.log.iter() {
            let key = entry.operation.key;
            let value = entry.operation.value;
            // The upper half of a value names its client. A client's values ascend, so its set grows at the end.
            if seen.get_or_insert_with((key, value >> 32), Set::new).add(value) {
                versions.get_or_insert_with(key, Vec::new).push(value);
            }
        }
        let contents = |(_, server): &(usize, &Server)| {
            server.values.iter().map(|(key, value)| (*key, *value)).collect()
        };
        StoredData {
            versions: Some(versions.into_iter().collect()),
            replicas: live().map(contents).collect(),
        }
    }
}

/// The demotion that an operator has to make, if a leader without fencing ignores its successor.
fn demotion(servers: &[(usize, &Server)], up: &[bool]) -> Option<Remedy> {
    let leaders =
        || servers.iter().filter(|(index, server)| up[*index] && server.leads()).map(|(_, server)| *server);
    let newest = leaders().max_by_key(|server| server.epoch)?;
    let old =
        leaders().find(|server| server.epoch < newest.epoch && server.rules.fencing == Fencing::Nothing)?;
    Some(Remedy {
        text: Text::new("sl-remedy-demote").with("node", old.me).with("leader", newest.me),
        action: "demote",
        node: Some(old.me.0),
    })
}

/// The promotion that an operator has to make, if no server leads and none will take over on its own.
fn promotion(servers: &[(usize, &Server)], up: &[bool]) -> Option<Remedy> {
    let running = || servers.iter().filter(|(index, _)| up[*index]).map(|(_, server)| *server);
    let epoch = running().map(|server| server.epoch).max()?;
    let promoting = |server: &Server| server.poll.as_ref().is_some_and(|poll| poll.is_manual);
    if running().any(|server| server.leads() && server.epoch == epoch || promoting(server)) {
        return None;
    }
    let followers = running().filter(|server| !server.leads());
    if let Some((best, _)) = blocked_successor(followers.clone()) {
        let text = Text::new("sl-remedy-lag").with("node", best.me);
        return Some(Remedy { text, action: "promote", node: Some(best.me.0) });
    }
    let best = followers.max_by_key(|server| server.log_status().rank(server.me))?;
    let rules = &best.rules;
    let has_quorum = best.is_quorum(running().count());
    let recovers = if rules.auto_failover {
        has_quorum || rules.successor == Successor::Any
    } else {
        // A restarted leader polls the others and then resumes.
        best.was_leader && has_quorum
    };
    let id = if rules.auto_failover { "sl-remedy-no-quorum" } else { "sl-remedy-promote" };
    (!recovers && !rules.is_classic).then(|| Remedy {
        text: Text::new(id).with("node", best.me),
        action: "promote",
        node: Some(best.me.0),
    })
}
