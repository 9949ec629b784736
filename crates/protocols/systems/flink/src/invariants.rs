//! Flink's guarantees, and the checks that decide them. Each check looks only at the node that has handled an event.

use std::collections::VecDeque;

use netsplit_parts::connector::Topics;
use netsplit_parts::record::Invariant;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch::{Violation, Watch};

use crate::job_manager::{Cause, Checkpoint, JobManager, JobState};
use crate::message::Attempt;
use crate::operators::{Counter, Operator, OperatorState, Source};
use crate::params::Config;
use crate::process::Process;
use crate::store::{Fate, Ledger};
use crate::topology::{TaskId, slot_of};

pub(crate) const EXACTLY_ONCE_STATE: &str = "exactly_once_state";
pub(crate) const EXACTLY_ONCE_OUTPUT: &str = "exactly_once_output";
pub(crate) const COMPLETE_OUTPUT: &str = "complete_output";
pub(crate) const COMMITS_IN_TIME: &str = "commits_in_time";
const WATERMARK_ORDER: &str = "watermark_order";
pub(crate) const COUNTS_LATE_RECORDS: &str = "counts_late_records";
pub(crate) const TIMELY_WINDOWS: &str = "timely_windows";

/// A stuck watermark counts as holding up the windows after one window's length, but no sooner than this.
const MIN_STALL: Nanos = 10 * SECOND;

const fn invariant(id: &'static str) -> Invariant {
    Invariant::equivalent_to(id, id)
}

pub(crate) const INVARIANTS: &[Invariant] = &[
    invariant(EXACTLY_ONCE_STATE),
    invariant(EXACTLY_ONCE_OUTPUT),
    invariant(COMPLETE_OUTPUT),
    invariant(COMMITS_IN_TIME),
    invariant(WATERMARK_ORDER),
    invariant(COUNTS_LATE_RECORDS),
    invariant(TIMELY_WINDOWS),
];

pub(crate) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let promise = |id, aspect, promised| {
        let assuming: &[Condition] = if promised { &[Condition::NoDiskLost] } else { &[] };
        Promise { id, aspect, promised, assuming, sentence: "" }
    };
    let sentence = if config.is_transactional() { "" } else { "plain_output" };
    let mut promises = vec![
        promise(EXACTLY_ONCE_STATE, Aspect::Consistency, true),
        Promise { sentence, ..promise(EXACTLY_ONCE_OUTPUT, Aspect::Consistency, config.is_transactional()) },
        promise(COMPLETE_OUTPUT, Aspect::Durability, true),
    ];
    if config.is_transactional() {
        promises.push(promise(COMMITS_IN_TIME, Aspect::Consistency, false));
    }
    if config.has_windows() {
        promises.push(Promise { assuming: &[], ..promise(WATERMARK_ORDER, Aspect::Consistency, true) });
        promises.push(promise(COUNTS_LATE_RECORDS, Aspect::Consistency, false));
        promises.push(promise(TIMELY_WINDOWS, Aspect::Consistency, false));
    }
    if Topics::of(settings).is_some() {
        // Without the log and the store, only the design can judge the input and the output.
        promises.retain(|promise| {
            [EXACTLY_ONCE_STATE, WATERMARK_ORDER, COUNTS_LATE_RECORDS].contains(&promise.id)
        });
    }
    promises
}

/// Compares what a task has passed on according to its snapshot with what the checkpoint has of those records.
fn check_task(config: &Config, checkpoint: &Checkpoint, task: TaskId) -> Option<Text> {
    let snapshot_of = |task: TaskId| checkpoint.snapshot(slot_of(config.node_of(task)));
    let compare = |expected: u64, actual: u64| {
        let id = if actual < expected { "breach-flink-skipped" } else { "breach-flink-counted-twice" };
        let text = Text::new(id).with("checkpoint", checkpoint.id).with("task", config.node_of(task));
        (actual != expected).then(|| text.with("count", actual.abs_diff(expected)))
    };
    let snapshot = snapshot_of(task)?;
    if let OperatorState::Source(splits) = &snapshot.operator {
        let emitted = snapshot.outputs.iter().map(|output| output.position).sum();
        if let Some(text) = compare(splits.iter().map(|split| split.records).sum(), emitted) {
            return Some(text);
        }
    }
    config.downstream(task).zip(&snapshot.outputs).find_map(|(receiver, output)| {
        let input =
            &snapshot_of(receiver)?.inputs[config.upstream(receiver).position(|other| other == task)?];
        compare(output.position, input.position + (input.in_flight.len() + output.in_flight.len()) as u64)
    })
}

