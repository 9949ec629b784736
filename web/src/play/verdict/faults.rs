//! Describes the active faults in words, such as "b2 and b3 are paused".

use netsplit_lab::i18n::nodes;
use netsplit_lab::i18n::text::{lookup, translate};
use netsplit_lab::present::frame::{BadgeFrame, NodeStatus};
use netsplit_lab::scenario::twins::{BYZANTINE, identity};
use netsplit_lab::{Band, FaultBlock, Frame, LinkFrame, NodeFrame};

use crate::session::run::title::side_names;

/// The most nodes that a sentence lists by name.
const MAX_NAMES: usize = 4;

/// Returns a sentence for each kind of trouble in `frame`. `faults` are the active ones, and `bands` may report failures
/// inside a node, such as a hung container.
pub fn fault_sentences(frame: &Frame, faults: &[FaultBlock], bands: &[Band]) -> Vec<String> {
    let names = |is_included: &dyn Fn(&NodeFrame) -> bool| -> Vec<&str> {
        frame.nodes.iter().filter(|node| is_included(node)).map(|node| node.name.as_str()).collect()
    };
    let mut sentences = Vec::new();
    // The kinds of fault whose effect the frame shows.
    let mut described = Vec::new();
    for partition in &frame.partitions {
        let servers = |side: &Vec<u32>| names(&|node| !node.client && side.contains(&node.id));
        let sides: Vec<_> = partition.sides.iter().map(servers).collect();
        // Clients are named only if the partition leaves the servers together.
        let splits_servers = sides.iter().filter(|side| !side.is_empty()).count() > 1;
        let sides = if splits_servers { sides } else { side_names(frame, &partition.sides) };
        sentences.push(nodes::partition(&sides, MAX_NAMES));
        described.push("partition");
    }
    let is_slow = |node: &NodeFrame| node.badges.iter().any(|BadgeFrame { kind, .. }| kind == "slow");
    let twins = names(&|node| node.is_present() && identity(&node.name) != node.name);
    for (kind, id, nodes) in [
        ("crash", "summary-down", names(&|node| node.status() == NodeStatus::Crashed)),
        ("pause", "summary-paused", names(&|node| node.status() == NodeStatus::Paused)),
        ("slow", "summary-slow", names(&is_slow)),
        (BYZANTINE, "summary-byzantine", twins.into_iter().map(identity).collect()),
    ] {
        if !nodes.is_empty() {
            sentences.push(translate(
                id,
                &[("count", nodes.len().to_string()), ("names", nodes::list(&nodes, MAX_NAMES))],
            ));
            described.push(kind);
        }
    }
    for fault in faults.iter().filter(|fault| !described.contains(&fault.kind.as_str())) {
        let sentence = fault_sentence(fault);
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    let is_active =
        |band: &&Band| band.lane == "process_faults" && (band.from..=band.to).contains(&frame.time);
    sentences.extend(bands.iter().filter(is_active).map(|band| band.label.clone()));
    if sentences.is_empty() && frame.links.iter().any(LinkFrame::is_cut) {
        sentences.push(translate("summary-fault-cut", &[]));
    }
    sentences
}

/// Describes a fault whose effect the frame does not show.
fn fault_sentence(fault: &FaultBlock) -> String {
    let target = Some(fault.target.as_str()).filter(|it| !matches!(*it, "all" | ""));
    let wording = lookup(&format!("summary-fault-{}", fault.kind.replace('_', "-")));
    match (wording, target.map(target_in_words)) {
        (Some(what), None) => what,
        (Some(what), Some(target)) => format!("{what} ({target})"),
        (None, Some(target)) => translate("summary-fault", &[("what", format!("{} {target}", fault.name()))]),
        (None, None) => translate("summary-fault", &[("what", fault.label.clone())]),
    }
}

/// Spells out the target in a fault's label if it is a link.
fn target_in_words(target: &str) -> String {
    let Some((from, to)) = target.split_once('>') else { return target.to_owned() };
    nodes::link(from.trim_end_matches('<'), to, from.ends_with('<'))
}
