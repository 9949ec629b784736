//! Simplifies the picture of a design for its thumbnail.

use netsplit_sim::scene::{Flow, Tone};
use netsplit_stage::{InFlight, Snapshot, Spotlight, Status};

use crate::present::design::part_stats;
use crate::run::experiment::Experiment;

/// A part is in trouble if a larger fraction of its calls fails.
const MAX_ERRORS: f64 = 0.05;

/// Reduces a design to one node per part, with an arrow for each connection. Its own picture has lines only between
/// the instances that happen to have exchanged a message, which do not show its structure.
pub(crate) fn reduce_to_parts(
    experiment: &Experiment,
    snapshot: &mut Snapshot,
    spotlight: &Spotlight,
    messages: &mut Vec<InFlight>,
) {
    let Some(run) = experiment.design() else { return };
    let (parts, stats, bottleneck) = (&run.design().parts, part_stats(experiment), run.bottleneck().part);
    let tone = |part: usize| match stats[part].errors {
        Some(errors) if errors > MAX_ERRORS => Tone::Bad,
        _ if bottleneck == Some(part) => Tone::Warning,
        _ => Tone::Normal,
    };
    // A part is represented by an instance that is a subject, or else by one that is down.
    let representative = |part: usize| {
        let actors = run.nodes(part).filter_map(|node| snapshot.actor(node));
        actors
            .min_by_key(|it| (!spotlight.subjects.contains(&it.name), it.status == Status::Up))
            .map(|it| it.id)
    };
    let nodes: Vec<Option<u32>> = (0..parts.len()).map(representative).collect();
    snapshot.actors.retain_mut(|actor| {
        let part = nodes.iter().position(|node| *node == Some(actor.id));
        actor.state.tone = part.map_or(Tone::Normal, tone);
        part.is_some()
    });
    for group in snapshot.scene.columns.iter_mut().flat_map(|column| &mut column.groups) {
        group.nodes.retain(|node| nodes.contains(&Some(*node)));
    }
    snapshot.scene.board = None;
    snapshot.links.clear();
    messages.clear();
    for (from, to) in run.design().connections() {
        let ends = nodes[from].zip(nodes[to]);
        snapshot.scene.flows.extend(ends.map(|(source, target)| Flow::new(source, target).tone(tone(to))));
    }
}
