//! [`Span`]: one interval in the life of a request, as in distributed tracing.

use netsplit_sim::history::Cause;
use netsplit_sim::time::Nanos;

use crate::endpoint::EndpointId;
use crate::message::{Answer, Ask, Refusal};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind {
    /// A user's request, from its start to its final answer, including the user's retries.
    Request,
    /// One attempt of a call, as the caller sees it.
    Attempt,
    /// A caller's pause before its next attempt.
    Backoff,
    /// A node queues and processes a call or a message.
    Serve,
    /// A caller's wait for a connection from its pool.
    PoolWait,
}

/// The purpose of a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A request to a service, a load balancer, a CDN or an API.
    Call,
    /// A read from a store.
    Read,
    /// A write to a store.
    Write,
    /// A delete from a store or a cache.
    Delete,
    /// A message for a queue.
    Publish,
    /// A message from a queue.
    Consume,
    /// A cache lookup.
    Get,
    /// Filling a cache after a miss, or setting a marker.
    Set,
    /// A compensation.
    Undo,
    /// The first phase of a two-phase commit.
    Prepare,
    /// The decision to commit.
    Commit,
    /// The decision to abort.
    Abort,
}

impl Action {
    pub(crate) fn of(ask: Ask, is_undo: bool) -> Self {
        match ask {
            _ if is_undo => Self::Undo,
            Ask::Call => Self::Call,
            Ask::Read(_) => Self::Read,
            Ask::Write(_) => Self::Write,
            Ask::Delete(_) | Ask::Release(_) => Self::Delete,
            Ask::Publish => Self::Publish,
            Ask::Get | Ask::Peek => Self::Get,
            Ask::Prepare(_) => Self::Prepare,
            Ask::Decide { commits: true, .. } => Self::Commit,
            Ask::Decide { .. } => Self::Abort,
            Ask::Set { .. } => Self::Set,
        }
    }

    /// Returns the action's name in reports. Its Fluent id is `design-action-` followed by this.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Call => "call",
            Self::Read => "read",
            Self::Write => "write",
            Self::Delete => "delete",
            Self::Publish => "publish",
            Self::Consume => "consume",
            Self::Get => "get",
            Self::Set => "set",
            Self::Undo => "undo",
            Self::Prepare => "prepare",
            Self::Commit => "commit",
            Self::Abort => "abort",
        }
    }
}

/// How a span ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    /// It has not ended yet.
    Open,
    Ok,
    /// The cache had the key.
    Hit,
    /// The cache did not have the key.
    Miss,
    /// The API performed its side effect.
    Effect,
    /// The API undid its side effect.
    Undone,
    /// The API recognized the idempotency key and did nothing.
    Duplicate,
    /// The caller stopped waiting.
    Timeout,
    /// The connection was refused or reset.
    Refused,
    /// The queue was full.
    Overload,
    /// The answer was an error.
    Error,
    /// The circuit breaker was open, so nothing was sent.
    BreakerOpen,
    /// Another transaction held the lock on the key.
    Locked,
    /// The process crashed.
    Crashed,
    /// The token bucket of a rate limit was empty.
    RateLimited,
    /// It was dropped because it had waited in the queue for too long.
    Shed,
    /// It was dropped or stopped because the deadline that came with it had passed.
    DeadlineExceeded,
    /// The database server already had its `max_connections`.
    TooManyConnections,
    /// It was a write on a connection to a former primary.
    ReadOnly,
}

impl Ending {
    pub(crate) fn of(answer: Answer) -> Self {
        match answer {
            Answer::Done | Answer::Row(_) => Self::Ok,
            Answer::Hit { .. } => Self::Hit,
            Answer::Miss { .. } | Answer::Leased => Self::Miss,
            Answer::Failed(Cause::Timeout) => Self::Timeout,
            Answer::Failed(Cause::Refused) => Self::Refused,
            Answer::Failed(Cause::Overload) => Self::Overload,
            Answer::Failed(_) => Self::Error,
            Answer::Refused(Refusal::TooManyConnections) => Self::TooManyConnections,
            Answer::Refused(Refusal::ReadOnly) => Self::ReadOnly,
        }
    }

