//! The part of the engine that is not generic: queue, links, faults, clocks, draws, trace, hash. It moves
//! handles; the payloads behind them belong to the cluster.

mod clock;
mod disk;
mod effects;
mod work;
mod dispatch;
mod stream;
mod workers;

pub use effects::Effect;
pub use stream::InFlight;
pub(crate) use stream::Stream;

use std::sync::Arc;

use crate::distribution::Distribution;
use crate::draw;
use crate::fault::Entry;
use crate::history::{Cause, Observation, Operation, Outcome, Tally, What};
use crate::lists::Lists;
use crate::network::Network;
use crate::node::{Look, NodeId, TimerId, Traffic};
use crate::queue::{MAX_PENDING, Queue};
use crate::small::Map;
use crate::time::Nanos;
use crate::trace::{Hash, Kind, Record, Ring};
use crate::view::Text;

pub(crate) const NONE: u32 = u32::MAX;

/// What the engine knows of a node besides its state.
#[derive(Clone, Debug)]
pub struct NodeMeta {
    /// Stable name: draws hang on it.
    pub name: String,
    /// Index in the algorithm's roles.
    pub role: u8,
    /// Zone.
    pub zone: u16,
    /// Workers that share the node's queue; 0 for as many as there is work.
    pub workers: u32,
    /// Most work waiting, 0 for no limit.
    pub queue_limit: u32,
    /// Cores that the work of [`crate::Context::work`] shares equally, each piece at most one core; 0: each piece
    /// has a core of its own. It has nothing to do with `workers`.
    pub cores: u32,
    /// Not there until it joins.
    pub absent: bool,
    /// Disk: time of one write.
    pub write: Distribution,
    /// Disk: time of one sync.
    pub sync: Distribution,
    /// By role of the other end: how long (ns) this node bears a silent connection before it closes it. Only for
    /// systems that keep their connections alive, so that silence means something; with all others the network's
    /// limits hold. The stricter end decides.
    pub patience: Vec<(u8, Nanos)>,
}

impl NodeMeta {
    /// Unlimited workers, no queue limit, no shared cores, a disk that takes 1 ms to sync.
    #[must_use]
    pub fn new(name: String, role: u8) -> Self {
        Self {
            name,
            role,
            zone: 0,
            workers: 0,
            queue_limit: 0,
            cores: 0,
            absent: false,
            write: Distribution::Constant(0),
            sync: Distribution::Constant(crate::time::MILLISECOND),
            patience: Vec::new(),
        }
    }
}

/// What the engine keeps of a running node, as far as each message touches it: one line of the cache.
#[derive(Clone, Debug)]
#[repr(align(64))]
pub struct NodeState {
    /// Running (perhaps paused).
    pub up: bool,
    /// Never joined yet.
    pub absent: bool,
    /// Down because its machine died: silence instead of refusals.
    pub silent: bool,
    /// Disk does not finish syncs.
    pub stalled: bool,
    /// Disk refuses writes.
    pub full: bool,
    /// Its clock shows the true time and its work is not slowed: nobody has to ask its [`Gear`].
    pub(crate) steady: bool,
    /// Running, and not paused.
    pub(crate) awake: bool,
    /// Awake, and no fault is on any link.
    pub(crate) open: bool,
    /// Lives begun before this one.
    pub life: u32,
    pub(crate) pauses: u16,
    pub(crate) crashes: u16,
    /// Work in service, by the engine's count or as the node itself reported.
    pub busy: u32,
    /// Work waiting, likewise.
    pub queued: u32,
    /// As in [`NodeMeta`].
    pub(crate) workers: u32,
    /// As in its [`Ear`].
    pub(crate) wire: u64,
    pub(crate) key: u64,
    /// Local time when this life began.
    pub(crate) born: Nanos,
    pub(crate) sent_at: Nanos,
    /// Who was sent to first at `sent_at`; `NONE` once [`Gear::sent_to`] lists them all.
    pub(crate) first_to: u32,
}

const _: () = assert!(size_of::<NodeState>() == 64);

impl NodeState {
    /// Frozen by a pause.
    #[must_use]
    pub fn paused(&self) -> bool {
        self.pauses > 0
    }

    /// Derives what each event asks of it, after a life or a fault has begun or ended. `effects` are those on links.
    pub(crate) fn derive(&mut self, effects: &[Effect]) {
        self.awake = self.up && !self.paused();
        self.open = self.awake && effects.is_empty();
    }
}

