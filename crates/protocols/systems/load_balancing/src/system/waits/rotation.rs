//! The waits of one balancer: failing backends that it still uses, and those that it leaves out.

use netsplit_parts::narration::{Reason, ReasonKind};
use netsplit_parts::workload::Arrivals;
use netsplit_sim::NodeId;
use netsplit_sim::fault::Entry;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::Tiers;
use crate::system::balancer::Balancer;
use crate::system::balancer::health::Exclusion;
use crate::system::balancer::retry_target::Target;
use crate::system::declare::SURVIVES_BACKEND_FAILURE;
use crate::system::params::{BackupPolicy, Hedge};

/// The most backends that get a wait of their own, both in and out of rotation.
const MAX_NAMED_BACKENDS: usize = 3;
/// Shares of the traffic mean little below this many attempts per second.
const MIN_ATTEMPTS_FOR_SHARES: u64 = 10;

/// How a backend's fault appears to a balancer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Symptom {
    /// Its machine refuses connections at once.
    Refuses,
    /// Nothing comes back.
    Silent,
    /// Its kernel accepts connections, but its process is paused.
    Frozen,
    Errors,
    Slow,
}

impl Symptom {
    /// Returns the variant of `why-lb-in-rotation` that says how this [policy](Tiers::policy) reacts.
    fn case(self, policy: &str) -> String {
        match (self, policy) {
            (Self::Refuses, _) => format!("refuses-{policy}"),
            (Self::Silent | Self::Frozen, "time") => "silent-load".to_owned(),
            (Self::Silent | Self::Frozen, _) => format!("silent-{policy}"),
            (Self::Errors, "load" | "idle") => format!("errors-{policy}"),
            (Self::Errors, "time") => "errors-load".to_owned(),
            (Self::Errors, _) => "errors-blind".to_owned(),
            (Self::Slow, _) => format!("slow-{policy}"),
        }
    }
}

/// A balancer's backends, by their index in its list.
pub(super) struct Rotation<'a> {
    pub tiers: &'a Tiers<'a>,
    pub balancer: &'a Balancer,
    node: u32,
    now: Nanos,
    pub included: Vec<usize>,
    pub excluded: Vec<usize>,
    /// The healthy backups that are not in rotation.
    pub standby: Vec<u32>,
}

impl<'a> Rotation<'a> {
    pub(super) fn new(tiers: &'a Tiers<'a>, node: u32, balancer: &'a Balancer) -> Self {
        let now = tiers.context.status(node).elapsed;
        let is_excluded = balancer.ejections(now);
        let members = (0..is_excluded.len()).filter(|backend| balancer.peers()[*backend].member);
        let (excluded, mut included): (Vec<_>, Vec<_>) = members.partition(|backend| is_excluded[*backend]);
        let standby = balancer.standby(now);
        included.retain(|backend| standby.binary_search(&(*backend as u32)).is_err());
        Self { tiers, balancer, node, now, included, excluded, standby }
    }

    pub(super) fn waits(&self) -> Vec<Reason> {
        let with_symptom = |backend: &usize| Some((*backend, self.symptom(*backend)?));
        let (slow, failing): (Vec<_>, Vec<_>) =
            self.included.iter().filter_map(with_symptom).partition(|(_, symptom)| *symptom == Symptom::Slow);
        let mut waits = Vec::new();
        if self.included.is_empty() {
            waits.push(self.empty_rotation());
        } else if failing.len() == self.included.len() && self.standby.is_empty() {
            let wait = Reason::blocking(Text::new("why-lb-all-failing")).by([self.node]);
            waits.push(wait.awaiting(failing.iter().map(|(backend, _)| self.node_of(*backend))));
        } else {
            waits.extend(failing.iter().find_map(|(backend, symptom)| self.futile_retry(*backend, *symptom)));
            let faulty = failing.iter().chain(&slow).take(MAX_NAMED_BACKENDS);
            waits.extend(faulty.map(|(backend, symptom)| self.still_used(*backend, *symptom, failing.len())));
        }
        if waits.is_empty() {
            waits.extend(self.overload());
        }
        waits.extend(self.full_backend());
        waits.extend(self.backups_in_use());
        let excluded = self.excluded.iter().take(MAX_NAMED_BACKENDS);
        waits.extend(excluded.filter_map(|backend| self.left_out(*backend)));
        waits
    }

