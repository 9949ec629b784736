//! Spark's guarantees, and the checks that decide them after every event.

use netsplit_parts::record::Invariant;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::view::Text;
use netsplit_sim::watch::{Violation, Watch};

use crate::driver::Driver;
use crate::member::{Member, Members};
use crate::message::{ExecutorId, JobId, TaskId};
use crate::store::Store;

pub(crate) const CORRECT_RESULT: &str = "correct_result";
pub(crate) const COMMITTED_ONCE: &str = "committed_once";
const IGNORES_LATE_RESULTS: &str = "ignores_late_results";
pub(crate) const SURVIVES_DRIVER_LOSS: &str = "survives_driver_loss";

pub(crate) const INVARIANTS: &[Invariant] = &[
    Invariant::equivalent_to(CORRECT_RESULT, CORRECT_RESULT),
    Invariant::equivalent_to(COMMITTED_ONCE, COMMITTED_ONCE),
    Invariant::equivalent_to(IGNORES_LATE_RESULTS, IGNORES_LATE_RESULTS),
    Invariant::equivalent_to(SURVIVES_DRIVER_LOSS, SURVIVES_DRIVER_LOSS),
];

pub(crate) fn promises(_: &Settings) -> Vec<Promise> {
    let promise =
        |id, assuming| Promise { id, aspect: Aspect::Consistency, promised: true, assuming, sentence: "" };
    vec![
        promise(CORRECT_RESULT, &[Condition::NoDiskLost]),
        promise(COMMITTED_ONCE, &[Condition::NoDiskLost]),
        promise(IGNORES_LATE_RESULTS, &[]),
        Promise { aspect: Aspect::Durability, promised: false, ..promise(SURVIVES_DRIVER_LOSS, &[]) },
    ]
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Invariants {
    checked_job: JobId,
    /// The executors that were registered before the driver's latest event.
    registered: Vec<Option<ExecutorId>>,
    last_accepted: Option<(TaskId, ExecutorId)>,
    open_job: Option<JobId>,
    /// Violations that have yet to be reported, because each event can report only one.
    unreported: Vec<Violation>,
}

impl Invariants {
    fn report(&mut self, invariant: &'static str, node: NodeId, text: Text) {
        self.unreported.insert(0, Violation::on_nodes(invariant, vec![node], text));
    }

    fn check_output(&mut self, store: &Store) {
        let (plan, files) = (&store.env.plan, &store.files);
        if files.published_job <= self.checked_job {
            return;
        }
        self.checked_job = files.published_job;
        let mut file_counts = vec![0_u32; plan.stage(plan.result_stage()).tasks as usize];
        files.published.keys().for_each(|name| file_counts[name.partition as usize] += 1);
        let with_files = |id, partition: u32| {
            let text = Text::new(id).with("task", plan.task_name(plan.result_stage(), partition));
            text.with("count", file_counts[partition as usize])
        };
        if let Some(partition) = file_counts.iter().position(|count| *count != 1) {
            let text = with_files("breach-spark-files", partition as u32);
            self.report(COMMITTED_ONCE, store.env.store(), text);
        }

        let (actual, expected) = (files.values(), &plan.expected().values);
        if let Some(key) = (0..actual.len()).find(|key| actual[*key] != expected[*key]) {
            let partition = plan.result_partition(key as u16);
            let id = match file_counts[partition as usize] {
                0 => "breach-spark-result-no-file",
                1 if actual[key] < expected[key] => "breach-spark-result-low",
                1 => "breach-spark-result-high",
                _ => "breach-spark-result-extra-file",
            };
            let text = with_files(id, partition).with("key", plan.key_name(key as u16));
            let text = text.with("actual", actual[key]).with("expected", expected[key]);
            self.report(CORRECT_RESULT, store.env.store(), text);
        }
    }

    fn check_accepted_result(&mut self, driver: &Driver) {
        if self.last_accepted != driver.last_accepted
            && let Some((_, executor)) = driver.last_accepted
            && !self.registered.contains(&Some(executor))
        {
            let text = Text::new("breach-spark-late-result").with("host", executor.host);
            self.report(IGNORES_LATE_RESULTS, driver.env.driver(), text);
        }
        self.last_accepted = driver.last_accepted;
        self.registered.clear();
        self.registered.extend(driver.executors.iter().map(|executor| executor.map(|executor| executor.id)));
    }
}

impl Watch<Member> for Invariants {
    fn after(&mut self, nodes: &[Member], node: NodeId, _: &[bool]) -> Option<Violation> {
        let Members { store, driver, .. } = Members::of(nodes);
        if node == driver.env.store() {
            self.check_output(store);
        } else if node == driver.env.driver() {
            self.check_accepted_result(driver);
        }
        // A job that ends in any other way keeps its id until the next one starts.
        if self.open_job.is_some_and(|job| job != driver.job.id) {
            self.report(SURVIVES_DRIVER_LOSS, driver.env.driver(), Text::new("breach-spark-driver"));
        }
        self.open_job = driver.has_job().then_some(driver.job.id);
        self.unreported.pop()
    }
}
