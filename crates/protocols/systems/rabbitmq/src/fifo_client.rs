//! Sends commands to a queue on behalf of a broker's publishers and consumers (`rabbit_fifo_client`). The
//! broker keeps each command until the queue's leader has applied it, and resends all pending commands in
//! order when the leader changes.

use std::collections::VecDeque;

use netsplit_sim::digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};

use super::command::{CommandKind, Sender};
use super::message::{BrokerMessage, Rabbit};
use super::params::{DeadLetterStrategy, PlantedBug};
use super::{Broker, DEAD, MAIN, Member, envelope};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::raft::Command;

/// How long a broker waits without progress before it resends its commands (ns; `TIMER_TIME`).
pub(super) const RESEND_TIMEOUT: Nanos = 10 * SECOND;
/// The maximum number of dead letters in flight to the dead-letter queue
/// (`dead_letter_worker_consumer_prefetch`).
const MAX_DEAD_LETTERS_IN_FLIGHT: usize = 32;

/// The party that is waiting for a command to be applied.
#[derive(Clone, Copy, Debug)]
pub(super) enum Origin {
    /// A publisher is waiting for a confirm.
    Publisher(Request),
    /// The dead letter with this id is waiting to be removed from the main queue.
    DeadLetter(u64),
    /// Nothing is waiting.
    Internal,
}

/// A command that the queue's leader has not applied yet.
#[derive(Clone, Copy, Debug)]
struct PendingCommand {
    number: u64,
    command: Command,
    origin: Origin,
}

/// A broker's pending commands for one queue.
#[derive(Clone, Debug, Default)]
pub(crate) struct FifoClient {
    /// The number of the latest command.
    last_number: u64,
    /// The leader that they were sent to, and its term.
    leader: Option<(NodeId, u64)>,
    pending: VecDeque<PendingCommand>,
    /// When the oldest pending command was sent, or the last one was applied (ns of elapsed time).
    last_progress: Nanos,
}

impl FifoClient {
    pub(super) fn digest(&self) -> u64 {
        digest::of(&[self.last_number, self.pending.len() as u64])
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.pending.len() * size_of::<PendingCommand>()
    }

    /// The number of pending commands.
    pub(crate) fn waiting(&self) -> usize {
        self.pending.len()
    }

    /// The number of pending commands whose origin matches a predicate.
    pub(super) fn count_pending(&self, predicate: impl Fn(&Origin) -> bool) -> usize {
        self.pending.iter().filter(|pending| predicate(&pending.origin)).count()
    }

    /// Abandons the messages in flight, and returns the origins of all pending commands. Each message is
    /// replaced by a no-op with the same number, because the queue ignores commands after a gap.
    pub(super) fn abandon(&mut self) -> Vec<Origin> {
        let abandoned = |PendingCommand { command, origin, .. }: &mut PendingCommand| {
            if let (CommandKind::Enqueue { .. }, sender) = CommandKind::decode(command) {
                *command = CommandKind::NoOp.encode(sender);
            }
            std::mem::replace(origin, Origin::Internal)
        };
        self.pending.iter_mut().map(abandoned).collect()
    }
}

impl Broker {
    /// Numbers a command and sends it to the queue's leader.
    pub(super) fn send_command(
        &mut self,
        queue: u32,
        command_kind: CommandKind,
        origin: Origin,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let client = &mut self.fifo_clients[queue as usize];
        client.last_number += 1;
        if client.pending.is_empty() {
            client.last_progress = ctx.elapsed();
        }
        let command = command_kind.encode(Sender {
            broker: self.me,
            incarnation: self.incarnation,
            number: client.last_number,
        });
        client.pending.push_back(PendingCommand { number: client.last_number, command, origin });
        self.send_to_leader(queue, command, ctx);
    }

    fn send_to_leader(&mut self, queue: u32, command: Command, ctx: &mut Ctx<'_, Member>) {
        match self.fifo_clients[queue as usize].leader {
            Some((leader, _)) if leader.0 == self.me => self.propose(queue, command, ctx),
            Some((leader, _)) => {
                ctx.send(leader, envelope(Rabbit::Broker(BrokerMessage::QueueCommand(queue, command))))
            }
            None => {}
        }
    }

    /// Completes the commands up to the number `last_applied`, which the leader has applied for this
    /// incarnation of the broker.
    pub(super) fn handle_applied(
        &mut self,
        queue: u32,
        incarnation: u32,
        last_applied: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if incarnation != self.incarnation {
            return;
        }
        // A remote classic queue reports each command separately, so a command that it skips was lost in a
        // restart.
        let reports_each = queue == MAIN && self.is_classic() && !self.leads(MAIN);
        while let Some(&PendingCommand { number, origin, .. }) =
            self.fifo_clients[queue as usize].pending.front()
            && number <= last_applied
        {
            self.fifo_clients[queue as usize].pending.pop_front();
            // Only progress postpones a resend. Otherwise, replies to later commands would hide a gap forever.
            self.fifo_clients[queue as usize].last_progress = ctx.elapsed();
            match origin {
                Origin::Publisher(request) if reports_each && number < last_applied => {
                    request.reply(Answer::Unknown(Cause::Error), ctx);
                }
                Origin::Publisher(request) => request.reply(Answer::Ok(None), ctx),
                Origin::DeadLetter(message_id) => self.send_command(
                    MAIN,
                    CommandKind::DeadLetterConfirmed(message_id),
                    Origin::Internal,
                    ctx,
                ),
                Origin::Internal => {}
            }
        }
    }

