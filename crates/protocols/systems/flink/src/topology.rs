//! The job's tasks, their nodes, and the channels between them.
//!
//! The nodes are the JobManager, the tasks in the order of [`Config::tasks`], the log and the store.

use netsplit_sim::NodeId;

use crate::params::Config;

pub(crate) const JOB_MANAGER: NodeId = NodeId(0);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum OperatorKind {
    Source,
    Counter,
    Sink,
}

impl OperatorKind {
    pub(crate) const ALL: [Self; 3] = [Self::Source, Self::Counter, Self::Sink];

    /// Returns the role of its tasks, which is also the prefix of their names.
    pub(crate) fn id(self) -> &'static str {
        ["source", "counter", "sink"][self as usize]
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TaskId {
    pub operator: OperatorKind,
    /// The position among the operator's tasks, from 0.
    pub index: u32,
}

/// Returns the position in [`Config::tasks`] of the task that a node runs.
pub(crate) fn slot_of(node: NodeId) -> usize {
    node.index() - 1
}

pub(crate) fn node_of_slot(slot: usize) -> NodeId {
    NodeId(slot as u32 + 1)
}

fn gcd(a: u32, b: u32) -> u32 {
    if b == 0 { a } else { gcd(b, a % b) }
}

impl Config {
    fn parallelism(&self, operator: OperatorKind) -> u32 {
        [self.sources, self.counters, self.sinks][operator as usize]
    }

    pub(crate) fn tasks_of(&self, operator: OperatorKind) -> impl Iterator<Item = TaskId> + use<> {
        (0..self.parallelism(operator)).map(move |index| TaskId { operator, index })
    }

    pub(crate) fn tasks(&self) -> impl Iterator<Item = TaskId> {
        OperatorKind::ALL.into_iter().flat_map(|operator| self.tasks_of(operator))
    }

    pub(crate) fn node_of(&self, task: TaskId) -> NodeId {
        let first = [0, self.sources, self.sources + self.counters][task.operator as usize];
        node_of_slot((first + task.index) as usize)
    }

    /// Returns the task that a node runs.
    pub(crate) fn task_on(&self, node: NodeId) -> TaskId {
        self.tasks().nth(slot_of(node)).expect("the node is a TaskManager")
    }

    pub(crate) fn log(&self) -> NodeId {
        node_of_slot((self.sources + self.counters + self.sinks) as usize)
    }

    pub(crate) fn store(&self) -> NodeId {
        NodeId(self.log().0 + 1)
    }

    /// Returns the node of the task that handles a key.
    pub(crate) fn owner(&self, operator: OperatorKind, key: u64) -> NodeId {
        self.node_of(TaskId { operator, index: (key % u64::from(self.parallelism(operator))) as u32 })
    }

    /// A counter has a channel only to the sinks that can own one of its keys.
    fn has_channel(&self, from: TaskId, to: TaskId) -> bool {
        match (from.operator, to.operator) {
            (OperatorKind::Source, OperatorKind::Counter) => true,
            (OperatorKind::Counter, OperatorKind::Sink) => {
                from.index.abs_diff(to.index).is_multiple_of(gcd(self.counters, self.sinks))
            }
            _ => false,
        }
    }

    /// Returns the tasks that send to a task, in the order of its inputs.
    pub(crate) fn upstream(&self, task: TaskId) -> impl Iterator<Item = TaskId> {
        self.tasks().filter(move |other| self.has_channel(*other, task))
    }

    /// Returns the tasks that a task sends to, in the order of its outputs.
    pub(crate) fn downstream(&self, task: TaskId) -> impl Iterator<Item = TaskId> {
        self.tasks().filter(move |other| self.has_channel(task, *other))
    }

    /// Returns the partitions of the log that a source reads.
    pub(crate) fn partitions_of(&self, source: u32) -> impl Iterator<Item = u32> + use<> {
        (source..self.partitions).step_by(self.sources as usize)
    }
}
