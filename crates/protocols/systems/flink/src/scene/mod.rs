//! The picture: the job's tasks and channels, above its event time or its output, and its latest checkpoint.
//!
//! The output is drawn from the *ledger*, the output store's record of which results are pending, visible,
//! duplicated or lost. A job in a design writes to another part instead of the store, so it has no ledger.

mod channels;
mod checkpoints;
mod event_time;
mod output;
mod tasks;

use netsplit_sim::scene::{
    Board, BoardKind, Chip, Counter, NodeLabel, Note, Scene, SceneContext, Tone, count, duration,
};
use netsplit_sim::{NodeId, text};

use crate::job_manager::{Cause, JobState, SlotState};
use crate::params::Config;
use crate::process::Job;
use crate::store::Fate;
use crate::topology::{JOB_MANAGER, OperatorKind, TaskId, node_of_slot};

const RECORD_HUE: u32 = 1;
const BARRIER_HUE: u32 = 6;

pub(crate) fn build(job: Job<'_>, context: &SceneContext<'_>) -> Scene {
    let config = &job.manager.config;
    let mut scene = Scene { stream: Some(tasks::graph(job, context)), ..Scene::default() };
    scene.labels.extend(config.tasks().map(|task| tasks::label(job, task, context)));
    scene.labels.push(NodeLabel::new(JOB_MANAGER.0, "JobManager".to_owned()).state(job_state(job, context)));
    scene.labels.extend(external_labels(job));

    let shows_event_time = config.has_windows() && !context.wants(BoardKind::Logs);
    let output = job.ledger().map(|ledger| output::panel(job, ledger));
    let mut panels: Vec<_> =
        shows_event_time.then(|| event_time::panel(job, context)).into_iter().chain(output).collect();
    let wants_checkpoint = config.has_checkpoints() && context.wants(BoardKind::Dataflow);
    if wants_checkpoint || job.manager.checkpoints.latest.is_some() || panels.is_empty() {
        panels.truncate(1);
        let position = if wants_checkpoint { 0 } else { panels.len() };
        panels.insert(position, checkpoints::panel(job, context));
    }
    scene.board = Some(Board::Panels(panels));

    scene.legend.push(Chip::new(text!("scene-flink-records")).hue(RECORD_HUE));
    if config.has_checkpoints() {
        scene.legend.push(Chip::new(text!("scene-flink-barrier")).hue(BARRIER_HUE));
    }
    if shows_event_time {
        scene.legend.extend(event_time::legend());
    } else if job.ledger().is_some() {
        scene.legend.extend(output::legend(config));
    }
    scene.counters = match job.ledger() {
        Some(_) => scene_counters(job, shows_event_time, context),
        // A job in a design has no ledger. Its topics and their consumer show the other figures.
        None => Vec::from_iter(config.has_checkpoints().then(|| checkpoints::counter(job, context))),
    };
    scene
}

/// Returns a task's name in the picture, such as "Counter 2".
fn title(task: TaskId) -> String {
    let message_id = ["scene-flink-source-task", "scene-flink-counter-task", "scene-flink-sink-task"]
        [task.operator as usize];
    text!(message_id, number = task.index + 1)
}

/// Formats a message about the task that runs on `node`. `time` may be empty if the message does not use it.
fn task_message(message_id: &'static str, config: &Config, node: NodeId, time: &str) -> String {
    let task = config.task_on(node);
    text!(message_id, operator = task.operator.id(), number = task.index + 1, time = time)
}

