//! Reuses node frames between updates.
//!
//! In a cluster of thousands of nodes, few change from one frame to the next, and rebuilding their strings
//! would dominate the cost of a frame.

use netsplit_sim::NodeId;
use netsplit_sim::view::{Detail, Mark};

use crate::catalog::ids::StringId;
use crate::i18n::text;
use crate::present::frame::kinds::NodeStatus;
use crate::present::frame::{BadgeFrame, NodeFrame, QueueFrame};
use crate::run::experiment::Experiment;
use crate::run::numbering::core_of;

/// Returns whether `previous` still describes node `id`, which is drawn as a dot. If so, updates its queue.
///
/// Only a running node without badges, a caption or a mark qualifies. `role_names` caches `(message id,
/// translation)` across the nodes of one frame.
pub(super) fn try_reuse(
    experiment: &Experiment,
    id: u32,
    previous: &mut NodeFrame,
    badges: &[BadgeFrame],
    role_names: &mut Vec<(&'static str, String)>,
) -> bool {
    let core = core_of(experiment, id);
    let (meta, state) = (&core.meta[id as usize], &core.nodes[id as usize]);
    let is_running = !state.absent && state.up && !state.paused();
    let has_or_had_badges = !badges.is_empty() || !previous.badges.is_empty();
    if !is_running || has_or_had_badges {
        return false;
    }
    let view = experiment.simulation.observe(NodeId(id), Detail::Dot);
    let role_index = role_names.iter().position(|(role, _)| *role == view.role).unwrap_or_else(|| {
        role_names.push((view.role, text::translate(view.role, &[])));
        role_names.len() - 1
    });
    let role = experiment.instance().algorithm().roles.get(usize::from(meta.role)).map_or("", |role| role.id);
    let is_plain = view.items.is_empty() && view.caption.is_empty() && view.mark == Mark::None;
    let was_plain = previous.caption.is_empty()
        && previous.mark() == Mark::None
        && previous.status() == NodeStatus::Up
        && previous.gauge.is_none()
        && previous.cells.is_empty()
        && previous.facts.is_empty();
    let looks_the_same = (previous.id, previous.hue, &*previous.dot) == (id, view.hue, view.dot.id())
        && previous.state == role_names[role_index].1
        && previous.role == role
        && previous.name == meta.name
        && previous.body == view.body.id();
    let is_reusable = is_plain && was_plain && looks_the_same;
    if is_reusable && meta.workers > 0 {
        previous.queue =
            Some(QueueFrame { in_service: state.busy, waiting: state.queued, limit: meta.queue_limit });
    }
    is_reusable
}
