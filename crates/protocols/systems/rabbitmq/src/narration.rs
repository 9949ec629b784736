//! Says what the brokers and consumers are waiting for and what they decide. A quorum queue's replication is
//! [Raft's own](netsplit_parts::raft::narration).

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_parts::raft::narration::{self as raft, RaftSettings};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use crate::alarm::MAX_DISK_CHECK_INTERVAL;
use crate::broker::node_of;
use crate::detector::POLL_INTERVAL;
use crate::{
    Answers, Broker, Config, Consumer, DeadLetterStrategy, Delivery, Kind, MAIN, Member, NET_TICK_TIME,
    Partitions,
};

/// RabbitMQ does not let a queue configure its elections.
const RAFT: RaftSettings = RaftSettings::new(&[]);
/// Until this time, a broker may turn a consumer away because it has not heard from the other brokers yet.
const START_UP: Nanos = SECOND / 2;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Peak("unacknowledged"),
    Cost::Increase("redelivered"),
    Cost::Increase("repeated"),
]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let decision = Reason::decision;
    Some(match note.id {
        "rabbitmq-full" => decision(Decision::Refuse).setting("memory"),
        "rabbitmq-disk-full" => decision(Decision::Refuse).setting("disk_free_limit"),
        "rabbitmq-room" | "rabbitmq-disk-room" => decision(Decision::Recover),
        "rabbitmq-pauses" => decision(Decision::Refuse).adjustable("partitions").among(["khepri"]),
        "rabbitmq-rejoins" => decision(Decision::Repair).setting("partitions"),
        "rabbitmq-crashes" => decision(Decision::Reroute).setting("delivery_limit"),
        "rabbitmq-cancelled" => decision(Decision::Reroute).vary("ack_timeout").vary("away_timeout"),
        "rabbitmq-write-failed" => vary_storage(decision(Decision::Detect)),
        "rabbitmq-reloads" => decision(Decision::Recover).setting("delivery_mode"),
        // Neither the first election nor those of the dead-letter queue are news.
        _ if note.args.contains(&("term", Arg::Number(1))) => return None,
        _ if note.args.iter().any(|(name, _)| *name == Text::LABEL) => return None,
        _ => return raft::decide(note, &RAFT),
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members = context.servers::<Member>();
    let brokers = members.iter().filter_map(|(_, member)| member.broker()).collect();
    let cluster = Cluster { context, config: Config::of(context.settings()), brokers };
    reasons.extend(cluster.alarm());
    if cluster.config.kind == Kind::Quorum {
        reasons.extend(cluster.quorum_waits());
        let rule = Reason::standing_rule(Text::new("why-rabbitmq-rule-quorum"));
        reasons.push(rule.setting("kind"));
    } else {
        reasons.extend(cluster.classic_waits());
        reasons.push(Reason::standing_rule(Text::new("why-rabbitmq-rule-classic")).setting("kind"));
    }
    reasons
        .extend(members.iter().filter_map(|(node, member)| cluster.consumer_wait(*node, member.consumer()?)));
    reasons.extend(risks(&cluster.config));
}

fn risks(config: &Config) -> Vec<Reason> {
    let loss = |id| Reason::risk(Aspect::Durability, Text::new(id));
    let redelivery = Reason::risk(Aspect::Consistency, Text::new("why-rabbitmq-risk-redelivery"));
    let mut risks = vec![redelivery.explains(&["delivered_once", "in_order"])];
    let can_drop = config.poison > 0 || config.failure_limit() == Some(0);
    if can_drop && config.dead_lettering() != DeadLetterStrategy::AtLeastOnce {
        let risk =
            loss("why-rabbitmq-risk-dropped").explains(&["handled", "letters_kept"]).setting("letters");
        risks.push(risk.vary_together(["letters", "kind"]).among(["at_least_once", "quorum"]));
    }
    risks.push(match (config.kind, config.delivery_mode) {
        (Kind::Quorum, _) => loss("why-rabbitmq-risk-disks"),
        (Kind::Classic, Delivery::Persistent) => loss("why-rabbitmq-risk-no-fsync").adjustable("kind"),
        (Kind::Classic, Delivery::Transient) => {
            loss("why-rabbitmq-risk-transient").adjustable("delivery_mode").vary("kind")
        }
    });
    risks
}

/// Varies whether messages need a disk. Only a classic queue can keep them in memory.
fn vary_storage(reason: Reason) -> Reason {
    reason.vary_together(["delivery_mode", "kind"]).among(["transient", "classic"])
}

struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    config: Config,
    brokers: Vec<&'a Broker>,
}

