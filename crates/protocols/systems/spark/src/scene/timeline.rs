//! The main board: each attempt as a bar on the core that ran it, with the stages above.

use netsplit_sim::scene::{
    Bracket, Fill, Header, Marker, Note, SceneContext, Span, Tone, Track, Tracks, count, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::{JobView, Style};
use crate::history::{Attempt, AttemptKind, AttemptState, JobEnd};
use crate::host::Task;
use crate::input::HOT_KEY;
use crate::member::{Members, host_name};
use crate::message::TaskId;
use crate::plan::{Operator, StageId};

/// With more attempts than this, bars are too small for a name, so only the unusual ones get a label.
const MAX_NAMED_ATTEMPTS: usize = 400;
/// A stage attempt gets a bracket only if it is longer than the axis divided by this.
const MAX_BRACKETS: u64 = 25;
/// The id by which a story points at the attempt that has run longest.
const LONGEST: &str = "longest";

pub(super) fn board(members: Members<'_>, job: &JobView<'_>, context: &SceneContext<'_>) -> Tracks {
    let cores = || members.hosts().map(|(_, host)| host.env.config.cores);
    let from = job.history.started_at;
    let mut board = Tracks::new(text!("scene-spark-timeline"), from, from + axis_length(job, cores().sum()));
    board.lanes = cores().max().unwrap_or(1);
    if board.lanes > 1 {
        board.subtitle = text!("scene-spark-lanes");
    }
    let header = |node| Header::node(node).label(host_name(node)).id(format!("{}-tasks", host_name(node)));
    board.rows = members.hosts().map(|(node, _)| Track::new(header(node))).collect();

    for outage in &job.history.outages {
        let bar = Span::bar(outage.from.max(from), outage.to.unwrap_or(job.now).min(job.now)).id("outage");
        for lane in 0..board.lanes {
            let label = if lane == 0 { text!("scene-spark-executor-lost") } else { String::new() };
            board.rows[outage.of.index()].push(bar.clone().lane(lane).fill(Fill::Hatched).label(label));
        }
    }
    let names_all = job.history.attempts.len() <= MAX_NAMED_ATTEMPTS;
    let longest = longest_attempt(job).filter(|_| context.is_subject(LONGEST));
    for (task, period) in job.history.attempts.iter() {
        let (attempt, state) = (period.of.0, job.state(period.of.1));
        let style = Style::of(attempt.kind, state);
        let chip = style.chip(job.plan.stage(attempt.stage).operator);
        let running = members.task(attempt.host, *task).filter(|_| state == AttemptState::Running);
        let progress = Fill::Partial(running.map_or(0, Task::percent_done));
        let fill = if state == AttemptState::Running { progress } else { chip.fill };
        let id = if longest == Some(*task) { LONGEST.to_owned() } else { chip.id };
        let mut bar = Span::bar(period.from, period.to.unwrap_or(job.now)).lane(attempt.core).id(id);
        if names_all || style != Style::Normal {
            bar.label = label(job, &attempt, state, running, context);
        }
        board.rows[attempt.host.index()].spans.push(bar.hue(chip.hue).fill(fill).tone(chip.tone));
    }
    board.brackets = stage_brackets(job);
    board.brackets.retain(|bracket| bracket.to > bracket.from + (board.to - from) / MAX_BRACKETS);
    board.markers.extend(job.end.map(|end| {
        let (label, tone) = match end {
            JobEnd::Succeeded => (text!("scene-spark-finished"), Tone::Good),
            JobEnd::Aborted => (text!("scene-spark-aborted"), Tone::Bad),
            JobEnd::DriverLost => (text!("scene-spark-driver-lost"), Tone::Bad),
        };
        Marker::pointer(job.now, label).id("end").tone(tone)
    }));
    board
}

fn longest_attempt(job: &JobView<'_>) -> Option<TaskId> {
    let attempts = job.history.attempts.iter();
    attempts
        .max_by_key(|(_, period)| period.to.unwrap_or(job.now).saturating_sub(period.from))
        .map(|(task, _)| *task)
}

/// Leaves room for a job without trouble, and grows in steps if this one takes longer.
fn axis_length(job: &JobView<'_>, cores: u32) -> Nanos {
    let plan = job.plan;
    let map_tasks: u32 =
        plan.stages.iter().filter(|stage| stage.parents.is_empty()).map(|stage| stage.tasks).sum();
    let reduce_tasks =
        plan.stages.iter().find(|stage| !stage.parents.is_empty()).map_or(0, |stage| stage.tasks);
    let waves = |tasks: u32| u64::from(tasks.div_ceil(cores));
    let reduce_time = u64::from(plan.average_rows) * plan.row_time;
    let mut length = (waves(map_tasks) * plan.map_time + waves(reduce_tasks) * reduce_time) / 8 * 9;
    while length < job.elapsed() + job.elapsed() / 50 {
        length += length / 4;
    }
    length
}

fn label(
    job: &JobView<'_>,
    attempt: &Attempt,
    state: AttemptState,
    running: Option<&Task>,
    context: &SceneContext<'_>,
) -> String {
    let plan = job.plan;
    let task = plan.task_name(attempt.stage, attempt.partition);
    if let Some(host) = running.and_then(|running| running.blocked_by(context.status(attempt.host.0).elapsed))
    {
        return text!("scene-spark-task-blocked", task = task, host = host_name(host.0));
    }
    // Only the partitions that come from a shuffle differ in size.
    let shows_rows = !plan.stage(attempt.stage).parents.is_empty();
    match Style::of(attempt.kind, state) {
        Style::Normal => match (state, running) {
            (AttemptState::Succeeded(rows @ 2..), _) if shows_rows => rows_label(job, attempt, task, rows),
            (_, Some(running)) => {
                text!("scene-spark-task-running", task = task, percent = running.percent_done())
            }
            _ => task,
        },
        Style::Lost => text!("scene-spark-task-lost", task = task),
        Style::FetchFailed => text!("scene-spark-task-fetch-failed", task = task),
        Style::Failed => text!("scene-spark-task-failed", task = task),
        Style::Redone => text!("scene-spark-task-redone", task = task),
        Style::Copy => text!("scene-spark-task-copy", task = task),
        Style::Canceled if attempt.kind == AttemptKind::Speculative => {
            text!("scene-spark-copy-canceled", task = task)
        }
        Style::Canceled => text!("scene-spark-task-canceled", task = task),
    }
}

/// Gives a finished task's size. If most of its rows have the hot key, it also gives their number and the usual size.
fn rows_label(job: &JobView<'_>, attempt: &Attempt, task: String, rows: u32) -> String {
    let (plan, stage) = (job.plan, job.plan.stage(attempt.stage));
    let gets_hot_key = plan.input.skew > 0.0
        && plan.salts == 1
        && stage.operator != Operator::Aggregate
        && attempt.partition == u32::from(HOT_KEY) % stage.tasks;
    let hot_rows = if gets_hot_key { plan.expected().hot_records } else { 0 };
    let best_attempts = (0..).zip(&job.best_attempts[usize::from(attempt.stage)]);
    let other_sizes = best_attempts.filter_map(|(partition, best)| match best.as_ref()?.state {
        AttemptState::Succeeded(rows) if partition != attempt.partition => Some(u64::from(rows)),
        _ => None,
    });
    let other_sizes: Vec<u64> =
        if 2 * hot_rows > u64::from(rows) { other_sizes.collect() } else { Vec::new() };
    let rows = count(u64::from(rows));
    match other_sizes.iter().sum::<u64>().checked_div(other_sizes.len() as u64) {
        Some(usual) => {
            let (usual, hot) = (count(usual), count(hot_rows));
            text!("scene-spark-task-skewed", task = task, rows = rows, usual = usual, hot = hot)
        }
        None => text!("scene-spark-task-rows", task = task, rows = rows),
    }
}

/// Consecutive stage attempts that overlap in time.
struct StageGroup {
    stages: Vec<StageId>,
    is_retry: bool,
    from: Nanos,
    to: Nanos,
}

/// Marks each stage attempt. Attempts that overlap share a bracket, which has the id of the first.
fn stage_brackets(job: &JobView<'_>) -> Vec<Bracket> {
    let mut groups: Vec<StageGroup> = Vec::new();
    for attempt in &job.history.stages {
        let (stage, from, to) = (attempt.of.stage, attempt.from, attempt.to.unwrap_or(job.now));
        match groups.last_mut().filter(|group| from < group.to) {
            Some(group) => {
                if !group.stages.contains(&stage) {
                    group.stages.push(stage);
                }
                group.to = group.to.max(to);
            }
            None => groups.push(StageGroup { stages: vec![stage], is_retry: attempt.of.is_retry, from, to }),
        }
    }
    // The longest get their labels first.
    netsplit_sim::small::sort_by_key(&mut groups, |group| !group.to.saturating_sub(group.from));
    let bracket = |group: &StageGroup| {
        let names: Vec<&str> =
            group.stages.iter().map(|stage| job.plan.stage(*stage).operator.name()).collect();
        let (stage, time) = (names.join(" + "), duration(group.to.saturating_sub(group.from)));
        let (suffix, note) = if group.is_retry {
            ("again", Note::new(text!("scene-spark-stage-again", stage = stage, time = time), Tone::Warning))
        } else {
            ("stage", text!("scene-spark-stage", stage = stage, time = time).into())
        };
        Bracket::new(format!("{}-{suffix}", names[0]), group.from, group.to, note)
    };
    groups.iter().map(bracket).collect()
}