    /// A planted bug: the leader confirms a local publisher's message before it is replicated.
    pub(super) fn confirm_early(&mut self, queue: u32, number: u64, ctx: &mut Ctx<'_, Member>) {
        let pending =
            self.fifo_clients[queue as usize].pending.iter_mut().find(|pending| pending.number == number);
        if let Some(PendingCommand { origin, .. }) = pending
            && let Origin::Publisher(request) = *origin
        {
            *origin = Origin::Internal;
            request.reply(Answer::Ok(None), ctx);
        }
    }

    /// Looks up each queue's leader, and resends the pending commands if it has changed.
    pub(super) fn update_leaders(&mut self, ctx: &mut Ctx<'_, Member>) {
        for queue in 0..self.queues.len() as u32 {
            let replica = &self.queues[queue as usize].replica;
            let is_reachable = |leader: &NodeId| leader.0 == self.me || self.peers.connected(leader.0);
            let mut leader = replica.leader.filter(is_reachable).map(|leader| (leader, replica.term));
            if queue == MAIN && self.is_classic() {
                leader = self.reachable_home().map(|home| (home, 0));
            }
            let client = &mut self.fifo_clients[queue as usize];
            if client.leader == leader {
                continue;
            }
            client.leader = leader;
            let pending: Vec<Command> = client.pending.iter().map(|pending| pending.command).collect();
            pending.into_iter().for_each(|command| self.send_to_leader(queue, command, ctx));
        }
    }

    /// Triggers a resend of commands that have made no progress for too long.
    pub(super) fn resend_stalled(&mut self, ctx: &Ctx<'_, Member>) {
        for client in &mut self.fifo_clients {
            if !client.pending.is_empty() && ctx.elapsed() - client.last_progress >= RESEND_TIMEOUT {
                (client.leader, client.last_progress) = (None, ctx.elapsed());
            }
        }
    }

    /// At-least-once dead-lettering: the leader forwards dead letters, and removes each from the main queue
    /// once the dead-letter queue has confirmed it.
    pub(super) fn forward_dead_letters(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.plan.config.dead_lettering() != DeadLetterStrategy::AtLeastOnce {
            return;
        }
        if !self.leads(MAIN) {
            return self.dead_letters_in_flight.clear();
        }
        let dead_letters = &self.queues[MAIN as usize].fifo.unconfirmed_dead_letters;
        self.dead_letters_in_flight.retain(|message_id, ()| dead_letters.contains_key(message_id));
        let unsent = dead_letters
            .values()
            .take(MAX_DEAD_LETTERS_IN_FLIGHT)
            .filter(|letter| !self.dead_letters_in_flight.contains(&letter.place));
        for letter in unsent.copied().collect::<Vec<_>>() {
            self.dead_letters_in_flight.add(letter.place);
            self.send_command(
                DEAD,
                CommandKind::Enqueue { key: letter.key, value: letter.value },
                Origin::DeadLetter(letter.place),
                ctx,
            );
            if self.plan.config.broken == PlantedBug::EarlyDelete {
                self.send_command(
                    MAIN,
                    CommandKind::DeadLetterConfirmed(letter.place),
                    Origin::Internal,
                    ctx,
                );
            }
        }
    }

    /// The leader's check for unreachable brokers and for consumer timeouts.
    pub(super) fn check_consumers(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.leads(MAIN) {
            return;
        }
        let (config, now) = (&self.plan.config, ctx.clock());
        // Only a quorum queue waits for unreachable brokers and enforces the consumer timeout.
        let is_classic = self.is_classic();
        let away_timeout = if is_classic { 0 } else { config.away_timeout };
        let consumers = &self.queues[MAIN as usize].fifo.consumers;
        let mut commands: Vec<CommandKind> = Vec::new();
        for broker in 0..self.plan.brokers {
            let is_reachable = broker == self.me || self.peers.connected(broker);
            let has_stale_status = |consumer: &super::fifo::Consumer| {
                consumer.broker == broker && consumer.away.is_none() != is_reachable
            };
            if consumers.values().any(has_stale_status) {
                commands.push(if is_reachable {
                    CommandKind::NodeUp(broker)
                } else {
                    CommandKind::NodeDown(broker)
                });
            }
        }
        for (session, consumer) in consumers.iter() {
            let is_overdue = |(_, since): &(_, Nanos)| now >= since.saturating_add(config.ack_timeout);
            if consumer.away.is_some_and(|since| now >= since.saturating_add(away_timeout)) {
                commands.push(CommandKind::Expire(*session));
                if is_classic && self.peers.connected(consumer.broker) {
                    // The consumer's broker has no replica from which it could learn of this.
                    ctx.send(
                        NodeId(consumer.broker),
                        envelope(Rabbit::Broker(BrokerMessage::Cancel(*session))),
                    );
                }
            } else if !is_classic && consumer.away.is_none() && consumer.held.values().any(is_overdue) {
                commands.push(CommandKind::Timeout(*session));
            }
        }
        for command_kind in commands {
            self.propose(MAIN, command_kind.encode(Sender::default()), ctx);
        }
    }
}
