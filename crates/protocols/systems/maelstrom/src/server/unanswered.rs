//! Remembers the requests that a program has read and not answered.
//!
//! A node cannot tell why its RPC has timed out, so the interpreter only advises it to catch the error. The testbed can,
//! and a handler that never replies needs another fix.

use std::collections::VecDeque;

use netsplit_interpreter::UNHANDLED_RPC_ADVICE;
use netsplit_sim::NodeId;

use crate::journal::Failure;
use crate::member::Member;
use crate::message::Packet;

/// Older requests are forgotten. A timeout of one of those gets the interpreter's advice.
const MAX_REQUESTS: usize = 500;

/// The sender and the `msg_id` of each unanswered request from a server, oldest first.
#[derive(Clone, Default)]
pub(super) struct Unanswered(VecDeque<(NodeId, u64)>);

/// Returns a number in a message's body. Many messages lack the field, and need no parsing.
fn number_in(packet: &Packet, field: &str) -> Option<u64> {
    if packet.line().contains(field) { packet.body()[field].as_u64() } else { None }
}

impl Unanswered {
    pub(super) fn receive(&mut self, packet: &Packet) {
        if let Some(msg_id) = number_in(packet, "msg_id") {
            if self.0.len() == MAX_REQUESTS {
                self.0.pop_front();
            }
            self.0.push_back((packet.src, msg_id));
        }
    }

    pub(super) fn send(&mut self, dest: NodeId, packet: &Packet) {
        if self.0.iter().any(|(sender, _)| *sender == dest)
            && let Some(msg_id) = number_in(packet, "in_reply_to")
        {
            self.0.retain(|request| *request != (dest, msg_id));
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.0.len() * size_of::<(NodeId, u64)>()
    }
}

impl Failure {
    /// Replaces the advice for an RPC that has timed out, if its receiver has read the request and has not replied.
    pub(crate) fn with_cause_of_timeout(mut self, members: &[Member]) -> Self {
        let explain = |(dest, request): (NodeId, Packet)| {
            let receiver = members.get(dest.index())?.server()?;
            let name = receiver.directory.name(dest);
            let error = self.crash.message.strip_suffix(UNHANDLED_RPC_ADVICE)?;
            let is_ignored = error.contains(&format!("{name} did not answer"))
                && receiver.unanswered.0.contains(&(request.src, number_in(&request, "msg_id")?));
            let advice = "Check that its handler calls node.reply, and what it waits for first.";
            is_ignored.then(|| format!("{error}{name} received the request and did not reply. {advice}"))
        };
        if let Some(message) = self.expired_request.take().and_then(explain) {
            self.crash.message = message;
        }
        self
    }
}
