//! The process of a job's source or sink, which also contains a client of its topic.
//!
//! The task and the client are nodes of two different members. This process passes the requests and responses of
//! [`netsplit_parts::connector`] between them, and reports each record and result to the ledger.

use netsplit_parts::connector::{Record, Request, Response};
use netsplit_sim::composite::{Body, Signal, Words};
use netsplit_sim::time::Nanos;

use super::Io;
use crate::ledger::Report;
use crate::ledger::span::{Action, Span, SpanKind};
use crate::message::{Order, Stored};

/// The indices of the two members.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Bridge {
    pub job: u32,
    /// `None` if this end of the job is not connected.
    pub topic: Option<u32>,
}

impl Bridge {
    /// Passes on a signal from `member`. Its body comes with the time at which that member got it.
    pub(crate) fn pass(self, member: u32, words: Words, body: Option<(Body, Nanos)>, io: &mut Io<'_, '_>) {
        let order = body.and_then(|(body, time)| match body.into() {
            Stored::Order(order) => Some((order, time)),
            _ => None,
        });
        let signal = Signal { words, token: 0 };
        if member == self.job { self.request(signal, order, io) } else { self.respond(signal, order, io) }
    }

    fn request(self, signal: Signal, order: Option<(Order, Nanos)>, io: &mut Io<'_, '_>) {
        let (client, request) = Request::decode(signal);
        if let Request::Begin(transaction) = request {
            io.report(Report::TransactionBegan(transaction));
        }
        let body = if let (Request::Write(output), Some((order, read))) = (request, order) {
            let span = Span::new(SpanKind::Serve, Action::Consume, order.id, order.parent);
            let span = Span { id: io.next_span_id(), dequeued: read, ..span };
            io.report(Report::Computed { span, key: order.key, window: output.window });
            Some(Stored::Order(Order { parent: span.id, ..order }).into())
        } else {
            None
        };
        match self.topic {
            Some(topic) => io.ctx.signal_member(topic, signal.words, body),
            // A job without an output topic discards its results.
            None if request == Request::Flush => {
                io.ctx.signal_member(self.job, Response::Flushed(None).encode(client).words, None);
            }
            None => {}
        }
    }

    fn respond(self, mut signal: Signal, order: Option<(Order, Nanos)>, io: &mut Io<'_, '_>) {
        if let (_, Response::Committed(transaction)) = Response::decode(signal) {
            io.report(Report::TransactionCommitted(transaction));
        }
        if let ((client, Response::Record { partition, record }), Some((order, time))) =
            (Response::decode(signal), order)
        {
            signal = Response::Record { partition, record: Record { time, ..record } }.encode(client);
            io.report(Report::Read { order, created: time });
        }
        io.ctx.signal_member(self.job, signal.words, order.map(|(order, _)| Stored::Order(order).into()));
    }
}
