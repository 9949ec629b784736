//! Expands `chaos` entries into concrete faults.
//!
//! [`netsplit_chaos`] generates a schedule of *incidents*, each of which becomes one fault. Each entry has
//! its own sequence of random draws, so its incidents do not depend on the scenario's other faults.

use netsplit_chaos::{Incident, Kind, Plan, Victim};

use crate::catalogue::{Catalogue, TargetKind};
use crate::timeline::{Chaos, Fault, Target};
use crate::{Duration, LinkName, limits};

/// Returns `faults` with each chaos entry replaced, in place, by the faults that it generates.
///
/// - `until` is the end of the run.
/// - `nodes` resolves an entry's target to node names, and returns all nodes for [`Target::None`].
/// - `draw(entry_index, draw_index)` returns 64 random bits from the engine's fault stream. `entry_index`
///   counts only chaos entries.
pub fn expand(
    faults: &[Fault],
    catalogue: &Catalogue,
    until: Duration,
    nodes: &dyn Fn(&Target) -> Vec<String>,
    draw: &dyn Fn(u64, u64) -> u64,
) -> Vec<Fault> {
    let mut expanded = Vec::new();
    let mut entry_index = 0;
    for fault in faults {
        match fault.chaos() {
            Some(chaos) => {
                let plan = plan(fault, &chaos, catalogue, until);
                let incidents = netsplit_chaos::incidents(&plan, &nodes(&fault.target), &|draw_index| {
                    draw(entry_index, draw_index)
                });
                expanded.extend(incidents.into_iter().map(|incident| to_fault(incident, &chaos, catalogue)));
                entry_index += 1;
            }
            None => expanded.push(fault.clone()),
        }
    }
    expanded
}

/// Converts a chaos entry to the input of the generator, whose times are in nanoseconds.
fn plan<'a>(fault: &Fault, chaos: &Chaos, catalogue: &'a Catalogue, until: Duration) -> Plan<'a> {
    let kind = |id: &String| {
        let decl = catalogue.fault(id)?;
        let target_kind = match decl.target {
            TargetKind::Node => netsplit_chaos::TargetKind::Node,
            TargetKind::Link => netsplit_chaos::TargetKind::Link,
            TargetKind::Groups => netsplit_chaos::TargetKind::Groups,
            TargetKind::Any | TargetKind::None => netsplit_chaos::TargetKind::System,
            TargetKind::Message => return None,
        };
        Some(Kind { id: &decl.kind, aim: target_kind, lasts: decl.has_duration })
    };
    let start = fault.at.nanos();
    let run_end = until.nanos();
    Plan {
        kinds: chaos.kinds.iter().filter_map(kind).collect(),
        rate: chaos.rate.clamp(0.0, limits::CHAOS_RATE),
        max_at_once: chaos.max_at_once,
        mean_duration: chaos.each.nanos(),
        from: start,
        until: fault.lasts.map_or(run_end, |duration| start.saturating_add(duration.nanos())).min(run_end),
        max_incidents: limits::FAULTS,
    }
}

/// Converts an incident to a fault that uses its kind's default parameters.
fn to_fault(incident: Incident<'_, String>, chaos: &Chaos, catalogue: &Catalogue) -> Fault {
    let id = incident.kind.id;
    let target = match incident.victim {
        Victim::Node(node) => Target::Node(node),
        Victim::Link(from, to) => Target::Link(LinkName { from, to, both: true }),
        Victim::Side(side) => Target::Groups(vec![side]),
        // `Nobody` stands for the system as a whole.
        Victim::Nobody if catalogue.fault(id).is_some_and(|decl| decl.target == TargetKind::Any) => {
            Target::All
        }
        Victim::Nobody => Target::None,
    };
    let mut fault =
        Fault { lasts: incident.duration.map(Duration), target, ..Fault::new(Duration(incident.at), id) };
    // `host` makes a crash cut the host's power, instead of only killing the process.
    if chaos.host && id == "crash" {
        fault.params.insert("host".to_owned(), true.into());
    }
    fault
}
