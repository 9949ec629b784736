//! [`Measures`]: the harms of one run, and the figures that tell a pattern's alternatives apart.
//!
//! Each figure comes from the clients' history or from something that a system declares, so any row that has it gets it.
//! Times are in ns.

use netsplit_protocols::parts::narration::Cost;
use netsplit_scenario::{Fault, Scenario};
use netsplit_sim::small::Map;
use netsplit_sim::time::MILLISECOND;
use netsplit_sim::view::RequestCount;
use serde::{Deserialize, Serialize};

use crate::catalog::ids::StringId as _;
use crate::check::consistency::LINEARIZABLE;
use crate::present::harm::outage::longest_gap;
use crate::present::harm::{Convergence, Experience, Harm, HarmKind, Operations, Standard};
use crate::run::checker::FindingKind;
use crate::run::marks::Period;
use crate::run::roles::request_counts;
use crate::run::timeline::faults::names_mut;
use crate::run::timeline::leader::leader_count;

/// A run is abandoned after this many events.
const MAX_EVENTS: u64 = 10_000_000;
/// The leaders are counted at this interval, or this many times if that is less often.
const LEADER_INTERVAL: u64 = 50 * MILLISECOND;
const MAX_LEADER_SAMPLES: u64 = 2_000;
/// A share of the requests is uneven if it exceeds this percentage of an even one.
const UNEVEN_PERCENT: u64 = 135;

/// A finished run, with what had to be observed while it ran.
pub(super) struct Trial {
    pub experience: Experience,
    /// From the column's first fault or action to the end of its last. Without any, it is the time of the workload.
    period: Period,
    /// The requests that each server has received in that period.
    requests: Vec<(u32, u64)>,
    /// The time with no leader during the period, and with several from its start on. `None` unless there should be exactly one.
    leadership: Option<[u64; 2]>,
    /// The leader just before the period, and just before its end.
    leaders: [Option<String>; 2],
}

impl Trial {
    /// Runs a cell's scenario, which extends that of `row`. Returns `None` if it takes too many events.
    pub(super) fn run(scenario: &Scenario, row: &Scenario) -> Option<Self> {
        let end = scenario.duration.0;
        let faults = scenario.faults[row.faults.len()..]
            .iter()
            .map(|it| (it.at.0, it.lasts.map_or(end, |lasts| it.at.0 + lasts.0)));
        let spans = faults.chain(scenario.actions[row.actions.len()..].iter().map(|it| (it.at.0, end)));
        let (from, to) =
            spans.reduce(|a, b| (a.0.min(b.0), a.1.max(b.1))).unwrap_or((scenario.workload.start.0, end));
        let period = Period { from: from.min(end), to: to.min(end) };

        let mut experience = Experience::open(scenario, MAX_EVENTS)?;
        experience.advance(period.from.saturating_sub(1))?;
        let before: Map<u32, u64> =
            request_counts(&experience.run).iter().map(|count| (count.node, count.requests)).collect();
        let count = |it: &Experience| leader_count(it.run.simulation.as_ref(), it.run.instance().algorithm());
        let mut leaders = [experience.run.leader(), None];
        let mut leadership = count(&experience).map(|_| [0, 0]);
        let step = if leadership.is_some() { LEADER_INTERVAL.max(end / MAX_LEADER_SAMPLES) } else { end };
        let mut now = period.from;
        let mut requests = Vec::new();
        while now < end {
            let next = (now + step).min(if now < period.to { period.to } else { end });
            experience.advance(next)?;
            if let (Some([none, several]), Some(count)) = (&mut leadership, count(&experience)) {
                *none += if count == 0 && now < period.to { next - now } else { 0 };
                *several += if count > 1 { next - now } else { 0 };
            }
            if next < period.to && next + step >= period.to {
                leaders[1] = experience.run.leader();
            } else if next == period.to {
                let since = |RequestCount { node, requests: count }| {
                    (node, count.saturating_sub(before.get(&node).copied().unwrap_or(0)))
                };
                requests = request_counts(&experience.run).into_iter().map(since).collect();
            }
            now = next;
        }
        experience.advance(end)?;
        experience.grade();
        Some(Self { experience, period, requests, leadership, leaders })
    }

