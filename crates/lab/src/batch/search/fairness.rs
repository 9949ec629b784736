//! Keeps the search fair to a system that declares no assumptions or has a final phase, such as the user's own program.
//!
//! As in a Maelstrom test, every fault heals when the clients stop, and the nodes then get their usual time to
//! converge before the final reads.

use netsplit_protocols::systems::maelstrom::workload::AVAILABLE;
use netsplit_scenario::{Duration, Fault, Scenario};
use netsplit_sim::fault::FaultType;
use netsplit_sim::time::{Nanos, SECOND};

use crate::catalog::declarations::capabilities_of;
use crate::run::code;

/// The longest delay that a fault adds to a message, which is well within the time to converge.
pub(super) const MAX_DELAY: u64 = SECOND / 2;

/// Whether a search uses this kind of fault unless the user chooses the kinds.
///
/// Programs for Maelstrom expect lost and late messages, but no duplicates, clock faults or crashes. A program is
/// taken to expect crashes if it uses its disk, and any kind of fault that its scenario already has.
pub(super) fn expects_fault(scenario: &Scenario, kind: FaultType) -> bool {
    use FaultType::*;
    let uses_disk = || {
        scenario
            .system
            .code
            .as_deref()
            .is_some_and(|code| code.files.values().any(|source| source.contains("disk.set(")))
    };
    let has = |kinds: &[FaultType]| {
        scenario.faults.iter().any(|fault| kinds.iter().any(|kind| fault.kind == kind.id()))
    };
    // No program can answer its clients while it is stopped.
    let may_stop = || !requires_availability(scenario);
    match kind {
        Partition | OneWay | Cut | Flap | Loss | Reorder | Latency | DropMessage | DelayMessage => true,
        Duplicate | DuplicateMessage => has(&[Duplicate, DuplicateMessage]),
        Pause => has(&[kind]) || may_stop(),
        Crash | UnsyncedLost | DiskStalled => has(&[kind]) || (may_stop() && uses_disk()),
        Restart | Slow | DiskLost | DiskFull | ClockOffset | ClockDrift | ClockJump | Bandwidth
        | TrafficSpike | HotKey | Byzantine => has(&[kind]),
    }
}

fn requires_availability(scenario: &Scenario) -> bool {
    code::config(scenario).availability > 0.0
}

/// Whether added faults excuse a violation of this promise. Enough faults make every request fail.
pub(super) fn excuses(scenario: &Scenario, promise: &str) -> bool {
    capabilities_of(scenario).lacks_assumptions && promise == AVAILABLE && !requires_availability(scenario)
}

/// The time by which all faults must start. If a final phase follows, they must also heal by then.
pub(super) fn deadline(scenario: &Scenario) -> Nanos {
    match scenario.workload.stop {
        Some(stop) if capabilities_of(scenario).has_final_phase => stop.min(scenario.duration).0,
        _ => scenario.duration.0,
    }
}

/// Moves the [`deadline`], and keeps the length of the run after it.
pub(super) fn set_deadline(scenario: &mut Scenario, time: u64) {
    scenario.duration = Duration(time + scenario.duration.0 - deadline(scenario));
    if capabilities_of(scenario).has_final_phase {
        scenario.workload.stop = Some(Duration(time));
    }
}

/// Shortens a fault that starts before `time`, so that it has healed by then.
pub(super) fn heal_by(fault: &mut Fault, time: u64) {
    if fault.at.0 < time && FaultType::from_id(&fault.kind).is_some_and(FaultType::has_duration) {
        let limit = Duration(time - fault.at.0);
        fault.lasts = Some(fault.lasts.map_or(limit, |lasts| lasts.min(limit)));
    }
}

/// Whether the shrinker may replace `scenario` with `smaller`, which must leave a program as much time to converge.
pub(super) fn allows_shrinking(scenario: &Scenario, smaller: &Scenario, promise: &str) -> bool {
    let quiet_time = |scenario: &Scenario| {
        let ends = scenario.faults.iter().map(|fault| fault.at.0 + fault.lasts.unwrap_or_default().0);
        scenario.duration.0.saturating_sub(ends.fold(deadline(scenario), u64::max))
    };
    // In a short enough run, even a correct program has no successful request.
    let keeps_requests = promise != AVAILABLE || smaller.workload == scenario.workload;
    !capabilities_of(scenario).has_final_phase
        || (keeps_requests && quiet_time(smaller) >= quiet_time(scenario))
}
