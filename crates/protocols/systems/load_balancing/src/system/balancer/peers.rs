//! A balancer's state for each backend, and the set of backends in rotation.

use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;

use super::super::super::rule::View;
use super::super::params::{BackupPolicy, PlantedBug};
use super::super::rate::Rate;
use super::outlier::Outlier;
use super::passive::Passive;
use super::probe::ActiveCheck;
use super::streaks::Streak;
use super::{BalancerConfig, ServerOptions};

/// A balancer's state for one backend.
#[derive(Clone, Copy, Debug)]
pub struct Peer {
    /// This balancer's attempts in flight at the backend.
    pub open: u32,
    /// The active requests that other balancers reported for the backend.
    pub(crate) others: u32,
    pub weight: u32,
    /// The limit on `open`, or 0 for none.
    maxconn: u32,
    /// The slow start window, or 0 for none.
    pub(crate) slow_start: Nanos,
    /// Whether the backend is registered and not draining.
    pub(crate) member: bool,
    /// The total number of attempts sent to the backend.
    pub tries: u64,
    /// The elapsed time at which it last entered rotation, or `Nanos::MAX` if it has been there from the
    /// start.
    pub(in super::super::super) entered_rotation_at: Nanos,
    /// The incarnation that registered last.
    pub(super) incarnation: u32,
    pub(super) passive: Passive,
    pub(super) outlier: Outlier,
    pub(super) active_check: ActiveCheck,
}

impl Peer {
    /// Whether the backend is below its connection limit.
    pub(super) fn has_capacity(&self) -> bool {
        self.maxconn == 0 || self.open < self.maxconn
    }

    /// Whether any health check excludes the backend. NGINX's passive checks never exclude a `lone` backend.
    pub(super) fn is_out(&self, now: Nanos, lone: bool) -> bool {
        self.active_check.down || self.outlier.is_out() || (!lone && self.passive.left_out(now).is_some())
    }

    pub(super) fn digest(&self) -> u64 {
        let flags = u64::from(self.member) << 1 | u64::from(self.active_check.down);
        u64::from(self.open) << 32
            ^ u64::from(self.others) << 2
            ^ flags
            ^ self.entered_rotation_at.rotate_left(17)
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
    /// The backups on standby that take a request if no backend in rotation can, in ascending order.
    pub overflow: Vec<u32>,
    is_in_rotation: Vec<bool>,
    /// The total load of the backends in rotation.
    pub open: u64,
    /// The total weight of the backends in rotation.
    pub weight: u64,
    /// Whether all backends in rotation have the same weight, and none has a slow start.
    pub has_equal_weights: bool,
    /// The backends in rotation that are below their connection limit.
    pub ready: Vec<u32>,
    /// Increases whenever `usable` changes, so that rules know when to rebuild their tables.
    pub generation: u64,
    /// Whether the balancer is in panic mode, in which it ignores health.
    pub panic: bool,
    /// Whether `usable` needs recomputing.
    is_usable_stale: bool,
    /// Whether `ready` needs recomputing.
    is_ready_stale: bool,
    /// The time after which `usable` is stale because a fail timeout expires.
    usable_valid_until: Nanos,
    /// How often `usable` has been recomputed.
    rotation_version: u64,
    /// The time of the last recomputation.
    recomputed_at: Nanos,
    /// The rate of attempts sent to each backend.
    pub recent_attempts: DisplayOnly<Vec<Rate>>,
    /// Each backend's attempts without a success.
    pub streaks: Vec<Streak>,
    /// A backend whose streak has outlasted the time that health checks need.
    pub failing_in_rotation: Option<u32>,
    /// The latest backend that got an attempt while its streak showed it to be failing.
    pub last_failing: Option<u32>,
}

impl Peers {
    pub(super) fn new(config: &BalancerConfig) -> Self {
        let count = config.servers.len();
        let peer = |(index, server): (u32, &ServerOptions)| Peer {
            open: 0,
            others: 0,
            weight: server.weight,
            maxconn: server.maxconn,
            slow_start: server.slow_start,
            member: index < config.present,
            tries: 0,
            entered_rotation_at: Nanos::MAX,
            incarnation: 0,
            passive: Passive::new(server.max_fails, server.fail_timeout),
            outlier: Outlier::default(),
            active_check: ActiveCheck::default(),
        };
        Self {
            all: (0..).zip(&config.servers).map(peer).collect(),
            load: vec![0; count],
            usable: Vec::new(),
            overflow: Vec::new(),
            is_in_rotation: vec![false; count],
            open: 0,
            weight: 0,
            has_equal_weights: true,
            ready: Vec::new(),
            generation: 0,
            panic: false,
            is_usable_stale: true,
            is_ready_stale: true,
            usable_valid_until: Nanos::MAX,
            rotation_version: 0,
            recomputed_at: 0,
            recent_attempts: DisplayOnly::new(vec![Rate::default(); count]),
            streaks: vec![Streak::default(); count],
            failing_in_rotation: None,
            last_failing: None,
        }
    }

    /// Marks the rotation as stale after a change in health or membership.
    pub(super) fn invalidate(&mut self) {
        self.is_usable_stale = true;
    }

    /// Recomputes `usable` and `ready` if needed.
    pub(super) fn refresh(&mut self, now: Nanos, config: &BalancerConfig) {
        if self.is_usable_stale || now > self.usable_valid_until {
            self.is_usable_stale = false;
            self.usable_valid_until = Nanos::MAX;
            self.list_usable(now, config);
        }
        if self.is_ready_stale {
            self.is_ready_stale = false;
            self.ready.clear();
            let has_capacity = |index: &&u32| self.all[**index as usize].has_capacity();
            self.ready.extend(self.usable.iter().filter(has_capacity));
        }
    }

