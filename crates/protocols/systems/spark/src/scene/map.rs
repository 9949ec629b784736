//! The map: the driver, each host with its executor and its map output, and the output store.

use netsplit_sim::scene::{
    Chip, Fill, Flow, FlowKind, Group, Machine, NodeLabel, Note, Process, Scene, SceneContext, Tone, duration,
};
use netsplit_sim::text;

use super::{JobView, stage_hue};
use crate::driver::{Driver, JobState};
use crate::history::{AttemptState, JobEnd};
use crate::host::{Host, Task};
use crate::member::{Members, host_name};

/// With more hosts, the driver's lines would run behind some of them.
const MAX_HOSTS_WITH_LINES: u32 = 6;
/// With more hosts, their boxes may have no room for a name, so the executor's tile has it.
const MAX_HOSTS_WITH_HEADERS: u32 = 12;
/// An executor's tile names at most this many tasks.
const MAX_NAMED_TASKS: usize = 2;

pub(super) fn build(members: Members<'_>, job: &JobView<'_>, context: &SceneContext<'_>) -> Scene {
    let env = &members.driver.env;
    let (driver, store) = (env.driver().0, env.store().0);
    let mut scene = Scene {
        columns: vec![
            Group::default().nodes([driver]),
            Group::default().nodes(0..env.hosts),
            Group::default().nodes([store]).column(),
        ],
        ..Scene::default()
    };
    scene
        .labels
        .push(NodeLabel::new(driver, text!("scene-spark-driver")).state(driver_state(members.driver, job)));
    scene.labels.push(NodeLabel::new(store, text!("scene-spark-store")).state(store_state(members, job)));
    for (node, host) in members.hosts() {
        let state = silence(members.driver, node, context).unwrap_or_default();
        scene.labels.push(NodeLabel::new(node, text!("scene-spark-host")).state(state));
        let is_up = context.is_up(node);
        let is_current = host.files.job == job.history.job;
        let tiles = vec![executor_tile(host, node, context), files_tile(host, node, is_up, is_current)];
        scene.machines.push(Machine::new(node, tiles));
        if env.hosts <= MAX_HOSTS_WITH_LINES {
            let kind = if host.is_registered { FlowKind::Arrow } else { FlowKind::Stopped };
            scene.flows.push(Flow::new(driver, node).kind(kind));
            let writes_result = job.best_attempts.last().into_iter().flatten().flatten().any(|best| {
                best.host.0 == node && (best.state.has_output() || best.state == AttemptState::Running)
            });
            if writes_result {
                let hue = stage_hue(env.plan.stage(env.plan.result_stage()).operator);
                scene.flows.push(Flow::new(node, store).hue(hue));
            }
        }
    }
    scene
}

fn driver_state(driver: &Driver, job: &JobView<'_>) -> Note {
    let running = job.history.stages.iter().find(|attempt| attempt.to.is_none());
    match (job.end, running) {
        (Some(JobEnd::Succeeded), _) => Note::new(text!("scene-spark-job-finished"), Tone::Good),
        (Some(JobEnd::Aborted), _) => Note::new(text!("scene-spark-aborted"), Tone::Bad),
        (Some(JobEnd::DriverLost), _) => Note::new(text!("scene-spark-job-lost"), Tone::Bad),
        (None, Some(attempt)) => {
            let stage = job.plan.stage(attempt.of.stage).operator.name();
            if attempt.of.is_retry {
                Note::new(text!("scene-spark-reruns", stage = stage), Tone::Warning)
            } else {
                text!("scene-spark-runs", stage = stage).into()
            }
        }
        (None, None) => match driver.job.state {
            JobState::Running => Note::new(text!("scene-spark-stage-failed"), Tone::Warning),
            JobState::Committing => text!("scene-spark-commits").into(),
            JobState::Idle | JobState::Scheduled => Note::default(),
        },
    }
}

