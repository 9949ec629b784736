//! What a replica has on its disk, and in memory as well.

use std::sync::Arc;

use netsplit_sim::node::Storage;

use super::settings::Rules;
use super::state::State;
use super::update::Update;

/// What outlives a crash.
#[derive(Clone, Debug, Default)]
pub struct Kept {
    /// What it replicates.
    pub state: Arc<State>,
    /// How many updates and deltas went into that: the number of the next delta.
    pub count: u64,
    /// Own updates that not all others are known to have, by operations.
    pub own: Vec<Arc<Update>>,
}

/// One write.
#[derive(Clone, Debug)]
pub enum Write {
    /// An update was applied; an own one waits for the others to have it.
    Apply(Rules, Arc<Update>, bool),
    /// A state, or a part of one, was joined.
    Join(Rules, Arc<State>),
    /// All others have own updates up to this number.
    Forget(u64),
}

impl Kept {
    /// Does what a write says; `changed` gets the keys of what is different then. Whether it brought updates that were not known.
    pub fn take(&mut self, write: &Write, changed: &mut Vec<u64>) -> bool {
        match write {
            Write::Apply(rules, update, own) => {
                let news = !self.state.seen.has(&update.dot);
                Arc::make_mut(&mut self.state).apply(update, *rules);
                changed.push(update.key);
                self.own.extend(own.then(|| Arc::clone(update)));
                self.count += 1;
                news
            }
            Write::Join(rules, state) => {
                self.count += 1;
                Arc::make_mut(&mut self.state).join(state, *rules, changed)
            }
            Write::Forget(number) => {
                self.own.retain(|update| update.dot.number > *number);
                false
            }
        }
    }
}

impl Storage for Kept {
    type Write = Write;
    fn apply(&mut self, write: Write) {
        self.take(&write, &mut Vec::new());
    }
}
