//! Sending messages: latency, bandwidth, loss, reordering and duplication.
//!
//! A message's fate is derived from one draw, which depends only on its [`MessageName`]: sender, receiver,
//! send time and count. Other traffic therefore cannot change it. The `stream` module handles the message
//! when it comes due.
//!
//! A *draw* is a pseudorandom `u64`, and an *occasion* is a number that derives a further draw from it. Each
//! pending event occupies a numbered *slot* in the core.

use super::effects::EffectKind;
use super::{Core, Event, EventKind, NONE, PendingCopy};
use crate::draw;
use crate::fault::MessageName;
use crate::history::ObservationKind;
use crate::network::{Profile, Transport};
use crate::node::NodeId;
use crate::time::{Nanos, SECOND};
use crate::trace::{Kind, Record};

// The occasions for the further draws that are derived from a message's draw. `Profile::sample_latency` uses
// 5.
const LOSS_DRAW: u64 = 1;
const REORDER_DRAW: u64 = 2;
const DUPLICATE_DRAW: u64 = 3;
const DUPLICATE_LATENCY_DRAW: u64 = 4;
const FIRST_SEGMENT_LOSS_DRAW: u64 = 16;

/// The maximum number of times in a row that random loss can hit one stream segment.
const MAX_SEGMENT_LOSSES: u64 = 10;

/// A message that has been sent but not yet delivered.
#[derive(Clone, Copy, Debug)]
pub struct InFlight {
    pub from: NodeId,
    pub to: NodeId,
    /// The time at which it was sent.
    pub sent: Nanos,
    /// The time at which it is due to arrive.
    pub arrives: Nanos,
    /// The number of earlier messages with the same sender, receiver and send time.
    pub count: u32,
    /// 0 for the original, or a higher number for a duplicate.
    pub copy: u8,
    /// The message's [`kind`](crate::node::Message::kind).
    pub kind: u8,
    /// The departure time of the current transmission: `sent`, or the estimated time of a retransmission.
    pub departed: Nanos,
    /// Whether a cut link or an unresponsive machine is blocking it, so that its stream has to retransmit it.
    pub is_blocked: bool,
    pub(crate) slot: u32,
}

/// The current behavior of a link: its profile combined with the active faults.
struct LinkConditions {
    transport: Transport,
    loss: f64,
    duplicate: f64,
    reorder: f64,
    reorder_by: Nanos,
    extra_latency: Nanos,
    bandwidth: u64,
}

/// Returns the draw for a message between the nodes with these keys.
#[inline(always)]
fn message_draw(sender_key: u64, receiver_key: u64, sent: Nanos, count: u32) -> u64 {
    // The count goes in the high bits, away from those in which nearby times differ.
    draw::keyed(draw::join(sender_key, receiver_key), sent.wrapping_add(u64::from(count).rotate_left(48)))
}

