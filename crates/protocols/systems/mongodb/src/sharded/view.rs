//! How the nodes are displayed, the cluster's metrics, and the lookup of a key's location.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, ClusterView, Detail, HashStep, Item, KeyLocation, KeyRange, Mark, NodeView, Partitioning, Remedy,
    ServerShare, StoredData, Text, localized,
};

use super::donor::Phase;
use super::routing_table::{KEY_SPACE_END, KeyPosition, RoutingTable};
use super::{ConfigServer, Member, Plan, Router, Shard, ShardKey};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    /// The cluster's metrics.
    pub(crate) struct Measured {
        /// The number of ranges.
        ranges: gauge(),
        /// Committed migrations.
        moved: total(),
        /// Requests that shards rejected with `StaleConfig`.
        stale: total(),
    }
}

/// Formats a range bound for display.
fn bound_name(position: KeyPosition, plan: &Plan) -> String {
    match plan.config.shard_key {
        _ if position == 0 => "MinKey".to_owned(),
        _ if position >= KEY_SPACE_END => "MaxKey".to_owned(),
        ShardKey::Ranged => names::format_key(u64::from(position) * plan.config.same),
        ShardKey::Hashed => format!("{:.0} %", 100.0 * f64::from(position) / f64::from(KEY_SPACE_END)),
    }
}

/// The routing table's ranges for display, colored by shard.
fn ranges(
    table: &RoutingTable,
    plan: &Plan,
    moving: impl Fn(KeyPosition) -> bool,
    width: impl Fn(KeyPosition, KeyPosition) -> u32,
) -> Vec<KeyRange> {
    let ends = table.0.iter().skip(1).map(|chunk| chunk.from).chain([KEY_SPACE_END]);
    let range = |(chunk, end): (&super::Chunk, KeyPosition)| KeyRange {
        label: bound_name(chunk.from, plan),
        width: width(chunk.from, end),
        hue: u32::from(chunk.shard) + 1,
        solid: !moving(chunk.from),
    };
    table.0.iter().zip(ends).map(range).collect()
}

fn equal_width(_: KeyPosition, _: KeyPosition) -> u32 {
    1
}

fn version(table: &RoutingTable) -> String {
    let version = table.version();
    format!("{}|{}", version.major, version.minor)
}

pub(super) fn shard(shard: &Shard, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = super::super::view::member(&shard.server, status, detail);
    view.hue = u32::from(shard.set) + 1;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-shard", &[("shard", &(shard.set + 1))]);
    if let Some(table) = &shard.cached_table {
        let shard_version = table.shard_version(shard.set);
        view.items
            .push(Item::fact("sharded-version", format!("{}|{}", shard_version.major, shard_version.minor)));
        view.items.push(Item::Strip {
            label: "sharded-map",
            ranges: ranges(table, &shard.plan, |_| false, equal_width),
        });
    }
    for donation in &shard.donations {
        let state = match donation.phase {
            Phase::Recording | Phase::Copying => "sharded-copying",
            Phase::Finishing => "sharded-writes-wait",
            Phase::Committing | Phase::Committed => "sharded-all-waits",
            Phase::Aborted => "sharded-gives-up",
        };
        view.items.push(Item::Line(Text::new(state)));
    }
    view
}

pub(super) fn config_server(config_server: &ConfigServer, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = super::super::view::member(&config_server.server, status, detail);
    view.hue = 0;
    if detail > Detail::Dot {
        let table = config_server.routing_table();
        view.items.push(Item::fact("sharded-version", version(&table)));
        view.items.push(Item::Strip {
            label: "sharded-map",
            ranges: ranges(&table, &config_server.plan, |_| false, equal_width),
        });
    }
    view
}

pub(super) fn router(router: &Router, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-router");
    view.mark = Mark::None;
    if detail > Detail::Dot
        && let Some(table) = &router.cached_table
    {
        view.caption = localized("phrase-map-version", &[("version", &version(table))]);
        view.items.push(Item::fact("sharded-version", version(table)));
        view.items.push(Item::Strip {
            label: "sharded-map",
            ranges: ranges(table, &router.plan, |_| false, equal_width),
        });
    }
    view
}

/// The config servers' majority-committed routing table.
pub(super) fn committed_table<'a>(
    config_servers: impl Iterator<Item = &'a ConfigServer>,
) -> Option<RoutingTable> {
    let newest = config_servers
        .max_by_key(|config_server| (config_server.server.writable, config_server.server.oplog.last()));
    newest
        .map(|config_server| RoutingTable::read(&config_server.server.stable))
        .filter(|table| !table.0.is_empty())
}

