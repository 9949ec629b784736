//! Chooses the transaction to show, and works out how far each server has come with it.

use super::Snapshot;
use crate::coordinator::Phase;
use crate::message::{COORDINATOR, Task, Txn};
use crate::participant::Participant;

/// The coordinator's side of a transaction.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    Voting,
    /// All votes are yes, and the commit record is being synced.
    Logging,
    Commit,
    Abort,
    /// The coordinator is down, and its disk has no commit record.
    Unlogged,
}

/// A participant's side of a transaction.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Progress {
    Unasked,
    AwaitingLock,
    Refused,
    Prepared,
    /// Prepared, and the decision is overdue.
    InDoubt,
    Committed,
    Aborted,
}

/// The transaction on the board.
pub(super) struct Transaction {
    pub(super) id: Txn,
    pub(super) task: Task,
    pub(super) decision: Decision,
    participants: u32,
}

impl Transaction {
    /// Picks a transaction that lost its atomicity, or else the oldest blocked one, or else the latest transfer.
    pub(super) fn select(snapshot: &Snapshot<'_>) -> Option<Self> {
        let (coordinator, participants) =
            (snapshot.coordinator, snapshot.participants.iter().map(|(_, it)| *it));
        let violated = participants.clone().find_map(|participant| {
            let (id, task) = participant.recent.aborted_alone?;
            let was_committed = participant.failed_commit == Some((id, true))
                || coordinator.ledger.committed.contains_key(&id);
            was_committed.then_some((id, task))
        });
        let blocked = snapshot.participants.iter().filter_map(|(node, participant)| {
            let id = snapshot.oldest_in_doubt(*node, participant)?;
            Some((id, participant.ledger.prepared.get(&id)?.task))
        });
        let open = coordinator.active.values().map(|open| (open.txn, open.task));
        let transfers = participants.filter_map(|participant| participant.recent.transfer).chain(open);
        let latest = transfers.filter(|(_, task)| *task != Task::Balances).max_by_key(|(id, _)| *id);
        let (id, task) = violated.or_else(|| blocked.min_by_key(|(id, _)| *id)).or(latest)?;
        Some(Self {
            id,
            task,
            decision: decision(snapshot, id),
            participants: snapshot.participants.len() as u32,
        })
    }

    pub(super) fn involves(&self, node: u32) -> bool {
        self.task.participants(self.participants).iter().any(|part| part.0 == node)
    }

    pub(super) fn progress(&self, participant: &Participant) -> Progress {
        match participant.ledger.ended.get(&self.id) {
            _ if participant.in_doubt.contains(&self.id) => Progress::InDoubt,
            _ if participant.ledger.prepared.contains_key(&self.id) => Progress::Prepared,
            _ if participant.waiting.contains_key(&self.id) => Progress::AwaitingLock,
            Some(true) => Progress::Committed,
            Some(false) => Progress::Aborted,
            None if participant.recent.aborted_alone.is_some_and(|(id, _)| id == self.id) => {
                Progress::Aborted
            }
            None if participant.recent.transfer.is_some_and(|(id, _)| id == self.id) => Progress::Refused,
            None => Progress::Unasked,
        }
    }

    /// Whether a participant has aborted the transaction although the coordinator committed it.
    pub(super) fn is_violated_by(&self, participant: &Participant) -> bool {
        self.decision == Decision::Commit && self.progress(participant) == Progress::Aborted
    }
}

fn decision(snapshot: &Snapshot<'_>, id: Txn) -> Decision {
    let coordinator = snapshot.coordinator;
    // The coordinator forgets a commit once all participants have acknowledged it.
    let was_announced = snapshot.participants.iter().any(|(_, participant)| {
        participant.ledger.ended.get(&id) == Some(&true)
            || participant.failed_commit.is_some_and(|(failed_commit, _)| failed_commit == id)
    });
    match coordinator.active_attempt(id) {
        Some(open) if open.phase == Phase::Deciding => Decision::Logging,
        Some(_) => Decision::Voting,
        None if was_announced || coordinator.ledger.committed.contains_key(&id) => Decision::Commit,
        None if snapshot.context.is_up(COORDINATOR.0) => Decision::Abort,
        None => Decision::Unlogged,
    }
}
