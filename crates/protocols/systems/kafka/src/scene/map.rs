//! The controllers and brokers on the map.

use netsplit_sim::scene::{Flow, Group, NodeLabel, Note, Outline, Scene, Stripe, StripeCell, Tone};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use super::{FIRST_HUE, Snapshot};
use crate::{Broker, State};

/// The number of partitions that are drawn as stripes.
const MAX_STRIPES: u32 = 4;
/// More brokers than this do not fit in the single row that stripes need.
const MAX_STRIPED_BROKERS: u32 = 6;

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    for (node, member) in snapshot.cluster.nodes {
        let Some(controller) = member.controller() else { continue };
        let state = match controller.state {
            State::Active => text!("scene-kafka-active"),
            State::Prospective | State::Candidate => text!("scene-kafka-candidate"),
            State::Follower => String::new(),
        };
        scene.control.push(*node as u32);
        scene.labels.push(NodeLabel::new(*node as u32, text!("scene-kafka-controller")).state(state));
    }
    if snapshot.cluster.plan.config.partitions == 1 {
        draw_single_partition(snapshot, scene);
    } else {
        draw_partitions(snapshot, scene);
    }
}

fn draw_single_partition(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let partition = snapshot.partition(0);
    let group = Group::boxed("brokers", text!("scene-kafka-partition", number = 0))
        .note(text!("scene-kafka-replicas", count = partition.replicas.len()));
    scene.columns.push(group.nodes(0..snapshot.cluster.plan.brokers).circle());
    if !partition.isr.is_empty() {
        scene
            .outlines
            .push(Outline::new("isr", text!("scene-kafka-isr"), partition.isr.clone()).hue(FIRST_HUE));
    }
    for broker in snapshot.cluster.brokers() {
        let mark = match (broker.leads(0), partition.leader == Some(broker.id)) {
            (true, true) => Mark::Leader,
            (true, false) => Mark::LeaderInDoubt,
            (false, _) => Mark::None,
        };
        let epoch = broker.replicas.get(&0).map_or(0, |replica| replica.epoch);
        let label = NodeLabel::new(broker.id, text!("scene-kafka-broker")).hue(FIRST_HUE + epoch);
        scene.labels.push(label.state(role(snapshot, broker, 0)).mark(mark));
    }
    if let Some(leader) = partition.leader {
        let followers = partition.replicas.iter().filter(|node| **node != leader);
        scene.flows.extend(followers.map(|follower| Flow::new(leader, *follower)));
    }
}

fn draw_partitions(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let plan = snapshot.cluster.plan;
    let mut group = Group::boxed("brokers", text!("scene-kafka-brokers"))
        .note(text!("scene-kafka-partitions", count = plan.config.partitions))
        .nodes(0..plan.brokers);
    if plan.brokers <= MAX_STRIPED_BROKERS {
        group.stripes =
            (0..plan.config.partitions.min(MAX_STRIPES)).map(|number| stripe(snapshot, number)).collect();
    }
    for broker in snapshot.cluster.brokers() {
        let led = (0..plan.config.partitions).filter(|partition| broker.leads(*partition)).count();
        let state =
            match (snapshot.cluster.image.brokers[broker.id as usize].fenced, group.stripes.is_empty()) {
                (true, _) => Note::new(text!("scene-kafka-fenced"), Tone::Warning),
                (false, true) => text!("scene-kafka-leads", count = led).into(),
                (false, false) => Note::default(),
            };
        let label = NodeLabel::new(broker.id, text!("scene-kafka-broker"));
        scene.labels.push(label.state(state).hue(FIRST_HUE).mark(Mark::None));
    }
    scene.columns.push(group);
}

fn stripe(snapshot: &Snapshot<'_>, number: u32) -> Stripe {
    let partition = snapshot.partition(number);
    let brokers = partition.replicas.iter().filter_map(|node| snapshot.broker(*node));
    let cell =
        |broker: &Broker| StripeCell::new(broker.id, broker.leads(number), role(snapshot, broker, number));
    let name = snapshot.cluster.plan.name(number);
    Stripe::new(name.clone(), name, FIRST_HUE, brokers.map(cell).collect())
}

/// Describes a broker's part in a partition.
pub(super) fn role(snapshot: &Snapshot<'_>, broker: &Broker, number: u32) -> Note {
    let partition = snapshot.partition(number);
    let is_leader = partition.leader == Some(broker.id);
    if !partition.replicas.contains(&broker.id) {
        text!("scene-kafka-no-replica").into()
    } else if broker.leads(number) && !is_leader {
        Note::new(text!("scene-kafka-stale-leader"), Tone::Bad)
    } else if broker.leads(number) {
        text!("scene-kafka-leader").into()
    } else if !snapshot.context.is_up(broker.id) && partition.isr.contains(&broker.id) {
        Note::new(text!("scene-kafka-still-in-isr"), Tone::Warning)
    } else if snapshot.context.is_up(broker.id) && !broker.has_caught_up {
        Note::new(text!("scene-kafka-restarted"), Tone::Waiting)
    } else if partition.isr.contains(&broker.id) {
        text!("scene-kafka-follower").into()
    } else {
        Note::new(text!("scene-kafka-out-of-isr"), Tone::Warning)
    }
}
