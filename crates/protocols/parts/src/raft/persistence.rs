//! Writes a replica's persistent state to disk.
//!
//! The term, the vote and log entries must be durable before any reply that depends on them (paper, figure
//! 2). A leader writes its own log in parallel with replicating it (dissertation, section 10.2.1).
//!
//! Each disk sync has an increasing *ticket*, and an [`Effect`] waits for the ticket that covers its writes.
//! A *planted bug* is a deliberate mistake for learners to find.

use std::sync::Arc;

use netsplit_sim::NodeId;

use super::config::PlantedBug;
use super::message::{Raft, Write};
use super::replica::{LOG_CLEAN, RaftCtx, Replica, Role};

/// An action that must wait until earlier writes are durable.
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// Send a message.
    Send(NodeId, Raft),
    /// Count the candidate's vote for itself in this term.
    OwnVote(u64),
    /// Count the leader's own log, up to `index`, toward a majority in `term`.
    OwnLog { term: u64, index: u64 },
    /// Record that the log is durable up to this index.
    Stable(u64),
}

impl Replica {
    /// Returns whether a disk sync is in progress.
    pub fn is_syncing(&self) -> bool {
        self.synced_ticket < self.requested_ticket
    }

    /// Returns whether the term, the vote, entries or a snapshot still have to be written.
    pub(crate) fn has_unwritten_state(&self) -> bool {
        self.term_dirty || self.log_dirty_after != LOG_CLEAN || self.unwritten_snapshot.is_some()
    }

    /// Returns whether `ticket` belongs to the most recently requested sync.
    pub(crate) fn is_latest_sync(&self, ticket: u64) -> bool {
        ticket == self.requested_ticket
    }

    /// Holds back all writes, and the effects that depend on them, until [`Self::finish_batch`].
    pub fn begin_batch(&mut self) {
        self.batched_effects = Some(Vec::new());
    }

    /// Writes everything that changed since [`Self::begin_batch`], with a single sync.
    pub fn finish_batch(&mut self, ctx: &mut RaftCtx<'_>) {
        let effects = self.batched_effects.take().unwrap_or_default();
        self.persist(ctx);
        for effect in effects {
            self.when_durable(effect, ctx);
        }
    }

    /// Writes all changed state and requests a sync.
    ///
    /// Returns false if the disk is full. The caller must then drop whatever depends on the write, which is
    /// retried on the next message.
    pub(super) fn persist(&mut self, ctx: &mut RaftCtx<'_>) -> bool {
        if self.batched_effects.is_some() {
            return true;
        }
        let mut wrote_term = false;
        let mut wrote_log = false;
        let mut wrote_as_leader = false;
        let skip_log = self.config.planted_bug == PlantedBug::LogNotPersisted;
        if let (Some((index, term)), Some(snapshot)) = (self.unwritten_snapshot, &self.snapshot) {
            if ctx
                .write(Write::Snapshot { snapshot: snapshot.clone(), base_index: index, base_term: term })
                .is_err()
            {
                return false;
            }
            self.unwritten_snapshot = None;
            wrote_log = true;
        }
        if self.log_dirty_after != LOG_CLEAN {
            let keep = self.log_dirty_after.max(self.log.base_index());
            // The planted bugs skip their write, but still treat the state as clean.
            if !skip_log
                && ctx
                    .write(Write::Log { after: keep, entries: self.log.slice(keep, self.log.last_index()) })
                    .is_err()
            {
                return false;
            }
            self.log_dirty_after = LOG_CLEAN;
            wrote_log |= !skip_log;
            wrote_as_leader = self.role == Role::Leader;
        }
        if self.term_dirty {
            let skip_term = self.config.planted_bug == PlantedBug::VoteNotPersisted;
            if !skip_term
                && ctx
                    .write(Write::Term { term: self.term, vote: self.vote, is_leaving: self.leaving })
                    .is_err()
            {
                return false;
            }
            self.term_dirty = false;
            wrote_term = !skip_term;
        }
        if wrote_term || wrote_log {
            self.requested_ticket += 1;
            ctx.sync(self.requested_ticket);
            if wrote_log {
                let stable_index = if skip_log { self.log.base_index() } else { self.log.last_index() };
                self.defer(Effect::Stable(stable_index));
            }
            if wrote_as_leader {
                // Count the leader's own copy, no matter which event caused the write.
                self.defer(Effect::OwnLog { term: self.term, index: self.log.last_index() });
            }
        }
        true
    }

    /// Holds back `effect` until the most recently requested sync completes.
    fn defer(&mut self, effect: Effect) {
        Arc::make_mut(&mut self.deferred_effects).push_back((self.requested_ticket, effect));
    }

    /// Records that the entries after index `keep` are about to change, so they are no longer durable.
    pub(super) fn mark_log_changed(&mut self, keep: u64) {
        self.log_dirty_after = self.log_dirty_after.min(keep);
        // `stable` is the index of the last durable entry.
        self.durable_index = self.durable_index.min(keep);
        // Invariant checks look at the entries from this index on again.
        self.lowest_changed_index =
            Some(self.lowest_changed_index.map_or(keep + 1, |index| index.min(keep + 1)));
        // Syncs in progress cover the old entries, so they must not mark the new ones as durable. Their indexes
        // ascend, so only the latest can exceed `keep`.
        for (_, effect) in Arc::make_mut(&mut self.deferred_effects).iter_mut().rev() {
            match effect {
                Effect::Stable(index) if *index > keep => *index = keep,
                Effect::Stable(_) => break,
                _ => {}
            }
        }
    }

    /// Persists any changed state, and runs `effect` once all writes are durable.
    pub(super) fn when_durable(&mut self, effect: Effect, ctx: &mut RaftCtx<'_>) {
        if let Some(batched_effects) = &mut self.batched_effects {
            batched_effects.push(effect);
            return;
        }
        if !self.persist(ctx) {
            return;
        }
        if self.synced_ticket >= self.requested_ticket || self.config.planted_bug == PlantedBug::AckBeforeSync
        {
            self.run_effect(effect, ctx);
        } else {
            self.defer(effect);
        }
    }

    pub(super) fn run_effect(&mut self, effect: Effect, ctx: &mut RaftCtx<'_>) {
        match effect {
            Effect::Send(to, message) => ctx.send(to, message),
            Effect::OwnVote(term) => {
                if term == self.term && self.role == Role::Candidate {
                    self.count_vote(self.me, ctx);
                }
            }
            Effect::OwnLog { term, index } => {
                if term == self.term && self.role == Role::Leader {
                    self.own_match_index = self.own_match_index.max(index);
                    self.advance_commit(ctx);
                }
            }
            Effect::Stable(index) => self.durable_index = self.durable_index.max(index),
        }
    }
}
