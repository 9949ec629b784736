//! Puts the titles of a design's parts, which its map shows, in place of their names in the descriptions of faults.

use netsplit_stage::bidi::isolate;

use crate::present::frame::Frame;
use crate::run::experiment::Experiment;
use crate::run::timeline::FaultBlock;

/// The characters between the targets in a fault's label.
const SEPARATORS: [char; 3] = [' ', '<', '>'];

/// Returns a design's frame, with titles in the nodes' names.
pub(crate) fn frame(experiment: &Experiment) -> Frame {
    let mut frame = experiment.frame();
    frame.nodes.iter_mut().for_each(|node| node.name = title_of(experiment, &node.name));
    frame
}

pub(crate) fn relabel(experiment: &Experiment, fault: &mut FaultBlock) {
    let mut target = String::new();
    for piece in fault.target.split_inclusive(SEPARATORS) {
        let name = piece.trim_end_matches(SEPARATORS);
        target += &title_of(experiment, name);
        target += &piece[name.len()..];
    }
    fault.set_target(target);
}

/// Turns `db` into "PostgreSQL", and `db.n1` into "PostgreSQL n1".
pub(crate) fn title_of(experiment: &Experiment, name: &str) -> String {
    let (part, node) = name.split_once('.').unwrap_or((name, ""));
    match experiment
        .design()
        .and_then(|run| run.design().parts.iter().find(|it| it.name == part && it.title != part))
    {
        Some(part) if node.is_empty() => isolate(&part.title).into_owned(),
        Some(part) => format!("{} {node}", isolate(&part.title)),
        None => name.to_owned(),
    }
}
