//! The commands in a queue's log.

use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::NodeId;

use netsplit_parts::raft::Command;

/// How a consumer settles a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Verdict {
    /// The message was processed (`basic.ack`).
    Done,
    /// The message is requeued (`basic.nack`).
    Requeue,
    /// The message is discarded or dead-lettered (`basic.reject`, without requeue).
    Reject,
}

/// A queue command. Consumers are identified by session, and messages by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Enqueues a message: key, value.
    Enqueue(u64, u64),
    /// Subscribes a session with this prefetch limit.
    Checkout(u64, u32),
    /// Settles a message: session, message id, outcome.
    Settle(u64, u64, Verdict),
    /// This session's connection has closed.
    Down(u64),
    /// The sending broker has restarted, so its earlier consumers are gone.
    Reborn,
    /// The leader cannot reach this broker.
    Away(u32),
    /// The leader can reach this broker again.
    Back(u32),
    /// This session's broker has been unreachable for too long.
    Expire(u64),
    /// A consumer has exceeded the consumer timeout. It is canceled, and its overdue messages return to the queue.
    Timeout(u64),
    /// The dead-letter queue has confirmed this message.
    Buried(u64),
    /// A classic queue's broker has restarted, which loses the transient messages.
    Restart,
    /// A classic queue's broker has lost its disk, including the initial messages.
    Anew,
    /// A classic queue starts. It has no consumers, and does not know which commands it has missed.
    Recover,
    /// A no-op that replaces an abandoned command.
    Nothing,
}

/// A command's sender and sequence number, which let the queue detect duplicates and gaps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Writer {
    /// The broker.
    pub broker: u32,
    /// The broker's incarnation.
    pub life: u32,
    /// The sequence number per queue, starting at 1. Commands that the leader generates itself have 0.
    pub number: u64,
}

impl Order {
    /// Encodes the command for the log.
    #[must_use]
    pub fn command(self, writer: Writer) -> Command {
        let (kind, key, value) = match self {
            Self::Enqueue(key, value) => (0, key, value),
            Self::Checkout(session, prefetch) => (1, session, u64::from(prefetch)),
            Self::Settle(session, place, Verdict::Done) => (2, session, place),
            Self::Settle(session, place, Verdict::Requeue) => (3, session, place),
            Self::Settle(session, place, Verdict::Reject) => (4, session, place),
            Self::Down(session) => (5, session, 0),
            Self::Reborn => (6, 0, 0),
            Self::Away(broker) => (7, u64::from(broker), 0),
            Self::Back(broker) => (8, u64::from(broker), 0),
            Self::Expire(session) => (9, session, 0),
            Self::Timeout(session) => (10, session, 0),
            Self::Buried(place) => (11, place, 0),
            Self::Restart => (12, 0, 0),
            Self::Anew => (13, 0, 0),
            Self::Nothing => (14, 0, 0),
            Self::Recover => (15, 0, 0),
        };
        let function = if kind == 0 { Function::Publish } else { Function::Deliver };
        let operation = Operation { number: writer.number, function, key, value, expected: 0 };
        Command { client: NodeId(writer.broker), operation, tag: u64::from(writer.life) << 8 | kind }
    }

    /// Decodes a log command and its sender.
    #[must_use]
    pub fn of(command: &Command) -> (Self, Writer) {
        let Operation { number, key, value, .. } = command.operation;
        let order = match command.tag & 0xff {
            0 => Self::Enqueue(key, value),
            1 => Self::Checkout(key, value as u32),
            2 => Self::Settle(key, value, Verdict::Done),
            3 => Self::Settle(key, value, Verdict::Requeue),
            4 => Self::Settle(key, value, Verdict::Reject),
            5 => Self::Down(key),
            6 => Self::Reborn,
            7 => Self::Away(key as u32),
            8 => Self::Back(key as u32),
            9 => Self::Expire(key),
            10 => Self::Timeout(key),
            11 => Self::Buried(key),
            12 => Self::Restart,
            13 => Self::Anew,
            15 => Self::Recover,
            _ => Self::Nothing,
        };
        (order, Writer { broker: command.client.0, life: (command.tag >> 8) as u32, number })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_come_back_as_they_went_in() {
        let writer = Writer { broker: 2, life: 3, number: 9 };
        let verdicts = [Verdict::Done, Verdict::Requeue, Verdict::Reject];
        let settled = verdicts.map(|verdict| Order::Settle(7 << 32, 5, verdict));
        let others = [
            Order::Enqueue(1, 2),
            Order::Checkout(7 << 32, 10),
            Order::Down(7 << 32),
            Order::Reborn,
            Order::Away(1),
            Order::Back(1),
            Order::Expire(7 << 32),
            Order::Timeout(7 << 32),
            Order::Buried(5),
            Order::Restart,
            Order::Anew,
            Order::Recover,
            Order::Nothing,
        ];
        for order in settled.into_iter().chain(others) {
            assert_eq!(Order::of(&order.command(writer)), (order, writer));
        }
    }
}
