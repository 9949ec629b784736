//! A consumer's place in its group: it joins when it polls, and heartbeats while it works (`ConsumerCoordinator`).

use std::sync::Arc;

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::consumer::{Consumer, Line, Phase};
use super::group::{ranges, sticky};
use super::message::{Kafka, Owned, Standing};
use super::producer::BACKOFF;
use super::{Member, REQUEST, Sharing, Timer, say};

/// A JoinGroup request times out this long after the longest possible rebalance, max.poll.interval.ms.
const JOIN_GRACE: Nanos = 5 * SECOND;

/// Whether it is in the group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// It is not, and what it has counts for nothing.
    Out,
    /// It waits for its share.
    Joins,
    /// It is.
    In,
}

/// A place in a group.
#[derive(Clone, Debug)]
pub struct Seat {
    /// The generation in which it got its share.
    pub generation: u32,
    /// The generation of the partitions that it reads. It lags behind `generation` during a rebalance.
    pub(super) assigned_in: u32,
    /// Whether it is in the group.
    pub place: Place,
    /// It has to join when it polls next.
    again: bool,
    /// The broker that it last told something.
    asked: NodeId,
    /// What it gets when it polls next.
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

    /// The connection to a broker broke, from which it may have waited for its share.
    pub(super) fn left_alone(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        if self.seat.as_ref().is_some_and(|seat| seat.asked == peer) {
            self.without(ctx);
        }
    }

    fn has(&self) -> Arc<[u32]> {
        self.lines.keys().copied().collect()
    }

    /// Does what its group wants of it before it polls; whether it may go on reading.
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
        // Once all have joined, nobody may note offsets of this generation any more.
        if !out && !self.lines.is_empty() {
            self.note_offsets(ctx);
        }
        if out || sharing == Sharing::Eager {
            self.lines.clear();
        }
        self.tell(Kafka::JoinGroup(self.has()), ctx);
        self.reads()
    }

    /// With the eager protocol nobody reads until all have joined.
    fn reads(&self) -> bool {
        let joins = self.seat.as_ref().is_some_and(|seat| seat.place == Place::Joins);
        !(joins && self.plan.config.sharing == Sharing::Eager)
    }

    /// It has these partitions from now on.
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
        // What it gave up can go to somebody else once it has said so.
        if let Some(seat) = self.seat.as_mut().filter(|_| loses && self.plan.config.sharing != Sharing::Eager)
        {
            seat.again = true;
        }
    }

    /// What the coordinator says.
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

    /// The group goes on without it: what it has belongs to others.
    pub(super) fn expelled(&mut self, ctx: &mut Ctx<'_, Member>) {
        if let Some(seat) = &mut self.seat {
            (seat.place, seat.again, seat.given) = (Place::Out, true, None);
            self.go_on(ctx);
        }
    }

    /// Its coordinator is gone, or is another one.
    pub(super) fn without(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.known.refresh(&self.plan, ctx);
        if let Some(seat) = self.seat.as_mut().filter(|seat| seat.place == Place::Joins) {
            (seat.place, seat.again) = (Place::In, true);
            ctx.set_timer(BACKOFF, Timer::Poll);
        }
    }

    /// A heartbeat, which does not wait for the next poll. Who has not polled for too long leaves.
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
            // Another broker coordinates the group by now.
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

    /// Whom it asks about the group.
    pub(super) fn coordinator(&self) -> Option<NodeId> {
        self.known.leader(self.plan.offsets()).map(NodeId)
    }
}
