//! The state of a client that consumes the logs of the `kafka` workload.

use std::ops::Range;

use crate::workload::generator::Task;
use crate::workload::{Exchange, Reply, Request};

const KEYS_PER_FINAL_POLL: usize = 16;

#[derive(Clone, Debug, Default)]
pub(super) struct Consumer {
    /// Each assigned key with the next offset to poll.
    positions: Vec<(u64, i64)>,
    /// The keys that the final polls have not reached yet. `None` before the final polls.
    unread_keys: Option<Range<u64>>,
}

impl Consumer {
    /// The request that performs a task.
    pub(super) fn request(&mut self, task: Task) -> Request {
        match task {
            Task::Send(request) => request,
            Task::Poll(keys) if self.positions.is_empty() => Request::ListOffsets(keys),
            Task::Poll(_) => Request::Poll(self.positions.clone()),
            Task::Assign { keys, restarts } => {
                if restarts {
                    self.positions.clear();
                }
                Request::ListOffsets(keys)
            }
        }
    }

    /// The next of the polls that read every key below `key_limit` from its start, or `None` after the last.
    pub(super) fn final_poll(&mut self, key_limit: u64) -> Option<Request> {
        if self.unread_keys.is_none() || self.positions.is_empty() {
            let keys = self.unread_keys.get_or_insert(0..key_limit);
            self.positions = keys.take(KEYS_PER_FINAL_POLL).map(|key| (key, 0)).collect();
        }
        (!self.positions.is_empty()).then(|| Request::Poll(self.positions.clone()))
    }

    /// Updates the positions. Returns the commit that follows a regular poll with data.
    pub(super) fn handle(&mut self, exchange: &Exchange) -> Option<Request> {
        match (&exchange.request, exchange.reply()?) {
            (Request::ListOffsets(keys), Reply::Offsets(committed)) => {
                let position = |key: &u64| {
                    let found = self.positions.iter().chain(committed).find(|(other, _)| other == key);
                    (*key, found.map_or(0, |(_, offset)| (*offset).max(0)))
                };
                self.positions = keys.iter().map(position).collect();
                None
            }
            (_, Reply::Records(logs)) => {
                let processed = self.advance(logs);
                let is_final = self.unread_keys.is_some();
                if is_final && processed.is_empty() {
                    self.positions.clear();
                }
                (!is_final && !processed.is_empty()).then_some(Request::CommitOffsets(processed))
            }
            _ => None,
        }
    }

    /// Moves past the polled records. Returns the last offset of each key that had new ones.
    fn advance(&mut self, logs: &[(u64, Vec<(i64, i64)>)]) -> Vec<(u64, i64)> {
        let advance_key = |(key, position): &mut (u64, i64)| {
            let (_, records) = logs.iter().find(|(other, _)| other == key)?;
            let last = records.iter().map(|(offset, _)| *offset).max().filter(|last| last >= position)?;
            *position = last.saturating_add(1);
            Some((*key, last))
        };
        self.positions.iter_mut().filter_map(advance_key).collect()
    }
}
