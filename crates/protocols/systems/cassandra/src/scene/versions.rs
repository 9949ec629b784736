//! The versions board: what each replica stores for one row, and what it has thrown away.

use netsplit_sim::scene::{Board, Chip, Column, Fill, Header, Note, Row, Scene, Table, Tone, duration};
use netsplit_sim::text;
use netsplit_sim::time::SECOND;

use super::SECONDS_PER_DAY;
use super::cluster::{Cluster, FocusRow};
use crate::cells::Cell;
use crate::server::Server;
use netsplit_parts::names::{format_key, format_value};

const VALUE_HUE: u32 = 1;
const TOMBSTONE_HUE: u32 = 4;
/// The number of a node's newest hints per target that are searched for the row.
const HINTS_SEARCHED: usize = 64;

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>, row: &FocusRow) {
    let mut table = table(text!("scene-cassandra-versions", key = format_key(row.key)));
    let config = &cluster.plan.config;
    if config.days > 1 {
        table.subtitle = text!("scene-cassandra-grace", count = config.gc_grace / SECOND / SECONDS_PER_DAY);
    }
    let (replicas, others): (Vec<_>, Vec<_>) =
        cluster.members().partition(|(node, _)| row.replicas.contains(node));
    table.rows.extend(replicas.iter().map(|(node, server)| replica_row(*node, server, row)));
    for (node, server) in replicas.iter().chain(&others) {
        table.rows.extend(hint_rows(cluster, *node, server, row));
    }
    if table.rows.iter().any(|row| row.cells.get(1).is_some_and(|chips| !chips.is_empty())) {
        table.columns.push(Column::new(Header::new(text!("scene-cassandra-thrown-away"))));
    } else {
        table.rows.iter_mut().for_each(|row| row.cells.truncate(1));
    }
    show(scene, table);
}

/// Shows the board before the first write.
pub(super) fn add_empty_board(scene: &mut Scene, cluster: &Cluster<'_>) {
    let mut table = table(text!("scene-cassandra-no-rows"));
    let nodes = cluster.members().take(cluster.plan.copies() as usize);
    table.rows.extend(nodes.map(|(node, _)| Row::new(Header::node(node), vec![Vec::new()])));
    show(scene, table);
}

fn table(title: String) -> Table {
    let stored = Column::new(Header::new(text!("scene-cassandra-stored")));
    Table::new(title, vec![stored]).subtitle(text!("scene-cassandra-highest-wins"))
}

fn show(scene: &mut Scene, table: Table) {
    scene.board = Some(Board::Versions(table));
    scene.legend = vec![
        Chip::new(text!("scene-cassandra-legend-value")).hue(VALUE_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-cassandra-legend-tombstone")).hue(TOMBSTONE_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-cassandra-legend-hint")).hue(VALUE_HUE).fill(Fill::Pending),
        Chip::new(text!("scene-cassandra-thrown-away")).fill(Fill::Lost),
    ];
}

fn replica_row(node: u32, server: &Server, row: &FocusRow) -> Row {
    let (stored, mut note) = stored_chip(server.store.cells.get(&row.key), row);
    let mut thrown_away = Vec::new();
    if let Some(cell) = row.discarded_by(server) {
        thrown_away.push(chip(&cell).id("discarded").fill(Fill::Lost));
        note = Note::new(text!("scene-cassandra-lower-timestamp"), Tone::Bad);
    } else if let Some(tombstone) = row.purged_by(server) {
        thrown_away.push(chip(&tombstone).id("purged").fill(Fill::Lost));
        if server.store.cells.get(&row.key).is_some_and(|cell| row.is_resurrected(cell)) {
            note = Note::new(text!("scene-cassandra-back-after-purge"), Tone::Bad);
        } else if note.text.is_empty() {
            note = text!("scene-cassandra-purged").into();
        }
    }
    Row::new(Header::node(node), vec![vec![stored], thrown_away]).note(note)
}

fn stored_chip(cell: Option<&Cell>, row: &FocusRow) -> (Chip, Note) {
    let stale = || Note::new(text!("scene-cassandra-stale"), Tone::Warning);
    match cell {
        None => {
            let is_missing = row.newest.is_some_and(|cell| !cell.deleted && !row.is_resurrected(&cell));
            let empty = Chip::new(text!("scene-cassandra-nothing")).fill(Fill::Missing);
            (empty, if is_missing { stale() } else { Note::default() })
        }
        Some(cell) if Some(*cell) < row.newest => (chip(cell).id("stale").tone(Tone::Warning), stale()),
        Some(cell) if row.is_resurrected(cell) => (
            chip(cell).id("resurrected").tone(Tone::Warning),
            Note::new(text!("scene-cassandra-was-deleted"), Tone::Bad),
        ),
        Some(cell) => (chip(cell).id(if cell.deleted { "tombstone" } else { "current" }), Note::default()),
    }
}

/// Returns a row for each replica for which this node holds a hint.
fn hint_rows(cluster: &Cluster<'_>, node: u32, server: &Server, row: &FocusRow) -> Vec<Row> {
    let rows = server.store.hints.iter().filter_map(|(target, hints)| {
        let hint = hints.values().rev().take(HINTS_SEARCHED).find(|hint| hint.key == row.key)?;
        let header =
            Header::node(node).label(text!("scene-cassandra-hint-on", node = cluster.context.name(node)));
        let note = text!("scene-cassandra-waiting-for", node = cluster.context.name(*target));
        let cells = vec![vec![chip(&hint.cell).id("hint").fill(Fill::Pending)], Vec::new()];
        Some(Row::new(header, cells).note(Note::new(note, Tone::Waiting)))
    });
    rows.collect()
}

fn chip(cell: &Cell) -> Chip {
    let chip = match cell.live_value() {
        Some(value) => Chip::new(format_value(value)).hue(VALUE_HUE),
        None => Chip::new(text!("scene-cassandra-tombstone")).hue(TOMBSTONE_HUE),
    };
    let time = duration(cell.time.saturating_mul(1_000));
    chip.detail(text!("scene-cassandra-timestamp", time = time)).fill(Fill::Tinted)
}
