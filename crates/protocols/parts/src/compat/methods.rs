//! Deprecated names of methods and associated constants.

use netsplit_sim::declare::Param;
use netsplit_sim::history::Function;
use netsplit_sim::network::Network;
use netsplit_sim::node::{Context, Message, NodeId};
use netsplit_sim::time::Nanos;
use netsplit_sim::watch::Violation;

use crate::client::ClientConfig;
use crate::client::lock::{Lock, LockState};
use crate::deadlines::Deadlines;
use crate::declare::{Parameter, Setting};
use crate::durable::Durable;
use crate::hashing::Ring;
use crate::operations::Object;
use crate::paxos::{self, Ballot, PaxosCtx};
use crate::placement::Placement;
use crate::raft::{self, RaftCtx};
use crate::record::{Algorithm, Invariant};
use crate::stability::StabilityTracker;
use crate::store::Store;
use crate::truetime::TrueTime;

impl StabilityTracker {
    #[deprecated = "use `check_stable`"]
    #[doc(hidden)]
    pub fn lasts(
        &mut self,
        node_count: usize,
        up: &[bool],
        event: (usize, Nanos),
        min_duration: Nanos,
    ) -> bool {
        self.check_stable(node_count, up, event, min_duration)
    }

    #[deprecated = "use `should_report`"]
    #[doc(hidden)]
    pub fn tells(&mut self) -> bool {
        self.should_report()
    }

    #[deprecated = "use `all_follow_violation`"]
    #[doc(hidden)]
    pub fn breach(&mut self, text_id: &'static str, node: usize, highest: usize) -> Option<Violation> {
        self.all_follow_violation(text_id, node, highest)
    }
}

impl ClientConfig {
    #[deprecated = "use `with_objects`"]
    #[doc(hidden)]
    pub fn asking(self, objects: &'static [Object]) -> Self {
        self.with_objects(objects)
    }

    #[deprecated = "use `with_network`"]
    #[doc(hidden)]
    pub fn over(self, network: &Network) -> Self {
        self.with_network(network)
    }

    #[deprecated = "use `sample_key`"]
    #[doc(hidden)]
    pub fn key(&self, random: u64) -> u64 {
        self.sample_key(random)
    }
}

impl Lock {
    #[deprecated = "use `state`"]
    #[doc(hidden)]
    pub fn hold(&self) -> LockState {
        self.state()
    }

    #[deprecated = "use `transition`"]
    #[doc(hidden)]
    pub fn becomes<M: Message, T: Copy, W>(&mut self, state: LockState, ctx: &mut Context<'_, M, T, W>) {
        self.transition(state, ctx)
    }
}

impl Deadlines {
    #[deprecated = "use `timer_fired`"]
    #[doc(hidden)]
    pub fn fired(&mut self) {
        self.timer_fired()
    }

    #[deprecated = "use `pop_due`"]
    #[doc(hidden)]
    pub fn due(&mut self, now: Nanos, is_pending: impl Fn(u64, u32) -> bool) -> Option<(u64, u32)> {
        self.pop_due(now, is_pending)
    }
}

impl<T: Setting> Parameter<T> {
    #[deprecated = "use `in_group`"]
    #[doc(hidden)]
    pub const fn under(self, group: &'static str) -> Self {
        self.in_group(group)
    }

    #[deprecated = "use `param`"]
    #[doc(hidden)]
    pub const fn row(&self, id: &'static str) -> Param {
        self.param(id)
    }
}

impl<E, W: Clone> Durable<E, W> {
    #[deprecated = "use `refused_writes`"]
    #[doc(hidden)]
    pub fn refused(&self) -> usize {
        self.refused_writes()
    }

    #[deprecated = "use `when_durable`"]
    #[doc(hidden)]
    pub fn after<M: Message, T: Copy>(&mut self, effect: E, ctx: &mut Context<'_, M, T, W>) -> Option<E> {
        self.when_durable(effect, ctx)
    }
}

impl Ring {
    #[deprecated = "use `successor_index`"]
    #[doc(hidden)]
    pub fn arc(&self, position: u64) -> usize {
        self.successor_index(position)
    }
}

impl Object {
    #[deprecated = "use `CAS_REGISTERS`"]
    #[doc(hidden)]
    pub const COMPARED: Self = Self::CAS_REGISTERS;

    #[deprecated = "use `DELETABLE_REGISTERS`"]
    #[doc(hidden)]
    pub const DELETABLE: Self = Self::DELETABLE_REGISTERS;

