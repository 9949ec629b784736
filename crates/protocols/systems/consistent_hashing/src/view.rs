//! Views of a single server, and of the ring as a whole.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::view::{
    Body, ClusterView, Detail, HashStep, Item, KeyLocation, KeyMovement, LaneBand, Mark, NodeView,
    Partitioning, RingArc, ServerShare, StoredData, TableRow, Text, localized,
};

use super::ownership::{FIRST_PRELOADED_KEY, OwnershipRecord, Rings};
use super::server::Shard;
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, share};
use netsplit_parts::hashing::RingPoint;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

pub(crate) const KEYS_MOVED: &str = "keys_moved";

measures! {
    pub(crate) struct Measured {
        /// The number of keys copied to new owners. The total [`KEYS_MOVED`] supplies the value.
        keys_moved: gauge(),
        /// The share of preloaded keys that had to move.
        moved_share: share(),
        /// Share that would have moved if keys were placed by hash modulo the number of servers.
        modulo_share: share(),
    }
}

pub(super) fn shard(shard: &Shard, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-shard");
    view.hue = shard.ownership.me + 1;
    let is_pending = |owner: &u32| !shard.ownership.moved.contains(owner);
    if shard.ownership.me == shard.ownership.joiner() && shard.transfers.keys().any(is_pending) {
        view.mark = Mark::Joining(shard.progress());
    }
    if detail == Detail::Dot {
        return view;
    }
    // Keys that were handed over stay on the old owner's disk as orphans; they are not its own any more.
    let owned_keys = shard.items.len() - shard.orphaned_keys;
    view.caption = localized("phrase-keys", &[("number", &owned_keys)]);
    if shard.ownership.is_leaving() {
        view.items.push(Item::Line(Text::new(if shard.has_left() {
            "ring-is-out"
        } else {
            "ring-is-leaving"
        })));
    }
    view.items.push(Item::fact("ring-keys", owned_keys.to_string()));
    if status.up {
        view.items.push(Item::fact("ring-requests", shard.requests.to_string()));
    }
    if detail == Detail::Full {
        view.items.push(Item::fact("ring-orphans", shard.orphaned_keys.to_string()));
        let rows =
            shard.items.iter().take_while(|(key, _)| **key < FIRST_PRELOADED_KEY).map(|(key, value)| {
                TableRow {
                    name: names::format_key(*key),
                    value: names::format_value(*value),
                    hue: shard.ownership.owner(shard.ownership.rings.arc(*key)) + 1,
                }
            });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

/// Returns each arc's owner, and its previous owner while its keys are moving. `joined` says whether the joiner has started.
fn ring_arcs(servers: &[(usize, &Shard)], rings: &Rings, joined: bool) -> Vec<RingArc> {
    let joiner = servers.iter().map(|(_, server)| &server.ownership).find(|it| it.is_joiner());
    let handed_over = joiner.map(|joiner| &joiner.moved);
    let points = if joined { rings.after.points() } else { rings.before.points() };
    // The latest ownership record of each arc, and whether its owner has it.
    let mut records: Map<u32, (OwnershipRecord, bool)> = Map::new();
    for (_, server) in servers {
        for record in server.ownership.records.values() {
            let (latest, has_arrived) = records.get_or_insert_with(record.arc, || (*record, false));
            if record.version > latest.version {
                *latest = *record;
                *has_arrived = false;
            }
            *has_arrived |= record.version == latest.version && record.owner == server.ownership.me;
        }
    }
    let leaving = |node: u32| {
        servers
            .iter()
            .map(|(_, server)| &server.ownership)
            .find(|ownership| ownership.me == node && ownership.is_leaving())
    };
    let mut arcs = Vec::new();
    for (index, RingPoint { position: point, node }) in points.iter().enumerate() {
        let before = points[(index + points.len() - 1) % points.len()].position;
        let old = rings.before.owner(*point);
        let pending = *node == rings.members && !handed_over.is_some_and(|moved| moved.contains(&old));
        let arc = rings.after.successor_index(*point) as u32;
        let mut owner = *node;
        let mut moving_from = pending.then_some(old);
        if let Some((record, has_arrived)) = records.get(&arc) {
            (owner, moving_from) = (record.owner, (!has_arrived).then_some(record.previous_owner));
        }
        if moving_from.is_none()
            && let Some(successor) = leaving(owner).and_then(|ownership| ownership.successor(arc))
        {
            (owner, moving_from) = (successor, Some(owner));
        }
        arcs.push(RingArc { from: (before >> 32) as u32, to: (point >> 32) as u32, owner, moving_from });
    }
    arcs
}

impl Overview for Shard {
    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, clients, context).unwrap_or_default()
    }

    /// Each key has one copy, so the running owners together form a single replica.
    fn data(servers: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let mut items = Vec::new();
        for (_, shard) in servers.iter().filter(|(index, _)| up[*index]) {
            let written = shard.items.iter().filter(|(key, _)| {
                !(FIRST_PRELOADED_KEY..FIRST_PRELOADED_KEY + shard.config.stock).contains(*key)
            });
            items.extend(written.filter(|(key, _)| shard.owns_key(**key)).map(|(key, value)| (*key, *value)));
        }
        StoredData { versions: None, replicas: vec![items] }
    }

    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let Some((_, first)) = servers.first() else { return ClusterView::default() };
        let rings = &first.ownership.rings;
        // A joiner that is down has joined if it has stored something, or if another server knows of it.
        let joined = servers.iter().any(|(index, Shard { ownership, items, .. })| {
            if ownership.is_joiner() { up[*index] || !items.is_empty() } else { ownership.joined }
        });
        let mut view = ClusterView { ring: ring_arcs(servers, rings, joined), ..ClusterView::default() };
        let departed: Vec<u32> = servers
            .iter()
            .filter(|(_, server)| server.has_left())
            .map(|(_, server)| server.ownership.me)
            .collect();
        let members = rings.members + u32::from(joined);
        view.bands.push(LaneBand {
            lane: "members",
            label: localized("phrase-shards", &[("number", &(members - departed.len() as u32))]),
            hue: 0,
        });
        // Going from n to n - 1 servers, hash mod N leaves only one in n of the unmoved keys in place.
        let (mut moved, mut modulo) =
            if joined { (rings.moved_share, rings.modulo_share) } else { (0.0, 0.0) };
        let mut theory = if joined { 1.0 / f64::from(members) } else { 0.0 };
        for (before, node) in departed.iter().enumerate() {
            moved += rings.shares.get(*node as usize).copied().unwrap_or(rings.moved_share);
            modulo = 1.0 - (1.0 - modulo) / f64::from(members - before as u32);
            theory += 1.0 / f64::from(members - before as u32);
        }
        let measured = Measured { keys_moved: 0.0, moved_share: moved, modulo_share: modulo };
        view.values = measured.values();
        let present = servers
            .iter()
            .filter(|(_, server)| !server.has_left() && (joined || server.ownership.me != rings.members));
        let share = |(index, server): &(usize, &Self)| ServerShare {
            node: *index as u32,
            keys: (server.items.len() - server.orphaned_keys) as u64,
            requests: server.requests,
        };
        view.partitioning = Partitioning {
            shares: present.map(share).collect(),
            moved: (theory > 0.0).then_some(KeyMovement { share: moved, theory, modulo }),
            misrouted: Some(servers.iter().map(|(_, server)| server.forwarded).sum()),
            ..Partitioning::default()
        };
        view
    }

    fn locate_key(servers: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let number = names::parse_key(key);
        let position = Rings::position(number);
        let (_, first) = servers.first()?;
        let arc = first.ownership.rings.arc(number);
        // Use the live server that owns the key, or else the owner that a live server believes in.
        let present = servers.iter().filter(|(index, _)| up[*index]).map(|(_, server)| &server.ownership);
        let owner = present.clone().find(|ownership| ownership.owns(arc)).map(|ownership| ownership.me);
        let believed_owner = owner.or_else(|| present.clone().next().map(|ownership| ownership.owner(arc)));
        let successor =
            present.clone().find(|ownership| Some(ownership.me) == believed_owner)?.successor(arc);
        let mut route = vec![Text::new("ring-way-any")];
        route.extend(believed_owner.map(|owner| Text::new("ring-way-owner").with("owner", NodeId(owner))));
        Some(KeyLocation {
            hash: vec![HashStep { label: "ring-token", value: format!("{position:016x}") }],
            ring_position: Some((position >> 32) as u32),
            owner,
            next_owner: successor.filter(|successor| Some(*successor) != believed_owner),
            route,
            ..KeyLocation::default()
        })
    }
}
