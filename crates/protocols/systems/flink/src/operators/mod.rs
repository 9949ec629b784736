//! The job's three operators, and their state.
//!
//! `reader` does all reading from the log, and `writer` all writing to the store. In a design, `kafka` does both.

mod counter;
pub(crate) mod kafka;
mod reader;
mod sink;
mod source;
mod valve;
mod windows;
mod writer;

use std::sync::Arc;

use netsplit_parts::connector::Response;

pub(crate) use self::counter::{Counter, CounterState};
use self::kafka::Connection;
use self::sink::Sink;
pub(crate) use self::source::Source;
use self::source::SplitState;
pub(crate) use self::windows::Summary;
use crate::message::{Attempt, Failure, Message, Transaction};
use crate::params::Config;
use crate::process::Context;
use crate::topology::{OperatorKind, TaskId};

#[derive(Clone, Debug)]
pub(crate) enum Operator {
    Source(Source),
    Counter(Counter),
    Sink(Sink),
}

/// An operator's part of a checkpoint. As in Flink, that includes no watermark.
#[derive(Clone, Debug, Hash)]
pub(crate) enum OperatorState {
    Source(Vec<SplitState>),
    Counter(CounterState),
    /// The transactions that are pre-committed, and may not be committed yet.
    Sink(Vec<Transaction>),
}

impl OperatorState {
    pub(crate) fn heap_bytes(&self) -> usize {
        if let Self::Counter(state) = self { state.heap_bytes() } else { 0 }
    }
}

impl Operator {
    pub(crate) fn open(
        config: &Arc<Config>,
        task: TaskId,
        attempt: Attempt,
        restored: Option<&OperatorState>,
        kafka: Option<Connection>,
        ctx: &mut Context<'_>,
    ) -> Self {
        let initial = || match task.operator {
            OperatorKind::Source => {
                OperatorState::Source(config.partitions_of(task.index).map(SplitState::new).collect())
            }
            OperatorKind::Counter => OperatorState::Counter(CounterState::default()),
            OperatorKind::Sink => OperatorState::Sink(Vec::new()),
        };
        match restored.cloned().unwrap_or_else(initial) {
            OperatorState::Source(splits) => {
                Self::Source(Source::open(config, attempt, splits, kafka.is_some(), ctx))
            }
            OperatorState::Counter(state) => Self::Counter(Counter::new(config, state)),
            OperatorState::Sink(transactions) => {
                Self::Sink(Sink::open(config, task.index, attempt, transactions, kafka, ctx))
            }
        }
    }

    pub(crate) fn as_source(&self) -> Option<&Source> {
        if let Self::Source(source) = self { Some(source) } else { None }
    }

    pub(crate) fn as_counter(&self) -> Option<&Counter> {
        if let Self::Counter(counter) = self { Some(counter) } else { None }
    }

    pub(crate) fn snapshot(&self) -> OperatorState {
        match self {
            Self::Source(source) => {
                OperatorState::Source(source.splits.iter().map(|split| split.state).collect())
            }
            Self::Counter(counter) => OperatorState::Counter(counter.state.clone()),
            Self::Sink(sink) => OperatorState::Sink(sink.pre_committed().collect()),
        }
    }

    /// Handles an answer from the log or the store, or a completed checkpoint. Returns the checkpoint whose flush
    /// has ended, if any.
    pub(crate) fn receive(
        &mut self,
        message: Message,
        ctx: &mut Context<'_>,
    ) -> Result<Option<u64>, Failure> {
        match (self, message) {
            (Self::Sink(sink), Message::NotifyCheckpointComplete { checkpoint, .. }) => {
                sink.commit(checkpoint, ctx)
            }
            (Self::Sink(sink), message) => return sink.receive(&message, ctx),
            (Self::Source(source), message) => source.receive(message, ctx),
            (Self::Counter(_), _) => {}
        }
        Ok(None)
    }

    /// Like [`Self::receive`], for a response from Kafka.
    pub(crate) fn receive_from_kafka(
        &mut self,
        response: Response,
        ctx: &mut Context<'_>,
    ) -> Result<Option<u64>, Failure> {
        match self {
            Self::Sink(sink) => return sink.receive_from_kafka(response, ctx),
            Self::Source(source) => source.receive_from_kafka(response, ctx),
            Self::Counter(_) => {}
        }
        Ok(None)
    }

    pub(crate) fn retry(&mut self, ctx: &mut Context<'_>) {
        match self {
            Self::Source(source) => source.retry(ctx),
            Self::Sink(sink) => sink.writer.retry(ctx),
            Self::Counter(_) => {}
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        match self {
            Self::Source(source) => source.splits.iter().map(source::Split::heap_bytes).sum(),
            Self::Counter(counter) => counter.state.heap_bytes(),
            Self::Sink(_) => 0,
        }
    }
}
