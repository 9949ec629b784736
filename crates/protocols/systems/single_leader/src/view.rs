//! How a server is displayed, and the cluster's metrics and data.

use std::cmp::Reverse;

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::SECOND;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, Mark, NodeView, Remedy, StoredData, Text, UnsafeWrites, localized,
};

use super::server::Server;
use super::{Fencing, Successor};
use netsplit_parts::client::Client;
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The number of log entries that are displayed.
const CELLS: usize = 8;
/// How long discarded entries stay on display (ns). `GONE` is the maximum number shown.
const NEWS: u64 = 5 * SECOND;
const GONE: u64 = 4;

measures! {
    /// The cluster's metrics.
    pub struct Measured {
        /// Running servers that believe they are the leader.
        primaries: gauge(),
        /// Replication lag: the longest log minus the smallest applied position.
        lag: gauge(),
        /// Acknowledged writes that running servers have discarded. The lab replaces this with its count from the history.
        lost_writes: gauge(),
    }
}

/// Builds a server's view.
pub(super) fn server(me: &Server, look: &NodeStatus, detail: Detail) -> NodeView {
    let (leads, classic) = (me.leads(), me.rules.classic);
    let role = match (leads, classic) {
        (true, true) => "role-primary",
        (false, true) => "role-backup",
        (true, false) => "role-leader",
        (false, false) => "role-follower",
    };
    let mut view = NodeView::new(Body::Ring, role);
    view.mark = if leads { Mark::Leader } else { Mark::None };
    view.hue = me.epoch as u32;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &me.epoch)]);
    let length = me.log.len();
    // Solid cells are the acknowledged entries on the leader, and the durable entries on a follower.
    let safe = match me.waiting.keys().next() {
        Some(open) if leads => *open - 1,
        _ if leads || classic || !look.up => length as u64,
        _ => me.durable,
    };
    let first = length.saturating_sub(CELLS);
    let cells = me.log.iter().enumerate().skip(first).map(|(at, entry)| Cell {
        label: entry.epoch.to_string(),
        hue: entry.epoch as u32,
        solid: (at as u64) < safe,
    });
    view.items.push(Item::Cells("log", cells.collect()));
    if look.up {
        view.items.push(Item::Told(told(me, look, safe)));
    }
    view.items.push(Item::Fact("sl-writes", length.to_string()));
    if look.up && !classic {
        view.items.push(Item::Fact("sl-applied", me.applied.to_string()));
        if leads && me.needed() > 0 {
            let needed = me.needed();
            let waits = if me.waits {
                localized("phrase-part-of-total", &[("part", &needed), ("total", &me.peers.len())])
            } else {
                localized("phrase-no-longer-waits", &[])
            };
            view.items.push(Item::Fact("sl-awaited", waits));
        }
        if !leads && me.rules.by_itself {
            let silent = look.elapsed.saturating_sub(me.heard);
            let left = me.rules.patience.saturating_sub(silent);
            view.items.push(Item::Timer("failover", left, me.rules.patience));
        }
    }
    if look.up {
        view.items.push(Item::Fact("sl-lost", me.lost.to_string()));
    }
    if detail == Detail::Full {
        let rows = me
            .followers
            .iter()
            .map(|(peer, of)| (*peer, localized("phrase-stored", &[("number", &of.stored)]), 0));
        view.items.push(Item::Matrix("sl-followers", rows.collect()));
        let rows =
            me.values.iter().map(|(key, value)| (names::format_key(*key), names::format_value(*value), 0));
        view.items.push(Item::Table("values", rows.collect()));
    }
    view
}

/// The acknowledged writes that are unreplicated or lost, given that the first `acknowledged` entries were
/// acknowledged.
fn told(me: &Server, look: &NodeStatus, acknowledged: u64) -> UnsafeWrites {
    let copied = me.followers.values().map(|follower| follower.stored).fold(me.inherited, u64::max);
    let alone = if me.leads() && !me.peers.is_empty() { acknowledged.saturating_sub(copied) } else { 0 };
    let news = me.given_up.filter(|(at, ..)| look.elapsed.saturating_sub(*at) < NEWS);
    let gone = |(_, count, epoch): (u64, u64, u64)| {
        let cell = Cell { label: epoch.to_string(), hue: epoch as u32, solid: true };
        vec![cell; count.min(GONE) as usize]
    };
    let after = (me.log.len() as u64).saturating_sub(acknowledged);
    UnsafeWrites { alone, after, lost: me.lost, gone: news.map_or_else(Vec::new, gone) }
}

