//! The board that follows one search from the root to the shards and on to its result.

use netsplit_parts::names::format_key;
use netsplit_sim::scene::{
    Board, Chip, Dataflow, Edge, Fill, Header, Phase, Scene, SceneContext, TaskIndex, Tone, duration,
};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{small, text};

use crate::root::{Finished, ShardProgress};
use crate::{Hedge, Plan, Root};

/// With more shards than this, the fastest ones are summarized in one task.
const MAX_SHARD_TASKS: usize = 5;
/// How long a finished search stays on the board, unless another one is waiting for stragglers.
const LINGER: Nanos = 200 * MILLISECOND;
const QUERY_HUE: u32 = 1;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Running,
    Answered,
    Refused,
    Abandoned,
}

/// The search on the board: the oldest one in progress, or the one that ended last.
pub(super) struct Progress<'a> {
    query: u64,
    shards: &'a [ShardProgress],
    /// The time that it has taken so far, or in total.
    age: Nanos,
    outcome: Outcome,
}

impl<'a> Progress<'a> {
    pub(crate) fn of(root: &'a Root, context: &SceneContext<'_>) -> Option<Self> {
        let now = context.status(Plan::ROOT.0).elapsed;
        let running = root.searches.values().next().map(|search| Self {
            query: search.query(),
            shards: &search.shards,
            age: now.saturating_sub(search.began),
            outcome: Outcome::Running,
        });
        let Some(latest) = &*root.latest else { return running };
        let is_incomplete = latest.shards.iter().any(|part| !part.answered);
        let lingers = now < latest.ended_at + LINGER;
        match running {
            Some(running) if !lingers || running.is_half_done() && !is_incomplete => Some(running),
            _ => Some(Self::finished(latest)),
        }
    }

    fn finished(latest: &'a Finished) -> Self {
        let outcome = match latest.succeeded {
            Some(true) => Outcome::Answered,
            Some(false) => Outcome::Refused,
            None => Outcome::Abandoned,
        };
        Self { query: latest.query, shards: &latest.shards, age: latest.latency, outcome }
    }

    fn is_half_done(&self) -> bool {
        self.answered_shards() * 2 >= self.shards.len()
    }

    fn answered_shards(&self) -> usize {
        self.shards.iter().filter(|part| part.answered).count()
    }

    /// Returns the leaves that hold up the search, once at least half of the shards have responded.
    pub(crate) fn stragglers(&self, plan: &Plan) -> Vec<u32> {
        if self.outcome != Outcome::Running || !self.is_half_done() {
            return Vec::new();
        }
        let is_awaited = |leaf: &u32| {
            let (shard, bit) = plan.place(*leaf);
            self.shards[shard as usize].outstanding & bit != 0
        };
        (0..plan.leaves).filter(is_awaited).collect()
    }
}

pub(super) fn add_board(
    scene: &mut Scene,
    root: &Root,
    progress: Option<&Progress<'_>>,
    context: &SceneContext<'_>,
) {
    let mut title = text!("scene-search-no-search");
    let mut scatter = Vec::new();
    let mut tasks = Vec::new();
    let mut gather = Vec::new();
    let mut shards = Header::new(text!("scene-search-phase-shards"));
    if let Some(progress) = progress {
        title = text!("scene-search-title", query = format_key(progress.query));
        shards = shards.note(text!(
            "scene-part",
            part = progress.answered_shards(),
            total = progress.shards.len()
        ));
        scatter
            .push(Chip::new(text!("scene-search-shards", count = progress.shards.len())).fill(Fill::Tinted));
        tasks = shard_tasks(root, progress, context);
        gather.push(result_chip(progress).id("result"));
    }
    let edges = tasks.iter().enumerate().flat_map(|(index, task)| {
        [
            Edge::new(TaskIndex { phase: 0, index: 0 }, TaskIndex { phase: 1, index }, true),
            Edge::new(
                TaskIndex { phase: 1, index },
                TaskIndex { phase: 2, index: 0 },
                task.fill == Fill::Solid,
            ),
        ]
    });
    let edges = edges.collect();
    let phases = vec![
        Phase::new(Header::new(text!("scene-search-phase-scatter")), scatter).weight(3),
        Phase::new(shards, tasks).weight(6),
        Phase::new(Header::new(text!("scene-search-phase-gather")), gather).weight(4),
    ];
    let subtitle = match root.plan.config.timeout {
        0 => text!("scene-search-no-timeout"),
        timeout => text!("scene-search-timeout", time = duration(timeout)),
    };
    scene.board = Some(Board::Dataflow(Dataflow::new(title, phases, edges).subtitle(subtitle)));
    scene.legend = vec![
        Chip::new(text!("scene-search-legend-answered")).hue(QUERY_HUE),
        Chip::new(text!("scene-search-legend-waiting")).fill(Fill::Pending),
        Chip::new(text!("scene-search-legend-failed")).fill(Fill::Lost),
    ];
}