/// The primaries of the shards, with their node numbers.
fn primaries<'a>(nodes: &'a [(usize, &'a Member)], up: &'a [bool]) -> Vec<(usize, &'a Shard)> {
    let mut found: Vec<(usize, &Shard)> = Vec::new();
    for (index, shard) in
        nodes.iter().filter(|(index, _)| up[*index]).filter_map(|(index, node)| Some((*index, node.shard()?)))
    {
        if !shard.server.writable {
            continue;
        }
        match found.iter_mut().find(|(_, other)| other.set == shard.set) {
            Some(entry) if entry.1.server.term < shard.server.term => *entry = (index, shard),
            Some(_) => {}
            None => found.push((index, shard)),
        }
    }
    found
}

/// The step that one of the replica sets needs from an operator.
fn remedy(nodes: &[(usize, &Member)], up: &[bool]) -> Option<Remedy> {
    let plan = &nodes.iter().find_map(|(_, node)| node.router())?.plan;
    let server = |node: &NodeId| match nodes.get(node.index())?.1 {
        Member::Shard(shard) => Some(&shard.server),
        Member::ConfigServer(config_server) => Some(&config_server.server),
        Member::Router(_) => None,
    };
    // Newly initiated config servers would start with the initial routing table, which is wrong once a range
    // has moved.
    let mut tables = nodes.iter().filter_map(|(_, node)| node.shard()?.cached_table.as_ref());
    let moved = tables.any(|table| table.version().major > 1);
    (0u8..).zip(&plan.sets).find_map(|(set, members)| {
        let members: Vec<_> = members.iter().filter_map(server).collect();
        let remedy = super::super::operator::remedy(&members, up)?;
        (set != plan.config_set() || remedy.action != "initiate" || !moved).then_some(remedy)
    })
}

impl Overview for Member {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView { remedy: remedy(nodes, up), ..ClusterView::default() };
        let config_servers = || nodes.iter().filter_map(|(_, node)| node.config_server());
        let Some(table) = committed_table(config_servers()) else { return view };
        let primaries = primaries(nodes, up);
        let Some(plan) = config_servers().next().map(|config_server| &config_server.plan) else {
            return view;
        };
        let stale =
            nodes.iter().filter_map(|(_, node)| node.router()).map(|router| router.stale).sum::<u64>();
        let owned_count = |shard: &Shard| {
            let documents = shard.documents(0, KEY_SPACE_END);
            documents.iter().filter(|(position, ..)| table.owner(*position) == Some(shard.set)).count() as u64
        };
        let share = |(index, shard): &(usize, &Shard)| ServerShare {
            node: *index as u32,
            keys: owned_count(shard),
            requests: shard.answered,
        };
        let moving = |from: KeyPosition| {
            let donations = primaries.iter().flat_map(|(_, shard)| &shard.donations);
            donations
                .into_iter()
                .any(|donation| donation.migration.from == from && donation.phase != Phase::Aborted)
        };
        let width = |from: KeyPosition, to: KeyPosition| {
            let owner = primaries.iter().find(|(_, shard)| Some(shard.set) == table.owner(from));
            owner.map_or(1, |(_, shard)| 1 + shard.documents(from, to).len() as u32)
        };
        view.partitioning = Partitioning {
            shares: primaries.iter().map(share).collect(),
            ranges: ranges(&table, plan, moving, width),
            moved: None,
            misrouted: Some(stale),
        };
        let moved = config_servers().map(|config_server| config_server.moved).sum::<u64>();
        let ranges = table.0.len() as f64;
        view.values = Measured { ranges, moved: moved as f64, stale: stale as f64 }.values();
        view
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, clients, context)
    }

    fn locate_key(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let table = committed_table(nodes.iter().filter_map(|(_, node)| node.config_server()))?;
        let plan = &nodes.iter().find_map(|(_, node)| node.router())?.plan;
        let number = names::parse_key(key);
        let position = plan.position_of(number);
        let (chunk, end) = table.chunk_at(position)?;
        let primaries = primaries(nodes, up);
        let primary =
            |set: u8| primaries.iter().find(|(_, shard)| shard.set == set).map(|(index, _)| *index as u32);
        let owner = primary(chunk.shard);
        let members = plan.sets[usize::from(chunk.shard)].iter().map(|node| node.0);
        let donations = primaries
            .iter()
            .flat_map(|(_, shard)| &shard.donations)
            .find(|donation| donation.migration.contains(position));
        let mut hash = Vec::new();
        if plan.config.shard_key == ShardKey::Hashed {
            let hashed =
                netsplit_parts::keyhash::mongodb_hashed(netsplit_parts::keyhash::Bson::Number(number as i64));
            hash.push(HashStep { label: "sharded-hash", value: hashed.to_string() });
        }
        hash.push(HashStep {
            label: "sharded-range",
            value: format!("{} to {}", bound_name(chunk.from, plan), bound_name(end, plan)),
        });
        let mut route = vec![Text::new("sharded-way-router")];
        route.extend(owner.map(|owner| Text::new("sharded-way-shard").with("owner", NodeId(owner))));
        Some(KeyLocation {
            hash,
            ring_position: None,
            owner,
            replicas: members.filter(|node| Some(*node) != owner).collect(),
            next_owner: donations.and_then(|donation| primary(donation.migration.recipient)),
            route,
        })
    }

    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        super::data::data(nodes, up)
    }
}
