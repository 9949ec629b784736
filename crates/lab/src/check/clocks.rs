//! Decides whether clock faults are large enough to break an assumption about clocks.
//!
//! Nodes compare their clocks only through messages, so an error well below the fastest message's delay changes nothing.
//! Neither does a drift within the bound that the system allows for, or an error that all clocks have from the start.

use netsplit_sim::declare::{Condition, Value};
use netsplit_sim::fault::{FaultKind, Selector};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{NodeId, small};

use crate::check::disruptions::{Disruption, Roles};
use crate::run::experiment::Experiment;
use crate::run::marks::Period;
use crate::run::timeline::recovery::{fault_model, longest_timer};
use crate::run::timeline::spans::FaultSpan;

/// The draw that selects the 0.1th percentile of a distribution.
const FAST_DRAW: u64 = u64::MAX / 1000;
const PPM: f64 = 1e6;
/// The rate below which a clock stretches timers beyond the recovery time, which is three times the longest one.
const SLOW_CLOCK_RATE: f64 = 1.0 / 3.0;

/// Half the delay of the fastest messages.
pub(super) fn half_shortest_delay(experiment: &Experiment) -> Nanos {
    let links = experiment.simulation.core().network.profiles.iter();
    links.map(|link| link.latency.sample(FAST_DRAW) / 2).fold(u64::MAX, u64::min)
}

/// The largest clock error (ns) that breaks no assumption.
fn tolerance(experiment: &Experiment) -> f64 {
    half_shortest_delay(experiment).min(MILLISECOND) as f64
}

/// The difference between clock rates (ppm) that [`Condition::DriftBounded`] allows. A system without a setting for it is
/// allowed its declared margin, or what stays within the tolerance over its longest timer.
fn drift_bound(experiment: &Experiment) -> f64 {
    match fault_model(experiment).drift_bound.and_then(|param| experiment.instance().settings().get(param)) {
        Some(Value::Real(ppm)) => *ppm,
        Some(Value::Int(ppm)) => *ppm as f64,
        _ => f64::from(fault_model(experiment).drift_margin)
            .max(tolerance(experiment) * PPM / longest_timer(experiment) as f64),
    }
}

/// How far a fault moves the wall clock at `time`.
fn step_at(span: &FaultSpan, time: Nanos) -> f64 {
    match span.fault.kind {
        FaultKind::ClockOffset(by) | FaultKind::ClockJump(by) if span.fault.at == time => by as f64,
        FaultKind::ClockOffset(by) if span.end == time => -(by as f64),
        _ => 0.0,
    }
}

/// The drift (ppm) that a fault causes from `time` on.
fn drift_at(span: &FaultSpan, time: Nanos) -> f64 {
    match span.fault.kind {
        FaultKind::ClockDrift(ppm) if (span.fault.at..span.end).contains(&time) => ppm,
        _ => 0.0,
    }
}

/// The periods in which a timer on a node with these roles may be late because its clock was very slow when it was
/// set. A timer keeps that rate, so one that is set while the clock stands still never fires.
pub(super) fn slow_timer_periods(
    experiment: &Experiment,
    disruptions: &[Disruption],
    roles: Roles,
) -> Vec<Period> {
    let drifts = disruptions.iter().filter(|it| matches!(it.span.fault.kind, FaultKind::ClockDrift(_)));
    let drifts: Vec<_> = drifts.map(|it| (&it.span, it.victims(experiment, roles))).collect();
    let period = |(span, victims): &(&FaultSpan, Vec<NodeId>)| {
        let from = span.fault.at;
        let rate_of = |node: &NodeId| {
            let on_node = drifts.iter().filter(|(_, nodes)| nodes.contains(node));
            1.0 + on_node.map(|(other, _)| drift_at(other, from)).sum::<f64>() / PPM
        };
        let rate = victims.iter().map(rate_of).fold(1.0, f64::min).max(0.0);
        let longest_wait = (longest_timer(experiment).max(1) as f64 / rate) as u64;
        (rate < SLOW_CLOCK_RATE).then(|| Period { from, to: span.end.saturating_add(longest_wait) })
    };
    drifts.iter().filter_map(period).collect()
}

/// The time by which the clock faults on the nodes with these roles add up to more than the condition tolerates.
pub(super) fn clocks_wrong_from(
    experiment: &Experiment,
    disruptions: &[Disruption],
    condition: Condition,
    roles: Roles,
) -> Option<Nanos> {
    let is_listed = |it: &&Disruption| it.is_on_clocks() && condition.is_broken_by(it.kind);
    let mut faults = Vec::new();
    let mut times = vec![0, experiment.duration()];
    for fault in disruptions.iter().filter(is_listed) {
        times.extend([fault.span.fault.at, fault.span.end]);
        faults.push((&fault.span, fault.victims(experiment, roles)));
    }
    if faults.is_empty() {
        return None;
    }
    small::sort_by_key(&mut times, |time| *time);
    times.dedup();
    let nodes = roles.select(experiment, &[Selector::All]);
    // The smallest and the largest total effect on a node.
    let extremes = |effect: fn(&FaultSpan, u64) -> f64, time: u64| {
        let mut totals = vec![0.0; experiment.simulation.core().nodes.len()];
        for (span, victims) in &faults {
            victims.iter().for_each(|node| totals[node.index()] += effect(span, time));
        }
        let totals = nodes.iter().map(|node| totals[node.index()]);
        totals.fold((f64::MAX, f64::MIN), |(low, high), total| (low.min(total), high.max(total)))
    };
    // These conditions compare the clocks with each other. The others compare them with true time.
    let is_relative = matches!(condition, Condition::SameRate | Condition::DriftBounded);
    let bound = if condition == Condition::DriftBounded { drift_bound(experiment) } else { 0.0 };
    // Each jump, and any drift beyond the bound, uses up some of the tolerated error. The answer is when none is left.
    let mut allowance = tolerance(experiment);
    // A timer that is already set keeps its rate, so clocks that all slow down fall behind their own timers.
    let mut fastest = if is_relative { f64::MIN } else { 0.0 };
    for period in times.windows(2).take_while(|period| period[0] < experiment.duration()) {
        let from = period[0];
        let to = period[1];
        let (low, high) = extremes(step_at, from);
        // A clock that is set back always counts. At the start of the run, it stands still until it reaches 0.
        allowance -= match condition {
            Condition::NoJump if from == 0 => -low.min(0.0),
            _ if is_relative || from == 0 => high.max(0.0) - low,
            _ => high.max(0.0) - low.min(0.0),
        };
        if allowance < 0.0 {
            return Some(from);
        }
        let (low, high) = extremes(drift_at, from);
        fastest = fastest.max(high);
        let slowest = if is_relative { low } else { low.min(0.0) };
        let spread = (fastest - slowest) * PPM / (PPM + slowest).max(1.0);
        if spread > bound {
            let time_left = allowance * PPM / spread;
            if time_left < (to - from) as f64 {
                return Some(from + time_left as u64);
            }
            allowance -= (to - from) as f64 * spread / PPM;
        }
    }
    None
}
