//! [`Waterfall`]: the trace of one request, with names instead of indices.

use serde::Serialize;

use crate::run::design::{SegmentKind, Span, SpanKind};
use crate::run::experiment::Experiment;

/// Everything that happened on behalf of one request. The four kinds of time add up to its latency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Waterfall {
    /// The request's number.
    pub request: u32,
    /// The time from its start to its final answer, or to the cursor if it has none yet.
    pub latency_ns: u64,
    /// The time that it waited in queues.
    pub queued_ns: u64,
    /// The time that it was worked on.
    pub served_ns: u64,
    /// The time that it spent on the network, or waiting for an answer that did not come in time.
    pub waiting_ns: u64,
    /// The time that it paused before retries.
    pub backoff_ns: u64,
    /// The user's request, followed by the spans that it caused. Each span comes before its children.
    pub spans: Vec<WaterfallSpan>,
}

/// One row of a [`Waterfall`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WaterfallSpan {
    /// The number of its ancestors.
    pub depth: usize,
    /// "request", "attempt" (a call, as its caller sees it), "backoff", "pool_wait" (for a connection) or "serve"
    /// (as the called node sees it).
    pub kind: &'static str,
    /// Its purpose, such as "read" or "publish".
    pub action: &'static str,
    /// The node at which it took place. For an attempt, that is the caller.
    pub node: String,
    /// The part that was called.
    pub part: String,
    /// The endpoint that was called, if it has a name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<String>,
    /// The number of the attempt, from 1.
    pub attempt: u32,
    /// Whether its parent did not wait for it.
    pub background: bool,
    /// Its start time.
    pub start_ns: u64,
    /// Its end time, or the cursor's if it has not ended.
    pub end_ns: u64,
    /// The time that it waited for a worker.
    pub queued_ns: u64,
    /// How it ended, such as "ok", "miss" or "timeout". It is "open" if it has not ended.
    pub outcome: &'static str,
}

/// The trace of a design's request up to the cursor. Requests are numbered from 1. Returns `None` if the request
/// has not started, or if the run is not a design.
pub fn waterfall(experiment: &Experiment, request: u32) -> Option<Waterfall> {
    let run = experiment.design()?;
    let trace = run.trace(request)?;
    let to_row = |(depth, span): &(usize, Span)| WaterfallSpan {
        depth: *depth,
        kind: match span.kind {
            SpanKind::Request => "request",
            SpanKind::Attempt => "attempt",
            SpanKind::Backoff => "backoff",
            SpanKind::PoolWait => "pool_wait",
            _ => "serve",
        },
        action: span.action.id(),
        node: experiment.node_name(span.node),
        part: run.design().parts[usize::from(span.target)].name.clone(),
        endpoint: run.endpoint_of(span).map(str::to_owned),
        attempt: u32::from(span.attempt) + 1,
        background: span.is_background,
        start_ns: span.start,
        end_ns: span.end,
        queued_ns: if span.kind == SpanKind::Serve { span.dequeued.min(span.end) - span.start } else { 0 },
        outcome: span.ending.id(),
    };
    Some(Waterfall {
        request,
        latency_ns: trace.root().end - trace.root().start,
        queued_ns: trace.time_spent(SegmentKind::Queued),
        served_ns: trace.time_spent(SegmentKind::Served),
        waiting_ns: trace.time_spent(SegmentKind::Waiting),
        backoff_ns: trace.time_spent(SegmentKind::Backoff),
        spans: trace.spans.iter().map(to_row).collect(),
    })
}