/// Returns one task per query to the slowest shards, and one that summarizes the other shards.
fn shard_tasks(root: &Root, progress: &Progress<'_>, context: &SceneContext<'_>) -> Vec<Chip> {
    let response_time = |shard: &u32| progress.shards[*shard as usize].response.map(|(_, time)| time);
    let mut shards: Vec<u32> = (0..progress.shards.len() as u32).collect();
    let mut others = Vec::new();
    if shards.len() > MAX_SHARD_TASKS {
        small::sort_by_key(&mut shards, |shard| response_time(shard).map_or(0, |time| Nanos::MAX - time));
        others = shards.split_off(MAX_SHARD_TASKS - 2);
        small::sort(&mut shards);
    }
    let mut tasks = Vec::new();
    for shard in shards {
        let part = &progress.shards[shard as usize];
        let is_backup = |leaf: &u32| *leaf != part.first && part.queried & root.plan.place(*leaf).1 != 0;
        let leaves = [part.first].into_iter().chain(root.plan.replicas(shard).filter(is_backup));
        tasks.extend(leaves.map(|leaf| query_task(root, progress, leaf, context)));
    }
    // The slowest of the other shards comes first.
    tasks.extend(others.first().map(|slowest| {
        match response_time(slowest) {
            Some(time) => {
                Chip::new(text!("scene-search-others-done", count = others.len(), time = duration(time)))
                    .hue(QUERY_HUE)
            }
            None => {
                let done = others.iter().filter_map(response_time).count();
                let label = text!("scene-search-others-open", count = others.len(), done = done);
                Chip::new(label).hue(QUERY_HUE).fill(Fill::Partial((done * 100 / others.len()) as u8))
            }
        }
    }));
    tasks
}

fn query_task(root: &Root, progress: &Progress<'_>, leaf: u32, context: &SceneContext<'_>) -> Chip {
    let (shard, bit) = root.plan.place(leaf);
    let part = &progress.shards[shard as usize];
    let node = Plan::node(leaf).0;
    let is_backup = leaf != part.first;
    let role = match root.plan.config.hedge {
        _ if !is_backup => "first",
        _ if root.selector.stats[leaf as usize].on_probation => "shadow",
        Hedge::Off => "failover",
        Hedge::Hedged | Hedge::Tied => "hedged",
    };
    let (state, time, fill, tone) = match *part.response {
        Some((winner, time)) if winner == leaf => ("answered", time, Fill::Solid, Tone::Normal),
        _ if !context.is_up(node) => ("down", 0, Fill::Lost, Tone::Normal),
        _ if part.outstanding & bit == 0 => ("dropped", 0, Fill::Missing, Tone::Normal),
        _ if progress.outcome == Outcome::Running => ("waiting", progress.age, Fill::Pending, Tone::Waiting),
        _ => ("late", 0, Fill::Lost, Tone::Normal),
    };
    let name = context.name(node);
    let time = duration(time);
    let label = text!("scene-search-task", leaf = name, state = state, time = time);
    let detail = text!("scene-search-task-role", role = role, shard = shard + 1);
    let id = match is_backup {
        true => role,
        false if !part.answered => "waiting",
        false => "",
    };
    Chip::new(label).detail(detail).id(id).hue(QUERY_HUE).fill(fill).tone(tone)
}

fn result_chip(progress: &Progress<'_>) -> Chip {
    let time = duration(progress.age);
    let missing = progress.shards.len() - progress.answered_shards();
    let (label, tone) = match progress.outcome {
        Outcome::Running => (text!("scene-search-result-waiting"), Tone::Waiting),
        Outcome::Answered if missing == 0 => (text!("scene-search-result-complete"), Tone::Good),
        Outcome::Answered => (text!("scene-search-result-partial"), Tone::Warning),
        Outcome::Refused => (text!("scene-search-result-error"), Tone::Bad),
        Outcome::Abandoned => (text!("scene-search-result-timeout"), Tone::Bad),
    };
    let detail = match missing {
        0 => text!("scene-search-result-time", time = time),
        _ if progress.outcome == Outcome::Running => {
            text!("scene-search-result-so-far", time = time, count = missing)
        }
        _ => text!("scene-search-result-missing", time = time, count = missing),
    };
    Chip::new(label).detail(detail).tone(tone).fill(if progress.outcome == Outcome::Running {
        Fill::Pending
    } else {
        Fill::Tinted
    })
}