/// What a message needs of its receiver when it is sent. It lies apart from the rest, so that the ears of thousands of nodes
/// stay in the cache.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ear {
    /// Draws for a link hang on those of both its ends.
    pub wire: u64,
    /// When it last came into a list of receivers ([`Gear::sent_to`]).
    pub heard_at: Nanos,
}

/// The rest of what the engine keeps of a node: its clock, disk and processor, and what waits there.
#[derive(Clone, Debug)]
pub(crate) struct Gear {
    pub clock: clock::Clock,
    pub disk: disk::Device,
    /// Work takes so many times as long.
    pub slow: f64,
    /// As in [`NodeMeta`].
    pub queue_limit: u32,
    pub queue_head: u32,
    pub queue_tail: u32,
    /// From the first work that shares cores on.
    pub sharing: Option<Box<work::Sharing>>,
    /// What came due during a pause.
    pub parked: Vec<u32>,
    /// Receivers of all messages sent at one instant, where there are several.
    pub sent_to: Vec<u32>,
    /// How long its process takes to start again.
    pub restart_time: Nanos,
    /// When a restart that is under way completes.
    pub starts_at: Option<Nanos>,
    /// The longest that its supervisor has waited before restarting it.
    pub supervisor_delay: Nanos,
}

impl Gear {
    fn new(meta: &NodeMeta) -> Self {
        Self {
            clock: clock::Clock::default(),
            disk: disk::Device::default(),
            slow: 1.0,
            queue_limit: meta.queue_limit,
            queue_head: NONE,
            queue_tail: NONE,
            sharing: None,
            parked: Vec::new(),
            sent_to: Vec::new(),
            restart_time: 0,
            starts_at: None,
            supervisor_delay: 0,
        }
    }

    /// Whether a fault slows its work.
    #[expect(clippy::float_cmp, reason = "set to exactly 1.0 where no fault does")]
    fn is_slowed(&self) -> bool {
        self.slow != 1.0
    }
}

/// What an event in the queue is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Due {
    Free,
    /// Still in the queue, but nothing will come of it.
    Cancelled,
    Start,
    /// A restart that takes time completes.
    Restart,
    /// A process exits on its own; `aux` is the supervisor's delay.
    Exit,
    Message,
    Served,
    Timer,
    /// Work that a node began itself and that has a core of its own, or that is done.
    Work,
    /// Work that shares cores: not in the queue.
    Shared,
    /// The next end of work that shares cores.
    Tick,
    Synced,
    Broken,
    Begin,
    End,
}

/// An event: the handle's fixed part. Its payload, if any, is in the cluster under the same slot.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Body {
    pub due: Due,
    pub label: u8,
    pub copy: u8,
    pub stream: bool,
    /// A message that the receiver's kernel answers.
    pub syn: bool,
    pub tries: u8,
    pub node: u32,
    pub peer: u32,
    pub life: u32,
    pub stamp: u32,
    pub next: u32,
    pub count: u32,
    pub epoch: u32,
    pub place: u32,
    pub sent: Nanos,
    /// When a message or a sync is due; not kept for timers and workers.
    pub at: Nanos,
    pub digest: u64,
    pub cause: u64,
    pub aux: u64,
}

impl Default for Body {
    fn default() -> Self {
        Self::BLANK
    }
}

impl Body {
    /// A message whose sender has closed its connection by now; `aux` says when it does.
    fn closed(&self, now: Nanos) -> bool {
        self.aux > 0 && now >= self.aux
    }

    const BLANK: Self = Self {
        due: Due::Free,
        label: 0,
        copy: 0,
        stream: false,
        syn: false,
        tries: 0,
        node: 0,
        peer: NONE,
        life: 0,
        stamp: 0,
        next: NONE,
        count: 0,
        epoch: 0,
        place: 0,
        sent: 0,
        at: 0,
        digest: 0,
        cause: 0,
        aux: 0,
    };
}

