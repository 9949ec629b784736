//! Describes each node for the map. The system's label takes precedence over the node's view, and faults over both.

use netsplit_sim::scene::{NodeLabel, Note, Scene, Tone};
use netsplit_sim::view::Body;
use netsplit_stage::{Actor, Status};

use super::translate;
use crate::catalog::ids::FaultType;
use crate::i18n::{labels, text};
use crate::present::frame::{BadgeFrame, Frame, NodeFrame, NodeStatus};

pub(super) fn actors(frame: &Frame, scene: &Scene) -> Vec<Actor> {
    let mut labels: Vec<Option<&NodeLabel>> = vec![None; frame.nodes.len()];
    for label in scene.labels.iter().rev() {
        if let Some(slot) = labels.get_mut(label.node as usize) {
            *slot = Some(label);
        }
    }
    let nodes = frame.nodes.iter().zip(labels).filter(|(node, _)| node.is_present());
    nodes.map(|(node, label)| actor(node, label)).collect()
}

fn actor(node: &NodeFrame, label: Option<&NodeLabel>) -> Actor {
    let mut actor = Actor::new(node.id, node.name.clone());
    actor.is_client = node.client;
    actor.is_card = node.client || matches!(node.body(), Body::Client | Body::Backend);
    actor.hue = label.and_then(|label| label.hue).unwrap_or(node.hue);
    actor.mark = label.and_then(|label| label.mark).unwrap_or(node.mark());
    // Rounding keeps a slow timer from changing the snapshot on every frame.
    actor.timer = node.gauge.map(|fraction| (fraction * 100.0).round() / 100.0);
    if let Some(label) = label {
        actor.kind = translate(&label.kind);
        actor.state = Note::new(translate(&label.state.text), label.state.tone);
        actor.is_card |= label.card;
        (actor.size, actor.quantity) = (label.size, translate(&label.quantity));
        actor.queued = label.queued;
        actor.chips.clone_from(&label.chips);
    } else if !node.client {
        actor.state = node.state.clone().into();
    }
    if actor.kind.is_empty() && node.client {
        actor.kind = text::translate("scene-kind-client", &[]);
    }

    let fault = match node.status() {
        NodeStatus::Crashed => {
            actor.status = Status::Crashed;
            Some(text::translate("scene-crashed", &[]))
        }
        NodeStatus::Paused => {
            actor.status = Status::Paused;
            Some(text::translate("scene-paused", &[]))
        }
        NodeStatus::Up | NodeStatus::Absent => impairment(node),
    };
    if let Some(mut fault) = fault {
        actor.is_impaired = actor.status == Status::Up;
        // The system's own state still matters if the node is running, or if it is a consequence of the fault.
        let is_alarming = matches!(actor.state.tone, Tone::Warning | Tone::Bad);
        if (actor.is_impaired || is_alarming) && !actor.state.text.is_empty() && actor.state.text != fault {
            fault = format!("{fault}, {}", actor.state.text);
        }
        actor.state = Note::new(fault, Tone::Bad);
    }
    actor
}

/// Names the first fault on a running node, such as "Slow ×8".
fn impairment(node: &NodeFrame) -> Option<String> {
    let BadgeFrame { kind, amount } =
        node.badges.iter().find(|BadgeFrame { kind, .. }| FaultType::from_id(kind).is_some())?;
    let name = text::lookup(&format!("scene-fault-{}", kind.replace('_', "-")))
        .unwrap_or_else(|| labels::fault(kind));
    Some(format!("{name} {amount}").trim_end().to_owned())
}
