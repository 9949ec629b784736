//! The transactional outbox: a table in the store that holds each order until its event has been published.
//!
//! The step commits the order and its event as one row. The relay in the same process then publishes the event and
//! deletes the row, retrying each until it succeeds. After a restart, it scans the table for rows that the previous
//! process left behind. A crash between the publish and the delete publishes the event twice.
//!
//! The stores are key-value stores, so each process has its own range of keys as its table. It reuses the lowest
//! free row, which keeps the range compact enough to scan.

use std::collections::BTreeSet;

use netsplit_sim::time::{Nanos, SECOND};

use super::caller::{Call, Caller, Ended, Owner};
use super::{Io, Timer};
use crate::message::{Answer, Ask, Order, Stored};
use crate::params::MAX_KEYS;

/// The pause before the relay repeats a failed call.
const RELAY_PAUSE: Nanos = SECOND;
const ROWS_PER_TABLE: u64 = 1 << 20;
/// The number of tables that the successive processes of an instance take turns to use.
const TABLES: u64 = 8;
/// The tables are laid out in blocks, each for this many steps of this many nodes.
const BLOCK: (u64, u64) = (32, 1024);
/// The number of consecutive rows that were never written at which a scan stops.
const SCAN_GAP: u8 = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Reads a row whose insert had an unknown outcome.
    Check,
    /// Reads a row of an earlier process, after this many empty ones.
    Scan(u8),
    Publish,
    Delete,
}

/// The relay's next call for one row.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Task {
    step: u8,
    row: u64,
    phase: Phase,
    order: Order,
    /// The number of times that this call has failed.
    pub failed_calls: u8,
}

impl Task {
    pub(crate) fn step(self) -> usize {
        usize::from(self.step)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Outbox {
    step: u8,
    /// The relay's route to the store. Its route to the queue is the next one.
    route: usize,
    /// The number of rows that this process has used.
    used: u64,
    free: BTreeSet<u64>,
}

impl Outbox {
    pub(crate) fn new(step: u8, route: usize) -> Self {
        Self { step, route, used: 0, free: BTreeSet::new() }
    }

    pub(crate) fn step(&self) -> usize {
        usize::from(self.step)
    }

    pub(crate) fn rows_in_use(&self) -> u64 {
        self.used - self.free.len() as u64
    }

    /// Returns the key of the first row in the table of an incarnation.
    fn table(&self, incarnation: u32, io: &Io<'_, '_>) -> u64 {
        let (step, (steps, nodes)) = (u64::from(self.step), BLOCK);
        let owner = (step / steps * nodes + u64::from(io.ctx.me().0)) * steps + step % steps;
        MAX_KEYS + 1 + (owner * TABLES + u64::from(incarnation) % TABLES) * ROWS_PER_TABLE
    }

    pub(crate) fn claim_row(&mut self, io: &Io<'_, '_>) -> u64 {
        self.free.pop_first().unwrap_or_else(|| {
            self.used += 1;
            self.table(io.ctx.incarnation(), io) + (self.used - 1) % ROWS_PER_TABLE
        })
    }

    /// Starts scanning the tables of earlier processes.
    pub(crate) fn recover(&self, caller: &mut Caller, io: &mut Io<'_, '_>) {
        for incarnation in (0..io.ctx.incarnation()).rev().take(TABLES as usize - 1) {
            let row = self.table(incarnation, io);
            let (phase, order) = (Phase::Scan(0), Order::default());
            self.run(Task { step: self.step, row, phase, order, failed_calls: 0 }, caller, io);
        }
    }

    /// Takes over a row after the step has tried to insert it.
    pub(crate) fn inserted(&self, ended: &Ended, caller: &mut Caller, io: &mut Io<'_, '_>) {
        let Ask::Write(row) = ended.call.ask else { return };
        let phase = if ended.answer.is_ok() { Phase::Publish } else { Phase::Check };
        self.run(Task { step: self.step, row, phase, order: ended.call.order, failed_calls: 0 }, caller, io);
    }

    pub(crate) fn run(&self, task: Task, caller: &mut Caller, io: &mut Io<'_, '_>) {
        let (route, ask) = match task.phase {
            Phase::Check | Phase::Scan(_) => (self.route, Ask::Read(task.row)),
            Phase::Publish => (self.route + 1, Ask::Publish),
            Phase::Delete => (self.route, Ask::Delete(task.row)),
        };
        caller.start(Call::new(Owner::Relay(task), route, ask, task.order), io);
    }

    /// Continues a task after its call has ended.
    pub(crate) fn advance(&mut self, task: Task, answer: Answer, caller: &mut Caller, io: &mut Io<'_, '_>) {
        if !answer.is_ok() {
            let failed_calls = task.failed_calls.saturating_add(1);
            io.ctx.set_timer(RELAY_PAUSE, Timer::Relay(Task { failed_calls, ..task }));
            return;
        }
        let task = Task { failed_calls: 0, ..task };
        if let Phase::Scan(gap) = task.phase {
            let gap = if answer == Answer::Row(None) { gap + 1 } else { 0 };
            if gap < SCAN_GAP {
                self.run(Task { row: task.row + 1, phase: Phase::Scan(gap), ..task }, caller, io);
            }
        }
        match (task.phase, answer) {
            (_, Answer::Row(Some(Stored::Order(order)))) => {
                self.run(Task { phase: Phase::Publish, order, ..task }, caller, io);
            }
            // Deleting a row that was never inserted leaves no gap that would stop a scan.
            (Phase::Check | Phase::Publish, _) => self.run(Task { phase: Phase::Delete, ..task }, caller, io),
            (Phase::Delete, _) => {
                let first = self.table(io.ctx.incarnation(), io);
                if (first..first + ROWS_PER_TABLE).contains(&task.row) {
                    self.free.insert(task.row);
                }
            }
            (Phase::Scan(_), _) => {}
        }
    }
}
