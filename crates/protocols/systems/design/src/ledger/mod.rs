//! The ledger: an observer's record of every request. Nodes report to it, but can never read it.

pub(crate) mod activity;
mod backlog;
mod delivery;
mod endpoints;
mod findings;
mod gauge;
mod meter;
mod order_history;
mod parallel_waits;
pub(crate) mod span;
mod span_map;
mod streams;

use std::sync::Arc;

use netsplit_parts::connector::Window;
use netsplit_sim::chunked::Chunked;
use netsplit_sim::time::Nanos;
use netsplit_sim::watch::Violation;

use crate::autoscaler::Autoscaler;
use crate::build::Layout;
use crate::message::Order;
use crate::node::listener::RoleChecks;
use crate::report::{LagSample, NodeCpu, Observer};
use crate::sparse::Sparse;
use crate::spec::Category;
use activity::{Activity, Sum};
use backlog::Backlogs;
pub(crate) use delivery::{Delivery, Ranges};
pub(crate) use endpoints::EndpointMeter;
use endpoints::EndpointMeters;
pub use findings::Finding;
use findings::Findings;
pub(crate) use gauge::Gauged;
use gauge::Gauges;
pub use meter::Totals;
pub(crate) use meter::{Meter, WINDOW};
pub(crate) use order_history::OrderHistory;
use parallel_waits::ParallelWaits;
use span::{Action, Ending, Span, SpanKind};
use span_map::SpanMap;
use streams::Streams;

/// Something that a node reports while it handles an event.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Report {
    Begin(Span),
    Dequeued(u64),
    Worked(u64),
    End(u64, Ending),
    /// The parent of this open span has stopped waiting for it.
    Detached(u64),
    /// This many slots of one of the node's resources are now in use.
    Busy(Gauged, u32),
    /// A store acknowledged the write of a request, which was sent `took` ago.
    Wrote {
        store: usize,
        key: u64,
        order: u64,
        took: Nanos,
    },
    /// A cache answered a request with this version of a store's key, and the entry has no expiry.
    Hit {
        store: usize,
        key: u64,
        order: u64,
        version: u64,
    },
    /// A queue acknowledged the message of this open attempt.
    Published {
        attempt: u64,
        key: u64,
    },
    /// A consumer has dead-lettered or dropped the message that this span produced.
    GaveUp {
        message: u64,
    },
    /// A job fetched a record.
    Read {
        order: Order,
        created: Nanos,
    },
    /// A job wrote a result. The span's `dequeued` is when the job read the record, and the span ends now.
    Computed {
        span: Span,
        key: u64,
        window: Option<Window>,
    },
    /// A sink began the transaction with this id. Its next results belong to it.
    TransactionBegan(u64),
    TransactionCommitted(u64),
}

/// The ledger's record of one request.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Request {
    /// Its position among all requests, counted from 1.
    pub number: u32,
    /// The positions in the list of closed spans between which its spans are.
    pub spans: (u32, u32),
    pub succeeded: bool,
    started_in_warm_up: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Ledger {
    pub layout: Arc<Layout>,
    /// The spans that have not ended, by node.
    open: Vec<SpanMap<Span>>,
    /// The spans that have ended, in that order. Without `keeps_traces`, it has only the recent ones.
    pub closed: Chunked<Span>,
    pub keeps_traces: bool,
    /// The number and the latency of the slowest request that has ended.
    pub slowest_request: Option<(u32, Nanos)>,
    pub last_failed_request: Option<u32>,
    /// The requests by id.
    pub requests: Sparse<Request>,
    /// The failures of each request, by id.
    pub histories: Sparse<OrderHistory>,
    /// The ids of the requests in the order of their numbers.
    pub ids: Chunked<u64>,
    /// One meter per part.
    pub meters: Vec<Meter>,
    pub endpoints: EndpointMeters,
    /// By node.
    pub gauges: Vec<Gauges>,
    /// The sums over the spans that have ended.
    pub activity: Activity,
    pub parallel_waits: ParallelWaits,
    pub backlogs: Backlogs,
    pub lags: Chunked<LagSample>,
    pub observer: Observer,
    /// They are kept here so that they survive every crash, and rewind with the run.
    pub autoscalers: Vec<Autoscaler>,
    pub node_cpu: Vec<NodeCpu>,
    pub role_checks: RoleChecks,
    pub findings: Findings,
    pub streams: Streams,
    /// The store and the request of each acknowledged write, if users ask for only one key.
    pub single_key_writes: Option<Chunked<(usize, u64)>>,
    /// The incarnation of each node when it was last seen.
    incarnations: Vec<u32>,
}

