//! A member of the group: it broadcasts, relays and delivers messages, and answers questions.

use netsplit_parts::process::{Host, Outbox, Process};
use netsplit_sim::NodeId;
use netsplit_sim::node::Action;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};

use crate::holdback::{Holdback, Obstacle};
use crate::message::{Content, Envelope, Message, MessageId, Vector};
use crate::{ASK_ACTION, Config, Mode, scene, view, watch};

pub(crate) const LEADER: NodeId = NodeId(0);
/// The time between the workload's question and the same node's next message.
const FOLLOW_UP_DELAY: Nanos = 20 * MILLISECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Event {
    Broadcast(MessageId, Content),
    Hold(MessageId, Obstacle),
    Deliver(MessageId),
}

/// A set of messages that stays small while it has few gaps.
#[derive(Clone, Default, Hash)]
pub(crate) struct MessageSet {
    /// Each sender's lowest sequence number that is not in the set.
    pub first_missing: Vector,
    after_gaps: Set<MessageId>,
}

impl MessageSet {
    pub(crate) fn contains(&self, id: MessageId) -> bool {
        id.sequence < self.first_missing[id.sender.index()] || self.after_gaps.contains(&id)
    }

    pub(crate) fn add(&mut self, id: MessageId) -> bool {
        let is_new = !self.contains(id) && self.after_gaps.add(id);
        let next = &mut self.first_missing[id.sender.index()];
        while self.after_gaps.remove(&MessageId { sequence: *next, ..id }).is_some() {
            *next += 1;
        }
        is_new
    }
}

#[derive(Clone, Hash)]
pub(crate) struct Member {
    pub me: NodeId,
    pub node_count: u32,
    pub mode: Mode,
    pub broadcast_count: u32,
    pub received: MessageSet,
    pub holdback: Holdback,
    /// At the leader, the messages that have overtaken an earlier one from their sender.
    submissions: Map<MessageId, Envelope>,
}

impl Member {
    pub(crate) fn new(config: &Config, me: NodeId, node_count: u32) -> Self {
        Self {
            me,
            node_count,
            mode: config.mode,
            broadcast_count: 0,
            received: MessageSet::default(),
            holdback: Holdback::new(config, node_count),
            submissions: Map::new(),
        }
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.mode == Mode::TotalLeader && self.me == LEADER
    }

    /// Returns the messages that this node has received but not delivered.
    pub(crate) fn held_messages(&self) -> impl Iterator<Item = MessageId> {
        self.holdback.messages().chain(self.submissions.values()).map(|envelope| envelope.id)
    }

    pub(crate) fn held_count(&self) -> usize {
        self.holdback.held_count() + self.submissions.len()
    }

    /// Returns the first held message, and what it waits for.
    pub(crate) fn first_obstacle(&self) -> Option<(MessageId, Obstacle)> {
        if let Some(id) = self.submissions.keys().next() {
            return Some((*id, Obstacle::Message(self.next_from(id.sender))));
        }
        let first = self.holdback.first()?;
        Some((first.id, self.holdback.obstacle(first)?))
    }

    /// Returns a sender's first message that has not entered the holdback buffer.
    pub(crate) fn next_from(&self, sender: NodeId) -> MessageId {
        MessageId { sender, sequence: self.received.first_missing[sender.index()] }
    }

    /// Advances the Lamport clock beyond its own value and `timestamp`.
    fn tick(&mut self, timestamp: u32) -> u32 {
        let clock = &mut self.holdback.timestamps[self.me.index()];
        *clock = timestamp.max(*clock) + 1;
        *clock
    }

    fn broadcast(&mut self, content: Content, outbox: &mut Outbox<Self>) {
        let id = MessageId { sender: self.me, sequence: self.broadcast_count };
        self.broadcast_count += 1;
        outbox.record(Event::Broadcast(id, content));
        let mut dependencies =
            if self.mode == Mode::Causal { self.holdback.delivered } else { Vector::default() };
        dependencies[self.me.index()] = id.sequence;
        let rank = if self.mode == Mode::TotalLamport { self.tick(0) } else { 0 };
        let envelope = Envelope { id, content, dependencies, rank };
        match self.mode {
            Mode::TotalLeader if self.is_leader() => self.sequence(envelope, outbox),
            Mode::TotalLeader => outbox.send(LEADER, Message::Submit(envelope)),
            _ => self.send_to_all(envelope, outbox),
        }
    }

