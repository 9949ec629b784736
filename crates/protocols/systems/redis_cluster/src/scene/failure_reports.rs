//! The board that shows which servers each server considers to have failed.

use netsplit_sim::scene::{Board, Chip, Column, Fill, Header, Row, Scene, Table, Tone};
use netsplit_sim::text;

use super::Cluster;
use crate::{Server, State};

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>) {
    let columns = cluster.servers.iter().map(|server| Column::new(Header::node(server.id))).collect();
    let mut table = Table::new(text!("scene-redis-views"), columns).corner(text!("scene-redis-seen-by"));
    for observer in &cluster.servers {
        let cell = |subject: &&Server| match observer.peers.get(&subject.id) {
            Some(peer) if cluster.context.is_up(observer.id) => vec![flag(peer.state)],
            _ => Vec::new(),
        };
        table.rows.push(Row::new(Header::node(observer.id), cluster.servers.iter().map(cell).collect()));
    }
    scene.board = Some(Board::Views(table));
    scene.legend = vec![
        Chip::new(text!("scene-redis-legend-pfail")).fill(Fill::Tinted).tone(Tone::Warning),
        Chip::new(text!("scene-redis-legend-fail")).fill(Fill::Tinted).tone(Tone::Bad),
    ];
}

fn flag(state: State) -> Chip {
    let chip = match state {
        State::Reachable => Chip::new("ok"),
        State::Suspected => Chip::new("PFAIL").id("suspected").tone(Tone::Warning),
        State::Failed => Chip::new("FAIL").id("suspected").tone(Tone::Bad),
    };
    chip.fill(Fill::Tinted)
}
