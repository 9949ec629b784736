//! The map: the routers, the zones and the partitions of each region, and what each node and client is doing.

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{Chip, Flow, Group, NodeLabel, Note, Scene, Stripe, StripeCell, Tone};
use netsplit_sim::text;

use super::Cluster;
use crate::params::{Reads, Region};
use crate::replica::{MemberStatus, Replica};
use crate::server::Server;
use crate::table;

const ZONES: usize = 3;

pub(super) fn add_to(scene: &mut Scene, cluster: &Cluster<'_>, clients: &[(usize, &Client)]) {
    scene.columns = columns(cluster);
    for region in &cluster.layout.regions {
        scene.control.push(region.directory.0);
        scene.labels.push(
            NodeLabel::new(region.directory.0, "MemDS".to_owned()).state(text!("scene-dynamodb-directory")),
        );
        scene.labels.extend(
            node_numbers(&region.routers).map(|node| NodeLabel::new(node, text!("scene-dynamodb-router"))),
        );
    }
    for (node, server) in cluster.members.iter().filter_map(|(node, it)| Some((*node as u32, it.storage()?)))
    {
        let kind =
            if server.log_only { text!("scene-dynamodb-log-node") } else { text!("scene-dynamodb-storage") };
        scene.labels.push(NodeLabel::new(node, kind).state(server_state(cluster, server)));
        scene.flows.extend(server.replicas.iter().find_map(|replica| confirmation_flow(cluster, replica)));
        scene.flows.extend(server.replicas.iter().flat_map(|replica| streams(cluster, replica)));
    }
    for &(node, client) in clients {
        if let Some(state) = read_state(cluster, node as u32, client) {
            scene.labels.push(NodeLabel::new(node as u32, text!("scene-kind-client")).state(state));
        }
    }
}

fn node_numbers(nodes: &[NodeId]) -> impl Iterator<Item = u32> {
    nodes.iter().map(|node| node.0)
}

fn columns(cluster: &Cluster<'_>) -> Vec<Group> {
    if let [region] = &cluster.layout.regions[..] {
        let routers =
            Group::boxed("routers", text!("scene-dynamodb-routers")).nodes(node_numbers(&region.routers));
        return vec![routers.column(), zones(cluster, region)];
    }
    // Several regions leave no room for a box around each zone.
    let regions = (0..).zip(&cluster.layout.regions).map(|(index, region): (u32, _)| {
        let label = text!("scene-dynamodb-region", number = index + 1);
        let nodes = node_numbers(&region.routers)
            .chain(node_numbers(&region.storage))
            .chain(node_numbers(&region.logs));
        let mut group = Group::boxed(format!("region-{}", index + 1), label).nodes(nodes).row();
        group.stripes = stripes(cluster, index);
        group
    });
    vec![Group::default().groups(regions).column()]
}

fn zones(cluster: &Cluster<'_>, region: &Region) -> Group {
    let zone = |zone: usize| {
        let nodes = node_numbers(&region.storage).skip(zone).step_by(ZONES);
        Group::boxed(format!("zone-{}", zone + 1), text!("scene-zone", name = zone + 1)).nodes(nodes).row()
    };
    let logs =
        Group::boxed("log-nodes", text!("scene-dynamodb-log-nodes")).nodes(node_numbers(&region.logs)).row();
    let logs = (!region.logs.is_empty()).then_some(logs);
    let mut zones = Group::default().groups((0..region.storage.len().min(ZONES)).map(zone).chain(logs)).row();
    zones.stripes = stripes(cluster, 0);
    zones
}

fn stripes(cluster: &Cluster<'_>, region: u32) -> Vec<Stripe> {
    let stripe = |partition: u32| {
        let (voters, home) = (cluster.voters(region, partition), cluster.layout.home(region, partition));
        let takes_part = |replica: &&Replica| {
            voters.contains(&replica.me) || home.contains(&replica.me) || is_copying(cluster, replica)
        };
        let cells = cluster.replicas(region, partition).filter(takes_part).map(|replica| {
            let role = role(cluster, replica, voters.contains(&replica.me));
            StripeCell::new(replica.me.0, replica.leader_state.is_some(), role)
                .chip(followed_item(cluster, replica))
        });
        let label = if Some(partition) == cluster.layout.index() {
            text!("scene-dynamodb-index")
        } else {
            text!("scene-dynamodb-partition", name = cluster.layout.name(partition))
        };
        Stripe::new(cluster.partition_id(partition), label, partition + 1, cells.collect())
    };
    (0..cluster.layout.groups()).map(stripe).collect()
}

