//! Narrates all balancing algorithms, tier by tier. The *standing rule* says how the system works when nothing is wrong, and a
//! *wait* says what currently blocks or degrades requests.

mod detection;
mod front;
mod product;
mod retries;
mod rotation;

use netsplit_parts::host::Hosted;
use netsplit_parts::narration::{NarrationContext, Reason, Variation};
use netsplit_parts::workload::Workload;
use netsplit_sim::declare::Aspect;
use netsplit_sim::draw;
use netsplit_sim::fault::Entry;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::Tier;
use super::backend::Backend;
use super::balancer::{Balancer, BalancerConfig};
use super::params::{PlantedBug, Sticky};
use super::router::Router;
pub(crate) use product::restrict_to_product;
use rotation::{Rotation, Symptom};

/// Fewer requests than this are never a backlog.
const MIN_BACKLOG: u64 = 10;
/// After a fault, a queue is a backlog once this many of them would add up to the clients' timeout.
const BACKLOGS_PER_TIMEOUT: u64 = 3;
/// The percentage of responses that have to miss a timeout for it to be too short.
const MIN_LATE_PERCENT: usize = 5;

/// All nodes by role, with their node indices.
struct Tiers<'a> {
    context: &'a NarrationContext<'a>,
    config: &'a BalancerConfig,
    workload: Option<&'a Workload>,
    clients: Vec<u32>,
    routers: Vec<(u32, &'a Router)>,
    balancers: Vec<(u32, &'a Balancer)>,
    /// The backends in the balancers' order, including absent spares.
    backends: Vec<(u32, &'a Backend)>,
    database: Option<u32>,
}

pub(crate) fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(tiers) = Tiers::new(context) else { return };
    let front_waits = front::waits(&tiers);
    let serving = || tiers.balancers.iter().filter(|(node, _)| front::gets_requests(&tiers, *node));
    let mut waits = Vec::from_iter(tiers.database_wait().into_iter().chain(tiers.short_timeout()));
    // With this bug, the health checks no longer decide which backends get requests.
    if tiers.config.tiers.broken != PlantedBug::PicksUnhealthyBackends {
        let is_alone = serving().count() == 1;
        for (node, balancer) in serving() {
            for wait in Rotation::new(&tiers, *node, balancer).waits() {
                let is_same = |other: &Reason| other.text.id == wait.text.id && other.awaited == wait.awaited;
                if !waits.iter().any(is_same) {
                    waits.push(if is_alone { wait } else { wait.at_most_degrading() });
                }
            }
        }
    }
    waits.extend(tiers.backlog());
    waits.push(tiers.standing_rule());
    if !tiers.config.settings.retries_any_failure() {
        waits.push(Reason::risk(Aspect::Durability, Text::new("why-lb-no-retries")).setting("retries"));
    }
    reasons
        .extend(front_waits.into_iter().chain(waits).map(|it| restrict_to_product(it, context.settings())));
}

impl<'a> Tiers<'a> {
    fn new(context: &'a NarrationContext<'a>) -> Option<Self> {
        let nodes = context.nodes::<Hosted<Tier>>();
        let mut tiers = Self {
            context,
            config: nodes.first()?.server()?.balancer()?.config(),
            workload: nodes.last()?.client().map(|client| &client.config().workload),
            clients: Vec::new(),
            routers: Vec::new(),
            balancers: Vec::new(),
            backends: Vec::new(),
            database: None,
        };
        for (node, hosted) in (0..).zip(nodes) {
            match hosted.server() {
                Some(Tier::Balancer(balancer)) => tiers.balancers.push((node, balancer)),
                Some(Tier::Router(router)) => tiers.routers.push((node, router)),
                Some(Tier::Backend(server)) if server.is_database() => tiers.database = Some(node),
                Some(Tier::Backend(server)) => tiers.backends.push((node, server)),
                None => tiers.clients.push(node),
            }
        }
        Some(tiers)
    }

    /// The id of the algorithm that places most requests.
    fn algorithm(&self) -> &'static str {
        match self.balancers.first() {
            _ if self.config.settings.sticky == Sticky::Client => "sticky",
            Some((_, balancer)) => balancer.algorithm(),
            None => "",
        }
    }

    /// The criterion by which the algorithm picks a backend, which decides how it treats a failing one.
    fn policy(&self) -> &'static str {
        let settings = self.context.settings();
        match self.algorithm() {
            "two_choices" if settings.int("choices") == 1 => "blind",
            "least_connections" | "two_choices" => "load",
            "least_response_time" | "peak_ewma" => "time",
            "join_idle_queue" => "idle",
            "bounded_hash" if settings.int("load_bound") > 0 => "bounded",
            "bounded_hash" | "source_hash" | "maglev" => "hash",
            "sticky" => "sticky",
            _ => "blind",
        }
    }

    fn standing_rule(&self) -> Reason {
        let algorithm = match self.algorithm() {
            "bounded_hash" if self.policy() == "hash" => "ring",
            "source_hash" if self.context.settings().choice("hash_on") == "key" => "key_hash",
            "two_choices" if self.policy() == "blind" => "random",
            "least_connections" if self.context.settings().choice("ranking") == "envoy" => "least_request",
            algorithm => algorithm,
        };
        let settings = &self.config.settings;
        let interval = self.config.check_interval();
        let checks = match interval {
            Some(_) => "active",
            None if self.config.watches_requests() => "passive",
            None => "off",
        };
        let rule = Reason::standing_rule(Text::new("why-lb-rule")).with("algorithm", algorithm);
        let mut rule = rule.with("checks", checks).with("interval", Arg::Time(interval.unwrap_or(0)));
        let has_shed = self.balancers.iter().any(|(_, balancer)| balancer.ledger().shed() > 0);
        for (id, limit) in [("maxconn", settings.maxconn), ("max_open", settings.max_open)] {
            if has_shed && limit > 0 {
                rule = rule.vary(id);
            }
        }
        if settings.retries == 0 { self.vary_retries(rule, Symptom::Refuses) } else { rule }
    }

    /// Names the algorithms that avoid a busy backend, if there is another backend to go to.
    fn vary_algorithm(&self, wait: Reason) -> Reason {
        match self.policy() {
            _ if self.backends.iter().filter(|(node, _)| self.context.is_present(*node)).count() < 2 => wait,
            "sticky" => wait.vary("sticky"),
            "time" => wait,
            _ => wait.vary(Variation::ALGORITHM).among(["least_connections", "peak_ewma"]),
        }
    }

    /// Reports a timeout that is too short for the slowest backends, even if they are healthy and idle.
    fn short_timeout(&self) -> Option<Reason> {
        let present = self.backends.iter().filter(|(node, _)| self.context.is_present(*node));
        let services = present.map(|(node, backend)| (*node, &backend.config.settings.service));
        let (_, slowest) = services.clone().max_by_key(|(_, service)| service.mean() as Nanos)?;
        let latencies = self.context.core.network.profiles.iter().map(|link| link.latency.mean() as Nanos);
        let round_trip = 2 * latencies.min()?;
        let (setting, timeout) = self.attempt_timeout(Symptom::Slow);
        let is_late = |index: &u64| slowest.sample(draw::mix(*index)).saturating_add(round_trip) > timeout;
        let late_percent = (1..=100).filter(is_late).count();
        if late_percent < MIN_LATE_PERCENT || (1..timeout).contains(&self.config.client_timeout) {
            return None;
        }
        let is_total = late_percent == 100 && services.clone().all(|(_, service)| service == slowest);
        let wait = Reason::blocking(Text::new("why-lb-short-timeout")).adjustable(setting);
        let wait = wait.with("time", Arg::Time(slowest.mean() as Nanos + round_trip));
        let wait = wait.awaiting(services.filter(|(_, service)| *service == slowest).map(|(node, _)| node));
        Some(if is_total { wait } else { wait.at_most_degrading() })
    }

    /// Reports the longest queue if it makes clients time out, or wait noticeably in the aftermath of a fault.
    fn backlog(&self) -> Option<Reason> {
        let context = self.context;
        if !context.core.active.is_empty() {
            return None;
        }
        let queues = self.backends.iter().map(|(node, backend)| {
            let (queued, running) = backend.load();
            let settings = &backend.config.settings;
            let count = queued as u64 + u64::from(running);
            (*node, count, (count as f64 * settings.service.mean() / f64::from(settings.workers)) as Nanos)
        });
        let (node, count, work) = queues.max_by_key(|(_, _, work)| *work)?;
        let has_begun = |entry: &Entry| matches!(entry, Entry::Fault(fault) if fault.at <= context.now());
        let backlogs = if context.core.entries.iter().any(has_begun) { BACKLOGS_PER_TIMEOUT } else { 1 };
        (count >= MIN_BACKLOG && work.saturating_mul(backlogs) >= self.config.client_timeout).then(|| {
            let wait = Reason::degrading(Text::new("why-lb-backlog")).by([node]);
            let wait = self.vary_algorithm(wait.with("count", count).with("work", Arg::Time(work)));
            wait.vary("abandoned").among(["cancel", "deadline"]).vary("queue_limit")
        })
    }

    /// Explains why the shared database holds up the backends, if it does.
    fn database_wait(&self) -> Option<Reason> {
        let context = self.context;
        let database = self.database?;
        let running = || self.backends.iter().map(|(node, _)| *node).filter(|node| context.is_running(*node));
        let cut_off = Vec::from_iter(running().filter(|node| !context.are_connected(*node, database)));
        let wait = if cut_off.is_empty() {
            self.context.is_slow(database).then(|| Reason::degrading(Text::new("why-lb-database-slow")))?
        } else if context.refuses_connections(database) {
            Reason::blocking(Text::new("why-lb-database-refuses"))
        } else if cut_off.len() == running().count() {
            Reason::blocking(Text::new("why-lb-database-silent")).by(cut_off)
        } else {
            // A backend that the balancers cannot reach either has no requests to run.
            let is_in_use =
                |node: &u32| self.balancers.iter().any(|(balancer, _)| context.can_reach(*balancer, *node));
            Reason::degrading(Text::new("why-lb-database-silent"))
                .by([cut_off.into_iter().find(is_in_use)?])
        };
        Some(wait.awaiting([database]))
    }
}
