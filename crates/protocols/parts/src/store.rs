//! A key-value state machine that applies each command at most once, however often a client retries it.
//!
//! A session table caches recent answers (Ongaro, "Consensus: Bridging Theory and Practice", 2014, chapter
//! 6).

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Conditional, Function, Key, Operation, StoredValue};
use netsplit_sim::small::{Map, Window};

use crate::client::Answer;

/// The number of answers that a session keeps for retries.
const MAX_CACHED_ANSWERS: usize = 256;
/// The number of 64-bit bitmaps in which [`Store::apply_in_any_order`] remembers the commands before those.
const MAX_BITMAPS: usize = 1024;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Session {
    /// Recent answers by operation number.
    answers: Window<Option<u64>>,
    /// The commands whose answers have been evicted, as one bitmap for each 64 operation numbers.
    evicted: Window<u64>,
    /// The highest operation number that has been forgotten. Commands up to it may be duplicates, so they are
    /// never applied.
    last_forgotten: Option<u64>,
}

impl Session {
    fn is_expired(&self, number: u64) -> bool {
        self.last_forgotten.is_some_and(|forgotten| number <= forgotten)
            || self.evicted.get(number / 64).is_some_and(|bits| bits >> (number % 64) & 1 == 1)
    }

    fn evict_oldest_answer(&mut self, max_bitmaps: usize) {
        let Some((number, _)) = self.answers.pop_first() else { return };
        let bit = 1 << (number % 64);
        match self.evicted.get_mut(number / 64) {
            Some(bits) => *bits |= bit,
            None => self.evicted.add(number / 64, bit),
        }
        if self.evicted.len() > max_bitmaps {
            let highest = self.evicted.pop_first().map(|(index, bits)| index * 64 + u64::from(bits.ilog2()));
            self.last_forgotten = highest.max(self.last_forgotten);
        }
    }
}

/// Identifies the session of an operation. The bits of `number` above the lowest 24 encode the client's
/// incarnation and the operation's source (workload, spike or manual), so each combination gets its own
/// session.
fn session_id(client: u32, number: u64) -> u64 {
    u64::from(client) << 32 | number >> 24
}

/// The result of [`Store::apply`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Applied {
    /// The command was applied and produced this answer.
    Fresh(Option<u64>),
    /// The command is a duplicate, and this is its original answer.
    Duplicate(Option<u64>),
    /// The command was ignored, because it is too old to tell whether it is a duplicate.
    Expired,
}

impl Applied {
    /// Converts the result to the answer for the client.
    pub fn answer(self) -> Answer {
        match self {
            Self::Fresh(answer) | Self::Duplicate(answer) => Answer::Ok(answer),
            Self::Expired => Answer::Refused(Cause::Error),
        }
    }
}

/// A map from keys to values, with a session table. It supports read, write, delete and compare-and-set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store {
    values: Map<u64, u64>,
    /// Copies of the store share a session until one of them changes it.
    sessions: Map<u64, Arc<Session>>,
    applied_count: u64,
}

impl Store {
    /// Applies a command from the client with this node number, unless it is a duplicate or has expired.
    pub fn apply(&mut self, client: u32, operation: &Operation) -> Applied {
        self.apply_with(client, operation, 0)
    }

    /// Like [`Self::apply`], for a server that runs a client's commands concurrently. A command expires only if
    /// about 65,000 later ones overtake it, instead of 256.
    pub fn apply_in_any_order(&mut self, client: u32, operation: &Operation) -> Applied {
        self.apply_with(client, operation, MAX_BITMAPS)
    }

