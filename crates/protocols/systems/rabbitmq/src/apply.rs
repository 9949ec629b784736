//! Applies the committed entries of a queue's log, and carries out their effects.

use netsplit_sim::node::{Ctx, NodeId};

use super::broker::node_of;
use super::fifo::Effect;
use super::line::Origin;
use super::message::{Rabbit, Talk};
use super::order::Order;
use super::params::Letters;
use super::{Broker, DEAD, MAIN, Member, say};
use netsplit_parts::raft::Payload;

impl Broker {
    /// Applies a queue's newly committed entries. The leader then notifies the brokers that sent the
    /// commands.
    pub(super) fn apply(&mut self, queue: u32, ctx: &mut Ctx<'_, Member>) {
        let mut writers: Vec<(u32, u32)> = Vec::new();
        loop {
            let own = &mut self.queues[queue as usize];
            let next = own.replica.log.get(own.applied + 1).filter(|_| own.applied < own.replica.commit);
            let Some(payload) = next.map(|entry| entry.payload) else { break };
            own.applied += 1;
            let (index, new) = (own.applied, own.applied > own.replayed);
            if let Payload::Command(command) = payload {
                own.fifo.apply(&command);
                let (_, writer) = Order::of(&command);
                if writer.number > 0 && !writers.contains(&(writer.broker, writer.life)) {
                    writers.push((writer.broker, writer.life));
                }
            }
            self.fresh.push((queue, index, own.fifo.print));
            self.follow(queue, new, ctx);
        }
        if self.leads(queue) {
            for (broker, life) in writers {
                let done = self.queues[queue as usize].fifo.done_of(broker, life);
                self.tell_done(queue, broker, life, done, ctx);
            }
        }
    }

    /// Carries out the effects of the latest command. Each broker delivers to its own consumers, but only the
    /// leader forwards dead letters. `new` is false while the log is replayed after a restart.
    pub(super) fn follow(&mut self, queue: u32, new: bool, ctx: &mut Ctx<'_, Member>) {
        let once = self.plan.config.dead_lettering() == Letters::AtMostOnce;
        for effect in std::mem::take(&mut self.queues[queue as usize].fifo.effects) {
            self.effects.push((queue, effect));
            match effect {
                Effect::Deliver(session, message) if self.sessions.contains(&session) => {
                    ctx.send(node_of(session), say(Rabbit::Talk(Talk::Deliver(session, message))));
                }
                Effect::Deliver(session, message) if new && self.is_classic() && queue == MAIN => {
                    // The consumer's broker has no replica, so it has to relay the delivery.
                    let consumer = self.queues[MAIN as usize].fifo.consumers.get(&session);
                    if let Some(broker) = consumer.map(|it| it.broker.0).filter(|broker| *broker != self.me) {
                        ctx.send(NodeId(broker), say(Rabbit::Talk(Talk::Deliver(session, message))));
                    }
                }
                Effect::Cancel(session) if self.sessions.contains(&session) => {
                    ctx.send(node_of(session), say(Rabbit::Talk(Talk::Cancel(session))));
                }
                Effect::Dead(message) if once && new && self.leads(queue) => {
                    let order = Order::Enqueue(message.key, message.value);
                    self.order(DEAD, order, Origin::Nobody, ctx);
                }
                _ => {}
            }
        }
    }

    /// Tells a broker that its commands up to the number `done` have been applied.
    fn tell_done(&mut self, queue: u32, broker: u32, life: u32, done: u64, ctx: &mut Ctx<'_, Member>) {
        if broker == self.me {
            self.ordered(queue, life, done, ctx);
        } else {
            ctx.send(NodeId(broker), say(Rabbit::Talk(Talk::Ordered(queue, life, done))));
        }
    }
}
