//! What a member has to tell: updates that ride on its messages, those first that were told least (SWIM, section 4.1).

use std::sync::Arc;

use super::message::{Riders, Update};

/// Updates on one message.
const MOST: usize = 6;

/// Updates with how often each was told.
#[derive(Clone, Debug, Default)]
pub struct News(Vec<(u32, Update)>);

impl News {
    /// Something new about a member: it replaces what there was to tell about it.
    pub fn add(&mut self, update: Update) {
        self.0.retain(|(_, other)| other.member != update.member);
        self.0.insert(0, (0, update));
    }

    /// What goes on the next message. `first` goes in any case; the others until each was told `times` times.
    pub fn riders(&mut self, first: Option<Update>, times: u32) -> Riders {
        if self.0.is_empty() {
            return first.into_iter().collect();
        }
        // Stable: of those told equally often the newest comes first.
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

    /// How many there are.
    pub fn len(&self) -> usize {
        self.0.len()
    }
}
