//! The second board: the state of each stage's tasks, and the shuffles between the stages.

use netsplit_sim::scene::{Chip, Dataflow, Edge, Fill, Header, Phase, TaskIndex, Tone, count};
use netsplit_sim::small::Map;
use netsplit_sim::text;

use super::{BestAttempt, JobView, Style, stage_hue};
use crate::history::{AttemptKind, AttemptState, JobEnd};
use crate::member::Members;
use crate::plan::{Operator, StageId};

/// In a longer column, tasks in the same state share a box.
const MAX_BOXES: usize = 8;

/// The state of a partition, in the order in which shared boxes are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Status {
    Done,
    Redone,
    Running,
    RunningAgain,
    Lost,
    Failed,
    FetchFailed,
    Waiting,
}

impl Status {
    fn of(best: Option<BestAttempt>) -> Self {
        let Some(BestAttempt { kind, state, .. }) = best else { return Self::Waiting };
        match (state, kind) {
            (AttemptState::Succeeded(_), AttemptKind::Redo) => Self::Redone,
            (AttemptState::Succeeded(_), _) => Self::Done,
            (AttemptState::Running, AttemptKind::Redo) => Self::RunningAgain,
            (AttemptState::Running, _) => Self::Running,
            (AttemptState::OutputLost, _) => Self::Lost,
            (AttemptState::Failed, _) => Self::Failed,
            (AttemptState::FetchFailed, _) => Self::FetchFailed,
            (AttemptState::Canceled, _) => Self::Waiting,
        }
    }

    fn chip(self, operator: Operator, label: String, percent: u8) -> Chip {
        let (style, fill, detail) = match self {
            Self::Done => (Style::Normal, Fill::Solid, text!("scene-spark-done")),
            Self::Redone => (Style::Redone, Fill::Solid, text!("scene-spark-redone")),
            Self::Running => (Style::Normal, Fill::Partial(percent), text!("scene-spark-running")),
            Self::RunningAgain => (Style::Redone, Fill::Partial(percent), text!("scene-spark-running-again")),
            Self::Lost => (Style::Lost, Fill::Lost, text!("scene-spark-lost")),
            Self::Failed => (Style::Failed, Fill::Solid, text!("scene-spark-failed")),
            Self::FetchFailed => (Style::FetchFailed, Fill::Hatched, text!("scene-spark-fetch-failed")),
            Self::Waiting => (Style::Normal, Fill::Pending, text!("scene-spark-waiting")),
        };
        let mut chip = style.chip(operator).fill(fill).detail(detail);
        chip.label = label;
        chip
    }
}

pub(super) fn board(members: Members<'_>, job: &JobView<'_>) -> Dataflow {
    let plan = job.plan;
    // The stages that read the input share the first column, and each of the others has its own.
    let input_stages = plan.stages.iter().filter(|stage| stage.parents.is_empty()).count();
    let columns =
        std::iter::once(0..input_stages).chain((input_stages..plan.stages.len()).map(|id| id..id + 1));

    let mut phases = Vec::new();
    // For each column, whether the output of each of its boxes is available.
    let mut outputs: Vec<Vec<bool>> = Vec::new();
    for stages in columns {
        let task_count: usize = job.best_attempts[stages.clone()].iter().map(Vec::len).sum();
        let boxes =
            stages.clone().flat_map(|stage| boxes(members, job, stage as StageId, task_count > MAX_BOXES));
        let (statuses, chips): (Vec<Status>, Vec<Chip>) = boxes.unzip();
        outputs.push(statuses.into_iter().map(|status| status <= Status::Redone).collect());
        let names: Vec<&str> =
            plan.stages[stages.clone()].iter().map(|stage| stage.operator.name()).collect();
        let done: u64 = stages.map(|stage| job.done_count(stage)).sum();
        let progress = text!("scene-part", part = count(done), total = count(task_count as u64));
        let header = Header::new(names.join(", ")).id(format!("{}-stage", names[0])).note(progress);
        let input = if phases.is_empty() { String::new() } else { text!("scene-spark-shuffle") };
        phases.push(Phase::new(header, chips).weight(3).input(input));
    }
    phases
        .push(Phase::new(Header::new(text!("scene-spark-output")).id("output"), vec![output(job)]).weight(2));

    let mut edges = Vec::new();
    for (column, boxes) in outputs.iter().enumerate() {
        for (from, is_available) in boxes.iter().enumerate() {
            let targets = 0..phases[column + 1].items.len();
            edges.extend(targets.map(|to| {
                Edge::new(
                    TaskIndex { phase: column, index: from },
                    TaskIndex { phase: column + 1, index: to },
                    *is_available,
                )
            }));
        }
    }
    Dataflow::new(text!("scene-spark-dataflow"), phases, edges)
}

/// Returns a stage's boxes: one per task, or one per status if they are `grouped`.
fn boxes(members: Members<'_>, job: &JobView<'_>, stage: StageId, grouped: bool) -> Vec<(Status, Chip)> {
    // Each box has its status, its first partition, its number of tasks and the sum of their percentages.
    let mut groups: Map<u32, (Status, u32, u32, u32)> = Map::new();
    for (partition, best) in (0..).zip(&job.best_attempts[usize::from(stage)]) {
        let status = Status::of(*best);
        let key = if grouped { status as u32 } else { partition };
        let (.., tasks, percent_sum) = groups.get_or_insert_with(key, || (status, partition, 0, 0));
        *tasks += 1;
        let task = best.and_then(|best| members.task(best.host, best.task));
        *percent_sum += task.map_or(0, |task| u32::from(task.percent_done()));
    }
    let to_box = |&(status, first, tasks, percent_sum): &(Status, u32, u32, u32)| {
        let label = match tasks {
            1 => job.plan.task_name(stage, first),
            _ => text!("scene-spark-tasks", tasks = count(u64::from(tasks))),
        };
        (status, status.chip(job.plan.stage(stage).operator, label, (percent_sum / tasks) as u8))
    };
    groups.values().map(to_box).collect()
}

fn output(job: &JobView<'_>) -> Chip {
    let last_stage = job.plan.stage(job.plan.result_stage()).operator;
    match job.end {
        None => Chip::new(text!("scene-spark-pending")).fill(Fill::Pending),
        Some(JobEnd::Succeeded) => Chip::new(text!("scene-spark-published")).hue(stage_hue(last_stage)),
        Some(_) => Chip::new(text!("scene-spark-no-output")).fill(Fill::Missing).tone(Tone::Bad),
    }
}