pub(super) fn is_copying(cluster: &Cluster<'_>, replica: &Replica) -> bool {
    replica.copy_progress(cluster.layout, cluster.elapsed(replica)).is_some()
        && !misses_leader(cluster, replica)
}

/// A replica's part in its partition.
pub(super) fn role(cluster: &Cluster<'_>, replica: &Replica, is_voter: bool) -> Note {
    let now = cluster.elapsed(replica);
    let (reachable, voters) = cluster.reachable_voters(replica);
    let (text, tone) = match replica.leader_state {
        Some(_) if reachable * 2 <= voters => (text!("scene-dynamodb-no-quorum"), Tone::Bad),
        Some(_) if replica.recent.throttled.last(now) > 0 => (text!("scene-dynamodb-throttling"), Tone::Bad),
        Some(_) if replica.leads(cluster.layout, now) => (text!("scene-dynamodb-leader"), Tone::Normal),
        Some(_) if now < replica.old_lease_end => (text!("scene-dynamodb-elected"), Tone::Waiting),
        Some(_) => (text!("scene-dynamodb-no-lease"), Tone::Bad),
        None if is_copying(cluster, replica) => (text!("scene-dynamodb-copying"), Tone::Waiting),
        None if !is_voter => (text!("scene-dynamodb-no-vote"), Tone::Warning),
        None if replica.log_only => (text!("scene-dynamodb-log-replica"), Tone::Normal),
        None => (text!("scene-dynamodb-follower"), Tone::Normal),
    };
    Note::new(text, tone)
}

/// The replica's version of the followed item.
fn followed_item(cluster: &Cluster<'_>, replica: &Replica) -> Option<Chip> {
    let key = cluster.key?;
    let item = replica.table.items.get(&key)?;
    let (key, value) = (format_key(key), format_value(item.value?));
    // A workload's values are longer than a story's, so they are a detail that can give way.
    let chip = if cluster.context.is_story {
        Chip::new(format!("{key} = {value}"))
    } else {
        Chip::new(key).detail(value)
    };
    Some(chip.hue(cluster.version_hue(replica.partition, table::region(item.stamp))))
}

/// The lines that a write of this key takes in each region: from the routers to its leader, and on to the other voters.
pub(super) fn write_path(cluster: &Cluster<'_>, key: u64) -> Vec<Flow> {
    let (partition, mut flows) = (cluster.layout.partition(key), Vec::new());
    for (index, region) in (0..).zip(&cluster.layout.regions) {
        let Some(leader) = cluster.leader(index, partition).map(|leader| leader.me.0) else { continue };
        flows.extend(node_numbers(&region.routers).map(|router| Flow::new(router, leader)));
        let voters = cluster.voters(index, partition);
        let followers = node_numbers(&voters).filter(|voter| *voter != leader);
        flows.extend(followers.map(|follower| Flow::new(leader, follower).hue(partition + 1)));
    }
    flows
}

fn misses_leader(cluster: &Cluster<'_>, replica: &Replica) -> bool {
    replica.leader_state.is_none()
        && cluster.elapsed(replica) >= replica.last_leader_contact + cluster.layout.config.silence
}

/// The replica that has recently told this one that it still hears the leader.
fn leader_confirmed_by(cluster: &Cluster<'_>, replica: &Replica) -> Option<NodeId> {
    let (peer, at) = replica.recent.leader_confirmed?;
    let is_recent = cluster.elapsed(replica) < at + 2 * cluster.layout.config.silence;
    (is_recent && misses_leader(cluster, replica)).then_some(peer)
}

/// Whether to show who hears the leader. A story about an index or about regions is not about that.
fn shows_suspicions(cluster: &Cluster<'_>) -> bool {
    cluster.context.subjects.is_empty() || !cluster.has_asynchronous_copies()
}

fn confirmation_flow(cluster: &Cluster<'_>, replica: &Replica) -> Option<Flow> {
    if !shows_suspicions(cluster) {
        return None;
    }
    let flow = Flow::new(leader_confirmed_by(cluster, replica)?.0, replica.me.0);
    let leader = cluster.context.name(replica.core.leader?.0);
    Some(flow.label(text!("scene-dynamodb-is-alive", node = leader)).tone(Tone::Good))
}

/// The change streams from a leader whose receivers are behind.
fn streams(cluster: &Cluster<'_>, replica: &Replica) -> Vec<Flow> {
    let source = cluster.layout.global(replica.region, replica.partition);
    let flows = replica.leader_state.iter().flat_map(|state| &state.links).filter_map(|link| {
        let (region, partition) = cluster.layout.local(link.to);
        let receiver = cluster.leader(region, partition).filter(|receiver| receiver.me != replica.me)?;
        let is_behind = receiver.table.stream_positions.get(&source).copied().unwrap_or(0) < link.last_sent;
        let flow = Flow::new(replica.me.0, receiver.me.0).id("stream");
        is_behind.then(|| flow.hue(cluster.version_hue(replica.partition, replica.region)))
    });
    flows.collect()
}

