//! The picture: the cluster, the latest job's tasks over time or by stage, and what the job has cost.

mod dataflow;
mod map;
mod timeline;

use netsplit_sim::fault::{Entry, FaultKind, Selector};
use netsplit_sim::scene::{
    Board, BoardKind, Chip, Counter, Fill, Scene, SceneContext, Tone, count, duration,
};
use netsplit_sim::time::Nanos;
use netsplit_sim::{NodeId, text};

use crate::history::{AttemptKind, AttemptState, History, JobEnd};
use crate::member::Members;
use crate::message::TaskId;
use crate::plan::{Operator, Plan, StageId};

const COPY_HUE: u32 = 2;
const REDONE_HUE: u32 = 6;

/// Returns a stage's color. Orange and yellow are left for copies and for redone work.
pub(crate) fn stage_hue(operator: Operator) -> u32 {
    match operator {
        Operator::Map | Operator::Orders => 1,
        Operator::Reduce | Operator::Join => 3,
        Operator::Aggregate => 4,
        Operator::Customers => 5,
    }
}

/// The style of an attempt, on either board.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Style {
    Lost,
    Failed,
    FetchFailed,
    Redone,
    Copy,
    Canceled,
    /// The first attempt, with nothing wrong.
    Normal,
}

impl Style {
    fn of(kind: AttemptKind, state: AttemptState) -> Self {
        match (state, kind) {
            (AttemptState::OutputLost, _) => Self::Lost,
            (AttemptState::Failed, _) => Self::Failed,
            (AttemptState::FetchFailed, _) => Self::FetchFailed,
            (AttemptState::Canceled, _) => Self::Canceled,
            (_, AttemptKind::Redo) => Self::Redone,
            (_, AttemptKind::Speculative) => Self::Copy,
            (_, AttemptKind::First) => Self::Normal,
        }
    }

    /// Returns a chip with the id and the style of a finished attempt. A normal one has its stage's name as its id.
    fn chip(self, operator: Operator) -> Chip {
        let chip = Chip::default();
        match self {
            Self::Lost => chip.id("lost").fill(Fill::Lost),
            Self::Failed => chip.id("failed").tone(Tone::Bad),
            Self::FetchFailed => chip.id("failed").tone(Tone::Bad).fill(Fill::Hatched),
            Self::Redone => chip.id("redone").hue(REDONE_HUE),
            Self::Copy => chip.id("copy").hue(COPY_HUE),
            Self::Canceled => chip.id("canceled").fill(Fill::Faded),
            Self::Normal => chip.id(operator.name()).hue(stage_hue(operator)),
        }
    }

    fn name(self, operator: Operator) -> String {
        match self {
            Self::Lost => text!("scene-spark-legend-lost"),
            Self::Failed => text!("scene-spark-legend-failed"),
            Self::FetchFailed => text!("scene-spark-fetch-failed"),
            Self::Redone => text!("scene-spark-legend-redone"),
            Self::Copy => text!("scene-spark-legend-copy"),
            Self::Canceled => text!("scene-spark-legend-canceled"),
            Self::Normal => operator.name().to_owned(),
        }
    }
}

/// The attempt that best represents a partition: one with output, else one that is running, else the latest.
#[derive(Clone, Copy, Debug)]
struct BestAttempt {
    task: TaskId,
    host: NodeId,
    kind: AttemptKind,
    state: AttemptState,
}

/// The latest job, as the driver's event log describes it.
struct JobView<'a> {
    plan: &'a Plan,
    history: &'a History,
    /// The time up to which the job is drawn: its end, or else the present.
    now: Nanos,
    end: Option<JobEnd>,
    /// For each stage and partition, its best attempt once it has been launched.
    best_attempts: Vec<Vec<Option<BestAttempt>>>,
}

impl<'a> JobView<'a> {
    fn new(members: Members<'a>, context: &SceneContext<'_>) -> Self {
        let (driver, history) = (members.driver, &members.driver.history);
        let (now, end) = match history.end {
            Some((at, end)) => (at, Some(end)),
            None if driver.has_job() => {
                (driver.started_at + context.status(driver.env.driver().0).elapsed, None)
            }
            None if history.has_open_job() => (
                first_crash(driver.env.driver(), history.last_job_event_at, context),
                Some(JobEnd::DriverLost),
            ),
            None => (context.now(), None),
        };
        let plan = &*driver.env.plan;
        let mut job = Self { plan, history, now, end, best_attempts: Vec::new() };
        let mut best_attempts: Vec<Vec<Option<BestAttempt>>> =
            plan.stages.iter().map(|stage| vec![None; stage.tasks as usize]).collect();
        let rank = |state: AttemptState| (state.has_output(), state == AttemptState::Running);
        for (task, period) in history.attempts.iter() {
            let (attempt, state) = (period.of.0, job.state(period.of.1));
            let best = &mut best_attempts[usize::from(attempt.stage)][attempt.partition as usize];
            if best.is_none_or(|best| rank(best.state) <= rank(state)) {
                *best = Some(BestAttempt { task: *task, host: attempt.host, kind: attempt.kind, state });
            }
        }
        job.best_attempts = best_attempts;
        job
    }

