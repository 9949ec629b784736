//! The map: each server's role, the replication streams, and clients that have read the wrong thing.

use netsplit_sim::fault::{Entry, FaultKind, Selector};
use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{Flow, Group, NodeLabel, Note, Outline, Scene, Tone};
use netsplit_sim::text;
use netsplit_sim::view::Mark;

use super::Snapshot;
use super::logs::discarded;
use crate::server::Server;
use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value};

/// Adds the servers, their replication streams and the clients' labels.
pub(super) fn draw(snapshot: &Snapshot<'_>, clients: &[(usize, &Client)], scene: &mut Scene) {
    let nodes = snapshot.servers.iter().map(|server| server.me.0);
    let cluster = Group::boxed("cluster", text!("scene-cluster")).note(replication_mode(snapshot.newest));
    scene.columns.push(cluster.nodes(nodes).circle());
    scene.labels.extend(snapshot.servers.iter().map(|server| server_label(snapshot, server)));
    scene.labels.extend(clients.iter().filter_map(|(node, client)| {
        let id = NodeId(*node as u32);
        let state = read_anomaly(snapshot, id, client)?;
        Some(NodeLabel::new(*node as u32, String::new()).state(state))
    }));
    scene.outlines.extend(synchronous_followers(snapshot));
    for follower in snapshot.servers.iter().filter(|server| !server.leads()) {
        let leader = follower.leader.unwrap_or(snapshot.newest.me);
        if leader != follower.me {
            scene.flows.push(Flow::new(leader.0, follower.me.0).id("replication").hue(follower.epoch as u32));
        }
    }
}

fn replication_mode(server: &Server) -> String {
    match (server.required_confirmations(), server.rules.fallback) {
        (0, _) => text!("scene-sl-asynchronous"),
        (_, 0) => text!("scene-sl-synchronous"),
        _ => text!("scene-sl-semi-synchronous"),
    }
}

fn server_label(snapshot: &Snapshot<'_>, server: &Server) -> NodeLabel {
    let is_down = !snapshot.context.is_up(server.me.0);
    if !(server.leads() || is_down && (server.was_leader || *server.crashed_as_leader)) {
        return NodeLabel::new(server.me.0, text!("scene-sl-follower"))
            .state(follower_state(snapshot, server));
    }
    let label = NodeLabel::new(server.me.0, text!("scene-sl-leader"));
    if !server.waits_for_followers {
        label.state(Note::new(text!("scene-sl-fell-back"), Tone::Warning))
    } else if server.epoch < snapshot.newest.epoch {
        let state = Note::new(text!("scene-sl-old-leader", epoch = server.epoch), Tone::Warning);
        label.state(state).mark(Mark::LeaderInDoubt)
    } else if !has_failed_over(snapshot) {
        label
    } else {
        label.state(text!("scene-sl-epoch", epoch = server.epoch))
    }
}

/// Until the first failover, the epoch and the leader that a server follows go without saying.
fn has_failed_over(snapshot: &Snapshot<'_>) -> bool {
    snapshot.newest.epoch > 1
}

fn follower_state(snapshot: &Snapshot<'_>, server: &Server) -> Note {
    let silence = snapshot.context.status(server.me.0).elapsed.saturating_sub(*server.last_heartbeat);
    match server.leader {
        _ if server.poll.is_some() => Note::new(text!("scene-sl-polling"), Tone::Waiting),
        None => Note::new(text!("scene-sl-no-leader"), Tone::Waiting),
        Some(_) if silence > 2 * server.rules.heartbeat => {
            Note::new(text!("scene-sl-no-heartbeat"), Tone::Warning)
        }
        Some(_)
            if discarded(snapshot, server)
                .is_some_and(|it| server.last_loss.as_ref().is_some_and(|loss| loss.at == it.at)) =>
        {
            let text = if was_cut_off(snapshot, server) {
                text!("scene-sl-was-cut-off")
            } else {
                text!("scene-sl-was-leader")
            };
            Note::new(text, Tone::Warning)
        }
        Some(_) if !has_failed_over(snapshot) => Note::default(),
        Some(leader) => text!("scene-sl-follows", leader = snapshot.context.name(leader.0)).into(),
    }
}

/// Returns whether the latest fault was a partition between this server and the newest leader.
fn was_cut_off(snapshot: &Snapshot<'_>, server: &Server) -> bool {
    let core = snapshot.context.core;
    let faults = core.entries.iter().filter_map(|entry| match entry {
        Entry::Fault(fault) if fault.at <= core.now => Some(fault),
        _ => None,
    });
    let Some(FaultKind::Partition(sides)) = faults.max_by_key(|fault| fault.at).map(|fault| &fault.kind)
    else {
        return false;
    };
    let separates = |side: &Vec<Selector>| {
        let nodes = core.selected(side);
        nodes.contains(&server.me) != nodes.contains(&snapshot.newest.me)
    };
    sides.iter().any(separates)
}

fn synchronous_followers(snapshot: &Snapshot<'_>) -> Option<Outline> {
    let leader = snapshot.newest;
    if !snapshot.is_leader(leader) || !leader.waits_for_followers || leader.required_confirmations() == 0 {
        return None;
    }
    let followers = leader.followers.iter();
    let nodes: Vec<u32> = if leader.rules.uses_priority {
        followers
            .filter(|(_, follower)| follower.is_streaming)
            .map(|(node, _)| *node)
            .take(leader.required_confirmations())
            .collect()
    } else {
        let follows =
            |node: &u32| snapshot.servers.get(*node as usize).is_some_and(|server| !server.was_leader);
        followers.map(|(node, _)| *node).filter(follows).collect()
    };
    Some(Outline::new(
        "synchronous",
        text!("scene-sl-must-confirm", count = leader.required_confirmations()),
        nodes,
    ))
}

/// Describes a client's latest read, if it missed the client's own write or returned an unacknowledged one.
fn read_anomaly(snapshot: &Snapshot<'_>, node: NodeId, client: &Client) -> Option<Note> {
    let (read, Outcome::Ok(Some(value))) = client.latest_result()? else { return None };
    if read.function != Function::Read || client.in_flight() > 0 {
        return None;
    }
    let is_stale = snapshot.newest.values.get(&read.key) != Some(&value)
        && snapshot.servers.iter().any(|server| *server.stale_read == Some((node, read.number)));
    let is_dirty = snapshot.leaders().any(|leader| {
        let mut writes = leader.pending_writes.values().map(|request| request.operation);
        writes.any(|write| (write.key, write.value) == (read.key, value))
    });
    let key = format_key(read.key);
    let value = format_value(value);
    let text = match (is_stale, is_dirty) {
        (true, _) => text!("scene-sl-stale-read", key = key, value = value),
        (_, true) => text!("scene-sl-dirty-read", key = key, value = value),
        _ => return None,
    };
    Some(Note::new(text, Tone::Warning))
}
