//! The nodes in the inspector, the series in the charts, and the bands on the timeline.

use netsplit_parts::declare::gauge;
use netsplit_parts::measures;
use netsplit_sim::node::NodeStatus;
use netsplit_sim::small;
use netsplit_sim::time::SECOND;
use netsplit_sim::view::{
    Body, ClusterView, Detail, Item, LaneBand, NodeView, Remedy, TableRow, Text, localized,
};

use crate::SUBMIT_JOB;
use crate::driver::{Driver, JobState};
use crate::history::JobEnd;
use crate::host::{Host, Task, Wait};
use crate::member::{Members, host_name};
use crate::operators::Row;
use crate::plan::{Operator, Plan};
use crate::scene::stage_hue;
use crate::store::Store;

pub(crate) const STAGE_LANE: &str = "stages";
/// The timeline lane for executors that are down. The page counts its bands as active faults.
pub(crate) const FAILURE_LANE: &str = "process_faults";
const FAILURE_HUE: u32 = 2;
/// The inspector lists this many of the result's rows.
const TOP_ROWS: usize = 6;
/// The inspector lists this many of a task's input rows.
const SAMPLE_ROWS: usize = 4;

measures! {
    /// `job_duration` is that of the latest successful job, in seconds. The counts cover all jobs.
    pub(crate) struct Metrics {
        tasks_running: gauge(),
        tasks_finished: gauge(),
        tasks_redone: gauge().in_chart("extra-work"),
        tasks_failed: gauge().in_chart("extra-work"),
        speculative_copies: gauge().in_chart("extra-work"),
        job_duration: gauge(),
        jobs_finished: gauge().in_chart("batch-jobs"),
        jobs_failed: gauge().in_chart("batch-jobs"),
    }
}

pub(crate) fn overview(members: Members<'_>, is_up: &[bool]) -> ClusterView {
    let driver = members.driver;
    let totals = driver.history.totals;
    let unfinished_jobs = totals.jobs_started.saturating_sub(totals.jobs_finished);
    let metrics = Metrics {
        tasks_running: driver.running.len() as f64,
        tasks_finished: f64::from(totals.tasks_finished),
        tasks_redone: f64::from(totals.tasks_redone),
        tasks_failed: f64::from(totals.tasks_failed),
        speculative_copies: f64::from(totals.speculative_copies),
        job_duration: totals.job_duration.map_or(f64::NAN, |duration| duration as f64 / SECOND as f64),
        jobs_finished: f64::from(totals.jobs_finished),
        jobs_failed: f64::from(unfinished_jobs.saturating_sub(u32::from(driver.has_job()))),
    };
    let running = driver.history.stages.iter().filter(|attempt| attempt.to.is_none() && driver.has_job());
    let operators = running.map(|attempt| driver.env.plan.stage(attempt.of.stage).operator);
    let stages = operators.map(|operator| LaneBand {
        lane: STAGE_LANE,
        label: operator.name().to_owned(),
        hue: stage_hue(operator),
    });
    // A crashed host is already on the timeline as a fault.
    let down = members.hosts().filter(|(node, host)| is_up[*node as usize] && host.executor.is_none());
    let failures = down.map(|(node, _)| LaneBand {
        lane: FAILURE_LANE,
        label: localized("phrase-spark-no-executor", &[("host", &host_name(node))]),
        hue: FAILURE_HUE,
    });
    let remedy = remedy(driver).filter(|_| is_up[driver.env.driver().index()]);
    ClusterView {
        bands: stages.chain(failures).collect(),
        values: metrics.values(),
        remedy,
        ..ClusterView::default()
    }
}

fn remedy(driver: &Driver) -> Option<Remedy> {
    let text = match driver.history.end {
        _ if driver.job.state != JobState::Idle => return None,
        Some((_, JobEnd::Succeeded)) if !driver.env.config.repeat => return None,
        Some((_, JobEnd::Aborted)) => Text::new("spark-remedy-aborted"),
        _ => Text::new("spark-remedy-restarted"),
    };
    Some(Remedy { text, action: SUBMIT_JOB, node: None })
}

pub(crate) fn driver(driver: &Driver, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-spark-driver");
    if detail == Detail::Dot {
        return view;
    }
    let totals = driver.history.totals;
    let caption = if driver.has_job() { "phrase-spark-job" } else { "phrase-spark-job-log" };
    view.caption = localized(caption, &[("job", &totals.jobs_started)]);
    view.items.push(Item::fact("spark-tasks-finished", totals.tasks_finished.to_string()));
    view.items.push(Item::fact("spark-tasks-redone", totals.tasks_redone.to_string()));
    if detail == Detail::Full {
        view.items.push(Item::fact("spark-on-disk", localized("phrase-spark-log-only", &[])));
    }
    if detail == Detail::Full && status.up {
        view.items.push(Item::fact("spark-executors", driver.executors.iter().flatten().count().to_string()));
        view.items.push(Item::fact("spark-epoch", driver.job.epoch.to_string()));
        let attempts = driver.history.stages.iter().map(|attempt| {
            let operator = driver.env.plan.stage(attempt.of.stage).operator;
            let tasks = localized("phrase-spark-tasks", &[("count", &attempt.of.tasks)]);
            TableRow { name: operator.name().to_owned(), value: tasks, hue: stage_hue(operator) }
        });
        view.items.push(Item::Table { label: "spark-stage-attempts", rows: attempts.collect() });
    }
    view
}

