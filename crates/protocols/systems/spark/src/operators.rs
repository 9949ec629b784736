//! The functions that tasks apply to their rows, and the partitioner that routes the results.

use netsplit_sim::small;

use crate::input::{HOT_KEY, KEYS};
use crate::plan::{Operator, Plan, StageId};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Row {
    pub key: u16,
    /// An addition to the hot key that sends its rows to different partitions. It is 0 for other keys.
    pub salt: u16,
    pub value: u32,
}

impl Row {
    /// Spark's `HashPartitioner` takes the key's hash modulo the number of partitions.
    pub(crate) fn partition(self, partitions: u32) -> u32 {
        (u32::from(self.key) + u32::from(self.salt)) % partitions
    }
}

/// A task's rows from each parent of its stage. The input of a stage without parents is the first list.
pub(crate) type TaskInput = [Vec<Row>; 2];

/// Reads one partition of a stage that has no parents.
pub(crate) fn read(plan: &Plan, stage: StageId, partition: u32) -> Vec<Row> {
    let salts_of = |key: u16| if key == HOT_KEY { plan.salts } else { 1 };
    let stage = plan.stage(stage);
    if stage.operator == Operator::Customers {
        // An order can have any salt, so the hot customer needs a row for each.
        let customers = (partition as u16..KEYS as u16).step_by(stage.tasks as usize);
        let rows = customers.flat_map(|key| {
            let value = u32::from(plan.input.region_of(key));
            (0..salts_of(key) as u16).map(move |salt| Row { key, salt, value })
        });
        return rows.collect();
    }
    let rows = (partition..).zip(plan.input.records(partition)).map(|(number, record)| Row {
        key: record.key,
        salt: (number % salts_of(record.key)) as u16,
        value: if stage.operator == Operator::Map { 1 } else { record.amount },
    });
    rows.collect()
}

/// Computes a task's output. Rows for a shuffle are sorted by the partition that they go to.
pub(crate) fn compute(plan: &Plan, stage: StageId, [first, second]: TaskInput) -> Vec<Row> {
    let mut rows = match plan.stage(stage).operator {
        Operator::Map | Operator::Orders | Operator::Customers => first,
        Operator::Reduce | Operator::Aggregate => sum_by_key(first.into_iter()),
        Operator::Join => {
            let mut regions = vec![None; KEYS as usize];
            for customer in second {
                regions[usize::from(customer.key)] = Some(customer.value as u16);
            }
            let by_region = |order: Row| Some(Row { key: regions[usize::from(order.key)]?, ..order });
            sum_by_key(first.into_iter().filter_map(by_region))
        }
    };
    if let Some(child) = plan.child(stage) {
        small::sort_by_key(&mut rows, |row| u64::from(row.partition(plan.stage(child).tasks)));
    }
    rows
}

/// Returns the rows of a map output that go to one of the next stage's partitions.
pub(crate) fn block(map_output: &[Row], partition: u32, partitions: u32) -> &[Row] {
    let start_of = |partition: u32| map_output.partition_point(|row| row.partition(partitions) < partition);
    &map_output[start_of(partition)..start_of(partition + 1)]
}

fn sum_by_key(rows: impl Iterator<Item = Row>) -> Vec<Row> {
    let mut sums = vec![0; KEYS as usize];
    for row in rows {
        sums[usize::from(row.key)] += row.value;
    }
    (0..).zip(sums).filter(|(_, sum)| *sum > 0).map(|(key, value)| Row { key, salt: 0, value }).collect()
}