fn store_state(members: Members<'_>, job: &JobView<'_>) -> Note {
    let files = &members.store.files;
    let total = job.plan.stage(job.plan.result_stage()).tasks as usize;
    let is_published = files.published_job > 0 && files.published_job == job.history.job;
    let count = match files.job == job.history.job {
        _ if is_published => files.published.len(),
        true => files.committed.len(),
        false => 0,
    };
    let text = match count {
        0 if !files.published.is_empty() => text!("scene-spark-earlier-result"),
        0 => text!("scene-spark-no-files"),
        _ if count == total => text!("phrase-spark-files", count = count),
        _ if count > total => text!("scene-spark-extra-files", part = count, total = total),
        _ => text!("scene-spark-output-files", part = count, total = total),
    };
    let tone = match count == total {
        _ if !is_published => Tone::Normal,
        true => Tone::Good,
        false => Tone::Bad,
    };
    Note::new(text, tone)
}

/// Warns about an executor that the driver still counts on, although its heartbeat is overdue.
fn silence(driver: &Driver, host: u32, context: &SceneContext<'_>) -> Option<Note> {
    let last_heartbeat = driver.executors[host as usize]?.last_heartbeat;
    let silence = context.status(driver.env.driver().0).elapsed.saturating_sub(last_heartbeat);
    let is_overdue = silence > driver.env.config.heartbeat / 2 * 3;
    is_overdue.then(|| Note::new(text!("scene-spark-silent", time = duration(silence)), Tone::Warning))
}

fn executor_tile(host: &Host, node: u32, context: &SceneContext<'_>) -> Process {
    let plan = &host.env.plan;
    let label =
        if host.env.hosts > MAX_HOSTS_WITH_HEADERS { host_name(node) } else { text!("scene-spark-executor") };
    let chip = Chip::new(label).id(format!("{}-executor", host_name(node)));
    let Some(first) = host.tasks.values().next() else {
        return match host.executor {
            Some(_) if host.is_registered => Process::new(chip.fill(Fill::Tinted), text!("scene-spark-idle")),
            Some(_) => Process::new(chip.fill(Fill::Pending), text!("scene-spark-connecting")),
            None => {
                let state =
                    if context.is_up(node) { text!("scene-spark-exited") } else { text!("scene-spark-down") };
                Process::new(chip.fill(Fill::Missing), Note::new(state, Tone::Bad))
            }
        };
    };
    let now = context.status(node).elapsed;
    let name = |task: &Task| plan.task_name(task.description.stage, task.description.partition);
    let state = if let Some(source) = host.tasks.values().find_map(|task| task.blocked_by(now)) {
        Note::new(text!("scene-spark-blocked", host = host_name(source.0)), Tone::Warning)
    } else if host.tasks.len() == 1 {
        text!("scene-spark-task-progress", task = name(first), percent = first.percent_done()).into()
    } else if host.tasks.len() > MAX_NAMED_TASKS {
        text!("scene-spark-tasks", tasks = host.tasks.len()).into()
    } else {
        host.tasks.values().map(name).collect::<Vec<_>>().join(" ").into()
    };
    Process::new(chip.fill(Fill::Tinted).hue(stage_hue(plan.stage(first.description.stage).operator)), state)
}

/// Shows the map output on a host's disk. Files that are not `is_current` belong to an earlier job.
fn files_tile(host: &Host, node: u32, is_up: bool, is_current: bool) -> Process {
    let stored = if is_current { host.files.len() } else { 0 };
    let served = if is_up { host.served_file_count().min(stored) } else { 0 };
    let tile = |files: usize| {
        Chip::new(text!("phrase-spark-files", count = files)).id(format!("{}-files", host_name(node)))
    };
    let server = if host.env.config.shuffle_service {
        text!("scene-spark-service")
    } else {
        text!("scene-spark-map-output")
    };
    let hue = stage_hue(host.env.plan.stages[0].operator);
    match (served, stored - served) {
        (0, 0) => Process::new(tile(0).fill(Fill::Missing), server),
        (_, 0) => Process::new(tile(served).fill(Fill::Tinted).hue(hue), server),
        (0, lost) => {
            Process::new(tile(lost).fill(Fill::Lost), Note::new(text!("scene-spark-unreachable"), Tone::Bad))
        }
        (_, lost) => Process::new(
            tile(served).fill(Fill::Tinted).hue(hue),
            text!("scene-spark-more-lost", count = lost),
        ),
    }
}