    /// Numbers and broadcasts a message as the leader, after all earlier messages from its sender.
    fn sequence(&mut self, envelope: Envelope, outbox: &mut Outbox<Self>) {
        let id = envelope.id;
        if id != self.next_from(id.sender) {
            outbox.record(Event::Hold(id, Obstacle::Message(self.next_from(id.sender))));
        }
        self.submissions.insert(id, envelope);
        while let Some(next) = self.submissions.remove(&self.next_from(id.sender)) {
            let rank = self.received.first_missing.iter().sum::<u32>() + 1;
            self.send_to_all(Envelope { rank, ..next }, outbox);
        }
    }

    fn send_to_all(&mut self, envelope: Envelope, outbox: &mut Outbox<Self>) {
        outbox.send_to_others(Message::Broadcast(envelope));
        self.accept(envelope, outbox);
    }

    fn accept(&mut self, envelope: Envelope, outbox: &mut Outbox<Self>) {
        self.received.add(envelope.id);
        self.holdback.insert(envelope);
        self.deliver(outbox);
        let is_held = envelope.id.sequence >= self.holdback.delivered[envelope.id.sender.index()];
        if is_held && let Some(obstacle) = self.holdback.obstacle(&envelope) {
            outbox.record(Event::Hold(envelope.id, obstacle));
        }
    }

    /// Delivers every message that is ready, and then answers the questions among them.
    fn deliver(&mut self, outbox: &mut Outbox<Self>) {
        let mut questions = Vec::new();
        while let Some(Envelope { id, content, .. }) = self.holdback.pop_deliverable() {
            outbox.record(Event::Deliver(id));
            if content == Content::Question && (id.sender.0 + 1) % self.node_count == self.me.0 {
                questions.push(id);
            }
        }
        for question in questions {
            self.broadcast(Content::Answer(question), outbox);
        }
    }
}

impl Process for Member {
    type Message = Message;
    type Command = Content;
    type Event = Event;
    type Watch = watch::Watch;

    fn has_fifo_links(&self) -> bool {
        self.mode == Mode::TotalLamport
    }

    fn execute(&mut self, content: Content, outbox: &mut Outbox<Self>) {
        self.broadcast(content, outbox);
    }

    fn receive(&mut self, from: NodeId, message: Message, outbox: &mut Outbox<Self>) {
        match message {
            Message::Submit(envelope) => self.sequence(envelope, outbox),
            Message::Broadcast(envelope) | Message::Relay(envelope) => {
                if self.received.contains(envelope.id) {
                    return;
                }
                if self.mode.relays() {
                    outbox.send_to_others(Message::Relay(envelope));
                } else if self.mode == Mode::TotalLamport {
                    self.holdback.timestamps[from.index()] = envelope.rank;
                    outbox.send_to_others(Message::Timestamp(envelope.id, self.tick(envelope.rank)));
                }
                self.accept(envelope, outbox);
            }
            Message::Timestamp(_, timestamp) => {
                self.holdback.timestamps[from.index()] = timestamp;
                self.tick(timestamp);
                self.deliver(outbox);
            }
        }
    }

    fn command(&self, action: &Action) -> Result<Content, Text> {
        Ok(if action.id == ASK_ACTION { Content::Question } else { Content::Statement })
    }

    /// The nodes take turns. A question and its follow-up test FIFO order, and the answer tests causal order. The follow-up
    /// and the answer are usually concurrent, which tests total order.
    fn workload(&self, round: u64, _: u64) -> Vec<(Nanos, Content)> {
        let has_turn = round % u64::from(self.node_count) == u64::from(self.me.0);
        if has_turn {
            vec![(0, Content::Question), (FOLLOW_UP_DELAY, Content::Statement)]
        } else {
            Vec::new()
        }
    }

    fn describe(event: Event) -> Text {
        view::describe(event)
    }

    fn heap_bytes(&self) -> usize {
        self.held_count() * size_of::<(MessageId, Envelope)>()
            + self.received.after_gaps.len() * size_of::<MessageId>()
    }

    fn observe(host: &Host<Self>, detail: Detail) -> NodeView {
        view::node(host, detail)
    }

    fn overview(hosts: &[Host<Self>]) -> ClusterView {
        ClusterView { values: view::Metrics::of(hosts).values(), ..ClusterView::default() }
    }

    fn scene(hosts: &[Host<Self>], context: &SceneContext<'_>) -> Scene {
        scene::build(hosts, context)
    }
}
