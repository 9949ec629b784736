//! Applies the committed entries of a queue's log, and carries out their effects.

use netsplit_sim::node::{Ctx, NodeId};

use super::broker::node_of;
use super::command::CommandKind;
use super::fifo::Effect;
use super::fifo_client::Origin;
use super::message::{BrokerMessage, Rabbit};
use super::params::DeadLetterStrategy;
use super::{Broker, DEAD, MAIN, Member, envelope};
use netsplit_parts::raft::Payload;

impl Broker {
    /// Applies a queue's newly committed entries. The leader then notifies the brokers that sent the
    /// commands.
    pub(super) fn apply(&mut self, queue: u32, ctx: &mut Ctx<'_, Member>) {
        let mut senders: Vec<(u32, u32)> = Vec::new();
        loop {
            let local_queue = &mut self.queues[queue as usize];
            if local_queue.applied >= local_queue.replica.commit {
                break;
            }
            let Some(entry) = local_queue.replica.log.get(local_queue.applied + 1) else { break };
            let payload = entry.payload;
            local_queue.applied += 1;
            let (index, is_new) = (local_queue.applied, local_queue.applied > local_queue.entries_at_start);
            if let Payload::Command(command) = payload {
                local_queue.fifo.apply(&command);
                let (_, sender) = CommandKind::decode(&command);
                if sender.number > 0 && !senders.contains(&(sender.broker, sender.incarnation)) {
                    senders.push((sender.broker, sender.incarnation));
                }
            }
            self.applied_in_event.push(crate::broker::Applied {
                queue,
                index,
                digest: local_queue.fifo.effects_digest,
            });
            self.run_effects(queue, is_new, ctx);
        }
        if self.leads(queue) {
            for (broker, incarnation) in senders {
                let last_applied = self.queues[queue as usize].fifo.last_applied_command(broker, incarnation);
                self.report_applied(queue, broker, incarnation, last_applied, ctx);
            }
        }
    }

    /// Carries out the effects of the latest command. Each broker delivers to its own consumers, but only the
    /// leader forwards dead letters. `is_new` is false while the log is replayed after a restart.
    pub(super) fn run_effects(&mut self, queue: u32, is_new: bool, ctx: &mut Ctx<'_, Member>) {
        let is_at_most_once = self.plan.config.dead_lettering() == DeadLetterStrategy::AtMostOnce;
        for effect in std::mem::take(&mut self.queues[queue as usize].fifo.effects) {
            self.effects.push((queue, effect));
            match effect {
                Effect::Deliver(session, message) if self.sessions.contains(&session) => {
                    ctx.send(
                        node_of(session),
                        envelope(Rabbit::Broker(BrokerMessage::Deliver(session, message))),
                    );
                }
                Effect::Deliver(session, message) if is_new && self.is_classic() && queue == MAIN => {
                    // The consumer's broker has no replica, so it has to relay the delivery.
                    let consumer = self.queues[MAIN as usize].fifo.consumers.get(&session);
                    if let Some(broker) =
                        consumer.map(|consumer| consumer.broker).filter(|broker| *broker != self.me)
                    {
                        ctx.send(
                            NodeId(broker),
                            envelope(Rabbit::Broker(BrokerMessage::Deliver(session, message))),
                        );
                    }
                }
                Effect::Cancel(session) if self.sessions.contains(&session) => {
                    ctx.send(node_of(session), envelope(Rabbit::Broker(BrokerMessage::Cancel(session))));
                }
                Effect::DeadLettered(message) if is_at_most_once && is_new && self.leads(queue) => {
                    let enqueue = CommandKind::Enqueue { key: message.key, value: message.value };
                    self.send_command(DEAD, enqueue, Origin::Internal, ctx);
                }
                _ => {}
            }
        }
    }

    /// Tells a broker that its commands up to the number `last_applied` have been applied.
    fn report_applied(
        &mut self,
        queue: u32,
        broker: u32,
        incarnation: u32,
        last_applied: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if broker == self.me {
            self.handle_applied(queue, incarnation, last_applied, ctx);
        } else {
            ctx.send(
                NodeId(broker),
                envelope(Rabbit::Broker(BrokerMessage::QueueCommandsApplied(
                    queue,
                    incarnation,
                    last_applied,
                ))),
            );
        }
    }
}
