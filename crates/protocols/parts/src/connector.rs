//! The interface between a stream processor's tasks and a message broker's client library in the same process.
//!
//! In a design, each worker process of the stream processor contains a *connector*: a client node of the broker.
//! A task sends it [`Request`]s and gets [`Response`]s, as [signals](netsplit_sim::composite::Signal) that the
//! process's host passes on. Each names a *client*: a number that is unique to one attempt of one task.
//!
//! A connector retries whatever can be retried. It runs a client's `AbortFrom`, `Begin`, `Write` and `Flush`
//! requests in order, like calls to a blocking API. Fetches and commits run beside them.

use netsplit_sim::composite::{Signal, Words};
use netsplit_sim::declare::Settings;
use netsplit_sim::time::Nanos;

/// The number of a client.
pub type ClientId = u64;

/// A record of the input topic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Record {
    /// Its offset. Offsets have gaps where the topic has transaction markers or aborted records.
    pub offset: u64,
    pub key: u64,
    /// Its event time: when its producer created it.
    pub time: Nanos,
    /// Stands for its contents.
    pub token: u64,
}

/// A result for the output topic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Output {
    pub key: u64,
    /// The token of the record that it was computed from. For a window, this is the first of its records.
    pub token: u64,
    /// The window that it summarizes, or `None` if it is the result of a single record.
    pub window: Option<Window>,
}

/// The number of records that one key has in a window of event time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Window {
    /// The first instant of the window.
    pub start: Nanos,
    /// The first instant after it.
    pub end: Nanos,
    /// The number of records, which is at least 1.
    pub count: u32,
}

/// A transaction with all its records written, which any process can commit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Committable {
    /// The transactional id, which is below 2^63.
    pub id: u64,
    /// The producer epoch in which the records were written.
    pub epoch: u32,
}

/// A task's request to its connector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Waits for records. The answer is any number of [`Response::Record`]s, and then [`Response::Fetched`].
    Fetch {
        /// The partition to read.
        partition: u32,
        /// The first offset to read.
        offset: u64,
    },
    /// Aborts the transactions with consecutive ids from this one on, and stops at an id that was never used.
    AbortFrom(u64),
    /// Begins a transaction with this id, which fences the id's earlier producers. Later writes belong to it.
    Begin(u64),
    /// Writes a result.
    Write(Output),
    /// Waits until all results so far are acknowledged, and pre-commits their transaction if they have one.
    Flush,
    /// Commits a pre-committed transaction. Committing it again has no effect.
    Commit(Committable),
    /// Drops the client's requests, and tries once to abort a transaction that it has not pre-committed.
    Close,
}

/// A connector's response to a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    /// A fetched record.
    Record { partition: u32, record: Record },
    /// A fetch has ended.
    Fetched {
        /// The partition that was read.
        partition: u32,
        /// The offset to fetch next.
        next: u64,
        /// The partition's high watermark.
        end: u64,
    },
    /// A flush has ended. It has no transaction to commit if none was begun, or if nothing was written.
    Flushed(Option<Committable>),
    /// The transaction with this id is committed.
    Committed(u64),
    /// The transaction with this id cannot be committed, because the broker has aborted it.
    Aborted(u64),
    /// A write has failed for good, so the task must fail too.
    Failed,
}

/// Packs a request or a response. `tag` identifies its variant, `small` is its 32-bit field, and `a` to `c` are its
/// 64-bit fields. Unused fields are 0.
fn signal(client: u64, tag: u8, small: u32, [a, b, c]: [u64; 3], token: u64) -> Signal {
    Signal { words: [u64::from(small) << 8 | u64::from(tag), client, a, b, c], token }
}

/// Returns the tag and the 32-bit field that share the first word.
fn header(words: &Words) -> (u8, u32) {
    (words[0] as u8, (words[0] >> 8) as u32)
}

impl Request {
    /// Encodes a client's request.
    pub fn encode(self, client: u64) -> Signal {
        match self {
            Self::Fetch { partition, offset } => signal(client, 0, partition, [offset, 0, 0], 0),
            Self::AbortFrom(id) => signal(client, 1, 0, [id, 0, 0], 0),
            Self::Begin(id) => signal(client, 2, 0, [id, 0, 0], 0),
            Self::Write(Output { key, token, window }) => {
                let Window { start, end, count } = window.unwrap_or_default();
                signal(client, 3, count, [key, start, end], token)
            }
            Self::Flush => signal(client, 4, 0, [0; 3], 0),
            Self::Commit(Committable { id, epoch }) => signal(client, 5, epoch, [id, 0, 0], 0),
            Self::Close => signal(client, 6, 0, [0; 3], 0),
        }
    }

    /// Decodes a request, and returns it with its client.
    pub fn decode(Signal { words, token }: Signal) -> (ClientId, Self) {
        let ((tag, small), [_, client, a, b, c]) = (header(&words), words);
        let request = match tag {
            0 => Self::Fetch { partition: small, offset: a },
            1 => Self::AbortFrom(a),
            2 => Self::Begin(a),
            3 => {
                let window = (small > 0).then_some(Window { start: b, end: c, count: small });
                Self::Write(Output { key: a, token, window })
            }
            4 => Self::Flush,
            5 => Self::Commit(Committable { id: a, epoch: small }),
            _ => Self::Close,
        };
        (client, request)
    }
}

