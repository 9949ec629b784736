//! Leaves one producer span and one consumer span for each message.
//!
//! In OpenTelemetry's conventions (`docs/messaging/messaging-spans.md`), a message may have both a `create` and a `send`
//! span, and both a `receive` and a `process` span. `send` and `receive` can cover many messages, so the other two count.

use super::tree::parent_of;
use crate::span::{Kind, Messaging, Name, Peer, Span};
use std::collections::BTreeSet;

/// The number of a `process` span's ancestors among which to look for its batch.
const MAX_WRAPPERS: usize = 8;

/// The operations that each service performs on each topic.
struct Operations(BTreeSet<(Messaging, Name, Peer)>);

impl Operations {
    fn of(spans: &[Span]) -> Self {
        let all = spans.iter().filter_map(|span| Some((span.messaging?, span.service, span.peer)));
        // A span that covers several topics names none, and matches any.
        let with_any_topic = |(operation, service, peer)| {
            [peer, Peer { address: 0, ..peer }].map(|peer| (operation, service, peer))
        };
        Self(all.flat_map(with_any_topic).collect())
    }

    fn has(&self, operation: Messaging, span: &Span) -> bool {
        self.0.contains(&(operation, span.service, span.peer))
    }
}

/// The spans must be sorted by trace and id.
pub(super) fn deduplicate(spans: &mut [Span]) {
    let anywhere = Operations::of(spans);
    for trace in spans.chunk_by_mut(|a, b| a.trace == b.trace) {
        (0..trace.len()).for_each(|index| mark_batch(trace, index));
        (0..trace.len()).for_each(|index| merge_into_loop(trace, index));
        // One turn of a polling loop that got no message is not a request.
        if trace.iter().any(Span::is_overhead)
            && trace.iter().all(|span| span.is_overhead() || span.kind == Kind::Internal)
        {
            trace.iter_mut().for_each(mark_overhead);
        }
        let in_trace = Operations::of(trace);
        for span in trace {
            let is_duplicate = match span.messaging {
                Some(Messaging::Receive) => anywhere.has(Messaging::Process, span),
                // A background thread sends the messages of other traces.
                Some(Messaging::Send) if span.parent == 0 => {
                    anywhere.has(Messaging::Create, span) && !in_trace.has(Messaging::Create, span)
                }
                Some(Messaging::Send) => in_trace.has(Messaging::Create, span),
                _ => false,
            };
            if is_duplicate {
                mark_overhead(span);
            }
        }
    }
}

/// Marks the ancestors of a `process` span, up to the `receive` span or the root of a polling loop.
fn mark_batch(trace: &mut [Span], index: usize) {
    let message = trace[index];
    if message.messaging != Some(Messaging::Process) || !message.is_timed {
        return;
    }
    let is_receiving = |span: &Span| matches!(span.messaging, Some(Messaging::Receive | Messaging::Batch));
    let wrappers: Vec<usize> =
        std::iter::successors(local_parent(trace, index), |child| local_parent(trace, *child))
            .take(MAX_WRAPPERS)
            .take_while(|it| trace[*it].kind == Kind::Internal || is_receiving(&trace[*it]))
            .collect();
    if let Some(top) = wrappers.iter().rposition(|it| trace[*it].parent == 0 || is_receiving(&trace[*it])) {
        wrappers[..=top].iter().for_each(|it| mark_consumer(&mut trace[*it], Messaging::Batch, &message));
    }
}

/// Replaces a `receive` span with the root span of its polling loop, whose other children handle the message.
fn merge_into_loop(trace: &mut [Span], index: usize) {
    let receive = trace[index];
    if receive.messaging == Some(Messaging::Receive)
        && let Some(root) = local_parent(trace, index)
        && (trace[root].kind, trace[root].parent) == (Kind::Internal, 0)
    {
        mark_consumer(&mut trace[root], Messaging::Receive, &receive);
        mark_overhead(&mut trace[index]);
    }
}

fn local_parent(trace: &[Span], index: usize) -> Option<usize> {
    parent_of(trace, &trace[index]).filter(|parent| trace[*parent].service == trace[index].service)
}

fn mark_consumer(span: &mut Span, messaging: Messaging, message: &Span) {
    let Span { kind, peer, action, operation, .. } = *message;
    *span = Span { kind, peer, action, operation, messaging: Some(messaging), ..*span };
}

fn mark_overhead(span: &mut Span) {
    (span.kind, span.messaging) = (Kind::Client, Some(Messaging::Overhead));
}