impl Overview for Server {
    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        for (at, server) in servers {
            if server.leads() && up[*at] {
                view.bands.push((
                    "primaries",
                    localized(
                        "phrase-node-epoch",
                        &[("node", &format_args!("n{}", at + 1)), ("epoch", &server.epoch)],
                    ),
                    server.epoch as u32,
                ));
            }
        }
        let most = servers.iter().map(|(_, server)| server.log.len() as u64).max().unwrap_or(0);
        let least = servers.iter().map(|(_, server)| server.applied).min().unwrap_or(0);
        let lost: u64 = servers.iter().map(|(_, server)| server.lost).sum();
        let primaries = view.bands.len() as f64;
        let lag = most.saturating_sub(least) as f64;
        view.values = Measured { primaries, lag, lost_writes: lost as f64 }.values();
        view.remedy = demotion(servers, up).or_else(|| remedy(servers, up));
        view
    }

    fn scene(servers: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(servers, clients, context)
    }

    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        data(servers, up)
    }
}

/// The demotion that an operator has to make, if a leader without fencing ignores its successor.
fn demotion(servers: &[(usize, &Server)], up: &[bool]) -> Option<Remedy> {
    let leaders =
        || servers.iter().filter(|(at, server)| up[*at] && server.leads()).map(|(_, server)| *server);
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
fn remedy(servers: &[(usize, &Server)], up: &[bool]) -> Option<Remedy> {
    let running = || servers.iter().filter(|(at, _)| up[*at]).map(|(_, server)| *server);
    let epoch = running().map(|server| server.epoch).max()?;
    let promoting = |server: &Server| server.poll.as_ref().is_some_and(|poll| poll.by_hand);
    if running().any(|server| server.leads() && server.epoch == epoch || promoting(server)) {
        return None;
    }
    let best = running().filter(|server| !server.leads()).max_by_key(|server| {
        let standing = server.standing();
        (standing.last, standing.length, Reverse(server.me))
    })?;
    let (rules, has_quorum) = (&best.rules, best.is_quorum(running().count()));
    let recovers = if rules.by_itself {
        has_quorum || rules.successor == Successor::Any
    } else {
        // A restarted leader polls the others and then resumes.
        best.led && has_quorum
    };
    let id = if rules.by_itself { "sl-remedy-no-quorum" } else { "sl-remedy-promote" };
    (!recovers && !rules.classic).then(|| Remedy {
        text: Text::new(id).with("node", best.me),
        action: "promote",
        node: Some(best.me.0),
    })
}

/// The newest leader's log defines the order of writes. A leader that is down counts until it is replaced.
fn data(servers: &[(usize, &Server)], up: &[bool]) -> StoredData {
    let live = || servers.iter().filter(|(at, _)| up[*at]);
    let newest = servers.iter().max_by_key(|(_, server)| {
        let standing = server.standing();
        // Of two primaries in one epoch, the first in line wins.
        let leader = server.led.then_some(Reverse(server.me));
        (server.epoch, leader, standing.last, standing.length)
    });
    let Some((_, newest)) = newest else { return StoredData::default() };
    // A retried write appears in the log more than once, and its first entry counts.
    let mut versions: Map<u64, Vec<u64>> = Map::new();
    let mut seen: Map<(u64, u64), Set<u64>> = Map::new();
    for entry in newest.log.iter() {
        let (key, value) = (entry.operation.key, entry.operation.value);
        // The upper half of a value names its client. A client's values ascend, so its set grows at the end.
        if seen.get_or_insert_with((key, value >> 32), Set::new).add(value) {
            versions.get_or_insert_with(key, Vec::new).push(value);
        }
    }
    let holds =
        |(_, server): &(usize, &Server)| server.values.iter().map(|(key, value)| (*key, *value)).collect();
    StoredData { versions: Some(versions.into_iter().collect()), replicas: live().map(holds).collect() }
}
