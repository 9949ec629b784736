//! A process that stamps each of its events with both clocks.

use netsplit_parts::messages;
use netsplit_parts::process::{Host, Outbox, Process};
use netsplit_sim::node::Action;
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};
use netsplit_sim::{NodeId, draw};

use crate::clock::{Clocks, MAX_NODES};
use crate::event::{Event, EventId, EventKind};
use crate::{Config, LOCAL_EVENT, PlantedBug, Timestamps, scene, view, watch};

/// A random event occurs up to this many milliseconds after the start of its round.
const SPREAD_MS: u32 = 1000;

messages! {
    #[derive(Copy)]
    pub(crate) enum Payload {
        /// Carries the send event and its timestamps.
        Message(EventId, Clocks): Data Circle,
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Command {
    LocalEvent,
    Send(NodeId),
}

#[derive(Clone, Hash)]
pub(crate) struct Peer {
    me: NodeId,
    skips_maximum: bool,
    pub node_count: u32,
    pub event_count: u32,
    pub clocks: Clocks,
    /// The sum of all its events' vectors, from which the number of concurrent pairs follows.
    pub vector_sum: DisplayOnly<[u64; MAX_NODES]>,
    pub(crate) timestamps: DisplayOnly<Timestamps>,
}

impl Peer {
    pub(crate) fn new(me: NodeId, node_count: u32, config: &Config) -> Self {
        Self {
            me,
            skips_maximum: config.broken == PlantedBug::SkipMaximum,
            node_count,
            event_count: 0,
            clocks: Clocks::default(),
            vector_sum: DisplayOnly::default(),
            timestamps: DisplayOnly::new(config.timestamps),
        }
    }

    fn stamp(&mut self, kind: EventKind, outbox: &mut Outbox<Self>) {
        self.clocks.tick(self.me);
        let id = EventId { node: self.me, index: self.event_count };
        self.event_count += 1;
        for (sum, entry) in self.vector_sum.iter_mut().zip(self.clocks.vector.0) {
            *sum += u64::from(entry);
        }
        outbox.record(Event { id, kind, clocks: self.clocks, node_count: self.node_count });
        if let EventKind::Send(to) = kind {
            outbox.send(to, Payload::Message(id, self.clocks));
        }
    }
}

impl Process for Peer {
    type Message = Payload;
    type Command = Command;
    type Event = Event;
    type Watch = watch::Watch;

    fn has_fifo_links(&self) -> bool {
        false
    }

    fn execute(&mut self, command: Command, outbox: &mut Outbox<Self>) {
        match command {
            Command::LocalEvent => self.stamp(EventKind::Local, outbox),
            Command::Send(to) => self.stamp(EventKind::Send(to), outbox),
        }
    }

    fn receive(&mut self, _: NodeId, Payload::Message(send, clocks): Payload, outbox: &mut Outbox<Self>) {
        self.clocks.merge(if self.skips_maximum { Clocks { lamport: 0, ..clocks } } else { clocks });
        self.stamp(EventKind::Receive(send), outbox);
    }

    fn command(&self, action: &Action) -> Result<Command, Text> {
        if action.id == LOCAL_EVENT {
            return Ok(Command::LocalEvent);
        }
        let named = action.args.first().filter(|node| **node < self.node_count.into());
        let to = NodeId(named.map_or((self.me.0 + 1) % self.node_count, |node| *node as u32));
        if to == self.me { Err(Text::new("logical-time-to-itself")) } else { Ok(Command::Send(to)) }
    }

    fn workload(&self, _: u64, bits: u64) -> Vec<(Nanos, Command)> {
        let to = NodeId(draw::below(bits, self.node_count));
        let delay = Nanos::from(draw::below(draw::mix(bits), SPREAD_MS)) * MILLISECOND;
        vec![(delay, if to == self.me { Command::LocalEvent } else { Command::Send(to) })]
    }

    fn describe(event: Event) -> Text {
        view::describe(&event)
    }

    fn heap_bytes(&self) -> usize {
        0
    }

    fn observe(host: &Host<Self>, detail: Detail) -> NodeView {
        view::observe(host.process(), detail)
    }

    fn overview(hosts: &[Host<Self>]) -> ClusterView {
        ClusterView { values: view::metrics(hosts).values(), ..ClusterView::default() }
    }

    fn scene(hosts: &[Host<Self>], context: &SceneContext<'_>) -> Scene {
        scene::build(hosts, context)
    }
}
