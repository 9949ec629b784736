//! The producers, consumers and readers on the map.

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value, is_readable};
use netsplit_sim::scene::{Flow, Group, NodeLabel, Note, Scene, Tone, count};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::Snapshot;
use crate::group::Stage;
use crate::group_ids::GroupId;
use crate::group_member::MembershipState;
use crate::{Acks, Consumer, Phase, Reader, Sharing};

/// More partitions than this are counted instead of listed.
const MAX_LISTED: usize = 3;
/// A consumer that keeps up can be this far behind, because a fetch is always on its way.
const USUAL_LAG: Nanos = SECOND / 2;

pub(super) fn draw_producers(snapshot: &Snapshot<'_>, clients: &[(usize, &Client)], scene: &mut Scene) {
    let config = &snapshot.cluster.plan.config;
    let acks = match config.acks {
        Acks::All => "all",
        Acks::Leader => "1",
        Acks::None => "0",
    };
    for (index, client) in clients {
        let Some(producer) = snapshot.cluster.nodes.get(*index).and_then(|(_, member)| member.producer())
        else {
            continue;
        };
        let node = *index as u32;
        let activity = client.activity(snapshot.context.status(node).elapsed);
        let state = match activity.tone {
            Tone::Good if config.acks == Acks::None => Note::new(text!("scene-kafka-sent"), Tone::Good),
            Tone::Good => Note::new(describe_ack(client), Tone::Good),
            Tone::Waiting => Note::new(text!("scene-kafka-awaits-acks"), Tone::Waiting),
            _ => activity,
        };
        scene.labels.push(NodeLabel::new(node, text!("scene-kafka-producer")).state(state));
        if let Some(leader) = producer.metadata.leader(0).filter(|_| config.partitions == 1) {
            scene.flows.push(Flow::new(node, leader).label(format!("acks={acks}")));
        }
    }
}

/// Names the record that was acknowledged last, if it has a readable name.
fn describe_ack(client: &Client) -> String {
    match client.latest_result().filter(|_| is_readable()) {
        Some((record, _)) => {
            text!("scene-client-wrote", key = format_key(record.key), value = format_value(record.value))
        }
        None => text!("scene-kafka-acked"),
    }
}

pub(super) fn draw_consumers(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let config = &snapshot.cluster.plan.config;
    for (node, consumer) in snapshot.consumers() {
        let label = NodeLabel::new(node, text!("scene-kafka-consumer")).card(true);
        scene.labels.push(label.state(consumer_state(snapshot, consumer)).hue(snapshot.consumer_hue(node)));
        if let Some(leader) =
            consumer.metadata.leader(0).filter(|_| config.partitions == 1 && !consumer.positions.is_empty())
        {
            scene.flows.push(Flow::new(leader, node));
        }
    }
    match snapshot.cluster.plan.groups.len() {
        _ if config.consumers == 0 => {}
        1 => scene.columns.push(group_box(snapshot, 0)),
        groups => scene
            .columns
            .push(Group::default().column().groups((0..groups).map(|id| group_box(snapshot, id)))),
    }

    let mut readers = Group::default().column();
    for (node, member) in snapshot.cluster.nodes {
        let Some(reader) = member.reader().filter(|reader| reader.connector.is_none()) else { continue };
        readers.nodes.push(*node as u32);
        let label = NodeLabel::new(*node as u32, text!("scene-kafka-reader")).card(true);
        scene.labels.push(label.state(reader_state(snapshot, reader)));
    }
    if config.readers > 0 {
        scene.columns.push(readers);
    }
}

fn group_box(snapshot: &Snapshot<'_>, id: GroupId) -> Group {
    let plan = snapshot.cluster.plan;
    let has_membership = plan.config.sharing != Sharing::ManualAssignment;
    let group = match plan.group_name(id) {
        Some(name) => Group::boxed(format!("group-{name}"), text!("scene-kafka-named-group", name = name)),
        None if has_membership => Group::boxed("group", text!("scene-kafka-group")),
        None => Group::default(),
    };
    let group = group.nodes(snapshot.cluster.consumers_of(id).map(|(node, _)| node));
    if has_membership { group.note(group_state(snapshot, id)) } else { group }
}

