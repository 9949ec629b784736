//! The labels that describe each node's and client's activity.

use netsplit_sim::history::{Cause, Conditional, Function, Outcome};
use netsplit_sim::scene::{NodeLabel, Note, Tone};
use netsplit_sim::{NodeId, text};

use super::cluster::{Cluster, FocusRow};
use crate::gossip::Status;
use crate::server::{PendingRequest, Server};
use netsplit_parts::client::{Client, is_manual};
use netsplit_parts::followed_key::StoredHints;
use netsplit_parts::names::{format_key, format_value};

pub(super) fn node_labels(
    cluster: &Cluster<'_>,
    row: &FocusRow<'_>,
    clients: &[(usize, &Client)],
) -> Vec<NodeLabel> {
    let servers = cluster.servers.iter().map(|(index, server)| {
        let node = *index as u32;
        // A node that is down has forgotten its status.
        let membership = membership(server).filter(|_| cluster.context.is_up(node));
        let state = membership.unwrap_or_else(|| activity(cluster, node, server, row));
        NodeLabel::new(node, text!("scene-kind-node")).state(state)
    });
    let clients = clients.iter().filter_map(|(index, client)| {
        Some(NodeLabel::new(*index as u32, String::new()).state(bad_outcome(cluster, row, *index, client)?))
    });
    servers.chain(clients).collect()
}

fn membership(server: &Server) -> Option<Note> {
    Some(match server.own.status {
        _ if server.halted.is_some() => Note::new(text!("scene-cassandra-stopped"), Tone::Bad),
        Status::Normal => return None,
        Status::New | Status::Joining => Note::new(text!("scene-cassandra-joining"), Tone::Waiting),
        Status::Rebuilding => Note::new(text!("scene-cassandra-rebuilding"), Tone::Waiting),
        Status::Leaving => Note::new(text!("scene-cassandra-leaving"), Tone::Waiting),
        Status::Left => text!("scene-cassandra-left").into(),
    })
}

/// Describes a node's repair, its part in the followed row, or the hints that it stores.
fn activity(cluster: &Cluster<'_>, node: u32, server: &Server, row: &FocusRow<'_>) -> Note {
    let most_hints = server
        .store
        .hints
        .iter()
        .map(|(target, hints)| StoredHints { count: hints.len(), recipient: *target })
        .max_by_key(|hints| hints.count);
    let hints = most_hints.filter(|hints| hints.count > 0);
    if server.job.is_running() {
        Note::new(text!("scene-cassandra-repairing"), Tone::Waiting)
    } else if hints.is_none() && !row.followed.is_featured {
        text!("scene-cassandra-rows", count = server.store.cells.len()).into()
    } else if hints.is_none() && cluster.context.is_story && row.followed.holders.contains(&node) {
        stored_value(server, row)
    } else {
        row.followed.role(node, row.request.as_ref(), hints)
    }
}

fn stored_value(server: &Server, row: &FocusRow<'_>) -> Note {
    let key = format_key(row.followed.key);
    match server.store.cells.get(&row.followed.key) {
        None => text!("scene-cassandra-no-row", key = key).into(),
        Some(cell) if cell.deleted => text!("scene-cassandra-tombstone").into(),
        Some(cell) => {
            let is_outdated = Some(*cell) < row.newest || row.is_resurrected(cell);
            let tone = if is_outdated { Tone::Warning } else { Tone::Normal };
            Note::new(format!("{key} = {}", format_value(cell.value)), tone)
        }
    }
}

/// Returns the coordinator of a client's operation and the replica that has held it up, if the coordinator still knows.
fn silent_replica(cluster: &Cluster<'_>, client: NodeId, number: u64) -> Option<[u32; 2]> {
    cluster.members().find_map(|(coordinator, server)| {
        let remembered =
            server.recent.held_up.filter(|held_up| (held_up.client, held_up.number) == (client, number));
        let is_match = |in_flight: &&PendingRequest| {
            (in_flight.request.client, in_flight.request.operation.number) == (client, number)
        };
        remembered
            .map(|held_up| held_up.replica)
            .or_else(|| server.in_flight.values().find(is_match)?.awaited_replica())
            .map(|replica| [coordinator, replica.0])
    })
}

/// Describes a client's latest outcome, if it is worse than the generic label would suggest.
fn bad_outcome(cluster: &Cluster<'_>, row: &FocusRow<'_>, index: usize, client: &Client) -> Option<Note> {
    if client.oldest_open().is_some_and(|operation| is_manual(operation.operation.number)) {
        return None;
    }
    let (operation, outcome) = client.latest_result()?;
    let key = format_key(operation.key);
    if outcome == Outcome::Fail(Cause::Unavailable) {
        return Some(Note::new(text!("scene-cassandra-unavailable", key = key), Tone::Bad));
    }
    if let Outcome::Fail(Cause::Timeout) | Outcome::Unknown(Cause::Timeout) = outcome {
        let nodes = silent_replica(cluster, NodeId(index as u32), operation.number)?;
        let [coordinator, node] = nodes.map(|node| cluster.context.name(node));
        return Some(Note::new(
            text!("scene-cassandra-no-response", coordinator = coordinator, node = node),
            Tone::Bad,
        ));
    }
    if row.followed.key != operation.key || !is_manual(operation.number) {
        return None;
    }
    let (newest, Outcome::Ok(Some(result))) = (row.newest?, outcome) else { return None };
    let value = format_value(newest.live_value()?);
    let has_discarded = || cluster.members().any(|(_, server)| row.discarded_by(server).is_some());
    let text = match operation.function {
        Function::Cas if Some(result) == Conditional::DECLINED => {
            text!("scene-cassandra-not-applied", key = key, value = value)
        }
        Function::Read if result != newest.value => return None,
        Function::Read if row.is_resurrected(&newest) => {
            text!("scene-cassandra-read-deleted", key = key, value = value)
        }
        Function::Read if has_discarded() => text!("scene-cassandra-read-old", key = key, value = value),
        _ => return None,
    };
    Some(Note::new(text, Tone::Bad))
}
