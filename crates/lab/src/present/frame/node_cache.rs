//! Thousands of nodes, many times a second.

use netsplit_sim::NodeId;
use netsplit_sim::view::{Detail, Mark};

use crate::catalog::ids::StringId;
use crate::i18n::text;
use crate::present::frame::NodeFrame;
use crate::present::frame::kinds::NodeStatus;
use crate::run::experiment::Experiment;

/// Whether a node of a crowd looks as it did in the picture before, but for its queue, which is made new: of thousands hardly any
/// changes, and words take long. `states` has those that were said so far.
pub(super) fn try_reuse(
    x: &Experiment,
    id: u32,
    known: &mut NodeFrame,
    badges: &[(String, String)],
    states: &mut Vec<(&'static str, String)>,
) -> bool {
    let core = x.simulation.core();
    let (meta, state) = (&core.meta[id as usize], &core.nodes[id as usize]);
    if state.absent || !state.up || state.paused() || !badges.is_empty() || !known.badges.is_empty() {
        return false;
    }
    let view = x.simulation.observe(NodeId(id), Detail::Dot);
    let at = states.iter().position(|(role, _)| *role == view.role).unwrap_or_else(|| {
        states.push((view.role, text::translate(view.role, &[])));
        states.len() - 1
    });
    let role = x.instance().algorithm().roles.get(usize::from(meta.role)).map_or("", |role| role.id);
    let plain = view.items.is_empty() && view.caption.is_empty() && view.mark == Mark::None;
    let was_plain =
        known.caption.is_empty() && known.mark() == Mark::None && known.status() == NodeStatus::Up;
    let was_plain = was_plain && known.gauge.is_none() && known.cells.is_empty() && known.facts.is_empty();
    let same = (known.id, known.hue, &*known.dot) == (id, view.hue, view.dot.id())
        && known.state == states[at].1
        && known.role == role
        && known.name == meta.name
        && known.body == view.body.id();
    if plain && was_plain && same && meta.workers > 0 {
        known.queue = Some((state.busy, state.queued, meta.queue_limit));
    }
    plain && was_plain && same
}
