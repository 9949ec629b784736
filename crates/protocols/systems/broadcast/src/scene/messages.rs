//! The arrows of the network messages, and the metadata that they carry.

use netsplit_sim::scene::SceneContext;
use netsplit_sim::scene::space_time::{Arrow, Delivery, Event, LanePoint, Line, SpaceTime};
use netsplit_sim::text;

use super::burst::Burst;
use crate::Mode;
use crate::member::Member;
use crate::message::{Message, format_vector};

/// Leaves out the relays and timestamps that change nothing at their receiver, because they would hide the other arrows.
pub(crate) fn matters(message: &Message, arrow: &Arrow, receiver: &Member, burst: &Burst) -> bool {
    let (LanePoint { lane, position: at }, has_arrived) = (arrow.to, arrow.delivery == Delivery::Arrived);
    match message {
        Message::Broadcast(_) | Message::Submit(_) => true,
        Message::Relay(envelope) => has_arrived && burst.first_receipt(lane, envelope.id) == Some(at),
        Message::Timestamp(id, _) => {
            receiver.holdback.first().is_some_and(|first| first.id == *id)
                || has_arrived && burst.deliveries(lane).any(|(time, _)| time == at)
        }
    }
}

pub(crate) fn style(message: &Message, arrow: Arrow, context: &SceneContext<'_>) -> Arrow {
    let (id, receiver) = (message.id(), context.name(arrow.to.lane as u32));
    let arrow = arrow.hue(id.hue()).id(format!("{id}-to-{receiver}"));
    match message {
        Message::Relay(_) => arrow.line(Line::Dashed),
        Message::Timestamp(_, timestamp) => arrow.line(Line::Dashed).label(lamport_label(*timestamp)),
        _ if arrow.delivery != Delivery::Arrived => arrow.label(id.to_string()),
        _ => arrow,
    }
}

/// Writes the metadata that orders a broadcast below its first event on the `lane` that sends it to all nodes. In FIFO
/// broadcast, the name already has the sequence number.
pub(crate) fn add_stamp(board: &mut SpaceTime, message: &Message, lane: usize, mode: Mode) {
    let Message::Broadcast(envelope) = message else { return };
    let id = envelope.id.to_string();
    let delivery = format!("{id}-at-");
    let is_origin =
        |event: &&mut Event| event.lane == lane && (event.id == id || event.id.starts_with(&delivery));
    let Some(event) = board.events.iter_mut().find(is_origin) else { return };
    event.detail = match mode {
        Mode::BestEffort | Mode::Reliable | Mode::Fifo => return,
        Mode::Causal => format_vector(&envelope.dependencies[..board.lanes.len()]),
        Mode::TotalLeader => text!("scene-broadcast-position", number = envelope.rank),
        Mode::TotalLamport => lamport_label(envelope.rank),
    };
}

fn lamport_label(timestamp: u32) -> String {
    format!("L = {timestamp}")
}
