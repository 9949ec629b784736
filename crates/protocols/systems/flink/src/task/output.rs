//! The sending ends of a task's channels. A buffer leaves when it is full or flushed, and a credit is available.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::scene::DisplayOnly;

use super::{ChannelState, TaskSnapshot, TaskTimer};
use crate::message::{Attempt, Message};
use crate::params::Config;
use crate::process::{Context, set_task_timer};
use crate::record::{Buffer, Element, Record};
use crate::topology::{OperatorKind, TaskId};

#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct OutputChannel {
    peer: NodeId,
    /// The closed buffers that wait for a credit.
    backlog: VecDeque<Buffer>,
    /// The buffer that is being filled. Even after a flush, it keeps filling until it gets a credit.
    open: Buffer,
    is_flushed: bool,
    /// The number of buffers sent in this attempt, and the number that the receiver allows.
    sent: u64,
    limit: u64,
    /// The number of records that the operator's state has produced.
    emitted: u64,
    /// `emitted` at the latest barrier.
    pub before_barrier: DisplayOnly<u64>,
    /// The latest buffers that were sent. Some may still be on their way.
    recent: DisplayOnly<VecDeque<Buffer>>,
}

impl OutputChannel {
    pub(crate) fn unsent(&self) -> impl Iterator<Item = &Buffer> {
        self.backlog.iter().chain([&self.open])
    }

    /// Returns the buffers on the network, given how many the receiver has.
    pub(crate) fn in_transit(&self, received: u64) -> impl Iterator<Item = &Buffer> {
        let recent = &*self.recent;
        recent.iter().skip(recent.len().saturating_sub(self.sent.saturating_sub(received) as usize))
    }

    /// Returns the number of records that it can still take.
    pub(crate) fn room(&self, config: &Config) -> usize {
        let buffers = (config.buffers as usize).saturating_sub(self.backlog.len());
        (buffers * config.buffer_size as usize).saturating_sub(self.open.size as usize)
    }

    fn close_buffer(&mut self) {
        self.backlog.push_back(std::mem::take(&mut self.open));
        self.is_flushed = false;
    }

    fn next_buffer(&mut self) -> Option<Buffer> {
        if self.sent >= self.limit {
            return None;
        }
        if self.backlog.is_empty() && self.is_flushed {
            self.close_buffer();
        }
        self.backlog.pop_front()
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Outputs {
    config: Arc<Config>,
    attempt: Attempt,
    /// The operator that receives the records.
    receiver: OperatorKind,
    pub channels: Vec<OutputChannel>,
    is_flush_scheduled: bool,
}

impl Outputs {
    pub(super) fn new(
        config: &Arc<Config>,
        task: TaskId,
        attempt: Attempt,
        restored: Option<&TaskSnapshot>,
    ) -> Self {
        let channel = |(index, receiver): (usize, TaskId)| {
            let state = restored.map(|snapshot| &snapshot.outputs[index]);
            OutputChannel {
                peer: config.node_of(receiver),
                backlog: Buffer::pack(state.map_or(&[], |state| &state.in_flight), config.buffer_size),
                emitted: state.map_or(0, |state| state.position),
                ..OutputChannel::default()
            }
        };
        Self {
            config: Arc::clone(config),
            attempt,
            receiver: if task.operator == OperatorKind::Source {
                OperatorKind::Counter
            } else {
                OperatorKind::Sink
            },
            channels: config.downstream(task).enumerate().map(channel).collect(),
            is_flush_scheduled: false,
        }
    }

    pub(crate) fn to(&self, peer: NodeId) -> Option<&OutputChannel> {
        self.channels.iter().find(|channel| channel.peer == peer)
    }

    /// Returns the number of records that every channel has room for.
    pub(crate) fn room(&self) -> usize {
        self.channels.iter().map(|channel| channel.room(&self.config)).min().unwrap_or(usize::MAX)
    }

    /// Adds a record for the task that owns its key. The results of a window may overfill the channel.
    pub(crate) fn emit(&mut self, record: Record) {
        let owner = self.config.owner(self.receiver, record.key);
        let Some(channel) = self.channels.iter_mut().find(|channel| channel.peer == owner) else { return };
        channel.emitted += 1;
        channel.open.push_record(record);
        if channel.open.size == self.config.buffer_size {
            channel.close_buffer();
        }
    }

    /// Adds a watermark or an idle marker to every channel.
    pub(crate) fn broadcast(&mut self, element: &Element) {
        self.channels.iter_mut().for_each(|channel| channel.open.elements.push_back(element.clone()));
    }

    /// Sends a barrier on every channel, and returns their states. An unaligned barrier leaves at once, and the
    /// records that it overtakes are part of the state.
    pub(super) fn broadcast_barrier(&mut self, checkpoint: u64, ctx: &mut Context<'_>) -> Vec<ChannelState> {
        let mut states = Vec::new();
        for channel in &mut self.channels {
            let mut state = ChannelState { position: channel.emitted, in_flight: Vec::new() };
            if self.config.unaligned {
                state.in_flight.extend(channel.unsent().flat_map(Buffer::records));
                let (attempt, sequence) = (self.attempt, channel.sent);
                ctx.send(channel.peer, Message::CheckpointBarrier { attempt, sequence, checkpoint });
            } else {
                channel.open.elements.push_back(Element::Barrier(checkpoint));
                channel.close_buffer();
            }
            *channel.before_barrier = channel.emitted;
            states.push(state);
        }
        states
    }

    pub(super) fn add_credit(&mut self, peer: NodeId, limit: u64) {
        if let Some(channel) = self.channels.iter_mut().find(|channel| channel.peer == peer) {
            channel.limit = channel.limit.max(limit);
        }
    }

    pub(super) fn flush(&mut self) {
        self.is_flush_scheduled = false;
        self.channels.iter_mut().for_each(|channel| channel.is_flushed = !channel.open.elements.is_empty());
    }

    /// Sends the buffers that have a credit, and starts the buffer timeout if something is left to flush.
    pub(super) fn send_buffers(&mut self, ctx: &mut Context<'_>) {
        for channel in &mut self.channels {
            while let Some(buffer) = channel.next_buffer() {
                channel.recent.push_back(buffer.clone());
                let (attempt, sequence) = (self.attempt, channel.sent);
                ctx.send(channel.peer, Message::BufferResponse { attempt, sequence, buffer });
                channel.sent += 1;
            }
            // A buffer whose credit has come back has certainly arrived.
            let unconfirmed = (channel.sent + u64::from(self.config.buffers)).saturating_sub(channel.limit);
            let confirmed = channel.recent.len().saturating_sub(unconfirmed as usize);
            channel.recent.drain(..confirmed);
        }
        let needs_flush = |channel: &OutputChannel| !channel.is_flushed && !channel.open.elements.is_empty();
        if self.config.flush_on_timeout && !self.is_flush_scheduled && self.channels.iter().any(needs_flush) {
            self.is_flush_scheduled = true;
            set_task_timer(self.attempt, self.config.buffer_timeout, TaskTimer::Flush, ctx);
        }
    }
}
