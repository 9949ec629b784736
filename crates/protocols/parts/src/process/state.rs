//! The state that survives a crash. It is a function of the logged inputs.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::chunked::Chunked;
use netsplit_sim::node::Storage;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;

use super::Process;
use super::link::{Link, Segment};

#[derive(Clone)]
pub(super) enum Input<P: Process> {
    /// Marks the disk as being in use.
    Start,
    Command(P::Command),
    Data(NodeId, Segment<P::Message>),
    Ack(NodeId, u64),
}

/// A message in the journal.
#[derive(Clone, Copy)]
pub(super) struct Traffic<M> {
    pub at: Nanos,
    pub peer: NodeId,
    pub segment: Segment<M>,
}

/// Collects the messages and the events of a process.
#[derive(Clone)]
pub struct Outbox<P: Process> {
    me: NodeId,
    /// The true time of the current input. Only the journal uses it.
    now: Nanos,
    pub(super) links: Vec<Link<P::Message>>,
    pub(super) sent: Chunked<Traffic<P::Message>>,
    pub(super) events: Chunked<(Nanos, P::Event)>,
}

impl<P: Process> Outbox<P> {
    /// Sends a message to another process.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        let sequence = self.links[to.index()].send(message);
        let segment = Segment { sequence, message, sent_at: DisplayOnly::new(self.now) };
        self.sent.push(Traffic { at: self.now, peer: to, segment });
    }

    /// Sends a message to every other process.
    pub fn send_to_others(&mut self, message: P::Message) {
        let me = self.me;
        for peer in (0..self.links.len() as u32).map(NodeId).filter(|peer| *peer != me) {
            self.send(peer, message);
        }
    }

    /// Adds an event to the journal and to the event log.
    pub fn record(&mut self, event: P::Event) {
        self.events.push((self.now, event));
    }
}

#[derive(Clone)]
pub(super) struct State<P: Process> {
    pub process: P,
    pub outbox: Outbox<P>,
    pub received: Chunked<Traffic<P::Message>>,
}

impl<P: Process> State<P> {
    pub(crate) fn new(process: P, me: NodeId, node_count: u32) -> Self {
        let links = vec![Link::new(); node_count as usize];
        let outbox = Outbox { me, now: 0, links, sent: Chunked::default(), events: Chunked::default() };
        Self { process, outbox, received: Chunked::default() }
    }

    pub(crate) fn apply(&mut self, input: Input<P>, now: DisplayOnly<Nanos>) {
        let now = *now;
        self.outbox.now = now;
        match input {
            Input::Start => {}
            Input::Command(command) => self.process.execute(command, &mut self.outbox),
            Input::Data(peer, segment) => {
                let is_fifo = self.process.has_fifo_links();
                for segment in self.outbox.links[peer.index()].receive(segment, is_fifo) {
                    self.received.push(Traffic { at: now, peer, segment });
                    self.process.receive(peer, segment.message, &mut self.outbox);
                }
            }
            Input::Ack(peer, sequence) => {
                self.outbox.links[peer.index()].unacked.remove(&sequence);
            }
        }
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        let Outbox { links, sent, events, .. } = &self.outbox;
        let buffered: usize = links.iter().map(|link| link.unacked.len() + link.early.len()).sum();
        let journal = sent.heap_bytes() + events.heap_bytes() + self.received.heap_bytes();
        self.process.heap_bytes() + journal + buffered * size_of::<Traffic<P::Message>>()
    }
}

/// An entry of the write-ahead log.
#[derive(Clone)]
pub struct LogEntry<P: Process> {
    /// The state that an empty log stands for.
    pub(super) initial: Arc<State<P>>,
    pub(super) input: Input<P>,
    pub(super) at: DisplayOnly<Nanos>,
}

/// The write-ahead log, represented by the state that replaying it gives.
#[derive(Clone)]
pub struct Log<P: Process>(pub(super) Option<State<P>>);

impl<P: Process> Default for Log<P> {
    fn default() -> Self {
        Self(None)
    }
}

impl<P: Process> Storage for Log<P> {
    type Write = LogEntry<P>;

    fn apply(&mut self, entry: LogEntry<P>) {
        self.0.get_or_insert_with(|| State::clone(&entry.initial)).apply(entry.input, entry.at);
    }
}