    fn node_of(&self, backend: usize) -> u32 {
        self.tiers.backends[backend].0
    }

    fn symptom(&self, backend: usize) -> Option<Symptom> {
        let context = self.tiers.context;
        let (node, server) = self.tiers.backends[backend];
        let here = NodeId(self.node);
        let there = NodeId(node);
        if context.core.is_cut(here, there) || context.core.is_cut(there, here) {
            Some(Symptom::Silent)
        } else if !context.is_up(node) {
            Some(if context.refuses_connections(node) { Symptom::Refuses } else { Symptom::Silent })
        } else if !context.is_running(node) {
            Some(Symptom::Frozen)
        } else if server.failing {
            Some(Symptom::Errors)
        } else {
            self.tiers.context.is_slow(node).then_some(Symptom::Slow)
        }
    }

    /// Reports the longest queue of requests that wait for one particular backend.
    fn full_backend(&self) -> Option<Reason> {
        let backend = self.balancer.most_awaited_backend()?;
        let wait =
            Reason::degrading(Text::new("why-lb-affinity")).by([self.node]).awaiting([self.node_of(backend)]);
        Some(
            wait.with("connections", self.tiers.config.servers[backend].maxconn)
                .adjustable("preserve_affinity"),
        )
    }

    fn backups_in_use(&self) -> Option<Reason> {
        self.tiers.config.servers[*self.included.first()?].is_backup.then(|| {
            let wait = Reason::tolerated(Text::new("why-lb-backups")).by([self.node]);
            let wait = wait.awaiting(self.included.iter().map(|backend| self.node_of(*backend)));
            wait.with("policy", self.tiers.context.settings().choice("backup_policy"))
                .setting("backup_policy")
        })
    }

    fn empty_rotation(&self) -> Reason {
        let wait = Reason::blocking(Text::new("why-lb-empty-rotation")).by([self.node]);
        let wait = match self.excluded.first().and_then(|backend| self.balancer.exclusion(*backend, self.now))
        {
            None => return wait,
            Some(Exclusion::Down) => wait.adjustable("check_rise").vary("check_fall").vary("check_interval"),
            Some(Exclusion::Unavailable { .. }) => wait.adjustable("fail_timeout").vary("max_fails"),
            Some(Exclusion::Ejected { .. }) => {
                wait.adjustable("outlier_max_percent").vary("outlier_ejection")
            }
        };
        wait.vary("panic_threshold")
    }

    /// Says why a failure that the balancer is set to retry still reaches the client.
    fn futile_retry(&self, backend: usize, symptom: Symptom) -> Option<Reason> {
        let config = self.tiers.config;
        let (_, timeout) = self.tiers.attempt_timeout(symptom);
        let fails_in_time = matches!(symptom, Symptom::Refuses | Symptom::Errors)
            || !(1..timeout).contains(&config.client_timeout);
        let (id, setting) = if !fails_in_time || !self.tiers.retries(symptom) {
            return None;
        } else if self.tiers.withholds_resends(symptom) {
            ("why-lb-not-resent", "retry_non_idempotent")
        } else if !config.settings.retry_elsewhere {
            ("why-lb-retried-in-place", "retry_elsewhere")
        } else {
            match self.tiers.retry_reach() {
                Target::Previous => ("why-lb-retried-by-affinity", "retry_pick"),
                Target::Any => ("why-lb-retried-anywhere", "retry_pick"),
                Target::Untried | Target::NotPrevious => return None,
            }
        };
        let wait = Reason::degrading(Text::new(id)).by([self.node]).awaiting([self.node_of(backend)]);
        let wait = self.tiers.vary_retries(wait.setting(setting), symptom);
        let is_bound = config.settings.retry_elsewhere && self.tiers.retry_reach() == Target::Previous;
        Some(if is_bound { self.tiers.vary_algorithm(wait) } else { wait })
    }