/// The engine's core.
#[derive(Clone, Debug)]
pub struct Core {
    /// Now (ns).
    pub now: Nanos,
    /// Events processed.
    pub events: u64,
    /// Nodes, by number.
    pub nodes: Vec<NodeState>,
    pub(crate) ears: Vec<Ear>,
    pub(crate) gear: Vec<Gear>,
    /// What they were set up as; copies share it.
    pub meta: Arc<Vec<NodeMeta>>,
    /// The network as set up; copies share it.
    pub network: Arc<Network>,
    /// The time line: faults and actions in the document's order.
    pub entries: Vec<Entry>,
    /// Indices of the faults in force.
    pub active: Vec<u32>,
    /// Traffic faults in force.
    pub traffic: Traffic,
    /// Clients' operations so far.
    pub tally: Tally,
    /// Their longer arguments and answers.
    pub lists: Lists,
    /// Recent records.
    pub trace: Ring,
    pub(crate) hash: Hash,
    pub(crate) listening: bool,
    /// The message id that wraps notes while [`crate::node::Context::labeled`] runs.
    pub(crate) note_label: Option<&'static str>,
    pub(crate) watching: bool,
    pub(crate) observations: Vec<Observation>,
    pub(crate) queue: Queue,
    pub(crate) bodies: Vec<Body>,
    pub(crate) free: u32,
    pub(crate) copies: Vec<(u32, u32)>,
    pub(crate) effects: Vec<Effect>,
    /// All that any link does to messages now is to delay them.
    pub(crate) plain: bool,
    /// The latency of all links (ns), while they are plain and that is one constant.
    constant: Option<Nanos>,
    /// By sender, then by receiver.
    pub(crate) streams: Vec<Map<u32, Stream>>,
    /// When a link with a bandwidth is free again.
    pub(crate) thin: Map<(u32, u32), Nanos>,
    /// The message that is being sent is a packet of a TCP handshake, and so belongs to no stream.
    pub(crate) handshaking: bool,
    pub(crate) overflowed: bool,
    /// How often the end of each entry was moved: only the latest one counts.
    pub(crate) ends: Vec<u64>,
}

impl Core {
    pub(crate) fn new(seed: u64, network: Network, meta: Vec<NodeMeta>) -> Self {
        let ear = |meta: &NodeMeta| {
            let wire = draw::join(draw::mix(seed ^ 0x5eed), draw::hash_bytes(meta.name.as_bytes()));
            Ear { wire, heard_at: u64::MAX }
        };
        let ears: Vec<Ear> = meta.iter().map(ear).collect();
        let nodes: Vec<NodeState> = meta
            .iter()
            .zip(&ears)
            .map(|(meta, ear)| NodeState {
                life: 0,
                up: false,
                absent: meta.absent,
                silent: true,
                busy: 0,
                queued: 0,
                stalled: false,
                full: false,
                steady: true,
                awake: false,
                open: false,
                crashes: 0,
                pauses: 0,
                workers: meta.workers,
                wire: ear.wire,
                key: draw::join(ear.wire, 1),
                born: 0,
                sent_at: u64::MAX,
                first_to: NONE,
            })
            .collect();
        Self {
            now: 0,
            events: 0,
            streams: vec![Map::new(); nodes.len()],
            gear: meta.iter().map(Gear::new).collect(),
            nodes,
            ears,
            meta: Arc::new(meta),
            entries: Vec::new(),
            active: Vec::new(),
            traffic: Traffic { extra_permille: 0, hot_permille: 0, hot_key: 0 },
            tally: Tally::default(),
            lists: Lists::default(),
            trace: Ring::new(14),
            hash: Hash::default(),
            listening: false,
            note_label: None,
            watching: false,
            observations: Vec::new(),
            queue: Queue::default(),
            bodies: Vec::new(),
            free: NONE,
            copies: Vec::new(),
            effects: Vec::new(),
            plain: network.is_plain(),
            constant: network.constant().filter(|_| network.is_plain()),
            network: Arc::new(network),
            thin: Map::new(),
            handshaking: false,
            overflowed: false,
            ends: Vec::new(),
        }
    }

    /// Whether a node's own event still belongs to its life and may run now.
    #[inline(always)]
    pub(crate) fn alive(&mut self, slot: u32) -> bool {
        let body = &self.bodies[slot as usize];
        let state = &self.nodes[body.node as usize];
        if body.life == state.life && state.awake {
            return true;
        }
        self.put_aside(slot);
        false
    }

    /// What is not [`Core::alive`] waits at its paused node, or is gone with its node's life.
    #[cold]
    #[inline(never)]
    fn put_aside(&mut self, slot: u32) {
        let body = &self.bodies[slot as usize];
        let state = &self.nodes[body.node as usize];
        if body.life == state.life && state.up {
            self.gear[body.node as usize].parked.push(slot);
        } else {
            self.release(slot);
        }
    }

