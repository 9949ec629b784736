//! Notices when a program answers errors with errors, which two nodes can keep up forever.
//!
//! The cause of a real process's output is unknown, and an error need not have an id. So this counts instead: an error
//! answers another one if the node has no other message from that peer left to answer.

use std::collections::BTreeMap;

use netsplit_sim::NodeId;

/// The messages from one peer that have not been answered with an error, since the first error from it.
#[derive(Clone, Copy, Default)]
struct Received {
    errors: u64,
    others: u64,
}

/// The errors that one server has exchanged with other servers and with services.
#[derive(Clone, Default)]
pub(super) struct ErrorExchanges(BTreeMap<NodeId, Received>);

impl ErrorExchanges {
    pub(super) fn receive(&mut self, peer: NodeId, is_error: bool) {
        if is_error {
            self.0.entry(peer).or_default().errors += 1;
        } else if let Some(received) = self.0.get_mut(&peer) {
            received.others += 1;
        }
    }

    /// Notes an error that is sent to `peer`, and returns whether it answers an error.
    pub(super) fn send_error(&mut self, peer: NodeId) -> bool {
        let Some(received) = self.0.get_mut(&peer) else { return false };
        let answers_error = received.others == 0 && received.errors > 0;
        received.others = received.others.saturating_sub(1);
        if answers_error {
            received.errors -= 1;
        }
        answers_error
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.0.len() * 2 * size_of::<(NodeId, Received)>()
    }
}
