//! The stages of a job, the shuffles between them, and what their tasks cost.

use std::sync::OnceLock;

use netsplit_sim::time::Nanos;

use crate::input::{self, HOT_KEY, Input, KEYS, RECORDS_PER_PARTITION, WORD_COUNT};
use crate::operators::Row;
use crate::params::{Config, Program};

/// A stage's index in [`Plan::stages`]. Parents come before their child, and the result stage is last.
pub(crate) type StageId = u8;

/// A stage that only adds up partial sums needs this many times fewer tasks.
const REDUCE_TASKS_PER_AGGREGATE_TASK: u32 = 4;

/// A stage's computation. The names are part of the program, so they are the same in every language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operator {
    /// Emits each word with a count of 1.
    Map,
    /// Adds up the counts of each word.
    Reduce,
    /// Reads the orders, keyed by customer.
    Orders,
    /// Reads each customer's region.
    Customers,
    /// Looks up each order's region, and adds up the amounts by region.
    Join,
    /// Adds up the partial sums of the previous stage.
    Aggregate,
}

impl Operator {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Map => "Map",
            Self::Reduce => "Reduce",
            Self::Orders => "Orders",
            Self::Customers => "Customers",
            Self::Join => "Join",
            Self::Aggregate => "Aggregate",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct StagePlan {
    pub operator: Operator,
    pub tasks: u32,
    /// The stages whose output this one fetches. A stage without any reads the job's input.
    pub parents: &'static [StageId],
}

/// The facts that one pass over the input yields, without any of the job's operators.
#[derive(Clone, Debug)]
pub(crate) struct Expected {
    /// The result's value for each key.
    pub values: Vec<u64>,
    pub hot_records: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub program: Program,
    pub stages: Vec<StagePlan>,
    pub input: Input,
    /// The number of partitions over which the hot key is spread.
    pub salts: u32,
    /// The time that a task needs for one partition of the input.
    pub map_time: Nanos,
    /// The time that a task needs for one shuffled row.
    pub row_time: Nanos,
    /// The rows that each reduce task would get if the input were spread evenly.
    pub average_rows: u32,
    expected: OnceLock<Expected>,
}

impl Plan {
    pub(crate) fn new(config: &Config, seed: u64) -> Self {
        let Config { map_tasks, reduce_tasks, .. } = *config;
        let stage = |operator, tasks, parents| StagePlan { operator, tasks, parents };
        let aggregate_tasks = reduce_tasks.div_ceil(REDUCE_TASKS_PER_AGGREGATE_TASK);
        let mut stages = match config.job {
            Program::WordCount => {
                vec![stage(Operator::Map, map_tasks, &[]), stage(Operator::Reduce, reduce_tasks, &[0])]
            }
            Program::Join => vec![
                stage(Operator::Orders, map_tasks, &[]),
                stage(Operator::Customers, KEYS / RECORDS_PER_PARTITION, &[]),
                stage(Operator::Join, reduce_tasks, &[0, 1]),
                stage(Operator::Aggregate, aggregate_tasks, &[2]),
            ],
        };
        // Several tasks count a salted word, so it takes another shuffle to add up their counts.
        if config.job == Program::WordCount && config.salts > 1 {
            stages.push(stage(Operator::Aggregate, aggregate_tasks, &[1]));
        }
        let keys = if config.job == Program::WordCount { WORD_COUNT } else { KEYS };
        Self {
            program: config.job,
            stages,
            input: Input { seed, partitions: map_tasks, keys, skew: config.skew },
            salts: config.salts,
            map_time: config.map_time,
            row_time: config.row_time,
            average_rows: (map_tasks * RECORDS_PER_PARTITION).div_ceil(reduce_tasks),
            expected: OnceLock::new(),
        }
    }

    pub(crate) fn expected(&self) -> &Expected {
        self.expected.get_or_init(|| {
            let mut expected = Expected { values: vec![0; KEYS as usize], hot_records: 0 };
            for record in (0..self.input.partitions).flat_map(|partition| self.input.records(partition)) {
                let (key, value) = match self.program {
                    Program::WordCount => (record.key, 1),
                    Program::Join => (self.input.region_of(record.key), record.amount),
                };
                expected.values[usize::from(key)] += u64::from(value);
                expected.hot_records += u64::from(record.key == HOT_KEY);
            }
            expected
        })
    }

    pub(crate) fn stage(&self, stage: StageId) -> &StagePlan {
        &self.stages[usize::from(stage)]
    }

    pub(crate) fn result_stage(&self) -> StageId {
        self.stages.len() as StageId - 1
    }

    /// Returns the stage that fetches this one's output, or `None` for the result stage.
    pub(crate) fn child(&self, stage: StageId) -> Option<StageId> {
        self.stages.iter().position(|child| child.parents.contains(&stage)).map(|child| child as StageId)
    }

    /// Names a task by its stage's initial and its partition, such as "m3".
    pub(crate) fn task_name(&self, stage: StageId, partition: u32) -> String {
        format!("{}{partition}", self.stage(stage).operator.name()[..1].to_ascii_lowercase())
    }

    /// Returns the partition of the result that holds a key.
    pub(crate) fn result_partition(&self, key: u16) -> u32 {
        Row { key, salt: 0, value: 0 }.partition(self.stage(self.result_stage()).tasks)
    }

    /// Names a key of the result: a word, or the code of a region.
    pub(crate) fn key_name(&self, key: u16) -> String {
        match self.program {
            Program::WordCount => input::word(key).to_owned(),
            Program::Join => format!("R{key:02}"),
        }
    }
}
