//! Wound-wait at a group's leader: which transactions get their locks, wait or abort.

use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::leader::{ActiveTxn, LeaderState, Stage};
use super::locks::Conflict;
use super::message::{Rpc, Txn};
use super::replica::Replica;
use super::server::EventContext;
use super::store::{Record, RecordKind};
use netsplit_parts::names;

impl Replica {
    /// Grants locks, and resumes the transactions that now hold all of theirs.
    pub(super) fn resolve_lock_waits(&mut self, event: &mut EventContext<'_, '_>) {
        let take_review = |state: &mut LeaderState| std::mem::take(&mut state.locks.needs_review);
        if !self.leads(event) || !self.leader_state.as_mut().is_some_and(take_review) {
            return;
        }
        loop {
            let Some(leader_state) = &mut self.leader_state else { return };
            let transactions = &leader_state.active;
            let cannot_be_wounded =
                |txn| transactions.get(&txn).is_some_and(|active| active.stage >= Stage::AwaitingPrepares);
            let (wounded, spared) = leader_state.locks.grant_waiting(cannot_be_wounded);
            for conflict in spared {
                self.mark_blocking(conflict.holder, event);
            }
            if !wounded.is_empty() {
                for Conflict { holder, older, key } in wounded {
                    event.ctx.note(|| {
                        let text = Text::new("spanner-wounds").with("txn", holder.name());
                        text.with("older", older.name()).with("key", names::format_key(key))
                    });
                    self.release_unprepared(holder, event);
                }
                continue;
            }
            let Some(leader_state) = &self.leader_state else { return };
            let must_abort = |(txn, active): &(&Txn, &ActiveTxn)| {
                active.blocks_older && active.stage <= Stage::Locking && !leader_state.locks.has_all(**txn)
            };
            let must_abort = leader_state.active.iter().find(must_abort).map(|(txn, _)| *txn);
            if let Some(txn) = must_abort {
                event.ctx.note(|| Text::new("spanner-gives-way").with("txn", txn.name()));
                self.release_unprepared(txn, event);
                continue;
            }
            // Both lists are sorted, so one pass matches them up.
            let mut waiting = leader_state.locks.waiting().peekable();
            let ready = move |(txn, active): &(&Txn, &ActiveTxn)| {
                while waiting.next_if(|other| other < txn).is_some() {}
                waiting.next_if_eq(txn).is_none()
                    && (active.pending_read.is_some() || active.stage == Stage::Locking)
            };
            let Some(txn) = leader_state.active.iter().find(ready).map(|(txn, _)| *txn) else { return };
            self.on_locks_granted(txn, event);
        }
    }

    /// Marks a transaction that blocks an older one but cannot be wounded here. To avoid a deadlock, every
    /// group in which it may be waiting is told to abort it instead.
    fn mark_blocking(&mut self, txn: Txn, event: &mut EventContext<'_, '_>) {
        let Some(active) = self.leader_state.as_mut().and_then(|state| state.active.get_mut(&txn)) else {
            return;
        };
        if active.blocks_older {
            return;
        }
        active.blocks_older = true;
        match active.coordinator().filter(|group| *group != self.group) {
            Some(group) => event.send_to_leader(group, Rpc::Wound(txn, group)),
            None => self.forward_wound(txn, event),
        }
    }

    /// Forwards a wound from the coordinator, once it holds its own locks, to the participants that have not
    /// prepared.
    pub(super) fn forward_wound(&self, txn: Txn, event: &mut EventContext<'_, '_>) {
        let Some(active) = self.leader_state.as_ref().and_then(|state| state.active.get(&txn)) else {
            return;
        };
        if !active.blocks_older || active.stage != Stage::AwaitingPrepares {
            return;
        }
        let Some(request) = &active.request else { return };
        let is_unprepared = |group: &&u32| {
            **group != self.group && !active.prepare_votes.iter().any(|(voter, _)| voter == *group)
        };
        for group in request.parts.iter().filter(is_unprepared) {
            event.send_to_leader(*group, Rpc::Wound(txn, *group));
        }
    }

    /// Resumes a transaction that holds all the locks it requested.
    fn on_locks_granted(&mut self, txn: Txn, event: &mut EventContext<'_, '_>) {
        let Some(leader_state) = &mut self.leader_state else { return };
        let Some(active) = leader_state.active.get_mut(&txn) else { return };
        if let Some(keys) = active.pending_read.take() {
            let values = keys.iter().map(|key| (*key, self.store.read(*key, Nanos::MAX))).collect();
            event.send(txn.node(self.nodes), Rpc::Values(txn, self.group, active.ticket, values));
        }
        if active.stage != Stage::Locking {
            return;
        }
        let Some(request) = active.request.clone() else { return };
        if request.coordinator == self.group {
            active.stage = Stage::AwaitingPrepares;
            self.try_commit(txn, event);
            self.forward_wound(txn, event);
        } else {
            active.stage = Stage::Preparing;
            let timestamp = leader_state.assign_timestamp(event.now.earliest);
            self.recent.start_prepare(txn, &request, event.ctx.elapsed(), |txn| {
                leader_state.active.contains_key(&txn)
            });
            self.propose(&Record { txn, kind: RecordKind::Prepare, at: timestamp, request }, event);
        }
    }
}
