//! A balancer's state for each backend, and the set of backends in rotation.

use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;

use super::super::super::rule::View;
use super::super::params::Mistake;
use super::super::rate::Rate;
use super::BalancerConfig;
use super::outlier::Outlier;
use super::passive::Passive;
use super::probe::Probed;

/// A balancer's state for one backend.
#[derive(Clone, Copy, Debug)]
pub struct Peer {
    /// This balancer's attempts in flight at the backend.
    pub open: u32,
    /// The active requests that other balancers reported for the backend.
    pub others: u32,
    /// The configured weight.
    pub weight: u32,
    /// Whether the backend is registered and not draining.
    pub member: bool,
    /// The total number of attempts sent to the backend.
    pub tries: u64,
    /// The elapsed time at which it last entered rotation, or `Nanos::MAX` if it has been there from the
    /// start.
    pub(in super::super::super) since: Nanos,
    /// The incarnation that registered last.
    pub(super) incarnation: u32,
    pub(super) passive: Passive,
    pub(super) outlier: Outlier,
    pub(super) probed: Probed,
}

impl Peer {
    /// Whether any health check excludes the backend. NGINX's passive checks never exclude a `lone` backend.
    pub(super) fn is_out(&self, now: Nanos, lone: bool, config: &BalancerConfig) -> bool {
        let passive = || self.passive.left_out(now, config.set.max_fails, config.set.fail_timeout).is_some();
        self.probed.down || self.outlier.is_out() || (!lone && passive())
    }

    pub(super) fn word(&self) -> u64 {
        let flags = u64::from(self.member) << 1 | u64::from(self.probed.down);
        u64::from(self.open) << 32 ^ u64::from(self.others) << 2 ^ flags ^ self.since.rotate_left(17)
    }
}

/// A balancer's state for all backends.
#[derive(Clone, Debug)]
pub(super) struct Peers {
    pub all: Vec<Peer>,
    /// The active requests per backend across all balancers, stored contiguously because rules scan it.
    pub load: Vec<u32>,
    /// The backends in rotation, in ascending order.
    pub usable: Vec<u32>,
    in_use: Vec<bool>,
    /// The total load of the backends in rotation.
    pub open: u64,
    /// The total weight of the backends in rotation.
    pub weight: u64,
    /// Whether all backends in rotation have the same weight.
    pub even: bool,
    /// The backends in rotation that are below their connection limit.
    pub ready: Vec<u32>,
    pub generation: u64,
    /// Whether the balancer is in panic mode, in which it ignores health.
    pub panic: bool,
    /// Whether `usable` needs recomputing.
    stale: bool,
    /// Whether `ready` needs recomputing.
    moved: bool,
    /// The time after which `usable` is stale because a fail timeout expires.
    until: Nanos,
    /// How often `usable` has been recomputed, and the time of the last recomputation.
    listed: (u64, Nanos),
    /// The rate of attempts sent to each backend.
    pub recent_attempts: DisplayOnly<Vec<Rate>>,
}

impl Peers {
    pub(super) fn new(config: &BalancerConfig) -> Self {
        let peer = |index: u32| Peer {
            open: 0,
            others: 0,
            weight: config.weights[index as usize],
            member: index < config.present,
            tries: 0,
            since: Nanos::MAX,
            incarnation: 0,
            passive: Passive::default(),
            outlier: Outlier::default(),
            probed: Probed::default(),
        };
        Self {
            all: (0..config.weights.len() as u32).map(peer).collect(),
            load: vec![0; config.weights.len()],
            usable: Vec::new(),
            in_use: vec![false; config.weights.len()],
            open: 0,
            weight: 0,
            even: true,
            ready: Vec::new(),
            generation: 0,
            panic: false,
            stale: true,
            moved: true,
            until: Nanos::MAX,
            listed: (0, 0),
            recent_attempts: DisplayOnly(vec![Rate::default(); config.weights.len()]),
        }
    }

    /// Marks the rotation as stale after a change in health or membership.
    pub(super) fn changed(&mut self) {
        self.stale = true;
    }

    /// Recomputes `usable` and `ready` if needed.
    pub(super) fn refresh(&mut self, now: Nanos, config: &BalancerConfig) {
        if self.stale || now > self.until {
            self.stale = false;
            self.until = Nanos::MAX;
            self.list_usable(now, config);
        }
        if self.moved {
            self.moved = false;
            self.ready.clear();
            let below =
                |at: &&u32| config.set.maxconn == 0 || self.all[**at as usize].open < config.set.maxconn;
            self.ready.extend(self.usable.iter().filter(below));
        }
    }

