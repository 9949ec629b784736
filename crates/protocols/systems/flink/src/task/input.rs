//! The receiving end of a channel. It grants the sender one credit for each buffer that it has room for.

use std::collections::VecDeque;

use netsplit_sim::NodeId;

use super::ChannelState;
use crate::params::Config;
use crate::record::{Buffer, Element, Record};

#[derive(Clone, Debug, Hash)]
pub(crate) struct InputChannel {
    pub peer: NodeId,
    queue: VecDeque<Buffer>,
    /// The number of records at the head of the queue that have already been processed.
    pub skip: usize,
    /// The number of buffers that the sender has sent in this attempt.
    pub received: u64,
    /// The number of buffers that the queue has room for.
    capacity: u64,
    /// The credit limit that the sender has been told.
    announced_limit: u64,
    /// The number of records that the operator's state reflects.
    pub processed: u64,
}

impl InputChannel {
    pub(super) fn new(config: &Config, peer: NodeId, restored: Option<&ChannelState>) -> Self {
        Self {
            peer,
            queue: Buffer::pack(restored.map_or(&[], |state| &state.in_flight), config.buffer_size),
            skip: 0,
            received: 0,
            capacity: u64::from(config.buffers),
            announced_limit: 0,
            processed: restored.map_or(0, |state| state.position),
        }
    }

    pub(crate) fn buffers(&self) -> impl Iterator<Item = &Buffer> {
        self.queue.iter()
    }

    pub(super) fn push(&mut self, buffer: Buffer) {
        self.received += 1;
        self.queue.push_back(buffer);
    }

    /// Returns the number of records before the next element of another kind, or `None` if nothing is queued.
    pub(super) fn records_at_head(&self) -> Option<usize> {
        match self.queue.front()?.elements.front()? {
            Element::Records(records) => Some(records.len() - self.skip),
            _ => Some(0),
        }
    }

    pub(super) fn pop(&mut self) -> Option<Element> {
        let buffer = self.queue.front_mut()?;
        let element = buffer.elements.pop_front();
        if buffer.elements.is_empty() {
            self.queue.pop_front();
        }
        self.skip = 0;
        element
    }

    /// Removes up to [`Self::records_at_head`] records, and passes them to `process`.
    pub(super) fn take(&mut self, count: usize, process: impl FnOnce(&[Record])) {
        let Some(Element::Records(records)) = self.queue.front().and_then(|buffer| buffer.elements.front())
        else {
            return;
        };
        process(&records[self.skip..self.skip + count]);
        self.skip += count;
        self.processed += count as u64;
        if self.skip == records.len() {
            self.pop();
        }
    }

    /// Returns the total number of buffers that the sender may send, if that has grown since the last call.
    pub(super) fn new_credit_limit(&mut self) -> Option<u64> {
        let limit = self.received + self.capacity.saturating_sub(self.queue.len() as u64);
        if limit <= self.announced_limit {
            return None;
        }
        self.announced_limit = limit;
        Some(limit)
    }

    pub(super) fn snapshot(&self, is_unaligned: bool) -> ChannelState {
        let queued = self.queue.iter().filter(|_| is_unaligned).flat_map(Buffer::records).skip(self.skip);
        ChannelState { position: self.processed, in_flight: queued.copied().collect() }
    }
}