    /// The largest share of the period's requests that a server has received, among those that `is_meant` accepts.
    fn largest_share(&self, is_meant: &dyn Fn(&String) -> bool) -> Option<Share> {
        let total: u64 = self.requests.iter().map(|(_, count)| count).sum();
        let named = self.requests.iter().map(|(node, count)| (self.experience.run.node_name(*node), *count));
        let (node, count) =
            named.filter(|(name, _)| total > 0 && is_meant(name)).max_by_key(|(_, count)| *count)?;
        let is_uneven = 100 * count * self.requests.len() as u64 > UNEVEN_PERCENT * total;
        Some(Share { node, percent: (100 * count + total / 2) / total, is_uneven })
    }
}

/// A server's part of the requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Share {
    pub node: String,
    pub percent: u64,
    /// Whether that is well above an even share.
    pub is_uneven: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Measures {
    pub seed: u64,
    /// Whether the column changes nothing.
    pub is_healthy: bool,
    /// Whether the row fails even without the column, so that the run is measured by itself.
    pub fails_anyway: bool,
    /// The run's faults, with nodes in place of roles.
    pub faults: Vec<Fault>,
    /// The time of the column's first fault or action, or else of the worst harm, or else a time at which the clients are busy.
    pub onset: u64,
    /// The worst comes first.
    pub harms: Vec<Harm>,
    /// The requests of the whole run that failed or timed out.
    pub failed: u64,
    /// The latency above which a request is slow.
    pub slow_after: u64,
    /// Percentiles of the latency of the period's successful requests.
    pub median: Option<u64>,
    pub p99: Option<u64>,
    /// The outage of the other clients, if the worst one spares them.
    pub others_outage: Option<u64>,
    /// The time without a successful write, if that is much longer than an outage of all requests.
    pub write_outage: Option<u64>,
    /// Whether the outage has lasted as long as the faults.
    pub outlasts_faults: bool,
    /// The leader at the end of the period, if it is not the one from before.
    pub new_leader: Option<String>,
    /// Whether there was no leader when the period began.
    pub lacks_leader: bool,
    /// Whether the system promises linearizability.
    pub is_linearizable: bool,
    pub stale_reads: u64,
    /// The time with no leader, and with several.
    pub leaderless: u64,
    pub split_brain: u64,
    pub busiest: Option<Share>,
    /// The share of a server that the column affects, if something routes requests around it.
    pub faulty: Option<Share>,
    /// The percentage of the keys that have changed their server.
    pub moved_keys: Option<u64>,
    /// The most keys with concurrent versions at once.
    pub conflicts: u64,
    /// The time from the end of the faults until the replicas agreed, if they had drifted apart.
    pub convergence: Option<u64>,
}

impl Measures {
    /// Measures a run with a column. If the `healthy` one fails too, a comparison with it would find no harm.
    pub(super) fn of_cell(trial: &Trial, healthy: &Trial) -> Self {
        let relative = Self::new(trial, Some(healthy));
        if relative.worst().is_some_and(Harm::is_about_data)
            || healthy.experience.run.operation_counts().failed == 0
        {
            return relative;
        }
        let absolute = Self::new(trial, None);
        let fails_anyway = Self::new(healthy, None).worst().is_some() && absolute.worst().is_some();
        if fails_anyway { Self { fails_anyway, ..absolute } } else { relative }
    }

