//! The trace of one request, and where its time went.

use netsplit_sim::time::Nanos;

use super::Run;
use crate::ledger::span::{Ending, Span, SpanKind};

/// How a request spent part of its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SegmentKind {
    /// In a queue, waiting for a worker, a core, a connection or another request's fetch.
    Queued,
    /// Being worked on. For a database or a message broker, this includes the network and replication.
    Served,
    /// On the network or in a load balancer, or waiting for an answer that did not come in time.
    Waiting,
    /// Pausing before a retry.
    Backoff,
}

/// A period in which a request was doing one thing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Segment {
    pub kind: SegmentKind,
    /// The part that it was in or waiting for.
    pub part: usize,
    pub start: Nanos,
    pub end: Nanos,
}

/// Everything that happened on behalf of one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trace {
    pub request: u32,
    /// The spans in the order of a waterfall, each with its depth. The first is the user's request. Each span is
    /// followed by its children in the order in which they started.
    pub spans: Vec<(usize, Span)>,
    /// The cause of the user's wait at each moment. The segments cover the request without gaps or overlaps.
    pub critical_path: Vec<Segment>,
}

impl Trace {
    pub fn root(&self) -> &Span {
        &self.spans[0].1
    }

    /// Returns the time on the critical path that was spent in this way.
    pub fn time_spent(&self, kind: SegmentKind) -> Nanos {
        let segments = self.critical_path.iter().filter(|segment| segment.kind == kind);
        segments.map(|segment| segment.end - segment.start).sum()
    }
}

impl Run<'_> {
    /// Returns the trace of a request so far, or `None` if it has not started or tracing is disabled.
    pub fn trace(&self, request: u32) -> Option<Trace> {
        let ledger = self.ledger();
        let id = self.id_of(request).filter(|_| ledger.keeps_traces)?;
        let (first, end) = ledger.requests.get(id).spans;
        let closed = (first..end).filter_map(|index| ledger.closed.get(index as usize)).copied();
        let mut spans: Vec<Span> = closed.chain(self.open_spans()).filter(|span| span.order == id).collect();
        spans.extend(self.waits_in_members(&spans));
        netsplit_sim::small::sort_by_key(&mut spans, |span| span.start);
        let root = *spans.iter().find(|span| span.kind == SpanKind::Request)?;
        let mut trace = Trace { request, spans: Vec::new(), critical_path: Vec::new() };
        add_subtree(root, 0, &spans, &mut trace.spans);
        let mut path = PathBuilder { run: *self, spans: &spans, segments: Vec::new(), reached: root.start };
        path.follow(&root, root.end);
        trace.critical_path = path.segments;
        Some(trace)
    }

    /// Returns a span for each of these attempts that had to queue in a database or a message broker. Those systems
    /// report no spans themselves.
    fn waits_in_members(&self, spans: &[Span]) -> Vec<Span> {
        let wait_of = |attempt: &Span| {
            let member =
                self.member(usize::from(attempt.target)).filter(|_| self.is_storage_attempt(attempt))?;
            let wait = member.queue_waits(attempt.start).find(|wait| wait.ticket == attempt.id)?;
            let unfinished = Span::new(SpanKind::Serve, attempt.action, attempt.order, attempt.id);
            let span = Span {
                id: !attempt.id,
                ending: if wait.service.is_some() { Ending::Ok } else { Ending::Open },
                node: member.wiring().hosts[wait.server.index()].0,
                part: attempt.target,
                target: attempt.target,
                start: wait.arrived,
                dequeued: wait.service.map_or(unfinished.dequeued, |service| service.start),
                worked: wait.service.map_or(unfinished.worked, |service| service.end),
                end: wait.service.map_or(unfinished.end, |service| service.end),
                ..unfinished
            };
            Some(span.until(self.now()))
        };
        spans.iter().filter_map(wait_of).collect()
    }

    /// Returns true for an attempt at a database or a message broker.
    fn is_storage_attempt(&self, span: &Span) -> bool {
        span.kind == SpanKind::Attempt && self.stores_data(span.target.into())
    }
}

fn add_subtree(span: Span, depth: usize, spans: &[Span], rows: &mut Vec<(usize, Span)>) {
    rows.push((depth, span));
    for child in spans.iter().filter(|child| child.parent == span.id) {
        add_subtree(*child, depth + 1, spans, rows);
    }
}

/// Returns the children that a span waited for, in order. Of parallel calls, that is the branch that ended last.
fn awaited_children<'a>(span: &Span, spans: &'a [Span]) -> Vec<&'a Span> {
    let mut children: Vec<&Span> =
        spans.iter().filter(|child| child.parent == span.id && !child.is_background).collect();
    if span.kind != SpanKind::Serve {
        return children;
    }
    netsplit_sim::small::sort_by_key(&mut children, |child| child.end);
    let mut chain: Vec<&Span> = Vec::new();
    for child in children.into_iter().rev() {
        if chain.last().is_none_or(|next| child.end <= next.start) {
            chain.push(child);
        }
    }
    chain.reverse();
    chain
}

struct PathBuilder<'a> {
    run: Run<'a>,
    spans: &'a [Span],
    segments: Vec<Segment>,
    /// The time up to which the segments reach.
    reached: Nanos,
}

impl PathBuilder<'_> {
    fn extend_to(&mut self, end: Nanos, kind: SegmentKind, part: u8) {
        if end > self.reached {
            self.segments.push(Segment { kind, part: usize::from(part), start: self.reached, end });
            self.reached = end;
        }
    }

    /// Adds the segments of a span up to `limit`, the time at which its caller stopped waiting.
    fn follow(&mut self, span: &Span, limit: Nanos) {
        let end = span.end.min(limit);
        self.extend_to(span.dequeued.min(end), SegmentKind::Queued, span.part);
        self.extend_to(span.worked.min(end), SegmentKind::Served, span.part);
        let rest = match span.kind {
            SpanKind::Backoff => SegmentKind::Backoff,
            SpanKind::Serve | SpanKind::PoolWait => SegmentKind::Queued,
            SpanKind::Attempt if self.run.is_storage_attempt(span) && !span.ending.is_failure() => {
                SegmentKind::Served
            }
            SpanKind::Attempt | SpanKind::Request => SegmentKind::Waiting,
        };
        for child in awaited_children(span, self.spans) {
            // A load balancer may have given up on a child when it started the next one.
            let is_retry = |next: &&Span| {
                span.kind == SpanKind::Attempt && next.parent == span.id && next.start > child.start
            };
            let next_start = self.spans.iter().find(is_retry).map_or(end, |next| next.start.min(end));
            self.extend_to(child.start.min(end), rest, span.target);
            self.follow(child, next_start);
        }
        self.extend_to(end, rest, span.target);
    }
}
