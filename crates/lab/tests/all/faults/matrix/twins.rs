//! One Byzantine server on default settings: alone, with its copies separated, and with each kind of fault on a copy.

use netsplit_lab::scenario::twins::twin_name;
use netsplit_protocols::registry::{self, Algorithm};
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultType, TargetKind};
use netsplit_testkit::documents;
use serde_json::{Value, json};

use super::{Cell, default_document};

pub(super) fn cells(algorithm: &Algorithm) -> Vec<Cell> {
    if !registry::capabilities(algorithm.pattern.id, algorithm.id).allows_twins {
        return Vec::new();
    }
    let frame = documents::open(&default_document(algorithm, 0)).frame();
    let present = frame.nodes.iter().filter(|node| node.is_present() && !node.client);
    let servers: Vec<&str> = present.map(|node| node.name.as_str()).collect();
    let mut cells = Vec::new();
    for server in [servers[0], servers[servers.len() - 1]] {
        for at in ["0s", "2s"] {
            for (name, fault) in further_faults(&twin_name(server), &servers[1..=servers.len() / 2]) {
                let name = format!("byzantine {server} {at} {name}");
                let mut document = default_document(algorithm, draw::hash_bytes(name.as_bytes()) % 100);
                let byzantine = json!({"at": at, "kind": "byzantine", "node": server});
                document["faults"] = [byzantine].into_iter().chain(fault).collect();
                cells.push(Cell { name, document });
            }
        }
    }
    cells
}

fn further_faults(twin: &str, half: &[&str]) -> Vec<(&'static str, Option<Value>)> {
    let side = [&[twin, "c1"], half].concat();
    let separation = json!({"at": "2s", "for": "3s", "kind": "partition", "nodes": side});
    let mut faults = vec![("alone", None), ("separated", Some(separation))];
    for declared in FaultType::universal()
        .filter(|fault| !matches!(fault.target(), TargetKind::Message | TargetKind::Traffic))
    {
        let mut fault = json!({"at": "3s", "kind": declared.id(), "node": twin});
        if declared.has_duration() {
            fault["for"] = json!("3s");
        }
        faults.push((declared.id(), Some(fault)));
    }
    faults
}
