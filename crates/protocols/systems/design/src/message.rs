//! The requests and answers that parts exchange, and their form inside an existing system.

use std::hash::{Hash, Hasher};

use netsplit_sim::composite::Body;
use netsplit_sim::digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::Message;
use netsplit_sim::time::{MICROSECOND, Nanos};

use crate::endpoint::{EndpointId, RequestLine};

/// The unit of [`Order::time_left`].
pub(crate) const DEADLINE_UNIT: Nanos = 100 * MICROSECOND;
/// The positions of an order's fields in the second word of a [`Body`], above a two-bit tag and three flags.
const KEY_SHIFT: u32 = 5;
const ENDPOINT_SHIFT: u32 = 25;
const TIME_LEFT_SHIFT: u32 = 37;
const _: () = assert!(crate::params::MAX_KEYS < 1 << (ENDPOINT_SHIFT - KEY_SHIFT));

/// A user's request. Every call on behalf of the request carries a copy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Order {
    /// The request's id, which stays the same if the user retries. It is 0 for work that no user asked for.
    pub id: u64,
    pub key: u64,
    pub is_write: bool,
    /// Whether `id` is sent as an idempotency key.
    pub is_keyed: bool,
    /// Whether the receiver should undo the request instead of performing it.
    pub is_undo: bool,
    /// The span that caused this call, as in a `traceparent` header.
    pub parent: u64,
    pub endpoint: EndpointId,
    /// The time until the caller's deadline, or 0 if it has sent none. Like `grpc-timeout`, it is relative, so clock
    /// skew does not affect it.
    pub time_left: u32,
}

impl Order {
    pub(crate) fn asking_for(self, line: RequestLine) -> Self {
        Self { endpoint: line.endpoint, is_write: line.is_write.unwrap_or(self.is_write), ..self }
    }

    /// Identifies the node that started the request.
    pub(crate) fn client(self) -> u64 {
        self.id >> crate::node::NODE_SHIFT
    }
}

impl Hash for Order {
    /// Leaves out the optional headers if both are unset, because stored trace hashes do not cover them.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.id, self.key, self.is_write, self.is_keyed, self.is_undo, self.parent).hash(state);
        if self.endpoint > 0 || self.time_left > 0 {
            (self.endpoint, self.time_left).hash(state);
        }
    }
}

/// A value in a store, a message in a queue, or a request in a load balancer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Stored {
    Order(Order),
    /// A cached copy of the value that the request with this id wrote.
    Copy(u64),
    /// A deleted value. Not every store offers a delete.
    Deleted,
}

impl From<Stored> for Body {
    fn from(stored: Stored) -> Self {
        match stored {
            Stored::Order(Order { id, key, is_write, is_keyed, is_undo, parent, endpoint, time_left }) => {
                let flags = u64::from(is_write) << 2 | u64::from(is_keyed) << 3 | u64::from(is_undo) << 4;
                let headers = u64::from(endpoint) << ENDPOINT_SHIFT | u64::from(time_left) << TIME_LEFT_SHIFT;
                Self([id, headers | key << KEY_SHIFT | flags, parent])
            }
            Stored::Copy(version) => Self([version, 1, 0]),
            Stored::Deleted => Self([0, 2, 0]),
        }
    }
}

impl From<Body> for Stored {
    fn from(Body([id, packed, parent]): Body) -> Self {
        let flag = |bit: u32| packed >> bit & 1 == 1;
        match packed & 3 {
            0 => Self::Order(Order {
                id,
                key: (packed % (1 << ENDPOINT_SHIFT)) >> KEY_SHIFT,
                endpoint: ((packed % (1 << TIME_LEFT_SHIFT)) >> ENDPOINT_SHIFT) as EndpointId,
                time_left: (packed >> TIME_LEFT_SHIFT) as u32,
                is_write: flag(2),
                is_keyed: flag(3),
                is_undo: flag(4),
                parent,
            }),
            1 => Self::Copy(id),
            _ => Self::Deleted,
        }
    }
}