impl Ledger {
    pub(crate) fn new(layout: Arc<Layout>) -> Self {
        Self {
            open: vec![SpanMap::default(); layout.part_of.len()],
            closed: Chunked::default(),
            keeps_traces: true,
            slowest_request: None,
            last_failed_request: None,
            requests: Sparse::default(),
            histories: Sparse::default(),
            ids: Chunked::default(),
            meters: vec![Meter::default(); layout.design.parts.len()],
            endpoints: EndpointMeters::default(),
            gauges: vec![Gauges::default(); layout.part_of.len()],
            activity: Activity::new(&layout),
            parallel_waits: ParallelWaits::default(),
            backlogs: Backlogs::new(&layout.design),
            lags: Chunked::default(),
            observer: Observer::new(&layout),
            autoscalers: (0..layout.nodes.len()).filter_map(|part| Autoscaler::of(&layout, part)).collect(),
            node_cpu: (0..layout.nodes.len()).filter_map(|part| NodeCpu::of(&layout, part)).collect(),
            role_checks: layout.design.stores_with_listeners().map(|store| (store, 0)).collect(),
            findings: Findings::new(&layout.design),
            streams: Streams::new(&layout.design),
            single_key_writes: (layout.design.keys() == 1).then(Chunked::default),
            incarnations: vec![0; layout.part_of.len()],
            layout,
        }
    }

    /// Iterates over the spans that have not ended, in the order of their ids.
    pub(crate) fn open_spans(&self) -> impl Iterator<Item = &Span> {
        self.open.iter().flat_map(SpanMap::values)
    }

    /// Ends the spans of a node if its process has ended since the last call.
    #[inline]
    pub(crate) fn check_incarnation(&mut self, node: u32, incarnation: u32, now: Nanos) {
        if self.incarnations[node as usize] != incarnation {
            self.incarnations[node as usize] = incarnation;
            self.crashed(node, now);
        }
    }

    #[cold]
    fn crashed(&mut self, node: u32, now: Nanos) {
        self.gauges[node as usize].set_idle(now);
        for span in std::mem::take(&mut self.open[node as usize]).values() {
            self.end(span, Ending::Crashed, now);
        }
    }

    /// Drops old spans, unless the ledger keeps traces. A diagnosis of the time from `since` on needs the spans of that
    /// time, and the whole trace of each request that has failed in it or may still fail.
    pub(crate) fn forget_before(&mut self, since: Nanos) {
        if self.keeps_traces {
            return;
        }
        let ended_since = |time| self.closed.iter().rev().take_while(move |span| span.end >= time);
        let spans = ended_since(since).filter(|span| span.ending.is_failure()).chain(self.open_spans());
        let starts = spans.filter(|span| span.kind == SpanKind::Request).map(|span| span.start);
        let (kept, len) = (ended_since(starts.fold(since, Nanos::min)).count(), self.closed.len());
        // Copying takes amortized constant time if it drops at least half of the spans.
        if kept <= len / 2 {
            let recent = std::mem::take(&mut self.closed).slice(len - kept, len);
            self.closed.extend(&recent);
        }
    }

