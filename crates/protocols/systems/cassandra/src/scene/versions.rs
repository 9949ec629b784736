//! The versions board: where one row lives on the ring, what each replica stores and did, the quorum of the latest
//! request, and the hints.

use netsplit_sim::scene::{
    Board, Chip, Column, Fill, Header, Note, Row, Scene, Section, SectionForm, Table, Tone, count, duration,
};
use netsplit_sim::text;
use netsplit_sim::time::SECOND;

use super::SECONDS_PER_DAY;
use super::cluster::{Cluster, FocusRow};
use crate::cells::Cell;
use crate::params::Level;
use crate::ring::ring_position;
use crate::server::Server;
use netsplit_parts::followed_key::{RequestKind, TrackedRequest};
use netsplit_parts::merkle::RingRange;
use netsplit_parts::names::{format_key, format_value};

const VALUE_HUE: u32 = 1;
const HINT_HUE: u32 = 2;
const TOMBSTONE_HUE: u32 = 4;
/// The number of a node's newest hints per target that are searched for the row.
const HINTS_SEARCHED: usize = 64;
/// The most hints that are drawn one by one.
const MAX_HINT_CHIPS: usize = 24;

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>, row: &FocusRow<'_>) {
    let config = &cluster.plan.config;
    let subtitle = if config.days > 1 {
        text!("scene-cassandra-grace", count = config.gc_grace / SECOND / SECONDS_PER_DAY)
    } else {
        text!("scene-cassandra-highest-wins")
    };
    let title = text!("scene-cassandra-versions", key = format_key(row.followed.key));
    let mut table = Table::new(title, vec![Column::default()]).subtitle(subtitle);
    let replicas = cluster.members().filter(|(node, _)| row.followed.holders.contains(node));
    table.rows.extend(replicas.map(|(node, server)| replica_row(cluster, node, server, row)));
    if table.rows.iter().any(|row| row.cells.get(1).is_some_and(|chips| !chips.is_empty())) {
        let names = [text!("scene-cassandra-stored"), text!("scene-cassandra-thrown-away")];
        table.columns = names.map(|name| Column::new(Header::new(name))).into();
    } else {
        table.rows.iter_mut().for_each(|row| row.cells.truncate(1));
    }
    // A story shows the ring on a board of its own.
    if !cluster.context.is_story {
        table.sections.push(ring_section(cluster, row));
    }
    table.sections.extend([quorum_section(cluster, row), hint_section(cluster, row)]);

    let mut legend = vec![
        Chip::new(text!("scene-cassandra-legend-value")).hue(VALUE_HUE),
        Chip::new(text!("scene-cassandra-legend-stale")).fill(Fill::Tinted).tone(Tone::Warning),
        hint_chip(text!("scene-cassandra-legend-hint")),
    ];
    if row.newest.is_some_and(|cell| cell.deleted) {
        legend.push(Chip::new(text!("scene-cassandra-legend-tombstone")).hue(TOMBSTONE_HUE));
    }
    if table.columns.len() > 1 {
        legend.push(Chip::new(text!("scene-cassandra-thrown-away")).fill(Fill::Lost));
    }
    (scene.board, scene.legend) = (Some(Board::Versions(table)), legend);
    for label in scene.labels.iter_mut().filter(|label| row.followed.holders.contains(&label.node)) {
        label.hue = Some(VALUE_HUE);
    }
}

fn ring_section(cluster: &Cluster<'_>, row: &FocusRow<'_>) -> Section {
    let (tokens, position) = (&cluster.ring.current, ring_position(row.followed.key));
    let owners: Vec<u32> = tokens.spans().map(|(_, owner)| owner).collect();
    let first = tokens.spans().take_while(|(RingRange { end: token, .. }, _)| *token < position).count();
    row.followed.ring_walk(&owners, first, |_| VALUE_HUE)
}

fn quorum_section(cluster: &Cluster<'_>, row: &FocusRow<'_>) -> Section {
    let (config, request) = (&cluster.plan.config, row.request.as_ref());
    let kind = request.map(|request| request.kind);
    // A node can have consistency levels of its own.
    let config = request
        .and_then(|request| cluster.server(request.coordinator))
        .map_or(config, |server| &server.config);
    let level = if matches!(kind, Some(RequestKind::Read(_))) { config.read } else { config.write };
    let name = if kind == Some(RequestKind::Other) { "SERIAL" } else { level.name() };
    let total = if level.is_local() { config.replication as usize } else { row.followed.holders.len() };
    let mut section = TrackedRequest::quorum_section(request, name.to_owned(), total, cluster.context);
    let live = row.followed.holders.iter().filter(|node| cluster.is_live(**node)).count();
    match kind {
        Some(RequestKind::Other) => section.remark(text!("scene-cassandra-uses-paxos")),
        _ if cluster.plan.is_per_datacenter(level) => {
            let count = config.replication / 2 + 1;
            section.header.note = text!("scene-cassandra-needs-each", count = count).into();
            // No total number of responses is enough, so the tally has no threshold.
            section.form = SectionForm::Quorum(0);
            if matches!(kind, Some(RequestKind::Write(_))) && section.headline.tone == Tone::Waiting {
                section.headline.text = text!("scene-cassandra-awaits-datacenters");
            }
            section.remark(text!("scene-cassandra-each-datacenter", count = count))
        }
        _ if section.headline.tone == Tone::Bad => section,
        // With these levels, it matters which replicas are down, or not at all.
        _ if level.is_local() || level == Level::Any || live == row.followed.holders.len() => section,
        Some(RequestKind::Read(needed) | RequestKind::Write(needed)) if live <= needed => {
            section.remark(if live == needed {
                text!("scene-cassandra-no-spare")
            } else {
                text!("scene-cassandra-too-few-up")
            })
        }
        _ => section,
    }
}