    #[deprecated = "use `CONSUMERS`"]
    #[doc(hidden)]
    pub const READERS: Self = Self::CONSUMERS;

    #[deprecated = "use `offers`"]
    #[doc(hidden)]
    pub fn has(&self, function: Function) -> bool {
        self.offers(function)
    }
}

impl Placement {
    #[deprecated = "use `moved_fraction`"]
    #[doc(hidden)]
    pub fn moved(&self, other: &Self, hashes: impl Iterator<Item = u64>) -> f64 {
        self.moved_fraction(other, hashes)
    }
}

impl Algorithm {
    #[deprecated = "use `DEFAULTS`"]
    #[doc(hidden)]
    pub const PLAIN: Self = Self::DEFAULTS;
}

impl Invariant {
    #[deprecated = "use `implied_by`"]
    #[doc(hidden)]
    pub const fn of(promise: &'static str, id: &'static str) -> Self {
        Self::implied_by(promise, id)
    }

    #[deprecated = "use `equivalent_to`"]
    #[doc(hidden)]
    pub const fn all_of(promise: &'static str, id: &'static str) -> Self {
        Self::equivalent_to(promise, id)
    }
}

impl Store {
    #[deprecated = "use `cached_answer`"]
    #[doc(hidden)]
    pub fn known(&self, client: u32, number: u64) -> Option<Option<u64>> {
        self.cached_answer(client, number)
    }

    #[deprecated = "use `clear_sessions`"]
    #[doc(hidden)]
    pub fn forget_sessions(&mut self) {
        self.clear_sessions()
    }

    #[deprecated = "use `session_count`"]
    #[doc(hidden)]
    pub fn sessions(&self) -> usize {
        self.session_count()
    }
}

impl TrueTime {
    #[deprecated = "use `max_uncertainty`"]
    #[doc(hidden)]
    pub fn widest(&self) -> Nanos {
        self.max_uncertainty()
    }

    #[deprecated = "use `wait_time`"]
    #[doc(hidden)]
    pub fn until(&self, distance: Nanos) -> Nanos {
        self.wait_time(distance)
    }
}

impl paxos::Replica {
    #[deprecated = "use `announced`"]
    #[doc(hidden)]
    pub fn told(&self) -> u64 {
        self.announced()
    }

    #[deprecated = "use `member_count`"]
    #[doc(hidden)]
    pub fn nodes(&self) -> usize {
        self.member_count()
    }

    #[deprecated = "use `step_down`"]
    #[doc(hidden)]
    pub fn resign(&mut self, ctx: &mut PaxosCtx<'_>) {
        self.step_down(ctx)
    }

    #[deprecated = "use `refused_writes`"]
    #[doc(hidden)]
    pub fn refused(&self) -> usize {
        self.refused_writes()
    }

    #[deprecated = "use `non_voting`"]
    #[doc(hidden)]
    pub fn outside(self) -> Self {
        self.non_voting()
    }

    #[deprecated = "use `peers`"]
    #[doc(hidden)]
    pub fn others(&self) -> &[NodeId] {
        self.peers()
    }

    #[deprecated = "use `propose_members`"]
    #[doc(hidden)]
    pub fn change(&mut self, members: u32, ctx: &mut PaxosCtx<'_>) -> bool {
        self.propose_members(members, ctx)
    }
}

impl paxos::Value {
    #[deprecated = "use `digest`"]
    #[doc(hidden)]
    pub fn word(&self) -> u64 {
        self.digest()
    }
}

impl paxos::ChosenValues {
    #[deprecated = "use `observe`"]
    #[doc(hidden)]
    pub fn after(
        &mut self,
        member_count: usize,
        node: NodeId,
        accepted: impl Iterator<Item = (u64, Ballot, paxos::Value, bool)>,
    ) -> Option<Violation> {
        self.observe(member_count, node, accepted)
    }

    #[deprecated = "use `prune`"]
    #[doc(hidden)]
    pub fn forget(&mut self, decided: u64) {
        self.prune(decided)
    }
}

impl paxos::Watch {
    #[deprecated = "use `check`"]
    #[doc(hidden)]
    pub fn look<'a>(
        &mut self,
        node_count: usize,
        replica_of: impl Fn(usize) -> Option<&'a paxos::Replica>,
        node: NodeId,
    ) -> Option<Violation> {
        self.check(node_count, replica_of, node)
    }

    #[deprecated = "use `check_primary_order`"]
    #[doc(hidden)]
    pub fn order(&mut self, node: NodeId) -> Option<Violation> {
        self.check_primary_order(node)
    }
}