    pub(crate) fn record(&mut self, report: Report, node: u32, now: Nanos) {
        let open = &mut self.open[node as usize];
        match report {
            Report::Begin(span) => self.begin(span, node, now),
            Report::Dequeued(span) => open.get_mut(span).into_iter().for_each(|span| span.dequeued = now),
            Report::Worked(span) => open.get_mut(span).into_iter().for_each(|span| span.worked = now),
            Report::Detached(span) => {
                if let Some(span) = open.get_mut(span) {
                    // A branch that its group did not need has held nothing up.
                    self.parallel_waits.end(span, now);
                    span.is_background = true;
                }
            }
            Report::Busy(resource, busy) => self.gauges[node as usize].set(resource, busy, now),
            Report::End(span, ending) => {
                open.remove(span).iter().for_each(|span| self.end(span, ending, now))
            }
            Report::Wrote { store, key, order, took } => {
                self.single_key_writes.iter_mut().for_each(|writes| writes.push((store, order)));
                self.findings.wrote(store, key, order, now.saturating_sub(took), now);
            }
            Report::Hit { store, key, order, version } => {
                self.findings.hit(store, key, order, version, node, now)
            }
            Report::Published { attempt, key } => {
                if let Some(attempt) = open.get(attempt) {
                    self.streams.acknowledged(&self.layout.design, attempt, key, now);
                    let (queue, message, sent) = (usize::from(attempt.target), attempt.id, attempt.start);
                    self.accept_message(queue, message, None);
                    if let Some(partition) = self.layout.design.parts[queue].partition_of(key) {
                        self.backlogs.appended(queue, message, partition, sent, now);
                    }
                }
            }
            Report::GaveUp { message } => {
                let consumer = self.layout.part_of[node as usize];
                if let Some(backlog) = self.backlogs.of_consumer_mut(consumer.into()) {
                    backlog.give_up(message);
                }
            }
            Report::Read { order, created } => {
                let job = usize::from(self.layout.part_of[node as usize]);
                let is_measured = self.is_measured(order.id, now);
                self.meters[job].count_start(now, is_measured);
                if let Some(topic) = self.layout.design.parts[job].reads_from {
                    self.streams.read(job, topic, order, created, now);
                }
            }
            Report::Computed { span, key, window } => self.computed(Span { node, ..span }, key, window, now),
            Report::TransactionBegan(transaction) => self.backlogs.begin(node, transaction),
            Report::TransactionCommitted(transaction) => self.backlogs.commit(transaction),
        }
    }

    /// Adds the span of a job's result. It starts when the record was created, so the wait in the topic counts as queued.
    fn computed(&mut self, span: Span, key: u64, window: Option<Window>, now: Nanos) {
        let part = self.layout.part_of[span.node as usize];
        let mut span = Span { part, target: part, is_background: true, is_delegated: true, ..span };
        span.start = self.streams.computed(&span, key, window);
        self.end(&span, Ending::Ok, now);
        if let Some(topic) = self.layout.design.parts[usize::from(part)].writes_to {
            let is_measured = self.is_measured(span.order, now);
            self.meters[topic].count_start(now, is_measured);
            let writer = self.layout.design.commits_results(part.into()).then_some(span.node);
            self.accept_message(topic, span.id, writer);
        }
    }

    /// Counts a message that a queue has accepted. A message with a `writer` is invisible until that node
    /// commits its transaction.
    fn accept_message(&mut self, queue: usize, message: u64, writer: Option<u32>) {
        self.activity.parts[queue][Sum::Messages] += 1;
        match writer {
            Some(node) => self.backlogs.written(node, queue, message),
            None => self.backlogs.accepted(queue, message),
        }
    }

    /// Returns true if neither work that began at `start` nor its request belongs to the warm-up.
    fn is_measured(&self, order: u64, start: Nanos) -> bool {
        let warm_up = self.layout.design.warm_up;
        warm_up == 0 || (start >= warm_up && !self.requests.get(order).started_in_warm_up)
    }

    /// Returns the guarantees that have been violated for the first time since the last call.
    pub(crate) fn take_violations(&mut self, now: Nanos) -> Vec<Violation> {
        self.findings.take_violations(&self.requests, now)
    }