    /// Says how the algorithm treats a faulty backend that is in rotation, and what will remove it.
    fn still_used(&self, backend: usize, symptom: Symptom, failing_count: usize) -> Reason {
        let settings = &self.tiers.config.settings;
        let has_alternative =
            failing_count < self.included.len() || settings.backup_policy == BackupPolicy::PerRequest;
        let is_hedged = has_alternative
            && settings.hedge != Hedge::Off
            && settings.non_idempotent == 0
            && failing_count <= 1;
        let text = |case: &str| Text::new("why-lb-in-rotation").with("case", case);
        let wait = match symptom {
            Symptom::Refuses if has_alternative && self.tiers.rescues_refusals(failing_count) => {
                Reason::tolerated(text("retried"))
            }
            Symptom::Silent | Symptom::Frozen if is_hedged => Reason::tolerated(text("hedged")),
            _ => Reason::degrading(text(&symptom.case(self.tiers.policy()))),
        };
        let wait = wait.by([self.node]).awaiting([self.node_of(backend)]);
        let share = if wait.kind == ReasonKind::Degrading { self.share(backend) } else { None };
        let wait = wait.with("share", share.map_or(Arg::from("none"), Arg::from));
        let wait = self.with_detection(wait, backend, symptom).explains(&[SURVIVES_BACKEND_FAILURE]);
        match symptom {
            Symptom::Refuses | Symptom::Errors => self.tiers.vary_retries(wait, symptom),
            _ => self.tiers.vary_algorithm(wait).vary("hedge").among(["hedged"]),
        }
    }

    /// Returns a backend's percentage of this balancer's attempts in the last second, unless that second had few
    /// attempts or began before a fault.
    fn share(&self, backend: usize) -> Option<u64> {
        let core = self.tiers.context.core;
        let is_new = |index: &u32| match &core.entries[*index as usize] {
            Entry::Fault(fault) => self.tiers.context.now() < fault.at.saturating_add(SECOND),
            _ => false,
        };
        let attempts = |backend: usize| self.balancer.recent_attempts(backend, self.now);
        let total = (0..self.tiers.backends.len()).map(attempts).sum::<u64>();
        let is_meaningful = total >= MIN_ATTEMPTS_FOR_SHARES && !core.active.iter().any(is_new);
        is_meaningful.then(|| (attempts(backend) * 100 + total / 2) / total)
    }

    /// Says which health check keeps a backend out of rotation, and until when.
    fn left_out(&self, backend: usize) -> Option<Reason> {
        let timed = |id, elapsed, limit| Reason::tolerated(Text::new(id)).timer(self.node, elapsed, limit);
        let wait = match self.balancer.exclusion(backend, self.now)? {
            Exclusion::Down => {
                let (passed, needed) = self.balancer.check_progress(backend);
                let id = if passed > 0 { "why-lb-rising" } else { "why-lb-down" };
                let wait = Reason::tolerated(Text::new(id)).by([self.node]);
                wait.tally(passed.into(), needed.into()).setting("check_rise")
            }
            Exclusion::Unavailable { elapsed, limit } => {
                timed("why-lb-unavailable", elapsed, limit).setting("fail_timeout")
            }
            Exclusion::Ejected { elapsed, limit } => {
                timed("why-lb-ejection", elapsed, limit).setting("outlier_ejection")
            }
        };
        Some(wait.awaiting([self.node_of(backend)]))
    }

    /// Reports that the backends in rotation cannot carry an open workload.
    fn overload(&self) -> Option<Reason> {
        let context = self.tiers.context;
        let workload = self.tiers.workload?;
        let is_sending = workload.arrivals == Arrivals::Open
            && (workload.start..workload.stop).contains(&context.now())
            && self.tiers.clients.iter().all(|client| context.is_running(*client));
        if !is_sending {
            return None;
        }
        let spike = 1.0 + f64::from(context.core.traffic.extra_permille) / 1000.0;
        let demand = (workload.rate * spike * f64::from(self.tiers.config.tiers.fan_out)).round() as u64;
        let capacity_of = |backend: &usize| {
            let settings = &self.tiers.backends[*backend].1.config.settings;
            f64::from(settings.workers) * SECOND as f64 / settings.service.mean().max(1.0)
        };
        let capacity = self.included.iter().map(capacity_of).sum::<f64>().round() as u64;
        (demand > capacity).then(|| {
            let wait = Reason::degrading(Text::new("why-lb-overload")).by([self.node]);
            let wait = wait.awaiting(self.excluded.iter().map(|backend| self.node_of(*backend)));
            let wait = wait.with("capacity", capacity).with("demand", demand);
            wait.adjustable("workers")
        })
    }
}
