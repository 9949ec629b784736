//! Turns the journals of processes into the elements of a space-time diagram. Positions are true times, and each node
//! has the lane with its index.

use netsplit_sim::chunked::Chunked;
use netsplit_sim::node::Message;
use netsplit_sim::scene::space_time::{Arrow, Delivery, Event, LanePoint, Sample, SpaceTime, Symbol};
use netsplit_sim::scene::{Board, Group, Layout, NodeLabel, Scene, SceneContext, Tone};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::{NodeId, small, text};

use super::link::Packet;
use super::state::Traffic;
use super::{Host, Process};

/// The number of entries at the end of a journal that a diagram reads.
const RECENT_ENTRIES: usize = 128;
/// A longer silence ends a burst of activity.
const BURST_GAP: Nanos = 3 * SECOND / 2;
/// The progress of a message that has reached its node, but not its process (percent).
const ALMOST_THERE: u8 = 90;

fn recent<T: Copy>(journal: &Chunked<T>) -> impl Iterator<Item = &T> {
    (journal.len().saturating_sub(RECENT_ENTRIES)..).map_while(|index| journal.get(index))
}

/// An event of the process with this lane.
#[derive(Clone, Copy, Debug)]
pub struct LaneEvent<E> {
    pub lane: usize,
    pub time: Nanos,
    pub event: E,
}

impl<E> LaneEvent<E> {
    pub fn point(&self) -> LanePoint {
        LanePoint { lane: self.lane, position: self.time }
    }
}

/// Returns the latest events of all processes, in order.
pub fn recent_events<P: Process>(hosts: &[Host<P>]) -> Vec<LaneEvent<P::Event>> {
    let mut events = Vec::new();
    for (lane, host) in hosts.iter().enumerate() {
        events.extend(recent(host.events()).map(|&(time, event)| LaneEvent { lane, time, event }));
    }
    small::sort_by_key(&mut events, |event| event.time);
    events
}

/// Given times from the latest to the earliest, returns the one at which the latest burst of activity began.
pub fn burst_start(times: impl Iterator<Item = Nanos>) -> Nanos {
    times.reduce(|start, time| if start - time > BURST_GAP { start } else { time }).unwrap_or(0)
}

/// Returns an arrow for each recent message that `is_wanted`. A message that was lost has a second one once its
/// retransmission has arrived.
pub fn arrows<P: Process>(
    hosts: &[Host<P>],
    context: &SceneContext<'_>,
    is_wanted: impl Fn(Nanos, &P::Message) -> bool,
) -> Vec<(P::Message, Arrow)> {
    let mut arrows = Vec::new();
    for (from, host) in (0..).map(NodeId).zip(hosts) {
        for sent in recent(&host.state.outbox.sent).filter(|sent| is_wanted(sent.at, &sent.segment.message)) {
            let attempts = transmissions(from, sent, &hosts[sent.peer.index()], context);
            arrows.extend(attempts.into_iter().flatten().map(|arrow| (sent.segment.message, arrow)));
        }
    }
    arrows
}

/// Returns the first transmission of a message unless it has arrived, and the transmission that has.
fn transmissions<P: Process>(
    from: NodeId,
    sent: &Traffic<P::Message>,
    receiver: &Host<P>,
    context: &SceneContext<'_>,
) -> [Option<Arrow>; 2] {
    let (link, sequence) = (&receiver.state.outbox.links[from.index()], sent.segment.sequence);
    let arrow = |start, end| {
        Arrow::new(
            LanePoint { lane: from.index(), position: start },
            LanePoint { lane: sent.peer.index(), position: end },
        )
    };
    let receipt =
        recent(&receiver.state.received).find(|it| (it.peer, it.segment.sequence) == (from, sequence));
    let arrival = match (receipt, link.early.get(&sequence)) {
        (Some(receipt), _) => Some(arrow(*receipt.segment.sent_at, receipt.at)),
        (_, Some(early)) => {
            Some(arrow(*early.sent_at, context.now()).delivery(Delivery::InFlight(ALMOST_THERE)))
        }
        _ if link.has_received(sequence) => return [None, None],
        _ => None,
    };
    let is_first_pending = arrival.as_ref().is_none_or(|arrival| arrival.from.position != sent.at);
    let kind = Packet::Data(sent.segment).kind();
    [is_first_pending.then(|| pending_arrow(from, sent.peer, sent.at, kind, context)), arrival]
}

