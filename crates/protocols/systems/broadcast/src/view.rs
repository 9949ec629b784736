//! A node's details in the inspector, its sentences in the event log, and the metrics.

use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::process::Host;
use netsplit_sim::view::{Body, Cell, Detail, Item, Mark, NodeView, Text};

use crate::Mode;
use crate::holdback::Obstacle;
use crate::member::{Event, Member};
use crate::message::{Content, MessageId, format_vector};

const MAX_CELLS: usize = 12;

measures! {
    /// Sums over all nodes.
    pub(crate) struct Metrics {
        held_back: gauge(),
        broadcasts: total(),
        deliveries: total(),
        protocol_messages: total(),
    }
}

impl Metrics {
    pub(crate) fn of(hosts: &[Host<Member>]) -> Self {
        let sum = |value: fn(&Host<Member>) -> u64| hosts.iter().map(value).sum::<u64>() as f64;
        Self {
            held_back: sum(|host| host.process().held_count() as u64),
            broadcasts: sum(|host| host.process().broadcast_count.into()),
            deliveries: sum(|host| host.process().holdback.delivered_count().into()),
            protocol_messages: sum(Host::sent_count),
        }
    }
}

/// Returns a node's last `count` deliveries, in order.
pub(crate) fn last_deliveries(host: &Host<Member>, count: usize) -> Vec<MessageId> {
    let events = host.events().iter().rev();
    let ids = events.filter_map(|(_, event)| if let Event::Deliver(id) = event { Some(*id) } else { None });
    let mut ids: Vec<_> = ids.take(count).collect();
    ids.reverse();
    ids
}

pub(crate) fn node(host: &Host<Member>, detail: Detail) -> NodeView {
    let member = host.process();
    let (role, mark) =
        if member.is_leader() { ("role-leader", Mark::Leader) } else { ("role-member", Mark::None) };
    let mut view = NodeView { mark, hue: member.me.0 + 1, ..NodeView::new(Body::Ring, role) };
    if detail == Detail::Dot {
        return view;
    }
    let holdback = &member.holdback;
    let cell = |id: MessageId, solid| Cell { label: id.to_string(), hue: id.hue(), solid };
    let delivered = last_deliveries(host, MAX_CELLS).into_iter().map(|id| cell(id, true));
    let held = member.held_messages().take(MAX_CELLS).map(|id| cell(id, false));
    view.caption = format_vector(&holdback.delivered[..member.node_count as usize]);
    view.items = vec![
        Item::fact("broadcast-delivered", holdback.delivered_count().to_string()),
        Item::fact("broadcast-vector", view.caption.clone()),
        Item::fact("broadcast-held", member.held_count().to_string()),
        Item::Cells { label: "broadcast-sequence", cells: delivered.chain(held).collect() },
    ];
    if member.mode == Mode::TotalLamport {
        view.items.push(Item::fact("broadcast-clock", holdback.timestamps[member.me.index()].to_string()));
    }
    view.items.extend(
        member.first_obstacle().map(|(id, obstacle)| Item::Line(describe(Event::Hold(id, obstacle)))),
    );
    view
}

pub(crate) fn describe(event: Event) -> Text {
    let (id, text) = match event {
        Event::Broadcast(id, Content::Statement) => (id, Text::new("broadcast-broadcasts")),
        Event::Broadcast(id, Content::Question) => (id, Text::new("broadcast-asks")),
        Event::Broadcast(id, Content::Answer(other)) => {
            (id, Text::new("broadcast-answers").with("other", other))
        }
        Event::Hold(id, Obstacle::Message(other)) => (id, Text::new("broadcast-holds").with("other", other)),
        Event::Hold(id, Obstacle::Position(number)) => {
            (id, Text::new("broadcast-holds-position").with("number", number))
        }
        Event::Hold(id, Obstacle::Timestamp(node)) => {
            (id, Text::new("broadcast-holds-timestamp").with("node", node))
        }
        Event::Deliver(id) => (id, Text::new("broadcast-delivers")),
    };
    text.with("message", id)
}
