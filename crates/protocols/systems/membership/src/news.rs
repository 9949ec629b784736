//! The queue of updates to piggyback on outgoing messages. The least-sent updates go first (SWIM, section
//! 4.1).

use std::sync::Arc;

use super::message::{Piggyback, Update};

/// The maximum number of updates per message.
const MAX_UPDATES_PER_MESSAGE: usize = 6;

/// Pending updates, each with the number of times it has been sent.
#[derive(Clone, Debug, Default)]
pub(crate) struct BroadcastQueue(Vec<(u32, Update)>);

impl BroadcastQueue {
    /// Queues an update, replacing any earlier one about the same member.
    pub(crate) fn add(&mut self, update: Update) {
        self.0.retain(|(_, other)| other.member != update.member);
        self.0.insert(0, (0, update));
    }

    /// Picks the updates for the next message. `first` is always included. Others are dropped after
    /// `retransmit_limit` sends.
    pub(crate) fn piggyback(&mut self, first: Option<Update>, retransmit_limit: u32) -> Piggyback {
        if self.0.is_empty() {
            return first.into_iter().collect();
        }
        // The sort is stable, so the newest update wins a tie.
        self.0.sort_by_key(|(transmissions, _)| *transmissions);
        let mut updates: Vec<Update> = first.into_iter().collect();
        for (transmissions, update) in &mut self.0 {
            if updates.len() < MAX_UPDATES_PER_MESSAGE && !updates.contains(update) {
                *transmissions += 1;
                updates.push(*update);
            }
        }
        self.0.retain(|(transmissions, _)| *transmissions < retransmit_limit);
        Arc::from(updates)
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }
}