fn task_row(host: &Host, task: &Task) -> TableRow {
    let (plan, description) = (&host.env.plan, task.description);
    let source = task.source().map(|source| host_name(source.executor.host.0)).unwrap_or_default();
    let state = match task.wait {
        Wait::Nothing => localized("phrase-spark-percent", &[("percent", &task.percent_done())]),
        Wait::Locations | Wait::Liveness | Wait::CommitPermission => localized("phrase-spark-asking", &[]),
        Wait::Blocks | Wait::FetchRetry => localized("phrase-spark-fetching", &[("host", &source)]),
        Wait::Disk | Wait::OutputWrite | Wait::Commit => localized("phrase-spark-writing", &[]),
    };
    let name = plan.task_name(description.stage, description.partition);
    TableRow { name, value: state, hue: stage_hue(plan.stage(description.stage).operator) }
}

/// Describes a row that a task with this operator reads.
fn input_row(plan: &Plan, operator: Operator, Row { key, value, .. }: Row) -> (String, String) {
    let customer = format!("C{key:03}");
    match operator {
        Operator::Map | Operator::Reduce | Operator::Aggregate => (plan.key_name(key), value.to_string()),
        Operator::Orders | Operator::Join => {
            (customer, localized("phrase-spark-amount", &[("amount", &value)]))
        }
        Operator::Customers => {
            (customer, localized("phrase-spark-region", &[("region", &plan.key_name(value as u16))]))
        }
    }
}

/// Lists the first input rows of one of the host's tasks.
fn input_sample(host: &Host) -> Option<Item> {
    let task = host.tasks.values().find(|task| !task.input[0].is_empty())?;
    let (plan, description) = (&host.env.plan, task.description);
    let name = plan.task_name(description.stage, description.partition);
    let rows = task.input[0].iter().take(SAMPLE_ROWS).map(|row| {
        let (key, value) = input_row(plan, plan.stage(description.stage).operator, *row);
        TableRow { name: format!("{name}: {key}"), value, hue: 0 }
    });
    Some(Item::Table { label: "spark-input-rows", rows: rows.collect() })
}

pub(crate) fn host(host: &Host, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-spark-host");
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-spark-tasks", &[("count", &host.tasks.len())]);
    view.items.push(Item::fact("spark-map-files", host.files.len().to_string()));
    if detail == Detail::Full && status.up {
        view.items.push(Item::fact("spark-served-files", host.served_file_count().to_string()));
        view.items.push(Item::Table {
            label: "spark-tasks",
            rows: host.tasks.values().map(|task| task_row(host, task)).collect(),
        });
        view.items.extend(input_sample(host));
    }
    view
}

pub(crate) fn store(store: &Store, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, "role-spark-store");
    if detail == Detail::Dot {
        return view;
    }
    let files = &store.files;
    view.caption = localized("phrase-spark-files", &[("count", &files.published.len())]);
    if files.published_job > 0 {
        let plan = &store.env.plan;
        let expected = plan.stage(plan.result_stage()).tasks;
        view.items
            .push(Item::fact("spark-result-files", compared(files.published.len() as u64, expected.into())));
        view.items.push(Item::fact("spark-result-rows", files.rows().count().to_string()));
    }
    view.items.push(Item::fact("spark-committed-files", files.committed.len().to_string()));
    if detail == Detail::Full {
        if files.published_job > 0 {
            view.items.push(Item::fact("spark-checksum", format!("{:08X}", files.checksum())));
        }
        view.items.push(result_sample(store));
    }
    view
}

fn compared(actual: u64, expected: u64) -> String {
    let id = if actual == expected { "phrase-spark-correct" } else { "phrase-spark-wrong" };
    localized(id, &[("actual", &actual), ("expected", &expected)])
}

/// Lists the result's largest values beside the expected ones. Wrong values come first.
fn result_sample(store: &Store) -> Item {
    let (plan, files) = (&store.env.plan, &store.files);
    let expected = &plan.expected().values;
    let actual = (files.published_job > 0).then(|| files.values());
    let is_wrong = |key: usize| actual.as_ref().is_some_and(|actual| actual[key] != expected[key]);
    let mut keys: Vec<usize> =
        (0..expected.len()).filter(|key| expected[*key] > 0 || is_wrong(*key)).collect();
    small::sort_by_key(&mut keys, |key| u64::MAX - expected[*key]);
    small::sort_by_key(&mut keys, |key| u64::from(!is_wrong(*key)));
    let rows = keys.into_iter().take(TOP_ROWS).map(|key| {
        let value = match &actual {
            Some(actual) => compared(actual[key], expected[key]),
            None => expected[key].to_string(),
        };
        TableRow { name: plan.key_name(key as u16), value, hue: 0 }
    });
    Item::Table {
        label: if actual.is_some() { "spark-top-rows" } else { "spark-expected-rows" },
        rows: rows.collect(),
    }
}
