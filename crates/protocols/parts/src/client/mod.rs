//! Clients: arrivals, operations, timeouts, retries, sessions. Hosted as a part by each algorithm's client node.
//!
//! The messages are here; [`Client`] is the state machine, [`ClientConfig`] what all clients of a run share.

mod config;
mod driver;
pub mod lock;
mod operations;
mod readers;
mod special;

pub use config::{ClientConfig, Route};
pub use driver::{Client, ClientCtx, ClientTimer};
pub use operations::{is_by_hand, next_number};
pub use readers::{Near, Readers};
pub use special::OWN;

use netsplit_sim::NodeId;
use netsplit_sim::declare::{MessageKind, Role, Shape};
use netsplit_sim::digest;
use netsplit_sim::history::{Cause, Function, Operation};
use netsplit_sim::node::Message;
use netsplit_sim::time::Nanos;

use crate::declare::looks;

/// A client's request. `work` is the operation's own quantile word of service demand: whichever server
/// handles it applies its own distribution to the same word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// Who asks.
    pub client: NodeId,
    /// The operation; its number and the client name it.
    pub operation: Operation,
    /// 0 for the first attempt.
    pub attempt: u32,
    /// Quantile word of the service demand.
    pub work: u64,
    /// Highest version this session has seen (0 where the algorithm has none); sent with reads. Or [`ASKING`]. With
    /// [`ClientConfig::timestamps`] it is the operation's timestamp instead (µs).
    pub session: u64,
    /// How long the client will wait for the answer (ns); 0 where it does not say.
    pub patience: Nanos,
}

/// What stands in the place of a session where a client asks because of [`Answer::Once`], and says so
/// ([`ClientConfig::says_once`]). With a [`ClientConfig::selection_timeout`] it marks a request that a person addressed to
/// this very server.
pub const ASKING: u64 = u64::MAX;

/// What a server answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// Done, with the answer that the function has ([`Function`]); a list goes by its name ([`netsplit_sim::Context::keep`]).
    Ok(Option<u64>),
    /// Not done, for this reason; surely without effect.
    Refused(Cause),
    /// Not here: ask this node (or, without one, another), from now on.
    Redirect(Option<NodeId>),
    /// Ask this node, but only this time: the key is on its way there.
    Once(NodeId),
    /// Perhaps done, now or later: the server stopped waiting to know it.
    Unsure(Cause),
}

/// A server's reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reply {
    /// Number of the operation.
    pub number: u64,
    /// Attempt that it answers.
    pub attempt: u32,
    /// The answer.
    pub answer: Answer,
    /// Version that the session has now seen, or 0.
    pub session: u64,
}

/// What clients and servers exchange; an algorithm wraps it into its own message type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientMessage {
    /// To a server.
    Request(Request),
    /// To a client.
    Reply(Reply),
    /// To a server: this client no longer waits for this attempt of its operation of this number.
    Cancel(NodeId, u64, u32),
}

/// Index of [`ClientMessage::Request`] in every algorithm's table of message kinds.
pub const REQUEST_KIND: u8 = 0;
/// Index of [`ClientMessage::Reply`] in every algorithm's table of message kinds.
pub const REPLY_KIND: u8 = 1;
/// Index of [`ClientMessage::Cancel`], in the tables of those algorithms whose clients cancel: the servers' own first.
pub const CANCEL_KIND: u8 = 2;

/// How the clients' messages look where they ask for data: the first rows of every table of message kinds.
pub const REQUESTS: &[MessageKind] = &[
    looks("Client request", Role::Client, Shape::Circle),
    looks("Reply", Role::Client, Shape::HollowCircle),
];
/// The same where they ask for work.
pub const JOBS: &[MessageKind] =
    &[looks("Job", Role::Client, Shape::Circle), looks("Reply", Role::Client, Shape::HollowCircle)];

impl Message for ClientMessage {
    fn kind(&self) -> u8 {
        match self {
            Self::Request(_) => REQUEST_KIND,
            Self::Reply(_) => REPLY_KIND,
            Self::Cancel(..) => CANCEL_KIND,
        }
    }
    fn digest(&self) -> u64 {
        match self {
            Self::Cancel(client, number, attempt) => {
                digest::of(&[3, u64::from(client.0), *number, u64::from(*attempt)])
            }
            Self::Request(r) if r.patience > 0 => {
                digest::of(&[4, r.patience, Self::Request(Request { patience: 0, ..*r }).digest()])
            }
            Self::Request(r) => digest::of(&[
                1,
                u64::from(r.client.0),
                r.operation.number,
                function_word(r.operation.function),
                r.operation.key,
                r.operation.value,
                r.operation.expected,
                u64::from(r.attempt),
                r.session,
            ]),
            Self::Reply(r) => {
                let (tag, value) = match r.answer {
                    Answer::Ok(None) => (1, 0),
                    Answer::Ok(Some(value)) => (2, value),
                    Answer::Refused(cause) => (3, cause as u64),
                    Answer::Redirect(node) => (4, node.map_or(0, |n| u64::from(n.0) + 1)),
                    Answer::Once(node) => (5, u64::from(node.0)),
                    Answer::Unsure(cause) => (6, cause as u64),
                };
                digest::of(&[2, r.number, u64::from(r.attempt), tag, value, r.session])
            }
        }
    }
}

/// A function as a word for digests.
#[must_use]
pub fn function_word(function: Function) -> u64 {
    function as u64
}
