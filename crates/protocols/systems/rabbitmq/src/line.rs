//! Sends commands to a queue on behalf of a broker's publishers and consumers (`rabbit_fifo_client`). The
//! broker keeps each command until the queue's leader has applied it, and resends all pending commands in
//! order when the leader changes.

use std::collections::VecDeque;

use netsplit_sim::digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};

use super::broker::reply;
use super::message::{Rabbit, Talk};
use super::order::{Order, Writer};
use super::params::{Letters, Mistake};
use super::{Broker, DEAD, MAIN, Member, say};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::raft::Command;

/// How long a broker waits without progress before it resends its commands (ns; `TIMER_TIME`).
pub(super) const AGAIN: Nanos = 10 * SECOND;
/// The maximum number of dead letters in flight to the dead-letter queue
/// (`dead_letter_worker_consumer_prefetch`).
const BURIALS: usize = 32;

/// The party that is waiting for a command to be applied.
#[derive(Clone, Copy, Debug)]
pub(super) enum Origin {
    /// A publisher is waiting for a confirm.
    Client(Request),
    /// The dead letter with this id is waiting to be removed from the main queue.
    Letter(u64),
    /// Nothing is waiting.
    Nobody,
}

/// A broker's pending commands for one queue.
#[derive(Clone, Debug, Default)]
pub struct Line {
    /// The number of the latest command.
    numbers: u64,
    /// The leader that they were sent to, and its term.
    to: Option<(NodeId, u64)>,
    pending: VecDeque<(u64, Command, Origin)>,
    /// When the oldest pending command was sent, or the last one was applied (ns of elapsed time).
    since: Nanos,
}

impl Line {
    pub(super) fn digest(&self) -> u64 {
        digest::of(&[self.numbers, self.pending.len() as u64])
    }

    pub(super) fn heap(&self) -> usize {
        self.pending.len() * size_of::<(u64, Command, Origin)>()
    }

    /// The number of pending commands.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.pending.len()
    }

    /// The number of pending commands whose origin matches a predicate.
    pub(super) fn waiting_for(&self, whom: impl Fn(&Origin) -> bool) -> usize {
        self.pending.iter().filter(|(.., origin)| whom(origin)).count()
    }

    /// Abandons the messages in flight, and returns the origins of all pending commands. Each message is
    /// replaced by a no-op with the same number, because the queue ignores commands after a gap.
    pub(super) fn abandon(&mut self) -> Vec<Origin> {
        let abandoned = |(_, command, origin): &mut (u64, Command, Origin)| {
            if let (Order::Enqueue(..), writer) = Order::of(command) {
                *command = Order::Nothing.command(writer);
            }
            std::mem::replace(origin, Origin::Nobody)
        };
        self.pending.iter_mut().map(abandoned).collect()
    }
}

impl Broker {
    /// Numbers a command and sends it to the queue's leader.
    pub(super) fn order(&mut self, queue: u32, order: Order, origin: Origin, ctx: &mut Ctx<'_, Member>) {
        let line = &mut self.lines[queue as usize];
        line.numbers += 1;
        if line.pending.is_empty() {
            line.since = ctx.elapsed();
        }
        let command = order.command(Writer { broker: self.me, life: self.life, number: line.numbers });
        line.pending.push_back((line.numbers, command, origin));
        self.pass(queue, command, ctx);
    }

    fn pass(&mut self, queue: u32, command: Command, ctx: &mut Ctx<'_, Member>) {
        match self.lines[queue as usize].to {
            Some((leader, _)) if leader.0 == self.me => self.propose(queue, command, ctx),
            Some((leader, _)) => ctx.send(leader, say(Rabbit::Talk(Talk::Order(queue, command)))),
            None => {}
        }
    }

    /// Completes the commands up to the number `done`, which the leader has applied for this incarnation of
    /// the broker.
    pub(super) fn ordered(&mut self, queue: u32, life: u32, done: u64, ctx: &mut Ctx<'_, Member>) {
        if life != self.life {
            return;
        }
        // A remote classic queue reports each command separately, so a command that it skips was lost in a
        // restart.
        let reports_each = queue == MAIN && self.is_classic() && !self.leads(MAIN);
        while let Some((number, _, origin)) = {
            let pending = &mut self.lines[queue as usize].pending;
            if pending.front().is_some_and(|(number, ..)| *number <= done) {
                pending.pop_front()
            } else {
                None
            }
        } {
            // Only progress postpones a resend. Otherwise, replies to later commands would hide a gap forever.
            self.lines[queue as usize].since = ctx.elapsed();
            match origin {
                Origin::Client(request) if reports_each && number < done => {
                    reply(&request, Answer::Unsure(Cause::Error), ctx);
                }
                Origin::Client(request) => reply(&request, Answer::Ok(None), ctx),
                Origin::Letter(place) => self.order(MAIN, Order::Buried(place), Origin::Nobody, ctx),
                Origin::Nobody => {}
            }
        }
    }

