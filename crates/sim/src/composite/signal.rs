//! Signals: short messages between a member's node and its host.
//!
//! They let one process contain nodes of several members, such as a stream processor's worker and the client with
//! which it reads from a message broker. The host passes signals from one to the other. Signals arrive in order,
//! and are lost only if the process ends.

use super::Body;
use crate::core::port::Outbound;
use crate::node::{Action, Context, Message};

/// The id of the [`Action`] in which a member's node receives a signal.
pub(crate) const SIGNAL_ACTION: &str = "signal";

/// The contents of a signal. Only its sender and its receiver interpret them.
pub type Words = [u64; 5];

/// A signal as a member's node sends or receives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Signal {
    pub words: Words,
    /// The token of the [`Body`] that it carries, or 0 for none.
    pub token: u64,
}

impl Signal {
    /// Returns the signal that [`Node::act`](crate::Node::act) has received, or `None` for any other action.
    pub fn from_action(action: &Action) -> Option<Self> {
        let (token, words) = action.args.split_last().filter(|_| action.id == SIGNAL_ACTION)?;
        Some(Self { words: words.try_into().ok()?, token: *token })
    }
}

impl<M: Message, T: Copy, W> Context<'_, M, T, W> {
    /// In a member: sends a signal to this node's [host](super::Host::signaled).
    pub fn signal_host(&mut self, signal: Signal) {
        self.core.port.outputs.push((self.me, Outbound::SignalHost(signal)));
    }

    /// In the front: sends a signal to the node that this process hosts in a member.
    pub fn signal_member(&mut self, member: u32, words: Words, body: Option<Body>) {
        self.core.port.outputs.push((self.me, Outbound::SignalMember { member, words, body }));
    }
}
