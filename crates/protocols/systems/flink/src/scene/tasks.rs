//! The operators' boxes and the tasks' cards.

use netsplit_sim::scene::{
    self, Header, NodeLabel, Note, SceneContext, StreamGraph, StreamTask, Tone, count, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{channels, task_message, title};
use crate::message::{Failure, TaskState};
use crate::operators::{Operator, Source};
use crate::params::Config;
use crate::process::Job;
use crate::task::Task;
use crate::topology::{OperatorKind, TaskId, slot_of};

/// How long a card says that its task has been restored.
const RESTORE_NOTICE: Nanos = 5 * SECOND;
/// A partition without records for this long is pointed out.
const NOTABLE_SILENCE: Nanos = 3 * SECOND;
/// Flink's web UI reports backpressure above this percentage.
const BACKPRESSURE_THRESHOLD: u8 = 10;
const OVERLOAD_THRESHOLD: u8 = 95;

pub(super) fn graph(job: Job<'_>, context: &SceneContext<'_>) -> StreamGraph {
    let config = &job.manager.config;
    let mut graph = StreamGraph::default();
    for kind in OperatorKind::ALL {
        let tasks = config.tasks_of(kind).map(|task| card(job, task, context));
        let exchange = if kind == OperatorKind::Counter { "keyBy(page)" } else { "" };
        graph.operators.push(scene::Operator::new(header(config, kind), tasks.collect()).exchange(exchange));
    }
    graph.input = job.log().map(|_| config.log().0);
    graph.output = job.ledger().map(|_| config.store().0);
    channels::add_to(&mut graph, job, context);
    graph
}

fn header(config: &Config, kind: OperatorKind) -> Header {
    let (id, note) = match kind {
        OperatorKind::Source => ("sources", text!("scene-flink-reads")),
        OperatorKind::Counter if config.has_windows() => {
            ("counters", text!("scene-flink-window-size", size = duration(config.window)))
        }
        OperatorKind::Counter => ("counters", text!("scene-flink-running-count")),
        OperatorKind::Sink if config.is_transactional() => ("sinks", text!("scene-flink-transactional")),
        OperatorKind::Sink => ("sinks", text!("scene-flink-plain")),
    };
    Header::new(operator_name(kind)).id(id).note(note)
}

fn operator_name(kind: OperatorKind) -> String {
    text!(["scene-flink-source", "scene-flink-counter", "scene-flink-sink"][kind as usize])
}

fn card(job: Job<'_>, id: TaskId, context: &SceneContext<'_>) -> StreamTask {
    let node = job.manager.config.node_of(id).0;
    let card = StreamTask::new(node, title(id));
    let Some(task) = job.task(id).filter(|_| context.is_running(node)) else { return card };
    match task.meter.percentages(context.status(node).elapsed) {
        [_, backpressured] if backpressured > BACKPRESSURE_THRESHOLD => {
            card.load(Note::new(text!("scene-flink-backpressured"), Tone::Warning)).percent(backpressured)
        }
        [busy, _] => {
            let tone = if busy >= OVERLOAD_THRESHOLD { Tone::Bad } else { Tone::Normal };
            card.load(Note::new(text!("scene-flink-busy"), tone)).percent(busy)
        }
    }
}

pub(super) fn label(job: Job<'_>, id: TaskId, context: &SceneContext<'_>) -> NodeLabel {
    let node = job.manager.config.node_of(id).0;
    let failed = |text| Note::new(text, Tone::Warning);
    let state = match (job.task(id), job.task_manager(id).state) {
        (Some(task), _) => running_state(job, id, task, context.status(node).elapsed),
        (_, TaskState::Failed(Failure::Channel(peer))) => {
            failed(task_message("scene-flink-failed-channel", &job.manager.config, peer, ""))
        }
        (_, TaskState::Failed(Failure::JobManagerLost)) => failed(text!("scene-flink-failed-heartbeat")),
        (_, TaskState::Failed(Failure::Write)) => failed(text!("scene-flink-failed-write")),
        (_, TaskState::Canceled) => text!("scene-flink-canceled").into(),
        _ => text!("scene-flink-not-deployed").into(),
    };
    NodeLabel::new(node, operator_name(id.operator)).state(state)
}

fn running_state(job: Job<'_>, id: TaskId, task: &Task, now: Nanos) -> Note {
    let (config, barriers) = (&job.manager.config, &task.barriers);
    if barriers.is_aligning(config) {
        let arrived = barriers.arrived.iter().filter(|arrived| **arrived).count();
        return Note::new(
            text!("scene-flink-aligning", arrived = arrived, all = task.inputs.len()),
            Tone::Waiting,
        );
    }
    match (job.manager.checkpoints.pending(), *task.restored) {
        (Some(pending), _) if pending.snapshot(slot_of(config.node_of(id))).is_some() => {
            Note::new(text!("scene-flink-snapshot-saved"), Tone::Good)
        }
        (Some(pending), _) if pending.id == barriers.checkpoint => text!("scene-flink-uploading").into(),
        (Some(_), _) => text!("scene-flink-awaits-barrier").into(),
        (_, Some((checkpoint, at))) if now - at < RESTORE_NOTICE && barriers.checkpoint == 0 => {
            Note::new(text!("scene-flink-restored", number = checkpoint), Tone::Good)
        }
        _ => {
            let processed = count(task.inputs.iter().map(|input| input.processed).sum());
            match &task.operator {
                Operator::Source(source) => source_state(source),
                Operator::Counter(counter) if counter.state.dropped > 0 => {
                    Note::new(text!("scene-flink-dropped", records = count(counter.state.dropped)), Tone::Bad)
                }
                Operator::Counter(_) => text!("scene-flink-counted", records = processed).into(),
                Operator::Sink(_) => {
                    // The task's own count goes back at a restart, but its writes do not.
                    let sink = job.ledger().and_then(|ledger| ledger.sinks.get(id.index as usize));
                    let written = sink.map_or(processed, |sink| count(sink.written()));
                    text!("scene-flink-written", records = written).into()
                }
            }
        }
    }
}

fn source_state(source: &Source) -> Note {
    match source.quietest_split() {
        _ if source.is_idle => text!("scene-flink-idle").into(),
        None => Note::new(text!("scene-flink-no-partition"), Tone::Warning),
        Some(split) if split.silence >= NOTABLE_SILENCE => {
            let time = duration(split.silence - split.silence % SECOND);
            Note::new(
                text!("scene-flink-silent", partition = split.state.partition + 1, time = time),
                Tone::Warning,
            )
        }
        Some(_) => text!(
            "scene-flink-read",
            records = count(source.splits.iter().map(|split| split.state.records).sum())
        )
        .into(),
    }
}
