//! Says what would help if no setting does: the end of a fault, or another timeout in the clients.

use netsplit_scenario::{Duration, Scenario, Target};

use super::trial::{Bar, Judge, Verdict};
use crate::catalog::ids::FaultType;
use crate::i18n::numbers::format_duration;
use crate::i18n::text::translate;
use crate::present::harm::Operations;
use crate::run::timeline::faults::{FaultBlock, fault_in_words};
use crate::teach::counterexample::draft::{join_list, phrase};
use crate::teach::explanation::case::{Case, numbered_faults};

/// Only this many of the latest faults are tested.
const MAX_FAULTS: usize = 4;
/// A replay ends a fault after one part in this many of the harm's time.
const EARLY_SHARE: u64 = 8;

/// The multiples of the clients' timeout that are tried.
const TIMEOUT_FACTORS: [f64; 3] = [4.0, 0.25, 10.0];

/// Returns a sentence about what halves the harm in a replay.
pub(super) fn find(case: &mut Case, judge: &Judge) -> Option<String> {
    end_of_faults(case, judge).or_else(|| client_timeout(case, judge))
}

/// The timeout belongs to the workload, so it is no setting of the system.
fn client_timeout(case: &mut Case, judge: &Judge) -> Option<String> {
    let mut scenario = case.assessment.scenario.clone();
    let old = scenario.workload.timeout.0;
    if case.run.capabilities.has_own_traffic || judge.harm.operations == Operations::Work {
        return None;
    }
    let new = TIMEOUT_FACTORS.map(|factor| (old as f64 * factor) as u64).into_iter().find(|new| {
        scenario.workload.timeout = Duration(*new);
        matches!(judge.test(case, &scenario, Bar::Half), Verdict::Works(..))
    })?;
    Some(translate("explain-client-timeout", &[("new", format_duration(new)), ("old", format_duration(old))]))
}

/// Finds the faults whose early end halves the harm. One that the system has got over by itself is none.
fn end_of_faults(case: &mut Case, judge: &Judge) -> Option<String> {
    let harm = &judge.harm;
    let end = |fault: &FaultBlock| fault.from.max(harm.from_ns) + (harm.to_ns - harm.from_ns) / EARLY_SHARE;
    let mut faults = numbered_faults(&case.run);
    faults.retain(|it| it.can_heal() && !it.no_effect && it.from < harm.to_ns && end(it) < it.to);
    faults.retain(|it| harm.is_ongoing || it.to <= harm.to_ns);
    let faults = &faults[faults.len().saturating_sub(MAX_FAULTS)..];
    let whole = case.scenario();
    let mut halves = Vec::new();
    let with_early_end = |faults: &[FaultBlock]| {
        let mut scenario: Scenario = whole.clone();
        for fault in faults {
            scenario.faults.get_mut(fault.index)?.lasts = Some(Duration(end(fault) - fault.from));
        }
        scenario.faults.retain(|fault| fault.at.0 <= case.until);
        Some(scenario)
    };
    let each = Vec::from_iter(faults.chunks(1).map(with_early_end));
    let all = with_early_end(faults)?;
    for (fault, scenario) in faults.iter().zip(each) {
        halves.extend(judge.halves(case, &scenario?).then_some(fault));
    }
    let needs_all = halves.is_empty() && faults.len() > 1 && judge.halves(case, &all);
    let faults = if needs_all { faults.iter().collect() } else { halves };
    let stopped_node = |fault: &&FaultBlock| match (&whole.faults[fault.index].target, fault.fault_type()?) {
        (target, _) if target.names_leader() => None,
        (Target::Node(node), FaultType::Crash | FaultType::Pause) => Some(node.clone()),
        (Target::Nodes(nodes), FaultType::Crash | FaultType::Pause) if nodes.len() == 1 => {
            Some(nodes.concat())
        }
        _ => None,
    };
    let (form, names) = match faults.iter().map(stopped_node).collect::<Option<Vec<String>>>() {
        Some(nodes) => ("back", nodes),
        None => (
            "ends",
            faults.iter().map(|it| phrase("quoted", &[("text", fault_in_words(&case.run, it))])).collect(),
        ),
    };
    let which = match faults[..] {
        [] => return None,
        [fault] if fault.fault_type() == Some(FaultType::Partition) => {
            return Some(translate("explain-relief-healed", &[]));
        }
        [_] => "only",
        _ if needs_all => "all",
        _ => "any",
    };
    Some(translate(
        &format!("explain-relief-{form}"),
        &[("which", which.to_owned()), ("names", join_list(&names))],
    ))
}
