//! Predicts which faults would have no effect in a scenario, so that a frontend can warn the user before
//! injecting them.

use netsplit_protocols::registry;
use netsplit_scenario::catalogue::AlgorithmDecl;
use netsplit_scenario::{Mode, Scenario, Transport};
use netsplit_sim::fault::FaultType;

use crate::catalog::declarations::{ADD_NODE, capabilities_of};
use crate::catalog::defaults::default_transport;
use crate::catalog::params::resolve_settings;
use crate::i18n::text;

/// A translated explanation of why a fault of this kind has no effect in the scenario, or `None` if it can
/// have one.
pub fn no_op_reason(scenario: &Scenario, kind: &str) -> Option<String> {
    use FaultType::*;
    let system = &scenario.system;
    let algorithm = registry::find(&system.pattern, &system.algorithm)?;
    let capabilities = capabilities_of(scenario);
    // The resources that the system uses with these settings. A fault on any other resource does nothing.
    let uses = (algorithm.uses)(&resolve_settings(algorithm.params, &[&system.params]));
    // A stream transport hides duplicated and reordered messages.
    let all_links_are_streams = || {
        let is_stream = |transport: Transport| match transport {
            Transport::Auto if capabilities.mixes_transports => false,
            Transport::Auto => default_transport(algorithm) == Transport::Stream,
            explicit => explicit == Transport::Stream,
        };
        let links = &scenario.topology.links;
        is_stream(scenario.network.transport) && links.iter().all(|link| link.transport.is_none_or(is_stream))
    };
    let has_requests = scenario.workload.clients > 0 && uses.clients;
    // Each reason names what is missing or in the way, and selects the message `idle-REASON`.
    let reason = match FaultType::from_id(kind)? {
        TrafficSpike | HotKey if capabilities.has_fixed_workload => "code",
        TrafficSpike | HotKey if !has_requests => "clients",
        TrafficSpike if scenario.workload.mode != Mode::Open && !capabilities.has_own_traffic => "closed",
        HotKey if !uses.keys => "keys",
        Slow if !uses.work => "work",
        DiskStalled | DiskFull if !uses.disk => "disk",
        ClockOffset | ClockJump if !uses.clock => "clock",
        Duplicate | Reorder | DuplicateMessage if all_links_are_streams() => "streams",
        TrafficSpike | HotKey | Slow | DiskStalled | DiskFull | ClockOffset | ClockJump | Duplicate
        | Reorder | DuplicateMessage => return None,
        // These affect every system.
        Crash | Restart | Pause | DiskLost | UnsyncedLost | ClockDrift | Partition | OneWay | Cut | Flap
        | Loss | Latency | Bandwidth | DropMessage | DelayMessage | Byzantine => return None,
    };
    Some(text::translate(&format!("idle-{reason}"), &[]))
}

/// Checks that the algorithm supports adding servers during a run.
///
/// # Errors
/// Returns a translated explanation if it does not.
pub fn check_membership_changes(algorithm: &AlgorithmDecl) -> Result<(), String> {
    if algorithm.actions.iter().any(|action| action.kind == ADD_NODE) {
        return Ok(());
    }
    let message_id = |name: &str| format!("members-{}", name.replace('_', "-"));
    // Algorithms that share their messages can also share this one.
    let shared = || {
        text::lookup(&message_id(
            registry::index().find(|entry| entry.id == algorithm.id)?.record().message_prefix?,
        ))
    };
    let id = message_id(&algorithm.id);
    Err(text::lookup(&id).or_else(shared).unwrap_or(id))
}