/// The most important thing that any of a node's replicas is doing.
fn server_state(cluster: &Cluster<'_>, server: &Server) -> Note {
    let running = server.replicas.iter().filter(|replica| cluster.context.is_running(replica.me.0));
    if let Some(state) =
        running.filter_map(|replica| replica_state(cluster, replica)).min_by_key(|it| it.tone != Tone::Bad)
    {
        return state;
    }
    let led = server.replicas.iter().filter(|replica| replica.leader_state.is_some());
    let names: Vec<String> = led.map(|replica| cluster.layout.name(replica.partition)).collect();
    let is_voter = server.replicas.iter().any(|replica| replica.status == MemberStatus::Voting);
    match (names.is_empty(), server.log_only) {
        (false, _) if cluster.layout.groups() == 1 => text!("scene-dynamodb-leader"),
        (false, _) => text!("scene-dynamodb-leads", partitions = names.join(" + ")),
        (true, _) if server.replicas.iter().any(|it| is_copying(cluster, it)) => {
            text!("scene-dynamodb-copying")
        }
        (true, true) if is_voter => text!("scene-dynamodb-no-items"),
        (true, false) if is_voter => text!("scene-dynamodb-follower"),
        (true, _) => text!("scene-dynamodb-standby"),
    }
    .into()
}

fn replica_state(cluster: &Cluster<'_>, replica: &Replica) -> Option<Note> {
    if replica.leader_state.is_some() {
        let is_waiting = cluster.elapsed(replica) < replica.old_lease_end;
        let lease_wait = is_waiting.then(|| Note::new(text!("scene-dynamodb-awaits-lease"), Tone::Waiting));
        return lease_wait.or(Some(role(cluster, replica, true)).filter(|role| role.tone == Tone::Bad));
    }
    if replica.status != MemberStatus::Voting || !shows_suspicions(cluster) {
        return None;
    }
    let leader = replica.core.leader?;
    let leader = cluster.context.name(leader.0);
    if misses_leader(cluster, replica) {
        return Some(Note::new(text!("scene-dynamodb-cannot-hear", node = leader), Tone::Warning));
    }
    let mut peers = cluster.replicas(replica.region, replica.partition);
    let confirms_leader = peers.any(|peer| leader_confirmed_by(cluster, peer) == Some(replica.me));
    confirms_leader.then(|| Note::new(text!("scene-dynamodb-still-hears", node = leader), Tone::Good))
}

/// Says which kind of read a client has made. Returns `None` if its latest operation is not a read.
fn read_state(cluster: &Cluster<'_>, node: u32, client: &Client) -> Option<Note> {
    let tone = client.activity(cluster.context.status(node).elapsed).tone;
    let (operation, outcome) = match tone {
        Tone::Waiting => (client.oldest_open()?.operation, None),
        _ => client.latest_result().map(|(operation, outcome)| (operation, Some(outcome)))?,
    };
    if operation.function != Function::Read {
        return None;
    }
    let (reads, key) = (cluster.layout.reads(NodeId(node)), format_key(operation.key));
    let text = match (outcome, reads) {
        (None, Reads::Strong) => text!("scene-dynamodb-strong-read-waits"),
        (Some(Outcome::Ok(Some(value))), _) => {
            let (is_stale, value) = (is_stale_in_index(cluster, operation.key, value), format_value(value));
            match reads {
                Reads::Index if is_stale => {
                    return Some(Note::new(
                        text!("scene-dynamodb-stale-read", key = key, value = value),
                        Tone::Warning,
                    ));
                }
                Reads::Index => text!("scene-dynamodb-index-read", key = key, value = value),
                Reads::Strong => text!("scene-dynamodb-strong-read", key = key, value = value),
                Reads::Eventual => text!("scene-dynamodb-eventual-read", key = key, value = value),
            }
        }
        (Some(Outcome::Fail(_) | Outcome::Unknown(_)), Reads::Strong) => {
            text!("scene-dynamodb-strong-read-failed")
        }
        _ => return None,
    };
    Some(Note::new(text, tone))
}

/// Whether the index still has this value, although the table has another one.
fn is_stale_in_index(cluster: &Cluster<'_>, key: u64, value: u64) -> bool {
    let read = |partition: u32| cluster.newest(0, partition).and_then(|replica| replica.table.read(key));
    cluster.layout.index().and_then(read) == Some(value) && read(cluster.layout.partition(key)) != Some(value)
}
