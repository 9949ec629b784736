//! The messages between nodes. Those between a broker and a consumer have their AMQP 0-9-1 names.

use netsplit_sim::digest;

use super::alarm::Alarms;
use super::command::Settlement;
use super::fifo::Message;
use netsplit_parts::messages;
use netsplit_parts::raft::{Command, Raft};

messages! {
    /// Every message that is not part of Raft.
    pub enum BrokerMessage {
        /// A broker's heartbeat: its incarnation and restart count packed together, and its number of
        /// clients.
        NodeHeartbeat(u32, u32): Gossip HollowCircle "Node heartbeat" (heartbeat),
        /// A broker has raised or cleared a memory or disk alarm.
        ResourceAlarm(Alarms): Gossip Hexagon "Resource alarm",
        /// Forwards a command to the leader of this queue.
        QueueCommand(u32, Command): Append Hexagon "Queue command",
        /// Reports applied commands: queue, the receiving broker's incarnation, and the last command number.
        QueueCommandsApplied(u32, u32, u64): Append HollowTriangle "Queue commands done",
        /// Opens a consumer session with this prefetch limit.
        Consume(u64, u32): Client Diamond "basic.consume",
        Deliver(u64, Message): Data Square "basic.deliver",
        /// Acknowledges, requeues or rejects a message: session, message id, outcome.
        Settle(u64, u64, Settlement): Client Triangle "basic.ack",
        /// A consumer publishes a reply. True if it uses the connection on which it consumes.
        Publish(bool): Client Circle "basic.publish",
        /// Closes a session's connection, because the consumer crashed or the broker has dropped the session.
        Close(u64): Client Hexagon "Connection closed",
        /// Cancels a session, which gets no more deliveries.
        Cancel(u64): Client HollowTriangle "basic.cancel",
        /// A classic queue grants this publisher more credit.
        Credit(u64): Append HollowTriangle "Credit",
    }
}

messages! {
    /// A message between brokers, or between a broker and a consumer.
    pub enum Rabbit {
        Raft(u32, Raft): [Raft],
        /// Any other message.
        Broker(BrokerMessage): [BrokerMessage],
    } by hand
}

impl netsplit_sim::node::Message for Rabbit {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Raft(queue, message) => digest::of(&[u64::from(*queue), message.digest()]),
            Self::Broker(message) => message.digest(),
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            Self::Raft(_, message) => message.bytes(),
            Self::Broker(_) => 64,
        }
    }
}
