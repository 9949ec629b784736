//! Messages on the wire. What happens to one is keyed by its name (sender, receiver, instant, count).

use super::effects::Work;
use super::{Body, Core, Due, NONE};
use crate::draw;
use crate::history::What;
use crate::network::Transport;
use crate::node::NodeId;
use crate::time::Nanos;
use crate::trace::{Kind, Record};

/// One direction of a stream.
#[derive(Clone, Debug, Default)]
pub struct Stream {
    /// Connections before this one.
    epoch: u32,
    /// Segments sent on this connection.
    sent: u32,
    /// The segment that must arrive next.
    expected: u32,
    /// No segment arrives before.
    last_at: Nanos,
    /// Segments that arrived before an earlier one, in order: (place, handle).
    held: Vec<(u32, u32)>,
    /// The receiver's life ended, and the sender cannot know it.
    orphaned: bool,
    /// The two nodes open a connection per request, so a segment that is being retransmitted holds up no other.
    per_request: bool,
}

/// The place of a segment that has left its stream's order and follows its own retransmission timer.
const UNORDERED: u32 = u32::MAX;

/// A message in flight.
#[derive(Clone, Copy, Debug)]
pub struct InFlight {
    /// Sender.
    pub from: NodeId,
    /// Receiver.
    pub to: NodeId,
    /// Sent at (ns).
    pub sent: Nanos,
    /// Due at (ns).
    pub at: Nanos,
    /// Count within the instant of sending.
    pub count: u32,
    /// 1 for the network's copy.
    pub copy: u8,
    /// Kind of message.
    pub kind: u8,
    /// Left at (ns): when it was sent, or when its stream sends it again.
    pub left: Nanos,
    /// Held up: its stream will send it again, as a cut or a dead machine is in the way.
    pub held: bool,
    pub(crate) slot: u32,
}

/// What a link does at this moment: its profile and the faults in force.
struct Condition {
    loss: f64,
    duplicate: f64,
    reorder: f64,
    reorder_by: Nanos,
    add: Nanos,
    bandwidth: u64,
}

