//! The space-time diagram of the latest events. The event A1 has the id `A1`, and its message `message-A1`.

mod columns;
mod selection;

use netsplit_parts::process::diagram::{board_scene, pending_arrow};
use netsplit_parts::process::{Host, LINK_KINDS};
use netsplit_sim::scene::space_time::{
    Arrow, Button, Delivery, Event, Lane, LanePoint, Line, Sample, Symbol,
};
use netsplit_sim::scene::{Counter, Header, NodeLabel, Scene, SceneContext, SpaceTime, Tone};
use netsplit_sim::{NodeId, text};

use self::columns::{COLUMN, LEFT, Placed};
use crate::event::{EventKind, letter};
use crate::peer::Peer;
use crate::{LOCAL_EVENT, SEND, Timestamps, view};

pub(crate) fn build(hosts: &[Host<Peer>], context: &SceneContext<'_>) -> Scene {
    let (events, metrics) = (columns::place(hosts), view::metrics(hosts));
    let (node_count, timestamps) = (hosts.len() as u32, *hosts[0].process().timestamps);
    let selected = selection::selected(&events, context);
    let mut diagram = SpaceTime::new(title(timestamps), LEFT, columns::right_edge(&events))
        .explanation(explanation(selected, timestamps));
    let hidden = metrics.stamped_events as usize - events.len();
    if hidden > 0 {
        diagram.subtitle = text!("scene-logical-time-hidden", count = hidden);
    }
    diagram.lanes = (0..node_count).map(|node| lane(NodeId(node), node_count, context)).collect();
    diagram.events = events.iter().map(|placed| mark(&events, placed, timestamps)).collect();
    diagram.arrows = events.iter().filter_map(|placed| arrow(&events, placed, context)).collect();
    diagram.to = diagram.arrows.iter().map(|arrow| arrow.to.position + COLUMN / 2).fold(diagram.to, u64::max);

    let counters = if let Some(selected) = selected {
        selection::mark(&mut diagram, &events, selected)
    } else {
        diagram.legend.push((Sample::Event(Symbol::Dot, 0, Tone::Normal), text!("scene-logical-time-event")));
        vec![
            Counter::count(text!("scene-logical-time-events"), metrics.stamped_events as u64),
            Counter::count(text!("scene-logical-time-messages"), metrics.sends as u64),
            Counter::count(text!("scene-logical-time-pairs"), metrics.concurrent_pairs as u64),
        ]
    };
    complete_legend(&mut diagram);
    let mut scene = board_scene(diagram, context);
    scene.labels =
        (0..node_count).map(|node| NodeLabel::new(node, letter(NodeId(node)).to_string())).collect();
    scene.counters = counters;
    scene
}

fn title(timestamps: Timestamps) -> String {
    text!(match timestamps {
        Timestamps::Both => "scene-logical-time-title-both",
        Timestamps::Lamport => "scene-logical-time-title-lamport",
        Timestamps::Vector => "scene-logical-time-title-vector",
        Timestamps::Hidden => "scene-logical-time-title-none",
    })
}

fn explanation(selected: Option<&Placed>, timestamps: Timestamps) -> String {
    let Some(Placed { event, .. }) = selected else { return text!("scene-logical-time-select") };
    match timestamps {
        Timestamps::Both | Timestamps::Vector => {
            text!("scene-logical-time-compare", vector = event.vector_text())
        }
        Timestamps::Lamport | Timestamps::Hidden => {
            text!("scene-logical-time-follow", event = event.id.name())
        }
    }
}

fn lane(node: NodeId, node_count: u32, context: &SceneContext<'_>) -> Lane {
    let from = letter(node);
    let mut buttons = vec![Button::new(
        text!("scene-logical-time-add"),
        text!("scene-logical-time-add-on", node = from),
        LOCAL_EVENT,
    )];
    for peer in (0..node_count).map(NodeId).filter(|peer| *peer != node) {
        let label = text!("scene-logical-time-send", to = letter(peer));
        let description = text!("scene-logical-time-send-from", from = from, to = letter(peer));
        buttons.push(
            Button::new(label, description, SEND).params(vec![("to", context.name(peer.0).to_owned())]),
        );
    }
    // Goals, menus and explanations use the node's own name.
    Lane::new(Header::node(node.0).label(from).note(context.name(node.0).to_owned())).buttons(buttons)
}

fn tone(events: &[Placed], placed: &Placed) -> Tone {
    if columns::is_stamped_too_low(events, &placed.event) { Tone::Bad } else { Tone::Normal }
}

fn mark(events: &[Placed], placed: &Placed, timestamps: Timestamps) -> Event {
    let (event, name) = (&placed.event, placed.event.id.name());
    let lamport = format!("L = {}", event.clocks.lamport);
    let (label, detail) = match timestamps {
        Timestamps::Both => (event.vector_text(), format!("{name}, {lamport}")),
        Timestamps::Lamport => (lamport, name.clone()),
        Timestamps::Vector => (event.vector_text(), name.clone()),
        Timestamps::Hidden => (name.clone(), String::new()),
    };
    let LanePoint { lane, position: at } = placed.point();
    Event::new(lane, at).id(name).label(label).detail(detail).tone(tone(events, placed)).is_selectable(true)
}

/// Returns the arrow that ends at a receipt, or that starts at a send whose message has not arrived.
fn arrow(events: &[Placed], placed: &Placed, context: &SceneContext<'_>) -> Option<Arrow> {
    let id = placed.event.id;
    let (send, arrow) = match placed.event.kind {
        EventKind::Receive(send) => {
            let from = columns::find(events, send)
                .map_or(LanePoint { lane: send.node.index(), position: 0 }, Placed::point);
            (send, Arrow::new(from, placed.point()).tone(tone(events, placed)))
        }
        EventKind::Send(to) if events.iter().all(|other| other.event.kind != EventKind::Receive(id)) => {
            let delivery = pending_arrow(id.node, to, placed.time, LINK_KINDS.len() as u8, context).delivery;
            let before = if delivery == Delivery::Lost { placed } else { events.last()? };
            let end = LanePoint { lane: to.index(), position: before.at + COLUMN };
            (id, Arrow::new(placed.point(), end).delivery(delivery))
        }
        _ => return None,
    };
    Some(arrow.id(format!("message-{}", send.name())))
}

fn complete_legend(diagram: &mut SpaceTime) {
    diagram.legend.push((Sample::Arrow(Line::Normal, 0, Tone::Normal), text!("scene-logical-time-message")));
    if diagram.arrows.iter().any(|arrow| arrow.delivery == Delivery::Lost) {
        diagram.legend.push((Sample::Lost, text!("scene-logical-time-lost")));
    }
    if diagram.events.iter().any(|event| event.tone == Tone::Bad) {
        diagram.legend.push((Sample::Event(Symbol::Dot, 0, Tone::Bad), text!("scene-logical-time-too-low")));
    }
}
