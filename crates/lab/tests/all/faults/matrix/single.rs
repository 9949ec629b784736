//! One fault at a time on default settings: every kind of node against every kind of fault.

use netsplit_lab::Experiment;
use netsplit_protocols::registry::Algorithm;
use netsplit_sim::draw;
use netsplit_sim::fault::{FaultType, TargetKind};
use netsplit_sim::time::SECOND;
use netsplit_testkit::documents;
use serde_json::{Value, json};

use super::{Cell, default_document};

const FAULT_START_SECONDS: u64 = 6;
/// One duration that is shorter than most failure detectors' timeouts, and one that is longer.
const DURATIONS: [&str; 2] = ["3s", "25s"];

pub(super) fn cells(algorithm: &Algorithm) -> Vec<Cell> {
    let scenario = documents::validate(&default_document(algorithm, 0));
    let probe = documents::open_scenario(&scenario);
    let mut cells = Vec::new();
    for declared in FaultType::universal()
        .filter(|fault| netsplit_lab::catalog::no_op_faults::no_op_reason(&scenario, fault.id()).is_none())
    {
        for (name, mut fault) in variants(declared, algorithm, &probe) {
            let seed = draw::hash_bytes(name.as_bytes()) % 100;
            let mut document = default_document(algorithm, seed);
            fault["at"] = json!(format!("{FAULT_START_SECONDS}s"));
            if declared.target() == TargetKind::Message && !aim_at_message(&mut fault, &document) {
                continue;
            }
            document["faults"] = json!([fault]);
            cells.push(Cell { name, document });
        }
    }
    cells
}

/// The named variants of a fault: each target, each duration, and both kinds of crash.
fn variants(declared: FaultType, algorithm: &Algorithm, probe: &Experiment) -> Vec<(String, Value)> {
    let mut variants = Vec::new();
    for (field, target) in targets(declared, algorithm, probe) {
        for duration in if declared.has_duration() { &DURATIONS[..] } else { &[""] } {
            for host in if declared.id() == "crash" { &[false, true][..] } else { &[false] } {
                let mut fault = json!({"kind": declared.id()});
                for (field, value) in [(field, target.as_str()), ("for", duration)] {
                    if !value.is_empty() {
                        fault[field] = json!(value);
                    }
                }
                if *host {
                    fault["host"] = json!(true);
                }
                let kind = if *host { "power_cut" } else { declared.id() };
                variants.push((format!("{kind} {target} {duration}").trim().to_owned(), fault));
            }
        }
    }
    variants
}

/// For each role: its first node (often the leader), its last node, and all of its nodes at once.
fn targets(declared: FaultType, algorithm: &Algorithm, probe: &Experiment) -> Vec<(&'static str, String)> {
    if declared.target() == TargetKind::Traffic {
        return vec![("node", String::new())];
    }
    let frame = probe.frame();
    let mut targets = Vec::new();
    for role in algorithm.roles {
        let in_role = |name: &&str| name.trim_end_matches(|c: char| c.is_ascii_digit()) == role.prefix;
        let present = frame.nodes.iter().filter(|node| node.status != "absent");
        let names: Vec<&str> = present.map(|node| node.name.as_str()).filter(in_role).collect();
        targets.extend(names.first().map(|name| ("node", (*name).to_owned())));
        if let [_, .., last] = names[..] {
            targets.push(("node", last.to_owned()));
            // Only a backup helps when every disk is lost.
            if declared.id() != "disk_lost" && declared.target() != TargetKind::Message {
                targets.push(("role", role.id.to_owned()));
            }
        }
    }
    targets
}

/// Replaces the fault's node with the first message from or to it after [`FAULT_START_SECONDS`]. Returns
/// false if there is none within 5 s.
fn aim_at_message(fault: &mut Value, document: &Value) -> bool {
    let node = fault.as_object_mut().and_then(|fault| fault.remove("node")).expect("a node");
    let mut experiment = documents::open(document);
    documents::advance(&mut experiment, FAULT_START_SECONDS * SECOND);
    while experiment.now() < (FAULT_START_SECONDS + 5) * SECOND {
        let involves = |name: &String| name.split(['>', '@']).any(|end| node == end);
        if let Some(name) = experiment.frame().messages.into_iter().map(|message| message.id).find(involves) {
            (fault["at"], fault["message"]) = (json!(format!("{}ns", experiment.now() + 1)), json!(name));
            return true;
        }
        let next = experiment.now() + SECOND / 50;
        documents::advance(&mut experiment, next);
    }
    false
}
