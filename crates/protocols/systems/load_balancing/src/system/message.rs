//! The messages between routers, balancers, backends and the database.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::declare::{MessageKind, Role, Shape};
use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::Message;
use netsplit_sim::telemetry::Exchange;
use netsplit_sim::time::Nanos;

use super::params::Check;
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::host::Envelope;
use netsplit_parts::messages;

/// A backend's response with status 429. NGINX, HAProxy and Envoy pass it on like a success: it is not among the
/// 5xx responses that they retry or count against a backend.
pub(super) const THROTTLED: Answer = Answer::Ok(Some(429));

/// A request on its way to a backend or to the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Work {
    /// The sender's id for this request.
    pub(crate) ticket: u64,
    pub(crate) request: Request,
    /// The remaining timeout in nanoseconds, or 0 if no deadline is propagated.
    pub(crate) timeout: Nanos,
    /// The backend and ticket of the other copy of a tied request.
    pub(crate) twin: Option<(NodeId, u64)>,
}

impl Work {
    /// Creates the work for a deep health check, which is processed like a request.
    pub(crate) fn probe(number: u64, random: u64) -> Self {
        let operation = Operation { number, function: Function::Call, key: 0, value: 0, expected: 0 };
        let client = NodeId(u32::MAX);
        let request = Request { client, operation, attempt: 0, work_draw: random, session: 0, timeout: 0 };
        Self { ticket: number, request, timeout: 0, twin: None }
    }
}

messages! {
    /// Between balancers, backends, routers and the database.
    pub enum Hop {
        /// Cancels the sender's request with this ticket. If a balancer is given, it cancels that balancer's
        /// tied copy instead, because the sender has started the other copy.
        Cancel(u64, Option<NodeId>): Vote HollowTriangle,
        /// A request for a backend or the database.
        Forward(Work): Client Circle,
        /// The response for this ticket, or `None` if the request was a tied copy that was dropped.
        Response(u64, Option<Answer>): Client HollowCircle,
        /// The SYN of a connection for the request with this ticket.
        Connect(u64): Client Diamond,
        /// The SYN-ACK, which the backend's kernel sends however busy or frozen the process is.
        Accepted(u64): Client Triangle,
        /// A backend joins (true) or wants no more requests (false), with its incarnation.
        Register(bool, u32): Gossip Hexagon,
        /// A health check: its number, its kind, and the draw for the work that a deep check costs.
        Probe(u64, Check, u64): Append HollowSquare (heartbeat),
        /// The result of the health check with this number.
        ProbeResponse(u64, bool): Append TickSquare "Probe answer",
        /// Reports that a backend is idle.
        Idle: Gossip Hexagon,
        /// How many requests a balancer has open at each backend.
        View(Arc<[u32]>): Gossip Hexagon,
    } by hand
}

/// The kinds of message between clients and balancers. Clients and servers share `client::CANCEL_KIND`.
const REQUESTS: &[MessageKind] = &[
    MessageKind::new("Request", Role::Client, Shape::Circle),
    MessageKind::new("Reply", Role::Client, Shape::HollowCircle),
];

pub(crate) const MESSAGES: &[MessageKind] =
    &concat_kinds::<{ REQUESTS.len() + Hop::KINDS.len() }>(&[REQUESTS, Hop::KINDS]);

impl Message for Hop {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn exchange(&self) -> Option<Exchange> {
        match self {
            Self::Forward(work) => Some(Exchange::Request { request: work.ticket }),
            Self::Response(ticket, Some(THROTTLED)) => {
                Some(Exchange::Response { request: *ticket, status: 429 })
            }
            Self::Response(ticket, Some(answer)) => {
                Some(Exchange::Response { request: *ticket, status: answer.status() })
            }
            _ => None,
        }
    }
    /// Written by hand to keep the trace hashes from before digests were derived.
    fn digest(&self) -> u64 {
        let tag = u64::from(self.kind()) + 16;
        match self {
            Self::Cancel(ticket, None) => digest::of(&[tag, *ticket]),
            Self::Cancel(ticket, Some(owner)) => digest::of(&[tag, *ticket, u64::from(owner.0) + 1]),
            Self::Forward(work) => {
                let twin = work.twin.map_or(0, |(node, ticket)| ticket ^ u64::from(node.0 + 1) << 40);
                let request = ClientMessage::Request(work.request).digest();
                digest::of(&[tag, work.ticket, work.timeout, twin, request])
            }
            Self::Response(ticket, answer) => {
                let answer = match answer {
                    Some(Answer::Ok(_)) => 0,
                    Some(Answer::Refused(cause)) => *cause as u64 + 1,
                    Some(Answer::Redirect(_) | Answer::RedirectOnce(_) | Answer::Unknown(_)) => u64::MAX,
                    None => u64::MAX - 1,
                };
                digest::of(&[tag, *ticket, answer])
            }
            Self::Connect(ticket) | Self::Accepted(ticket) => digest::of(&[tag, *ticket]),
            Self::Register(joins, incarnation) => {
                digest::of(&[tag, u64::from(*incarnation) << 1 | u64::from(*joins)])
            }
            Self::Probe(number, kind, random) => digest::of(&[tag, *number, *kind as u64, *random]),
            Self::ProbeResponse(number, is_success) => digest::of(&[tag, *number, u64::from(*is_success)]),
            Self::Idle => tag,
            Self::View(open) => Digest::new().add(tag).all(open.iter().map(|n| u64::from(*n))).end(),
        }
    }
}

/// Any message of this pattern.
pub type Wire = Envelope<Hop>;