impl Core {
    /// All messages in flight, in order of their handles.
    pub fn in_flight(&self) -> impl Iterator<Item = InFlight> + '_ {
        self.bodies.iter().enumerate().filter(|(_, b)| b.due == Due::Message).map(|(slot, b)| {
            let (from, to) = (NodeId(b.peer), NodeId(b.node));
            let left = if b.tries > 0 { b.at.saturating_sub(self.usual(from, to)) } else { b.sent };
            InFlight {
                from,
                to,
                sent: b.sent,
                at: b.at,
                count: b.count,
                copy: b.copy,
                kind: b.label,
                left: left.max(b.sent),
                held: b.stream && (self.now < left || self.is_cut(from, to)),
                slot: slot as u32,
            }
        })
    }

    /// The median latency of a link as set up (ns).
    #[must_use]
    pub fn usual(&self, from: NodeId, to: NodeId) -> Nanos {
        let (f, t) = (&self.meta[from.index()], &self.meta[to.index()]);
        self.network.profile(from.0, to.0, f.zone, t.zone).latency.sample(1 << 63)
    }

    /// How many messages this sender has sent to this receiver at this instant before.
    #[inline]
    fn count_within_instant(&mut self, from: NodeId, to: NodeId) -> u32 {
        let now = self.now;
        let sender = &mut self.nodes[from.index()];
        if sender.sent_at != now {
            sender.sent_at = now;
            sender.first_to = to.0;
            return 0;
        }
        self.count_again(from, to)
    }

    #[inline(never)]
    fn count_again(&mut self, from: NodeId, to: NodeId) -> u32 {
        let sent_to = &mut self.gear[from.index()].sent_to;
        let first = std::mem::replace(&mut self.nodes[from.index()].first_to, NONE);
        if first != NONE {
            sent_to.clear();
            sent_to.push(first);
            self.ears[first as usize].heard_at = self.now;
        }
        let heard = std::mem::replace(&mut self.ears[to.index()].heard_at, self.now) == self.now;
        let count = if heard { sent_to.iter().filter(|n| **n == to.0).count() as u32 } else { 0 };
        sent_to.push(to.0);
        count
    }

    /// Puts a message on the wire: its kind, its digest, its size in bytes. Gives its slot.
    #[inline]
    pub(crate) fn send(&mut self, from: NodeId, to: NodeId, label: u8, digest: u64, bytes: u32) -> u32 {
        let (slot, now) = (self.free, self.now);
        let Some(body) = self.bodies.get_mut(slot as usize) else {
            return self.send_in_new_slot(from, to, label, digest, bytes);
        };
        self.free = body.next;
        // What only a stream needs is set with care.
        body.due = Due::Message;
        body.label = label;
        body.copy = 0;
        body.stream = false;
        body.syn = false;
        body.tries = 0;
        body.node = to.0;
        body.peer = from.0;
        body.count = 0;
        body.sent = now;
        body.digest = digest;
        body.cause = self.events;
        let sender = &mut self.nodes[from.index()];
        let Some(latency) = self.constant.filter(|_| from != to && sender.sent_at != now) else {
            return self.depart(slot, from, to, bytes);
        };
        // The node's first message of this instant, and nothing to be drawn.
        (sender.sent_at, sender.first_to) = (now, to.0);
        body.at = now.saturating_add(latency);
        self.queue.push_soon(body.at, slot);
        slot
    }

    #[cold]
    #[inline(never)]
    fn send_in_new_slot(&mut self, from: NodeId, to: NodeId, label: u8, digest: u64, bytes: u32) -> u32 {
        self.free = self.add_slot();
        self.bodies[self.free as usize].next = NONE;
        self.send(from, to, label, digest, bytes)
    }

    /// The message in a slot leaves; gives the slot.
    #[inline(never)]
    fn depart(&mut self, slot: u32, from: NodeId, to: NodeId, bytes: u32) -> u32 {
        let now = self.now;
        let (count, latency) = if from == to {
            if self.plain { (0, 0) } else { self.within(from, self.bodies[slot as usize].label) }
        } else {
            let count = self.count_within_instant(from, to);
            let (f, t) = (from.index(), to.index());
            let pair = draw::join(self.nodes[f].wire, self.ears[t].wire);
            let word = draw::word(pair, now.wrapping_add(u64::from(count).rotate_left(48)));
            let profile = if self.network.by_zone.is_empty() && self.network.by_link.is_empty() {
                &self.network.profiles[0]
            } else {
                self.network.profile(from.0, to.0, self.meta[f].zone, self.meta[t].zone)
            };
            if !self.plain {
                let body = &mut self.bodies[slot as usize];
                body.count = count;
                let latency = profile.takes(body.label, word);
                self.send_with_care(slot, bytes, word, latency);
                return slot;
            }
            (count, profile.latency.sample(word))
        };
        let at = now.saturating_add(latency);
        let body = &mut self.bodies[slot as usize];
        (body.count, body.at) = (count, at);
        self.queue.push_soon(at, slot);
        slot
    }

    /// A message from a node to itself: its count within the instant, and how long it takes (ns). That is no time, unless its kind
    /// has a latency of its own.
    fn within(&mut self, node: NodeId, label: u8) -> (u32, Nanos) {
        if self.network.profiles[0].own.iter().all(|own| own.kind != label) {
            return (0, 0);
        }
        let count = self.count_within_instant(node, node);
        let wire = self.nodes[node.index()].wire;
        let word =
            draw::word(draw::join(wire, wire), self.now.wrapping_add(u64::from(count).rotate_left(48)));
        (count, self.network.profiles[0].takes(label, word))
    }

    /// The message in this slot, if it is under way, belongs to a connection that its sender closes after this span.
    pub(crate) fn close_after(&mut self, slot: u32, sender: NodeId, span: Nanos) {
        let closes = self.now.saturating_add(self.true_span(sender, span));
        self.bodies[slot as usize].aux = closes;
    }

    /// Marks the packet in this slot as a SYN.
    pub(crate) fn mark_syn(&mut self, slot: u32) {
        self.bodies[slot as usize].syn = true;
    }

    fn condition(&self, from: NodeId, to: NodeId) -> (Transport, Condition) {
        let (f, t) = (from.index(), to.index());
        let profile = self.network.profile(from.0, to.0, self.meta[f].zone, self.meta[t].zone);
        let mut c = Condition {
            loss: profile.loss,
            duplicate: profile.duplicate,
            reorder: profile.reorder,
            reorder_by: profile.reorder_by,
            add: 0,
            bandwidth: profile.bandwidth,
        };
        for effect in self.effects.iter().filter(|e| e.concerns(f, t)) {
            match effect.what {
                Work::Loss(p) => c.loss = 1.0 - (1.0 - c.loss) * (1.0 - p),
                Work::Duplicate(p) => c.duplicate = 1.0 - (1.0 - c.duplicate) * (1.0 - p),
                Work::Reorder(p, by) => {
                    c.reorder = 1.0 - (1.0 - c.reorder) * (1.0 - p);
                    c.reorder_by = by;
                }
                Work::Latency(add) => c.add = c.add.saturating_add(add),
                Work::Bandwidth(b) => c.bandwidth = if c.bandwidth == 0 { b } else { c.bandwidth.min(b) },
                Work::Split | Work::Cut | Work::Flap(_) => {}
            }
        }
        (profile.transport, c)
    }

    /// What faults and a link's own flaws do to the message in this slot.
    #[inline(never)]
    fn send_with_care(&mut self, slot: u32, bytes: u32, word: u64, latency: Nanos) {
        let now = self.now;
        let Body { peer, node, .. } = self.bodies[slot as usize];
        let (from, to) = (NodeId(peer), NodeId(node));
        let (transport, c) = self.condition(from, to);
        let mut at = now.saturating_add(latency).saturating_add(c.add);
        if c.bandwidth > 0 {
            // The link works off one message after the other.
            let takes = (u128::from(bytes) * 1_000_000_000 / u128::from(c.bandwidth)) as Nanos;
            let free = self.thin.slot((from.0, to.0), || 0);
            let starts = (*free).max(now);
            *free = starts.saturating_add(takes);
            at = at.saturating_add(*free - now);
        }
        let cut = self.is_cut(from, to);
        if transport == Transport::Stream && self.handshaking {
            self.streams[from.index()].slot(to.0, Stream::default).per_request = true;
        } else if transport == Transport::Stream {
            // Loss becomes delay: each lost transmission costs one retransmission timeout. It does not double, as
            // later segments' acknowledgements tell of the gap.
            let mut lost = 0;
            while lost < 10 && (c.loss > 0.0 && draw::chance(draw::word(word, 16 + lost), c.loss)) {
                at = at.saturating_add(self.network.retransmit);
                lost += 1;
            }
            if cut {
                at = at.saturating_add(self.network.retransmit);
            }
            let stream = self.streams[from.index()].slot(to.0, Stream::default);
            let body = &mut self.bodies[slot as usize];
            body.stream = true;
            body.tries = u8::from(cut);
            body.life = self.nodes[to.index()].life;
            body.epoch = stream.epoch;
            body.place = stream.sent;
            body.aux = 0;
            stream.sent += 1;
            stream.last_at = stream.last_at.max(at);
            body.at = stream.last_at;
            self.queue.push_soon(body.at, slot);
            return;
        }
        if cut || (c.loss > 0.0 && draw::chance(draw::word(word, 1), c.loss)) {
            let body = self.bodies[slot as usize];
            self.lost(&body);
            self.release(slot);
            return;
        }
        if c.reorder > 0.0 && draw::chance(draw::word(word, 2), c.reorder) {
            at = at.saturating_add(c.reorder_by);
        }
        self.schedule(slot, at);
        if c.duplicate > 0.0 && draw::chance(draw::word(word, 3), c.duplicate) {
            let profile =
                self.network.profile(from.0, to.0, self.meta[from.index()].zone, self.meta[to.index()].zone);
            let label = self.bodies[slot as usize].label;
            let at = at.saturating_add(profile.takes(label, draw::word(word, 4)));
            let copy = self.allocate();
            self.enqueue(copy, at, Body { copy: 1, ..self.bodies[slot as usize] });
            // The cluster clones the payload into the copy's slot.
            self.copies.push((slot, copy));
        }
    }

    /// Tells of a message that was lost. Its loss is in the trace, but is no event of the run.
    pub(crate) fn lost(&mut self, body: &Body) {
        self.trace.push(Record::new(self.events, self.now, Kind::Lost, body));
        self.tell(NodeId(body.peer), What::Lost(NodeId(body.node), body.label));
    }

    /// A message was lost when it was due: an event of the run, as it moves time on.
    fn lost_on_arrival(&mut self, body: &Body) {
        self.record(Kind::Lost, body);
        self.tell(NodeId(body.peer), What::Lost(NodeId(body.node), body.label));
    }

    /// Whether nothing can be in the way of a message that is due.
    #[inline(always)]
    pub(super) fn is_in_order(&self, slot: u32) -> bool {
        let body = &self.bodies[slot as usize];
        self.nodes[body.node as usize].open && !body.stream
    }

    /// Whether a message that is due may be handed over now. Otherwise it was dealt with: lost, refused, or
    /// scheduled anew.
    #[inline]
    pub(super) fn admit(&mut self, slot: u32, body: &Body) -> bool {
        let (from, to) = (NodeId(body.peer), NodeId(body.node));
        let key = (body.peer, body.node);
        let cut = self.is_cut(from, to);
        let state = &self.nodes[to.index()];
        let (up, silent, paused, life) = (state.up, state.silent, state.paused(), state.life);
        if !body.stream {
            if cut || !up {
                self.lost_on_arrival(body);
                self.release(slot);
                if body.syn && !cut && !silent && !self.is_cut(to, from) {
                    // The machine is up and nothing listens on the port, so its kernel answers with a reset.
                    let delay = self.notice_delay(to, from);
                    self.notice(from, to, self.now.saturating_add(delay));
                }
                return false;
            }
            return body.syn || !self.park(slot, to, paused);
        }
        let stream = self.streams[key.0 as usize].slot(key.1, Stream::default);
        let next = body.epoch == stream.epoch && body.place == stream.expected && stream.held.is_empty();
        if next && body.tries == 0 && body.life == life && up && !cut && !paused {
            // The usual case: nothing is in the way, and nobody waits for this one.
            stream.expected += 1;
            return true;
        }
        let (ordered, per_request) = (body.place != UNORDERED, stream.per_request);
        if ordered && body.epoch == stream.epoch && body.place > stream.expected {
            // An earlier segment is being retransmitted: this one waits for it.
            let at = stream.held.partition_point(|(place, _)| *place < body.place);
            stream.held.insert(at, (body.place, slot));
            return false;
        }
        if body.epoch != stream.epoch {
            self.lost_on_arrival(body);
            self.release(slot);
            return false;
        }
        let unheard = cut || (!up && silent);
        if (unheard || body.tries > 0) && body.closed(self.now) {
            // Nobody sends it again.
            self.lost_on_arrival(body);
            self.release(slot);
            if ordered {
                self.pass(key);
            }
            return false;
        }
        if unheard {
            let stood = stream.expected > 0;
            let limit = self.limit(from, to, stood);
            if self.now - body.sent >= limit {
                self.lost_on_arrival(body);
                self.release(slot);
                self.break_stream(from, to, 0, true);
            } else {
                let wait = self.network.retransmit << body.tries.min(3);
                let closes = if body.aux == 0 { Nanos::MAX } else { body.aux };
                let at = (self.now + wait).min(body.sent.saturating_add(limit)).min(closes);
                self.bodies[slot as usize].tries = body.tries.saturating_add(1);
                self.bodies[slot as usize].at = at;
                self.queue.push(at, slot);
                if ordered && per_request {
                    self.bodies[slot as usize].place = UNORDERED;
                    self.pass(key);
                }
            }
            return false;
        }
        if !up || body.life != life {
            // Refused (no process) or reset (another life of it): the sender learns one latency later.
            self.lost_on_arrival(body);
            self.release(slot);
            let delay = self.notice_delay(to, from);
            self.break_stream(from, to, delay, false);
            return false;
        }
        if self.park(slot, to, paused) {
            return false;
        }
        if ordered {
            self.pass(key);
        }
        true
    }

    /// A segment has arrived, or never will: the next one may, unless its sender has closed its connection meanwhile.
    fn pass(&mut self, key: (u32, u32)) {
        loop {
            let stream = self.streams[key.0 as usize].slot(key.1, Stream::default);
            stream.expected += 1;
            if stream.held.first().is_none_or(|(place, _)| *place != stream.expected) {
                return;
            }
            let (_, next) = stream.held.remove(0);
            let body = self.bodies[next as usize];
            if !body.closed(self.now) {
                self.queue.push_first(self.now, next);
                return;
            }
            self.lost_on_arrival(&body);
            self.release(next);
        }
    }

    /// Whether `to` refuses connections from `from`: its machine answers, but its process is not running.
    pub(crate) fn refuses_connections(&self, from: NodeId, to: NodeId) -> bool {
        let state = &self.nodes[to.index()];
        !state.up && !state.silent && !self.is_cut(from, to) && !self.is_cut(to, from)
    }

    /// How long these two bear a silent connection between them (ns), where one of them says so.
    fn patience(&self, a: NodeId, b: NodeId) -> Option<Nanos> {
        let (a, b) = (&self.meta[a.index()], &self.meta[b.index()]);
        let says = |one: &super::NodeMeta, other: u8| {
            one.patience.iter().find(|(role, _)| *role == other).map(|(_, span)| *span)
        };
        [says(a, b.role), says(b, a.role)].into_iter().flatten().min()
    }

    /// How long a segment of this connection is sent again and again (ns).
    fn limit(&self, from: NodeId, to: NodeId, stood: bool) -> Nanos {
        let kernel = if stood { Nanos::MAX } else { self.network.connect };
        kernel.min(self.network.give_up).min(self.patience(from, to).unwrap_or(Nanos::MAX))
    }

    fn park(&mut self, slot: u32, node: NodeId, paused: bool) -> bool {
        if paused {
            self.gear[node.index()].parked.push(slot);
        }
        paused
    }

    fn notice_delay(&self, from: NodeId, to: NodeId) -> Nanos {
        let (f, t) = (from.index(), to.index());
        let pair = draw::join(self.nodes[f].wire, self.ears[t].wire);
        let profile = self.network.profile(from.0, to.0, self.meta[f].zone, self.meta[t].zone);
        profile.latency.sample(draw::word(pair, !self.now))
    }

    /// Breaks the connection from `from` to `to`: what is under way on it is lost.
    fn break_stream(&mut self, from: NodeId, to: NodeId, delay: Nanos, both: bool) {
        self.renew_stream((from.0, to.0));
        self.notice(from, to, self.now.saturating_add(delay));
        if both {
            self.notice(to, from, self.now.saturating_add(delay));
        }
    }

    /// The next segment opens a new connection; what waited on the old one is lost.
    fn renew_stream(&mut self, key: (u32, u32)) {
        let stream = self.streams[key.0 as usize].slot(key.1, Stream::default);
        let old = std::mem::take(stream);
        stream.epoch = old.epoch + 1;
        for (_, slot) in old.held {
            let body = self.bodies[slot as usize];
            self.lost(&body);
            self.release(slot);
        }
    }

    fn notice(&mut self, at_node: NodeId, about: NodeId, at: Nanos) {
        self.notice_of(at_node, about, at, None);
    }

    /// Tells a node that a connection broke; with an epoch, only if that connection still lasts then.
    fn notice_of(&mut self, at_node: NodeId, about: NodeId, at: Nanos, epoch: Option<u32>) {
        let state = &self.nodes[at_node.index()];
        let (life, up) = (state.life, state.up);
        if up {
            let slot = self.allocate();
            let cause = self.events;
            let (stream, epoch) = (epoch.is_some(), epoch.unwrap_or(0));
            let (node, peer) = (at_node.0, about.0);
            let body = Body { due: Due::Broken, node, peer, life, cause, stream, epoch, ..Body::BLANK };
            self.enqueue(slot, at, body);
        }
    }

    /// A node died: the other ends of its streams learn it one latency later, after what it had sent. Where its machine
    /// fell silent or a cut lies between, they learn it when their patience ends, or the kernel's.
    pub(crate) fn reset_streams(&mut self, node: NodeId, silent: bool) {
        let mut touched: Vec<(u32, u32)> = Vec::new();
        for (from, streams) in (0u32..).zip(&self.streams) {
            if from == node.0 {
                touched.extend(streams.keys().map(|to| (from, *to)));
            } else if streams.contains_key(&node.0) {
                touched.push((from, node.0));
            }
        }
        let mut peers: Vec<u32> = Vec::new();
        for (from, to) in touched {
            let peer = if from == node.0 { to } else { from };
            if peers.contains(&peer) {
                continue;
            }
            peers.push(peer);
            let peer = NodeId(peer);
            self.renew_stream((peer.0, node.0));
            let sent = self.streams[node.index()].get(&peer.0).map_or(0, |s| s.last_at);
            if silent || self.is_cut(node, peer) {
                let patience = self.patience(peer, node).unwrap_or(self.network.give_up);
                let stream = self.streams[peer.index()].slot(node.0, Stream::default);
                stream.orphaned = true;
                let epoch = stream.epoch;
                self.notice_of(peer, node, sent.max(self.now.saturating_add(patience)), Some(epoch));
            } else {
                let delay = self.notice_delay(node, peer);
                self.notice(peer, node, sent.max(self.now.saturating_add(delay)));
            }
        }
    }

    /// A machine has lost power, and with it the send buffers from which its kernel retransmits. What is already on the wire still
    /// arrives, but a stream that is held up delivers nothing more.
    pub(crate) fn drop_send_buffers(&mut self, node: NodeId) {
        let held_up = self.in_flight().filter(|message| message.from == node && message.held);
        let mut peers: Vec<u32> = held_up.map(|message| message.to.0).collect();
        crate::small::sort(&mut peers);
        peers.dedup();
        for peer in peers {
            self.renew_stream((node.0, peer));
        }
    }

    /// A node is back after a life whose end nobody noticed. Who keeps a connection alive is refused by the new life,
    /// and what it had sent meanwhile is lost; all others open a new one without noticing.
    pub(crate) fn refuse_orphans(&mut self, node: NodeId) {
        for from in (0..self.streams.len() as u32).map(NodeId) {
            let keeps = self.patience(from, node).is_some();
            if keeps && self.is_cut(node, from) {
                continue;
            }
            let stream = self.streams[from.index()].get_mut(&node.0);
            if stream.is_some_and(|stream| std::mem::take(&mut stream.orphaned)) && keeps {
                let delay = self.notice_delay(node, from);
                self.break_stream(from, node, delay, false);
            }
        }
    }

    /// Somebody's patience with a silent connection is over. False where it broke before, or the other end is back.
    pub(crate) fn lapse(&mut self, body: &Body) -> bool {
        let key = (body.node, body.peer);
        let stream = self.streams[key.0 as usize].get_mut(&key.1);
        let Some(stream) = stream.filter(|stream| stream.orphaned && stream.epoch == body.epoch) else {
            return false;
        };
        if stream.expected > 0 {
            // The peer's next process has received segments. They belong to a new connection, which the old one's end leaves alone.
            stream.orphaned = false;
        } else {
            self.renew_stream(key);
        }
        true
    }

    /// The handle of a message in flight, by its name.
    pub(crate) fn find_message(&self, name: &crate::fault::MessageName) -> Option<u32> {
        self.in_flight()
            .find(|m| {
                m.from == name.from
                    && m.to == name.to
                    && m.sent == name.sent
                    && m.count == name.count
                    && m.copy == name.copy
            })
            .map(|m| m.slot)
    }
}