/// Shows the hints of all nodes for one of the row's replicas: the one that has missed the most writes.
fn hint_section(cluster: &Cluster<'_>, row: &FocusRow<'_>) -> Section {
    let header = Header::new(text!("scene-cassandra-hints"));
    let stores = |target: u32| {
        cluster.members().filter_map(move |(node, server)| Some((node, server.store.hints.get(&target)?)))
    };
    let totals = row
        .followed
        .holders
        .iter()
        .map(|target| (stores(*target).map(|(_, hints)| hints.len()).sum(), *target));
    let Some((total @ 1.., target)): Option<(usize, u32)> = totals.max() else {
        return Section::new(header, SectionForm::Backlog, Vec::new())
            .remark(text!("scene-cassandra-no-hints"));
    };
    let for_row = stores(target).filter_map(|(node, hints)| {
        Some((
            hints.values().rev().take(HINTS_SEARCHED).find(|hint| hint.key == row.followed.key)?.cell,
            node,
        ))
    });
    let newest = for_row.max().map(|(cell, node)| {
        let label = cell.live_value().map_or_else(
            || text!("scene-cassandra-tombstone"),
            |value| format!("{} = {}", format_key(row.followed.key), format_value(value)),
        );
        hint_chip(label)
            .id("hint")
            .detail(text!("scene-cassandra-hint-on", node = cluster.context.name(node)))
    });
    let mut chips =
        vec![hint_chip(String::new()); (total - usize::from(newest.is_some())).min(MAX_HINT_CHIPS)];
    chips.extend(newest);
    let node = cluster.context.name(target);
    Section::new(header.note(text!("scene-cassandra-hints-target", node = node)), SectionForm::Backlog, chips)
        .remark(text!(
            "scene-cassandra-waiting-writes",
            count = total,
            number = count(total as u64),
            node = node
        ))
}

fn hint_chip(label: String) -> Chip {
    Chip::new(label).hue(HINT_HUE).fill(Fill::Pending)
}

fn replica_row(cluster: &Cluster<'_>, node: u32, server: &Server, row: &FocusRow<'_>) -> Row {
    let cell = server.store.cells.get(&row.followed.key);
    let (stored, mut note) = stored_chip(cell, row);
    let mut thrown_away = Vec::new();
    if let Some(cell) = row.discarded_by(server) {
        thrown_away.push(chip(&cell).id("discarded").fill(Fill::Lost));
        note = Note::new(text!("scene-cassandra-lower-timestamp"), Tone::Bad);
    } else if let Some(tombstone) = row.purged_by(server) {
        thrown_away.push(chip(&tombstone).id("purged").fill(Fill::Lost));
        if cell.is_some_and(|cell| row.is_resurrected(cell)) {
            note = Note::new(text!("scene-cassandra-back-after-purge"), Tone::Bad);
        } else if note.text.is_empty() {
            note = text!("scene-cassandra-purged").into();
        }
    } else if let Some(request) = row.request.as_ref().filter(|_| note.tone != Tone::Bad) {
        note = request.replica_note(node, cell.copied() == row.newest, cluster.context).unwrap_or(note);
    }
    Row::new(Header::node(node), vec![vec![stored], thrown_away]).note(note)
}

fn stored_chip(cell: Option<&Cell>, row: &FocusRow<'_>) -> (Chip, Note) {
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
        Some(cell) => (
            chip(cell).id(if cell.deleted { "tombstone" } else { "current" }).fill(Fill::Solid),
            Note::default(),
        ),
    }
}

fn chip(cell: &Cell) -> Chip {
    let chip = match cell.live_value() {
        Some(value) => Chip::new(format_value(value)).hue(VALUE_HUE),
        None => Chip::new(text!("scene-cassandra-tombstone")).hue(TOMBSTONE_HUE),
    };
    let time = duration(cell.time.saturating_mul(1_000));
    chip.detail(text!("scene-cassandra-timestamp", time = time)).fill(Fill::Tinted)
}