    fn begin(&mut self, mut span: Span, node: u32, now: Nanos) {
        (span.node, span.part, span.start) = (node, self.layout.part_of[node as usize], now);
        if span.kind != SpanKind::Serve {
            (span.dequeued, span.worked) = (now, now);
        }
        if matches!(span.kind, SpanKind::Request | SpanKind::Serve) {
            span.target = span.part;
        }
        if span.kind == SpanKind::Request {
            self.ids.push(span.order);
            let first = self.closed.len() as u32;
            *self.requests.get_mut(span.order) = Request {
                number: self.ids.len() as u32,
                spans: (first, first),
                succeeded: false,
                started_in_warm_up: now < self.layout.design.warm_up,
            };
        }
        if is_metered(&span) {
            let is_measured = self.is_measured(span.order, now);
            self.meters[usize::from(span.target)].begin(&span, is_measured);
            self.endpoints.begin(&span, is_measured);
        }
        if span.action == Action::Consume {
            self.streams.received(&span, &mut self.findings);
            if let Some(backlog) = self.backlogs.of_consumer_mut(span.part.into()) {
                backlog.taken(span.parent);
            }
        }
        if span.is_awaited_call() && self.activity.has_parallel_calls(span.part.into()) {
            self.parallel_waits.begin(&span);
        }
        self.open[node as usize].insert(span.id, span);
    }

    fn end(&mut self, span: &Span, ending: Ending, now: Nanos) {
        let span = Span { ending, ..span.until(now) };
        self.closed.push(span);
        self.activity.add(&span);
        order_history::record(&mut self.histories, &self.layout.design, &span);
        if let Some(wait) = self.parallel_waits.end(&span, now) {
            self.activity.add_wait(&wait);
        }
        let request = self.requests.get_mut(span.order);
        request.spans.1 = self.closed.len() as u32;
        if span.kind == SpanKind::Request {
            if ending.is_failure() {
                self.last_failed_request = Some(request.number);
            } else {
                request.succeeded = true;
            }
            let latency = span.end - span.start;
            if self.slowest_request.is_none_or(|(_, longest)| latency > longest) {
                self.slowest_request = Some((request.number, latency));
            }
        }
        let is_measured = self.is_measured(span.order, span.start);
        // If the caller crashed, the call has neither succeeded nor failed at its target.
        let is_abandoned = span.kind == SpanKind::Attempt && ending == Ending::Crashed;
        if is_metered(&span) && !is_abandoned {
            self.meters[usize::from(span.target)].end(&span, is_measured);
            self.endpoints.end(&span, is_measured);
        }
        if span.action == Action::Consume && ending.is_failure() {
            self.streams.failed(&span);
            if let Some(backlog) = self.backlogs.of_consumer_mut(span.part.into()) {
                backlog.returned(span.parent, now);
            }
        }
        if span.kind == SpanKind::Serve {
            let part = usize::from(span.part);
            self.meters[part].served(&span, is_measured);
            if self.layout.design.parts[part].category == Category::Api {
                self.findings.api_answered(&self.layout.design, &span);
            }
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let meters: usize = self.meters.iter().map(Meter::heap_bytes).sum();
        let lists = self.closed.heap_bytes()
            + self.ids.heap_bytes()
            + self.lags.heap_bytes()
            + self.requests.heap_bytes()
            + self.histories.heap_bytes()
            + self.single_key_writes.as_ref().map_or(0, Chunked::heap_bytes);
        self.open.iter().map(SpanMap::heap_bytes).sum::<usize>()
            + lists
            + meters
            + self.endpoints.heap_bytes()
            + self.activity.heap_bytes()
            + self.backlogs.heap_bytes()
            + self.observer.heap_bytes()
            + self.findings.heap_bytes()
            + self.streams.heap_bytes()
    }
}

/// Returns true if a span counts toward its target's statistics. Those are measured at the callers if possible, so
/// that a part that is down has errors.
pub(crate) fn is_metered(span: &Span) -> bool {
    match span.kind {
        SpanKind::Request => true,
        SpanKind::Attempt => span.ending != Ending::BreakerOpen,
        SpanKind::Serve => span.is_delegated,
        SpanKind::Backoff | SpanKind::PoolWait => false,
    }
}
