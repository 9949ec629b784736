//! Thousands of nodes, many times a second.

use netsplit_sim::NodeId;
use netsplit_sim::view::{Detail, Mark};

use super::{body, dot};
use crate::experiment::Experiment;
use crate::frame::NodeFrame;
use crate::text;

/// Whether a node of a crowd looks as it did in the picture before, but for its queue, which is made new: of thousands hardly any
/// changes, and words take long. `states` has those that were said so far.
pub(super) fn is_as_before(
    x: &Experiment,
    id: u32,
    known: &mut NodeFrame,
    badges: &[(String, String)],
    states: &mut Vec<(&'static str, String)>,
) -> bool {
    let core = x.world.core();
    let (meta, state) = (&core.meta[id as usize], &core.nodes[id as usize]);
    if state.absent || !state.up || state.paused() || !badges.is_empty() || !known.badges.is_empty() {
        return false;
    }
    let view = x.world.observe(NodeId(id), Detail::Dot);
    let at = states.iter().position(|(role, _)| *role == view.role).unwrap_or_else(|| {
        states.push((view.role, text::say(view.role, &[])));
        states.len() - 1
    });
    let role = x.algorithm.roles.get(usize::from(meta.role)).map_or("", |role| role.id);
    let plain = view.items.is_empty() && view.caption.is_empty() && view.mark == Mark::None;
    let was_plain = known.caption.is_empty() && known.mark == "none" && known.status == "up";
    let was_plain = was_plain && known.gauge.is_none() && known.cells.is_empty() && known.facts.is_empty();
    let same = (known.id, known.hue, &*known.dot) == (id, view.hue, dot(view.dot))
        && known.state == states[at].1
        && known.role == role
        && known.name == meta.name
        && known.body == body(view.body);
    if plain && was_plain && same && meta.workers > 0 {
        known.queue = Some((state.busy, state.queued, meta.queue_limit));
    }
    plain && was_plain && same
}
