//! Message delivery under faults, and TCP-like streams.
//!
//! A [`Stream`] carries messages in one direction between two nodes, and delivers them in order. Each message
//! is one *segment*. If the receiver is unreachable, a segment is retransmitted until the connection times
//! out. When a connection breaks, the stream's *epoch* advances, and all segments from earlier epochs are
//! lost.
//!
//! Each pending event occupies a numbered *slot* in the core. A machine that is powered off
//! sends no resets. For a segment, `event.aux` is the time at which the sender closes the connection, or 0
//! for never.

use super::{Core, Event, EventKind};
use crate::draw;
use crate::node::NodeId;
use crate::time::Nanos;

/// The position of a segment that is no longer ordered with the rest of its stream. See
/// [`Stream::per_request`].
const UNORDERED: u32 = u32::MAX;
/// How many times the retransmission timeout doubles.
const MAX_BACKOFF_DOUBLINGS: u8 = 3;

/// The state of the current connection from one node to another.
#[derive(Clone, Debug, Default)]
pub(super) struct Stream {
    /// The number of earlier connections.
    epoch: u32,
    /// The number of segments sent on this connection.
    sent: u32,
    /// The position of the next segment to deliver.
    expected: u32,
    /// The arrival time of the last segment sent. Later segments cannot arrive before it.
    last_arrival: Nanos,
    /// Segments that are waiting for an earlier one, sorted by position.
    out_of_order: Vec<BufferedSegment>,
    /// Whether the receiver's process has ended without the sender being able to notice.
    half_open: bool,
    /// Whether the nodes open a connection per request, so that a retransmitted segment does not block later
    /// ones.
    pub(super) per_request: bool,
}

#[derive(Clone, Copy, Debug)]
struct BufferedSegment {
    position: u32,
    slot: u32,
}

impl Core {
    #[inline(always)]
    pub(super) fn stream_mut(&mut self, from: NodeId, to: NodeId) -> &mut Stream {
        self.streams[from.index()].get_or_insert_with(to.0, Stream::default)
    }

    /// Appends the message in `slot` to its stream, to arrive at `at` or later. A cut link costs one
    /// retransmission.
    #[inline(always)]
    pub(super) fn send_segment(&mut self, slot: u32, from: NodeId, to: NodeId, mut at: Nanos, cut: bool) {
        if cut {
            at = at.saturating_add(self.network.retransmit_timeout);
        }
        let stream = self.streams[from.index()].get_or_insert_with(to.0, Stream::default);
        let event = &mut self.slots[slot as usize];
        event.on_stream = true;
        event.retries = u8::from(cut);
        event.incarnation = self.nodes[to.index()].incarnation;
        event.epoch = stream.epoch;
        event.position = stream.sent;
        event.aux = 0;
        stream.sent += 1;
        stream.last_arrival = stream.last_arrival.max(at);
        event.at = stream.last_arrival;
        self.queue.push_soon(event.at, slot);
    }

    /// Returns true if a message that has come due can be delivered now. Otherwise drops, buffers or
    /// reschedules it.
    #[inline]
    pub(super) fn admit(&mut self, slot: u32, event: &Event) -> bool {
        let cut = self.is_cut(NodeId(event.peer), NodeId(event.node));
        if cut {
            self.note_blocked_message();
        }
        if event.on_stream {
            self.admit_segment(slot, event, cut)
        } else {
            self.admit_datagram(slot, event, cut)
        }
    }

    #[inline(always)]
    fn admit_datagram(&mut self, slot: u32, event: &Event, cut: bool) -> bool {
        let from = NodeId(event.peer);
        let to = NodeId(event.node);
        if cut || !self.nodes[to.index()].up {
            self.drop_on_arrival(slot, event);
            if event.syn && self.refuses_connections(from, to) {
                // Nothing is listening on the port, so the receiver's kernel replies with a reset.
                self.notify_connection_lost(from, to, self.reset_arrival(to, from), None);
            }
            return false;
        }
        // The kernel handles a SYN even if the process is paused.
        event.syn || !self.park_if_paused(slot, to)
    }

