//! The panel that shows each task's progress in the latest checkpoint.

use netsplit_sim::scene::{
    Bar, BarSegment, BoardKind, Chip, Counter, Fill, Header, Note, Panel, SceneContext, Tone, count, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::{BARRIER_HUE, title};
use crate::job_manager::{Checkpoint, CheckpointStatus};
use crate::process::Job;
use crate::topology::{JOB_MANAGER, TaskId, slot_of};

/// Returns how long a checkpoint has been running, or ran.
fn age(job: Job<'_>, checkpoint: &Checkpoint, context: &SceneContext<'_>) -> Nanos {
    match checkpoint.status {
        CheckpointStatus::InProgress | CheckpointStatus::Storing => {
            context.status(JOB_MANAGER.0).elapsed.saturating_sub(checkpoint.triggered_at)
        }
        CheckpointStatus::Expired => job.manager.config.checkpoint_timeout,
        CheckpointStatus::Completed | CheckpointStatus::Aborted => checkpoint.duration(),
    }
}

pub(super) fn counter(job: Job<'_>, context: &SceneContext<'_>) -> Counter {
    let Some(checkpoint) = &job.manager.checkpoints.latest else {
        return Counter::count(text!("scene-flink-checkpoints"), 0);
    };
    let age = age(job, checkpoint, context);
    let is_overdue = checkpoint.is_pending() && age > job.manager.config.checkpoint_interval;
    let (label, tone) = match checkpoint.status {
        CheckpointStatus::Completed => ("scene-flink-took", Tone::Normal),
        CheckpointStatus::Expired => ("scene-flink-expired-after", Tone::Bad),
        CheckpointStatus::Aborted => ("scene-flink-aborted-after", Tone::Warning),
        _ => ("scene-flink-running-for", if is_overdue { Tone::Warning } else { Tone::Normal }),
    };
    Counter::new(text!(label, number = checkpoint.id), duration(age)).tone(tone)
}

pub(super) fn panel(job: Job<'_>, context: &SceneContext<'_>) -> Panel {
    let (config, latest) = (&job.manager.config, job.manager.checkpoints.latest.as_ref());
    let row = |task: TaskId| {
        let node = config.node_of(task).0;
        let header = Header::node(node).id(format!("checkpoint-{}", context.name(node))).label(title(task));
        let (segments, note) =
            latest.map(|checkpoint| progress(job, checkpoint, task, context)).unwrap_or_default();
        Bar::new(header, segments).note(note)
    };
    let title = latest.map_or(text!("scene-flink-checkpoints"), |latest| {
        text!("scene-flink-checkpoint", number = latest.id)
    });
    Panel::new("checkpoint", BoardKind::Dataflow, title, config.tasks().map(row).collect())
        .subtitle(subtitle(job))
}

fn subtitle(job: Job<'_>) -> String {
    let config = &job.manager.config;
    let Some(checkpoint) = &job.manager.checkpoints.latest else {
        let interval = duration(config.checkpoint_interval);
        return if config.has_checkpoints() {
            text!("scene-flink-first", interval = interval)
        } else {
            text!("scene-flink-off")
        };
    };
    let (acks, timeout) = (checkpoint.acks.iter().flatten(), duration(config.checkpoint_timeout));
    match checkpoint.status {
        CheckpointStatus::InProgress => {
            text!(
                "scene-flink-in-progress",
                done = acks.count(),
                all = checkpoint.acks.len(),
                timeout = timeout
            )
        }
        CheckpointStatus::Storing => text!("scene-flink-storing"),
        CheckpointStatus::Completed => match acks.map(|(_, snapshot)| snapshot.in_flight() as u64).sum() {
            0 => text!("scene-flink-completed"),
            records => text!("scene-flink-completed-with", count = count(records)),
        },
        CheckpointStatus::Expired => text!("scene-flink-expired", timeout = timeout),
        CheckpointStatus::Aborted => text!("scene-flink-checkpoint-aborted"),
    }
}

fn progress(
    job: Job<'_>,
    checkpoint: &Checkpoint,
    id: TaskId,
    context: &SceneContext<'_>,
) -> (Vec<BarSegment>, Note) {
    let (config, age) = (&job.manager.config, age(job, checkpoint, context));
    let node = config.node_of(id);
    if let Some((took, _)) = checkpoint.acks[slot_of(node)] {
        return (
            vec![BarSegment { length: took, chip: Chip::default().fill(Fill::Faded) }],
            Note::new(duration(took), Tone::Good),
        );
    }
    let waited = |time: Nanos| BarSegment { length: time, chip: Chip::default().fill(Fill::Missing) };
    match job.task(id).filter(|task| task.barriers.checkpoint == checkpoint.id) {
        _ if !checkpoint.is_pending() => {
            (vec![waited(age)], Note::new(text!("scene-flink-no-snapshot"), Tone::Bad))
        }
        None => (vec![waited(age)], text!("scene-flink-awaits-barrier").into()),
        Some(task) if task.barriers.is_aligning(config) => {
            let time = context.status(node.0).elapsed.saturating_sub(*task.barriers.first_arrival);
            let aligning =
                Chip::new(text!("scene-flink-aligning-for", time = duration(time))).hue(BARRIER_HUE);
            (
                vec![waited(age.saturating_sub(time)), BarSegment { length: time, chip: aligning }],
                Note::default(),
            )
        }
        Some(_) => (
            vec![BarSegment { length: age, chip: Chip::default().fill(Fill::Pending) }],
            text!("scene-flink-uploading").into(),
        ),
    }
}
