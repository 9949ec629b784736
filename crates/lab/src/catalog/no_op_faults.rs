//! Faults that do nothing in a given run: known before they are injected, and said wherever they are offered.

use netsplit_protocols::registry;
use netsplit_scenario::catalogue::AlgorithmDecl;
use netsplit_scenario::{Mode, Scenario, Transport};

use crate::catalog::declarations::ADD_NODE;
use crate::catalog::defaults::default_transport;
use crate::catalog::params::resolve_settings;
use crate::i18n::text;

/// Why a fault of this kind does nothing in a run of this scenario; nothing where it does something.
#[must_use]
pub fn no_op_reason(scenario: &Scenario, kind: &str) -> Option<String> {
    let system = &scenario.system;
    let algorithm = registry::find(&system.pattern, &system.algorithm)?;
    let uses = (algorithm.uses)(&resolve_settings(algorithm.params, &[&system.params]));
    let streams = || {
        let auto = || default_transport(algorithm);
        let stream = |said: Transport| match said {
            Transport::Auto => auto() == Transport::Stream,
            said => said == Transport::Stream,
        };
        let links = &scenario.topology.links;
        stream(scenario.network.transport) && links.iter().all(|link| link.transport.is_none_or(stream))
    };
    let asks = scenario.workload.clients > 0 && uses.clients;
    let why = match kind {
        "traffic_spike" | "hot_key" if !asks => "clients",
        "traffic_spike" if scenario.workload.mode != Mode::Open => "closed",
        "hot_key" if !uses.keys => "keys",
        "slow" if !uses.work => "work",
        "disk_stalled" | "disk_full" if !uses.disk => "disk",
        "clock_offset" | "clock_jump" if !uses.clock => "clock",
        "duplicate" | "reorder" | "duplicate_message" if streams() => "streams",
        _ => return None,
    };
    Some(text::translate(&format!("idle-{why}"), &[]))
}

/// Whether servers come and go in a run of this algorithm by its own protocol; or else why not.
///
/// # Errors
/// The reason, in a sentence.
pub fn check_membership_changes(algorithm: &AlgorithmDecl) -> Result<(), String> {
    if algorithm.actions.iter().any(|action| action.kind == ADD_NODE) {
        return Ok(());
    }
    Err(text::translate(&format!("members-{}", algorithm.id.replace('_', "-")), &[]))
}
