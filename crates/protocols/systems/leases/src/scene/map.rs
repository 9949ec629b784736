//! The map: which worker claims the lease, and which token it shows to the store.

use netsplit_parts::client::Client;
use netsplit_parts::names::{format_key, format_value};
use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::scene::{Flow, Group, NodeLabel, Note, Scene, Tone};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::{Cluster, hue, summary};
use crate::Guard;
use crate::node::Node;
use crate::recent::LateRequest;
use crate::worker::Worker;

/// How long a request with an old token stays on the map.
const LATE_REQUEST_SHOWN_FOR: Nanos = 2 * SECOND;

pub(super) fn add_to(
    scene: &mut Scene,
    cluster: &Cluster<'_>,
    nodes: &[(usize, &Node)],
    clients: &[(usize, &Client)],
) {
    let store = cluster.store.0;
    let guard = if cluster.config.guard == Guard::Fencing {
        text!("scene-leases-checks-tokens")
    } else {
        text!("scene-leases-ignores-tokens")
    };
    scene.control =
        nodes.iter().filter(|(_, member)| member.lock().is_some()).map(|(node, _)| *node as u32).collect();
    scene.columns = vec![
        Group::boxed("workers", text!("scene-leases-workers"))
            .nodes(cluster.workers.iter().map(|(node, _)| *node))
            .column(),
        Group::boxed("storage", text!("scene-leases-storage")).note(guard).nodes([store]),
    ];
    scene.labels =
        scene.control.iter().map(|node| NodeLabel::new(*node, text!("scene-leases-lock-server"))).collect();
    let label = NodeLabel::new(store, text!("scene-leases-store")).card(true);
    let state = store_state(cluster);
    scene.labels.push(if state.tone == Tone::Bad { label.hue(0) } else { label }.state(state));
    for &(node, worker) in &cluster.workers {
        scene.labels.push(
            NodeLabel::new(node, text!("scene-leases-worker")).state(worker_state(cluster, node, worker)),
        );
        scene.flows.extend(flow_to_store(cluster, node, worker));
    }
    for &(node, client) in clients {
        if let Some(state) = lost_update(cluster, client) {
            scene.labels.push(NodeLabel::new(node as u32, text!("scene-kind-client")).state(state));
        }
    }
}

fn recent_late_request<'a>(cluster: &Cluster<'a>) -> Option<&'a LateRequest> {
    let (node, store) = cluster.store;
    let is_recent = |late: &&LateRequest| {
        cluster.context.now() < cluster.context.true_time(node, late.at) + LATE_REQUEST_SHOWN_FOR
    };
    store.recent.late.as_ref().filter(is_recent)
}

fn worker_state(cluster: &Cluster<'_>, node: u32, worker: &Worker) -> Note {
    let late = recent_late_request(cluster).filter(|late| late.worker.0 == node);
    let is_superseded = |token| cluster.grants.last().is_some_and(|grant| grant.token > token);
    match (worker.token, late) {
        (Some(token), _) if !is_superseded(token) => text!("scene-leases-holds", token = token).into(),
        (None, Some(_)) => Note::new(text!("scene-leases-expired"), Tone::Bad),
        (Some(token), _) => Note::new(text!("scene-leases-expired-token", token = token), Tone::Bad),
        (None, None) => text!("scene-leases-standby").into(),
    }
}

fn store_state(cluster: &Cluster<'_>) -> Note {
    let store = cluster.store.1;
    let value = summary(&store.state.document, 1);
    if store.recent.versions.last().is_some_and(|version| version.is_stale) {
        Note::new(text!("scene-leases-stale-value", value = value), Tone::Bad)
    } else if value.is_empty() {
        text!("scene-leases-empty").into()
    } else {
        value.into()
    }
}

fn flow_to_store(cluster: &Cluster<'_>, node: u32, worker: &Worker) -> Option<Flow> {
    let flow = Flow::new(node, cluster.store.0);
    Some(match recent_late_request(cluster).filter(|late| late.worker.0 == node) {
        Some(LateRequest { token, overwritten: Some(_), .. }) => {
            flow.label(text!("scene-leases-token-accepted", token = token)).tone(Tone::Bad)
        }
        Some(LateRequest { token, .. }) => {
            flow.label(text!("scene-leases-token-rejected", token = token)).tone(Tone::Warning)
        }
        None => {
            let token = worker.token?;
            flow.label(text!("scene-leases-token", token = token)).hue(hue(token))
        }
    })
}

/// Describes a client's last read, if it returned a value with which a former holder overwrote a newer one.
fn lost_update(cluster: &Cluster<'_>, client: &Client) -> Option<Note> {
    let (operation, Outcome::Ok(Some(read))) = client.latest_result()? else { return None };
    let events = &*cluster.store.1.recent;
    let stale = events.versions.last().filter(|version| version.is_stale)?;
    let lost = *events.late.as_ref()?.overwritten.as_ref()?.values.get(&operation.key)?;
    let is_stale = stale.document.values.get(&operation.key) == Some(&read) && read != lost;
    let key = format_key(operation.key);
    let value = format_value(read);
    let lost = format_value(lost);
    (operation.function == Function::Read && is_stale).then(|| {
        Note::new(text!("scene-leases-stale-read", key = key, value = value, lost = lost), Tone::Bad)
    })
}