    fn list_usable(&mut self, now: Nanos, config: &BalancerConfig) {
        let members = || (0..self.all.len() as u32).filter(|index| self.all[*index as usize].member);
        let count = members().count();
        let mut usable: Vec<u32> = if config.tiers.broken == PlantedBug::PicksUnhealthyBackends {
            members().collect()
        } else {
            members().filter(|index| !self.all[*index as usize].is_out(now, count == 1)).collect()
        };
        let until = members().filter_map(|index| self.all[index as usize].passive.left_out(now)).min();
        let panic = usable.len() * 100 < count * config.settings.panic_threshold as usize;
        if panic {
            usable = members().collect();
        }
        let (usable, standby) = config.split_standby(usable);
        self.overflow =
            if config.settings.backup_policy == BackupPolicy::PerRequest { standby } else { Vec::new() };
        self.panic = panic;
        self.rotation_version += 1;
        self.recomputed_at = now;
        self.usable_valid_until = until.unwrap_or(Nanos::MAX);
        if usable != self.usable {
            self.is_in_rotation.fill(false);
            usable.iter().for_each(|index| self.is_in_rotation[*index as usize] = true);
            for index in self.usable.iter().filter(|index| !self.is_in_rotation[**index as usize]) {
                self.streaks[*index as usize] = Streak::default();
            }
            let weights = || usable.iter().map(|index| self.all[*index as usize].weight);
            self.weight = weights().map(u64::from).sum();
            let has_slow_start = usable.iter().any(|index| self.all[*index as usize].slow_start > 0);
            self.has_equal_weights = weights().min() == weights().max() && !has_slow_start;
            self.usable = usable;
            self.update_total_load();
            self.generation += 1;
        }
        self.is_ready_stale = true;
    }

    fn update_total_load(&mut self) {
        self.open = self.usable.iter().map(|index| u64::from(self.load[*index as usize])).sum();
    }

    /// Updates the loads with the counts that other balancers reported.
    pub(super) fn set_reported_loads(&mut self, open: impl Fn(usize) -> u32) {
        for (index, peer) in self.all.iter_mut().enumerate() {
            peer.others = open(index);
            self.load[index] = peer.open + peer.others;
        }
        self.update_total_load();
    }

    /// Records the start of an attempt.
    pub(super) fn attempt_started(&mut self, backend: u32, now: Nanos, config: &BalancerConfig) {
        let index = backend as usize;
        let peer = &mut self.all[index];
        peer.open += 1;
        peer.tries += 1;
        self.recent_attempts[index].record(now);
        let server = &config.servers[index];
        if self.is_in_rotation[index] && self.streaks[index].extend(peer.open, now, server, config) {
            self.failing_in_rotation = Some(backend);
        }
        if self.streaks[index].is_failing {
            self.last_failing = Some(backend);
        }
        self.load[index] += 1;
        if self.is_in_rotation[index] {
            self.open += 1;
        }
        self.is_ready_stale |= !peer.has_capacity();
        if peer.passive.fails > 0 {
            peer.passive.picked(now);
            self.is_usable_stale |= peer.passive.fails >= peer.passive.max_fails;
        }
    }

    /// Records the end of an attempt.
    pub(super) fn attempt_ended(&mut self, backend: u32) {
        let index = backend as usize;
        let peer = &mut self.all[index];
        if peer.open > 0 {
            peer.open -= 1;
            self.load[index] -= 1;
            if self.is_in_rotation[index] {
                self.open -= 1;
            }
        }
        self.is_ready_stale |= peer.maxconn > 0 && peer.open + 1 >= peer.maxconn;
    }

    /// How often the rotation has been recomputed, or `None` while it is stale.
    pub(super) fn rotation_version(&self) -> Option<u64> {
        (!self.is_usable_stale).then_some(self.rotation_version)
    }

    /// Finds a backend that a health check excluded at the last recomputation, but that is in rotation.
    pub(super) fn excluded_in_rotation(&self) -> Option<u32> {
        let lone = self.is_lone();
        let is_excluded = |index: &u32| self.all[*index as usize].is_out(self.recomputed_at, lone);
        self.usable.iter().copied().find(|index| !self.panic && is_excluded(index))
    }

    /// Starts a backend's slow start as it enters rotation.
    pub(super) fn enter_rotation(&mut self, backend: u32, now: Nanos) {
        self.all[backend as usize].entered_rotation_at = now;
        self.is_usable_stale = true;
    }

    /// The backups on standby that could take a request now.
    pub(super) fn ready_overflow(&self) -> impl Iterator<Item = u32> {
        self.overflow.iter().copied().filter(|index| self.all[*index as usize].has_capacity())
    }

    /// The member backends with their indexes.
    pub(super) fn members(&self) -> impl Iterator<Item = (u32, &Peer)> {
        self.all.iter().enumerate().filter(|(_, peer)| peer.member).map(|(index, peer)| (index as u32, peer))
    }

    /// Whether there is only one backend, which passive checks never exclude.
    pub(super) fn is_lone(&self) -> bool {
        self.members().count() == 1
    }

    /// Builds the rule's view for a request whose eligible backends are `ready`.
    pub(super) fn view<'a>(&'a self, ready: &'a [u32], now: Nanos, config: &BalancerConfig) -> View<'a> {
        View {
            peers: &self.all,
            load: &self.load,
            usable: &self.usable,
            generation: self.generation,
            ready,
            open_in_rotation: self.open,
            weight_in_rotation: self.weight,
            has_equal_weights: self.has_equal_weights,
            slow_start_percent: config.settings.slow_start_least,
            now,
            first: config.first,
        }
    }
}
