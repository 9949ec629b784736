//! The Kafka connector, which takes the place of the log and the store in a design.
//!
//! Each source and each sink has a Kafka client in its process, and calls it through [`netsplit_parts::connector`].
//! [`Input`] and [`Output`] choose between that client and the built-in systems.

mod reader;
mod writer;

use netsplit_parts::connector::Request;

pub(super) use self::reader::KafkaReader;
pub(super) use self::writer::KafkaWriter;
use super::reader::Reader;
use super::writer::Writer;
use crate::message::{Attempt, Transaction};
use crate::process::Context;
use crate::record::Record;

/// The facts from which a sink derives its transactional ids.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Connection {
    /// Keeps the transactional ids of different jobs apart (`transactionalIdPrefix`).
    pub job: u8,
    /// The checkpoint from which the task starts, or 0.
    pub restored: u64,
}

/// Calls the Kafka client of one attempt of this node's task.
pub(crate) fn call(attempt: Attempt, request: Request, ctx: &mut Context<'_>) {
    ctx.signal_host(request.encode(attempt));
}

/// A source's connection to the log or to Kafka.
#[derive(Clone, Debug)]
pub(crate) enum Input {
    Log(Reader),
    Kafka(KafkaReader),
}

impl Input {
    pub(super) fn fetch(&mut self, partition: u32, offset: u64, ctx: &mut Context<'_>) {
        match self {
            Self::Log(reader) => reader.fetch(partition, offset, ctx),
            Self::Kafka(reader) => reader.fetch(partition, offset, ctx),
        }
    }

    /// The Kafka client retries by itself.
    pub(super) fn retry(&mut self, ctx: &mut Context<'_>) {
        if let Self::Log(reader) = self {
            reader.retry(ctx);
        }
    }
}

/// A sink's connection to the store or to Kafka. The methods are those of [`Writer`].
#[derive(Clone, Debug)]
pub(crate) enum Output {
    Store(Writer),
    Kafka(KafkaWriter),
}

impl Output {
    pub(crate) fn has_room(&self) -> bool {
        match self {
            Self::Store(writer) => writer.has_room(),
            Self::Kafka(writer) => writer.has_room(),
        }
    }

    pub(crate) fn write(&mut self, results: &[Record], ctx: &mut Context<'_>) {
        match self {
            Self::Store(writer) => writer.write(results, ctx),
            Self::Kafka(writer) => writer.write(results, ctx),
        }
    }

    pub(crate) fn flush(&mut self, checkpoint: u64, ctx: &mut Context<'_>) -> bool {
        match self {
            Self::Store(writer) => writer.flush(checkpoint, ctx),
            Self::Kafka(writer) => {
                writer.flush(checkpoint, ctx);
                false
            }
        }
    }

    pub(super) fn commit(&mut self, transaction: Transaction, ctx: &mut Context<'_>) {
        match self {
            Self::Store(writer) => writer.commit(transaction, ctx),
            Self::Kafka(writer) => writer.commit(transaction, ctx),
        }
    }

    pub(super) fn abort_lingering(&mut self, ctx: &mut Context<'_>) {
        match self {
            Self::Store(writer) => writer.abort_lingering(ctx),
            Self::Kafka(writer) => writer.abort_lingering(ctx),
        }
    }

    pub(super) fn retry(&mut self, ctx: &mut Context<'_>) {
        if let Self::Store(writer) = self {
            writer.retry(ctx);
        }
    }
}