/// Looks for a reason why a source's watermark does not advance.
fn check_stall(config: &Config, source: &Source) -> Option<Text> {
    let limit = config.window.max(MIN_STALL);
    if !config.has_windows() || source.is_idle || source.age < limit {
        return None;
    }
    if config.watermark_interval == 0 {
        return Some(Text::new("breach-flink-no-watermarks"));
    }
    if source.splits.is_empty() {
        return Some(Text::new("breach-flink-no-partition"));
    }
    let split = source.quietest_split().filter(|split| split.silence >= limit)?;
    let text = Text::new("breach-flink-silent").with("partition", split.state.partition + 1);
    Some(text.with("time", Arg::Time(split.silence)))
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Invariants {
    /// The latest attempt whose checkpoint has been checked.
    restored_attempt: Attempt,
    /// Each counter's attempt and watermark after its previous event.
    watermarks: Map<NodeId, (Attempt, Nanos)>,
    /// The checkpoint that this attempt started from, and the failure that ended the attempt before it.
    restart: (Option<u64>, Option<Cause>),
    reported: Set<&'static str>,
    /// The violations of the latest event that have not been returned yet.
    pending: VecDeque<Violation>,
}

impl Invariants {
    fn check_restore(&mut self, manager: &JobManager) -> Option<Text> {
        if manager.state != JobState::Deploying || manager.attempt == self.restored_attempt {
            return None;
        }
        self.restored_attempt = manager.attempt;
        let checkpoint = manager.checkpoints.last_completed.as_ref();
        self.restart =
            (checkpoint.map(|checkpoint| checkpoint.id), manager.last_failure.map(|(cause, _)| cause));
        let checkpoint = checkpoint?;
        manager.config.tasks().find_map(|task| check_task(&manager.config, checkpoint, task))
    }

    fn check_watermark(&mut self, node: NodeId, attempt: Attempt, counter: &Counter) -> Option<Text> {
        let watermark = counter.valve.watermark;
        let text = |id, other: Nanos| {
            Text::new(id).with("watermark", Arg::Time(watermark)).with("other", Arg::Time(other))
        };
        if let Some(before) =
            self.watermarks.insert(node, (attempt, watermark)).filter(|before| *before > (attempt, watermark))
        {
            return Some(text("breach-flink-watermark-falls", before.1));
        }
        let passed =
            counter.valve.inputs.iter().find(|input| input.is_binding() && input.watermark < watermark)?;
        Some(text("breach-flink-watermark-ahead", passed.watermark))
    }

    fn explain_duplicate(&self) -> Text {
        match self.restart {
            (Some(checkpoint), Some(Cause::Task(task))) => {
                Text::new("breach-flink-duplicate-task").with("checkpoint", checkpoint).with("task", task)
            }
            (Some(checkpoint), _) => Text::new("breach-flink-duplicate").with("checkpoint", checkpoint),
            (None, _) => Text::new("breach-flink-duplicate-start"),
        }
    }

    fn check_output(&self, ledger: &Ledger) -> [(&'static str, Option<Text>); 3] {
        let lost = ledger.total(Fate::Lost);
        [
            (EXACTLY_ONCE_OUTPUT, (ledger.total(Fate::Duplicate) > 0).then(|| self.explain_duplicate())),
            (COMPLETE_OUTPUT, ledger.has_unexplained_gap().then(|| Text::new("breach-flink-gap"))),
            (COMMITS_IN_TIME, (lost > 0).then(|| Text::new("breach-flink-lost").with("count", lost))),
        ]
    }

    fn report(
        &mut self,
        node: NodeId,
        results: impl IntoIterator<Item = (&'static str, Option<Text>)>,
    ) -> Option<Violation> {
        for (invariant, text) in results {
            let Some(text) = text else { continue };
            let is_first = self.reported.add(invariant);
            if is_first {
                self.pending.push_back(Violation::on_nodes(invariant, vec![node], text));
            }
        }
        self.pending.pop_front()
    }
}

impl Watch<Process> for Invariants {
    fn after(&mut self, nodes: &[Process], node: NodeId, _is_up: &[bool]) -> Option<Violation> {
        match &nodes[node.index()] {
            Process::JobManager(manager) => {
                let restore = self.check_restore(manager);
                self.report(node, [(EXACTLY_ONCE_STATE, restore)])
            }
            Process::TaskManager(manager) => match &manager.task.as_ref()?.operator {
                Operator::Source(source) if manager.topics.is_none() => {
                    self.report(node, [(TIMELY_WINDOWS, check_stall(&manager.config, source))])
                }
                Operator::Counter(counter) => {
                    let watermark = self.check_watermark(node, manager.attempt, counter);
                    let late = (counter.state.dropped > 0).then(|| {
                        Text::new("breach-flink-late").with("watermark", Arg::Time(counter.valve.watermark))
                    });
                    self.report(node, [(WATERMARK_ORDER, watermark), (COUNTS_LATE_RECORDS, late)])
                }
                Operator::Source(_) | Operator::Sink(_) => None,
            },
            Process::Store(store) => self.report(node, self.check_output(&store.ledger)),
            Process::Log(_) => None,
        }
    }

    fn next_violation(&mut self) -> Option<Violation> {
        self.pending.pop_front()
    }
}
