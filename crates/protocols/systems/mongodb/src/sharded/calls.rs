//! Remote calls to the primaries of other replica sets, with primary discovery and retries.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::message::{Command, Response, Sharded};
use super::{Member, Plan, Timer};
use netsplit_parts::client::next_number;
use netsplit_parts::host::Envelope;

/// The timeout after which a call is retried on the next member.
const CALL_TIMEOUT: Nanos = 5 * SECOND;
/// The delay before retrying a set whose primary is unknown.
const RETRY_DELAY: Nanos = 100 * MILLISECOND;

#[derive(Clone, Debug)]
struct Call {
    number: u64,
    set: u8,
    command: Command,
    /// When the call is retried (elapsed ns).
    retry_at: Nanos,
    /// Whether the current attempt has had no response.
    is_unanswered: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Calls {
    last_number: u64,
    pending: Vec<Call>,
    /// Each set's last known term and primary.
    primaries: Vec<(u64, NodeId)>,
}

impl Calls {
    pub(super) fn new(plan: &Plan) -> Self {
        Self {
            last_number: 0,
            pending: Vec::new(),
            primaries: plan.sets.iter().map(|set| (1, set[0])).collect(),
        }
    }

    /// The primary of a set, as far as this node knows.
    pub(super) fn primary(&self, set: u8) -> NodeId {
        self.primaries[usize::from(set)].1
    }

    /// Sends a command to the primary of a set.
    pub(super) fn call(&mut self, set: u8, command: Command, ctx: &mut Ctx<'_, Member>) {
        self.last_number = next_number(self.last_number, ctx.incarnation());
        self.pending.push(Call { number: self.last_number, set, command, retry_at: 0, is_unanswered: true });
        self.send(self.pending.len() - 1, ctx);
    }

    fn send(&mut self, index: usize, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let call = &mut self.pending[index];
        (call.retry_at, call.is_unanswered) = (now + CALL_TIMEOUT, true);
        ctx.set_timer(CALL_TIMEOUT, Timer::RetryCall(call.number));
        let (number, to) = (call.number, self.primaries[usize::from(call.set)].1);
        ctx.send(to, Envelope::Server(Sharded::Command(number, self.pending[index].command.clone())));
    }

    /// Handles a response. Returns the original command if the response completes the call.
    pub(super) fn handle_response(
        &mut self,
        from: NodeId,
        number: u64,
        response: &Response,
        plan: &Plan,
        ctx: &mut Ctx<'_, Member>,
    ) -> Option<Command> {
        let index = self.pending.iter().position(|call| call.number == number)?;
        if let Response::NotPrimary(hint) = response {
            let set = self.pending[index].set;
            self.switch_primary(set, from, *hint, plan);
            (self.pending[index].retry_at, self.pending[index].is_unanswered) =
                (ctx.elapsed() + RETRY_DELAY, false);
            ctx.set_timer(RETRY_DELAY, Timer::RetryCall(number));
            return None;
        }
        Some(self.pending.remove(index).command)
    }

    /// Records that `from` is not the primary, and switches to `hint` or else to the next member.
    pub(super) fn switch_primary(&mut self, set: u8, from: NodeId, hint: Option<NodeId>, plan: &Plan) {
        let cached = &mut self.primaries[usize::from(set)];
        if cached.1 == from {
            let members = &plan.sets[usize::from(set)];
            let next =
                members.iter().position(|node| *node == from).map_or(0, |index| (index + 1) % members.len());
            cached.1 = hint.unwrap_or(members[next]);
        }
    }

    /// Handles a new primary's announcement by resending that set's pending calls.
    pub(super) fn handle_hello(&mut self, from: NodeId, set: u8, term: u64, ctx: &mut Ctx<'_, Member>) {
        if term < self.primaries[usize::from(set)].0 {
            return;
        }
        self.primaries[usize::from(set)] = (term, from);
        for index in 0..self.pending.len() {
            if self.pending[index].set == set {
                self.send(index, ctx);
            }
        }
    }

    pub(super) fn retry(&mut self, number: u64, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
        let Some(index) = self.pending.iter().position(|call| call.number == number) else { return };
        if self.pending[index].retry_at <= ctx.elapsed() {
            let set = self.pending[index].set;
            // A member that did not answer may be down. After a "not primary" response, the target has
            // already changed.
            if self.pending[index].is_unanswered {
                self.switch_primary(set, self.primary(set), None, plan);
            }
            self.send(index, ctx);
        }
    }

    pub(super) fn handle_disconnect(&mut self, peer: NodeId, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
        for set in 0..plan.sets.len() as u8 {
            if self.primary(set) == peer {
                self.switch_primary(set, peer, None, plan);
                for call in self.pending.iter_mut().filter(|call| call.set == set) {
                    (call.retry_at, call.is_unanswered) = (ctx.elapsed() + RETRY_DELAY, false);
                    ctx.set_timer(RETRY_DELAY, Timer::RetryCall(call.number));
                }
            }
        }
    }

    /// Keeps only the calls that match `predicate`.
    pub(super) fn retain(&mut self, predicate: impl Fn(&Command) -> bool) {
        self.pending.retain(|call| predicate(&call.command));
    }

    pub(super) fn digest(&self) -> u64 {
        let open = self.pending.iter().flat_map(|call| [call.number, digest::hashed(&call.command)]);
        let primaries = self.primaries.iter().map(|(term, node)| term << 32 | u64::from(node.0));
        Digest::new().add(self.last_number).all(open).all(primaries).end()
    }
}
