//! The interface of a balancing rule, which picks a backend for a request using only its own balancer's
//! state.
//!
//! A backend is *in rotation* if it is registered and no health check excludes it. It is *eligible* (`ready`) for a request if it
//! is also below its connection limit. Active requests are called *open*.

use std::fmt::Debug;

use netsplit_sim::NodeId;
use netsplit_sim::declare::Settings;
use netsplit_sim::draw;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::system::Peer;
use netsplit_parts::choices;
use netsplit_parts::record::Uses;

/// The request properties that a rule can use.
#[derive(Clone, Copy, Debug)]
pub struct RequestInfo {
    /// A random draw that is specific to this request and attempt.
    pub(crate) word: u64,
    /// The hash of the client, which is the same for all of its requests.
    pub(crate) flow: u64,
    /// The hash of the operation's key.
    pub(crate) key: u64,
}

choices! {
    /// The request property that a hashing rule hashes.
    pub enum HashOn {
        /// The requested key.
        Key = "key",
        /// The client's identity.
        Client = "client",
    }
}

impl HashOn {
    pub(crate) fn of(self, request: &RequestInfo) -> u64 {
        match self {
            Self::Key => request.key,
            Self::Client => request.flow,
        }
    }

    /// The workload features that the rule needs. Keys matter only if they are hashed.
    pub(crate) fn uses(self) -> Uses {
        Uses { keys: self == Self::Key, ..Uses::WORK }
    }
}

/// A balancer's current view of its backends.
#[derive(Clone, Copy, Debug)]
pub struct View<'a> {
    pub(super) peers: &'a [Peer],
    /// The active requests at each backend, across all balancers.
    pub(super) load: &'a [u32],
    /// The indexes of the backends in rotation, in ascending order: members that no health check excludes.
    pub(crate) usable: &'a [u32],
    /// A counter that changes whenever `usable` or a weight changes.
    pub(crate) generation: u64,
    /// The backends eligible for this request: in rotation, below their connection limit, and not yet tried.
    pub(crate) ready: &'a [u32],
    /// The total number of active requests at the backends in rotation.
    pub(crate) open_in_rotation: u64,
    /// The total weight of the backends in rotation.
    pub(crate) weight_in_rotation: u64,
    /// Whether all backends in rotation have the same weight and slow start is off.
    pub(super) has_equal_weights: bool,
    /// The percentage of its weight that a backend has when its slow start begins.
    pub(super) slow_start_percent: u32,
    /// The elapsed time on the balancer's clock.
    pub(crate) now: Nanos,
    /// The node id of the first backend.
    pub(super) first: u32,
}

impl View<'_> {
    /// The active requests at a backend: this balancer's own, plus those that other balancers reported.
    pub(crate) fn open(&self, backend: u32) -> u32 {
        self.load[backend as usize]
    }

    /// A backend's weight in thousandths, reduced during slow start. It is at least 1.
    pub(crate) fn weight(&self, backend: u32) -> u64 {
        let peer = &self.peers[backend as usize];
        let full = u64::from(peer.weight) * 1000;
        let elapsed = self.now.saturating_sub(peer.entered_rotation_at);
        let is_initial_member = peer.entered_rotation_at == Nanos::MAX;
        if is_initial_member || elapsed >= peer.slow_start {
            return full.max(1);
        }
        // Envoy's slow start with an aggression of 1: a linear ramp with a minimum weight.
        let permille = (u128::from(elapsed) * 1000 / u128::from(peer.slow_start)) as u64;
        (full * permille.max(u64::from(self.slow_start_percent) * 10) / 1000).max(1)
    }

    /// Whether `a` has fewer active requests per unit of weight than `b`.
    pub(crate) fn is_less_loaded(&self, a: u32, b: u32) -> bool {
        let load = |backend| u64::from(self.open(backend));
        if self.has_equal_weights {
            load(a) < load(b)
        } else {
            load(a) * self.weight(b) < load(b) * self.weight(a)
        }
    }

    /// Whether this backend is eligible for the request.
    pub(crate) fn is_ready(&self, backend: u32) -> bool {
        self.ready.binary_search(&backend).is_ok()
    }

    /// Returns the best eligible backend. Ties go to the first one at or after `turn`.
    pub(crate) fn best(&self, turn: u32, better: impl Fn(u32, u32) -> bool) -> Option<u32> {
        let index = self.ready.partition_point(|index| *index < turn);
        let (before, after) = self.ready.split_at(index);
        let candidates = after.iter().chain(before).copied();
        candidates.reduce(|best, next| if better(next, best) { next } else { best })
    }

    /// Returns the first eligible backend at or after `turn`, wrapping around.
    pub(crate) fn in_turn(&self, turn: u32) -> Option<u32> {
        self.best(turn, |_, _| false)
    }

    /// Picks an eligible backend uniformly, using the random draw `random`.
    pub(crate) fn any(&self, random: u64) -> Option<u32> {
        self.ready.get(draw::below(random, self.ready.len() as u32) as usize).copied()
    }

    /// The node id of a backend, for use in texts.
    pub(crate) fn node(&self, backend: u32) -> NodeId {
        NodeId(self.first + backend)
    }
}

/// A policy for picking backends.
pub trait Rule: Debug {
    /// The id of the algorithm, for narration. A rule from another crate has none.
    fn algorithm(&self) -> &'static str {
        ""
    }

    /// Picks an eligible backend. Returns `None` only if there is none.
    fn pick(&mut self, request: &RequestInfo, view: &View<'_>) -> Option<u32>;
    /// The property of a request whose hash picks the backend, if the rule hashes.
    fn hash_on(&self) -> Option<HashOn> {
        None
    }
    /// For a rule that hashes, the backend that it tries first for this hash, as of its latest pick.
    fn backend_of(&self, _hash: u64, _view: &View<'_>) -> Option<u32> {
        None
    }
    /// Whether it looks a hash up in an array of the backends in rotation, like HAProxy's `hash-type map-based`.
    fn has_static_map(&self) -> bool {
        false
    }
    /// Called with the response time when a backend responds successfully.
    fn answered(&mut self, _backend: u32, _latency: Nanos, _now: Nanos) {}
    /// Called when a request fails in a way that passive health checks count. `max_fails` is the backend's own.
    fn failed(&mut self, _backend: u32, _max_fails: u32) {}
    /// Called when a backend reports that it is idle.
    fn idle(&mut self, _backend: u32) {}
    /// Explains the most recent pick.
    fn why(&self, view: &View<'_>) -> Option<Text>;
    /// Hashes the rule's state.
    fn digest(&self) -> u64;
    fn boxed(&self) -> Box<dyn Rule>;
}

impl Clone for Box<dyn Rule> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

/// A constructor that takes the settings and the number of backends.
pub type Make = fn(&Settings, u32) -> Box<dyn Rule>;

/// Lays the weights end to end, and returns the position of the one that covers `offset`.
pub(crate) fn weighted_position(weights: &mut dyn Iterator<Item = u64>, offset: u64) -> Option<usize> {
    let mut end = 0;
    for (position, weight) in weights.enumerate() {
        end += weight;
        if offset < end {
            return Some(position);
        }
    }
    None
}

/// Returns `<`, `>` or `=`, depending on how `a` compares with `b`.
pub(crate) fn sign<T: PartialOrd>(a: T, b: T) -> &'static str {
    if a < b {
        "<"
    } else if a > b {
        ">"
    } else {
        "="
    }
}
