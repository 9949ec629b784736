//! A source's connection to its input. A fetch is answered once its partition has records, however long that takes.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;

use crate::message::{Attempt, Message};
use crate::process::Context;
use crate::record::Records;

/// The answer to a fetch.
pub(super) struct Fetched {
    pub partition: u32,
    pub records: Records,
    /// The offset to fetch next.
    pub next: u64,
}

#[derive(Clone, Copy, Debug)]
struct OpenFetch {
    offset: u64,
    /// Whether it was already open at the last call to [`Reader::retry`].
    is_overdue: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Reader {
    log: NodeId,
    attempt: Attempt,
    /// At most one for each partition.
    fetches: Map<u32, OpenFetch>,
}

impl Reader {
    pub(super) fn new(log: NodeId, attempt: Attempt) -> Self {
        Self { log, attempt, fetches: Map::new() }
    }

    pub(super) fn fetch(&mut self, partition: u32, offset: u64, ctx: &mut Context<'_>) {
        self.fetches.insert(partition, OpenFetch { offset, is_overdue: false });
        ctx.send(self.log, Message::Fetch { attempt: self.attempt, partition, offset });
    }

    pub(super) fn receive(&mut self, message: Message) -> Option<Fetched> {
        let Message::FetchResponse { partition, offset, records, .. } = message else { return None };
        self.fetches.get(&partition).filter(|fetch| fetch.offset == offset)?;
        self.fetches.remove(&partition);
        Some(Fetched { partition, next: offset + records.len() as u64, records })
    }

    /// Repeats the overdue fetches, which the log forgets if it restarts.
    pub(super) fn retry(&mut self, ctx: &mut Context<'_>) {
        for (&partition, fetch) in self.fetches.iter_mut() {
            if fetch.is_overdue {
                ctx.send(self.log, Message::Fetch { attempt: self.attempt, partition, offset: fetch.offset });
            }
            fetch.is_overdue = !fetch.is_overdue;
        }
    }
}
