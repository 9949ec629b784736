//! The waits of partitions: for a leader, for a follower, or for enough in-sync replicas.

use netsplit_parts::narration::Reason;
use netsplit_sim::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::rules::{about_session, vary_leader_acks, vary_replication};
use super::{Cluster, about_nodes};
use crate::leader::FollowerState;
use crate::{Acks, Controller, Partition};

/// A healthy follower catches up much more often than this.
const LATE_FOLLOWER: Nanos = 2 * SECOND;

impl Cluster<'_> {
    /// Returns what keeps partitions from committing. A lost leader matters more than a lost follower.
    pub(super) fn partition_waits(&self) -> Vec<Reason> {
        let count = self.plan.config.partitions;
        let mut waits = Vec::new();
        for numbers in [0..count, count..self.image.partitions.len() as u32] {
            let is_topic = numbers.start == 0;
            let of_leader = numbers.clone().find_map(|number| self.leader_wait(number));
            let of_followers = numbers.into_iter().find_map(|number| self.replication_wait(number));
            // Producers do not depend on the internal topics.
            let limit = |wait: Reason| if is_topic { wait } else { wait.at_most_degrading() };
            waits.extend(of_leader.into_iter().chain(of_followers).map(limit));
        }
        waits.extend(self.silent_follower());
        waits
    }

    /// Names the leaders whose producers wait for a follower that the controller has yet to fence.
    fn silent_follower(&self) -> Option<Reason> {
        self.active.filter(|_| self.plan.config.acks == Acks::All)?;
        let stuck = (0..self.plan.config.partitions).filter_map(|number| {
            let leader = self.partition(number).leader.filter(|leader| !self.is_silent(*leader))?;
            let (follower, _) = self.stuck_follower(number, leader)?;
            self.is_silent(follower).then_some((leader, follower))
        });
        let stuck: Vec<(u32, u32)> = stuck.collect();
        let (_, follower) = *stuck.first()?;
        let leaders = (0..self.plan.brokers).filter(|broker| stuck.contains(&(*broker, follower)));
        Some(Reason::degrading(Text::new("why-kafka-silent-follower")).by(leaders).awaiting([follower]))
    }

    fn leader_wait(&self, number: u32) -> Option<Reason> {
        let partition = self.partition(number);
        let wait = match partition.leader {
            None => self.leaderless(partition),
            Some(leader) if self.is_silent(leader) => match self.active {
                Some(active) => {
                    let case = if partition.isr.len() > 1 { "leader" } else { "other" };
                    self.session_wait(Reason::blocking, active, leader, case)
                }
                None => self.controllers_wait(Reason::blocking, leader),
            },
            Some(leader) if !self.context.can_sync(leader) && !self.broker(leader)?.leads(number) => {
                Reason::blocking(Text::new("why-kafka-stalled-takeover")).by([leader])
            }
            Some(_) => return None,
        };
        Some(wait.with("partition", self.plan.name(number)))
    }

    fn leaderless(&self, partition: &Partition) -> Reason {
        let is_eligible = |broker: &u32| {
            let is_last_resort = partition.elr.is_empty() && partition.last == Some(*broker);
            self.plan.config.unclean
                || partition.isr.contains(broker)
                || partition.elr.contains(broker)
                || is_last_resort
        };
        let wait = Reason::blocking(Text::new("why-kafka-leaderless"))
            .awaiting(partition.replicas.iter().copied().filter(is_eligible))
            .with("unclean", if self.plan.config.unclean { "on" } else { "off" });
        vary_replication(wait.adjustable("unclean"), &self.plan.config)
    }

    /// Explains why a working leader cannot advance its high watermark.
    fn replication_wait(&self, number: u32) -> Option<Reason> {
        let partition = self.partition(number);
        let leader = partition.leader.filter(|leader| !self.is_silent(*leader))?;
        let waits_for_isr = self.plan.config.acks == Acks::All || number >= self.plan.config.partitions;
        let kind = if waits_for_isr { Reason::blocking } else { Reason::degrading };
        let wait = if partition.isr.len() < self.plan.min_isr_of(number) {
            let id = if waits_for_isr { "why-kafka-min-isr" } else { "why-kafka-min-isr-hidden" };
            self.below_minimum(kind(Text::new(id)), number, leader)
        } else {
            let (follower, lag) = self.stuck_follower(number, leader)?;
            match self.active {
                None => self.controllers_wait(kind, follower),
                Some(active) if self.is_silent(follower) => self.session_wait(
                    kind,
                    active,
                    follower,
                    if waits_for_isr { "follower" } else { "watermark" },
                ),
                Some(_) => {
                    let limit = self.plan.config.lag;
                    let wait =
                        kind(Text::new("why-kafka-lag")).awaiting([follower]).timer(leader, lag, limit);
                    vary_leader_acks(wait.with("check", Arg::Time(limit / 2)).adjustable("lag"))
                }
            }
        };
        Some(wait.with("partition", self.plan.name(number)))
    }

    fn below_minimum(&self, wait: Reason, number: u32, leader: u32) -> Reason {
        let is_transaction_log = number == self.plan.transaction_partition();
        let setting = if is_transaction_log { "transaction_min_insync" } else { "min_insync" };
        vary_leader_acks(self.count_isr(wait, number, leader).adjustable(setting))
    }

    /// Returns a member of the ISR that does not keep up, and the time since it last did.
    fn stuck_follower(&self, number: u32, leader: u32) -> Option<(u32, Nanos)> {
        let replica = self.broker(leader)?.replicas.get(&number)?;
        let in_isr = |it: &&FollowerState| self.partition(number).isr.contains(&it.node);
        replica.lead.as_ref()?.followers.iter().filter(in_isr).find_map(|follower| {
            let lag = self.context.since(leader, follower.last_caught_up?);
            let is_late = lag > LATE_FOLLOWER || !self.context.are_connected(leader, follower.node);
            // A follower that lacks nothing stays in the ISR for as long as it has a session.
            let is_stuck = !self.is_serving(follower.node) || is_late && follower.end < replica.log.end();
            is_stuck.then_some((follower.node, lag))
        })
    }

    /// Counts down a silent broker's session. `case` selects the sentence about the consequences.
    fn session_wait(&self, kind: fn(Text) -> Reason, active: &Controller, broker: u32, case: &str) -> Reason {
        let has_restarted = self.context.is_running(broker) && !self.is_serving(broker);
        let silence = self.context.since(active.id.0, active.last_heartbeats[broker as usize]);
        let wait = kind(Text::new("why-kafka-session"))
            .awaiting([broker])
            .timer(active.id.0, silence, self.plan.config.session)
            .with("case", if has_restarted { "restarted" } else { case });
        about_session(wait)
    }

    /// Says that a broker keeps its role because no controller can change the metadata.
    fn controllers_wait(&self, kind: fn(Text) -> Reason, broker: u32) -> Reason {
        let wait = if self.has_majority() {
            kind(Text::new("why-kafka-awaits-controller"))
        } else {
            self.count_controllers(kind(Text::new("why-kafka-awaits-majority"))).vary("controllers")
        };
        wait.with("broker", NodeId(broker))
    }

    /// Explains the faults of brokers that do not stop any partition.
    pub(super) fn broker_waits(&self) -> impl Iterator<Item = Reason> {
        let brokers = || 0..self.plan.brokers;
        let in_isr = |broker: &u32| {
            self.is_serving(*broker) && self.image.partitions.iter().any(|it| it.isr.contains(broker))
        };
        let silent = self.active.zip(brokers().find(|broker| self.is_silent(*broker)));
        let (slow_leaders, slow_followers): (Vec<u32>, Vec<u32>) = brokers()
            .filter(|broker| self.context.is_slow(*broker))
            .filter(in_isr)
            .partition(|broker| self.image.partitions.iter().any(|it| it.leader == Some(*broker)));
        let stalled = brokers()
            .filter(|broker| self.context.core.nodes[*broker as usize].is_disk_stalled)
            .filter(in_isr);
        let waits = [
            silent.map(|(active, broker)| self.session_wait(Reason::tolerated, active, broker, "other")),
            (0..self.plan.config.partitions).find_map(|number| self.reduced_isr(number)),
            about_nodes(
                Reason::degrading(Text::new("why-kafka-slow-leader")).setting("session"),
                slow_leaders.into_iter(),
            ),
            about_nodes(
                Reason::degrading(Text::new("why-kafka-slow-broker")).adjustable("lag"),
                slow_followers.into_iter(),
            ),
            about_nodes(Reason::tolerated(Text::new("why-kafka-stalled-broker")), stalled),
        ];
        waits.into_iter().flatten()
    }

    fn reduced_isr(&self, number: u32) -> Option<Reason> {
        let partition = self.partition(number);
        let leader = partition.leader.filter(|leader| self.is_serving(*leader))?;
        (self.plan.min_isr()..partition.replicas.len()).contains(&partition.isr.len()).then(|| {
            let wait = Reason::tolerated(Text::new("why-kafka-reduced-isr")).setting("min_insync");
            self.count_isr(wait, number, leader).with("partition", self.plan.name(number))
        })
    }

    /// Adds the size of a partition's ISR, and names the replicas outside it.
    fn count_isr(&self, wait: Reason, number: u32, leader: u32) -> Reason {
        let Partition { replicas, isr, .. } = self.partition(number);
        wait.by([leader])
            .awaiting(replicas.iter().copied().filter(|broker| !isr.contains(broker)))
            .tally(isr.len() as u64, self.plan.min_isr_of(number) as u64)
            .with("total", replicas.len() as u64)
    }

    /// Whether a broker still has a session, although its heartbeats have stopped.
    pub(super) fn is_silent(&self, broker: u32) -> bool {
        let is_heard = self.active.is_none_or(|active| self.context.can_reach(broker, active.id.0));
        !(self.is_fenced(broker) || self.is_serving(broker) && is_heard)
    }

    pub(super) fn partition(&self, number: u32) -> &Partition {
        &self.image.partitions[number as usize]
    }
}
