//! Node views, and the distribution of keys across the cache servers.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, KeyLocation, NodeView, Partitioning, RingArc, ServerShare, StoredData,
    Text, localized,
};

use super::{Cache, Database, Library, Member, hash};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The maximum number of ring points that can be drawn legibly.
const POINTS: usize = 512;

measures! {
    /// The cluster-wide metrics.
    pub struct Measured {
        /// Cache hits.
        hits: total().in_chart("cache"),
        /// Cache misses.
        misses: total().in_chart("cache"),
        /// Queries and updates that the database received.
        queries: total(),
        /// The fraction of keys moved, summed over all changes of the server list.
        moved_share: gauge(),
    }
}

pub(super) fn cache(me: &Cache, look: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Ring, "role-cache");
    view.hue = me.me.0;
    if detail == Detail::Dot || !look.up {
        return view;
    }
    view.caption = localized("phrase-keys", &[("number", &me.items.len())]);
    if me.left {
        view.items.push(Item::Line(Text::new("cache-has-left")));
    }
    view.items.push(Item::Fact("cache-hits", me.hits.to_string()));
    view.items.push(Item::Fact("cache-misses", me.misses.to_string()));
    if detail == Detail::Full {
        let written = me.items.iter().filter_map(|(key, (value, _))| Some((key, value.as_ref()?)));
        let rows = written.map(|(key, value)| (names::format_key(*key), names::format_value(*value), 0));
        view.items.push(Item::Table("values", rows.collect()));
    }
    view
}

pub(super) fn database(me: &Database, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-cache-source");
    if detail > Detail::Dot {
        view.caption = localized("phrase-writes", &[("number", &me.log.len())]);
        view.items.push(Item::Fact("cache-queries", me.asked.to_string()));
        view.items.push(Item::Fact("cache-writes", me.log.len().to_string()));
    }
    view
}

/// The first client's library. The others see the same changes within one message delay.
fn library<'a>(nodes: &[(usize, &'a Member)]) -> Option<&'a Library> {
    nodes.iter().find_map(|(_, node)| node.library())
}

fn ring(library: &Library) -> Vec<RingArc> {
    let points = library.placing.ring().points();
    if points.len() > POINTS {
        return Vec::new();
    }
    let arc = |(at, (point, owner)): (usize, &(u64, u32))| {
        let before = points[(at + points.len() - 1) % points.len()].0;
        RingArc { from: (before >> 32) as u32, to: (point >> 32) as u32, owner: *owner, moving_from: None }
    };
    points.iter().enumerate().map(arc).collect()
}

impl Overview for Member {
    fn scene(nodes: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, context).unwrap_or_default()
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let caches = || nodes.iter().filter_map(|(at, node)| Some((*at, node.cache()?)));
        let sum = |of: fn(&Cache) -> u64| caches().map(|(_, cache)| of(cache)).sum::<u64>() as f64;
        let asked = nodes.iter().find_map(|(_, node)| node.database()).map_or(0, |database| database.asked);
        let mut view = ClusterView::default();
        let mut measured = Measured {
            hits: sum(|cache| cache.hits),
            misses: sum(|cache| cache.misses),
            queries: asked as f64,
            moved_share: 0.0,
        };
        let serving = caches().filter(|(at, cache)| up[*at] && !cache.left);
        view.split = Partitioning {
            shares: serving
                .map(|(at, cache)| ServerShare {
                    node: at as u32,
                    keys: cache.items.len() as u64,
                    requests: cache.hits + cache.misses,
                })
                .collect(),
            ..Partitioning::default()
        };
        if let Some(library) = library(nodes) {
            measured.moved_share = library.moved.share;
            view.ring = ring(library);
            view.split.moved = (library.moved.theory > 0.0).then_some(library.moved);
        }
        view.values = measured.values();
        view
    }

    fn find(nodes: &[(usize, &Self)], _: &[bool], key: &str) -> Option<KeyLocation> {
        let library = library(nodes)?;
        let place = hash(names::parse_key(key));
        let mut copies = library.placing.servers(place, library.copies_kept()).into_iter();
        let owner = copies.next();
        let mut way = vec![Text::new("cache-way-computes")];
        way.extend(owner.map(|owner| Text::new("cache-way-asks").with("server", NodeId(owner))));
        Some(KeyLocation {
            hash: vec![("cache-hash", format!("{place:016x}"))],
            at: Some((place >> 32) as u32),
            owner,
            replicas: copies.collect(),
            way,
            ..KeyLocation::default()
        })
    }

    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let there = nodes.iter().filter(|(at, _)| up[*at]).find_map(|(_, node)| node.database());
        there.map_or_else(StoredData::default, |database| StoredData::from_writes(database.log.clone()))
    }
}
