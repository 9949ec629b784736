//! The simulated client that runs the workload against every system, and the messages that it exchanges with
//! servers.
//!
//! An *operation* is one entry in the history, such as a write. The client makes one or more *attempts* at
//! it, each with its own timeout. Within an attempt, it may follow redirects from server to server.
//!
//! A server receives a [`Request`] and sends back a [`Reply`] with the same operation number and attempt.
//! [`Client`] is the state machine, [`ClientConfig`] adapts it to a product's driver, and [`crate::host`]
//! adds clients to a cluster.

mod arguments;
mod config;
mod driver;
mod generator;
pub mod lock;
mod readers;

pub use arguments::UNIQUE_ELEMENT;
pub use config::{ClientConfig, Route};
pub use driver::{Client, ClientCtx, ClientTimer, OpenOperation, ScheduleBacklog};
pub use generator::is_manual;
pub(crate) use generator::{FIRST_MANUAL_SERIES, split_operation_number};
pub use readers::{NearestServers, Readers};

use netsplit_sim::NodeId;
use netsplit_sim::declare::{MessageKind, Role, Shape};
use netsplit_sim::digest;
use netsplit_sim::history::{Cause, Function, Operation};
use netsplit_sim::node::{Context, Message};
use netsplit_sim::telemetry::{Exchange, status_of};
use netsplit_sim::time::Nanos;

/// The name of a note's argument. A client that needs several matching replies writes a note as it accepts them, with
/// this argument once for each sender. An explanation then names all of them instead of only the last.
pub const REPLIER_ARG: &str = "replier";

/// One attempt of a client's operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The client that expects the reply.
    pub client: NodeId,
    /// The operation. Its number and the client identify it across attempts.
    pub operation: Operation,
    /// The number of earlier attempts.
    pub attempt: u32,
    /// A random draw for sampling the service time. Each server applies its own distribution to it, so an
    /// expensive request is expensive on any server.
    ///
    /// If the servers have [cores](netsplit_sim::composite::set_cores), it is the query time (ns) instead.
    pub work_draw: u64,
    /// The highest [`Reply::session`] that the client has received, or 0. It may instead be [`ASKING`], or,
    /// with [`ClientConfig::sends_timestamps`], the operation's timestamp (µs). With
    /// [`NearestServers::with_fallback`], it holds the servers that the client cannot reach.
    pub session: u64,
    /// The client's timeout, or 0 unless [`ClientConfig::sends_timeout`] is set.
    pub timeout: Nanos,
}

impl Request {
    /// Sends `answer` to the client, without a [session](Reply::session).
    pub fn reply<M, T, W>(&self, answer: Answer, ctx: &mut Context<'_, M, T, W>)
    where
        M: Message + From<ClientMessage>,
        T: Copy,
    {
        let reply = Reply { number: self.operation.number, attempt: self.attempt, answer, session: 0 };
        ctx.send(self.client, ClientMessage::Reply(reply).into());
    }
}

/// A value of [`Request::session`] that marks a request as deliberately sent to this server, like Redis
/// Cluster's `ASKING` command.
///
/// With [`ClientConfig::marks_asking`], the client sets it when following [`Answer::RedirectOnce`]. With a
/// [`ClientConfig::selection_timeout`], it sets it on a manual operation that names its server.
pub const ASKING: u64 = u64::MAX;

/// Consecutive [slots](ClientConfig::slot) that one server owns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlotRange {
    first: u64,
    last: u64,
    owner: NodeId,
}

impl SlotRange {
    /// Creates the range from `first` to `last`, inclusive.
    pub fn new(first: u64, last: u64, owner: NodeId) -> Self {
        Self { first, last, owner }
    }
}

/// The result of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// The operation succeeded, with the result that its [`Function`] defines. A list is passed as a handle
    /// from [`netsplit_sim::Context::store_list`].
    Ok(Option<u64>),
    /// The request failed and definitely had no effect.
    Refused(Cause),
    /// The client should send this and later requests to the given node, or to any other node if there is
    /// none.
    Redirect(Option<NodeId>),
    /// The client should send only this request to the given node, because the key is migrating there.
    RedirectOnce(NodeId),
    /// The server stopped waiting for the result. The operation may have taken effect, or may still do so.
    Unknown(Cause),
}

impl Answer {
    /// Returns the HTTP status under which monitoring counts this answer.
    pub fn status(self) -> u16 {
        match self {
            Self::Ok(_) => 200,
            Self::Redirect(_) | Self::RedirectOnce(_) => 307,
            Self::Refused(cause) | Self::Unknown(cause) => status_of(cause),
        }
    }
}