    fn list_usable(&mut self, now: Nanos, config: &BalancerConfig) {
        let members = || (0..self.all.len() as u32).filter(|at| self.all[*at as usize].member);
        let count = members().count();
        let mut usable: Vec<u32> = if config.tiers.broken == Mistake::LeftOutChosen {
            members().collect()
        } else {
            members().filter(|at| !self.all[*at as usize].is_out(now, count == 1, config)).collect()
        };
        let left_out =
            |at| self.all[at as usize].passive.left_out(now, config.set.max_fails, config.set.fail_timeout);
        let until = members().filter_map(left_out).min();
        let panic = usable.len() * 100 < count * config.set.panic_threshold as usize;
        if panic {
            usable = members().collect();
        }
        self.panic = panic;
        self.listed = (self.listed.0 + 1, now);
        self.until = until.unwrap_or(Nanos::MAX);
        if usable != self.usable {
            self.in_use.fill(false);
            usable.iter().for_each(|at| self.in_use[*at as usize] = true);
            let weights = || usable.iter().map(|at| self.all[*at as usize].weight);
            self.weight = weights().map(u64::from).sum();
            self.even = weights().min() == weights().max();
            self.usable = usable;
            self.sum();
            self.generation += 1;
        }
        self.moved = true;
    }

    fn sum(&mut self) {
        self.open = self.usable.iter().map(|at| u64::from(self.load[*at as usize])).sum();
    }

    /// Updates the loads with the counts that other balancers reported.
    pub(super) fn others(&mut self, open: impl Fn(usize) -> u32) {
        for (at, peer) in self.all.iter_mut().enumerate() {
            peer.others = open(at);
            self.load[at] = peer.open + peer.others;
        }
        self.sum();
    }

    /// Records the start of an attempt.
    pub(super) fn begins(&mut self, backend: u32, now: Nanos, config: &BalancerConfig) {
        let at = backend as usize;
        let peer = &mut self.all[at];
        peer.open += 1;
        peer.tries += 1;
        self.recent_attempts.0[at].record(now);
        self.load[at] += 1;
        self.open += u64::from(self.in_use[at]);
        self.moved |= config.set.maxconn > 0 && peer.open >= config.set.maxconn;
        if config.set.max_fails > 0 && peer.passive.fails > 0 {
            peer.passive.picked(now, config.set.fail_timeout);
            self.stale |= peer.passive.fails >= config.set.max_fails;
        }
    }

    /// Records the end of an attempt.
    pub(super) fn ends(&mut self, backend: u32, config: &BalancerConfig) {
        let at = backend as usize;
        let peer = &mut self.all[at];
        if peer.open > 0 {
            peer.open -= 1;
            self.load[at] -= 1;
            self.open -= u64::from(self.in_use[at]);
        }
        self.moved |= config.set.maxconn > 0 && peer.open + 1 >= config.set.maxconn;
    }

    /// How often the rotation has been recomputed, or `None` while it is stale.
    pub(super) fn lists(&self) -> Option<u64> {
        (!self.stale).then_some(self.listed.0)
    }

    /// Finds a backend that a health check excluded at the last recomputation, but that is in rotation.
    pub(super) fn used_though_out(&self, config: &BalancerConfig) -> Option<u32> {
        let lone = self.members().count() == 1;
        let out = |at: &u32| self.all[*at as usize].is_out(self.listed.1, lone, config);
        self.usable.iter().copied().find(|at| !self.panic && out(at))
    }

    /// Starts a backend's slow start as it enters rotation.
    pub(super) fn returns(&mut self, backend: u32, now: Nanos) {
        self.all[backend as usize].since = now;
        self.stale = true;
    }

    /// The member backends with their indexes.
    pub(super) fn members(&self) -> impl Iterator<Item = (u32, &Peer)> {
        self.all.iter().enumerate().filter(|(_, peer)| peer.member).map(|(at, peer)| (at as u32, peer))
    }

    /// Builds the rule's view for a request whose eligible backends are `ready`.
    pub(super) fn view<'a>(&'a self, ready: &'a [u32], now: Nanos, config: &BalancerConfig) -> View<'a> {
        View {
            peers: &self.all,
            load: &self.load,
            usable: &self.usable,
            generation: self.generation,
            ready,
            open_in_use: self.open,
            weight_in_use: self.weight,
            even: self.even && config.set.slow_start == 0,
            slow_start: (config.set.slow_start, config.set.slow_start_least),
            now,
            first: config.first,
        }
    }
}