    #[inline(always)]
    fn admit_segment(&mut self, slot: u32, event: &Event, cut: bool) -> bool {
        let from = NodeId(event.peer);
        let to = NodeId(event.node);
        let receiver = &self.nodes[to.index()];
        let receiver_alive = receiver.up && event.incarnation == receiver.incarnation;
        let unreachable = cut || (!receiver.up && receiver.is_powered_off);
        let paused = receiver.paused();
        let now = self.now;
        let stream = self.stream_mut(from, to);

        // The common case: the segment is next in line, nothing blocks it, and no other segment is waiting
        // for it.
        let is_next = event.epoch == stream.epoch
            && event.position == stream.expected
            && stream.out_of_order.is_empty();
        if is_next && event.retries == 0 && receiver_alive && !cut && !paused {
            stream.expected += 1;
            return true;
        }
        if event.epoch != stream.epoch {
            self.drop_on_arrival(slot, event);
            return false;
        }
        let ordered = event.position != UNORDERED;
        if ordered && event.position > stream.expected {
            // Head-of-line blocking: an earlier segment is still being retransmitted.
            let index = stream.out_of_order.partition_point(|segment| segment.position < event.position);
            stream.out_of_order.insert(index, BufferedSegment { position: event.position, slot });
            return false;
        }
        let needs_retransmission = unreachable || event.retries > 0;
        if needs_retransmission && event.is_closed(now) {
            // A sender does not retransmit on a connection that it has closed.
            self.drop_on_arrival(slot, event);
            if ordered {
                self.advance_stream(from, to);
            }
            return false;
        }
        if unreachable {
            self.retransmit_or_time_out(slot, event);
            return false;
        }
        if !receiver_alive {
            // The process is down or has restarted, so its kernel replies with a reset.
            self.drop_on_arrival(slot, event);
            self.break_stream(from, to, self.reset_arrival(to, from));
            return false;
        }
        if self.park_if_paused(slot, to) {
            return false;
        }
        if ordered {
            self.advance_stream(from, to);
        }
        true
    }

    /// Handles a segment whose receiver is unreachable.
    fn retransmit_or_time_out(&mut self, slot: u32, event: &Event) {
        let from = NodeId(event.peer);
        let to = NodeId(event.node);
        let stream = self.stream_mut(from, to);
        let established = stream.expected > 0;
        let per_request = stream.per_request;
        let connect_timeout = if established { Nanos::MAX } else { self.network.connect_timeout };
        let keepalive_timeout = self.keepalive_timeout(from, to).unwrap_or(Nanos::MAX);
        let timeout = connect_timeout.min(self.network.stall_timeout).min(keepalive_timeout);
        if self.now - event.sent >= timeout {
            self.drop_on_arrival(slot, event);
            self.break_stream(from, to, self.now);
            self.notify_connection_lost(to, from, self.now, None);
            return;
        }
        let backoff = self.network.retransmit_timeout << event.retries.min(MAX_BACKOFF_DOUBLINGS);
        let closes_at = if event.aux == 0 { Nanos::MAX } else { event.aux };
        let retry_at = (self.now + backoff).min(event.sent.saturating_add(timeout)).min(closes_at);
        self.slots[slot as usize].retries = event.retries.saturating_add(1);
        self.schedule(slot, retry_at);
        if per_request && event.position != UNORDERED {
            self.slots[slot as usize].position = UNORDERED;
            self.advance_stream(from, to);
        }
    }

    /// Moves past the expected segment, and schedules its successor if that is buffered. Drops buffered
    /// successors whose connections the sender has closed in the meantime.
    fn advance_stream(&mut self, from: NodeId, to: NodeId) {
        loop {
            let stream = self.stream_mut(from, to);
            stream.expected += 1;
            if stream.out_of_order.first().is_none_or(|segment| segment.position != stream.expected) {
                return;
            }
            let slot = stream.out_of_order.remove(0).slot;
            let event = self.slots[slot as usize];
            if !event.is_closed(self.now) {
                self.queue.push_first(self.now, slot);
                return;
            }
            self.drop_on_arrival(slot, &event);
        }
    }