impl Response {
    /// Encodes a response to a client.
    pub fn encode(self, client: u64) -> Signal {
        match self {
            Self::Record { partition, record: Record { offset, key, time, token } } => {
                signal(client, 0, partition, [offset, key, time], token)
            }
            Self::Fetched { partition, next, end } => signal(client, 1, partition, [next, end, 0], 0),
            Self::Flushed(None) => signal(client, 2, 0, [0; 3], 0),
            Self::Flushed(Some(Committable { id, epoch })) => signal(client, 3, epoch, [id, 0, 0], 0),
            Self::Committed(id) => signal(client, 4, 0, [id, 0, 0], 0),
            Self::Aborted(id) => signal(client, 5, 0, [id, 0, 0], 0),
            Self::Failed => signal(client, 6, 0, [0; 3], 0),
        }
    }

    /// Decodes a response, and returns it with its client.
    pub fn decode(Signal { words, token }: Signal) -> (ClientId, Self) {
        let ((tag, small), [_, client, a, b, c]) = (header(&words), words);
        let response = match tag {
            0 => Self::Record { partition: small, record: Record { offset: a, key: b, time: c, token } },
            1 => Self::Fetched { partition: small, next: a, end: b },
            2 => Self::Flushed(None),
            3 => Self::Flushed(Some(Committable { id: a, epoch: small })),
            4 => Self::Committed(a),
            5 => Self::Aborted(a),
            _ => Self::Failed,
        };
        (client, response)
    }
}

/// The topics of a stream processor, which a design describes in the attachment of its settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Topics {
    /// The number of partitions of the input topic.
    pub partitions: u32,
    /// A number that no other job of the design has, for use in transactional ids.
    pub job: u8,
}

impl Topics {
    /// Encodes it for [`Settings::set_attachment`].
    pub fn attachment(self) -> Vec<u64> {
        vec![self.partitions.into(), self.job.into()]
    }

    /// Returns the topics of a stream processor, or `None` if it runs alone.
    pub fn of(settings: &Settings) -> Option<Self> {
        let &[partitions, job] = settings.attachment() else { return None };
        Some(Self { partitions: partitions as u32, job: job as u8 })
    }
}

/// The connectors that a design asks a message broker for, in the attachment of its settings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Connectors {
    /// The number that read the topic.
    pub sources: u32,
    /// The number that write to it.
    pub sinks: u32,
}

impl Connectors {
    /// The prefix of the names of the sources' nodes, which are numbered from 1.
    pub const SOURCE_PREFIX: &str = "source";
    /// The prefix of the names of the sinks' nodes.
    pub const SINK_PREFIX: &str = "sink";

    /// Encodes it for [`Settings::set_attachment`].
    pub fn attachment(self) -> Vec<u64> {
        vec![self.sources.into(), self.sinks.into()]
    }

    /// Returns the connectors of a message broker. It has none if it runs alone.
    pub fn of(settings: &Settings) -> Self {
        let &[sources, sinks, ..] = settings.attachment() else { return Self::default() };
        Self { sources: sources as u32, sinks: sinks as u32 }
    }
}

/// A consumer group that a design asks a message broker for. The groups follow the [`Connectors`] in the attachment
/// of its settings, and divide its consumers among themselves in that order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerGroup {
    /// Its `group.id`, which is the name of the consuming part.
    pub name: String,
    /// The number of its consumers.
    pub consumers: u32,
}

impl ConsumerGroup {
    pub fn new(name: &str, consumers: u32) -> Self {
        Self { name: name.to_owned(), consumers }
    }

    /// Appends it to an attachment that starts with [`Connectors::attachment`]: `u64::MAX` as a separator, the number of
    /// consumers, and the characters of the name.
    pub fn append_to(&self, attachment: &mut Vec<u64>) {
        attachment.extend([u64::MAX, self.consumers.into()]);
        attachment.extend(self.name.chars().map(u64::from));
    }

    /// Returns the groups that a design has asked a message broker for.
    pub fn all_of(settings: &Settings) -> Vec<Self> {
        let decode = |words: &[u64]| {
            let (consumers, name) = words.split_first()?;
            let name = name.iter().filter_map(|code| char::from_u32(*code as u32)).collect();
            Some(Self { name, consumers: *consumers as u32 })
        };
        settings.attachment().split(|word| *word == u64::MAX).skip(1).filter_map(decode).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_and_responses_survive_encoding() {
        let committable = Committable { id: 1 << 62, epoch: u32::MAX };
        let output = Output { key: 3, token: 4, window: None };
        let window = Some(Window { start: 5, end: 6, count: 7 });
        for request in [
            Request::Fetch { partition: 1, offset: 2 },
            Request::AbortFrom(8),
            Request::Begin(9),
            Request::Write(output),
            Request::Write(Output { window, ..output }),
            Request::Flush,
            Request::Commit(committable),
            Request::Close,
        ] {
            assert_eq!(Request::decode(request.encode(u64::MAX)), (u64::MAX, request));
        }
        for response in [
            Response::Record { partition: 1, record: Record { offset: 2, key: 3, time: 4, token: 5 } },
            Response::Fetched { partition: 1, next: 2, end: 3 },
            Response::Flushed(None),
            Response::Flushed(Some(committable)),
            Response::Committed(6),
            Response::Aborted(7),
            Response::Failed,
        ] {
            assert_eq!(Response::decode(response.encode(10)), (10, response));
        }
    }
}