fn group_state(snapshot: &Snapshot<'_>, id: GroupId) -> Note {
    match snapshot.cluster.coordinator().map(|broker| broker.group(id).stage) {
        Some(Stage::PreparingRebalance | Stage::CompletingRebalance) => {
            Note::new(text!("scene-kafka-rebalancing"), Tone::Warning)
        }
        Some(Stage::Empty | Stage::Stable) => Note::default(),
        None => Note::new(text!("scene-kafka-no-coordinator"), Tone::Warning),
    }
}

fn consumer_state(snapshot: &Snapshot<'_>, consumer: &Consumer) -> Note {
    let Some(membership) = &consumer.membership else { return reading_state(snapshot, consumer) };
    let records: u64 = consumer.batch.iter().map(|(_, from, to)| to - from).sum();
    let is_busy =
        consumer.phase == Phase::Processing && records.saturating_mul(consumer.processing_time()) >= SECOND;
    match (membership.state, consumer.positions.len()) {
        (MembershipState::Unjoined, _) if membership.generation == 0 => {
            text!("scene-kafka-not-joined").into()
        }
        (MembershipState::Unjoined, _) => Note::new(text!("scene-kafka-expelled"), Tone::Bad),
        _ if is_busy => Note::new(text!("scene-kafka-busy", count = records), Tone::Warning),
        (MembershipState::Joining, 0) => Note::new(text!("scene-kafka-joining"), Tone::Waiting),
        (_, 0) => text!("scene-kafka-standby").into(),
        (_, 1..=MAX_LISTED) => {
            let names: Vec<String> =
                consumer.positions.keys().map(|number| snapshot.cluster.plan.name(*number)).collect();
            Note::new(text!("scene-kafka-reads", partitions = names.join(" ")), Tone::Good)
        }
        (_, assigned) => Note::new(text!("scene-kafka-partitions", count = assigned), Tone::Good),
    }
}

/// Describes a consumer outside a group by how far it is behind its partitions' high watermarks.
fn reading_state(snapshot: &Snapshot<'_>, consumer: &Consumer) -> Note {
    let (mut lag, mut committed) = (0, 0);
    for (partition, position) in consumer.positions.iter() {
        let leader =
            snapshot.partition(*partition).leader.filter(|_| snapshot.cluster.has_leader(*partition));
        let Some(replica) = leader.and_then(|node| snapshot.broker(node)?.replicas.get(partition)) else {
            return Note::new(text!("scene-kafka-awaits-leader"), Tone::Waiting);
        };
        if position.until > replica.log.end() {
            return Note::new(text!("scene-kafka-past-end"), Tone::Warning);
        }
        committed += replica.log.high;
        lag += replica.log.high.saturating_sub(position.next.unwrap_or(0));
    }
    if consumer.positions.is_empty() {
        text!("scene-kafka-standby").into()
    } else if lag <= committed.saturating_mul(USUAL_LAG) / snapshot.context.now().max(1) {
        Note::new(text!("scene-kafka-caught-up"), Tone::Good)
    } else {
        Note::new(text!("scene-kafka-behind", lag = count(lag)), Tone::Waiting)
    }
}

fn reader_state(snapshot: &Snapshot<'_>, reader: &Reader) -> Note {
    if reader.duplicates_read > 0 {
        Note::new(text!("scene-kafka-duplicates-read", count = count(reader.duplicates_read)), Tone::Bad)
    } else if super::results::is_blocked(snapshot, reader) {
        Note::new(text!("scene-kafka-reader-blocked"), Tone::Waiting)
    } else {
        Note::new(text!("scene-kafka-results-read", count = count(reader.results_read)), Tone::Good)
    }
}
