//! What nodes say to each other. What goes between a broker and a consumer has its name in AMQP 0-9-1.

use netsplit_sim::digest;

use super::fifo::Message;
use super::order::Verdict;
use super::room::Full;
use netsplit_parts::messages;
use netsplit_parts::raft::{Command, Raft};

messages! {
    /// All but the queues' logs.
    pub enum Talk {
        /// A broker lives: how often it has started, and how many clients it has.
        Beat(u32, u32): Gossip HollowCircle "Node heartbeat",
        /// A broker has too little room in memory or on disk, or enough again.
        Alarm(Full): Gossip Hexagon "Resource alarm",
        /// A command for the queue of this number, to the broker that leads it.
        Order(u32, Command): Append Hexagon "Queue command",
        /// The leader of a queue has done the commands of this life of a broker up to this number.
        Ordered(u32, u32, u64): Append HollowTriangle "Queue commands done",
        /// A consumer opens a session, and takes so many messages at most before it is done with one.
        Consume(u64, u32): Client Diamond "basic.consume",
        /// A message for a session.
        Deliver(u64, Message): Data Square "basic.deliver",
        /// A session is done with the message at this place.
        Settle(u64, u64, Verdict): Client Triangle "basic.ack",
        /// A consumer publishes an answer; whether it does so by the connection by which it consumes.
        Publish(bool): Client Circle "basic.publish",
        /// The connection of a session is closed: its process has ended, or the broker takes it for dead.
        Close(u64): Client Hexagon "Connection closed",
        /// A session gets nothing more.
        Cancel(u64): Client HollowTriangle "basic.cancel",
        /// A classic queue lets this publisher send more.
        Credit(u64): Append HollowTriangle "Credit",
    }
}

messages! {
    /// Between brokers and consumers.
    pub enum Rabbit {
        /// Of the log of the queue of this number.
        Raft(u32, Raft): [Raft],
        /// All else.
        Talk(Talk): [Talk],
    } by hand
}

impl netsplit_sim::node::Message for Rabbit {
    fn kind(&self) -> u8 {
        self.place()
    }

    fn digest(&self) -> u64 {
        match self {
            Self::Raft(queue, message) => digest::of(&[u64::from(*queue), message.digest()]),
            Self::Talk(talk) => talk.digest(),
        }
    }

    fn bytes(&self) -> u32 {
        match self {
            Self::Raft(_, message) => message.bytes(),
            Self::Talk(_) => 64,
        }
    }
}
