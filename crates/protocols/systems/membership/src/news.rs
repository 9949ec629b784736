//! The queue of updates to piggyback on outgoing messages. The least-sent updates go first (SWIM, section
//! 4.1).

use std::sync::Arc;

use super::message::{Riders, Update};

/// The maximum number of updates per message.
const MOST: usize = 6;

/// Pending updates, each with the number of times it has been sent.
#[derive(Clone, Debug, Default)]
pub struct News(Vec<(u32, Update)>);

impl News {
    /// Queues an update, replacing any earlier one about the same member.
    pub fn add(&mut self, update: Update) {
        self.0.retain(|(_, other)| other.member != update.member);
        self.0.insert(0, (0, update));
    }

    /// Picks the updates for the next message. `first` is always included. Others are dropped after `times`
    /// sends.
    pub fn riders(&mut self, first: Option<Update>, times: u32) -> Riders {
        if self.0.is_empty() {
            return first.into_iter().collect();
        }
        // The sort is stable, so the newest update wins a tie.
        self.0.sort_by_key(|(told, _)| *told);
        let mut all: Vec<Update> = first.into_iter().collect();
        for (told, update) in &mut self.0 {
            if all.len() < MOST && !all.contains(update) {
                *told += 1;
                all.push(*update);
            }
        }
        self.0.retain(|(told, _)| *told < times);
        Arc::from(all)
    }

    /// Returns the number of pending updates.
    pub fn len(&self) -> usize {
        self.0.len()
    }
}
