//! The ends of a node's lane: its name, its deliveries, its holdback buffer and what is wrong with them.

use netsplit_parts::process::Host;
use netsplit_sim::scene::space_time::{Button, Lane};
use netsplit_sim::scene::{Chip, Fill, Header, Note, SceneContext, Tone};
use netsplit_sim::text;

use super::burst::{Burst, MAX_BROADCASTS};
use crate::holdback::Obstacle;
use crate::member::{LEADER, Member};
use crate::message::MessageId;
use crate::{BROADCAST_ACTION, view};

/// `lost` is a message that has been lost on its way to this node.
pub(crate) fn lane(
    host: &Host<Member>,
    burst: &Burst,
    lost: Option<MessageId>,
    context: &SceneContext<'_>,
) -> Lane {
    let member = host.process();
    let name = context.name(member.me.0);
    let role = if member.is_leader() { text!("scene-broadcast-leader") } else { String::new() };
    let lacks = || lost.map(|id| Note::new(text!("scene-broadcast-lacks", message = id), Tone::Warning));
    let note = waiting_note(member, context)
        .or_else(|| order_note(member.me.index(), burst, context))
        .or_else(lacks);
    let button = Button::new(
        text!("scene-broadcast-button"),
        text!("scene-broadcast-button-name", node = name),
        BROADCAST_ACTION,
    );
    Lane::new(Header::node(member.me.0).note(role))
        .chips(chips(host))
        .note(note.filter(|_| context.is_up(member.me.0)).unwrap_or_default())
        .buttons(vec![button])
}

fn chips(host: &Host<Member>) -> Vec<Chip> {
    let chip = |id: MessageId| Chip::new(id.to_string()).hue(id.hue());
    let mut delivered = Vec::from_iter(view::last_deliveries(host, MAX_BROADCASTS + 1).into_iter().map(chip));
    if delivered.len() > MAX_BROADCASTS {
        delivered[0] = Chip::new("…").fill(Fill::Tinted);
    }
    let delivered =
        delivered.into_iter().map(|chip| chip.detail(text!("scene-broadcast-delivered")).id("delivered"));
    let overflow = host.process().held_count().saturating_sub(MAX_BROADCASTS - 1);
    let held = host.process().held_messages().take(MAX_BROADCASTS - 1).map(chip);
    let held = held.chain((overflow > 0).then(|| Chip::new(format!("+{overflow}"))));
    delivered
        .chain(held.map(|chip| chip.detail(text!("scene-broadcast-held")).fill(Fill::Pending).id("holdback")))
        .collect()
}

fn waiting_note(member: &Member, context: &SceneContext<'_>) -> Option<Note> {
    let waits = |id: MessageId, other: &str| text!("scene-broadcast-waits", message = id, other = other);
    // The first of this node's own broadcasts that has not come back from the leader.
    let unsequenced = member.next_from(member.me);
    let text = match member.first_obstacle() {
        Some((id, Obstacle::Message(other))) => waits(id, &other.to_string()),
        Some((id, Obstacle::Timestamp(node))) => {
            let timestamp = member.holdback.first()?.rank;
            text!(
                "scene-broadcast-waits-timestamp",
                message = id,
                timestamp = timestamp,
                node = context.name(node.0)
            )
        }
        Some((id, Obstacle::Position(number))) => {
            text!("scene-broadcast-waits-position", message = id, number = number)
        }
        None if unsequenced.sequence < member.broadcast_count => waits(unsequenced, context.name(LEADER.0)),
        None => return None,
    };
    Some(Note::new(text, Tone::Waiting))
}

fn order_note(lane: usize, burst: &Burst, context: &SceneContext<'_>) -> Option<Note> {
    let skipped_at = |lane| burst.ids.iter().find_map(|id| Some((*id, burst.skipped_cause(lane, *id)?)));
    if let Some((id, cause)) = skipped_at(lane) {
        return Some(Note::new(text!("scene-broadcast-too-early", message = id, other = cause), Tone::Bad));
    }
    let reference = (0..lane).find(|other| skipped_at(*other).is_none() && context.is_up(*other as u32))?;
    let text = text!("scene-broadcast-differs", node = context.name(reference as u32));
    // Only total order forbids this, and it reports the violation itself.
    let tone = if context.is_story { Tone::Warning } else { Tone::Normal };
    burst.orders_differ(lane, reference).then(|| Note::new(text, tone))
}