    /// Corrects an attempt's state for a driver that has died, and so could not log it.
    fn state(&self, logged: AttemptState) -> AttemptState {
        if logged == AttemptState::Running && self.end.is_some() { AttemptState::Canceled } else { logged }
    }

    /// Counts the tasks that need not run again. Lost output does not matter once the next stage is done.
    fn done_count(&self, stage: usize) -> u64 {
        let size = |stage: usize| self.best_attempts[stage].len() as u64;
        let child = self.plan.child(stage as StageId).map(usize::from);
        if child.is_some_and(|child| self.done_count(child) == size(child)) {
            return size(stage);
        }
        self.best_attempts[stage].iter().flatten().filter(|best| best.state.has_output()).count() as u64
    }

    fn copy_count(&self) -> u64 {
        self.history.attempts.values().filter(|attempt| attempt.of.0.kind == AttemptKind::Speculative).count()
            as u64
    }

    fn elapsed(&self) -> Nanos {
        self.now.saturating_sub(self.history.started_at)
    }

    fn counters(&self, has_speculation: bool) -> Vec<Counter> {
        let (label, tone) = match self.end {
            None => (text!("scene-spark-running-for"), Tone::Normal),
            Some(JobEnd::Succeeded) => (text!("scene-spark-job-took"), Tone::Good),
            Some(_) => (text!("scene-spark-failed-after"), Tone::Bad),
        };
        let done = (0..self.best_attempts.len()).map(|stage| self.done_count(stage)).sum();
        let total = self.best_attempts.iter().map(Vec::len).sum::<usize>() as u64;
        let redone = self.history.redone.len() as u64;
        vec![
            Counter::new(label, duration(self.elapsed())).tone(tone),
            Counter::count(text!("scene-spark-tasks-done"), done)
                .unit(text!("scene-of", total = count(total))),
            if has_speculation && redone == 0 {
                Counter::count(text!("scene-spark-copies"), self.copy_count())
            } else {
                Counter::problem(text!("scene-spark-tasks-redone"), redone, Tone::Warning)
            },
        ]
    }

    /// Lists the unusual kinds of attempt that the job has had, and then the stages whose color is in use.
    fn legend(&self) -> Vec<Chip> {
        let mut styles: Vec<Style> = Vec::new();
        let mut has_color = vec![false; self.plan.stages.len()];
        for (attempt, state) in self.history.attempts.values().map(|attempt| attempt.of) {
            let style = Style::of(attempt.kind, self.state(state));
            has_color[usize::from(attempt.stage)] |= style == Style::Normal;
            if style != Style::Normal
                && let Err(index) = styles.binary_search(&style)
            {
                styles.insert(index, style);
            }
        }
        let sample = |style: Style, operator| {
            let mut chip = style.chip(operator);
            chip.label = style.name(operator);
            chip
        };
        let first = self.plan.stages[0].operator;
        let stages = self.plan.stages.iter().zip(has_color).filter(|(_, has_color)| *has_color);
        let stages = stages.map(|(stage, _)| sample(Style::Normal, stage.operator));
        let running =
            Chip::new(text!("scene-spark-legend-running")).hue(stage_hue(first)).fill(Fill::Partial(50));
        let running = self.end.is_none().then_some(running);
        styles.into_iter().map(|style| sample(style, first)).chain(stages).chain(running).collect()
    }
}

/// A node cannot log its own crash, so the time comes from the fault schedule.
fn first_crash(node: NodeId, since: Nanos, context: &SceneContext<'_>) -> Nanos {
    let crashes = context.core.entries.iter().filter_map(|entry| {
        let Entry::Fault(fault) = entry else { return None };
        let is_crash =
            matches!(fault.kind, FaultKind::Crash { .. } | FaultKind::LoseUnsynced | FaultKind::LoseDisk);
        let meta = &context.core.meta[node.index()];
        let targets =
            [Selector::Node(node), Selector::Role(meta.role), Selector::Zone(meta.zone), Selector::All];
        (is_crash && fault.from.iter().any(|target| targets.contains(target))).then_some(fault.at)
    });
    crashes.filter(|at| (since..=context.now()).contains(at)).min().unwrap_or(since)
}

pub(crate) fn build(members: Members<'_>, context: &SceneContext<'_>) -> Scene {
    let job = JobView::new(members, context);
    let mut scene = map::build(members, &job, context);
    scene.board = Some(if context.wants(BoardKind::Dataflow) {
        Board::Dataflow(dataflow::board(members, &job))
    } else {
        Board::Clocks(timeline::board(members, &job, context))
    });
    scene.legend = job.legend();
    scene.counters = job.counters(members.driver.env.config.speculation);
    scene
}
