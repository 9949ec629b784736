//! Remote calls to the primaries of other replica sets, with primary discovery and retries.

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::message::{Ask, Sharded, Told};
use super::{Member, Plan, Timer};
use netsplit_parts::client::next_number;
use netsplit_parts::host::Envelope;

/// The timeout after which a call is retried on the next member.
const SILENCE: Nanos = 5 * SECOND;
/// The delay before retrying a set whose primary is unknown.
const PAUSE: Nanos = 100 * MILLISECOND;

#[derive(Clone, Debug)]
struct Call {
    number: u64,
    set: u8,
    ask: Ask,
    /// When the call is retried (elapsed ns).
    due: Nanos,
    /// Whether the current attempt has had no response.
    silent: bool,
}

/// A node's pending calls.
#[derive(Clone, Debug)]
pub struct Calls {
    number: u64,
    open: Vec<Call>,
    /// Each set's last known term and primary.
    primaries: Vec<(u64, NodeId)>,
}

impl Calls {
    pub(super) fn new(plan: &Plan) -> Self {
        Self { number: 0, open: Vec::new(), primaries: plan.sets.iter().map(|set| (1, set[0])).collect() }
    }

    /// The primary of a set, as far as this node knows.
    pub(super) fn primary(&self, set: u8) -> NodeId {
        self.primaries[usize::from(set)].1
    }

    /// Sends a command to the primary of a set.
    pub(super) fn ask(&mut self, set: u8, ask: Ask, ctx: &mut Ctx<'_, Member>) {
        self.number = next_number(self.number, ctx.incarnation());
        self.open.push(Call { number: self.number, set, ask, due: 0, silent: true });
        self.send(self.open.len() - 1, ctx);
    }

    fn send(&mut self, at: usize, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let call = &mut self.open[at];
        (call.due, call.silent) = (now + SILENCE, true);
        ctx.set_timer(SILENCE, Timer::Again(call.number));
        let (number, to) = (call.number, self.primaries[usize::from(call.set)].1);
        ctx.send(to, Envelope::Server(Sharded::Ask(number, self.open[at].ask.clone())));
    }

    /// Handles a response. Returns the original command if the response completes the call.
    pub(super) fn told(
        &mut self,
        from: NodeId,
        number: u64,
        told: &Told,
        plan: &Plan,
        ctx: &mut Ctx<'_, Member>,
    ) -> Option<Ask> {
        let at = self.open.iter().position(|call| call.number == number)?;
        if let Told::NotPrimary(hint) = told {
            let set = self.open[at].set;
            self.elsewhere(set, from, *hint, plan);
            (self.open[at].due, self.open[at].silent) = (ctx.elapsed() + PAUSE, false);
            ctx.set_timer(PAUSE, Timer::Again(number));
            return None;
        }
        Some(self.open.remove(at).ask)
    }

    /// Records that `from` is not the primary, and switches to `hint` or else to the next member.
    pub(super) fn elsewhere(&mut self, set: u8, from: NodeId, hint: Option<NodeId>, plan: &Plan) {
        let known = &mut self.primaries[usize::from(set)];
        if known.1 == from {
            let members = &plan.sets[usize::from(set)];
            let next = members.iter().position(|node| *node == from).map_or(0, |at| (at + 1) % members.len());
            known.1 = hint.unwrap_or(members[next]);
        }
    }

    /// Handles a new primary's announcement by resending that set's pending calls.
    pub(super) fn hello(&mut self, from: NodeId, set: u8, term: u64, ctx: &mut Ctx<'_, Member>) {
        if term < self.primaries[usize::from(set)].0 {
            return;
        }
        self.primaries[usize::from(set)] = (term, from);
        for at in 0..self.open.len() {
            if self.open[at].set == set {
                self.send(at, ctx);
            }
        }
    }

    pub(super) fn again(&mut self, number: u64, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
        let Some(at) = self.open.iter().position(|call| call.number == number) else { return };
        if self.open[at].due <= ctx.elapsed() {
            let set = self.open[at].set;
            // A member that did not answer may be down. After a "not primary" response, the target has
            // already changed.
            if self.open[at].silent {
                self.elsewhere(set, self.primary(set), None, plan);
            }
            self.send(at, ctx);
        }
    }

    /// Handles a lost connection.
    pub(super) fn lost(&mut self, peer: NodeId, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
        for set in 0..plan.sets.len() as u8 {
            if self.primary(set) == peer {
                self.elsewhere(set, peer, None, plan);
                for call in self.open.iter_mut().filter(|call| call.set == set) {
                    (call.due, call.silent) = (ctx.elapsed() + PAUSE, false);
                    ctx.set_timer(PAUSE, Timer::Again(call.number));
                }
            }
        }
    }

    /// Keeps only the calls that match `which`.
    pub(super) fn keep(&mut self, which: impl Fn(&Ask) -> bool) {
        self.open.retain(|call| which(&call.ask));
    }

    pub(super) fn digest(&self) -> u64 {
        let open = self.open.iter().flat_map(|call| [call.number, digest::hashed(&call.ask)]);
        let primaries = self.primaries.iter().map(|(term, node)| term << 32 | u64::from(node.0));
        Digest::new().add(self.number).all(open).all(primaries).end()
    }
}
