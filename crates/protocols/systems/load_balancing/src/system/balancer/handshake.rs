//! The TCP handshake of a try. Each connection retransmits its SYN on its own timer, as Linux does.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::super::message::Hop;
use super::super::tier::{Tier, TierTimer};
use super::call::{ATTEMPT_BITS, AttemptOutcome};
use super::{Balancer, BalancerTimer};
use netsplit_parts::host::Envelope;

/// Seconds that Linux waits after each SYN, 131 in all (ip-sysctl: `tcp_syn_retries` 6, `tcp_syn_linear_timeouts` 4).
const SYN_TIMEOUTS: [u64; 11] = [1, 1, 1, 1, 1, 2, 4, 8, 16, 32, 64];

/// How long to wait for an answer to a SYN that follows `earlier` ones, or nothing if the kernel gives up instead.
pub(super) fn syn_timeout(earlier: u8) -> Option<Nanos> {
    SYN_TIMEOUTS.get(usize::from(earlier)).map(|seconds| seconds * SECOND)
}

impl Balancer {
    /// Sends the SYN of a try that is still connecting, after `earlier` SYNs went unanswered.
    pub(super) fn connect(&mut self, ticket: u64, earlier: u8, ctx: &mut Ctx<'_, Tier>) {
        let first = self.config.first;
        let call = self.calls.get_mut(ticket >> ATTEMPT_BITS);
        let Some(attempt) = call.and_then(|call| call.connecting(ticket)) else { return };
        let node = NodeId(first + attempt.backend);
        let Some(timeout) = syn_timeout(earlier) else {
            ctx.note(|| Text::new("lb-no-connection").with("node", node));
            return self.finish_attempt(ticket, AttemptOutcome::NoConnection, ctx);
        };
        ctx.send_syn(node, Envelope::Server(Hop::Connect(ticket)));
        let timer = BalancerTimer::RetransmitSyn { ticket, earlier: earlier + 1 };
        attempt.syn_timer = Some(ctx.set_timer(timeout, TierTimer::Balancer(timer)));
    }

    /// The connection is established, so the request can be sent.
    pub(super) fn handle_connected(&mut self, ticket: u64, ctx: &mut Ctx<'_, Tier>) {
        let Some(call) = self.calls.get_mut(ticket >> ATTEMPT_BITS) else { return };
        let request = call.request;
        let twin = call.twin;
        let expires = call.expires;
        let Some(attempt) = call.connecting(ticket) else { return };
        if let Some(timer) = attempt.syn_timer.take() {
            ctx.cancel(timer);
        }
        attempt.sent = true;
        let attempt = *attempt;
        self.forward(&request, &attempt, twin, expires, ctx);
    }
}
