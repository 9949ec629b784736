//! Messages between a contender and a server.

use std::sync::Arc;

use netsplit_sim::declare::MessageKind;
use netsplit_sim::digest::{self, Digest};

use super::tree::Path;
use netsplit_parts::messages;

/// Stands for the established connection where a message names a connection attempt.
pub(crate) const CURRENT_CONNECTION: u32 = u32::MAX;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionRequest {
    /// Creates an ephemeral sequential child of the lock.
    Create,
    /// Deletes this child of the lock.
    Delete(u32),
    Close,
    /// Lists the children of the lock.
    Children,
    /// Checks whether this child exists, and sets a watch if it does.
    Exists(u32),
}

/// A message between a contender and a server.
#[derive(Clone, Debug)]
pub enum SessionMessage {
    /// A connect request, with the last zxid that the client has seen. Session 0 asks for a new session.
    Connect { session: u64, zxid: u64, attempt: u32, number: u64 },
    /// The reply to a connect request. `session` is 0 if the session has expired.
    Connected { attempt: u32, session: u64 },
    /// The server refuses this connection attempt, or closes the connection if the value is `CURRENT_CONNECTION`.
    Refused(u32),
    /// A request, with its number.
    Request(u64, SessionRequest),
    /// The reply to the request with this number. `zxid` is the server's latest.
    Reply { number: u64, zxid: u64, answer: u64, children: Arc<[(u32, u64)]> },
    /// A session heartbeat. The server's reply carries its last zxid.
    Ping(u64),
    /// A watch event: the znode, and the zxid that changed it.
    WatchEvent(Path, u64),
}

messages! {
    /// The display categories of [`SessionMessage`] messages.
    enum Category {
        Connect: Client Diamond,
        Request: Client Circle "Session request",
        Reply: Client HollowCircle "Session reply",
        Ping: Client HollowSquare "Session ping" (heartbeat),
        WatchEvent: Gossip Hexagon "Watch event",
    } by hand
}

impl SessionMessage {
    /// The display style of each message kind.
    pub(crate) const KINDS: &'static [MessageKind] = Category::KINDS;

    /// Returns the message's index in [`Self::KINDS`].
    pub(crate) fn place(&self) -> u8 {
        let category = match self {
            Self::Connect { .. } | Self::Connected { .. } | Self::Refused(_) => Category::Connect,
            Self::Request(..) => Category::Request,
            Self::Reply { .. } => Category::Reply,
            Self::Ping(_) => Category::Ping,
            Self::WatchEvent(..) => Category::WatchEvent,
        };
        category.place()
    }

    pub(super) fn digest(&self) -> u64 {
        match self {
            Self::Connect { session, zxid, attempt, number } => {
                digest::of(&[0, *session, *zxid, u64::from(*attempt), *number])
            }
            Self::Connected { attempt, session } => digest::of(&[1, u64::from(*attempt), *session]),
            Self::Refused(attempt) => digest::of(&[2, u64::from(*attempt)]),
            Self::Request(number, request) => {
                let (tag, child) = match request {
                    SessionRequest::Create => (0, 0),
                    SessionRequest::Delete(child) => (1, *child),
                    SessionRequest::Children => (2, 0),
                    SessionRequest::Close => (4, 0),
                    SessionRequest::Exists(child) => (3, *child),
                };
                digest::of(&[3, *number, tag, u64::from(child)])
            }
            Self::Reply { number, zxid, answer, children } => Digest::new()
                .add(4)
                .add(*number)
                .add(*zxid)
                .add(*answer)
                .all(children.iter().map(|(child, owner)| u64::from(*child) ^ owner << 20))
                .end(),
            Self::Ping(zxid) => digest::of(&[5, *zxid]),
            Self::WatchEvent((key, child), zxid) => digest::of(&[6, *key, u64::from(*child), *zxid]),
        }
    }
}