    /// What a node can read about itself.
    pub(crate) fn look(&self, node: NodeId) -> Look {
        let state = &self.nodes[node.index()];
        Look {
            clock: self.clock(node),
            elapsed: self.elapsed(node),
            up: state.up,
            busy: state.busy,
            waiting: state.queued,
        }
    }

    /// Puts the beginning or end of an entry of the time line into the queue.
    pub(crate) fn place(&mut self, index: usize, due: Due, at: Nanos, stamp: u64) {
        let slot = self.allocate();
        let body = Body { due, place: index as u32, aux: stamp, node: u32::MAX, ..Body::default() };
        self.fill(slot, at, body);
        let order = 2 * index as u64 + u64::from(due == Due::End);
        self.queue.push_schedule(at, order, slot);
    }

    /// A slot for an event; its payload goes under the same number.
    #[inline]
    pub(crate) fn allocate(&mut self) -> u32 {
        let slot = self.free;
        match self.bodies.get(slot as usize) {
            Some(body) => {
                self.free = body.next;
                slot
            }
            None => self.add_slot(),
        }
    }

    #[cold]
    #[inline(never)]
    fn add_slot(&mut self) -> u32 {
        // Beyond the cap the run ends with a word; the slot is still valid until then.
        if self.bodies.len() >= MAX_PENDING {
            if !self.overflowed {
                self.overflowed = true;
                self.queue.overflow();
            }
            return (MAX_PENDING - 1) as u32;
        }
        self.bodies.push(Body::BLANK);
        (self.bodies.len() - 1) as u32
    }

    #[inline]
    pub(crate) fn release(&mut self, slot: u32) {
        let free = self.free;
        let body = &mut self.bodies[slot as usize];
        body.due = Due::Free;
        body.stamp = body.stamp.wrapping_add(1);
        body.next = free;
        self.free = slot;
    }

    /// Fills a slot, field by field: a whole record made elsewhere would be copied through the stack. Its place in a
    /// list is no business of this.
    #[inline]
    pub(crate) fn fill(&mut self, slot: u32, at: Nanos, body: Body) {
        let old = &mut self.bodies[slot as usize];
        old.at = at;
        old.due = body.due;
        old.label = body.label;
        old.copy = body.copy;
        old.stream = body.stream;
        old.syn = body.syn;
        old.tries = body.tries;
        old.node = body.node;
        old.peer = body.peer;
        old.life = body.life;
        old.count = body.count;
        old.epoch = body.epoch;
        old.place = body.place;
        old.sent = body.sent;
        old.digest = body.digest;
        old.cause = body.cause;
        old.aux = body.aux;
    }

    /// Fills a slot and schedules it.
    #[inline]
    pub(crate) fn enqueue(&mut self, slot: u32, at: Nanos, body: Body) {
        self.fill(slot, at, body);
        self.queue.push(at, slot);
    }

    /// Schedules what is in a slot.
    #[inline]
    pub(crate) fn schedule(&mut self, slot: u32, at: Nanos) {
        self.bodies[slot as usize].at = at;
        self.queue.push(at, slot);
    }

    /// The timer itself goes under the same slot.
    pub(crate) fn set_timer(&mut self, node: NodeId, delay: Nanos) -> TimerId {
        let (slot, state) = (self.free, &self.nodes[node.index()]);
        let body = self.bodies.get_mut(slot as usize);
        let Some(body) = body.filter(|_| state.steady) else { return self.set_timer_with_care(node, delay) };
        self.free = body.next;
        // Nobody reads more of a timer.
        (body.due, body.node, body.life, body.cause) = (Due::Timer, node.0, state.life, self.events);
        let id = TimerId { slot, stamp: body.stamp };
        self.queue.push(self.now.saturating_add(delay), slot);
        id
    }

    /// The same in a new slot, or by a clock that may drift.
    #[inline(never)]
    fn set_timer_with_care(&mut self, node: NodeId, delay: Nanos) -> TimerId {
        let life = self.nodes[node.index()].life;
        let at = self.now.saturating_add(self.true_span(node, delay));
        let (slot, cause) = (self.allocate(), self.events);
        let stamp = self.bodies[slot as usize].stamp;
        self.enqueue(slot, at, Body { due: Due::Timer, node: node.0, life, cause, ..Body::BLANK });
        TimerId { slot, stamp }
    }

