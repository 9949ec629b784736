//! The scene: the ring, and how far each ID has traveled in the latest election.
//!
//! Stories can spotlight nodes, the box `ring`, a link such as `from-n1`, a column such as `id-8`, and the
//! board's `coordinators`.

use netsplit_sim::scene::{
    Board, Chip, Column, Counter, Fill, Flow, Group, Header, NodeLabel, Note, Row, Scene, SceneContext,
    Table, Tone,
};
use netsplit_sim::text;

use super::server::Server;

/// The `Election` messages that a node has sent since it joined the latest election.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SentIds {
    /// One bit per ID. A ring has at most 32 nodes.
    bits: u64,
    messages: u64,
}

impl SentIds {
    pub(super) fn add(&mut self, id: u32) {
        self.bits |= 1 << (id % u64::BITS);
        self.messages += 1;
    }

    fn contains(self, id: u32) -> bool {
        self.bits & 1 << (id % u64::BITS) != 0
    }
}

/// Builds the scene. A server's position in `servers` is also its node number.
pub(super) fn build(servers: &[(usize, &Server)], context: &SceneContext<'_>) -> Scene {
    let nodes = 0..servers.len() as u32;
    let mut scene = Scene::default();
    scene.columns.push(
        Group::boxed("ring", text!("scene-ring-box")).note(order(servers)).nodes(nodes.clone()).circle(),
    );
    for (node, (_, server)) in nodes.zip(servers) {
        let kind = text!("scene-ring-id", id = server.number());
        scene.labels.push(NodeLabel::new(node, kind).state(state(server, context)));
        let successor = server.node_after(server.successor_distance).0;
        if successor != node && context.is_up(node) {
            scene.flows.push(Flow::new(node, successor).id(format!("from-{}", context.name(node))));
        }
    }
    scene.board = Some(Board::Views(board(servers, context)));
    scene.legend = vec![
        Chip::new(text!("scene-ring-legend-sent")).fill(Fill::Tinted),
        Chip::new(text!("scene-ring-legend-elected")).hue(servers.len() as u32),
        Chip::new(text!("scene-ring-discarded")).fill(Fill::Lost),
    ];
    scene.counters = counters(servers, context);
    scene
}

/// Describes the order of the IDs, if it is the best or the worst case.
fn order(servers: &[(usize, &Server)]) -> Note {
    let ids = || servers.iter().map(|(_, server)| server.number());
    if ids().is_sorted() {
        text!("scene-ring-rising").into()
    } else if ids().rev().is_sorted() {
        text!("scene-ring-falling").into()
    } else {
        Note::default()
    }
}

fn state(server: &Server, context: &SceneContext<'_>) -> Note {
    match server.coordinator {
        _ if server.is_participant => Note::new(text!("scene-ring-electing"), Tone::Waiting),
        _ if server.is_coordinator() => text!("scene-ring-coordinator").into(),
        Some(coordinator) => {
            let tone = if context.is_up(coordinator.0) { Tone::Normal } else { Tone::Warning };
            Note::new(text!("scene-ring-follows", node = context.name(coordinator.0)), tone)
        }
        None => Note::new(text!("scene-ring-no-coordinator"), Tone::Waiting),
    }
}

/// Builds a table with one row per node and one column per ID, highest first. Each chip is a message.
fn board(servers: &[(usize, &Server)], context: &SceneContext<'_>) -> Table {
    let ids = (1..=servers.len() as u32).rev();
    let column = |id: u32| Column::new(Header::new(text!("scene-ring-id", id = id)).id(format!("id-{id}")));
    let mut table = Table::new(text!("scene-ring-board"), ids.clone().map(column).collect())
        .subtitle(text!("scene-ring-board-scale"))
        .corner(text!("scene-ring-sent-by"));
    for (node, (_, server)) in (0..).zip(servers) {
        let predecessor = servers[(node as usize + servers.len() - 1) % servers.len()].1;
        let chip = |id| sent_chip(server, id).or_else(|| discarded_chip(server, predecessor, id));
        let cells = ids.clone().map(|id| Vec::from_iter(chip(id)));
        let note = if context.is_up(node) { state(server, context) } else { Note::default() };
        let header =
            Header::node(node).label(context.name(node)).note(text!("scene-ring-id", id = server.number()));
        table.rows.push(Row::new(header, cells.collect()).note(note));
    }
    table
}

fn sent_chip(server: &Server, id: u32) -> Option<Chip> {
    let is_elected =
        !server.is_participant && server.coordinator.is_some_and(|node| server.number_of(node) == id);
    let chip = Chip::new(id.to_string());
    let chip = if is_elected { chip.hue(id) } else { chip.fill(Fill::Tinted) };
    let chip = if is_elected && server.is_coordinator() { chip.id("coordinators") } else { chip };
    (is_elected || server.sent_ids.contains(id)).then_some(chip)
}

/// Marks a lower ID that a server received and did not forward. Until the election ends, it may be in flight.
fn discarded_chip(server: &Server, predecessor: &Server, id: u32) -> Option<Chip> {
    let has_finished = !server.is_participant && server.sent_ids.messages > 0;
    let was_received = predecessor.successor_distance == 1 && predecessor.sent_ids.contains(id);
    (has_finished && was_received && id < server.number()).then(|| Chip::new("").fill(Fill::Lost))
}

fn counters(servers: &[(usize, &Server)], context: &SceneContext<'_>) -> Vec<Counter> {
    let live = || servers.iter().filter(|(node, _)| context.is_up(*node as u32)).map(|(_, server)| server);
    let coordinators = live().filter(|server| server.is_coordinator()).count() as u64;
    let tone = match coordinators {
        0 => Tone::Warning,
        1 => Tone::Good,
        _ => Tone::Bad,
    };
    // A node forgets its count when it crashes.
    let messages = if live().count() < servers.len() {
        text!("scene-ring-live-messages")
    } else {
        text!("scene-ring-messages")
    };
    let worst_case = servers.len() * (servers.len() + 1) / 2;
    vec![
        Counter::count(text!("scene-ring-coordinators"), coordinators).tone(tone),
        Counter::count(messages, live().map(|server| server.sent_ids.messages).sum())
            .unit(text!("scene-ring-worst-case", count = worst_case)),
    ]
}
