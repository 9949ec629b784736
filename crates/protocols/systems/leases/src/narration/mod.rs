//! Says who is waiting for the lease, and what protects the store from a former holder.

mod lease;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::paxos::narration::{self as log, Log};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::lock::Lock;
use crate::worker::Worker;
use crate::{Clock, Config, Guard, Node, PlantedBug};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Peak("holders"),
    Cost::Increase("fenced"),
    Cost::Increase("stale"),
]);

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let guard = guard_name(Config::of(settings).guard);
    Some(match note.id {
        "lease-expired" => Reason::decision(Decision::Detect).adjustable("ttl"),
        "lease-lost" => Reason::decision(Decision::Detect).with("guard", guard).vary("ttl"),
        "lease-granted" => Reason::decision(Decision::Elect),
        "lease-fenced" => Reason::decision(Decision::Refuse).setting("guard"),
        "lease-overwrites" => about_fencing(Reason::decision(Decision::Discard)).explains(&[
            "linearizable",
            "fenced",
            "lease_fenced",
        ]),
        "lease-store-starts-empty" => Reason::decision(Decision::Discard),
        "lease-lock-starts-empty" => Reason::decision(Decision::Repair),
        _ => return log::decide(note, &[]),
    })
}

/// Returns the variant of a message that applies with this guard.
fn guard_name(guard: Guard) -> &'static str {
    match guard {
        Guard::Fencing => "fencing",
        Guard::ClockCheck => "check",
        Guard::None => "none",
    }
}

fn about_fencing(reason: Reason) -> Reason {
    reason.adjustable("guard").among(["fencing", "check"])
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(service) = Service::new(context) else { return };
    reasons.extend(service.store_wait());
    reasons.extend(service.former_holder());
    reasons.extend(service.lease_waits());
    reasons.extend(service.harmless_faults());
    let rule = Reason::standing_rule(Text::new("why-leases-rule")).adjustable("ttl").vary("poll");
    reasons.push(rule.with("guard", guard_name(service.config.guard)));
    reasons.extend(service.risks());
}

/// The nodes by role, each with its number.
struct Service<'a> {
    context: &'a NarrationContext<'a>,
    config: Config,
    workers: Vec<(u32, &'a Worker)>,
    locks: Vec<(u32, &'a Lock)>,
    store: u32,
    log: Log<'a>,
}

impl<'a> Service<'a> {
    fn new(context: &'a NarrationContext<'a>) -> Option<Self> {
        let nodes = context.servers::<Node>();
        let workers = nodes.iter().filter_map(|(node, it)| Some((*node, it.worker()?))).collect();
        let locks: Vec<_> = nodes.iter().filter_map(|(node, it)| Some((*node, it.lock()?))).collect();
        let (store, _) = *nodes.iter().find(|(_, it)| it.store().is_some())?;
        let log = Log::new(context, locks.iter().map(|(node, lock)| (*node, &lock.core)));
        Some(Self { context, config: Config::of(context.settings()), workers, locks, store, log })
    }

    /// Returns the lock service's leader, if it can commit.
    fn leader(&self) -> Option<(u32, &'a Lock)> {
        let leader = self.log.leader()?;
        if !self.log.quorum().can_commit() {
            return None;
        }
        self.locks.iter().copied().find(|(node, _)| *node == leader)
    }

    /// Returns the running worker that claims the lease with the newest token, unless the lease has passed on.
    fn holder(&self) -> Option<(u32, &'a Worker)> {
        let claims = |(node, worker): &(u32, &Worker)| {
            self.context.is_running(*node) && worker.token.is_some() && !self.is_superseded(worker)
        };
        self.workers.iter().copied().filter(claims).max_by_key(|(_, worker)| worker.token)
    }

    /// Returns whether a worker claims a lease that the lock service has ended.
    fn is_superseded(&self, worker: &Worker) -> bool {
        let Some(token) = worker.token else { return false };
        self.locks.iter().any(|(_, lock)| lock.token > token || lock.token == token && lock.holder.is_none())
    }

    fn store_wait(&self) -> Option<Reason> {
        let has_running_worker = self.workers.iter().any(|(node, _)| self.context.is_running(*node));
        let id = if has_running_worker && !self.reaches_a_worker(self.store) {
            "why-leases-silent-store"
        } else if !self.context.can_sync(self.store) {
            "why-leases-store-without-disk"
        } else {
            return None;
        };
        Some(Reason::blocking(Text::new(id)).awaiting([self.store]))
    }

    /// Describes a worker that has not noticed the end of its lease, while another one holds it.
    fn former_holder(&self) -> Option<Reason> {
        let (holder, _) = self.holder()?;
        let (node, worker) = self.workers.iter().find(|(_, worker)| self.is_superseded(worker))?;
        let text = Text::new("why-leases-former-holder").with("token", worker.token?);
        let is_fenced = self.config.guard == Guard::Fencing;
        let wait = if is_fenced { Reason::tolerated(text) } else { Reason::degrading(text) };
        Some(about_fencing(
            wait.by([*node]).with_nodes("holder", [holder]).with("guard", guard_name(self.config.guard)),
        ))
    }

    fn reaches_a_worker(&self, node: u32) -> bool {
        self.workers.iter().any(|(worker, _)| self.context.are_connected(node, *worker))
    }

    /// Explains the faults that the current holder does not notice.
    fn harmless_faults(&self) -> Vec<Reason> {
        let context = self.context;
        let Some((holder, _)) = self.holder() else { return Vec::new() };
        let workers = || self.workers.iter().map(|(node, _)| *node);
        let servers = || self.locks.iter().map(|(node, _)| *node).chain([self.store]);
        let reaches_locks = |node| self.locks.iter().any(|(lock, _)| context.are_connected(node, *lock));
        let is_impaired = |node: &u32| *node != holder && (!reaches_locks(*node) || context.is_slow(*node));
        let has_lock_service = self.leader().is_some();
        let has_wrong_clock =
            |node: &u32| self.config.clock == Clock::Wall && context.status(*node).clock != context.now();
        let tolerated = |id| Reason::tolerated(Text::new(id));
        let mut waits = vec![
            tolerated("why-leases-standby")
                .by(workers().filter(|node| has_lock_service && is_impaired(node)))
                .with_nodes("holder", [holder]),
            tolerated("why-leases-slow-server").by(servers().filter(|node| context.has_slow_fault(*node))),
            tolerated("why-leases-wrong-clock").by(workers().filter(has_wrong_clock)).setting("clock"),
        ];
        waits.retain(|wait| !wait.nodes.is_empty());
        waits
    }

    fn risks(&self) -> Vec<Reason> {
        let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id));
        let mut risks = self.context.lost_disk_risks("why-leases-lost-disk");
        if risks.is_empty() && self.config.guard != Guard::None && self.config.broken == PlantedBug::Nothing {
            let two_claims = risk("why-leases-two-claims").vary("ttl").explains(&["one_holder"]);
            risks.push(if self.config.clock == Clock::Wall {
                two_claims.adjustable("clock")
            } else {
                two_claims
            });
        }
        match self.config.guard {
            Guard::None => risks.push(about_fencing(risk("why-leases-unguarded"))),
            Guard::ClockCheck => risks.push(about_fencing(risk("why-leases-checked"))),
            Guard::Fencing => {}
        }
        risks
    }
}
