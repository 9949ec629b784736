//! A service instance as the coordinator of two-phase commits (Gray, "Notes on Data Base Operating Systems", 1978).
//!
//! It logs each participant before asking it to prepare, and logs a commit before announcing it. After a restart, it
//! repeats the logged commits and aborts everything else. Until then, the participants keep their locks.

use netsplit_sim::time::{Nanos, SECOND};

use super::caller::{Call, Caller, Owner};
use super::disk::{Disk, Write};
use super::task::Task;
use super::{Io, Timer};
use crate::message::{Answer, Ask, Order};

/// The pause before a decision that was not acknowledged is sent again.
const DECISION_PAUSE: Nanos = SECOND;

/// The log record of a transaction. Its id is the span of the request that it belongs to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Transaction {
    order: Order,
    /// The steps whose participants have not acknowledged a decision, as a bit set.
    steps: u128,
    commits: bool,
}

/// A decision on its way to one participant.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Decision {
    order: Order,
    step: u8,
    commits: bool,
    /// The number of times that it was sent but not acknowledged.
    pub failed_calls: u8,
}

impl Decision {
    pub(crate) fn send(self, caller: &mut Caller, io: &mut Io<'_, '_>) {
        let ask = Ask::Decide { transaction: self.order.parent, commits: self.commits };
        caller.start(Call::new(Owner::Coordinator(self), usize::from(self.step), ask, self.order), io);
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Coordinator {
    log: Disk,
}

impl Coordinator {
    pub(crate) fn recover(&mut self, disk: &Disk, caller: &mut Caller, io: &mut Io<'_, '_>) {
        self.log = disk.clone();
        disk.transactions.values().for_each(|transaction| announce(transaction, caller, io));
    }

    /// Adds a step's target to the participants of a request. Returns false if the disk is full.
    pub(crate) fn enlist(&mut self, task: &Task, step: usize, io: &mut Io<'_, '_>) -> bool {
        let steps =
            self.log.transactions.get(&task.span).map_or(0, |transaction| transaction.steps) | 1 << step;
        let transaction = Transaction { order: task.child_order(), steps, commits: false };
        self.log.persist(Write::Transaction(task.span, Some(transaction)), io)
    }

    pub(crate) fn has_committed(&self, id: u64) -> bool {
        self.log.transactions.get(&id).is_some_and(|transaction| transaction.commits)
    }

    /// Commits or aborts the transaction of a request, if it has one. Returns whether the request has succeeded.
    pub(crate) fn decide(
        &mut self,
        id: u64,
        succeeded: bool,
        caller: &mut Caller,
        io: &mut Io<'_, '_>,
    ) -> bool {
        let Some(mut transaction) = self.log.transactions.get(&id).copied() else { return succeeded };
        let commit = Write::Transaction(id, Some(Transaction { commits: true, ..transaction }));
        transaction.commits = succeeded && self.log.persist(commit, io);
        announce(&transaction, caller, io);
        transaction.commits
    }

    pub(crate) fn answered(&mut self, decision: Decision, answer: Answer, io: &mut Io<'_, '_>) {
        let id = decision.order.parent;
        if !answer.is_ok() {
            let failed_calls = decision.failed_calls.saturating_add(1);
            io.ctx.set_timer(DECISION_PAUSE, Timer::ResendDecision(Decision { failed_calls, ..decision }));
        } else if let Some(transaction) = self.log.transactions.get_mut(&id) {
            transaction.steps &= !(1 << decision.step);
            if transaction.steps == 0 {
                self.log.persist(Write::Transaction(id, None), io);
            }
        }
    }
}

fn announce(transaction: &Transaction, caller: &mut Caller, io: &mut Io<'_, '_>) {
    let Transaction { order, steps, commits } = *transaction;
    for step in (0..u128::BITS as u8).filter(|step| steps >> step & 1 == 1) {
        Decision { order, step, commits, failed_calls: 0 }.send(caller, io);
    }
}
