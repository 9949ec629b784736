//! Shows the two copies of each Byzantine server side by side, inside one outline.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::core::{Core, TwinPair};
use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::{Group, Outline, Scene, Tone};
use netsplit_sim::text;
use netsplit_stage::Snapshot;

/// Adds the pairs to the map. A story can spotlight their outlines as `byzantine`.
pub(super) fn complete(core: &Core, scene: &mut Scene) {
    let pairs = core.twin_pairs().iter().filter(|pair| core.is_byzantine(pair.original));
    // The map has room for only one long label.
    let label_id = if pairs.clone().count() == 1 { "twins-outline" } else { "fault-byzantine" };
    for TwinPair { original, twin } in pairs {
        place_beside(&mut scene.columns, original.0, twin.0);
        let label = text!(label_id, node = core.meta[original.index()].name);
        scene.outlines.push(Outline::new("byzantine", label, vec![original.0, twin.0]).tone(Tone::Bad));
    }
}

/// Once a server is Byzantine, removes the links that cross a partition. Every message to it also goes to its copy on
/// the other side, and those lines would cover the map.
pub(super) fn hide_partitioned_links(snapshot: &mut Snapshot) {
    let Snapshot { actors, links, partitions, .. } = snapshot;
    if actors.iter().any(|actor| actor.identity != actor.id) {
        let is_cut =
            |ends: DirectedLink| partitions.iter().any(|partition| partition.separates(ends.from, ends.to));
        on_demand!(part::TWINS, links.retain(|link| !is_cut(link.ends)));
    }
}

/// Moves a twin to just before its original. On a circle, each copy then has its own half of the other servers next to it.
fn place_beside(groups: &mut [Group], original: u32, twin: u32) {
    for group in groups {
        group.nodes.retain(|node| *node != twin);
        if let Some(index) = group.nodes.iter().position(|node| *node == original) {
            group.nodes.insert(index, twin);
        }
        place_beside(&mut group.groups, original, twin);
    }
}
