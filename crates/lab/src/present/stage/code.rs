//! Completes the picture of a run of the user's code.

use netsplit_sim::network::DirectedLink;
use netsplit_sim::scene::{Annotation, Tone};
use netsplit_stage::{Link, LinkState, Snapshot};

use super::links;
use crate::check::code::first_failure;
use crate::i18n::numbers::format_time;
use crate::present::frame::Frame;
use crate::run::experiment::Experiment;

/// Up to this many faulty links are all drawn. It is enough for both directions between seven servers.
const FEW_FAULTY_LINKS: usize = 42;
/// A topology with more edges per server than this is a mesh.
const SPARSE_EDGES_PER_SERVER: usize = 2;

pub(super) fn complete(experiment: &Experiment, frame: &Frame, snapshot: &mut Snapshot) {
    if frame.links.len() > FEW_FAULTY_LINKS {
        snapshot.links = links_in_use(experiment, frame, snapshot);
    }
    // The system explains some failures itself. Others, such as a stale read, take a checker to find.
    if let Some(topology) = &mut snapshot.scene.topology
        && topology.annotation.as_ref().is_none_or(|annotation| annotation.tone != Tone::Bad)
        && let Some(failure) = first_failure(experiment)
    {
        let nodes = snapshot.actors.iter().filter(|actor| failure.nodes.contains(&actor.name));
        let title = format!("{} ({})", failure.title, format_time(failure.time));
        let annotation = Annotation::new(nodes.map(|actor| actor.id).collect(), title);
        topology.annotation = Some(annotation.detail(failure.sentence).tone(Tone::Bad));
    }
}

/// Returns the links that carry messages or join neighbors. A fault on any other link would only be clutter.
fn links_in_use(experiment: &Experiment, frame: &Frame, snapshot: &Snapshot) -> Vec<Link> {
    let mut in_use = links::links(frame, &[], Some(&experiment.simulation.core().trace), &[], snapshot);
    let topology = snapshot.scene.topology.iter();
    let sparse =
        topology.filter(|topology| topology.edges.len() <= topology.servers.len() * SPARSE_EDGES_PER_SERVER);
    for &[a, b] in sparse.flat_map(|topology| &topology.edges) {
        if !in_use.iter().any(|link| link.joins(a, b)) {
            in_use.push(Link { ends: DirectedLink { from: a, to: b }, state: LinkState::Busy });
        }
    }
    for link in &mut in_use {
        if let Some(fault) = frame.links.iter().find(|fault| link.joins(fault.from, fault.to)) {
            *link = links::faulty_link(fault, &frame.links);
        }
    }
    in_use
}