    /// Measures a run against the `healthy` one, or by itself if it is the healthy one.
    pub(super) fn new(trial: &Trial, healthy: Option<&Trial>) -> Self {
        let Trial { experience, period, .. } = trial;
        let run = &trial.experience.run;
        let _names = run.use_names();
        let standard = match healthy {
            Some(healthy) => Standard::against(&healthy.experience, period.from),
            None => Standard::since(period.from),
        };
        let account = standard.account(experience);
        let outage = account.harms.iter().find(|harm| harm.kind == HarmKind::Outage);
        let mut latencies = Vec::from_iter(
            experience
                .requests_since(period.from)
                .iter()
                .filter(|it| it.has_succeeded() && it.sent <= period.to)
                .map(|it| it.latency()),
        );
        netsplit_sim::small::sort(&mut latencies);
        let percentile = |percent: usize| latencies.get(latencies.len() * percent / 100).copied();
        let checks = run.checks();
        let is_stale = |index: &usize| checks.finding_kind(*index) == Some(FindingKind::StaleRead.id());
        let view = run.simulation.overview();
        let affected = affected_nodes(run.document(), healthy.unwrap_or(trial).experience.run.document());
        let [leaderless, split_brain] = trial.leadership.unwrap_or_default();
        let conflicts = account.figures.costs.iter().find(|(cost, _)| matches!(cost, Cost::Conflicts(_)));
        Self {
            seed: run.document().seed.value(),
            is_healthy: healthy.is_none(),
            fails_anyway: false,
            faults: run.document().faults.clone(),
            onset: match account.harms.first() {
                _ if period.from != run.document().workload.start.0 => period.from,
                Some(harm) if healthy.is_some() => harm.from_ns,
                _ => period.from + (period.to - period.from) / 4,
            },
            failed: run.operation_counts().failed,
            slow_after: standard.slow_after,
            median: percentile(50),
            p99: percentile(99),
            others_outage: outage.and_then(|outage| others_outage(experience, outage, standard.slow_after)),
            write_outage: outage.and_then(|outage| write_outage(experience, outage, period.from)),
            outlasts_faults: outage.is_some_and(|it| {
                it.to_ns >= period.to && !it.is_ongoing && it.amount > (period.to - period.from) / 2
            }),
            new_leader: trial.leaders[1].clone().filter(|_| trial.leaders[0] != trial.leaders[1]),
            lacks_leader: trial.leaders[0].is_none(),
            is_linearizable: run.instance().promises().iter().any(|it| it.id == LINEARIZABLE && it.promised),
            stale_reads: (0..checks.violations().len()).filter(is_stale).count() as u64,
            leaderless,
            split_brain,
            busiest: trial.largest_share(&|_| true),
            faulty: trial.largest_share(&|name| !view.routed_requests.is_empty() && affected.contains(name)),
            moved_keys: view.partitioning.moved.map(|moved| (100.0 * moved.share).round() as u64),
            conflicts: conflicts.map_or(0, |(_, count)| *count as u64),
            convergence: match account.convergence {
                Some(Convergence::Agreed(time) | Convergence::CaughtUp(time)) => {
                    Some(time.saturating_sub(period.to))
                }
                Some(Convergence::Pending) | None => None,
            },
            harms: account.harms,
        }
    }

    /// The harm that a cell is about. Few systems are without anomalies, so in a healthy run only failures count.
    pub(super) fn worst(&self) -> Option<&Harm> {
        self.harms
            .iter()
            .find(|harm| !self.is_healthy || [HarmKind::Outage, HarmKind::Failures].contains(&harm.kind))
    }

    /// The number of failed and slow requests, as far as they are harms.
    pub(super) fn troubled(&self) -> u64 {
        let counts_requests =
            |harm: &&Harm| harm.kind < HarmKind::Outage && harm.operations != Operations::Work;
        self.harms
            .iter()
            .filter(|_| self.worst().is_some())
            .filter(counts_requests)
            .map(|harm| harm.amount)
            .sum()
    }

    /// Orders runs by the kind of their worst harm, then by its size, and without one by their latency.
    pub(super) fn severity(&self) -> u64 {
        let (rank, size) =
            self.worst().map_or((0, self.median.unwrap_or(0)), |it| (it.kind as u64 + 1, it.amount));
        rank << 56 | size.min((1 << 56) - 1)
    }
}

/// The nodes that a column's faults and overrides name.
fn affected_nodes(cell: &Scenario, row: &Scenario) -> Vec<String> {
    let mut faults = cell.faults[row.faults.len()..].to_vec();
    let targets = faults.iter_mut().flat_map(|fault| names_mut(&mut fault.target)).map(std::mem::take);
    let is_changed = |name: &&String| cell.system.overrides.get(*name) != row.system.overrides.get(*name);
    targets.chain(cell.system.overrides.keys().filter(is_changed).cloned()).collect()
}

/// The longest time during an outage of some clients in which the others were not served, or 0 if they had no trouble.
fn others_outage(experience: &Experience, outage: &Harm, slow_after: u64) -> Option<u64> {
    let mut requests = experience.requests_since(outage.from_ns).to_vec();
    requests.retain(|request| request.ended <= outage.to_ns && !outage.covers(request, experience));
    let gap = longest_gap(&requests, Period { from: outage.from_ns, to: outage.to_ns });
    let has_trouble = requests.iter().any(|request| request.is_troubled(slow_after));
    (!outage.clients.is_empty()).then_some(if has_trouble { gap } else { 0 })
}

fn write_outage(experience: &Experience, outage: &Harm, from: u64) -> Option<u64> {
    let gap = longest_gap(experience.requests_since(from), Period { from, to: experience.now() });
    let is_total = outage.operations == Operations::All && outage.clients.is_empty();
    (is_total && 2 * gap >= 3 * outage.amount).then_some(gap)
}
