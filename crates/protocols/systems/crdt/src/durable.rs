//! A replica's durable state, which is mirrored in memory.

use std::sync::Arc;

use netsplit_sim::node::Storage;

use super::settings::Rules;
use super::state::State;
use super::update::Update;

/// The state that survives a crash.
#[derive(Clone, Debug, Default)]
pub struct DurableState {
    /// The replicated data.
    pub state: Arc<State>,
    /// The number of updates and deltas applied, which is also the number of the next delta.
    pub(crate) count: u64,
    /// Local updates that some peer may lack, in operation-based mode.
    pub(crate) unacked_updates: Vec<Arc<Update>>,
}

#[derive(Clone, Debug)]
pub enum Write {
    /// Applies an update. If the flag is set, the update is also kept until all peers acknowledge it.
    Apply(Rules, Arc<Update>, bool),
    /// Merges a state or a delta.
    Join(Rules, Arc<State>),
    /// Discards the local updates up to this number, which all peers have.
    DiscardAcked(u64),
}

impl DurableState {
    /// Applies a write and appends the affected keys to `changed`. Returns whether it contained new updates.
    pub(crate) fn execute(&mut self, write: &Write, changed: &mut Vec<u64>) -> bool {
        match write {
            Write::Apply(rules, update, keep_until_acked) => {
                let has_new_updates = !self.state.seen.has(&update.dot);
                Arc::make_mut(&mut self.state).apply(update, *rules);
                changed.push(update.key);
                if *keep_until_acked {
                    self.unacked_updates.push(Arc::clone(update));
                }
                self.count += 1;
                has_new_updates
            }
            Write::Join(rules, state) => {
                self.count += 1;
                Arc::make_mut(&mut self.state).join(state, *rules, changed)
            }
            Write::DiscardAcked(number) => {
                self.unacked_updates.retain(|update| update.dot.number > *number);
                false
            }
        }
    }
}

impl Storage for DurableState {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        self.execute(&write, &mut Vec::new());
    }
}
