//! The labels for each node's data and each client's latest outcome.

use netsplit_sim::history::{Function, Operation, Outcome};
use netsplit_sim::scene::{NodeLabel, Note, Tone};
use netsplit_sim::text;

use super::cart::{Cart, describe, list};
use crate::server::Server;
use netsplit_parts::client::{Client, OpenOperation, is_manual};
use netsplit_parts::followed_key::StoredHints;
use netsplit_parts::names::{format_value, is_readable};

pub(super) fn node_labels(cart: &Cart<'_>, clients: &[(usize, &Client)]) -> Vec<NodeLabel> {
    let nodes = cart.nodes().map(|(node, server)| {
        NodeLabel::new(node, text!("scene-kind-node")).state(node_state(cart, node, server))
    });
    let clients = clients.iter().filter_map(|(index, client)| {
        let node = *index as u32;
        Some(NodeLabel::new(node, String::new()).state(client_state(cart, node, client)?))
    });
    nodes.chain(clients).collect()
}

fn node_state(cart: &Cart<'_>, node: u32, server: &Server) -> Note {
    if !cart.ring.members.contains(&node) {
        return text!("scene-dynamo-not-member").into();
    }
    if !cart.context.is_story {
        let home = server.store.hints.keys().next().map(|(home, _)| *home);
        let count = server.store.hints.keys().filter(|(other, _)| Some(*other) == home).count();
        return cart.followed.role(
            node,
            cart.request.as_ref(),
            home.map(|home| StoredHints { count, recipient: home }),
        );
    }
    if let Some((home, _)) = server.store.hints.keys().next() {
        return Note::new(text!("scene-dynamo-hint-for", node = cart.context.name(*home)), Tone::Waiting);
    }
    if !cart.followed.is_featured {
        return text!("scene-dynamo-carts", count = server.store.objects.len()).into();
    }
    let versions = cart.stored_on(node);
    match &*versions {
        [] => Note::default(),
        [version] if cart.latest.contains(version) => describe(&version.items).into(),
        [version] => Note::new(describe(&version.items), Tone::Warning),
        _ => Note::new(text!("scene-dynamo-siblings", count = versions.len()), Tone::Warning),
    }
}

/// Describes a cart operation whose items have readable names. Other operations and failures keep the generic label.
fn client_state(cart: &Cart<'_>, node: u32, client: &Client) -> Option<Note> {
    if let Some(OpenOperation { operation, .. }) =
        client.oldest_open().filter(|operation| is_manual(operation.operation.number))
    {
        return Some(Note::new(describe_open(operation), Tone::Waiting));
    }
    let (operation, Outcome::Ok(result)) = client.latest_result()? else { return None };
    let item = format_value(operation.value);
    let is_lost = operation.key == cart.key && cart.lost_items.contains(&operation.value);
    Some(match operation.function {
        _ if !is_manual(operation.number) && !is_readable() => return None,
        Function::Add if is_lost => Note::new(text!("scene-dynamo-added-lost", item = item), Tone::Bad),
        Function::Add => Note::new(text!("scene-dynamo-added", item = item), Tone::Good),
        Function::Remove => Note::new(text!("scene-dynamo-removed", item = item), Tone::Good),
        _ => describe_read(cart, cart.server(node)?, operation.key, &cart.context.core.lists.get(result?)),
    })
}

fn describe_open(operation: Operation) -> String {
    let item = format_value(operation.value);
    match operation.function {
        Function::Add => text!("scene-dynamo-adding", item = item),
        Function::Remove => text!("scene-dynamo-removing", item = item),
        _ => text!("scene-dynamo-reading"),
    }
}

/// Describes a read, which is bad news if it contradicts an edit that was acknowledged before it.
fn describe_read(cart: &Cart<'_>, library: &Server, key: u64, items: &[u64]) -> Note {
    let mut earlier =
        cart.edits.values().filter(|edit| edit.key == key && edit.time < library.recent.read_at);
    let is_wrong = earlier.any(|edit| edit.is_acknowledged && edit.is_removal == items.contains(&edit.item));
    let text = match items {
        [] => text!("scene-dynamo-read-empty"),
        _ => text!("scene-dynamo-read", items = list(items)),
    };
    Note::new(text, if is_wrong { Tone::Bad } else { Tone::Good })
}
