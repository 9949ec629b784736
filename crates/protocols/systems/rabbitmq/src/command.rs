//! The commands in a queue's log.

use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::NodeId;

use netsplit_parts::raft::Command;

/// How a consumer settles a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Settlement {
    /// The message was processed (`basic.ack`).
    Ack,
    /// The message is requeued (`basic.nack`), which does not count toward the delivery limit.
    Requeue,
    /// The message is discarded or dead-lettered (`basic.reject`, without requeue).
    Reject,
    /// The message is requeued as a failed delivery (`basic.reject`, with requeue; rabbitmq-server#15387).
    Failed,
}

/// A queue command. Consumers are identified by session, and messages by id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CommandKind {
    Enqueue {
        key: u64,
        value: u64,
    },
    /// Subscribes a session with this prefetch limit.
    Checkout {
        session: u64,
        prefetch: u32,
    },
    Settle {
        session: u64,
        message_id: u64,
        verdict: Settlement,
    },
    /// This session's connection has closed.
    Down(u64),
    /// The sending broker has restarted, so its earlier consumers are gone.
    BrokerRestarted,
    /// The leader cannot reach this broker.
    NodeDown(u32),
    /// The leader can reach this broker again.
    NodeUp(u32),
    /// This session's broker has been unreachable for too long.
    Expire(u64),
    /// A consumer has exceeded the consumer timeout. It is canceled, and its overdue messages return to the queue.
    Timeout(u64),
    /// The dead-letter queue has confirmed this message.
    DeadLetterConfirmed(u64),
    /// A classic queue's broker has restarted, which loses the transient messages.
    DropTransient,
    /// A classic queue's broker has lost its disk, including the initial messages.
    DiskLost,
    /// A classic queue starts. It has no consumers, and does not know which commands it has missed.
    Recover,
    /// A no-op that replaces an abandoned command.
    NoOp,
}

/// A command's sender and sequence number, which let the queue detect duplicates and gaps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sender {
    pub broker: u32,
    pub incarnation: u32,
    /// The sequence number per queue, starting at 1. Commands that the leader generates itself have 0.
    pub number: u64,
}

impl CommandKind {
    /// Encodes the command for the log.
    pub(crate) fn encode(self, sender: Sender) -> Command {
        let (tag, key, value) = match self {
            Self::Enqueue { key, value } => (0, key, value),
            Self::Checkout { session, prefetch } => (1, session, u64::from(prefetch)),
            Self::Settle { session, message_id, verdict: Settlement::Ack } => (2, session, message_id),
            Self::Settle { session, message_id, verdict: Settlement::Requeue } => (3, session, message_id),
            Self::Settle { session, message_id, verdict: Settlement::Reject } => (4, session, message_id),
            Self::Down(session) => (5, session, 0),
            Self::BrokerRestarted => (6, 0, 0),
            Self::NodeDown(broker) => (7, u64::from(broker), 0),
            Self::NodeUp(broker) => (8, u64::from(broker), 0),
            Self::Expire(session) => (9, session, 0),
            Self::Timeout(session) => (10, session, 0),
            Self::DeadLetterConfirmed(message_id) => (11, message_id, 0),
            Self::DropTransient => (12, 0, 0),
            Self::DiskLost => (13, 0, 0),
            Self::NoOp => (14, 0, 0),
            Self::Recover => (15, 0, 0),
            Self::Settle { session, message_id, verdict: Settlement::Failed } => (16, session, message_id),
        };
        let function = if tag == 0 { Function::Publish } else { Function::Deliver };
        let operation = Operation { number: sender.number, function, key, value, expected: 0 };
        Command { client: NodeId(sender.broker), operation, tag: u64::from(sender.incarnation) << 8 | tag }
    }

    /// Decodes a log command and its sender.
    pub(crate) fn decode(command: &Command) -> (Self, Sender) {
        let Operation { number, key, value, .. } = command.operation;
        let command_kind = match command.tag & 0xff {
            0 => Self::Enqueue { key, value },
            1 => Self::Checkout { session: key, prefetch: value as u32 },
            2 => Self::Settle { session: key, message_id: value, verdict: Settlement::Ack },
            3 => Self::Settle { session: key, message_id: value, verdict: Settlement::Requeue },
            4 => Self::Settle { session: key, message_id: value, verdict: Settlement::Reject },
            5 => Self::Down(key),
            6 => Self::BrokerRestarted,
            7 => Self::NodeDown(key as u32),
            8 => Self::NodeUp(key as u32),
            9 => Self::Expire(key),
            10 => Self::Timeout(key),
            11 => Self::DeadLetterConfirmed(key),
            12 => Self::DropTransient,
            13 => Self::DiskLost,
            15 => Self::Recover,
            16 => Self::Settle { session: key, message_id: value, verdict: Settlement::Failed },
            _ => Self::NoOp,
        };
        (command_kind, Sender { broker: command.client.0, incarnation: (command.tag >> 8) as u32, number })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_survive_encoding_and_decoding() {
        let sender = Sender { broker: 2, incarnation: 3, number: 9 };
        let verdicts = [Settlement::Ack, Settlement::Requeue, Settlement::Reject, Settlement::Failed];
        let settled =
            verdicts.map(|verdict| CommandKind::Settle { session: 7 << 32, message_id: 5, verdict });
        let others = [
            CommandKind::Enqueue { key: 1, value: 2 },
            CommandKind::Checkout { session: 7 << 32, prefetch: 10 },
            CommandKind::Down(7 << 32),
            CommandKind::BrokerRestarted,
            CommandKind::NodeDown(1),
            CommandKind::NodeUp(1),
            CommandKind::Expire(7 << 32),
            CommandKind::Timeout(7 << 32),
            CommandKind::DeadLetterConfirmed(5),
            CommandKind::DropTransient,
            CommandKind::DiskLost,
            CommandKind::Recover,
            CommandKind::NoOp,
        ];
        for command_kind in settled.into_iter().chain(others) {
            assert_eq!(CommandKind::decode(&command_kind.encode(sender)), (command_kind, sender));
        }
    }
}
