//! The messages between a session and the database.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use netsplit_parts::messages;

use crate::outcome::Outcome;

messages! {
    pub(crate) enum Wire {
        Statement(Request): Client Circle "SQL",
        Response(RequestId, Outcome): Client HollowCircle,
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Request {
    pub id: RequestId,
    pub text: Arc<str>,
    /// The session's setting, with which a new connection starts.
    pub autocommits: bool,
}

/// Leaves out what follows from the earlier statements, so that the trace hashes in links stay valid.
impl Hash for Request {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.id, &self.text).hash(state);
    }
}

/// Identifies a request of one session. Later requests have greater ids.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct RequestId {
    /// The session's incarnation, and the number of its earlier connections.
    pub connection: (u32, u32),
    /// The number of earlier requests on that connection. The first one opens it.
    pub sequence: u32,
}