    fn apply_with(&mut self, client: u32, operation: &Operation, max_bitmaps: usize) -> Applied {
        let number = operation.number;
        let session =
            Arc::make_mut(self.sessions.get_or_insert_with(session_id(client, number), Arc::default));
        if let Some(answer) = session.answers.get(number) {
            return Applied::Duplicate(*answer);
        }
        if session.is_expired(number) {
            return Applied::Expired;
        }
        self.applied_count += 1;
        let answer = match operation.function {
            Function::Read => self.values.get(&operation.key).copied(),
            Function::Write => {
                self.values.insert(operation.key, operation.value);
                None
            }
            Function::Delete => {
                self.values.remove(&operation.key);
                None
            }
            Function::Cas => {
                let matches = self.values.get(&operation.key).copied().unwrap_or(Operation::ABSENT)
                    == operation.expected;
                if matches {
                    self.values.insert(operation.key, operation.value);
                }
                Conditional::applied_if(matches).encode()
            }
            _ => None,
        };
        session.answers.add(number, answer);
        if session.answers.len() > MAX_CACHED_ANSWERS {
            session.evict_oldest_answer(max_bitmaps);
        }
        Applied::Fresh(answer)
    }

    /// Returns a command's answer if the command has been applied and the answer is still cached.
    /// The inner `Option` is the answer itself, which is `None` for a write, for example.
    pub fn cached_answer(&self, client: u32, number: u64) -> Option<Option<u64>> {
        self.sessions.get(&session_id(client, number))?.answers.get(number).copied()
    }

    /// Whether a command is older than all that its session remembers, so that [`Store::apply`] would ignore
    /// it.
    pub fn is_expired(&self, client: u32, number: u64) -> bool {
        self.sessions.get(&session_id(client, number)).is_some_and(|session| session.is_expired(number))
    }

    /// Clears the session table, so that duplicates of earlier commands are applied again.
    pub fn clear_sessions(&mut self) {
        self.sessions.clear();
    }

    /// Returns the value of `key`.
    pub fn get(&self, key: u64) -> Option<u64> {
        self.values.get(&key).copied()
    }

    /// Iterates over the contents in key order.
    pub fn iter(&self) -> impl Iterator<Item = (Key, StoredValue)> + '_ {
        self.values.iter().map(|(key, value)| (*key, *value))
    }

    pub fn session_count(&self) -> usize {
        self.sessions.len()
    }

    /// Returns the simulated size of a snapshot: 16 bytes per key, session and cached answer.
    pub fn bytes(&self) -> u32 {
        let answers: usize = self.sessions.values().map(|session| session.answers.len() + 1).sum();
        16 * (self.values.len() + answers) as u32
    }

    /// Estimates the heap bytes that a clone allocates.
    pub fn heap_bytes(&self) -> usize {
        // About 24 bytes per cached answer, 64 per session and 16 per key or bitmap.
        let size = |session: &Arc<Session>| 24 * session.answers.len() + 16 * session.evicted.len() + 64;
        16 * self.values.len() + self.sessions.values().map(size).sum::<usize>()
    }

    /// Hashes the data and the number of applied commands.
    pub fn digest(&self) -> u64 {
        Digest::new()
            .add(self.applied_count)
            .all(self.values.iter().flat_map(|(key, value)| [*key, *value]))
            .end()
    }
}

#[cfg(test)]
mod tests {
    use super::{Applied, Function, Operation, Store};

    fn write(number: u64) -> Operation {
        Operation { number, function: Function::Write, key: 0, value: number, expected: 0 }
    }

    #[test]
    fn an_overtaken_command_is_applied_at_most_once() {
        let (mut strict, mut lenient) = (Store::default(), Store::default());
        for number in (0..1000).filter(|number| *number != 70) {
            strict.apply(0, &write(number));
            lenient.apply_in_any_order(0, &write(number));
        }
        assert_eq!(strict.apply(0, &write(70)), Applied::Expired);
        assert_eq!(lenient.apply_in_any_order(0, &write(70)), Applied::Fresh(None));
        for number in 1000..70_000 {
            lenient.apply_in_any_order(0, &write(number));
        }
        assert!(
            (0..70_000).all(|number| lenient.apply_in_any_order(0, &write(number)) != Applied::Fresh(None))
        );
    }
}
