//! How the nodes are displayed, the cluster's metrics, and the lookup of a key's location.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, KeyLocation, KeyRange, Mark, NodeView, Partitioning, Remedy,
    ServerShare, StoredData, Text, localized,
};

use super::chart::{Chart, END, Place};
use super::donor::Phase;
use super::{Catalogue, Member, Plan, Router, Shard, ShardKey};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

measures! {
    /// The cluster's metrics.
    pub struct Measured {
        /// The number of ranges.
        ranges: gauge(),
        /// Committed migrations.
        moved: total(),
        /// Requests that shards rejected with `StaleConfig`.
        stale: total(),
    }
}

/// Formats a range bound for display.
fn name(place: Place, plan: &Plan) -> String {
    match plan.config.shard_key {
        _ if place == 0 => "MinKey".to_owned(),
        _ if place >= END => "MaxKey".to_owned(),
        ShardKey::Ranged => names::format_key(u64::from(place) * plan.config.same),
        ShardKey::Hashed => format!("{:.0} %", 100.0 * f64::from(place) / f64::from(END)),
    }
}

/// The routing table's ranges for display, colored by shard.
fn ranges(
    chart: &Chart,
    plan: &Plan,
    moving: impl Fn(Place) -> bool,
    width: impl Fn(Place, Place) -> u32,
) -> Vec<KeyRange> {
    let ends = chart.0.iter().skip(1).map(|chunk| chunk.from).chain([END]);
    let range = |(chunk, end): (&super::Chunk, Place)| KeyRange {
        label: name(chunk.from, plan),
        width: width(chunk.from, end),
        hue: u32::from(chunk.shard) + 1,
        solid: !moving(chunk.from),
    };
    chart.0.iter().zip(ends).map(range).collect()
}

fn even(_: Place, _: Place) -> u32 {
    1
}

fn version(chart: &Chart) -> String {
    let version = chart.version();
    format!("{}|{}", version.major, version.minor)
}

pub(super) fn shard(me: &Shard, look: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = super::super::view::member(&me.server, look, detail);
    view.hue = u32::from(me.set) + 1;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-shard", &[("shard", &(me.set + 1))]);
    if let Some(chart) = &me.chart {
        let own = chart.of(me.set);
        view.items.push(Item::Fact("sharded-version", format!("{}|{}", own.major, own.minor)));
        view.items.push(Item::Strip("sharded-map", ranges(chart, &me.plan, |_| false, even)));
    }
    for donation in &me.donations {
        let state = match donation.phase {
            Phase::Noting | Phase::Copying => "sharded-copying",
            Phase::Finishing => "sharded-writes-wait",
            Phase::Deciding | Phase::Moved => "sharded-all-waits",
            Phase::Off => "sharded-gives-up",
        };
        view.items.push(Item::Line(Text::new(state)));
    }
    view
}

pub(super) fn catalogue(me: &Catalogue, look: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = super::super::view::member(&me.server, look, detail);
    view.hue = 0;
    if detail > Detail::Dot {
        let chart = me.chart();
        view.items.push(Item::Fact("sharded-version", version(&chart)));
        view.items.push(Item::Strip("sharded-map", ranges(&chart, &me.plan, |_| false, even)));
    }
    view
}

pub(super) fn router(me: &Router, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-router");
    view.mark = Mark::None;
    if let (true, Some(chart)) = (detail > Detail::Dot, &me.chart) {
        view.caption = localized("phrase-map-version", &[("version", &version(chart))]);
        view.items.push(Item::Fact("sharded-version", version(chart)));
        view.items.push(Item::Strip("sharded-map", ranges(chart, &me.plan, |_| false, even)));
    }
    view
}

/// The config servers' majority-committed routing table.
pub(super) fn truth<'a>(catalogues: impl Iterator<Item = &'a Catalogue>) -> Option<Chart> {
    let newest =
        catalogues.max_by_key(|catalogue| (catalogue.server.writable, catalogue.server.oplog.last()));
    newest.map(|catalogue| Chart::read(&catalogue.server.stable)).filter(|chart| !chart.0.is_empty())
}