    /// Returns true if `to` refuses connections from `from`: its machine is reachable, but its process is
    /// down.
    pub(crate) fn refuses_connections(&self, from: NodeId, to: NodeId) -> bool {
        let state = &self.nodes[to.index()];
        !state.up && !state.is_powered_off && !self.is_cut(from, to) && !self.is_cut(to, from)
    }

    /// Returns the shorter of the two nodes' keepalive timeouts for each other, if either has one.
    fn keepalive_timeout(&self, a: NodeId, b: NodeId) -> Option<Nanos> {
        let (a, b) = (&self.meta[a.index()], &self.meta[b.index()]);
        [a.keepalive_timeout(b.role), b.keepalive_timeout(a.role)].into_iter().flatten().min()
    }

    /// Parks a message until its receiver resumes. Returns false if the receiver is not paused.
    fn park_if_paused(&mut self, slot: u32, receiver: NodeId) -> bool {
        let paused = self.nodes[receiver.index()].paused();
        if paused {
            self.machines[receiver.index()].parked.push(slot);
        }
        paused
    }

    /// Returns the arrival time of a reset packet that is sent now.
    fn reset_arrival(&self, from: NodeId, to: NodeId) -> Nanos {
        let link_key = draw::join(self.nodes[from.index()].node_key, self.endpoints[to.index()].node_key);
        // Inverting the time keeps this draw apart from those of ordinary messages.
        let latency = self.link_profile(from, to).latency.sample(draw::keyed(link_key, !self.now));
        self.now.saturating_add(latency)
    }

    /// Breaks the connection from `from` to `to`, and notifies the sender at `notify_at`.
    fn break_stream(&mut self, from: NodeId, to: NodeId, notify_at: Nanos) {
        self.start_new_epoch(from, to);
        self.notify_connection_lost(from, to, notify_at, None);
    }

    /// Discards the current connection and its buffered segments. The next segment opens a new connection.
    fn start_new_epoch(&mut self, from: NodeId, to: NodeId) {
        let stream = self.stream_mut(from, to);
        let old = std::mem::take(stream);
        stream.epoch = old.epoch + 1;
        for BufferedSegment { slot, .. } in old.out_of_order {
            let event = self.slots[slot as usize];
            self.report_loss(&event);
            self.release(slot);
        }
    }

    /// Schedules a call to `connection_lost` on `node`, if it is up. With `half_open_epoch`, the call happens
    /// only if that connection is still half-open at that time.
    fn notify_connection_lost(
        &mut self,
        node: NodeId,
        peer: NodeId,
        at: Nanos,
        half_open_epoch: Option<u32>,
    ) {
        if self.nodes[node.index()].up {
            let slot = self.allocate();
            let event = Event {
                peer: peer.0,
                on_stream: half_open_epoch.is_some(),
                epoch: half_open_epoch.unwrap_or(0),
                ..self.local_event(EventKind::ConnectionLost, node)
            };
            self.enqueue(slot, at, event);
        }
    }

    /// Returns each node that has a stream to or from `node`, once.
    fn stream_peers(&self, node: NodeId) -> Vec<u32> {
        let mut peers = Vec::new();
        let mut add = |peer: u32| {
            if !peers.contains(&peer) {
                peers.push(peer);
            }
        };
        for (sender, outgoing) in (0u32..).zip(&self.streams) {
            if sender == node.0 {
                outgoing.keys().copied().for_each(&mut add);
            } else if outgoing.contains_key(&node.0) {
                add(sender);
            }
        }
        peers
    }

