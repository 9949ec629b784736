//! Writes to Kafka (`KafkaWriter`, `ExactlyOnceKafkaWriter` and `KafkaCommitter`).
//!
//! The transaction after the barrier of checkpoint n has the id of the job, the sink and n + 1
//! (`TransactionNamingStrategy.INCREMENTING`). So a sink that starts from checkpoint n commits the ids up to n that
//! its snapshot lists, and aborts all later ones. In a [`Transaction`], `number` is that id and `attempt` is the
//! producer epoch.

use std::collections::VecDeque;

use netsplit_parts::connector::{Committable, Output, Request, Response, Window};
use netsplit_sim::time::Nanos;

use super::{Connection, call};
use crate::message::{Attempt, Transaction};
use crate::operators::writer::WriterEvent;
use crate::params::Config;
use crate::process::Context;
use crate::record::Record;

#[derive(Clone, Debug)]
pub(crate) struct KafkaWriter {
    attempt: Attempt,
    /// The length of the windows, if the results are for windows.
    window: Option<Nanos>,
    /// The common part of its transactional ids, if it is transactional.
    id_prefix: Option<u64>,
    /// The checkpoint in the open transaction's id.
    open_checkpoint: u64,
    /// The checkpoints whose flushes have not ended.
    flushes: VecDeque<u64>,
    /// The transactions whose commits have not ended.
    commits: VecDeque<Transaction>,
}

impl KafkaWriter {
    pub(crate) fn new(config: &Config, sink: u32, attempt: Attempt, connection: Connection) -> Self {
        Self {
            attempt,
            window: config.has_windows().then_some(config.window),
            id_prefix: config
                .is_transactional()
                .then(|| u64::from(connection.job) << 48 | u64::from(sink) << 40),
            open_checkpoint: connection.restored + 1,
            flushes: VecDeque::new(),
            commits: VecDeque::new(),
        }
    }

    /// A flush blocks the task, which is how an unavailable topic causes backpressure.
    pub(super) fn has_room(&self) -> bool {
        self.flushes.is_empty()
    }

    pub(super) fn write(&self, results: &[Record], ctx: &mut Context<'_>) {
        for &Record { key, time, count, token, .. } in results {
            let window =
                self.window.map(|length| Window { start: time, end: time + length, count: count as u32 });
            call(self.attempt, Request::Write(Output { key, token, window }), ctx);
        }
    }

    pub(super) fn flush(&mut self, checkpoint: u64, ctx: &mut Context<'_>) {
        self.flushes.push_back(checkpoint);
        call(self.attempt, Request::Flush, ctx);
        // The ids of checkpoints that it never saw are used too, because the search for open transactions stops at a gap.
        while let Some(prefix) = self.id_prefix
            && self.open_checkpoint <= checkpoint
        {
            self.open_checkpoint += 1;
            call(self.attempt, Request::Begin(prefix | self.open_checkpoint), ctx);
        }
    }

    pub(super) fn commit(&mut self, transaction: Transaction, ctx: &mut Context<'_>) {
        self.commits.push_back(transaction);
        let committable = Committable { id: transaction.number, epoch: transaction.attempt as u32 };
        call(self.attempt, Request::Commit(committable), ctx);
    }

    /// Aborts the transactions that earlier attempts began after the restored checkpoint, and begins its own first one.
    pub(super) fn abort_lingering(&self, ctx: &mut Context<'_>) {
        if let Some(prefix) = self.id_prefix {
            call(self.attempt, Request::AbortFrom(prefix | self.open_checkpoint), ctx);
            call(self.attempt, Request::Begin(prefix | self.open_checkpoint), ctx);
        }
    }

    pub(in crate::operators) fn receive_from_kafka(&mut self, response: Response) -> Option<WriterEvent> {
        match response {
            Response::Flushed(committable) => {
                let transaction =
                    |Committable { id, epoch }| Transaction { attempt: epoch.into(), number: id };
                Some(WriterEvent::Flushed(self.flushes.pop_front()?, committable.map(transaction)))
            }
            Response::Committed(_) => self.commits.pop_front().map(WriterEvent::Committed),
            Response::Aborted(_) => self.commits.pop_front().map(WriterEvent::Aborted),
            Response::Failed => Some(WriterEvent::Failed),
            _ => None,
        }
    }
}