    /// Ends the node's process before anything else happens at this instant.
    pub(crate) fn exit(&mut self, node: NodeId, restart_after: Nanos) {
        let (slot, life, cause) = (self.allocate(), self.nodes[node.index()].life, self.events);
        let gear = &mut self.gear[node.index()];
        gear.supervisor_delay = gear.supervisor_delay.max(restart_after);
        let body = Body { due: Due::Exit, node: node.0, life, cause, aux: restart_after, ..Body::BLANK };
        self.fill(slot, self.now, body);
        self.queue.push_first(self.now, slot);
    }

    /// The longest that a supervisor has waited so far before restarting a process that exited.
    #[must_use]
    pub fn longest_supervisor_delay(&self) -> Nanos {
        self.gear.iter().map(|gear| gear.supervisor_delay).max().unwrap_or(0)
    }

    /// When a node whose process is starting will run again; nothing for any other node.
    #[must_use]
    pub fn starts_at(&self, node: NodeId) -> Option<Nanos> {
        self.gear[node.index()].starts_at
    }

    pub(crate) fn cancel(&mut self, timer: TimerId) {
        let body = &mut self.bodies[timer.slot as usize];
        if body.stamp == timer.stamp && body.due == Due::Timer {
            body.due = Due::Cancelled;
        }
    }

    pub(crate) fn key(&self, node: NodeId) -> u64 {
        self.nodes[node.index()].key
    }

    /// Counts an event: trace and hash.
    #[inline(always)]
    pub(crate) fn record(&mut self, kind: Kind, body: &Body) {
        self.events += 1;
        self.hash.event(self.now, kind, body.node, body.peer, body.digest);
        self.trace.push(Record::new(self.events, self.now, kind, body));
    }

    pub(crate) fn observe(&mut self, node: NodeId, what: What) {
        self.observations.push(Observation { event: self.events, time: self.now, node, what });
    }

    pub(crate) fn invoke(&mut self, node: NodeId, operation: Operation, intended: Nanos) {
        // The node speaks of its own clock; lateness is a span, so it carries over to true time.
        let late = self.elapsed(node).saturating_sub(intended);
        self.tally.begin(self.now, node, operation.number);
        self.observe(node, What::Invoke(operation, self.now.saturating_sub(late)));
    }

    pub(crate) fn complete(&mut self, node: NodeId, number: u64, outcome: Outcome, attempts: u32) {
        self.tally.end(self.now, node, number, matches!(outcome, Outcome::Ok(_)));
        self.observe(node, What::Complete(number, outcome, attempts));
    }

    /// A client's life ends: nobody waits any more for what it had asked, and nobody will learn what came of it.
    pub(crate) fn abandon(&mut self, node: NodeId) {
        while let Some(number) = self.tally.oldest(node) {
            self.complete(node, number, Outcome::Unknown(Cause::ClientCrash), 1);
        }
    }

    pub(crate) fn note(&mut self, node: NodeId, text: Text, notable: bool) {
        let text = match self.note_label {
            Some(label) => text.with(Text::LABEL, label.to_owned()),
            None => text,
        };
        self.observe(node, What::Note(text, notable));
    }

    pub(crate) fn tell(&mut self, node: NodeId, what: What) {
        if self.listening {
            self.observe(node, what);
        }
    }

    /// About how many bytes a copy takes.
    pub(crate) fn footprint(&self) -> usize {
        let streams = self.streams.iter().map(|to| to.len() * size_of::<(u32, Stream)>());
        let parked = self.gear.iter().map(|gear| 4 * (gear.parked.len() + gear.sent_to.len()));
        streams.chain(parked).sum::<usize>()
            + self.tally.heap()
            + self.lists.heap()
            + size_of::<Self>()
            + self.nodes.len() * (size_of::<NodeState>() + size_of::<Ear>() + size_of::<Gear>())
            + self.bodies.len() * size_of::<Body>()
            + self.queue.footprint()
            + self.entries.len() * size_of::<Entry>()
            + self.thin.len() * size_of::<((u32, u32), Nanos)>()
    }

    /// Why the run cannot go on, if it cannot: a documented limit was reached.
    #[must_use]
    pub fn limit_reached(&self) -> Option<&'static str> {
        self.overflowed.then_some("more than 16,777,214 events pending at once")
    }
}
