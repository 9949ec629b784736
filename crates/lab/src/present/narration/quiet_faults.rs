//! Says what a fault does, or why it does nothing, if the system has nothing to say about it.

use netsplit_protocols::parts::narration::{NarrationContext, Reason};
use netsplit_sim::fault::{Entry, Fault, FaultKind};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Arg, Text};

use super::common::has_lost_messages;
use super::reasons::RunReason;
use crate::run::experiment::Experiment;

/// A younger fault may just not have met a message yet.
const MIN_AGE: Nanos = 500 * MILLISECOND;

/// Describes the newest fault that still applies. A design has its diagnosis instead.
pub(crate) fn quiet_fault(experiment: &Experiment) -> Option<RunReason> {
    if experiment.capabilities.traces_requests {
        return None;
    }
    let context = NarrationContext::new(experiment.simulation.as_ref(), experiment.instance().settings());
    let core = context.core;
    let reason = core.entries.iter().enumerate().rev().find_map(|(index, entry)| {
        let Entry::Fault(fault) = entry else { return None };
        let applies = matches!(fault.kind, FaultKind::ClockJump(_)) || core.active.contains(&(index as u32));
        let is_due = applies && core.now.saturating_sub(fault.at) >= MIN_AGE;
        is_due.then(|| describe(&context, fault, experiment.scenario.workload.keys.into()))?
    })?;
    Some(RunReason { instance: 0, reason, note: None })
}

fn describe(context: &NarrationContext<'_>, fault: &Fault, key_count: u64) -> Option<Reason> {
    let core = context.core;
    let say = |id| Reason::tolerated(Text::new(id));
    match fault.kind {
        FaultKind::Cut | FaultKind::OneWay | FaultKind::Flap(_) | FaultKind::Partition(_) => {
            return (!has_lost_messages(core, fault)).then(|| say("why-fault-unused-links"));
        }
        FaultKind::Loss(_) => return (!has_lost_messages(core, fault)).then(|| say("why-fault-no-loss")),
        FaultKind::HotKey { key: 0, .. } if key_count == 1 => return Some(say("why-fault-one-key")),
        FaultKind::HotKey { fraction: share, .. } => {
            return Some(say("why-fault-hot-key").with("percent", (share * 100.0).round() as u64));
        }
        FaultKind::Bandwidth(limit) => return Some(say("why-fault-bandwidth").with("limit", limit)),
        FaultKind::Duplicate(_) => return Some(say("why-fault-duplicates")),
        FaultKind::Reorder { .. } => return Some(say("why-fault-reordering")),
        _ => {}
    }
    let node = core.selected(&fault.from).into_iter().find(|node| context.is_running(node.0))?;
    let (work, clock_error) = (core.slowed_work(node), context.status(node.0).clock.abs_diff(core.now));
    let reason = match fault.kind {
        FaultKind::Slow(factor) if factor <= 1.0 => return None,
        FaultKind::Slow(_) if work.jobs == 0 => say("why-fault-no-work"),
        FaultKind::Slow(_) => {
            let mean = |total: f64| Arg::Time((total / work.jobs as f64) as u64);
            let id = if context.is_slow(node.0) { "why-fault-slow" } else { "why-fault-little-work" };
            say(id).with("demand", mean(work.demand)).with("delay", mean(work.delay))
        }
        FaultKind::StallDisk | FaultKind::FillDisk if core.write_counts(node).total == 0 => {
            say("why-fault-no-writes")
        }
        FaultKind::StallDisk | FaultKind::FillDisk => say("why-fault-disk"),
        FaultKind::ClockDrift(_) => say("why-fault-drift").with("error", Arg::Time(clock_error)),
        FaultKind::ClockOffset(_) | FaultKind::ClockJump(_) if clock_error > 0 => {
            say("why-fault-clock").with("error", Arg::Time(clock_error))
        }
        _ => return None,
    };
    Some(reason.by([node.0]))
}