impl<'a> Cluster<'a> {
    fn running(&self) -> impl Iterator<Item = &'a Broker> {
        self.brokers.iter().copied().filter(|broker| self.context.is_running(broker.me))
    }

    fn is_full(&self, broker: &Broker) -> bool {
        self.context.core.nodes[broker.me as usize].is_disk_full
    }

    /// Explains an alarm that blocks publishers, or one that the next disk check will raise.
    fn alarm(&self) -> Option<Reason> {
        let until_check = |wait: Reason, broker: &Broker| {
            let left = broker.capacity.next_disk_check.saturating_sub(self.context.status(broker.me).elapsed);
            wait.timer(broker.me, MAX_DISK_CHECK_INTERVAL.saturating_sub(left), MAX_DISK_CHECK_INTERVAL)
        };
        let Some((node, alarms)) = self.running().find_map(|broker| broker.gate.alarms.iter().next()) else {
            let broker = self.running().find(|broker| self.is_full(broker))?;
            return Some(until_check(Reason::tolerated(Text::new("why-rabbitmq-disk-check")), broker));
        };
        let broker = self.brokers.get(*node as usize)?;
        let has_space = self.context.is_running(*node) && !self.is_full(broker) && !broker.is_over_capacity();
        let wait = if alarms.memory {
            Reason::blocking(Text::new("why-rabbitmq-memory-alarm")).by([*node]).adjustable("memory")
        } else if has_space {
            until_check(Reason::blocking(Text::new("why-rabbitmq-stale-alarm")), broker)
        } else {
            Reason::blocking(Text::new("why-rabbitmq-disk-alarm")).by([*node]).adjustable("disk_free_limit")
        };
        let blocks_consumers = self.config.answers == Answers::SharedConnection;
        Some(if blocks_consumers { wait.vary("answers").among(["own"]) } else { wait })
    }

    /// Returns Raft's waits, with what RabbitMQ adds to them.
    fn quorum_waits(&self) -> Vec<Reason> {
        let replicas = self.brokers.iter().map(|broker| &broker.queues[MAIN as usize].replica);
        let adapt = |wait: Reason| match wait.text.id {
            "why-raft-unnoticed" => self.detector_wait(&wait.awaited).unwrap_or(wait),
            "why-raft-no-disks" | "why-raft-no-disks-to-vote" => vary_storage(wait),
            _ => wait,
        };
        raft::waits(replicas, self.context, &RAFT).into_iter().map(adapt).collect()
    }

    /// Counts down to the next poll of each follower that has not noticed the leader's silence.
    fn detector_wait(&self, leader: &[u32]) -> Option<Reason> {
        let leader = *leader.first()?;
        let unaware =
            self.running().filter(|it| it.peers.alive(leader) && !self.context.can_reach(leader, it.me));
        let wait = unaware.fold(Reason::blocking(Text::new("why-rabbitmq-detector")), |wait, broker| {
            let left = broker.next_poll.saturating_sub(self.context.status(broker.me).elapsed);
            wait.timer(broker.me, POLL_INTERVAL.saturating_sub(left), POLL_INTERVAL)
        });
        // A closed connection is noticed without a poll.
        (!wait.nodes.is_empty() && !self.context.refuses_connections(leader)).then(|| wait.awaiting([leader]))
    }

    fn classic_waits(&self) -> Vec<Reason> {
        let Some(host) = self.brokers.iter().find(|broker| broker.leads(MAIN)) else { return Vec::new() };
        let others = self.brokers.iter().filter(|broker| broker.me != host.me);
        let waits =
            self.host_wait(host).into_iter().chain(others.filter_map(|it| self.forwarder_wait(it, host)));
        waits.map(|wait| wait.with("host", NodeId(host.me))).collect()
    }

    /// Explains a fault of the broker that holds the classic queue.
    fn host_wait(&self, host: &Broker) -> Option<Reason> {
        let mut others = (0..self.context.core.nodes.len() as u32).filter(|node| *node != host.me);
        Some(if self.is_full(host) && self.config.delivery_mode == Delivery::Persistent {
            Reason::blocking(Text::new("why-rabbitmq-host-full")).adjustable("delivery_mode")
        } else if host.partition_state.paused || !others.any(|node| self.context.are_connected(host.me, node))
        {
            Reason::blocking(Text::new("why-rabbitmq-host-down")).adjustable("kind")
        } else if self.context.is_slow(host.me) {
            Reason::degrading(Text::new("why-rabbitmq-host-slow"))
        } else if self.context.core.nodes[host.me as usize].is_disk_stalled {
            Reason::tolerated(Text::new("why-rabbitmq-host-stalled"))
        } else {
            return None;
        })
    }

    /// Explains a fault of a broker that only forwards to the classic queue.
    fn forwarder_wait(&self, broker: &Broker, host: &Broker) -> Option<Reason> {
        let (context, node) = (self.context, broker.me);
        let wait = if !context.is_running(host.me) {
            return None;
        } else if !context.is_running(node)
            || context.core.nodes[node as usize].is_disk_stalled
            || context.is_slow(node)
        {
            Reason::tolerated(Text::new("why-rabbitmq-forwarder"))
        } else if !context.are_connected(node, host.me) {
            Reason::degrading(Text::new("why-rabbitmq-forwarder-cut"))
                .with("timeout", Arg::Time(NET_TICK_TIME))
        } else if self.config.partitions != Partitions::Khepri
            && broker.peers.connected(host.me)
            && broker.partition_state.lost.contains(&host.me)
        {
            Reason::degrading(Text::new("why-rabbitmq-mnesia")).adjustable("partitions").among(["khepri"])
        } else {
            return None;
        };
        Some(wait.by([node]))
    }

    fn consumer_wait(&self, node: u32, consumer: &Consumer) -> Option<Reason> {
        let context = self.context;
        let is_waiting = |since: &Nanos| {
            consumer.session.is_none()
                && context.is_running(node)
                && context.true_time(node, *since) > START_UP
        };
        if let Some(wait) = self.stuck_messages(node, consumer) {
            Some(wait)
        } else if let Some(since) = consumer.disconnected_at.filter(is_waiting) {
            let wait = Reason::tolerated(Text::new("why-rabbitmq-reconnect")).adjustable("recovery");
            Some(wait.timer(node, context.since(node, since), self.config.recovery))
        } else if !context.is_running(node) {
            Some(Reason::tolerated(Text::new("why-rabbitmq-consumer-gone")).by([node]))
        } else {
            let slow = || {
                Reason::degrading(Text::new("why-rabbitmq-slow-consumer")).by([node]).adjustable("prefetch")
            };
            context.is_slow(node).then(slow)
        }
    }

    /// Explains why the queue does not take back the messages of a consumer that cannot acknowledge them.
    fn stuck_messages(&self, node: u32, consumer: &Consumer) -> Option<Reason> {
        let leaders = self.running().filter(|broker| broker.leads(MAIN));
        let leader = leaders.max_by_key(|broker| broker.queues[MAIN as usize].replica.term)?;
        let mut sessions = leader.queues[MAIN as usize].fifo.consumers.iter();
        let (session, state) =
            sessions.find(|(session, it)| node_of(**session).0 == node && !it.held.is_empty())?;
        let (broker, context) = (state.broker, self.context);
        let is_connected = consumer.session == Some(*session) && context.are_connected(node, broker);
        let wait = match state.away {
            Some(since) if self.config.kind == Kind::Quorum => {
                let away = context.status(leader.me).clock.saturating_sub(since);
                let wait = Reason::degrading(Text::new("why-rabbitmq-consumer-away"));
                wait.timer(leader.me, away, self.config.away_timeout).adjustable("away_timeout")
            }
            // The queue is about to learn of the closed connection.
            _ if context.refuses_connections(node) || context.refuses_connections(broker) => return None,
            _ if state.canceled || is_connected && context.are_connected(broker, leader.me) => return None,
            _ => Reason::degrading(Text::new("why-rabbitmq-consumer-silent")).adjustable("prefetch"),
        };
        Some(wait.awaiting([node]).with("count", state.held.len() as u64).with("broker", NodeId(broker)))
    }
}