impl Core {
    /// Iterates over all messages in flight. The order is deterministic, but unrelated to their times.
    pub fn in_flight(&self) -> impl Iterator<Item = InFlight> + '_ {
        let messages = self.slots.iter().enumerate().filter(|(_, event)| event.kind == EventKind::Message);
        messages.map(|(slot, event)| {
            let from = NodeId(event.peer);
            let to = NodeId(event.node);
            let departure = if event.retries > 0 {
                event.at.saturating_sub(self.median_latency(from, to))
            } else {
                event.sent
            };
            InFlight {
                from,
                to,
                sent: event.sent,
                arrives: event.at,
                count: event.count,
                copy: event.copy,
                kind: event.message_kind,
                departed: departure.max(event.sent),
                is_blocked: event.on_stream && (self.now < departure || self.is_cut(from, to)),
                slot: slot as u32,
            }
        })
    }

    /// Returns the slot of a message in flight.
    pub(crate) fn find_message(&self, name: &MessageName) -> Option<u32> {
        let has_name = |&InFlight { from, to, sent, count, copy, .. }: &InFlight| {
            MessageName { from, to, sent, count, copy } == *name
        };
        self.in_flight().find(has_name).map(|message| message.slot)
    }

    /// Returns the median one-way latency of a link, ignoring faults. For a mixture or an Erlang distribution, the
    /// result is just a fixed sample.
    pub fn median_latency(&self, from: NodeId, to: NodeId) -> Nanos {
        // Sampling inverts the distribution function, so the middle draw gives the median.
        self.link_profile(from, to).latency.sample(1 << 63)
    }

    #[inline(always)]
    pub(super) fn link_profile(&self, from: NodeId, to: NodeId) -> &Profile {
        self.network.profile(from.0, to.0, self.meta[from.index()].zone, self.meta[to.index()].zone)
    }

    /// Registers a send, and returns how many messages `from` has already sent to `to` at the current time.
    #[inline]
    fn count_send(&mut self, from: NodeId, to: NodeId) -> u32 {
        let now = self.now;
        let sender = &mut self.nodes[from.index()];
        if sender.last_send_time != now {
            sender.last_send_time = now;
            sender.sole_receiver = to.0;
            return 0;
        }
        self.count_send_slow(from, to)
    }

    #[inline(never)]
    fn count_send_slow(&mut self, from: NodeId, to: NodeId) -> u32 {
        let receivers = &mut self.machines[from.index()].receivers;
        // On the second send at this time, switch from `sole_receiver` to the list of receivers.
        let first_receiver = std::mem::replace(&mut self.nodes[from.index()].sole_receiver, NONE);
        if first_receiver != NONE {
            receivers.clear();
            receivers.push(first_receiver);
            self.endpoints[first_receiver as usize].last_listed_at = self.now;
        }
        // If no sender has listed `to` at this time, the search can be skipped.
        let may_be_listed =
            std::mem::replace(&mut self.endpoints[to.index()].last_listed_at, self.now) == self.now;
        let count =
            if may_be_listed { receivers.iter().filter(|node| **node == to.0).count() as u32 } else { 0 };
        receivers.push(to.0);
        count
    }

    /// Sends a message, and returns the slot under which the caller stores its payload.
    #[inline]
    pub(crate) fn send(&mut self, from: NodeId, to: NodeId, kind: u8, digest: u64, bytes: u32) -> u32 {
        let slot = self.free_slot;
        let now = self.now;
        // An empty free list is `NONE`, which is out of bounds.
        let Some(event) = self.slots.get_mut(slot as usize) else {
            return self.send_in_new_slot(from, to, kind, digest, bytes);
        };
        self.free_slot = event.next;
        // `send_segment` sets the fields that only streams use.
        event.kind = EventKind::Message;
        event.message_kind = kind;
        event.copy = 0;
        event.on_stream = false;
        event.syn = false;
        event.retries = 0;
        event.node = to.0;
        event.peer = from.0;
        event.count = 0;
        event.sent = now;
        event.digest = digest;
        event.cause = self.events;
        let sender = &mut self.nodes[from.index()];
        let Some(latency) = self.constant_latency.filter(|_| from != to && sender.last_send_time != now)
        else {
            return self.send_with_draw(slot, from, to, bytes);
        };
        // Fast path: this is the sender's first message at this time, and its latency needs no draw.
        sender.last_send_time = now;
        sender.sole_receiver = to.0;
        event.at = now.saturating_add(latency);
        self.queue.push_soon(event.at, slot);
        slot
    }

    #[cold]
    #[inline(never)]
    fn send_in_new_slot(&mut self, from: NodeId, to: NodeId, kind: u8, digest: u64, bytes: u32) -> u32 {
        // Make the new slot the only entry of the free list, and try again.
        self.free_slot = self.add_slot();
        self.slots[self.free_slot as usize].next = NONE;
        self.send(from, to, kind, digest, bytes)
    }

    /// Draws the latency of the message in `slot` and schedules its arrival. Returns `slot`, to allow a tail
    /// call.
    #[inline(never)]
    fn send_with_draw(&mut self, slot: u32, from: NodeId, to: NodeId, bytes: u32) -> u32 {
        let now = self.now;
        let (count, latency) = if from == to {
            // With `delay_only`, no kind has a latency override, so the message arrives immediately.
            if self.delay_only { (0, 0) } else { self.loopback(from, self.slots[slot as usize].message_kind) }
        } else {
            let count = self.count_send(from, to);
            let bits = message_draw(
                self.nodes[from.index()].node_key,
                self.endpoints[to.index()].node_key,
                now,
                count,
            );
            // Skip the lookup if all links use the default profile.
            let profile = if self.network.by_zone.is_empty() && self.network.by_link.is_empty() {
                &self.network.profiles[0]
            } else {
                self.link_profile(from, to)
            };
            if !self.delay_only {
                let latency = profile.sample_latency(self.slots[slot as usize].message_kind, bits);
                self.slots[slot as usize].count = count;
                self.send_slow(slot, bytes, bits, latency);
                return slot;
            }
            (count, profile.latency.sample(bits))
        };
        let at = now.saturating_add(latency);
        let event = &mut self.slots[slot as usize];
        event.count = count;
        event.at = at;
        self.queue.push_soon(at, slot);
        slot
    }

    /// Returns the `(count, latency)` of a message that a node sends to itself. Such a message arrives
    /// immediately, unless its kind has a latency override.
    fn loopback(&mut self, node: NodeId, kind: u8) -> (u32, Nanos) {
        if self.network.profiles[0].latency_overrides.iter().all(|entry| entry.kind != kind) {
            return (0, 0);
        }
        let count = self.count_send(node, node);
        let key = self.nodes[node.index()].node_key;
        (count, self.network.profiles[0].sample_latency(kind, message_draw(key, key, self.now, count)))
    }

    /// Makes the sender close the connection of the message in `slot` after `timeout` on its own clock.
    pub(crate) fn close_after(&mut self, slot: u32, sender: NodeId, timeout: Nanos) {
        let closes_at = self.now.saturating_add(self.true_duration(sender, timeout));
        self.slots[slot as usize].aux = closes_at;
    }

    pub(crate) fn mark_syn(&mut self, slot: u32) {
        self.slots[slot as usize].syn = true;
    }

    fn link_conditions(&self, from: NodeId, to: NodeId) -> LinkConditions {
        let profile = self.link_profile(from, to);
        let mut link = LinkConditions {
            transport: profile.transport,
            loss: profile.loss,
            duplicate: profile.duplicate,
            reorder: profile.reorder,
            reorder_by: profile.reorder_by,
            extra_latency: 0,
            bandwidth: profile.bandwidth,
        };
        // The probability that at least one of two independent events occurs.
        let either = |p: f64, q: f64| 1.0 - (1.0 - p) * (1.0 - q);
        for effect in self.link_effects.iter().filter(|effect| effect.applies_to(from.index(), to.index())) {
            match effect.kind {
                EffectKind::Loss(probability) => link.loss = either(link.loss, probability),
                EffectKind::Duplicate(probability) => link.duplicate = either(link.duplicate, probability),
                EffectKind::Reorder { probability, delay } => {
                    link.reorder = either(link.reorder, probability);
                    link.reorder_by = delay;
                }
                EffectKind::Latency(extra) => link.extra_latency = link.extra_latency.saturating_add(extra),
                EffectKind::Bandwidth(limit) => {
                    link.bandwidth = if link.bandwidth == 0 { limit } else { link.bandwidth.min(limit) };
                }
                EffectKind::Partition | EffectKind::Cut | EffectKind::Flap(_) => {}
            }
        }
        link
    }

    /// Sends the message in `slot` over a link that may do more than delay it. `bits` is the message's draw.
    #[inline(never)]
    fn send_slow(&mut self, slot: u32, bytes: u32, bits: u64, latency: Nanos) {
        let now = self.now;
        let from = NodeId(self.slots[slot as usize].peer);
        let to = NodeId(self.slots[slot as usize].node);
        let link = self.link_conditions(from, to);
        let happens = |probability: f64, occasion: u64| {
            probability > 0.0 && draw::chance(draw::keyed(bits, occasion), probability)
        };
        let mut at = now.saturating_add(latency).saturating_add(link.extra_latency);
        if link.bandwidth > 0 {
            // The link transmits one message at a time.
            let transmit_time =
                (u128::from(bytes) * u128::from(SECOND) / u128::from(link.bandwidth)) as Nanos;
            let free_at = self.link_free_at.get_or_insert_with((from.0, to.0), || 0);
            *free_at = (*free_at).max(now).saturating_add(transmit_time);
            at = at.saturating_add(*free_at - now);
        }
        let cut = self.is_cut(from, to);
        if link.transport == Transport::Stream && self.sending_handshake {
            // A handshake packet travels as a datagram.
            self.stream_mut(from, to).per_request = true;
        } else if link.transport == Transport::Stream {
            // Each lost transmission adds one retransmission timeout. There is no backoff, because the
            // acknowledgments of later segments reveal the gap.
            let mut losses = 0;
            while losses < MAX_SEGMENT_LOSSES && happens(link.loss, FIRST_SEGMENT_LOSS_DRAW + losses) {
                at = at.saturating_add(self.network.retransmit_timeout);
                losses += 1;
            }
            if cut || losses > 0 {
                self.note_blocked_message();
            }
            return self.send_segment(slot, from, to, at, cut);
        }
        if cut || happens(link.loss, LOSS_DRAW) {
            self.note_blocked_message();
            let event = self.slots[slot as usize];
            self.report_loss(&event);
            self.release(slot);
            return;
        }
        if happens(link.reorder, REORDER_DRAW) {
            at = at.saturating_add(link.reorder_by);
        }
        self.schedule(slot, at);
        if happens(link.duplicate, DUPLICATE_DRAW) {
            let kind = self.slots[slot as usize].message_kind;
            let delay =
                self.link_profile(from, to).sample_latency(kind, draw::keyed(bits, DUPLICATE_LATENCY_DRAW));
            let copy_slot = self.allocate();
            self.enqueue(copy_slot, at.saturating_add(delay), Event { copy: 1, ..self.slots[slot as usize] });
            self.pending_copies.push(PendingCopy { original_slot: slot, copy_slot });
        }
    }

    /// Reports a message that was lost during another event. The loss is traced, but is neither counted nor
    /// hashed.
    pub(crate) fn report_loss(&mut self, event: &Event) {
        self.trace.push(Record::new(self.events, self.now, Kind::Lost, event));
        self.observe_if_listening(
            NodeId(event.peer),
            ObservationKind::Lost { receiver: NodeId(event.node), message_kind: event.message_kind },
        );
    }

    /// Drops a message that has come due, and frees its slot. This counts as an event, because time advanced
    /// to it.
    pub(super) fn drop_on_arrival(&mut self, slot: u32, event: &Event) {
        self.record(Kind::Lost, event);
        self.observe_if_listening(
            NodeId(event.peer),
            ObservationKind::Lost { receiver: NodeId(event.node), message_kind: event.message_kind },
        );
        self.release(slot);
    }
}
