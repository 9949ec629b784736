//! Counts the contents of the traces, and everything that was skipped, repaired or simplified.

use netsplit_scenario::Duration;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub formats: BTreeSet<Format>,
    pub spans: usize,
    /// The number of traces that were used.
    pub traces: usize,
    /// The start of the first trace that counts as traffic, since the Unix epoch.
    pub start: Duration,
    /// The start of the last one.
    pub end: Duration,
    /// The number of traces that were skipped for each reason.
    pub skipped: BTreeMap<Skip, usize>,
    pub repaired: BTreeMap<Repair, usize>,
    /// The number of rarely used parts that did not fit into a design.
    pub omitted_parts: usize,
}

impl Summary {
    pub(crate) fn count(&mut self, repair: Repair) {
        *self.repaired.entry(repair).or_default() += 1;
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Format {
    /// OpenTelemetry's OTLP JSON, as one document or as JSON lines.
    Otlp,
    /// The JSON of Jaeger's query API and user interface.
    Jaeger,
    /// Zipkin's v2 JSON.
    Zipkin,
}

impl Format {
    /// Returns the name of the product that defines the format.
    pub fn name(self) -> &'static str {
        match self {
            Self::Otlp => "OpenTelemetry",
            Self::Jaeger => "Jaeger",
            Self::Zipkin => "Zipkin",
        }
    }
}

/// The reason why a whole trace was not used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Skip {
    MissingParent,
    MissingTime,
    /// A span is its own ancestor, or has more than 200 ancestors.
    TooDeep,
    /// The trace is only a command to a database, a cache or a broker, outside any request.
    NoRequest,
    /// The request came from a health checker, and not from a user.
    HealthCheck,
    /// The request came from a scraper of metrics, and not from a user.
    Scrape,
}

impl Skip {
    /// Returns its name in reports and in the ids of messages.
    pub fn id(self) -> &'static str {
        match self {
            Self::MissingParent => "missing-parent",
            Self::MissingTime => "missing-time",
            Self::TooDeep => "too-deep",
            Self::NoRequest => "no-request",
            Self::HealthCheck => "health-check",
            Self::Scrape => "scrape",
        }
    }
}

/// An irregularity that did not prevent the import.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Repair {
    /// A file or a line broke off, or a gzip file did not end with its checksum. Its complete spans were read.
    Truncated,
    /// A record was not valid JSON, or a span had no id or service. It was ignored.
    Unreadable,
    /// A span was reported twice, and was used once.
    Duplicate,
    /// A server span had its client span's id, and became that span's child.
    SharedId,
    /// A span lacked its parent, as most spans of its operation did. It counts as a request from users.
    UntracedCaller,
    /// A span other than the root had no start or end time. Only its children were used.
    MissingTime,
    /// A server span's times contradicted its caller's. Only its duration was used.
    ClockSkew,
    /// A server span had no client span and began after its parent, as after a redirect. It counts as a request
    /// from users.
    FollowUp,
    /// A call had no server span, and was attributed to the service that answered other calls to its address.
    MissingServerSpan,
    /// A call repeated a failed call, and counts as its retry.
    Retry,
    /// A trace was broken, but no complete trace had its endpoint. The time of its lost calls counts as work.
    PartialTrace,
    /// A commit, a rollback or a pool's reset directly followed a query, and counts as part of it.
    Cleanup,
    /// A trace had several root spans, each of which counts as a request from users.
    SeveralRoots,
}

impl Repair {
    /// Returns its name in reports and in the ids of messages.
    pub fn id(self) -> &'static str {
        match self {
            Self::Truncated => "truncated",
            Self::Unreadable => "unreadable",
            Self::Duplicate => "duplicate",
            Self::SharedId => "shared-id",
            Self::UntracedCaller => "untraced-caller",
            Self::MissingTime => "missing-time",
            Self::ClockSkew => "clock-skew",
            Self::FollowUp => "follow-up",
            Self::MissingServerSpan => "missing-server-span",
            Self::Retry => "retry",
            Self::PartialTrace => "partial-trace",
            Self::Cleanup => "cleanup",
            Self::SeveralRoots => "several-roots",
        }
    }
}

/// A way in which a part of the design may differ from the real system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Caveat {
    /// Requests were slower when the service was busy, so its work probably includes time in its queue. Sparsely
    /// sampled traces cannot show this.
    UnderLoad,
    /// The service handled fewer than 100 requests, which is too few for a p99.
    FewSamples,
    /// More than 1% of the service's requests failed. The design reproduces only timeouts and overload.
    Errors,
    /// The part is a copy of another one, with its own resources, because a design cannot have cycles.
    SplitCycle,
    /// The service also serves requests or reads another queue, and a separate part does that.
    SplitConsumer,
    /// No trace shows who publishes the consumer's messages, so users send them directly.
    UntracedProducer,
    /// The product has no model, or its model cannot have several consumers, so a similar one stands in.
    SubstituteProduct,
    /// The service's rarest endpoints were merged into one.
    MergedEndpoints,
    /// Similar calls were merged to stay within the limit on steps.
    MergedSteps,
    /// Some calls exceed the limits of a design, so their time counts as the service's own work.
    OmittedCalls,
    /// Some steps never ran for the same request, but the design chooses them independently.
    ExclusiveSteps,
    /// The service uses a cache without a visible look-aside pattern. Those lookups affect no other step, and
    /// those writes count as its own work.
    NoLookAside,
    /// The part's instances, rate or repetitions were reduced to the limit of a design.
    Capped,
    /// Some words in the service's paths may be ids or names, and became `{id}`.
    GuessedIds,
    /// Some of the service's calls occurred only in requests that failed, and are not in the design.
    CallsInFailedRequests,
    /// Some of the service's database or cache commands are unknown, and count as reads.
    GuessedOperations,
}

impl Caveat {
    /// Returns its name in reports and in the ids of messages.
    pub fn id(self) -> &'static str {
        match self {
            Self::UnderLoad => "under-load",
            Self::FewSamples => "few-samples",
            Self::Errors => "errors",
            Self::SplitCycle => "split-cycle",
            Self::SplitConsumer => "split-consumer",
            Self::UntracedProducer => "untraced-producer",
            Self::SubstituteProduct => "substitute-product",
            Self::MergedEndpoints => "merged-endpoints",
            Self::MergedSteps => "merged-steps",
            Self::OmittedCalls => "omitted-calls",
            Self::ExclusiveSteps => "exclusive-steps",
            Self::NoLookAside => "no-look-aside",
            Self::Capped => "capped",
            Self::GuessedIds => "guessed-ids",
            Self::CallsInFailedRequests => "calls-in-failed-requests",
            Self::GuessedOperations => "guessed-operations",
        }
    }
}