    /// A planted bug: the leader confirms a local publisher's message before it is replicated.
    pub(super) fn confirm_early(&mut self, queue: u32, number: u64, ctx: &mut Ctx<'_, Member>) {
        let own = self.lines[queue as usize].pending.iter_mut().find(|(known, ..)| *known == number);
        if let Some((_, _, origin)) = own
            && let Origin::Client(request) = *origin
        {
            *origin = Origin::Nobody;
            reply(&request, Answer::Ok(None), ctx);
        }
    }

    /// Looks up each queue's leader, and resends the pending commands if it has changed.
    pub(super) fn find_leaders(&mut self, ctx: &mut Ctx<'_, Member>) {
        for queue in 0..self.queues.len() as u32 {
            let replica = &self.queues[queue as usize].replica;
            let there = |leader: &NodeId| leader.0 == self.me || self.peers.connected(leader.0);
            let mut leader = replica.leader.filter(there).map(|leader| (leader, replica.term));
            if queue == MAIN && self.is_classic() {
                leader = self.home().map(|home| (home, 0));
            }
            let line = &mut self.lines[queue as usize];
            if line.to == leader {
                continue;
            }
            line.to = leader;
            let pending: Vec<Command> = line.pending.iter().map(|(_, command, _)| *command).collect();
            pending.into_iter().for_each(|command| self.pass(queue, command, ctx));
        }
    }

    /// Triggers a resend of commands that have made no progress for too long.
    pub(super) fn order_again(&mut self, ctx: &Ctx<'_, Member>) {
        for line in &mut self.lines {
            if !line.pending.is_empty() && ctx.elapsed() - line.since >= AGAIN {
                (line.to, line.since) = (None, ctx.elapsed());
            }
        }
    }

    /// At-least-once dead-lettering: the leader forwards dead letters, and removes each from the main queue
    /// once the dead-letter queue has confirmed it.
    pub(super) fn bury(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.plan.config.dead_lettering() != Letters::AtLeastOnce {
            return;
        }
        if !self.leads(MAIN) {
            return self.burying.clear();
        }
        let dying = &self.queues[MAIN as usize].fifo.dying;
        self.burying.retain(|place, ()| dying.contains_key(place));
        let new = dying.values().take(BURIALS).filter(|letter| !self.burying.contains(&letter.place));
        for letter in new.copied().collect::<Vec<_>>() {
            self.burying.add(letter.place);
            self.order(DEAD, Order::Enqueue(letter.key, letter.value), Origin::Letter(letter.place), ctx);
            if self.plan.config.broken == Mistake::EarlyDelete {
                self.order(MAIN, Order::Buried(letter.place), Origin::Nobody, ctx);
            }
        }
    }

    /// The leader's check for unreachable brokers and for consumer timeouts.
    pub(super) fn look_after(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.leads(MAIN) {
            return;
        }
        let (config, now) = (&self.plan.config, ctx.clock());
        // Only a quorum queue waits for unreachable brokers and enforces the consumer timeout.
        let classic = self.is_classic();
        let away_timeout = if classic { 0 } else { config.away_timeout };
        let consumers = &self.queues[MAIN as usize].fifo.consumers;
        let mut orders: Vec<Order> = Vec::new();
        for broker in 0..self.plan.brokers {
            let there = broker == self.me || self.peers.connected(broker);
            let wrong = |consumer: &super::fifo::Consumer| {
                consumer.broker.0 == broker && consumer.away.is_none() != there
            };
            if consumers.values().any(wrong) {
                orders.push(if there { Order::Back(broker) } else { Order::Away(broker) });
            }
        }
        for (session, consumer) in consumers.iter() {
            let late = |(_, since): &(_, Nanos)| now >= since.saturating_add(config.ack_timeout);
            if consumer.away.is_some_and(|since| now >= since.saturating_add(away_timeout)) {
                orders.push(Order::Expire(*session));
                if classic && self.peers.connected(consumer.broker.0) {
                    // The consumer's broker has no replica from which it could learn of this.
                    ctx.send(NodeId(consumer.broker.0), say(Rabbit::Talk(Talk::Cancel(*session))));
                }
            } else if !classic && consumer.away.is_none() && consumer.held.values().any(late) {
                orders.push(Order::Timeout(*session));
            }
        }
        for order in orders {
            self.propose(MAIN, order.command(Writer::default()), ctx);
        }
    }
}
