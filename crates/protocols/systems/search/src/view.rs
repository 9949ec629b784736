//! Node views and cluster-wide metrics.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Group, HashStep, Item, KeyLocation, KeyRange, LaneBand, NodeBadge,
    NodeView, Partitioning, ServerShare, Text, WorkQueue, localized,
};

use super::index::place;
use super::root::{Root, Search};
use super::{Leaf, Member, Plan};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;

/// The maximum number of shards that can be drawn as a row of cells.
const MAX_SHARD_CELLS: usize = 16;
/// The maximum number of shards for which leaves are drawn in groups.
const MAX_SHARD_GROUPS: usize = 200;
/// The maximum number of shards listed in a sentence.
const MAX_LISTED_SHARDS: usize = 4;

measures! {
    /// The cluster-wide metrics.
    pub(crate) struct Measured {
        /// Queries sent to leaves.
        questions: total().in_chart("leaf-questions"),
        /// Hedged and tied copies among those queries.
        copies: total().in_chart("leaf-questions"),
        partial: total(),
        /// The hedge delay in milliseconds.
        slow_after: gauge(),
    }
}

/// Formats shards as a list of one-based numbers, such as "3, 7".
pub(super) fn names(shards: &[u32]) -> String {
    let mut names: Vec<String> =
        shards.iter().take(MAX_LISTED_SHARDS).map(|shard| (shard + 1).to_string()).collect();
    if shards.len() > MAX_LISTED_SHARDS {
        names.push("…".to_owned());
    }
    names.join(", ")
}

/// The oldest active search and its missing shards, once at least half have responded.
fn straggling_search(root: &Root) -> Option<(&Search, Vec<u32>)> {
    let (_, search) = root.searches.iter().next()?;
    let missing: Vec<u32> = search.missing().collect();
    (missing.len() * 2 <= search.shards.len()).then_some((search, missing))
}

fn straggler_text(root: &Root) -> Option<Text> {
    let (search, missing) = straggling_search(root)?;
    let text = Text::new("search-waits").with("query", names::format_key(search.query()));
    Some(text.with("count", missing.len() as u64).with("shards", names(&missing)))
}

pub(super) fn root(root: &Root, _: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-search-root");
    if detail == Detail::Dot {
        return view;
    }
    view.items.push(Item::fact("search-open", root.searches.len().to_string()));
    view.items.push(Item::fact("search-partial-answers", root.counts.partial.to_string()));
    let oldest = root.searches.iter().next().filter(|(_, search)| search.shards.len() <= MAX_SHARD_CELLS);
    if let Some((_, search)) = oldest {
        let cell = |(shard, answered): (u32, bool)| Cell {
            label: (shard + 1).to_string(),
            hue: shard + 1,
            solid: answered,
        };
        let parts = (0..).zip(search.shards.iter().map(|part| part.answered));
        view.items.push(Item::Cells { label: "search-shards", cells: parts.map(cell).collect() });
    }
    view.items.extend(straggler_text(root).map(Item::Line));
    if detail == Detail::Full {
        for (label, count) in [
            ("search-whole-answers", root.counts.complete),
            ("search-errors", root.counts.refused),
            ("search-questions", root.counts.queries),
            ("search-copies", root.counts.copies),
        ] {
            view.items.push(Item::fact(label, count.to_string()));
        }
    }
    view
}

pub(super) fn leaf(leaf: &Leaf, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-search-leaf");
    view.hue = leaf.shard + 1;
    if detail == Detail::Dot || !status.up {
        return view;
    }
    view.caption = localized("phrase-shard", &[("shard", &(leaf.shard + 1))]);
    view.items.push(Item::Queue(WorkQueue { in_service: status.busy, waiting: status.waiting, limit: None }));
    view.items.push(Item::fact("search-documents", leaf.index().documents.to_string()));
    view.items.push(Item::fact("search-served", leaf.served.to_string()));
    if detail == Detail::Full {
        view.items.push(Item::fact("search-stopped", leaf.canceled.to_string()));
    }
    view
}

impl Overview for Member {
    fn scene(nodes: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, context).unwrap_or_default()
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let Some(root) = nodes.iter().find_map(|(_, node)| node.root()) else {
            return ClusterView::default();
        };
        let leaves = || nodes.iter().filter_map(|(index, node)| Some((*index as u32, node.leaf()?)));
        let measured = Measured {
            questions: root.counts.queries as f64,
            copies: root.counts.copies as f64,
            partial: root.counts.partial as f64,
            slow_after: root.hedge_delay.get().map_or(f64::NAN, |slow| slow as f64 / 1e6),
        };
        let on_probation =
            || leaves().filter(|(index, _)| root.selector.stats[*index as usize - 1].on_probation);
        let share = |(node, leaf): (u32, &Leaf)| ServerShare {
            node,
            keys: u64::from(leaf.index().documents),
            requests: leaf.served,
        };
        let range = |(shard, part): (u32, &super::Shard)| KeyRange {
            label: (shard + 1).to_string(),
            width: part.documents,
            hue: shard + 1,
            solid: true,
        };
        let missing = straggling_search(root).map(|(_, missing)| missing).unwrap_or_default();
        let group = |shard: u32| Group {
            label: localized("phrase-shard", &[("shard", &(shard + 1))]),
            hue: shard + 1,
            nodes: root.plan.replicas(shard).map(|leaf| Plan::node(leaf).0).collect(),
            awaited: missing.contains(&shard),
        };
        ClusterView {
            bands: on_probation()
                .map(|(index, leaf)| LaneBand {
                    lane: "probation",
                    label: format!("n{index}"),
                    hue: leaf.shard + 1,
                })
                .collect(),
            values: measured.values(),
            partitioning: Partitioning {
                shares: leaves().filter(|(index, _)| up[*index as usize]).map(share).collect(),
                ranges: (0..).zip(&root.plan.shards).map(range).collect(),
                ..Partitioning::default()
            },
            groups: (0..root.plan.shards.len() as u32)
                .filter(|_| root.plan.shards.len() <= MAX_SHARD_GROUPS)
                .map(group)
                .collect(),
            badges: on_probation().map(|(index, _)| NodeBadge { node: index, id: "left_out" }).collect(),
            latest_decision: straggler_text(root),
            ..ClusterView::default()
        }
    }

    /// Locates the document with this id.
    fn locate_key(nodes: &[(usize, &Self)], _: &[bool], key: &str) -> Option<KeyLocation> {
        let plan = &nodes.iter().find_map(|(_, node)| node.root())?.plan;
        let document =
            u32::try_from(names::parse_key(key)).ok().filter(|document| *document < plan.config.documents)?;
        let shard = place(document, plan.shards.len() as u32);
        let mut leaves = plan.replicas(shard).map(|leaf| Plan::node(leaf).0);
        let text = netsplit_parts::corpus::document_words(document);
        let text: Vec<&str> =
            text.iter().map(|word| netsplit_parts::corpus::WORDS[usize::from(*word)]).collect();
        Some(KeyLocation {
            hash: vec![
                HashStep { label: "search-shard", value: (shard + 1).to_string() },
                HashStep { label: "search-text", value: text.join(" ") },
            ],
            owner: leaves.next(),
            replicas: leaves.collect(),
            route: vec![Text::new("search-way")],
            ..KeyLocation::default()
        })
    }
}
