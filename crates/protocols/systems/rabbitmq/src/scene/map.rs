//! The map: brokers with their roles and alarms, and the connections of publishers and consumers.

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_value, is_readable};
use netsplit_parts::raft::Role;
use netsplit_sim::scene::{Flow, FlowKind, Group, NodeLabel, Note, Quorum, Scene, Tone, count, duration};
use netsplit_sim::text;

use super::{HUE, Snapshot};
use crate::{Broker, Consumer, Delivery, Kind, MAIN};

/// The fewest messages that fill the picture of an unlimited buffer.
const MIN_BUFFER_SCALE: u64 = 8;

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    for (node, client) in snapshot.publishers {
        draw_publisher(snapshot, *node as u32, client, scene);
    }
    scene.columns.push(queue_box(snapshot).nodes(0..snapshot.plan.brokers).circle().quorum(Quorum::Majority));
    for broker in &snapshot.brokers {
        let label = NodeLabel::new(broker.me, text!("scene-rabbitmq-broker"));
        let label = label.state(broker_state(snapshot, broker));
        scene.labels.push(label.hue(hue_of_term(broker.queues[MAIN as usize].replica.term)));
        let host = snapshot.plan.declaring_broker(MAIN);
        if broker.is_classic() && broker.partition_state.lost.contains(&host) {
            scene.flows.push(Flow::new(broker.me, host).kind(FlowKind::Stopped).tone(Tone::Bad));
        }
    }
    if !snapshot.consumers.is_empty() {
        let nodes = snapshot.consumers.iter().map(|(node, _)| *node);
        scene.columns.push(consumer_box(snapshot).nodes(nodes));
    }
    for (node, consumer) in &snapshot.consumers {
        let mut label = NodeLabel::new(*node, text!("scene-rabbitmq-consumer")).card(true);
        // Without a prefetch limit, a buffer is drawn as a share of all the messages that consumers hold.
        let held_by = |node: u32| snapshot.held_by(node).count() as u64;
        let capacity = match consumer.prefetch() {
            0 => snapshot.consumers.iter().map(|(node, _)| held_by(*node)).sum::<u64>().max(MIN_BUFFER_SCALE),
            limit => limit.into(),
        };
        label.size = Some((held_by(*node) * 100).div_ceil(capacity).min(100) as u8);
        label.quantity = count(held_by(*node));
        scene.labels.push(label.state(consumer_state(snapshot, *node, consumer)));
        scene.flows.extend(consumer_flow(snapshot, *node, consumer));
    }
}

/// Returns a Raft term's color. The first term has the color of messages.
pub(super) fn hue_of_term(term: u64) -> u32 {
    HUE + term.saturating_sub(1) as u32
}

fn queue_box(snapshot: &Snapshot<'_>) -> Group {
    let config = &snapshot.plan.config;
    let (label, note) = match (config.kind, config.delivery_mode) {
        (Kind::Quorum, _) if config.waiting > 0 => (
            text!("scene-rabbitmq-quorum"),
            text!("scene-rabbitmq-preloaded", count = count(config.waiting.into())),
        ),
        (Kind::Quorum, _) => {
            (text!("scene-rabbitmq-quorum"), text!("scene-rabbitmq-replicas", count = snapshot.plan.brokers))
        }
        (Kind::Classic, Delivery::Persistent) => {
            (text!("scene-rabbitmq-classic"), text!("scene-rabbitmq-persistent"))
        }
        (Kind::Classic, Delivery::Transient) => {
            (text!("scene-rabbitmq-classic"), text!("scene-rabbitmq-transient"))
        }
    };
    Group::boxed("queue", label).note(note)
}

fn consumer_box(snapshot: &Snapshot<'_>) -> Group {
    let note = match snapshot.common_prefetch() {
        None => String::new(),
        Some(0) => text!("scene-rabbitmq-no-limit"),
        Some(limit) => text!("scene-rabbitmq-limit", limit = count(limit.into())),
    };
    Group::boxed("consumers", text!("scene-rabbitmq-consumers")).note(note)
}

fn broker_state(snapshot: &Snapshot<'_>, broker: &Broker) -> Note {
    match (broker.gate.alarms.get(&broker.me), broker.free_disk_mb()) {
        (Some(alarm), _) if alarm.memory => Note::new(text!("scene-rabbitmq-memory-alarm"), Tone::Bad),
        (Some(_), Some(free)) => {
            Note::new(text!("scene-rabbitmq-disk-alarm-free", free = count(free)), Tone::Bad)
        }
        (Some(_), None) => Note::new(text!("scene-rabbitmq-disk-alarm"), Tone::Bad),
        (None, Some(free)) => text!("scene-rabbitmq-free", free = count(free)).into(),
        (None, None) => role(snapshot, broker),
    }
}

