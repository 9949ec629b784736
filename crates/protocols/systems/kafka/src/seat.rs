//! The consumer's side of group membership. It joins during a poll, and sends heartbeats in the background
//! while it processes records (`ConsumerCoordinator`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::consumer::{Consumer, Line, Phase};
use super::group::{ranges, sticky};
use super::message::{Kafka, Owned, Standing};
use super::producer::BACKOFF;
use super::{Member, REQUEST, Sharing, Timer, say};

/// A `JoinGroup` request times out this long after the longest possible rebalance, max.poll.interval.ms.
const JOIN_GRACE: Nanos = 5 * SECOND;

/// A consumer's membership state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// Not a member, so any earlier assignment is void.
    Out,
    /// Waiting for an assignment.
    Joins,
    /// A member of the group.
    In,
}

/// A consumer's group membership.
#[derive(Clone, Debug)]
pub struct Seat {
    /// The latest generation that the consumer has joined.
    pub generation: u32,
    /// The generation of the partitions that it reads. It lags behind `generation` during a rebalance.
    pub(super) assigned_in: u32,
    /// The membership state.
    pub place: Place,
    /// Whether the consumer must rejoin at its next poll.
    again: bool,
    /// The broker that got the last group request.
    asked: NodeId,
    /// A new assignment, which takes effect at the next poll.
    given: Option<Arc<[u32]>>,
    /// When it last polled (ns of elapsed time).
    polled: Nanos,
    /// When it last asked to join (ns of elapsed time).
    joins_since: Nanos,
}

impl Default for Seat {
    fn default() -> Self {
        Self {
            generation: 0,
            assigned_in: 0,
            place: Place::Out,
            again: true,
            asked: NodeId::default(),
            given: None,
            polled: 0,
            joins_since: 0,
        }
    }
}

impl Consumer {
    fn tell(&mut self, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        match self.coordinator() {
            Some(coordinator) => {
                if let Some(seat) = &mut self.seat {
                    seat.asked = coordinator;
                }
                ctx.send(coordinator, say(message));
            }
            None => self.without(ctx),
        }
    }

    /// Handles a lost connection to a broker, which may be the coordinator.
    pub(super) fn left_alone(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if self.seat.as_ref().is_some_and(|seat| seat.asked == peer) {
            self.without(ctx);
        }
    }

    fn has(&self) -> Arc<[u32]> {
        self.lines.keys().copied().collect()
    }

    /// Applies a new assignment and rejoins if necessary, before a poll. Returns whether the consumer may
    /// keep reading.
    pub(super) fn attend(&mut self, ctx: &mut Ctx<'_, Member>) -> bool {
        let now = ctx.elapsed();
        let Some(seat) = &mut self.seat else { return true };
        seat.polled = now;
        if let Some(given) = seat.given.take() {
            self.get(&given, ctx);
        }
        let sharing = self.plan.config.sharing;
        let Some(seat) = self.seat.as_mut().filter(|seat| seat.again) else { return self.reads() };
        (seat.again, seat.joins_since) = (false, now);
        let out = std::mem::replace(&mut seat.place, Place::Joins) == Place::Out;
        if seat.generation == 0 && ctx.incarnation() > 0 {
            self.tell(Kafka::NewMember(ctx.incarnation()), ctx);
        }
        if sharing == Sharing::Server {
            if out {
                self.lines.clear();
            }
            self.tell(Kafka::ServerBeat(self.has()), ctx);
            return self.reads();
        }
        // Commit now, because this generation's commits are rejected once all members have rejoined.
        if !out && !self.lines.is_empty() {
            self.note_offsets(ctx);
        }
        if out || sharing == Sharing::Eager {
            self.lines.clear();
        }
        self.tell(Kafka::JoinGroup(self.has()), ctx);
        self.reads()
    }

    /// Whether the consumer may read. In the eager protocol, it may not while it is rejoining.
    fn reads(&self) -> bool {
        let joins = self.seat.as_ref().is_some_and(|seat| seat.place == Place::Joins);
        !(joins && self.plan.config.sharing == Sharing::Eager)
    }

