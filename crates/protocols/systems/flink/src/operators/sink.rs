//! The sink, and its side of the two-phase commit.
//!
//! A transactional sink pre-commits at each barrier, and saves the transaction's id in its snapshot. It commits when
//! the checkpoint has completed. If it fails before that commit, its successor finds the id in the checkpoint.

use std::sync::Arc;

use netsplit_parts::connector::Response;
use netsplit_sim::view::Text;

use super::kafka::{Connection, KafkaWriter, Output};
use super::writer::{Writer, WriterEvent};
use crate::message::{Attempt, Failure, Message, Transaction};
use crate::params::{Config, PlantedBug};
use crate::process::Context;

#[derive(Clone, Copy, Debug)]
struct Committable {
    transaction: Transaction,
    /// The checkpoint that it waits for, or `None` if its commit has been requested.
    checkpoint: Option<u64>,
}

#[derive(Clone, Debug)]
pub(crate) struct Sink {
    commits_early: bool,
    pub writer: Output,
    committables: Vec<Committable>,
}

impl Sink {
    pub(super) fn open(
        config: &Arc<Config>,
        index: u32,
        attempt: Attempt,
        restored: Vec<Transaction>,
        kafka: Option<Connection>,
        ctx: &mut Context<'_>,
    ) -> Self {
        let mut writer = match kafka {
            Some(connection) => Output::Kafka(KafkaWriter::new(config, index, attempt, connection)),
            None => Output::Store(Writer::new(config, index, attempt)),
        };
        restored.iter().for_each(|transaction| writer.commit(*transaction, ctx));
        if config.is_transactional() {
            writer.abort_lingering(ctx);
        }
        let committables =
            restored.into_iter().map(|transaction| Committable { transaction, checkpoint: None });
        Self {
            commits_early: config.broken == PlantedBug::EarlyCommit,
            writer,
            committables: committables.collect(),
        }
    }

    pub(crate) fn pre_committed(&self) -> impl ExactSizeIterator<Item = Transaction> {
        self.committables.iter().map(|committable| committable.transaction)
    }

    /// Commits the transactions of this checkpoint, and of earlier ones whose notification never came.
    pub(super) fn commit(&mut self, completed: u64, ctx: &mut Context<'_>) {
        for committable in &mut self.committables {
            if committable.checkpoint.take_if(|checkpoint| *checkpoint <= completed).is_some() {
                self.writer.commit(committable.transaction, ctx);
            }
        }
    }

    /// Returns the checkpoint whose flush has ended, if any.
    pub(super) fn receive(
        &mut self,
        message: &Message,
        ctx: &mut Context<'_>,
    ) -> Result<Option<u64>, Failure> {
        let Output::Store(writer) = &mut self.writer else { return Ok(None) };
        let events = writer.receive(message, ctx);
        self.apply_events(events, ctx)
    }

    /// Like [`Self::receive`], for a response from Kafka.
    pub(super) fn receive_from_kafka(
        &mut self,
        response: Response,
        ctx: &mut Context<'_>,
    ) -> Result<Option<u64>, Failure> {
        let Output::Kafka(writer) = &mut self.writer else { return Ok(None) };
        let events = Vec::from_iter(writer.receive_from_kafka(response));
        self.apply_events(events, ctx)
    }

    fn apply_events(
        &mut self,
        events: Vec<WriterEvent>,
        ctx: &mut Context<'_>,
    ) -> Result<Option<u64>, Failure> {
        let mut flushed = None;
        for event in events {
            match event {
                WriterEvent::Flushed(checkpoint, transaction) => {
                    flushed = Some(checkpoint);
                    let Some(transaction) = transaction else { continue };
                    ctx.note(|| Text::new("flink-pre-commits").with("checkpoint", checkpoint));
                    self.committables.push(Committable { transaction, checkpoint: Some(checkpoint) });
                    if self.commits_early {
                        self.commit(checkpoint, ctx);
                    }
                }
                WriterEvent::Committed(transaction) => {
                    ctx.note(|| Text::new("flink-commits"));
                    self.committables.retain(|committable| committable.transaction != transaction);
                }
                // A restart would not bring these results back, so the job carries on without them.
                WriterEvent::Aborted(transaction) => {
                    ctx.notable(|| Text::new("flink-commit-fails"));
                    self.committables.retain(|committable| committable.transaction != transaction);
                }
                WriterEvent::Failed => return Err(Failure::Write),
            }
        }
        Ok(flushed)
    }
}