/// A server's reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// The number of the request's operation.
    pub number: u64,
    /// The request's attempt.
    pub attempt: u32,
    pub answer: Answer,
    /// The version that the client has now seen, for session guarantees, or 0 if the system has none.
    pub session: u64,
}

/// A message between a client and a server. Systems usually wrap it in an
/// [`Envelope`](crate::host::Envelope).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientMessage {
    /// A request to a server.
    Request(Request),
    Reply(Reply),
    /// Tells a server that the client has stopped waiting for the operation with this number.
    Cancel {
        client: NodeId,
        number: u64,
        attempt: u32,
    },
}

/// The index of [`ClientMessage::Request`] in every system's table of message kinds.
pub const REQUEST_KIND: u8 = 0;
/// The index of [`ClientMessage::Reply`] in every system's table of message kinds.
pub(crate) const REPLY_KIND: u8 = 1;
/// The index of [`ClientMessage::Cancel`] if a system's clients cancel. It takes the first of the servers'
/// kinds.
const CANCEL_KIND: u8 = 2;

/// The request and reply kinds, which start the message table of a system that stores data.
pub const REQUESTS: &[MessageKind] = &[
    MessageKind::new("Client request", Role::Client, Shape::Circle),
    MessageKind::new("Reply", Role::Client, Shape::HollowCircle),
];
/// Like [`REQUESTS`], for a system whose clients submit jobs.
pub const JOBS: &[MessageKind] = &[
    MessageKind::new("Job", Role::Client, Shape::Circle),
    MessageKind::new("Reply", Role::Client, Shape::HollowCircle),
];

impl Message for ClientMessage {
    fn kind(&self) -> u8 {
        match self {
            Self::Request(_) => REQUEST_KIND,
            Self::Reply(_) => REPLY_KIND,
            Self::Cancel { .. } => CANCEL_KIND,
        }
    }
    #[inline(never)]
    fn exchange(&self) -> Option<Exchange> {
        let id = generator::attempt_key;
        match self {
            Self::Request(request) => {
                Some(Exchange::Request { request: id(request.operation.number, request.attempt) })
            }
            Self::Reply(reply) => Some(Exchange::Response {
                request: id(reply.number, reply.attempt),
                status: reply.answer.status(),
            }),
            Self::Cancel { .. } => None,
        }
    }
    // The leading numbers are tags that tell the variants apart. Golden hashes depend on them.
    fn digest(&self) -> u64 {
        match self {
            Self::Cancel { client, number, attempt } => {
                digest::of(&[3, u64::from(client.0), *number, u64::from(*attempt)])
            }
            // The timeout is hashed only if the request carries one.
            Self::Request(request) if request.timeout > 0 => {
                digest::of(&[4, request.timeout, Self::Request(Request { timeout: 0, ..*request }).digest()])
            }
            Self::Request(request) => digest::of(&[
                1,
                u64::from(request.client.0),
                request.operation.number,
                function_code(request.operation.function),
                request.operation.key,
                request.operation.value,
                request.operation.expected,
                u64::from(request.attempt),
                request.session,
            ]),
            Self::Reply(reply) => {
                let (tag, value) = match reply.answer {
                    Answer::Ok(None) => (1, 0),
                    Answer::Ok(Some(value)) => (2, value),
                    Answer::Refused(cause) => (3, cause as u64),
                    Answer::Redirect(node) => (4, node.map_or(0, |node| u64::from(node.0) + 1)),
                    Answer::RedirectOnce(node) => (5, u64::from(node.0)),
                    Answer::Unknown(cause) => (6, cause as u64),
                };
                digest::of(&[2, reply.number, u64::from(reply.attempt), tag, value, reply.session])
            }
        }
    }
}

/// Returns the request number after `last` for a node that sends requests of its own, such as a router. These
/// numbers are unrelated to those of the workload's clients.
///
/// The high 32 bits are the node's incarnation, and the low 32 count its requests from 1. So after a restart,
/// servers do not mistake a new request for a duplicate, and a late reply matches no new request.
pub fn next_number(last: u64, incarnation: u32) -> u64 {
    let incarnation_start = u64::from(incarnation) << 32;
    last.max(incarnation_start) + 1
}

/// Returns the number that represents `function` in digests.
pub(crate) fn function_code(function: Function) -> u64 {
    function as u64
}
