//! Situations from which a cluster does not recover without an operator.

use netsplit_sim::node::NodeId;
use netsplit_sim::view::{Remedy, Text};

use super::broker::node_of;
use super::params::Partitions;
use super::{Broker, MAIN};

/// The action that stops and starts a broker (`rabbitmqctl stop_app`, then `start_app`).
pub(super) const RESTART: &str = "restart_broker";
/// The action that gives a broker with an alarm more memory or disk space.
pub(super) const ADD_CAPACITY: &str = "add_capacity";

/// The step that an operator has to take, given the brokers that are running.
pub(super) fn find(brokers: &[&Broker]) -> Option<Remedy> {
    let remedy = |id, action, broker: &Broker| Remedy {
        text: Text::new(id).with("broker", NodeId(broker.me)),
        action,
        node: Some(broker.me),
    };
    let partition_remedy =
        partitioned_broker(brokers).map(|broker| remedy("rabbitmq-remedy-partition", RESTART, broker));
    partition_remedy.or_else(|| {
        broker_with_stuck_alarm(brokers).map(|broker| remedy("rabbitmq-remedy-alarm", ADD_CAPACITY, broker))
    })
}

/// A broker that can reach the classic queue's broker again, but that Mnesia keeps partitioned from it.
fn partitioned_broker<'a>(brokers: &[&'a Broker]) -> Option<&'a Broker> {
    let home = brokers
        .iter()
        .find(|broker| broker.is_classic() && broker.leads(MAIN) && !broker.partition_state.paused)?;
    if home.plan.config.partitions == Partitions::Autoheal {
        return None;
    }
    let is_apart = |broker: &&Broker| {
        !broker.partition_state.paused
            && broker.partition_state.lost.contains(&home.me)
            && broker.peers.connected(home.me)
    };
    brokers.iter().copied().find(is_apart)
}

/// A broker whose alarm cannot clear, because there are no consumers or the alarm itself blocks their acknowledgements.
fn broker_with_stuck_alarm<'a>(brokers: &[&'a Broker]) -> Option<&'a Broker> {
    let alarmed_broker = brokers.iter().copied().find(|broker| broker.is_over_capacity())?;
    let leader = brokers.iter().find(|broker| broker.leads(MAIN))?;
    let fifo = &leader.queues[MAIN as usize].fifo;
    let is_blocked = |session: u64| brokers.iter().any(|broker| broker.gate.blocks(node_of(session)));
    let mut busy = fifo.consumers.iter().filter(|(_, consumer)| !consumer.held.is_empty());
    let is_deadlocked = fifo.unacknowledged() > 0 && busy.all(|(session, _)| is_blocked(*session));
    (leader.plan.config.consumers == 0 || is_deadlocked).then_some(alarmed_broker)
}