/// Describes the cause of the latest failover, if there was one. Uses the first message id if a task failed,
/// and the second if a checkpoint failed.
fn describe_failover(
    job: Job<'_>,
    [task_message_id, checkpoint_message_id]: [&'static str; 2],
    context: &SceneContext<'_>,
) -> Option<String> {
    let (cause, at) = (*job.manager.last_failure)?;
    let age = context.status(JOB_MANAGER.0).elapsed.saturating_sub(at);
    let time = duration(context.now().saturating_sub(age));
    Some(match cause {
        Cause::Task(node) => task_message(task_message_id, &job.manager.config, node, &time),
        Cause::Checkpoint => text!(checkpoint_message_id, time = time),
    })
}

fn job_state(job: Job<'_>, context: &SceneContext<'_>) -> Note {
    let (manager, checkpoints) = (job.manager, &job.manager.checkpoints);
    let awaited_slot = manager.slots.iter().position(|slot| !slot.is_alive || slot.state != SlotState::Free);
    match (manager.state, checkpoints.pending(), awaited_slot) {
        _ if !context.is_up(JOB_MANAGER.0) => Note::default(),
        (JobState::Running, Some(pending), _) => {
            text!("scene-flink-job-checkpoint", number = pending.id).into()
        }
        (JobState::Running, ..) => {
            let ids = ["scene-flink-restarted-task", "scene-flink-restarted-checkpoint"];
            describe_failover(job, ids, context).unwrap_or_else(|| text!("scene-flink-job-running")).into()
        }
        (JobState::Failed, ..) => Note::new(text!("scene-flink-job-failed"), Tone::Bad),
        (JobState::Restarting, ..) => {
            let ids = ["scene-flink-restarting-task", "scene-flink-restarting-checkpoint"];
            Note::new(describe_failover(job, ids, context).unwrap_or_default(), Tone::Warning)
        }
        (JobState::WaitingForSlots, _, Some(slot)) => Note::new(
            task_message("scene-flink-job-waiting", &manager.config, node_of_slot(slot), ""),
            Tone::Warning,
        ),
        (JobState::WaitingForSlots | JobState::Deploying, ..) => text!("scene-flink-job-deploying").into(),
    }
}

/// Returns the labels of the input log and the output store, if the job has them.
fn external_labels(job: Job<'_>) -> impl Iterator<Item = NodeLabel> {
    let config = &job.manager.config;
    let log = job.log().map(|log| {
        // A lag of up to a second's worth of records is just the batching.
        let state = match log.lag() {
            lag if lag > config.rate => {
                Note::new(text!("scene-flink-lag", records = count(lag)), Tone::Warning)
            }
            _ => text!("scene-flink-log-size", count = count(log.offsets().map(|(_, end)| end).sum())).into(),
        };
        NodeLabel::new(config.log().0, text!("scene-flink-log")).state(state)
    });
    let store = job.ledger().map(|ledger| {
        let state = match (ledger.total(Fate::Lost), ledger.total(Fate::Duplicate), ledger.pending()) {
            (0, 0, 0) => text!("scene-flink-store-visible", count = count(ledger.visible())).into(),
            (0, 0, pending) => {
                text!("scene-flink-store-pending", count = count(ledger.visible()), pending = count(pending))
                    .into()
            }
            (0, duplicates, _) => Note::new(
                text!(
                    "scene-flink-store-duplicates",
                    count = count(duplicates),
                    all = count(ledger.visible())
                ),
                Tone::Warning,
            ),
            (lost, ..) => Note::new(text!("scene-flink-store-lost", lost = count(lost)), Tone::Bad),
        };
        NodeLabel::new(config.store().0, text!("scene-flink-store")).state(state)
    });
    log.into_iter().chain(store)
}

/// Returns the three figures that the scene displays. A [`Counter`] is such a figure, and is unrelated to the
/// job's counting operator, [`OperatorKind::Counter`].
fn scene_counters(job: Job<'_>, shows_event_time: bool, context: &SceneContext<'_>) -> Vec<Counter> {
    let config = &job.manager.config;
    let total = |fate| job.ledger().map_or(0, |ledger| ledger.total(fate));
    let progress = if config.has_checkpoints() {
        checkpoints::counter(job, context)
    } else {
        Counter::count(text!("scene-flink-results"), total(Fate::Visible) + total(Fate::Duplicate))
    };
    let replayed = job.log().map_or(0, |log| log.replayed);
    let counting_operators =
        config.tasks_of(OperatorKind::Counter).filter_map(|task| job.task(task)?.operator.as_counter());
    let lag_or_replays =
        match counting_operators.map(|operator| context.now().saturating_sub(operator.valve.watermark)).max()
        {
            Some(lag) if shows_event_time && replayed == 0 => {
                // Normally, it is little more than the out-of-orderness bound.
                let tone =
                    if lag > config.out_of_orderness + config.window { Tone::Warning } else { Tone::Normal };
                Counter::new(text!("scene-flink-watermark-lag"), duration(lag)).tone(tone)
            }
            _ => Counter::count(text!("scene-flink-replayed"), replayed),
        };
    let problems = match (total(Fate::Lost), total(Fate::Duplicate)) {
        (0, 0) if shows_event_time => {
            Counter::problem(text!("scene-flink-late"), job.late_records(), Tone::Bad)
        }
        (0, duplicates) => Counter::problem(text!("scene-flink-duplicates"), duplicates, Tone::Warning),
        (lost, _) => Counter::problem(text!("scene-flink-lost-results"), lost, Tone::Bad),
    };
    vec![progress, lag_or_replays, problems]
}
