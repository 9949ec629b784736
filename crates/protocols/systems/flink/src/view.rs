//! The nodes in the inspector, the series in the charts, and the job's lane on the timeline.

use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, LaneBand, NodeView, PeerState, Remedy, TableRow, Text, localized,
};

use crate::job_manager::{JobManager, JobState, SUBMIT_JOB, SlotState};
use crate::log::Log;
use crate::message::TaskState;
use crate::operators::{CounterState, Operator, OperatorState};
use crate::params::Config;
use crate::process::{Job, Process};
use crate::store::{Fate, Ledger};
use crate::task::{Task, TaskManager};
use crate::topology::{JOB_MANAGER, OperatorKind, TaskId, node_of_slot, slot_of};

pub(crate) const JOB_LANE: &str = "job";
const MAX_TABLE_ROWS: usize = 12;
const CHECKPOINT_HUE: u32 = 6;
const RESTART_HUE: u32 = 2;

measures! {
    /// Totals over the job. Those that the JobManager keeps start over when it crashes.
    pub(crate) struct Metrics {
        input_lag: gauge(),
        results: total(),
        pending_results: gauge(),
        replayed_records: gauge().in_chart("flink-recovery"),
        duplicates: gauge().in_chart("flink-recovery"),
        lost_results: gauge().in_chart("flink-recovery"),
        late_records: gauge(),
        checkpoint_duration: gauge(),
        completed_checkpoints: gauge().in_chart("flink-job"),
        failed_checkpoints: gauge().in_chart("flink-job"),
        job_restarts: gauge().in_chart("flink-job"),
    }
}

impl<'a> Job<'a> {
    /// Returns the id of the last completed checkpoint, and a counter's state in it.
    pub(crate) fn saved_counter(self, task: TaskId) -> Option<(u64, &'a CounterState)> {
        let checkpoint = self.manager.checkpoints.last_completed.as_ref()?;
        match &checkpoint.snapshot(slot_of(self.manager.config.node_of(task)))?.operator {
            OperatorState::Counter(state) => Some((checkpoint.id, state)),
            _ => None,
        }
    }

    /// Returns the number of records that were dropped as late.
    pub(crate) fn late_records(self) -> u64 {
        let dropped = |id| self.task_manager(id).late_records();
        self.manager.config.tasks_of(OperatorKind::Counter).map(dropped).sum()
    }
}

pub(crate) fn overview(job: Job<'_>, is_up: &[bool]) -> ClusterView {
    let JobManager { config, checkpoints, state, restarts, .. } = job.manager;
    let number = |value: Option<u64>| value.map_or(f64::NAN, |value| value as f64);
    let output = |read: &dyn Fn(&Ledger) -> u64| number(job.ledger().map(read));
    let duration = checkpoints.last_completed.as_ref().map(|checkpoint| checkpoint.duration());
    let metrics = Metrics {
        input_lag: number(job.log().filter(|_| is_up[config.log().index()]).map(Log::lag)),
        results: output(&Ledger::visible),
        pending_results: output(&Ledger::pending),
        replayed_records: number(job.log().map(|log| log.replayed)),
        duplicates: output(&|ledger| ledger.total(Fate::Duplicate)),
        lost_results: output(&|ledger| ledger.total(Fate::Lost)),
        late_records: job.late_records() as f64,
        checkpoint_duration: (number(duration) / MILLISECOND as f64).round(),
        completed_checkpoints: f64::from(checkpoints.completed),
        failed_checkpoints: f64::from(checkpoints.failed),
        job_restarts: f64::from(*restarts),
    };
    let mut view = ClusterView { values: metrics.values(), ..ClusterView::default() };
    if !is_up[JOB_MANAGER.index()] {
        return view;
    }
    if *state == JobState::Failed || *state != JobState::Running && *restarts > 0 {
        view.bands.push(LaneBand { lane: JOB_LANE, label: flink_name(*state).to_owned(), hue: RESTART_HUE });
    } else if let Some(checkpoint) = &checkpoints.last_completed {
        // Bands are sampled, and most checkpoints end between two samples. So each band lasts until the next checkpoint.
        let label = localized("phrase-flink-checkpoint", &[("number", &checkpoint.id)]);
        view.bands.push(LaneBand { lane: JOB_LANE, label, hue: CHECKPOINT_HUE });
    }
    view.remedy = (*state == JobState::Failed).then(|| Remedy {
        text: Text::new("flink-remedy"),
        action: SUBMIT_JOB,
        node: None,
    });
    view
}

/// Returns the job's status as Flink's web UI shows it, which is not translated.
fn flink_name(state: JobState) -> &'static str {
    match state {
        JobState::Running => "RUNNING",
        JobState::WaitingForSlots | JobState::Deploying | JobState::Restarting => "RESTARTING",
        JobState::Failed => "FAILED",
    }
}

fn seconds(time: Nanos) -> String {
    format!("{} s", time / SECOND)
}

pub(crate) fn node(process: &Process, status: &NodeStatus, detail: Detail) -> NodeView {
    let role = match process {
        Process::JobManager(_) => "role-flink-job-manager",
        Process::TaskManager(manager) => {
            ["role-flink-source", "role-flink-counter", "role-flink-sink"][manager.id.operator as usize]
        }
        Process::Log(_) => "role-flink-log",
        Process::Store(_) => "role-flink-store",
    };
    let mut view = NodeView::new(Body::Backend, role);
    match process {
        _ if detail == Detail::Dot => {}
        Process::JobManager(manager) => describe_job_manager(&mut view, manager, status),
        Process::TaskManager(manager) => describe_task_manager(&mut view, manager, status),
        Process::Log(log) => describe_log(&mut view, log, status),
        Process::Store(store) => describe_store(&mut view, &store.ledger),
    }
    if detail != Detail::Full {
        view.items.retain(|item| matches!(item, Item::Fact { .. }));
    }
    view
}