    /// Breaks the connections of a node whose process has ended.
    ///
    /// Each peer is notified after the segments that the node already sent have arrived. Normally a reset
    /// does this. If the machine is powered off or cut off, the connection stays half-open until a timeout
    /// expires.
    pub(crate) fn reset_streams(&mut self, node: NodeId, is_powered_off: bool) {
        for peer in self.stream_peers(node).into_iter().map(NodeId) {
            self.start_new_epoch(peer, node);
            let last_arrival =
                self.streams[node.index()].get(&peer.0).map_or(0, |stream| stream.last_arrival);
            if is_powered_off || self.is_cut(node, peer) {
                let timeout = self.keepalive_timeout(peer, node).unwrap_or(self.network.stall_timeout);
                let stream = self.stream_mut(peer, node);
                stream.half_open = true;
                let epoch = stream.epoch;
                self.notify_connection_lost(
                    peer,
                    node,
                    last_arrival.max(self.now.saturating_add(timeout)),
                    Some(epoch),
                );
            } else {
                self.notify_connection_lost(
                    peer,
                    node,
                    last_arrival.max(self.reset_arrival(node, peer)),
                    None,
                );
            }
        }
    }

    /// Discards the kernel's send buffers after a power failure. Packets already in transit still arrive, but
    /// a stream that is waiting to retransmit delivers nothing more.
    pub(crate) fn drop_send_buffers(&mut self, node: NodeId) {
        let blocked = self.in_flight().filter(|message| message.from == node && message.is_blocked);
        let mut peers: Vec<u32> = blocked.map(|message| message.to.0).collect();
        crate::small::sort(&mut peers);
        peers.dedup();
        for peer in peers {
            self.start_new_epoch(node, NodeId(peer));
        }
    }

    /// Resolves the half-open connections to a node that has just restarted.
    ///
    /// A peer with keepalives receives a reset, and loses what it sent in the meantime. A peer that has
    /// sent nothing continues on a new connection without noticing.
    pub(crate) fn resolve_half_open(&mut self, node: NodeId) {
        for peer in (0..self.streams.len() as u32).map(NodeId) {
            let has_keepalive = self.keepalive_timeout(peer, node).is_some();
            if has_keepalive && self.is_cut(node, peer) {
                continue;
            }
            let stream = self.streams[peer.index()].get_mut(&node.0);
            let was_half_open = stream.is_some_and(|stream| std::mem::take(&mut stream.half_open));
            if was_half_open && has_keepalive {
                self.break_stream(peer, node, self.reset_arrival(node, peer));
            }
        }
    }

    /// Resets the connections that still have segments for a machine that has just come back from a power cut.
    ///
    /// A rebooted host does not know its old connections, and answers their segments with a reset (RFC 9293,
    /// section 3.5.1). The sender learns this at once instead of at its next retransmission, because a stream also
    /// carries its replies on the connections that the new process opens. A message with a dedicated connection
    /// causes no reset: its sender is still connecting, or has given up.
    pub(crate) fn reset_old_segments(&mut self, node: NodeId) {
        for slot in 0..self.slots.len() {
            let event = self.slots[slot];
            if event.kind != EventKind::Message || !event.on_stream || event.node != node.0 {
                continue;
            }
            let sender = NodeId(event.peer);
            let stream = self.stream_mut(sender, node);
            let has_dedicated_connection = event.aux != 0 || stream.per_request;
            if event.epoch == stream.epoch && !has_dedicated_connection {
                self.break_stream(sender, node, self.now);
            }
        }
    }

    /// Handles the timeout of a half-open connection. Returns false if that connection has already been
    /// resolved.
    pub(crate) fn expire_half_open(&mut self, event: &Event) -> bool {
        let stream = self.streams[event.node as usize].get_mut(&event.peer);
        let Some(stream) = stream.filter(|stream| stream.half_open && stream.epoch == event.epoch) else {
            return false;
        };
        if stream.expected > 0 {
            // The restarted peer has received segments. They count as a new connection, which must stay
            // intact.
            stream.half_open = false;
        } else {
            self.start_new_epoch(NodeId(event.node), NodeId(event.peer));
        }
        true
    }
}
