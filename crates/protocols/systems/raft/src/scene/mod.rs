//! Raft's picture: the cluster, and a board with either the logs or the timers.
//!
//! Stories can spotlight these ids:
//!
//! - On the map: `cluster`, `voters`, `old-voters`, `votes` and `stale-read`.
//! - On the logs: `commit-index`, `committed`, `uncommitted`, `conflict`, `truncated`, `missing`, `snapshot`,
//!   `disagreement`, and `write-x` for the writes to a named key `x`.
//! - On the clocks: `timers`, `first-timeout` and `lease`.

mod timers;
mod twins;

use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::scene::{Board, BoardKind, NodeLabel, Note, Scene, SceneContext, Tone};
use netsplit_sim::text;

use crate::server::Server;
use netsplit_parts::client::Client;
use netsplit_parts::names::format_key;
use netsplit_parts::raft::Role;
use netsplit_parts::raft::scene::{RaftScene, log_legend, mark_stale_reads};
use netsplit_parts::{on_demand, part};

pub(crate) fn build(
    servers: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let (originals, copies) = servers.split_at(servers.len() - context.core.twin_pairs().len());
    let twins;
    let mut group = RaftScene::new(originals.iter().map(|(_, server)| &server.replica), context);
    if !copies.is_empty() {
        twins = on_demand!(part::TWINS, twins::started(copies, context));
        on_demand!(part::TWINS, group.add_twins(&twins));
    }
    let mut scene = group.map(&text!("scene-kind-server"));
    let mut contact = group.contact_counter();
    let leaders = originals
        .iter()
        .filter(|(node, server)| server.replica.role == Role::Leader && context.is_up(*node as u32));
    if leaders.count() > 1 {
        contact.label = text!("scene-raft-newest-in-contact");
    }
    scene.counters = vec![group.leaders_counter(), group.term_counter(), contact];
    if context.wants(BoardKind::Clocks) {
        scene.board = Some(Board::Clocks(timers::board(servers, context)));
        scene.legend = timers::legend();
    } else {
        scene.board = Some(Board::Logs(group.log_board()));
        scene.legend = log_legend();
    }
    let accesses: Vec<_> = servers.iter().map(|(node, server)| (*node as u32, &server.accesses)).collect();
    mark_stale_reads(&mut scene, &accesses, clients, context);
    for (node, client) in clients.iter().map(|(node, client)| (*node as u32, client)) {
        if let Some(state) = lost_write(client, &group)
            && scene.label_of(node).is_none()
        {
            scene.labels.push(NodeLabel::new(node, String::new()).state(state));
        }
    }
    if !copies.is_empty() {
        on_demand!(part::TWINS, twins::complete(&mut scene, servers, context));
    }
    scene
}

/// Describes a read that found nothing because the leader's log lacks the write.
fn lost_write(client: &Client, group: &RaftScene<'_>) -> Option<Note> {
    let (operation, Outcome::Ok(None)) = client.latest_result()? else { return None };
    let is_lost = operation.function == Function::Read && group.has_orphaned_write(operation.key);
    is_lost.then(|| Note::new(text!("scene-client-read-nothing", key = format_key(operation.key)), Tone::Bad))
}
