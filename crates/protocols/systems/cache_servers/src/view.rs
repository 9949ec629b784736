//! Node views, and the distribution of keys across the cache servers.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, ClusterView, Detail, HashStep, Item, KeyLocation, NodeView, Partitioning, RingArc, ServerShare,
    StoredData, TableRow, Text, localized,
};

use super::{Cache, Database, Library, Member};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{share, total};
use netsplit_parts::hashing::RingPoint;
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The maximum number of ring points that can be drawn legibly.
const MAX_RING_POINTS: usize = 512;

measures! {
    pub(crate) struct Measured {
        /// Cache hits.
        hits: total().in_chart("cache"),
        /// Cache misses.
        misses: total().in_chart("cache"),
        /// Queries and updates that the database received.
        queries: total(),
        /// The fraction of keys that have changed their server at least once.
        moved_share: share(),
    }
}

pub(super) fn cache(cache: &Cache, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-cache");
    view.hue = cache.me.0;
    if detail == Detail::Dot || !status.up {
        return view;
    }
    view.caption = localized("phrase-keys", &[("number", &cache.items.len())]);
    if cache.is_removed {
        view.items.push(Item::Line(Text::new("cache-has-left")));
    }
    view.items.push(Item::fact("cache-hits", cache.hits.to_string()));
    view.items.push(Item::fact("cache-misses", cache.misses.to_string()));
    if detail == Detail::Full {
        let written = cache.items.iter().filter_map(|(key, (value, _))| Some((key, value.as_ref()?)));
        let rows = written.map(|(key, value)| TableRow {
            name: names::format_key(*key),
            value: names::format_value(*value),
            hue: 0,
        });
        view.items.push(Item::Table { label: "values", rows: rows.collect() });
    }
    view
}

pub(super) fn database(database: &Database, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-cache-source");
    if detail > Detail::Dot {
        view.caption = localized("phrase-writes", &[("number", &database.log.len())]);
        view.items.push(Item::fact("cache-queries", database.query_count.to_string()));
        view.items.push(Item::fact("cache-writes", database.log.len().to_string()));
    }
    view
}

/// The first client's library. The others see the same changes within one message delay.
fn library<'a>(nodes: &[(usize, &'a Member)]) -> Option<&'a Library> {
    nodes.iter().find_map(|(_, node)| node.library())
}

fn ring(library: &Library) -> Vec<RingArc> {
    let points = library.placement.ring().points();
    if points.len() > MAX_RING_POINTS {
        return Vec::new();
    }
    let arc = |(index, point): (usize, &RingPoint)| {
        let previous = points[(index + points.len() - 1) % points.len()].position;
        RingArc {
            from: (previous >> 32) as u32,
            to: (point.position >> 32) as u32,
            owner: point.node,
            moving_from: None,
        }
    };
    points.iter().enumerate().map(arc).collect()
}

impl Overview for Member {
    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, clients.first().map(|(_, client)| client.config()), context)
            .unwrap_or_default()
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let caches = || nodes.iter().filter_map(|(index, node)| Some((*index, node.cache()?)));
        let sum = |counter: fn(&Cache) -> u64| caches().map(|(_, cache)| counter(cache)).sum::<u64>() as f64;
        let queries =
            nodes.iter().find_map(|(_, node)| node.database()).map_or(0, |database| database.query_count);
        let mut view = ClusterView::default();
        let mut measured = Measured {
            hits: sum(|cache| cache.hits),
            misses: sum(|cache| cache.misses),
            queries: queries as f64,
            moved_share: 0.0,
        };
        let serving = caches().filter(|(index, cache)| up[*index] && !cache.is_removed);
        view.partitioning = Partitioning {
            shares: serving
                .map(|(index, cache)| ServerShare {
                    node: index as u32,
                    keys: cache.items.len() as u64,
                    requests: cache.hits + cache.misses,
                })
                .collect(),
            ..Partitioning::default()
        };
        if let Some(library) = library(nodes) {
            view.ring = ring(library);
            view.partitioning.moved = library.moved.shares();
            measured.moved_share = view.partitioning.moved.map_or(0.0, |moved| moved.share);
        }
        view.values = measured.values();
        view
    }

    fn locate_key(nodes: &[(usize, &Self)], _: &[bool], key: &str) -> Option<KeyLocation> {
        let library = library(nodes)?;
        let position = library.placement.position(names::parse_key(key));
        let mut copies = library.placement.servers(position, library.replica_count()).into_iter();
        let owner = copies.next();
        let hash = (!library.placement.keeps_order()).then_some(position);
        let mut route = vec![Text::new("cache-way-computes")];
        route.extend(owner.map(|owner| Text::new("cache-way-asks").with("server", NodeId(owner))));
        Some(KeyLocation {
            hash: Vec::from_iter(
                hash.map(|hash| HashStep { label: "cache-hash", value: format!("{hash:016x}") }),
            ),
            ring_position: hash.map(|hash| (hash >> 32) as u32),
            owner,
            replicas: copies.collect(),
            route,
            ..KeyLocation::default()
        })
    }

    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let live_database =
            nodes.iter().filter(|(index, _)| up[*index]).find_map(|(_, node)| node.database());
        live_database
            .map_or_else(StoredData::default, |database| StoredData::from_writes(database.log.clone()))
    }
}
