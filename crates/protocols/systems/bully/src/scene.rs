//! The scene: the nodes in order of their IDs, and the coordinator that each one follows.
//!
//! Stories can spotlight nodes, the box `cluster`, and the board's `coordinators`.

use netsplit_sim::scene::{
    Board, Chip, Column, Counter, Fill, Group, Header, NodeLabel, Note, Row, Scene, SceneContext, Table, Tone,
};
use netsplit_sim::text;

use super::server::{Phase, Server};

/// Builds the scene. A server's position in `servers` is also its node number.
pub(super) fn build(servers: &[(usize, &Server)], context: &SceneContext<'_>) -> Scene {
    let nodes = 0..servers.len() as u32;
    let mut scene = Scene::default();

    // The map. The stage adds clients, faults and traffic.
    scene.columns.push(Group::boxed("cluster", text!("scene-cluster")).nodes(nodes.clone()).circle());
    for (node, (_, server)) in nodes.clone().zip(servers) {
        scene.labels.push(NodeLabel::new(node, text!("scene-kind-node")).state(state(server, context)));
    }

    // The board has one row per observer, and one column per possible coordinator.
    let columns = nodes.clone().map(|node| Column::new(Header::node(node).label(context.name(node))));
    let mut table = Table::new(text!("scene-bully-board"), columns.collect())
        .corner(text!("scene-bully-seen-by"))
        .subtitle(text!("scene-bully-rule"));
    for (node, (_, server)) in nodes.clone().zip(servers) {
        let cells = nodes.clone().map(|other| Vec::from_iter(belief(server, node, other, context)));
        table
            .rows
            .push(Row::new(Header::node(node), cells.collect()).note(remark(server, nodes.end, context)));
    }
    scene.board = Some(Board::Views(table));
    scene.legend = vec![
        Chip::new(text!("scene-bully-legend-coordinator")),
        Chip::new(text!("scene-bully-legend-follower")).fill(Fill::Tinted),
        Chip::new(text!("scene-bully-legend-challenged")).fill(Fill::Pending),
    ];

    scene.counters = counters(servers, context);
    scene
}

/// Returns the line below a node on the map.
fn state(server: &Server, context: &SceneContext<'_>) -> Note {
    match (server.phase, server.coordinator) {
        _ if server.is_coordinator() => text!("scene-bully-coordinator").into(),
        (_, Some(coordinator)) => text!("scene-bully-follows", node = context.name(coordinator.0)).into(),
        (Phase::Awaiting, None) => Note::new(text!("scene-bully-outranked"), Tone::Waiting),
        (_, None) => Note::new(text!("scene-bully-electing"), Tone::Waiting),
    }
}

/// Returns what `node` believes about `other`, in the color that `other` has as coordinator.
fn belief(server: &Server, node: u32, other: u32, context: &SceneContext<'_>) -> Option<Chip> {
    let is_chosen = server.coordinator.is_some_and(|coordinator| coordinator.0 == other);
    let chip = Chip::new(context.name(other)).hue(other + 1);
    match server.phase {
        Phase::Normal if is_chosen && node == other => Some(chip.id("coordinators")),
        Phase::Normal if is_chosen => Some(chip.fill(Fill::Tinted)),
        Phase::Asking | Phase::Awaiting if other > node => Some(Chip::new("?").fill(Fill::Pending)),
        _ => None,
    }
}

/// Points out a node that follows a coordinator which it cannot reach, and a coordinator that is cut off
/// from a higher node. Neither of them knows that.
fn remark(server: &Server, total: u32, context: &SceneContext<'_>) -> Note {
    let me = server.me.0;
    let is_cut_off = |higher| context.is_running(higher) && !context.can_reach(higher, me);
    match server.coordinator {
        _ if server.is_coordinator() && context.is_running(me) && (me + 1..total).any(is_cut_off) => {
            Note::new(text!("scene-bully-cut-off"), Tone::Warning)
        }
        Some(coordinator) if !context.can_reach(coordinator.0, server.me.0) && !server.is_coordinator() => {
            Note::new(text!("scene-bully-unreachable", node = context.name(coordinator.0)), Tone::Warning)
        }
        None if !context.is_up(server.me.0) => Note::default(),
        _ => state(server, context),
    }
}

fn counters(servers: &[(usize, &Server)], context: &SceneContext<'_>) -> Vec<Counter> {
    let live = || servers.iter().map(|(_, server)| server).filter(|server| context.is_up(server.me.0));
    let coordinators = live().filter(|server| server.is_coordinator()).count() as u64;
    let tone = match coordinators {
        0 => Tone::Warning,
        1 => Tone::Good,
        _ => Tone::Bad,
    };
    let highest = live().next_back().map(|server| server.me);
    let agreeing = live().filter(|server| server.coordinator == highest).count() as u64;
    vec![
        Counter::count(text!("scene-bully-coordinators"), coordinators).tone(tone),
        Counter::part(
            text!("scene-bully-agreeing", node = highest.map_or("–", |node| context.name(node.0))),
            agreeing,
            live().count() as u64,
        ),
    ]
}
