//! The kinds of fault that the page offers.
//!
//! A fault's [`FaultDecl`] declares its label, its parameters and its kind of target.

use netsplit_lab::catalog::twins::byzantine_fault;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::catalogue::{Catalogue, FaultDecl};
use netsplit_lab::scenario::{Duration, Fault, LinkName, Scenario, Target};
use netsplit_lab::{FaultType, no_op_reason};

/// The kind of the tool that cuts a machine's power. Documents store it as a `crash` with `host` set.
pub const POWER_CUT: &str = "power_cut";

/// A common kind of fault, which has a key of its own.
pub struct Shortcut {
    /// The kind of fault.
    pub kind: &'static str,
    /// The keyboard shortcut.
    pub key: &'static str,
}

pub const SHORTCUTS: [Shortcut; 11] = [
    Shortcut { kind: "crash", key: "C" },
    Shortcut { kind: POWER_CUT, key: "O" },
    Shortcut { kind: "restart", key: "R" },
    Shortcut { kind: "pause", key: "Z" },
    Shortcut { kind: "slow", key: "S" },
    Shortcut { kind: "cut", key: "X" },
    Shortcut { kind: "partition", key: "P" },
    Shortcut { kind: "loss", key: "L" },
    Shortcut { kind: "latency", key: "T" },
    Shortcut { kind: "clock_offset", key: "K" },
    Shortcut { kind: "disk_lost", key: "D" },
];

/// Lists the faults that the page offers. The catalog's `crash` becomes two tools: one kills the process, and
/// the other cuts the machine's power.
pub fn available_faults<'a>(
    catalog: &'a Catalogue,
    scenario: &Scenario,
) -> impl Iterator<Item = FaultDecl> + use<'a> {
    let common = catalog.faults.iter().flat_map(|decl| {
        let variant = |kind: &str, message_id: &str| FaultDecl {
            kind: kind.to_owned(),
            label: translate(message_id, &[]),
            help: translate(&format!("{message_id}.help"), &[]),
            params: Vec::new(),
            ..decl.clone()
        };
        match FaultType::from_id(&decl.kind) {
            Some(FaultType::Crash) => {
                vec![variant("crash", "tool-crash"), variant(POWER_CUT, "tool-power-cut")]
            }
            _ => vec![decl.clone()],
        }
    });
    common.chain(byzantine_fault(scenario))
}

/// Converts a tool's fault to the form that documents use. Only [`POWER_CUT`] differs.
pub fn to_document_fault(mut fault: Fault) -> Fault {
    if fault.kind == POWER_CUT {
        "crash".clone_into(&mut fault.kind);
        fault.params.insert("host".to_owned(), true.into());
    }
    fault
}

/// Returns the id of the icon for a kind of fault.
pub fn fault_icon(kind: &str) -> &'static str {
    use FaultType::*;
    match FaultType::from_id(kind) {
        Some(Crash) => "i-crash",
        Some(Restart) => "i-restart",
        Some(Pause) => "i-pause",
        Some(Slow) => "i-slow",
        Some(DiskLost | DiskStalled | DiskFull | UnsyncedLost) => "i-disk",
        Some(ClockOffset | ClockDrift | ClockJump) => "i-skew",
        Some(Partition) => "i-partition",
        Some(Cut | OneWay | Flap) => "i-cut",
        Some(Loss | DropMessage) => "i-loss",
        Some(Duplicate | DuplicateMessage | Byzantine) => "i-copy",
        Some(Latency | Reorder | DelayMessage | Bandwidth) => "i-latency",
        Some(HotKey) => "i-hot",
        None if kind == POWER_CUT => "i-power",
        Some(TrafficSpike) | None => "i-bolt",
    }
}

/// Builds the target for a fault of this kind on a link. Only a one-way cut is limited to one direction.
pub fn link_target(kind: &str, from: &str, to: &str) -> Target {
    Target::Link(LinkName { from: from.to_owned(), to: to.to_owned(), both: !is_one_way(kind) })
}

fn is_one_way(kind: &str) -> bool {
    kind == FaultType::OneWay.id()
}

/// Adds `name` to `picked_nodes`, or removes it if it is already there.
pub fn toggle_node(picked_nodes: &mut Vec<String>, name: &str) {
    match picked_nodes.iter().position(|picked| picked == name) {
        Some(index) => drop(picked_nodes.remove(index)),
        None => picked_nodes.push(name.to_owned()),
    }
}

/// Explains why this kind of fault has no effect in `scenario`. Returns `None` if it has one.
pub fn no_op_warning(scenario: &Scenario, kind: &str) -> Option<String> {
    no_op_reason(scenario, kind).map(|reason| format!("{} {reason}", translate("idle-here", &[])))
}

/// Returns the partition that separates these nodes from the rest.
pub fn isolate(nodes: Vec<String>) -> Fault {
    Fault { target: Target::Groups(vec![nodes]), ..Fault::new(Duration::ZERO, FaultType::Partition.id()) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::intent::selection::{Hit, NodeBox};
    use crate::workbench::stage::partition::PartitionTool;

    #[test]
    fn a_partition_collects_nodes_or_isolates_a_box_with_its_clients() {
        let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        let rack = Hit::Box(NodeBox {
            label: "Rack".to_owned(),
            servers: names(&["n1", "n2"]),
            clients: names(&["c1"]),
        });
        let mut tool = PartitionTool::default();
        assert_eq!(tool.click(&rack), Some(isolate(names(&["n1", "n2", "c1"]))));
        for name in ["n1", "n2", "n3", "n3"] {
            assert_eq!(tool.click(&Hit::Node(name.to_owned())), None);
        }
        assert_eq!((tool.click(&rack), tool.picked_nodes), (None, names(&["n1", "n2"])));
    }
}
