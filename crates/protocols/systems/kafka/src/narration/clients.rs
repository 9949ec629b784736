//! The waits of producers and consumers.

use netsplit_parts::narration::Reason;
use netsplit_sim::NodeId;
use netsplit_sim::view::{Arg, Text};

use super::rules::about_member_session;
use super::{Cluster, about_nodes};
use crate::coordinator::{TransactionState, producer_of};
use crate::{Acks, Broker, Consumer, Producer, REQUEST_TIMEOUT, Sharing, Stage};

/// Only this many producers are examined, because each takes a pass over the partitions.
const MAX_PRODUCERS: usize = 32;

impl Cluster<'_> {
    pub(super) fn client_waits(&self) -> Vec<Reason> {
        let producers = self.members().filter_map(|(node, member)| Some((node, member.producer()?)));
        let mut producers = producers.take(MAX_PRODUCERS).filter(|(node, _)| self.is_online(*node));
        let mut waits = Vec::from_iter(producers.find_map(|(node, it)| self.producer_wait(node, it)));
        let consumers = || self.members().filter_map(|(node, member)| Some((node, member.consumer()?)));
        waits.extend(consumers().filter_map(|(node, it)| self.consumer_wait(node, it)));
        waits.extend(consumers().find_map(|(node, _)| self.open_transaction(node)));
        waits.extend(self.rebalance());
        if self.is_any_broker_running() {
            let readers =
                self.members().filter(|(_, member)| member.reader().is_some()).map(|(node, _)| node);
            let impaired =
                readers.filter(|node| !self.is_online(*node) || self.context.has_slow_fault(*node));
            waits.extend(about_nodes(Reason::tolerated(Text::new("why-kafka-reader")), impaired));
        }
        waits
    }

    /// Explains why a producer's records do not reach a leader that works.
    fn producer_wait(&self, node: u32, producer: &Producer) -> Option<Reason> {
        let is_deposed = |broker: u32| self.is_fenced(broker) && !self.context.refuses_connections(broker);
        let misrouted = || (0..self.plan.config.partitions).find_map(|it| self.misrouted(node, producer, it));
        let acknowledges =
            |broker: u32| self.plan.config.acks == Acks::Leader && self.context.are_connected(node, broker);
        match producer.requests_in_flight().find(|(broker, _)| is_deposed(*broker) && !acknowledges(*broker))
        {
            Some((broker, sent_at)) => {
                let wait = Reason::blocking(Text::new("why-kafka-request")).awaiting([broker]);
                Some(wait.timer(node, self.context.since(node, sent_at), REQUEST_TIMEOUT))
            }
            None => misrouted(),
        }
    }

    fn misrouted(&self, node: u32, producer: &Producer, number: u32) -> Option<Reason> {
        let leader = self.partition(number).leader.filter(|leader| self.is_serving(*leader))?;
        let (cached, acks) = (producer.metadata.leader(number), self.plan.config.acks);
        let is_zombie = |old: u32| {
            let still_leads = self.broker(old).is_some_and(|it| it.leads(number));
            still_leads && self.context.are_connected(node, old)
        };
        let wait = match cached {
            Some(old) if old == leader && self.context.are_connected(node, leader) => return None,
            Some(old) if old == leader => Reason::blocking(Text::new("why-kafka-unreachable-leader")),
            Some(old) if acks == Acks::None || acks == Acks::Leader && is_zombie(old) => {
                let id = if acks == Acks::None { "why-kafka-blind-producer" } else { "why-kafka-old-leader" };
                Reason::degrading(Text::new(id)).awaiting([old]).adjustable("acks").among(["all"])
            }
            None if producer.has_backlog(number) && !self.context.are_connected(node, leader) => {
                Reason::blocking(Text::new("why-kafka-unreachable-leader"))
            }
            _ if producer.has_backlog(number) => Reason::blocking(Text::new("why-kafka-stale-metadata")),
            _ => return None,
        };
        Some(wait.by([node]).with("leader", NodeId(leader)).with("partition", self.plan.name(number)))
    }

    fn consumer_wait(&self, node: u32, consumer: &Consumer) -> Option<Reason> {
        let degrading = |id| Some(Reason::degrading(Text::new(id)).by([node]));
        let is_offline = !self.is_online(node) && self.is_any_broker_running();
        let is_assigned = self.plan.config.sharing == Sharing::ManualAssignment;
        if let Some(wait) = self.member_session(node, consumer, is_offline) {
            Some(wait)
        } else if is_offline && !is_assigned {
            Some(Reason::tolerated(Text::new("why-kafka-member-gone")).by([node]))
        } else if consumer.positions.is_empty() {
            None
        } else if is_offline {
            let wait = degrading("why-kafka-consumer-gone")?.setting("sharing");
            Some(wait.vary_together(["sharing", "member_session"]).among(["cooperative"]))
        } else if self.context.core.nodes[node as usize].is_disk_full {
            degrading("why-kafka-consumer-full")
        } else if self.context.is_slow(node) {
            degrading("why-kafka-slow-consumer")
        } else {
            self.unanswered_fetch(node, consumer)
        }
    }

    /// Finds a broker that leaves a consumer's fetches unanswered, unless the controller is about to fence it.
    fn unanswered_fetch(&self, node: u32, consumer: &Consumer) -> Option<Reason> {
        let hangs =
            |broker| !self.context.are_connected(node, broker) && !self.context.refuses_connections(broker);
        let mut leaders = consumer.positions.keys().filter_map(|number| consumer.metadata.leader(*number));
        let broker = leaders.find(|broker| hangs(*broker) && !self.is_silent(*broker))?;
        let wait = Reason::degrading(Text::new("why-kafka-fetch")).by([node]).awaiting([broker]);
        Some(wait.with("timeout", Arg::Time(REQUEST_TIMEOUT)))
    }

    /// Counts down the session of a group member that is offline, or of its previous process.
    fn member_session(&self, node: u32, consumer: &Consumer, is_offline: bool) -> Option<Reason> {
        let coordinator = self.coordinator(self.plan.offsets_partition())?;
        let group = coordinator.group(consumer.group_id);
        let previous = group.dead_members.iter().find(|(dead, _)| dead.0 == node).map(|(_, member)| member);
        let is_silent = is_offline || !self.context.can_reach(node, coordinator.id);
        let member =
            previous.or(group.members.get(&NodeId(node)).filter(|it| is_silent && !it.is_waiting))?;
        let silence = self.context.since(coordinator.id, member.last_heartbeat);
        let wait = Reason::degrading(Text::new("why-kafka-member-session"))
            .awaiting([node])
            .timer(coordinator.id, silence, self.plan.config.member_session)
            .with("case", if previous.is_some() { "restarted" } else { "silent" });
        Some(about_member_session(wait, &self.plan.config))
    }

    fn rebalance(&self) -> Option<Reason> {
        let coordinator = self.coordinator(self.plan.offsets_partition())?;
        let group = Some(&coordinator.group)
            .filter(|it| it.stage == Stage::PreparingRebalance && it.generation > 0)?;
        let late = group.members.iter().filter(|(_, member)| !member.is_waiting).map(|(node, _)| node.0);
        let protocol = if self.plan.config.sharing == Sharing::Eager { "eager" } else { "cooperative" };
        let wait = Reason::degrading(Text::new("why-kafka-rebalance")).with("protocol", protocol);
        about_nodes(wait.adjustable("sharing").among(["cooperative"]), late)
    }

    /// Counts down the transaction that an offline consumer has left open.
    fn open_transaction(&self, node: u32) -> Option<Reason> {
        let coordinator = self.coordinator(self.plan.transaction_partition())?;
        let transaction = coordinator.transactions.get(&producer_of(NodeId(node)))?;
        (transaction.state == TransactionState::Ongoing && !self.is_online(node)).then(|| {
            let age = self.context.since(coordinator.id, transaction.started_at);
            let wait = Reason::degrading(Text::new("why-kafka-open-transaction")).awaiting([node]);
            wait.timer(coordinator.id, age, self.plan.config.transaction).adjustable("transaction")
        })
    }

    /// Returns the working leader of an internal partition, if the cluster has that partition.
    fn coordinator(&self, number: u32) -> Option<&Broker> {
        let leader = self.image.partitions.get(number as usize)?.leader?;
        self.broker(leader).filter(|it| it.leads(number) && self.is_serving(leader))
    }

    fn is_any_broker_running(&self) -> bool {
        (0..self.plan.brokers).any(|broker| self.context.is_running(broker))
    }
}