/// Describes a broker's part in the main queue.
pub(super) fn role(snapshot: &Snapshot<'_>, broker: &Broker) -> Note {
    let context = snapshot.context;
    if broker.is_classic() {
        let host = snapshot.plan.declaring_broker(MAIN);
        return match (broker.me == host, broker.partition_state.lost.contains(&host)) {
            _ if broker.partition_state.paused => {
                Note::new(text!("scene-rabbitmq-self-paused"), Tone::Warning)
            }
            (true, _) => text!("scene-rabbitmq-host").into(),
            (false, true) => {
                Note::new(text!("scene-rabbitmq-gave-up", broker = context.name(host)), Tone::Bad)
            }
            (false, false) => text!("scene-rabbitmq-forwards", broker = context.name(host)).into(),
        };
    }
    let reachable = (0..snapshot.plan.brokers).filter(|peer| context.can_reach(broker.me, *peer)).count();
    match broker.queues[MAIN as usize].replica.role {
        Role::Leader if reachable * 2 > snapshot.brokers.len() => text!("scene-rabbitmq-leader").into(),
        Role::Leader => Note::new(text!("scene-rabbitmq-no-majority"), Tone::Warning),
        Role::Follower => text!("scene-rabbitmq-follower").into(),
        Role::PreCandidate | Role::Candidate => Note::new(text!("scene-rabbitmq-candidate"), Tone::Waiting),
    }
}

fn blocked_flow(node: u32, broker: u32) -> Flow {
    Flow::new(node, broker).id("blocked").kind(FlowKind::Stopped).tone(Tone::Bad)
}

fn draw_publisher(snapshot: &Snapshot<'_>, node: u32, client: &Client, scene: &mut Scene) {
    let activity = client.activity(snapshot.context.status(node).elapsed);
    let blocked_at = snapshot.blocked_at(node);
    let confirmed = match client.latest_result() {
        Some((message, _)) if is_readable() => {
            text!("scene-rabbitmq-confirmed-value", value = format_value(message.value))
        }
        _ => text!("scene-rabbitmq-confirmed"),
    };
    let state = match activity.tone {
        _ if blocked_at.is_some() => Note::new(text!("scene-rabbitmq-blocked"), Tone::Bad),
        Tone::Good => Note::new(confirmed, Tone::Good),
        Tone::Waiting => Note::new(text!("scene-rabbitmq-awaits-confirm"), Tone::Waiting),
        _ => activity,
    };
    scene.labels.push(NodeLabel::new(node, text!("scene-rabbitmq-publisher")).state(state));
    scene.flows.extend(blocked_at.map(|broker| blocked_flow(node, broker)));
}

fn consumer_state(snapshot: &Snapshot<'_>, node: u32, consumer: &Consumer) -> Note {
    if snapshot.blocked_at(node).is_some() {
        return Note::new(text!("scene-rabbitmq-acks-blocked"), Tone::Bad);
    }
    match (consumer.session, consumer.work, snapshot.hoarded_work(node, consumer)) {
        (None, ..) => match *consumer.crashed_on {
            Some(message) => Note::new(text!("scene-rabbitmq-crashed-on", message = message), Tone::Bad),
            None => text!("scene-rabbitmq-not-subscribed").into(),
        },
        (Some(current), Some((session, message)), _) if session != current => {
            Note::new(text!("scene-rabbitmq-timed-out", message = message.place), Tone::Bad)
        }
        (_, Some(_), Some(work)) => {
            Note::new(text!("scene-rabbitmq-backlog", time = duration(work)), Tone::Warning)
        }
        (_, Some((_, message)), None) => text!("scene-rabbitmq-working", message = message.place).into(),
        (_, None, _) if consumer.processed == 0 && snapshot.fifo.is_some_and(|fifo| fifo.waiting() == 0) => {
            Note::new(text!("scene-rabbitmq-nothing-ready"), Tone::Waiting)
        }
        (_, None, _) if consumer.processed == 0 => Note::new(text!("scene-rabbitmq-idle"), Tone::Waiting),
        (_, None, _) => {
            Note::new(text!("scene-rabbitmq-processed", count = count(consumer.processed)), Tone::Good)
        }
    }
}

fn consumer_flow(snapshot: &Snapshot<'_>, node: u32, consumer: &Consumer) -> Option<Flow> {
    if let Some(broker) = snapshot.blocked_at(node) {
        return Some(blocked_flow(node, broker).label(text!("scene-rabbitmq-acks-unread")));
    }
    let flow = consumer.session.map(|_| Flow::new(consumer.broker, node))?;
    let has_received = consumer.processed > 0 || consumer.work.is_some();
    Some(if has_received { flow } else { flow.kind(FlowKind::Heartbeat) })
}