/// Returns the arrow of a message that has not arrived. It is lost unless the network still has it.
pub fn pending_arrow(from: NodeId, to: NodeId, sent: Nanos, kind: u8, context: &SceneContext<'_>) -> Arrow {
    let arrow = |end| {
        Arrow::new(
            LanePoint { lane: from.index(), position: sent },
            LanePoint { lane: to.index(), position: end },
        )
    };
    match context.core.in_flight().find(|it| (it.from, it.to, it.sent, it.kind) == (from, to, sent, kind)) {
        Some(message) => {
            let percent = 100 * (context.now() - sent) / (message.arrives - sent).max(1);
            arrow(message.arrives.max(context.now()))
                .delivery(Delivery::InFlight(percent.min(ALMOST_THERE.into()) as u8))
        }
        None => arrow(sent + context.core.median_latency(from, to)).delivery(Delivery::Lost),
    }
}

/// A style that a diagram may have to explain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LegendEntry {
    pub is_needed: bool,
    pub sample: Sample,
    /// The id of its name.
    pub message: &'static str,
}

/// Builds a legend from the entries that are needed.
pub fn legend(entries: &[LegendEntry]) -> Vec<(Sample, String)> {
    entries
        .iter()
        .filter(|entry| entry.is_needed)
        .map(|&LegendEntry { sample, message: label, .. }| (sample, text!(label)))
        .collect()
}

/// Like [`board_scene`], but spaces the positions evenly, ends the lanes of crashed nodes with a cross, and extends the axis
/// to the last element.
pub fn scene(mut diagram: SpaceTime, context: &SceneContext<'_>) -> Scene {
    let nodes = 0..diagram.lanes.len() as u32;
    let mut points: Vec<LanePoint> = diagram.events.iter().map(Event::point).collect();
    for arrow in &diagram.arrows {
        points.push(arrow.from);
        if arrow.delivery == Delivery::Arrived {
            points.push(arrow.to);
        }
        diagram.to = diagram.to.max(arrow.to.position);
    }
    for lane in nodes.filter(|node| !context.is_up(*node)).map(|node| node as usize) {
        let last = points
            .iter()
            .filter(|point| point.lane == lane)
            .fold(diagram.from, |last, point| last.max(point.position));
        let cross = Event::new(lane, last + 1).symbol(Symbol::Cross).tone(Tone::Bad);
        diagram.events.push(cross.label(text!("scene-crashed")).id("crash"));
    }
    let ends = diagram.events.iter().map(|event| event.at).chain(diagram.waits.iter().map(|wait| wait.to));
    diagram.to = ends.fold(diagram.to, Nanos::max);
    board_scene(diagram.is_ordinal(true), context)
}

/// Builds a scene that consists of a diagram. Only the nodes that are running keep their buttons.
pub fn board_scene(mut diagram: SpaceTime, context: &SceneContext<'_>) -> Scene {
    let nodes = 0..diagram.lanes.len() as u32;
    for node in nodes.clone().filter(|node| !context.is_running(*node)) {
        diagram.lanes[node as usize].buttons.clear();
    }
    let mut scene = Scene::default();
    scene.columns.push(Group::default().nodes(nodes.clone()).circle());
    scene.labels.extend(nodes.map(|node| NodeLabel::new(node, text!("scene-kind-node"))));
    scene.board = Some(Board::SpaceTime(diagram.into()));
    scene.layout = Layout::BoardOnly;
    scene
}