    /// Returns true if the span ended without success.
    pub const fn is_failure(self) -> bool {
        matches!(
            self,
            Self::Timeout
                | Self::Refused
                | Self::Overload
                | Self::Error
                | Self::BreakerOpen
                | Self::Locked
                | Self::Crashed
                | Self::RateLimited
                | Self::Shed
                | Self::DeadlineExceeded
                | Self::TooManyConnections
                | Self::ReadOnly
        )
    }

    /// Returns the ending's name in reports. Its Fluent id is `design-ending-` followed by this.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Ok => "ok",
            Self::Hit => "hit",
            Self::Miss => "miss",
            Self::Effect => "effect",
            Self::Undone => "undone",
            Self::Duplicate => "duplicate",
            Self::Timeout => "timeout",
            Self::Refused => "refused",
            Self::Overload => "overload",
            Self::Error => "error",
            Self::BreakerOpen => "breaker-open",
            Self::Locked => "locked",
            Self::Crashed => "crashed",
            Self::RateLimited => "rate-limited",
            Self::Shed => "shed",
            Self::DeadlineExceeded => "deadline-exceeded",
            Self::TooManyConnections => "too-many-connections",
            Self::ReadOnly => "read-only",
        }
    }
}

/// One interval in the life of a request. All times are true times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// An id that is unique within the run.
    pub id: u64,
    /// The id of the span that caused this one, or 0 for a [`SpanKind::Request`].
    pub parent: u64,
    /// The id of the user's request.
    pub(crate) order: u64,
    pub kind: SpanKind,
    pub action: Action,
    pub ending: Ending,
    /// The node at which it took place. For an attempt, that is the caller.
    pub node: u32,
    /// The part of `node`.
    pub part: u8,
    /// The part that an attempt, a backoff or a wait for a connection is for. Otherwise it equals `part`.
    pub target: u8,
    /// The index of the service's step that made the call.
    pub step: Option<u8>,
    pub(crate) endpoint: EndpointId,
    /// The number of earlier attempts of the same call.
    pub attempt: u8,
    /// Whether it runs in the background, so that its parent does not wait for it.
    pub is_background: bool,
    /// Whether a load balancer or a queue handed it to the node, so that no attempt in the front ends with it.
    pub(crate) is_delegated: bool,
    pub start: Nanos,
    /// When it left the node's queue. Only a [`SpanKind::Serve`] queues.
    pub dequeued: Nanos,
    /// When the node's own work was done. After that, the node waits for its calls.
    pub worked: Nanos,
    /// When it ended. For an open span, this and any other times that it has not reached are the current time.
    pub end: Nanos,
}

impl Span {
    /// Creates an open span. The ledger fills in its times and its part.
    pub(crate) fn new(kind: SpanKind, action: Action, order: u64, parent: u64) -> Self {
        Self {
            id: 0,
            parent,
            order,
            kind,
            action,
            ending: Ending::Open,
            node: 0,
            part: 0,
            target: 0,
            step: None,
            endpoint: 0,
            attempt: 0,
            is_background: false,
            is_delegated: false,
            start: 0,
            dequeued: Nanos::MAX,
            worked: Nanos::MAX,
            end: Nanos::MAX,
        }
    }

    /// Identifies the node of the users that started its request, as a rate limit by client does.
    pub fn client(&self) -> u64 {
        self.order >> crate::node::NODE_SHIFT
    }

    /// Limits the span's times to `now`.
    pub(crate) fn until(self, now: Nanos) -> Self {
        Self {
            dequeued: self.dequeued.min(now),
            worked: self.worked.min(now),
            end: self.end.min(now),
            ..self
        }
    }
}