/// The primaries of the shards, with their node numbers.
fn primaries<'a>(nodes: &'a [(usize, &'a Member)], up: &'a [bool]) -> Vec<(usize, &'a Shard)> {
    let mut found: Vec<(usize, &Shard)> = Vec::new();
    for (at, shard) in
        nodes.iter().filter(|(at, _)| up[*at]).filter_map(|(at, node)| Some((*at, node.shard()?)))
    {
        if !shard.server.writable {
            continue;
        }
        match found.iter_mut().find(|(_, other)| other.set == shard.set) {
            Some(known) if known.1.server.term < shard.server.term => *known = (at, shard),
            Some(_) => {}
            None => found.push((at, shard)),
        }
    }
    found
}

/// The step that one of the replica sets needs from an operator.
fn remedy(nodes: &[(usize, &Member)], up: &[bool]) -> Option<Remedy> {
    let plan = &nodes.iter().find_map(|(_, node)| node.router())?.plan;
    let server = |node: &NodeId| match nodes.get(node.index())?.1 {
        Member::Shard(shard) => Some(&shard.server),
        Member::Catalogue(catalogue) => Some(&catalogue.server),
        Member::Router(_) => None,
    };
    // Newly initiated config servers would start with the initial routing table, which is wrong once a range
    // has moved.
    let mut charts = nodes.iter().filter_map(|(_, node)| node.shard()?.chart.as_ref());
    let moved = charts.any(|chart| chart.version().major > 1);
    (0u8..).zip(&plan.sets).find_map(|(set, members)| {
        let members: Vec<_> = members.iter().filter_map(server).collect();
        let remedy = super::super::operator::remedy(&members, up)?;
        (set != plan.configs() || remedy.action != "initiate" || !moved).then_some(remedy)
    })
}

impl Overview for Member {
    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView { remedy: remedy(nodes, up), ..ClusterView::default() };
        let catalogues = || nodes.iter().filter_map(|(_, node)| node.catalogue());
        let Some(chart) = truth(catalogues()) else { return view };
        let primaries = primaries(nodes, up);
        let Some(plan) = catalogues().next().map(|catalogue| &catalogue.plan) else { return view };
        let stale =
            nodes.iter().filter_map(|(_, node)| node.router()).map(|router| router.stale).sum::<u64>();
        let own = |shard: &Shard| {
            let documents = shard.documents(0, END);
            documents.iter().filter(|(place, ..)| chart.owner(*place) == Some(shard.set)).count() as u64
        };
        let share = |(at, shard): &(usize, &Shard)| ServerShare {
            node: *at as u32,
            keys: own(shard),
            requests: shard.answered,
        };
        let moving = |from: Place| {
            let gives = primaries.iter().flat_map(|(_, shard)| &shard.donations);
            gives.into_iter().any(|donation| donation.it.from == from && donation.phase != Phase::Off)
        };
        let width = |from: Place, to: Place| {
            let owner = primaries.iter().find(|(_, shard)| Some(shard.set) == chart.owner(from));
            owner.map_or(1, |(_, shard)| 1 + shard.documents(from, to).len() as u32)
        };
        view.split = Partitioning {
            shares: primaries.iter().map(share).collect(),
            map: ranges(&chart, plan, moving, width),
            moved: None,
            misrouted: Some(stale),
        };
        let moved = catalogues().map(|catalogue| catalogue.moved).sum::<u64>();
        let ranges = chart.0.len() as f64;
        view.values = Measured { ranges, moved: moved as f64, stale: stale as f64 }.values();
        view
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, clients, context)
    }

    fn find(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let chart = truth(nodes.iter().filter_map(|(_, node)| node.catalogue()))?;
        let plan = &nodes.iter().find_map(|(_, node)| node.router())?.plan;
        let number = names::parse_key(key);
        let place = plan.place(number);
        let (chunk, end) = chart.at(place)?;
        let primaries = primaries(nodes, up);
        let primary =
            |set: u8| primaries.iter().find(|(_, shard)| shard.set == set).map(|(at, _)| *at as u32);
        let owner = primary(chunk.shard);
        let members = plan.sets[usize::from(chunk.shard)].iter().map(|node| node.0);
        let gives =
            primaries.iter().flat_map(|(_, shard)| &shard.donations).find(|donation| donation.it.has(place));
        let mut hash = Vec::new();
        if plan.config.shard_key == ShardKey::Hashed {
            let hashed =
                netsplit_parts::keyhash::mongodb_hashed(netsplit_parts::keyhash::Bson::Number(number as i64));
            hash.push(("sharded-hash", hashed.to_string()));
        }
        hash.push(("sharded-range", format!("{} to {}", name(chunk.from, plan), name(end, plan))));
        let mut way = vec![Text::new("sharded-way-router")];
        way.extend(owner.map(|owner| Text::new("sharded-way-shard").with("owner", NodeId(owner))));
        Some(KeyLocation {
            hash,
            at: None,
            owner,
            replicas: members.filter(|node| Some(*node) != owner).collect(),
            heir: gives.and_then(|donation| primary(donation.it.recipient)),
            way,
        })
    }

    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        super::data::data(nodes, up)
    }
}