/// A call's operation. A *version* is the id of the request that wrote a value, or 0 for the initial value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Ask {
    Call,
    /// Reads this row of a store.
    Read(u64),
    /// Writes the order to this row of a store.
    Write(u64),
    /// Deletes this row of a store, or this key of a cache.
    Delete(u64),
    Publish,
    Get,
    /// Stores a value in a cache. With a lease of 0, it does so unconditionally.
    Set {
        version: u64,
        lease: u64,
    },
    /// The first phase of the transaction with this id.
    Prepare(u64),
    /// The second phase.
    Decide {
        transaction: u64,
        commits: bool,
    },
    /// A lookup that neither takes a lease nor waits for one, because its caller will not fill the key.
    Peek,
    /// Gives up this lease without filling the key.
    Release(u64),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Answer {
    Done,
    /// A store's row, or `None` if it was never written.
    Row(Option<Stored>),
    Hit {
        version: u64,
        expires: bool,
    },
    /// A cache miss. The lease is 0 if the cache grants none.
    Miss {
        lease: u64,
    },
    /// Another caller holds the key's lease and is about to fill it.
    Leased,
    Failed(Cause),
    Refused(Refusal),
}

/// The reason for which a database server turns a client away.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Refusal {
    TooManyConnections,
    ReadOnly,
}

/// A message about a connection to a database server. A connection's id is the ticket of the attempt that opened it.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) enum Session {
    Open(u64),
    Opened(u64),
    Close(u64),
    /// The server has been demoted, or promoted again. It stands for the server's own check of each write, so the
    /// client uses it only to send [`Self::Write`].
    ReadOnly(bool),
    /// A write with this ticket on a connection that is read-only.
    Write(u64),
}

impl Answer {
    pub(crate) fn is_ok(self) -> bool {
        !matches!(self, Self::Failed(_) | Self::Refused(_))
    }
}

/// A message between two nodes of the front. The ticket is the id of the attempt's span.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) enum Wire {
    /// The order's `parent` is the ticket.
    Request(Ask, Order),
    Response {
        ticket: u64,
        answer: Answer,
    },
    /// A health check with this ticket.
    HealthCheck(u64),
    Session(Session),
}

netsplit_parts::messages! {
    /// The appearance of each message, which depends on its content.
    pub(crate) enum Kind {
        Request: Client Circle,
        /// A successful response.
        Response: Client HollowCircle,
        /// A failed response.
        Error: Vote HollowTriangle,
        /// A request to undo an earlier one.
        Compensation: Data Diamond,
        /// A cache lookup.
        Get: Data Circle,
        /// A value for a cache.
        Set: Data Square,
        /// An invalidation.
        Delete: Data HollowSquare,
        /// A cached value.
        Hit: Data TickSquare,
        /// The answer that a key is not cached.
        Miss: Data HollowCircle,
        /// The first phase of a two-phase commit.
        Prepare: VoteRequest Diamond,
        /// The decision to commit.
        Commit: Append Square,
        /// The decision to abort.
        Abort: Append HollowSquare,
    }
}

impl Message for Wire {
    fn kind(&self) -> u8 {
        let kind = match self {
            Self::Request(Ask::Get | Ask::Peek, _) => Kind::Get,
            Self::Request(Ask::Set { .. }, _) => Kind::Set,
            Self::Request(Ask::Delete(_) | Ask::Release(_), _) => Kind::Delete,
            Self::Request(Ask::Prepare(_), _) => Kind::Prepare,
            Self::Request(Ask::Decide { commits: true, .. }, _) => Kind::Commit,
            Self::Request(Ask::Decide { .. }, _) => Kind::Abort,
            Self::Request(_, order) if order.is_undo => Kind::Compensation,
            Self::Session(Session::Opened(_) | Session::ReadOnly(_)) => Kind::Response,
            Self::Request(..) | Self::HealthCheck(_) | Self::Session(_) => Kind::Request,
            Self::Response { answer, .. } if !answer.is_ok() => Kind::Error,
            Self::Response { answer: Answer::Hit { .. }, .. } => Kind::Hit,
            Self::Response { answer: Answer::Miss { .. } | Answer::Leased, .. } => Kind::Miss,
            Self::Response { .. } => Kind::Response,
        };
        kind.place()
    }

    fn digest(&self) -> u64 {
        digest::hashed(self)
    }
}
