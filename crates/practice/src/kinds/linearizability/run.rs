//! Runs three clients against replicas that writes reach late, so that some histories are not linearizable.

use netsplit_lab::scenario::Scenario;
use netsplit_sim::small;
use serde_json::Value;

use super::history::INITIAL_VALUE;
use crate::dice::Dice;
use crate::kinds::registers::{self, Operation, Quorums};

pub(super) const CLIENTS: usize = 3;
/// Every operation starts and ends on a multiple of this time, so that a gap or an overlap is wide enough to see.
pub(super) const TICK_MS: u32 = 10;
/// The history starts here, when the initial value has reached every replica.
const START_MS: u32 = 400;
/// The longest history whose labels fit on a phone.
const MAX_TICKS: u32 = 26;
const REPLICAS: usize = 3;

struct Client {
    /// Whether each of its operations is a write.
    script: Vec<bool>,
    /// The duration of a read, and of the query with which a write begins.
    query_ticks: u32,
    /// The duration of the rest of a write.
    write_ticks: u32,
}

/// Simulates a random schedule of `length` operations, unless it would be hard to read. Returns the run and its history.
/// A slow write is long enough for two reads in a row to disagree about it.
pub(super) fn simulate(
    dice: &mut Dice,
    length: usize,
    has_slow_write: bool,
) -> Option<(Scenario, Vec<Operation>)> {
    let mut clients = scripts(dice, length, has_slow_write).map(|script| {
        let write_ticks = dice.roll(if has_slow_write && script.len() == 1 { 11..=16 } else { 3..=8 });
        Client { script, query_ticks: dice.roll(5..=6), write_ticks }
    });
    dice.shuffle(&mut clients);
    let schedule = schedule(dice, &clients);
    if !is_clear(&schedule) {
        return None;
    }
    let quorums = Quorums { n: REPLICAS, r: 1, w: if has_slow_write { 2 } else { 1 } };
    let links =
        Vec::from_iter((0..CLIENTS).flat_map(|client| links(dice, quorums, client, &clients[client])));
    let mut requests = vec![registers::write(0, TICK_MS, INITIAL_VALUE)];
    let mut value = INITIAL_VALUE;
    for operation in &schedule {
        if operation.is_write {
            value += 1;
            requests.push(registers::write(operation.client, operation.start, value));
        } else {
            requests.push(registers::read(operation.client, operation.start));
        }
    }
    let mut run = registers::start(quorums, CLIENTS, &links, &requests)?;
    run.seek(run.duration());
    let mut operations = registers::operations(&run);
    operations.retain(|operation| operation.start >= START_MS);
    (operations.len() == schedule.len() && is_clear(&operations))
        .then(|| (run.document().clone(), operations))
}

/// Returns each client's operations, with `true` for a write. Two or three of them are writes.
fn scripts(dice: &mut Dice, length: usize, has_slow_write: bool) -> [Vec<bool>; CLIENTS] {
    let writes = if length > 5 && !has_slow_write && dice.chance(1, 2) { 3 } else { 2 };
    let mut is_write = Vec::from_iter((0..length).map(|index| index < writes));
    // The slow write is its client's only operation.
    dice.shuffle(&mut is_write[usize::from(has_slow_write)..]);
    let (first, rest) = is_write.split_at(if has_slow_write { 1 } else { 2 });
    let (second, third) = rest.split_at(rest.len() / 2);
    [first, second, third].map(<[bool]>::to_vec)
}

/// Plans when the clients' operations start and end. They have no values yet.
fn schedule(dice: &mut Dice, clients: &[Client]) -> Vec<Operation> {
    let mut schedule = Vec::new();
    for (client, Client { script, query_ticks, write_ticks }) in clients.iter().enumerate() {
        let mut end = START_MS;
        for is_write in script.iter().copied() {
            let start = end + TICK_MS * dice.roll(1..=if script.len() == 3 { 3 } else { 7 });
            end = start + TICK_MS * (query_ticks + if is_write { *write_ticks } else { 0 });
            schedule.push(Operation { client, is_write, value: 0, start, end });
        }
    }
    small::sort_by_key(&mut schedule, |operation| operation.start.into());
    schedule
}

/// Returns whether the operations fit into the picture, and no two of their starts and ends coincide.
fn is_clear(operations: &[Operation]) -> bool {
    let last_end = operations[0].start + MAX_TICKS * TICK_MS;
    let mut times = Vec::from_iter(operations.iter().flat_map(|operation| [operation.start, operation.end]));
    small::sort(&mut times);
    times.windows(2).all(|pair| pair[0] < pair[1] && pair[1] <= last_end)
}

/// Returns a client's links, on which its operations take exactly as long as planned.
fn links(dice: &mut Dice, quorums: Quorums, client: usize, timing: &Client) -> Vec<Value> {
    let Client { query_ticks, write_ticks, .. } = *timing;
    let mut replicas: [usize; REPLICAS] = std::array::from_fn(|replica| replica);
    dice.shuffle(&mut replicas);
    let link = |(rank, replica): (usize, usize)| {
        let query = TICK_MS * (query_ticks + rank as u32);
        let write = TICK_MS * if rank < quorums.w { write_ticks } else { write_ticks + dice.roll(2..=12) };
        // A write reaches one replica at once, and the others as late as possible.
        let (response, ack) = (dice.roll(5..=query - 5), if rank == 0 { write - 5 } else { 5 });
        registers::link(client, replica, [query - response, response, write - ack, ack])
    };
    replicas.into_iter().enumerate().map(link).collect()
}