    /// Switches to a new assignment.
    fn get(&mut self, given: &[u32], ctx: &mut Ctx<'_, Member>) {
        let loses = self.lines.keys().any(|partition| !given.contains(partition));
        if loses {
            self.note_offsets(ctx);
            self.lines.retain(|partition, _| given.contains(partition));
        }
        let new = given.iter().filter(|partition| !self.lines.contains_key(partition)).count();
        for partition in given {
            self.lines.get_or_insert_with(*partition, Line::default);
        }
        if new > 0 {
            self.settle(ctx);
        }
        // Rejoin to report the revoked partitions, so that they can be reassigned.
        if let Some(seat) = self.seat.as_mut().filter(|_| loses && self.plan.config.sharing != Sharing::Eager)
        {
            seat.again = true;
        }
    }

    /// Handles a response from the group coordinator.
    pub(super) fn seated(&mut self, message: Kafka, ctx: &mut Ctx<'_, Member>) {
        let Some(seat) = &mut self.seat else { return };
        match message {
            Kafka::Joined(generation, all) if seat.place == Place::Joins => {
                seat.generation = generation;
                let partitions = self.plan.config.partitions;
                let eager = self.plan.config.sharing == Sharing::Eager;
                let share = |all: Arc<[Owned]>| {
                    if eager { ranges(&all, partitions) } else { sticky(&all, partitions) }
                };
                self.tell(Kafka::SyncGroup(generation, all.map(|all| share(all).into())), ctx);
            }
            Kafka::Synced(generation, share) if seat.place != Place::Out => {
                seat.assigned_in = generation;
                (seat.generation, seat.place, seat.given) = (generation, Place::In, Some(share));
                self.go_on(ctx);
            }
            Kafka::Stands(_, Standing::Rebalances) if seat.place == Place::In => {
                seat.again = true;
                self.go_on(ctx);
            }
            Kafka::Stands(_, Standing::Again) if seat.place == Place::Joins => {
                (seat.place, seat.again) = (Place::In, true);
                self.go_on(ctx);
            }
            Kafka::Stands(_, Standing::Unknown) => self.expelled(ctx),
            Kafka::Stands(_, Standing::Elsewhere) => self.without(ctx),
            _ => {}
        }
    }

    /// Handles being removed from the group: the assignment is void, and the consumer must rejoin.
    pub(super) fn expelled(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(seat) = &mut self.seat {
            (seat.place, seat.again, seat.given) = (Place::Out, true, None);
            self.go_on(ctx);
        }
    }

    /// Looks up the coordinator again because it has failed or moved, and retries a pending join.
    pub(super) fn without(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.known.refresh(&self.plan, ctx);
        if let Some(seat) = self.seat.as_mut().filter(|seat| seat.place == Place::Joins) {
            (seat.place, seat.again) = (Place::In, true);
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
    }

    /// Sends a heartbeat, independently of polling. A consumer that has exceeded max.poll.interval.ms leaves
    /// the group instead.
    pub(super) fn heartbeat(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, config) = (ctx.elapsed(), &self.plan.config);
        let server = config.sharing == Sharing::Server;
        // heartbeat.interval.ms, or group.consumer.heartbeat.interval.ms.
        let span = if server { 5 * SECOND } else { config.member_session / 15 };
        ctx.set_timer(span, Timer::Seat);
        let slow = config.poll_interval;
        let Some(seat) = &mut self.seat else { return };
        if self.phase != Phase::Idle && now - seat.polled > slow && seat.place != Place::Out {
            ctx.notable(|| Text::new("kafka-slow"));
            (seat.place, seat.again, seat.given) = (Place::Out, true, None);
            return self.tell(Kafka::LeaveGroup, ctx);
        }
        if seat.place == Place::Joins
            && Some(seat.asked) != self.known.leader(self.plan.offsets()).map(NodeId)
        {
            // The coordinator has moved to another broker.
            return self.without(ctx);
        }
        if seat.place == Place::Joins && now - seat.joins_since > REQUEST.max(slow + JOIN_GRACE) {
            return self.without(ctx);
        }
        if seat.place == Place::In {
            let message =
                if server { Kafka::ServerBeat(self.has()) } else { Kafka::GroupBeat(seat.generation) };
            self.tell(message, ctx);
        }
    }

    /// The group coordinator, according to the cached metadata.
    pub(super) fn coordinator(&self) -> Option<NodeId> {
        self.known.leader(self.plan.offsets()).map(NodeId)
    }
}
