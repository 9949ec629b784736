//! A sink's connection to its output. It makes one call at a time, in order, and repeats it until it is answered.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::message::{Attempt, CallId, Message, StoreCall, Transaction};
use crate::params::Config;
use crate::process::Context;
use crate::record::Record;

/// The outcome of a request that the sink cares about.
pub(super) enum WriterEvent {
    /// The store has all results from before this checkpoint's barrier, and has pre-committed their transaction.
    Flushed(u64, Option<Transaction>),
    Committed(Transaction),
    /// The transaction cannot be committed, because the store has aborted it.
    Aborted(Transaction),
    /// A write or a pre-commit has failed for good.
    Failed,
}

#[derive(Clone, Debug)]
struct Request {
    call: StoreCall,
    /// The checkpoint whose flush ends with this call.
    ends_flush: Option<u64>,
}

#[derive(Clone, Debug)]
pub(crate) struct Writer {
    config: Arc<Config>,
    /// The id of the first request.
    call: CallId,
    /// The first one has been sent.
    requests: VecDeque<Request>,
    is_overdue: bool,
    /// The transaction of the next write, in a transactional sink.
    transaction: Option<Transaction>,
    is_transaction_empty: bool,
}

impl Writer {
    pub(super) fn new(config: &Arc<Config>, sink: u32, attempt: Attempt) -> Self {
        Self {
            config: Arc::clone(config),
            call: CallId { sink, attempt, sequence: 1 },
            requests: VecDeque::new(),
            is_overdue: false,
            transaction: config.is_transactional().then_some(Transaction { attempt, number: 0 }),
            is_transaction_empty: true,
        }
    }

    /// Returns whether less than a buffer of results is waiting to be sent.
    pub(crate) fn has_room(&self) -> bool {
        let size = |request: &Request| {
            if let StoreCall::Write(_, results) = &request.call { results.len() } else { 0 }
        };
        self.requests.iter().skip(1).map(size).sum::<usize>() < self.config.buffer_size as usize
    }

    pub(crate) fn write(&mut self, results: &[Record], ctx: &mut Context<'_>) {
        self.is_transaction_empty = false;
        match self.requests.iter_mut().skip(1).next_back() {
            Some(Request { call: StoreCall::Write(_, unsent), ends_flush: None }) => {
                Arc::make_mut(unsent).extend(results)
            }
            _ => self.enqueue(StoreCall::Write(self.transaction, Arc::new(results.to_vec())), ctx),
        }
    }

    /// Pre-commits the open transaction, and begins the next. Returns true if there is nothing to wait for, and
    /// otherwise reports [`WriterEvent::Flushed`] later.
    pub(crate) fn flush(&mut self, checkpoint: u64, ctx: &mut Context<'_>) -> bool {
        let is_empty = std::mem::replace(&mut self.is_transaction_empty, true);
        if let Some(transaction) = self.transaction.filter(|_| !is_empty) {
            self.enqueue(StoreCall::PreCommit(transaction), ctx);
            self.transaction = Some(Transaction { number: transaction.number + 1, ..transaction });
        }
        let Some(last) = self.requests.back_mut() else { return true };
        // An earlier flush that ends with the same call belongs to a checkpoint that has expired.
        last.ends_flush = Some(checkpoint);
        false
    }

    pub(super) fn commit(&mut self, transaction: Transaction, ctx: &mut Context<'_>) {
        self.enqueue(StoreCall::Commit(transaction), ctx);
    }

    /// Aborts the transactions of earlier attempts, except those that [`Self::commit`] has been called for.
    pub(super) fn abort_lingering(&mut self, ctx: &mut Context<'_>) {
        self.enqueue(StoreCall::Abort, ctx);
    }

    fn enqueue(&mut self, call: StoreCall, ctx: &mut Context<'_>) {
        self.requests.push_back(Request { call, ends_flush: None });
        if self.requests.len() == 1 {
            self.send_first(ctx);
        }
    }

    fn send_first(&mut self, ctx: &mut Context<'_>) {
        self.is_overdue = false;
        if let Some(request) = self.requests.front() {
            ctx.send(self.config.store(), Message::Call(self.call, request.call.clone()));
        }
    }

    pub(super) fn retry(&mut self, ctx: &mut Context<'_>) {
        if self.is_overdue {
            self.send_first(ctx);
        } else {
            self.is_overdue = true;
        }
    }

    pub(super) fn receive(&mut self, message: &Message, ctx: &mut Context<'_>) -> Vec<WriterEvent> {
        let succeeded = match message {
            Message::Ack { call, succeeded } if *call == self.call => *succeeded,
            _ => return Vec::new(),
        };
        let Some(Request { call, ends_flush }) = self.requests.pop_front() else { return Vec::new() };
        self.call.sequence += 1;
        self.send_first(ctx);
        let (event, pre_committed) = match call {
            StoreCall::Commit(transaction) if succeeded => (Some(WriterEvent::Committed(transaction)), None),
            StoreCall::Commit(transaction) => (Some(WriterEvent::Aborted(transaction)), None),
            _ if !succeeded => return vec![WriterEvent::Failed],
            StoreCall::PreCommit(transaction) => (None, Some(transaction)),
            StoreCall::Write(..) | StoreCall::Abort => (None, None),
        };
        let flushed = ends_flush.map(|checkpoint| WriterEvent::Flushed(checkpoint, pre_committed));
        event.into_iter().chain(flushed).collect()
    }
}