fn describe_job_manager(view: &mut NodeView, manager: &JobManager, status: &NodeStatus) {
    let completed = manager.checkpoints.last_completed.as_ref().map_or(0, |checkpoint| checkpoint.id);
    view.items.push(Item::fact("flink-last-checkpoint", completed.to_string()));
    if !status.up {
        view.caption = localized("phrase-flink-checkpoint", &[("number", &completed)]);
        return;
    }
    let is_first_start =
        manager.restarts == 0 && !matches!(manager.state, JobState::Running | JobState::Failed);
    view.caption = if is_first_start { "CREATED" } else { flink_name(manager.state) }.to_owned();
    view.items.push(Item::fact("flink-restart-count", manager.restarts.to_string()));
    let tasks = manager.slots.iter().enumerate().map(|(index, slot)| {
        let state = match slot.state {
            _ if !slot.is_alive => localized("phrase-flink-unreachable", &[]),
            SlotState::Free => "CREATED".to_owned(),
            SlotState::Deploying => "DEPLOYING".to_owned(),
            SlotState::Running => "RUNNING".to_owned(),
            SlotState::Canceling => "CANCELING".to_owned(),
        };
        PeerState { node: node_of_slot(index).0, state, hue: 0 }
    });
    view.items.push(Item::Matrix { label: "flink-tasks", peers: tasks.collect() });
}

fn describe_task_manager(view: &mut NodeView, manager: &TaskManager, status: &NodeStatus) {
    view.caption = match manager.state {
        TaskState::NotDeployed => "CREATED",
        TaskState::Running => "RUNNING",
        TaskState::Canceled => "CANCELED",
        TaskState::Failed(_) => "FAILED",
    }
    .to_owned();
    let Some(task) = &manager.task else { return };
    let [busy, backpressured] = task.meter.percentages(status.elapsed);
    view.items.push(Item::fact("flink-busy", format!("{busy}%")));
    view.items.push(Item::fact("flink-backpressured", format!("{backpressured}%")));
    view.items.push(Item::fact("flink-last-barrier", task.barriers.checkpoint.to_string()));
    describe_operator(view, task, &manager.config);
}

fn describe_operator(view: &mut NodeView, task: &Task, config: &Config) {
    let has_windows = config.has_windows();
    match &task.operator {
        Operator::Source(source) => {
            if has_windows {
                view.items.push(Item::fact("flink-watermark", seconds(source.valve.watermark)));
            }
            let rows = source.splits.iter().map(|split| row(split.state.partition + 1, split.state.offset));
            view.items.push(Item::Table { label: "flink-offsets", rows: rows.collect() });
        }
        Operator::Counter(counter) if has_windows => {
            view.items.push(Item::fact("flink-watermark", seconds(counter.valve.watermark)));
            view.items.push(Item::fact("flink-dropped", counter.state.dropped.to_string()));
            let range = |start: Nanos| format!("{}–{}", start / SECOND, seconds(start + config.window));
            let windows = counter.state.windows.iter().take(MAX_TABLE_ROWS);
            let rows = windows.map(|(start, window)| row(range(*start), window.summary.clicks));
            view.items.push(Item::Table { label: "flink-windows", rows: rows.collect() });
        }
        Operator::Counter(counter) => {
            let rows = counter.state.results.iter().take(MAX_TABLE_ROWS).map(|(key, count)| row(key, count));
            view.items.push(Item::Table { label: "flink-counts", rows: rows.collect() });
        }
        Operator::Sink(sink) => {
            view.items.push(Item::fact("flink-pre-committed", sink.pre_committed().len().to_string()))
        }
    }
}

fn row(name: impl ToString, value: impl ToString) -> TableRow {
    TableRow { name: name.to_string(), value: value.to_string(), hue: 0 }
}

fn describe_log(view: &mut NodeView, log: &Log, status: &NodeStatus) {
    view.caption = localized("phrase-flink-partitions", &[("count", &log.offsets().count())]);
    view.items.push(Item::fact("flink-replayed", log.replayed.to_string()));
    if status.up {
        view.items.push(Item::fact("flink-lag", log.lag().to_string()));
        let rows = (1..)
            .zip(log.offsets())
            .map(|(partition, (offset, end))| row(partition, format!("{offset} / {end}")));
        view.items.push(Item::Table { label: "flink-log-offsets", rows: rows.collect() });
    }
}

fn describe_store(view: &mut NodeView, ledger: &Ledger) {
    view.caption = localized("phrase-flink-results", &[("count", &ledger.visible())]);
    view.items.push(Item::fact("flink-duplicates", ledger.total(Fate::Duplicate).to_string()));
    view.items.push(Item::fact("flink-pending", ledger.pending().to_string()));
    view.items.push(Item::fact("flink-checksum", format!("{:016X}", ledger.checksum())));
    let latest = ledger.sinks.iter().flat_map(|sink| sink.latest.values()).take(MAX_TABLE_ROWS);
    view.items.push(Item::Table {
        label: "flink-latest",
        rows: latest.map(|result| row(result.key, result.count)).collect(),
    });
}
