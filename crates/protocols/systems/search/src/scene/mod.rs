//! The search scene: the root and the shards, with a board that follows one search.
//!
//! Stories can spotlight these ids:
//!
//! - `shard-1` and so on: a shard's box, or `shards` for the single box of a large index
//! - `waiting`: the queries that the search is waiting for
//! - `stragglers`: the lines to the leaves that hold it up
//! - `hedged`: hedged and tied queries
//! - `failover`: queries that replace one to a failed leaf
//! - `result`: the outcome of the search
//! - those of the [latency board](latency_board), which a story asks for as `clocks`

mod dataflow;

use netsplit_parts::latency_board::{self, OpenRequest};
use netsplit_sim::scene::{
    Board, BoardKind, Counter, Flow, Group, NodeLabel, Note, Scene, SceneContext, Tone, decimal, duration,
};
use netsplit_sim::{small, text};

use crate::{Hedge, Member, Plan, Root};
use dataflow::Progress;

/// With more shards than this, all leaves share one box.
const MAX_SHARD_BOXES: usize = 8;

pub(crate) fn build(nodes: &[(usize, &Member)], context: &SceneContext<'_>) -> Option<Scene> {
    let root = nodes.iter().find_map(|(_, node)| node.root())?;
    let progress = Progress::of(root, context);
    let mut scene = Scene {
        columns: vec![Group::default().nodes([Plan::ROOT.0]), shard_boxes(&root.plan)],
        ..Scene::default()
    };
    let state = text!("scene-search-open", count = root.searches.len());
    scene.labels.push(NodeLabel::new(Plan::ROOT.0, text!("scene-search-root")).state(state));
    let stragglers = progress.as_ref().map(|progress| progress.stragglers(&root.plan)).unwrap_or_default();
    for leaf in 0..root.plan.leaves {
        let node = Plan::node(leaf).0;
        let is_straggler = stragglers.contains(&leaf);
        let state = leaf_state(root, leaf, is_straggler, context);
        let mut label = NodeLabel::new(node, text!("scene-search-leaf")).state(state);
        if root.plan.shards.len() > MAX_SHARD_BOXES {
            // The palette cannot tell this many shards apart, so color marks the busy leaves instead.
            label = label.hue(u32::from(context.status(node).busy > 0));
        }
        scene.labels.push(label);
        if is_straggler {
            scene.flows.push(Flow::new(Plan::ROOT.0, node).id("stragglers").tone(Tone::Waiting));
        }
    }
    if context.wants(BoardKind::Clocks) {
        add_latency_board(&mut scene, root, context);
    } else {
        dataflow::add_board(&mut scene, root, progress.as_ref(), context);
    }
    scene.counters = counters(root, context);
    Some(scene)
}

fn add_latency_board(scene: &mut Scene, root: &Root, context: &SceneContext<'_>) {
    let now = context.status(Plan::ROOT.0).elapsed;
    let oldest =
        root.searches.values().next().map(|search| OpenRequest::new(now.saturating_sub(search.began), None));
    let latencies = Vec::from((*root.latencies).clone());
    scene.board = Some(Board::Clocks(latency_board::board(latencies, oldest, &root.plan.config.service)));
    scene.legend = latency_board::legend();
}

fn shard_boxes(plan: &Plan) -> Group {
    let nodes = |leaves: std::ops::Range<u32>| leaves.map(|leaf| Plan::node(leaf).0);
    if plan.shards.len() > MAX_SHARD_BOXES {
        return Group::boxed("shards", text!("scene-search-shards", count = plan.shards.len()))
            .note(text!("scene-search-leaves-each", count = plan.config.replicas))
            .nodes(nodes(0..plan.leaves));
    }
    Group::default().groups((1..=plan.shards.len() as u32).map(|number| {
        Group::boxed(format!("shard-{number}"), text!("scene-search-shard", number = number))
            .hue(number)
            .nodes(nodes(plan.replicas(number - 1)))
    }))
}

fn leaf_state(root: &Root, leaf: u32, is_straggler: bool, context: &SceneContext<'_>) -> Note {
    let status = context.status(Plan::node(leaf).0);
    if root.selector.stats[leaf as usize].on_probation {
        return Note::new(text!("scene-search-probation"), Tone::Warning);
    }
    match status.busy + status.waiting {
        0 => text!("scene-search-idle").into(),
        queries => {
            let tone = if is_straggler { Tone::Waiting } else { Tone::Normal };
            Note::new(text!("scene-search-queries", count = queries), tone)
        }
    }
}

fn counters(root: &Root, context: &SceneContext<'_>) -> Vec<Counter> {
    let mut latencies = Vec::from((*root.latencies).clone());
    small::sort(&mut latencies);
    let percentile = |percent: usize| {
        let rank = (latencies.len() * percent).div_ceil(100);
        latencies.get(rank.saturating_sub(1)).map_or_else(|| "–".to_owned(), |latency| duration(*latency))
    };
    let counts = root.counts;
    let failed = context.core.tally.failed;
    let outcome = if failed == 0 && root.plan.config.timeout > 0 {
        Counter::problem(text!("scene-search-partial-results"), counts.partial, Tone::Warning)
    } else if failed == 0 && root.plan.config.hedge != Hedge::Off {
        let share = 100.0 * counts.copies as f64 / (counts.queries - counts.copies).max(1) as f64;
        Counter::new(
            text!("scene-search-extra-queries"),
            text!("scene-search-percent", percent = decimal(share, 0)),
        )
    } else {
        Counter::failed(failed, Tone::Bad)
    };
    vec![
        Counter::new(text!("scene-search-median"), percentile(50)).unit(text!("scene-search-at-root")),
        Counter::new(text!("scene-search-p99"), percentile(99)).unit(text!("scene-search-at-root")),
        outcome,
    ]
}