impl raft::Entry {
    #[deprecated = "use `digest`"]
    #[doc(hidden)]
    pub fn word(&self) -> u64 {
        self.digest()
    }

    #[deprecated = "use `is_read`"]
    #[doc(hidden)]
    pub fn reads(&self) -> bool {
        self.is_read()
    }
}

impl raft::Log {
    #[deprecated = "use `base_index`"]
    #[doc(hidden)]
    pub fn base(&self) -> u64 {
        self.base_index()
    }

    #[deprecated = "use `last_index`"]
    #[doc(hidden)]
    pub fn last(&self) -> u64 {
        self.last_index()
    }

    #[deprecated = "use `compact`"]
    #[doc(hidden)]
    pub fn cover(&mut self, index: u64, term: u64) {
        self.compact(index, term)
    }
}

impl raft::Members {
    #[deprecated = "use `digest`"]
    #[doc(hidden)]
    pub fn word(&self) -> u64 {
        self.digest()
    }

    #[deprecated = "use `is_joint`"]
    #[doc(hidden)]
    pub fn joint(&self) -> bool {
        self.is_joint()
    }

    #[deprecated = "use `voters`"]
    #[doc(hidden)]
    pub fn all(&self) -> u128 {
        self.voters()
    }

    #[deprecated = "use `contains`"]
    #[doc(hidden)]
    pub fn has(&self, node: NodeId) -> bool {
        self.contains(node)
    }

    #[deprecated = "use `is_quorum`"]
    #[doc(hidden)]
    pub fn quorum(&self, set: u128) -> bool {
        self.is_quorum(set)
    }

    #[deprecated = "use `quorums_intersect`"]
    #[doc(hidden)]
    pub fn meets(&self, other: &Self) -> bool {
        self.quorums_intersect(other)
    }
}

impl raft::Replica {
    #[deprecated = "use `send_heartbeat`"]
    #[doc(hidden)]
    pub fn greet(&mut self, to: NodeId, ctx: &mut RaftCtx<'_>) {
        self.send_heartbeat(to, ctx)
    }

    #[deprecated = "use `is_syncing`"]
    #[doc(hidden)]
    pub fn saving(&self) -> bool {
        self.is_syncing()
    }

    #[deprecated = "use `is_latest_sync`"]
    #[doc(hidden)]
    pub fn saves_until(&self, ticket: u64) -> bool {
        self.is_latest_sync(ticket)
    }

    #[deprecated = "use `begin_batch`"]
    #[doc(hidden)]
    pub fn gather(&mut self) {
        self.begin_batch()
    }

    #[deprecated = "use `finish_batch`"]
    #[doc(hidden)]
    pub fn save_gathered(&mut self, ctx: &mut RaftCtx<'_>) {
        self.finish_batch(ctx)
    }

    #[deprecated = "use `transfer_leadership`"]
    #[doc(hidden)]
    pub fn transfer(&mut self, ctx: &mut RaftCtx<'_>) -> bool {
        self.transfer_leadership(ctx)
    }

    #[deprecated = "use `has_lease`"]
    #[doc(hidden)]
    pub fn leased(&self, ctx: &RaftCtx<'_>) -> bool {
        self.has_lease(ctx)
    }

    #[deprecated = "use `is_voter`"]
    #[doc(hidden)]
    pub fn votes_now(&self, node: NodeId) -> bool {
        self.is_voter(node)
    }

    #[deprecated = "use `begin_event`"]
    #[doc(hidden)]
    pub fn begin(&mut self) {
        self.begin_event()
    }

    #[deprecated = "use `peers`"]
    #[doc(hidden)]
    pub fn others(&self) -> Vec<NodeId> {
        self.peers()
    }

    #[deprecated = "use `has_committed_in_term`"]
    #[doc(hidden)]
    pub fn settled(&self) -> bool {
        self.has_committed_in_term()
    }

    #[deprecated = "use `is_excluded`"]
    #[doc(hidden)]
    pub fn out(&self) -> bool {
        self.is_excluded()
    }

    #[deprecated = "use `transfer_target`"]
    #[doc(hidden)]
    pub fn handing_over(&self) -> Option<NodeId> {
        self.transfer_target()
    }

    #[deprecated = "use `votes_received`"]
    #[doc(hidden)]
    pub fn voters(&self) -> impl Iterator<Item = NodeId> {
        self.votes_received()
    }
}
